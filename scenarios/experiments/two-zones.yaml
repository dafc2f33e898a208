apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: two-zones
  labels: {subject: masters, order: "53", lesson: quorum}
spec:
  title: {en: Three masters in two zones, zh-Hant: 三台 master，兩個可用區, zh-Hans: 三台 master，两个可用区}
  summary:
    en: Three masters are spread over two zones, and each zone goes down in turn. Make the cluster survive the loss of any one zone.
    zh-Hant: 三台 master 分布在兩個可用區，兩區輪流故障。讓叢集不怕任何一區故障。
    zh-Hans: 三台 master 分布在两个可用区，两区轮流故障。让集群不怕任何一区故障。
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
        zone b. Zone b goes down for 20s.
      zh-Hant: 可用區是一組可能同時故障的機器。master-1 和 master-2 在 a 區，master-3 在 b 區。b 區將故障 20 秒。
      zh-Hans: 可用区是一组可能同时故障的机器。master-1 和 master-2 在 a 区，master-3 在 b 区。b 区将故障 20 秒。
  - at: 35s
    break: zone-down
    target: master-1
    for: 20s
    expect: {requestsLost: 0, secondsWithoutChanges: ">= 15"}
    say:
      en: The cluster survived the loss of zone b. Now zone a goes down for 20s, and someone scales web meanwhile.
      zh-Hant: 叢集撐過了 b 區的故障。現在換 a 區故障 20 秒，這期間有人要擴充 web。
      zh-Hans: 集群撑过了 b 区的故障。现在换 a 区故障 20 秒，这期间有人要扩容 web。
    predict:
      ask: {en: "Does the scaling succeed?", zh-Hant: 擴充會成功嗎？, zh-Hans: 扩容会成功吗？}
      options:
      - {en: "No, the command fails", zh-Hant: 不會，指令會失敗, zh-Hans: 不会，命令会失败}
      - {en: "Yes, master-3 takes over", zh-Hant: 會，master-3 會接手, zh-Hans: 会，master-3 会接手}
      answer: No, the command fails
      because:
        en: >-
          etcd, the cluster's database, needs two of its three members. Zone a contains two, so nothing could be changed
          until it returned. web kept serving.
        zh-Hant: 叢集的資料庫 etcd 需要三個成員中的兩個。a 區就佔了兩個，所以在它恢復之前，什麼都無法變更。web 仍繼續服務。
        zh-Hans: 集群的数据库 etcd 需要三个成员中的两个。a 区就占了两个，所以在它恢复之前，什么都无法变更。web 仍继续服务。
  - {at: 42s, run: [kubectl scale deployment/web --replicas=3 --request-timeout=5s], expect: {checkFailed: true}}
  - at: 1m20s
    say:
      en: >-
        Place the masters so that any one zone can fail. Here, changing the label `topology.kubernetes.io/zone` moves a
        master. In a real cluster, you would replace the machine.
      zh-Hant: 請重新安排 master，讓任何一區故障都不怕。在這裡，改 `topology.kubernetes.io/zone` 標籤就能搬動 master；在真正的叢集裡，得換一台機器。
      zh-Hans: 请重新安排 master，让任何一区故障都不怕。在这里，改 `topology.kubernetes.io/zone` 标签就能迁移 master；在真正的集群里，得换一台机器。
    goal:
      title: {en: Any one zone can fail, zh-Hant: 任何一區故障都不怕, zh-Hans: 任何一区故障都不怕}
      expr: >-
        cel.bind(zones, nodes().filter(n, n.name.startsWith('master')).map(n, n.labels['topology.kubernetes.io/zone']),
        zones.size() == 3 && zones.all(zone, zones.filter(other, other == zone).size() == 1))
    hints:
    - {en: "With two zones, one always contains the majority.", zh-Hant: 只有兩個可用區時，總有一區佔了多數。, zh-Hans: 只有两个可用区时，总有一区占了多数。}
    - en: Move master-2 to a new zone, such as c, with `kubectl label` and `--overwrite`.
      zh-Hant: 用 `kubectl label` 加上 `--overwrite`，把 master-2 移到新的可用區，例如 c。
      zh-Hans: 用 `kubectl label` 加上 `--overwrite`，把 master-2 移到新的可用区，例如 c。
    solution: [kubectl label node master-2 topology.kubernetes.io/zone=c --overwrite]
  - at: 1m25s
    break: zone-down
    target: master-1
    for: 20s
    expect: {secondsWithoutChanges: 5}
    say:
      en: >-
        master-1's zone goes down again, but now it contains only one master. The other two keep the majority, so writes
        pause only briefly, if at all.
      zh-Hant: master-1 所在的可用區再次故障，但現在裡面只有一台 master。另外兩台保住了多數，所以寫入最多只會停一下。
      zh-Hans: master-1 所在的可用区再次故障，但现在里面只有一台 master。另外两台保住了多数，所以写入最多只会停一下。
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
