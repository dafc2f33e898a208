# Questions on the KCNA's competency "Storage". docs/contributing/content.md has their form.

- maps: [KCNA/container-orchestration/storage]
  review: [volume]
  ask:
    en: When is the data in an `emptyDir` volume lost?
    zh-Hant: "`emptyDir` 磁碟區裡的資料何時會消失？"
    zh-Hans: "`emptyDir` 卷里的数据何时会消失？"
  right: {en: When the Pod is removed from its node, zh-Hant: Pod 從節點上移除時, zh-Hans: Pod 从节点上移除时}
  wrong:
  - {en: When a container of the Pod crashes, zh-Hant: Pod 的某個容器當機時, zh-Hans: Pod 的某个容器崩溃时}
  - {en: When the kubelet is restarted, zh-Hant: kubelet 重新啟動時, zh-Hans: kubelet 重启时}
  - {en: When its claim is deleted, zh-Hant: 它的 PVC 被刪除時, zh-Hans: 它的 PVC 被删除时}
  because:
    en: The volume lives as long as the Pod is on the node, and outlasts restarts of containers. It has no claim.
    zh-Hant: 只要 Pod 還在節點上，這個磁碟區就存在，容器重新啟動也不受影響。它沒有 PVC。
    zh-Hans: 只要 Pod 还在节点上，这个卷就存在，容器重启也不受影响。它没有 PVC。

- maps: [KCNA/container-orchestration/storage]
  review: [claims]
  ask:
    en: Which object says how a volume is created on demand for a claim?
    zh-Hant: 哪種物件描述如何按需求替 PVC 建立磁碟區？
    zh-Hans: 哪种对象描述如何按需为 PVC 创建卷？
  right: StorageClass
  wrong:
  - PersistentVolume
  - VolumeAttachment
  - CSINode
  because:
    en: A StorageClass names a provisioner and its parameters. The PersistentVolume is the result.
    zh-Hant: StorageClass 指定 provisioner 和它的參數。PersistentVolume 是建立出來的結果。
    zh-Hans: StorageClass 指定 provisioner 和它的参数。PersistentVolume 是创建出来的结果。

- maps: [KCNA/container-orchestration/storage]
  review: [disk-elsewhere]
  ask:
    en: What does the access mode `ReadWriteOnce` limit to one?
    zh-Hant: 存取模式 `ReadWriteOnce` 把什麼限制為一個？
    zh-Hans: 访问模式 `ReadWriteOnce` 把什么限制为一个？
  right: {en: The nodes that mount the volume, zh-Hant: 掛載這個磁碟區的節點, zh-Hans: 挂载这个卷的节点}
  wrong:
  - {en: The Pods that mount the volume, zh-Hant: 掛載這個磁碟區的 Pod, zh-Hans: 挂载这个卷的 Pod}
  - {en: The containers that write to the volume, zh-Hant: 寫入這個磁碟區的容器, zh-Hans: 写入这个卷的容器}
  - {en: The writes to each file of the volume, zh-Hant: 對磁碟區裡每個檔案的寫入, zh-Hans: 对卷里每个文件的写入}
  because:
    en: Several Pods on the same node can use it together. `ReadWriteOncePod` allows only one Pod.
    zh-Hant: 同一個節點上的多個 Pod 可以一起使用它。`ReadWriteOncePod` 才是只允許一個 Pod。
    zh-Hans: 同一个节点上的多个 Pod 可以一起使用它。`ReadWriteOncePod` 才是只允许一个 Pod。

