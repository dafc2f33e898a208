# Questions on the KCNA's competency "Security". docs/contributing/content.md has their form.

- maps: [KCNA/container-orchestration/security]
  review: [newline]
  ask:
    en: With the default settings of kube-apiserver, how is a Secret stored in etcd?
    zh-Hant: 在 kube-apiserver 的預設設定下，Secret 如何存放在 etcd 裡？
    zh-Hans: 在 kube-apiserver 的默认设置下，Secret 如何存放在 etcd 里？
  right: {en: Unencrypted, zh-Hant: 沒有加密, zh-Hans: 没有加密}
  wrong:
  - {en: Encrypted with the key of the cluster's CA, zh-Hant: 用叢集 CA 的金鑰加密, zh-Hans: 用集群 CA 的密钥加密}
  - {en: Encrypted with a key for each namespace, zh-Hant: 用各命名空間自己的金鑰加密, zh-Hans: 用各命名空间自己的密钥加密}
  - {en: As a hash that cannot be reversed, zh-Hant: 存成無法還原的雜湊值, zh-Hans: 存成无法还原的哈希值}
  because:
    en: The base64 in a manifest is only an encoding. Encryption at rest has to be turned on with an `EncryptionConfiguration`.
    zh-Hant: manifest 裡的 base64 只是一種編碼。靜態加密必須用 `EncryptionConfiguration` 開啟。
    zh-Hans: manifest 里的 base64 只是一种编码。静态加密必须用 `EncryptionConfiguration` 开启。

- maps: [KCNA/container-orchestration/security]
  review: [forbidden, webhook-lockout]
  ask:
    en: In which order does the API server check a request to create a Pod?
    zh-Hant: API server 依什麼順序檢查建立 Pod 的請求？
    zh-Hans: API server 按什么顺序检查创建 Pod 的请求？
  right: {en: "Authentication, authorization, admission", zh-Hant: 身分驗證、授權、准入, zh-Hans: 身份认证、授权、准入}
  wrong:
  - {en: "Authorization, authentication, admission", zh-Hant: 授權、身分驗證、准入, zh-Hans: 授权、身份认证、准入}
  - {en: "Admission, authentication, authorization", zh-Hant: 准入、身分驗證、授權, zh-Hans: 准入、身份认证、授权}
  - {en: "Authentication, admission, authorization", zh-Hant: 身分驗證、准入、授權, zh-Hans: 身份认证、准入、授权}
  because:
    en: First it finds out who asks, then whether they may. Only then do the admission plugins look at the object.
    zh-Hant: 先確認是誰在請求，再確認是否允許。之後准入外掛才會檢查物件本身。
    zh-Hans: 先确认是谁在请求，再确认是否允许。之后准入插件才会检查对象本身。

- maps: [KCNA/container-orchestration/security]
  review: [forbidden]
  ask:
    en: A RoleBinding in the namespace `shop` binds a user to the ClusterRole `view`. Where may the user list Pods?
    zh-Hant: 命名空間 `shop` 裡的 RoleBinding 把使用者綁定到 ClusterRole `view`。這個使用者可以在哪裡列出 Pod？
    zh-Hans: 命名空间 `shop` 里的 RoleBinding 把用户绑定到 ClusterRole `view`。这个用户可以在哪里列出 Pod？
  right: {en: Only in `shop`, zh-Hant: 只有 `shop`, zh-Hans: 只有 `shop`}
  wrong:
  - {en: In all namespaces, zh-Hant: 所有命名空間, zh-Hans: 所有命名空间}
  - {en: Only in `default`, zh-Hant: 只有 `default`, zh-Hans: 只有 `default`}
  - {en: Nowhere, zh-Hant: 哪裡都不行, zh-Hans: 哪里都不行}
  because:
    en: The binding decides the scope. A RoleBinding grants a ClusterRole's rules in its own namespace; a ClusterRoleBinding grants them everywhere.
    zh-Hant: 範圍由綁定決定。RoleBinding 只在自己的命名空間裡授予 ClusterRole 的規則；ClusterRoleBinding 則在所有地方授予。
    zh-Hans: 范围由绑定决定。RoleBinding 只在自己的命名空间里授予 ClusterRole 的规则；ClusterRoleBinding 则在所有地方授予。

- maps: [KCNA/container-orchestration/security]
  review: [forbidden]
  ask:
    en: As whom does a program in a Pod usually call the Kubernetes API?
    zh-Hant: Pod 裡的程式通常以什麼身分呼叫 Kubernetes API？
    zh-Hans: Pod 里的程序通常以什么身份调用 Kubernetes API？
  right: {en: The Pod's ServiceAccount, zh-Hant: Pod 的 ServiceAccount, zh-Hans: Pod 的 ServiceAccount}
  wrong:
  - {en: The user who created the Pod, zh-Hant: 建立這個 Pod 的使用者, zh-Hans: 创建这个 Pod 的用户}
  - {en: The node on which the Pod runs, zh-Hant: Pod 所在的節點, zh-Hans: Pod 所在的节点}
  - {en: The Linux user of the container, zh-Hant: 容器裡的 Linux 使用者, zh-Hans: 容器里的 Linux 用户}
  because:
    en: A token of the ServiceAccount is mounted into the containers. A Pod that names none gets the account `default` of its namespace.
    zh-Hant: ServiceAccount 的權杖會掛載到容器裡。沒有指定時，Pod 使用所在命名空間的 `default` 帳戶。
    zh-Hans: ServiceAccount 的令牌会挂载到容器里。没有指定时，Pod 使用所在命名空间的 `default` 账户。

- maps: [KCNA/container-orchestration/security]
  review: [not-as-root]
  ask:
    en: Which level of the Pod Security Standards requires containers to run as a user other than root?
    zh-Hant: Pod Security Standards 的哪個等級要求容器不能以 root 執行？
    zh-Hans: Pod Security Standards 的哪个等级要求容器不能以 root 运行？
  right: "`restricted`"
  wrong:
  - "`baseline`"
  - "`privileged`"
  - "`hardened`"
  because:
    en: "`privileged` allows everything, and `baseline` forbids known escalations such as host namespaces but allows root. There is no level `hardened`."
    zh-Hant: "`privileged` 什麼都允許；`baseline` 禁止主機命名空間這類已知的提權方式，但允許 root。沒有 `hardened` 這個等級。"
    zh-Hans: "`privileged` 什么都允许；`baseline` 禁止主机命名空间这类已知的提权方式，但允许 root。没有 `hardened` 这个等级。"

- maps: [KCNA/container-orchestration/security]
  review: [who-may-what]
  ask:
    en: One Role allows a user to read Secrets. How can RBAC take that right away?
    zh-Hant: 某個 Role 允許使用者讀取 Secret。用 RBAC 如何收回這項權限？
    zh-Hans: 某个 Role 允许用户读取 Secret。用 RBAC 如何收回这项权限？
  right: {en: By removing the rule or the binding, zh-Hant: 移除那條規則或那個綁定, zh-Hans: 移除那条规则或那个绑定}
  wrong:
  - {en: By adding a Role with a deny rule, zh-Hant: 新增一個帶有拒絕規則的 Role, zh-Hans: 新增一个带有拒绝规则的 Role}
  - {en: By binding a ClusterRole without that rule, zh-Hant: 綁定一個沒有那條規則的 ClusterRole, zh-Hans: 绑定一个没有那条规则的 ClusterRole}
  - {en: By adding a binding with a higher priority, zh-Hant: 新增一個優先權更高的綁定, zh-Hans: 新增一个优先级更高的绑定}
  because:
    en: Permissions in RBAC only add up. There are no deny rules and no priorities.
    zh-Hant: RBAC 的權限只會累加，沒有拒絕規則，也沒有優先權。
    zh-Hans: RBAC 的权限只会累加，没有拒绝规则，也没有优先级。

- maps: [KCNA/container-orchestration/security]
  review: [new-user]
  ask:
    en: With which object do you create a human user in Kubernetes?
    zh-Hant: 在 Kubernetes 裡，要用哪種物件建立真人使用者？
    zh-Hans: 在 Kubernetes 里，要用哪种对象创建真人用户？
  right: {en: None; users come from certificates or tokens, zh-Hant: 沒有這種物件；使用者來自憑證或權杖, zh-Hans: 没有这种对象；用户来自证书或令牌}
  wrong:
  - {en: "A User, which belongs to the cluster as a whole", zh-Hant: User，屬於整個叢集, zh-Hans: User，属于整个集群}
  - {en: "A UserAccount, which belongs to a namespace", zh-Hant: UserAccount，屬於某個命名空間, zh-Hans: UserAccount，属于某个命名空间}
  - {en: "A Subject, which belongs to a ClusterRole", zh-Hant: Subject，屬於某個 ClusterRole, zh-Hans: Subject，属于某个 ClusterRole}
  because:
    en: The API stores no users. It takes the name and the groups from a client certificate or from an identity provider's token.
    zh-Hant: API 不儲存使用者。它從用戶端憑證或身分提供者的權杖取得名稱和群組。
    zh-Hans: API 不存储用户。它从客户端证书或身份提供者的令牌获取名称和用户组。

- maps: [KCNA/container-orchestration/security]
  review: [forbidden]
  topic: Secret
  ask:
    en: A user may create Pods in a namespace, but has no permission for its Secrets. Can the user get at their values?
    zh-Hant: 某個使用者可以在命名空間裡建立 Pod，但對其中的 Secret 沒有任何權限。他拿得到 Secret 的值嗎？
    zh-Hans: 某个用户可以在命名空间里创建 Pod，但对其中的 Secret 没有任何权限。他能拿到 Secret 的值吗？
  right: {en: "Yes, through a Pod that mounts them.", zh-Hant: 可以，透過掛載它們的 Pod。, zh-Hans: 可以，通过挂载它们的 Pod。}
  wrong:
  - {en: "Yes, through `kubectl describe secret`.", zh-Hant: 可以，透過 `kubectl describe secret`。, zh-Hans: 可以，通过 `kubectl describe secret`。}
  - {en: "No, a mount needs the user's permission.", zh-Hant: 不行，掛載需要使用者有權限。, zh-Hans: 不能，挂载需要用户有权限。}
  - {en: "No, if they are encrypted in etcd.", zh-Hant: 不行，只要它們在 etcd 裡有加密。, zh-Hans: 不能，只要它们在 etcd 里是加密的。}
  because:
    en: The kubelet fetches a Pod's Secrets with its own identity, and gives them to the Pod in plain text. Whoever can create Pods in a namespace can therefore read its Secrets.
    zh-Hant: kubelet 用自己的身分取得 Pod 的 Secret，再以明文交給 Pod。所以能在命名空間建立 Pod 的人，就能讀到其中的 Secret。
    zh-Hans: kubelet 用自己的身份获取 Pod 的 Secret，再以明文交给 Pod。所以能在命名空间创建 Pod 的人，就能读到其中的 Secret。

- maps: [KCNA/container-orchestration/security]
  review: [not-as-root]
  ask:
    en: You label a namespace to enforce the Pod Security level `restricted`. What happens to its running Pods that violate it?
    zh-Hant: 你替命名空間加上標籤，強制執行 Pod 安全等級 `restricted`。違反規定的執行中 Pod 會怎樣？
    zh-Hans: 你给命名空间加上标签，强制执行 Pod 安全级别 `restricted`。违反规定的运行中 Pod 会怎样？
  right: {en: "They run on, and you get a warning.", zh-Hant: 繼續執行，你會收到警告。, zh-Hans: 继续运行，你会收到警告。}
  wrong:
  - {en: They are evicted one after another., zh-Hant: 一個接一個被驅逐。, zh-Hans: 一个接一个被驱逐。}
  - {en: They are restarted with safe settings., zh-Hant: 以安全的設定重新啟動。, zh-Hans: 以安全的设置重启。}
  - {en: They cause the label to be refused., zh-Hant: 它們會讓標籤被拒絕。, zh-Hans: 它们会让标签被拒绝。}
  because:
    en: Pod Security is checked at admission, and never changes or removes a Pod. The trouble shows later, when the replacements of these Pods are refused.
    zh-Hant: Pod 安全是在准入時檢查的，不會修改或移除 Pod。問題要到之後替代的 Pod 被拒絕時才會浮現。
    zh-Hans: Pod 安全是在准入时检查的，不会修改或移除 Pod。问题要到之后替代的 Pod 被拒绝时才会显现。

- maps: [KCNA/container-orchestration/security]
  review: [not-as-root]
  ask:
    en: "An image runs as root. Its Pod sets `runAsNonRoot: true` and no `runAsUser`. What happens?"
    zh-Hant: "某個映像檔以 root 執行。它的 Pod 設定了 `runAsNonRoot: true`，但沒有 `runAsUser`。會發生什麼事？"
    zh-Hans: "某个镜像以 root 运行。它的 Pod 设置了 `runAsNonRoot: true`，但没有 `runAsUser`。会发生什么？"
  right: {en: The kubelet refuses to start the container., zh-Hant: kubelet 拒絕啟動容器。, zh-Hans: kubelet 拒绝启动容器。}
  wrong:
  - {en: The container runs as the user `nobody`., zh-Hant: 容器以 `nobody` 使用者執行。, zh-Hans: 容器以 `nobody` 用户运行。}
  - {en: The API server refuses to create the Pod., zh-Hant: API server 拒絕建立 Pod。, zh-Hans: API server 拒绝创建 Pod。}
  - {en: The container runs as root without capabilities., zh-Hant: 容器以沒有 capability 的 root 執行。, zh-Hans: 容器以没有 capability 的 root 运行。}
  because:
    en: "`runAsNonRoot` is a check, and chooses no user. The API server never looks into images, so it is the kubelet that finds the conflict."
    zh-Hant: "`runAsNonRoot` 只是一項檢查，不會選擇使用者。API server 不會查看映像檔，所以衝突是由 kubelet 發現的。"
    zh-Hans: "`runAsNonRoot` 只是一项检查，不会选择用户。API server 不会查看镜像，所以冲突是由 kubelet 发现的。"

- maps: [KCNA/container-orchestration/security]
  review: [new-user]
  ask:
    en: A user's client certificate and key have been stolen. Her rights come from bindings to her name. What takes them away from the thief?
    zh-Hant: 某位使用者的用戶端憑證和金鑰被偷了。她的權限來自指名她的角色綁定。怎麼做才能讓竊賊失去這些權限？
    zh-Hans: 某位用户的客户端证书和密钥被偷了。她的权限来自指定了她名字的角色绑定。怎么做才能让窃贼失去这些权限？
  right: {en: Removing her name from those bindings, zh-Hant: 從那些綁定移除她的名字, zh-Hans: 从那些绑定中移除她的名字}
  wrong:
  - {en: Deleting her CertificateSigningRequest, zh-Hant: 刪除她的 CertificateSigningRequest, zh-Hans: 删除她的 CertificateSigningRequest}
  - {en: Issuing a new certificate for her name, zh-Hant: 用她的名字簽發新的憑證, zh-Hans: 用她的名字签发新的证书}
  - {en: Revoking the certificate with kubectl, zh-Hant: 用 kubectl 撤銷憑證, zh-Hans: 用 kubectl 吊销证书}
  because:
    en: Kubernetes cannot revoke a certificate, so it authenticates until it expires or the CA is replaced. What you can take away is what its name is authorized to do.
    zh-Hant: Kubernetes 無法撤銷憑證，所以在過期或更換 CA 之前，它都能通過身分驗證。你能收回的，是這個名字獲得的授權。
    zh-Hans: Kubernetes 无法吊销证书，所以在过期或更换 CA 之前，它都能通过身份认证。你能收回的，是这个名字获得的授权。

- maps: [KCNA/container-orchestration/security]
  topic: Role
  ask:
    en: A Role allows `list` on Secrets, but not `get`. What can its holder see?
    zh-Hant: 某個 Role 允許對 Secret 執行 `list`，但不允許 `get`。擁有它的人看得到什麼？
    zh-Hans: 某个 Role 允许对 Secret 执行 `list`，但不允许 `get`。拥有它的人能看到什么？
  right: {en: "Their names, keys and values", zh-Hant: 名稱、鍵和值, zh-Hans: 名称、键和值}
  wrong:
  - {en: "Their names and keys, but no values", zh-Hant: 名稱和鍵，但沒有值, zh-Hans: 名称和键，但没有值}
  - {en: "Their names, but no keys or values", zh-Hant: 名稱，但沒有鍵和值, zh-Hans: 名称，但没有键和值}
  - {en: "Nothing, as `list` depends on `get`", zh-Hant: 什麼都看不到，因為 `list` 需要 `get`, zh-Hans: 什么都看不到，因为 `list` 需要 `get`}
  because:
    en: A list returns whole objects, as `kubectl get secrets -o yaml` shows. Granting `list` or `watch` on Secrets reveals as much as `get`.
    zh-Hant: list 會傳回完整的物件，用 `kubectl get secrets -o yaml` 就看得到。授予 Secret 的 `list` 或 `watch`，洩漏的內容和 `get` 一樣多。
    zh-Hans: list 会返回完整的对象，用 `kubectl get secrets -o yaml` 就能看到。授予 Secret 的 `list` 或 `watch`，泄露的内容和 `get` 一样多。

- maps: [KCNA/container-orchestration/security]
  review: [webhook-lockout]
  ask:
    en: Pods should be refused unless their images come from your own registry. Which mechanism can do that?
    zh-Hant: 映像檔不是來自自家倉庫的 Pod 都應該被拒絕。哪個機制做得到？
    zh-Hans: 镜像不是来自自家仓库的 Pod 都应该被拒绝。哪个机制能做到？
  right: {en: A validating admission policy or webhook, zh-Hant: 驗證型的准入政策或 webhook, zh-Hans: 验证型的准入策略或 webhook}
  wrong:
  - {en: An RBAC rule with `resourceNames`, zh-Hant: 帶有 `resourceNames` 的 RBAC 規則, zh-Hans: 带有 `resourceNames` 的 RBAC 规则}
  - {en: A NetworkPolicy with an egress rule, zh-Hant: 帶有 egress 規則的 NetworkPolicy, zh-Hans: 带有 egress 规则的 NetworkPolicy}
  - {en: The Pod Security level `restricted`, zh-Hant: Pod 安全等級 `restricted`, zh-Hans: Pod 安全级别 `restricted`}
  because:
    en: Admission sees the content of an object, which RBAC does not. The Pod Security Standards say nothing about registries, and images are pulled by the node, outside a Pod's network.
    zh-Hant: 准入控制看得到物件的內容，RBAC 則看不到。Pod 安全標準與倉庫無關，而映像檔是由節點拉取的，不經過 Pod 的網路。
    zh-Hans: 准入控制能看到对象的内容，RBAC 则看不到。Pod 安全标准与仓库无关，而镜像是由节点拉取的，不经过 Pod 的网络。

- maps: [KCNA/container-orchestration/security]
  review: [forbidden]
  topic: ClusterRoleBinding
  ask:
    en: A ServiceAccount has to list the cluster's Nodes. What grants that?
    zh-Hant: 某個 ServiceAccount 需要列出叢集的 Node。什麼能授予這個權限？
    zh-Hans: 某个 ServiceAccount 需要列出集群的 Node。什么能授予这个权限？
  right: {en: A ClusterRole with a ClusterRoleBinding, zh-Hant: ClusterRole 搭配 ClusterRoleBinding, zh-Hans: ClusterRole 搭配 ClusterRoleBinding}
  wrong:
  - {en: A ClusterRole with a RoleBinding in its namespace, zh-Hant: ClusterRole 搭配它所在命名空間的 RoleBinding, zh-Hans: ClusterRole 搭配它所在命名空间的 RoleBinding}
  - {en: A Role with a RoleBinding in `kube-system`, zh-Hant: "`kube-system` 裡的 Role 搭配 RoleBinding", zh-Hans: "`kube-system` 里的 Role 搭配 RoleBinding"}
  - {en: A Role with a ClusterRoleBinding, zh-Hant: Role 搭配 ClusterRoleBinding, zh-Hans: Role 搭配 ClusterRoleBinding}
  because:
    en: Nodes belong to no namespace, and a RoleBinding grants rights only within its own. A ClusterRoleBinding cannot refer to a Role.
    zh-Hant: Node 不屬於任何命名空間，而 RoleBinding 只在自己的命名空間內授權。ClusterRoleBinding 不能引用 Role。
    zh-Hans: Node 不属于任何命名空间，而 RoleBinding 只在自己的命名空间内授权。ClusterRoleBinding 不能引用 Role。
