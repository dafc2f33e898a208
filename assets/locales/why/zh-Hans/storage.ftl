volume-mounted = 卷 { $volume } 已挂载在 { $node } 上。
volume-unhindered = 没有发现卷 { $volume } 有问题。
volume-mounting = { $node } 上的 kubelet 还没有挂载卷 { $volume }。
volume-claim-missing = 卷 { $volume } 指定的 { $claim } 不存在。
volume-claim-deleted = 卷 { $volume } 指定的 { $claim } 已被删除。
volume-claim-leaving = 卷 { $volume } 指定的 { $claim } 正在删除中，新的 Pod 无法使用它。
volume-claim-unusable = 卷 { $volume } 需要 { $claim }，但它还没有绑定。
volume-claim-awaited = 卷 { $volume } 在等控制器管理器创建 { $claim }。
volume-use-claim = 把 claimName 设为 { $claim } 的名称。
volume-create-claim = 创建这个 PVC，这里以 1Gi 为例。它的卷一开始是空的。
volume-recover-claim = { $kept } 还保留着数据。移除它的 claimRef，再重新创建 PVC，并把 volumeName 设为这个卷。
volume-type-removed = { $kind } 类型的卷从 Kubernetes { $since } 起无法使用。
volume-use-driver = 改用 CSI 驱动 { $driver }。
volume-use-init-container = 用 Init 容器把代码仓库克隆到 emptyDir。
volume-use-other-storage = 改用 nfs，或由 CSI 驱动提供的 PVC。
volume-type-not-modelled = podlab 没有模拟 { $kind } 类型的卷。
volume-disk-missing = 卷指定的磁盘 { $disk } 不存在。
volume-export-missing = NFS 服务器 { $server } 没有导出 { $path }。
volume-server-silent = { $server } 没有 NFS 服务器响应。
volume-disks = 现有的磁盘：{ $disks }。
volume-use-disk = 让这个卷改为指向 { $disk }。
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
volume-grow = 把 PVC 请求的容量提高到 { $size }。卷可以在使用中扩容，但不能缩小。
volume-allow-and-grow = 把 { $class } 的 allowVolumeExpansion 设为 true，再把 PVC 请求的容量提高到 { $size }。
volume-make-room = 删除没有人需要的文件。

volume-nodes-unwell = { $holder } 只能在 { $nodes } 上使用，但那里现在不接受 Pod。
volume-nodes-excluded = { $holder } 只能在 { $nodes } 上使用，但 Pod 的 { $field } 排除了那里。
volume-wrong-node = { $holder } 只能在 { $nodes } 上使用，但 Pod 在 { $node } 上。
volume-other-zone = 磁盘在可用区 { $zone }，Pod 的节点 { $node } 却不在。磁盘只能连接到同一区的节点。
volume-nodes-full = { $holder } 只能在 { $nodes } 上使用，但 Pod 无法调度到那里。
volume-scheduler-says = 调度器的消息：{ $message }
volume-make-pod-fit = 让 Pod 能调度到那里。卷不能移到别的节点。
volume-follow = 移除 { $field }，让 Pod 可以在能使用这个卷的节点上运行。
volume-select-zone = 让 Pod 在可用区 { $zone } 运行。
volume-scheduler-bypassed = { $claim } 要等调度器选好节点才会得到卷。Pod 设置了 nodeName，所以调度器根本看不到它。
volume-select-node = 改用 nodeSelector 选择节点。
volume-one-pod-only = { $claim } 是 ReadWriteOncePod，而 { $other } 正在使用它。
volume-one-claim-each = 给这个 Pod 自己的 PVC，或结束 { $other }。

disk-attached = { $disk } 的磁盘已连接到 { $node }。
disk-attaching = { $disk } 的磁盘还没有连接到 { $node }。
disk-attach-failed = { $disk } 的磁盘无法连接到 { $node }：{ $message }
disk-detaching = { $disk } 的磁盘还在从 { $node } 分离。
disk-held-by-pod = { $disk } 的磁盘还连接在 { $node } 上，{ $pod } 正在那里使用它。它一次只能连接到一个节点。
disk-held-by-lost-node = { $disk } 的磁盘还连接在 { $node } 上，而它无法确认已经卸载。
disk-forced-detach = 旧 Pod 的对象消失 { $wait } 后，Kubernetes 才会强制分离。
disk-out-of-service = 如果 { $node } 不会再开机，就给它加上 out-of-service 污点，磁盘会立即释放。
disk-rollout-waits = { $workload } 的滚动更新要等新 Pod 就绪才移除旧 Pod，而新 Pod 在等旧 Pod 的卷。
disk-recreate = 改用 Recreate 策略，先结束旧的 Pod。
disk-replicas-share = { $workload } 的所有副本都挂载同一个卷，{ $mode ->
    [ReadWriteOncePod] 而它的访问模式 ReadWriteOncePod 只允许一个 Pod 使用。
    [ReadWriteOnce] 而它的访问模式 ReadWriteOnce 只允许一个节点使用。
    *[other] 而它只能挂接到一个节点。
    }
