## @param auth.password The password of <user>; if empty, a random one that upgrades keep
auth:
  password: ""

## @param persistence.enabled Whether the data is on a PersistentVolumeClaim, and outlives the Pod
persistence:
  enabled: true
  size: 1Gi
  storageClass: ""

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
