apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: patient}
spec:
  load: [{name: buyers, target: "http://web.default", timeout: 30s}]
  timeline: [{at: 5s, break: rollout, expect: {requestsLost: 0}}]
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
