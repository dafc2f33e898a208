apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: five-seconds
  labels: {track: services, level: "4", order: "37"}
spec:
  title: {en: "Exactly five seconds", zh-Hant: "剛剛好五秒", zh-Hans: "刚刚好五秒"}
  summary:
    en: Most pages take 30 ms. A few take five seconds, never four, never six. Nothing looks busy or broken.
    zh-Hant: 大部分的頁面 30 毫秒。有幾頁要五秒，從來不是四秒，也不是六秒。沒有人在忙，也沒有東西壞掉。
    zh-Hans: 大部分的页面 30 毫秒。有几页要五秒，从来不是四秒，也不是六秒。没有人在忙，也没有东西坏掉。
  minutes: 15
  maps: [CKA/troubleshooting, CKA/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
    addons: [coredns, node-local-dns]
    kubeProxy: {dnsRace: 8}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: stock}
    spec:
      replicas: 2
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
      replicas: 1
      selector: {matchLabels: {app: front}}
      template:
        metadata: {labels: {app: front}}
        spec:
          terminationGracePeriodSeconds: 1
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers:
          - {name: front, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Pod
    metadata: {name: tools}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers:
      - {name: shell, image: "nicolaka/netshoot:v0.13", command: [sleep, infinity]}
  files:
    apart.yaml: |
      # kubectl patch statefulset front --patch-file apart.yaml
      spec:
        template:
          spec:
            dnsConfig:
              options:
              - {name: single-request-reopen}
  load:
  - {name: shoppers, target: "http://stock", rate: 10, timeout: 1s, from: pod/front-0}
  settle: 30s
  timeline:
  - at: 0s
    run:
    - >-
      kubectl patch daemonset node-local-dns -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"dns-cache":"yes"}}}}}'
  steps:
  - say:
      en: |
        Since this morning, a few shoppers have been giving up on pages that take five seconds to load. Send thirty requests and
        see where the time goes:

            kubectl exec tools -- sh -c 'for i in $(seq 30); do curl -s -o /dev/null -w "%{time_namelookup} %{time_total}\n" http://stock; done'

        The first number is the time for the **DNS lookup**. The second is the total.
      zh-Hant: |
        從今天早上開始，有些顧客走了：頁面出不來。肯等的人等得到，要五秒。問個三十次，看看時間花在哪裡：

            kubectl exec tools -- sh -c 'for i in $(seq 30); do curl -s -o /dev/null -w "%{time_namelookup} %{time_total}\n" http://stock; done'

        第一個數字是查到**名稱**的位址花了多久，第二個是全部。
      zh-Hans: |
        从今天早上开始，有些顾客走了：页面出不来。肯等的人等得到，要五秒。问个三十次，看看时间花在哪里：

            kubectl exec tools -- sh -c 'for i in $(seq 30); do curl -s -o /dev/null -w "%{time_namelookup} %{time_total}\n" http://stock; done'

        第一个数字是查到**名称**的地址花了多久，第二个是全部。
    picture: {show: []}
    predict:
      ask:
        en: What takes exactly five seconds, every time?
        zh-Hant: 什麼東西每次都剛剛好五秒？
        zh-Hans: 什么东西每次都刚刚好五秒？
      options:
      - {en: "An overloaded server", zh-Hant: "忙不過來的伺服器", zh-Hans: "忙不过来的服务器"}
      - {en: "A slow disk or network", zh-Hant: "很慢的磁碟或網路", zh-Hans: "很慢的磁盘或网络"}
      - {en: "A timeout", zh-Hant: "逾時", zh-Hans: "超时"}
      answer: 2
      because:
        en: >-
          Real work takes a varying time. A round number means a **timeout**: a packet was lost, and the sender waited, then
          retried. The resolver's default in `/etc/resolv.conf` is `timeout:5`.
        zh-Hant: 做事的時間會多一點、少一點。整數就是**逾時**：有東西掉了，有人照規定等了那麼久，再問一次。`/etc/resolv.conf` 沒特別寫的話，resolver 就等 `timeout:5`。
        zh-Hans: 做事的时间会多一点、少一点。整数就是**超时**：有东西丢了，有人照规定等了那么久，再问一次。`/etc/resolv.conf` 没特别写的话，resolver 就等 `timeout:5`。
  - say:
      en: |
        So some DNS queries are getting lost. CoreDNS is almost idle (`esc :dns`), so look at the path to it. Each node tracks its
        connections in a table, and `front-0` runs on `node-1`.

            kubectl debug node/node-1 -it --profile=sysadmin --image=nicolaka/netshoot:v0.13 -- conntrack -S

        `insert_failed` keeps growing. The C library sends **two** queries at once from the same socket, for IPv4 and IPv6. They
        race for the same table entry, and older kernels silently drop the loser.

        Until this morning, a cache on every node kept DNS out of that table. Is it still there?

            kubectl get daemonsets -n kube-system

        **Your task:** stop the timeouts.
      zh-Hant: |
        所以是問 DNS 的封包偶爾會掉。不是 CoreDNS 掉的，它閒得很（`esc :dns`）。看看路上：每個節點都有一張表，記著所有連線，
        而 `front-0` 跑在 `node-1`。

            kubectl debug node/node-1 -it --profile=sysadmin --image=nicolaka/netshoot:v0.13 -- conntrack -S

        `insert_failed` 一直增加。C 函式庫查一個名稱，會從同一個 socket 同時送出**兩個**查詢：IPv4 和 IPv6 位址。
        兩個都要搶表裡同一個位子，舊一點的核心給了其中一個，另一個就默默丟掉。

        到今天早上為止，每個節點上都有一個快取，讓這些查詢不用進那張表。它還在嗎？

            kubectl get daemonsets -n kube-system

        **任務**：不要再有逾時。
      zh-Hans: |
        所以是问 DNS 的数据包偶尔会丢。不是 CoreDNS 掉的，它闲得很（`esc :dns`）。看看路上：每个节点都有一张表，记着所有连接，
        而 `front-0` 跑在 `node-1`。

            kubectl debug node/node-1 -it --profile=sysadmin --image=nicolaka/netshoot:v0.13 -- conntrack -S

        `insert_failed` 一直增加。C 库查一个名称，会从同一个 socket 同时发出**两个**查询：IPv4 和 IPv6 地址。
        两个都要抢表里同一个位置，旧一点的内核给了其中一个，另一个就默默丢掉。

        到今天早上为止，每个节点上都有一个缓存，让这些查询不用进那张表。它还在吗？

            kubectl get daemonsets -n kube-system

        **任务**：不要再有超时。
    picture: {subject: [daemonset/node-local-dns -n kube-system], show: [dns]}
    goal:
      title: {en: "no request times out for thirty seconds", zh-Hant: "連續三十秒沒有請求逾時", zh-Hans: "连续三十秒没有请求超时"}
      parts:
      - expr: load('shoppers').totalSince(5) >= 40
        met: {en: shoppers send requests, zh-Hant: shoppers 在送請求, zh-Hans: shoppers 在发请求}
        unmet:
          en: Too few requests are being sent. They come from `front-0`, which has to be running.
          zh-Hant: 送出的請求太少。請求來自 `front-0`，它必須在跑。
          zh-Hans: 送出的请求太少。请求来自 `front-0`，它必须在跑。
      - expr: load('shoppers').lostSince(5) == 0
        met: {en: no recent losses, zh-Hant: 最近沒掉請求, zh-Hans: 最近没丢请求}
        unmet:
          en: A request failed in the last five seconds.
          zh-Hant: 最近五秒內有請求失敗。
          zh-Hans: 最近五秒内有请求失败。
      hold: 30s
    hints:
    - en: "`node-local-dns` wants 0 Pods. A DaemonSet only runs on nodes that match its selector."
      zh-Hant: "`node-local-dns` 想要 0 個 Pod。DaemonSet 只會去符合 node selector 的節點。"
      zh-Hans: "`node-local-dns` 想要 0 个 Pod。DaemonSet 只会去符合 node selector 的节点。"
    - en: "No node has the label `dns-cache=yes` that it selects. (Or make `front` send its two queries separately: `cat apart.yaml`.)"
      zh-Hant: 它的 selector 要 `dns-cache=yes` 這個標籤，沒有一個節點有。（或者讓 `front` 把兩個查詢分開問：`cat apart.yaml`。）
      zh-Hans: 它的选择器要 `dns-cache=yes` 这个标签，没有一个节点有。（或者让 `front` 把两个查询分开问：`cat apart.yaml`。）
    - en: "Type: `kubectl label nodes --all dns-cache=yes`"
      zh-Hant: 輸入：`kubectl label nodes --all dns-cache=yes`
      zh-Hans: 输入：`kubectl label nodes --all dns-cache=yes`
  solutions:
  - name: a-cache-on-every-node
    run:
    - answer 3
    - wait 5s
    - kubectl label nodes --all dns-cache=yes
    - wait-goal 90s
  - name: one-question-at-a-time
    run:
    - answer 3
    - wait 5s
    - kubectl patch statefulset front --patch-file apart.yaml
    - wait-goal 90s
  wrong:
  - name: more-name-servers
    run:
    - answer 3
    - kubectl scale deployment coredns -n kube-system --replicas=6
    - wait 20s
    detect: get('Deployment', 'kube-system', 'coredns').spec.replicas >= 4 && load('shoppers').lostSince(10) > 0
    because:
      en: More DNS servers don't help. The query is lost before it reaches any of them.
      zh-Hant: 多幾台 DNS 伺服器也沒用。查詢在到達任何一台之前就掉了。
      zh-Hans: 多几台 DNS 服务器也没用。查询在到达任何一台之前就丢了。
  - name: shorter-patience
    run:
    - answer 3
    - >-
      kubectl patch statefulset front -p '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"timeout","value":"1"}]}}}}}'
    - wait 20s
    detect: >-
      has(get('StatefulSet', 'default', 'front').spec.template.spec.dnsConfig) &&
      get('StatefulSet', 'default', 'front').spec.template.spec.dnsConfig.options.exists(o, o.name == 'timeout') && load('shoppers').lostSince(10) > 0
    because:
      en: The timeout is shorter, but queries are still being lost. This only makes the problem harder to spot.
      zh-Hant: 逾時變短了，但查詢照樣會掉。這只會讓問題更難發現。
      zh-Hans: 超时变短了，但查询照样会丢。这只会让问题更难发现。
  debrief:
    en: |
      **A round number is a timeout.** Its length tells you what was waiting:

      | you see | what is waiting |
      |---|---|
      | 5 s, 10 s | the resolver, for a DNS reply |
      | 1 s, 3 s, 7 s | the kernel, for a reply to its SYN (the wait doubles) |
      | 30 s, 60 s | a proxy or load balancer, for its upstream |
      | 127 s | the kernel, until it gives up connecting |

      - **NodeLocal DNSCache** answers on the node, queries CoreDNS over TCP, and bypasses the table (`NOTRACK`).
      - `single-request-reopen` uses two sockets for the two queries, and `use-vc` uses TCP. musl (Alpine) supports neither.
      - Kernels from 5.0 on fix most of these races.
      - The table can also **fill up**, and then the node drops all new connections. `conntrack -C` counts the entries, and
        `dmesg` says `nf_conntrack: table full`.

      Source: kubernetes/kubernetes#56903.
    zh-Hant: |
      **整數就是逾時**。問清楚是誰的，就知道是誰在等誰：

      | 你看到 | 誰在等 |
      |---|---|
      | 5 秒、10 秒 | resolver 在等 DNS 回答 |
      | 1 秒、3 秒、7 秒 | 核心在等 SYN 的回應（每次加倍） |
      | 30 秒、60 秒 | 代理或負載平衡器在等後端 |
      | 127 秒 | 核心放棄了一條連線 |

      - **NodeLocal DNSCache** 在節點上回答，用 TCP 問 CoreDNS，而且不進那張表（`NOTRACK`）。
      - `single-request-reopen` 讓兩個查詢從兩個 socket 出去，`use-vc` 改用 TCP 問；musl（Alpine）兩個都不認得。
      - 核心 5.0 之後，這種競爭多半已經修好。
      - 同一張表也可能**滿**：那個節點的新連線會全部被丟掉。`conntrack -C` 看數量，`dmesg` 會說 `nf_conntrack: table full`。

      來源：kubernetes/kubernetes#56903。
    zh-Hans: |
      **整数就是超时**。问清楚是谁的，就知道是谁在等谁：

      | 你看到 | 谁在等 |
      |---|---|
      | 5 秒、10 秒 | resolver 在等 DNS 回答 |
      | 1 秒、3 秒、7 秒 | 内核在等 SYN 的响应（每次加倍） |
      | 30 秒、60 秒 | 代理或负载均衡器在等后端 |
      | 127 秒 | 内核放弃了一条连接 |

      - **NodeLocal DNSCache** 在节点上回答，用 TCP 问 CoreDNS，而且不进那张表（`NOTRACK`）。
      - `single-request-reopen` 让两个查询从两个 socket 出去，`use-vc` 改用 TCP 问；musl（Alpine）两个都不认得。
      - 内核 5.0 之后，这种竞争多半已经修好。
      - 同一张表也可能**满**：那个节点的新连接会全部被丢掉。`conntrack -C` 看数量，`dmesg` 会说 `nf_conntrack: table full`。

      来源：kubernetes/kubernetes#56903。
