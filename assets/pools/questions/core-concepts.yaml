# Questions on the KCNA's competency "Core concepts". docs/contributing/content.md has their form.

- maps: [KCNA/fundamentals/core-concepts]
  review: [hello-pod, one-roof]
  ask:
    en: What is the smallest unit that the scheduler places on a node?
    zh-Hant: 排程器放到節點上的最小單位是什麼？
    zh-Hans: 调度器放到节点上的最小单位是什么？
  right: {en: A Pod, zh-Hant: Pod, zh-Hans: Pod}
  wrong:
  - {en: A container, zh-Hant: 容器, zh-Hans: 容器}
  - {en: A ReplicaSet, zh-Hant: ReplicaSet, zh-Hans: ReplicaSet}
  - {en: A Deployment, zh-Hant: Deployment, zh-Hans: Deployment}
  because:
    en: The containers of a Pod always run together on one node. ReplicaSets and Deployments only create Pods.
    zh-Hant: 一個 Pod 的所有容器一定在同一個節點上執行。ReplicaSet 和 Deployment 只負責建立 Pod。
    zh-Hans: 一个 Pod 的所有容器一定在同一个节点上运行。ReplicaSet 和 Deployment 只负责创建 Pod。

- maps: [KCNA/fundamentals/core-concepts]
  review: [message-trace]
  ask:
    en: Which component of the control plane reads from and writes to etcd?
    zh-Hant: 控制平面的哪個元件會讀寫 etcd？
    zh-Hans: 控制平面的哪个组件会读写 etcd？
  right: kube-apiserver
  wrong:
  - kube-scheduler
  - kube-controller-manager
  - cloud-controller-manager
  because:
    en: Only the API server talks to etcd. All other components read and change objects through the API.
    zh-Hant: 只有 API server 會和 etcd 通訊。其他元件都透過 API 讀取和修改物件。
    zh-Hans: 只有 API server 会和 etcd 通信。其他组件都通过 API 读取和修改对象。

- maps: [KCNA/fundamentals/core-concepts]
  review: [control-loop, naked-pod]
  ask:
    en: You delete one Pod of a Deployment with three replicas. What happens?
    zh-Hant: 某個 Deployment 有三個副本，你刪除了其中一個 Pod。會發生什麼事？
    zh-Hans: 某个 Deployment 有三个副本，你删除了其中一个 Pod。会发生什么事？
  right: {en: Its ReplicaSet creates a Pod with a new name., zh-Hant: 它的 ReplicaSet 建立一個名稱不同的新 Pod。, zh-Hans: 它的 ReplicaSet 创建一个名称不同的新 Pod。}
  wrong:
  - {en: The kubelet starts the same Pod again., zh-Hant: kubelet 重新啟動同一個 Pod。, zh-Hans: kubelet 重启同一个 Pod。}
  - {en: The Deployment is scaled down to two replicas., zh-Hant: Deployment 縮減為兩個副本。, zh-Hans: Deployment 缩减为两个副本。}
  - {en: The API server refuses to delete the Pod., zh-Hant: API server 拒絕刪除這個 Pod。, zh-Hans: API server 拒绝删除这个 Pod。}
  because:
    en: The ReplicaSet controller counts two Pods where three are wanted, and creates one. A deleted Pod never comes back.
    zh-Hant: ReplicaSet 控制器發現應該有三個 Pod 卻只有兩個，於是再建立一個。被刪除的 Pod 不會回來。
    zh-Hans: ReplicaSet 控制器发现应该有三个 Pod 却只有两个，于是再创建一个。被删除的 Pod 不会回来。

- maps: [KCNA/fundamentals/core-concepts]
  review: [greedy-agent]
  ask:
    en: A log collector has to run once on every node, also on nodes that are added later. Which workload fits?
    zh-Hant: 日誌收集器必須在每個節點上各執行一份，之後加入的節點也一樣。哪種工作負載最合適？
    zh-Hans: 日志收集器必须在每个节点上各运行一份，之后加入的节点也一样。哪种工作负载最合适？
  right: DaemonSet
  wrong:
  - Deployment
  - StatefulSet
  - CronJob
  because:
    en: A DaemonSet keeps one Pod on each eligible node. The others count Pods or runs, not nodes.
    zh-Hant: DaemonSet 在每個符合條件的節點上維持一個 Pod。其他幾種只管 Pod 數量或執行次數，與節點無關。
    zh-Hans: DaemonSet 在每个符合条件的节点上维持一个 Pod。其他几种只管 Pod 数量或运行次数，与节点无关。

