# Questions on the KCNA's competency "Networking". docs/contributing/content.md has their form.

- maps: [KCNA/container-orchestration/networking]
  review: [service]
  ask:
    en: Which type does a Service have if none is given?
    zh-Hant: 沒有指定類型時，Service 是哪種類型？
    zh-Hans: 没有指定类型时，Service 是哪种类型？
  right: "`ClusterIP`"
  wrong:
  - "`NodePort`"
  - "`LoadBalancer`"
  - "`ExternalName`"
  because:
    en: It then has a virtual address that is meant for clients inside the cluster. `NodePort` and `LoadBalancer` add ways in from outside.
    zh-Hant: 這時它有一個供叢集內部使用的虛擬位址。`NodePort` 和 `LoadBalancer` 則再加上從外部進來的途徑。
    zh-Hans: 这时它有一个供集群内部使用的虚拟地址。`NodePort` 和 `LoadBalancer` 则再加上从外部进来的途径。

- maps: [KCNA/container-orchestration/networking]
  review: [corefile]
  ask:
    en: What is the full DNS name of the Service `db` in the namespace `shop`, with the usual cluster domain?
    zh-Hant: 使用一般的叢集網域時，命名空間 `shop` 裡的 Service `db` 完整的 DNS 名稱是什麼？
    zh-Hans: 使用一般的集群域名时，命名空间 `shop` 里的 Service `db` 完整的 DNS 名称是什么？
  right: "`db.shop.svc.cluster.local`"
  wrong:
  - "`shop.db.svc.cluster.local`"
  - "`db.svc.shop.cluster.local`"
  - "`db.shop.pod.cluster.local`"
  because:
    en: The order is Service, namespace, `svc`, cluster domain. Pods in `shop` can simply say `db`.
    zh-Hant: 順序是 Service、命名空間、`svc`、叢集網域。`shop` 裡的 Pod 直接用 `db` 就可以。
    zh-Hans: 顺序是 Service、命名空间、`svc`、集群域名。`shop` 里的 Pod 直接用 `db` 就可以。

- maps: [KCNA/container-orchestration/networking]
  review: [statefulset]
  ask:
    en: What does DNS return for a headless Service with a selector?
    zh-Hant: 對於有選擇器的 headless Service，DNS 會回傳什麼？
    zh-Hans: 对于有选择器的 headless Service，DNS 会返回什么？
  right: {en: The addresses of its ready Pods, zh-Hant: 各個就緒 Pod 的位址, zh-Hans: 各个就绪 Pod 的地址}
  wrong:
  - {en: The virtual address of the Service, zh-Hant: Service 的虛擬位址, zh-Hans: Service 的虚拟地址}
  - {en: The addresses of all nodes, zh-Hant: 所有節點的位址, zh-Hans: 所有节点的地址}
  - {en: The address of a load balancer, zh-Hant: 負載平衡器的位址, zh-Hans: 负载均衡器的地址}
  because:
    en: "With `clusterIP: None` there is no virtual address. The client gets the Pods' addresses and chooses among them."
    zh-Hant: "設定 `clusterIP: None` 就沒有虛擬位址。用戶端取得各 Pod 的位址，再自行挑選。"
    zh-Hans: "设置 `clusterIP: None` 就没有虚拟地址。客户端获取各 Pod 的地址，再自行挑选。"

