apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: two-zones
  labels: {subject: masters, order: "53", lesson: quorum}
spec:
  title: {en: Three masters in two zones, zh-Hant: 三台 master，兩個可用區, zh-Hans: 三台 master，两个可用区}
  summary:
    en: >-
      Three masters tolerate one failure, but with two zones, one zone contains two of them. It takes a third zone to
      survive any outage.
    zh-Hant: 三台 master 能承受一台故障，但只有兩個可用區時，必有一區放了兩台。要有第三個可用區，才不怕任何一區故障。
    zh-Hans: 三台 master 能承受一台故障，但只有两个可用区时，必有一区放了两台。要有第三个可用区，才不怕任何一区故障。
  cluster: {controlPlanes: 3, nodes: 1}
  timeline:
  - at: -5s
    run:
    - kubectl label node master-1 master-2 topology.kubernetes.io/zone=a
    - kubectl label node master-3 topology.kubernetes.io/zone=b
  - at: 5s
    break: zone-down
    target: master-3
    for: 20s
    expect: {secondsWithoutChanges: 5}
    say:
      en: >-
        A zone is a group of machines that can fail together. master-1 and master-2 are in zone a, and master-3 is in
        zone b. Zone b goes down for 20s. Two of three masters remain, which is a majority.
      zh-Hant: 可用區是一組可能同時故障的機器。master-1 和 master-2 在 a 區，master-3 在 b 區。b 區將故障 20 秒。三台 master 還剩兩台，仍是多數。
      zh-Hans: 可用区是一组可能同时故障的机器。master-1 和 master-2 在 a 区，master-3 在 b 区。b 区将故障 20 秒。三台 master 还剩两台，仍是多数。
  - at: 35s
    break: zone-down
    target: master-1
    for: 20s
    expect: {requestsLost: 0}
    say:
      en: >-
        etcd, the cluster's database, kept its majority. Now zone a goes down for 20s, and takes two masters with it.
        Watch etcd lose its quorum.
      zh-Hant: 叢集的資料庫 etcd 保住了多數。現在換 a 區故障 20 秒，一次少了兩台 master。注意 etcd 會失去法定人數。
      zh-Hans: 集群的数据库 etcd 保住了多数。现在换 a 区故障 20 秒，一次少了两台 master。注意 etcd 会失去法定人数。
  - at: 42s
    run: [kubectl scale deployment/web --replicas=3 --request-timeout=5s]
    expect: {checkFailed: true}
    say:
      en: >-
        One of three masters is not a majority, so nothing can be changed until zone a returns. web keeps serving, but
        watch an attempt to scale it fail.
      zh-Hant: 三台 master 中的一台不是多數，所以在 a 區恢復之前，什麼都無法變更。web 仍繼續服務，但注意擴充它的指令會失敗。
      zh-Hans: 三台 master 中的一台不是多数，所以在 a 区恢复之前，什么都无法变更。web 仍继续服务，但注意扩容它的命令会失败。
  - at: 1m20s
    run: [kubectl label node master-2 topology.kubernetes.io/zone=c --overwrite]
    say:
      en: >-
        With two zones, one always contains the majority. The fix is one master in each of three zones. Here a label
        moves master-2 to zone c. In a real cluster, you would replace it with a machine there.
      zh-Hant: 只有兩個可用區時，總有一區佔了多數。解法是三個可用區各放一台 master。這裡改個標籤就把 master-2 移到 c 區；在真正的叢集裡，得用那一區的機器來取代它。
      zh-Hans: 只有两个可用区时，总有一区占了多数。解法是三个可用区各放一台 master。这里改个标签就把 master-2 移到 c 区；在真正的集群里，得用那一区的机器来取代它。
  - at: 1m25s
    break: zone-down
    target: master-1
    for: 20s
    expect: {secondsWithoutChanges: 5}
    say:
      en: >-
        Zone a goes down again, but now it contains only master-1. The other two keep the majority, so writes pause only
        briefly, if at all.
      zh-Hant: a 區再次故障，但現在裡面只有 master-1。另外兩台保住了多數，所以寫入最多只會停一下。
      zh-Hans: a 区再次故障，但现在里面只有 master-1。另外两台保住了多数，所以写入最多只会停一下。
  duration: 1m50s
  debrief:
    en: |
      - With two zones, one contains most of the masters. If that zone fails, etcd loses its majority and all changes stop.
      - Put three masters in three zones, so that any one zone can fail.
    zh-Hant: |
      - 只有兩個可用區時，必有一區放了多數的 master。那一區故障，etcd 就失去多數，所有變更都會停擺。
      - 請把三台 master 分別放在三個可用區，這樣任何一區故障都不怕。
    zh-Hans: |
      - 只有两个可用区时，必有一区放了多数的 master。那一区故障，etcd 就失去多数，所有变更都会停摆。
      - 请把三台 master 分别放在三个可用区，这样任何一区故障都不怕。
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
