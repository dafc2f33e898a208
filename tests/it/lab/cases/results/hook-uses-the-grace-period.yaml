apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: late}
spec:
  manifests:
  - {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {terminationGracePeriodSeconds: 5, containers: [{name: a, image: busybox, command: [sleep, 1d], lifecycle: {preStop: {sleep: {seconds: 5}}}}]}}
  timeline: [{at: 1s, break: sigterm}]
