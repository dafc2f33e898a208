# Questions on the KCNA's competency "Observability". docs/contributing/content.md has their form.

- maps: [KCNA/cloud-native-architecture/observability]
  review: [on-call]
  ask:
    en: How does Prometheus usually get an application's metrics?
    zh-Hant: Prometheus 通常如何取得應用程式的指標？
    zh-Hans: Prometheus 通常如何获取应用程序的指标？
  right: {en: It fetches them over HTTP at intervals., zh-Hant: 定期透過 HTTP 抓取。, zh-Hans: 定期通过 HTTP 抓取。}
  wrong:
  - {en: The application pushes each new value., zh-Hant: 應用程式推送每個新的數值。, zh-Hans: 应用程序推送每个新的数值。}
  - {en: It parses the application's log., zh-Hant: 解析應用程式的日誌。, zh-Hans: 解析应用程序的日志。}
  - {en: It reads them from the cluster's etcd., zh-Hant: 從叢集的 etcd 讀取。, zh-Hans: 从集群的 etcd 读取。}
  because:
    en: Prometheus scrapes an endpoint, usually `/metrics`. The Pushgateway is an exception for jobs that end too soon to be scraped.
    zh-Hant: Prometheus 會抓取一個端點，通常是 `/metrics`。Pushgateway 是例外，用於還來不及抓取就結束的工作。
    zh-Hans: Prometheus 会抓取一个端点，通常是 `/metrics`。Pushgateway 是例外，用于还来不及抓取就结束的工作。

- maps: [KCNA/cloud-native-architecture/observability]
  topic: counter
  ask:
    en: Which type of Prometheus metric fits the total number of requests that a server has handled?
    zh-Hant: 伺服器處理過的請求總數，適合用 Prometheus 的哪種指標類型？
    zh-Hans: 服务器处理过的请求总数，适合用 Prometheus 的哪种指标类型？
  right: Counter
  wrong:
  - Gauge
  - Histogram
  - Summary
  because:
    en: A counter only grows, until its process restarts; `rate()` turns it into requests per second. A gauge goes up and down. The other two describe distributions.
    zh-Hant: Counter 只會增加，直到行程重新啟動；`rate()` 可以把它換算成每秒請求數。Gauge 可增可減。另外兩種描述的是分布。
    zh-Hans: Counter 只会增加，直到进程重启；`rate()` 可以把它换算成每秒请求数。Gauge 可增可减。另外两种描述的是分布。

- maps: [KCNA/cloud-native-architecture/observability]
  topic: trace
  ask:
    en: One request passes through six services and is slow. Which signal shows where its time went?
    zh-Hant: 一個請求經過六個服務，而且很慢。哪種遙測資料能顯示時間花在哪裡？
    zh-Hans: 一个请求经过六个服务，而且很慢。哪种遥测数据能显示时间花在哪里？
  right: {en: A trace, zh-Hant: 追蹤（trace）, zh-Hans: 链路追踪（trace）}
  wrong:
  - {en: A counter, zh-Hant: 計數器, zh-Hans: 计数器}
  - {en: An audit log, zh-Hant: 稽核日誌, zh-Hans: 审计日志}
  - {en: A Kubernetes Event, zh-Hant: Kubernetes 事件, zh-Hans: Kubernetes 事件}
  because:
    en: A trace has a span for each operation of one request, with its start and its duration. Metrics add up many requests.
    zh-Hant: trace 替一個請求的每項操作各記一個 span，包含開始時間和耗時。指標則是許多請求的彙總。
    zh-Hans: trace 为一个请求的每项操作各记一个 span，包含开始时间和耗时。指标则是许多请求的汇总。

- maps: [KCNA/cloud-native-architecture/observability]
  topic: OpenTelemetry
  ask:
    en: What is OpenTelemetry for?
    zh-Hant: OpenTelemetry 的用途是什麼？
    zh-Hans: OpenTelemetry 的用途是什么？
  right: {en: Producing and exporting telemetry, zh-Hant: 產生並匯出遙測資料, zh-Hans: 产生并导出遥测数据}
  wrong:
  - {en: Storing and querying telemetry, zh-Hant: 儲存並查詢遙測資料, zh-Hans: 存储并查询遥测数据}
  - {en: Drawing dashboards from telemetry, zh-Hant: 用遙測資料繪製儀表板, zh-Hans: 用遥测数据绘制仪表盘}
  - {en: Paging people about telemetry, zh-Hant: 依遙測資料呼叫值班人員, zh-Hans: 按遥测数据呼叫值班人员}
  because:
    en: It has vendor-neutral APIs, SDKs and a collector for traces, metrics and logs. Storage and display are left to a backend.
    zh-Hant: 它為追蹤、指標和日誌提供不綁定廠商的 API、SDK 和收集器。儲存和呈現則交給後端。
    zh-Hans: 它为链路追踪、指标和日志提供不绑定厂商的 API、SDK 和收集器。存储和呈现则交给后端。

- maps: [KCNA/cloud-native-architecture/observability]
  review: [heapster, hpa]
  ask:
    en: Which add-on usually supplies the numbers of `kubectl top`?
    zh-Hant: "`kubectl top` 的數字通常由哪個附加元件提供？"
    zh-Hans: "`kubectl top` 的数字通常由哪个插件提供？"
  right: metrics-server
  wrong:
  - kube-state-metrics
  - node-exporter
  - Fluentd
  because:
    en: metrics-server collects the latest CPU and memory usage from the kubelets, and serves it as the Metrics API. It keeps no history.
    zh-Hant: metrics-server 向各 kubelet 收集最新的 CPU 和記憶體用量，再以 Metrics API 提供。它不保留歷史紀錄。
    zh-Hans: metrics-server 向各 kubelet 收集最新的 CPU 和内存用量，再以 Metrics API 提供。它不保留历史记录。

- maps: [KCNA/cloud-native-architecture/observability]
  topic: service level objective
  ask:
    en: A team aims to answer 99.9 % of requests successfully each month. No contract depends on it. What is this target called?
    zh-Hant: 某個團隊的目標是每個月成功回應 99.9 % 的請求，這與任何合約無關。這個目標叫做什麼？
    zh-Hans: 某个团队的目标是每个月成功响应 99.9 % 的请求，这与任何合同无关。这个目标叫什么？
  right: {en: A service level objective, zh-Hant: 服務水準目標（SLO）, zh-Hans: 服务等级目标（SLO）}
  wrong:
  - {en: A service level indicator, zh-Hant: 服務水準指標（SLI）, zh-Hans: 服务等级指标（SLI）}
  - {en: A service level agreement, zh-Hant: 服務水準協議（SLA）, zh-Hans: 服务等级协议（SLA）}
  - {en: An error budget, zh-Hant: 錯誤預算, zh-Hans: 错误预算}
  because:
    en: The indicator is the measured share, and the objective is the target for it. An agreement adds consequences, and the error budget is the 0.1 % that may fail.
    zh-Hant: 指標是量測到的比例，目標是它應該達到的值。協議另外規定了後果，而錯誤預算是允許失敗的那 0.1 %。
    zh-Hans: 指标是测量到的比例，目标是它应该达到的值。协议另外规定了后果，而错误预算是允许失败的那 0.1 %。

- maps: [KCNA/cloud-native-architecture/observability]
  topic: time series
  ask:
    en: Why is a user's ID a poor label for a Prometheus metric?
    zh-Hant: 為什麼使用者 ID 不適合當作 Prometheus 指標的標籤？
    zh-Hans: 为什么用户 ID 不适合用作 Prometheus 指标的标签？
  right: {en: Each value creates another time series., zh-Hant: 每個值都會多產生一條時間序列。, zh-Hans: 每个值都会多产生一条时间序列。}
  wrong:
  - {en: Each value overwrites the one before it., zh-Hant: 每個值都會覆寫前一個值。, zh-Hans: 每个值都会覆盖前一个值。}
  - {en: Each value has to be declared in advance., zh-Hant: 每個值都必須事先宣告。, zh-Hans: 每个值都必须事先声明。}
  - {en: Each value needs a scrape of its own., zh-Hant: 每個值都需要單獨抓取一次。, zh-Hans: 每个值都需要单独抓取一次。}
  because:
    en: Every combination of label values is stored as a series of its own, so unbounded values use up memory and disk. Such details belong in logs or traces.
    zh-Hant: 標籤值的每種組合都會存成獨立的序列，所以沒有上限的值會耗盡記憶體和磁碟。這類細節應該放在日誌或追蹤裡。
    zh-Hans: 标签值的每种组合都会存成独立的序列，所以没有上限的值会耗尽内存和磁盘。这类细节应该放在日志或链路追踪里。

- maps: [KCNA/cloud-native-architecture/observability]
  topic: Alertmanager
  ask:
    en: What is the job of Alertmanager when it runs with Prometheus?
    zh-Hant: 搭配 Prometheus 時，Alertmanager 負責什麼？
    zh-Hans: 搭配 Prometheus 时，Alertmanager 负责什么？
  right: {en: It groups alerts and sends notifications., zh-Hant: 把警報分組並送出通知。, zh-Hans: 把告警分组并发送通知。}
  wrong:
  - {en: It evaluates the rules that raise alerts., zh-Hant: 評估觸發警報的規則。, zh-Hans: 评估触发告警的规则。}
  - {en: It restarts the Pods that cause alerts., zh-Hant: 重新啟動造成警報的 Pod。, zh-Hans: 重启造成告警的 Pod。}
  - {en: It scrapes the metrics that alerts are based on., zh-Hant: 抓取警報所依據的指標。, zh-Hans: 抓取告警所依据的指标。}
  because:
    en: Prometheus itself scrapes the metrics and evaluates the rules. Alertmanager receives the firing alerts, groups or silences them, and routes them to people.
    zh-Hant: 抓取指標和評估規則的是 Prometheus 本身。Alertmanager 接收觸發的警報，加以分組或靜音，再轉給相關的人。
    zh-Hans: 抓取指标和评估规则的是 Prometheus 本身。Alertmanager 接收触发的告警，加以分组或静默，再发给相关的人。
