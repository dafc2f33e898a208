# The lines of a recording. `Fact` in src/learning/lab/recording/fact.rs lists their values.
# Most follow the name of their object, which may stand for several, as "3 Pods of web" does.

lab-stop-signal = { $signal ->
    [SIGTERM] SIGTERM
    *[other] { $signal }（镜像的 `STOPSIGNAL`）
    }
lab-in = { $container ->
    [Only] {""}
    *[other] 的容器 { $container }{" "}
    }

lab-command = 你运行了 `{ $command }`。
lab-scenario-command = 场景运行了 `{ $command }`。
lab-fault = `fault { $fault } { $target }` 生效了。
lab-repaired = 开始用 `{ $command }` 修复。
lab-command-failed = `{ $command }` 失败了：{ $error }
lab-script-failed = 一个命令失败了：{ $error }
lab-command-error = 有一条命令失败：{ $error }
lab-was-off = { $node } 没有电。
lab-were-off = 这些机器没有电：{ $nodes }。
lab-was-cut-off = { $node } 的网络已中断。
lab-more-workloads = 另有 { $count } 个工作负载、Service 和 PVC 的记录被省略。
lab-root-field = 原因是 { $object } 中的 `{ $path }: { $value }`。
lab-request-from-limit = manifest 没有设置 request，所以 Kubernetes 从 limit 复制了它：{ $object } 中的 `{ $path }: { $value }`。

lab-power-off = 断电了。
lab-power-on = 恢复供电。
lab-cut-off = 的网络中断了。
lab-reconnected = 的网络恢复了。
lab-name-server-stopped = 上有集群 DNS 的 Pod，所以名称查询可能超时。
lab-node-not-ready = 已有 { $seconds } 秒没有心跳，被标为 NotReady（`node-monitor-grace-period`）。
lab-node-not-ready-late = 在最后一次心跳的 { $age } 秒后被标为 NotReady。等待时间是 { $seconds } 秒（`node-monitor-grace-period`），但接手的 controller manager 会重新开始计时。
lab-node-reports-not-ready = 报告 NotReady。
lab-node-ready = 恢复 Ready。
lab-node-pressure = 报告 { $condition }。
lab-cordoned = 被封锁，不再接收新的 Pod。

lab-recreates = 先停止所有旧的 Pod，才创建新的（`strategy: Recreate`）。
lab-not-created = 无法创建新的 Pod：{ $message }
lab-all-ready = 的 { $count } 个副本全部就绪。
lab-job-failed = 失败了：{ $message }
lab-rescaled = 被自动扩缩器调整：{ $message }
lab-no-metrics = 的自动扩缩器拿不到指标，所以 Pod 数量不变（`FailedGetResourceMetric`）。

lab-stopped-unnoticed = 停止了，但 Kubernetes 还不知道。
lab-runs-cut-off = 仍在运行，但其他机器都连不到。
lab-budget-blocks = 无法被驱逐，否则会违反中断预算 { $budget }。
lab-toleration-over = 已容忍了 { $seconds } 秒，现在被驱逐（`tolerationSeconds`）。
lab-stays-terminating = 会一直停在 Terminating，因为节点无法确认它已停止，而 StatefulSet 在那之前不会创建另一个 Pod。
lab-still-runs = 仍继续运行，因为没办法通知 kubelet。
lab-taint-evicts = 被节点上的污点驱逐。
lab-evicted = 被驱逐。
lab-preempted = 被优先级更高的 Pod 抢占。
lab-ended-by-kubelet = 被 kubelet 以 { $reason } 为由结束：{ $message }
lab-not-replaced = 消失了。它没有控制器，所以不会被替换。
lab-withdrawn = 被删除，从未运行过。
lab-unschedulable = 停在 Pending：{ $message }
lab-ready = { $is_unprobed ->
    [yes] 在 { $node } 上启动。没有就绪探针，所以立刻算是就绪。
    *[other] 在 { $node } 上就绪。
    }
lab-ready-again = 再次就绪。
lab-completed = 完成了。
lab-not-ready = 没通过就绪探针，所以未就绪。
lab-pull-failed = 无法拉取 { $image }（ErrImagePull）。
lab-pull-back-off = 每次重试前都等得更久（ImagePullBackOff）。
lab-cannot-start = 无法启动：{ $message }
lab-crashed = 的容器结束了，退出码是 { $code }。
lab-struck = 的容器被 { $signal } 终止（退出码 { $code }）。
lab-out-of-memory = 的容器因内存用量被终止（OOMKilled，退出码 { $code }）。
lab-restarted = 的容器被 kubelet 重启。
lab-crash-back-off = 每次重启前都等得更久（CrashLoopBackOff）。
lab-data-in-pod = { $has_claim ->
    [yes] 的数据在 { $folder }，不在 PVC 上，所以会跟着消失。
    *[other] 没有挂载 PVC，所以数据会跟着消失。
    }
lab-empty-dir-gone = 被移除，emptyDir { $volumes } 的内容也一并消失。
lab-data-left-on-node = 的数据留在 { $node } 上，因为 hostPath { $path } 不会跟随 Pod 迁移到另一个节点。

lab-probe-failed = 的 { $probe } 探针失败太多次，所以 kubelet 停止容器（`failureThreshold`）。
lab-pre-stop = 在收到任何信号之前先执行 preStop hook。
lab-hook-failed = 的 preStop 钩子失败（FailedPreStopHook：{ $error }），kubelet 不再等它。
lab-hook-variable = 的钩子里有 `$({ $variable })`，Kubernetes 不会在那里展开它。
lab-hook-lacks-shell = 的镜像没有 shell，也没有 `sleep`。使用 `sleep` 动作的 hook 两者都不需要。
lab-hook-cut-short = 的 hook 用完了 { $seconds } 秒的宽限期，kubelet 不再等它。
lab-signalled = { lab-in }收到 { lab-stop-signal }。
lab-exited-at-once = { lab-in }收到 { lab-stop-signal }，立刻结束，退出码是 { $code }。
lab-signal-lost = { $is_assumed ->
    [yes] { lab-in }收到 { lab-stop-signal }，podlab 假设它没有处理函数。
    *[other] { lab-in }不理会 { lab-stop-signal }：`{ $command }` 是 PID 1，而且没有处理函数。
    }
