apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: old-way
  labels: {track: rollouts, level: "1", order: "70"}
spec:
  title: {en: "The old way and the new way", zh-Hant: "老辦法與新辦法", zh-Hans: "老办法与新办法"}
  summary:
    en: "The same upgrade twice: 2015-style with two ReplicationControllers, then with a Deployment. What if it gets interrupted?"
    zh-Hant: 同一次升級做兩遍：2015 年用兩個 ReplicationController，今天用 Deployment。中途被打斷會怎樣？
    zh-Hans: 同一次升级做两遍：2015 年用两个 ReplicationController，今天用 Deployment。中途被打断会怎样？
  minutes: 12
  maps: [CKAD/application-deployment, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: old}
    spec:
      selector: {way: old}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: new}
    spec:
      selector: {way: new}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: ReplicationController
    metadata: {name: old}
    spec:
      replicas: 3
      selector: {way: old}
      template:
        metadata: {labels: {way: old}}
        spec:
          containers:
          - &shop
            name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: new}
    spec:
      replicas: 3
      selector: {matchLabels: {way: new}}
      template:
        metadata: {labels: {way: new}}
        spec:
          containers:
          - *shop
  load:
  - {name: old-customers, target: "http://old", rate: 5, timeout: 2s}
  - {name: new-customers, target: "http://new", rate: 5, timeout: 2s}
  steps:
  - say:
      en: |
        Two shops run version 1, with three Pods each. `old` uses a **ReplicationController**, which only keeps a Pod count. `new`
        uses a **Deployment**.

            kubectl get rc,deployments,rs

        Until 2016, kubectl did upgrades itself. It created a second controller, then scaled one up and the other down. podlab's
        kubectl still can. **Your task:** upgrade `old` to version 2 without downtime:

            kubectl rolling-update old --image=podlab/web:2 --update-period=8s

        It reports its progress. The picture shows both controllers, and `esc :releases` shows which version answers and what
        comes next (`esc` brings you back).
      zh-Hant: |
        兩間商店都在第 1 版，各有三個 Pod。`old` 屬於 **ReplicationController**，它只會維持 Pod 數量；`new` 屬於 **Deployment**。

            kubectl get rc,deployments,rs

        ReplicationController 不懂版本。2016 年以前，升級是 kubectl 自己做的：在旁邊建第二個 controller，一個擴充，
        一個縮減。podlab 自己的 kubectl 還會這一招。**任務**：把 `old` 升到第 2 版，服務不能中斷：

            kubectl rolling-update old --image=podlab/web:2 --update-period=8s

        它會回報進度。圖上看得到兩個 ReplicationController；`esc :releases` 會顯示現在是哪一版在回答，接下來在等什麼（按 `esc` 回來）。
      zh-Hans: |
        两家商店都在第 1 版，各有三个 Pod。`old` 属于 **ReplicationController**，它只会维持 Pod 数量；`new` 属于 **Deployment**。

            kubectl get rc,deployments,rs

        ReplicationController 不懂版本。2016 年以前，升级是 kubectl 自己做的：在旁边建第二个 controller，一个扩容，
        一个缩容。podlab 自己的 kubectl 还会这一招。**任务**：把 `old` 升到第 2 版，服务不能中断：

            kubectl rolling-update old --image=podlab/web:2 --update-period=8s

        它会报告进度。图上看得到两个 ReplicationController；`esc :releases` 会显示现在是哪一版在回答，接下来在等什么（按 `esc` 返回）。
    predict:
      ask:
        en: Your laptop goes to sleep halfway through. What happens to the upgrade?
        zh-Hant: 做到一半，你的筆電休眠了。升級會怎樣？
        zh-Hans: 做到一半，你的笔记本电脑休眠了。升级会怎样？
      options:
      - {en: "The cluster finishes it", zh-Hant: "叢集會把它做完", zh-Hans: "集群会把它做完"}
      - en: "It stops where it is: two controllers, half and half"
        zh-Hant: 停在半路：兩個 controller，各一半
        zh-Hans: 停在半路：两个 controller，各一半
      - {en: "The cluster rolls it back", zh-Hant: "叢集會退回去", zh-Hans: "集群会退回去"}
      answer: 1
      because:
        en: >-
          kubectl drives the upgrade from your laptop. The cluster only sees two controllers with a replica count each, and keeps
          both. Annotations record the progress, so running the command again resumes it.
        zh-Hant: 推動升級的是 kubectl，在你的筆電上。叢集看到的只是兩個各有一個數字的 controller，兩個都照做。annotation 裡留了紀錄，之後要有人再打一次同樣的指令，才接得下去。
        zh-Hans: 推动升级的是 kubectl，在你的笔记本电脑上。集群看到的只是两个各有一个数字的 controller，两个都照做。注解里留了记录，之后要有人再打一次同样的命令，才接得下去。
    goal:
      title:
        en: a rolling update took old to version 2
        zh-Hant: old 以滾動更新升到了第 2 版
        zh-Hans: old 以滚动更新升到了第 2 版
      parts:
      - expr: >-
          pods('default', 'way=old').filter(p, p.ready && p.spec.containers.exists(c, c.image == 'podlab/web:2')).size() == 3
        unmet:
          en: "`old` does not have three ready Pods of version 2."
          zh-Hant: "`old` 還沒有三個第 2 版的就緒 Pod。"
          zh-Hans: "`old` 还没有三个第 2 版的就绪 Pod。"
        met: {en: three version 2 Pods, zh-Hant: 三個第 2 版 Pod, zh-Hans: 三个第 2 版 Pod}
      - expr: pods('default', 'way=old').size() == 3 && replicationcontrollers('default').size() == 1
        unmet:
          en: "The update has not finished: an old Pod or a second controller is left."
          zh-Hant: 更新還沒結束：還剩下舊的 Pod 或第二個 ReplicationController。
          zh-Hans: 更新还没结束：还剩下旧的 Pod 或第二个 ReplicationController。
        met: {en: nothing old is left, zh-Hant: 舊的都已移除, zh-Hans: 旧的都已移除}
      - expr: pods('default', 'way=old').all(p, 'deployment' in p.labels)
        unmet:
          en: These Pods did not come from `kubectl rolling-update`. Rewind (`esc [`, then `r`) to try it.
          zh-Hant: 這些 Pod 不是 `kubectl rolling-update` 換上的。請倒轉（先按 `esc [`，再按 `r`）再試。
          zh-Hans: 这些 Pod 不是 `kubectl rolling-update` 换上的。请倒回（先按 `esc [`，再按 `r`）再试。
      always: load('old-customers').lostSince(since_arrival()) == 0
      broken:
        en: "`old` lost requests. Rewind (`esc [`, then `r`) to before that."
        zh-Hant: "`old` 掉了請求。請倒轉（先按 `esc [`，再按 `r`）到那之前。"
        zh-Hans: "`old` 丢了请求。请倒回（先按 `esc [`，再按 `r`）到那之前。"
    hints:
    - en: The full command is shown above. While it runs, the picture shows the two replica counts.
      zh-Hant: 完整的指令在上面。它在跑的時候，圖上看得到兩邊的副本數。
      zh-Hans: 完整的命令在上面。它在跑的时候，图上看得到两边的副本数。
    - en: It takes about a minute; `esc +` speeds up time. If you stopped it with ctrl-c, run it again to resume.
      zh-Hant: 大約要一分鐘；按 `esc +` 可以加快時間。如果你按 ctrl-c 中斷了，再打一次同一行，它會接著做。
      zh-Hans: 大约要一分钟；按 `esc +` 可以加快时间。如果你按 ctrl-c 中断了，再打一次同一行，它会接着做。
    - en: "Type: `kubectl rolling-update old --image=podlab/web:2 --update-period=8s`"
      zh-Hant: 輸入：`kubectl rolling-update old --image=podlab/web:2 --update-period=8s`
      zh-Hans: 输入：`kubectl rolling-update old --image=podlab/web:2 --update-period=8s`
  - say:
      en: |
        Now do the same with the Deployment:

            kubectl set image deployment/new shop=podlab/web:2

        It returns at once, because kubectl only changed one field. The controller creates a second **ReplicaSet** and does the
        scaling inside the cluster:

            kubectl get rs
            kubectl rollout status deployment/new
      zh-Hant: |
        現在用 Deployment 做同一件事：

            kubectl set image deployment/new shop=podlab/web:2

        它馬上就回答了，因為 kubectl 只改了一個欄位。接著是控制器建第二個 **ReplicaSet**，在叢集裡完成擴縮：

            kubectl get rs
            kubectl rollout status deployment/new
      zh-Hans: |
        现在用 Deployment 做同一件事：

            kubectl set image deployment/new shop=podlab/web:2

        它马上就回答了，因为 kubectl 只改了一个字段。接着是控制器建第二个 **ReplicaSet**，在集群里完成扩缩容：

            kubectl get rs
            kubectl rollout status deployment/new
    goal:
      title:
        en: new is at version 2, no request lost
        zh-Hant: new 到了第 2 版，沒有掉請求
        zh-Hans: new 到了第 2 版，没有丢请求
      parts:
      - expr: get('Deployment', 'default', 'new').spec.template.spec.containers.exists(c, c.image == 'podlab/web:2')
        unmet:
          en: The Deployment `new` does not name the image `podlab/web:2`.
          zh-Hant: Deployment `new` 的映像檔不是 `podlab/web:2`。
          zh-Hans: Deployment `new` 的镜像不是 `podlab/web:2`。
        met: {en: new names version 2, zh-Hant: new 已指定第 2 版, zh-Hans: new 已指定第 2 版}
      - expr: >-
          get('Deployment', 'default', 'new').updatedReplicas == 3 &&
          get('Deployment', 'default', 'new').availableReplicas == 3 &&
          pods('default', 'way=new').size() == 3
        unmet:
          en: "`new` is not down to three ready Pods of version 2 yet."
          zh-Hant: "`new` 還沒有只剩三個第 2 版的就緒 Pod。"
          zh-Hans: "`new` 还没有只剩三个第 2 版的就绪 Pod。"
      always: load('new-customers').lostSince(since_arrival()) == 0
      broken:
        en: "`new` lost requests. Rewind (`esc [`, then `r`) to before that."
        zh-Hant: "`new` 掉了請求。請倒轉（先按 `esc [`，再按 `r`）到那之前。"
        zh-Hans: "`new` 丢了请求。请倒回（先按 `esc [`，再按 `r`）到那之前。"
    hints:
    - en: A new image is a new template, and a new template is a new version.
      zh-Hant: 換 image 就是換 template，換 template 就是新版本。
      zh-Hans: 换镜像就是换模板，换模板就是新版本。
    - en: "`kubectl set image deployment/NAME CONTAINER=IMAGE`; the container is called `shop`."
      zh-Hant: "`kubectl set image deployment/名字 容器=IMAGE`；容器叫做 `shop`。"
      zh-Hans: "`kubectl set image deployment/名字 容器=IMAGE`；容器叫做 `shop`。"
    - en: "Type: `kubectl set image deployment/new shop=podlab/web:2`"
      zh-Hant: 輸入：`kubectl set image deployment/new shop=podlab/web:2`
      zh-Hans: 输入：`kubectl set image deployment/new shop=podlab/web:2`
  - say:
      en: |
        Version 9 was announced, but its image doesn't exist. See how each method copes. The old one gives up after your timeout:

            kubectl rolling-update old --image=podlab/web:9 --update-period=8s --timeout=20s
            kubectl set image deployment/new shop=podlab/web:9
            kubectl get rc,rs,pods

        Neither shop loses a request, because old Pods stay until new ones are ready. But both upgrades are stuck.

        **Your task:** roll both back to version 2, with no version 9 Pods left and still no request lost.
      zh-Hant: |
        第 9 版已經公告了，卻根本不存在。看看兩種辦法各怎麼面對。老辦法等到你給的時間就放棄：

            kubectl rolling-update old --image=podlab/web:9 --update-period=8s --timeout=20s
            kubectl set image deployment/new shop=podlab/web:9
            kubectl get rc,rs,pods

        兩間店都沒有掉請求：新的沒 ready，誰也不會讓舊的先走。但兩邊都停在半路。

        **任務**：把兩邊都退回第 2 版，第 9 版一點都不留，而且還是不掉請求。
      zh-Hans: |
        第 9 版已经公告了，却根本不存在。看看两种办法各怎么面对。老办法等到你给的时间就放弃：

            kubectl rolling-update old --image=podlab/web:9 --update-period=8s --timeout=20s
            kubectl set image deployment/new shop=podlab/web:9
            kubectl get rc,rs,pods

        两家店都没有丢请求：新的没就绪，谁也不会让旧的先走。但两边都停在半路。

        **任务**：把两边都退回第 2 版，第 9 版一点都不留，而且还是不丢请求。
    predict:
      ask:
        en: How does the Deployment know what version 2 was?
        zh-Hant: Deployment 怎麼知道第 2 版長什麼樣子？
        zh-Hans: Deployment 怎么知道第 2 版长什么样子？
      options:
      - en: From kubectl's history on your laptop
        zh-Hant: 寫在你筆電上 kubectl 的歷史紀錄裡
        zh-Hans: 写在你笔记本电脑上 kubectl 的历史记录里
      - en: The old ReplicaSet still exists, with its whole template
        zh-Hant: 舊的 ReplicaSet 還在，裡面有整份 template
        zh-Hans: 旧的 ReplicaSet 还在，里面有整份模板
      - en: etcd keeps every revision of every object
        zh-Hant: etcd 留著每個物件的每個版本
        zh-Hans: etcd 留着每个对象的每个版本
      answer: 1
      because:
        en: >-
          Ten old ReplicaSets are kept (`revisionHistoryLimit`). An undo just copies one's template back. The old method deletes
          the old controller when it finishes, so you can only roll back during the update.
        zh-Hant: 舊的 ReplicaSet 會留十個（`revisionHistoryLimit`），undo 只是把其中一個的 template 抄回來。老辦法做完就什麼都不留：它會刪掉舊的 controller，退路只有在升級還沒做完時才有。
        zh-Hans: 旧的 ReplicaSet 会留十个（`revisionHistoryLimit`），undo 只是把其中一个的模板抄回来。老办法做完就什么都不留：它会删掉旧的 controller，退路只有在升级还没做完时才有。
    goal:
      title:
        en: both tried version 9 and are back at 2
        zh-Hant: 兩邊都試過第 9 版，也都退回第 2 版
        zh-Hans: 两边都试过第 9 版，也都退回第 2 版
      parts:
      - expr: events('default').exists(e, e.about.startsWith('pod/old') && e.message.contains('podlab/web:9'))
        unmet:
          en: "`old` has not tried version 9."
          zh-Hant: "`old` 還沒試過第 9 版。"
          zh-Hans: "`old` 还没试过第 9 版。"
        met: {en: old tried version 9, zh-Hant: old 試過第 9 版, zh-Hans: old 试过第 9 版}
      - expr: events('default').exists(e, e.about.startsWith('pod/new') && e.message.contains('podlab/web:9'))
        unmet:
          en: "`new` has not tried version 9."
          zh-Hant: "`new` 還沒試過第 9 版。"
          zh-Hans: "`new` 还没试过第 9 版。"
        met: {en: new tried version 9, zh-Hant: new 試過第 9 版, zh-Hans: new 试过第 9 版}
      - expr: >-
          replicationcontrollers('default').size() == 1 &&
          pods('default', 'way=old').all(p, p.spec.containers.all(c, c.image == 'podlab/web:2')) &&
          pods('default', 'way=old').filter(p, p.ready).size() == 3
        unmet:
          en: "`old` is not back to one controller with three ready Pods of version 2."
          zh-Hant: "`old` 還沒回到一個 ReplicationController、三個第 2 版的就緒 Pod。"
          zh-Hans: "`old` 还没回到一个 ReplicationController、三个第 2 版的就绪 Pod。"
        met: {en: old runs version 2, zh-Hant: old 在跑第 2 版, zh-Hans: old 在跑第 2 版}
      - expr: >-
          pods('default', 'way=new').all(p, p.spec.containers.all(c, c.image == 'podlab/web:2')) &&
          pods('default', 'way=new').filter(p, p.ready).size() == 3
        unmet:
          en: "`new` is not back to just three ready Pods of version 2."
          zh-Hant: "`new` 還沒回到只有三個第 2 版的就緒 Pod。"
          zh-Hans: "`new` 还没回到只有三个第 2 版的就绪 Pod。"
        met: {en: new runs version 2, zh-Hant: new 在跑第 2 版, zh-Hans: new 在跑第 2 版}
      always: load('old-customers').lostSince(since_arrival()) == 0 && load('new-customers').lostSince(since_arrival()) == 0
      broken:
        en: A shop lost requests. Rewind (`esc [`, then `r`) to before that.
        zh-Hant: 有商店掉了請求。請倒轉（先按 `esc [`，再按 `r`）到那之前。
        zh-Hans: 有商店丢了请求。请倒回（先按 `esc [`，再按 `r`）到那之前。
      hold: 5s
    hints:
    - en: One rolls back with a flag of `rolling-update`, the other with a `rollout` subcommand.
      zh-Hant: 兩種辦法各有說法：一個是原本那個指令的旗標，另一個在 `rollout` 底下。
      zh-Hans: 两种办法各有说法：一个是原本那个命令的参数，另一个在 `rollout` 底下。
    - when: replicationcontrollers('default').size() > 1
      say:
        en: >-
          There are two ReplicationControllers. `--rollback` scales them back. It pauses a full minute between steps unless you
          set `--update-period`.
        zh-Hant: 現在有兩個 ReplicationController。`--rollback` 會反向擴縮；沒寫 `--update-period` 的話，每一步之間會停整整一分鐘。
        zh-Hans: 现在有两个 ReplicationController。`--rollback` 会反向扩缩容；没写 `--update-period` 的话，每一步之间会停整整一分钟。
      otherwise:
        en: Try both upgrades first. Then use `kubectl rollout undo` for the Deployment.
        zh-Hant: 先把上面那兩行都試過；Deployment 再用 `kubectl rollout undo`。
        zh-Hans: 先把上面那两行都试过；Deployment 再用 `kubectl rollout undo`。
    - en: "Type: `kubectl rolling-update old --rollback --update-period=8s`, then `kubectl rollout undo deployment/new`"
      zh-Hant: 輸入：`kubectl rolling-update old --rollback --update-period=8s`，再 `kubectl rollout undo deployment/new`
      zh-Hans: 输入：`kubectl rolling-update old --rollback --update-period=8s`，再 `kubectl rollout undo deployment/new`
  solutions:
  - name: both-ways
    run:
    - kubectl rolling-update old --image=podlab/web:2 --update-period=8s
    - wait-goal 60s
    - kubectl set image deployment/new shop=podlab/web:2
    - wait-goal 120s
    - kubectl rolling-update old --image=podlab/web:9 --update-period=8s --timeout=20s
    - kubectl set image deployment/new shop=podlab/web:9
    - wait 15s
    - kubectl rolling-update old --rollback --update-period=8s
    - kubectl rollout undo deployment/new
  wrong:
  - name: only-the-template
    run:
    - kubectl patch rc old --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"podlab/web:2"}]'
    - wait 10s
    detect: >-
      exists('ReplicationController', 'default', 'old') &&
      get('ReplicationController', 'default', 'old').spec.template.spec.containers.exists(c, c.image == 'podlab/web:2') &&
      pods('default', 'way=old').exists(p, !p.deleting && p.spec.containers.exists(c, c.image == 'podlab/web:1'))
    because:
      en: >-
        The template changed, but no Pod did. A ReplicationController, like a ReplicaSet, only uses its template for new Pods, and
        it already has three.
      zh-Hant: template 改了，Pod 一個也沒變。ReplicationController（ReplicaSet 也一樣）只在要做新 Pod 時才看 template，而它已經數到三個了。
      zh-Hans: 模板改了，Pod 一个也没变。ReplicationController（ReplicaSet 也一样）只在要做新 Pod 时才看模板，而它已经数到三个了。
  - name: all-at-once
    run:
    - kubectl scale rc old --replicas=0
    - wait 8s
    - kubectl patch rc old --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"podlab/web:2"}]'
    - kubectl scale rc old --replicas=3
    - wait 10s
    detect: >-
      pods('default', 'way=old').all(p, p.created > now() - since_arrival()) && load('old-customers').lostSince(20) > 5
    because:
      en: >-
        All the Pods stopped at once, so the shop was down. A rolling update replaces them one by one. Rewind (`esc [`, then `r`) and
        try again.
      zh-Hant: 所有 Pod 同時停止，商店就中斷了。滾動更新是一個一個換。請倒轉（先按 `esc [`，再按 `r`）重試。
      zh-Hans: 所有 Pod 同时停止，商店就中断了。滚动更新是一个一个换。请倒回（先按 `esc [`，再按 `r`）重试。
  debrief:
    en: |
      **The same method, moved into the cluster.** A rolling update scales one set of Pods up and another down behind one Service,
      with labels to tell them apart. All that changed is *what drives it*.

      | | then | now |
      |---|---|---|
      | keeps the Pod count | ReplicationController | ReplicaSet |
      | drives the update | kubectl, on a laptop | the Deployment controller |
      | if interrupted | stuck until you run it again | continues by itself |
      | rollback | `--rollback`, during the update | `rollout undo`, ten revisions back |
      | described by | a command | an object you can keep in Git |

      `kubectl rolling-update` was long deprecated, and removed in 1.18. ReplicationControllers still work, but nobody writes new
      ones. A ReplicaSet is the same with richer selectors (`in`, `notin`), and you rarely write those either.

      Look again: rewind to the first upgrade and stop kubectl halfway with ctrl-c. Then read both controllers' annotations.
    zh-Hant: |
      **同一套手法，搬進叢集裡**。兩組 Pod，一組增加、一組減少，前面是同一個不變的 Service，用標籤區分版本：滾動更新當年是這樣，
      現在也是這樣。變的是*由誰推動*。

      | | 當年 | 現在 |
      |---|---|---|
      | 維持 Pod 數量 | ReplicationController | ReplicaSet |
      | 推動更新 | 筆電上的 kubectl | Deployment 控制器 |
      | 做到一半斷了 | 卡在一半，直到有人再打一次 | 自己繼續 |
      | 退路 | `--rollback`，趁還沒做完 | `rollout undo`，十個版本 |
      | 怎麼說出想要的 | 一行指令 | 一個物件，可以放進 Git |

      `kubectl rolling-update` 後來被棄用，1.18 移除。ReplicationController 還在，給手上還有的人用；
      新的沒有人會寫。ReplicaSet 是同一種東西，selector 比較好（`in`、`notin`），一般也不會自己動手寫。

      再看一次：倒轉到第一次升級中間，用 ctrl-c 把 kubectl 停在半路，然後讀讀兩個 controller 的 annotation。
    zh-Hans: |
      **同一套手法，搬进集群里**。两组 Pod，一组增加、一组减少，前面是同一个不变的 Service，用标签区分版本：滚动更新当年是这样，
      现在也是这样。变的是*由谁推动*。

      | | 当年 | 现在 |
      |---|---|---|
      | 维持 Pod 数量 | ReplicationController | ReplicaSet |
      | 推动更新 | 笔记本电脑上的 kubectl | Deployment 控制器 |
      | 做到一半断了 | 卡在一半，直到有人再打一次 | 自己继续 |
      | 退路 | `--rollback`，趁还没做完 | `rollout undo`，十个版本 |
      | 怎么说出想要的 | 一行命令 | 一个对象，可以放进 Git |

      `kubectl rolling-update` 后来被弃用，1.18 移除。ReplicationController 还在，给手上还有的人用；
      新的没有人会写。ReplicaSet 是同一种东西，选择器比较好（`in`、`notin`），一般也不会自己动手写。

      再看一次：倒回到第一次升级中间，用 ctrl-c 把 kubectl 停在半路，然后读读两个 controller 的注解。
