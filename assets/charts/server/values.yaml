## @param replicaCount How many Pods to run
replicaCount: 1

## @param message What the server answers; if empty, the page of the image
message: ""

## @param image.repository The image to run
## @param image.tag Its tag; if empty, the appVersion of the chart
image:
  repository: <image>
  tag: ""
  pullPolicy: IfNotPresent

## @param fullnameOverride The name of the objects; if empty, RELEASE-CHART
fullnameOverride: ""

## @param commonLabels Labels for every object
commonLabels: {}

## @param resources Requests and limits of the container
resources: {}

## @param nodeSelector Labels of the nodes that may run it
nodeSelector: {}

## @param service.type ClusterIP, NodePort or LoadBalancer
service:
  type: ClusterIP
  port: <servicePort>
  nodePort: ""

## @param extraEnvVars More variables, as in [{name: A, value: b}]
extraEnvVars: []

## @param ingress.enabled Whether to create an Ingress
ingress:
  enabled: false
  ingressClassName: ""
  hostname: <chart>.local
