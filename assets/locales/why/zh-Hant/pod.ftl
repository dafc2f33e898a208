last-words = { $container } 日誌結尾的內容：{ $words }
pod-warning = 最新的 { $reason } 事件說：{ $message }
pod-has-gates = Pod 處於 Pending：只要還有這些 schedulingGates，它就不會分配到節點：{ $gates }。
pod-unknown-scheduler = Pod 處於 Pending：它的 schedulerName 是 { $name }，但沒有這個名稱的排程器在執行。
pod-without-scheduler = Pod 處於 Pending：沒有排程器在處理它，所以它分配不到節點。
pod-is-being-scheduled = Pod 即將分配到節點。
pod-binding-fails = 排程器找到了節點，卻無法把 Pod 綁定上去：{ $message }
pod-preempts = Pod 在等 { $node } 騰出空間。等這些被它搶佔的低優先權 Pod 消失後，它就會分配到該節點：{ $victims }。
pod-volume-holds-scheduling = Pod 處於 Pending：因為磁碟區 { $volume }，它分配不到節點。
near-scheduler = 有一個排程器 { $name }，名稱幾乎一樣。
remove-gates = 等 schedulingGates 所等待的工作完成後，移除它們。
use-scheduler = 把 schedulerName 設為 { $name }。
pod-has-no-nodes = 叢集沒有任何節點可以放這個 Pod。
pod-node-unavailable = { $is_cordoned ->
    [yes] Pod 處於 Pending：它放得進 { $node }，但這個節點已被封鎖（cordon）。
   *[no] Pod 處於 Pending：它放得進 { $node }，但這個節點有問題，不收新的 Pod。
  }
pod-taint-not-tolerated = Pod 處於 Pending：它放得進 { $node } 等 { $count } 個節點，但它不容忍污點 { $taint }。
pod-selector-matches-no-node = Pod 處於 Pending：它的 nodeSelector 要求標籤 { $label }，但沒有節點有這個標籤。
pod-selector-matches-no-one-node = Pod 處於 Pending：沒有節點同時具備它的 nodeSelector 要求的所有標籤：{ $labels }。
pod-affinity-matches-no-node = Pod 處於 Pending：沒有節點符合它要求的節點親和性：{ $terms }。
pod-filtered = 排程器的外掛 { $plugin } 找不到適合這個 Pod 的節點：{ $message }
node-has-near-label = { $node } 有標籤 { $label }，幾乎一樣。
pod-has-near-toleration = Pod 容忍的是 { $toleration }，它和這個污點相似，但並不相符。
scheduler-says = 排程器說：{ $message }
select-label = 把 nodeSelector 改成 { $label }。
pod-requests-too-much = Pod 處於 Pending：它請求 { $wanted } 的 { $resource }。它能用的節點中，剩餘最多的是 { $node }，也只有 { $free }。
pod-larger-than-nodes = Pod 處於 Pending：它請求 { $wanted } 的 { $resource }，而它能用的節點中，最大的總共也只有 { $largest }。
pod-resource-not-offered = Pod 處於 Pending：它請求 { $resource }，但它能用的節點都沒有這種資源。
pod-slots-used-up = Pod 處於 Pending：它能用的節點上，Pod 數量都已達上限；{ $node } 的上限是 { $slots }。
room-taken-by = { $resource ->
    [pods] 這些節點上有 { $pods } 個 Pod 屬於 { $owner }。
   *[other] 在這些節點上，{ $owner } 已請求 { $amount } 的 { $resource }。
  }
room-taken-by-priority = { $owner } 的 { $pods } 個 Pod 佔走了位置。它們的優先權是 { $priority }，等待中的 Pod 的優先權是 { $own }。
request-less = 如果程式夠用，改成請求 { $amount } 的 { $resource }。
scale-down-neighbour = 把 { $owner } 縮減到 { $replicas }。
scale-to-the-nodes = 加一個節點，或把 { $owner } 縮減到 { $replicas }。
add-a-node = 加一個節點，或移除不需要的 Pod。
requests-add-up = 容器 { $containers } 的 { $resource } 請求會相加。
use-a-larger-node = { $is_shared ->
    [yes] 從一個容器移除該請求，或使用有 { $wanted } { $resource } 的節點。
   *[no] 降低請求，或使用有 { $wanted } { $resource } 的節點。
}
pod-host-port-taken = Pod 處於 Pending：在它能用的每個節點上，它的 hostPort { $port } 都已被佔用。在 { $node } 上佔用該連接埠的是 { $holder }。
pod-affinity-has-no-partner = Pod 處於 Pending：它的 podAffinity 要求它靠近帶有標籤 { $selector } 的 Pod，但任何節點上都沒有這樣的 Pod。
pod-affinity-partner-elsewhere = Pod 處於 Pending：它的 podAffinity 要求它和帶有標籤 { $selector } 的 Pod（例如 { $partner }）在同一個 { $key }，但那裡沒有節點能收它。
pod-anti-affinity = Pod 處於 Pending：它的 podAntiAffinity 不允許它和帶有標籤 { $selector } 的 Pod 在同一個 { $key }。能收它的 { $count } 個節點因此全被排除。
pod-is-avoided = Pod 處於 Pending：{ $other } 的 podAntiAffinity 不允許帶有標籤 { $selector } 的 Pod 和它在同一個 { $key }，而且沒有別的節點可用。
pod-topology-key-missing = Pod 處於 Pending：它的 topologyKey 是 { $key }，但它能用的節點都沒有這個標籤。
pod-spread-too-uneven = Pod 處於 Pending：不論放到哪個可用的節點，各 { $key } 之間的 Pod 數量差距都會超過它的 maxSkew { $skew }。
tolerate-taint = 如果 Pod 本來就該放在那些節點，讓它容忍 { $taint }。
remove-taint = 如果不再需要，移除 { $node } 的污點 { $taint }。
label-node = 如果符合節點的實際情況，替 { $node } 加上標籤 { $labels }。
drop-node-selection = 讓 Pod 可以在任何節點上執行。
raise-max-skew = 把 maxSkew 放寬到 { $skew }。
prefer-instead = { $is_anti ->
    [yes] 把反親和性從 required 改成 preferred。
   *[no] 把親和性從 required 改成 preferred。
  }
