apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: clean-rollout
  labels: {subject: sigterm, order: "23", lesson: zero-lost}
spec:
  title: {en: A rollout without failed requests, zh-Hant: 沒有請求失敗的滾動更新, zh-Hans: 没有请求失败的滚动更新}
  summary:
    en: >-
      Requests fail during a rollout, both when Pods start and when they stop. A readiness probe and a preStop hook fix
      that.
    zh-Hant: 在滾動更新中，Pod 啟動和停止時都有請求失敗。就緒探測和 preStop 能解決這兩個問題。
    zh-Hans: 在滚动更新中，Pod 启动和停止时都有请求失败。就绪探针和 preStop 能解决这两个问题。
  cluster: {nodes: 2}
  load: [{name: web, target: "http://web.default", rate: 50}]
  timeline:
  - at: 5s
    run: ["kubectl set image deployment/web web=podlab/web:2"]
    say:
      en: >-
        web needs 3s to start listening. Without a readiness probe, a new Pod counts as ready at once, so it gets
        requests too early and the old Pods stop too soon. Watch requests fail during this rollout.
      zh-Hant: web 要 3 秒才開始監聽。沒有就緒探測，新的 Pod 一啟動就算就緒，於是太早收到請求，舊的 Pod 也太早停止。注意這次滾動更新會有請求失敗。
      zh-Hans: web 要 3 秒才开始监听。没有就绪探针，新的 Pod 一启动就算就绪，于是太早收到请求，旧的 Pod 也太早停止。注意这次滚动更新会有请求失败。
  - {at: 18s, check: "load('web').lostSince(13) > 75"}
  - at: 20s
    run:
    - >-
      kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
      "readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":1}}]}}}}'
    expect: {requestsLost: 75}
    say:
      en: >-
        Adding a readiness probe starts another rollout, in which new Pods get requests only once they answer. Far fewer
        requests fail, but some still reach an old Pod just after SIGTERM.
      zh-Hant: 加上就緒探測會觸發另一次滾動更新，這次新的 Pod 能回應之後才會收到請求。失敗的請求少了很多，但仍有一些在 SIGTERM 之後才送到舊的 Pod。
      zh-Hans: 加上就绪探针会触发另一次滚动更新，这次新的 Pod 能响应之后才会收到请求。失败的请求少了很多，但仍有一些在 SIGTERM 之后才发到旧的 Pod。
  - {at: 38s, check: "load('web').lostSince(18) > 0"}
  - at: 40s
    run:
    - >-
      kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
      "lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
    say:
      en: >-
        Nodes need a moment to stop sending requests to a deleted Pod. A preStop hook that sleeps for 5s delays SIGTERM
        until then. The old Pods lack the hook, so requests can still fail this time.
      zh-Hant: 節點要過一會兒才不再把請求送往被刪除的 Pod。用 preStop 等 5 秒，就能把 SIGTERM 延到那之後。舊的 Pod 還沒有 preStop，所以這次仍可能有請求失敗。
      zh-Hans: 节点要过一会儿才不再把请求发往被删除的 Pod。用 preStop 等 5 秒，就能把 SIGTERM 延到那之后。旧的 Pod 还没有 preStop，所以这次仍可能有请求失败。
  - at: 1m
    run: ["kubectl set image deployment/web web=podlab/web:3"]
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        Now every Pod has both the probe and the hook. In this rollout, each new Pod answers before it gets requests,
        and each old Pod serves until its requests stop. None should fail.
      zh-Hant: 現在每個 Pod 都有就緒探測和 preStop。這次滾動更新，新的 Pod 能回應了才收到請求，舊的 Pod 則服務到不再有請求為止。應該不會有請求失敗。
      zh-Hans: 现在每个 Pod 都有就绪探针和 preStop。这次滚动更新，新的 Pod 能响应了才收到请求，旧的 Pod 则服务到不再有请求为止。应该不会有请求失败。
  duration: 1m22s
  debrief:
    en: |
      - Without a readiness probe, a new Pod gets requests before it can answer them. Add one.
      - A deleted Pod still gets requests for a moment. A short preStop sleep delays SIGTERM until they stop.
    zh-Hant: |
      - 沒有就緒探測，新的 Pod 還不能回應就會收到請求。請加上就緒探測。
      - 被刪除的 Pod 還會短暫收到請求。用 preStop 等幾秒，就能把 SIGTERM 延到不再有請求之後。
    zh-Hans: |
      - 没有就绪探针，新的 Pod 还不能响应就会收到请求。请加上就绪探针。
      - 被删除的 Pod 还会短暂收到请求。用 preStop 等几秒，就能把 SIGTERM 延到不再有请求之后。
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
      - {name: web, image: "podlab/web:1", env: [{name: START_DELAY, value: 3s}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
