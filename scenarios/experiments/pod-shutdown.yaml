apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: pod-shutdown
  labels: {subject: sigterm, order: "21", lesson: sigterm}
spec:
  title: {en: Three ways to get SIGTERM, zh-Hant: 收到 SIGTERM 的三種結果, zh-Hans: 收到 SIGTERM 的三种结果}
  summary:
    en: "Three Pods are deleted and get SIGTERM: a web server, a script with a trap, and a plain sleep command."
    zh-Hant: 三個 Pod 被刪除並收到 SIGTERM：一個網頁伺服器、一個有 trap 的腳本，和一個單純的 sleep 指令。
    zh-Hans: 三个 Pod 被删除并收到 SIGTERM：一个 Web 服务器、一个有 trap 的脚本，和一个单纯的 sleep 命令。
  cluster: {nodes: 2}
  timeline:
  - at: 10s
    break: sigterm
    target: web
    expect: {exitCode: 0, requestsLost: ">= 1"}
    say:
      en: >-
        Deleting a Pod sends SIGTERM to its main process. web exits immediately with code 0. It has only one replica, so
        watch requests fail until the replacement is ready.
      zh-Hant: 刪除 Pod 時，它的主行程會收到 SIGTERM。web 會立刻結束，結束碼是 0。它只有一個副本，所以在替補的 Pod 就緒之前，請求都會失敗。
      zh-Hans: 删除 Pod 时，它的主进程会收到 SIGTERM。web 会立即退出，退出码是 0。它只有一个副本，所以在替补的 Pod 就绪之前，请求都会失败。
  - at: 20s
    break: sigterm
    target: packer
    expect: {exitCode: 0}
    say:
      en: >-
        packer's script handles SIGTERM with a `trap`, which takes 3s to finish the last order. Kubernetes waits for up
        to 30s, the default grace period. Watch it exit with code 0.
      zh-Hant: packer 的腳本用 `trap` 處理 SIGTERM，花 3 秒做完最後一張訂單。Kubernetes 最多等 30 秒，也就是預設的寬限期。注意它會正常結束，結束碼是 0。
      zh-Hans: packer 的脚本用 `trap` 处理 SIGTERM，花 3 秒做完最后一张订单。Kubernetes 最多等 30 秒，也就是默认的宽限期。注意它会正常退出，退出码是 0。
  - at: 30s
    break: sigterm
    target: worker
    expect: {exitCode: 137, secondsToStop: ">= 20"}
    say:
      en: worker runs `sleep` as PID 1, and has no handler for SIGTERM. Its grace period is 20s.
      zh-Hant: worker 以 PID 1 執行 `sleep`，沒有 SIGTERM 的處理常式。它的寬限期是 20 秒。
      zh-Hans: worker 以 PID 1 运行 `sleep`，没有 SIGTERM 的处理函数。它的宽限期是 20 秒。
    predict:
      ask: {en: "When will its container stop?", zh-Hant: 它的容器何時會停止？, zh-Hans: 它的容器何时会停止？}
      options:
      - {en: Immediately, zh-Hant: 立刻, zh-Hans: 立即}
      - {en: After 20s, zh-Hant: 20 秒後, zh-Hans: 20 秒后}
      - {en: When `sleep` ends, zh-Hant: 等 `sleep` 結束, zh-Hans: 等 `sleep` 结束}
      answer: After 20s
      because:
        en: >-
          PID 1 ignores SIGTERM unless it has a handler. The Pod stayed Terminating for its whole grace period. Then
          SIGKILL ended it with exit code 137.
        zh-Hant: PID 1 沒有處理常式就會忽略 SIGTERM。Pod 在整個寬限期內都停在 Terminating，然後被 SIGKILL 終止，結束碼是 137。
        zh-Hans: PID 1 没有处理函数就会忽略 SIGTERM。Pod 在整个宽限期内都停在 Terminating，然后被 SIGKILL 终止，退出码是 137。
  - at: 55s
    say:
      en: A deleted Pod still gets requests for a moment. Give web a second replica, and delay its SIGTERM by at least 3s.
      zh-Hant: 被刪除的 Pod 還會短暫收到請求。請替 web 加上第二個副本，並把它的 SIGTERM 延後至少 3 秒。
      zh-Hans: 被删除的 Pod 还会短暂收到请求。请给 web 加上第二个副本，并把它的 SIGTERM 延后至少 3 秒。
    goal:
      title: {en: web's Pods can be deleted safely, zh-Hant: web 的 Pod 可以安全地刪除, zh-Hans: web 的 Pod 可以安全地删除}
      parts:
      - {check: {deployment/web: {ready: ">= 2"}}, met: {en: 2 Pods are ready, zh-Hant: 2 個 Pod 已就緒, zh-Hans: 2 个 Pod 已就绪}}
      - expr: >-
          pods('default', 'app=web').map(p, p.spec.containers[0].lifecycle.preStop).all(hook,
          has(hook.sleep) ? hook.sleep.seconds >= 3 : hook.exec.command.exists(word, word.contains('sleep')))
        met: {en: SIGTERM is delayed, zh-Hant: SIGTERM 已延後, zh-Hans: SIGTERM 已延后}
        unmet: {en: A web Pod would get SIGTERM too soon., zh-Hant: 有 web Pod 會太早收到 SIGTERM。, zh-Hans: 有 web Pod 会太早收到 SIGTERM。}
    hints:
    - {en: A container's preStop hook runs before SIGTERM., zh-Hant: 容器的 preStop 會在 SIGTERM 之前執行。, zh-Hans: 容器的 preStop 会在 SIGTERM 之前运行。}
    - en: Use `kubectl edit` to set `replicas`, and the container's `lifecycle.preStop.sleep.seconds`.
      zh-Hant: 用 `kubectl edit` 設定 `replicas`，以及容器的 `lifecycle.preStop.sleep.seconds`。
      zh-Hans: 用 `kubectl edit` 设置 `replicas`，以及容器的 `lifecycle.preStop.sleep.seconds`。
    solution:
    - kubectl scale deployment/web --replicas=2
    - kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  - at: 1m
    break: sigterm
    target: web
    count: 2
    expect: {requestsLost: 0, exitCode: 0}
    say:
      en: Now two web Pods are deleted at once. The preStop hook keeps them serving while their replacements start, so no request should fail.
      zh-Hant: 現在同時刪除兩個 web Pod。替補的 Pod 啟動期間，preStop 讓它們繼續服務，所以應該不會有請求失敗。
      zh-Hans: 现在同时删除两个 web Pod。替补的 Pod 启动期间，preStop 让它们继续服务，所以应该不会有请求失败。
  duration: 1m12s
  variants:
  - name: 2s of grace for packer
    patches: [{kind: Deployment, metadata: {name: packer}, spec: {template: {spec: {terminationGracePeriodSeconds: 2}}}}]
  debrief:
    en: |
      - With one replica, even a clean exit makes requests fail. Run at least two, and delay SIGTERM with a preStop hook.
      - The grace period must be longer than the cleanup. With only 2s, packer is killed before it finishes.
      - PID 1 ignores SIGTERM unless it has a handler. Add one, or SIGKILL ends the process (exit code 137).
    zh-Hant: |
      - 只有一個副本時，即使正常結束，請求也會失敗。至少要有兩個副本，並用 preStop 延後 SIGTERM。
      - 寬限期必須比收尾的時間長。只給 2 秒，packer 還沒做完就會被強制終止。
      - PID 1 沒有處理常式就會忽略 SIGTERM。請加上處理常式，否則行程會被 SIGKILL 終止（結束碼 137）。
    zh-Hans: |
      - 只有一个副本时，即使正常退出，请求也会失败。至少要有两个副本，并用 preStop 延后 SIGTERM。
      - 宽限期必须比收尾的时间长。只给 2 秒，packer 还没做完就会被强制终止。
      - PID 1 没有处理函数就会忽略 SIGTERM。请加上处理函数，否则进程会被 SIGKILL 终止（退出码 137）。
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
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
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      terminationGracePeriodSeconds: 20
      containers:
      - {name: worker, image: "busybox:1.36", command: [sleep, "86400"]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packer}
spec:
  selector: {matchLabels: {app: packer}}
  template:
    metadata: {labels: {app: packer}}
    spec:
      containers:
      - name: packer
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          trap 'echo packing the last order; sleep 3; echo all packed; exit 0' TERM
          sleep 86400 & wait
