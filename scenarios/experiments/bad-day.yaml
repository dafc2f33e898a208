apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: bad-day
  labels: {order: "70", lesson: nothing-answers}
spec:
  title: {en: A bad day at the shop, zh-Hant: 商店倒楣的一天, zh-Hans: 商店倒霉的一天}
  summary:
    en: >-
      Six failures hit one shop in turn: a Pending Pod, SIGTERM, a Service, a volume, a quota and a master. Which do
      customers notice?
    zh-Hant: 一家商店接連遇上六種故障：Pending 的 Pod、SIGTERM、Service、磁碟區、配額和 master。顧客會察覺哪些？
    zh-Hans: 一家商店接连遇上六种故障：Pending 的 Pod、SIGTERM、Service、卷、配额和 master。顾客会察觉哪些？
  cluster: {controlPlanes: 3, nodes: 3}
  timeline:
  - at: 10s
    break: pending
    target: web
    for: 20s
    expect: {requestsLost: 0}
    say:
      en: >-
        A new version of web requests more CPU than any node has. Its Pod stays Pending until the change is rolled back
        20s later. The old Pods keep serving.
      zh-Hant: 新版的 web 請求的 CPU 比任何節點都多。它的 Pod 會停在 Pending，直到 20 秒後回滾。舊的 Pod 仍繼續服務。
      zh-Hans: 新版的 web 请求的 CPU 比任何节点都多。它的 Pod 会停在 Pending，直到 20 秒后回滚。旧的 Pod 仍继续服务。
  - at: 45s
    break: sigterm
    target: web
    expect: {secondsToRecover: 10}
    say:
      en: >-
        One of the two web Pods is deleted and gets SIGTERM. The Deployment replaces it within seconds. A few requests
        may fail if they reach the Pod after it stops listening.
      zh-Hant: 兩個 web Pod 中有一個被刪除，收到 SIGTERM。Deployment 幾秒內就會補上新的。少數請求若在它停止監聽後才到達，就會失敗。
      zh-Hans: 两个 web Pod 中有一个被删除，收到 SIGTERM。Deployment 几秒内就会补上新的。少数请求若在它停止监听后才到达，就会失败。
  - at: 1m
    break: no-endpoints
    target: web
    for: 10s
    expect: {requestsLost: ">= 90", secondsWithoutPod: 0}
    say:
      en: For 10s, a typo in the Service's selector makes it match no Pod. Both web Pods stay healthy.
      zh-Hant: 接下來 10 秒，Service 的選擇器打錯了字，選不到任何 Pod。兩個 web Pod 都仍然健康。
      zh-Hans: 接下来 10 秒，Service 的选择器打错了字，选不到任何 Pod。两个 web Pod 都仍然健康。
    predict:
      ask: {en: "Do customers notice?", zh-Hant: 顧客會察覺嗎？, zh-Hans: 顾客会察觉吗？}
      options:
      - {en: "No, the old Pods keep serving", zh-Hant: 不會，原本的 Pod 繼續服務, zh-Hans: 不会，原来的 Pod 继续服务}
      - {en: "Yes, their requests fail", zh-Hant: 會，請求都會失敗, zh-Hans: 会，请求都会失败}
      answer: Yes, their requests fail
      because:
        en: >-
          Unlike a rollout, a change to a Service has no old version to fall back on. It lost both endpoints, and
          requests failed until the selector was corrected.
        zh-Hant: 修改 Service 和滾動更新不同，沒有舊版本可以頂著。它失去了兩個端點，選擇器修正之前，請求都失敗了。
        zh-Hans: 修改 Service 和滚动更新不同，没有旧版本可以顶着。它失去了两个端点，选择器修正之前，请求都失败了。
  - at: 1m25s
    break: volume-full
    target: db
    for: 10s
    expect: {error: No space left on device, secondsWithoutPod: 0}
    say:
      en: A large file fills db's volume for 10s. db has no probes, and web does not use db.
      zh-Hant: 一個大檔案會佔滿 db 的磁碟區 10 秒。db 沒有任何探測，web 也不使用 db。
      zh-Hans: 一个大文件会占满 db 的卷 10 秒。db 没有任何探针，web 也不使用 db。
    predict:
      ask: {en: "What happens to the db Pod?", zh-Hant: db 的 Pod 會怎樣？, zh-Hans: db 的 Pod 会怎样？}
      options:
      - {en: It stays ready, zh-Hant: 仍是就緒, zh-Hans: 仍是就绪}
      - {en: It becomes unready, zh-Hant: 變成未就緒, zh-Hans: 变成未就绪}
      - {en: It is evicted, zh-Hant: 被驅逐, zh-Hans: 被驱逐}
      answer: It stays ready
      because:
        en: >-
          Writes to the volume failed, but Kubernetes does not act on a full PVC. The Pod stayed ready, and no request
          failed, so this is easy to miss.
        zh-Hant: 寫入磁碟區失敗了，但 Kubernetes 不會處理滿了的 PVC。Pod 仍是就緒，也沒有請求失敗，所以很容易被忽略。
        zh-Hans: 写入卷失败了，但 Kubernetes 不会处理满了的 PVC。Pod 仍是就绪，也没有请求失败，所以很容易被忽略。
  - at: 1m50s
    break: quota-full
    target: web
    for: 15s
    say:
      en: >-
        web is scaled to 6 replicas for 15s. The quota allows 6 Pods, and db is one of them, so the API server rejects
        the last web Pod. Watch web stop at 5 of 6.
      zh-Hant: web 將擴充到 6 個副本，持續 15 秒。配額允許 6 個 Pod，db 已佔了一個，所以 API server 會拒絕最後一個 web Pod。注意 web 會停在 5/6。
      zh-Hans: web 将扩容到 6 个副本，持续 15 秒。配额允许 6 个 Pod，db 已占了一个，所以 API server 会拒绝最后一个 web Pod。注意 web 会停在 5/6。
  - at: 2m20s
    break: master-down
    expect: {requestsLost: 0}
    say:
      en: >-
        Finally, one of the three masters loses power. The other two are still a majority, so they elect a new etcd
        leader and take over. No request fails.
      zh-Hant: 最後，三台 master 中有一台斷電。另外兩台仍是多數，會選出新的 etcd leader 並接手。沒有請求失敗。
      zh-Hans: 最后，三台 master 中有一台断电。另外两台仍是多数，会选出新的 etcd leader 并接手。没有请求失败。
  duration: 3m20s
  debrief:
    en: |
      - The selector typo caused most of the failed requests, although every Pod was healthy. Check a Service's endpoints too.
      - Spare replicas and masters kept the shop open when one Pod or one master was lost.
      - A Pending Pod, a full volume or a full quota can go unnoticed while requests succeed. Monitor them separately.
    zh-Hant: |
      - 大部分失敗的請求來自打錯的選擇器，儘管每個 Pod 都很健康。別忘了檢查 Service 的端點。
      - 少了一個 Pod 或一台 master 時，多出來的副本和 master 讓商店照常營業。
      - 只要請求還成功，Pending 的 Pod、滿了的磁碟區或配額就可能沒人發現。請另外監控它們。
    zh-Hans: |
      - 大部分失败的请求来自打错的选择器，尽管每个 Pod 都很健康。别忘了检查 Service 的端点。
      - 少了一个 Pod 或一台 master 时，多出来的副本和 master 让商店照常营业。
      - 只要请求还成功，Pending 的 Pod、满了的卷或配额就可能没人发现。请另外监控它们。
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec: {hard: {pods: "6"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "podlab/web:1", ports: [{containerPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - {name: db, image: "redis:8", volumeMounts: [{name: data, mountPath: /data}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
