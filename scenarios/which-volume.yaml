apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: which-volume
  labels: {track: storage, level: "2", order: "66"}
spec:
  title:
    en: "Which volume for what"
    zh-Hant: "哪種 volume 用在哪裡"
    zh-Hans: "哪种卷用在哪里"
  summary:
    en: "Put a file into each type of volume, then lose the container, the Pod and the node."
    zh-Hant: "在每一種 volume 裡放一個檔案，再依序失去容器、Pod 和節點。"
    zh-Hans: "在每种卷里放一个文件，再依次失去容器、Pod 和节点。"
  minutes: 15
  maps: [CKA/storage, CKAD/application-design-build]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
    addons: [default-storage-class, gce-pd-csi, aws-ebs-csi]
    disks:
    - {type: nfs, name: "files:/box"}
    - {type: nfs, name: "files:/photos", files: {cat.jpg: a cat}}
  manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: box}
    data:
      write: |
        mkdir -p /v/container
        for place in /v/*; do echo hello > $place/file; done
        sh /app/check
      check: |
        for place in container emptyDir memory hostPath nfs iscsi gce ebs claim; do
          if [ -f /v/$place/file ]; then kept="$kept $place"; else lost="$lost $place"; fi
        done
        printf 'kept:%s\nlost:%s\n' "$kept" "$lost" | tee /tmp/report
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: box}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: box}
    spec:
      serviceName: box
      selector: {matchLabels: {app: box}}
      template:
        metadata: {labels: {app: box}}
        spec:
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}
          containers:
          - name: app
            image: podlab/web:1
            volumeMounts:
            - {name: emptydir, mountPath: /v/emptyDir}
            - {name: memory, mountPath: /v/memory}
            - {name: hostpath, mountPath: /v/hostPath}
            - {name: nfs, mountPath: /v/nfs}
            - {name: iscsi, mountPath: /v/iscsi}
            - {name: gce, mountPath: /v/gce}
            - {name: ebs, mountPath: /v/ebs}
            - {name: claim, mountPath: /v/claim}
            - {name: scripts, mountPath: /app}
          volumes:
          - {name: emptydir, emptyDir: {}}
          - {name: memory, emptyDir: {medium: Memory}}
          - {name: hostpath, hostPath: {path: /srv/box}}
          - {name: nfs, nfs: {server: files, path: /box}}
          - {name: iscsi, iscsi: {targetPortal: 10.0.0.9, iqn: "iqn.2026-01.com.example:box", lun: 0}}
          - {name: gce, gcePersistentDisk: {pdName: box}}
          - {name: ebs, awsElasticBlockStore: {volumeID: vol-0b0c}}
          - {name: claim, persistentVolumeClaim: {claimName: box}}
          - {name: scripts, configMap: {name: box}}
  files:
    old.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gallery}
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector: {matchLabels: {app: gallery}}
        template:
          metadata: {labels: {app: gallery}}
          spec:
            volumes:
            - name: data
              glusterfs: {endpoints: gluster, path: photos}
            containers:
            - name: app
              image: podlab/web:1
              volumeMounts: [{name: data, mountPath: /data}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector: {matchLabels: {app: gallery}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: mysql}
      spec:
        containers:
        - name: app
          image: podlab/web:1
          volumeMounts: [{name: data, mountPath: /data}]
        volumes:
        - name: data
          rbd: {monitors: ["10.0.0.7:6789"], image: mysql}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: site}
      spec:
        containers:
        - name: app
          image: podlab/web:1
          volumeMounts: [{name: data, mountPath: /data}]
        volumes:
        - name: data
          gitRepo: {repository: "https://example.com/site.git"}
  settle: 20s
  steps:
  - say:
      en: |
        The Pod `box-0` mounts eight volumes under `/v`: an **emptyDir** on disk and one in **memory**, a **hostPath** of the
        node, an **nfs** export, an **iscsi** disk, cloud disks from **gce** and **ebs**, and a **claim**. The picture shows only
        the claim; `esc :storage` lists them all (`esc` brings you back).

        Write a file to each, and one to the **container**'s own file system:

            kubectl exec box-0 -- sh /app/write
      zh-Hant: |
        Pod `box-0` 在 `/v` 底下掛了八個 volume：磁碟上的 **emptyDir** 和記憶體裡的（**memory**）、節點的 **hostPath**、**nfs** 共用目錄、**iscsi** 磁碟、**gce** 和 **ebs** 雲端磁碟，還有一個 PVC（**claim**）。圖上只有 PVC，`esc :storage` 會列出全部（按 `esc` 回來）。

        在每個裡面寫一個檔案，容器自己的檔案系統（**container**）也寫一個：

            kubectl exec box-0 -- sh /app/write
      zh-Hans: |
        Pod `box-0` 在 `/v` 下挂载了八个卷：磁盘上的 **emptyDir** 和内存里的（**memory**）、节点的 **hostPath**、**nfs** 共享目录、**iscsi** 磁盘、**gce** 和 **ebs** 云盘，还有一个 PVC（**claim**）。图上只有 PVC，`esc :storage` 会列出全部（按 `esc` 返回）。

        在每个里面写一个文件，容器自己的文件系统（**container**）也写一个：

            kubectl exec box-0 -- sh /app/write
    goal:
      title:
        en: "there is a file in all nine places"
        zh-Hant: "九個地方都有檔案"
        zh-Hans: "九个地方都有文件"
      expr: >-
        ['container', 'emptyDir', 'memory', 'hostPath', 'nfs', 'iscsi', 'gce', 'ebs', 'claim'].all(place,
        file('default', 'box-0', 'app', '/v/' + place + '/file') != '')
    hints:
    - en: "There is nothing to fix in this step. Run the command and watch."
      zh-Hant: "這一步不用修任何東西，執行指令並觀察就好。"
      zh-Hans: "这一步不用修任何东西，运行命令并观察即可。"
    - en: "The script comes from one more volume, a read-only `configMap`."
      zh-Hant: "這個指令碼來自另一個 volume：唯讀的 `configMap`。"
      zh-Hans: "这个脚本来自另一个卷：只读的 `configMap`。"
    - en: "Type `kubectl exec box-0 -- sh /app/write`"
      zh-Hant: "輸入 `kubectl exec box-0 -- sh /app/write`"
      zh-Hans: "输入 `kubectl exec box-0 -- sh /app/write`"
  - say:
      en: |
        Make the container exit. Once it has restarted, check the files:

            kubectl exec box-0 -- kill 1
            kubectl exec box-0 -- sh /app/check
      zh-Hant: |
        讓容器結束。等它重新啟動後，檢查檔案：

            kubectl exec box-0 -- kill 1
            kubectl exec box-0 -- sh /app/check
      zh-Hans: |
        让容器退出。等它重启后，检查文件：

            kubectl exec box-0 -- kill 1
            kubectl exec box-0 -- sh /app/check
    predict:
      ask:
        en: "Which files are lost?"
        zh-Hant: "哪些檔案會不見？"
        zh-Hans: "哪些文件会丢失？"
      options:
      - en: "Only the container's own"
        zh-Hant: "只有容器自己的"
        zh-Hans: "只有容器自己的"
      - en: "That one, and the one in memory"
        zh-Hant: "容器自己的和記憶體裡的"
        zh-Hans: "容器自己的和内存里的"
      answer: 0
      because:
        en: "Every volume outlives the container, even an emptyDir in memory."
        zh-Hant: "所有 volume 都不受容器重啟影響，記憶體裡的 emptyDir 也一樣。"
        zh-Hans: "所有卷都不受容器重启影响，内存里的 emptyDir 也一样。"
    goal:
      title:
        en: "checked after a container restart"
        zh-Hant: "容器重啟後檢查過了"
        zh-Hans: "容器重启后已检查"
      parts:
      - expr: >-
          file('default', 'box-0', 'app', '/tmp/report').contains('lost: container')
        unmet:
          en: "`/app/check` has not run in a restarted container yet."
          zh-Hant: 還沒有在重啟後的容器裡執行 `/app/check`。
          zh-Hans: 还没有在重启后的容器里执行 `/app/check`。
    hints:
    - en: "The goal is reached when the check has run in the new container."
      zh-Hant: "在新的容器裡執行過檢查，目標才算達成。"
      zh-Hans: "在新容器里运行过检查，目标才算达成。"
    - en: "If the check fails, the container is not running yet. Wait a moment and repeat it."
      zh-Hant: "如果檢查失敗，表示容器還沒啟動。等一下再試一次。"
      zh-Hans: "如果检查失败，说明容器还没启动。稍等再试一次。"
    - en: "Type `kubectl exec box-0 -- kill 1`, then `kubectl exec box-0 -- sh /app/check`"
      zh-Hant: "輸入 `kubectl exec box-0 -- kill 1`，再輸入 `kubectl exec box-0 -- sh /app/check`"
      zh-Hans: "输入 `kubectl exec box-0 -- kill 1`，再输入 `kubectl exec box-0 -- sh /app/check`"
  - say:
      en: |
        Delete the Pod. Its replacement starts on the same node; check again once it runs:

            kubectl delete pod box-0
            kubectl exec box-0 -- sh /app/check
      zh-Hant: |
        刪掉 Pod。新的 Pod 會在同一個節點啟動，等它執行後再檢查一次：

            kubectl delete pod box-0
            kubectl exec box-0 -- sh /app/check
      zh-Hans: |
        删除 Pod。新 Pod 会在同一个节点启动，等它运行后再检查一次：

            kubectl delete pod box-0
            kubectl exec box-0 -- sh /app/check
    predict:
      ask:
        en: "Which files are lost this time?"
        zh-Hant: "這次哪些檔案會不見？"
        zh-Hans: "这次哪些文件会丢失？"
      options:
      - en: "Both emptyDirs and the hostPath"
        zh-Hant: "兩個 emptyDir 和 hostPath"
        zh-Hans: "两个 emptyDir 和 hostPath"
      - en: "Both emptyDirs"
        zh-Hant: "兩個 emptyDir"
        zh-Hans: "两个 emptyDir"
      answer: 1
      because:
        en: "An emptyDir is deleted with its Pod. A hostPath stays on the node."
        zh-Hant: "emptyDir 會跟著 Pod 刪除，hostPath 則留在節點上。"
        zh-Hans: "emptyDir 会随 Pod 删除，hostPath 则留在节点上。"
    goal:
      title:
        en: "checked in a new Pod"
        zh-Hant: "在新的 Pod 裡檢查過了"
        zh-Hans: "已在新 Pod 里检查"
      parts:
      - expr: >-
          file('default', 'box-0', 'app', '/tmp/report').contains('lost: container emptyDir memory')
        unmet:
          en: "`/app/check` has not run in a new Pod yet."
          zh-Hant: 還沒有在新的 Pod 裡執行 `/app/check`。
          zh-Hans: 还没有在新的 Pod 里执行 `/app/check`。
    hints:
    - en: "The goal is reached when the check has run in the new container."
      zh-Hant: "在新的容器裡執行過檢查，目標才算達成。"
      zh-Hans: "在新容器里运行过检查，目标才算达成。"
    - en: "If the check fails, the container is not running yet. Wait a moment and repeat it."
      zh-Hant: "如果檢查失敗，表示容器還沒啟動。等一下再試一次。"
      zh-Hans: "如果检查失败，说明容器还没启动。稍等再试一次。"
    - en: "Type `kubectl delete pod box-0`, then `kubectl exec box-0 -- sh /app/check`"
      zh-Hant: "輸入 `kubectl delete pod box-0`，再輸入 `kubectl exec box-0 -- sh /app/check`"
      zh-Hans: "输入 `kubectl delete pod box-0`，再输入 `kubectl exec box-0 -- sh /app/check`"
  - say:
      en: |
        Press `esc x`, type `node-3`, and choose **power off** for that node.
        Mark it as out of service, so that its Pod and disks may move. That takes about 90
        seconds (`esc +` speeds time up); then check:

            kubectl taint node node-3 node.kubernetes.io/out-of-service:NoExecute
            kubectl exec box-0 -- sh /app/check
      zh-Hant: |
        按 `esc x`，輸入 `node-3`，選這個節點的**關閉電源**。把它標示為停止服務，Pod 和磁碟才能移走。這大約要 90 秒（按 `esc +` 加快時間），之後再檢查：

            kubectl taint node node-3 node.kubernetes.io/out-of-service:NoExecute
            kubectl exec box-0 -- sh /app/check
      zh-Hans: |
        按 `esc x`，输入 `node-3`，选这个节点的**关闭电源**。把它标记为停止服务，Pod 和磁盘才能迁走。这大约要 90 秒（按 `esc +` 加快时间），之后再检查：

            kubectl taint node node-3 node.kubernetes.io/out-of-service:NoExecute
            kubectl exec box-0 -- sh /app/check
    predict:
      ask:
        en: "Which files are lost with the node?"
        zh-Hant: "哪些檔案會跟著節點不見？"
        zh-Hans: "哪些文件会随节点丢失？"
      options:
      - en: "Only the hostPath"
        zh-Hant: "只有 hostPath"
        zh-Hans: "只有 hostPath"
      - en: "All but nfs"
        zh-Hant: "除了 nfs 以外全部"
        zh-Hans: "除 nfs 以外全部"
      answer: 0
      because:
        en: "Network disks are only attached to a node. Their data is stored elsewhere."
        zh-Hant: "網路磁碟只是連接到節點，資料存在別的地方。"
        zh-Hans: "网络磁盘只是挂接到节点，数据存在别处。"
    goal:
      title:
        en: "checked on another node"
        zh-Hant: "在另一個節點上檢查過了"
        zh-Hans: "已在另一个节点上检查"
      parts:
      - expr: get('Pod', 'default', 'box-0').ready && get('Pod', 'default', 'box-0').node != 'node-3'
        unmet:
          en: "`box-0` is not running on another node yet."
          zh-Hant: "`box-0` 還沒有在另一個節點上跑起來。"
          zh-Hans: "`box-0` 还没有在另一个节点上跑起来。"
        met: {en: box-0 on another node, zh-Hant: box-0 在別的節點上, zh-Hans: box-0 在别的节点上}
      - expr: >-
          file('default', 'box-0', 'app', '/tmp/report').contains('lost: container emptyDir memory hostPath')
        unmet:
          en: "`/app/check` has not run on the new node yet."
          zh-Hant: 還沒有在新的節點上執行 `/app/check`。
          zh-Hans: 还没有在新的节点上执行 `/app/check`。
    hints:
    - en: "The picture shows the Pod and the claim's disk moving to the new node."
      zh-Hant: "在圖上可以看到 Pod 和 PVC 的磁碟移到新的節點。"
      zh-Hans: "在图上可以看到 Pod 和 PVC 的磁盘迁到新节点。"
    - en: "If the check fails, the container is not running yet. Wait a moment and repeat it."
      zh-Hant: "如果檢查失敗，表示容器還沒啟動。等一下再試一次。"
      zh-Hans: "如果检查失败，说明容器还没启动。稍等再试一次。"
    - en: "Type `kubectl taint node node-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`, then `kubectl exec box-0 -- sh /app/check`"
      zh-Hant: "輸入 `kubectl taint node node-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`，再輸入 `kubectl exec box-0 -- sh /app/check`"
      zh-Hans: "输入 `kubectl taint node node-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`，再输入 `kubectl exec box-0 -- sh /app/check`"
  - say:
      en: |
        Older guides also use `glusterfs`, `rbd` and `gitRepo` volumes. Apply a manifest from 2015 that has all three, and read
        the warnings:

            kubectl apply -f old.yaml
      zh-Hant: |
        比較舊的教學還會用到 `glusterfs`、`rbd` 和 `gitRepo`。套用一份三種都有的 2015 年設定檔，並看看警告：

            kubectl apply -f old.yaml
      zh-Hans: |
        较早的教程还会用到 `glusterfs`、`rbd` 和 `gitRepo` 卷。应用一份三种都有的 2015 年清单，并看看警告：

            kubectl apply -f old.yaml
    picture: {subject: [deployment/gallery, pod/mysql, pod/site]}
    goal:
      title:
        en: "the kubelet has tried the old volumes"
        zh-Hant: "kubelet 試過掛載舊的 volume"
        zh-Hans: "kubelet 已尝试挂载旧的卷"
      expr: >-
        events('default', 'FailedMount').exists(e, e.message.contains('no volume plugin matched'))
    hints:
    - en: "There is nothing to fix in this step. Run the command and watch."
      zh-Hant: "這一步不用修任何東西，執行指令並觀察就好。"
      zh-Hans: "这一步不用修任何东西，运行命令并观察即可。"
    - en: "The API server still accepts these types."
      zh-Hant: "API 伺服器仍然接受這些類型。"
      zh-Hans: "API 服务器仍然接受这些类型。"
    - en: "Type `kubectl apply -f old.yaml`"
      zh-Hant: "輸入 `kubectl apply -f old.yaml`"
      zh-Hans: "输入 `kubectl apply -f old.yaml`"
  - say:
      en: |
        None of these Pods starts. Select each at the end of `esc :storage` to see what replaced its volume type.

        The two Pods of `gallery` run on different nodes and share their photos. These have been copied to the directory
        `/photos` of the file server `files`.

        **Your task:** give `gallery` a volume that works. Edit it with `nano old.yaml`, and apply the file again.
      zh-Hant: |
        這些 Pod 都啟動不了。在 `esc :storage` 最下面逐一選取，看看各自的替代方案。

        `gallery` 的兩個 Pod 在不同節點上，要共用照片。照片已經複製到檔案伺服器 `files` 的 `/photos` 目錄。

        **任務：**替 `gallery` 換一個能用的 volume。用 `nano old.yaml` 修改後再套用一次。
      zh-Hans: |
        这些 Pod 都启动不了。在 `esc :storage` 末尾逐个选中，看看各自的替代方案。

        `gallery` 的两个 Pod 在不同节点上，要共享照片。照片已经复制到文件服务器 `files` 的 `/photos` 目录。

        **任务：**给 `gallery` 换一个能用的卷。用 `nano old.yaml` 修改后再应用一次。
    picture: {subject: [deployment/gallery, pod/mysql, pod/site]}
    goal:
      title:
        en: "both Pods of gallery see the photos"
        zh-Hant: "gallery 的兩個 Pod 都看得到照片"
        zh-Hans: "gallery 的两个 Pod 都能看到照片"
      parts:
      - expr: >-
          get('Deployment', 'default', 'gallery').spec.template.spec.volumes.exists(v, has(v.nfs) ||
            (has(v.persistentVolumeClaim) &&
            has(get('PersistentVolume', get('PersistentVolumeClaim', 'default', v.persistentVolumeClaim.claimName).volume).spec.nfs)))
        unmet:
          en: "`gallery` has no working volume from the file server."
          zh-Hant: "`gallery` 還沒有來自檔案伺服器、可以用的 volume。"
          zh-Hans: "`gallery` 还没有来自文件服务器、可以用的卷。"
        met: {en: uses the file server, zh-Hant: 已使用檔案伺服器, zh-Hans: 已使用文件服务器}
      - expr: pods('default', 'app=gallery').filter(p, p.ready).size() >= 2
        unmet:
          en: "`gallery` does not have two ready Pods."
          zh-Hant: "`gallery` 還沒有兩個就緒的 Pod。"
          zh-Hans: "`gallery` 还没有两个就绪的 Pod。"
        met: {en: two Pods ready, zh-Hant: 兩個 Pod 已就緒, zh-Hans: 两个 Pod 已就绪}
      - expr: >-
          pods('default', 'app=gallery').filter(p, p.ready &&
            file('default', p.name, 'app', '/data/cat.jpg') == 'a cat').size() >= 2
        unmet:
          en: The Pods run, but the photos are not in their `/data`.
          zh-Hant: Pod 在跑，但它們的 `/data` 裡沒有照片。
          zh-Hans: Pod 在跑，但它们的 `/data` 里没有照片。
    hints:
    - en: "Only one of the types you tried lets several nodes write at once."
      zh-Hant: "剛才試過的類型裡，只有一種能讓多個節點同時寫入。"
      zh-Hans: "刚才试过的类型里，只有一种能让多个节点同时写入。"
    - en: "Replace the `glusterfs` line with an `nfs` volume, which takes a `server` and a `path`."
      zh-Hant: "把 `glusterfs` 那一行換成 `nfs`，它需要 `server` 和 `path`。"
      zh-Hans: "把 `glusterfs` 那一行换成 `nfs`，它需要 `server` 和 `path`。"
    - en: "Type `kubectl patch deployment gallery -p '{\"spec\":{\"template\":{\"spec\":{\"volumes\":[{\"name\":\"data\",\"glusterfs\":null,\"nfs\":{\"server\":\"files\",\"path\":\"/photos\"}}]}}}}'`"
      zh-Hant: "輸入 `kubectl patch deployment gallery -p '{\"spec\":{\"template\":{\"spec\":{\"volumes\":[{\"name\":\"data\",\"glusterfs\":null,\"nfs\":{\"server\":\"files\",\"path\":\"/photos\"}}]}}}}'`"
      zh-Hans: "输入 `kubectl patch deployment gallery -p '{\"spec\":{\"template\":{\"spec\":{\"volumes\":[{\"name\":\"data\",\"glusterfs\":null,\"nfs\":{\"server\":\"files\",\"path\":\"/photos\"}}]}}}}'`"
  solutions:
  - name: nfs
    run:
    - kubectl exec box-0 -- sh /app/write
    - wait 2s
    - answer 1
    - kubectl exec box-0 -- kill 1
    - wait 5s
    - kubectl exec box-0 -- sh /app/check
    - wait 2s
    - answer 2
    - kubectl delete pod box-0
    - wait 15s
    - kubectl exec box-0 -- sh /app/check
    - wait 2s
    - answer 1
    - fault NodeDown node-3
    - kubectl taint node node-3 node.kubernetes.io/out-of-service:NoExecute
    - wait 95s
    - kubectl exec box-0 -- sh /app/check
    - wait 2s
    - kubectl apply -f old.yaml
    - wait-goal 90s
    - >-
      kubectl patch deployment gallery -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","glusterfs":null,"nfs":{"server":"files","path":"/photos"}}]}}}}'
  - name: nfs-through-a-claim
    run:
    - kubectl exec box-0 -- sh /app/write
    - wait 2s
    - answer 1
    - kubectl exec box-0 -- kill 1
    - wait 5s
    - kubectl exec box-0 -- sh /app/check
    - wait 2s
    - answer 2
    - kubectl delete pod box-0
    - wait 15s
    - kubectl exec box-0 -- sh /app/check
    - wait 2s
    - answer 1
    - fault NodeDown node-3
    - kubectl taint node node-3 node.kubernetes.io/out-of-service:NoExecute
    - wait 95s
    - kubectl exec box-0 -- sh /app/check
    - wait 2s
    - kubectl apply -f old.yaml
    - wait-goal 90s
    - |
      write photos.yaml
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: photos}
      spec:
        accessModes: [ReadWriteMany]
        capacity: {storage: 1Gi}
        nfs: {server: files, path: /photos}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: photos}
      spec:
        storageClassName: ""
        accessModes: [ReadWriteMany]
        resources: {requests: {storage: 1Gi}}
    - kubectl apply -f photos.yaml
    - >-
      kubectl patch deployment gallery -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","glusterfs":null,"persistentVolumeClaim":{"claimName":"photos"}}]}}}}'
  wrong:
  - name: host-path
    run:
    - kubectl apply -f old.yaml
    - >-
      kubectl patch deployment gallery -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","glusterfs":null,"hostPath":{"path":"/photos"}}]}}}}'
    detect: >-
      get('Deployment', 'default', 'gallery').spec.template.spec.volumes.exists(v, has(v.hostPath) || has(v.emptyDir))
    because:
      en: "Both Pods start, but each has its own empty directory on its own node."
      zh-Hant: "兩個 Pod 都啟動了，但各自只有自己節點上的空目錄。"
      zh-Hans: "两个 Pod 都启动了，但各自只有自己节点上的空目录。"
  - name: one-disk
    run:
    - kubectl apply -f old.yaml
    - >-
      kubectl patch deployment gallery -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","glusterfs":null,"gcePersistentDisk":{"pdName":"photos"}}]}}}}'
    detect: >-
      get('Deployment', 'default', 'gallery').spec.template.spec.volumes.exists(v, has(v.gcePersistentDisk) ||
      has(v.awsElasticBlockStore) || has(v.iscsi))
    because:
      en: "Only one node at a time can safely write to a disk, and the photos are not on it. Sharing needs a file server."
      zh-Hant: "磁碟一次只能讓一個節點安全寫入，而且照片也不在上面。要共用就需要檔案伺服器。"
      zh-Hans: "磁盘一次只能让一个节点安全写入，而且照片也不在上面。要共享就需要文件服务器。"
  debrief:
    en: |
      | volume | lost with | use it for |
      |---|---|---|
      | emptyDir | the Pod | scratch files |
      | hostPath | the node | node agents |
      | configMap, secret | its object | settings |
      | cloud disk, iscsi | the disk | one writer |
      | nfs | the server | shared files |

      `gcePersistentDisk` and `awsElasticBlockStore` worked only because this cluster has their CSI drivers. In new manifests
      use a **claim**: it says what you need, and leaves the type to the cluster.
    zh-Hant: |
      | volume | 跟著誰消失 | 用途 |
      |---|---|---|
      | emptyDir | Pod | 暫存檔 |
      | hostPath | 節點 | 節點代理程式 |
      | configMap、secret | 該物件 | 設定 |
      | 雲端磁碟、iscsi | 磁碟 | 單一寫入者 |
      | nfs | 伺服器 | 共用檔案 |

      `gcePersistentDisk` 和 `awsElasticBlockStore` 能用，是因為這個叢集裝了它們的 CSI 驅動程式。新的設定檔請用 **PVC**：只說明需求，類型交給叢集決定。
    zh-Hans: |
      | 卷 | 随谁消失 | 用途 |
      |---|---|---|
      | emptyDir | Pod | 临时文件 |
      | hostPath | 节点 | 节点代理 |
      | configMap、secret | 该对象 | 配置 |
      | 云盘、iscsi | 磁盘 | 单个写入者 |
      | nfs | 服务器 | 共享文件 |

      `gcePersistentDisk` 和 `awsElasticBlockStore` 能用，是因为这个集群装了它们的 CSI 驱动。新的清单请用 **PVC**：只说明需求，类型交给集群决定。
