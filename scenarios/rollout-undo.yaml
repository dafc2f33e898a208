apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: rollout-undo
  labels: {track: applications, level: "1", order: "26"}
spec:
  title: {en: "Roll out, roll back", zh-Hant: "第一次更版，再退回去", zh-Hans: "第一次发布，再退回去"}
  summary:
    en: A new version won't start. Customers haven't noticed. Keep it that way.
    zh-Hant: 新版本起不來。外面還沒有人發現，也不該有人發現。
    zh-Hans: 新版本起不来。外面还没有人发现，也不该有人发现。
  minutes: 8
  maps: [CKAD/application-deployment, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 80}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 3
      progressDeadlineSeconds: 30
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: nginx:1.26
            ports: [{containerPort: 80}]
            readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 2s}
  steps:
  - say:
      en: |
        `shop` runs three replicas of nginx 1.26 and gets ten requests a second. Roll out 1.27:

            kubectl set image deployment/shop shop=nginx:1.27
            kubectl rollout status deployment/shop

        Each version has its own ReplicaSet. Watch one take over from the other, in the picture or with:

            kubectl get replicasets
      zh-Hant: |
        `shop` 用 nginx 1.26 跑了三份，每秒有十個請求。把 1.27 推出去：

            kubectl set image deployment/shop shop=nginx:1.27
            kubectl rollout status deployment/shop

        過程中看看 ReplicaSet，一個版本一個（圖中看得到新版怎麼接手）：

            kubectl get replicasets
      zh-Hans: |
        `shop` 用 nginx 1.26 跑了三份，每秒有十个请求。把 1.27 推出去：

            kubectl set image deployment/shop shop=nginx:1.27
            kubectl rollout status deployment/shop

        过程中看看 ReplicaSet，一个版本一个（图中看得到新版怎么接手）：

            kubectl get replicasets
    predict:
      ask:
        en: With three replicas and the default strategy, how many may be unavailable at a time?
        zh-Hant: 三個副本，預設策略。同一時間最多可以有幾個不可用？
        zh-Hans: 三个副本，默认策略。同一时间最多可以有几个不可用？
      options:
      - {en: "None", zh-Hant: "一個也不行", zh-Hans: "一个也不行"}
      - {en: "One", zh-Hant: "一個", zh-Hans: "一个"}
      - {en: "All three", zh-Hant: "三個都可以", zh-Hans: "三个都可以"}
      answer: 0
      because:
        en: >-
          maxUnavailable is 25%, rounded down: 0 out of 3. maxSurge is 25%, rounded up: one extra Pod. So a new Pod must be ready
          before an old one is removed.
        zh-Hant: maxUnavailable 是 25%，往下取整，3 的 25% 就是 0。maxSurge 是 25%，往上取整，所以可以多一個。新的 ready 了，舊的才會走。
        zh-Hans: maxUnavailable 是 25%，向下取整，3 的 25% 就是 0。maxSurge 是 25%，向上取整，所以可以多一个。新的就绪了，旧的才会走。
    goal:
      title: {en: "shop runs nginx 1.27", zh-Hant: "shop 跑的是 nginx 1.27", zh-Hans: "shop 跑的是 nginx 1.27"}
      parts:
      - expr: get('Deployment', 'default', 'shop').spec.template.spec.containers[0].image.contains('nginx:1.27')
        met: {en: shop asks for 1.27, zh-Hant: shop 要求 1.27, zh-Hans: shop 要求 1.27}
        unmet:
          en: The Deployment `shop` doesn't ask for `nginx:1.27`.
          zh-Hant: Deployment `shop` 要的不是 `nginx:1.27`。
          zh-Hans: Deployment `shop` 要的不是 `nginx:1.27`。
      - expr: >-
          pods('default', 'app=shop').size() >= 3 && pods('default', 'app=shop').all(p, p.ready &&
          p.spec.containers[0].image.contains('nginx:1.27'))
        unmet:
          en: The rollout hasn't ended with three ready Pods of 1.27 yet.
          zh-Hant: 更版還沒有以三個就緒的 1.27 Pod 結束。
          zh-Hans: 发布还没有以三个就绪的 1.27 Pod 结束。
    hints:
    - en: "`kubectl set image` changes the template of a Deployment."
      zh-Hant: "`kubectl set image` 會改 Deployment 的範本。"
      zh-Hans: "`kubectl set image` 会改 Deployment 的模板。"
    - {en: "The container is also called `shop`.", zh-Hant: "容器的名字也叫 `shop`。", zh-Hans: "容器的名字也叫 `shop`。"}
    - en: "Type: `kubectl set image deployment/shop shop=nginx:1.27`"
      zh-Hant: 輸入：`kubectl set image deployment/shop shop=nginx:1.27`
      zh-Hans: 输入：`kubectl set image deployment/shop shop=nginx:1.27`
  - say:
      en: |
        That went well. Now it's Friday evening, and you're in a hurry:

            kubectl set image deployment/shop shop=nginx:1.72

        Wait a little (`esc +` speeds up time), then see what happened:

            kubectl rollout status deployment/shop --timeout=40s
            kubectl get pods
            kubectl events --types=Warning
      zh-Hant: |
        很順利。星期五傍晚，你趕著下班：

            kubectl set image deployment/shop shop=nginx:1.72

        等一下（`esc +` 可以加快時間），然後看看發生了什麼：

            kubectl rollout status deployment/shop --timeout=40s
            kubectl get pods
            kubectl events --types=Warning
      zh-Hans: |
        很顺利。星期五傍晚，你赶着下班：

            kubectl set image deployment/shop shop=nginx:1.72

        等一下（`esc +` 可以加快时间），然后看看发生了什么：

            kubectl rollout status deployment/shop --timeout=40s
            kubectl get pods
            kubectl events --types=Warning
    predict:
      ask:
        en: After 30 seconds the rollout misses its deadline. What happens then?
        zh-Hant: 過了 30 秒，這次更版超過期限。接下來會怎樣？
        zh-Hans: 过了 30 秒，这次发布超过期限。接下来会怎样？
      options:
      - {en: "Kubernetes rolls back to 1.27", zh-Hant: "Kubernetes 自動退回 1.27", zh-Hans: "Kubernetes 自动退回 1.27"}
      - en: The Deployment only reports it in a condition
        zh-Hant: Deployment 在 condition 裡說一聲，除此之外什麼都不做
        zh-Hans: Deployment 在 condition 里说一声，除此之外什么都不做
      - {en: "The three old Pods are stopped as well", zh-Hant: "三個舊 Pod 也會被停掉", zh-Hans: "三个旧 Pod 也会被停掉"}
      answer: 1
      because:
        en: >-
          `ProgressDeadlineExceeded` is only a report. You decide whether to roll back or fix forward. Meanwhile the controller
          keeps trying and the old ReplicaSet keeps serving.
        zh-Hant: "`ProgressDeadlineExceeded` 只是回報。要退還是要進，得有人決定；控制器會繼續試，舊的 ReplicaSet 會繼續服務。"
        zh-Hans: "`ProgressDeadlineExceeded` 只是报告。要退还是要进，得有人决定；控制器会继续试，旧的 ReplicaSet 会继续服务。"
    goal:
      title:
        en: the 1.72 rollout is stuck, and the shop still serves
        zh-Hant: 1.72 的更版卡住了，商店仍在服務
        zh-Hans: 1.72 的发布卡住了，商店仍在服务
      parts:
      - expr: get('Deployment', 'default', 'shop').spec.template.spec.containers[0].image.contains('nginx:1.72')
        met: {en: shop asks for 1.72, zh-Hant: shop 要求 1.72, zh-Hans: shop 要求 1.72}
        unmet:
          en: The Deployment `shop` doesn't ask for `nginx:1.72`.
          zh-Hant: Deployment `shop` 要的不是 `nginx:1.72`。
          zh-Hans: Deployment `shop` 要的不是 `nginx:1.72`。
      - expr: get('Deployment', 'default', 'shop').status.conditions.exists(c, c.type == 'Progressing' && c.status == 'False')
        met: {en: the deadline has passed, zh-Hant: 期限已過, zh-Hans: 期限已过}
        unmet:
          en: The rollout hasn't missed its deadline of 30 seconds yet.
          zh-Hant: 更版還沒有超過 30 秒的期限。
          zh-Hans: 发布还没有超过 30 秒的期限。
      - expr: load('customers').lostSince(20) == 0
        unmet:
          en: The shop lost requests in the last 20 seconds.
          zh-Hant: 商店最近 20 秒內掉了請求。
          zh-Hans: 商店最近 20 秒内丢了请求。
    hints:
    - {en: "Break it on purpose: the tag is 1.72.", zh-Hant: "故意弄壞：tag 是 1.72。", zh-Hans: "故意弄坏：tag 是 1.72。"}
    - en: This Deployment's deadline is 30 s. `esc +` speeds up time, and then `-` slows it down again.
      zh-Hant: 這個 Deployment 的期限是 30 秒。`esc +` 可以加快時間，接著按 `-` 就慢一點。
      zh-Hans: 这个 Deployment 的期限是 30 秒。`esc +` 可以加快时间，接着按 `-` 就慢一点。
    - en: "Type: `kubectl set image deployment/shop shop=nginx:1.72`, and wait."
      zh-Hant: 輸入：`kubectl set image deployment/shop shop=nginx:1.72`，然後等。
      zh-Hans: 输入：`kubectl set image deployment/shop shop=nginx:1.72`，然后等。
  - say:
      en: |
        The new Pod can't pull its image, but the three old ones are still serving every request. Now roll back:

            kubectl rollout history deployment/shop

        **Your task:** finish the rollout on a version that works, with three Pods. The shop must not go down at any time.
      zh-Hant: |
        一個新 Pod 拉不到 image，三個舊的在服務，沒有顧客掉過一個請求。現在退回去：

            kubectl rollout history deployment/shop

        **任務**：更版在一個能用的版本上完成，有三個 Pod，而且商店一刻都不能中斷。
      zh-Hans: |
        一个新 Pod 拉不到镜像，三个旧的在服务，没有顾客丢过一个请求。现在退回去：

            kubectl rollout history deployment/shop

        **任务**：发布在一个能用的版本上完成，有三个 Pod，而且商店一刻都不能中断。
    goal:
      title:
        en: three working Pods, no request lost for 20 s
        zh-Hant: 三個能用的 Pod，20 秒沒有掉請求
        zh-Hans: 三个能用的 Pod，20 秒没有丢请求
      parts:
      - expr: >-
          !get('Deployment', 'default', 'shop').spec.template.spec.containers[0].image.contains('nginx:1.72')
        met: {en: 1.72 is withdrawn, zh-Hant: 不再要求 1.72, zh-Hans: 不再要求 1.72}
        unmet:
          en: The Deployment still asks for `nginx:1.72`.
          zh-Hant: Deployment 要的還是 `nginx:1.72`。
          zh-Hans: Deployment 要的还是 `nginx:1.72`。
      - expr: >-
          get('Deployment', 'default', 'shop').updatedReplicas >= 3 &&
          pods('default', 'app=shop').size() == get('Deployment', 'default', 'shop').updatedReplicas &&
          pods('default', 'app=shop').all(p, p.ready)
        met: {en: three Pods are ready, zh-Hant: 三個 Pod 已就緒, zh-Hans: 三个 Pod 已就绪}
        unmet:
          en: The rollout hasn't ended with three ready Pods yet.
          zh-Hant: 更版還沒有以三個就緒的 Pod 結束。
          zh-Hans: 发布还没有以三个就绪的 Pod 结束。
      - expr: load('customers').lostSince(20) == 0
        met: {en: no recent losses, zh-Hant: 最近沒有請求失敗, zh-Hans: 最近没有请求失败}
        unmet:
          en: Requests were lost in the last 20 seconds.
          zh-Hant: 最近 20 秒內掉了請求。
          zh-Hans: 最近 20 秒内丢了请求。
      always: pods('default', 'app=shop').exists(p, p.ready && !p.deleting) && load('customers').lostSince(3) < 20
      broken:
        en: The shop went down. Rewind to before that, and leave the working Pods running.
        zh-Hant: 商店中斷了。請倒轉到那之前，讓能用的 Pod 繼續跑。
        zh-Hans: 商店中断了。请倒转到那之前，让能用的 Pod 继续跑。
      hold: 3s
    hints:
    - en: Old revisions are kept as ReplicaSets. One command brings an earlier one back.
      zh-Hant: 每個版本都留著，是沒有 Pod 的 ReplicaSet。有個指令可以把以前的變成現在的。
      zh-Hans: 每个版本都留着，是没有 Pod 的 ReplicaSet。有个命令可以把以前的变成现在的。
    - en: "`kubectl rollout --help` lists history, pause, restart, resume, status and undo."
      zh-Hant: "`kubectl rollout --help` 列出 history、pause、restart、resume、status、undo。"
      zh-Hans: "`kubectl rollout --help` 列出 history、pause、restart、resume、status、undo。"
    - en: "Type: `kubectl rollout undo deployment/shop`"
      zh-Hant: 輸入：`kubectl rollout undo deployment/shop`
      zh-Hans: 输入：`kubectl rollout undo deployment/shop`
  solutions:
  - name: undo
    run:
    - kubectl set image deployment/shop shop=nginx:1.27
    - wait 40s
    - kubectl set image deployment/shop shop=nginx:1.72
    - wait 45s
    - kubectl rollout undo deployment/shop
  - name: forward
    run:
    - kubectl set image deployment/shop shop=nginx:1.27
    - wait 40s
    - kubectl set image deployment/shop shop=nginx:1.72
    - wait 45s
    - kubectl set image deployment/shop shop=nginx:1.26
  wrong:
  - name: delete-the-old-pods
    run:
    - kubectl set image deployment/shop shop=nginx:1.27
    - wait 40s
    - kubectl set image deployment/shop shop=nginx:1.72
    - wait 45s
    - kubectl delete pods -l app=shop
    - wait 10s
    detect: >-
      load('customers').lostSince(20) > 5 && get('Deployment', 'default', 'shop').replicas > 0 &&
      get('Deployment', 'default', 'shop').spec.template.spec.containers[0].image == 'nginx:1.72'
    because:
      en: Only the old Pods were serving, so the shop was down until they were replaced. Deleting Pods doesn't fix the template.
      zh-Hant: 只有那些舊 Pod 在服務，所以補上之前商店是中斷的。刪 Pod 不會修好範本。
      zh-Hans: 只有那些旧 Pod 在服务，所以补上之前商店是中断的。删 Pod 不会修好模板。
  - name: recreate
    run:
    - kubectl set image deployment/shop shop=nginx:1.27
    - wait 40s
    - kubectl set image deployment/shop shop=nginx:1.72
    - wait 45s
    - kubectl scale deployment shop --replicas=0
    - wait 10s
    - kubectl rollout undo deployment/shop
    - kubectl scale deployment shop --replicas=3
    detect: get('Deployment', 'default', 'shop').replicas == 0
    because:
      en: Scaling to zero is only safe when nobody uses the service. Here it fails ten requests a second.
      zh-Hant: 縮到零再放大，是用來重啟沒人在用的東西的。這裡每秒有十個顧客被拒於門外。
      zh-Hans: 缩到零再放大，是用来重启没人在用的东西的。这里每秒有十个顾客被拒于门外。
  debrief:
    en: |
      **A Deployment keeps its history.** Each template gets a ReplicaSet. A rollout scales one up and the other down, as fast as
      `maxSurge`, `maxUnavailable` and readiness allow. `undo` makes an old template the newest revision.

      A bad image costs you one Pod that never starts. For other bugs you need a readiness probe. Without one, a Pod counts as
      ready as soon as it runs, and a broken version replaces the good one.

      Look again: check **Requests** (`esc tab`) for lost requests. Then rewind to Friday evening and try `strategy: Recreate`.
    zh-Hant: |
      **Deployment 會保留歷史**。每份範本有一個 ReplicaSet；更版就是把 Pod 從一個移到另一個，快慢看 `maxSurge`、`maxUnavailable`，
      也看 Pod 什麼時候 ready。`undo` 把舊範本變成最新的版本。

      壞的 image 只損失一個起不來的 Pod。其他的錯誤就要靠 readinessProbe：沒有它，Pod 一開始跑就算 ready，壞版本就會把好的換掉。

      再看一次：在**請求**畫面（`esc tab`）檢查有沒有掉請求；倒轉到星期五傍晚，試試 `strategy: Recreate`。
    zh-Hans: |
      **Deployment 会保留历史**。每份模板有一个 ReplicaSet；发布就是把 Pod 从一个移到另一个，快慢看 `maxSurge`、`maxUnavailable`，
      也看 Pod 什么时候就绪。`undo` 把旧模板变成最新的版本。

      坏的镜像只损失一个起不来的 Pod。其他的错误就要靠 readinessProbe：没有它，Pod 一开始跑就算就绪，坏版本就会把好的换掉。

      再看一次：在**请求**视图（`esc tab`）检查有没有丢请求；倒回到星期五傍晚，试试 `strategy: Recreate`。
