apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: ten-thousand-services
  labels: {track: services, level: "4", order: "38"}
spec:
  title:
    en: "Ten thousand Services"
    zh-Hant: "一萬個 Service"
    zh-Hans: "一万个 Service"
  summary:
    en: "In a large cluster, kube-proxy needs seconds to apply one change. Bypass it, then make it faster."
    zh-Hant: "在大型叢集裡，kube-proxy 套用一次變更要好幾秒。先繞過它，再讓它變快。"
    zh-Hans: "在大型集群里，kube-proxy 应用一次变更要好几秒。先绕过它，再让它变快。"
  minutes: 12
  maps: [CKA/services-networking, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
    addons: [kube-proxy, haproxy-ingress]
    kubeProxy: {otherServices: 10000}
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
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: app
            image: podlab/web:1
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            lifecycle: {preStop: {sleep: {seconds: 1}}}
  load:
  - {name: via-service, target: "http://shop", rate: 3, dnsCache: 30s}
  - {name: via-haproxy, target: "http://haproxy-kubernetes-ingress.haproxy-controller", rate: 2, dnsCache: 30s}
  settle: 15s
  picture: {show: []}
  steps:
  - say:
      en: |
        Other teams run 10,000 Services here. You cannot list them, but kube-proxy writes iptables rules for all of them on
        every node.

        An old Pod of `shop` keeps serving for one second after it is deleted. In a small cluster that was enough. Try it here:

            kubectl rollout restart deployment shop
      zh-Hant: |
        其他團隊在這裡有一萬個 Service。你列不出它們，但 kube-proxy 會在每個節點替它們全部寫入 iptables 規則。

        `shop` 的舊 Pod 被刪除後還會繼續服務一秒，這在小叢集裡已經夠用。在這裡試試看：

            kubectl rollout restart deployment shop
      zh-Hans: |
        其他团队在这里有一万个 Service。你列不出它们，但 kube-proxy 会在每个节点为它们全部写入 iptables 规则。

        `shop` 的旧 Pod 被删除后还会继续服务一秒，这在小集群里已经够用。在这里试试：

            kubectl rollout restart deployment shop
    predict:
      ask:
        en: "What do so many rules hurt most?"
        zh-Hant: "這麼多規則，影響最大的是什麼？"
        zh-Hans: "这么多规则，影响最大的是什么？"
      options:
      - en: "The speed of each request"
        zh-Hant: "每個請求的速度"
        zh-Hans: "每个请求的速度"
      - en: "The time to apply a change"
        zh-Hant: "套用變更所需的時間"
        zh-Hans: "应用变更所需的时间"
      answer: 1
      because:
        en: "Searching them takes a third of a millisecond. Rewriting them takes seconds, and meanwhile requests go to the old Pod."
        zh-Hant: "查詢規則只要三分之一毫秒，重寫卻要好幾秒，這段時間請求還是會送到舊的 Pod。"
        zh-Hans: "查找规则只要三分之一毫秒，重写却要好几秒，这段时间请求仍会发到旧 Pod。"
    goal:
      title:
        en: "the Pod of shop was replaced"
        zh-Hant: "shop 的 Pod 已換新"
        zh-Hans: "shop 的 Pod 已替换"
      expr: >-
        exits('default', 'app=shop').exists(e, e.deleted)
      hold: 4s
    hints:
    - en: "There is nothing to fix in this step. Run the command and watch."
      zh-Hant: "這一步不用修任何東西，執行指令並觀察就好。"
      zh-Hans: "这一步不用修任何东西，运行命令并观察即可。"
    - en: "Watch the client `via-service` in the picture."
      zh-Hant: "觀察圖中的用戶端 `via-service`。"
      zh-Hans: "观察图中的客户端 `via-service`。"
    - en: "Type `kubectl rollout restart deployment shop`"
      zh-Hant: "輸入 `kubectl rollout restart deployment shop`"
      zh-Hans: "输入 `kubectl rollout restart deployment shop`"
  - say:
      en: |
        The **Requests** view shows that the client `via-service` lost requests. `esc :network` shows why: one sync of kube-proxy
        takes over two seconds.

        A load balancer such as HAProxy watches the endpoints itself and connects straight to the Pods. The client `via-haproxy`
        already calls it, but there is no route yet. Add one:

            kubectl create ingress shop --class=haproxy --rule="/*=shop:80"

        **Your task:** once that client gets answers, restart `shop` again and compare the two.
      zh-Hant: |
        從**請求**畫面看得到，用戶端 `via-service` 掉了請求。`esc :network` 顯示了原因：kube-proxy 同步一次要兩秒多。

        HAProxy 這類負載平衡器會自己監看端點，直接連到 Pod。用戶端 `via-haproxy` 已經在呼叫它，只是還沒有路由。加上一條：

            kubectl create ingress shop --class=haproxy --rule="/*=shop:80"

        **任務：**等這個用戶端收到回應後，再重啟一次 `shop`，比較兩者。
      zh-Hans: |
        从**请求**画面看得到，客户端 `via-service` 丢了请求。`esc :network` 显示了原因：kube-proxy 同步一次要两秒多。

        HAProxy 这类负载均衡器会自己监听端点，直接连到 Pod。客户端 `via-haproxy` 已经在调用它，只是还没有路由。添加一条：

            kubectl create ingress shop --class=haproxy --rule="/*=shop:80"

        **任务：**等这个客户端收到响应后，再重启一次 `shop`，比较两者。
    picture: {view: requests}
    goal:
      title:
        en: "via-haproxy loses nothing in a rollout"
        zh-Hant: "更新期間 via-haproxy 沒掉請求"
        zh-Hans: "更新期间 via-haproxy 没丢请求"
      parts:
      - expr: load('via-haproxy').ok > 0
        met: {en: via-haproxy got an answer, zh-Hant: via-haproxy 收到回應, zh-Hans: via-haproxy 收到响应}
        unmet:
          en: "`via-haproxy` hasn't had an answer from `shop` yet."
          zh-Hant: "`via-haproxy` 還沒有收到 `shop` 的回應。"
          zh-Hans: "`via-haproxy` 还没有收到 `shop` 的响应。"
      - expr: >-
          pods('default', 'app=shop').exists(p, now() - p.created < 30 &&
          load('via-haproxy').lostSince(int(now() - p.created)) == 0)
        met: {en: nothing lost so far, zh-Hant: 目前沒掉請求, zh-Hans: 目前没丢请求}
        unmet:
          en: There is no recent rollout of `shop` in which `via-haproxy` lost nothing.
          zh-Hant: 最近沒有一次 `shop` 的更版是 `via-haproxy` 不掉請求的。
          zh-Hans: 最近没有一次 `shop` 的发布是 `via-haproxy` 不丢请求的。
      - expr: >-
          pods('default', 'app=shop').all(p, p.ready && !p.deleting && now() - p.created >= 8 && now() - p.created < 30 &&
          load('via-haproxy').lostSince(int(now() - p.created)) == 0)
        unmet:
          en: Not every Pod of `shop` is new, ready and eight seconds old yet.
          zh-Hant: "`shop` 的 Pod 還沒有全部換新、就緒並跑滿八秒。"
          zh-Hans: "`shop` 的 Pod 还没有全部换新、就绪并跑满八秒。"
    hints:
    - en: "Only a rollout that starts after the Ingress works counts."
      zh-Hant: "Ingress 生效之後才開始的更新才算數。"
      zh-Hans: "Ingress 生效之后才开始的更新才算数。"
    - en: "The **Requests** view shows both clients. `esc tab` goes to the next view."
      zh-Hant: "**請求**畫面會顯示兩個用戶端。按 `esc tab` 可以換到下一個畫面。"
      zh-Hans: "**请求**画面会显示两个客户端。按 `esc tab` 可以换到下一个画面。"
    - en: "Type `kubectl create ingress shop --class=haproxy --rule=\"/*=shop:80\"`, then `kubectl rollout restart deployment shop`"
      zh-Hant: "輸入 `kubectl create ingress shop --class=haproxy --rule=\"/*=shop:80\"`，再輸入 `kubectl rollout restart deployment shop`"
      zh-Hans: "输入 `kubectl create ingress shop --class=haproxy --rule=\"/*=shop:80\"`，再输入 `kubectl rollout restart deployment shop`"
  - say:
      en: |
        HAProxy helps only those who call it. To help everybody, change the `mode` of kube-proxy: `nftables` and `ipvs` update
        just the Service that changed.

            KUBE_EDITOR=nano kubectl -n kube-system edit cm kube-proxy

        kube-proxy runs as a DaemonSet of the same name, and reads this file when it starts.

        **Your task:** run it in one of these modes on every node.
      zh-Hant: |
        HAProxy 只幫得到呼叫它的用戶端。要讓所有人受惠，就得改 kube-proxy 的 `mode`：`nftables` 和 `ipvs` 只會更新有變動的 Service。

            KUBE_EDITOR=nano kubectl -n kube-system edit cm kube-proxy

        kube-proxy 以同名的 DaemonSet 執行，啟動時會讀取這個檔案。

        **任務：**讓每個節點的 kube-proxy 都改用其中一種模式。
      zh-Hans: |
        HAProxy 只能帮到调用它的客户端。要让所有人受益，就得改 kube-proxy 的 `mode`：`nftables` 和 `ipvs` 只会更新有变化的 Service。

            KUBE_EDITOR=nano kubectl -n kube-system edit cm kube-proxy

        kube-proxy 以同名的 DaemonSet 运行，启动时会读取这个文件。

        **任务：**让每个节点的 kube-proxy 都改用其中一种模式。
    picture: {subject: [daemonset/kube-proxy -n kube-system], view: cluster}
    goal:
      title:
        en: "every kube-proxy runs in a faster mode"
        zh-Hant: "每個 kube-proxy 都改用較快的模式"
        zh-Hans: "每个 kube-proxy 都改用更快的模式"
      parts:
      - expr: >-
          pods('kube-system', 'k8s-app=kube-proxy').exists(p, ['nftables', 'ipvs'].exists(mode,
          logs('kube-system', p.name).contains('Using ' + mode)))
        met: {en: a kube-proxy has switched, zh-Hant: 有 kube-proxy 換了模式, zh-Hans: 有 kube-proxy 换了模式}
        unmet:
          en: No kube-proxy has started in the mode `nftables` or `ipvs` yet.
          zh-Hant: 還沒有 kube-proxy 以 `nftables` 或 `ipvs` 模式啟動。
          zh-Hans: 还没有 kube-proxy 以 `nftables` 或 `ipvs` 模式启动。
      - expr: >-
          pods('kube-system', 'k8s-app=kube-proxy').size() == nodes().size() &&
          pods('kube-system', 'k8s-app=kube-proxy').all(p, p.ready && !p.deleting &&
          ['nftables', 'ipvs'].exists(mode, logs('kube-system', p.name).contains('Using ' + mode)))
        unmet:
          en: Not every node has a ready kube-proxy in that mode yet.
          zh-Hant: 還有節點沒有以這個模式就緒的 kube-proxy。
          zh-Hans: 还有节点没有以这个模式就绪的 kube-proxy。
    hints:
    - en: "`esc :network` shows the mode in use. An empty `mode` means iptables."
      zh-Hant: "`esc :network` 會顯示目前的模式。`mode` 留空就是 iptables。"
      zh-Hans: "`esc :network` 会显示当前的模式。`mode` 留空就是 iptables。"
    - en: "After you change the ConfigMap, restart the Pods of the DaemonSet."
      zh-Hant: "改完 ConfigMap 之後，要重啟 DaemonSet 的 Pod。"
      zh-Hans: "改完 ConfigMap 之后，要重启 DaemonSet 的 Pod。"
    - en: "Type `kubectl -n kube-system patch cm kube-proxy -p '{\"data\":{\"config.conf\":\"apiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: nftables\\n\"}}'`, then `kubectl -n kube-system rollout restart ds kube-proxy`"
      zh-Hant: "輸入 `kubectl -n kube-system patch cm kube-proxy -p '{\"data\":{\"config.conf\":\"apiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: nftables\\n\"}}'`，再輸入 `kubectl -n kube-system rollout restart ds kube-proxy`"
      zh-Hans: "输入 `kubectl -n kube-system patch cm kube-proxy -p '{\"data\":{\"config.conf\":\"apiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: nftables\\n\"}}'`，再输入 `kubectl -n kube-system rollout restart ds kube-proxy`"
  - say:
      en: |
        Look at the sync time in `esc :network` now. Then repeat the first experiment:

            kubectl rollout restart deployment shop
      zh-Hant: |
        現在看看 `esc :network` 裡的同步時間，然後重做第一個實驗：

            kubectl rollout restart deployment shop
      zh-Hans: |
        现在看看 `esc :network` 里的同步时间，然后重做第一个实验：

            kubectl rollout restart deployment shop
    picture: {view: requests}
    goal:
      title:
        en: "via-service loses nothing in a rollout"
        zh-Hant: "更新期間 via-service 沒掉請求"
        zh-Hans: "更新期间 via-service 没丢请求"
      parts:
      - expr: >-
          pods('default', 'app=shop').exists(p, now() - p.created < 30 &&
          load('via-service').lostSince(int(now() - p.created)) == 0 &&
          pods('kube-system', 'k8s-app=kube-proxy').all(k, k.created <= p.created))
        met: {en: nothing lost so far, zh-Hant: 目前沒掉請求, zh-Hans: 目前没丢请求}
        unmet:
          en: There is no recent rollout of `shop` in which `via-service` lost nothing.
          zh-Hant: 最近沒有一次 `shop` 的更版是 `via-service` 不掉請求的。
          zh-Hans: 最近没有一次 `shop` 的发布是 `via-service` 不丢请求的。
      - expr: >-
          pods('default', 'app=shop').all(p, p.ready && !p.deleting && now() - p.created >= 8 && now() - p.created < 30 &&
          load('via-service').lostSince(int(now() - p.created)) == 0 &&
          pods('kube-system', 'k8s-app=kube-proxy').all(k, k.created <= p.created))
        unmet:
          en: Not every Pod of `shop` is new, ready and eight seconds old yet.
          zh-Hant: "`shop` 的 Pod 還沒有全部換新、就緒並跑滿八秒。"
          zh-Hans: "`shop` 的 Pod 还没有全部换新、就绪并跑满八秒。"
    hints:
    - en: "There is nothing to fix in this step. Run the command and watch."
      zh-Hant: "這一步不用修任何東西，執行指令並觀察就好。"
      zh-Hans: "这一步不用修任何东西，运行命令并观察即可。"
    - en: "The goal watches the new Pod for eight seconds."
      zh-Hant: "目標會觀察新的 Pod 八秒鐘。"
      zh-Hans: "目标会观察新 Pod 八秒钟。"
    - en: "Type `kubectl rollout restart deployment shop`"
      zh-Hant: "輸入 `kubectl rollout restart deployment shop`"
      zh-Hans: "输入 `kubectl rollout restart deployment shop`"
  solutions:
  - name: nftables
    run:
    - answer 2
    - kubectl rollout restart deployment shop
    - wait-goal 90s
    - wait 5s
    - kubectl create ingress shop --class=haproxy --rule="/*=shop:80"
    - wait 3s
    - kubectl rollout restart deployment shop
    - wait-goal 90s
    - >-
      kubectl -n kube-system patch cm kube-proxy -p '{"data":{"config.conf":"apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: nftables\n"}}'
    - kubectl -n kube-system rollout restart ds kube-proxy
    - wait-goal 90s
    - kubectl rollout restart deployment shop
  - name: ipvs
    run:
    - answer 2
    - kubectl rollout restart deployment shop
    - wait-goal 90s
    - wait 5s
    - kubectl create ingress shop --class=haproxy --rule="/*=shop:80"
    - wait 3s
    - kubectl rollout restart deployment shop
    - wait-goal 90s
    - >-
      kubectl -n kube-system patch cm kube-proxy -p '{"data":{"config.conf":"apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: ipvs\n"}}'
    - kubectl -n kube-system rollout restart ds kube-proxy
    - wait-goal 90s
    - kubectl rollout restart deployment shop
  wrong:
  - name: longer-sleep
    run:
    - >-
      kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","lifecycle":{"preStop":{"sleep":{"seconds":10}}}}]}}}}'
    detect: >-
      get('Deployment', 'default', 'shop').spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds > 1
    because:
      en: "A longer sleep does protect the rollouts of `shop`. But the rules are as late as before, for every crashed Pod and for 10,000 other Services."
      zh-Hant: "等久一點確實能保護 `shop` 的更新。但規則還是一樣慢，當掉的 Pod 和其他一萬個 Service 都照樣受影響。"
      zh-Hans: "多等一会儿确实能保护 `shop` 的更新。但规则还是一样慢，崩溃的 Pod 和其他一万个 Service 都照样受影响。"
  - name: unknown-mode
    run:
    - >-
      kubectl -n kube-system patch cm kube-proxy -p '{"data":{"config.conf":"apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: userspace\n"}}'
    - kubectl -n kube-system rollout restart ds kube-proxy
    detect: >-
      pods('kube-system', 'k8s-app=kube-proxy').exists(p, p.restarts > 0 && logs('kube-system', p.name).contains('command failed'))
    because:
      en: "kube-proxy rejects this configuration, so the rules of its node no longer change at all. Read its log, correct the ConfigMap, and restart it."
      zh-Hant: "kube-proxy 不接受這份設定，該節點的規則完全不再更新。看看它的日誌，修正 ConfigMap 後再重啟。"
      zh-Hans: "kube-proxy 不接受这份配置，该节点的规则完全不再更新。看看它的日志，修正 ConfigMap 后再重启。"
  debrief:
    en: |
      | one change | 10 Services | 10,000 |
      |---|---|---|
      | iptables | 2.2 ms | 2.2 s |
      | ipvs | 0.22 ms | 0.22 ms |
      | nftables | 0.46 ms | 0.46 ms |
      | HAProxy | 0.02 ms | 0.02 ms |

      These are podlab's estimates; `podlab proxies` prints them for any size. The iptables figure is for a full sync, which
      kube-proxy has avoided for most changes since v1.28.

      Prefer nftables: ipvs is deprecated. A balancer costs an extra hop.
    zh-Hant: |
      | 一次變更 | 10 個 Service | 10,000 個 |
      |---|---|---|
      | iptables | 2.2 ms | 2.2 s |
      | ipvs | 0.22 ms | 0.22 ms |
      | nftables | 0.46 ms | 0.46 ms |
      | HAProxy | 0.02 ms | 0.02 ms |

      這些是 podlab 的估計值，`podlab proxies` 可以算出任何規模的數字。iptables 的數字是完整同步的時間；從 v1.28 起，大多數變更只需要部分同步。

      建議用 nftables，ipvs 已被棄用。負載平衡器則會多一次轉送。
    zh-Hans: |
      | 一次变更 | 10 个 Service | 10,000 个 |
      |---|---|---|
      | iptables | 2.2 ms | 2.2 s |
      | ipvs | 0.22 ms | 0.22 ms |
      | nftables | 0.46 ms | 0.46 ms |
      | HAProxy | 0.02 ms | 0.02 ms |

      这些是 podlab 的估算值，`podlab proxies` 可以算出任意规模的数字。iptables 的数字是全量同步的时间；从 v1.28 起，大多数变更只需要部分同步。

      建议用 nftables，ipvs 已被弃用。负载均衡器则会多一跳。
