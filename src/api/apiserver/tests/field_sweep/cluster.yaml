---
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
---
apiVersion: v1
kind: Secret
metadata: {name: stored}
immutable: true
sweep:
  under: []
  create:
  - {/metadata/name: a, /type: kubernetes.io/tls}
  - {/metadata/name: a, /type: kubernetes.io/basic-auth}
  - {/metadata/name: a, /type: kubernetes.io/basic-auth, /stringData: {password: ""}}
  - {/metadata/name: a, /type: kubernetes.io/ssh-auth, /stringData: {ssh-privatekey: ""}}
  - {/metadata/name: a, /type: kubernetes.io/dockercfg}
  - {/metadata/name: a, /type: kubernetes.io/dockerconfigjson, /stringData: {.dockerconfigjson: x}}
  - {/metadata/name: a, /type: kubernetes.io/service-account-token}
  update: [{/type: a}, {/immutable: false}, {/stringData: {a: b}}, {/metadata/finalizers: [a]}]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
sweep: {under: [], create: [{/metadata/finalizers: [cleanup.example.com]}]}
---
apiVersion: v1
kind: Node
metadata: {name: stored}
spec: {podCIDRs: [10.1.0.0/24], providerID: a}
sweep:
  under: []
  create:
  - {/spec/podCIDRs: [10.1.0.1/24]}
  - {/spec/podCIDRs: [10.1.0.0/24, 10.2.0.0/24]}
  - {/spec/podCIDRs: [10.1.0.0/24, "fd00::/64"]}
  update: [{/spec/podCIDRs: [10.1.0.0/24, "fd00::/64"]}, {/spec/providerID: b}, {/spec/externalID: b}]
---
apiVersion: v1
kind: Event
involvedObject: {kind: Pod, namespace: default, name: a}
eventTime: "2026-01-01T00:00:00.000000Z"
reportingComponent: a
reportingInstance: a
action: a
reason: a
sweep: {under: [/re, /action]}
---
apiVersion: v1
kind: LimitRange
spec: {limits: [{type: Pod}]}
sweep:
  under: [/spec/limits/0/default]
  create:
  - {/spec/limits/0/max: {storage: 1, example.com/a: 1, gpu: 1}}
  - {/spec/limits/0/type: PersistentVolumeClaim, /spec/limits/0/max: {storage: 1, size: 1}}
  - {/spec/limits/0/type: Node}
  - {/spec/limits: [{type: Container, default: {example.com/a: 2}, defaultRequest: {example.com/a: 1}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: stored}
spec: {scopes: [Terminating, BestEffort]}
sweep:
  under: []
  create:
  - {/spec/hard: {storage: 1, gpu: 1, count/pods: 500m, requests.example.com/a: 500m}}
  - {/spec/hard: {services: 1}, /spec/scopes: [a]}
  - /spec/scopeSelector/matchExpressions: [{scopeName: BestEffort, operator: Exists}, {scopeName: NotBestEffort, operator: Exists}]
  update: [{/spec/scopes: [BestEffort, Terminating]}, {/spec/scopes: [BestEffort]}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 3}
sweep:
  under: []
  create:
  - {/spec/scaleTargetRef/apiVersion: a/b/c}
  - {/spec/scaleTargetRef/apiVersion: /v1}
  - {/spec/scaleTargetRef: {kind: ReplicationController, name: a}}
  - {/spec/metrics: [{type: Pods, pods: {metric: {name: a/b}, target: {type: Value, value: 1}}}]}
  - {/spec/metrics: [{type: External, external: {metric: {name: a}, target: {type: Value, value: 1, averageValue: 1}}}]}
  - /spec/metrics: [{type: Object, object: {describedObject: {apiVersion: a/b/c, kind: A, name: a}, metric: {name: a}, target: {type: Value}}}]
  - /spec/metrics: [{type: Resource, resource: {name: gpu, target: {type: Value, averageValue: 1, averageUtilization: 1}}}]
  - /spec/metrics: [{type: ContainerResource, containerResource: {name: gpu, container: a, target: {type: Value, averageValue: 1}}}]
  - {/spec/metrics: [{type: Pods, resource: {name: cpu, target: {type: Value, averageValue: 1}}, pods: {}}]}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
spec:
  signerName: example.com/a
  usages: [client auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIR01HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCTHoyRjVicFNYdXU5RTE4dFNpdGNMTXBaa3ZodzViZDRoMUp4S3QxaDhnYzlvdWhkbHpjL255bXRJVkJnTG9KClBUUjBRYTgwK1V2WE1HSDdwZk9tM1FHZ0FEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQUlyM2dUY2FxRE02Vy8KeEJtZU9JSTJ6aXJCKzM5bWxNY2ZzTS81cjNCendnSWhBSjY2OHZKUkg4QW9xTkgveHlFK1d0bStWTE9IalVLNQoyNEZFZUFPRm51YWQKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
sweep:
  under: [/metadata/name, /spec/signerName, /spec/usages, /spec/expirationSeconds]
  create:
  - {/spec/usages: []}
  - {/spec/signerName: kubernetes.io/legacy-unknown}
  - {/spec/signerName: a/b}
  - {/spec/signerName: a.b/c/d}
  - {/spec/signerName: A.b/c.D}
