apiVersion: v1
kind: LimitRange
metadata: {name: mem-limits, namespace: default}
spec:
  limits:
  - type: Container
    min: {cpu: 50m, memory: 16Mi}
    max: {cpu: '2', memory: 1Gi}
    defaultRequest: {cpu: 100m, memory: 128Mi}
    default: {cpu: 500m, memory: 256Mi}
    maxLimitRequestRatio: {cpu: '10'}
  - type: PersistentVolumeClaim
    min: {storage: 1Gi}
    max: {storage: 10Gi}
