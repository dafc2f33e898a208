apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: will-not-die
  labels: {track: shutdown, level: "2", order: "56"}
spec:
  title: {en: "Stuck in Terminating", zh-Hant: "卡在 Terminating", zh-Hans: "卡在 Terminating"}
  summary:
    en: A namespace that won't go away, a Pod on a dead node, and what --force really does.
    zh-Hant: 刪不掉的 namespace、故障節點上的 Pod，以及 --force 到底做了什麼。
    zh-Hans: 删不掉的命名空间、故障节点上的 Pod，以及 --force 到底做了什么。
  minutes: 12
  maps: [CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: demo}
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cloud-disk
      namespace: demo
      finalizers: [example.com/give-back-disk]
    data: {disk: disk-0815}
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: notes, namespace: demo}
    data: {text: "the operator that looks after cloud-disk was uninstalled last week"}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-2}
          terminationGracePeriodSeconds: 5
          containers:
          - {name: db, image: "podlab/web:1"}
  settle: 30s
  steps:
  - say:
      en: |
        Time to tidy up. The namespace `demo` is no longer needed:

            kubectl delete namespace demo --wait=false
            kubectl get namespace demo
            kubectl describe namespace demo

        After a few seconds, its conditions show what is left and why.
      zh-Hant: |
        該清理了。namespace `demo` 不需要了：

            kubectl delete namespace demo --wait=false
            kubectl get namespace demo
            kubectl describe namespace demo

        過幾秒，conditions 會說還剩什麼，在等什麼。
      zh-Hans: |
        该清理了。命名空间 `demo` 不需要了：

            kubectl delete namespace demo --wait=false
            kubectl get namespace demo
            kubectl describe namespace demo

        过几秒，conditions 会说还剩什么，在等什么。
    picture: {subject: [namespace/demo]}
    predict:
      ask:
        en: It holds two ConfigMaps. What happens to them?
        zh-Hant: 裡面有兩個 ConfigMap。它們會怎樣？
        zh-Hans: 里面有两个 ConfigMap。它们会怎样？
      options:
      - en: Both are gone at once, and the namespace too
        zh-Hant: 兩個馬上消失，namespace 也是
        zh-Hans: 两个马上消失，命名空间也是
      - en: "`notes` goes, `cloud-disk` stays, and the namespace stays Terminating"
        zh-Hant: "`notes` 消失，`cloud-disk` 留下，namespace 停在 Terminating"
        zh-Hans: "`notes` 消失，`cloud-disk` 留下，命名空间停在 Terminating"
      - en: Both stay until the namespace is empty
        zh-Hant: 兩個都留著，直到 namespace 清空
        zh-Hans: 两个都留着，直到命名空间清空
      answer: 1
      because:
        en: >-
          A finalizer means that a controller has to clean up first. The API server only records the time of the deletion, then
          waits for the list of finalizers to be empty. The controller for this one no longer exists.
        zh-Hant: finalizer 表示有控制器要先做清理。API server 只記下什麼時候要求刪除，然後等 finalizer 清單變空。該去清空它的控制器已經不在了。
        zh-Hans: finalizer 表示有控制器要先做清理。API server 只记下什么时候要求删除，然后等 finalizer 列表变空。该去清空它的控制器已经不在了。
    goal:
      title:
        en: demo is Terminating, and only cloud-disk is left
        zh-Hant: demo 停在 Terminating，只剩 cloud-disk
        zh-Hans: demo 停在 Terminating，只剩 cloud-disk
      parts:
      - expr: >-
          !namespaces().exists(n, n.name == 'demo' && !n.deleting)
        met: {en: deletion was requested, zh-Hant: 已要求刪除, zh-Hans: 已要求删除}
        unmet:
          en: The namespace `demo` has not been deleted.
          zh-Hant: namespace `demo` 還沒被刪除。
          zh-Hans: 命名空间 `demo` 还没被删除。
      - expr: >-
          !exists('ConfigMap', 'demo', 'notes')
        met: {en: notes is gone, zh-Hant: notes 已消失, zh-Hans: notes 已消失}
        unmet:
          en: The cluster is still deleting what is in `demo`.
          zh-Hant: 叢集還在刪除 `demo` 裡的東西。
          zh-Hans: 集群还在删除 `demo` 里的东西。
      hold: 5s
    hints:
    - {en: "Delete the namespace and look at it.", zh-Hant: "刪掉 namespace，看看它。", zh-Hans: "删掉命名空间，看看它。"}
    - en: "`--wait=false` returns at once. Without it, kubectl waits too."
      zh-Hant: "`--wait=false` 會馬上還你命令列；不加的話 kubectl 也會一起等。"
      zh-Hans: "`--wait=false` 会马上还你命令行；不加的话 kubectl 也会一起等。"
    - en: "Type: `kubectl delete namespace demo --wait=false`"
      zh-Hant: 輸入：`kubectl delete namespace demo --wait=false`
      zh-Hans: 输入：`kubectl delete namespace demo --wait=false`
  - say:
      en: |
        The operator behind `example.com/give-back-disk` was uninstalled. Before you remove a finalizer, do its clean-up by hand.
        Assume that you have just released `disk-0815` at the cloud provider.

        **Your task:** get rid of the namespace `demo`.
      zh-Hant: |
        負責 `example.com/give-back-disk` 的 operator 已經不在了。移除 finalizer 之前，它的清理工作要先手動做完：
        假設你剛剛已經把 `disk-0815` 還給雲端了。

        **任務**：讓 namespace `demo` 消失。
      zh-Hans: |
        负责 `example.com/give-back-disk` 的 operator 已经不在了。移除 finalizer 之前，它的清理工作要先手动做完：
        假设你刚刚已经把 `disk-0815` 还给云端了。

        **任务**：让命名空间 `demo` 消失。
    picture: {subject: [namespace/demo]}
    goal:
      title: {en: "demo is gone", zh-Hant: "demo 消失了", zh-Hans: "demo 消失了"}
      parts:
      - expr: >-
          !exists('ConfigMap', 'demo', 'cloud-disk')
        met: {en: cloud-disk is gone, zh-Hant: cloud-disk 已消失, zh-Hans: cloud-disk 已消失}
        unmet:
          en: "`demo` still holds the ConfigMap `cloud-disk`."
          zh-Hant: "`demo` 裡還有 ConfigMap `cloud-disk`。"
          zh-Hans: "`demo` 里还有 ConfigMap `cloud-disk`。"
      - expr: >-
          !exists('Namespace', '', 'demo')
        unmet:
          en: "`cloud-disk` is gone, but the namespace still exists."
          zh-Hant: "`cloud-disk` 不見了，但 namespace 還在。"
          zh-Hans: "`cloud-disk` 不见了，但命名空间还在。"
    hints:
    - en: The namespace is waiting for an object inside it.
      zh-Hant: 卡住的不是 namespace，是裡面的東西。
      zh-Hans: 卡住的不是命名空间，是里面的东西。
    - en: Remove the line under `finalizers` with `KUBE_EDITOR=nano kubectl edit configmap cloud-disk -n demo`, or use a merge patch with `null`.
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit configmap cloud-disk -n demo`，把 `finalizers` 底下那行拿掉；或用帶 `null` 的 merge patch。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit configmap cloud-disk -n demo`，把 `finalizers` 底下那行拿掉；或用带 `null` 的 merge patch。"
    - en: >-
        Type: `kubectl patch configmap cloud-disk -n demo --type=merge -p '{"metadata":{"finalizers":null}}'`
      zh-Hant: 輸入：`kubectl patch configmap cloud-disk -n demo --type=merge -p '{"metadata":{"finalizers":null}}'`
      zh-Hans: 输入：`kubectl patch configmap cloud-disk -n demo --type=merge -p '{"metadata":{"finalizers":null}}'`
  - say:
      en: |
        Next case. `db-0` runs on node-2. Press `esc x`, type `node-2`, and choose **power off** for that node. Then delete the Pod:

            kubectl delete pod db-0 --wait=false
            kubectl get pods -w
      zh-Hant: |
        第二個案例。`db-0` 在 node-2 上跑。按 `esc x`，輸入 `node-2`，選這個節點的**關閉電源**，再刪 Pod：

            kubectl delete pod db-0 --wait=false
            kubectl get pods -w
      zh-Hans: |
        第二个案例。`db-0` 在 node-2 上跑。按 `esc x`，输入 `node-2`，选这个节点的**关闭电源**，再删 Pod：

            kubectl delete pod db-0 --wait=false
            kubectl get pods -w
    predict:
      ask:
        en: How long does db-0 stay Terminating?
        zh-Hant: db-0 會停在 Terminating 多久？
        zh-Hans: db-0 会停在 Terminating 多久？
      options:
      - {en: "5 seconds, its grace period", zh-Hant: "5 秒，它的寬限期", zh-Hans: "5 秒，它的宽限期"}
      - en: 5 minutes, then the node controller gives up
        zh-Hant: 5 分鐘，之後節點控制器放棄
        zh-Hans: 5 分钟，之后节点控制器放弃
      - en: Until its node confirms that it stopped, maybe forever
        zh-Hant: 直到它的節點說行程結束了，所以可能是永遠
        zh-Hans: 直到它的节点说进程结束了，所以可能是永远
      answer: 2
      because:
        en: >-
          Only the kubelet knows whether the process is still running and writing to its disk, and it isn't answering. A
          StatefulSet won't create a second db-0 while the first might exist.
        zh-Hant: 只有 kubelet 知道行程是不是還在跑、還在寫磁碟，而它不回應。只要第一個可能還在，StatefulSet 就不會做第二個 db-0。
        zh-Hans: 只有 kubelet 知道进程是不是还在跑、还在写磁盘，而它不响应。只要第一个可能还在，StatefulSet 就不会做第二个 db-0。
    goal:
      title:
        en: node-2 is off, and db-0 is stuck in Terminating
        zh-Hant: node-2 關機，db-0 超過寬限期還在 Terminating
        zh-Hans: node-2 关机，db-0 超过宽限期还在 Terminating
      parts:
      - expr: components('kubelet').exists(c, c.node == 'node-2' && !c.up)
        met: {en: node-2 is off, zh-Hant: node-2 已關機, zh-Hans: node-2 已关机}
        unmet:
          en: node-2 is still running.
          zh-Hant: node-2 還開著。
          zh-Hans: node-2 还开着。
      - expr: get('Pod', 'default', 'db-0').deleting
        met: {en: db-0 is Terminating, zh-Hant: db-0 在 Terminating, zh-Hans: db-0 在 Terminating}
        unmet:
          en: "`db-0` is not Terminating. Its Pod has to be on node-2 when you delete it, without force."
          zh-Hant: "`db-0` 不在 Terminating。刪除時它必須在 node-2 上，而且不能強制刪除。"
          zh-Hans: "`db-0` 不在 Terminating。删除时它必须在 node-2 上，而且不能强制删除。"
      hold: 15s
    hints:
    - {en: "Power off first, then delete the Pod.", zh-Hant: "先斷電，再刪 Pod。", zh-Hans: "先断电，再删 Pod。"}
    - en: "`esc x` opens the fault menu. Delete the Pod at the prompt."
      zh-Hant: 按 `esc x` 打開故障選單；Pod 在命令列刪。
      zh-Hans: 按 `esc x` 打开故障菜单；Pod 在命令行删。
    - en: "`esc x`, power off node-2, enter; `kubectl delete pod db-0 --wait=false`; wait fifteen seconds."
      zh-Hant: 按 `esc x`，關閉 node-2 的電源，enter；`kubectl delete pod db-0 --wait=false`；再等十五秒。
      zh-Hans: 按 `esc x`，关闭 node-2 的电源，enter；`kubectl delete pod db-0 --wait=false`；再等十五秒。
  - say:
      en: |
        You pulled the plug yourself, so you **know** that the old db-0 isn't running. You can force the deletion. Or you can add
        the taint `node.kubernetes.io/out-of-service`, which tells the cluster to release everything on that node.

        **Your task:** get a new db-0 while node-2 stays off. (It will be Pending, because its manifest pins it to node-2. That's
        fine.)
      zh-Hant: |
        你走到機器前面拔了插頭，所以你**確定**沒有舊的 db-0 在跑。有兩條路：強制刪除，
        或用 taint `node.kubernetes.io/out-of-service` 把你知道的事告訴叢集，讓它放開那個節點上的所有東西。

        **任務**：node-2 保持關機，讓新的 db-0 出現。（它會等 node-2，沒關係：它的 manifest 就是要在那裡。）
      zh-Hans: |
        你走到机器前面拔了插头，所以你**确定**没有旧的 db-0 在跑。有两条路：强制删除，
        或用污点 `node.kubernetes.io/out-of-service` 把你知道的事告诉集群，让它放开那个节点上的所有东西。

        **任务**：node-2 保持关机，让新的 db-0 出现。（它会等 node-2，没关系：它的清单就是要在那里。）
    picture: {show: [ruler, taints]}
    goal:
      title:
        en: a new db-0, with node-2 still off
        zh-Hant: 有新的 db-0，node-2 仍然關機
        zh-Hans: 有新的 db-0，node-2 仍然关机
      parts:
      - expr: components('kubelet').exists(c, c.node == 'node-2' && !c.up)
        met: {en: node-2 is off, zh-Hant: node-2 已關機, zh-Hans: node-2 已关机}
        unmet:
          en: node-2 is running again. It has to stay off.
          zh-Hant: node-2 又開著了。它必須保持關機。
          zh-Hans: node-2 又开着了。它必须保持关机。
      - expr: >-
          !pods('default', 'app=db').exists(p, p.deleting)
        met: {en: db-0 is not Terminating, zh-Hant: db-0 不在 Terminating, zh-Hans: db-0 不在 Terminating}
        unmet:
          en: The old `db-0` is still Terminating.
          zh-Hant: 舊的 `db-0` 還在 Terminating。
          zh-Hans: 旧的 `db-0` 还在 Terminating。
      - expr: exists('Pod', 'default', 'db-0')
        met: {en: db-0 exists, zh-Hant: db-0 存在, zh-Hans: db-0 存在}
        unmet:
          en: There is no new `db-0`.
          zh-Hant: 還沒有新的 `db-0`。
          zh-Hans: 还没有新的 `db-0`。
      hold: 2s
    hints:
    - en: Both are only safe if you know that the node is off.
      zh-Hant: 兩種做法都只有在確定節點已關機時才安全。
      zh-Hans: 两种做法都只有在确定节点已关机时才安全。
    - en: Use `--force` with `--grace-period=0`. Or use `kubectl taint node` with the effect NoExecute.
      zh-Hant: "`--force` 要跟 `--grace-period=0` 一起用；taint 用 `kubectl taint node` 設，effect 是 NoExecute。"
      zh-Hans: "`--force` 要跟 `--grace-period=0` 一起用；污点用 `kubectl taint node` 设，effect 是 NoExecute。"
    - en: "Type: `kubectl delete pod db-0 --force --grace-period=0`"
      zh-Hant: 輸入：`kubectl delete pod db-0 --force --grace-period=0`
      zh-Hans: 输入：`kubectl delete pod db-0 --force --grace-period=0`
  solutions:
  - name: strike-out-and-force
    run:
    - kubectl delete namespace demo --wait=false
    - wait-goal 60s
    - >-
      kubectl patch configmap cloud-disk -n demo --type=merge -p '{"metadata":{"finalizers":null}}'
    - wait-goal 60s
    - fault NodeDown node-2
    - kubectl delete pod db-0 --wait=false
    - wait-goal 60s
    - kubectl delete pod db-0 --force --grace-period=0
    - wait-goal 60s
  wrong:
  - name: force-without-knowing
    run:
    - kubectl delete namespace demo --wait=false
    - wait-goal 60s
    - >-
      kubectl patch configmap cloud-disk -n demo --type=merge -p '{"metadata":{"finalizers":null}}'
    - wait-goal 60s
    - kubectl delete pod db-0 --force --grace-period=0
    - wait 3s
    detect: >-
      components('kubelet').all(c, c.up) && get('Pod', 'default', 'db-0').created >= now() - since_arrival()
    because:
      en: >-
        The node is still up. A forced deletion creates a new db-0 while the old process may still be running. Two databases on
        one disk is just what a StatefulSet is meant to prevent.
      zh-Hant: 節點還開著。強制刪除會在舊行程可能還在跑的時候就建立新的 db-0。一個磁碟、兩個資料庫，正是 StatefulSet 要防止的事。
      zh-Hans: 节点还开着。强制删除会在旧进程可能还在跑的时候就创建新的 db-0。一个磁盘、两个数据库，正是 StatefulSet 要防止的事。
  debrief:
    en: |
      **Deletion is a request.** It sets `deletionTimestamp`. The object disappears once its finalizers are gone and, for a Pod,
      the kubelet confirms that it has stopped. So always ask: *what is it still waiting for?*

      - *Namespace Terminating*: check its conditions, then what is left in it. An unavailable API (`kubectl get apiservices`)
        blocks it too.
      - *Pod Terminating on a dead node*: fence the node, then use `--force` or the `out-of-service` taint.
      - `--force --grace-period=0` doesn't kill any faster. It only **removes the API object**.

      If you remove a finalizer, do its work yourself. Otherwise you may keep paying for a forgotten cloud disk.

      Look again: power node-2 back on, and watch in the events (`esc :timeline`) what its kubelet does with the old and the new db-0.
    zh-Hant: |
      **刪除是一個請求**。先寫下 `deletionTimestamp`；等 finalizer 清空，Pod 還要等 kubelet 說行程結束了，物件才消失。
      所以遇到刪不掉的，就問：*它還在等什麼*？

      - *Namespace Terminating*：看它的 conditions，再看裡面還剩什麼。伺服器不在了的 API（`kubectl get apiservices`）也會卡住它。
      - *Pod 在死掉的節點上 Terminating*：沒有回應。先隔離節點，再 `--force`，或用 taint `out-of-service`。
      - `--force --grace-period=0` 不是殺得更快，只是**移除 API 物件**。

      拿掉 finalizer，等於你要自己把它的事做完，不然就會留下一顆有人在付錢的雲端磁碟。

      再看一次：強制刪除之後把 node-2 的電源打開，在事件（`esc :timeline`）裡看它的 kubelet 怎麼處理新舊兩個 db-0。
    zh-Hans: |
      **删除是一个请求**。先写下 `deletionTimestamp`；等 finalizer 清空，Pod 还要等 kubelet 说进程结束了，对象才消失。
      所以遇到删不掉的，就问：*它还在等什么*？

      - *Namespace Terminating*：看它的 conditions，再看里面还剩什么。服务器不在了的 API（`kubectl get apiservices`）也会卡住它。
      - *Pod 在死掉的节点上 Terminating*：没有响应。先隔离节点，再 `--force`，或用污点 `out-of-service`。
      - `--force --grace-period=0` 不是杀得更快，只是**移除 API 对象**。

      拿掉 finalizer，等于你要自己把它的事做完，不然就会留下一个有人在付钱的云端磁盘。

      再看一次：强制删除之后把 node-2 的电源打开，在事件（`esc :timeline`）里看它的 kubelet 怎么处理新旧两个 db-0。
