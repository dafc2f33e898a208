# A quota makes the API server refuse new Pods. They do not stay Pending: they never exist, and only the Events of
# their ReplicaSet say why.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: full-quota, labels: {order: "6"}}
spec:
  title: {en: A quota is used up, zh-Hant: 配額用完了, zh-Hans: 配额用完了}
  cluster: {nodes: 2}
  timeline:
  # web is scaled to one replica more than the quota allows.
  - {at: 10s, break: quota-full, target: web, for: 30s}
  - {at: 30s, check: {deployment/web: {pending: 0}, resourcequota/shop: {status.used.pods: 4}}}
  # The quota leaves no room for the extra Pod that a rollout needs.
  - {at: 1m, break: quota-blocks-rollout, target: web, expect: {requestsLost: 0, recovered: false}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec: {hard: {pods: "4"}}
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
      - {name: web, image: "podlab/web:1", ports: [{containerPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
