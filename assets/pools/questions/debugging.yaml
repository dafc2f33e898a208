# Questions on the KCNA's competency "Debugging". docs/contributing/content.md has their form.

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [crash-loop]
  ask:
    en: A container has just been restarted. Which option of `kubectl logs` shows the output of the run that crashed?
    zh-Hant: 容器剛剛重新啟動。`kubectl logs` 的哪個選項可以看到當機那一次的輸出？
    zh-Hans: 容器刚刚重启。`kubectl logs` 的哪个选项可以看到崩溃那一次的输出？
  right: "`--previous`"
  wrong:
  - "`--follow`"
  - "`--all-containers`"
  - "`--timestamps`"
  because:
    en: Without it you get the log of the present container. The kubelet keeps that of the last one that ended.
    zh-Hant: 不加這個選項，看到的是目前容器的日誌。kubelet 會保留上一個已結束容器的日誌。
    zh-Hans: 不加这个选项，看到的是目前容器的日志。kubelet 会保留上一个已结束容器的日志。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [one-roof]
  topic: kubectl debug
  ask:
    en: A running Pod's image has no shell. How do you get one beside its process, without restarting the Pod?
    zh-Hant: 執行中的 Pod，其映像檔裡沒有 shell。如何在不重新啟動 Pod 的情況下，在它的行程旁邊開一個 shell？
    zh-Hans: 运行中的 Pod，其镜像里没有 shell。如何在不重启 Pod 的情况下，在它的进程旁边开一个 shell？
  right: "`kubectl debug`"
  wrong:
  - "`kubectl exec`"
  - "`kubectl attach`"
  - "`kubectl proxy`"
  because:
    en: "`kubectl debug` adds an ephemeral container with an image of your choice. `exec` can only start programs that the container has."
    zh-Hant: "`kubectl debug` 會加入一個臨時容器，映像檔由你指定。`exec` 只能啟動容器裡已有的程式。"
    zh-Hans: "`kubectl debug` 会加入一个临时容器，镜像由你指定。`exec` 只能启动容器里已有的程序。"

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [probes]
  ask:
    en: A container's readiness probe keeps failing. What does Kubernetes do?
    zh-Hant: 容器的就緒探測持續失敗。Kubernetes 會怎麼做？
    zh-Hans: 容器的 readiness 探针持续失败。Kubernetes 会怎么做？
  right: {en: Services stop sending requests to the Pod., zh-Hant: Service 不再把請求送給這個 Pod。, zh-Hans: Service 不再把请求送给这个 Pod。}
  wrong:
  - {en: The kubelet restarts the container., zh-Hant: kubelet 重新啟動這個容器。, zh-Hans: kubelet 重启这个容器。}
  - {en: The ReplicaSet replaces the Pod., zh-Hant: ReplicaSet 替換這個 Pod。, zh-Hans: ReplicaSet 替换这个 Pod。}
  - {en: The scheduler moves the Pod to another node., zh-Hant: 排程器把 Pod 移到另一個節點。, zh-Hans: 调度器把 Pod 移到另一个节点。}
  because:
    en: Readiness decides about traffic only. It is a failing liveness or startup probe that restarts a container.
    zh-Hant: 就緒探測只決定要不要送流量。存活或啟動探測失敗才會重新啟動容器。
    zh-Hans: readiness 只决定要不要送流量。liveness 或 startup 探针失败才会重启容器。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [oom, sigterm]
  ask:
    en: A container has ended with exit code 137. Which signal does that point to?
    zh-Hant: 容器以結束碼 137 結束。這表示它收到了哪個訊號？
    zh-Hans: 容器以退出码 137 结束。这表示它收到了哪个信号？
  right: SIGKILL
  wrong:
  - SIGTERM
  - SIGSEGV
  - SIGINT
  because:
    en: 137 is 128 plus 9, the number of SIGKILL. It comes from the kernel when memory runs out, or at the end of a grace period. SIGTERM gives 143.
    zh-Hant: 137 是 128 加 9，而 9 是 SIGKILL 的編號。它可能來自記憶體不足時的核心，或是寬限期結束。SIGTERM 則是 143。
    zh-Hans: 137 是 128 加 9，而 9 是 SIGKILL 的编号。它可能来自内存不足时的内核，或是宽限期结束。SIGTERM 则是 143。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [nothing-answers]
  ask:
    en: You want to try a ClusterIP Service from your laptop, without changing anything in the cluster. Which command helps?
    zh-Hant: 你想從筆電測試一個 ClusterIP Service，又不想改動叢集裡的任何東西。該用哪個指令？
    zh-Hans: 你想从笔记本测试一个 ClusterIP Service，又不想改动集群里的任何东西。该用哪个命令？
  right: "`kubectl port-forward`"
  wrong:
  - "`kubectl expose`"
  - "`kubectl attach`"
  - "`kubectl cp`"
  because:
    en: It opens a local port, and carries connections through the API server to one Pod of the Service. `expose` would create another Service.
    zh-Hant: 它會開啟一個本機連接埠，把連線經由 API server 送到 Service 的其中一個 Pod。`expose` 則會再建立一個 Service。
    zh-Hans: 它会开启一个本地端口，把连接经由 API server 送到 Service 的其中一个 Pod。`expose` 则会再创建一个 Service。

