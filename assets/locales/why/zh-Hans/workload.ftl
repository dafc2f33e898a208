workload-ready = { $object } 的 { $ready } 个 Pod 都已就绪。
workload-only-looks-ready = { $object } 的 Pod 都算作就绪，但其中有问题。
workload-short = { $object } 需要 { $wanted } 个 Pod，就绪的有 { $ready } 个。
workload-surplus = { $object } 有 { $pods } 个 Pod，但只需要 { $wanted } 个。
workload-zero = { $object } 被缩到 0，所以没有 Pod。
risk-hook-variable = 容器 { $container } 的 preStop 钩子会失败：Kubernetes 不会在钩子中展开 `$({ $variable })`。
risk-write-value = 把 { $variable } 的值直接写进钩子，或让 shell 展开它。
risk-pattern-path = ingress-nginx 1.12 及更新版本会拒绝 { $ingress }：路径 { $path } 的类型是 { $kind }，不允许正则表达式。
risk-use-path-type = 设置 `pathType: ImplementationSpecific`。
risk-fixed-rewrite = { $ingress } 把 { $path } 之下的所有路径都改写为 { $target }，因此应用程序收不到路径的其余部分。
risk-keep-path = 移除 `rewrite-target`，或捕获其余部分：路径写 `/api(/|$)(.*)`，目标写 `/$2`。
risk-lost-and-found = 在云盘上 { $workload } 无法启动：数据库需要空目录，而 { $path } 会包含 `lost+found`。
risk-use-sub-path = { $is_postgres ->
    [yes] 在首次启动前，把 PGDATA 设为挂载点的子目录。
   *[no] 在首次启动前，为挂载设置 `subPath`。
}
risk-shared-disk = 在云盘上 { $workload } 的 Pod 可能无法启动：多个 Pod 使用 PVC { $claim }，而云盘只能挂接到一个节点。
risk-use-stateful-set = 用 StatefulSet 为每个 Pod 提供自己的 PVC，或使用 ReadWriteMany 存储。
risk-rollout-disk = 在云盘上 { $workload } 的滚动更新可能永远无法完成：旧 Pod 还在使用 PVC { $claim } 时，新 Pod 就需要它。
risk-use-recreate = 使用 `Recreate` 策略。
risk-disk-owner = 在云盘上 { $workload } 无法写入 { $path }：它以用户 { $user } 运行，而新磁盘属于 root。
risk-set-fs-group = 把 Pod 的 `securityContext.fsGroup` 设为 { $user }。
workload-scale-up = 如果它应该运行，就调高副本数。
workload-status-stale = API 仍显示 { $claimed } 个 Pod 就绪：它还没发现有节点不见了。
workload-on-delete = { $object } 有 { $old } 个 Pod 还是旧模板。更新策略是 OnDelete，Pod 要等你删除才会被换掉。
workload-delete-old = 删除旧的 Pod。
controller-absent = 没有控制器管理器在工作，所以没有人处理 { $object }。
controller-absent-for-now = 没有控制器管理器在工作。Pod 消失了也不会被补上。
controller-cannot-create = API 拒绝为 { $object } 创建 { $kind }。
controller-refused = API 拒绝了它的控制器 { $verb } { $resource } 的请求。
controller-backs-off = { $object } 的上一个请求在 { $ago } 前被拒绝。现在已经能通过，但控制器每失败一次就会等得更久。
controller-wake = 只要改动这个对象，控制器就会立刻重试。
stale-cache-counts =控制器管理器的缓存过时了。它以为 { $object } 需要 { $believed_wanted } 个 Pod、已有 { $believed } 个；etcd 里是需要 { $wanted } 个、已有 { $pods } 个。
stale-cache-object =控制器管理器的缓存过时了。它所知道的 { $object } 和 Pod，跟 etcd 里的不一样。
stale-cache-ahead = 控制器管理器会漏掉所有变更：它见过修订版本 { $seen }，正在等更新的版本，但 etcd 已退回到修订版本 { $revision }。恢复 etcd 时没有加 --bump-revision。
stale-cache-missed = 控制器管理器漏掉了一些变更；恢复 etcd 时没有加 --bump-revision 就会这样。
stale-cache-restart = 重启控制器管理器、调度器和 kubelet，让它们重新读取所有对象。

