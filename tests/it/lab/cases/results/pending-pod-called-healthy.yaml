apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: health}
spec:
  timeline:
  - {at: 10s, run: [kubectl wait --for=condition=Ready pod/fat --timeout=5s], expect: {checkFailed: false}}
  - {at: 30s, run: [kubectl get pods], expect: {recovered: true}}
---
apiVersion: v1
kind: Pod
metadata: {name: fat}
spec:
  containers:
  - {name: app, image: "nginx:1.27", resources: {requests: {cpu: "6"}}}
