apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: master-failover
  labels: {subject: masters, order: "51", lesson: ha-masters}
spec:
  title: {en: Masters fail over, zh-Hant: Master 容錯移轉, zh-Hans: Master 故障切换}
  summary:
    en: >-
      One of three masters loses power, and later two do. See when the cluster stops accepting changes, and whether
      requests fail.
    zh-Hant: 三台 master 先有一台斷電，之後兩台同時斷電。看看叢集何時不再接受變更，請求又會不會失敗。
    zh-Hans: 三台 master 先有一台断电，之后两台同时断电。看看集群何时不再接受变更，请求又会不会失败。
  cluster: {controlPlanes: 3, nodes: 2}
  timeline:
  - at: 10s
    break: master-down
    for: 30s
    expect: {requestsLost: 0, secondsWithoutChanges: 5}
    say:
      en: >-
        Each master runs a member of etcd, the cluster's database, which needs a majority to accept writes. The master
        with etcd's leader loses power for 30s. Watch the other two elect a new leader.
      zh-Hant: 每台 master 上都有一個 etcd 成員。etcd 是叢集的資料庫，要有多數成員才能寫入。etcd leader 所在的 master 將斷電 30 秒。注意另外兩台會選出新的 leader。
      zh-Hans: 每台 master 上都有一个 etcd 成员。etcd 是集群的数据库，要有多数成员才能写入。etcd leader 所在的 master 将断电 30 秒。注意另外两台会选出新的 leader。
  - at: 1m30s
    break: quorum-lost
    for: 30s
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        Two of three were a majority, so writes paused only briefly. Now two masters lose power for 30s. Without a
        majority (a quorum), nothing can be changed, but the web Pods keep serving.
      zh-Hant: 三台中的兩台仍是多數，所以寫入只停了一下。現在兩台 master 斷電 30 秒。少了多數（法定人數）就無法做任何變更，但 web 的 Pod 仍繼續服務。
      zh-Hans: 三台中的两台仍是多数，所以写入只停了一下。现在两台 master 断电 30 秒。少了多数（法定人数）就无法做任何变更，但 web 的 Pod 仍继续服务。
  variants:
  - {name: one master, cluster: {controlPlanes: 1}}
  - {name: two masters, cluster: {controlPlanes: 2}}
  - {name: five masters, cluster: {controlPlanes: 5}}
  debrief:
    en: |
      - etcd needs a majority of its members. Three masters tolerate one failure, and five tolerate two.
      - Without a majority, the API server rejects writes until enough masters return.
      - Running Pods keep serving, because their requests do not pass through the masters.
    zh-Hant: |
      - etcd 需要多數成員。三台 master 能承受一台故障，五台能承受兩台。
      - 少了多數，API server 就會拒絕寫入，直到有足夠的 master 恢復。
      - 執行中的 Pod 仍繼續服務，因為請求不經過 master。
    zh-Hans: |
      - etcd 需要多数成员。三台 master 能承受一台故障，五台能承受两台。
      - 少了多数，API server 就会拒绝写入，直到有足够的 master 恢复。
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
