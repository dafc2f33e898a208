# The scheduler places a Pod only where it fits. In a rollout the old Pods stay until the new ones are ready, so a
# Pod that stays Pending blocks the release, but costs no request.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: pending-pod, labels: {order: "1"}}
spec:
  title: {en: A Pod stays Pending, zh-Hant: Pod 停在 Pending, zh-Hans: Pod 停在 Pending}
  cluster: {nodes: 2}
  timeline:
  # web requires a label that no node has, and is rolled back after 30s.
  - {at: 10s, break: pending-selector, target: web, for: 30s, expect: {requestsLost: 0}}
  # web requests more CPU than any node has. This time, a larger node fixes it.
  - {at: 1m, break: pending, target: web, expect: {requestsLost: 0, recovered: true}}
  - {at: 1m20s, check: {deployment/web: {ready: 2, pending: 1}}}
  - {at: 1m30s, addNodes: {name: large, allocatable: {cpu: "16"}}}
  - {at: 2m30s, check: {deployment/web: {ready: 2, pending: 0}}}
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
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}], lifecycle: {preStop: {sleep: {seconds: 5}}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
