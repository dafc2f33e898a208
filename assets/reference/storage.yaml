title: {en: Storage, zh-Hant: 儲存, zh-Hans: 存储}
entries:
- name: volume
  title: {en: Volume, zh-Hant: 磁碟區, zh-Hans: 卷}
  terms: [volume, volumeMounts, mountPath, 磁碟區, 存储卷, 数据卷]
  aliases: [volumes, volumeMount, mount, subPath, storage, 卷]
  is:
    en: |
      A volume is a directory that a Pod provides and its containers mount. Files that a container writes anywhere else are lost when it restarts. You declare a volume once under `volumes`, and mount it in each container that needs it under `volumeMounts`.

      Not every volume is permanent; its type decides. An `emptyDir` lasts as long as the Pod, a `hostPath` stays on one node, and a PersistentVolumeClaim outlives the Pod. ConfigMaps and Secrets can be mounted as volumes too. A mount hides whatever the image has at that path.

      A mount hides what the image has in that directory. With `subPath`, it brings in only one file or folder of the volume.
    zh-Hant: |
      磁碟區（volume）是由 Pod 提供、讓容器掛載的目錄。容器寫在其他地方的檔案，重啟後就會遺失。磁碟區在 `volumes` 底下宣告一次，再由每個需要它的容器在 `volumeMounts` 底下掛載。

      磁碟區不一定是永久的，要看它的類型。`emptyDir` 和 Pod 同時消失，`hostPath` 留在某一個節點上，PersistentVolumeClaim 則在 Pod 刪除後仍然存在。ConfigMap 和 Secret 也可以當成磁碟區掛載。掛載會遮住映像檔在該路徑原有的內容。

      掛載會遮住映像檔在該目錄原有的內容。用 `subPath` 可以只掛載磁碟區裡的一個檔案或資料夾。
    zh-Hans: |
      卷（volume）是由 Pod 提供、供容器挂载的目录。容器写在其他位置的文件在重启后会丢失。卷在 `volumes` 下声明一次，再由每个需要它的容器在 `volumeMounts` 下挂载。

      卷不一定是永久的，这取决于类型。`emptyDir` 随 Pod 一起消失，`hostPath` 留在某一个节点上，PersistentVolumeClaim 在 Pod 删除后依然存在。ConfigMap 和 Secret 也可以作为卷挂载。挂载会遮盖镜像在该路径下原有的内容。

      挂载会遮住镜像在该目录原有的内容。用 `subPath` 可以只挂载卷里的一个文件或文件夹。
  diagram: |
    +------------- Pod --------------+
    | containers        volumes      |
    |   shop                         |
    |     /data ------> data         |
    |                   (emptyDir)   |
    +--------------------------------+
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        volumeMounts:
        - name: data        # 1
          mountPath: /data  # 2
      volumes:
      - name: data
        emptyDir: {}        # 3
  notes:
  - en: This name must match one under volumes.
    zh-Hant: 這個名稱必須和 volumes 底下的某個名稱相同。
    zh-Hans: 这个名称必须与 volumes 下的某个名称一致。
  - en: The container sees the volume at this path.
    zh-Hant: 容器會在這個路徑看到磁碟區。
    zh-Hans: 容器在这个路径下看到该卷。
  - en: The type says where the files are kept, and for how long.
    zh-Hant: 類型決定檔案存放在哪裡、保留多久。
    zh-Hans: 类型决定文件存放在哪里、保留多久。
  commands:
  - run: kubectl describe pod shop
    does:
      en: Shows the container's Mounts and the Pod's Volumes.
      zh-Hant: 顯示容器的 Mounts 和 Pod 的 Volumes。
      zh-Hans: 显示容器的 Mounts 和 Pod 的 Volumes。
  - run: kubectl exec shop -- df -h /data
    does:
      en: Shows the file system behind the path, and its free space.
      zh-Hant: 顯示該路徑所在的檔案系統和剩餘空間。
      zh-Hans: 显示该路径所在的文件系统及剩余空间。
  lessons: [volume, config, one-roof, which-volume]
  see: [emptydir, persistentvolumeclaim, hostpath, configmap]
  link: https://kubernetes.io/docs/concepts/storage/volumes/

