command-none-refused = API 沒有拒絕任何指令。
command-refused = API 拒絕了「{ $line }」。
command-unanswered = 「{ $line }」沒有連上任何 API server。
command-would-pass = 擋住「{ $line }」的原因已經消失，請再試一次。
command-no-server = kubeconfig 沒有指定伺服器：{ $message }
command-wrong-address = kubeconfig 指向 { $url }，但那不是 API server：{ $message }
command-path-broken = { $url } 的憑證無效：{ $message }
command-untrusted = kubectl 無法用這個 kubeconfig 和 { $url } 建立可信任的連線：{ $message }
command-certificate-expired = kubeconfig 裡的用戶端憑證已在 { $date } 過期。
command-certificate-early = kubeconfig 裡的用戶端憑證還沒生效。
command-certificate-foreign = kubeconfig 裡的用戶端憑證不是這個叢集的 CA 簽發的。
command-check-kubeconfig = 用「kubectl config view --minify」檢查情境（context）和它的伺服器。
command-new-certificate = 申請新憑證：透過 CertificateSigningRequest；管理員則用「kubeadm certs renew admin.conf」。
command-version-not-served =清單檔案裡的 { $kind } 用的是 { $version }，這個叢集提供的是 { $served }。
command-kind-unknown = 叢集在 { $version } 裡沒有 { $kind } 這個種類：沒有 CustomResourceDefinition 定義它。
command-kind-misspelt =清單檔案寫的是 kind: { $kind }，正確的拼法是 { $meant }。
command-write-version = 改寫成 apiVersion: { $served }。欄位可能有所不同。
command-install-definition = 先安裝它的 CustomResourceDefinition。

server-failed = 請求在控制平面裡失敗了：{ $message }
server-overloaded = API server 過載，正在拒絕請求。優先等級 { $level } 有 { $seats } 個席位供處理中的請求使用，目前全部佔滿，還有 { $waiting } 個請求在排隊。
server-busiest-user = { $user } 的請求佔用席位的時間最長。這些請求符合 FlowSchema { $schema }。
server-limit-user = 讓最忙的用戶端少送一些請求，或給它一個專屬的小優先等級。

access-bad-token = API server 不接受這個權杖：{ $problem }
access-no-credentials = 請求沒有帶 API server 接受的憑證或權杖。
access-new-token = 用「kubectl create token」取得新的權杖。
access-may-not-impersonate = 呼叫者不能扮演 { $target }：--as 需要 impersonate 權限。
access-escalation = { $user } 想授予自己沒有的權限。RBAC 只在有 bind 或 escalate 權限時才允許。
access-forbidden = { $user } 不能{ $is_namespaced ->
        [yes] 在命名空間 { $namespace } 裡
       *[no] 在叢集範圍
    } { $verb } { $resource }。
access-no-binding = 沒有任何綁定給 { $user } 可以 { $verb } { $resource } 的角色。
access-groups = { $user } 屬於這些群組：{ $groups }。
access-no-mode-allows = API server 用 { $modes } 授權，沒有用 RBAC，而它們都不允許。
access-mode-denies = 授權模式 { $mode } 拒絕了它。{ $reason }
access-webhook-failed = 無法詢問授權 webhook：{ $message }
access-grant = 如果呼叫者確實該做這件事，就只授予這一項權限。
grant-role-missing = { $binding } 指向的 { $role } 不存在，所以它沒有授予任何權限。
grant-role-of-other-kind = 有一個 { $role }：名稱相同，但是另一種角色。
grant-other-namespace = { $binding } 授予了這項權限，但只在它自己的命名空間 { $namespace } 裡有效。
grant-other-subject = { $binding } 把這項權限授予 { $named }，但呼叫者是 { $caller }。
grant-other-verb = { $role } 允許對 { $resource } 做 { $verbs }，但不允許 { $verb }。
grant-other-group = { $role } 把 { $resource } 寫在 API 群組 { $groups } 裡，但它屬於群組 "{ $group }"。
grant-other-resource = { $role } 寫的資源是 { $named }，這個請求需要的是 { $resource }。
grant-other-name = { $role } 只對名為 { $names } 的 { $resource } 允許這個動作。
grant-binding-deleted = { $binding } 已被刪除，所以 { $account } 失去了權限。
grant-bind-again = 重新建立這個綁定。
grant-bind-role = 改綁 { $role }。roleRef 不能修改，所以要重建綁定。
grant-name-subject = 把綁定的主體改成 { $caller }。
grant-add-rule = 如果呼叫者確實該做這件事，就把規則加到 { $role }。

