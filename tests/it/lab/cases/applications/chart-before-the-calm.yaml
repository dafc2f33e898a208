apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: billing}
spec:
  images:
  - name: acme/billing
    tags: ["5.0"]
    entrypoint: [/app]
    programs:
    - {path: /app, listen: [{port: "8080", after: 20s, routes: [{path: "*", body: ok}]}], signals: {TERM: {exit: 0, drain: true}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: billing}
spec:
  selector: {matchLabels: {app: billing}}
  template:
    metadata: {labels: {app: billing}}
    spec:
      containers:
      - name: billing
        image: acme/billing:5.0
        ports: [{containerPort: 8080}]
---
{apiVersion: v1, kind: Service, metadata: {name: billing}, spec: {selector: {app: billing}, ports: [{port: 8080}]}}
