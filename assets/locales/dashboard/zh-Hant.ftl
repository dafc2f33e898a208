dashboard-tab-timeline = 時間軸
dashboard-tab-prevent = 預防
dashboard-tab-events = 事件
dashboard-tab-more = 更多
dashboard-key-select = 選取
dashboard-key-inspect = 查看
dashboard-key-actions = 操作
dashboard-key-search = 搜尋所有操作
dashboard-key-view = 畫面
dashboard-key-time = 時間
dashboard-key-save = 儲存
dashboard-key-fix = 套用解法並重試
dashboard-key-break = 弄壞選取的物件
dashboard-key-type = 輸入指令
dashboard-key-earlier = 上一個事件
dashboard-key-later = 下一個事件
dashboard-key-present = 回到現在
dashboard-key-cluster = 叢集
dashboard-key-history = 歷史
dashboard-key-complete = 補全
dashboard-key-page = 換頁
dashboard-key-scroll = 捲動
dashboard-key-event = 事件
dashboard-key-choose = 選擇
dashboard-help-time = 時間與畫面
dashboard-help-after = 按 ? 之後
dashboard-shell = 輸入任何指令，例如 kubectl get pods
dashboard-more-actions = 更多操作
dashboard-inspect-long = 為什麼、describe、日誌
dashboard-log = 日誌
dashboard-leave = 要離開嗎？
dashboard-quit = 離開 podlab
dashboard-go-home = 回到首頁
dashboard-stay = 留在這裡
dashboard-saved = 已將 { $files } 儲存到 { $folder }。要重現你的操作，請執行：podlab run { $files }
dashboard-nothing-to-save = 還沒有可以儲存的內容。請先製造一個故障。
dashboard-no-earlier-event = 沒有更早的事件了。
dashboard-timeline-empty = 還沒有發生任何事。請到「叢集」分頁製造一個故障。

dashboard-masters = master
dashboard-state-off = 斷電
dashboard-state-cut-off = 斷網
dashboard-state-alone = 孤立
dashboard-state-degraded = 異常
dashboard-state-stopped = { $part } 停止
dashboard-state-leads = 領導
dashboard-state-leads-parts = 領導 { $parts }
dashboard-state-full = 已滿
dashboard-claim-fill = { $size } 已用 { $percent }%
dashboard-only-free = 只剩 { $amount }
dashboard-free = 剩餘 { $amount }
dashboard-pods-rejected = { $count } 個 Pod 被拒絕
dashboard-timer-sigkill = { $time } 後 SIGKILL
dashboard-timer-sigkill-short = { $time } 後 KILL
dashboard-timer-restart = { $time } 後重新啟動
dashboard-timer-restart-short = 重試 { $time }
dashboard-timer-eviction = { $time } 後被驅逐
dashboard-timer-eviction-short = 驅逐 { $time }
dashboard-timer-not-ready = { $time } 後 NotReady
dashboard-timer-not-ready-short = { $time }
dashboard-timer-lease = 租約 { $time } 後到期
dashboard-timer-lease-short = 租約 { $time }

dashboard-action-sigterm = 刪除（SIGTERM）
dashboard-action-force = 強制刪除
dashboard-action-crash = 當掉
dashboard-action-not-ready = 就緒探測失敗
dashboard-action-pending = 變成 Pending
dashboard-action-rollout = 滾動重啟
dashboard-action-image-pull = 錯誤的映像檔
dashboard-action-crash-loop = 反覆當掉
dashboard-action-no-endpoints = 錯誤的選擇器
dashboard-action-wrong-port = 錯誤的連接埠
dashboard-action-policy-blocks = 用網路政策阻擋
dashboard-action-slow = 變慢
dashboard-action-volume-full = 塞滿
dashboard-action-claim-deleted = 刪除
dashboard-action-disk-on-dead-node = 所在節點斷電
dashboard-action-claim-pending = 新增無法綁定的 PVC
dashboard-action-power-off = 關閉電源
dashboard-action-power-on = 開啟電源
dashboard-action-leader-cut-off = 切斷網路
dashboard-action-api-server-down = 停止 API server
dashboard-action-etcd-slow = 磁碟變慢
dashboard-action-node-cut-off = 切斷網路
dashboard-action-drain = 排空
dashboard-action-disk-full = 塞滿磁碟
dashboard-action-quota-full = 超出配額
dashboard-action-quota-blocks-rollout = 擋住滾動更新
dashboard-action-scale = 擴縮
dashboard-action-limit = 調整上限
dashboard-action-add-node = 新增節點