deployment-rolling = { $object } 的上线需要 { $wanted } 个新 Pod，就绪的有 { $updated } 个。还有 { $old } 个旧 Pod 在服务。
deployment-paused = { $object } 已暂停，所以模板不会上线：{ $wanted } 个 Pod 里有 { $updated } 个用了新模板。
deployment-paused-but-done = 它已暂停：修改模板不会触发上线。
deployment-resume = 继续上线。
deployment-deadline = 它已经超过期限 { $deadline } 没有进展。Kubernetes 只会报告，不会自动回滚。
deployment-recreate = 更新策略是 Recreate，{ $pod } 消失之前不会启动新的 Pod。
deployment-min-ready = 新的 Pod 要就绪满 { $time } 才算数（minReadySeconds）。
deployment-no-room-to-surge = 因为不允许任何 Pod 不可用，上线时必须先有空间多放一个 Pod，才能移除旧的。
deployment-replace-first = 让上线过程先移除一个旧 Pod。在接替的 Pod 就绪之前，响应请求的 Pod 会少一个。
deployment-undo = 回滚到 Pod 运行正常的版本 { $revision }。
deployment-overlap = 它的选择器也会选到 { $other } 的 Pod。用这个选择器的 Service、干扰预算和自动扩缩器会把它们一起算进去。
replica-set-retired = { $object } 没有 Pod，因为 { $owner } 把它缩容到了 0。
replica-set-old-pod = { $pod } 的镜像还是 { $image }，不是 { $wanted }。新模板只对之后创建的 Pod 有效。
replica-set-delete-old = 删除旧的 Pod，让它们按新模板重建。

stateful-set-waits = 它按顺序启动 Pod，所以还有 { $later } 个在等 { $pod }。
stateful-set-old-pod-stuck = { $pod } 用的是旧模板，而且没有就绪。StatefulSet 要等它就绪才会更新，所以它永远不会被换掉。
stateful-set-delete-pod = 删除 { $pod }。它会带着相同的名称和 PVC 回来。
stateful-set-undo = 回滚到上一个版本，再删除卡住的 Pod。
stateful-set-updating = { $object } 正在逐个更换 Pod，还剩 { $old } 个。
stateful-set-partition = { $object } 的 partition 是 { $partition }，所以序号比它小的 { $old } 个 Pod 保留旧模板。
stateful-set-lower-partition = 把 partition 降到 0。
stateful-set-no-service = { $object } 的 Pod 都已就绪，但没有 DNS 名称：它们的无头 { $service } 不存在。
stateful-set-service-not-headless = { $service } 不是无头 Service。StatefulSet 的 Service 应该设 clusterIP: None。
stateful-set-create-service = 创建无头 { $service }。
stateful-set-name-service = 把 serviceName 设为 { $service } 的名称。这个字段不能修改，所以 StatefulSet 和它的 Pod 都要重建。

daemon-set-no-label = { $object } 没有 Pod：它要求节点有 { $label }，但没有节点带这个标签。
daemon-set-no-match = { $object } 没有 Pod：没有节点符合它的节点选择器和亲和性。
daemon-set-near-label = { $node } 有 { $label }，几乎一样。
daemon-set-tainted = { $object } 没有 Pod：它选到的节点都有污点。{ $node } 有 { $taint }，而它不容忍。
daemon-set-leaves-out = 它因为不容忍污点而跳过了 { $count } 个节点：{ $node } 有 { $taint }。
daemon-set-updating = { $object } 正在逐个节点更换 Pod，还剩 { $old } 个。
daemon-set-tolerate = 容忍这个污点。
daemon-set-select = 把 nodeSelector 改成 { $label }。
daemon-set-label-node = 给它该运行的节点加上标签，例如 { $node }。
daemon-set-undo = 回滚到 Pod 运行正常的上一个版本。

job-complete = { $object } 已完成：{ $succeeded } 个 Pod 成功。
job-running = { $object } 有 { $active } 个 Pod 在运行，需要完成 { $wanted } 次，已完成 { $succeeded } 次。
job-incomplete = { $object } 需要完成 { $wanted } 次，已完成 { $succeeded } 次。
job-retrying = { $object } 已有 { $failed } 个 Pod 失败。它最多重试 { $limit } 次，每次等得更久。
job-backoff-limit = { $object } 已彻底失败：Pod 失败的次数超过了 backoffLimit（{ $limit }）。
job-pods-gone = { $restarts_in_place ->
        [yes] 设了 restartPolicy: OnFailure，Job 放弃时会删除 Pod，日志也跟着消失
       *[no] 失败的 Pod 已被删除，日志也跟着消失了
    }。
