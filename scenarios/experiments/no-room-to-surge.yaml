apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: no-room-to-surge
  labels: {subject: quotas, order: "62", lesson: surge}
spec:
  title: {en: No room for the surge Pod, zh-Hant: 配額容不下多出來的 Pod, zh-Hans: 配额容不下多出来的 Pod}
  summary:
    en: >-
      A quota fits the application exactly, so a rollout cannot create its extra Pod. It is stuck until the quota is
      raised.
    zh-Hant: 配額剛好只夠應用使用，滾動更新因此無法多建立一個 Pod。提高配額之前，它都會卡住。
    zh-Hans: 配额刚好只够应用使用，滚动更新因此无法多创建一个 Pod。提高配额之前，它都会卡住。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: ["kubectl set image deployment/web web=podlab/web:2"]
    expect: {requestsLost: 0}
    say:
      en: >-
        The quota allows 2 CPUs of requests, and the two web Pods request 1 each. A rollout creates an extra Pod, the
        surge Pod, before it stops an old one. The command succeeds, but does the rollout?
      zh-Hant: 配額允許請求 2 個 CPU，兩個 web Pod 各請求 1 個。滾動更新會先多建立一個 Pod（surge），再停掉舊的。指令會成功，但滾動更新呢？
      zh-Hans: 配额允许请求 2 个 CPU，两个 web Pod 各请求 1 个。滚动更新会先多创建一个 Pod（surge），再停掉旧的。命令会成功，但滚动更新呢？
  - {at: 10s, check: {deployment/web: {ready: 2, pending: 0, status.updatedReplicas: absent}}}
  - at: 12s
    run: [kubectl get replicasets]
    say:
      en: >-
        No new Pod appears, not even a Pending one, because the API server rejects it: `exceeded quota`. The old Pods
        keep serving. Look for the new ReplicaSet, which wants 1 Pod and has 0.
      zh-Hant: 沒有新的 Pod 出現，連 Pending 的都沒有，因為 API server 拒絕了它：`exceeded quota`。舊的 Pod 仍繼續服務。找找新的 ReplicaSet：它想要 1 個 Pod，實際卻是 0 個。
      zh-Hans: 没有新的 Pod 出现，连 Pending 的都没有，因为 API server 拒绝了它：`exceeded quota`。旧的 Pod 仍继续服务。找找新的 ReplicaSet：它想要 1 个 Pod，实际却是 0 个。
  - at: 14s
    run:
    - kubectl patch quota shop -p '{"spec":{"hard":{"requests.cpu":"3"}}}'
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        The fix is to leave room for the surge Pod, so the quota is raised to 3 CPUs. The ReplicaSet retries after a
        delay. Watch the rollout replace one Pod at a time.
      zh-Hant: 解法是替多出來的 Pod 留下空間，所以把配額提高到 3 個 CPU。ReplicaSet 過一會兒就會重試。注意滾動更新會逐一替換 Pod。
      zh-Hans: 解法是替多出来的 Pod 留下空间，所以把配额提高到 3 个 CPU。ReplicaSet 过一会儿就会重试。注意滚动更新会逐一替换 Pod。
  - {at: 40s, check: {deployment/web: {ready: 2, status.updatedReplicas: 2}}}
  duration: 45s
  debrief:
    en: |
      - By default, a small Deployment's rollout creates a new Pod before it stops an old one, so a quota that fits exactly blocks it.
      - Leave room in the quota for `maxSurge` extra Pods. Or set `maxSurge: 0` and `maxUnavailable: 1` to stop an old Pod first.
    zh-Hant: |
      - 副本不多時，滾動更新預設會先建立新的 Pod 再停掉舊的，所以剛好夠用的配額會卡住它。
      - 請在配額裡多留 `maxSurge` 個 Pod 的空間。或設定 `maxSurge: 0` 和 `maxUnavailable: 1`，先停掉舊的 Pod。
    zh-Hans: |
      - 副本不多时，滚动更新默认会先创建新的 Pod 再停掉旧的，所以刚好够用的配额会卡住它。
      - 请在配额里多留 `maxSurge` 个 Pod 的空间。或设置 `maxSurge: 0` 和 `maxUnavailable: 1`，先停掉旧的 Pod。
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec: {hard: {requests.cpu: "2"}}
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
      - name: web
        image: podlab/web:1
        resources: {requests: {cpu: "1"}}
        readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 3}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