dashboard-unavailable = 目前無法使用「{ $action }」。{ $reason }
dashboard-no-selection = 請先選取一個物件。
dashboard-no-such-action = { $object } 沒有操作 { $key }。按 / 可搜尋所有操作。
dashboard-needs-power = { $name } 已斷電。按 1 開啟電源。
dashboard-needs-readiness = 這需要就緒的 Pod，但 { $name } 未就緒。
dashboard-needs-ready-pod = 這需要就緒的 Pod，但 { $name } 一個也沒有。
dashboard-not-scalable = + 和 - 可以擴縮 Deployment 或 StatefulSet、調整配額或新增節點。請先選取其中一種。
dashboard-already-zero = 已經是零了。
dashboard-no-spare-node = 這個叢集無法再新增節點。
dashboard-cannot-remove-node = 節點無法移除。按 3 排空這個節點，或按 1 關閉電源。

dashboard-repair = 修復
dashboard-repair-pending = 還原資源請求
dashboard-repair-image-pull = 回滾
dashboard-repair-crash-loop = 回滾
dashboard-repair-rollout = 回滾
dashboard-repair-not-ready = 恢復就緒
dashboard-repair-no-endpoints = 還原選擇器
dashboard-repair-wrong-port = 還原連接埠
dashboard-repair-policy-blocks = 刪除網路政策
dashboard-repair-slow = 移除延遲
dashboard-repair-volume-full = 釋放空間
dashboard-repair-claim-deleted = 建立空的 PVC
dashboard-repair-claim-pending = 移除新的 PVC
dashboard-repair-disk-on-dead-node = 開啟節點的電源
dashboard-repair-master-down = { $count ->
    [1] 開啟 { $name } 的電源
    [2] 開啟兩台 master 的電源
    *[other] 開啟 { $count } 台 master 的電源
    }
dashboard-repair-quorum-lost = 開啟 master 的電源
dashboard-repair-node-down = { $count ->
    [1] 開啟 { $name } 的電源
    *[other] 開啟 { $count } 個節點的電源
    }
dashboard-repair-network = 恢復 { $name } 的網路
dashboard-repair-leader-cut-off = 恢復網路
dashboard-repair-node-cut-off = 恢復網路
dashboard-repair-api-server-down = 啟動 API server
dashboard-repair-component = 啟動 { $name }
dashboard-repair-etcd-slow = 恢復磁碟速度
dashboard-repair-drain = 讓 { $name } 恢復排程
dashboard-repair-disk-full = 釋放磁碟空間
dashboard-repair-quota-full = 縮回 { $replicas } 個副本
dashboard-repair-quota-blocks-rollout = 還原配額
dashboard-nothing-to-repair = 沒有需要修復的東西：Kubernetes 會自行恢復，或是目前沒有故障。
dashboard-no-repair = podlab 無法修復這個問題。按 enter 查看原因，或按 ctrl-z 復原上一個操作。

dashboard-fact-on-node = { $status }，位於 { $node }
dashboard-fact-grace = { $hook ->
    [yes] 寬限期 { $seconds } 秒，有 preStop
    *[no] 寬限期 { $seconds } 秒，沒有 preStop
    }
dashboard-fact-probe = { $probe ->
    [yes] 有就緒探測
    *[no] 沒有就緒探測
    }
dashboard-fact-requests = 請求 { $cpu } CPU、{ $memory }
dashboard-fact-cpu-request = 請求 { $cpu } CPU
dashboard-fact-memory-request = 請求 { $memory } 記憶體
dashboard-fact-no-requests = 沒有資源請求
dashboard-fact-ready = { $wanted } 個副本有 { $ready } 個就緒
dashboard-fact-image = 映像檔 { $image }
dashboard-fact-selector = 選擇器 { $selector }
dashboard-fact-endpoints = { $count } 個端點
dashboard-fact-reclaim = 回收政策 { $policy }
dashboard-fact-mounted = 由 { $pod } 使用
dashboard-fact-requested = { $resource } 請求 { $used }/{ $all }

