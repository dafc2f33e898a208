# Valid objects in which `podlab fuzz` makes numbers extreme. Each has the parents of as many numeric fields as can stand together.
apiVersion: v1
kind: Pod
metadata: {name: fuzz-probes, labels: {app: fuzz}}
spec:
  securityContext: {supplementalGroups: [1]}
  tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
  containers:
  - name: web
    image: nginx:1.27
    ports: [{containerPort: 80}]
    securityContext: {}
    startupProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
    readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}
    livenessProbe: {grpc: {port: 81}, periodSeconds: 1, failureThreshold: 2}
    lifecycle: {postStart: {httpGet: {port: 80}}, preStop: {sleep: {seconds: 1}}}
---
apiVersion: v1
kind: Pod
metadata: {name: fuzz-resources, labels: {app: fuzz}}
spec:
  initContainers:
  - {name: sidecar, image: nginx:1.27, restartPolicy: Always, resources: {requests: {cpu: 10m}, limits: {memory: 64Mi}}}
  containers:
  - name: large
    image: busybox:1.36
    command: [sh, -c, "df -h; free; cat /sys/fs/cgroup/* /info/*; ls -l /info /token; dd if=/dev/zero of=/disk/a bs=1M count=2; sleep 1000"]
    resources: {requests: {cpu: 10m, memory: 16Mi, ephemeral-storage: 8Mi}, limits: {cpu: "1", memory: 64Mi, ephemeral-storage: 1Gi}}
    env: [{name: LIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: "1"}}}]
    volumeMounts: [{name: disk, mountPath: /disk}, {name: memory, mountPath: /memory}, {name: info, mountPath: /info}, {name: token, mountPath: /token}]
  - {name: small, image: busybox:1.36, command: [sleep, "1000"], resources: {requests: {cpu: 10m, memory: 1Mi}, limits: {cpu: 100m, memory: 8Mi}}}
  volumes:
  - {name: disk, emptyDir: {sizeLimit: 1Gi}}
  - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
  - {name: info, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: large, resource: limits.cpu, divisor: 1m}}]}}
  - name: token
    projected: {sources: [{serviceAccountToken: {path: token}}, {configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: fuzz-volumes}
spec:
  resources: {requests: {cpu: 10m}, limits: {memory: 64Mi}}
  securityContext: {fsGroup: 1}
  restartPolicy: Never
  containers:
  - name: reader
    image: busybox:1.36
    command: [sh, -c, "df -h; df -i; ls -l /claim /own /settings; id; exit 3"]
    restartPolicy: Never
    restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [3]}}]
    volumeMounts: [{name: own, mountPath: /own}, {name: settings, mountPath: /settings}, {name: secret, mountPath: /secret}]
  volumes:
  - {name: own, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}
  - {name: settings, configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}}
  - {name: secret, secret: {secretName: absent, optional: true}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: fuzz}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}
  selector: {matchLabels: {app: fuzz, kind: deployment}}
  template:
    metadata: {labels: {app: fuzz, kind: deployment}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: fuzz}}}}
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: fuzz}}}
      - {maxSkew: 1, topologyKey: kubernetes.io/os, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: fuzz}}}
      containers: [{name: web, image: nginx:1.27, resources: {requests: {cpu: 10m, memory: 16Mi}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: fuzz}
spec:
  replicas: 2
  serviceName: fuzz
  ordinals: {start: 0}
  updateStrategy: {rollingUpdate: {partition: 0}}
  selector: {matchLabels: {app: fuzz, kind: stateful}}
  template:
    metadata: {labels: {app: fuzz, kind: stateful}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: db, image: busybox:1.36, command: [sh, -c, "df -h; sleep 1000"], volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: fuzz-parallel}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  ordinals: {start: 0}
  updateStrategy: {rollingUpdate: {partition: 0}}
  selector: {matchLabels: {kind: parallel}}
  template: {metadata: {labels: {kind: parallel}}, spec: {containers: [{name: web, image: nginx:1.27}]}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: fuzz}
spec:
  updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector: {matchLabels: {kind: daemon}}
  template: {metadata: {labels: {kind: daemon}}, spec: {containers: [{name: web, image: nginx:1.27}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: fuzz}
spec:
  selector: {matchLabels: {kind: set}}
  template: {metadata: {labels: {kind: set}}, spec: {containers: [{name: web, image: nginx:1.27}]}}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: fuzz}
spec: {template: {metadata: {labels: {kind: controller}}, spec: {containers: [{name: web, image: nginx:1.27}]}}}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: fuzz}
template: {spec: {containers: [{name: web, image: nginx:1.27}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: fuzz}
spec:
  completions: 2
  template: {spec: {restartPolicy: OnFailure, containers: [{name: work, image: busybox:1.36, command: ["true"]}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: fuzz-indexed}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 2
  backoffLimitPerIndex: 1
  successPolicy: {rules: [{succeededCount: 2}]}
  podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In, values: [2]}}]}
  template: {spec: {restartPolicy: Never, containers: [{name: work, image: busybox:1.36, command: [sh, -c, "exit $JOB_COMPLETION_INDEX"]}]}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: fuzz}
spec:
  schedule: "* * * * *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: work, image: busybox:1.36, command: ["true"]}]}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: fuzz}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: fuzz}
  maxReplicas: 4
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
  - {type: ContainerResource, containerResource: {name: memory, container: web, target: {type: AverageValue, averageValue: 1Mi}}}
  - {type: External, external: {metric: {name: queue}, target: {type: Value, value: "1"}}}
  behavior:
    scaleUp: {policies: [{type: Percent, value: 100, periodSeconds: 15}, {type: Pods, value: 4, periodSeconds: 15}]}
    scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Percent, value: 100, periodSeconds: 15}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: fuzz}
