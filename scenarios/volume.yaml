apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: volume
  labels: {track: storage, level: "1"}
spec:
  title: {en: How long files last, zh-Hant: 檔案能保留多久, zh-Hans: 文件能保留多久}
  summary:
    en: Store a file in a container, in an emptyDir and in a PVC, and compare how long each copy lasts.
    zh-Hant: 把檔案分別存在容器、emptyDir 和 PVC 上，比較各自能保留多久。
    zh-Hans: 把文件分别存到容器、emptyDir 和 PVC 上，比较各自能保留多久。
  minutes: 10
  maps: [CKA/storage, CKAD/application-design]
  needs: [claim, restart, deployment]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  -
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: disk
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
    provisioner: disk.csi.podlab.dev
    volumeBindingMode: WaitForFirstConsumer
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: uploads}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: uploads}}
      template:
        metadata: {labels: {app: uploads}}
        spec:
          terminationGracePeriodSeconds: 5
          containers:
          - name: app
            image: podlab/web:1
            volumeMounts: [{name: data, mountPath: /data}]
          volumes:
          - {name: data, emptyDir: {}}
  files:
    claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: uploads
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
    uploads.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: uploads
      spec:
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: uploads
        template:
          metadata:
            labels:
              app: uploads
          spec:
            terminationGracePeriodSeconds: 5
            containers:
            - name: app
              image: podlab/web:1
              volumeMounts:
              - name: data
                mountPath: /data
            volumes:
            - name: data
              emptyDir: {}  # or persistentVolumeClaim: {claimName: uploads}
  steps:
  - say:
      en: |
        The `uploads` application stores users' files. Write one photo to `/tmp`, which is part of the container's own
        file system, and one to `/data`, where an emptyDir volume is mounted:

            kubectl exec deploy/uploads -- sh -c 'echo cat | tee /tmp/photo /data/photo'
      zh-Hant: |
        應用程式 `uploads` 會保存大家上傳的東西。寫入兩張照片：一張放在 `/tmp`，那是容器自己的檔案系統；另一張放在 `/data`，那裡掛載了 emptyDir 磁碟區：

            kubectl exec deploy/uploads -- sh -c 'echo cat | tee /tmp/photo /data/photo'
      zh-Hans: |
        应用 `uploads` 会保存大家上传的内容。写入两张照片：一张放到 `/tmp`，它属于容器自己的文件系统；另一张放到 `/data`，那里挂载了 emptyDir 卷：

            kubectl exec deploy/uploads -- sh -c 'echo cat | tee /tmp/photo /data/photo'
    goal:
      title:
        en: Write a photo to /tmp and one to /data
        zh-Hant: 在 /tmp 和 /data 各寫入一張照片
        zh-Hans: 向 /tmp 和 /data 各写入一张照片
      parts:
      - expr: pods('default', 'app=uploads').exists(p, written('default', p.name, 'app', '/tmp/photo') > 0)
        unmet:
          en: "`/tmp/photo` doesn't exist in the container."
          zh-Hant: 容器裡沒有檔案 `/tmp/photo`。
          zh-Hans: 容器里没有文件 `/tmp/photo`。
        met: {en: photo in /tmp, zh-Hant: /tmp 有照片, zh-Hans: /tmp 有照片}
      - expr: pods('default', 'app=uploads').exists(p, written('default', p.name, 'app', '/data/photo') > 0)
        unmet:
          en: "`/data/photo` doesn't exist in the container."
          zh-Hant: 容器裡沒有檔案 `/data/photo`。
          zh-Hans: 容器里没有文件 `/data/photo`。
    hints:
    - en: "`kubectl exec` runs a command inside a container."
      zh-Hant: "`kubectl exec` 在容器裡執行指令。"
      zh-Hans: "`kubectl exec` 在容器里执行命令。"
    - en: "`sh -c '…'` starts a shell in the container, and `tee` writes its input to each listed file."
      zh-Hant: "`sh -c '…'` 在容器裡啟動 shell，`tee` 會把輸入寫進每一個指定的檔案。"
      zh-Hans: "`sh -c '…'` 在容器里启动 shell，`tee` 会把输入写进每一个指定的文件。"
    - en: Type the command exactly as shown above.
      zh-Hant: 照著上面的那一行輸入就好。
      zh-Hans: 照着上面的那一行输入就好。
  - say:
      en: |
        Now stop the process to simulate a crash:

            kubectl exec deploy/uploads -- kill 1

        The kubelet restarts the container. Once it is running again, look for the photos:

            kubectl exec deploy/uploads -- ls /tmp /data
      zh-Hant: |
        現在讓程式結束，就當作它當掉了：

            kubectl exec deploy/uploads -- kill 1

        kubelet 會重新啟動容器。等它再次執行後，找找那兩張照片：

            kubectl exec deploy/uploads -- ls /tmp /data
      zh-Hans: |
        现在让程序退出，就当它崩溃了：

            kubectl exec deploy/uploads -- kill 1

        kubelet 会重启容器。等它再次运行后，找找那两张照片：

            kubectl exec deploy/uploads -- ls /tmp /data
    predict:
      ask:
        en: What will happen to the photos when the container restarts?
        zh-Hant: 容器重新啟動時，照片會怎樣？
        zh-Hans: 容器重启时，照片会怎样？
      options:
      - say:
          en: They stay in both /tmp and /data
          zh-Hant: /tmp 和 /data 的照片都會留著
          zh-Hans: /tmp 和 /data 的照片都会保留
        reply:
          en: >-
            `docker restart` reuses the container and its files. The kubelet creates a new container from the image instead, so
            `/tmp` is empty.
          zh-Hant: "`docker restart` 會沿用原本的容器和檔案。kubelet 則是用映像檔建立新的容器，所以 `/tmp` 是空的。"
          zh-Hans: "`docker restart` 会沿用原来的容器和文件。kubelet 却是用镜像新建一个容器，所以 `/tmp` 是空的。"
      - en: Only the one in /data stays
        zh-Hant: 只有 /data 的照片會留著
        zh-Hans: 只有 /data 的照片会保留
      - say:
          en: They are lost from /tmp and /data
          zh-Hant: /tmp 和 /data 的照片都會消失
          zh-Hans: /tmp 和 /data 的照片都会消失
        reply:
          en: >-
            The name emptyDir suggests that it is emptied at every start. It is empty only when the Pod is new, and `ls` still
            shows the photo.
          zh-Hant: emptyDir 這個名字讓人以為每次啟動都會清空。其實只有 Pod 剛建立時它才是空的，`ls` 仍然看得到照片。
          zh-Hans: emptyDir 这个名字让人以为每次启动都会清空。其实它只在 Pod 刚创建时是空的，`ls` 仍能看到照片。
      answer: 1
      because:
        en: A new container starts with the files from its image. An emptyDir belongs to the Pod, and this is still the same Pod.
        zh-Hant: 新的容器從映像檔裡的檔案重新開始。emptyDir 屬於 Pod，而 Pod 還是同一個。
        zh-Hans: 新的容器从镜像里的文件重新开始。emptyDir 属于 Pod，而 Pod 还是同一个。
    goal:
      title: {en: Make the container restart, zh-Hant: 讓容器重新啟動, zh-Hans: 让容器重启}
      parts:
      - expr: pods('default', 'app=uploads').exists(p, p.created < step_began())
        unmet:
          en: The Pod with the photos was replaced. Repeat `undo` until it is restored.
          zh-Hant: 有照片的 Pod 被替換了。重複 `undo` 直到它回來。
          zh-Hans: 有照片的 Pod 被替换了。重复 `undo` 直到它回来。
      - expr: pods('default', 'app=uploads').exists(p, p.restarts >= 1 && p.ready)
        unmet:
          en: The container has not restarted yet.
          zh-Hant: 容器還沒有重新啟動。
          zh-Hans: 容器还没有重启。
        met: {en: it restarted, zh-Hant: 已重新啟動, zh-Hans: 已重启}
      - expr: pods('default', 'app=uploads').exists(p, p.restarts >= 1 && written('default', p.name, 'app', '/data/photo') > 0)
        unmet:
          en: "`/data/photo` was deleted. Repeat `undo` until it is restored."
          zh-Hant: "`/data/photo` 被刪除了。重複 `undo` 直到它回來。"
          zh-Hans: "`/data/photo` 被删除了。重复 `undo` 直到它回来。"
    hints:
    - en: A container's main process has PID 1.
      zh-Hant: 在容器裡，第一個行程的 PID 是 1。
      zh-Hans: 在容器里，第一个进程的 PID 是 1。
    - en: "`kill` with a PID sends SIGTERM. This program handles it and exits."
      zh-Hant: "`kill` 加 PID 會送出 SIGTERM；這個程式收到就會結束。"
      zh-Hans: "`kill` 加 PID 会发出 SIGTERM；这个程序收到就会结束。"
    - en: "Type: `kubectl exec deploy/uploads -- kill 1`"
      zh-Hant: 輸入：`kubectl exec deploy/uploads -- kill 1`
      zh-Hans: 输入：`kubectl exec deploy/uploads -- kill 1`
  - say:
      en: |
        Pods are also replaced during a rollout, when their node fails, or when someone deletes them. Delete this one:

            kubectl delete pod -l app=uploads

        When the new Pod is ready, look for the photo:

            kubectl exec deploy/uploads -- ls /data
      zh-Hant: |
        Pod 也可能整個被換掉：更版、節點故障，或是有人刪除它。刪除這個 Pod：

            kubectl delete pod -l app=uploads

        等新的 Pod 就緒後，找找照片：

            kubectl exec deploy/uploads -- ls /data
      zh-Hans: |
        Pod 也可能整个被替换：上线新版本、节点故障，或者有人删除它。删除这个 Pod：

            kubectl delete pod -l app=uploads

        等新 Pod 就绪后，找找照片：

            kubectl exec deploy/uploads -- ls /data
    predict:
      ask:
        en: Will the new Pod have the photo in `/data`?
        zh-Hant: 新 Pod 的 `/data` 裡會有照片嗎？
        zh-Hans: 新 Pod 的 `/data` 里会有照片吗？
      options:
      - say:
          en: Yes, because it mounts the same volume
          zh-Hant: 會，因為它掛載同一個磁碟區
          zh-Hans: 会，因为它挂载的是同一个卷
        reply:
          en: Both Pods name their volume `data`, but a volume name is local to its Pod. Each Pod gets its own emptyDir.
          zh-Hant: 兩個 Pod 的磁碟區都叫 `data`，但這個名稱只在各自的 Pod 裡有意義。每個 Pod 都有自己的 emptyDir。
          zh-Hans: 两个 Pod 的卷都叫 `data`，但这个名称只在各自的 Pod 内有意义。每个 Pod 都有自己的 emptyDir。
      - en: No, because it gets a new volume
        zh-Hant: 不會，因為它拿到新的磁碟區
        zh-Hans: 不会，因为它得到一个新卷
      - say:
          en: Yes, if it runs on the same node
          zh-Hant: 會，只要它在同一個節點執行
          zh-Hans: 会，只要它在同一个节点上运行
        reply:
          en: An emptyDir is stored on the node's disk, but the kubelet deletes it together with its Pod.
          zh-Hant: emptyDir 確實存放在節點的磁碟上，但 kubelet 會把它和 Pod 一起刪除。
          zh-Hans: emptyDir 确实存放在节点的磁盘上，但 kubelet 会把它和 Pod 一起删除。
      answer: 1
      because:
        en: An emptyDir is created and deleted with its Pod.
        zh-Hant: emptyDir 和它的 Pod 一起建立、一起刪除。
        zh-Hans: emptyDir 和它的 Pod 一起创建、一起删除。
    goal:
      title:
        en: Delete the Pod, and wait for the new one
        zh-Hant: 刪除 Pod，並等待新的 Pod
        zh-Hans: 删除 Pod，并等待新的 Pod
      parts:
      - expr: pods('default', 'app=uploads').all(p, p.restarts == 0 || p.created >= step_began())
        unmet:
          en: The old Pod has not been deleted, or is still terminating.
          zh-Hant: 舊的 Pod 還沒被刪除，或是還在停止中。
          zh-Hans: 旧的 Pod 还没被删除，或是还在停止中。
        met: {en: old Pod deleted, zh-Hant: 舊 Pod 已刪除, zh-Hans: 旧 Pod 已删除}
      - expr: pods('default', 'app=uploads').exists(p, p.ready && !p.deleting && p.restarts == 0)
        unmet:
          en: No new Pod is ready yet.
          zh-Hant: 還沒有新的 Pod 就緒。
          zh-Hans: 还没有新的 Pod 就绪。
    hints:
    - en: The Deployment replaces any Pod you delete.
      zh-Hant: 你刪掉任何一個 Pod，Deployment 都會補上新的。
      zh-Hans: 无论你删除哪个 Pod，Deployment 都会补上新的。
    - en: "`kubectl delete pod` takes a name, or `-l` and a label."
      zh-Hant: "`kubectl delete pod` 後面放名字，或是 `-l` 加標籤。"
      zh-Hans: "`kubectl delete pod` 后面放名字，或是 `-l` 加标签。"
    - en: "Type: `kubectl delete pod -l app=uploads`"
      zh-Hant: 輸入：`kubectl delete pod -l app=uploads`
      zh-Hans: 输入：`kubectl delete pod -l app=uploads`
  - say:
      en: |
        The photo needs storage that outlives Pods. `claim.yaml` defines a 1Gi PersistentVolumeClaim (PVC), and `uploads.yaml`
        defines the Deployment.

        **Your task:** mount that PVC at `/data` in `uploads`. Then verify that it works: write `/data/photo` again, replace
        the Pod, and find the photo in the new one.
      zh-Hant: |
        照片需要在 Pod 消失後仍保留的儲存空間。`claim.yaml` 裡有一個 1Gi 的 PVC（PersistentVolumeClaim），`uploads.yaml` 則是這個 Deployment。

        **任務**：讓 `uploads` 把 `/data` 存在這個 PVC 上。接著驗證結果：再寫一次 `/data/photo`，換掉 Pod，然後在新的 Pod 裡找到照片。
      zh-Hans: |
        照片需要在 Pod 消失后仍然保留的存储。`claim.yaml` 里有一个 1Gi 的 PVC（PersistentVolumeClaim），`uploads.yaml` 里是这个 Deployment。

        **任务**：让 `uploads` 把 `/data` 保存在这个 PVC 上。然后验证效果：再写一次 `/data/photo`，替换 Pod，并在新 Pod 里找到照片。
    unaided: true
    goal:
      title:
        en: Keep a photo while its Pod is replaced
        zh-Hant: 換掉 Pod，並保住照片
        zh-Hans: 替换 Pod，并保住照片
      parts:
      - expr: persistentvolumeclaims('default').size() > 0
        unmet:
          en: There is no PVC yet.
          zh-Hant: 還沒有 PVC。
          zh-Hans: 还没有 PVC。
        met: {en: a PVC exists, zh-Hant: PVC 已存在, zh-Hans: PVC 已存在}
      - expr: >-
          [get('Deployment', 'default', 'uploads').spec.template.spec].exists(s, s.volumes.exists(v,
            has(v.persistentVolumeClaim) && exists('PersistentVolumeClaim', 'default', v.persistentVolumeClaim.claimName) &&
            s.containers[0].volumeMounts.exists(m, m.name == v.name && m.mountPath in ['/data', '/data/'])))
        unmet:
          en: The Deployment does not mount an existing PVC at `/data`.
          zh-Hant: Deployment 沒有把已存在的 PVC 掛載到 `/data`。
          zh-Hans: Deployment 没有把已存在的 PVC 挂载到 `/data`。
        met: {en: PVC mounted at /data, zh-Hant: PVC 掛在 /data, zh-Hans: PVC 挂在 /data}
      - expr: >-
          pods('default', 'app=uploads').exists(p, p.ready && !p.deleting && p.spec.volumes.exists(v,
            has(v.persistentVolumeClaim)))
        unmet:
          en: No Pod that mounts the PVC is ready yet.
          zh-Hant: 還沒有使用 PVC 的 Pod 就緒。
          zh-Hans: 还没有使用 PVC 的 Pod 就绪。
        met: {en: its Pod is ready, zh-Hant: Pod 已就緒, zh-Hans: Pod 已就绪}
      - expr: >-
          pods('default', 'app=uploads').exists(p, p.ready && !p.deleting &&
            written('default', p.name, 'app', '/data/photo') > 0)
        unmet:
          en: There is no `/data/photo` on the new volume.
          zh-Hant: 新的磁碟區上沒有 `/data/photo`。
          zh-Hans: 新的卷上没有 `/data/photo`。
        met: {en: photo on the volume, zh-Hant: 磁碟區上有照片, zh-Hans: 卷上有照片}
      - expr: >-
          pods('default', 'app=uploads').exists(p, p.ready && !p.deleting && p.spec.volumes.exists(v,
            has(v.persistentVolumeClaim)) && written('default', p.name, 'app', '/data/photo') <= p.created)
        unmet:
          en: The Pod that wrote the photo is still running. Delete it, to verify that the photo survives.
          zh-Hant: 寫入照片的那個 Pod 還在跑。刪除它，確認照片會留下來。
          zh-Hans: 写入照片的那个 Pod 还在跑。删除它，确认照片会留下来。
    hints:
    - en: Create the PVC, mount it in the Deployment, and write the photo. Then delete the Pod.
      zh-Hant: 先建立 PVC，在 Deployment 裡掛載它，再寫入照片。最後刪除 Pod。
      zh-Hans: 先创建 PVC，在 Deployment 里挂载它，再写入照片。最后删除 Pod。
    - when: exists('PersistentVolumeClaim', 'default', 'uploads')
      say:
        en: "The PVC exists. To mount it, apply `uploads.yaml` with `persistentVolumeClaim: {claimName: uploads}` instead of `emptyDir: {}`. Only a photo written after that survives its Pod."
        zh-Hant: "PVC 已經存在。要掛載它，請把 `uploads.yaml` 裡的 `emptyDir: {}` 換成 `persistentVolumeClaim: {claimName: uploads}` 並套用。在那之後寫入的照片才不會隨 Pod 消失。"
        zh-Hans: "PVC 已经存在。要挂载它，请把 `uploads.yaml` 里的 `emptyDir: {}` 换成 `persistentVolumeClaim: {claimName: uploads}` 并应用。在那之后写入的照片才不会随 Pod 消失。"
      otherwise:
        en: Apply the PVC manifest first.
        zh-Hant: 先套用 `claim.yaml`。
        zh-Hans: 先应用 `claim.yaml`。
    - en: |
        `kubectl apply -f claim.yaml`, then
        `kubectl patch deployment uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"persistentVolumeClaim":{"claimName":"uploads"}}]}}}}'`,
        then `kubectl exec deploy/uploads -- sh -c 'echo cat > /data/photo'` and `kubectl delete pod -l app=uploads`.
      zh-Hant: |
        `kubectl apply -f claim.yaml`，
        然後 `kubectl patch deployment uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"persistentVolumeClaim":{"claimName":"uploads"}}]}}}}'`，
        接著 `kubectl exec deploy/uploads -- sh -c 'echo cat > /data/photo'`，最後 `kubectl delete pod -l app=uploads`。
      zh-Hans: |
        `kubectl apply -f claim.yaml`，
        然后 `kubectl patch deployment uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"persistentVolumeClaim":{"claimName":"uploads"}}]}}}}'`，
        接着 `kubectl exec deploy/uploads -- sh -c 'echo cat > /data/photo'`，最后 `kubectl delete pod -l app=uploads`。
  solutions:
  - name: claim-a-disk
    run:
    - kubectl exec deploy/uploads -- sh -c 'echo cat | tee /tmp/photo /data/photo'
    - wait-goal 30s
    - kubectl exec deploy/uploads -- kill 1
    - wait-goal 60s
    - kubectl delete pod -l app=uploads
    - wait-goal 60s
    - kubectl apply -f claim.yaml
    - >-
      kubectl patch deployment uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"persistentVolumeClaim":{"claimName":"uploads"}}]}}}}'
    - kubectl rollout status deployment uploads
    - kubectl exec deploy/uploads -- sh -c 'echo cat > /data/photo'
    - kubectl delete pod -l app=uploads
  wrong:
  - name: a-folder-of-the-node
    run:
    - kubectl exec deploy/uploads -- sh -c 'echo cat | tee /tmp/photo /data/photo'
    - wait-goal 30s
    - kubectl exec deploy/uploads -- kill 1
    - wait-goal 60s
    - kubectl delete pod -l app=uploads
    - wait-goal 60s
    - >-
      kubectl patch deployment uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"hostPath":{"path":"/srv/uploads","type":"DirectoryOrCreate"}}]}}}}'
    - kubectl rollout status deployment uploads
    - kubectl exec deploy/uploads -- sh -c 'echo cat > /data/photo'
    - kubectl delete pod -l app=uploads
    detect: get('Deployment', 'default', 'uploads').spec.template.spec.volumes.exists(v, has(v.hostPath))
    because:
      en: A hostPath is a directory on one node. The next Pod might run on the other node, where the files don't exist. It is also a security risk.
      zh-Hant: hostPath 是某一個節點上的資料夾。下一個 Pod 可能落在另一個節點，什麼都找不到；而且它也有安全風險。
      zh-Hans: hostPath 是某一个节点上的目录。下一个 Pod 可能落在另一个节点，什么都找不到；而且它也有安全风险。
  debrief:
    en: |
      - Files in a container's own file system are lost when the container stops.
      - Files in an emptyDir survive container restarts, but are deleted with the Pod.
      - Files in a PVC last until the PVC is deleted.

      A **hostPath** volume, which is a directory on the node, is no substitute for a PVC: the next Pod might run on another node.

      To see the PVC and its volume, run `kubectl get pvc`.

      Read more on kubernetes.io: [Volumes](https://kubernetes.io/docs/concepts/storage/volumes/)
    zh-Hant: |
      - 容器自己的檔案系統裡的檔案，容器一停止就會遺失。
      - emptyDir 裡的檔案在容器重啟後還在，但會隨 Pod 一起刪除。
      - PVC 裡的檔案會保留到 PVC 被刪除為止。

      **hostPath** 磁碟區是節點上的一個目錄，不能取代 PVC：下一個 Pod 可能在別的節點執行。

      想看 PVC 和它的磁碟區，請執行 `kubectl get pvc`。

      延伸閱讀（kubernetes.io）：[磁碟區](https://kubernetes.io/docs/concepts/storage/volumes/)
    zh-Hans: |
      - 容器自己的文件系统里的文件，容器一停止就会丢失。
      - emptyDir 里的文件在容器重启后还在，但会随 Pod 一起删除。
      - PVC 里的文件会保留到 PVC 被删除为止。

      **hostPath** 卷是节点上的一个目录，不能代替 PVC：下一个 Pod 可能运行在别的节点上。

      想看 PVC 和它的卷，请运行 `kubectl get pvc`。

      延伸阅读（kubernetes.io）：[卷](https://kubernetes.io/zh-cn/docs/concepts/storage/volumes/)