- name: emptydir
  title: emptyDir
  terms: [emptyDir]
  aliases: [empty-dir, tmpfs, sizeLimit]
  is:
    en: |
      An `emptyDir` is a volume that starts empty and lasts exactly as long as its Pod. It is for temporary files, and for files that the containers of one Pod share.

      Its files survive a restart of a container. They are deleted with the Pod, so a rollout or an eviction loses them, and each replica has its own. They are kept on the node's disk. With `medium: Memory` they are kept in memory, and count towards the memory limit of the container that wrote them.
    zh-Hant: |
      `emptyDir` 是一開始為空、壽命和 Pod 一樣長的磁碟區。它適合放暫存檔，以及同一個 Pod 裡各容器共用的檔案。

      容器重啟後，裡面的檔案還在。檔案會隨 Pod 一起刪除，所以更版或驅逐之後就沒了，而且每個副本各有一份。檔案存放在節點的磁碟上。設定 `medium: Memory` 則改放在記憶體，並計入寫入它的容器的記憶體限制。
    zh-Hans: |
      `emptyDir` 是一种初始为空、生命周期与 Pod 相同的卷。它适合存放临时文件，以及同一 Pod 中各容器共享的文件。

      容器重启后，其中的文件仍在。文件随 Pod 一起删除，所以上线或驱逐之后就会丢失，而且每个副本各有一份。文件保存在节点的磁盘上。设置 `medium: Memory` 后则保存在内存中，并计入写入它的容器的内存限制。
  diagram: |
    Pod       [====================]
    shop      [=====][=====][======]
    emptyDir  [====================]
              --------------------->
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        volumeMounts:
        - name: scratch
          mountPath: /scratch
      volumes:
      - name: scratch
        emptyDir:
          sizeLimit: 100Mi  # 1
  notes:
  - en: "The Pod is evicted if the files grow beyond this; write `emptyDir: {}` for no limit."
    zh-Hant: "檔案超過這個大小，Pod 就會被驅逐；不設上限就寫 `emptyDir: {}`。"
    zh-Hans: "文件超过此大小，Pod 就会被驱逐；不设上限则写 `emptyDir: {}`。"
  commands:
  - run: kubectl exec shop -- touch /scratch/note
    does:
      en: Creates a file in the volume.
      zh-Hant: 在磁碟區裡建立一個檔案。
      zh-Hans: 在卷中创建一个文件。
  - run: kubectl exec shop -- ls /scratch
    does:
      en: Lists the volume's files.
      zh-Hant: 列出磁碟區裡的檔案。
      zh-Hans: 列出卷中的文件。
  lessons: [volume, one-roof, which-volume]
  see: [volume, persistentvolumeclaim, multi-container, eviction, ephemeral-volume]
  link: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir

- name: ephemeral-volume
  title: {en: Ephemeral volume, zh-Hant: 臨時磁碟區, zh-Hans: 临时卷}
  aliases: [generic ephemeral volume]
  is:
    en: |
      A generic ephemeral volume gives each Pod a claim of its own, which is deleted with the Pod. Like an `emptyDir`, it is for temporary files. But it comes from a StorageClass, so it need not fit on the node's disk.
    zh-Hant: |
      通用臨時磁碟區會給每個 Pod 一個專用的 PVC，並隨 Pod 一起刪除。它和 `emptyDir` 一樣用來放臨時檔案，但來自 StorageClass，所以不受節點磁碟大小的限制。
    zh-Hans: |
      通用临时卷会给每个 Pod 一个专用的 PVC，并随 Pod 一起删除。它和 `emptyDir` 一样用来放临时文件，但来自 StorageClass，所以不受节点磁盘大小的限制。
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        volumeMounts:
        - name: scratch
          mountPath: /scratch
      volumes:
      - name: scratch
        ephemeral:
          volumeClaimTemplate:  # 1
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests:
                  storage: 1Gi
  notes:
  - en: 'The claim is named after the Pod and the volume: `shop-scratch`.'
    zh-Hant: PVC 以 Pod 和磁碟區命名：`shop-scratch`。
    zh-Hans: PVC 以 Pod 和卷命名：`shop-scratch`。
  lessons: [which-volume]
  see: [emptydir, persistentvolumeclaim]
  link: https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/

