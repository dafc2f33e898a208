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
    en: >-
      The name web works inside the Service's own namespace, but not from another one. Adding the namespace to the name
      fixes it.
    zh-Hant: 在 Service 所在的命名空間裡，web 這個名稱能用，換一個命名空間就不行。在名稱後面加上命名空間即可。
    zh-Hans: 在 Service 所在的命名空间里，web 这个名称能用，换一个命名空间就不行。在名称后面加上命名空间即可。
  cluster: {nodes: 1}
  load: []
  timeline:
  - at: 5s
    run: ["kubectl exec -n shop cart -- wget -qO- http://web"]
    expect: {checkFailed: false}
    say:
      en: >-
        Service web is in the namespace `shop`. The Pod cart is in the same namespace, and calls the Service by its
        short name, `web`.
      zh-Hant: Service web 在命名空間 `shop` 裡。Pod cart 也在同一個命名空間，它用簡短的名稱 `web` 呼叫這個 Service。
      zh-Hans: Service web 在命名空间 `shop` 里。Pod cart 也在同一个命名空间，它用简短的名称 `web` 调用这个 Service。
  - at: 10s
    run: ["kubectl exec -n office report -- wget -qO- http://web"]
    expect: {checkFailed: true}
    say:
      en: >-
        That worked. The Pod report is in the namespace `office`, and runs exactly the same command. Watch it fail,
        although the Service is healthy.
      zh-Hant: 成功了。Pod report 在命名空間 `office` 裡，它使用完全相同的指令。注意 Service 明明很健康，這次卻會失敗。
      zh-Hans: 成功了。Pod report 在命名空间 `office` 里，它使用完全相同的命令。注意 Service 明明很健康，这次却会失败。
  - {at: 12s, check: {shop/service/web: {endpoints: 1}}}
  - at: 15s
    run: [kubectl exec -n office report -- grep search /etc/resolv.conf]
    say:
      en: >-
        `bad address` means that the DNS lookup failed. A Pod completes short names with the search domains in
        `/etc/resolv.conf`. Look at the namespace in the first one.
      zh-Hant: "`bad address` 表示 DNS 查詢失敗。Pod 會用 `/etc/resolv.conf` 裡的搜尋網域補全簡短的名稱。看看第一個搜尋網域裡是哪個命名空間。"
      zh-Hans: "`bad address` 表示 DNS 查询失败。Pod 会用 `/etc/resolv.conf` 里的搜索域补全简短的名称。看看第一个搜索域里是哪个命名空间。"
  - at: 20s
    run: ["kubectl exec -n office report -- wget -qO- http://web.shop"]
    expect: {checkFailed: false}
    say:
      en: >-
        For report, `web` means `web.office.svc.cluster.local`, which does not exist. The fix is to add the Service's
        namespace to the name: `web.shop`.
      zh-Hant: 對 report 來說，`web` 指的是 `web.office.svc.cluster.local`，而它並不存在。解法是在名稱後面加上 Service 的命名空間：`web.shop`。
      zh-Hans: 对 report 来说，`web` 指的是 `web.office.svc.cluster.local`，而它并不存在。解法是在名称后面加上 Service 的命名空间：`web.shop`。
  duration: 25s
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
spec: {containers: [{name: web, image: "podlab/web:1"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: cart, namespace: shop}
spec: {containers: [{name: cart, image: "busybox:1.36", command: [sleep, "86400"]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: report, namespace: office}
spec: {containers: [{name: report, image: "busybox:1.36", command: [sleep, "86400"]}]}
