last-words = { $container } 日志末尾的内容：{ $words }
pod-warning = 最新的 { $reason } 事件说：{ $message }
pod-has-gates = Pod 处于 Pending：只要还有这些 schedulingGates，它就不会分配到节点：{ $gates }。
pod-unknown-scheduler = Pod 处于 Pending：它的 schedulerName 是 { $name }，但没有这个名称的调度器在运行。
pod-without-scheduler = Pod 处于 Pending：没有调度器在处理它，所以它分配不到节点。
pod-is-being-scheduled = Pod 即将分配到节点。
pod-binding-fails = 调度器找到了节点，却无法把 Pod 绑定上去：{ $message }
pod-preempts = Pod 在等 { $node } 腾出空间。等这些被它抢占的低优先级 Pod 消失后，它就会分配到该节点：{ $victims }。
pod-volume-holds-scheduling = Pod 处于 Pending：因为卷 { $volume }，它分配不到节点。
near-scheduler = 有一个调度器 { $name }，名称几乎一样。
remove-gates = 等 schedulingGates 所等待的工作完成后，移除它们。
use-scheduler = 把 schedulerName 设为 { $name }。
pod-has-no-nodes = 集群没有任何节点可以放这个 Pod。
pod-node-unavailable = { $is_cordoned ->
    [yes] Pod 处于 Pending：它放得进 { $node }，但这个节点已被封锁（cordon）。
   *[no] Pod 处于 Pending：它放得进 { $node }，但这个节点有问题，不接收新的 Pod。
  }
pod-taint-not-tolerated = Pod 处于 Pending：它放得进 { $node } 等 { $count } 个节点，但它不容忍污点 { $taint }。
pod-selector-matches-no-node = Pod 处于 Pending：它的 nodeSelector 要求标签 { $label }，但没有节点有这个标签。
pod-selector-matches-no-one-node = Pod 处于 Pending：没有节点同时具备它的 nodeSelector 要求的所有标签：{ $labels }。
pod-affinity-matches-no-node = Pod 处于 Pending：没有节点符合它要求的节点亲和性：{ $terms }。
pod-filtered = 调度器的插件 { $plugin } 找不到适合这个 Pod 的节点：{ $message }
node-has-near-label = { $node } 有标签 { $label }，几乎一样。
pod-has-near-toleration = Pod 容忍的是 { $toleration }，它和这个污点相似，但并不匹配。
scheduler-says = 调度器说：{ $message }
select-label = 把 nodeSelector 改成 { $label }。
pod-requests-too-much = Pod 处于 Pending：它请求 { $wanted } 的 { $resource }。它能用的节点中，剩余最多的是 { $node }，也只有 { $free }。
pod-larger-than-nodes = Pod 处于 Pending：它请求 { $wanted } 的 { $resource }，而它能用的节点中，最大的总共也只有 { $largest }。
pod-resource-not-offered = Pod 处于 Pending：它请求 { $resource }，但它能用的节点都没有这种资源。
pod-slots-used-up = Pod 处于 Pending：它能用的节点上，Pod 数量都已达上限；{ $node } 的上限是 { $slots }。
room-taken-by = { $resource ->
    [pods] 这些节点上有 { $pods } 个 Pod 属于 { $owner }。
   *[other] 在这些节点上，{ $owner } 已请求 { $amount } 的 { $resource }。
  }
room-taken-by-priority = { $owner } 的 { $pods } 个 Pod 占走了位置。它们的优先级是 { $priority }，等待中的 Pod 的优先级是 { $own }。
request-less = 如果程序够用，改成请求 { $amount } 的 { $resource }。
scale-down-neighbour = 把 { $owner } 缩容到 { $replicas }。
scale-to-the-nodes = 加一个节点，或把 { $owner } 缩容到 { $replicas }。
add-a-node = 加一个节点，或移除不需要的 Pod。
requests-add-up = 容器 { $containers } 的 { $resource } 请求会相加。
use-a-larger-node = { $is_shared ->
    [yes] 从一个容器中删除该请求，或使用有 { $wanted } { $resource } 的节点。
   *[no] 降低请求，或使用有 { $wanted } { $resource } 的节点。
}
pod-host-port-taken = Pod 处于 Pending：在它能用的每个节点上，它的 hostPort { $port } 都已被占用。在 { $node } 上占用该端口的是 { $holder }。
pod-affinity-has-no-partner = Pod 处于 Pending：它的 podAffinity 要求它靠近带有标签 { $selector } 的 Pod，但任何节点上都没有这样的 Pod。
pod-affinity-partner-elsewhere = Pod 处于 Pending：它的 podAffinity 要求它和带有标签 { $selector } 的 Pod（例如 { $partner }）在同一个 { $key }，但那里没有节点能接收它。
pod-anti-affinity = Pod 处于 Pending：它的 podAntiAffinity 不允许它和带有标签 { $selector } 的 Pod 在同一个 { $key }。能接收它的 { $count } 个节点因此全被排除。
pod-is-avoided = Pod 处于 Pending：{ $other } 的 podAntiAffinity 不允许带有标签 { $selector } 的 Pod 和它在同一个 { $key }，而且没有别的节点可用。
pod-topology-key-missing = Pod 处于 Pending：它的 topologyKey 是 { $key }，但它能用的节点都没有这个标签。
pod-spread-too-uneven = Pod 处于 Pending：不论放到哪个可用的节点，各 { $key } 之间的 Pod 数量差都会超过它的 maxSkew { $skew }。
tolerate-taint = 如果 Pod 本来就该放在那些节点，让它容忍 { $taint }。
remove-taint = 如果不再需要，移除 { $node } 的污点 { $taint }。
label-node = 如果符合节点的实际情况，给 { $node } 加上标签 { $labels }。
drop-node-selection = 让 Pod 可以在任何节点上运行。
raise-max-skew = 把 maxSkew 放宽到 { $skew }。
prefer-instead = { $is_anti ->
    [yes] 把反亲和性从 required 改成 preferred。
   *[no] 把亲和性从 required 改成 preferred。
  }