- maps: [KCNA/fundamentals/core-concepts]
  review: [statefulset]
  ask:
    en: What does a StatefulSet give its Pods that a Deployment does not?
    zh-Hant: StatefulSet 能給 Pod 什麼 Deployment 給不了的東西？
    zh-Hans: StatefulSet 能给 Pod 什么 Deployment 给不了的东西？
  right: {en: A name and a claim that survive a replacement, zh-Hant: 替換之後仍然不變的名稱和 PVC, zh-Hans: 替换之后仍然不变的名称和 PVC}
  wrong:
  - {en: An IP address that survives a replacement, zh-Hant: 替換之後仍然不變的 IP 位址, zh-Hans: 替换之后仍然不变的 IP 地址}
  - {en: Replication of their data to the other Pods, zh-Hant: 把資料複製到其他 Pod, zh-Hans: 把数据复制到其他 Pod}
  - {en: Protection from eviction under memory pressure, zh-Hant: 記憶體不足時不被驅逐, zh-Hans: 内存不足时不被驱逐}
  because:
    en: The replacement of `db-0` is called `db-0` again and gets the same claim. Its address may change, and copying data is the application's job.
    zh-Hant: "`db-0` 的替代者仍然叫 `db-0`，也使用同一個 PVC。它的位址可能改變，而複製資料是應用程式自己的事。"
    zh-Hans: "`db-0` 的替代者仍然叫 `db-0`，也使用同一个 PVC。它的地址可能改变，而复制数据是应用程序自己的事。"

