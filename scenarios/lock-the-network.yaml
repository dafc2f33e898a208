apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: lock-the-network
  labels: {track: services, level: "2", order: "34"}
spec:
  title: {en: "Lock down the network", zh-Hant: "鎖上網路", zh-Hans: "锁上网络"}
  summary:
    en: Any Pod can reach the database. Allow only the ones that need it, without locking yourself out.
    zh-Hant: 任何 Pod 都能連到資料庫。只放需要的進去，別把自己也鎖在外面。
    zh-Hans: 任何 Pod 都能连到数据库。只放需要的进去，别把自己也锁在外面。
  minutes: 15
  maps: [CKA/services-networking, CKAD/services-networking, KCNA/container-orchestration]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
    network: {plugin: calico}
    addons: [coredns]
  manifests:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: guests}
  - apiVersion: v1
    kind: Pod
    metadata: {name: api, labels: {app: api}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: api, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: db, labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: db, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec:
      selector: {app: db}
      ports: [{port: 5432, targetPort: 8080}]
  - apiVersion: v1
    kind: Pod
    metadata: {name: stranger, namespace: guests, labels: {app: stranger}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: stranger, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: drop-box, namespace: guests}
    spec:
      selector: {app: stranger}
      ports: [{port: 80, targetPort: 8080}]
  files:
    db.yaml: |
      # The Pods that may connect to the database.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: db
      spec:
        podSelector:
          matchLabels: {app: db}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: nobody-yet}
    api.yaml: |
      # The Pods that api may connect to.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: api
      spec:
        podSelector:
          matchLabels: {app: api}
        policyTypes: [Egress]
        egress:
        - to:
          - podSelector:
              matchLabels: {app: db}
    dns.yaml: |
      # Every Pod in this namespace may use DNS.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: dns
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
        - to:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: kube-system}
            podSelector:
              matchLabels: {k8s-app: kube-dns}
          ports:
          - {port: 53, protocol: UDP}
          - {port: 53, protocol: TCP}
  load:
  - {name: orders, target: "http://db:5432", rate: 5, timeout: 2s, from: pod/api}
  - {name: spy, target: "http://db.default:5432", rate: 2, timeout: 2s, from: pod/stranger, namespace: guests}
  - {name: leak, target: "http://drop-box.guests", rate: 2, timeout: 2s, from: pod/api}
  settle: 60s
  picture: {show: [labels]}
  steps:
  - say:
      en: |
        The three clients in the picture all get through. **orders** goes from `api` to the database, as it should. **spy**
        reaches the database from another namespace. **leak** goes from `api` to a drop box in `guests`.

        Namespaces don't block traffic. **NetworkPolicies** do. Try one:

            cat db.yaml
            kubectl apply -f db.yaml
      zh-Hant: |
        圖中的三個用戶端全都連得通：**orders** 從 `api` 到資料庫，
        本來就該這樣。**spy** 從別的 namespace 到同一個資料庫。**leak** 從 `api` 到 `guests` 的收件箱。

        Namespace 不會阻擋流量，會阻擋的是 **NetworkPolicy**。先試一條：

            cat db.yaml
            kubectl apply -f db.yaml
      zh-Hans: |
        图中的三个客户端全都连得通：**orders** 从 `api` 到数据库，
        本来就该这样。**spy** 从别的命名空间到同一个数据库。**leak** 从 `api` 到 `guests` 的收件箱。

        Namespace 不会阻挡流量，会阻挡的是 **NetworkPolicy**。先试一条：

            cat db.yaml
            kubectl apply -f db.yaml
    predict:
      ask:
        en: The policy only allows a label that no Pod has. What about other Pods?
        zh-Hant: 這條政策只允許一個沒有 Pod 帶的標籤。其他 Pod 呢？
        zh-Hans: 这条策略只允许一个没有 Pod 带的标签。其他 Pod 呢？
      options:
      - {en: "They still get in: nothing denies them", zh-Hant: "照舊：沒有東西禁止他們", zh-Hans: "照旧：没有东西禁止他们"}
      - {en: "All are blocked, including api", zh-Hant: "全部擋在外面，api 也是", zh-Hans: "全部挡在外面，api 也是"}
      answer: 1
      because:
        en: >-
          A Pod that no policy selects accepts all traffic. Once a policy selects it, only allowed traffic gets through. There are
          no "deny" rules: selecting a Pod denies everything else.
        zh-Hant: 沒有政策選到的 Pod，什麼都收。只要有一條選到它，就只有政策允許的才進得來。沒有「拒絕」這種寫法；選中一個 Pod，*就是*拒絕。
        zh-Hans: 没有策略选到的 Pod，什么都收。只要有一条选到它，就只有策略允许的才进得来。没有“拒绝”这种写法；选中一个 Pod，*就是*拒绝。
  - say:
      en: |
        Blocked packets are dropped, not refused, so clients **wait until they time out**. That is the typical sign of a policy.

        **Your task:** let `api` reach the database, but keep the spy out. Leave `guests` as it is. `nano db.yaml`, then apply
        it again.
      zh-Hant: |
        被擋的封包是被丟棄，不是被拒絕，所以用戶端會**一直等到逾時**；從外面看，政策就是這個樣子。

        **任務**：讓 `api` 連得到資料庫，spy 連不到。不要動 `guests`。`nano db.yaml`，再套用一次。
      zh-Hans: |
        被挡的数据包是被丢弃，不是被拒绝，所以客户端会**一直等到超时**；从外面看，策略就是这个样子。

        **任务**：让 `api` 连得到数据库，spy 连不到。不要动 `guests`。`nano db.yaml`，再应用一次。
    goal:
      title: {en: "orders arrive, the spy is kept out", zh-Hant: "訂單進得來，spy 進不來", zh-Hans: "订单进得来，spy 进不来"}
      parts:
      - expr: get('Pod', 'guests', 'stranger').ready
        met: {en: stranger is running, zh-Hant: stranger 在跑, zh-Hans: stranger 在跑}
        unmet:
          en: The Pod `stranger` in `guests` has to keep running. Rewind if you deleted it.
          zh-Hant: "`guests` 裡的 Pod `stranger` 必須繼續跑。如果刪掉了，請倒轉。"
          zh-Hans: "`guests` 里的 Pod `stranger` 必须继续跑。如果删掉了，请倒转。"
      - expr: load('orders').totalSince(5) >= 20 && load('orders').lostSince(5) == 0
        met: {en: orders arrive, zh-Hant: 訂單進得來, zh-Hans: 订单进得来}
        unmet:
          en: "*orders* failed in the last five seconds."
          zh-Hant: "*orders* 最近五秒內有請求失敗。"
          zh-Hans: "*orders* 最近五秒内有请求失败。"
      - expr: load('spy').lostSince(5) >= 5 && load('spy').denied > 0
        met: {en: spy is kept out, zh-Hant: spy 被擋下, zh-Hans: spy 被挡下}
        unmet:
          en: No policy has kept the *spy* out for five seconds yet.
          zh-Hant: 還沒有政策連續五秒擋下 *spy*。
          zh-Hans: 还没有策略连续五秒挡下 *spy*。
      hold: 3s
    hints:
    - en: Which label does the Pod `api` have? `kubectl get pods --show-labels`
      zh-Hant: "`api` 這個 Pod 帶什麼標籤？`kubectl get pods --show-labels`"
      zh-Hans: "`api` 这个 Pod 带什么标签？`kubectl get pods --show-labels`"
    - en: "In `db.yaml`, change `app: nobody-yet` to `app: api`. On its own, a `podSelector` matches Pods in the same namespace."
      zh-Hant: "`db.yaml` 裡的 `app: nobody-yet` 改成 `app: api`。只寫 `podSelector`，指的是同一個 namespace 的 Pod。"
      zh-Hans: "`db.yaml` 里的 `app: nobody-yet` 改成 `app: api`。只写 `podSelector`，指的是同一个命名空间的 Pod。"
    - en: >-
        Type: `kubectl patch networkpolicy db -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}]}]}}'`
      zh-Hant: 輸入：`kubectl patch networkpolicy db -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}]}]}}'`
      zh-Hans: 输入：`kubectl patch networkpolicy db -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}]}]}}'`
  - say:
      en: |
        Now the leak. `api` can still connect to anything. `api.yaml` limits it to the database:

            cat api.yaml
            kubectl apply -f api.yaml

        Watch *orders* for a few seconds before you go on.
      zh-Hant: |
        接下來是 leak。`api` 現在還能連到任何地方。`api.yaml` 只准它做一件事，連資料庫：

            cat api.yaml
            kubectl apply -f api.yaml

        先看 *orders* 幾秒，再往下。
      zh-Hans: |
        接下来是 leak。`api` 现在还能连到任何地方。`api.yaml` 只准它做一件事，连数据库：

            cat api.yaml
            kubectl apply -f api.yaml

        先看 *orders* 几秒，再往下。
    predict:
      ask:
        en: The database is allowed. So why do the orders fail?
        zh-Hant: 明明允許連資料庫。訂單怎麼掉了？
        zh-Hans: 明明允许连数据库。订单怎么丢了？
      options:
      - en: The database's policy must list api's address
        zh-Hant: 資料庫的政策要寫 api 的位址
        zh-Hans: 数据库的策略要写 api 的地址
      - en: "`api` first has to look up the address of `db`"
        zh-Hant: 往 `db` 的第一個封包之前，得先問一句：它的位址是什麼？
        zh-Hans: 往 `db` 的第一个数据包之前，得先问一句：它的地址是什么？
      - {en: "Policies need a Pod restart", zh-Hant: "政策要重啟 Pod 才生效", zh-Hans: "策略要重启 Pod 才生效"}
      answer: 1
      because:
        en: >-
          DNS lookups are network traffic too. `api` may only talk to the database, so it can't reach DNS to find out where the
          database is.
        zh-Hant: 查名稱走的是同一個網路。只准跟資料庫通訊，就不准跟 DNS 通訊，也就永遠不知道資料庫在哪裡。
        zh-Hans: 查名称走的是同一个网络。只准跟数据库通信，就不准跟 DNS 通信，也就永远不知道数据库在哪里。
  - say:
      en: |
        This is the most common way to lock yourself out. Names fail, but addresses work:

            kubectl exec api -- nslookup db.default.svc.cluster.local
            kubectl exec api -- wget -qO- -T 2 http://$(kubectl get service db -o jsonpath='{.spec.clusterIP}'):5432

        **Your task:** let orders through, with leak and spy still blocked, and `guests` left as it is. Policies add up: traffic
        is allowed if any of them allows it.
      zh-Hant: |
        把自己鎖在外面，最常見的就是這樣。名稱查不到，位址卻通：

            kubectl exec api -- nslookup db.default.svc.cluster.local
            kubectl exec api -- wget -qO- -T 2 http://$(kubectl get service db -o jsonpath='{.spec.clusterIP}'):5432

        **任務**：訂單進得來，leak 堵住，spy 仍在外面，不要動 `guests`。政策是相加的：任何一條允許，就是允許。
      zh-Hans: |
        把自己锁在外面，最常见的就是这样。名称查不到，地址却通：

            kubectl exec api -- nslookup db.default.svc.cluster.local
            kubectl exec api -- wget -qO- -T 2 http://$(kubectl get service db -o jsonpath='{.spec.clusterIP}'):5432

        **任务**：订单进得来，leak 堵住，spy 仍在外面，不要动 `guests`。策略是相加的：任何一条允许，就是允许。
    picture: {show: [labels, dns]}
    goal:
      title:
        en: orders arrive, leak and spy are blocked
        zh-Hant: 訂單通，leak 和 spy 都不通
        zh-Hans: 订单通，leak 和 spy 都不通
      parts:
      - expr: get('Pod', 'guests', 'stranger').ready
        met: {en: stranger is running, zh-Hant: stranger 在跑, zh-Hans: stranger 在跑}
        unmet:
          en: The Pod `stranger` in `guests` has to keep running. Rewind if you deleted it.
          zh-Hant: "`guests` 裡的 Pod `stranger` 必須繼續跑。如果刪掉了，請倒轉。"
          zh-Hans: "`guests` 里的 Pod `stranger` 必须继续跑。如果删掉了，请倒转。"
      - expr: list('EndpointSlice', 'guests').exists(s, s.endpoints.size() > 0 && s.ports.exists(p, p.port == 8080))
        met: {en: drop-box is intact, zh-Hant: drop-box 完好, zh-Hans: drop-box 完好}
        unmet:
          en: The Service `drop-box` in `guests` has to stay as it was.
          zh-Hant: "`guests` 裡的 Service `drop-box` 必須維持原樣。"
          zh-Hans: "`guests` 里的 Service `drop-box` 必须维持原样。"
      - expr: load('orders').totalSince(5) >= 20 && load('orders').lostSince(5) == 0
        met: {en: orders arrive, zh-Hant: 訂單進得來, zh-Hans: 订单进得来}
        unmet:
          en: "*orders* failed in the last five seconds."
          zh-Hant: "*orders* 最近五秒內有請求失敗。"
          zh-Hans: "*orders* 最近五秒内有请求失败。"
      - expr: load('spy').lostSince(5) >= 5 && load('spy').denied > 0
        met: {en: spy is kept out, zh-Hant: spy 被擋下, zh-Hans: spy 被挡下}
        unmet:
          en: No policy has kept the *spy* out for five seconds yet.
          zh-Hant: 還沒有政策連續五秒擋下 *spy*。
          zh-Hans: 还没有策略连续五秒挡下 *spy*。
      - expr: load('leak').lostSince(5) >= 5 && load('leak').denied > 0
        met: {en: leak is stopped, zh-Hant: leak 被擋下, zh-Hans: leak 被挡下}
        unmet:
          en: No policy has stopped the *leak* for five seconds yet.
          zh-Hant: 還沒有政策連續五秒擋下 *leak*。
          zh-Hans: 还没有策略连续五秒挡下 *leak*。
      hold: 5s
    hints:
    - en: Which Pods serve DNS, and on which port? `kubectl get pods -n kube-system --show-labels`
      zh-Hant: 這裡哪些 Pod 提供 DNS？在哪個埠？`kubectl get pods -n kube-system --show-labels`
      zh-Hans: 这里哪些 Pod 提供 DNS？在哪个端口？`kubectl get pods -n kube-system --show-labels`
    - en: There is a third file, `dns.yaml`. It is worth having in every namespace.
      zh-Hant: 還有第三個檔案 `dns.yaml`。每個 namespace 都值得放一份。
      zh-Hans: 还有第三个文件 `dns.yaml`。每个命名空间都值得放一份。
    - en: "Type: `kubectl apply -f dns.yaml`"
      zh-Hant: 輸入：`kubectl apply -f dns.yaml`
      zh-Hans: 输入：`kubectl apply -f dns.yaml`
  solutions:
  - name: three-policies
    run:
    - kubectl apply -f db.yaml
    - wait 3s
    - >-
      kubectl patch networkpolicy db -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}]}]}}'
    - wait-goal 60s
    - kubectl apply -f api.yaml
    - wait 5s
    - kubectl apply -f dns.yaml
    - wait-goal 60s
  - name: any-name-server
    run:
    - kubectl apply -f db.yaml
    - sed -i s/nobody-yet/api/ db.yaml
    - kubectl apply -f db.yaml
    - wait-goal 60s
    - kubectl apply -f api.yaml
    - >-
      kubectl patch networkpolicy api --type=json -p
      '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"},{"port":53}]}}]'
    - wait-goal 60s
  wrong:
  - name: open-again
    run:
    - >-
      kubectl patch networkpolicy db -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}]}]}}'
    - kubectl apply -f db.yaml
    - >-
      kubectl patch networkpolicy db -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}]}]}}'
    - wait-goal 60s
    - kubectl apply -f api.yaml
    - wait 3s
    - >-
      kubectl patch networkpolicy api -p '{"spec":{"egress":[{}]}}'
    - wait 10s
    detect: get('NetworkPolicy', 'default', 'api').spec.egress.exists(e, !has(e.to) && !has(e.ports))
    because:
      en: "`egress: [{}]` allows all outgoing traffic. The orders are back, but so is the leak. Allow only what was missing: DNS."
      zh-Hant: "`egress: [{}]` 等於對誰都全部放行：訂單回來了，leak 也回來了。只要補上少掉的那一樣：問 DNS。"
      zh-Hans: "`egress: [{}]` 等于对谁都全部放行：订单回来了，leak 也回来了。只要补上少掉的那一样：问 DNS。"
  debrief:
    en: |
      - A policy **selects** Pods and lists what is allowed. Everything else is denied. Pods that no policy selects stay open.
      - Both ends must allow a connection: the sender's *egress* and the receiver's *ingress*. Replies are always allowed.
      - In one `from` entry, `namespaceSelector` and `podSelector` mean **and**. As two entries, they mean **or**. One dash makes
        the difference.
      - The **network plugin** enforces policies. Plain flannel silently ignores them, so test yours with a connection that should
        fail.
    zh-Hant: |
      - 政策**選出** Pod，列出允許的事。被選中又不在名單上，就是拒絕；沒被選中，就是全開。
      - 一條連線要兩頭都允許：發送端的 *egress*，和接收端的 *ingress*。回應一律放行。
      - `from` 的同一項裡，`namespaceSelector` 加 `podSelector` 是**而且**；寫成兩項就是**或者**。差別只在一個減號。
      - 執行政策的是**網路外掛**。只有 flannel 的話，政策存得進去，卻一聲不吭地被忽略：拿一條「應該失敗」的連線來試試你的。
    zh-Hans: |
      - 策略**选出** Pod，列出允许的事。被选中又不在名单上，就是拒绝；没被选中，就是全开。
      - 一条连接要两头都允许：发送端的 *egress*，和接收端的 *ingress*。响应一律放行。
      - `from` 的同一项里，`namespaceSelector` 加 `podSelector` 是**而且**；写成两项就是**或者**。差别只在一个减号。
      - 执行策略的是**网络插件**。只有 flannel 的话，策略存得进去，却一声不吭地被忽略：拿一条“应该失败”的连接来试试你的。
