apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: all-unready
  labels: {subject: services, order: "32", lesson: first-rollout}
spec:
  title: {en: One probe removes every endpoint, zh-Hant: 一個探測移除了所有端點, zh-Hans: 一个探针移除了所有端点}
  summary:
    en: >-
      web's readiness probe checks the database. When the database stops, even pages that do not need it become
      unreachable.
    zh-Hant: web 的就緒探測檢查的是資料庫。資料庫一停，連不需要它的頁面也打不開了。
    zh-Hans: web 的就绪探针检查的是数据库。数据库一停，连不需要它的页面也打不开了。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: [kubectl scale statefulset/db --replicas=0]
    say:
      en: >-
        web's home page does not need the database, but its readiness probe connects to it. Now the database stops.
        Watch both web Pods become unready, and leave the Service's endpoints.
      zh-Hant: web 的首頁不需要資料庫，它的就緒探測卻會連到資料庫。現在資料庫停止了。注意兩個 web Pod 都會變成未就緒，並被移出 Service 的端點。
      zh-Hans: web 的首页不需要数据库，它的就绪探针却会连到数据库。现在数据库停止了。注意两个 web Pod 都会变成未就绪，并被移出 Service 的端点。
  - {at: 18s, check: {deployment/web: {ready: 0, restarts: 0}, service/web: {endpoints: 0}}}
  - at: 20s
    run: ["kubectl exec deployment/web -- wget -qO- 127.0.0.1:8080"]
    expect: {checkFailed: false}
    say:
      en: >-
        All replicas share the database, so their probes failed together, and the Service has nowhere to send requests.
        Is web itself broken? This request goes directly to one Pod.
      zh-Hant: 所有副本共用同一個資料庫，所以探測一起失敗，Service 的請求無處可送。web 本身壞了嗎？這個請求會直接送到其中一個 Pod。
      zh-Hans: 所有副本共用同一个数据库，所以探针一起失败，Service 的请求无处可发。web 本身坏了吗？这个请求会直接发到其中一个 Pod。
  - at: 25s
    run:
    - >-
      kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
      "readinessProbe":{"exec":null,"httpGet":{"path":"/ready","port":8080}}}]}}}}'
    expect: {recovered: true}
    say:
      en: >-
        web still answers, so only the probe keeps requests away. The fix is a probe that checks web itself, at
        `/ready`. Watch the endpoints return while the database is still down.
      zh-Hant: web 仍能回應，擋住請求的只是探測。解法是讓探測只檢查 web 自己的 `/ready`。注意資料庫還沒恢復，端點就回來了。
      zh-Hans: web 仍能响应，挡住请求的只是探针。解法是让探针只检查 web 自己的 `/ready`。注意数据库还没恢复，端点就回来了。
  - {at: 35s, check: {service/db: {endpoints: 0}, service/web: {endpoints: 2}}}
  - at: 40s
    run: [kubectl scale statefulset/db --replicas=1]
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        The home page works again without the database. Only pages that need it would fail now. Finally, the database
        comes back, which no longer affects web's readiness.
      zh-Hant: 沒有資料庫，首頁也能開啟了。現在只有需要資料庫的頁面才會失敗。最後讓資料庫恢復，它已不再影響 web 是否就緒。
      zh-Hans: 没有数据库，首页也能打开了。现在只有需要数据库的页面才会失败。最后让数据库恢复，它已不再影响 web 是否就绪。
  duration: 50s
  debrief:
    en: |
      - If a readiness probe checks a shared database, all replicas become unready together, and the Service loses every endpoint.
      - Probe only the Pod itself. An outage of the database then affects only the requests that need it.
    zh-Hant: |
      - 就緒探測若檢查共用的資料庫，所有副本會一起變成未就緒，Service 就失去所有端點。
      - 探測只檢查 Pod 自己就好。這樣資料庫故障時，只有需要它的請求會受影響。
    zh-Hans: |
      - 就绪探针若检查共用的数据库，所有副本会一起变成未就绪，Service 就失去所有端点。
      - 探针只检查 Pod 自己就好。这样数据库故障时，只有需要它的请求会受影响。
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
