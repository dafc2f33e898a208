apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: no-room-to-surge
  labels: {subject: quotas, order: "62", lesson: surge}
spec:
  title: {en: No room for the surge Pod, zh-Hant: 配額容不下多出來的 Pod, zh-Hans: 配额容不下多出来的 Pod}
  summary:
    en: A quota fits the application exactly. Then a new version is rolled out.
    zh-Hant: 配額剛好只夠應用使用。這時要更新到新的版本。
    zh-Hans: 配额刚好只够应用使用。这时要更新到新的版本。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: ["kubectl set image deployment/web web=podlab/web:2"]
    expect: {requestsLost: 0, checkFailed: false}
    say:
      en: The quota allows 2 CPUs of requests, and the two web Pods request 1 each. Now web is updated to version 2.
      zh-Hant: 配額允許請求 2 個 CPU，兩個 web Pod 各請求 1 個。現在把 web 更新到第 2 版。
      zh-Hans: 配额允许请求 2 个 CPU，两个 web Pod 各请求 1 个。现在把 web 更新到第 2 版。
    predict:
      ask: {en: "What happens?", zh-Hant: 結果會怎樣？, zh-Hans: 结果会怎样？}
      options:
      - {en: kubectl reports an error, zh-Hant: kubectl 回報錯誤, zh-Hans: kubectl 报错}
      - {en: "No error, but no new Pod", zh-Hant: 沒有錯誤，也沒有新的 Pod, zh-Hans: 没有错误，也没有新的 Pod}
      - {en: An old Pod stops to make room, zh-Hant: 舊的 Pod 會停下來讓位, zh-Hans: 旧的 Pod 会停下来让位}
      answer: No error, but no new Pod
      because:
        en: >-
          This quota applies to Pods, so the change to the Deployment succeeded. But the rollout must first create an
          extra Pod, the surge Pod, and the API server rejects it: `exceeded quota`.
        zh-Hant: 這個配額管的是 Pod，所以 Deployment 修改成功了。但滾動更新得先多建立一個 Pod（surge），而 API server 拒絕了它：`exceeded quota`。
        zh-Hans: 这个配额管的是 Pod，所以 Deployment 修改成功了。但滚动更新得先多创建一个 Pod（surge），而 API server 拒绝了它：`exceeded quota`。
  - {at: 10s, check: {deployment/web: {ready: 2, pending: 0, status.updatedReplicas: absent, event: FailedCreate}}}
  - at: 12s
    run: [kubectl get replicasets]
    say:
      en: The old Pods keep serving. Look for the new ReplicaSet, which wants 1 Pod and has 0.
      zh-Hant: 舊的 Pod 仍繼續服務。找找新的 ReplicaSet：它想要 1 個 Pod，實際卻是 0 個。
      zh-Hans: 旧的 Pod 仍继续服务。找找新的 ReplicaSet：它想要 1 个 Pod，实际却是 0 个。
  - at: 15s
    say:
      en: Let this rollout and the next one finish, without deleting the quota. A ReplicaSet retries less and less often, so a fix can take a while.
      zh-Hant: 請在不刪除配額的前提下，讓這次和下一次滾動更新都能完成。ReplicaSet 重試的間隔會越來越長，所以修正可能要等一會兒才生效。
      zh-Hans: 请在不删除配额的前提下，让这次和下一次滚动更新都能完成。ReplicaSet 重试的间隔会越来越长，所以修正可能要等一会儿才生效。
    goal:
      title: {en: web's rollouts finish, zh-Hant: web 的滾動更新能完成, zh-Hans: web 的滚动更新能完成}
      parts:
      - check: {resourcequota/shop: {'spec.hard["requests.cpu"]': present}}
        met: {en: The quota still limits CPU, zh-Hant: 配額仍限制 CPU, zh-Hans: 配额仍限制 CPU}
      - check:
          deployment/web:
            spec.template.spec.containers[0].image: podlab/web:2
            status.updatedReplicas: ">= 2"
            status.unavailableReplicas: absent
        met: {en: 2 Pods run version 2, zh-Hant: 2 個 Pod 執行第 2 版, zh-Hans: 2 个 Pod 运行第 2 版}
      - script: kubectl rollout restart deployment/web && kubectl rollout status deployment/web
        met: {en: The next rollout can finish, zh-Hant: 下一次更新也能完成, zh-Hans: 下一次更新也能完成}
        unmet: {en: The next rollout would get stuck., zh-Hant: 下一次滾動更新仍會卡住。, zh-Hans: 下一次滚动更新仍会卡住。}
    hints:
    - en: Either make room for a third Pod, or let an old Pod stop first.
      zh-Hant: 替第三個 Pod 留下空間，或是先停掉一個舊的 Pod。
      zh-Hans: 给第三个 Pod 留下空间，或者先停掉一个旧的 Pod。
    - en: "Raise the quota's `requests.cpu`, or set `maxSurge: 0` and `maxUnavailable: 1` in the Deployment's `strategy`."
      zh-Hant: "提高配額的 `requests.cpu`，或在 Deployment 的 `strategy` 裡設定 `maxSurge: 0` 和 `maxUnavailable: 1`。"
      zh-Hans: "提高配额的 `requests.cpu`，或在 Deployment 的 `strategy` 里设置 `maxSurge: 0` 和 `maxUnavailable: 1`。"
    solution:
    - kubectl patch quota shop -p '{"spec":{"hard":{"requests.cpu":"3"}}}'
    expect: {requestsLost: 0, recovered: true}
  duration: 20s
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
