apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: oom
  labels: {track: scheduling, level: "2", order: "42"}
spec:
  title: {en: "Exit code 137", zh-Hant: "Exit code 137", zh-Hans: "退出码 137"}
  summary:
    en: A worker dies every half minute and logs no error. What is killing it?
    zh-Hant: 一個 worker 每半分鐘死一次，log 裡一個字也沒留。是誰殺了它？
    zh-Hans: 一个 worker 每半分钟死一次，日志里一个字也没留。是谁杀了它？
  minutes: 8
  maps: [CKAD/environment-configuration, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec:
      selector: {matchLabels: {app: worker}}
      template:
        metadata: {labels: {app: worker}}
        spec:
          containers:
          - name: worker
            image: podlab/memory-hog:1
            env:
            - {name: TO, value: 200Mi}
            - {name: OVER, value: 20s}
            resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
  steps:
  - say:
      en: |
        `worker` starts, runs for a while and dies. Its log just stops:

            kubectl get pods -w
            kubectl logs -l app=worker
            kubectl describe pod -l app=worker

        Find *Last State* in the output. It has a reason and an exit code.
      zh-Hant: |
        `worker` 啟動，工作一陣子，然後就沒了。log 斷在半路：

            kubectl get pods -w
            kubectl logs -l app=worker
            kubectl describe pod -l app=worker

        看 describe 裡的 *Last State*：有原因，也有 exit code。
      zh-Hans: |
        `worker` 启动，工作一阵子，然后就没了。日志断在半路：

            kubectl get pods -w
            kubectl logs -l app=worker
            kubectl describe pod -l app=worker

        看 describe 里的 *Last State*：有原因，也有退出码。
    predict:
      ask:
        en: "137 is 128 + 9: signal 9, SIGKILL. What sent it?"
        zh-Hant: 137 是 128 + 9，也就是 9 號訊號 SIGKILL。誰送的？
        zh-Hans: 137 是 128 + 9，也就是 9 号信号 SIGKILL。谁送的？
      options:
      - {en: "The kubelet, because a probe failed", zh-Hant: "kubelet，因為 probe 失敗", zh-Hans: "kubelet，因为探针失败"}
      - en: The kernel, because the container went over its memory limit
        zh-Hant: 節點的 kernel，因為容器要的記憶體超過 limit
        zh-Hans: 节点的内核，因为容器要的内存超过 limit
      - {en: "The scheduler, because the node was full", zh-Hant: "排程器，因為節點滿了", zh-Hans: "调度器，因为节点满了"}
      answer: 1
      because:
        en: >-
          The kernel enforces memory limits through cgroups. It kills the process without warning, and Kubernetes reports
          `OOMKilled` afterwards. Always check that reason: an expired grace period also ends in 137.
        zh-Hant: 記憶體 limit 透過 cgroup 強制執行。一超過，kernel 不警告就殺，Kubernetes 事後讀到的原因是 `OOMKilled`。光看 137 分不出來：寬限期用完也是 137。
        zh-Hans: 内存 limit 通过 cgroup 强制执行。一超过，内核不警告就杀，Kubernetes 事后读到的原因是 `OOMKilled`。光看 137 分不出来：宽限期用完也是 137。
  - say:
      en: |
        Its owner says: *it needs 200Mi at its peak, and no more*.

            kubectl get deployment worker -o yaml

        **Your task:** keep `worker` running for 45 seconds without a restart. Request what it needs at its peak. Keep a memory
        limit of at most 512Mi, so that a leak would kill the worker and not its neighbours.
      zh-Hant: |
        負責人說：*尖峰要 200Mi，不會更多*。

            kubectl get deployment worker -o yaml

        **任務**：讓 `worker` 活 45 秒不重啟，而且仍然有記憶體 limit，最多 512Mi，這樣要是記憶體洩漏，死的是它自己而不是鄰居。
        尖峰要用的量，也要寫進 request。
      zh-Hans: |
        负责人说：*峰值要 200Mi，不会更多*。

            kubectl get deployment worker -o yaml

        **任务**：让 `worker` 活 45 秒不重启，而且仍然有内存 limit，最多 512Mi，这样要是内存泄漏，死的是它自己而不是邻居。
        峰值要用的量，也要写进 request。
    goal:
      title:
        en: worker runs for 45 s, with a request and a limit
        zh-Hant: worker 跑滿 45 秒，有 request 也有 limit
        zh-Hans: worker 跑满 45 秒，有 request 也有 limit
      parts:
      - expr: pods('default', 'app=worker').size() > 0
        met: {en: worker has a Pod, zh-Hant: worker 有 Pod, zh-Hans: worker 有 Pod}
        unmet:
          en: "`worker` has no Pod."
          zh-Hant: "`worker` 沒有 Pod。"
          zh-Hans: "`worker` 没有 Pod。"
      - expr: >-
          pods('default', 'app=worker').exists(p, !p.deleting &&
          amount(p.spec.containers[0].resources.limits.memory) <= amount('512Mi'))
        met: {en: limit at most 512Mi, zh-Hant: limit 不超過 512Mi, zh-Hans: limit 不超过 512Mi}
        unmet:
          en: "`worker` needs a memory limit of at most 512Mi."
          zh-Hant: "`worker` 需要一個最多 512Mi 的記憶體 limit。"
          zh-Hans: "`worker` 需要一个最多 512Mi 的内存 limit。"
      - expr: >-
          pods('default', 'app=worker').exists(p, !p.deleting &&
          amount(p.spec.containers[0].resources.limits.memory) <= amount('512Mi') &&
          amount(p.spec.containers[0].resources.requests.memory) >= amount('200Mi'))
        met: {en: it requests its peak, zh-Hant: request 足夠高峰使用, zh-Hans: request 足够峰值使用}
        unmet:
          en: "`worker` requests less memory than the 200Mi it needs at its peak."
          zh-Hant: "`worker` 的記憶體 request 少於尖峰要用的 200Mi。"
          zh-Hans: "`worker` 的内存 request 少于峰值要用的 200Mi。"
      - expr: >-
          pods('default', 'app=worker').exists(p, p.ready && p.restarts == 0 && now() - p.created > 45 &&
          amount(p.spec.containers[0].resources.limits.memory) <= amount('512Mi') &&
          amount(p.spec.containers[0].resources.requests.memory) >= amount('200Mi'))
        unmet:
          en: The new Pod hasn't run for 45 seconds without a restart.
          zh-Hant: 新的 Pod 還沒有不重啟地跑滿 45 秒。
          zh-Hans: 新的 Pod 还没有不重启地跑满 45 秒。
    hints:
    - en: Compare its peak memory use with its limit.
      zh-Hant: 比較兩個數字：它會長到多大，limit 是多少。
      zh-Hans: 比较两个数字：它会长到多大，limit 是多少。
    - en: "`kubectl set resources` sets limits and requests. A limit a little above the peak leaves room for the unexpected."
      zh-Hant: "`kubectl set resources` 可以設 limit 和 request。limit 比尖峰高一點，替意外留點空間。"
      zh-Hans: "`kubectl set resources` 可以设 limit 和 request。limit 比峰值高一点，替意外留点空间。"
    - en: "Type: `kubectl set resources deployment worker --limits=memory=256Mi --requests=memory=200Mi`, then `esc +` to speed up time."
      zh-Hant: 輸入：`kubectl set resources deployment worker --limits=memory=256Mi --requests=memory=200Mi`，再按 `esc +` 可以加快時間。
      zh-Hans: 输入：`kubectl set resources deployment worker --limits=memory=256Mi --requests=memory=200Mi`，再按 `esc +` 可以加快时间。
  solutions:
  - name: raise-both
    run:
    - wait 5s
    - kubectl set resources deployment worker --limits=memory=256Mi --requests=memory=200Mi
    - wait 60s
  - name: guaranteed
    run:
    - wait 5s
    - kubectl set resources deployment worker --limits=cpu=100m,memory=300Mi --requests=cpu=100m,memory=300Mi
    - wait 60s
  wrong:
  - name: no-limit
    run:
    - wait 5s
    - >-
      kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
    - wait 10s
    detect: "!has(get('Deployment', 'default', 'worker').spec.template.spec.containers[0].resources.limits)"
    because:
      en: It runs now. But a leak could use up the node's memory, and then the kernel might kill another Pod.
      zh-Hant: 它是活下來了，但記憶體洩漏也不再受限，直到節點用光記憶體，kernel 隨便挑一個，可能就是鄰居。
      zh-Hans: 它是活下来了，但内存泄漏也不再受限，直到节点用光内存，内核随便挑一个，可能就是邻居。
  - name: restart-it
    run:
    - wait 5s
    - kubectl rollout restart deployment worker
    - wait 40s
    detect: >-
      get('Deployment', 'default', 'worker').spec.template.metadata.annotations.exists(k, k == 'kubectl.kubernetes.io/restartedAt') &&
      exits('default', 'app=worker').filter(e, e.reason == 'OOMKilled').size() >= 2
    because:
      en: The new Pod needs just as much and hits the same limit.
      zh-Hant: 同樣的需求，半分鐘後又會超過同一個 limit。
      zh-Hans: 同样的需求，半分钟后又会超过同一个 limit。
  debrief:
    en: |
      **A request is a reservation. A limit is a hard cap.** The scheduler uses requests, and the kernel enforces limits. At its
      CPU limit, a container is throttled. At its memory limit, it is killed.

      Together they set the QoS class. CPU and memory requests equal to limits give *Guaranteed*, anything less gives *Burstable*,
      and none at all gives *BestEffort*. When a node runs out of memory, Pods are killed in reverse order.

      Look again: on the Pod, `esc d` shows *Last State*, and **why** (`esc w`) traces the restart to the kill. Rewind and try a limit of
      199Mi. How long does it last?
    zh-Hant: |
      **request 是預留，limit 是上限**。排程器只看 request，kernel 執行 limit：CPU 超過 limit 會變慢，記憶體超過 limit 會被殺。

      兩者合起來決定 QoS：CPU 和記憶體的 request 都等於 limit 是 *Guaranteed*，少一點就是 *Burstable*，什麼都沒寫是 *BestEffort*。
      節點缺記憶體時，死的順序正好相反。

      再看一次：在 Pod 上按 `esc d` 看 *Last State*，問**為什麼**（`esc w`）會從重啟一路追到行程被殺掉。倒轉，把 limit 設成 199Mi：
      它能活多久？
    zh-Hans: |
      **request 是预留，limit 是上限**。调度器只看 request，内核执行 limit：CPU 超过 limit 会变慢，内存超过 limit 会被杀。

      两者合起来决定 QoS：CPU 和内存的 request 都等于 limit 是 *Guaranteed*，少一点就是 *Burstable*，什么都没写是 *BestEffort*。
      节点缺内存时，死的顺序正好相反。

      再看一次：在 Pod 上按 `esc d` 看 *Last State*，问**为什么**（`esc w`）会从重启一路追到进程被杀掉。倒回，把 limit 设成 199Mi：
      它能活多久？
