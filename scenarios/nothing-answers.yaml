apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: nothing-answers
  labels: {track: services, level: "1", order: "32"}
spec:
  title: {en: "Nothing answers", zh-Hant: "沒有回應", zh-Hans: "没有响应"}
  summary:
    en: The Service exists and the Pods are running, but every request is refused. Follow one, hop by hop.
    zh-Hant: Service 在，Pod 也在跑，請求卻全部被拒絕。跟著其中一個請求，一站一站走。
    zh-Hans: Service 在，Pod 也在跑，请求却全部被拒绝。跟着其中一个请求，一站一站走。
  minutes: 12
  maps: [CKA/troubleshooting, CKA/services-networking, CKAD/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: store}}
      template:
        metadata: {labels: {app: store}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: shop
            image: podlab/web:1
            env: [{name: BIND, value: 127.0.0.1}]
            ports: [{containerPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 80}]
  - apiVersion: v1
    kind: Pod
    metadata: {name: tools}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: shell, image: "busybox:1.36", command: [sleep, infinity]}
  load:
  - {name: visitors, target: "http://shop", rate: 10, timeout: 2s}
  steps:
  - say:
      en: |
        `shop` moved here over the weekend. Its Pods are running and its Service exists, but every request fails. Try it:

            kubectl exec tools -- nslookup shop.default.svc.cluster.local
            kubectl exec tools -- wget -qO- http://shop

        A request takes **four hops**: the DNS *name*, the *Service* address, an *endpoint*, and the listening *process*. Find
        where it stops and you know what to fix. Press `esc T` to trace a request.
      zh-Hant: |
        `shop` 週末剛搬過來。Pod 在跑，Service 也有，訪客卻一個都進不去。自己問問看：

            kubectl exec tools -- nslookup shop.default.svc.cluster.local
            kubectl exec tools -- wget -qO- http://shop

        一個請求要過**四站**：*名稱*、*Service* 的位址、其中一個 *endpoint*、在監聽的*行程*。知道它停在哪一站，就知道要修什麼。
        按 `esc T` 看一個請求怎麼走。
      zh-Hans: |
        `shop` 周末刚搬过来。Pod 在跑，Service 也有，访客却一个都进不去。自己问问看：

            kubectl exec tools -- nslookup shop.default.svc.cluster.local
            kubectl exec tools -- wget -qO- http://shop

        一个请求要过**四站**：*名称*、*Service* 的地址、其中一个 *endpoint*、在监听的*进程*。知道它停在哪一站，就知道要修什么。
        按 `esc T` 看一个请求怎么走。
    picture: {puzzle: true}
    predict:
      ask:
        en: The name resolves. What does that prove?
        zh-Hant: 名稱查得到位址。這證明了什麼？
        zh-Hans: 名称查得到地址。这证明了什么？
      options:
      - {en: "Only that the Service exists", zh-Hant: "Service 存在，如此而已", zh-Hans: "Service 存在，如此而已"}
      - {en: "That a Pod is behind it", zh-Hant: "後面有 Pod", zh-Hans: "后面有 Pod"}
      - {en: "That a process is listening", zh-Hant: "有行程在監聽", zh-Hans: "有进程在监听"}
      answer: 0
      because:
        en: >-
          A normal Service gets its address when it is created, with or without Pods behind it. A name that resolves only proves
          the first hop.
        zh-Hant: 一般的 Service 一建好就有位址，後面有沒有 Pod 都一樣。名稱查得到，只代表第一站沒問題。
        zh-Hans: 一般的 Service 一建好就有地址，后面有没有 Pod 都一样。名称查得到，只代表第一站没问题。
  - say:
      en: |
        An immediate `refused` is a reply, so the network works. A Service refuses like this when its **selector** matches no
        Pods:

            kubectl describe service shop
            kubectl get pods --show-labels

        **Your task:** make the Service select the two Pods of the Deployment `shop`. (The picture shows what the Service
        picks, and the label of the Pods.)
      zh-Hant: |
        馬上 `refused`：這也是一種回應，可見網路是通的。**selector** 誰也找不到的 Service 就是這樣拒絕的：

            kubectl describe service shop
            kubectl get pods --show-labels

        **任務**：讓 Service 找到 Deployment `shop` 的兩個 Pod。（圖中有 Service 要找的標籤，也有 Pod 帶的標籤。）
      zh-Hans: |
        马上 `refused`：这也是一种响应，可见网络是通的。**选择器** 谁也找不到的 Service 就是这样拒绝的：

            kubectl describe service shop
            kubectl get pods --show-labels

        **任务**：让 Service 找到 Deployment `shop` 的两个 Pod。（图中有 Service 要找的标签，也有 Pod 带的标签。）
    goal:
      title: {en: "the Service has two endpoints", zh-Hant: "Service 有兩個 endpoint", zh-Hans: "Service 有两个 endpoint"}
      parts:
      - expr: list('EndpointSlice', 'default', 'kubernetes.io/service-name=shop').exists(s, s.endpoints.size() > 0)
        met: {en: shop has endpoints, zh-Hant: shop 有 endpoint, zh-Hans: shop 有 endpoint}
        unmet:
          en: The Service `shop` has no endpoints.
          zh-Hant: Service `shop` 沒有 endpoint。
          zh-Hans: Service `shop` 没有 endpoint。
      - expr: >-
          list('EndpointSlice', 'default', 'kubernetes.io/service-name=shop').exists(s, s.endpoints.size() >= 2 &&
          s.endpoints.all(e, pods('default').exists(p, p.name == e.targetRef.name && p.name.startsWith('shop-') &&
          has(p.metadata.ownerReferences))))
        unmet:
          en: The Service doesn't select the two Pods of the Deployment `shop`, and only those.
          zh-Hant: Service 選到的不是 Deployment `shop` 的那兩個 Pod。
          zh-Hans: Service 选到的不是 Deployment `shop` 的那两个 Pod。
    hints:
    - en: Compare the Service's selector with the Pods' labels.
      zh-Hant: 一個字一個字比：Service 的 selector，和 Pod 的標籤。
      zh-Hans: 一个字一个字比：Service 的选择器，和 Pod 的标签。
    - en: >-
        The Service selects `app=shop`, but the Pods have `app=store`. You can change a Service's selector, though not a
        Deployment's.
      zh-Hant: Service 找的是 `app=shop`，Pod 帶的是 `app=store`。Deployment 的 selector 改不了，Service 的可以。
      zh-Hans: Service 找的是 `app=shop`，Pod 带的是 `app=store`。Deployment 的选择器改不了，Service 的可以。
    - en: "Type: `kubectl set selector service shop app=store`"
      zh-Hant: 輸入：`kubectl set selector service shop app=store`
      zh-Hans: 输入：`kubectl set selector service shop app=store`
  - say:
      en: |
        Two endpoints, and still `refused`. This time the **Pod** is refusing. Compare the port of the endpoints with the port the
        program listens on:

            kubectl get endpointslices
            kubectl exec deploy/shop -- wget -qO- http://127.0.0.1:8080

        **Your task:** make the Service forward its port 80 to the port that `shop` listens on.
      zh-Hant: |
        有兩個 endpoint 了，還是 `refused`。這次拒絕的是 **Pod**。看看 endpoint 用的埠，再看看程式在哪個埠監聽：

            kubectl get endpointslices
            kubectl exec deploy/shop -- wget -qO- http://127.0.0.1:8080

        **任務**：讓 Service 的 80 埠通到 `shop` 在監聽的那個埠。
      zh-Hans: |
        有两个 endpoint 了，还是 `refused`。这次拒绝的是 **Pod**。看看 endpoint 用的端口，再看看程序在哪个端口监听：

            kubectl get endpointslices
            kubectl exec deploy/shop -- wget -qO- http://127.0.0.1:8080

        **任务**：让 Service 的 80 端口通到 `shop` 在监听的那个端口。
    goal:
      title: {en: "the endpoints use port 8080", zh-Hant: "endpoint 通到 8080 埠", zh-Hans: "endpoint 通到 8080 端口"}
      parts:
      - expr: get('Service', 'default', 'shop').spec.ports.exists(p, p.port == 80)
        met: {en: shop has port 80, zh-Hant: shop 有 80 埠, zh-Hans: shop 有 80 端口}
        unmet:
          en: The Service `shop` has to keep port 80, which the clients call.
          zh-Hant: Service `shop` 必須保留用戶端連的 80 埠。
          zh-Hans: Service `shop` 必须保留客户端连的 80 端口。
      - expr: >-
          list('EndpointSlice', 'default', 'kubernetes.io/service-name=shop').exists(s, s.endpoints.size() > 0 &&
          s.ports.exists(p, p.port == 8080))
        unmet:
          en: The Service has no endpoints with port 8080.
          zh-Hant: Service 沒有用 8080 埠的 endpoint。
          zh-Hans: Service 没有用 8080 端口的 endpoint。
    hints:
    - en: A Service has two ports. Clients call `port`, and the Pods listen on `targetPort`.
      zh-Hant: Service 有兩個埠：用戶端連的 `port`，和 Pod 在監聽的 `targetPort`。
      zh-Hans: Service 有两个端口：客户端连的 `port`，和 Pod 在监听的 `targetPort`。
    - en: "`KUBE_EDITOR=nano kubectl edit service shop`: `port` stays 80, `targetPort` becomes 8080."
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit service shop`：`port` 留著 80，`targetPort` 改成 8080。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit service shop`：`port` 留着 80，`targetPort` 改成 8080。"
    - en: >-
        Type: `kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`
      zh-Hant: 輸入：`kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`
      zh-Hans: 输入：`kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`
  - say:
      en: |
        The labels and ports are right, and it's still `refused`. Yet the same request just worked inside the Pod! Try both:

            kubectl exec deploy/shop -- wget -qO- http://127.0.0.1:8080
            kubectl exec tools -- wget -qO- http://shop

        One hop is left. Which **address** does the program listen on? Check its variables:

            kubectl set env deployment/shop --list

        **Your task:** make the Pods of `shop` answer the requests.
      zh-Hant: |
        標籤對了，埠對了，又是 `refused`。可是一分鐘前在 Pod 裡面送同樣的請求，明明有回應！兩邊都問問看：

            kubectl exec deploy/shop -- wget -qO- http://127.0.0.1:8080
            kubectl exec tools -- wget -qO- http://shop

        只剩一站：程式是在哪個**位址**上監聽？它的環境變數會說：

            kubectl set env deployment/shop --list

        **任務**：讓 `shop` 的 Pod 回應訪客的請求。
      zh-Hans: |
        标签对了，端口对了，又是 `refused`。可是一分钟前在 Pod 里面送同样的请求，明明有响应！两边都问问看：

            kubectl exec deploy/shop -- wget -qO- http://127.0.0.1:8080
            kubectl exec tools -- wget -qO- http://shop

        只剩一站：程序是在哪个**地址**上监听？它的环境变量会说：

            kubectl set env deployment/shop --list

        **任务**：让 `shop` 的 Pod 响应访客的请求。
    picture: {puzzle: true}
    goal:
      title: {en: "no request is lost for ten seconds", zh-Hant: "連續十秒沒有掉請求", zh-Hans: "连续十秒没有丢请求"}
      parts:
      - expr: >-
          list('EndpointSlice', 'default', 'kubernetes.io/service-name=shop').exists(s, s.endpoints.size() >= 2 &&
          s.endpoints.all(e, pods('default').exists(p, p.name == e.targetRef.name && p.name.startsWith('shop-') &&
          has(p.metadata.ownerReferences))))
        met: {en: the Pods are selected, zh-Hant: 選到了 Pod, zh-Hans: 选到了 Pod}
        unmet:
          en: The Service doesn't select the two Pods of the Deployment `shop`, and only those.
          zh-Hant: Service 選到的不是 Deployment `shop` 的那兩個 Pod。
          zh-Hans: Service 选到的不是 Deployment `shop` 的那两个 Pod。
      - expr: load('visitors').totalSince(5) >= 40 && load('visitors').lostSince(5) == 0
        met: {en: visitors are served, zh-Hant: visitors 的請求成功, zh-Hans: visitors 的请求成功}
        unmet:
          en: Requests failed in the last five seconds.
          zh-Hant: 最近五秒內有請求失敗。
          zh-Hans: 最近五秒内有请求失败。
      hold: 10s
    hints:
    - en: "`127.0.0.1` can only be reached from inside the Pod."
      zh-Hant: "`127.0.0.1` 只有從 Pod 裡面才連得到。"
      zh-Hans: "`127.0.0.1` 只有从 Pod 里面才连得到。"
    - en: The program listens on the address in `BIND`. Without it, it listens on all addresses.
      zh-Hant: 程式在環境變數 `BIND` 說的地方監聽；沒有它，就在所有位址上監聽。
      zh-Hans: 程序在环境变量 `BIND` 说的地方监听；没有它，就在所有地址上监听。
    - en: "Type: `kubectl set env deployment/shop BIND-`"
      zh-Hant: 輸入：`kubectl set env deployment/shop BIND-`
      zh-Hans: 输入：`kubectl set env deployment/shop BIND-`
  solutions:
  - name: station-by-station
    run:
    - answer 1
    - kubectl set selector service shop app=store
    - wait-goal 30s
    - >-
      kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
    - wait-goal 30s
    - kubectl set env deployment/shop BIND-
    - wait-goal 60s
  - name: all-at-once
    run:
    - answer 1
    - >-
      kubectl patch service shop -p '{"spec":{"selector":{"app":"store"},"ports":[{"port":80,"targetPort":8080}]}}'
    - wait 5s
    - kubectl set env deployment/shop BIND=0.0.0.0
    - wait-goal 60s
  wrong:
  - name: relabel-the-pods
    run:
    - answer 1
    - kubectl label pods -l app=store app=shop --overwrite
    - wait 10s
    detect: pods('default', 'app=shop').exists(p, !has(p.metadata.ownerReferences))
    because:
      en: >-
        The Service selects them now, but the Deployment doesn't, so it created two more with the old label. The relabelled Pods
        have no owner and would never be replaced. Delete them (`kubectl delete pods -l app=shop`) and change the Service's
        selector instead.
      zh-Hant: Service 找到它們了，Deployment 卻丟了它們：它又補了兩個帶舊標籤的。正在服務的那兩個成了沒人管的孤兒，死了也不會有人補。把它們刪掉（`kubectl delete pods -l app=shop`），要改的是 Service 的 selector。
      zh-Hans: Service 找到它们了，Deployment 却丢了它们：它又补了两个带旧标签的。正在服务的那两个成了没人管的孤儿，死了也不会有人补。把它们删掉（`kubectl delete pods -l app=shop`），要改的是 Service 的选择器。
  - name: restart-it
    run:
    - answer 1
    - kubectl rollout restart deployment shop
    - wait 10s
    detect: >-
      has(get('Deployment', 'default', 'shop').spec.template.metadata.annotations) &&
      !list('EndpointSlice', 'default', 'kubernetes.io/service-name=shop').exists(s, has(s.endpoints) && s.endpoints.size() > 0)
    because:
      en: The new Pods have the same labels, port and variables. A restart can't fix wrong configuration.
      zh-Hant: Pod 是新的，標籤、埠、變數都沒變。重啟修得好卡住的東西，修不好寫錯的東西。
      zh-Hans: Pod 是新的，标签、端口、变量都没变。重启修得好卡住的东西，修不好写错的东西。
  debrief:
    en: |
      Test each hop. The *kind* of failure tells you where to look:

      | what you see | what to check |
      |---|---|
      | `bad address`, `NXDOMAIN` | the name: wrong namespace, no such Service, no DNS |
      | refused, no endpoints | the selector, and whether Pods are ready |
      | refused, with endpoints | the port or address the program listens on |
      | a timeout | the Service's port, a policy, a dead node |

      `kubectl port-forward` also reaches programs that listen on `127.0.0.1`. If it works but the Service doesn't, check the last
      hop first.
    zh-Hant: |
      一站一站問，看*怎麼*失敗的，就知道走到哪裡：

      | 你看到 | 停在哪裡 |
      |---|---|
      | `bad address`、`NXDOMAIN` | 名稱：namespace 錯了、沒有這個 Service、DNS 不在 |
      | 馬上被拒絕，沒有 endpoint | selector，或沒有 Pod 就緒 |
      | 被拒絕，但有 endpoint | 埠，或程式監聽的位址 |
      | 沒有回音，直到逾時 | Service 的埠錯了、被政策擋下、節點死了 |

      `kubectl port-forward` 連只監聽 `127.0.0.1` 的程式也到得了。它通、Service 不通的時候，先看最後一站。
    zh-Hans: |
      一站一站问，看*怎么*失败的，就知道走到哪里：

      | 你看到 | 停在哪里 |
      |---|---|
      | `bad address`、`NXDOMAIN` | 名称：命名空间错了、没有这个 Service、DNS 不在 |
      | 马上被拒绝，没有 endpoint | 选择器，或没有 Pod 就绪 |
      | 被拒绝，但有 endpoint | 端口，或程序监听的地址 |
      | 没有回音，直到超时 | Service 的端口错了、被策略挡下、节点死了 |

      `kubectl port-forward` 连只监听 `127.0.0.1` 的程序也到得了。它通、Service 不通的时候，先看最后一站。
