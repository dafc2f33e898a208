# Review cards for the chapter "Other workloads".
- name: every-day-at
  concept: job
  lessons: [first-job]
  title: {en: Work that runs every day, zh-Hant: 每天執行的工作, zh-Hans: 每天运行的任务}
  vary: {hour: [22, 13, 19, 23], minute: [15, 20, 10, 12]}
  say:
    en: Run `echo ${word}` in the image `busybox:1.36`, every day at ${hour}:${minute}. Give the object that does this the name `${app}`.
    zh-Hant: 請在每天 ${hour}:${minute}，用映像檔 `busybox:1.36` 執行 `echo ${word}`。負責這件事的物件請命名為 `${app}`。
    zh-Hans: 请在每天 ${hour}:${minute}，用镜像 `busybox:1.36` 运行 `echo ${word}`。负责这件事的对象请命名为 `${app}`。
  goal:
    title: {en: 'Schedule `${app}`', zh-Hant: '排定 `${app}`', zh-Hans: '定时运行 `${app}`'}
    parts:
    - expr: '[get(''CronJob'', ''default'', ''${app}'').spec].all(s, !s.suspend && trim(s.schedule) in [''${minute} ${hour} * * *'', ''${minute} ${hour} * * ?'', ''${minute} ${hour} ? * *'', ''${minute} ${hour} * * 0-6''])'
      unmet:
        en: Nothing named `${app}` is due every day at ${hour}:${minute}.
        zh-Hant: 沒有名為 `${app}`、每天 ${hour}:${minute} 執行的物件。
        zh-Hans: 没有名为 `${app}`、每天 ${hour}:${minute} 运行的对象。
    - script: kubectl create job trial-run --from=cronjob/${app} && kubectl wait --for=condition=Complete job/trial-run --timeout=15s && kubectl logs job/trial-run | grep -q ${word}
      unmet:
        en: A trial run didn't print `${word}` and finish.
        zh-Hant: 試跑時沒有印出 `${word}` 並結束。
        zh-Hans: 试运行时没有打印 `${word}` 并结束。
  hint:
    en: '`docs cronjob` has an example. A schedule begins with the minute.'
    zh-Hant: '`docs cronjob` 有範例。時間表的第一個欄位是分鐘。'
    zh-Hans: '`docs cronjob` 里有示例。时间表的第一个字段是分钟。'
  solution:
  - kubectl create cronjob ${app} --image=busybox:1.36 --schedule='${minute} ${hour} * * *' -- echo ${word}
  wrong:
  - kubectl create cronjob ${app} --image=busybox:1.36 --schedule='${hour} ${minute} * * *' -- echo ${word}
  because:
    en: 'A CronJob creates a Job on a schedule of five fields: minute, hour, day of month, month, and day of week.'
    zh-Hant: CronJob 依時間表建立 Job，時間表有五個欄位：分、時、日、月、星期。
    zh-Hans: CronJob 按时间表创建 Job，时间表有五个字段：分、时、日、月、星期。

