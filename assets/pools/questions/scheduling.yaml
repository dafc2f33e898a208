# Questions on the KCNA's competency "Scheduling". docs/contributing/content.md has their form.

- maps: [KCNA/fundamentals/scheduling]
  review: [pending-cpu]
  ask:
    en: What does the scheduler add up to decide whether a Pod's CPU fits on a node?
    zh-Hant: 排程器加總什麼，來判斷 Pod 需要的 CPU 在節點上放不放得下？
    zh-Hans: 调度器累加什么，来判断 Pod 需要的 CPU 在节点上放不放得下？
  right: {en: The requests of the Pods there, zh-Hant: 節點上各 Pod 的 request, zh-Hans: 节点上各 Pod 的 request}
  wrong:
  - {en: The limits of the Pods there, zh-Hant: 節點上各 Pod 的 limit, zh-Hans: 节点上各 Pod 的 limit}
  - {en: The present usage of the Pods there, zh-Hant: 節點上各 Pod 目前的用量, zh-Hans: 节点上各 Pod 目前的用量}
  - {en: The peak usage of the Pods there, zh-Hant: 節點上各 Pod 的最高用量, zh-Hans: 节点上各 Pod 的最高用量}
  because:
    en: The sum of the requests must stay within the node's allocatable CPU. An idle node can therefore be full.
    zh-Hant: request 的總和不能超過節點可分配的 CPU。所以閒置的節點也可能已經滿了。
    zh-Hans: request 的总和不能超过节点可分配的 CPU。所以空闲的节点也可能已经满了。

