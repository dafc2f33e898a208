# A file lasts as long as what it lies in: a container until it is restarted, an emptyDir until its Pod is deleted, and a
# claim until it is deleted itself. The default StorageClass then deletes the volume too.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: lost-volume, labels: {order: "4"}}
spec:
  title: {en: "Which files survive?", zh-Hant: 哪個檔案會留下來, zh-Hans: 哪个文件会留下来}
  cluster: {nodes: 2}
  timeline:
  - {at: 5s, run: [kubectl exec db-0 -- touch /tmp/in-container /scratch/in-emptydir /data/in-claim]}
  - {at: 7s, run: &look ["kubectl exec db-0 -- find /tmp /scratch /data -name 'in-*'"]}
  - {at: 10s, fault: {kind: KillContainer, pod: db-0}}
  - {at: 20s, run: *look}
  - {at: 30s, break: sigterm, target: db}
  - {at: 50s, run: *look}
  - {at: 55s, check: {pod/db-0: Running, pvc/data-db-0: Bound}}
  # Each of these failures ends with a check: can db write, and is its volume still there?
  - {at: 1m, break: volume-full, target: db, for: 10s, expect: {checkFailed: true}}
  - {at: 1m20s, break: claim-deleted, target: db, expect: {checkFailed: true}}
  - {at: 2m, run: *look}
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
