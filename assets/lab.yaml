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
    - name: node-1
      labels: &first-rack {topology.kubernetes.io/zone: a, hall/rack: "1"}
      images: &images ["busybox:1.36", "lab/web:1", "lab/worker:1", "redis:8"]
      kubelet: &kubelet {serverTLSBootstrap: true}
    - {name: node-2, labels: *first-rack, images: *images, kubelet: *kubelet}
    - {name: node-3, labels: {topology.kubernetes.io/zone: b, hall/rack: "2"}, images: *images, kubelet: *kubelet}
    network: {plugin: calico}
    addons: [coredns, default-storage-class, metrics-server, metallb]
    standInImages: true
  settle: 20s
  images:
  - name: lab/web
    about: >-
      The shop's pages. It takes two seconds to start, serves 20 requests a second, and finishes those under way on SIGTERM.
      /order stores an order in db. /healthz/db asks the database, and /healthz does not.
    tags: ["1"]
    size: 9000000
    entrypoint: [/web]
    shell: ash
    tools: busybox
    extraTools: &client [/usr/local/bin/redis-cli]
    files:
      /order:
        mode: "755"
        text: |
          #!/bin/sh
          if timeout 1 redis-cli -e -h db lpush orders book >/dev/null 2>&1; then
            echo "thank you for your order"
          else
            printf 'Status: 503\ndb has not stored the order\n'
          fi
      /ask-db:
        mode: "755"
        text: |
          #!/bin/sh
          if timeout 1 redis-cli -e -h db ping >/dev/null 2>&1; then
            echo ok
          else
            printf 'Status: 503\ndb does not answer\n'
          fi
    programs:
    - path: /web
      log: [{text: "listening on :8080", after: 2s}]
      # The latency is not the visitors' 100 ms, or a full queue would have room for all of them or for none.
      listen:
      - port: "8080"
        after: 2s
        capacity: "2"
        queue: "4"
        # The queue is measured in the latency of the newcomer, so a quicker path would always find it full.
        routes:
        - {path: /order, body: "${run:/order}", latency: 101ms}
        - {path: /healthz/db, body: "${run:/ask-db}", latency: 101ms}
        - {path: /healthz, body: "ok\n", latency: 101ms}
        - {path: "*", body: "welcome to the shop\n", latency: 101ms}
      memory: {start: 16Mi, growTo: 64Mi, over: 8s}
      cpu: {idle: 2m, perRequest: 4ms}
      signals:
        TERM: {log: [finishing open requests], exit: 0, after: 50ms, drain: true, drainTimeout: 25s, lastLog: [closed]}
  - name: lab/worker
    about: Takes the waiting orders from db and packs them, which is a job of eight seconds. On SIGTERM it finishes the job in hand.
    tags: ["1"]
    size: 4200000
    entrypoint: [/worker]
    shell: ash
    tools: busybox
    extraTools: *client
    files:
      /worker:
        mode: "755"
        text: |
          #!/bin/sh
          trap 'leaving=yes' TERM
          while [ -z "$leaving" ]; do
            job=$((job+1))
            echo "job $job begins"
            timeout 1 redis-cli -h db rpop orders 100 >/dev/null
            sleep 8
            echo "job $job is done"
          done
  manifests:
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: {name: shop, namespace: metallb-system}
    spec: {addresses: [192.168.10.240/32]}
  - {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: shop, namespace: metallb-system}}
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
          containers:
          - {name: web, image: "lab/web:1", ports: [{containerPort: 8080}], resources: {requests: {cpu: 100m}}}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec:
      selector: {matchLabels: {app: worker}}
      template:
        metadata: {labels: {app: worker}}
        spec:
          containers: [{name: worker, image: "lab/worker:1", resources: {requests: {cpu: 100m}}}]
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {selector: {app: db}, ports: [{port: 6379}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
          - name: db
            image: "redis:8"
            args: [--appendonly, "yes"]
            volumeMounts: [{name: data, mountPath: /data}]
            resources: {requests: {cpu: 100m}}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  # A script answers an order, which is slow to simulate, so orders are rare.
  load:
  - {name: visitors, target: "http://192.168.10.240", rate: 10, from: outside}
  - {name: orders, target: "http://192.168.10.240/order", rate: 1, from: outside}
  picture: {show: [calls, overview]}
  steps:
  - say:
      en: |
        This shop was built with nothing to protect it. Visitors call `web`, which stores their orders in `db`, and `worker`
        packs them.

        Press `? x` to choose a failure. You will see what happens, what it costs, and what would have helped.

        You can also break something yourself:

            kubectl delete pod -l app=web
      zh-Hant: |
        這間商店建立時沒有任何保護。訪客呼叫 `web`，它把訂單存進 `db`，再由 `worker` 包裝。

        按 `? x` 選一種故障。你會看到發生了什麼、代價多大，以及哪些做法有幫助。

        你也可以自己動手弄壞它：

            kubectl delete pod -l app=web
      zh-Hans: |
        这家商店搭建时没有任何保护。访客调用 `web`，它把订单存入 `db`，再由 `worker` 打包。

        按 `? x` 选一种故障。你会看到发生了什么、代价多大，以及哪些做法有帮助。

        你也可以自己动手弄坏它：

            kubectl delete pod -l app=web
  solutions: []
