apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: who-dies-first
  labels: {track: scheduling, level: "3", order: "47"}
spec:
  title: {en: "Who dies first", zh-Hant: "誰先被搶占", zh-Hans: "谁先被抢占"}
  summary:
    en: A new priority class seems harmless, until you notice that nothing else has one.
    zh-Hant: 加一個優先權是好主意，直到有人發現誰沒有優先權。
    zh-Hans: 加一个优先级是好主意，直到有人发现谁没有优先级。
  minutes: 10
  maps: [CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2, allocatable: {cpu: "2", memory: 4Gi, pods: "110", ephemeral-storage: 20Gi}}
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
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
            resources: {requests: {cpu: 900m, memory: 64Mi}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: thumbnails}
    spec:
      replicas: 2
      selector: {matchLabels: {app: thumbnails}}
      template:
        metadata: {labels: {app: thumbnails}}
        spec:
          containers:
          - {name: worker, image: "podlab/idle:1", resources: {requests: {cpu: 900m, memory: 64Mi}}}
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 2s}
  steps:
  - say:
      en: |
        Two nodes with 2 CPUs each are nearly full. They run two Pods of `shop`, which earns the money, and two of `thumbnails`,
        which can wait.

            kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority,NODE:.spec.nodeName

        The metrics team urgently needs two 900m Pods, and brings its own priority class:

            kubectl create priorityclass metrics --value=1000
            kubectl create deployment metrics --image=podlab/idle:1 --replicas=2 --dry-run=client -o yaml

        Don't create the Deployment yet. Guess first.
      zh-Hant: |
        兩個節點，各 2 顆 CPU，快滿了：`shop` 兩個 Pod，負責賺錢；`thumbnails` 兩個，可以等。

            kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority,NODE:.spec.nodeName

        監控團隊現在就要兩個 900m 的 Pod，還帶了自己的優先權：

            kubectl create priorityclass metrics --value=1000
            kubectl create deployment metrics --image=podlab/idle:1 --replicas=2 --dry-run=client -o yaml

        先別建立 Deployment，先猜。
      zh-Hans: |
        两个节点，各 2 个 CPU，快满了：`shop` 两个 Pod，负责赚钱；`thumbnails` 两个，可以等。

            kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority,NODE:.spec.nodeName

        监控团队现在就要两个 900m 的 Pod，还带了自己的优先级：

            kubectl create priorityclass metrics --value=1000
            kubectl create deployment metrics --image=podlab/idle:1 --replicas=2 --dry-run=client -o yaml

        先别创建 Deployment，先猜。
    predict:
      ask:
        en: Two Pods with priority 1000 arrive in a full cluster. What is preempted?
        zh-Hant: 兩個優先權 1000 的 Pod 要進一個滿的叢集。誰得走？
        zh-Hans: 两个优先级 1000 的 Pod 要进一个满的集群。谁得走？
      options:
      - en: thumbnails, because it is less important
        zh-Hant: thumbnails，因為比較不重要
        zh-Hans: thumbnails，因为比较不重要
      - en: "Any of the others: all of them have priority 0"
        zh-Hant: 其他任何一個：它們的優先權都是 0
        zh-Hans: 其他任何一个：它们的优先级都是 0
      - {en: "Nothing: the new Pods wait", zh-Hant: "沒有人，新來的要等", zh-Hans: "没有人，新来的要等"}
      answer: 1
      because:
        en: >-
          Kubernetes doesn't know what earns the money. A Pod without a class has priority 0, and among equals the scheduler
          removes whatever is cheapest. If you give one workload a priority, you have to rank them all.
        zh-Hant: Kubernetes 不會知道誰在賺錢。沒有 class 的 Pod 優先權是 0，同樣是 0 的，排程器挑代價最小的移走。優先權決定誰會被搶占，所以每個工作負載都要分級。
        zh-Hans: Kubernetes 不会知道谁在赚钱。没有 class 的 Pod 优先级是 0，同样是 0 的，调度器挑代价最小的移走。优先级决定谁会被抢占，所以每个工作负载都要分级。
    goal:
      title:
        en: a priority class metrics, value 1000
        zh-Hant: 有 PriorityClass metrics，值是 1000
        zh-Hans: 有 PriorityClass metrics，值是 1000
      parts:
      - expr: exists('PriorityClass', 'metrics')
        met: {en: the class metrics exists, zh-Hant: metrics 這個 class 已存在, zh-Hans: metrics 这个 class 已存在}
        unmet:
          en: There is no priority class `metrics`.
          zh-Hant: 還沒有 PriorityClass `metrics`。
          zh-Hans: 还没有 PriorityClass `metrics`。
      - expr: get('PriorityClass', 'metrics').value == 1000
        unmet:
          en: The value of `metrics` is not 1000. A value cannot be changed, so delete the class first.
          zh-Hant: "`metrics` 的值不是 1000。這個值不能修改，要先刪掉它。"
          zh-Hans: "`metrics` 的值不是 1000。这个值不能修改，要先删掉它。"
    hints:
    - en: You only need to create the priority class for now.
      zh-Hant: 現在只需要建立 PriorityClass。
      zh-Hans: 现在只需要创建 PriorityClass。
    - en: A PriorityClass has a name and a value. Higher is more important.
      zh-Hant: PriorityClass 有名字和數字，數字大的重要。
      zh-Hans: PriorityClass 有名字和数字，数字大的重要。
    - en: "Type: `kubectl create priorityclass metrics --value=1000`"
      zh-Hant: 輸入：`kubectl create priorityclass metrics --value=1000`
      zh-Hans: 输入：`kubectl create priorityclass metrics --value=1000`
  - say:
      en: |
        **Your task:** run both `metrics` Pods (900m each, class `metrics`) without an outage of `shop`. `thumbnails` keeps
        its two replicas, but they can wait. So *first* give `shop` a class above 1000. Changing its template starts a rollout
        in a full cluster, and its new Pods may preempt `thumbnails` to make room.

        When `shop` is safe, let the metrics team in:

            kubectl create deployment metrics --image=podlab/idle:1 --replicas=2
            kubectl set resources deployment metrics --requests=cpu=900m
            kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"priorityClassName":"metrics"}}}}'
      zh-Hant: |
        **任務**：`metrics` 的兩個 Pod（各 900m，class 是 `metrics`）要跑起來，`shop` 不能中斷，`thumbnails` 保留兩個副本，但可以等。
        所以要在新來的到之前，*先*給 `shop` 一個高於 1000 的 class。注意：改 `shop` 的範本就是在滿的叢集裡更版，
        新的 Pod 有資格的話會搶占 `thumbnails`。

        `shop` 安全之後，讓監控團隊進來：

            kubectl create deployment metrics --image=podlab/idle:1 --replicas=2
            kubectl set resources deployment metrics --requests=cpu=900m
            kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"priorityClassName":"metrics"}}}}'
      zh-Hans: |
        **任务**：`metrics` 的两个 Pod（各 900m，class 是 `metrics`）要跑起来，`shop` 不能中断，`thumbnails` 保留两个副本，但可以等。
        所以要在新来的到之前，*先*给 `shop` 一个高于 1000 的 class。注意：改 `shop` 的模板就是在满的集群里发布，
        新的 Pod 有资格的话会抢占 `thumbnails`。

        `shop` 安全之后，让监控团队进来：

            kubectl create deployment metrics --image=podlab/idle:1 --replicas=2
            kubectl set resources deployment metrics --requests=cpu=900m
            kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"priorityClassName":"metrics"}}}}'
    goal:
      title:
        en: metrics and shop run, thumbnails waits
        zh-Hant: metrics 和 shop 在跑，thumbnails 在等
        zh-Hans: metrics 和 shop 在跑，thumbnails 在等
      parts:
      - expr: load('customers').lostSince(now() - step_began()) <= 15
        met: {en: no outage so far, zh-Hant: 至今沒有中斷, zh-Hans: 至今没有中断}
        unmet:
          en: The shop stopped serving during this step. Rewind (`esc [`, then `r`) to before that.
          zh-Hant: 商店在這一步中斷過。請倒轉（先按 `esc [`，再按 `r`）到那之前。
          zh-Hans: 商店在这一步中断过。请倒回（先按 `esc [`，再按 `r`）到那之前。
      - expr: pods('default', 'app=shop').filter(p, p.ready && p.spec.priority > 1000).size() >= 2
        met: {en: shop ranks higher, zh-Hant: shop 優先權較高, zh-Hans: shop 优先级较高}
        unmet:
          en: "`shop` does not have two ready Pods with a priority above 1000."
          zh-Hant: "`shop` 還沒有兩個 priority 高於 1000 的就緒 Pod。"
          zh-Hans: "`shop` 还没有两个优先级高于 1000 的就绪 Pod。"
      - expr: pods('default', 'app=metrics').exists(p, p.spec.priority == 1000 && p.requests.cpu >= 900)
        met: {en: metrics is set up, zh-Hant: metrics 已設定, zh-Hans: metrics 已设置}
        unmet:
          en: No Pod labelled `app=metrics` has the class `metrics` and requests 900m.
          zh-Hant: 沒有標籤為 `app=metrics` 的 Pod 同時使用 class `metrics` 並要求 900m。
          zh-Hans: 没有标签为 `app=metrics` 的 Pod 同时使用 class `metrics` 并要求 900m。
      - expr: pods('default', 'app=metrics').filter(p, p.ready && p.spec.priority == 1000 && p.requests.cpu >= 900).size() == 2
        met: {en: two are ready, zh-Hant: 兩個已就緒, zh-Hans: 两个已就绪}
        unmet:
          en: "`metrics` does not have exactly two such Pods ready."
          zh-Hant: "`metrics` 這樣的就緒 Pod 還不是正好兩個。"
          zh-Hans: "`metrics` 这样的就绪 Pod 还不是正好两个。"
      - expr: get('Deployment', 'default', 'thumbnails').replicas >= 2
        met: {en: thumbnails is kept, zh-Hant: thumbnails 沒有縮減, zh-Hans: thumbnails 没有缩减}
        unmet:
          en: "`thumbnails` must keep its two replicas, even if they have to wait."
          zh-Hant: "`thumbnails` 必須保留兩個副本，就算它們得等。"
          zh-Hans: "`thumbnails` 必须保留两个副本，就算它们得等。"
      hold: 3s
    hints:
    - en: Create a class with `kubectl create priorityclass`. Then set `priorityClassName` in the Deployment's Pod template.
      zh-Hant: PriorityClass 用 `kubectl create priorityclass` 建立；Pod 透過 spec 裡的 `priorityClassName` 取得，這裡就是寫在 Deployment 的範本裡。
      zh-Hans: PriorityClass 用 `kubectl create priorityclass` 创建；Pod 通过 spec 里的 `priorityClassName` 取得，这里就是写在 Deployment 的模板里。
    - when: pods('default', 'app=shop').all(p, p.spec.priority > 1000)
      say:
        en: >-
          `shop` is safe. Now run the metrics team's three commands. If `metrics` stays Pending, check its priority: Pods from
          before the patch have none.
        zh-Hant: "`shop` 安全了。接著是監控團隊的三個指令。`metrics` 一直 Pending 的話，看看它的優先權：patch 之前做的 Pod 沒有。"
        zh-Hans: "`shop` 安全了。接着是监控团队的三个命令。`metrics` 一直 Pending 的话，看看它的优先级：patch 之前做的 Pod 没有。"
      otherwise:
        en: Create a class for `shop` with a value above 1000, then `KUBE_EDITOR=nano kubectl edit deployment shop`.
        zh-Hant: 先替 `shop` 建一個數字大於 1000 的 class，再 `KUBE_EDITOR=nano kubectl edit deployment shop`。
        zh-Hans: 先替 `shop` 建一个数字大于 1000 的 class，再 `KUBE_EDITOR=nano kubectl edit deployment shop`。
    - en: >-
        Type: `kubectl create priorityclass shop --value=100000`, then
        `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"shop"}}}}'`, then the three commands
        above.
      zh-Hant: 輸入：`kubectl create priorityclass shop --value=100000`，然後 `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"shop"}}}}'`，最後是上面的三個指令。
      zh-Hans: 输入：`kubectl create priorityclass shop --value=100000`，然后 `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"shop"}}}}'`，最后是上面的三个命令。
  solutions:
  - name: shop-first
    run:
    - kubectl create priorityclass metrics --value=1000
    - wait 2s
    - kubectl create priorityclass shop --value=100000
    - >-
      kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"priorityClassName":"shop"}}}}'
    - wait 60s
    - kubectl create deployment metrics --image=podlab/idle:1 --replicas=2
    - kubectl set resources deployment metrics --requests=cpu=900m
    - >-
      kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"priorityClassName":"metrics"}}}}'
    - wait 60s
  wrong:
  - name: metrics-first
    run:
    - kubectl create priorityclass metrics --value=1000
    - wait 2s
    - kubectl create deployment metrics --image=podlab/idle:1 --replicas=4
    - kubectl set resources deployment metrics --requests=cpu=900m
    - >-
      kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"priorityClassName":"metrics"}}}}'
    - wait 60s
    detect: >-
      events('default', 'Preempted').exists(e, e.about.contains('shop')) &&
      !pods('default', 'app=shop').exists(p, p.spec.priority > 1000)
    because:
      en: The other Pods all had priority 0, so the scheduler preempted the shop too.
      zh-Hant: 其他 Pod 的優先權都是 0，所以連商店也被搶占了。
      zh-Hans: 其他 Pod 的优先级都是 0，所以连商店也被抢占了。
  - name: kill-thumbnails
    run:
    - kubectl create priorityclass metrics --value=1000
    - wait 2s
    - kubectl delete deployment thumbnails
    - wait 2s
    detect: "!deployments('default').exists(d, d.name == 'thumbnails' && d.replicas >= 2)"
    because:
      en: That makes room, but `thumbnails` won't come back. With priorities, it would return by itself as soon as there is space.
      zh-Hant: 位子是有了，但 `thumbnails` 不會再回來。用優先權的話，一有空位它就會自己恢復。
      zh-Hans: 位置是有了，但 `thumbnails` 不会再回来。用优先级的话，一有空位它就会自己恢复。
  debrief:
    en: |
      **Priority decides which Pods are preempted.** When a Pod doesn't fit, the scheduler looks for the cheapest way to make room
      by removing *lower*-priority Pods. They get their grace period, and then the new Pod is placed.

      In 2019, a team added one high class to a full cluster that had no others, and services failed one by one. So assign classes
      to existing workloads first. `preemptionPolicy: Never` moves a Pod up the queue without preempting anything. A few
      placeholder Pods with negative priority are cheap headroom.

      Look again: the `Preempted` **events** (`esc :timeline`) show which Pod displaced which. Ask **why** (`esc w`) on a
      `thumbnails` Pod.
    zh-Hant: |
      **優先權決定誰會被搶占**。一個 Pod 放不下時，排程器會找一個「移走優先權*較低*的 Pod 就有位子」的節點，挑代價最小的。
      被選上的會得到寬限期，之後新來的才進去。

      2019 年有個團隊在一個滿的叢集加了一個高優先權，其他人都沒有，結果服務一個接一個倒下。正確的順序：先幫現有的都分好級，
      最高的最後才加。`preemptionPolicy: Never` 讓 Pod 排在最前面但不搶占任何 Pod；放幾個負優先權的備用 Pod，就是便宜的緩衝。

      再看一次：`Preempted` **事件**（`esc :timeline`）寫著誰佔了誰的位子；在 `thumbnails` 的 Pod 上問**為什麼**（`esc w`）。
    zh-Hans: |
      **优先级决定谁会被抢占**。一个 Pod 放不下时，调度器会找一个“移走优先级*较低*的 Pod 就有位置”的节点，挑代价最小的。
      被选上的会得到宽限期，之后新来的才进去。

      2019 年有个团队在一个满的集群加了一个高优先级，其他人都没有，结果服务一个接一个倒下。正确的顺序：先帮现有的都分好级，
      最高的最后才加。`preemptionPolicy: Never` 让 Pod 排在最前面但不抢占任何 Pod；放几个负优先级的备用 Pod，就是便宜的缓冲。

      再看一次：`Preempted` **事件**（`esc :timeline`）写着谁占了谁的位置；在 `thumbnails` 的 Pod 上问**为什么**（`esc w`）。
