apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: volume
  labels: {track: storage, level: "1", order: "61"}
spec:
  title: {en: "Where did my upload go?", zh-Hant: "我上傳的檔案呢？", zh-Hans: "我上传的文件呢？"}
  summary:
    en: A file in a container, in an emptyDir, on a PersistentVolume. Three places, three lifetimes.
    zh-Hant: 檔案放在容器裡、emptyDir 裡、PersistentVolume 上。三個地方，三種壽命。
    zh-Hans: 文件放在容器里、emptyDir 里、PersistentVolume 上。三个地方，三种寿命。
  minutes: 10
  maps: [CKA/storage, CKAD/application-design]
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
    provisioner: podlab.dev/disk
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
        The app `uploads` stores what people send it. Write one photo to the container's own filesystem, and one to `/data`, where
        an **emptyDir** volume is mounted:

            kubectl exec deploy/uploads -- sh -c 'echo cat > /tmp/photo; echo cat > /data/photo'
      zh-Hant: |
        應用程式 `uploads` 會保存大家傳給它的東西。傳點東西給它：一份寫進容器自己的檔案，一份寫進掛著 **emptyDir** 的資料夾：

            kubectl exec deploy/uploads -- sh -c 'echo cat > /tmp/photo; echo cat > /data/photo'
      zh-Hans: |
        应用程序 `uploads` 会保存大家传给它的东西。传点东西给它：一份写进容器自己的文件，一份写进挂着 **emptyDir** 的目录：

            kubectl exec deploy/uploads -- sh -c 'echo cat > /tmp/photo; echo cat > /data/photo'
    goal:
      title:
        en: there is a photo in /tmp and one in /data
        zh-Hant: /tmp 和 /data 各有一張照片
        zh-Hans: /tmp 和 /data 各有一张照片
      parts:
      - expr: pods('default', 'app=uploads').exists(p, written('default', p.name, 'app', '/tmp/photo') > 0)
        unmet:
          en: The container has no file `/tmp/photo`.
          zh-Hant: 容器裡沒有檔案 `/tmp/photo`。
          zh-Hans: 容器里没有文件 `/tmp/photo`。
        met: {en: photo in /tmp, zh-Hant: /tmp 有照片, zh-Hans: /tmp 有照片}
      - expr: pods('default', 'app=uploads').exists(p, written('default', p.name, 'app', '/data/photo') > 0)
        unmet:
          en: The container has no file `/data/photo`.
          zh-Hant: 容器裡沒有檔案 `/data/photo`。
          zh-Hans: 容器里没有文件 `/data/photo`。
    hints:
    - en: "`kubectl exec` runs a command inside a container."
      zh-Hant: "`kubectl exec` 在容器裡執行指令。"
      zh-Hans: "`kubectl exec` 在容器里执行命令。"
    - en: "`sh -c '…'` lets you write two files in one go; `>` writes to a file."
      zh-Hant: "`sh -c '…'` 可以一次寫兩個檔案；`>` 是寫進檔案。"
      zh-Hans: "`sh -c '…'` 可以一次写两个文件；`>` 是写进文件。"
    - en: Type the command exactly as shown above.
      zh-Hant: 照著上面的那一行輸入就好。
      zh-Hans: 照着上面的那一行输入就好。
  - say:
      en: |
        Now make the program crash:

            kubectl exec deploy/uploads -- kill 1

        The kubelet restarts the container in the same Pod. Once it's running, take a look:

            kubectl exec deploy/uploads -- ls /tmp /data
      zh-Hant: |
        現在讓程式當掉：

            kubectl exec deploy/uploads -- kill 1

        kubelet 會在同一個 Pod 裡重新啟動容器。等它跑起來，看看：

            kubectl exec deploy/uploads -- ls /tmp /data
      zh-Hans: |
        现在让程序崩溃：

            kubectl exec deploy/uploads -- kill 1

        kubelet 会在同一个 Pod 里重新启动容器。等它跑起来，看看：

            kubectl exec deploy/uploads -- ls /tmp /data
    predict:
      ask: {en: "What is left after the restart?", zh-Hant: "重新啟動之後還剩什麼？", zh-Hans: "重新启动之后还剩什么？"}
      options:
      - {en: "Both photos", zh-Hant: "兩張都在", zh-Hans: "两张都在"}
      - {en: "Only the one in /data", zh-Hant: "只有 /data 那張", zh-Hans: "只有 /data 那张"}
      - {en: "Neither", zh-Hant: "都沒了", zh-Hans: "都没了"}
      answer: 1
      because:
        en: A new container starts with the files from its image. An emptyDir belongs to the Pod, and this is still the same Pod.
        zh-Hant: 新的容器從 image 裡的檔案重新開始。emptyDir 屬於 Pod，而 Pod 還是同一個。
        zh-Hans: 新的容器从镜像里的文件重新开始。emptyDir 属于 Pod，而 Pod 还是同一个。
    goal:
      title: {en: "the container was restarted", zh-Hant: "容器重新啟動了", zh-Hans: "容器重新启动了"}
      parts:
      - expr: pods('default', 'app=uploads').exists(p, p.restarts >= 1 && p.ready)
        unmet:
          en: The container has not been restarted inside its Pod yet.
          zh-Hant: 容器還沒有在原來的 Pod 裡重新啟動。
          zh-Hans: 容器还没有在原来的 Pod 里重新启动。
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
        Pods don't just crash. They also get replaced: in a rollout, when a node dies, or by hand:

            kubectl delete pod -l app=uploads
      zh-Hant: |
        Pod 不是只會 crash。它還會被換掉：上線新版、節點壞了，或是有人動手：

            kubectl delete pod -l app=uploads
      zh-Hans: |
        Pod 不是只会崩溃。它还会被换掉：上线新版、节点坏了，或是有人动手：

            kubectl delete pod -l app=uploads
    predict:
      ask:
        en: And what is left of /data in the new Pod?
        zh-Hant: 新的 Pod 裡，/data 還剩什麼？
        zh-Hans: 新的 Pod 里，/data 还剩什么？
      options:
      - {en: "The photo, it was in a volume", zh-Hant: "照片還在，它在 volume 裡", zh-Hans: "照片还在，它在卷里"}
      - en: Nothing, the emptyDir was deleted with its Pod
        zh-Hant: 什麼都沒有，emptyDir 跟著 Pod 走了
        zh-Hans: 什么都没有，emptyDir 跟着 Pod 走了
      answer: 1
      because:
        en: An emptyDir is created and deleted with its Pod.
        zh-Hant: emptyDir 和它的 Pod 一起建立、一起刪除。
        zh-Hans: emptyDir 和它的 Pod 一起创建、一起删除。
    goal:
      title: {en: "a replacement Pod is ready", zh-Hant: "換了另一個 Pod，也就緒了", zh-Hans: "换了另一个 Pod，也就绪了"}
      parts:
      - expr: exits('default', 'app=uploads').exists(e, e.deleted)
        unmet:
          en: The old Pod has not been deleted, or is still stopping.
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
      zh-Hant: 走一個 Pod，Deployment 就補一個新的。
      zh-Hans: 走一个 Pod，Deployment 就补一个新的。
    - en: "`kubectl delete pod` takes a name, or `-l` and a label."
      zh-Hant: "`kubectl delete pod` 後面放名字，或是 `-l` 加標籤。"
      zh-Hans: "`kubectl delete pod` 后面放名字，或是 `-l` 加标签。"
    - en: "Type: `kubectl delete pod -l app=uploads`"
      zh-Hant: 輸入：`kubectl delete pod -l app=uploads`
      zh-Hans: 输入：`kubectl delete pod -l app=uploads`
  - say:
      en: |
        The photo needs storage that outlives Pods: a **PersistentVolume**. You request one with a *claim* (PVC). There is one in
        `claim.yaml`:

            kubectl apply -f claim.yaml

        Now make the Deployment use it. Run `nano uploads.yaml` and replace `emptyDir: {}` with

            persistentVolumeClaim: {claimName: uploads}

        then `kubectl apply -f uploads.yaml`. (Or just use `KUBE_EDITOR=nano kubectl edit deployment uploads`.)

        **Your task:** write `/data/photo` again, delete the Pod, and find the photo in the next one.
      zh-Hant: |
        照片需要一個比 Pod 活得久的地方：**PersistentVolume**。要用 *claim*（PVC）來申請，已經寫在你的檔案 `claim.yaml` 裡：

            kubectl apply -f claim.yaml

        然後讓 Deployment 用它：在命令列輸入 `nano uploads.yaml`，把 `emptyDir: {}` 換成

            persistentVolumeClaim: {claimName: uploads}

        再 `kubectl apply -f uploads.yaml`（或用 `KUBE_EDITOR=nano kubectl edit deployment uploads` 一次做完）。

        **任務**：再上傳一次到 `/data/photo`，刪掉 Pod，然後在下一個 Pod 裡找到同一張照片。
      zh-Hans: |
        照片需要一个比 Pod 活得久的地方：**PersistentVolume**。要用 *claim*（PVC）来申请，已经写在你的文件 `claim.yaml` 里：

            kubectl apply -f claim.yaml

        然后让 Deployment 用它：在命令行输入 `nano uploads.yaml`，把 `emptyDir: {}` 换成

            persistentVolumeClaim: {claimName: uploads}

        再 `kubectl apply -f uploads.yaml`（或用 `KUBE_EDITOR=nano kubectl edit deployment uploads` 一次做完）。

        **任务**：再上传一次到 `/data/photo`，删掉 Pod，然后在下一个 Pod 里找到同一张照片。
    goal:
      title:
        en: a photo on a PersistentVolume outlived its Pod
        zh-Hant: PersistentVolume 上，照片活得比 Pod 久
        zh-Hans: PersistentVolume 上，照片活得比 Pod 久
      parts:
      - expr: persistentvolumeclaims('default').size() > 0
        unmet:
          en: There is no claim.
          zh-Hant: 還沒有 PVC。
          zh-Hans: 还没有 PVC。
        met: {en: a claim exists, zh-Hant: PVC 已存在, zh-Hans: PVC 已存在}
      - expr: >-
          [get('Deployment', 'default', 'uploads').spec.template.spec].exists(s, s.volumes.exists(v,
            has(v.persistentVolumeClaim) && s.containers[0].volumeMounts.exists(m, m.name == v.name &&
            m.mountPath in ['/data', '/data/'])))
        unmet:
          en: The Deployment does not mount a claim at `/data`.
          zh-Hant: Deployment 沒有把 PVC 掛載到 `/data`。
          zh-Hans: Deployment 没有把 PVC 挂载到 `/data`。
        met: {en: claim mounted at /data, zh-Hant: PVC 掛在 /data, zh-Hans: PVC 挂在 /data}
      - expr: >-
          pods('default', 'app=uploads').exists(p, p.ready && !p.deleting && p.spec.volumes.exists(v,
            has(v.persistentVolumeClaim)))
        unmet:
          en: No Pod with the claim is ready yet.
          zh-Hant: 還沒有使用 PVC 的 Pod 就緒。
          zh-Hans: 还没有使用 PVC 的 Pod 就绪。
        met: {en: its Pod is ready, zh-Hant: Pod 已就緒, zh-Hans: Pod 已就绪}
      - expr: >-
          pods('default', 'app=uploads').exists(p, p.ready && !p.deleting &&
            written('default', p.name, 'app', '/data/photo') > 0)
        unmet:
          en: There is no `/data/photo` on the new volume.
          zh-Hant: 新的 PV 上沒有 `/data/photo`。
          zh-Hans: 新的 PV 上没有 `/data/photo`。
        met: {en: photo on the volume, zh-Hant: PV 上有照片, zh-Hans: PV 上有照片}
      - expr: >-
          pods('default', 'app=uploads').exists(p, p.ready && !p.deleting && p.spec.volumes.exists(v,
            has(v.persistentVolumeClaim)) && written('default', p.name, 'app', '/data/photo') <= p.created)
        unmet:
          en: The Pod that wrote the photo is still running.
          zh-Hant: 寫入照片的那個 Pod 還在跑。
          zh-Hans: 写入照片的那个 Pod 还在跑。
    hints:
    - en: Create the claim, mount it in the Deployment, and write the photo. Then delete the Pod.
      zh-Hant: 依序三件事：PVC、掛上它的 Deployment、上傳。最後刪掉 Pod。
      zh-Hans: 依次三件事：PVC、挂上它的 Deployment、上传。最后删掉 Pod。
    - when: exists('PersistentVolumeClaim', 'default', 'uploads')
      say:
        en: >-
          The claim exists, and waits for a Pod to use it (*WaitForFirstConsumer*). Put `persistentVolumeClaim` in the
          Deployment's volume.
        zh-Hant: PVC 有了。還沒有人掛它之前，它會等（*WaitForFirstConsumer*）。在 Deployment 的 volume 裡寫上 `persistentVolumeClaim`。
        zh-Hans: PVC 有了。还没有人挂它之前，它会等（*WaitForFirstConsumer*）。在 Deployment 的卷里写上 `persistentVolumeClaim`。
      otherwise:
        en: Apply the file with the claim first.
        zh-Hant: 先套用 PVC 那個檔案。
        zh-Hans: 先应用 PVC 那个文件。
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
    - kubectl exec deploy/uploads -- sh -c 'echo cat > /tmp/photo; echo cat > /data/photo'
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
    - kubectl exec deploy/uploads -- sh -c 'echo cat > /tmp/photo; echo cat > /data/photo'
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
      en: A hostPath is a directory on one node. The next Pod may land on the other node and find nothing. It is also a security risk.
      zh-Hant: hostPath 是某一個節點上的資料夾。下一個 Pod 可能落在另一個節點，什麼都找不到；而且它也有安全風險。
      zh-Hans: hostPath 是某一个节点上的目录。下一个 Pod 可能落在另一个节点，什么都找不到；而且它也有安全风险。
  - name: upload-again
    run:
    - kubectl exec deploy/uploads -- sh -c 'echo cat > /tmp/photo; echo cat > /data/photo'
    - wait-goal 30s
    - kubectl exec deploy/uploads -- kill 1
    - wait-goal 60s
    - kubectl delete pod -l app=uploads
    - wait-goal 60s
    - kubectl apply -f claim.yaml
    - >-
      kubectl patch deployment uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"persistentVolumeClaim":{"claimName":"uploads"}}]}}}}'
    - kubectl rollout status deployment uploads
    - kubectl delete pod -l app=uploads
    - kubectl rollout status deployment uploads
    - wait 15s
    - kubectl exec deploy/uploads -- sh -c 'echo cat > /data/photo'
    detect: >-
      pods('default', 'app=uploads').exists(p, p.ready && !p.deleting &&
        persistentvolumes().exists(v, v.created < p.created) &&
        file('default', p.name, 'app', '/data/photo') != '' &&
        written('default', p.name, 'app', '/data/photo') > p.created)
    because:
      en: This Pod wrote the photo itself. To prove that the photo survives, delete the Pod and look in the next one.
      zh-Hant: 這張照片是這個 Pod 自己寫的。能不能活得比 Pod 久，要等這個 Pod 走了才知道：刪掉它，看看下一個。
      zh-Hans: 这张照片是这个 Pod 自己写的。能不能活得比 Pod 久，要等这个 Pod 走了才知道：删掉它，看看下一个。
  debrief:
    en: |
      | where | lives as long as |
      |---|---|
      | the container's own files | the container |
      | `emptyDir` | the Pod |
      | `hostPath` | the node |
      | PersistentVolume | until you delete the claim |

      A claim is a request for a disk, and the StorageClass says how to create one. This class waits for the first Pod, so that
      the disk is created where the Pod will run.

      Look again: the picture shows the claim and its disk, and `kubectl get pvc,pv` lists both. Type `why pvc/uploads` to see
      where the claim came from.
    zh-Hant: |
      | 放在哪裡 | 活多久 |
      |---|---|
      | 容器自己的檔案 | 跟容器一樣久 |
      | `emptyDir` | 跟 Pod 一樣久 |
      | `hostPath` | 跟節點一樣久 |
      | PersistentVolume | 直到你刪掉 PVC |

      PVC 是對磁碟的申請，StorageClass 決定怎麼建立磁碟。這個 class 會等第一個 Pod 出現，好把磁碟建在 Pod 要跑的地方。

      再看一次：圖上看得到 PVC 和它的磁碟，`kubectl get pvc,pv` 也會列出兩者。輸入 `why pvc/uploads`，看看這個 PVC 是怎麼來的。
    zh-Hans: |
      | 放在哪里 | 活多久 |
      |---|---|
      | 容器自己的文件 | 跟容器一样久 |
      | `emptyDir` | 跟 Pod 一样久 |
      | `hostPath` | 跟节点一样久 |
      | PersistentVolume | 直到你删掉 PVC |

      PVC 是对磁盘的申请，StorageClass 决定怎么创建磁盘。这个 class 会等第一个 Pod 出现，好把磁盘建在 Pod 要跑的地方。

      再看一次：图上看得到 PVC 和它的磁盘，`kubectl get pvc,pv` 也会列出两者。输入 `why pvc/uploads`，看看这个 PVC 是怎么来的。
