apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: q7}
spec:
  timeline:
  - {at: 10s, run: [kubectl get endpoints web]}
  - {at: 20s, run: [kubectl set selector service web app=web]}
  - {at: 30s, run: [kubectl get endpoints web]}
  - at: 40s
    run:
    - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
  - {at: 50s, run: [kubectl get endpoints web]}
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
spec: {selector: {app: wbe}, ports: [{port: 80}]}
