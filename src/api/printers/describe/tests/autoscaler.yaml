apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: default, creationTimestamp: '2026-11-23T04:27:46Z'}
spec:
  minReplicas: 2
  maxReplicas: 10
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  metrics:
  - type: Resource
    resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}
status:
  currentReplicas: 3
  desiredReplicas: 3
  currentMetrics:
  - type: Resource
    resource: {name: cpu, current: {averageUtilization: 12, averageValue: 30m}}
  conditions:
  - {type: AbleToScale, status: 'True', reason: ReadyForNewScale, message: recommended size matches current size}
  - {type: ScalingActive, status: 'True', reason: ValidMetricFound, message: the HPA was able to successfully calculate a replica count from cpu resource utilization (percentage of request)}
  - {type: ScalingLimited, status: 'False', reason: DesiredWithinRange, message: the desired count is within the acceptable range}
