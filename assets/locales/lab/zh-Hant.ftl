# The lines of a recording. `Fact` in src/learning/lab/recording/fact.rs lists their values.
# Most follow the name of their object, which may stand for several, as "3 Pods of web" does.

lab-stop-signal = { $signal ->
    [SIGTERM] SIGTERM
    *[other] { $signal }（映像檔的 `STOPSIGNAL`）
    }
lab-in = { $container ->
    [Only] {""}
    *[other] 的容器 { $container }{" "}
    }

lab-command = 你執行了 `{ $command }`。
lab-scenario-command = 情境執行了 `{ $command }`。
lab-fault = `fault { $fault } { $target }` 生效了。
lab-repaired = 開始用 `{ $command }` 修復。
lab-command-failed = `{ $command }` 失敗了：{ $error }
lab-script-failed = 一個指令失敗了：{ $error }
lab-command-error = 有一個指令失敗：{ $error }
lab-was-off = { $node } 沒有電。
lab-were-off = 這些機器沒有電：{ $nodes }。
lab-was-cut-off = { $node } 的網路已中斷。
lab-more-workloads = 另有 { $count } 個工作負載、Service 和 PVC 的記錄被省略。
lab-root-field = 原因是 { $object } 中的 `{ $path }: { $value }`。
lab-request-from-limit = manifest 沒有設定 request，所以 Kubernetes 從 limit 複製了它：{ $object } 中的 `{ $path }: { $value }`。

lab-power-off = 斷電了。
lab-power-on = 恢復供電。
lab-cut-off = 的網路中斷了。
lab-reconnected = 的網路恢復了。
lab-name-server-stopped = 上有叢集 DNS 的 Pod，所以名稱查詢可能逾時。
lab-node-not-ready = 已有 { $seconds } 秒沒有心跳，被標為 NotReady（`node-monitor-grace-period`）。
lab-node-not-ready-late = 在最後一次心跳的 { $age } 秒後被標為 NotReady。等待時間是 { $seconds } 秒（`node-monitor-grace-period`），但接手的 controller manager 會重新開始計時。
lab-node-reports-not-ready = 回報 NotReady。
lab-node-ready = 恢復 Ready。
lab-node-pressure = 回報 { $condition }。
lab-cordoned = 被封鎖，不再接收新的 Pod。

lab-recreates = 先停止所有舊的 Pod，才建立新的（`strategy: Recreate`）。
lab-not-created = 無法建立新的 Pod：{ $message }
lab-all-ready = 的 { $count } 個副本全部就緒。
lab-job-failed = 失敗了：{ $message }
lab-rescaled = 被自動擴縮器調整：{ $message }
lab-no-metrics = 的自動擴縮器拿不到指標，所以 Pod 數量不變（`FailedGetResourceMetric`）。

lab-stopped-unnoticed = 停止了，但 Kubernetes 還不知道。
lab-runs-cut-off = 仍在執行，但其他機器都連不到。
lab-budget-blocks = 無法被驅逐，否則會違反中斷預算 { $budget }。
lab-toleration-over = 已容忍了 { $seconds } 秒，現在被驅逐（`tolerationSeconds`）。
lab-stays-terminating = 會一直停在 Terminating，因為節點無法確認它已停止，而 StatefulSet 在那之前不會建立另一個 Pod。
lab-still-runs = 仍繼續執行，因為沒辦法通知 kubelet。
lab-taint-evicts = 被節點上的污點驅逐。
lab-evicted = 被驅逐。
lab-preempted = 被優先順序更高的 Pod 搶佔。
lab-ended-by-kubelet = 被 kubelet 以 { $reason } 為由結束：{ $message }
lab-not-replaced = 消失了。它沒有控制器，所以不會被替換。
lab-withdrawn = 被刪除，從未執行過。
lab-unschedulable = 停在 Pending：{ $message }
lab-ready = { $is_unprobed ->
    [yes] 在 { $node } 上啟動。沒有就緒探測，所以立刻算是就緒。
    *[other] 在 { $node } 上就緒。
    }
