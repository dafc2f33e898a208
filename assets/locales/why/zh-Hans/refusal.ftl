command-none-refused = API 没有拒绝任何命令。
command-refused = API 拒绝了“{ $line }”。
command-unanswered = “{ $line }”没有连上任何 API server。
command-would-pass = 挡住“{ $line }”的原因已经消失，请再试一次。
command-no-server = kubeconfig 没有指定服务器：{ $message }
command-wrong-address = kubeconfig 指向 { $url }，但那不是 API server：{ $message }
command-path-broken = { $url } 的证书无效：{ $message }
command-untrusted = kubectl 无法用这个 kubeconfig 和 { $url } 建立可信的连接：{ $message }
command-certificate-expired = kubeconfig 里的客户端证书已在 { $date } 过期。
command-certificate-early = kubeconfig 里的客户端证书还没生效。
command-certificate-foreign = kubeconfig 里的客户端证书不是这个集群的 CA 签发的。
command-check-kubeconfig = 用“kubectl config view --minify”检查上下文和它的服务器。
command-new-certificate = 申请新证书：通过 CertificateSigningRequest；管理员则用“kubeadm certs renew admin.conf”。
command-version-not-served = 清单里的 { $kind } 用的是 { $version }，这个集群提供的是 { $served }。
command-kind-unknown = 集群在 { $version } 里没有 { $kind } 这个类型：没有 CustomResourceDefinition 定义它。
command-kind-misspelt = 清单写的是 kind: { $kind }，正确的拼法是 { $meant }。
command-write-version = 改写成 apiVersion: { $served }。字段可能有所不同。
command-install-definition = 先安装它的 CustomResourceDefinition。

server-failed = 请求在控制平面里失败了：{ $message }
server-overloaded = API server 过载，正在拒绝请求。优先级 { $level } 有 { $seats } 个席位供处理中的请求使用，现已全部占满，还有 { $waiting } 个请求在排队。
server-busiest-user = { $user } 的请求占用席位的时间最长。这些请求匹配 FlowSchema { $schema }。
server-limit-user = 让最忙的客户端少发一些请求，或给它一个专属的小优先级。

access-bad-token = API server 不接受这个令牌：{ $problem }
access-no-credentials = 请求没有带 API server 接受的证书或令牌。
access-new-token = 用“kubectl create token”获取新的令牌。
access-may-not-impersonate = 调用者不能扮演 { $target }：--as 需要 impersonate 权限。
access-escalation = { $user } 想授予自己没有的权限。RBAC 只在有 bind 或 escalate 权限时才允许。
access-forbidden = { $user } 不能{ $is_namespaced ->
        [yes] 在命名空间 { $namespace } 里
       *[no] 在集群范围
    } { $verb } { $resource }。
access-no-binding = 没有任何绑定给 { $user } 可以 { $verb } { $resource } 的角色。
access-groups = { $user } 属于这些组：{ $groups }。
access-no-mode-allows = API server 用 { $modes } 鉴权，没有用 RBAC，而它们都不允许。
access-mode-denies = 鉴权模式 { $mode } 拒绝了它。{ $reason }
access-webhook-failed = 无法询问鉴权 webhook：{ $message }
access-grant = 如果调用者确实该做这件事，就只授予这一项权限。
grant-role-missing = { $binding } 指向的 { $role } 不存在，所以它没有授予任何权限。
grant-role-of-other-kind = 有一个 { $role }：名称相同，但是另一种角色。
grant-other-namespace = { $binding } 授予了这项权限，但只在它自己的命名空间 { $namespace } 里有效。
grant-other-subject = { $binding } 把这项权限授予 { $named }，但调用者是 { $caller }。
grant-other-verb = { $role } 允许对 { $resource } 做 { $verbs }，但不允许 { $verb }。
grant-other-group = { $role } 把 { $resource } 写在 API 组 { $groups } 里，但它属于组 "{ $group }"。
grant-other-resource = { $role } 写的资源是 { $named }，这个请求需要的是 { $resource }。
grant-other-name = { $role } 只对名为 { $names } 的 { $resource } 允许这个操作。
grant-binding-deleted = { $binding } 已被删除，所以 { $account } 失去了权限。
grant-bind-again = 重新创建这个绑定。
grant-bind-role = 改绑 { $role }。roleRef 不能修改，所以要重建绑定。
grant-name-subject = 把绑定的主体改成 { $caller }。
grant-add-rule = 如果调用者确实该做这件事，就把规则加到 { $role }。

