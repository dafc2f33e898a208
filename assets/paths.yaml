# The paths of the home screen. Domains and weights are those of the CNCF's curricula (CKA and CKAD v1.35, KCNA).
# The core of a path comes first. Its lessons, and those of a domain, stand in the order of the tracks.
- name: then-and-now
  title: {en: v1 and today, zh-Hant: v1 與現在, zh-Hans: v1 与现在}
  sections:
  - title: {en: Desired state, zh-Hant: 期望狀態, zh-Hans: 期望状态}
    about:
      en: 'Then: a ReplicationController kept a number of Pods. Now: Deployments and many other controllers run the same loop.'
      zh-Hant: 過去：由 ReplicationController 維持 Pod 的數量。現在：Deployment 和許多控制器跑的都是同一種迴圈。
      zh-Hans: 过去：由 ReplicationController 维持 Pod 的数量。现在：Deployment 和许多控制器跑的都是同一种循环。
    lessons: [hello-pod, naked-pod, control-loop]
  - title: {en: The components, zh-Hant: 元件, zh-Hans: 组件}
    about:
      en: 'Then: system services on a master, and Docker on each node. Now: the same components, mostly as Pods, and any CRI runtime.'
      zh-Hant: 過去：master 上的系統服務，加上每個節點的 Docker。現在：同樣的元件多半以 Pod 執行，可搭配任何 CRI 執行環境。
      zh-Hans: 过去：master 上的系统服务，加上每个节点的 Docker。现在：同样的组件多半以 Pod 运行，可搭配任何 CRI 运行环境。
    lessons: [message-trace]
  - title:
      en: A Pod that stays Pending
      zh-Hant: 一直 Pending 的 Pod
      zh-Hans: 一直 Pending 的 Pod
    about:
      en: 'Then: fixed predicates and priorities. Now: plugins, taints and preemption, and an event that counts the nodes for each reason.'
      zh-Hant: 過去：固定的 predicate 和 priority。現在：外掛、污點與搶佔，事件還會列出每種原因各有幾個節點。
      zh-Hans: 过去：固定的 predicate 和 priority。现在：插件、污点与抢占，事件还会列出每种原因各有几个节点。
    lessons: [pending-cpu, taints]
  - title: {en: Signals and shutdown, zh-Hant: 訊號與關閉, zh-Hans: 信号与关闭}
    about:
      en: 'Then: a trap in the entrypoint script, or a preStop command. Now: also a built-in sleep hook, and sidecars that stop last.'
      zh-Hant: 過去：進入點腳本裡的 trap，或 preStop 指令。現在：還有內建的 sleep 鉤子，以及最後才停止的 sidecar。
      zh-Hans: 过去：入口脚本里的 trap，或 preStop 命令。现在：还有内置的 sleep 钩子，以及最后才停止的 sidecar。
    lessons: [sigterm, trap, zero-lost, sidecar]
  - title: {en: The network model, zh-Hant: 網路模型, zh-Hans: 网络模型}
    about:
      en: 'Then: one address for each Pod, by Flannel, Weave or Open vSwitch. Now: the same model by CNI plugins, with NetworkPolicies.'
      zh-Hant: 過去：靠 Flannel、Weave 或 Open vSwitch 讓每個 Pod 有一個位址。現在：同樣的模型由 CNI 外掛實現，還有 NetworkPolicy。
      zh-Hans: 过去：靠 Flannel、Weave 或 Open vSwitch 让每个 Pod 有一个地址。现在：同样的模型由 CNI 插件实现，还有 NetworkPolicy。
    lessons: [one-roof, lock-the-network]
  - title: {en: Finding Services, zh-Hant: 服務探索, zh-Hans: 服务发现}
    about:
      en: 'Then: portal IPs, SkyDNS, and a proxy in user space. Now: cluster IPs, CoreDNS, and rules in the kernel.'
      zh-Hant: 過去：portal IP、SkyDNS 和使用者空間的代理。現在：cluster IP、CoreDNS 和核心裡的規則。
      zh-Hans: 过去：portal IP、SkyDNS 和用户空间的代理。现在：cluster IP、CoreDNS 和内核里的规则。
    lessons: [service, opening-the-door, dns-outage, ten-thousand-services]
  - title:
      en: Resources at three levels
      zh-Hant: 三個層級的資源
      zh-Hans: 三个层级的资源
    about:
      en: 'Then: limits, LimitRanges and quotas. Now: the same, with requests apart from limits, priorities and eviction.'
      zh-Hant: 過去：limit、LimitRange 和配額。現在：依然如此，另外 request 與 limit 分開，還有優先權和驅逐。
      zh-Hans: 过去：limit、LimitRange 和配额。现在：依然如此，另外 request 与 limit 分开，还有优先级和驱逐。
    lessons: [oom, quota, evicted]
  - title:
      en: Highly available masters
      zh-Hant: 高可用的 master
      zh-Hans: 高可用的 master
    about:
      en: 'Then: podmaster chose the active scheduler and controller manager. Now: they elect themselves with Leases.'
      zh-Hant: 過去：由 podmaster 選出作用中的排程器和控制器管理器。現在：它們用 Lease 自行選舉。
      zh-Hans: 过去：由 podmaster 选出当前工作的调度器和控制器管理器。现在：它们用 Lease 自行选举。
    lessons: [ha-masters, quorum]
  - title: {en: Rolling updates, zh-Hant: 滾動更新, zh-Hans: 滚动更新}
    about:
      en: 'Then: kubectl rolling-update ran on your laptop. Now: a Deployment does it in the cluster and remembers its revisions.'
      zh-Hant: 過去：kubectl rolling-update 在你的筆電上執行。現在：Deployment 在叢集裡完成，還記得每個版本。
      zh-Hans: 过去：kubectl rolling-update 在你的笔记本上运行。现在：Deployment 在集群里完成，还记得每个版本。
    lessons: [old-way, surge, canary]
  - title: {en: Storage, zh-Hant: 儲存, zh-Hans: 存储}
    about:
      en: 'Then: every kind of disk was built into Kubernetes. Now: claims and CSI drivers; rbd, glusterfs and gitRepo are gone.'
      zh-Hant: 過去：每種磁碟都內建在 Kubernetes 裡。現在：PVC 和 CSI 驅動程式；rbd、glusterfs 和 gitRepo 已經移除。
      zh-Hans: 过去：每种磁盘都内置在 Kubernetes 里。现在：PVC 和 CSI 驱动程序；rbd、glusterfs 和 gitRepo 已经移除。
    lessons: [volume, which-volume, claims]
  - title: {en: Security, zh-Hant: 安全, zh-Hans: 安全}
    about:
      en: 'Then: files of passwords and ABAC policies on the master. Now: certificates, short-lived tokens and RBAC.'
      zh-Hant: 過去：master 上的密碼檔和 ABAC 政策檔。現在：憑證、短效權杖和 RBAC。
      zh-Hans: 过去：master 上的密码文件和 ABAC 策略文件。现在：证书、短效令牌和 RBAC。
    lessons: [who-may-what, forbidden, image-pull]
  - title: {en: Monitoring, zh-Hant: 監控, zh-Hans: 监控}
    about:
      en: 'Then: Heapster collected and cached everything. Now: metrics-server keeps the latest values, Prometheus the history.'
      zh-Hant: 過去：Heapster 收集並快取一切。現在：metrics-server 只留最新的數值，歷史交給 Prometheus。
      zh-Hans: 过去：Heapster 收集并缓存一切。现在：metrics-server 只留最新的数值，历史交给 Prometheus。
    lessons: [heapster, hpa, on-call]
  - title: {en: The data centre, zh-Hant: 資料中心, zh-Hans: 数据中心}
    about:
      en: 'Then: 100 nodes were the limit, and a POD was also a hall of 5,000 servers. Now: one cluster can span such a hall.'
      zh-Hant: 過去：上限是 100 個節點，而 POD 也指一座 5,000 台伺服器的機房。現在：一個叢集就能涵蓋整座機房。
      zh-Hans: 过去：上限是 100 个节点，而 POD 也指一座 5,000 台服务器的机房。现在：一个集群就能涵盖整座机房。
    lessons: [eight-a-day, rack-117, pdu-gone]

