apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: quota-needs-limits
  labels: {subject: quotas, order: "63", lesson: quota}
spec:
  title: {en: A quota rejects Pods without limits, zh-Hant: 配額拒絕沒有限制的 Pod, zh-Hans: 配额拒绝没有限制的 Pod}
  summary:
    en: >-
      A new memory quota is unused, yet it rejects every new Pod that sets no memory limit. A LimitRange supplies a
      default.
    zh-Hant: 新的記憶體配額完全沒被用到，卻拒絕每個沒設定記憶體限制的新 Pod。LimitRange 可以補上預設值。
    zh-Hans: 新的内存配额完全没被用到，却拒绝每个没设置内存限制的新 Pod。LimitRange 可以补上默认值。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: [kubectl create quota shop --hard=limits.memory=4Gi]
    say:
      en: >-
        An administrator adds a quota: the memory limits in this namespace may total 4Gi. The web Pods set no limits. A
        quota checks only new Pods, so both keep running.
      zh-Hant: 管理員加上配額：這個命名空間的記憶體限制合計不能超過 4Gi。web 的 Pod 沒有設定限制。配額只檢查新的 Pod，所以兩個都繼續執行。
      zh-Hans: 管理员加上配额：这个命名空间的内存限制合计不能超过 4Gi。web 的 Pod 没有设置限制。配额只检查新的 Pod，所以两个都继续运行。
  - {at: 8s, check: {deployment/web: {ready: 2}, resourcequota/shop: {'status.used["limits.memory"]': 0}}}
  - at: 10s
    run: [kubectl scale deployment/web --replicas=3]
    say:
      en: >-
        None of the quota is used. But it cannot count a Pod without a memory limit, so it rejects such Pods: `must
        specify limits.memory`. Watch web stay at 2 Pods when it is scaled to 3.
      zh-Hant: 配額完全沒被用到。但沒有記憶體限制的 Pod 無從計算，所以會被拒絕：`must specify limits.memory`。注意 web 擴充到 3 個副本後，仍然只有 2 個 Pod。
      zh-Hans: 配额完全没被用到。但没有内存限制的 Pod 无从计算，所以会被拒绝：`must specify limits.memory`。注意 web 扩容到 3 个副本后，仍然只有 2 个 Pod。
  - {at: 15s, check: {deployment/web: {ready: 2, pending: 0}}}
  - at: 18s
    apply:
    - apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults}
      spec: {limits: [{type: Container, default: {memory: 256Mi}}]}
    expect: {recovered: true}
    say:
      en: >-
        A LimitRange gives a default limit, here 256Mi, to each new container that sets none. When the ReplicaSet
        retries, the third Pod is accepted and counts towards the quota.
      zh-Hant: LimitRange 會替沒有設定限制的新容器補上預設值，這裡是 256Mi。ReplicaSet 重試時，第三個 Pod 就會被接受，並計入配額。
      zh-Hans: LimitRange 会替没有设置限制的新容器补上默认值，这里是 256Mi。ReplicaSet 重试时，第三个 Pod 就会被接受，并计入配额。
  - {at: 30s, check: {deployment/web: {ready: 3}, resourcequota/shop: {'status.used["limits.memory"]': 256Mi}}}
  duration: 35s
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