flag-plugin-refuses = 准入插件 { $plugin } 拒绝了它：{ $message }
flag-meet-plugin = 修改请求，或把 { $plugin } 从 --enable-admission-plugins 去掉。
flag-lacks-key = { $node } 上的 kube-apiserver 读不到 { $object }，因为存储它时用的密钥或加密提供程序已经不在了：{ $error }
flag-kubelet-cannot-watch = kubelet 无法从 API server 获取 { $object }。
flag-restore-key = 把旧密钥加到 --encryption-provider-config 指定的文件里。对于没有加密的对象，要加上 identity 这个加密提供程序。然后重启 kube-apiserver。

admission-names-missing = Pod 需要的 { $object } 不存在。
admission-name-other = 改用 { $object }。
admission-create = 创建 { $object }。
admission-drop-class = 移除对 { $object } 的引用，或者创建这个对象。
admission-pod-security = Pod 被拒绝：命名空间 { $namespace } 强制执行 Pod 安全级别 { $level }，而 Pod 没有通过这些检查：{ $checks }。
admission-harden = 让容器不用 root、不带特权运行。
admission-meet-level = 修改 Pod，让它符合 { $level } 级别。
admission-lower-level = 只有在 Pod 真的需要时，才把级别降到 { $level }。这会影响命名空间里所有的 Pod。
admission-policy = { $policy } 拒绝了它：{ $message }
admission-policy-binding = 是 { $binding } 把这个策略应用到这里。
admission-meet-policy = 修改对象，让它符合策略。
quota-exceeded = { $quota } 拒绝再增加 { $added } 的 { $resource }：它总共允许 { $hard }，已经用了 { $used }。
quota-filled-by-cron-job = 这个命名空间里计入配额的 { $all } 个 { $kind } 中，有 { $own } 个是 { $object } 创建的。它能留下多少，由 concurrencyPolicy 和历史数量上限决定。
quota-raise = 把配额提高到 { $amounts }。
quota-use-less = 减少请求的数量，或删除不再需要的对象来释放配额。
quota-unspecified = { $quota } 会统计 { $resources }，所以每个容器都必须写明。容器 { $container } 没有写。
quota-specify = 写明容器 { $container } 的资源。
quota-give-defaults = 给命名空间加一个带默认值的 LimitRange。
limit-range-bound = { $range } 规定每个容器的 { $resource } { $is_maximum ->
        [yes] 最多
       *[no] 至少
    } { $bound }。{ $container } 的{ $is_limit ->
        [yes] 限制
       *[no] 资源请求
    }是 { $amount }。
limit-range-violated = { $range } 拒绝了它：{ $violations }
limit-range-storage = { $is_maximum ->
    [yes] PVC 请求 { $amount }，超过 { $range } 允许的 { $bound }。
   *[no] PVC 请求 { $amount }，少于 { $range } 要求的 { $bound }。
}
limit-range-units = { $amount } 是 { $bytes } 字节，{ $bound } 是 { $bound_bytes } 字节。
limit-range-request-storage = 请求 { $amount }。
limit-range-default-too-low = 容器 { $container } 的 { $resource } 资源请求是 { $request }，没有设置限制。{ $range } 给它的默认限制是 { $limit }，比资源请求还小。
limit-range-keep-within = 把容器 { $container } 的资源改到范围之内。
limit-range-set-limit = 给容器 { $container } 写上自己的限制。

called-service-missing = { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } 由命名空间 { $namespace } 里的 { $service } 提供，但它不存在。
called-service-lacks-port = { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } 指向 { $service } 的端口 { $port }，但它只有 { $ports }。
called-service-not-ready = { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } 由命名空间 { $namespace } 里的 { $service } 提供，但它没有就绪的端点。
called-service-use = 改成调用命名空间 { $namespace } 里的 { $service }。
called-service-use-port = 改成调用端口 { $port }。
webhook-denied = webhook { $webhook } 拒绝了它：{ $message }
webhook-call-failed = 调用 webhook { $webhook } 失败：{ $message }
webhook-unknown-host = webhook { $webhook } 位于 { $host }，但 API server 解析不了这个名称。
webhook-untrusted = API server 不信任 webhook { $webhook }：{ $problem }
webhook-broken = 无法调用 webhook { $webhook }，所以它匹配到的请求都{ $fails_closed ->
        [yes] 会被拒绝
       *[no] 不经检查就通过
    }。
