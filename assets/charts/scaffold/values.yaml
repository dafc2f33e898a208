# The defaults of CHARTNAME. Templates read them as .Values; -f and --set override them.

# How many Pods to run, unless autoscaling is enabled.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # If it is empty, the appVersion of Chart.yaml is the tag.
  tag: ""

# Secrets for a private registry, as in [{name: my-registry}].
imagePullSecrets: []

# Objects are named RELEASE-CHART. These replace the second half, or all of it.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  create: true
  # Whether Pods get its token.
  automount: true
  annotations: {}
  # If it is empty, an account that is created is named like the other objects.
  name: ""

podAnnotations: {}
podLabels: {}

# For the Pod, as in {fsGroup: 2000}.
podSecurityContext: {}

# For the container, as in {runAsNonRoot: true, runAsUser: 1000}.
securityContext: {}

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # The container is taken to listen on the same port.
  port: 80

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  # As in [{secretName: chart-example-tls, hosts: [chart-example.local]}].
  tls: []

# A route of the Gateway API, in place of an Ingress.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  # Each rule has matches, and may have filters.
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# To set some, remove the braces and the # of the lines below.
resources: {}
  # limits:
  #   cpu: 100m
  #   memory: 128Mi
  # requests:
  #   cpu: 100m
  #   memory: 128Mi

livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

# A HorizontalPodAutoscaler. It needs resources.requests.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# These go into the Pod's spec as they are.
volumes: []
volumeMounts: []
nodeSelector: {}
tolerations: []
affinity: {}
