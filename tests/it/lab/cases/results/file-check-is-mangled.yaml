apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: q9}
spec:
  timeline:
  - {at: 10s, run: ["kubectl exec deploy/app -- sh -c 'echo hi > /root.txt; echo hi > /scratch/f; echo hi > /data/f'"]}
  - {at: 20s, fault: {kind: KillContainer, pod: app=app}}
  - {at: 60s, run: ["kubectl exec deploy/app -- ls /root.txt /scratch/f /data/f"]}
  - {at: 70s, break: sigterm, target: app}
  - {at: 130s, run: ["kubectl exec deploy/app -- ls /root.txt /scratch/f /data/f"]}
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