- name: cka
  title: CKA
  passMark: 66
  sections:
  - title: {en: 'The core: begin here', zh-Hant: 核心：從這裡開始, zh-Hans: 核心：从这里开始}
    lessons: [
      hello-pod, naked-pod, control-loop, shell, crash-loop, config, rollout-undo, service, nothing-answers,
      opening-the-door, new-door, lock-the-network, corefile, pending-cpu, taints, quota, volume, claims,
      hpa, helm, kustomize, worker-dies, not-ready, drain, bare-machines, api-down,
      quorum, certificates, upgrade, forbidden,
      new-user, operator]
  - title:
      en: Workloads and scheduling
      zh-Hant: 工作負載與排程
      zh-Hans: 工作负载与调度
    weight: 15
    maps: [CKA/workloads]
  - title: {en: Services and networking, zh-Hant: 服務與網路, zh-Hans: 服务与网络}
    weight: 20
    maps: [CKA/services]
  - {title: {en: Storage, zh-Hant: 儲存, zh-Hans: 存储}, weight: 10, maps: [CKA/storage]}
  - title: {en: Cluster architecture, zh-Hant: 叢集架構, zh-Hans: 集群架构}
    weight: 25
    maps: [CKA/cluster]
  - title: {en: Troubleshooting, zh-Hant: 疑難排解, zh-Hans: 故障排查}
    weight: 30
    maps: [CKA/troubleshooting]