flag-plugin-refuses = 准入外掛 { $plugin } 拒絕了它：{ $message }
flag-meet-plugin = 修改請求，或把 { $plugin } 從 --enable-admission-plugins 拿掉。
flag-lacks-key = { $node } 上的 kube-apiserver 讀不到 { $object }，因為儲存它時用的金鑰或加密提供者已經不在了：{ $error }
flag-kubelet-cannot-watch = kubelet 無法從 API server 取得 { $object }。
flag-restore-key = 把舊金鑰加進 --encryption-provider-config 指定的檔案。對於沒有加密的物件，要加上 identity 這個加密提供者。然後重新啟動 kube-apiserver。

admission-names-missing = Pod 需要的 { $object } 不存在。
admission-name-other = 改用 { $object }。
admission-create = 建立 { $object }。
admission-drop-class = 移除對 { $object } 的引用，或者建立這個物件。
admission-pod-security = Pod 被拒絕：命名空間 { $namespace } 強制執行 Pod 安全等級 { $level }，而 Pod 沒有通過這些檢查：{ $checks }。
admission-harden = 讓容器不用 root、不帶特權執行。
admission-meet-level = 修改 Pod，讓它符合 { $level } 等級。
admission-lower-level = 只有在 Pod 真的需要時，才把等級降到 { $level }。這會影響命名空間裡所有的 Pod。
admission-policy = { $policy } 拒絕了它：{ $message }
admission-policy-binding = 是 { $binding } 把這個政策套用到這裡。
admission-meet-policy = 修改物件，讓它符合政策。
quota-exceeded = { $quota } 拒絕再增加 { $added } 的 { $resource }：它總共允許 { $hard }，已經用了 { $used }。
quota-filled-by-cron-job = 這個命名空間裡計入配額的 { $all } 個 { $kind }，有 { $own } 個是 { $object } 建立的。它能留下幾個，由 concurrencyPolicy 和歷史數量上限決定。
quota-raise = 把配額提高到 { $amounts }。
quota-use-less = 減少請求的數量，或刪除不再需要的物件來釋出配額。
quota-unspecified = { $quota } 會計算 { $resources }，所以每個容器都必須寫明。容器 { $container } 沒有寫。
quota-specify = 寫明容器 { $container } 的資源。
quota-give-defaults = 給命名空間加一個帶預設值的 LimitRange。
limit-range-bound = { $range } 規定每個容器的 { $resource } { $is_maximum ->
        [yes] 最多
       *[no] 至少
    } { $bound }。{ $container } 的{ $is_limit ->
        [yes] 限制
       *[no] 資源請求
    }是 { $amount }。
limit-range-violated = { $range } 拒絕了它：{ $violations }
limit-range-storage = { $is_maximum ->
    [yes] PVC 請求 { $amount }，超過 { $range } 允許的 { $bound }。
   *[no] PVC 請求 { $amount }，少於 { $range } 要求的 { $bound }。
}
limit-range-units = { $amount } 是 { $bytes } 位元組，{ $bound } 是 { $bound_bytes } 位元組。
limit-range-request-storage = 請求 { $amount }。
limit-range-default-too-low = 容器 { $container } 的 { $resource } 資源請求是 { $request }，沒有設定限制。{ $range } 給它的預設限制是 { $limit }，比資源請求還小。
limit-range-keep-within = 把容器 { $container } 的資源改到範圍之內。
limit-range-set-limit = 給容器 { $container } 寫上自己的限制。

called-service-missing = { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } 由命名空間 { $namespace } 裡的 { $service } 提供，但它不存在。
called-service-lacks-port = { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } 指向 { $service } 的連接埠 { $port }，但它只有 { $ports }。
called-service-not-ready = { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } 由命名空間 { $namespace } 裡的 { $service } 提供，但它沒有就緒的端點。
called-service-use = 改成呼叫命名空間 { $namespace } 裡的 { $service }。
called-service-use-port = 改成呼叫連接埠 { $port }。
webhook-denied = webhook { $webhook } 拒絕了它：{ $message }
webhook-call-failed = 呼叫 webhook { $webhook } 失敗：{ $message }
webhook-unknown-host = webhook { $webhook } 位於 { $host }，但 API server 解析不了這個名稱。
webhook-untrusted = API server 不信任 webhook { $webhook }：{ $problem }
webhook-broken = 無法呼叫 webhook { $webhook }，所以它比對到的請求都{ $fails_closed ->
        [yes] 會被拒絕
       *[no] 不經檢查就通過
    }。
