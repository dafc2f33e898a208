apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: master-failover
  labels: {subject: masters, order: "51", lesson: ha-masters}
spec:
  title: {en: Masters fail over, zh-Hant: Master 容錯移轉, zh-Hans: Master 故障切换}
  summary:
    en: One of three masters loses power, and later two do. See what keeps working.
    zh-Hant: 三台 master 先有一台斷電，之後兩台同時斷電。看看哪些功能不受影響。
    zh-Hans: 三台 master 先有一台断电，之后两台同时断电。看看哪些功能不受影响。
  cluster: {controlPlanes: 3, nodes: 2}
  timeline:
  - at: 10s
    break: master-down
    for: 30s
    expect: {requestsLost: 0, secondsWithoutChanges: 5}
    say:
      en: Each master runs a member of etcd, the cluster's database. The one with etcd's leader loses power for 30s.
      zh-Hant: 每台 master 上都有一個 etcd（叢集的資料庫）成員。etcd leader 所在的那一台將斷電 30 秒。
      zh-Hans: 每台 master 上都有一个 etcd（集群的数据库）成员。etcd leader 所在的那一台将断电 30 秒。
    predict:
      ask: {en: "For how long do API writes fail?", zh-Hant: API 寫入會失敗多久？, zh-Hans: API 写入会失败多久？}
      options:
      - {en: A few seconds at most, zh-Hant: 最多幾秒, zh-Hans: 最多几秒}
      - {en: Until that master returns, zh-Hant: 直到那台 master 恢復, zh-Hans: 直到那台 master 恢复}
      answer: A few seconds at most
      because:
        en: >-
          etcd needs a majority of its members, called a quorum. Two of three are a majority, so they elected a new
          leader, and writes paused only briefly.
        zh-Hant: etcd 需要多數成員，稱為法定人數。三台中的兩台仍是多數，所以它們選出了新的 leader，寫入只停了一下。
        zh-Hans: etcd 需要多数成员，称为法定人数。三台中的两台仍是多数，所以它们选出了新的 leader，写入只停了一下。
  - at: 1m
    break: quorum-lost
    for: 30s
    expect: {requestsLost: 0, recovered: true}
    say:
      en: Now two masters lose power for 30s. The third keeps running, with a full copy of the data.
      zh-Hant: 現在兩台 master 斷電 30 秒。第三台仍在執行，也有完整的資料。
      zh-Hans: 现在两台 master 断电 30 秒。第三台仍在运行，也有完整的数据。
    predict:
      ask: {en: "What still works?", zh-Hant: 哪些還能用？, zh-Hans: 哪些还能用？}
      options:
      - {en: Nothing, zh-Hant: 全都不能用, zh-Hans: 全都不能用}
      - {en: "web, and `kubectl get`", zh-Hant: web 和 `kubectl get`, zh-Hans: web 和 `kubectl get`}
      - {en: Only web, zh-Hant: 只有 web, zh-Hans: 只有 web}
      answer: Only web
      because:
        en: >-
          Without a quorum, ordinary reads fail as well as writes, so even `kubectl get` failed. web kept serving,
          because its requests do not pass through the masters.
        zh-Hant: 少了法定人數，一般的讀取和寫入都會失敗，所以連 `kubectl get` 也不能用。web 仍繼續服務，因為它的請求不經過 master。
        zh-Hans: 少了法定人数，一般的读取和写入都会失败，所以连 `kubectl get` 也不能用。web 仍继续服务，因为它的请求不经过 master。
  - {at: 1m10s, run: [kubectl get pods --request-timeout=5s], expect: {checkFailed: true}}
  duration: 2m5s
  variants:
  - {name: one master, cluster: {controlPlanes: 1}}
  - {name: two masters, cluster: {controlPlanes: 2}}
  - {name: five masters, cluster: {controlPlanes: 5}}
  debrief:
    en: |
      - etcd needs a majority of its members. Three masters tolerate one failure, and five tolerate two.
      - Without a majority, API reads and writes both fail until enough masters return.
      - Running Pods keep serving, because their requests do not pass through the masters.
    zh-Hant: |
      - etcd 需要多數成員。三台 master 能承受一台故障，五台能承受兩台。
      - 少了多數，API 的讀取和寫入都會失敗，直到有足夠的 master 恢復。
      - 執行中的 Pod 仍繼續服務，因為請求不經過 master。
    zh-Hans: |
      - etcd 需要多数成员。三台 master 能承受一台故障，五台能承受两台。
      - 少了多数，API 的读取和写入都会失败，直到有足够的 master 恢复。
      - 运行中的 Pod 仍继续服务，因为请求不经过 master。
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
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