job-deadline = { $object } 已彻底失败：它没有在 activeDeadlineSeconds（{ $deadline }）内完成，所以 Pod 被停止了。
job-failure-policy = { $object } 按照 podFailurePolicy 彻底失败：{ $message }
job-failed = { $object } 已彻底失败：{ $message }
job-container-failed = { $pod } 的一个容器以退出码 { $code } 结束（{ $reason }）。
job-suspended = { $object } 已挂起，所以不会运行 Pod。
job-no-parallelism = { $object } 设了 parallelism: 0，所以不会运行 Pod。
job-managed-elsewhere = { $object } 由 { $manager } 管理，所以 Job 控制器不会处理它。
job-sidecar = 容器 { $done } 在 { $ago } 前就成功结束了，但 { $running } 还在运行。所有容器都结束，Pod 才算完成。
job-resume = 让它继续运行。
job-run-one = 把 parallelism 设成 1。
job-allow-more-time = 如果任务本来就需要更久，就多给它一些时间。
job-drop-deadline = 或者去掉期限，看看任务需要多久。这样一来，卡住的 Job 就不会被停止。
job-keep-pods = 改用 restartPolicy: Never 再运行一次，失败的 Pod 就会留下来供你查看。
job-make-sidecar = 把 { $container } 改成边车容器：带 restartPolicy: Always 的 Init 容器，任务完成后会被停止。
cron-job-on-schedule = { $object } 按计划运行，下一次在 { $wait } 后执行。
cron-job-suspended = { $object } 已挂起，所以不会启动 Job。
cron-job-never-due = { $object } 永远不会运行：没有任何日期符合计划“{ $schedule }”。
cron-job-overdue = { $object } 在 { $ago } 前就该运行，却没有启动 Job。
cron-job-blocked = { $job } 过了 { $age } 还没结束，而 concurrencyPolicy: Forbid 一次只允许运行一个 Job。
cron-job-missed = 没能在 { $deadline } 秒内启动的那一次会被跳过（startingDeadlineSeconds）。
cron-job-last-unwell = { $object } 上一次运行的 { $job } 没有成功。
cron-job-changed = { $object } 上一次运行的 { $job } 失败了。之后模板已经改过，下一次在 { $wait } 后执行。
cron-job-resume = 让它继续运行。
cron-job-end-job = 如果 { $job } 卡住了，就删除它；它做到一半的工作会丢失。设置 activeDeadlineSeconds 可以让这种运行自己结束。
cron-job-drop-deadline = 让迟到的那一次照样启动。

autoscaler-works = { $object } 把 { $target } 维持在 { $replicas } 个副本，范围是 { $min } 到 { $max }。
autoscaler-out-of-range = { $target } 的副本数是 { $replicas }，不在 { $min } 到 { $max } 的范围内。{ $object } 会在下一轮纠正。
autoscaler-inactive = { $object } 无法扩缩。
autoscaler-no-kind = { $object } 的目标是“{ $version }”里的 { $kind }，但集群没有这种可以扩缩的类型。
autoscaler-no-target = { $object } 的目标 { $target } 不存在。
autoscaler-target-zero = { $target } 的副本数是 0，这时 { $object } 不会工作。
autoscaler-twice = { $object } 和 { $other } 的目标都是 { $target }，所以两个都不会动作。
autoscaler-no-request = 容器 { $container } 没有 { $resource } 资源请求。使用率是相对于资源请求的百分比，所以算不出来。
autoscaler-no-metrics-api = 没有东西提供 metrics.k8s.io：没有安装 metrics-server。
autoscaler-no-adapter = 它的指标来自 { $group }，但没有适配器提供这个 API。metrics-server 只有 CPU 和内存。
autoscaler-condition = 上一次尝试的结果：{ $message }
autoscaler-measuring = { $object } 还没有测量值。新的 Pod 要过几十秒才有指标。
autoscaler-at-maximum = { $object } 需要的副本数超过了上限 { $max }。
autoscaler-usage = Pod 用了 { $resource } 资源请求的 { $current }%，目标是 { $target }%。
autoscaler-stabilised = { $object } 暂时维持 { $replicas } 个副本。负载要在整个稳定窗口内都{ $is_down ->
        [yes] 偏低
       *[no] 偏高
    }，它才会{ $is_down ->
        [yes] 缩容
       *[no] 扩容
    }。
autoscaler-disabled = { $object } 想{ $is_down ->
        [yes] 缩容
       *[no] 扩容
    }，但它的 behavior 对此设了 selectPolicy: Disabled。