- maps: [KCNA/container-orchestration/storage]
  review: [claims]
  ask:
    en: You delete a claim whose PersistentVolume has the reclaim policy `Retain`. What becomes of the volume?
    zh-Hant: 你刪除了一個 PVC，它的 PersistentVolume 回收政策是 `Retain`。這個磁碟區會怎樣？
    zh-Hans: 你删除了一个 PVC，它的 PersistentVolume 回收策略是 `Retain`。这个卷会怎样？
  right: {en: "It is `Released`, and keeps its data.", zh-Hant: 變成 `Released`，資料保留。, zh-Hans: 变成 `Released`，数据保留。}
  wrong:
  - {en: "It is `Available`, and keeps its data.", zh-Hant: 變成 `Available`，資料保留。, zh-Hans: 变成 `Available`，数据保留。}
  - {en: "It is `Available`, and has been emptied.", zh-Hant: 變成 `Available`，資料被清空。, zh-Hans: 变成 `Available`，数据被清空。}
  - {en: "It is deleted, together with its data.", zh-Hant: 連同資料一起被刪除。, zh-Hans: 连同数据一起被删除。}
  because:
    en: It still refers to the old claim, so no new claim gets it until an administrator has stepped in.
    zh-Hant: 它仍然指向原來的 PVC，所以在管理員處理之前，新的 PVC 都拿不到它。
    zh-Hans: 它仍然指向原来的 PVC，所以在管理员处理之前，新的 PVC 都拿不到它。

- maps: [KCNA/container-orchestration/storage]
  review: [which-volume]
  ask:
    en: How does a vendor add support for its storage system to Kubernetes today?
    zh-Hant: 現在廠商要如何讓 Kubernetes 支援自己的儲存系統？
    zh-Hans: 现在厂商要如何让 Kubernetes 支持自己的存储系统？
  right: {en: With a CSI driver, zh-Hant: 提供 CSI 驅動程式, zh-Hans: 提供 CSI 驱动程序}
  wrong:
  - {en: With a CNI plugin, zh-Hant: 提供 CNI 外掛, zh-Hans: 提供 CNI 插件}
  - {en: With a scheduler plugin, zh-Hant: 提供排程器外掛, zh-Hans: 提供调度器插件}
  - {en: With code in the kubelet, zh-Hant: 在 kubelet 裡加入程式碼, zh-Hans: 在 kubelet 里加入代码}
  because:
    en: A driver for the Container Storage Interface is installed in the cluster and released on its own. Kubernetes takes no new volume plugins into its own code.
    zh-Hant: Container Storage Interface 驅動程式安裝在叢集裡，並且獨立發布。Kubernetes 不再把新的磁碟區外掛收進自己的程式碼。
    zh-Hans: Container Storage Interface 驱动程序安装在集群里，并且独立发布。Kubernetes 不再把新的卷插件收进自己的代码。

