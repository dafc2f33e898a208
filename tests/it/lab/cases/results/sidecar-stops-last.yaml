apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: sidecar}
spec:
  timeline:
  - {at: 10s, run: [kubectl delete pod worker]}
---
apiVersion: v1
kind: Pod
metadata: {name: worker}
spec:
  initContainers:
  - name: side
    image: busybox:1.36
    restartPolicy: Always
    command: [sh, -c, 'trap "echo bye; exit 0" TERM; sleep 9999 & wait']
  containers:
  - name: main
    image: busybox:1.36
    command: [sh, -c, 'trap "sleep 8; echo done; exit 0" TERM; sleep 9999 & wait']
