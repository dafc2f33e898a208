volume-mounted =磁碟區 { $volume } 已掛載在 { $node } 上。
volume-unhindered = 沒有發現磁碟區 { $volume } 有問題。
volume-mounting = { $node } 上的 kubelet 還沒有掛載磁碟區 { $volume }。
volume-claim-missing =磁碟區 { $volume } 指名的 { $claim } 不存在。
volume-claim-deleted =磁碟區 { $volume } 指名的 { $claim } 已被刪除。
volume-claim-leaving =磁碟區 { $volume } 指名的 { $claim } 正在刪除中，新的 Pod 無法使用它。
volume-claim-unusable =磁碟區 { $volume } 需要 { $claim }，但它還沒有綁定。
volume-claim-awaited =磁碟區 { $volume } 在等控制器管理器建立 { $claim }。
volume-use-claim = 把 claimName 設為 { $claim } 的名稱。
volume-create-claim = 建立這個 PVC，這裡以 1Gi 為例。它的磁碟區一開始是空的。
volume-recover-claim = { $kept } 還保有資料。移除它的 claimRef，再重新建立 PVC，並把 volumeName 設為這個磁碟區。
volume-type-removed = { $kind } 類型的磁碟區從 Kubernetes { $since } 起無法使用。
volume-use-driver = 改用 CSI 驅動程式 { $driver }。
volume-use-init-container = 用 Init 容器把儲存庫複製到 emptyDir。
volume-use-other-storage = 改用 nfs，或由 CSI 驅動程式提供的 PVC。
volume-type-not-modelled = podlab 沒有模擬 { $kind } 類型的磁碟區。
volume-disk-missing =磁碟區指名的磁碟 { $disk } 不存在。
volume-export-missing = NFS 伺服器 { $server } 沒有匯出 { $path }。
volume-server-silent = { $server } 沒有 NFS 伺服器回應。
volume-disks = 現有的磁碟：{ $disks }。
volume-use-disk = 讓這個磁碟區改為指向 { $disk }。
volume-path-missing = { $node } 上沒有 hostPath { $path }，而類型 { $kind } 不會建立它。
volume-path-other-type = { $node } 上的 hostPath { $path } 是{ $is_file ->
    [yes] 檔案
   *[other] 目錄
}，但磁碟區的類型是 { $kind }。
volume-local-path-missing = { $node } 上沒有 local 磁碟區的路徑 { $path }。
volume-near-path = 有一個 { $path }，名稱幾乎一樣。
volume-use-path = 改為掛載 { $path }。
volume-use-type = 改用類型 { $kind }。
volume-create-path = 在 { $node } 上建立這個{ $is_file ->
    [yes] 檔案
   *[other] 目錄
}。它一開始是空的。
volume-full = { $disk } 的磁碟已滿：{ $size } 都用完了，寫入會出現「No space left on device」。
volume-largest = 那顆磁碟上的 { $path } 佔了 { $size }。
volume-grow = 把 PVC 請求的容量提高到 { $size }。磁碟區可以在使用中擴充，但不能縮小。
volume-allow-and-grow = 把 { $class } 的 allowVolumeExpansion 設為 true，再把 PVC 請求的容量提高到 { $size }。
volume-make-room = 刪除沒有人需要的檔案。

volume-nodes-unwell = { $holder } 只能在 { $nodes } 上使用，但那裡現在不接受 Pod。
volume-nodes-excluded = { $holder } 只能在 { $nodes } 上使用，但 Pod 的 { $field } 排除了那裡。
volume-wrong-node = { $holder } 只能在 { $nodes } 上使用，但 Pod 在 { $node } 上。
volume-other-zone = 磁碟在可用區 { $zone }，Pod 的節點 { $node } 卻不在。磁碟只能連接到同一區的節點。
volume-nodes-full = { $holder } 只能在 { $nodes } 上使用，但 Pod 無法排程到那裡。
volume-scheduler-says = 排程器的訊息：{ $message }
volume-make-pod-fit = 讓 Pod 能排程到那裡。磁碟區不能搬到別的節點。
volume-follow = 移除 { $field }，讓 Pod 可以在能使用這個磁碟區的節點上執行。
volume-select-zone = 讓 Pod 在可用區 { $zone } 執行。
volume-scheduler-bypassed = { $claim } 要等排程器選好節點才會得到磁碟區。Pod 設定了 nodeName，所以排程器根本看不到它。
volume-select-node = 改用 nodeSelector 選擇節點。
volume-one-pod-only = { $claim } 是 ReadWriteOncePod，而 { $other } 正在使用它。
volume-one-claim-each = 給這個 Pod 自己的 PVC，或結束 { $other }。

