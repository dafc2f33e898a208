apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: turn}
spec:
  cluster: {controlPlanes: 3, nodes: 2}
  timeline:
  - {at: 10s, break: master-down, target: master-1}
  - {at: 50s, break: master-down, target: master-2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports: [{containerPort: 80}]

---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