- name: runs-that-overlap
  concept: job
  lessons: [jobs]
  title: {en: Runs that overlap, zh-Hant: 重疊的執行, zh-Hans: 重叠的运行}
  vary: {minutes: [5, 10, 15]}
  setup:
    manifests:
    - {apiVersion: batch/v1, kind: CronJob, metadata: {name: '${app}'}, spec: {schedule: '*/${minutes} * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: '${app}', image: 'busybox:1.36', command: [sleep, '3600']}]}}}}}}
  say:
    en: The CronJob `${app}` fetches prices every ${minutes} minutes, and a run sometimes hangs. Make sure that each new run starts on time, and that an unfinished one is then stopped. Keep the schedule.
    zh-Hant: CronJob `${app}` 每 ${minutes} 分鐘抓一次價格，有時會卡住。請確保每次新的執行都準時開始，屆時還沒結束的那一次則會被停止。時間表不要改。
    zh-Hans: CronJob `${app}` 每 ${minutes} 分钟获取一次价格，有时会卡住。请确保每次新的运行都准时开始，届时还没结束的那次则会被停止。时间表不要改。
  goal:
    title: {en: Let the newest run take over, zh-Hant: 讓最新的執行接手, zh-Hans: 让最新的运行接手}
    parts:
    - expr: '[get(''CronJob'', ''default'', ''${app}'').spec].all(s, !s.suspend && s.schedule == ''*/${minutes} * * * *'')'
      unmet:
        en: '`${app}` has to keep running on its schedule.'
        zh-Hant: '`${app}` 必須繼續依原本的時間表執行。'
        zh-Hans: '`${app}` 必须继续按原来的时间表运行。'
    - expr: get('CronJob', 'default', '${app}').spec.concurrencyPolicy == 'Replace'
      unmet:
        en: A new run wouldn't stop one that hangs.
        zh-Hant: 新的執行不會停止卡住的那一次。
        zh-Hans: 新的运行不会停止卡住的那一次。
  hint:
    en: Read `kubectl explain cronjob.spec.concurrencyPolicy`.
    zh-Hant: 請看 `kubectl explain cronjob.spec.concurrencyPolicy`。
    zh-Hans: 请看 `kubectl explain cronjob.spec.concurrencyPolicy`。
  solution:
  - kubectl patch cronjob ${app} -p '{"spec":{"concurrencyPolicy":"Replace"}}'
  wrong:
  - kubectl patch cronjob ${app} -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
  because:
    en: If the last Job is still running, `Allow` runs both, `Forbid` holds back the new one, and `Replace` stops the old one.
    zh-Hant: 上一個 Job 還在執行時，`Allow` 讓兩個都執行，`Forbid` 擋下新的，`Replace` 停止舊的。
    zh-Hans: 上一个 Job 还在运行时，`Allow` 让两个都运行，`Forbid` 拦下新的，`Replace` 停止旧的。

- name: job-that-fails
  concept: job
  lessons: [jobs]
  title: {en: A Job that always fails, zh-Hant: 總是失敗的 Job, zh-Hans: 总是失败的 Job}
  vary: {retries: [2, 4, 5], runs: [3, 5, 6]}
  say:
    en: 'The Job `${app}` has `restartPolicy: Never` and `backoffLimit: ${retries}`. Its program always exits with code 1.'
    zh-Hant: 'Job `${app}` 設定了 `restartPolicy: Never` 和 `backoffLimit: ${retries}`。它的程式總是以結束碼 1 結束。'
    zh-Hans: 'Job `${app}` 设置了 `restartPolicy: Never` 和 `backoffLimit: ${retries}`。它的程序总是以退出码 1 退出。'
  question:
    ask:
      en: How often does the program run?
      zh-Hant: 程式會執行幾次？
      zh-Hans: 程序会运行几次？
    right:
      en: ${runs} times, each time in a new Pod
      zh-Hant: ${runs} 次，每次都在新的 Pod 裡
      zh-Hans: ${runs} 次，每次都在新的 Pod 里
    wrong:
    - say:
        en: Once, as `Never` forbids a retry
        zh-Hant: 一次，因為 `Never` 禁止重試
        zh-Hans: 一次，因为 `Never` 禁止重试
      reply:
        en: '`Never` is about the container within one Pod. The Job retries by creating another Pod.'
        zh-Hant: '`Never` 管的是同一個 Pod 裡的容器。Job 是靠建立另一個 Pod 來重試。'
        zh-Hans: '`Never` 管的是同一个 Pod 里的容器。Job 是靠创建另一个 Pod 来重试的。'
    - say:
        en: Without end, with ever longer waits
        zh-Hant: 無限次，等待時間越來越長
        zh-Hans: 无限次，等待时间越来越长
      reply:
        en: The waits do grow, but `backoffLimit` limits the retries. After that, the Job has failed for good.
        zh-Hant: 等待確實會變長，但 `backoffLimit` 限制了重試次數。用完之後，Job 就確定失敗了。
        zh-Hans: 等待确实会变长，但 `backoffLimit` 限制了重试次数。用完之后，Job 就彻底失败了。
  because:
    en: '`backoffLimit` counts the retries after the first attempt. With `Never`, each attempt is a new Pod, which stays so that you can read its log.'
    zh-Hant: '`backoffLimit` 算的是第一次之後的重試次數。使用 `Never` 時，每次嘗試都是新的 Pod，而且會留下來供你查看日誌。'
    zh-Hans: '`backoffLimit` 计算的是首次之后的重试次数。使用 `Never` 时，每次尝试都是新的 Pod，并且会保留下来供你查看日志。'

- name: one-on-every-node
  concept: daemonset
  lessons: [first-job]
  title: {en: An agent for each machine, zh-Hant: 每台機器一個代理程式, zh-Hans: 每台机器一个代理程序}
  vary: {nodes: [2, 3, 4]}
  setup:
    manifests:
    - {apiVersion: apps/v1, kind: Deployment, metadata: {name: '${app}'}, spec: {replicas: 1, selector: {matchLabels: {app: '${app}'}}, template: {metadata: {labels: {app: '${app}'}}, spec: {containers: [{name: '${app}', image: 'podlab/web:1'}]}}}}
    cluster: {controlPlanes: 1, controlPlaneNodes: false, nodes: [{name: node, count: '${nodes}'}]}
    files:
      ${app}.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: ${app}
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: ${app}
          template:
            metadata:
              labels:
                app: ${app}
            spec:
              containers:
              - name: ${app}
                image: podlab/web:1
  say:
    en: The agent `${app}` has to run once on every node, also on nodes that join later. A colleague made it a Deployment, in `${app}.yaml`. Replace that with the right kind, under the same name.
    zh-Hant: 代理程式 `${app}` 必須在每個節點上各執行一份，之後加入的節點也一樣。同事在 `${app}.yaml` 裡把它寫成了 Deployment。請換成正確的種類，名稱不變。
    zh-Hans: 代理程序 `${app}` 必须在每个节点上各运行一份，之后加入的节点也一样。同事在 `${app}.yaml` 里把它写成了 Deployment。请换成正确的类型，名称不变。
  goal:
    title: {en: 'Run `${app}` on every node', zh-Hant: '在每個節點執行 `${app}`', zh-Hans: '在每个节点上运行 `${app}`'}
    parts:
    - expr: '[get(''DaemonSet'', ''default'', ''${app}'')].all(d, d.status.numberReady == ${nodes} && d.spec.template.spec.containers[0].image.endsWith(''podlab/web:1''))'
      unmet:
        en: Nothing keeps a ready Pod of `${app}` on every node yet.
        zh-Hant: 還沒有物件讓每個節點都有一個就緒的 `${app}` Pod。
        zh-Hans: 还没有对象让每个节点都有一个就绪的 `${app}` Pod。
    - expr: '!exists(''Deployment'', ''default'', ''${app}'')'
      unmet:
        en: The Deployment still exists.
        zh-Hant: Deployment 還在。
        zh-Hans: Deployment 还在。
  hint:
    en: A DaemonSet looks like a Deployment without `replicas`. Applying it does not remove the Deployment.
    zh-Hant: DaemonSet 看起來就像沒有 `replicas` 的 Deployment。套用它並不會移除 Deployment。
    zh-Hans: DaemonSet 看起来就像没有 `replicas` 的 Deployment。应用它并不会移除 Deployment。
  solution:
  - kubectl delete deployment ${app}
  - 'sed -i ''s/kind: Deployment/kind: DaemonSet/; /replicas:/d'' ${app}.yaml'
  - kubectl apply -f ${app}.yaml
  wrong:
  - kubectl scale deployment ${app} --replicas=${nodes}
  because:
    en: A Deployment keeps a number of Pods, wherever they run. A DaemonSet keeps one on each node, so it has no `replicas`.
    zh-Hant: Deployment 維持 Pod 的數量，不管它們在哪裡執行。DaemonSet 在每個節點維持一個，所以沒有 `replicas`。
    zh-Hans: Deployment 维持 Pod 的数量，不管它们在哪里运行。DaemonSet 在每个节点上维持一个，所以没有 `replicas`。

- name: a-node-joins
  concept: daemonset
  lessons: [first-job]
  title: {en: A node joins the cluster, zh-Hant: 有節點加入叢集, zh-Hans: 有节点加入集群}
  vary: {replicas: [3, 4, 6]}
  setup:
    manifests:
    - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: '${app}'}, spec: {selector: {matchLabels: {app: '${app}'}}, template: {metadata: {labels: {app: '${app}'}}, spec: {containers: [{name: '${app}', image: 'podlab/web:1'}]}}}}
    - {apiVersion: apps/v1, kind: Deployment, metadata: {name: '${other}'}, spec: {replicas: '${replicas}', selector: {matchLabels: {app: '${other}'}}, template: {metadata: {labels: {app: '${other}'}}, spec: {containers: [{name: '${other}', image: 'podlab/web:1'}]}}}}
  say:
    en: Two nodes run the DaemonSet `${app}` and the Deployment `${other}`, which has ${replicas} replicas. A third node joins the cluster.
    zh-Hant: 兩個節點上執行著 DaemonSet `${app}`，以及有 ${replicas} 個副本的 Deployment `${other}`。第三個節點加入了叢集。
    zh-Hans: 两个节点上运行着 DaemonSet `${app}`，以及有 ${replicas} 个副本的 Deployment `${other}`。第三个节点加入了集群。
  question:
    ask:
      en: Which of their Pods run on the new node a little later?
      zh-Hant: 過一會兒，新節點上會有它們的哪些 Pod？
      zh-Hans: 过一会儿，新节点上会有它们的哪些 Pod？
    right:
      en: One of `${app}`, and none of `${other}`
      zh-Hant: 一個 `${app}` 的，沒有 `${other}` 的
      zh-Hans: 一个 `${app}` 的，没有 `${other}` 的
    wrong:
    - say:
        en: One of `${app}`, and a share of `${other}`
        zh-Hant: 一個 `${app}` 的，還有一部分 `${other}` 的
        zh-Hans: 一个 `${app}` 的，还有一部分 `${other}` 的
      reply:
        en: Running Pods never move. The Deployment has all its replicas, so it creates none.
        zh-Hant: 執行中的 Pod 不會搬家。Deployment 的副本都齊了，所以不會建立新的。
        zh-Hans: 运行中的 Pod 不会迁移。Deployment 的副本都齐了，所以不会创建新的。
    - say:
        en: None, until you apply the manifests again
        zh-Hant: 都沒有，直到你再次套用清單檔案
        zh-Hans: 都没有，直到你再次应用清单
      reply:
        en: The controller of a DaemonSet watches the nodes, and notices a new one by itself.
        zh-Hant: DaemonSet 的控制器會監看節點，自己就會發現新的節點。
        zh-Hans: DaemonSet 的控制器会监视节点，自己就会发现新节点。
  because:
    en: A DaemonSet wants a Pod on each node, so a new node gets one. A Deployment wants only a number, and that has not changed.
    zh-Hant: DaemonSet 要求每個節點一個 Pod，所以新節點會得到一個。Deployment 只要求數量，而數量沒有變。
    zh-Hans: DaemonSet 要求每个节点一个 Pod，所以新节点会得到一个。Deployment 只要求数量，而数量没有变。