disk-attached = { $disk } 的磁碟已連接到 { $node }。
disk-attaching = { $disk } 的磁碟還沒有連接到 { $node }。
disk-attach-failed = { $disk } 的磁碟無法連接到 { $node }：{ $message }
disk-detaching = { $disk } 的磁碟還在從 { $node } 卸離。
disk-held-by-pod = { $disk } 的磁碟還連接在 { $node } 上，{ $pod } 正在那裡使用它。它一次只能連接到一個節點。
disk-held-by-lost-node = { $disk } 的磁碟還連接在 { $node } 上，而它無法確認已經卸載。
disk-forced-detach = 舊 Pod 的物件消失 { $wait } 後，Kubernetes 才會強制卸離。
disk-out-of-service = 如果 { $node } 不會再開機，就替它加上 out-of-service 污點，磁碟會立即釋放。
disk-rollout-waits = { $workload } 的滾動更新要等新 Pod 就緒才移除舊 Pod，而新 Pod 在等舊 Pod 的磁碟區。
disk-recreate = 改用 Recreate 策略，先結束舊的 Pod。
disk-replicas-share = { $workload } 的所有副本都掛載同一個磁碟區，{ $mode ->
    [ReadWriteOncePod] 而它的存取模式 ReadWriteOncePod 只允許一個 Pod 使用。
    [ReadWriteOnce] 而它的存取模式 ReadWriteOnce 只允許一個節點使用。
    *[other] 而它只能連接到一個節點。
    }
disk-one-replica = 只執行一個副本。
disk-more-replicas = 需要多個副本時，改用有 volumeClaimTemplates 的 StatefulSet，或 ReadWriteMany 的儲存空間。
disk-same-node = 讓這個 Pod 也在 { $node } 上執行：同一個節點上的 Pod 可以共用磁碟。

