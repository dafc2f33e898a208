missing = { $object } 不存在。
deleted = { $object } 已被删除。
near-name = 有一个 { $object }，名称几乎一样。
other-namespace = 命名空间 { $namespace } 里有 { $object }，但名称只会在引用它的那个命名空间里查找。
finalizers = { $object } 已被删除，但要等这些 finalizer 移除后才会消失：{ $finalizers }。
remove-finalizers = 让负责移除 finalizer 的控制器恢复运行。如果没有这个控制器，就自己移除；它本该清理的东西会留下来。
condition = { $object } 的状况 { $condition } 不成立：{ $message }
nothing-wrong = podlab 没有发现 { $object } 有问题。对这种资源，它只检查 conditions 和 finalizers。
only-time = 不需要修改任何东西，再等一会儿即可。
other-side = { $state ->
    [set] 如果那是有意的，错误就在另一端：{ $object } 的 { $path } 是 { $value }
    [absent] 如果那是有意的，错误就在另一端：{ $object } 没有 { $path }。
   *[unseen] 如果那是有意的，错误就在另一端，也就是 { $object } 的 { $path }。
}
origin-line = 这个值写在 { $file } 的第 { $line } 行。
origin-place = 它应该写在 { $file } 的第 { $line } 行附近。
custom-no-operator = 没有任何程序处理 { $object }。它没有 status，也没有任何运行中的 Pod 有权列出 { $kind } 类型的对象。
custom-stand-in = 没有任何程序处理 { $object }。它的 operator 应该是 { $operator }，但 podlab 只用替身程序代替那个镜像，而替身不会调用 API。
custom-install-operator = 安装这种资源的 operator。CustomResourceDefinition 只是让 API 能保存这些对象。
loses-placeholder = 这个值只是占位用的。容器能用它启动，但要有真正的值才能正常工作。
loses-read-only-root = 这会放弃一项保护：入侵者将能改动容器里的程序。
loses-user = 这会放弃一项保护：容器将以镜像的用户运行，而那通常是 root。
loses-capabilities = 这会放弃一项保护：容器会拿回所有默认的 capability，而不只是它需要的那一个。
loses-pod-security = 这会让命名空间里的每个 Pod 都失去一项保护。
loses-budget = 这等于放弃这个预算的用意：唯一的 Pod 将可被驱逐，期间应用程序会中断。
loses-replicas = 这会放弃容量：负载将由更少的 Pod 承担。
loses-placement = 这会放弃一条关于 Pod 放在哪里的规则，而当初写它是有原因的。
loses-taint = 这会放弃一项保护：任何 Pod 都将能调度到那个节点上。
loses-webhook = 这会放弃一项保护：请求将不经 webhook 检查就通过。
loses-separation = 那个 Secret 属于 { $workload }。只有在两者本来就该用同一组凭证时才使用它。
loses-clean-up = 这会跳过 finalizer 所代表的清理工作。
loses-quota = 这会提高这个命名空间能占用的资源，需要配额的拥有者同意。
loses-version = 这个标签存在，但未必是你想要的版本。
loses-data = 新的 PVC 是空的。如果应用程序原本有数据，这不会把数据找回来。
stand-in = podlab 无法运行镜像 { $image } 中的程序，所以由替身代替运行。替身会通过所有探针，但这不代表真正的程序也会。
limit-of-podlab = { $container } 的最后一行输出来自 podlab，而不是程序；程序在真实集群上很可能没有问题：{ $remark }