drop-host-port = 移除 hostPort { $port }。沒有它，Service 一樣連得到 Pod。
raise-priority = 給 Pod 高於 { $priority } 的優先權。這樣排程器會移除這些 Pod 來騰出空間：{ $victims }。
pod-node-missing = Pod 無法執行：它的 nodeName 是 { $node }，但這個節點不存在。
pod-node-off = Pod 沒有在執行：它的節點 { $node } 沒有開機。
pod-kubelet-stopped = { $is_running ->
    [yes] Pod 的容器還在執行，但 { $node } 的 kubelet 停了，沒有人探測或重啟它們。
   *[no] { $node } 的 kubelet 沒有在執行，所以沒有人啟動 Pod 的容器。
  }
pod-node-silent = { $is_running ->
    [yes] Pod 的容器還在執行，但控制平面收不到節點 { $node } 的消息。
   *[no] Pod 沒有在執行，控制平面也收不到節點 { $node } 的消息。
  }
pod-not-taken-up = Pod 已分配到 { $node }，但還沒有 kubelet 開始啟動它。
pod-no-runtime = { $node } 上的 kubelet 無法啟動或停止這個 Pod：容器執行環境沒有回應。
pod-status-stale = { $is_ready ->
    [yes] Pod 的狀態已經過時：上面還寫著 { $phase } 和 Ready。
   *[no] Pod 的狀態已經過時：{ $phase } 是 kubelet 最後一次回報的狀態。
  }
use-node = 把 nodeName 設為 { $node }。
leave-to-scheduler = 移除 nodeName，讓排程器來選。
pod-waits-for-volume =磁碟區 { $volume } 掛載好之前，Pod 無法啟動。
pod-has-no-network = Pod 無法啟動：{ $node } 的網路外掛沒有給它網路。
pod-addresses-used-up = Pod 拿不到 IP 位址。{ $node } 的網段 { $range } 有 { $count } 個位址可給 Pod，全都用完了。
pod-is-being-set-up = { $node } 的 kubelet 正在準備這個 Pod。
free-addresses = 在該節點上少放一些 Pod，並讓它的 maxPods 小於位址數量。
mounts-missing-object = Pod 無法啟動：它的磁碟區 { $volume } 需要 { $object }，但這個物件不存在。
mounts-missing-key = Pod 無法啟動：它的磁碟區 { $volume } 需要鍵 { $key }，但 { $object } 沒有這個鍵。
reads-missing-object = 容器 { $container } 無法啟動：它的環境變數需要 { $object }，但這個物件不存在。
reads-missing-key = 容器 { $container } 無法啟動：它的環境變數需要鍵 { $key }，但 { $object } 沒有這個鍵。
object-has-keys = { $count ->
    [0] { $object } 沒有任何鍵。
   *[other] { $object } 的鍵有：{ $keys }。
  }
refer-to-object = 改成引用 { $object }。
refer-to-key = 改成引用鍵 { $key }。
create-referenced = 如果你只想看看 Pod 能不能啟動，可以用佔位值建立 { $object }。
add-key = 在 { $object } 加上鍵 { $key }，填入真正的值。
image-is-pulled = { $node } 正在拉取映像檔 { $image }。
image-name-invalid = 「{ $image }」不是有效的映像檔名稱：{ $reason }。
image-never-pulled = { $node } 上沒有映像檔 { $image }，而拉取政策 Never 不允許拉取。
image-tag-missing = 拉不到映像檔：{ $repository } 沒有 { $tag } 這個映像檔標籤（tag）。
image-repository-missing = 拉不到映像檔 { $image }：{ $registry } 上沒有這個名稱的儲存庫。
image-registry-unknown = 拉不到映像檔 { $image }：沒有 { $registry } 這個映像檔倉庫。
registry-fails = { $state ->
    [down] 拉不到映像檔 { $image }：映像檔倉庫 { $registry } 的名稱解析不到。
    [limited] 拉不到映像檔 { $image }：映像檔倉庫 { $registry } 回應 429 Too Many Requests。
   *[silent] 拉不到映像檔 { $image }：映像檔倉庫 { $registry } 沒有回應。
  }
