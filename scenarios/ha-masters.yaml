apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: ha-masters
  labels: {track: control-plane, level: "2", order: "83"}
spec:
  title: {en: "Losing the control plane", zh-Hant: "控制平面節點一台一台倒下", zh-Hans: "控制平面节点一台一台倒下"}
  summary:
    en: Three control plane nodes and a busy shop. How many can fail, and what still works?
    zh-Hant: 三台控制平面節點，一間營業中的商店。可以死幾台？死了之後還有什麼能用？
    zh-Hans: 三台控制平面节点，一家营业中的商店。可以死几台？死了之后还有什么能用？
  minutes: 12
  maps: [CKA/cluster-architecture, KCNA/cloud-native-architecture]
  cluster:
    controlPlanes: 3
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: podlab/web:1
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [{port: 80, targetPort: 8080}]
  load:
  - {name: shop, target: "http://web", rate: 10, timeout: 2s}
  settle: 40s
  steps:
  - say:
      en: |
        Each of the three control-plane nodes runs etcd, an API server, a scheduler and a controller manager. A load
        balancer fronts the API servers. Only the scheduler that holds the lease is active:

            kubectl get leases -n kube-system

        The client **shop** keeps calling `http://web`. In the picture, find etcd's leader and the holders of the leases.
      zh-Hant: |
        三台控制平面節點各跑一份 etcd、API server、scheduler 和 controller manager。API server 前面有負載平衡器。scheduler 只有一個在做事，
        就是握有 lease 的那個：

            kubectl get leases -n kube-system

        用戶端 **shop** 一直在連 `http://web`。在圖上找找誰是 etcd 的 leader，誰持有 lease。
      zh-Hans: |
        三台控制平面节点各跑一份 etcd、API server、scheduler 和 controller manager。API server 前面有负载均衡器。scheduler 只有一个在做事，
        就是握有 lease 的那个：

            kubectl get leases -n kube-system

        客户端 **shop** 一直在连 `http://web`。在图上找找谁是 etcd 的 leader，谁持有 lease。
    predict:
      ask:
        en: How many must fail before kubectl can no longer change anything?
        zh-Hant: 三台裡面死幾台，kubectl 就什麼都改不了？
        zh-Hans: 三台里面死几台，kubectl 就什么都改不了？
      options:
      - {en: "One", zh-Hant: "一台", zh-Hans: "一台"}
      - {en: "Two", zh-Hant: "兩台", zh-Hans: "两台"}
      - {en: "All three", zh-Hant: "三台全部", zh-Hans: "三台全部"}
      answer: 1
      because:
        en: etcd only commits a write once a majority has stored it. Two of three is a majority; one isn't.
        zh-Hant: etcd 要多數成員都記下來才算寫入。三台裡的兩台是多數，一台不是。
        zh-Hans: etcd 要多数成员都记下来才算写入。三台里的两台是多数，一台不是。
  - say:
      en: |
        Open the fault menu (`esc x`) and choose **power off** for **master-1**.

        Then carry on as if nothing had happened:

            kubectl scale deployment web --replicas=3

        This can take 15 seconds. If master-1 held a lease, it has to expire before another node takes over.
      zh-Hant: |
        關掉第一台控制平面節點。打開故障選單（`esc x`），對 **master-1** 選**關閉電源**。

        然後當作沒事一樣繼續工作：

            kubectl scale deployment web --replicas=3

        如果十幾秒都沒動靜：master-1 手上握著 lease，要等它過期，別台才能接手。
      zh-Hans: |
        关掉第一台控制平面节点。打开故障菜单（`esc x`），对 **master-1** 选**关闭电源**。

        然后当作没事一样继续工作：

            kubectl scale deployment web --replicas=3

        如果十几秒都没动静：master-1 手上握着 lease，要等它过期，别台才能接手。
    goal:
      title:
        en: one control-plane node is down, and web was scaled to 3
        zh-Hant: 少一台控制平面節點，web 仍擴到 3
        zh-Hans: 少一台控制平面节点，web 仍扩到 3
      parts:
      - expr: etcd().up < 3
        met: {en: a node is down, zh-Hant: 有節點停機, zh-Hans: 有节点停机}
        unmet:
          en: All three control-plane nodes are still running.
          zh-Hant: 三台控制平面節點都還在執行。
          zh-Hans: 三台控制平面节点都还在运行。
      - expr: etcd().up == 2
        met: {en: two still run, zh-Hant: 兩台仍在運作, zh-Hans: 两台仍在运行}
        unmet:
          en: More than one control-plane node is down. Power the others on again.
          zh-Hant: 關掉的控制平面節點不只一台，請把其他的重新開機。
          zh-Hans: 关掉的控制平面节点不只一台，请把其他的重新开机。
      - expr: etcd().quorum && etcd().leader != ''
        met: {en: etcd has a leader, zh-Hant: etcd 有 leader, zh-Hans: etcd 有 leader}
        unmet:
          en: etcd has no leader.
          zh-Hant: etcd 沒有 leader。
          zh-Hans: etcd 没有 leader。
      - expr: get('Deployment', 'default', 'web').spec.replicas == 3
        met: {en: web asks for 3, zh-Hant: web 要求 3 個副本, zh-Hans: web 要求 3 个副本}
        unmet:
          en: "`web` does not ask for 3 replicas."
          zh-Hant: "`web` 要求的副本數不是 3。"
          zh-Hans: "`web` 要求的副本数不是 3。"
      - expr: get('Deployment', 'default', 'web').readyReplicas == 3
        unmet:
          en: "`web` does not have 3 ready Pods yet."
          zh-Hant: "`web` 還沒有 3 個就緒的 Pod。"
          zh-Hans: "`web` 还没有 3 个就绪的 Pod。"
      always: etcd().up < 3 || pods('default', 'app=web').filter(p, !p.deleting).size() < 3
      broken:
        en: "`web` grew while all three control-plane nodes were running, which proves nothing. Rewind, and power off first."
        zh-Hant: "`web` 是在三台控制平面節點都正常時擴充的，這證明不了什麼。請倒轉，先關閉電源。"
        zh-Hans: "`web` 是在三台控制平面节点都正常时扩容的，这证明不了什么。请倒回，先关闭电源。"
    hints:
    - en: The fault menu can power off control-plane nodes, like any other machine.
      zh-Hant: 故障選單專門弄壞東西；控制平面節點也是機器。
      zh-Hans: 故障菜单专门弄坏东西；控制平面节点也是机器。
    - en: A refused command was sent to the dead control-plane node. The load balancer notices within seconds, so try again.
      zh-Hant: 指令如果被拒絕，是它正好送到死掉的控制平面節點；負載平衡器幾秒內就會發現。再試一次。
      zh-Hans: 命令如果被拒绝，是它正好送到死掉的控制平面节点；负载均衡器几秒内就会发现。再试一次。
    - en: "`esc x`, power off master-1, enter; then `kubectl scale deployment web --replicas=3`"
      zh-Hant: 按 `esc x`，選 master-1 的關閉電源，enter；然後 `kubectl scale deployment web --replicas=3`
      zh-Hans: 按 `esc x`，选 master-1 的关闭电源，enter；然后 `kubectl scale deployment web --replicas=3`
  - say:
      en: |
        Two of three still make a quorum. Now power off **master-2** as well, and try to change something:

            kubectl scale deployment web --replicas=5

        Read the error. (If it says *refused*, you reached a dead control-plane node. Try again and wait for the last one to answer.) Watch
        the client **shop** in the picture for 30 seconds.
      zh-Hant: |
        三台裡的兩台仍然有共識。現在把 **master-2** 也關掉，試著改點什麼：

            kubectl scale deployment web --replicas=5

        讀讀回來的訊息（如果是 *refused*，那是送到死掉的控制平面節點：再試一次，等最後一台怎麼回答），看看圖上的用戶端 **shop**。給它半分鐘。
      zh-Hans: |
        三台里的两台仍然有共识。现在把 **master-2** 也关掉，试着改点什么：

            kubectl scale deployment web --replicas=5

        读读回来的消息（如果是 *refused*，那是送到死掉的控制平面节点：再试一次，等最后一台怎么回答），看看图上的客户端 **shop**。给它半分钟。
    predict:
      ask: {en: "What will the customer notice?", zh-Hant: "顧客會察覺到什麼？", zh-Hans: "顾客会察觉到什么？"}
      options:
      - {en: "Nothing, the Pods keep answering", zh-Hant: "什麼都沒有，Pod 繼續回應", zh-Hans: "什么都没有，Pod 继续响应"}
      - {en: "Every request fails, the cluster is down", zh-Hant: "每個請求都失敗，叢集掛了", zh-Hans: "每个请求都失败，集群挂了"}
      - {en: "Requests get slower", zh-Hant: "請求變慢", zh-Hans: "请求变慢"}
      answer: 0
      because:
        en: Containers run on the workers, and kube-proxy keeps its rules. Customer requests never pass through a control-plane node.
        zh-Hant: 容器在 worker 上跑，kube-proxy 也留著手上的規則。顧客的請求從來不經過控制平面節點。
        zh-Hans: 容器在 worker 上跑，kube-proxy 也留着手上的规则。顾客的请求从来不经过控制平面节点。
    goal:
      title:
        en: quorum is lost, and shop loses nothing for 20 s
        zh-Hant: 失去多數，而 shop 20 秒內什麼都沒掉
        zh-Hans: 失去多数，而 shop 20 秒内什么都没丢
      parts:
      - expr: etcd().up < 2 && !etcd().quorum
        met: {en: quorum is lost, zh-Hant: 已失去多數, zh-Hans: 已失去多数}
        unmet:
          en: A majority of the control-plane nodes is still running.
          zh-Hant: 多數的控制平面節點還在執行。
          zh-Hans: 多数的控制平面节点还在运行。
      - expr: etcd().up == 1
        met: {en: one still runs, zh-Hant: 一台仍在運作, zh-Hans: 一台仍在运行}
        unmet:
          en: "No control-plane node is left. Power one on: this step needs exactly one."
          zh-Hant: 控制平面節點全都關了。請開啟其中一台：這一步需要剛好一台。
          zh-Hans: 控制平面节点全都关了。请打开其中一台：这一步需要刚好一台。
      - expr: load('shop').totalSince(10) > 50 && load('shop').lostSince(10) == 0
        met: {en: shop loses nothing, zh-Hant: shop 沒有掉請求, zh-Hans: shop 没有丢请求}
        unmet:
          en: "`shop` has lost requests in the last 10 seconds."
          zh-Hant: "`shop` 在最近 10 秒內有請求失敗。"
          zh-Hans: "`shop` 在最近 10 秒内有请求失败。"
      hold: 20s
    hints:
    - en: The last control-plane node is running, but it can't commit anything alone.
      zh-Hant: 三台只剩一台。它活著，但不能獨自決定任何事。
      zh-Hans: 三台只剩一台。它活着，但不能独自决定任何事。
    - en: The commands are meant to fail. What matters is that the shop is still served.
      zh-Hant: 讓指令失敗沒關係；重點是這段時間顧客能正常使用。
      zh-Hans: 让命令失败没关系；重点是这段时间顾客能正常使用。
    - en: "`esc x`, power off master-2, enter; then wait 30 seconds."
      zh-Hant: 按 `esc x`，選 master-2 的關閉電源，enter；然後等半分鐘。
      zh-Hans: 按 `esc x`，选 master-2 的关闭电源，enter；然后等半分钟。
  - say:
      en: |
        Power off **master-3** too. Now there is no control plane at all. Wait ten seconds and look at the Pods in the picture.
      zh-Hant: |
        把 **master-3** 也關掉。控制平面完全沒了。過個十秒，在圖上看看 Pod。
      zh-Hans: |
        把 **master-3** 也关掉。控制平面完全没了。过个十秒，在图上看看 Pod。
    goal:
      title:
        en: no control-plane node is left, and shop is still served
        zh-Hant: 一台控制平面節點都不剩，shop 的請求仍正常
        zh-Hans: 一台控制平面节点都不剩，shop 的请求仍正常
      parts:
      - expr: etcd().up == 0
        met: {en: all three are down, zh-Hant: 三台都已停機, zh-Hans: 三台都已停机}
        unmet:
          en: A control-plane node is still running.
          zh-Hant: 還有控制平面節點在執行。
          zh-Hans: 还有控制平面节点在运行。
      - expr: load('shop').totalSince(10) > 50 && load('shop').lostSince(10) == 0
        met: {en: shop loses nothing, zh-Hant: shop 沒有掉請求, zh-Hans: shop 没有丢请求}
        unmet:
          en: "`shop` has lost requests in the last 10 seconds."
          zh-Hant: "`shop` 在最近 10 秒內有請求失敗。"
          zh-Hans: "`shop` 在最近 10 秒内有请求失败。"
      hold: 10s
    hints:
    - en: Everything that matters to the customer runs on the workers.
      zh-Hant: 對顧客重要的東西都在 worker 上。
      zh-Hans: 对顾客重要的东西都在 worker 上。
    - en: Power off the third control-plane node like the others.
      zh-Hant: 第三台跟前兩台一樣可以關掉。
      zh-Hans: 第三台跟前两台一样可以关掉。
    - en: "`esc x`, power off master-3, enter; then wait."
      zh-Hant: 按 `esc x`，選 master-3 的關閉電源，enter；然後等。
      zh-Hans: 按 `esc x`，选 master-3 的关闭电源，enter；然后等。
  - say:
      en: |
        As long as nothing goes wrong, nobody notices. But lost Pods aren't replaced, and nobody can deploy.

        **Your task:** bring back as many control-plane nodes as you need (`esc x`, **power on**), and scale `web` to 4. A new Pod shows that the control plane works again.
      zh-Hant: |
        只要不出事，就沒有人察覺。但現在死掉的 Pod 不會有人補，也沒有人能部署。

        **任務**：把需要的控制平面節點救回來（`esc x`，**開啟電源**），把 `web` 擴到 4。有新的 Pod 出現，就表示控制平面恢復了。
      zh-Hans: |
        只要不出事，就没有人察觉。但现在死掉的 Pod 不会有人补，也没有人能部署。

        **任务**：把需要的控制平面节点救回来（`esc x`，**开启电源**），把 `web` 扩到 4。有新的 Pod 出现，就表示控制平面恢复了。
    goal:
      title:
        en: a leader is elected, and web was scaled to 4
        zh-Hant: 選出 leader，web 擴到 4
        zh-Hans: 选出 leader，web 扩到 4
      parts:
      - expr: etcd().quorum && etcd().leader != ''
        met: {en: etcd has a leader, zh-Hant: etcd 有 leader, zh-Hans: etcd 有 leader}
        unmet:
          en: etcd has no leader.
          zh-Hant: etcd 沒有 leader。
          zh-Hans: etcd 没有 leader。
      - expr: get('Deployment', 'default', 'web').spec.replicas == 4
        met: {en: web asks for 4, zh-Hant: web 要求 4 個副本, zh-Hans: web 要求 4 个副本}
        unmet:
          en: "`web` does not ask for 4 replicas."
          zh-Hant: "`web` 要求的副本數不是 4。"
          zh-Hans: "`web` 要求的副本数不是 4。"
      - expr: get('Deployment', 'default', 'web').readyReplicas == 4
        met: {en: 4 Pods are ready, zh-Hant: 4 個 Pod 就緒, zh-Hans: 4 个 Pod 就绪}
        unmet:
          en: "`web` does not have 4 ready Pods yet."
          zh-Hant: "`web` 還沒有 4 個就緒的 Pod。"
          zh-Hans: "`web` 还没有 4 个就绪的 Pod。"
      - expr: pods('default', 'app=web').exists(p, p.ready && p.created >= step_began())
        unmet:
          en: All four Pods are from before the outage. Delete one, to see it replaced.
          zh-Hant: 四個 Pod 都是停擺之前建立的。刪掉一個，看看它會不會被補上。
          zh-Hans: 四个 Pod 都是停摆之前创建的。删掉一个，看看它会不会被补上。
    hints:
    - {en: "One control-plane node isn't enough. Why not?", zh-Hant: "只有一台不夠。為什麼？", zh-Hans: "只有一台不够。为什么？"}
    - when: etcd().up == 1
      say:
        en: One of three isn't a majority, so it can't win an election. Bring back one more.
        zh-Hant: 三台裡的一台不是多數；選不出 leader。再救一台。
        zh-Hans: 三台里的一台不是多数；选不出 leader。再救一台。
      otherwise:
        en: Two of three are a majority. Their disks still hold every committed write.
        zh-Hant: 三台裡的兩台就是多數。它們的磁碟上還有每一筆確認過的資料。
        zh-Hans: 三台里的两台就是多数。它们的磁盘上还有每一笔确认过的数据。
    - en: "`esc x`, power on master-1; `esc x`, power on master-2; wait a bit, then `kubectl scale deployment web --replicas=4`"
      zh-Hant: 按 `esc x` 開啟 master-1 的電源，再開 master-2 的；等幾秒，再 `kubectl scale deployment web --replicas=4`
      zh-Hans: 按 `esc x` 开启 master-1 的电源，再开 master-2 的；等几秒，再 `kubectl scale deployment web --replicas=4`
  solutions:
  - name: down-and-up
    run:
    - fault NodeDown master-1
    - wait 15s
    - kubectl scale deployment web --replicas=3
    - wait-goal 60s
    - fault NodeDown master-2
    - wait-goal 90s
    - fault NodeDown master-3
    - wait-goal 60s
    - fault NodeUp master-1
    - fault NodeUp master-2
    - wait 30s
    - kubectl scale deployment web --replicas=4
  wrong:
  - name: restart-the-workers
    run:
    - fault NodeDown master-1
    - wait 10s
    - fault NodeDown node-2
    - fault NodeDown node-3
    - wait 20s
    detect: components('kubelet').exists(c, !c.up)
    because:
      en: The workers were healthy and serving customers. Switching them off turns a control plane problem into a real outage.
      zh-Hant: worker 本來好好的，服務顧客的就是它們。把它們關掉，才真的把控制平面的問題變成停機。
      zh-Hans: worker 本来好好的，服务顾客的就是它们。把它们关掉，才真的把控制平面的问题变成停机。
  debrief:
    en: |
      **The control plane decides, the workers serve.** Without it there is no scheduling, self-healing or rollout. But running
      Pods keep running.

      etcd needs a majority: 3 members tolerate 1 failure, and 5 tolerate 2. An even number is no better than the odd number below
      it. Without a quorum, writes hang and then fail with `etcdserver: request timed out`.

      Look again: rewind and follow the terms and votes in the **etcd view** (`esc :etcd`). The picture shows when another scheduler took
      over.
    zh-Hant: |
      **控制平面做決定，worker 做服務**。沒有控制平面，什麼都不會變：不排程、不修復、不上線。正在跑的會繼續跑。

      etcd 需要多數：3 個成員容得下死 1 個，5 個容得下死 2 個。偶數並不會比少一個的奇數更耐用。失去多數之後，寫入會先等待，
      然後以 `etcdserver: request timed out` 失敗。

      再看一次：一邊倒轉，一邊在 **etcd 畫面**（`esc :etcd`）看任期（term）和投票；在圖上看另一個 scheduler 什麼時候接手。
    zh-Hans: |
      **控制平面做决定，worker 做服务**。没有控制平面，什么都不会变：不调度、不修复、不上线。正在跑的会继续跑。

      etcd 需要多数：3 个成员容得下死 1 个，5 个容得下死 2 个。偶数并不会比少一个的奇数更耐用。失去多数之后，写入会先等待，
      然后以 `etcdserver: request timed out` 失败。

      再看一次：一边倒回，一边在 **etcd 画面**（`esc :etcd`）看任期（term）和投票；在图上看另一个 scheduler 什么时候接手。
