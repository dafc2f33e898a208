apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: late}
spec:
  timeline:
  - at: 5s
    expect: {requestsLost: 0}
    run:
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","command":["timeout","40","nginx","-g","daemon off;"]}]}}}}'
  - {at: 2m, run: [kubectl get pods]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "nginx:1.27", resources: {limits: {cpu: 500m}}, readinessProbe: {httpGet: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 2}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
