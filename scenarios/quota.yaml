apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: quota
  labels: {track: scheduling, level: "2", order: "45"}
spec:
  title: {en: "The Deployment with no Pods", zh-Hant: "沒有 Pod 的 Deployment", zh-Hans: "没有 Pod 的 Deployment"}
  summary:
    en: The Deployment was accepted, but it has no Pods, not even Pending ones.
    zh-Hant: Deployment 被接受了，卻連一個 Pending 的 Pod 都沒有。
    zh-Hans: Deployment 被接受了，却连一个 Pending 的 Pod 都没有。
  minutes: 6
  maps: [CKAD/environment-configuration, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: team}
  - apiVersion: v1
    kind: ResourceQuota
    metadata: {name: team-quota, namespace: team}
    spec: {hard: {requests.cpu: "1", requests.memory: 1Gi, pods: "10"}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: batch, namespace: team}
    spec:
      replicas: 2
      selector: {matchLabels: {app: batch}}
      template:
        metadata: {labels: {app: batch}}
        spec:
          containers:
          - name: batch
            image: podlab/idle:1
            resources: {requests: {cpu: 400m, memory: 64Mi}}
  timeline:
  - at: 2s
    apply:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: team}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: podlab/web:1
              resources: {requests: {cpu: 400m, memory: 64Mi}}
  picture: {subject: [deployment/web -n team], show: []}
  steps:
  - say:
      en: |
        Your team just deployed `web`: *deployment.apps/web created*, no error. But nothing answers.

            kubectl get deployments,pods -n team

        `web` shows **0/2**. Its Pods aren't Pending or crashing. They don't exist.
      zh-Hant: |
        你們團隊的 `web` 剛剛上線：*deployment.apps/web created*，沒有錯誤。但沒有回應。

            kubectl get deployments,pods -n team

        `web` 是 **0/2**，而且一個 Pod 也沒有：不是 Pending，也不是 crash，就是沒有。
      zh-Hans: |
        你们团队的 `web` 刚刚上线：*deployment.apps/web created*，没有错误。但没有响应。

            kubectl get deployments,pods -n team

        `web` 是 **0/2**，而且一个 Pod 也没有：不是 Pending，也不是崩溃，就是没有。
    predict:
      ask:
        en: Who knows why there are no Pods?
        zh-Hant: 為什麼沒有 Pod，誰知道原因？
        zh-Hans: 为什么没有 Pod，谁知道原因？
      options:
      - {en: "The scheduler: it found no node", zh-Hant: "排程器，它找不到節點", zh-Hans: "调度器，它找不到节点"}
      - en: "The ReplicaSet: it wasn't allowed to create them"
        zh-Hant: ReplicaSet，它建立 Pod 的請求被拒絕了
        zh-Hans: ReplicaSet，它创建 Pod 的请求被拒绝了
      - {en: "The kubelet: it couldn't start them", zh-Hant: "kubelet，它啟動不了 Pod", zh-Hans: "kubelet，它启动不了 Pod"}
      answer: 1
      because:
        en: >-
          A Deployment creates a ReplicaSet, which asks the API server to create Pods. If it refuses, the scheduler and kubelet
          never see a Pod.
        zh-Hant: Deployment 產生 ReplicaSet，由 ReplicaSet 向 API server 要 Pod。在那裡被拒絕，就沒有 Pod 可以讓其他人看到。
        zh-Hans: Deployment 产生 ReplicaSet，由 ReplicaSet 向 API server 要 Pod。在那里被拒绝，就没有 Pod 可以让其他人看到。
  - say:
      en: |
        Look at the ReplicaSet:

            kubectl describe replicaset -n team -l app=web

        Its events quote the API server: *exceeded quota*, with the requested, used and maximum amounts. Here is the quota itself:

            kubectl describe quota team-quota -n team

        **Your task:** run two `web` Pods next to the two `batch` Pods, and keep the CPU quota. You can raise it, as an
        administrator, or request less.
      zh-Hant: |
        看看 ReplicaSet：

            kubectl describe replicaset -n team -l app=web

        它的事件引用了 API server 的話：*exceeded quota*，後面是要了多少、已經用了多少、上限多少。配額在這裡：

            kubectl describe quota team-quota -n team

        **任務**：`web` 有兩個 Pod 在跑，`batch` 的兩個照常，而且 CPU 配額還在。你可以用管理員身分提高配額，也可以少要一點。
      zh-Hans: |
        看看 ReplicaSet：

            kubectl describe replicaset -n team -l app=web

        它的事件引用了 API server 的话：*exceeded quota*，后面是要了多少、已经用了多少、上限多少。配额在这里：

            kubectl describe quota team-quota -n team

        **任务**：`web` 有两个 Pod 在跑，`batch` 的两个照常，而且 CPU 配额还在。你可以用管理员身份提高配额，也可以少要一点。
    goal:
      title:
        en: two Pods of web, two of batch, and a quota
        zh-Hant: web 兩個、batch 兩個，配額還在
        zh-Hans: web 两个、batch 两个，配额还在
      parts:
      - expr: resourcequotas('team').exists(q, 'requests.cpu' in q.hard && q.used['requests.cpu'] > 0)
        met: {en: a quota limits CPU, zh-Hant: 有配額限制 CPU, zh-Hans: 有配额限制 CPU}
        unmet:
          en: No quota limits the `requests.cpu` of the team's Pods.
          zh-Hant: 沒有配額在限制團隊 Pod 的 `requests.cpu`。
          zh-Hans: 没有配额在限制团队 Pod 的 `requests.cpu`。
      - expr: get('Deployment', 'team', 'web').replicas == 2 && get('Deployment', 'team', 'batch').replicas == 2
        met: {en: each wants two, zh-Hant: 各要求兩個, zh-Hans: 各要求两个}
        unmet:
          en: "`web` and `batch` must each have two replicas."
          zh-Hant: "`web` 和 `batch` 都必須是兩個副本。"
          zh-Hans: "`web` 和 `batch` 都必须是两个副本。"
      - expr: get('Deployment', 'team', 'web').readyReplicas == 2
        met: {en: web is ready, zh-Hant: web 已就緒, zh-Hans: web 已就绪}
        unmet:
          en: "`web` does not have two ready Pods."
          zh-Hant: "`web` 還沒有兩個就緒的 Pod。"
          zh-Hans: "`web` 还没有两个就绪的 Pod。"
      - expr: get('Deployment', 'team', 'batch').readyReplicas == 2
        met: {en: batch is ready, zh-Hant: batch 已就緒, zh-Hans: batch 已就绪}
        unmet:
          en: "`batch` does not have two ready Pods."
          zh-Hant: "`batch` 還沒有兩個就緒的 Pod。"
          zh-Hans: "`batch` 还没有两个就绪的 Pod。"
      hold: 2s
    hints:
    - en: Add up the requests of `batch` and of two `web` Pods. Which line of the quota do they exceed?
      zh-Hant: 算一算：`batch` 預留的，加上 `web` 兩個 Pod 要的。配額的哪一行滿了？
      zh-Hans: 算一算：`batch` 预留的，加上 `web` 两个 Pod 要的。配额的哪一行满了？
    - when: events('team', 'FailedCreate').size() > 0
      say:
        en: >-
          Only 200m of `requests.cpu` is left, and a `web` Pod requests 400m. `kubectl set resources` lowers the request;
          `kubectl patch quota` raises the quota.
        zh-Hant: "`requests.cpu` 只剩 200m，而 `web` 的一個 Pod 要 400m。`kubectl set resources` 讓它少要一點；`kubectl patch quota` 可以改上限。"
        zh-Hans: "`requests.cpu` 只剩 200m，而 `web` 的一个 Pod 要 400m。`kubectl set resources` 让它少要一点；`kubectl patch quota` 可以改上限。"
      otherwise:
        en: Wait a few seconds until the ReplicaSet has tried, then describe it.
        zh-Hant: 等幾秒讓 ReplicaSet 試過，再 describe 它。
        zh-Hans: 等几秒让 ReplicaSet 试过，再 describe 它。
    - when: quota('team', 'team-quota').hard['requests.cpu'] >= 1600
      say:
        en: >-
          The quota is high enough now. The ReplicaSet will retry, but its delay keeps growing. Speed up time with `esc +`, or run
          `kubectl rollout restart deployment web -n team`.
        zh-Hant: 配額已經夠了。ReplicaSet 會自己再試，只是間隔越來越長；按 `esc +` 可以加快時間，或是 `kubectl rollout restart deployment web -n team`。
        zh-Hans: 配额已经够了。ReplicaSet 会自己再试，只是间隔越来越长；按 `esc +` 可以加快时间，或是 `kubectl rollout restart deployment web -n team`。
      otherwise:
        en: "Type: `kubectl set resources deployment web -n team --requests=cpu=100m`"
        zh-Hant: 輸入：`kubectl set resources deployment web -n team --requests=cpu=100m`
        zh-Hans: 输入：`kubectl set resources deployment web -n team --requests=cpu=100m`
  solutions:
  - name: ask-for-less
    run:
    - wait 5s
    - kubectl set resources deployment web -n team --requests=cpu=100m
  - name: raise-the-quota
    run:
    - wait 5s
    - kubectl patch resourcequota team-quota -n team --type=merge -p '{"spec":{"hard":{"requests.cpu":"2"}}}'
  wrong:
  - name: delete-the-quota
    run:
    - wait 5s
    - kubectl delete resourcequota team-quota -n team
    detect: "!list('ResourceQuota', 'team').exists(q, 'requests.cpu' in q.hard)"
    because:
      en: The Pods will start, but now one team's mistake can use up the whole cluster. Raise the quota instead of removing it.
      zh-Hant: Pod 是會來，但團隊之間的隔離沒了，下一個失誤就會拖垮整個叢集。上限可以調高，不要拆掉。
      zh-Hans: Pod 是会来，但团队之间的隔离没了，下一个失误就会拖垮整个集群。上限可以调高，不要拆掉。
  - name: scale-up
    run:
    - wait 5s
    - kubectl scale deployment web -n team --replicas=5
    detect: get('Deployment', 'team', 'web').replicas > 2
    because:
      en: The replica count isn't the problem. Every Pod is rejected for the same reason.
      zh-Hant: 問題從來不在數量。每個 Pod 都會因為同一個原因被拒絕。
      zh-Hans: 问题从来不在数量。每个 Pod 都会因为同一个原因被拒绝。
  debrief:
    en: |
      **Check the last object that exists** in the chain Deployment → ReplicaSet → Pod. Its events give the reason. The API server
      checks quotas when an object is *created*, before the scheduler sees it.

      A ReplicaSet retries with growing delays, so a raised quota may take a while to have an effect.

      Look again: rewind to before your repair. The picture shows the refused Pods and who fills the quota, and the **Messages**
      view (`esc tab`) shows the ReplicaSet's event `FailedCreate` with *exceeded quota*. Then try the other solution.
    zh-Hant: |
      **去問失敗的那個控制器**。Deployment → ReplicaSet → Pod：原因就在最後一個存在的環節上。
      配額是在物件*建立*時由 API server 檢查的，那時排程器還沒看到它。

      被拒絕的 ReplicaSet 會自己再試，間隔越來越長。所以提高配額之後，可能要等一下才看得到效果。

      再看一次：倒轉到修好之前。圖上看得到被拒絕的 Pod，以及是誰占滿了配額；**訊息**畫面（`esc tab`）會顯示 ReplicaSet 的事件 `FailedCreate`，寫著 *exceeded quota*。再試試另一個解法。
    zh-Hans: |
      **去问失败的那个控制器**。Deployment → ReplicaSet → Pod：原因就在最后一个存在的环节上。
      配额是在对象*创建*时由 API server 检查的，那时调度器还没看到它。

      被拒绝的 ReplicaSet 会自己再试，间隔越来越长。所以提高配额之后，可能要等一下才看得到效果。

      再看一次：倒回到修好之前。图上看得到被拒绝的 Pod，以及是谁占满了配额；**消息**视图（`esc tab`）会显示 ReplicaSet 的事件 `FailedCreate`，写着 *exceeded quota*。再试试另一个解法。