drop-host-port = 移除 hostPort { $port }。没有它，Service 一样连得到 Pod。
raise-priority = 给 Pod 高于 { $priority } 的优先级。这样调度器会移除这些 Pod 来腾出空间：{ $victims }。
pod-node-missing = Pod 无法运行：它的 nodeName 是 { $node }，但这个节点不存在。
pod-node-off = Pod 没有在运行：它的节点 { $node } 没有开机。
pod-kubelet-stopped = { $is_running ->
    [yes] Pod 的容器还在运行，但 { $node } 的 kubelet 停了，没有人探测或重启它们。
   *[no] { $node } 的 kubelet 没有在运行，所以没有人启动 Pod 的容器。
  }
pod-node-silent = { $is_running ->
    [yes] Pod 的容器还在运行，但控制平面收不到节点 { $node } 的消息。
   *[no] Pod 没有在运行，控制平面也收不到节点 { $node } 的消息。
  }
pod-not-taken-up = Pod 已分配到 { $node }，但还没有 kubelet 开始启动它。
pod-no-runtime = { $node } 上的 kubelet 无法启动或停止这个 Pod：容器运行时没有响应。
pod-status-stale = { $is_ready ->
    [yes] Pod 的状态已经过时：上面还写着 { $phase } 和 Ready。
   *[no] Pod 的状态已经过时：{ $phase } 是 kubelet 最后一次上报的状态。
  }
use-node = 把 nodeName 设为 { $node }。
leave-to-scheduler = 移除 nodeName，让调度器来选。
pod-waits-for-volume = 卷 { $volume } 挂载好之前，Pod 无法启动。
pod-has-no-network = Pod 无法启动：{ $node } 的网络插件没有给它网络。
pod-addresses-used-up = Pod 拿不到 IP 地址。{ $node } 的网段 { $range } 有 { $count } 个地址可给 Pod，全都用完了。
pod-is-being-set-up = { $node } 的 kubelet 正在准备这个 Pod。
free-addresses = 在该节点上少放一些 Pod，并让它的 maxPods 小于地址数量。
mounts-missing-object = Pod 无法启动：它的卷 { $volume } 需要 { $object }，但这个对象不存在。
mounts-missing-key = Pod 无法启动：它的卷 { $volume } 需要键 { $key }，但 { $object } 没有这个键。
reads-missing-object = 容器 { $container } 无法启动：它的环境变量需要 { $object }，但这个对象不存在。
reads-missing-key = 容器 { $container } 无法启动：它的环境变量需要键 { $key }，但 { $object } 没有这个键。
object-has-keys = { $count ->
    [0] { $object } 没有任何键。
   *[other] { $object } 的键有：{ $keys }。
  }
refer-to-object = 改成引用 { $object }。
refer-to-key = 改成引用键 { $key }。
create-referenced = 如果你只想看看 Pod 能不能启动，可以用占位值创建 { $object }。
add-key = 在 { $object } 中加上键 { $key }，填入真正的值。
image-is-pulled = { $node } 正在拉取镜像 { $image }。
image-name-invalid = “{ $image }”不是有效的镜像名称：{ $reason }。
image-never-pulled = { $node } 上没有镜像 { $image }，而拉取策略 Never 不允许拉取。
image-tag-missing = 拉不到镜像：{ $repository } 没有 { $tag } 这个镜像标签（tag）。
image-repository-missing = 拉不到镜像 { $image }：{ $registry } 上没有这个名称的仓库。
image-registry-unknown = 拉不到镜像 { $image }：没有 { $registry } 这个镜像仓库。
registry-fails = { $state ->
    [down] 拉不到镜像 { $image }：镜像仓库 { $registry } 的名称解析不到。
    [limited] 拉不到镜像 { $image }：镜像仓库 { $registry } 返回 429 Too Many Requests。
   *[silent] 拉不到镜像 { $image }：镜像仓库 { $registry } 没有响应。
  }