webhook-fails-closed = 設了 failurePolicy: Fail，webhook 不回應時，它比對到的請求都會被拒絕。
webhook-callable = { $object } 有 { $count } 個 webhook，沒有發現會妨礙呼叫的問題。
webhook-locked-out = 要等 webhook { $webhook } 回應才能建立這個 Pod，但執行該 webhook 的正是這個 Pod。請用 namespaceSelector 排除它的命名空間。
webhook-comply = 照 webhook 的要求修改物件。
webhook-ignore-failures = 在 webhook 恢復之前先設成 failurePolicy: Ignore。這段期間的請求都不會被檢查。
webhook-remove = 安裝 webhook 的伺服器。如果已經不再使用，就刪除它的設定。
webhook-mend-bundle = 給 webhook 一張對它的 Service 有效的憑證，並把簽發它的 CA 放進 caBundle。

request-quoted = API server 說：{ $message }
request-no-namespace = 命名空間 { $namespace } 不存在。
request-create-namespace = 先建立命名空間。
request-namespace-terminating = 命名空間 { $namespace } 正在刪除，所以不能在裡面建立任何東西。
request-not-in-namespace = 命名空間 { $namespace } 裡沒有 { $object }，{ $other } 裡有一個。
request-add-namespace = 加上 -n { $namespace } 再執行。
request-exists = { $object } 已經存在。
request-still-exists = 舊的 { $object } 還在刪除中，消失之前會一直佔著這個名稱。
request-apply-instead = 用「kubectl apply」修改它，或換一個名稱。
request-modified = 讀出這份副本之後 { $object } 又被改過：它的 resourceVersion 或 uid 已經過時。
request-read-again = 重新讀取後再改一次，或把清單檔案裡的 resourceVersion 和 uid 拿掉。
request-field-owned = 欄位 { $field } 屬於另一個管理者：{ $conflict }。
request-force-conflicts = 不要寫這個欄位，或用 --force-conflicts 接管它。
request-immutable = { $object } 建立之後，欄位 { $field } 就不能修改。
request-mostly-immutable = { $object } 的 spec 只有少數欄位可以修改，這個不在其中。
request-replace = 刪除後重新建立，例如用「kubectl replace --force」。它正在執行或儲存的東西會消失。
request-invalid = 欄位 { $field } 不合法。{ $problem }
request-eviction-blocked = { $budget } 不允許驅逐 { $pod }。
command-failed = 「{ $line }」失敗了。
command-error = { $program } 自己回報：{ $error }
command-bad-line = { $file } 的第 { $line } 行是：{ $text }
command-correct-file = 改正 manifest，然後重新執行指令。
command-reports = 指令回報：{ $error }
command-no-kubeconfig = kubectl 在執行的地方沒有找到 kubeconfig，於是嘗試 localhost:8080，但那裡沒有 API server。
command-use-kubeconfig = 請在工作站上執行 kubectl，或用 --kubeconfig 指定檔案。
command-near-file = 檔案 { $file } 的名稱與它相近。
command-correct-yaml = { $has_tab ->
    [yes] 請用空格縮排。YAML 不允許在那裡使用 tab。
   *[no] 檢查那一行和前一行的縮排、引號和冒號。
}
command-correct-template = 改正範本的那一行，或提供它需要的值。helm template 可以只顯示結果而不安裝。
command-one-namespace = 拿掉 -n，或讓它和檔案裡的 metadata.namespace 一致。
quota-stray-defaults = 這個命名空間裡沒有提供預設值的 LimitRange。命名空間 default 裡有 { $range }，但放在那裡幫不上忙。
grant-unused-account = { $binding } 把這項權限授予 { $account }，但 Pod 是以 ServiceAccount default 執行的。
grant-unbound = { $role } 有這項權限，但沒有任何 binding 把這個角色授予任何人。
grant-no-rule = 呼叫者擁有 { $role }，但它沒有任何規則允許對 { $resource } 執行 { $verb }。
grant-run-as = 讓 Pod 以 { $account } 執行。
grant-bind = 把 { $role } 綁定給呼叫者。
