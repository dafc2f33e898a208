apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: bakery-welcome}
spec:
  title: Welcome to the bakery
  summary: What the day is about, and the machines that you get.
  minutes: 2
  cluster: {nodes: [{name: node, count: 2}]}
  steps:
  - say: |
      The bakery sells its bread on the web. Today you open that shop, and keep it open when things
      break. The cluster is yours alone, so nothing that you try can harm anybody.
    notes: Ask who has been on call, and what woke them up.
  - say: |
      These are your machines. The shop will run on `node-1` and `node-2`.

          kubectl get nodes
