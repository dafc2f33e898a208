dashboard-tab-timeline = 时间线
dashboard-tab-prevent = 预防
dashboard-tab-events = 事件
dashboard-tab-more = 更多
dashboard-key-select = 选择
dashboard-key-inspect = 查看
dashboard-key-actions = 操作
dashboard-key-search = 搜索所有操作
dashboard-key-view = 视图
dashboard-key-time = 时间
dashboard-key-save = 保存
dashboard-key-fix = 解决后重试
dashboard-key-break = 弄坏选中的对象
dashboard-key-type = 输入命令
dashboard-key-earlier = 上一个事件
dashboard-key-later = 下一个事件
dashboard-key-present = 回到现在
dashboard-key-cluster = 集群
dashboard-key-history = 历史
dashboard-key-complete = 补全
dashboard-key-page = 翻页
dashboard-key-scroll = 滚动
dashboard-key-event = 事件
dashboard-key-choose = 选择
dashboard-help-time = 时间与视图
dashboard-help-after = 按 ? 之后
dashboard-shell = 输入任何命令，例如 kubectl get pods
dashboard-more-actions = 更多操作
dashboard-inspect-long = 为什么、describe、日志
dashboard-log = 日志
dashboard-leave = 要离开吗？
dashboard-quit = 退出 podlab
dashboard-go-home = 回到首页
dashboard-stay = 留在这里
dashboard-saved = 已将 { $files } 保存到 { $folder }。要重现你的操作，请运行：podlab run { $files }
dashboard-nothing-to-save = 还没有可以保存的内容。请先制造一个故障。
dashboard-no-earlier-event = 没有更早的事件了。
dashboard-timeline-empty = 还没有发生任何事。请到“集群”标签页制造一个故障。

dashboard-masters = master
dashboard-state-off = 断电
dashboard-state-cut-off = 断网
dashboard-state-alone = 孤立
dashboard-state-degraded = 异常
dashboard-state-stopped = { $part } 停止
dashboard-state-leads = 领导
dashboard-state-leads-parts = 领导 { $parts }
dashboard-state-full = 已满
dashboard-claim-fill = { $size } 已用 { $percent }%
dashboard-only-free = 只剩 { $amount }
dashboard-free = 剩余 { $amount }
dashboard-pods-rejected = { $count } 个 Pod 被拒绝
dashboard-timer-sigkill = { $time } 后 SIGKILL
dashboard-timer-sigkill-short = { $time } 后 KILL
dashboard-timer-restart = { $time } 后重启
dashboard-timer-restart-short = 重试 { $time }
dashboard-timer-eviction = { $time } 后被驱逐
dashboard-timer-eviction-short = 驱逐 { $time }
dashboard-timer-not-ready = { $time } 后 NotReady
dashboard-timer-not-ready-short = { $time }
dashboard-timer-lease = 租约 { $time } 后到期
dashboard-timer-lease-short = 租约 { $time }

dashboard-action-sigterm = 删除（SIGTERM）
dashboard-action-force = 强制删除
dashboard-action-crash = 崩溃
dashboard-action-not-ready = 就绪探针失败
dashboard-action-pending = 变成 Pending
dashboard-action-rollout = 滚动重启
dashboard-action-image-pull = 错误的镜像
dashboard-action-crash-loop = 反复崩溃
dashboard-action-no-endpoints = 错误的选择器
dashboard-action-wrong-port = 错误的端口
dashboard-action-policy-blocks = 用网络策略阻挡
dashboard-action-slow = 变慢
dashboard-action-volume-full = 塞满
dashboard-action-claim-deleted = 删除
dashboard-action-disk-on-dead-node = 所在节点断电
dashboard-action-claim-pending = 添加无法绑定的 PVC
dashboard-action-power-off = 关闭电源
dashboard-action-power-on = 开启电源
dashboard-action-leader-cut-off = 切断网络
dashboard-action-api-server-down = 停止 API server
dashboard-action-etcd-slow = 磁盘变慢
dashboard-action-node-cut-off = 切断网络
dashboard-action-drain = 排空
dashboard-action-disk-full = 塞满磁盘
dashboard-action-quota-full = 超出配额
dashboard-action-quota-blocks-rollout = 挡住滚动更新
dashboard-action-scale = 扩缩
dashboard-action-limit = 调整上限
dashboard-action-add-node = 添加节点