- maps: [KCNA/fundamentals/scheduling]
  review: [taints]
  ask:
    en: A Pod tolerates the taint of a GPU node. What follows from that alone?
    zh-Hant: 某個 Pod 容忍 GPU 節點的污點。光憑這一點可以得出什麼？
    zh-Hans: 某个 Pod 容忍 GPU 节点的污点。光凭这一点可以得出什么？
  right: {en: It can run there or on other nodes., zh-Hant: 它能在那裡或其他節點執行。, zh-Hans: 它能在那里或其他节点运行。}
  wrong:
  - {en: It can run only on that node., zh-Hant: 它只能在那個節點上執行。, zh-Hans: 它只能在那个节点上运行。}
  - {en: It is given one of the node's GPUs., zh-Hant: 它會分到該節點的一個 GPU。, zh-Hans: 它会分到该节点的一个 GPU。}
  - {en: It displaces Pods without the toleration., zh-Hant: 它會擠走沒有這個容忍的 Pod。, zh-Hans: 它会挤走没有这个容忍的 Pod。}
  because:
    en: A toleration only permits. To draw a Pod to a node, add a `nodeSelector` or a node affinity.
    zh-Hant: 容忍只是允許。要把 Pod 引到某個節點，還要加上 `nodeSelector` 或節點親和性。
    zh-Hans: 容忍只是允许。要把 Pod 引到某个节点，还要加上 `nodeSelector` 或节点亲和性。

- maps: [KCNA/fundamentals/scheduling]
  review: [taints, worker-dies]
  ask:
    en: Which effect of a taint also evicts the running Pods that do not tolerate it?
    zh-Hant: 污點的哪種效果還會驅逐正在執行、但不容忍它的 Pod？
    zh-Hans: 污点的哪种效果还会驱逐正在运行、但不容忍它的 Pod？
  right: "`NoExecute`"
  wrong:
  - "`NoSchedule`"
  - "`PreferNoSchedule`"
  - "`Unschedulable`"
  because:
    en: "`NoSchedule` and `PreferNoSchedule` concern only new Pods. There is no effect called `Unschedulable`."
    zh-Hant: "`NoSchedule` 和 `PreferNoSchedule` 只影響新的 Pod。沒有叫做 `Unschedulable` 的效果。"
    zh-Hans: "`NoSchedule` 和 `PreferNoSchedule` 只影响新的 Pod。没有叫做 `Unschedulable` 的效果。"

- maps: [KCNA/fundamentals/scheduling]
  review: [eggs]
  ask:
    en: Six replicas should be distributed evenly over three zones. Which field of the Pod asks for that?
    zh-Hant: 六個副本要平均分布在三個可用區。Pod 的哪個欄位可以做到？
    zh-Hans: 六个副本要平均分布在三个可用区。Pod 的哪个字段可以做到？
  right: "`topologySpreadConstraints`"
  wrong:
  - "`nodeSelector`"
  - "`tolerations`"
  - "`priorityClassName`"
  because:
    en: A spread constraint limits by how much the numbers of matching Pods may differ between zones. A `nodeSelector` only narrows the choice of nodes.
    zh-Hant: 分布約束限制各可用區之間符合條件的 Pod 數量最多能差多少。`nodeSelector` 只是縮小可選節點的範圍。
    zh-Hans: 分布约束限制各可用区之间符合条件的 Pod 数量最多能差多少。`nodeSelector` 只是缩小可选节点的范围。

- maps: [KCNA/fundamentals/scheduling]
  review: [message-trace]
  ask:
    en: The scheduler has chosen a node for a Pod. What does it do next?
    zh-Hant: 排程器已經替 Pod 選好節點。它接下來做什麼？
    zh-Hans: 调度器已经为 Pod 选好节点。它接下来做什么？
  right: {en: It writes a binding to the API server., zh-Hant: 向 API server 寫入一個綁定。, zh-Hans: 向 API server 写入一个绑定。}
  wrong:
  - {en: It calls the kubelet of that node., zh-Hant: 呼叫該節點的 kubelet。, zh-Hans: 调用该节点的 kubelet。}
  - {en: It tells the runtime to pull the image., zh-Hant: 要求執行環境拉取映像檔。, zh-Hans: 要求运行时拉取镜像。}
  - {en: It writes the node's name into etcd itself., zh-Hant: 自己把節點名稱寫進 etcd。, zh-Hans: 自己把节点名称写进 etcd。}
  because:
    en: The binding sets the Pod's `spec.nodeName`. The kubelet watches for Pods with its own name, and starts them.
    zh-Hant: 綁定會設定 Pod 的 `spec.nodeName`。kubelet 監看帶有自己名稱的 Pod，並啟動它們。
    zh-Hans: 绑定会设置 Pod 的 `spec.nodeName`。kubelet 监听带有自己名称的 Pod，并启动它们。

- maps: [KCNA/fundamentals/scheduling]
  review: [who-dies-first]
  ask:
    en: A Pod with a high priority fits on no node. What may the scheduler do by default?
    zh-Hant: 一個高優先權的 Pod 在任何節點上都放不下。排程器預設可以怎麼做？
    zh-Hans: 一个高优先级的 Pod 在任何节点上都放不下。调度器默认可以怎么做？
  right: {en: Remove Pods of lower priority to make room, zh-Hant: 移除優先權較低的 Pod 來騰出空間, zh-Hans: 移除优先级较低的 Pod 来腾出空间}
  wrong:
  - {en: Lower the requests of other Pods to make room, zh-Hant: 調低其他 Pod 的 request 來騰出空間, zh-Hans: 调低其他 Pod 的 request 来腾出空间}
  - {en: Place it anyway and overcommit the node, zh-Hant: 照樣放上去，讓節點超額分配, zh-Hans: 照样放上去，让节点超额分配}
  - {en: Ask the cloud provider for another node, zh-Hant: 向雲端供應商再要一個節點, zh-Hans: 向云厂商再要一个节点}
  because:
    en: This is preemption. Adding nodes is the job of a node autoscaler, not of the scheduler.
    zh-Hant: 這就是搶佔。增加節點是節點自動擴縮器的工作，不是排程器的。
    zh-Hans: 这就是抢占。增加节点是节点自动扩缩器的工作，不是调度器的。

- maps: [KCNA/fundamentals/scheduling]
  review: [who-dies-first]
  ask:
    en: Every container of a Pod has limits for CPU and memory, and requests that equal them. What is its QoS class?
    zh-Hant: Pod 的每個容器都設定了 CPU 和記憶體的 limit，而且 request 與 limit 相等。它的 QoS 類別是什麼？
    zh-Hans: Pod 的每个容器都设置了 CPU 和内存的 limit，而且 request 与 limit 相等。它的 QoS 类别是什么？
  right: "`Guaranteed`"
  wrong:
  - "`Burstable`"
  - "`BestEffort`"
  - "`Critical`"
  because:
    en: A Pod without any requests and limits is `BestEffort`, and everything in between is `Burstable`. There is no class `Critical`.
    zh-Hant: 完全沒有 request 和 limit 的 Pod 是 `BestEffort`，介於兩者之間的都是 `Burstable`。沒有 `Critical` 這個類別。
    zh-Hans: 完全没有 request 和 limit 的 Pod 是 `BestEffort`，介于两者之间的都是 `Burstable`。没有 `Critical` 这个类别。

- maps: [KCNA/fundamentals/scheduling]
  review: [taints]
  ask:
    en: A Pod was placed by a `requiredDuringSchedulingIgnoredDuringExecution` node affinity. Then the node loses the label. What happens to the Pod?
    zh-Hant: Pod 依 `requiredDuringSchedulingIgnoredDuringExecution` 節點親和性排上節點之後，節點的標籤被移除了。Pod 會怎樣？
    zh-Hans: Pod 按 `requiredDuringSchedulingIgnoredDuringExecution` 节点亲和性排上节点之后，节点的标签被移除了。Pod 会怎样？
  right: {en: It keeps running there., zh-Hant: 繼續在那裡執行。, zh-Hans: 继续在那里运行。}
  wrong:
  - {en: It is evicted at once., zh-Hant: 立刻被驅逐。, zh-Hans: 立刻被驱逐。}
  - {en: It is evicted after five minutes., zh-Hant: 五分鐘後被驅逐。, zh-Hans: 五分钟后被驱逐。}
  - {en: It goes back to `Pending`., zh-Hant: 回到 `Pending`。, zh-Hans: 回到 `Pending`。}
  because:
    en: As the name says, the rule counts when the Pod is scheduled, and is ignored while it runs.
    zh-Hant: 正如名稱所說，這條規則只在排程時有效，執行期間不予理會。
    zh-Hans: 正如名称所说，这条规则只在调度时有效，运行期间不予理会。

- maps: [KCNA/fundamentals/scheduling]
  review: [drain]
  ask:
    en: Two nodes are busy, and you add an empty third one. What happens to the running Pods?
    zh-Hant: 兩個節點都很忙，你加入了第三個空的節點。執行中的 Pod 會怎樣？
    zh-Hans: 两个节点都很忙，你添加了第三个空节点。运行中的 Pod 会怎样？
  right: {en: They stay where they are., zh-Hant: 留在原來的節點。, zh-Hans: 留在原来的节点。}
  wrong:
  - {en: A third of them move to it., zh-Hant: 三分之一會移過去。, zh-Hans: 三分之一会移过去。}
  - {en: The busiest ones move to it., zh-Hant: 最忙的那些會移過去。, zh-Hans: 最忙的那些会移过去。}
  - {en: They move as their containers restart., zh-Hant: 在容器重新啟動時移過去。, zh-Hans: 在容器重启时移过去。}
  because:
    en: The scheduler places each Pod once and never rebalances. The new node fills only with new Pods, such as those of a rollout.
    zh-Hant: 排程器對每個 Pod 只安排一次，不會重新平衡。只有新的 Pod 才會放到新節點上，例如更版時建立的 Pod。
    zh-Hans: 调度器对每个 Pod 只安排一次，不会重新平衡。只有新的 Pod 才会放到新节点上，例如上线时创建的 Pod。

- maps: [KCNA/fundamentals/scheduling]
  review: [message-trace]
  ask:
    en: You create a Pod whose `nodeName` is already set. What part does the scheduler play?
    zh-Hant: 你建立了一個已經設定 `nodeName` 的 Pod。排程器扮演什麼角色？
    zh-Hans: 你创建了一个已经设置 `nodeName` 的 Pod。调度器起什么作用？
  right: {en: "It is bypassed, and that node's kubelet takes the Pod.", zh-Hant: 它被略過，由該節點的 kubelet 接手。, zh-Hans: 它被绕过，由该节点的 kubelet 接手。}
  wrong:
  - {en: "It prefers that node, but can take another.", zh-Hant: 它優先選該節點，滿了就改選別的。, zh-Hans: 它优先选该节点，满了就改选别的。}
  - {en: It keeps the Pod waiting until that node has room., zh-Hant: 它讓 Pod 等到該節點有空間為止。, zh-Hans: 它让 Pod 等到该节点有空间为止。}
  - {en: "It checks the node's taints, and then binds the Pod.", zh-Hant: 它先檢查節點的污點，再綁定 Pod。, zh-Hans: 它先检查节点的污点，再绑定 Pod。}
  because:
    en: The scheduler places only Pods without a node. If the named node has no room, its kubelet rejects the Pod, which then fails.
    zh-Hant: 排程器只安排還沒有節點的 Pod。如果指定的節點沒有空間，它的 kubelet 會拒絕這個 Pod，Pod 就會失敗。
    zh-Hans: 调度器只安排还没有节点的 Pod。如果指定的节点没有空间，它的 kubelet 会拒绝这个 Pod，Pod 就会失败。

- maps: [KCNA/fundamentals/scheduling]
  topic: memory limit
  ask:
    en: A container has a memory limit of `2Gi` and no request. There is no LimitRange. How much does the scheduler reserve for it?
    zh-Hant: 某個容器的記憶體限制是 `2Gi`，沒有設定請求，也沒有 LimitRange。排程器會為它保留多少？
    zh-Hans: 某个容器的内存限制是 `2Gi`，没有设置请求，也没有 LimitRange。调度器会为它预留多少？
  right: {en: The whole limit, zh-Hant: 整個限制的量, zh-Hans: 整个限制的量}
  wrong:
  - {en: Nothing at all, zh-Hant: 完全不保留, zh-Hans: 完全不预留}
  - {en: Half of the limit, zh-Hant: 限制的一半, zh-Hans: 限制的一半}
  - {en: What it uses at its start, zh-Hant: 它啟動時的用量, zh-Hans: 它启动时的用量}
  because:
    en: When only a limit is given, the API server copies it into the Pod's request. A generous limit can therefore keep a Pod `Pending`.
    zh-Hant: 只設定限制時，API server 會把它複製成 Pod 的請求。所以寬鬆的限制可能讓 Pod 停在 `Pending`。
    zh-Hans: 只设置限制时，API server 会把它复制成 Pod 的请求。所以宽松的限制可能让 Pod 停在 `Pending`。

- maps: [KCNA/fundamentals/scheduling]
  review: [taints]
  ask:
    en: "A Pod has the `nodeSelector` `disk: ssd`, and no node has that label. What happens?"
    zh-Hant: "某個 Pod 的 `nodeSelector` 是 `disk: ssd`，但沒有節點帶有這個標籤。會發生什麼事？"
    zh-Hans: "某个 Pod 的 `nodeSelector` 是 `disk: ssd`，但没有节点带有这个标签。会发生什么？"
  right: {en: It is `Pending` until a node gets the label., zh-Hant: 它停在 `Pending`，直到有節點加上標籤。, zh-Hans: 它停在 `Pending`，直到有节点加上标签。}
  wrong:
  - {en: It is placed on the emptiest node., zh-Hant: 它被放到空間最多的節點。, zh-Hans: 它被放到空间最多的节点。}
  - {en: It is rejected by the API server., zh-Hant: 它被 API server 拒絕。, zh-Hans: 它被 API server 拒绝。}
  - {en: It is `Failed` after a few attempts., zh-Hant: 嘗試幾次之後變成 `Failed`。, zh-Hans: 尝试几次之后变成 `Failed`。}
  because:
    en: A node selector is a requirement, and the scheduler never gives up on a Pod. It tries again when the nodes change.
    zh-Hant: 節點選擇器是硬性要求，而排程器不會放棄任何 Pod。節點有變化時，它會再試一次。
    zh-Hans: 节点选择器是硬性要求，而调度器不会放弃任何 Pod。节点有变化时，它会再试一次。

- maps: [KCNA/fundamentals/scheduling]
  review: [surge]
  ask:
    en: A Pod has a `preferredDuringSchedulingIgnoredDuringExecution` affinity for zone A, whose nodes are full. Zone B has room. Where does it go?
    zh-Hant: 某個 Pod 對可用區 A 有 `preferredDuringSchedulingIgnoredDuringExecution` 親和性，但 A 的節點都滿了，可用區 B 還有空間。它會去哪裡？
    zh-Hans: 某个 Pod 对可用区 A 有 `preferredDuringSchedulingIgnoredDuringExecution` 亲和性，但 A 的节点都满了，可用区 B 还有空间。它会去哪里？
  right: {en: "To zone B, where it stays", zh-Hant: 去可用區 B，並留在那裡, zh-Hans: 去可用区 B，并留在那里}
  wrong:
  - {en: "To zone B, until zone A has room", zh-Hant: 去可用區 B，等 A 有空間再搬回去, zh-Hans: 去可用区 B，等 A 有空间再搬回去}
  - {en: "To zone A, after waiting for room", zh-Hant: 等到有空間後去可用區 A, zh-Hans: 等到有空间后去可用区 A}
  - {en: "To zone A, in place of another Pod", zh-Hant: 去可用區 A，擠掉另一個 Pod, zh-Hans: 去可用区 A，挤掉另一个 Pod}
  because:
    en: A preference only adds to the score of nodes on which the Pod fits. It neither holds the Pod back nor moves it later.
    zh-Hant: 偏好只會替放得下這個 Pod 的節點加分，既不會讓 Pod 等待，之後也不會搬動它。
    zh-Hans: 偏好只会给放得下这个 Pod 的节点加分，既不会让 Pod 等待，之后也不会移动它。

- maps: [KCNA/fundamentals/scheduling]
  review: [surge]
  ask:
    en: Four replicas have a required anti-affinity to each other by host name. The cluster has three nodes. What happens to the fourth?
    zh-Hant: 四個副本之間依主機名稱設定了必要的反親和性，叢集有三個節點。第四個副本會怎樣？
    zh-Hans: 四个副本之间按主机名设置了强制的反亲和性，集群有三个节点。第四个副本会怎样？
  right: {en: It stays `Pending`., zh-Hant: 停在 `Pending`。, zh-Hans: 停在 `Pending`。}
  wrong:
  - {en: It shares the emptiest node., zh-Hant: 和別的副本共用最空的節點。, zh-Hans: 和别的副本共用最空的节点。}
  - {en: It replaces the oldest replica., zh-Hant: 取代最舊的副本。, zh-Hans: 替换最旧的副本。}
  - {en: It is never created., zh-Hant: 根本不會被建立。, zh-Hans: 根本不会被创建。}
  because:
    en: The rule excludes every node that already has a replica, however much room is left there. A preferred anti-affinity or a spread constraint would let the fourth one run.
    zh-Hant: 這條規則排除所有已經有副本的節點，不論還剩多少空間。改用偏好的反親和性或分散限制，第四個就能執行。
    zh-Hans: 这条规则排除所有已经有副本的节点，不论还剩多少空间。改用偏好的反亲和性或分布约束，第四个就能运行。

- maps: [KCNA/fundamentals/scheduling]
  review: [pending-cpu]
  ask:
    en: Three nodes each have 1 CPU that is not requested. A new Pod has two containers that request 1 CPU each. What happens?
    zh-Hant: 三個節點各有 1 個 CPU 還沒被請求。一個新的 Pod 有兩個容器，各請求 1 個 CPU。會發生什麼事？
    zh-Hans: 三个节点各有 1 个 CPU 还没被请求。一个新的 Pod 有两个容器，各请求 1 个 CPU。会发生什么？
  right: {en: Neither container starts., zh-Hant: 兩個容器都不會啟動。, zh-Hans: 两个容器都不会启动。}
  wrong:
  - {en: The containers start on two nodes., zh-Hant: 兩個容器分別在兩個節點啟動。, zh-Hans: 两个容器分别在两个节点启动。}
  - {en: "One container starts, and one waits.", zh-Hant: 一個容器啟動，另一個等待。, zh-Hans: 一个容器启动，另一个等待。}
  - {en: "Both start, with half a CPU each.", zh-Hant: 兩個都啟動，各得半個 CPU。, zh-Hans: 两个都启动，各得半个 CPU。}
  because:
    en: A Pod is placed as a whole, so one node has to have room for the sum of its requests. Free CPU on different nodes does not add up.
    zh-Hant: Pod 是整個一起安排的，所以必須有一個節點容得下它所有請求的總和。不同節點上的空閒 CPU 不能相加。
    zh-Hans: Pod 是作为整体调度的，所以必须有一个节点容得下它所有请求的总和。不同节点上的空闲 CPU 不能相加。

- maps: [KCNA/fundamentals/scheduling]
  review: [taints]
  ask:
    en: Some nodes should run only the Pods of one team, and those Pods should run nowhere else. What do the Pods need?
    zh-Hant: 有些節點只能執行某個團隊的 Pod，而這些 Pod 也不能在別處執行。這些 Pod 需要什麼？
    zh-Hans: 有些节点只能运行某个团队的 Pod，而这些 Pod 也不能在别处运行。这些 Pod 需要什么？
  right: {en: "A toleration for the nodes' taint, and a node affinity", zh-Hant: 對節點污點的容忍度，加上節點親和性, zh-Hans: 对节点污点的容忍度，加上节点亲和性}
  wrong:
  - {en: "A toleration for the nodes' taint, and a high priority", zh-Hant: 對節點污點的容忍度，加上高優先順序, zh-Hans: 对节点污点的容忍度，加上高优先级}
  - {en: "A selector for the nodes' label, and a node affinity", zh-Hant: 對節點標籤的選擇器，加上節點親和性, zh-Hans: 对节点标签的选择器，加上节点亲和性}
  - {en: "A namespace of their own, and a quota of the nodes' size", zh-Hant: 自己的命名空間，加上與節點等量的配額, zh-Hans: 自己的命名空间，加上与节点等量的配额}
  because:
    en: The taint keeps other Pods off the nodes, and a required affinity keeps the team's Pods on them. Each of the two works in one direction only.
    zh-Hant: 污點把其他 Pod 擋在這些節點之外，必要的親和性則把團隊的 Pod 留在上面。兩者各自只管一個方向。
    zh-Hans: 污点把其他 Pod 挡在这些节点之外，强制的亲和性则把团队的 Pod 留在上面。两者各自只管一个方向。

- maps: [KCNA/fundamentals/scheduling]
  review: [first-request]
  ask:
    en: "A container requests `cpu: 500m`. How much is that?"
    zh-Hant: "某個容器請求 `cpu: 500m`。這是多少？"
    zh-Hans: "某个容器请求 `cpu: 500m`。这是多少？"
  right: {en: Half of one CPU's time, zh-Hant: 一個 CPU 一半的時間, zh-Hans: 一个 CPU 一半的时间}
  wrong:
  - {en: Half of the node's CPUs, zh-Hant: 節點所有 CPU 的一半, zh-Hans: 节点所有 CPU 的一半}
  - {en: 500 MHz of one CPU, zh-Hant: 一個 CPU 的 500 MHz, zh-Hans: 一个 CPU 的 500 MHz}
  - {en: 500 ms of CPU per request, zh-Hant: 每個請求 500 毫秒的 CPU, zh-Hans: 每个请求 500 毫秒的 CPU}
  because:
    en: The `m` stands for thousandths of a CPU. The amount is the same on a node with 2 CPUs as on one with 64.
    zh-Hant: "`m` 代表千分之一個 CPU。不論節點有 2 個還是 64 個 CPU，這個量都一樣。"
    zh-Hans: "`m` 代表千分之一个 CPU。不论节点有 2 个还是 64 个 CPU，这个量都一样。"

- maps: [KCNA/fundamentals/scheduling]
  review: [taints]
  topic: taint
  ask:
    en: Why do ordinary Pods not land on the control-plane nodes of a kubeadm cluster?
    zh-Hant: 為什麼一般的 Pod 不會被放到 kubeadm 叢集的控制平面節點上？
    zh-Hans: 为什么普通的 Pod 不会被放到 kubeadm 集群的控制平面节点上？
  right: {en: These nodes have a taint., zh-Hant: 這些節點有污點。, zh-Hans: 这些节点有污点。}
  wrong:
  - {en: These nodes run no kubelet., zh-Hant: 這些節點沒有 kubelet。, zh-Hans: 这些节点没有 kubelet。}
  - {en: These nodes are cordoned., zh-Hant: 這些節點已被 cordon。, zh-Hans: 这些节点已被 cordon。}
  - {en: RBAC reserves these nodes., zh-Hant: RBAC 保留了這些節點。, zh-Hans: RBAC 保留了这些节点。}
  because:
    en: They are nodes like any other, with a kubelet and the taint `node-role.kubernetes.io/control-plane:NoSchedule`. A Pod that tolerates it can be placed there.
    zh-Hant: 它們和其他節點一樣有 kubelet，只是多了 `node-role.kubernetes.io/control-plane:NoSchedule` 污點。容忍它的 Pod 就可以放上去。
    zh-Hans: 它们和其他节点一样有 kubelet，只是多了 `node-role.kubernetes.io/control-plane:NoSchedule` 污点。容忍它的 Pod 就可以放上去。

- maps: [KCNA/fundamentals/scheduling]
  review: [first-request]
  ask:
    en: A container requests `256Mi` of memory and has a limit of `1Gi`. The node has plenty free. What happens when it needs `500Mi`?
    zh-Hant: 某個容器請求 `256Mi` 記憶體，限制是 `1Gi`，節點還很空。當它需要 `500Mi` 時會怎樣？
    zh-Hans: 某个容器请求 `256Mi` 内存，限制是 `1Gi`，节点还很空。当它需要 `500Mi` 时会怎样？
  right: {en: "It gets the memory, and its request stays.", zh-Hant: 它得到記憶體，請求不變。, zh-Hans: 它得到内存，请求不变。}
  wrong:
  - {en: "It gets the memory, and its request is raised.", zh-Hant: 它得到記憶體，請求跟著提高。, zh-Hans: 它得到内存，请求随之提高。}
  - {en: It is killed for exceeding its request., zh-Hant: 它因為超過請求而被終止。, zh-Hans: 它因为超过请求而被杀死。}
  - {en: It waits until the scheduler grants more., zh-Hant: 它要等排程器核准更多記憶體。, zh-Hans: 它要等调度器批准更多内存。}
  because:
    en: A request reserves room for scheduling, and is no cap. A container may use free memory up to its limit, at the risk of eviction when the node runs short.
    zh-Hant: 請求是排程時保留的空間，不是上限。容器可以使用空閒的記憶體直到限制為止，但節點不足時有被驅逐的風險。
    zh-Hans: 请求是调度时预留的空间，不是上限。容器可以使用空闲的内存直到限制为止，但节点不足时有被驱逐的风险。

- maps: [KCNA/fundamentals/scheduling]
  review: [evicted]
  ask:
    en: A node runs short of memory. Its Pods have the same priority. Which one does the kubelet evict first?
    zh-Hant: 某個節點的記憶體不足，上面的 Pod 優先順序都相同。kubelet 會先驅逐哪一個？
    zh-Hans: 某个节点的内存不足，上面的 Pod 优先级都相同。kubelet 会先驱逐哪一个？
  right: {en: The one that is furthest above its request, zh-Hant: 用量超出請求最多的那個, zh-Hans: 用量超出请求最多的那个}
  wrong:
  - {en: The one that uses the most memory, zh-Hant: 記憶體總用量最多的那個, zh-Hans: 内存总用量最多的那个}
  - {en: The one that has the highest memory limit, zh-Hant: 記憶體限制最高的那個, zh-Hans: 内存限制最高的那个}
  - {en: The one that was started most recently, zh-Hant: 最晚啟動的那個, zh-Hans: 最晚启动的那个}
  because:
    en: The kubelet ranks Pods by whether they exceed their request, then by priority, and then by how far they exceed it. A large Pod within its request comes after a small one above it.
    zh-Hant: kubelet 先看 Pod 是否超出請求，再看優先順序，最後看超出多少。沒超出請求的大 Pod，會排在超出請求的小 Pod 之後。
    zh-Hans: kubelet 先看 Pod 是否超出请求，再看优先级，最后看超出多少。没超出请求的大 Pod，会排在超出请求的小 Pod 之后。

- maps: [KCNA/fundamentals/scheduling]
  topic: Cluster Autoscaler
  ask:
    en: What makes the Cluster Autoscaler add a node?
    zh-Hant: 什麼情況會讓 Cluster Autoscaler 新增節點？
    zh-Hans: 什么情况会让 Cluster Autoscaler 添加节点？
  right: {en: Pods that fit on no existing node, zh-Hant: 有 Pod 放不進任何現有的節點, zh-Hans: 有 Pod 放不进任何现有的节点}
  wrong:
  - {en: A high CPU usage on the nodes, zh-Hant: 節點的 CPU 使用率很高, zh-Hans: 节点的 CPU 使用率很高}
  - {en: Containers that reach their limits, zh-Hant: 有容器達到了限制, zh-Hans: 有容器达到了限制}
  - {en: Slow answers from a Service, zh-Hant: Service 的回應變慢, zh-Hans: Service 的响应变慢}
  because:
    en: It looks for unschedulable Pods whose requests a new node could meet. It does not watch usage, so overloaded nodes full of Pods without requests do not set it off.
    zh-Hant: 它尋找無法排程、而新節點能滿足其請求的 Pod。它不看用量，所以就算節點被沒有請求的 Pod 壓垮，也不會觸發它。
    zh-Hans: 它寻找无法调度、而新节点能满足其请求的 Pod。它不看用量，所以就算节点被没有请求的 Pod 压垮，也不会触发它。

- maps: [KCNA/fundamentals/scheduling]
  review: [worker-dies]
  ask:
    en: A node loses power. With the default settings, when does a Deployment get replacements for its Pods there?
    zh-Hant: 某個節點斷電了。在預設設定下，Deployment 何時會替它上面的 Pod 建立替代品？
    zh-Hans: 某个节点断电了。在默认设置下，Deployment 何时会为它上面的 Pod 创建替代品？
  right: {en: After about six minutes, zh-Hant: 大約六分鐘後, zh-Hans: 大约六分钟后}
  wrong:
  - {en: Within a few seconds, zh-Hant: 幾秒之內, zh-Hans: 几秒之内}
  - {en: As soon as the node is `NotReady`, zh-Hant: 節點一變成 `NotReady` 就建立, zh-Hans: 节点一变成 `NotReady` 就创建}
  - {en: After somebody deletes the Node, zh-Hant: 有人刪除這個 Node 之後, zh-Hans: 有人删除这个 Node 之后}
  because:
    en: The node is marked unreachable after about 50 seconds. Pods tolerate that taint for another 300 seconds by default, and only then are they evicted and replaced.
    zh-Hant: 大約 50 秒後，節點會被標記為無法連線。Pod 預設會再容忍這個污點 300 秒，之後才被驅逐並取代。
    zh-Hans: 大约 50 秒后，节点会被标记为不可达。Pod 默认会再容忍这个污点 300 秒，之后才被驱逐并替换。
