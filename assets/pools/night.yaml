# The incidents of on-call nights; src/learning/scenario/draw/night.rs gives one to each team. The first defines what all of them share.
base:
  title:
    en: On-call night ${number}
    zh-Hant: 值班之夜 ${number}
    zh-Hans: 值班之夜 ${number}
  summary:
    en: Three applications, three faults, no story. The pager tells you that customers get errors. Find out why, and stop it.
    zh-Hant: 三個應用程式、三個故障、沒有故事。呼叫器只告訴你顧客正收到錯誤。找出原因，並且止血。
    zh-Hans: 三个应用程序、三个故障、没有故事。告警只告诉你顾客正收到错误。找出原因，并且止血。
  debrief:
    en: You can now look back through the night with `? [` and ask why with `? w`.
    zh-Hant: 現在可以用 `? [` 回顧這一夜，用 `? w` 問為什麼。
    zh-Hans: 现在可以用 `? [` 回顾这一夜，用 `? w` 问为什么。
  minutes: 30
  assessment: {kind: onCall, timeLimit: 30m, passMark: 100}
  cluster: {controlPlanes: 1, nodes: [], network: {plugin: flannel}, addons: [default-storage-class]}
  settle: 45s
  manifests: []
  load: []
  timeline: []
  steps: []
  solutions: [{name: all, run: []}]
tasks:

- name: host-port
  review: [pending-cpu]
  cause:
    en: A new DaemonSet with a higher priority took host port 9100 on every node. `web` asked for the same port without needing it.
    zh-Hant: 一個優先權較高的新 DaemonSet 佔用了每個節點的主機連接埠 9100。`web` 也要求同一個連接埠，但其實用不到。
    zh-Hans: 一个优先级较高的新 DaemonSet 占用了每个节点的主机端口 9100。`web` 也要求同一个端口，但其实用不到。
  say: &page
    en: Customers of `http://web.${team}` are getting errors. The application runs in the namespace `${team}`.
    zh-Hant: '`http://web.${team}` 的顧客正收到錯誤。應用程式在命名空間 `${team}` 中執行。'
    zh-Hans: '`http://web.${team}` 的顾客正收到错误。应用程序在命名空间 `${team}` 中运行。'
  goal: &goal
    title:
      en: '${team}: requests fail'
      zh-Hant: ${team}：請求失敗
      zh-Hans: ${team}：请求失败
    parts:
    - expr: load('${team}').totalSince(5) > 0 && load('${team}').lostSince(5) == 0
      unmet:
        en: Requests have failed in the last 5 seconds.
        zh-Hant: 最近 5 秒內還有請求失敗。
        zh-Hans: 最近 5 秒内还有请求失败。
    hold: 10s
  # flannel's agent takes one of the five Pod slots.
  nodes: &nodes [{name: '${team}', count: 2, labels: {team: '${team}'}, allocatable: {cpu: '2', memory: 4Gi, pods: '5'}}]
  load: &customers [{name: '${team}', target: 'http://web.${team}', rate: 20, oneByOne: 2, node: '${team}-1'}]
  manifests:
  - &namespace {apiVersion: v1, kind: Namespace, metadata: {name: '${team}'}}
  - &service
    apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: '${team}'}
    spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: '${team}-agents'}, value: 1000}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 2
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {team: '${team}'}
          containers: [{name: web, image: 'podlab/web:1', ports: [{containerPort: 8080, hostPort: 9100}]}]
  timeline:
  - at: 0s
    apply:
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: exporter, namespace: '${team}'}
      spec:
        selector: {matchLabels: {app: exporter}}
        template:
          metadata: {labels: {app: exporter}}
          spec:
            nodeSelector: {team: '${team}'}
            priorityClassName: ${team}-agents
            containers: [{name: exporter, image: 'podlab/idle:1', ports: [{containerPort: 9100, hostPort: 9100}]}]
  solution:
  - kubectl -n ${team} patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/ports"}]'

