apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: everything-unknown
  labels: {track: datacenter, level: "4", order: "994"}
spec:
  title:
    en: Everything is Unknown
    zh-Hant: 全部都是 Unknown
    zh-Hans: 全部都是 Unknown
  summary:
    en: Every node in the hall stops reporting, but no user complains. What you leave alone matters most.
    zh-Hant: 機房裡所有節點都不再回報，卻沒有使用者抱怨。這時最重要的是不要亂動。
    zh-Hans: 机房里所有节点都不再上报，却没有用户抱怨。这时最重要的是不要乱动。
  minutes: 12
  maps: [CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: true
    etcdQuota: 8Gi
    nodes: []
    hall: {ageing: 0}
  settle: 8s
  fastStart: true
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec: {selector: {app: shop}, ports: [{port: 80, targetPort: 8080}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 30
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - {name: shop, image: "podlab/web:1", resources: {requests: {cpu: "1"}}}
  load:
  - {name: customers, target: "http://shop", rate: 1, node: r1-1}
  timeline:
  - {at: 1s, run: [dcim power off uplink]}
  small:
    say:
      en: In this small hall, six servers stand in for the 5,000.
      zh-Hant: 在這個小機房裡，六台伺服器代表那 5,000 台。
      zh-Hans: 在这个小机房里，六台服务器代表那 5,000 台。
    set:
      /fastStart: false
      /cluster/hall: {rows: 1, racksPerRow: 3, serversPerRack: 2, ageing: 0}
      /manifests/1/spec/replicas: 3
      /steps/1/goal/always: nodes().size() == 7 && pods('default', 'app=shop').all(p, p.restarts == 0 && !p.deleting)
      /wrong/0/detect: nodes().size() < 7
  steps:
  - say:
      en: |
        The hall has 5,000 servers. The control plane and its node, `master-1`, are in another room. Customers
        reach the hall by a separate line.

        The hall's heartbeats are about to stop. Speed up time (`esc +`), and compare the nodes with the customers' requests
        in the view Requests. `esc tab` leads to the view Hall.

            kubectl get nodes | grep -c NotReady
      zh-Hant: |
        機房有 5,000 台伺服器。控制平面和它的節點 `master-1` 在另一個房間，顧客則從另一條線路連進機房。

        機房的心跳馬上就會停止。加快時間（`esc +`），比較節點的狀態和「請求」畫面裡顧客的請求。按 `esc tab` 可以切到「機房」畫面。

            kubectl get nodes | grep -c NotReady
      zh-Hans: |
        机房有 5,000 台服务器。控制平面和它的节点 `master-1` 在另一个房间，顾客则从另一条线路连进机房。

        机房的心跳马上就会停止。加快时间（`esc +`），比较节点的状态和“请求”画面里顾客的请求。按 `esc tab` 可以切到“机房”画面。

            kubectl get nodes | grep -c NotReady
    picture: {view: requests}
    predict:
      ask:
        en: A node's Ready condition is Unknown. What does that say about its Pods?
        zh-Hant: 節點的 Ready 狀態是 Unknown，這代表它的 Pod 怎麼了？
        zh-Hans: 节点的 Ready 状态是 Unknown，这代表它的 Pod 怎么了？
      options:
      - en: They have stopped
        zh-Hant: 已經停止
        zh-Hans: 已经停止
      - en: "Nothing: they may still be serving"
        zh-Hant: 無法判斷，可能還在服務
        zh-Hans: 无法判断，可能还在服务
      answer: 1
      because:
        en: >-
          Unknown, which kubectl lists as NotReady, only means that no heartbeat arrives. Containers keep running, and
          kube-proxy keeps its last rules.
        zh-Hant: Unknown（kubectl 顯示為 NotReady）只表示收不到心跳。容器會繼續跑，kube-proxy 也會保留最後的規則。
        zh-Hans: Unknown（kubectl 显示为 NotReady）只表示收不到心跳。容器会继续跑，kube-proxy 也会保留最后的规则。
    goal:
      title:
        en: The whole hall is NotReady, and shop still answers
        zh-Hant: 整個機房 NotReady，shop 仍在回應
        zh-Hans: 整个机房 NotReady，shop 仍在响应
      parts:
      - expr: >-
          'uplink' in hall().off || 'uplink' in hall().failed
        unmet:
          en: The hall's heartbeats get through. If you restored its link, cut it again.
          zh-Hant: 機房的心跳仍然送得到。如果你恢復了連線，請再切斷。
          zh-Hans: 机房的心跳仍然送得到。如果你恢复了连接，请再切断。
        met: {en: heartbeats do not arrive, zh-Hant: 心跳送不到, zh-Hans: 心跳送不到}
      - expr: nodes('hall/rack').all(n, !n.ready)
        unmet:
          en: Some nodes of the hall still count as Ready. It takes about a minute.
          zh-Hant: 機房仍有節點被視為 Ready。這大約需要一分鐘。
          zh-Hans: 机房仍有节点被视为 Ready。这大约需要一分钟。
        met: {en: the hall is NotReady, zh-Hant: 整個機房 NotReady, zh-Hans: 整个机房 NotReady}
      - expr: load('customers').lostSince(5) == 0
        unmet:
          en: Customers are losing requests.
          zh-Hant: 顧客的請求正在失敗。
          zh-Hans: 顾客的请求正在失败。
        met: {en: customers are served, zh-Hant: 顧客仍有回應, zh-Hans: 顾客仍有响应}
      hold: 6s
    hints:
    - en: Just watch for now.
      zh-Hant: 現在先觀察就好。
      zh-Hans: 现在先观察就好。
    - en: It takes about a minute; `esc +` speeds up time.
      zh-Hant: 大約要一分鐘，`esc +` 可以加速。
      zh-Hans: 大约要一分钟，`esc +` 可以加速。
    - en: "If you have already restored the link, cut it again: `dcim power off uplink`"
      zh-Hant: 如果你已經恢復連線，請再切斷一次：`dcim power off uplink`
      zh-Hans: 如果你已经恢复连接，请再切断一次：`dcim power off uplink`
  - say:
      en: |
        A colleague wants to delete the nodes or power-cycle the hall. First ask a source that doesn't depend on heartbeats:

            dcim status

        **Your task:** make every node Ready again, without restarting or replacing a single Pod.
      zh-Hant: |
        同事想刪掉這些節點，或是把整個機房斷電重開。先查一個不依賴心跳的來源：

            dcim status

        **任務**：讓所有節點恢復 Ready，而且不重啟、不替換任何一個 Pod。
      zh-Hans: |
        同事想删掉这些节点，或是把整个机房断电重开。先查一个不依赖心跳的来源：

            dcim status

        **任务**：让所有节点恢复 Ready，而且不重启、不替换任何一个 Pod。
    predict:
      ask:
        en: All nodes but one are NotReady. When will their Pods be evicted?
        zh-Hant: 除了一個節點，其他都是 NotReady。它們的 Pod 什麼時候會被驅逐？
        zh-Hans: 除了一个节点，其他都是 NotReady。它们的 Pod 什么时候会被驱逐？
      options:
      - en: After five minutes, as usual
        zh-Hant: 和平常一樣，五分鐘後
        zh-Hans: 和平常一样，五分钟后
      - en: Kubernetes holds the evictions back
        zh-Hant: Kubernetes 會暫緩驅逐
        zh-Hans: Kubernetes 会暂缓驱逐
      answer: 1
      because:
        en: >-
          When at least 55% of a zone is unhealthy, the node controller brakes. It adds one NoExecute taint every 100
          seconds, so 5,000 take almost six days. In a zone of up to 50 nodes it adds none.
        zh-Hant: 一個 zone 有 55% 以上不健康時，節點控制器就會煞車：每 100 秒才加一個 NoExecute taint，5,000 個要將近六天。zone 不超過 50 個節點時則完全不加。
        zh-Hans: 一个 zone 有 55% 以上不健康时，节点控制器就会刹车：每 100 秒才加一个 NoExecute 污点，5,000 个要将近六天。zone 不超过 50 个节点时则完全不加。
    goal:
      title:
        en: All nodes and shop's Pods are ready again
        zh-Hant: 所有節點和 shop 的 Pod 都恢復就緒
        zh-Hans: 所有节点和 shop 的 Pod 都恢复就绪
      parts:
      - expr: nodes().all(n, n.ready)
        unmet:
          en: Not all nodes are Ready. The kubelets try again at different times, for up to a minute.
          zh-Hant: 還不是所有節點都 Ready。各個 kubelet 重試的時間不同，最多要一分鐘。
          zh-Hans: 还不是所有节点都 Ready。各个 kubelet 重试的时间不同，最多要一分钟。
        met: {en: all nodes are Ready, zh-Hant: 所有節點都 Ready, zh-Hans: 所有节点都 Ready}
      - expr: pods('default', 'app=shop').all(p, p.ready)
        unmet:
          en: The Pods of `shop` are not all ready yet.
          zh-Hant: "`shop` 的 Pod 還沒有全部就緒。"
          zh-Hans: "`shop` 的 Pod 还没有全部就绪。"
      always: nodes().size() == 5001 && pods('default', 'app=shop').all(p, p.restarts == 0 && !p.deleting)
      broken:
        en: A node was deleted, or a Pod of `shop` was restarted or replaced. Rewind to before that.
        zh-Hant: 有節點被刪除，或是 `shop` 的 Pod 被重新啟動或替換了。請倒轉到那之前。
        zh-Hans: 有节点被删除，或是 `shop` 的 Pod 被重启或替换了。请倒回到那之前。
    hints:
    - en: Nothing in Kubernetes needs fixing.
      zh-Hant: Kubernetes 裡沒有任何東西需要修。
      zh-Hans: Kubernetes 里没有任何东西需要修。
    - en: Someone switched off the link between the hall and the control plane.
      zh-Hant: 有人關掉了機房和控制平面之間的連線。
      zh-Hans: 有人关掉了机房和控制平面之间的连接。
    - en: "Type: `dcim power on uplink`"
      zh-Hant: 輸入：`dcim power on uplink`
      zh-Hans: 输入：`dcim power on uplink`
  - say:
      en: |
        So far, all nodes have been in one zone. **Your task:** make the hall a zone of its own, repeat the outage as a
        drill, and watch the view Hall for about 80 seconds (`esc +` speeds up time).

            kubectl label nodes -l hall/rack topology.kubernetes.io/zone=hall | tail -1
            dcim power off uplink
      zh-Hant: |
        到目前為止，所有節點都在同一個 zone。**任務**：把機房設成獨立的 zone，再演練一次同樣的故障，並觀察「機房」畫面大約 80 秒（`esc +` 可以加速）。

            kubectl label nodes -l hall/rack topology.kubernetes.io/zone=hall | tail -1
            dcim power off uplink
      zh-Hans: |
        到目前为止，所有节点都在同一个 zone。**任务**：把机房设成独立的 zone，再演练一次同样的故障，并观察“机房”画面大约 80 秒（`esc +` 可以加速）。

            kubectl label nodes -l hall/rack topology.kubernetes.io/zone=hall | tail -1
            dcim power off uplink
    predict:
      ask:
        en: One zone is completely silent, and another is healthy. What happens?
        zh-Hant: 一個 zone 完全失聯，另一個 zone 正常。會發生什麼事？
        zh-Hans: 一个 zone 完全失联，另一个 zone 正常。会发生什么事？
      options:
      - en: Evictions are held back again
        zh-Hant: 驅逐一樣會暫緩
        zh-Hans: 驱逐一样会暂缓
      - en: Nodes are tainted at the normal rate
        zh-Hant: 節點以正常速率被加上 taint
        zh-Hans: 节点以正常速率被加上污点
      answer: 1
      because:
        en: Kubernetes assumes that the zone is lost and that its Pods should move, even if there is no room for them elsewhere.
        zh-Hant: Kubernetes 會認定這個 zone 已經失效，Pod 應該搬走，即使別的地方根本放不下。
        zh-Hans: Kubernetes 会认定这个 zone 已经失效，Pod 应该搬走，即使别的地方根本放不下。
    goal:
      title:
        en: Three nodes of the hall's zone have a NoExecute taint
        zh-Hant: 機房的 zone 有三個節點被加上 NoExecute taint
        zh-Hans: 机房的 zone 有三个节点被加上 NoExecute 污点
      parts:
      - expr: nodes('hall/rack,topology.kubernetes.io/zone').size() >= 3
        unmet:
          en: The hall's nodes have no zone label.
          zh-Hant: 機房的節點沒有 zone 標籤。
          zh-Hans: 机房的节点没有 zone 标签。
        met: {en: nodes have a zone, zh-Hant: 節點已有 zone, zh-Hans: 节点已有 zone}
      - expr: >-
          !nodes('!hall/rack,topology.kubernetes.io/zone').exists(a, nodes('hall/rack,topology.kubernetes.io/zone').exists(n,
          n.labels['topology.kubernetes.io/zone'] == a.labels['topology.kubernetes.io/zone']))
        unmet:
          en: "`master-1` is in the hall's zone too."
          zh-Hant: "`master-1` 也在機房的 zone 裡。"
          zh-Hans: "`master-1` 也在机房的 zone 里。"
        met: {en: master-1 is outside it, zh-Hant: master-1 不在其中, zh-Hans: master-1 不在其中}
      - expr: nodes('hall/rack').exists(n, !n.ready)
        unmet:
          en: The hall's nodes are still Ready. Without the link, that changes after about 50 seconds.
          zh-Hant: 機房的節點仍是 Ready。連線中斷大約 50 秒後才會改變。
          zh-Hans: 机房的节点仍是 Ready。连接中断大约 50 秒后才会改变。
        met: {en: nodes are NotReady, zh-Hant: 有節點 NotReady, zh-Hans: 有节点 NotReady}
      - expr: >-
          nodes('topology.kubernetes.io/zone').filter(n, has(n.spec.taints) && n.spec.taints.exists(t,
          t.key == 'node.kubernetes.io/unreachable' && t.effect == 'NoExecute')).size() >= 3
        unmet:
          en: Kubernetes has tainted fewer than three nodes so far.
          zh-Hant: Kubernetes 目前加上 taint 的節點還不到三個。
          zh-Hans: Kubernetes 目前加上污点的节点还不到三个。
    hints:
    - en: Label the hall's nodes, but not `master-1`.
      zh-Hant: 只替機房的節點加標籤，不包括 `master-1`。
      zh-Hans: 只替机房的节点加标签，不包括 `master-1`。
    - en: After about 50 seconds, one node is tainted every 10 seconds.
      zh-Hant: 大約 50 秒之後，每 10 秒會有一個節點被加上 taint。
      zh-Hans: 大约 50 秒之后，每 10 秒会有一个节点被加上污点。
    - en: Run both commands above, then press `esc +`.
      zh-Hant: 輸入上面的兩個指令，然後按 `esc +`。
      zh-Hans: 输入上面的两个命令，然后按 `esc +`。
  - say:
      en: |
        Five minutes after each taint, that node's healthy Pods are deleted. Their kubelet stops them as soon as it
        reconnects.

        **Your task:** end the drill.
      zh-Hant: |
        加上 taint 五分鐘後，那個節點上健康的 Pod 就會被刪除；kubelet 一恢復連線，就會把它們停掉。

        **任務**：結束演練。
      zh-Hans: |
        加上污点五分钟后，那个节点上健康的 Pod 就会被删除；kubelet 一恢复连接，就会把它们停掉。

        **任务**：结束演练。
    goal:
      title:
        en: All nodes are Ready
        zh-Hant: 所有節點都是 Ready
        zh-Hans: 所有节点都是 Ready
      expr: nodes().all(n, n.ready)
    hints:
    - en: The repair is the same as before.
      zh-Hant: 修復的方法和剛才一樣。
      zh-Hans: 修复的方法和刚才一样。
    - en: The taints are removed once the heartbeats return.
      zh-Hant: 心跳恢復之後，taint 會自動移除。
      zh-Hans: 心跳恢复之后，污点会自动移除。
    - en: "Type: `dcim power on uplink`"
      zh-Hant: 輸入：`dcim power on uplink`
      zh-Hans: 输入：`dcim power on uplink`
  solutions:
  - name: restore-the-link
    run:
    - answer 2
    - wait-goal 2m
    - answer 2
    - dcim power on uplink
    - wait-goal 2m
    - answer 2
    - kubectl label nodes -l hall/rack topology.kubernetes.io/zone=hall
    - dcim power off uplink
    - wait-goal 2m
    - dcim power on uplink
  wrong:
  - name: delete-the-nodes
    run:
    - answer 2
    - wait-goal 2m
    - kubectl delete nodes -l hall/rack=1
    detect: nodes().size() < 5001
    because:
      en: >-
        Those nodes were serving customers. Their Pods are now deleted, and will be stopped when the link returns. Rewind
        with `esc {`, then `r`.
      zh-Hant: 那些節點還在服務顧客。現在它們的 Pod 會被刪除，連線一恢復就會被停掉。先按 `esc {`，再按 `r` 倒轉。
      zh-Hans: 那些节点还在服务顾客。现在它们的 Pod 会被删除，连接一恢复就会被停掉。先按 `esc {`，再按 `r` 倒回。
  - name: power-cycle
    run:
    - answer 2
    - wait-goal 2m
    - dcim power off pdu-1
    detect: hall().down.size() > 0
    because:
      en: >-
        Now the outage is real. After a reboot, a kubelet can't start its Pods until it reaches the API server. Rewind with
        `esc {`, then `r`.
      zh-Hant: 這下服務真的中斷了。重新開機後，kubelet 連不上 API server 就無法啟動 Pod。先按 `esc {`，再按 `r` 倒轉。
      zh-Hans: 这下服务真的中断了。重启后，kubelet 连不上 API server 就无法启动 Pod。先按 `esc {`，再按 `r` 倒回。
  debrief:
    en: |
      **When everything fails at once, suspect the connection.** Check user traffic, restore the link, and delete nothing.

      | NotReady nodes | NoExecute taints |
      |---|---|
      | under 55% of a zone | one every 10 s |
      | 55% or more of a zone | one every 100 s; none in a zone of up to 50 nodes |
      | a whole zone | one every 10 s |
      | all zones completely | none |

      podlab's node controller marks 5,000 nodes at once. A real one limits its own requests, and needs minutes.
    zh-Hant: |
      **所有東西同時故障時，先懷疑連線**。確認使用者的流量，恢復連線，什麼都不要刪。

      | NotReady 的節點 | NoExecute taint |
      |---|---|
      | 不到 zone 的 55% | 每 10 秒一個 |
      | zone 的 55% 以上 | 每 100 秒一個；50 個節點以下則不加 |
      | 整個 zone | 每 10 秒一個 |
      | 所有 zone 的全部節點 | 不加 |

      podlab 的節點控制器會一口氣標記 5,000 個節點。真正的控制器會限制自己的請求速率，需要好幾分鐘。
    zh-Hans: |
      **所有东西同时故障时，先怀疑连接**。确认用户的流量，恢复连接，什么都不要删。

      | NotReady 的节点 | NoExecute 污点 |
      |---|---|
      | 不到 zone 的 55% | 每 10 秒一个 |
      | zone 的 55% 以上 | 每 100 秒一个；50 个节点以下则不加 |
      | 整个 zone | 每 10 秒一个 |
      | 所有 zone 的全部节点 | 不加 |

      podlab 的节点控制器会一口气标记 5,000 个节点。真正的控制器会限制自己的请求速率，需要好几分钟。