- maps: [KCNA/container-orchestration/storage]
  review: [statefulset]
  ask:
    en: You delete a StatefulSet with the default settings. What happens to the claims from its `volumeClaimTemplates`?
    zh-Hant: 你刪除了一個使用預設設定的 StatefulSet。由 `volumeClaimTemplates` 產生的 PVC 會怎樣？
    zh-Hans: 你删除了一个使用默认设置的 StatefulSet。由 `volumeClaimTemplates` 生成的 PVC 会怎样？
  right: {en: "They stay, with their data.", zh-Hant: 連同資料一起保留。, zh-Hans: 连同数据一起保留。}
  wrong:
  - {en: "They stay, but are emptied.", zh-Hant: 保留，但資料被清空。, zh-Hans: 保留，但数据被清空。}
  - {en: They are deleted with the Pods., zh-Hant: 和 Pod 一起被刪除。, zh-Hans: 和 Pod 一起被删除。}
  - {en: They follow the volumes' reclaim policy., zh-Hant: 依磁碟區的回收政策處理。, zh-Hans: 按卷的回收策略处理。}
  because:
    en: The claims are kept, and a new StatefulSet of the same name uses them again. A reclaim policy acts only after a claim has been deleted.
    zh-Hant: PVC 會被保留，同名的新 StatefulSet 會再次使用它們。回收政策要等 PVC 被刪除之後才起作用。
    zh-Hans: PVC 会被保留，同名的新 StatefulSet 会再次使用它们。回收策略要等 PVC 被删除之后才起作用。

- maps: [KCNA/container-orchestration/storage]
  review: [claims]
  ask:
    en: "A new claim is `Pending`. Its StorageClass has `volumeBindingMode: WaitForFirstConsumer`. What is it waiting for?"
    zh-Hant: "新的 PVC 處於 `Pending`，它的 StorageClass 設定了 `volumeBindingMode: WaitForFirstConsumer`。它在等什麼？"
    zh-Hans: "新的 PVC 处于 `Pending`，它的 StorageClass 设置了 `volumeBindingMode: WaitForFirstConsumer`。它在等什么？"
  right: {en: For a node to be chosen for a Pod that uses it, zh-Hant: 等使用它的 Pod 選定節點, zh-Hans: 等使用它的 Pod 选定节点}
  wrong:
  - {en: For a program to write its first file, zh-Hant: 等程式把第一個檔案寫入磁碟區, zh-Hans: 等程序把第一个文件写入卷}
  - {en: For an administrator to approve it, zh-Hant: 等管理員核准, zh-Hans: 等管理员批准}
  - {en: For an earlier claim to release its volume, zh-Hant: 等先前的 PVC 釋出磁碟區, zh-Hans: 等先前的 PVC 释放卷}
  because:
    en: The volume is created only when the scheduler has picked a node, so that it ends up where the Pod can reach it. Until a Pod uses the claim, `Pending` is normal.
    zh-Hant: 要等排程器選好節點才會建立磁碟區，這樣它才會位於 Pod 用得到的地方。在有 Pod 使用之前，`Pending` 是正常的。
    zh-Hans: 要等调度器选好节点才会创建卷，这样它才会位于 Pod 用得到的地方。在有 Pod 使用之前，`Pending` 是正常的。

- maps: [KCNA/container-orchestration/storage]
  review: [claims]
  ask:
    en: A StorageClass names no reclaim policy. You delete an unused claim that it has provisioned. What happens to the data?
    zh-Hant: 某個 StorageClass 沒有指定回收政策。你刪除了一個由它佈建、已無人使用的 PVC。資料會怎樣？
    zh-Hans: 某个 StorageClass 没有指定回收策略。你删除了一个由它制备、已无人使用的 PVC。数据会怎样？
  right: {en: It is deleted with the volume., zh-Hant: 和磁碟區一起被刪除。, zh-Hans: 和卷一起被删除。}
  wrong:
  - {en: It is kept until the volume is deleted by hand., zh-Hant: 保留到有人手動刪除磁碟區為止。, zh-Hans: 保留到有人手动删除卷为止。}
  - {en: It goes to the next claim of that name., zh-Hant: 交給下一個同名的 PVC。, zh-Hans: 交给下一个同名的 PVC。}
  - {en: It is saved as a snapshot., zh-Hant: 被存成快照。, zh-Hans: 被存成快照。}
  because:
    en: The default policy of a StorageClass is `Delete`. A persistent volume outlives Pods, but it outlives its claim only with `Retain`.
    zh-Hant: StorageClass 的預設政策是 `Delete`。持久磁碟區比 Pod 活得久，但只有設為 `Retain`，才會在 PVC 刪除後留下。
    zh-Hans: StorageClass 的默认策略是 `Delete`。持久卷比 Pod 活得久，但只有设为 `Retain`，才会在 PVC 删除后留下。

- maps: [KCNA/container-orchestration/storage]
  review: [which-volume]
  ask:
    en: A Pod has written files to a `hostPath` volume. Its replacement starts on another node. What does it find there?
    zh-Hant: 某個 Pod 把檔案寫入 `hostPath` 磁碟區。替代它的 Pod 在另一個節點啟動，會在那裡看到什麼？
    zh-Hans: 某个 Pod 把文件写入 `hostPath` 卷。替代它的 Pod 在另一个节点启动，会在那里看到什么？
  right: {en: Whatever the new node has at that path, zh-Hant: 新節點在該路徑原有的內容, zh-Hans: 新节点在该路径原有的内容}
  wrong:
  - {en: "The files, copied over by the kubelet", zh-Hant: 由 kubelet 複製過來的檔案, zh-Hans: 由 kubelet 复制过来的文件}
  - {en: "The files, mounted from the earlier node", zh-Hant: 從原節點掛載過來的檔案, zh-Hans: 从原节点挂载过来的文件}
  - {en: Whatever the image has at that path, zh-Hant: 映像檔在該路徑原有的內容, zh-Hans: 镜像在该路径原有的内容}
  because:
    en: A `hostPath` is a directory of whichever node runs the Pod. The files remain on the old node, and the scheduler does not know about them.
    zh-Hant: "`hostPath` 就是 Pod 所在節點上的目錄。檔案還留在舊節點上，而排程器並不知道它們的存在。"
    zh-Hans: "`hostPath` 就是 Pod 所在节点上的目录。文件还留在旧节点上，而调度器并不知道它们的存在。"

- maps: [KCNA/container-orchestration/storage]
  review: [config]
  ask:
    en: One key of a ConfigMap is mounted as a file with `subPath`. You change the key. What does the running container see?
    zh-Hant: ConfigMap 的某個鍵以 `subPath` 掛載成檔案。你修改了這個鍵。執行中的容器會看到什麼？
    zh-Hans: ConfigMap 的某个键以 `subPath` 挂载成文件。你修改了这个键。运行中的容器会看到什么？
  right: {en: "The old content, for as long as it runs", zh-Hant: 只要還在執行，就一直是舊內容, zh-Hans: 只要还在运行，就一直是旧内容}
  wrong:
  - {en: "The new content, after a minute or so", zh-Hant: 大約一分鐘後看到新內容, zh-Hans: 大约一分钟后看到新内容}
  - {en: "The new content, when it opens the file again", zh-Hant: 重新開啟檔案時看到新內容, zh-Hans: 重新打开文件时看到新内容}
  - {en: "A restart, which the kubelet sets off", zh-Hant: kubelet 觸發的一次重新啟動, zh-Hans: kubelet 触发的一次重启}
  because:
    en: The kubelet updates a ConfigMap volume by switching a link to new files. A `subPath` mount stays attached to the old file, so it gets no updates.
    zh-Hant: kubelet 更新 ConfigMap 磁碟區的方式，是把連結切換到新檔案。`subPath` 掛載仍連著舊檔案，所以收不到更新。
    zh-Hans: kubelet 更新 ConfigMap 卷的方式，是把链接切换到新文件。`subPath` 挂载仍连着旧文件，所以收不到更新。

- maps: [KCNA/container-orchestration/storage]
  review: [full-disk]
  ask:
    en: A volume is full, and its StorageClass allows expansion. Where do you ask for more space?
    zh-Hant: 磁碟區滿了，而它的 StorageClass 允許擴充。要在哪裡要求更多空間？
    zh-Hans: 卷满了，而它的 StorageClass 允许扩容。要在哪里申请更多空间？
  right: {en: In the request of the claim, zh-Hant: 在 PVC 的請求裡, zh-Hans: 在 PVC 的请求里}
  wrong:
  - {en: In the capacity of the PersistentVolume, zh-Hant: 在 PersistentVolume 的容量裡, zh-Hans: 在 PersistentVolume 的容量里}
  - {en: In the parameters of the StorageClass, zh-Hant: 在 StorageClass 的參數裡, zh-Hans: 在 StorageClass 的参数里}
  - {en: In the resources of the Pod, zh-Hant: 在 Pod 的資源設定裡, zh-Hans: 在 Pod 的资源设置里}
  because:
    en: A larger request in the claim makes the driver grow the disk. Editing the PersistentVolume changes only a number, and can keep the real expansion from happening.
    zh-Hant: 加大 PVC 的請求，驅動程式才會擴充磁碟。修改 PersistentVolume 只是改了數字，還可能讓真正的擴充不再發生。
    zh-Hans: 加大 PVC 的请求，驱动才会给磁盘扩容。修改 PersistentVolume 只是改了数字，还可能让真正的扩容不再发生。

- maps: [KCNA/container-orchestration/storage]
  review: [statefulset]
  ask:
    en: The Pod template of a Deployment names a PersistentVolumeClaim. You scale it to three replicas. What storage do they get?
    zh-Hant: Deployment 的 Pod 範本指名了一個 PersistentVolumeClaim。你把它擴充為三個副本。它們會得到什麼儲存空間？
    zh-Hans: Deployment 的 Pod 模板指定了一个 PersistentVolumeClaim。你把它扩容为三个副本。它们会得到什么存储？
  right: {en: All three refer to the same volume., zh-Hant: 三個都引用同一個磁碟區。, zh-Hans: 三个都引用同一个卷。}
  wrong:
  - {en: Each gets an empty volume of its own., zh-Hant: 各自得到一個空的磁碟區。, zh-Hans: 各自得到一个空卷。}
  - {en: Each gets a clone of the volume., zh-Hant: 各自得到磁碟區的一份複本。, zh-Hans: 各自得到卷的一份克隆。}
  - {en: Each gets a third of the volume., zh-Hant: 各自得到磁碟區的三分之一。, zh-Hans: 各自得到卷的三分之一。}
  because:
    en: Every Pod is made from the same template, and so names the same claim. A StatefulSet's `volumeClaimTemplates` give each replica a claim of its own.
    zh-Hant: 每個 Pod 都來自同一個範本，所以指名的是同一個 PVC。StatefulSet 的 `volumeClaimTemplates` 才會給每個副本自己的 PVC。
    zh-Hans: 每个 Pod 都来自同一个模板，所以指定的是同一个 PVC。StatefulSet 的 `volumeClaimTemplates` 才会给每个副本自己的 PVC。

- maps: [KCNA/container-orchestration/storage]
  topic: finalizer
  ask:
    en: You delete a claim that a running Pod has mounted. What happens?
    zh-Hant: 你刪除了一個正被執行中 Pod 掛載的 PVC。會發生什麼事？
    zh-Hans: 你删除了一个正被运行中 Pod 挂载的 PVC。会发生什么？
  right: {en: The claim is `Terminating` until the Pod is gone., zh-Hant: PVC 停在 `Terminating`，直到 Pod 消失。, zh-Hans: PVC 停在 `Terminating`，直到 Pod 消失。}
  wrong:
  - {en: The volume is unmounted from the running Pod., zh-Hant: 磁碟區從執行中的 Pod 卸載。, zh-Hans: 卷从运行中的 Pod 卸载。}
  - {en: The Pod is deleted together with the claim., zh-Hant: Pod 和 PVC 一起被刪除。, zh-Hans: Pod 和 PVC 一起被删除。}
  - {en: "The request is refused, and it stays `Bound`.", zh-Hant: 請求被 API server 拒絕，PVC 仍然維持 `Bound`。, zh-Hans: 请求被 API server 拒绝，PVC 仍然保持 `Bound`。}
  because:
    en: A finalizer protects a claim that is in use. The deletion is only put off and cannot be taken back, so it completes when the Pod goes.
    zh-Hant: 使用中的 PVC 受到 finalizer 保護。刪除只是被延後，而且無法收回，Pod 一消失就會完成。
    zh-Hans: 使用中的 PVC 受到 finalizer 保护。删除只是被推迟，而且无法撤回，Pod 一消失就会完成。

- maps: [KCNA/container-orchestration/storage]
  review: [claims]
  ask:
    en: A claim for `5Gi` is bound to an existing PersistentVolume of `20Gi`. What can a second claim for `5Gi` get from that volume?
    zh-Hant: 一個要求 `5Gi` 的 PVC 綁定了現有的 `20Gi` PersistentVolume。第二個要求 `5Gi` 的 PVC 能從這個磁碟區得到什麼？
    zh-Hans: 一个申请 `5Gi` 的 PVC 绑定了现有的 `20Gi` PersistentVolume。第二个申请 `5Gi` 的 PVC 能从这个卷得到什么？
  right: {en: "Nothing, as the first has all of it", zh-Hant: 什麼都得不到，整個都屬於第一個, zh-Hans: 什么都得不到，整个都属于第一个}
  wrong:
  - {en: "`5Gi` of the space that is left", zh-Hant: 剩餘空間中的 `5Gi`, zh-Hans: 剩余空间中的 `5Gi`}
  - {en: "A share, if the mode is `ReadWriteMany`", zh-Hant: 模式是 `ReadWriteMany` 就能分到一份, zh-Hans: 模式是 `ReadWriteMany` 就能分到一份}
  - {en: "A share, if it is in the same namespace", zh-Hant: 在同一個命名空間就能分到一份, zh-Hans: 在同一个命名空间就能分到一份}
  because:
    en: A volume is bound to exactly one claim, even if it is larger than the request. Pods share a volume by using the same claim.
    zh-Hant: 一個磁碟區只會綁定一個 PVC，即使它比請求的還大。多個 Pod 要共用磁碟區，得使用同一個 PVC。
    zh-Hans: 一个卷只会绑定一个 PVC，即使它比请求的还大。多个 Pod 要共享卷，得使用同一个 PVC。
