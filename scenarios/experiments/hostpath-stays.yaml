apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: hostpath-stays
  labels: {subject: volumes, order: "43", lesson: which-volume}
spec:
  title: {en: A hostPath stays behind, zh-Hant: hostPath 留在原本的節點, zh-Hans: hostPath 留在原本的节点}
  summary:
    en: >-
      A Pod moves to another node, and the file in its hostPath volume stays behind. A file on a network disk moves with
      it.
    zh-Hant: Pod 搬到另一個節點，hostPath 磁碟區裡的檔案卻留在原地。網路磁碟上的檔案則會跟著走。
    zh-Hans: Pod 迁移到另一个节点，hostPath 卷里的文件却留在原地。网络磁盘上的文件则会跟着走。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: [kubectl exec app-0 -- touch /host/orders]
    say:
      en: >-
        app-0 runs on node-1. Its folder `/host` is a hostPath volume: a folder on the node's own disk. The Pod saves a
        file there.
      zh-Hant: app-0 在 node-1 上。它的 `/host` 是 hostPath 磁碟區，也就是節點自己磁碟上的一個目錄。Pod 在那裡存了一個檔案。
      zh-Hans: app-0 在 node-1 上。它的 `/host` 是 hostPath 卷，也就是节点自己磁盘上的一个目录。Pod 在那里存了一个文件。
  - {at: 7s, run: [kubectl exec app-0 -- ls /host/orders], expect: {checkFailed: false}}
  - at: 10s
    run: [kubectl drain node-1 --ignore-daemonsets]
    say:
      en: >-
        node-1 is drained for maintenance, so app-0 is recreated on node-2. It mounts the same path there. Is the file
        still there?
      zh-Hant: 為了維護，node-1 被排空，app-0 因此在 node-2 上重建。它在那裡掛載同一個路徑。檔案還在嗎？
      zh-Hans: 为了维护，node-1 被排空，app-0 因此在 node-2 上重建。它在那里挂载同一个路径。文件还在吗？
  - {at: 25s, run: [kubectl exec app-0 -- ls /host/orders], expect: {checkFailed: true}}
  - at: 30s
    run: [kubectl uncordon node-1 && kubectl delete pod app-0]
    say:
      en: >-
        On node-2, the same path is a different, empty folder. The file was not deleted, though. app-0 prefers node-1,
        so it returns there when it is recreated. Watch the file reappear.
      zh-Hant: 在 node-2 上，同一個路徑是另一個空目錄。不過檔案並沒有被刪除。app-0 偏好 node-1，所以重建時會回到那裡。注意檔案又會出現。
      zh-Hans: 在 node-2 上，同一个路径是另一个空目录。不过文件并没有被删除。app-0 偏好 node-1，所以重建时会回到那里。注意文件又会出现。
  - {at: 45s, run: [kubectl exec app-0 -- ls /host/orders], expect: {checkFailed: false}}
  - at: 50s
    run: [kubectl exec app-0 -- mv /host/orders /pvc && kubectl drain node-1 --ignore-daemonsets]
    say:
      en: >-
        The fix is storage that belongs to no single node. The file is moved to `/pvc`, a PVC on a network disk, and
        node-1 is drained again. This time the file follows the Pod.
      zh-Hant: 解法是使用不屬於單一節點的儲存空間。把檔案移到 `/pvc`，也就是使用網路磁碟的 PVC，再排空一次 node-1。這次檔案會跟著 Pod 走。
      zh-Hans: 解法是使用不属于单一节点的存储空间。把文件移到 `/pvc`，也就是使用网络磁盘的 PVC，再排空一次 node-1。这次文件会跟着 Pod 走。
  - {at: 1m4s, check: {pod/app-0: {spec.nodeName: node-2}}}
  - {at: 1m5s, run: [kubectl exec app-0 -- ls /pvc/orders], expect: {checkFailed: false}}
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
