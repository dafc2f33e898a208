volume-mounted = 卷 { $volume } 已挂载在 { $node } 上。
volume-unhindered = 没有东西阻碍卷 { $volume }。
volume-mounting = { $node } 上的 kubelet 还没有挂载卷 { $volume }。
volume-claim-missing = 卷 { $volume } 指定的 { $claim } 不存在。
volume-claim-deleted = 卷 { $volume } 指定的 { $claim } 已被删除。
volume-claim-leaving = 卷 { $volume } 指定的 { $claim } 正在删除中，新的 Pod 无法使用它。
volume-claim-unusable = 卷 { $volume } 需要 { $claim }，但它还没有绑定。
volume-claim-awaited = 卷 { $volume } 在等 controller manager 创建 { $claim }。
volume-use-claim = 改为指定 { $claim }。
volume-create-claim = 创建这个 PVC，这里以 1Gi 为例。它的卷一开始是空的。
volume-recover-claim = { $kept } 还保留着数据。释放它，再为它重新创建 PVC。
volume-type-removed = { $kind } 类型的卷从 Kubernetes { $since } 起无法使用。
volume-use-driver = 改用 CSI 驱动 { $driver }。
volume-use-init-container = 用 Init 容器把仓库克隆到 emptyDir。
volume-use-other-storage = 改用 nfs，或由 CSI 驱动提供的 PVC。
volume-type-not-modelled = podlab 没有模拟 { $kind } 类型的卷。
volume-disk-missing = 卷指定的磁盘 { $disk } 不存在。
volume-export-missing = NFS 服务器 { $server } 没有导出 { $path }。
volume-server-silent = { $server } 没有 NFS 服务器响应。
volume-disks = 现有的是：{ $disks }。
volume-use-disk = 改为指定 { $disk }。
volume-path-missing = { $node } 上没有 hostPath { $path }，而类型 { $kind } 不会创建它。
volume-path-other-type = { $node } 上的 hostPath { $path } 是{ $is_file ->
    [yes] 文件
   *[other] 目录
}，但卷的类型是 { $kind }。
volume-local-path-missing = { $node } 上没有 local 卷的路径 { $path }。
volume-near-path = 有一个 { $path }，名称几乎一样。
volume-use-path = 改为挂载 { $path }。
volume-use-type = 改用类型 { $kind }。
volume-create-path = 在 { $node } 上创建这个{ $is_file ->
    [yes] 文件
   *[other] 目录
}。它一开始是空的。
volume-full = { $disk } 的磁盘已满：{ $size } 都用完了，写入会出现“No space left on device”。
volume-largest = 那块磁盘上的 { $path } 占了 { $size }。
volume-grow = 改为请求 { $size }。卷可以在使用中扩容，但不能缩小。
volume-allow-and-grow = 在 { $class } 允许扩容，再请求 { $size }。
volume-make-room = 删除没有人需要的文件。

volume-nodes-unwell = { $holder } 只能在 { $nodes } 上使用，但那里现在不接受 Pod。
volume-nodes-excluded = { $holder } 只能在 { $nodes } 上使用，但 Pod 的 { $field } 排除了那里。
volume-wrong-node = { $holder } 只能在 { $nodes } 上使用，但 Pod 在 { $node } 上。
volume-other-zone = 磁盘在可用区 { $zone }，Pod 的节点 { $node } 却不在。磁盘只能连接到同一区的节点。
volume-nodes-full = { $holder } 只能在 { $nodes } 上使用，但 Pod 无法调度到那里。
volume-scheduler-says = 调度器的消息：{ $message }
volume-make-pod-fit = 让 Pod 能调度到那里。卷不会移动。
volume-follow = 移除 { $field }，让 Pod 跟着它的卷走。
volume-select-zone = 让 Pod 在可用区 { $zone } 运行。
volume-scheduler-bypassed = { $claim } 要等调度器选好节点才会得到卷。Pod 设置了 nodeName，所以调度器根本看不到它。
volume-select-node = 改用 nodeSelector 选择节点。
volume-one-pod-only = { $claim } 是 ReadWriteOncePod，而 { $other } 正在使用它。
volume-one-claim-each = 给这个 Pod 自己的 PVC，或结束 { $other }。

disk-attached = { $disk } 的磁盘已连接到 { $node }。
disk-attaching = { $disk } 的磁盘还没有连接到 { $node }。
disk-attach-failed = { $disk } 的磁盘无法连接到 { $node }：{ $message }
disk-detaching = { $disk } 的磁盘还在从 { $node } 分离。
disk-held-by-pod = { $disk } 的磁盘一次只能连接到一个节点。现在连接在 { $node } 上，供 { $pod } 使用。
disk-held-by-lost-node = { $disk } 的磁盘还连接在 { $node } 上，而它无法确认已经卸载。
disk-forced-detach = 旧 Pod 的对象消失 { $wait } 后，Kubernetes 才会强制分离。
disk-out-of-service = 如果 { $node } 不会再开机，就声明它 out of service，磁盘会立即释放。
disk-rollout-waits = { $workload } 的滚动更新要等新 Pod 就绪才移除旧 Pod，而新 Pod 在等旧 Pod 的卷。
disk-recreate = 改用 Recreate 策略，先结束旧的 Pod。
disk-replicas-share = { $workload } 的所有副本都指定同一个卷，但它无法同时供它们使用。
disk-one-replica = 只运行一个副本。需要更多副本时，改用有 volumeClaimTemplates 的 StatefulSet，或 ReadWriteMany 的存储。
disk-same-node = 让这个 Pod 也在 { $node } 上运行：同一个节点上的 Pod 可以共享磁盘。

