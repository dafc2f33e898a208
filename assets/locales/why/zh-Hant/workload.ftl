workload-ready = { $object } 的 { $ready } 個 Pod 都已就緒。
workload-only-looks-ready = { $object } 的 Pod 都算是就緒，但其中有問題。
workload-short = { $object } 需要 { $wanted } 個 Pod，就緒的有 { $ready } 個。
workload-surplus = { $object } 有 { $pods } 個 Pod，但只需要 { $wanted } 個。
workload-zero = { $object } 被縮到 0，所以沒有 Pod。
risk-hook-variable = 容器 { $container } 的 preStop 會失敗：Kubernetes 不會在其中展開 `$({ $variable })`。
risk-write-value = 把 { $variable } 的值直接寫進去，或讓 shell 展開它。
risk-pattern-path = ingress-nginx 1.12 及更新版本會拒絕 { $ingress }：路徑 { $path } 的類型是 { $kind }，不允許正規表示式。
risk-use-path-type = 設定 `pathType: ImplementationSpecific`。
risk-fixed-rewrite = { $ingress } 把 { $path } 之下的所有路徑都改寫為 { $target }，因此應用程式收不到路徑的其餘部分。
risk-keep-path = 移除 `rewrite-target`，或擷取其餘部分：路徑寫 `/api(/|$)(.*)`，目標寫 `/$2`。
risk-lost-and-found = 在雲端磁碟上 { $workload } 無法啟動：資料庫需要空目錄，而 { $path } 會包含 `lost+found`。
risk-use-sub-path = { $is_postgres ->
    [yes] 在首次啟動前，把 PGDATA 設為掛載點的子目錄。
   *[no] 在首次啟動前，為掛載設定 `subPath`。
}
risk-shared-disk = 在雲端磁碟上 { $workload } 的 Pod 可能無法啟動：多個 Pod 使用 PVC { $claim }，而雲端磁碟只能連接到一個節點。
risk-use-stateful-set = 用 StatefulSet 為每個 Pod 提供自己的 PVC，或使用 ReadWriteMany 儲存。
risk-rollout-disk = 在雲端磁碟上 { $workload } 的滾動更新可能永遠無法完成：舊 Pod 還在使用 PVC { $claim } 時，新 Pod 就需要它。
risk-use-recreate = 使用 `Recreate` 策略。
risk-disk-owner = 在雲端磁碟上 { $workload } 無法寫入 { $path }：它以使用者 { $user } 執行，而新磁碟屬於 root。
risk-set-fs-group = 把 Pod 的 `securityContext.fsGroup` 設為 { $user }。
workload-scale-up = 如果它應該執行，就調高副本數。
workload-status-stale = API 仍顯示 { $claimed } 個 Pod 就緒：它還沒發現有節點不見了。
workload-on-delete = { $object } 有 { $old } 個 Pod 還是舊範本。更新策略是 OnDelete，Pod 要等你刪除才會被換掉。
workload-delete-old = 刪除舊的 Pod。
controller-absent = 沒有控制器管理器在運作，所以沒有人處理 { $object }。
controller-absent-for-now = 沒有控制器管理器在運作。Pod 消失了也不會被補上。
controller-cannot-create = API 拒絕替 { $object } 建立 { $kind }。
controller-refused = API 拒絕了它的控制器 { $verb } { $resource } 的請求。
controller-backs-off = { $object } 的上一個請求在 { $ago } 前被拒絕。現在已經能通過，但控制器每失敗一次就會等得更久。
controller-wake = 只要改動這個物件，控制器就會立刻重試。
stale-cache-counts =控制器管理器的快取過時了。它以為 { $object } 需要 { $believed_wanted } 個 Pod、已有 { $believed } 個；etcd 裡是需要 { $wanted } 個、已有 { $pods } 個。
stale-cache-object =控制器管理器的快取過時了。它所知道的 { $object } 和 Pod，跟 etcd 裡的不一樣。
stale-cache-ahead = 控制器管理器會漏掉所有變更：它看過修訂版本 { $seen }，正在等更新的版本，但 etcd 已退回修訂版本 { $revision }。還原 etcd 時沒有加 --bump-revision。
stale-cache-missed = 控制器管理器漏掉了一些變更；還原 etcd 時沒有加 --bump-revision 就會這樣。
stale-cache-restart = 重新啟動控制器管理器、排程器和 kubelet，讓它們重新讀取所有物件。