- name: hostpath
  title: hostPath
  terms: [hostPath]
  aliases: [host-path, DirectoryOrCreate]
  is:
    en: |
      A `hostPath` volume mounts a file or directory of the node into a container, like a bind mount in Docker. It is meant for programs that look after the node, such as log collectors.

      It is a poor place for an application's data. The files stay on that node, so a replacement Pod on another node finds different files or none. It is also a risk, because a container that can write to the node's files can take over the node. The `baseline` and `restricted` levels of Pod Security forbid it.
    zh-Hant: |
      `hostPath` 磁碟區把節點上的檔案或目錄掛載到容器裡，類似 Docker 的 bind mount。它是給管理節點的程式用的，例如日誌收集程式。

      它不適合存放應用程式的資料。檔案只留在那個節點上，所以新的 Pod 到了別的節點，看到的會是不同的檔案，或什麼都沒有。它也有安全風險，因為能寫入節點檔案的容器就可能控制整個節點。Pod Security 的 `baseline` 和 `restricted` 等級都禁止使用它。
    zh-Hans: |
      `hostPath` 卷把节点上的文件或目录挂载到容器中，类似 Docker 的绑定挂载。它是为管理节点的程序准备的，比如日志采集器。

      它不适合存放应用数据。文件只留在那个节点上，替代的 Pod 到了别的节点，看到的是另一批文件，或者什么都没有。它还有安全风险，因为能写节点文件的容器就可能控制整个节点。Pod Security 的 `baseline` 和 `restricted` 级别都禁止使用它。
  diagram: |
    +-- node-1 ---+  +-- node-2 ---+
    |  Pod /logs  |  |  Pod /logs  |
    |      |      |  |      |      |
    |      v      |  |      v      |
    |  /var/log   |  |  /var/log   |
    +-------------+  +-------------+
  manifest: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: agent
    spec:
      containers:
      - name: agent
        image: busybox:1.36
        command: [sleep, "3600"]
        volumeMounts:
        - name: logs
          mountPath: /logs
          readOnly: true   # 1
      volumes:
      - name: logs
        hostPath:
          path: /var/log   # 2
          type: Directory  # 3
  notes:
  - en: The container cannot change the node's files.
    zh-Hant: 容器無法修改節點上的檔案。
    zh-Hans: 容器不能修改节点上的文件。
  - en: This is the path on whichever node the Pod gets.
    zh-Hant: 這是 Pod 所在節點上的路徑。
    zh-Hans: 这是 Pod 所在节点上的路径。
  - en: The directory must exist; DirectoryOrCreate would create it.
    zh-Hant: 目錄必須已經存在；DirectoryOrCreate 則會自動建立。
    zh-Hans: 目录必须已存在；DirectoryOrCreate 则会自动创建。
  commands:
  - run: kubectl exec agent -- ls /logs
    does:
      en: Lists the node's /var/log.
      zh-Hant: 列出節點上 /var/log 的內容。
      zh-Hans: 列出节点上 /var/log 的内容。
  - run: kubectl get pod agent -o wide
    does:
      en: Shows which node that is.
      zh-Hant: 顯示那是哪一個節點。
      zh-Hans: 显示那是哪个节点。
  lessons: [which-volume, volume, api-down]
  see: [volume, persistentvolume, daemonset, pod-security]
  link: https://kubernetes.io/docs/concepts/storage/volumes/#hostpath

- name: persistentvolumeclaim
  title: PersistentVolumeClaim
  terms: [PersistentVolumeClaim, PVC, 持久卷申领]
  aliases: [claim, claims, claimName, persistentvolumeclaims]
  is:
    en: |
      A PersistentVolumeClaim (PVC) asks for storage that outlives any Pod. It states a size and an access mode, and the cluster binds it to a PersistentVolume that fits, usually one created for it. A Pod in the same namespace mounts the claim by name, and its replacement finds the same files.

      A `Pending` claim is not always a fault: many StorageClasses wait until a Pod uses it. Deleting a Pod keeps the data, but deleting the claim usually destroys it. All replicas of a Deployment share one claim; a StatefulSet gives each its own.
    zh-Hant: |
      PersistentVolumeClaim（PVC）用來要求一塊不會隨 Pod 消失的儲存空間。它寫明大小和存取模式，叢集再把它繫結到合適的 PersistentVolume，通常是專門為它建立的。同一個命名空間裡的 Pod 用名稱掛載 PVC，之後取代它的 Pod 會看到同樣的檔案。

      PVC 是 `Pending` 不一定有問題：許多 StorageClass 會等到有 Pod 使用它才處理。刪除 Pod 不影響資料，但刪除 PVC 通常會把資料銷毀。Deployment 的所有副本共用一個 PVC，StatefulSet 則讓每個副本各有一個。
    zh-Hans: |
      PersistentVolumeClaim（PVC）用来申请不随 Pod 消失的存储。它写明大小和访问模式，集群再把它绑定到合适的 PersistentVolume，通常是专为它创建的。同一命名空间中的 Pod 按名称挂载它，替代的 Pod 会看到同样的文件。

      PVC 处于 `Pending` 不一定是故障：很多 StorageClass 要等到有 Pod 使用它才处理。删除 Pod 不影响数据，但删除 PVC 通常会销毁数据。Deployment 的所有副本共用一个 PVC，StatefulSet 则为每个副本各建一个。
  diagram: |
    Pod shop
       |  claimName
       v
    PersistentVolumeClaim orders
       |  Bound
       v
    PersistentVolume 1Gi
  manifest: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes:
      - ReadWriteOnce        # 1
      resources:
        requests:
          storage: 1Gi       # 2
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: orders  # 3
  notes:
  - en: One node at a time may mount the volume.
    zh-Hant: 同一時間只有一個節點能掛載這個磁碟區。
    zh-Hans: 同一时间只有一个节点可以挂载该卷。
  - en: The volume has at least this size, and comes from the default StorageClass because none is named.
    zh-Hant: 磁碟區至少有這麼大；因為沒有指定 StorageClass，所以使用預設的。
    zh-Hans: 卷至少有这么大；由于没有指定 StorageClass，所以使用默认的。
  - en: The Pod names the claim, never the PersistentVolume.
    zh-Hant: Pod 指定的是 PVC，而不是 PersistentVolume。
    zh-Hans: Pod 引用的是 PVC，而不是 PersistentVolume。
  commands:
  - run: kubectl get pvc
    does:
      en: Shows whether each claim is Bound, and to which volume.
      zh-Hant: 顯示每個 PVC 是否為 Bound，以及繫結到哪個磁碟區。
      zh-Hans: 显示每个 PVC 是否为 Bound，以及绑定到哪个卷。
  - run: kubectl describe pvc orders
    does:
      en: Shows which Pods use the claim, and why it waits if it does.
      zh-Hant: 顯示哪些 Pod 在使用這個 PVC；如果它在等待，也會顯示原因。
      zh-Hans: 显示哪些 Pod 在使用该 PVC；如果它在等待，也会显示原因。
  lessons: [volume, claims, statefulset, full-disk]
  see: [persistentvolume, storageclass, access-mode, statefulset]
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#persistentvolumeclaims

