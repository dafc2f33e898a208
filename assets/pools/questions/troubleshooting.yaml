# Questions on the KCNA's competency "Troubleshooting". docs/contributing/content.md has their form.

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [crash-loop]
  ask:
    en: What does `CrashLoopBackOff` say about a container?
    zh-Hant: "`CrashLoopBackOff` 表示容器處於什麼狀況？"
    zh-Hans: "`CrashLoopBackOff` 表示容器处于什么状况？"
  right: {en: "It keeps exiting, and waits for its next start.", zh-Hant: 它一再結束，正在等待下一次啟動。, zh-Hans: 它一再结束，正在等待下一次启动。}
  wrong:
  - {en: Its image could not be pulled several times., zh-Hant: 它的映像檔多次拉取失敗。, zh-Hans: 它的镜像多次拉取失败。}
  - {en: It keeps being moved from node to node., zh-Hant: 它一再被移到別的節點。, zh-Hans: 它一再被移到别的节点。}
  - {en: "It has failed too often, and was given up.", zh-Hant: 它失敗太多次，已經被放棄。, zh-Hans: 它失败太多次，已经被放弃。}
  because:
    en: The kubelet starts it again and again on the same node, and waits longer each time, by default up to five minutes.
    zh-Hant: kubelet 在同一個節點上一再啟動它，每次等得更久，預設最長五分鐘。
    zh-Hans: kubelet 在同一个节点上一再启动它，每次等得更久，默认最长五分钟。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [pending-cpu]
  ask:
    en: A Pod is `Pending` and has no node. Where do you find the reason?
    zh-Hant: Pod 處於 `Pending`，而且沒有節點。到哪裡找原因？
    zh-Hans: Pod 处于 `Pending`，而且没有节点。到哪里找原因？
  right: {en: In the events of `kubectl describe pod`, zh-Hant: "`kubectl describe pod` 的事件", zh-Hans: "`kubectl describe pod` 的事件"}
  wrong:
  - {en: In the output of `kubectl logs`, zh-Hant: "`kubectl logs` 的輸出", zh-Hans: "`kubectl logs` 的输出"}
  - {en: In the output of `kubectl top pod`, zh-Hant: "`kubectl top pod` 的輸出", zh-Hans: "`kubectl top pod` 的输出"}
  - {en: In the journal of a worker's kubelet, zh-Hant: 工作節點上 kubelet 的日誌, zh-Hans: 工作节点上 kubelet 的日志}
  because:
    en: The scheduler reports `FailedScheduling`, with the reason for each group of nodes. No container has run yet, and no kubelet knows the Pod.
    zh-Hant: 排程器會回報 `FailedScheduling`，並列出各組節點不合適的原因。這時還沒有容器執行過，也沒有 kubelet 知道這個 Pod。
    zh-Hans: 调度器会报告 `FailedScheduling`，并列出各组节点不合适的原因。这时还没有容器运行过，也没有 kubelet 知道这个 Pod。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [nothing-answers]
  ask:
    en: A Service has no endpoints, although the application's Pods are ready. What is the most likely cause?
    zh-Hant: 應用程式的 Pod 都已就緒，Service 卻沒有端點。最可能的原因是什麼？
    zh-Hans: 应用程序的 Pod 都已就绪，Service 却没有端点。最可能的原因是什么？
  right: {en: Its selector does not match their labels., zh-Hant: 它的選擇器和 Pod 的標籤不符。, zh-Hans: 它的选择器和 Pod 的标签不符。}
  wrong:
  - {en: A NetworkPolicy blocks their traffic., zh-Hant: NetworkPolicy 擋住了它們的流量。, zh-Hans: NetworkPolicy 挡住了它们的流量。}
  - {en: CoreDNS has no running replica., zh-Hant: CoreDNS 沒有執行中的副本。, zh-Hans: CoreDNS 没有运行中的副本。}
  - {en: kube-proxy has stopped on their node., zh-Hant: 它們所在節點的 kube-proxy 停止了。, zh-Hans: 它们所在节点的 kube-proxy 停止了。}
  because:
    en: Endpoints follow from the selector and the Pods alone. The other faults break connections, but leave the list of endpoints as it is.
    zh-Hant: 端點只取決於選擇器和 Pod。其他幾種故障會讓連線失敗，但不會改變端點清單。
    zh-Hans: 端点只取决于选择器和 Pod。其他几种故障会让连接失败，但不会改变端点列表。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [worker-dies]
  ask:
    en: All conditions that a node's kubelet reports have turned `Unknown`. What does that mean?
    zh-Hant: 節點上由 kubelet 回報的所有 condition 都變成了 `Unknown`。這表示什麼？
    zh-Hans: 节点上由 kubelet 报告的所有 condition 都变成了 `Unknown`。这表示什么？
  right: {en: The control plane no longer hears from the kubelet., zh-Hant: 控制平面收不到 kubelet 的訊息了。, zh-Hans: 控制平面收不到 kubelet 的消息了。}
  wrong:
  - {en: An administrator has cordoned the node for maintenance., zh-Hant: 管理員為了維護，讓這個節點停止排程了。, zh-Hans: 管理员为了维护，让这个节点停止调度了。}
  - {en: The node has run out of memory or disk space., zh-Hant: 節點的記憶體或磁碟空間用完了。, zh-Hans: 节点的内存或磁盘空间用完了。}
  - {en: All containers on the node have been stopped., zh-Hant: 節點上的所有容器都被停止了。, zh-Hans: 节点上的所有容器都被停止了。}
  because:
    en: The node controller sets `Unknown` when the heartbeats stop. The machine may be off, or only cut off, with its containers still running.
    zh-Hant: 心跳停止時，節點控制器會設定 `Unknown`。機器可能關機了，也可能只是斷線，容器仍在執行。
    zh-Hans: 心跳停止时，节点控制器会设置 `Unknown`。机器可能关机了，也可能只是断网，容器仍在运行。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [image-pull]
  ask:
    en: A Pod is in `ImagePullBackOff`, and its events say that the registry wants credentials. You can pull the image on your laptop. What does the Pod need?
    zh-Hant: 某個 Pod 處於 `ImagePullBackOff`，事件顯示倉庫要求登入資訊。你在筆電上拉得到這個映像檔。Pod 需要什麼？
    zh-Hans: 某个 Pod 处于 `ImagePullBackOff`，事件显示仓库要求凭据。你在自己的电脑上能拉取这个镜像。Pod 需要什么？
  right: {en: A Secret that is named in `imagePullSecrets`, zh-Hant: 在 `imagePullSecrets` 指名的 Secret, zh-Hans: 在 `imagePullSecrets` 中指定的 Secret}
  wrong:
  - {en: A Secret that is mounted into its container, zh-Hant: 掛載到容器裡的 Secret, zh-Hans: 挂载到容器里的 Secret}
  - {en: A `docker login` where kubectl runs, zh-Hant: 在執行 kubectl 的機器上 `docker login`, zh-Hans: 在运行 kubectl 的机器上 `docker login`}
  - {en: A Role that allows it to get images, zh-Hant: 允許它取得映像檔的 Role, zh-Hans: 允许它获取镜像的 Role}
  because:
    en: The node pulls the image before the container exists, and knows nothing of your login. The kubelet takes the credentials from the Pod's `imagePullSecrets`.
    zh-Hant: 節點在容器存在之前就要拉取映像檔，也不知道你登入過。kubelet 會從 Pod 的 `imagePullSecrets` 取得登入資訊。
    zh-Hans: 节点在容器存在之前就要拉取镜像，也不知道你登录过。kubelet 会从 Pod 的 `imagePullSecrets` 获取凭据。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [config]
  ask:
    en: A Pod shows `CreateContainerConfigError`. Which of these causes that?
    zh-Hant: 某個 Pod 顯示 `CreateContainerConfigError`。下列哪一項會造成這個錯誤？
    zh-Hans: 某个 Pod 显示 `CreateContainerConfigError`。下列哪一项会造成这个错误？
  right: {en: A variable refers to a missing key of a Secret., zh-Hant: 環境變數引用了 Secret 裡不存在的鍵。, zh-Hans: 环境变量引用了 Secret 里不存在的键。}
  wrong:
  - {en: The program cannot parse its configuration file., zh-Hant: 程式無法解析自己的設定檔。, zh-Hans: 程序无法解析自己的配置文件。}
  - {en: The manifest has a field with a misspelt name., zh-Hant: 清單檔案裡有欄位名稱拼錯了。, zh-Hans: 清单里有字段名拼错了。}
  - {en: The image's tag does not exist in the registry., zh-Hant: 倉庫裡沒有這個映像檔標籤。, zh-Hans: 仓库里没有这个镜像标签。}
  because:
    en: The kubelet could not put together the container's settings, so the program has never run and has no log. The Pod's events name what is missing.
    zh-Hant: kubelet 無法備齊容器的設定，所以程式從未執行，也沒有日誌。Pod 的事件會指出少了什麼。
    zh-Hans: kubelet 无法备齐容器的配置，所以程序从未运行，也没有日志。Pod 的事件会指出缺了什么。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [forbidden, new-user]
  ask:
    en: "kubectl answers `Forbidden: User \"ana\" cannot list resource \"pods\"`. What is wrong?"
    zh-Hant: "kubectl 回應 `Forbidden: User \"ana\" cannot list resource \"pods\"`。問題出在哪裡？"
    zh-Hans: "kubectl 返回 `Forbidden: User \"ana\" cannot list resource \"pods\"`。问题出在哪里？"
  right: {en: "She is recognized, but lacks the permission.", zh-Hant: 她的身分已確認，但沒有權限。, zh-Hans: 她的身份已确认，但没有权限。}
  wrong:
  - {en: Her certificate or token has expired., zh-Hant: 她的憑證或權杖過期了。, zh-Hans: 她的证书或令牌过期了。}
  - {en: Her user has not been created in the cluster., zh-Hant: 叢集裡還沒有建立她的使用者。, zh-Hans: 集群里还没有创建她的用户。}
  - {en: A NetworkPolicy blocks her request., zh-Hant: NetworkPolicy 擋住了她的請求。, zh-Hans: NetworkPolicy 拦住了她的请求。}
  because:
    en: The message names her, so authentication has worked and authorization has failed. Credentials that the server does not accept give `Unauthorized` instead.
    zh-Hant: 訊息裡有她的名字，表示身分驗證成功，失敗的是授權。如果伺服器不接受登入資訊，得到的會是 `Unauthorized`。
    zh-Hans: 消息里有她的名字，说明身份认证成功，失败的是鉴权。如果服务器不接受凭据，得到的会是 `Unauthorized`。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [bare-machines]
  ask:
    en: On a new machine, kubectl says that the connection to `localhost:8080` was refused. What is the most likely cause?
    zh-Hant: 在一台新機器上，kubectl 說連到 `localhost:8080` 的連線被拒絕。最可能的原因是什麼？
    zh-Hans: 在一台新机器上，kubectl 说到 `localhost:8080` 的连接被拒绝。最可能的原因是什么？
  right: {en: kubectl has found no kubeconfig., zh-Hant: kubectl 找不到 kubeconfig。, zh-Hans: kubectl 找不到 kubeconfig。}
  wrong:
  - {en: The cluster's API server has crashed., zh-Hant: 叢集的 API server 當掉了。, zh-Hans: 集群的 API server 崩溃了。}
  - {en: A firewall blocks port 8080., zh-Hant: 防火牆擋住了 8080 連接埠。, zh-Hans: 防火墙拦住了 8080 端口。}
  - {en: The user has no RoleBinding., zh-Hant: 使用者沒有 RoleBinding。, zh-Hans: 用户没有 RoleBinding。}
  because:
    en: "`localhost:8080` is the address that kubectl falls back to without a configuration. With a kubeconfig, the message would name the cluster's real address."
    zh-Hant: "`localhost:8080` 是 kubectl 沒有設定時使用的位址。如果有 kubeconfig，訊息裡會是叢集真正的位址。"
    zh-Hans: "`localhost:8080` 是 kubectl 没有配置时使用的地址。如果有 kubeconfig，消息里会是集群真正的地址。"

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [api-down]
  ask:
    en: The only API server of a kubeadm cluster keeps crashing. How do you read its log?
    zh-Hant: kubeadm 叢集唯一的 API server 不斷當掉。要怎麼讀它的日誌？
    zh-Hans: kubeadm 集群唯一的 API server 不断崩溃。要怎么读它的日志？
  right: {en: With `crictl logs` on its node, zh-Hant: 在它的節點上用 `crictl logs`, zh-Hans: 在它的节点上用 `crictl logs`}
  wrong:
  - {en: With `kubectl logs` on its node, zh-Hant: 在它的節點上用 `kubectl logs`, zh-Hans: 在它的节点上用 `kubectl logs`}
  - {en: With `journalctl -u kube-apiserver`, zh-Hant: 用 `journalctl -u kube-apiserver`, zh-Hans: 用 `journalctl -u kube-apiserver`}
  - {en: With `etcdctl get` on its node, zh-Hant: 在它的節點上用 `etcdctl get`, zh-Hans: 在它的节点上用 `etcdctl get`}
  because:
    en: kubectl needs the API server, wherever you run it. kubeadm runs the server as a static Pod and not as a systemd unit, so you ask the container runtime.
    zh-Hant: 不論在哪裡執行，kubectl 都需要 API server。kubeadm 以靜態 Pod 而不是 systemd 單元執行它，所以要問容器執行環境。
    zh-Hans: 不论在哪里运行，kubectl 都需要 API server。kubeadm 以静态 Pod 而不是 systemd 单元运行它，所以要问容器运行时。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [lock-the-network]
  ask:
    en: A new egress policy lets a Pod connect only to the database. It reaches the database by address, but no longer by name. What is missing?
    zh-Hant: 新的 egress 政策只允許某個 Pod 連到資料庫。它用位址連得到，用名稱卻連不到了。少了什麼？
    zh-Hans: 新的出站策略只允许某个 Pod 连接数据库。它用地址能连上，用名称却连不上了。缺了什么？
  right: {en: An egress rule for the cluster's DNS, zh-Hant: 通往叢集 DNS 的 egress 規則, zh-Hans: 通往集群 DNS 的出站规则}
  wrong:
  - {en: An ingress rule for the database's replies, zh-Hant: 給資料庫回應用的 ingress 規則, zh-Hans: 给数据库响应用的入站规则}
  - {en: An egress rule with the Service's name, zh-Hant: 寫有 Service 名稱的 egress 規則, zh-Hans: 写有 Service 名称的出站规则}
  - {en: An egress rule for the API server, zh-Hant: 通往 API server 的 egress 規則, zh-Hans: 通往 API server 的出站规则}
  because:
    en: A DNS query is egress too, so port 53 of the DNS Pods has to be allowed. Replies to an allowed connection need no rule.
    zh-Hant: DNS 查詢也是連出流量，所以必須允許連到 DNS Pod 的 53 連接埠。已允許的連線，其回應不需要規則。
    zh-Hans: DNS 查询也是出站流量，所以必须允许访问 DNS Pod 的 53 端口。已允许的连接，其响应不需要规则。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [service]
  ask:
    en: "`http://db` works for Pods in the namespace `shop`, where that Service is. In the namespace `test`, the name is not found. Why?"
    zh-Hant: Service `db` 在命名空間 `shop`，那裡的 Pod 能使用 `http://db`。在命名空間 `test` 卻找不到這個名稱。為什麼？
    zh-Hans: Service `db` 在命名空间 `shop`，那里的 Pod 能使用 `http://db`。在命名空间 `test` 却找不到这个名称。为什么？
  right: {en: A short name is looked up in the caller's namespace., zh-Hant: 短名稱是在呼叫端的命名空間裡查詢的。, zh-Hans: 短名称是在调用方的命名空间里查找的。}
  wrong:
  - {en: A ClusterIP is reachable only within its own namespace., zh-Hant: ClusterIP 只能在自己的命名空間內連線。, zh-Hans: ClusterIP 只能在自己的命名空间内访问。}
  - {en: Each namespace needs a DNS server of its own., zh-Hant: 每個命名空間都需要自己的 DNS 伺服器。, zh-Hans: 每个命名空间都需要自己的 DNS 服务器。}
  - {en: The caller has no permission to read the Service., zh-Hant: 呼叫端沒有讀取這個 Service 的權限。, zh-Hans: 调用方没有读取这个 Service 的权限。}
  because:
    en: A Pod's search list begins with its own namespace, so `db` means `db.test` there. The name `db.shop` works from every namespace.
    zh-Hant: Pod 的搜尋清單以自己的命名空間開頭，所以在那裡 `db` 指的是 `db.test`。`db.shop` 這個名稱在每個命名空間都能用。
    zh-Hans: Pod 的搜索列表以自己的命名空间开头，所以在那里 `db` 指的是 `db.test`。`db.shop` 这个名称在每个命名空间都能用。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [evicted]
  ask:
    en: A Deployment has all its replicas ready, and also lists a Pod as `Evicted`. What is that Pod?
    zh-Hant: 某個 Deployment 的副本全都就緒，另外還列出一個 `Evicted` 的 Pod。那個 Pod 是什麼？
    zh-Hans: 某个 Deployment 的副本全都就绪，另外还列出一个 `Evicted` 的 Pod。那个 Pod 是什么？
  right: {en: The record of a Pod that has ended for good, zh-Hant: 一個已經永久結束的 Pod 的紀錄, zh-Hans: 一个已经永久结束的 Pod 的记录}
  wrong:
  - {en: A Pod that resumes when its node has room again, zh-Hant: 等節點有空間就會恢復的 Pod, zh-Hans: 等节点有空间就会恢复的 Pod}
  - {en: A Pod that is on its way to another node, zh-Hant: 正要移往其他節點的 Pod, zh-Hans: 正要移往其他节点的 Pod}
  - {en: A stopped Pod that still reserves its requests, zh-Hant: 已停止但仍占著資源請求的 Pod, zh-Hans: 已停止但仍占着资源请求的 Pod}
  because:
    en: The kubelet stopped the Pod and marked it `Failed`, and the ReplicaSet replaced it. The object reserves nothing, and stays until somebody or the garbage collector deletes it.
    zh-Hant: kubelet 停止了這個 Pod 並標記為 `Failed`，ReplicaSet 也已經補上新的。這個物件不保留任何資源，會留到有人或垃圾回收刪除它為止。
    zh-Hans: kubelet 停止了这个 Pod 并标记为 `Failed`，ReplicaSet 也已经补上新的。这个对象不预留任何资源，会留到有人或垃圾回收删除它为止。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [hpa]
  ask:
    en: An autoscaler has a target for CPU utilization and shows `<unknown>`, although `kubectl top pods` works. What is the most likely cause?
    zh-Hant: 自動擴縮器設定了 CPU 使用率目標，卻顯示 `<unknown>`，而 `kubectl top pods` 是正常的。最可能的原因是什麼？
    zh-Hans: 自动扩缩器设置了 CPU 利用率目标，却显示 `<unknown>`，而 `kubectl top pods` 是正常的。最可能的原因是什么？
  right: {en: A container has no CPU request., zh-Hant: 有容器沒有 CPU 請求。, zh-Hans: 有容器没有 CPU 请求。}
  wrong:
  - {en: A container has no CPU limit., zh-Hant: 有容器沒有 CPU 限制。, zh-Hans: 有容器没有 CPU 限制。}
  - {en: Prometheus is not installed., zh-Hant: 沒有安裝 Prometheus。, zh-Hans: 没有安装 Prometheus。}
  - {en: The Pods are getting no traffic., zh-Hant: Pod 沒有收到流量。, zh-Hans: Pod 没有收到流量。}
  because:
    en: Utilization is usage as a percentage of the request, so it cannot be computed without one. Limits play no part, and idle Pods would show a low number.
    zh-Hant: 使用率是用量占請求的百分比，沒有請求就算不出來。這與限制無關，而閒置的 Pod 只會顯示很低的數字。
    zh-Hans: 利用率是用量占请求的百分比，没有请求就算不出来。这与限制无关，而空闲的 Pod 只会显示很低的数字。

- maps: [KCNA/container-orchestration/troubleshooting]
  review: [webhook-lockout]
  ask:
    en: "A validating webhook for all Pods has `failurePolicy: Fail`, and its server is down. What is the effect?"
    zh-Hant: "某個針對所有 Pod 的驗證 webhook 設定了 `failurePolicy: Fail`，而它的伺服器停止了。會有什麼影響？"
    zh-Hans: "某个针对所有 Pod 的验证 webhook 设置了 `failurePolicy: Fail`，而它的服务器停止了。会有什么影响？"
  right: {en: "New Pods are refused, and running ones go on.", zh-Hant: 新的 Pod 被拒絕，執行中的不受影響。, zh-Hans: 新的 Pod 被拒绝，运行中的不受影响。}
  wrong:
  - {en: New Pods are admitted without the check., zh-Hant: 新的 Pod 不經檢查就被接受。, zh-Hans: 新的 Pod 不经检查就被接受。}
  - {en: New Pods are `Pending` until it is back., zh-Hant: 新的 Pod 停在 `Pending`，直到它恢復。, zh-Hans: 新的 Pod 停在 `Pending`，直到它恢复。}
  - {en: New and running Pods are marked `Failed`., zh-Hant: 新的和執行中的 Pod 都被標記為 `Failed`。, zh-Hans: 新的和运行中的 Pod 都被标记为 `Failed`。}
  because:
    en: With `Fail`, the API server rejects a request that the webhook could not check, so the Pod is never stored. That can include the Pods of the webhook itself.
    zh-Hant: 設為 `Fail` 時，API server 會拒絕無法送檢的請求，所以 Pod 根本不會被儲存。webhook 自己的 Pod 也可能因此被擋下。
    zh-Hans: 设为 `Fail` 时，API server 会拒绝无法送检的请求，所以 Pod 根本不会被存储。webhook 自己的 Pod 也可能因此被拦下。
