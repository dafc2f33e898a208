apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: ha1}
spec:
  cluster: {controlPlanes: 1, nodes: 2}
  timeline:
  - {at: 10s, break: master-down, target: master-1}
  - {at: 40s, run: [kubectl create deployment a --image=nginx, kubectl rollout status deployment/a --timeout=30s], expect: {checkFailed: false}}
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
