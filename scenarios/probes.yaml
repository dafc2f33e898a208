apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: probes
  labels: {track: applications, level: "2", order: "24"}
spec:
  title: {en: "Three probes", zh-Hant: "三種探測", zh-Hans: "三种探针"}
  summary:
    en: One probe restarts, one stops traffic, one allows time to start. Mix them up and a healthy app never comes up.
    zh-Hant: 一種會重啟，一種會移出服務，一種給時間。搞混了，健康的程式也起不來。
    zh-Hans: 一种会重启，一种会移出服务，一种给时间。搞混了，健康的程序也起不来。
  minutes: 12
  maps: [CKAD/application-observability-maintenance, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  images:
  - name: acme/shop
    about: Reads its catalogue for 40 s before it listens, then fills a cache for 20 s, during which it turns customers away.
    tags: ["1"]
    size: 21000000
    entrypoint: [/shop]
    expose: [8080]
    shell: ash
    tools: busybox
    programs:
    - path: /shop
      log:
      - {text: "shop: reading the catalogue"}
      - {text: "shop: listening, filling the cache", after: 40s}
      - {text: "shop: open", after: 60s}
      listen:
      - port: "8080"
        after: 40s
        routes:
        - {path: /healthz, body: "ok\n", latency: 1ms}
        - {path: /ready, body: "ready\n", latency: 1ms, readyAfter: 60s}
        - {path: "*", body: "welcome\n", latency: 20ms, readyAfter: 60s}
      memory: {start: 16Mi}
      cpu: {idle: 2m, perRequest: 2ms}
      signals:
        TERM: {exit: 0, after: 50ms, drain: true, drainTimeout: 10s}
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
      replicas: 2
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          terminationGracePeriodSeconds: 20
          containers:
          - name: shop
            image: acme/shop:1
            lifecycle: {preStop: {sleep: {seconds: 5}}}
            livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5, failureThreshold: 3}
  load:
  - {name: customers, target: "http://shop", rate: 5, timeout: 1s}
  settle: 60s
  steps:
  - say:
      en: |
        `shop` loads its catalogue for 40 seconds before it listens. Someone added a **liveness probe** "to be on the safe side":

            kubectl get pods
            kubectl events --types=Warning

        Look at the events, the *Restarts* column and, in the picture, the requests of `customers`.
      zh-Hant: |
        `shop` 要先花 40 秒讀商品目錄，才開始監聽。有人「為了保險」給它加了 **liveness probe**：

            kubectl get pods
            kubectl events --types=Warning

        看看事件、*Restarts*，還有圖中 `customers` 的請求。
      zh-Hans: |
        `shop` 要先花 40 秒读商品目录，才开始监听。有人“为了保险”给它加了 **存活探针**：

            kubectl get pods
            kubectl events --types=Warning

        看看事件、*Restarts*，还有图中 `customers` 的请求。
    predict:
      ask:
        en: The probe runs every 5 seconds, with a threshold of 3 failures. When is the container restarted?
        zh-Hant: 每 5 秒探測一次，連續失敗 3 次。需要 40 秒啟動的容器，什麼時候會被重啟？
        zh-Hans: 每 5 秒探测一次，连续失败 3 次。需要 40 秒启动的容器，什么时候会被重启？
      options:
      - {en: "Never, it just starts slowly", zh-Hant: "不會，只是慢一點", zh-Hans: "不会，只是慢一点"}
      - en: After 10 to 15 seconds, so it never reaches 40
        zh-Hant: 大約 10 到 15 秒，所以永遠到不了 40 秒
        zh-Hans: 大约 10 到 15 秒，所以永远到不了 40 秒
      - {en: "After 40 seconds", zh-Hant: "40 秒之後", zh-Hans: "40 秒之后"}
      answer: 1
      because:
        en: >-
          Probing begins when the container starts, and the third failure in a row kills it. A healthy program has to start over
          before it can finish loading. With each restart, the back-off gets longer too.
        zh-Hant: 連續第三次失敗就定案，而探測從容器一啟動就開始。快要就緒的程式被殺掉重來，而且每次重啟 back-off 還要再等。
        zh-Hans: 连续第三次失败就定案，而探测从容器一启动就开始。快要就绪的程序被杀掉重来，而且每次重启 back-off 还要再等。
  - say:
      en: |
        A **startup probe** holds off the other probes until it succeeds once. The container gets
        `failureThreshold × periodSeconds` to start.

        **Your task:** give `shop` a startup probe that allows at least a minute. Leave the liveness probe as it is. Both Pods
        must come up without a restart.

            KUBE_EDITOR=nano kubectl edit deployment shop
      zh-Hant: |
        **startup probe** 給的是時間：它成功一次之前，
        其他探測都不執行。`failureThreshold × periodSeconds` 就是能容忍的最長啟動時間。

        **任務**：給 `shop` 加上能容忍一分鐘以上的 startup probe，liveness probe 保持原樣。兩個 Pod 都要起得來，沒有重啟。

            KUBE_EDITOR=nano kubectl edit deployment shop
      zh-Hans: |
        **启动探针** 给的是时间：它成功一次之前，其他探针都不执行。`failureThreshold × periodSeconds` 就是能容忍的最长启动时间。

        **任务**：给 `shop` 加上能容忍一分钟以上的启动探针，存活探针保持原样。两个 Pod 都要起得来，没有重启。

            KUBE_EDITOR=nano kubectl edit deployment shop
    goal:
      title:
        en: both Pods get 60 s to start; liveness is unchanged
        zh-Hant: 兩個 Pod 都有 60 秒可以啟動，liveness 不變
        zh-Hans: 两个 Pod 都有 60 秒可以启动，liveness 不变
      parts:
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers.all(c, c.livenessProbe.httpGet.path == '/healthz' &&
          c.livenessProbe.periodSeconds <= 5 && c.livenessProbe.failureThreshold <= 3 &&
          (!has(c.livenessProbe.initialDelaySeconds) || c.livenessProbe.initialDelaySeconds == 0))
        met: {en: liveness is unchanged, zh-Hant: liveness 沒變, zh-Hans: 存活探针没变}
        unmet:
          en: The liveness probe has been changed. Put it back as it was.
          zh-Hant: liveness probe 被改過了。請改回原樣。
          zh-Hans: 存活探针被改过了。请改回原样。
      - expr: has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].startupProbe)
        met: {en: startup is probed, zh-Hant: 有 startup probe, zh-Hans: 有启动探针}
        unmet:
          en: "`shop` has no startup probe."
          zh-Hant: "`shop` 沒有 startup probe。"
          zh-Hans: "`shop` 没有启动探针。"
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers.all(c,
          c.startupProbe.failureThreshold * c.startupProbe.periodSeconds + (has(c.startupProbe.initialDelaySeconds) ? c.startupProbe.initialDelaySeconds : 0) >= 60)
        met: {en: it allows 60 s, zh-Hant: 它容許 60 秒, zh-Hans: 它允许 60 秒}
        unmet:
          en: The startup probe allows less than 60 seconds.
          zh-Hant: startup probe 容許的時間不到 60 秒。
          zh-Hans: 启动探针容许的时间不到 60 秒。
      - expr: pods('default', 'app=shop').all(p, p.deleting || p.restarts == 0 || !has(p.spec.containers[0].startupProbe))
        met: {en: no new Pod restarted, zh-Hant: 新的 Pod 沒有重啟, zh-Hans: 新的 Pod 没有重启}
        unmet:
          en: A Pod was restarted in spite of its startup probe. Its events say why.
          zh-Hant: 有 Pod 雖然有 startup probe 還是被重啟了。它的事件會說明原因。
          zh-Hans: 有 Pod 虽然有启动探针还是被重启了。它的事件会说明原因。
      - expr: >-
          get('Deployment', 'default', 'shop').updatedReplicas >= 2 && pods('default', 'app=shop').filter(p, p.ready &&
          !p.deleting && has(p.spec.containers[0].startupProbe) && now() - p.created > 45).size() >= 2
        unmet:
          en: Two new Pods haven't come up yet. Each needs about 45 seconds.
          zh-Hant: 還沒有兩個新的 Pod 起來。每個大約要 45 秒。
          zh-Hans: 还没有两个新的 Pod 起来。每个大约要 45 秒。
    hints:
    - en: "`kubectl explain pod.spec.containers.startupProbe` lists its fields. They are the same for every probe."
      zh-Hant: "`kubectl explain pod.spec.containers.startupProbe` 會列出欄位，跟 liveness probe 一樣。"
      zh-Hans: "`kubectl explain pod.spec.containers.startupProbe` 会列出字段，跟存活探针一样。"
    - en: "Use the same request as the liveness probe, and allow at least 60 seconds: 5 s × 12."
      zh-Hant: 跟 liveness probe 同樣的請求，門檻要湊到 60 秒以上：5 秒 × 12。
      zh-Hans: 跟存活探针同样的请求，阈值要凑到 60 秒以上：5 秒 × 12。
    - en: |
        In `KUBE_EDITOR=nano kubectl edit deployment shop`, add this above `livenessProbe:`, lined up with it:

            startupProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 5
              failureThreshold: 12

        Save with **ctrl-s**, leave with **ctrl-x**, and wait a minute (`esc +`). Or in one line:
        `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","startupProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":5,"failureThreshold":12}}]}}}}'`
      zh-Hant: |
        `KUBE_EDITOR=nano kubectl edit deployment shop`，在 `livenessProbe:` 上面、跟它對齊的地方寫上：

            startupProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 5
              failureThreshold: 12

        按 **ctrl-s** 存檔、**ctrl-x** 離開，然後耐心等一分鐘（`esc +`）。
        或是一行解決：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","startupProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":5,"failureThreshold":12}}]}}}}'`
      zh-Hans: |
        `KUBE_EDITOR=nano kubectl edit deployment shop`，在 `livenessProbe:` 上面、跟它对齐的地方写上：

            startupProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 5
              failureThreshold: 12

        按 **ctrl-s** 保存、**ctrl-x** 退出，然后耐心等一分钟（`esc +`）。
        或是一行解决：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","startupProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":5,"failureThreshold":12}}]}}}}'`
  - say:
      en: |
        They are up. Now replace them, as a release would:

            kubectl rollout restart deployment shop

        Watch the chart in **Requests** for a minute. `esc tab` leads on to the other views.
      zh-Hant: |
        起來了。現在像更版一樣把它們換掉：

            kubectl rollout restart deployment shop

        看**請求**畫面的圖表一分鐘。按 `esc tab` 可以切換到其他畫面。
      zh-Hans: |
        起来了。现在像发布一样把它们换掉：

            kubectl rollout restart deployment shop

        看**请求**视图的图表一分钟。按 `esc tab` 可以切换到其他视图。
    picture: {view: requests}
    predict:
      ask:
        en: Both probes now pass. What do customers see during the rollout?
        zh-Hant: liveness 沒問題，startup 沒問題。重啟期間顧客會收到什麼？
        zh-Hans: liveness 没问题，startup 没问题。重启期间顾客会收到什么？
      options:
      - {en: "No difference", zh-Hant: "一切如常", zh-Hans: "一切如常"}
      - en: Errors for a while, even though every Pod is Ready
        zh-Hant: 有一段時間收到錯誤，雖然每個 Pod 都說自己就緒
        zh-Hans: 有一段时间收到错误，虽然每个 Pod 都说自己就绪
      - {en: "A delay, while the Service waits", zh-Hant: "回應變慢，Service 會等", zh-Hans: "响应变慢，Service 会等"}
      answer: 1
      because:
        en: >-
          Without a readiness probe, a container is Ready as soon as its startup probe succeeds. But the shop then spends 20 more
          seconds filling its cache, and returns 503. Nothing checks whether it can take traffic.
        zh-Hant: 沒有 readiness probe 的話，startup probe 一成功就算就緒，在這裡就是一開始監聽的時候。但商店之後還要花 20 秒填快取，這段時間都回 503。沒有人問過它能不能接收流量。
        zh-Hans: 没有就绪探针的话，启动探针一成功就算就绪，在这里就是一开始监听的时候。但商店之后还要花 20 秒填缓存，这段时间都回 503。没有人问过它能不能接收流量。
  - say:
      en: |
        A **readiness probe** asks: *can you take requests?* A Pod that isn't ready is not restarted. It just gets no traffic, and
        a rollout waits for it.

        **Your task:** give `shop` a readiness probe on `/ready`, and keep the other two. This starts another rollout, which
        must not lose a single request.

            KUBE_EDITOR=nano kubectl edit deployment shop

        (The old Pods lose nothing, thanks to a five-second `preStop` hook. The lesson *Zero lost requests* explains why.)
      zh-Hant: |
        說得準確一點：*我可以收請求了嗎*？是 **readiness probe** 的問題。沒就緒的 Pod 不會被重啟，只是收不到請求，而更版會等它們。

        **任務**：給 `shop` 加上 `/ready` 的 readiness probe，另外兩個留著。改了就會更版：從頭到尾，一個請求都不掉。

            KUBE_EDITOR=nano kubectl edit deployment shop

        （要走的 Pod 不會掉請求：它們有一個會等五秒的 `preStop`。為什麼需要它，《一個請求都不掉》會講。）
      zh-Hans: |
        说得准确一点：*我可以收请求了吗*？是 **就绪探针** 的问题。没就绪的 Pod 不会被重启，只是收不到请求，而发布会等它们。

        **任务**：给 `shop` 加上 `/ready` 的就绪探针，另外两个留着。改了就会发布：从头到尾，一个请求都不丢。

            KUBE_EDITOR=nano kubectl edit deployment shop

        （要走的 Pod 不会丢请求：它们有一个会等五秒的 `preStop`。为什么需要它，《一个请求都不丢》会讲。）
    goal:
      title:
        en: a readiness probe, and a rollout with no losses
        zh-Hant: 有 readiness probe，更版時沒有掉請求
        zh-Hans: 有就绪探针，发布时没有丢请求
      parts:
      - expr: >-
          has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].livenessProbe) &&
          has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].startupProbe)
        met: {en: both probes are kept, zh-Hant: 兩個 probe 都還在, zh-Hans: 两个探针都还在}
        unmet:
          en: "`shop` has to keep its startup probe and its liveness probe."
          zh-Hant: "`shop` 必須保留 startup probe 和 liveness probe。"
          zh-Hans: "`shop` 必须保留启动探针和存活探针。"
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers.all(c, c.readinessProbe.httpGet.path == '/ready' ||
          c.readinessProbe.exec.command.exists(word, word.contains('/ready')))
        met: {en: readiness asks /ready, zh-Hant: readiness 檢查 /ready, zh-Hans: 就绪探针检查 /ready}
        unmet:
          en: "`shop` has no readiness probe on `/ready`."
          zh-Hant: "`shop` 沒有檢查 `/ready` 的 readiness probe。"
          zh-Hans: "`shop` 没有检查 `/ready` 的就绪探针。"
      - expr: >-
          get('Deployment', 'default', 'shop').updatedReplicas >= 2 &&
          pods('default', 'app=shop').size() == get('Deployment', 'default', 'shop').updatedReplicas &&
          pods('default', 'app=shop').all(p, p.ready && !p.deleting && has(p.spec.containers[0].readinessProbe))
        met: {en: the rollout has ended, zh-Hant: 更新已完成, zh-Hans: 更新已完成}
        unmet:
          en: The rollout hasn't ended with two ready Pods yet. Each needs a minute.
          zh-Hant: 更版還沒有以兩個就緒的 Pod 結束。每個要一分鐘。
          zh-Hans: 发布还没有以两个就绪的 Pod 结束。每个要一分钟。
      # In the first 35 s of a new Pod, its predecessors may still be filling their caches.
      - expr: pods('default', 'app=shop').all(p, load('customers').lostSince(int(now() - p.created) - 35) == 0)
        unmet:
          en: Requests were lost during this rollout. It takes another one without losses.
          zh-Hant: 這次更版掉了請求。需要再來一次不掉請求的更版。
          zh-Hans: 这次发布丢了请求。需要再来一次不丢请求的发布。
    hints:
    - en: Keep all three probes. Each checks something different.
      zh-Hant: 三種探測並列，各問各的問題。
      zh-Hans: 三种探针并列，各问各的问题。
    - en: >-
        Write it like the startup probe, with a different name and path. If requests were still lost, try again with
        `kubectl rollout restart deployment shop`.
      zh-Hant: 寫法跟 startup probe 一樣，只是名字和路徑不同。如果還是掉了，`kubectl rollout restart deployment shop` 可以再更版一次。
      zh-Hans: 写法跟启动探针一样，只是名字和路径不同。如果还是丢了，`kubectl rollout restart deployment shop` 可以再发布一次。
    - en: |
        In `KUBE_EDITOR=nano kubectl edit deployment shop`, add this above `livenessProbe:`, lined up with it:

            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2

        Save with **ctrl-s**, leave with **ctrl-x**, and wait two minutes (`esc +`). Or in one line:
        `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2}}]}}}}'`
      zh-Hant: |
        `KUBE_EDITOR=nano kubectl edit deployment shop`，在 `livenessProbe:` 上面、跟它對齊的地方寫上：

            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2

        按 **ctrl-s** 存檔、**ctrl-x** 離開，然後耐心等兩分鐘（`esc +`）。
        或是一行解決：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2}}]}}}}'`
      zh-Hans: |
        `KUBE_EDITOR=nano kubectl edit deployment shop`，在 `livenessProbe:` 上面、跟它对齐的地方写上：

            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2

        按 **ctrl-s** 保存、**ctrl-x** 退出，然后耐心等两分钟（`esc +`）。
        或是一行解决：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2}}]}}}}'`
  solutions:
  - name: three-questions
    run:
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe","value":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":5,"failureThreshold":12}}]'
    - wait-goal 180s
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2}}]'
    - wait-goal 300s
  wrong:
  - name: no-probe-no-restart
    run:
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
    - wait 60s
    detect: "!has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].livenessProbe)"
    because:
      en: It starts now, but nothing will restart it if it hangs. The probe was fine. It just ran too early.
      zh-Hant: 是起來了。但哪天晚上它卡死，就沒有人會重啟它。探測沒有錯，只是開始得太早。
      zh-Hans: 是起来了。但哪天晚上它卡死，就没有人会重启它。探测没有错，只是开始得太早。
  - name: liveness-with-endless-patience
    run:
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/failureThreshold","value":30}]'
    - wait 70s
    detect: get('Deployment', 'default', 'shop').spec.template.spec.containers[0].livenessProbe.failureThreshold > 12
    because:
      en: >-
        That allows the slow start, but a later hang now goes unnoticed for minutes too. A startup probe allows extra time only at
        startup.
      zh-Hant: 現在啟動 40 秒沒問題了，但任何時候卡住兩分半鐘也都沒人管。startup probe 只在一開始有耐心。
      zh-Hans: 现在启动 40 秒没问题了，但任何时候卡住两分半钟也都没人管。启动探针只在一开始有耐心。
  - name: liveness-that-waits
    run:
    - >-
      kubectl patch deployment shop -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"initialDelaySeconds":60},"startupProbe":{"exec":{"command":["true"]},"failureThreshold":6}}]}}}}'
    detect: get('Deployment', 'default', 'shop').spec.template.spec.containers[0].livenessProbe.initialDelaySeconds > 0
    because:
      en: "A fixed delay is a guess: a slower start is killed again, and after a faster one nothing is checked. Remove it, and let a startup probe ask the shop."
      zh-Hant: 固定的延遲只是猜測：啟動慢一點又會被殺掉，快一點則有一段時間沒人檢查。請拿掉它，讓 startup probe 去問商店。
      zh-Hans: 固定的延迟只是猜测：启动慢一点又会被杀掉，快一点则有一段时间没人检查。请拿掉它，让启动探针去问商店。
  debrief:
    en: |
      | probe | asks | if it fails |
      |---|---|---|
      | startup | have you started? | other probes wait; restart after `failureThreshold` |
      | liveness | are you still working? | restart the container, with TERM and the grace period |
      | readiness | can you take requests? | remove the Pod from Services; no restart |

      Keep **liveness** simple. If it checks the database, a slow database restarts all your Pods. Make **readiness** accurate.
      With no probes, a container counts as ready as soon as it runs.

      Look again: in the events (`esc :timeline`), count the seconds from *Started* to *Killing* before your change. The probes ran at 0, 5
      and 10 seconds, plus a random offset.
    zh-Hant: |
      | 探測 | 問什麼 | 答案是「否」的時候 |
      |---|---|---|
      | startup | 起來了嗎？ | 再等，其他探測不執行；超過 `failureThreshold` 就重啟 |
      | liveness | 還正常嗎？ | 重啟容器，照樣有 TERM 和寬限期 |
      | readiness | 可以收請求嗎？ | 移出 Service，不動它 |

      **liveness** 要簡單：不能去問資料庫，不然資料庫一慢，所有 Pod 都會被重啟。**readiness** 要準確。什麼探測都沒有的話，
      容器一跑起來就算就緒。

      再看一次：在事件（`esc :timeline`）裡數數你改之前，從 *Started* 到 *Killing* 隔幾秒：探測在第 0、5、10 秒，再加減一點隨機的起點。
    zh-Hans: |
      | 探针 | 问什么 | 答案是“否”的时候 |
      |---|---|---|
      | startup | 起来了吗？ | 再等，其他探针不执行；超过 `failureThreshold` 就重启 |
      | liveness | 还正常吗？ | 重启容器，照样有 TERM 和宽限期 |
      | readiness | 可以收请求吗？ | 移出 Service，不动它 |

      **liveness** 要简单：不能去问数据库，不然数据库一慢，所有 Pod 都会被重启。**readiness** 要准确。什么探测都没有的话，
      容器一跑起来就算就绪。

      再看一次：在事件（`esc :timeline`）里数数你改之前，从 *Started* 到 *Killing* 隔几秒：探测在第 0、5、10 秒，再加减一点随机的起点。