lab-ready-again = 再次就緒。
lab-completed = 完成了。
lab-not-ready = 沒通過就緒探測，所以未就緒。
lab-pull-failed = 無法拉取 { $image }（ErrImagePull）。
lab-pull-back-off = 每次重試前都等得更久（ImagePullBackOff）。
lab-cannot-start = 無法啟動：{ $message }
lab-crashed = 的容器結束了，結束碼是 { $code }。
lab-struck = 的容器被 { $signal } 終止（結束碼 { $code }）。
lab-out-of-memory = 的容器因記憶體用量被終止（OOMKilled，結束碼 { $code }）。
lab-restarted = 的容器被 kubelet 重新啟動。
lab-crash-back-off = 每次重新啟動前都等得更久（CrashLoopBackOff）。
lab-data-in-pod = { $has_claim ->
    [yes] 的資料在 { $folder }，不在 PVC 上，所以會跟著消失。
    *[other] 沒有掛載 PVC，所以資料會跟著消失。
    }
lab-empty-dir-gone = 被移除，emptyDir { $volumes } 的內容也一併消失。
lab-data-left-on-node = 的資料留在 { $node } 上，因為 hostPath { $path } 不會跟著 Pod 移到另一個節點。

lab-probe-failed = 的 { $probe } 探測失敗太多次，所以 kubelet 停止容器（`failureThreshold`）。
lab-pre-stop = 在收到任何訊號之前先執行 preStop hook。
lab-hook-failed = 的 preStop 失敗（FailedPreStopHook：{ $error }），kubelet 不再等它。
lab-hook-variable = 的 preStop 裡有 `$({ $variable })`，Kubernetes 不會在那裡展開它。
lab-hook-lacks-shell = 的映像檔沒有 shell，也沒有 `sleep`。使用 `sleep` 動作的 hook 兩者都不需要。
lab-hook-cut-short = 的 hook 用完了 { $seconds } 秒的寬限期，kubelet 不再等它。
lab-signalled = { lab-in }收到 { lab-stop-signal }。
lab-exited-at-once = { lab-in }收到 { lab-stop-signal }，立刻結束，結束碼是 { $code }。
lab-signal-lost = { $is_assumed ->
    [yes] { lab-in }收到 { lab-stop-signal }，podlab 假設它沒有處理常式。
    *[other] { lab-in }不理會 { lab-stop-signal }：`{ $command }` 是 PID 1，而且沒有處理常式。
    }
lab-signal-ignored = { lab-in }收到 { lab-stop-signal }，但已要求忽略它。
lab-signal-waits = { lab-in }收到 { lab-stop-signal }。shell 要等 `{ $command }` 結束才會處理。
lab-killed = { lab-in }在 { $seconds } 秒的寬限期過後收到 SIGKILL（`terminationGracePeriodSeconds`），結束碼是 { $code }。
lab-exited = { lab-in }結束了，結束碼是 { $code }。
lab-left-first = 的 { $container } 失敗時，{ $first } 已先停止。sidecar 則會最後才停止。
lab-logged = 在日誌寫下 `{ $line }`。
lab-last-words = 的日誌停在 `{ $line }`。

lab-no-endpoints = { $is_by_selector ->
    [yes] 的選擇器選不到任何 Pod。
    *[other] 沒有任何就緒的 Pod 了。
    }
lab-fewer-endpoints = 還剩 { $count } 個就緒的 Pod。
lab-endpoints-back = 現在有就緒的 Pod 了。
lab-not-provisioned = 停在 Pending：{ $message }
lab-claim-bound = 已綁定到磁碟區。
lab-claim-full = 滿了。
lab-claim-has-room = 又有空間了。
lab-claim-protected = 在 Pod 使用期間會停在 Terminating（`kubernetes.io/pvc-protection`）。
lab-volume-deleted = 原本的磁碟區連同所有資料被刪除（`persistentVolumeReclaimPolicy: Delete`）。
lab-volume-retained = 原本的磁碟區變成 Released，資料保留（`persistentVolumeReclaimPolicy: Retain`）。
lab-requests-fail = { $how ->
    [refused] 開始被拒絕。
    [reset] 在收到回應前被切斷。
    [timeout] 開始逾時。
    [name] 因為無法解析名稱而開始失敗。
    [error] 開始收到錯誤頁面。
    *[other] 開始失敗。
    }