registry-slow = 正在拉取镜像 { $image }，但镜像仓库 { $registry } 只有平时 { $percent }% 的速度。
image-needs-login = 拉不到镜像 { $image }：{ $registry } 要求登录，但 Pod 没有 imagePullSecrets。
pull-secret-missing = 拉不到镜像 { $image }：它需要登录，但 Pod 的 imagePullSecrets 指定的 { $secret } 不存在。
pull-secret-other-registry = 拉不到镜像：它需要登录 { $registry }，但 Pod 的 imagePullSecrets 指定的 { $secret } 里没有这个镜像仓库的账号。
pull-secret-refused = 拉不到镜像：{ $registry } 不接受 { $secret } 里的用户名或密码。
image-disk-full = { $node } 的磁盘放不下镜像 { $image }。
image-pull-retried = 上一次拉取 { $image } 失败了。现在已经没有阻碍，kubelet 等待一段时间（退避）后会重试。
image-has-tags = 它的 tag 包括：{ $tags }。
use-image = 改用镜像 { $image }。
correct-image = 修正镜像的名称，或推送一个同名的镜像。
allow-pull = 把拉取策略改成 IfNotPresent。
use-cached-image = 把拉取策略改成 IfNotPresent：节点上已经有这个镜像。
registry-returns = 等待 { $registry } 恢复。在那之前，只能从存有这个镜像副本的其他镜像仓库拉取。
use-pull-secret = 把 { $secret } 加到 Pod 的 imagePullSecrets 里。
create-pull-secret = 用 kubectl create secret docker-registry 把 { $registry } 的有效账号放进 Secret，再在 imagePullSecrets 里指定它。
image-not-pushed = 拉不到镜像 { $image }：它在工作站的 { $tool } 里，但还没有推送。
image-only-local = 拉不到镜像 { $image }：{ $local } 只存在于工作站的 { $tool } 里，而节点是从镜像仓库拉取的。
image-rebuilt = { $image } 已经用 { $tool } 重新构建，但还没有重新推送。
image-tag-cached = 容器 { $container } 用的是旧的 { $image }。这个 tag 重新推送过，但 { $node } 上已有同名的镜像，所以不会再拉取。
image-tag-moved = 容器 { $container } 用的是旧的 { $image }：容器启动之后，这个 tag 才重新推送。
image-user-unknown = 无法创建容器 { $container }：镜像 { $image } 的 USER 是 { $user }，但它的 /etc/passwd 或 /etc/group 里没有这个名称。
push-image = 推送这个镜像。
push-and-use-image = 把镜像推送为 { $image }，并使用这个名称。
pull-always = 把拉取策略改成 Always，每次启动都会询问镜像仓库。
use-new-tag = 更好的做法：每次构建都用新的 tag，再把它写进 Pod 的 image 字段。
replace-old-pods = 把 Pod 换掉。
copy-executable = 在 Dockerfile 里用 COPY --chmod=755 让文件可以执行，再用新的 tag 推送镜像。
add-image-user = 把 USER 改成数字，或用 RUN adduser 创建这个用户。然后用新的 tag 推送镜像。
container-starts = 容器 { $container } 正在启动。
container-gets-image = 容器 { $container } 即将用镜像 { $image } 重新启动。
image-runs-as-root = kubelet 拒绝启动容器 { $container }：它设置了 runAsNonRoot，但镜像 { $image } 以 root 运行。
user-is-root = kubelet 拒绝启动容器 { $container }：它同时设置了 runAsNonRoot 和 runAsUser 0（也就是 root）。
image-user-is-a-name = kubelet 拒绝启动容器 { $container }：它设置了 runAsNonRoot，但 { $image } 用名称（{ $user }）指定用户。没有数字，kubelet 无法确定它不是 root。
missing-sub-path = 容器 { $container } 看到的是空目录而不是文件：它挂载 { $object } 的 subPath { $path }，但里面没有这个文件。{ $count ->
    [0] 它是空的。
   *[other] 现有的文件是：{ $keys }。
}
missing-profile = 容器 { $container } 无法启动：它要求 { $kind } 配置文件 { $profile }，但 { $node } 加载不了。
container-not-created = 无法创建容器 { $container }：{ $message }
container-is-retried = 之前无法创建容器 { $container }（{ $message }）。它引用的东西现在都在了，kubelet 会重试。
post-start-fails = kubelet 终止了容器 { $container }，因为它的 postStart 钩子失败了：{ $message }
post-start-runs = { $container } 的 postStart 钩子已经运行了 { $time }。它结束之后，容器才算启动。
run-as-user = 以用户 { $user } 运行。镜像必须不靠 root 也能工作。
folder-over-file = 容器 { $container } 无法启动：卷 { $volume } 是目录，却挂载到了镜像中的文件 { $path } 上。
mount-one-file = 用 subPath 指定文件名，只挂载卷中的一个文件。
use-sub-path = 改成挂载 subPath { $path }。
install-profile = 在每个可能运行这个 Pod 的节点上安装该配置文件，或修正它的名称。
correct-hook = 修正钩子，让它很快就成功结束。
command-not-found = 容器 { $container } 无法启动：镜像 { $image } 里没有 { $command } 这个程序。
command-is-a-line = 容器 { $container } 无法启动：“{ $command }”整串被当成一个程序的名称，没有 shell 会把它拆开。
command-is-hidden = 容器 { $container } 无法启动：挂在 { $path } 的卷盖住了镜像里的程序 { $command }。
command-not-in-volume = 容器 { $container } 无法启动：它的卷 { $volume } 里没有 { $command }。
command-not-executable = 容器 { $container } 无法启动：它没有执行 { $command } 的权限。
command-cannot-start = 容器 { $container } 无法启动：{ $message }
command-is-an-option = 容器 { $container } 无法启动：它的命令以选项 { $command } 开头，而不是程序。command 字段会取代镜像的入口程序（entrypoint）。
command-leaves-foreground = 容器 { $container } 一再重启：它运行的“{ $command }”以退出码 0 结束。镜像自己的命令“{ $own }”则会一直在前台运行。
keep-entrypoint = 在选项前面加上镜像的程序，或把选项改放到 args。
stay-in-foreground = 改用镜像自己的命令。第一个进程结束，容器就结束。
use-command = 改成运行镜像里有的 { $command }。
run-in-shell = 用 sh -c 把这一行交给 shell。
split-command = 把每个词写成 command 列表里单独的一项。
use-image-command = 改用镜像自己的命令，或换一个有这个程序的镜像。
mount-elsewhere = 把卷挂到别处，或用 subPath 只挂单个文件。
make-executable = 用 defaultMode 0755（493）让卷里的文件可以执行。
command-lacks-interpreter = 容器 { $container } 无法运行 { $command }：脚本存在，但镜像里没有它的 #! 那一行所指定的程序。
change-interpreter = 把脚本的第一行改成 #!/bin/sh，或换一个有那个程序的镜像。
init-works = Init 容器 { $container } 已经运行了 { $time }。它结束后，其他容器才会启动。
init-does-not-end = Init 容器 { $container } 过了 { $time } 还没结束。它不结束，其他容器就无法启动。
init-is-a-server = Init 容器 { $container } 是监听端口 { $port } 的服务器，永远不会结束，所以其他容器永远不会启动。
init-runs-command = 它正在运行：{ $command }
let-init-end = 提供它在等的东西，或给它一个会结束的命令。要一直运行的 Init 容器需要 restartPolicy: Always。
make-sidecar = 如果它本来就该一直运行，用 restartPolicy: Always 把它变成边车容器。
waits-for-server = { $is_lookup ->
    [yes] 容器 { $container } 在等 { $target }，但这个名称解析不到。
   *[no] 容器 { $container } 在等 { $target }，但对方没有响应。
  }