- name: too-many-pods
  review: [who-dies-first]
  cause:
    en: 'A load test with a higher priority filled every Pod slot of the nodes. CPU and memory were free: the number of Pods is a resource too.'
    zh-Hant: 一個優先權較高的壓力測試佔滿了節點的所有 Pod 名額。CPU 和記憶體都還空著：Pod 數量也是一種資源。
    zh-Hans: 一个优先级较高的压力测试占满了节点的所有 Pod 名额。CPU 和内存都还空着：Pod 数量也是一种资源。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: '${team}-agents'}, value: 1000}
  - &web
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 2
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {nodeSelector: {team: '${team}'}, containers: [{name: web, image: 'podlab/web:1'}]}
  timeline:
  - at: 0s
    apply:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: load-test, namespace: '${team}'}
      spec:
        replicas: 8
        selector: {matchLabels: {app: load-test}}
        template:
          metadata: {labels: {app: load-test}}
          spec:
            nodeSelector: {team: '${team}'}
            priorityClassName: ${team}-agents
            containers: [{name: load-test, image: 'podlab/idle:1'}]
  solution: ['kubectl -n ${team} scale deployment load-test --replicas=0']

- name: scheduler-name
  review: [message-trace]
  cause:
    en: A release named a scheduler that does not exist. A Pending Pod without any event means that no scheduler has looked at it.
    zh-Hant: 某次發布指定了一個不存在的排程器。Pending 的 Pod 完全沒有事件，表示沒有任何排程器看過它。
    zh-Hans: 某次发布指定了一个不存在的调度器。Pending 的 Pod 完全没有事件，表示没有任何调度器看过它。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - *web
  timeline:
  - at: 0s
    run:
    - kubectl -n ${team} patch deployment web -p '{"spec":{"template":{"spec":{"schedulerName":"default-schedular"}}}}'
  solution: ['kubectl -n ${team} rollout undo deployment/web']

- name: service-link
  review: [service]
  cause:
    en: Somebody created a Service named `cache`. From then on new Pods got `CACHE_PORT=tcp://…`, which the application read as its own setting.
    zh-Hant: 有人建立了名為 `cache` 的 Service。從那之後新的 Pod 都會拿到 `CACHE_PORT=tcp://…`，而應用程式把它當成了自己的設定。
    zh-Hans: 有人创建了名为 `cache` 的 Service。从那之后新的 Pod 都会拿到 `CACHE_PORT=tcp://…`，而应用程序把它当成了自己的设置。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 2
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {team: '${team}'}
          containers:
          - name: web
            image: podlab/web:1
            command: [sh, -c, 'case ${CACHE_PORT:-6379} in *[!0-9]*) echo "invalid port: $CACHE_PORT"; exit 1;; esac; exec /web']
  timeline:
  - at: 0s
    apply:
    - apiVersion: v1
      kind: Service
      metadata: {name: cache, namespace: '${team}'}
      spec: {selector: {app: cache}, ports: [{port: 6379, targetPort: 6379}]}
  - {at: 2s, run: ['kubectl -n ${team} delete pods -l app=web --wait=false']}
  solution: ['kubectl -n ${team} patch deployment web -p ''{"spec":{"template":{"spec":{"enableServiceLinks":false}}}}''']

- name: shared-config
  review: [config]
  cause:
    en: The ConfigMap was edited so that the server listens on 127.0.0.1 only. The Pods were Running and ready, since no probe asked from outside.
    zh-Hant: ConfigMap 被改成讓伺服器只監聽 127.0.0.1。因為沒有探測從外面檢查，Pod 仍然是 Running 且就緒。
    zh-Hans: ConfigMap 被改成让服务器只监听 127.0.0.1。因为没有探针从外面检查，Pod 仍然是 Running 且就绪。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: web, namespace: '${team}'}
    data: {BIND: 0.0.0.0, PORT: '8080'}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 2
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {team: '${team}'}
          containers: [{name: web, image: 'podlab/web:1', envFrom: [{configMapRef: {name: web}}]}]
  timeline:
  - {at: 0s, run: ['kubectl -n ${team} patch configmap web -p ''{"data":{"BIND":"127.0.0.1"}}''']}
  - {at: 2s, run: ['kubectl -n ${team} rollout restart deployment/web']}
  solution:
  - kubectl -n ${team} patch configmap web -p '{"data":{"BIND":"0.0.0.0"}}'
  - kubectl -n ${team} rollout restart deployment/web