disk-one-replica = 只运行一个副本。
disk-more-replicas = 需要多个副本时，改用有 volumeClaimTemplates 的 StatefulSet，或 ReadWriteMany 的存储。
disk-same-node = 让这个 Pod 也在 { $node } 上运行：同一个节点上的 Pod 可以共享磁盘。

claim-bound = { $claim } 已绑定到 { $volume }，容量是 { $size }。
claim-awaits-consumer = { $claim } 是 Pending，这是正常的：StorageClass { $class } 要等有 Pod 使用才会绑定。
claim-awaits-scheduling = { $claim } 要等 { $pod } 调度后才会得到卷。
claim-volume-unusable = { $claim } 已绑定，但 { $volume } 无法连接或挂载。
claim-lost = { $claim } 是 Lost：它绑定的 { $volume } 不见了。
claim-misbound = { $claim } 是 Lost：它绑定的 { $volume } 现在属于 { $other }。
claim-replace = 为同一块磁盘重新创建 { $volume }。如果磁盘也不见了，就重建 PVC 并恢复备份。
claim-in-use = { $claim } 已被删除，但只要 { $pods } 还在使用，它就会保留。
claim-leaving = { $claim } 已被删除，也没有 Pod 使用。控制器管理器接下来会移除它。
claim-delete-users = 删除无法收回。要完成删除，就删除使用它的 Pod。{ $loses_data ->
    [yes] 数据会随 PVC 一起删除。
   *[other] 持久卷会保留数据。
}
claim-binding = { $volume } 匹配 { $claim }，控制器管理器还没有绑定它们。
claim-gets-default = { $claim } 没有指定 StorageClass，控制器管理器还没有给它默认的 { $class }。
claim-volume-missing = { $claim } 指定的 { $volume } 不存在。
claim-no-default-class = { $claim } 没有指定 StorageClass，集群没有默认的 StorageClass，也没有匹配的持久卷。
claim-wants-no-class = { $claim } 的 storageClassName 是空字符串，所以不会为它创建持久卷，也没有匹配的持久卷。
claim-class-missing = { $claim } 请求的 StorageClass { $class } { $deleted ->
    [yes] 已被删除
   *[other] 不存在
}。
claim-no-static-volume = { $claim } 请求的 StorageClass { $class } 不会创建持久卷，也没有属于它的持久卷。
claim-classes = 现有的 StorageClass：{ $classes }。
claim-from-template = { $claim } 是按照 { $owner } 里的模板创建的。模板也要修正，否则下一个 PVC 还会有同样的问题。
claim-set-steps-aside = { $set } 会立即按模板重新创建这个 PVC，所以这些命令会暂时删除该 StatefulSet。它的 Pod 会继续运行。
claim-use-class = 把 storageClassName 设为 { $class }。要修改它，必须删除 PVC 再重新创建。
claim-use-volume = 把 volumeName 设为 { $volume } 的名称。要修改它，必须删除 PVC 再重新创建。
claim-make-default = 把 { $class } 设为默认。
claim-create-volume = 创建匹配这个 PVC 的 PersistentVolume。
claim-create-class = 创建 StorageClass { $class }，或 storageClassName 是这个名称的 PersistentVolume。
claim-other-class = { $claim } 无法绑定到 { $volume }：它请求的 StorageClass 是 { $wanted }，而卷的是 { $offered }。
claim-too-large = { $claim } 无法绑定到 { $volume }：它请求 { $wanted }，而卷只有 { $offered }。
claim-other-access = { $claim } 无法绑定到 { $volume }：它请求 { $wanted }，而卷只提供 { $offered }。
claim-other-field = { $claim } 无法绑定到 { $volume }：它请求的 { $field } 是 { $wanted }，而卷的是 { $offered }。
claim-other-labels = { $claim } 无法绑定到 { $volume }：它选择带有 { $wanted } 的卷，而这个卷的标签是 { $offered }。
claim-volume-released = { $claim } 无法绑定到 { $volume }，因为先前的 PVC 用过它。
claim-volume-taken = { $claim } 无法绑定到 { $volume }，因为它属于 { $other }。一个持久卷只供一个 PVC 使用。
claim-volume-leaving = { $claim } 无法绑定到 { $volume }，因为它正在删除中。
claim-ask-for = 让 PVC 改为请求 `{ $value }`。要修改它，必须删除 PVC 再重新创建。
claim-drop-selector = 删除选择器，或创建带有这些标签的 PersistentVolume。
claim-label-volume = 如果要的就是 { $volume }，就为它加上标签 { $labels }。
claim-own-volume = 为这个 PVC 另外创建一个 PersistentVolume。
claim-class-unwell = { $claim } 是 Pending：{ $class } 无法创建它的卷。
claim-provisioning = { $claim } 在等驱动 { $driver } 为它创建的卷。
claim-provisioning-failed = { $claim } 最近一次的警告是：{ $message }
claim-access-unsupported = { $claim } 请求 { $mode }，但驱动 { $driver } 的磁盘不提供这种模式。
claim-read-write-once = 改为请求 ReadWriteOnce。要在节点之间共享文件，请用 NFS。
claim-selector-unsupported = { $claim } 的 `spec.selector` 没有匹配任何 PersistentVolume，而 { $driver } 不会为带选择器的 PVC 创建卷。
claim-source-missing = { $claim } 要从 { $source } 复制，但它不存在。
claim-source-unready = { $claim } 要从 { $source } 复制，但它还没有就绪。
claim-source-larger = { $claim } 请求 { $wanted }，但复制 { $source } 需要 { $needed }。
claim-use-source = 把 PVC 的 dataSource 设为 { $source }。要修改它，必须删除 PVC 再重新创建。
claim-as-large-as-source = 把 PVC 请求的容量提高到 { $needed }。要修改它，必须删除 PVC 再重新创建。
claim-resizing = { $claim } 在等驱动把磁盘扩容到 { $size }。
claim-resize-awaits-pod = { $claim } 的磁盘已扩容到 { $size }，但要有 Pod 挂载它，文件系统才会扩容。
claim-resize-awaits-node = { $claim } 的磁盘已扩容到 { $size }，{ $node } 上的 kubelet 还没有扩容文件系统。
claim-resize-impossible = { $claim } 现在请求 { $size }，但它的卷没有能扩容它的 CSI 驱动。
claim-start-pod = 启动一个使用这个 PVC 的 Pod。
claim-copy-to-larger = 把数据复制到较大的卷。

