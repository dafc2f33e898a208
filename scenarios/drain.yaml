apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: drain
  labels: {track: operations, level: "2", order: "82"}
spec:
  title: {en: "Drain without downtime", zh-Hant: "清空節點不停機", zh-Hans: "清空节点不停机"}
  summary:
    en: A node needs repair, but a disruption budget blocks every eviction. Customers mustn't notice.
    zh-Hant: 節點要送修。中斷預算不准任何驅逐，顧客又不能有感覺。
    zh-Hans: 节点要送修。中断预算不准任何驱逐，顾客又不能有感觉。
  minutes: 12
  maps: [CKA/cluster-architecture, CKA/troubleshooting]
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
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: {matchLabels: {app: shop}}
          containers:
          - name: shop
            image: podlab/web:1
            env: [{name: START_DELAY, value: 5s}]
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            lifecycle: {preStop: {sleep: {seconds: 5}}}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: shop}
    spec:
      minAvailable: 3
      selector: {matchLabels: {app: shop}}
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: watchman}
    spec:
      selector: {matchLabels: {app: watchman}}
      template:
        metadata: {labels: {app: watchman}}
        spec:
          containers:
          - {name: watchman, image: "podlab/idle:1"}
  load:
  - {name: customers, target: "http://shop", rate: 5, timeout: 2s, node: node-2}
  settle: 90s
  steps:
  - say:
      en: |
        **node-1** has a bad fan and must be switched off. First move its Pods with `kubectl drain`. It *cordons* the node (no new
        Pods), then requests the **eviction** of each Pod:

            kubectl drain node-1 --timeout=20s

        It asks for a flag. Add that, and it gets stuck: the eviction is refused.

            kubectl drain node-1 --ignore-daemonsets --timeout=20s
            kubectl get pdb
      zh-Hant: |
        **node-1** 的風扇壞了，要關機。上面的 Pod 得先搬走，這是 `kubectl drain` 的工作：先 *cordon*（不收新的 Pod），
        再一個一個請求**驅逐（eviction）**：

            kubectl drain node-1 --timeout=20s

        它會要求加一個旗標。加上之後就卡住了：驅逐被拒絕。

            kubectl drain node-1 --ignore-daemonsets --timeout=20s
            kubectl get pdb
      zh-Hans: |
        **node-1** 的风扇坏了，要关机。上面的 Pod 得先搬走，这是 `kubectl drain` 的工作：先 *cordon*（不收新的 Pod），
        再一个一个请求**驱逐（eviction）**：

            kubectl drain node-1 --timeout=20s

        它会要求加一个参数。加上之后就卡住了：驱逐被拒绝。

            kubectl drain node-1 --ignore-daemonsets --timeout=20s
            kubectl get pdb
    predict:
      ask:
        en: The budget says `minAvailable` 3, and there are three Pods. How many may be evicted?
        zh-Hant: 預算寫 `minAvailable` 3，一共三個 Pod。可以驅逐幾個？
        zh-Hans: 预算写 `minAvailable` 3，一共三个 Pod。可以驱逐几个？
      options:
      - {en: "One at a time", zh-Hant: "一次一個", zh-Hans: "一次一个"}
      - {en: "None, ever", zh-Hant: "永遠零個", zh-Hans: "永远零个"}
      - {en: "As many as the timeout allows", zh-Hant: "看 timeout 容許幾個", zh-Hans: "看 timeout 容许几个"}
      answer: 1
      because:
        en: >-
          A Pod is evicted first and replaced afterwards. That would leave only two, so every eviction gets a 429 until the budget
          or the replica count changes.
        zh-Hant: 驅逐是先走一個，才補一個。走的那一刻絕不會剩三個，所以每次請求都得到 429，直到預算或副本數改變。
        zh-Hans: 驱逐是先走一个，才补一个。走的那一刻绝不会剩三个，所以每次请求都得到 429，直到预算或副本数改变。
    goal:
      title:
        en: node-1 is cordoned, and the budget allows no eviction
        zh-Hant: node-1 已 cordon，預算一個都不准驅逐
        zh-Hans: node-1 已 cordon，预算一个都不准驱逐
      parts:
      - expr: >-
          !get('Node', 'node-1').schedulable
        met: {en: node-1 is cordoned, zh-Hant: node-1 已 cordon, zh-Hans: node-1 已 cordon}
        unmet:
          en: node-1 is not cordoned.
          zh-Hant: node-1 還沒有 cordon。
          zh-Hans: node-1 还没有 cordon。
      - expr: get('PodDisruptionBudget', 'default', 'shop').status.disruptionsAllowed == 0
        met: {en: no eviction is allowed, zh-Hant: 不允許驅逐, zh-Hans: 不允许驱逐}
        unmet:
          en: The budget `shop` is gone or allows an eviction. For this step, leave it and the replicas as they were.
          zh-Hant: 預算 `shop` 不見了，或是已經允許驅逐。這一步請讓它和副本數維持原樣。
          zh-Hans: 预算 `shop` 不见了，或是已经允许驱逐。这一步请让它和副本数维持原样。
      hold: 5s
    hints:
    - en: DaemonSet Pods would come straight back, so drain makes you confirm skipping them.
      zh-Hant: DaemonSet 會把 Pod 放回每個節點；drain 要確認你知道。
      zh-Hans: DaemonSet 会把 Pod 放回每个节点；drain 要确认你知道。
    - en: "`--ignore-daemonsets`. With `--timeout` it gives up by itself; ctrl+c also stops it."
      zh-Hant: "`--ignore-daemonsets`。加 `--timeout` 它會自己放棄；ctrl+c 也能停。"
      zh-Hans: "`--ignore-daemonsets`。加 `--timeout` 它会自己放弃；ctrl+c 也能停。"
    - en: "Type: `kubectl drain node-1 --ignore-daemonsets --timeout=20s`"
      zh-Hant: 輸入：`kubectl drain node-1 --ignore-daemonsets --timeout=20s`
      zh-Hans: 输入：`kubectl drain node-1 --ignore-daemonsets --timeout=20s`
  - say:
      en: |
        **Your task:** drain node-1, so that three `shop` Pods are ready elsewhere and no request is lost. The budget also guards
        against other people's drains. Keep it: it must allow an eviction, but protect at least two Pods.
      zh-Hant: |
        **任務**：node-1 上沒有 `shop` 的 Pod，別處有三個 ready，過程中顧客一個請求都不掉。預算是用來擋其他人 drain 的：要留著，
        允許驅逐，但至少保護兩個 Pod。
      zh-Hans: |
        **任务**：node-1 上没有 `shop` 的 Pod，别处有三个就绪，过程中顾客一个请求都不丢。预算是用来挡其他人 drain 的：要留着，
        允许驱逐，但至少保护两个 Pod。
    goal:
      title:
        en: node-1 is drained within the budget, no request lost
        zh-Hant: 在預算之內清空 node-1，沒有掉請求
        zh-Hans: 在预算之内清空 node-1，没有丢请求
      parts:
      - expr: >-
          poddisruptionbudgets('default').exists(b, b.status.desiredHealthy >= 2 && (has(b.spec.selector.matchExpressions) ||
            b.spec.selector.matchLabels.app == 'shop'))
        met: {en: budget protects two, zh-Hant: 預算保護兩個 Pod, zh-Hans: 预算保护两个 Pod}
        unmet:
          en: No budget protects at least two `shop` Pods.
          zh-Hant: 沒有預算在保護至少兩個 `shop` Pod。
          zh-Hans: 没有预算在保护至少两个 `shop` Pod。
      - expr: pods('default', 'app=shop').all(p, p.node != 'node-1')
        met: {en: shop left node-1, zh-Hant: shop 已離開 node-1, zh-Hans: shop 已离开 node-1}
        unmet:
          en: A `shop` Pod is still on node-1.
          zh-Hant: node-1 上還有 `shop` 的 Pod。
          zh-Hans: node-1 上还有 `shop` 的 Pod。
      - expr: >-
          !get('Node', 'node-1').schedulable
        met: {en: node-1 is cordoned, zh-Hant: node-1 已 cordon, zh-Hans: node-1 已 cordon}
        unmet:
          en: node-1 is not cordoned.
          zh-Hant: node-1 還沒有 cordon。
          zh-Hans: node-1 还没有 cordon。
      - expr: pods('default', 'app=shop').filter(p, p.ready && !p.deleting).size() >= 3
        met: {en: three are ready, zh-Hant: 三個 Pod 就緒, zh-Hans: 三个 Pod 就绪}
        unmet:
          en: Fewer than three `shop` Pods are ready.
          zh-Hant: "`shop` 就緒的 Pod 不到三個。"
          zh-Hans: "`shop` 就绪的 Pod 不到三个。"
      - expr: poddisruptionbudgets('default').all(b, b.status.disruptionsAllowed >= 1)
        met: {en: eviction is allowed, zh-Hant: 允許驅逐, zh-Hans: 允许驱逐}
        unmet:
          en: The budget allows no eviction, so the next drain would get stuck too.
          zh-Hant: 預算不允許任何驅逐，下一次 drain 還是會卡住。
          zh-Hans: 预算不允许任何驱逐，下一次 drain 还是会卡住。
      always: load('customers').lostSince(since_arrival()) == 0
      broken:
        en: Customers lost requests. Rewind (`esc [`, then `r`) to before that.
        zh-Hant: 顧客的請求掉了。請倒轉（先按 `esc [`，再按 `r`）到那之前。
        zh-Hans: 顾客的请求丢了。请倒回（先按 `esc [`，再按 `r`）到那之前。
      hold: 5s
    hints:
    - en: Either the budget requires one Pod fewer, or the shop runs one more.
      zh-Hant: 要嘛預算准許少一個，要嘛比預算要求的多一個。
      zh-Hans: 要么预算准许少一个，要么比预算要求的多一个。
    - en: "Add a fourth replica, or set `minAvailable: 2` (`KUBE_EDITOR=nano kubectl edit pdb shop`). Then drain again."
      zh-Hant: "多開第四個副本，或把預算改成 `minAvailable: 2`（`KUBE_EDITOR=nano kubectl edit pdb shop`）。再 drain 一次。"
      zh-Hans: "多开第四个副本，或把预算改成 `minAvailable: 2`（`KUBE_EDITOR=nano kubectl edit pdb shop`）。再 drain 一次。"
    - en: >-
        Type: `kubectl patch pdb shop --type=merge -p '{"spec":{"minAvailable":2}}'`, then
        `kubectl drain node-1 --ignore-daemonsets`
      zh-Hant: 輸入：`kubectl patch pdb shop --type=merge -p '{"spec":{"minAvailable":2}}'`，再 `kubectl drain node-1 --ignore-daemonsets`
      zh-Hans: 输入：`kubectl patch pdb shop --type=merge -p '{"spec":{"minAvailable":2}}'`，再 `kubectl drain node-1 --ignore-daemonsets`
  - say:
      en: |
        The fan has been replaced. **Your task:** put node-1 back in service, with at least one ready `shop` Pod on it and still
        no request lost.

        An uncordoned node stays empty until there is a new Pod to schedule.
      zh-Hant: |
        風扇換好了。**任務**：把維護做完，讓 node-1 再次服務顧客：上面至少有一個 ready 的 `shop`，而且還是沒有掉請求。

        節點重新開放之後會一直空著，直到有東西需要放。
      zh-Hans: |
        风扇换好了。**任务**：把维护做完，让 node-1 再次服务顾客：上面至少有一个就绪的 `shop`，而且还是没有丢请求。

        节点重新开放之后会一直空着，直到有东西需要放。
    goal:
      title: {en: "node-1 is serving again", zh-Hant: "node-1 開放，又在服務了", zh-Hans: "node-1 开放，又在服务了"}
      parts:
      - expr: get('Node', 'node-1').schedulable
        met: {en: node-1 is schedulable, zh-Hant: node-1 可以排程, zh-Hans: node-1 可以调度}
        unmet:
          en: node-1 is still cordoned.
          zh-Hant: node-1 還在 cordon 狀態。
          zh-Hans: node-1 还在 cordon 状态。
      - expr: pods('default', 'app=shop').exists(p, p.ready && !p.deleting && p.node == 'node-1')
        met: {en: shop runs there, zh-Hant: 上面有 shop 的 Pod, zh-Hans: 上面有 shop 的 Pod}
        unmet:
          en: node-1 has no ready `shop` Pod.
          zh-Hant: node-1 上沒有就緒的 `shop` Pod。
          zh-Hans: node-1 上没有就绪的 `shop` Pod。
      always: load('customers').lostSince(since_arrival()) == 0
      broken:
        en: Customers lost requests. Rewind (`esc [`, then `r`) to before that.
        zh-Hant: 顧客的請求掉了。請倒轉（先按 `esc [`，再按 `r`）到那之前。
        zh-Hans: 顾客的请求丢了。请倒回（先按 `esc [`，再按 `r`）到那之前。
      hold: 5s
    hints:
    - en: "`kubectl get nodes`: `SchedulingDisabled` won't go away by itself."
      zh-Hant: "`kubectl get nodes`：`SchedulingDisabled` 不會自己消失。"
      zh-Hans: "`kubectl get nodes`：`SchedulingDisabled` 不会自己消失。"
    - en: "Use `uncordon`. Then give the scheduler something to place: a rollout replaces every Pod."
      zh-Hant: 用 `uncordon` 開放，再給排程器一點東西放：更版會換掉每個 Pod。
      zh-Hans: 用 `uncordon` 开放，再给调度器一点东西放：发布会换掉每个 Pod。
    - en: "Type: `kubectl uncordon node-1` and `kubectl rollout restart deployment shop`"
      zh-Hant: 輸入：`kubectl uncordon node-1`，再 `kubectl rollout restart deployment shop`
      zh-Hans: 输入：`kubectl uncordon node-1`，再 `kubectl rollout restart deployment shop`
  solutions:
  - name: one-may-be-missing
    run:
    - answer 2
    - kubectl drain node-1 --ignore-daemonsets --timeout=20s
    - wait 6s
    - >-
      kubectl patch pdb shop --type=merge -p '{"spec":{"minAvailable":2}}'
    - kubectl drain node-1 --ignore-daemonsets --timeout=120s
    - wait 20s
    - kubectl uncordon node-1
    - kubectl rollout restart deployment shop
    - wait-goal 90s
  - name: one-more
    run:
    - answer 2
    - kubectl drain node-1 --ignore-daemonsets --timeout=20s
    - wait 6s
    - kubectl scale deployment shop --replicas=4
    - kubectl rollout status deployment/shop --timeout=60s
    - kubectl drain node-1 --ignore-daemonsets --timeout=120s
    - wait 20s
    - kubectl uncordon node-1
    - kubectl rollout restart deployment shop
    - wait-goal 90s
  - name: a-new-budget
    run:
    - kubectl cordon node-1
    - wait-goal 10s
    - kubectl create pdb one-at-a-time --selector=app=shop --max-unavailable=1
    - kubectl delete pdb shop
    - kubectl drain node-1 --ignore-daemonsets
    - wait-goal 30s
    - kubectl uncordon node-1
    - kubectl scale deployment shop --replicas=4
    - wait-goal 30s
  wrong:
  - name: delete-the-budget
    run:
    - answer 2
    - kubectl drain node-1 --ignore-daemonsets --timeout=20s
    - wait 6s
    - kubectl delete pdb shop
    - kubectl drain node-1 --ignore-daemonsets --timeout=60s
    - wait 10s
    detect: poddisruptionbudgets('default').size() == 0
    because:
      en: Your drain works now, but so would someone else's drain of two nodes at once. Loosen a tight budget instead of deleting it.
      zh-Hant: drain 過了。接下來別人同時清空兩個節點也會過，而他不知道你的商店。預算太緊就改，不是拿掉。
      zh-Hans: drain 过了。接下来别人同时清空两个节点也会过，而他不知道你的商店。预算太紧就改，不是拿掉。
  - name: budget-of-nothing
    run:
    - answer 2
    - kubectl drain node-1 --ignore-daemonsets --timeout=20s
    - wait 6s
    - >-
      kubectl patch pdb shop --type=merge -p '{"spec":{"minAvailable":0}}'
    - kubectl drain node-1 --ignore-daemonsets --timeout=60s
    - wait 10s
    detect: get('PodDisruptionBudget', 'default', 'shop').status.desiredHealthy < 2
    because:
      en: This budget no longer protects the shop. Allow just one Pod to be down.
      zh-Hant: 這樣的預算保護不了商店。准許少一個就好。
      zh-Hans: 这样的预算保护不了商店。准许少一个就好。
  - name: scale-down
    run:
    - answer 2
    - kubectl drain node-1 --ignore-daemonsets --timeout=20s
    - wait 6s
    - kubectl scale deployment shop --replicas=2
    - wait 20s
    detect: get('Deployment', 'default', 'shop').replicas < 3
    because:
      en: Scaling down bypasses the budget. It may have removed a Pod from another node, and now two do the work of three.
      zh-Hant: 縮小不會檢查預算，只有驅逐會。你拿掉的可能是別的節點上的 Pod，現在兩個要做三個的事。
      zh-Hans: 缩小不会检查预算，只有驱逐会。你拿掉的可能是别的节点上的 Pod，现在两个要做三个的事。
  - name: bypass-the-budget
    run:
    - kubectl drain node-1 --ignore-daemonsets --disable-eviction
    detect: >-
      pods('default', 'app=shop').all(p, p.node != 'node-1') &&
      get('PodDisruptionBudget', 'default', 'shop').status.desiredHealthy >= get('Deployment', 'default', 'shop').replicas
    because:
      en: >-
        Deleting the Pod bypasses the budget. The node is empty, but the next drain will get stuck in the same way. Make the
        budget allow one eviction.
      zh-Hant: 直接刪 Pod 會繞過預算。節點是空了，但下一次 drain 還是會卡住。請讓預算允許驅逐一個。
      zh-Hans: 直接删 Pod 会绕过预算。节点是空了，但下一次 drain 还是会卡住。请让预算允许驱逐一个。
  debrief:
    en: |
      **Drain = cordon + one eviction request per Pod.** An eviction is a delete that respects the *PodDisruptionBudget*. If it
      would break the budget, the API server answers **429 Too Many Requests**. `kubectl drain` retries every five seconds.

      | | checks the budget |
      |---|---|
      | `drain`, cluster autoscaler, descheduler | yes |
      | `delete`, scaling down, rolling update | no |
      | a node that dies | no |

      `minAvailable` equal to `replicas` blocks every drain, so use `maxUnavailable: 1`. No request was lost because the shop also
      has a readiness probe, a `preStop` sleep and a graceful shutdown. And always finish maintenance with **uncordon**.

      Look again: rewind to the first drain, select the Pod that couldn't be evicted (`esc`, then the arrows), and press `w`.
    zh-Hant: |
      **drain = cordon + 對每個 Pod 提一次驅逐請求**。驅逐是會遵守預算的刪除：API server 先看 *PodDisruptionBudget*，
      會違反就回 **429 Too Many Requests**；`kubectl drain` 每五秒再問一次。

      | | 會檢查預算 |
      |---|---|
      | `drain`、cluster autoscaler、descheduler | 會 |
      | `delete`、縮小、滾動更新 | 不會 |
      | 節點死掉 | 不會 |

      `minAvailable` 等於 `replicas`，意思就是*永遠不准*：改寫 `maxUnavailable: 1`。請求沒有掉，是因為其他都對了：readiness、
      執行 sleep 的 `preStop`、會把手上的做完的程式。維護有最後一步：**uncordon**。

      再看一次：倒轉到第一次 drain，選取走不了的那個 Pod（先按 `esc`，再按方向鍵），然後按 `w`。
    zh-Hans: |
      **drain = cordon + 对每个 Pod 提一次驱逐请求**。驱逐是会遵守预算的删除：API server 先看 *PodDisruptionBudget*，
      会违反就回 **429 Too Many Requests**；`kubectl drain` 每五秒再问一次。

      | | 会检查预算 |
      |---|---|
      | `drain`、cluster autoscaler、descheduler | 会 |
      | `delete`、缩小、滚动更新 | 不会 |
      | 节点死掉 | 不会 |

      `minAvailable` 等于 `replicas`，意思就是*永远不准*：改写 `maxUnavailable: 1`。请求没有丢，是因为其他都对了：readiness、
      执行 sleep 的 `preStop`、会把手上的做完的程序。维护有最后一步：**uncordon**。

      再看一次：倒回到第一次 drain，选中走不了的那个 Pod（先按 `esc`，再按方向键），然后按 `w`。
