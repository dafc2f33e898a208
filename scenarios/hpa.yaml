apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: hpa
  labels: {track: rollouts, level: "2", order: "74"}
spec:
  title: {en: "The autoscaler that won't scale", zh-Hant: "不會動的自動擴縮", zh-Hans: "不会动的自动扩缩容"}
  summary:
    en: There is plenty of traffic and a HorizontalPodAutoscaler, but the shop stays at one Pod.
    zh-Hant: 流量來了，HorizontalPodAutoscaler 也在，商店卻一直只有一個 Pod。
    zh-Hans: 流量来了，HorizontalPodAutoscaler 也在，商店却一直只有一个 Pod。
  minutes: 12
  maps: [CKA/workloads-scheduling, CKAD/application-observability]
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
      replicas: 1
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
            resources: {requests: {cpu: 50m, memory: 64Mi}}
          - name: log-shipper
            image: busybox:1.36
            command: [sh, -c, "trap exit TERM; while true; do sleep 5 & wait; done"]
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
  load:
  - {name: customers, target: "http://shop", rate: 60, oneByOne: 3, dnsCache: 30s, timeout: 2s}
  timeline:
  - at: 1s
    run:
    - >-
      kubectl patch deployment metrics-server -n kube-system --type=json -p
      '[{"op":"replace","path":"/spec/strategy","value":{"type":"Recreate"}},{"op":"remove","path":"/spec/template/spec/containers/0/args/5"}]'
  steps:
  - say:
      en: |
        Sixty requests a second, one Pod, and a HorizontalPodAutoscaler that should have reacted by now:

            kubectl get hpa shop
            kubectl describe hpa shop
            kubectl top pods

        The target shows `<unknown>/60%`. Without metrics, an autoscaler does nothing.
      zh-Hant: |
        每秒六十個請求，一個 Pod，還有一個早該做點什麼的 HorizontalPodAutoscaler：

            kubectl get hpa shop
            kubectl describe hpa shop
            kubectl top pods

        目標那一欄寫著 `<unknown>/60%`。不知道用量的自動擴縮，什麼都不會做。
      zh-Hans: |
        每秒六十个请求，一个 Pod，还有一个早该做点什么的 HorizontalPodAutoscaler：

            kubectl get hpa shop
            kubectl describe hpa shop
            kubectl top pods

        目标那一列写着 `<unknown>/60%`。不知道用量的自动扩缩容，什么都不会做。
    predict:
      ask:
        en: Where does the autoscaler get a Pod's CPU usage?
        zh-Hant: 自動擴縮從哪裡知道 Pod 用了多少 CPU？
        zh-Hans: 自动扩缩容从哪里知道 Pod 用了多少 CPU？
      options:
      - {en: "From the kubelet, directly", zh-Hant: "直接問 kubelet", zh-Hans: "直接问 kubelet"}
      - en: From metrics-server, through the API server
        zh-Hant: 問 API server，背後由 metrics-server 回答
        zh-Hans: 问 API server，背后由 metrics-server 回答
      - {en: "From etcd, where the usage is stored", zh-Hant: "從 etcd，用量存在那裡", zh-Hans: "从 etcd，用量存在那里"}
      answer: 1
      because:
        en: >-
          The API server forwards `metrics.k8s.io` to the Service named in an APIService. There, metrics-server polls every
          kubelet every 15 seconds. It keeps the last two samples in memory and stores nothing.
        zh-Hant: "`metrics.k8s.io` 是由別人提供的 API：一個 APIService 寫明背後是哪個 Service。metrics-server 每 15 秒問一次每個 kubelet，只在記憶體裡留最後兩次的答案，什麼都不存。"
        zh-Hans: "`metrics.k8s.io` 是由别人提供的 API：一个 APIService 写明背后是哪个 Service。metrics-server 每 15 秒问一次每个 kubelet，只在内存里留最后两次的答案，什么都不存。"
  - say:
      en: |
        Follow the chain from the API down to the process:

            kubectl get apiservice v1beta1.metrics.k8s.io
            kubectl get pods -n kube-system -l k8s-app=metrics-server
            kubectl logs -n kube-system deploy/metrics-server

        **Your task:** make `kubectl top pods` work. These kubelets have self-signed certificates, which is kubeadm's default. You
        must either tell metrics-server to accept them (`--kubelet-insecure-tls`) or give the kubelets proper ones.
      zh-Hant: |
        順著這條鏈，從 API 一路查到行程：

            kubectl get apiservice v1beta1.metrics.k8s.io
            kubectl get pods -n kube-system -l k8s-app=metrics-server
            kubectl logs -n kube-system deploy/metrics-server

        **任務**：讓 `kubectl top pods` 有答案。這個叢集的 kubelet 憑證是自己簽的，kubeadm 裝好就是這樣；
        跑 metrics-server 的人要嘛說「這樣就可以」（`--kubelet-insecure-tls`），要嘛給 kubelet 正式的憑證。
      zh-Hans: |
        顺着这条链，从 API 一路查到进程：

            kubectl get apiservice v1beta1.metrics.k8s.io
            kubectl get pods -n kube-system -l k8s-app=metrics-server
            kubectl logs -n kube-system deploy/metrics-server

        **任务**：让 `kubectl top pods` 有答案。这个集群的 kubelet 证书是自己签的，kubeadm 装好就是这样；
        跑 metrics-server 的人要么说“这样就可以”（`--kubelet-insecure-tls`），要么给 kubelet 正式的证书。
    picture: {subject: [deployment/metrics-server -n kube-system]}
    goal:
      title: {en: "the metrics API answers", zh-Hant: "metrics API 有回應", zh-Hans: "metrics API 有响应"}
      parts:
      - expr: pods('kube-system', 'k8s-app=metrics-server').exists(p, p.ready && p.created > now() - since_arrival())
        unmet:
          en: metrics-server has no ready Pod.
          zh-Hant: metrics-server 沒有就緒的 Pod。
          zh-Hans: metrics-server 没有就绪的 Pod。
        met: {en: metrics-server is ready, zh-Hant: metrics-server 已就緒, zh-Hans: metrics-server 已就绪}
      - expr: >-
          get('APIService', '', 'v1beta1.metrics.k8s.io').status.conditions.exists(c, c.type == 'Available' &&
            c.status == 'True')
        unmet:
          en: The APIService `v1beta1.metrics.k8s.io` is not available.
          zh-Hant: APIService `v1beta1.metrics.k8s.io` 還不能用。
          zh-Hans: APIService `v1beta1.metrics.k8s.io` 还不能用。
    hints:
    - en: The APIService points to a Service with no endpoints. Its Pod is running but not ready. The log says why.
      zh-Hant: APIService 指向一個沒有 endpoint 的 Service。背後的 Pod 在跑，但不 ready。它的日誌說了原因。
      zh-Hans: APIService 指向一个没有 endpoint 的 Service。背后的 Pod 在跑，但不就绪。它的日志说了原因。
    - en: "`x509: cannot validate certificate`: metrics-server does not trust the kubelets. Its container is missing an argument."
      zh-Hant: "`x509: cannot validate certificate`：metrics-server 不信任 kubelet。它的容器少了一個參數。"
      zh-Hans: "`x509: cannot validate certificate`：metrics-server 不信任 kubelet。它的容器少了一个参数。"
    - en: >-
        Type: `kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`
      zh-Hant: 輸入：`kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`
      zh-Hans: 输入：`kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`
  - say:
      en: |
        `kubectl top pods` shows numbers now, but the autoscaler still says `<unknown>`:

            kubectl top pods --containers
            kubectl describe hpa shop

        60% *of what?* **Your task:** get the autoscaler working, so that the shop scales to meet demand. Keep both containers:
        the auditors need the log shipper.
      zh-Hant: |
        `kubectl top pods` 現在有數字了，自動擴縮卻還是 `<unknown>`：

            kubectl top pods --containers
            kubectl describe hpa shop

        60%，是*什麼*的 60%？**任務**：讓自動擴縮自己重新算得出來，商店擴充到流量需要的大小。
        兩個容器都要留著，log-shipper 是給稽核用的。
      zh-Hans: |
        `kubectl top pods` 现在有数字了，自动扩缩容却还是 `<unknown>`：

            kubectl top pods --containers
            kubectl describe hpa shop

        60%，是*什么*的 60%？**任务**：让自动扩缩容自己重新算得出来，商店扩容到流量需要的大小。
        两个容器都要留着，log-shipper 是给审计用的。
    goal:
      title: {en: "the autoscaler scales up the shop", zh-Hant: "自動擴縮自己動起來", zh-Hans: "自动扩缩容自己动起来"}
      parts:
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers.exists(c, c.name == 'log-shipper') ||
          get('Deployment', 'default', 'shop').spec.template.spec.initContainers.exists(c, c.name == 'log-shipper' &&
            c.restartPolicy == 'Always')
        unmet:
          en: The shop no longer has its container `log-shipper`.
          zh-Hant: 商店少了容器 `log-shipper`。
          zh-Hans: 商店少了容器 `log-shipper`。
        met: {en: log-shipper is kept, zh-Hant: log-shipper 還在, zh-Hans: log-shipper 还在}
      - expr: >-
          horizontalpodautoscalers('default').exists(h, h.status.conditions.exists(c, c.type == 'ScalingActive' &&
            c.status == 'True'))
        unmet:
          en: No autoscaler can compute a size for the shop yet.
          zh-Hant: 自動擴縮還算不出商店該有的大小。
          zh-Hans: 自动扩缩容还算不出商店该有的大小。
        met: {en: the autoscaler works, zh-Hant: 自動擴縮正常運作, zh-Hans: 自动扩缩容正常工作}
      - expr: >-
          events('default', 'SuccessfulRescale').size() > 0 &&
          horizontalpodautoscalers('default').exists(h, h.status.desiredReplicas > h.spec.minReplicas)
        unmet:
          en: The autoscaler works, but the load has not made it scale above its minimum. Compare the usage with its target.
          zh-Hant: 自動擴縮能運作了，但負載還沒讓它超過最小副本數。比較一下用量和目標。
          zh-Hans: 自动扩缩容能工作了，但负载还没让它超过最小副本数。比较一下用量和目标。
        met: {en: it has scaled up, zh-Hant: 已經擴充, zh-Hans: 已经扩容}
      - expr: >-
          horizontalpodautoscalers('default').exists(h, pods('default', 'app=shop').filter(p, p.ready &&
            !p.deleting).size() >= h.status.desiredReplicas)
        unmet:
          en: The Pods that the autoscaler added are not all ready yet.
          zh-Hant: 自動擴縮加上的 Pod 還沒有全部就緒。
          zh-Hans: 自动扩缩容加上的 Pod 还没有全部就绪。
        met: {en: its Pods are ready, zh-Hant: Pod 都已就緒, zh-Hans: Pod 都已就绪}
      hold: 2s
    hints:
    - en: Utilization is a percentage of the request. Whose request?
      zh-Hant: 使用率是 request 的百分比。誰的 request？
      zh-Hans: 使用率是 request 的百分比。谁的 request？
    - en: >-
        `missing request for cpu in container log-shipper`: every container in every selected Pod needs a request. Or use a metric
        for just one container (`ContainerResource`).
      zh-Hant: "`missing request for cpu in container log-shipper`：選到的每個 Pod 的每個容器都要有 request，不然就得用只看一個容器的指標（`ContainerResource`）。"
      zh-Hans: "`missing request for cpu in container log-shipper`：选到的每个 Pod 的每个容器都要有 request，不然就得用只看一个容器的指标（`ContainerResource`）。"
    - en: "Type: `kubectl set resources deployment shop -c log-shipper --requests=cpu=10m`"
      zh-Hant: 輸入：`kubectl set resources deployment shop -c log-shipper --requests=cpu=10m`
      zh-Hans: 输入：`kubectl set resources deployment shop -c log-shipper --requests=cpu=10m`
  - say:
      en: |
        One more thing. The team's pipeline still applies a manifest that says `replicas: 1`.
      zh-Hant: |
        還有一件事。他們的部署流程套用的 manifest 一直寫著 `replicas: 1`。
      zh-Hans: |
        还有一件事。他们的部署流程应用的清单一直写着 `replicas: 1`。
    predict:
      ask:
        en: Say the shop has four Pods. What happens at the next `kubectl apply`?
        zh-Hant: 假設商店有四個 Pod。下一次 `kubectl apply` 會怎樣？
        zh-Hans: 假设商店有四个 Pod。下一次 `kubectl apply` 会怎样？
      options:
      - {en: "Nothing, the autoscaler owns the number", zh-Hant: "沒事，數量歸自動擴縮管", zh-Hans: "没事，数量归自动扩缩容管"}
      - en: The shop drops to one Pod, then is scaled up again
        zh-Hant: 商店先掉到一個 Pod，再由自動擴縮慢慢加回來
        zh-Hans: 商店先掉到一个 Pod，再由自动扩缩容慢慢加回来
      - {en: "The apply is refused", zh-Hant: "apply 會被拒絕", zh-Hans: "apply 会被拒绝"}
      answer: 1
      because:
        en: >-
          The last writer wins, and apply writes what the file says. Remove `replicas` from the file, so that the field has one
          owner. (Careful: the first apply without it resets the field to its default, 1.)
        zh-Hant: 誰最後寫就算誰的，apply 會照檔案寫。把 `replicas` 從檔案裡拿掉：一個欄位，一個擁有者。（拿掉的那一次要小心：apply 會移除它以前寫的，而預設是 1。）
        zh-Hans: 谁最后写就算谁的，apply 会照文件写。把 `replicas` 从文件里拿掉：一个字段，一个所有者。（拿掉的那一次要小心：apply 会移除它以前写的，而默认是 1。）
  solutions:
  - name: request-for-all
    run:
    - wait 10s
    - >-
      kubectl patch deployment metrics-server -n kube-system --type=json -p
      '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
    - wait-goal 90s
    - kubectl set resources deployment shop -c log-shipper --requests=cpu=10m
    - wait-goal 120s
  - name: one-container
    run:
    - wait 10s
    - >-
      kubectl patch deployment metrics-server -n kube-system --type=json -p
      '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
    - wait-goal 90s
    - >-
      kubectl patch hpa shop --type=merge -p
      '{"spec":{"metrics":[{"type":"ContainerResource","containerResource":{"name":"cpu","container":"shop","target":{"type":"Utilization","averageUtilization":60}}}]}}'
    - wait-goal 120s
  wrong:
  - name: by-hand
    run:
    - wait 10s
    - >-
      kubectl patch deployment metrics-server -n kube-system --type=json -p
      '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
    - wait-goal 90s
    - kubectl scale deployment shop --replicas=4
    detect: >-
      get('Deployment', 'default', 'shop').spec.replicas >= 3 && events('default', 'SuccessfulRescale').size() == 0
    because:
      en: You scaled it by hand, but you won't be there when the load changes. The autoscaler still isn't working.
      zh-Hant: 這是你手動擴充的，但負載變化時你不一定在。自動擴縮仍然沒有作用。
      zh-Hans: 这是你手动扩容的，但负载变化时你不一定在。自动扩缩容仍然没有作用。
  - name: fire-the-shipper
    run:
    - wait 10s
    - >-
      kubectl patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
    - wait 20s
    detect: "!get('Deployment', 'default', 'shop').spec.template.spec.containers.exists(c, c.name == 'log-shipper')"
    because:
      en: That fixes the metric, but ends the audit trail. A 10m request is much cheaper.
      zh-Hant: 數字是出來了，稽核紀錄也到今天為止。要一個 10m 的 request 便宜得多。
      zh-Hans: 数字是出来了，审计记录也到今天为止。要一个 10m 的 request 便宜得多。
  debrief:
    en: |
      **No request, no utilization.** Utilization is a percentage of the request. One container without a request breaks the
      calculation, even a sidecar or a leftover Pod that matches the selector.

      **No metrics, no scaling.** Without metrics, an autoscaler keeps the current size. `kubectl describe hpa` shows
      `FailedGetResourceMetric`, with the error from the metrics API or the calculation.

      The formula is `ceil(Pods × usage ÷ target)`, every 15 seconds. Differences under 10% are ignored. Scaling up at most
      doubles the Pods or adds four. Scaling down uses the highest result of the last 5 minutes.

      Look again: cut off the traffic and time how long the shop takes to shrink. Then rewind and set
      `behavior.scaleDown.stabilizationWindowSeconds: 0`.
    zh-Hant: |
      **沒有 request 就沒有數字**。使用率是 request 的百分比。選到的 Pod 裡只要有一個容器沒寫 request，
      就什麼都算不出來：sidecar 是這樣，上週留下來的 Pod 也是這樣。

      **沒有指標就不會動**。拿不到答案時，自動擴縮會維持上一次的大小，
      往上往下都一樣。`kubectl describe hpa` 會說斷在哪一節：`FailedGetResourceMetric` 後面是 metrics API 或計算過程的錯誤訊息。

      算式是 `ceil(Pod 數 × 用量 ÷ 目標)`，每 15 秒算一次；差距在 10% 以內不動，往上一次最多加倍或多四個，
      往下則取最近 5 分鐘裡最高的答案。

      再看一次：切斷流量，數數看要幾分鐘商店才會縮小。再倒轉，把 `behavior.scaleDown.stabilizationWindowSeconds` 設成 0 試試。
    zh-Hans: |
      **没有 request 就没有数字**。使用率是 request 的百分比。选到的 Pod 里只要有一个容器没写 request，
      就什么都算不出来：sidecar 是这样，上周留下来的 Pod 也是这样。

      **没有指标就不会动**。拿不到答案时，自动扩缩容会维持上一次的大小，
      往上往下都一样。`kubectl describe hpa` 会说断在哪一节：`FailedGetResourceMetric` 后面是 metrics API 或计算过程的错误消息。

      公式是 `ceil(Pod 数 × 用量 ÷ 目标)`，每 15 秒算一次；差距在 10% 以内不动，往上一次最多加倍或多四个，
      往下则取最近 5 分钟里最高的答案。

      再看一次：切断流量，数数看要几分钟商店才会缩小。再倒回，把 `behavior.scaleDown.stabilizationWindowSeconds` 设成 0 试试。
