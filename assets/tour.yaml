# The cluster of the tour on the home screen. src/learning/app/state/tour.rs says what happens to it.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tour}
spec:
  title: Tour
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3, images: ["nginx:1.27"]}
  settle: 8s
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          # By default a Pod stays on a lost node for five minutes.
          tolerations:
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 2}
          containers:
          - name: web
            image: nginx:1.27
            resources: {requests: {cpu: 250m}}
            readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 10}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [{port: 80}]
  load: [{name: visitors, target: "http://web.default", rate: 9, timeout: 500ms}]
  steps:
  - say: A node loses power.
