apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: all-unready
  labels: {subject: services, order: "32", lesson: first-rollout}
spec:
  title: {en: One probe removes every endpoint, zh-Hant: 一個探測移除了所有端點, zh-Hans: 一个探针移除了所有端点}
  summary:
    en: web's readiness probe checks the database, although its home page does not need it. Then the database stops.
    zh-Hant: web 的首頁不需要資料庫，它的就緒探測檢查的卻是資料庫。接著資料庫停止了。
    zh-Hans: web 的首页不需要数据库，它的就绪探针检查的却是数据库。接着数据库停止了。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: [kubectl scale statefulset/db --replicas=0]
    expect: {requestsLost: ">= 1"}
    say:
      en: web's home page does not need the database, but its readiness probe connects to it. Now the database stops.
      zh-Hant: web 的首頁不需要資料庫，它的就緒探測卻會連到資料庫。現在資料庫停止了。
      zh-Hans: web 的首页不需要数据库，它的就绪探针却会连到数据库。现在数据库停止了。
    predict:
      ask: {en: "What happens to the web Pods?", zh-Hant: web 的 Pod 會怎樣？, zh-Hans: web 的 Pod 会怎样？}
      options:
      - {en: Their containers restart, zh-Hant: 容器重新啟動, zh-Hans: 容器重启}
      - {en: New Pods replace them, zh-Hant: 被新的 Pod 取代, zh-Hans: 被新的 Pod 取代}
      - {en: "They run, but get no requests", zh-Hant: 繼續執行，但收不到請求, zh-Hans: 继续运行，但收不到请求}
      answer: They run, but get no requests
      because:
        en: >-
          A failed readiness probe restarts nothing: it takes the Pod out of the Service. Both Pods share the database,
          so both became unready together.
        zh-Hant: 就緒探測失敗不會重新啟動任何東西，只會把 Pod 移出 Service。兩個 Pod 共用同一個資料庫，所以一起變成未就緒。
        zh-Hans: 就绪探针失败不会重启任何东西，只会把 Pod 移出 Service。两个 Pod 共用同一个数据库，所以一起变成未就绪。
  - {at: 18s, check: {deployment/web: {ready: 0, restarts: 0}, service/web: {endpoints: 0}}}
  - at: 20s
    run: ["kubectl exec deployment/web -- wget -qO- 127.0.0.1:8080"]
    expect: {checkFailed: false}
    say:
      en: Is web itself broken? This request goes directly to one Pod, on port 8080.
      zh-Hant: web 本身壞了嗎？這個請求會直接送到其中一個 Pod 的 8080 連接埠。
      zh-Hans: web 本身坏了吗？这个请求会直接发到其中一个 Pod 的 8080 端口。
  - at: 25s
    say:
      en: web still answers. Bring its home page back while the database stays down. web must still have a readiness probe.
      zh-Hant: web 仍能回應。請在資料庫仍停止的情況下恢復首頁。web 仍必須有就緒探測。
      zh-Hans: web 仍能响应。请在数据库仍停止的情况下恢复首页。web 仍必须有就绪探针。
    goal:
      title: {en: web serves without db, zh-Hant: 沒有 db，web 也能服務, zh-Hans: 没有 db，web 也能服务}
      parts:
      - check: {service/db: {endpoints: 0}}
        met: {en: db is still down, zh-Hant: db 仍然停止, zh-Hans: db 仍然停止}
      - check: {service/web: {endpoints: ">= 2"}, deployment/web: {ready: ">= 2", "spec.template.spec.containers[0].readinessProbe": present}}
        met: {en: 2 Pods pass a probe, zh-Hant: 2 個 Pod 通過探測, zh-Hans: 2 个 Pod 通过探针检查}
      hold: 8s
    hints:
    - en: What should the probe check instead? web answers at `/ready`.
      zh-Hant: 探測該改成檢查什麼？web 會回應 `/ready`。
      zh-Hans: 探针该改成检查什么？web 会响应 `/ready`。
    - en: Use `kubectl edit` to replace the probe's `exec` with an `httpGet` on port 8080.
      zh-Hant: 用 `kubectl edit` 把探測的 `exec` 換成連到 8080 連接埠的 `httpGet`。
      zh-Hans: 用 `kubectl edit` 把探针的 `exec` 换成连到 8080 端口的 `httpGet`。
    solution:
    - >-
      kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
      "readinessProbe":{"exec":null,"httpGet":{"path":"/ready","port":8080}}}]}}}}'
  - at: 28s
    run: [kubectl scale statefulset/db --replicas=1]
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        The home page works again without the database. Only pages that need it would fail now. Finally, the database
        comes back, which no longer affects web's readiness.
      zh-Hant: 沒有資料庫，首頁也能開啟了。現在只有需要資料庫的頁面才會失敗。最後讓資料庫恢復，它已不再影響 web 是否就緒。
      zh-Hans: 没有数据库，首页也能打开了。现在只有需要数据库的页面才会失败。最后让数据库恢复，它已不再影响 web 是否就绪。
  duration: 38s
  debrief:
    en: |
      - If a readiness probe checks a shared database, all replicas become unready together, and the Service loses every endpoint.
      - If some requests work without the database, probe only the Pod itself. An outage of the database then affects only the requests that need it.
    zh-Hant: |
      - 就緒探測若檢查共用的資料庫，所有副本會一起變成未就緒，Service 就失去所有端點。
      - 如果有些請求不需要資料庫，探測只檢查 Pod 自己就好。這樣資料庫故障時，只有需要它的請求會受影響。
    zh-Hans: |
      - 就绪探针若检查共用的数据库，所有副本会一起变成未就绪，Service 就失去所有端点。
      - 如果有些请求不需要数据库，探针只检查 Pod 自己就好。这样数据库故障时，只有需要它的请求会受影响。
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
        env: [{name: TEXT, value: Welcome to the shop}]
        readinessProbe: {exec: {command: [nc, -z, db, "6379"]}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "redis:8", volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 6379}]}
