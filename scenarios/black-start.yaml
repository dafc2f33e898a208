apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: black-start
  labels: {track: datacenter, level: "5", order: "996"}
spec:
  title:
    en: Black start
    zh-Hant: 全黑啟動
    zh-Hans: 黑启动
  summary:
    en: The power is back after a blackout, but nothing starts. Work out what depends on what.
    zh-Hant: 大停電之後電力恢復了，卻什麼都起不來。找出誰依賴誰。
    zh-Hans: 大停电之后电力恢复了，却什么都起不来。找出谁依赖谁。
  minutes: 15
  maps: [CKA/troubleshooting]
  cluster:
    controlPlaneNodes: false
    etcdQuota: 8Gi
    nodes: []
    addons: [flow-control]
    hall:
      racksPerRow: 20
      serversPerRack: 25
      racksPerPdu: 20
      rowsPerCoolingZone: 1
      controlPlaneRacks: [23]
      ageing: 0
      registry: {host: registry.hall.example, namespace: registry}
  settle: 12s
  fastStart: true
  images:
  - name: registry.hall.example/registry
    about: Stands in for the hall's image registry.
    tags: ["3"]
    size: 9000000
    entrypoint: [/registry]
    programs: [{path: /registry, signals: {TERM: {exit: 0, after: 5ms}}}]
  - name: mirror.example/registry
    about: A copy of the registry's image outside the hall.
    tags: ["3"]
    size: 9000000
    entrypoint: [/registry]
    programs: [{path: /registry, signals: {TERM: {exit: 0, after: 5ms}}}]
  - name: registry.hall.example/shop
    about: Stands in for the hall's applications.
    tags: [latest]
    size: 9000000
    entrypoint: [/shop]
    programs: [{path: /shop, signals: {TERM: {exit: 0, after: 5ms}}}]
  manifests:
  - {apiVersion: v1, kind: Namespace, metadata: {name: registry}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: registry, namespace: registry}
    spec:
      replicas: 1
      selector: {matchLabels: {app: registry}}
      template:
        metadata: {labels: {app: registry}}
        spec:
          nodeSelector: {kubernetes.io/hostname: r1-1}
          containers:
          - {name: registry, image: "registry.hall.example/registry:3", imagePullPolicy: Always}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 100
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - {name: shop, image: "registry.hall.example/shop:latest", resources: {requests: {cpu: "3"}}}
  timeline:
  - {at: 0s, fault: {kind: EquipmentDown, unit: feed-a}}
  - {at: 0s, fault: {kind: EquipmentDown, unit: feed-b}}
  - {at: 1s, fault: {kind: EquipmentUp, unit: feed-a}}
  - {at: 1s, fault: {kind: EquipmentUp, unit: feed-b}}
  small:
    say:
      en: In this small hall, each of the ten rows has one server, too few to swamp the API server.
      zh-Hant: 在這個小機房裡，十排各只有一台伺服器，不足以淹沒 API server。
      zh-Hans: 在这个小机房里，十排各只有一台服务器，不足以淹没 API server。
    set:
      /fastStart: false
      /cluster/hall/racksPerRow: 1
      /cluster/hall/serversPerRack: 1
      /cluster/hall/racksPerPdu: 1
      /cluster/hall/controlPlaneRacks: [2]
      /manifests/2/spec/replicas: 4
      /steps/2/goal/parts/2/expr: pods('default', 'app=shop').filter(p, p.ready && !p.deleting).size() >= 4
  steps:
  - say:
      en: |
        Both power feeds failed. They are back, but the PDUs and the cooling have to be started by hand, and kubectl gets no
        answer. The nodes still count as Ready, because nothing is running that could update them.

            dcim status
            dcim racks | less

        **Your task:** use `dcim power on` to start the row with the control plane, including its cooling.
      zh-Hant: |
        兩路供電同時中斷。現在電來了，但 PDU 和冷卻系統都要手動啟動，kubectl 也得不到回應。節點仍然顯示 Ready，因為沒有任何元件能更新它們。

            dcim status
            dcim racks | less

        **任務**：用 `dcim power on` 啟動控制平面所在的那一排，包括它的冷卻系統。
      zh-Hans: |
        两路供电同时中断。现在电来了，但 PDU 和冷却系统都要手动启动，kubectl 也得不到响应。节点仍然显示 Ready，因为没有任何组件能更新它们。

            dcim status
            dcim racks | less

        **任务**：用 `dcim power on` 启动控制平面所在的那一排，包括它的冷却系统。
    predict:
      ask:
        en: How long does a busy rack run without cooling?
        zh-Hant: 沒有冷卻，忙碌的機櫃能撐多久？
        zh-Hans: 没有冷却，忙碌的机柜能撑多久？
      options:
      - en: A few minutes
        zh-Hant: 幾分鐘
        zh-Hans: 几分钟
      - en: A few hours
        zh-Hant: 幾小時
        zh-Hans: 几小时
      answer: 0
      because:
        en: All its power becomes heat. Here, servers throttle at 35 °C and shut down at 45 °C, so the cooling comes first.
        zh-Hant: 它用的電全都會變成熱。這裡的伺服器 35 度降頻、45 度關機，所以要先開冷卻。
        zh-Hans: 它用的电全都会变成热。这里的服务器 35 度降频、45 度关机，所以要先开冷却。
    goal:
      title:
        en: The control plane is running and cooled
        zh-Hant: 控制平面已啟動，也有冷卻
        zh-Hans: 控制平面已启动，也有冷却
      parts:
      - expr: since_arrival() >= 2 && racks().exists(r, r.pdu == 2 && r.powered)
        unmet:
          en: The rack of master-1 has no power.
          zh-Hant: master-1 所在的機櫃沒有電。
          zh-Hans: master-1 所在的机柜没有电。
        met: {en: its rack has power, zh-Hant: 它的機櫃有電, zh-Hans: 它的机柜有电}
      - expr: racks().exists(r, r.pdu == 2 && r.cooled)
        unmet:
          en: The rack of master-1 is not cooled.
          zh-Hant: master-1 所在的機櫃沒有冷卻。
          zh-Hans: master-1 所在的机柜没有冷却。
        met: {en: its rack is cooled, zh-Hant: 它的機櫃有冷卻, zh-Hans: 它的机柜有冷却}
      - expr: leader('kube-controller-manager') != ''
        unmet:
          en: The control plane is still starting.
          zh-Hant: 控制平面還在啟動。
          zh-Hans: 控制平面还在启动。
    hints:
    - en: "`dcim status` names the rack of master-1."
      zh-Hant: "`dcim status` 會顯示 master-1 在哪個機櫃。"
      zh-Hans: "`dcim status` 会显示 master-1 在哪个机柜。"
    - en: "`dcim racks` shows that rack's PDU and cooling zone."
      zh-Hant: "`dcim racks` 會顯示那個機櫃的 PDU 和冷卻區。"
      zh-Hans: "`dcim racks` 会显示那个机柜的 PDU 和冷却区。"
    - en: "Type: `dcim power on cooling-2 pdu-2`"
      zh-Hant: 輸入：`dcim power on cooling-2 pdu-2`
      zh-Hans: 输入：`dcim power on cooling-2 pdu-2`
  - say:
      en: |
        The API answers again, so kubelets that boot now can find out which Pods to run. Each of them lists its Pods and
        the Services, reports its status and writes Events, all in its first second. `esc :flows` shows how many requests the
        API server has rejected so far.

        **Your task:** start the other nine rows, at once or one by one.
      zh-Hant: |
        API 又有回應了，現在開機的 kubelet 可以查到自己該跑哪些 Pod。每個 kubelet 都會在第一秒內列出自己的 Pod 和 Service、回報狀態、寫入事件。`esc :flows` 會顯示 API server 到目前為止拒絕了多少請求。

        **任務**：啟動其餘九排，一次全開或一排一排開都可以。
      zh-Hans: |
        API 又有响应了，现在开机的 kubelet 可以查到自己该跑哪些 Pod。每个 kubelet 都会在第一秒内列出自己的 Pod 和 Service、上报状态、写入事件。`esc :flows` 会显示 API server 到目前为止拒绝了多少请求。

        **任务**：启动其余九排，一次全开或一排一排开都可以。
    predict:
      ask:
        en: With three control-plane nodes, which placement survives the loss of any PDU?
        zh-Hant: 如果有三個控制平面節點，怎麼放才能承受任何一台 PDU 故障？
        zh-Hans: 如果有三个控制平面节点，怎么放才能承受任何一台 PDU 故障？
      options:
      - en: Three different racks
        zh-Hant: 三個不同的機櫃
        zh-Hans: 三个不同的机柜
      - en: Two on one PDU, one on another
        zh-Hant: 兩個接同一台 PDU，一個接另一台
        zh-Hans: 两个接同一台 PDU，一个接另一台
      - en: Three different PDUs
        zh-Hant: 三台不同的 PDU
        zh-Hans: 三台不同的 PDU
      answer: 2
      because:
        en: etcd needs two of its three members, so no two may share a PDU. Different racks often do.
        zh-Hant: etcd 需要三個成員中的兩個，所以任何兩個都不能共用 PDU，而不同的機櫃常常是共用的。
        zh-Hans: etcd 需要三个成员中的两个，所以任何两个都不能共用 PDU，而不同的机柜常常是共用的。
    goal:
      title:
        en: All servers are running and cooled
        zh-Hant: 所有伺服器都已啟動，也都有冷卻
        zh-Hans: 所有服务器都已启动，也都有冷却
      parts:
      - expr: racks().all(r, r.powered)
        unmet:
          en: A rack still has no power.
          zh-Hant: 仍有機櫃沒有電。
          zh-Hans: 仍有机柜没有电。
        met: {en: all racks have power, zh-Hant: 所有機櫃都有電, zh-Hans: 所有机柜都有电}
      - expr: racks().all(r, r.cooled)
        unmet:
          en: A rack is not cooled.
          zh-Hant: 仍有機櫃沒有冷卻。
          zh-Hans: 仍有机柜没有冷却。
        met: {en: all racks are cooled, zh-Hant: 所有機櫃都有冷卻, zh-Hans: 所有机柜都有冷却}
      - expr: hall().down.size() == 0 && nodes().all(n, n.ready)
        unmet:
          en: Not every server is running and Ready yet.
          zh-Hant: 還不是每台伺服器都已啟動並且 Ready。
          zh-Hans: 还不是每台服务器都已启动并且 Ready。
        met: {en: all nodes are Ready, zh-Hant: 所有節點都 Ready, zh-Hans: 所有节点都 Ready}
      hold: 5s
    hints:
    - en: "`dcim status` lists what is still switched off."
      zh-Hant: "`dcim status` 會列出還沒開啟的設備。"
      zh-Hans: "`dcim status` 会列出还没打开的设备。"
    - en: Overheated servers start by themselves once they have cooled down.
      zh-Hant: 過熱的伺服器降溫之後會自己啟動。
      zh-Hans: 过热的服务器降温之后会自己启动。
    - en: "Type: `for n in $(seq 10); do dcim power on cooling-$n pdu-$n; done`"
      zh-Hant: 輸入：`for n in $(seq 10); do dcim power on cooling-$n pdu-$n; done`
      zh-Hans: 输入：`for n in $(seq 10); do dcim power on cooling-$n pdu-$n; done`
  - say:
      en: |
        Every node is Ready, but no container starts. All images come from `registry.hall.example`, which runs in this
        cluster.

            kubectl get deployments -A
            kubectl describe pods -n registry

        The disks are intact, and there is an off-site copy of one image, `mirror.example/registry:3`.

        **Your task:** get the registry running, and then `shop` with its own image. A failed Pod waits up to five minutes before it tries
        again; a new Pod tries at once.
      zh-Hant: |
        每個節點都是 Ready，卻沒有任何容器啟動。所有映像檔都來自 `registry.hall.example`，而它就跑在這個叢集裡。

            kubectl get deployments -A
            kubectl describe pods -n registry

        磁碟都沒有損壞，另外在機房外還有一份映像檔：`mirror.example/registry:3`。

        **任務**：先讓 registry 跑起來，然後是 `shop`，它的映像檔不能換。失敗的 Pod 最多要等五分鐘才會重試，新的 Pod 則會立刻嘗試。
      zh-Hans: |
        每个节点都是 Ready，却没有任何容器启动。所有镜像都来自 `registry.hall.example`，而它就跑在这个集群里。

            kubectl get deployments -A
            kubectl describe pods -n registry

        磁盘都没有损坏，另外在机房外还有一份镜像：`mirror.example/registry:3`。

        **任务**：先让 registry 跑起来，然后是 `shop`，它的镜像不能换。失败的 Pod 最多要等五分钟才会重试，新的 Pod 则会立刻尝试。
    picture: {subject: [deployment/registry -n registry, deployment/shop], puzzle: true, view: cluster}
    predict:
      ask:
        en: Thousands of kubelets that boot together swamp the API server. Why do the controllers keep their leases?
        zh-Hant: 幾千個 kubelet 同時開機會淹沒 API server。控制器為什麼還保得住自己的租約？
        zh-Hans: 几千个 kubelet 同时开机会淹没 API server。控制器为什么还保得住自己的租约？
      options:
      - en: They write to etcd directly
        zh-Hant: 它們直接寫入 etcd
        zh-Hans: 它们直接写入 etcd
      - en: Their renewals have a queue of their own
        zh-Hant: 續約的請求有自己的佇列
        zh-Hans: 续约的请求有自己的队列
      answer: 1
      because:
        en: >-
          This is a thundering herd. The API server rejects what overflows the nodes' levels, `system` and `node-high`, with
          429, while `leader-election` keeps its own seats. See `esc :flows`.
        zh-Hant: 這叫做驚群。節點所用的層級 `system` 和 `node-high` 滿了之後，API server 就以 429 拒絕，而 `leader-election` 保有自己的席位。請看 `esc :flows`。
        zh-Hans: 这叫做惊群。节点所用的级别 `system` 和 `node-high` 满了之后，API server 就以 429 拒绝，而 `leader-election` 保有自己的席位。请看 `esc :flows`。
    goal:
      title:
        en: The registry and all shop Pods are ready
        zh-Hant: registry 和所有 shop Pod 都已就緒
        zh-Hans: registry 和所有 shop Pod 都已就绪
      parts:
      - expr: pods('registry').exists(p, p.ready && !p.deleting && p.spec.containers[0].image.contains('/registry:'))
        unmet:
          en: No ready Pod runs the registry.
          zh-Hant: 沒有就緒的 Pod 在執行 registry。
          zh-Hans: 没有就绪的 Pod 在运行 registry。
        met: {en: the registry is ready, zh-Hant: registry 已就緒, zh-Hans: registry 已就绪}
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers[0].image.startsWith('registry.hall.example/shop')
        unmet:
          en: "`shop` no longer uses its own image."
          zh-Hant: "`shop` 用的不再是它自己的映像檔。"
          zh-Hans: "`shop` 用的不再是它自己的镜像。"
        met: {en: shop keeps its image, zh-Hant: shop 用自己的 image, zh-Hans: shop 用自己的镜像}
      - expr: pods('default', 'app=shop').filter(p, p.ready && !p.deleting).size() >= 100
        unmet:
          en: Not all `shop` Pods are ready. Failed Pods wait before they pull again.
          zh-Hant: 還不是所有 `shop` Pod 都已就緒。失敗的 Pod 要等一陣子才會再次拉取。
          zh-Hans: 还不是所有 `shop` Pod 都已就绪。失败的 Pod 要等一阵子才会再次拉取。
        met: {en: shop is ready, zh-Hant: shop 已就緒, zh-Hans: shop 已就绪}
      hold: 3s
    hints:
    - en: Where does the registry's own image come from?
      zh-Hant: registry 自己的映像檔是從哪裡來的？
      zh-Hans: registry 自己的镜像是从哪里来的？
    - en: >-
        Use the mirror, or the copy on the node's disk (`imagePullPolicy: IfNotPresent`).
      zh-Hant: "改用機房外的那一份，或是節點磁碟上的那一份（`imagePullPolicy: IfNotPresent`）。"
      zh-Hans: "改用机房外的那一份，或是节点磁盘上的那一份（`imagePullPolicy: IfNotPresent`）。"
    - en: >-
        Type: `kubectl set image -n registry deployment/registry registry=mirror.example/registry:3`, then `kubectl delete
        pods -l app=shop`
      zh-Hant: 輸入：`kubectl set image -n registry deployment/registry registry=mirror.example/registry:3`，然後 `kubectl delete pods -l app=shop`
      zh-Hans: 输入：`kubectl set image -n registry deployment/registry registry=mirror.example/registry:3`，然后 `kubectl delete pods -l app=shop`
  solutions:
  - name: mirror
    run:
    - answer 1
    - wait 2s
    - dcim power on cooling-2 pdu-2
    - wait-goal 1m
    - answer 3
    - for n in $(seq 10); do dcim power on cooling-$n pdu-$n; done
    - wait-goal 1m
    - answer 2
    - kubectl set image -n registry deployment/registry registry=mirror.example/registry:3
    - wait 8s
    - kubectl delete pods -l app=shop
  - name: image-on-disk
    run:
    - answer 1
    - wait 2s
    - dcim power on cooling-2 pdu-2
    - wait-goal 1m
    - answer 3
    - for n in $(seq 10); do dcim power on cooling-$n pdu-$n; done
    - wait-goal 1m
    - answer 2
    - kubectl patch -n registry deployment registry -p '{"spec":{"template":{"spec":{"containers":[{"name":"registry","imagePullPolicy":"IfNotPresent"}]}}}}'
  wrong:
  - name: no-cooling
    run:
    - answer 1
    - wait 2s
    - dcim power on pdu-2
    - wait 10s
    detect: racks().exists(r, r.powered && !r.cooled && r.celsius >= 26)
    because:
      en: >-
        These servers have no cooling, and the air is heating up. Once their Pods start, they will throttle and then shut
        down.
      zh-Hant: 這些伺服器沒有冷卻，溫度正在上升。等 Pod 啟動之後，它們會先降頻，然後關機。
      zh-Hans: 这些服务器没有冷却，温度正在上升。等 Pod 启动之后，它们会先降频，然后关机。
  - name: restart-the-registry
    run:
    - answer 1
    - wait 2s
    - dcim power on cooling-2 pdu-2
    - wait-goal 1m
    - answer 3
    - for n in $(seq 10); do dcim power on cooling-$n pdu-$n; done
    - wait-goal 1m
    - answer 2
    - kubectl rollout restart -n registry deployment registry
    detect: >-
      has(get('Deployment', 'registry', 'registry').spec.template.metadata.annotations) &&
      !pods('registry').exists(p, p.ready)
    because:
      en: "A restart alone changes nothing: the new Pod also needs its image from the registry that it is meant to start."
      zh-Hant: 光是重啟沒有用：新的 Pod 一樣得向它自己要啟動的 registry 拉取映像檔。
      zh-Hans: 光是重启没有用：新的 Pod 一样得向它自己要启动的 registry 拉取镜像。
  debrief:
    en: |
      **A system that has never been stopped may be unable to start.** In every rolling update, the old registry Pod served
      the new one's image, which hid the circular dependency.

      - Write down the order and rehearse it: cooling, control plane, registry and DNS, applications.
      - Keep whatever the first steps need outside the cluster, including that document.
      - Start a real hall row by row, to keep the herd of kubelets small. podlab doesn't simulate the inrush current, or a registry overloaded by 5,000 pulls.
    zh-Hant: |
      **從來沒停過的系統，可能根本啟動不了**。每次滾動更新時，都是舊的 registry Pod 提供新 Pod 的映像檔，循環依賴因此一直沒被發現。

      - 寫下啟動順序並實際演練：冷卻、控制平面、registry 和 DNS、應用程式。
      - 前幾步需要的東西都要放在叢集之外，包括這份手冊。
      - 真實的機房要一排一排啟動，同時開機的 kubelet 才不會太多。podlab 沒有模擬開機瞬間的大電流，也沒有模擬 5,000 次拉取壓垮 registry 的情況。
    zh-Hans: |
      **从来没停过的系统，可能根本启动不了**。每次滚动更新时，都是旧的 registry Pod 提供新 Pod 的镜像，循环依赖因此一直没被发现。

      - 写下启动顺序并实际演练：冷却、控制平面、registry 和 DNS、应用程序。
      - 前几步需要的东西都要放在集群之外，包括这份手册。
      - 真实的机房要一排一排启动，同时开机的 kubelet 才不会太多。podlab 没有模拟开机瞬间的大电流，也没有模拟 5,000 次拉取压垮 registry 的情况。