- name: init-container
  review: [sidecar]
  cause:
    en: A clean-up deleted the Service `db`. The running Pods did not notice, but the init container of every new one waited for it.
    zh-Hant: 一次清理刪掉了 Service `db`。執行中的 Pod 沒有察覺，但每個新 Pod 的 init 容器都在等它。
    zh-Hans: 一次清理删掉了 Service `db`。运行中的 Pod 没有察觉，但每个新 Pod 的 init 容器都在等它。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db, namespace: '${team}'}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {nodeSelector: {team: '${team}'}, containers: [{name: db, image: 'podlab/web:1'}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db, namespace: '${team}'}
    spec: {selector: {app: db}, ports: [{port: 8080, targetPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 2
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {team: '${team}'}
          initContainers:
          - name: wait
            image: podlab/web:1
            command: [sh, -c, 'until wget -q -T 2 -O /dev/null http://db:8080; do echo "waiting for db:8080"; sleep 2; done']
          containers: [{name: web, image: 'podlab/web:1'}]
  timeline:
  - {at: 0s, run: ['kubectl -n ${team} delete service db']}
  - {at: 3s, run: ['kubectl -n ${team} delete pods -l app=web --wait=false']}
  solution: ['kubectl -n ${team} expose deployment db --port=8080']

- name: probe-timeout
  review: [health-check]
  cause:
    en: A release pointed the readiness probe at a page that takes two seconds. The probe waits for one, so no Pod became ready.
    zh-Hant: 某次發布把就緒探測指向一個要花兩秒的頁面。探測只等一秒，所以沒有任何 Pod 就緒。
    zh-Hans: 某次发布把就绪探针指向一个要花两秒的页面。探针只等一秒，所以没有任何 Pod 就绪。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - *web
  timeline:
  - at: 0s
    run:
    - kubectl -n ${team} patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"/slow?for=2s","port":8080}}}]}}}}'
  solution: ['kubectl -n ${team} rollout undo deployment/web']

- name: network-plugin
  review: [message-trace]
  cause:
    en: Both nodes lost flannel's `subnet.env`, so new Pods got no sandbox. Its agent writes that file when it starts.
    zh-Hant: 兩個節點上 flannel 的 `subnet.env` 都不見了，所以新的 Pod 建立不了沙箱。flannel 的 agent 啟動時會寫入這個檔案。
    zh-Hans: 两个节点上 flannel 的 `subnet.env` 都不见了，所以新的 Pod 创建不了沙箱。flannel 的 agent 启动时会写入这个文件。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - *web
  timeline:
  - {at: 0s, fault: {kind: BreakNetworkPlugin, node: '${team}-1'}}
  - {at: 0s, fault: {kind: BreakNetworkPlugin, node: '${team}-2'}}
  - {at: 2s, run: ['kubectl -n ${team} delete pods -l app=web --wait=false']}
  solution: ['kubectl -n kube-flannel delete pods -l app=flannel']

- name: stale-proxy
  review: [nothing-answers]
  cause:
    en: kube-proxy stopped on the node where the requests come in. Its rules stayed, and pointed to Pods that a restart had replaced.
    zh-Hant: 請求進入的那個節點上，kube-proxy 停了。它的規則還在，卻指向早已因重啟而被換掉的 Pod。
    zh-Hans: 请求进入的那个节点上，kube-proxy 停了。它的规则还在，却指向早已因重启而被换掉的 Pod。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - *web
  timeline:
  - {at: 0s, fault: {kind: StopComponent, component: kube-proxy, node: '${team}-1'}}
  - {at: 2s, run: ['kubectl -n ${team} rollout restart deployment/web']}
  solution: ['ssh ${team}-1 systemctl start kube-proxy']

