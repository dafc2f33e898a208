# harden.yaml gets everything from `cluster` to `steps`, but with a naive shop: without the lines that end in
# "# lab only", and with those that begin with "# harden only:".
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: lab, labels: {track: sandbox, level: "1"}}
spec:
  title:
    en: The lab
    zh-Hant: 實驗室
    zh-Hans: 实验室
  summary:
    en: Break a small online shop and see how Kubernetes responds. Then repair it, and compare the fixes.
    zh-Hant: 弄壞一間小型網路商店，看看 Kubernetes 如何反應。接著修復它，並比較各種解法。
    zh-Hans: 弄坏一家小型网店，看看 Kubernetes 如何应对。然后修复它，并比较各种解决办法。
  minutes: 10
  cluster:
    controlPlanes: 3
    nodes:
    - name: node-1
      labels: &first-rack
        topology.kubernetes.io/zone: a
        hall/rack: "1"
        podlab.dev/coredns: "true"  # lab only
      images: &images
      - busybox:1.36
      - lab/web:1
      - lab/worker:1
      - redis:8
      - registry.k8s.io/coredns/coredns:v1.14.2  # lab only
      kubelet: &kubelet {serverTLSBootstrap: true}
    - {name: node-2, labels: *first-rack, images: *images, kubelet: *kubelet}
    - name: node-3
      labels:
        topology.kubernetes.io/zone: b
        hall/rack: "2"
        podlab.dev/coredns: "true"  # lab only
      images: *images
      kubelet: *kubelet
    network: {plugin: calico}
    addons: [coredns, default-storage-class, metrics-server, metallb]
    standInImages: true
    # As in a large cluster, kube-proxy needs about 1.5s to drop an endpoint, so SIGTERM always fails requests.  # lab only
    kubeProxy: {otherServices: 6000}  # lab only
  settle: 20s
  images:
  - name: lab/web
    about: >-
      The shop's pages. It takes two seconds to start, serves two requests at a time, and finishes those under way on SIGTERM.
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
        - path: /order
          body: "${run:/order}"
          # One Pod can serve the usual traffic, but two cannot serve a traffic spike.  # lab only
          latency: &latency 151ms  # lab only
          # harden only: latency: &latency 101ms
        - {path: /healthz/db, body: "${run:/ask-db}", latency: *latency}
        - {path: /healthz, body: "ok\n", latency: *latency}
        - {path: "*", body: "welcome to the shop\n", latency: *latency}
      memory: {start: 16Mi, growTo: 64Mi, over: 8s}
      cpu: {idle: 2m, perRequest: 7ms}  # lab only
      # harden only: cpu: {idle: 2m, perRequest: 4ms}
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
      replicas: 2  # lab only
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          # Both replicas share a zone and a rack, which is the weak point that zone-down and rack-down show.  # lab only
          affinity:  # lab only
            nodeAffinity:  # lab only
              preferredDuringSchedulingIgnoredDuringExecution:  # lab only
              - weight: 100  # lab only
                preference: {matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}  # lab only
          containers:
          - name: web
            image: "lab/web:1"
            ports: [{containerPort: 8080}]
            resources: {requests: {cpu: 100m}}
            readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}  # lab only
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
          # A failure of node-2 then hits one web Pod and no other workload.  # lab only
          affinity:  # lab only
            nodeAffinity:  # lab only
              preferredDuringSchedulingIgnoredDuringExecution:  # lab only
              - weight: 100  # lab only
                preference: {matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}  # lab only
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
          # A disk stays in its zone, and only zone a has a second node to which db could move.  # lab only
          affinity:  # lab only
            nodeAffinity:  # lab only
              preferredDuringSchedulingIgnoredDuringExecution:  # lab only
              - weight: 100  # lab only
                preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}  # lab only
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
        This cluster runs a small online shop: `web` serves visitors and stores their orders in `db`, and `worker` packs them.
        Break any part of it and see what happens to the requests. Then repair it, or apply a fix and try the same failure again.
      zh-Hant: |
        這個叢集執行一間小型網路商店：`web` 服務訪客並把訂單存進 `db`，再由 `worker` 包裝。
        弄壞其中任何一部分，看看請求會受到什麼影響。接著修復它，或套用一種解法後再試一次同樣的故障。
      zh-Hans: |
        这个集群运行着一家小型网店：`web` 服务访客并把订单存入 `db`，再由 `worker` 打包。
        弄坏其中任何一部分，看看请求会受到什么影响。然后修复它，或应用一种解决办法后再试一次同样的故障。
  solutions: []