webhook-fails-closed = 设了 failurePolicy: Fail，webhook 不响应时，它匹配到的请求都会被拒绝。
webhook-callable = { $object } 有 { $count } 个 webhook，没有发现会妨碍调用的问题。
webhook-locked-out = 要等 webhook { $webhook } 响应才能创建这个 Pod，但运行该 webhook 的正是这个 Pod。请用 namespaceSelector 排除它的命名空间。
webhook-comply = 按 webhook 的要求修改对象。
webhook-ignore-failures = 在 webhook 恢复之前先设成 failurePolicy: Ignore。这段时间的请求都不会被检查。
webhook-remove = 安装 webhook 的服务器。如果已经不再使用，就删除它的配置。
webhook-mend-bundle = 给 webhook 一张对它的 Service 有效的证书，并把签发它的 CA 放进 caBundle。

request-quoted = API server 说：{ $message }
request-no-namespace = 命名空间 { $namespace } 不存在。
request-create-namespace = 先创建命名空间。
request-namespace-terminating = 命名空间 { $namespace } 正在删除，所以不能在里面创建任何东西。
request-not-in-namespace = 命名空间 { $namespace } 里没有 { $object }，{ $other } 里有一个。
request-add-namespace = 加上 -n { $namespace } 再运行。
request-exists = { $object } 已经存在。
request-still-exists = 旧的 { $object } 还在删除中，消失之前会一直占着这个名称。
request-apply-instead = 用“kubectl apply”修改它，或换一个名称。
request-modified = 读出这份副本之后 { $object } 又被改过：它的 resourceVersion 或 uid 已经过时。
request-read-again = 重新读取后再改一次，或把清单里的 resourceVersion 和 uid 去掉。
request-field-owned = 字段 { $field } 属于另一个管理者：{ $conflict }。
request-force-conflicts = 不要写这个字段，或用 --force-conflicts 接管它。
request-immutable = { $object } 创建之后，字段 { $field } 就不能修改。
request-mostly-immutable = { $object } 的 spec 只有少数字段可以修改，这个不在其中。
request-replace = 删除后重新创建，例如用“kubectl replace --force”。它正在运行或存储的东西会丢失。
request-invalid = 字段 { $field } 不合法。{ $problem }
request-eviction-blocked = { $budget } 不允许驱逐 { $pod }。
command-failed = “{ $line }”失败了。
command-error = { $program } 自己报告：{ $error }
command-bad-line = { $file } 的第 { $line } 行是：{ $text }
command-correct-file = 改正清单，然后重新运行命令。
command-reports = 命令报告：{ $error }
command-no-kubeconfig = kubectl 在运行的地方没有找到 kubeconfig，于是尝试 localhost:8080，但那里没有 API server。
command-use-kubeconfig = 请在工作站上运行 kubectl，或用 --kubeconfig 指定文件。
command-near-file = 文件 { $file } 的名称与它相近。
command-correct-yaml = { $has_tab ->
    [yes] 请用空格缩进。YAML 不允许在那里使用 tab。
   *[no] 检查那一行和前一行的缩进、引号和冒号。
}
command-correct-template = 改正范本的那一行，或提供它需要的值。helm template 可以只显示结果而不安装。
command-one-namespace = 拿掉 -n，或让它和文件里的 metadata.namespace 一致。
quota-stray-defaults = 这个命名空间里没有提供默认值的 LimitRange。命名空间 default 里有 { $range }，但放在那里帮不上忙。
grant-unused-account = { $binding } 把这项权限授予 { $account }，但 Pod 是以 ServiceAccount default 运行的。
grant-unbound = { $role } 有这项权限，但没有任何 binding 把这个角色授予任何人。
grant-no-rule = 调用者拥有 { $role }，但它没有任何规则允许对 { $resource } 运行 { $verb }。
grant-run-as = 让 Pod 以 { $account } 运行。
grant-bind = 把 { $role } 绑定给调用者。