claim-bound = { $claim } 已綁定到 { $volume }，容量是 { $size }。
claim-awaits-consumer = { $claim } 是 Pending，這是正常的：StorageClass { $class } 要等有 Pod 使用才會綁定。
claim-awaits-scheduling = { $claim } 要等 { $pod } 排程後才會得到磁碟區。
claim-volume-unusable = { $claim } 已綁定，但 { $volume } 無法連接或掛載。
claim-lost = { $claim } 是 Lost：它綁定的 { $volume } 不見了。
claim-misbound = { $claim } 是 Lost：它綁定的 { $volume } 現在屬於 { $other }。
claim-replace = 為同一顆磁碟重新建立 { $volume }。如果磁碟也不見了，就重建 PVC 並還原備份。
claim-in-use = { $claim } 已被刪除，但只要 { $pods } 還在使用，它就會留著。
claim-leaving = { $claim } 已被刪除，也沒有 Pod 使用。控制器管理器接下來會移除它。
claim-delete-users = 刪除無法收回。要完成刪除，就刪除使用它的 Pod。{ $loses_data ->
    [yes] 資料會隨 PVC 一起刪除。
   *[other] PV 會保留資料。
}
claim-binding = { $volume } 符合 { $claim }，控制器管理器還沒有綁定它們。
claim-gets-default = { $claim } 沒有指名 StorageClass，控制器管理器還沒有給它預設的 { $class }。
claim-volume-missing = { $claim } 指名的 { $volume } 不存在。
claim-no-default-class = { $claim } 沒有指名 StorageClass，叢集沒有預設的 StorageClass，也沒有符合的 PV。
claim-wants-no-class = { $claim } 的 storageClassName 是空字串，所以不會為它建立 PV，也沒有符合的 PV。
claim-class-missing = { $claim } 要求的 StorageClass { $class } { $deleted ->
    [yes] 已被刪除
   *[other] 不存在
}。
claim-no-static-volume = { $claim } 要求的 StorageClass { $class } 不會建立 PV，也沒有屬於它的 PV。
claim-classes = 現有的 StorageClass：{ $classes }。
claim-from-template = { $claim } 是依照 { $owner } 裡的範本建立的。範本也要修正，否則下一個 PVC 還是會有同樣的問題。
claim-set-steps-aside = { $set } 會立刻依範本重新建立這個 PVC，所以這些指令會暫時刪除該 StatefulSet。它的 Pod 會繼續執行。
claim-use-class = 把 storageClassName 設為 { $class }。要修改它，必須刪除 PVC 再重新建立。
claim-use-volume = 把 volumeName 設為 { $volume } 的名稱。要修改它，必須刪除 PVC 再重新建立。
claim-make-default = 把 { $class } 設為預設。
claim-create-volume = 建立符合這個 PVC 的 PersistentVolume。
claim-create-class = 建立 StorageClass { $class }，或 storageClassName 是這個名稱的 PersistentVolume。
claim-other-class = { $claim } 無法綁定到 { $volume }：它要求的 StorageClass 是 { $wanted }，而磁碟區的是 { $offered }。
claim-too-large = { $claim } 無法綁定到 { $volume }：它請求 { $wanted }，而磁碟區只有 { $offered }。
claim-other-access = { $claim } 無法綁定到 { $volume }：它要求 { $wanted }，而磁碟區只提供 { $offered }。
claim-other-field = { $claim } 無法綁定到 { $volume }：它要求的 { $field } 是 { $wanted }，而磁碟區的是 { $offered }。
claim-other-labels = { $claim } 無法綁定到 { $volume }：它選擇帶有 { $wanted } 的磁碟區，而這個磁碟區的標籤是 { $offered }。
claim-volume-released = { $claim } 無法綁定到 { $volume }，因為先前的 PVC 用過它。
claim-volume-taken = { $claim } 無法綁定到 { $volume }，因為它屬於 { $other }。一個 PV 只供一個 PVC 使用。
claim-volume-leaving = { $claim } 無法綁定到 { $volume }，因為它正在刪除中。
claim-ask-for = 讓 PVC 改為請求 `{ $value }`。要修改它，必須刪除 PVC 再重新建立。
claim-drop-selector = 移除選擇器，或建立帶有這些標籤的 PersistentVolume。
claim-label-volume = 如果要的就是 { $volume }，就替它加上標籤 { $labels }。
claim-own-volume = 為這個 PVC 另外建立一個 PersistentVolume。
claim-class-unwell = { $claim } 是 Pending：{ $class } 無法建立它的磁碟區。
claim-provisioning = { $claim } 在等驅動程式 { $driver } 為它建立的磁碟區。
claim-provisioning-failed = { $claim } 最近一次的警告是：{ $message }
claim-access-unsupported = { $claim } 要求 { $mode }，但驅動程式 { $driver } 的磁碟不提供這種模式。
claim-read-write-once = 改為要求 ReadWriteOnce。要在節點之間共用檔案，請用 NFS。
claim-selector-unsupported = { $claim } 的 `spec.selector` 沒有符合任何 PersistentVolume，而 { $driver } 不會為帶選擇器的 PVC 建立磁碟區。
claim-source-missing = { $claim } 要從 { $source } 複製，但它不存在。
claim-source-unready = { $claim } 要從 { $source } 複製，但它還沒有就緒。
claim-source-larger = { $claim } 請求 { $wanted }，但複製 { $source } 需要 { $needed }。
claim-use-source = 把 PVC 的 dataSource 設為 { $source }。要修改它，必須刪除 PVC 再重新建立。
claim-as-large-as-source = 把 PVC 請求的容量提高到 { $needed }。要修改它，必須刪除 PVC 再重新建立。
claim-resizing = { $claim } 在等驅動程式把磁碟擴充到 { $size }。
claim-resize-awaits-pod = { $claim } 的磁碟已擴充到 { $size }，但要有 Pod 掛載它，檔案系統才會擴充。
claim-resize-awaits-node = { $claim } 的磁碟已擴充到 { $size }，{ $node } 上的 kubelet 還沒有擴充檔案系統。
claim-resize-impossible = { $claim } 現在請求 { $size }，但它的磁碟區沒有能擴充它的 CSI 驅動程式。
claim-start-pod = 啟動一個使用這個 PVC 的 Pod。
claim-copy-to-larger = 把資料複製到較大的磁碟區。

