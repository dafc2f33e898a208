apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: pending-cpu
  labels: {track: scheduling, level: "1", order: "41"}
spec:
  title: {en: "Full but idle", zh-Hant: "滿了，卻閒著", zh-Hans: "满了，却闲着"}
  summary:
    en: A Pod stays Pending even though every node is idle.
    zh-Hant: 每個節點都沒事做，Pod 卻一直是 Pending。
    zh-Hans: 每个节点都没事做，Pod 却一直是 Pending。
  minutes: 5
  maps: [CKA/workloads-scheduling, CKA/troubleshooting, KCNA/fundamentals]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: true
    nodes:
    - {name: node, count: 3, allocatable: {cpu: "2", memory: 4Gi, pods: "110", ephemeral-storage: 20Gi}}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: reports}
    spec:
      replicas: 3
      selector: {matchLabels: {app: reports}}
      template:
        metadata: {labels: {app: reports}}
        spec:
          containers:
          - name: reports
            image: podlab/idle:1
            resources: {requests: {cpu: 1500m, memory: 256Mi}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: nginx:1.27
            resources: {requests: {cpu: "1", memory: 128Mi}}
  steps:
  - say:
      en: |
        Here are three nodes with 2 CPUs each, all nearly idle. Yet one Pod doesn't fit.

        Take a look in the shell:

            kubectl get pods -o wide

        `web` is **Pending** and has no node. Before you look for the reason, make a guess.
      zh-Hant: |
        這裡有三個節點，每個 2 顆 CPU，幾乎沒有人在用。但有一個 Pod 就是進不去。

        在 shell 裡看看：

            kubectl get pods -o wide

        `web` 是 **Pending**，也沒有節點。先猜猜原因，再去找。
      zh-Hans: |
        这里有三个节点，每个 2 个 CPU，几乎没有人在用。但有一个 Pod 就是进不去。

        在 shell 里看看：

            kubectl get pods -o wide

        `web` 是 **Pending**，也没有节点。先猜猜原因，再去找。
    picture: {show: []}
    predict:
      ask:
        en: How does the scheduler decide whether a node has room?
        zh-Hant: 排程器憑什麼判斷節點還有沒有位子？
        zh-Hans: 调度器凭什么判断节点还有没有位置？
      options:
      - {en: "By the CPU that is being used right now", zh-Hant: "看現在用了多少 CPU", zh-Hans: "看现在用了多少 CPU"}
      - en: By the CPU that Pods have requested
        zh-Hant: 看 Pod 要求（request）了多少 CPU
        zh-Hans: 看 Pod 要求（request）了多少 CPU
      - {en: "By the number of Pods on the node", zh-Hant: "看節點上有幾個 Pod", zh-Hans: "看节点上有几个 Pod"}
      answer: 1
      because:
        en: It adds up the requests of the Pods on a node. Actual usage doesn't count, so a node can be both full and idle.
        zh-Hant: 它把節點上各個 Pod 的 request 加起來。實際用了多少並不算數，所以節點可以又滿又閒。
        zh-Hans: 它把节点上各个 Pod 的 request 加起来。实际用了多少并不算数，所以节点可以又满又闲。
  - say:
      en: |
        Each node in the picture now has two bars. *cpu requested* is what its Pods have reserved. *really used* is nearly empty.

        The scheduler gives its reason in one of the Pod's events:

            kubectl describe pod -l app=web

        The last lines say how many nodes failed for each reason, and whether preemption would help. Then see what is reserved on
        a node, under *Allocated resources*:

            kubectl describe node node-1

        **Your task:** get `web` running, and keep all three `reports` Pods.
      zh-Hant: |
        圖中每個節點現在有兩條量表：*已請求 CPU* 是它的 Pod 預留的量，*實際用量*則幾乎是空的。

        現在直接問排程器。它會把原因寫成 Pod 的事件：

            kubectl describe pod -l app=web

        最後幾行慢慢讀：一共幾個節點、各個原因各有幾個節點、搶占（preemption）有沒有用。再看看一個節點已經預留了多少，
        在 *Allocated resources* 那一段：

            kubectl describe node node-1

        **任務**：讓 `web` 跑起來，而 `reports` 仍然有三個在跑。
      zh-Hans: |
        图中每个节点现在有两个用量条：*已请求 CPU* 是它的 Pod 预留的量，*实际用量*则几乎是空的。

        现在直接问调度器。它会把原因写成 Pod 的事件：

            kubectl describe pod -l app=web

        最后几行慢慢读：一共几个节点、各个原因各有几个节点、抢占（preemption）有没有用。再看看一个节点已经预留了多少，
        在 *Allocated resources* 那一段：

            kubectl describe node node-1

        **任务**：让 `web` 跑起来，而 `reports` 仍然有三个在跑。
    goal:
      title:
        en: web runs, and so do three Pods of reports
        zh-Hant: web 在跑，reports 的三個 Pod 也在跑
        zh-Hans: web 在跑，reports 的三个 Pod 也在跑
      parts:
      - expr: get('Deployment', 'default', 'reports').replicas >= 3
        met: {en: reports is kept, zh-Hant: reports 沒有縮減, zh-Hans: reports 没有缩减}
        unmet:
          en: "`reports` has to keep its three Pods."
          zh-Hant: "`reports` 必須保留三個 Pod。"
          zh-Hans: "`reports` 必须保留三个 Pod。"
      - expr: pods('default', 'app=web').exists(p, p.node != '' && has(p.metadata.ownerReferences))
        met: {en: web has a node, zh-Hant: web 有節點了, zh-Hans: web 有节点了}
        unmet:
          en: No Pod of the Deployment `web` has a node yet.
          zh-Hant: Deployment `web` 還沒有 Pod 分到節點。
          zh-Hans: Deployment `web` 还没有 Pod 分到节点。
      - expr: pods('default', 'app=web').exists(p, p.ready && has(p.metadata.ownerReferences))
        met: {en: web is running, zh-Hant: web 正在運行, zh-Hans: web 正在运行}
        unmet:
          en: "`web` has a node, but isn't running yet."
          zh-Hant: "`web` 有節點了，但還沒跑起來。"
          zh-Hans: "`web` 有节点了，但还没跑起来。"
      - expr: >-
          get('Deployment', 'default', 'reports').availableReplicas >= 3 &&
          get('Deployment', 'default', 'reports').updatedReplicas >= 3
        met: {en: reports is running, zh-Hant: reports 正在運行, zh-Hans: reports 正在运行}
        unmet:
          en: "`reports` doesn't have three running, up-to-date Pods."
          zh-Hant: "`reports` 沒有三個執行中而且是最新版的 Pod。"
          zh-Hans: "`reports` 没有三个运行中而且是最新版的 Pod。"
      hold: 3s
    hints:
    - en: Compare two numbers, what `web` requests and what a `reports` Pod leaves of a node's 2 CPUs.
      zh-Hant: 比較兩個數字：`web` 要求多少，以及 2 顆 CPU 扣掉 `reports` 的一個 Pod 之後還剩多少。
      zh-Hans: 比较两个数字：`web` 要求多少，以及 2 个 CPU 扣掉 `reports` 的一个 Pod 之后还剩多少。
    - en: >-
        Every node has 500m left, and these Pods request more than they need. `kubectl set resources` changes a Deployment's
        requests.
      zh-Hant: 每個節點只剩 500m。這些 Pod 要得比需要的多。`kubectl set resources` 可以改 Deployment 的 request。
      zh-Hans: 每个节点只剩 500m。这些 Pod 要得比需要的多。`kubectl set resources` 可以改 Deployment 的 request。
    - en: "Type: `kubectl set resources deployment web --requests=cpu=250m`"
      zh-Hant: 輸入：`kubectl set resources deployment web --requests=cpu=250m`
      zh-Hans: 输入：`kubectl set resources deployment web --requests=cpu=250m`
  solutions:
  - name: lower-web
    run:
    - kubectl set resources deployment web --requests=cpu=250m
  - name: right-size-reports
    run:
    - kubectl set resources deployment reports --requests=cpu=250m
  - name: use-the-control-plane
    run:
    - kubectl taint node master-1 node-role.kubernetes.io/control-plane-
  wrong:
  - name: more-replicas
    run:
    - kubectl scale deployment web --replicas=3
    detect: get('Deployment', 'default', 'web').replicas > 1
    because:
      en: Each replica has the same request. Now you have several Pods that don't fit.
      zh-Hant: 多幾個副本就是再要好幾份。原本一個放不下，現在好幾個放不下。
      zh-Hans: 多几个副本就是再要好几份。原本一个放不下，现在好几个放不下。
  - name: less-reports
    run:
    - kubectl scale deployment reports --replicas=2
    detect: get('Deployment', 'default', 'reports').replicas < 3
    because:
      en: That makes room, but only by stopping a working Pod. None of them needs 1500m. Lower a request instead.
      zh-Hant: 位子是有了，卻是停掉一個正在工作的 Pod 換來的。其實根本沒有人需要 1500m，少要一點就好。
      zh-Hans: 位置是有了，却是停掉一个正在工作的 Pod 换来的。其实根本没有人需要 1500m，少要一点就好。
  debrief:
    en: |
      **A request is a reservation.** The scheduler counts requests, not usage. Their total must fit in the node's *allocatable*.

      `FailedScheduling` counts nodes by reason. Three had `Insufficient cpu`, and the control plane node has a taint that `web`
      doesn't tolerate. Preemption couldn't help: no Pod has a lower priority. Removing the taint makes room too, but then any
      Pod can crowd out the control plane.

      Look again: look back with `esc [` to when `web` was Pending. The picture shows why each worker node said no, and
      **why** (then press `w`) shows what request would have fit. Rewind and try the other fix: lower the request of `reports`.
    zh-Hant: |
      **request 就是預留**。排程器只算 request，不看用量；一個節點上所有 request 的總和不會超過它的 *allocatable*。

      `FailedScheduling` 裡的數字是每個原因各有幾個節點：三個是 `Insufficient cpu`，另一個是控制平面節點，
      它有 `web` 不容忍的 taint。搶占也沒有用：沒有 Pod 的優先權比 `web` 低。
      拿掉那個 taint 也能騰出位子，但這樣任何 Pod 都能跟控制平面搶資源。

      再看一次：按 `esc [` 往回看 `web` 還是 Pending 的時候。圖中寫著每個工作節點拒絕的原因；再按 `w` 問**為什麼**，會說它要小到多少才放得下。倒轉時間，試試另一條路：
      讓 `reports` 只要它需要的量。
    zh-Hans: |
      **request 就是预留**。调度器只算 request，不看用量；一个节点上所有 request 的总和不会超过它的 *allocatable*。

      `FailedScheduling` 里的数字是每个原因各有几个节点：三个是 `Insufficient cpu`，另一个是控制平面节点，
      它有 `web` 不容忍的污点。抢占也没有用：没有 Pod 的优先级比 `web` 低。
      去掉那个污点也能腾出位置，但这样任何 Pod 都能跟控制平面抢资源。

      再看一次：按 `esc [` 往回看 `web` 还是 Pending 的时候。图中写着每个工作节点拒绝的原因；再按 `w` 问**为什么**，会说它要小到多少才放得下。倒回时间，试试另一条路：
      让 `reports` 只要它需要的量。
