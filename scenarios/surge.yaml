apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: surge
  labels: {track: rollouts, level: "2", order: "71"}
spec:
  title: {en: "No room to surge", zh-Hant: "新 Pod 沒有位子", zh-Hans: "新 Pod 没有位置"}
  summary:
    en: The shop is fine and so is the release, but the rollout is stuck.
    zh-Hant: 商店沒問題，新版也沒問題，更版卻卡住了。
    zh-Hans: 商店没问题，新版也没问题，发布却卡住了。
  minutes: 8
  maps: [CKAD/application-deployment, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 3
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}, annotations: {release: "1"}}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector: {matchLabels: {app: shop}}
                topologyKey: kubernetes.io/hostname
          containers:
          - name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
            lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
            resources: {requests: {cpu: 100m, memory: 64Mi}}
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 2s}
  timeline:
  - at: 1s
    run:
    - >-
      kubectl patch deployment shop -p '{"spec":{"template":{"metadata":{"annotations":{"release":"2"}}}}}'
  steps:
  - say:
      en: |
        Release 2 of `shop` has just started rolling out. For safety, each of the three nodes runs one Pod.

            kubectl rollout status deployment/shop --timeout=10s
            kubectl get pods -o wide
            kubectl events --types=Warning

        Customers notice nothing, but the rollout is stuck.
      zh-Hant: |
        剛剛推出了 `shop` 的第 2 版。三個節點，三個 Pod，為了安全一個節點一個。

            kubectl rollout status deployment/shop --timeout=10s
            kubectl get pods -o wide
            kubectl events --types=Warning

        顧客什麼都沒感覺到。更版卻停住了。
      zh-Hans: |
        刚刚推出了 `shop` 的第 2 版。三个节点，三个 Pod，为了安全一个节点一个。

            kubectl rollout status deployment/shop --timeout=10s
            kubectl get pods -o wide
            kubectl events --types=Warning

        顾客什么都没感觉到。发布却停住了。
    predict:
      ask:
        en: What is the new Pod waiting for?
        zh-Hant: 新的 Pod 在等什麼？
        zh-Hans: 新的 Pod 在等什么？
      options:
      - {en: "A node without a shop Pod", zh-Hant: "等一個沒有 shop 的節點", zh-Hans: "等一个没有 shop 的节点"}
      - {en: "More CPU", zh-Hant: "等更多 CPU", zh-Hans: "等更多 CPU"}
      - {en: "Its image", zh-Hant: "等 image", zh-Hans: "等镜像"}
      answer: 0
      because:
        en: >-
          The anti-affinity allows one `app=shop` Pod per node, old ones included. The strategy removes no old Pod until a new one
          is ready: 25% of 3 rounds down to 0. Each rule makes sense, but together they deadlock.
        zh-Hant: 反親和規則讓一個節點只能有一個 `app=shop`，舊的也算。更版策略又不准舊的先停：3 的 25%，往下取整是 0。兩條規則各自都有道理，湊在一起卻無解。
        zh-Hans: 反亲和规则让一个节点只能有一个 `app=shop`，旧的也算。发布策略又不准旧的先停：3 的 25%，向下取整是 0。两条规则各自都有道理，凑在一起却无解。
  - say:
      en: |
        **Your task:** get release 2 onto all three nodes without downtime. Keep the rule of one Pod per node.

        Look up the strategy's settings:

            kubectl explain deployment.spec.strategy.rollingUpdate
      zh-Hant: |
        **任務**：第 2 版跑在三個節點上，一個節點一個，過程中服務不中斷。「一個節點一個」的規則要留著。

        更版策略的設定：

            kubectl explain deployment.spec.strategy.rollingUpdate
      zh-Hans: |
        **任务**：第 2 版跑在三个节点上，一个节点一个，过程中服务不中断。“一个节点一个”的规则要留着。

        发布策略的配置：

            kubectl explain deployment.spec.strategy.rollingUpdate
    goal:
      title:
        en: release 2 on three nodes, without downtime
        zh-Hant: 第 2 版跑在三個節點，服務不中斷
        zh-Hans: 第 2 版跑在三个节点，服务不中断
      parts:
      - expr: >-
          has(get('Deployment', 'default', 'shop').spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)
        unmet:
          en: The template no longer requires one Pod per node.
          zh-Hant: 範本不再強制每個節點只放一個 Pod。
          zh-Hans: 模板不再强制每个节点只放一个 Pod。
        met: {en: one Pod per node, zh-Hant: 每個節點一個 Pod, zh-Hans: 每个节点一个 Pod}
      - expr: get('Deployment', 'default', 'shop').spec.replicas == 3
        unmet:
          en: "`shop` no longer has three replicas."
          zh-Hant: "`shop` 的副本數不再是三個。"
          zh-Hans: "`shop` 的副本数不再是三个。"
        met: {en: three replicas, zh-Hant: 三個副本, zh-Hans: 三个副本}
      - expr: >-
          ['node-1', 'node-2', 'node-3'].all(n, pods('default', 'app=shop').exists(p, p.node == n && p.ready &&
            p.annotations['release'] == '2'))
        unmet:
          en: Not every node has a ready Pod of release 2.
          zh-Hant: 還有節點上沒有第 2 版的就緒 Pod。
          zh-Hans: 还有节点上没有第 2 版的就绪 Pod。
        met: {en: release 2 everywhere, zh-Hant: 各節點都有第 2 版, zh-Hans: 各节点都有第 2 版}
      - expr: pods('default', 'app=shop').size() == 3
        unmet:
          en: A fourth Pod of `shop` is still there.
          zh-Hant: "`shop` 還有第四個 Pod。"
          zh-Hans: "`shop` 还有第四个 Pod。"
        met: {en: no fourth Pod, zh-Hant: 沒有第四個 Pod, zh-Hans: 没有第四个 Pod}
      always: load('customers').lostSince(since_arrival()) == 0
      broken:
        en: Customers lost requests. Rewind (`esc [`, then `r`) to before that.
        zh-Hant: 顧客的請求掉了。請倒轉（先按 `esc [`，再按 `r`）到那之前。
        zh-Hans: 顾客的请求丢了。请倒回（先按 `esc [`，再按 `r`）到那之前。
      hold: 3s
    hints:
    - en: Either an old Pod has to stop first, or you need room for a fourth.
      zh-Hant: 要嘛准一個舊的先停，要嘛得有第四個位子。
      zh-Hans: 要么准一个旧的先停，要么得有第四个位置。
    - en: "`maxUnavailable: 1` lets one old Pod stop before a new one is ready. With `maxSurge: 0`, no fourth Pod is created."
      zh-Hant: "`maxUnavailable: 1` 讓一個舊的可以先停。配上 `maxSurge: 0`，就根本不會試著多出第四個。"
      zh-Hans: "`maxUnavailable: 1` 让一个旧的可以先停。配上 `maxSurge: 0`，就根本不会试着多出第四个。"
    - en: >-
        Type: `kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`
      zh-Hant: 輸入：`kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`
      zh-Hans: 输入：`kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`
  solutions:
  - name: one-may-go
    run:
    - wait 5s
    - >-
      kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
    - wait-goal 90s
  - name: no-surge
    run:
    - wait 5s
    - >-
      kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1,"maxSurge":0}}}}'
    - wait-goal 90s
  wrong:
  - name: delete-the-old
    run:
    - wait 5s
    - kubectl delete pods -l app=shop
    - wait 10s
    detect: load('customers').lostSince(20) > 5
    because:
      en: That stopped all the Pods at once, and requests failed. Use a strategy that replaces them one at a time.
      zh-Hant: 所有 Pod 同時停止，請求就失敗了。請用一個一個替換的策略。
      zh-Hans: 所有 Pod 同时停止，请求就失败了。请用一个一个替换的策略。
  - name: drop-the-rule
    run:
    - wait 5s
    - >-
      kubectl patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/affinity"}]'
    - wait 10s
    detect: "!has(get('Deployment', 'default', 'shop').spec.template.spec.affinity)"
    because:
      en: The rollout continues, but now one node failure could take out two Pods. Keep the rule and change the strategy.
      zh-Hant: 更版動了，但下次節點掛掉，可能一次帶走兩個 Pod。規則是對的，該改的是策略。
      zh-Hans: 发布动了，但下次节点挂掉，可能一次带走两个 Pod。规则是对的，该改的是策略。
  debrief:
    en: |
      **Zero downtime needs spare capacity.** A rollout needs room for a new Pod, or permission to stop an old one. With 3
      replicas, `maxSurge: 25%` is 1 (rounded up) and `maxUnavailable: 25%` is 0 (rounded down). A full quota or a full cluster
      blocks a rollout in the same way.

      Two things made it safe to stop a Pod. The preStop sleep gave the endpoints time to update, and the readiness probe held
      back the next step.

      Look again: **why** (`esc w`) on the Pending Pod names both rules. Rewind and try `preferredDuringScheduling…`, which gives way
      when it can't be met.
    zh-Hant: |
      **零停機要用多餘的容量換**。更版需要給新 Pod 一個位子，
      或者准一個舊的先停。3 個副本時，`maxSurge: 25%` 是 1（往上取整），`maxUnavailable: 25%` 是 0（往下取整）。配額滿了、
      叢集滿了，更版也會同樣停住。

      讓一個先停之所以安全，靠的是 preStop 的停頓（這段時間 endpoint 會收到通知），還有 readinessProbe（它沒過，下一個就不會走）。

      再看一次：在 Pending 的 Pod 上問**為什麼**（`esc w`），兩條規則都會被點名。倒轉，試試 `preferredDuringScheduling…`：它會讓步，
      而不是卡死。
    zh-Hans: |
      **零停机要用多余的容量换**。发布需要给新 Pod 一个位置，
      或者准一个旧的先停。3 个副本时，`maxSurge: 25%` 是 1（向上取整），`maxUnavailable: 25%` 是 0（向下取整）。配额满了、
      集群满了，发布也会同样停住。

      让一个先停之所以安全，靠的是 preStop 的停顿（这段时间 endpoint 会收到通知），还有 readinessProbe（它没过，下一个就不会走）。

      再看一次：在 Pending 的 Pod 上问**为什么**（`esc w`），两条规则都会被点名。倒回，试试 `preferredDuringScheduling…`：它会让步，
      而不是卡死。
