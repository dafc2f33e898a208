# Questions on the KCNA's competency "Application delivery". docs/contributing/content.md has their form.

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [gitops]
  ask:
    en: What marks GitOps, compared with a pipeline that runs `kubectl apply`?
    zh-Hant: 和執行 `kubectl apply` 的流水線相比，GitOps 的特點是什麼？
    zh-Hans: 和运行 `kubectl apply` 的流水线相比，GitOps 的特点是什么？
  right: {en: An agent pulls the desired state and keeps reconciling it., zh-Hant: 由代理程式拉取期望狀態，並持續調和。, zh-Hans: 由代理拉取期望状态，并持续调和。}
  wrong:
  - {en: The images are stored in Git beside the source code., zh-Hant: 映像檔和原始碼一起存放在 Git 裡。, zh-Hans: 镜像和源代码一起存放在 Git 里。}
  - {en: Every change that is made in the cluster is committed back to Git., zh-Hant: 叢集裡的每項變更都會提交回 Git。, zh-Hans: 集群里的每项变更都会提交回 Git。}
  - {en: A Git hook pushes each commit straight to the nodes., zh-Hant: Git hook 把每次提交直接推送到節點。, zh-Hans: Git hook 把每次提交直接推送到节点。}
  because:
    en: The desired state is declarative and versioned. An agent pulls it and compares it with the cluster all the time, so drift is noticed too.
    zh-Hant: 期望狀態是宣告式的，而且有版本紀錄。代理程式拉取它並不斷和叢集比較，所以也能發現偏移。
    zh-Hans: 期望状态是声明式的，而且有版本记录。代理拉取它并不断和集群比较，所以也能发现漂移。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [gitops]
  ask:
    en: Which two projects are GitOps controllers?
    zh-Hant: 哪兩個專案是 GitOps 控制器？
    zh-Hans: 哪两个项目是 GitOps 控制器？
  right: {en: Argo CD and Flux, zh-Hant: Argo CD 和 Flux, zh-Hans: Argo CD 和 Flux}
  wrong:
  - {en: Helm and Kustomize, zh-Hant: Helm 和 Kustomize, zh-Hans: Helm 和 Kustomize}
  - {en: Envoy and Linkerd, zh-Hant: Envoy 和 Linkerd, zh-Hans: Envoy 和 Linkerd}
  - {en: Harbor and Falco, zh-Hant: Harbor 和 Falco, zh-Hans: Harbor 和 Falco}
  because:
    en: Both run in the cluster and keep it in line with a repository. They can use Helm and Kustomize to render the manifests.
    zh-Hant: 兩者都在叢集裡執行，讓叢集和儲存庫保持一致。它們可以用 Helm 和 Kustomize 產生 manifest。
    zh-Hans: 两者都在集群里运行，让集群和仓库保持一致。它们可以用 Helm 和 Kustomize 产生 manifest。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [helm]
  ask:
    en: What does Helm call one installation of a chart in a cluster?
    zh-Hant: Helm 把 chart 在叢集裡的一次安裝稱為什麼？
    zh-Hans: Helm 把 chart 在集群里的一次安装称为什么？
  right: {en: A release, zh-Hant: release, zh-Hans: release}
  wrong:
  - {en: A repository, zh-Hant: repository, zh-Hans: repository}
  - {en: A template, zh-Hant: template, zh-Hans: template}
  - {en: An overlay, zh-Hant: overlay, zh-Hans: overlay}
  because:
    en: A chart can be installed several times, each as a release with its own name and values. Each upgrade adds a revision to it.
    zh-Hant: 一個 chart 可以安裝多次，每次都是一個有自己名稱和 values 的 release。每次升級會替它增加一個 revision。
    zh-Hans: 一个 chart 可以安装多次，每次都是一个有自己名称和 values 的 release。每次升级会为它增加一个 revision。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [kustomize]
  ask:
    en: How does Kustomize adapt manifests to an environment?
    zh-Hant: Kustomize 如何讓 manifest 適應不同的環境？
    zh-Hans: Kustomize 如何让 manifest 适应不同的环境？
  right: {en: An overlay patches a base of plain manifests., zh-Hant: 用 overlay 修補由普通 manifest 組成的 base。, zh-Hans: 用 overlay 修补由普通 manifest 组成的 base。}
  wrong:
  - {en: A values file fills in Go templates., zh-Hant: 用 values 檔案填入 Go 範本。, zh-Hans: 用 values 文件填入 Go 模板。}
  - {en: A webhook rewrites the objects on arrival., zh-Hant: 由 webhook 在物件送達時改寫。, zh-Hans: 由 webhook 在对象送达时改写。}
  - {en: A controller edits the running objects., zh-Hant: 由控制器修改執行中的物件。, zh-Hans: 由控制器修改运行中的对象。}
  because:
    en: It needs no templates and nothing in the cluster, and is built into kubectl as `apply -k`. Templates with values are Helm's way.
    zh-Hant: 它不需要範本，也不需要在叢集裡安裝任何東西，kubectl 的 `apply -k` 就內建了它。範本加 values 是 Helm 的做法。
    zh-Hans: 它不需要模板，也不需要在集群里安装任何东西，kubectl 的 `apply -k` 就内置了它。模板加 values 是 Helm 的做法。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [canary]
  ask:
    en: A new version gets 5 % of the requests, and more if its error rate stays low. What is this called?
    zh-Hant: 新版本先接收 5% 的請求，錯誤率夠低才增加。這種做法叫什麼？
    zh-Hans: 新版本先接收 5% 的请求，错误率够低才增加。这种做法叫什么？
  right: {en: A canary release, zh-Hant: 金絲雀發布, zh-Hans: 金丝雀发布}
  wrong:
  - {en: A blue/green release, zh-Hant: 藍綠發布, zh-Hans: 蓝绿发布}
  - {en: A recreate deployment, zh-Hant: 重建式部署, zh-Hans: 重建式部署}
  - {en: A rollback, zh-Hant: 回滾, zh-Hans: 回滚}
  because:
    en: A canary exposes few users to a fault. Blue/green runs both versions in full, and switches all traffic at once.
    zh-Hant: 金絲雀發布讓故障只影響少數使用者。藍綠發布則是兩個版本都完整執行，再一次切換所有流量。
    zh-Hans: 金丝雀发布让故障只影响少数用户。蓝绿发布则是两个版本都完整运行，再一次切换所有流量。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [surge]
  ask:
    en: "A Deployment has 4 replicas, `maxSurge: 1` and `maxUnavailable: 0`. How does a rolling update begin?"
    zh-Hant: "Deployment 有 4 個副本，設定為 `maxSurge: 1` 和 `maxUnavailable: 0`。滾動更新如何開始？"
    zh-Hans: "Deployment 有 4 个副本，设置为 `maxSurge: 1` 和 `maxUnavailable: 0`。滚动更新如何开始？"
  right: {en: "One new Pod starts, and all old ones stay.", zh-Hant: 啟動一個新 Pod，舊的全部保留。, zh-Hans: 启动一个新 Pod，旧的全部保留。}
  wrong:
  - {en: "One old Pod stops, and then a new one starts.", zh-Hant: 先停止一個舊 Pod，再啟動一個新的。, zh-Hans: 先停止一个旧 Pod，再启动一个新的。}
  - {en: "Four new Pods start, and all old ones stay.", zh-Hant: 啟動四個新 Pod，舊的全部保留。, zh-Hans: 启动四个新 Pod，旧的全部保留。}
  - {en: "All old Pods stop, and then one new one starts.", zh-Hant: 先停止所有舊 Pod，再啟動一個新的。, zh-Hans: 先停止所有旧 Pod，再启动一个新的。}
  because:
    en: There may be five Pods, and four must be available. So an old Pod goes only when a new one is available.
    zh-Hant: 最多可以有五個 Pod，而且必須有四個可用。所以要等新的 Pod 可用之後，舊的才會被移除。
    zh-Hans: 最多可以有五个 Pod，而且必须有四个可用。所以要等新的 Pod 可用之后，旧的才会被移除。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [rollout-undo]
  ask:
    en: Which change to a Deployment starts a rollout?
    zh-Hant: 對 Deployment 的哪種修改會觸發新一輪更新？
    zh-Hans: 对 Deployment 的哪种修改会触发新一轮更新？
  right: {en: A new image in its Pod template, zh-Hant: 更換 Pod 範本裡的映像檔, zh-Hans: 更换 Pod 模板里的镜像}
  wrong:
  - {en: A higher number of `replicas`, zh-Hant: 調高 `replicas`, zh-Hans: 调高 `replicas`}
  - {en: A new label in its own metadata, zh-Hant: 在它自己的 metadata 加上標籤, zh-Hans: 在它自己的 metadata 加上标签}
  - {en: A new value in a ConfigMap that it uses, zh-Hant: 修改它所使用的 ConfigMap 的值, zh-Hans: 修改它所使用的 ConfigMap 的值}
  because:
    en: Only a change of `spec.template` makes a new revision. Scaling changes the present ReplicaSet, and the Deployment does not watch ConfigMaps.
    zh-Hant: 只有修改 `spec.template` 才會產生新的版本。擴縮只是修改目前的 ReplicaSet，而 Deployment 不會監看 ConfigMap。
    zh-Hans: 只有修改 `spec.template` 才会产生新的版本。扩缩只是修改目前的 ReplicaSet，而 Deployment 不会监听 ConfigMap。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [rollout-undo]
  ask:
    en: From where does `kubectl rollout undo` get the earlier version of a Deployment?
    zh-Hant: "`kubectl rollout undo` 從哪裡取得 Deployment 先前的版本？"
    zh-Hans: "`kubectl rollout undo` 从哪里获取 Deployment 先前的版本？"
  right: {en: From an old ReplicaSet, zh-Hant: 舊的 ReplicaSet, zh-Hans: 旧的 ReplicaSet}
  wrong:
  - {en: From a snapshot of etcd, zh-Hant: etcd 的快照, zh-Hans: etcd 的快照}
  - {en: From the image registry, zh-Hant: 映像檔倉庫, zh-Hans: 镜像仓库}
  - {en: From kubectl's local cache, zh-Hant: kubectl 的本機快取, zh-Hans: kubectl 的本地缓存}
  because:
    en: Old ReplicaSets are kept with zero replicas, by default ten of them. The undo copies the Pod template of one back.
    zh-Hant: 舊的 ReplicaSet 會以零個副本保留下來，預設保留十個。undo 會把其中一個的 Pod 範本複製回來。
    zh-Hans: 旧的 ReplicaSet 会以零个副本保留下来，默认保留十个。undo 会把其中一个的 Pod 模板复制回来。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [hpa]
  ask:
    en: What does a HorizontalPodAutoscaler change when the load grows?
    zh-Hant: 負載增加時，HorizontalPodAutoscaler 會改變什麼？
    zh-Hans: 负载增加时，HorizontalPodAutoscaler 会改变什么？
  right: {en: The number of a workload's replicas, zh-Hant: 工作負載的副本數, zh-Hans: 工作负载的副本数}
  wrong:
  - {en: The requests of a workload's containers, zh-Hant: 工作負載中容器的 request, zh-Hans: 工作负载中容器的 request}
  - {en: The number of the cluster's nodes, zh-Hant: 叢集的節點數, zh-Hans: 集群的节点数}
  - {en: The priority of a workload's Pods, zh-Hant: 工作負載中 Pod 的優先權, zh-Hans: 工作负载中 Pod 的优先级}
  because:
    en: Horizontal means more Pods. The VerticalPodAutoscaler changes requests, and a node autoscaler adds nodes.
    zh-Hant: 水平擴縮就是增加 Pod。VerticalPodAutoscaler 調整 request，節點自動擴縮器則增加節點。
    zh-Hans: 水平扩缩就是增加 Pod。VerticalPodAutoscaler 调整 request，节点自动扩缩器则增加节点。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [rollout-undo]
  ask:
    en: The new Pods of a rolling update never become ready, and `progressDeadlineSeconds` passes. What does the Deployment do?
    zh-Hant: 滾動更新的新 Pod 一直沒有就緒，`progressDeadlineSeconds` 也過了。Deployment 會怎麼做？
    zh-Hans: 滚动更新的新 Pod 一直没有就绪，`progressDeadlineSeconds` 也过了。Deployment 会怎么做？
  right: {en: It reports the failure and stays as it is., zh-Hant: 回報失敗，並維持現狀。, zh-Hans: 报告失败，并保持现状。}
  wrong:
  - {en: It rolls back to the previous version., zh-Hant: 回滾到前一個版本。, zh-Hans: 回滚到上一个版本。}
  - {en: It replaces the remaining old Pods anyway., zh-Hant: 照樣替換剩下的舊 Pod。, zh-Hans: 照样替换剩下的旧 Pod。}
  - {en: It deletes the new Pods and pauses., zh-Hant: 刪除新的 Pod 並暫停。, zh-Hans: 删除新的 Pod 并暂停。}
  because:
    en: The deadline only sets the condition `Progressing` to false. The remaining old Pods keep serving, and a rollback is up to you or your pipeline.
    zh-Hant: 期限到了只會把 `Progressing` 狀況設為 false。剩下的舊 Pod 繼續服務，要不要回滾由你或你的流水線決定。
    zh-Hans: 期限到了只会把 `Progressing` 状况设为 false。剩下的旧 Pod 继续服务，要不要回滚由你或你的流水线决定。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [build-image]
  ask:
    en: "A Deployment runs `web:latest` with `imagePullPolicy: Always`. You push a new image under that tag, and apply the unchanged manifest. What happens?"
    zh-Hant: "某個 Deployment 以 `imagePullPolicy: Always` 執行 `web:latest`。你用這個標籤推送新的映像檔，再套用沒有修改的清單檔案。會發生什麼事？"
    zh-Hans: "某个 Deployment 以 `imagePullPolicy: Always` 运行 `web:latest`。你用这个标签推送新镜像，再应用没有修改的清单。会发生什么？"
  right: {en: The Pods go on running the old image., zh-Hant: Pod 繼續執行舊的映像檔。, zh-Hans: Pod 继续运行旧镜像。}
  wrong:
  - {en: A rolling update to the new image begins., zh-Hant: 開始滾動更新到新的映像檔。, zh-Hans: 开始滚动更新到新镜像。}
  - {en: The kubelets notice it and restart the containers., zh-Hant: kubelet 發現後重新啟動容器。, zh-Hans: kubelet 发现后重启容器。}
  - {en: All Pods are recreated at once., zh-Hant: 所有 Pod 同時重建。, zh-Hans: 所有 Pod 同时重建。}
  because:
    en: The Pod template is the same, so there is nothing to roll out. `Always` applies when a container starts, and nothing in Kubernetes watches a registry.
    zh-Hant: Pod 範本沒有改變，所以不會更版。`Always` 只在容器啟動時起作用，Kubernetes 不會監看映像檔倉庫。
    zh-Hans: Pod 模板没有改变，所以不会上线。`Always` 只在容器启动时起作用，Kubernetes 不会监视镜像仓库。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [canary]
  ask:
    en: Two Deployments run the old and the new version in full. How do you switch new connections over in one step, as in a blue/green release?
    zh-Hant: 兩個 Deployment 分別完整執行舊版和新版。要像藍綠發布那樣一步切換新的連線，該怎麼做？
    zh-Hans: 两个 Deployment 分别完整运行旧版和新版。要像蓝绿发布那样一步切换新的连接，该怎么做？
  right: {en: Change the selector of the Service., zh-Hant: 修改 Service 的選擇器。, zh-Hans: 修改 Service 的选择器。}
  wrong:
  - {en: Change the selector of the old Deployment., zh-Hant: 修改舊 Deployment 的選擇器。, zh-Hans: 修改旧 Deployment 的选择器。}
  - {en: Set the strategy to `BlueGreen`., zh-Hant: 把策略設為 `BlueGreen`。, zh-Hans: 把策略设为 `BlueGreen`。}
  - {en: Give the new Pods a higher priority., zh-Hant: 給新的 Pod 更高的優先順序。, zh-Hans: 给新的 Pod 更高的优先级。}
  because:
    en: The Service's selector decides which Pods get connections, and changing it back is the rollback. A Deployment knows only the strategies `RollingUpdate` and `Recreate`.
    zh-Hant: Service 的選擇器決定哪些 Pod 收到連線，把它改回去就是回滾。Deployment 只有 `RollingUpdate` 和 `Recreate` 兩種策略。
    zh-Hans: Service 的选择器决定哪些 Pod 收到连接，把它改回去就是回滚。Deployment 只有 `RollingUpdate` 和 `Recreate` 两种策略。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [helm]
  ask:
    en: A Helm release is at revision 3. You roll it back to revision 1. What does its history show?
    zh-Hant: 某個 Helm release 目前是修訂版 3。你把它回滾到修訂版 1。歷史紀錄會顯示什麼？
    zh-Hans: 某个 Helm release 目前是修订版 3。你把它回滚到修订版 1。历史记录会显示什么？
  right: {en: "A new revision 4, with the content of 1", zh-Hant: 新的修訂版 4，內容和 1 相同, zh-Hans: 新的修订版 4，内容和 1 相同}
  wrong:
  - {en: "Revision 1 alone, as 2 and 3 are deleted", zh-Hant: 只有修訂版 1，2 和 3 被刪除, zh-Hans: 只有修订版 1，2 和 3 被删除}
  - {en: "Three revisions, with 1 as the current one", zh-Hant: 三個修訂版，目前的是 1, zh-Hans: 三个修订版，当前的是 1}
  - {en: "Three revisions, with 3 overwritten by 1", zh-Hant: 三個修訂版，3 被 1 覆寫, zh-Hans: 三个修订版，3 被 1 覆盖}
  because:
    en: Every install, upgrade and rollback adds a revision. A rollback applies the stored manifests again, and does not restore the data in volumes.
    zh-Hant: 每次安裝、升級和回滾都會新增一個修訂版。回滾會重新套用儲存的清單檔案，但不會還原磁碟區裡的資料。
    zh-Hans: 每次安装、升级和回滚都会新增一个修订版。回滚会重新应用保存的清单，但不会恢复卷里的数据。

- maps: [KCNA/cloud-native-delivery/delivery]
  topic: continuous deployment
  ask:
    en: What sets continuous deployment apart from continuous delivery?
    zh-Hant: 持續部署和持續交付的差別是什麼？
    zh-Hans: 持续部署和持续交付的区别是什么？
  right: {en: Changes reach production without a manual approval., zh-Hant: 變更不經人工核准就進入正式環境。, zh-Hans: 变更不经人工审批就进入生产环境。}
  wrong:
  - {en: Changes are built and tested after every commit., zh-Hant: 每次提交後都會建置並測試。, zh-Hans: 每次提交后都会构建并测试。}
  - {en: Changes are released without any downtime., zh-Hant: 發布變更時完全不會停機。, zh-Hans: 发布变更时完全不会停机。}
  - {en: Changes are pulled from Git by an agent., zh-Hant: 變更由叢集裡的代理程式從 Git 拉取。, zh-Hans: 变更由集群里的代理从 Git 拉取。}
  because:
    en: Both build and test every change, and keep it ready for release. With delivery a person may decide when it goes out, and with deployment the pipeline does.
    zh-Hant: 兩者都會建置並測試每項變更，讓它隨時可以發布。持續交付可以由人決定何時發布，持續部署則由流水線自動完成。
    zh-Hans: 两者都会构建并测试每项变更，让它随时可以发布。持续交付可以由人决定何时发布，持续部署则由流水线自动完成。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [gitops]
  topic: GitOps
  ask:
    en: A GitOps agent with self-healing manages a Deployment. You change its image with kubectl. What happens?
    zh-Hant: 某個 Deployment 由開啟自我修復的 GitOps 代理程式管理。你用 kubectl 修改了它的映像檔。會發生什麼事？
    zh-Hans: 某个 Deployment 由开启自愈的 GitOps 代理管理。你用 kubectl 修改了它的镜像。会发生什么？
  right: {en: The agent changes it back to what Git says., zh-Hant: 代理程式把它改回 Git 裡的內容。, zh-Hans: 代理把它改回 Git 里的内容。}
  wrong:
  - {en: The agent commits your change to Git., zh-Hant: 代理程式把你的修改提交到 Git。, zh-Hans: 代理把你的修改提交到 Git。}
  - {en: The API server refuses your change., zh-Hant: API server 拒絕你的修改。, zh-Hans: API server 拒绝你的修改。}
  - {en: Your change stays until the next commit., zh-Hant: 你的修改會保留到下一次提交。, zh-Hans: 你的修改会保留到下一次提交。}
  because:
    en: Git holds the desired state, and the agent keeps correcting what differs from it. A change lasts only if it is made in the repository.
    zh-Hant: 期望狀態存放在 Git，代理程式會不斷修正與它不同的地方。只有在儲存庫裡做的修改才會持久。
    zh-Hans: 预期状态存放在 Git，代理会不断纠正与它不同的地方。只有在仓库里做的修改才会持久。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [zero-lost]
  ask:
    en: An application needs a minute to start, and has no probes. When does a rolling update count a new Pod as available by default?
    zh-Hant: 某個應用程式需要一分鐘才能啟動，而且沒有任何探測。滾動更新預設何時會把新的 Pod 算作可用？
    zh-Hans: 某个应用需要一分钟才能启动，而且没有任何探针。滚动更新默认何时会把新的 Pod 算作可用？
  right: {en: As soon as its container has started, zh-Hant: 容器一啟動就算, zh-Hans: 容器一启动就算}
  wrong:
  - {en: As soon as its port accepts connections, zh-Hant: 連接埠開始接受連線時, zh-Hans: 端口开始接受连接时}
  - {en: After its first successful request, zh-Hant: 第一個請求成功之後, zh-Hans: 第一个请求成功之后}
  - {en: After the image's `HEALTHCHECK` passes, zh-Hant: 映像檔的 `HEALTHCHECK` 通過之後, zh-Hans: 镜像的 `HEALTHCHECK` 通过之后}
  because:
    en: Without a readiness probe, a running container counts as ready. The update then removes the old Pods before the new ones can answer. Kubernetes ignores an image's `HEALTHCHECK`.
    zh-Hant: 沒有就緒探測時，執行中的容器就算就緒。於是新的 Pod 還無法回應，舊的就被移除了。Kubernetes 不理會映像檔的 `HEALTHCHECK`。
    zh-Hans: 没有就绪探针时，运行中的容器就算就绪。于是新的 Pod 还无法响应，旧的就被移除了。Kubernetes 不理会镜像的 `HEALTHCHECK`。

- maps: [KCNA/cloud-native-delivery/delivery]
  review: [rollout-undo, surge]
  ask:
    en: Which setting limits how many Pods of a Deployment are down during its rolling update?
    zh-Hant: 哪個設定限制 Deployment 在滾動更新期間最多有幾個 Pod 無法使用？
    zh-Hans: 哪个设置限制 Deployment 在滚动更新期间最多有几个 Pod 不可用？
  right: {en: "`maxUnavailable` in its strategy", zh-Hant: 它的策略裡的 `maxUnavailable`, zh-Hans: 它的策略里的 `maxUnavailable`}
  wrong:
  - {en: "`maxUnavailable` in a disruption budget", zh-Hant: 中斷預算裡的 `maxUnavailable`, zh-Hans: 干扰预算里的 `maxUnavailable`}
  - {en: "`minReplicas` in its autoscaler", zh-Hant: 它的自動擴縮器裡的 `minReplicas`, zh-Hans: 它的自动扩缩器里的 `minReplicas`}
  - {en: "`maxSurge` in its strategy", zh-Hant: 它的策略裡的 `maxSurge`, zh-Hans: 它的策略里的 `maxSurge`}
  because:
    en: A rollout deletes Pods directly, and follows only its own strategy. A PodDisruptionBudget restrains evictions, and `maxSurge` limits the extra Pods.
    zh-Hant: 更版會直接刪除 Pod，只遵守自己的策略。PodDisruptionBudget 約束的是驅逐，`maxSurge` 限制的是額外的 Pod。
    zh-Hans: 上线会直接删除 Pod，只遵守自己的策略。PodDisruptionBudget 约束的是驱逐，`maxSurge` 限制的是额外的 Pod。
