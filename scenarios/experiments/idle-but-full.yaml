apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: idle-but-full
  labels: {subject: pending, order: "12", lesson: first-request}
spec:
  title: {en: Idle nodes are full, zh-Hant: 閒置的節點卻滿了, zh-Hans: 空闲的节点却满了}
  summary:
    en: web sets only a CPU limit, and uses almost no CPU. Then it is scaled to three replicas on two nodes.
    zh-Hant: web 只設定了 CPU 限制，而且幾乎不用 CPU。接著它要在兩個節點上擴充到三個副本。
    zh-Hans: web 只设置了 CPU 限制，而且几乎不用 CPU。接着它要在两个节点上扩容到三个副本。
  cluster: {nodes: 2, addons: [metrics-server]}
  timeline:
  - at: 5s
    run: ["kubectl get pod $(pod app=web) -o jsonpath='{..containers[0].resources}'"]
    say:
      en: A limit caps usage, and a request reserves room on a node. web sets a limit of 3 CPUs, and no request.
      zh-Hant: 限制是用量的上限，資源請求則是在節點上佔位。web 只設定了 3 個 CPU 的限制，沒有資源請求。
      zh-Hans: 限制是用量的上限，资源请求则是在节点上占位。web 只设置了 3 个 CPU 的限制，没有资源请求。
    predict:
      ask: {en: "How much CPU does its Pod request?", zh-Hant: 它的 Pod 請求多少 CPU？, zh-Hans: 它的 Pod 请求多少 CPU？}
      options:
      - {en: None, zh-Hant: 完全不請求, zh-Hans: 完全不请求}
      - {en: 3 CPUs, zh-Hant: 3 個 CPU, zh-Hans: 3 个 CPU}
      - {en: As much as it uses, zh-Hant: 用多少就請求多少, zh-Hans: 用多少就请求多少}
      answer: 3 CPUs
      because:
        en: A missing request defaults to the limit. Each web Pod reserves 3 of its node's 4 CPUs, however little it uses.
        zh-Hant: 沒寫資源請求時，它預設等於限制。不管用得多少，每個 web Pod 都佔了節點 4 個 CPU 中的 3 個。
        zh-Hans: 没写资源请求时，它默认等于限制。不管用得多少，每个 web Pod 都占了节点 4 个 CPU 中的 3 个。
  - at: 10s
    run: [kubectl scale deployment/web --replicas=3]
    expect: {recovered: true}
    say:
      en: Now web is scaled to 3 replicas on two nodes. Watch the third Pod stay Pending.
      zh-Hant: 現在把 web 擴充到 3 個副本，但節點只有兩個。注意第三個 Pod 會停在 Pending。
      zh-Hans: 现在把 web 扩容到 3 个副本，但节点只有两个。注意第三个 Pod 会停在 Pending。
  - {at: 15s, check: {deployment/web: {ready: 2, pending: 1, event: FailedScheduling}}}
  - at: 20s
    run: [kubectl top node node-1]
    say:
      en: The scheduler reports `Insufficient cpu`. Are the nodes busy? `kubectl top` shows how much CPU one of them really uses.
      zh-Hant: 排程器回報 `Insufficient cpu`。節點真的很忙嗎？`kubectl top` 會顯示其中一個實際用了多少 CPU。
      zh-Hans: 调度器上报 `Insufficient cpu`。节点真的很忙吗？`kubectl top` 会显示其中一个实际用了多少 CPU。
  - at: 25s
    say:
      en: The nodes are almost idle, but the scheduler counts requests, not usage. Make all three web Pods fit.
      zh-Hant: 節點幾乎閒置，但排程器看的是資源請求，不是用量。請讓三個 web Pod 都放得下。
      zh-Hans: 节点几乎空闲，但调度器看的是资源请求，不是用量。请让三个 web Pod 都放得下。
    goal:
      title: {en: 3 web Pods are ready, zh-Hant: 3 個 web Pod 都已就緒, zh-Hans: 3 个 web Pod 都已就绪}
      check: {deployment/web: {ready: ">= 3", pending: 0}}
    hints:
    - en: "`kubectl describe node node-1` shows how much CPU is reserved."
      zh-Hant: "`kubectl describe node node-1` 會顯示被佔用的 CPU。"
      zh-Hans: "`kubectl describe node node-1` 会显示被占用的 CPU。"
    - en: Set a small CPU request, such as 100m, with `kubectl set resources`.
      zh-Hant: 用 `kubectl set resources` 設定較小的 CPU 請求，例如 100m。
      zh-Hans: 用 `kubectl set resources` 设置较小的 CPU 请求，例如 100m。
    solution: [kubectl set resources deployment/web --requests=cpu=100m]
  duration: 30s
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
