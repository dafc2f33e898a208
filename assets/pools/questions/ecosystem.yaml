# Questions on the KCNA's competency "Ecosystem and principles". docs/contributing/content.md has their form.

- maps: [KCNA/cloud-native-architecture/ecosystem]
  topic: service mesh
  ask:
    en: What does a service mesh such as Istio or Linkerd add?
    zh-Hant: Istio 或 Linkerd 這類服務網格提供什麼？
    zh-Hans: Istio 或 Linkerd 这类服务网格提供什么？
  right: {en: "Mutual TLS, retries and metrics between services", zh-Hant: 服務之間的雙向 TLS、重試和指標, zh-Hans: 服务之间的双向 TLS、重试和指标}
  wrong:
  - {en: "Building, signing and scanning the services' images", zh-Hant: 建置、簽署和掃描各服務的映像檔, zh-Hans: 构建、签名和扫描各服务的镜像}
  - {en: Replication of volumes between zones, zh-Hant: 磁碟區在可用區之間的複製, zh-Hans: 卷在可用区之间的复制}
  - {en: Placement of Pods across several clusters, zh-Hant: 把 Pod 安排到多個叢集, zh-Hans: 把 Pod 安排到多个集群}
  because:
    en: Proxies handle the traffic between the services, so the applications need no code for it.
    zh-Hant: 服務之間的流量由代理處理，應用程式不必自己寫這些程式碼。
    zh-Hans: 服务之间的流量由代理处理，应用程序不必自己写这些代码。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  review: [spike]
  ask:
    en: Workers should scale with the length of a queue, and to zero when it is empty. Which project is made for that?
    zh-Hant: 工作程式要隨佇列長度擴縮，佇列清空時縮減到零。哪個專案就是為此而設計的？
    zh-Hans: 工作进程要随队列长度扩缩，队列清空时缩减到零。哪个项目就是为此而设计的？
  right: KEDA
  wrong:
  - Jaeger
  - Harbor
  - cert-manager
  because:
    en: KEDA scales workloads by events, with a HorizontalPodAutoscaler. Jaeger is for traces, Harbor is a registry, and cert-manager issues certificates.
    zh-Hant: KEDA 搭配 HorizontalPodAutoscaler，依事件擴縮工作負載。Jaeger 用於追蹤，Harbor 是映像檔倉庫，cert-manager 負責簽發憑證。
    zh-Hans: KEDA 搭配 HorizontalPodAutoscaler，按事件扩缩工作负载。Jaeger 用于链路追踪，Harbor 是镜像仓库，cert-manager 负责签发证书。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  review: [naked-pod]
  ask:
    en: With immutable infrastructure, how is a bug in a running container fixed?
    zh-Hant: 採用不可變基礎設施時，如何修正執行中容器的錯誤？
    zh-Hans: 采用不可变基础设施时，如何修正运行中容器的错误？
  right: {en: "A new image is built, and the container is replaced.", zh-Hant: 建置新的映像檔，再替換容器。, zh-Hans: 构建新的镜像，再替换容器。}
  wrong:
  - {en: "The files are patched inside the container, which runs on.", zh-Hant: 在容器裡修補檔案，容器繼續執行。, zh-Hans: 在容器里修补文件，容器继续运行。}
  - {en: A package is upgraded each time it starts., zh-Hant: 每次啟動時升級套件。, zh-Hans: 每次启动时升级软件包。}
  - {en: The container is repaired and then committed., zh-Hant: 先修好容器，再把它存成映像檔。, zh-Hans: 先修好容器，再把它存成镜像。}
  because:
    en: What runs is never changed, only replaced. Every replica then equals its image, and the old image is the way back.
    zh-Hant: 執行中的東西從不修改，只會替換。這樣每個副本都和映像檔一致，而舊的映像檔就是退路。
    zh-Hans: 运行中的东西从不修改，只会替换。这样每个副本都和镜像一致，而旧的镜像就是退路。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  topic: OCI
  ask:
    en: Which body publishes the specifications of container images, runtimes and distribution?
    zh-Hant: 容器的映像檔、執行環境和散布規格由哪個組織發布？
    zh-Hans: 容器的镜像、运行时和分发规范由哪个组织发布？
  right: {en: The Open Container Initiative, zh-Hant: Open Container Initiative, zh-Hans: Open Container Initiative}
  wrong:
  - {en: The CNCF's Technical Oversight Committee, zh-Hant: CNCF 的技術監督委員會, zh-Hans: CNCF 的技术监督委员会}
  - {en: The Kubernetes Steering Committee, zh-Hant: Kubernetes 指導委員會, zh-Hans: Kubernetes 指导委员会}
  - {en: The Internet Engineering Task Force, zh-Hant: 網際網路工程任務組（IETF）, zh-Hans: 互联网工程任务组（IETF）}
  because:
    en: Because of the OCI's specifications, an image that Docker has built runs with containerd or CRI-O too.
    zh-Hant: 有了 OCI 的規格，用 Docker 建置的映像檔也能在 containerd 或 CRI-O 上執行。
    zh-Hans: 有了 OCI 的规范，用 Docker 构建的镜像也能在 containerd 或 CRI-O 上运行。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  topic: serverless
  ask:
    en: What does "serverless" mean for the developers of an application?
    zh-Hant: 對應用程式的開發者來說，「無伺服器」是什麼意思？
    zh-Hans: 对应用的开发者来说，“无服务器”是什么意思？
  right: {en: The platform provides and scales the servers., zh-Hant: 伺服器由平台提供並擴縮。, zh-Hans: 服务器由平台提供并扩缩。}
  wrong:
  - {en: The code runs on the devices of its users., zh-Hant: 程式碼在使用者的裝置上執行。, zh-Hans: 代码在用户的设备上运行。}
  - {en: The code cannot be packaged in a container., zh-Hant: 程式碼不能打包成容器。, zh-Hans: 代码不能打包成容器。}
  - {en: The application runs without any stored data., zh-Hant: 應用程式不使用任何儲存的資料。, zh-Hans: 应用不使用任何存储的数据。}
  because:
    en: There are still servers, but developers do not manage them. A platform such as Knative runs containers on demand, and can scale them to zero.
    zh-Hant: 伺服器仍然存在，只是不由開發者管理。Knative 這類平台會依需求執行容器，也能把它們縮減到零。
    zh-Hans: 服务器仍然存在，只是不由开发者管理。Knative 这类平台会按需运行容器，也能把它们缩减到零。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  review: [operator]
  ask:
    en: What is an operator in Kubernetes?
    zh-Hant: 在 Kubernetes 裡，operator 是什麼？
    zh-Hans: 在 Kubernetes 里，operator 是什么？
  right: {en: A controller that keeps managing one kind of application, zh-Hant: 持續管理某一種應用程式的控制器, zh-Hans: 持续管理某一种应用的控制器}
  wrong:
  - {en: A package of templates that installs an application once, zh-Hant: 一次性安裝應用程式的範本套件, zh-Hans: 一次性安装应用的模板包}
  - {en: A plugin that adds an application's commands to kubectl, zh-Hant: 替 kubectl 加入應用程式命令的外掛, zh-Hans: 给 kubectl 添加应用命令的插件}
  - {en: A built-in role for the people who look after an application, zh-Hant: 給應用程式維運人員使用的內建角色, zh-Hans: 给应用运维人员使用的内置角色}
  because:
    en: An operator watches custom resources, and does what a person who runs the application would do, such as backups and failovers. Unlike a Helm chart, it keeps working after the installation.
    zh-Hant: operator 監看自訂資源，並完成維運人員會做的事，例如備份和容錯移轉。和 Helm chart 不同，它在安裝之後仍持續工作。
    zh-Hans: operator 监视自定义资源，并完成运维人员会做的事，例如备份和故障转移。和 Helm chart 不同，它在安装之后仍持续工作。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  topic: microservices
  ask:
    en: What does a team gain by splitting a monolith into microservices?
    zh-Hant: 把單體應用程式拆成微服務，團隊能得到什麼？
    zh-Hans: 把单体应用拆成微服务，团队能得到什么？
  right: {en: The parts can be released and scaled separately., zh-Hant: 各部分可以分別發布和擴縮。, zh-Hans: 各部分可以分别发布和扩缩。}
  wrong:
  - {en: The calls between the parts become faster., zh-Hant: 各部分之間的呼叫變得更快。, zh-Hans: 各部分之间的调用变得更快。}
  - {en: The whole system becomes simpler to operate., zh-Hant: 整個系統的維運變得更簡單。, zh-Hans: 整个系统的运维变得更简单。}
  - {en: The data is easier to keep consistent., zh-Hant: 各部分的資料更容易保持一致。, zh-Hans: 各部分的数据更容易保持一致。}
  because:
    en: Independence is the gain. Its price is that function calls become network calls, with more latency, more ways to fail and more to operate.
    zh-Hant: 好處在於彼此獨立。代價是函式呼叫變成網路呼叫，延遲更高、出錯的方式更多，要維運的東西也更多。
    zh-Hans: 好处在于彼此独立。代价是函数调用变成网络调用，延迟更高、出错的方式更多，要运维的东西也更多。

- maps: [KCNA/cloud-native-architecture/ecosystem]
  review: [first-config]
  ask:
    en: By the twelve-factor principles, where does the address of an application's database belong?
    zh-Hant: 依照十二要素原則，應用程式的資料庫位址應該放在哪裡？
    zh-Hans: 按照十二要素原则，应用的数据库地址应该放在哪里？
  right: {en: In the environment of each deployment, zh-Hant: 放在每個部署的環境變數裡, zh-Hans: 放在每个部署的环境变量里}
  wrong:
  - {en: In a separate image for each environment, zh-Hant: 放在每個環境各自的映像檔裡, zh-Hans: 放在每个环境各自的镜像里}
  - {en: In a separate branch for each environment, zh-Hant: 放在每個環境各自的分支裡, zh-Hans: 放在每个环境各自的分支里}
  - {en: In a constant in the source code, zh-Hant: 放在原始碼的常數裡, zh-Hans: 放在源代码的常量里}
  because:
    en: What differs between deployments is kept out of the code and the build. The image that was tested can then run unchanged in production.
    zh-Hant: 各部署之間不同的設定，不放進程式碼和建置結果。這樣測試過的映像檔就能原封不動地在正式環境執行。
    zh-Hans: 各部署之间不同的配置，不放进代码和构建产物。这样测试过的镜像就能原封不动地在生产环境运行。