deployment-rolling = { $object } 的更版需要 { $wanted } 個新 Pod，就緒的有 { $updated } 個。還有 { $old } 個舊 Pod 在服務。
deployment-paused = { $object } 已暫停，所以不會依新範本更版：{ $wanted } 個 Pod 裡有 { $updated } 個用了新範本。
deployment-paused-but-done = 它已暫停：修改範本不會觸發更版。
deployment-resume = 繼續更版。
deployment-deadline = 它已經超過期限 { $deadline } 沒有進展。Kubernetes 只會回報，不會自動回滾。
deployment-recreate = 更新策略是 Recreate，{ $pod } 消失之前不會啟動新的 Pod。
deployment-min-ready = 新的 Pod 要就緒滿 { $time } 才算數（minReadySeconds）。
deployment-no-room-to-surge = 因為不允許任何 Pod 不可用，更版時必須先有空間多放一個 Pod，才能移除舊的。
deployment-replace-first = 讓更版過程先移除一個舊 Pod。在接替的 Pod 就緒之前，回應請求的 Pod 會少一個。
deployment-undo = 回滾到 Pod 運作正常的修訂版 { $revision }。
deployment-overlap = 它的選擇器也會選到 { $other } 的 Pod。用這個選擇器的 Service、中斷預算和自動擴縮器會把它們一起算進去。
replica-set-retired = { $object } 沒有 Pod，因為 { $owner } 把它縮減到了 0。
replica-set-old-pod = { $pod } 的映像檔還是 { $image }，不是 { $wanted }。新範本只對之後建立的 Pod 有效。
replica-set-delete-old = 刪除舊的 Pod，讓它們照新範本重建。

stateful-set-waits = 它依序啟動 Pod，所以還有 { $later } 個在等 { $pod }。
stateful-set-old-pod-stuck = { $pod } 用的是舊範本，而且沒有就緒。StatefulSet 要等它就緒才會更新，所以它永遠不會被換掉。
stateful-set-delete-pod = 刪除 { $pod }。它會帶著相同的名稱和 PVC 回來。
stateful-set-undo = 回滾到上一個修訂版，再刪除卡住的 Pod。
stateful-set-updating = { $object } 正在逐一更換 Pod，還剩 { $old } 個。
stateful-set-partition = { $object } 的 partition 是 { $partition }，所以序號比它小的 { $old } 個 Pod 保留舊範本。
stateful-set-lower-partition = 把 partition 降到 0。
stateful-set-no-service = { $object } 的 Pod 都已就緒，但沒有 DNS 名稱：它們的無頭 { $service } 不存在。
stateful-set-service-not-headless = { $service } 不是無頭 Service。StatefulSet 的 Service 應該設 clusterIP: None。
stateful-set-create-service = 建立無頭 { $service }。
stateful-set-name-service = 把 serviceName 設為 { $service } 的名稱。這個欄位不能修改，所以 StatefulSet 和它的 Pod 都要重建。

daemon-set-no-label = { $object } 沒有 Pod：它要求節點有 { $label }，但沒有節點帶這個標籤。
daemon-set-no-match = { $object } 沒有 Pod：沒有節點符合它的節點選擇器和親和性。
daemon-set-near-label = { $node } 有 { $label }，幾乎一樣。
daemon-set-tainted = { $object } 沒有 Pod：它選到的節點都有污點。{ $node } 有 { $taint }，而它不容忍。
daemon-set-leaves-out = 它因為不容忍污點而略過了 { $count } 個節點：{ $node } 有 { $taint }。
daemon-set-updating = { $object } 正在逐個節點更換 Pod，還剩 { $old } 個。
daemon-set-tolerate = 容忍這個污點。
daemon-set-select = 把 nodeSelector 改成 { $label }。
daemon-set-label-node = 替它該執行的節點加上標籤，例如 { $node }。
daemon-set-undo = 回滾到 Pod 運作正常的上一個修訂版。

job-complete = { $object } 已完成：{ $succeeded } 個 Pod 成功。
job-running = { $object } 有 { $active } 個 Pod 在執行，需要完成 { $wanted } 次，已完成 { $succeeded } 次。
job-incomplete = { $object } 需要完成 { $wanted } 次，已完成 { $succeeded } 次。
job-retrying = { $object } 已有 { $failed } 個 Pod 失敗。它最多重試 { $limit } 次，每次等得更久。
job-backoff-limit = { $object } 已徹底失敗：Pod 失敗的次數超過了 backoffLimit（{ $limit }）。
job-pods-gone = { $restarts_in_place ->
        [yes] 設了 restartPolicy: OnFailure，Job 放棄時會刪除 Pod，日誌也跟著消失
       *[no] 失敗的 Pod 已被刪除，日誌也跟著消失了
    }。