pv-available = { $volume } 是 Available，容量是 { $size }。
pv-bound = { $volume } 已綁定到命名空間 { $namespace } 的 { $claim }。
pv-pending =控制器管理器還沒有處理 { $volume }。
pv-released = { $volume } 是 Released：它保留著已刪除的 { $claim } 的資料；只要 claimRef 還指著那個 PVC，就不會綁定其他 PVC。
pv-reclaim-failed = { $volume } 的回收策略 { $policy } 失敗了：{ $message }
pv-reclaiming = { $volume } 已經沒有 PVC，正在刪除中。
pv-free = 移除它的 claimRef。下一個 PVC 會得到這個 PV 和舊的資料。
pv-retain = 手動建立的 PV 請使用回收策略 Retain。
pv-in-use = { $volume } 已被刪除，但只要 { $claim } 還綁定著，它就會留著。
pv-delete-claim = 刪除無法收回。要完成刪除，先保存資料，再刪除 { $claim }。
pv-no-node = { $volume } 只能在有 { $wanted } 的節點上使用，但沒有這樣的節點。
pv-node-values = 各節點的 { $key } 有這些值：{ $values }。
pv-use-value = 如果資料在 { $value } 上，就把這個值寫進磁碟區的 nodeAffinity。要修改它，必須刪除 PersistentVolume 再重新建立。
pv-restore-node = 恢復帶有這個標籤的節點。資料存放在那個節點上，Kubernetes 不會搬移它。

class-healthy = { $class } 可以建立磁碟區：它的驅動程式 { $driver } 正在執行。
class-static = { $class } 不會建立磁碟區。它的 PVC 會綁定到事先建立的 PV。
class-other-default = { $other } 也被標為預設，沒有指定 StorageClass 的 PVC 會使用那一個。
class-unknown-provisioner = { $class } 指名的 provisioner { $driver } 沒有在這個叢集裡執行。
class-use-provisioner = 把 provisioner 設為 { $driver }。要修改它，必須刪除 StorageClass 再重新建立。
class-no-topology = 沒有節點符合 { $class } 的 allowedTopologies。
class-drop-topologies = 改為指名有節點的可用區，或移除 allowedTopologies。
driver-not-installed = 沒有安裝 CSI 驅動程式 { $driver }。
driver-install = 安裝 CSI 驅動程式 { $driver }。
driver-controller-down = CSI 驅動程式 { $driver } 的控制器無法運作，所以無法建立、連接或擴充磁碟。
driver-controller-scaled-down = CSI 驅動程式 { $driver } 的控制器 { $controller } 被縮減到 0 個副本。
driver-controller-deleted = CSI 驅動程式 { $driver } 的控制器 { $controller } 已被刪除。
driver-start-controller = 把它調整為 1 個副本。
driver-plugin-down = CSI 驅動程式 { $driver } 的節點外掛沒有在 { $node } 上執行，所以那個節點無法掛載它的磁碟。
driver-plugin-absent = { $node } 無法掛載 CSI 驅動程式 { $driver } 的磁碟：{ $set } 在那裡沒有 Pod。
driver-run-plugin = 讓驅動程式的 DaemonSet 在 { $node } 上執行。

snapshot-ready = { $snapshot } 已就緒。還原它的 PVC 需要 { $size }。
snapshot-taking = 正在建立 { $snapshot }。
snapshot-failed = { $snapshot } 失敗了：{ $message }
snapshot-no-controller = { $snapshot } 不會被建立：沒有快照控制器在執行。
snapshot-names-missing = { $snapshot } 指名的 { $object } 不存在。
snapshot-claim-unbound = { $snapshot } 沒有東西可以複製：{ $claim } 還沒有綁定。
snapshot-not-csi = 無法建立 { $snapshot }：{ $volume } 不是 CSI 磁碟區。
snapshot-no-default-class = { $snapshot } 沒有指名 VolumeSnapshotClass，驅動程式 { $driver } 也沒有預設的。
snapshot-other-driver = { $class } 是給驅動程式 { $wanted } 用的，磁碟區卻屬於 { $driver }。
snapshot-use = 重建快照，改為指名 { $object }。
snapshot-create-class = 為驅動程式 { $driver } 建立 VolumeSnapshotClass。
