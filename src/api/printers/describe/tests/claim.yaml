apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pend, namespace: default, uid: c1, finalizers: [kubernetes.io/pvc-protection]}
spec: {storageClassName: standard, volumeMode: Filesystem, accessModes: [ReadWriteOnce]}
status: {phase: Pending}
---
apiVersion: v1
kind: Event
metadata: {name: pend.1, namespace: default}
involvedObject: {kind: PersistentVolumeClaim, name: pend, namespace: default, uid: c1}
type: Normal
reason: WaitForFirstConsumer
message: waiting for first consumer to be created before binding
source: {component: persistentvolume-controller}
firstTimestamp: "2026-11-23T05:26:15Z"
lastTimestamp: "2026-11-23T05:27:07Z"
count: 3
