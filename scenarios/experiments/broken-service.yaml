apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: broken-service
  labels: {subject: services, order: "31", lesson: nothing-answers}
spec:
  title: {en: A Service cannot reach its Pods, zh-Hant: Service 通不到 Pod, zh-Hans: Service 连不到 Pod}
  summary:
    en: "Both web Pods are healthy, but their Service gets two typos: first in its selector, then in its port."
    zh-Hant: 兩個 web Pod 都很健康，它們的 Service 卻打錯了兩次：先是選擇器，然後是連接埠。
    zh-Hans: 两个 web Pod 都很健康，它们的 Service 却打错了两次：先是选择器，然后是端口。
  cluster: {nodes: 2}
  load: [{name: web, target: "http://web.default", rate: 10}]
  timeline:
  - at: 10s
    break: no-endpoints
    target: web
    for: 20s
    expect: {secondsWithoutPod: 0, requestsLost: ">= 100"}
    say:
      en: >-
        A Service sends requests to its endpoints: the ready Pods that match its selector. For 20s, the selector is
        `app=typo` instead of `app=web`. Watch requests fail while both Pods stay ready.
      zh-Hant: Service 把請求送到它的端點，也就是符合選擇器且已就緒的 Pod。接下來 20 秒，選擇器從 `app=web` 變成 `app=typo`。注意兩個 Pod 都還是就緒，請求卻失敗了。
      zh-Hans: Service 把请求发到它的端点，也就是匹配选择器且已就绪的 Pod。接下来 20 秒，选择器从 `app=web` 变成 `app=typo`。注意两个 Pod 都还是就绪，请求却失败了。
  - {at: 20s, check: {deployment/web: {ready: 2}, service/web: {endpoints: 0}}}
  - at: 40s
    break: wrong-port
    target: web
    expect: {secondsWithoutPod: 0, requestsLost: ">= 100"}
    say:
      en: The selector is correct again. Next, the Service's `targetPort` becomes 9999, where nothing listens.
      zh-Hant: 選擇器已經修正。接著 Service 的 `targetPort` 變成 9999，但那裡沒有程式在監聽。
      zh-Hans: 选择器已经修正。接着 Service 的 `targetPort` 变成 9999，但那里没有程序在监听。
    predict:
      ask: {en: "What happens to its endpoints?", zh-Hant: 它的端點會怎樣？, zh-Hans: 它的端点会怎样？}
      options:
      - {en: "They stay, but requests fail", zh-Hant: 還在，但請求失敗, zh-Hans: 还在，但请求失败}
      - {en: "They stay, and requests succeed", zh-Hant: 還在，請求也成功, zh-Hans: 还在，请求也成功}
      - {en: They are removed, zh-Hant: 被移除, zh-Hans: 被移除}
      answer: They stay, but requests fail
      because:
        en: >-
          Endpoints depend on the Pods' labels and readiness. A Service does not check that anything listens on
          `targetPort`, so it kept both, and connections were refused.
        zh-Hant: 端點取決於 Pod 的標籤和是否就緒。Service 不會檢查 `targetPort` 有沒有程式在監聽，所以兩個端點都還在，連線卻被拒絕。
        zh-Hans: 端点取决于 Pod 的标签和是否就绪。Service 不会检查 `targetPort` 有没有程序在监听，所以两个端点都还在，连接却被拒绝。
  - {at: 50s, check: {service/web: {endpoints: 2}}}
  - at: 52s
    say:
      en: This typo will not be corrected for you. Make requests to the Service succeed again.
      zh-Hant: 這次沒有人會替你修正。請讓送往 Service 的請求恢復正常。
      zh-Hans: 这次没有人会替你修正。请让发往 Service 的请求恢复正常。
    goal:
      title: {en: Requests to web succeed, zh-Hant: 送往 web 的請求成功, zh-Hans: 发往 web 的请求成功}
      expr: load('web').lostSince(3) == 0
      hold: 2s
    hints:
    - en: Which port does the container listen on? See `kubectl describe pods`.
      zh-Hant: 容器監聽哪個連接埠？看看 `kubectl describe pods`。
      zh-Hans: 容器监听哪个端口？看看 `kubectl describe pods`。
    - en: Use `kubectl edit` to set the Service's `targetPort` to that port.
      zh-Hant: 用 `kubectl edit` 把 Service 的 `targetPort` 設為那個連接埠。
      zh-Hans: 用 `kubectl edit` 把 Service 的 `targetPort` 设为那个端口。
    solution:
    - kubectl patch service/web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
  duration: 57s
  debrief:
    en: |
      - If the Pods are ready but the Service has no endpoints, make its selector match the Pods' labels.
      - If it has endpoints but connections are refused, set `targetPort` to the port that the container listens on.
    zh-Hant: |
      - 如果 Pod 已就緒，Service 卻沒有端點，請讓選擇器符合 Pod 的標籤。
      - 如果有端點，連線卻被拒絕，請把 `targetPort` 設為容器監聽的連接埠。
    zh-Hans: |
      - 如果 Pod 已就绪，Service 却没有端点，请让选择器匹配 Pod 的标签。
      - 如果有端点，连接却被拒绝，请把 `targetPort` 设为容器监听的端口。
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
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