registry-slow = 正在拉取映像檔 { $image }，但映像檔倉庫 { $registry } 只有平常 { $percent }% 的速度。
image-needs-login = 拉不到映像檔 { $image }：{ $registry } 要求登入，但 Pod 沒有 imagePullSecrets。
pull-secret-missing = 拉不到映像檔 { $image }：它需要登入，但 Pod 的 imagePullSecrets 指定的 { $secret } 不存在。
pull-secret-other-registry = 拉不到映像檔：它需要登入 { $registry }，但 Pod 的 imagePullSecrets 指定的 { $secret } 裡沒有這個映像檔倉庫的帳號。
pull-secret-refused = 拉不到映像檔：{ $registry } 不接受 { $secret } 裡的帳號或密碼。
image-disk-full = { $node } 的磁碟放不下映像檔 { $image }。
image-pull-retried = 上一次拉取 { $image } 失敗了。現在已經沒有阻礙，kubelet 等待一段時間（退避）後會重試。
image-has-tags = 它的 tag 包括：{ $tags }。
use-image = 改用映像檔 { $image }。
correct-image = 修正映像檔的名稱，或推送一個同名的映像檔。
allow-pull = 把拉取政策改成 IfNotPresent。
use-cached-image = 把拉取政策改成 IfNotPresent：節點上已經有這個映像檔。
registry-returns = 等待 { $registry } 恢復。在那之前，只能從存有這個映像檔複本的其他映像檔倉庫拉取。
use-pull-secret = 把 { $secret } 加進 Pod 的 imagePullSecrets。
create-pull-secret = 用 kubectl create secret docker-registry 把 { $registry } 的有效帳號放進 Secret，再在 imagePullSecrets 裡指定它。
image-not-pushed = 拉不到映像檔 { $image }：它在工作站的 { $tool } 裡，但還沒有推送。
image-only-local = 拉不到映像檔 { $image }：{ $local } 只存在於工作站的 { $tool } 裡，而節點是從映像檔倉庫拉取的。
image-rebuilt = { $image } 已經用 { $tool } 重新建置，但還沒有重新推送。
image-tag-cached = 容器 { $container } 用的是舊的 { $image }。這個 tag 重新推送過，但 { $node } 上已有同名的映像檔，所以不會再拉取。
image-tag-moved = 容器 { $container } 用的是舊的 { $image }：容器啟動之後，這個 tag 才重新推送。
image-user-unknown = 無法建立容器 { $container }：映像檔 { $image } 的 USER 是 { $user }，但它的 /etc/passwd 或 /etc/group 裡沒有這個名稱。
push-image = 推送這個映像檔。
push-and-use-image = 把映像檔推送為 { $image }，並使用這個名稱。
pull-always = 把拉取政策改成 Always，每次啟動都會詢問映像檔倉庫。
use-new-tag = 更好的做法：每次建置都用新的 tag，再把它寫進 Pod 的 image 欄位。
replace-old-pods = 把 Pod 換掉。
copy-executable = 在 Dockerfile 裡用 COPY --chmod=755 讓檔案可以執行，再用新的 tag 推送映像檔。
add-image-user = 把 USER 改成數字，或用 RUN adduser 建立這個使用者。然後用新的 tag 推送映像檔。
container-starts = 容器 { $container } 正在啟動。
container-gets-image = 容器 { $container } 即將以映像檔 { $image } 重新啟動。
image-runs-as-root = kubelet 拒絕啟動容器 { $container }：它設定了 runAsNonRoot，但映像檔 { $image } 以 root 執行。
user-is-root = kubelet 拒絕啟動容器 { $container }：它同時設定了 runAsNonRoot 和 runAsUser 0（也就是 root）。
image-user-is-a-name = kubelet 拒絕啟動容器 { $container }：它設定了 runAsNonRoot，但 { $image } 用名稱（{ $user }）指定使用者。沒有數字，kubelet 無法確定它不是 root。
missing-sub-path = 容器 { $container } 看到的是空目錄而不是檔案：它掛載 { $object } 的 subPath { $path }，但裡面沒有這個檔案。{ $count ->
    [0] 它是空的。
   *[other] 現有的檔案是：{ $keys }。
}
missing-profile = 容器 { $container } 無法啟動：它要求 { $kind } 設定檔 { $profile }，但 { $node } 載入不了。
container-not-created = 無法建立容器 { $container }：{ $message }
container-is-retried = 先前無法建立容器 { $container }（{ $message }）。它引用的東西現在都在了，kubelet 會重試。
post-start-fails = kubelet 終止了容器 { $container }，因為它的 postStart 掛鉤失敗了：{ $message }
post-start-runs = { $container } 的 postStart 掛鉤已經執行了 { $time }。它結束之後，容器才算啟動。
run-as-user = 以使用者 { $user } 執行。映像檔必須不靠 root 也能運作。
folder-over-file = 容器 { $container } 無法啟動：磁碟區 { $volume } 是目錄，卻掛載到了映像檔中的檔案 { $path } 上。
mount-one-file = 用 subPath 指定檔名，只掛載磁碟區中的一個檔案。
use-sub-path = 改成掛載 subPath { $path }。
install-profile = 在每個可能執行這個 Pod 的節點上安裝該設定檔，或修正它的名稱。
correct-hook = 修正掛鉤，讓它很快就成功結束。
command-not-found = 容器 { $container } 無法啟動：映像檔 { $image } 裡沒有 { $command } 這個程式。
command-is-a-line = 容器 { $container } 無法啟動：「{ $command }」整串被當成一個程式的名稱，沒有 shell 會把它拆開。
command-is-hidden = 容器 { $container } 無法啟動：掛在 { $path } 的磁碟區蓋住了映像檔裡的程式 { $command }。
command-not-in-volume = 容器 { $container } 無法啟動：它的磁碟區 { $volume } 裡沒有 { $command }。
command-not-executable = 容器 { $container } 無法啟動：它沒有執行 { $command } 的權限。
command-cannot-start = 容器 { $container } 無法啟動：{ $message }
command-is-an-option = 容器 { $container } 無法啟動：它的指令以選項 { $command } 開頭，而不是程式。command 欄位會取代映像檔的進入點（entrypoint）。
command-leaves-foreground = 容器 { $container } 一再重啟：它執行的「{ $command }」以結束碼 0 結束。映像檔自己的指令「{ $own }」則會一直在前景執行。
keep-entrypoint = 在選項前面加上映像檔的程式，或把選項改放到 args。
stay-in-foreground = 改用映像檔自己的指令。第一個行程結束，容器就結束。
use-command = 改成執行映像檔裡有的 { $command }。
run-in-shell = 用 sh -c 把這一行交給 shell。
split-command = 把每個字寫成 command 清單裡單獨的一項。
use-image-command = 改用映像檔自己的指令，或換一個有這個程式的映像檔。
mount-elsewhere = 把磁碟區掛到別處，或用 subPath 只掛個別檔案。
make-executable = 用 defaultMode 0755（493）讓磁碟區裡的檔案可以執行。
command-lacks-interpreter = 容器 { $container } 無法執行 { $command }：腳本存在，但映像檔裡沒有它的 #! 那一行所指定的程式。
change-interpreter = 把腳本的第一行改成 #!/bin/sh，或換一個有那個程式的映像檔。
init-works = Init 容器 { $container } 已經執行了 { $time }。它結束後，其他容器才會啟動。
init-does-not-end = Init 容器 { $container } 過了 { $time } 還沒結束。它不結束，其他容器就無法啟動。
init-is-a-server = Init 容器 { $container } 是監聽連接埠 { $port } 的伺服器，永遠不會結束，所以其他容器永遠不會啟動。
init-runs-command = 它正在執行：{ $command }
let-init-end = 提供它在等的東西，或給它一個會結束的指令。要一直執行的 Init 容器需要 restartPolicy: Always。
make-sidecar = 如果它本來就該一直執行，用 restartPolicy: Always 把它變成 Sidecar 容器。
waits-for-server = { $is_lookup ->
    [yes] 容器 { $container } 在等 { $target }，但這個名稱解析不到。
   *[no] 容器 { $container } 在等 { $target }，但對方沒有回應。
  }
