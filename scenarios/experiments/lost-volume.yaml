apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: lost-volume
  labels: {subject: volumes, order: "41", lesson: volume}
spec:
  title: {en: "Which files survive?", zh-Hant: 哪個檔案會留下來, zh-Hans: 哪个文件会留下来}
  summary:
    en: >-
      A Pod stores files in its container, an emptyDir and a PVC. See which survive a restart, a new Pod and a deleted
      PVC.
    zh-Hant: Pod 把檔案分別存在容器、emptyDir 和 PVC 裡。看看容器重新啟動、Pod 重建、PVC 被刪除之後，各剩下哪些。
    zh-Hans: Pod 把文件分别存在容器、emptyDir 和 PVC 里。看看容器重启、Pod 重建、PVC 被删除之后，各剩下哪些。
  cluster: {nodes: 2}
  timeline:
  - at: 5s
    run: [kubectl exec db-0 -- touch /tmp/in-container /scratch/in-emptydir /data/in-claim]
    say:
      en: >-
        db-0 creates three files: one in the container's own file system (`/tmp`), one in an emptyDir volume
        (`/scratch`) and one in a PersistentVolumeClaim, or PVC (`/data`).
      zh-Hant: db-0 建立三個檔案：一個在容器本身（`/tmp`），一個在 emptyDir 磁碟區（`/scratch`），一個在 PersistentVolumeClaim，簡稱 PVC（`/data`）。
      zh-Hans: db-0 创建三个文件：一个在容器本身（`/tmp`），一个在 emptyDir 卷（`/scratch`），一个在 PersistentVolumeClaim，简称 PVC（`/data`）。
  - {at: 7s, run: &look ["kubectl exec db-0 -- find /tmp /scratch /data -name 'in-*'"]}
  - at: 10s
    fault: {kind: KillContainer, pod: db-0}
    say:
      en: All three files exist. Now the container is killed, and the kubelet restarts it in the same Pod.
      zh-Hant: 三個檔案都在。現在容器被強制終止，kubelet 會在同一個 Pod 裡重新啟動它。
      zh-Hans: 三个文件都在。现在容器被强制终止，kubelet 会在同一个 Pod 里重启它。
    predict:
      ask: {en: "Which files remain?", zh-Hant: 哪些檔案會留下來？, zh-Hans: 哪些文件会留下来？}
      options:
      - {en: All three, zh-Hant: 三個都在, zh-Hans: 三个都在}
      - {en: The emptyDir's and the PVC's, zh-Hant: emptyDir 和 PVC 裡的, zh-Hans: emptyDir 和 PVC 里的}
      - {en: Only the PVC's, zh-Hant: 只有 PVC 裡的, zh-Hans: 只有 PVC 里的}
      answer: The emptyDir's and the PVC's
      because:
        en: >-
          A restart creates a new container from the image, so the file in `/tmp` is gone, as is the data that Redis
          held only in memory. An emptyDir belongs to the Pod, so it survives.
        zh-Hant: 重新啟動是用映像檔建立新的容器，所以 `/tmp` 裡的檔案沒了，Redis 只存在記憶體裡的資料也是。emptyDir 屬於 Pod，所以會留下來。
        zh-Hans: 重启是用镜像创建新的容器，所以 `/tmp` 里的文件没了，Redis 只存在内存里的数据也是。emptyDir 属于 Pod，所以会留下来。
  - {at: 15s, run: *look}
  - {at: 17s, check: "script('kubectl exec db-0 -- sh -c \"test ! -e /tmp/in-container && test -e /scratch/in-emptydir\"')"}
  - at: 20s
    break: sigterm
    target: db
    say:
      en: Now the whole Pod is deleted, and the StatefulSet creates a new db-0.
      zh-Hant: 現在刪除整個 Pod，StatefulSet 會建立新的 db-0。
      zh-Hans: 现在删除整个 Pod，StatefulSet 会创建新的 db-0。
  - {at: 30s, run: *look}
  - at: 35s
    break: volume-full
    target: db
    for: 10s
    expect: {error: No space left on device}
    say:
      en: >-
        The emptyDir was deleted with its Pod, so only the PVC's file remains. A PVC can fill up, though. A large file
        now occupies all of its 1Gi for 10s, and the next write fails.
      zh-Hant: emptyDir 隨 Pod 一起被刪除，只剩 PVC 裡的檔案。不過 PVC 也會滿。接下來 10 秒，一個大檔案會佔滿它的 1Gi，之後的寫入就會失敗。
      zh-Hans: emptyDir 随 Pod 一起被删除，只剩 PVC 里的文件。不过 PVC 也会满。接下来 10 秒，一个大文件会占满它的 1Gi，之后的写入就会失败。
  - at: 50s
    break: claim-deleted
    target: db
    expect: {checkFailed: true, dataLost: true}
    say:
      en: >-
        Next, the PVC is deleted. It stays Terminating until its Pod is deleted too, 10s later. The reclaim policy
        `Delete` then destroys the volume, and db-0 starts with an empty one.
      zh-Hant: 接著刪除 PVC。它會停在 Terminating，直到 10 秒後 Pod 也被刪除。然後回收原則 `Delete` 會銷毀磁碟區，db-0 只能用一個空的磁碟區啟動。
      zh-Hans: 接着删除 PVC。它会停在 Terminating，直到 10 秒后 Pod 也被删除。然后回收策略 `Delete` 会销毁卷，db-0 只能用一个空的卷启动。
  - {at: 1m15s, run: *look}
  - at: 1m18s
    say:
      en: The last file is gone. Make sure that db-0's new PersistentVolume is kept if its PVC is deleted again.
      zh-Hant: 最後一個檔案也沒了。請確保 PVC 再被刪除時，db-0 新的 PersistentVolume 會保留下來。
      zh-Hans: 最后一个文件也没了。请确保 PVC 再被删除时，db-0 新的 PersistentVolume 会保留下来。
    goal:
      title: {en: The volume outlives its PVC, zh-Hant: 磁碟區不隨 PVC 消失, zh-Hans: 卷不随 PVC 消失}
      expr: field('pv/' + field('pvc/data-db-0', 'spec.volumeName'), 'spec.persistentVolumeReclaimPolicy') == 'Retain'
    hints:
    - {en: Look at the columns of `kubectl get pv`., zh-Hant: 看看 `kubectl get pv` 的各個欄位。, zh-Hans: 看看 `kubectl get pv` 的各列。}
    - en: Use `kubectl edit` to set the volume's `persistentVolumeReclaimPolicy` to `Retain`.
      zh-Hant: 用 `kubectl edit` 把磁碟區的 `persistentVolumeReclaimPolicy` 設為 `Retain`。
      zh-Hans: 用 `kubectl edit` 把卷的 `persistentVolumeReclaimPolicy` 设为 `Retain`。
    solution:
    - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - at: 1m20s
    run: [kubectl delete pvc/data-db-0 pod/db-0 && sleep 5 && kubectl get pv]
    say:
      en: The PVC and its Pod are deleted again. db-0 gets an empty volume, but the old one remains, as `Released`.
      zh-Hant: 再刪除一次 PVC 和它的 Pod。db-0 會得到空的磁碟區，但舊的仍然留著，狀態是 `Released`。
      zh-Hans: 再删除一次 PVC 和它的 Pod。db-0 会得到空的卷，但旧的仍然留着，状态是 `Released`。
  - {at: 1m30s, check: "persistentvolumes().exists(pv, pv.status.phase == 'Released')"}
  duration: 1m35s
  debrief:
    en: |
      - A container's own files are lost when it restarts. An emptyDir lasts until its Pod is deleted.
      - A PVC outlives its Pods, so store important data there.
      - With the reclaim policy `Delete`, deleting a PVC destroys its data. Use `Retain`, and keep backups.
    zh-Hant: |
      - 容器本身的檔案在重新啟動時就會消失。emptyDir 則留到 Pod 被刪除為止。
      - PVC 不會隨 Pod 消失，重要的資料請存在 PVC 裡。
      - 回收原則是 `Delete` 時，刪除 PVC 就會銷毀資料。請改用 `Retain`，並做好備份。
    zh-Hans: |
      - 容器本身的文件在重启时就会消失。emptyDir 则留到 Pod 被删除为止。
      - PVC 不会随 Pod 消失，重要的数据请存在 PVC 里。
      - 回收策略是 `Delete` 时，删除 PVC 就会销毁数据。请改用 `Retain`，并做好备份。
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: redis:8
        volumeMounts: [{name: data, mountPath: /data}, {name: scratch, mountPath: /scratch}]
      volumes: [{name: scratch, emptyDir: {}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
