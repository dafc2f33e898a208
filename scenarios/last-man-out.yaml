apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: last-man-out
  labels: {track: shutdown, level: "3", order: "55"}
spec:
  title: {en: "The Job that never ends", zh-Hant: "結束不了的 Job", zh-Hans: "结束不了的 Job"}
  summary:
    en: A Job's work is done, but its Pod keeps running. A second container is still waiting.
    zh-Hant: 工作做完了，Pod 卻不結束。另一個容器還在等。
    zh-Hans: 工作做完了，Pod 却不结束。另一个容器还在等。
  minutes: 12
  maps: [CKAD/application-design-build]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  files:
    report.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: busybox:1.36
              command:
              - sh
              - -c
              - |
                for page in 1 2 3; do
                  echo "report: page $page"
                  echo "page $page" >> /pages/out
                  sleep 2
                done
                echo "report: done"
              volumeMounts: [{name: pages, mountPath: /pages}]
            - name: shipper
              image: busybox:1.36
              command:
              - sh
              - -c
              - |
                trap 'echo "shipper: shipped $(wc -l < /pages/out) pages, bye"; exit 0' TERM
                touch /pages/out
                echo "shipper: waiting for pages"
                while true; do sleep 1; done
              volumeMounts: [{name: pages, mountPath: /pages}]
            volumes:
            - name: pages
              emptyDir: {}
  steps:
  - say:
      en: |
        A Job writes a three-page report. A second container in its Pod, `shipper`, sends the pages on. Start the Job and give it
        30 seconds:

            kubectl apply -f report.yaml
            kubectl get pods
            kubectl get job report
            kubectl logs job/report -c report
      zh-Hant: |
        一個 Job 寫三頁報表；同一個 Pod 裡的第二個容器 `shipper` 負責送出去。啟動它，給它半分鐘：

            kubectl apply -f report.yaml
            kubectl get pods
            kubectl get job report
            kubectl logs job/report -c report
      zh-Hans: |
        一个 Job 写三页报表；同一个 Pod 里的第二个容器 `shipper` 负责发出去。启动它，给它半分钟：

            kubectl apply -f report.yaml
            kubectl get pods
            kubectl get job report
            kubectl logs job/report -c report
    predict:
      ask:
        en: The report is written after six seconds. When is the Job complete?
        zh-Hant: 報表六秒就寫完了。Job 什麼時候完成？
        zh-Hans: 报表六秒就写完了。Job 什么时候完成？
      options:
      - en: After six seconds, when the first container exits
        zh-Hant: 六秒後，第一個容器結束時
        zh-Hans: 六秒后，第一个容器结束时
      - {en: "Never, as shipper doesn't exit", zh-Hant: "永遠不會，因為 shipper 不結束", zh-Hans: "永远不会，因为 shipper 不结束"}
      - {en: "After the grace period of 30 seconds", zh-Hant: "30 秒寬限期之後", zh-Hans: "30 秒宽限期之后"}
      answer: 1
      because:
        en: >-
          A Pod only succeeds when *all* its regular containers have exited with 0. Nothing tells shipper to stop. Pods like this
          sit at `1/2 NotReady` for days.
        zh-Hant: Pod 要*所有*一般容器都以 0 結束才算 Succeeded。沒有人告訴 shipper 該結束了。這種 Pod 會以 `1/2 NotReady` 停留好幾天。
        zh-Hans: Pod 要*所有*普通容器都以 0 结束才算 Succeeded。没有人告诉 shipper 该结束了。这种 Pod 会以 `1/2 NotReady` 停留好几天。
    goal:
      title:
        en: the report is written, but the Pod keeps running
        zh-Hant: 報表寫完了，Pod 卻沒結束
        zh-Hans: 报表写完了，Pod 却没结束
      parts:
      - expr: exists('Job', 'default', 'report')
        met: {en: the Job exists, zh-Hant: Job 已存在, zh-Hans: Job 已存在}
        unmet:
          en: There is no Job `report`.
          zh-Hant: 還沒有 Job `report`。
          zh-Hans: 还没有 Job `report`。
      - expr: >-
          pods('default', 'job-name=report').exists(p, logs('default', p.name, 'report').contains('report: done'))
        met: {en: the report is written, zh-Hant: 報表已寫完, zh-Hans: 报表已写完}
        unmet:
          en: The report has not been written yet.
          zh-Hant: 報告還沒寫完。
          zh-Hans: 报告还没写完。
      - expr: pods('default', 'job-name=report').exists(p, now() - p.created > 20)
        unmet:
          en: The report is written. Watch the Pod a little longer.
          zh-Hant: 報告寫完了。再觀察這個 Pod 一下。
          zh-Hans: 报告写完了。再观察这个 Pod 一下。
    hints:
    - {en: "Apply the file and wait (`esc +`).", zh-Hant: "套用檔案，等一下（`esc +`）。", zh-Hans: "应用文件，等一下（`esc +`）。"}
    - {en: "Give it twenty seconds, to be sure.", zh-Hant: "要二十秒才能確定。", zh-Hans: "要二十秒才能确定。"}
    - en: "Type: `kubectl apply -f report.yaml`"
      zh-Hant: 輸入：`kubectl apply -f report.yaml`
      zh-Hans: 输入：`kubectl apply -f report.yaml`
  - say:
      en: |
        The fix is a native **sidecar**: a container under `initContainers` with `restartPolicy: Always`. It starts first and runs
        alongside the others. When they have exited, the kubelet stops it.

        **Your task:** make the Job `report` complete by itself, with shipper as a sidecar that logs
        `shipped 3 pages, bye` last. You can't
        change a Job's Pod template, so delete the Job and apply it again:

            nano report.yaml
            kubectl delete job report
            kubectl apply -f report.yaml
      zh-Hant: |
        Kubernetes 有了原生 **sidecar** 之後就有解了：放在 `initContainers` 底下、`restartPolicy: Always` 的容器。
        它比其他容器先啟動，陪著一起跑，不算在結束條件裡，其他容器都結束後才被停止。

        **任務**：Job `report` 自己完成，shipper 作為 sidecar 最後結束，並印出 `shipped 3 pages, bye`。Job 的 Pod 範本不能改，
        所以刪掉 Job 再套用一次：

            nano report.yaml
            kubectl delete job report
            kubectl apply -f report.yaml
      zh-Hans: |
        Kubernetes 有了原生 **sidecar** 之后就有解了：放在 `initContainers` 底下、`restartPolicy: Always` 的容器。
        它比其他容器先启动，陪着一起跑，不算在结束条件里，其他容器都结束后才被停止。

        **任务**：Job `report` 自己完成，shipper 作为 sidecar 最后结束，并打印出 `shipped 3 pages, bye`。Job 的 Pod 模板不能改，
        所以删掉 Job 再应用一次：

            nano report.yaml
            kubectl delete job report
            kubectl apply -f report.yaml
    goal:
      title:
        en: report is complete, and shipper exited last
        zh-Hant: report 完成，shipper 最後結束
        zh-Hans: report 完成，shipper 最后结束
      parts:
      - expr: exists('Job', 'default', 'report')
        met: {en: the Job exists, zh-Hant: Job 已存在, zh-Hans: Job 已存在}
        unmet:
          en: There is no Job `report`.
          zh-Hant: 還沒有 Job `report`。
          zh-Hans: 还没有 Job `report`。
      - expr: >-
          get('Job', 'default', 'report').spec.template.spec.initContainers.exists(c, c.name == 'shipper' &&
            c.restartPolicy == 'Always')
        met: {en: shipper is a sidecar, zh-Hant: shipper 是 sidecar, zh-Hans: shipper 是 sidecar}
        unmet:
          en: In the Job `report`, `shipper` is not a sidecar.
          zh-Hant: 在 Job `report` 裡，`shipper` 不是 sidecar。
          zh-Hans: 在 Job `report` 里，`shipper` 不是 sidecar。
      - expr: get('Job', 'default', 'report').status.succeeded == 1
        met: {en: the Job is complete, zh-Hant: Job 已完成, zh-Hans: Job 已完成}
        unmet:
          en: The Job is not complete.
          zh-Hant: Job 還沒完成。
          zh-Hans: Job 还没完成。
      - expr: >-
          pods('default', 'job-name=report').exists(p, p.phase == 'Succeeded' &&
            logs('default', p.name, 'shipper').contains('shipped 3 pages, bye'))
        unmet:
          en: The log of `shipper` does not say `shipped 3 pages, bye`.
          zh-Hant: "`shipper` 的日誌裡沒有 `shipped 3 pages, bye`。"
          zh-Hans: "`shipper` 的日志里没有 `shipped 3 pages, bye`。"
    hints:
    - en: One container has to move to another list in the template.
      zh-Hant: 有一個容器要搬到範本的另一個清單。
      zh-Hans: 有一个容器要搬到模板的另一个列表。
    - en: >-
        Move `shipper` under `initContainers:` and add `restartPolicy: Always`. Without that, it's a normal init container, and
        the report would wait for it to exit.
      zh-Hant: "把 `shipper` 放到 `initContainers:` 底下，多一行 `restartPolicy: Always`。少了那行就是普通的 init container，報表會一直等它結束。"
      zh-Hans: "把 `shipper` 放到 `initContainers:` 底下，多一行 `restartPolicy: Always`。少了那行就是普通的 Init 容器，报表会一直等它结束。"
    - en: |
        In `nano report.yaml`, add the line `initContainers:` above `- name: shipper`, lined up with `containers:`. Add
        `restartPolicy: Always` below the name. Then `kubectl delete job report` and `kubectl apply -f report.yaml`.
      zh-Hant: |
        在 `nano report.yaml` 裡：`- name: shipper` 上面加一行 `initContainers:`，跟 `containers:` 對齊；
        名字下面加 `restartPolicy: Always`。然後 `kubectl delete job report`、`kubectl apply -f report.yaml`。
      zh-Hans: |
        在 `nano report.yaml` 里：`- name: shipper` 上面加一行 `initContainers:`，跟 `containers:` 对齐；
        名字下面加 `restartPolicy: Always`。然后 `kubectl delete job report`、`kubectl apply -f report.yaml`。
  solutions:
  - name: sidecar
    run:
    - kubectl apply -f report.yaml
    - wait-goal 60s
    - kubectl delete job report
    - |
      write report.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
            - name: shipper
              image: busybox:1.36
              restartPolicy: Always
              command:
              - sh
              - -c
              - |
                trap 'echo "shipper: shipped $(wc -l < /pages/out) pages, bye"; exit 0' TERM
                touch /pages/out
                while true; do sleep 1; done
              volumeMounts: [{name: pages, mountPath: /pages}]
            containers:
            - name: report
              image: busybox:1.36
              command: [sh, -c, "for page in 1 2 3; do echo page $page >> /pages/out; sleep 2; done; echo report: done"]
              volumeMounts: [{name: pages, mountPath: /pages}]
            volumes:
            - name: pages
              emptyDir: {}
    - kubectl apply -f report.yaml
    - wait 40s
  wrong:
  - name: plain-init-container
    run:
    - kubectl apply -f report.yaml
    - wait-goal 60s
    - kubectl delete job report
    - |
      write report.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
            - name: shipper
              image: busybox:1.36
              command: [sh, -c, "while true; do sleep 1; done"]
            containers:
            - name: report
              image: busybox:1.36
              command: [echo, done]
    - kubectl apply -f report.yaml
    - wait 20s
    detect: >-
      get('Job', 'default', 'report').spec.template.spec.initContainers.exists(c, c.name == 'shipper' && !has(c.restartPolicy))
    because:
      en: An init container must exit before the others start. This one never does, so the report never starts.
      zh-Hant: init container 要先結束，其他容器才會開始。這個永遠不結束，所以報表永遠不開始。
      zh-Hans: Init 容器要先结束，其他容器才会开始。这个永远不结束，所以报表永远不开始。
  debrief:
    en: |
      **Sidecars start first and stop last.** Init containers and sidecars start in list order, then the regular containers
      together. At the end, the regular containers finish or get TERM. Then the sidecars get TERM, in reverse order. One grace
      period covers it all.

      Sidecars can have probes, keep a proxy up for the application's last call, and don't block a Job. Older workarounds use
      shared files, `/quitquitquit`, or `shareProcessNamespace` with `pkill`. Some charts still do.

      Look again: `esc t` shows how shipper stopped, and `left` shows the previous one. What triggered each shutdown?
    zh-Hant: |
      **sidecar 最先啟動、最後停止**。啟動：init container 和 sidecar 照清單順序，然後一般容器一起。結束：
      一般容器先收到 TERM（或自己做完），全部結束之後，sidecar 才照相反順序收到 TERM。全部都在同一個寬限期之內。

      sidecar 可以有 probe，能讓 proxy 撐到應用程式最後一次呼叫，也不會卡住 Job。在那之前大家用共用檔案、`/quitquitquit`，
      或 `shareProcessNamespace` 加 `pkill`，有些 chart 到現在還是。

      再看一次：按 `esc t` 看 shipper 怎麼結束的，再按 `left` 看前一個。各是什麼觸發的？
    zh-Hans: |
      **sidecar 最先启动、最后停止**。启动：Init 容器和 sidecar 照列表顺序，然后普通容器一起。结束：
      普通容器先收到 TERM（或自己做完），全部结束之后，sidecar 才照相反顺序收到 TERM。全部都在同一个宽限期之内。

      sidecar 可以有探针，能让 proxy 撑到应用程序最后一次调用，也不会卡住 Job。在那之前大家用共用文件、`/quitquitquit`，
      或 `shareProcessNamespace` 加 `pkill`，有些 chart 到现在还是。

      再看一次：按 `esc t` 看 shipper 怎么结束的，再按 `left` 看前一个。各是什么触发的？
