apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: pod-shutdown
  labels: {subject: sigterm, order: "21", lesson: sigterm}
spec:
  title: {en: Three ways to get SIGTERM, zh-Hant: 收到 SIGTERM 的三種結果, zh-Hans: 收到 SIGTERM 的三种结果}
  summary:
    en: >-
      Three Pods are deleted and get SIGTERM. One exits immediately, one finishes its work first, and one ignores the
      signal.
    zh-Hant: 三個 Pod 被刪除並收到 SIGTERM。一個立刻結束，一個先做完手上的工作，一個忽略訊號。
    zh-Hans: 三个 Pod 被删除并收到 SIGTERM。一个立即退出，一个先做完手上的工作，一个忽略信号。
  cluster: {nodes: 2}
  timeline:
  - at: 10s
    break: sigterm
    target: web
    expect: {exitCode: 0}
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
    expect: {exitCode: 137}
    say:
      en: >-
        worker runs `sleep` as PID 1, and PID 1 ignores SIGTERM unless it has a handler. The Pod stays Terminating for
        its whole 20s grace period. Then SIGKILL ends it with exit code 137.
      zh-Hant: worker 以 PID 1 執行 `sleep`，而 PID 1 沒有處理常式就會忽略 SIGTERM。Pod 在整個 20 秒的寬限期內都停在 Terminating，然後被 SIGKILL 終止，結束碼是 137。
      zh-Hans: worker 以 PID 1 运行 `sleep`，而 PID 1 没有处理函数就会忽略 SIGTERM。Pod 在整个 20 秒的宽限期内都停在 Terminating，然后被 SIGKILL 终止，退出码是 137。
  duration: 1m
  variants:
  - name: 2s of grace for packer
    patches: [{kind: Deployment, metadata: {name: packer}, spec: {template: {spec: {terminationGracePeriodSeconds: 2}}}}]
  debrief:
    en: |
      - With one replica, even a clean exit makes requests fail until the replacement is ready. Run at least two.
      - The grace period must be longer than the cleanup. With only 2s, packer is killed before it finishes.
      - PID 1 ignores SIGTERM unless it has a handler. Add one, or SIGKILL ends the process (exit code 137).
    zh-Hant: |
      - 只有一個副本時，即使正常結束，請求也會失敗到替補的 Pod 就緒為止。至少要有兩個副本。
      - 寬限期必須比收尾的時間長。只給 2 秒，packer 還沒做完就會被強制終止。
      - PID 1 沒有處理常式就會忽略 SIGTERM。請加上處理常式，否則行程會被 SIGKILL 終止（結束碼 137）。
    zh-Hans: |
      - 只有一个副本时，即使正常退出，请求也会失败到替补的 Pod 就绪为止。至少要有两个副本。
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
