apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: who-may-what
  labels: {track: operations, level: "3", order: "97"}
spec:
  title:
    en: "Four ways to say who you are, four to say what you may"
    zh-Hant: "四種認證，四種授權"
    zh-Hans: "四种认证，四种授权"
  summary:
    en: "An old cluster has collected certificates, tokens, passwords and four authorizers. Find out who gets in, and why."
    zh-Hant: "一個老叢集累積了憑證、權杖、密碼和四個授權器。查清楚誰進得來，以及為什麼。"
    zh-Hans: "一个老集群累积了证书、令牌、密码和四个鉴权器。查清楚谁进得来，以及为什么。"
  minutes: 20
  maps: [CKA/cluster-architecture, CKAD/environment-configuration]
  cluster:
    controlPlanes: 1
    nodes:
    - {name: node, count: 1}
    authorization: [Node, ABAC, RBAC, Webhook]
    apiServer:
      extraArgs:
      - --token-auth-file=/etc/kubernetes/tokens.csv
      - --authorization-policy-file=/etc/kubernetes/abac.jsonl
      - --authorization-webhook-config-file=/etc/kubernetes/webhook.yaml
    hostFiles:
      /etc/kubernetes/tokens.csv: |
        c1c1-90de,ci,1001,"robots"
        b4ck-7f3a,backup,1002,"robots"
      /etc/kubernetes/abac.jsonl: |
        {"group": "robots", "namespace": "shop", "readonly": true}
        {"user": "intern"}
      /etc/kubernetes/webhook.yaml: |
        apiVersion: v1
        kind: Config
        current-context: policy
        contexts: [{name: policy, context: {cluster: policy}}]
        clusters: [{name: policy, cluster: {server: "https://policy.default.svc/authorize"}}]
    users:
    - {name: ada, role: Administrator}
    - {name: pat, namespace: shop, role: ProjectAdmin}
    - {name: dana, namespace: shop, groups: [developers]}
    - {name: intern, namespace: shop}
    - {name: ci, namespace: shop, token: c1c1-90de}
    - {name: backup, namespace: shop, password: since-2015}
  manifests:
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - {apiVersion: v1, kind: Secret, metadata: {name: payment, namespace: shop}, stringData: {key: "4000-1234"}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec: {containers: [{name: web, image: "podlab/web:1"}]}
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: policy}
    data:
      rules.yaml: |
        - when: "'developers' in request.groups && has(request.resourceAttributes) && request.resourceAttributes.resource == 'secrets'"
          deny: developers may not access Secrets
  - apiVersion: v1
    kind: Pod
    metadata: {name: policy, labels: {app: policy}}
    spec:
      containers:
      - {name: policy, image: "podlab/admission-webhook:1", volumeMounts: [{name: rules, mountPath: /etc/webhook}]}
      volumes: [{name: rules, configMap: {name: policy}}]
  - apiVersion: v1
    kind: Service
    metadata: {name: policy}
    spec: {selector: {app: policy}, ports: [{port: 443, targetPort: 8443}]}
  steps:
  - say:
      en: |
        First the API server asks **who you are**. Dana has a client certificate, `ci` a static token, every Pod a ServiceAccount token, and the old `backup` script a password:

            kubectl --context=dana auth whoami
            kubectl --context=ci auth whoami
            kubectl --context=backup get pods

        **Your task:** get `backup` recognised again. A token for it is in the server's file:

            ssh master-1 cat /etc/kubernetes/tokens.csv
      zh-Hant: |
        API server 先問**你是誰**。Dana 用用戶端憑證，`ci` 用靜態權杖，每個 Pod 有 ServiceAccount 權杖，老舊的 `backup` 腳本則用密碼：

            kubectl --context=dana auth whoami
            kubectl --context=ci auth whoami
            kubectl --context=backup get pods

        **任務：**讓伺服器重新認得 `backup`。伺服器的檔案裡有它的權杖：

            ssh master-1 cat /etc/kubernetes/tokens.csv
      zh-Hans: |
        API server 先问**你是谁**。Dana 用客户端证书，`ci` 用静态令牌，每个 Pod 有 ServiceAccount 令牌，老旧的 `backup` 脚本则用密码：

            kubectl --context=dana auth whoami
            kubectl --context=ci auth whoami
            kubectl --context=backup get pods

        **任务：**让服务器重新认得 `backup`。服务器的文件里有它的令牌：

            ssh master-1 cat /etc/kubernetes/tokens.csv
    predict:
      ask:
        en: "What happens to a request with a correct password?"
        zh-Hant: "帶著正確密碼的請求會怎樣？"
        zh-Hans: "带着正确密码的请求会怎样？"
      options:
      - en: "It is authenticated"
        zh-Hant: "通過認證"
        zh-Hans: "通过认证"
      - en: "It is treated as anonymous"
        zh-Hant: "被當成匿名請求"
        zh-Hans: "被当成匿名请求"
      answer: 1
      because:
        en: "Basic authentication was removed in v1.19. The server ignores the password and sees `system:anonymous`."
        zh-Hant: "基本認證在 v1.19 移除了。伺服器不看密碼，只看到 `system:anonymous`。"
        zh-Hans: "基本认证在 v1.19 移除了。服务器不看密码，只看到 `system:anonymous`。"
    goal:
      title:
        en: "The server recognises backup"
        zh-Hant: "伺服器認得 backup"
        zh-Hans: "服务器认得 backup"
      parts:
      - expr: whoami('backup') == 'backup'
        unmet:
          en: The context `backup` does not authenticate as the user `backup`.
          zh-Hant: context `backup` 還不能以使用者 `backup` 的身分通過認證。
          zh-Hans: context `backup` 还不能以用户 `backup` 的身份通过认证。
    hints:
    - en: "The columns are token, user, UID and groups."
      zh-Hant: "每行依序是權杖、使用者、UID、群組。"
      zh-Hans: "每行依次是令牌、用户、UID、组。"
    - en: "`kubectl config set-credentials` stores a `--token` for a user."
      zh-Hant: "`kubectl config set-credentials` 可以替使用者保存 `--token`。"
      zh-Hans: "`kubectl config set-credentials` 可以替用户保存 `--token`。"
    - en: |
        Run:

            kubectl config set-credentials backup --token=b4ck-7f3a
      zh-Hant: |
        請輸入：

            kubectl config set-credentials backup --token=b4ck-7f3a
      zh-Hans: |
        请输入：

            kubectl config set-credentials backup --token=b4ck-7f3a
  - say:
      en: |
        Next it asks **what you may do**. Open `esc :users` to compare the users; Enter makes you one of them.

        Ada is an **Administrator** (`cluster-admin`). Pat is the **Project Admin** of `shop` (`admin`). Dana is new and has no role.

        **Your task:** become Pat and make Dana a **Developer**: bind the ClusterRole `edit` to the user `dana` in `shop`. Then become Dana.
      zh-Hant: |
        接著它問**你可以做什麼**。開啟 `esc :users` 比較各個使用者，按 Enter 切換身分。

        Ada 是**管理員**（`cluster-admin`），Pat 是 `shop` 的**專案管理員**（`admin`）。Dana 剛來，還沒有角色。

        **任務：**切換成 Pat，讓 Dana 成為**開發者**：在 `shop` 把 ClusterRole `edit` 綁定給使用者 `dana`。然後切換成 Dana。
      zh-Hans: |
        接着它问**你可以做什么**。打开 `esc :users` 比较各个用户，按 Enter 切换身份。

        Ada 是**管理员**（`cluster-admin`），Pat 是 `shop` 的**项目管理员**（`admin`）。Dana 刚来，还没有角色。

        **任务：**切换成 Pat，让 Dana 成为**开发者**：在 `shop` 把 ClusterRole `edit` 绑定给用户 `dana`。然后切换成 Dana。
    picture: {show: [access]}
    goal:
      title:
        en: "You are Dana, a developer in shop only"
        zh-Hant: "你是 Dana，只是 shop 的開發者"
        zh-Hans: "你是 Dana，只是 shop 的开发者"
      parts:
      - expr: can('dana', 'create', 'deployments', 'shop')
        met: {en: Dana may deploy, zh-Hant: Dana 能部署, zh-Hans: Dana 能部署}
        unmet:
          en: Dana may not create Deployments in `shop`.
          zh-Hant: Dana 不能在 `shop` 建立 Deployment。
          zh-Hans: Dana 不能在 `shop` 创建 Deployment。
      - expr: >-
          !can('dana', 'create', 'rolebindings', 'shop')
        met: {en: she grants no roles, zh-Hant: 不能授予角色, zh-Hans: 不能授予角色}
        unmet:
          en: Dana may hand out roles in `shop`, which a Developer may not.
          zh-Hant: Dana 能在 `shop` 指派角色，這不是開發者該有的權限。
          zh-Hans: Dana 能在 `shop` 指派角色，这不是开发者该有的权限。
      - expr: >-
          !can('dana', 'list', 'pods', 'default')
        met: {en: only in shop, zh-Hant: 僅限 shop, zh-Hans: 仅限 shop}
        unmet:
          en: Dana has access outside `shop`.
          zh-Hant: Dana 在 `shop` 之外也有權限。
          zh-Hans: Dana 在 `shop` 之外也有权限。
      - expr: whoami() == 'dana'
        unmet:
          en: You are not Dana yet.
          zh-Hant: 你還不是 Dana。
          zh-Hans: 你还不是 Dana。
    hints:
    - en: "A RoleBinding can refer to a ClusterRole. Its rules then apply in that namespace only."
      zh-Hant: "RoleBinding 可以引用 ClusterRole，規則就只在該 namespace 生效。"
      zh-Hans: "RoleBinding 可以引用 ClusterRole，规则就只在该 namespace 生效。"
    - en: "`kubectl create rolebinding` takes `--clusterrole` and `--user`."
      zh-Hant: "`kubectl create rolebinding` 可以加 `--clusterrole` 和 `--user`。"
      zh-Hans: "`kubectl create rolebinding` 可以加 `--clusterrole` 和 `--user`。"
    - en: |
        Run:

            kubectl --context=pat create rolebinding dana --clusterrole=edit --user=dana
            kubectl config use-context dana
      zh-Hant: |
        請輸入：

            kubectl --context=pat create rolebinding dana --clusterrole=edit --user=dana
            kubectl config use-context dana
      zh-Hans: |
        请输入：

            kubectl --context=pat create rolebinding dana --clusterrole=edit --user=dana
            kubectl config use-context dana
  - say:
      en: |
        The picture now shows only what Dana may list. Use `esc :users` to become **Ada**.

        An intern left years ago and has no binding, yet `esc :users` shows full access. It comes from **ABAC**, a policy file that the server reads only when it starts:

            ssh master-1 cat /etc/kubernetes/abac.jsonl

        **Your task:** lock the intern out. `ci` must keep its access. Edit the file on master-1, then restart the server:

            ssh master-1
            nano /etc/kubernetes/abac.jsonl
            crictl stop $(crictl ps -q --name kube-apiserver)
            exit
      zh-Hant: |
        現在圖上只顯示 Dana 能列出的東西。請用 `esc :users` 切換成 **Ada**。

        有位實習生（intern）幾年前就離職了，也沒有任何 binding，`esc :users` 卻顯示他什麼都能做。權限來自 **ABAC** 政策檔，伺服器只在啟動時讀取：

            ssh master-1 cat /etc/kubernetes/abac.jsonl

        **任務：**收回實習生的權限，`ci` 的要保留。在 master-1 上修改檔案，再重新啟動伺服器：

            ssh master-1
            nano /etc/kubernetes/abac.jsonl
            crictl stop $(crictl ps -q --name kube-apiserver)
            exit
      zh-Hans: |
        现在图上只显示 Dana 能列出的东西。请用 `esc :users` 切换成 **Ada**。

        有位实习生（intern）几年前就离职了，也没有任何 binding，`esc :users` 却显示他什么都能做。权限来自 **ABAC** 策略文件，服务器只在启动时读取：

            ssh master-1 cat /etc/kubernetes/abac.jsonl

        **任务：**收回实习生的权限，`ci` 的要保留。在 master-1 上修改文件，再重启服务器：

            ssh master-1
            nano /etc/kubernetes/abac.jsonl
            crictl stop $(crictl ps -q --name kube-apiserver)
            exit
    picture: {show: [access]}
    predict:
      ask:
        en: "Would AlwaysDeny at the front of the chain stop the intern?"
        zh-Hant: "把 AlwaysDeny 放在最前面，擋得住實習生嗎？"
        zh-Hans: "把 AlwaysDeny 放在最前面，挡得住实习生吗？"
      options:
      - en: "Yes, and everyone else too"
        zh-Hant: "可以，其他人也一起被擋"
        zh-Hans: "可以，其他人也一起被挡"
      - en: "No, it stops nobody"
        zh-Hant: "不行，誰都擋不住"
        zh-Hans: "不行，谁都挡不住"
      answer: 1
      because:
        en: "Despite its name, AlwaysDeny answers “no opinion”, so the next authorizer is asked. It only blocks requests when nothing else allows them."
        zh-Hant: "AlwaysDeny 的回答其實是「沒有意見」，所以會繼續問下一個授權器。只有全都不允許時，請求才會被拒絕。"
        zh-Hans: "AlwaysDeny 的回答其实是“没有意见”，所以会继续问下一个鉴权器。只有全都不允许时，请求才会被拒绝。"
    goal:
      title:
        en: "The intern is out, and ci still reads Pods"
        zh-Hant: "實習生進不來，ci 仍能讀取 Pod"
        zh-Hans: "实习生进不来，ci 仍能读取 Pod"
      parts:
      - expr: >-
          !can('intern', 'list', 'secrets', 'shop') && !can('intern', 'list', 'pods', 'shop')
        met: {en: the intern is out, zh-Hant: 實習生被拒絕, zh-Hans: 实习生被拒绝}
        unmet:
          en: No running API server refuses the intern yet. It reads the policy file only when it starts.
          zh-Hant: 還沒有執行中的 API server 拒絕實習生。它只在啟動時讀取政策檔案。
          zh-Hans: 还没有运行中的 API server 拒绝实习生。它只在启动时读取策略文件。
      - expr: can('ci', 'list', 'pods', 'shop')
        unmet:
          en: "`ci` can no longer list the Pods in `shop`."
          zh-Hant: "`ci` 不能再列出 `shop` 的 Pod 了。"
          zh-Hans: "`ci` 不能再列出 `shop` 的 Pod 了。"
    hints:
    - en: "A certificate cannot be revoked, so remove the permission. In this old format, a line with only a user allows everything."
      zh-Hant: "憑證無法撤銷，只能拿掉權限。在這種舊格式裡，只寫使用者的一行代表全部允許。"
      zh-Hans: "证书无法撤销，只能拿掉权限。在这种旧格式里，只写用户的一行代表全部允许。"
    - en: "In nano, **ctrl-k** cuts the line, **ctrl-s** saves and **ctrl-x** leaves. Then restart the server."
      zh-Hant: "在 nano 裡，**ctrl-k** 剪下一行，**ctrl-s** 存檔，**ctrl-x** 離開。然後重新啟動伺服器。"
      zh-Hans: "在 nano 里，**ctrl-k** 剪切一行，**ctrl-s** 保存，**ctrl-x** 退出。然后重启服务器。"
    - en: |
        Run:

            ssh master-1
            sed -i /intern/d /etc/kubernetes/abac.jsonl
            crictl stop $(crictl ps -q --name kube-apiserver)
            exit
      zh-Hant: |
        請輸入：

            ssh master-1
            sed -i /intern/d /etc/kubernetes/abac.jsonl
            crictl stop $(crictl ps -q --name kube-apiserver)
            exit
      zh-Hans: |
        请输入：

            ssh master-1
            sed -i /intern/d /etc/kubernetes/abac.jsonl
            crictl stop $(crictl ps -q --name kube-apiserver)
            exit
  - say:
      en: |
        The company's **webhook** denies developers access to Secrets, but Dana can read them anyway. Authorizers are asked in order, and the first to allow or deny decides:

            ssh master-1 grep mode /etc/kubernetes/manifests/kube-apiserver.yaml

        **Your task:** change the order in that file; the server then restarts by itself. Pat must keep access. Prove that Dana is refused:

            ssh -t master-1 nano /etc/kubernetes/manifests/kube-apiserver.yaml
            kubectl --context=dana get secrets
      zh-Hant: |
        公司的 **webhook** 禁止開發者存取 Secret，Dana 卻還是讀得到。授權器依序被詢問，第一個允許或拒絕的說了算：

            ssh master-1 grep mode /etc/kubernetes/manifests/kube-apiserver.yaml

        **任務：**修改該檔案裡的順序，伺服器會自動重新啟動。Pat 的權限要保留。然後證明 Dana 被拒絕：

            ssh -t master-1 nano /etc/kubernetes/manifests/kube-apiserver.yaml
            kubectl --context=dana get secrets
      zh-Hans: |
        公司的 **webhook** 禁止开发者访问 Secret，Dana 却还是读得到。鉴权器依次被询问，第一个允许或拒绝的说了算：

            ssh master-1 grep mode /etc/kubernetes/manifests/kube-apiserver.yaml

        **任务：**修改该文件里的顺序，服务器会自动重启。Pat 的权限要保留。然后证明 Dana 被拒绝：

            ssh -t master-1 nano /etc/kubernetes/manifests/kube-apiserver.yaml
            kubectl --context=dana get secrets
    goal:
      title:
        en: "Dana is refused Secrets, but can still deploy"
        zh-Hant: "Dana 讀不到 Secret，但仍能部署"
        zh-Hans: "Dana 读不到 Secret，但仍能部署"
      parts:
      - expr: >-
          get('Pod', 'kube-system', 'kube-apiserver-master-1').spec.containers[0].command.exists(flag,
          flag.startsWith('--authorization-mode=') && ['Webhook,RBAC', 'Webhook,ABAC', 'Webhook,Node'].exists(order,
          flag.contains(order)) && !flag.contains('RBAC,Webhook'))
        met: {en: the order is changed, zh-Hant: 順序已更改, zh-Hans: 顺序已更改}
        unmet:
          en: The API server does not run with an order in which the webhook gets its say.
          zh-Hant: API server 目前的授權順序還輪不到 webhook。
          zh-Hans: API server 目前的授权顺序还轮不到 webhook。
      - expr: >-
          !can('dana', 'list', 'secrets', 'shop')
        met: {en: Dana is refused Secrets, zh-Hant: Dana 不能讀 Secret, zh-Hans: Dana 不能读 Secret}
        unmet:
          en: Dana has not been refused yet. Ask for the Secrets as Dana.
          zh-Hant: Dana 還沒有被拒絕過。請以 Dana 的身分查詢 Secret。
          zh-Hans: Dana 还没有被拒绝过。请以 Dana 的身份查询 Secret。
      - expr: can('dana', 'create', 'deployments', 'shop')
        met: {en: Dana may deploy, zh-Hant: Dana 能部署, zh-Hans: Dana 能部署}
        unmet:
          en: Dana can no longer create Deployments in `shop`.
          zh-Hant: Dana 不能再於 `shop` 建立 Deployment 了。
          zh-Hans: Dana 不能再于 `shop` 创建 Deployment 了。
      - expr: can('pat', 'list', 'secrets', 'shop')
        unmet:
          en: Pat can no longer read the Secrets in `shop`.
          zh-Hant: Pat 讀不到 `shop` 的 Secret 了。
          zh-Hans: Pat 读不到 `shop` 的 Secret 了。
    hints:
    - en: "RBAC allows the request before the webhook is asked."
      zh-Hant: "還沒問到 webhook，RBAC 就先允許了。"
      zh-Hans: "还没问到 webhook，RBAC 就先允许了。"
    - en: "Put Webhook before RBAC in `--authorization-mode`. If the server does not come back, check the spelling."
      zh-Hant: "在 `--authorization-mode` 裡把 Webhook 移到 RBAC 前面。伺服器起不來的話，檢查是否拼錯。"
      zh-Hans: "在 `--authorization-mode` 里把 Webhook 移到 RBAC 前面。服务器起不来的话，检查是否拼错。"
    - en: |
        Run:

            ssh master-1 sed -i s/RBAC,Webhook/Webhook,RBAC/ /etc/kubernetes/manifests/kube-apiserver.yaml
            kubectl --context=dana get secrets
      zh-Hant: |
        請輸入：

            ssh master-1 sed -i s/RBAC,Webhook/Webhook,RBAC/ /etc/kubernetes/manifests/kube-apiserver.yaml
            kubectl --context=dana get secrets
      zh-Hans: |
        请输入：

            ssh master-1 sed -i s/RBAC,Webhook/Webhook,RBAC/ /etc/kubernetes/manifests/kube-apiserver.yaml
            kubectl --context=dana get secrets
  solutions:
  - name: edit-the-policy
    run:
    - answer 2
    - kubectl config set-credentials backup --token=b4ck-7f3a
    - kubectl --context=pat create rolebinding dana --clusterrole=edit --user=dana
    - kubectl config use-context dana
    - wait 3s
    - answer 2
    - ssh master-1 sed -i /intern/d /etc/kubernetes/abac.jsonl
    - ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
    - wait-goal 30s
    - ssh master-1 sed -i s/RBAC,Webhook/Webhook,RBAC/ /etc/kubernetes/manifests/kube-apiserver.yaml
    - wait 12s
    - kubectl --context=dana get secrets
    - wait-goal 10s
  - name: retire-abac
    run:
    - answer 2
    - kubectl config set-credentials backup --token=b4ck-7f3a
    - kubectl --context=pat create rolebinding dana --clusterrole=edit --user=dana
    - kubectl config use-context dana
    - wait 3s
    - answer 2
    - kubectl --context=ada create rolebinding robots -n shop --clusterrole=view --group=robots
    - ssh master-1 sed -i -e s/ABAC,// -e /policy-file/d /etc/kubernetes/manifests/kube-apiserver.yaml
    - wait-goal 30s
    - ssh master-1 sed -i s/RBAC,Webhook/Webhook,RBAC/ /etc/kubernetes/manifests/kube-apiserver.yaml
    - wait 12s
    - kubectl --context=dana get secrets
    - wait-goal 10s
  wrong:
  - name: borrowed-token
    run: [answer 2, kubectl config set-credentials backup --token=c1c1-90de, wait 2s]
    detect: whoami('backup') == 'ci'
    because:
      en: "That is the token of `ci`. The server goes by the token, not by the name in your kubeconfig."
      zh-Hant: "那是 `ci` 的權杖。伺服器只認權杖，不看 kubeconfig 裡的名字。"
      zh-Hans: "那是 `ci` 的令牌。服务器只认令牌，不看 kubeconfig 里的名字。"
  - name: always-allow
    run:
    - answer 2
    - ssh master-1 sed -i s/mode=/mode=AlwaysAllow,/ /etc/kubernetes/manifests/kube-apiserver.yaml
    - wait 12s
    detect: can('anybody', 'delete', 'nodes')
    because:
      en: "Now anyone who is authenticated may do anything, including every Pod. Nothing after AlwaysAllow is ever asked."
      zh-Hant: "現在通過認證的人什麼都能做，每個 Pod 也是。排在 AlwaysAllow 後面的都不會被問到。"
      zh-Hans: "现在通过认证的人什么都能做，每个 Pod 也是。排在 AlwaysAllow 后面的都不会被问到。"
  - name: too-much-for-dana
    run: [answer 2, kubectl create clusterrolebinding dana --clusterrole=edit --user=dana, wait 2s]
    detect: >-
      !can('anybody', 'delete', 'nodes') && (can('dana', 'list', 'pods', 'default') || can('dana', 'create', 'rolebindings', 'shop'))
    because:
      en: "That is more than a developer needs. Delete the binding, and use a RoleBinding to `edit` in `shop`."
      zh-Hant: "這超過開發者的需要。請刪除該 binding，改在 `shop` 用 RoleBinding 綁定 `edit`。"
      zh-Hans: "这超过开发者的需要。请删除该 binding，改在 `shop` 用 RoleBinding 绑定 `edit`。"
  debrief:
    en: |
      | who you are | to take it away |
      |---|---|
      | certificate | wait for it to expire |
      | static token | edit a file and restart |
      | ServiceAccount token | delete the account |
      | password | gone since v1.19 |

      | what you may do | rules | can deny |
      |---|---|---|
      | Node | built in, for kubelets | no |
      | ABAC | a file, read at start | no |
      | RBAC | API objects | no |
      | Webhook | your own server | yes |

      AlwaysAllow and AlwaysDeny are for tests. `system:masters` skips the whole chain.

      Two gaps remain. A webhook that is down has no opinion, so RBAC decides again. And Dana can still mount the Secret in a Pod, which only admission control can prevent.
    zh-Hant: |
      | 你是誰 | 如何收回 |
      |---|---|
      | 憑證 | 等它過期 |
      | 靜態權杖 | 改檔案並重新啟動 |
      | ServiceAccount 權杖 | 刪除 ServiceAccount |
      | 密碼 | v1.19 起已移除 |

      | 你可以做什麼 | 規則 | 能拒絕 |
      |---|---|---|
      | Node | 固定，給 kubelet 用 | 否 |
      | ABAC | 啟動時讀取的檔案 | 否 |
      | RBAC | API 物件 | 否 |
      | Webhook | 你自己的伺服器 | 是 |

      AlwaysAllow 和 AlwaysDeny 供測試使用。`system:masters` 不經過任何授權器。

      還有兩個漏洞。webhook 故障時等於沒有意見，又由 RBAC 決定。另外 Dana 仍能把 Secret 掛進 Pod，這只有准入控制擋得住。
    zh-Hans: |
      | 你是谁 | 如何收回 |
      |---|---|
      | 证书 | 等它过期 |
      | 静态令牌 | 改文件并重启 |
      | ServiceAccount 令牌 | 删除 ServiceAccount |
      | 密码 | v1.19 起已移除 |

      | 你可以做什么 | 规则 | 能拒绝 |
      |---|---|---|
      | Node | 固定，给 kubelet 用 | 否 |
      | ABAC | 启动时读取的文件 | 否 |
      | RBAC | API 对象 | 否 |
      | Webhook | 你自己的服务器 | 是 |

      AlwaysAllow 和 AlwaysDeny 供测试使用。`system:masters` 不经过任何鉴权器。

      还有两个漏洞。webhook 故障时等于没有意见，又由 RBAC 决定。另外 Dana 仍能把 Secret 挂进 Pod，这只有准入控制挡得住。
