apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: gitops
  labels: {track: rollouts, level: "4", order: "76"}
spec:
  title: {en: "GitOps deletes the world", zh-Hant: "GitOps 把世界刪了", zh-Hans: "GitOps 把世界删了"}
  summary:
    en: A replay of 25 August 2021. A tiny template error makes an agent delete every namespace, once a minute.
    zh-Hant: 重演 2021 年 8 月 25 日。範本錯了兩個字元，聽話的 agent 就把 namespace 全刪了，而且每分鐘再刪一次。
    zh-Hans: 重演 2021 年 8 月 25 日。模板错了两个字符，听话的 agent 就把命名空间全删了，而且每分钟再删一次。
  minutes: 20
  maps: [CKAD/application-deployment, CKA/troubleshooting, KCNA/cloud-native-delivery]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - {apiVersion: v1, kind: Namespace, metadata: {name: gitops}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: db}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: agent, namespace: gitops}}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: gitops-agent}
    rules:
    - {apiGroups: ["*"], resources: ["*"], verbs: ["*"]}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: gitops-agent}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitops-agent}
    subjects:
    - {kind: ServiceAccount, name: agent, namespace: gitops}
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: disk}
    provisioner: podlab.dev/disk
    volumeBindingMode: Immediate
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: orders-disk}
    spec:
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      storageClassName: disk
      hostPath: {path: /srv/orders, type: DirectoryOrCreate}
      nodeAffinity:
        required:
          nodeSelectorTerms:
          - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: db}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: disk
      volumeName: orders-disk
      resources: {requests: {storage: 1Gi}}
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: years-of-work, namespace: db}
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: work
            image: busybox:1.36
            command: [sh, -c, "echo '4711 Ada Lovelace' > /data/orders"]
            volumeMounts: [{name: data, mountPath: /data}]
          volumes:
          - {name: data, persistentVolumeClaim: {claimName: orders}}
  - apiVersion: v1
    kind: Service
    metadata: {name: db, namespace: db}
    spec:
      selector: {app: db}
      ports: [{port: 5432}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db, namespace: db}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
          - name: db
            image: podlab/web:1
            env: [{name: PORT, value: "5432"}]
            readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
            volumeMounts: [{name: data, mountPath: /data}]
          volumes:
          - {name: data, persistentVolumeClaim: {claimName: orders}}
  - apiVersion: v1
    kind: Secret
    metadata: {name: bank, namespace: shop}
    stringData: {token: s3cr3t}
  - apiVersion: v1
    kind: Service
    metadata: {name: shop, namespace: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          initContainers:
          - name: wait-for-db
            image: busybox:1.36
            command: [sh, -c, "until wget -q -O /dev/null http://db.db:5432/; do sleep 1; done"]
          containers:
          - name: shop
            image: podlab/web:1
            env:
            - name: BANK_TOKEN
              valueFrom: {secretKeyRef: {name: bank, key: token}}
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  files:
    10-namespaces.yaml: |
      apiVersion: v1
      kind: Namespace
      metadata:
        name: db
      ---
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
    20-db.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
        namespace: db
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: disk
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: db
        namespace: db
      spec:
        selector:
          app: db
        ports:
        - port: 5432
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: db
        namespace: db
      spec:
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: db
        template:
          metadata:
            labels:
              app: db
          spec:
            containers:
            - name: db
              image: podlab/web:1
              env:
              - name: PORT
                value: "5432"
              readinessProbe:
                tcpSocket:
                  port: 5432
                periodSeconds: 2
              volumeMounts:
              - name: data
                mountPath: /data
            volumes:
            - name: data
              persistentVolumeClaim:
                claimName: orders
    30-shop.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
        namespace: shop
      spec:
        selector:
          app: shop
        ports:
        - port: 80
          targetPort: 8080
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
        namespace: shop
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            initContainers:
            - name: wait-for-db
              image: busybox:1.36
              command:
              - sh
              - -c
              - until wget -q -O /dev/null http://db.db:5432/; do sleep 1; done
            containers:
            - name: shop
              image: podlab/web:1
              env:
              - name: BANK_TOKEN
                valueFrom:
                  secretKeyRef:
                    name: bank
                    key: token
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
    from-the-safe.yaml: |
      # Never in Git: the operations team keeps this in its safe.
      apiVersion: v1
      kind: Secret
      metadata:
        name: bank
        namespace: shop
      stringData:
        token: s3cr3t
  load:
  - {name: customers, target: "http://shop.shop", rate: 5, timeout: 2s}
  settle: 50s
  # The goals accept sync-30, the last one, at any age, so that a slow learner can still finish.
  timeline:
  - {at: 5s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-1 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 65s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-2 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 125s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-3 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 185s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-4 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 245s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-5 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 305s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-6 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 365s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-7 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 425s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-8 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 485s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-9 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 545s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-10 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 605s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-11 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 665s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-12 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 725s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-13 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 785s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-14 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 845s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-15 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 905s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-16 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 965s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-17 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1025s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-18 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1085s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-19 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1145s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-20 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1205s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-21 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1265s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-22 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1325s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-23 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1385s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-24 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1445s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-25 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1505s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-26 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1565s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-27 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1625s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-28 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1685s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-29 -n gitops --as=system:serviceaccount:gitops:agent]}
  - {at: 1745s, run: [kubectl delete namespace db shop --ignore-not-found --wait=false --as=system:serviceaccount:gitops:agent, kubectl create configmap sync-30 -n gitops --as=system:serviceaccount:gitops:agent]}
  steps:
  - say:
      en: |
        Everything here is defined in Git. Once a minute, an **agent** in the namespace `gitops` syncs the cluster with Git. It
        applies what is missing and deletes (*prunes*) what is no longer there. This morning, someone merged a small clean-up of
        the root template. It now renders to nothing.

            kubectl get namespaces -w
            kubectl get events -A

        It only takes a few seconds. Watch the customers in the picture too. The same is happening in every region.
      zh-Hant: |
        這裡跑的一切都寫在 Git 裡。namespace `gitops` 裡有個 **agent**，每分鐘拿 Git 跟叢集比一次：
        少的就套用，Git 裡沒有的就刪掉（*prune*）。今天早上有人合併了一個小小的整理，動到最上層的範本。現在它算出來是空的，
        所以叢集也該是空的。

            kubectl get namespaces -w
            kubectl get events -A

        看著它發生（幾秒鐘），也看看圖上的顧客。對了，每個區域都在同時發生。
      zh-Hans: |
        这里跑的一切都写在 Git 里。命名空间 `gitops` 里有个 **agent**，每分钟拿 Git 跟集群比一次：
        少的就应用，Git 里没有的就删掉（*prune*）。今天早上有人合并了一个小小的整理，动到最上层的模板。现在它算出来是空的，
        所以集群也该是空的。

            kubectl get namespaces -w
            kubectl get events -A

        看着它发生（几秒钟），也看看图上的顾客。对了，每个区域都在同时发生。
    predict:
      ask:
        en: The manifests are all in your folder. What do you do first?
        zh-Hant: 所有 manifest 都在你的資料夾裡。第一件事做什麼？
        zh-Hans: 所有清单都在你的目录里。第一件事做什么？
      options:
      - en: Apply everything again, customers are waiting
        zh-Hant: 全部重新套用，顧客在等
        zh-Hans: 全部重新应用，顾客在等
      - en: Stop the agent from deleting it all again
        zh-Hant: 先讓 agent 一分鐘後不能再來一次
        zh-Hans: 先让 agent 一分钟后不能再来一次
      - {en: "Restart the agent", zh-Hant: "重啟 agent", zh-Hans: "重启 agent"}
      answer: 1
      because:
        en: >-
          Automation repeats its mistakes at full speed. If you restore first, it lasts one minute. And if you switch the agent
          off completely, no team can deploy.
        zh-Hant: 自動化會用全速重複同一個錯。先還原的人，只還原了一分鐘。而把 agent 整個關掉，就沒有人能部署了，每個團隊都一樣。
        zh-Hans: 自动化会用全速重复同一个错。先还原的人，只还原了一分钟。而把 agent 整个关掉，就没有人能部署了，每个团队都一样。
  - say:
      en: |
        **Your task:** keep the agent syncing, but take away its permission to *delete*. Then recreate the two namespaces and see
        them survive a sync.

            kubectl get clusterrole gitops-agent -o yaml
            kubectl auth can-i delete namespaces --as=system:serviceaccount:gitops:agent

        Change its permissions with `KUBE_EDITOR=nano kubectl edit clusterrole gitops-agent` (or `patch`). `verbs: ["*"]` allows everything.
        Deploying only needs `get`, `list`, `watch`, `create`, `update` and `patch`. Once the old namespaces are completely gone:

            kubectl apply -f 10-namespaces.yaml
      zh-Hant: |
        **任務**：讓 agent 照常每分鐘跑，但不准再*刪*東西。然後重建兩個 namespace，看它們活過完整的一輪。

            kubectl get clusterrole gitops-agent -o yaml
            kubectl auth can-i delete namespaces --as=system:serviceaccount:gitops:agent

        用 `KUBE_EDITOR=nano kubectl edit clusterrole gitops-agent`（或 `patch`）改它的權限：`verbs: ["*"]` 就是什麼都行。
        部署只需要 `get`、`list`、`watch`、`create`、`update`、`patch`。等舊的 namespace 真的消失了，再：

            kubectl apply -f 10-namespaces.yaml
      zh-Hans: |
        **任务**：让 agent 照常每分钟跑，但不准再*删*东西。然后重建两个命名空间，看它们活过完整的一轮。

            kubectl get clusterrole gitops-agent -o yaml
            kubectl auth can-i delete namespaces --as=system:serviceaccount:gitops:agent

        用 `KUBE_EDITOR=nano kubectl edit clusterrole gitops-agent`（或 `patch`）改它的权限：`verbs: ["*"]` 就是什么都行。
        部署只需要 `get`、`list`、`watch`、`create`、`update`、`patch`。等旧的命名空间真的消失了，再：

            kubectl apply -f 10-namespaces.yaml
    picture: {subject: [clusterrole/gitops-agent], show: [access]}
    goal:
      title:
        en: both namespaces survive a sync
        zh-Hant: 兩個 namespace 活過 agent 的一輪
        zh-Hans: 两个命名空间活过 agent 的一轮
      parts:
      - expr: >-
          !can('system:serviceaccount:gitops:agent', 'delete', 'namespaces')
        unmet:
          en: The agent may still delete namespaces.
          zh-Hant: agent 還是可以刪除 namespace。
          zh-Hans: agent 还是可以删除命名空间。
        met: {en: agent cannot delete namespaces, zh-Hant: agent 不能刪 namespace, zh-Hans: agent 不能删命名空间}
      - expr: >-
          exists('ServiceAccount', 'gitops', 'agent') &&
          ['get', 'create', 'patch'].all(verb, can('system:serviceaccount:gitops:agent', verb, 'deployments', 'shop'))
        unmet:
          en: "The agent can no longer deploy: it must be able to get, create and patch Deployments."
          zh-Hant: agent 不能部署了：它必須能 get、create 和 patch Deployment。
          zh-Hans: agent 不能部署了：它必须能 get、create 和 patch Deployment。
        met: {en: agent can deploy, zh-Hant: agent 可以部署, zh-Hans: agent 可以部署}
      - expr: >-
          ['db', 'shop'].all(n, namespaces().exists(s, s.name == n && !s.deleting &&
            s.created > now() - since_arrival() + 5))
        unmet:
          en: The namespaces `db` and `shop` have not both been recreated.
          zh-Hant: namespace `db` 和 `shop` 還沒有都重新建立。
          zh-Hans: 命名空间 `db` 和 `shop` 还没有都重新创建。
        met: {en: both namespaces recreated, zh-Hant: 兩個 namespace 已重建, zh-Hans: 两个命名空间已重建}
      - expr: >-
          ['db', 'shop'].all(n, namespaces().exists(s, s.name == n && s.created < now() - 61))
        unmet:
          en: The namespaces are back. They have to last for a minute, which is one sync.
          zh-Hant: namespace 回來了。它們要撐過一分鐘，也就是 agent 的一輪。
          zh-Hans: 命名空间回来了。它们要撑过一分钟，也就是 agent 的一轮。
    hints:
    - en: The agent runs as a ServiceAccount. Look at the role it is bound to.
      zh-Hant: 是誰刪的？一個 ServiceAccount。它能做什麼？看看它綁的 role。
      zh-Hans: 是谁删的？一个 ServiceAccount。它能做什么？看看它绑的 role。
    - when: namespaces().exists(s, s.name == 'db' && !s.deleting)
      say:
        en: The namespaces exist. If the agent can't delete, just wait a little over a minute for its next sync.
        zh-Hant: namespace 已經在了。如果 agent 真的不能刪，只要等它下一輪過去就好：一分鐘多一點。
        zh-Hans: 命名空间已经在了。如果 agent 真的不能删，只要等它下一轮过去就好：一分钟多一点。
      otherwise:
        en: In the ClusterRole `gitops-agent`, replace the verb `*` with the six it needs. Leave out `delete`.
        zh-Hant: 把 ClusterRole `gitops-agent` 的 verbs 裡的 `*` 拿掉，寫上它需要的六個，裡面沒有 `delete`。
        zh-Hans: 把 ClusterRole `gitops-agent` 的 verbs 里的 `*` 拿掉，写上它需要的六个，里面没有 `delete`。
    - en: |
        `kubectl patch clusterrole gitops-agent --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","watch","create","update","patch"]}]'`,
        then `kubectl apply -f 10-namespaces.yaml`, then wait a minute (`esc +` speeds up time).
      zh-Hant: |
        `kubectl patch clusterrole gitops-agent --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","watch","create","update","patch"]}]'`，
        再 `kubectl apply -f 10-namespaces.yaml`，然後等一分鐘（按 `esc +` 快一點）。
      zh-Hans: |
        `kubectl patch clusterrole gitops-agent --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","watch","create","update","patch"]}]'`，
        再 `kubectl apply -f 10-namespaces.yaml`，然后等一分钟（按 `esc +` 快一点）。
  - say:
      en: |
        Now restore in dependency order, starting with the database. Careful: its data isn't in Git. The disk survived because
        someone chose `persistentVolumeReclaimPolicy: Retain`:

            kubectl get pv

        *Released* means that its claim is gone, but no other claim may use its data. The volume still refers to the old claim's
        **uid**. A new claim with the same name would get a new, empty disk.

        **Your task:** get `db` running with the old orders in `/data/orders`. First remove the uid from the volume, then:

            kubectl apply -f 20-db.yaml
      zh-Hant: |
        接下來照依賴順序還原，從資料庫開始。但別急：它的磁碟不在 Git 裡，而且還在，
        因為有人選了 `persistentVolumeReclaimPolicy: Retain`：

            kubectl get pv

        *Released*：PVC 不見了，但別人也不能用，因為上面有人家的資料。只要這個 volume 還記得舊 PVC 的 **uid**，
        同名的新 PVC 就只會拿到一顆新的、空的磁碟。

        **任務**：讓 `db` 重新跑起來，`/data/orders` 裡有這些年來的訂單。先從 volume 移除那個 uid，再：

            kubectl apply -f 20-db.yaml
      zh-Hans: |
        接下来照依赖顺序还原，从数据库开始。但别急：它的磁盘不在 Git 里，而且还在，
        因为有人选了 `persistentVolumeReclaimPolicy: Retain`：

            kubectl get pv

        *Released*：PVC 不见了，但别人也不能用，因为上面有人家的数据。只要这个卷还记得旧 PVC 的 **uid**，
        同名的新 PVC 就只会拿到一个新的、空的磁盘。

        **任务**：让 `db` 重新跑起来，`/data/orders` 里有这些年来的订单。先从卷移除那个 uid，再：

            kubectl apply -f 20-db.yaml
    predict:
      ask:
        en: Most storage classes default to the reclaim policy Delete. What would that have done to the disk?
        zh-Hant: 如果 reclaim policy 是 Delete（多數 StorageClass 的預設），這顆磁碟會怎樣？
        zh-Hans: 如果 reclaim policy 是 Delete（多数 StorageClass 的默认），这个磁盘会怎样？
      options:
      - {en: "Nothing: disks are never deleted for you", zh-Hant: "一樣：磁碟不會自己被刪", zh-Hans: "一样：磁盘不会自己被删"}
      - en: It would have been deleted with the namespace
        zh-Hant: 會跟著 namespace 一起被刪掉
        zh-Hans: 会跟着命名空间一起被删掉
      answer: 1
      because:
        en: "With `Delete`, the deletion cascades: namespace → claim → volume → disk. Then you need a backup, and hours become days."
        zh-Hant: namespace → PVC → volume → 磁碟：`Delete` 會一路刪到底。那時只剩備份能救，幾個小時就變成好幾天。
        zh-Hans: 命名空间 → PVC → 卷 → 磁盘：`Delete` 会一路删到底。那时只剩备份能救，几个小时就变成好几天。
    goal:
      title:
        en: the database is back, with the old orders
        zh-Hant: 資料庫回來了，舊訂單也在
        zh-Hans: 数据库回来了，旧订单也在
      parts:
      - expr: exists('PersistentVolumeClaim', 'db', 'orders')
        unmet:
          en: There is no claim `orders` in `db`.
          zh-Hant: "`db` 裡沒有 PVC `orders`。"
          zh-Hans: "`db` 里没有 PVC `orders`。"
        met: {en: the claim exists, zh-Hant: PVC 已存在, zh-Hans: PVC 已存在}
      - expr: get('PersistentVolumeClaim', 'db', 'orders').volume == 'orders-disk'
        unmet:
          en: The claim `orders` is not bound to the old volume, `orders-disk`.
          zh-Hant: PVC `orders` 沒有綁定到原來的 PV `orders-disk`。
          zh-Hans: PVC `orders` 没有绑定到原来的 PV `orders-disk`。
        met: {en: bound to orders-disk, zh-Hant: 已綁定 orders-disk, zh-Hans: 已绑定 orders-disk}
      - expr: >-
          pods('db', 'app=db').exists(p, p.ready && !p.deleting && file('db', p.name, 'db', '/data/orders').contains('4711'))
        unmet:
          en: No Pod of `db` is ready with the old orders in `/data/orders`.
          zh-Hant: "`db` 還沒有就緒、而且 `/data/orders` 裡有舊訂單的 Pod。"
          zh-Hans: "`db` 还没有就绪、而且 `/data/orders` 里有旧订单的 Pod。"
        met: {en: db has the orders, zh-Hant: db 有舊訂單, zh-Hans: db 有旧订单}
      hold: 2s
    hints:
    - en: "`kubectl get pv orders-disk -o yaml`: look for `claimRef`."
      zh-Hant: "`kubectl get pv orders-disk -o yaml`：找 `claimRef`。"
      zh-Hans: "`kubectl get pv orders-disk -o yaml`：找 `claimRef`。"
    - when: exists('PersistentVolumeClaim', 'db', 'orders') && get('PersistentVolumeClaim', 'db', 'orders').volume != 'orders-disk'
      say:
        en: The claim got a new, empty disk. Delete the Deployment and claim in `db`, free `orders-disk`, and apply again.
        zh-Hant: PVC 拿到一顆新的空磁碟了。把 `db` 裡的 Deployment 和 PVC 刪掉，放開 `orders-disk`，再套用一次。
        zh-Hans: PVC 拿到一个新的空磁盘了。把 `db` 里的 Deployment 和 PVC 删掉，放开 `orders-disk`，再应用一次。
      otherwise:
        en: Remove `uid` and `resourceVersion` from `spec.claimRef`. The name and namespace can stay.
        zh-Hant: "`spec.claimRef` 裡的 `name` 和 `namespace` 可以留，`uid` 和 `resourceVersion` 要拿掉。"
        zh-Hans: "`spec.claimRef` 里的 `name` 和 `namespace` 可以留，`uid` 和 `resourceVersion` 要拿掉。"
    - en: |
        `kubectl patch pv orders-disk -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`, then
        `kubectl apply -f 20-db.yaml`.
      zh-Hant: |
        `kubectl patch pv orders-disk -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`，
        再 `kubectl apply -f 20-db.yaml`。
      zh-Hans: |
        `kubectl patch pv orders-disk -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`，
        再 `kubectl apply -f 20-db.yaml`。
  - say:
      en: |
        Finally, the shop. It waits for the database by itself. But it also needs something that was rightly never in Git.

        **Your task:** serve customers again, and survive the agent's next sync.

            kubectl apply -f 30-shop.yaml
            kubectl get pods -n shop
      zh-Hant: |
        最後是商店。它會自己等資料庫，但還缺一樣從來不在 Git 裡、也不該在 Git 裡的東西。

        **任務**：顧客又能正常使用，而且全部都活過 agent 的下一輪。

            kubectl apply -f 30-shop.yaml
            kubectl get pods -n shop
      zh-Hans: |
        最后是商店。它会自己等数据库，但还缺一样从来不在 Git 里、也不该在 Git 里的东西。

        **任务**：顾客又能正常使用，而且全部都活过 agent 的下一轮。

            kubectl apply -f 30-shop.yaml
            kubectl get pods -n shop
    picture: {puzzle: true}
    goal:
      title:
        en: the shop serves through a sync with no losses
        zh-Hant: 顧客一整輪都能正常使用，沒有掉請求
        zh-Hans: 顾客一整轮都能正常使用，没有丢请求
      parts:
      - expr: pods('shop', 'app=shop').exists(p, p.ready && !p.deleting)
        unmet:
          en: The shop has no ready Pod.
          zh-Hant: 商店沒有就緒的 Pod。
          zh-Hans: 商店没有就绪的 Pod。
        met: {en: shop is ready, zh-Hant: 商店已就緒, zh-Hans: 商店已就绪}
      - expr: get('Secret', 'shop', 'bank').data.token == 'czNjcjN0'
        unmet:
          en: The shop runs, but not with its real token for the bank. A made-up one would fail at the first payment.
          zh-Hant: 商店在跑，但用的不是銀行真正的 token。亂填的 token 在第一筆付款就會失敗。
          zh-Hans: 商店在跑，但用的不是银行真正的 token。乱填的 token 在第一笔付款就会失败。
        met: {en: the token is real, zh-Hant: token 是真的, zh-Hans: token 是真的}
      - expr: pods('db', 'app=db').exists(p, p.ready && file('db', p.name, 'db', '/data/orders').contains('4711'))
        unmet:
          en: No Pod of `db` is ready with the old orders in `/data/orders`.
          zh-Hant: "`db` 還沒有就緒、而且 `/data/orders` 裡有舊訂單的 Pod。"
          zh-Hans: "`db` 还没有就绪、而且 `/data/orders` 里有旧订单的 Pod。"
        met: {en: db has the orders, zh-Hant: db 有舊訂單, zh-Hans: db 有旧订单}
      - expr: >-
          exists('ServiceAccount', 'gitops', 'agent') &&
          can('system:serviceaccount:gitops:agent', 'patch', 'deployments', 'shop')
        unmet:
          en: The agent can no longer deploy, so there is no sync to survive.
          zh-Hant: agent 不能部署了，也就沒有下一輪可以撐過。
          zh-Hans: agent 不能部署了，也就没有下一轮可以撑过。
        met: {en: agent can deploy, zh-Hant: agent 可以部署, zh-Hans: agent 可以部署}
      - expr: load('customers').totalSince(10) > 20 && load('customers').lostSince(10) == 0
        unmet:
          en: Requests have failed in the last 10 seconds.
          zh-Hant: 最近 10 秒內還有請求失敗。
          zh-Hans: 最近 10 秒内还有请求失败。
        met: {en: no recent failures, zh-Hant: 最近沒有失敗, zh-Hans: 最近没有失败}
      hold: 65s
    hints:
    - en: "`kubectl describe pod -n shop -l app=shop` says what is missing."
      zh-Hant: "`kubectl describe pod -n shop -l app=shop` 會說缺什麼。"
      zh-Hans: "`kubectl describe pod -n shop -l app=shop` 会说缺什么。"
    - en: >-
        `CreateContainerConfigError: secret "bank" not found`. There is a copy in your files.
      zh-Hant: >-
        `CreateContainerConfigError: secret "bank" not found`。你的檔案裡有一份備份。
      zh-Hans: >-
        `CreateContainerConfigError: secret "bank" not found`。你的文件里有一份备份。
    - en: "`kubectl apply -f from-the-safe.yaml`, and `kubectl apply -f 30-shop.yaml` if you have not yet; then wait a minute."
      zh-Hant: "`kubectl apply -f from-the-safe.yaml`，還沒套用 `30-shop.yaml` 的話也套用；然後等一分鐘。"
      zh-Hans: "`kubectl apply -f from-the-safe.yaml`，还没应用 `30-shop.yaml` 的话也应用；然后等一分钟。"
  solutions:
  - name: guard-then-waves
    run:
    - wait 10s
    - &guard >-
      kubectl patch clusterrole gitops-agent --type=json -p
      '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","watch","create","update","patch"]}]'
    - wait 40s
    - kubectl apply -f 10-namespaces.yaml
    - wait-goal 150s
    - >-
      kubectl patch pv orders-disk -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'
    - kubectl apply -f 20-db.yaml
    - wait-goal 90s
    - kubectl apply -f from-the-safe.yaml
    - kubectl apply -f 30-shop.yaml
    - wait-goal 2m
  wrong:
  - name: restore-first
    run:
    - wait 50s
    - kubectl apply -f 10-namespaces.yaml
    - kubectl apply -f 20-db.yaml
    - wait 20s
    detect: >-
      namespaces().exists(n, n.name in ['db', 'shop'] && n.deleting && n.created > now() - since_arrival() + 5)
    because:
      en: The agent found nothing in Git and deleted what you had just restored. Restrict the agent first, then restore.
      zh-Hant: 才活了幾秒鐘。agent 看了 Git，什麼都沒有，就把你還原的刪了。先限制 agent，再還原。
      zh-Hans: 才活了几秒钟。agent 看了 Git，什么都没有，就把你还原的删了。先限制 agent，再还原。
  - name: fire-the-agent
    run:
    - wait 10s
    - kubectl delete clusterrolebinding gitops-agent
    - wait 10s
    detect: >-
      !can('system:serviceaccount:gitops:agent', 'patch', 'deployments', 'shop') ||
      !exists('ServiceAccount', 'gitops', 'agent')
    because:
      en: >-
        That stops the deletions, but also every team's deployments, including the fix for the template. Remove only `delete`.
        (`kubectl create clusterrolebinding gitops-agent --clusterrole=gitops-agent --serviceaccount=gitops:agent` brings it
        back.)
      zh-Hant: 刪除是停了，每個團隊的部署也停了，連修好的範本都進不了叢集。只拿走 `delete` 就好。（用 `kubectl create clusterrolebinding gitops-agent --clusterrole=gitops-agent --serviceaccount=gitops:agent` 可以救回來。）
      zh-Hans: 删除是停了，每个团队的部署也停了，连修好的模板都进不了集群。只拿走 `delete` 就好。（用 `kubectl create clusterrolebinding gitops-agent --clusterrole=gitops-agent --serviceaccount=gitops:agent` 可以救回来。）
  - name: a-new-disk
    run:
    - wait 10s
    - *guard
    - wait 40s
    - kubectl apply -f 10-namespaces.yaml
    - kubectl apply -f 20-db.yaml
    - wait 30s
    detect: >-
      exists('PersistentVolumeClaim', 'db', 'orders') && get('PersistentVolumeClaim', 'db', 'orders').phase == 'Bound' &&
      get('PersistentVolumeClaim', 'db', 'orders').volume != 'orders-disk'
    because:
      en: >-
        The database is healthy but empty. The claim got a new disk, and the one with the orders is still Released. Delete the
        Deployment and the claim, free `orders-disk`, and apply again.
      zh-Hant: 資料庫起來了，狀態正常，裡面是空的。PVC 拿到一顆新磁碟，裝著訂單的舊磁碟還在 Released 等著。刪掉 Deployment 和 PVC，放開 `orders-disk`，再套用一次。
      zh-Hans: 数据库起来了，状态正常，里面是空的。PVC 拿到一个新磁盘，装着订单的旧磁盘还在 Released 等着。删掉 Deployment 和 PVC，放开 `orders-disk`，再应用一次。
  debrief:
    en: |
      **Automation repeats mistakes at full speed.** This happened to Skyscanner on 25 August 2021. A few characters changed in a
      root template, and were expected to do nothing. The agent deleted every namespace in every region, and the site was down for
      four and a half hours. Nobody had broken any rule.

      What helps, cheapest first:

      - **Limit pruning.** Argo CD: `Prune=false` on namespaces and claims, `PreserveResourcesOnDeletion`, and `allowEmpty: false`
        to refuse an empty app. Flux: `kustomize.toolkit.fluxcd.io/prune: disabled`. Or withhold `delete` on critical resources,
        as you did, or protect labelled namespaces with a ValidatingAdmissionPolicy.
      - **Roll out in waves**, one cell or region at a time. Otherwise you test on everyone.
      - **Review a diff** of what the template *renders*. "- 478 namespaces" is hard to miss.
      - **Use `Retain`**, and keep backups and copies of secrets outside the cluster.
      - **Rehearse the restore order**: namespaces, roles, secrets, storage, databases, services, and finally ingress.

      Look again: rewind to the Released volume, and type `why pv/orders-disk`. The chain ends at the agent's command.
    zh-Hant: |
      **自動化會用全速重複錯誤**。這是 2021 年 8 月 25 日的 Skyscanner：最上層的範本改了幾個字元，
      大家以為不會有任何影響；agent 刪掉了所有區域的所有 namespace，花了四個半小時網站才回來。沒有人做了什麼不該做的事。

      有用的東西，從便宜的講起：

      - **限制 prune**。Argo CD：namespace 和 PVC 加上 `Prune=false`、`PreserveResourcesOnDeletion`，
        應用變成空的就拒絕同步（`allowEmpty: false`）。Flux：`kustomize.toolkit.fluxcd.io/prune: disabled`。或是像你這樣，
        讓 agent 對關鍵資源沒有 `delete` 這個動詞，或用 ValidatingAdmissionPolicy 保護有標籤的 namespace。
      - **分波**。先一個 cell、一個區域，再下一個。一次推到全部的改動，就是拿所有人做測試。
      - **讓人看得懂的 diff**，比的是範本*算出來*的結果，不是範本本身：「- 478 個 namespace」很難看漏。
      - **`Retain`**、放在叢集外面的備份，還有不靠叢集也拿得回來的 secret。
      - **演練過的還原順序**：namespace、權限、secret、儲存、資料庫、服務，最後才是對外入口。

      再看一次：倒轉到 volume 還是 Released 的時候，輸入 `why pv/orders-disk`，因果鏈的盡頭是 agent 的那一行。
    zh-Hans: |
      **自动化会用全速重复错误**。这是 2021 年 8 月 25 日的 Skyscanner：最上层的模板改了几个字符，
      大家以为不会有任何影响；agent 删掉了所有区域的所有命名空间，花了四个半小时网站才回来。没有人做了什么不该做的事。

      有用的东西，从便宜的讲起：

      - **限制 prune**。Argo CD：命名空间和 PVC 加上 `Prune=false`、`PreserveResourcesOnDeletion`，
        应用变成空的就拒绝同步（`allowEmpty: false`）。Flux：`kustomize.toolkit.fluxcd.io/prune: disabled`。或是像你这样，
        让 agent 对关键资源没有 `delete` 这个动词，或用 ValidatingAdmissionPolicy 保护有标签的命名空间。
      - **分波**。先一个 cell、一个区域，再下一个。一次推到全部的改动，就是拿所有人做测试。
      - **让人看得懂的 diff**，比的是模板*算出来*的结果，不是模板本身：“- 478 个命名空间”很难看漏。
      - **`Retain`**、放在集群外面的备份，还有不靠集群也拿得回来的 secret。
      - **演练过的还原顺序**：命名空间、权限、secret、存储、数据库、服务，最后才是对外入口。

      再看一次：倒回到卷还是 Released 的时候，输入 `why pv/orders-disk`，因果链的尽头是 agent 的那一行。