ends-without-server = { $is_lookup ->
    [yes] 容器 { $container } 以結束碼 { $code } 結束。它需要 { $target }，但這個名稱解析不到。
   *[no] 容器 { $container } 以結束碼 { $code } 結束。它需要 { $target }，但對方沒有回應。
  }
probe-needs-server = { $is_lookup ->
    [yes] { $probe ->
        [startup] 啟動探測
        [liveness] 存活探測
       *[readiness] 就緒探測
      }依賴 { $target }，但這個名稱解析不到。
   *[no] { $probe ->
        [startup] 啟動探測
        [liveness] 存活探測
       *[readiness] 就緒探測
      }依賴 { $target }，但對方沒有回應。
  }
container-crashes = 容器 { $container } { $is_at_once ->
    [yes] 一啟動就
   *[no] 執行 { $lifetime } 後
  }以結束碼 { $code } 結束{ $restarts ->
    [0] 。
   *[other] ，已重啟 { $restarts } 次。
  }
container-ends-and-restarts = 容器 { $container } 做完工作，以結束碼 0 結束。但它的 restartPolicy 是 Always，所以 kubelet 會再啟動它{ $restarts ->
    [0] 。
   *[other] ，目前已重啟 { $restarts } 次。
  }
container-was-killed = 容器 { $container } 被從外部終止，結束碼是 { $code }。
container-was-lost = 容器 { $container } 因為節點當機而結束。
wrong-architecture = 映像檔 { $image } 是為 { $architecture } 建置的，節點的處理器無法執行。
port-taken-in-pod = 容器 { $container } 無法監聽連接埠 { $port }：容器 { $other } 已經佔用了。同一個 Pod 的容器共用所有的連接埠。
port-taken-on-node = 容器 { $container } 無法監聽連接埠 { $port }：{ $other } 已經佔用了。兩者用的都是節點本身的網路。
runs-in-a-copy = podlab 在節點的複本裡試跑了這個容器，那裡沒有請求進來，對其他伺服器的呼叫也都成功。它在那裡沒有失敗。
shell-without-input = 它的指令只是一個 shell，而沒有輸入的 shell 會立刻結束。
restart-on-failure = 如果它只該執行一次，把 restartPolicy 設成 OnFailure 或 Never。
keep-running = 如果它該一直執行，給它一個留在前景的指令。會結束的工作應該用 Job。
use-other-architecture = 改用為節點架構建置的映像檔，或改用符合映像檔架構的節點。
use-other-port = 讓其中一個程式改聽別的連接埠。只改 containerPort 沒有用。
data-is-locked = 容器 { $container } 無法鎖定它的資料檔案，而 { $other } 也在使用 { $claim }。這些檔案只能由一個伺服器使用。
data-left-on-node = hostPath 磁碟區 { $path } 不會跟著 Pod 移到另一個節點，先前的資料仍留在 { $node } 上。若要讓資料跟著 Pod，請改用 PersistentVolumeClaim。
data-misses-claim = { $claim } 掛載在 { $mount }，但映像檔把 { $folder } 宣告為 VOLUME。寫到那裡的內容不會進入 PVC，會隨容器一起消失。要保留它，請把 PVC 掛載到 { $folder }。
one-server-per-claim = 每個 PVC 只執行一個伺服器：使用一個副本和 Recreate 策略，或使用帶 volumeClaimTemplates 的 StatefulSet。
await-restart = 等下一次重啟。
read-the-log = 修好程式回報的問題。要查看完整的日誌，請執行：{ $command }
oom-needs-more = 容器 { $container } 被核心終止（OOMKilled）：它需要 { $needed } 的記憶體，但記憶體限制是 { $limit }。
oom-keeps-growing = 容器 { $container } 達到記憶體限制 { $limit } 而被 OOMKilled。沒有限制時，它在 { $time } 內會用到 { $needed }，而且還在增加。
oom-under-load = 容器 { $container } 執行 { $lifetime } 後超過記憶體限制 { $limit }，所以被核心終止（OOMKilled）。
oom-of-node = { $node } 的記憶體用完了，核心終止了容器 { $container }（OOMKilled）。
memory-limit-too-small = Pod 無法啟動：它的記憶體限制只有 { $limit } 位元組，連建立 Pod 的執行環境都不夠。字尾 m 表示千分之一位元組；MiB 要寫成 Mi。
memory-without-load = 單獨執行、不處理請求時，這個容器使用 { $needed } 的記憶體。
memory-beyond-node = 就算獨佔節點，它用的記憶體也超過節點的總量。
raise-memory-limit = 把記憶體限制提高到 { $limit }。
find-the-leak = 找出程式為什麼一直佔用更多記憶體。提高限制只會晚一點被終止。
request-memory = 替該節點上的 Pod 設定符合實際用量的記憶體資源請求和限制。
needs-writable-root = 容器 { $container } 執行失敗：它要寫入根檔案系統，但 readOnlyRootFilesystem 不允許。
needs-other-user = { $container } 以使用者 { $user } 執行會失敗；以映像檔自己的使用者 { $own } 執行就正常。
needs-capabilities = 容器 { $container } 執行失敗：它需要的某項 Linux 能力（capability）被 securityContext 移除了。
blocked-by-profile = 容器 { $container } 執行失敗：它的 { $profile } 設定檔禁止了程式需要的操作。
confused-by-service-links = 容器 { $container } 執行失敗：kubelet 會替每個 Service 設定環境變數，例如 { $variable }，而程式把其中一個誤認為自己的設定。
needs-variable = 容器 { $container } 執行失敗：它需要環境變數 { $variable }，但這個變數沒有設定。
bad-variable = { $container } 在 { $variable }={ $value } 時會失敗；沒有這個變數就正常。
bad-variable-source = { $container } 用 { $object } 提供的 { $variable } 會失敗；沒有這個變數就正常。
bad-mount = { $obstacle ->
    [lost-found] { $container } 需要 { $path } 是空資料夾，但磁碟區 { $volume } 裡有 lost+found。PGDATA 必須指向子資料夾。
    *[other] 磁碟區 { $volume } 掛在 { $path } 時，{ $container } 會失敗；用映像檔自己的檔案就正常。
    }
