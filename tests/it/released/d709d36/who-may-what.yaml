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
    en: "An old cluster has collected certificates, tokens, passwords and four authorisers. Find out who gets in, and why."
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
      expr: whoami('backup') == 'backup'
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
        Next it asks **what you may do**. Press `U` to compare the users; Enter makes you one of them.

        Ada is an **Administrator** (`cluster-admin`). Pat is the **Project Admin** of `shop` (`admin`). Dana is new and has no role.

        **Your task:** become Pat and make Dana a **Developer**: bind the ClusterRole `edit` to the user `dana` in `shop`. Then become Dana.
      zh-Hant: |
        接著它問**你可以做什麼**。按 `U` 比較各個使用者，按 Enter 切換身分。

        Ada 是**管理員**（`cluster-admin`），Pat 是 `shop` 的**專案管理員**（`admin`）。Dana 剛來，還沒有角色。

        **任務：**切換成 Pat，讓 Dana 成為**開發者**：在 `shop` 把 ClusterRole `edit` 綁定給使用者 `dana`。然後切換成 Dana。
      zh-Hans: |
        接着它问**你可以做什么**。按 `U` 比较各个用户，按 Enter 切换身份。

        Ada 是**管理员**（`cluster-admin`），Pat 是 `shop` 的**项目管理员**（`admin`）。Dana 刚来，还没有角色。

        **任务：**切换成 Pat，让 Dana 成为**开发者**：在 `shop` 把 ClusterRole `edit` 绑定给用户 `dana`。然后切换成 Dana。
    goal:
      title:
        en: "You are Dana, a developer in shop only"
        zh-Hant: "你是 Dana，只是 shop 的開發者"
        zh-Hans: "你是 Dana，只是 shop 的开发者"
      expr: >-
        whoami() == 'dana' && can('dana', 'create', 'deployments', 'shop') &&
        !can('dana', 'create', 'rolebindings', 'shop') && !can('dana', 'list', 'pods', 'default')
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
        The views now show only what Dana may list; try `3`. Use `U` to become **Ada**.

        An intern left years ago and has no binding, yet `U` shows full access. It comes from **ABAC**, a policy file that the server reads only when it starts:

            ssh master-1 cat /etc/kubernetes/abac.jsonl

        **Your task:** lock the intern out. `ci` must keep its access. To restart the server:

            ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
      zh-Hant: |
        現在畫面只顯示 Dana 能列出的東西，按 `3` 看看。再用 `U` 切換成 **Ada**。

        有位實習生（intern）幾年前就離職了，也沒有任何 binding，`U` 卻顯示他什麼都能做。權限來自 **ABAC** 政策檔，伺服器只在啟動時讀取：

            ssh master-1 cat /etc/kubernetes/abac.jsonl

        **任務：**收回實習生的權限，`ci` 的要保留。重新啟動伺服器的方法：

            ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
      zh-Hans: |
        现在界面只显示 Dana 能列出的东西，按 `3` 看看。再用 `U` 切换成 **Ada**。

        有位实习生（intern）几年前就离职了，也没有任何 binding，`U` 却显示他什么都能做。权限来自 **ABAC** 策略文件，服务器只在启动时读取：

            ssh master-1 cat /etc/kubernetes/abac.jsonl

        **任务：**收回实习生的权限，`ci` 的要保留。重启服务器的方法：

            ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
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
        en: "Despite its name, AlwaysDeny answers “no opinion”, so the next authoriser is asked. It only blocks requests when nothing else allows them."
        zh-Hant: "AlwaysDeny 的回答其實是「沒有意見」，所以會繼續問下一個授權器。只有全都不允許時，請求才會被拒絕。"
        zh-Hans: "AlwaysDeny 的回答其实是“没有意见”，所以会继续问下一个鉴权器。只有全都不允许时，请求才会被拒绝。"
    goal:
      title:
        en: "The intern is out, and ci still reads Pods"
        zh-Hant: "實習生進不來，ci 仍能讀取 Pod"
        zh-Hans: "实习生进不来，ci 仍能读取 Pod"
      expr: >-
        !can('intern', 'list', 'secrets', 'shop') && !can('intern', 'list', 'pods', 'shop') && can('ci', 'list', 'pods', 'shop')
    hints:
    - en: "A certificate cannot be revoked, so remove the permission. In this old format, a line with only a user allows everything."
      zh-Hant: "憑證無法撤銷，只能拿掉權限。在這種舊格式裡，只寫使用者的一行代表全部允許。"
      zh-Hans: "证书无法撤销，只能拿掉权限。在这种旧格式里，只写用户的一行代表全部允许。"
    - en: "Delete the line with `sed -i /WORD/d FILE` on master-1, then restart the server."
      zh-Hant: "在 master-1 用 `sed -i /WORD/d FILE` 刪掉那一行，再重新啟動伺服器。"
      zh-Hans: "在 master-1 用 `sed -i /WORD/d FILE` 删掉那一行，再重启服务器。"
    - en: |
        Run:

            ssh master-1 sed -i /intern/d /etc/kubernetes/abac.jsonl
            ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
      zh-Hant: |
        請輸入：

            ssh master-1 sed -i /intern/d /etc/kubernetes/abac.jsonl
            ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
      zh-Hans: |
        请输入：

            ssh master-1 sed -i /intern/d /etc/kubernetes/abac.jsonl
            ssh master-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
  - say:
      en: |
        The company's **webhook** denies developers access to Secrets, but Dana can read them anyway. Authorisers are asked in order, and the first to allow or deny decides:

            ssh master-1 grep mode /etc/kubernetes/manifests/kube-apiserver.yaml

        **Your task:** change the order in that file; the server then restarts by itself. Prove that Dana is refused:

            kubectl --context=dana get secrets
      zh-Hant: |
        公司的 **webhook** 禁止開發者存取 Secret，Dana 卻還是讀得到。授權器依序被詢問，第一個允許或拒絕的說了算：

            ssh master-1 grep mode /etc/kubernetes/manifests/kube-apiserver.yaml

        **任務：**修改該檔案裡的順序，伺服器會自動重新啟動。然後證明 Dana 被拒絕：

            kubectl --context=dana get secrets
      zh-Hans: |
        公司的 **webhook** 禁止开发者访问 Secret，Dana 却还是读得到。鉴权器依次被询问，第一个允许或拒绝的说了算：

            ssh master-1 grep mode /etc/kubernetes/manifests/kube-apiserver.yaml

        **任务：**修改该文件里的顺序，服务器会自动重启。然后证明 Dana 被拒绝：

            kubectl --context=dana get secrets
    goal:
      title:
        en: "Dana is refused Secrets, but can still deploy"
        zh-Hant: "Dana 讀不到 Secret，但仍能部署"
        zh-Hans: "Dana 读不到 Secret，但仍能部署"
      expr: >-
        !can('dana', 'list', 'secrets', 'shop') && can('dana', 'create', 'deployments', 'shop') && can('pat', 'list', 'secrets', 'shop')
    hints:
    - en: "RBAC allows the request before the webhook is asked."
      zh-Hant: "還沒問到 webhook，RBAC 就先允許了。"
      zh-Hans: "还没问到 webhook，RBAC 就先允许了。"
    - en: "Put Webhook before RBAC with `sed -i s/OLD/NEW/ FILE`. If the server does not come back, check the spelling."
      zh-Hant: "用 `sed -i s/OLD/NEW/ FILE` 把 Webhook 移到 RBAC 前面。伺服器起不來的話，檢查是否拼錯。"
      zh-Hans: "用 `sed -i s/OLD/NEW/ FILE` 把 Webhook 移到 RBAC 前面。服务器起不来的话，检查是否拼错。"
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
    - ssh master-1 sed -i s/=Node/=AlwaysAllow,Node/ /etc/kubernetes/manifests/kube-apiserver.yaml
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
