apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: new-user
  labels: {track: operations, level: "2", order: "915"}
spec:
  title:
    en: A user with a certificate
    zh-Hant: 持有憑證的使用者
    zh-Hans: 持有证书的用户
  summary:
    en: A new colleague needs kubectl. Issue her a certificate, then find out how hard it is to take back.
    zh-Hant: 新同事要用 kubectl。發一張憑證給她，再看看要收回有多難。
    zh-Hans: 新同事要用 kubectl。给她签发一张证书，再看看要收回有多难。
  minutes: 15
  maps: [CKA/cluster-architecture, CKAD/environment-configuration]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
    users:
    - {name: omar, groups: [support], namespace: shop}
  manifests:
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "podlab/web:1"}
  files:
    csr.yaml: |
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata:
        name: mina
      spec:
        request: REQUEST            # the .csr file in base64, on one line
        signerName: kubernetes.io/kube-apiserver-client
        expirationSeconds: 2592000  # 30 days
        usages: [client auth]
  steps:
  - say:
      en: |
        Mina joins the support team today and needs kubectl. She will log in with a **client certificate**.

        It starts with a private key, and a **signing request** that holds the public key and a subject. `CN` will be her
        user name, and each `O` a group. Make both for her:

            openssl genrsa -out mina.key 2048
            openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
      zh-Hant: |
        Mina 今天加入客服團隊，需要用 kubectl。她會用**用戶端憑證**登入。

        先要有一把私鑰，和一份**簽署請求**，裡面是公鑰和主體（subject）。`CN` 會是她的使用者名稱，每個 `O` 是一個群組。幫她把兩樣都做出來：

            openssl genrsa -out mina.key 2048
            openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
      zh-Hans: |
        Mina 今天加入客服团队，需要用 kubectl。她会用**客户端证书**登录。

        先要有一把私钥，和一份**签名请求**，里面是公钥和主体（subject）。`CN` 会是她的用户名，每个 `O` 是一个组。帮她把两样都做出来：

            openssl genrsa -out mina.key 2048
            openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
    predict:
      ask:
        en: Where will the cluster keep the user `mina` and her groups?
        zh-Hant: 叢集會把使用者 `mina` 和她的群組存在哪裡？
        zh-Hans: 集群会把用户 `mina` 和她所属的组存在哪里？
      options:
      - en: In a User object
        zh-Hant: User 物件裡
        zh-Hans: User 对象里
      - en: In a Secret in kube-system
        zh-Hant: kube-system 的 Secret 裡
        zh-Hans: kube-system 的 Secret 里
      - en: Nowhere
        zh-Hant: 哪裡都不存
        zh-Hans: 哪里都不存
      answer: 2
      because:
        en: >-
          Kubernetes has no list of users. The API server reads the name and the groups from the certificate, and
          believes them if the cluster's certificate authority (CA) has signed it.
        zh-Hant: Kubernetes 沒有使用者名單。API server 從憑證讀出名稱和群組，只要憑證是叢集的憑證機構（CA）簽的，它就相信。
        zh-Hans: Kubernetes 没有用户名单。API server 从证书读出名称和组，只要证书是集群的证书颁发机构（CA）签的，它就相信。
    goal:
      title:
        en: mina.csr asks for mina in the group support
        zh-Hant: mina.csr 申請的是群組 support 的 mina
        zh-Hans: mina.csr 申请的是 support 组的 mina
      parts:
      - expr: file('mina.key').contains('PRIVATE KEY')
        met: {en: the key exists, zh-Hant: 私鑰已存在, zh-Hans: 私钥已存在}
        unmet:
          en: There is no private key in `mina.key` yet.
          zh-Hant: "`mina.key` 裡還沒有私鑰。"
          zh-Hans: "`mina.key` 里还没有私钥。"
      - expr: file('mina.csr').contains('CERTIFICATE REQUEST')
        met: {en: the request exists, zh-Hant: 請求已存在, zh-Hans: 请求已存在}
        unmet:
          en: There is no request in `mina.csr` yet.
          zh-Hant: "`mina.csr` 裡還沒有請求。"
          zh-Hans: "`mina.csr` 里还没有请求。"
      - script: |
          subject=$(openssl req -in mina.csr -noout -subject)
          grep -qE 'CN = mina(,|$)' <<<"$subject" && grep -qE 'O = support(,|$)' <<<"$subject"
        unmet:
          en: The subject of the request lacks `CN=mina` or `O=support`.
          zh-Hant: 請求的主體少了 `CN=mina` 或 `O=support`。
          zh-Hans: 请求的主体少了 `CN=mina` 或 `O=support`。
    hints:
    - en: First the key, then the request. Neither needs the cluster.
      zh-Hant: 先做私鑰，再做請求。兩樣都用不到叢集。
      zh-Hans: 先做私钥，再做请求。两样都用不到集群。
    - en: "`openssl req -in mina.csr -noout -subject` shows what a request asks for."
      zh-Hant: "`openssl req -in mina.csr -noout -subject` 會顯示請求申請的是什麼。"
      zh-Hans: "`openssl req -in mina.csr -noout -subject` 会显示请求申请的是什么。"
    - en: |
        Type:

            openssl genrsa -out mina.key 2048
            openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
      zh-Hant: |
        輸入：

            openssl genrsa -out mina.key 2048
            openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
      zh-Hans: |
        输入：

            openssl genrsa -out mina.key 2048
            openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
  - say:
      en: |
        The key stays with Mina. Only the request goes to the cluster, inside a **CertificateSigningRequest** (CSR):

            cat csr.yaml
            sed "s|REQUEST|$(base64 -w0 mina.csr)|" csr.yaml | kubectl apply -f -
            kubectl get csr

        It is `Pending` until an administrator approves it. Then the controller manager signs it, and puts the certificate
        into `status.certificate`, in base64.

        **Your task:** approve it, and save the certificate as `mina.crt`.
      zh-Hant: |
        私鑰留在 Mina 手上。只有請求會送進叢集，包在 **CertificateSigningRequest**（CSR）裡：

            cat csr.yaml
            sed "s|REQUEST|$(base64 -w0 mina.csr)|" csr.yaml | kubectl apply -f -
            kubectl get csr

        管理員核准之前，它一直是 `Pending`。核准之後 controller manager 會簽署，把憑證以 base64 放進 `status.certificate`。

        **任務**：核准它，把憑證存成 `mina.crt`。
      zh-Hans: |
        私钥留在 Mina 手上。只有请求会送进集群，包在 **CertificateSigningRequest**（CSR）里：

            cat csr.yaml
            sed "s|REQUEST|$(base64 -w0 mina.csr)|" csr.yaml | kubectl apply -f -
            kubectl get csr

        管理员批准之前，它一直是 `Pending`。批准之后 controller manager 会签名，把证书以 base64 放进 `status.certificate`。

        **任务**：批准它，把证书保存为 `mina.crt`。
    goal:
      title:
        en: the certificate is issued and saved
        zh-Hant: 憑證已簽發並存檔
        zh-Hans: 证书已签发并保存
      parts:
      - expr: list('CertificateSigningRequest').size() > 0
        met: {en: the CSR exists, zh-Hant: CSR 已存在, zh-Hans: CSR 已存在}
        unmet:
          en: The cluster has no CertificateSigningRequest.
          zh-Hant: 叢集裡沒有 CertificateSigningRequest。
          zh-Hans: 集群里没有 CertificateSigningRequest。
      - expr: list('CertificateSigningRequest').exists(r, has(r.status.certificate))
        met: {en: the certificate is issued, zh-Hant: 憑證已簽發, zh-Hans: 证书已签发}
        unmet:
          en: No request is `Approved,Issued` yet.
          zh-Hant: 還沒有請求是 `Approved,Issued`。
          zh-Hans: 还没有请求是 `Approved,Issued`。
      - expr: file('mina.crt').contains('BEGIN CERTIFICATE-')
        unmet:
          en: There is no certificate in `mina.crt` yet. One starts with `-----BEGIN CERTIFICATE-----`.
          zh-Hant: "`mina.crt` 裡還沒有憑證。憑證的開頭是 `-----BEGIN CERTIFICATE-----`。"
          zh-Hans: "`mina.crt` 里还没有证书。证书的开头是 `-----BEGIN CERTIFICATE-----`。"
    hints:
    - en: "`kubectl certificate --help` lists what you can do with a request."
      zh-Hant: "`kubectl certificate --help` 會列出可以對請求做什麼。"
      zh-Hans: "`kubectl certificate --help` 会列出可以对请求做什么。"
    - en: "`-o jsonpath='{.status.certificate}'` prints just that field, and `base64 -d` decodes it."
      zh-Hant: "`-o jsonpath='{.status.certificate}'` 只印出那個欄位，`base64 -d` 負責解碼。"
      zh-Hans: "`-o jsonpath='{.status.certificate}'` 只打印那个字段，`base64 -d` 负责解码。"
    - en: |
        Send the request as shown, then type:

            kubectl certificate approve mina
            kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > mina.crt
      zh-Hant: |
        照上面送出請求，再輸入：

            kubectl certificate approve mina
            kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > mina.crt
      zh-Hans: |
        照上面提交请求，再输入：

            kubectl certificate approve mina
            kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > mina.crt
  - say:
      en: |
        kubectl takes credentials from its kubeconfig. Add Mina's, and a **context** that pairs them with the cluster. It
        stands for her laptop:

            kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
            kubectl config set-context laptop --cluster=podlab --user=mina

        Try it. Without `--context` you are still the administrator.

            kubectl --context=laptop auth whoami
            kubectl --context=laptop get pods -n shop
      zh-Hant: |
        kubectl 從 kubeconfig 取得認證資料。加入 Mina 的，再加一個 **context** 把它和叢集配成一對。這個 context 就代表她的筆電：

            kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
            kubectl config set-context laptop --cluster=podlab --user=mina

        試試看。不加 `--context` 時，你還是管理員。

            kubectl --context=laptop auth whoami
            kubectl --context=laptop get pods -n shop
      zh-Hans: |
        kubectl 从 kubeconfig 获取凭据。加入 Mina 的，再加一个 **context** 把它和集群配成一对。这个 context 就代表她的笔记本电脑：

            kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
            kubectl config set-context laptop --cluster=podlab --user=mina

        试试看。不加 `--context` 时，你还是管理员。

            kubectl --context=laptop auth whoami
            kubectl --context=laptop get pods -n shop
    picture: {show: [access]}
    predict:
      ask:
        en: An administrator approved her certificate. What does Mina get when she lists Pods?
        zh-Hant: 管理員核准了她的憑證。Mina 列出 Pod 時會得到什麼？
        zh-Hans: 管理员批准了她的证书。Mina 列出 Pod 时会得到什么？
      options:
      - en: The Pods
        zh-Hant: Pod 清單
        zh-Hans: Pod 列表
      - en: Forbidden (403)
        zh-Hant: Forbidden（403）
        zh-Hans: Forbidden（403）
      - en: Unauthorized (401)
        zh-Hant: Unauthorized（401）
        zh-Hans: Unauthorized（401）
      answer: 1
      because:
        en: >-
          The certificate proves who she is, so it isn't 401. But approval grants no permissions. Those come from
          bindings, and none gives her Pods.
        zh-Hant: 憑證證明了她是誰，所以不是 401。但核准不會給任何權限。權限來自 binding，而沒有 binding 讓她看 Pod。
        zh-Hans: 证书证明了她是谁，所以不是 401。但批准不会给任何权限。权限来自 binding，而没有 binding 让她看 Pod。
    goal:
      title:
        en: the context laptop logs in as mina
        zh-Hant: context laptop 以 mina 的身分登入
        zh-Hans: context laptop 以 mina 的身份登录
      parts:
      # For a name that is not a context, whoami() returns that name.
      - expr: whoami('laptop') != 'laptop'
        met: {en: the context exists, zh-Hant: context 已存在, zh-Hans: context 已存在}
        unmet:
          en: "`~/.kube/config` has no context `laptop` yet."
          zh-Hant: "`~/.kube/config` 裡還沒有 context `laptop`。"
          zh-Hans: "`~/.kube/config` 里还没有 context `laptop`。"
      - expr: whoami('laptop') == 'mina'
        unmet:
          en: The API server doesn't recognise the context `laptop` as `mina`.
          zh-Hant: API server 沒有把 context `laptop` 認成 `mina`。
          zh-Hans: API server 没有把 context `laptop` 识别为 `mina`。
    hints:
    - en: A context names a cluster and a user entry. That entry needs both the certificate and the key.
      zh-Hant: context 指名一個叢集和一筆 user。那筆 user 要同時有憑證和私鑰。
      zh-Hans: context 指定一个集群和一条 user。那条 user 要同时有证书和私钥。
    - en: "`kubectl config get-contexts` shows what you have so far."
      zh-Hant: "`kubectl config get-contexts` 會列出目前有哪些。"
      zh-Hans: "`kubectl config get-contexts` 会列出目前有哪些。"
    - en: |
        Type:

            kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
            kubectl config set-context laptop --cluster=podlab --user=mina
      zh-Hant: |
        輸入：

            kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
            kubectl config set-context laptop --cluster=podlab --user=mina
      zh-Hans: |
        输入：

            kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
            kubectl config set-context laptop --cluster=podlab --user=mina
  - say:
      en: |
        Mina is authenticated, but forbidden. So is her colleague Omar:

            kubectl --context=omar auth whoami

        **Your task:** give the ClusterRole `view` to the whole support team, in `shop` only. The next person who joins must
        not need another binding.
      zh-Hant: |
        Mina 通過了身分驗證，卻沒有權限。她的同事 Omar 也一樣：

            kubectl --context=omar auth whoami

        **任務**：把 ClusterRole `view` 給整個客服團隊，只限 `shop`。之後再有人加入，也不必另外加 binding。
      zh-Hans: |
        Mina 通过了身份认证，却没有权限。她的同事 Omar 也一样：

            kubectl --context=omar auth whoami

        **任务**：把 ClusterRole `view` 给整个客服团队，只限 `shop`。之后再有人加入，也不必另外加 binding。
    picture: {show: [access]}
    goal:
      title:
        en: the support team can view shop
        zh-Hant: 客服團隊看得到 shop
        zh-Hans: 客服团队看得到 shop
      parts:
      - expr: "['laptop', 'omar'].all(who, can(who, 'list', 'pods', 'shop') && can(who, 'list', 'services', 'shop'))"
        met: {en: both can view shop, zh-Hant: 兩人都能查看 shop, zh-Hans: 两人都能查看 shop}
        unmet:
          en: Mina or Omar can't view `shop` yet.
          zh-Hant: Mina 或 Omar 還看不到 `shop`。
          zh-Hans: Mina 或 Omar 还看不到 `shop`。
      - expr: >-
          !['laptop', 'omar'].exists(who, can(who, 'list', 'pods', 'default') || can(who, 'get', 'secrets', 'shop') ||
          can(who, 'create', 'pods', 'shop'))
        met: {en: they only view, zh-Hant: 只能查看, zh-Hans: 只能查看}
        unmet:
          en: Mina or Omar may do more than view `shop`.
          zh-Hant: Mina 或 Omar 能做的不只是查看 `shop`。
          zh-Hans: Mina 或 Omar 能做的不只是查看 `shop`。
      - expr: "!can('stranger', 'list', 'pods', 'shop')"
        met: {en: outsiders are refused, zh-Hant: 外人被拒絕, zh-Hans: 外人被拒绝}
        unmet:
          en: Users outside the team can view `shop` too.
          zh-Hant: 團隊以外的使用者也看得到 `shop`。
          zh-Hans: 团队以外的用户也看得到 `shop`。
      - expr: >-
          list('RoleBinding', 'shop').exists(b, b.roleRef.name == 'view' && has(b.subjects) &&
          b.subjects.exists(s, s.kind == 'Group' && s.name == 'support'))
        unmet:
          en: The next person in the team would not get `view`.
          zh-Hant: 下一個加入團隊的人不會有 `view`。
          zh-Hans: 下一个加入团队的人不会有 `view`。
    hints:
    - en: What do the two have in common in `auth whoami`?
      zh-Hant: 兩個人的 `auth whoami` 有什麼共同點？
      zh-Hans: 两个人的 `auth whoami` 有什么共同点？
    - en: "`kubectl create rolebinding` takes `--group`. There is no Group object to create first."
      zh-Hant: "`kubectl create rolebinding` 有 `--group`。不必先建立群組，沒有 Group 這種物件。"
      zh-Hans: "`kubectl create rolebinding` 有 `--group`。不必先创建组，没有 Group 这种对象。"
    - en: |
        Type:

            kubectl create rolebinding support -n shop --clusterrole=view --group=support
      zh-Hant: |
        輸入：

            kubectl create rolebinding support -n shop --clusterrole=view --group=support
      zh-Hans: |
        输入：

            kubectl create rolebinding support -n shop --clusterrole=view --group=support
  - say:
      en: |
        Mina's laptop is stolen, with her key on it. Try the obvious:

            kubectl delete csr mina
            kubectl --context=laptop get pods -n shop

        **Your task:** the stolen certificate must read no Pods in `shop`, while Omar keeps `view`. Then get Mina back in: a
        context `new-laptop` that logs in as `mina` and can view `shop`. Leave the context `laptop` as it is; it shows what
        the thief can do.
      zh-Hant: |
        Mina 的筆電被偷了，私鑰就在上面。先試試最直覺的做法：

            kubectl delete csr mina
            kubectl --context=laptop get pods -n shop

        **任務**：被偷的憑證不能再讀 `shop` 的 Pod，Omar 則要保有 `view`。再讓 Mina 回來：做一個 context `new-laptop`，以 `mina` 的身分登入，而且看得到 `shop`。context `laptop` 請保持原樣，它代表小偷能做的事。
      zh-Hans: |
        Mina 的笔记本电脑被偷了，私钥就在上面。先试试最直接的做法：

            kubectl delete csr mina
            kubectl --context=laptop get pods -n shop

        **任务**：被偷的证书不能再读 `shop` 的 Pod，Omar 则要保留 `view`。再让 Mina 回来：做一个 context `new-laptop`，以 `mina` 的身份登录，而且看得到 `shop`。context `laptop` 请保持原样，它代表小偷能做的事。
    picture: {show: [access]}
    predict:
      ask:
        en: You delete the CSR. When does the stolen certificate stop working?
        zh-Hant: 你刪掉了 CSR。被偷的憑證什麼時候失效？
        zh-Hans: 你删掉了 CSR。被偷的证书什么时候失效？
      options:
      - en: At once
        zh-Hant: 立刻
        zh-Hans: 立刻
      - en: When the API server restarts
        zh-Hant: API server 重啟的時候
        zh-Hans: API server 重启的时候
      - en: When it expires, in 30 days
        zh-Hant: 30 天後過期的時候
        zh-Hans: 30 天后过期的时候
      answer: 2
      because:
        en: >-
          Kubernetes can't revoke a certificate. The API server checks the signature and the dates, and never looks at
          the CSR. You can only take permissions away from the user and the groups that it names.
        zh-Hant: Kubernetes 無法撤銷憑證。API server 檢查的是簽章和日期，從來不看 CSR。你只能拿掉憑證上那個使用者和那些群組的權限。
        zh-Hans: Kubernetes 无法吊销证书。API server 检查的是签名和日期，从来不看 CSR。你只能收回证书上那个用户和那些组的权限。
    goal:
      title:
        en: Mina and Omar can view shop, the thief can't
        zh-Hant: Mina 和 Omar 看得到 shop，小偷不行
        zh-Hans: Mina 和 Omar 看得到 shop，小偷不行
      parts:
      - expr: whoami('laptop') == 'mina'
        met: {en: laptop is still mina, zh-Hant: laptop 仍是 mina, zh-Hans: laptop 仍是 mina}
        unmet:
          en: The context `laptop` no longer logs in as `mina`, but the thief's copy does. Put it back, or rewind.
          zh-Hant: context `laptop` 不再以 `mina` 登入，但小偷手上那份還可以。請把它改回來，或倒轉。
          zh-Hans: context `laptop` 不再以 `mina` 登录，但小偷手上那份还可以。请把它改回来，或倒转。
      - expr: "!can('laptop', 'list', 'pods', 'shop') && !can('laptop', 'get', 'pods', 'shop')"
        met: {en: laptop is refused, zh-Hant: laptop 被拒絕, zh-Hans: laptop 被拒绝}
        unmet:
          en: The context `laptop` can still read Pods in `shop`.
          zh-Hant: context `laptop` 還是讀得到 `shop` 的 Pod。
          zh-Hans: context `laptop` 还是读得到 `shop` 的 Pod。
      - expr: whoami('omar') == 'omar' && can('omar', 'list', 'pods', 'shop') && can('omar', 'list', 'services', 'shop')
        met: {en: Omar can view, zh-Hant: Omar 能查看, zh-Hans: Omar 能查看}
        unmet:
          en: Omar can't view `shop` any more.
          zh-Hant: Omar 看不到 `shop` 了。
          zh-Hans: Omar 看不到 `shop` 了。
      - expr: whoami('new-laptop') == 'mina'
        met: {en: new-laptop is mina, zh-Hant: new-laptop 是 mina, zh-Hans: new-laptop 是 mina}
        unmet:
          en: There is no context `new-laptop` that logs in as `mina` yet.
          zh-Hant: 還沒有以 `mina` 登入的 context `new-laptop`。
          zh-Hans: 还没有以 `mina` 登录的 context `new-laptop`。
      - expr: can('new-laptop', 'list', 'pods', 'shop') && can('new-laptop', 'list', 'services', 'shop')
        met: {en: new-laptop can view, zh-Hant: new-laptop 能查看, zh-Hans: new-laptop 能查看}
        unmet:
          en: The context `new-laptop` can't view `shop`.
          zh-Hant: context `new-laptop` 看不到 `shop`。
          zh-Hans: context `new-laptop` 看不到 `shop`。
      - expr: >-
          !['new-laptop', 'omar'].exists(who, can(who, 'list', 'pods', 'default') || can(who, 'get', 'secrets', 'shop') ||
          can(who, 'create', 'pods', 'shop'))
        met: {en: both only view, zh-Hant: 兩人只能查看, zh-Hans: 两人只能查看}
        unmet:
          en: Mina or Omar may do more than view `shop`.
          zh-Hant: Mina 或 Omar 能做的不只是查看 `shop`。
          zh-Hans: Mina 或 Omar 能做的不只是查看 `shop`。
      - expr: >-
          !list('RoleBinding', 'shop').exists(b, b.roleRef.name == 'view' && has(b.subjects) &&
          b.subjects.exists(s, s.kind == 'Group' && s.name == 'support' || s.kind == 'User' && s.name == 'mina'))
        met: {en: the thief is out, zh-Hant: 小偷被擋在外面, zh-Hans: 小偷被挡在外面}
        unmet:
          en: The stolen certificate says `mina` and `support`, and that is still enough to read Pods in `shop`.
          zh-Hant: 被偷的憑證上寫著 `mina` 和 `support`，憑這些還是讀得到 `shop` 的 Pod。
          zh-Hans: 被偷的证书上写着 `mina` 和 `support`，凭这些还是读得到 `shop` 的 Pod。
      - script: |
          key() {
            kubectl config view --kubeconfig ~/.kube/config --context "$1" --minify --flatten -o jsonpath='{.users[0].user.client-key-data}'
          }
          [ "$(key laptop)" != "$(key new-laptop)" ]
        unmet:
          en: "`new-laptop` uses the stolen key. A certificate is no secret, so the thief could use the new one too."
          zh-Hant: "`new-laptop` 用的是被偷的私鑰。憑證不是祕密，所以新的那張小偷也能用。"
          zh-Hans: "`new-laptop` 用的是被偷的私钥。证书不是秘密，所以新的那张小偷也能用。"
    hints:
    - en: The thief is `mina` in the group `support`, and RBAC can't deny. So no binding may name either.
      zh-Hant: 小偷就是群組 `support` 裡的 `mina`，而 RBAC 沒有禁止規則。所以這兩個名字都不能出現在 binding 裡。
      zh-Hans: 小偷就是 `support` 组里的 `mina`，而 RBAC 没有禁止规则。所以这两个名字都不能出现在 binding 里。
    - en: >-
        Give Mina a new key, and a certificate with a new group such as `O=support-2`. Bind that group and the user
        `omar` in place of `support`.
      zh-Hant: 給 Mina 一把新的私鑰，和一張帶著新群組的憑證，例如 `O=support-2`。改成綁定那個群組和使用者 `omar`，不再綁 `support`。
      zh-Hans: 给 Mina 一把新的私钥，和一张带着新组的证书，例如 `O=support-2`。改成绑定那个组和用户 `omar`，不再绑 `support`。
    - en: |
        If your binding is called `support`, type:

            kubectl delete csr mina --ignore-not-found
            kubectl delete rolebinding support -n shop
            kubectl create rolebinding support -n shop --clusterrole=view --group=support-2 --user=omar
            openssl req -new -newkey rsa:2048 -nodes -keyout new.key -subj /CN=mina/O=support-2 -out new.csr
            sed "s|REQUEST|$(base64 -w0 new.csr)|" csr.yaml | kubectl apply -f -
            kubectl certificate approve mina
            kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > new.crt
            kubectl config set-credentials mina-new --embed-certs --client-certificate=new.crt --client-key=new.key
            kubectl config set-context new-laptop --cluster=podlab --user=mina-new
      zh-Hant: |
        如果你的 binding 叫 `support`，輸入：

            kubectl delete csr mina --ignore-not-found
            kubectl delete rolebinding support -n shop
            kubectl create rolebinding support -n shop --clusterrole=view --group=support-2 --user=omar
            openssl req -new -newkey rsa:2048 -nodes -keyout new.key -subj /CN=mina/O=support-2 -out new.csr
            sed "s|REQUEST|$(base64 -w0 new.csr)|" csr.yaml | kubectl apply -f -
            kubectl certificate approve mina
            kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > new.crt
            kubectl config set-credentials mina-new --embed-certs --client-certificate=new.crt --client-key=new.key
            kubectl config set-context new-laptop --cluster=podlab --user=mina-new
      zh-Hans: |
        如果你的 binding 叫 `support`，输入：

            kubectl delete csr mina --ignore-not-found
            kubectl delete rolebinding support -n shop
            kubectl create rolebinding support -n shop --clusterrole=view --group=support-2 --user=omar
            openssl req -new -newkey rsa:2048 -nodes -keyout new.key -subj /CN=mina/O=support-2 -out new.csr
            sed "s|REQUEST|$(base64 -w0 new.csr)|" csr.yaml | kubectl apply -f -
            kubectl certificate approve mina
            kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > new.crt
            kubectl config set-credentials mina-new --embed-certs --client-certificate=new.crt --client-key=new.key
            kubectl config set-context new-laptop --cluster=podlab --user=mina-new
  solutions:
  - name: new-group-and-omar-by-name
    run:
    - answer 3
    - openssl genrsa -out mina.key 2048
    - openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
    - wait-goal 10s
    - sed "s|REQUEST|$(base64 -w0 mina.csr)|" csr.yaml | kubectl apply -f -
    - kubectl certificate approve mina
    - kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > mina.crt
    - wait-goal 10s
    - answer 2
    - kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
    - kubectl config set-context laptop --cluster=podlab --user=mina
    - wait-goal 10s
    - kubectl create rolebinding support -n shop --clusterrole=view --group=support
    - wait-goal 10s
    - answer 3
    - kubectl delete csr mina
    - kubectl delete rolebinding support -n shop
    - kubectl create rolebinding support -n shop --clusterrole=view --group=support-2 --user=omar
    - openssl req -new -newkey rsa:2048 -nodes -keyout new.key -subj /CN=mina/O=support-2 -out new.csr
    - sed "s|REQUEST|$(base64 -w0 new.csr)|" csr.yaml | kubectl apply -f -
    - kubectl certificate approve mina
    - kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > new.crt
    - kubectl config set-credentials mina-new --embed-certs --client-certificate=new.crt --client-key=new.key
    - kubectl config set-context new-laptop --cluster=podlab --user=mina-new
    - wait-goal 10s
  - name: new-certificates-for-the-team
    run:
    - answer 3
    - |
      request() {
        openssl ecparam -genkey -name prime256v1 -noout -out $1.key
        openssl req -new -key $1.key -subj $2 -out $1.csr
      }
      issue() {
        yq ".metadata.name = \"$1\" | .spec.request = \"$(base64 -w0 $1.csr)\"" csr.yaml | kubectl create -f -
        kubectl certificate approve $1
        sleep 1
        kubectl get csr $1 -o json | jq -r '.status.certificate | @base64d' > $1.crt
      }
      context() {
        kubectl config set-credentials $1 --client-certificate=$1.crt --client-key=$1.key
        kubectl config set-context $2 --cluster=podlab --user=$1 --namespace=shop
      }
    - request mina /O=support/CN=mina
    - wait-goal 10s
    - issue mina
    - wait-goal 10s
    - answer 2
    - context mina laptop
    - wait-goal 10s
    - kubectl create rolebinding team -n shop --clusterrole=view --group=support
    - wait-goal 10s
    - answer 3
    - request mina-2 /O=helpdesk/CN=mina && issue mina-2 && context mina-2 new-laptop
    - request omar-2 /O=helpdesk/CN=omar && issue omar-2 && context omar-2 omar
    - >-
      kubectl patch rolebinding team -n shop --type=json -p '[{"op":"replace","path":"/subjects/0/name","value":"helpdesk"}]'
    - wait-goal 10s
  wrong:
  - name: still-base64
    run:
    - answer 3
    - openssl genrsa -out mina.key 2048
    - openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
    - wait-goal 10s
    - sed "s|REQUEST|$(base64 -w0 mina.csr)|" csr.yaml | kubectl apply -f -
    - kubectl certificate approve mina
    - kubectl get csr mina -o jsonpath='{.status.certificate}' > mina.crt
    detect: file('mina.crt').startsWith('LS0t')
    because:
      en: "`mina.crt` starts with `LS0t`, which is `---` in base64. Pipe the field through `base64 -d`."
      zh-Hant: "`mina.crt` 的開頭是 `LS0t`，也就是 `---` 的 base64。請把那個欄位交給 `base64 -d` 解碼。"
      zh-Hans: "`mina.crt` 的开头是 `LS0t`，也就是 `---` 的 base64。请把那个字段交给 `base64 -d` 解码。"
  - name: bound-by-name
    run:
    - answer 3
    - openssl genrsa -out mina.key 2048
    - openssl req -new -key mina.key -subj /CN=mina/O=support -out mina.csr
    - wait-goal 10s
    - sed "s|REQUEST|$(base64 -w0 mina.csr)|" csr.yaml | kubectl apply -f -
    - kubectl certificate approve mina
    - kubectl get csr mina -o jsonpath='{.status.certificate}' | base64 -d > mina.crt
    - wait-goal 10s
    - answer 2
    - kubectl config set-credentials mina --embed-certs --client-certificate=mina.crt --client-key=mina.key
    - kubectl config set-context laptop --cluster=podlab --user=mina
    - wait-goal 10s
    - kubectl create rolebinding support -n shop --clusterrole=view --user=mina --user=omar
    detect: >-
      list('RoleBinding', 'shop').exists(b, has(b.subjects) && b.subjects.exists(s, s.kind == 'User' && s.name == 'mina'))
    because:
      en: >-
        A binding for the user `mina` covers every certificate with that name, old or new, and nobody else in her
        team. Bind a group instead.
      zh-Hant: 綁定使用者 `mina`，會涵蓋每一張寫著這個名字的憑證，不論新舊，卻不包括團隊裡的其他人。請改綁群組。
      zh-Hans: 绑定用户 `mina`，会涵盖每一张写着这个名字的证书，不论新旧，却不包括团队里的其他人。请改为绑定组。
  debrief:
    en: |
      | piece | what it does |
      |---|---|
      | private key | proves that the certificate is yours |
      | certificate | names the user (`CN`) and the groups (`O`) |
      | CSR | gets it signed; cleaned up an hour or so later |
      | context | pairs the credentials with a cluster |
      | binding | gives permissions to the user or a group |

      - Users should make their own key, and send you only the request.
      - Read the subject before you approve. Whoever wrote the request chose the name and the groups.
      - **A certificate can't be revoked, and its groups can't be changed.** The thief still logs in as `mina`, so don't bind
        `mina` or `support` until it expires. The only other way out is to replace the cluster's CA.
      - So keep `expirationSeconds` short. For people, most clusters use an OIDC provider with short-lived tokens instead.

      Look again: `kubectl --context=laptop auth whoami`
    zh-Hant: |
      | 東西 | 作用 |
      |---|---|
      | 私鑰 | 證明憑證是你的 |
      | 憑證 | 寫明使用者（`CN`）和群組（`O`） |
      | CSR | 讓憑證得到簽署；大約一小時後會被清掉 |
      | context | 把認證資料和叢集配成一對 |
      | binding | 把權限給使用者或群組 |

      - 私鑰應該由使用者自己產生，只把請求交給你。
      - 核准之前先看主體。名稱和群組是寫請求的人自己選的。
      - **憑證無法撤銷，上面的群組也改不了**。小偷仍然能以 `mina` 登入，所以憑證過期之前，不要綁定 `mina` 或 `support`。除此之外，只能換掉叢集的 CA。
      - 所以 `expirationSeconds` 要設短。給人用的帳號，多數叢集改用 OIDC 供應商和短效的 token。

      再看一次：`kubectl --context=laptop auth whoami`
    zh-Hans: |
      | 东西 | 作用 |
      |---|---|
      | 私钥 | 证明证书是你的 |
      | 证书 | 写明用户（`CN`）和组（`O`） |
      | CSR | 让证书得到签名；大约一小时后会被清理 |
      | context | 把凭据和集群配成一对 |
      | binding | 把权限给用户或组 |

      - 私钥应该由用户自己生成，只把请求交给你。
      - 批准之前先看主体。名称和组是写请求的人自己选的。
      - **证书无法吊销，上面的组也改不了**。小偷仍然能以 `mina` 登录，所以证书过期之前，不要绑定 `mina` 或 `support`。除此之外，只能换掉集群的 CA。
      - 所以 `expirationSeconds` 要设短。给人用的账号，多数集群改用 OIDC 提供商和短期的 token。

      再看一次：`kubectl --context=laptop auth whoami`
