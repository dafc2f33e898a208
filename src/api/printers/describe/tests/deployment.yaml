apiVersion: apps/v1
kind: Deployment
metadata:
  {name: web, namespace: default, uid: d1, creationTimestamp: "2026-11-23T04:27:46Z", labels: {app: web}, annotations: {deployment.kubernetes.io/revision: "2"}}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80, protocol: TCP}]}]}
status:
  updatedReplicas: 3
  replicas: 3
  availableReplicas: 3
  conditions:
  - {type: Available, status: "True", reason: MinimumReplicasAvailable}
  - {type: Progressing, status: "True", reason: NewReplicaSetAvailable}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-6c5d8b7f4, namespace: default, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d1, controller: true}]}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, pod-template-hash: 6c5d8b7f4}}
    spec: {containers: [{name: web, image: "nginx:1.26", ports: [{containerPort: 80, protocol: TCP}]}]}
status: {replicas: 0}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-7d4b9c6f8, namespace: default, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d1, controller: true}]}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, pod-template-hash: 7d4b9c6f8}}
    spec: {containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80, protocol: TCP}]}]}
status: {replicas: 3}
---
apiVersion: v1
kind: Event
metadata: {name: web.1, namespace: default}
involvedObject: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: default, uid: d1}
type: Normal
reason: ScalingReplicaSet
message: Scaled up replica set web-7d4b9c6f8 from 0 to 1
source: {component: deployment-controller}
firstTimestamp: "2026-11-23T04:37:46Z"
lastTimestamp: "2026-11-23T04:37:46Z"
count: 1
