apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: shop}
spec:
  duration: 90s
  expect: {requestsLost: 50%}
  timeline:
  - {at: 5s, break: sigterm, target: web, expect: {exitCode: 0}}
  - {at: 25s, break: no-endpoints, target: web, for: 10s}
  - {at: 50s, run: [kubectl scale deployment/web --replicas=2], expect: {recovered: true}}
  - {at: 65s, fault: {kind: Cordon, node: node-1}}
  - {at: 70s, check: "pods('default', 'app=web').size() == 2"}
  variants:
  - {name: three masters, cluster: {controlPlanes: 3}}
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
      - {name: web, image: podlab/web, readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}
      tolerations:
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
