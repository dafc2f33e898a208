apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: new-door
  labels: {track: services, level: "2", order: "335"}
spec:
  title: {en: "From Ingress to Gateway", zh-Hant: "從 Ingress 搬到 Gateway", zh-Hans: "从 Ingress 搬到 Gateway"}
  summary:
    en: ingress-nginx is retired. Move a shop to the Gateway API and learn to read the status of its three kinds.
    zh-Hant: ingress-nginx 退役了。把一家商店搬過去，順便認識 Gateway API 的三種物件，並且讀懂它們的狀態。
    zh-Hans: ingress-nginx 退役了。把一家商店搬过去，顺便认识 Gateway API 的三种对象，并且读懂它们的状态。
  minutes: 15
  maps: [CKA/services-networking, CKAD/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
    addons: [metallb, gateway-api, traefik]
    dns:
      names: {shop.example: 192.168.10.240}
  manifests:
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: {name: front-doors, namespace: metallb-system}
    spec: {addresses: [192.168.10.240-192.168.10.245]}
  - apiVersion: v1
    kind: Namespace
    metadata: {name: default, labels: {door: shop}}
  - apiVersion: v1
    kind: Namespace
    metadata: {name: cart, labels: {door: shop}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - {name: shop, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop-next}
    spec:
      replicas: 1
      selector: {matchLabels: {app: shop-next}}
      template:
        metadata: {labels: {app: shop-next}}
        spec:
          containers:
          - {name: shop, image: "podlab/web:2", ports: [{containerPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: cart, namespace: cart}
    spec:
      replicas: 1
      selector: {matchLabels: {app: cart}}
      template:
        metadata: {labels: {app: cart}}
        spec:
          containers:
          - {name: cart, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: shop-next}
    spec:
      selector: {app: shop-next}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: cart, namespace: cart}
    spec:
      selector: {app: cart}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: door}
    spec:
      gatewayClassName: traefik
      listeners:
      - {name: web, port: 80, protocol: HTTP}
  - apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: cart, namespace: cart}
    spec:
      parentRefs: [{name: door, namespace: default}]
      hostnames: [shop.example]
      rules:
      - matches: [{path: {type: PathPrefix, value: /cart}}]
        backendRefs: [{name: cart, port: 80}]
  files:
    class.yaml: |
      # The controller that handles Gateways of this class.
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: {name: traefik}
      spec: {controllerName: traefik.io/gateway-controller}
    shop.yaml: |
      # The rule of the old Ingress: shop.example goes to the Service shop.
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: door}]
        hostnames: [shop.example]
        rules:
        - backendRefs:
          - {name: shop, port: 80}
  load:
  - {name: readers, target: "http://shop.example/", rate: 10, timeout: 2s, from: outside}
  - {name: buyers, target: "http://shop.example/cart", rate: 5, timeout: 2s, from: outside}
  settle: 30s
  steps:
  - say:
      en: |
        ingress-nginx is retired and gets no more fixes. The successor to Ingress is the **Gateway API**. It has three kinds, for
        three roles.

        | kind | defines | owner |
        |---|---|---|
        | GatewayClass | which controller | the provider |
        | Gateway | ports, hosts, certificates | the cluster team |
        | HTTPRoute | paths, headers, weights | the application team |

        A proxy (Traefik) is running and a Gateway exists, but every reader gets a `404`:

            kubectl get gateways,httproutes -A
            kubectl describe gateway door

        **Your task:** let the *readers* in. The two missing objects are in `class.yaml` and `shop.yaml`.
      zh-Hant: |
        ingress-nginx 退休了，壞了也沒有人修。Ingress 之後是 **Gateway API**：一種物件變成三種，分給三種角色管。

        | 物件 | 說的是 | 誰的 |
        |---|---|---|
        | GatewayClass | *誰*來做 | 供應商 |
        | Gateway | *在哪裡*：埠、主機名稱、憑證 | 叢集團隊 |
        | HTTPRoute | *往哪走*：路徑、標頭、比例 | 應用團隊 |

        代理（Traefik）在跑，Gateway 也有了，讀者卻只看到 `404`：

            kubectl get gateways,httproutes -A
            kubectl describe gateway door

        **任務**：讓 *readers* 進來。缺的兩個檔案都在：`cat class.yaml`、`cat shop.yaml`。
      zh-Hans: |
        ingress-nginx 退休了，坏了也没有人修。Ingress 之后是 **Gateway API**：一种对象变成三种，分给三种角色管。

        | 对象 | 说的是 | 谁的 |
        |---|---|---|
        | GatewayClass | *谁*来做 | 供应商 |
        | Gateway | *在哪里*：端口、主机名、证书 | 集群团队 |
        | HTTPRoute | *往哪走*：路径、请求头、比例 | 应用团队 |

        代理（Traefik）在跑，Gateway 也有了，读者却只看到 `404`：

            kubectl get gateways,httproutes -A
            kubectl describe gateway door

        **任务**：让 *readers* 进来。缺的两个文件都在：`cat class.yaml`、`cat shop.yaml`。
    predict:
      ask:
        en: The Gateway says `Waiting for controller`. What is it waiting for?
        zh-Hant: Gateway 說 `Waiting for controller`。它在等誰？
        zh-Hans: Gateway 说 `Waiting for controller`。它在等谁？
      options:
      - {en: "A Pod that is still starting", zh-Hant: "還在啟動的 Pod", zh-Hans: "还在启动的 Pod"}
      - {en: "A controller for its class", zh-Hant: "負責它那個 class 的控制器", zh-Hans: "负责它那个 class 的控制器"}
      - {en: "An address from MetalLB", zh-Hant: "MetalLB 給的位址", zh-Hans: "MetalLB 给的地址"}
      answer: 1
      because:
        en: >-
          A Gateway names a GatewayClass, and the class names a controller. The class `traefik` doesn't exist yet, so no
          controller picks it up. (A PersistentVolumeClaim with an unknown StorageClass waits the same way.)
        zh-Hant: Gateway 指名一個 GatewayClass，class 再指名控制器。還沒有叫 `traefik` 的 class，所以沒有控制器接手。（StorageClass 不存在的 PersistentVolumeClaim 也是這樣乾等。）
        zh-Hans: Gateway 指定一个 GatewayClass，class 再指定控制器。还没有叫 `traefik` 的 class，所以没有控制器接手。（StorageClass 不存在的 PersistentVolumeClaim 也是这样干等。）
    goal:
      title:
        en: shop serves the readers
        zh-Hant: shop 在服務讀者
        zh-Hans: shop 在服务读者
      parts:
      - expr: pods('default', 'app=shop').exists(p, logs('default', p.name).contains('GET /'))
        met: {en: requests reach shop, zh-Hant: 請求到達 shop, zh-Hans: 请求到达 shop}
        unmet:
          en: No request has reached `shop` yet. That takes a Gateway with a controller, and a route.
          zh-Hant: 還沒有請求到達 `shop`。這需要一個有控制器的 Gateway，和一條路由。
          zh-Hans: 还没有请求到达 `shop`。这需要一个有控制器的 Gateway，和一条路由。
      - expr: load('readers').totalSince(5) >= 40 && load('readers').lostSince(5) == 0
        met: {en: readers are served, zh-Hant: readers 的請求成功, zh-Hans: readers 的请求成功}
        unmet:
          en: Requests of *readers* failed in the last five seconds.
          zh-Hant: "*readers* 最近五秒內有請求失敗。"
          zh-Hans: "*readers* 最近五秒内有请求失败。"
      hold: 3s
    hints:
    - en: First the class, then the route. `kubectl get gatewayclasses` shows what is missing.
      zh-Hant: 先建 class，再建路由。`kubectl get gatewayclasses` 看得出少了什麼。
      zh-Hans: 先建 class，再建路由。`kubectl get gatewayclasses` 看得出少了什么。
    - en: "`kubectl apply -f class.yaml` makes the Gateway `Programmed`. You still get 404 until there is a route."
      zh-Hant: "`kubectl apply -f class.yaml` 之後 Gateway 會變成 `Programmed`。這時回的是 404：還沒有路由。"
      zh-Hans: "`kubectl apply -f class.yaml` 之后 Gateway 会变成 `Programmed`。这时回的是 404：还没有路由。"
    - en: "Type: `kubectl apply -f class.yaml -f shop.yaml`"
      zh-Hant: 輸入：`kubectl apply -f class.yaml -f shop.yaml`
      zh-Hans: 输入：`kubectl apply -f class.yaml -f shop.yaml`
  - say:
      en: |
        The cart belongs to another team, in its own namespace. It has a route, but *buyers* get the front page instead of their
        cart. Find out why:

            curl -H 'Host: shop.example' http://192.168.10.240/cart
            kubectl describe httproute cart -n cart

        `NotAllowedByListeners`: by default, a Gateway's listener only accepts routes from its own namespace.

        **Your task:** let the `cart` route attach. The namespaces `default` and `cart` both have the label `door=shop`.
      zh-Hant: |
        購物車是另一組人的，有自己的 namespace。路由有了，*buyers* 看到的卻是首頁，不是購物車。找出原因：

            curl -H 'Host: shop.example' http://192.168.10.240/cart
            kubectl describe httproute cart -n cart

        `NotAllowedByListeners`：Gateway 只收自己 namespace 的路由，除非 listener 另外說。

        **任務**：讓 `cart` 的路由接得進來。`default` 和 `cart` 這兩個 namespace 都有標籤 `door=shop`。
      zh-Hans: |
        购物车是另一组人的，有自己的命名空间。路由有了，*buyers* 看到的却是首页，不是购物车。找出原因：

            curl -H 'Host: shop.example' http://192.168.10.240/cart
            kubectl describe httproute cart -n cart

        `NotAllowedByListeners`：Gateway 只收自己命名空间的路由，除非 listener 另外说。

        **任务**：让 `cart` 的路由接得进来。`default` 和 `cart` 这两个命名空间都有标签 `door=shop`。
    goal:
      title:
        en: /cart reaches cart, and the readers are still served
        zh-Hant: /cart 到達 cart，讀者也照常有回應
        zh-Hans: /cart 到达 cart，读者也照常有响应
      parts:
      - expr: pods('cart', 'app=cart').exists(p, p.ready && logs('cart', p.name).contains('GET /cart'))
        met: {en: requests reach cart, zh-Hant: 請求到達 cart, zh-Hans: 请求到达 cart}
        unmet:
          en: No request for `/cart` has reached the Pod of `cart` yet.
          zh-Hant: 還沒有 `/cart` 的請求到達 `cart` 的 Pod。
          zh-Hans: 还没有 `/cart` 的请求到达 `cart` 的 Pod。
      - expr: load('buyers').totalSince(5) >= 20 && load('buyers').lostSince(5) == 0
        met: {en: buyers are served, zh-Hant: buyers 的請求成功, zh-Hans: buyers 的请求成功}
        unmet:
          en: Requests of *buyers* failed in the last five seconds.
          zh-Hant: "*buyers* 最近五秒內有請求失敗。"
          zh-Hans: "*buyers* 最近五秒内有请求失败。"
      - expr: load('readers').totalSince(5) >= 40 && load('readers').lostSince(5) == 0
        unmet:
          en: Requests of *readers* failed in the last five seconds.
          zh-Hant: "*readers* 最近五秒內有請求失敗。"
          zh-Hans: "*readers* 最近五秒内有请求失败。"
    hints:
    - en: A listener has `allowedRoutes`. See what it allows now with `kubectl get gateway door -o yaml`.
      zh-Hant: listener 有 `allowedRoutes`。`kubectl get gateway door -o yaml`
      zh-Hans: listener 有 `allowedRoutes`。`kubectl get gateway door -o yaml`
    - en: >-
        `KUBE_EDITOR=nano kubectl edit gateway door`: under the listener, set
        `allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {door: shop}}}}`. `from: All` allows every
        namespace.
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit gateway door`：listener 底下寫 `allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {door: shop}}}}`。`from: All` 則是誰都能進。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit gateway door`：listener 底下写 `allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {door: shop}}}}`。`from: All` 则是谁都能进。"
    - en: >-
        Type: `kubectl patch gateway door --type=merge -p '{"spec":{"listeners":[{"name":"web","port":80,"protocol":"HTTP","allowedRoutes":{"namespaces":{"from":"Selector","selector":{"matchLabels":{"door":"shop"}}}}}]}}'`
      zh-Hant: 輸入：`kubectl patch gateway door --type=merge -p '{"spec":{"listeners":[{"name":"web","port":80,"protocol":"HTTP","allowedRoutes":{"namespaces":{"from":"Selector","selector":{"matchLabels":{"door":"shop"}}}}}]}}'`
      zh-Hans: 输入：`kubectl patch gateway door --type=merge -p '{"spec":{"listeners":[{"name":"web","port":80,"protocol":"HTTP","allowedRoutes":{"namespaces":{"from":"Selector","selector":{"matchLabels":{"door":"shop"}}}}}]}}'`
  - say:
      en: |
        Unlike Ingress, a route can **split traffic**. Version 2 of the shop runs as `shop-next`, but gets no requests yet.

        **Your task:** send it a tenth of the readers. Each entry in `backendRefs` has a `weight`.
      zh-Hant: |
        有一樣東西是 Ingress 一直沒有的：**按比例分流**。商店第 2 版已經起來了，叫 `shop-next`，還沒有顧客看過。

        **任務**：分給它十分之一的讀者。`backendRefs` 的每一項都有 `weight`。
      zh-Hans: |
        有一样东西是 Ingress 一直没有的：**按比例分流**。商店第 2 版已经起来了，叫 `shop-next`，还没有顾客看过。

        **任务**：分给它十分之一的读者。`backendRefs` 的每一项都有 `weight`。
    goal:
      title:
        en: shop-next gets a tenth, and no request is lost
        zh-Hant: shop-next 分到十分之一，也沒有掉請求
        zh-Hans: shop-next 分到十分之一，也没有丢请求
      parts:
      - expr: pods('default', 'app=shop-next').exists(p, logs('default', p.name).contains('GET /'))
        met: {en: requests reach shop-next, zh-Hant: 請求到達 shop-next, zh-Hans: 请求到达 shop-next}
        unmet:
          en: "`shop-next` hasn't had a request yet."
          zh-Hant: "`shop-next` 還沒有收到請求。"
          zh-Hans: "`shop-next` 还没有收到请求。"
      - script: |
          kubectl get httproutes -o json | jq -e '
            def weight: map(.weight // 1) | add // 0;
            [.items[].spec.rules[] | .backendRefs // [] | select(weight > 0) |
              (map(select(.name == "shop-next")) | weight) / weight] | any(. >= 0.09 and . <= 0.11)'
        met: {en: it gets a tenth, zh-Hant: 分到十分之一, zh-Hans: 分到十分之一}
        unmet:
          en: The weights don't give `shop-next` a tenth. Its share is its weight divided by the sum of all.
          zh-Hant: 這些權重沒有分給 `shop-next` 十分之一。它的比例是自己的權重除以總和。
          zh-Hans: 这些权重没有分给 `shop-next` 十分之一。它的比例是自己的权重除以总和。
      - expr: load('readers').totalSince(5) >= 40 && load('readers').lostSince(5) == 0
        met: {en: readers are served, zh-Hant: readers 的請求成功, zh-Hans: readers 的请求成功}
        unmet:
          en: Requests of *readers* failed in the last five seconds.
          zh-Hant: "*readers* 最近五秒內有請求失敗。"
          zh-Hans: "*readers* 最近五秒内有请求失败。"
      hold: 10s
    hints:
    - en: "`KUBE_EDITOR=nano kubectl edit httproute shop`: a rule can have several `backendRefs`."
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit httproute shop`：`backendRefs` 可以有好幾項。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit httproute shop`：`backendRefs` 可以有好几项。"
    - en: "`{name: shop, port: 80, weight: 9}` and `{name: shop-next, port: 80, weight: 1}`."
      zh-Hant: "`{name: shop, port: 80, weight: 9}` 和 `{name: shop-next, port: 80, weight: 1}`。"
      zh-Hans: "`{name: shop, port: 80, weight: 9}` 和 `{name: shop-next, port: 80, weight: 1}`。"
    - en: >-
        Type: `kubectl patch httproute shop --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"shop","port":80,"weight":9},{"name":"shop-next","port":80,"weight":1}]}]}}'`
      zh-Hant: 輸入：`kubectl patch httproute shop --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"shop","port":80,"weight":9},{"name":"shop-next","port":80,"weight":1}]}]}}'`
      zh-Hans: 输入：`kubectl patch httproute shop --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"shop","port":80,"weight":9},{"name":"shop-next","port":80,"weight":1}]}]}}'`
  solutions:
  - name: class-route-shares
    run:
    - answer 2
    - kubectl apply -f class.yaml -f shop.yaml
    - wait-goal 60s
    - >-
      kubectl patch gateway door --type=merge -p '{"spec":{"listeners":[{"name":"web","port":80,"protocol":"HTTP","allowedRoutes":{"namespaces":{"from":"Selector","selector":{"matchLabels":{"door":"shop"}}}}}]}}'
    - wait-goal 60s
    - >-
      kubectl patch httproute shop --type=merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"shop","port":80,"weight":9},{"name":"shop-next","port":80,"weight":1}]}]}}'
    - wait-goal 60s
  wrong:
  - name: an-ingress-as-before
    run:
    - answer 2
    - kubectl create ingress shop --class=nginx --rule=shop.example/*=shop:80
    - wait 10s
    detect: exists('Ingress', 'default', 'shop') && load('readers').lostSince(5) > 0
    because:
      en: The Ingress is stored, but there is no controller for its class any more. Here, Traefik only watches Gateways.
      zh-Hant: Ingress 存進去了，但沒有人在看：那個 class 的控制器已經不在了。這裡的 Traefik 只處理 Gateway。
      zh-Hans: Ingress 存进去了，但没有人在看：那个 class 的控制器已经不在了。这里的 Traefik 只处理 Gateway。
  - name: no-weights
    run:
    - answer 2
    - kubectl apply -f class.yaml -f shop.yaml
    - wait-goal 60s
    - >-
      kubectl patch gateway door --type=merge -p
      '{"spec":{"listeners":[{"name":"web","port":80,"protocol":"HTTP","allowedRoutes":{"namespaces":{"from":"All"}}}]}}'
    - wait-goal 60s
    - >-
      kubectl patch httproute shop --type=merge -p
      '{"spec":{"rules":[{"backendRefs":[{"name":"shop","port":80},{"name":"shop-next","port":80}]}]}}'
    detect: script('kubectl get httproute shop -o jsonpath={..backendRefs[*].weight} | grep -qx "1 1"')
    because:
      en: Every `weight` is 1 unless you set it, so half of the readers now get the new version.
      zh-Hant: 沒有設定的 `weight` 都是 1，所以現在有一半的讀者拿到新版本。
      zh-Hans: 没有设置的 `weight` 都是 1，所以现在有一半的读者拿到新版本。
  debrief:
    en: |
      Read the **conditions** of each kind:

      | kind | condition | meaning |
      |---|---|---|
      | GatewayClass | `Accepted` | a controller handles it |
      | Gateway | `Programmed` | the proxy is set up and has an address |
      | HTTPRoute, per parent | `Accepted` | a listener allows it |
      | | `ResolvedRefs` | its Services exist and are allowed (`ReferenceGrant` across namespaces) |

      - Rewrites, redirects, headers, weights and timeouts are now fields, not annotations. They mean the same with every
        controller.
      - A namespace selector allows only what it matches. Even the Gateway's own namespace needs the label.
      - `ingress2gateway` converts your existing Ingresses.
      - Migrate one host at a time: run both proxies and switch over in DNS.
    zh-Hant: |
      看 **conditions**，每種物件回答一個問題：

      | 在哪裡 | condition | 意思 |
      |---|---|---|
      | GatewayClass | `Accepted` | 有控制器負責 |
      | Gateway | `Programmed` | 代理收到了，位址也有了 |
      | HTTPRoute（每個 parent 各一份） | `Accepted` | 有 listener 讓它進來 |
      | | `ResolvedRefs` | 它指的 Service 都在，而且可以用（用別人的要有 `ReferenceGrant`） |

      - 以前 Ingress 靠 annotation 做的事，這裡都是欄位：改路徑、轉址、標頭、比例、逾時。換哪個控制器都是同一個意思。
      - selector 只收它點名的：Gateway 自己的 namespace 沒有那個標籤，照樣進不來。
      - `ingress2gateway` 可以把現有的 Ingress 轉換過去。
      - 一個主機名稱一個主機名稱搬：兩個代理並排跑，由 DNS 決定走哪邊。
    zh-Hans: |
      看 **conditions**，每种对象回答一个问题：

      | 在哪里 | condition | 意思 |
      |---|---|---|
      | GatewayClass | `Accepted` | 有控制器负责 |
      | Gateway | `Programmed` | 代理收到了，地址也有了 |
      | HTTPRoute（每个 parent 各一份） | `Accepted` | 有 listener 让它进来 |
      | | `ResolvedRefs` | 它指的 Service 都在，而且可以用（用别人的要有 `ReferenceGrant`） |

      - 以前 Ingress 靠注解做的事，这里都是字段：改路径、重定向、请求头、比例、超时。换哪个控制器都是同一个意思。
      - 选择器只收它点名的：Gateway 自己的命名空间没有那个标签，照样进不来。
      - `ingress2gateway` 可以把现有的 Ingress 转换过去。
      - 一个主机名一个主机名搬：两个代理并排跑，由 DNS 决定走哪边。
