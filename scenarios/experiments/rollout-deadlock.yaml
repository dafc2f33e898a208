apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: rollout-deadlock
  labels: {subject: pending, order: "13", lesson: surge}
spec:
  title: {en: Anti-affinity blocks a rollout, zh-Hant: 反親和性卡住滾動更新, zh-Hans: 反亲和性卡住滚动更新}
  summary:
    en: >-
      Each web Pod requires a node of its own, and every node is taken. A rollout gets stuck until an old Pod may stop
      first.
    zh-Hant: 每個 web Pod 都要獨佔一個節點，而節點都被佔用了。滾動更新因此卡住，直到允許先停掉一個舊的 Pod。
    zh-Hans: 每个 web Pod 都要独占一个节点，而节点都被占用了。滚动更新因此卡住，直到允许先停掉一个旧的 Pod。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: ["kubectl set image deployment/web web=podlab/web:2"]
    expect: {requestsLost: 0}
    say:
      en: >-
        An anti-affinity rule forbids two web Pods on one node, and both nodes already run one. A rollout to version 2
        starts by creating a third Pod. Where can it go?
      zh-Hant: 反親和性規則禁止兩個 web Pod 在同一個節點上，而兩個節點都已經各有一個。更新到第 2 版時，會先建立第三個 Pod。它能去哪裡？
      zh-Hans: 反亲和性规则禁止两个 web Pod 在同一个节点上，而两个节点都已经各有一个。更新到第 2 版时，会先创建第三个 Pod。它能去哪里？
  - {at: 18s, check: {deployment/web: {ready: 2, pending: 1}}}
  - at: 20s
    run:
    - >-
      kubectl patch deployment/web
      -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        This is a deadlock: the new Pod waits for a free node, and the old Pods wait for the new one to be ready.
        `maxUnavailable: 1` lets an old Pod stop first. Watch the nodes switch one at a time.
      zh-Hant: "雙方互相等待：新的 Pod 在等空出來的節點，舊的 Pod 在等新的就緒。`maxUnavailable: 1` 允許先停掉一個舊的 Pod。注意兩個節點會依序換成新版。"
      zh-Hans: "双方互相等待：新的 Pod 在等空出来的节点，旧的 Pod 在等新的就绪。`maxUnavailable: 1` 允许先停掉一个旧的 Pod。注意两个节点会依次换成新版。"
  - {at: 40s, check: {deployment/web: {ready: 2, pending: 0, status.updatedReplicas: 2}}}
  duration: 45s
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