- name: delete-an-agent
  concept: daemonset
  lessons: [first-job]
  title: {en: Deleting a Pod of a DaemonSet, zh-Hant: 刪除 DaemonSet 的 Pod, zh-Hans: 删除 DaemonSet 的 Pod}
  vary: {nodes: [2, 3, 4]}
  setup:
    manifests:
    - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: '${app}'}, spec: {selector: {matchLabels: {app: '${app}'}}, template: {metadata: {labels: {app: '${app}'}}, spec: {containers: [{name: '${app}', image: 'podlab/web:1'}]}}}}
    cluster: {controlPlanes: 1, controlPlaneNodes: false, nodes: [{name: node, count: '${nodes}'}]}
  say:
    en: The DaemonSet `${app}` runs on ${nodes} nodes. You delete its Pod on `node-2`, which is the busiest node but still has room.
    zh-Hant: DaemonSet `${app}` 在 ${nodes} 個節點上執行。你刪除了它在 `node-2` 上的 Pod；那是最忙的節點，但還有空間。
    zh-Hans: DaemonSet `${app}` 在 ${nodes} 个节点上运行。你删除了它在 `node-2` 上的 Pod；那是最忙的节点，但还有空间。
  question:
    ask:
      en: What happens next?
      zh-Hant: 接下來會怎樣？
      zh-Hans: 接下来会怎样？
    right:
      en: A new Pod starts on `node-2` again
      zh-Hant: 新的 Pod 又在 `node-2` 上啟動
      zh-Hans: 新的 Pod 又在 `node-2` 上启动
    wrong:
    - say:
        en: A new Pod starts on a quieter node
        zh-Hant: 新的 Pod 在比較閒的節點上啟動
        zh-Hans: 新的 Pod 在比较空闲的节点上启动
      reply:
        en: That could happen with a Deployment. A DaemonSet makes each Pod for one particular node.
        zh-Hant: Deployment 才可能這樣。DaemonSet 的每個 Pod 都是為特定節點建立的。
        zh-Hans: Deployment 才可能这样。DaemonSet 的每个 Pod 都是为特定节点创建的。
    - say:
        en: No Pod starts until `node-2` reboots
        zh-Hant: '`node-2` 重開機之前不會有新的 Pod'
        zh-Hans: '`node-2` 重启之前不会有新的 Pod'
      reply:
        en: The controller checks all the time, not only when a node starts.
        zh-Hant: 控制器隨時都在檢查，不是只在節點啟動時。
        zh-Hans: 控制器随时都在检查，而不是只在节点启动时。
  because:
    en: A DaemonSet checks each node for its Pod, and creates one for the node that lacks it.
    zh-Hant: DaemonSet 會檢查每個節點有沒有它的 Pod，哪個節點缺了就為它建立一個。
    zh-Hans: DaemonSet 会检查每个节点上有没有它的 Pod，哪个节点缺了就为它创建一个。

