apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: evicted
  labels: {track: scheduling, level: "3", order: "46"}
spec:
  title: {en: "Evicted", zh-Hant: "被驅逐", zh-Hans: "被驱逐"}
  summary:
    en: One Pod uses up its node's memory, but the small ones get evicted.
    zh-Hant: 一個 Pod 吃光節點的記憶體，被驅逐的卻是小的那些。
    zh-Hans: 一个 Pod 吃光节点的内存，被驱逐的却是小的那些。
  minutes: 15
  maps: [CKA/troubleshooting, CKAD/application-environment]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - name: node
      count: 2
      allocatable: {cpu: "2", memory: 1Gi, pods: "110", ephemeral-storage: 20Gi}
      kubelet: {evictionPressureTransitionPeriod: 1m}
  manifests:
  - apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata: {name: boss}
    value: 1000
    description: Reports for the management.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
          - name: db
            image: podlab/web:1
            env: [{name: MEMORY, value: 200Mi}]
            resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {cpu: 100m, memory: 256Mi}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          topologySpreadConstraints:
          - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: shop}}}
          containers:
          - name: shop
            image: podlab/web:1
            env: [{name: MEMORY, value: 100Mi}]
            resources: {requests: {memory: 128Mi}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: thumbs}
    spec:
      replicas: 2
      selector: {matchLabels: {app: thumbs}}
      template:
        metadata: {labels: {app: thumbs}}
        spec:
          topologySpreadConstraints:
          - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: thumbs}}}
          containers:
          - name: thumbs
            image: podlab/web:1
            env: [{name: MEMORY, value: 150Mi}]
  - {apiVersion: v1, kind: Namespace, metadata: {name: media}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: uploads, namespace: media}
    spec:
      selector: {matchLabels: {app: uploads}}
      template:
        metadata: {labels: {app: uploads}}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: uploads
            image: busybox:1.36
            command:
            - sh
            - -c
            - |
              n=0
              while true; do
                n=$((n+1))
                dd if=/dev/zero of=/scratch/part-$n bs=1M count=5 2>/dev/null
                echo "part $n stored, $(ls /scratch | wc -l) kept"
                if [ -n "$KEEP" ]; then rm -f /scratch/part-$((n-KEEP)); fi
                sleep 3
              done
            resources: {requests: {memory: 8Mi}}
            volumeMounts: [{name: scratch, mountPath: /scratch}]
          volumes:
          - {name: scratch, emptyDir: {sizeLimit: 50Mi}}
  timeline:
  - at: 2s
    apply:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: reports}
      spec:
        selector: {matchLabels: {app: reports}}
        template:
          metadata: {labels: {app: reports}}
          spec:
            priorityClassName: boss
            affinity:
              podAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm: {labelSelector: {matchLabels: {app: db}}, topologyKey: kubernetes.io/hostname}
            containers:
            - name: reports
              image: podlab/memory-hog:1
              env:
              - {name: TO, value: 600Mi}
              - {name: OVER, value: 40s}
              resources: {requests: {memory: 64Mi}}
  picture: {subject: [deployment/reports, deployment/thumbs]}
  steps:
  - say:
      en: |
        There are two nodes with 1 GiB each. `db` and `shop` request what they use. `thumbs` requests nothing. `reports` has just
        arrived, with a high priority and an affinity for `db`. It requests 64 MiB but will use 600.

            kubectl get pods -o wide
            kubectl get priorityclasses

        In about 30 seconds its node runs low on memory, and the kubelet has to evict a Pod. Watch:

            kubectl get events -w --field-selector reason=Evicted
      zh-Hant: |
        兩個節點，各 1 GiB。`db` 用多少就預留多少，`shop` 也是。`thumbs` 什麼都沒要求。剛剛來了 `reports`，帶著高優先權，
        只要求 64 MiB，之後會吃到 600。它對 `db` 有 affinity。

            kubectl get pods -o wide
            kubectl get priorityclasses

        大約半分鐘後，`reports` 所在的節點記憶體就不夠了，那裡的 kubelet 得驅逐一個 Pod。看著：

            kubectl get events -w --field-selector reason=Evicted
      zh-Hans: |
        两个节点，各 1 GiB。`db` 用多少就预留多少，`shop` 也是。`thumbs` 什么都没要求。刚刚来了 `reports`，带着高优先级，
        只要求 64 MiB，之后会吃到 600。它对 `db` 有 affinity。

            kubectl get pods -o wide
            kubectl get priorityclasses

        大约半分钟后，`reports` 所在的节点内存就不够了，那里的 kubelet 得驱逐一个 Pod。看着：

            kubectl get events -w --field-selector reason=Evicted
    picture: {veil: [namespace/media]}
    predict:
      ask:
        en: That node runs db, shop, thumbs and reports. Which is evicted first?
        zh-Hant: 那個節點上有 db、shop 和 thumbs 各一個，還有 reports。誰先被驅逐？
        zh-Hans: 那个节点上有 db、shop 和 thumbs 各一个，还有 reports。谁先被驱逐？
      options:
      - {en: "reports: it uses by far the most", zh-Hant: "reports：它用得最多", zh-Hans: "reports：它用得最多"}
      - en: "shop: it has the lowest priority and a request"
        zh-Hant: shop：優先權低，又有 request
        zh-Hans: shop：优先级低，又有 request
      - en: "thumbs: it is above its request, and its priority is lower"
        zh-Hant: thumbs：它用量超過 request，優先權又比較低
        zh-Hans: thumbs：它用量超过 request，优先级又比较低
      answer: 2
      because:
        en: >-
          The kubelet ranks Pods in three steps. First, is it over its request? Only `thumbs` (0 requested) and `reports` are.
          Next, which has the lower priority? `thumbs`. How far over it is only counts in a tie. So the small Pod is evicted, not
          the big one.
        zh-Hant: kubelet 依序問三個問題。用量超過 request 嗎？`thumbs`（request 是 0）和 `reports` 都超過，`db` 和 `shop` 沒有，暫時安全。誰的優先權低？`thumbs`。都一樣才比超過多少。所以被驅逐的是小的，不是大的。
        zh-Hans: kubelet 依次问三个问题。用量超过 request 吗？`thumbs`（request 是 0）和 `reports` 都超过，`db` 和 `shop` 没有，暂时安全。谁的优先级低？`thumbs`。都一样才比超过多少。所以被驱逐的是小的，不是大的。
    goal:
      title: {en: "a Pod has been evicted", zh-Hant: "有 Pod 被驅逐了", zh-Hans: "有 Pod 被驱逐了"}
      expr: events('default', 'Evicted').size() > 0
    hints:
    - {en: "Just wait. `esc +` speeds up time.", zh-Hant: "等就好；按 `esc +` 可以加快時間。", zh-Hans: "等就好；按 `esc +` 可以加快时间。"}
    - en: Look for an event with the reason *Evicted*.
      zh-Hant: 在 Pod 的事件裡看得到，原因寫著 *Evicted*。
      zh-Hans: 在 Pod 的事件里看得到，原因写着 *Evicted*。
    - {en: "Wait for one minute.", zh-Hant: "等一分鐘。", zh-Hans: "等一分钟。"}
  - say:
      en: |
        The kubelet's event says what ran low and why it chose this Pod:

            kubectl get events --field-selector reason=Evicted
            kubectl get pods

        An evicted Pod stays in the list, as `0/1`. STATUS only shows how its program exited (*Completed*). `describe` shows that
        the Pod *Failed*, and why. Its Deployment creates a new one, and the cycle repeats.

        **Your task:** keep every Pod ready for two minutes, with no evictions or OOM kills. `reports` must request its 600 MiB.
        Everything fits if the Pods request what they use. (After memory pressure, a node turns new Pods away for a minute. `esc +`
        speeds up time.)
      zh-Hant: |
        看看 kubelet 怎麼說那個被驅逐的 Pod：缺什麼、數字多少、為什麼是它：

            kubectl get events --field-selector reason=Evicted
            kubectl get pods

        被驅逐的 Pod 會留在清單裡當紀錄，寫著 `0/1`。STATUS 只說它的程式怎麼結束（*Completed*）；Pod 本身是 *Failed*，
        原因寫在它的 `describe` 裡。Deployment 會建立一個新的，然後又從頭來過。

        **任務**：連續兩分鐘大家都 ready，沒有 Pod 被驅逐、沒有 Pod 被殺掉，而且 `reports` 的 request 要有它使用的 600 MiB。
        只要每個 Pod 的 request 都符合用量，這個叢集放得下全部。（記憶體不夠過的節點，要再等一分鐘才收新的 Pod；
        按 `esc +` 可以加快時間。）
      zh-Hans: |
        看看 kubelet 怎么说那个被驱逐的 Pod：缺什么、数字多少、为什么是它：

            kubectl get events --field-selector reason=Evicted
            kubectl get pods

        被驱逐的 Pod 会留在列表里当记录，写着 `0/1`。STATUS 只说它的程序怎么结束（*Completed*）；Pod 本身是 *Failed*，
        原因写在它的 `describe` 里。Deployment 会创建一个新的，然后又从头来过。

        **任务**：连续两分钟大家都就绪，没有 Pod 被驱逐、没有 Pod 被杀掉，而且 `reports` 的 request 要有它使用的 600 MiB。
        只要每个 Pod 的 request 都符合用量，这个集群放得下全部。（内存不够过的节点，要再等一分钟才收新的 Pod；
        按 `esc +` 可以加快时间。）
    picture: {veil: [namespace/media]}
    goal:
      title:
        en: reports requests enough; two minutes without evictions
        zh-Hant: reports 的 request 足夠，兩分鐘沒有驅逐
        zh-Hans: reports 的 request 足够，两分钟没有驱逐
      parts:
      - expr: >-
          get('Deployment', 'default', 'reports').spec.template.spec.containers.exists(c, c.image == 'podlab/memory-hog:1' &&
            c.env.exists(e, e.name == 'TO' && e.value == '600Mi'))
        met: {en: reports needs 600 MiB, zh-Hant: reports 仍需要 600 MiB, zh-Hans: reports 仍需要 600 MiB}
        unmet:
          en: "`reports` was changed, so that it no longer uses its 600 MiB."
          zh-Hant: "`reports` 被改過，不再使用它的 600 MiB。"
          zh-Hans: "`reports` 被改过，不再使用它的 600 MiB。"
      - expr: pods('default', 'app=reports').exists(p, p.phase != 'Failed' && p.requests.memory >= milli('600Mi'))
        met: {en: it requests that, zh-Hant: 它的 request 夠了, zh-Hans: 它的 request 够了}
        unmet:
          en: No Pod of `reports` requests the 600 MiB that it uses.
          zh-Hant: "`reports` 沒有 Pod 的 request 達到它使用的 600 MiB。"
          zh-Hans: "`reports` 没有 Pod 的 request 达到它使用的 600 MiB。"
      - expr: pods('default', 'app=reports').exists(p, p.ready && p.restarts == 0 && p.requests.memory >= milli('600Mi'))
        met: {en: it is ready, zh-Hant: 它已就緒, zh-Hans: 它已就绪}
        unmet:
          en: The new Pod of `reports` is not ready, or has been killed before.
          zh-Hant: "`reports` 的新 Pod 還沒就緒，或是被殺掉過。"
          zh-Hans: "`reports` 的新 Pod 还没就绪，或是被杀掉过。"
      - expr: >-
          pods('default', 'app=db').exists(p, p.ready) &&
          pods('default', 'app=shop').filter(p, p.ready).size() >= 2 &&
          pods('default', 'app=thumbs').filter(p, p.ready).size() >= 2
        met: {en: the others are ready, zh-Hant: 其他的已就緒, zh-Hans: 其他的已就绪}
        unmet:
          en: "`db` needs one ready Pod, and `shop` and `thumbs` need two each."
          zh-Hant: "`db` 要有一個就緒的 Pod，`shop` 和 `thumbs` 各要兩個。"
          zh-Hans: "`db` 要有一个就绪的 Pod，`shop` 和 `thumbs` 各要两个。"
      - expr: pods('default').filter(p, p.phase != 'Failed').all(p, p.ready)
        met: {en: no Pod waits, zh-Hant: 沒有 Pod 在等待, zh-Hans: 没有 Pod 在等待}
        unmet:
          en: A Pod in the namespace `default` is not ready.
          zh-Hant: namespace `default` 裡有 Pod 還沒就緒。
          zh-Hans: 命名空间 `default` 里有 Pod 还没就绪。
      hold: 2m
    hints:
    - en: "A request does two things: the scheduler finds room for it, and the kubelet spares Pods that stay within it."
      zh-Hant: request 有兩個作用：排程器會去找位子，而沒超過 request 的 Pod，kubelet 不會先驅逐。
      zh-Hans: request 有两个作用：调度器会去找位置，而没超过 request 的 Pod，kubelet 不会先驱逐。
    - en: >-
        `reports` requests 64Mi but uses 600Mi, so the scheduler thought it fit next to `db`. `thumbs` requests nothing and uses
        150Mi. Fix both with `kubectl set resources`.
      zh-Hant: "`reports` 要求 64Mi，實際吃 600Mi，所以排程器以為 `db` 旁邊放得下。`thumbs` 什麼都沒要求，實際用 150Mi。`kubectl set resources` 兩個都能改。"
      zh-Hans: "`reports` 要求 64Mi，实际吃 600Mi，所以调度器以为 `db` 旁边放得下。`thumbs` 什么都没要求，实际用 150Mi。`kubectl set resources` 两个都能改。"
    - en: >-
        Type: `kubectl set resources deployment thumbs --requests=memory=160Mi`, then
        `kubectl set resources deployment reports --requests=memory=620Mi`
      zh-Hant: 輸入：`kubectl set resources deployment thumbs --requests=memory=160Mi`，再 `kubectl set resources deployment reports --requests=memory=620Mi`
      zh-Hans: 输入：`kubectl set resources deployment thumbs --requests=memory=160Mi`，再 `kubectl set resources deployment reports --requests=memory=620Mi`
  - say:
      en: |
        Memory is fine now. But Pods in the namespace `media` keep getting *Evicted*, although the node has gigabytes of disk
        left:

            kubectl get pods -n media
            kubectl get events -n media --field-selector reason=Evicted
            kubectl logs -n media deploy/uploads

        **Your task:** get `uploads` past its twentieth part, within its 50Mi. The program can delete old parts: the variable
        `KEEP` sets how many to keep.
      zh-Hant: |
        記憶體沒問題了。但 namespace `media` 裡還是一直有 Pod *Evicted*，節點的磁碟明明還有好幾 GB：

            kubectl get pods -n media
            kubectl get events -n media --field-selector reason=Evicted
            kubectl logs -n media deploy/uploads

        **任務**：讓 `uploads` 活過第二十份，而且不超過給它的 50Mi。它的程式會自己清理：變數 `KEEP` 說要留幾份。
      zh-Hans: |
        内存没问题了。但命名空间 `media` 里还是一直有 Pod *Evicted*，节点的磁盘明明还有好几 GB：

            kubectl get pods -n media
            kubectl get events -n media --field-selector reason=Evicted
            kubectl logs -n media deploy/uploads

        **任务**：让 `uploads` 活过第二十份，而且不超过给它的 50Mi。它的程序会自己清理：变量 `KEEP` 说要留几份。
    picture: {subject: [deployment/uploads -n media]}
    predict:
      ask:
        en: An emptyDir exceeds its `sizeLimit`, but the node has plenty of disk. What is evicted?
        zh-Hant: emptyDir 超過了 `sizeLimit`，但節點磁碟還很多。誰會走？
        zh-Hans: emptyDir 超过了 `sizeLimit`，但节点磁盘还很多。谁会走？
      options:
      - en: Nothing, as long as the node has room
        zh-Hant: 沒有人，節點還有空間就沒事
        zh-Hans: 没有人，节点还有空间就没事
      - {en: "Only that Pod", zh-Hant: "只有那個 Pod", zh-Hans: "只有那个 Pod"}
      - {en: "The Pod with the lowest priority on the node", zh-Hant: "節點上優先權最低的 Pod", zh-Hans: "节点上优先级最低的 Pod"}
      answer: 1
      because:
        en: >-
          A Pod that exceeds its own limit is evicted, however much the node has left. Ranking only applies when the whole node
          runs low. (The write itself succeeds. The kubelet only checks every ten seconds.)
        zh-Hant: limit 是 Pod 和 kubelet 之間的事：超過的就走，不管節點還剩多少。整個節點都不夠了，才會排順序。（寫入本身不會失敗；kubelet 每十秒看一次，所以會超過一陣子才被發現。）
        zh-Hans: limit 是 Pod 和 kubelet 之间的事：超过的就走，不管节点还剩多少。整个节点都不够了，才会排顺序。（写入本身不会失败；kubelet 每十秒看一次，所以会超过一阵子才被发现。）
    goal:
      title:
        en: uploads stores its twentieth part within 50Mi
        zh-Hant: uploads 存到第二十份，沒超過 50Mi
        zh-Hans: uploads 存到第二十份，没超过 50Mi
      parts:
      - expr: pods('media', 'app=uploads').exists(p, p.ready && !p.deleting)
        met: {en: uploads is ready, zh-Hant: uploads 已就緒, zh-Hans: uploads 已就绪}
        unmet:
          en: "`uploads` has no ready Pod."
          zh-Hant: "`uploads` 沒有就緒的 Pod。"
          zh-Hans: "`uploads` 没有就绪的 Pod。"
      - expr: >-
          pods('media', 'app=uploads').filter(p, p.ready && !p.deleting).all(p, p.spec.volumes.exists(v,
            v.name == 'scratch' && has(v.emptyDir) && has(v.emptyDir.sizeLimit) &&
            amount(v.emptyDir.sizeLimit) <= amount('50Mi')))
        met: {en: at most 50Mi, zh-Hant: 上限不超過 50Mi, zh-Hans: 上限不超过 50Mi}
        unmet:
          en: The volume `scratch` is no longer an emptyDir of at most 50Mi.
          zh-Hant: "`scratch` 不再是上限 50Mi 以內的 emptyDir。"
          zh-Hans: "`scratch` 不再是上限 50Mi 以内的 emptyDir。"
      - expr: >-
          pods('media', 'app=uploads').filter(p, p.ready && !p.deleting).all(p,
            p.spec.containers[0].command.exists(word, word.contains('of=/scratch/')))
        met: {en: it writes to /scratch, zh-Hant: 它寫入 /scratch, zh-Hans: 它写入 /scratch}
        unmet:
          en: The program no longer stores its parts in `/scratch`.
          zh-Hant: 程式不再把資料存進 `/scratch`。
          zh-Hans: 程序不再把数据存进 `/scratch`。
      - expr: pods('media', 'app=uploads').exists(p, p.ready && !p.deleting && logs('media', p.name).contains('part 20 stored'))
        unmet:
          en: The present Pod has not stored its twentieth part. That takes a minute without an eviction.
          zh-Hant: 目前的 Pod 還沒存到第二十份。這需要一分鐘不被驅逐。
          zh-Hans: 目前的 Pod 还没存到第二十份。这需要一分钟不被驱逐。
    hints:
    - en: Each part is 5 MiB and the limit is 50 MiB. How many fit?
      zh-Hant: 一份 5 MiB，總共 50 MiB。同時最多能留幾份？
      zh-Hans: 一份 5 MiB，总共 50 MiB。同时最多能留几份？
    - en: Use `kubectl set env` to set the Deployment's `KEEP` to well under ten.
      zh-Hant: 用 `kubectl set env` 把 Deployment 的變數 `KEEP` 設成小於十的數。
      zh-Hans: 用 `kubectl set env` 把 Deployment 的变量 `KEEP` 设成小于十的数。
    - en: "Type: `kubectl set env deployment/uploads -n media KEEP=5`, then wait a minute."
      zh-Hant: 輸入：`kubectl set env deployment/uploads -n media KEEP=5`，然後等一分鐘。
      zh-Hans: 输入：`kubectl set env deployment/uploads -n media KEEP=5`，然后等一分钟。
  solutions:
  - name: say-what-you-need
    run:
    - wait-goal 120s
    - kubectl set resources deployment thumbs --requests=memory=160Mi
    - kubectl set resources deployment reports --requests=memory=620Mi
    - wait-goal 6m
    - kubectl set env deployment/uploads -n media KEEP=5
    - wait-goal 3m
  - name: only-reports
    run:
    - wait-goal 120s
    - kubectl set env deployment/uploads -n media KEEP=3
    - kubectl set resources deployment reports --requests=memory=620Mi
    - wait-goal 6m
  wrong:
  - name: more-important
    run:
    - wait-goal 120s
    - >-
      kubectl patch deployment thumbs -p '{"spec":{"template":{"spec":{"priorityClassName":"boss"}}}}'
    detect: >-
      has(get('Deployment', 'default', 'thumbs').spec.template.spec.priorityClassName)
    because:
      en: Now they have the same priority, and one is still evicted. Priority decides *which* Pod goes. It doesn't add memory.
      zh-Hant: 現在大家一樣重要，還是有人得走。優先權決定*誰*被驅逐，變不出記憶體。
      zh-Hans: 现在大家一样重要，还是有人得走。优先级决定*谁*被驱逐，变不出内存。
  - name: a-lid-on-it
    run:
    - wait-goal 120s
    - kubectl set resources deployment reports --limits=memory=300Mi
    - wait 60s
    detect: >-
      get('Deployment', 'default', 'reports').spec.template.spec.containers.exists(c, has(c.resources.limits) && has(c.resources.limits.memory)) &&
      exits('default', 'app=reports').exists(e, e.reason == 'OOMKilled')
    because:
      en: The limit protects the other Pods, but `reports` keeps getting killed. It really needs 600 MiB, so request that.
      zh-Hant: limit 保護了鄰居，卻讓 `reports` 每次要做事就被殺掉。它真的需要 600 MiB，請寫進 request。
      zh-Hans: limit 保护了邻居，却让 `reports` 每次要做事就被杀掉。它真的需要 600 MiB，请写进 request。
  - name: a-bigger-box
    run:
    - wait-goal 120s
    - >-
      kubectl patch deployment uploads -n media -p
      '{"spec":{"template":{"spec":{"volumes":[{"name":"scratch","emptyDir":{"sizeLimit":"5Gi"}}]}}}}'
    - wait 30s
    detect: >-
      !get('Deployment', 'media', 'uploads').spec.template.spec.volumes.exists(v,
        has(v.emptyDir) && has(v.emptyDir.sizeLimit) && v.emptyDir.sizeLimit == '50Mi')
    because:
      en: A program that never cleans up will fill any volume. In the end it fills the node's disk, which affects every Pod there.
      zh-Hant: 從不清理的程式，再大的 volume 也會塞滿，只是晚一點；最後塞滿的是節點的磁碟，連累節點上所有 Pod。
      zh-Hans: 从不清理的程序，再大的卷也会塞满，只是晚一点；最后塞满的是节点的磁盘，连累节点上所有 Pod。
  debrief:
    en: |
      **Requests protect a Pod.** Under *node pressure*, the kubelet first evicts Pods that exceed their requests: lowest priority
      first, then furthest over. Usually that means *BestEffort*, then *Burstable* over its request, and last *Guaranteed* and
      other Pods within their requests. (It uses the numbers, not the QoS class.)

      Don't confuse these two. **Evicted** is the kubelet's decision, at `memory.available<100Mi`. The Pod is *Failed* and its
      Deployment replaces it. **OOMKilled** (137) is the kernel's. Either a container hit its limit, or the node filled up between
      the kubelet's 10-second checks. The kernel then picks by `oom_score`, and any Pod can be hit.

      Disk works the same way: `low on resource: ephemeral-storage`, `nodefs.available<10%`. Pods are ranked by their logs,
      emptyDirs and container files. Exceeding an emptyDir's `sizeLimit` evicts only that Pod. The taint
      `node.kubernetes.io/memory-pressure` or `disk-pressure` keeps new Pods away until five minutes after the pressure ends
      (`evictionPressureTransitionPeriod`, one minute here).

      In practice: set requests close to real usage (a VerticalPodAutoscaler can suggest them), set memory limits equal to
      requests, leave room for the node with `--system-reserved`, and alert on `kube_pod_status_reason{reason="Evicted"}`.

      Look again: rewind to the first eviction and ask **why** (`esc w`) on the evicted Pod. Then fill a disk (`esc x`) and check the
      node's conditions (select the node with `esc` and the arrow keys, then press `d`).
    zh-Hant: |
      **request 會保護 Pod**。*節點壓力*之下，kubelet 依序問：誰用得比要求的多？其中誰的優先權低？再來，誰超過最多？
      用 QoS 等級來說：*BestEffort* 最先，
      再來是超過 request 的 *Burstable*；*Guaranteed* 和沒超過 request 的排在最後。（它其實不看等級，只看數字。）

      兩件看起來很像的事：**Evicted** 是 kubelet 選的，
      發生在 `memory.available<100Mi`；Pod 變成 *Failed*，Deployment 會在別處再做一個。**OOMKilled**（137）是核心殺的：
      容器超過自己的 limit，或是節點滿得比 kubelet 查看（每 10 秒）還快。這時核心照 `oom_score` 挑選，挑到誰都有可能。

      磁碟也是一樣：`low on resource: ephemeral-storage`、`nodefs.available<10%`，比的是日誌、emptyDir、容器自己的檔案各佔多少。
      超過 emptyDir `sizeLimit` 的 Pod 會單獨被驅逐。
      有壓力的節點會帶上 taint：`node.kubernetes.io/memory-pressure` 或 `disk-pressure`，不讓新的 Pod 進來；
      不缺了以後，taint 還會留五分鐘（`evictionPressureTransitionPeriod`，這一課設成一分鐘）。

      實務上：request 要接近實際用量（VerticalPodAutoscaler 可以告訴你），記憶體的 limit = request，
      用 `--system-reserved` 留一點給節點自己，並且對 `kube_pod_status_reason{reason="Evicted"}` 設告警。

      再看一次：倒轉到第一次驅逐之前，在被驅逐的 Pod 上問**為什麼**（`esc w`）。再把一個磁碟塞滿（`esc x`），
      看看節點的 conditions（按 `esc` 後用方向鍵選取節點，再按 `d`）。
    zh-Hans: |
      **request 会保护 Pod**。*节点压力*之下，kubelet 依次问：谁用得比要求的多？其中谁的优先级低？其次，谁超过最多？
      用 QoS 等级来说：*BestEffort* 最先，
      其次是超过 request 的 *Burstable*；*Guaranteed* 和没超过 request 的排在最后。（它其实不看等级，只看数字。）

      两件看起来很像的事：**Evicted** 是 kubelet 选的，
      发生在 `memory.available<100Mi`；Pod 变成 *Failed*，Deployment 会在别处再做一个。**OOMKilled**（137）是内核杀的：
      容器超过自己的 limit，或是节点满得比 kubelet 查看（每 10 秒）还快。这时内核照 `oom_score` 挑选，挑到谁都有可能。

      磁盘也是一样：`low on resource: ephemeral-storage`、`nodefs.available<10%`，比的是日志、emptyDir、容器自己的文件各占多少。
      超过 emptyDir `sizeLimit` 的 Pod 会单独被驱逐。
      有压力的节点会带上污点：`node.kubernetes.io/memory-pressure` 或 `disk-pressure`，不让新的 Pod 进来；不缺了以后，
      污点还会留五分钟（`evictionPressureTransitionPeriod`，这一课设成一分钟）。

      实践中：request 要接近实际用量（VerticalPodAutoscaler 可以告诉你），内存的 limit = request，
      用 `--system-reserved` 留一点给节点自己，并且对 `kube_pod_status_reason{reason="Evicted"}` 设告警。

      再看一次：倒回到第一次驱逐之前，在被驱逐的 Pod 上问**为什么**（`esc w`）。再把一个磁盘塞满（`esc x`），
      看看节点的 conditions（按 `esc` 后用方向键选中节点，再按 `d`）。