dashboard-more = （另有 { $count } 個）
dashboard-impact = { $lost ->
    [0] { $text }，沒有請求失敗
    *[other] { $text }，有 { $count } 個請求失敗
    }
dashboard-explained = { $name }：{ $cause }
dashboard-idle = 一切正常。選取一個物件，再按數字鍵弄壞它
dashboard-idle-message = 這只是模擬：按 0 修復故障，按 ctrl-z 復原任何操作。
dashboard-empty = 叢集是空的。輸入指令，建立一些可以弄壞的東西
dashboard-empty-message = 例如：kubectl create deployment web --image=nginx:1.27 --replicas=2
dashboard-mistake = 編輯後的實驗無法載入。請輸入 edit 來修正。
dashboard-mistake-on-page = 請在編輯器中修正檔案，再執行一次。
dashboard-requests-compared = 失敗的請求：{ $now }（上一次：{ $before }）。
dashboard-score-compared = 符合的預期：{ $now }（上一次：{ $before }）。
dashboard-preparing = 正在準備故障
dashboard-applying = 正在套用解法，接著會再次製造同樣的故障
dashboard-refused = 指令失敗了
dashboard-entry-failed = 時間軸中有一個項目無法執行
dashboard-fix-failed = 無法再次製造這個故障
dashboard-waiting = 正在等待 Kubernetes 反應
dashboard-no-impact = 目前沒有任何異常
dashboard-recovered = 叢集已恢復
dashboard-node-added = 新節點已 Ready。執行中的 Pod 不會移過去
dashboard-repairing = 正在修復
dashboard-repaired = 修復完成：叢集已恢復
dashboard-repaired-total = { $lost ->
    [0] 故障發生以來的 { $sent } 個請求全部成功。
    *[other] 故障發生以來，{ $sent } 個請求中有 { $lost } 個失敗。
    }

dashboard-pending = 已 Pending { $time }：{ $reason }
dashboard-pending-cpu = { $fits ->
    [yes] { $name } 請求 { $request } CPU，但沒有節點還剩這麼多
    *[no] { $name } 請求 { $request } CPU，但最大的節點只有 { $largest }
    }
dashboard-pending-memory = { $fits ->
    [yes] { $name } 請求 { $request } 記憶體，但沒有節點還剩這麼多
    *[no] { $name } 請求 { $request } 記憶體，但最大的節點只有 { $largest }
    }

dashboard-image = { $name } 無法啟動：無法拉取映像檔 { $image }
dashboard-out-of-memory = { $name } 被 OOMKilled：它需要的記憶體超過 { $limit } 的上限
dashboard-not-ready = { $service ->
    [yes] { $name } 沒通過就緒探測，所以 Service 不會把請求送給它
    *[no] { $name } 沒通過就緒探測，所以不算可用
    }
dashboard-liveness = { $name } 沒通過存活探測，所以 kubelet 會重新啟動它
dashboard-crash-loop = { $name } 不斷以結束碼 { $code } 結束：已重新啟動 { $restarts } 次，間隔越來越長
dashboard-crashed = { $name } 以結束碼 { $code } 結束，所以 kubelet 會重新啟動容器
dashboard-restarting = { $name } 已重新啟動，但尚未就緒
dashboard-restarted = { $name } 當掉後，kubelet 已將它重新啟動
dashboard-restarted-message = 容器的結束碼是 { $code }。Pod 的名稱、節點和 IP 都沒有變。
dashboard-restarted-by-probe = 存活探測失敗，kubelet 重新啟動了 { $name }

dashboard-rolling-out = 正在滾動更新 { $name }：新的 Pod 就緒後，舊的 Pod 隨之停止
dashboard-starting = { $name } 正在啟動 Pod：{ $wanted } 個副本有 { $ready } 個就緒
dashboard-rolled-out = { $name } 在 { $time } 內替換了所有 Pod
dashboard-scaled = { $name } 現在有 { $count } 個副本

