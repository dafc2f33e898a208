apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: clean-rollout
  labels: {subject: sigterm, order: "23", lesson: zero-lost}
spec:
  title: {en: A rollout without failed requests, zh-Hant: 沒有請求失敗的滾動更新, zh-Hans: 没有请求失败的滚动更新}
  summary:
    en: Requests fail during a rollout of web. Remove the causes one by one, until none fail.
    zh-Hant: web 滾動更新時有請求失敗。逐一排除原因，直到沒有請求失敗。
    zh-Hans: web 滚动更新时有请求失败。逐一排除原因，直到没有请求失败。
  cluster: {nodes: 2}
  load: [{name: web, target: "http://web.default", rate: 50}]
  timeline:
  - at: 5s
    run: ["kubectl set image deployment/web web=podlab/web:2"]
    expect: {requestsLost: "> 75"}
    say:
      en: >-
        web needs 3s to start listening. Without a readiness probe, a new Pod counts as ready at once, so it gets
        requests too early and the old Pods stop too soon. Watch requests fail during this rollout.
      zh-Hant: web 要 3 秒才開始監聽。沒有就緒探測，新的 Pod 一啟動就算就緒，於是太早收到請求，舊的 Pod 也太早停止。注意這次滾動更新會有請求失敗。
      zh-Hans: web 要 3 秒才开始监听。没有就绪探针，新的 Pod 一启动就算就绪，于是太早收到请求，旧的 Pod 也太早停止。注意这次滚动更新会有请求失败。
  - at: 20s
    run:
    - >-
      kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
      "readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":1}}]}}}}'
    expect: {requestsLost: 75}
    say:
      en: Adding a readiness probe starts another rollout. New Pods now get requests only once they answer.
      zh-Hant: 加上就緒探測會觸發另一次滾動更新。這次新的 Pod 能回應之後才會收到請求。
      zh-Hans: 加上就绪探针会触发另一次滚动更新。这次新的 Pod 能响应之后才会收到请求。
    predict:
      ask: {en: "How many requests fail this time?", zh-Hant: 這次會有多少請求失敗？, zh-Hans: 这次会有多少请求失败？}
      options:
      - {en: None, zh-Hant: 一個也沒有, zh-Hans: 一个也没有}
      - {en: "Fewer, but still some", zh-Hant: 變少了，但還是有, zh-Hans: 变少了，但还是有}
      - {en: As many as before, zh-Hant: 和之前一樣多, zh-Hans: 和之前一样多}
      answer: Fewer, but still some
      because:
        en: >-
          The probe protects Pods that start, not Pods that stop. Nodes need a moment to stop sending requests to a
          deleted Pod, so some arrived after SIGTERM.
        zh-Hant: 探測保護的是啟動中的 Pod，不是停止中的 Pod。節點要過一會兒才不再把請求送往被刪除的 Pod，所以有些請求在 SIGTERM 之後才到。
        zh-Hans: 探针保护的是启动中的 Pod，不是停止中的 Pod。节点要过一会儿才不再把请求发往被删除的 Pod，所以有些请求在 SIGTERM 之后才到。
  - {at: 38s, check: "load('web').lostSince(18) > 0"}
  - at: 40s
    say:
      en: Keep the probe, and delay web's SIGTERM by at least 3s. Requests can fail once more while the old Pods are replaced.
      zh-Hant: 請保留探測，並把 web 的 SIGTERM 延後至少 3 秒。替換舊的 Pod 時，仍可能有請求失敗。
      zh-Hans: 请保留探针，并把 web 的 SIGTERM 延后至少 3 秒。替换旧的 Pod 时，仍可能有请求失败。
    goal:
      title: {en: web is safe to roll out, zh-Hant: web 可以安全地更新, zh-Hans: web 可以安全地更新}
      parts:
      - check: {deployment/web: {ready: ">= 2", "spec.template.spec.containers[0].readinessProbe": present}}
        met: {en: 2 Pods pass the probe, zh-Hant: 2 個 Pod 通過探測, zh-Hans: 2 个 Pod 通过探针检查}
      - expr: >-
          pods('default', 'app=web').map(p, p.spec.containers[0].lifecycle.preStop).all(hook,
          has(hook.sleep) ? hook.sleep.seconds >= 3 : hook.exec.command.exists(word, word.contains('sleep')))
        met: {en: SIGTERM is delayed, zh-Hant: SIGTERM 已延後, zh-Hans: SIGTERM 已延后}
        unmet: {en: A web Pod would get SIGTERM too soon., zh-Hant: 有 web Pod 會太早收到 SIGTERM。, zh-Hans: 有 web Pod 会太早收到 SIGTERM。}
    hints:
    - {en: A container's preStop hook runs before SIGTERM., zh-Hant: 容器的 preStop 會在 SIGTERM 之前執行。, zh-Hans: 容器的 preStop 会在 SIGTERM 之前运行。}
    - en: Use `kubectl edit` to set the container's `lifecycle.preStop.sleep.seconds`.
      zh-Hant: 用 `kubectl edit` 設定容器的 `lifecycle.preStop.sleep.seconds`。
      zh-Hans: 用 `kubectl edit` 设置容器的 `lifecycle.preStop.sleep.seconds`。
    solution:
    - kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  - at: 45s
    run: ["kubectl set image deployment/web web=podlab/web:3"]
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        Now every Pod has both the probe and the hook. In this rollout, each new Pod answers before it gets requests,
        and each old Pod serves until its requests stop. None should fail.
      zh-Hant: 現在每個 Pod 都有就緒探測和 preStop。這次滾動更新，新的 Pod 能回應了才收到請求，舊的 Pod 則服務到不再有請求為止。應該不會有請求失敗。
      zh-Hans: 现在每个 Pod 都有就绪探针和 preStop。这次滚动更新，新的 Pod 能响应了才收到请求，旧的 Pod 则服务到不再有请求为止。应该不会有请求失败。
  duration: 1m7s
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