dashboard-unavailable = 目前无法使用“{ $action }”。{ $reason }
dashboard-no-selection = 请先选择一个对象。
dashboard-no-such-action = { $object } 没有操作 { $key }。按 / 可搜索所有操作。
dashboard-needs-power = { $name } 已断电。按 1 开启电源。
dashboard-needs-readiness = 这需要就绪的 Pod，但 { $name } 未就绪。
dashboard-needs-ready-pod = 这需要就绪的 Pod，但 { $name } 一个也没有。
dashboard-not-scalable = + 和 - 可以扩缩 Deployment 或 StatefulSet、调整配额或添加节点。请先选择其中一种。
dashboard-already-zero = 已经是零了。
dashboard-no-spare-node = 这个集群无法再添加节点。
dashboard-cannot-remove-node = 节点无法移除。按 3 排空这个节点，或按 1 关闭电源。

dashboard-repair = 修复
dashboard-repair-pending = 还原资源请求
dashboard-repair-image-pull = 回滚
dashboard-repair-crash-loop = 回滚
dashboard-repair-rollout = 回滚
dashboard-repair-not-ready = 恢复就绪
dashboard-repair-no-endpoints = 还原选择器
dashboard-repair-wrong-port = 还原端口
dashboard-repair-policy-blocks = 删除网络策略
dashboard-repair-slow = 移除延迟
dashboard-repair-volume-full = 释放空间
dashboard-repair-claim-deleted = 创建空的 PVC
dashboard-repair-claim-pending = 移除新的 PVC
dashboard-repair-disk-on-dead-node = 开启节点的电源
dashboard-repair-master-down = { $count ->
    [1] 开启 { $name } 的电源
    [2] 开启两台 master 的电源
    *[other] 开启 { $count } 台 master 的电源
    }
dashboard-repair-quorum-lost = 开启 master 的电源
dashboard-repair-node-down = { $count ->
    [1] 开启 { $name } 的电源
    *[other] 开启 { $count } 个节点的电源
    }
dashboard-repair-network = 恢复 { $name } 的网络
dashboard-repair-leader-cut-off = 恢复网络
dashboard-repair-node-cut-off = 恢复网络
dashboard-repair-api-server-down = 启动 API server
dashboard-repair-component = 启动 { $name }
dashboard-repair-etcd-slow = 恢复磁盘速度
dashboard-repair-drain = 让 { $name } 恢复调度
dashboard-repair-disk-full = 释放磁盘空间
dashboard-repair-quota-full = 缩回 { $replicas } 个副本
dashboard-repair-quota-blocks-rollout = 还原配额
dashboard-nothing-to-repair = 没有需要修复的东西：Kubernetes 会自行恢复，或是目前没有故障。
dashboard-no-repair = podlab 无法修复这个问题。按 enter 查看原因，或按 ctrl-z 撤销上一个操作。

dashboard-fact-on-node = { $status }，位于 { $node }
dashboard-fact-grace = { $hook ->
    [yes] 宽限期 { $seconds } 秒，有 preStop
    *[no] 宽限期 { $seconds } 秒，没有 preStop
    }
dashboard-fact-probe = { $probe ->
    [yes] 有就绪探针
    *[no] 没有就绪探针
    }
dashboard-fact-requests = 请求 { $cpu } CPU、{ $memory }
dashboard-fact-cpu-request = 请求 { $cpu } CPU
dashboard-fact-memory-request = 请求 { $memory } 内存
dashboard-fact-no-requests = 没有资源请求
dashboard-fact-ready = { $wanted } 个副本有 { $ready } 个就绪
dashboard-fact-image = 镜像 { $image }
dashboard-fact-selector = 选择器 { $selector }
dashboard-fact-endpoints = { $count } 个端点
dashboard-fact-reclaim = 回收策略 { $policy }
dashboard-fact-mounted = 由 { $pod } 使用
dashboard-fact-requested = { $resource } 请求 { $used }/{ $all }