bad-mount-source = { $object } 的檔案掛在 { $path } 時，{ $container } 會失敗；用映像檔自己的檔案就正常。
complains-of-mount = 容器 { $container } 回報 { $path } 裡的檔案有問題，這些檔案來自 { $object }。
read-only-mount = 容器 { $container } 執行失敗：它要寫入 { $path }，但這個路徑是唯讀掛載的。
near-variable = 它有一個環境變數 { $variable }，名稱幾乎一樣。
mount-empty-dirs = 在它要寫入的每個資料夾掛上 emptyDir：{ $folders }。
allow-writing = 允許容器寫入那裡。
prepare-for-user = 改用不需要 root 的映像檔，或讓使用者 { $user } 能使用它需要的檔案和連接埠。
run-as-image-user = 以映像檔自己的使用者執行。
keep-capabilities = 保留預設的能力（capabilities），或把它需要的加回來。
correct-profile = 在設定檔裡允許這個操作，或換一個設定檔。
disable-service-links = 把 enableServiceLinks 設成 false。
set-variable = 設定 { $variable }，填入真正的值。
rename-variable = 把變數改名為 { $variable }。
correct-variable = 給 { $variable } 一個可用的值，或移除它。
secret-ends-in-line-break = { $secret } 裡 { $key } 的值以換行結尾；不加 -n 的 echo 就會留下它。程式收到的值也包含這個換行。
remove-line-break = 把值存成沒有換行的樣子。
correct-files = 修正 { $object } 裡的檔案。如果掛載蓋住了程式需要的檔案，改用 subPath。
correct-mount = 檢查磁碟區的內容和寫入權限。掛載會蓋住映像檔在該路徑的檔案。
probe-passes-later = 容器 { $container } 正在啟動。它的{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }大約 { $wait } 後會通過。
probe-passes = { $container } 的{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }現在會通過，只是 kubelet 還沒有再次執行它。
probe-initial-delay = { $container } 的{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }在啟動 { $delay } 後才第一次執行。在那之前 Pod 不會就緒。
probe-not-run = 這是預測：kubelet 要在容器啟動 { $delay } 後才第一次執行這個探測。
probe-fails = { $container } 的{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗。
probe-forced = { $container } 的就緒探測失敗，因為 Pod 帶有註解 { $annotation }，podlab 用它來注入這種故障。
remove-probe-annotation = 移除這個註解。
slow-starter = 容器 { $container } 還沒啟動完就被終止：它需要大約 { $needed }，但它的{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }只容許 { $allowed }。
killed-by-probe = 因為{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗，kubelet 在 { $container } 執行 { $lifetime } 後終止了它。重新啟動後探測會通過。
probe-restarts = { $restarts ->
    [0] 這個探測持續失敗，kubelet 就會終止容器。
   *[other] 這個探測持續失敗，kubelet 就會終止容器。目前已重啟 { $restarts } 次。
  }
add-startup-probe = 加一個啟動探測，給容器 { $allowed } 的啟動時間。啟動探測通過後，存活探測才會開始。
allow-longer-start = 修改啟動探測，給容器 { $allowed } 的啟動時間。
drop-initial-delay = 移除 initialDelaySeconds：探測現在就能通過。
probe-wrong-port = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它檢查的是連接埠 { $port }，但 { $program } 監聽的是 { $ports }。
probe-no-listener = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它檢查的是連接埠 { $port }，但容器 { $container } 沒有監聽任何連接埠。
probe-loopback = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它檢查的是 Pod 位址的連接埠 { $port }，但 { $program } 只監聽 127.0.0.1。
probe-port-name = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它檢查的是名為 { $name } 的連接埠，但容器 { $container } 沒有這個名稱的連接埠。
probe-status = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它請求 { $path }，{ $program } 回應 { $status }。
probe-plain-text = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它用的是純 HTTP，但 { $program } 在連接埠 { $port } 上要求 HTTPS。
probe-grpc = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它呼叫 gRPC 的健康檢查服務，但 { $program } 沒有回應 SERVING。
probe-timeout = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }逾時：回應需要 { $took }，而探測只等 { $timeout }。
probe-no-answer = 容器 { $container } 還在執行，但{ $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }完全得不到回應：程式卡住了。
probe-no-command = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它要執行「{ $command }」，但映像檔 { $image } 無法執行這個名稱的程式。
probe-command-fails = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它執行「{ $command }」，結束碼是 { $code }。
probe-output = 探測的輸出：{ $output }
probe-old-variable = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }用的是 { $container } 啟動時取得的 { $variable }，所以失敗。{ $object } 裡的值已經改了。
ask-port = 讓探測改為檢查連接埠 { $port }。
ask-path = 把探測的 path 設為 { $path }。
raise-timeout = 把探測的逾時時間調到 { $timeout }，或讓它檢查回應更快的目標。
listen-everywhere = 讓程式監聽 0.0.0.0。
kubelets-self-signed = metrics-server 從任何節點都取不到指標：它會驗證 kubelet 的憑證，而每個 kubelet 的憑證都是自己簽署的。
skip-kubelet-verification = 讓 metrics-server 接受任何憑證。這只適用於測試叢集。
sign-kubelet-certificates = 或在每個 kubelet 的設定裡開啟 serverTLSBootstrap，並核准它的憑證簽署請求。
probe-other-command = 改用映像檔裡有的程式來探測，或用不需要程式的 httpGet、tcpSocket。
await-liveness-kill = 等存活探測失敗夠多次，kubelet 就會重啟容器。
add-liveness-probe = 換掉這個 Pod。如果有存活探測，kubelet 會自動重啟卡住的容器。
restart-for-variable = 換掉這個 Pod。容器只在啟動時讀取環境變數。
pod-is-ready = Pod 在 { $node } 上執行，{ $containers } 個容器已就緒。
pod-has-restarted = Pod 已就緒，但 { $container } 重啟過 { $restarts } 次，最近一次在 { $ago } 前：{ $why ->
    [liveness] 存活探測失敗。
    [startup] 啟動探測失敗。
    [image] 換了映像檔。
    [memory] 被 OOMKilled。
    [node] 節點當機。
    [signal] 被訊號終止，結束碼是 { $code }。
   *[exit] 它以結束碼 { $code } 結束。
  }