dashboard-terminating = { $name } 正在終止：kubelet 即將停止它的容器
dashboard-finalizer = { $name } 會停在 Terminating，直到 finalizer 被移除
dashboard-pre-stop = { $name } 先執行 preStop hook，結束後才會收到 SIGTERM
dashboard-signalled = { $name } 收到 { $signal }，可以利用寬限期收尾
dashboard-signal-lost = { $name } 不理會 { $signal }：{ $command } 是 PID 1，而且沒有處理常式
dashboard-signal-ignored = { $name } 不理會 { $signal }，所以會執行到寬限期結束
dashboard-signal-waits = { $name } 收到 { $signal }，但它的 shell 要先等 { $command } 結束
dashboard-killed = { $name } 沒有在寬限期內結束：{ $time } 後收到 SIGKILL
dashboard-killed-message = 結束碼是 { $code }。調高 terminationGracePeriodSeconds 可以給它更多時間。
dashboard-killed-ignored = { $name } 不理會 SIGTERM，{ $time } 後收到 SIGKILL
dashboard-killed-ignored-message = 結束碼是 { $code }。它沒有機會完成手上的工作。
dashboard-stopped = { $name } 收到 SIGTERM 後結束，結束碼是 { $code }
dashboard-stopped-cleanly = { $name } 正常關閉：{ $time } 後結束，結束碼是 0
dashboard-stopped-after-hook = { $name } 執行了 preStop hook，{ $time } 後結束
dashboard-stopped-after-hook-message = hook 延後了 SIGTERM。結束碼是 { $code }。
dashboard-stopped-early = { $name } 收到 SIGTERM 後立刻結束
dashboard-stopped-early-message = 在 kube-proxy 移除它的端點之前，Service 仍持續把請求送給它。
dashboard-stopped-last = { $name } 唯一就緒的 Pod 因 SIGTERM 而結束
dashboard-stopped-last-message = 在新的 Pod 就緒之前，沒有 Pod 處理它的請求。結束碼是 { $code }。
dashboard-not-replaced = 這個 Pod 沒有控制器，所以不會被替換。
dashboard-empty-dir-note = 它的 emptyDir 磁碟區（{ $names }）連同所有資料一併被刪除。

dashboard-no-endpoints = { $name } 沒有端點：沒有 Pod 符合 { $selector }
dashboard-no-service = 請求失敗：沒有名為 { $name } 的 Service
dashboard-wrong-port = { $name } 把請求送到連接埠 { $port }，但沒有容器在那裡監聽
dashboard-client-error = GET http://{ $address }：{ $error }
dashboard-requests = { $all ->
    [yes] 送往 { $host } 的請求全部失敗
    *[no] 送往 { $host } 的請求部分失敗
    }
dashboard-requests-dns = { $all ->
    [yes] 請求全部失敗：無法解析名稱 { $host }
    *[no] 部分請求失敗：無法解析名稱 { $host }
    }
dashboard-requests-policy = { $all ->
    [yes] 請求全部逾時：被 NetworkPolicy { $names } 丟棄
    *[no] 部分請求逾時：被 NetworkPolicy { $names } 丟棄
    }
dashboard-slow = 請求需要 { $millis } 毫秒，但所有 Pod 仍然就緒

dashboard-claim-full = PVC { $name } 已滿：{ $user } 仍在執行，但寫入會失敗
dashboard-claim-terminating = 只要還有 Pod 在使用，PVC { $name } 就會停在 Terminating
dashboard-volume-deleted = 資料已遺失：刪除 PVC { $name } 時，它的磁碟區也被刪除了
dashboard-volume-retained = 資料還在：PVC { $name } 的磁碟區被保留了
dashboard-empty-dir = 資料已遺失：emptyDir 會跟著 Pod 一起被刪除
dashboard-data-in-pod = 資料已遺失：{ $name } 把資料放在 Pod 裡，而不是 PVC 上
dashboard-data-advice = 修復無法找回遺失的資料。只有按 ctrl-z 復原操作才能找回。
dashboard-data-after-repair = 修復沒有找回資料。只有按 ctrl-z 復原這些操作才能找回。

