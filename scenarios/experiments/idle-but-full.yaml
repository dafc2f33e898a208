apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: idle-but-full
  labels: {subject: pending, order: "12", lesson: first-request}
spec:
  title: {en: Idle nodes are full, zh-Hant: 閒置的節點卻滿了, zh-Hans: 空闲的节点却满了}
  summary:
    en: >-
      A container sets only a CPU limit, which also becomes its request. The nodes are almost idle, yet a new Pod stays
      Pending.
    zh-Hant: 容器只設定了 CPU 限制，它也就成了資源請求。節點幾乎閒置，新的 Pod 卻停在 Pending。
    zh-Hans: 容器只设置了 CPU 限制，它也就成了资源请求。节点几乎空闲，新的 Pod 却停在 Pending。
  cluster: {nodes: 2, addons: [metrics-server]}
  timeline:
  - at: 5s
    run: ["kubectl get pod $(pod app=web) -o jsonpath='{..containers[0].resources}'"]
    say:
      en: >-
        web's manifest sets a limit of 3 CPUs, and no request. A limit caps usage, while a request reserves room on a
        node. Look at what Kubernetes filled in for a web Pod.
      zh-Hant: web 只設定了 3 個 CPU 的限制，沒有資源請求。限制是用量的上限，資源請求則是在節點上佔位。看看 Kubernetes 替 web 的 Pod 填了什麼。
      zh-Hans: web 只设置了 3 个 CPU 的限制，没有资源请求。限制是用量的上限，资源请求则是在节点上占位。看看 Kubernetes 替 web 的 Pod 填了什么。
  - at: 10s
    run: [kubectl scale deployment/web --replicas=3]
    say:
      en: >-
        A missing request defaults to the limit, so each Pod reserves 3 of its node's 4 CPUs. Now web is scaled to 3
        replicas on two nodes. Watch the third Pod stay Pending.
      zh-Hant: 沒寫資源請求時，它預設等於限制，所以每個 Pod 都佔了節點 4 個 CPU 中的 3 個。現在把 web 擴充到 3 個副本，但節點只有兩個。注意第三個 Pod 會停在 Pending。
      zh-Hans: 没写资源请求时，它默认等于限制，所以每个 Pod 都占了节点 4 个 CPU 中的 3 个。现在把 web 扩容到 3 个副本，但节点只有两个。注意第三个 Pod 会停在 Pending。
  - {at: 15s, check: {deployment/web: {ready: 2, pending: 1}}}
  - at: 20s
    run: [kubectl top node node-1]
    say:
      en: >-
        The scheduler reports `Insufficient cpu`. Are the nodes busy? `kubectl top` shows how much CPU one of them
        really uses.
      zh-Hant: 排程器回報 `Insufficient cpu`。節點真的很忙嗎？`kubectl top` 會顯示其中一個實際用了多少 CPU。
      zh-Hans: 调度器上报 `Insufficient cpu`。节点真的很忙吗？`kubectl top` 会显示其中一个实际用了多少 CPU。
  - at: 25s
    run: [kubectl set resources deployment/web --requests=cpu=100m]
    expect: {recovered: true}
    say:
      en: >-
        The nodes are almost idle, but the scheduler counts requests, not usage. The fix is an explicit request of 100m,
        a tenth of a CPU. The limit stays at 3, and all three Pods fit.
      zh-Hant: 節點幾乎閒置，但排程器看的是資源請求，不是用量。解法是明確請求 100m，也就是十分之一個 CPU。限制仍是 3，而三個 Pod 都放得下了。
      zh-Hans: 节点几乎空闲，但调度器看的是资源请求，不是用量。解法是明确请求 100m，也就是十分之一个 CPU。限制仍是 3，而三个 Pod 都放得下了。
  - {at: 35s, check: {deployment/web: {ready: 3, pending: 0}}}
  duration: 40s
  debrief:
    en: |
      - If a container sets a limit but no request, Kubernetes uses the limit as the request.
      - The scheduler counts requests, not usage, so idle nodes can be full. Set a request close to the real usage.
    zh-Hant: |
      - 容器設定了限制卻沒有資源請求時，Kubernetes 會把限制當成資源請求。
      - 排程器看的是資源請求，不是用量，所以閒置的節點也可能是滿的。請把資源請求設得接近實際用量。
    zh-Hans: |
      - 容器设置了限制却没有资源请求时，Kubernetes 会把限制当成资源请求。
      - 调度器看的是资源请求，不是用量，所以空闲的节点也可能是满的。请把资源请求设得接近实际用量。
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
      containers:
      - {name: web, image: "podlab/web:1", resources: {limits: {cpu: "3"}}}
