apiVersion: podlab.dev/v1
kind: Course
title: Keep the bakery open
summary: Run a small web shop, and repair it when it breaks.
notes: Plan a break between the two chapters.

chapters:
- title: Opening day
  about: Go from one Pod to a shop that customers can reach.
  lessons: [bakery-welcome, first-pod, first-manifest, bakery-opens]
- title: Bad days
  about: Repair a Service, and find out what a second master is worth.
  notes: Let the room vote on the two masters before anybody goes on.
  lessons: [bakery-port, bakery-masters]

images:
- name: acme/bakery
  tags: ["1"]
  entrypoint: [/bakery]
  programs:
  - path: /bakery
    log: [{text: the bakery listens on port 8080}]
    listen: [{port: 8080, routes: [{path: "*", body: "Fresh bread\n"}]}]
    signals: {TERM: {exit: 0}}

failures:
- name: closed-by-mistake
  title: Somebody closes the bakery
  say: ${name} is scaled to zero.
  run: ["kubectl scale ${workload} --replicas=0"]
  undo: ["kubectl scale ${workload} --replicas=${replicas}"]

terms:
- name: blast-radius
  title: Blast radius
  terms: [blast radius]
  is: All that stops working when one thing fails.
  lessons: [bakery-masters]
  see: [control-plane]

cards:
- name: bakery-branch
  title: Open a branch
  lessons: [bakery-opens]
  vary: {count: [2, 3]}
  setup: {images: [acme/bakery]}
  say: Run ${count} replicas of `acme/bakery:1` as the Deployment `${app}`.
  goal:
    title: ${count} replicas are available
    expr: get('Deployment', 'default', '${app}').availableReplicas == ${count}
  hint: "`kubectl create deployment` takes `--image` and `--replicas`."
  solution: ["kubectl create deployment ${app} --image=acme/bakery:1 --replicas=${count}"]
  because: A Deployment keeps as many Pods running as you ask for.
