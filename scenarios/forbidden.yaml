apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: forbidden
  labels: {track: operations, level: "1", order: "91"}
spec:
  title: {en: "Forbidden", zh-Hant: "禁止進入", zh-Hans: "禁止进入"}
  summary:
    en: A dashboard can't see anything, and a bot can do everything. Read the error and give each just what it needs.
    zh-Hant: 儀表板什麼都不能看，機器人什麼都能做。讀懂訊息，給每個人剛好需要的，一點都不多。
    zh-Hans: 仪表盘什么都不能看，机器人什么都能做。读懂消息，给每个人刚好需要的，一点都不多。
  minutes: 12
  maps: [CKA/cluster-architecture, CKAD/environment-configuration]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
  manifests:
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: dashboard, namespace: shop}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: deployer, namespace: shop}}
  - apiVersion: v1
    kind: Secret
    metadata: {name: payment, namespace: shop}
    stringData: {key: "4000-1234"}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "podlab/web:1"}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: deployer-can-do-it}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
    subjects:
    - {kind: ServiceAccount, name: deployer, namespace: shop}
  picture: {show: [access]}
  steps:
  - say:
      en: |
        A **dashboard** in the namespace `shop` needs to show Pods. It runs as a ServiceAccount with the same name, which you can
        impersonate:

            kubectl get pods -n shop --as=system:serviceaccount:shop:dashboard

        The error tells you everything: the user, verb, resource, API group and namespace.

        **Your task:** let the dashboard **get** and **list** Pods in `shop`. Nothing else: no Secrets, and no other namespace.
      zh-Hant: |
        namespace `shop` 裡有個**儀表板**（dashboard）想顯示 Pod。它的身分是同名的 ServiceAccount，你可以借它的身分試試：

            kubectl get pods -n shop --as=system:serviceaccount:shop:dashboard

        錯誤訊息什麼都說了：誰、哪個動詞、哪種資源、哪個 API group、哪個 namespace。

        **任務**：讓 dashboard 可以 **get**、**list** `shop` 裡的 Pod。其他都不行：不能看 Secret，也不能看別的 namespace。
      zh-Hans: |
        命名空间 `shop` 里有个**仪表盘**（dashboard）想显示 Pod。它的身份是同名的 ServiceAccount，你可以借它的身份试试：

            kubectl get pods -n shop --as=system:serviceaccount:shop:dashboard

        错误消息什么都说了：谁、哪个动词、哪种资源、哪个 API group、哪个命名空间。

        **任务**：让 dashboard 可以 **get**、**list** `shop` 里的 Pod。其他都不行：不能看 Secret，也不能看别的命名空间。
    predict:
      ask:
        en: No rule mentions a user. Is their request allowed?
        zh-Hant: 沒有任何規則提到的使用者，可以嗎？
        zh-Hans: 没有任何规则提到的用户，可以吗？
      options:
      - {en: "Yes, unless something forbids it", zh-Hant: "可以，直到有規則禁止", zh-Hans: "可以，直到有规则禁止"}
      - {en: "No, unless something allows it", zh-Hant: "不行，直到有規則允許", zh-Hans: "不行，直到有规则允许"}
      answer: 1
      because:
        en: RBAC only grants; it has no deny rules. Your permissions are the sum of your bindings. With none, you can do nothing.
        zh-Hant: RBAC 只有允許，沒有禁止。權限是所有 binding 加起來，沒有的就什麼都不能做。
        zh-Hans: RBAC 只有允许，没有禁止。权限是所有 binding 加起来，没有的就什么都不能做。
    goal:
      title:
        en: the dashboard can read Pods in shop, and no more
        zh-Hant: dashboard 看得到 shop 的 Pod，只有這些
        zh-Hans: dashboard 看得到 shop 的 Pod，只有这些
      parts:
      - expr: >-
          ['get', 'list'].all(verb, can('system:serviceaccount:shop:dashboard', verb, 'pods', 'shop'))
        met: {en: dashboard reads Pods, zh-Hant: dashboard 能讀 Pod, zh-Hans: dashboard 能读 Pod}
        unmet:
          en: The ServiceAccount `dashboard` may not both get and list Pods in `shop`.
          zh-Hant: ServiceAccount `dashboard` 還不能同時 get 和 list `shop` 裡的 Pod。
          zh-Hans: ServiceAccount `dashboard` 还不能同时 get 和 list `shop` 里的 Pod。
      - expr: >-
          !['get', 'list', 'watch'].exists(verb, can('system:serviceaccount:shop:dashboard', verb, 'secrets', 'shop'))
        met: {en: it reads no Secrets, zh-Hant: 不能讀 Secret, zh-Hans: 不能读 Secret}
        unmet:
          en: The dashboard can read Secrets too.
          zh-Hant: dashboard 也讀得到 Secret。
          zh-Hans: dashboard 也读得到 Secret。
      - expr: >-
          !list('Namespace').exists(n, n.name != 'shop' && ['get', 'list'].exists(verb,
          can('system:serviceaccount:shop:dashboard', verb, 'pods', n.name)))
        met: {en: only in shop, zh-Hant: 僅限 shop, zh-Hans: 仅限 shop}
        unmet:
          en: The dashboard can read Pods in another namespace too.
          zh-Hant: dashboard 也讀得到其他 namespace 的 Pod。
          zh-Hans: dashboard 也读得到其他命名空间的 Pod。
      - expr: >-
          !['create', 'update', 'patch', 'delete'].exists(verb,
          can('system:serviceaccount:shop:dashboard', verb, 'pods', 'shop')) &&
          !['configmaps', 'services', 'deployments', 'rolebindings'].exists(kind, ['get', 'list', 'create'].exists(verb,
          can('system:serviceaccount:shop:dashboard', verb, kind, 'shop')))
        unmet:
          en: The dashboard may do more in `shop` than read Pods.
          zh-Hant: dashboard 在 `shop` 裡能做的不只是讀取 Pod。
          zh-Hans: dashboard 在 `shop` 里能做的不只是读取 Pod。
    hints:
    - en: "Two objects: a Role says *what*, a RoleBinding says *who*. Both live in the namespace."
      zh-Hant: 兩個物件：Role 說*什麼*，RoleBinding 說*誰*。兩個都在 namespace 裡。
      zh-Hans: 两个对象：Role 说*什么*，RoleBinding 说*谁*。两个都在命名空间里。
    - en: >-
        `kubectl create role … --verb=… --resource=…` and `kubectl create rolebinding … --role=… --serviceaccount=NAMESPACE:NAME`,
        each with `-n shop`.
      zh-Hant: "`kubectl create role … --verb=… --resource=…` 和 `kubectl create rolebinding … --role=… --serviceaccount=NAMESPACE:名稱`，都要 `-n shop`。"
      zh-Hans: "`kubectl create role … --verb=… --resource=…` 和 `kubectl create rolebinding … --role=… --serviceaccount=NAMESPACE:名称`，都要 `-n shop`。"
    - en: |
        Type: `kubectl create role look --verb=get,list --resource=pods -n shop` and
        `kubectl create rolebinding dashboard-looks --role=look --serviceaccount=shop:dashboard -n shop`
      zh-Hant: |
        輸入：`kubectl create role look --verb=get,list --resource=pods -n shop` 再輸入：`kubectl create rolebinding dashboard-looks --role=look --serviceaccount=shop:dashboard -n shop`
      zh-Hans: |
        输入：`kubectl create role look --verb=get,list --resource=pods -n shop` 再输入：`kubectl create rolebinding dashboard-looks --role=look --serviceaccount=shop:dashboard -n shop`
  - say:
      en: |
        Now the opposite problem. The bot **deployer** only changes Deployments in `shop`, but someone in a hurry made it
        **cluster-admin**:

            kubectl auth can-i --list --as=system:serviceaccount:shop:deployer
            kubectl auth can-i delete nodes --as=system:serviceaccount:shop:deployer

        Anyone who steals its token owns the cluster.

        **Your task:** revoke that, and grant what it needs in `shop`: `get`, `list`, `patch` and `update` on Deployments. (They
        are in the API group `apps`.)
      zh-Hant: |
        反過來的例子：**deployer** 是個機器人，只需要改 `shop` 裡的 Deployment。有人趕時間，給了它 **cluster-admin**：

            kubectl auth can-i --list --as=system:serviceaccount:shop:deployer
            kubectl auth can-i delete nodes --as=system:serviceaccount:shop:deployer

        誰偷到它的 token，整個叢集就是誰的。

        **任務**：把這個拿掉，給它在 `shop` 需要的：
        對 Deployment 的 `get`、`list`、`patch`、`update`。（`deployments` 屬於 API group `apps`。）
      zh-Hans: |
        反过来的例子：**deployer** 是个机器人，只需要改 `shop` 里的 Deployment。有人赶时间，给了它 **cluster-admin**：

            kubectl auth can-i --list --as=system:serviceaccount:shop:deployer
            kubectl auth can-i delete nodes --as=system:serviceaccount:shop:deployer

        谁偷到它的 token，整个集群就是谁的。

        **任务**：把这个拿掉，给它在 `shop` 需要的：
        对 Deployment 的 `get`、`list`、`patch`、`update`。（`deployments` 属于 API group `apps`。）
    goal:
      title:
        en: deployer changes Deployments in shop, and no more
        zh-Hant: deployer 能改 shop 的 Deployment，僅此而已
        zh-Hans: deployer 能改 shop 的 Deployment，仅此而已
      parts:
      - expr: >-
          !can('system:serviceaccount:shop:deployer', 'delete', 'nodes') && !list('Namespace').exists(n, n.name != 'shop' &&
          ['pods', 'secrets', 'deployments'].exists(kind, ['list', 'patch'].exists(verb,
          can('system:serviceaccount:shop:deployer', verb, kind, n.name))))
        met: {en: no rights outside shop, zh-Hant: 在 shop 以外沒有權限, zh-Hans: 在 shop 以外没有权限}
        unmet:
          en: "`deployer` still has rights outside `shop`."
          zh-Hant: "`deployer` 在 `shop` 之外仍有權限。"
          zh-Hans: "`deployer` 在 `shop` 之外仍有权限。"
      - expr: >-
          ['get', 'list', 'patch', 'update'].all(verb,
          can('system:serviceaccount:shop:deployer', verb, 'deployments', 'shop'))
        met: {en: it may change Deployments, zh-Hant: 能修改 Deployment, zh-Hans: 能修改 Deployment}
        unmet:
          en: "`deployer` lacks at least one of the four verbs on Deployments in `shop`."
          zh-Hant: 對 `shop` 裡的 Deployment，`deployer` 至少還缺四個動詞中的一個。
          zh-Hans: 对 `shop` 里的 Deployment，`deployer` 至少还缺四个动词中的一个。
      - expr: >-
          !['create', 'delete'].exists(verb, can('system:serviceaccount:shop:deployer', verb, 'deployments', 'shop')) &&
          !['pods', 'secrets', 'configmaps', 'services', 'statefulsets', 'rolebindings'].exists(kind, ['get', 'list', 'create', 'patch'].exists(verb,
          can('system:serviceaccount:shop:deployer', verb, kind, 'shop')))
        unmet:
          en: "`deployer` may do more in `shop` than it needs."
          zh-Hant: "`deployer` 在 `shop` 裡的權限超過它需要的。"
          zh-Hans: "`deployer` 在 `shop` 里的权限超过它需要的。"
    hints:
    - en: "First find the binding: `kubectl get clusterrolebindings -o wide`."
      zh-Hant: 先找是誰給的：`kubectl get clusterrolebindings -o wide`。
      zh-Hans: 先找是谁给的：`kubectl get clusterrolebindings -o wide`。
    - en: Delete that binding, then make a Role and a RoleBinding as before. `--resource=deployments.apps` names the group.
      zh-Hant: 刪掉那個 binding，再像剛才那樣做 Role 和 RoleBinding。`--resource=deployments.apps` 會帶上 group。
      zh-Hans: 删掉那个 binding，再像刚才那样做 Role 和 RoleBinding。`--resource=deployments.apps` 会带上 group。
    - en: |
        Type: `kubectl delete clusterrolebinding deployer-can-do-it`,
        `kubectl create role deploy --verb=get,list,patch,update --resource=deployments.apps -n shop` and
        `kubectl create rolebinding deployer-deploys --role=deploy --serviceaccount=shop:deployer -n shop`
      zh-Hant: |
        輸入：`kubectl delete clusterrolebinding deployer-can-do-it`、`kubectl create role deploy --verb=get,list,patch,update --resource=deployments.apps -n shop` 再輸入：`kubectl create rolebinding deployer-deploys --role=deploy --serviceaccount=shop:deployer -n shop`
      zh-Hans: |
        输入：`kubectl delete clusterrolebinding deployer-can-do-it`、`kubectl create role deploy --verb=get,list,patch,update --resource=deployments.apps -n shop` 再输入：`kubectl create rolebinding deployer-deploys --role=deploy --serviceaccount=shop:deployer -n shop`
  solutions:
  - name: least-privilege
    run:
    - answer 2
    - kubectl create role look --verb=get,list --resource=pods -n shop
    - kubectl create rolebinding dashboard-looks --role=look --serviceaccount=shop:dashboard -n shop
    - wait 3s
    - kubectl get pods -n shop --as=system:serviceaccount:shop:dashboard
    - kubectl delete clusterrolebinding deployer-can-do-it
    - kubectl create role deploy --verb=get,list,patch,update --resource=deployments.apps -n shop
    - kubectl create rolebinding deployer-deploys --role=deploy --serviceaccount=shop:deployer -n shop
    - wait 3s
    - kubectl get deployments -n shop --as=system:serviceaccount:shop:deployer
  - name: cluster-roles-bound-in-shop
    run:
    - answer 2
    - kubectl create clusterrole pod-reader --verb=get,list --resource=pods
    - kubectl create rolebinding dashboard --clusterrole=pod-reader --serviceaccount=shop:dashboard -n shop
    - wait-goal 3s
    - kubectl delete clusterrolebinding deployer-can-do-it
    - kubectl create clusterrole deploy --verb=get,list,patch,update --resource=deployments.apps
    - kubectl create rolebinding deployer --clusterrole=deploy --user=system:serviceaccount:shop:deployer -n shop
  wrong:
  - name: view-for-everything
    run:
    - answer 2
    - kubectl create clusterrolebinding dashboard-view --clusterrole=view --serviceaccount=shop:dashboard
    - wait 3s
    detect: list('ClusterRoleBinding').exists(b, has(b.subjects) && b.subjects.exists(s, s.name == 'dashboard'))
    because:
      en: It works, but for almost every kind, in every namespace. A ClusterRoleBinding applies everywhere. Use a RoleBinding.
      zh-Hant: 能用，而且每個 namespace、幾乎每種資源都能看。ClusterRoleBinding 到處有效；RoleBinding 只在所屬的 namespace 有效。
      zh-Hans: 能用，而且每个命名空间、几乎每种资源都能看。ClusterRoleBinding 到处有效；RoleBinding 只在所属的命名空间有效。
  - name: edit-is-enough
    run:
    - answer 2
    - kubectl create rolebinding dashboard-edit --clusterrole=edit --serviceaccount=shop:dashboard -n shop
    - wait 3s
    detect: list('RoleBinding', 'shop').exists(b, b.roleRef.name == 'edit' || b.roleRef.name == 'admin')
    because:
      en: >-
        `edit` can read Secrets and create Pods, and a Pod can mount any Secret in its namespace. Grant only the verbs that are
        needed.
      zh-Hant: "`edit` 可以讀 Secret、可以開 Pod；能開 Pod 的人就能掛上這個 namespace 的每個 Secret。只給需要的動詞就好。"
      zh-Hans: "`edit` 可以读 Secret、可以开 Pod；能开 Pod 的人就能挂上这个命名空间的每个 Secret。只给需要的动词就好。"
  - name: another-identity
    run:
    - answer 2
    - kubectl create role look --verb=get,list --resource=pods -n shop
    - kubectl create rolebinding dashboard-looks --role=look --user=dashboard -n shop
    detect: >-
      list('RoleBinding', 'shop').exists(b, b.subjects.exists(s, s.name in ['dashboard', 'deployer'] &&
        (s.kind != 'ServiceAccount' || s.namespace != 'shop')))
    because:
      en: The name matches, but this is a different identity. Bind the ServiceAccount in `shop`, with `--serviceaccount=shop:NAME`.
      zh-Hant: 名字一樣，卻是另一個身分。請用 `--serviceaccount=shop:NAME` 綁定 `shop` 裡的 ServiceAccount。
      zh-Hans: 名字一样，却是另一个身份。请用 `--serviceaccount=shop:NAME` 绑定 `shop` 里的 ServiceAccount。
  debrief:
    en: |
      **The error names the missing rule.** *User "…" cannot **list** resource "**pods**" in API group "" in the namespace
      "**shop**"*: verb, resource, group, namespace. Write that rule, and no other.

      | | says what | says who |
      |---|---|---|
      | in a namespace | Role | RoleBinding |
      | everywhere | ClusterRole | ClusterRoleBinding |

      A RoleBinding may also refer to a ClusterRole. Its rules then apply in that namespace only. Permissions only add up. **401**
      means *I do not know you*, **403** *I know you, but you may not*. For *least privilege*, name each verb, avoid `*`, and
      remember that "create pods" is as good as "read secrets".

      Look again: `kubectl auth can-i --list -n shop --as=system:serviceaccount:shop:deployer`, before (rewind) and after.
    zh-Hant: |
      **訊息本身就是缺的那條規則**。*User "…" cannot **list** resource "**pods**" in API group "" in the namespace "**shop**"*：
      動詞、資源、group、namespace。寫那條規則就好，別的不要。

      | | 說什麼 | 說誰 |
      |---|---|---|
      | 在 namespace 裡 | Role | RoleBinding |
      | 到處有效 | ClusterRole | ClusterRoleBinding |

      RoleBinding 也可以引用 ClusterRole：那些規則就只在這個 namespace 有效。權限只會加，
      不會減。**401** 是*我不認識你*，**403** 是*我認識你，但不行*。*最小權限（least privilege）*：動詞一個一個寫，不用 `*`；
      而且「能建立 Pod」等於「能讀 Secret」。

      再看一次：`kubectl auth can-i --list -n shop --as=system:serviceaccount:shop:deployer`，比較之前（倒轉）和之後。
    zh-Hans: |
      **消息本身就是缺的那条规则**。*User "…" cannot **list** resource "**pods**" in API group "" in the namespace "**shop**"*：
      动词、资源、group、命名空间。写那条规则就好，别的不要。

      | | 说什么 | 说谁 |
      |---|---|---|
      | 在命名空间里 | Role | RoleBinding |
      | 到处有效 | ClusterRole | ClusterRoleBinding |

      RoleBinding 也可以引用 ClusterRole：那些规则就只在这个命名空间有效。权限只会加，
      不会减。**401** 是*我不认识你*，**403** 是*我认识你，但不行*。*最小权限（least privilege）*：动词一个一个写，不用 `*`；
      而且“能创建 Pod”等于“能读 Secret”。

      再看一次：`kubectl auth can-i --list -n shop --as=system:serviceaccount:shop:deployer`，比较之前（倒回）和之后。
