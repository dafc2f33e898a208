apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: image-pull
  labels: {track: applications, level: "2", order: "28"}
spec:
  title: {en: "The image won't pull", zh-Hant: "拉不到的 image", zh-Hans: "拉不到的镜像"}
  summary:
    en: A private image, a registry outage, and a Pod that runs but can't be restarted.
    zh-Hant: 一個私有 image、一次倉庫中斷，還有一個正在跑卻無法重啟的 Pod。
    zh-Hans: 一个私有镜像、一次仓库中断，还有一个正在跑却无法重启的 Pod。
  minutes: 12
  maps: [CKAD/environment-configuration, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: vault}
    spec:
      replicas: 1
      selector: {matchLabels: {app: vault}}
      template:
        metadata: {labels: {app: vault}}
        spec:
          containers:
          - {name: vault, image: "podlab/private:1"}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          terminationGracePeriodSeconds: 2
          containers:
          - {name: web, image: "podlab/web:1", imagePullPolicy: Always}
  settle: 25s
  steps:
  - say:
      en: |
        `vault` won't start. The events say why:

            kubectl get pods
            kubectl describe pod -l app=vault

        The image is private. The registry accepts the user **learner** with the password **podlab**, but the nodes don't know
        that. Store the login in a *docker-registry* Secret:

            kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab

        **Your task:** get `vault` running. List the Secret under `imagePullSecrets`, either in the Pod template or on the Pod's
        ServiceAccount, `default`.
      zh-Hant: |
        `vault` 起不來。事件會說誰拒絕了什麼：

            kubectl get pods
            kubectl describe pod -l app=vault

        這個 image 是私有的。倉庫只讓使用者 **learner**、密碼 **podlab** 進去，
        節點兩個都不知道。*docker-registry* 型的 Secret 可以存放這組帳號密碼：

            kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab

        **任務**：讓 `vault` 跑起來。有兩個地方可以指定這個 Secret：Pod 範本（`imagePullSecrets`），或 Pod 用的 ServiceAccount，
        這裡是 `default`。
      zh-Hans: |
        `vault` 起不来。事件会说谁拒绝了什么：

            kubectl get pods
            kubectl describe pod -l app=vault

        这个镜像是私有的。仓库只让用户 **learner**、密码 **podlab** 进去，
        节点两个都不知道。*docker-registry* 型的 Secret 可以存放这组账号密码：

            kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab

        **任务**：让 `vault` 跑起来。有两个地方可以指定这个 Secret：Pod 模板（`imagePullSecrets`），或 Pod 用的 ServiceAccount，
        这里是 `default`。
    goal:
      title: {en: "vault runs its private image", zh-Hant: "vault 用私有 image 跑起來了", zh-Hans: "vault 用私有镜像跑起来了"}
      parts:
      - expr: get('Deployment', 'default', 'vault').spec.template.spec.containers[0].image.contains('podlab/private')
        met: {en: the image is kept, zh-Hant: 映像檔沒變, zh-Hans: 镜像没变}
        unmet:
          en: "`vault` has to keep its private image."
          zh-Hant: "`vault` 必須繼續用私有的映像檔。"
          zh-Hans: "`vault` 必须继续用私有的镜像。"
      - expr: list('Secret', 'default').exists(s, s.type.startsWith('kubernetes.io/docker'))
        met: {en: the Secret exists, zh-Hant: Secret 已存在, zh-Hans: Secret 已存在}
        unmet:
          en: There is no *docker-registry* Secret yet.
          zh-Hant: 還沒有 *docker-registry* 型的 Secret。
          zh-Hans: 还没有 *docker-registry* 型的 Secret。
      - expr: pods('default', 'app=vault').exists(p, !p.deleting && has(p.spec.imagePullSecrets))
        met: {en: a Pod has imagePullSecrets, zh-Hant: Pod 有 imagePullSecrets, zh-Hans: Pod 有 imagePullSecrets}
        unmet:
          en: No Pod of `vault` has `imagePullSecrets`. A Pod only gets them when it is created.
          zh-Hant: "`vault` 沒有 Pod 帶著 `imagePullSecrets`。Pod 只在建立時取得它。"
          zh-Hans: "`vault` 没有 Pod 带着 `imagePullSecrets`。Pod 只在创建时获取它。"
      - expr: >-
          pods('default', 'app=vault').exists(p, p.ready && !p.deleting &&
          p.spec.containers[0].image.contains('podlab/private'))
        unmet:
          en: "`vault` isn't running yet. If the pull still fails, check the Secret's name and the login."
          zh-Hant: "`vault` 還沒跑起來。如果還是拉不到，請檢查 Secret 的名字和帳號密碼。"
          zh-Hans: "`vault` 还没跑起来。如果还是拉不到，请检查 Secret 的名字和账号密码。"
    hints:
    - en: "`pull access denied … may require authorization` means that the kubelet didn't log in."
      zh-Hant: "`pull access denied … may require authorization`：kubelet 沒有登入。"
      zh-Hans: "`pull access denied … may require authorization`：kubelet 没有登录。"
    - en: The Secret does nothing until you reference it. A Pod copies its ServiceAccount's pull secrets only when it is created.
      zh-Hant: 光有 Secret 沒用，要有人引用它。ServiceAccount 上寫的，只在 Pod 建立時抄進去。
      zh-Hans: 光有 Secret 没用，要有人引用它。ServiceAccount 上写的，只在 Pod 创建时抄进去。
    - en: |
        Type: `kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab`, then
        `kubectl patch deployment vault -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"regcred"}]}}}}'`
      zh-Hant: |
        輸入：`kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab`，
        再 `kubectl patch deployment vault -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"regcred"}]}}}}'`
      zh-Hans: |
        输入：`kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab`，
        再 `kubectl patch deployment vault -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"regcred"}]}}}}'`
  - say:
      en: |
        Now cause a registry outage: `esc x`, **image registries down**. `web` keeps running, of course. Its pull policy is `Always`.
        Replace its Pod:

            kubectl delete pod -l app=web
      zh-Hant: |
        現在倉庫出事了：按 `esc x` 選**映像倉庫中斷**。`web` 當然繼續跑。它的 imagePullPolicy 是 `Always`。把它的 Pod 換掉：

            kubectl delete pod -l app=web
      zh-Hans: |
        现在仓库出事了：按 `esc x` 选**镜像仓库中断**。`web` 当然继续跑。它的 imagePullPolicy 是 `Always`。把它的 Pod 换掉：

            kubectl delete pod -l app=web
    predict:
      ask:
        en: The image is already on the node. Does the new Pod start?
        zh-Hant: image 已經在節點上了。新的 Pod 起得來嗎？
        zh-Hans: 镜像已经在节点上了。新的 Pod 起得来吗？
      options:
      - {en: "Yes, from the node's cache", zh-Hant: "可以，節點上有", zh-Hans: "可以，节点上有"}
      - {en: "No, Always asks the registry first", zh-Hant: "不行，Always 一定先問倉庫", zh-Hans: "不行，Always 一定先问仓库"}
      - {en: "Only on the other node", zh-Hant: "要在另一個節點上才行", zh-Hans: "要在另一个节点上才行"}
      answer: 1
      because:
        en: >-
          On every start, `Always` asks the registry which digest the tag points to. With no answer, the container can't start.
          You often find this out only when a node fails during a registry outage.
        zh-Hant: "`Always` 每次啟動都先問倉庫這個 tag 現在是哪個 digest。沒有回答就不啟動。正在跑，跟能不能再啟動，是兩回事；等到倉庫和節點同一天出事，你就知道了。"
        zh-Hans: "`Always` 每次启动都先问仓库这个 tag 现在是哪个 digest。没有回答就不启动。正在跑，跟能不能再启动，是两回事；等到仓库和节点同一天出事，你就知道了。"
    goal:
      title:
        en: the registries are down and web can't pull its image
        zh-Hant: 倉庫中斷，web 的新 Pod 在等 image
        zh-Hans: 仓库中断，web 的新 Pod 在等镜像
      parts:
      - expr: pods('default', 'app=web').all(p, p.spec.containers[0].image == 'podlab/web:1')
        met: {en: web keeps its image, zh-Hant: web 的映像檔沒變, zh-Hans: web 的镜像没变}
        unmet:
          en: "`web` has to keep its image, `podlab/web:1`."
          zh-Hant: "`web` 必須繼續用 `podlab/web:1`。"
          zh-Hans: "`web` 必须继续用 `podlab/web:1`。"
      - expr: >-
          pods('default', 'app=web').exists(p, !p.ready && !p.deleting && (p.reason == 'ErrImagePull' ||
          p.reason == 'ImagePullBackOff'))
        unmet:
          en: No Pod of `web` has failed to pull yet. That takes a new Pod, with `Always`, during the outage.
          zh-Hant: "`web` 還沒有 Pod 拉取失敗。這需要在中斷期間，有一個用 `Always` 的新 Pod。"
          zh-Hans: "`web` 还没有 Pod 拉取失败。这需要在中断期间，有一个用 `Always` 的新 Pod。"
    hints:
    - {en: "Cause the outage first, then delete the Pod.", zh-Hant: "先弄壞，再刪除。", zh-Hans: "先弄坏，再删除。"}
    - en: Press `esc x` for the fault menu and look for the registries.
      zh-Hant: 按 `esc x` 打開故障選單，找到映像倉庫。
      zh-Hans: 按 `esc x` 打开故障菜单，找到镜像仓库。
    - en: "`esc x`, image registries down, enter; then `kubectl delete pod -l app=web`"
      zh-Hant: 按 `esc x`，選映像倉庫中斷，enter；然後 `kubectl delete pod -l app=web`
      zh-Hans: 按 `esc x`，选镜像仓库中断，enter；然后 `kubectl delete pod -l app=web`
  - say:
      en: |
        **Your task:** get `web` running **while the registries are down**. The node has what it needs.
      zh-Hant: |
        **任務**：在**倉庫中斷的期間**讓 `web` 跑起來。節點上該有的都有。
      zh-Hans: |
        **任务**：在**仓库中断的期间**让 `web` 跑起来。节点上该有的都有。
    goal:
      title: {en: "web runs without the registry", zh-Hant: "沒有倉庫，web 也跑起來了", zh-Hans: "没有仓库，web 也跑起来了"}
      parts:
      - expr: get('Deployment', 'default', 'web').spec.template.spec.containers[0].imagePullPolicy != 'Always'
        met: {en: web needs no registry, zh-Hant: web 不必問倉庫, zh-Hans: web 不必问仓库}
        unmet:
          en: "`web` still asks the registry on every start."
          zh-Hant: "`web` 每次啟動還是會去問倉庫。"
          zh-Hans: "`web` 每次启动还是会去问仓库。"
      - expr: >-
          pods('default', 'app=web').exists(p, p.ready && !p.deleting && p.spec.containers[0].imagePullPolicy != 'Always') &&
          pods('default', 'app=web').all(p, p.deleting || p.ready)
        met: {en: its Pod runs, zh-Hant: 它的 Pod 正在運行, zh-Hans: 它的 Pod 正在运行}
        unmet:
          en: The new Pod of `web` isn't running yet.
          zh-Hant: "`web` 的新 Pod 還沒跑起來。"
          zh-Hans: "`web` 的新 Pod 还没跑起来。"
      - script: |
          # A new Pod that has to ask the registry must not start.
          kubectl run pull-check --image=podlab/web:1 --image-pull-policy=Always
          ! kubectl wait --for=condition=Ready pod/pull-check --timeout=3s
        met: {en: the registries are down, zh-Hant: 倉庫仍然中斷, zh-Hans: 仓库仍然中断}
        unmet:
          en: The registries are up again. `web` has to run while they are down.
          zh-Hant: 倉庫已經恢復了。`web` 必須在倉庫中斷時跑起來。
          zh-Hans: 仓库已经恢复了。`web` 必须在仓库中断时跑起来。
      hold: 4s
    hints:
    - en: Which pull policy uses the image that is already there?
      zh-Hant: 三種 policy 裡，哪種有現成的就夠？
      zh-Hans: 三种策略里，哪种有现成的就够？
    - en: "Set `imagePullPolicy: IfNotPresent` in the template. It's the default for every tag but `latest`."
      zh-Hant: "範本裡寫 `imagePullPolicy: IfNotPresent`。除了 `latest`，這本來就是預設值。"
      zh-Hans: "模板里写 `imagePullPolicy: IfNotPresent`。除了 `latest`，这本来就是默认值。"
    - en: >-
        Type: `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'`
      zh-Hant: 輸入：`kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'`
      zh-Hans: 输入：`kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'`
  - say:
      en: |
        One more question. Here, `web` is pinned to node-1. Suppose it weren't.
      zh-Hant: |
        再問一題。這裡的 `web` 固定在 node-1，假設它沒有固定。
      zh-Hans: |
        再问一题。这里的 `web` 固定在 node-1，假设它没有固定。
    predict:
      ask:
        en: With IfNotPresent and no registry, the scheduler picks node-2, which never ran web. What happens?
        zh-Hant: IfNotPresent，倉庫中斷，排程器選了從沒跑過 web 的 node-2。會怎樣？
        zh-Hans: IfNotPresent，仓库中断，调度器选了从没跑过 web 的 node-2。会怎样？
      options:
      - {en: "The scheduler notices and uses node-1", zh-Hant: "排程器會發現，改選 node-1", zh-Hans: "调度器会发现，改选 node-1"}
      - en: The Pod waits on node-2 with ImagePullBackOff
        zh-Hant: Pod 在 node-2 上等，狀態 ImagePullBackOff
        zh-Hans: Pod 在 node-2 上等，状态 ImagePullBackOff
      - {en: "node-2 fetches the image from node-1", zh-Hant: "node-2 會跟 node-1 拿", zh-Hans: "node-2 会跟 node-1 拿"}
      answer: 1
      because:
        en: >-
          The scheduler slightly prefers nodes that have the image (ImageLocality), but never checks that a pull would work. And a
          Pod isn't moved once it is bound.
        zh-Hant: 排程器只會給有這個 image 的節點加幾分（ImageLocality），從不問拉不拉得到。而 Pod 一旦綁定就不會再搬。
        zh-Hans: 调度器只会给有这个镜像的节点加几分（ImageLocality），从不问拉不拉得到。而 Pod 一旦绑定就不会再搬。
  solutions:
  - name: in-the-template
    run:
    - kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab
    - >-
      kubectl patch deployment vault -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"regcred"}]}}}}'
    - wait-goal 60s
    - fault RegistryDown
    - kubectl delete pod -l app=web
    - wait-goal 60s
    - >-
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'
    - wait-goal 90s
  - name: on-the-account
    run:
    - kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab
    - >-
      kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"regcred"}]}'
    - kubectl rollout restart deployment vault
    - wait-goal 60s
    - fault RegistryDown
    - kubectl delete pod -l app=web
    - wait-goal 60s
    - >-
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'
    - wait-goal 90s
  wrong:
  - name: another-image
    run:
    - kubectl set image deployment/vault vault=podlab/idle:1
    - wait 20s
    detect: "!get('Deployment', 'default', 'vault').spec.template.spec.containers[0].image.startsWith('podlab/private')"
    because:
      en: That is a different program. The task is to pull the private image.
      zh-Hant: 那是另一個程式。任務是要拉到那個私有 image。
      zh-Hans: 那是另一个程序。任务是要拉到那个私有镜像。
  - name: the-secret-alone
    run:
    - kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab
    - kubectl delete pod -l app=vault
    - wait 15s
    detect: >-
      exists('Secret', 'default', 'regcred') &&
      !has(get('Deployment', 'default', 'vault').spec.template.spec.imagePullSecrets) &&
      !has(get('Deployment', 'default', 'vault').spec.template.spec.serviceAccountName) &&
      !has(get('ServiceAccount', 'default', 'default').imagePullSecrets) &&
      pods('default', 'app=vault').exists(p, p.created >= now() - since_arrival())
    because:
      en: The Secret exists, but neither the Pod template nor its ServiceAccount references it.
      zh-Hant: Secret 有了，但 Pod 範本和 ServiceAccount 都沒有引用它。
      zh-Hans: Secret 有了，但 Pod 模板和 ServiceAccount 都没有引用它。
  - name: end-the-outage
    run:
    - kubectl create secret docker-registry regcred --docker-username=learner --docker-password=podlab
    - kubectl patch deployment vault -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"regcred"}]}}}}'
    - wait-goal 60s
    - fault RegistryDown
    - kubectl delete pod -l app=web
    - wait-goal 60s
    - fault RegistryUp
    - wait 20s
    - >-
      kubectl patch deployment web -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'
    detect: >-
      pods('default', 'app=web').exists(p, p.ready && p.spec.containers[0].imagePullPolicy == 'Always' &&
      events('default', 'Failed').exists(e, e.involvedObject.name == p.name))
    because:
      en: "`web` runs because the registry is back. In a real outage that isn't up to you. Take the registries down again."
      zh-Hant: "`web` 能跑是因為倉庫恢復了。真正的中斷不是你說了算。請再讓倉庫中斷。"
      zh-Hans: "`web` 能跑是因为仓库恢复了。真正的中断不是你说了算。请再让仓库中断。"
  debrief:
    en: |
      The message after `ErrImagePull` tells you the cause:

      | message | cause |
      |---|---|
      | `not found` | no such tag |
      | `pull access denied`, `authorization failed` | private, or no such repository; registries do not say which |
      | `toomanyrequests` | rate limit |
      | `i/o timeout`, `connection refused` | registry or network |
      | `no match for platform` | another architecture |

      After a failure, the kubelet waits 10, 20, 40 … 300 seconds. That wait is `ImagePullBackOff`.

      **Running doesn't mean restartable.** A cluster looks fine without its registry, until nodes are replaced. Mirror your
      images, pin them by digest, and test a cold start.

      Look again: rewind to the deletion and set the policy first. What does the *Pulled* event say now?
    zh-Hant: |
      `ErrImagePull` 後面的字能分辨原因：

      | 訊息 | 原因 |
      |---|---|
      | `not found` | 沒有這個 tag |
      | `pull access denied`、`authorization failed` | 私有，或根本沒這個 repository；倉庫不會說是哪一種 |
      | `toomanyrequests` | 超過流量限制 |
      | `i/o timeout`、`connection refused` | 倉庫或網路 |
      | `no match for platform` | 架構不合 |

      失敗之後 kubelet 會等 10、20、40 … 300 秒：`ImagePullBackOff` 就是在等。

      **正在跑，不代表能再啟動**。倉庫不見時，叢集常常還跑得好好的，直到節點被換掉。需要的 image 要自己留一份，用 digest 固定，
      並且演練一次冷啟動。

      再看一次：倒轉到刪除的時候，先改 policy。這時事件 *Pulled* 怎麼說？
    zh-Hans: |
      `ErrImagePull` 后面的字能分辨原因：

      | 消息 | 原因 |
      |---|---|
      | `not found` | 没有这个 tag |
      | `pull access denied`、`authorization failed` | 私有，或根本没这个 repository；仓库不会说是哪一种 |
      | `toomanyrequests` | 超过流量限制 |
      | `i/o timeout`、`connection refused` | 仓库或网络 |
      | `no match for platform` | 架构不合 |

      失败之后 kubelet 会等 10、20、40 … 300 秒：`ImagePullBackOff` 就是在等。

      **正在跑，不代表能再启动**。仓库不见时，集群常常还跑得好好的，直到节点被换掉。需要的镜像要自己留一份，用 digest 固定，
      并且演练一次冷启动。

      再看一次：倒回到删除的时候，先改策略。这时事件 *Pulled* 怎么说？
