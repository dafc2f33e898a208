apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: spike
  labels: {track: rollouts, level: "3", order: "75"}
spec:
  title: {en: "Up and down and up", zh-Hant: "忽大忽小", zh-Hans: "忽大忽小"}
  summary:
    en: Traffic comes in waves, and the autoscaler scales the shop down between them.
    zh-Hant: 流量一波一波地來，自動擴縮卻在兩波之間把商店縮小。
    zh-Hans: 流量一波一波地来，自动扩缩容却在两波之间把商店缩小。
  minutes: 12
  maps: [CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2, allocatable: {cpu: "4", memory: 4Gi, pods: "110", ephemeral-storage: 20Gi}}
    addons: [metrics-server]
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            env: [{name: START_DELAY, value: 8s}]
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
            resources: {requests: {cpu: 10m, memory: 64Mi}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: crowd}
    spec:
      replicas: 1
      selector: {matchLabels: {app: crowd}}
      template:
        metadata: {labels: {app: crowd}}
        spec:
          containers:
          - name: crowd
            image: curlimages/curl:8.12.1
            command:
            - sh
            - -c
            - |
              while true; do
                n=0
                while [ $n -lt 600 ]; do curl -s -o /dev/null http://shop; n=$((n+1)); sleep 0.05; done
                echo "a wave has passed"
                sleep 75
              done
            resources: {requests: {cpu: 100m}}
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: shop}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
      minReplicas: 1
      maxReplicas: 8
      metrics:
      - type: Resource
        resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}
      behavior:
        scaleDown: {stabilizationWindowSeconds: 0}
  steps:
  - say:
      en: |
        The shop is busy for about a minute, quiet for a minute, then busy again. Watch two waves (`esc +` speeds up
        time):

            kubectl get hpa shop -w
            kubectl describe hpa shop
            kubectl get events --field-selector reason=SuccessfulRescale

        Each wave hits a single Pod, and new ones take a while to start.
      zh-Hant: |
        商店忙上一分鐘左右，接著一分鐘沒有人，然後顧客又回來。看兩波（按 `esc +`，時間會走快一點）：

            kubectl get hpa shop -w
            kubectl describe hpa shop
            kubectl get events --field-selector reason=SuccessfulRescale

        每一波來的時候都只有一個 Pod，而新的 Pod 要花時間啟動。
      zh-Hans: |
        商店忙上一分钟左右，接着一分钟没有人，然后顾客又回来。看两波（按 `esc +`，时间会走快一点）：

            kubectl get hpa shop -w
            kubectl describe hpa shop
            kubectl get events --field-selector reason=SuccessfulRescale

        每一波来的时候都只有一个 Pod，而新的 Pod 要花时间启动。
    predict:
      ask:
        en: Why is the shop so small again when the next wave comes?
        zh-Hant: 為什麼下一波來的時候，商店又變小了？
        zh-Hans: 为什么下一波来的时候，商店又变小了？
      options:
      - {en: "The Pods crash when they are idle", zh-Hant: "沒人用的時候 Pod 會 crash", zh-Hans: "没人用的时候 Pod 会崩溃"}
      - en: The autoscaler scales down on the latest reading alone
        zh-Hant: 往下縮的時候，自動擴縮也只看最後一次的數值
        zh-Hans: 往下缩的时候，自动扩缩容也只看最后一次的数值
      - {en: "The metrics are too old", zh-Hant: "指標太舊了", zh-Hans: "指标太旧了"}
      answer: 1
      because:
        en: >-
          With `scaleDown.stabilizationWindowSeconds: 0`, 15 quiet seconds are enough to scale down. The default is 300: a Pod is
          only removed if it hasn't been needed for five minutes.
        zh-Hant: "`scaleDown.stabilizationWindowSeconds: 0` 讓每個安靜的 15 秒都算數。沒寫 behavior 的話是 300：五分鐘內都沒人需要的，才會縮掉。"
        zh-Hans: "`scaleDown.stabilizationWindowSeconds: 0` 让每个安静的 15 秒都算数。没写 behavior 的话是 300：五分钟内都没人需要的，才会缩掉。"
  - say:
      en: |
        **Your task:** keep at least three shop Pods ready for four minutes, even between waves. Leave the autoscaler in charge:
        at night, with no traffic, it must still scale down to one. Do not change the traffic, the CPU request or the 60% target.
      zh-Hant: |
        **任務**：不管有沒有人潮，連續四分鐘商店至少有三個 Pod ready，而且還是由自動擴縮決定：到了晚上完全沒有人來的時候，
        仍要能縮到一個 Pod。不要改變流量、CPU request 和 60% 的目標。
      zh-Hans: |
        **任务**：不管有没有流量高峰，连续四分钟商店至少有三个 Pod 就绪，而且还是由自动扩缩容决定：到了晚上完全没有人来的时候，
        仍要能缩到一个 Pod。不要改变流量、CPU request 和 60% 的目标。
    goal:
      title:
        en: three Pods ready for four minutes, one at night
        zh-Hant: 三個 Pod ready 四分鐘，晚上一個就夠
        zh-Hans: 三个 Pod 就绪四分钟，晚上一个就够
      parts:
      - expr: get('HorizontalPodAutoscaler', 'default', 'shop').spec.minReplicas == 1
        unmet:
          en: There is no autoscaler `shop` that may go down to one Pod.
          zh-Hant: 沒有可以縮到一個 Pod 的自動擴縮 `shop`。
          zh-Hans: 没有可以缩到一个 Pod 的自动扩缩容 `shop`。
        met: {en: minimum is one Pod, zh-Hant: 下限是一個 Pod, zh-Hans: 下限是一个 Pod}
      - expr: >-
          !horizontalpodautoscalers('default').exists(h, has(h.spec.behavior) &&
            h.spec.behavior.scaleDown.selectPolicy == 'Disabled')
        unmet:
          en: The autoscaler may not scale down at all.
          zh-Hant: 自動擴縮完全不能縮減。
          zh-Hans: 自动扩缩容完全不能缩容。
        met: {en: may scale down, zh-Hant: 允許縮減, zh-Hans: 允许缩容}
      - expr: >-
          get('HorizontalPodAutoscaler', 'default', 'shop').spec.metrics.all(m, m.resource.name == 'cpu' &&
            m.resource.target.averageUtilization >= 60) &&
          get('Deployment', 'default', 'shop').spec.template.spec.containers.all(c, milli(c.resources.requests.cpu) >= 10)
        unmet:
          en: The target is no longer 60% of the CPU request that the shop had.
          zh-Hant: 目標不再是商店原本 CPU request 的 60%。
          zh-Hans: 目标不再是商店原本 CPU request 的 60%。
        met: {en: target not lowered, zh-Hant: 目標沒有調低, zh-Hans: 目标没有调低}
      - expr: get('Deployment', 'default', 'crowd').replicas == 1
        unmet:
          en: The Deployment `crowd`, which makes the waves, must keep its one replica.
          zh-Hant: 製造流量的 Deployment `crowd` 必須維持一個副本。
          zh-Hans: 制造流量的 Deployment `crowd` 必须维持一个副本。
        met: {en: same traffic, zh-Hant: 流量不變, zh-Hans: 流量不变}
      - expr: >-
          get('HorizontalPodAutoscaler', 'default', 'shop').status.conditions.exists(c, c.type == 'ScalingActive' &&
            c.status == 'True')
        unmet:
          en: The autoscaler has no metrics at the moment.
          zh-Hant: 自動擴縮目前拿不到指標。
          zh-Hans: 自动扩缩容目前拿不到指标。
        met: {en: metrics arrive, zh-Hant: 有指標, zh-Hans: 有指标}
      - expr: pods('default', 'app=shop').filter(p, p.ready).size() >= 3
        unmet:
          en: Fewer than three shop Pods are ready. The four minutes begin when there are three.
          zh-Hant: 商店就緒的 Pod 不到三個。有三個之後才開始算四分鐘。
          zh-Hans: 商店就绪的 Pod 不到三个。有三个之后才开始算四分钟。
        met: {en: three Pods ready, zh-Hant: 三個 Pod 已就緒, zh-Hans: 三个 Pod 已就绪}
      hold: 4m
    hints:
    - en: Scaling up is fine. Scaling down happens too soon.
      zh-Hant: 擴充沒問題，是縮減得太早。
      zh-Hans: 扩容没问题，是缩容得太早。
    - en: A stabilization window uses the highest recent recommendation. Make it longer than the gap between two waves.
      zh-Hant: stabilization window 會保留最近一段時間裡最高的建議值。它要比兩波之間的空檔更長。
      zh-Hans: stabilization window 会保留最近一段时间里最高的建议值。它要比两波之间的间隙更长。
    - en: >-
        Type: `kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":300}}}}'`
      zh-Hant: 輸入：`kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":300}}}}'`
      zh-Hans: 输入：`kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":300}}}}'`
  solutions:
  - name: a-window
    run:
    - >-
      kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":300}}}}'
    - wait-goal 8m
  - name: the-defaults
    run:
    - >-
      kubectl patch hpa shop --type=merge -p '{"spec":{"behavior":null}}'
    - wait-goal 8m
  wrong:
  - name: pay-for-the-peak
    run:
    - >-
      kubectl patch hpa shop --type=merge -p '{"spec":{"minReplicas":4}}'
    detect: get('HorizontalPodAutoscaler', 'default', 'shop').spec.minReplicas > 1
    because:
      en: That is stable, but now you pay for peak capacity all night.
      zh-Hant: 是平靜了，但整個晚上每個小時都在付尖峰的錢。
      zh-Hans: 是平静了，但整个晚上每个小时都在付峰值的钱。
  - name: without-the-autoscaler
    run:
    - kubectl delete hpa shop
    - kubectl scale deployment shop --replicas=4
    - wait 20s
    detect: "!exists('HorizontalPodAutoscaler', 'default', 'shop')"
    because:
      en: A fixed size fits today's traffic, but not tomorrow's.
      zh-Hant: 固定的數量應付得了今天的流量，明天就不一定了。
      zh-Hans: 固定的数量应付得了今天的流量，明天就不一定了。
  - name: never-scale-down
    run:
    - >-
      kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleDown":{"selectPolicy":"Disabled"}}}}'
    detect: >-
      get('HorizontalPodAutoscaler', 'default', 'shop').spec.behavior.scaleDown.selectPolicy == 'Disabled'
    because:
      en: Now the shop never scales down, not even at night. Delay scaling down instead of disabling it.
      zh-Hant: 現在商店永遠不會縮小，連晚上也不會。請延後縮減，而不是停用它。
      zh-Hans: 现在商店永远不会缩小，连晚上也不会。请延后缩容，而不是禁用它。
  - name: a-target-it-never-meets
    run:
    - >-
      kubectl patch hpa shop --type=json -p '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":5}]'
    detect: get('HorizontalPodAutoscaler', 'default', 'shop').spec.metrics.exists(m, m.resource.target.averageUtilization < 60)
    because:
      en: >-
        A lower target means more Pods for the same work, and below what an idle Pod uses, the shop never shrinks. Change
        *when* it scales down instead.
      zh-Hant: 目標越低，同樣的工作就要越多 Pod；低於閒置 Pod 的用量時，商店就永遠不會縮小。該改的是*什麼時候*縮減。
      zh-Hans: 目标越低，同样的工作就要越多 Pod；低于闲置 Pod 的用量时，商店就永远不会缩小。该改的是*什么时候*缩容。
  debrief:
    en: |
      **A control loop needs damping.** Scale up fast and down slowly: spare Pods cost a little, but too few cost you customers.
      The window must be longer than the gap between waves, and startup must be shorter than a wave.

      The algorithm also resists flapping. It ignores differences under 10%, ignores the CPU of starting Pods when scaling up, and
      counts Pods without metrics against the change.

      A Pod autoscaler can't make room on nodes (new Pods stay Pending) or speed up your database. More Pods in front of a slow
      backend just open more connections to it.

      Look again: compare the `SuccessfulRescale` **events** before and after. Rewind and try `scaleDown.policies` of one Pod a
      minute instead of a window.
    zh-Hant: |
      **控制迴路需要阻尼**。往上要快，往下要有耐心：多跑五分鐘的 Pod 花不了多少，少了卻會失去顧客。時間窗要比兩波之間的空檔長，
      啟動要比一波人潮短。

      算式本身也會防止忽大忽小：差距在 10% 以內不算；正在啟動的 Pod，它的 CPU 不會拿來當作往上擴的原因；沒有指標的 Pod，
      一律當成反對改變。

      Pod 的自動擴縮做不到的事：在節點上變出空位（新的 Pod 會 Pending），或讓後面的資料庫變快。慢的那層前面放再多 Pod，
      只會多開連線。

      再看一次：比較前後的 `SuccessfulRescale` 事件。倒轉，試試不用時間窗，改用每分鐘縮一個 Pod 的 `scaleDown.policies`。
    zh-Hans: |
      **控制循环需要阻尼**。往上要快，往下要有耐心：多跑五分钟的 Pod 花不了多少，少了却会失去顾客。时间窗要比两波之间的间隙长，
      启动要比一波流量高峰短。

      公式本身也会防止忽大忽小：差距在 10% 以内不算；正在启动的 Pod，它的 CPU 不会拿来当作往上扩的原因；没有指标的 Pod，
      一律当成反对改变。

      Pod 的自动扩缩容做不到的事：在节点上变出空位（新的 Pod 会 Pending），或让后面的数据库变快。慢的那层前面放再多 Pod，
      只会多开连接。

      再看一次：比较前后的 `SuccessfulRescale` 事件。倒回，试试不用时间窗，改用每分钟缩一个 Pod 的 `scaleDown.policies`。
