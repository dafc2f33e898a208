# Three masters, two namespaces with a client each, and a DaemonSet that ignores SIGTERM.
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: campus}
spec:
  cluster: {controlPlanes: 3, nodes: 2}
  load:
  - {name: students, target: "http://courses", rate: 4}
  - {name: readers, target: "http://catalog.library", rate: 2}
---
apiVersion: v1
kind: Namespace
metadata: {name: library}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: courses}
spec:
  replicas: 3
  selector: {matchLabels: {app: courses}}
  template:
    metadata: {labels: {app: courses}}
    spec:
      containers:
      - name: courses
        image: nginx:1.27
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 3}
        lifecycle: {preStop: {sleep: {seconds: 3}}}
---
apiVersion: v1
kind: Service
metadata: {name: courses}
spec: {selector: {app: courses}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog, namespace: library}
spec:
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      containers: [{name: catalog, image: "nginx:1.27", ports: [{containerPort: 80}]}]
---
apiVersion: v1
kind: Service
metadata: {name: catalog, namespace: library}
spec: {selector: {app: catalog}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      terminationGracePeriodSeconds: 8
      containers: [{name: agent, image: "busybox:1.36", command: [sleep, "86400"]}]
