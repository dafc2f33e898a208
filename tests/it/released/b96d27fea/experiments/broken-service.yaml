# A Service finds its Pods by their labels, and sends to one of their ports. If either is wrong, every request fails
# although all Pods are healthy.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: broken-service, labels: {order: "3"}}
spec:
  title: {en: A Service cannot reach its Pods, zh-Hant: Service 通不到 Pod, zh-Hans: Service 连不到 Pod}
  cluster: {nodes: 2}
  timeline:
  # The selector has a typo.
  - {at: 10s, break: no-endpoints, target: web, for: 20s, expect: {secondsWithoutPod: 0}}
  - {at: 20s, check: {deployment/web: {ready: 2}, service/web: {endpoints: 0}}}
  # The targetPort is one on which nothing listens.
  - {at: 1m, break: wrong-port, target: web, for: 20s, expect: {secondsWithoutPod: 0}}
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
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