pv-available = { $volume } 是 Available，容量是 { $size }。
pv-bound = { $volume } 已绑定到命名空间 { $namespace } 的 { $claim }。
pv-pending =控制器管理器还没有处理 { $volume }。
pv-released = { $volume } 是 Released：它保留着已删除的 { $claim } 的数据；只要 claimRef 还指着那个 PVC，就不会绑定其他 PVC。
pv-reclaim-failed = { $volume } 的回收策略 { $policy } 失败了：{ $message }
pv-reclaiming = { $volume } 已经没有 PVC，正在删除中。
pv-free = 移除它的 claimRef。下一个 PVC 会得到这个持久卷和旧的数据。
pv-retain = 手动创建的持久卷请使用回收策略 Retain。
pv-in-use = { $volume } 已被删除，但只要 { $claim } 还绑定着，它就会保留。
pv-delete-claim = 删除无法收回。要完成删除，先保存数据，再删除 { $claim }。
pv-no-node = { $volume } 只能在有 { $wanted } 的节点上使用，但没有这样的节点。
pv-node-values = 各节点的 { $key } 有这些值：{ $values }。
pv-use-value = 如果数据在 { $value } 上，就把这个值写进卷的 nodeAffinity。要修改它，必须删除 PersistentVolume 再重新创建。
pv-restore-node = 恢复带有这个标签的节点。数据存放在那个节点上，Kubernetes 不会迁移它。

class-healthy = { $class } 可以创建卷：它的驱动 { $driver } 正在运行。
class-static = { $class } 不会创建卷。它的 PVC 会绑定到事先创建的持久卷。
class-other-default = { $other } 也被标为默认，没有指定 StorageClass 的 PVC 会使用那一个。
class-unknown-provisioner = { $class } 指定的 provisioner { $driver } 没有在这个集群里运行。
class-use-provisioner = 把 provisioner 设为 { $driver }。要修改它，必须删除 StorageClass 再重新创建。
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