- maps: [KCNA/fundamentals/core-concepts]
  review: [one-roof]
  ask:
    en: How does a container reach another container of the same Pod?
    zh-Hant: 容器如何連到同一個 Pod 裡的另一個容器？
    zh-Hans: 容器如何连到同一个 Pod 里的另一个容器？
  right: {en: At `localhost` and the other's port, zh-Hant: 用 `localhost` 加上對方的連接埠, zh-Hans: 用 `localhost` 加上对方的端口}
  wrong:
  - {en: At the other container's own IP address, zh-Hant: 用對方容器自己的 IP 位址, zh-Hans: 用对方容器自己的 IP 地址}
  - {en: "At the other container's name, through DNS", zh-Hant: 透過 DNS，用對方容器的名稱, zh-Hans: 通过 DNS，用对方容器的名称}
  - {en: Only through a Service that selects the Pod, zh-Hant: 只能透過選中這個 Pod 的 Service, zh-Hans: 只能通过选中这个 Pod 的 Service}
  because:
    en: The containers of a Pod share one network namespace, and so one address and one set of ports.
    zh-Hant: 一個 Pod 的容器共用同一個網路命名空間，所以位址和連接埠也是共用的。
    zh-Hans: 一个 Pod 的容器共用同一个网络命名空间，所以地址和端口也是共用的。

- maps: [KCNA/fundamentals/core-concepts]
  review: [service]
  ask:
    en: Which part of a Pod's metadata can a Service's selector match?
    zh-Hant: Service 的選擇器可以比對 Pod metadata 的哪個部分？
    zh-Hans: Service 的选择器可以匹配 Pod metadata 的哪个部分？
  right: "`labels`"
  wrong:
  - "`annotations`"
  - "`ownerReferences`"
  - "`finalizers`"
  because:
    en: Selectors match labels. Annotations hold other information about an object, and cannot be selected on.
    zh-Hant: 選擇器比對的是標籤。annotation 存放物件的其他資訊，不能用來選擇。
    zh-Hans: 选择器匹配的是标签。annotation 存放对象的其他信息，不能用来选择。

- maps: [KCNA/fundamentals/core-concepts]
  review: [two-teams]
  ask:
    en: Which of these objects does not belong to a namespace?
    zh-Hant: 下列哪種物件不屬於任何命名空間？
    zh-Hans: 下列哪种对象不属于任何命名空间？
  right: PersistentVolume
  wrong:
  - PersistentVolumeClaim
  - ServiceAccount
  - ConfigMap
  because:
    en: PersistentVolumes belong to the whole cluster, as Nodes do. A claim in a namespace binds one. `kubectl api-resources --namespaced=false` lists such kinds.
    zh-Hant: PersistentVolume 和 Node 一樣屬於整個叢集，由命名空間裡的 PVC 來綁定。`kubectl api-resources --namespaced=false` 會列出這類物件。
    zh-Hans: PersistentVolume 和 Node 一样属于整个集群，由命名空间里的 PVC 来绑定。`kubectl api-resources --namespaced=false` 会列出这类对象。

- maps: [KCNA/fundamentals/core-concepts]
  review: [jobs]
  ask:
    en: A database migration has to run once, and be retried if it fails. Which object fits?
    zh-Hant: 資料庫遷移只需要執行一次，失敗時要重試。哪種物件最合適？
    zh-Hans: 数据库迁移只需要运行一次，失败时要重试。哪种对象最合适？
  right: Job
  wrong:
  - Deployment
  - DaemonSet
  - ReplicaSet
  because:
    en: A Job runs Pods until one succeeds, or until its `backoffLimit` is reached. The others would start the finished program again and again.
    zh-Hant: Job 會執行 Pod，直到成功或達到 `backoffLimit` 為止。其他幾種會一再重新啟動已經結束的程式。
    zh-Hans: Job 会运行 Pod，直到成功或达到 `backoffLimit` 为止。其他几种会一再重启已经结束的程序。

- maps: [KCNA/fundamentals/core-concepts]
  review: [config]
  ask:
    en: A running Pod takes an environment variable from a ConfigMap. You change the ConfigMap. When does the variable change?
    zh-Hant: 執行中的 Pod 從 ConfigMap 取得一個環境變數。你修改了 ConfigMap，這個變數何時會改變？
    zh-Hans: 运行中的 Pod 从 ConfigMap 获取一个环境变量。你修改了 ConfigMap，这个变量何时会改变？
  right: {en: When the container is started anew, zh-Hant: 容器重新啟動時, zh-Hans: 容器重启时}
  wrong:
  - {en: "At once, since the kubelet watches it", zh-Hant: 立刻，因為 kubelet 在監看它, zh-Hans: 立刻，因为 kubelet 在监听它}
  - {en: "Within a minute or two, as a mounted file does", zh-Hant: 一兩分鐘內，和掛載的檔案一樣, zh-Hans: 一两分钟内，和挂载的文件一样}
  - {en: When the process receives SIGHUP, zh-Hant: 行程收到 SIGHUP 時, zh-Hans: 进程收到 SIGHUP 时}
  because:
    en: A process gets its environment when it starts. Only files that are mounted from a ConfigMap are updated in a running container.
    zh-Hant: 行程的環境變數在啟動時就決定了。在執行中的容器裡，只有從 ConfigMap 掛載的檔案會更新。
    zh-Hans: 进程的环境变量在启动时就决定了。在运行中的容器里，只有从 ConfigMap 挂载的文件会更新。

- maps: [KCNA/fundamentals/core-concepts]
  review: [sidecar]
  ask:
    en: A Pod has an ordinary init container. When do its other containers start?
    zh-Hant: Pod 有一個普通的 init 容器。其他容器何時啟動？
    zh-Hans: Pod 有一个普通的 init 容器。其他容器何时启动？
  right: {en: After the init container has exited with 0, zh-Hant: init 容器以結束碼 0 結束之後, zh-Hans: init 容器以退出码 0 结束之后}
  wrong:
  - {en: As soon as the init container has started, zh-Hant: init 容器一啟動就開始, zh-Hans: init 容器一启动就开始}
  - {en: After the init container has exited with any code, zh-Hant: init 容器結束之後，不論結束碼是多少, zh-Hans: init 容器结束之后，不论退出码是多少}
  - {en: At the same time as the init container, zh-Hant: 和 init 容器同時, zh-Hans: 和 init 容器同时}
  because:
    en: "Init containers run one after another, and each has to succeed. Only one with `restartPolicy: Always`, a sidecar, keeps running beside the others."
    zh-Hant: "init 容器依序執行，而且每一個都必須成功。只有設定了 `restartPolicy: Always` 的，也就是 sidecar，會和其他容器一起繼續執行。"
    zh-Hans: "init 容器依次运行，而且每一个都必须成功。只有设置了 `restartPolicy: Always` 的，也就是 sidecar，会和其他容器一起继续运行。"

- maps: [KCNA/fundamentals/core-concepts]
  review: [hello-pod]
  ask:
    en: The only container of a Deployment's Pod finishes its work and exits with 0. What happens next?
    zh-Hant: Deployment 的某個 Pod 只有一個容器，它做完工作後以 0 結束。接下來會怎樣？
    zh-Hans: Deployment 的某个 Pod 只有一个容器，它做完工作后以 0 退出。接下来会怎样？
  right: {en: The kubelet starts the container again., zh-Hant: kubelet 再次啟動這個容器。, zh-Hans: kubelet 再次启动这个容器。}
  wrong:
  - {en: "The Pod stays `Completed`, since nothing failed.", zh-Hant: 因為沒有出錯，Pod 停在 `Completed`。, zh-Hans: 因为没有出错，Pod 停在 `Completed`。}
  - {en: The ReplicaSet creates another Pod., zh-Hant: ReplicaSet 建立另一個 Pod。, zh-Hans: ReplicaSet 创建另一个 Pod。}
  - {en: The Deployment scales down by one., zh-Hant: Deployment 減少一個副本。, zh-Hans: Deployment 减少一个副本。}
  because:
    en: The Pods of a Deployment have the restart policy `Always`, which ignores the exit code. Work that is meant to end belongs in a Job.
    zh-Hant: Deployment 的 Pod 使用 `Always` 重新啟動政策，不論結束碼是多少都會重新啟動。會結束的工作應該交給 Job。
    zh-Hans: Deployment 的 Pod 使用 `Always` 重启策略，不论退出码是多少都会重启。会结束的工作应该交给 Job。

- maps: [KCNA/fundamentals/core-concepts]
  review: [naked-pod]
  ask:
    en: You started a Pod with `kubectl run`. Its node is then destroyed. What becomes of the application?
    zh-Hant: 你用 `kubectl run` 啟動了一個 Pod，後來它的節點毀損了。這個應用程式會怎樣？
    zh-Hans: 你用 `kubectl run` 启动了一个 Pod，后来它的节点损毁了。这个应用会怎样？
  right: {en: It stays down until somebody creates a new Pod., zh-Hant: 一直停擺，直到有人建立新的 Pod。, zh-Hans: 一直停着，直到有人创建新的 Pod。}
  wrong:
  - {en: The scheduler moves the Pod to a healthy node., zh-Hant: 排程器把 Pod 移到健康的節點。, zh-Hans: 调度器把 Pod 移到健康的节点。}
  - {en: Its restart policy starts it on another node., zh-Hant: 重新啟動政策會在別的節點啟動它。, zh-Hans: 重启策略会在别的节点启动它。}
  - {en: The control plane restores it from etcd., zh-Hant: 控制平面用 etcd 裡的副本還原 Pod。, zh-Hans: 控制平面用 etcd 里的副本恢复 Pod。}
  because:
    en: A Pod is bound to one node for life, and its restart policy applies only there. Replacements come from a controller, and `kubectl run` creates a Pod without one.
    zh-Hant: Pod 終生綁定在一個節點上，重新啟動政策也只在那裡有效。替代的 Pod 由控制器建立，而 `kubectl run` 建立的 Pod 沒有控制器。
    zh-Hans: Pod 终生绑定在一个节点上，重启策略也只在那里有效。替代的 Pod 由控制器创建，而 `kubectl run` 创建的 Pod 没有控制器。

- maps: [KCNA/fundamentals/core-concepts]
  review: [first-manifest]
  ask:
    en: What does the `status` of a Deployment hold?
    zh-Hant: Deployment 的 `status` 裡放的是什麼？
    zh-Hans: Deployment 的 `status` 里放的是什么？
  right: {en: The state that its controller last observed, zh-Hant: 控制器最近觀察到的狀態, zh-Hans: 控制器最近观察到的状态}
  wrong:
  - {en: The state that you want it to reach, zh-Hant: 你希望它達到的狀態, zh-Hans: 你希望它达到的状态}
  - {en: The manifest that you last applied, zh-Hant: 你最近套用的清單檔案, zh-Hans: 你最近应用的清单}
  - {en: The earlier versions to which it can roll back, zh-Hant: 可以回滾到的舊版本, zh-Hans: 可以回滚到的旧版本}
  because:
    en: You write the desired state in `spec`. The controller works towards it, and reports in `status` how things stand.
    zh-Hant: 你把期望狀態寫在 `spec`。控制器朝這個狀態努力，並在 `status` 回報現況。
    zh-Hans: 你把预期状态写在 `spec`。控制器朝这个状态努力，并在 `status` 报告现状。

- maps: [KCNA/fundamentals/core-concepts]
  review: [first-manifest]
  ask:
    en: You run `kubectl apply` twice with the same manifest of a Pod. What does the second run do?
    zh-Hant: 你用同一份 Pod 清單檔案執行了兩次 `kubectl apply`。第二次會做什麼？
    zh-Hans: 你用同一份 Pod 清单执行了两次 `kubectl apply`。第二次会做什么？
  right: {en: It leaves the Pod as it is., zh-Hant: 讓 Pod 維持原樣。, zh-Hans: 让 Pod 保持原样。}
  wrong:
  - {en: It creates a second Pod., zh-Hant: 建立第二個 Pod。, zh-Hans: 创建第二个 Pod。}
  - {en: It restarts the Pod's containers., zh-Hant: 重新啟動 Pod 的容器。, zh-Hans: 重启 Pod 的容器。}
  - {en: It fails with `AlreadyExists`., zh-Hant: 以 `AlreadyExists` 失敗。, zh-Hans: 以 `AlreadyExists` 失败。}
  because:
    en: "`apply` declares a state and sends only what differs, which here is nothing. It is `kubectl create` that fails when the object exists."
    zh-Hant: "`apply` 宣告一個狀態，只送出有差異的部分，而這裡沒有差異。物件已存在時會失敗的是 `kubectl create`。"
    zh-Hans: "`apply` 声明一个状态，只发送有差异的部分，而这里没有差异。对象已存在时会失败的是 `kubectl create`。"

- maps: [KCNA/fundamentals/core-concepts]
  review: [naked-pod]
  ask:
    en: A ReplicaSet has three Pods. From one of them you remove the label that it selects. What is the result?
    zh-Hant: 某個 ReplicaSet 有三個 Pod。你從其中一個移除了它所選取的標籤。結果是什麼？
    zh-Hans: 某个 ReplicaSet 有三个 Pod。你从其中一个移除了它所选择的标签。结果是什么？
  right: {en: "That Pod runs on, and a fourth is created.", zh-Hant: 那個 Pod 繼續執行，並多出第四個。, zh-Hans: 那个 Pod 继续运行，并多出第四个。}
  wrong:
  - {en: That Pod is deleted and replaced., zh-Hant: 那個 Pod 被刪除，再建立另一個。, zh-Hans: 那个 Pod 被删除，再创建另一个。}
  - {en: The ReplicaSet puts the label back., zh-Hant: ReplicaSet 把標籤加回去。, zh-Hans: ReplicaSet 把标签加回去。}
  - {en: The ReplicaSet goes on counting that Pod., zh-Hant: ReplicaSet 仍然把那個 Pod 算在內。, zh-Hans: ReplicaSet 仍然把那个 Pod 算在内。}
  because:
    en: A ReplicaSet releases a Pod that no longer matches its selector. It then counts two Pods and creates one more, while the released Pod keeps running without an owner.
    zh-Hant: ReplicaSet 會放掉不再符合選擇器的 Pod。它只數到兩個，於是再建立一個；被放掉的 Pod 沒有擁有者，但會繼續執行。
    zh-Hans: ReplicaSet 会放掉不再匹配选择器的 Pod。它只数到两个，于是再创建一个；被放掉的 Pod 没有属主，但会继续运行。

- maps: [KCNA/fundamentals/core-concepts]
  topic: ConfigMap
  ask:
    en: A Pod in the namespace `shop` should mount a ConfigMap that exists only in `default`. What does that take?
    zh-Hant: 命名空間 `shop` 裡的 Pod 想掛載一個只存在於 `default` 的 ConfigMap。該怎麼做？
    zh-Hans: 命名空间 `shop` 里的 Pod 想挂载一个只存在于 `default` 的 ConfigMap。该怎么做？
  right: {en: A copy of the ConfigMap in `shop`, zh-Hant: 在 `shop` 放一份 ConfigMap 的複本, zh-Hans: 在 `shop` 放一份 ConfigMap 的副本}
  wrong:
  - {en: The prefix `default/` before its name, zh-Hant: 在名稱前面加上 `default/`, zh-Hans: 在名称前面加上 `default/`}
  - {en: A RoleBinding for the Pod in `default`, zh-Hant: 在 `default` 為 Pod 建立 RoleBinding, zh-Hans: 在 `default` 为 Pod 创建 RoleBinding}
  - {en: "Its name alone, as `default` is shared", zh-Hant: 寫名稱就好，因為 `default` 是共用的, zh-Hans: 写名称就行，因为 `default` 是共享的}
  because:
    en: A Pod can refer only to ConfigMaps, Secrets and claims of its own namespace. The namespace `default` is not shared with the others.
    zh-Hant: Pod 只能引用自己命名空間裡的 ConfigMap、Secret 和 PVC。`default` 並不與其他命名空間共用。
    zh-Hans: Pod 只能引用自己命名空间里的 ConfigMap、Secret 和 PVC。`default` 并不与其他命名空间共享。

- maps: [KCNA/fundamentals/core-concepts]
  review: [statefulset]
  ask:
    en: A StatefulSet runs `db-0`, `db-1` and `db-2`. You scale it to two replicas. Which Pod is removed?
    zh-Hant: 某個 StatefulSet 執行著 `db-0`、`db-1` 和 `db-2`。你把它縮減為兩個副本。哪個 Pod 會被移除？
    zh-Hans: 某个 StatefulSet 运行着 `db-0`、`db-1` 和 `db-2`。你把它缩减为两个副本。哪个 Pod 会被移除？
  right: {en: The one with the highest number, zh-Hant: 編號最大的那個, zh-Hans: 编号最大的那个}
  wrong:
  - {en: The one that has run the longest, zh-Hant: 執行最久的那個, zh-Hans: 运行最久的那个}
  - {en: The one with the least load, zh-Hant: 負載最低的那個, zh-Hans: 负载最低的那个}
  - {en: The one that was restarted last, zh-Hant: 最近重新啟動過的那個, zh-Hans: 最近重启过的那个}
  because:
    en: A StatefulSet keeps its Pods numbered without gaps, so it scales down from the highest number. Age and load play no part.
    zh-Hant: StatefulSet 讓 Pod 的編號保持連續，所以從最大的編號開始縮減，與執行時間和負載無關。
    zh-Hans: StatefulSet 让 Pod 的编号保持连续，所以从最大的编号开始缩减，与运行时间和负载无关。

- maps: [KCNA/fundamentals/core-concepts]
  review: [jobs]
  ask:
    en: A CronJob is due again while its previous Job is still running. What happens by default?
    zh-Hant: CronJob 又到了執行時間，但上一個 Job 還在執行。預設會怎樣？
    zh-Hans: CronJob 又到了执行时间，但上一个 Job 还在运行。默认会怎样？
  right: {en: A second Job runs beside the first., zh-Hant: 第二個 Job 和第一個同時執行。, zh-Hans: 第二个 Job 和第一个同时运行。}
  wrong:
  - {en: The new run is skipped., zh-Hant: 略過這一次。, zh-Hans: 跳过这一次。}
  - {en: The new run waits for the first to end., zh-Hant: 這一次等第一個結束後才執行。, zh-Hans: 这一次等第一个结束后才运行。}
  - {en: The first Job is stopped and replaced., zh-Hant: 第一個 Job 被停止並取代。, zh-Hans: 第一个 Job 被停止并替换。}
  because:
    en: The default `concurrencyPolicy` is `Allow`, so runs can overlap. `Forbid` holds the new run back, and `Replace` stops the old one.
    zh-Hant: "`concurrencyPolicy` 預設是 `Allow`，所以各次執行可能重疊。`Forbid` 會擋下新的一次，`Replace` 會停止舊的一次。"
    zh-Hans: "`concurrencyPolicy` 默认是 `Allow`，所以各次运行可能重叠。`Forbid` 会拦下新的一次，`Replace` 会停止旧的一次。"

- maps: [KCNA/fundamentals/core-concepts]
  review: [sidecar, last-man-out]
  ask:
    en: A proxy has to start before a Pod's application and stop after it. How do you declare it?
    zh-Hant: 某個代理必須比 Pod 的應用程式先啟動、後停止。該怎麼宣告它？
    zh-Hans: 某个代理必须比 Pod 的应用先启动、后停止。该怎么声明它？
  right: {en: "As an init container with `restartPolicy: Always`", zh-Hant: "宣告為 `restartPolicy: Always` 的 init 容器", zh-Hans: "声明为 `restartPolicy: Always` 的 Init 容器"}
  wrong:
  - {en: As the first entry in the list `containers`, zh-Hant: 放在 `containers` 清單的第一項, zh-Hans: 放在 `containers` 列表的第一项}
  - {en: As a container that is named in `dependsOn`, zh-Hant: 宣告為容器，並讓應用程式在 `dependsOn` 指名它, zh-Hans: 声明为容器，并让应用在 `dependsOn` 中指定它}
  - {en: As an init container without further settings, zh-Hant: 宣告為沒有其他設定的 init 容器, zh-Hans: 声明为没有其他设置的 Init 容器}
  because:
    en: "Such an init container is a sidecar: it keeps running, and is stopped after the main containers. An ordinary init container has to exit first, and Pods have no `dependsOn`."
    zh-Hant: 這樣的 init 容器就是 sidecar：它會持續執行，並在主要容器之後才停止。一般的 init 容器必須先結束，而 Pod 沒有 `dependsOn`。
    zh-Hans: 这样的 Init 容器就是边车：它会持续运行，并在主容器之后才停止。普通的 Init 容器必须先退出，而 Pod 没有 `dependsOn`。

- maps: [KCNA/fundamentals/core-concepts]
  review: [probes]
  ask:
    en: A Pod is in the phase `Running`. What does that tell you?
    zh-Hant: 某個 Pod 處於 `Running` 階段。這代表什麼？
    zh-Hans: 某个 Pod 处于 `Running` 阶段。这说明什么？
  right: {en: At least one container runs or is being restarted., zh-Hant: 至少有一個容器在執行或正在重新啟動。, zh-Hans: 至少有一个容器在运行或正在重启。}
  wrong:
  - {en: Its containers have passed their readiness probes., zh-Hant: 它的容器都通過了就緒探測。, zh-Hans: 它的容器都通过了就绪探针。}
  - {en: The Services that select it send it requests., zh-Hant: 選取它的 Service 正把請求送給它。, zh-Hans: 选中它的 Service 正把请求发给它。}
  - {en: Its containers have not crashed since it was created., zh-Hant: 建立以來，它的容器都沒有當掉過。, zh-Hans: 创建以来，它的容器都没有崩溃过。}
  because:
    en: The phase is only a rough summary, and even a Pod in a crash loop has the phase `Running`. The condition `Ready` says whether the Pod can serve.
    zh-Hant: 階段只是粗略的摘要，就連不斷當掉的 Pod 也處於 `Running` 階段。Pod 能不能提供服務，要看 `Ready` 這個狀況。
    zh-Hans: 阶段只是粗略的概括，就连不断崩溃的 Pod 也处于 `Running` 阶段。Pod 能不能提供服务，要看 `Ready` 这个状况。

- maps: [KCNA/fundamentals/core-concepts]
  review: [pod-life, sigterm]
  ask:
    en: You delete a Pod with the default settings. How is its process stopped?
    zh-Hant: 你以預設設定刪除一個 Pod。它的行程會怎樣被停止？
    zh-Hans: 你以默认设置删除一个 Pod。它的进程会怎样被停止？
  right: {en: "It gets SIGTERM, and SIGKILL if it still runs after 30 s.", zh-Hant: 先收到 SIGTERM，30 秒後還在執行就收到 SIGKILL。, zh-Hans: 先收到 SIGTERM，30 秒后还在运行就收到 SIGKILL。}
  wrong:
  - {en: "It runs undisturbed for 30 s, and then gets SIGTERM.", zh-Hant: 先照常執行 30 秒，然後收到 SIGTERM。, zh-Hans: 先照常运行 30 秒，然后收到 SIGTERM。}
  - {en: It gets SIGTERM once its connections are closed., zh-Hant: 等現有的連線都關閉之後，才收到 SIGTERM。, zh-Hans: 等现有的连接都关闭之后，才收到 SIGTERM。}
  - {en: It gets SIGKILL as soon as a replacement is ready., zh-Hant: 替代的 Pod 一就緒，就收到 SIGKILL。, zh-Hans: 替代的 Pod 一就绪，就收到 SIGKILL。}
  because:
    en: The grace period is a deadline for shutting down, not a delay before it. Kubernetes waits neither for open connections nor for a replacement.
    zh-Hant: 寬限期是完成關閉的期限，不是關閉前的延遲。Kubernetes 不會等待現有的連線，也不會等待替代的 Pod。
    zh-Hans: 宽限期是完成关闭的期限，不是关闭前的延迟。Kubernetes 不会等待现有的连接，也不会等待替代的 Pod。
