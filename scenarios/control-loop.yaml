apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: control-loop
  labels: {track: first-steps, level: "1", order: "14"}
spec:
  title: {en: "Scale and heal", zh-Hant: "擴充與自癒"}
  summary:
    en: Who makes five Pods out of a number, and what happens on the day he does not come to work?
    zh-Hant: 是誰把一個數字變成五個 Pod？哪天他沒來上班，會怎樣？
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
        `shop` has two Pods. You want five. You do not *start* three more, you change one number:

            kubectl scale deployment shop --replicas=5

        Do it slowly once. **space** stops the clock; then give the command at the prompt (`;`) and leave the prompt with **esc**. Open
        the **trace** (`5`) and press **.** (the full stop) again and again: each press is one event. **space** lets time run again.
      zh-Hant: |
        `shop` 有兩個 Pod，你想要五個。你不用去*啟動*另外三個，只要改一個數字：

            kubectl scale deployment shop --replicas=5

        慢慢做一次：先按**空白鍵**停住時鐘，再到命令列（`;`）下指令，按 **esc** 離開命令列。打開**訊息軌跡**（`5`），一直按 **.**（句點），一次走一個事件。
        再按**空白鍵**，時間就繼續走。
    predict:
      ask:
        en: What does `kubectl scale` itself do?
        zh-Hant: "`kubectl scale` 本身做了什麼？"
      options:
      - {en: "It starts three containers", zh-Hant: "啟動三個容器"}
      - {en: "It writes the number 5 into an object and is done", zh-Hant: "把數字 5 寫進一個物件，就結束了"}
      - {en: "It looks for nodes with room", zh-Hant: "去找有空位的節點"}
      answer: 1
      because:
        en: "It says what should be. The Deployment controller sees 5 and writes 5 into its ReplicaSet; the ReplicaSet controller counts 2 and writes three Pods; only then scheduler and kubelets have something to do. Each looks at objects, none calls the other."
        zh-Hant: "它只說「應該要怎樣」。Deployment 控制器看到 5，就在 ReplicaSet 寫上 5；ReplicaSet 控制器數到 2，就寫三個 Pod；排程器和 kubelet 這時才有事做。大家都只看物件，誰也不呼叫誰。"
    goal:
      title: {en: "five Pods of shop are ready", zh-Hant: "shop 有五個 Pod ready"}
      expr: get('Deployment', 'default', 'shop').replicas == 5 && get('Deployment', 'default', 'shop').readyReplicas == 5
    hints:
    - {en: "`;` opens the prompt. The number of Pods of a Deployment is called `replicas`.", zh-Hant: "按 `;` 打開命令列。Deployment 的 Pod 數量叫做 `replicas`。"}
    - {en: "If nothing moves, the clock stands still: press space.", zh-Hant: "如果什麼都不動，是時鐘停著：按空白鍵。"}
    - {en: "Type: `kubectl scale deployment shop --replicas=5`", zh-Hant: "輸入：`kubectl scale deployment shop --replicas=5`"}
  - say:
      en: |
        Now the controller manager goes down. Press `x` and choose **stop component**, *kube-controller-manager*. Then be the
        clumsy colleague: delete one Pod of the shop (tab shows the names; type a few letters more, and tab completes):

            kubectl delete pod shop-…

        Wait a quarter of a minute and count again.
      zh-Hant: |
        現在讓 controller manager 停擺。按 `x`，選**停止元件** *kube-controller-manager*。然後當一次粗心的同事，刪掉 shop 的一個 Pod（按 tab 會列出名字，多打幾個字母再按 tab 就補完）：

            kubectl delete pod shop-…

        等十幾秒，再數一次。
    predict:
      ask:
        en: Everything else runs. What happens to the missing Pod?
        zh-Hant: 其他的都還在跑。少掉的那個 Pod 會怎樣？
      options:
      - {en: "The kubelet starts it again", zh-Hant: "kubelet 會再啟動它"}
      - {en: "The scheduler puts a new one on another node", zh-Hant: "排程器會在別的節點放一個新的"}
      - {en: "Nothing: four stay four", zh-Hant: "什麼都不會：四個就是四個"}
      answer: 2
      because:
        en: "A kubelet restarts containers of Pods that exist. The scheduler places Pods that exist. To *make* a Pod is the work of the ReplicaSet controller, and that lives in the controller manager. The wish for five still stands there, and nobody reads it."
        zh-Hant: "kubelet 只重啟還存在的 Pod 的容器，排程器只安排已經存在的 Pod。*做出* Pod 是 ReplicaSet 控制器的事，而它住在 controller manager 裡。五個的願望還寫在那裡，只是沒有人看。"
    goal:
      title: {en: "no controller manager, and for 15 s too few Pods", zh-Hant: "沒有 controller manager，Pod 少了 15 秒都沒人補"}
      expr: >-
        !components('kube-controller-manager').exists(c, c.up) &&
        get('Deployment', 'default', 'shop').replicas == 5 &&
        pods('default', 'app=shop').exists(p, p.ready) && pods('default', 'app=shop').size() < 5
      hold: 15s
    hints:
    - {en: "The palette of faults opens with `x`; arrow keys choose, the parts of the control plane stand below the machines.", zh-Hant: "按 `x` 打開故障選單，用方向鍵選；控制平面的元件排在機器下面。"}
    - when: "!components('kube-controller-manager').exists(c, c.up)"
      say: {en: "The controller manager is off. Delete one Pod, only one, and wait.", zh-Hant: "controller manager 已經停了。刪一個 Pod，一個就好，然後等。"}
      otherwise: {en: "The controller manager still works. Whoever deletes a Pod now sees it replaced within a second. Stop it first.", zh-Hant: "controller manager 還在工作，現在刪 Pod，一秒內就補上了。先停掉它。"}
    - {en: "`x`, then *stop component kube-controller-manager*, enter. Then `kubectl delete pod shop`, tab for the names, a few letters and tab again, enter; then wait 20 seconds.", zh-Hant: "按 `x`，選*停止元件 kube-controller-manager*，enter。再輸入 `kubectl delete pod shop`，按 tab 看名字，多打幾個字母再按 tab，enter；然後等 20 秒。"}
  - say:
      en: |
        Look at the load (`9`): a part of the customers is lost, for good. The list of addresses behind a Service is written by
        a controller too, and the dead Pod is still on it:

            kubectl get pods -o wide
            kubectl get endpointslices

        **Your task:** five Pods are ready, made by the one whose work it is, and no customer is lost any more.
      zh-Hant: |
        看看負載（`9`）：一部分客人一直落空。Service 後面的位址清單也是某個控制器寫的，而死掉的 Pod 還在上面：

            kubectl get pods -o wide
            kubectl get endpointslices

        **任務：**五個 Pod 都 ready，由該做這件事的人來做，而且不再有客人落空。
    goal:
      title: {en: "five Pods of the ReplicaSet again, nothing lost for 10 s", zh-Hant: "ReplicaSet 又有五個 Pod，10 秒沒有掉請求"}
      expr: >-
        components('kube-controller-manager').exists(c, c.up) &&
        get('Deployment', 'default', 'shop').readyReplicas == 5 &&
        pods('default', 'app=shop').filter(p, p.ready).size() == 5 &&
        pods('default', 'app=shop').all(p, has(p.metadata.ownerReferences)) &&
        load('customers').totalSince(10) > 50 && load('customers').lostSince(10) == 0
      hold: 5s
    hints:
    - {en: "Nothing is wrong with the wish. The one who compares wish and reality is missing.", zh-Hant: "願望沒有問題，少的是拿願望和現實比較的那個人。"}
    - {en: "What `x` has stopped, `x` can start. It first has to become leader again: its old lease runs out after 15 seconds.", zh-Hant: "`x` 停掉的，`x` 也能啟動。它要先重新當上 leader：舊的 lease 15 秒後才過期。"}
    - {en: "`x`, then *start component kube-controller-manager*, enter; then wait half a minute.", zh-Hant: "按 `x`，選*啟動元件 kube-controller-manager*，enter；然後等半分鐘。"}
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
      en: The wish was heard, and written down, and is as large as you like. Nobody is there who would do anything about it.
      zh-Hant: 願望收到了、也記下來了，要多大都可以。只是沒有人在那裡替它做任何事。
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
      en: It runs, and it belongs to nobody. When it dies nobody will miss it, and no address list knows it while the controllers are away. Bring back the one who counts.
      zh-Hant: 它是在跑，卻不屬於任何人。死了不會有人補，控制器不在的時候，位址清單上也沒有它。把負責數數的那位找回來。
  debrief:
    en: |
      **Look, compare, take a step, look again.** That is a control loop, *reconciliation*. Each controller holds one kind of
      object to its word: Deployment → ReplicaSet, ReplicaSet → Pods, Service → EndpointSlices, and thirty more, all in one program, the
      kube-controller-manager. It is *level-triggered*: it needs no message that something happened, it looks at what is. So it
      can be away for a minute or a day, and it catches up with one look.

      What went on without it: containers ran and were restarted, customers were served. What stopped: healing, scaling,
      rollouts, and the address lists of Services, which is why some customers knocked at a door behind which nobody lived.

      In the real world two or three of them run, and one holds the lease `kube-controller-manager`. You notice a sick one by what does
      *not* happen: `kubectl scale` says `scaled`, and `kubectl get deployment` stays at 4/5.

      Look again: rewind to the stop and step with **.** through the start; find the lease, then the first Pod that is made.
    zh-Hant: |
      **看、比較、走一步、再看。**這就是控制迴路，也叫*調和*（reconciliation）。每個控制器盯著一種物件，讓它說到做到：Deployment → ReplicaSet、
      ReplicaSet → Pod、Service → EndpointSlice，還有三十幾種，全在同一個程式裡，就是 kube-controller-manager。它是 *level-triggered*：
      不靠「發生了什麼」的通知，只看「現在是什麼」。所以不管缺席一分鐘還是一天，回來看一眼就補得上。

      沒有它也照常的：容器繼續跑、繼續重啟，客人有人服務。停下來的：自癒、擴縮、更版，還有 Service 的位址清單，所以有些客人敲的是沒人住的門。

      實務上會跑兩三份，其中一份握有 `kube-controller-manager` 這個 lease。它生病的徵兆是什麼事都*沒發生*：`kubectl scale` 說 `scaled`，
      `kubectl get deployment` 卻停在 4/5。

      再看一次：倒轉到停掉的那一刻，用 **.** 一步步走過它重新啟動：先找到 lease，再找第一個被做出來的 Pod。
