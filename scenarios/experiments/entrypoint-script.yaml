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
    en: >-
      Three shell scripts start the same server: as a plain command, with a trap, and with exec. Only two let it shut
      down cleanly.
    zh-Hant: 三個 shell 腳本啟動同一個服務：直接啟動、加上 trap、使用 exec。只有兩個能讓它正常結束。
    zh-Hans: 三个 shell 脚本启动同一个服务：直接启动、加上 trap、使用 exec。只有两个能让它正常退出。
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
    expect: {exitCode: 137}
    say:
      en: >-
        PID 1 is the shell. Without a trap, it ignores SIGTERM and does not forward it, so the server never learns that
        it should stop. Watch SIGKILL end both after the 10s grace period.
      zh-Hant: PID 1 是 shell。沒有 trap，它既不理會 SIGTERM，也不會轉送，服務根本不知道該停了。注意 10 秒的寬限期過後，兩者都會被 SIGKILL 終止。
      zh-Hans: PID 1 是 shell。没有 trap，它既不理会 SIGTERM，也不会转发，服务根本不知道该停了。注意 10 秒的宽限期过后，两者都会被 SIGKILL 终止。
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
  duration: 38s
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