- name: share-a-file
  concept: multi-container
  lessons: [one-roof]
  title: {en: A file for two containers, zh-Hant: 兩個容器共用的檔案, zh-Hans: 两个容器共用的文件}
  vary: {dir: [in, feed, input]}
  setup:
    manifests:
    - {apiVersion: v1, kind: Pod, metadata: {name: '${app}'}, spec: {terminationGracePeriodSeconds: 1, volumes: [{name: '${other}', emptyDir: {}}], containers: [{name: writer, image: 'busybox:1.36', command: [sh, -c, 'while true; do echo ${word} > /out/status; sleep 2; done'], volumeMounts: [{name: '${other}', mountPath: /out}]}, {name: reader, image: 'busybox:1.36', command: [sh, -c, 'while true; do cat /${dir}/status; sleep 2; done']}]}}
    files:
      ${app}.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: ${app}
        spec:
          terminationGracePeriodSeconds: 1
          volumes:
          - name: ${other}
            emptyDir: {}
          containers:
          - name: writer
            image: busybox:1.36
            command:
            - sh
            - -c
            - while true; do echo ${word} > /out/status; sleep 2; done
            volumeMounts:
            - name: ${other}
              mountPath: /out
          - name: reader
            image: busybox:1.36
            command:
            - sh
            - -c
            - while true; do cat /${dir}/status; sleep 2; done
  picture: {puzzle: true}
  say:
    en: In the Pod `${app}`, the container `writer` keeps saving a file, but `reader` cannot find it. Make `reader` print the file, without changing either command. The manifest is `${app}.yaml`.
    zh-Hant: 在 Pod `${app}` 裡，容器 `writer` 不斷儲存一個檔案，但 `reader` 找不到它。請讓 `reader` 印出這個檔案，不要修改兩者的指令。清單檔案是 `${app}.yaml`。
    zh-Hans: 在 Pod `${app}` 里，容器 `writer` 不断保存一个文件，但 `reader` 找不到它。请让 `reader` 打印出这个文件，不要修改两者的命令。清单是 `${app}.yaml`。
  goal:
    title: {en: Let `reader` see the file, zh-Hant: 讓 `reader` 看到檔案, zh-Hans: 让 `reader` 看到文件}
    parts:
    - expr: get('Pod', 'default', '${app}').ready
      unmet:
        en: The Pod `${app}` isn't ready.
        zh-Hant: Pod `${app}` 沒有就緒。
        zh-Hans: Pod `${app}` 没有就绪。
    - script: kubectl exec ${app} -c writer -- touch /out/check && kubectl exec ${app} -c reader -- ls /${dir}/check /${dir}/status
      unmet:
        en: What `writer` saves doesn't appear where `reader` looks.
        zh-Hant: '`writer` 儲存的東西沒有出現在 `reader` 尋找的位置。'
        zh-Hans: '`writer` 保存的内容没有出现在 `reader` 查找的位置。'
  hint:
    en: Mount the volume in `reader` too, where its command looks. The mounts of a Pod can't be changed, so recreate it.
    zh-Hant: 在 `reader` 也掛載這個磁碟區，位置要是它的指令讀取的地方。Pod 的掛載不能修改，所以要重新建立。
    zh-Hans: 在 `reader` 里也挂载这个卷，位置要是它的命令读取的地方。Pod 的挂载不能修改，所以要重新创建。
  solution:
  - |-
    cat >> ${app}.yaml <<EOF
        volumeMounts:
        - name: ${other}
          mountPath: /${dir}
    EOF
  - kubectl delete pod ${app}
  - kubectl apply -f ${app}.yaml
  wrong:
  - |-
    cat >> ${app}.yaml <<EOF
        volumeMounts:
        - name: ${other}
          mountPath: /out
    EOF
  - kubectl delete pod ${app}
  - kubectl apply -f ${app}.yaml
  because:
    en: The containers of a Pod share files only through a volume that both mount. Each may mount it at a different path.
    zh-Hant: 同一個 Pod 的容器，只能透過雙方都掛載的磁碟區共用檔案。各自掛載的路徑可以不同。
    zh-Hans: 同一个 Pod 的容器，只能通过双方都挂载的卷共用文件。各自挂载的路径可以不同。

