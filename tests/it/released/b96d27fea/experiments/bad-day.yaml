# Six failures, one after the other: of a Pod, a Service, a volume, a quota and a master.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: bad-day, labels: {order: "7"}}
spec:
  title: {en: A bad day at the shop, zh-Hant: 商店倒楣的一天, zh-Hans: 商店倒霉的一天}
  cluster: {controlPlanes: 3, nodes: 3}
  timeline:
  - {at: 10s, break: pending, target: web, for: 20s, expect: {requestsLost: 0}}
  - {at: 45s, break: sigterm, target: web, expect: {secondsToRecover: 10}}
  - {at: 1m, break: no-endpoints, target: web, for: 10s}
  - {at: 1m25s, break: volume-full, target: db, for: 10s}
  - {at: 1m50s, break: quota-full, target: web, for: 15s}
  - {at: 2m20s, break: master-down, expect: {requestsLost: 0}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec: {hard: {pods: "6"}}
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
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - {name: db, image: "redis:8", volumeMounts: [{name: data, mountPath: /data}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
