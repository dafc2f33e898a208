## The status. A row has no full stop, and its parts are joined by these texts.

status-title = { $count ->
    [0] 現在
    *[other] 現在：{ $count } 個問題
    }
status-title-with-hidden = { $title }，{ $count } 個未顯示
status-healthy = 一切正常
status-nothing-visible = 看不到問題，但這一步隱藏了叢集的一部分
status-empty = 叢集是空的
status-rate = 每秒 { $sent } 個請求中有 { $failed } 個失敗
status-invitation = 選取一個物件，再按數字鍵弄壞它。這只是模擬：按 0 修復故障，按 ctrl-z 復原任何操作。
status-invitation-on-page = 點選一個物件來弄壞它。這只是模擬：你可以修復故障，也可以復原任何操作。
status-invitation-empty = 輸入指令，建立一些可以弄壞的東西，例如 kubectl create deployment web --image=nginx:1.27 --replicas=2
status-with-effects = { $fact }，所以 { $effects }
status-with-detail = { $summary }。{ $detail }
status-with-more = { $count ->
    [0] { $text }
    *[other] { $text }（另有 { $count } 個問題）
    }
status-list = { $rest }、{ $last }
status-list-separator = 、

## What users of the application notice

status-requests-fail = 送往 { $targets } 的請求失敗
status-some-requests-fail = 送往 { $targets } 的部分請求失敗
status-requests-wait = 送往 { $targets } 的請求沒有回應
status-requests-slow = 送往 { $targets } 的請求很慢
status-last-error = 最近的錯誤：{ $error }
status-latency = 最長耗時 { $millis }ms
status-call = { $callers } 無法連到 { $name }
status-requests-may-fail = 送往 { $targets } 的請求可能失敗
status-also = 同一原因也影響 { $names }
status-unreachable = { $names } 沒有可連線的 Pod
status-no-ready-pod = { $names } 沒有就緒的 Pod
status-pods-pending = { $count } 個 Pod 處於 Pending

## Pods and workloads

status-pods = { $count } 個 { $name } Pod
status-pending = { $name } 處於 Pending
status-unschedulable = { $name } 無法排程
status-starting = { $name } 正在啟動
status-terminating = { $name } 正在終止
status-unready = { $name } 未就緒
status-failing = { $name } 的狀態是 { $value }
status-exited = { $name } 已結束（結束碼 { $value }）
status-crash-loop = { $name } 不斷以結束碼 { $value } 結束
status-out-of-memory = { $name } 被 OOMKilled
status-unstable = { $name } 已重新啟動 { $count } 次
status-finalizer = { $name } 在等待 finalizer
status-rolling-out = { $name } 正在滾動更新
status-lacking = { $count ->
    [0] { $name } 無法建立新的 Pod
    *[other] { $name } 缺少 { $count } 個 Pod
    }
status-system-unready = { $name } 有 { $count } 個 Pod 未就緒
status-job-failed = Job { $name } 已失敗
status-namespace-held = 命名空間 { $name } 停在 Terminating
status-unlisted = 命名空間 { $name } 中有 { $count } 個 Pod 不正常

## The stages of a shutdown

status-pre-stop = { $name } 正在執行 preStop hook，結束後才會收到 SIGTERM
status-signalled = { $name } 已收到 { $signal }，正在關閉
status-signal-lost = { $name } 不理會 { $signal }：{ $command } 是 PID 1，而且沒有處理常式
status-signal-assumed = { $name } 收到 { $signal }。podlab 不會執行它的指令碼，並假設它沒有處理常式
status-signal-ignored = { $name } 不理會 { $signal }，會一直執行到寬限期結束
status-signal-waits = { $name } 已收到 { $signal }，但它的 shell 要先等待 { $command }
status-stopped = { $name } 已停止，正在被移除

## Services, volumes and quotas

status-no-endpoints = Service { $name } 沒有就緒的端點
status-no-service = Service { $name } 不存在
status-misrouted = 送往 Service { $name } 的請求遇到未開啟的連接埠
status-claim-full = PVC { $name } 已滿
status-claim-lost = PVC { $name } 失去了它的磁碟區
status-claim-terminating = PVC { $name } 處於 Terminating
status-quota-exceeded = 配額 { $name } 已超出（{ $uses }）
status-quota-exceeded-why = 配額不會刪除物件。上限是後來才設定的，或是重新統計時漏掉了正在建立的物件。
status-quota-full = 配額 { $name } 已滿（{ $uses }）

## Machines

status-off = { $name } 已關機
status-cut-off = { $name } 的網路已中斷
status-no-kubelet = { $name } 上的 kubelet 沒有回報狀態
status-cordoned = { $name } 已停止排程
status-pressure = { $name } 處於 { $condition }
status-node-not-ready = { $name } 是 NotReady
status-unnoticed = Kubernetes 仍把它和它的 Pod 算作就緒
status-unnoticed-for = Kubernetes 仍把它和它的 Pod 算作就緒：{ $countdown }
status-node-evicts = 它是 NotReady，上面的 Pod 約 { $time } 後被驅逐
status-node-keeps-pod = { $pod } 停在 Terminating，所以不會被替換
status-node-marked = 它是 NotReady，不會有 Pod 被排程到這裡

## The control plane

status-no-quorum = etcd 未達法定人數，API 無法讀寫
status-quorum-holds = etcd 的 { $all } 個成員中有 { $up } 個在線，仍達法定人數
status-quorum-needs = etcd 的 { $all } 個成員需要 { $needed } 個，目前有 { $up } 個
status-no-api = 沒有 API server 回應
status-no-etcd-leader = etcd 正在選舉 leader
status-no-scheduler = 沒有運作中的排程器
status-no-controllers = 沒有運作中的 controller manager
status-no-leaders = 沒有運作中的排程器和 controller manager
status-stopped-everywhere = 所有 master 上的 { $part } 都已停止
status-lease = 舊 leader 的{ $countdown }
status-etcd-full = etcd 已滿，API 不接受寫入
status-certificates = 控制平面的憑證已過期
status-ailing = { $name } 上的 { $part } 狀態不佳（{ $what }）
status-parts-down = { $name } 上的 { $parts } 已停止
status-master-joins = { $name } 正在重新加入控制平面

## The history

history-title = 歷史
history-failed = 失敗
history-total = 總共 { $sent } 個請求中有 { $lost } 個失敗
history-total-with-rest = 共 { $lost }/{ $sent } 個請求失敗，其中 { $rest } 個不屬於以上各列
history-total-short = 共失敗 { $lost }
history-line = { $label } { $title }（{ $brief }）
history-state-and-figure = { $state }，失敗 { $figure }
history-action = { $name }：{ $action }
history-repair = 修復 { $title }
history-retry = { $title }（重試）
history-fix = 套用改進
history-add-nodes = 加入叢集
history-compared = 與上次相比，失敗的請求：{ $figure }。
history-compared-with = 改用 { $changes } 後，失敗的請求：{ $figure }。
history-coming = 未開始
history-running = 執行中
history-active = 生效中
history-settling = 統計中
history-repaired = 已修復
history-finished = 已結束
history-refused = 被拒絕
history-met = 符合
history-unmet = 不符合
history-disturbed = 已手動更動