dashboard-quota-full = 配額已滿：{ $name } 要求 { $wanted } 個副本，只得到 { $count } 個
dashboard-quota-blocks = 配額已滿：{ $name } 的滾動更新無法建立第一個新的 Pod
dashboard-rejected = API server 拒絕 { $name } 的新 Pod：{ $reason }

dashboard-api-outage = { $cause ->
    [quorum] 未達法定人數已有 { $time }
    [single] 唯一的 master 已停擺 { $time }
    [api] 已有 { $time } 沒有 API server
    [full] etcd 已滿了 { $time }
    [certificates] 憑證已在 { $time } 前過期
    *[election] etcd 正在選舉 leader
    }：{ $cause ->
    [election] 寫入必須等待
    [full] 寫入會失敗
    *[other] kubectl 無法使用
    }{ $serving ->
    [yes] ，但執行中的 Pod 仍在提供服務
    *[no] {""}
    }
dashboard-stale-lease = 在 { $name } 的租約到期之前，{ $part ->
    [scheduler] 沒有 Pod 會被排程
    *[other] 沒有控制器會運作
    }
dashboard-no-leader = { $part ->
    [scheduler] 沒有運作中的排程器：新的 Pod 會停在 Pending
    [controllers] 沒有運作中的 controller manager：失去的 Pod 不會被替換
    *[etcd] 控制平面正在選舉 leader
    }
dashboard-took-over = { $name } 在 { $time } 後接手
dashboard-quorum-holds = { $cause ->
    [off] { $name } 已斷電，但 etcd 仍達法定人數
    *[other] { $name } 已斷網，但 etcd 仍達法定人數
    }
dashboard-component-stopped = { $name } 上的 { $part } 已停止：由其他 master 接手
dashboard-component-ailing = { $name } 上的 { $part } 異常（{ $what }）
dashboard-masters-recovering = 一台 master 正在重新加入控制平面
dashboard-members = etcd 的 { $all } 個成員需要 { $needed } 個才達法定人數，目前有 { $up } 個。

dashboard-node-silent = { $cause ->
    [off] { $name } 已斷電
    [kubelet] { $name } 上的 kubelet 已停止
    *[other] { $name } 已斷網
    }
dashboard-node-unnoticed = { $state }，但 Kubernetes 還沒發現
dashboard-node-unnoticed-for = { $state }，但 Kubernetes 還沒發現：{ $timer }
dashboard-node-evicts = { $state }：節點是 NotReady，上面的 Pod 會在 { $time } 後被驅逐
dashboard-node-keeps-pod = { $state }：{ $pod } 停在 Terminating，所以不會被替換
dashboard-node-not-ready = { $state }：節點是 NotReady，不會有 Pod 被排程到這裡
dashboard-node-holds-claim = { $state }：PVC { $claim } 仍連接在這個節點上，{ $pod } 無法移走
dashboard-node-starting = { $name } 還不是 Ready
dashboard-cordoned = { $count ->
    [0] { $name } 已排空並停止排程
    *[other] { $name } 已停止排程，還剩 { $count } 個 Pod
    }
dashboard-pressure = { $name } 出現 { $condition }：kubelet 會驅逐 Pod，也不接收新的 Pod

dashboard-mark-repair = 修復
dashboard-lane-failed = { $count } 個失敗
dashboard-lane-no-clients = 沒有用戶端送出請求
dashboard-lane-grace = 寬限期
dashboard-lane-ignored = { $signal } 被忽略
dashboard-lane-data-lost = 資料遺失
dashboard-lane-data-kept = 資料保留

