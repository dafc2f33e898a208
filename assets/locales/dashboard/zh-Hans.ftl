dashboard-tab-timeline = 时间线
dashboard-tab-prevent = 解决办法
dashboard-tab-events = 事件
view-about = 关于这个集群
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
inspector-scheduling = 调度
inspector-usage = 用量
inspector-volumes = 卷
inspector-endpoints = 端点
inspector-rollout = 发布
inspector-termination = 终止过程
inspector-request = 请求路径
dashboard-key-scroll = 滚动
dashboard-key-show = 查看
dashboard-key-event = 事件
dashboard-key-choose = 选择
dashboard-help-time = 时间与视图
dashboard-help-after = 按 ? 之后
dashboard-shell = 输入任何命令，例如 kubectl get pods
dashboard-more-actions = 更多操作
dashboard-log = 日志
dashboard-leave = 要离开吗？
dashboard-quit = 退出 podlab
dashboard-go-home = 回到首页
dashboard-stay = 留在这里
dashboard-saved = 已将 { $files } 保存到 { $folder }。要重现你的操作，请运行：podlab run { $files }
dashboard-nothing-to-save = 还没有可以保存的内容。请先制造一个故障。
dashboard-no-earlier-event = 没有更早的事件了。
dashboard-timeline-empty = 还没有发生任何事。请到“集群”标签页制造一个故障。

dashboard-state-off = 断电
dashboard-state-cut-off = 断网
dashboard-state-alone = 孤立
dashboard-state-degraded = 异常
dashboard-state-stopped = { $part } 停止
dashboard-state-leads = 领导
dashboard-state-leads-parts = 领导者：{ $parts }
dashboard-state-leases = { $count } 租约
dashboard-calls = 调用
dashboard-calls-fail = 调用失败
dashboard-claim-fill = { $size } 已用 { $percent }%
dashboard-timer-about = 约 { $time }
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
dashboard-action-node-down = 关机
dashboard-action-master-down = 关机
dashboard-action-power-on = 开启电源
dashboard-action-leader-cut-off = 切断网络
dashboard-action-api-server-down = 停止 API server
dashboard-action-etcd-slow = 磁盘变慢
dashboard-action-node-cut-off = 切断网络
dashboard-action-drain = 排空
dashboard-action-disk-full = 塞满磁盘
dashboard-action-quota-full = 超过配额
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
dashboard-lacks-quota = 你的应用没有 ResourceQuota。输入“add quota”即可添加。
dashboard-lacks-claim = 你的应用没有 PVC。输入“add pvc”即可添加。
dashboard-lacks-both = 你的应用没有配额和 PVC。输入“add quota”或“add pvc”即可添加。
dashboard-add-quota = 添加 ResourceQuota，可再容纳两个 Pod
dashboard-add-claim = 添加 PVC，以及挂载它的 StatefulSet
dashboard-add-offer = { $action }？
dashboard-key-add = 添加
dashboard-add-exists = { $object } 已经存在。
dashboard-add-no-application = 没有正在运行的应用，配额不会限制任何东西。
dashboard-added-quota = 已在命名空间 { $namespace } 添加 ResourceQuota { $name }。你的文件没有改动。
dashboard-added-claim = 已在 { $namespace } 添加带有 PVC 的 StatefulSet { $name }。你的文件没有改动。
dashboard-not-scalable = + 和 - 可以扩缩 Deployment 或 StatefulSet、调整配额或添加节点。请先选择其中一种。
dashboard-already-zero = 已经是零了。
dashboard-no-spare-node = 这个集群无法再添加节点。
dashboard-cannot-remove-node = 节点无法移除。按 3 排空这个节点，或按 1 关闭电源。

dashboard-repair = 修复
dashboard-repair-named = 修复：{ $title }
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
dashboard-repair-kubelet-certificate = 更新 { $name } 的证书
dashboard-repair-component = 启动 { $name }
dashboard-repair-etcd-slow = 恢复磁盘速度
dashboard-repair-drain = 让 { $name } 恢复调度
dashboard-repair-disk-full = 释放磁盘空间
dashboard-repair-quota-full = 缩回 { $replicas } 个副本
dashboard-repair-quota-blocks-rollout = 还原配额
dashboard-nothing-to-repair = podlab 在这里没有可用的修复方式。
dashboard-still = 时间已暂停。按 esc 再按空格键继续
dashboard-no-repair = podlab 目前没有可用的修复。按 enter 查看原因，或按 ctrl-z 撤销上一个操作。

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

dashboard-mistake = 编辑后的场景无法加载。请输入 edit-scenario 来修正。
dashboard-mistake-on-page = 请在编辑器中修正文件，再运行一次。
dashboard-requests-compared = 失败的请求：{ $now }（上一次：{ $before }）。
dashboard-score-compared = 符合的预期：{ $now }（上一次：{ $before }）。










