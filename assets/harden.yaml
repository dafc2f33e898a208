apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: harden, labels: {track: operations, level: "3"}}
spec:
  title:
    en: Harden the shop
    zh-Hant: 強化商店
    zh-Hans: 加固商店
  summary:
    en: Change the lab's shop until it survives six failures, within its quota.
    zh-Hant: 在配額之內修改實驗室的商店，直到它撐過六種故障。
    zh-Hans: 在配额之内修改实验室的商店，直到它扛住六种故障。
  minutes: 25
  # The shop of lab.yaml is put here.
  steps:
  - say:
      en: |
        This shop faces six failures, and you earn a point for each one that it survives. This command tests all six without affecting your cluster:

            check

        Read the results, update the `web` Deployment with kubectl, and run `check` again. Your latest check sets your score.

        The `shop` quota is your budget, so do not change it.
      zh-Hant: |
        有六種故障等著這間商店，每撐過一種就得一分。在叢集的複本中全部試一遍：

            check

        讀一讀經過，用 kubectl 修改 `web`，然後再檢查一次。在六種全部撐過之前，成績以最後一次檢查為準。

        配額 `shop` 是你的預算，不能更動。
      zh-Hans: |
        有六种故障等着这家商店，每扛住一种就得一分。在集群的拷贝中全部试一遍：

            check

        读一读经过，用 kubectl 修改 `web`，然后再检查一次。在六种全部扛住之前，成绩以最后一次检查为准。

        配额 `shop` 是你的预算，不能改动。
    goal:
      title:
        en: The shop survives six failures
        zh-Hant: 商店撐過六種故障
        zh-Hans: 商店扛住六种故障
      parts:
      - expr: >-
          get('Deployment', 'default', 'web').spec.template.spec.containers.all(c,
            c.image == 'lab/web:1' && !has(c.command)) &&
          size(get('Deployment', 'default', 'web').spec.template.spec.containers) == 1
        unmet:
          en: "`web` must keep its single container, with the image `lab/web:1` and the default command."
          zh-Hant: "`web` 必須保留唯一的容器，以及映像檔 `lab/web:1` 和它的指令。"
          zh-Hans: "`web` 必须保留唯一的容器，以及镜像 `lab/web:1` 和它的命令。"
        met: {en: "`web` uses its original image", zh-Hant: "`web` 仍是商店的程式", zh-Hans: "`web` 仍是商店的程序"}
      - break: sigterm
        target: web
        expect: {requestsLost: 0}
        unmet:
          en: "No `check` has shown that the shop survives a Pod deletion."
          zh-Hant: "`check` 還沒有證明商店撐得過一個 Pod 被刪除。"
          zh-Hans: "`check` 还没有证明商店扛得住一个 Pod 被删除。"
      - break: rollout
        target: web
        expect: {requestsLost: 0, recovered: true}
        unmet:
          en: "No `check` has shown that the shop survives a rollout."
          zh-Hant: "`check` 還沒有證明商店撐得過滾動更新。"
          zh-Hans: "`check` 还没有证明商店扛得住滚动更新。"
      - break: broken-release
        target: web
        for: 20s
        expect: {requestsLost: 0}
        unmet:
          en: "No `check` has shown that the shop survives a broken release."
          zh-Hant: "`check` 還沒有證明商店撐得過有問題的新版本。"
          zh-Hans: "`check` 还没有证明商店扛得住有问题的新版本。"
      - break: traffic-spike
        target: web
        expect: {requestsLost: 100}
        unmet:
          en: "No `check` has shown that the shop survives a traffic spike."
          zh-Hant: "`check` 還沒有證明商店撐得過流量暴增。"
          zh-Hans: "`check` 还没有证明商店扛得住流量激增。"
      - break: drain
        target: web
        expect: {requestsLost: 0, checkFailed: false}
        unmet:
          en: "No `check` has shown that the shop survives a drain."
          zh-Hant: "`check` 還沒有證明商店撐得過節點被排空。"
          zh-Hans: "`check` 还没有证明商店扛得住节点被排空。"
      - break: pending-taint
        target: web
        for: 20s
        expect: {requestsLost: 0}
        unmet:
          en: "No `check` has shown that the shop survives a taint on every node."
          zh-Hant: "`check` 還沒有證明商店撐得過所有節點被加上汙點。"
          zh-Hans: "`check` 还没有证明商店扛得住所有节点被加上污点。"
    hints:
    - en: Press a failure's number to open its report, and find the moment when requests start failing.
      zh-Hant: 輸入故障的編號來開啟它的經過，找出請求開始失敗的那一刻。
      zh-Hans: 输入故障的编号来打开它的经过，找出请求开始失败的那一刻。
    - en: A Pod must not receive requests before it is ready, and must keep serving until it stops receiving them. A rollout needs spare quota, and orders fail while the node that runs `db` is drained.
      zh-Hant: Pod 能回應之前不該收到請求，而且要一直回應到不再收到請求為止。滾動更新需要配額有空位，而排空 `db` 所在的節點會損失訂單。
      zh-Hans: Pod 能响应之前不该收到请求，而且要一直响应到不再收到请求为止。滚动更新需要配额有空位，而排空 `db` 所在的节点会损失订单。
    - en: Give `web` a readiness probe, a 5s preStop sleep and three replicas, and keep them off the node that runs `db` with a `podAntiAffinity`. A disruption budget makes a drain wait.
      zh-Hant: 為 `web` 加上就緒探測、5 秒的 preStop sleep 和三個副本，並用 `podAntiAffinity` 讓它們避開 `db` 的節點。中斷預算會讓排空等待。
      zh-Hans: 为 `web` 加上就绪探针、5 秒的 preStop sleep 和三个副本，并用 `podAntiAffinity` 让它们避开 `db` 的节点。中断预算会让排空等待。
  solutions:
  - name: spread
    run:
    - |
      kubectl patch deployment web -p '
      spec:
        replicas: 3
        template:
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
            topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}, matchLabelKeys: [pod-template-hash]}
            containers:
            - name: web
              readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}
              lifecycle: {preStop: {sleep: {seconds: 5}}}'
    - check
  - name: budget
    run:
    - kubectl create poddisruptionbudget web --selector=app=web --max-unavailable=1
    - |
      kubectl patch deployment web -p '
      spec:
        replicas: 2
        template:
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
            containers:
            - name: web
              startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 60}
              lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}'
    - check
  wrong:
  - name: more-replicas
    run: [kubectl scale deployment web --replicas=5, check]
    detect: >-
      get('Deployment', 'default', 'web').spec.replicas >= 5
    because:
      en: More Pods share the load, but requests still fail whenever one starts or stops. The extra Pods also use up the quota.
      zh-Hant: 更多 Pod 能分擔負載，但每一個在啟動或停止時仍然會損失請求，而且會用光配額。
      zh-Hans: 更多 Pod 能分担负载，但每一个在启动或停止时仍然会损失请求，而且会用光配额。
  debrief:
    en: |
      No single setting was enough. A probe protects requests while a Pod starts, a preStop hook protects them while it stops, and extra replicas serve them in between.
      `db` still has one Pod, so its node remains the shop's weak point.
    zh-Hant: |
      單靠一項設定並不夠。探測保護 Pod 的啟動，preStop hook 保護它的結束，副本則保護兩者之間的時間。
      `db` 仍然只有一個 Pod，所以它的節點依舊是商店的弱點。
    zh-Hans: |
      单靠一项设置并不够。探针保护 Pod 的启动，preStop 钩子保护它的结束，副本则保护两者之间的时间。
      `db` 仍然只有一个 Pod，所以它的节点依旧是商店的弱点。
