apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: etcd-disk
  labels: {track: control-plane, level: "4", order: "85"}
spec:
  title:
    en: Slow disk, full disk
    zh-Hant: 磁碟太慢，磁碟太滿
    zh-Hans: 磁盘太慢，磁盘太满
  summary:
    en: A slow disk makes etcd change leaders. A full database stops every write.
    zh-Hant: 磁碟太慢會讓 etcd 更換 leader；資料庫滿了則會擋下所有寫入。
    zh-Hans: 磁盘太慢会让 etcd 更换 leader；数据库满了则会挡下所有写入。
  minutes: 15
  maps: [CKA/troubleshooting]
  cluster:
    controlPlanes: 3
    nodes: [{name: node, count: 1}]
    etcdQuota: 256Mi
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "podlab/web:1"}]}
  settle: 5s
  steps:
  - say:
      en: |
        etcd writes every change to disk before it answers. Make master-1 the leader:

            ssh master-1 etcdctl move-leader 1 --cluster

        Open the etcd view (`7`). Press `x`, choose **stalling disk** for **master-1**, and watch the ROLE and TERM columns.
      zh-Hant: |
        etcd 會先把每個變更寫入磁碟才回應。先讓 master-1 成為 leader：

            ssh master-1 etcdctl move-leader 1 --cluster

        打開 etcd 畫面（`7`）。按 `x`，對 **master-1** 選**磁碟停頓**，觀察角色和任期的變化。
      zh-Hans: |
        etcd 会先把每个变更写入磁盘才响应。先让 master-1 成为 leader：

            ssh master-1 etcdctl move-leader 1 --cluster

        打开 etcd 视图（`7`）。按 `x`，对 **master-1** 选**磁盘卡顿**，观察角色和任期的变化。
    predict:
      ask:
        en: The leader's disk takes 3 seconds per write. What happens?
        zh-Hant: leader 的磁碟每次寫入要 3 秒，會發生什麼事？
        zh-Hans: leader 的磁盘每次写入要 3 秒，会发生什么事？
      options:
      - en: Writes are slower, nothing else
        zh-Hant: 只是寫入變慢
        zh-Hans: 只是写入变慢
      - en: The others elect a new leader
        zh-Hant: 其他成員會選出新的 leader
        zh-Hans: 其他成员会选出新的 leader
      - en: Data is lost
        zh-Hant: 資料會遺失
        zh-Hans: 数据会丢失
      answer: 1
      because:
        en: The leader sends no heartbeats while it waits for the disk, so the others assume it has failed.
        zh-Hant: leader 等待磁碟時不會送出心跳，其他成員因此認為它故障了。
        zh-Hans: leader 等待磁盘时不会发送心跳，其他成员因此认为它故障了。
    goal:
      title:
        en: master-1 stalls and another member leads
        zh-Hant: master-1 停頓，由其他成員擔任 leader
        zh-Hans: master-1 停顿，由其他成员担任 leader
      expr: problems().exists(p, p.kind == 'SlowDisk' && p.node == 'master-1') && etcd().leader != '' && etcd().leader != 'master-1'
      hold: 4s
    hints:
    - en: Followers start an election after 1 to 2 seconds without a heartbeat.
      zh-Hant: follower 在 1 到 2 秒內收不到心跳，就會發起選舉。
      zh-Hans: follower 在 1 到 2 秒内收不到心跳，就会发起选举。
    - en: At 500 ms per write the leader is slow but stays leader. Choose the fault with 3 seconds.
      zh-Hant: 每次寫入 500 ms 時，leader 雖然慢，卻不會被換掉。請選 3 秒的那個故障。
      zh-Hans: 每次写入 500 ms 时，leader 虽然慢，却不会被换掉。请选 3 秒的那个故障。
    - en: Press `x`, type `stalling master-1`, press Enter.
      zh-Hant: 按 `x`，輸入 `磁碟停頓 master-1`，按 Enter。
      zh-Hans: 按 `x`，输入 `磁盘卡顿 master-1`，按 Enter。
  - say:
      en: |
        The two fast members are a quorum, but requests that go through master-1 still wait for its disk. Its log names the cause:

            ssh master-1 'crictl logs $(crictl ps -q --name etcd) | tail -1'

        **Your task:** repair the disk (`x`, **restore disk speed**), then scale `web` to 3.
      zh-Hant: |
        兩個正常的成員已達法定人數，但經過 master-1 的請求仍要等它的磁碟。它的日誌寫出了原因：

            ssh master-1 'crictl logs $(crictl ps -q --name etcd) | tail -1'

        **任務：**修復磁碟（`x`，**磁碟恢復正常**），然後把 `web` 擴到 3。
      zh-Hans: |
        两个正常的成员已达法定人数，但经过 master-1 的请求仍要等它的磁盘。它的日志写出了原因：

            ssh master-1 'crictl logs $(crictl ps -q --name etcd) | tail -1'

        **任务：**修复磁盘（`x`，**磁盘恢复正常**），然后把 `web` 扩到 3。
    goal:
      title:
        en: No slow disk, and 3 ready Pods of web
        zh-Hant: 沒有慢速磁碟，web 有 3 個就緒的 Pod
        zh-Hans: 没有慢速磁盘，web 有 3 个就绪的 Pod
      expr: etcd().up == 3 && problems().size() == 0 && get('Deployment', 'default', 'web').readyReplicas == 3
    hints:
    - en: The etcd view (`7`) lists the slow disks.
      zh-Hant: etcd 畫面（`7`）會列出慢速磁碟。
      zh-Hans: etcd 视图（`7`）会列出慢速磁盘。
    - en: Repair the disk of master-1 first. If kubectl times out, try again.
      zh-Hant: 先修復 master-1 的磁碟。如果 kubectl 逾時，請再試一次。
      zh-Hans: 先修复 master-1 的磁盘。如果 kubectl 超时，请再试一次。
    - en: Run `kubectl scale deployment web --replicas=3`.
      zh-Hant: 執行 `kubectl scale deployment web --replicas=3`。
      zh-Hans: 运行 `kubectl scale deployment web --replicas=3`。
  - say:
      en: "etcd keeps old revisions of every key, and its database has a quota: 256 MiB here. Press `x` and choose **fill etcd**: a faulty client rewrites one large key over and over."
      zh-Hant: etcd 會保留每個 key 的舊 revision，而資料庫有配額，這裡是 256 MiB。按 `x` 選**塞滿 etcd**：一個有問題的用戶端會反覆改寫同一個很大的 key。
      zh-Hans: etcd 会保留每个 key 的旧 revision，而数据库有配额，这里是 256 MiB。按 `x` 选**写满 etcd**：一个有问题的客户端会反复改写同一个很大的 key。
    predict:
      ask:
        en: Will deleting objects shrink the database file?
        zh-Hant: 刪除物件會讓資料庫檔案變小嗎？
        zh-Hans: 删除对象会让数据库文件变小吗？
      options:
      - en: "Yes"
        zh-Hant: 會
        zh-Hans: 会
      - en: "No"
        zh-Hant: 不會
        zh-Hans: 不会
      answer: 1
      because:
        en: A deletion is one more revision. The old ones stay until they are compacted.
        zh-Hant: 刪除只是多一個 revision，舊的要等到壓縮（compact）才會清掉。
        zh-Hans: 删除只是多一个 revision，旧的要等到压缩（compact）才会清掉。
    goal:
      title:
        en: etcd raises the NOSPACE alarm
        zh-Hant: etcd 發出 NOSPACE 警報
        zh-Hans: etcd 发出 NOSPACE 告警
      expr: problems().exists(p, p.kind == 'NoSpace')
    hints:
    - en: The fault is in the menu (`x`).
      zh-Hant: 這個故障在選單（`x`）裡。
      zh-Hans: 这个故障在菜单（`x`）里。
    - en: Choose **fill etcd**, not the fault that fills the disk of a node.
      zh-Hant: 請選**塞滿 etcd**，而不是針對節點磁碟的故障。
      zh-Hans: 请选**写满 etcd**，而不是针对节点磁盘的故障。
    - en: Press `x`, type `fill etcd`, press Enter.
      zh-Hant: 按 `x`，輸入 `塞滿 etcd`，按 Enter。
      zh-Hans: 按 `x`，输入 `写满 etcd`，按 Enter。
  - say:
      en: |
        Reads still work, but writes fail:

            kubectl scale deployment web --replicas=4

        **Your task:** make room on every member. `compact` takes the current REVISION from the etcd view (`7`) and frees the older ones. `defrag` then shrinks the files.

            ssh master-1 etcdctl compact …
            ssh master-1 etcdctl defrag --cluster
      zh-Hant: |
        讀取仍然正常，但寫入會失敗：

            kubectl scale deployment web --replicas=4

        **任務：**讓每個成員都騰出空間。把 etcd 畫面（`7`）上「修訂」的數字（目前的 revision）交給 `compact`，釋放更舊的版本；再用 `defrag` 縮小檔案。

            ssh master-1 etcdctl compact …
            ssh master-1 etcdctl defrag --cluster
      zh-Hans: |
        读取仍然正常，但写入会失败：

            kubectl scale deployment web --replicas=4

        **任务：**让每个成员都腾出空间。把 etcd 视图（`7`）上“修订”的数字（目前的 revision）交给 `compact`，释放更旧的版本；再用 `defrag` 缩小文件。

            ssh master-1 etcdctl compact …
            ssh master-1 etcdctl defrag --cluster
    goal:
      title:
        en: Every database is well below its quota
        zh-Hant: 每個資料庫都遠低於配額
        zh-Hans: 每个数据库都远低于配额
      expr: etcd().up == 3 && etcd().members.all(m, m.dbSize * 4 < m.quota * 3)
    hints:
    - en: Compare DB SIZE with the amount in use after each command.
      zh-Hant: 每執行一個指令，就比較資料庫大小和使用中的空間。
      zh-Hans: 每运行一个命令，就比较数据库大小和使用中的空间。
    - en: Compact first, then defragment. Raising `--quota-backend-bytes` in each etcd manifest also makes room.
      zh-Hant: 先壓縮，再做碎片重組。調高每份 etcd manifest 裡的 `--quota-backend-bytes` 也能騰出空間。
      zh-Hans: 先压缩，再做碎片整理。调高每份 etcd manifest 里的 `--quota-backend-bytes` 也能腾出空间。
    - en: "Run `ssh master-1 'etcdctl compact $(etcdctl get x -w fields | head -1 | cut -d: -f2)'`, then `ssh master-1 etcdctl defrag --cluster`."
      zh-Hant: "執行 `ssh master-1 'etcdctl compact $(etcdctl get x -w fields | head -1 | cut -d: -f2)'`，然後 `ssh master-1 etcdctl defrag --cluster`。"
      zh-Hans: "运行 `ssh master-1 'etcdctl compact $(etcdctl get x -w fields | head -1 | cut -d: -f2)'`，然后 `ssh master-1 etcdctl defrag --cluster`。"
  - say:
      en: |
        There is room now, but the alarm does not clear itself:

            ssh master-1 etcdctl alarm list

        **Your task:** disarm the alarm and scale `web` to 4. The controllers could not renew their leases, so give them a moment.
      zh-Hant: |
        現在有空間了，但警報不會自己解除：

            ssh master-1 etcdctl alarm list

        **任務：**解除（disarm）警報，並把 `web` 擴到 4。控制器剛才無法更新 lease，請給它們一點時間。
      zh-Hans: |
        现在有空间了，但告警不会自己解除：

            ssh master-1 etcdctl alarm list

        **任务：**解除（disarm）告警，并把 `web` 扩到 4。控制器刚才无法更新 lease，请给它们一点时间。
    goal:
      title:
        en: No alarm, and 4 ready Pods of web
        zh-Hant: 沒有警報，web 有 4 個就緒的 Pod
        zh-Hans: 没有告警，web 有 4 个就绪的 Pod
      expr: problems().size() == 0 && get('Deployment', 'default', 'web').readyReplicas == 4
    hints:
    - en: "`etcdctl alarm` has two subcommands."
      zh-Hant: "`etcdctl alarm` 有兩個子指令。"
      zh-Hans: "`etcdctl alarm` 有两个子命令。"
    - en: Use `disarm`, then repeat the write that failed.
      zh-Hant: 使用 `disarm`，再重做剛才失敗的寫入。
      zh-Hans: 使用 `disarm`，再重做刚才失败的写入。
    - en: Run `ssh master-1 etcdctl alarm disarm`, then `kubectl scale deployment web --replicas=4`.
      zh-Hant: 執行 `ssh master-1 etcdctl alarm disarm`，然後 `kubectl scale deployment web --replicas=4`。
      zh-Hans: 运行 `ssh master-1 etcdctl alarm disarm`，然后 `kubectl scale deployment web --replicas=4`。
  solutions:
  - name: compact-and-defragment
    run:
    - ssh master-1 etcdctl move-leader 1 --cluster
    - wait 2s
    - fault SlowDisk master-1 3000
    - wait-goal 2m
    - fault SlowDisk master-1 2
    - wait 5s
    - kubectl scale deployment web --replicas=3
    - wait-goal 2m
    - fault FillEtcd
    - wait 2s
    - "ssh master-1 'etcdctl compact $(etcdctl get x -w fields | head -1 | cut -d: -f2)'"
    - wait 1s
    - ssh master-1 etcdctl defrag --cluster
    - wait 1s
    - ssh master-1 etcdctl alarm disarm
    - kubectl scale deployment web --replicas=4
  - name: raise-the-quota
    run:
    - ssh master-1 etcdctl move-leader 1 --cluster
    - wait 2s
    - fault SlowDisk master-1 3000
    - wait-goal 2m
    - fault SlowDisk master-1 2
    - wait 5s
    - kubectl scale deployment web --replicas=3
    - wait-goal 2m
    - fault FillEtcd
    - wait 2s
    - ssh master-1 "sed -i 's/.*--data-dir.*/&\n    - --quota-backend-bytes=1073741824/' /etc/kubernetes/manifests/etcd.yaml"
    - wait 4s
    - ssh master-2 "sed -i 's/.*--data-dir.*/&\n    - --quota-backend-bytes=1073741824/' /etc/kubernetes/manifests/etcd.yaml"
    - wait 4s
    - ssh master-3 "sed -i 's/.*--data-dir.*/&\n    - --quota-backend-bytes=1073741824/' /etc/kubernetes/manifests/etcd.yaml"
    - wait 4s
    - ssh master-1 etcdctl alarm disarm
    - kubectl scale deployment web --replicas=4
  wrong:
  - name: defragment-one-member
    run:
    - fault FillEtcd
    - wait 1s
    - "ssh master-1 'etcdctl compact $(etcdctl get x -w fields | head -1 | cut -d: -f2)'"
    - ssh master-1 etcdctl defrag
    - ssh master-1 etcdctl alarm disarm
    detect: etcd().members.exists(m, m.dbSize * 10 > m.quota * 9) && etcd().members.exists(m, m.up && m.dbSize < 20000000) && !problems().exists(p, p.kind == 'SlowDisk') && problems().exists(p, p.kind == 'NoSpace')
    because:
      en: "`defrag` shrinks only the member that you call. The others are still full and will raise the alarm again. Add `--cluster`."
      zh-Hant: "`defrag` 只會縮小你連線的那個成員。其他成員仍然是滿的，會再次發出警報。請加上 `--cluster`。"
      zh-Hans: "`defrag` 只会缩小你连接的那个成员。其他成员仍然是满的，会再次发出告警。请加上 `--cluster`。"
  - name: wipe-a-member
    run:
    - fault FillEtcd
    - wait 1s
    - fault LoseEtcdData master-1
    detect: problems().exists(p, p.kind == 'NoSpace') && problems().exists(p, p.kind == 'CannotStart' && p.component == 'etcd')
    because:
      en: "A member is down and the alarm is still on: it applies to the whole cluster. Deleting a data directory frees nothing on the other members."
      zh-Hant: 少了一個成員，警報卻還在：它對整個叢集生效。刪除資料目錄並不會釋放其他成員的空間。
      zh-Hans: 少了一个成员，告警却还在：它对整个集群生效。删除数据目录并不会释放其他成员的空间。
  debrief:
    en: |
      **Frequent leader changes often mean a slow disk.** Look for `slow fdatasync` in the log, and give etcd an SSD of its own. A write should take less than 10 ms.

      **NOSPACE takes three steps:** compact, defragment every member, disarm. The API server compacts every five minutes, but it never defragments or disarms. Find the client that filled the database, too.
    zh-Hant: |
      **leader 頻繁更換，常常是因為磁碟太慢。**在日誌裡找 `slow fdatasync`，並給 etcd 專用的 SSD。每次寫入應少於 10 ms。

      **處理 NOSPACE 要三步：**壓縮、對每個成員做碎片重組、解除警報。API server 每五分鐘會壓縮一次，但不會做後面兩步。也別忘了找出塞滿資料庫的用戶端。
    zh-Hans: |
      **leader 频繁更换，常常是因为磁盘太慢。**在日志里找 `slow fdatasync`，并给 etcd 专用的 SSD。每次写入应少于 10 ms。

      **处理 NOSPACE 要三步：**压缩、对每个成员做碎片整理、解除告警。API server 每五分钟会压缩一次，但不会做后面两步。也别忘了找出写满数据库的客户端。
