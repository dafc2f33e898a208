apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: claims
  labels: {track: storage, level: "1", order: "62"}
spec:
  title:
    en: "Claims, volumes and classes"
    zh-Hant: "PVC、PV 與 StorageClass"
    zh-Hans: "PVC、PV 与 StorageClass"
  summary:
    en: "Three claims are Pending for three different reasons, and deleting a fourth would destroy its data."
    zh-Hant: "三個 PVC 因為三種不同的原因停在 Pending，刪掉第四個則會毀掉資料。"
    zh-Hans: "三个 PVC 因为三种不同的原因停在 Pending，删除第四个则会毁掉数据。"
  minutes: 12
  maps: [CKA/storage, CKAD/application-design-build]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
    disks:
    - {type: disk, name: archive, size: 1Gi, files: {contracts.txt: "signed in 2019\n"}}
  manifests:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: legal}
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: disk}
    provisioner: podlab.dev/disk
    volumeBindingMode: WaitForFirstConsumer
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: notes}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: notes}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: notes}}
      template:
        metadata: {labels: {app: notes}}
        spec:
          containers:
          - name: app
            image: podlab/web:1
            volumeMounts: [{name: data, mountPath: /data}]
          volumes:
          - name: data
            persistentVolumeClaim: {claimName: notes}
  - apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: archive
      annotations: {pv.kubernetes.io/provisioned-by: podlab.dev/disk}
    spec:
      storageClassName: disk
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
      persistentVolumeReclaimPolicy: Delete
      csi: {driver: podlab.dev/disk, volumeHandle: archive}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec:
      storageClassName: disk
      volumeName: archive
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
  files:
    spare.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: spare}
      spec:
        storageClassName: disk
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
    legal.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: contracts, namespace: legal}
      spec:
        storageClassName: disk
        volumeName: archive
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: reader, namespace: legal}
      spec:
        containers:
        - name: app
          image: podlab/web:1
          volumeMounts: [{name: data, mountPath: /data}]
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: contracts}
  settle: 10s
  steps:
  - say:
      en: |
        A Pod asks for storage with a **PersistentVolumeClaim** (PVC). The claim binds to a **PersistentVolume** (PV), which
        describes a real disk. A **StorageClass** creates such volumes on demand.

        The app `notes` is Pending. The picture shows that its claim has no volume. Look at the classes:

            kubectl get storageclass

        **Your task:** get `notes` running with its claim.
      zh-Hant: |
        Pod 用 **PersistentVolumeClaim**（PVC）申請儲存空間。PVC 會綁定到描述實際磁碟的 **PersistentVolume**（PV），而 **StorageClass** 會依需求建立 PV。

        應用程式 `notes` 停在 Pending。圖上看得到它的 PVC 沒有 PV。看看有哪些 class：

            kubectl get storageclass

        **任務：**讓 `notes` 帶著它的 PVC 執行起來。
      zh-Hans: |
        Pod 用 **PersistentVolumeClaim**（PVC）申请存储。PVC 会绑定到描述实际磁盘的 **PersistentVolume**（PV），而 **StorageClass** 会按需创建 PV。

        应用 `notes` 停在 Pending。图上看得到它的 PVC 没有 PV。看看有哪些存储类：

            kubectl get storageclass

        **任务：**让 `notes` 带着它的 PVC 运行起来。
    goal:
      title:
        en: "notes runs with a bound claim"
        zh-Hant: "notes 執行中，PVC 已綁定"
        zh-Hans: "notes 正在运行，PVC 已绑定"
      parts:
      - expr: >-
          get('Deployment', 'default', 'notes').spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim) &&
            v.persistentVolumeClaim.claimName != 'archive')
        unmet:
          en: "`notes` does not use a claim of its own."
          zh-Hant: "`notes` 沒有使用自己的 PVC。"
          zh-Hans: "`notes` 没有使用自己的 PVC。"
        met: {en: notes uses a claim, zh-Hant: notes 使用 PVC, zh-Hans: notes 使用 PVC}
      - expr: >-
          get('Deployment', 'default', 'notes').spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim) &&
            get('PersistentVolumeClaim', 'default', v.persistentVolumeClaim.claimName).phase == 'Bound')
        unmet:
          en: The claim of `notes` is not bound.
          zh-Hant: "`notes` 的 PVC 還沒綁定。"
          zh-Hans: "`notes` 的 PVC 还没绑定。"
        met: {en: the claim is bound, zh-Hant: PVC 已綁定, zh-Hans: PVC 已绑定}
      - expr: >-
          pods('default', 'app=notes').exists(p, p.ready && p.spec.volumes.exists(v, has(v.persistentVolumeClaim) &&
            v.persistentVolumeClaim.claimName != 'archive'))
        unmet:
          en: The claim is bound, but no Pod of `notes` is ready with it yet.
          zh-Hant: PVC 已綁定，但 `notes` 還沒有使用它的 Pod 就緒。
          zh-Hans: PVC 已绑定，但 `notes` 还没有使用它的 Pod 就绪。
    hints:
    - en: "Read the events at the end of `kubectl describe pvc notes`."
      zh-Hant: "看看 `kubectl describe pvc notes` 最後的事件。"
      zh-Hans: "看看 `kubectl describe pvc notes` 末尾的事件。"
    - en: "The claim names no class, and the cluster has no default one. Set `spec.storageClassName` on the claim, or make `disk` the default."
      zh-Hant: "PVC 沒有指定 class，叢集也沒有預設的 class。替 PVC 設定 `spec.storageClassName`，或把 `disk` 設為預設。"
      zh-Hans: "PVC 没有指定存储类，集群也没有默认存储类。给 PVC 设置 `spec.storageClassName`，或把 `disk` 设为默认。"
    - en: "Type `kubectl patch pvc notes -p '{\"spec\":{\"storageClassName\":\"disk\"}}'`"
      zh-Hant: "輸入 `kubectl patch pvc notes -p '{\"spec\":{\"storageClassName\":\"disk\"}}'`"
      zh-Hans: "输入 `kubectl patch pvc notes -p '{\"spec\":{\"storageClassName\":\"disk\"}}'`"
  - say:
      en: |
        The class created a volume, and the Pod started. Now create a second claim of the same class. No Pod uses this one:

            kubectl apply -f spare.yaml
            kubectl describe pvc spare
      zh-Hant: |
        StorageClass 建立了 PV，Pod 也啟動了。現在用同一個 class 再建一個 PVC，這次沒有 Pod 使用它：

            kubectl apply -f spare.yaml
            kubectl describe pvc spare
      zh-Hans: |
        存储类创建了 PV，Pod 也启动了。现在用同一个存储类再建一个 PVC，这次没有 Pod 使用它：

            kubectl apply -f spare.yaml
            kubectl describe pvc spare
    picture: {subject: [pvc/spare]}
    predict:
      ask:
        en: "What happens to the new claim?"
        zh-Hant: "新的 PVC 會怎樣？"
        zh-Hans: "新的 PVC 会怎样？"
      options:
      - en: "It is bound at once"
        zh-Hant: "立刻綁定"
        zh-Hans: "立即绑定"
      - en: "It stays Pending"
        zh-Hant: "停在 Pending"
        zh-Hans: "停在 Pending"
      answer: 1
      because:
        en: "This is normal. With `WaitForFirstConsumer`, the disk is created only when the scheduler has chosen a node for the first Pod."
        zh-Hant: "這是正常的。使用 `WaitForFirstConsumer` 時，要等排程器替第一個 Pod 選好節點才會建立磁碟。"
        zh-Hans: "这是正常的。使用 `WaitForFirstConsumer` 时，要等调度器为第一个 Pod 选好节点才会创建磁盘。"
    goal:
      title:
        en: "the claim spare exists"
        zh-Hant: "PVC spare 已建立"
        zh-Hans: "PVC spare 已创建"
      expr: >-
        exists('PersistentVolumeClaim', 'default', 'spare')
    hints:
    - en: "There is nothing to fix in this step. Run the command and watch."
      zh-Hant: "這一步不用修任何東西，執行指令並觀察就好。"
      zh-Hans: "这一步不用修任何东西，运行命令并观察即可。"
    - en: "Look at the column VOLUMEBINDINGMODE of the class."
      zh-Hant: "看看 class 的 VOLUMEBINDINGMODE 欄位。"
      zh-Hans: "看看存储类的 VOLUMEBINDINGMODE 列。"
    - en: "Type `kubectl apply -f spare.yaml`"
      zh-Hant: "輸入 `kubectl apply -f spare.yaml`"
      zh-Hans: "输入 `kubectl apply -f spare.yaml`"
  - say:
      en: |
        The volume `archive` holds the only copy of your contracts. The team in the namespace `legal` is taking it over. A claim
        cannot move between namespaces, so yours has to go.

        First check what its **reclaim policy** does to the volume when the claim is deleted:

            kubectl get pv archive

        **Your task:** delete the claim `archive`, but keep the data.
      zh-Hant: |
        PV `archive` 存著合約唯一的一份，現在要交給命名空間 `legal` 的團隊。PVC 不能跨命名空間搬移，所以你的 PVC 必須刪掉。

        先確認 PVC 刪除後，**回收原則**（reclaim policy）會怎麼處理這個 PV：

            kubectl get pv archive

        **任務：**刪除 PVC `archive`，但要保住資料。
      zh-Hans: |
        PV `archive` 存着合同仅有的一份，现在要交给命名空间 `legal` 的团队。PVC 不能跨命名空间迁移，所以你的 PVC 必须删除。

        先确认 PVC 删除后，**回收策略**（reclaim policy）会怎样处理这个 PV：

            kubectl get pv archive

        **任务：**删除 PVC `archive`，但要保住数据。
    picture: {subject: [pvc/archive]}
    goal:
      title:
        en: "the claim is gone and its volume remains"
        zh-Hant: "PVC 已刪除，PV 還在"
        zh-Hans: "PVC 已删除，PV 还在"
      parts:
      - expr: >-
          !get('PersistentVolume', 'archive').deleting
        unmet:
          en: The volume `archive` has been deleted. Rewind (`esc [`, then `r`) to before that.
          zh-Hant: PV `archive` 被刪除了。請倒轉（先按 `esc [`，再按 `r`）到那之前。
          zh-Hans: PV `archive` 被删除了。请倒回（先按 `esc [`，再按 `r`）到那之前。
        met: {en: the volume exists, zh-Hant: PV 還在, zh-Hans: PV 还在}
      - expr: >-
          !exists('PersistentVolumeClaim', 'default', 'archive')
        unmet:
          en: The claim `archive` still exists.
          zh-Hant: PVC `archive` 還在。
          zh-Hans: PVC `archive` 还在。
        met: {en: the claim is gone, zh-Hant: PVC 已刪除, zh-Hans: PVC 已删除}
      hold: 2s
    hints:
    - en: "The policy `Delete` destroys the volume and its disk along with the claim."
      zh-Hant: "`Delete` 會連同 PVC 一起刪掉 PV 和磁碟。"
      zh-Hans: "`Delete` 会连同 PVC 一起删除 PV 和磁盘。"
    - en: "Set `persistentVolumeReclaimPolicy` to `Retain` on the volume before you delete the claim."
      zh-Hant: "刪除 PVC 之前，先把 PV 的 `persistentVolumeReclaimPolicy` 改成 `Retain`。"
      zh-Hans: "删除 PVC 之前，先把 PV 的 `persistentVolumeReclaimPolicy` 改成 `Retain`。"
    - en: "Type `kubectl patch pv archive -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'`, then `kubectl delete pvc archive`"
      zh-Hant: "輸入 `kubectl patch pv archive -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'`，再輸入 `kubectl delete pvc archive`"
      zh-Hans: "输入 `kubectl patch pv archive -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'`，再输入 `kubectl delete pvc archive`"
  - say:
      en: |
        The volume is now `Released`, and the data is safe. Create the new team's claim, which names this volume, and their Pod:

            kubectl apply -f legal.yaml

        The claim stays Pending. Select the volume `archive` in `esc :storage` to see why (`esc` brings you back).

        **Your task:** let the Pod `reader` read the contracts.
      zh-Hant: |
        PV 現在是 `Released`，資料安全了。建立新團隊的 PVC（它指名要這個 PV）和 Pod：

            kubectl apply -f legal.yaml

        這個 PVC 會停在 Pending。在 `esc :storage` 選取 PV `archive` 看看原因（按 `esc` 回來）。

        **任務：**讓 Pod `reader` 讀得到合約。
      zh-Hans: |
        PV 现在是 `Released`，数据安全了。创建新团队的 PVC（它指定了这个 PV）和 Pod：

            kubectl apply -f legal.yaml

        这个 PVC 会停在 Pending。在 `esc :storage` 里选中 PV `archive` 看看原因（按 `esc` 返回）。

        **任务：**让 Pod `reader` 能读到合同。
    picture: {subject: [pod/reader -n legal, pvc/contracts -n legal]}
    goal:
      title:
        en: "reader can read the contracts"
        zh-Hant: "reader 讀得到合約"
        zh-Hans: "reader 能读到合同"
      parts:
      - expr: exists('Pod', 'legal', 'reader')
        unmet:
          en: There is no Pod `reader` in `legal`.
          zh-Hant: "`legal` 裡沒有 Pod `reader`。"
          zh-Hans: "`legal` 里没有 Pod `reader`。"
        met: {en: reader exists, zh-Hant: reader 已存在, zh-Hans: reader 已存在}
      - expr: >-
          persistentvolumeclaims('legal').exists(c, c.phase == 'Bound' &&
            get('PersistentVolume', c.volume).spec.csi.volumeHandle == 'archive')
        unmet:
          en: No claim in `legal` is bound to the volume `archive`.
          zh-Hant: "`legal` 裡沒有 PVC 綁定到 PV `archive`。"
          zh-Hans: "`legal` 里没有 PVC 绑定到 PV `archive`。"
        met: {en: archive is bound, zh-Hant: archive 已綁定, zh-Hans: archive 已绑定}
      - expr: file('legal', 'reader', 'app', '/data/contracts.txt').contains('signed in 2019')
        unmet:
          en: "`reader` cannot read the contracts in `/data` yet."
          zh-Hant: "`reader` 還讀不到 `/data` 裡的合約。"
          zh-Hans: "`reader` 还读不到 `/data` 里的合同。"
    hints:
    - en: "The volume still refers to its old claim, so that nobody gets the data by accident."
      zh-Hant: "PV 還指著舊的 PVC，免得別人意外拿到資料。"
      zh-Hans: "PV 还指向旧的 PVC，以免别人意外拿到数据。"
    - en: "Remove `spec.claimRef` from the volume, or point it at the new claim."
      zh-Hant: "移除 PV 的 `spec.claimRef`，或讓它指向新的 PVC。"
      zh-Hans: "移除 PV 的 `spec.claimRef`，或让它指向新的 PVC。"
    - en: "Type `kubectl apply -f legal.yaml`, then `kubectl patch pv archive -p '{\"spec\":{\"claimRef\":null}}'`"
      zh-Hant: "輸入 `kubectl apply -f legal.yaml`，再輸入 `kubectl patch pv archive -p '{\"spec\":{\"claimRef\":null}}'`"
      zh-Hans: "输入 `kubectl apply -f legal.yaml`，再输入 `kubectl patch pv archive -p '{\"spec\":{\"claimRef\":null}}'`"
  solutions:
  - name: name-the-class
    run:
    - >-
      kubectl patch pvc notes -p '{"spec":{"storageClassName":"disk"}}'
    - wait-goal 90s
    - answer 2
    - kubectl apply -f spare.yaml
    - wait 1s
    - >-
      kubectl patch pv archive -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    - kubectl delete pvc archive
    - wait-goal 90s
    - kubectl apply -f legal.yaml
    - >-
      kubectl patch pv archive -p '{"spec":{"claimRef":null}}'
  - name: default-class-and-reserved-volume
    run:
    - kubectl annotate storageclass disk storageclass.kubernetes.io/is-default-class=true
    - wait-goal 90s
    - answer 2
    - kubectl apply -f spare.yaml
    - wait 1s
    - >-
      kubectl patch pv archive -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    - kubectl delete pvc archive
    - wait-goal 90s
    - >-
      kubectl patch pv archive -p '{"spec":{"claimRef":{"namespace":"legal","name":"contracts","uid":null}}}'
    - kubectl apply -f legal.yaml
  wrong:
  - name: empty-dir
    run:
    - >-
      kubectl patch deployment notes -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":null,"emptyDir":{}}]}}}}'
    detect: >-
      get('Deployment', 'default', 'notes').spec.template.spec.volumes.exists(v, has(v.emptyDir))
    because:
      en: "The Pod starts, but an emptyDir is deleted with it. Put the claim back, and find out why it is not bound."
      zh-Hant: "Pod 是啟動了，但 emptyDir 會跟著 Pod 一起刪除。把 PVC 放回去，找出它沒綁定的原因。"
      zh-Hans: "Pod 是启动了，但 emptyDir 会随 Pod 一起删除。把 PVC 放回去，找出它没绑定的原因。"
  - name: delete-first
    run:
    - >-
      kubectl patch pvc notes -p '{"spec":{"storageClassName":"disk"}}'
    - wait-goal 90s
    - answer 2
    - kubectl apply -f spare.yaml
    - wait 1s
    - kubectl delete pvc archive
    detect: >-
      !exists('PersistentVolume', 'archive') && persistentvolumeclaims('legal').size() == 0
    because:
      en: >-
        The volume is gone, and with the policy `Delete` so is its disk. A real cluster has no undo. Here you can rewind: look
        back with `esc [` until you are before the deletion, then press `r`.
      zh-Hant: "PV 不見了；回收原則是 `Delete` 時，磁碟也一起消失。真正的叢集無法復原，這裡可以倒轉：用 `esc [` 回到刪除之前，再按 `r`。"
      zh-Hans: "PV 没有了；回收策略是 `Delete` 时，磁盘也一起消失。真实集群无法撤销，这里可以倒回：用 `esc [` 回到删除之前，再按 `r`。"
  debrief:
    en: |
      The events of a Pending claim tell you which case you have:

      - **No storage class is set:** name a class, or define a default one.
      - **Waiting for first consumer:** nothing is wrong.
      - **Already bound to a different claim:** check the data, then clear `claimRef`.

      Volumes that a class creates have the policy `Delete` unless the class says otherwise. Deleting a namespace deletes its
      claims, and so their disks. Use `Retain` for data that matters, and keep backups too.
    zh-Hant: |
      PVC 停在 Pending 時，事件會告訴你是哪一種情況：

      - **no storage class is set**：指定 class，或設定預設 class。
      - **waiting for first consumer**：一切正常。
      - **already bound to a different claim**：確認資料後清除 `claimRef`。

      除非 class 另有設定，它建立的 PV 回收原則都是 `Delete`。刪除命名空間會刪掉其中的 PVC，磁碟也跟著消失。重要資料請用 `Retain`，並且另外備份。
    zh-Hans: |
      PVC 停在 Pending 时，事件会告诉你是哪种情况：

      - **no storage class is set**：指定存储类，或设置默认存储类。
      - **waiting for first consumer**：一切正常。
      - **already bound to a different claim**：确认数据后清除 `claimRef`。

      除非存储类另有设置，它创建的 PV 回收策略都是 `Delete`。删除命名空间会删除其中的 PVC，磁盘也随之消失。重要数据请用 `Retain`，并且另做备份。
