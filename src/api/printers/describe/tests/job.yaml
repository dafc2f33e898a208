apiVersion: batch/v1
kind: Job
metadata: {name: pi, namespace: default, uid: abc}
spec:
  parallelism: 1
  completions: 1
  completionMode: NonIndexed
  suspend: false
  backoffLimit: 6
  selector: {matchLabels: {batch.kubernetes.io/controller-uid: abc}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'nginx:1.27', ports: [{containerPort: 80, protocol: TCP}]}]}
status: {startTime: '2026-11-23T04:27:46Z', completionTime: '2026-11-23T04:28:16Z', succeeded: 1, ready: 0}
