apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: two-versions
  labels: {track: rollouts, level: "3", order: "73"}
spec:
  title: {en: "Two versions at once", zh-Hant: "兩個版本同時在線", zh-Hans: "两个版本同时在线"}
  summary:
    en: The new version renames a database column. During the rollout, the old version is still serving.
    zh-Hant: 新版要把資料庫的欄位改名。更版的過程中，舊版還在服務。
    zh-Hans: 新版要把数据库的字段改名。发布的过程中，旧版还在服务。
  minutes: 12
  maps: [CKAD/application-deployment]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1, allocatable: {cpu: "4", memory: 8Gi, pods: "110", ephemeral-storage: 20Gi}}
  images:
  - name: bakery/orders
    about: Reads the customers of orders from the column `name`.
    tags: ["1"]
    size: 8000000
    entrypoint: [/orders]
    expose: [8080]
    shell: ash
    tools: busybox
    programs:
    - path: /orders
      log: [{text: "orders 1: SELECT name FROM orders"}]
      requestLog: '${from} "${method} ${path}" ${status}'
      listen:
      - {port: 8080, after: 500ms, routes: [{path: /alive, body: "ok\n"}], documentRoot: /db/name}
      memory: {start: 16Mi}
      signals: {TERM: {exit: 0, after: 50ms, drain: true}}
  - name: bakery/orders
    about: Reads the customers of orders from the column `full_name`.
    tags: ["2"]
    size: 8000000
    entrypoint: [/orders]
    expose: [8080]
    shell: ash
    tools: busybox
    programs:
    - path: /orders
      log: [{text: "orders 2: SELECT full_name FROM orders"}]
      requestLog: '${from} "${method} ${path}" ${status}'
      listen:
      - {port: 8080, after: 500ms, routes: [{path: /alive, body: "ok\n"}], documentRoot: /db/full_name}
      memory: {start: 16Mi}
      signals: {TERM: {exit: 0, after: 50ms, drain: true}}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {name: db, labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: db
        image: busybox:1.36
        command: [sh, -c, "mkdir -p /db/name; echo 'order 4711: Ada Lovelace' > /db/name/index.html; while true; do sleep 3600; done"]
        volumeMounts: [{name: data, mountPath: /db}]
      volumes:
      - {name: data, hostPath: {path: /srv/db, type: DirectoryOrCreate}}
  - apiVersion: v1
    kind: Service
    metadata: {name: orders}
    spec:
      selector: {app: orders}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orders}
    spec:
      replicas: 4
      selector: {matchLabels: {app: orders}}
      template:
        metadata: {labels: {app: orders}}
        spec:
          containers:
          - name: orders
            image: bakery/orders:1
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /alive, port: 8080}, periodSeconds: 3}
            lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
            volumeMounts: [{name: data, mountPath: /db}]
          volumes:
          - {name: data, hostPath: {path: /srv/db, type: DirectoryOrCreate}}
  files:
    rename.yaml: |
      # ALTER TABLE orders RENAME COLUMN name TO full_name;
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: rename
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: sql
              image: busybox:1.36
              command: [sh, -c, "mv /db/name /db/full_name"]
              volumeMounts:
              - {name: data, mountPath: /db}
            volumes:
            - {name: data, hostPath: {path: /srv/db}}
    expand.yaml: |
      # ALTER TABLE orders ADD COLUMN full_name text;
      # UPDATE orders SET full_name = name;  -- and a trigger that keeps them in sync
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: expand
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: sql
              image: busybox:1.36
              command: [sh, -c, "cp -r /db/name /db/full_name"]
              volumeMounts:
              - {name: data, mountPath: /db}
            volumes:
            - {name: data, hostPath: {path: /srv/db}}
    contract.yaml: |
      # ALTER TABLE orders DROP COLUMN name;
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: contract
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: sql
              image: busybox:1.36
              command: [sh, -c, "rm -r /db/name"]
              volumeMounts:
              - {name: data, mountPath: /db}
            volumes:
            - {name: data, hostPath: {path: /srv/db}}
  load:
  - {name: customers, target: "http://orders", rate: 10, timeout: 2s}
  settle: 50s
  steps:
  - say:
      en: |
        Four `orders` Pods run version 1, which reads the column `name`. Version 2 reads `full_name`. (Here the database is a
        shared directory, and each column is a subdirectory.)

            kubectl exec db -- ls /db
            kubectl get pods -l app=orders

        Version 2 comes with a one-line migration, `rename.yaml`. Read it, but don't apply it:

            cat rename.yaml
      zh-Hant: |
        `orders` 有四份第 1 版在跑，讀的是欄位 `name`。第 2 版做好了，
        讀的是 `full_name`。（這裡的資料庫是所有 Pod 共用的一個資料夾，欄位就是裡面的資料夾。）

            kubectl exec db -- ls /db
            kubectl get pods -l app=orders

        跟著第 2 版來的有一個 migration，`rename.yaml`，只有一行。先讀，不要套用：

            cat rename.yaml
      zh-Hans: |
        `orders` 有四份第 1 版在跑，读的是字段 `name`。第 2 版做好了，
        读的是 `full_name`。（这里的数据库是所有 Pod 共用的一个目录，字段就是里面的目录。）

            kubectl exec db -- ls /db
            kubectl get pods -l app=orders

        跟着第 2 版来的有一个 migration，`rename.yaml`，只有一行。先读，不要应用：

            cat rename.yaml
    predict:
      ask:
        en: When should you rename the column?
        zh-Hant: 什麼時候改欄位的名字才對？
        zh-Hans: 什么时候改字段的名字才对？
      options:
      - en: Before the rollout, so that version 2 finds it
        zh-Hant: 更版之前，第 2 版才找得到
        zh-Hans: 发布之前，第 2 版才找得到
      - en: After the rollout, when version 1 is gone
        zh-Hant: 更版之後，等第 1 版全部結束
        zh-Hans: 发布之后，等第 1 版全部结束
      - en: "Never: while both versions run, one of them breaks"
        zh-Hant: 沒有對的時候：只要兩版同時在跑，總有一版壞掉
        zh-Hans: 没有对的时候：只要两版同时在跑，总有一版坏掉
      answer: 2
      because:
        en: >-
          During a rolling update, both versions run. Rename first, and the old Pods fail. Rename afterwards, and the new ones
          fail until you do. The schema has to work for *both*.
        zh-Hant: 滾動更新就是一個同時有兩個版本的系統。先改，舊的 Pod 全壞；後改，新的 Pod 在那之前全壞。兩版都在的時候，資料庫給的東西要*兩邊*都能用。
        zh-Hans: 滚动更新就是一个同时有两个版本的系统。先改，旧的 Pod 全坏；后改，新的 Pod 在那之前全坏。两版都在的时候，数据库给的东西要*两边*都能用。
  - say:
      en: |
        The safe way has three steps and no rename. **Expand**: add the new column and keep both in sync. **Migrate**: roll out
        the new version. **Contract**: drop the old column once nothing reads it.

        **Your task, expand:** add the new column while version 1 keeps serving.

            cat expand.yaml
            kubectl apply -f expand.yaml
      zh-Hant: |
        安全的做法有三步，沒有一步是改名：**擴充**（加新欄位，兩邊保持一致）、**遷移**（推出新版）、**收縮**（沒有人讀舊欄位之後，
        才拿掉它）。

        **任務**（擴充）：兩個欄位都在，第 1 版照常，沒有顧客察覺。

            cat expand.yaml
            kubectl apply -f expand.yaml
      zh-Hans: |
        安全的做法有三步，没有一步是改名：**扩展**（加新字段，两边保持一致）、**迁移**（推出新版）、**收缩**（没有人读旧字段之后，
        才拿掉它）。

        **任务**（扩展）：两个字段都在，第 1 版照常，没有顾客察觉。

            cat expand.yaml
            kubectl apply -f expand.yaml
    goal:
      title:
        en: both columns, version 1 serves, no request lost
        zh-Hant: 兩個欄位都在，第 1 版照常，沒有掉請求
        zh-Hans: 两个字段都在，第 1 版照常，没有丢请求
      parts:
      - expr: file('default', 'db', 'db', '/db/name/index.html') != ''
        unmet:
          en: The column `name` is gone, and version 1 needs it.
          zh-Hant: 欄位 `name` 不見了，第 1 版還需要它。
          zh-Hans: 字段 `name` 不见了，第 1 版还需要它。
        met: {en: column name exists, zh-Hant: 欄位 name 還在, zh-Hans: 字段 name 还在}
      - expr: file('default', 'db', 'db', '/db/full_name/index.html') != ''
        unmet:
          en: There is no column `full_name` with the data.
          zh-Hant: 還沒有帶著資料的欄位 `full_name`。
          zh-Hans: 还没有带着数据的字段 `full_name`。
        met: {en: column full_name exists, zh-Hant: 欄位 full_name 已存在, zh-Hans: 字段 full_name 已存在}
      - expr: load('customers').totalSince(5) > 20 && load('customers').lostSince(10) == 0
        unmet:
          en: Requests have failed in the last 10 seconds.
          zh-Hant: 最近 10 秒內還有請求失敗。
          zh-Hans: 最近 10 秒内还有请求失败。
        met: {en: no recent failures, zh-Hant: 最近沒有失敗, zh-Hans: 最近没有失败}
      hold: 2s
    hints:
    - en: Here, a migration is a Job. `kubectl get jobs` shows whether it has finished.
      zh-Hant: 這裡的 migration 是一個 Job。`kubectl get jobs` 看得到做完了沒。
      zh-Hans: 这里的 migration 是一个 Job。`kubectl get jobs` 看得到做完了没。
    - when: file('default', 'db', 'db', '/db/name/index.html') != ''
      say:
        en: Use the file that only adds something.
        zh-Hant: 用那個只加東西、不拿東西的檔案。
        zh-Hans: 用那个只加东西、不拿东西的文件。
      otherwise:
        en: The old column is gone. `kubectl exec db -- cp -r /db/full_name /db/name` brings it back. Or rewind.
        zh-Hant: 舊欄位不見了。`kubectl exec db -- cp -r /db/full_name /db/name` 可以救回來，或者倒轉。
        zh-Hans: 旧字段不见了。`kubectl exec db -- cp -r /db/full_name /db/name` 可以救回来，或者倒回。
    - en: "Type: `kubectl apply -f expand.yaml`"
      zh-Hant: 輸入：`kubectl apply -f expand.yaml`
      zh-Hans: 输入：`kubectl apply -f expand.yaml`
  - say:
      en: |
        **Migrate:** roll out version 2, and watch both versions serve for a while:

            kubectl set image deployment/orders orders=bakery/orders:2
            kubectl get pods -l app=orders -L pod-template-hash

        `esc :releases` shows which version answers (`esc` brings you back).
      zh-Hant: |
        **遷移**：推出第 2 版，看兩版一起工作一陣子：

            kubectl set image deployment/orders orders=bakery/orders:2
            kubectl get pods -l app=orders -L pod-template-hash

        `esc :releases` 會顯示是哪一版在回答（按 `esc` 回來）。
      zh-Hans: |
        **迁移**：推出第 2 版，看两版一起工作一阵子：

            kubectl set image deployment/orders orders=bakery/orders:2
            kubectl get pods -l app=orders -L pod-template-hash

        `esc :releases` 会显示是哪一版在回答（按 `esc` 返回）。
    predict:
      ask:
        en: Halfway through, you find a bug in version 2. Is `kubectl rollout undo` safe now?
        zh-Hant: 做到一半，發現第 2 版有 bug。現在 `kubectl rollout undo` 安全嗎？
        zh-Hans: 做到一半，发现第 2 版有 bug。现在 `kubectl rollout undo` 安全吗？
      options:
      - {en: "Yes: the old column is still there", zh-Hant: "安全：舊欄位還在", zh-Hans: "安全：旧字段还在"}
      - {en: "No: the schema has changed", zh-Hant: "不安全：schema 已經變了", zh-Hans: "不安全：schema 已经变了"}
      answer: 0
      because:
        en: That's why you keep both columns. Until you contract, each version finds its own, so you can roll forward or back freely.
        zh-Hant: 第二個欄位就是為了這個。收縮之前，兩版都找得到自己要讀的東西，所以愛怎麼推、怎麼退都行。
        zh-Hans: 第二个字段就是为了这个。收缩之前，两版都找得到自己要读的东西，所以爱怎么推、怎么退都行。
    goal:
      title:
        en: all four Pods run version 2, no request lost
        zh-Hant: 四個第 2 版、沒有第 1 版，沒有掉請求
        zh-Hans: 四个第 2 版、没有第 1 版，没有丢请求
      parts:
      - expr: load('customers').lostSince(now() - step_began()) == 0
        unmet:
          en: Requests were lost in this step. Rewind (`esc [`, then `r`) to before that.
          zh-Hant: 這一步掉了請求。請倒轉（先按 `esc [`，再按 `r`）到那之前。
          zh-Hans: 这一步丢了请求。请倒回（先按 `esc [`，再按 `r`）到那之前。
        met: {en: no request lost, zh-Hant: 沒有掉請求, zh-Hans: 没有丢请求}
      - expr: >-
          pods('default', 'app=orders').filter(p, p.ready && p.spec.containers.exists(c,
            c.image == 'bakery/orders:2')).size() == 4
        unmet:
          en: "`orders` does not have four ready Pods of version 2."
          zh-Hant: "`orders` 還沒有四個第 2 版的就緒 Pod。"
          zh-Hans: "`orders` 还没有四个第 2 版的就绪 Pod。"
        met: {en: four version 2 Pods, zh-Hant: 四個第 2 版 Pod, zh-Hans: 四个第 2 版 Pod}
      - expr: pods('default', 'app=orders').all(p, p.spec.containers.exists(c, c.image == 'bakery/orders:2'))
        unmet:
          en: A Pod of version 1 is still there.
          zh-Hant: 還有第 1 版的 Pod。
          zh-Hans: 还有第 1 版的 Pod。
        met: {en: version 1 is gone, zh-Hant: 第 1 版已移除, zh-Hans: 第 1 版已移除}
      hold: 2s
    hints:
    - {en: "Change the image, as in any rollout.", zh-Hant: "跟任何一次更版一樣換 image。", zh-Hans: "跟任何一次发布一样换镜像。"}
    - en: "`rollout status` shows the progress. The last old Pods take five more seconds to stop."
      zh-Hant: "`rollout status` 會顯示進度。最後幾個舊 Pod 還要五秒才會停。"
      zh-Hans: "`rollout status` 会显示进度。最后几个旧 Pod 还要五秒才会停。"
    - en: "Type: `kubectl set image deployment/orders orders=bakery/orders:2`"
      zh-Hant: 輸入：`kubectl set image deployment/orders orders=bakery/orders:2`
      zh-Hans: 输入：`kubectl set image deployment/orders orders=bakery/orders:2`
  - say:
      en: |
        **Contract:** nothing reads `name` any more. In real life, you would wait a few days and check the logs to be sure. **Your
        task:** drop the old column.

            kubectl apply -f contract.yaml
      zh-Hant: |
        **收縮**：已經沒有人讀 `name` 了。實務上會在這裡等個幾天，看日誌確認真的沒有。**任務**：拿掉舊欄位。

            kubectl apply -f contract.yaml
      zh-Hans: |
        **收缩**：已经没有人读 `name` 了。实践中会在这里等个几天，看日志确认真的没有。**任务**：拿掉旧字段。

            kubectl apply -f contract.yaml
    predict:
      ask:
        en: And after this, is `kubectl rollout undo` still safe?
        zh-Hant: 做完之後，`kubectl rollout undo` 還安全嗎？
        zh-Hans: 做完之后，`kubectl rollout undo` 还安全吗？
      options:
      - en: "Yes: Kubernetes keeps ten versions"
        zh-Hant: 安全：Kubernetes 會留十個版本
        zh-Hans: 安全：Kubernetes 会留十个版本
      - en: "No: version 1 would be Ready but fail every request"
        zh-Hant: 不安全：第 1 版會起來、說自己 ready，然後每個請求都失敗
        zh-Hans: 不安全：第 1 版会起来、说自己就绪，然后每个请求都失败
      answer: 1
      because:
        en: "`undo` restores the program, not the data. Contracting is the point of no return, so it is a separate, final step."
        zh-Hant: "`undo` 帶回來的是程式，從來不是資料。收縮之後就沒有回頭路，所以它要單獨做，而且放在最後。"
        zh-Hans: "`undo` 带回来的是程序，从来不是数据。收缩之后就没有回头路，所以它要单独做，而且放在最后。"
    goal:
      title:
        en: only the new column, version 2 serves, no request lost
        zh-Hant: 只剩新欄位，第 2 版在服務，沒有掉請求
        zh-Hans: 只剩新字段，第 2 版在服务，没有丢请求
      parts:
      - expr: load('customers').lostSince(now() - step_began()) == 0
        unmet:
          en: Requests were lost in this step. Rewind (`esc [`, then `r`) to before that.
          zh-Hant: 這一步掉了請求。請倒轉（先按 `esc [`，再按 `r`）到那之前。
          zh-Hans: 这一步丢了请求。请倒回（先按 `esc [`，再按 `r`）到那之前。
        met: {en: no request lost, zh-Hant: 沒有掉請求, zh-Hans: 没有丢请求}
      - script: kubectl exec db -- test ! -e /db/name
        unmet:
          en: The database still has the column `name`.
          zh-Hant: 資料庫裡還有欄位 `name`。
          zh-Hans: 数据库里还有字段 `name`。
        met: {en: column name is gone, zh-Hant: 欄位 name 已移除, zh-Hans: 字段 name 已移除}
      - expr: pods('default', 'app=orders').exists(p, p.ready && p.spec.containers.exists(c, c.image == 'bakery/orders:2'))
        unmet:
          en: No Pod of version 2 is ready.
          zh-Hant: 沒有第 2 版的 Pod 就緒。
          zh-Hans: 没有第 2 版的 Pod 就绪。
        met: {en: version 2 is ready, zh-Hant: 第 2 版已就緒, zh-Hans: 第 2 版已就绪}
      hold: 10s
    hints:
    - en: There is one more file to apply.
      zh-Hant: 還有一個沒套用、可以套用的檔案。
      zh-Hans: 还有一个没应用、可以应用的文件。
    - en: First check that no version 1 Pod is left.
      zh-Hant: 先看一眼：不能還有第 1 版的 Pod。
      zh-Hans: 先看一眼：不能还有第 1 版的 Pod。
    - en: "Type: `kubectl apply -f contract.yaml`"
      zh-Hant: 輸入：`kubectl apply -f contract.yaml`
      zh-Hans: 输入：`kubectl apply -f contract.yaml`
  solutions:
  - name: expand-migrate-contract
    run:
    - wait 5s
    - kubectl apply -f expand.yaml
    - wait-goal 60s
    - kubectl set image deployment/orders orders=bakery/orders:2
    - kubectl rollout status deployment/orders
    - wait-goal 90s
    - kubectl apply -f contract.yaml
    - wait 30s
  - name: without-jobs
    run:
    - wait 5s
    - kubectl exec db -- cp -r /db/name /db/full_name
    - wait-goal 30s
    - kubectl set image deployment/orders orders=bakery/orders:2
    - wait-goal 90s
    - kubectl exec db -- rm -r /db/name
    - wait-goal 30s
  wrong:
  - name: rename
    run:
    - wait 5s
    - kubectl apply -f rename.yaml
    - wait 10s
    detect: >-
      exists('Job', 'default', 'rename') && load('customers').lostSince(5) > 10 &&
      pods('default', 'app=orders').exists(p, p.spec.containers.exists(c, c.image == 'bakery/orders:1'))
    because:
      en: >-
        Version 1 reads a column that is gone. Its Pods are Ready, but return 404. Put it back
        (`kubectl exec db -- cp -r /db/full_name /db/name`), or rewind.
      zh-Hant: 第 1 版的每個 Pod 都在要一個不見了的欄位。它們全都 Ready，卻全都回 404。把它放回去（`kubectl exec db -- cp -r /db/full_name /db/name`），或者倒轉。
      zh-Hans: 第 1 版的每个 Pod 都在要一个不见了的字段。它们全都 Ready，却全都回 404。把它放回去（`kubectl exec db -- cp -r /db/full_name /db/name`），或者倒回。
  - name: program-first
    run:
    - wait 5s
    - kubectl set image deployment/orders orders=bakery/orders:2
    - wait 15s
    detect: >-
      pods('default', 'app=orders').exists(p, p.ready && p.spec.containers.exists(c, c.image == 'bakery/orders:2')) &&
      !jobs('default').exists(j, j.name == 'expand') && load('customers').lostSince(5) > 3
    because:
      en: >-
        Version 2 started before its column existed. Its Pods are Ready but return 404, and they get more and more of the traffic.
        Run `kubectl rollout undo deployment/orders`, then expand first.
      zh-Hant: 第 2 版比它要的欄位先到。它是 Ready，卻對分到的請求回 404，每多一個 Pod 就更多。先 `kubectl rollout undo deployment/orders`，再從擴充做起。
      zh-Hans: 第 2 版比它要的字段先到。它是 Ready，却对分到的请求回 404，每多一个 Pod 就更多。先 `kubectl rollout undo deployment/orders`，再从扩展做起。
  - name: contract-too-early
    run:
    - wait 5s
    - kubectl apply -f expand.yaml
    - wait-goal 60s
    - kubectl apply -f contract.yaml
    - wait 10s
    detect: >-
      exists('Job', 'default', 'contract') && load('customers').lostSince(5) > 3 &&
      pods('default', 'app=orders').exists(p, p.spec.containers.exists(c, c.image == 'bakery/orders:1'))
    because:
      en: Version 1 still reads that column. Contract last, when version 1 is gone for good.
      zh-Hant: 第 1 版還在讀那個欄位。收縮要放最後，等一個第 1 版都不剩，也不會再回來。
      zh-Hans: 第 1 版还在读那个字段。收缩要放最后，等一个第 1 版都不剩，也不会再回来。
  debrief:
    en: |
      **A rolling update runs two versions at once.** For a minute or an hour, they share databases, queues and caches. So every
      change must work with both the previous version and the next.

      **Expand, migrate, contract** (*parallel change*) takes three releases, and only the last can't be undone. In a real
      database, the columns must *stay* in sync while both versions write. Use a trigger, or a version 1.5 that writes both and
      reads the old one. The same goes for fields in APIs, events and queues: first everyone accepts both, then you send the new
      one.

      Kubernetes won't protect you here. The Pods stay Ready, because the probe only checks `/alive`. You need error rates per
      version (by `pod-template-hash` or a `version` label), and a canary.

      `strategy: Recreate` avoids mixing versions, at the cost of downtime. A migration in an init container runs once per Pod,
      often concurrently. A Job or a deployment hook runs it just once.

      Look again: rewind to the start, apply `rename.yaml`, and count the failed requests in the view Requests (`esc tab`).
    zh-Hant: |
      **滾動更新就是同時有兩個版本的系統**。可能一分鐘，也可能一小時，新舊兩版共用同一個資料庫、佇列、快取，還會收到彼此的訊息。
      所以每次改動都要讓前一版和後一版都能用。

      **擴充、遷移、收縮**（*expand–contract*，又叫 *parallel change*）：先加、再搬、最後拿掉。分三次發布，除了最後一次都可以退。
      真的資料庫裡，兩版都在寫的期間，兩個欄位要*一直*保持一致：用 trigger，或先出一個 1.5 版，兩邊都寫、讀舊的。API 的欄位、
      事件、佇列也一樣：先讓大家兩種都看得懂，再讓人送新的。

      這裡 Kubernetes 不會保護你：所有 Pod 從頭到尾都是 Ready，因為 readiness 只檢查 `/alive`。
      能告訴你的是按版本分開的錯誤率（用 `pod-template-hash` 或 `version` 標籤），還有金絲雀發布。

      `strategy: Recreate` 不會有混在一起的時候，代價是停機。migration 放在 init container 裡，會每個 Pod 跑一次，還可能同時跑；
      用 Job 或部署工具的 hook，才只跑一次。

      再看一次：倒轉到開頭，套用 `rename.yaml`，在「請求」畫面（`esc tab`）數數看失敗的請求。
    zh-Hans: |
      **滚动更新就是同时有两个版本的系统**。可能一分钟，也可能一小时，新旧两版共用同一个数据库、队列、缓存，还会收到彼此的消息。
      所以每次改动都要让前一版和后一版都能用。

      **扩展、迁移、收缩**（*expand–contract*，又叫 *parallel change*）：先加、再搬、最后拿掉。分三次发布，除了最后一次都可以退。
      真的数据库里，两版都在写的期间，两个字段要*一直*保持一致：用 trigger，或先出一个 1.5 版，两边都写、读旧的。API 的字段、
      事件、队列也一样：先让大家两种都看得懂，再让人送新的。

      这里 Kubernetes 不会保护你：所有 Pod 从头到尾都是 Ready，因为 readiness 只检查 `/alive`。
      能告诉你的是按版本分开的错误率（用 `pod-template-hash` 或 `version` 标签），还有金丝雀发布。

      `strategy: Recreate` 不会有混在一起的时候，代价是停机。migration 放在 Init 容器里，会每个 Pod 跑一次，还可能同时跑；
      用 Job 或部署工具的 hook，才只跑一次。

      再看一次：倒回到开头，应用 `rename.yaml`，在“请求”画面（`esc tab`）数数看失败的请求。
