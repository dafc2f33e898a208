apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: on-call
  labels: {track: operations, level: "2", order: "94"}
spec:
  title: {en: "See it before they call", zh-Hant: "比顧客先發現", zh-Hans: "比顾客先发现"}
  summary:
    en: The pager goes off every night for nothing, but stays silent when the shop is down.
    zh-Hant: 警報每晚白白響起，商店真的掛了卻沒有動靜。
    zh-Hans: 告警每晚白白响起，商店真的挂了却没有动静。
  minutes: 15
  maps: [CKAD/application-observability, CKA/troubleshooting]
  settle: 80s
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
    addons: [prometheus]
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
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: invoices}
    spec:
      selector: {matchLabels: {app: invoices}}
      template:
        metadata: {labels: {app: invoices}}
        spec:
          containers:
          - name: invoices
            image: podlab/cpu-hog
            env: [{name: CPU, value: 900m}]
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: alerts, namespace: monitoring}
    data:
      rules: |
        groups:
        - name: night
          rules:
          - alert: PodUsesCpu
            expr: sum by (pod) (rate(container_cpu_usage_seconds_total[1m])) > 0.5
            for: 15s
            annotations: {summary: "{{ $labels.pod }} is busy"}
          - alert: ShopErrors
            expr: sum(rate(http_requests_total{backend="shop", code=~"5.."}[1m])) > 1
            for: 15s
            annotations: {summary: "customers get errors"}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: prometheus, namespace: monitoring}
    spec:
      selector: {matchLabels: {app: prometheus}}
      template:
        spec:
          containers:
          - name: prometheus
            image: quay.io/prometheus/prometheus:v3.5.0
            resources: {requests: {memory: 44Mi}, limits: {memory: 46Mi}}
  files:
    alerts.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: alerts
        namespace: monitoring
      data:
        rules: |
          groups:
          - name: night
            rules:
            - alert: PodUsesCpu
              expr: sum by (pod) (rate(container_cpu_usage_seconds_total[1m])) > 0.5
              for: 15s
              annotations: {summary: "{{ $labels.pod }} is busy"}
            - alert: ShopErrors
              expr: sum(rate(http_requests_total{backend="shop", code=~"5.."}[1m])) > 1
              for: 15s
              annotations: {summary: "customers get errors"}
    prometheus.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: prometheus
        namespace: monitoring
      data:
        prometheus.yml: |
          global: {scrape_interval: 15s, evaluation_interval: 15s}
          rule_files: [/etc/prometheus/rules/*]
          scrape_configs:
          - job_name: nodes
            kubernetes_sd_configs: [{role: node}]
          - job_name: front-door
            static_configs: [{targets: ["front-door:9113"]}]
    marketing.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: front-door
        namespace: monitoring
      spec:
        replicas: 1
        selector: {matchLabels: {app: front-door}}
        template:
          metadata: {labels: {app: front-door}}
          spec:
            containers:
            - name: exporter
              image: podlab/front-door:1
              args: [--by-customer]
              ports: [{containerPort: 9113}]
  load:
  - {name: customers, target: "http://shop", rate: 60, oneByOne: 3, dnsCache: 30s, timeout: 2s}
  picture: {subject: [deployment/prometheus -n monitoring]}
  steps:
  - say:
      en: |
        It's 2 a.m., you are on call, and you have just been paged. What is it this time?

            kubectl logs -n monitoring deploy/prometheus

        (`esc :alerts` lists every alert.) It's only the monthly invoice run. The shop is fine and customers are happy.

        **Your task:** stop the false alarm. The rules are in `alerts.yaml`; keep `ShopErrors`. Leave the invoices running: they are due at six.

            nano alerts.yaml
            kubectl apply -f alerts.yaml
      zh-Hant: |
        半夜兩點，你值班，剛被警報叫醒。這次又是什麼？

            kubectl logs -n monitoring deploy/prometheus

        （`esc :alerts` 會列出每個警報。）原來是在算這個月的帳單，每個月一號都這樣。商店照常賣東西，顧客很滿意。

        **任務**：從現在起，沒事就別把人叫醒。規則在 `alerts.yaml` 裡，`ShopErrors` 要留著；帳單六點以前要算完。

            nano alerts.yaml
            kubectl apply -f alerts.yaml
      zh-Hans: |
        半夜两点，你值班，刚被告警叫醒。这次又是什么？

            kubectl logs -n monitoring deploy/prometheus

        （`esc :alerts` 会列出每个告警。）原来是在算这个月的账单，每个月一号都这样。商店照常卖东西，顾客很满意。

        **任务**：从现在起，没事就别把人叫醒。规则在 `alerts.yaml` 里，`ShopErrors` 要留着；账单六点以前要算完。

            nano alerts.yaml
            kubectl apply -f alerts.yaml
    predict:
      ask:
        en: Which of these is worth waking someone at 2 a.m.?
        zh-Hant: 哪一個值得在半夜兩點把人叫醒？
        zh-Hans: 哪一个值得在半夜两点把人叫醒？
      options:
      - {en: "A Pod uses 90% of a CPU", zh-Hant: "某個 Pod 用掉 90% 的 CPU", zh-Hans: "某个 Pod 用掉 90% 的 CPU"}
      - {en: "One of twenty Pods has restarted", zh-Hant: "二十個 Pod 裡有一個重啟了", zh-Hans: "二十个 Pod 里有一个重启了"}
      - {en: "5% of customers get an error", zh-Hant: "一百個顧客裡有五個看到錯誤", zh-Hans: "一百个顾客里有五个看到错误"}
      answer: 2
      because:
        en: >-
          Page only when a person has to act now. Busy CPUs are what you pay for, and a restart is Kubernetes doing its job.
          Errors that customers see are a *symptom*. Alert on symptoms, and put causes on dashboards.
        zh-Hant: 半夜的呼叫必須是*現在就需要人*。CPU 忙是你花錢買來的，Pod 重啟是 Kubernetes 在做事。顧客看到錯誤，那才是*症狀*。原因放在圖表上，給已經醒著的人看。
        zh-Hans: 半夜的告警必须是*现在就需要人*。CPU 忙是你花钱买来的，Pod 重启是 Kubernetes 在做事。顾客看到错误，那才是*症状*。原因放在图表上，给已经醒着的人看。
    goal:
      title: {en: "the false alarm has stopped", zh-Hant: "沒事不再叫醒人", zh-Hans: "没事不再叫醒人"}
      parts:
      - expr: pods('monitoring', 'app=prometheus').exists(p, p.ready)
        met: {en: Prometheus is ready, zh-Hant: Prometheus 已就緒, zh-Hans: Prometheus 已就绪}
        unmet:
          en: Prometheus is not ready.
          zh-Hant: Prometheus 沒有就緒。
          zh-Hans: Prometheus 没有就绪。
      - expr: get('Deployment', 'default', 'invoices').readyReplicas >= 1
        met: {en: invoices run, zh-Hant: invoices 在執行, zh-Hans: invoices 在运行}
        unmet:
          en: The invoices are not running.
          zh-Hant: 帳單的計算停了。
          zh-Hans: 账单的计算停了。
      - expr: get('ConfigMap', 'monitoring', 'alerts').data.rules.contains('ShopErrors')
        met: {en: ShopErrors is kept, zh-Hant: ShopErrors 還在, zh-Hans: ShopErrors 还在}
        unmet:
          en: The rule `ShopErrors` is gone. You still need it.
          zh-Hant: 規則 `ShopErrors` 不見了，你還需要它。
          zh-Hans: 规则 `ShopErrors` 不见了，你还需要它。
      - expr: alerts('PodUsesCpu').exists(a, a.ended >= 0) && !alerts().exists(a, a.firing)
        met: {en: no alert fires, zh-Hant: 沒有警報, zh-Hans: 没有告警}
        unmet:
          en: An alert is still firing. New rules can take a minute to reach Prometheus.
          zh-Hant: 仍有警報在觸發。新規則可能要一分鐘才會傳到 Prometheus。
          zh-Hans: 仍有告警在触发。新规则可能要一分钟才会传到 Prometheus。
      hold: 5s
    hints:
    - en: Which rule is firing, and what would you do about it? If *nothing*, it shouldn't be an alert.
      zh-Hant: 是哪條規則在響？響了你會做什麼？如果答案是「什麼都不做」，那它就不該是警報。
      zh-Hans: 是哪条规则在响？响了你会做什么？如果答案是“什么都不做”，那它就不该是告警。
    - en: >-
        Remove the rule `PodUsesCpu` from `alerts.yaml` and apply it. The change can take a minute to reach Prometheus (`esc +` speeds
        up time).
      zh-Hant: 把 `alerts.yaml` 裡的 `PodUsesCpu` 規則拿掉再套用。ConfigMap 改了之後，最多要一分鐘 Prometheus 才看得到（`esc +` 可以加速）。
      zh-Hans: 把 `alerts.yaml` 里的 `PodUsesCpu` 规则拿掉再应用。ConfigMap 改了之后，最多要一分钟 Prometheus 才看得到（`esc +` 可以加速）。
    - en: "`nano alerts.yaml`, remove the four lines starting at `- alert: PodUsesCpu`, save, then type: `kubectl apply -f alerts.yaml`"
      zh-Hant: "`nano alerts.yaml`，刪掉從 `- alert: PodUsesCpu` 開始的四行，存檔，再輸入：`kubectl apply -f alerts.yaml`"
      zh-Hans: "`nano alerts.yaml`，删掉从 `- alert: PodUsesCpu` 开始的四行，保存，再输入：`kubectl apply -f alerts.yaml`"
  - say:
      en: |
        It's quiet. But would a real outage page you? Only a **drill** can tell. Your boss has agreed to a few minutes of
        downtime:

            kubectl scale deployment shop --replicas=0

        The rule `ShopErrors` should catch this. Ask Prometheus what data it has:

            kubectl exec -n monitoring deploy/prometheus -- promtool query instant http://localhost:9090 'http_requests_total'

        **Your task:** make an alert fire while the shop is down.
      zh-Hant: |
        安靜了。但真的出事會有警報嗎？沒**演習**過，誰都不知道。把商店關幾分鐘，老闆同意了：

            kubectl scale deployment shop --replicas=0

        這種情況有一條規則：`ShopErrors`。問問 Prometheus，這條規則看到什麼：

            kubectl exec -n monitoring deploy/prometheus -- promtool query instant http://localhost:9090 'http_requests_total'

        **任務**：商店關著的時候，警報會觸發。
      zh-Hans: |
        安静了。但真的出事会有告警吗？没**演练**过，谁都不知道。把商店关几分钟，老板同意了：

            kubectl scale deployment shop --replicas=0

        这种情况有一条规则：`ShopErrors`。问问 Prometheus，这条规则看到什么：

            kubectl exec -n monitoring deploy/prometheus -- promtool query instant http://localhost:9090 'http_requests_total'

        **任务**：商店关着的时候，告警会触发。
    goal:
      title: {en: "an alert fires while the shop is down", zh-Hant: "商店關了，警報會觸發", zh-Hans: "商店关了，告警会触发"}
      parts:
      - expr: load('customers').lostSince(20) > 100
        met: {en: the shop is down, zh-Hant: 商店已停擺, zh-Hans: 商店已停摆}
        unmet:
          en: "The shop is not down: customers are still served."
          zh-Hant: 商店沒有停擺：顧客仍得到服務。
          zh-Hans: 商店没有停摆：顾客仍得到服务。
      - expr: alerts().exists(a, a.firing && a.name != 'PodUsesCpu')
        unmet:
          en: The shop is down, and no alert says so. New rules can take a minute to reach Prometheus.
          zh-Hant: 商店停擺了，卻沒有警報通知。新規則可能要一分鐘才會傳到 Prometheus。
          zh-Hans: 商店停摆了，却没有告警通知。新规则可能要一分钟才会传到 Prometheus。
    hints:
    - en: Compare the labels in the rule with those in the result.
      zh-Hant: 比一比規則裡的 label 和查到的 label。
      zh-Hans: 比一比规则里的标签和查到的标签。
    - en: >-
        A load balancer update renamed the label `backend` to `service`. A query that matches nothing returns nothing, so the
        alert never fires and the graphs look fine.
      zh-Hant: 負載平衡器更新過，label 現在叫 `service`，不叫 `backend`。什麼都對不到的查詢沒有結果，沒有結果就沒有警報。畫出來的圖看起來也正常。
      zh-Hans: 负载均衡器更新过，标签现在叫 `service`，不叫 `backend`。什么都对不到的查询没有结果，没有结果就没有告警。画出来的图看起来也正常。
    - en: >-
        In `alerts.yaml` write `service="shop"` instead of `backend="shop"`, and type: `kubectl apply -f alerts.yaml`
      zh-Hant: 在 `alerts.yaml` 裡把 `backend="shop"` 改成 `service="shop"`，再輸入：`kubectl apply -f alerts.yaml`
      zh-Hans: 在 `alerts.yaml` 里把 `backend="shop"` 改成 `service="shop"`，再输入：`kubectl apply -f alerts.yaml`
  - say:
      en: |
        It fires. Bring the shop back, and the alert should resolve by itself:

            kubectl scale deployment shop --replicas=2

        One renamed label silently broke an alert. A dead exporter would too: *no data* looks like good news. For the second
        drill, stop the exporter that provides these metrics.

            kubectl scale deployment front-door -n monitoring --replicas=0

        **Your task:** make an alert fire when the metrics are missing.
      zh-Hant: |
        響了。把商店打開，警報要自己解除：

            kubectl scale deployment shop --replicas=2

        一個改了名字的 label 讓你少了一個警報。這種事還會再來；或者 exporter 自己死掉，這時*沒有消息*看起來就像好消息。
        第二次演習：把這些數字的來源關掉。

            kubectl scale deployment front-door -n monitoring --replicas=0

        **任務**：什麼都量不到的時候，也要有人被叫醒。
      zh-Hans: |
        响了。把商店打开，告警要自己解除：

            kubectl scale deployment shop --replicas=2

        一个改了名字的标签让你少了一个告警。这种事还会再来；或者 exporter 自己死掉，这时*没有消息*看起来就像好消息。第二次演练：
        把这些数字的来源关掉。

            kubectl scale deployment front-door -n monitoring --replicas=0

        **任务**：什么都量不到的时候，也要有人被叫醒。
    picture: {subject: [deployment/front-door -n monitoring]}
    goal:
      title:
        en: an alert fires when metrics are missing
        zh-Hant: 指標消失時，警報也會觸發
        zh-Hans: 指标消失时，告警也会触发
      parts:
      - expr: load('customers').lostSince(20) == 0
        met: {en: customers get no errors, zh-Hant: 顧客沒有收到錯誤, zh-Hans: 顾客没有收到错误}
        unmet:
          en: Customers have had errors in the last 20 seconds.
          zh-Hant: 顧客在最近 20 秒內還遇到錯誤。
          zh-Hans: 顾客在最近 20 秒内还遇到错误。
      - expr: get('Deployment', 'monitoring', 'front-door').spec.replicas == 0
        met: {en: the exporter is stopped, zh-Hant: exporter 已停止, zh-Hans: exporter 已停止}
        unmet:
          en: The exporter `front-door` is still running.
          zh-Hant: exporter `front-door` 還在執行。
          zh-Hans: exporter `front-door` 还在运行。
      - expr: alerts().exists(a, a.name != 'PodUsesCpu' && a.ended >= 0)
        met: {en: first alert has resolved, zh-Hant: 第一個警報已解除, zh-Hans: 第一个告警已解除}
        unmet:
          en: The alert of the first drill has not resolved yet.
          zh-Hant: 第一次演練的警報還沒有解除。
          zh-Hans: 第一次演练的告警还没有解除。
      - expr: alerts().exists(a, a.firing)
        unmet:
          en: The metrics are missing, and no alert says so. New rules can take a minute to reach Prometheus.
          zh-Hant: 指標消失了，卻沒有警報通知。新規則可能要一分鐘才會傳到 Prometheus。
          zh-Hans: 指标消失了，却没有告警通知。新规则可能要一分钟才会传到 Prometheus。
    hints:
    - {en: "PromQL can test for missing series.", zh-Hant: "PromQL 可以問「什麼不在」。", zh-Hans: "PromQL 可以问“什么不在”。"}
    - en: >-
        `absent(http_requests_total{service="shop"})` returns a result only when there is no such series.
      zh-Hant: >-
        `absent(http_requests_total{service="shop"})` 只有在找不到這種序列時才有結果。
      zh-Hans: >-
        `absent(http_requests_total{service="shop"})` 只有在找不到这种序列时才有结果。
    - en: |
        Add a rule to `alerts.yaml`, lined up with the other one, and apply the file:

            - alert: ShopUnseen
              expr: absent(http_requests_total{service="shop"})
      zh-Hant: |
        在 `alerts.yaml` 加一條規則，跟另一條對齊，再套用：

            - alert: ShopUnseen
              expr: absent(http_requests_total{service="shop"})
      zh-Hans: |
        在 `alerts.yaml` 加一条规则，跟另一条对齐，再应用：

            - alert: ShopUnseen
              expr: absent(http_requests_total{service="shop"})
  - say:
      en: |
        It's 4 a.m. Marketing wants to count visits *per customer*, and has a manifest ready. It starts the exporter again with
        one more argument:

            kubectl apply -f marketing.yaml

        Then watch Prometheus in the picture for a minute or two. To look inside its Pod, select it (`esc`, then the arrows) and
        press `i`.

        **Your task:** keep Prometheus monitoring the shop within its 46 MiB. Don't change marketing's exporter.
      zh-Hant: |
        清晨四點。行銷部想知道*每一個顧客*多久來一次，檔案都準備好了。它會把 exporter 重新打開，多帶一個參數：

            kubectl apply -f marketing.yaml

        然後在圖上盯著 Prometheus 一兩分鐘。想看 Pod 的內部，就選取它（先按 `esc`，再按方向鍵），然後按 `i`。

        **任務**：行銷部的 exporter 不動，Prometheus 用現有的 46 MiB 繼續監控商店。
      zh-Hans: |
        清晨四点。市场部想知道*每一个顾客*多久来一次，文件都准备好了。它会把 exporter 重新打开，多带一个参数：

            kubectl apply -f marketing.yaml

        然后在图上盯着 Prometheus 一两分钟。想看 Pod 的内部，就选中它（先按 `esc`，再按方向键），然后按 `i`。

        **任务**：市场部的 exporter 不动，Prometheus 用现有的 46 MiB 继续监控商店。
    predict:
      ask:
        en: What does a `customer` label cost?
        zh-Hant: 一個 `customer` label 要多少代價？
        zh-Hans: 一个 `customer` 标签要多少代价？
      options:
      - {en: "A few bytes per line", zh-Hant: "每一行多幾個位元組", zh-Hans: "每一行多几个字节"}
      - en: One time series for every customer ever seen
        zh-Hant: 每個來過的顧客一條時間序列
        zh-Hans: 每个来过的顾客一条时间序列
      - {en: "Nothing, labels are free", zh-Hant: "不用錢，label 是免費的", zh-Hans: "不用钱，标签是免费的"}
      answer: 1
      because:
        en: >-
          Each combination of label values is a separate series, using about 4 KiB of memory. Status codes, methods and services
          are few. Customers, addresses, IDs and full paths are unbounded, so they belong in logs or a database.
        zh-Hant: 每一種 label 值的組合都是一條獨立的序列，每條約佔 4 KiB 記憶體。狀態碼、方法、服務的種類很少；顧客、位址、編號、完整路徑沒有上限，該放進日誌或資料庫。
        zh-Hans: 每一种标签值的组合都是一条独立的序列，每条约占 4 KiB 内存。状态码、方法、服务的种类很少；顾客、地址、编号、完整路径没有上限，该放进日志或数据库。
    goal:
      title:
        en: Prometheus stays up, with no alert firing
        zh-Hant: Prometheus 持續運作，沒有警報
        zh-Hans: Prometheus 持续运行，没有告警
      parts:
      - expr: >-
          get('Deployment', 'monitoring', 'front-door').spec.template.spec.containers.exists(c, has(c.args) &&
          c.args.exists(word, word == '--by-customer'))
        met: {en: marketing's change stands, zh-Hant: 行銷部的變更已套用, zh-Hans: 市场部的变更已应用}
        unmet:
          en: The exporter does not run as in `marketing.yaml`.
          zh-Hant: exporter 沒有照 `marketing.yaml` 的設定執行。
          zh-Hans: exporter 没有照 `marketing.yaml` 的设置运行。
      - expr: >-
          get('Deployment', 'monitoring', 'prometheus').spec.template.spec.containers.exists(c, c.name == 'prometheus' &&
          amount(c.resources.limits.memory) <= amount('46Mi'))
        met: {en: within 46 MiB, zh-Hant: 上限不超過 46 MiB, zh-Hans: 上限不超过 46 MiB}
        unmet:
          en: Prometheus is no longer limited to 46 MiB.
          zh-Hant: Prometheus 的上限不再是 46 MiB。
          zh-Hans: Prometheus 的上限不再是 46 MiB。
      - expr: pods('monitoring', 'app=front-door').exists(p, p.ready && now() - p.created > 45)
        met: {en: the exporter runs, zh-Hant: exporter 在執行, zh-Hans: exporter 在运行}
        unmet:
          en: Marketing's exporter has not been running for long enough to tell.
          zh-Hant: 新的 exporter 執行得還不夠久，看不出結果。
          zh-Hans: 新的 exporter 运行得还不够久，看不出结果。
      - expr: pods('monitoring', 'app=prometheus').exists(p, p.ready)
        met: {en: Prometheus is ready, zh-Hant: Prometheus 已就緒, zh-Hans: Prometheus 已就绪}
        unmet:
          en: Prometheus is not ready.
          zh-Hant: Prometheus 沒有就緒。
          zh-Hans: Prometheus 没有就绪。
      - expr: >-
          !alerts().exists(a, a.firing)
        met: {en: no alert fires, zh-Hant: 沒有警報, zh-Hans: 没有告警}
        unmet:
          en: An alert is firing; `esc :alerts` says which.
          zh-Hant: 有警報在觸發，`esc :alerts` 會顯示是哪一個。
          zh-Hans: 有告警在触发，`esc :alerts` 会显示是哪一个。
      - expr: get('ConfigMap', 'monitoring', 'prometheus').data['prometheus.yml'].contains('front-door')
        met: {en: front-door is scraped, zh-Hant: 仍抓取 front-door, zh-Hans: 仍抓取 front-door}
        unmet:
          en: Prometheus no longer scrapes `front-door`, so it cannot see the shop.
          zh-Hant: Prometheus 不再抓取 `front-door`，所以看不到商店。
          zh-Hans: Prometheus 不再抓取 `front-door`，所以看不到商店。
      - expr: get('ConfigMap', 'monitoring', 'alerts').data.rules.contains('http_requests_total')
        met: {en: requests are watched, zh-Hant: 有規則監看請求, zh-Hans: 有规则监控请求}
        unmet:
          en: No rule watches the shop's requests any more.
          zh-Hant: 已經沒有規則在監控商店的請求了。
          zh-Hans: 已经没有规则在监控商店的请求了。
      hold: 30s
    hints:
    - en: >-
        Which metric has so many series?
        `promtool query instant http://localhost:9090 'topk(3, count by (__name__) ({__name__=~".+"}))'` (while it's up).
      zh-Hant: 哪個 metric 有這麼多序列？趁它還活著：`promtool query instant http://localhost:9090 'topk(3, count by (__name__) ({__name__=~".+"}))'`。
      zh-Hans: 哪个指标有这么多序列？趁它还活着：`promtool query instant http://localhost:9090 'topk(3, count by (__name__) ({__name__=~".+"}))'`。
    - en: >-
        Prometheus doesn't have to store all it scrapes. `metric_relabel_configs` in `prometheus.yaml` can drop
        `http_customer_requests_total`.
      zh-Hant: Prometheus 不必留下抓到的一切：`prometheus.yaml` 裡的 `metric_relabel_configs` 可以在寫入前把 `http_customer_requests_total` 丟掉。
      zh-Hans: Prometheus 不必留下抓到的一切：`prometheus.yaml` 里的 `metric_relabel_configs` 可以在写入前把 `http_customer_requests_total` 丢掉。
    - en: |
        Add these lines at the end of `prometheus.yaml`, lined up with `static_configs`, then `kubectl apply -f prometheus.yaml`:

            metric_relabel_configs:
            - {source_labels: [__name__], regex: http_customer.*, action: drop}
      zh-Hant: |
        在 `prometheus.yaml` 最後加上這兩行，放在 `static_configs` 下面並對齊，再 `kubectl apply -f prometheus.yaml`：

            metric_relabel_configs:
            - {source_labels: [__name__], regex: http_customer.*, action: drop}
      zh-Hans: |
        在 `prometheus.yaml` 最后加上这两行，放在 `static_configs` 下面并对齐，再 `kubectl apply -f prometheus.yaml`：

            metric_relabel_configs:
            - {source_labels: [__name__], regex: http_customer.*, action: drop}
  solutions:
  - name: symptoms-absence-and-fewer-labels
    run:
    - |
      write alerts.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: alerts
        namespace: monitoring
      data:
        rules: |
          groups:
          - name: night
            rules:
            - alert: ShopErrors
              expr: >-
                sum(rate(http_requests_total{service="shop", code=~"5.."}[1m])) /
                sum(rate(http_requests_total{service="shop"}[1m])) > 0.05
              for: 15s
              annotations: {summary: "{{ $value }} of the customers get errors"}
            - alert: ShopUnseen
              expr: absent(http_requests_total{service="shop"})
    - kubectl apply -f alerts.yaml
    - wait-goal 150s
    - kubectl scale deployment shop --replicas=0
    - wait-goal 120s
    - kubectl scale deployment shop --replicas=2
    - wait 85s
    - kubectl scale deployment front-door -n monitoring --replicas=0
    - wait-goal 120s
    - |
      write prometheus.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: prometheus
        namespace: monitoring
      data:
        prometheus.yml: |
          global: {scrape_interval: 15s, evaluation_interval: 15s}
          rule_files: [/etc/prometheus/rules/*]
          scrape_configs:
          - job_name: nodes
            kubernetes_sd_configs: [{role: node}]
          - job_name: front-door
            static_configs: [{targets: ["front-door:9113"]}]
            metric_relabel_configs:
            - {source_labels: [__name__], regex: http_customer.*, action: drop}
    - kubectl apply -f prometheus.yaml
    - wait 75s
    - kubectl apply -f marketing.yaml
    - wait-goal 150s
  wrong:
  - name: stop-the-invoices
    run:
    - kubectl scale deployment invoices --replicas=0
    - wait 5s
    detect: get('Deployment', 'default', 'invoices').spec.replicas == 0
    because:
      en: It's quiet, but nobody gets an invoice this month. The problem is the rule, not the work.
      zh-Hant: 是安靜了，這個月也沒有人收到帳單。有問題的不是工作，是規則。
      zh-Hans: 是安静了，这个月也没有人收到账单。有问题的不是工作，是规则。
  - name: pull-the-plug
    run:
    - kubectl scale deployment prometheus -n monitoring --replicas=0
    - wait 5s
    detect: get('Deployment', 'monitoring', 'prometheus').spec.replicas == 0
    because:
      en: Without Prometheus, real outages won't page you either.
      zh-Hant: 沒有 Prometheus，真的出事也不會有警報。
      zh-Hans: 没有 Prometheus，真的出事也不会有告警。
  - name: a-file-that-nobody-can-read
    run:
    - |
      write alerts.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: alerts, namespace: monitoring}
      data:
        rules: |
          groups:
          - name: night
            rules:
              for: 15s
            - alert: ShopErrors
              expr: sum(rate(http_requests_total{backend="shop", code=~"5.."}[1m])) > 1
    - kubectl apply -f alerts.yaml
    - wait 80s
    detect: >-
      pods('monitoring', 'app=prometheus').exists(p, logs('monitoring', p.name, 'prometheus').contains('loading groups failed')) &&
      alerts('PodUsesCpu').exists(a, a.firing)
    because:
      en: >-
        Prometheus can't parse the new rules, so it keeps the old ones. Its log and `esc :alerts` name the line. Look for a leftover
        line or wrong indentation.
      zh-Hant: Prometheus 讀不懂新的規則，就繼續用舊的。它的日誌寫著是哪一行，`esc :alerts` 也看得到。可能有東西沒刪乾淨，或是沒對齊。
      zh-Hans: Prometheus 读不懂新的规则，就继续用旧的。它的日志写着是哪一行，`esc :alerts` 也看得到。可能有东西没删干净，或是没对齐。
  - name: always-ring
    run:
    - |
      write alerts.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: alerts, namespace: monitoring}
      data:
        rules: |
          groups: [{name: night, rules: [{alert: ShopErrors, expr: vector(1)}]}]
    - kubectl apply -f alerts.yaml
    - wait 45s
    detect: >-
      alerts('ShopErrors').exists(a, a.firing) && load('customers').lostSince(100) == 0
    because:
      en: It fires even though customers are fine. People soon learn to ignore it.
      zh-Hant: 顧客明明很滿意，它還是響。響到第三次就沒有人接了。
      zh-Hans: 顾客明明很满意，它还是响。响到第三次就没有人接了。
  debrief:
    en: |
      **Four questions for every alert.** Do customers notice? Must someone act *now*? Has a drill shown that it fires? Who
      notices if its metrics stop?

      | for | measure | in order to |
      |---|---|---|
      | services (**RED**) | rate, errors, duration | page someone |
      | machines (**USE**) | utilization, saturation, errors | find the cause |

      A ratio (`errors / all > 0.05`) works day and night; a count doesn't. `for:` filters out short blips. `absent()` and
      `up == 0` catch missing data. Watch Prometheus itself from *outside* the cluster: when it's down, it pages nobody.

      **Labels multiply.** 3 codes × 10 services make 30 series. Add 100,000 customers and you run out of memory. This is the
      classic way to crash Prometheus, and after a restart it loads them all again.

      Look again: `esc :usage` shows Prometheus's recent memory use. Rewind to before marketing's change and give it 100 MiB. How much
      longer does it last?
    zh-Hant: |
      **每個警報都要問四件事**。顧客感覺得到嗎？需要人*現在*處理嗎？演習過、真的會響嗎？它的數字停了，誰會發現？

      | 看的對象 | 問什麼 | 用來 |
      |---|---|---|
      | 服務（**RED**） | 請求率、錯誤、耗時 | 叫人 |
      | 機器（**USE**） | 使用率、飽和、錯誤 | 找原因 |

      比例（`錯誤 / 全部 > 0.05`）白天晚上都適用，
      錯誤的個數就不行。`for:` 讓短暫的波動不會響。`absent()` 和 `up == 0` 能發現資料中斷，
      而叢集*外面*還要有東西監控 Prometheus 本身：死掉的 Prometheus 誰都不會叫。

      **label 會相乘**。3 種狀態碼 × 10 個服務是 30 條序列；再 × 10 萬個顧客，記憶體就用完了。多數 Prometheus 都是這樣死的，
      重啟之後還會把一切重讀一遍。

      再看一次：`esc :usage` 看得到 Prometheus 最近幾分鐘的記憶體。倒轉到行銷部的檔案之前，改給它 100 MiB，看看它晚多久才死。
    zh-Hans: |
      **每个告警都要问四件事**。顾客感觉得到吗？需要人*现在*处理吗？演练过、真的会响吗？它的数字停了，谁会发现？

      | 看的对象 | 问什么 | 用来 |
      |---|---|---|
      | 服务（**RED**） | 请求率、错误、耗时 | 叫人 |
      | 机器（**USE**） | 使用率、饱和、错误 | 找原因 |

      比例（`错误 / 全部 > 0.05`）白天晚上都适用，
      错误的个数就不行。`for:` 让短暂的波动不会响。`absent()` 和 `up == 0` 能发现数据中断，
      而集群*外面*还要有东西监控 Prometheus 本身：死掉的 Prometheus 谁都不会叫。

      **标签会相乘**。3 种状态码 × 10 个服务是 30 条序列；再 × 10 万个顾客，内存就用完了。多数 Prometheus 都是这样死的，
      重启之后还会把一切重读一遍。

      再看一次：`esc :usage` 看得到 Prometheus 最近几分钟的内存。倒回到市场部的文件之前，改给它 100 MiB，看看它晚多久才死。
