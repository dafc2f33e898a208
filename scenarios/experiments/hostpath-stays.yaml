apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: hostpath-stays
  labels: {subject: volumes, order: "43", lesson: which-volume}
spec:
  title: {en: A hostPath stays behind, zh-Hant: hostPath 留在原本的節點, zh-Hans: hostPath 留在原本的节点}
  summary:
    en: A Pod saves a file in a hostPath volume, and then moves to another node and back.
    zh-Hant: Pod 在 hostPath 磁碟區裡存了一個檔案，然後搬到另一個節點，再搬回來。
    zh-Hans: Pod 在 hostPath 卷里存了一个文件，然后迁移到另一个节点，再迁回来。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: ["kubectl exec app-0 -- sh -c 'echo 42 orders > /host/orders'"]
    say:
      en: "app-0 runs on node-1. Its folder `/host` is a hostPath volume: a folder on the node's own disk. The Pod saves a file there."
      zh-Hant: app-0 在 node-1 上。它的 `/host` 是 hostPath 磁碟區，也就是節點自己磁碟上的一個目錄。Pod 在那裡存了一個檔案。
      zh-Hans: app-0 在 node-1 上。它的 `/host` 是 hostPath 卷，也就是节点自己磁盘上的一个目录。Pod 在那里存了一个文件。
  - {at: 7s, run: [kubectl exec app-0 -- ls /host/orders], expect: {checkFailed: false}}
  - at: 10s
    run: [kubectl drain node-1 --ignore-daemonsets]
    say:
      en: node-1 is drained for maintenance, which evicts app-0. The only other worker is node-2.
      zh-Hant: 為了維護，node-1 被排空，app-0 因此被驅逐。另一個工作節點只有 node-2。
      zh-Hans: 为了维护，node-1 被排空，app-0 因此被驱逐。另一个工作节点只有 node-2。
    predict:
      ask: {en: "What happens to the new app-0?", zh-Hant: 新的 app-0 會怎樣？, zh-Hans: 新的 app-0 会怎样？}
      options:
      - {en: It starts with an empty `/host`, zh-Hant: 啟動了，但 `/host` 是空的, zh-Hans: 启动了，但 `/host` 是空的}
      - {en: "It starts, and finds its file", zh-Hant: 啟動了，也找得到檔案, zh-Hans: 启动了，也找得到文件}
      - {en: It waits for node-1, zh-Hant: 一直等待 node-1, zh-Hans: 一直等待 node-1}
      answer: It starts with an empty `/host`
      because:
        en: The scheduler does not know where a hostPath's files are. app-0 started on node-2, where the same path is a different, empty folder.
        zh-Hant: 排程器不知道 hostPath 的檔案在哪裡。app-0 在 node-2 上啟動了，而同一個路徑在那裡是另一個空目錄。
        zh-Hans: 调度器不知道 hostPath 的文件在哪里。app-0 在 node-2 上启动了，而同一个路径在那里是另一个空目录。
  - {at: 25s, run: [kubectl exec app-0 -- ls /host/orders], expect: {error: No such file}}
  - at: 30s
    run: [kubectl uncordon node-1 && kubectl delete pod app-0]
    say:
      en: The file was not deleted. app-0 prefers node-1, so it returns there when it is recreated. Watch the file reappear.
      zh-Hant: 檔案並沒有被刪除。app-0 偏好 node-1，所以重建時會回到那裡。注意檔案又會出現。
      zh-Hans: 文件并没有被删除。app-0 偏好 node-1，所以重建时会回到那里。注意文件又会出现。
  - {at: 45s, run: [kubectl exec app-0 -- ls /host/orders], expect: {checkFailed: false}}
  - at: 48s
    say:
      en: node-1 will be drained again. Copy `/host/orders`, with the same name, to a volume that follows app-0 to any node.
      zh-Hant: node-1 還會再被排空。請把 `/host/orders` 以相同的檔名，複製到會跟著 app-0 搬到任何節點的磁碟區。
      zh-Hans: node-1 还会再被排空。请把 `/host/orders` 以相同的文件名，复制到会跟着 app-0 迁到任何节点的卷。
    goal:
      title: {en: The file can follow app-0, zh-Hant: 檔案能跟著 app-0 走, zh-Hans: 文件能跟着 app-0 走}
      expr: file('default', 'app-0', 'app', '/pvc/orders').contains('42 orders')
    hints:
    - en: Read `Mounts` and `Volumes` in `kubectl describe pod app-0`.
      zh-Hant: 看看 `kubectl describe pod app-0` 裡的 `Mounts` 和 `Volumes`。
      zh-Hans: 看看 `kubectl describe pod app-0` 里的 `Mounts` 和 `Volumes`。
    - en: "`/pvc` is a PVC on a network disk. Run `cp` with `kubectl exec`."
      zh-Hant: "`/pvc` 是使用網路磁碟的 PVC。用 `kubectl exec` 執行 `cp`。"
      zh-Hans: "`/pvc` 是使用网络磁盘的 PVC。用 `kubectl exec` 运行 `cp`。"
    solution: [kubectl exec app-0 -- cp /host/orders /pvc]
  - at: 50s
    run: [kubectl drain node-1 --ignore-daemonsets]
    say:
      en: node-1 is drained again. The PVC's network disk belongs to no single node, so the file follows the Pod.
      zh-Hant: 再排空一次 node-1。PVC 的網路磁碟不屬於單一節點，所以檔案會跟著 Pod 走。
      zh-Hans: 再排空一次 node-1。PVC 的网络磁盘不属于单个节点，所以文件会跟着 Pod 走。
  - {at: 1m4s, check: {pod/app-0: {spec.nodeName: node-2}}}
  - {at: 1m5s, run: [kubectl exec app-0 -- cat /pvc/orders], expect: {checkFailed: false}}
  duration: 1m10s
  debrief:
    en: |
      - A hostPath is a folder on one node. When the Pod moves, its files stay behind.
      - For data that must follow a Pod, use a PVC on network storage.
    zh-Hant: |
      - hostPath 是某個節點上的目錄。Pod 搬走時，檔案會留在原地。
      - 必須跟著 Pod 走的資料，請存在使用網路儲存的 PVC 裡。
    zh-Hans: |
      - hostPath 是某个节点上的目录。Pod 迁走时，文件会留在原地。
      - 必须跟着 Pod 走的数据，请存在使用网络存储的 PVC 里。
---
apiVersion: apps/v1
kind: StatefulSet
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
      - name: app
        image: podlab/web:1
        volumeMounts: [{name: host, mountPath: /host}, {name: data, mountPath: /pvc}]
      volumes: [{name: host, hostPath: {path: /var/lib/app, type: DirectoryOrCreate}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
