dashboard-tab-timeline = 時間軸
dashboard-tab-prevent = 解法
dashboard-tab-events = 事件
view-about = 關於這個叢集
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
inspector-scheduling = 排程
inspector-usage = 用量
inspector-volumes = 磁碟區
inspector-endpoints = 端點
inspector-rollout = 發布
inspector-termination = 終止過程
inspector-request = 請求路徑
dashboard-key-scroll = 捲動
dashboard-key-show = 查看
dashboard-key-event = 事件
dashboard-key-choose = 選擇
dashboard-help-time = 時間與畫面
dashboard-help-after = 按 ? 之後
dashboard-shell = 輸入任何指令，例如 kubectl get pods
dashboard-more-actions = 更多操作
dashboard-log = 日誌
dashboard-leave = 要離開嗎？
dashboard-quit = 離開 podlab
dashboard-go-home = 回到首頁
dashboard-stay = 留在這裡
dashboard-saved = 已將 { $files } 儲存到 { $folder }。要重現你的操作，請執行：podlab run { $files }
dashboard-nothing-to-save = 還沒有可以儲存的內容。請先製造一個故障。
dashboard-no-earlier-event = 沒有更早的事件了。
dashboard-timeline-empty = 還沒有發生任何事。請到「叢集」分頁製造一個故障。

dashboard-state-off = 斷電
dashboard-state-cut-off = 斷網
dashboard-state-alone = 孤立
dashboard-state-degraded = 異常
dashboard-state-stopped = { $part } 停止
dashboard-state-leads = 領導
dashboard-state-leads-parts = 領導者：{ $parts }
dashboard-state-leases = { $count } 租約
dashboard-calls = 呼叫
dashboard-calls-fail = 呼叫失敗
dashboard-claim-fill = { $size } 已用 { $percent }%
dashboard-timer-about = 約 { $time }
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
dashboard-action-node-down = 關機
dashboard-action-master-down = 關機
dashboard-action-power-on = 開啟電源
dashboard-action-leader-cut-off = 切斷網路
dashboard-action-api-server-down = 停止 API server
dashboard-action-etcd-slow = 磁碟變慢
dashboard-action-node-cut-off = 切斷網路
dashboard-action-drain = 排空
dashboard-action-disk-full = 塞滿磁碟
dashboard-action-quota-full = 超過配額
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
dashboard-lacks-quota = 你的應用程式沒有 ResourceQuota。輸入「add quota」即可新增。
dashboard-lacks-claim = 你的應用程式沒有 PVC。輸入「add pvc」即可新增。
dashboard-lacks-both = 你的應用程式沒有配額和 PVC。輸入「add quota」或「add pvc」即可新增。
dashboard-add-quota = 新增 ResourceQuota，可再容納兩個 Pod
dashboard-add-claim = 新增 PVC，以及掛載它的 StatefulSet
dashboard-add-offer = { $action }？
dashboard-key-add = 新增
dashboard-add-exists = { $object } 已經存在。
dashboard-add-no-application = 沒有執行中的應用程式，配額不會限制任何東西。
dashboard-added-quota = 已在命名空間 { $namespace } 新增 ResourceQuota { $name }。你的檔案沒有變更。
dashboard-added-claim = 已在 { $namespace } 新增帶有 PVC 的 StatefulSet { $name }。你的檔案沒有變更。
dashboard-not-scalable = + 和 - 可以擴縮 Deployment 或 StatefulSet、調整配額或新增節點。請先選取其中一種。
dashboard-already-zero = 已經是零了。
dashboard-no-spare-node = 這個叢集無法再新增節點。
dashboard-cannot-remove-node = 節點無法移除。按 3 排空這個節點，或按 1 關閉電源。

dashboard-repair = 修復
dashboard-repair-named = 修復：{ $title }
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
dashboard-repair-kubelet-certificate = 更新 { $name } 的憑證
dashboard-repair-component = 啟動 { $name }
dashboard-repair-etcd-slow = 恢復磁碟速度
dashboard-repair-drain = 讓 { $name } 恢復排程
dashboard-repair-disk-full = 釋放磁碟空間
dashboard-repair-quota-full = 縮回 { $replicas } 個副本
dashboard-repair-quota-blocks-rollout = 還原配額
dashboard-nothing-to-repair = podlab 在這裡沒有可用的修復方式。
dashboard-still = 時間已暫停。按 esc 再按空白鍵繼續
dashboard-no-repair = podlab 目前沒有可用的修復。按 enter 查看原因，或按 ctrl-z 復原上一個操作。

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

dashboard-mistake = 編輯後的情境無法載入。請輸入 edit-scenario 來修正。
dashboard-mistake-on-page = 請在編輯器中修正檔案，再執行一次。
dashboard-requests-compared = 失敗的請求：{ $now }（上一次：{ $before }）。
dashboard-score-compared = 符合的預期：{ $now }（上一次：{ $before }）。