claim-bound = { $claim } 已绑定到 { $volume }，容量是 { $size }。
claim-awaits-consumer = { $claim } 是 Pending，这是正常的：StorageClass { $class } 要等有 Pod 使用才会绑定。
claim-awaits-scheduling = { $claim } 要等 { $pod } 调度后才会得到卷。
claim-volume-unusable = { $claim } 已绑定，但 { $volume } 无法连接或挂载。
claim-lost = { $claim } 是 Lost：它绑定的 { $volume } 不见了。
claim-misbound = { $claim } 是 Lost：它绑定的 { $volume } 现在属于 { $other }。
claim-replace = 为同一块磁盘重新创建 { $volume }。如果磁盘也不见了，就重建 PVC 并恢复备份。
claim-in-use = { $claim } 已被删除，但只要 { $pods } 还在使用，它就会保留。
claim-leaving = { $claim } 已被删除，也没有 Pod 使用。controller manager 会让它消失。
claim-delete-users = 删除无法收回。要完成删除，就删除使用它的 Pod。{ $loses_data ->
    [yes] 数据会随 PVC 一起删除。
   *[other] PV 会保留数据。
}
claim-binding = { $volume } 匹配 { $claim }，controller manager 还没有绑定它们。
claim-gets-default = { $claim } 没有指定 StorageClass，controller manager 还没有给它默认的 { $class }。
claim-volume-missing = { $claim } 指定的 { $volume } 不存在。
claim-no-default-class = { $claim } 没有指定 StorageClass，集群没有默认的 StorageClass，也没有匹配的 PV。
claim-wants-no-class = { $claim } 的 storageClassName 是空字符串，所以不会为它创建 PV，也没有匹配的 PV。
claim-class-missing = { $claim } 请求的 StorageClass { $class } { $deleted ->
    [yes] 已被删除
   *[other] 不存在
}。
claim-no-static-volume = { $claim } 请求的 StorageClass { $class } 不会创建 PV，也没有属于它的 PV。
claim-classes = 现有的 StorageClass：{ $classes }。
claim-from-template = { $claim } 是按照 { $owner } 里的模板创建的。模板也要修正，否则下一个 PVC 还是一样。
claim-use-class = 改为请求 StorageClass { $class }。这需要重建 PVC。
claim-use-volume = 改为指定 { $volume }。这需要重建 PVC。
claim-make-default = 把 { $class } 设为默认。
claim-create-volume = 创建匹配这个 PVC 的 PersistentVolume。
claim-create-class = 创建 StorageClass { $class }，或 storageClassName 是这个名称的 PersistentVolume。
claim-other-class = { $claim } 请求的 StorageClass 是 { $wanted }，{ $volume } 的是 { $offered }。
claim-too-large = { $claim } 请求 { $wanted }，{ $volume } 只有 { $offered }。
claim-other-access = { $claim } 请求 { $wanted }，{ $volume } 只提供 { $offered }。
claim-other-field = { $claim } 请求的 { $field } 是 { $wanted }，{ $volume } 的是 { $offered }。
claim-other-labels = { $claim } 选择有 { $wanted } 的 PV，{ $volume } 的标签是 { $offered }。
claim-volume-released = { $claim } 无法使用 { $volume }，因为先前的 PVC 用过它。
claim-volume-taken = { $claim } 无法使用 { $volume }，因为它属于 { $other }。一个 PV 只供一个 PVC 使用。
claim-volume-leaving = { $claim } 无法使用 { $volume }，因为它正在删除中。
claim-ask-for = 改为请求 `{ $value }`。这需要重建 PVC。
claim-drop-selector = 移除选择器。这需要重建 PVC。
claim-label-volume = 如果要的就是 { $volume }，就为它加上标签 { $labels }。
claim-own-volume = 为这个 PVC 另外创建一个 PersistentVolume。
claim-class-unwell = { $claim } 是 Pending：{ $class } 无法创建它的卷。
claim-provisioning = { $claim } 在等驱动 { $driver } 为它创建的卷。
claim-provisioning-failed = { $claim } 最近一次的警告是：{ $message }
claim-access-unsupported = { $claim } 请求 { $mode }，但驱动 { $driver } 的磁盘不提供这种模式。
claim-read-write-once = 改为请求 ReadWriteOnce。要在节点之间共享文件，请用 NFS。
claim-source-missing = { $claim } 要从 { $source } 复制，但它不存在。
claim-source-unready = { $claim } 要从 { $source } 复制，但它还没有就绪。
claim-source-larger = { $claim } 请求 { $wanted }，但复制 { $source } 需要 { $needed }。
claim-use-source = 改为从 { $source } 复制。这需要重建 PVC。
claim-as-large-as-source = 改为请求 { $needed }。这需要重建 PVC。
claim-resizing = { $claim } 在等驱动把磁盘扩容到 { $size }。
claim-resize-awaits-pod = { $claim } 的磁盘已扩容到 { $size }，但要有 Pod 挂载它，文件系统才会扩容。
claim-resize-awaits-node = { $claim } 的磁盘已扩容到 { $size }，{ $node } 上的 kubelet 还没有扩容文件系统。
claim-resize-impossible = { $claim } 现在请求 { $size }，但它的卷没有能扩容它的 CSI 驱动。
claim-start-pod = 启动一个使用这个 PVC 的 Pod。
claim-copy-to-larger = 把数据复制到较大的卷。

