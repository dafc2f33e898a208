{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: carts}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: carts}
spec:
  selector: {matchLabels: {app: carts}}
  template:
    metadata: {labels: {app: carts}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: carts}}]
      containers:
      - name: carts
        image: redis:8
        ports: [{containerPort: 6379}]
        args: [--save, "", --appendonly, "no"]
        volumeMounts: [{name: data, mountPath: /data}]
---
{apiVersion: v1, kind: Service, metadata: {name: carts}, spec: {selector: {app: carts}, ports: [{port: 6379}]}}
