apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: worker-dies
  labels: {track: operations, level: "2", order: "81"}
spec:
  title: {en: "A worker dies", zh-Hant: "一台 worker 死了", zh-Hans: "一台 worker 死了"}
  summary:
    en: A node stops responding. The cluster waits longer than you'd think, and never replaces one of its Pods.
    zh-Hant: 一個節點沒有回應了。叢集等得比你想的久，還有一個 Pod 它根本不補。
    zh-Hans: 一个节点没有响应了。集群等得比你想的久，还有一个 Pod 它根本不补。
  minutes: 12
  maps: [CKA/troubleshooting, CKA/cluster-architecture]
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
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 1
      serviceName: db
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                preference:
                  matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]
          containers:
          - name: db
            image: podlab/web:1
  load:
  - {name: customers, target: "http://shop", rate: 5, timeout: 2s, node: node-2}
  timeline:
  - at: 10s
    fault: {kind: NodeDown, node: node-1}
  picture: {show: [taints]}
  steps:
  - say:
      en: |
        `shop` has one Pod on each of three nodes, and the database `db-0` is on node-1. In a few seconds, someone trips over the
        power cord of **node-1**. All the control plane sees is that its heartbeats stop:

            kubectl get nodes -w
            kubectl get pods -o wide -w

        Speed up time (`esc +`) until `shop` has three ready Pods again. Watch the clock. The picture shows at once that the
        power is off, but the control plane does not know that.
      zh-Hant: |
        `shop` 有三個 Pod，一個節點一個；資料庫 `db-0` 在 node-1。再過幾秒，有人會踢掉 **node-1** 的電源線。沒有人會通知控制平面，
        它只會發現心跳停了：

            kubectl get nodes -w
            kubectl get pods -o wide -w

        讓時間跑（`esc +`），直到 `shop` 又有三個 ready 的 Pod，同時看著時鐘。圖上會立刻顯示斷電，但控制平面並不知道。
      zh-Hans: |
        `shop` 有三个 Pod，一个节点一个；数据库 `db-0` 在 node-1。再过几秒，有人会踢掉 **node-1** 的电源线。没有人会通知控制平面，
        它只会发现心跳停了：

            kubectl get nodes -w
            kubectl get pods -o wide -w

        让时间跑（`esc +`），直到 `shop` 又有三个就绪的 Pod，同时看着时钟。图上会立刻显示断电，但控制平面并不知道。
    predict:
      ask:
        en: How long until the lost shop Pod is replaced?
        zh-Hant: shop 的那個 Pod 要多久才會補上？
        zh-Hans: shop 的那个 Pod 要多久才会补上？
      options:
      - {en: "A few seconds", zh-Hant: "幾秒", zh-Hans: "几秒"}
      - {en: "About 50 seconds", zh-Hant: "大約 50 秒", zh-Hans: "大约 50 秒"}
      - {en: "Almost six minutes", zh-Hant: "將近六分鐘", zh-Hans: "将近六分钟"}
      answer: 2
      because:
        en: >-
          After about 50 seconds (`node-monitor-grace-period`), the node is marked unreachable and its Pods are removed from
          Services. They tolerate the `unreachable` taint for another 300 seconds, in case it comes back. Only then are they
          replaced.
        zh-Hant: 大約 50 秒後，節點才算死了（`node-monitor-grace-period`）；這時它的 Pod 會離開 Service。之後每個 Pod 還會容忍 `unreachable` 這個 taint 300 秒，等節點回來；過了才會補新的。
        zh-Hans: 大约 50 秒后，节点才算死了（`node-monitor-grace-period`）；这时它的 Pod 会离开 Service。之后每个 Pod 还会容忍 `unreachable` 这个污点 300 秒，等节点回来；过了才会补新的。
    goal:
      title:
        en: the Pods of node-1 are evicted, and shop has three ready elsewhere
        zh-Hant: node-1 的 Pod 已被驅逐，shop 在別處有三個 ready 的 Pod
        zh-Hans: node-1 的 Pod 已被驱逐，shop 在别处有三个就绪的 Pod
      parts:
      - expr: nodes().exists(n, n.name == 'node-1' && !n.ready)
        met: {en: node-1 is NotReady, zh-Hant: node-1 是 NotReady, zh-Hans: node-1 是 NotReady}
        unmet:
          en: The cluster still takes node-1 to be Ready.
          zh-Hant: 叢集還認為 node-1 是 Ready。
          zh-Hans: 集群还认为 node-1 是 Ready。
      - expr: pods('default').all(p, p.node != 'node-1' || p.deleting)
        met: {en: its Pods are evicted, zh-Hant: 它的 Pod 已被驅逐, zh-Hans: 它的 Pod 已被驱逐}
        unmet:
          en: node-1 is NotReady, but its Pods have not all been evicted yet.
          zh-Hant: node-1 已經是 NotReady，但上面的 Pod 還沒有全部被驅逐。
          zh-Hans: node-1 已经是 NotReady，但上面的 Pod 还没有全部被驱逐。
      - expr: pods('default', 'app=shop').filter(p, p.ready && !p.deleting && p.node != 'node-1').size() >= 3
        unmet:
          en: "`shop` has fewer than three ready Pods on the other nodes."
          zh-Hant: "`shop` 在其他節點上就緒的 Pod 不到三個。"
          zh-Hans: "`shop` 在其他节点上就绪的 Pod 不到三个。"
    hints:
    - en: Nothing to fix. Just wait; `esc +` speeds up time.
      zh-Hant: 不用修：等。`esc +` 可以加快時間。
      zh-Hans: 不用修：等。`esc +` 可以加快时间。
    - en: "`kubectl describe node node-1` shows the taints and the condition `Ready Unknown`."
      zh-Hant: "`kubectl describe node node-1` 看得到 taint 和 `Ready Unknown`。"
      zh-Hans: "`kubectl describe node node-1` 看得到污点和 `Ready Unknown`。"
    - en: "Type: `kubectl get pods -o wide -w` and wait six minutes."
      zh-Hant: 輸入：`kubectl get pods -o wide -w`，等六分鐘。
      zh-Hans: 输入：`kubectl get pods -o wide -w`，等六分钟。
  - say:
      en: |
        `shop` has recovered. What about the database?

            kubectl get pods -o wide

        `db-0` is stuck in **Terminating**. Only node-1's kubelet can confirm that it has stopped, and it isn't answering. Until
        then, the StatefulSet won't create a new `db-0`. Two databases with one identity would be worse than none.

        You have checked: the machine really **is** off. **Your task:** tell the cluster, so that `db-0` starts on another node.
      zh-Hant: |
        `shop` 沒事了。那資料庫呢？

            kubectl get pods -o wide

        `db-0` 是 **Terminating**，而且一直是：只有 node-1 的 kubelet 能說容器沒了，
        而它不回答。StatefulSet 要確定舊的 `db-0` 不在了，才會建立新的。同一個名字有兩個資料庫，比沒有還糟。

        你去現場看過了：機器**真的**關了。**任務**：把這件事告訴叢集，讓 `db-0` 在別的節點跑起來。
      zh-Hans: |
        `shop` 没事了。那数据库呢？

            kubectl get pods -o wide

        `db-0` 是 **Terminating**，而且一直是：只有 node-1 的 kubelet 能说容器没了，
        而它不回答。StatefulSet 要确定旧的 `db-0` 不在了，才会创建新的。同一个名字有两个数据库，比没有还糟。

        你去现场看过了：机器**真的**关了。**任务**：把这件事告诉集群，让 `db-0` 在别的节点跑起来。
    predict:
      ask:
        en: How does the control plane tell a dead node from a disconnected one?
        zh-Hant: 從控制平面看，死掉的節點和網路線斷掉的節點差在哪？
        zh-Hans: 从控制平面看，死掉的节点和网线断掉的节点差在哪？
      options:
      - en: Dead is NotReady, disconnected is Unknown
        zh-Hant: 死掉的是 NotReady，斷線的是 Unknown
        zh-Hans: 死掉的是 NotReady，断线的是 Unknown
      - {en: "It can't: both are silent", zh-Hant: "沒有差別：都沒有回應", zh-Hans: "没有差别：都没有响应"}
      - en: A disconnected node's Pods stay Ready
        zh-Hant: 斷線節點上的 Pod 還是 Ready
        zh-Hans: 断线节点上的 Pod 还是 Ready
      answer: 1
      because:
        en: >-
          They look the same, but on a disconnected node the database keeps writing. That's why the cluster waits for someone to
          confirm.
        zh-Hant: 兩者看起來一樣；如果只是斷線，那邊的資料庫還在寫。所以叢集要等人來確認。
        zh-Hans: 两者看起来一样；如果只是断线，那边的数据库还在写。所以集群要等人来确认。
    goal:
      title:
        en: db-0 runs elsewhere, with node-1 still off
        zh-Hant: node-1 仍然關機，db-0 在別的節點上跑
        zh-Hans: node-1 仍然关机，db-0 在别的节点上跑
      parts:
      - expr: >-
          !pods('default', 'app=db').exists(p, p.name == 'db-0' && p.node == 'node-1')
        met: {en: old db-0 is gone, zh-Hant: 舊的 db-0 已移除, zh-Hans: 旧的 db-0 已移除}
        unmet:
          en: The old `db-0` is still Terminating on node-1.
          zh-Hant: 舊的 `db-0` 還在 node-1 上 Terminating。
          zh-Hans: 旧的 `db-0` 还在 node-1 上 Terminating。
      - expr: pods('default', 'app=db').exists(p, p.name == 'db-0' && p.ready && !p.deleting)
        met: {en: new db-0 is ready, zh-Hant: 新的 db-0 已就緒, zh-Hans: 新的 db-0 已就绪}
        unmet:
          en: No new `db-0` is ready yet.
          zh-Hant: 還沒有新的 `db-0` 就緒。
          zh-Hans: 还没有新的 `db-0` 就绪。
      always: since_arrival() <= 11 || !components('kubelet').exists(c, c.node == 'node-1' && c.up)
      broken:
        en: node-1 was powered on, but it has to stay off for now. Rewind (`esc [`, then `r`) to before that.
        zh-Hant: node-1 被開機了，但它現在必須保持關機。請倒轉（先按 `esc [`，再按 `r`）到那之前。
        zh-Hans: node-1 被开机了，但它现在必须保持关机。请倒回（先按 `esc [`，再按 `r`）到那之前。
      hold: 3s
    hints:
    - en: Waiting won't help. Someone must confirm that the machine is off.
      zh-Hant: 等沒有用。要有人確認機器真的關了。
      zh-Hans: 等没有用。要有人确认机器真的关了。
    - en: >-
        The taint `node.kubernetes.io/out-of-service` confirms it. The node's Pods are then force-deleted and their volumes
        detached.
      zh-Hant: 節點上的 taint `node.kubernetes.io/out-of-service` 就是用來確認的。上面的 Pod 會真正移除，磁碟也會卸離。
      zh-Hans: 节点上的污点 `node.kubernetes.io/out-of-service` 就是用来确认的。上面的 Pod 会真正移除，磁盘也会卸载。
    - en: "Type: `kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`, and wait 30 seconds."
      zh-Hant: 輸入：`kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`，等半分鐘。
      zh-Hans: 输入：`kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`，等半分钟。
  - say:
      en: |
        The cord is plugged back in. Press `esc x`, type `node-1`, and choose **power on** for that node.

        **Your task:** put node-1 back in service: ready, schedulable and with no taints left.
      zh-Hant: |
        電源線插回去了：按 `esc x`，輸入 `node-1`，選這個節點的**開啟電源**。

        **任務**：node-1 恢復服務：ready、可以收新的 Pod，不留任何 taint。
      zh-Hans: |
        电源线插回去了：按 `esc x`，输入 `node-1`，选这个节点的**开启电源**。

        **任务**：node-1 恢复服务：就绪、可以收新的 Pod，不留任何污点。
    predict:
      ask:
        en: Will any shop Pods move back to node-1?
        zh-Hant: shop 的 Pod 會搬回 node-1 嗎？
        zh-Hans: shop 的 Pod 会搬回 node-1 吗？
      options:
      - en: Yes, the spread constraint wants one per node
        zh-Hant: 會，分散規則要一個節點一個
        zh-Hans: 会，分散规则要一个节点一个
      - {en: "No, running Pods are never moved", zh-Hant: "不會，跑著的 Pod 不會被搬", zh-Hans: "不会，跑着的 Pod 不会被搬"}
      answer: 1
      because:
        en: Placement rules only apply when a Pod is scheduled. The next rollout, or a descheduler, restores the balance.
        zh-Hant: 放置規則只在排程時讀一次。要恢復平衡，等下次更版，或用 descheduler。
        zh-Hans: 放置规则只在调度时读一次。要恢复平衡，等下次发布，或用 descheduler。
    goal:
      title: {en: "node-1 is ready, and has no taint", zh-Hant: "node-1 ready，沒有 taint", zh-Hans: "node-1 就绪，没有污点"}
      parts:
      - expr: nodes().exists(n, n.name == 'node-1' && n.ready)
        met: {en: node-1 is Ready, zh-Hant: node-1 是 Ready, zh-Hans: node-1 是 Ready}
        unmet:
          en: node-1 is not Ready.
          zh-Hant: node-1 還不是 Ready。
          zh-Hans: node-1 还不是 Ready。
      - expr: get('Node', 'node-1').schedulable
        met: {en: it is schedulable, zh-Hant: 可以排程, zh-Hans: 可以调度}
        unmet:
          en: node-1 is cordoned.
          zh-Hant: node-1 還在 cordon 狀態。
          zh-Hans: node-1 还在 cordon 状态。
      - expr: nodes().exists(n, n.name == 'node-1' && (!has(n.spec.taints) || n.spec.taints.size() == 0))
        met: {en: no taint is left, zh-Hant: 沒有 taint, zh-Hans: 没有污点}
        unmet:
          en: node-1 still has a taint.
          zh-Hant: node-1 上還有 taint。
          zh-Hans: node-1 上还有污点。
      hold: 3s
    hints:
    - en: The taints `not-ready` and `unreachable` are removed for you. Yours isn't.
      zh-Hant: "`not-ready` 和 `unreachable` 會自己消失，你的不會。"
      zh-Hans: "`not-ready` 和 `unreachable` 会自己消失，你的不会。"
    - en: "`kubectl describe node node-1` shows what is left. A trailing minus removes a taint."
      zh-Hant: "`kubectl describe node node-1` 看還剩什麼。taint 後面加一個減號就是移除。"
      zh-Hans: "`kubectl describe node node-1` 看还剩什么。污点后面加一个减号就是移除。"
    - en: "`esc x`, power on, node-1. Then type: `kubectl taint node node-1 node.kubernetes.io/out-of-service-`"
      zh-Hant: 按 `esc x`，開啟電源，node-1。再輸入：`kubectl taint node node-1 node.kubernetes.io/out-of-service-`
      zh-Hans: 按 `esc x`，开启电源，node-1。再输入：`kubectl taint node node-1 node.kubernetes.io/out-of-service-`
  solutions:
  - name: out-of-service
    run:
    - answer 3
    - wait-goal 8m
    - answer 2
    - kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    - wait-goal 90s
    - answer 2
    - fault NodeUp node-1
    - wait 30s
    - kubectl taint node node-1 node.kubernetes.io/out-of-service-
    - wait-goal 60s
  - name: force
    run:
    - answer 3
    - wait-goal 8m
    - answer 2
    - kubectl delete pod db-0 --force
    - wait-goal 90s
    - answer 2
    - fault NodeUp node-1
    - wait-goal 120s
  wrong:
  - name: a-second-one
    run:
    - answer 3
    - wait-goal 8m
    - kubectl scale statefulset db --replicas=2
    - wait 30s
    detect: get('StatefulSet', 'default', 'db').spec.replicas > 1
    because:
      en: A StatefulSet starts its Pods in order. There is no db-1 until db-0 is ready.
      zh-Hant: StatefulSet 從 0 開始，照順序。db-0 沒 ready，就不會有 db-1。
      zh-Hans: StatefulSet 从 0 开始，照顺序。db-0 没就绪，就不会有 db-1。
  - name: a-request
    run:
    - answer 3
    - wait-goal 8m
    - kubectl delete pod db-0 --wait=false
    - kubectl rollout restart statefulset db
    - wait 60s
    detect: >-
      has(get('StatefulSet', 'default', 'db').spec.template.metadata.annotations) &&
      pods('default', 'app=db').exists(p, p.deleting && p.node == 'node-1')
    because:
      en: The Pod is already being deleted. It is waiting for its kubelet, and a new revision doesn't change that.
      zh-Hant: Pod 早就在刪除中。缺的是它的 kubelet 的回答，換一個新版本也換不來。
      zh-Hans: Pod 早就在删除中。缺的是它的 kubelet 的回答，换一个新版本也换不来。
  debrief:
    en: |
      **The cluster can't see that a node is dead**, only that it is silent:

      | after | what happens |
      |---|---|
      | 0 s | heartbeats stop; requests to its Pods fail |
      | ~50 s | `Ready` becomes `Unknown`, taint `unreachable`, endpoints are removed |
      | +300 s | tolerations expire: Pods are deleted and Deployments replace them |
      | never | StatefulSet Pods wait until someone confirms that they have stopped |

      You confirm it with the `out-of-service` taint, by deleting the Node, or with `kubectl delete --force`. Each promises that
      **nothing is running there**, so cut the power first (fencing). To replace stateless Pods sooner, set `tolerationSeconds` in
      their template.

      Look again: find the 50 seconds of failures in the **Requests** view (`esc tab`). Rewind and cut the network instead of the power. What
      keeps running on node-1?
    zh-Hant: |
      **「死了」是推論，不是觀察**。worker 死掉之後的經過：

      | 之後 | 發生什麼 |
      |---|---|
      | 0 秒 | 沒有回應；送給它的 Pod 的請求都掉了 |
      | 約 50 秒 | `Ready` 變 `Unknown`，加上 `unreachable` taint，endpoint 離開 Service |
      | 再 300 秒 | Pod 的容忍期滿：被刪除，Deployment 補新的 |
      | 永遠不會 | StatefulSet 的 Pod 不會補，除非有人確認舊的不在了 |

      確認的方式：`out-of-service` taint、刪掉 Node，或 `kubectl delete --force`。每一種都是在保證**那裡沒有東西在跑**：
      先斷電（fencing）。無狀態的程式想快一點，就在範本裡設 `tolerationSeconds`。

      再看一次：在**請求**畫面（`esc tab`）看看是哪 50 秒掉了請求。倒轉，改成斷網路而不是斷電：那時 node-1 上還有什麼在跑？
    zh-Hans: |
      **“死了”是推论，不是观察**。worker 死掉之后的经过：

      | 之后 | 发生什么 |
      |---|---|
      | 0 秒 | 没有响应；送给它的 Pod 的请求都丢了 |
      | 约 50 秒 | `Ready` 变 `Unknown`，加上 `unreachable` 污点，endpoint 离开 Service |
      | 再 300 秒 | Pod 的容忍期满：被删除，Deployment 补新的 |
      | 永远不会 | StatefulSet 的 Pod 不会补，除非有人确认旧的不在了 |

      确认的方式：`out-of-service` 污点、删掉 Node，或 `kubectl delete --force`。每一种都是在保证**那里没有东西在跑**：
      先断电（fencing）。无状态的程序想快一点，就在模板里设 `tolerationSeconds`。

      再看一次：在**请求**视图（`esc tab`）看看是哪 50 秒丢了请求。倒回，改成断网络而不是断电：那时 node-1 上还有什么在跑？
