apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: full-quota
  labels: {subject: quotas, order: "61", lesson: quota}
spec:
  title: {en: A quota is used up, zh-Hant: 配額用完了, zh-Hans: 配额用完了}
  summary:
    en: >-
      A quota limits the number of Pods in a namespace. It stops a scale-up and then a rollout, without any Pod being
      Pending.
    zh-Hant: 配額限制了命名空間的 Pod 數量。它先擋下擴充，再擋下滾動更新，卻沒有任何 Pod 停在 Pending。
    zh-Hans: 配额限制了命名空间的 Pod 数量。它先挡下扩容，再挡下滚动更新，却没有任何 Pod 停在 Pending。
  cluster: {nodes: 2}
  timeline:
  - at: 10s
    break: quota-full
    target: web
    for: 30s
    say:
      en: >-
        The quota allows 4 Pods, and web is scaled to 5 replicas for 30s. The API server rejects the fifth Pod, so it is
        not Pending: it never exists. Watch web stop at 4 of 5.
      zh-Hant: 配額允許 4 個 Pod，而 web 將擴充到 5 個副本，持續 30 秒。API server 會拒絕第五個 Pod，所以它不是 Pending，而是根本不存在。注意 web 會停在 4/5。
      zh-Hans: 配额允许 4 个 Pod，而 web 将扩容到 5 个副本，持续 30 秒。API server 会拒绝第五个 Pod，所以它不是 Pending，而是根本不存在。注意 web 会停在 4/5。
  - {at: 30s, check: {deployment/web: {pending: 0}, resourcequota/shop: {status.used.pods: 4}}}
  - at: 1m
    break: quota-blocks-rollout
    target: web
    expect: {requestsLost: 0, recovered: false}
    say:
      en: >-
        web is back at 2 replicas. Now the quota is lowered to 2 Pods, and a rollout starts. It must create a new Pod
        before it removes an old one, so it gets stuck. The old Pods keep serving.
      zh-Hant: web 回到 2 個副本。現在把配額降到 2 個 Pod，再開始滾動更新。它必須先建立新的 Pod 才能移除舊的，所以會卡住。舊的 Pod 仍繼續服務。
      zh-Hans: web 回到 2 个副本。现在把配额降到 2 个 Pod，再开始滚动更新。它必须先创建新的 Pod 才能移除旧的，所以会卡住。旧的 Pod 仍继续服务。
  debrief:
    en: |
      - A Pod that exceeds a quota is never created. Look for `exceeded quota` in the ReplicaSet's Events.
      - Raise the quota or run fewer Pods, and leave room for the extra Pod that a rollout creates.
    zh-Hant: |
      - 超出配額的 Pod 根本不會被建立。請在 ReplicaSet 的事件裡找 `exceeded quota`。
      - 請提高配額或減少 Pod，並替滾動更新多建立的 Pod 留下空間。
    zh-Hans: |
      - 超出配额的 Pod 根本不会被创建。请在 ReplicaSet 的事件里找 `exceeded quota`。
      - 请提高配额或减少 Pod，并替滚动更新多创建的 Pod 留下空间。
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec: {hard: {pods: "4"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "podlab/web:1", ports: [{containerPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
