apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: stuck-disk
  labels: {subject: volumes, order: "42", lesson: disk-elsewhere}
spec:
  title: {en: A disk is stuck on a dead node, zh-Hant: 磁碟卡在故障的節點上, zh-Hans: 磁盘卡在故障的节点上}
  summary:
    en: A node dies with a ReadWriteOnce disk attached. Get the application running again, with its data.
    zh-Hant: 節點故障時還掛著一個 ReadWriteOnce 磁碟。讓應用帶著資料恢復執行。
    zh-Hans: 节点故障时还挂着一个 ReadWriteOnce 磁盘。让应用带着数据恢复运行。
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
    expect: {secondsWithoutPod: ">= 6m", recovered: true}
    say:
      en: Now node-1 loses power, and stays off. node-2 is healthy, and has room for app.
      zh-Hant: 現在 node-1 斷電，而且不會恢復。node-2 很健康，也放得下 app。
      zh-Hans: 现在 node-1 断电，而且不会恢复。node-2 很健康，也放得下 app。
    predict:
      ask: {en: "When does app run on node-2?", zh-Hant: app 何時會在 node-2 上執行？, zh-Hans: app 何时会在 node-2 上运行？}
      options:
      - {en: Within a minute, zh-Hant: 一分鐘之內, zh-Hans: 一分钟之内}
      - {en: After about 6 minutes, zh-Hant: 大約 6 分鐘後, zh-Hans: 大约 6 分钟后}
      - {en: Not until someone intervenes, zh-Hant: 要等有人介入, zh-Hans: 要等有人介入}
      answer: Not until someone intervenes
      because:
        en: >-
          A new Pod appeared after about 6 minutes, but it cannot attach the disk. Kubernetes cannot tell whether the
          old Pod still writes to it, so the disk stays on node-1.
        zh-Hant: 大約 6 分鐘後出現了新的 Pod，但它掛不上磁碟。Kubernetes 無法確定舊的 Pod 是否還在寫入，所以磁碟一直留在 node-1。
        zh-Hans: 大约 6 分钟后出现了新的 Pod，但它挂不上磁盘。Kubernetes 无法确定旧的 Pod 是否还在写入，所以磁盘一直留在 node-1。
  - {at: 6m18s, check: {deployment/app: {ready: 0, pending: 1, event: FailedAttachVolume}}}
  - at: 6m20s
    run: ["kubectl get volumeattachments -o custom-columns=NODE:.spec.nodeName,ATTACHED:.status.attached"]
    say:
      en: >-
        The new Pod is stuck in ContainerCreating. Its Event says `Multi-Attach error`, or `Waiting for detach` in newer
        Kubernetes versions. This command shows where the disk is attached.
      zh-Hant: 新的 Pod 卡在 ContainerCreating。它的事件是 `Multi-Attach error`，在較新的 Kubernetes 版本則是 `Waiting for detach`。這個指令會顯示磁碟掛在哪裡。
      zh-Hans: 新的 Pod 卡在 ContainerCreating。它的事件是 `Multi-Attach error`，在较新的 Kubernetes 版本则是 `Waiting for detach`。这个命令会显示磁盘挂在哪里。
  - at: 6m25s
    say:
      en: You have confirmed that node-1 is really off. Get app running again, with the same PVC.
      zh-Hant: 你已確認 node-1 真的關機了。請讓 app 用同一個 PVC 恢復執行。
      zh-Hans: 你已确认 node-1 真的关机了。请让 app 用同一个 PVC 恢复运行。
    goal:
      title: {en: app runs with its orders, zh-Hant: app 帶著訂單恢復執行, zh-Hans: app 带着订单恢复运行}
      expr: >-
        pods('default', 'app=app').exists(p, p.ready && !p.deleting &&
        file('default', p.name, 'app', '/data/orders').contains('42 orders'))
    hints:
    - en: Kubernetes does not know that node-1 is off. A taint can tell it.
      zh-Hant: Kubernetes 不知道 node-1 已經關機。可以用污點告訴它。
      zh-Hans: Kubernetes 不知道 node-1 已经关机。可以用污点告诉它。
    - en: Use `kubectl taint` with the key `node.kubernetes.io/out-of-service` and the effect `NoExecute`.
      zh-Hant: 使用 `kubectl taint`，鍵是 `node.kubernetes.io/out-of-service`，效果是 `NoExecute`。
      zh-Hans: 使用 `kubectl taint`，键是 `node.kubernetes.io/out-of-service`，效果是 `NoExecute`。
    solution: ["kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]
  - at: 6m28s
    run: [kubectl exec deployment/app -- cat /data/orders]
    expect: {checkFailed: false}
    say: {en: app has its disk again. The orders are still on it., zh-Hant: app 拿回了磁碟。訂單都還在。, zh-Hans: app 拿回了磁盘。订单都还在。}
  duration: 6m33s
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
