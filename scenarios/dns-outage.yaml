apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: dns-outage
  labels: {track: services, level: "3", order: "36"}
spec:
  title: {en: "Replay: total DNS outage", zh-Hant: "重播：DNS 全面中斷", zh-Hans: "复盘：DNS 全面中断"}
  summary:
    en: Every request fails, yet every application is running. Based on a large retailer's postmortem.
    zh-Hant: 所有東西同時失敗，所有東西又都在跑。改編自一家大型電商公開的事故報告。
    zh-Hans: 所有东西同时失败，所有东西又都在跑。改编自一家大型电商公开的事故报告。
  minutes: 15
  maps: [CKA/troubleshooting, CKA/services-networking, KCNA/cloud-native-architecture]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
    addons: [coredns]
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: stock}
    spec:
      replicas: 3
      selector: {matchLabels: {app: stock}}
      template:
        metadata: {labels: {app: stock}}
        spec:
          containers:
          - {name: stock, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: stock}
    spec:
      selector: {app: stock}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: front}
    spec:
      clusterIP: None
      selector: {app: front}
      ports: [{port: 80}]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: front}
    spec:
      serviceName: front
      replicas: 2
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: front}}
      template:
        metadata: {labels: {app: front}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - {name: front, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  files:
    ndots.yaml: |
      # kubectl patch statefulset front --patch-file ndots.yaml
      spec:
        template:
          spec:
            dnsConfig:
              options:
              - {name: ndots, value: "2"}
  load:
  - {name: shoppers, target: "http://stock.default.svc.cluster.local", rate: 15, timeout: 3s, from: pod/front-0}
  - {name: bargain-hunters, target: "http://stock.default.svc.cluster.local", rate: 15, timeout: 3s, from: pod/front-1}
  settle: 20s
  timeline:
  - at: 0s
    run:
    - kubectl set resources deployment coredns -n kube-system --limits=cpu=10m,memory=50Mi --requests=cpu=10m,memory=50Mi
    - kubectl scale deployment coredns -n kube-system --replicas=1
  picture: {subject: [deployment/coredns -n kube-system], show: [dns]}
  steps:
  - say:
      en: |
        It's a quiet morning. `front` calls `stock` for every page. The platform team has just tidied up: CoreDNS "never used more
        than 8m", so they removed one of its two replicas and limited the other to 10m and 50Mi.

        Watch the two clients in the picture for 30 seconds. Then see what is still running:

            kubectl get pods
            kubectl get pods -n kube-system -l k8s-app=kube-dns
      zh-Hant: |
        安靜的早上：`front` 每一頁都要問 `stock`。平台組剛有人整理過：CoreDNS「從來沒用超過 8m」，所以兩台收掉一台，
        剩下那台上限 10m、50Mi。

        看著圖中的兩個用戶端半分鐘。然後看看誰在跑，誰沒在跑：

            kubectl get pods
            kubectl get pods -n kube-system -l k8s-app=kube-dns
      zh-Hans: |
        安静的早上：`front` 每一页都要问 `stock`。平台组刚有人整理过：CoreDNS“从来没用超过 8m”，所以两台收掉一台，
        剩下那台上限 10m、50Mi。

        看着图中的两个客户端半分钟。然后看看谁在跑，谁没在跑：

            kubectl get pods
            kubectl get pods -n kube-system -l k8s-app=kube-dns
    picture: {subject: [], show: [], veil: [deployment/coredns -n kube-system]}
    predict:
      ask:
        en: Every request fails, but the shop's Pods are all Ready. Where do you look first?
        zh-Hant: 商店全都失敗，它們的 Pod 卻全是 Running、Ready。先看哪裡？
        zh-Hans: 商店全都失败，它们的 Pod 却全是 Running、Ready。先看哪里？
      options:
      - {en: "In each Pod's log", zh-Hant: "每個 Pod 的日誌", zh-Hans: "每个 Pod 的日志"}
      - {en: "At what they all depend on", zh-Hant: "它們都需要的東西", zh-Hans: "它们都需要的东西"}
      - {en: "At the last release of stock", zh-Hant: "stock 上一次更版", zh-Hans: "stock 上一次发布"}
      answer: 1
      because:
        en: >-
          When everything fails at once, suspect something shared: DNS, the network, clocks or certificates. Check DNS first,
          because every request starts with a lookup.
        zh-Hant: 全部同時失敗的時候，先懷疑共用的東西：DNS、網路、時鐘、憑證；先看 DNS，因為每個請求都從查名稱開始。
        zh-Hans: 全部同时失败的时候，先怀疑共用的东西：DNS、网络、时钟、证书；先看 DNS，因为每个请求都从查名称开始。
  - say:
      en: |
        CoreDNS keeps getting `OOMKilled`. Queries arrive faster than 10m of CPU can answer them, and the queue outgrows the 50Mi
        limit. After each restart, all the clients retry at once.

        **Your task:** bring the shop back quickly. You can find a tidier fix later.
      zh-Hant: |
        `OOMKilled`，重啟，又被殺。查詢進來的速度，比 10m 的 CPU 答得出來的還快；排隊的要記憶體；上限是 50Mi。每次重啟回來，
        所有用戶端又同時重試。

        **任務**：把商店救回來。先求快，漂亮的做法等一下再說。
      zh-Hans: |
        `OOMKilled`，重启，又被杀。查询进来的速度，比 10m 的 CPU 答得出来的还快；排队的要内存；上限是 50Mi。每次重启回来，
        所有客户端又同时重试。

        **任务**：把商店救回来。先求快，漂亮的做法等一下再说。
    goal:
      title: {en: "no request is lost for fifteen seconds", zh-Hant: "連續十五秒沒有掉請求", zh-Hans: "连续十五秒没有丢请求"}
      parts:
      - expr: pods('default', 'app=front').filter(p, p.ready).size() >= 2
        met: {en: front is running, zh-Hant: front 在跑, zh-Hans: front 在跑}
        unmet:
          en: "Both Pods of `front` have to be running: the requests come from them."
          zh-Hant: "`front` 的兩個 Pod 都必須在跑：請求是它們送出的。"
          zh-Hans: "`front` 的两个 Pod 都必须在跑：请求是它们送出的。"
      - expr: >-
          load('shoppers').totalSince(5) >= 60 && load('shoppers').lostSince(5) == 0 &&
          load('bargain-hunters').totalSince(5) >= 60 && load('bargain-hunters').lostSince(5) == 0
        met: {en: no recent losses, zh-Hant: 最近沒掉請求, zh-Hans: 最近没丢请求}
        unmet:
          en: The shop hasn't yet served every request for five seconds.
          zh-Hant: 商店還沒有連續五秒回應每一個請求。
          zh-Hans: 商店还没有连续五秒响应每一个请求。
      hold: 15s
    hints:
    - en: "`esc :dns` shows how far behind each DNS server is. What would help it keep up?"
      zh-Hant: "`esc :dns` 看得到每台名稱伺服器落後多少。怎樣它才跟得上？"
      zh-Hans: "`esc :dns` 看得到每台 DNS 服务器落后多少。怎样它才跟得上？"
    - en: Give it more CPU with `kubectl set resources`, or more replicas with `kubectl scale`. Both need `-n kube-system`.
      zh-Hant: 給每台多一點處理器，或多開幾台。`kubectl set resources` 改上限，`kubectl scale` 改數量；都要加 `-n kube-system`。
      zh-Hans: 给每台多一点处理器，或多开几台。`kubectl set resources` 改上限，`kubectl scale` 改数量；都要加 `-n kube-system`。
    - en: "Type: `kubectl set resources deployment coredns -n kube-system --limits=cpu=500m,memory=170Mi`"
      zh-Hant: 輸入：`kubectl set resources deployment coredns -n kube-system --limits=cpu=500m,memory=170Mi`
      zh-Hans: 输入：`kubectl set resources deployment coredns -n kube-system --limits=cpu=500m,memory=170Mi`
  - say:
      en: |
        The shop is back. But why does one page need **eight** DNS queries? Look at the queries (`esc :dns`) and at the
        resolver settings of `front`:

            kubectl exec front-0 -- cat /etc/resolv.conf

        With `ndots:5`, a name with fewer than five dots is first tried with each `search` domain appended.
        `stock.default.svc.cluster.local` has four.
      zh-Hant: |
        救回來了。但為什麼一頁要查詢**八次**？看看都在問什麼（`esc :dns`），再看 `front` 的 resolver：

            kubectl exec front-0 -- cat /etc/resolv.conf

        `ndots:5`：名稱少於五個點，就先把 `search` 的每一項接在後面試一遍。`stock.default.svc.cluster.local` 只有四個點。
      zh-Hans: |
        救回来了。但为什么一页要查询**八次**？看看都在问什么（`esc :dns`），再看 `front` 的 resolver：

            kubectl exec front-0 -- cat /etc/resolv.conf

        `ndots:5`：名称少于五个点，就先把 `search` 的每一项接在后面试一遍。`stock.default.svc.cluster.local` 只有四个点。
    predict:
      ask:
        en: Which of these names resolves on the first try?
        zh-Hant: 下面哪個名稱，問第一次就找到？
        zh-Hans: 下面哪个名称，问第一次就找到？
      options:
      - {en: "stock", zh-Hant: "stock", zh-Hans: "stock"}
      - en: stock.default.svc.cluster.local
        zh-Hant: stock.default.svc.cluster.local
        zh-Hans: stock.default.svc.cluster.local
      - {en: "pay.example.com", zh-Hant: "pay.example.com", zh-Hans: "pay.example.com"}
      answer: 0
      because:
        en: >-
          `stock` plus the first search domain, `default.svc.cluster.local`, is a match. The full name is first tried as
          `…local.default.svc.cluster.local`. To mark it as complete, add a trailing dot or lower `ndots`.
        zh-Hant: "`stock` 後面接上 `default.svc.cluster.local`，就中了。完整名稱反而先被試成 `…local.default.svc.cluster.local`；要在最後面加一個點，或把 `ndots` 調小，resolver 才知道它已經完整。"
        zh-Hans: "`stock` 后面接上 `default.svc.cluster.local`，就中了。完整名称反而先被试成 `…local.default.svc.cluster.local`；要在最后面加一个点，或把 `ndots` 调小，resolver 才知道它已经完整。"
  - say:
      en: |
        **Your task:** make the clients send fewer queries (`cat ndots.yaml`). Then prove that **one** CoreDNS with 10m of CPU is
        enough after all:

            kubectl set resources deployment coredns -n kube-system --requests=cpu=10m,memory=50Mi --limits=cpu=10m,memory=170Mi
            kubectl scale deployment coredns -n kube-system --replicas=1
      zh-Hant: |
        **任務**：讓用戶端少問幾次（`cat ndots.yaml`），然後證明給大家看：平台組其實可以如願。**一台** CoreDNS，只給 10m 的 CPU，
        就要撐得住整家店。

            kubectl set resources deployment coredns -n kube-system --requests=cpu=10m,memory=50Mi --limits=cpu=10m,memory=170Mi
            kubectl scale deployment coredns -n kube-system --replicas=1
      zh-Hans: |
        **任务**：让客户端少问几次（`cat ndots.yaml`），然后证明给大家看：平台组其实可以如愿。**一台** CoreDNS，只给 10m 的 CPU，
        就要撑得住整家店。

            kubectl set resources deployment coredns -n kube-system --requests=cpu=10m,memory=50Mi --limits=cpu=10m,memory=170Mi
            kubectl scale deployment coredns -n kube-system --replicas=1
    goal:
      title:
        en: one small CoreDNS, no request lost
        zh-Hant: 只用一個小的 CoreDNS，沒有掉請求
        zh-Hans: 只用一个小的 CoreDNS，没有丢请求
      parts:
      - expr: pods('default', 'app=front').all(p, has(p.spec.dnsConfig))
        met: {en: front has a dnsConfig, zh-Hant: front 有 dnsConfig, zh-Hans: front 有 dnsConfig}
        unmet:
          en: A Pod of `front` still has the default resolver settings.
          zh-Hant: "`front` 還有 Pod 用預設的 DNS 設定。"
          zh-Hans: "`front` 还有 Pod 用默认的 DNS 设置。"
      - expr: pods('default', 'app=front').filter(p, p.ready).size() >= 2
        met: {en: front is running, zh-Hant: front 在跑, zh-Hans: front 在跑}
        unmet:
          en: "Both Pods of `front` have to be running: the requests come from them."
          zh-Hant: "`front` 的兩個 Pod 都必須在跑：請求是它們送出的。"
          zh-Hans: "`front` 的两个 Pod 都必须在跑：请求是它们送出的。"
      - expr: >-
          pods('kube-system', 'k8s-app=kube-dns').all(p, p.spec.containers.all(c, has(c.resources.limits.cpu) &&
          milli(c.resources.limits.cpu) <= 10))
        met: {en: CoreDNS limited to 10m, zh-Hant: CoreDNS 上限 10m, zh-Hans: CoreDNS 上限 10m}
        unmet:
          en: A CoreDNS Pod may still use more than 10m of CPU.
          zh-Hant: 還有 CoreDNS 的 Pod 可以用超過 10m 的 CPU。
          zh-Hans: 还有 CoreDNS 的 Pod 可以用超过 10m 的 CPU。
      - expr: >-
          pods('kube-system', 'k8s-app=kube-dns').size() == 1 && pods('kube-system', 'k8s-app=kube-dns').all(p, p.ready &&
          !p.deleting)
        met: {en: one ready CoreDNS, zh-Hant: 一個就緒的 CoreDNS, zh-Hans: 一个就绪的 CoreDNS}
        unmet:
          en: There has to be exactly one CoreDNS Pod, and it has to be ready.
          zh-Hant: CoreDNS 的 Pod 必須剛好一個，而且已經就緒。
          zh-Hans: CoreDNS 的 Pod 必须刚好一个，而且已经就绪。
      - expr: >-
          load('shoppers').totalSince(5) >= 60 && load('shoppers').lostSince(5) == 0 &&
          load('bargain-hunters').totalSince(5) >= 60 && load('bargain-hunters').lostSince(5) == 0
        met: {en: no recent losses, zh-Hant: 最近沒掉請求, zh-Hans: 最近没丢请求}
        unmet:
          en: The shop hasn't yet served every request for five seconds.
          zh-Hant: 商店還沒有連續五秒回應每一個請求。
          zh-Hans: 商店还没有连续五秒响应每一个请求。
      hold: 15s
    hints:
    - en: A Pod's `dnsConfig` changes its `/etc/resolv.conf`. The file is a patch for the StatefulSet.
      zh-Hant: Pod 的 `dnsConfig` 會改它的 `/etc/resolv.conf`。那個檔案是給 StatefulSet 的 patch。
      zh-Hans: Pod 的 `dnsConfig` 会改它的 `/etc/resolv.conf`。那个文件是给 StatefulSet 的 patch。
    - en: Patch first. Once both `front` Pods have been replaced, lower the CoreDNS limit.
      zh-Hant: 先 patch；等 `front` 的兩個 Pod 都換過，再把 CoreDNS 的上限調低。
      zh-Hans: 先 patch；等 `front` 的两个 Pod 都换过，再把 CoreDNS 的上限调低。
    - en: "Type: `kubectl patch statefulset front --patch-file ndots.yaml`"
      zh-Hant: 輸入：`kubectl patch statefulset front --patch-file ndots.yaml`
      zh-Hans: 输入：`kubectl patch statefulset front --patch-file ndots.yaml`
  solutions:
  - name: room-then-fewer-questions
    run:
    - wait 15s
    - kubectl set resources deployment coredns -n kube-system --limits=cpu=500m,memory=170Mi
    - wait-goal 90s
    - kubectl patch statefulset front --patch-file ndots.yaml
    - wait 10s
    - kubectl set resources deployment coredns -n kube-system --limits=cpu=10m,memory=170Mi
    - wait-goal 90s
  wrong:
  - name: restart-the-shop
    run:
    - wait 10s
    - kubectl rollout restart deployment stock
    - wait 10s
    detect: has(get('Deployment', 'default', 'stock').spec.template.metadata.annotations) && load('shoppers').lostSince(5) > 0
    because:
      en: "`stock` was healthy all along. Clients just can't resolve its name, and new Pods don't change that. Look at DNS."
      zh-Hant: "`stock` 從頭到尾都好好的，只是沒有人找得到它。新的 Pod 也好好的，一樣沒人找得到。去看 DNS。"
      zh-Hans: "`stock` 从头到尾都好好的，只是没有人找得到它。新的 Pod 也好好的，一样没人找得到。去看 DNS。"
  debrief:
    en: |
      In January 2019, a slow backend made a large retailer's clients retry their requests. They didn't cache DNS, each lookup
      took ten queries, and CoreDNS had 100Mi. It was OOM-killed again and again. Every service went down, including
      **monitoring**, which needed DNS to send alerts.

      - Size DNS for the worst minute, not the average. Avoid tight CPU limits and leave memory for a queue.
      - Use short names (`stock`), a trailing dot or `ndots: 2`. With many clients, add **NodeLocal DNSCache**.
      - Retries multiply load. Back off, and cap them.
      - Alerting must not depend on what it monitors. Probe from outside the cluster, and alert on silence too.

      Source: Zalando, `kubernetes-on-aws`, postmortem "Total DNS outage in Kubernetes cluster".
    zh-Hant: |
      2019 年 1 月，一家大型電商的後端變慢，用戶端開始重試。它們的執行環境不快取名稱，每個名稱要問十次，CoreDNS 只有 100Mi。
      它一再因記憶體不足被殺掉：所有服務都停了，**監控**也停了，因為它要先查得到名稱，才送得出警報。

      - 名稱伺服器的餘裕要照最糟的一分鐘算，不是照平均：處理器不要卡太緊，記憶體要留給排隊的。
      - 用短名稱（`stock`）、結尾加一個點，或給愛用長名稱的用戶端 `ndots: 2`；用戶端很多，就上 **NodeLocal DNSCache**。
      - 重試會相乘。要退避，要設上限。
      - 警報不能依賴它所監看的東西。從叢集外面問，而且沉默也要能把人叫醒。

      來源：Zalando `kubernetes-on-aws` 的事後報告「Total DNS outage in Kubernetes cluster」。
    zh-Hans: |
      2019 年 1 月，一家大型电商的后端变慢，客户端开始重试。它们的运行环境不缓存名称，每个名称要问十次，CoreDNS 只有 100Mi。
      它一再因内存不足被杀掉：所有服务都停了，**监控**也停了，因为它要先查得到名称，才送得出告警。

      - DNS 服务器的余量要照最糟的一分钟算，不是照平均：处理器不要卡太紧，内存要留给排队的。
      - 用短名称（`stock`）、结尾加一个点，或给爱用长名称的客户端 `ndots: 2`；客户端很多，就上 **NodeLocal DNSCache**。
      - 重试会相乘。要退避，要设上限。
      - 告警不能依赖它所监控的东西。从集群外面问，而且沉默也要能把人叫醒。

      来源：Zalando `kubernetes-on-aws` 的事后报告“Total DNS outage in Kubernetes cluster”。