- name: two-servers-one-pod
  concept: multi-container
  lessons: [one-roof]
  title: {en: Two servers in one Pod, zh-Hant: 一個 Pod 裡的兩個伺服器, zh-Hans: 一个 Pod 里的两个服务器}
  setup:
    manifests:
    - {apiVersion: v1, kind: Pod, metadata: {name: '${app}'}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: '${other}', image: 'podlab/web:1', env: [{name: TEXT, value: '${other}'}]}, {name: '${third}', image: 'podlab/web:1', env: [{name: TEXT, value: '${third}'}, {name: START_DELAY, value: 2s}]}]}}
    files:
      ${app}.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: ${app}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: ${other}
            image: podlab/web:1
            env:
            - name: TEXT
              value: ${other}
          - name: ${third}
            image: podlab/web:1
            env:
            - name: TEXT
              value: ${third}
            - name: START_DELAY
              value: 2s
  picture: {puzzle: true}
  say:
    en: In the Pod `${app}`, the container `${third}` keeps crashing. Get both servers answering in this one Pod, with `${other}` on port 8080. Their image reads the variable `PORT`. The manifest is `${app}.yaml`.
    zh-Hant: 在 Pod `${app}` 裡，容器 `${third}` 一直當掉。請讓兩個伺服器都在這個 Pod 裡回應，`${other}` 使用連接埠 8080。它們的映像檔會讀取變數 `PORT`。清單檔案是 `${app}.yaml`。
    zh-Hans: 在 Pod `${app}` 里，容器 `${third}` 一直崩溃。请让两个服务器都在这个 Pod 里响应，`${other}` 使用端口 8080。它们的镜像会读取变量 `PORT`。清单是 `${app}.yaml`。
  goal:
    title: {en: Get both servers answering, zh-Hant: 讓兩個伺服器都回應, zh-Hans: 让两个服务器都响应}
    parts:
    - expr: get('Pod', 'default', '${app}').ready
      unmet:
        en: Not every container of `${app}` is running.
        zh-Hant: '`${app}` 的容器沒有全部在執行。'
        zh-Hans: '`${app}` 的容器没有全部在运行。'
    - script: kubectl exec ${app} -c ${third} -- sh -c 'wget -qO- localhost:$PORT' | grep -qx ${third} && kubectl exec ${app} -c ${other} -- wget -qO- localhost:8080 | grep -qx ${other}
      unmet:
        en: The two servers don't both answer.
        zh-Hant: 兩個伺服器沒有都回應。
        zh-Hans: 两个服务器没有都响应。
  hint:
    en: Read the log of `${third}`, with `-c`. Give it another port, in quotes, and recreate the Pod.
    zh-Hant: 用 `-c` 查看 `${third}` 的日誌。給它另一個連接埠（要加引號），再重新建立 Pod。
    zh-Hans: 用 `-c` 查看 `${third}` 的日志。给它另一个端口（要加引号），再重新创建 Pod。
  solution:
  - kubectl logs ${app} -c ${third} --previous
  - |-
    cat >> ${app}.yaml <<EOF
        - name: PORT
          value: "9000"
    EOF
  - kubectl delete pod ${app}
  - kubectl apply -f ${app}.yaml
  wrong:
  - |-
    cat >> ${app}.yaml <<EOF
        ports:
        - containerPort: 9000
    EOF
  - kubectl delete pod ${app}
  - kubectl apply -f ${app}.yaml
  because:
    en: The containers of a Pod share one IP address and its ports. So two of their programs cannot listen on the same port.
    zh-Hant: 同一個 Pod 的容器共用一個 IP 位址和它的連接埠，所以兩個程式不能監聽同一個連接埠。
    zh-Hans: 同一个 Pod 的容器共用一个 IP 地址及其端口，所以两个程序不能监听同一个端口。