- maps: [KCNA/cloud-native-delivery/debugging]
  topic: kubectl logs
  ask:
    en: A program writes its log to `/var/log/app.log`, and `kubectl logs` prints nothing. Why?
    zh-Hant: 程式把日誌寫到 `/var/log/app.log`，而 `kubectl logs` 什麼都沒有顯示。為什麼？
    zh-Hans: 程序把日志写到 `/var/log/app.log`，而 `kubectl logs` 什么都没有显示。为什么？
  right: {en: It shows only standard output and standard error., zh-Hant: 它只顯示標準輸出和標準錯誤。, zh-Hans: 它只显示标准输出和标准错误。}
  wrong:
  - {en: It reads `/var/log` only if that is a volume., zh-Hant: "`/var/log` 是磁碟區時它才會讀取。", zh-Hans: "`/var/log` 是卷时它才会读取。"}
  - {en: It needs a log collector in the cluster., zh-Hant: 它需要叢集裡有日誌收集器。, zh-Hans: 它需要集群里有日志收集器。}
  - {en: It shows a file only after it has been closed., zh-Hant: 程式關閉檔案之後它才會顯示。, zh-Hans: 程序关闭文件之后它才会显示。}
  because:
    en: The runtime records the two output streams of a container, and nothing else. Have the program write there, or let a sidecar print the file.
    zh-Hant: 執行環境只記錄容器的這兩個輸出串流。請讓程式寫到那裡，或由 sidecar 把檔案印出來。
    zh-Hans: 运行时只记录容器的这两个输出流。请让程序写到那里，或由边车把文件打印出来。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [health-check]
  ask:
    en: The liveness probe of every web Pod queries the database. The database is down for five minutes. What happens?
    zh-Hant: 每個 web Pod 的存活探測都會查詢資料庫。資料庫停機了五分鐘。會發生什麼事？
    zh-Hans: 每个 web Pod 的存活探针都会查询数据库。数据库停机了五分钟。会发生什么？
  right: {en: The web containers are restarted again and again., zh-Hant: web 容器一再被重新啟動。, zh-Hans: web 容器一再被重启。}
  wrong:
  - {en: "The web containers run on, but get no requests.", zh-Hant: web 容器繼續執行，但收不到請求。, zh-Hans: web 容器继续运行，但收不到请求。}
  - {en: The web Pods are replaced on other nodes., zh-Hant: web Pod 被其他節點上的 Pod 取代。, zh-Hans: web Pod 被其他节点上的 Pod 替换。}
  - {en: The database's container is restarted., zh-Hant: 資料庫的容器被重新啟動。, zh-Hans: 数据库的容器被重启。}
  because:
    en: A failed liveness probe restarts the probed container in its Pod, whatever the cause was. It should test only what such a restart can repair.
    zh-Hant: 存活探測失敗時，不論原因為何，都會在原來的 Pod 裡重新啟動被探測的容器。所以它只該檢查重新啟動能修好的問題。
    zh-Hans: 存活探针失败时，不论原因是什么，都会在原来的 Pod 里重启被探测的容器。所以它只该检查重启能修好的问题。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [probes]
  ask:
    en: An application needs two minutes to start, and its liveness probe kills it before that. What solves this?
    zh-Hant: 某個應用程式需要兩分鐘才能啟動，但存活探測在那之前就把它終止了。什麼能解決這個問題？
    zh-Hans: 某个应用需要两分钟才能启动，但存活探针在那之前就把它杀死了。什么能解决这个问题？
  right: {en: A startup probe that allows enough time, zh-Hant: 時間充裕的啟動探測, zh-Hans: 时间充裕的启动探针}
  wrong:
  - {en: A readiness probe that allows enough time, zh-Hant: 時間充裕的就緒探測, zh-Hans: 时间充裕的就绪探针}
  - {en: A higher `minReadySeconds`, zh-Hant: 更大的 `minReadySeconds`, zh-Hans: 更大的 `minReadySeconds`}
  - {en: A higher `progressDeadlineSeconds`, zh-Hant: 更大的 `progressDeadlineSeconds`, zh-Hans: 更大的 `progressDeadlineSeconds`}
  because:
    en: Liveness is not checked until the startup probe has succeeded. It does not wait for readiness, and the two fields of a Deployment affect only how it counts progress.
    zh-Hant: 啟動探測成功之前不會檢查存活。存活探測不會等待就緒，而 Deployment 的那兩個欄位只影響它如何計算進度。
    zh-Hans: 启动探针成功之前不会检查存活。存活探针不会等待就绪，而 Deployment 的那两个字段只影响它如何计算进度。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [nothing-answers]
  ask:
    en: A server answers at `localhost:8080` inside its Pod. Other Pods get "connection refused" at the Pod's address and that port. What is the most likely cause?
    zh-Hant: 伺服器在自己的 Pod 裡用 `localhost:8080` 有回應。其他 Pod 連到這個 Pod 位址的同一個連接埠，卻得到「connection refused」。最可能的原因是什麼？
    zh-Hans: 服务器在自己的 Pod 里用 `localhost:8080` 有响应。其他 Pod 连接这个 Pod 地址的同一个端口，却得到“connection refused”。最可能的原因是什么？
  right: {en: It listens only on `127.0.0.1`., zh-Hant: 它只監聽 `127.0.0.1`。, zh-Hans: 它只监听 `127.0.0.1`。}
  wrong:
  - {en: Its `containerPort` is missing., zh-Hant: 它少了 `containerPort`。, zh-Hans: 它缺少 `containerPort`。}
  - {en: No Service selects its Pod., zh-Hant: 沒有 Service 選取它的 Pod。, zh-Hans: 没有 Service 选中它的 Pod。}
  - {en: Its readiness probe is failing., zh-Hant: 它的就緒探測失敗了。, zh-Hans: 它的就绪探针失败了。}
  because:
    en: The loopback address is reachable only within the Pod, so the server has to listen on `0.0.0.0`. A direct connection to a Pod needs no `containerPort`, Service or readiness.
    zh-Hant: 回送位址只有 Pod 內部連得到，所以伺服器必須監聽 `0.0.0.0`。直接連到 Pod 不需要 `containerPort` 或 Service，也不需要就緒。
    zh-Hans: 回环地址只有 Pod 内部能访问，所以服务器必须监听 `0.0.0.0`。直接连接 Pod 不需要 `containerPort` 或 Service，也不需要就绪。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [pod-life]
  ask:
    en: A Pod has shown `Init:0/1` for ten minutes. What does that tell you?
    zh-Hant: 某個 Pod 顯示 `Init:0/1` 已經十分鐘了。這代表什麼？
    zh-Hans: 某个 Pod 显示 `Init:0/1` 已经十分钟了。这说明什么？
  right: {en: Its init container has not finished., zh-Hant: 它的 init 容器還沒完成。, zh-Hans: 它的 Init 容器还没完成。}
  wrong:
  - {en: Its application is still starting up., zh-Hant: 它的應用程式還在啟動。, zh-Hans: 它的应用还在启动。}
  - {en: Its startup probe has not passed., zh-Hant: 它的啟動探測還沒通過。, zh-Hans: 它的启动探针还没通过。}
  - {en: It has not been given a node., zh-Hant: 它還沒被分配到節點。, zh-Hans: 它还没被分配到节点。}
  because:
    en: The numbers count completed init containers, so the application has not been started yet. Look at the Pod's events, and at that container's log with `kubectl logs -c`.
    zh-Hant: 這組數字計算的是已完成的 init 容器，所以應用程式根本還沒啟動。請查看 Pod 的事件，並用 `kubectl logs -c` 查看那個容器的日誌。
    zh-Hans: 这组数字统计的是已完成的 Init 容器，所以应用根本还没启动。请查看 Pod 的事件，并用 `kubectl logs -c` 查看那个容器的日志。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [crash-loop]
  ask:
    en: A container runs `sh -c` with a command, and ends at once with exit code 127. What does that point to?
    zh-Hant: 容器用 `sh -c` 執行一個命令，立刻以結束碼 127 結束。這指向什麼問題？
    zh-Hans: 容器用 `sh -c` 执行一个命令，立刻以退出码 127 退出。这指向什么问题？
  right: {en: The command was not found., zh-Hant: 找不到這個命令。, zh-Hans: 找不到这个命令。}
  wrong:
  - {en: The command was not executable., zh-Hant: 這個命令沒有執行權限。, zh-Hans: 这个命令没有执行权限。}
  - {en: The memory limit was exceeded., zh-Hant: 超過了記憶體限制。, zh-Hans: 超过了内存限制。}
  - {en: The image could not be pulled., zh-Hant: 無法拉取映像檔。, zh-Hans: 无法拉取镜像。}
  because:
    en: A shell exits with 127 when it cannot find a command, and with 126 when it cannot execute one. A kill for memory gives 137.
    zh-Hant: shell 找不到命令時以 127 結束，無法執行命令時以 126 結束。因記憶體而被終止則是 137。
    zh-Hans: shell 找不到命令时以 127 退出，无法执行命令时以 126 退出。因内存而被杀死则是 137。

- maps: [KCNA/cloud-native-delivery/debugging]
  topic: Event
  ask:
    en: A Pod's container was restarted last night, but `kubectl describe pod` lists no events this morning. Why?
    zh-Hant: 某個 Pod 的容器昨晚重新啟動過，但今天早上 `kubectl describe pod` 沒有列出任何事件。為什麼？
    zh-Hans: 某个 Pod 的容器昨晚重启过，但今天早上 `kubectl describe pod` 没有列出任何事件。为什么？
  right: {en: "Events expire, by default after an hour.", zh-Hant: 事件會過期，預設是一小時。, zh-Hans: 事件会过期，默认是一小时。}
  wrong:
  - {en: Events are cleared when a Pod becomes ready., zh-Hant: Pod 就緒時事件會被清除。, zh-Hans: Pod 就绪时事件会被清除。}
  - {en: Events are recorded only with auditing on., zh-Hant: 開啟稽核才會記錄事件。, zh-Hans: 开启审计才会记录事件。}
  - {en: Events of restarts belong to the Deployment., zh-Hant: 重新啟動的事件屬於 Deployment。, zh-Hans: 重启的事件属于 Deployment。}
  because:
    en: Events are short-lived objects and not a history. The container's `Last State` still shows how its previous run ended.
    zh-Hant: 事件是短暫存在的物件，不是歷史紀錄。容器的 `Last State` 仍會顯示上一次是怎麼結束的。
    zh-Hans: 事件是短暂存在的对象，不是历史记录。容器的 `Last State` 仍会显示上一次是怎么结束的。

- maps: [KCNA/cloud-native-delivery/debugging]
  topic: logs
  ask:
    en: A rollout replaced a Pod yesterday. Where can you read the old Pod's log today?
    zh-Hant: 昨天的更版替換了某個 Pod。今天要去哪裡讀舊 Pod 的日誌？
    zh-Hans: 昨天的上线替换了某个 Pod。今天要去哪里读旧 Pod 的日志？
  right: {en: "In a log store, if a collector sent it there", zh-Hant: 日誌儲存系統，前提是有收集器送過去, zh-Hans: 日志存储系统，前提是有收集器发过去}
  wrong:
  - {en: In `kubectl logs --previous` of the new Pod, zh-Hant: 新 Pod 的 `kubectl logs --previous`, zh-Hans: 新 Pod 的 `kubectl logs --previous`}
  - {en: "In etcd, if it has not been compacted", zh-Hant: etcd，前提是還沒被壓縮, zh-Hans: etcd，前提是还没被压缩}
  - {en: "In the old ReplicaSet, if it has been kept", zh-Hant: 舊的 ReplicaSet，前提是它還留著, zh-Hans: 旧的 ReplicaSet，前提是它还留着}
  because:
    en: Logs are files on the node, and are removed with their Pod. `--previous` shows an earlier container of the same Pod, not an earlier Pod.
    zh-Hant: 日誌是節點上的檔案，會隨 Pod 一起移除。`--previous` 顯示的是同一個 Pod 的前一個容器，不是前一個 Pod。
    zh-Hans: 日志是节点上的文件，会随 Pod 一起删除。`--previous` 显示的是同一个 Pod 的上一个容器，不是上一个 Pod。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [nothing-answers]
  ask:
    en: "`kubectl port-forward service/web 8080:80` gives you the right page. What has that shown?"
    zh-Hant: 透過 `kubectl port-forward service/web 8080:80` 看到了正確的頁面。這證明了什麼？
    zh-Hans: 通过 `kubectl port-forward service/web 8080:80` 看到了正确的页面。这证明了什么？
  right: {en: One Pod of the Service answers., zh-Hant: Service 的其中一個 Pod 有回應。, zh-Hans: Service 的其中一个 Pod 有响应。}
  wrong:
  - {en: All Pods of the Service answer., zh-Hant: Service 的所有 Pod 都有回應。, zh-Hans: Service 的所有 Pod 都有响应。}
  - {en: The Service's cluster IP works., zh-Hant: Service 的叢集 IP 可以使用。, zh-Hans: Service 的集群 IP 可以使用。}
  - {en: NetworkPolicies let clients through., zh-Hant: NetworkPolicy 會放行用戶端。, zh-Hans: NetworkPolicy 会放行客户端。}
  because:
    en: kubectl uses the Service only to pick one Pod, and tunnels to it through the API server and the kubelet. The cluster IP and the network between Pods are not tested.
    zh-Hant: kubectl 只是用 Service 挑出一個 Pod，再經由 API server 和 kubelet 建立通道。叢集 IP 和 Pod 之間的網路都沒有被測試到。
    zh-Hans: kubectl 只是用 Service 挑出一个 Pod，再经由 API server 和 kubelet 建立隧道。集群 IP 和 Pod 之间的网络都没有被测试到。

- maps: [KCNA/cloud-native-delivery/debugging]
  topic: dry-run
  ask:
    en: A Pod's manifest passes `kubectl apply --dry-run=server`. What do you know from that?
    zh-Hant: 某個 Pod 的清單檔案通過了 `kubectl apply --dry-run=server`。由此可以知道什麼？
    zh-Hans: 某个 Pod 的清单通过了 `kubectl apply --dry-run=server`。由此可以知道什么？
  right: {en: Validation and admission accept it., zh-Hant: 驗證和准入都接受它。, zh-Hans: 校验和准入都接受它。}
  wrong:
  - {en: Its image exists and can be pulled., zh-Hant: 它的映像檔存在而且拉取得到。, zh-Hans: 它的镜像存在而且能拉取。}
  - {en: A node has room for its requests., zh-Hant: 有節點容得下它的請求。, zh-Hans: 有节点容得下它的请求。}
  - {en: The ConfigMaps that it mounts exist., zh-Hant: 它掛載的 ConfigMap 都存在。, zh-Hans: 它挂载的 ConfigMap 都存在。}
  because:
    en: The API server handles the request as usual, but stores nothing. The scheduler and the kubelet never see the Pod, so their problems do not show.
    zh-Hant: API server 照常處理請求，只是不儲存。排程器和 kubelet 都看不到這個 Pod，所以它們那邊的問題不會顯現。
    zh-Hans: API server 照常处理请求，只是不存储。调度器和 kubelet 都看不到这个 Pod，所以它们那边的问题不会显现。

- maps: [KCNA/cloud-native-delivery/debugging]
  topic: all-pods
  ask:
    en: A Deployment has three Pods. Whose output does `kubectl logs deployment/web` show?
    zh-Hant: 某個 Deployment 有三個 Pod。`kubectl logs deployment/web` 顯示的是誰的輸出？
    zh-Hans: 某个 Deployment 有三个 Pod。`kubectl logs deployment/web` 显示的是谁的输出？
  right: {en: That of one of the Pods, zh-Hant: 其中一個 Pod 的, zh-Hans: 其中一个 Pod 的}
  wrong:
  - {en: "That of all Pods, merged by time", zh-Hant: 所有 Pod 的，依時間合併, zh-Hans: 所有 Pod 的，按时间合并}
  - {en: That of the Pods with errors, zh-Hant: 有錯誤的那些 Pod 的, zh-Hans: 有错误的那些 Pod 的}
  - {en: That of the Deployment controller, zh-Hant: Deployment 控制器的, zh-Hans: Deployment 控制器的}
  because:
    en: kubectl picks one Pod, so an error in another is easy to miss. `--all-pods` or a label selector shows all of them.
    zh-Hant: kubectl 只挑一個 Pod，所以很容易漏掉其他 Pod 的錯誤。用 `--all-pods` 或標籤選擇器才會全部顯示。
    zh-Hans: kubectl 只挑一个 Pod，所以很容易漏掉其他 Pod 的错误。用 `--all-pods` 或标签选择器才会全部显示。

- maps: [KCNA/cloud-native-delivery/debugging]
  review: [zero-lost]
  ask:
    en: A server exits as soon as it gets SIGTERM, after finishing its open requests. Each rollout still causes a few refused connections. Why?
    zh-Hant: 伺服器收到 SIGTERM 後，處理完手上的請求就立刻結束。每次更版仍有少數連線被拒絕。為什麼？
    zh-Hans: 服务器收到 SIGTERM 后，处理完手上的请求就立刻退出。每次上线仍有少数连接被拒绝。为什么？
  right: {en: Nodes still route to the Pod for a moment after the signal., zh-Hant: 送出訊號後，節點還會短暫把流量送往這個 Pod。, zh-Hans: 发出信号后，节点还会短暂把流量发往这个 Pod。}
  wrong:
  - {en: The Service gets a new cluster IP with each rollout., zh-Hant: 每次更版，Service 都會得到新的叢集 IP。, zh-Hans: 每次上线，Service 都会得到新的集群 IP。}
  - {en: The Pod gets traffic until its liveness probe fails., zh-Hant: Pod 會持續收到流量，直到存活探測失敗為止。, zh-Hans: Pod 会持续收到流量，直到存活探针失败为止。}
  - {en: The default grace period is too short for the server., zh-Hant: 預設的寬限期對這個伺服器來說太短。, zh-Hans: 默认的宽限期对这个服务器来说太短。}
  because:
    en: Stopping the container and removing its endpoint happen in parallel. A short `preStop` sleep keeps the server answering until every node knows.
    zh-Hant: 停止容器和移除端點是同時進行的。在 `preStop` 短暫等待，可以讓伺服器持續回應，直到每個節點都不再送來請求。
    zh-Hans: 停止容器和移除端点是同时进行的。在 `preStop` 中短暂等待，可以让服务器持续响应，直到每个节点都不再发来请求。