dashboard-more = （另有 { $count } 个）
dashboard-impact = { $lost ->
    [0] { $text }，没有请求失败
    *[other] { $text }，有 { $count } 个请求失败
    }
dashboard-explained = { $name }：{ $cause }
dashboard-idle = 一切正常。选择一个对象，再按数字键弄坏它
dashboard-idle-message = 这只是模拟：按 0 修复故障，按 ctrl-z 撤销任何操作。
dashboard-empty = 集群是空的。输入命令，创建一些可以弄坏的东西
dashboard-empty-message = 例如：kubectl create deployment web --image=nginx:1.27 --replicas=2
dashboard-mistake = 编辑后的实验无法加载。请输入 edit 来修正。
dashboard-mistake-on-page = 请在编辑器中修正文件，再运行一次。
dashboard-requests-compared = 失败的请求：{ $now }（上一次：{ $before }）。
dashboard-score-compared = 符合的预期：{ $now }（上一次：{ $before }）。
dashboard-preparing = 正在准备故障
dashboard-applying = 正在应用解决办法，接着会再次制造同样的故障
dashboard-refused = 命令失败了
dashboard-entry-failed = 时间线中有一个条目无法运行
dashboard-fix-failed = 无法再次制造这个故障
dashboard-waiting = 正在等待 Kubernetes 做出反应
dashboard-no-impact = 目前没有任何异常
dashboard-recovered = 集群已恢复
dashboard-node-added = 新节点已 Ready。运行中的 Pod 不会移过去
dashboard-repairing = 正在修复
dashboard-repaired = 修复完成：集群已恢复
dashboard-repaired-total = { $lost ->
    [0] 故障发生以来的 { $sent } 个请求全部成功。
    *[other] 故障发生以来，{ $sent } 个请求中有 { $lost } 个失败。
    }

dashboard-pending = 已 Pending { $time }：{ $reason }
dashboard-pending-cpu = { $fits ->
    [yes] { $name } 请求 { $request } CPU，但没有节点还剩这么多
    *[no] { $name } 请求 { $request } CPU，但最大的节点只有 { $largest }
    }
dashboard-pending-memory = { $fits ->
    [yes] { $name } 请求 { $request } 内存，但没有节点还剩这么多
    *[no] { $name } 请求 { $request } 内存，但最大的节点只有 { $largest }
    }

dashboard-image = { $name } 无法启动：无法拉取镜像 { $image }
dashboard-out-of-memory = { $name } 被 OOMKilled：它需要的内存超过 { $limit } 的上限
dashboard-not-ready = { $service ->
    [yes] { $name } 没通过就绪探针，所以 Service 不会把请求发给它
    *[no] { $name } 没通过就绪探针，所以不算可用
    }
dashboard-liveness = { $name } 没通过存活探针，所以 kubelet 会重启它
dashboard-crash-loop = { $name } 不断退出（退出码 { $code }）：已重启 { $restarts } 次，间隔越来越长
dashboard-crashed = { $name } 退出（退出码 { $code }），所以 kubelet 会重启容器
dashboard-restarting = { $name } 已重启，但尚未就绪
dashboard-restarted = { $name } 崩溃后，kubelet 已将它重启
dashboard-restarted-message = 容器的退出码是 { $code }。Pod 的名称、节点和 IP 都没有变。
dashboard-restarted-by-probe = 存活探针失败，kubelet 重启了 { $name }

dashboard-rolling-out = 正在滚动更新 { $name }：新的 Pod 就绪后，旧的 Pod 随之停止
dashboard-starting = { $name } 正在启动 Pod：{ $wanted } 个副本有 { $ready } 个就绪
dashboard-rolled-out = { $name } 在 { $time } 内替换了所有 Pod
dashboard-scaled = { $name } 现在有 { $count } 个副本

