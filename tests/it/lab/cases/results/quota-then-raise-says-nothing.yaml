apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: q13}
spec:
  timeline:
  - {at: 10s, run: [kubectl scale deployment web --replicas=6]}
  - at: 60s
    run:
    - kubectl patch quota team -p '{"spec":{"hard":{"requests.cpu":"2"}}}'
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec: {hard: {requests.cpu: "1", pods: "10"}}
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
        resources: {requests: {cpu: 300m}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