- name: persistentvolume
  title: PersistentVolume
  terms: [PersistentVolume, PV]
  aliases: [persistent volume, persistentvolumes, 持久卷, claimRef, volumeName]
  is:
    en: |
      A PersistentVolume (PV) represents one piece of real storage, such as a cloud disk or a shared folder on a file server. It belongs to no namespace, and Pods use it only through a claim. Usually a StorageClass creates it, but an administrator can also write one for storage that exists already.

      A claim binds to a volume that has the same class, the access modes that it asks for, and at least its size. Binding is one to one: a small claim takes the whole of a large volume.

      Its `claimRef` names its claim, even after that was deleted; remove the field to use the volume again. A claim asks for one particular volume with `volumeName`.
    zh-Hant: |
      PersistentVolume（PV）代表一塊實際的儲存空間，例如雲端磁碟，或檔案伺服器上的共用資料夾。它不屬於任何命名空間，Pod 只能透過 PVC 使用它。它通常由 StorageClass 建立，管理員也可以替現有的儲存空間自己寫一個。

      PVC 會繫結到類別相同、具備所需存取模式，而且容量足夠的 PV。繫結是一對一的：很小的 PVC 也會佔用整個大的 PV。

      `claimRef` 記著它的 PVC，即使 PVC 已被刪除；移除這個欄位才能再次使用。PVC 可以用 `volumeName` 指定某一個 PV。
    zh-Hans: |
      PersistentVolume（持久卷，PV）代表一块实际的存储，比如云硬盘或文件服务器上的共享目录。它不属于任何命名空间，Pod 只能通过 PVC 使用它。它通常由 StorageClass 创建，管理员也可以为已有的存储手动编写。

      PVC 会绑定到类相同、具备所需访问模式且容量足够的 PV。绑定是一对一的：很小的 PVC 也会独占整个大的 PV。

      `claimRef` 记着它的 PVC，即使 PVC 已被删除；移除这个字段才能再次使用。PVC 可以用 `volumeName` 指定某一个 PV。
  diagram: |
    Available
        |  kubectl apply (PVC)
        v
      Bound
        |  kubectl delete pvc
        v
    Released
  manifest: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: archive
    spec:
      storageClassName: by-hand  # 1
      capacity:
        storage: 2Gi
      accessModes:
      - ReadWriteOnce
      hostPath:                  # 2
        path: /srv/archive
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: archive
    spec:
      storageClassName: by-hand
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi           # 3
  notes:
  - en: The claim must name the same class, which need not exist as a StorageClass.
    zh-Hant: PVC 必須寫相同的類別名稱，但不需要真的有這個 StorageClass。
    zh-Hans: PVC 必须写相同的类名，但不要求真有这个 StorageClass。
  - en: A directory on the node is only for practice; real volumes use csi, nfs or local here.
    zh-Hant: 節點上的目錄只適合練習；正式環境在這裡會用 csi、nfs 或 local。
    zh-Hans: 节点上的目录只适合练习；生产环境在这里使用 csi、nfs 或 local。
  - en: The claim asks for 1Gi and gets the whole 2Gi.
    zh-Hant: PVC 要求 1Gi，得到的是整個 2Gi。
    zh-Hans: PVC 申请 1Gi，得到的是整个 2Gi。
  commands:
  - run: kubectl get pv
    does:
      en: Lists the volumes, each with its status and claim.
      zh-Hant: 列出各個 PV，以及它的狀態和 PVC。
      zh-Hans: 列出各个 PV 及其状态和 PVC。
  - run: kubectl describe pv archive
    does:
      en: Shows under Source where the data is.
      zh-Hant: 在 Source 底下顯示資料存放的位置。
      zh-Hans: 在 Source 下显示数据所在的位置。
  lessons: [volume, claims, disk-elsewhere, which-volume]
  see: [persistentvolumeclaim, storageclass, reclaim-policy, access-mode]
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/

