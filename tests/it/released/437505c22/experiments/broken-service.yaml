apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: broken-service
  labels: {subject: services, order: "31", lesson: nothing-answers}
spec:
  title: {en: A Service cannot reach its Pods, zh-Hant: Service 通不到 Pod, zh-Hans: Service 连不到 Pod}
  summary:
    en: "Both Pods are healthy, yet requests fail: first because of the Service's selector, then because of its port."
    zh-Hant: 兩個 Pod 都很健康，請求卻失敗了：先是因為 Service 的選擇器，然後是因為它的連接埠。
    zh-Hans: 两个 Pod 都很健康，请求却失败了：先是因为 Service 的选择器，然后是因为它的端口。
  cluster: {nodes: 2}
  timeline:
  - at: 10s
    break: no-endpoints
    target: web
    for: 20s
    expect: {secondsWithoutPod: 0}
    say:
      en: >-
        A Service sends requests to its endpoints: the ready Pods that match its selector. For 20s, the selector is
        `app=typo` instead of `app=web`. Watch requests fail while both Pods stay ready.
      zh-Hant: Service 把請求送到它的端點，也就是符合選擇器且已就緒的 Pod。接下來 20 秒，選擇器從 `app=web` 變成 `app=typo`。注意兩個 Pod 都還是就緒，請求卻失敗了。
      zh-Hans: Service 把请求发到它的端点，也就是匹配选择器且已就绪的 Pod。接下来 20 秒，选择器从 `app=web` 变成 `app=typo`。注意两个 Pod 都还是就绪，请求却失败了。
  - {at: 20s, check: {deployment/web: {ready: 2}, service/web: {endpoints: 0}}}
  - at: 1m
    break: wrong-port
    target: web
    for: 20s
    expect: {secondsWithoutPod: 0}
    say:
      en: >-
        Correcting the selector restored the endpoints. Next, the Service's `targetPort` is 9999 for 20s, while nginx
        listens on 80. This time the Service keeps both endpoints, but connections are refused.
      zh-Hant: 修正選擇器後，端點就回來了。接下來 20 秒，Service 的 `targetPort` 是 9999，但 nginx 監聽的是 80。這次兩個端點都還在，連線卻被拒絕。
      zh-Hans: 修正选择器后，端点就回来了。接下来 20 秒，Service 的 `targetPort` 是 9999，但 nginx 监听的是 80。这次两个端点都还在，连接却被拒绝。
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
