apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: open-requests}
spec:
  images:
  - name: demo/export
    tags: ["1"]
    entrypoint: [/export]
    programs: [{path: /export, listen: [{port: "8080", routes: [{path: "*", latency: 1s}]}], signals: {TERM: {exit: 0}}}]
  load: [{name: buyers, target: "http://export.default", rate: 40}]
  timeline:
  - {at: 20s, break: sigterm, target: export, expect: {requestsLost: 5}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: export}
spec:
  replicas: 2
  selector: {matchLabels: {app: export}}
  template:
    metadata: {labels: {app: export}}
    spec:
      containers:
      - {name: export, image: "demo/export:1", readinessProbe: {tcpSocket: {port: 8080}}}
---
{apiVersion: v1, kind: Service, metadata: {name: export}, spec: {selector: {app: export}, ports: [{port: 80, targetPort: 8080}]}}