spec: {minAvailable: 1, selector: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: fuzz-unavailable}
spec: {maxUnavailable: 1, selector: {}}
---
apiVersion: v1
kind: Service
metadata: {name: fuzz}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 10}}
  selector: {app: fuzz}
  ports: [{port: 80}]
---
apiVersion: v1
kind: Endpoints
metadata: {name: fuzz-outside}
subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: fuzz, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
endpoints: [{addresses: [192.0.2.1]}]
ports: [{name: "", port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: fuzz}
spec:
  defaultBackend: {service: {name: fuzz, port: {number: 80}}}
  rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: fuzz, port: {number: 80}}}}]}}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: fuzz}
spec: {podSelector: {}, ingress: [{ports: [{port: 80, endPort: 90}]}], egress: [{ports: [{port: 53}]}]}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: fuzz}
spec: {cidrs: [10.200.0.0/24]}
---
apiVersion: v1
kind: Node
metadata: {name: fuzz}
status: {capacity: {cpu: "1", memory: 1Gi, pods: "10"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: fuzz}
spec: {holderIdentity: fuzz}
---
apiVersion: v1
kind: Event
metadata: {name: fuzz}
involvedObject: {kind: Pod, namespace: default, name: fuzz-probes}
series: {count: 2, lastObservedTime: "2026-01-05T08:00:00.000000Z"}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: fuzz}
spec: {hard: {pods: "100", requests.storage: 100Gi, requests.ephemeral-storage: 100Gi}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: fuzz}
spec:
  limits:
  - {type: Container, max: {memory: 1Gi}, min: {memory: 1Mi}, default: {cpu: "1", memory: 256Mi}, defaultRequest: {cpu: 10m, memory: 16Mi}, maxLimitRequestRatio: {memory: "100"}}
  - {type: Pod, max: {memory: 4Gi}}
  - {type: PersistentVolumeClaim, max: {storage: 100Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fuzz}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /fuzz}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: fuzz}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: fuzz.example.com}
spec: {tokenRequests: [{audience: fuzz}]}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: fuzz}
spec: {drivers: [{name: fuzz.example.com, nodeID: fuzz, allocatable: {count: 1}}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: fuzz}
storageClassName: standard
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: fuzz}
spec: {attacher: fuzz.example.com, nodeName: node-1, source: {persistentVolumeName: fuzz}}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: fuzz}
value: 1
globalDefault: true
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: fuzz}
handler: runc
overhead: {podFixed: {cpu: 1m, memory: 1Mi}}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: fuzz, labels: {app: fuzz, kind: stateful}}
revision: 1
data: {spec: {}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: fuzz}
spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 8, handSize: 2, queueLengthLimit: 5}}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: fuzz}
spec:
  matchingPrecedence: 2
  priorityLevelConfiguration: {name: fuzz}
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects: [{kind: Group, group: {name: "system:authenticated"}}]
    resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: fuzz}
webhooks:
- name: fuzz.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig: {service: {namespace: default, name: fuzz}}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: fuzz}
webhooks:
- name: fuzz.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: default, name: fuzz}}
  rules: [{operations: ["*"], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: fuzz}
spec:
  matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]}
  validations: [{expression: object.spec.replicas * 2 < 100}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.fuzz.example.com}
spec: {group: fuzz.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, insecureSkipTLSVerify: true, service: {namespace: default, name: fuzz}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}, additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .size}]}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: fuzz}
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIS01IRUNBUUF3RHpFTk1Bc0dBMVVFQXd3RVpuVjZlakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSApBMElBQk1jd21iM3NDMndFb0lpYW1TbkR1QWVwUzZCa0pTQ3RXTkdMOUJRbnd1OHJ6K2NHOW9OQUQrMENMK2NSClVwdDRuNHJGVFBCcGtXYmRnSUprSlJyeEtKK2dBREFLQmdncWhrak9QUVFEQWdOSkFEQkdBaUVBdXJDRlZlYzAKWXFxcDNxQzVLeXlzbzd3eHNiNDNseUJTNXA4ZGM1WHMwWk1DSVFDam9HblRhZExEaGhNZ0dFQzI1eTd2MDErdgpYSVRTQ0pCYm0wN08zb3JuMWc9PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: fuzz}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: fuzz}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: fuzz}
spec: {driver: fuzz.example.com, allNodes: true, pool: {name: fuzz, generation: 1, resourceSliceCount: 1}, devices: [{name: gpu, capacity: {memory: {value: 1Gi}}}]}