- name: storageclass
  title: StorageClass
  terms: [StorageClass, StorageClasses, storage class, storage classes, storageClassName, WaitForFirstConsumer, 儲存類別, 存储类]
  aliases: [sc, storage-class, provisioner, dynamic provisioning, volumeBindingMode, allowVolumeExpansion]
  is:
    en: |
      A StorageClass describes a kind of storage that the cluster can create on demand. When a claim names the class, its provisioner, a program for one storage system, creates a disk and a PersistentVolume for it. This is called dynamic provisioning.

      A claim without `storageClassName` gets the default class, if there is one. An empty name, `""`, is different: it asks for an existing volume that has no class. Most fields of a class cannot be changed later, and a new class does not alter existing volumes.
    zh-Hant: |
      StorageClass 描述叢集可以隨需建立的一種儲存空間。PVC 指定這個類別時，它的佈建程式（provisioner，負責某一種儲存系統的程式）就會建立磁碟和 PersistentVolume。這稱為動態佈建。

      沒有寫 `storageClassName` 的 PVC 會使用預設類別（如果有的話）。寫成空字串 `""` 的意思不同，那是要求一個沒有類別的現有 PV。類別的大多數欄位事後不能修改，新的類別也不會改變現有的磁碟區。
    zh-Hans: |
      StorageClass 描述集群可以按需创建的一类存储。PVC 指定这个类时，它的制备器（provisioner，对接某种存储系统的程序）会创建磁盘和 PersistentVolume。这叫动态制备。

      没有写 `storageClassName` 的 PVC 会使用默认类（如果有）。写成空字符串 `""` 的含义不同，表示要一个不属于任何类的现有 PV。类的大多数字段之后不能修改，新建的类也不会改变已有的卷。
  diagram: |
    PersistentVolumeClaim
       |  storageClassName: fast
       v
    StorageClass fast
       |  provisioner
       v
    PersistentVolume
  manifest: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: fast
    provisioner: disk.csi.podlab.dev         # 1
    reclaimPolicy: Delete                    # 2
    allowVolumeExpansion: true               # 3
    volumeBindingMode: WaitForFirstConsumer  # 4
  notes:
  - en: This is podlab's driver; on another cluster, use a name that `kubectl get sc` shows.
    zh-Hant: 這是 podlab 的驅動程式；在其他叢集請改用 `kubectl get sc` 顯示的名稱。
    zh-Hans: 这是 podlab 的驱动；在其他集群上请改用 `kubectl get sc` 显示的名称。
  - en: Deleting a claim deletes its disk too.
    zh-Hant: 刪除 PVC 時，磁碟也會一併刪除。
    zh-Hans: 删除 PVC 时，磁盘也随之删除。
  - en: A claim can be enlarged later, but not made smaller.
    zh-Hant: PVC 之後可以加大，但不能縮小。
    zh-Hans: PVC 之后可以扩容，但不能缩小。
  - en: The disk is created only when a Pod needs it, in a place that the Pod's node can reach.
    zh-Hant: 等到有 Pod 需要時才建立磁碟，而且建在該 Pod 的節點連得到的地方。
    zh-Hans: 等到有 Pod 需要时才创建磁盘，并且建在该 Pod 的节点能访问的位置。
  commands:
  - run: kubectl get storageclasses
    does:
      en: Lists the classes, and marks the default one.
      zh-Hant: 列出各個類別，並標出預設的那一個。
      zh-Hans: 列出各个类，并标出默认类。
  - run: kubectl annotate sc fast storageclass.kubernetes.io/is-default-class=true
    does:
      en: Marks this class as a default; of several, the newest is used.
      zh-Hant: 把這個類別標為預設；有好幾個時，使用最新的。
      zh-Hans: 把这个类标为默认；有多个时使用最新的。
  lessons: [claims, full-disk, disk-elsewhere]
  see: [persistentvolumeclaim, persistentvolume, reclaim-policy, csi]
  link: https://kubernetes.io/docs/concepts/storage/storage-classes/

