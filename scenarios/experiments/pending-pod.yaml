apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: pending-pod
  labels: {subject: pending, order: "11", lesson: pending-cpu}
spec:
  title: {en: A Pod stays Pending, zh-Hant: Pod 停在 Pending, zh-Hans: Pod 停在 Pending}
  summary:
    en: "Two new versions of web ask for something that no node has: first a label, then 5 CPUs."
    zh-Hant: web 的兩個新版本都要求節點沒有的東西：先是一個標籤，然後是 5 個 CPU。
    zh-Hans: web 的两个新版本都要求节点没有的东西：先是一个标签，然后是 5 个 CPU。
  cluster: {nodes: 2}
  timeline:
  - at: 10s
    break: pending-selector
    target: web
    for: 15s
    expect: {requestsLost: 0}
    say:
      en: A new version of web requires the node label `disk=nvme`, which no node has. It is rolled back after 15s.
      zh-Hant: 新版的 web 要求節點有 `disk=nvme` 標籤，但沒有任何節點有。15 秒後會回滾。
      zh-Hans: 新版的 web 要求节点有 `disk=nvme` 标签，但没有任何节点有。15 秒后会回滚。
    predict:
      ask: {en: "How many requests will fail?", zh-Hant: 會有多少請求失敗？, zh-Hans: 会有多少请求失败？}
      options:
      - {en: All of them, zh-Hant: 全部, zh-Hans: 全部}
      - {en: About half, zh-Hant: 大約一半, zh-Hans: 大约一半}
      - {en: None, zh-Hant: 一個也沒有, zh-Hans: 一个也没有}
      answer: None
      because:
        en: >-
          The new Pod stayed Pending, but both old Pods kept serving. By default, a rollout may make 25% of the replicas
          unavailable, which rounds down to 0 for up to three replicas.
        zh-Hant: 新的 Pod 停在 Pending，但兩個舊的 Pod 仍繼續服務。滾動更新預設允許 25% 的副本無法使用，副本不超過三個時會向下取整為 0。
        zh-Hans: 新的 Pod 停在 Pending，但两个旧的 Pod 仍继续服务。滚动更新默认允许 25% 的副本不可用，副本不超过三个时会向下取整为 0。
  - at: 35s
    break: pending
    target: web
    expect: {requestsLost: 0, recovered: true}
    say:
      en: The next version requests 5 CPUs, but each node has only 4. Watch for another Pending Pod.
      zh-Hant: 下一版請求 5 個 CPU，但每個節點只有 4 個。注意又會有一個 Pod 停在 Pending。
      zh-Hans: 下一版请求 5 个 CPU，但每个节点只有 4 个。注意又会有一个 Pod 停在 Pending。
  - at: 45s
    addNodes: 1
    say:
      en: A third node with 4 CPUs joins, so the nodes have 12 CPUs in total.
      zh-Hant: 第三個節點加入，它也有 4 個 CPU，所以節點合計有 12 個 CPU。
      zh-Hans: 第三个节点加入，它也有 4 个 CPU，所以节点合计有 12 个 CPU。
    predict:
      ask: {en: "Will the Pending Pod start?", zh-Hant: Pending 的 Pod 會啟動嗎？, zh-Hans: Pending 的 Pod 会启动吗？}
      options:
      - {en: "Yes, on the empty node", zh-Hant: 會，在空的節點上, zh-Hans: 会，在空的节点上}
      - {en: "No, it stays Pending", zh-Hant: 不會，仍停在 Pending, zh-Hans: 不会，仍停在 Pending}
      answer: No, it stays Pending
      because:
        en: A Pod's whole request must fit on a single node, so more small nodes do not help.
        zh-Hant: Pod 的資源請求必須整個放得進單一節點，所以再多的小節點也沒用。
        zh-Hans: Pod 的资源请求必须整个放得进单个节点，所以再多的小节点也没用。
  - {at: 55s, check: {deployment/web: {ready: 2, pending: 1, event: FailedScheduling}}}
  - at: 57s
    say:
      en: web really needs less than 1 CPU. Get it to at least 2 ready Pods, with none Pending.
      zh-Hant: web 其實用不到 1 個 CPU。請讓它至少有 2 個就緒的 Pod，而且沒有 Pod 停在 Pending。
      zh-Hans: web 其实用不到 1 个 CPU。请让它至少有 2 个就绪的 Pod，而且没有 Pod 停在 Pending。
    goal:
      title: {en: No web Pod is Pending, zh-Hant: 沒有 web Pod 停在 Pending, zh-Hans: 没有 web Pod 停在 Pending}
      check: {deployment/web: {ready: ">= 2", pending: 0, status.updatedReplicas: ">= 2", status.unavailableReplicas: absent}}
    hints:
    - {en: Read the Events in `kubectl describe pods`., zh-Hant: 看看 `kubectl describe pods` 裡的事件。, zh-Hans: 看看 `kubectl describe pods` 里的事件。}
    - en: Lower the CPU request with `kubectl set resources`, or roll back.
      zh-Hant: 用 `kubectl set resources` 調低 CPU 請求，或是回滾。
      zh-Hans: 用 `kubectl set resources` 调低 CPU 请求，或者回滚。
    solution: [kubectl set resources deployment/web --requests=cpu=500m]
  duration: 1m7s
  debrief:
    en: |
      - A Pod stays Pending while no node has the labels or the unreserved CPU that it requires. `kubectl describe pod` shows why.
      - Correct the Pod's requirements, or add a node that meets them. The scheduler retries by itself.
      - Here a Pending Pod blocks the rollout, but no request fails: the old Pods keep serving.
    zh-Hant: |
      - 沒有節點具備所需的標籤或足夠的剩餘 CPU 時，Pod 就停在 Pending。`kubectl describe pod` 會顯示原因。
      - 修正 Pod 的要求，或加入符合要求的節點。排程器會自動重試。
      - 這裡 Pending 的 Pod 卡住了滾動更新，但沒有請求失敗：舊的 Pod 仍繼續服務。
    zh-Hans: |
      - 没有节点具备所需的标签或足够的剩余 CPU 时，Pod 就停在 Pending。`kubectl describe pod` 会显示原因。
      - 修正 Pod 的要求，或加入符合要求的节点。调度器会自动重试。
      - 这里 Pending 的 Pod 卡住了滚动更新，但没有请求失败：旧的 Pod 仍继续服务。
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
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}], lifecycle: {preStop: {sleep: {seconds: 5}}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