ends-without-server = { $is_lookup ->
    [yes] 容器 { $container } 以退出码 { $code } 结束。它需要 { $target }，但这个名称解析不到。
   *[no] 容器 { $container } 以退出码 { $code } 结束。它需要 { $target }，但对方没有响应。
  }
probe-needs-server = { $is_lookup ->
    [yes] { $probe ->
        [startup] 启动探针
        [liveness] 存活探针
       *[readiness] 就绪探针
      }依赖 { $target }，但这个名称解析不到。
   *[no] { $probe ->
        [startup] 启动探针
        [liveness] 存活探针
       *[readiness] 就绪探针
      }依赖 { $target }，但对方没有响应。
  }
container-crashes = 容器 { $container } { $is_at_once ->
    [yes] 一启动就
   *[no] 运行 { $lifetime } 后
  }以退出码 { $code } 结束{ $restarts ->
    [0] 。
   *[other] ，已重启 { $restarts } 次。
  }
container-ends-and-restarts = 容器 { $container } 做完工作，以退出码 0 结束。但它的 restartPolicy 是 Always，所以 kubelet 会再启动它{ $restarts ->
    [0] 。
   *[other] ，目前已重启 { $restarts } 次。
  }
container-was-killed = 容器 { $container } 被从外部终止，退出码是 { $code }。
container-was-lost = 容器 { $container } 因为节点宕机而结束。
wrong-architecture = 镜像 { $image } 是为 { $architecture } 构建的，节点的处理器无法运行。
port-taken-in-pod = 容器 { $container } 无法监听端口 { $port }：容器 { $other } 已经占用了。同一个 Pod 的容器共用所有端口。
port-taken-on-node = 容器 { $container } 无法监听端口 { $port }：{ $other } 已经占用了。两者用的都是节点本身的网络。
runs-in-a-copy = podlab 在节点的一份拷贝里试运行了这个容器，那里没有请求进来，对其他服务器的调用也都成功。它在那里没有失败。
shell-without-input = 它的命令只是一个 shell，而没有输入的 shell 会立刻结束。
restart-on-failure = 如果它只该运行一次，把 restartPolicy 设成 OnFailure 或 Never。
keep-running = 如果它该一直运行，给它一个留在前台的命令。会结束的工作应该用 Job。
use-other-architecture = 改用为节点架构构建的镜像，或改用符合镜像架构的节点。
use-other-port = 让其中一个程序改听别的端口。只改 containerPort 没有用。
data-is-locked = 容器 { $container } 无法锁定它的数据文件，而 { $other } 也在使用 { $claim }。这些文件只能由一个服务器使用。
data-left-on-node = hostPath 卷 { $path } 不会跟随 Pod 迁移到另一个节点，之前的数据仍留在 { $node } 上。要让数据跟随 Pod，请改用 PersistentVolumeClaim。
data-misses-claim = { $claim } 挂载在 { $mount }，但镜像把 { $folder } 声明为 VOLUME。写到那里的内容不会进入 PVC，会随容器一起丢失。要保留它，请把 PVC 挂载到 { $folder }。
one-server-per-claim = 每个 PVC 只运行一个服务器：使用一个副本和 Recreate 策略，或使用带 volumeClaimTemplates 的 StatefulSet。
await-restart = 等下一次重启。
read-the-log = 修好程序报告的问题。要查看完整的日志，运行：{ $command }
oom-needs-more = 容器 { $container } 被内核终止（OOMKilled）：它需要 { $needed } 的内存，但内存限制是 { $limit }。
oom-keeps-growing = 容器 { $container } 达到内存限制 { $limit } 而被 OOMKilled。没有限制时，它在 { $time } 内会用到 { $needed }，而且还在增长。
oom-under-load = 容器 { $container } 运行 { $lifetime } 后超过内存限制 { $limit }，所以被内核终止（OOMKilled）。
oom-of-node = { $node } 的内存用完了，内核终止了容器 { $container }（OOMKilled）。
memory-limit-too-small = Pod 无法启动：它的内存限制只有 { $limit } 字节，连创建 Pod 的运行环境都不够。后缀 m 表示千分之一字节；MiB 要写成 Mi。
memory-without-load = 单独运行、不处理请求时，这个容器使用 { $needed } 的内存。
memory-beyond-node = 就算独占节点，它用的内存也超过节点的总量。
raise-memory-limit = 把内存限制提高到 { $limit }。
find-the-leak = 找出程序为什么一直占用更多内存。提高限制只会晚一点被终止。
request-memory = 给该节点上的 Pod 设置符合实际用量的内存资源请求和限制。
needs-writable-root = 容器 { $container } 运行失败：它要写入根文件系统，但 readOnlyRootFilesystem 不允许。
needs-other-user = { $container } 以用户 { $user } 运行会失败；以镜像自己的用户 { $own } 运行就正常。
needs-capabilities = 容器 { $container } 运行失败：它需要的某项 Linux 权能（capability）被 securityContext 移除了。
blocked-by-profile = 容器 { $container } 运行失败：它的 { $profile } 配置文件禁止了程序需要的操作。
confused-by-service-links = 容器 { $container } 运行失败：kubelet 会为每个 Service 设置环境变量，例如 { $variable }，而程序把其中一个误当成了自己的配置。
needs-variable = 容器 { $container } 运行失败：它需要环境变量 { $variable }，但这个变量没有设置。
bad-variable = { $container } 在 { $variable }={ $value } 时会失败；没有这个变量就正常。
bad-variable-source = { $container } 用 { $object } 提供的 { $variable } 会失败；没有这个变量就正常。
bad-mount = { $obstacle ->
    [lost-found] { $container } 需要 { $path } 是空文件夹，但卷 { $volume } 里有 lost+found。PGDATA 必须指向子文件夹。
    *[other] 卷 { $volume } 挂在 { $path } 时，{ $container } 会失败；用镜像自己的文件就正常。
    }
