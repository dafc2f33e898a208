apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: bakery-port}
spec:
  title: Nobody gets any bread
  summary: The Pods are healthy, and every request fails.
  minutes: 5
  cluster: {nodes: [{name: node, count: 2}]}
  images: [acme/bakery]
  failures: [closed-by-mistake]
  load:
  - {name: customers, target: "http://bakery.default", rate: 1}
  manifests: [bakery.yaml]
  files: [bakery.yaml]
  steps:
  - say: The morning rush is coming. Scale the Deployment `bakery` to three replicas.
    goal:
      title: Three Pods are available
      expr: get('Deployment', 'default', 'bakery').availableReplicas >= 3
    hints:
    - See how many there are with `kubectl get deployment bakery`.
    - "`kubectl scale` changes that number."
    - Run `kubectl scale deployment bakery --replicas=3`.
    solution: [kubectl scale deployment bakery --replicas=3]
  - setup: [fault wrong-port service/bakery, wait 5s]
    say: A colleague has just changed something, and customers get errors. Repair the shop.
    notes: Most people restart the Pods first. Let them, and then ask which port the log names.
    picture: {puzzle: true}
    goal:
      title: The customers get their bread again
      expr: load('customers').lostSince(3) == 0
    hints:
    - The log of a Pod says on which port it listens.
    - Compare that with the `TargetPort` in `kubectl describe service bakery`.
    - The file still has the right port. Run `kubectl apply -f bakery.yaml`.
    solution: [kubectl apply -f bakery.yaml]
  wrong:
  - name: restart
    run: [kubectl rollout restart deployment bakery]
    detect: replicasets('default', 'app=bakery').size() > 1
    because: The Pods are healthy, so new ones change nothing.
  debrief: A Service sends requests to its `targetPort`, whether or not anything listens there.