lab-signal-ignored = { lab-in }收到 { lab-stop-signal }，但已要求忽略它。
lab-signal-waits = { lab-in }收到 { lab-stop-signal }。shell 要等 `{ $command }` 结束才会处理。
lab-killed = { lab-in }在 { $seconds } 秒的宽限期过后收到 SIGKILL（`terminationGracePeriodSeconds`），退出码是 { $code }。
lab-exited = { lab-in }结束了，退出码是 { $code }。
lab-left-first = 的 { $container } 失败时，{ $first } 已先停止。sidecar 则会最后才停止。
lab-logged = 在日志写下 `{ $line }`。
lab-last-words = 的日志停在 `{ $line }`。

lab-no-endpoints = { $is_by_selector ->
    [yes] 的选择器选不到任何 Pod。
    *[other] 没有任何就绪的 Pod 了。
    }
lab-fewer-endpoints = 还剩 { $count } 个就绪的 Pod。
lab-endpoints-back = 现在有就绪的 Pod 了。
lab-not-provisioned = 停在 Pending：{ $message }
lab-claim-bound = 已绑定到卷。
lab-claim-full = 满了。
lab-claim-has-room = 又有空间了。
lab-claim-protected = 在 Pod 使用期间会停在 Terminating（`kubernetes.io/pvc-protection`）。
lab-volume-deleted = 原本的卷连同所有数据被删除（`persistentVolumeReclaimPolicy: Delete`）。
lab-volume-retained = 原本的卷变成 Released，数据保留（`persistentVolumeReclaimPolicy: Retain`）。
lab-requests-fail = { $how ->
    [refused] 开始被拒绝。
    [reset] 在收到响应前被切断。
    [timeout] 开始超时。
    [name] 因为无法解析名称而开始失败。
    [error] 开始收到错误页面。
    *[other] 开始失败。
    }
lab-address-was-cached = 来自一个会缓存地址 { $seconds } 秒的客户端。
lab-served-again = { $is_after_timeout ->
    [yes] 在先前的最后一个超时之后，全部恢复正常。
    *[other] 全部恢复正常。
    }

lab-misrouted = 有就绪的 Pod，但新的 port 设置通不到它们（`targetPort`）。
lab-silent = 有就绪的 Pod，但它们不接受连接。
lab-answers-again = 再次接受连接。
lab-keeps-claim = 因为节点无法确认它已停止而停在 Terminating，所以仍占用著 PVC。
lab-placed-in-vain = 被排到没有电的 { $node } 上，无法启动。
lab-killed-late = 多得到一点时间，因为 kubelet 在信号和 SIGKILL 之间至少会留 2 秒。
lab-marker-lost = 存有 podlab 的一笔测试记录，数据库恢复响应后它已经不见了。
lab-marker-kept = 仍然有 podlab 先前存入的测试记录。
lab-requests-slow = 需要 { $millis } 毫秒，原本只要 { $usual } 毫秒。
lab-fast-again = 恢复原本的速度。
lab-node-joins = 加入集群。
lab-new-node-ready = 已 Ready，可以接收 Pod。
lab-no-quorum = 的 { $voters } 个成员只剩 { $connected } 个，而它需要 { $quorum } 个。
lab-quorum-holds = 的 { $voters } 个成员还有 { $connected } 个，仍然过半。
lab-no-etcd-leader = 没有 leader，所有变更都必须等待。
lab-etcd-leader = 选出 { $node } 作为 leader（`election-timeout`）。
lab-steps-down = 在 { $node } 上的成员仍在运行，但连不到多数，所以它放弃领导。
lab-etcd-full = 发出 NOSPACE 警报并拒绝所有写入（`quota-backend-bytes`）。
lab-certificates-expired = 的证书已过期，客户端不再信任它。
lab-no-api-server = 在每台 master 上都没有响应。
lab-api-tried = { $can_read ->
    [yes] 的测试写入失败，但测试读取成功。
    *[other] 的测试读取和测试写入都失败。
    }
lab-api-back = 又可以接受变更了。
lab-no-scheduler = 没有 leader，新的 Pod 会停在 Pending。
lab-no-manager = 没有 leader，失去的 Pod 不会被替换。
lab-takes-lease = 在 { $node } 上接手租约（`leader-elect-lease-duration`）。

lab-waits-for-heartbeat = 节点控制器会等 { $node } 的心跳 { $seconds } 秒（`node-monitor-grace-period`）。
lab-waits-for-node = Kubernetes 会等 { $node } 回来，最多 { $seconds } 秒（`tolerationSeconds`）。
lab-waits-for-exit = kubelet 会等 { $name } 结束，最多 { $seconds } 秒（`terminationGracePeriodSeconds`）。
lab-waits-for-disk = 磁盘仍连接在另一个节点上。Kubernetes 要等六分钟才会强制卸离。
lab-waits-for-lease = 另一台 master 正在等旧 leader 的租约到期（`leader-elect-lease-duration`）。
lab-waits-for-commands = 故障的命令仍在运行。
lab-waits-for-repair = podlab 正在等待修复。
lab-waits-for-recovery = podlab 正在观察它是否会自行恢复。
lab-waits-for-more = 这个故障目前没有造成损害。podlab 正在观察是否会维持下去。
