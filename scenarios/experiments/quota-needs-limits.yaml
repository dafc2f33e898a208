apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: quota-needs-limits
  labels: {subject: quotas, order: "63", lesson: quota}
spec:
  title: {en: A quota rejects Pods without limits, zh-Hant: 配額拒絕沒有限制的 Pod, zh-Hans: 配额拒绝没有限制的 Pod}
  summary:
    en: An administrator adds a memory quota to a namespace whose Pods set no memory limits.
    zh-Hant: 管理員替命名空間加上記憶體配額，但裡面的 Pod 都沒有設定記憶體限制。
    zh-Hans: 管理员给命名空间加上内存配额，但里面的 Pod 都没有设置内存限制。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: [kubectl create quota shop --hard=limits.memory=4Gi]
    say:
      en: "An administrator adds a quota: the memory limits in this namespace may total 4Gi. The web Pods set no limits."
      zh-Hant: 管理員加上配額：這個命名空間的記憶體限制合計不能超過 4Gi。web 的 Pod 沒有設定限制。
      zh-Hans: 管理员加上配额：这个命名空间的内存限制合计不能超过 4Gi。web 的 Pod 没有设置限制。
    predict:
      ask: {en: "What happens to the running Pods?", zh-Hant: 執行中的 Pod 會怎樣？, zh-Hans: 运行中的 Pod 会怎样？}
      options:
      - {en: Nothing, zh-Hant: 不受影響, zh-Hans: 不受影响}
      - {en: They are evicted, zh-Hant: 被驅逐, zh-Hans: 被驱逐}
      - {en: Each gets a limit of 2Gi, zh-Hant: 各得到 2Gi 的限制, zh-Hans: 各得到 2Gi 的限制}
      answer: Nothing
      because:
        en: A quota is checked when a Pod is created, so both Pods keep running without limits. The problem stays hidden until web needs a new Pod.
        zh-Hant: 配額在建立 Pod 時才檢查，所以兩個 Pod 都繼續執行，仍然沒有限制。要到 web 需要新的 Pod 時，問題才會出現。
        zh-Hans: 配额在创建 Pod 时才检查，所以两个 Pod 都继续运行，仍然没有限制。要到 web 需要新的 Pod 时，问题才会出现。
  - {at: 8s, check: {deployment/web: {ready: 2}, resourcequota/shop: {'status.used["limits.memory"]': 0}}}
  - at: 10s
    run: [kubectl scale deployment/web --replicas=3]
    expect: {recovered: true}
    say:
      en: >-
        None of the quota is used. But it cannot count a Pod without a memory limit, so it rejects such Pods: `must
        specify limits.memory`. Watch web stay at 2 Pods when it is scaled to 3.
      zh-Hant: 配額完全沒被用到。但沒有記憶體限制的 Pod 無從計算，所以會被拒絕：`must specify limits.memory`。注意 web 擴充到 3 個副本後，仍然只有 2 個 Pod。
      zh-Hans: 配额完全没被用到。但没有内存限制的 Pod 无从计算，所以会被拒绝：`must specify limits.memory`。注意 web 扩容到 3 个副本后，仍然只有 2 个 Pod。
  - {at: 15s, check: {deployment/web: {ready: 2, pending: 0, event: FailedCreate}}}
  - at: 18s
    say:
      en: Get the third web Pod running. The quota on `limits.memory` must stay.
      zh-Hant: 請讓第三個 web Pod 開始執行。`limits.memory` 的配額必須保留。
      zh-Hans: 请让第三个 web Pod 开始运行。`limits.memory` 的配额必须保留。
    goal:
      title: {en: web scales within the quota, zh-Hant: web 在配額內完成擴充, zh-Hans: web 在配额内完成扩容}
      parts:
      - check: {resourcequota/shop: {'status.used["limits.memory"]': "> 0"}}
        met: {en: The quota counts web, zh-Hant: 配額計入了 web, zh-Hans: 配额计入了 web}
      - check: {deployment/web: {ready: ">= 3", status.updatedReplicas: ">= 3", status.unavailableReplicas: absent}}
        met: {en: 3 Pods are ready, zh-Hant: 3 個 Pod 已就緒, zh-Hans: 3 个 Pod 已就绪}
      hold: 2s
    hints:
    - en: Read the Events in `kubectl describe replicasets`.
      zh-Hant: 看看 `kubectl describe replicasets` 裡的事件。
      zh-Hans: 看看 `kubectl describe replicasets` 里的事件。
    - en: Set a memory limit with `kubectl set resources`, or add a LimitRange with a default.
      zh-Hant: 用 `kubectl set resources` 設定記憶體限制，或加上提供預設值的 LimitRange。
      zh-Hans: 用 `kubectl set resources` 设置内存限制，或加上提供默认值的 LimitRange。
    solution: [kubectl set resources deployment/web --limits=memory=256Mi]
  duration: 23s
  debrief:
    en: |
      - A quota on `limits.memory` rejects every new Pod without a memory limit, however much room is left.
      - Running Pods are unaffected, so the problem appears only when a Pod is added or replaced.
      - Set a limit in every container, or add a LimitRange with a default.
    zh-Hant: |
      - 針對 `limits.memory` 的配額會拒絕每個沒有記憶體限制的新 Pod，不管還剩多少空間。
      - 執行中的 Pod 不受影響，所以要到新增或替換 Pod 時，問題才會出現。
      - 請替每個容器設定限制，或加上提供預設值的 LimitRange。
    zh-Hans: |
      - 针对 `limits.memory` 的配额会拒绝每个没有内存限制的新 Pod，不管还剩多少空间。
      - 运行中的 Pod 不受影响，所以要到新增或替换 Pod 时，问题才会出现。
      - 请替每个容器设置限制，或加上提供默认值的 LimitRange。
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "podlab/web:1"}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
