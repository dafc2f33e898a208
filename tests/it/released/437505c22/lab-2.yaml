apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: lab-2
spec:
  cluster:
    addons:
    - coredns
    - default-storage-class
    - metrics-server
    - metallb
    controlPlanes: 3
    kubeProxy:
      otherServices: 6000
    network:
      plugin: calico
    nodes:
    - images:
      - busybox:1.36
      - lab/web:1
      - lab/worker:1
      - redis:8
      - registry.k8s.io/coredns/coredns:v1.14.2
      kubelet:
        serverTLSBootstrap: true
      labels:
        hall/rack: "1"
        podlab.dev/coredns: "true"
        topology.kubernetes.io/zone: a
      name: node-1
    - images:
      - busybox:1.36
      - lab/web:1
      - lab/worker:1
      - redis:8
      - registry.k8s.io/coredns/coredns:v1.14.2
      kubelet:
        serverTLSBootstrap: true
      labels:
        hall/rack: "1"
        podlab.dev/coredns: "true"
        topology.kubernetes.io/zone: a
      name: node-2
    - images:
      - busybox:1.36
      - lab/web:1
      - lab/worker:1
      - redis:8
      - registry.k8s.io/coredns/coredns:v1.14.2
      kubelet:
        serverTLSBootstrap: true
      labels:
        hall/rack: "2"
        podlab.dev/coredns: "true"
        topology.kubernetes.io/zone: b
      name: node-3
    standInImages: true
  images:
  - about: The shop's pages. It takes two seconds to start, serves two requests at
      a time, and finishes those under way on SIGTERM. /order stores an order in db.
      /healthz/db asks the database, and /healthz does not.
    entrypoint:
    - /web
    extraTools:
    - /usr/local/bin/redis-cli
    files:
      /ask-db:
        mode: "755"
        text: |
          #!/bin/sh
          if timeout 1 redis-cli -e -h db ping >/dev/null 2>&1; then
            echo ok
          else
            printf 'Status: 503\ndb does not answer\n'
          fi
      /order:
        mode: "755"
        text: |
          #!/bin/sh
          if timeout 1 redis-cli -e -h db lpush orders book >/dev/null 2>&1; then
            echo "thank you for your order"
          else
            printf 'Status: 503\ndb has not stored the order\n'
          fi
    name: lab/web
    programs:
    - cpu:
        idle: 2m
        perRequest: 7ms
      listen:
      - after: 2s
        capacity: "2"
        port: "8080"
        queue: "4"
        routes:
        - body: ${run:/order}
          latency: 151ms
          path: /order
        - body: ${run:/ask-db}
          latency: 151ms
          path: /healthz/db
        - body: |
            ok
          latency: 151ms
          path: /healthz
        - body: |
            welcome to the shop
          latency: 151ms
          path: '*'
      log:
      - after: 2s
        text: listening on :8080
      memory:
        growTo: 64Mi
        over: 8s
        start: 16Mi
      path: /web
      signals:
        TERM:
          after: 50ms
          drain: true
          drainTimeout: 25s
          exit: 0
          lastLog:
          - closed
          log:
          - finishing open requests
    shell: ash
    size: 9000000
    tags:
    - "1"
    tools: busybox
  - about: Takes the waiting orders from db and packs them, which is a job of eight
      seconds. On SIGTERM it finishes the job in hand.
    entrypoint:
    - /worker
    extraTools:
    - /usr/local/bin/redis-cli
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
    name: lab/worker
    shell: ash
    size: 4200000
    tags:
    - "1"
    tools: busybox
  load:
  - from: outside
    name: visitors
    rate: 10
    target: http://192.168.10.240
  - from: outside
    name: orders
    rate: 1
    target: http://192.168.10.240/order
  manifests:
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata:
      name: shop
      namespace: metallb-system
    spec:
      addresses:
      - 192.168.10.240/32
  - apiVersion: metallb.io/v1beta1
    kind: L2Advertisement
    metadata:
      name: shop
      namespace: metallb-system
  - apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: shop
    spec:
      hard:
        pods: "8"
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - preference:
                  matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: In
                    values:
                    - a
                weight: 100
          containers:
          - image: lab/web:1
            name: web
            ports:
            - containerPort: 8080
            readinessProbe:
              periodSeconds: 2
              tcpSocket:
                port: 8080
            resources:
              requests:
                cpu: 100m
  - apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
      - port: 80
        targetPort: 8080
      selector:
        app: web
      type: LoadBalancer
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: worker
    spec:
      selector:
        matchLabels:
          app: worker
      template:
        metadata:
          labels:
            app: worker
        spec:
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - preference:
                  matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: In
                    values:
                    - b
                weight: 100
          containers:
          - image: lab/worker:1
            name: worker
            resources:
              requests:
                cpu: 100m
  - apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      ports:
      - port: 6379
      selector:
        app: db
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - preference:
                  matchExpressions:
                  - key: kubernetes.io/hostname
                    operator: In
                    values:
                    - node-1
                weight: 100
          containers:
          - args:
            - --appendonly
            - "yes"
            image: redis:8
            name: db
            resources:
              requests:
                cpu: 100m
            volumeMounts:
            - mountPath: /data
              name: data
      volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          accessModes:
          - ReadWriteOnce
          resources:
            requests:
              storage: 1Gi
  minutes: 10
  picture:
    show:
    - calls
    - overview
  settle: 20s
  timeline:
  - at: 41.55s
    break: sigterm
    target: pod/web-7656f55fd7-v6vhx
  - at: 56.07s
    run:
    - kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"lifecycle":{"preStop":{"exec":null,"httpGet":null,"sleep":{"seconds":10}}},"name":"web"}]}}}}'
      && kubectl rollout status deployment/web --timeout=5m && for _ in $(seq 60);
      do sleep 3; [ -n "$(kubectl get pods -o jsonpath='{.items[?(@.metadata.deletionTimestamp)].metadata.name}')"
      ] || break; done && sleep 5
  - at: 1m15.07s
    break: sigterm
    target: deployment/web
  - at: 2m7.851s
    break: crash
    target: deployment/web
  - at: 2m14.57s
    run:
    - kubectl scale deployment/web --replicas=3
  - at: 2m18.489s
    run:
    - kubectl create configmap typed
