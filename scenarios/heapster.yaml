apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: heapster
  labels: {track: operations, level: "2", order: "96"}
spec:
  title:
    en: "The watcher that ate the node"
    zh-Hant: "吃光節點記憶體的監控"
    zh-Hans: "吃光节点内存的监控"
  summary:
    en: "Heapster caches metrics for the whole cluster in memory. First its neighbours are evicted, then it is OOM-killed."
    zh-Hant: "Heapster 把整個叢集的指標快取在記憶體。先是旁邊的 Pod 被驅逐，接著它自己被 OOM kill。"
    zh-Hans: "Heapster 把整个集群的指标缓存在内存。先是旁边的 Pod 被驱逐，接着它自己被 OOM kill。"
  minutes: 12
  maps: [CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - name: node
      count: 1
      allocatable: {cpu: "2", memory: 600Mi, pods: "110", ephemeral-storage: 50Gi}
      kubelet: {evictionPressureTransitionPeriod: 10s}
    - name: monitor
      count: 1
      labels: {dedicated: monitoring}
      taints: ["dedicated=monitoring:NoSchedule"]
  manifests:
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
          - {name: shop, image: "podlab/web:1", env: [{name: MEMORY, value: 100Mi}], resources: {requests: {memory: 110Mi}}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: heapster}
    spec:
      replicas: 0
      strategy: {type: Recreate}
      selector: {matchLabels: {app: heapster}}
      template:
        metadata: {labels: {app: heapster}}
        spec:
          priorityClassName: system-cluster-critical
          terminationGracePeriodSeconds: 1
          containers:
          - name: heapster
            image: k8s.gcr.io/heapster-amd64:v1.5.4
            command: [/heapster, "--source=kubernetes:https://kubernetes.default", --metric_resolution=5s, --cache_duration=$(CACHE)]
            env:
            - {name: CACHE, value: 10m}
            - {name: PODLAB_SAMPLE_WEIGHT, value: "1000"}
  files:
    dedicated.yaml: |
      spec:
        template:
          spec:
            nodeSelector: {dedicated: monitoring}
            tolerations: [{key: dedicated, value: monitoring, effect: NoSchedule}]
            containers:
            - name: heapster
              resources: {requests: {memory: 6Gi}, limits: {memory: 6Gi}}
  settle: 15s
  picture: {show: [meters]}
  steps:
  - say:
      en: |
        In early Kubernetes, **Heapster** collected the cAdvisor metrics of every kubelet and cached them in memory. Here it is a critical add-on with no memory limit, and each container stands for a thousand.

        **Your task:** start it, then watch the bar *really used* of node-1 in the picture for a minute. `esc :usage` shows the memory of each Pod. `esc +` speeds up time.

            kubectl scale deployment heapster --replicas=1
      zh-Hant: |
        早期的 Kubernetes 用 **Heapster** 收集每個 kubelet 的 cAdvisor 指標，並快取在記憶體。這裡它是關鍵元件，沒有記憶體上限；每個容器代表一千個。

        **任務：**啟動它，再觀察圖上 node-1 的「實際用量」一分鐘。`esc :usage` 會顯示每個 Pod 的記憶體。`esc +` 可以加速。

            kubectl scale deployment heapster --replicas=1
      zh-Hans: |
        早期的 Kubernetes 用 **Heapster** 收集每个 kubelet 的 cAdvisor 指标，并缓存在内存。这里它是关键组件，没有内存上限；每个容器代表一千个。

        **任务：**启动它，再观察图上 node-1 的“实际用量”一分钟。`esc :usage` 会显示每个 Pod 的内存。`esc +` 可以加速。

            kubectl scale deployment heapster --replicas=1
    predict:
      ask:
        en: "When the node runs short of memory, which Pod does the kubelet evict?"
        zh-Hant: "節點記憶體不足時，kubelet 會驅逐哪個 Pod？"
        zh-Hans: "节点内存不足时，kubelet 会驱逐哪个 Pod？"
      options:
      - en: "Heapster, which uses the most"
        zh-Hant: "用得最多的 Heapster"
        zh-Hans: "用得最多的 Heapster"
      - en: "A shop Pod"
        zh-Hant: "shop 的 Pod"
        zh-Hans: "shop 的 Pod"
      answer: 1
      because:
        en: "The kubelet never evicts a critical Pod, so it evicts the others, even though they are within their requests."
        zh-Hant: "kubelet 不會驅逐關鍵 Pod，所以只能驅逐其他的，即使它們沒有超過 request。"
        zh-Hans: "kubelet 不会驱逐关键 Pod，所以只能驱逐其他的，即使它们没有超过 request。"
    goal:
      title:
        en: "Memory runs out"
        zh-Hant: "記憶體用完了"
        zh-Hans: "内存用完了"
      parts:
      - expr: events('default', 'Evicted').size() > 0 || exits('default', 'app=heapster').exists(e, e.reason == 'OOMKilled')
        unmet:
          en: Nothing has run out of memory yet. Heapster has to run for about a minute.
          zh-Hant: 記憶體還沒有用完。Heapster 要執行大約一分鐘。
          zh-Hans: 内存还没有用完。Heapster 要运行大约一分钟。
    hints:
    - en: "The Deployment has no replicas yet."
      zh-Hant: "這個 Deployment 還沒有副本。"
      zh-Hans: "这个 Deployment 还没有副本。"
    - en: "Start it without changing anything else, and wait."
      zh-Hant: "直接啟動它，其他都不要改，然後等待。"
      zh-Hans: "直接启动它，其他都不要改，然后等待。"
    - en: |
        Run:

            kubectl scale deployment heapster --replicas=1
      zh-Hant: |
        請輸入：

            kubectl scale deployment heapster --replicas=1
      zh-Hans: |
        请输入：

            kubectl scale deployment heapster --replicas=1
  - say:
      en: |
        The monitoring has caused an outage of its own:

            kubectl events --types=Warning

        **Your task:** protect the shop first. Limit Heapster to **150Mi** of memory, and watch what happens to it.
      zh-Hant: |
        監控自己造成了故障：

            kubectl events --types=Warning

        **任務：**先保護商店。把 Heapster 的記憶體限制在 **150Mi**，再看看它會怎樣。
      zh-Hans: |
        监控自己造成了故障：

            kubectl events --types=Warning

        **任务：**先保护商店。把 Heapster 的内存限制在 **150Mi**，再看看它会怎样。
    goal:
      title:
        en: "Heapster is limited, and the shop stays up"
        zh-Hant: "Heapster 有上限，商店保持正常"
        zh-Hans: "Heapster 有上限，商店保持正常"
      parts:
      - expr: pods('default', 'app=heapster').exists(p, p.spec.containers[0].image.contains('heapster'))
        met: {en: Heapster has a Pod, zh-Hant: Heapster 有 Pod, zh-Hans: Heapster 有 Pod}
        unmet:
          en: No Pod runs Heapster.
          zh-Hant: 沒有 Pod 在執行 Heapster。
          zh-Hans: 没有 Pod 在运行 Heapster。
      - expr: pods('default', 'app=heapster').exists(p, amount(p.spec.containers[0].resources.limits.memory) <= amount('150Mi'))
        met: {en: its memory is limited, zh-Hant: 記憶體有上限, zh-Hans: 内存有上限}
        unmet:
          en: Heapster's Pod has no memory limit of 150Mi or less.
          zh-Hant: Heapster 的 Pod 沒有 150Mi 以下的記憶體上限。
          zh-Hans: Heapster 的 Pod 没有 150Mi 以下的内存上限。
      - expr: pods('default', 'app=shop').filter(p, p.ready).size() >= 2
        met: {en: the shop is ready, zh-Hant: 商店已就緒, zh-Hans: 商店已就绪}
        unmet:
          en: The shop does not have its two ready Pods.
          zh-Hant: 商店就緒的 Pod 不到兩個。
          zh-Hans: 商店就绪的 Pod 不到两个。
      hold: 25s
    hints:
    - en: "A limit makes the kernel kill the container before the node is in danger."
      zh-Hant: "有了 limit，核心會在節點出問題之前先終止容器。"
      zh-Hans: "有了 limit，内核会在节点出问题之前先终止容器。"
    - en: "`kubectl set resources` takes `--limits=memory=…`."
      zh-Hant: "`kubectl set resources` 可以加 `--limits=memory=…`。"
      zh-Hans: "`kubectl set resources` 可以加 `--limits=memory=…`。"
    - en: |
        Run:

            kubectl set resources deployment heapster --requests=memory=150Mi --limits=memory=150Mi
      zh-Hant: |
        請輸入：

            kubectl set resources deployment heapster --requests=memory=150Mi --limits=memory=150Mi
      zh-Hans: |
        请输入：

            kubectl set resources deployment heapster --requests=memory=150Mi --limits=memory=150Mi
  - say:
      en: |
        The shop is safe, but Heapster is now **OOMKilled** over and over. It needs *containers × samples kept*, about 4Gi here.

        The advice in 2015 was to keep no history in memory, and to run Heapster standalone, away from the workloads. Its variable `CACHE` is the duration for which samples are kept, now `10m`; the patch `dedicated.yaml` moves it to its own machine.

        **Your task:** keep Heapster running, either way. It keeps a memory limit.
      zh-Hant: |
        商店沒事了，Heapster 卻一再被 **OOMKilled**。它需要的記憶體是*容器數 × 保留的樣本數*，這裡大約 4Gi。

        2015 年的建議是不在記憶體裡保留歷史資料，並讓 Heapster 離開工作負載獨立執行。變數 `CACHE` 是樣本保留的時間長度，目前是 `10m`；`dedicated.yaml` 這個 patch 會把它移到專用機器。

        **任務：**任選一種方法，讓 Heapster 持續執行。記憶體上限仍要保留。
      zh-Hans: |
        商店没事了，Heapster 却一再被 **OOMKilled**。它需要的内存是*容器数 × 保留的样本数*，这里大约 4Gi。

        2015 年的建议是不在内存里保留历史数据，并让 Heapster 离开工作负载独立运行。变量 `CACHE` 是样本保留的时间长度，目前是 `10m`；`dedicated.yaml` 这个 patch 会把它移到专用机器。

        **任务：**任选一种方法，让 Heapster 持续运行。内存上限仍要保留。
    goal:
      title:
        en: "Heapster and the shop run for 90 seconds"
        zh-Hant: "Heapster 和商店連續執行 90 秒"
        zh-Hans: "Heapster 和商店连续运行 90 秒"
      parts:
      - expr: pods('default', 'app=heapster').exists(p, p.spec.containers[0].image.contains('heapster'))
        met: {en: Heapster has a Pod, zh-Hant: Heapster 有 Pod, zh-Hans: Heapster 有 Pod}
        unmet:
          en: No Pod runs Heapster.
          zh-Hant: 沒有 Pod 在執行 Heapster。
          zh-Hans: 没有 Pod 在运行 Heapster。
      - expr: pods('default', 'app=heapster').exists(p, has(p.spec.containers[0].resources.limits.memory))
        met: {en: its memory is limited, zh-Hant: 記憶體有上限, zh-Hans: 内存有上限}
        unmet:
          en: Heapster has no memory limit any more.
          zh-Hant: Heapster 沒有記憶體上限了。
          zh-Hans: Heapster 没有内存上限了。
      - expr: pods('default', 'app=heapster').exists(p, p.ready && p.restarts == 0)
        met: {en: ready without a restart, zh-Hant: 就緒且未曾重啟, zh-Hans: 就绪且未曾重启}
        unmet:
          en: Heapster is not ready, or has been killed since its Pod was created.
          zh-Hant: Heapster 沒有就緒，或是在 Pod 建立之後被終止過。
          zh-Hans: Heapster 没有就绪，或是在 Pod 创建之后被终止过。
      - expr: pods('default', 'app=shop').filter(p, p.ready).size() >= 2
        met: {en: the shop is ready, zh-Hant: 商店已就緒, zh-Hans: 商店已就绪}
        unmet:
          en: The shop does not have its two ready Pods.
          zh-Hant: 商店就緒的 Pod 不到兩個。
          zh-Hans: 商店就绪的 Pod 不到两个。
      hold: 90s
    hints:
    - en: "Either it keeps less, or it gets a machine with enough memory."
      zh-Hant: "要麼少保留一些，要麼給它記憶體夠大的機器。"
      zh-Hans: "要么少保留一些，要么给它内存够大的机器。"
    - en: "Use `kubectl set env` with a duration of 0, or `kubectl patch` with `--patch-file`."
      zh-Hant: "用 `kubectl set env` 把時間設為 0，或用 `kubectl patch` 加上 `--patch-file`。"
      zh-Hans: "用 `kubectl set env` 把时间设为 0，或用 `kubectl patch` 加上 `--patch-file`。"
    - en: |
        Run:

            kubectl set env deployment/heapster CACHE=0
      zh-Hant: |
        請輸入：

            kubectl set env deployment/heapster CACHE=0
      zh-Hans: |
        请输入：

            kubectl set env deployment/heapster CACHE=0
  solutions:
  - name: cache-off
    run:
    - answer 2
    - kubectl scale deployment heapster --replicas=1
    - wait-goal 3m
    - kubectl set resources deployment heapster --requests=memory=150Mi --limits=memory=150Mi
    - wait-goal 2m
    - kubectl set env deployment/heapster CACHE=0
    - wait-goal 2m
  - name: own-machine
    run:
    - answer 2
    - kubectl scale deployment heapster --replicas=1
    - wait-goal 3m
    - kubectl set resources deployment heapster --requests=memory=150Mi --limits=memory=150Mi
    - wait-goal 2m
    - kubectl patch deployment heapster --patch-file=dedicated.yaml
    - wait-goal 2m
  wrong:
  - name: more-replicas
    run: [answer 2, kubectl scale deployment heapster --replicas=2, wait 2s]
    detect: get('Deployment', 'default', 'heapster').spec.replicas > 1
    because:
      en: "Replicas do not share the work. Each one caches the whole cluster, so two need twice the memory."
      zh-Hant: "副本不會分攤工作。每個都快取整個叢集，兩個就要兩倍的記憶體。"
      zh-Hans: "副本不会分摊工作。每个都缓存整个集群，两个就要两倍的内存。"
  - name: a-little-more-memory
    run:
    - answer 2
    - kubectl set resources deployment heapster --limits=memory=250Mi
    - kubectl scale deployment heapster --replicas=1
    - wait 50s
    detect: >-
      pods('default', 'app=heapster').exists(p, p.restarts > 0 && amount(p.spec.containers[0].resources.limits.memory) > amount('150Mi'))
    because:
      en: "A higher limit only delays the kill. The full cache is larger than this whole node."
      zh-Hant: "調高 limit 只是晚一點被終止。完整的快取比這整個節點的記憶體還大。"
      zh-Hans: "调高 limit 只是晚一点被终止。完整的缓存比这整个节点的内存还大。"
  - name: off-is-no-duration
    run:
    - answer 2
    - kubectl set env deployment/heapster CACHE=off
    - wait 1s
    detect: >-
      get('Deployment', 'default', 'heapster').spec.template.spec.containers[0].env.exists(e, e.name == 'CACHE' &&
      (!has(e.value) || (e.value != '0' && !['s', 'm', 'h'].exists(unit, e.value.endsWith(unit)))))
    because:
      en: "`CACHE` becomes the flag `--cache_duration`, which takes a duration such as `30s`, not a word or a bare number. To keep nothing, use `0s`."
      zh-Hant: "`CACHE` 會成為 `--cache_duration` 的值，必須是像 `30s` 這樣的時間長度，不能是單字或沒有單位的數字。不想保留任何樣本，就用 `0s`。"
      zh-Hans: "`CACHE` 会成为 `--cache_duration` 的值，必须是像 `30s` 这样的时间长度，不能是单词或没有单位的数字。不想保留任何样本，就用 `0s`。"
  debrief:
    en: |
      Monitoring is a workload too, and it grows with the cluster. Give it limits, and size it for the cluster you will have.

      Heapster was retired with Kubernetes 1.13. Both of your options live on in its successors:

      | job | today |
      |---|---|
      | measure containers | cAdvisor, in the kubelet |
      | current values, no history | metrics-server |
      | history, on disk | Prometheus, often on its own nodes |

      Without its cache, Heapster relied on a backend such as InfluxDB for history. A truly standalone Heapster ran outside Kubernetes; the dedicated node here gives the same isolation of memory.
    zh-Hant: |
      監控也是工作負載，而且會隨叢集變大。替它設定上限，並按未來的叢集規模來規劃。

      Heapster 在 Kubernetes 1.13 退役。這兩種做法都留在它的後繼者身上：

      | 工作 | 現在 |
      |---|---|
      | 測量容器 | kubelet 裡的 cAdvisor |
      | 目前的數值，不留歷史 | metrics-server |
      | 持久保存歷史 | Prometheus，常用專用節點 |

      關掉快取後，Heapster 靠 InfluxDB 這類後端保存歷史。真正的 standalone 是在 Kubernetes 之外執行；這裡的專用節點同樣能隔離記憶體。
    zh-Hans: |
      监控也是工作负载，而且会随集群变大。替它设置上限，并按未来的集群规模来规划。

      Heapster 在 Kubernetes 1.13 退役。这两种做法都留在它的后继者身上：

      | 工作 | 现在 |
      |---|---|
      | 测量容器 | kubelet 里的 cAdvisor |
      | 目前的数值，不留历史 | metrics-server |
      | 持久保存历史 | Prometheus，常用专用节点 |

      关掉缓存后，Heapster 靠 InfluxDB 这类后端保存历史。真正的 standalone 是在 Kubernetes 之外运行；这里的专用节点同样能隔离内存。
