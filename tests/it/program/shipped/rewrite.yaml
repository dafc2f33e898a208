apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: rewrite, labels: {track: services, level: "1"}}
spec:
  title: {en: Rewrite}
  summary: {en: An Ingress with a regular expression.}
  minutes: 1
  cluster: {controlPlanes: 1, controlPlaneNodes: false, nodes: [{name: node, count: 1}], addons: [ingress-nginx]}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {name: web, labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 80}]}
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: web
      annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$2}
    spec:
      ingressClassName: nginx
      rules:
      - http: {paths: [{path: "/api(/|$)(.*)", pathType: ImplementationSpecific, backend: {service: {name: web, port: {number: 80}}}}]}
  steps:
  - say: {en: The Ingress cuts off the first part of the path.}
  solutions: []
