apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: service
  labels: {track: services, level: "1", order: "31"}
spec:
  title: {en: "Addresses change", zh-Hant: "位址會變", zh-Hans: "地址会变"}
  summary:
    en: Pods come and go, and so do their addresses. A Service gives them a stable name.
    zh-Hant: Pod 來來去去，位址也跟著變。Service 給它們一個固定的名字。
    zh-Hans: Pod 来来去去，地址也跟着变。Service 给它们一个固定的名字。
  minutes: 8
  maps: [CKA/services-networking, CKAD/services-networking, KCNA/container-orchestration]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  - apiVersion: v1
    kind: Pod
    metadata: {name: early, labels: {app: early}}
    spec:
      containers:
      - name: shell
        image: busybox:1.36
        command: [sleep, infinity]
      terminationGracePeriodSeconds: 1
  load:
  - {name: shop, target: "http://web", rate: 20, timeout: 2s}
  steps:
  - say:
      en: |
        Three `web` Pods listen on port 8080, each with its own IP address:

            kubectl get pods -o wide

        Note the addresses. Then delete the Pods, and the Deployment will replace them:

            kubectl delete pods -l app=web

        List them again. Meanwhile, the client **shop** requests `http://web` twenty times a second. That name doesn't exist yet,
        so every request fails.
      zh-Hant: |
        `web` 有三個 Pod，在 8080 埠回應，各有各的位址：

            kubectl get pods -o wide

        記下其中一個位址，然後把 Pod 刪掉，Deployment 會補新的：

            kubectl delete pods -l app=web

        再看一次。這段時間，用戶端 **shop** 每秒問二十次 `http://web`。這個名字還不存在，所以每個請求都失敗。
      zh-Hans: |
        `web` 有三个 Pod，在 8080 端口响应，各有各的地址：

            kubectl get pods -o wide

        记下其中一个地址，然后把 Pod 删掉，Deployment 会补新的：

            kubectl delete pods -l app=web

        再看一次。这段时间，客户端 **shop** 每秒问二十次 `http://web`。这个名字还不存在，所以每个请求都失败。
    picture: {show: []}
    predict:
      ask:
        en: Which address will a replacement Pod have?
        zh-Hant: 補上來的 Pod 會是什麼位址？
        zh-Hans: 补上来的 Pod 会是什么地址？
      options:
      - {en: "The same one: the Deployment keeps it", zh-Hant: "一樣，Deployment 會留著", zh-Hans: "一样，Deployment 会留着"}
      - {en: "A new one: it's a different Pod", zh-Hant: "換一個，它是另一個 Pod", zh-Hans: "换一个，它是另一个 Pod"}
      answer: 1
      because:
        en: Pods are replaced, never moved. A new Pod has a new name, a new UID and a new address.
        zh-Hant: Pod 是被取代，不是被搬走。新的 Pod 有新的名字、新的 UID、新的位址。
        zh-Hans: Pod 是被取代，不是被搬走。新的 Pod 有新的名字、新的 UID、新的地址。
    goal:
      title:
        en: the old Pods are gone and three new ones are ready
        zh-Hant: 舊的 Pod 走了，三個新的就緒
        zh-Hans: 旧的 Pod 走了，三个新的就绪
      parts:
      - expr: pods('default', 'app=web').all(p, p.created >= step_began())
        met: {en: no old Pod left, zh-Hant: 沒有舊的 Pod, zh-Hans: 没有旧的 Pod}
        unmet:
          en: An old Pod of `web` is still there.
          zh-Hant: "`web` 還有舊的 Pod。"
          zh-Hans: "`web` 还有旧的 Pod。"
      - expr: pods('default', 'app=web').filter(p, p.ready && !p.deleting).size() >= 3
        unmet:
          en: Three new Pods aren't ready yet.
          zh-Hant: 還沒有三個就緒的新 Pod。
          zh-Hans: 还没有三个就绪的新 Pod。
    hints:
    - en: You can delete Pods by name or by label.
      zh-Hant: Pod 可以用名字或標籤來刪。
      zh-Hans: Pod 可以用名字或标签来删。
    - en: All three have the label `app=web`. `-l` selects by label.
      zh-Hant: 三個都有標籤 `app=web`。`-l` 可以用標籤來選。
      zh-Hans: 三个都有标签 `app=web`。`-l` 可以用标签来选。
    - en: "Type: `kubectl delete pods -l app=web`"
      zh-Hant: 輸入：`kubectl delete pods -l app=web`
      zh-Hans: 输入：`kubectl delete pods -l app=web`
  - say:
      en: |
        Clients can't keep up with changing addresses. A **Service** has a stable name and address, and finds its current Pods by
        their *labels*.

        **Your task:** create a Service `web` on port **80**, which shop calls. It should forward to port **8080**, where the Pods
        listen. Watch the failures stop in the picture.
      zh-Hant: |
        這樣的位址沒人追得上。**Service** 有一個不變的位址和名字，靠*標籤*找到它的 Pod，不管今天是哪幾個。

        **任務**：建立一個叫 `web` 的 Service，在 **80** 埠監聽（shop 連的埠），轉到 Pod 在監聽的 **8080** 埠。看著圖中的 shop：
        請求不可以再掉。
      zh-Hans: |
        这样的地址没人追得上。**Service** 有一个不变的地址和名字，靠*标签*找到它的 Pod，不管今天是哪几个。

        **任务**：创建一个叫 `web` 的 Service，在 **80** 端口监听（shop 连的端口），转到 Pod 在监听的 **8080** 端口。
        看着图中的 shop：请求不可以再丢。
    goal:
      title:
        en: shop loses no request for ten seconds
        zh-Hant: 連續十秒，shop 沒有掉任何請求
        zh-Hans: 连续十秒，shop 没有丢任何请求
      parts:
      - expr: exists('Service', 'default', 'web')
        met: {en: Service web exists, zh-Hant: Service web 已存在, zh-Hans: Service web 已存在}
        unmet:
          en: There is no Service `web` yet.
          zh-Hant: 還沒有叫 `web` 的 Service。
          zh-Hans: 还没有叫 `web` 的 Service。
      - expr: get('Service', 'default', 'web').spec.ports.exists(p, p.port == 80)
        met: {en: it has port 80, zh-Hant: 有 80 埠, zh-Hans: 有 80 端口}
        unmet:
          en: The Service doesn't have port 80, which shop calls.
          zh-Hant: Service 沒有 shop 連的 80 埠。
          zh-Hans: Service 没有 shop 连的 80 端口。
      - expr: >-
          has(get('Service', 'default', 'web').spec.selector) && pods('default', 'app=web').size() > 0 &&
          pods('default', 'app=web').all(p, get('Service', 'default', 'web').spec.selector.all(key,
          p.labels[key] == get('Service', 'default', 'web').spec.selector[key]))
        met: {en: it selects the Pods, zh-Hant: 選到了 Pod, zh-Hans: 选到了 Pod}
        unmet:
          en: The Service doesn't select the Pods of `web` by their labels.
          zh-Hant: Service 沒有用標籤選到 `web` 的 Pod。
          zh-Hans: Service 没有用标签选到 `web` 的 Pod。
      - expr: list('EndpointSlice', 'default', 'kubernetes.io/service-name=web').exists(s, s.ports.exists(p, p.port == 8080))
        met: {en: it forwards to 8080, zh-Hant: 轉到 8080, zh-Hans: 转到 8080}
        unmet:
          en: The Service doesn't forward to port 8080.
          zh-Hant: Service 沒有轉到 8080 埠。
          zh-Hans: Service 没有转到 8080 端口。
      - expr: load('shop').totalSince(5) >= 50 && load('shop').lostSince(5) == 0
        met: {en: shop is served, zh-Hant: shop 的請求成功, zh-Hans: shop 的请求成功}
        unmet:
          en: Requests of shop failed in the last five seconds.
          zh-Hant: shop 最近五秒內有請求失敗。
          zh-Hans: shop 最近五秒内有请求失败。
      hold: 10s
    hints:
    - en: "`kubectl expose` creates a Service for a Deployment and copies its selector."
      zh-Hant: "`kubectl expose` 會替 Deployment 建一個 Service，並抄下它的 selector。"
      zh-Hans: "`kubectl expose` 会替 Deployment 建一个 Service，并抄下它的选择器。"
    - when: exists('Service', 'default', 'web')
      say:
        en: >-
          The Service exists. Do its ports match what shop and the Pods use? `kubectl describe service web` shows its ports and
          endpoints.
        zh-Hant: Service 已經有了。把它的埠跟 shop、Pod 用的比一比：`kubectl describe service web`。endpoints 會告訴你它通到哪裡。
        zh-Hans: Service 已经有了。把它的端口跟 shop、Pod 用的比一比：`kubectl describe service web`。endpoints 会告诉你它通到哪里。
      otherwise:
        en: A Service has two ports. Clients call `--port`, and the Pods listen on `--target-port`.
        zh-Hant: Service 有兩個埠：`--port` 是它自己監聽的，`--target-port` 是 Pod 的。
        zh-Hans: Service 有两个端口：`--port` 是它自己监听的，`--target-port` 是 Pod 的。
    - en: "Type: `kubectl expose deployment web --port=80 --target-port=8080`"
      zh-Hant: 輸入：`kubectl expose deployment web --port=80 --target-port=8080`
      zh-Hans: 输入：`kubectl expose deployment web --port=80 --target-port=8080`
  - say:
      en: |
        A Pod can find a Service in two ways: by its DNS name, or through variables such as `WEB_SERVICE_HOST`. The Pod `early` is
        older than the Service:

            kubectl exec early -- env
            kubectl exec early -- wget -qO- http://web
      zh-Hant: |
        要知道 Service 的位址有兩種方法：DNS 名稱，以及 `WEB_SERVICE_HOST` 這類環境變數。Pod `early` 比 Service 還早出現：

            kubectl exec early -- env
            kubectl exec early -- wget -qO- http://web
      zh-Hans: |
        要知道 Service 的地址有两种方法：DNS 名称，以及 `WEB_SERVICE_HOST` 这类环境变量。Pod `early` 比 Service 还早出现：

            kubectl exec early -- env
            kubectl exec early -- wget -qO- http://web
    predict:
      ask:
        en: Which of the two works in early?
        zh-Hant: 在 early 裡，哪一種方法可以用？
        zh-Hans: 在 early 里，哪一种方法可以用？
      options:
      - {en: "Both the variable and the name", zh-Hant: "變數和名稱都有", zh-Hans: "变量和名称都有"}
      - {en: "Only the name, not the variable", zh-Hant: "只有名稱，沒有變數", zh-Hans: "只有名称，没有变量"}
      - {en: "Only the variable, not the name", zh-Hant: "只有變數，沒有名稱", zh-Hans: "只有变量，没有名称"}
      answer: 1
      because:
        en: Variables are set once, when a container starts. DNS names are looked up every time.
        zh-Hant: 變數只在容器啟動時寫一次；DNS 每次都重新問。
        zh-Hans: 变量只在容器启动时写一次；DNS 每次都重新问。
  - say:
      en: |
        Now test it. Replace the Pods one at a time, while shop keeps sending requests:

            kubectl rollout restart deployment web

        New Pods, new addresses, same name.
      zh-Hant: |
        現在來證明。shop 還在送請求，你再一個接一個換掉 Pod：

            kubectl rollout restart deployment web

        新的 Pod、新的位址、同一個名字。
      zh-Hans: |
        现在来证明。shop 还在发请求，你再一个接一个换掉 Pod：

            kubectl rollout restart deployment web

        新的 Pod、新的地址、同一个名字。
    picture: {show: []}
    goal:
      title:
        en: a rollout replaced every Pod, and shop is served
        zh-Hant: 滾動更新換掉了所有 Pod，shop 的請求正常
        zh-Hans: 滚动更新换掉了所有 Pod，shop 的请求正常
      parts:
      - expr: list('ReplicaSet', 'default', 'app=web').exists(r, r.replicas > 0 && r.created >= step_began())
        met: {en: a rollout has begun, zh-Hant: 更版已開始, zh-Hans: 发布已开始}
        unmet:
          en: No rollout of `web` has begun in this step.
          zh-Hant: 這一步還沒有開始 `web` 的更版。
          zh-Hans: 这一步还没有开始 `web` 的发布。
      - expr: >-
          list('ReplicaSet', 'default', 'app=web').exists(r, r.readyReplicas == pods('default', 'app=web').size() &&
          r.readyReplicas >= 3 && r.created >= step_began())
        met: {en: all Pods are replaced, zh-Hant: Pod 都已換新, zh-Hans: Pod 都已换新}
        unmet:
          en: The rollout hasn't ended with three ready Pods yet.
          zh-Hant: 更版還沒有以三個就緒的 Pod 結束。
          zh-Hans: 发布还没有以三个就绪的 Pod 结束。
      - expr: load('shop').totalSince(5) >= 50 && load('shop').lostSince(5) == 0
        met: {en: shop is served, zh-Hant: shop 的請求成功, zh-Hans: shop 的请求成功}
        unmet:
          en: Requests of shop failed in the last five seconds.
          zh-Hant: shop 最近五秒內有請求失敗。
          zh-Hans: shop 最近五秒内有请求失败。
      hold: 5s
    hints:
    - en: A Deployment replaces its Pods one by one when its template changes.
      zh-Hant: Deployment 的範本一改，它就會一個一個換掉 Pod。
      zh-Hans: Deployment 的模板一改，它就会一个一个换掉 Pod。
    - en: One `kubectl rollout` subcommand just changes a timestamp in the template.
      zh-Hant: 有個指令只改範本裡的一個日期：看看 `kubectl rollout`。
      zh-Hans: 有个命令只改模板里的一个日期：看看 `kubectl rollout`。
    - en: "Type: `kubectl rollout restart deployment web`"
      zh-Hant: 輸入：`kubectl rollout restart deployment web`
      zh-Hans: 输入：`kubectl rollout restart deployment web`
  solutions:
  - name: expose
    run:
    - kubectl delete pods -l app=web
    - wait-goal 60s
    - kubectl expose deployment web --port=80 --target-port=8080
    - wait-goal 60s
    - kubectl rollout restart deployment web
    - kubectl rollout status deployment web
  wrong:
  - name: forgot-the-target-port
    run:
    - kubectl delete pods -l app=web
    - wait-goal 60s
    - kubectl expose deployment web --port=80
    detect: get('Service', 'default', 'web').spec.ports.exists(p, p.port == 80 && p.targetPort == 80)
    because:
      en: >-
        Without `--target-port`, the Service forwards to port 80 of the Pods. Nothing listens there, so connections are refused.
        Delete the Service and try again.
      zh-Hant: 沒寫 `--target-port`，Service 就會通到 Pod 的 80 埠，那裡沒有程式在監聽，連線會被拒絕。刪掉重建。
      zh-Hans: 没写 `--target-port`，Service 就会通到 Pod 的 80 端口，那里没有程序在监听，连接会被拒绝。删掉重建。
  - name: wrong-door
    run:
    - kubectl delete pods -l app=web
    - wait-goal 60s
    - kubectl expose deployment web --port=8080
    detect: exists('Service', 'default', 'web') && !get('Service', 'default', 'web').spec.ports.exists(p, p.port == 80)
    because:
      en: This Service finds the Pods, but shop calls port 80 and the Service uses a different port.
      zh-Hant: Pod 是找得到，但 shop 連的是 80 埠，這個 Service 只在別的埠上監聽，那裡沒有回應。
      zh-Hans: Pod 是找得到，但 shop 连的是 80 端口，这个 Service 只在别的端口上监听，那里没有响应。
  - name: all-at-once
    run:
    - kubectl delete pods -l app=web
    - wait-goal 60s
    - kubectl expose deployment web --port=80 --target-port=8080
    - wait-goal 60s
    - kubectl delete pods -l app=web
    detect: >-
      pods('default', 'app=web').exists(p, p.created > get('Service', 'default', 'web').created) &&
      !pods('default', 'app=web').exists(p, p.ready && !p.deleting)
    because:
      en: All the Pods were deleted at once, so the Service had nowhere to send requests. A rollout replaces them one at a time.
      zh-Hant: 所有 Pod 同時被刪掉，Service 就沒有地方可以送請求。滾動更新才會一個一個換。
      zh-Hans: 所有 Pod 同时被删掉，Service 就没有地方可以发请求。滚动更新才会一个一个换。
  debrief:
    en: |
      **A Service is a name, an address and a rule on every node.** It isn't a process. It only sends requests to Pods that match
      its selector and are ready.

      Prefer DNS to variables. Variables only list the Services that existed when the container started.

      Look again: the **Requests** view (`esc tab`) shows answered and lost requests. Were any lost in the restart? Nodes learn
      about a deleted Pod a little late. *Zero lost requests* shows how to fix that.
    zh-Hant: |
      **Service 是一個名字、一個位址，加上每個節點上的一條規則**，不是行程。它靠標籤和就緒狀態挑 Pod；標籤不合或還沒就緒的，
      收不到請求。

      用 DNS，少用變數：變數只包含容器啟動時已存在的 Service。

      再看一次：**請求**畫面（`esc tab`）會顯示成功和掉了的請求。重啟時有沒有掉幾個？節點得知 Pod 走了，總會晚一點；要做到一個都不掉，
      請看《一個請求都不掉》。
    zh-Hans: |
      **Service 是一个名字、一个地址，加上每个节点上的一条规则**，不是进程。它靠标签和就绪状态挑 Pod；标签不合或还没就绪的，
      收不到请求。

      用 DNS，少用变量：变量只包含容器启动时已存在的 Service。

      再看一次：**请求**画面（`esc tab`）会显示成功和丢了的请求。重启时有没有丢几个？节点得知 Pod 走了，总会晚一点；要做到一个都不丢，
      请看《一个请求都不丢》。
