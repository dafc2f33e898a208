apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: crash-loop
  labels: {track: applications, level: "1", order: "21"}
spec:
  title: {en: "It keeps crashing", zh-Hant: "它一直當掉", zh-Hans: "它一直崩溃"}
  summary:
    en: CrashLoopBackOff only means that the kubelet is waiting. The real error is somewhere else.
    zh-Hant: CrashLoopBackOff 只表示 kubelet 在等待。真正的錯誤在別的地方。
    zh-Hans: CrashLoopBackOff 只表示 kubelet 在等待。真正的错误在别的地方。
  minutes: 10
  maps: [CKAD/application-observability-maintenance, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: api-config}
    data: {DB_PORT: "5432"}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec:
      replicas: 1
      selector: {matchLabels: {app: api}}
      template:
        metadata: {labels: {app: api}}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: api
            image: busybox:1.36
            envFrom: [{configMapRef: {name: api-config}}]
            command:
            - sh
            - -c
            - |
              echo "api: starting"
              sleep 2
              if [ -z "$DB_HOST" ]; then
                echo "api: fatal: DB_HOST is not set" >&2
                exit 3
              fi
              echo "api: connected to $DB_HOST:$DB_PORT"
              while true; do sleep 1; done
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: report}
    spec:
      replicas: 1
      selector: {matchLabels: {app: report}}
      template:
        metadata: {labels: {app: report}}
        spec:
          containers:
          - name: report
            image: busybox:1.36
            command: [sh, -c, "/bin/make-report --daily"]
  settle: 60s
  steps:
  - say:
      en: |
        Two programs keep crashing:

            kubectl get pods

        `CrashLoopBackOff` only means that a container has exited several times and the kubelet is **waiting** to try again. To
        see why it exited, look in two places:

            kubectl describe pod -l app=api
            kubectl logs -l app=api --previous

        The first shows *Last State*, with a reason and an exit code. `--previous` shows the log of the container that crashed,
        not the one that is starting.
      zh-Hant: |
        有兩個程式一直當掉：

            kubectl get pods

        `CrashLoopBackOff` 只說了容器結束過好幾次，kubelet 在**等**下一次再試。為什麼結束，寫在另外兩個地方：

            kubectl describe pod -l app=api
            kubectl logs -l app=api --previous

        前者的 *Last State* 有原因和 exit code；`--previous` 給你看的是死掉的那個容器的日誌，不是正要啟動的那個。
      zh-Hans: |
        有两个程序一直崩溃：

            kubectl get pods

        `CrashLoopBackOff` 只说了容器结束过好几次，kubelet 在**等**下一次再试。为什么结束，写在另外两个地方：

            kubectl describe pod -l app=api
            kubectl logs -l app=api --previous

        前者的 *Last State* 有原因和退出码；`--previous` 给你看的是死掉的那个容器的日志，不是正要启动的那个。
    predict:
      ask:
        en: How long does the kubelet wait between restarts?
        zh-Hant: 每次重啟之間，kubelet 會等多久？
        zh-Hans: 每次重启之间，kubelet 会等多久？
      options:
      - en: 10 s, 20 s, 40 s, 80 s, 160 s, then 5 minutes each time
        zh-Hant: 10、20、40、80、160 秒，之後每次 5 分鐘
        zh-Hans: 10、20、40、80、160 秒，之后每次 5 分钟
      - en: Five tries, then the Pod is Failed
        zh-Hant: 試五次，之後 Pod 就是 Failed
        zh-Hans: 试五次，之后 Pod 就是 Failed
      - {en: "10 s each time", zh-Hant: "每次都 10 秒", zh-Hans: "每次都 10 秒"}
      answer: 0
      because:
        en: >-
          The delay doubles each time, up to 5 minutes. It resets once the container has run for 10 minutes. With restartPolicy
          Always, which Deployments require, the kubelet never gives up.
        zh-Hant: 每次加倍，最多 5 分鐘；好好跑過 10 分鐘之後，又從 10 秒開始。restartPolicy 是 Always（Deployment 規定如此）時，kubelet 永遠不放棄。
        zh-Hans: 每次加倍，最多 5 分钟；好好跑过 10 分钟之后，又从 10 秒开始。restartPolicy 是 Always（Deployment 规定如此）时，kubelet 永远不放弃。
  - say:
      en: |
        Start with `api`. Its exit code, **3**, comes from the program itself, and its log says what is missing.

        **Your task:** get `api` connected to the host `db` and keep it up for 30 seconds. Its variables come from the ConfigMap
        `api-config`. You can also set one on the Deployment.
      zh-Hant: |
        先看 `api`。它的 exit code 是 **3**，是它自己定的號碼，也說了缺什麼。

        **任務**：讓 `api` 跑起來，連到主機 `db`，撐過半分鐘。它的環境變數來自 ConfigMap `api-config`；
        直接設在 Deployment 上也可以。
      zh-Hans: |
        先看 `api`。它的退出码是 **3**，是它自己定的号码，也说了缺什么。

        **任务**：让 `api` 跑起来，连到主机 `db`，撑过半分钟。它的环境变量来自 ConfigMap `api-config`；
        直接设在 Deployment 上也可以。
    goal:
      title: {en: "api is connected to db and stays up", zh-Hant: "api 連上 db，沒有再當掉", zh-Hans: "api 连上 db，没有再崩溃"}
      parts:
      - expr: >-
          pods('default', 'app=api').exists(p, !p.deleting && has(p.metadata.ownerReferences) &&
          logs('default', p.name).contains('connected to'))
        met: {en: api has connected, zh-Hant: api 連線過了, zh-Hans: api 连接过了}
        unmet:
          en: "`api` hasn't connected yet. A container reads its variables only when it starts."
          zh-Hant: "`api` 還沒連上。容器只在啟動時讀取變數。"
          zh-Hans: "`api` 还没连上。容器只在启动时读取变量。"
      - expr: >-
          pods('default', 'app=api').exists(p, p.ready && !p.deleting && has(p.metadata.ownerReferences) &&
          logs('default', p.name).contains('connected to db:'))
        met: {en: it runs with db, zh-Hant: 它連著 db 運行, zh-Hans: 它连着 db 运行}
        unmet:
          en: No running Pod of `api` is connected to the host `db`.
          zh-Hant: "`api` 沒有執行中的 Pod 連到主機 `db`。"
          zh-Hans: "`api` 没有运行中的 Pod 连到主机 `db`。"
      hold: 30s
    hints:
    - en: Read the last line of `kubectl logs -l app=api --previous`.
      zh-Hant: "`kubectl logs -l app=api --previous`：它死前的最後一行。"
      zh-Hans: "`kubectl logs -l app=api --previous`：它死前的最后一行。"
    - en: >-
        `kubectl set env` changes the template, so the Deployment replaces its Pods. Changing a ConfigMap doesn't; follow it with
        `kubectl rollout restart`.
      zh-Hant: "`kubectl set env` 會把變數寫進範本，Deployment 就會換 Pod。只改 ConfigMap 不會換任何東西：還要 `kubectl rollout restart`。"
      zh-Hans: "`kubectl set env` 会把变量写进模板，Deployment 就会换 Pod。只改 ConfigMap 不会换任何东西：还要 `kubectl rollout restart`。"
    - en: "Type: `kubectl set env deployment/api DB_HOST=db`, then wait 30 seconds (`esc +` speeds up time)."
      zh-Hant: 輸入：`kubectl set env deployment/api DB_HOST=db`，再等半分鐘（`esc +` 可以加快時間）。
      zh-Hans: 输入：`kubectl set env deployment/api DB_HOST=db`，再等半分钟（`esc +` 可以加快时间）。
  - say:
      en: |
        Now `report`. It has a different exit code:

            kubectl logs -l app=report --previous
            kubectl describe pod -l app=report

        Codes above 125 come from the shell or the runtime: **126** is "not executable", **127** is "not found", **128 + n** is
        "killed by signal *n*".

        **Your task:** give `report` a command that works. It should run `date` and stay up for at least 15 seconds, for example
        in a loop. Use `KUBE_EDITOR=nano kubectl edit deployment report`, or the patch in the last hint. (Without that variable,
        kubectl opens `vi`.)
      zh-Hant: |
        再看 `report`。它的 exit code 不一樣：

            kubectl logs -l app=report --previous
            kubectl describe pod -l app=report

        125 以上的號碼是 shell 或 runtime 給的：**126** 不能執行，**127** 沒有這個程式，**128 + n** 被訊號 *n* 結束。

        **任務**：給 `report` 一個能用的指令：執行 `date`，並且至少 15 秒不結束，例如用迴圈。用 `KUBE_EDITOR=nano kubectl edit deployment report`，
        或提示裡的 patch。（沒有這個變數，kubectl 會打開 `vi`。）
      zh-Hans: |
        再看 `report`。它的退出码不一样：

            kubectl logs -l app=report --previous
            kubectl describe pod -l app=report

        125 以上的号码是 shell 或 runtime 给的：**126** 不能执行，**127** 没有这个程序，**128 + n** 被信号 *n* 结束。

        **任务**：给 `report` 一个能用的命令：执行 `date`，并且至少 15 秒不结束，例如用循环。用 `KUBE_EDITOR=nano kubectl edit deployment report`，
        或提示里的 patch。（没有这个变量，kubectl 会打开 `vi`。）
    predict:
      ask:
        en: The report container started, then exited with 127. What was not found?
        zh-Hant: report 的容器建立、啟動了，然後以 127 結束。是誰找不到什麼？
        zh-Hans: report 的容器创建、启动了，然后以 127 结束。是谁找不到什么？
      options:
      - {en: "The kubelet did not find the image", zh-Hant: "kubelet 找不到 image", zh-Hans: "kubelet 找不到镜像"}
      - en: The runtime did not find the program `sh`
        zh-Hant: container runtime 找不到程式 `sh`
        zh-Hans: container runtime 找不到程序 `sh`
      - en: The shell did not find `/bin/make-report`
        zh-Hant: shell 找不到 `/bin/make-report`
        zh-Hans: shell 找不到 `/bin/make-report`
      answer: 2
      because:
        en: >-
          A missing image shows as ErrImagePull. A missing entrypoint shows as RunContainerError or StartError, with code 128.
          Here `sh` did run, and returned 127 for "command not found".
        zh-Hant: 缺 image 會看到 ErrImagePull；缺主程式會看到 RunContainerError 或 StartError（128）。這裡 `sh` 跑起來了，是它回報找不到程式：127。
        zh-Hans: 缺镜像会看到 ErrImagePull；缺主程序会看到 RunContainerError 或 StartError（128）。这里 `sh` 跑起来了，是它报告找不到程序：127。
    goal:
      title:
        en: report prints the date and stays up
        zh-Hant: report 印出日期並持續執行
        zh-Hans: report 打印出日期并持续运行
      parts:
      - expr: >-
          get('Deployment', 'default', 'report').spec.template.spec.containers.exists(c, c.command.exists(word,
          word.contains('date')) ||
          c.args.exists(word, word.contains('date')))
        met: {en: the command has date, zh-Hant: 指令裡有 date, zh-Hans: 命令里有 date}
        unmet:
          en: The command of `report` doesn't run `date`.
          zh-Hant: "`report` 的指令沒有執行 `date`。"
          zh-Hans: "`report` 的命令没有运行 `date`。"
      - expr: >-
          pods('default', 'app=report').exists(p, p.ready && !p.deleting && has(p.metadata.ownerReferences) &&
          p.restarts == 0)
        met: {en: it runs without restarts, zh-Hant: 運行中且沒有重啟, zh-Hans: 运行中且没有重启}
        unmet:
          en: "`report` has no Pod that runs without restarts."
          zh-Hant: "`report` 沒有不重啟、持續在跑的 Pod。"
          zh-Hans: "`report` 没有不重启、持续在跑的 Pod。"
      - expr: pods('default', 'app=report').exists(p, p.ready && !p.deleting && p.restarts == 0 && now() - p.created > 15)
        met: {en: up for 15 s, zh-Hant: 已運行 15 秒, zh-Hans: 已运行 15 秒}
        unmet:
          en: The new Pod hasn't been up for 15 seconds yet.
          zh-Hant: 新的 Pod 還沒有跑滿 15 秒。
          zh-Hans: 新的 Pod 还没有跑满 15 秒。
      - expr: >-
          pods('default', 'app=report').exists(p, p.ready && !p.deleting &&
          ['0', '1', '2'].exists(digit, logs('default', p.name).contains(digit)))
        unmet:
          en: The log of `report` shows no date.
          zh-Hant: "`report` 的日誌裡沒有日期。"
          zh-Hans: "`report` 的日志里没有日期。"
    hints:
    - en: "`command` is a list in the template: `sh`, `-c`, and the script that the shell runs."
      zh-Hant: 範本裡的 `command` 是一個清單：`sh`、`-c`，以及要 shell 執行的文字。
      zh-Hans: 模板里的 `command` 是一个列表：`sh`、`-c`，以及要 shell 执行的文字。
    - en: A container runs as long as its main process. `date` exits at once; a loop with `sleep` doesn't.
      zh-Hant: 容器活得跟主程式一樣久。一個 `date` 馬上就結束；加上 `sleep` 的迴圈不會。
      zh-Hans: 容器活得跟主程序一样久。一个 `date` 马上就结束；加上 `sleep` 的循环不会。
    - en: |
        Type: `kubectl patch deployment report --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["sh","-c","while true; do date; sleep 60; done"]}]'`
      zh-Hant: |
        輸入：`kubectl patch deployment report --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["sh","-c","while true; do date; sleep 60; done"]}]'`
      zh-Hans: |
        输入：`kubectl patch deployment report --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["sh","-c","while true; do date; sleep 60; done"]}]'`
  solutions:
  - name: read-the-last-words
    run:
    - kubectl set env deployment/api DB_HOST=db
    - wait-goal 90s
    - >-
      kubectl patch deployment report --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["sh","-c","while true; do date; sleep 60; done"]}]'
    - wait-goal 90s
  - name: through-the-config-map
    run:
    - >-
      kubectl patch configmap api-config -p '{"data":{"DB_HOST":"db"}}'
    - kubectl rollout restart deployment api
    - wait-goal 90s
    - >-
      kubectl patch deployment report --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["sh","-c","date; sleep infinity"]}]'
    - wait-goal 90s
  wrong:
  - name: delete-the-pod
    run:
    - kubectl delete pod -l app=api
    - wait 25s
    detect: >-
      pods('default', 'app=api').exists(p, p.created >= now() - since_arrival() && p.restarts >= 1) &&
      !has(get('ConfigMap', 'default', 'api-config').data.DB_HOST) &&
      !has(get('Deployment', 'default', 'api').spec.template.spec.containers[0].env)
    because:
      en: The new Pod has the same template, so it crashes for the same reason. You have only reset the back-off.
      zh-Hant: 同一個範本做出來的新 Pod，會死於同一個原因。你只換到一個從十秒重新算起的 back-off。
      zh-Hans: 同一个模板做出来的新 Pod，会死于同一个原因。你只换到一个从十秒重新算起的 back-off。
  - name: hide-it
    run:
    - >-
      kubectl patch deployment api --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["sleep","infinity"]}]'
    - wait 20s
    detect: "!get('Deployment', 'default', 'api').spec.template.spec.containers[0].command.exists(c, c.contains('DB_HOST'))"
    because:
      en: >-
        The container stays up, but the program isn't running. That is useful for looking around with `kubectl exec`, but it isn't
        a fix.
      zh-Hant: 容器在跑，但什麼都沒做。想用 `kubectl exec` 進去檢查時，這招不錯；但這不是修好。
      zh-Hans: 容器在跑，但什么都没做。想用 `kubectl exec` 进去检查时，这招不错；但这不是修好。
  debrief:
    en: |
      **Check the status, reason, exit code and log**, in that order. `CrashLoopBackOff` means waiting. *Last State* shows how it
      exited, and `logs --previous` shows why.

      | exit code | comes from | usual cause |
      |---|---|---|
      | 0 | the program | it finished; for a server, check `command` |
      | 1 … 125 | the program | its own error; read its log |
      | 126, 127 | shell or runtime | not executable; not found |
      | 137 | signal 9 | memory limit (`OOMKilled`), or the grace period ran out |
      | 139, 143 | signal 11, 15 | a crash; asked to stop |

      Look again: rewind and follow the delays of `report` in the events (`esc :timeline`): 10, 20, 40 seconds. Then press `esc w` on the Pod.
    zh-Hant: |
      **狀態、原因、exit code、日誌**，
      照這個順序看。`CrashLoopBackOff` 是等待的狀態；*Last State* 說它怎麼結束的，`logs --previous` 說它講了什麼。

      | exit code | 誰說的 | 常見原因 |
      |---|---|---|
      | 0 | 程式 | 做完了；如果是伺服器，多半是 `command` 寫錯 |
      | 1 … 125 | 程式 | 它自己的錯誤，看 log |
      | 126、127 | shell 或 runtime | 不能執行；找不到 |
      | 137 | 訊號 9 | 記憶體 limit（`OOMKilled`），或寬限期用完 |
      | 139、143 | 訊號 11、15 | 當掉；被要求結束 |

      再看一次：倒轉，在事件（`esc :timeline`）裡看 `report` 的等待：10、20、40 秒。再到 Pod 上按 `esc w`。
    zh-Hans: |
      **状态、原因、退出码、日志**，
      照这个顺序看。`CrashLoopBackOff` 是等待的状态；*Last State* 说它怎么结束的，`logs --previous` 说它讲了什么。

      | 退出码 | 谁说的 | 常见原因 |
      |---|---|---|
      | 0 | 程序 | 做完了；如果是服务器，多半是 `command` 写错 |
      | 1 … 125 | 程序 | 它自己的错误，看日志 |
      | 126、127 | shell 或 runtime | 不能执行；找不到 |
      | 137 | 信号 9 | 内存 limit（`OOMKilled`），或宽限期用完 |
      | 139、143 | 信号 11、15 | 崩溃；被要求结束 |

      再看一次：倒回，在事件（`esc :timeline`）里看 `report` 的等待：10、20、40 秒。再到 Pod 上按 `esc w`。
