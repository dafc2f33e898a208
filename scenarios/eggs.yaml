apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: eggs
  labels: {track: scheduling, level: "2", order: "44"}
spec:
  title: {en: "All your eggs in one basket", zh-Hant: "雞蛋都在同一個籃子裡", zh-Hans: "鸡蛋都在同一个篮子里"}
  summary:
    en: Three replicas, all green, all on one node. Then the node dies.
    zh-Hant: 三個副本，全部綠燈，全部在同一個節點。然後那個節點掛了。
    zh-Hans: 三个副本，全部绿灯，全部在同一个节点。然后那个节点挂了。
  minutes: 10
  maps: [CKA/workloads-scheduling]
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
        metadata: {labels: {app: shop}}
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector: {matchLabels: {app: shop}}
                topologyKey: kubernetes.io/hostname
          containers:
          - name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
            resources: {requests: {cpu: 100m, memory: 64Mi}}
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 2s}
  picture: {show: []}
  steps:
  - say:
      en: |
        `shop` shows 3/3 and is serving customers. Is it safe?

            kubectl get pods -o wide
            kubectl get deployment shop -o yaml

        Someone meant well: *replicas that talk to each other should be close*. Look at `affinity` in the template.
      zh-Hant: |
        `shop` 是 3/3，請求都正常。這樣安全嗎？

            kubectl get pods -o wide
            kubectl get deployment shop -o yaml

        有人出於好意：*會互相通訊的副本應該靠近一點*。看看範本裡的 `affinity`。
      zh-Hans: |
        `shop` 是 3/3，请求都正常。这样安全吗？

            kubectl get pods -o wide
            kubectl get deployment shop -o yaml

        有人出于好意：*会互相通信的副本应该靠近一点*。看看模板里的 `affinity`。
    predict:
      ask:
        en: The node with all three Pods loses power. How long is the shop down?
        zh-Hant: 放著三個 Pod 的節點斷電了。商店要關多久？
        zh-Hans: 放着三个 Pod 的节点断电了。商店要关多久？
      options:
      - {en: "A few seconds, until new Pods have started", zh-Hant: "幾秒，等新的 Pod 起來", zh-Hans: "几秒，等新的 Pod 起来"}
      - en: Under a minute, until the node is NotReady
        zh-Hant: 不到一分鐘，等節點變成 NotReady
        zh-Hans: 不到一分钟，等节点变成 NotReady
      - {en: "More than five minutes", zh-Hant: "超過五分鐘", zh-Hans: "超过五分钟"}
      answer: 2
      because:
        en: >-
          The node is marked unreachable after about 50 seconds without a heartbeat. Its Pods tolerate that for another 300
          seconds. Only then are they evicted and replaced.
        zh-Hant: 大約 50 秒沒有心跳，節點才被宣告失聯。上面的 Pod 還會再容忍 300 秒才被驅逐，那之後才會建立新的。
        zh-Hans: 大约 50 秒没有心跳，节点才被判定失联。上面的 Pod 还会再容忍 300 秒才被驱逐，那之后才会创建新的。
  - say:
      en: |
        **Your task:** spread the three Pods over all three nodes, while the shop keeps serving.

        This rule says that *Pod counts may differ by at most one between nodes*:

            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]

        With `KUBE_EDITOR=nano kubectl edit deployment shop`, add it to the Pod spec and remove the affinity. The last line
        spreads each version separately. Without it, the old Pods would count during a rollout.
      zh-Hant: |
        **任務**：把三個 Pod 分散到三個節點，商店要持續服務。

        這條規則說「這裡最多只能比別處多一個」：

            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]

        放進 Pod 的 spec，affinity 則要拿掉。最後一行讓每個版本各自分散：少了它，更版途中舊的 Pod 也會算進去。
        用 `KUBE_EDITOR=nano kubectl edit deployment shop` 打開。
      zh-Hans: |
        **任务**：把三个 Pod 分散到三个节点，商店要持续服务。

        这条规则说“这里最多只能比别处多一个”：

            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: shop}}
              matchLabelKeys: [pod-template-hash]

        放进 Pod 的 spec，affinity 则要拿掉。最后一行让每个版本各自分散：少了它，发布途中旧的 Pod 也会算进去。
        用 `KUBE_EDITOR=nano kubectl edit deployment shop` 打开。
    goal:
      title:
        en: a rule puts one Pod on each node
        zh-Hant: 有規則讓每個節點各有一個 Pod
        zh-Hans: 有规则让每个节点各有一个 Pod
      parts:
      - expr: load('customers').lostSince(now() - step_began()) <= 15
        met: {en: no outage so far, zh-Hant: 至今沒有中斷, zh-Hans: 至今没有中断}
        unmet:
          en: The shop stopped serving during this step. Rewind (`esc [`, then `r`) to before that.
          zh-Hant: 商店在這一步中斷過。請倒轉（先按 `esc [`，再按 `r`）到那之前。
          zh-Hans: 商店在这一步中断过。请倒回（先按 `esc [`，再按 `r`）到那之前。
      - expr: >-
          [get('Deployment', 'default', 'shop').spec.template.spec].exists(s, (has(s.topologySpreadConstraints) &&
            s.topologySpreadConstraints.exists(c, c.topologyKey == 'kubernetes.io/hostname' && c.maxSkew == 1 &&
            has(c.labelSelector) && (has(c.labelSelector.matchExpressions) || c.labelSelector.matchLabels.app == 'shop'))) ||
            (has(s.affinity) && has(s.affinity.podAntiAffinity)))
        met: {en: the rule is set, zh-Hant: 規則已設定, zh-Hans: 规则已设置}
        unmet:
          en: The template has no rule that keeps the `app=shop` Pods on different nodes.
          zh-Hant: 範本裡沒有規則讓 `app=shop` 的 Pod 分到不同的節點。
          zh-Hans: 模板里没有规则让 `app=shop` 的 Pod 分到不同的节点。
      - expr: get('Deployment', 'default', 'shop').replicas == 3
        met: {en: shop wants three, zh-Hant: shop 要求三個, zh-Hans: shop 要求三个}
        unmet:
          en: "`shop` no longer has three replicas."
          zh-Hant: "`shop` 的副本數不再是三個。"
          zh-Hans: "`shop` 的副本数不再是三个。"
      - expr: >-
          get('Deployment', 'default', 'shop').updatedReplicas == 3 &&
          pods('default', 'app=shop').size() == 3 &&
          pods('default', 'app=shop').all(p, has(p.spec.topologySpreadConstraints) || (has(p.spec.affinity) &&
            has(p.spec.affinity.podAntiAffinity)))
        met: {en: all Pods have it, zh-Hant: 每個 Pod 都有規則, zh-Hans: 每个 Pod 都有规则}
        unmet:
          en: The rollout has not replaced all the old Pods yet.
          zh-Hant: 舊的 Pod 還沒有全部換掉。
          zh-Hans: 旧的 Pod 还没有全部换掉。
      - expr: >-
          ['node-1', 'node-2', 'node-3'].all(n, pods('default', 'app=shop').exists(p, p.ready && p.node == n))
        met: {en: one on each node, zh-Hant: 每個節點一個, zh-Hans: 每个节点一个}
        unmet:
          en: Not every node has a ready `shop` Pod.
          zh-Hant: 還有節點上沒有就緒的 `shop` Pod。
          zh-Hans: 还有节点上没有就绪的 `shop` Pod。
      hold: 3s
    hints:
    - en: The affinity forces the Pods together. You can't spread them until you remove it.
      zh-Hant: affinity 硬把它們綁在一起；它在的話，什麼分散規則都守不住。
      zh-Hans: affinity 硬把它们绑在一起；它在的话，什么分散规则都守不住。
    - en: >-
        `podAntiAffinity` works too: *avoid nodes with another app=shop Pod*. But with three nodes and a required rule, the surge
        Pod has nowhere to go, so set maxUnavailable to 1.
      zh-Hant: "`podAntiAffinity` 也可以：*有別的 app=shop 的地方不去*。但想想更版時多出來的那個 Pod：三個節點加上硬性規則，第四個 Pod 沒地方去，除非 maxUnavailable 是 1。"
      zh-Hans: "`podAntiAffinity` 也可以：*有别的 app=shop 的地方不去*。但想想发布时多出来的那个 Pod：三个节点加上硬性规则，第四个 Pod 没地方去，除非 maxUnavailable 是 1。"
    - en: >-
        In the editor, replace the `affinity:` block with `topologySpreadConstraints:` and save. Or type:
        `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"affinity":null,"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"shop"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'`
      zh-Hant: 在編輯器裡刪掉 `affinity:` 那一段，換成 `topologySpreadConstraints:`，存檔。或輸入：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"affinity":null,"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"shop"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'`
      zh-Hans: 在编辑器里删掉 `affinity:` 那一段，换成 `topologySpreadConstraints:`，保存。或输入：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"affinity":null,"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"shop"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'`
  - say:
      en: |
        Now test it. Press `esc x`, type `node-1`, and choose **power off** for that node. Watch the requests of `customers` in
        the picture, then check:

            kubectl get nodes
            kubectl get pods -o wide

        **Your task:** see the shop recover. Some requests fail at first. Wait until none has failed for 20 seconds.
      zh-Hant: |
        現在讓它發生。按 `esc x`，輸入 `node-1`，選這個節點的**關閉電源**，看著圖中 `customers` 的請求。然後看看：

            kubectl get nodes
            kubectl get pods -o wide

        **任務**：撐過去。跟著節點一起死的請求救不回來，但之後要連續 20 秒沒有請求失敗。
      zh-Hans: |
        现在让它发生。按 `esc x`，输入 `node-1`，选这个节点的**关闭电源**，看着图中 `customers` 的请求。然后看看：

            kubectl get nodes
            kubectl get pods -o wide

        **任务**：撑过去。跟着节点一起死的请求救不回来，但之后要连续 20 秒没有请求失败。
    goal:
      title: {en: "node-1 is down, the shop is up", zh-Hant: "node-1 沒了，商店還開著", zh-Hans: "node-1 没了，商店还开着"}
      parts:
      - expr: >-
          !get('Node', 'node-1').ready || components('kubelet').exists(c, c.node == 'node-1' && !c.up)
        met: {en: node-1 is down, zh-Hant: node-1 已停擺, zh-Hans: node-1 已停摆}
        unmet:
          en: node-1 is still running.
          zh-Hant: node-1 還開著。
          zh-Hans: node-1 还开着。
      - expr: >-
          !get('Node', 'node-1').ready
        met: {en: the cluster has noticed, zh-Hant: 叢集已經發現, zh-Hans: 集群已经发现}
        unmet:
          en: The cluster has not noticed yet that node-1 is down. That takes about 50 seconds.
          zh-Hant: 叢集還沒發現 node-1 停了。這大約要 50 秒。
          zh-Hans: 集群还没发现 node-1 停了。这大约要 50 秒。
      - expr: load('customers').totalSince(20) > 100 && load('customers').lostSince(20) == 0
        met: {en: no recent losses, zh-Hant: 最近沒有請求失敗, zh-Hans: 最近没有请求失败}
        unmet:
          en: Requests have failed in the last 20 seconds.
          zh-Hant: 最近 20 秒內還有請求失敗。
          zh-Hans: 最近 20 秒内还有请求失败。
      hold: 3s
    hints:
    - en: "`esc x` opens the fault menu. Type a few letters to filter it."
      zh-Hant: "`esc x` 打開故障選單，打幾個字就能縮小範圍。"
      zh-Hans: "`esc x` 打开故障菜单，打几个字就能缩小范围。"
    - en: >-
        It takes about 50 s to notice a dead node. Until then, the Service still sends it a third of the requests. `esc +` speeds up
        time.
      zh-Hant: 節點死了大約 50 秒才會被發現；在那之前 Service 還是會把三分之一的請求送過去。`esc +` 可以加快時間。
      zh-Hans: 节点死了大约 50 秒才会被发现；在那之前 Service 还是会把三分之一的请求送过去。`esc +` 可以加快时间。
    - en: Just wait until the node is NotReady and its endpoint is removed.
      zh-Hant: 不用輸入什麼：等節點變成 NotReady，它的 endpoint 就會被拿掉。
      zh-Hans: 不用输入什么：等节点变成 NotReady，它的 endpoint 就会被拿掉。
  solutions:
  - name: spread
    run:
    - >-
      kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"affinity":null,"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"shop"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
    - wait 40s
    - fault NodeDown node-1
    - wait-goal 90s
  - name: anti-affinity
    run:
    - >-
      kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1,"maxSurge":0}},"template":{"spec":{"affinity":{"podAffinity":null,"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"app":"shop"}},"topologyKey":"kubernetes.io/hostname"}]}}}}}}'
    - wait 60s
    - fault NodeDown node-1
    - wait-goal 90s
  wrong:
  - name: more-of-the-same
    run:
    - kubectl scale deployment shop --replicas=6
    - wait 20s
    detect: get('Deployment', 'default', 'shop').replicas > 3
    because:
      en: That's just more eggs in the same basket. Replicas only help if they don't fail together.
      zh-Hant: 更多的蛋還是在同一個籃子裡。不會一起壞掉的副本才算備援。
      zh-Hans: 更多的蛋还是在同一个篮子里。不会一起坏掉的副本才算冗余。
  - name: leave-it-to-luck
    run:
    - >-
      kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"affinity":null}}}}'
    detect: >-
      pods('default', 'app=shop').exists(p, !has(p.spec.affinity) && !has(p.spec.topologySpreadConstraints))
    because:
      en: The scheduler may spread them now, but nothing requires it to. The next rollout could put them together again. Add a rule.
      zh-Hant: 排程器現在也許會把它們分散，但沒有任何保證，下次更版可能又擠在一起。請加上規則。
      zh-Hans: 调度器现在也许会把它们分散，但没有任何保证，下次发布可能又挤在一起。请加上规则。
  - name: close-and-reopen
    run:
    - kubectl scale deployment shop --replicas=0
    - wait 5s
    - >-
      kubectl patch deployment shop -p '{"spec":{"replicas":3,"template":{"spec":{"affinity":null,"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"shop"}}}]}}}}'
    detect: get('Deployment', 'default', 'shop').replicas == 0
    because:
      en: >-
        Without Pods, the shop is closed. There is no need for that: a changed template replaces them one at a time. Rewind
        (`esc [`, then `r`).
      zh-Hant: 沒有 Pod，商店就關門了。不必這樣：修改範本，Pod 就會一個一個換掉。請倒轉（先按 `esc [`，再按 `r`）。
      zh-Hans: 没有 Pod，商店就关门了。不必这样：修改模板，Pod 就会一个一个换掉。请倒回（先按 `esc [`，再按 `r`）。
  debrief:
    en: |
      **Replicas only give you redundancy** in different failure domains: nodes, racks or zones. The scheduler tries to spread
      them by default, but an explicit rule overrides that.

      Recovery from a dead node is slow. It takes about 50 s to mark it unreachable (`node-monitor-grace-period`), and 300 s more
      to replace its Pods (`tolerationSeconds` for the taint `node.kubernetes.io/unreachable`). Luckily, its endpoints are removed
      as soon as it is NotReady.

      Look again: rewind to before your fix, power off the node, and compare the two charts in **Requests** (`esc tab`).
    zh-Hant: |
      **副本不等於備援**，除非它們位於不同的故障區域：節點、機櫃、區域。排程器自己會分散一點，但人寫的規則更強。

      還有，節點故障後恢復得很慢：大約 50 秒才被宣告失聯（`node-monitor-grace-period`），
      再過 300 秒上面的 Pod 才會被換掉（taint `node.kubernetes.io/unreachable` 的 `tolerationSeconds`）。這段時間救你的，
      是節點一變 NotReady，endpoint 就被拿掉。

      再看一次：倒轉到修好之前，在那時拔掉插頭，在**請求**畫面（`esc tab`）比較兩次的圖表。
    zh-Hans: |
      **副本不等于冗余**，除非它们位于不同的故障域：节点、机柜、区域。调度器自己会分散一点，但人写的规则更强。

      还有，节点故障后恢复得很慢：大约 50 秒才被判定失联（`node-monitor-grace-period`），
      再过 300 秒上面的 Pod 才会被换掉（污点 `node.kubernetes.io/unreachable` 的 `tolerationSeconds`）。这段时间救你的，
      是节点一变 NotReady，endpoint 就被拿掉。

      再看一次：倒回到修好之前，在那时拔掉插头，在**请求**视图（`esc tab`）比较两次的图表。
