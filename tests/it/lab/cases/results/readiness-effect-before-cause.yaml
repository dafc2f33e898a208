apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: q8}
spec:
  timeline:
  - {at: 10s, run: ["kubectl set image deployment/web web=nginx:1.28"], expect: {requestsLost: 0}}
  - {at: 90s, run: ["kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html"]}
  - {at: 130s, run: ["kubectl get pods,endpoints"]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
