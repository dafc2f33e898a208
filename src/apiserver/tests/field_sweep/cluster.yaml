{apiVersion: v1, kind: ConfigMap}
---
{apiVersion: v1, kind: Secret}
---
{apiVersion: v1, kind: ServiceAccount}
---
{apiVersion: v1, kind: Namespace}
---
{apiVersion: v1, kind: Node}
---
{apiVersion: v1, kind: Event, involvedObject: {kind: Pod, namespace: default, name: a}}
---
{apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container}]}}
---
{apiVersion: v1, kind: ResourceQuota}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 3}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 1}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, handler: a}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: a}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
roleRef: {kind: ClusterRole, name: a}
subjects: [{kind: ServiceAccount, name: a, namespace: a}]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
spec:
  priorityLevelConfiguration: {name: a}
  rules:
  - subjects: [{kind: User, user: {name: a}}]
    resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: [a]}]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}