lab-address-was-cached = 來自一個會快取位址 { $seconds } 秒的用戶端。
lab-served-again = { $is_after_timeout ->
    [yes] 在先前的最後一個逾時之後，全部恢復正常。
    *[other] 全部恢復正常。
    }

lab-misrouted = 有就緒的 Pod，但新的 port 設定通不到它們（`targetPort`）。
lab-silent = 有就緒的 Pod，但它們不接受連線。
lab-answers-again = 再次接受連線。
lab-keeps-claim = 因為節點無法確認它已停止而停在 Terminating，所以仍佔用著 PVC。
lab-placed-in-vain = 被排到沒有電的 { $node } 上，無法啟動。
lab-killed-late = 多得到一點時間，因為 kubelet 在訊號和 SIGKILL 之間至少會留 2 秒。
lab-marker-lost = 存有 podlab 的一筆測試記錄，資料庫恢復回應後它已經不見了。
lab-marker-kept = 仍然有 podlab 先前存入的測試記錄。
lab-requests-slow = 需要 { $millis } 毫秒，原本只要 { $usual } 毫秒。
lab-fast-again = 恢復原本的速度。
lab-node-joins = 加入叢集。
lab-new-node-ready = 已 Ready，可以接收 Pod。
lab-no-quorum = 的 { $voters } 個成員只剩 { $connected } 個，而它需要 { $quorum } 個。
lab-quorum-holds = 的 { $voters } 個成員還有 { $connected } 個，仍然過半。
lab-no-etcd-leader = 沒有 leader，所有變更都必須等待。
lab-etcd-leader = 選出 { $node } 作為 leader（`election-timeout`）。
lab-steps-down = 在 { $node } 上的成員仍在執行，但連不到多數，所以它放棄領導。
lab-etcd-full = 發出 NOSPACE 警報並拒絕所有寫入（`quota-backend-bytes`）。
lab-certificates-expired = 的憑證已過期，用戶端不再信任它。
lab-no-api-server = 在每台 master 上都沒有回應。
lab-api-tried = { $can_read ->
    [yes] 的測試寫入失敗，但測試讀取成功。
    *[other] 的測試讀取和測試寫入都失敗。
    }
lab-api-back = 又可以接受變更了。
lab-no-scheduler = 沒有 leader，新的 Pod 會停在 Pending。
lab-no-manager = 沒有 leader，失去的 Pod 不會被替換。
lab-takes-lease = 在 { $node } 上接手租約（`leader-elect-lease-duration`）。

lab-waits-for-heartbeat = 節點控制器會等 { $node } 的心跳 { $seconds } 秒（`node-monitor-grace-period`）。
lab-waits-for-node = Kubernetes 會等 { $node } 回來，最多 { $seconds } 秒（`tolerationSeconds`）。
lab-waits-for-exit = kubelet 會等 { $name } 結束，最多 { $seconds } 秒（`terminationGracePeriodSeconds`）。
lab-waits-for-disk = 磁碟仍連接在另一個節點上。Kubernetes 要等六分鐘才會強制卸離。
lab-waits-for-lease = 另一台 master 正在等舊 leader 的租約到期（`leader-elect-lease-duration`）。
lab-waits-for-commands = 故障的指令仍在執行。
lab-waits-for-repair = podlab 正在等待修復。
lab-waits-for-recovery = podlab 正在觀察它是否會自行恢復。
lab-waits-for-more = 這個故障目前沒有造成損害。podlab 正在觀察是否會維持下去。