job-deadline = { $object } 已徹底失敗：它沒有在 activeDeadlineSeconds（{ $deadline }）內完成，所以 Pod 被停止了。
job-failure-policy = { $object } 依照 podFailurePolicy 徹底失敗：{ $message }
job-failed = { $object } 已徹底失敗：{ $message }
job-container-failed = { $pod } 的一個容器以結束碼 { $code } 結束（{ $reason }）。
job-suspended = { $object } 已暫停，所以不會執行 Pod。
job-no-parallelism = { $object } 設了 parallelism: 0，所以不會執行 Pod。
job-managed-elsewhere = { $object } 由 { $manager } 管理，所以 Job 控制器不會處理它。
job-sidecar = 容器 { $done } 在 { $ago } 前就成功結束了，但 { $running } 還在執行。所有容器都結束，Pod 才算完成。
job-resume = 讓它繼續執行。
job-run-one = 把 parallelism 設成 1。
job-allow-more-time = 如果工作本來就需要更久，就多給它一些時間。
job-drop-deadline = 或是拿掉期限，看看工作要多久。這樣一來，卡住的 Job 就不會被停止。
job-keep-pods = 改用 restartPolicy: Never 再執行一次，失敗的 Pod 就會留下來供你查看。
job-make-sidecar = 把 { $container } 改成 Sidecar 容器：帶 restartPolicy: Always 的 Init 容器，工作完成後會被停止。
cron-job-on-schedule = { $object } 照排程運作，下一次在 { $wait } 後執行。
cron-job-suspended = { $object } 已暫停，所以不會啟動 Job。
cron-job-never-due = { $object } 永遠不會執行：沒有任何日期符合排程「{ $schedule }」。
cron-job-overdue = { $object } 在 { $ago } 前就該執行，卻沒有啟動 Job。
cron-job-blocked = { $job } 過了 { $age } 還沒結束，而 concurrencyPolicy: Forbid 一次只允許執行一個 Job。
cron-job-missed = 沒能在 { $deadline } 秒內啟動的那一次會被略過（startingDeadlineSeconds）。
cron-job-last-unwell = { $object } 上一次執行的 { $job } 沒有成功。
cron-job-changed = { $object } 上一次執行的 { $job } 失敗了。之後範本已經改過，下一次在 { $wait } 後執行。
cron-job-resume = 讓它繼續執行。
cron-job-end-job = 如果 { $job } 卡住了，就刪除它；它做到一半的工作會消失。設定 activeDeadlineSeconds 可以讓這種執行自己結束。
cron-job-drop-deadline = 讓遲到的那一次照樣啟動。

autoscaler-works = { $object } 把 { $target } 維持在 { $replicas } 個副本，範圍是 { $min } 到 { $max }。
autoscaler-out-of-range = { $target } 的副本數是 { $replicas }，不在 { $min } 到 { $max } 的範圍內。{ $object } 下一輪就會修正。
autoscaler-inactive = { $object } 無法擴縮。
autoscaler-no-kind = { $object } 的目標是「{ $version }」裡的 { $kind }，但叢集沒有這種可以擴縮的種類。
autoscaler-no-target = { $object } 的目標 { $target } 不存在。
autoscaler-target-zero = { $target } 的副本數是 0，這時 { $object } 不會運作。
autoscaler-twice = { $object } 和 { $other } 的目標都是 { $target }，所以兩個都不會動作。
autoscaler-no-request = 容器 { $container } 沒有 { $resource } 資源請求。使用率是相對於資源請求的百分比，所以算不出來。
autoscaler-no-metrics-api = 沒有東西提供 metrics.k8s.io：沒有安裝 metrics-server。
autoscaler-no-adapter = 它的指標來自 { $group }，但沒有配接器提供這個 API。metrics-server 只有 CPU 和記憶體。
autoscaler-condition = 上一次嘗試的結果：{ $message }
autoscaler-measuring = { $object } 還沒有量測值。新的 Pod 要過幾十秒才有指標。
autoscaler-at-maximum = { $object } 需要的副本數超過了上限 { $max }。
autoscaler-usage = Pod 用了 { $resource } 資源請求的 { $current }%，目標是 { $target }%。
autoscaler-stabilised = { $object } 暫時維持 { $replicas } 個副本。負載要在整個穩定視窗內都{ $is_down ->
        [yes] 偏低
       *[no] 偏高
    }，它才會{ $is_down ->
        [yes] 縮減
       *[no] 擴增
    }。
autoscaler-disabled = { $object } 想{ $is_down ->
        [yes] 縮減
       *[no] 擴增
    }，但它的 behavior 對此設了 selectPolicy: Disabled。
