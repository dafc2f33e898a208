# The sentences of an account. `Fact` in src/learning/lab/account/fact.rs lists their values.
lab-command = 你运行了 `{ $command }`。
lab-scenario-command = 场景运行了 `{ $command }`。
lab-fault = `fault { $fault } { $target }` 生效了。
lab-undone = 你开始修复。
lab-repaired = 用 `{ $command }` 修复。
lab-held-up = 之前就有的问题挡住了它。
lab-was-off = { $node } 没有电。
lab-were-off = 这些机器没有电：{ $nodes }。
lab-was-cut-off = { $node } 的网络已中断。
lab-command-failed = 一个命令失败了：{ $error }

lab-stopped-unnoticed = 那里的 { $name } Pod 停止了，但 Kubernetes 还不知道。
lab-runs-cut-off = 那里的 { $name } Pod 仍在运行，但其他机器都连不上它。
lab-name-server-stopped = 集群 DNS 的一个 Pod 也在那里，所以名称查找可能逾时。
lab-node-not-ready = { $node } 的最后一次心跳已是 { $seconds } 秒前，所以节点控制器把它标为 NotReady（`node-monitor-grace-period`）。
lab-node-not-ready-late = 节点控制器在 { $node } 最后一次心跳的 { $age } 秒后把它标为 NotReady。它只等 { $seconds } 秒（`node-monitor-grace-period`），但接手的 controller manager 会重新开始计时。
lab-node-reports-not-ready = kubelet 回报 { $node } 为 NotReady。
lab-node-ready = kubelet 回报 { $node } 恢复 Ready。
lab-node-pressure = { $node } 的 kubelet 回报 { $condition }。
lab-cordoned = { $node } 被封锁，不再接收新的 Pod。
lab-budget-blocks = 中断预算 { $budget } 要求 { $name } 的每个 Pod 都就绪，因此不允许任何驱逐，drain 无法完成。
lab-recreates = { $name } 先停止所有旧的 Pod，才创建新的（`strategy: Recreate`）。

lab-toleration-over = { $name } 的 Pod 已容忍了 { $seconds } 秒，现在被驱逐（`tolerationSeconds`）。
lab-stays-terminating = 它会一直停在 Terminating，因为节点无法确认它已停止，而 StatefulSet 在那之前不会创建另一个 Pod。
lab-still-runs = 它的容器仍在继续运行，因为无法通知 { $node } 停止它。
lab-taint-evicts = 节点上的污点驱逐了 { $name } 的 Pod。
lab-evicted = API server 允许驱逐 { $name } 的一个 Pod。
lab-ended-by-kubelet = kubelet 以 { $reason } 为由结束 { $name } 的一个 Pod：{ $message }
lab-created = { $owner } 为 { $name } 创建新的 Pod。
lab-not-created = { $by ->
    [server] API server 拒绝了 { $name } 的新 Pod：{ $message }
    [server-after-others] API server 接受了 { $name } 的部分新 Pod，拒绝了下一个：{ $message }
    *[controller] 控制器无法创建 { $name } 的新 Pod：{ $message }
    }
lab-not-replaced = Pod { $name } 不见了。它没有控制器，所以不会有替代的 Pod。
lab-unschedulable = 调度器找不到合适的节点，Pod 因此停在 Pending：{ $message }
lab-ready = { $name } 的一个 Pod 在 { $node } 上就绪。
lab-ready-unprobed = 新的 Pod 在 { $node } 上启动。它没有就绪探针，所以立刻被视为就绪。
lab-not-ready = { $name } 的就绪探针失败，该 Pod 不会收到请求。
lab-pull-failed = kubelet 无法拉取 { $image }（ErrImagePull）。
lab-pull-back-off = kubelet 每次重试前都等得更久（ImagePullBackOff）。
lab-cannot-start = { $name } 的一个 Pod 无法启动：{ $message }
lab-crashed = { $name } 的一个容器自行结束，结束码为 { $code }。
lab-out-of-memory = { $name } 的一个容器因内存用量被内核终止（OOMKilled，结束码 { $code }）。
lab-restarted = kubelet 重新启动该容器。
lab-crash-back-off = 容器不断结束，所以 kubelet 每次重启前都等得更久（CrashLoopBackOff）。