dashboard-terminating = { $name } 正在终止：kubelet 即将停止它的容器
dashboard-finalizer = { $name } 会停在 Terminating，直到 finalizer 被移除
dashboard-pre-stop = { $name } 先运行 preStop hook，结束后才会收到 SIGTERM
dashboard-signalled = { $name } 收到 { $signal }，可以利用宽限期收尾
dashboard-signal-lost = { $name } 不理会 { $signal }：{ $command } 是 PID 1，而且没有处理函数
dashboard-signal-ignored = { $name } 不理会 { $signal }，所以会运行到宽限期结束
dashboard-signal-waits = { $name } 收到 { $signal }，但它的 shell 要先等 { $command } 结束
dashboard-killed = { $name } 没有在宽限期内退出：{ $time } 后收到 SIGKILL
dashboard-killed-message = 退出码是 { $code }。调高 terminationGracePeriodSeconds 可以给它更多时间。
dashboard-killed-ignored = { $name } 不理会 SIGTERM，{ $time } 后收到 SIGKILL
dashboard-killed-ignored-message = 退出码是 { $code }。它没有机会完成手上的工作。
dashboard-stopped = { $name } 收到 SIGTERM 后退出，退出码是 { $code }
dashboard-stopped-cleanly = { $name } 正常关闭：{ $time } 后退出，退出码是 0
dashboard-stopped-after-hook = { $name } 运行了 preStop hook，{ $time } 后退出
dashboard-stopped-after-hook-message = hook 推迟了 SIGTERM。退出码是 { $code }。
dashboard-stopped-early = { $name } 收到 SIGTERM 后立刻退出
dashboard-stopped-early-message = 在 kube-proxy 移除它的端点之前，Service 仍持续把请求发给它。
dashboard-stopped-last = { $name } 唯一就绪的 Pod 因 SIGTERM 而退出
dashboard-stopped-last-message = 在新的 Pod 就绪之前，没有 Pod 处理它的请求。退出码是 { $code }。
dashboard-not-replaced = 这个 Pod 没有控制器，所以不会被替换。
dashboard-empty-dir-note = 它的 emptyDir 卷（{ $names }）连同所有数据一并被删除。

dashboard-no-endpoints = { $name } 没有端点：没有 Pod 匹配 { $selector }
dashboard-no-service = 请求失败：没有名为 { $name } 的 Service
dashboard-wrong-port = { $name } 把请求发到端口 { $port }，但没有容器在那里监听
dashboard-client-error = GET http://{ $address }：{ $error }
dashboard-requests = { $all ->
    [yes] 发往 { $host } 的请求全部失败
    *[no] 发往 { $host } 的请求部分失败
    }
dashboard-requests-dns = { $all ->
    [yes] 请求全部失败：无法解析名称 { $host }
    *[no] 部分请求失败：无法解析名称 { $host }
    }
dashboard-requests-policy = { $all ->
    [yes] 请求全部超时：被 NetworkPolicy { $names } 丢弃
    *[no] 部分请求超时：被 NetworkPolicy { $names } 丢弃
    }
dashboard-slow = 请求需要 { $millis } 毫秒，但所有 Pod 仍然就绪

dashboard-claim-full = PVC { $name } 已满：{ $user } 仍在运行，但写入会失败
dashboard-claim-terminating = 只要还有 Pod 在使用，PVC { $name } 就会停在 Terminating
dashboard-volume-deleted = 数据已丢失：删除 PVC { $name } 时，它的卷也被删除了
dashboard-volume-retained = 数据还在：PVC { $name } 的卷被保留了
dashboard-empty-dir = 数据已丢失：emptyDir 会跟着 Pod 一起被删除
dashboard-data-in-pod = 数据已丢失：{ $name } 把数据放在 Pod 里，而不是 PVC 上
dashboard-data-advice = 修复无法找回丢失的数据。只有按 ctrl-z 撤销操作才能找回。
dashboard-data-after-repair = 修复没有找回数据。只有按 ctrl-z 撤销这些操作才能找回。