pod-status-lags = Pod 的容器都已就緒，只是狀態還沒更新。
pod-is-finishing = Pod 的容器都做完工作了，只是狀態還沒更新。
pod-partly-done = 容器 { $container } 做完工作了。其他容器也結束後，Pod 才算完成。
readiness-gate = { $is_set ->
    [yes] 容器都已就緒，但 Pod 沒有：就緒閘門 { $gate } 的條件不是 True。
   *[no] 容器都已就緒，但 Pod 沒有：沒有人設定就緒閘門 { $gate } 的條件。
  }
resize-is-stuck = Pod 仍用原本的資源執行，因為資源調整（resize）卡住了（{ $reason }）：{ $message }
set-gate = 讓負責設定 { $gate } 的控制器恢復運作。只針對這個 Pod 的話，也可以自己設定。
take-resize-back = 把 Pod 的資源改回原本的值，或在節點上騰出空間。
pod-deletion-unconfirmed = Pod 已被刪除，但在 { $node } 的 kubelet 確認它停止之前，會一直是 Terminating。
pod-in-pre-stop = Pod 已被刪除，正在等 { $container } 的 preStop 掛鉤。寬限期還剩 { $left }。
pod-ignores-signal = Pod 已被刪除，但「{ $command }」{ $why ->
    [assumed] 是 podlab 不會執行的指令碼。podlab 假設它沒有處理 { $signal }，因此身為 PID 1 的它會忽略這個訊號
    [unhandled] 沒有處理 { $signal }，而 PID 1 的行程會忽略自己沒有處理的訊號
    [waits] 要等一個指令結束才會處理 { $signal }
   *[ignored] 忽略了 { $signal }
  }。{ $left } 後會收到 SIGKILL。
