apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web-pdb, namespace: web}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
