## The status. A row has no full stop, and its parts are joined by these texts.

status-title = { $count ->
    [0] 现在
    *[other] 现在：{ $count } 个问题
    }
status-title-with-hidden = { $title }，{ $count } 个未显示
status-healthy = 一切正常
status-nothing-visible = 看不到问题，但这一步隐藏了集群的一部分
status-empty = 集群是空的
status-rate = 每秒 { $sent } 个请求中有 { $failed } 个失败
status-invitation = 选择一个对象，再按数字键弄坏它。这只是模拟：按 0 修复故障，按 ctrl-z 撤销任何操作。
status-invitation-on-page = 点击一个对象来弄坏它。这只是模拟：你可以修复故障，也可以撤销任何操作。
status-invitation-empty = 输入命令，创建一些可以弄坏的东西，例如 kubectl create deployment web --image=nginx:1.27 --replicas=2
status-with-effects = { $fact }，所以 { $effects }
status-with-detail = { $summary }。{ $detail }
status-with-more = { $count ->
    [0] { $text }
    *[other] { $text }（另有 { $count } 个问题）
    }
status-list = { $rest }、{ $last }
status-list-separator = 、

## What users of the application notice

status-requests-fail = 发往 { $targets } 的请求失败
status-some-requests-fail = 发往 { $targets } 的部分请求失败
status-requests-wait = 发往 { $targets } 的请求没有响应
status-requests-slow = 发往 { $targets } 的请求很慢
status-last-error = 最近的错误：{ $error }
status-latency = 最长耗时 { $millis }ms
status-call = { $callers } 无法访问 { $name }
status-requests-may-fail = 发往 { $targets } 的请求可能失败
status-also = 同一原因也影响 { $names }
status-unreachable = { $names } 没有可访问的 Pod
status-no-ready-pod = { $names } 没有就绪的 Pod
status-pods-pending = { $count } 个 Pod 处于 Pending

## Pods and workloads

status-pods = { $count } 个 { $name } Pod
status-pending = { $name } 处于 Pending
status-unschedulable = { $name } 无法调度
status-starting = { $name } 正在启动
status-terminating = { $name } 正在终止
status-unready = { $name } 未就绪
status-failing = { $name } 的状态是 { $value }
status-exited = { $name } 已退出（退出码 { $value }）
status-crash-loop = { $name } 不断退出（退出码 { $value }）
status-out-of-memory = { $name } 被 OOMKilled
status-unstable = { $name } 已重启 { $count } 次
status-finalizer = { $name } 在等待 finalizer
status-rolling-out = { $name } 正在滚动更新
status-lacking = { $count ->
    [0] { $name } 无法创建新的 Pod
    *[other] { $name } 缺少 { $count } 个 Pod
    }
status-system-unready = { $name } 有 { $count } 个 Pod 未就绪
status-job-failed = Job { $name } 已失败
status-namespace-held = 命名空间 { $name } 停在 Terminating
status-unlisted = 命名空间 { $name } 中有 { $count } 个 Pod 不正常

## The stages of a shutdown

status-pre-stop = { $name } 正在运行 preStop hook，结束后才会收到 SIGTERM
status-signalled = { $name } 已收到 { $signal }，正在关闭
status-signal-lost = { $name } 不理会 { $signal }：{ $command } 是 PID 1，而且没有处理函数
status-signal-assumed = { $name } 收到 { $signal }。podlab 不会运行它的脚本，并假设它没有处理函数
status-signal-ignored = { $name } 不理会 { $signal }，会一直运行到宽限期结束
status-signal-waits = { $name } 已收到 { $signal }，但它的 shell 要先等待 { $command }
status-stopped = { $name } 已停止，正在被移除

## Services, volumes and quotas

status-no-endpoints = Service { $name } 没有就绪的端点
status-no-service = Service { $name } 不存在
status-misrouted = 发往 Service { $name } 的请求遇到未开放的端口
status-claim-full = PVC { $name } 已满
status-claim-lost = PVC { $name } 失去了它的卷
status-claim-terminating = PVC { $name } 处于 Terminating
status-quota-exceeded = 配额 { $name } 已超出（{ $uses }）
status-quota-exceeded-why = 配额不会删除对象。上限是后来才设置的，或者重新统计时漏掉了正在创建的对象。
status-quota-full = 配额 { $name } 已满（{ $uses }）

## Machines

status-off = { $name } 已关机
status-cut-off = { $name } 的网络已断开
status-no-kubelet = { $name } 上的 kubelet 没有上报状态
status-cordoned = { $name } 已停止调度
status-pressure = { $name } 处于 { $condition }
status-node-not-ready = { $name } 是 NotReady
status-unnoticed = Kubernetes 仍把它和它的 Pod 算作就绪
status-unnoticed-for = Kubernetes 仍把它和它的 Pod 算作就绪：{ $countdown }
status-node-evicts = 它是 NotReady，上面的 Pod 约 { $time } 后被驱逐
status-node-keeps-pod = { $pod } 停在 Terminating，所以不会被替换
status-node-marked = 它是 NotReady，不会有 Pod 被调度到这里

## The control plane

status-no-quorum = etcd 没有达到法定人数，API 无法读写
status-quorum-holds = etcd 的 { $all } 个成员中有 { $up } 个在线，仍达到法定人数
status-quorum-needs = etcd 的 { $all } 个成员需要 { $needed } 个，目前有 { $up } 个
status-no-api = 没有 API server 响应
status-no-etcd-leader = etcd 正在选举 leader
status-no-scheduler = 没有活动的调度器
status-no-controllers = 没有活动的 controller manager
status-no-leaders = 没有活动的调度器和 controller manager
status-stopped-everywhere = 所有 master 上的 { $part } 都已停止
status-lease = 旧 leader 的{ $countdown }
status-etcd-full = etcd 已满，API 不接受写入
status-certificates = 控制平面的证书已过期
status-ailing = { $name } 上的 { $part } 状态不佳（{ $what }）
status-parts-down = { $name } 上的 { $parts } 已停止
status-master-joins = { $name } 正在重新加入控制平面

## The history

history-title = 历史
history-failed = 失败
history-total = 总共 { $sent } 个请求中有 { $lost } 个失败
history-total-with-rest = 共 { $lost }/{ $sent } 个请求失败，其中 { $rest } 个不属于以上各行
history-total-short = 共失败 { $lost }
history-line = { $label } { $title }（{ $brief }）
history-state-and-figure = { $state }，失败 { $figure }
history-action = { $name }：{ $action }
history-repair = 修复 { $title }
history-retry = { $title }（重试）
history-fix = 应用改进
history-add-nodes = 加入集群
history-compared = 与上次相比，失败的请求：{ $figure }。
history-compared-with = 改用 { $changes } 后，失败的请求：{ $figure }。
history-coming = 未开始
history-running = 运行中
history-active = 生效中
history-settling = 统计中
history-repaired = 已修复
history-finished = 已结束
history-refused = 被拒绝
history-met = 符合
history-unmet = 不符合
history-disturbed = 已手动更改
