# A user's own file: other names than the lab's, no timeline, and no readiness probe on one workload.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: bookshop}
spec:
  cluster: {controlPlanes: 3}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec: {hard: {pods: "6"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront}
spec:
  replicas: 2
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: storefront}
spec: {selector: {app: storefront}, ports: [{port: 80}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: covers}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: uploads}
spec:
  selector: {matchLabels: {app: uploads}}
  template:
    metadata: {labels: {app: uploads}}
    spec:
      containers:
      - name: uploads
        image: busybox:1.36
        command: [sh, -c, "trap 'exit 0' TERM; sleep 86400 & wait"]
        volumeMounts: [{name: covers, mountPath: /covers}]
      volumes: [{name: covers, persistentVolumeClaim: {claimName: covers}}]
