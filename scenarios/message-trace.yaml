apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: message-trace
  labels: {track: first-steps, level: "1", order: "15"}
spec:
  title: {en: "Who talks to whom", zh-Hant: "誰跟誰通訊", zh-Hans: "谁跟谁通信"}
  summary:
    en: It takes five components to run a Deployment. Two are down. Find out which.
    zh-Hant: 跑起一個 Deployment 要靠五個元件。有兩個停了，找出是哪兩個。
    zh-Hans: 跑起一个 Deployment 要靠五个组件。有两个停了，找出是哪两个。
  minutes: 12
  maps: [KCNA/fundamentals, CKA/cluster-architecture, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  files:
    news.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: news
        template:
          metadata:
            labels:
              app: news
          spec:
            containers:
            - name: news
              image: podlab/web:1
              ports:
              - containerPort: 8080
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 1s}
  timeline:
  - {at: 1s, fault: {kind: StopComponent, component: kube-controller-manager}}
  - {at: 1s, fault: {kind: StopComponent, component: kube-scheduler}}
  picture: {view: messages}
  steps:
  - say:
      en: |
        Someone has stopped two components of this cluster. To find out which, create a Deployment and see how far it gets:

            kubectl apply -f news.yaml
            kubectl get deployment news

        **Messages**, on the right, then shows who wrote what, and why.
      zh-Hant: |
        有人停掉了這個叢集的兩個元件。建立一個 Deployment，看它停在哪裡，就知道是哪兩個：

            kubectl apply -f news.yaml
            kubectl get deployment news

        右邊的**訊息**畫面會顯示誰寫了什麼，又是因為什麼。
      zh-Hans: |
        有人停掉了这个集群的两个组件。创建一个 Deployment，看它停在哪里，就知道是哪两个：

            kubectl apply -f news.yaml
            kubectl get deployment news

        右边的**消息**视图会显示谁写了什么，又是因为什么。
    predict:
      ask:
        en: Which components talk to etcd, the database?
        zh-Hant: 哪些元件會跟 etcd（儲存）通訊？
        zh-Hans: 哪些组件会跟 etcd（存储）通信？
      options:
      - {en: "Only the API server", zh-Hant: "只有 API server", zh-Hans: "只有 API server"}
      - {en: "The API server and the controllers", zh-Hant: "API server 和控制器", zh-Hans: "API server 和控制器"}
      - {en: "All of them: they share it", zh-Hant: "全部：etcd 是大家共用的", zh-Hans: "全部：etcd 是大家共用的"}
      answer: 0
      because:
        en: >-
          Everything else talks to the API server: kubectl, controllers, the scheduler and kubelets. It checks who you are, what
          you may do and whether the object is valid, then stores it. The others *watch* and see it within milliseconds.
        zh-Hant: 其他人都只跟 API server 通訊：kubectl、控制器、排程器、kubelet。它先問你是誰、能不能做、說的合不合理，然後才寫入。其他人都在*看*（watch），幾毫秒內就會知道。
        zh-Hans: 其他人都只跟 API server 通信：kubectl、控制器、调度器、kubelet。它先问你是谁、能不能做、说的合不合理，然后才写入。其他人都在*看*（watch），几毫秒内就会知道。
    goal:
      title: {en: "the Deployment news exists", zh-Hant: "Deployment news 已建立", zh-Hans: "Deployment news 已创建"}
      expr: exists('Deployment', 'default', 'news')
    hints:
    - en: The file is in your folder.
      zh-Hant: 檔案就在你的資料夾裡。
      zh-Hans: 文件就在你的目录里。
    - en: Use `kubectl apply -f` with the file name.
      zh-Hant: "`kubectl apply -f` 加檔名。"
      zh-Hans: "`kubectl apply -f` 加文件名。"
    - en: "Type: `kubectl apply -f news.yaml`"
      zh-Hant: 輸入：`kubectl apply -f news.yaml`
      zh-Hans: 输入：`kubectl apply -f news.yaml`
  - say:
      en: |
        `kubectl` said *created*, but `news` shows 0/2. See how far it got:

            kubectl get deployments,replicasets,pods

        The Deployment has no ReplicaSet and no Pods. **Your task:** work out which component should act next, and start it:
        `esc x`, **start component**. The **Cluster** view (`esc tab`) shows which ones are down.
      zh-Hant: |
        `kubectl` 說 *created*，卻是 0/2。看看走到哪裡了：

            kubectl get deployments,replicasets,pods

        有 Deployment `news`，底下什麼都沒有。**任務**：找出現在輪到誰，把那個元件救回來：按 `esc x`，選**啟動元件**。
        **叢集**畫面（`esc tab`）看得出哪些沒在跑。
      zh-Hans: |
        `kubectl` 说 *created*，却是 0/2。看看走到哪里了：

            kubectl get deployments,replicasets,pods

        有 Deployment `news`，底下什么都没有。**任务**：找出现在轮到谁，把那个组件救回来：按 `esc x`，选**启动组件**。
        **集群**视图（`esc tab`）看得出哪些没在跑。
    predict:
      ask:
        en: What turns a Deployment into a ReplicaSet, and a ReplicaSet into Pods?
        zh-Hant: 誰把 Deployment 變成 ReplicaSet，再把 ReplicaSet 變成 Pod？
        zh-Hans: 谁把 Deployment 变成 ReplicaSet，再把 ReplicaSet 变成 Pod？
      options:
      - {en: "The API server", zh-Hant: "API server", zh-Hans: "API server"}
      - {en: "The scheduler", zh-Hant: "排程器", zh-Hans: "调度器"}
      - en: Two controllers in the controller manager
        zh-Hant: controller manager 裡的兩個控制器
        zh-Hans: controller manager 里的两个控制器
      answer: 2
      because:
        en: >-
          The Deployment controller creates a ReplicaSet, and the ReplicaSet controller creates Pods. The API server only stores
          objects and reports changes.
        zh-Hant: Deployment 控制器寫出 ReplicaSet，ReplicaSet 控制器寫出 Pod。API server 只管存和通知，從來不會用一個物件做出另一個。
        zh-Hans: Deployment 控制器写出 ReplicaSet，ReplicaSet 控制器写出 Pod。API server 只管存和通知，从来不会用一个对象做出另一个。
    goal:
      title:
        en: a controller has created the news Pods
        zh-Hant: news 有 Pod 了，由控制器寫的
        zh-Hans: news 有 Pod 了，由控制器写的
      parts:
      - expr: components('kube-controller-manager').exists(c, c.up)
        met: {en: controller manager runs, zh-Hant: controller manager 運行中, zh-Hans: controller manager 运行中}
        unmet:
          en: The component that should act next is still stopped.
          zh-Hant: 下一個該動手的元件還是停著。
          zh-Hans: 下一个该动手的组件还是停着。
      - expr: get('Deployment', 'default', 'news').replicas >= 2
        met: {en: news wants enough Pods, zh-Hant: news 要求的 Pod 夠多, zh-Hans: news 要求的 Pod 够多}
        unmet:
          en: The Deployment `news` has to ask for two Pods, as in `news.yaml`.
          zh-Hant: Deployment `news` 必須像 `news.yaml` 那樣要求兩個 Pod。
          zh-Hans: Deployment `news` 必须像 `news.yaml` 那样要求两个 Pod。
      - expr: pods('default', 'app=news').filter(p, has(p.metadata.ownerReferences)).size() >= 2
        unmet:
          en: The two Pods don't exist yet. The component has to become leader first.
          zh-Hant: 兩個 Pod 還沒出現。這個元件要先當上 leader。
          zh-Hans: 两个 Pod 还没出现。这个组件要先当上 leader。
    hints:
    - en: Nothing has reacted to the Deployment. Which component watches Deployments?
      zh-Hant: 該看 Deployment 的人沒有看。是誰在看 Deployment？
      zh-Hans: 该看 Deployment 的人没有看。是谁在看 Deployment？
    - en: Two components are down. You need the one that creates Pods. Give it up to 30 seconds to become leader.
      zh-Hant: 有兩個元件沒在跑。輪到的那個負責建立 Pod；給它最多半分鐘當上 leader。
      zh-Hans: 有两个组件没在跑。轮到的那个负责创建 Pod；给它最多半分钟当上 leader。
    - en: "`esc x`, *start component kube-controller-manager*, enter; then wait 30 seconds."
      zh-Hant: 按 `esc x`，選*啟動元件 kube-controller-manager*，enter；然後等半分鐘。
      zh-Hans: 按 `esc x`，选*启动组件 kube-controller-manager*，enter；然后等半分钟。
  - say:
      en: |
        Now there are two Pods. But they have no node, and no events either:

            kubectl get pods -o wide
            kubectl describe pod -l app=news --show-events

        (For several Pods, `describe` needs that flag to show events.) *Pending* with a `FailedScheduling` event means that no
        node fits. *Pending* with no events means that nothing has tried to place the Pod. **Your task:** start the other
        stopped component, so that they run.

        To see how far your `apply` has got, go back to it in **Messages** with `esc` and the left arrow.
      zh-Hant: |
        現在有兩個 Pod。可是沒有節點，也沒有任何事件：

            kubectl get pods -o wide
            kubectl describe pod -l app=news --show-events

        （一次看好幾個 Pod 時，要加上這個旗標，`describe` 才會列出事件。）*Pending* 而且有 `FailedScheduling` 事件，代表有人看過，
        但沒有位子。*Pending* 卻什麼事件都沒有，代表根本沒有人看。**任務**：啟動另一個停掉的元件，讓它們有節點、跑起來。

        在**訊息**畫面按 `esc` 和左方向鍵回到你的 `apply`，就能看到它走到哪裡了。
      zh-Hans: |
        现在有两个 Pod。可是没有节点，也没有任何事件：

            kubectl get pods -o wide
            kubectl describe pod -l app=news --show-events

        （一次看好几个 Pod 时，要加上这个参数，`describe` 才会列出事件。）*Pending* 而且有 `FailedScheduling` 事件，代表有人看过，
        但没有位置。*Pending* 却什么事件都没有，代表根本没有人看。**任务**：启动另一个停掉的组件，让它们有节点、跑起来。

        在**消息**视图按 `esc` 和左方向键回到你的 `apply`，就能看到它走到哪里了。
    predict:
      ask:
        en: A Pod has been assigned to a node. What starts its containers?
        zh-Hant: Pod 有了節點的名字之後，是誰啟動它的容器？
        zh-Hans: Pod 有了节点的名字之后，是谁启动它的容器？
      options:
      - {en: "The scheduler sends it to the node", zh-Hant: "排程器把它送到節點", zh-Hans: "调度器把它送到节点"}
      - en: That node's kubelet, which watches for Pods assigned to it
        zh-Hant: 那個節點的 kubelet，它一直在看有沒有 Pod 寫了自己的名字
        zh-Hans: 那个节点的 kubelet，它一直在看有没有 Pod 写了自己的名字
      - {en: "The controller that created it", zh-Hant: "做出它的那個控制器", zh-Hans: "做出它的那个控制器"}
      answer: 1
      because:
        en: >-
          The scheduler only writes a node name into the Pod (a *binding*). Each kubelet watches for its own Pods, pulls images,
          starts containers and reports their status. The scheduler never contacts a kubelet.
        zh-Hant: 排程器只在 Pod 裡寫一個名字（*binding*）。每個 kubelet 看著寫了自己名字的 Pod，拉 image、啟動容器，再把狀況寫回去。從排程器到 kubelet，一則訊息也沒有。
        zh-Hans: 调度器只在 Pod 里写一个名字（*binding*）。每个 kubelet 看着写了自己名字的 Pod，拉镜像、启动容器，再把状况写回去。从调度器到 kubelet，一条消息也没有。
    goal:
      title:
        en: both news Pods are scheduled and running
        zh-Hant: news 的兩個 Pod 在跑，由排程器安排
        zh-Hans: news 的两个 Pod 在跑，由调度器安排
      parts:
      - expr: components('kube-scheduler').exists(c, c.up)
        met: {en: the scheduler runs, zh-Hant: 排程器運行中, zh-Hans: 调度器运行中}
        unmet:
          en: The component that places Pods is still stopped.
          zh-Hant: 負責安排 Pod 的元件還是停著。
          zh-Hans: 负责安排 Pod 的组件还是停着。
      - expr: pods('default', 'app=news').filter(p, p.node != '' && has(p.metadata.ownerReferences)).size() >= 2
        met: {en: both have a node, zh-Hant: 兩個都有節點, zh-Hans: 两个都有节点}
        unmet:
          en: The two Pods don't have a node yet. The component has to become leader first.
          zh-Hant: 兩個 Pod 還沒有節點。這個元件要先當上 leader。
          zh-Hans: 两个 Pod 还没有节点。这个组件要先当上 leader。
      - expr: pods('default', 'app=news').filter(p, p.ready && has(p.metadata.ownerReferences)).size() >= 2
        unmet:
          en: The Pods have a node, but aren't both running yet.
          zh-Hant: Pod 有節點了，但還沒有都跑起來。
          zh-Hans: Pod 有节点了，但还没有都跑起来。
    hints:
    - {en: "Which component chooses a node?", zh-Hant: "挑節點是誰的工作？", zh-Hans: "挑节点是谁的工作？"}
    - en: It's the other stopped component. Its name says what it does.
      zh-Hant: 就是另一個沒在跑的元件。它的名字就說明了它做什麼。
      zh-Hans: 就是另一个没在跑的组件。它的名字就说明了它做什么。
    - en: "`esc x`, *start component kube-scheduler*, enter; then wait 30 seconds."
      zh-Hant: 按 `esc x`，選*啟動元件 kube-scheduler*，enter；然後等半分鐘。
      zh-Hans: 按 `esc x`，选*启动组件 kube-scheduler*，enter；然后等半分钟。
  - say:
      en: |
        All these messages go through one component. Stop it: `esc x`, **stop component**, *kube-apiserver*. Try

            kubectl get pods

        and watch the requests to `shop` in the **Requests** view (`esc tab`, then `tab` again) for ten seconds.
      zh-Hant: |
        這些對話的正中間只有一個元件。拿掉它：按 `esc x`，選**停止元件** *kube-apiserver*。試試

            kubectl get pods

        然後在**請求**畫面（`esc tab`，再按一次 `tab`）看 `shop` 的顧客十秒鐘。
      zh-Hans: |
        这些对话的正中间只有一个组件。拿掉它：按 `esc x`，选**停止组件** *kube-apiserver*。试试

            kubectl get pods

        然后在**请求**视图（`esc tab`，再按一次 `tab`）看 `shop` 的顾客十秒钟。
    predict:
      ask:
        en: What do the customers notice?
        zh-Hant: 顧客會察覺到什麼？
        zh-Hans: 顾客会察觉到什么？
      options:
      - {en: "Nothing", zh-Hant: "什麼都沒有", zh-Hans: "什么都没有"}
      - {en: "Every request fails", zh-Hant: "每個請求都失敗", zh-Hans: "每个请求都失败"}
      - {en: "Half of the requests fail", zh-Hant: "一半的請求失敗", zh-Hans: "一半的请求失败"}
      answer: 0
      because:
        en: >-
          The API server manages the cluster, but application traffic doesn't go through it. Rules on each node send requests
          straight to the Pods. Everything keeps running; you just can't change anything.
        zh-Hant: API server 負責管理叢集，應用程式的流量不經過它：顧客的請求經由節點上的規則，直接到 Pod。在跑的繼續跑，只是什麼都改不了。
        zh-Hans: API server 负责管理集群，应用程序的流量不经过它：顾客的请求经由节点上的规则，直接到 Pod。在跑的继续跑，只是什么都改不了。
    goal:
      title:
        en: API server off, no request lost for 10 s
        zh-Hant: 沒有 API server，10 秒內沒有請求失敗
        zh-Hans: 没有 API server，10 秒内没有请求失败
      parts:
      - expr: >-
          !components('kube-apiserver').exists(c, c.up)
        met: {en: API server is off, zh-Hant: API server 已停止, zh-Hans: API server 已停止}
        unmet:
          en: The API server is still running.
          zh-Hant: API server 還在執行。
          zh-Hans: API server 还在运行。
      - expr: load('customers').totalSince(10) > 50 && load('customers').lostSince(10) == 0
        met: {en: no recent losses, zh-Hant: 最近沒有請求失敗, zh-Hans: 最近没有请求失败}
        unmet:
          en: Requests to `shop` failed in the last ten seconds.
          zh-Hant: 最近十秒內有送往 `shop` 的請求失敗。
          zh-Hans: 最近十秒内有送往 `shop` 的请求失败。
      hold: 10s
    hints:
    - en: The `esc x` menu also stops components. They are further down.
      zh-Hant: "`esc x` 的選單也能停止元件；往下找。"
      zh-Hans: "`esc x` 的菜单也能停止组件；往下找。"
    - en: kubectl will say that the connection was refused. That's expected.
      zh-Hant: kubectl 會說連線被拒絕。這是正常的。
      zh-Hans: kubectl 会说连接被拒绝。这是正常的。
    - en: "`esc x`, *stop component kube-apiserver*, enter; then wait ten seconds."
      zh-Hant: 按 `esc x`，選*停止元件 kube-apiserver*，enter；然後等十秒。
      zh-Hans: 按 `esc x`，选*停止组件 kube-apiserver*，enter；然后等十秒。
  solutions:
  - name: relay
    run:
    - wait 3s
    - kubectl apply -f news.yaml
    - wait 3s
    - fault StartComponent kube-controller-manager
    - wait-goal 60s
    - fault StartComponent kube-scheduler
    - wait-goal 60s
    - fault StopComponent kube-apiserver
    - wait 15s
  - name: all-at-once
    run:
    - wait 3s
    - kubectl apply -f news.yaml
    - wait 1s
    - fault StartComponent kube-scheduler
    - fault StartComponent kube-controller-manager
    - wait-goal 60s
    - wait-goal 60s
    - fault StopComponent kube-apiserver
    - wait 15s
  wrong:
  - name: wish-harder
    run:
    - wait 3s
    - kubectl apply -f news.yaml
    - wait 1s
    - kubectl scale deployment news --replicas=5
    - wait 10s
    detect: >-
      exists('Deployment', 'default', 'news') && get('Deployment', 'default', 'news').replicas > 2 &&
      !components('kube-controller-manager').exists(c, c.up)
    because:
      en: The API server stored the bigger number too, but no controller is running to read it.
      zh-Hant: API server 也收下、也寫了。沒有人讀數字的地方，數字再大也沒用。
      zh-Hans: API server 也收下、也写了。没有人读数字的地方，数字再大也没用。
  - name: carry-it-yourself
    run:
    - wait 3s
    - kubectl apply -f news.yaml
    - wait 1s
    - >-
      kubectl run news-1 --image=podlab/web:1 --labels=app=news --overrides='{"spec":{"nodeName":"node-1"}}'
    - wait 10s
    detect: pods('default', 'app=news').exists(p, !has(p.metadata.ownerReferences))
    because:
      en: >-
        You did the job of two components by hand. That works once, but nothing will replace this Pod if it dies. Start the
        components instead.
      zh-Hant: 你手動做了兩個元件的工作，一個 Pod 還行。等它死了，沒有人會再做一次。把元件救回來。
      zh-Hans: 你手动做了两个组件的工作，一个 Pod 还行。等它死了，没有人会再做一次。把组件救回来。
  debrief:
    en: |
      **Everything goes through the API server.** `kubectl apply` → API server (authentication, authorization, admission,
      validation) → etcd. Then each component reacts to its own *watch*: Deployment controller → ReplicaSet → ReplicaSet
      controller → Pods → scheduler → binding → kubelet → containers → status. They never call each other.

      So where things get stuck tells you what is down:

      | you see | look at |
      |---|---|
      | `connection refused` | kube-apiserver |
      | a Deployment, no ReplicaSet; nothing is replaced | kube-controller-manager |
      | Pods Pending, no node, *no event* | kube-scheduler |
      | Pods with a node, still Pending | that node's kubelet |

      In real clusters, the control plane runs as static Pods. Use `kubectl get pods -n kube-system`, or `crictl ps` on a control
      plane node if the API server is down.

      Look again: in **Messages**, press `esc` and the left arrow until you reach your `apply`, and follow it to
      *starts the container*. **why** (`esc w`) on a `news` Pod follows the same chain backwards.
    zh-Hant: |
      **一切都經過 API server**。`kubectl apply` → API server（認證、授權、admission、驗證）→ etcd。
      接下來各自靠自己的 *watch*：Deployment 控制器 → ReplicaSet → ReplicaSet 控制器 → Pod → 排程器 → binding → kubelet → 容器 → 狀態。
      每一個箭頭都經過 API server，元件之間從不互相呼叫。

      所以流程停在哪裡，就知道少了誰：

      | 看到的 | 去看 |
      |---|---|
      | `connection refused` | kube-apiserver |
      | 有 Deployment、沒有 ReplicaSet；死掉的沒人補 | kube-controller-manager |
      | Pod 是 Pending、沒有節點、*沒有事件* | kube-scheduler |
      | Pod 有節點，卻還是 Pending | 那個節點的 kubelet |

      實務上這些元件是 `kube-system` 裡的 static Pod：用 `kubectl get pods -n kube-system` 看；連 API server 都不在時，
      就到控制平面節點上用 `crictl ps`。

      再看一次：在**訊息**畫面按 `esc` 和左方向鍵，回到你的 `apply`，一路跟到*啟動容器*。在 `news` 的 Pod 上問**為什麼**（`esc w`），
      同一條路會反過來走一遍。
    zh-Hans: |
      **一切都经过 API server**。`kubectl apply` → API server（认证、授权、admission、验证）→ etcd。
      接下来各自靠自己的 *watch*：Deployment 控制器 → ReplicaSet → ReplicaSet 控制器 → Pod → 调度器 → binding → kubelet → 容器 → 状态。
      每一个箭头都经过 API server，组件之间从不互相调用。

      所以流程停在哪里，就知道少了谁：

      | 看到的 | 去看 |
      |---|---|
      | `connection refused` | kube-apiserver |
      | 有 Deployment、没有 ReplicaSet；死掉的没人补 | kube-controller-manager |
      | Pod 是 Pending、没有节点、*没有事件* | kube-scheduler |
      | Pod 有节点，却还是 Pending | 那个节点的 kubelet |

      实践中这些组件是 `kube-system` 里的 static Pod：用 `kubectl get pods -n kube-system` 看；连 API server 都不在时，
      就到控制平面节点上用 `crictl ps`。

      再看一次：在**消息**视图按 `esc` 和左方向键，回到你的 `apply`，一路跟到*启动容器*。在 `news` 的 Pod 上问**为什么**（`esc w`），
      同一条路会反过来走一遍。
