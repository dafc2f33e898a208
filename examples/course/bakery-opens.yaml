apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: bakery-opens}
spec:
  title: Open the bakery
  summary: Run two copies of the shop behind one name.
  minutes: 5
  cluster: {nodes: [{name: node, count: 2}]}
  images: [acme/bakery]
  failures: [closed-by-mistake]
  load:
  - {name: customers, target: "http://bakery.default", rate: 1}
  steps:
  - say: |
      A **Deployment** keeps copies of a Pod running. Start two copies of the shop:

          kubectl create deployment bakery --image=acme/bakery:1 --replicas=2
    goal:
      title: Two Pods of the bakery are ready
      expr: pods('default', 'app=bakery').filter(p, p.ready).size() >= 2
    hints:
    - See what runs with `kubectl get pods`.
    - The Deployment has to be called `bakery`, and needs two replicas.
    - Run `kubectl create deployment bakery --image=acme/bakery:1 --replicas=2`.
    solution: [kubectl create deployment bakery --image=acme/bakery:1 --replicas=2]
  - say: |
      Customers ask for `http://bakery`. A **Service** gives the Pods that name.
      Make one that leads from port 80 to the shop's port 8080.
    goal:
      title: The customers get their bread
      expr: load('customers').lostSince(3) == 0
    hints:
    - Read `kubectl expose --help`.
    - "`--port` is the port of the Service, and `--target-port` that of the Pods."
    - Run `kubectl expose deployment bakery --port=80 --target-port=8080`.
    solution: [kubectl expose deployment bakery --port=80 --target-port=8080]
  wrong:
  - name: bare-pod
    run: [kubectl run bakery --image=acme/bakery:1]
    detect: exists('Pod', 'default', 'bakery')
    because: Nothing replaces this Pod when it is gone.
  debrief: The Deployment keeps the Pods running, and the Service finds them by their label.
