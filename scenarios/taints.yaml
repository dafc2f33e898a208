apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: taints
  labels: {track: scheduling, level: "1", order: "43"}
spec:
  title: {en: "Attract and repel", zh-Hant: "吸引與排斥", zh-Hans: "吸引与排斥"}
  summary:
    en: Three nodes, three reasons to reject a Pod. Labels attract, taints repel, and one node is cordoned.
    zh-Hant: 三個節點，三個拒絕 Pod 的原因。標籤吸引，taint 排斥，還有一個節點被 cordon 了。
    zh-Hans: 三个节点，三个拒绝 Pod 的原因。标签吸引，污点排斥，还有一个节点被 cordon 了。
  minutes: 8
  maps: [CKA/workloads-scheduling, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: plain, count: 1}
    - {name: ssd, count: 1, labels: {disktype: ssd}, taints: ["team=db:NoSchedule"]}
    - {name: spare, count: 1, labels: {disktype: ssd}}
  timeline:
  - at: 0s
    run: [kubectl cordon spare-1]
  - at: 1s
    apply:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            nodeSelector: {disk: ssd}
            containers:
            - {name: db, image: "podlab/idle:1", resources: {requests: {cpu: 500m, memory: 256Mi}}}
  picture: {show: [taints]}
  steps:
  - say:
      en: |
        The database needs a node with an SSD. There are two, yet it is Pending:

            kubectl describe pod -l app=db
            kubectl get nodes --show-labels

        Read the `FailedScheduling` message. It says how many nodes failed for each reason.
      zh-Hant: |
        資料庫要一個有 SSD 的節點。明明有兩個，它還是 Pending：

            kubectl describe pod -l app=db
            kubectl get nodes --show-labels

        讀一讀 `FailedScheduling` 那一句：每個原因前面都有節點數。
      zh-Hans: |
        数据库要一个有 SSD 的节点。明明有两个，它还是 Pending：

            kubectl describe pod -l app=db
            kubectl get nodes --show-labels

        读一读 `FailedScheduling` 那一句：每个原因前面都有节点数。
    predict:
      ask:
        en: "The Pod asks for `disk: ssd`. Which label do the nodes have?"
        zh-Hant: "Pod 要的是 `disk: ssd`。節點上的標籤怎麼寫？"
        zh-Hans: "Pod 要的是 `disk: ssd`。节点上的标签怎么写？"
      options:
      - {en: "disk=ssd", zh-Hant: "disk=ssd", zh-Hans: "disk=ssd"}
      - {en: "disktype=ssd", zh-Hant: "disktype=ssd", zh-Hans: "disktype=ssd"}
      - {en: "Nothing about disks", zh-Hant: "沒有提到硬碟", zh-Hans: "没有提到硬盘"}
      answer: 1
      because:
        en: >-
          Labels are just a convention, and nothing checks them. A selector that matches nothing isn't an error. The Pod simply
          waits for a matching node to appear.
        zh-Hant: 標籤是人跟人之間的約定，沒有人檢查。什麼都選不到的 selector 不算錯誤，Pod 就一直等那個也許有一天會來的節點。
        zh-Hans: 标签是人跟人之间的约定，没有人检查。什么都选不到的选择器不算错误，Pod 就一直等那个也许有一天会来的节点。
  - say:
      en: |
        `spare-1` was cordoned for maintenance days ago (*SchedulingDisabled*). `ssd-1` has a **taint**: `team=db:NoSchedule`
        keeps out Pods that don't tolerate it.

        **Your task:** run `db` on a node with an SSD, and keep it from landing on any other. `ssd-1` is reserved for the
        database team and must keep its taint. There are several ways to do it. To open the manifest:

            KUBE_EDITOR=nano kubectl edit deployment db
      zh-Hant: |
        `spare-1` 幾天前因為維護關起來了（*SchedulingDisabled*）。`ssd-1` 有個 **taint**：`team=db:NoSchedule`，
        不容忍它的都進不去。

        **任務**：讓 `db` 跑在有 SSD 的節點上，而且不會落到別的節點。`ssd-1` 的 taint 要留著：那台是為資料庫團隊買的。做法不只一種。
        整份 manifest 用這個打開：

            KUBE_EDITOR=nano kubectl edit deployment db
      zh-Hans: |
        `spare-1` 几天前因为维护关起来了（*SchedulingDisabled*）。`ssd-1` 有个 **污点**：`team=db:NoSchedule`，
        不容忍它的都进不去。

        **任务**：让 `db` 跑在有 SSD 的节点上，而且不会落到别的节点。`ssd-1` 的污点要留着：那台是为数据库团队买的。做法不只一种。整份清单用这个打开：

            KUBE_EDITOR=nano kubectl edit deployment db
    goal:
      title:
        en: db runs on an SSD, and ssd-1 keeps its taint
        zh-Hant: db 跑在 SSD 上，ssd-1 的 taint 還在
        zh-Hans: db 跑在 SSD 上，ssd-1 的污点还在
      parts:
      - expr: get('Node', 'ssd-1').spec.taints.exists(t, t.key == 'team' && t.effect == 'NoSchedule')
        met: {en: ssd-1 keeps its taint, zh-Hant: ssd-1 的 taint 還在, zh-Hans: ssd-1 的污点还在}
        unmet:
          en: "`ssd-1` has lost its taint `team=db:NoSchedule`."
          zh-Hant: "`ssd-1` 的 taint `team=db:NoSchedule` 不見了。"
          zh-Hans: "`ssd-1` 的污点 `team=db:NoSchedule` 不见了。"
      - expr: >-
          has(get('Deployment', 'default', 'db').spec.template.spec.nodeSelector) ||
          has(get('Deployment', 'default', 'db').spec.template.spec.affinity) ||
          has(get('Deployment', 'default', 'db').spec.template.spec.nodeName)
        met: {en: db restricts its nodes, zh-Hant: db 限定了節點, zh-Hans: db 限定了节点}
        unmet:
          en: Nothing keeps `db` off a node without an SSD.
          zh-Hant: 沒有東西阻止 `db` 落到沒有 SSD 的節點。
          zh-Hans: 没有东西阻止 `db` 落到没有 SSD 的节点。
      - expr: pods('default', 'app=db').exists(p, p.node == 'ssd-1' || p.node == 'spare-1')
        met: {en: it has an SSD, zh-Hant: 它在有 SSD 的節點上, zh-Hans: 它在有 SSD 的节点上}
        unmet:
          en: "`db` isn't on `ssd-1` or `spare-1`, the nodes with an SSD."
          zh-Hant: "`db` 不在有 SSD 的 `ssd-1` 或 `spare-1` 上。"
          zh-Hans: "`db` 不在有 SSD 的 `ssd-1` 或 `spare-1` 上。"
      - expr: >-
          get('Deployment', 'default', 'db').updatedReplicas >= 1 && pods('default', 'app=db').all(p, p.deleting ||
          p.ready && (p.node == 'ssd-1' || p.node == 'spare-1'))
        met: {en: it is running, zh-Hant: 它正在運行, zh-Hans: 它正在运行}
        unmet:
          en: Not every Pod of `db` is running there yet.
          zh-Hant: "`db` 還有 Pod 沒有在那裡跑起來。"
          zh-Hans: "`db` 还有 Pod 没有在那里跑起来。"
      hold: 2s
    hints:
    - en: There are two problems. The selector has the wrong key, and each SSD node is cordoned or tainted.
      zh-Hant: 有兩個障礙：selector 裡的 key，還有後面那個關著的、或有 taint 的節點。
      zh-Hans: 有两个障碍：选择器里的 key，还有后面那个关着的、或有污点的节点。
    - when: pods('default', 'app=db').exists(p, p.spec.nodeSelector['disktype'] == 'ssd')
      say:
        en: The selector is right. Now let the Pod tolerate `team=db`, or reopen the other node with `kubectl uncordon spare-1`.
        zh-Hant: selector 已經對了。接下來，要嘛讓 Pod 容忍 `team=db`，要嘛用 `kubectl uncordon spare-1` 打開另一個節點。
        zh-Hans: 选择器已经对了。接下来，要么让 Pod 容忍 `team=db`，要么用 `kubectl uncordon spare-1` 打开另一个节点。
      otherwise:
        en: "Change the selector to `disktype: ssd`, or give a node the label `disk=ssd`."
        zh-Hant: "把 selector 改成 `disktype: ssd`，或者幫節點貼上 `disk=ssd`。"
        zh-Hans: "把选择器改成 `disktype: ssd`，或者帮节点打上 `disk=ssd`。"
    - en: "Type: `kubectl label node spare-1 disk=ssd` and `kubectl uncordon spare-1`"
      zh-Hant: 輸入：`kubectl label node spare-1 disk=ssd` 和 `kubectl uncordon spare-1`
      zh-Hans: 输入：`kubectl label node spare-1 disk=ssd` 和 `kubectl uncordon spare-1`
  solutions:
  - name: open-the-spare
    run:
    - wait 3s
    - kubectl label node spare-1 disk=ssd
    - kubectl uncordon spare-1
  - name: tolerate
    run:
    - wait 3s
    - >-
      kubectl patch deployment db -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":null,"disktype":"ssd"},"tolerations":[{"key":"team","value":"db","effect":"NoSchedule"}]}}}}'
  wrong:
  - name: remove-the-taint
    run:
    - wait 3s
    - kubectl label node ssd-1 disk=ssd
    - kubectl taint node ssd-1 team-
    detect: list('Node').filter(n, has(n.spec.taints) && n.spec.taints.exists(t, t.key == 'team')).size() == 0
    because:
      en: The database can run there now, but so can everything else. Keep the taint and give the database a toleration.
      zh-Hant: 資料庫進去了，但從此誰都進得去。taint 放在那裡是有原因的，讓資料庫去容忍它。
      zh-Hans: 数据库进去了，但从此谁都进得去。污点放在那里是有原因的，让数据库去容忍它。
  - name: any-node
    run:
    - wait 3s
    - >-
      kubectl patch deployment db --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
    - wait 10s
    detect: >-
      pods('default', 'app=db').exists(p, p.node == 'plain-1') ||
      !(has(get('Deployment', 'default', 'db').spec.template.spec.nodeSelector) ||
      has(get('Deployment', 'default', 'db').spec.template.spec.affinity) ||
      has(get('Deployment', 'default', 'db').spec.template.spec.nodeName))
    because:
      en: Now `db` can land on a node without an SSD. The selector was there for a reason.
      zh-Hant: 現在 `db` 可能跑到沒有 SSD 的節點上。那個 selector 是有原因的。
      zh-Hans: 现在 `db` 可能跑到没有 SSD 的节点上。那个选择器是有原因的。
  debrief:
    en: |
      **Three ways to rule out a node.** A `nodeSelector` (or node affinity) lets a Pod choose nodes. A taint lets a node reject
      Pods. A toleration only permits, so the Pod may still land elsewhere. `cordon` keeps new Pods off a node until someone
      remembers to `uncordon` it.

      The event counted them for you: `1 node(s) had untolerated taint(s)`, `1 node(s) were unschedulable`, and the rest
      `didn't match Pod's node affinity/selector`. Each node counts under the first check it fails.

      Look again: look back with `esc [` to when `db` was Pending. The picture shows why each node said no, and **why** (then
      press `w`) shows what would have to change.
    zh-Hant: |
      **排除節點的三種方式**。`nodeSelector`（或 node affinity）是 Pod 對標籤的要求。taint 是節點對 Pod 的要求：toleration 只是允許，
      並不吸引，只有 toleration 的資料庫還是可能跑到別處。`cordon` 把節點關起來不收新的 Pod，直到有人 `uncordon`，而大家常常忘記。

      事件已經幫你數好了：`1 node(s) had untolerated taint(s)`、`1 node(s) were unschedulable`，
      其餘的 `didn't match Pod's node affinity/selector`。一個節點只算在第一個反對它的原因下。

      再看一次：按 `esc [` 往回看 `db` 還是 Pending 的時候。圖中寫著每個節點拒絕的原因；再按 `w` 問**為什麼**，會說要改什麼才行。
    zh-Hans: |
      **排除节点的三种方式**。`nodeSelector`（或 node affinity）是 Pod 对标签的要求。污点是节点对 Pod 的要求：容忍度只是允许，
      并不吸引，只有容忍度的数据库还是可能跑到别处。`cordon` 把节点关起来不收新的 Pod，直到有人 `uncordon`，而大家常常忘记。

      事件已经帮你数好了：`1 node(s) had untolerated taint(s)`、`1 node(s) were unschedulable`，
      其余的 `didn't match Pod's node affinity/selector`。一个节点只算在第一个反对它的原因下。

      再看一次：按 `esc [` 往回看 `db` 还是 Pending 的时候。图中写着每个节点拒绝的原因；再按 `w` 问**为什么**，会说要改什么才行。