dashboard-quota-full = 配额已满：{ $name } 要求 { $wanted } 个副本，只得到 { $count } 个
dashboard-quota-blocks = 配额已满：{ $name } 的滚动更新无法创建第一个新的 Pod
dashboard-rejected = API server 拒绝 { $name } 的新 Pod：{ $reason }

dashboard-api-outage = { $cause ->
    [quorum] 未达法定人数已有 { $time }
    [single] 唯一的 master 已停摆 { $time }
    [api] 已有 { $time } 没有 API server
    [full] etcd 已满了 { $time }
    [certificates] 证书已在 { $time } 前过期
    *[election] etcd 正在选举 leader
    }：{ $cause ->
    [election] 写入必须等待
    [full] 写入会失败
    *[other] kubectl 无法使用
    }{ $serving ->
    [yes] ，但运行中的 Pod 仍在提供服务
    *[no] {""}
    }
dashboard-stale-lease = 在 { $name } 的租约到期之前，{ $part ->
    [scheduler] 没有 Pod 会被调度
    *[other] 没有控制器会工作
    }
dashboard-no-leader = { $part ->
    [scheduler] 没有工作中的调度器：新的 Pod 会停在 Pending
    [controllers] 没有工作中的 controller manager：失去的 Pod 不会被替换
    *[etcd] 控制平面正在选举 leader
    }
dashboard-took-over = { $name } 在 { $time } 后接手
dashboard-quorum-holds = { $cause ->
    [off] { $name } 已断电，但 etcd 仍达到法定人数
    *[other] { $name } 已断网，但 etcd 仍达到法定人数
    }
dashboard-component-stopped = { $name } 上的 { $part } 已停止：由其他 master 接手
dashboard-component-ailing = { $name } 上的 { $part } 异常（{ $what }）
dashboard-masters-recovering = 一台 master 正在重新加入控制平面
dashboard-members = etcd 的 { $all } 个成员需要 { $needed } 个才能达到法定人数，目前有 { $up } 个。

dashboard-node-silent = { $cause ->
    [off] { $name } 已断电
    [kubelet] { $name } 上的 kubelet 已停止
    *[other] { $name } 已断网
    }
dashboard-node-unnoticed = { $state }，但 Kubernetes 还没发现
dashboard-node-unnoticed-for = { $state }，但 Kubernetes 还没发现：{ $timer }
dashboard-node-evicts = { $state }：节点是 NotReady，上面的 Pod 会在 { $time } 后被驱逐
dashboard-node-keeps-pod = { $state }：{ $pod } 停在 Terminating，所以不会被替换
dashboard-node-not-ready = { $state }：节点是 NotReady，不会有 Pod 被调度到这里
dashboard-node-holds-claim = { $state }：PVC { $claim } 仍连接在这个节点上，{ $pod } 无法移走
dashboard-node-starting = { $name } 还不是 Ready
dashboard-cordoned = { $count ->
    [0] { $name } 已排空并停止调度
    *[other] { $name } 已停止调度，还剩 { $count } 个 Pod
    }
dashboard-pressure = { $name } 出现 { $condition }：kubelet 会驱逐 Pod，也不接收新的 Pod

dashboard-mark-repair = 修复
dashboard-lane-failed = { $count } 个失败
dashboard-lane-no-clients = 没有客户端发出请求
dashboard-lane-grace = 宽限期
dashboard-lane-ignored = { $signal } 被忽略
dashboard-lane-data-lost = 数据丢失
dashboard-lane-data-kept = 数据保留

