apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: a4}
spec:
  timeline:
  - {at: 5s, run: ["kubectl exec deploy/app -- sh -c 'echo hi > /scratch/f; echo hi > /data/f'"]}
  - {at: 10s, break: sigterm, target: app}
  - {at: 30s, run: ["kubectl exec deploy/app -- cat /data/f"], expect: {checkFailed: false}}
  - {at: 40s, run: ["kubectl exec deploy/app -- cat /scratch/f", "kubectl exec deploy/app -- cat /data/f"], expect: {checkFailed: false}}
  - {at: 50s, run: ["kubectl exec deploy/app -- cat /scratch/f | grep hi", "kubectl exec deploy/app -- cat /data/f | grep hi"], expect: {checkFailed: false}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
      - name: app
        image: nginx:1.27
        volumeMounts: [{name: scratch, mountPath: /scratch}, {name: data, mountPath: /data}]
      volumes:
      - {name: scratch, emptyDir: {}}
      - {name: data, persistentVolumeClaim: {claimName: data}}