- maps: [KCNA/container-orchestration/networking]
  review: [lock-the-network]
  ask:
    en: A cluster has no NetworkPolicy. Which Pods can connect to a Pod in the namespace `shop`?
    zh-Hant: 叢集裡沒有任何 NetworkPolicy。哪些 Pod 可以連到命名空間 `shop` 裡的 Pod？
    zh-Hans: 集群里没有任何 NetworkPolicy。哪些 Pod 可以连到命名空间 `shop` 里的 Pod？
  right: {en: Pods of all namespaces, zh-Hant: 所有命名空間的 Pod, zh-Hans: 所有命名空间的 Pod}
  wrong:
  - {en: Only Pods in `shop`, zh-Hant: 只有 `shop` 裡的 Pod, zh-Hans: 只有 `shop` 里的 Pod}
  - {en: Only Pods on the same node, zh-Hant: 只有同一個節點上的 Pod, zh-Hans: 只有同一个节点上的 Pod}
  - {en: Only Pods with the same ServiceAccount, zh-Hant: 只有使用同一個 ServiceAccount 的 Pod, zh-Hans: 只有使用同一个 ServiceAccount 的 Pod}
  because:
    en: Namespaces do not separate traffic. A Pod is isolated only once a policy selects it, and the network plugin enforces policies.
    zh-Hant: 命名空間不會隔離流量。只有當政策選中某個 Pod，而且網路外掛會執行政策時，它才會被隔離。
    zh-Hans: 命名空间不会隔离流量。只有当策略选中某个 Pod，而且网络插件会实施策略时，它才会被隔离。

- maps: [KCNA/container-orchestration/networking]
  review: [opening-the-door]
  ask:
    en: You have created an Ingress, and nothing answers. What does an Ingress need that Kubernetes does not include?
    zh-Hant: 你建立了 Ingress，卻沒有任何回應。Ingress 需要什麼 Kubernetes 沒有內建的東西？
    zh-Hans: 你创建了 Ingress，却没有任何响应。Ingress 需要什么 Kubernetes 没有内置的东西？
  right: {en: An Ingress controller, zh-Hant: Ingress 控制器, zh-Hans: Ingress 控制器}
  wrong:
  - {en: A service mesh, zh-Hant: 服務網格, zh-Hans: 服务网格}
  - {en: A NetworkPolicy, zh-Hant: NetworkPolicy, zh-Hans: NetworkPolicy}
  - {en: A headless Service, zh-Hant: headless Service, zh-Hans: headless Service}
  because:
    en: An Ingress is only a set of rules. A controller has to read them and configure a proxy or a load balancer.
    zh-Hant: Ingress 只是一組規則。必須有控制器讀取它們，並設定代理或負載平衡器。
    zh-Hans: Ingress 只是一组规则。必须有控制器读取它们，并设置代理或负载均衡器。

- maps: [KCNA/container-orchestration/networking]
  review: [new-door]
  ask:
    en: In the Gateway API, which object sends the path `/cart` to a Service?
    zh-Hant: 在 Gateway API 裡，哪種物件負責把路徑 `/cart` 送到某個 Service？
    zh-Hans: 在 Gateway API 里，哪种对象负责把路径 `/cart` 送到某个 Service？
  right: HTTPRoute
  wrong:
  - Gateway
  - GatewayClass
  - ReferenceGrant
  because:
    en: A GatewayClass names the controller, and a Gateway has the listeners. Routes attach to a Gateway and hold the rules.
    zh-Hant: GatewayClass 指定控制器，Gateway 定義監聽器。Route 附加到 Gateway 上，規則寫在 Route 裡。
    zh-Hans: GatewayClass 指定控制器，Gateway 定义监听器。Route 附加到 Gateway 上，规则写在 Route 里。

