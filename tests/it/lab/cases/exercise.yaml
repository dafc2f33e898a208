# A timeline that asks and hands over. The word in capitals marks what must not be seen too early.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: exercise}
spec:
  title: The shop is scaled away
  cluster: {nodes: 1}
  timeline:
  - at: 3s
    say: Somebody scales web to zero.
    predict:
      ask: What do its clients get?
      options: [Slow answers, Refused connections]
      answer: Refused connections
      because: SECRET reason.
    run: [kubectl scale deployment/web --replicas=0]
    expect: {requestsLost: ">= 1"}
  - at: 8s
    say: Bring web back.
    goal:
      title: web has 2 ready Pods
      check: {deployment/web: {ready: 2}}
    hints: [SECRET hint.]
    solution: ["kubectl scale deployment/web --replicas=2 # SECRET solution"]
  - {at: 12s, check: {deployment/web: {spec.replicas: 2}}}
  duration: 17s
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