- name: call-the-neighbour
  concept: multi-container
  lessons: [one-roof]
  title: {en: Calls between containers, zh-Hant: 容器之間的呼叫, zh-Hans: 容器之间的访问}
  setup:
    manifests:
    - {apiVersion: v1, kind: Pod, metadata: {name: '${app}'}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: '${other}', image: 'podlab/web:1'}, {name: '${third}', image: 'podlab/idle:1'}]}}
  say:
    en: The Pod `${app}` has the containers `${other}` and `${third}`. The program in `${other}` listens on port 8080. There is no Service.
    zh-Hant: Pod `${app}` 有 `${other}` 和 `${third}` 兩個容器。`${other}` 的程式監聽連接埠 8080。沒有任何 Service。
    zh-Hans: Pod `${app}` 有 `${other}` 和 `${third}` 两个容器。`${other}` 的程序监听端口 8080。没有任何 Service。
  question:
    ask:
      en: How can `${third}` reach that program?
      zh-Hant: '`${third}` 要怎麼連到那個程式？'
      zh-Hans: '`${third}` 怎样才能访问那个程序？'
    right:
      en: At `localhost:8080`, as the two share one network
      zh-Hant: 用 `localhost:8080`，因為它們共用網路
      zh-Hans: 用 `localhost:8080`，因为它们共用网络
    wrong:
    - say:
        en: At `${other}:8080`, as DNS knows the container's name
        zh-Hant: 用 `${other}:8080`，因為 DNS 認得容器名稱
        zh-Hans: 用 `${other}:8080`，因为 DNS 认识容器名称
      reply:
        en: That works in Docker Compose. In a cluster, containers get no DNS names.
        zh-Hant: 那是 Docker Compose 的做法。在叢集裡，容器沒有 DNS 名稱。
        zh-Hans: 那是 Docker Compose 的做法。在集群里，容器没有 DNS 名称。
    - say:
        en: At another IP address, as each container has one
        zh-Hant: 用另一個 IP 位址，因為每個容器各有一個
        zh-Hans: 用另一个 IP 地址，因为每个容器各有一个
      reply:
        en: The address belongs to the Pod, and all its containers use it.
        zh-Hant: 位址屬於 Pod，它的所有容器都用同一個。
        zh-Hans: 地址属于 Pod，它的所有容器都用同一个。
  because:
    en: The containers of a Pod share its IP address, its ports and `localhost`. Their files stay separate.
    zh-Hant: 同一個 Pod 的容器共用 IP 位址、連接埠和 `localhost`，檔案則各自獨立。
    zh-Hans: 同一个 Pod 的容器共用 IP 地址、端口和 `localhost`，文件则各自独立。
