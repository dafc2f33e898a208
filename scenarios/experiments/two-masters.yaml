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
    en: A cluster has a second master as a spare. Then the first one loses power.
    zh-Hant: 叢集有第二台 master 當作備用。接著第一台斷電了。
    zh-Hans: 集群有第二台 master 作为备用。接着第一台断电了。
  cluster: {controlPlanes: 2, nodes: 2}
  timeline:
  - at: 5s
    fault: {kind: NodeDown, node: master-1}
    expect: {requestsLost: 0}
    say:
      en: Each master runs a member of etcd, the cluster's database. master-1 loses power, and then someone scales web.
      zh-Hant: 每台 master 上都有一個 etcd（叢集的資料庫）成員。master-1 將斷電，接著有人要擴充 web。
      zh-Hans: 每台 master 上都有一个 etcd（集群的数据库）成员。master-1 将断电，接着有人要扩容 web。
    predict:
      ask: {en: "What fails?", zh-Hant: 什麼會失敗？, zh-Hans: 什么会失败？}
      options:
      - {en: "Nothing: master-2 takes over", zh-Hant: 都不會：master-2 會接手, zh-Hans: 都不会：master-2 会接手}
      - {en: Only the scaling, zh-Hant: 只有擴充, zh-Hans: 只有扩容}
      - {en: The scaling and web's requests, zh-Hant: 擴充和 web 的請求, zh-Hans: 扩容和 web 的请求}
      answer: Only the scaling
      because:
        en: Every write needs more than half of etcd's members, and one of two is only half. The running web Pods kept serving without the masters.
        zh-Hant: 每次寫入都需要過半數的 etcd 成員，而兩台中的一台只是一半。執行中的 web Pod 不靠 master 也能繼續服務。
        zh-Hans: 每次写入都需要过半数的 etcd 成员，而两台中的一台只是一半。运行中的 web Pod 不靠 master 也能继续服务。
  - {at: 12s, run: [kubectl scale deployment/web --replicas=3 --request-timeout=5s], expect: {checkFailed: true}}
  - at: 20s
    say:
      en: Make the cluster accept changes again. kubectl cannot help, but podlab's `fault` command controls the machines.
      zh-Hant: 請讓叢集重新接受變更。kubectl 幫不上忙，但 podlab 的 `fault` 指令可以控制機器。
      zh-Hans: 请让集群重新接受变更。kubectl 帮不上忙，但 podlab 的 `fault` 命令可以控制机器。
    goal:
      title: {en: The cluster accepts changes, zh-Hant: 叢集能接受變更, zh-Hans: 集群能接受变更}
      expr: etcd().quorum
      hold: 3s
    hints:
    - {en: "How many of its two members does etcd need?", zh-Hant: etcd 的兩個成員裡，需要幾個才夠？, zh-Hans: etcd 的两个成员里，需要几个才够？}
    - {en: The fault `NodeUp` powers a machine on., zh-Hant: "`fault` 的 `NodeUp` 可以讓機器開機。", zh-Hans: "`fault` 的 `NodeUp` 可以让机器开机。"}
    solution: [fault NodeUp master-1]
  - at: 25s
    run: [kubectl scale deployment/web --replicas=3]
    expect: {checkFailed: false}
    say:
      en: "Scaling works now, but the second master did not help. Afterwards, compare the variants: the same failure with one master, and with three."
      zh-Hant: 現在可以擴充了，但第二台 master 沒幫上忙。之後請比較各個變體：同樣的故障，在一台和三台 master 時各會如何。
      zh-Hans: 现在可以扩容了，但第二台 master 没帮上忙。之后请比较各个变体：同样的故障，在一台和三台 master 时各会如何。
  - {at: 45s, check: {deployment/web: {ready: 3}}}
  duration: 50s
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