- name: ckad
  title: CKAD
  passMark: 66
  sections:
  - title: {en: 'The core: begin here', zh-Hant: 核心：從這裡開始, zh-Hans: 核心：从这里开始}
    lessons: [
      hello-pod, one-roof, control-loop, shell, crash-loop, config, probes, rollout-undo, jobs,
      service, nothing-answers, opening-the-door, lock-the-network, pending-cpu, oom, quota, sidecar, volume,
      claims, build-image, canary, helm, kustomize, forbidden, not-as-root, operator]
  - title: {en: Design and build, zh-Hant: 設計與建置, zh-Hans: 设计与构建}
    weight: 20
    maps: [CKAD/application-design]
  - title: {en: Deployment, zh-Hant: 部署, zh-Hans: 部署}
    weight: 20
    maps: [CKAD/application-deployment]
  - title: {en: Services and networking, zh-Hant: 服務與網路, zh-Hans: 服务与网络}
    weight: 20
    maps: [CKAD/services]
  - title:
      en: Observability and maintenance
      zh-Hant: 可觀測性與維護
      zh-Hans: 可观测性与维护
    weight: 15
    maps: [CKAD/application-observability, CKAD/observability]
  - title:
      en: Environment, configuration and security
      zh-Hant: 環境、組態與安全
      zh-Hans: 环境、配置与安全
    weight: 25
    maps: [CKAD/environment, CKAD/application-environment]

- name: kcna
  title: KCNA
  passMark: 75
  sections:
  - title: {en: Kubernetes fundamentals, zh-Hant: Kubernetes 基礎, zh-Hans: Kubernetes 基础}
    weight: 44
    maps: [KCNA/fundamentals]
    lessons: [config, taints]
  - title: {en: Container orchestration, zh-Hant: 容器編排, zh-Hans: 容器编排}
    weight: 28
    maps: [KCNA/container]
    lessons: [crash-loop, volume, forbidden]
  - title:
      en: Application delivery
      zh-Hant: 應用程式交付
      zh-Hans: 应用程序交付
    weight: 16
    maps: [KCNA/cloud-native-delivery]
    lessons: [rollout-undo, canary]
  - title:
      en: Cloud native architecture
      zh-Hant: 雲端原生架構
      zh-Hans: 云原生架构
    weight: 12
    maps: [KCNA/cloud-native-architecture]
    lessons: [hpa, on-call]
