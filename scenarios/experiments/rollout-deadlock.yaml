apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: rollout-deadlock
  labels: {subject: pending, order: "13", lesson: surge}
spec:
  title: {en: Anti-affinity blocks a rollout, zh-Hant: 反親和性卡住滾動更新, zh-Hans: 反亲和性卡住滚动更新}
  summary:
    en: Each web Pod requires a node of its own, and every node is taken. Then a rollout starts.
    zh-Hant: 每個 web Pod 都要獨佔一個節點，而節點都被佔用了。這時滾動更新開始了。
    zh-Hans: 每个 web Pod 都要独占一个节点，而节点都被占用了。这时滚动更新开始了。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: ["kubectl set image deployment/web web=podlab/web:2"]
    expect: {requestsLost: 0}
    say:
      en: Anti-affinity forbids two web Pods on one node, and both nodes run one. A rollout to version 2 starts.
      zh-Hant: 反親和性禁止兩個 web Pod 在同一個節點上，而兩個節點都各有一個。現在開始更新到第 2 版。
      zh-Hans: 反亲和性禁止两个 web Pod 在同一个节点上，而两个节点都各有一个。现在开始更新到第 2 版。
    predict:
      ask: {en: "What happens to the first new Pod?", zh-Hant: 第一個新的 Pod 會怎樣？, zh-Hans: 第一个新的 Pod 会怎样？}
      options:
      - {en: It stays Pending, zh-Hant: 停在 Pending, zh-Hans: 停在 Pending}
      - {en: The API server rejects it, zh-Hant: 被 API server 拒絕, zh-Hans: 被 API server 拒绝}
      - {en: "It starts, and is then evicted", zh-Hant: 啟動後被驅逐, zh-Hans: 启动后被驱逐}
      answer: It stays Pending
      because:
        en: >-
          The scheduler enforces anti-affinity. This is a deadlock: the new Pod waits for a free node, and the old Pods
          wait for the new one to be ready.
        zh-Hant: 反親和性由排程器把關。雙方互相等待：新的 Pod 在等空出來的節點，舊的 Pod 在等新的就緒。
        zh-Hans: 反亲和性由调度器把关。双方互相等待：新的 Pod 在等空出来的节点，旧的 Pod 在等新的就绪。
  - {at: 13s, check: {deployment/web: {ready: 2, pending: 1, event: FailedScheduling}}}
  - at: 15s
    say:
      en: Get version 2 running in 2 Pods, and make sure that the next rollout does not get stuck.
      zh-Hant: 請讓 2 個 Pod 都換成第 2 版，並確保下一次滾動更新不會卡住。
      zh-Hans: 请让 2 个 Pod 都换成第 2 版，并确保下一次滚动更新不会卡住。
    goal:
      title: {en: web's rollouts finish, zh-Hant: web 的滾動更新能完成, zh-Hans: web 的滚动更新能完成}
      parts:
      - check:
          deployment/web:
            spec.template.spec.containers[0].image: podlab/web:2
            status.updatedReplicas: ">= 2"
            status.unavailableReplicas: absent
        met: {en: 2 Pods run version 2, zh-Hant: 2 個 Pod 執行第 2 版, zh-Hans: 2 个 Pod 运行第 2 版}
      - script: kubectl rollout restart deployment/web && kubectl rollout status deployment/web
        met: {en: The next rollout can finish, zh-Hant: 下一次更新也能完成, zh-Hans: 下一次更新也能完成}
        unmet: {en: The next rollout would get stuck., zh-Hant: 下一次滾動更新仍會卡住。, zh-Hans: 下一次滚动更新仍会卡住。}
    hints:
    - {en: A node becomes free only if an old Pod stops first., zh-Hant: 先停掉一個舊的 Pod，節點才會空出來。, zh-Hans: 先停掉一个旧的 Pod，节点才会空出来。}
    - en: Use `kubectl edit` to set `maxUnavailable` in the Deployment's `strategy` to 1.
      zh-Hant: 用 `kubectl edit` 把 Deployment 的 `strategy` 裡的 `maxUnavailable` 設為 1。
      zh-Hans: 用 `kubectl edit` 把 Deployment 的 `strategy` 里的 `maxUnavailable` 设为 1。
    solution:
    - kubectl patch deployment/web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
    expect: {requestsLost: 0, recovered: true}
  duration: 20s
  debrief:
    en: |
      - With required anti-affinity and a replica on every node, a rollout's extra Pod has nowhere to go.
      - The default `maxUnavailable` of 25% rounds down to 0 for up to three replicas. Set it to 1, or add a spare node.
    zh-Hant: |
      - 使用硬性的反親和性，而每個節點都已有副本時，滾動更新多建立的 Pod 就無處可去。
      - 副本不超過三個時，`maxUnavailable` 預設的 25% 會向下取整為 0。請把它設為 1，或多準備一個節點。
    zh-Hans: |
      - 使用硬性的反亲和性，而每个节点都已有副本时，滚动更新多创建的 Pod 就无处可去。
      - 副本不超过三个时，`maxUnavailable` 默认的 25% 会向下取整为 0。请把它设为 1，或多准备一个节点。
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {labelSelector: {matchLabels: {app: web}}, topologyKey: kubernetes.io/hostname}
      containers:
      - name: web
        image: podlab/web:1
        readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 3}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
