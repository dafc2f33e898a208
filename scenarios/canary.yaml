apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: canary
  labels: {track: rollouts, level: "2", order: "72"}
spec:
  title: {en: "Blue, green and a canary", zh-Hant: "藍、綠，還有一隻金絲雀", zh-Hans: "蓝、绿，还有一只金丝雀"}
  summary:
    en: Two versions run side by side, and a selector decides who sees which. Leave out one label and requests go astray.
    zh-Hant: 兩個版本同時執行。誰看到哪一版，由一行標籤決定；少寫一個標籤，請求就會送錯地方。
    zh-Hans: 两个版本同时运行。谁看到哪一版，由一行标签决定；少写一个标签，请求就会送错地方。
  minutes: 12
  maps: [CKAD/application-deployment, CKAD/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop, role: web, color: blue}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop-blue}
    spec:
      replicas: 3
      selector: {matchLabels: {app: shop, role: web, color: blue}}
      template:
        metadata: {labels: {app: shop, role: web, color: blue}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            env: [{name: TEXT, value: "blue, the old shop"}]
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop-green}
    spec:
      replicas: 1
      selector: {matchLabels: {app: shop, role: web, color: green}}
      template:
        metadata: {labels: {app: shop, role: web, color: green}}
        spec:
          containers:
          - name: shop
            image: podlab/web:2
            env:
            - {name: TEXT, value: "green, the new shop"}
            - {name: START_DELAY, value: 10s}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop-invoices}
    spec:
      replicas: 2
      selector: {matchLabels: {app: shop, role: worker}}
      template:
        metadata: {labels: {app: shop, role: worker}}
        spec:
          containers:
          - name: worker
            image: podlab/worker:1
  load:
  - {name: customers, target: "http://shop", rate: 10, timeout: 2s}
  settle: 40s
  picture: {show: [labels]}
  steps:
  - say:
      en: |
        The new shop, *green*, runs next to the old one, *blue*. All customers see blue. A Service's **selector** decides which
        Pods get requests:

            kubectl get pods --show-labels
            kubectl get service shop -o wide
            kubectl get endpointslices

        **Your task, the canary:** send a quarter of the requests to green and the rest to blue, without failures. There are three
        blue Pods and one green, so the Service just has to select all four.

            kubectl set selector service shop …

        The picture shows which Pods get requests, and how many.
      zh-Hant: |
        新的商店 *green* 跑在舊的 *blue* 旁邊，顧客全都看到 blue。Service 把請求送給哪些 Pod，只看一件事，就是它的 **selector**：

            kubectl get pods --show-labels
            kubectl get service shop -o wide
            kubectl get endpointslices

        **任務**（金絲雀）：四分之一的顧客看到 green，四分之三看到 blue，一個請求都不掉。blue 有三個 Pod，green 有一個，
        所以只要讓 Service 同時找到這四個。

            kubectl set selector service shop …

        圖上看得到哪些 Pod 收到請求、各收到多少。
      zh-Hans: |
        新的商店 *green* 跑在旧的 *blue* 旁边，顾客全都看到 blue。Service 把请求送给哪些 Pod，只看一件事，就是它的 **选择器**：

            kubectl get pods --show-labels
            kubectl get service shop -o wide
            kubectl get endpointslices

        **任务**（金丝雀）：四分之一的顾客看到 green，四分之三看到 blue，一个请求都不丢。blue 有三个 Pod，green 有一个，
        所以只要让 Service 同时找到这四个。

            kubectl set selector service shop …

        图上看得到哪些 Pod 收到请求、各收到多少。
    predict:
      ask:
        en: Someone suggests just `app=shop` as the selector. How many Pods match?
        zh-Hant: 有人建議 selector 只寫 `app=shop`。它會找到幾個 Pod？
        zh-Hans: 有人建议选择器只写 `app=shop`。它会找到几个 Pod？
      options:
      - {en: "Four", zh-Hant: "四個", zh-Hans: "四个"}
      - {en: "Six", zh-Hant: "六個", zh-Hans: "六个"}
      - en: "None: a selector must name every label"
        zh-Hant: 一個也沒有：selector 要寫出全部標籤
        zh-Hans: 一个也没有：选择器要写出全部标签
      answer: 1
      because:
        en: >-
          A Pod matches if it has *at least* these labels. The invoice workers have `app=shop` too, and with no probe they count
          as Ready. A third of the requests would go to Pods that aren't listening.
        zh-Hant: selector 要的是*至少*有這些標籤。開發票的 worker 身上也有 `app=shop`，而且它們是 Ready（沒有 probe 來說不是）。Service 不知道 Pod 是做什麼用的，三分之一的請求會送到沒有在監聽的 Pod。
        zh-Hans: 选择器要的是*至少*有这些标签。开发票的 worker 身上也有 `app=shop`，而且它们是 Ready（没有探针来说不是）。Service 不知道 Pod 是做什么用的，三分之一的请求会送到没有在监听的 Pod。
    goal:
      title:
        en: green gets a quarter, no request lost for 15 s
        zh-Hant: 四分之一看到 green，15 秒沒有掉請求
        zh-Hans: 四分之一看到 green，15 秒没有丢请求
      parts:
      - expr: >-
          !('color' in get('Service', 'default', 'shop').spec.selector)
        unmet:
          en: The Service still selects only one color.
          zh-Hant: Service 還是只選一種顏色。
          zh-Hans: Service 还是只选一种颜色。
        met: {en: no color is excluded, zh-Hant: 不限顏色, zh-Hans: 不限颜色}
      - expr: >-
          pods('default', 'color=blue').filter(p, p.ready).size() == 3 * pods('default', 'color=green').filter(p,
            p.ready).size()
        unmet:
          en: Green does not have a quarter of the ready web Pods.
          zh-Hant: 就緒的 web Pod 裡，green 佔的不是四分之一。
          zh-Hans: 就绪的 web Pod 里，green 占的不是四分之一。
        met: {en: green is a quarter, zh-Hant: green 佔四分之一, zh-Hans: green 占四分之一}
      - expr: load('customers').totalSince(15) > 100 && load('customers').lostSince(15) == 0
        unmet:
          en: Requests have failed in the last 15 seconds.
          zh-Hant: 最近 15 秒內還有請求失敗。
          zh-Hans: 最近 15 秒内还有请求失败。
        met: {en: no recent failures, zh-Hant: 最近沒有失敗, zh-Hans: 最近没有失败}
      - expr: pods('default', 'color=green').exists(p, p.ready && logs('default', p.name).contains('"GET /" 200'))
        unmet:
          en: Green has not answered a customer yet.
          zh-Hant: green 還沒有回應過顧客。
          zh-Hans: green 还没有响应过顾客。
        met: {en: green has answered, zh-Hant: green 已回應, zh-Hans: green 已响应}
      hold: 5s
    hints:
    - en: Which labels do the four web Pods share that set them apart from the two workers?
      zh-Hant: 比比看：想要的四個 Pod、不想要的兩個 Pod，標籤差在哪？哪些標籤是那四個都有，而且只有它們有？
      zh-Hans: 比比看：想要的四个 Pod、不想要的两个 Pod，标签差在哪？哪些标签是那四个都有，而且只有它们有？
    - en: Leave out `color`, keep `app` and `role`.
      zh-Hant: 拿掉 `color`，留下 `app` 和 `role`。
      zh-Hans: 拿掉 `color`，留下 `app` 和 `role`。
    - en: "Type: `kubectl set selector service shop app=shop,role=web`"
      zh-Hant: 輸入：`kubectl set selector service shop app=shop,role=web`
      zh-Hans: 输入：`kubectl set selector service shop app=shop,role=web`
  - say:
      en: |
        The canary is healthy: green answers without errors. Time to switch everyone over.

        **Your task, blue/green:** send all requests to **three** green Pods, without failures. Keep the three blue Pods for
        another 15 seconds, in case you need to go back.

        A green Pod takes ten seconds to become ready. What should you do first?
      zh-Hant: |
        金絲雀很健康：green 有在回答，也沒有人抱怨。現在全部切過去。

        **任務**（藍綠）：所有顧客都看到 green，由**三個** green 的 Pod 服務；三個 blue 還要留在原地十幾秒，萬一要退回去。
        過程中一個請求都不掉。

        green 的 Pod 要十秒才會 ready。你會照什麼順序做？
      zh-Hans: |
        金丝雀很健康：green 正常响应，也没有人抱怨。现在全部切过去。

        **任务**（蓝绿）：所有顾客都看到 green，由**三个** green 的 Pod 服务；三个 blue 还要留在原地十几秒，万一要退回去。
        过程中一个请求都不丢。

        green 的 Pod 要十秒才会就绪。你会照什么顺序做？
    predict:
      ask:
        en: Green turns out to be broken after the switch. How do you go back?
        zh-Hant: 切過去之後才發現 green 有問題，怎麼退回去？
        zh-Hans: 切过去之后才发现 green 有问题，怎么退回去？
      options:
      - en: kubectl rollout undo, which starts the old Pods again
        zh-Hant: kubectl rollout undo，把舊的 Pod 再啟動起來
        zh-Hans: kubectl rollout undo，把旧的 Pod 再启动起来
      - en: Point the selector at blue, which is still running
        zh-Hant: 把 selector 改回 blue：舊的 Pod 都還在
        zh-Hans: 把选择器改回 blue：旧的 Pod 都还在
      - {en: "You can't", zh-Hant: "沒有退路", zh-Hans: "没有退路"}
      answer: 1
      because:
        en: >-
          That's why you keep two full sets: you are back as soon as the endpoints update, in about a second. An undo would have
          to start Pods first.
        zh-Hant: 兩整組 Pod 的花費換來的就是這個：endpoint 傳出去的那一秒內就退回去了。undo 得先啟動 Pod，顧客要等。
        zh-Hans: 两整组 Pod 的花费换来的就是这个：endpoint 传出去的那一秒内就退回去了。undo 得先启动 Pod，顾客要等。
    goal:
      title:
        en: three green Pods serve, blue stands by, no losses for 15 s
        zh-Hant: 三個 green 服務所有顧客，blue 待命，15 秒沒有掉請求
        zh-Hans: 三个 green 服务所有顾客，blue 待命，15 秒没有丢请求
      parts:
      - expr: pods('default', 'color=green').filter(p, p.ready && p.spec.containers[0].image == 'podlab/web:2').size() >= 3
        unmet:
          en: Fewer than three green Pods of the new version are ready.
          zh-Hant: 新版的 green Pod 就緒的不到三個。
          zh-Hans: 新版的 green Pod 就绪的不到三个。
        met: {en: three green Pods ready, zh-Hant: 三個 green Pod 已就緒, zh-Hans: 三个 green Pod 已就绪}
      - expr: get('Service', 'default', 'shop').spec.selector.color == 'green'
        unmet:
          en: The Service does not select green alone.
          zh-Hant: Service 還不是只選 green。
          zh-Hans: Service 还不是只选 green。
        met: {en: only green selected, zh-Hant: 只選 green, zh-Hans: 只选 green}
      - expr: pods('default', 'color=blue').filter(p, p.ready).size() >= 3
        unmet:
          en: Fewer than three blue Pods stand by.
          zh-Hant: 待命的 blue Pod 不到三個。
          zh-Hans: 待命的 blue Pod 不到三个。
        met: {en: blue stands by, zh-Hant: blue 待命中, zh-Hans: blue 待命中}
      - expr: load('customers').totalSince(15) > 100 && load('customers').lostSince(15) == 0
        unmet:
          en: Requests have failed in the last 15 seconds.
          zh-Hant: 最近 15 秒內還有請求失敗。
          zh-Hans: 最近 15 秒内还有请求失败。
        met: {en: no recent failures, zh-Hant: 最近沒有失敗, zh-Hans: 最近没有失败}
      - expr: pods('default', 'color=green').filter(p, p.ready && logs('default', p.name).contains('"GET /" 200')).size() >= 3
        unmet:
          en: Not all three green Pods have answered a customer yet.
          zh-Hant: 三個 green Pod 還沒有都回應過顧客。
          zh-Hans: 三个 green Pod 还没有都响应过顾客。
        met: {en: green Pods have answered, zh-Hant: green Pod 都已回應, zh-Hans: green Pod 都已响应}
      hold: 15s
    hints:
    - {en: "First the Pods, then the traffic.", zh-Hant: "先有 Pod，再切流量。", zh-Hans: "先有 Pod，再切流量。"}
    - en: Scale `shop-green` to 3, wait until all are ready, and only then change the selector.
      zh-Hant: 把 `shop-green` 擴到 3，等全部 ready，才去改 selector。
      zh-Hans: 把 `shop-green` 扩到 3，等全部就绪，才去改选择器。
    - en: >-
        Type: `kubectl scale deployment shop-green --replicas=3`, then `kubectl rollout status deployment shop-green`, then
        `kubectl set selector service shop app=shop,role=web,color=green`
      zh-Hant: 輸入：`kubectl scale deployment shop-green --replicas=3`，再 `kubectl rollout status deployment shop-green`，再 `kubectl set selector service shop app=shop,role=web,color=green`
      zh-Hans: 输入：`kubectl scale deployment shop-green --replicas=3`，再 `kubectl rollout status deployment shop-green`，再 `kubectl set selector service shop app=shop,role=web,color=green`
  solutions:
  - name: by-selector
    run:
    - kubectl set selector service shop app=shop,role=web
    - wait-goal 60s
    - kubectl scale deployment shop-green --replicas=3
    - kubectl rollout status deployment shop-green
    - kubectl set selector service shop app=shop,role=web,color=green
    - wait 30s
  - name: by-patch
    run:
    - >-
      kubectl patch service shop -p '{"spec":{"selector":{"color":null}}}'
    - wait-goal 60s
    - kubectl scale deployment shop-green --replicas=4
    - kubectl rollout status deployment shop-green
    - >-
      kubectl patch service shop -p '{"spec":{"selector":{"color":"green"}}}'
    - wait 30s
  wrong:
  - name: one-label-too-few
    run:
    - kubectl set selector service shop app=shop
    - wait 15s
    detect: >-
      !('role' in get('Service', 'default', 'shop').spec.selector) && load('customers').lostSince(10) > 10
    because:
      en: >-
        The Service now selects every `app=shop` Pod, including the invoice workers. They are Ready, but they don't listen.
        Include the Pod's *role* in the selector.
      zh-Hant: Service 現在會送給所有叫 `app=shop` 的 Pod，連開發票的 worker 也算。它們在跑，也是 Ready，但沒有在監聽。selector 要說得出 Pod 是*做什麼用的*。
      zh-Hans: Service 现在会送给所有叫 `app=shop` 的 Pod，连开发票的 worker 也算。它们在跑，也是 Ready，但没有在监听。选择器要说得出 Pod 是*做什么用的*。
  - name: a-color-nobody-wears
    run:
    - kubectl set selector service shop app=shop,role=web
    - wait-goal 60s
    - kubectl set selector service shop app=shop,role=web,color=gren
    - wait 5s
    detect: >-
      'color' in get('Service', 'default', 'shop').spec.selector &&
      !(get('Service', 'default', 'shop').spec.selector.color in ['blue', 'green']) && load('customers').lostSince(10) > 10
    because:
      en: >-
        No Pod has that label, so the Service has no endpoints. Kubernetes won't warn you. Check the endpoints whenever you change
        a selector.
      zh-Hant: 沒有 Pod 有這個標籤，Service 一個 endpoint 也沒有，而 Kubernetes 一聲不吭。每次改 selector，都要看一眼 endpoints。
      zh-Hans: 没有 Pod 有这个标签，Service 一个 endpoint 也没有，而 Kubernetes 一声不吭。每次改选择器，都要看一眼 endpoints。
  - name: burn-the-boats
    run:
    - kubectl set selector service shop app=shop,role=web
    - wait-goal 60s
    - kubectl delete deployment shop-blue
    - wait 10s
    detect: "!exists('Deployment', 'default', 'shop-blue') || get('Deployment', 'default', 'shop-blue').replicas == 0"
    because:
      en: Now there is only green. If it's broken, there is no quick way back. Keep blue until green has proved itself.
      zh-Hant: 現在只剩 green。它要是有問題，就沒辦法一秒退回去。green 好好地跑了一陣子，blue 才能走。
      zh-Hans: 现在只剩 green。它要是有问题，就没办法一秒退回去。green 好好地跑了一阵子，blue 才能走。
  debrief:
    en: |
      **A Service switches traffic by label.** *Canary*: a few new Pods join the Service and get traffic in proportion to their
      number. *Blue/green*: two full sets, and the selector moves all traffic at once, in either direction. *Rolling update*: a
      Deployment replaces one set gradually.

      | | capacity | rollback | two versions at once |
      |---|---|---|---|
      | rolling update | +25% | minutes | yes |
      | blue/green | +100% | a second | hardly |
      | canary | + one Pod | a second | yes, on purpose |

      Beware of overlapping selectors. Nothing checks them for Services. `ownerReferences` keep two Deployments apart, but
      `kubectl delete pods -l app=shop` hits both. Give every Pod a label for its role.

      This way, a 1% canary needs a hundred Pods. In practice, a Gateway (`HTTPRoute` with `weight`) or a service mesh splits by
      request. Argo Rollouts or Flagger can shift the weight while they watch the error rate.

      Look again: rewind to the switch and check in the view Requests (`esc tab`) that nothing failed. Then try `app=shop` and
      count the losses.
    zh-Hant: |
      **Service 是用標籤做成的開關**。*金絲雀*：同一個 Service 後面放幾個新版的 Pod，顧客的比例就是 Pod 的比例。*藍綠*：
      兩整組，selector 一次把所有人切過去，也能一次切回來。*滾動更新*：Deployment 自己做的，一組再多一點點。

      | | 多要的容量 | 退路 | 兩版並存 |
      |---|---|---|---|
      | 滾動更新 | +25% | 幾分鐘 | 會 |
      | 藍綠 | +100% | 一秒 | 幾乎不會 |
      | 金絲雀 | + 一個 Pod | 一秒 | 會，故意的 |

      陷阱是重疊的 selector。Service 的沒有人檢查；Deployment 的話，`ownerReferences` 會把 selector 相同的兩個分開，
      但 `kubectl delete pods -l app=shop` 兩邊都會打到。每個 Pod 都該有一個標籤，說明它是做什麼用的。

      用這個方法，百分之一的顧客要一百個 Pod。
      實務上會用 Gateway（帶 `weight` 的 `HTTPRoute`）或 service mesh 按請求分配，Argo Rollouts、Flagger 會一邊看錯誤率一邊自己調整比重。

      再看一次：倒轉到切換的那一刻，在「請求」畫面（`esc tab`）裡看，沒有人察覺；再試試 `app=shop`，數數看掉了多少。
    zh-Hans: |
      **Service 是用标签做成的开关**。*金丝雀*：同一个 Service 后面放几个新版的 Pod，顾客的比例就是 Pod 的比例。*蓝绿*：两整组，
      选择器一次把所有人切过去，也能一次切回来。*滚动更新*：Deployment 自己做的，一组再多一点点。

      | | 多要的容量 | 退路 | 两版并存 |
      |---|---|---|---|
      | 滚动更新 | +25% | 几分钟 | 会 |
      | 蓝绿 | +100% | 一秒 | 几乎不会 |
      | 金丝雀 | + 一个 Pod | 一秒 | 会，故意的 |

      陷阱是重叠的选择器。Service 的没有人检查；Deployment 的话，`ownerReferences` 会把选择器相同的两个分开，
      但 `kubectl delete pods -l app=shop` 两边都会打到。每个 Pod 都该有一个标签，说明它是做什么用的。

      用这个方法，百分之一的顾客要一百个 Pod。
      实践中会用 Gateway（带 `weight` 的 `HTTPRoute`）或 service mesh 按请求分配，Argo Rollouts、Flagger 会一边看错误率一边自己调整比重。

      再看一次：倒回到切换的那一刻，在“请求”画面（`esc tab`）里看，没有人察觉；再试试 `app=shop`，数数看丢了多少。
