# An exam with two hosts and a question, as small as one can be.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: hosts}
spec:
  title: Two hosts
  summary: Two tasks and a question.
  debrief: That was all.
  minutes: 1
  assessment: {kind: exam, timeLimit: 20m, passMark: 50}
  cluster: {controlPlaneNodes: false, nodes: []}
  settle: 0s
  steps:
  - say: Create the ConfigMap `settings` with `colour` set to `blue`.
    goal:
      title: Settings
      parts:
      - {expr: "exists('ConfigMap', 'default', 'settings')", unmet: There is no such ConfigMap., points: 1}
      - {expr: "get('ConfigMap', 'default', 'settings').data.colour == 'blue'", unmet: The colour is wrong., points: 1}
    task:
      points: 4
      competency: CKA/workloads-scheduling/configuration
      host: {name: one, files: {note: "This is one.\n"}}
  - say: Delete the ConfigMap `old`.
    goal: {title: Tidy up, expr: "!exists('ConfigMap', 'default', 'old')"}
    task:
      points: 2
      competency: CKA/storage/claims
      host:
        name: two
        manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: old}, data: {left: over}}]
  - say: Choose one answer.
    predict: {ask: Where are objects stored?, options: [In the kubelet, In etcd], answer: 1, because: The API server keeps them in etcd.}
    task: {points: 1, competency: KCNA/fundamentals/core-concepts}
  solutions:
  - name: all
    run:
    - ssh one
    - kubectl create configmap settings --from-literal=colour=blue
    - exit
    - ssh two
    - kubectl delete configmap old
    - exit
    - answer 2
    - finish
