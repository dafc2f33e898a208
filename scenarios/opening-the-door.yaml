apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: opening-the-door
  labels: {track: services, level: "1", order: "33"}
spec:
  title: {en: "Opening the door", zh-Hant: "打開大門", zh-Hans: "打开大门"}
  summary:
    en: It all works inside the cluster. Let customers in with a NodePort, a LoadBalancer and an Ingress.
    zh-Hant: 叢集裡一切正常。用 NodePort、LoadBalancer 和 Ingress 讓外面的顧客進來。
    zh-Hans: 集群里一切正常。用 NodePort、LoadBalancer 和 Ingress 让外面的顾客进来。
  minutes: 15
  maps: [CKA/services-networking, CKAD/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
    addons: [metallb, ingress-nginx]
    dns:
      names: {shop.example: 192.168.10.240}
  manifests:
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
    metadata: {name: cart}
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
    metadata: {name: cart}
    spec:
      selector: {app: cart}
      ports: [{port: 80, targetPort: 8000}]
  files:
    /etc/hosts: |
      127.0.0.1 localhost
      127.0.1.1 workstation
      192.168.10.240 shop.example
    pool.yaml: |
      # The addresses that MetalLB may assign to Services.
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata:
        name: front-doors
        namespace: metallb-system
      spec:
        addresses:
        - 192.168.10.240-192.168.10.245
  load:
  - {name: neighbour, target: "http://10.0.1.1:30080", rate: 5, timeout: 2s, from: outside}
  - {name: readers, target: "http://shop.example/", rate: 10, timeout: 2s, from: outside}
  - {name: buyers, target: "http://shop.example/cart", rate: 5, timeout: 2s, from: outside}
  settle: 40s
  # The last step asks for the wrong port of `cart`, which the picture would name from the first step on.
  picture: {puzzle: true}
  steps:
  - say:
      en: |
        Only Pods can reach `shop`: a `ClusterIP` doesn't work outside the cluster. The simplest way in is a **NodePort**. Every
        node opens the same high port and forwards its traffic.

        **Your task:** the client *neighbour* is calling `10.0.1.1:30080`, the first node. Open that port on the Service `shop`.
      zh-Hant: |
        只有 Pod 連得到 `shop`：`ClusterIP` 在叢集外不能用。最簡單的入口是 **NodePort**：每個節點都在同一個高位埠上監聽，
        把進來的轉進去。

        **任務**：用戶端 *neighbour* 已經在連 `10.0.1.1:30080`（第一個節點）。在 `shop` 這個 Service 上打開那個埠。
      zh-Hans: |
        只有 Pod 连得到 `shop`：`ClusterIP` 在集群外不能用。最简单的入口是 **NodePort**：每个节点都在同一个高位端口上监听，
        把进来的转进去。

        **任务**：客户端 *neighbour* 已经在连 `10.0.1.1:30080`（第一个节点）。在 `shop` 这个 Service 上打开那个端口。
    predict:
      ask:
        en: Suppose the first node has no shop Pod. Does neighbour get an answer?
        zh-Hant: 假設第一個節點上沒有 shop 的 Pod，neighbour 會收到回應嗎？
        zh-Hans: 假设第一个节点上没有 shop 的 Pod，neighbour 会收到响应吗？
      options:
      - {en: "Yes, from a Pod on another node", zh-Hant: "會，由別的節點上的 Pod 回應", zh-Hans: "会，由别的节点上的 Pod 响应"}
      - {en: "No, only nodes with a Pod answer", zh-Hant: "只有 Pod 所在的節點才會", zh-Hans: "只有 Pod 所在的节点才会"}
      answer: 0
      because:
        en: "Every node has rules for every Service. A node sticks to its own Pods only with `externalTrafficPolicy: Local`."
        zh-Hant: "每個節點都有每個 Service 的規則。只有設成 `externalTrafficPolicy: Local`，節點才只用自己的 Pod。"
        zh-Hans: "每个节点都有每个 Service 的规则。只有设成 `externalTrafficPolicy: Local`，节点才只用自己的 Pod。"
    goal:
      title: {en: "neighbour is served", zh-Hant: "neighbour 的請求成功了", zh-Hans: "neighbour 的请求成功了"}
      parts:
      - expr: >-
          list('Service', 'default').exists(s, s.spec.selector['app'] == 'shop' &&
          s.spec.ports.exists(p, p.nodePort == 30080))
        met: {en: node port 30080 open, zh-Hant: 節點的 30080 埠已開, zh-Hans: 节点的 30080 端口已开}
        unmet:
          en: The node port 30080 doesn't lead to `shop`.
          zh-Hant: 節點的 30080 埠沒有通到 `shop`。
          zh-Hans: 节点的 30080 端口没有通到 `shop`。
      - expr: load('neighbour').totalSince(5) >= 20 && load('neighbour').lostSince(5) == 0
        met: {en: neighbour is served, zh-Hant: neighbour 的請求成功, zh-Hans: neighbour 的请求成功}
        unmet:
          en: Requests of *neighbour* failed in the last five seconds.
          zh-Hant: "*neighbour* 最近五秒內有請求失敗。"
          zh-Hans: "*neighbour* 最近五秒内有请求失败。"
      hold: 3s
    hints:
    - en: A Service has a `type`, and each of its ports may have a `nodePort`.
      zh-Hant: Service 有 `type`，它的每個埠可以有 `nodePort`。
      zh-Hans: Service 有 `type`，它的每个端口可以有 `nodePort`。
    - en: "`KUBE_EDITOR=nano kubectl edit service shop`: `type: NodePort`, and under the port `nodePort: 30080`."
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit service shop`：`type: NodePort`，埠底下加 `nodePort: 30080`。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit service shop`：`type: NodePort`，端口底下加 `nodePort: 30080`。"
    - en: >-
        Type: `kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'`
      zh-Hant: 輸入：`kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'`
      zh-Hans: 输入：`kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'`
  - say:
      en: |
        `10.0.1.1:30080` is hard to remember, and it fails if that node goes down. A **LoadBalancer** Service gets its own
        address. The Ingress controller has asked for one:

            kubectl get services -A

        It is `<pending>`. Kubernetes doesn't assign external addresses itself. Here MetalLB does, but it has no address pool.

        **Your task:** give it one, so that the controller gets `192.168.10.240`. `cat pool.yaml`, then apply it.
      zh-Hant: |
        沒有人記得住 `10.0.1.1:30080`，那台節點一關，就連不上了。要有自己的位址，
        得靠 **LoadBalancer**。Ingress 控制器已經要了一個：

            kubectl get services -A

        `<pending>`。叢集自己沒有位址，得有人給。這裡負責給的是 MetalLB，但沒有人告訴它可以給哪些。

        **任務**：給它一些位址，讓控制器拿到 `192.168.10.240`。先 `cat pool.yaml`，再套用。
      zh-Hans: |
        没有人记得住 `10.0.1.1:30080`，那台节点一关，就连不上了。要有自己的地址，
        得靠 **LoadBalancer**。Ingress 控制器已经要了一个：

            kubectl get services -A

        `<pending>`。集群自己没有地址，得有人给。这里负责给的是 MetalLB，但没有人告诉它可以给哪些。

        **任务**：给它一些地址，让控制器拿到 `192.168.10.240`。先 `cat pool.yaml`，再应用。
    picture: {subject: [service/ingress-nginx-controller -n ingress-nginx]}
    goal:
      title: {en: "the Ingress controller has an address", zh-Hant: "Ingress 控制器有位址了", zh-Hans: "Ingress 控制器有地址了"}
      parts:
      - expr: get('Service', 'ingress-nginx', 'ingress-nginx-controller').status.loadBalancer.ingress.size() > 0
        met: {en: it has an address, zh-Hant: 有位址了, zh-Hans: 有地址了}
        unmet:
          en: The address of the Ingress controller is still `<pending>`.
          zh-Hant: Ingress 控制器的位址還是 `<pending>`。
          zh-Hans: Ingress 控制器的地址还是 `<pending>`。
      - expr: >-
          get('Service', 'ingress-nginx', 'ingress-nginx-controller').status.loadBalancer.ingress.exists(i,
          i.ip == '192.168.10.240')
        unmet:
          en: The controller got another address than `192.168.10.240`. Rewind, and apply `pool.yaml` as it is.
          zh-Hant: 控制器拿到的不是 `192.168.10.240`。請倒轉，照原樣套用 `pool.yaml`。
          zh-Hans: 控制器拿到的不是 `192.168.10.240`。请倒转，照原样应用 `pool.yaml`。
    hints:
    - en: "`pool.yaml` is a custom resource. Apply it like any other manifest."
      zh-Hant: "`pool.yaml` 是自訂資源，套用的方法跟別的一樣。"
      zh-Hans: "`pool.yaml` 是自定义资源，应用的方法跟别的一样。"
    - en: "`kubectl get events -n ingress-nginx` shows why there is no address."
      zh-Hant: "`kubectl get events -n ingress-nginx` 會說為什麼沒有位址。"
      zh-Hans: "`kubectl get events -n ingress-nginx` 会说为什么没有地址。"
    - en: "Type: `kubectl apply -f pool.yaml`"
      zh-Hant: 輸入：`kubectl apply -f pool.yaml`
      zh-Hans: 输入：`kubectl apply -f pool.yaml`
  - say:
      en: |
        `shop.example` points to that address. Your workstation knows that from a line in `/etc/hosts`, which is also how you
        test a real cluster without DNS:

            grep shop /etc/hosts
            curl -i http://shop.example/

        Like you, *readers* now get an HTTP error. The controller returns **404**, because no rule matches that host.

        An **Ingress** holds those rules: which host and path go to which Service.

        **Your task:** route `shop.example/` to the Service `shop`, and `shop.example/cart` to the Service `cart`. Use the class
        `nginx`.
      zh-Hant: |
        `shop.example` 就是那個位址。你的工作站是從 `/etc/hosts` 的一行得知的；沒有 DNS 時，真實的叢集也可以這樣測試：

            grep shop /etc/hosts
            curl -i http://shop.example/

        *readers* 現在和你一樣收到 HTTP 錯誤。控制器回的是 **404**：沒有規則符合這個 host。

        **Ingress** 存放這些規則：哪個 host、哪條路徑，通到哪個 Service。

        **任務**：把 `shop.example/` 的讀者帶到 Service `shop`，
        把 `shop.example/cart` 的買家帶到 Service `cart`。class 是 `nginx`。
      zh-Hans: |
        `shop.example` 就是那个地址。你的工作站是从 `/etc/hosts` 的一行得知的；没有 DNS 时，真实的集群也可以这样测试：

            grep shop /etc/hosts
            curl -i http://shop.example/

        *readers* 现在和你一样收到 HTTP 错误。控制器回的是 **404**：没有规则符合这个 host。

        **Ingress** 存放这些规则：哪个 host、哪条路径，通到哪个 Service。

        **任务**：把 `shop.example/` 的读者带到 Service `shop`，
        把 `shop.example/cart` 的买家带到 Service `cart`。class 是 `nginx`。
    goal:
      title:
        en: readers are served, and cart has a rule
        zh-Hant: readers 的請求成功，cart 也有規則
        zh-Hans: readers 的请求成功，cart 也有规则
      parts:
      - expr: list('Ingress', 'default').size() > 0
        met: {en: an Ingress exists, zh-Hant: Ingress 已存在, zh-Hans: Ingress 已存在}
        unmet:
          en: There is no Ingress in the namespace `default` yet.
          zh-Hant: 命名空間 `default` 裡還沒有 Ingress。
          zh-Hans: 命名空间 `default` 里还没有 Ingress。
      - expr: >-
          list('Ingress', 'default').exists(i, i.spec.ingressClassName == 'nginx' ||
          i.annotations['kubernetes.io/ingress.class'] == 'nginx')
        met: {en: its class is nginx, zh-Hant: class 是 nginx, zh-Hans: class 是 nginx}
        unmet:
          en: No Ingress has the class `nginx`.
          zh-Hant: 沒有 Ingress 的 class 是 `nginx`。
          zh-Hans: 没有 Ingress 的 class 是 `nginx`。
      - expr: >-
          list('Ingress', 'default').exists(i, i.spec.rules.exists(r, (!has(r.host) || r.host == 'shop.example') &&
          r.http.paths.exists(p, p.path == '/' && p.backend.service.name == 'shop'))) ||
          list('Ingress', 'default').exists(i, i.spec.defaultBackend.service.name == 'shop')
        met: {en: shop has a rule, zh-Hant: shop 有規則, zh-Hans: shop 有规则}
        unmet:
          en: No rule sends `shop.example/` to the Service `shop`.
          zh-Hant: 沒有規則把 `shop.example/` 送到 Service `shop`。
          zh-Hans: 没有规则把 `shop.example/` 送到 Service `shop`。
      - expr: >-
          list('Ingress', 'default').exists(i, i.spec.rules.exists(r, (!has(r.host) || r.host == 'shop.example') &&
          r.http.paths.exists(p, p.path.startsWith('/cart') && p.backend.service.name == 'cart')))
        met: {en: cart has a rule, zh-Hant: cart 有規則, zh-Hans: cart 有规则}
        unmet:
          en: No rule sends `shop.example/cart` to the Service `cart`.
          zh-Hant: 沒有規則把 `shop.example/cart` 送到 Service `cart`。
          zh-Hans: 没有规则把 `shop.example/cart` 送到 Service `cart`。
      - expr: load('readers').totalSince(5) >= 40 && load('readers').lostSince(5) == 0
        met: {en: readers are served, zh-Hant: readers 的請求成功, zh-Hans: readers 的请求成功}
        unmet:
          en: Requests of *readers* failed in the last five seconds.
          zh-Hant: "*readers* 最近五秒內有請求失敗。"
          zh-Hans: "*readers* 最近五秒内有请求失败。"
      hold: 3s
    hints:
    - en: "`kubectl create ingress --help` has examples: a rule is `host/path=service:port`."
      zh-Hant: "`kubectl create ingress --help` 有範例：規則寫成 `host/path=service:port`。"
      zh-Hans: "`kubectl create ingress --help` 有示例：规则写成 `host/path=service:port`。"
    - when: exists('Ingress', 'default', 'shop')
      say:
        en: >-
          Does your Ingress have a class and an ADDRESS? Check `kubectl get ingress`. Without `ingressClassName`, no controller
          picks it up.
        zh-Hant: Ingress 有了。它有 class 和 ADDRESS 嗎？`kubectl get ingress`。沒有 `ingressClassName`，沒有控制器會接手。
        zh-Hans: Ingress 有了。它有 class 和 ADDRESS 吗？`kubectl get ingress`。没有 `ingressClassName`，没有控制器会接手。
      otherwise:
        en: A `*` at the end of a path matches everything below it.
        zh-Hant: 路徑最後的 `*` 表示：底下的全部都算。
        zh-Hans: 路径最后的 `*` 表示：底下的全部都算。
    - en: "Type: `kubectl create ingress shop --class=nginx '--rule=shop.example/*=shop:80' '--rule=shop.example/cart*=cart:80'`"
      zh-Hant: 輸入：`kubectl create ingress shop --class=nginx '--rule=shop.example/*=shop:80' '--rule=shop.example/cart*=cart:80'`
      zh-Hans: 输入：`kubectl create ingress shop --class=nginx '--rule=shop.example/*=shop:80' '--rule=shop.example/cart*=cart:80'`
  - say:
      en: |
        Readers are fine, but buyers get an error. Try it, find it in the controller's log, then fix it:

            curl -i http://shop.example/cart
            kubectl logs -n ingress-nginx deploy/ingress-nginx-controller --tail=5
      zh-Hant: |
        readers 正常了，buyers 卻收到錯誤。自己試一次，從控制器的日誌找出來，再修好它：

            curl -i http://shop.example/cart
            kubectl logs -n ingress-nginx deploy/ingress-nginx-controller --tail=5
      zh-Hans: |
        readers 正常了，buyers 却收到错误。自己试一次，从控制器的日志找出来，再修好它：

            curl -i http://shop.example/cart
            kubectl logs -n ingress-nginx deploy/ingress-nginx-controller --tail=5
    predict:
      ask:
        en: What does 502 Bad Gateway mean?
        zh-Hant: 502 Bad Gateway 是什麼意思？
        zh-Hans: 502 Bad Gateway 是什么意思？
      options:
      - {en: "No rule matches", zh-Hant: "沒有符合的規則", zh-Hans: "没有符合的规则"}
      - {en: "The Service has no ready Pod", zh-Hant: "Service 後面沒有就緒的 Pod", zh-Hans: "Service 后面没有就绪的 Pod"}
      - {en: "A Pod refused the connection", zh-Hant: "Pod 拒絕了連線", zh-Hans: "Pod 拒绝了连接"}
      - {en: "A Pod took too long", zh-Hant: "Pod 太久沒回", zh-Hans: "Pod 太久没回"}
      answer: 2
      because:
        en: >-
          404: no rule matches. 503: a rule matches, but no Pod is ready. 502: the Pod refuses or drops the connection. 504: the
          Pod doesn't answer in time.
        zh-Hant: 404：沒有符合的規則。503：有規則，但沒有就緒的 Pod。502：Pod 拒絕或中斷連線。504：Pod 沒在時限內回應。
        zh-Hans: 404：没有符合的规则。503：有规则，但没有就绪的 Pod。502：Pod 拒绝或中断连接。504：Pod 没在时限内响应。
    goal:
      title:
        en: cart serves buyers, shop serves readers
        zh-Hant: buyers 由 cart 回應，readers 由 shop 回應
        zh-Hans: buyers 由 cart 响应，readers 由 shop 响应
      parts:
      - expr: load('buyers').totalSince(5) >= 20 && load('buyers').lostSince(5) == 0
        met: {en: buyers are served, zh-Hant: buyers 的請求成功, zh-Hans: buyers 的请求成功}
        unmet:
          en: Requests of *buyers* failed in the last five seconds.
          zh-Hant: "*buyers* 最近五秒內有請求失敗。"
          zh-Hans: "*buyers* 最近五秒内有请求失败。"
      - expr: pods('default', 'app=cart').exists(p, logs('default', p.name).contains('GET /cart'))
        met: {en: cart gets requests, zh-Hant: cart 收到請求, zh-Hans: cart 收到请求}
        unmet:
          en: "*buyers* get an answer, but not from the Pod of `cart`."
          zh-Hant: "*buyers* 有回應，但不是來自 `cart` 的 Pod。"
          zh-Hans: "*buyers* 有响应，但不是来自 `cart` 的 Pod。"
      - expr: load('readers').totalSince(5) >= 40 && load('readers').lostSince(5) == 0
        met: {en: readers are served, zh-Hant: readers 的請求成功, zh-Hans: readers 的请求成功}
        unmet:
          en: Requests of *readers* failed in the last five seconds.
          zh-Hant: "*readers* 最近五秒內有請求失敗。"
          zh-Hans: "*readers* 最近五秒内有请求失败。"
      hold: 3s
    hints:
    - en: Which port does the Pod listen on, and which does the Service forward to?
      zh-Hant: 是 Pod 拒絕的。它在哪個埠監聽？Service 又轉到哪個埠？
      zh-Hans: 是 Pod 拒绝的。它在哪个端口监听？Service 又转到哪个端口？
    - en: "`esc :wiring` shows it in red: the Service `cart` forwards to 8000, but the program listens on 8080."
      zh-Hant: "`esc :wiring` 用紅色標出來了：Service `cart` 通到 8000，程式在 8080 監聽。"
      zh-Hans: "`esc :wiring` 用红色标出来了：Service `cart` 通到 8000，程序在 8080 监听。"
    - en: >-
        Type: `kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`
      zh-Hant: 輸入：`kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`
      zh-Hans: 输入：`kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`
  solutions:
  - name: three-doors
    run:
    - answer 1
    - >-
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
    - wait-goal 60s
    - kubectl apply -f pool.yaml
    - wait-goal 60s
    - kubectl create ingress shop --class=nginx '--rule=shop.example/*=shop:80' '--rule=shop.example/cart*=cart:80'
    - wait-goal 60s
    - answer 3
    - >-
      kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
    - wait-goal 60s
  wrong:
  - name: nobodys-ingress
    run:
    - answer 1
    - >-
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
    - wait-goal 60s
    - kubectl apply -f pool.yaml
    - wait-goal 60s
    - kubectl create ingress shop '--rule=shop.example/*=shop:80'
    - wait 10s
    detect: exists('Ingress', 'default', 'shop') && !has(get('Ingress', 'default', 'shop').spec.ingressClassName)
    because:
      en: >-
        No controller picks up an Ingress without a class. Its ADDRESS stays empty and requests still get 404. Add
        `ingressClassName: nginx`.
      zh-Hant: "沒有 class，就沒有控制器接手，ADDRESS 一直是空的，請求仍然得到 404。補上 `ingressClassName: nginx`。"
      zh-Hans: "没有 class，就没有控制器接手，ADDRESS 一直是空的，请求仍然得到 404。补上 `ingressClassName: nginx`。"
  - name: everything-to-shop
    run:
    - answer 1
    - >-
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
    - wait-goal 60s
    - kubectl apply -f pool.yaml
    - wait-goal 60s
    - kubectl create ingress shop --class=nginx '--rule=shop.example/*=shop:80'
    detect: >-
      load('buyers').ok > 0 &&
      !list('Ingress', 'default').exists(i, i.spec.rules.exists(r, r.http.paths.exists(p, p.backend.service.name == 'cart')))
    because:
      en: Buyers get an answer, but it comes from `shop`, because `/` matches every path. Add a rule that sends `/cart` to `cart`.
      zh-Hant: buyers 有收到回應，但那是 `shop` 回的，因為 `/` 符合所有路徑。請加一條規則把 `/cart` 送到 `cart`。
      zh-Hans: buyers 有收到响应，但那是 `shop` 回的，因为 `/` 符合所有路径。请加一条规则把 `/cart` 送到 `cart`。
  debrief:
    en: |
      | way in | gives you | needs |
      |---|---|---|
      | NodePort | a high port on every node | clients that know a working node |
      | LoadBalancer | an address for each Service | something that assigns addresses |
      | Ingress, Gateway | hosts and paths: many Services on one address | a controller, and HTTP traffic |

      Each builds on the one before. The status code tells you what broke: **404** no rule, **503** no ready Pod, **502** the Pod
      refused, **504** the Pod was too slow.

      ingress-nginx was retired in 2026. Its successor is the **Gateway API**, which has the same ideas under new names.
    zh-Hant: |
      | 入口 | 給你什麼 | 代價 |
      |---|---|---|
      | NodePort | 每個節點上的一個高位埠 | 顧客得知道某個節點，而且它得開著 |
      | LoadBalancer | 每個 Service 一個自己的位址 | 得有人擁有位址 |
      | Ingress、Gateway | 名稱和路徑，一個位址後面放很多 Service | 得有控制器在跑，而且只管 HTTP |

      每一種都以前一種為基礎。數字會告訴你壞在哪裡：**404** 沒有規則，**503** 沒有就緒的 Pod，**502** Pod 拒絕，**504** Pod 太慢。

      ingress-nginx 在 2026 年退役，接班的是 **Gateway API**：想法一樣，名字換了。
    zh-Hans: |
      | 入口 | 给你什么 | 代价 |
      |---|---|---|
      | NodePort | 每个节点上的一个高位端口 | 顾客得知道某个节点，而且它得开着 |
      | LoadBalancer | 每个 Service 一个自己的地址 | 得有人拥有地址 |
      | Ingress、Gateway | 名称和路径，一个地址后面放很多 Service | 得有控制器在跑，而且只管 HTTP |

      每一种都以前一种为基础。数字会告诉你坏在哪里：**404** 没有规则，**503** 没有就绪的 Pod，**502** Pod 拒绝，**504** Pod 太慢。

      ingress-nginx 在 2026 年退役，接班的是 **Gateway API**：想法一样，名字换了。