dashboard-lane-failed = 失敗 { $count }
dashboard-lane-other-requests = 其他請求
dashboard-lane-no-clients = 沒有用戶端送出請求
dashboard-chart = 圖表
dashboard-chart-key = 圖例：{ $sign }
dashboard-lane-grace = 寬限期
dashboard-lane-ignored = { $signal } 被忽略
dashboard-lane-data-lost = 資料遺失
dashboard-lane-data-kept = 資料保留

dashboard-fix-testing = 正在測試改進...
dashboard-fix-try = 試試{ $fix }
dashboard-testing-fixes = 正在叢集的副本上測試解法……
dashboard-next-entry = 下一項（{ $time } 後）：{ $title }
dashboard-timeline-ended = 時間軸已結束。{ $verdict }
dashboard-fix-needs-failure = 還沒有需要解決的故障。請先選取一個物件，再按數字鍵。
dashboard-fix-repaired = 這個故障已經修復。
dashboard-fixes-untested = 故障沒有在叢集的副本中發生，所以無法測試改進。
dashboard-no-fixes = podlab 沒有可以針對這個故障測試的解法。
dashboard-fix-needless = 不需要解法：這個故障沒有造成影響。
dashboard-no-fix-helps = 測試過的解法都沒有幫助。結果在「解法」分頁。
dashboard-prevent-empty = 請先到「叢集」分頁製造一個故障。podlab 會在叢集的多個副本上重現它，每個副本採用不同的解法，並在這裡比較結果。
dashboard-running-variants = 正在比較變體與可能的修正……

dashboard-palette = 操作
dashboard-palette-session = 工作階段
dashboard-palette-unavailable = 無法使用
dashboard-palette-requires = 需要 { $need }
dashboard-palette-speed = 調整速度
dashboard-palette-save = 將目前為止的操作儲存為情境
dashboard-palette-report = 儲存 HTML 報告
dashboard-palette-again = 再執行一次
dashboard-palette-edit = 編輯情境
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
    - `headline`、`chart`：目前的問題和歷史記錄；什麼在何時改變了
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
dashboard-plain-state = { $time } 起 { $state }
dashboard-plain-absent = 不存在

## The web app. These wordings name no key, so the plain mode uses some of them too.

dashboard-no-repair-on-page = podlab 目前沒有可用的修復。你可以查看原因，或復原上一個操作。
dashboard-no-fix-helps-on-page = 測試過的解法都沒有幫助。
dashboard-needs-power-on-page = { $name } 已斷電。請先開啟電源。

## Playing a scenario

playback-tab-results = 結果
playback-tab-source = 原始檔
playback-step = 第 { $number } 步，共 { $count } 步
playback-steps = 步驟
playback-step-head = 步驟
playback-result-head = 結果
playback-end = 結束
playback-end-text = 這是最後一步。
playback-run-step = 執行這一步
playback-show-results = 顯示結果
playback-plain-goal = 叢集會繼續執行，時間軸則等到你達成目標為止。`hint` 給出提示，`solution` 顯示解法，但不計分。
playback-plain-answered = 時間已暫停。輸入 `resume` 進入下一步。
playback-plain-question = 時間已暫停。請輸入你預測的選項編號，或輸入 `resume` 跳過問題。
playback-hidden = 已隱藏
playback-solution-failed = 解法沒有達成目標。
playback-solved-with-solution = 靠解法達成，不計分。
playback-solved = 你達成了目標。
playback-solution-withheld = 正在等待課堂的伺服器送來解法。
playback-run-solution = 執行解法
playback-solution = 解法
playback-noted = 現在看看會發生什麼事。
playback-next-step = 下一步
playback-skip-question = 跳過問題
playback-your-turn = { $step }：輪到你了
playback-next-in = { $time } 後進入下一步
playback-faster = { $mark } 沒有變化，以 { $speed } 播放
playback-normal-speed = 正常速度
playback-speed-up = 加快等待
playback-waits-normal = 較長的等待現在以正常速度播放。
playback-waits-faster = 較長的等待現在會加速播放。
playback-waits-not-here = 這個按鍵用來加快有解說的情境中的等待。按 ? > 跳到下一個事件。
playback-plain-paused = 時間已暫停。輸入 `resume` 執行這一步。
playback-no-output = （沒有輸出）
playback-log = 日誌：{ $line }
playback-disturbed = 你手動更動了這次執行，所以結果可能與情境本身的不同。
playback-results-later = 時間軸結束後，結果會顯示在這裡。按 ? > 可以往前跳。
playback-last-run = 與上次執行比較
playback-variants = 變體
playback-takeaways = 重點
playback-key-return = 回到這一步
playback-break-it = 自己破壞這個叢集
playback-edit = 編輯情境的副本
playback-lesson = 課程：{ $title }
playback-next = 下一個：{ $title }
history-reached = 已達成
history-not-reached = 未達成