- name: access-mode
  title: {en: Access mode, zh-Hant: 存取模式, zh-Hans: 访问模式}
  terms: [access mode, accessModes, ReadWriteOnce, ReadWriteMany, ReadOnlyMany, ReadWriteOncePod, 存取模式, 访问模式]
  aliases: [RWO, RWX, ROX, RWOP, Multi-Attach]
  is:
    en: |
      An access mode says how many nodes or Pods may mount a persistent volume at the same time.

      - `ReadWriteOnce` (RWO): one node.
      - `ReadOnlyMany` (ROX): many nodes, for reading.
      - `ReadWriteMany` (RWX): many nodes, for writing too.
      - `ReadWriteOncePod` (RWOP): one Pod.

      `ReadWriteOnce` does not mean one Pod: several Pods on the same node can share the volume. A Pod on another node waits with a `Multi-Attach error` (in newer versions, `Waiting for detach`). The storage must support the mode. Most cloud disks serve one node, so `ReadWriteMany` usually needs a file server such as NFS.
    zh-Hant: |
      存取模式（access mode）規定同一時間可以有多少節點或 Pod 掛載一個 PersistentVolume。

      - `ReadWriteOnce`（RWO）：一個節點。
      - `ReadOnlyMany`（ROX）：多個節點，只能讀取。
      - `ReadWriteMany`（RWX）：多個節點，也能寫入。
      - `ReadWriteOncePod`（RWOP）：一個 Pod。

      `ReadWriteOnce` 不是指一個 Pod：同一個節點上的多個 Pod 可以共用這個磁碟區。其他節點上的 Pod 則會等待，並出現 `Multi-Attach error`（較新的版本是 `Waiting for detach`）。儲存系統必須支援所選的模式。大多數雲端磁碟只能給一個節點使用，所以 `ReadWriteMany` 通常需要 NFS 之類的檔案伺服器。
    zh-Hans: |
      访问模式（access mode）规定同一时间可以有多少节点或 Pod 挂载一个持久卷。

      - `ReadWriteOnce`（RWO）：一个节点。
      - `ReadOnlyMany`（ROX）：多个节点，只读。
      - `ReadWriteMany`（RWX）：多个节点，可读写。
      - `ReadWriteOncePod`（RWOP）：一个 Pod。

      `ReadWriteOnce` 并不是指一个 Pod：同一节点上的多个 Pod 可以共用该卷。其他节点上的 Pod 则会等待，并报 `Multi-Attach error`（较新的版本是 `Waiting for detach`）。存储本身必须支持所选模式。多数云硬盘只能供一个节点使用，所以 `ReadWriteMany` 通常需要 NFS 这类文件服务器。
  diagram: |
    node-1  Pod ---+
            Pod ---+--> ReadWriteOnce
                             x
    node-2  Pod -------------+
  manifest: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes:
      - ReadWriteOncePod  # 1
      resources:
        requests:
          storage: 1Gi
  notes:
  - en: While one Pod uses this claim, a second one stays Pending.
    zh-Hant: 有一個 Pod 在使用這個 PVC 時，第二個 Pod 會維持 Pending。
    zh-Hans: 有一个 Pod 在使用该 PVC 时，第二个 Pod 会保持 Pending。
  commands:
  - run: kubectl get pvc orders -o jsonpath='{.spec.accessModes}'
    does:
      en: Prints the modes that the claim asks for.
      zh-Hant: 印出這個 PVC 要求的模式。
      zh-Hans: 输出该 PVC 申请的模式。
  - run: kubectl get pv
    does:
      en: Shows the modes of each volume, abbreviated.
      zh-Hant: 以縮寫顯示每個 PV 的模式。
      zh-Hans: 以缩写显示每个 PV 的模式。
  lessons: [claims, disk-elsewhere, which-volume]
  see: [persistentvolumeclaim, persistentvolume, csi, statefulset]
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes

