apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: zero-lost
  labels: {track: shutdown, level: "3", order: "53"}
spec:
  title: {en: "Zero lost requests", zh-Hant: "一個請求都不掉", zh-Hans: "一个请求都不丢"}
  summary:
    en: Every release loses a few requests. Find out exactly when, and get to zero.
    zh-Hant: 每次更版都會掉幾個請求。找出是在哪幾秒掉的，讓它變成零。
    zh-Hans: 每次发布都会丢几个请求。找出是在哪几秒丢的，让它变成零。
  minutes: 15
  maps: [CKAD/application-deployment, CKAD/application-observability-maintenance]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  images:
  - name: acme/checkout
    about: >-
      The checkout of this lesson; a purchase takes 300 ms. On SIGTERM it stops listening and drops purchases in flight. With
      DRAIN=25s it takes up to that long to finish them.
    tags: ["1"]
    size: 21000000
    entrypoint: [/checkout]
    expose: [8080]
    shell: ash
    tools: busybox
    programs:
    - path: /checkout
      log: [{text: "checkout: open"}]
      listen:
      - port: "8080"
        after: 500ms
        routes:
        - {path: /ready, body: "ready\n", latency: 1ms}
        - {path: "*", body: "thank you\n", latency: 300ms}
      memory: {start: 16Mi}
      cpu: {idle: 2m, perRequest: 2ms}
      signals:
        TERM: {log: ["checkout: SIGTERM, closing"], exit: 0, after: 50ms, drain: true, drainTimeout: "${env:DRAIN:-0s}", lastLog: ["checkout: bye"]}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: checkout}
    spec:
      selector: {app: checkout}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: checkout}
    spec:
      replicas: 3
      selector: {matchLabels: {app: checkout}}
      template:
        metadata: {labels: {app: checkout}}
        spec:
          terminationGracePeriodSeconds: 30
          containers:
          - name: checkout
            image: acme/checkout:1
  load:
  - {name: customers, target: "http://checkout", rate: 20, timeout: 3s, dnsCache: 30s}
  settle: 15s
  picture: {view: requests}
  steps:
  - say:
      en: |
        `checkout` handles 20 purchases a second and never loses one, until there is a release:

            kubectl rollout restart deployment checkout

        Try it, and watch the **Requests** view while the Pods are replaced. Requests fail in two different ways: `refused` and
        `reset`.
      zh-Hant: |
        `checkout` 每秒結帳 20 次，從來不掉。直到有人更版：

            kubectl rollout restart deployment checkout

        做做看，Pod 被換掉的時候看著**請求**畫面。`refused` 和 `reset` 是兩種不同的掉法。
      zh-Hans: |
        `checkout` 每秒结账 20 次，从来不丢。直到有人发布：

            kubectl rollout restart deployment checkout

        做做看，Pod 被换掉的时候看着**请求**画面。`refused` 和 `reset` 是两种不同的丢失方式。
    predict:
      ask:
        en: A Pod is deleted. Which stops first, its process or its incoming requests?
        zh-Hant: 一個 Pod 被刪除。哪個先發生：行程結束，還是新的請求不再進來？
        zh-Hans: 一个 Pod 被删除。哪个先发生：进程结束，还是新的请求不再进来？
      options:
      - {en: "First the requests, then the process", zh-Hant: "先沒有請求，再結束行程", zh-Hans: "先没有请求，再结束进程"}
      - en: Both begin to stop at once; neither waits
        zh-Hant: 兩件事同時開始，誰也不等誰
        zh-Hans: 两件事同时开始，谁也不等谁
      - en: First the process, then the Service notices
        zh-Hant: 行程先結束，Service 才發現
        zh-Hans: 进程先结束，Service 才发现
      answer: 1
      because:
        en: >-
          The kubelet and the endpoint controller see the deletion at the same time. One sends SIGTERM right away. The other
          updates the EndpointSlice, and then every node has to update its rules. It's a race, and neither side waits.
        zh-Hant: kubelet 和 endpoint 控制器讀到的是同一個物件的同一個變更。一個馬上送 SIGTERM；另一個把 Pod 移出 EndpointSlice，然後每個節點都要得知、改規則。這是一場賽跑，而且沒有確認機制。
        zh-Hans: kubelet 和 endpoint 控制器读到的是同一个对象的同一个变更。一个马上送 SIGTERM；另一个把 Pod 移出 EndpointSlice，然后每个节点都要得知、改规则。这是一场赛跑，而且没有确认机制。
    goal:
      title:
        en: every Pod was replaced, and requests were lost
        zh-Hant: 所有 Pod 都換過，也掉了請求
        zh-Hans: 所有 Pod 都换过，也丢了请求
      parts:
      - expr: pods('default', 'app=checkout').filter(p, p.ready && !p.deleting && p.created >= step_began()).size() >= 3
        met: {en: all Pods are replaced, zh-Hant: Pod 都已換新, zh-Hans: Pod 都已换新}
        unmet:
          en: Not all three Pods have been replaced yet.
          zh-Hant: 三個 Pod 還沒有全部換掉。
          zh-Hans: 三个 Pod 还没有全部换掉。
      - expr: load('customers').lostSince(since_arrival()) > 0
        unmet:
          en: No request has been lost so far.
          zh-Hant: 到目前為止還沒有掉請求。
          zh-Hans: 到目前为止还没有丢请求。
    hints:
    - {en: "Nothing to fix yet. Restart and watch.", zh-Hant: "還不用修：重啟，然後看。", zh-Hans: "还不用修：重启，然后看。"}
    - en: >-
        `esc tab` goes to the next view: **Requests** has the losses, **Cluster** the Pods. `esc -` slows time down.
      zh-Hant: 按 `esc tab` 換畫面：**請求**畫面看掉了多少，**叢集**畫面看 Pod。按 `esc -` 讓時間走慢一點。
      zh-Hans: 按 `esc tab` 换画面：**请求**画面看丢了多少，**集群**画面看 Pod。按 `esc -` 让时间走慢一点。
    - en: "Type: `kubectl rollout restart deployment checkout`"
      zh-Hant: 輸入：`kubectl rollout restart deployment checkout`
      zh-Hans: 输入：`kubectl rollout restart deployment checkout`
  - say:
      en: |
        Requests are lost in three ways (`esc t` shows a Pod's shutdown and its losses). Each has a fix:

        1. A **new** Pod gets requests before it listens. Add a readiness probe on `/ready`.
        2. An **old** Pod still gets requests while the nodes update their rules. Keep it running a few more seconds with a
           `preStop` sleep.
        3. A purchase takes 300 ms, so some are **in flight** at SIGTERM. This program finishes them if you set `DRAIN`, for
           example to `25s`.

        **Your task:** change the Deployment until a `rollout restart` loses **nothing**, from its start until ten seconds after
        it ends. You can try one fix at a time: the **Requests** view shows each of your actions with the requests
        that it cost.
      zh-Hant: |
        掉請求的原因有三種（按 `esc t` 看一個 Pod 怎麼結束、其間掉了什麼），各有一種解法：

        1. **新的** Pod 還沒開始監聽就收到請求。先問過 `/ready`（readiness probe）就不會。
        2. 節點還在改規則時，**舊的** Pod 仍會收到請求。它應該當作沒事再撐幾秒：用執行 sleep 的 `preStop`。
        3. 結帳要 300 ms。收到 SIGTERM 時**正在處理的**應該做完：這個程式看 `DRAIN`（例如 `25s`）決定。

        **任務**：改 Deployment，直到一次 `rollout restart` **一個都不掉**。目標從更版開始算到結束後十秒。想的話一次試一項修正：
        **請求**畫面會標出你的每個動作，以及它掉了幾個請求。
      zh-Hans: |
        丢请求的原因有三种（按 `esc t` 看一个 Pod 怎么结束、其间丢了什么），各有一种解法：

        1. **新的** Pod 还没开始监听就收到请求。先问过 `/ready`（就绪探针）就不会。
        2. 节点还在改规则时，**旧的** Pod 仍会收到请求。它应该当作没事再撑几秒：用执行 sleep 的 `preStop`。
        3. 结账要 300 ms。收到 SIGTERM 时**正在处理的**应该做完：这个程序看 `DRAIN`（例如 `25s`）决定。

        **任务**：改 Deployment，直到一次 `rollout restart` **一个都不丢**。目标从发布开始算到结束后十秒。想的话一次试一项修正：
        **请求**画面会标出你的每个动作，以及它丢了几个请求。
    goal:
      title:
        en: a rollout without a single lost request
        zh-Hant: 一次更版，一個請求都沒掉
        zh-Hans: 一次发布，一个请求都没丢
      parts:
      - expr: get('Service', 'default', 'checkout').spec.selector.app == 'checkout'
        met: {en: the Service is intact, zh-Hant: Service 完好, zh-Hans: Service 完好}
        unmet:
          en: The Service no longer sends the customers to `checkout`.
          zh-Hant: Service 不再把顧客送到 `checkout`。
          zh-Hans: Service 不再把顾客送到 `checkout`。
      - expr: pods('default', 'app=checkout').exists(p, p.created > step_began())
        met: {en: a rollout has begun, zh-Hant: 更版已開始, zh-Hans: 发布已开始}
        unmet:
          en: No rollout has begun in this step.
          zh-Hant: 這一步還沒有開始更版。
          zh-Hans: 这一步还没有开始发布。
      - expr: >-
          get('Deployment', 'default', 'checkout').updatedReplicas == pods('default', 'app=checkout').size() &&
          pods('default', 'app=checkout').all(p, p.ready && !p.deleting && p.created > step_began())
        met: {en: all Pods are replaced, zh-Hant: Pod 都已換新, zh-Hans: Pod 都已换新}
        unmet:
          en: Not every Pod has been replaced yet.
          zh-Hant: Pod 還沒有全部換掉。
          zh-Hans: Pod 还没有全部换掉。
      - expr: pods('default', 'app=checkout').all(p, load('customers').lostSince(now() - p.created) == 0)
        met: {en: nothing lost so far, zh-Hant: 目前沒掉請求, zh-Hans: 目前没丢请求}
        unmet:
          en: Requests were lost since the last rollout began. A fix only helps the Pods that already have it.
          zh-Hant: 上一次更版開始後掉了請求。修正只對已經帶著它的 Pod 有效。
          zh-Hans: 上一次发布开始后丢了请求。修正只对已经带着它的 Pod 有效。
      - expr: >-
          pods('default', 'app=checkout').all(p, p.spec.containers.exists(c, has(c.readinessProbe) || has(c.startupProbe) ||
            (has(c.lifecycle) && has(c.lifecycle.postStart))))
        met: {en: new Pods are checked, zh-Hant: 新的 Pod 會先檢查, zh-Hans: 新的 Pod 会先检查}
        unmet:
          en: "Nothing was lost, but only by luck: a new Pod can still get requests before it listens."
          zh-Hant: 沒有掉請求，但只是運氣好：新的 Pod 還是可能在開始監聽之前就收到請求。
          zh-Hans: 没有丢请求，但只是运气好：新的 Pod 还是可能在开始监听之前就收到请求。
      hold: 10s
    hints:
    - en: "*When* are requests lost: as a new Pod starts, or as an old one stops? And how: refused or reset?"
      zh-Hant: 看看請求是*什麼時候*掉的：新的 Pod 起來時，還是舊的結束時？又是怎麼掉的：refused 還是 reset？
      zh-Hans: 看看请求是*什么时候*掉的：新的 Pod 起来时，还是旧的结束时？又是怎么丢的：refused 还是 reset？
    - when: get('Deployment', 'default', 'checkout').spec.template.spec.containers.exists(c, has(c.readinessProbe) && has(c.lifecycle) && has(c.env))
      say:
        en: >-
          All three fixes are in. But that change replaced Pods that didn't have them yet. Restart once more.
        zh-Hant: 三項修正都在了。改的時候換掉的是還沒修正的 Pod，所以再重啟一次。
        zh-Hans: 三项修正都在了。改的时候换掉的是还没修正的 Pod，所以再重启一次。
      otherwise:
        en: >-
          `readinessProbe`, `lifecycle.preStop.sleep.seconds`, and the variable `DRAIN` all go in the template's container
          (`KUBE_EDITOR=nano kubectl edit deployment checkout`).
        zh-Hant: "`readinessProbe`、`lifecycle.preStop.sleep.seconds`，以及變數 `DRAIN`：三個都在範本的容器裡（`KUBE_EDITOR=nano kubectl edit deployment checkout`）。"
        zh-Hans: "`readinessProbe`、`lifecycle.preStop.sleep.seconds`，以及变量 `DRAIN`：三个都在模板的容器里（`KUBE_EDITOR=nano kubectl edit deployment checkout`）。"
    - en: |
        Type: `kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","env":[{"name":"DRAIN","value":"25s"}],"readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'`
        When that is done: `kubectl rollout restart deployment checkout`, and wait a minute (`esc +`).
      zh-Hant: |
        輸入：`kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","env":[{"name":"DRAIN","value":"25s"}],"readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'` 換完之後：`kubectl rollout restart deployment checkout`，
        再等一分鐘（`esc +`）。
      zh-Hans: |
        输入：`kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","env":[{"name":"DRAIN","value":"25s"}],"readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'` 换完之后：`kubectl rollout restart deployment checkout`，
        再等一分钟（`esc +`）。
  solutions:
  - name: three-keys
    run:
    - kubectl rollout restart deployment checkout
    - wait-goal 60s
    - >-
      kubectl patch deployment checkout -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","env":[{"name":"DRAIN","value":"25s"}],"readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
    - wait 30s
    - kubectl rollout restart deployment checkout
    - wait-goal 60s
  wrong:
  - name: wait-longer
    run:
    - kubectl rollout restart deployment checkout
    - wait-goal 60s
    - >-
      kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":120}}}}'
    - wait 20s
    detect: >-
      get('Deployment', 'default', 'checkout').spec.template.spec.terminationGracePeriodSeconds > 30 &&
      !has(get('Deployment', 'default', 'checkout').spec.template.spec.containers[0].lifecycle)
    because:
      en: The grace period is a limit, not a delay. This program exits 50 ms after SIGTERM, however long you allow.
      zh-Hant: 寬限期是上限，不是等待。這個程式收到 SIGTERM 後 50 ms 就結束，不管你准它待 30 秒還是 120 秒。
      zh-Hans: 宽限期是上限，不是等待。这个程序收到 SIGTERM 后 50 ms 就结束，不管你准它待 30 秒还是 120 秒。
  - name: more-of-the-same
    run:
    - kubectl rollout restart deployment checkout
    - wait-goal 60s
    - kubectl scale deployment checkout --replicas=9
    - wait 10s
    detect: get('Deployment', 'default', 'checkout').replicas > 3
    because:
      en: Each Pod loses fewer requests, but there are more Pods. The race happens every time one is replaced.
      zh-Hant: 每個 Pod 掉得少了，但會掉的 Pod 變多了。換幾個 Pod，就賽跑幾次。
      zh-Hans: 每个 Pod 丢得少了，但会丢的 Pod 变多了。换几个 Pod，就赛跑几次。
  debrief:
    en: |
      **Zero takes several fixes.** Deleting a Pod starts two things at once: SIGTERM, and the removal of its endpoint from every
      node. So you need:

      - *readiness*: a new Pod is checked before it gets traffic;
      - *preStop sleep*: longer than the slowest endpoint update (a second or two for kube-proxy, up to a minute for ingress
        controllers and cloud load balancers);
      - *draining*: on SIGTERM, finish requests in flight, then exit with 0. The grace period must cover this and the sleep.

      No single one is enough. (Here the sleep outlasts any purchase, so there is nothing left to drain. Requests that take a
      minute would need it.) Even all three can't rule out losses: a node that dies sends no SIGTERM.

      Look again: fork before the restart (`esc f`) and remove one fix in one of the two copies. Which kind of loss comes back?
    zh-Hant: |
      **要做到零，得同時做好幾件事**。刪除會同時啟動兩件事：節點上的 SIGTERM，以及把 endpoint 從每個節點的規則裡拿掉。所以

      - *readiness*：新的 Pod 先通過檢查，才有流量；
      - *preStop sleep*：要比最慢的 endpoint 更新還久（kube-proxy 一兩秒，ingress controller 和雲端負載平衡器可能要一分鐘）；
      - *drain*：收到 SIGTERM 先把手上的做完，再以 0 結束；寬限期要涵蓋全部，包含 sleep 的時間。

      單獨一項都不夠。（這裡 sleep 的時間比任何一次結帳都長，收到 SIGTERM 時手上已經沒有東西，所以用不到 drain。
      換成要花一分鐘的事，就需要了。）而且三項都有，也只是讓損失變得不太可能，不是不可能：死掉的節點不會送 SIGTERM。

      再看一次：重啟之前分岔（`esc f`），在其中一個分支拿掉一項修正。哪一種掉法會回來？
    zh-Hans: |
      **要做到零，得同时做好几件事**。删除会同时启动两件事：节点上的 SIGTERM，以及把 endpoint 从每个节点的规则里拿掉。所以

      - *readiness*：新的 Pod 先通过检查，才有流量；
      - *preStop sleep*：要比最慢的 endpoint 更新还久（kube-proxy 一两秒，ingress controller 和云端负载均衡器可能要一分钟）；
      - *drain*：收到 SIGTERM 先把手上的做完，再以 0 结束；宽限期要涵盖全部，包含 sleep 的时间。

      单独一项都不够。（这里 sleep 的时间比任何一次结账都长，收到 SIGTERM 时手上已经没有东西，所以用不到 drain。
      换成要花一分钟的事，就需要了。）而且三项都有，也只是让损失变得不太可能，不是不可能：死掉的节点不会送 SIGTERM。

      再看一次：重启之前分叉（`esc f`），在其中一个分支拿掉一项修正。哪一种丢失方式会回来？
