apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: stuck-disk
  labels: {subject: volumes, order: "42", lesson: disk-elsewhere}
spec:
  title: {en: A disk is stuck on a dead node, zh-Hant: 磁碟卡在故障的節點上, zh-Hans: 磁盘卡在故障的节点上}
  summary:
    en: >-
      A node dies with a ReadWriteOnce disk attached. The replacement Pod cannot start until the node is marked out of
      service.
    zh-Hant: 節點故障時還掛著一個 ReadWriteOnce 磁碟。把節點標記為停止服務之前，替補的 Pod 都無法啟動。
    zh-Hans: 节点故障时还挂着一个 ReadWriteOnce 磁盘。把节点标记为停止服务之前，替补的 Pod 都无法启动。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: ["kubectl exec deployment/app -- sh -c 'echo 42 orders > /data/orders; sync'"]
    say:
      en: >-
        app saves its orders on a network disk. The PVC's access mode is ReadWriteOnce, so the disk can be attached to
        only one node at a time. At the moment, that is node-1.
      zh-Hant: app 把訂單存在網路磁碟上。PVC 的存取模式是 ReadWriteOnce，所以磁碟一次只能掛在一個節點上，目前是 node-1。
      zh-Hans: app 把订单存在网络磁盘上。PVC 的访问模式是 ReadWriteOnce，所以磁盘一次只能挂在一个节点上，目前是 node-1。
  - at: 8s
    fault: {kind: NodeDown, node: node-1}
    say:
      en: >-
        Now node-1 loses power. Kubernetes takes about 50s to notice, and waits another 5 minutes in case the node
        returns. Only then does it create a replacement Pod.
      zh-Hant: 現在 node-1 斷電了。Kubernetes 大約 50 秒後才會發現，然後再等 5 分鐘，看節點會不會恢復，之後才建立替補的 Pod。
      zh-Hans: 现在 node-1 断电了。Kubernetes 大约 50 秒后才会发现，然后再等 5 分钟，看节点会不会恢复，之后才创建替补的 Pod。
  - {at: 6m18s, check: {deployment/app: {ready: 0, pending: 1}}}
  - at: 6m20s
    run: ["kubectl get volumeattachments -o custom-columns=NODE:.spec.nodeName,ATTACHED:.status.attached"]
    say:
      en: >-
        The replacement is on node-2, but it is stuck in ContainerCreating with a `Multi-Attach error`. Where is its
        disk?
      zh-Hant: 替補的 Pod 在 node-2 上，卻因為 `Multi-Attach error` 卡在 ContainerCreating。它的磁碟在哪裡？
      zh-Hans: 替补的 Pod 在 node-2 上，却因为 `Multi-Attach error` 卡在 ContainerCreating。它的磁盘在哪里？
  - at: 6m25s
    run: ["kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]
    expect: {recovered: true}
    say:
      en: >-
        The disk stays on node-1, because Kubernetes cannot tell whether the old Pod still writes to it. The
        `out-of-service` taint confirms that the node is off. Watch the disk move, and app start.
      zh-Hant: 磁碟還留在 node-1，因為 Kubernetes 無法確定舊的 Pod 是否還在寫入。`out-of-service` 污點等於確認節點已經關機。注意磁碟會移過去，app 隨即啟動。
      zh-Hans: 磁盘还留在 node-1，因为 Kubernetes 无法确定旧的 Pod 是否还在写入。`out-of-service` 污点等于确认节点已经关机。注意磁盘会移过去，app 随即启动。
  - {at: 6m50s, run: [kubectl exec deployment/app -- cat /data/orders], expect: {checkFailed: false}}
  duration: 6m55s
  debrief:
    en: |
      - A ReadWriteOnce disk stays attached to a dead node while its old Pod exists, so the replacement cannot start.
      - The taint `node.kubernetes.io/out-of-service` removes the old Pod and detaches the disk, with its data intact.
      - First make sure that the node is really off. Detaching a disk that is still in use can corrupt its data.
    zh-Hant: |
      - 只要舊的 Pod 還在，ReadWriteOnce 磁碟就會一直掛在故障的節點上，替補的 Pod 因此無法啟動。
      - `node.kubernetes.io/out-of-service` 污點會移除舊的 Pod 並卸離磁碟，資料完好無損。
      - 請先確認節點真的已經關機。卸離仍在使用的磁碟可能會損壞資料。
    zh-Hans: |
      - 只要旧的 Pod 还在，ReadWriteOnce 磁盘就会一直挂在故障的节点上，替补的 Pod 因此无法启动。
      - `node.kubernetes.io/out-of-service` 污点会移除旧的 Pod 并分离磁盘，数据完好无损。
      - 请先确认节点真的已经关机。分离仍在使用的磁盘可能会损坏数据。
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}
      containers:
      - {name: app, image: "podlab/web:1", volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