pod-handle-signal = 讓程式在收到 SIGTERM 時結束。在 shell 指令稿裡，用 exec 啟動它，或設定 trap 並用「sleep 1 & wait」等待。否則每次停止都要等滿寬限期。
pod-shuts-down = Pod 已被刪除，{ $container } 還沒結束。最晚 { $left } 後會收到 SIGKILL。
pod-network-not-removed = Pod 已被刪除，容器也結束了，但 { $node } 的網路外掛無法移除它的網路。
pod-awaits-job-controller = Pod 已被刪除，要等 Job 控制器把它計入後才會消失。
pod-is-being-removed = Pod 已被刪除，即將消失。
force-deletion = 只有確定節點已關機時，才強制刪除 Pod。否則它和接替它的 Pod 可能同時執行，損壞資料。
force-while-stopping = 如果不能等，就強制刪除 Pod。它的名稱會立刻空出來，但容器仍會在節點上繼續執行，直到自行結束或寬限期屆滿。
pod-succeeded = Pod 已完成：它的容器都以結束碼 0 結束。
pod-failed = Pod 已失敗。{ $message }
pod-not-restarted = Pod 已徹底失敗，kubelet 不會再啟動它。
pod-deadline-exceeded = Pod 執行超過 activeDeadlineSeconds 允許的 { $deadline }，所以被 kubelet 終止。
pod-evicted = { $node } 的 kubelet 驅逐了這個 Pod。{ $message }
pod-over-storage-limit = Pod 寫入的資料超過自己的限制，所以被驅逐。{ $message }
pod-rejected = { $node } 的 kubelet 拒絕了這個 Pod。{ $message }
pod-rejected-for-label = { $node } 的 kubelet 拒絕了這個 Pod：它的 nodeSelector 要求標籤 { $label }，但該節點沒有這個標籤。
pod-rejected-for-affinity = { $node } 的 kubelet 拒絕了這個 Pod，因為該節點當時不符合 Pod 的 nodeSelector 或必要的節點親和性。
pod-rejected-at-restart = 在 kubelet 重新啟動之前，這個 Pod 一直在該節點上執行。kubelet 啟動時會重新檢查它的所有 Pod，並終止不再適合該節點的 Pod。
pod-ended-by-kubelet = { $node } 的 kubelet 終止了這個 Pod。{ $message }
pod-preempted = 排程器搶佔了這個 Pod，好替 { $preemptor }（優先權 { $priority }）騰出空間。這個 Pod 自己的優先權是 { $own }。
pod-disrupted = 它受到中斷（{ $reason }）：{ $message }
raise-deadline = 給它更多時間，或移除期限。
raise-storage-limit = 提高限制，或讓程式少寫一些。
request-what-it-uses = 依 Pod 的實際用量設定資源請求。kubelet 會先驅逐用量超過資源請求的 Pod。
unbind-pod = 移除 nodeName，讓排程器選一個放得下這個 Pod 的節點。
replace-rejected-pod = 先確認有節點滿足這個 Pod 的要求，再刪除並重新建立它，因為被拒絕的 Pod 不會重新啟動。
drop-sysctl = 不要用這個 sysctl，或在節點上用 allowedUnsafeSysctls 允許它。
delete-ended-pod = 刪除這個 Pod。它不會再執行，控制器會建立新的 Pod 來接替。
reads-unset-variable = 容器 { $container } 會讀取變數 { $variable }，但它沒有被設定。
variable-source-optional = 它應該來自 { $object }，但那裡沒有它。這個引用是 optional 的，所以容器照樣啟動。
variable-added-later = { $object } 現在有 { $variable } 這個鍵了，但加入之後容器還沒有重新啟動過。
variable-not-imported = { $object } 有 { $variable } 這個鍵，但容器沒有匯入它。
import-variables = 把 { $object } 的鍵當作變數提供給容器。
correct-value = 改正 { $variable } 的值。
file-elsewhere = 容器 { $container } 打不開 { $path }。那個檔案在磁碟區 { $volume } 裡，而它掛載在 { $mount }。
file-not-mounted = 容器 { $container } 打不開 { $path }。那個檔案在磁碟區 { $volume } 裡，但容器沒有掛載它。
file-not-in-object = 容器 { $container } 打不開 { $path }。那個資料夾來自 { $object }，而它沒有這個檔案。
file-nowhere = 容器 { $container } 打不開 { $path }。它的映像檔裡沒有這個檔案，那裡也沒有掛載磁碟區。
file-near = 檔案 { $path } 的名稱與它相近。
file-in-read-only-mount = 容器 { $container } 無法寫入 { $path }，因為磁碟區 { $volume } 是以唯讀方式掛載的。
file-in-object = 容器 { $container } 無法寫入 { $path }，因為那裡掛載的是 { $object }，而這種磁碟區一律是唯讀的。
file-in-read-only-root = 容器 { $container } 無法寫入 { $path }。它的根檔案系統是唯讀的，那裡也沒有掛載磁碟區。
file-denied = 容器 { $container } 無權使用 { $path }。它以使用者 { $user } 執行，而磁碟區 { $volume } 裡的檔案屬於 root。
file-no-token = 容器 { $container } 無法登入 Kubernetes API，因為沒有掛載 { $object } 的 token。
volume-unused = Pod 宣告了磁碟區 { $volume }，但沒有容器掛載它，所以 { $container } 看不到裡面的檔案。
volume-misplaced = 容器 { $container } 把磁碟區 { $volume } 掛載在 { $mount }，但它的程式使用的是 { $path }。
volume-empty = 容器 { $container } 把 { $object } 掛載在 { $mount }，但裡面沒有任何檔案。
mount-volume-at = 把磁碟區 { $volume } 掛載在 { $path }。
mount-volume = 把磁碟區 { $volume } 掛載在程式找檔案的地方。
add-file = 把檔案 { $key } 加進 { $object }。
use-file = 改用路徑 { $path }。
mount-writable = 允許容器寫入那裡。
set-file-group = 把 fsGroup 設為 { $group }，讓 kubelet 把磁碟區裡的檔案交給這個群組。
mount-token = 讓這個 Pod 掛載 token。
login-differs = { $is_password ->
    [yes] 容器 { $container } 連得到 { $server }，但兩者拿到的密碼不一樣。
   *[no] 容器 { $container } 連得到 { $server }，但它用來登入的使用者不是伺服器被要求建立的那一個。
}
login-lacking = { $is_password ->
    [yes] 容器 { $container } 連得到 { $server }，但沒有拿到那台伺服器的密碼。
   *[no] 容器 { $container } 連得到 { $server }，但沒有拿到那台伺服器的使用者名稱。
}
login-server-suspect = 容器 { $container } 連得到 { $server }，但得到的回應是錯誤。
login-password-unread = 容器 { $container } 從 { $variable } 拿到密碼，但沒有任何參數把它傳下去，所以伺服器沒有設定密碼。
login-make-same = { $is_password ->
    [yes] 讓兩者使用同一個密碼，最好來自同一個 Secret。已經建立好的資料庫會保留它最初的密碼。
   *[no] 讓兩者使用同一個使用者名稱。
}
call-fails = { $result ->
    [name] 容器 { $container } 查詢 { $target }，但查不到位址。
    [connection] 容器 { $container } 呼叫 { $target }，但連不上。
    [status] 容器 { $container } 呼叫 { $target }，得到狀態碼 { $status }。
   *[silence] 容器 { $container } 呼叫 { $target }，但沒有得到回應。
}
call-refused-by-api = Kubernetes API 拒絕了容器 { $container } 的一個請求。
neighbour-shares = podlab 沒有看到 { $workload } 的呼叫失敗。但 { $other } 有問題，而且兩者都使用 { $object }，所以其中一個可能依賴另一個。
neighbour-unwell = podlab 不知道原因。在同一個命名空間裡，{ $other } 也有問題。
port-from-default = 容器 { $container } 監聽的是它的預設連接埠，因為沒有設定 { $variable }。
use-setting = 在那裡改寫成 { $value }。
origin-dockerfile = 映像檔的這項內容來自 { $file } 的第 { $line } 行：{ $text }
origin-dockerfile-lacks = 映像檔是由 { $file } 建置的，而它裡面沒有 { $instruction } { $word }。
log-line = { $text }
log-end = podlab 看不出原因。{ $container } 的日誌最後幾行是：
restore-referenced = 建立 { $object }，並放入應用程式需要的內容。podlab 無法得知那些內容。
swapped-mounts = 容器 { $container } 把磁碟區 { $one } 和 { $other } 的位置放反了。兩者對調之後，它就能運作。
swap-mounts = 把兩個掛載路徑對調。
use-data-subfolder = 把 PGDATA 設為 { $folder }，讓資料放在磁碟區內的一個資料夾裡。
container-has-no-command = 無法建立容器 { $container }：它的 spec 和映像檔 { $image } 都沒有說要執行什麼。
pod-suffers = Pod 在 { $node } 上執行，也已就緒，但有個問題沒有反映在它的狀態裡。
container-is-throttled = 容器 { $container } 被節流了：它用滿了 { $limit }m 的 CPU 限制，只能等待。
container-starts-slowly = 容器 { $container } 啟動得很慢，因為它被 { $limit }m 的 CPU 限制節流了。
container-makes-requests-wait = 容器 { $container } 被 { $limit }m 的 CPU 限制節流了：它的請求要等大約 { $wait } 才輪得到 CPU。
container-starts-on-saturated-node = 容器 { $container } 啟動很慢，因為 { $node } 的 CPU 已用盡。節點上的容器依各自的 CPU 請求量分配 CPU。
container-waits-for-saturated-node = 送往容器 { $container } 的請求要等大約 { $wait }，因為 { $node } 的 CPU 已用盡。節點上的容器依各自的 CPU 請求量分配 CPU。
stand-in-cpu-is-a-guess = 替身需要多少 CPU 只是猜測。真正的程式可能需要更多，也可能更少。
neighbour-job = podlab 沒有看到 { $workload } 的呼叫失敗。但同一個命名空間裡的 { $other } 無法完成，而它可能負責準備所需的東西。
volume-unshared = 這個 Pod 有磁碟區 { $volume }，但容器 { $container } 沒有掛載它。
program-lacks-argument = 指令碼 { $program } 會讀取一個引數，但容器 { $container } 啟動它時沒有給任何引數。
pod-lacks-handler = Pod 無法啟動：它的 RuntimeClass 要求 handler { $handler }，但 { $node } 上的 containerd 沒有這個 handler。
install-handler = 在節點的 /etc/containerd/config.toml 加入這個 runtime，或讓 RuntimeClass 只選擇有它的節點。
probe-with-http = 把探測的 scheme 設為 HTTP。
probe-no-tls = { $probe ->
    [startup] 啟動探測
    [liveness] 存活探測
   *[readiness] 就緒探測
  }失敗：它用的是 HTTPS，但 { $program } 在連接埠 { $port } 上只接受純 HTTP。
