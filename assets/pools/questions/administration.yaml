# Questions on the KCNA's competency "Administration". docs/contributing/content.md has their form.

- maps: [KCNA/fundamentals/administration]
  review: [quorum]
  ask:
    en: An etcd cluster has five members. How many may fail while writes still work?
    zh-Hant: etcd 叢集有五個成員。最多可以有幾個故障，而寫入仍然正常？
    zh-Hans: etcd 集群有五个成员。最多可以有几个故障，而写入仍然正常？
  right: "2"
  wrong:
  - "1"
  - "3"
  - "4"
  because:
    en: A write needs more than half of the members, which is three of five.
    zh-Hant: 寫入需要過半數的成員，五個成員就需要三個。
    zh-Hans: 写入需要过半数的成员，五个成员就需要三个。

- maps: [KCNA/fundamentals/administration]
  review: [drain]
  ask:
    en: What does `kubectl drain` do beyond `kubectl cordon`?
    zh-Hant: "`kubectl drain` 比 `kubectl cordon` 多做了什麼？"
    zh-Hans: "`kubectl drain` 比 `kubectl cordon` 多做了什么？"
  right: {en: It evicts the Pods that run on the node., zh-Hant: 驅逐節點上正在執行的 Pod。, zh-Hans: 驱逐节点上正在运行的 Pod。}
  wrong:
  - {en: It keeps new Pods away from the node., zh-Hant: 不讓新的 Pod 排到節點上。, zh-Hans: 不让新的 Pod 排到节点上。}
  - {en: It stops the kubelet of the node., zh-Hant: 停止節點的 kubelet。, zh-Hans: 停止节点的 kubelet。}
  - {en: It removes the node from the cluster., zh-Hant: 把節點從叢集移除。, zh-Hans: 把节点从集群移除。}
  because:
    en: Both mark the node as unschedulable. A drain then evicts its Pods, except those of DaemonSets and static Pods.
    zh-Hant: 兩者都會把節點標為不可排程。drain 接著會驅逐上面的 Pod，但 DaemonSet 的 Pod 和靜態 Pod 除外。
    zh-Hans: 两者都会把节点标为不可调度。drain 接着会驱逐上面的 Pod，但 DaemonSet 的 Pod 和静态 Pod 除外。

- maps: [KCNA/fundamentals/administration]
  review: [drain]
  ask:
    en: Which of these can a PodDisruptionBudget hold back?
    zh-Hant: PodDisruptionBudget 可以擋下哪一種情況？
    zh-Hans: PodDisruptionBudget 可以挡下哪一种情况？
  right: {en: An eviction by `kubectl drain`, zh-Hant: "`kubectl drain` 發起的驅逐", zh-Hans: "`kubectl drain` 发起的驱逐"}
  wrong:
  - {en: A `kubectl delete pod`, zh-Hant: "`kubectl delete pod`", zh-Hans: "`kubectl delete pod`"}
  - {en: The loss of Pods when a node fails, zh-Hant: 節點故障造成的 Pod 損失, zh-Hans: 节点故障造成的 Pod 损失}
  - {en: A kill for exceeding a memory limit, zh-Hant: 超過記憶體 limit 而被終止, zh-Hans: 超过内存 limit 而被终止}
  because:
    en: A budget is checked by the Eviction API, which a drain uses. A plain deletion bypasses it, and failures cannot be refused.
    zh-Hant: drain 使用的 Eviction API 會檢查這個預算。直接刪除會繞過它，而故障是無法拒絕的。
    zh-Hans: drain 使用的 Eviction API 会检查这个预算。直接删除会绕过它，而故障是无法拒绝的。

