# The sentences of an account. `Fact` in src/learning/lab/account/fact.rs lists their values.
lab-command = 你執行了 `{ $command }`。
lab-scenario-command = 情境執行了 `{ $command }`。
lab-fault = `fault { $fault } { $target }` 生效了。
lab-undone = 你開始修復。
lab-repaired = 以 `{ $command }` 修復。
lab-held-up = 之前就有的問題擋住了它。
lab-was-off = { $node } 沒有電。
lab-were-off = 這些機器沒有電：{ $nodes }。
lab-was-cut-off = { $node } 的網路已中斷。
lab-command-failed = 一個指令失敗了：{ $error }

lab-stopped-unnoticed = 那裡的 { $name } Pod 停止了，但 Kubernetes 還不知道。
lab-runs-cut-off = 那裡的 { $name } Pod 仍在執行，但其他機器都連不到它。
lab-name-server-stopped = 叢集 DNS 的一個 Pod 也在那裡，所以名稱查詢可能逾時。
lab-node-not-ready = { $node } 的最後一次心跳已是 { $seconds } 秒前，所以節點控制器把它標為 NotReady（`node-monitor-grace-period`）。
lab-node-not-ready-late = 節點控制器在 { $node } 最後一次心跳的 { $age } 秒後把它標為 NotReady。它只等 { $seconds } 秒（`node-monitor-grace-period`），但接手的 controller manager 會重新開始計時。
lab-node-reports-not-ready = kubelet 回報 { $node } 為 NotReady。
lab-node-ready = kubelet 回報 { $node } 恢復 Ready。
lab-node-pressure = { $node } 的 kubelet 回報 { $condition }。
lab-cordoned = { $node } 被封鎖，不再接收新的 Pod。
lab-budget-blocks = 中斷預算 { $budget } 要求 { $name } 的每個 Pod 都就緒，因此不允許任何驅逐，drain 無法完成。
lab-recreates = { $name } 先停止所有舊的 Pod，才建立新的（`strategy: Recreate`）。

lab-toleration-over = { $name } 的 Pod 已容忍了 { $seconds } 秒，現在被驅逐（`tolerationSeconds`）。
lab-stays-terminating = 它會一直停在 Terminating，因為節點無法確認它已停止，而 StatefulSet 在那之前不會建立另一個 Pod。
lab-still-runs = 它的容器仍繼續執行，因為沒辦法通知 { $node } 把它停掉。
lab-taint-evicts = 節點上的污點驅逐了 { $name } 的 Pod。
lab-evicted = API server 允許驅逐 { $name } 的一個 Pod。
lab-ended-by-kubelet = kubelet 以 { $reason } 為由結束 { $name } 的一個 Pod：{ $message }
lab-created = { $owner } 為 { $name } 建立新的 Pod。
lab-not-created = { $by ->
    [server] API server 拒絕了 { $name } 的新 Pod：{ $message }
    [server-after-others] API server 接受了 { $name } 的部分新 Pod，拒絕了下一個：{ $message }
    *[controller] 控制器無法建立 { $name } 的新 Pod：{ $message }
    }
lab-not-replaced = Pod { $name } 不見了。它沒有控制器，所以不會有替代的 Pod。
lab-unschedulable = 排程器找不到合適的節點，Pod 因此停在 Pending：{ $message }
lab-ready = { $name } 的一個 Pod 在 { $node } 上就緒。
lab-ready-unprobed = 新的 Pod 在 { $node } 上啟動。它沒有就緒探測，所以立刻被視為就緒。
lab-not-ready = { $name } 的就緒探測失敗，該 Pod 不會收到請求。
lab-pull-failed = kubelet 無法拉取 { $image }（ErrImagePull）。
lab-pull-back-off = kubelet 每次重試前都等得更久（ImagePullBackOff）。
lab-cannot-start = { $name } 的一個 Pod 無法啟動：{ $message }
lab-crashed = { $name } 的一個容器自行結束，結束碼為 { $code }。
lab-out-of-memory = { $name } 的一個容器因記憶體用量被核心終止（OOMKilled，結束碼 { $code }）。
lab-restarted = kubelet 重新啟動該容器。
lab-crash-back-off = 容器不斷結束，所以 kubelet 每次重啟前都等得更久（CrashLoopBackOff）。

