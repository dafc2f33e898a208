apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: hot-pod
  labels: {track: services, level: "3", order: "35"}
spec:
  title: {en: "One hot Pod", zh-Hant: "只有一個 Pod 在忙", zh-Hans: "只有一个 Pod 在忙"}
  summary:
    en: Four Pods behind one Service, and one of them does all the work. More Pods do not help.
    zh-Hant: 一個 Service 後面四個 Pod，事情全是其中一個在做。再多加幾個也沒用。
    zh-Hans: 一个 Service 后面四个 Pod，事情全是其中一个在做。再多加几个也没用。
  minutes: 12
  maps: [CKA/services-networking, CKA/troubleshooting, CKAD/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
    addons: [metrics-server]
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: quotes}
    spec:
      replicas: 1
      selector: {matchLabels: {app: quotes}}
      template:
        metadata: {labels: {app: quotes}}
        spec:
          containers:
          - name: quotes
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            env:
            - {name: TEXT, value: "EUR 42"}
            - {name: LATENCY, value: 125ms}
            - {name: CAPACITY, value: "2"}
            - {name: QUEUE, value: "10"}
            resources: {requests: {cpu: 100m, memory: 32Mi}}
  - apiVersion: v1
    kind: Service
    metadata: {name: quotes}
    spec:
      selector: {app: quotes}
      ports: [{port: 80, targetPort: 8080}]
  load:
  - {name: brokers, target: "http://quotes/price", rate: 24, timeout: 2s, connections: 24}
  settle: 30s
  picture: {show: []}
  steps:
  - say:
      en: |
        `quotes` handles two requests at a time, 125 ms each: **16** a second. The *brokers* send **24** a second, so one in three
        gets a 503. The picture counts them as lost.

        **Your task:** scale to four Pods. They should handle 64 a second.
      zh-Hant: |
        `quotes` 負責報價：一次算兩筆，一筆 125 毫秒，所以一秒 **16** 筆。*brokers* 一秒要問 **24** 次，每三個就有一個收到 503。
        圖中把它們算成掉了的請求。

        **任務**：四個 Pod 應該撐得住 64 筆。讓它變成四個。
      zh-Hans: |
        `quotes` 负责报价：一次算两笔，一笔 125 毫秒，所以一秒 **16** 笔。*brokers* 一秒要问 **24** 次，每三个就有一个收到 503。
        图中把它们算成丢了的请求。

        **任务**：四个 Pod 应该撑得住 64 笔。让它变成四个。
    predict:
      ask:
        en: The brokers keep 24 connections open and reuse them. What changes with four Pods?
        zh-Hant: brokers 開著 24 條連線，一直重複用。變成四個 Pod 之後，對他們來說有什麼不同？
        zh-Hans: brokers 开着 24 条连接，一直重复用。变成四个 Pod 之后，对他们来说有什么不同？
      options:
      - en: Each Pod gets a quarter of the requests
        zh-Hant: 每個 Pod 分到四分之一的請求
        zh-Hans: 每个 Pod 分到四分之一的请求
      - {en: "Nothing at all", zh-Hant: "完全沒有不同", zh-Hans: "完全没有不同"}
      - {en: "The busiest Pod hands some over", zh-Hant: "最忙的 Pod 會分一些出去", zh-Hans: "最忙的 Pod 会分一些出去"}
      answer: 1
      because:
        en: A Service picks a Pod once, when a **connection** opens. Every request on that connection goes to the same Pod.
        zh-Hant: Service 只在**建立連線**的那一刻挑一次 Pod。之後走這條連線的請求全到同一個 Pod，不會再挑。
        zh-Hans: Service 只在**建立连接**的那一刻挑一次 Pod。之后走这条连接的请求全到同一个 Pod，不会再挑。
    goal:
      title: {en: "four Pods are ready", zh-Hant: "四個 Pod 就緒", zh-Hans: "四个 Pod 就绪"}
      parts:
      - expr: pods('default', 'app=quotes').filter(p, p.ready && !p.deleting).size() >= 4
        unmet:
          en: "`quotes` doesn't have four ready Pods yet."
          zh-Hant: "`quotes` 還沒有四個就緒的 Pod。"
          zh-Hans: "`quotes` 还没有四个就绪的 Pod。"
    hints:
    - {en: "A Deployment has a replica count.", zh-Hant: "Deployment 有副本數。", zh-Hans: "Deployment 有副本数。"}
    - {en: "`kubectl scale` changes it.", zh-Hant: "用 `kubectl scale` 改。", zh-Hans: "用 `kubectl scale` 改。"}
    - en: "Type: `kubectl scale deployment quotes --replicas=4`"
      zh-Hant: 輸入：`kubectl scale deployment quotes --replicas=4`
      zh-Hans: 输入：`kubectl scale deployment quotes --replicas=4`
  - say:
      en: |
        Four Pods, four endpoints, and just as many 503s. In the picture, only one Pod has requests. Wait half a minute, then
        see which Pods are busy:

            kubectl top pods
            kubectl get endpointslices

        All 24 connections were opened when there was only one Pod, and they are still open. (gRPC, HTTP/2 and HTTP keep-alive all
        work this way.) The server can close them now and then: see `keepalive_requests` in nginx, `max_requests_per_connection`
        in Envoy, `MAX_CONNECTION_AGE` in gRPC. `quotes` reads the variable `REQUESTS_PER_CONNECTION`.

        **Your task:** stop the 503s by spreading the requests over the Pods.
      zh-Hant: |
        四個 Pod、四個 endpoint，503 卻一個也沒少。圖中只有一個 Pod 收到請求。等個半分鐘，看看是誰在忙：

            kubectl top pods
            kubectl get endpointslices

        那 24 條連線是只有一個 Pod 的時候開的，一直沒斷。（gRPC 和 HTTP/2 天生就是這樣，
        開了 keep-alive 的 HTTP 也是。）伺服器可以定期關閉連線：nginx 叫 `keepalive_requests`，Envoy 叫 `max_requests_per_connection`，gRPC 叫 `MAX_CONNECTION_AGE`。`quotes` 看的是環境變數 `REQUESTS_PER_CONNECTION`。

        **任務**：把請求分散到各個 Pod，不要再有人被拒絕。
      zh-Hans: |
        四个 Pod、四个 endpoint，503 却一个也没少。图中只有一个 Pod 收到请求。等个半分钟，看看是谁在忙：

            kubectl top pods
            kubectl get endpointslices

        那 24 条连接是只有一个 Pod 的时候开的，一直没断。（gRPC 和 HTTP/2 天生就是这样，
        开了 keep-alive 的 HTTP 也是。）服务器可以定期关闭连接：nginx 叫 `keepalive_requests`，Envoy 叫 `max_requests_per_connection`，gRPC 叫 `MAX_CONNECTION_AGE`。`quotes` 看的是环境变量 `REQUESTS_PER_CONNECTION`。

        **任务**：把请求分散到各个 Pod，不要再有人被拒绝。
    goal:
      title: {en: "no request fails for fifteen seconds", zh-Hant: "連續十五秒沒有人被拒絕", zh-Hans: "连续十五秒没有人被拒绝"}
      parts:
      - expr: pods('default', 'app=quotes').filter(p, p.ready && logs('default', p.name).contains('/price')).size() >= 2
        met: {en: several Pods get requests, zh-Hant: 多個 Pod 收到請求, zh-Hans: 多个 Pod 收到请求}
        unmet:
          en: The requests aren't spread over several Pods yet.
          zh-Hant: 請求還沒有分散到多個 Pod。
          zh-Hans: 请求还没有分散到多个 Pod。
      - expr: load('brokers').totalSince(5) >= 80 && load('brokers').lostSince(5) == 0
        met: {en: no recent losses, zh-Hant: 最近沒掉請求, zh-Hans: 最近没丢请求}
        unmet:
          en: Requests failed in the last five seconds.
          zh-Hant: 最近五秒內有請求失敗。
          zh-Hans: 最近五秒内有请求失败。
      hold: 15s
    hints:
    - en: Only new connections are balanced, so clients have to reconnect.
      zh-Hant: 分給誰，是建立連線時決定的。所以要有新的連線。
      zh-Hans: 分给谁，是建立连接时决定的。所以要有新的连接。
    - en: Try ten requests per connection. Each client then reconnects every ten seconds, which is cheap.
      zh-Hant: 每條連線跑個十次就換：十秒換一次，幾乎不花成本。
      zh-Hans: 每条连接跑个十次就换：十秒换一次，几乎不花成本。
    - en: "Type: `kubectl set env deployment/quotes REQUESTS_PER_CONNECTION=10`"
      zh-Hant: 輸入：`kubectl set env deployment/quotes REQUESTS_PER_CONNECTION=10`
      zh-Hans: 输入：`kubectl set env deployment/quotes REQUESTS_PER_CONNECTION=10`
  - say:
      en: |
        The errors have stopped. But will **new** Pods get traffic too?

        **Your task:** add two Pods and change nothing else. All six should be serving within a minute (`kubectl logs`,
        `kubectl top pods`).
      zh-Hant: |
        錯誤停了。但**新的** Pod 也分得到流量嗎？

        **任務**：再加兩個 Pod，其他都不要動。一分鐘內，六個 Pod 每個都要報過價（看 `kubectl logs` 或 `kubectl top pods`）。
      zh-Hans: |
        错误停了。但**新的** Pod 也分得到流量吗？

        **任务**：再加两个 Pod，其他都不要动。一分钟内，六个 Pod 每个都要报过价（看 `kubectl logs` 或 `kubectl top pods`）。
    goal:
      title:
        en: six Pods, and the new ones get requests
        zh-Hant: 六個 Pod，新來的也有事做
        zh-Hans: 六个 Pod，新来的也有事做
      parts:
      - expr: pods('default', 'app=quotes').filter(p, p.ready && !p.deleting).size() >= 6
        met: {en: six Pods are ready, zh-Hant: 六個 Pod 就緒, zh-Hans: 六个 Pod 就绪}
        unmet:
          en: "`quotes` doesn't have six ready Pods yet."
          zh-Hant: "`quotes` 還沒有六個就緒的 Pod。"
          zh-Hans: "`quotes` 还没有六个就绪的 Pod。"
      - expr: >-
          pods('default', 'app=quotes').exists(old, pods('default', 'app=quotes').exists(young,
          young.created - old.created >= 15))
        met: {en: some Pods came later, zh-Hant: 有較晚加入的 Pod, zh-Hans: 有较晚加入的 Pod}
        unmet:
          en: All the Pods started together. Go back to four, and add two at least 15 seconds later.
          zh-Hant: 所有 Pod 是一起啟動的。請縮回四個，至少過 15 秒再加兩個。
          zh-Hans: 所有 Pod 是一起启动的。请缩回四个，至少过 15 秒再加两个。
      - expr: pods('default', 'app=quotes').all(p, logs('default', p.name).contains('/price'))
        unmet:
          en: A Pod hasn't had a request yet. It only gets one when a client reconnects.
          zh-Hant: 有 Pod 還沒收到請求。要有用戶端重新連線，它才收得到。
          zh-Hans: 有 Pod 还没收到请求。要有客户端重新连接，它才收得到。
    hints:
    - en: Change only the replica count. Leave the existing Pods alone.
      zh-Hant: 只改數量。原本那幾個維持原樣。
      zh-Hans: 只改数量。原本那几个维持原样。
    - when: get('Deployment', 'default', 'quotes').spec.template.spec.containers.exists(c, has(c.env) && c.env.exists(e, e.name == 'REQUESTS_PER_CONNECTION'))
      say:
        en: "Use `kubectl scale` again. If the new Pods stay idle, connections last too long: lower `REQUESTS_PER_CONNECTION`."
        zh-Hant: 再用一次 `kubectl scale`。新的還是沒事做，就是連線活太久：`REQUESTS_PER_CONNECTION` 調小，早點斷。
        zh-Hans: 再用一次 `kubectl scale`。新的还是没事做，就是连接活太久：`REQUESTS_PER_CONNECTION` 调小，早点断。
      otherwise:
        en: New Pods stay idle until connections close. A restart rebalances them once; the variable keeps doing it.
        zh-Hant: 連線不關閉，新的 Pod 就一直沒事。重啟只是把連線洗一次牌，設了變數才會一直洗。
        zh-Hans: 连接不关闭，新的 Pod 就一直没事。重启只是把连接洗一次牌，设了变量才会一直洗。
    - en: "Type: `kubectl scale deployment quotes --replicas=6`"
      zh-Hant: 輸入：`kubectl scale deployment quotes --replicas=6`
      zh-Hans: 输入：`kubectl scale deployment quotes --replicas=6`
  solutions:
  - name: hang-up-now-and-then
    run:
    - answer 2
    - kubectl scale deployment quotes --replicas=4
    - wait-goal 60s
    - kubectl set env deployment/quotes REQUESTS_PER_CONNECTION=10
    - wait-goal 120s
    - kubectl scale deployment quotes --replicas=6
    - wait-goal 90s
  wrong:
  - name: even-more-pods
    run:
    - answer 2
    - kubectl scale deployment quotes --replicas=10
    - wait 20s
    detect: get('Deployment', 'default', 'quotes').spec.replicas >= 8 && load('brokers').lostSince(5) > 20
    because:
      en: >-
        The new Pods get no requests, because every connection was opened before they existed. You need new connections, not more
        Pods.
      zh-Hant: 新的 Pod 收不到請求。連線是在它們出現之前就建好的。缺的不是 Pod，是新的連線。
      zh-Hans: 新的 Pod 收不到请求。连接是在它们出现之前就建好的。缺的不是 Pod，是新的连接。
  - name: restart
    run:
    - answer 2
    - kubectl scale deployment quotes --replicas=4
    - wait-goal 60s
    - kubectl rollout restart deployment quotes
    - wait 15s
    - kubectl scale deployment quotes --replicas=6
    - wait 30s
    detect: >-
      has(get('Deployment', 'default', 'quotes').spec.template.metadata.annotations) &&
      !get('Deployment', 'default', 'quotes').spec.template.spec.containers.exists(c, has(c.env) && c.env.exists(e, e.name == 'REQUESTS_PER_CONNECTION')) &&
      pods('default', 'app=quotes').size() >= 6 && pods('default', 'app=quotes').exists(p, p.ready && now() - p.created > 20 && !logs('default', p.name).contains('/price'))
    because:
      en: >-
        A restart closes every connection and spreads the new ones, but only once. Pods added later stay idle until the next
        restart.
      zh-Hant: 重啟會斷掉每一條連線，重連的時候就分散了。但只有這一次。之後才來的新 Pod，只能等下一次重啟。
      zh-Hans: 重启会断掉每一条连接，重连的时候就分散了。但只有这一次。之后才来的新 Pod，只能等下一次重启。
  debrief:
    en: |
      **Load balancing happens when a connection is made.** A Service (kube-proxy, layer 4) sees connections; it never sees
      requests.

      | balanced by | sees | good for |
      |---|---|---|
      | a Service | connections | many short connections |
      | servers that close connections regularly | new connections | HTTP keep-alive, gRPC, database pools |
      | the client, with a *headless* Service | every Pod | gRPC with `round_robin` |
      | an HTTP proxy: Ingress, Gateway, a mesh | every **request** | everything else |

      If a HorizontalPodAutoscaler adds Pods and the average drops but errors continue, look at each Pod separately.
    zh-Hant: |
      **負載是在建立連線的時候分的**。Service（kube-proxy，第四層）看得到連線，看不到請求。

      | 誰來分 | 看得到什麼 | 什麼時候用 |
      |---|---|---|
      | Service | 連線 | 很多短連線 |
      | 定期關閉連線的伺服器 | 連線，但會換新的 | HTTP keep-alive、gRPC、有連線池的資料庫 |
      | 用戶端自己，透過 *headless* Service | 每個 Pod | gRPC 的 `round_robin` |
      | 聽得懂 HTTP 的代理：Ingress、Gateway、service mesh | 每個**請求** | 其他情況 |

      HorizontalPodAutoscaler 加了 Pod，平均降了，錯誤卻還在：看每一個 Pod，不要看平均。
    zh-Hans: |
      **负载是在建立连接的时候分的**。Service（kube-proxy，第四层）看得到连接，看不到请求。

      | 谁来分 | 看得到什么 | 什么时候用 |
      |---|---|---|
      | Service | 连接 | 很多短连接 |
      | 定期关闭连接的服务器 | 连接，但会换新的 | HTTP keep-alive、gRPC、有连接池的数据库 |
      | 客户端自己，通过 *headless* Service | 每个 Pod | gRPC 的 `round_robin` |
      | 听得懂 HTTP 的代理：Ingress、Gateway、service mesh | 每个**请求** | 其他情况 |

      HorizontalPodAutoscaler 加了 Pod，平均降了，错误却还在：看每一个 Pod，不要看平均。