- maps: [KCNA/fundamentals/administration]
  review: [upgrade]
  ask:
    en: In a kubeadm cluster, what is upgraded to a new minor version first?
    zh-Hant: 在 kubeadm 叢集裡，升級到新的次要版本時，最先升級的是什麼？
    zh-Hans: 在 kubeadm 集群里，升级到新的次版本时，最先升级的是什么？
  right: {en: The control plane, zh-Hant: 控制平面, zh-Hans: 控制平面}
  wrong:
  - {en: The kubelets of the workers, zh-Hant: 工作節點的 kubelet, zh-Hans: 工作节点的 kubelet}
  - {en: kube-proxy on the workers, zh-Hant: 工作節點的 kube-proxy, zh-Hans: 工作节点的 kube-proxy}
  - {en: The applications' images, zh-Hant: 應用程式的映像檔, zh-Hans: 应用程序的镜像}
  because:
    en: A kubelet may be up to three minor versions older than the API server, but never newer.
    zh-Hant: kubelet 最多可以比 API server 舊三個次要版本，但絕不能比它新。
    zh-Hans: kubelet 最多可以比 API server 旧三个次版本，但绝不能比它新。

- maps: [KCNA/fundamentals/administration]
  review: [ha-masters]
  ask:
    en: Who starts a static Pod?
    zh-Hant: 靜態 Pod 由誰啟動？
    zh-Hans: 静态 Pod 由谁启动？
  right: {en: "The kubelet, from a file on its node", zh-Hant: kubelet，依據節點上的檔案, zh-Hans: kubelet，依据节点上的文件}
  wrong:
  - {en: "The scheduler, before all other Pods", zh-Hant: 排程器，而且早於其他所有 Pod, zh-Hans: 调度器，而且早于其他所有 Pod}
  - {en: "The DaemonSet controller, on every node", zh-Hant: DaemonSet 控制器，在每個節點上, zh-Hans: DaemonSet 控制器，在每个节点上}
  - {en: "The API server, from a key in etcd", zh-Hant: API server，依據 etcd 裡的鍵, zh-Hans: API server，依据 etcd 里的键}
  because:
    en: The kubelet watches a folder, with kubeadm `/etc/kubernetes/manifests`. That needs no API server, so the control plane itself can run this way.
    zh-Hant: kubelet 會監看一個資料夾，在 kubeadm 是 `/etc/kubernetes/manifests`。這不需要 API server，所以控制平面自己也能這樣執行。
    zh-Hans: kubelet 会监听一个文件夹，在 kubeadm 是 `/etc/kubernetes/manifests`。这不需要 API server，所以控制平面自己也能这样运行。

- maps: [KCNA/fundamentals/administration]
  review: [quota]
  ask:
    en: Which object limits the total CPU that all Pods of a namespace may request?
    zh-Hant: 哪種物件可以限制一個命名空間裡所有 Pod 的 CPU request 總和？
    zh-Hans: 哪种对象可以限制一个命名空间里所有 Pod 的 CPU request 总和？
  right: ResourceQuota
  wrong:
  - LimitRange
  - PriorityClass
  - PodDisruptionBudget
  because:
    en: A ResourceQuota limits sums in a namespace. A LimitRange sets defaults and bounds for each single container, Pod or claim.
    zh-Hant: ResourceQuota 限制的是命名空間裡的總和。LimitRange 則是替個別的容器、Pod 或 PVC 設定預設值和上下限。
    zh-Hans: ResourceQuota 限制的是命名空间里的总和。LimitRange 则是为个别的容器、Pod 或 PVC 设置默认值和上下限。

- maps: [KCNA/fundamentals/administration]
  review: [new-user]
  ask:
    en: What does a context in a kubeconfig combine?
    zh-Hant: kubeconfig 裡的一個 context 由哪些東西組成？
    zh-Hans: kubeconfig 里的一个 context 由哪些东西组成？
  right: {en: "A cluster, a user and a namespace", zh-Hant: 叢集、使用者和命名空間, zh-Hans: 集群、用户和命名空间}
  wrong:
  - {en: "A cluster, a role and a binding", zh-Hant: 叢集、角色和綁定, zh-Hans: 集群、角色和绑定}
  - {en: "A node, a user and a namespace", zh-Hant: 節點、使用者和命名空間, zh-Hans: 节点、用户和命名空间}
  - {en: "A user, a role and an API version", zh-Hant: 使用者、角色和 API 版本, zh-Hans: 用户、角色和 API 版本}
  because:
    en: A context says which server to call, with whose credentials, and optionally the default namespace. Roles are stored in the cluster.
    zh-Hant: context 指定要連哪個伺服器、用誰的憑據，還可以指定預設的命名空間。角色則存放在叢集裡。
    zh-Hans: context 指定要连哪个服务器、用谁的凭据，还可以指定默认的命名空间。角色则存放在集群里。

- maps: [KCNA/fundamentals/administration]
  review: [operator]
  ask:
    en: What does a CustomResourceDefinition add by itself?
    zh-Hant: CustomResourceDefinition 本身會帶來什麼？
    zh-Hans: CustomResourceDefinition 本身会带来什么？
  right: {en: A new kind of object that the API stores, zh-Hant: 一種可由 API 儲存的新物件類型, zh-Hans: 一种可由 API 存储的新对象类型}
  wrong:
  - {en: A controller that acts on new objects, zh-Hant: 一個處理新物件的控制器, zh-Hans: 一个处理新对象的控制器}
  - {en: A new field in a built-in kind, zh-Hant: 內建類型的一個新欄位, zh-Hans: 内置类型的一个新字段}
  - {en: A second API server behind the first, zh-Hant: 位於原伺服器後面的第二個 API server, zh-Hans: 位于原服务器后面的第二个 API server}
  because:
    en: The API server then stores and validates such objects. Nothing acts on them until a controller does; the two together are an operator.
    zh-Hant: 之後 API server 會儲存並驗證這種物件。要有控制器才會有人處理它們；兩者合起來就是 operator。
    zh-Hans: 之后 API server 会存储并验证这种对象。要有控制器才会有人处理它们；两者合起来就是 operator。

- maps: [KCNA/fundamentals/administration]
  review: [black-start]
  ask:
    en: The whole control plane is down for ten minutes. What happens to the containers on the workers?
    zh-Hant: 整個控制平面停擺十分鐘。工作節點上的容器會怎樣？
    zh-Hans: 整个控制平面停摆十分钟。工作节点上的容器会怎样？
  right: {en: They keep running., zh-Hant: 繼續執行。, zh-Hans: 继续运行。}
  wrong:
  - {en: They are stopped after five minutes., zh-Hant: 五分鐘後被停止。, zh-Hans: 五分钟后被停止。}
  - {en: They are paused until it returns., zh-Hant: 暫停，直到控制平面恢復。, zh-Hans: 暂停，直到控制平面恢复。}
  - {en: They are moved to other nodes., zh-Hant: 被移到其他節點。, zh-Hans: 被移到其他节点。}
  because:
    en: The kubelets keep their containers running, and even restart them. But nothing can be created, scheduled or changed meanwhile.
    zh-Hant: kubelet 會讓容器繼續執行，甚至會重新啟動它們。但這段期間無法建立、排程或修改任何東西。
    zh-Hans: kubelet 会让容器继续运行，甚至会重启它们。但这段期间无法创建、调度或修改任何东西。

- maps: [KCNA/fundamentals/administration]
  review: [first-namespace, will-not-die]
  ask:
    en: You delete a namespace that still has Deployments and Secrets. What happens to them?
    zh-Hant: 你刪除了一個還有 Deployment 和 Secret 的命名空間。它們會怎樣？
    zh-Hans: 你删除了一个还有 Deployment 和 Secret 的命名空间。它们会怎样？
  right: {en: They are deleted with it., zh-Hant: 跟著一起被刪除。, zh-Hans: 跟着一起被删除。}
  wrong:
  - {en: They move to `default`., zh-Hant: 被移到 `default`。, zh-Hans: 被移到 `default`。}
  - {en: They make the request fail., zh-Hant: 它們會讓刪除請求失敗。, zh-Hans: 它们会让删除请求失败。}
  - {en: They run on without a namespace., zh-Hant: 在沒有命名空間的情況下繼續執行。, zh-Hans: 在没有命名空间的情况下继续运行。}
  because:
    en: The namespace controller deletes every object in the namespace, and the namespace is `Terminating` until the last one is gone. Nothing asks for confirmation by default.
    zh-Hant: 命名空間控制器會刪除其中的每個物件，在最後一個消失之前，命名空間都是 `Terminating`。預設不會要求確認。
    zh-Hans: 命名空间控制器会删除其中的每个对象，在最后一个消失之前，命名空间都是 `Terminating`。默认不会要求确认。

- maps: [KCNA/fundamentals/administration]
  review: [will-not-die]
  ask:
    en: You deleted a custom resource an hour ago. It is still there, with a `deletionTimestamp`. What keeps it?
    zh-Hant: 你一小時前刪除了一個自訂資源。它還在，而且帶有 `deletionTimestamp`。是什麼留住了它？
    zh-Hans: 你一小时前删除了一个自定义资源。它还在，而且带有 `deletionTimestamp`。是什么留住了它？
  right: {en: A finalizer that has not been removed, zh-Hant: 還沒被移除的 finalizer, zh-Hans: 还没被移除的 finalizer}
  wrong:
  - {en: An owner that keeps creating it again, zh-Hant: 不斷重新建立它的擁有者, zh-Hans: 不断重新创建它的属主}
  - {en: A missing permission to delete it, zh-Hant: 缺少刪除它的權限, zh-Hans: 缺少删除它的权限}
  - {en: A PodDisruptionBudget that selects it, zh-Hant: 選取它的 PodDisruptionBudget, zh-Hans: 选中它的 PodDisruptionBudget}
  because:
    en: The timestamp shows that the deletion was accepted. The object stays until its list of finalizers is empty, which often fails because the controller that should clean up is gone.
    zh-Hant: 這個時間戳記表示刪除已被接受。物件會留到 finalizer 清單清空為止；清不空的常見原因，是負責善後的控制器已經不在了。
    zh-Hans: 这个时间戳表示删除已被接受。对象会留到 finalizer 列表清空为止；清不空的常见原因，是负责清理的控制器已经不在了。

- maps: [KCNA/fundamentals/administration]
  review: [will-not-die]
  ask:
    en: A node is cut off from the network. What does `kubectl delete pod --force` do to a Pod on it?
    zh-Hant: 某個節點的網路斷了。`kubectl delete pod --force` 對它上面的 Pod 會做什麼？
    zh-Hans: 某个节点的网络断了。`kubectl delete pod --force` 对它上面的 Pod 会做什么？
  right: {en: It removes the object without stopping the process., zh-Hant: 移除物件，但不會停止行程。, zh-Hans: 移除对象，但不会停止进程。}
  wrong:
  - {en: "It kills the process, and then removes the object.", zh-Hant: 先終止行程，再移除物件。, zh-Hans: 先杀死进程，再移除对象。}
  - {en: It has the cloud provider power off the node., zh-Hant: 請雲端供應商關閉節點的電源。, zh-Hans: 让云厂商关闭节点的电源。}
  - {en: It waits until the kubelet confirms the deletion., zh-Hant: 等到 kubelet 確認刪除為止。, zh-Hans: 等到 kubelet 确认删除为止。}
  because:
    en: A forced deletion only skips the wait for the kubelet. The container may go on running, so a StatefulSet can end up with two Pods of the same identity.
    zh-Hant: 強制刪除只是不再等待 kubelet。容器可能還在執行，所以 StatefulSet 可能出現兩個身分相同的 Pod。
    zh-Hans: 强制删除只是不再等待 kubelet。容器可能还在运行，所以 StatefulSet 可能出现两个身份相同的 Pod。

- maps: [KCNA/fundamentals/administration]
  review: [quorum]
  ask:
    en: Which of these does a snapshot of etcd contain?
    zh-Hant: etcd 的快照包含下列哪一項？
    zh-Hans: etcd 的快照包含下列哪一项？
  right: {en: The values of Secrets, zh-Hant: Secret 的值, zh-Hans: Secret 的值}
  wrong:
  - {en: The files on PersistentVolumes, zh-Hant: PersistentVolume 上的檔案, zh-Hans: PersistentVolume 上的文件}
  - {en: The images of running Pods, zh-Hant: 執行中 Pod 的映像檔, zh-Hans: 运行中 Pod 的镜像}
  - {en: The logs of containers, zh-Hant: 容器的日誌, zh-Hans: 容器的日志}
  because:
    en: etcd holds the objects of the API, including Secrets, so a snapshot has to be protected. Volumes, images and logs are stored elsewhere and need backups of their own.
    zh-Hant: etcd 存放 API 的物件，Secret 也在其中，所以快照必須妥善保護。磁碟區、映像檔和日誌存放在別處，需要另外備份。
    zh-Hans: etcd 存放 API 的对象，Secret 也在其中，所以快照必须妥善保护。卷、镜像和日志存放在别处，需要另外备份。

- maps: [KCNA/fundamentals/administration]
  review: [ha-masters, control-loop]
  ask:
    en: Each of three control-plane nodes runs a kube-scheduler. How do they divide the work?
    zh-Hant: 三個控制平面節點各執行一個 kube-scheduler。它們如何分工？
    zh-Hans: 三个控制平面节点各运行一个 kube-scheduler。它们如何分工？
  right: {en: "One holds a Lease and works, while the others wait.", zh-Hant: 一個持有 Lease 並負責工作，其餘的待命。, zh-Hans: 一个持有 Lease 并负责工作，其余的待命。}
  wrong:
  - {en: A load balancer gives each a third of the Pods., zh-Hant: 負載平衡器分給每一個三分之一的 Pod。, zh-Hans: 负载均衡器分给每一个三分之一的 Pod。}
  - {en: "They vote on each Pod, and the majority wins.", zh-Hant: 對每個 Pod 投票，由多數決定。, zh-Hans: 对每个 Pod 投票，由多数决定。}
  - {en: Each looks after a third of the nodes., zh-Hant: 各自負責三分之一的節點。, zh-Hans: 各自负责三分之一的节点。}
  because:
    en: The scheduler and the controller manager elect a leader, so that two copies do not make conflicting decisions. API servers, by contrast, all work at once.
    zh-Hant: 排程器和控制器管理員會選出領導者，以免兩個實例做出互相衝突的決定。API server 則是全部同時工作。
    zh-Hans: 调度器和控制器管理器会选出领导者，以免两个实例做出互相冲突的决定。API server 则是全部同时工作。

- maps: [KCNA/fundamentals/administration]
  review: [upgrade]
  ask:
    en: How do you take a kubeadm control plane from v1.33 to v1.36?
    zh-Hant: 要如何把 kubeadm 的控制平面從 v1.33 升級到 v1.36？
    zh-Hans: 要如何把 kubeadm 的控制平面从 v1.33 升级到 v1.36？
  right: {en: "In three upgrades, through v1.34 and v1.35", zh-Hant: 升級三次，依序經過 v1.34 和 v1.35, zh-Hans: 升级三次，依次经过 v1.34 和 v1.35}
  wrong:
  - {en: "In one upgrade, as the major version is the same", zh-Hant: 升級一次，因為主版本相同, zh-Hans: 升级一次，因为主版本相同}
  - {en: "In one upgrade, after draining all nodes", zh-Hant: 先排空所有節點，再升級一次, zh-Hans: 先排空所有节点，再升级一次}
  - {en: Through every patch release in between, zh-Hant: 依序經過中間的每個修補版本, zh-Hans: 依次经过中间的每个补丁版本}
  because:
    en: The control plane moves one minor version at a time. Patch releases can be skipped, and only kubelets and kube-proxy may lag by up to three minor versions.
    zh-Hant: 控制平面一次只能升級一個次要版本。修補版本可以跳過；可以落後多達三個次要版本的只有 kubelet 和 kube-proxy。
    zh-Hans: 控制平面一次只能升级一个次要版本。补丁版本可以跳过；可以落后多达三个次要版本的只有 kubelet 和 kube-proxy。

- maps: [KCNA/fundamentals/administration]
  topic: upgrade
  ask:
    en: A CronJob was created as `batch/v1beta1`. An upgrade of the cluster removes that version in favour of `batch/v1`. What do you have to do?
    zh-Hant: 某個 CronJob 是以 `batch/v1beta1` 建立的。叢集升級後，這個版本被移除，由 `batch/v1` 取代。你必須做什麼？
    zh-Hans: 某个 CronJob 是以 `batch/v1beta1` 创建的。集群升级后，这个版本被移除，由 `batch/v1` 取代。你必须做什么？
  right: {en: Update its manifest before applying it again, zh-Hant: 再次套用之前，先更新它的清單檔案, zh-Hans: 再次应用之前，先更新它的清单}
  wrong:
  - {en: "Create it again, as the upgrade has deleted it", zh-Hant: 重新建立它，因為升級時它被刪除了, zh-Hans: 重新创建它，因为升级时它被删除了}
  - {en: "Restart its Pods, so that they use the new version", zh-Hant: 重新啟動它的 Pod，讓它們改用新版本, zh-Hans: 重启它的 Pod，让它们改用新版本}
  - {en: Keep an older kubectl for applying its manifest, zh-Hant: 保留舊版的 kubectl 來套用它的清單檔案, zh-Hans: 保留旧版的 kubectl 来应用它的清单}
  because:
    en: An API version is a way to read and write an object. The stored object is served under the newer version, but the server rejects requests for the removed one, from any client.
    zh-Hant: API 版本只是讀寫物件的一種方式。已儲存的物件會以較新的版本提供，但不論用哪個用戶端，伺服器都會拒絕使用已移除版本的請求。
    zh-Hans: API 版本只是读写对象的一种方式。已存储的对象会以较新的版本提供，但不论用哪个客户端，服务器都会拒绝使用已移除版本的请求。

- maps: [KCNA/fundamentals/administration]
  review: [certificates]
  ask:
    en: A kubeadm cluster with default settings has run untouched for a year. Now kubectl reports an `x509` error. What has expired?
    zh-Hant: 一個使用預設設定的 kubeadm 叢集，一年來沒有人動過。現在 kubectl 回報 `x509` 錯誤。是什麼過期了？
    zh-Hans: 一个使用默认设置的 kubeadm 集群，一年来没有人动过。现在 kubectl 报告 `x509` 错误。是什么过期了？
  right: {en: The certificates of the components, zh-Hant: 各元件的憑證, zh-Hans: 各组件的证书}
  wrong:
  - {en: The certificate of the cluster's CA, zh-Hant: 叢集 CA 的憑證, zh-Hans: 集群 CA 的证书}
  - {en: The token with which the nodes joined, zh-Hant: 節點加入時使用的權杖, zh-Hans: 节点加入时使用的令牌}
  - {en: The support period of its version, zh-Hant: 這個版本的支援期, zh-Hans: 这个版本的支持期}
  because:
    en: kubeadm issues these certificates for one year, and the CA's for ten. An upgrade or `kubeadm certs renew` renews them.
    zh-Hant: kubeadm 簽發的這些憑證效期是一年，CA 的則是十年。升級叢集或執行 `kubeadm certs renew` 會更新它們。
    zh-Hans: kubeadm 签发的这些证书有效期是一年，CA 的则是十年。升级集群或执行 `kubeadm certs renew` 会续期。

- maps: [KCNA/fundamentals/administration]
  review: [drain]
  ask:
    en: What does `kubectl drain --ignore-daemonsets` do with the Pods of DaemonSets?
    zh-Hant: "`kubectl drain --ignore-daemonsets` 會如何處理 DaemonSet 的 Pod？"
    zh-Hans: "`kubectl drain --ignore-daemonsets` 会如何处理 DaemonSet 的 Pod？"
  right: {en: It leaves them running on the node., zh-Hant: 讓它們留在節點上繼續執行。, zh-Hans: 让它们留在节点上继续运行。}
  wrong:
  - {en: It evicts them without a warning., zh-Hant: 不提出警告，直接驅逐。, zh-Hans: 不给出警告，直接驱逐。}
  - {en: It moves them to other nodes., zh-Hant: 把它們移到其他節點。, zh-Hans: 把它们移到其他节点。}
  - {en: It pauses them until you uncordon., zh-Hant: 暫停它們，直到你 uncordon。, zh-Hans: 暂停它们，直到你 uncordon。}
  because:
    en: These Pods tolerate a cordoned node, so their controller would create them again at once. The option lets the drain go ahead without them.
    zh-Hant: 這些 Pod 容忍已 cordon 的節點，就算驅逐了，控制器也會立刻重新建立。這個選項讓排空略過它們繼續進行。
    zh-Hans: 这些 Pod 容忍已 cordon 的节点，就算驱逐了，控制器也会立刻重新创建。这个选项让排空跳过它们继续进行。

- maps: [KCNA/fundamentals/administration]
  review: [two-teams]
  ask:
    en: You add a LimitRange with a default memory limit to a namespace. What happens to its running Pods that have no limit?
    zh-Hant: 你在命名空間加入一個帶有預設記憶體限制的 LimitRange。那些執行中、沒有限制的 Pod 會怎樣？
    zh-Hans: 你在命名空间中添加一个带有默认内存限制的 LimitRange。那些运行中、没有限制的 Pod 会怎样？
  right: {en: They run on without a limit., zh-Hant: 繼續執行，仍然沒有限制。, zh-Hans: 继续运行，仍然没有限制。}
  wrong:
  - {en: They get the limit at once., zh-Hant: 立刻得到這個限制。, zh-Hans: 立刻得到这个限制。}
  - {en: They get it when a container restarts., zh-Hant: 在容器重新啟動時得到限制。, zh-Hans: 在容器重启时得到限制。}
  - {en: They are evicted and replaced., zh-Hant: 被驅逐並取代。, zh-Hans: 被驱逐并替换。}
  because:
    en: Admission writes the defaults into a Pod when it is created. Existing Pods stay as they are, and a restarted container still belongs to the same Pod.
    zh-Hant: 預設值是在建立 Pod 時由准入控制寫入的。現有的 Pod 維持不變，而重新啟動的容器仍屬於同一個 Pod。
    zh-Hans: 默认值是在创建 Pod 时由准入控制写入的。现有的 Pod 保持不变，而重启的容器仍属于同一个 Pod。

- maps: [KCNA/fundamentals/administration]
  review: [quota]
  ask:
    en: You scale a Deployment beyond the CPU quota of its namespace. What do you see?
    zh-Hant: 你把 Deployment 擴充到超出命名空間的 CPU 配額。你會看到什麼？
    zh-Hans: 你把 Deployment 扩容到超出命名空间的 CPU 配额。你会看到什么？
  right: {en: The extra Pods are not created., zh-Hant: 多出來的 Pod 沒有被建立。, zh-Hans: 多出来的 Pod 没有被创建。}
  wrong:
  - {en: The extra Pods are `Pending`., zh-Hant: 多出來的 Pod 處於 `Pending`。, zh-Hans: 多出来的 Pod 处于 `Pending`。}
  - {en: "`kubectl scale` fails with an error.", zh-Hant: "`kubectl scale` 回報錯誤。", zh-Hans: "`kubectl scale` 报错。"}
  - {en: All of its Pods are throttled., zh-Hant: 它所有的 Pod 都被限速。, zh-Hans: 它所有的 Pod 都被限流。}
  because:
    en: A CPU quota is checked when a Pod is created, so the Deployment's change is accepted. The ReplicaSet's requests are then refused, which shows in its events as `FailedCreate`.
    zh-Hant: CPU 配額是在建立 Pod 時檢查的，所以 Deployment 的修改會被接受。被拒絕的是 ReplicaSet 之後的請求，它的事件裡會出現 `FailedCreate`。
    zh-Hans: CPU 配额是在创建 Pod 时检查的，所以 Deployment 的修改会被接受。被拒绝的是 ReplicaSet 之后的请求，它的事件里会出现 `FailedCreate`。

- maps: [KCNA/fundamentals/administration]
  review: [control-loop, message-trace]
  ask:
    en: Only kube-controller-manager is down. You create a Deployment. How far does it get?
    zh-Hant: 只有 kube-controller-manager 停止了。你建立一個 Deployment，它會進行到哪一步？
    zh-Hans: 只有 kube-controller-manager 停止了。你创建一个 Deployment，它会进行到哪一步？
  right: {en: "It is stored, and no Pods appear.", zh-Hant: 它被儲存，但沒有 Pod 出現。, zh-Hans: 它被存储，但没有 Pod 出现。}
  wrong:
  - {en: The API server rejects it., zh-Hant: API server 拒絕它。, zh-Hans: API server 拒绝它。}
  - {en: Its Pods appear and stay `Pending`., zh-Hant: Pod 出現，但停在 `Pending`。, zh-Hans: Pod 出现，但停在 `Pending`。}
  - {en: "Its Pods run, but are not replaced.", zh-Hant: Pod 會執行，但不會被替換。, zh-Hans: Pod 会运行，但不会被替换。}
  because:
    en: The API server only validates and stores the object. Controllers create the ReplicaSet and its Pods. Pods that stay `Pending` without events would point to the scheduler.
    zh-Hant: API server 只負責驗證和儲存物件，ReplicaSet 和 Pod 是由控制器建立的。如果 Pod 停在 `Pending` 又沒有事件，問題才在排程器。
    zh-Hans: API server 只负责校验和存储对象，ReplicaSet 和 Pod 是由控制器创建的。如果 Pod 停在 `Pending` 又没有事件，问题才在调度器。

- maps: [KCNA/fundamentals/administration]
  review: [bare-machines]
  ask:
    en: Which of these do you have to install yourself after `kubeadm init`?
    zh-Hant: 執行 `kubeadm init` 之後，下列哪一項必須自己安裝？
    zh-Hans: 执行 `kubeadm init` 之后，下列哪一项必须自己安装？
  right: {en: A network plugin, zh-Hant: 網路外掛, zh-Hans: 网络插件}
  wrong:
  - {en: A cluster DNS server, zh-Hant: 叢集的 DNS 伺服器, zh-Hans: 集群的 DNS 服务器}
  - kube-proxy
  - etcd
  because:
    en: kubeadm sets up etcd, the control plane, CoreDNS and kube-proxy. It leaves the choice of a network plugin to you, and the nodes are `NotReady` until there is one.
    zh-Hant: kubeadm 會設定好 etcd、控制平面、CoreDNS 和 kube-proxy。網路外掛由你自己選擇，在裝好之前節點都是 `NotReady`。
    zh-Hans: kubeadm 会配置好 etcd、控制平面、CoreDNS 和 kube-proxy。网络插件由你自己选择，在装好之前节点都是 `NotReady`。