autoscaler-fights = { $object } 和 { $writer } 都在设置 { $target } 的副本数。最近几分钟 { $writer } 覆盖了 { $times } 次。
autoscaler-target-short = { $object } 把 { $target } 设在 { $replicas } 个副本，但不是每个都在工作。
autoscaler-name-target = 把它的 scaleTargetRef 指向 { $target }。
autoscaler-keep-one = 只留一个自动扩缩器：删除 { $other }。一个自动扩缩器就可以使用多个指标。
autoscaler-set-request = 给容器加上 { $resource } 资源请求。
autoscaler-install-server = 安装 metrics-server。
autoscaler-raise-maximum = 把上限提高到 { $max }。
autoscaler-drop-replicas = 把副本数交给自动扩缩器：从应用的清单里去掉 replicas。

budget-allows = { $object } 的 { $pods } 个 Pod 里，可以驱逐 { $allowed } 个。
budget-selects-nothing = { $object } 没有保护任何东西：没有 Pod 符合它的选择器 { $selector }。
budget-near-label = { $pod } 有 { $label }，几乎一样。
budget-overlap = { $object } 和 { $other } 都覆盖 { $pod }。有两个干扰预算的 Pod 完全无法驱逐。
budget-used-up = { $object } 现在不允许驱逐：它需要 { $needed } 个健康的 Pod，目前有 { $healthy } 个。
budget-too-strict = { $object } 需要 { $pods } 个健康的 Pod，而 Pod 总数并不比这多。它永远不允许驱逐，所以排空（drain）节点时会一直等下去。
budget-bare-pods = { $object } 不允许驱逐：它的 Pod 没有控制器，所以它无法判断应该有几个。
budget-use-number = 这种 Pod 的干扰预算要用整数的 minAvailable，或改用 Deployment 运行它们。
budget-cannot-count = { $object } 不允许驱逐，因为它无法判断应该有几个 Pod：{ $message }
budget-not-counted = 控制器清点完 Pod 之前，{ $object } 不允许驱逐。
budget-select = 把干扰预算的选择器改成 { $label }。
budget-keep-one = 只留一个干扰预算：删除 { $other }。
budget-add-replica = 让 { $workload } 的副本比干扰预算需要的多一个。
budget-allow-one = 修改干扰预算，让它允许驱逐一个 Pod。
limits-refuse = { $object } 让 { $workload } 无法创建它需要的东西。
limits-quota-usage = { $object } 没有挡住任何工作负载。用量：{ $usage }。
limits-quota-used-up = { $resources } 已经用完：下一个需要它的请求会被拒绝。
limits-quota-not-counted = 控制器还没统计 { $object } 的用量。

deletion-waits = { $object } 已被删除，正在等 { $remaining } { $others ->
        [0] { "" }
       *[other] 和另外 { $others } 个对象
    }消失。
deletion-under-way = { $object } 正在删除中。
deletion-unserved = { $object } 已被删除，但 { $service } 故障期间它不会消失：Kubernetes 无法确认这个命名空间里是否还有那个 API 的对象。
deletion-own-finalizer = { $object } 已经清空，但要等 spec 里的 finalizer { $finalizer } 移除后才会消失。
deletion-remove-service = 如果不再需要那个 API，就删除 { $service }。

extension-unavailable = { $object } 不可用，所以对那个 API 的请求都会失败。
extension-cannot-convert = { $object } 无法在版本之间转换它的对象。
extension-names-taken = { $object } 没有生效，因为它的某个名称已被另一个定义使用：{ $message }
binding-grants = { $object } 把 { $role } 授予：{ $subjects }。
binding-no-subjects = { $object } 没有任何主体，所以没有授予任何权限。
binding-no-account = { $object } 指定了命名空间 { $namespace } 里的 { $account }，但它不存在。
binding-name-account = 把绑定的主体改成 ServiceAccount { $account }。
signing-issued = { $object } 已经拿到证书。
signing-pending = { $user } 提交的 { $object } 正在等人批准。
signing-denied = { $object } 已被驳回，而且无法更改。
signing-failed = 签署者拒绝了 { $object }：{ $message }
signing-approved = { $object } 已批准，正在等待签署。
signing-no-signer = { $object } 已批准，但集群里没有东西为 { $signer } 签署。
signing-approve = 先确认这张证书是签给哪个用户和哪些组的，再批准这个请求。
signing-ask-again = 删除它，再创建新的请求。
