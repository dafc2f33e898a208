apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: lab, labels: {track: sandbox, level: "1"}}
spec:
  title:
    en: The lab
    zh-Hant: 實驗室
    zh-Hans: 实验室
  summary:
    en: Break a small shop in any way you like, see what happens, and compare what would have helped.
    zh-Hant: 隨意弄壞一間小商店，看看會發生什麼，再比較哪些做法有幫助。
    zh-Hans: 随意弄坏一间小商店，看看会发生什么，再比较哪些做法有帮助。
  minutes: 10
  cluster:
    controlPlanes: 3
    nodes:
    - {name: node, count: 3, images: ["busybox:1.36", "lab/web:1", "lab/worker:1", "redis:8"], kubelet: {serverTLSBootstrap: true}}
    network: {plugin: calico}
    addons: [coredns, default-storage-class, metrics-server]
    standInImages: true
  settle: 3s
  # With DNS beside the visitors, the failure of any other machine does not cost name lookups too.
  timeline:
  - at: -17s
    run:
    - >-
      kubectl -n kube-system patch deployment coredns
      -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":null,"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":
      [{"weight":1,"preference":{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["node-1"]}]}}]}}}}}}'
  images:
  - name: lab/web
    about: The shop's pages. It takes two seconds to start, serves 20 requests a second, and finishes those under way on SIGTERM.
    tags: ["1"]
    size: 9000000
    entrypoint: [/web]
    shell: ash
    tools: busybox
    programs:
    - path: /web
      log: [{text: "listening on :8080", after: 2s}]
      # The latency is not the visitors' 100 ms, or a full queue would have room for all of them or for none.
      listen:
      - {port: "8080", after: 2s, capacity: "2", queue: "4", routes: [{path: "*", body: "welcome to the shop\n", latency: 101ms}]}
      memory: {start: 16Mi, growTo: 64Mi, over: 8s}
      cpu: {idle: 2m, perRequest: 4ms}
      signals:
        TERM: {log: [finishing open requests], exit: 0, after: 50ms, drain: true, drainTimeout: 25s, lastLog: [closed]}
  - name: lab/worker
    about: Packs one order after another, in eight seconds each. On SIGTERM it finishes the one in hand.
    tags: ["1"]
    size: 4200000
    entrypoint: [/worker]
    shell: ash
    tools: busybox
    files:
      /worker:
        mode: "755"
        text: |
          #!/bin/sh
          trap 'leaving=yes' TERM
          while [ -z "$leaving" ]; do
            job=$((job+1))
            echo "job $job begins"
            sleep 8
            echo "job $job is done"
          done
  manifests:
  - apiVersion: v1
    kind: ResourceQuota
    metadata: {name: shop}
    spec: {hard: {pods: "8"}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          # The visitors come from node-1, and a node reaches its own Pods in spite of policies and partitions.
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}}
          containers:
          - {name: web, image: "lab/web:1", ports: [{containerPort: 8080}], resources: {requests: {cpu: 100m}}}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec:
      selector: {matchLabels: {app: worker}}
      template:
        metadata: {labels: {app: worker}}
        spec:
          containers: [{name: worker, image: "lab/worker:1", resources: {requests: {cpu: 100m}}}]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          # Away from web, so that one dead node tells one story.
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}}
          containers:
          - {name: db, image: "redis:8", volumeMounts: [{name: data, mountPath: /data}], resources: {requests: {cpu: 100m}}}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  load: [{name: visitors, target: "http://web.default", rate: 10, dnsCache: 10s}]
  steps:
  - say:
      en: |
        This shop is healthy, but nothing protects it yet. Visitors call `web`, `worker` packs their orders, and `db` keeps
        its data on a claim.

        Press `esc x` to choose a failure. You will see what happens, what it costs, and what would have helped.

        You can also break something yourself:

            kubectl delete pod -l app=web
      zh-Hant: |
        這間商店很健康，但還沒有任何保護。訪客呼叫 `web`，`worker` 包裝訂單，`db` 把資料存在 PVC 上。

        按 `esc x` 選一種故障。你會看到發生了什麼、代價多大，以及哪些做法有幫助。

        你也可以自己動手弄壞它：

            kubectl delete pod -l app=web
      zh-Hans: |
        这家商店很健康，但还没有任何保护。访客调用 `web`，`worker` 打包订单，`db` 把数据存在 PVC 上。

        按 `esc x` 选一种故障。你会看到发生了什么、代价多大，以及哪些做法有帮助。

        你也可以自己动手弄坏它：

            kubectl delete pod -l app=web
  solutions: []