pv-available = { $volume } 是 Available，容量是 { $size }。
pv-bound = { $volume } 已绑定到命名空间 { $namespace } 的 { $claim }。
pv-pending = controller manager 还没有处理 { $volume }。
pv-released = { $volume } 是 Released：它保留着已删除的 { $claim } 的数据；只要 claimRef 还指着那个 PVC，就不会绑定其他 PVC。
pv-reclaim-failed = { $volume } 的回收策略 { $policy } 失败了：{ $message }
pv-reclaiming = { $volume } 已经没有 PVC，正在删除中。
pv-free = 移除它的 claimRef。下一个 PVC 会得到这个 PV 和旧的数据。
pv-retain = 手动创建的 PV 请使用回收策略 Retain。
pv-in-use = { $volume } 已被删除，但只要 { $claim } 还绑定着，它就会保留。
pv-delete-claim = 删除无法收回。要完成删除，先保存数据，再删除 { $claim }。
pv-no-node = { $volume } 只能在有 { $wanted } 的节点上使用，但没有这样的节点。
pv-node-values = 各节点的 { $key } 有这些值：{ $values }。
pv-use-value = 如果数据在 { $value } 上，就改为指定它。这需要重建 PersistentVolume。
pv-restore-node = 让这样的节点回来。数据在那里，不会移动。

class-healthy = { $class } 可以创建卷：它的驱动 { $driver } 正在运行。
class-static = { $class } 不会创建卷。它的 PVC 会绑定到事先创建的 PV。
class-other-default = { $other } 也被标为默认，PVC 会使用那一个。
class-unknown-provisioner = { $class } 指定的 provisioner { $driver } 没有在这个集群里运行。
class-use-provisioner = 改为指定 provisioner { $driver }。这需要重建 StorageClass。
class-no-topology = 没有节点匹配 { $class } 的 allowedTopologies。
class-drop-topologies = 改为指定有节点的可用区，或移除 allowedTopologies。
driver-not-installed = 没有安装 CSI 驱动 { $driver }。
driver-install = 安装 CSI 驱动 { $driver }。
driver-controller-down = CSI 驱动 { $driver } 的控制器无法工作，所以无法创建、连接或扩容磁盘。
driver-controller-scaled-down = CSI 驱动 { $driver } 的控制器 { $controller } 被缩容到 0 个副本。
driver-controller-deleted = CSI 驱动 { $driver } 的控制器 { $controller } 已被删除。
driver-start-controller = 把它调整为 1 个副本。
driver-plugin-down = CSI 驱动 { $driver } 的节点插件没有在 { $node } 上运行，所以那个节点无法挂载它的磁盘。
driver-plugin-absent = { $node } 无法挂载 CSI 驱动 { $driver } 的磁盘：{ $set } 在那里没有 Pod。
driver-run-plugin = 让驱动的 DaemonSet 在 { $node } 上运行。

snapshot-ready = { $snapshot } 已就绪。恢复它的 PVC 需要 { $size }。
snapshot-taking = 正在创建 { $snapshot }。
snapshot-failed = { $snapshot } 失败了：{ $message }
snapshot-no-controller = { $snapshot } 不会被创建：没有快照控制器在运行。
snapshot-names-missing = { $snapshot } 指定的 { $object } 不存在。
snapshot-claim-unbound = { $snapshot } 没有东西可以复制：{ $claim } 还没有绑定。
snapshot-not-csi = 无法创建 { $snapshot }：{ $volume } 不是 CSI 卷。
snapshot-no-default-class = { $snapshot } 没有指定 VolumeSnapshotClass，驱动 { $driver } 也没有默认的。
snapshot-other-driver = { $class } 是给驱动 { $wanted } 用的，卷却属于 { $driver }。
snapshot-use = 重建快照，改为指定 { $object }。
snapshot-create-class = 为驱动 { $driver } 创建 VolumeSnapshotClass。
