# A claim outlives its Pod, but it can be full. When the claim itself is deleted, the default StorageClass deletes the
# volume too.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: lost-volume, labels: {order: "4"}}
spec:
  title: {en: A volume fills up and is lost, zh-Hant: 磁碟區被寫滿，然後遺失, zh-Hans: 卷被写满，然后丢失}
  cluster: {nodes: 2}
  timeline:
  # Each of these failures ends with a check: can db write, and is its volume still there?
  - {at: 10s, break: volume-full, target: db, for: 20s, expect: {checkFailed: true}}
  - {at: 1m, break: claim-deleted, target: db, expect: {checkFailed: true}}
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
      - {name: db, image: "redis:8", volumeMounts: [{name: data, mountPath: /data}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