lab-probe-failed = { $name } 的 { $probe } 探測失敗太多次，kubelet 因此停止容器（`failureThreshold`）。
lab-pre-stop = kubelet 先執行 { $name } 的 preStop，之後才送出訊號。
lab-hook-failed = hook 失敗了（FailedPreStopHook），kubelet 不再等它。
lab-hook-lacks-shell = 映像檔裡沒有 shell，也沒有 `sleep` 可以執行。使用 `sleep` 動作的 hook 兩者都不需要。
lab-hook-cut-short = hook 用完了 { $seconds } 秒的寬限期，kubelet 不再等它。
lab-signalled = kubelet 向 { $name } 的舊 Pod 送出 { $signal }。
lab-exited-at-once = kubelet 向 { $name } 的舊 Pod 送出 { $signal }，它立刻結束，結束碼為 { $code }。
lab-container-signalled = kubelet 向容器 { $container } 送出 { $signal }。
lab-container-exited-at-once = 容器 { $container } 收到 { $signal }，立刻結束，結束碼為 { $code }。
lab-container-exited = 容器 { $container } 結束，結束碼為 { $code }。
lab-left-first = { $first } 已經先結束，所以 { $container } 無法靠它完成工作。若改成 sidecar（設定 `restartPolicy: Always` 的 init 容器），{ $first } 會最後才停止。
lab-signal-lost = kubelet 送出 { $signal }，但被忽略了：`{ $command }` 是 PID 1，且沒有處理它。
lab-signal-ignored = kubelet 送出 { $signal }，但 { $name } 要求忽略它。
lab-signal-waits = kubelet 送出 { $signal }。{ $name } 的 shell 要等 `{ $command }` 結束才會處理。
lab-killed = { $seconds } 秒的寬限期結束（`terminationGracePeriodSeconds`）。kubelet 送出 SIGKILL，結束碼為 { $code }。
lab-last-words = 它的日誌在 `{ $line }` 之後中斷。
lab-exited = 舊容器結束，結束碼為 { $code }。

lab-no-endpoints = Service { $service } 已沒有就緒的 Pod。
lab-other-without-endpoints = Service { $service } 已沒有就緒的 Pod。
lab-fewer-endpoints = Service { $service } 移除了該 Pod，還剩 { $count } 個。
lab-no-metrics = 自動擴縮器 { $name } 拿不到指標，所以不會改變 Pod 的數量（`FailedGetResourceMetric`）。
lab-rescaled = 自動擴縮器出手了：{ $message }
lab-not-provisioned = PVC { $claim } 停在 Pending：{ $message }
lab-claim-protected = 只要還有 Pod 在使用，PVC { $claim } 就會停在 Terminating（`kubernetes.io/pvc-protection`）。
lab-volume-deleted = 磁碟區連同所有資料都被刪除（`persistentVolumeReclaimPolicy: Delete`）。
lab-data-in-pod = { $has_claim ->
    [yes] { $name } 的資料在 { $folder }，不在它的 PVC 上，所以會隨這個 Pod 消失。
   *[no] { $name } 沒有 PVC，所以這個 Pod 裡的資料會隨它消失。
  }
lab-volume-retained = 磁碟區變成 Released，資料仍保留（`persistentVolumeReclaimPolicy: Retain`）。
lab-requests-fail = 訪客的請求開始失敗。
lab-address-was-cached = 他們會記住位址 { $seconds } 秒，不記位址的程式會更早失敗。
lab-served-again = 所有訪客又都得到回應了。

lab-no-quorum = etcd 的 { $voters } 個成員只剩 { $connected } 個，但需要 { $quorum } 個，所以 kubectl 和控制器都無法做任何變更。
lab-quorum-holds = etcd 的 { $voters } 個成員還有 { $connected } 個，仍過半數。
lab-no-etcd-leader = etcd 沒有 leader，所有變更都得等待。
lab-etcd-leader = etcd 的成員選出 { $node } 為 leader（`election-timeout`）。
lab-steps-down = { $node } 上的 etcd 仍在執行，但連不到過半數的成員。它卸下 leader 身分，也不接受寫入，所以兩邊的資料不會分歧。
lab-etcd-full = etcd 發出 NOSPACE 警報，拒絕所有寫入（`quota-backend-bytes`）。
lab-certificates-expired = API server 的憑證已過期，用戶端不再信任它。
lab-no-api-server = 沒有任何 API server 回應。
lab-api-back = kubectl 又可以做變更了。
lab-no-scheduler = 沒有排程器在運作，新的 Pod 會停在 Pending。
lab-no-manager = 沒有 controller manager 在運作，Pod 不會被替換。
lab-scheduler = { $node } 上的排程器接手租約（`leader-elect-lease-duration`）。
lab-manager = { $node } 上的 controller manager 接手租約。

lab-waits-for-heartbeat = 節點控制器會等 { $node } 的心跳 { $seconds } 秒（`node-monitor-grace-period`）。
lab-waits-for-node = Kubernetes 會等 { $node } 回來，最多 { $seconds } 秒（`tolerationSeconds`）。
lab-waits-for-exit = kubelet 會等 { $name } 結束，最多 { $seconds } 秒（`terminationGracePeriodSeconds`）。
lab-waits-for-disk = 磁碟仍連接在另一個節點上。Kubernetes 要等六分鐘才會強制卸離。
lab-waits-for-lease = 另一台 master 正在等舊 leader 的租約到期（`leader-elect-lease-duration`）。
lab-waits-for-commands = 故障的指令仍在執行。
lab-waits-for-recovery = podlab 正在觀察它是否會自行恢復。
lab-waits-for-more = 這個故障目前沒有造成損害。podlab 正在觀察是否會維持下去。