autoscaler-fights = { $object } 和 { $writer } 都在設定 { $target } 的副本數。最近幾分鐘 { $writer } 覆寫了 { $times } 次。
autoscaler-target-short = { $object } 把 { $target } 設在 { $replicas } 個副本，但不是每個都在運作。
autoscaler-name-target = 把它的 scaleTargetRef 指向 { $target }。
autoscaler-keep-one = 只留一個自動擴縮器：刪除 { $other }。一個自動擴縮器就可以使用多個指標。
autoscaler-set-request = 給容器加上 { $resource } 資源請求。
autoscaler-install-server = 安裝 metrics-server。
autoscaler-raise-maximum = 把上限提高到 { $max }。
autoscaler-drop-replicas = 把副本數交給自動擴縮器：從套用的清單檔案裡拿掉 replicas。

budget-allows = { $object } 的 { $pods } 個 Pod 裡，可以驅逐 { $allowed } 個。
budget-selects-nothing = { $object } 沒有保護任何東西：沒有 Pod 符合它的選擇器 { $selector }。
budget-near-label = { $pod } 有 { $label }，幾乎一樣。
budget-overlap = { $object } 和 { $other } 都涵蓋 { $pod }。有兩個中斷預算的 Pod 完全無法驅逐。
budget-used-up = { $object } 現在不允許驅逐：它需要 { $needed } 個健康的 Pod，目前有 { $healthy } 個。
budget-too-strict = { $object } 需要 { $pods } 個健康的 Pod，而 Pod 總數並不比這多。它永遠不允許驅逐，所以排空（drain）節點時會一直等下去。
budget-bare-pods = { $object } 不允許驅逐：它的 Pod 沒有控制器，所以它無法判斷應該有幾個。
budget-use-number = 這種 Pod 的中斷預算要用整數的 minAvailable，或改用 Deployment 執行它們。
budget-cannot-count = { $object } 不允許驅逐，因為它無法判斷應該有幾個 Pod：{ $message }
budget-not-counted = 控制器清點完 Pod 之前，{ $object } 不允許驅逐。
budget-select = 把中斷預算的選擇器改成 { $label }。
budget-keep-one = 只留一個中斷預算：刪除 { $other }。
budget-add-replica = 讓 { $workload } 的副本比中斷預算需要的多一個。
budget-allow-one = 修改中斷預算，讓它允許驅逐一個 Pod。
limits-refuse = { $object } 讓 { $workload } 無法建立它需要的東西。
limits-quota-usage = { $object } 沒有擋住任何工作負載。用量：{ $usage }。
limits-quota-used-up = { $resources } 已經用完：下一個需要它的請求會被拒絕。
limits-quota-not-counted = 控制器還沒清點 { $object } 的用量。

deletion-waits = { $object } 已被刪除，正在等 { $remaining } { $others ->
        [0] { "" }
       *[other] 和另外 { $others } 個物件
    }消失。
deletion-under-way = { $object } 正在刪除中。
deletion-unserved = { $object } 已被刪除，但 { $service } 故障期間它不會消失：Kubernetes 無法確認這個命名空間裡是否還有那個 API 的物件。
deletion-own-finalizer = { $object } 已經清空，但要等 spec 裡的 finalizer { $finalizer } 移除後才會消失。
deletion-remove-service = 如果不再需要那個 API，就刪除 { $service }。

extension-unavailable = { $object } 無法使用，所以對那個 API 的請求都會失敗。
extension-cannot-convert = { $object } 無法在版本之間轉換它的物件。
extension-names-taken = { $object } 沒有生效，因為它的某個名稱已被另一個定義使用：{ $message }
binding-grants = { $object } 把 { $role } 授予：{ $subjects }。
binding-no-subjects = { $object } 沒有任何主體，所以沒有授予任何權限。
binding-no-account = { $object } 指名了命名空間 { $namespace } 裡的 { $account }，但它不存在。
binding-name-account = 把綁定的主體改成 ServiceAccount { $account }。
signing-issued = { $object } 已經拿到憑證。
signing-pending = { $user } 提出的 { $object } 正在等人核准。
signing-denied = { $object } 已被駁回，而且無法更改。
signing-failed = 簽署者拒絕了 { $object }：{ $message }
signing-approved = { $object } 已核准，正在等待簽署。
signing-no-signer = { $object } 已核准，但叢集裡沒有東西替 { $signer } 簽署。
signing-approve = 先確認這張憑證是簽給哪個使用者和哪些群組的，再核准這個請求。
signing-ask-again = 刪除它，再建立新的請求。