dashboard-lane-failed = 失败 { $count }
dashboard-lane-other-requests = 其他请求
dashboard-lane-no-clients = 没有客户端发出请求
dashboard-chart = 图表
dashboard-chart-key = 图例：{ $sign }
dashboard-lane-grace = 宽限期
dashboard-lane-ignored = { $signal } 被忽略
dashboard-lane-data-lost = 数据丢失
dashboard-lane-data-kept = 数据保留

dashboard-fix-testing = 正在测试改进...
dashboard-fix-try = 试试{ $fix }
dashboard-testing-fixes = 正在集群的副本上测试解决办法……
dashboard-next-entry = 下一项（{ $time } 后）：{ $title }
dashboard-timeline-ended = 时间线已结束。{ $verdict }
dashboard-fix-needs-failure = 还没有需要解决的故障。请先选择一个对象，再按数字键。
dashboard-fix-repaired = 这个故障已经修复。
dashboard-fixes-untested = 故障没有在集群的副本中发生，所以无法测试改进。
dashboard-no-fixes = podlab 没有可以针对这个故障测试的解决办法。
dashboard-fix-needless = 不需要解决办法：这个故障没有造成影响。
dashboard-no-fix-helps = 测试过的解决办法都没有帮助。结果在“解决办法”标签页。
dashboard-prevent-empty = 请先到“集群”标签页制造一个故障。podlab 会在集群的多个副本上重现它，每个副本采用不同的解决办法，并在这里比较结果。
dashboard-running-variants = 正在比较变体与可能的修复……

dashboard-palette = 操作
dashboard-palette-session = 会话
dashboard-palette-unavailable = 不可用
dashboard-palette-requires = 需要 { $need }
dashboard-palette-speed = 调整速度
dashboard-palette-save = 将目前为止的操作保存为场景
dashboard-palette-report = 保存 HTML 报告
dashboard-palette-again = 再运行一次
dashboard-palette-edit = 编辑场景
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
    - `headline`、`chart`：当前的问题和历史记录；什么在何时改变了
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
dashboard-plain-state = { $time } 起 { $state }
dashboard-plain-absent = 不存在

## The web app. These wordings name no key, so the plain mode uses some of them too.

dashboard-no-repair-on-page = podlab 目前没有可用的修复。你可以查看原因，或撤销上一个操作。
dashboard-no-fix-helps-on-page = 测试过的解决办法都没有帮助。
dashboard-needs-power-on-page = { $name } 已断电。请先开启电源。

## Playing a scenario

playback-tab-results = 结果
playback-tab-source = 源文件
playback-step = 第 { $number } 步，共 { $count } 步
playback-steps = 步骤
playback-step-head = 步骤
playback-result-head = 结果
playback-end = 结束
playback-end-text = 这是最后一步。
playback-run-step = 执行这一步
playback-show-results = 显示结果
playback-plain-goal = 集群会继续运行，时间线则等到你达成目标为止。`hint` 给出提示，`solution` 显示解法，但不计分。
playback-plain-answered = 时间已暂停。输入 `resume` 进入下一步。
playback-plain-question = 时间已暂停。请输入你预测的选项编号，或输入 `resume` 跳过问题。
playback-hidden = 已隐藏
playback-solution-failed = 解法没有达成目标。
playback-solved-with-solution = 靠解法达成，不计分。
playback-solved = 你达成了目标。
playback-solution-withheld = 正在等待课堂的服务器发来解法。
playback-run-solution = 运行解法
playback-solution = 解法
playback-noted = 现在看看会发生什么。
playback-next-step = 下一步
playback-skip-question = 跳过问题
playback-your-turn = { $step }：轮到你了
playback-next-in = { $time } 后进入下一步
playback-faster = { $mark } 没有变化，以 { $speed } 播放
playback-normal-speed = 正常速度
playback-speed-up = 加快等待
playback-waits-normal = 较长的等待现在以正常速度播放。
playback-waits-faster = 较长的等待现在会加速播放。
playback-waits-not-here = 这个按键用来加快有解说的场景中的等待。按 ? > 跳到下一个事件。
playback-plain-paused = 时间已暂停。输入 `resume` 执行这一步。
playback-no-output = （没有输出）
playback-log = 日志：{ $line }
playback-disturbed = 你手动更改了这次运行，所以结果可能与场景本身的不同。
playback-results-later = 时间线结束后，结果会显示在这里。按 ? > 可以往前跳。
playback-last-run = 与上次运行比较
playback-variants = 变体
playback-takeaways = 要点
playback-key-return = 回到这一步
playback-break-it = 自己破坏这个集群
playback-edit = 编辑场景的副本
playback-lesson = 课程：{ $title }
playback-next = 下一个：{ $title }
history-reached = 已达成
history-not-reached = 未达成
