apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: two-masters
  labels: {subject: masters, order: "52", lesson: ha-masters}
spec:
  title:
    en: Two masters are no better than one
    zh-Hant: 兩台 master 不比一台好
    zh-Hans: 两台 master 不比一台好
  summary:
    en: >-
      With two masters, losing either one stops all changes, because etcd needs a majority. It takes three to tolerate a
      failure.
    zh-Hant: 只有兩台 master 時，任何一台故障都會讓所有變更停擺，因為 etcd 需要多數。要三台才能承受一台故障。
    zh-Hans: 只有两台 master 时，任何一台故障都会让所有变更停摆，因为 etcd 需要多数。要三台才能承受一台故障。
  cluster: {controlPlanes: 2, nodes: 2}
  timeline:
  - at: 5s
    fault: {kind: NodeDown, node: master-1}
    expect: {requestsLost: 0}
    say:
      en: >-
        A second master looks like a spare. But each master runs a member of etcd, the cluster's database, and every
        write needs more than half of the members. Now master-1 loses power.
      zh-Hant: 第二台 master 看起來像備用的。但每台 master 上都有一個 etcd（叢集的資料庫）成員，每次寫入都需要過半數的成員同意。現在 master-1 斷電。
      zh-Hans: 第二台 master 看起来像备用的。但每台 master 上都有一个 etcd（集群的数据库）成员，每次写入都需要过半数的成员同意。现在 master-1 断电。
  - at: 12s
    run: [kubectl scale deployment/web --replicas=3 --request-timeout=5s]
    expect: {checkFailed: true}
    say:
      en: >-
        master-2 is still running, and web keeps serving. But one of two is only half, not a majority. Watch an attempt
        to scale web fail.
      zh-Hant: master-2 仍在執行，web 也繼續服務。但兩台中的一台只是一半，不是多數。注意擴充 web 的指令會失敗。
      zh-Hans: master-2 仍在运行，web 也继续服务。但两台中的一台只是一半，不是多数。注意扩容 web 的命令会失败。
  - at: 30s
    fault: {kind: NodeUp, node: master-1}
    say:
      en: >-
        Changes work again only when master-1 returns, exactly as if it were the only master. Afterwards, compare the
        variants: the same failure with one master, and with three.
      zh-Hant: 要等 master-1 恢復才能再做變更，就和只有一台 master 時一樣。之後請比較各個變體：同樣的故障，在一台和三台 master 時各會如何。
      zh-Hans: 要等 master-1 恢复才能再做变更，就和只有一台 master 时一样。之后请比较各个变体：同样的故障，在一台和三台 master 时各会如何。
  - {at: 40s, run: [kubectl scale deployment/web --replicas=3], expect: {checkFailed: false}}
  - {at: 1m, check: {deployment/web: {ready: 3}}}
  duration: 1m5s
  variants:
  - {name: one master, cluster: {controlPlanes: 1}}
  - {name: three masters, cluster: {controlPlanes: 3}}
  debrief:
    en: |
      - etcd needs more than half of its members. With two masters, that means both, so either failure stops all changes.
      - Use three masters. If one fails, the other two are still a majority.
    zh-Hant: |
      - etcd 需要過半數的成員。只有兩台 master 時就是兩台都要，任何一台故障都會讓所有變更停擺。
      - 請使用三台 master。一台故障時，另外兩台仍是多數。
    zh-Hans: |
      - etcd 需要过半数的成员。只有两台 master 时就是两台都要，任何一台故障都会让所有变更停摆。
      - 请使用三台 master。一台故障时，另外两台仍是多数。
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
