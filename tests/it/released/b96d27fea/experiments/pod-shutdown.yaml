# A deleted Pod gets SIGTERM while requests are still on their way to it. Its program may exit at once, or clean up
# first. If it ignores the signal, SIGKILL follows at the end of the grace period.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: pod-shutdown, labels: {order: "2"}}
spec:
  title: {en: Three ways to get SIGTERM, zh-Hant: 收到 SIGTERM 的三種結果, zh-Hans: 收到 SIGTERM 的三种结果}
  cluster: {nodes: 2}
  timeline:
  # The only Pod of web exits at once, and its successor is not ready yet.
  - {at: 10s, break: sigterm, target: web, expect: {exitCode: 0}}
  # The script of packer has a trap, which finishes its work.
  - {at: 20s, break: sigterm, target: packer, expect: {exitCode: 0}}
  # The program of worker is PID 1, and has no handler for the signal.
  - {at: 30s, break: sigterm, target: worker, expect: {exitCode: 137}}
  duration: 1m
  # The trap of packer needs 3 s, and the usual grace period is 30 s.
  variants:
  - name: 2s of grace for packer
    patches: [{kind: Deployment, metadata: {name: packer}, spec: {template: {spec: {terminationGracePeriodSeconds: 2}}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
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
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      terminationGracePeriodSeconds: 20
      containers:
      - {name: worker, image: "busybox:1.36", command: [sleep, "86400"]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packer}
spec:
  selector: {matchLabels: {app: packer}}
  template:
    metadata: {labels: {app: packer}}
    spec:
      containers:
      - name: packer
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          trap 'echo packing the last order; sleep 3; echo all packed; exit 0' TERM
          sleep 86400 & wait