- maps: [KCNA/container-orchestration/networking]
  review: [service, ten-thousand-services]
  ask:
    en: What does kube-proxy do on a node?
    zh-Hant: kube-proxy 在節點上做什麼？
    zh-Hans: kube-proxy 在节点上做什么？
  right: {en: It sets up rules that lead Service addresses to Pods., zh-Hant: 設定規則，把 Service 的位址導向 Pod。, zh-Hans: 设置规则，把 Service 的地址导向 Pod。}
  wrong:
  - {en: It gives each new Pod an address and an interface., zh-Hant: 替每個新的 Pod 分配位址和網路介面。, zh-Hans: 为每个新的 Pod 分配地址和网络接口。}
  - {en: It answers the DNS queries for the names of Services., zh-Hant: 回答 Service 名稱的 DNS 查詢。, zh-Hans: 回答 Service 名称的 DNS 查询。}
  - {en: It forwards the kubelet's requests to the API server., zh-Hant: 把 kubelet 的請求轉給 API server。, zh-Hans: 把 kubelet 的请求转给 API server。}
  because:
    en: It watches Services and EndpointSlices, and writes rules for iptables or nftables. Addresses come from the CNI plugin, and names from CoreDNS.
    zh-Hant: 它監看 Service 和 EndpointSlice，並寫入 iptables 或 nftables 規則。位址由 CNI 外掛分配，名稱由 CoreDNS 解析。
    zh-Hans: 它监听 Service 和 EndpointSlice，并写入 iptables 或 nftables 规则。地址由 CNI 插件分配，名称由 CoreDNS 解析。

- maps: [KCNA/container-orchestration/networking]
  topic: ping
  ask:
    en: kube-proxy runs in iptables mode. A `ping` to a Service's cluster IP gets no answer. What does that say about the Service?
    zh-Hant: kube-proxy 以 iptables 模式執行。對某個 Service 的叢集 IP 執行 `ping` 沒有回應。這說明 Service 怎麼了？
    zh-Hans: kube-proxy 以 iptables 模式运行。对某个 Service 的集群 IP 执行 `ping` 没有响应。这说明 Service 怎么了？
  right: {en: It may well be working., zh-Hant: 它很可能一切正常。, zh-Hans: 它很可能一切正常。}
  wrong:
  - {en: It probably has no ready Pods., zh-Hant: 它大概沒有就緒的 Pod。, zh-Hans: 它大概没有就绪的 Pod。}
  - {en: Its `targetPort` may be wrong., zh-Hant: 它的 `targetPort` 可能錯了。, zh-Hans: 它的 `targetPort` 可能错了。}
  - {en: Its rules are missing on this node., zh-Hant: 這個節點上缺少它的規則。, zh-Hans: 这个节点上缺少它的规则。}
  because:
    en: No interface has the cluster IP. It exists only in rules for the Service's ports, which do not match a ping. Test a Service by connecting to its port.
    zh-Hant: 沒有任何網路介面擁有叢集 IP。它只存在於針對 Service 連接埠的規則裡，而 ping 不符合這些規則。要測試 Service，請連線到它的連接埠。
    zh-Hans: 没有任何网络接口拥有集群 IP。它只存在于针对 Service 端口的规则里，而 ping 不匹配这些规则。要测试 Service，请连接它的端口。

- maps: [KCNA/container-orchestration/networking]
  review: [hot-pod]
  ask:
    en: A client sends all its requests over one long-lived connection to a ClusterIP Service with three Pods. Which Pods get them?
    zh-Hant: 用戶端透過一條長連線，把所有請求送到有三個 Pod 的 ClusterIP Service。哪些 Pod 會收到？
    zh-Hans: 客户端通过一条长连接，把所有请求发到有三个 Pod 的 ClusterIP Service。哪些 Pod 会收到？
  right: {en: One Pod gets all of them., zh-Hant: 全部由同一個 Pod 收到。, zh-Hans: 全部由同一个 Pod 收到。}
  wrong:
  - {en: The three Pods take turns., zh-Hant: 三個 Pod 輪流收到。, zh-Hans: 三个 Pod 轮流收到。}
  - {en: Each goes to a random Pod., zh-Hant: 每個請求隨機送到一個 Pod。, zh-Hans: 每个请求随机发到一个 Pod。}
  - {en: Each goes to the least busy Pod., zh-Hant: 每個請求送到最閒的 Pod。, zh-Hans: 每个请求发到最闲的 Pod。}
  because:
    en: A Service chooses a Pod for each connection, and knows nothing of the requests in it. Balancing those takes a proxy that understands the protocol, or a client that does it.
    zh-Hant: Service 是為每條連線選擇 Pod，並不知道裡面有哪些請求。要平衡請求，需要懂得該協定的代理，或由用戶端自己來做。
    zh-Hans: Service 是为每条连接选择 Pod，并不知道里面有哪些请求。要均衡请求，需要理解该协议的代理，或由客户端自己来做。

- maps: [KCNA/container-orchestration/networking]
  review: [opening-the-door]
  ask:
    en: A NodePort Service with default settings has one Pod. On which nodes does its port answer?
    zh-Hant: 某個使用預設設定的 NodePort Service 只有一個 Pod。它的連接埠在哪些節點上有回應？
    zh-Hans: 某个使用默认设置的 NodePort Service 只有一个 Pod。它的端口在哪些节点上有响应？
  right: {en: On every node that runs kube-proxy, zh-Hant: 每個執行 kube-proxy 的節點, zh-Hans: 每个运行 kube-proxy 的节点}
  wrong:
  - {en: On the node that runs the Pod, zh-Hant: 執行那個 Pod 的節點, zh-Hans: 运行那个 Pod 的节点}
  - {en: On the nodes of the control plane, zh-Hant: 控制平面的節點, zh-Hans: 控制平面的节点}
  - {en: On one node that the scheduler picks, zh-Hant: 排程器挑選的一個節點, zh-Hans: 调度器挑选的一个节点}
  because:
    en: "Each node forwards the port to the Service's Pods, wherever they run. Only `externalTrafficPolicy: Local` limits it to nodes with a Pod."
    zh-Hant: "每個節點都會把這個連接埠轉送到 Service 的 Pod，不論 Pod 在哪裡。只有設定 `externalTrafficPolicy: Local`，才會限於有 Pod 的節點。"
    zh-Hans: "每个节点都会把这个端口转发到 Service 的 Pod，不论 Pod 在哪里。只有设置 `externalTrafficPolicy: Local`，才会限于有 Pod 的节点。"

- maps: [KCNA/container-orchestration/networking]
  review: [first-service, nothing-answers]
  ask:
    en: "A Service has `port: 80` and `targetPort: 8080`. How are the two used?"
    zh-Hant: "某個 Service 有 `port: 80` 和 `targetPort: 8080`。兩者各有什麼用途？"
    zh-Hans: "某个 Service 有 `port: 80` 和 `targetPort: 8080`。两者各有什么用途？"
  right: {en: "Clients call 80, and the Pods listen on 8080.", zh-Hant: 用戶端連到 80，Pod 監聽 8080。, zh-Hans: 客户端连接 80，Pod 监听 8080。}
  wrong:
  - {en: "Clients call 8080, and the Pods listen on 80.", zh-Hant: 用戶端連到 8080，Pod 監聽 80。, zh-Hans: 客户端连接 8080，Pod 监听 80。}
  - {en: "The nodes open 80, and the Service listens on 8080.", zh-Hant: 節點開啟 80，Service 監聽 8080。, zh-Hans: 节点打开 80，Service 监听 8080。}
  - {en: "Requests use 80, and health checks use 8080.", zh-Hant: 請求使用 80，健康檢查使用 8080。, zh-Hans: 请求使用 80，健康检查使用 8080。}
  because:
    en: "`port` belongs to the Service's own address, and `targetPort` is where it sends the traffic in each Pod. A port on the nodes would be a `nodePort`."
    zh-Hant: "`port` 屬於 Service 自己的位址，`targetPort` 是流量送到各個 Pod 的連接埠。節點上的連接埠則是 `nodePort`。"
    zh-Hans: "`port` 属于 Service 自己的地址，`targetPort` 是流量发到各个 Pod 的端口。节点上的端口则是 `nodePort`。"

- maps: [KCNA/container-orchestration/networking]
  review: [lock-the-network]
  ask:
    en: You create a NetworkPolicy that denies all traffic. The cluster's network plugin does not support policies. What happens?
    zh-Hant: 你建立了一個拒絕所有流量的 NetworkPolicy，但叢集的網路外掛不支援網路政策。會發生什麼事？
    zh-Hans: 你创建了一个拒绝所有流量的 NetworkPolicy，但集群的网络插件不支持网络策略。会发生什么？
  right: {en: "It is stored, and the traffic still flows.", zh-Hant: 它被儲存，流量照常通行。, zh-Hans: 它被存储，流量照常通行。}
  wrong:
  - {en: It is rejected by the API server., zh-Hant: 它被 API server 拒絕。, zh-Hans: 它被 API server 拒绝。}
  - {en: It is enforced by kube-proxy instead., zh-Hant: 改由 kube-proxy 執行它。, zh-Hans: 改由 kube-proxy 执行它。}
  - {en: "It is stored, and its status reports an error.", zh-Hant: 它被儲存，狀態裡回報錯誤。, zh-Hans: 它被存储，状态里报告错误。}
  because:
    en: Kubernetes only stores NetworkPolicies, and leaves their enforcement to the network plugin. Nothing warns you, so test a policy with a real connection.
    zh-Hant: Kubernetes 只負責儲存 NetworkPolicy，執行則交給網路外掛。不會有任何警告，所以要用實際的連線來測試政策。
    zh-Hans: Kubernetes 只负责存储 NetworkPolicy，执行则交给网络插件。不会有任何警告，所以要用实际的连接来测试策略。

- maps: [KCNA/container-orchestration/networking]
  review: [lock-the-network]
  ask:
    en: Two NetworkPolicies select a Pod. One allows ingress from `web`, and the other from `backup`. Who can connect?
    zh-Hant: 兩個 NetworkPolicy 都選取同一個 Pod。一個允許來自 `web` 的連入，另一個允許來自 `backup` 的。誰能連線？
    zh-Hans: 两个 NetworkPolicy 都选中同一个 Pod。一个允许来自 `web` 的入站流量，另一个允许来自 `backup` 的。谁能连接？
  right: {en: Pods that either policy allows, zh-Hant: 任一政策允許的 Pod, zh-Hans: 任一策略允许的 Pod}
  wrong:
  - {en: Pods that both policies allow, zh-Hant: 兩個政策都允許的 Pod, zh-Hans: 两个策略都允许的 Pod}
  - {en: Pods that the newer policy allows, zh-Hant: 較新的政策允許的 Pod, zh-Hans: 较新的策略允许的 Pod}
  - {en: Pods that the first by name allows, zh-Hant: 名稱排在前面的政策允許的 Pod, zh-Hans: 名称排在前面的策略允许的 Pod}
  because:
    en: NetworkPolicies only allow traffic, and their rules add up. They have no order, and one cannot take away what another allows.
    zh-Hant: NetworkPolicy 只會允許流量，而且規則會累加。它們沒有先後順序，一個政策也不能收回另一個所允許的。
    zh-Hans: NetworkPolicy 只会允许流量，而且规则会叠加。它们没有先后顺序，一个策略也不能收回另一个所允许的。

- maps: [KCNA/container-orchestration/networking]
  review: [opening-the-door]
  ask:
    en: On your own machines, the external IP of a LoadBalancer Service stays `<pending>`. What is missing?
    zh-Hant: 在你自己的機器上，LoadBalancer Service 的外部 IP 一直是 `<pending>`。少了什麼？
    zh-Hans: 在你自己的机器上，LoadBalancer Service 的外部 IP 一直是 `<pending>`。缺了什么？
  right: {en: A controller that provides load balancers, zh-Hant: 提供負載平衡器的控制器, zh-Hans: 提供负载均衡器的控制器}
  wrong:
  - {en: An Ingress that refers to the Service, zh-Hant: 指向這個 Service 的 Ingress, zh-Hans: 指向这个 Service 的 Ingress}
  - {en: A ready Pod that the Service selects, zh-Hant: 符合 Service 選擇器且就緒的 Pod, zh-Hans: 匹配 Service 选择器且就绪的 Pod}
  - {en: A public DNS name for the Service, zh-Hant: 這個 Service 的公開 DNS 名稱, zh-Hans: 这个 Service 的公网 DNS 名称}
  because:
    en: Kubernetes includes no load balancer for outside traffic. In a cloud the provider's controller creates one, and on your own machines a project such as MetalLB does that job.
    zh-Hant: Kubernetes 本身沒有處理外部流量的負載平衡器。在雲端由供應商的控制器建立，在自己的機器上則由 MetalLB 這類專案負責。
    zh-Hans: Kubernetes 本身没有处理外部流量的负载均衡器。在云上由厂商的控制器创建，在自己的机器上则由 MetalLB 这类项目负责。
