apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: entrypoint-script
  labels: {subject: sigterm, order: "22", lesson: trap}
spec:
  title:
    en: An ENTRYPOINT script hides SIGTERM
    zh-Hant: ENTRYPOINT 腳本擋住了 SIGTERM
    zh-Hans: ENTRYPOINT 脚本挡住了 SIGTERM
  summary:
    en: "Three shell scripts start the same server: as a plain command, with a trap, and with exec. Each then gets SIGTERM."
    zh-Hant: 三個 shell 腳本啟動同一個服務：直接啟動、加上 trap、使用 exec。接著它們都會收到 SIGTERM。
    zh-Hans: 三个 shell 脚本启动同一个服务：直接启动、加上 trap、使用 exec。接着它们都会收到 SIGTERM。
  cluster: {nodes: 1}
  images:
  - name: shop/plain
    from: podlab/web:1
    entrypoint: [sh, /start.sh]
    files:
      /start.sh: |
        /web
  - name: shop/trap
    from: shop/plain
    files:
      /start.sh: |
        trap 'kill -TERM $pid; wait $pid; exit $?' TERM
        /web &
        pid=$!
        wait $pid
  - name: shop/exec
    from: shop/plain
    files:
      /start.sh: |
        exec /web
  timeline:
  - at: 5s
    run: ["kubectl exec deployment/plain -- ps -o pid,args"]
    say:
      en: >-
        In the first Deployment, plain, the image's ENTRYPOINT is a shell script that runs the server, `/web`.
        Kubernetes sends SIGTERM only to a container's first process, PID 1. Which process is that?
      zh-Hant: 第一個 Deployment 是 plain，它的 ENTRYPOINT 是一個 shell 腳本，由它啟動服務 `/web`。Kubernetes 只把 SIGTERM 送給容器的第一個行程，也就是 PID 1。那是哪個行程？
      zh-Hans: 第一个 Deployment 是 plain，它的 ENTRYPOINT 是一个 shell 脚本，由它启动服务 `/web`。Kubernetes 只把 SIGTERM 发给容器的第一个进程，也就是 PID 1。那是哪个进程？
  - at: 10s
    break: sigterm
    target: plain
    expect: {exitCode: 137, secondsToStop: ">= 10"}
    say:
      en: PID 1 is the shell, and the server is its child. Now the Pod is deleted, with a grace period of 10s.
      zh-Hant: PID 1 是 shell，服務是它的子行程。現在刪除這個 Pod，寬限期是 10 秒。
      zh-Hans: PID 1 是 shell，服务是它的子进程。现在删除这个 Pod，宽限期是 10 秒。
    predict:
      ask: {en: "How does the server stop?", zh-Hant: 服務會如何停止？, zh-Hans: 服务会如何停止？}
      options:
      - {en: "At once, when the shell exits", zh-Hant: 立刻隨 shell 結束, zh-Hans: 立即随 shell 退出}
      - {en: "Cleanly, after 10s", zh-Hant: 10 秒後正常結束, zh-Hans: 10 秒后正常退出}
      - {en: "By SIGKILL, after 10s", zh-Hant: 10 秒後被 SIGKILL 終止, zh-Hans: 10 秒后被 SIGKILL 终止}
      answer: By SIGKILL, after 10s
      because:
        en: >-
          Without a trap, a shell that is PID 1 ignores SIGTERM and does not forward it. The server never learned that
          it should stop, and SIGKILL ended both.
        zh-Hant: 沒有 trap，身為 PID 1 的 shell 既不理會 SIGTERM，也不會轉送。服務根本不知道該停了，最後兩者都被 SIGKILL 終止。
        zh-Hans: 没有 trap，身为 PID 1 的 shell 既不理会 SIGTERM，也不会转发。服务根本不知道该停了，最后两者都被 SIGKILL 终止。
  - at: 25s
    break: sigterm
    target: with-trap
    expect: {exitCode: 0, secondsToStop: 1}
    say:
      en: >-
        The second script starts the server in the background and waits. Its `trap` forwards SIGTERM with `kill`, and
        waits for the server to finish. Watch it exit immediately with code 0.
      zh-Hant: 第二個腳本在背景啟動服務，然後等待。它的 `trap` 用 `kill` 轉送 SIGTERM，再等服務收尾。注意它會立刻結束，結束碼是 0。
      zh-Hans: 第二个脚本在后台启动服务，然后等待。它的 `trap` 用 `kill` 转发 SIGTERM，再等服务收尾。注意它会立即退出，退出码是 0。
  - at: 32s
    break: sigterm
    target: with-exec
    expect: {exitCode: 0, secondsToStop: 1}
    say:
      en: >-
        The third script is simpler: `exec /web` replaces the shell with the server. The server is then PID 1 and
        receives SIGTERM directly, so it also exits with code 0.
      zh-Hant: 第三個腳本更簡單：`exec /web` 用服務取代 shell。服務因此成為 PID 1，直接收到 SIGTERM，所以結束碼同樣是 0。
      zh-Hans: 第三个脚本更简单：`exec /web` 用服务取代 shell。服务因此成为 PID 1，直接收到 SIGTERM，所以退出码同样是 0。
  - at: 38s
    say:
      en: Make plain's server stop on SIGTERM too. Do not shorten its grace period.
      zh-Hant: 請讓 plain 的服務也能在收到 SIGTERM 時停止。不要縮短它的寬限期。
      zh-Hans: 请让 plain 的服务也能在收到 SIGTERM 时停止。不要缩短它的宽限期。
    goal:
      title: {en: plain shuts down cleanly, zh-Hant: plain 能正常結束, zh-Hans: plain 能正常退出}
      parts:
      - check: {deployment/plain: {ready: ">= 1", pending: 0, spec.template.spec.terminationGracePeriodSeconds: ">= 10"}}
      - script: kubectl delete pods -l app=plain --timeout=8s
        unmet: {en: A plain Pod still ignores SIGTERM., zh-Hant: plain 的 Pod 仍會忽略 SIGTERM。, zh-Hans: plain 的 Pod 仍会忽略 SIGTERM。}
    hints:
    - en: Compare the images in `kubectl get deployments -o wide`.
      zh-Hant: 比較 `kubectl get deployments -o wide` 裡的映像檔。
      zh-Hans: 比较 `kubectl get deployments -o wide` 里的镜像。
    - en: Switch images with `kubectl set image`, or set the container's `command` to `/web`.
      zh-Hant: 用 `kubectl set image` 換一個映像檔，或把容器的 `command` 設為 `/web`。
      zh-Hans: 用 `kubectl set image` 换一个镜像，或把容器的 `command` 设为 `/web`。
    solution: [kubectl set image deployment/plain web=shop/exec]
  - at: 48s
    break: sigterm
    target: plain
    expect: {exitCode: 0, secondsToStop: 1}
    say:
      en: plain's Pod is deleted again. This time, SIGTERM reaches the server.
      zh-Hant: 再刪除一次 plain 的 Pod。這次服務會收到 SIGTERM。
      zh-Hans: 再删除一次 plain 的 Pod。这次服务会收到 SIGTERM。
  duration: 54s
  debrief:
    en: |
      - Only PID 1 gets SIGTERM. A shell script does not forward it, so its server is killed when the grace period ends.
      - Start the server with `exec`, so that it becomes PID 1.
      - If the script must clean up afterwards, run the server in the background, forward SIGTERM in a `trap`, and `wait`.
    zh-Hant: |
      - 只有 PID 1 會收到 SIGTERM。shell 腳本不會轉送它，所以服務會在寬限期屆滿時被強制終止。
      - 請用 `exec` 啟動服務，讓它成為 PID 1。
      - 如果腳本事後還要收尾，請在背景啟動服務，用 `trap` 轉送 SIGTERM，再 `wait`。
    zh-Hans: |
      - 只有 PID 1 会收到 SIGTERM。shell 脚本不会转发它，所以服务会在宽限期结束时被强制终止。
      - 请用 `exec` 启动服务，让它成为 PID 1。
      - 如果脚本事后还要收尾，请在后台启动服务，用 `trap` 转发 SIGTERM，再 `wait`。
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: plain}
spec:
  selector: {matchLabels: {app: plain}}
  template:
    metadata: {labels: {app: plain}}
    spec: {terminationGracePeriodSeconds: 10, containers: [{name: web, image: shop/plain}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: with-trap}
spec:
  selector: {matchLabels: {app: with-trap}}
  template:
    metadata: {labels: {app: with-trap}}
    spec: {terminationGracePeriodSeconds: 10, containers: [{name: web, image: shop/trap}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: with-exec}
spec:
  selector: {matchLabels: {app: with-exec}}
  template:
    metadata: {labels: {app: with-exec}}
    spec: {terminationGracePeriodSeconds: 10, containers: [{name: web, image: shop/exec}]}
