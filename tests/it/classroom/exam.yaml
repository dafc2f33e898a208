# An exam without a debrief. SECRET marks what waits for the teacher.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: quiz}
spec:
  title: The quiz
  assessment: {kind: exam, timeLimit: 20m, passMark: 50}
  cluster: {controlPlaneNodes: false, nodes: []}
  settle: 0s
  steps:
  - say: Choose one answer.
    predict: {ask: Where are objects stored?, options: [In the kubelet, In etcd], answer: 1, because: SECRET etcd}
  - say: Choose one answer.
    predict: {ask: Who binds Pods?, options: [The scheduler, The proxy], answer: 0, because: SECRET scheduler}