- name: rotated-secret
  review: [config]
  cause:
    en: 'The password was rotated and the database restarted. `web` still had the old one: a container reads its environment only when it starts.'
    zh-Hant: 密碼輪換後資料庫重啟了。`web` 手上仍是舊密碼：容器只在啟動時讀取環境變數。
    zh-Hans: 密码轮换后数据库重启了。`web` 手上仍是旧密码：容器只在启动时读取环境变量。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - apiVersion: v1
    kind: Secret
    metadata: {name: db, namespace: '${team}'}
    stringData: {password: autumn}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db, namespace: '${team}'}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          nodeSelector: {team: '${team}'}
          containers:
          - name: db
            image: podlab/web:1
            env: [{name: TEXT, valueFrom: {secretKeyRef: {name: db, key: password}}}]
  - apiVersion: v1
    kind: Service
    metadata: {name: db, namespace: '${team}'}
    spec: {selector: {app: db}, ports: [{port: 8080, targetPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 2
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {team: '${team}'}
          containers:
          - name: web
            image: podlab/web:1
            env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
            readinessProbe:
              exec:
                command: [sh, -c, '[ "$(wget -qO- db:8080)" = "$PASSWORD" ] || { echo "db: password authentication failed"; exit 1; }']
              periodSeconds: 4
              failureThreshold: 2
  timeline:
  - {at: 0s, run: ['kubectl -n ${team} patch secret db -p ''{"stringData":{"password":"winter"}}''']}
  - {at: 1s, run: ['kubectl -n ${team} rollout restart deployment/db']}
  solution: ['kubectl -n ${team} rollout restart deployment/web']

- name: deleted-claim
  review: [claims]
  cause:
    en: Somebody deleted the claim. Its finalizer kept it as long as the Pod ran, and it vanished with the next restart.
    zh-Hant: 有人刪除了 PVC。Pod 還在執行時 finalizer 保住了它，下一次重啟時它就消失了。
    zh-Hans: 有人删除了 PVC。Pod 还在运行时 finalizer 保住了它，下一次重启时它就消失了。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: thumbnails, namespace: '${team}'}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: '${team}'}
    spec:
      replicas: 1
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {team: '${team}'}
          volumes: [{name: data, persistentVolumeClaim: {claimName: thumbnails}}]
          containers: [{name: web, image: 'podlab/web:1', volumeMounts: [{name: data, mountPath: /data}]}]
  timeline:
  - {at: 0s, run: ['kubectl -n ${team} delete pvc thumbnails --wait=false']}
  - {at: 3s, run: ['kubectl -n ${team} rollout restart deployment/web']}
  solution:
  - |-
    kubectl -n ${team} apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: thumbnails}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
    EOF

- name: foreign-webhook
  review: [webhook-lockout]
  cause:
    en: Another team installed an admission webhook whose server does not exist. It refused every new Pod; only the ReplicaSet's events said so.
    zh-Hant: 另一個團隊安裝了一個准入 webhook，但它的伺服器並不存在。它拒絕了每個新的 Pod，而只有 ReplicaSet 的事件提到這件事。
    zh-Hans: 另一个团队安装了一个准入 webhook，但它的服务器并不存在。它拒绝了每个新的 Pod，而只有 ReplicaSet 的事件提到这件事。
  say: *page
  goal: *goal
  nodes: *nodes
  load: *customers
  manifests:
  - *namespace
  - *service
  - *web
  timeline:
  - at: 0s
    apply:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: image-policy}
      webhooks:
      - name: images.policy.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        clientConfig: {service: {namespace: default, name: image-policy}}
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: '${team}'}}
        rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  - {at: 2s, run: ['kubectl -n ${team} delete pods -l app=web --wait=false']}
  solution: [kubectl delete validatingwebhookconfiguration image-policy, 'kubectl -n ${team} rollout restart deployment/web']

# A generated incident adds its files, its timeline, its cause and its solution to this.
release:
  name: release
  review: [nothing-answers]
  say:
    en: Customers of `http://web.${team}` are getting errors. The application runs in the namespace `${team}`, and is deployed from the folder `~/${team}`.
    zh-Hant: '`http://web.${team}` 的顧客正收到錯誤。應用程式在命名空間 `${team}` 中執行，是從資料夾 `~/${team}` 部署的。'
    zh-Hans: '`http://web.${team}` 的顾客正收到错误。应用程序在命名空间 `${team}` 中运行，是从文件夹 `~/${team}` 部署的。'
  goal: *goal
  nodes: [{name: '${team}', count: 2, labels: {team: '${team}'}, allocatable: {cpu: '2', memory: 4Gi}}]
  load: *customers
