apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: jobs
  labels: {track: applications, level: "2", order: "27"}
spec:
  title: {en: "Jobs and CronJobs", zh-Hant: "Job 與 CronJob", zh-Hans: "Job 与 CronJob"}
  summary:
    en: A Job that keeps failing, and a CronJob whose runs overlap.
    zh-Hant: 一個 Job 一直失敗，一個 CronJob 的每次執行互相重疊。
    zh-Hans: 一个 Job 一直失败，一个 CronJob 的每次执行互相重叠。
  minutes: 10
  maps: [CKAD/application-design-build]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: migrate}
    spec:
      backoffLimit: 3
      template:
        metadata: {labels: {app: migrate}}
        spec:
          restartPolicy: Never
          containers:
          - name: migrate
            image: busybox:1.36
            command: [sh, -c, 'test -n "$DATABASE" || { echo "DATABASE is not set"; exit 3; }; echo "migrating $DATABASE"; sleep 2']
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: report}
    spec:
      schedule: "* * * * *"
      jobTemplate:
        spec:
          template:
            metadata: {labels: {app: report}}
            spec:
              restartPolicy: OnFailure
              containers:
              - {name: report, image: "busybox:1.36", command: [sh, -c, "echo counting; sleep 150; echo done"]}
  steps:
  - say:
      en: |
        A **Job** runs Pods until enough of them succeed. `migrate` never gets there:

            kubectl get jobs,pods
            kubectl logs job/migrate
            kubectl describe job migrate

        Look at the ages of its Pods. The Job waits longer after each failure.
      zh-Hant: |
        **Job** 會一直跑 Pod，直到夠多個成功結束。`migrate` 一直沒成功：

            kubectl get jobs,pods
            kubectl logs job/migrate
            kubectl describe job migrate

        注意各個 Pod 的時間：每失敗一次，Job 就等久一點。
      zh-Hans: |
        **Job** 会一直跑 Pod，直到够多个成功结束。`migrate` 一直没成功：

            kubectl get jobs,pods
            kubectl logs job/migrate
            kubectl describe job migrate

        注意各个 Pod 的时间：每失败一次，Job 就等久一点。
    predict:
      ask:
        en: "`backoffLimit` is 3. What happens after the fourth failure?"
        zh-Hant: "`backoffLimit` 是 3。第四次失敗之後會怎樣？"
        zh-Hans: "`backoffLimit` 是 3。第四次失败之后会怎样？"
      options:
      - {en: "It retries forever, every six minutes", zh-Hant: "永遠試下去，每六分鐘一次", zh-Hans: "永远试下去，每六分钟一次"}
      - en: The Job fails for good, and its Pods are kept
        zh-Hant: Job 就此 Failed，Pod 留著給人看
        zh-Hans: Job 就此 Failed，Pod 留着给人看
      - {en: "The Job deletes itself", zh-Hant: "Job 把自己刪掉", zh-Hans: "Job 把自己删掉"}
      answer: 1
      because:
        en: >-
          `BackoffLimitExceeded` is final. The Pods are kept so that you can read their logs. Unless `ttlSecondsAfterFinished` is
          set, you have to delete the Job yourself.
        zh-Hant: "`BackoffLimitExceeded` 是最終狀態。Pod 會留著，因為 log 說得出哪裡錯了；除非設了 `ttlSecondsAfterFinished`，否則要有人去刪 Job。"
        zh-Hans: "`BackoffLimitExceeded` 是最终状态。Pod 会留着，因为日志说得出哪里错了；除非设了 `ttlSecondsAfterFinished`，否则要有人去删 Job。"
  - say:
      en: |
        The log says what is missing. You can't change a Job's template, so recreate the Job, this time with the variable
        `DATABASE`:

            kubectl delete job migrate
            kubectl create job migrate --image=busybox:1.36 -- sh -c 'DATABASE=shop; echo "migrating $DATABASE"; sleep 2'

        **Your task:** get `migrate` to Complete. Its log must say which database it is `migrating`.
      zh-Hant: |
        log 說了缺什麼。Job 的範本不能改，所以要重建一個，帶上環境變數 `DATABASE`：

            kubectl delete job migrate
            kubectl create job migrate --image=busybox:1.36 -- sh -c 'DATABASE=shop; echo "migrating $DATABASE"; sleep 2'

        **任務**：要有一個 Complete 的 Job `migrate`，日誌裡要有 `migrating` 和資料庫的名字。
      zh-Hans: |
        日志说了缺什么。Job 的模板不能改，所以要重建一个，带上环境变量 `DATABASE`：

            kubectl delete job migrate
            kubectl create job migrate --image=busybox:1.36 -- sh -c 'DATABASE=shop; echo "migrating $DATABASE"; sleep 2'

        **任务**：要有一个 Complete 的 Job `migrate`，日志里要有 `migrating` 和数据库的名字。
    goal:
      title:
        en: migrate ran with DATABASE set
        zh-Hant: migrate 帶著 DATABASE 完成了
        zh-Hans: migrate 带着 DATABASE 完成了
      parts:
      - expr: exists('Job', 'default', 'migrate')
        met: {en: migrate exists, zh-Hant: migrate 已存在, zh-Hans: migrate 已存在}
        unmet:
          en: There is no Job `migrate` now.
          zh-Hant: 現在沒有叫 `migrate` 的 Job。
          zh-Hans: 现在没有叫 `migrate` 的 Job。
      - expr: get('Job', 'default', 'migrate').status.conditions.exists(c, c.type == 'Complete' && c.status == 'True')
        met: {en: it is Complete, zh-Hant: 它已完成, zh-Hans: 它已完成}
        unmet:
          en: The Job `migrate` isn't Complete.
          zh-Hant: Job `migrate` 不是 Complete。
          zh-Hans: Job `migrate` 不是 Complete。
      - expr: >-
          pods('default', 'job-name=migrate').exists(p, p.phase == 'Succeeded' &&
          logs('default', p.name).contains('migrating ') && !logs('default', p.name).contains('migrating \n'))
        unmet:
          en: Its log doesn't say `migrating` and the name of a database.
          zh-Hant: 它的日誌裡沒有 `migrating` 和資料庫的名字。
          zh-Hans: 它的日志里没有 `migrating` 和数据库的名字。
    hints:
    - en: Read `kubectl logs job/migrate`. Exit code 3 comes from the script.
      zh-Hant: 問 Pod：`kubectl logs job/migrate`。exit code 3 是腳本自己給的。
      zh-Hans: 问 Pod：`kubectl logs job/migrate`。退出码 3 是脚本自己给的。
    - en: A Job's template is fixed. Delete the Job; its Pods go with it.
      zh-Hant: Job 的範本是固定的。把 Job 刪掉，它的 Pod 會一起刪除。
      zh-Hans: Job 的模板是固定的。把 Job 删掉，它的 Pod 会一起删除。
    - en: Run the two commands shown above, in order.
      zh-Hant: 兩個指令都在上面，依序執行。
      zh-Hans: 两个命令都在上面，依次执行。
  - say:
      en: |
        Meanwhile, `report` starts every minute but takes two and a half:

            kubectl get cronjob report
            kubectl get jobs -w

        Two or three runs overlap, all writing the same report.

        **Your task:** keep the CronJob going, at least once an hour. Allow only one `report` at a time, however long it takes,
        and give each time to finish. Look up your options:

            kubectl explain cronjob.spec.concurrencyPolicy
      zh-Hant: |
        同時，`report` 每分鐘啟動一次，一次要兩分半：

            kubectl get cronjob report
            kubectl get jobs -w

        它們重疊了，同時有兩三個，寫的是同一份報表。

        **任務**：CronJob 至少每小時跑一次。不管跑多久，同時最多一個 `report`，而且每個都來得及跑完。查查有哪些選擇：

            kubectl explain cronjob.spec.concurrencyPolicy
      zh-Hans: |
        同时，`report` 每分钟启动一次，一次要两分半：

            kubectl get cronjob report
            kubectl get jobs -w

        它们重叠了，同时有两三个，写的是同一份报表。

        **任务**：CronJob 至少每小时跑一次。不管跑多久，同时最多一个 `report`，而且每个都来得及跑完。查查有哪些选择：

            kubectl explain cronjob.spec.concurrencyPolicy
    goal:
      title:
        en: reports still run, one at a time
        zh-Hant: 同時只有一個 report，而且照常運作
        zh-Hans: 同时只有一个 report，而且照常运行
      parts:
      - expr: >-
          (!has(get('CronJob', 'default', 'report').spec.suspend) || !get('CronJob', 'default', 'report').spec.suspend) &&
          (get('CronJob', 'default', 'report').spec.schedule.endsWith(' * * * *') ||
          get('CronJob', 'default', 'report').spec.schedule == '@hourly')
        met: {en: at least hourly, zh-Hant: 至少每小時一次, zh-Hans: 至少每小时一次}
        unmet:
          en: The CronJob `report` doesn't run at least once an hour.
          zh-Hant: CronJob `report` 沒有至少每小時跑一次。
          zh-Hans: CronJob `report` 没有至少每小时跑一次。
      - expr: get('CronJob', 'default', 'report').spec.concurrencyPolicy != 'Allow'
        met: {en: no new overlaps, zh-Hant: 不會再重疊, zh-Hans: 不会再重叠}
        unmet:
          en: The CronJob still allows a report to start while another is running.
          zh-Hant: CronJob 還是允許前一個沒跑完就開始下一個。
          zh-Hans: CronJob 还是允许前一个没跑完就开始下一个。
      - expr: >-
          get('CronJob', 'default', 'report').spec.concurrencyPolicy == 'Forbid' ||
          !['* ', '*/1 ', '*/2 '].exists(minutes, get('CronJob', 'default', 'report').spec.schedule.startsWith(minutes))
        met: {en: each can finish, zh-Hant: 每次都能跑完, zh-Hans: 每次都能跑完}
        unmet:
          en: With this policy and schedule, each report is stopped before it can finish.
          zh-Hant: 照這個政策和時間表，每個 report 都來不及跑完就被停掉。
          zh-Hans: 照这个策略和时间表，每个 report 都来不及跑完就被停掉。
      - expr: pods('default', 'app=report').filter(p, p.phase == 'Running').size() <= 1
        met: {en: at most one runs, zh-Hant: 最多一個在運行, zh-Hans: 最多一个在运行}
        unmet:
          en: Several reports are still running. Those that have started will finish.
          zh-Hant: 還有好幾個 report 在跑。已經開始的會跑完。
          zh-Hans: 还有好几个 report 在跑。已经开始的会跑完。
      - expr: pods('default', 'app=report').exists(p, p.phase == 'Running')
        met: {en: a report is running, zh-Hant: 有報表正在運行, zh-Hans: 有报表正在运行}
        unmet:
          en: No report is running. Wait for the next one.
          zh-Hant: 現在沒有 report 在跑。請等下一個。
          zh-Hans: 现在没有 report 在跑。请等下一个。
      hold: 70s
    hints:
    - en: The policies are Allow, Forbid and Replace. Which one lets the current report finish?
      zh-Hant: 三種 policy：Allow、Forbid、Replace。哪一種不會打擾正在寫的報表？
      zh-Hans: 三种策略：Allow、Forbid、Replace。哪一种不会打扰正在写的报表？
    - en: Use `KUBE_EDITOR=nano kubectl edit cronjob report` or a patch. Reports that have already started will finish.
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit cronjob report`，或者 patch。已經在跑的會跑完。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit cronjob report`，或者 patch。已经在跑的会跑完。"
    - en: >-
        Type: `kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Forbid"}}'`, then `esc +` to speed up time.
      zh-Hant: 輸入：`kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Forbid"}}'`，再按 `esc +` 可以加快時間。
      zh-Hans: 输入：`kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Forbid"}}'`，再按 `esc +` 可以加快时间。
  solutions:
  - name: forbid
    run:
    - wait 5s
    - kubectl delete job migrate
    - kubectl create job migrate --image=busybox:1.36 -- sh -c 'DATABASE=shop; echo "migrating $DATABASE"; sleep 2'
    - wait 10s
    - >-
      kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
    - wait-goal 280s
  - name: replace
    run:
    - wait 5s
    - kubectl delete job migrate
    - kubectl create job migrate --image=busybox:1.36 -- sh -c 'DATABASE=shop; echo "migrating $DATABASE"; sleep 2'
    - wait 10s
    - >-
      kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Replace","schedule":"*/5 * * * *"}}'
    - wait-goal 500s
  wrong:
  - name: suspend
    run:
    - wait 5s
    - kubectl delete job migrate
    - kubectl create job migrate --image=busybox:1.36 -- sh -c 'DATABASE=shop; echo "migrating $DATABASE"; sleep 2'
    - wait 10s
    - >-
      kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
    detect: get('CronJob', 'default', 'report').spec.suspend
    because:
      en: Nothing overlaps because nothing runs. And nobody may notice the missing reports until the end of the month.
      zh-Hant: 什麼都不啟動，當然不會重疊。暫停的 CronJob，就是到月底才有人發現不見了的報表。
      zh-Hans: 什么都不启动，当然不会重叠。暂停的 CronJob，就是到月底才有人发现不见了的报表。
  - name: more-tries
    run:
    - wait 5s
    - >-
      kubectl patch job migrate -p '{"spec":{"backoffLimit":20}}'
    - wait 20s
    detect: >-
      get('Job', 'default', 'migrate').spec.backoffLimit > 3 &&
      get('Job', 'default', 'migrate').created < now() - since_arrival()
    because:
      en: Every retry is missing the same variable. The limit is there to make someone look at the error.
      zh-Hant: 第二十次和第一次缺的是同一個變數。設重試上限，就是為了讓人去看一眼。
      zh-Hans: 第二十次和第一次缺的是同一个变量。设重试上限，就是为了让人去看一眼。
  - name: replace-every-minute
    run:
    - >-
      kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Replace"}}'
    detect: >-
      get('CronJob', 'default', 'report').spec.concurrencyPolicy == 'Replace' &&
      get('CronJob', 'default', 'report').spec.schedule == '* * * * *'
    because:
      en: Each report is now stopped after a minute to make way for the next. None of them will ever finish.
      zh-Hant: 現在每份報表跑一分鐘就被下一份取代，永遠沒有一份做得完。
      zh-Hans: 现在每份报表跑一分钟就被下一份取代，永远没有一份做得完。
  debrief:
    en: |
      **A Deployment keeps Pods running. A Job runs them to completion.** `backoffLimit` limits its retries, and
      `activeDeadlineSeconds` its total time. The delay grows: 10 s, 20 s, 40 s. Anything that can be retried must be safe to run
      twice. The word for that is *idempotent*.

      A CronJob creates Jobs on a schedule. You choose what happens if the last one is still running: `Allow` overlaps, `Forbid`
      skips the new run, and `Replace` stops the old one. The right choice depends on the work.

      Look again: the **events** of `report` (`esc :timeline`) show the skipped runs (`JobAlreadyActive`).
    zh-Hant: |
      **Deployment 讓 Pod 持續執行，Job 讓 Pod 執行到完成**。`backoffLimit` 說可以失敗幾次，`activeDeadlineSeconds` 說可以跑多久，
      等待會越來越長：10 秒、20 秒、40 秒。會被重試的工作必須禁得起重來：同一次 migration 做兩次、同一份報表寫兩次。這就叫*冪等*。

      CronJob 按時間表建立 Job。上一個還沒完怎麼辦，是一個決定：`Allow` 重疊，`Forbid` 跳過，`Replace` 停掉正在跑的。哪個才對，
      只有你知道。

      再看一次：`report` 的**事件**（`esc :timeline`）會說哪幾次啟動被跳過了（`JobAlreadyActive`）。
    zh-Hans: |
      **Deployment 让 Pod 持续运行，Job 让 Pod 执行到完成**。`backoffLimit` 说可以失败几次，`activeDeadlineSeconds` 说可以跑多久，
      等待会越来越长：10 秒、20 秒、40 秒。会被重试的工作必须经得起重来：同一次 migration 做两次、同一份报表写两次。这就叫*幂等*。

      CronJob 按时间表创建 Job。上一个还没完怎么办，是一个决定：`Allow` 重叠，`Forbid` 跳过，`Replace` 停掉正在跑的。哪个才对，
      只有你知道。

      再看一次：`report` 的**事件**（`esc :timeline`）会说哪几次启动被跳过了（`JobAlreadyActive`）。