bad-mount-source = { $object } 的文件挂在 { $path } 时，{ $container } 会失败；用镜像自己的文件就正常。
complains-of-mount = 容器 { $container } 报告 { $path } 里的文件有问题，这些文件来自 { $object }。
read-only-mount = 容器 { $container } 运行失败：它要写入 { $path }，但这个路径是只读挂载的。
near-variable = 它有一个环境变量 { $variable }，名称几乎一样。
mount-empty-dirs = 在它要写入的每个目录挂上 emptyDir：{ $folders }。
allow-writing = 允许容器写入那里。
prepare-for-user = 改用不需要 root 的镜像，或让用户 { $user } 能使用它需要的文件和端口。
run-as-image-user = 以镜像自己的用户运行。
keep-capabilities = 保留默认的权能（capabilities），或把它需要的加回来。
correct-profile = 在配置文件里允许这个操作，或换一个配置文件。
disable-service-links = 把 enableServiceLinks 设成 false。
set-variable = 设置 { $variable }，填入真正的值。
rename-variable = 把变量改名为 { $variable }。
correct-variable = 给 { $variable } 一个可用的值，或移除它。
secret-ends-in-line-break = { $secret } 里 { $key } 的值以换行结尾；不加 -n 的 echo 就会留下它。程序收到的值也包含这个换行。
remove-line-break = 把值存成没有换行的样子。
correct-files = 修正 { $object } 里的文件。如果挂载盖住了程序需要的文件，改用 subPath。
correct-mount = 检查卷的内容和写入权限。挂载会盖住镜像在该路径的文件。
probe-passes-later = 容器 { $container } 正在启动。它的{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }大约 { $wait } 后会通过。
probe-passes = { $container } 的{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }现在会通过，只是 kubelet 还没有再次执行它。
probe-initial-delay = { $container } 的{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }在启动 { $delay } 后才第一次执行。在那之前 Pod 不会就绪。
probe-not-run = 这是预测：kubelet 要在容器启动 { $delay } 后才第一次执行这个探针。
probe-fails = { $container } 的{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败。
probe-forced = { $container } 的就绪探针失败，因为 Pod 带有注解 { $annotation }，podlab 用它来注入这种故障。
remove-probe-annotation = 移除这个注解。
slow-starter = 容器 { $container } 还没启动完就被终止：它需要大约 { $needed }，但它的{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }只允许 { $allowed }。
killed-by-probe = 因为{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败，kubelet 在 { $container } 运行 { $lifetime } 后终止了它。重新启动后探针会通过。
probe-restarts = { $restarts ->
    [0] 这个探针持续失败，kubelet 就会终止容器。
   *[other] 这个探针持续失败，kubelet 就会终止容器。目前已重启 { $restarts } 次。
  }
add-startup-probe = 添加一个启动探针，给容器 { $allowed } 的启动时间。启动探针通过后，存活探针才会开始。
allow-longer-start = 修改启动探针，给容器 { $allowed } 的启动时间。
drop-initial-delay = 移除 initialDelaySeconds：探针现在就能通过。
probe-wrong-port = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它检查的是端口 { $port }，但 { $program } 监听的是 { $ports }。
probe-no-listener = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它检查的是端口 { $port }，但容器 { $container } 没有监听任何端口。
probe-loopback = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它检查的是 Pod 地址的端口 { $port }，但 { $program } 只监听 127.0.0.1。
probe-port-name = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它检查的是名为 { $name } 的端口，但容器 { $container } 没有这个名称的端口。
probe-status = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它请求 { $path }，{ $program } 返回 { $status }。
probe-plain-text = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它用的是纯 HTTP，但 { $program } 在端口 { $port } 上要求 HTTPS。
probe-grpc = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它调用 gRPC 的健康检查服务，但 { $program } 没有返回 SERVING。
probe-timeout = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }超时：响应需要 { $took }，而探针只等 { $timeout }。
probe-no-answer = 容器 { $container } 还在运行，但{ $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }完全得不到响应：程序卡住了。
probe-no-command = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它要运行“{ $command }”，但镜像 { $image } 无法运行这个名称的程序。
probe-command-fails = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它运行“{ $command }”，退出码是 { $code }。
probe-output = 探针的输出：{ $output }
probe-old-variable = { $probe ->
    [startup] 启动探针
    [liveness] 存活探针
   *[readiness] 就绪探针
  }用的是 { $container } 启动时取得的 { $variable }，所以失败。{ $object } 里的值已经改了。
ask-port = 让探针改为检查端口 { $port }。
ask-path = 把探针的 path 设为 { $path }。
raise-timeout = 把探针的超时时间调到 { $timeout }，或让它检查响应更快的目标。
listen-everywhere = 让程序监听 0.0.0.0。
kubelets-self-signed = metrics-server 从任何节点都取不到指标：它会验证 kubelet 的证书，而每个 kubelet 的证书都是自签名的。
skip-kubelet-verification = 让 metrics-server 接受任何证书。这只适用于测试集群。
sign-kubelet-certificates = 或在每个 kubelet 的配置里开启 serverTLSBootstrap，并批准它的证书签名请求。
probe-other-command = 改用镜像里有的程序来探测，或用不需要程序的 httpGet、tcpSocket。
await-liveness-kill = 等存活探针失败足够多次，kubelet 就会重启容器。
add-liveness-probe = 换掉这个 Pod。如果有存活探针，kubelet 会自动重启卡住的容器。
restart-for-variable = 换掉这个 Pod。容器只在启动时读取环境变量。
pod-is-ready = Pod 在 { $node } 上运行，{ $containers } 个容器已就绪。
pod-has-restarted = Pod 已就绪，但 { $container } 重启过 { $restarts } 次，最近一次在 { $ago } 前：{ $why ->
    [liveness] 存活探针失败。
    [startup] 启动探针失败。
    [image] 换了镜像。
    [memory] 被 OOMKilled。
    [node] 节点宕机。
    [signal] 被信号终止，退出码是 { $code }。
   *[exit] 它以退出码 { $code } 结束。
  }
pod-status-lags = Pod 的容器都已就绪，只是状态还没更新。
pod-is-finishing = Pod 的容器都做完工作了，只是状态还没更新。
pod-partly-done = 容器 { $container } 做完工作了。其他容器也结束后，Pod 才算完成。
readiness-gate = { $is_set ->
    [yes] 容器都已就绪，但 Pod 没有：就绪态门控 { $gate } 的状况不是 True。
   *[no] 容器都已就绪，但 Pod 没有：没有人设置就绪态门控 { $gate } 的状况。
  }
resize-is-stuck = Pod 仍用原来的资源运行，因为资源调整（resize）卡住了（{ $reason }）：{ $message }
set-gate = 让负责设置 { $gate } 的控制器恢复运行。只针对这个 Pod 的话，也可以自己设置。
take-resize-back = 把 Pod 的资源改回原来的值，或在节点上腾出空间。
pod-deletion-unconfirmed = Pod 已被删除，但在 { $node } 的 kubelet 确认它停止之前，会一直是 Terminating。
pod-in-pre-stop = Pod 已被删除，正在等 { $container } 的 preStop 钩子。宽限期还剩 { $left }。
pod-ignores-signal = Pod 已被删除，但“{ $command }”{ $why ->
    [assumed] 是 podlab 不会运行的脚本。podlab 假设它没有处理 { $signal }，因此身为 PID 1 的它会忽略这个信号
    [unhandled] 没有处理 { $signal }，而 PID 1 的进程会忽略自己没有处理的信号
    [waits] 要等一个命令结束才会处理 { $signal }
   *[ignored] 忽略了 { $signal }
  }。{ $left } 后会收到 SIGKILL。
pod-handle-signal = 让程序在收到 SIGTERM 时退出。在 shell 脚本里，用 exec 启动它，或设置 trap 并用“sleep 1 & wait”等待。否则每次停止都要等满宽限期。
pod-shuts-down = Pod 已被删除，{ $container } 还没结束。最晚 { $left } 后会收到 SIGKILL。
pod-network-not-removed = Pod 已被删除，容器也结束了，但 { $node } 的网络插件无法移除它的网络。
pod-awaits-job-controller = Pod 已被删除，要等 Job 控制器把它计入后才会消失。
pod-is-being-removed = Pod 已被删除，即将消失。
force-deletion = 只有确定节点已关机时，才强制删除 Pod。否则它和接替它的 Pod 可能同时运行，损坏数据。
force-while-stopping = 如果不能等，就强制删除 Pod。它的名称会立刻空出来，但容器仍会在节点上继续运行，直到自行退出或宽限期结束。
pod-succeeded = Pod 已完成：它的容器都以退出码 0 结束。
pod-failed = Pod 已失败。{ $message }
pod-not-restarted = Pod 已彻底失败，kubelet 不会再启动它。
pod-deadline-exceeded = Pod 运行超过 activeDeadlineSeconds 允许的 { $deadline }，所以被 kubelet 终止。
pod-evicted = { $node } 的 kubelet 驱逐了这个 Pod。{ $message }
pod-over-storage-limit = Pod 写入的数据超过自己的限制，所以被驱逐。{ $message }
pod-rejected = { $node } 的 kubelet 拒绝了这个 Pod。{ $message }
pod-rejected-for-label = { $node } 的 kubelet 拒绝了这个 Pod：它的 nodeSelector 要求标签 { $label }，但该节点没有这个标签。
pod-rejected-for-affinity = { $node } 的 kubelet 拒绝了这个 Pod，因为该节点当时不符合 Pod 的 nodeSelector 或必需的节点亲和性。
pod-rejected-at-restart = 在 kubelet 重启之前，这个 Pod 一直在该节点上运行。kubelet 启动时会重新检查它的所有 Pod，并终止不再适合该节点的 Pod。
pod-ended-by-kubelet = { $node } 的 kubelet 终止了这个 Pod。{ $message }
pod-preempted = 调度器抢占了这个 Pod，以便给 { $preemptor }（优先级 { $priority }）腾出空间。这个 Pod 自己的优先级是 { $own }。
pod-disrupted = 它受到干扰（{ $reason }）：{ $message }
raise-deadline = 给它更多时间，或移除期限。
raise-storage-limit = 提高限制，或让程序少写一些。
request-what-it-uses = 按 Pod 的实际用量设置资源请求。kubelet 会先驱逐用量超过资源请求的 Pod。
unbind-pod = 移除 nodeName，让调度器选一个放得下这个 Pod 的节点。
replace-rejected-pod = 先确认有节点满足这个 Pod 的要求，再删除并重新创建它，因为被拒绝的 Pod 不会重启。
drop-sysctl = 不要用这个 sysctl，或在节点上用 allowedUnsafeSysctls 允许它。
delete-ended-pod = 删除这个 Pod。它不会再运行，控制器会创建新的 Pod 来接替。
reads-unset-variable = 容器 { $container } 会读取变量 { $variable }，但它没有被设置。
variable-source-optional = 它应该来自 { $object }，但那里没有它。这个引用是 optional 的，所以容器照样启动。
variable-added-later = { $object } 现在有 { $variable } 这个键了，但添加之后容器还没有重新启动过。
variable-not-imported = { $object } 有 { $variable } 这个键，但容器没有导入它。
import-variables = 把 { $object } 的键当作变量提供给容器。
correct-value = 改正 { $variable } 的值。
file-elsewhere = 容器 { $container } 打不开 { $path }。那个文件在卷 { $volume } 里，而它挂载在 { $mount }。
file-not-mounted = 容器 { $container } 打不开 { $path }。那个文件在卷 { $volume } 里，但容器没有挂载它。
file-not-in-object = 容器 { $container } 打不开 { $path }。那个文件夹来自 { $object }，而它没有这个文件。
file-nowhere = 容器 { $container } 打不开 { $path }。它的镜像里没有这个文件，那里也没有挂载卷。
file-near = 文件 { $path } 的名称与它相近。
file-in-read-only-mount = 容器 { $container } 无法写入 { $path }，因为卷 { $volume } 是以只读方式挂载的。
file-in-object = 容器 { $container } 无法写入 { $path }，因为那里挂载的是 { $object }，而这种卷一律是只读的。
file-in-read-only-root = 容器 { $container } 无法写入 { $path }。它的根文件系统是只读的，那里也没有挂载卷。
file-denied = 容器 { $container } 无权使用 { $path }。它以用户 { $user } 运行，而卷 { $volume } 里的文件属于 root。
file-no-token = 容器 { $container } 无法登录 Kubernetes API，因为没有挂载 { $object } 的 token。
volume-unused = Pod 声明了卷 { $volume }，但没有容器挂载它，所以 { $container } 看不到里面的文件。
volume-misplaced = 容器 { $container } 把卷 { $volume } 挂载在 { $mount }，但它的程序使用的是 { $path }。
volume-empty = 容器 { $container } 把 { $object } 挂载在 { $mount }，但里面没有任何文件。
mount-volume-at = 把卷 { $volume } 挂载在 { $path }。
mount-volume = 把卷 { $volume } 挂载在程序找文件的地方。
add-file = 把文件 { $key } 加进 { $object }。
use-file = 改用路径 { $path }。
mount-writable = 允许容器写入那里。
set-file-group = 把 fsGroup 设为 { $group }，让 kubelet 把卷里的文件交给这个群组。
mount-token = 让这个 Pod 挂载 token。
login-differs = { $is_password ->
    [yes] 容器 { $container } 连得到 { $server }，但两者拿到的密码不一样。
   *[no] 容器 { $container } 连得到 { $server }，但它用来登录的用户不是服务器被要求创建的那一个。
}
login-lacking = { $is_password ->
    [yes] 容器 { $container } 连得到 { $server }，但没有拿到那台服务器的密码。
   *[no] 容器 { $container } 连得到 { $server }，但没有拿到那台服务器的用户名。
}
login-server-suspect = 容器 { $container } 连得到 { $server }，但得到的响应是错误。
login-password-unread = 容器 { $container } 从 { $variable } 拿到密码，但没有任何参数把它传下去，所以服务器没有设置密码。
login-make-same = { $is_password ->
    [yes] 让两者使用同一个密码，最好来自同一个 Secret。已经创建好的数据库会保留它最初的密码。
   *[no] 让两者使用同一个用户名。
}
call-fails = { $result ->
    [name] 容器 { $container } 查找 { $target }，但查不到地址。
    [connection] 容器 { $container } 调用 { $target }，但连不上。
    [status] 容器 { $container } 调用 { $target }，得到状态码 { $status }。
   *[silence] 容器 { $container } 调用 { $target }，但没有得到响应。
}
call-refused-by-api = Kubernetes API 拒绝了容器 { $container } 的一个请求。
neighbour-shares = podlab 没有看到 { $workload } 的调用失败。但 { $other } 有问题，而且两者都使用 { $object }，所以其中一个可能依赖另一个。
neighbour-unwell = podlab 不知道原因。在同一个命名空间里，{ $other } 也有问题。
port-from-default = 容器 { $container } 监听的是它的默认端口，因为没有设置 { $variable }。
use-setting = 在那里改写成 { $value }。
origin-dockerfile = 镜像的这项内容来自 { $file } 的第 { $line } 行：{ $text }
origin-dockerfile-lacks = 镜像是由 { $file } 构建的，而它里面没有 { $instruction } { $word }。
log-line = { $text }
log-end = podlab 看不出原因。{ $container } 的日志最后几行是：
restore-referenced = 创建 { $object }，并放入应用程序需要的内容。podlab 无法得知那些内容。
swapped-mounts = 容器 { $container } 把卷 { $one } 和 { $other } 的位置放反了。两者对调之后，它就能运作。
swap-mounts = 把两个挂载路径对调。
use-data-subfolder = 把 PGDATA 设为 { $folder }，让数据放在卷内的一个文件夹里。
container-has-no-command = 无法创建容器 { $container }：它的 spec 和镜像 { $image } 都没有说要运行什么。
pod-suffers = Pod 在 { $node } 上运行，也已就绪，但有个问题没有反映在它的状态里。
container-is-throttled = 容器 { $container } 被节流了：它用满了 { $limit }m 的 CPU 限制，只能等待。
container-starts-slowly = 容器 { $container } 启动得很慢，因为它被 { $limit }m 的 CPU 限制节流了。
container-makes-requests-wait = 容器 { $container } 被 { $limit }m 的 CPU 限制节流了：它的请求要等大约 { $wait } 才能用上 CPU。
container-starts-on-saturated-node = 容器 { $container } 启动很慢，因为 { $node } 的 CPU 已用尽。节点上的容器按各自的 CPU 请求量分配 CPU。
container-waits-for-saturated-node = 发往容器 { $container } 的请求要等大约 { $wait }，因为 { $node } 的 CPU 已用尽。节点上的容器按各自的 CPU 请求量分配 CPU。
stand-in-cpu-is-a-guess = 替身需要多少 CPU 只是估计。真正的程序可能需要更多，也可能更少。
neighbour-job = podlab 没有看到 { $workload } 的调用失败。但同一个命名空间里的 { $other } 无法完成，而它可能负责准备所需的东西。
volume-unshared = 这个 Pod 有卷 { $volume }，但容器 { $container } 没有挂载它。
program-lacks-argument = 脚本 { $program } 会读取一个参数，但容器 { $container } 启动它时没有给任何参数。
pod-lacks-handler = Pod 无法启动：它的 RuntimeClass 要求 handler { $handler }，但 { $node } 上的 containerd 没有这个 handler。
install-handler = 在节点的 /etc/containerd/config.toml 加入这个 runtime，或让 RuntimeClass 只选择有它的节点。
probe-with-http = 把探测的 scheme 设为 HTTP。
probe-no-tls = { $probe ->
    [startup] 启动探测
    [liveness] 存活探针
   *[readiness] 就绪探针
  }失败：它用的是 HTTPS，但 { $program } 在端口 { $port } 上只接受纯 HTTP。
