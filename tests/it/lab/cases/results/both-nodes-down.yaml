apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: two}
spec:
  cluster: {controlPlanes: 1, nodes: 2}
  timeline:
  - {at: 10s, break: node-down, target: node-1, expect: {recovered: true}}
  - {at: 30s, break: node-down, target: node-2}
  - {at: 7m, run: [kubectl get pods -o wide]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
