apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: quorum
  labels: {track: control-plane, level: "3", order: "84"}
spec:
  title:
    en: Quorum
    zh-Hant: 法定人數
    zh-Hans: 法定人数
  summary:
    en: Replace an etcd member, lose the majority, and recover from a snapshot.
    zh-Hant: 替換一個 etcd 成員、失去多數，再從快照還原。
    zh-Hans: 替换一个 etcd 成员、失去多数，再从快照恢复。
  minutes: 20
  maps: [CKA/cluster-architecture, CKA/troubleshooting]
  cluster:
    controlPlanes: 3
    nodes: [{name: node, count: 1}]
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
        Every object of this cluster is stored in etcd, which has one member on each of the three control-plane nodes. Before you break anything, take a backup. `ssh` logs you in to a node, even when kubectl does not work. `exit` brings you back:

            ssh master-1
            etcdctl member list
            etcdctl snapshot save backup.db
            exit
      zh-Hant: |
        這個叢集的所有物件都存在 etcd 裡，三台控制平面節點上各有一個成員。動手破壞之前，先做備份。用 `ssh` 登入節點，即使 kubectl 不能用也一樣；`exit` 會回到工作站：

            ssh master-1
            etcdctl member list
            etcdctl snapshot save backup.db
            exit
      zh-Hans: |
        这个集群的所有对象都存在 etcd 里，三台控制平面节点上各有一个成员。动手破坏之前，先做备份。用 `ssh` 登录节点，即使 kubectl 不能用也一样；`exit` 会回到工作站：

            ssh master-1
            etcdctl member list
            etcdctl snapshot save backup.db
            exit
    predict:
      ask:
        en: Three members survive one failure. How many do four survive?
        zh-Hant: 三個成員可以容忍一個故障。四個成員可以容忍幾個？
        zh-Hans: 三个成员可以容忍一个故障。四个成员可以容忍几个？
      options:
      - en: One
        zh-Hant: 一個
        zh-Hans: 一个
      - en: Two
        zh-Hant: 兩個
        zh-Hans: 两个
      - en: Three
        zh-Hant: 三個
        zh-Hans: 三个
      answer: 0
      because:
        en: "A write needs a quorum: more than half of the members. That is 2 of 2, 2 of 3, 3 of 4 and 3 of 5."
        zh-Hant: 寫入需要法定人數（quorum），也就是超過半數的成員：2 取 2、3 取 2、4 取 3、5 取 3。
        zh-Hans: 写入需要法定人数（quorum），也就是超过半数的成员：2 取 2、3 取 2、4 取 3、5 取 3。
    goal:
      title:
        en: A snapshot is saved
        zh-Hant: 已儲存快照
        zh-Hans: 已保存快照
      expr: etcd().snapshots > 0
    hints:
    - en: "`etcdctl` is installed on the control-plane nodes."
      zh-Hant: 控制平面節點上裝有 `etcdctl`。
      zh-Hans: 控制平面节点上装有 `etcdctl`。
    - en: Each member has all the data, so one snapshot is enough.
      zh-Hant: 每個成員都有完整的資料，所以一份快照就夠了。
      zh-Hans: 每个成员都有完整的数据，所以一份快照就够了。
    - en: Run `ssh master-1 etcdctl snapshot save backup.db`.
      zh-Hant: 執行 `ssh master-1 etcdctl snapshot save backup.db`。
      zh-Hans: 运行 `ssh master-1 etcdctl snapshot save backup.db`。
  - say:
      en: |
        A disk fails. Press `esc x` and choose **lose etcd data** for **master-3**. The etcd view (`esc :etcd`) shows why that member cannot simply start again.

        **Your task:** remove the broken member. Its ID is the first column of the list.

            ssh master-1 etcdctl member remove …
      zh-Hant: |
        有一顆磁碟壞了。按 `esc x`，對 **master-3** 選**遺失 etcd 資料**。etcd 畫面（`esc :etcd`）會顯示這個成員為什麼無法直接重新啟動。

        **任務：**移除壞掉的成員。它的 ID 在成員清單每一筆的開頭。

            ssh master-1 etcdctl member remove …
      zh-Hans: |
        有一块磁盘坏了。按 `esc x`，对 **master-3** 选**丢失 etcd 数据**。etcd 视图（`esc :etcd`）会显示这个成员为什么无法直接重启。

        **任务：**移除坏掉的成员。它的 ID 在成员列表每一行的开头。

            ssh master-1 etcdctl member remove …
    goal:
      title:
        en: master-3 lost its data and was removed
        zh-Hant: master-3 已遺失資料並被移除
        zh-Hans: master-3 已丢失数据并被移除
      parts:
      - expr: problems().exists(p, p.node == 'master-3' && p.kind == 'CannotStart')
        met: {en: master-3's etcd cannot start, zh-Hant: master-3 的 etcd 無法啟動, zh-Hans: master-3 的 etcd 无法启动}
        unmet:
          en: master-3 has not lost its data.
          zh-Hant: master-3 還沒有遺失資料。
          zh-Hans: master-3 还没有丢失数据。
      - expr: etcd().members.exists(m, m.name == 'master-3' && !m.voter)
        met: {en: master-3 is removed, zh-Hant: master-3 已移除, zh-Hans: master-3 已移除}
        unmet:
          en: master-3 is still a member.
          zh-Hant: master-3 仍然是成員。
          zh-Hans: master-3 仍然是成员。
      - expr: etcd().size == 2 && etcd().quorum
        unmet:
          en: master-1 and master-2 must remain, as the only two members.
          zh-Hant: master-1 和 master-2 必須留下，而且成員只有它們兩個。
          zh-Hans: master-1 和 master-2 必须留下，而且成员只有它们两个。
    hints:
    - en: A member that has forgotten its votes and its log must not return under the same ID.
      zh-Hant: 忘了自己的投票和日誌的成員，不能用同一個 ID 回來。
      zh-Hans: 忘了自己的投票和日志的成员，不能用同一个 ID 回来。
    - en: In the fault menu, type `etcd master-3` to find the fault. The member has ID 3.
      zh-Hant: 在故障選單輸入 `etcd master-3` 就能找到這個故障。該成員的 ID 是 3。
      zh-Hans: 在故障菜单输入 `etcd master-3` 就能找到这个故障。该成员的 ID 是 3。
    - en: Run `ssh master-1 etcdctl member remove 3`.
      zh-Hant: 執行 `ssh master-1 etcdctl member remove 3`。
      zh-Hans: 运行 `ssh master-1 etcdctl member remove 3`。
  - say:
      en: |
        Two members are left, and both are needed for every write. Add master-3 as a new member. It starts with an empty data directory and gets its data from the leader.

            ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
      zh-Hant: |
        現在剩下兩個成員，每次寫入都缺一不可。把 master-3 加為新成員。它會從空的資料目錄啟動，再向 leader 取得資料。

            ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
      zh-Hans: |
        现在剩下两个成员，每次写入都缺一不可。把 master-3 加为新成员。它会从空的数据目录启动，再向 leader 获取数据。

            ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
    goal:
      title:
        en: Three voting members are running
        zh-Hant: 三個有投票權的成員都在運作
        zh-Hans: 三个有投票权的成员都在运行
      parts:
      - expr: etcd().size == 3
        met: {en: three members vote, zh-Hant: 三個成員有投票權, zh-Hans: 三个成员有投票权}
        unmet:
          en: etcd does not have three voting members.
          zh-Hant: etcd 有投票權的成員不是三個。
          zh-Hans: etcd 有投票权的成员不是三个。
      - expr: etcd().up == 3
        met: {en: all three run, zh-Hant: 三個都在運作, zh-Hans: 三个都在运行}
        unmet:
          en: Not all three members are running. The etcd view (`esc :etcd`) says why.
          zh-Hant: 三個成員沒有全部在運作。etcd 畫面（`esc :etcd`）會說明原因。
          zh-Hans: 三个成员没有全部在运行。etcd 画面（`esc :etcd`）会说明原因。
      - expr: problems().size() == 0
        unmet:
          en: The etcd view (`esc :etcd`) still lists a problem.
          zh-Hant: etcd 畫面（`esc :etcd`）仍列出問題。
          zh-Hans: etcd 画面（`esc :etcd`）仍列出问题。
    hints:
    - en: If master-3 does not start, the etcd view (`esc :etcd`) says why.
      zh-Hant: 如果 master-3 沒有啟動，etcd 畫面（`esc :etcd`）會說明原因。
      zh-Hans: 如果 master-3 没有启动，etcd 视图（`esc :etcd`）会说明原因。
    - en: Its old data must be gone (**lose etcd data**). If you added it with `--learner`, it also needs `member promote`.
      zh-Hant: 舊資料必須先清掉（**遺失 etcd 資料**）。如果加入時用了 `--learner`，還要執行 `member promote`。
      zh-Hans: 旧数据必须先清掉（**丢失 etcd 数据**）。如果加入时用了 `--learner`，还要运行 `member promote`。
    - en: Run `ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380`.
      zh-Hant: 執行 `ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380`。
      zh-Hans: 运行 `ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380`。
  - say:
      en: |
        Make a change that your backup does not contain:

            kubectl scale deployment web --replicas=3

        Then choose **lose etcd data** (`esc x`) for both **master-2** and **master-3**, and try any kubectl command.
      zh-Hant: |
        先做一個備份裡沒有的變更：

            kubectl scale deployment web --replicas=3

        接著對 **master-2** 和 **master-3** 都選**遺失 etcd 資料**（`esc x`），再隨便試一個 kubectl 指令。
      zh-Hans: |
        先做一个备份里没有的变更：

            kubectl scale deployment web --replicas=3

        接着对 **master-2** 和 **master-3** 都选**丢失 etcd 数据**（`esc x`），再随便试一个 kubectl 命令。
    predict:
      ask:
        en: Can you then remove the two broken members, as before?
        zh-Hant: 之後還能像剛才那樣移除兩個壞掉的成員嗎？
        zh-Hans: 之后还能像刚才那样移除两个坏掉的成员吗？
      options:
      - en: Yes, master-1 still has all the data
        zh-Hant: 可以，master-1 還有完整的資料
        zh-Hans: 可以，master-1 还有完整的数据
      - en: No, that needs a quorum too
        zh-Hant: 不行，這也需要法定人數
        zh-Hans: 不行，这也需要法定人数
      answer: 1
      because:
        en: A membership change is a write like any other.
        zh-Hant: 變更成員也是一種寫入。
        zh-Hans: 变更成员也是一种写入。
    goal:
      title:
        en: Two members lost their data
        zh-Hant: 兩個成員遺失了資料
        zh-Hans: 两个成员丢失了数据
      parts:
      - expr: problems().filter(p, p.kind == 'CannotStart').size() >= 2 && !etcd().quorum
        unmet:
          en: Fewer than two members have lost their data.
          zh-Hant: 遺失資料的成員不到兩個。
          zh-Hans: 丢失数据的成员不到两个。
    hints:
    - en: "Scale first: without a quorum nothing can be written."
      zh-Hant: 請先調整副本數：沒有法定人數就無法寫入。
      zh-Hans: 请先调整副本数：没有法定人数就无法写入。
    - en: Apply the fault twice, and leave master-1 alone.
      zh-Hant: 這個故障要套用兩次，不要動 master-1。
      zh-Hans: 这个故障要应用两次，不要动 master-1。
    - en: Press `esc x`, look for `lose etcd master-2` and choose it. Repeat for master-3.
      zh-Hant: 按 `esc x`，找到 `etcd 資料 master-2` 並選擇它。對 master-3 再做一次。
      zh-Hans: 按 `esc x`，找到 `etcd 数据 master-2` 并选择它。对 master-3 再做一次。
  - say:
      en: |
        The quorum will not come back, so start a new etcd cluster on master-1. Restore the snapshot into a new directory, then point etcd's manifest at it:

            ssh master-1
            etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted
            sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
            exit

        The name and the peer URL are what other members will call it by; the default, `localhost`, would keep them from joining.
        Bumping the revision makes every client discard its cache. Without it, kubelets and controllers miss later changes until you restart them.
      zh-Hant: |
        法定人數不會自己回來，所以要在 master-1 上建立新的 etcd 叢集。把快照還原到新目錄，再讓 etcd 的 manifest 指向它：

            ssh master-1
            etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted
            sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
            exit

        名稱和 peer URL 是其他成員找它的依據；預設的 `localhost` 會讓它們無法加入。調高 revision 會讓所有用戶端丟棄快取。否則 kubelet 和控制器會漏掉之後的變更，直到重新啟動為止。
      zh-Hans: |
        法定人数不会自己回来，所以要在 master-1 上创建新的 etcd 集群。把快照恢复到新目录，再让 etcd 的 manifest 指向它：

            ssh master-1
            etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted
            sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
            exit

        名称和 peer URL 是其他成员找它的依据；默认的 `localhost` 会让它们无法加入。调高 revision 会让所有客户端丢弃缓存。否则 kubelet 和控制器会漏掉之后的变更，直到重启为止。
    goal:
      title:
        en: etcd has a leader again
        zh-Hant: etcd 又有 leader 了
        zh-Hans: etcd 又有 leader 了
      parts:
      - expr: etcd().quorum && etcd().leader != ''
        met: {en: etcd has a leader, zh-Hant: etcd 有 leader, zh-Hans: etcd 有 leader}
        unmet:
          en: etcd has no leader. It starts anew only when its manifest changes.
          zh-Hant: etcd 沒有 leader。manifest 改變時它才會重新啟動。
          zh-Hans: etcd 没有 leader。manifest 改变时它才会重启。
      - expr: >-
          !problems().exists(p, p.kind == 'SeparateEtcd')
        unmet:
          en: Two separate etcd clusters are running.
          zh-Hant: 有兩個各自獨立的 etcd 叢集在運作。
          zh-Hans: 有两个各自独立的 etcd 集群在运行。
    hints:
    - en: The restore only writes files. The kubelet restarts etcd when its manifest changes.
      zh-Hant: 還原只會寫入檔案。manifest 改變時，kubelet 才會重新啟動 etcd。
      zh-Hans: 恢复只会写入文件。manifest 改变时，kubelet 才会重启 etcd。
    - en: "There is a second way that keeps the latest data: start the survivor once with `--force-new-cluster`."
      zh-Hant: 還有一個能保留最新資料的方法：用 `--force-new-cluster` 啟動倖存的成員一次。
      zh-Hans: 还有一个能保留最新数据的方法：用 `--force-new-cluster` 启动幸存的成员一次。
    - en: Run `ssh master-1`, then `etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted`, then `sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml`, then `exit`.
      zh-Hant: 執行 `ssh master-1`，然後 `etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted`，然後 `sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml`，然後 `exit`。
      zh-Hans: 运行 `ssh master-1`，然后 `etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted`，然后 `sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml`，然后 `exit`。
  - say:
      en: |
        A restore undoes everything since the snapshot. Check how many replicas `web` has now:

            kubectl get deployment web

        **Your task:** add master-2 (10.0.0.12) and master-3 (10.0.0.13) again, one at a time. Then scale `web` to 4.
      zh-Hant: |
        還原會撤銷快照之後的所有變更。看看 `web` 現在有幾個副本：

            kubectl get deployment web

        **任務：**把 master-2（10.0.0.12）和 master-3（10.0.0.13）逐一加回來，然後把 `web` 擴到 4。
      zh-Hans: |
        恢复会撤销快照之后的所有变更。看看 `web` 现在有几个副本：

            kubectl get deployment web

        **任务：**把 master-2（10.0.0.12）和 master-3（10.0.0.13）逐一加回来，然后把 `web` 扩到 4。
    goal:
      title:
        en: Three members, and 4 ready Pods of web
        zh-Hant: 三個成員，web 有 4 個就緒的 Pod
        zh-Hans: 三个成员，web 有 4 个就绪的 Pod
      parts:
      - expr: etcd().size == 3
        met: {en: three members vote, zh-Hant: 三個成員有投票權, zh-Hans: 三个成员有投票权}
        unmet:
          en: etcd does not have three voting members.
          zh-Hant: etcd 有投票權的成員不是三個。
          zh-Hans: etcd 有投票权的成员不是三个。
      - expr: etcd().up == 3
        met: {en: all three run, zh-Hant: 三個都在運作, zh-Hans: 三个都在运行}
        unmet:
          en: Not all three members are running. The etcd view (`esc :etcd`) says why.
          zh-Hant: 三個成員沒有全部在運作。etcd 畫面（`esc :etcd`）會說明原因。
          zh-Hans: 三个成员没有全部在运行。etcd 画面（`esc :etcd`）会说明原因。
      - expr: problems().size() == 0
        met: {en: no problem is left, zh-Hant: 沒有其他問題, zh-Hans: 没有其他问题}
        unmet:
          en: The etcd view (`esc :etcd`) still lists a problem.
          zh-Hant: etcd 畫面（`esc :etcd`）仍列出問題。
          zh-Hans: etcd 画面（`esc :etcd`）仍列出问题。
      - expr: get('Deployment', 'default', 'web').spec.replicas == 4
        met: {en: web asks for 4, zh-Hant: web 要求 4 個副本, zh-Hans: web 要求 4 个副本}
        unmet:
          en: "`web` does not ask for 4 replicas."
          zh-Hant: "`web` 要求的副本數不是 4。"
          zh-Hans: "`web` 要求的副本数不是 4。"
      - expr: pods('default', 'app=web').filter(p, p.node != '' && !p.deleting).size() >= 4
        met: {en: 4 Pods are scheduled, zh-Hant: 4 個 Pod 已排程, zh-Hans: 4 个 Pod 已调度}
        unmet:
          en: The new Pods are not scheduled yet. After a restore without `--bump-revision`, the `kube-` containers on all control-plane nodes need a restart (`crictl stop`).
          zh-Hant: 新的 Pod 還沒有完成排程。還原時如果沒加 `--bump-revision`，所有控制平面節點上的 `kube-` 容器都需要重新啟動（`crictl stop`）。
          zh-Hans: 新的 Pod 还没有完成调度。恢复时如果没加 `--bump-revision`，所有控制平面节点上的 `kube-` 容器都需要重启（`crictl stop`）。
      - expr: get('Deployment', 'default', 'web').readyReplicas == 4
        unmet:
          en: node-1 has not started the new Pods. After a restore without `--bump-revision`, its kubelet needs a restart.
          zh-Hant: node-1 還沒有啟動新的 Pod。還原時如果沒加 `--bump-revision`，它的 kubelet 就需要重新啟動。
          zh-Hans: node-1 还没有启动新的 Pod。恢复时如果没加 `--bump-revision`，它的 kubelet 就需要重启。
    hints:
    - en: Use `member add` as in step 3. The controllers may need a minute to recover.
      zh-Hant: 和第 3 步一樣使用 `member add`。控制器可能需要一分鐘才會恢復。
      zh-Hans: 和第 3 步一样使用 `member add`。控制器可能需要一分钟才会恢复。
    - en: "`unhealthy cluster` means that the previous member has not started yet. Wait a few seconds."
      zh-Hant: "`unhealthy cluster` 表示前一個成員還沒啟動，請等幾秒。"
      zh-Hans: "`unhealthy cluster` 表示前一个成员还没启动，请等几秒。"
    - en: Run `ssh master-1`, then `etcdctl member add master-2 --peer-urls=https://10.0.0.12:2380`, then `etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380`, then `exit`, then `kubectl scale deployment web --replicas=4`.
      zh-Hant: 執行 `ssh master-1`，然後 `etcdctl member add master-2 --peer-urls=https://10.0.0.12:2380`，然後 `etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380`，然後 `exit`，然後 `kubectl scale deployment web --replicas=4`。
      zh-Hans: 运行 `ssh master-1`，然后 `etcdctl member add master-2 --peer-urls=https://10.0.0.12:2380`，然后 `etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380`，然后 `exit`，然后 `kubectl scale deployment web --replicas=4`。
  solutions:
  - name: restore
    run:
    - ssh master-1 etcdctl snapshot save backup.db
    - wait 1s
    - fault LoseEtcdData master-3
    - wait 4s
    - ssh master-1 etcdctl member remove 3
    - wait 1s
    - ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
    - wait 8s
    - kubectl scale deployment web --replicas=3
    - wait 2s
    - fault LoseEtcdData master-2
    - fault LoseEtcdData master-3
    - wait 2s
    - ssh master-1 etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted
    - ssh master-1 sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
    - wait 2s
    - ssh master-1 etcdctl member add master-2 --peer-urls=https://10.0.0.12:2380
    - wait 5s
    - ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
    - wait 7s
    - kubectl scale deployment web --replicas=4
  - name: force-new-cluster
    run:
    - ssh master-1 etcdctl snapshot save backup.db
    - wait 1s
    - fault LoseEtcdData master-3
    - wait 4s
    - ssh master-1 etcdctl member remove 3
    - wait 1s
    - ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380 --learner
    - wait 4s
    - ssh master-1 etcdctl member promote 4
    - wait 8s
    - kubectl scale deployment web --replicas=3
    - wait 2s
    - fault LoseEtcdData master-2
    - fault LoseEtcdData master-3
    - wait 2s
    - ssh master-1 "sed -i 's/.*--data-dir.*/&\n    - --force-new-cluster/' /etc/kubernetes/manifests/etcd.yaml"
    - wait 2s
    - ssh master-1 sed -i /force-new/d /etc/kubernetes/manifests/etcd.yaml
    - wait 1s
    - ssh master-1 etcdctl member add master-2 --peer-urls=https://10.0.0.12:2380
    - wait 5s
    - ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
    - wait 7s
    - kubectl scale deployment web --replicas=4
  - name: restore-and-restart-everything
    run:
    - ssh master-1 etcdctl snapshot save backup.db
    - wait 1s
    - fault LoseEtcdData master-3
    - wait 4s
    - ssh master-1 etcdctl member remove 3
    - wait 1s
    - ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
    - wait 8s
    - kubectl scale deployment web --replicas=3
    - wait 2s
    - fault LoseEtcdData master-2
    - fault LoseEtcdData master-3
    - wait 2s
    - ssh master-1 etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380
    - ssh master-1 sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
    - wait 2s
    - ssh master-1 etcdctl member add master-2 --peer-urls=https://10.0.0.12:2380
    - wait 5s
    - ssh master-1 etcdctl member add master-3 --peer-urls=https://10.0.0.13:2380
    - wait 7s
    - kubectl scale deployment web --replicas=4
    - for node in master-1 master-2 master-3; do ssh $node 'crictl stop $(crictl ps -q --name ^kube-)'; done
    - ssh node-1 systemctl restart kubelet
  wrong:
  - name: fourth-member
    run:
    - ssh master-1 etcdctl member add master-4 --peer-urls=https://10.0.0.14:2380
    detect: etcd().size > 3
    because:
      en: A fourth member raises the quorum to 3, even if it never starts. Now one more failure stops etcd. Remove it again.
      zh-Hant: 第四個成員即使從未啟動，也會把法定人數提高到 3。現在再壞一個，etcd 就會停擺。請把它移除。
      zh-Hans: 第四个成员即使从未启动，也会把法定人数提高到 3。现在再坏一个，etcd 就会停摆。请把它移除。
  - name: restore-beside-the-others
    run:
    - ssh master-1 etcdctl snapshot save backup.db
    - ssh master-1 etcdutl snapshot restore backup.db --data-dir=/var/lib/restored --name=master-1 --initial-cluster=master-1=https://10.0.0.11:2380 --initial-advertise-peer-urls=https://10.0.0.11:2380 --bump-revision=1000000 --mark-compacted
    - ssh master-1 sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
    detect: problems().exists(p, p.kind == 'SeparateEtcd')
    because:
      en: A restore starts a new etcd cluster. Other members still run with different data, so the API servers now disagree. Stop them before you restore.
      zh-Hant: 還原會建立新的 etcd 叢集。其他成員仍帶著不同的資料在運作，所以各 API server 的回應不一致。還原之前要先停止它們。
      zh-Hans: 恢复会创建新的 etcd 集群。其他成员仍带着不同的数据在运行，所以各 API server 的响应不一致。恢复之前要先停止它们。
  debrief:
    en: |
      **With a quorum, replace the member:** remove the old one first, then add the new one. No data is lost.

      **Without a quorum, start a new cluster:** from a snapshot, which loses every later change, or from a survivor with `--force-new-cluster`.

      Keep snapshots on another machine, and practise restoring them. On real machines, a joining member also needs the `ETCD_INITIAL_CLUSTER` settings that `member add` prints.
    zh-Hant: |
      **還有法定人數時，替換成員：**先移除舊的，再加入新的，不會遺失資料。

      **失去法定人數時，建立新叢集：**從快照還原（之後的變更都會遺失），或用 `--force-new-cluster` 從倖存的成員重建。

      快照要放在別台機器上，並定期演練還原。在真實機器上，新成員還需要 `member add` 輸出的 `ETCD_INITIAL_CLUSTER` 設定。
    zh-Hans: |
      **还有法定人数时，替换成员：**先移除旧的，再加入新的，不会丢失数据。

      **失去法定人数时，创建新集群：**从快照恢复（之后的变更都会丢失），或用 `--force-new-cluster` 从幸存的成员重建。

      快照要放在别台机器上，并定期演练恢复。在真实机器上，新成员还需要 `member add` 输出的 `ETCD_INITIAL_CLUSTER` 设置。
