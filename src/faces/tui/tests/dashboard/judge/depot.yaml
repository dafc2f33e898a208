# One master, two nodes, a database with a volume for each replica, and a CPU quota.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: depot}
spec:
  cluster: {nodes: 2}
  load: [{name: drivers, target: "http://portal", rate: 3}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: budget}
spec: {hard: {requests.cpu: 700m}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: portal}
spec:
  selector: {matchLabels: {app: portal}}
  template:
    metadata: {labels: {app: portal}}
    spec:
      containers:
      - name: portal
        image: nginx:1.27
        ports: [{containerPort: 80}]
        resources: {requests: {cpu: 100m}}
---
apiVersion: v1
kind: Service
metadata: {name: portal}
spec: {selector: {app: portal}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: stock}
spec:
  replicas: 2
  selector: {matchLabels: {app: stock}}
  template:
    metadata: {labels: {app: stock}}
    spec:
      containers:
      - name: stock
        image: redis:8
        resources: {requests: {cpu: 100m}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Mi}}}
