apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: sigterm
  labels: {track: shutdown, level: "3", order: "51"}
spec:
  title: {en: "Thirty seconds", zh-Hant: "三十秒", zh-Hans: "三十秒"}
  summary:
    en: Every worker Pod takes 30 seconds to stop and loses its last job. Make its script handle SIGTERM.
    zh-Hant: worker 的每個 Pod 都要半分鐘才停，手上的工作也丟了。讓它的腳本處理 SIGTERM。
    zh-Hans: worker 的每个 Pod 都要半分钟才停，手上的工作也丢了。让它的脚本处理 SIGTERM。
  minutes: 12
  maps: [CKAD/application-design, CKAD/observability]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: worker-script}
    data:
      run.sh: |
        job=0
        while true; do
          job=$((job+1))
          echo "worker: job $job begins"
          sleep 25
          echo "worker: job $job done"
        done
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec:
      replicas: 1
      selector: {matchLabels: {app: worker}}
      template:
        metadata: {labels: {app: worker}}
        spec:
          terminationGracePeriodSeconds: 30
          containers:
          - name: worker
            image: busybox:1.36
            command: [sh, /scripts/run.sh]
            volumeMounts: [{name: scripts, mountPath: /scripts}]
          volumes:
          - name: scripts
            configMap: {name: worker-script}
  files:
    worker-script.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-script
      data:
        run.sh: |
          job=0
          while true; do
            job=$((job+1))
            echo "worker: job $job begins"
            sleep 25
            echo "worker: job $job done"
          done
    worker/Dockerfile: |
      FROM debian:12-slim
      COPY --chmod=755 run.sh /scripts/
      ENTRYPOINT /scripts/run.sh
    worker/run.sh: |
      #!/bin/sh
      job=0
      while true; do
        job=$((job+1))
        echo "worker: job $job begins"
        sleep 25
        echo "worker: job $job done"
      done
  steps:
  - say:
      en: |
        A worker runs one job after another. Here is its script:

            kubectl describe configmap worker-script

        Delete its Pod and watch the ruler that appears in the picture:

            kubectl delete pod -l app=worker

        The API server records the deletion. The kubelet sends **SIGTERM** to the container's first process (PID 1), here the
        shell `sh`. Anything still running after the grace period gets **SIGKILL**.
      zh-Hant: |
        一個 worker 接著一件一件地做工作。全部的程式就這些：

            kubectl describe configmap worker-script

        刪掉它的 Pod，並看著圖中出現的時間尺：

            kubectl delete pod -l app=worker

        API server 記下這個要求，kubelet 送 **SIGTERM** 給容器的第一個行程（PID 1），在這裡就是 `sh`。
        寬限期（grace period）結束還在的，就會收到 **SIGKILL**。
      zh-Hans: |
        一个 worker 接着一件一件地做工作。全部的程序就这些：

            kubectl describe configmap worker-script

        删掉它的 Pod，并看着图中出现的时间尺：

            kubectl delete pod -l app=worker

        API server 记下这个要求，kubelet 送 **SIGTERM** 给容器的第一个进程（PID 1），在这里就是 `sh`。
        宽限期（grace period）结束还在的，就会收到 **SIGKILL**。
    predict:
      ask: {en: "How long until the container is gone?", zh-Hant: "容器要多久才會消失？", zh-Hans: "容器要多久才会消失？"}
      options:
      - {en: "No time: SIGTERM ends a process", zh-Hant: "馬上，SIGTERM 會結束行程", zh-Hans: "马上，SIGTERM 会结束进程"}
      - {en: "Until the current job is done", zh-Hant: "等手上的工作做完", zh-Hans: "等手上的工作做完"}
      - {en: "The whole grace period, 30 seconds", zh-Hant: "整個寬限期，30 秒", zh-Hans: "整个宽限期，30 秒"}
      answer: 2
      because:
        en: The kernel doesn't apply a signal's default action to PID 1. The shell has no handler, so SIGTERM is ignored.
        zh-Hant: 核心不會對 PID 1 套用訊號的預設動作。shell 自己沒有 handler，連察覺都沒有。
        zh-Hans: 内核不会对 PID 1 应用信号的默认动作。shell 自己没有 handler，连察觉都没有。
    goal:
      title:
        en: the Pod was deleted and its container is gone
        zh-Hant: Pod 被刪除，容器也沒了
        zh-Hans: Pod 被删除，容器也没了
      parts:
      - expr: pods('default', 'app=worker').exists(p, p.deleting) || exits('default', 'app=worker').exists(e, e.deleted)
        met: {en: the Pod was deleted, zh-Hant: Pod 已刪除, zh-Hans: Pod 已删除}
        unmet:
          en: The worker's Pod has not been deleted.
          zh-Hant: worker 的 Pod 還沒被刪除。
          zh-Hans: worker 的 Pod 还没被删除。
      - expr: exits('default', 'app=worker').exists(e, e.deleted)
        unmet:
          en: The container of the deleted Pod is still running.
          zh-Hant: 被刪除的 Pod，容器還在跑。
          zh-Hans: 被删除的 Pod，容器还在跑。
    hints:
    - en: Nothing to fix yet. Delete the Pod and wait.
      zh-Hant: 現在還不用修。刪掉 Pod，等。
      zh-Hans: 现在还不用修。删掉 Pod，等。
    - en: The kubelet waits out the grace period. `esc +` speeds up time.
      zh-Hant: 可以加快時間；kubelet 會等到寬限期結束。
      zh-Hans: 可以加快时间；kubelet 会等到宽限期结束。
    - en: "Type: `kubectl delete pod -l app=worker`"
      zh-Hant: 輸入：`kubectl delete pod -l app=worker`
      zh-Hans: 输入：`kubectl delete pod -l app=worker`
  - say:
      en: |
        Press `esc t` to see those 30 seconds (`esc` brings you back). They end with exit code **137**, which is 128 + 9: killed.
        The last log line was *job … begins*, and that job is lost.

        **Your task:** on SIGTERM, the worker should log a line about its unfinished job, and exit with code **0** within
        5 seconds. Edit the script:

            KUBE_EDITOR=nano kubectl edit configmap worker-script

        Or use `nano worker-script.yaml` and `kubectl apply -f worker-script.yaml`. A running shell doesn't reload its script.
        Replace the Pod (that still takes 30 seconds), then delete the new one to test it.

        You need `trap 'commands' TERM`. Note that a shell only runs a trap after the foreground command has finished.

        Or build the fix into an image: `worker/` has the script and a Dockerfile. Push to `registry.lab.example`, and take
        `command` and the mount out of the Deployment.
      zh-Hant: |
        按 `esc t` 看看這三十秒（按 `esc` 返回）。最後的 exit code 是 **137** = 128 + 9：被殺掉的。
        它最後一行是 *job … begins*，那件工作丟了。

        **任務**：worker 收到 SIGTERM 後 5 秒內結束，exit code 是 **0**。結束前要在日誌裡交代手上的工作怎麼了。修改腳本：

            KUBE_EDITOR=nano kubectl edit configmap worker-script

        或是在命令列 `nano worker-script.yaml`，再 `kubectl apply -f worker-script.yaml`。正在跑的 shell 不會重讀腳本：
        先把 Pod 換掉（舊腳本還是要 30 秒），再刪新的那個來測試。

        你會用到 `trap '指令' TERM`。注意一點：前景的指令結束之後，shell 才會執行 trap。

        也可以把修正做進映像檔：`worker/` 裡有腳本和 Dockerfile。推送到 `registry.lab.example`，再把 Deployment 的 `command` 和掛載拿掉。
      zh-Hans: |
        按 `esc t` 看看这三十秒（按 `esc` 返回）。最后的退出码是 **137** = 128 + 9：被杀掉的。
        它最后一行是 *job … begins*，那件工作丢了。

        **任务**：worker 收到 SIGTERM 后 5 秒内结束，退出码是 **0**。结束前要在日志里交代手上的工作怎么了。修改脚本：

            KUBE_EDITOR=nano kubectl edit configmap worker-script

        或是在命令行 `nano worker-script.yaml`，再 `kubectl apply -f worker-script.yaml`。正在跑的 shell 不会重读脚本：
        先把 Pod 换掉（旧脚本还是要 30 秒），再删新的那个来测试。

        你会用到 `trap '命令' TERM`。注意一点：前台的命令结束之后，shell 才会执行 trap。

        也可以把修正做进镜像：`worker/` 里有脚本和 Dockerfile。推送到 `registry.lab.example`，再把 Deployment 的 `command` 和挂载去掉。
    goal:
      title:
        en: a deleted worker logs its job and exits with 0 within 5 seconds
        zh-Hant: 被刪除的 worker 留下日誌，5 秒內以 0 結束
        zh-Hans: 被删除的 worker 留下日志，5 秒内以 0 结束
      parts:
      - expr: exits('default', 'app=worker').exists(e, e.deleted && e.code == 0)
        met: {en: exit code 0, zh-Hant: exit code 是 0, zh-Hans: 退出码是 0}
        unmet:
          en: No deleted worker has exited with 0 yet. Only a Pod that started after your change runs the new script.
          zh-Hant: 還沒有被刪除的 worker 以 0 結束。修改之後才啟動的 Pod 才會跑新的腳本。
          zh-Hans: 还没有被删除的 worker 以 0 结束。修改之后才启动的 Pod 才会跑新的脚本。
      - expr: exits('default', 'app=worker').exists(e, e.deleted && e.code == 0 && e.seconds <= 5)
        met: {en: within 5 seconds, zh-Hant: 5 秒內結束, zh-Hans: 5 秒内结束}
        unmet:
          en: The worker exited with 0, but more than 5 seconds after SIGTERM.
          zh-Hant: worker 以 0 結束了，但離 SIGTERM 超過 5 秒。
          zh-Hans: worker 以 0 结束了，但离 SIGTERM 超过 5 秒。
      # The log goes with the Pod, so this holds only between the exit and the Pod's removal.
      - expr: >-
          pods('default', 'app=worker').exists(p, exits('default', p.name).exists(e, e.deleted && e.code == 0 &&
            e.seconds <= 5) && logs('default', p.name).contains('begins') && !logs('default', p.name).endsWith('begins\n'))
        unmet:
          en: The worker exited in time, but logged nothing after *job … begins*.
          zh-Hant: worker 及時結束了，但沒有在 *job … begins* 之後留下任何日誌。
          zh-Hans: worker 及时结束了，但没有在 *job … begins* 之后留下任何日志。
    hints:
    - en: "There are two problems: the shell has no trap, and it is waiting for `sleep` in the foreground."
      zh-Hant: 有兩件事讓 shell 沒有反應：沒有 trap，而且它在等前景的 `sleep`。
      zh-Hans: 有两件事让 shell 没有反应：没有 trap，而且它在等前台的 `sleep`。
    - when: exits('default', 'app=worker').exists(e, e.deleted && e.code == 0 && e.seconds > 5)
      say:
        en: The trap works, but too late. Run `sleep` in the background with `&` and `wait` for it. A signal interrupts `wait`.
        zh-Hant: trap 對了，只是太晚。用 `&` 把 `sleep` 放到背景，再用 `wait` 等它；`wait` 會被訊號打斷。
        zh-Hans: trap 对了，只是太晚。用 `&` 把 `sleep` 放到后台，再用 `wait` 等它；`wait` 会被信号打断。
      otherwise:
        en: >-
          Start the script with a trap that logs a message and exits with 0. Then run `sleep` in the background (`&`) and `wait`
          for it.
        zh-Hant: 在腳本開頭加一個 trap，寫一行日誌並以 0 結束。再讓 `sleep` 在背景跑（`&`），用 `wait` 等它。
        zh-Hans: 在脚本开头加一个 trap，写一行日志并以 0 结束。再让 `sleep` 在后台跑（`&`），用 `wait` 等它。
    - en: |
        First line: `trap 'echo "worker: giving job $job back"; exit 0' TERM`. And instead of `sleep 25`: `sleep 25 & wait $!`.
        Then `kubectl apply -f worker-script.yaml`, and delete the Pod twice.
      zh-Hant: |
        第一行：`trap 'echo "worker: giving job $job back"; exit 0' TERM`。`sleep 25` 改成：`sleep 25 & wait $!`。
        然後 `kubectl apply -f worker-script.yaml`，再刪兩次 Pod。
      zh-Hans: |
        第一行：`trap 'echo "worker: giving job $job back"; exit 0' TERM`。`sleep 25` 改成：`sleep 25 & wait $!`。
        然后 `kubectl apply -f worker-script.yaml`，再删两次 Pod。
  solutions:
  - name: trap-and-wait
    run:
    - kubectl delete pod -l app=worker
    - |
      write worker-script.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-script
      data:
        run.sh: |
          trap 'echo "worker: giving job $job back"; exit 0' TERM
          job=0
          while true; do
            job=$((job+1))
            echo "worker: job $job begins"
            sleep 25 & wait $!
            echo "worker: job $job done"
          done
    - kubectl apply -f worker-script.yaml
    - kubectl delete pod -l app=worker
    - kubectl wait --for=condition=Ready pod -l app=worker --timeout=60s
    - wait 5s
    - kubectl delete pod -l app=worker
  - name: in-the-dockerfile
    run:
    - kubectl delete pod -l app=worker
    - |
      sed -i -e '2i trap '"'"'echo "worker: giving job $job back"; exit 0'"'"' TERM' \
        -e 's/sleep 25/sleep 25 \& wait $!/' worker/run.sh
    - sed -i 's|^ENTRYPOINT.*|ENTRYPOINT ["/scripts/run.sh"]|' worker/Dockerfile
    - docker build --push -t registry.lab.example/worker:1 worker
    - >-
      kubectl patch deployment worker --type=merge
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","image":"registry.lab.example/worker:1"}]}}}}'
    - kubectl rollout status deployment/worker
    - kubectl delete pod -l app=worker
  wrong:
  - name: short-grace
    run:
    - kubectl delete pod -l app=worker
    - >-
      kubectl patch deployment worker --type=merge -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":2}}}}'
    - wait 45s
    - kubectl delete pod -l app=worker
    - wait 10s
    detect: get('Deployment', 'default', 'worker').spec.template.spec.terminationGracePeriodSeconds < 30
    because:
      en: Now it is just killed sooner. The job is still lost, and the exit code is still 137.
      zh-Hant: 只是早一點被殺掉。工作照樣丟，只是丟得快；exit code 還是 137。
      zh-Hans: 只是早一点被杀掉。工作照样丢，只是丢得快；退出码还是 137。
  - name: trap-in-the-foreground
    run:
    - kubectl delete pod -l app=worker
    - |
      write worker-script.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-script
      data:
        run.sh: |
          trap 'echo "worker: bye"; exit 0' TERM
          while true; do
            echo "worker: job begins"
            sleep 25
          done
    - kubectl apply -f worker-script.yaml
    - kubectl delete pod -l app=worker
    - kubectl wait --for=condition=Ready pod -l app=worker --timeout=60s
    - wait 5s
    - kubectl delete pod -l app=worker
    detect: exits('default', 'app=worker').exists(e, e.deleted && e.code == 0 && e.seconds > 5)
    because:
      en: >-
        The trap has to wait for `sleep`, because a shell only runs traps between commands. Run `sleep` in the background and
        `wait` for it.
      zh-Hant: trap 在等 `sleep` 結束，因為 shell 只在兩個指令之間看訊號。把 `sleep` 放到背景，再 `wait` 它。
      zh-Hans: trap 在等 `sleep` 结束，因为 shell 只在两个命令之间看信号。把 `sleep` 放到后台，再 `wait` 它。
  - name: shell-form
    run:
    - kubectl delete pod -l app=worker
    - |
      sed -i -e '2i trap '"'"'echo "worker: giving job $job back"; exit 0'"'"' TERM' \
        -e 's/sleep 25/sleep 25 \& wait $!/' worker/run.sh
    - docker build --push -t registry.lab.example/worker:1 worker
    - >-
      kubectl patch deployment worker --type=merge
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","image":"registry.lab.example/worker:1"}]}}}}'
    - kubectl rollout status deployment/worker
    - kubectl delete pod -l app=worker
    detect: >-
      file('worker/Dockerfile').contains('ENTRYPOINT /scripts') && file('worker/Dockerfile').contains('FROM debian') &&
      pods('default', 'app=worker').exists(p, p.deleting && !has(p.spec.containers[0].command) &&
      p.spec.containers[0].image.startsWith('registry.lab.example/'))
    because:
      en: >-
        Without brackets, `ENTRYPOINT` runs in `/bin/sh -c`. Debian's `sh` stays PID 1, so your script never gets the signal.
        Write `ENTRYPOINT ["/scripts/run.sh"]`, and push with a new tag.
      zh-Hant: 沒有中括號時，`ENTRYPOINT` 是透過 `/bin/sh -c` 執行的。Debian 的 `sh` 會留著當 PID 1，你的腳本收不到訊號。改成 `ENTRYPOINT ["/scripts/run.sh"]`，再用新的 tag 推送。
      zh-Hans: 没有方括号时，`ENTRYPOINT` 是通过 `/bin/sh -c` 运行的。Debian 的 `sh` 会留着当 PID 1，你的脚本收不到信号。改成 `ENTRYPOINT ["/scripts/run.sh"]`，再用新的 tag 推送。
  debrief:
    en: |
      **Signals go to PID 1, which ignores them unless it has a handler.** 137 is 128 + 9 (KILL), 143 is 128 + 15 (TERM), and 0 is
      a clean exit.

      Three approaches work. The program handles TERM and runs as PID 1 (`exec program` as the last line). Or a script uses
      `trap`, a background child and `wait`. Or a small init such as tini runs first.

      Look again: `esc t` shows each shutdown, signal by signal (`tab` compares two). Then look back with `esc {`, and repeat `{`
      until a Pod is about to stop. Press `r` to rewind, and see how a foreground command delays a trap.
    zh-Hant: |
      **訊號送給 PID 1，而 PID 1 只會處理自己有 handler 的訊號**。137 是 128 + 9（KILL），143 是 128 + 15（TERM），0 是正常結束。

      三種行得通的做法：程式自己處理 TERM，並且是 PID 1（最後一行用 `exec program`）；腳本用 `trap`、背景的子行程和 `wait`；
      或是在前面放一個小小的 init，例如 tini。

      再看一次：按 `esc t` 看你的 Pod 各自怎麼結束的，每個訊號到了誰手上、後來怎麼了（按 `tab` 把另一次放在旁邊比）。
      再按 `esc {` 往回看，繼續按 `{` 回到某個 Pod 正要結束的時候，按 `r` 倒轉到那裡，看看前景的 trap 為什麼太晚。
    zh-Hans: |
      **信号送给 PID 1，而 PID 1 只会处理自己有 handler 的信号**。137 是 128 + 9（KILL），143 是 128 + 15（TERM），0 是正常结束。

      三种行得通的做法：程序自己处理 TERM，并且是 PID 1（最后一行用 `exec program`）；脚本用 `trap`、后台的子进程和 `wait`；
      或是在前面放一个小小的 init，例如 tini。

      再看一次：按 `esc t` 看你的 Pod 各自怎么结束的，每个信号到了谁手上、后来怎么了（按 `tab` 把另一次放在旁边比）。
      再按 `esc {` 往回看，继续按 `{` 回到某个 Pod 正要结束的时候，按 `r` 倒回到那里，看看前台的 trap 为什么太晚。