- name: reclaim-policy
  title: {en: Reclaim policy, zh-Hant: 回收策略, zh-Hans: 回收策略}
  terms: [reclaim policy, reclaimPolicy, persistentVolumeReclaimPolicy, 回收策略]
  aliases: [reclaim, Retain, Released]
  is:
    en: |
      A PersistentVolume's reclaim policy says what happens to it when its claim is deleted. `Delete` removes the volume and the disk with all its data. `Retain` keeps both. A volume that a StorageClass creates gets the policy of that class, which is `Delete` by default.

      A retained volume becomes `Released`, and no new claim can bind to it, even one with the old name. To use it again, remove its `spec.claimRef`. To protect existing data, change the policy on the volume itself, before the claim or its namespace is deleted.
    zh-Hant: |
      PersistentVolume 的回收策略（reclaim policy）決定它的 PVC 被刪除後要怎麼處理它。`Delete` 會刪除 PV、磁碟和所有資料。`Retain` 則全部保留。由 StorageClass 建立的 PV 會沿用該類別的策略，預設是 `Delete`。

      保留下來的 PV 會變成 `Released`，新的 PVC 即使名稱相同也無法繫結。要再次使用，請移除它的 `spec.claimRef`。要保護現有的資料，請在刪除 PVC 或它的命名空間之前，直接修改 PV 上的策略。
    zh-Hans: |
      PersistentVolume 的回收策略（reclaim policy）决定它的 PVC 被删除后如何处理它。`Delete` 会删除 PV、磁盘和全部数据。`Retain` 则全部保留。由 StorageClass 创建的 PV 继承该类的策略，默认是 `Delete`。

      保留下来的 PV 变为 `Released`，新的 PVC 即使同名也无法绑定。要重新使用，需删除它的 `spec.claimRef`。要保护已有数据，应在删除 PVC 或其命名空间之前，直接修改 PV 上的策略。
  diagram: |
    kubectl delete pvc
       |
       +-- Delete --> PV NotFound
       |
       +-- Retain --> PV Released
         claimRef: null  |
                         v
                      PV Available
  manifest: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: archive
    spec:
      persistentVolumeReclaimPolicy: Retain  # 1
      capacity:
        storage: 2Gi
      accessModes:
      - ReadWriteOnce
      hostPath:
        path: /srv/archive
  notes:
  - en: The data outlives the claim; in a StorageClass this field is called reclaimPolicy.
    zh-Hant: PVC 刪除後資料仍會保留；在 StorageClass 裡，這個欄位叫 reclaimPolicy。
    zh-Hans: PVC 删除后数据仍然保留；在 StorageClass 中，这个字段叫 reclaimPolicy。
  commands:
  - run: kubectl get pv
    does:
      en: Shows the policy of each volume.
      zh-Hant: 顯示每個 PV 的策略。
      zh-Hans: 显示每个 PV 的策略。
  - run: kubectl patch pv archive -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    does:
      en: Sets the policy of a volume that exists already.
      zh-Hant: 設定現有 PV 的策略。
      zh-Hans: 设置已有 PV 的策略。
  - run: kubectl patch pv archive -p '{"spec":{"claimRef":null}}'
    does:
      en: Makes a Released volume Available again, with its data.
      zh-Hant: 讓 Released 的 PV 連同資料變回 Available。
      zh-Hans: 让 Released 的 PV 连同数据重新变为 Available。
  lessons: [claims, gitops]
  see: [persistentvolume, storageclass, persistentvolumeclaim, volume-snapshot]
  link: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming

- name: csi
  title: {en: CSI driver, zh-Hant: CSI 驅動程式, zh-Hans: CSI 驱动}
  terms: [CSI, Container Storage Interface, VolumeAttachment]
  aliases: [CSI driver, CSIDriver, CSINode, FailedMount, FailedAttachVolume]
  is:
    en: |
      A CSI driver is a program that connects Kubernetes to one storage system, through the Container Storage Interface. A StorageClass names it as its `provisioner`.

      Most drivers have two parts, which run as Pods. A controller creates disks and attaches them to nodes. A Pod on each node mounts them for the containers there. Without the controller, new claims stay `Pending`. Without the Pod on a node, Pods there that need a disk stay in `ContainerCreating`. Applications only use claims, so their manifests work with different drivers.
    zh-Hant: |
      CSI 驅動程式是透過容器儲存介面（Container Storage Interface）把 Kubernetes 接上某一種儲存系統的程式。StorageClass 用 `provisioner` 指定它。

      大多數驅動程式分成兩部分，都以 Pod 的形式執行。控制器負責建立磁碟，並把磁碟接到節點上。每個節點上的 Pod 再替那裡的容器掛載磁碟。少了控制器，新的 PVC 會一直是 `Pending`。某個節點少了驅動程式的 Pod，那裡需要磁碟的 Pod 就會停在 `ContainerCreating`。應用程式只使用 PVC，所以同一份清單檔案可以搭配不同的驅動程式。
    zh-Hans: |
      CSI 驱动是通过容器存储接口（Container Storage Interface）把 Kubernetes 与某种存储系统对接的程序。StorageClass 用 `provisioner` 指定它。

      多数驱动由两部分组成，都以 Pod 形式运行。控制器负责创建磁盘并把它挂接到节点。每个节点上的 Pod 再为那里的容器挂载磁盘。没有控制器，新的 PVC 会一直是 `Pending`。某个节点缺少驱动的 Pod，那里需要磁盘的 Pod 就会停在 `ContainerCreating`。应用只使用 PVC，所以同一份清单可以配合不同的驱动。
  diagram: |
    PVC --> CSI controller
              | CreateVolume
              v
            PersistentVolume
              | VolumeAttachment
              v
            CSI node --> Pod /data
  addons: [aws-ebs-csi]
  manifest: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: cloud
    provisioner: ebs.csi.aws.com  # 1
    parameters:                   # 2
      type: gp3
    volumeBindingMode: WaitForFirstConsumer
  notes:
  - en: This is the driver for Amazon's disks, which must be installed in the cluster.
    zh-Hant: 這是 Amazon 磁碟的驅動程式，必須先安裝在叢集裡。
    zh-Hans: 这是 Amazon 云硬盘的驱动，必须先安装到集群中。
  - en: These settings are passed to the driver, and each driver has its own.
    zh-Hant: 這些設定會交給驅動程式，每種驅動程式的設定都不同。
    zh-Hans: 这些参数会传给驱动，每种驱动各不相同。
  commands:
  - run: kubectl get csidrivers
    does:
      en: Lists the drivers that have registered with the cluster.
      zh-Hant: 列出已向叢集註冊的驅動程式。
      zh-Hans: 列出已在集群中注册的驱动。
  - run: kubectl get csinodes
    does:
      en: Shows how many drivers each node has.
      zh-Hant: 顯示每個節點有幾個驅動程式。
      zh-Hans: 显示每个节点有几个驱动。
  - run: kubectl get volumeattachments
    does:
      en: Shows which volume is attached to which node.
      zh-Hant: 顯示哪個磁碟區接在哪個節點上。
      zh-Hans: 显示哪个卷挂接在哪个节点上。
  lessons: [disk-elsewhere, which-volume]
  see: [storageclass, persistentvolume, volume-snapshot, daemonset]
  link: https://kubernetes.io/docs/concepts/storage/volumes/#csi