dashboard-prevent-it = 采用“{ $fix }”可以预防：按 9 试试看。
dashboard-best-fix = 测试过的解决办法中，“{ $fix }”效果最好：按 9 试试看。
dashboard-testing-fixes = 正在集群的副本上测试解决办法……
dashboard-next-entry = 下一项（{ $time } 后）：{ $title }
dashboard-timeline-ended = 时间线已结束。{ $verdict }
dashboard-fix-needs-failure = 还没有需要解决的故障。请先选择一个对象，再按数字键。
dashboard-no-fixes = podlab 没有可以针对这个故障测试的解决办法。
dashboard-fix-needless = 不需要解决办法：这个故障没有造成影响。
dashboard-no-fix-helps = 测试过的解决办法都没有帮助。结果在“预防”标签页。
dashboard-prevent-empty = 请先到“集群”标签页制造一个故障。podlab 会在集群的多个副本上重现它，每个副本采用不同的解决办法，并在这里比较结果。
dashboard-prevent-waiting = 故障的过程结束后才会测试解决办法。按 > 快进。
dashboard-prevent-after-timeline = 时间线结束后，结果会显示在这里。按 > 快进。
dashboard-running-variants = 正在比较变体与可能的修正……

dashboard-palette = 操作
dashboard-palette-faults = 其他故障
dashboard-palette-repairs = 修复
dashboard-palette-session = 会话
dashboard-palette-speed = 调整速度
dashboard-palette-save = 将目前为止的操作保存为场景
dashboard-palette-report = 保存 HTML 报告
dashboard-palette-again = 再运行一次
dashboard-palette-edit = 编辑实验
dashboard-palette-lesson = 打开关于这个故障的课程
dashboard-palette-reference = 打开 Kubernetes 参考资料
dashboard-palette-language = 切换语言
dashboard-palette-restart = 用全新的集群重新开始

## The plain mode

dashboard-scale-up = 增加副本
dashboard-scale-down = 减少副本
dashboard-raise-limit = 提高上限
dashboard-lower-limit = 降低上限
dashboard-plain-intro = `objects` 列出可以弄坏的对象，`select 名称` 显示它的编号操作。`headline` 和 `chart` 描述结果。
dashboard-plain-help =
    - `objects`、`select 名称`、`actions`：列出对象、选择一个、再次列出它的操作
    - `1` 到 `4`、`+`、`-`：弄坏选中的对象，或调整它的规模
    - `0`、`9`：修复故障；应用测试过的最佳解决办法，再试一次同样的故障
    - `headline`、`chart`：用一句话说明结果；什么在何时改变了
dashboard-plain-selected = 已选择：{ $name }
dashboard-plain-select-first = 请先选择一个对象。`objects` 会列出它们。
dashboard-plain-no-match = 没有这个名称的对象。`objects` 会列出所有对象。
dashboard-plain-which = 有多个对象匹配，请选择其中一个：
dashboard-plain-no-action = 选中的对象没有这个编号的操作。`actions` 会列出它的操作。
dashboard-plain-unavailable = { $action }（当前不可用）
dashboard-plain-headline = 状态：{ $text }
dashboard-plain-no-chart = 图表从你的第一个操作开始。
dashboard-plain-chart = { $from } 到 { $to } 的图表：
dashboard-plain-row = { $name }：{ $items }。
dashboard-plain-mark = { $time } { $name }
dashboard-plain-command = 一条命令
dashboard-plain-state = { $time } 起 { $state }
dashboard-plain-absent = 不存在

## The web app. These wordings name no key, so the plain mode uses some of them too.

dashboard-idle-message-on-page = 这只是模拟：你可以修复故障，也可以撤销任何操作。
dashboard-no-repair-on-page = podlab 无法修复这个问题。你可以查看原因，或撤销上一个操作。
dashboard-no-fix-helps-on-page = 测试过的解决办法都没有帮助。
dashboard-data-advice-on-page = 修复无法找回丢失的数据。只有撤销操作才能找回。
dashboard-data-after-repair-on-page = 修复没有找回数据。只有撤销操作才能找回。
dashboard-idle-on-page = 一切正常。点击一个对象来弄坏它
dashboard-prevent-it-on-page = 采用“{ $fix }”可以预防。
dashboard-best-fix-on-page = 测试过的解决办法中，“{ $fix }”效果最好。
dashboard-needs-power-on-page = { $name } 已断电。请先开启电源。