lab-probe-failed = { $name } 的 { $probe } 探针失败太多次，kubelet 因此停止容器（`failureThreshold`）。
lab-pre-stop = kubelet 先运行 { $name } 的 preStop，之后才发出信号。
lab-hook-failed = hook 失败了（FailedPreStopHook），kubelet 不再等它。
lab-hook-lacks-shell = 镜像里没有 shell，也没有 `sleep` 可以运行。使用 `sleep` 动作的 hook 两者都不需要。
lab-hook-cut-short = hook 用完了 { $seconds } 秒的宽限期，kubelet 不再等它。
lab-signalled = kubelet 向 { $name } 的旧 Pod 发出 { $signal }。
lab-exited-at-once = kubelet 向 { $name } 的旧 Pod 发出 { $signal }，它立刻结束，结束码为 { $code }。
lab-container-signalled = kubelet 向容器 { $container } 发出 { $signal }。
lab-container-exited-at-once = 容器 { $container } 收到 { $signal }，立刻结束，结束码为 { $code }。
lab-container-exited = 容器 { $container } 结束，结束码为 { $code }。
lab-left-first = { $first } 已经先结束，所以 { $container } 无法靠它完成工作。若改成 sidecar（设置 `restartPolicy: Always` 的 init 容器），{ $first } 会最后才停止。
lab-signal-lost = kubelet 发出 { $signal }，但被忽略了：`{ $command }` 是 PID 1，且没有处理它。
lab-signal-ignored = kubelet 发出 { $signal }，但 { $name } 要求忽略它。
lab-signal-waits = kubelet 发出 { $signal }。{ $name } 的 shell 要等 `{ $command }` 结束才会处理。
lab-killed = { $seconds } 秒的宽限期结束（`terminationGracePeriodSeconds`）。kubelet 发出 SIGKILL，结束码为 { $code }。
lab-last-words = 它的日志在 `{ $line }` 之后中断。
lab-exited = 旧容器结束，结束码为 { $code }。

lab-no-endpoints = Service { $service } 已没有就绪的 Pod。
lab-other-without-endpoints = Service { $service } 已没有就绪的 Pod。
lab-fewer-endpoints = Service { $service } 移除了该 Pod，还剩 { $count } 个。
lab-no-metrics = 自动扩缩器 { $name } 获取不到指标，所以不会改变 Pod 的数量（`FailedGetResourceMetric`）。
lab-rescaled = 自动扩缩器出手了：{ $message }
lab-not-provisioned = PVC { $claim } 停在 Pending：{ $message }
lab-claim-protected = 只要还有 Pod 在使用，PVC { $claim } 就会停在 Terminating（`kubernetes.io/pvc-protection`）。
lab-volume-deleted = 卷连同所有数据都被删除（`persistentVolumeReclaimPolicy: Delete`）。
lab-data-in-pod = { $has_claim ->
    [yes] { $name } 的数据在 { $folder }，不在它的 PVC 上，所以会随这个 Pod 消失。
   *[no] { $name } 没有 PVC，所以这个 Pod 里的数据会随它消失。
  }
lab-volume-retained = 卷变成 Released，数据仍保留（`persistentVolumeReclaimPolicy: Retain`）。
lab-requests-fail = 访客的请求开始失败。
lab-address-was-cached = 他们会缓存地址 { $seconds } 秒，不缓存的程序会更早失败。
lab-served-again = 所有访客又都得到响应了。

lab-no-quorum = etcd 的 { $voters } 个成员只剩 { $connected } 个，但需要 { $quorum } 个，所以 kubectl 和控制器都无法做任何变更。
lab-quorum-holds = etcd 的 { $voters } 个成员还有 { $connected } 个，仍过半数。
lab-no-etcd-leader = etcd 没有 leader，所有变更都得等待。
lab-etcd-leader = etcd 的成员选出 { $node } 为 leader（`election-timeout`）。
lab-steps-down = { $node } 上的 etcd 仍在运行，但连不上过半数的成员。它不再担任 leader，也不接受写入，所以两边的数据不会出现分歧。
lab-etcd-full = etcd 发出 NOSPACE 警报，拒绝所有写入（`quota-backend-bytes`）。
lab-certificates-expired = API server 的证书已过期，用户端不再信任它。
lab-no-api-server = 没有任何 API server 响应。
lab-api-back = kubectl 又可以做变更了。
lab-no-scheduler = 没有调度器在运作，新的 Pod 会停在 Pending。
lab-no-manager = 没有 controller manager 在运作，Pod 不会被替换。
lab-scheduler = { $node } 上的调度器接手租约（`leader-elect-lease-duration`）。
lab-manager = { $node } 上的 controller manager 接手租约。

lab-waits-for-heartbeat = 节点控制器会等 { $node } 的心跳 { $seconds } 秒（`node-monitor-grace-period`）。
lab-waits-for-node = Kubernetes 会等 { $node } 回来，最多 { $seconds } 秒（`tolerationSeconds`）。
lab-waits-for-exit = kubelet 会等 { $name } 结束，最多 { $seconds } 秒（`terminationGracePeriodSeconds`）。
lab-waits-for-disk = 磁盘仍连接在另一个节点上。Kubernetes 要等六分钟才会强制卸离。
lab-waits-for-lease = 另一台 master 正在等旧 leader 的租约到期（`leader-elect-lease-duration`）。
lab-waits-for-commands = 故障的命令仍在运行。
lab-waits-for-recovery = podlab 正在观察它是否会自行恢复。
lab-waits-for-more = 这个故障目前没有造成损害。podlab 正在观察是否会维持下去。
