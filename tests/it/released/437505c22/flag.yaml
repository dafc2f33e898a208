# SECRET marks what a seat must not get unasked.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: flag}
spec:
  title: Raise the flag
  teaches: [config]
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  settle: 0s
  steps:
  - say: Welcome.
    predict: {ask: Which kind holds settings?, options: [Node, ConfigMap], answer: 1, because: SECRET reason}
  - say: Make the flag.
    goal:
      title: The flag exists
      expr: exists('ConfigMap', 'default', 'flag')
    hints:
    - SECRET nudge
    - {when: "exists('Secret', 'default', 'flag')", say: SECRET if, otherwise: SECRET else}
    - SECRET answer
  solutions:
  - {name: SECRET, run: [kubectl create configmap flag --from-literal=a=SECRET]}
  wrong:
  - name: wrong-kind
    run: [kubectl create secret generic flag --from-literal=a=SECRET]
    detect: exists('Secret', 'default', 'flag')
    because: SECRET mistake
  debrief: SECRET debrief
