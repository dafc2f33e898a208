apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: other-namespace
  labels: {subject: services, order: "33", lesson: first-namespace}
spec:
  title:
    en: The same name from another namespace
    zh-Hant: 從另一個命名空間用同一個名稱
    zh-Hans: 从另一个命名空间用同一个名称
  summary:
    en: "Two clients call the Service web by the same short name: one from its own namespace, and one from another."
    zh-Hant: 兩個用戶端用同一個簡短的名稱呼叫 Service web：一個在同一個命名空間，一個在另一個。
    zh-Hans: 两个客户端用同一个简短的名称调用 Service web：一个在同一个命名空间，一个在另一个。
  cluster: {nodes: 1}
  load: []
  timeline:
  - at: 5s
    run: ["kubectl exec -n shop cart -- wget -qO- http://web"]
    expect: {checkFailed: false}
    say:
      en: Service web is in the namespace `shop`. The Pod cart is in the same namespace, and calls the Service by its short name, `web`.
      zh-Hant: Service web 在命名空間 `shop` 裡。Pod cart 也在同一個命名空間，它用簡短的名稱 `web` 呼叫這個 Service。
      zh-Hans: Service web 在命名空间 `shop` 里。Pod cart 也在同一个命名空间，它用简短的名称 `web` 调用这个 Service。
  - at: 10s
    run: ["kubectl exec -n office deployment/report -- wget -qO- http://web"]
    expect: {error: bad address}
    say:
      en: That worked. report is in the namespace `office`, and runs exactly the same command.
      zh-Hant: 成功了。report 在命名空間 `office` 裡，它使用完全相同的指令。
      zh-Hans: 成功了。report 在命名空间 `office` 里，它使用完全相同的命令。
    predict:
      ask: {en: "What does report get?", zh-Hant: report 會得到什麼？, zh-Hans: report 会得到什么？}
      options:
      - {en: The same page, zh-Hant: 同一個頁面, zh-Hans: 同一个页面}
      - {en: A DNS error, zh-Hant: DNS 錯誤, zh-Hans: DNS 错误}
      - {en: A blocked connection, zh-Hant: 連線被阻擋, zh-Hans: 连接被阻挡}
      answer: A DNS error
      because:
        en: >-
          `bad address` means that the DNS lookup failed. A short name is looked up in the caller's own namespace, and
          `office` has no Service web.
        zh-Hant: "`bad address` 表示 DNS 查詢失敗。簡短的名稱只會在呼叫端自己的命名空間裡查詢，而 `office` 裡沒有 Service web。"
        zh-Hans: "`bad address` 表示 DNS 查询失败。简短的名称只会在调用方自己的命名空间里查询，而 `office` 里没有 Service web。"
  - {at: 12s, check: {shop/service/web: {endpoints: 1}}}
  - at: 15s
    run: [kubectl exec -n office deployment/report -- grep search /etc/resolv.conf]
    say:
      en: A Pod completes short names with the search domains in `/etc/resolv.conf`. Look at the namespace in the first one.
      zh-Hant: Pod 會用 `/etc/resolv.conf` 裡的搜尋網域補全簡短的名稱。看看第一個搜尋網域裡是哪個命名空間。
      zh-Hans: Pod 会用 `/etc/resolv.conf` 里的搜索域补全简短的名称。看看第一个搜索域里是哪个命名空间。
  - at: 20s
    say:
      en: The Deployment report sets web's address in the environment variable `URL`. Make that address reach web in `shop`.
      zh-Hant: Deployment report 把 web 的位址設定在環境變數 `URL` 裡。請讓這個位址能連到 `shop` 裡的 web。
      zh-Hans: Deployment report 把 web 的地址设置在环境变量 `URL` 里。请让这个地址能连到 `shop` 里的 web。
    goal:
      title: {en: report reaches web, zh-Hant: report 連得到 web, zh-Hans: report 连得到 web}
      script: kubectl exec -n office deployment/report -- sh -c 'wget -T 2 -qO- $URL' | grep -q 'Welcome to the shop'
    hints:
    - en: The Service's full name is `web.shop.svc.cluster.local`.
      zh-Hant: 這個 Service 的完整名稱是 `web.shop.svc.cluster.local`。
      zh-Hans: 这个 Service 的完整名称是 `web.shop.svc.cluster.local`。
    - en: Add the Service's namespace to `URL` with `kubectl set env`.
      zh-Hant: 用 `kubectl set env` 在 `URL` 裡加上 Service 的命名空間。
      zh-Hans: 用 `kubectl set env` 在 `URL` 里加上 Service 的命名空间。
    solution: ["kubectl set env -n office deployment/report URL=http://web.shop"]
  - at: 25s
    run: ["kubectl exec -n office deployment/report -- sh -c 'echo $URL; wget -qO- $URL'"]
    expect: {checkFailed: false}
    say:
      en: report calls the address in `URL`. Namespaces alone do not block traffic, so web answers.
      zh-Hant: report 呼叫 `URL` 裡的位址。命名空間本身不會阻擋流量，所以 web 會回應。
      zh-Hans: report 调用 `URL` 里的地址。命名空间本身不会阻挡流量，所以 web 会响应。
  duration: 30s
  debrief:
    en: |
      - A short Service name is looked up in the caller's own namespace.
      - From another namespace, use `SERVICE.NAMESPACE`, such as `web.shop`. Namespaces alone do not block traffic.
    zh-Hant: |
      - 簡短的 Service 名稱，只會在呼叫端自己的命名空間裡查詢。
      - 從其他命名空間呼叫時，請用 `SERVICE.NAMESPACE`，例如 `web.shop`。命名空間本身不會阻擋流量。
    zh-Hans: |
      - 简短的 Service 名称，只会在调用方自己的命名空间里查询。
      - 从其他命名空间调用时，请用 `SERVICE.NAMESPACE`，例如 `web.shop`。命名空间本身不会阻挡流量。
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Namespace
metadata: {name: office}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, labels: {app: web}}
spec: {containers: [{name: web, image: "podlab/web:1", env: [{name: TEXT, value: Welcome to the shop}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: cart, namespace: shop}
spec: {containers: [{name: cart, image: "busybox:1.36", command: [sleep, "86400"]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: report, namespace: office}
spec:
  selector: {matchLabels: {app: report}}
  template:
    metadata: {labels: {app: report}}
    spec:
      containers:
      - name: report
        image: busybox:1.36
        command: [sh, -c, "trap 'exit 0' TERM; sleep 86400 & wait"]
        env: [{name: URL, value: "http://web"}]
