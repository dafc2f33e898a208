# etcd needs a majority of the masters. With three, one may fail, and the others elect new leaders. Without a majority
# nothing can be changed, but the Pods that run go on serving.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: master-failover, labels: {order: "5"}}
spec:
  title: {en: Masters fail over, zh-Hant: Master 容錯移轉, zh-Hans: Master 故障切换}
  cluster: {controlPlanes: 3, nodes: 2}
  timeline:
  # The master with etcd's leader loses power.
  - {at: 10s, break: master-down, for: 30s, expect: {requestsLost: 0, secondsWithoutChanges: 5}}
  # master-1 and master-2 lose power, also in the variants.
  - {at: 1m30s, break: quorum-lost, for: 30s, expect: {requestsLost: 0, recovered: true}}
  # Two masters are no better than one, since a majority of two is both.
  variants:
  - {name: one master, cluster: {controlPlanes: 1}}
  - {name: two masters, cluster: {controlPlanes: 2}}
  - {name: five masters, cluster: {controlPlanes: 5}}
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
