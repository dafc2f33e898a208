apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: trap
  labels: {track: shutdown, level: "3", order: "52"}
spec:
  title: {en: "The trap in the trap", zh-Hant: "陷阱裡的陷阱", zh-Hans: "陷阱里的陷阱"}
  summary:
    en: A widely copied snippet, started in three ways. Two never react to SIGTERM, and the third skips its clean-up.
    zh-Hant: 一段大家都在抄的腳本，用三種方式啟動。兩種對 SIGTERM 沒反應，第三種忘了清理。
    zh-Hans: 一段大家都在抄的脚本，用三种方式启动。两种对 SIGTERM 没反应，第三种忘了清理。
  minutes: 15
  maps: [CKAD/application-design-build, CKAD/application-observability-maintenance]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
  manifests:
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: disk
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
    provisioner: podlab.dev/disk
    volumeBindingMode: WaitForFirstConsumer
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: ledger}
    data:
      ledger.sh: |
        # The program itself: it closes its book on SIGTERM.
        closing=
        trap 'closing=yes' TERM
        echo "ledger: the book is open"
        echo "open" >> /data/book
        while [ -z "$closing" ]; do sleep 1; done
        echo "ledger: closing the book"
        sleep 3
        echo "closed" >> /data/book
        echo "ledger: the book is closed"
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: entry}
    data:
      run.sh: |
        function shutdown {
          echo "shutdown: releasing the lock"
          rm -f /data/lock
          exit 0
        }
        trap shutdown SIGTERM SIGINT

        if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
        echo "entry: $found"
        echo "$found" >> /data/book
        touch /data/lock
        bash /app/ledger.sh
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: entry-exec}
    data:
      run.sh: |
        function shutdown {
          echo "shutdown: releasing the lock"
          rm -f /data/lock
          exit 0
        }
        trap shutdown SIGTERM SIGINT

        if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
        echo "entry: $found"
        echo "$found" >> /data/book
        touch /data/lock
        exec bash /app/ledger.sh
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: ledger}
    spec:
      replicas: 1
      serviceName: ledger
      selector: {matchLabels: {app: ledger}}
      template:
        metadata: {labels: {app: ledger, task: book}}
        spec:
          containers:
          - name: ledger
            image: debian:bookworm-slim
            command: [bash, /entry/run.sh]
            volumeMounts: [{name: app, mountPath: /app}, {name: entry, mountPath: /entry}, {name: data, mountPath: /data}]
          volumes:
          - {name: app, configMap: {name: ledger}}
          - {name: entry, configMap: {name: entry}}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: by-exec}
    spec:
      replicas: 1
      serviceName: by-exec
      selector: {matchLabels: {app: by-exec}}
      template:
        metadata: {labels: {app: by-exec, task: book}}
        spec:
          containers:
          - name: ledger
            image: debian:bookworm-slim
            command: [bash, /entry/run.sh]
            volumeMounts: [{name: app, mountPath: /app}, {name: entry, mountPath: /entry}, {name: data, mountPath: /data}]
          volumes:
          - {name: app, configMap: {name: ledger}}
          - {name: entry, configMap: {name: entry-exec}}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: by-sh-c}
    spec:
      replicas: 1
      serviceName: by-sh-c
      selector: {matchLabels: {app: by-sh-c}}
      template:
        metadata: {labels: {app: by-sh-c, task: book}}
        spec:
          containers:
          - name: ledger
            image: debian:bookworm-slim
            command: [sh, -c, "bash /entry/run.sh; echo left with $?"]
            volumeMounts: [{name: app, mountPath: /app}, {name: entry, mountPath: /entry}, {name: data, mountPath: /data}]
          volumes:
          - {name: app, configMap: {name: ledger}}
          - {name: entry, configMap: {name: entry-exec}}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  files:
    entry.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: entry
      data:
        run.sh: |
          function shutdown {
            echo "shutdown: releasing the lock"
            rm -f /data/lock
            exit 0
          }
          trap shutdown SIGTERM SIGINT

          if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
          echo "entry: $found"
          echo "$found" >> /data/book
          touch /data/lock
          bash /app/ledger.sh
  steps:
  - say:
      en: |
        Half the internet copies this into its entrypoint:

            function shutdown { …clean up… }
            trap shutdown SIGTERM SIGINT

        Here, the function releases a lock. The script then starts a ledger, which needs three seconds after SIGTERM to close its
        book. Three Pods start it in three ways:

        - **ledger-0**: `bash /app/ledger.sh`, in the foreground
        - **by-exec-0**: `exec bash /app/ledger.sh`
        - **by-sh-c-0**: all of that inside `sh -c "…; echo left with $?"`

        Read the script (`kubectl describe configmap entry`). To see a Pod's processes, select it with `esc` and the arrows, then
        press `i`. Make a guess, then delete all three:

            kubectl delete pod -l task=book
      zh-Hant: |
        半個網路都把這段抄進自己的 entrypoint：

            function shutdown { …清理… }
            trap shutdown SIGTERM SIGINT

        在這裡它負責釋放鎖，接著才啟動真正的工作：一本帳（ledger），收到 SIGTERM 後要花三秒把帳本關好。三個 Pod 用三種方式啟動它：

        - **ledger-0**：`bash /app/ledger.sh`，在前景
        - **by-exec-0**：`exec bash /app/ledger.sh`
        - **by-sh-c-0**：整個包在 `sh -c "…; echo left with $?"` 裡

        讀一讀（`kubectl describe configmap entry`；用 `esc` 和方向鍵選一個 Pod，再按 `i` 看得到它的行程），先猜，再把三個都刪掉：

            kubectl delete pod -l task=book
      zh-Hans: |
        半个互联网都把这段抄进自己的 entrypoint：

            function shutdown { …清理… }
            trap shutdown SIGTERM SIGINT

        在这里它负责释放锁，接着才启动真正的工作：一本账（ledger），收到 SIGTERM 后要花三秒把账本关好。三个 Pod 用三种方式启动它：

        - **ledger-0**：`bash /app/ledger.sh`，在前台
        - **by-exec-0**：`exec bash /app/ledger.sh`
        - **by-sh-c-0**：整个包在 `sh -c "…; echo left with $?"` 里

        读一读（`kubectl describe configmap entry`；用 `esc` 和方向键选一个 Pod，再按 `i` 看得到它的进程），先猜，再把三个都删掉：

            kubectl delete pod -l task=book
    predict:
      ask:
        en: Which of the three releases its lock?
        zh-Hant: 三個裡面，哪個會釋放鎖？
        zh-Hans: 三个里面，哪个会释放锁？
      options:
      - {en: "All three: the trap is set in each of them", zh-Hant: "三個都會：trap 都設了", zh-Hans: "三个都会：trap 都设了"}
      - {en: "Only by-exec-0", zh-Hant: "只有 by-exec-0", zh-Hans: "只有 by-exec-0"}
      - {en: "Only ledger-0", zh-Hant: "只有 ledger-0", zh-Hans: "只有 ledger-0"}
      - {en: "None", zh-Hant: "一個也沒有", zh-Hans: "一个也没有"}
      answer: 3
      because:
        en: >-
          ledger-0: the trap waits for the foreground child, which never gets the signal, so SIGKILL ends both. by-exec-0: exec
          replaces the shell, traps and all. The ledger closes its book, but nothing releases the lock. by-sh-c-0: PID 1 is an
          `sh` with no trap, so the signal is ignored.
        zh-Hant: ledger-0：bash 有 trap，卻在等前景的子行程；子行程沒收到訊號，所以一直等到 SIGKILL。by-exec-0：exec 取代了 shell，函式和 trap 也跟著消失；帳本收到訊號也關好了，但沒有人釋放鎖。by-sh-c-0：PID 1 是一個沒有 trap 的 `sh`，訊號到那裡就沒了。
        zh-Hans: ledger-0：bash 有 trap，却在等前台的子进程；子进程没收到信号，所以一直等到 SIGKILL。by-exec-0：exec 取代了 shell，函数和 trap 也跟着消失；账本收到信号也关好了，但没有人释放锁。by-sh-c-0：PID 1 是一个没有 trap 的 `sh`，信号到那里就没了。
    goal:
      title: {en: "all three were deleted and are gone", zh-Hant: "三個都刪了，也都走了", zh-Hans: "三个都删了，也都走了"}
      parts:
      - expr: exits('default', 'app=by-exec').exists(e, e.deleted)
        met: {en: by-exec-0 has stopped, zh-Hant: by-exec-0 已停止, zh-Hans: by-exec-0 已停止}
        unmet:
          en: "`by-exec-0` has not been deleted, or is still stopping."
          zh-Hant: "`by-exec-0` 還沒被刪除，或是還在停止中。"
          zh-Hans: "`by-exec-0` 还没被删除，或是还在停止中。"
      - expr: exits('default', 'app=ledger').exists(e, e.deleted)
        met: {en: ledger-0 has stopped, zh-Hant: ledger-0 已停止, zh-Hans: ledger-0 已停止}
        unmet:
          en: "`ledger-0` has not been deleted, or is still stopping."
          zh-Hant: "`ledger-0` 還沒被刪除，或是還在停止中。"
          zh-Hans: "`ledger-0` 还没被删除，或是还在停止中。"
      - expr: exits('default', 'app=by-sh-c').exists(e, e.deleted)
        unmet:
          en: "`by-sh-c-0` has not been deleted, or is still stopping."
          zh-Hant: "`by-sh-c-0` 還沒被刪除，或是還在停止中。"
          zh-Hans: "`by-sh-c-0` 还没被删除，或是还在停止中。"
    hints:
    - en: Nothing to fix yet. Delete them and see how long each one takes.
      zh-Hant: 還不用修。刪掉，看看各要多久。
      zh-Hans: 还不用修。删掉，看看各要多久。
    - en: Two of them take the whole grace period of 30 seconds; `esc +` speeds up time.
      zh-Hant: 其中兩個會用完 30 秒寬限期；按 `esc +` 可以加快時間。
      zh-Hans: 其中两个会用完 30 秒宽限期；按 `esc +` 可以加快时间。
    - en: "Type: `kubectl delete pod -l task=book`"
      zh-Hant: 輸入：`kubectl delete pod -l task=book`
      zh-Hans: 输入：`kubectl delete pod -l task=book`
  - say:
      en: |
        Press `esc t` to see each shutdown in detail (`tab` compares two). Each Pod also keeps a record on its disk. What did the
        last run leave behind?

            kubectl exec ledger-0 -- cat /data/book
            kubectl exec by-exec-0 -- cat /data/book

        *closed* means that the ledger finished. *lock free* means that the clean-up ran. by-exec-0 managed the first, ledger-0
        neither.

        **Your task:** on SIGTERM, `ledger-0` should close the book, release the lock and exit with **0** within 10 seconds.
        `nano entry.yaml`, `kubectl apply -f entry.yaml`, then delete the Pod **twice** (the first one still runs the old script).

        Start the ledger in the **background** and **wait**. In the trap, **forward** the signal, **wait again**, and only then
        clean up.
      zh-Hant: |
        按 `esc t`：它們各自怎麼結束的（`tab` 可以把兩個並排）。另外，每個 Pod 在磁碟上都有一份紀錄。上一次執行留下了什麼？

            kubectl exec ledger-0 -- cat /data/book
            kubectl exec by-exec-0 -- cat /data/book

        *closed* 表示帳本關好了；*lock free* 表示清理過了。by-exec-0 只做到一半，ledger-0 兩樣都沒有。

        **任務**：讓 `ledger-0` 兩樣都有：收到 SIGTERM 後，關好帳本、
        釋放鎖，10 秒內以 **0** 結束。`nano entry.yaml`、`kubectl apply -f entry.yaml`，然後刪 **兩次** Pod：第一次走的那個，
        跑的還是舊腳本。

        四個步驟，照順序：丟到**背景**啟動，然後**等**；在 trap 裡把訊號**轉送**，**再等一次**；最後才清理。
      zh-Hans: |
        按 `esc t`：它们各自怎么结束的（`tab` 可以把两个并排）。另外，每个 Pod 在磁盘上都有一份记录。上一次执行留下了什么？

            kubectl exec ledger-0 -- cat /data/book
            kubectl exec by-exec-0 -- cat /data/book

        *closed* 表示账本关好了；*lock free* 表示清理过了。by-exec-0 只做到一半，ledger-0 两样都没有。

        **任务**：让 `ledger-0` 两样都有：收到 SIGTERM 后，关好账本、
        释放锁，10 秒内以 **0** 结束。`nano entry.yaml`、`kubectl apply -f entry.yaml`，然后删 **两次** Pod：第一次走的那个，
        跑的还是旧脚本。

        四个步骤，照顺序：丢到**后台**启动，然后**等**；在 trap 里把信号**转发**，**再等一次**；最后才清理。
    picture: {subject: [pod/ledger-0]}
    goal:
      title:
        en: the book is closed, the lock is free, exit code 0
        zh-Hant: 帳本關好，鎖已釋放，exit code 0
        zh-Hans: 账本关好，锁已释放，退出码 0
      parts:
      - expr: exits('default', 'app=ledger').exists(e, e.deleted && e.code == 0 && e.seconds <= 10)
        met: {en: exited 0 in time, zh-Hant: 及時以 0 結束, zh-Hans: 及时以 0 结束}
        unmet:
          en: >-
            No deleted `ledger-0` has exited with 0 within 10 seconds. Only a Pod that started after your change runs the new
            script.
          zh-Hant: 還沒有被刪除的 `ledger-0` 在 10 秒內以 0 結束。修改之後才啟動的 Pod 才會跑新的腳本。
          zh-Hans: 还没有被删除的 `ledger-0` 在 10 秒内以 0 结束。修改之后才启动的 Pod 才会跑新的脚本。
      - expr: file('default', 'ledger-0', 'ledger', '/data/book').endsWith('open\n')
        met: {en: the book is open, zh-Hant: 帳本已打開, zh-Hans: 账本已打开}
        unmet:
          en: The next `ledger-0` has not opened the book yet.
          zh-Hant: 下一個 `ledger-0` 還沒打開帳本。
          zh-Hans: 下一个 `ledger-0` 还没打开账本。
      - expr: >-
          exits('default', 'app=ledger').exists(e, e.deleted && e.code == 0 && e.seconds >= 3 && e.seconds <= 10) &&
          ['free', 'left behind'].exists(lock, file('default', 'ledger-0', 'ledger', '/data/book').endsWith('closed\nlock ' + lock + '\nopen\n'))
        met: {en: last shutdown closed it, zh-Hant: 上次有關好, zh-Hans: 上次已关好}
        unmet:
          en: In the last shutdown, the ledger did not get its three seconds to close the book.
          zh-Hant: 上一次停止時，ledger 沒有得到關帳本所需的三秒。
          zh-Hans: 上一次停止时，ledger 没有得到关账本所需的三秒。
      - expr: file('default', 'ledger-0', 'ledger', '/data/book').endsWith('closed\nlock free\nopen\n')
        unmet:
          en: The last shutdown closed the book, but left the lock behind.
          zh-Hant: 上一次停止時帳本關好了，但鎖沒有釋放。
          zh-Hans: 上一次停止时账本关好了，但锁没有释放。
    hints:
    - en: >-
        A shell only runs traps between commands, but a signal interrupts `wait`. Use `bash /app/ledger.sh & child=$!` and
        `wait "$child"`.
      zh-Hant: shell 只在兩個指令之間執行 trap。`bash /app/ledger.sh & child=$!`，再 `wait "$child"`：訊號會打斷 `wait`。
      zh-Hans: shell 只在两个命令之间执行 trap。`bash /app/ledger.sh & child=$!`，再 `wait "$child"`：信号会打断 `wait`。
    - when: exits('default', 'app=ledger').exists(e, e.deleted && e.code == 0)
      say:
        en: >-
          It exits with 0 now. Read `/data/book`. If *closed* is missing, the script exited before its child: start `shutdown`
          with `kill -TERM "$child"; wait "$child"`. *lock left behind* means that nothing removed the lock.
        zh-Hant: 現在它以 0 結束了。讀 `/data/book`：少了 *closed*，就是腳本比子行程先結束。在 `shutdown` 最前面加 `kill -TERM "$child"; wait "$child"`。如果寫 *lock left behind*，就是沒有人釋放鎖。
        zh-Hans: 现在它以 0 结束了。读 `/data/book`：少了 *closed*，就是脚本比子进程先结束。在 `shutdown` 最前面加 `kill -TERM "$child"; wait "$child"`。如果写 *lock left behind*，就是没有人释放锁。
      otherwise:
        en: >-
          The signal reaches PID 1 only. `shutdown` has to pass it on: `kill -TERM "$child"`, then `wait "$child"`, then remove
          the lock.
        zh-Hant: 訊號只到 PID 1。`shutdown` 要把它轉給子行程：`kill -TERM "$child"`，再 `wait "$child"`，最後才刪鎖。
        zh-Hans: 信号只到 PID 1。`shutdown` 要把它转给子进程：`kill -TERM "$child"`，再 `wait "$child"`，最后才删锁。
    - en: |
        In `entry.yaml`, add `kill -TERM "$child"; wait "$child"` as the first line of `shutdown`, indented like the rest. Change
        the last line to `bash /app/ledger.sh & child=$!; wait "$child"`. Then `kubectl apply -f entry.yaml` and
        `kubectl delete pod ledger-0`. Delete it again once it's running.
      zh-Hant: |
        在 `entry.yaml`：`shutdown` 最前面加一行，縮排跟旁邊的一樣：`kill -TERM "$child"; wait "$child"`。
        最後一行改成 `bash /app/ledger.sh & child=$!; wait "$child"`。
        然後 `kubectl apply -f entry.yaml`、`kubectl delete pod ledger-0`，等新的跑起來再刪一次。
      zh-Hans: |
        在 `entry.yaml`：`shutdown` 最前面加一行，缩进跟旁边的一样：`kill -TERM "$child"; wait "$child"`。
        最后一行改成 `bash /app/ledger.sh & child=$!; wait "$child"`。
        然后 `kubectl apply -f entry.yaml`、`kubectl delete pod ledger-0`，等新的跑起来再删一次。
  solutions:
  - name: forward-and-wait-again
    run:
    - answer 4
    - kubectl delete pod -l task=book
    - wait 3s
    - |
      write entry.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: entry
      data:
        run.sh: |
          function shutdown {
            kill -TERM "$child"
            wait "$child"
            echo "shutdown: releasing the lock"
            rm -f /data/lock
            exit 0
          }
          trap shutdown SIGTERM SIGINT

          if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
          echo "entry: $found"
          echo "$found" >> /data/book
          touch /data/lock
          bash /app/ledger.sh & child=$!
          wait "$child"
    - kubectl apply -f entry.yaml
    - kubectl delete pod ledger-0
    - kubectl wait --for=condition=Ready pod/ledger-0 --timeout=90s
    - wait 5s
    - kubectl delete pod ledger-0
    - wait 3s
  - name: wait-twice-below
    run:
    - answer 4
    - kubectl delete pod -l task=book
    - wait 3s
    - |
      write entry.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: entry
      data:
        run.sh: |
          if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
          echo "$found" >> /data/book
          touch /data/lock
          bash /app/ledger.sh & child=$!
          trap 'kill -TERM "$child"' TERM INT
          wait "$child"
          trap - TERM INT
          wait "$child"
          code=$?
          rm -f /data/lock
          exit "$code"
    - kubectl apply -f entry.yaml
    - kubectl delete pod ledger-0
    - kubectl wait --for=condition=Ready pod/ledger-0 --timeout=90s
    - wait 5s
    - kubectl delete pod ledger-0
    - wait 3s
  wrong:
  - name: exec-forgets
    run:
    - answer 4
    - kubectl delete pod -l task=book
    - wait 3s
    - |
      write entry.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: entry
      data:
        run.sh: |
          function shutdown {
            rm -f /data/lock
            exit 0
          }
          trap shutdown SIGTERM SIGINT
          if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
          echo "$found" >> /data/book
          touch /data/lock
          exec bash /app/ledger.sh
    - kubectl apply -f entry.yaml
    - kubectl delete pod ledger-0
    - kubectl wait --for=condition=Ready pod/ledger-0 --timeout=90s
    - wait 5s
    - kubectl delete pod ledger-0
    - wait 30s
    detect: file('default', 'ledger-0', 'ledger', '/data/book').endsWith('closed\nlock left behind\nopen\n')
    because:
      en: >-
        `exec` replaces the shell, so the function and the trap are gone. The ledger gets the signal and closes its book, but
        nothing releases the lock. Use `exec` only when there is nothing to clean up.
      zh-Hant: "`exec` 之後就沒有 shell 了，函式和 trap 也跟著沒了。帳本收得到訊號、也關好了，但沒有人釋放鎖。事後沒有事要做的時候，`exec` 才是對的。"
      zh-Hans: "`exec` 之后就没有 shell 了，函数和 trap 也跟着没了。账本收得到信号、也关好了，但没有人释放锁。事后没有事要做的时候，`exec` 才是对的。"
  - name: leave-the-child-behind
    run:
    - answer 4
    - kubectl delete pod -l task=book
    - wait 3s
    - |
      write entry.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: entry
      data:
        run.sh: |
          function shutdown {
            rm -f /data/lock
            exit 0
          }
          trap shutdown SIGTERM SIGINT
          if [ -e /data/lock ]; then found="lock left behind"; else found="lock free"; fi
          echo "$found" >> /data/book
          touch /data/lock
          bash /app/ledger.sh & wait $!
    - kubectl apply -f entry.yaml
    - kubectl delete pod ledger-0
    - kubectl wait --for=condition=Ready pod/ledger-0 --timeout=90s
    - wait 5s
    - kubectl delete pod ledger-0
    - wait 30s
    detect: file('default', 'ledger-0', 'ledger', '/data/book').endsWith('open\nlock free\nopen\n')
    because:
      en: >-
        It exits quickly with 0 and releases the lock, but the book was never closed. When PID 1 exits, the kernel kills the rest
        of the container. Forward the signal and wait for the child first.
      zh-Hant: 很快、exit code 0、鎖也釋放了，帳本卻沒有關好。PID 1 一結束，核心就把容器裡其他行程全殺掉。結束之前先把訊號轉給子行程，等它結束。
      zh-Hans: 很快、退出码 0、锁也释放了，账本却没有关好。PID 1 一结束，内核就把容器里其他进程全杀掉。结束之前先把信号转给子进程，等它结束。
  debrief:
    en: |
      **A trap only catches a signal. It doesn't forward it, wait, or survive `exec`.**

      | PID 1 | after SIGTERM |
      |---|---|
      | script, child in the foreground | trap waits for the child: SIGKILL, 137 |
      | `exec program` | the program decides; the script's trap is gone |
      | `sh -c "a; b"` | a shell without a trap: 137 |
      | `trap` … `&` … `wait` | trap runs at once; exiting now kills the child |
      | … and `kill` + `wait` in the trap | both clean: 0 |

      Nothing to clean up? End with `exec "$@"`. Otherwise: **background, wait, forward, wait again, clean up.** Or use a small
      init (tini, dumb-init) that forwards for you. In plain POSIX `sh` write `shutdown() { … }` and `trap shutdown TERM INT`:
      `function` and the prefix `SIG` need bash.

      Look again: rewind to the deletion and type `why pod/ledger-0`: which process got which signal?
    zh-Hant: |
      **trap 只負責接住訊號；它不會轉送、不會等，也活不過 `exec`**。

      | PID 1 | 收到 SIGTERM 之後 |
      |---|---|
      | 腳本，子行程在前景 | trap 等子行程：SIGKILL，137 |
      | `exec program` | 由程式決定；腳本的 trap 沒了 |
      | `sh -c "a; b"` | 沒有 trap 的 shell：137 |
      | `trap` … `&` … `wait` | trap 馬上執行；這時結束會殺掉子行程 |
      | … 在 trap 裡再 `kill` + `wait` | 兩邊都乾淨：0 |

      事後沒事要做？最後一行用 `exec "$@"`。有事要做？**背景、等、轉送、再等、清理**。或用小小的 init（tini、dumb-init）替你轉送。
      純 POSIX 的 `sh` 要寫成 `shutdown() { … }` 和 `trap shutdown TERM INT`：`function` 和 `SIG` 開頭是 bash 的寫法。

      再看一次：倒轉到刪除的時候，輸入 `why pod/ledger-0`：哪個行程收到哪個訊號？
    zh-Hans: |
      **trap 只负责接住信号；它不会转发、不会等，也活不过 `exec`**。

      | PID 1 | 收到 SIGTERM 之后 |
      |---|---|
      | 脚本，子进程在前台 | trap 等子进程：SIGKILL，137 |
      | `exec program` | 由程序决定；脚本的 trap 没了 |
      | `sh -c "a; b"` | 没有 trap 的 shell：137 |
      | `trap` … `&` … `wait` | trap 马上执行；这时结束会杀掉子进程 |
      | … 在 trap 里再 `kill` + `wait` | 两边都干净：0 |

      事后没事要做？最后一行用 `exec "$@"`。有事要做？**后台、等、转发、再等、清理**。或用小小的 init（tini、dumb-init）替你转发。
      纯 POSIX 的 `sh` 要写成 `shutdown() { … }` 和 `trap shutdown TERM INT`：`function` 和 `SIG` 开头是 bash 的写法。

      再看一次：倒回到删除的时候，输入 `why pod/ledger-0`：哪个进程收到哪个信号？
