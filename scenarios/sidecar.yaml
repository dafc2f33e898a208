apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: sidecar
  labels: {track: shutdown, level: "3", order: "551"}
spec:
  title: {en: "The proxy stops first", zh-Hant: "代理先停了", zh-Hans: "代理先停了"}
  summary:
    en: A proxy stops before the program that needs it, and the last batch is lost.
    zh-Hant: 代理比依賴它的程式先停，最後一批資料就丟了。
    zh-Hans: 代理比依赖它的程序先停，最后一批数据就丢了。
  minutes: 10
  maps: [CKAD/application-design-build, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: agent}
    spec:
      replicas: 1
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec:
          containers:
          - name: app
            image: busybox:1.36
            command:
            - sh
            - -c
            - |
              trap 'stopping=yes' TERM
              echo "app: collecting"
              while [ -z "$stopping" ]; do sleep 1; done
              echo "app: packing the last batch"
              sleep 2
              if wget -q -O /dev/null -T 2 http://localhost:9000/batch; then
                echo "app: last batch delivered"
                exit 0
              fi
              echo "app: the last batch is LOST"
              exit 7
          - name: proxy
            image: podlab/web:1
            env: [{name: PORT, value: "9000"}]
  files:
    agent.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: agent
      spec:
        replicas: 1
        selector:
          matchLabels: {app: agent}
        template:
          metadata:
            labels: {app: agent}
          spec:
            containers:
            - name: app
              image: busybox:1.36
              command:
              - sh
              - -c
              - |
                trap 'stopping=yes' TERM
                echo "app: collecting"
                while [ -z "$stopping" ]; do sleep 1; done
                echo "app: packing the last batch"
                sleep 2
                if wget -q -O /dev/null -T 2 http://localhost:9000/batch; then
                  echo "app: last batch delivered"
                  exit 0
                fi
                echo "app: the last batch is LOST"
                exit 7
            - name: proxy
              image: podlab/web:1
              env:
              - {name: PORT, value: "9000"}
  steps:
  - say:
      en: |
        `agent` is a Pod with two containers. **app** collects data, and **proxy** carries all its outgoing traffic. On SIGTERM,
        app takes two seconds to pack its last batch, then sends it through the proxy at `localhost:9000`. If that fails, it
        exits with code 7.

        Delete the Pod and watch (ctrl+c stops watching):

            kubectl delete pod -l app=agent --wait=false
            kubectl get pods -l app=agent -w
      zh-Hant: |
        `agent` 是一個 Pod、兩個容器：**app** 收集資料，**proxy** 負責轉送它對外的流量。
        收到 SIGTERM 時，app 會花兩秒把最後一批包好，透過 `localhost:9000` 的 proxy 交出去。交不出去就以 7 結束。

        刪掉 Pod，看著它（ctrl+c 結束）：

            kubectl delete pod -l app=agent --wait=false
            kubectl get pods -l app=agent -w
      zh-Hans: |
        `agent` 是一个 Pod、两个容器：**app** 收集数据，**proxy** 负责转发它对外的流量。
        收到 SIGTERM 时，app 会花两秒把最后一批包好，通过 `localhost:9000` 的 proxy 交出去。交不出去就以 7 结束。

        删掉 Pod，看着它（ctrl+c 结束）：

            kubectl delete pod -l app=agent --wait=false
            kubectl get pods -l app=agent -w
    predict:
      ask:
        en: In which order do the two containers get SIGTERM?
        zh-Hant: 兩個容器以什麼順序收到 SIGTERM？
        zh-Hans: 两个容器以什么顺序收到 SIGTERM？
      options:
      - en: "In manifest order: app, then proxy"
        zh-Hant: 照 manifest 的順序：先 app 再 proxy
        zh-Hans: 照清单的顺序：先 app 再 proxy
      - {en: "Both at the same time", zh-Hant: "同時", zh-Hans: "同时"}
      - {en: "In reverse: proxy, then app", zh-Hant: "反過來：先 proxy 再 app", zh-Hans: "反过来：先 proxy 再 app"}
      answer: 1
      because:
        en: >-
          Regular containers have no shutdown order. The kubelet signals them all at once. The proxy has nothing to finish, so it
          exits first.
        zh-Hant: Pod 裡的一般容器沒有關閉順序。kubelet 同時送出訊號，proxy 沒有東西要包，所以先結束了。
        zh-Hans: Pod 里的普通容器没有关闭顺序。kubelet 同时发出信号，proxy 没有东西要包，所以先结束了。
    goal:
      title: {en: "the last batch was lost: exit code 7", zh-Hant: "最後一批丟了：exit code 7", zh-Hans: "最后一批丢了：退出码 7"}
      expr: exits('default', 'app=agent').exists(e, e.deleted && e.container == 'app' && e.code == 7)
    hints:
    - {en: "Nothing to fix yet.", zh-Hant: "還不用修。", zh-Hans: "还不用修。"}
    - {en: "Delete the Pod and wait a few seconds.", zh-Hant: "刪掉 Pod，等幾秒。", zh-Hans: "删掉 Pod，等几秒。"}
    - en: "Type: `kubectl delete pod -l app=agent`"
      zh-Hant: 輸入：`kubectl delete pod -l app=agent`
      zh-Hans: 输入：`kubectl delete pod -l app=agent`
  - say:
      en: |
        A **sidecar** is an entry in `initContainers` with `restartPolicy: Always`. It starts before the regular containers, runs
        alongside them, and is only stopped after the last one has exited.

            kubectl explain pod.spec.initContainers.restartPolicy

        **Your task:** when the Pod is deleted, app should deliver its last batch and exit with **0**. Leave its script as it is.

            nano agent.yaml
            kubectl apply -f agent.yaml

        The old Pod still loses its batch. Once the new one is ready, delete it to test your fix.
      zh-Hant: |
        最先啟動、最後停止的，叫 **sidecar**：`initContainers` 裡一個有 `restartPolicy: Always` 的項目。它在容器之前啟動，
        在旁邊一直跑，等最後一個容器結束了才被停止。

            kubectl explain pod.spec.initContainers.restartPolicy

        **任務**：agent 的 Pod 被刪除時，最後一批要交得出去：app 以 **0** 結束。不要修改它的腳本。

            nano agent.yaml
            kubectl apply -f agent.yaml

        舊的 Pod 還是會丟資料。等新的 ready 了，再刪掉它來測試。
      zh-Hans: |
        最先启动、最后停止的，叫 **sidecar**：`initContainers` 里一个有 `restartPolicy: Always` 的条目。它在容器之前启动，
        在旁边一直跑，等最后一个容器结束了才被停止。

            kubectl explain pod.spec.initContainers.restartPolicy

        **任务**：agent 的 Pod 被删除时，最后一批要交得出去：app 以 **0** 结束。不要修改它的脚本。

            nano agent.yaml
            kubectl apply -f agent.yaml

        旧的 Pod 还是会丢数据。等新的就绪了，再删掉它来测试。
    goal:
      title:
        en: "the last batch is delivered: app exits with 0"
        zh-Hant: 最後一批交出去了：app 以 0 結束
        zh-Hans: 最后一批交出去了：app 以 0 结束
      parts:
      - expr: >-
          get('Deployment', 'default', 'agent').spec.template.spec.containers.exists(c, c.name == 'app' &&
            c.command.exists(script, script.contains('localhost:9000/batch') && script.contains('exit 7')))
        met: {en: app still calls localhost:9000, zh-Hant: app 仍會連 localhost:9000, zh-Hans: app 仍会连 localhost:9000}
        unmet:
          en: The script of `app` must still send its last batch to `localhost:9000`, and exit with 7 if that fails.
          zh-Hant: "`app` 的腳本仍然要把最後一批送到 `localhost:9000`，失敗時以 7 結束。"
          zh-Hans: "`app` 的脚本仍然要把最后一批送到 `localhost:9000`，失败时以 7 结束。"
      - expr: >-
          exits('default', 'app=agent').exists(e, e.deleted && e.container == 'app' && e.code == 0 && e.seconds >= 2 &&
            replicasets('default', 'app=agent').exists(r, e.pod.startsWith(r.name) &&
            r.spec.template.spec.containers.exists(c, c.name == 'app' &&
            c.command.exists(script, script.contains('localhost:9000/batch') && script.contains('exit 7')))))
        unmet:
          en: No deleted Pod has packed and delivered its last batch yet. After a fix, delete the new Pod too.
          zh-Hant: 還沒有被刪除的 Pod 包好並交出最後一批。修正之後，新的 Pod 也要刪一次。
          zh-Hans: 还没有被删除的 Pod 包好并交出最后一批。修正之后，新的 Pod 也要删一次。
    hints:
    - en: The proxy must outlive app. The kubelet only guarantees that for sidecars.
      zh-Hant: proxy 要活得比 app 久。kubelet 只替 sidecar 做這件事。
      zh-Hans: proxy 要活得比 app 久。kubelet 只替 sidecar 做这件事。
    - en: "Move the whole `proxy` entry from `containers:` to `initContainers:` and add the line `restartPolicy: Always` to it."
      zh-Hant: "把整個 `proxy` 從 `containers:` 搬到 `initContainers:`，再加一行 `restartPolicy: Always`。"
      zh-Hans: "把整个 `proxy` 从 `containers:` 搬到 `initContainers:`，再加一行 `restartPolicy: Always`。"
    - en: |
        In `agent.yaml`, add the line `initContainers:` above `- name: proxy`, lined up with `containers:`. Add
        `restartPolicy: Always` below the name. Run `kubectl apply -f agent.yaml`, wait for the new Pod, then
        `kubectl delete pod -l app=agent`.
      zh-Hant: |
        在 `agent.yaml`：`- name: proxy` 上面加一行 `initContainers:`，跟 `containers:` 對齊；
        名字下面加 `restartPolicy: Always`。`kubectl apply -f agent.yaml`，等新的 Pod ready，
        再 `kubectl delete pod -l app=agent`。
      zh-Hans: |
        在 `agent.yaml`：`- name: proxy` 上面加一行 `initContainers:`，跟 `containers:` 对齐；
        名字下面加 `restartPolicy: Always`。`kubectl apply -f agent.yaml`，等新的 Pod 就绪，再 `kubectl delete pod -l app=agent`。
  solutions:
  - name: a-real-sidecar
    run:
    - answer 2
    - kubectl delete pod -l app=agent
    - wait 3s
    - |
      write agent.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: agent
      spec:
        replicas: 1
        selector:
          matchLabels: {app: agent}
        template:
          metadata:
            labels: {app: agent}
          spec:
            initContainers:
            - name: proxy
              image: podlab/web:1
              restartPolicy: Always
              env:
              - {name: PORT, value: "9000"}
            containers:
            - name: app
              image: busybox:1.36
              command:
              - sh
              - -c
              - |
                trap 'stopping=yes' TERM
                while [ -z "$stopping" ]; do sleep 1; done
                sleep 2
                wget -q -O /dev/null -T 2 http://localhost:9000/batch || exit 7
                exit 0
    - kubectl apply -f agent.yaml
    - kubectl rollout status deployment/agent --timeout=60s
    - wait 15s
    - kubectl delete pod -l app=agent
    - wait 3s
  - name: the-old-workaround
    run:
    - answer 2
    - kubectl delete pod -l app=agent
    - wait 3s
    - >-
      kubectl patch deployment agent -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"proxy","lifecycle":{"preStop":{"sleep":{"seconds":10}}}}]}}}}'
    - kubectl rollout status deployment/agent --timeout=60s
    - wait 20s
    - kubectl delete pod -l app=agent
    - wait 3s
  wrong:
  - name: more-time
    run:
    - answer 2
    - kubectl delete pod -l app=agent
    - wait 3s
    - >-
      kubectl patch deployment agent -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":120}}}}'
    - wait 30s
    detect: get('Deployment', 'default', 'agent').spec.template.spec.terminationGracePeriodSeconds > 30
    because:
      en: Time isn't the problem. The proxy exits within a second, however long you allow.
      zh-Hant: 時間從來不缺。不管准它待 30 秒還是 120 秒，proxy 第一秒就結束了。
      zh-Hans: 时间从来不缺。不管准它待 30 秒还是 120 秒，proxy 第一秒就结束了。
  debrief:
    en: |
      **Regular containers stop together. Sidecars stop last.** A Pod only succeeds when all its regular containers have exited. A
      *native sidecar* (an init container with `restartPolicy: Always`, stable since v1.33)

      - starts before them, in list order, and can delay them with a startup probe;
      - is stopped after the last of them, in reverse order;
      - doesn't keep a Job from completing.

      You will still see older workarounds: a `preStop` sleep in the proxy, a file in a shared volume, or `/quitquitquit`. The
      Pod's grace period has to cover both the app **and** the sidecar.

      Look again: `esc t` shows when each container got SIGTERM. `left` goes back to the first Pod, which had no sidecar.
    zh-Hant: |
      **一般容器一起停，sidecar 最後停**。一般容器會同時被停止，
      而且全部結束，Pod 才算成功。*原生 sidecar*（有 `restartPolicy: Always` 的 init container，v1.33 起 stable）

      - 照清單順序比容器先啟動，還能用 startup probe 讓容器等它；
      - 在最後一個容器結束後才被停止，順序相反；
      - 不會擋住 Job 完成。

      以前沒有這個，大家各想辦法：proxy 裡放 `preStop` sleep、共用 volume 裡放一個檔案、`/quitquitquit`。
      你還是會遇到。Pod 的寬限期要涵蓋全部：app **加** sidecar。

      再看一次：按 `esc t` 看每個 Pod 是怎麼結束的：誰在什麼時候收到 SIGTERM？按 `left` 可以回到第一個，那時還沒有 sidecar。
    zh-Hans: |
      **普通容器一起停，sidecar 最后停**。普通容器会同时被停止，
      而且全部结束，Pod 才算成功。*原生 sidecar*（有 `restartPolicy: Always` 的 Init 容器，v1.33 起 stable）

      - 照列表顺序比容器先启动，还能用启动探针让容器等它；
      - 在最后一个容器结束后才被停止，顺序相反；
      - 不会挡住 Job 完成。

      以前没有这个，大家各想办法：proxy 里放 `preStop` sleep、共用卷里放一个文件、`/quitquitquit`。
      你还是会遇到。Pod 的宽限期要涵盖全部：app **加** sidecar。

      再看一次：按 `esc t` 看每个 Pod 是怎么结束的：谁在什么时候收到 SIGTERM？按 `left` 可以回到第一个，那时还没有 sidecar。
