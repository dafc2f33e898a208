apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: newcomer}
spec:
  timeline:
  - at: 10s
    expect: {recovered: true}
    apply:
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: big}
      spec:
        selector: {matchLabels: {app: big}}
        template:
          metadata: {labels: {app: big}}
          spec: {containers: [{name: big, image: "nginx:1.27", resources: {requests: {cpu: "9"}}}]}