- name: volume-snapshot
  title: VolumeSnapshot
  terms: [VolumeSnapshot, VolumeSnapshotClass, VolumeSnapshotContent, volume snapshot, 磁碟區快照, 卷快照]
  aliases: [dataSource, volumesnapshots]
  is:
    en: |
      A VolumeSnapshot asks the storage system for a copy of a claim's data as it is at one moment. To get the data back, you create a new claim whose `dataSource` names the snapshot. The original claim does not change.

      Snapshots are not built in: the cluster needs their definitions, a snapshot controller and a CSI driver that supports them. A snapshot lacks whatever a program has not yet written to disk. It is often kept in the same system as the disk, so it does not replace a backup elsewhere.
    zh-Hant: |
      VolumeSnapshot 要求儲存系統把某個 PVC 在某一刻的資料複製一份。要取回資料，就建立一個新的 PVC，並在 `dataSource` 指定這份快照。原本的 PVC 不會改變。

      快照不是內建功能：叢集需要它的資源定義、快照控制器，以及支援快照的 CSI 驅動程式。程式還沒寫入磁碟的內容不會在快照裡。快照常常和磁碟放在同一套系統，所以不能取代存放在別處的備份。
    zh-Hans: |
      VolumeSnapshot 请求存储系统为某个 PVC 在某一时刻的数据制作一份拷贝。要恢复数据，需新建一个 PVC，并在 `dataSource` 中指定该快照。原来的 PVC 不会改变。

      快照不是内置功能：集群需要相应的资源定义、快照控制器和支持快照的 CSI 驱动。程序尚未写入磁盘的内容不在快照中。快照往往与磁盘保存在同一套系统里，所以不能代替异地备份。
  diagram: |
    PVC orders
       |  source
       v
    VolumeSnapshot friday
       |  dataSource
       v
    PVC restored
  addons: [volume-snapshots]
  manifest: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotClass
    metadata:
      name: disks
    driver: disk.csi.podlab.dev            # 1
    deletionPolicy: Delete
    ---
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshot
    metadata:
      name: friday
    spec:
      volumeSnapshotClassName: disks
      source:
        persistentVolumeClaimName: orders  # 2
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: restored
    spec:
      dataSource:                          # 3
        apiGroup: snapshot.storage.k8s.io
        kind: VolumeSnapshot
        name: friday
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: orders
  notes:
  - en: This must be the driver of the claim's volume, which has another name outside podlab.
    zh-Hant: 這必須是該 PVC 的磁碟區所用的驅動程式；在 podlab 以外名稱會不同。
    zh-Hans: 这必须是该 PVC 的卷所用的驱动；在 podlab 之外名称不同。
  - en: This claim, defined below with its Pod, is copied once it is Bound.
    zh-Hant: 這個 PVC 和它的 Pod 定義在下面，它變成 Bound 之後就會被複製。
    zh-Hans: 这个 PVC 及其 Pod 定义在下方，它变为 Bound 后就会被拷贝。
  - en: The new claim starts with the snapshot's files, and must be at least as large as the original.
    zh-Hant: 新的 PVC 一開始就有快照裡的檔案，容量不能比原本的小。
    zh-Hans: 新的 PVC 一开始就带有快照中的文件，容量不能小于原来的。
  commands:
  - run: kubectl get volumesnapshots
    does:
      en: Shows under READYTOUSE whether each snapshot can be restored.
      zh-Hant: 在 READYTOUSE 欄顯示每份快照能不能還原。
      zh-Hans: 在 READYTOUSE 列显示每个快照能否用于恢复。
  - run: kubectl describe volumesnapshot friday
    does:
      en: Shows the snapshot's size and any errors.
      zh-Hant: 顯示快照的大小和錯誤。
      zh-Hans: 显示快照的大小和错误。
  lessons: []
  see: [persistentvolumeclaim, csi, storageclass, reclaim-policy]
  link: https://kubernetes.io/docs/concepts/storage/volume-snapshots/