dashboard-prevent-it = 採用「{ $fix }」可以預防：按 9 試試看。
dashboard-best-fix = 測試過的解法中，「{ $fix }」效果最好：按 9 試試看。
dashboard-testing-fixes = 正在叢集的副本上測試解法……
dashboard-next-entry = 下一項（{ $time } 後）：{ $title }
dashboard-timeline-ended = 時間軸已結束。{ $verdict }
dashboard-fix-needs-failure = 還沒有需要解決的故障。請先選取一個物件，再按數字鍵。
dashboard-no-fixes = podlab 沒有可以針對這個故障測試的解法。
dashboard-fix-needless = 不需要解法：這個故障沒有造成影響。
dashboard-no-fix-helps = 測試過的解法都沒有幫助。結果在「預防」分頁。
dashboard-prevent-empty = 請先到「叢集」分頁製造一個故障。podlab 會在叢集的多個副本上重現它，每個副本採用不同的解法，並在這裡比較結果。
dashboard-prevent-waiting = 故障的過程結束後才會測試解法。按 > 快轉。
dashboard-prevent-after-timeline = 時間軸結束後，結果會顯示在這裡。按 > 快轉。
dashboard-running-variants = 正在比較變體與可能的修正……

dashboard-palette = 操作
dashboard-palette-faults = 其他故障
dashboard-palette-repairs = 修復
dashboard-palette-session = 工作階段
dashboard-palette-speed = 調整速度
dashboard-palette-save = 將目前為止的操作儲存為情境
dashboard-palette-report = 儲存 HTML 報告
dashboard-palette-again = 再執行一次
dashboard-palette-edit = 編輯實驗
dashboard-palette-lesson = 開啟關於這個故障的課程
dashboard-palette-reference = 開啟 Kubernetes 參考資料
dashboard-palette-language = 切換語言
dashboard-palette-restart = 用全新的叢集重新開始

## The plain mode

dashboard-scale-up = 增加副本
dashboard-scale-down = 減少副本
dashboard-raise-limit = 提高上限
dashboard-lower-limit = 降低上限
dashboard-plain-intro = `objects` 列出可以弄壞的物件，`select 名稱` 顯示它的編號操作。`headline` 和 `chart` 描述結果。
dashboard-plain-help =
    - `objects`、`select 名稱`、`actions`：列出物件、選取一個、再次列出它的操作
    - `1` 到 `4`、`+`、`-`：弄壞選取的物件，或調整它的規模
    - `0`、`9`：修復故障；套用測試過的最佳解法，再試一次同樣的故障
    - `headline`、`chart`：用一句話說明結果；什麼在何時改變了
dashboard-plain-selected = 已選取：{ $name }
dashboard-plain-select-first = 請先選取一個物件。`objects` 會列出它們。
dashboard-plain-no-match = 沒有這個名稱的物件。`objects` 會列出所有物件。
dashboard-plain-which = 有多個物件符合，請選取其中一個：
dashboard-plain-no-action = 選取的物件沒有這個編號的操作。`actions` 會列出它的操作。
dashboard-plain-unavailable = { $action }（目前無法使用）
dashboard-plain-headline = 狀態：{ $text }
dashboard-plain-no-chart = 圖表從你的第一個操作開始。
dashboard-plain-chart = { $from } 到 { $to } 的圖表：
dashboard-plain-row = { $name }：{ $items }。
dashboard-plain-mark = { $time } { $name }
dashboard-plain-command = 一個指令
dashboard-plain-state = { $time } 起 { $state }
dashboard-plain-absent = 不存在

## The web app. These wordings name no key, so the plain mode uses some of them too.

dashboard-idle-message-on-page = 這只是模擬：你可以修復故障，也可以復原任何操作。
dashboard-no-repair-on-page = podlab 無法修復這個問題。你可以查看原因，或復原上一個操作。
dashboard-no-fix-helps-on-page = 測試過的解法都沒有幫助。
dashboard-data-advice-on-page = 修復無法找回遺失的資料。只有復原操作才能找回。
dashboard-data-after-repair-on-page = 修復沒有找回資料。只有復原操作才能找回。
dashboard-idle-on-page = 一切正常。點選一個物件來弄壞它
dashboard-prevent-it-on-page = 採用「{ $fix }」可以預防。
dashboard-best-fix-on-page = 測試過的解法中，「{ $fix }」效果最好。
dashboard-needs-power-on-page = { $name } 已斷電。請先開啟電源。
