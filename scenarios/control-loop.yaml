apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: control-loop
  labels: {track: first-steps, level: "1", order: "14"}
spec:
  title: {en: "Scale and heal", zh-Hant: "擴充與自癒", zh-Hans: "扩容与自愈"}
  summary:
    en: What turns a number into five Pods? And what happens when it stops running?
    zh-Hant: 是什麼把一個數字變成五個 Pod？它停了又會怎樣？
    zh-Hans: 是什么把一个数字变成五个 Pod？它停了又会怎样？
  minutes: 10
  maps: [KCNA/fundamentals, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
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
            lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 1s}
  steps:
  - say:
      en: |
        `shop` has two Pods and you want five. You don't *start* three more. You change one number:

            kubectl scale deployment shop --replicas=5

        Try it in slow motion. Press `esc space` to pause, and enter the command. Then press `esc .`, and `.` again and again,
        to step through the events in **Messages**. After that, `space` resumes and `tab` goes to the picture.
      zh-Hant: |
        `shop` 有兩個 Pod，你想要五個。你不用去*啟動*另外三個，只要改一個數字：

            kubectl scale deployment shop --replicas=5

        慢慢做一次：先按 `esc space` 停住時鐘，再下指令。接著按 `esc .`，然後一直按 `.`，在**訊息**畫面裡一次走一個事件。
        最後按 `space` 讓時間繼續走，按 `tab` 切換到叢集的圖。
      zh-Hans: |
        `shop` 有两个 Pod，你想要五个。你不用去*启动*另外三个，只要改一个数字：

            kubectl scale deployment shop --replicas=5

        慢慢做一次：先按 `esc space` 停住时钟，再下命令。接着按 `esc .`，然后一直按 `.`，在**消息**视图里一次走一个事件。
        最后按 `space` 让时间继续走，按 `tab` 切换到集群的图。
    picture: {view: messages}
    predict:
      ask:
        en: What does `kubectl scale` itself do?
        zh-Hant: "`kubectl scale` 本身做了什麼？"
        zh-Hans: "`kubectl scale` 本身做了什么？"
      options:
      - {en: "It starts three containers", zh-Hant: "啟動三個容器", zh-Hans: "启动三个容器"}
      - en: It just writes the number 5 into an object
        zh-Hant: 把數字 5 寫進一個物件，就結束了
        zh-Hans: 把数字 5 写进一个对象，就结束了
      - {en: "It looks for nodes with room", zh-Hant: "去找有空位的節點", zh-Hans: "去找有空位的节点"}
      answer: 1
      because:
        en: >-
          It only sets the desired state. The Deployment controller copies the 5 to its ReplicaSet. The ReplicaSet controller
          counts 2 Pods and creates 3 more. Then the scheduler and the kubelets take over. They all watch objects and never call
          each other.
        zh-Hant: 它只說「應該要怎樣」。Deployment 控制器看到 5，就在 ReplicaSet 寫上 5；ReplicaSet 控制器數到 2，就寫三個 Pod；排程器和 kubelet 這時才有事做。大家都只看物件，誰也不呼叫誰。
        zh-Hans: 它只说“应该要怎样”。Deployment 控制器看到 5，就在 ReplicaSet 写上 5；ReplicaSet 控制器数到 2，就写三个 Pod；调度器和 kubelet 这时才有事做。大家都只看对象，谁也不调用谁。
    goal:
      title: {en: "five Pods of shop are ready", zh-Hant: "shop 有五個 Pod ready", zh-Hans: "shop 有五个 Pod 就绪"}
      parts:
      - expr: get('Deployment', 'default', 'shop').replicas == 5
        met: {en: shop wants five, zh-Hant: shop 要求五個, zh-Hans: shop 要求五个}
        unmet:
          en: The replica count of `shop` isn't five.
          zh-Hant: "`shop` 的副本數不是五。"
          zh-Hans: "`shop` 的副本数不是五。"
      - expr: get('Deployment', 'default', 'shop').readyReplicas == 5
        unmet:
          en: The five Pods aren't all ready yet.
          zh-Hant: 五個 Pod 還沒有全部就緒。
          zh-Hans: 五个 Pod 还没有全部就绪。
    hints:
    - en: A Deployment's Pod count is called `replicas`.
      zh-Hant: Deployment 的 Pod 數量叫做 `replicas`。
      zh-Hans: Deployment 的 Pod 数量叫做 `replicas`。
    - en: If nothing moves, time is paused. Press `esc space`.
      zh-Hant: 如果什麼都不動，是時鐘停著：按 `esc space`。
      zh-Hans: 如果什么都不动，是时钟停着：按 `esc space`。
    - en: "Type: `kubectl scale deployment shop --replicas=5`"
      zh-Hant: 輸入：`kubectl scale deployment shop --replicas=5`
      zh-Hans: 输入：`kubectl scale deployment shop --replicas=5`
  - say:
      en: |
        Now switch off the controller manager: press `esc x` and choose **stop component**, *kube-controller-manager*. Then delete one
        shop Pod (`tab` lists the names and completes them):

            kubectl delete pod shop-…

        Leave the replica count at five. Wait 15 seconds and count the Pods again.
      zh-Hant: |
        現在讓 controller manager 停擺。按 `esc x`，選**停止元件** *kube-controller-manager*。
        然後刪掉 shop 的一個 Pod（按 `tab` 會列出名字，多打幾個字母再按一次就補完）：

            kubectl delete pod shop-…

        副本數維持五。等十幾秒，再數一次。
      zh-Hans: |
        现在让 controller manager 停摆。按 `esc x`，选**停止组件** *kube-controller-manager*。
        然后删掉 shop 的一个 Pod（按 `tab` 会列出名字，多打几个字母再按一次就补全）：

            kubectl delete pod shop-…

        副本数维持五。等十几秒，再数一次。
    predict:
      ask:
        en: Everything else is running. What happens to the missing Pod?
        zh-Hant: 其他的都還在跑。少掉的那個 Pod 會怎樣？
        zh-Hans: 其他的都还在跑。少掉的那个 Pod 会怎样？
      options:
      - {en: "The kubelet restarts it", zh-Hant: "kubelet 會再啟動它", zh-Hans: "kubelet 会再启动它"}
      - en: The scheduler puts a new one on another node
        zh-Hant: 排程器會在別的節點放一個新的
        zh-Hans: 调度器会在别的节点放一个新的
      - {en: "Nothing: it is not replaced", zh-Hant: "什麼都不會：不會補上", zh-Hans: "什么都不会：不会补上"}
      answer: 2
      because:
        en: >-
          The kubelet and the scheduler only deal with Pods that already exist. *Creating* Pods is the job of the ReplicaSet
          controller, which runs inside the controller manager. The spec still says five, but nothing is reading it.
        zh-Hant: kubelet 只重啟還存在的 Pod 的容器，排程器只安排已經存在的 Pod。*建立* Pod 是 ReplicaSet 控制器的事，而它執行在 controller manager 裡。spec 仍然寫著五個，只是沒有人看。
        zh-Hans: kubelet 只重启还存在的 Pod 的容器，调度器只安排已经存在的 Pod。*创建* Pod 是 ReplicaSet 控制器的事，而它运行在 controller manager 里。spec 仍然写着五个，只是没有人看。
    goal:
      title:
        en: controller manager off, a Pod missing for 15 s
        zh-Hant: 沒有 controller manager，Pod 少了 15 秒都沒人補
        zh-Hans: 没有 controller manager，Pod 少了 15 秒都没人补
      parts:
      - expr: >-
          !components('kube-controller-manager').exists(c, c.up)
        met: {en: controller manager is off, zh-Hant: controller manager 已停止, zh-Hans: controller manager 已停止}
        unmet:
          en: The controller manager is running.
          zh-Hant: controller manager 還在執行。
          zh-Hans: controller manager 还在运行。
      - expr: get('Deployment', 'default', 'shop').replicas == 5
        met: {en: shop wants five, zh-Hant: shop 要求五個, zh-Hans: shop 要求五个}
        unmet:
          en: The replica count of `shop` isn't five.
          zh-Hant: "`shop` 的副本數不是五。"
          zh-Hans: "`shop` 的副本数不是五。"
      - expr: pods('default', 'app=shop').filter(p, !p.deleting).size() < 5
        met: {en: a Pod is missing, zh-Hant: 少了 Pod, zh-Hans: 少了 Pod}
        unmet:
          en: No Pod of `shop` is missing yet.
          zh-Hant: "`shop` 的 Pod 還沒有少。"
          zh-Hans: "`shop` 的 Pod 还没有少。"
      hold: 15s
    hints:
    - en: Press `esc x` for the fault menu and find the control plane components.
      zh-Hant: 按 `esc x` 打開故障選單，找到控制平面的元件。
      zh-Hans: 按 `esc x` 打开故障菜单，找到控制平面的组件。
    - when: "!components('kube-controller-manager').exists(c, c.up)"
      say:
        en: The controller manager is off. Delete just one Pod and wait.
        zh-Hant: controller manager 已經停了。刪一個 Pod，一個就好，然後等。
        zh-Hans: controller manager 已经停了。删一个 Pod，一个就好，然后等。
      otherwise:
        en: The controller manager is still running, so a deleted Pod is replaced within a second. Stop it first.
        zh-Hant: controller manager 還在工作，現在刪 Pod，一秒內就補上了。先停掉它。
        zh-Hans: controller manager 还在工作，现在删 Pod，一秒内就补上了。先停掉它。
    - en: >-
        Press `esc x` and choose *stop component kube-controller-manager*. Then take a name from `kubectl get pods`, delete that Pod,
        and wait 20 seconds.
      zh-Hant: 按 `esc x`，選*停止元件 kube-controller-manager*。再從 `kubectl get pods` 挑一個名字，刪掉那個 Pod，然後等 20 秒。
      zh-Hans: 按 `esc x`，选*停止组件 kube-controller-manager*。再从 `kubectl get pods` 挑一个名字，删掉那个 Pod，然后等 20 秒。
  - say:
      en: |
        Look at `customers` in the picture: some requests keep failing. A controller also maintains the list of addresses behind
        a Service, and the deleted Pod is still on it:

            kubectl get pods -o wide
            kubectl get endpointslices

        **Your task:** get back to five ready Pods and no failed requests. Don't create any Pods by hand.
      zh-Hant: |
        看看圖中的 `customers`：一部分請求一直失敗。Service 後面的位址清單也是某個控制器寫的，而死掉的 Pod 還在上面：

            kubectl get pods -o wide
            kubectl get endpointslices

        **任務**：五個 Pod 都 ready，不要手動建立，而且不再有請求失敗。
      zh-Hans: |
        看看图中的 `customers`：一部分请求一直失败。Service 后面的地址列表也是某个控制器写的，而死掉的 Pod 还在上面：

            kubectl get pods -o wide
            kubectl get endpointslices

        **任务**：五个 Pod 都就绪，不要手动创建，而且不再有请求失败。
    goal:
      title:
        en: five ReplicaSet Pods again, no request lost for 10 s
        zh-Hant: ReplicaSet 又有五個 Pod，10 秒沒有掉請求
        zh-Hans: ReplicaSet 又有五个 Pod，10 秒没有丢请求
      parts:
      - expr: pods('default', 'app=shop').all(p, has(p.metadata.ownerReferences))
        met: {en: no hand-made Pod, zh-Hant: 沒有手動建立的 Pod, zh-Hans: 没有手动创建的 Pod}
        unmet:
          en: A Pod of `shop` was created by hand.
          zh-Hant: "`shop` 有一個 Pod 是手動建立的。"
          zh-Hans: "`shop` 有一个 Pod 是手动创建的。"
      - expr: components('kube-controller-manager').exists(c, c.up)
        met: {en: controller manager runs, zh-Hant: controller manager 運行中, zh-Hans: controller manager 运行中}
        unmet:
          en: Nothing is running that would replace the missing Pod.
          zh-Hant: 負責補上 Pod 的元件沒有在執行。
          zh-Hans: 负责补上 Pod 的组件没有在运行。
      - expr: get('Deployment', 'default', 'shop').replicas == 5
        met: {en: shop wants five, zh-Hant: shop 要求五個, zh-Hans: shop 要求五个}
        unmet:
          en: The replica count of `shop` isn't five.
          zh-Hant: "`shop` 的副本數不是五。"
          zh-Hans: "`shop` 的副本数不是五。"
      - expr: >-
          get('Deployment', 'default', 'shop').readyReplicas == 5 &&
          pods('default', 'app=shop').filter(p, p.ready).size() == 5
        met: {en: five are ready, zh-Hant: 五個已就緒, zh-Hans: 五个已就绪}
        unmet:
          en: Five Pods aren't ready yet. A controller manager only acts once it is the leader.
          zh-Hant: 還沒有五個就緒的 Pod。controller manager 要先當上 leader 才會動手。
          zh-Hans: 还没有五个就绪的 Pod。controller manager 要先当上 leader 才会动手。
      - expr: load('customers').totalSince(10) > 50 && load('customers').lostSince(10) == 0
        met: {en: no recent losses, zh-Hant: 最近沒有請求失敗, zh-Hans: 最近没有请求失败}
        unmet:
          en: Requests failed in the last ten seconds.
          zh-Hant: 最近十秒內有請求失敗。
          zh-Hans: 最近十秒内有请求失败。
      hold: 5s
    hints:
    - en: The desired state is fine. Which component compares it with the actual state?
      zh-Hant: 期望狀態沒有問題。是哪個元件拿它和實際狀態比較？
      zh-Hans: 期望状态没有问题。是哪个组件拿它和实际状态比较？
    - en: "`esc x` can also start a component. It then has to become leader again, and its old lease takes 15 seconds to expire."
      zh-Hant: "`esc x` 停掉的，`esc x` 也能啟動。它要先重新當上 leader：舊的 lease 15 秒後才過期。"
      zh-Hans: "`esc x` 停掉的，`esc x` 也能启动。它要先重新当上 leader：旧的 lease 15 秒后才过期。"
    - en: Press `esc x` and choose *start component kube-controller-manager*. Then wait 30 seconds.
      zh-Hant: 按 `esc x`，選*啟動元件 kube-controller-manager*，然後等半分鐘。
      zh-Hans: 按 `esc x`，选*启动组件 kube-controller-manager*，然后等半分钟。
  solutions:
  - name: let-it-work-again
    run:
    - kubectl scale deployment shop --replicas=5
    - wait-goal 60s
    - fault StopComponent kube-controller-manager
    - wait 2s
    - kubectl delete pods -l app=shop --field-selector spec.nodeName=node-3
    - wait-goal 60s
    - fault StartComponent kube-controller-manager
    - wait 60s
  wrong:
  - name: wish-harder
    run:
    - kubectl scale deployment shop --replicas=5
    - wait-goal 60s
    - fault StopComponent kube-controller-manager
    - wait 2s
    - kubectl scale deployment shop --replicas=8
    - wait 10s
    detect: >-
      !components('kube-controller-manager').exists(c, c.up) && get('Deployment', 'default', 'shop').replicas > 5
    because:
      en: The API server stored the new number, but no controller is running to act on it. Set it back to five.
      zh-Hant: API server 存下了新的數字，但沒有控制器在處理它。請改回五個。
      zh-Hans: API server 存下了新的数字，但没有控制器在处理它。请改回五个。
  - name: by-hand
    run:
    - kubectl scale deployment shop --replicas=5
    - wait-goal 60s
    - fault StopComponent kube-controller-manager
    - wait 2s
    - kubectl run shop-extra --image=podlab/web:1 --labels=app=shop
    - wait 10s
    detect: pods('default', 'app=shop').exists(p, !has(p.metadata.ownerReferences))
    because:
      en: >-
        This Pod has no owner, so nothing would replace it. Delete it, and let the controller manager create the Pods.
      zh-Hant: 這個 Pod 沒有擁有者，消失了不會補上。請刪掉它，讓 controller manager 來建立 Pod。
      zh-Hans: 这个 Pod 没有所有者，消失了不会补上。请删掉它，让 controller manager 来创建 Pod。
  debrief:
    en: |
      **Observe, compare, act, repeat.** This is a control loop, or *reconciliation*. Each controller looks after one kind of
      object: Deployment → ReplicaSet, ReplicaSet → Pods, Service → EndpointSlices. These and about thirty more run in the
      kube-controller-manager. They are *level-triggered*: they act on the current state, not on notifications. So they catch up
      at once, even after a day's outage.

      Without them, containers kept running and serving customers. Self-healing, scaling, rollouts and endpoint updates stopped.
      That is why some requests went to a Pod that no longer existed.

      Real clusters run two or three copies, and one holds the lease `kube-controller-manager`. You spot a failure by what
      *doesn't* happen: `kubectl scale` says `scaled`, but `kubectl get deployment` stays at 4/5.

      Look again: rewind and step through the restart with `esc .` and then `.` to find the lease, then the first new Pod.
    zh-Hant: |
      **看、比較、走一步、再看**。這就是控制迴路，也叫*調和*（reconciliation）。
      每個控制器盯著一種物件：Deployment → ReplicaSet、ReplicaSet → Pod、Service → EndpointSlice，還有三十幾種，全在同一個程式裡，
      就是 kube-controller-manager。它是 *level-triggered*：不靠「發生了什麼」的通知，只看「現在是什麼」。
      所以不管缺席一分鐘還是一天，回來看一眼就補得上。

      沒有它也照常的：容器繼續跑、繼續重啟，顧客能正常使用。停下來的：自癒、擴縮、更版，還有 Service 的位址清單，
      所以有些請求被送到已不存在的 Pod。

      實務上會跑兩三份，其中一份握有 `kube-controller-manager` 這個 lease。
      它故障的徵兆是什麼事都*沒發生*：`kubectl scale` 說 `scaled`，`kubectl get deployment` 卻停在 4/5。

      再看一次：倒轉到停掉的那一刻，按 `esc .` 再一直按 `.`，一步步走過它重新啟動：先找到 lease，再找第一個被做出來的 Pod。
    zh-Hans: |
      **看、比较、走一步、再看**。这就是控制循环，也叫*调谐*（reconciliation）。
      每个控制器盯着一种对象：Deployment → ReplicaSet、ReplicaSet → Pod、Service → EndpointSlice，还有三十几种，全在同一个程序里，
      就是 kube-controller-manager。它是 *level-triggered*：不靠“发生了什么”的通知，只看“现在是什么”。所以不管缺席一分钟还是一天，
      回来看一眼就补得上。

      没有它也照常的：容器继续跑、继续重启，顾客能正常使用。停下来的：自愈、扩缩容、发布，还有 Service 的地址列表，
      所以有些请求被送到已不存在的 Pod。

      实践中会跑两三份，其中一份握有 `kube-controller-manager` 这个 lease。
      它故障的征兆是什么事都*没发生*：`kubectl scale` 说 `scaled`，`kubectl get deployment` 却停在 4/5。

      再看一次：倒回到停掉的那一刻，按 `esc .` 再一直按 `.`，一步步走过它重新启动：先找到 lease，再找第一个被做出来的 Pod。
