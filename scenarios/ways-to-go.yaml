apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: ways-to-go
  labels: {track: shutdown, level: "2", order: "54"}
spec:
  title: {en: "nginx, Java, workers", zh-Hant: "nginx、Java、worker", zh-Hans: "nginx、Java、worker"}
  summary:
    en: Three programs can shut down gracefully, each in its own way. None of them gets the chance.
    zh-Hant: 三個程式都能優雅關閉，各有各的方式，卻都沒有機會做到。
    zh-Hans: 三个程序都能优雅关闭，各有各的方式，却都没有机会做到。
  minutes: 15
  maps: [CKAD/application-design-build, CKAD/application-observability-maintenance]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  images:
  - name: acme/nginx
    about: >-
      The nginx of this lesson, built by somebody who left out STOPSIGNAL: TERM stops it fast and cuts downloads off, QUIT lets it finish them. Every download takes 18 seconds.
    tags: ["1"]
    size: 71000000
    entrypoint: [/usr/sbin/nginx, -g, daemon off;]
    expose: [80]
    shell: dash
    tools: gnu
    programs:
    - path: /usr/sbin/nginx
      log: [{text: "[notice] 1#1: start worker processes", stderr: true}]
      listen:
      - port: "80"
        after: 50ms
        routes:
        - {path: /ready, body: "ready\n", latency: 1ms}
        - {path: "*", body: "a long file\n", latency: 18s}
      memory: {start: 6Mi}
      signals:
        TERM: {log: ["[notice] 1#1: signal 15 (SIGTERM) received, exiting"], exit: 0, after: 20ms}
        QUIT: {log: ["[notice] 1#1: signal 3 (SIGQUIT) received, gracefully shutting down"], exit: 0, after: 20ms, drain: true, keepListening: true}
  - name: acme/orders
    about: >-
      The Java program of this lesson: on TERM its shutdown hooks write four seconds of orders to the disk, and then it exits with 143, as every JVM does.
    tags: ["1"]
    size: 180000000
    entrypoint: [/opt/java/bin/java, -jar, /app.jar]
    shell: dash
    tools: gnu
    files:
      /start.sh: |
        #!/bin/sh
        # The entrypoint of the orders: settings first, then the program.
        JAVA_OPTS=-Xmx256m
        echo "start.sh: JAVA_OPTS=$JAVA_OPTS"
        /opt/java/bin/java $JAVA_OPTS -jar /app.jar
        echo "start.sh: java exited with $?"
    programs:
    - path: /opt/java/bin/java
      log: [{text: "orders: started in 2.1 seconds"}]
      memory: {start: 128Mi}
      signals:
        TERM: {log: ["orders: shutdown hook: writing the open orders"], exit: 143, after: 4s, lastLog: ["orders: written"]}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: files}
    spec:
      selector: {app: files}
      ports: [{port: 80}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: files}
    spec:
      replicas: 2
      selector: {matchLabels: {app: files}}
      template:
        metadata: {labels: {app: files}}
        spec:
          containers:
          - name: nginx
            image: acme/nginx:1
            readinessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 2}
            lifecycle: {preStop: {sleep: {seconds: 5}}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orders}
    spec:
      replicas: 1
      selector: {matchLabels: {app: orders}}
      template:
        metadata: {labels: {app: orders}}
        spec:
          containers:
          - name: orders
            image: acme/orders:1
            command: [sh, /start.sh]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: encoder}
    spec:
      replicas: 1
      selector: {matchLabels: {app: encoder}}
      template:
        metadata: {labels: {app: encoder}}
        spec:
          terminationGracePeriodSeconds: 10
          containers:
          - name: encoder
            image: podlab/worker:1
            env: [{name: INTERVAL, value: "45"}]
  load:
  - {name: downloads, target: "http://files", rate: 5, timeout: 30s}
  settle: 60s
  steps:
  - say:
      en: |
        **files** runs nginx, and each download takes 18 seconds. It has a readiness probe and a `preStop` sleep. Yet every
        restart cuts off some downloads:

            kubectl rollout restart deployment files
            kubectl logs -l app=files

        nginx stops **immediately** on `TERM` and **gracefully** on `QUIT`. The official image sets `STOPSIGNAL SIGQUIT`, but this
        one doesn't.

        **Your task:** restart `files` without losing a download. You can set a container's stop signal in its manifest:

            kubectl explain pod.spec.containers.lifecycle.stopSignal
      zh-Hant: |
        **files** 是一個 nginx，每次下載要 18 秒。它有 readiness probe，也有等 endpoint 生效的 `preStop`。
        可是每次重啟還是會斷掉幾個：

            kubectl rollout restart deployment files
            kubectl logs -l app=files

        nginx 收到 `TERM` 是**快速**結束，收到 `QUIT` 才是**優雅**結束。官方 image 要的是 QUIT（`STOPSIGNAL SIGQUIT`），
        做這個 image 的人漏了那行。

        **任務**：重啟 `files`，一個下載都不掉。容器可以自己指定訊號：

            kubectl explain pod.spec.containers.lifecycle.stopSignal
      zh-Hans: |
        **files** 是一个 nginx，每次下载要 18 秒。它有就绪探针，也有等 endpoint 生效的 `preStop`。可是每次重启还是会断丢几个：

            kubectl rollout restart deployment files
            kubectl logs -l app=files

        nginx 收到 `TERM` 是**快速**结束，收到 `QUIT` 才是**优雅**结束。官方镜像要的是 QUIT（`STOPSIGNAL SIGQUIT`），
        做这个镜像的人漏了那行。

        **任务**：重启 `files`，一个下载都不丢。容器可以自己指定信号：

            kubectl explain pod.spec.containers.lifecycle.stopSignal
    predict:
      ask:
        en: What decides a container's stop signal?
        zh-Hant: 容器先收到哪個訊號，由誰決定？
        zh-Hans: 容器先收到哪个信号，由谁决定？
      options:
      - {en: "It is always SIGTERM", zh-Hant: "一律是 SIGTERM", zh-Hans: "一律是 SIGTERM"}
      - en: The manifest, then the image; SIGTERM by default
        zh-Hant: 先看 manifest，再看 image，都沒有就是 SIGTERM
        zh-Hans: 先看清单，再看镜像，都没有就是 SIGTERM
      - {en: "The node", zh-Hant: "節點", zh-Hans: "节点"}
      answer: 1
      because:
        en: >-
          The container's `lifecycle.stopSignal` overrides the image's `STOPSIGNAL`. A Pod that sets it must also name its
          operating system: `os: {name: linux}`.
        zh-Hant: "容器的 `lifecycle.stopSignal` 優先於 image 的 `STOPSIGNAL`。指定訊號的 Pod 還要寫明作業系統：`os: {name: linux}`。"
        zh-Hans: "容器的 `lifecycle.stopSignal` 优先于镜像的 `STOPSIGNAL`。指定信号的 Pod 还要写明操作系统：`os: {name: linux}`。"
    goal:
      title:
        en: files restarts without losing a download
        zh-Hant: 重啟 files，沒有掉下載
        zh-Hans: 重启 files，没有丢下载
      parts:
      - expr: pods('default', 'app=files').exists(p, p.created >= step_began())
        met: {en: a restart has begun, zh-Hant: 重啟已開始, zh-Hans: 重启已开始}
        unmet:
          en: "`files` has not been restarted."
          zh-Hant: "`files` 還沒有重啟。"
          zh-Hans: "`files` 还没有重启。"
      - expr: pods('default', 'app=files').all(p, p.ready && !p.deleting && p.created >= step_began())
        met: {en: all Pods are replaced, zh-Hant: Pod 都已換新, zh-Hans: Pod 都已换新}
        unmet:
          en: Not every Pod of `files` has been replaced yet.
          zh-Hant: "`files` 的 Pod 還沒有全部換掉。"
          zh-Hans: "`files` 的 Pod 还没有全部换掉。"
      - expr: pods('default', 'app=files').all(p, load('downloads').lostSince(now() - p.created) == 0)
        met: {en: no download lost, zh-Hant: 沒有掉下載, zh-Hans: 没有丢下载}
        unmet:
          en: Downloads were lost since the last restart began. A fix only helps the Pods that already have it.
          zh-Hant: 上一次重啟開始後有下載中斷。修正只對已經帶著它的 Pod 有效。
          zh-Hans: 上一次重启开始后有下载中断。修正只对已经带着它的 Pod 有效。
      hold: 3s
    hints:
    - en: TERM cuts off running downloads. Which signal lets nginx finish them?
      zh-Hant: 下載到一半，TERM 太快了。nginx 收到哪個訊號才會等下載完成？
      zh-Hans: 下载到一半，TERM 太快了。nginx 收到哪个信号才会等下载完成？
    - when: get('Deployment', 'default', 'files').spec.template.spec.containers.exists(c, has(c.lifecycle) && has(c.lifecycle.stopSignal))
      say:
        en: The signal is right, but the Pods you just replaced didn't have it yet. Restart once more and wait a minute.
        zh-Hant: 訊號對了。剛才換掉的是還沒套用的 Pod；現在再重啟一次，等一分鐘。
        zh-Hans: 信号对了。刚才换掉的是还没应用的 Pod；现在再重启一次，等一分钟。
      otherwise:
        en: >-
          `KUBE_EDITOR=nano kubectl edit deployment files`: add `stopSignal: SIGQUIT` under `lifecycle`, and `os: {name: linux}` beside
          `containers`. Then restart once more: the first Pods still had the old signal.
        zh-Hant: "`KUBE_EDITOR=nano kubectl edit deployment files`：在 `lifecycle` 底下加 `stopSignal: SIGQUIT`，在 `containers` 旁邊加 `os: {name: linux}`。然後再重啟一次：第一輪的 Pod 還是舊訊號。"
        zh-Hans: "`KUBE_EDITOR=nano kubectl edit deployment files`：在 `lifecycle` 底下加 `stopSignal: SIGQUIT`，在 `containers` 旁边加 `os: {name: linux}`。然后再重启一次：第一轮的 Pod 还是旧信号。"
    - en: |
        Type: `kubectl patch deployment files -p '{"spec":{"template":{"spec":{"os":{"name":"linux"},"containers":[{"name":"nginx","lifecycle":{"stopSignal":"SIGQUIT"}}]}}}}'`
        A minute later: `kubectl rollout restart deployment files`.
      zh-Hant: |
        輸入：`kubectl patch deployment files -p '{"spec":{"template":{"spec":{"os":{"name":"linux"},"containers":[{"name":"nginx","lifecycle":{"stopSignal":"SIGQUIT"}}]}}}}'` 一分鐘後：`kubectl rollout restart deployment files`。
      zh-Hans: |
        输入：`kubectl patch deployment files -p '{"spec":{"template":{"spec":{"os":{"name":"linux"},"containers":[{"name":"nginx","lifecycle":{"stopSignal":"SIGQUIT"}}]}}}}'` 一分钟后：`kubectl rollout restart deployment files`。
  - say:
      en: |
        **orders** is a Java program. On SIGTERM, a JVM runs its shutdown hooks and exits with **143**. Here the hooks take four
        seconds to save open orders. But try it:

            kubectl exec deploy/orders -- cat /start.sh
            kubectl delete pod -l app=orders

        It takes 30 seconds, and the orders are lost.

        **Your task:** make a deleted `orders` Pod save its orders and exit with 143 within 10 seconds.
      zh-Hant: |
        **orders** 是 Java 程式。JVM 收到 SIGTERM 會執行 shutdown hook，這裡是花四秒把未完成的訂單存起來，然後以 **143** 結束。
        可是：

            kubectl exec deploy/orders -- cat /start.sh
            kubectl delete pod -l app=orders

        要三十秒，訂單也沒了。

        **任務**：被刪除的 `orders` 存好訂單，在 10 秒內以 143 結束。
      zh-Hans: |
        **orders** 是 Java 程序。JVM 收到 SIGTERM 会执行 shutdown hook，这里是花四秒把未完成的订单存起来，然后以 **143** 结束。
        可是：

            kubectl exec deploy/orders -- cat /start.sh
            kubectl delete pod -l app=orders

        要三十秒，订单也没了。

        **任务**：被删除的 `orders` 存好订单，在 10 秒内以 143 结束。
    picture: {puzzle: true}
    goal:
      title:
        en: orders exits with 143 within 10 seconds
        zh-Hant: orders 在 10 秒內以 143 結束
        zh-Hans: orders 在 10 秒内以 143 结束
      parts:
      - expr: exits('default', 'app=orders').exists(e, e.deleted && e.code == 143 && e.seconds <= 10)
        met: {en: exited 143 in time, zh-Hant: 及時以 143 結束, zh-Hans: 及时以 143 结束}
        unmet:
          en: No deleted `orders` Pod has exited with 143 within 10 seconds. After a fix, delete the new Pod too.
          zh-Hant: 還沒有被刪除的 `orders` Pod 在 10 秒內以 143 結束。修正之後，新的 Pod 也要刪一次。
          zh-Hans: 还没有被删除的 `orders` Pod 在 10 秒内以 143 结束。修正之后，新的 Pod 也要删一次。
      - expr: exits('default', 'app=orders').exists(e, e.deleted && e.code == 143 && e.seconds >= 3 && e.seconds <= 10)
        unmet:
          en: The container exited before java had its four seconds to save the orders.
          zh-Hant: java 還沒得到儲存訂單所需的四秒，容器就結束了。
          zh-Hans: java 还没得到保存订单所需的四秒，容器就结束了。
    hints:
    - en: What is PID 1, the shell or java? `kubectl exec deploy/orders -- ps`.
      zh-Hant: PID 1 是誰，shell 還是 java？`kubectl exec deploy/orders -- ps`。
      zh-Hans: PID 1 是谁，shell 还是 java？`kubectl exec deploy/orders -- ps`。
    - en: >-
        A start script should end with `exec java …`. You can't change the script in the image, but the container's `command` can
        skip it.
      zh-Hant: 啟動腳本的最後一行該是 `exec java …`。image 裡的腳本你不能改，但容器的 `command` 可以不用它。
      zh-Hans: 启动脚本的最后一行该是 `exec java …`。镜像里的脚本你不能改，但容器的 `command` 可以不用它。
    - en: |
        Type: `kubectl patch deployment orders -p '{"spec":{"template":{"spec":{"containers":[{"name":"orders","command":["/opt/java/bin/java","-Xmx256m","-jar","/app.jar"]}]}}}}'`
        When the new Pod runs: `kubectl delete pod -l app=orders`.
      zh-Hant: |
        輸入：`kubectl patch deployment orders -p '{"spec":{"template":{"spec":{"containers":[{"name":"orders","command":["/opt/java/bin/java","-Xmx256m","-jar","/app.jar"]}]}}}}'` 新的 Pod 跑起來之後：`kubectl delete pod -l app=orders`。
      zh-Hans: |
        输入：`kubectl patch deployment orders -p '{"spec":{"template":{"spec":{"containers":[{"name":"orders","command":["/opt/java/bin/java","-Xmx256m","-jar","/app.jar"]}]}}}}'` 新的 Pod 跑起来之后：`kubectl delete pod -l app=orders`。
  - say:
      en: |
        **encoder** takes films from a queue and spends 45 seconds on each. It does handle SIGTERM: it finishes the current film
        and exits. It only *acknowledges* a film to the queue when it's done.

            kubectl delete pod -l app=encoder
            kubectl logs -l app=encoder

        **Your task:** let the encoder finish its film and exit with **0**, whenever it is deleted.
      zh-Hant: |
        **encoder** 從佇列一部一部拿影片來轉檔，一部 45 秒。它會處理 SIGTERM：會把手上的做完再結束，做完才向佇列*確認*（ack）。

            kubectl delete pod -l app=encoder
            kubectl logs -l app=encoder

        **任務**：被刪除的 encoder 要把影片做完：以 **0** 結束，不管何時刪除。
      zh-Hans: |
        **encoder** 从队列一部一部拿视频来转码，一部 45 秒。它会处理 SIGTERM：会把手上的做完再结束，做完才向队列*确认*（ack）。

            kubectl delete pod -l app=encoder
            kubectl logs -l app=encoder

        **任务**：被删除的 encoder 要把视频做完：以 **0** 结束，不管何时删除。
    predict:
      ask:
        en: Its Pod has a grace period of 10 seconds. What happens to the film?
        zh-Hant: 它的 Pod 只有 10 秒寬限期。影片會怎樣？
        zh-Hans: 它的 Pod 只有 10 秒宽限期。视频会怎样？
      options:
      - {en: "It is finished, since SIGTERM is handled", zh-Hant: "會做完，訊號有處理", zh-Hans: "会做完，信号有处理"}
      - en: The worker is killed, and the queue hands the film out again
        zh-Hant: 做到一半被殺；佇列會交給別人，從頭再做
        zh-Hans: 做到一半被杀；队列会交给别人，从头再做
      - {en: "It is silently lost", zh-Hant: "丟了，沒有人知道", zh-Hans: "丢了，没有人知道"}
      answer: 1
      because:
        en: >-
          The film was never acknowledged, so the queue delivers it again. That's why workers acknowledge last, and why their work
          must be safe to repeat (idempotent).
        zh-Hant: 因為最後才 ack，佇列會再送一次。所以 worker 要最後才確認，而且同一件事做兩次也要無害（idempotent）。
        zh-Hans: 因为最后才 ack，队列会再送一次。所以 worker 要最后才确认，而且同一件事做两次也要无害（idempotent）。
    goal:
      title:
        en: a deleted encoder finishes and exits with 0
        zh-Hant: 被刪除的 encoder 做完才結束，exit code 0
        zh-Hans: 被删除的 encoder 做完才结束，退出码 0
      parts:
      - expr: replicasets('default', 'app=encoder').exists(r, r.spec.template.spec.terminationGracePeriodSeconds >= 45)
        met: {en: enough time per film, zh-Hant: 時間夠做完影片, zh-Hans: 时间够做完视频}
        unmet:
          en: A deleted encoder does not get the 45 seconds that a film can take.
          zh-Hant: 被刪除的 encoder 得不到一部影片所需的 45 秒。
          zh-Hans: 被删除的 encoder 得不到一部影片所需的 45 秒。
      - expr: >-
          exits('default', 'app=encoder').exists(e, e.deleted && e.code == 0 &&
            replicasets('default', 'app=encoder').exists(r, e.pod.startsWith(r.name) &&
            r.spec.template.spec.terminationGracePeriodSeconds >= 45))
        unmet:
          en: No encoder with the new setting has been deleted and exited with 0 yet.
          zh-Hant: 還沒有帶著新設定的 encoder 被刪除並以 0 結束。
          zh-Hans: 还没有带着新设置的 encoder 被删除并以 0 结束。
    hints:
    - en: "Delete the Pod and press `esc t`. Exit code 137 after 10 seconds means that time was up."
      zh-Hant: 刪除 Pod 後按 `esc t`。10 秒後 exit code 137，表示時間到了。
      zh-Hans: 删除 Pod 后按 `esc t`。10 秒后退出码 137，表示时间到了。
    - en: The grace period must cover the longest job. Set `terminationGracePeriodSeconds` in the template.
      zh-Hant: 寬限期要涵蓋最長的一件工作：範本裡的 `terminationGracePeriodSeconds`。
      zh-Hans: 宽限期要涵盖最长的一件工作：模板里的 `terminationGracePeriodSeconds`。
    - en: |
        Type: `kubectl patch deployment encoder -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60}}}}'` When the
        old Pod is gone and the new one has run for a few seconds: `kubectl delete pod -l app=encoder`.
      zh-Hant: |
        輸入：`kubectl patch deployment encoder -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60}}}}'` 舊的走了、
        新的也做了幾秒之後：`kubectl delete pod -l app=encoder`。
      zh-Hans: |
        输入：`kubectl patch deployment encoder -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60}}}}'` 旧的走了、
        新的也做了几秒之后：`kubectl delete pod -l app=encoder`。
  solutions:
  - name: each-in-its-own-way
    run:
    - answer 2
    - >-
      kubectl patch deployment files -p
      '{"spec":{"template":{"spec":{"os":{"name":"linux"},"containers":[{"name":"nginx","lifecycle":{"stopSignal":"SIGQUIT"}}]}}}}'
    - wait 90s
    - kubectl rollout restart deployment files
    - wait-goal 2m
    - &orders >-
      kubectl patch deployment orders -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"orders","command":["/opt/java/bin/java","-Xmx256m","-jar","/app.jar"]}]}}}}'
    - wait 50s
    - kubectl delete pod -l app=orders
    - answer 2
    - &encoder >-
      kubectl patch deployment encoder -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60}}}}'
    - wait 35s
    - kubectl delete pod -l app=encoder --wait=false
    - wait-goal 60s
  - name: quit-in-the-hook
    run:
    - answer 2
    - >-
      kubectl patch deployment files -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","lifecycle":{"preStop":{"sleep":null,"exec":{"command":["sh","-c","sleep 5; kill -QUIT 1; sleep 22"]}}}}]}}}}'
    - wait 90s
    - kubectl rollout restart deployment files
    - wait-goal 2m
    - >-
      kubectl patch deployment orders -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"orders","command":["sh","-c","exec java -Xmx256m -jar /app.jar"],"env":[{"name":"PATH","value":"/opt/java/bin:/usr/bin:/bin"}]}]}}}}'
    - wait 50s
    - kubectl delete pod -l app=orders
    - answer 2
    - *encoder
    - wait 35s
    - kubectl delete pod -l app=encoder --wait=false
    - wait-goal 60s
  wrong:
  - name: longer-sleep
    run:
    - answer 2
    - >-
      kubectl patch deployment files -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","lifecycle":{"preStop":{"sleep":{"seconds":12}}}}]}}}}'
    - wait 90s
    - kubectl rollout restart deployment files
    - wait 60s
    detect: >-
      get('Deployment', 'default', 'files').spec.template.spec.containers.exists(c, !has(c.lifecycle.stopSignal) &&
        has(c.lifecycle.preStop) && has(c.lifecycle.preStop.sleep) && c.lifecycle.preStop.sleep.seconds > 10 &&
        c.lifecycle.preStop.sleep.seconds <= 18)
    because:
      en: >-
        No new requests arrive during the sleep, so short downloads finish. But TERM still cuts off any that outlast it. Send QUIT
        instead.
      zh-Hant: sleep 的時候沒有新的請求進來，短的下載做得完。但之後的 TERM 還是快速結束，比 sleep 更久的下載照樣斷。請改送 QUIT。
      zh-Hans: sleep 的时候没有新的请求进来，短的下载做得完。但之后的 TERM 还是快速结束，比 sleep 更久的下载照样断。请改送 QUIT。
  - name: forward-nothing
    run:
    - answer 2
    - >-
      kubectl patch deployment orders -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":120}}}}'
    - wait 60s
    - kubectl delete pod -l app=orders --wait=false
    - wait 60s
    detect: get('Deployment', 'default', 'orders').spec.template.spec.terminationGracePeriodSeconds > 30
    because:
      en: The JVM never gets the signal, so it never starts saving. Now you just wait longer for SIGKILL. Make java PID 1.
      zh-Hant: JVM 什麼都沒收到，四秒的工作根本沒開始。現在你要等兩分鐘才等到 SIGKILL。讓 java 當 PID 1。
      zh-Hans: JVM 什么都没收到，四秒的工作根本没开始。现在你要等两分钟才等到 SIGKILL。让 java 当 PID 1。
  debrief:
    en: |
      **Send each program the right signal, and give it enough time.**

      | program | signal | exit code | note |
      |---|---|---|---|
      | nginx | QUIT graceful, TERM fast | 0 | `STOPSIGNAL`, `lifecycle.stopSignal`, or a `preStop` hook |
      | Java | TERM runs the shutdown hooks | 143, a success | `exec java`; hooks and drain shorter than the grace period |
      | node, Python | TERM, only with a handler | yours | never `npm start` as PID 1 |
      | queue worker | TERM: finish, or hand back | 0 | acknowledge last; idempotent; grace ≥ the longest job |

      The grace period covers `preStop` **and** everything after the signal.

      Look again: rewind to a deletion of `orders`, select the Pod with `esc` and the arrows, then press `w`. Which process got
      SIGTERM?
    zh-Hant: |
      **給每個程式送對的訊號，並給它足夠的時間**。

      | 程式 | 訊號 | exit code | 注意 |
      |---|---|---|---|
      | nginx | QUIT 優雅，TERM 快速 | 0 | `STOPSIGNAL`、`lifecycle.stopSignal`，或 `preStop` |
      | Java | TERM 會執行 shutdown hook | 143，算成功 | `exec java`；hook 和 drain 要比寬限期短 |
      | node、Python | TERM，要有 handler 才行 | 自己定 | 別讓 `npm start` 當 PID 1 |
      | 佇列 worker | TERM：做完，或還回去 | 0 | 最後才 ack；idempotent；寬限期 ≥ 最長的工作 |

      寬限期要涵蓋 `preStop` **加上**訊號之後的一切。

      再看一次：倒轉到刪除 `orders` 的時候，用 `esc` 和方向鍵選那個 Pod，再按 `w`：是哪個行程收到 SIGTERM？
    zh-Hans: |
      **给每个程序送对的信号，并给它足够的时间**。

      | 程序 | 信号 | 退出码 | 注意 |
      |---|---|---|---|
      | nginx | QUIT 优雅，TERM 快速 | 0 | `STOPSIGNAL`、`lifecycle.stopSignal`，或 `preStop` |
      | Java | TERM 会执行 shutdown hook | 143，算成功 | `exec java`；hook 和 drain 要比宽限期短 |
      | node、Python | TERM，要有 handler 才行 | 自己定 | 别让 `npm start` 当 PID 1 |
      | 队列 worker | TERM：做完，或还回去 | 0 | 最后才 ack；idempotent；宽限期 ≥ 最长的工作 |

      宽限期要涵盖 `preStop` **加上**信号之后的一切。

      再看一次：倒回到删除 `orders` 的时候，用 `esc` 和方向键选那个 Pod，再按 `w`：是哪个进程收到 SIGTERM？
