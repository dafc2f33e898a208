apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: bakery-masters}
spec:
  title: Are two masters better than one?
  summary: One of two masters loses power.
  minutes: 5
  cluster: {controlPlanes: 2, nodes: [{name: node, count: 2}]}
  images: [acme/bakery]
  failures: [closed-by-mistake]
  load:
  - {name: customers, target: "http://bakery.default", rate: 1}
  manifests: [bakery.yaml]
  steps:
  - say: To be safe, the bakery has bought a second master. Each runs a member of etcd.
    predict:
      ask: One of the two loses power. Can you still change the cluster?
      options: ["Yes", "No"]
      answer: "No"
      because: etcd needs a majority of its members, and the majority of two is two.
  - setup: [fault NodeDown master-2, wait 5s]
    say: |
      `master-2` has lost power. Look at the blast radius: customers are still served, but nothing
      can be changed. Then switch the machine on again:

          fault NodeUp master-2
    goal:
      title: etcd has a majority again
      parts:
      - expr: machine('master-2').powered
        unmet: "`master-2` has no power."
      - expr: etcd().quorum
        unmet: The two members have not found each other yet.
    hints:
    - Ask `why etcd`.
    - No command of kubectl can help while etcd has no majority.
    - Run `fault NodeUp master-2`.
    solution: [fault NodeUp master-2]
  wrong:
  - name: other-master
    run: [fault NodeDown master-1]
    detect: "!machine('master-1').powered"
    because: That was the healthy one. etcd needs both.
  debrief: Two masters survive no more failures than one. Three survive the loss of one.
