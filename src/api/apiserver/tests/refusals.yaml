# What a real API server says of objects that it refuses, fault by fault and in its order; ` |` continues a line.
# Recorded from v1.34; what v1.36 says otherwise is written as v1.36 says it. Maps are walked in the order of their keys.
---
#! spec.scaleTargetRef.apiVersion: Invalid value: "": apiVersion must specify API group
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: no-group}
spec: {maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}
---
#! spec.minReplicas: Invalid value: 0: must be greater than or equal to 1
#! spec.metrics[0].pods.metric.name: Required value: must specify a metric name
#! spec.metrics[0].pods.target.averageValue: Required value: must specify a positive target averageValue
#! spec.metrics[1].external: Required value: must populate information for the given metric source
#! spec.metrics[2].pods: Forbidden: must populate the given metric source only
#! spec.behavior.scaleUp.selectPolicy: Unsupported value: "Huge": supported values: "Disabled", "Max", "Min"
#! spec.behavior.scaleUp.policies[0].type: Unsupported value: "Cows": supported values: "Percent", "Pods"
#! spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 99999: must be less than or equal to 1800
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: many-faults}
spec:
  minReplicas: 0
  maxReplicas: 2
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  metrics:
  - {type: Pods, pods: {metric: {name: ""}, target: {type: AverageValue}}}
  - {type: External}
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 0}}, pods: {metric: {name: x}, target: {type: AverageValue, averageValue: 1}}}
  behavior: {scaleUp: {selectPolicy: Huge, policies: [{type: Cows, value: 1, periodSeconds: 99999}]}}
---
#! spec.podFailurePolicy.rules[0].onExitCodes.operator: Unsupported value: "Is": supported values: "In", "NotIn"
#! spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: "z": must be one of the container or initContainer names in the pod template
#! spec.podFailurePolicy.rules[0].onExitCodes.values[2]: Duplicate value: 2
#! spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [3,2,2]: must be ordered
#! spec.podFailurePolicy.rules[1].onPodConditions[0].type: Invalid value: "": name part must be non-empty
#! spec.podFailurePolicy.rules[1].onPodConditions[0].type: Invalid value: "": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! spec.podFailurePolicy.rules[1].onPodConditions[0].status: Unsupported value: "Maybe": supported values: "False", "True", "Unknown"
#! spec.podFailurePolicy.rules[2].action: Required value: valid values: ["Count" "FailIndex" "FailJob" "Ignore"]
#! spec.podFailurePolicy.rules[2]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required
#! spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when podFailurePolicy is specified
apiVersion: batch/v1
kind: Job
metadata: {name: failure-policy}
spec:
  completionMode: Indexed
  completions: 2
  maxFailedIndexes: 1
  backoffLimitPerIndex: 1
  podFailurePolicy:
    rules:
    - {action: FailIndex, onExitCodes: {operator: Is, containerName: z, values: [3, 2, 2]}}
    - {action: Count, onPodConditions: [{type: "", status: Maybe}]}
    - {action: ""}
  template: {spec: {restartPolicy: OnFailure, containers: [{name: c, image: busybox}]}}
---
#! spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified
#! spec.managedBy: Invalid value: "x": must be a domain-prefixed path (such as "acme.io/foo")
#! spec.maxFailedIndexes: Invalid value: 1: requires indexed completion mode
#! spec.podFailurePolicy.rules[0].action: Invalid value: "FailIndex": requires the backoffLimitPerIndex to be set
#! spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: null: at least one value is required
#! spec.successPolicy: Invalid value: {"Rules":[{"SucceededIndexes":null,"SucceededCount":null}]}: requires indexed completion mode
#! spec.podReplacementPolicy: Unsupported value: "TerminatingOrFailed": supported values: "Failed"
apiVersion: batch/v1
kind: Job
metadata: {name: not-indexed}
spec:
  maxFailedIndexes: 1
  successPolicy: {rules: [{}]}
  managedBy: x
  podReplacementPolicy: TerminatingOrFailed
  podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In}}]}
  template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}
---
#! spec.volumes[1].name: Duplicate value: "a"
#! spec.volumes[3].hostPath: Forbidden: may not specify more than 1 volume type
#! spec.volumes[4].name: Invalid value: "Bad_Name": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! spec.volumes[5].secret.secretName: Required value
#! spec.volumes[6].configMap.defaultMode: Invalid value: 7777: must be a number between 0 and 0777 (octal), both inclusive
#! spec.volumes[6].configMap.items[0].key: Required value
#! spec.volumes[6].configMap.items[0].path: Invalid value: "../x": must not contain '..'
#! spec.containers[0].ports[1].protocol: Unsupported value: "X": supported values: "SCTP", "TCP", "UDP"
#! spec.containers[0].env[0].name: Invalid value: "1 bad=": a valid environment variable name must consist only of printable ASCII characters other than '='
#! spec.containers[0].env[1].name: Required value
#! spec.containers[0].env[2].valueFrom.fieldRef.fieldPath: Invalid value: "spec.nope": error converting fieldPath: field label not supported: spec.nope
#! spec.containers[0].env[2].valueFrom: Invalid value: "": may not be specified when `value` is not empty
#! spec.containers[0].env[3].valueFrom.fieldRef.fieldPath: Unsupported value: "metadata.labels": supported values: "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs"
#! spec.containers[0].env[4].valueFrom.configMapKeyRef.name: Invalid value: "": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.containers[0].env[4].valueFrom.configMapKeyRef.key: Required value
#! spec.containers[0].envFrom: Invalid value: "": must specify one of: `configMapRef` or `secretRef`
#! spec.containers[0].volumeMounts.subPath: Invalid value: "../x": must not contain '..'
#! spec.containers[0].volumeMounts[1].name: Not found: "c"
#! spec.containers[0].volumeMounts[1].mountPath: Required value
#! spec.containers[0].resources.requests[a/b]: Invalid value: "1500m": must be an integer
#! spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources
#! spec.containers[0].resources.requests[nope]: Invalid value: "nope": must be a standard resource type or fully qualified
#! spec.containers[0].resources.requests[nope]: Invalid value: "nope": must be a standard resource for containers
#! spec.containers[0].resources: Forbidden: HugePages require cpu or memory
#! spec.securityContext.fsGroup: Invalid value: 5000000000: must be between 0 and 2147483647, inclusive
#! spec.securityContext.runAsUser: Invalid value: -1: must be between 0 and 2147483647, inclusive
#! spec.hostAliases[0].ip: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
#! spec.hostAliases[0].hostnames[0]: Invalid value: "A_B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
apiVersion: v1
kind: Pod
metadata: {name: volumes}
spec:
  securityContext: {runAsUser: -1, fsGroup: 5000000000}
  hostAliases: [{ip: x, hostnames: [A_B]}]
  volumes:
  - {name: a, emptyDir: {}}
  - {name: a, emptyDir: {}}
  - {name: b}
  - {name: c, emptyDir: {}, hostPath: {path: /x}}
  - {name: Bad_Name, emptyDir: {}}
  - {name: s, secret: {}}
  - {name: q, configMap: {name: m, items: [{key: "", path: ../x}], defaultMode: 7777}}
  containers:
  - name: c
    image: nginx
    env:
    - {name: "1 bad=", value: "x"}
    - {name: "", value: "z"}
    - {name: r, value: "1", valueFrom: {fieldRef: {fieldPath: spec.nope}}}
    - {name: t, valueFrom: {fieldRef: {fieldPath: metadata.labels}}}
    - {name: u, valueFrom: {configMapKeyRef: {name: "", key: ""}}}
    envFrom: [{}]
    volumeMounts: [{name: a, mountPath: /a, subPath: ../x}, {name: c, mountPath: ""}]
    ports: [{containerPort: 80, hostPort: 80}, {containerPort: 81, hostPort: 80, protocol: X}]
    resources: {requests: {nope: 1, "a/b": "1.5", hugepages-2Mi: 2Mi}}
---
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[1].values: Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[3].operator: Invalid value: "Huh": not a valid selector operator
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[3].key: Invalid value: "": name part must be non-empty
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[3].key: Invalid value: "": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].operator: Invalid value: "Exists": not a valid selector operator
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].key: Invalid value: "metadata.namespace": not a valid field selector key
#! spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Required value: can not be empty
#! spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: "": name part must be non-empty
#! spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: "": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 0: must be in the range 1-100
#! spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero
#! spec.topologySpreadConstraints[0].topologyKey: Required value: can not be empty
#! spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "Never": supported values: "DoNotSchedule", "ScheduleAnyway"
#! spec.topologySpreadConstraints[1].{topologyKey, whenUnsatisfiable}: Duplicate value: "{z, ScheduleAnyway}"
#! spec.topologySpreadConstraints[1].minDomains: Invalid value: 0: must be greater than zero
#! spec.topologySpreadConstraints[1].minDomains: Invalid value: 0: can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway
#! spec.topologySpreadConstraints[2].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set
#! spec.tolerations[0].operator: Invalid value: "x": value must be empty when `operator` is 'Exists'
#! spec.tolerations[1].operator: Invalid value: "Equal": operator must be Exists when `key` is empty, which means "match all values and all keys"
#! spec.tolerations[2].effect: Invalid value: "": effect must be 'NoExecute' when `tolerationSeconds` is set
#! spec.tolerations[3].operator: Unsupported value: "Lt": supported values: "Equal", "Exists", "Lt", "Gt"
#! spec.tolerations[3].effect: Unsupported value: "Nope": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"
apiVersion: v1
kind: Pod
metadata: {name: placement}
spec:
  tolerations:
  - {key: a, operator: Exists, value: "x"}
  - {operator: Equal, value: "z"}
  - {key: b, tolerationSeconds: 5}
  - {key: c, operator: Lt, effect: Nope}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: a, operator: In}, {key: b, operator: Exists, values: [x]}, {key: c, operator: Gt, values: [x]}, {key: "", operator: Huh}]
          matchFields: [{key: metadata.namespace, operator: Exists}]
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {a: b}}}]
      preferredDuringSchedulingIgnoredDuringExecution: [{weight: 0, podAffinityTerm: {topologyKey: x}}]
  topologySpreadConstraints:
  - {maxSkew: 0, topologyKey: "", whenUnsatisfiable: Never}
  - {maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, minDomains: 0}
  - {maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, matchLabelKeys: [a]}
  containers: [{name: c, image: nginx}]
---
#! spec.containers[0].lifecycle.postStart.sleep: Invalid value: 99: must be non-negative and less than terminationGracePeriodSeconds (30)
#! spec.containers[0].lifecycle.preStop.sleep: Forbidden: may not specify more than 1 handler type
#! spec.containers[0].livenessProbe.exec.command: Required value
#! spec.containers[0].livenessProbe.initialDelaySeconds: Invalid value: -1: must be greater than or equal to 0
#! spec.containers[0].livenessProbe.terminationGracePeriodSeconds: Invalid value: 0: must be greater than 0
#! spec.containers[0].readinessProbe.httpGet.port: Invalid value: "": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)
#! spec.containers[0].readinessProbe.httpGet.port: Invalid value: "": must contain at least one letter (a-z)
#! spec.containers[0].readinessProbe.httpGet.scheme: Unsupported value: "FTP": supported values: "HTTP", "HTTPS"
#! spec.containers[0].readinessProbe.httpGet.httpHeaders: Invalid value: "a b": a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')
#! spec.containers[0].readinessProbe.terminationGracePeriodSeconds: Invalid value: 3: must not be set for readinessProbes
#! spec.containers[0].startupProbe: Required value: must specify a handler type
apiVersion: v1
kind: Pod
metadata: {name: probes}
spec:
  containers:
  - name: c
    image: nginx
    lifecycle: {preStop: {sleep: {seconds: 99}, exec: {command: [a]}}, postStart: {sleep: {seconds: 99}}}
    livenessProbe: {exec: {}, initialDelaySeconds: -1, terminationGracePeriodSeconds: 0}
    readinessProbe: {httpGet: {port: "", httpHeaders: [{name: "a b", value: ""}], scheme: FTP}, terminationGracePeriodSeconds: 3}
    startupProbe: {}
---
#! spec.containers[0].volumeMounts[0].name: Not found: "none"
#! spec.containers[0].volumeMounts[1].name: Not found: "none"
#! spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/a": must be unique
#! spec.containers[0].imagePullPolicy: Unsupported value: "Maybe": supported values: "Always", "IfNotPresent", "Never"
#! spec.containers[0].resources.requests: Invalid value: "1": must be equal to a/b limit of 2
#! spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1
#! spec.containers[0].resources.requests: Invalid value: "1Gi": must be less than or equal to memory limit of 512Mi
#! spec.restartPolicy: Unsupported value: "Sometimes": supported values: "Always", "OnFailure", "Never"
#! spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None
apiVersion: v1
kind: Pod
metadata: {name: resources}
spec:
  restartPolicy: Sometimes
  dnsPolicy: None
  containers:
  - name: b
    image: nginx
    imagePullPolicy: Maybe
    resources: {requests: {cpu: 2, memory: 1Gi, a/b: 1}, limits: {cpu: 1, memory: 512Mi, a/b: 2}}
    volumeMounts: [{name: none, mountPath: /a}, {name: none, mountPath: /a}]
---
#! spec.initContainers[0].name: Duplicate value: "i"
#! spec.initContainers[0].lifecycle: Forbidden: may not be set for init containers without restartPolicy=Always
#! spec.initContainers[0].livenessProbe: Forbidden: may not be set for init containers without restartPolicy=Always
#! spec.containers[0].ports[0].hostPort: Invalid value: 81: must match `containerPort` when `hostNetwork` is true
#! spec.containers[1].image: Invalid value: " nginx ": must not have leading or trailing whitespace
apiVersion: v1
kind: Pod
metadata: {name: init}
spec:
  hostNetwork: true
  initContainers:
  - {name: i, image: busybox, livenessProbe: {exec: {command: [x]}}, lifecycle: {preStop: {exec: {command: [x]}}}}
  - {name: s, image: busybox, restartPolicy: OnFailure}
  containers:
  - {name: d, image: nginx, ports: [{containerPort: 80, hostPort: 81}]}
  - {name: i, image: " nginx "}
---
#! spec.matchConditions[0].expression: Invalid value: "'a'": must evaluate to bool but got string
#! spec.matchConditions[1].name: Required value
#! spec.variables[1].expression: Invalid value: "variables.q": compilation failed: ERROR: <input>:1:10: undefined field 'q'
#!  | variables.q
#!  | .........^
#! spec.validations[0].expression: Invalid value: "variables.k == 1": compilation failed: ERROR: <input>:1:10: undefined field 'k'
#!  | variables.k == 1
#!  | .........^
#! spec.validations[1].expression: Invalid value: "foo(object)": compilation failed: ERROR: <input>:1:4: undeclared reference to 'foo' (in container '')
#!  | foo(object)
#!  | ...^
#! spec.validations[2].expression: Invalid value: "'a' == 'b' ? 1 : 2": must evaluate to bool but got int
#! spec.validations[3].expression: Invalid value: "object.x": must evaluate to bool but got dyn
#! spec.validations[4].messageExpression: Invalid value: "1": must evaluate to string but got int
#! spec.validations[5].expression: Invalid value: "size(object.data)": must evaluate to bool but got int
#! spec.validations[6].expression: Invalid value: "object.items.all(i, i.x == j)": compilation failed: ERROR: <input>:1:28: undeclared reference to 'j' (in container '')
#!  | object.items.all(i, i.x == j)
#!  | ...........................^
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: expressions}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
  variables: [{name: a, expression: "object.x"}, {name: b, expression: "variables.q"}]
  matchConditions: [{name: z, expression: "'a'"}, {name: "", expression: "true"}]
  validations:
  - {expression: "variables.k == 1"}
  - {expression: "foo(object)"}
  - {expression: "'a' == 'b' ? 1 : 2"}
  - {expression: "object.x"}
  - {expression: "true", messageExpression: "1"}
  - {expression: "size(object.data)"}
  - {expression: "object.items.all(i, i.x == j)"}
---
#! spec.validation.openAPIV3Schema.properties[d].pattern: Invalid value: "(": must be a valid regular expression, but isn't: error parsing regexp: unclosed group
#! spec.validation.openAPIV3Schema.type: Invalid value: "string": must be object at the root
#! spec.additionalPrinterColumns[0].name: Required value
#! spec.additionalPrinterColumns[0].type: Invalid value: "x": must be one of boolean,date,integer,number,string
#! spec.additionalPrinterColumns[0].JSONPath: Invalid value: "a": must be a simple json path starting with .
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: bs.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: bs, kind: B}
  versions:
  - {name: v1, served: true, storage: true, additionalPrinterColumns: [{name: "", type: x, jsonPath: a}], schema: {openAPIV3Schema: {type: string, properties: {d: {type: string, pattern: "("}}}}}
---
#! spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for LoadBalancer services
#! spec.ports[0].name: Required value
#! spec.ports[1].name: Invalid value: "A": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
apiVersion: v1
kind: Service
metadata: {name: ports}
spec: {type: LoadBalancer, clusterIP: None, ports: [{port: 80, nodePort: 30001}, {port: 81, name: A}]}
---
#! spec.ports[0].name: Required value
#! spec.ports[1].name: Required value
#! spec.ports[2].name: Required value
#! spec.ports[2].port: Invalid value: 0: must be between 1 and 65535, inclusive
#! spec.ports[2].protocol: Unsupported value: "ICMP": supported values: "SCTP", "TCP", "UDP"
#! spec.ports[2].targetPort: Invalid value: "-x": must not begin or end with a hyphen
#! spec.sessionAffinity: Unsupported value: "Maybe": supported values: "ClientIP", "None"
#! spec.type: Unsupported value: "Other": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"
#! spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}
#! spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services
apiVersion: v1
kind: Service
metadata: {name: words}
spec:
  type: Other
  sessionAffinity: Maybe
  externalTrafficPolicy: Local
  ports: [{port: 80}, {port: 80}, {port: 0, targetPort: "-x", protocol: ICMP}]
---
#! spec.ports[0].appProtocol: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 99999: must be greater than 0 and less than 86400
#! spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)
#! spec.externalIPs[1]: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
#! spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'
#! spec.LoadBalancerSourceRanges: Forbidden: may only be used when `type` is 'LoadBalancer'
#! spec.LoadBalancerSourceRanges[0]: Invalid value: "x": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
#! spec.allocateLoadBalancerNodePorts: Forbidden: may only be used when `type` is 'LoadBalancer'
#! spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer'
#! spec.healthCheckNodePort: Invalid value: 4: may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'
#! spec.internalTrafficPolicy: Unsupported value: "Q": supported values: "Cluster", "Local"
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: ClusterIP, externalIPs: [127.0.0.1, x], loadBalancerClass: q, allocateLoadBalancerNodePorts: true, loadBalancerSourceRanges: [x], ports: [{port: 80, nodePort: 30001, appProtocol: "a b"}], internalTrafficPolicy: Q, sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 99999}}, healthCheckNodePort: 4}
---
#! spec.clusterIPs: Forbidden: may not be set for ExternalName services
#! spec.externalName: Invalid value: "A_B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
apiVersion: v1
kind: Service
metadata: {name: elsewhere}
spec: {type: ExternalName, externalName: "A_B", clusterIP: 10.96.0.9, ports: [{port: 80}]}
---
#! spec.hard[cpu]: Invalid value: "-1": must be greater than or equal to 0
#! spec.hard[nope]: Invalid value: "nope": must be a standard resource type or fully qualified
#! spec.hard[nope]: Invalid value: "nope": must be a standard resource for quota
#! spec.hard[pods]: Invalid value: "1500m": must be an integer
#! spec.scopes: Invalid value: ["Nope","BestEffort","NotBestEffort"]: unsupported scope
#! spec.scopes: Invalid value: ["Nope","BestEffort","NotBestEffort"]: unsupported scope applied to resource
#! spec.scopes: Invalid value: ["Nope","BestEffort","NotBestEffort"]: conflicting scopes
apiVersion: v1
kind: ResourceQuota
metadata: {name: quota}
spec: {hard: {pods: "1.5", nope: 1, "count/x": 1, "a/b": 2, cpu: "-1"}, scopes: [Nope, BestEffort, NotBestEffort]}
---
#! spec.scopeSelector.matchExpressions.values: Required value: must be at least one value when `operator` is 'In' or 'NotIn' for scope selector
#! spec.scopeSelector.matchExpressions.operator: Invalid value: "In": must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity
#! spec.scopeSelector.matchExpressions.values: Invalid value: ["a"]: must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector
#! spec.scopeSelector.matchExpressions.operator: Invalid value: "Z": not a valid selector operator
apiVersion: v1
kind: ResourceQuota
metadata: {name: selector}
spec: {hard: {pods: 1}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In}, {scopeName: BestEffort, operator: In, values: [a]}, {scopeName: PriorityClass, operator: Exists, values: [a]}, {scopeName: PriorityClass, operator: Z}]}}
---
#! spec.limits[0].min[cpu]: Invalid value: "2": min value 2 is greater than max value 1
#! spec.limits[0].defaultRequest[cpu]: Invalid value: "1": min value 2 is greater than default request value 1
#! spec.limits[0].defaultRequest[cpu]: Invalid value: "1": default request value 1 is greater than default limit value 500m
#! spec.limits[0].default[cpu]: Invalid value: "2": min value 2 is greater than default value 500m
#! spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: "500m": ratio 500m is less than 1
#! spec.limits[1].default: Forbidden: may not be specified when `type` is 'Pod'
#! spec.limits[2].type: Duplicate value: "Pod"
#! spec.limits[3].limits: Required value: either minimum or maximum storage value is required, but neither was provided
apiVersion: v1
kind: LimitRange
metadata: {name: limits}
spec:
  limits:
  - {type: Container, default: {cpu: 500m}, defaultRequest: {cpu: 1}, max: {cpu: "1"}, min: {cpu: "2"}, maxLimitRequestRatio: {cpu: "0.5"}}
  - {type: Pod, default: {cpu: "1"}}
  - {type: Pod, max: {cpu: "1"}}
  - {type: PersistentVolumeClaim}
---
#! metadata.name: Invalid value: "x.y": must not contain dots
#! metadata.labels: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! metadata.annotations: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! metadata.finalizers[0]: Invalid value: "abc": name is neither a standard finalizer name nor is it fully qualified
apiVersion: v1
kind: Namespace
metadata: {name: "x.y", finalizers: [abc], labels: {"a b": c}, annotations: {"a b": c}}
---
#! metadata.ownerReferences.apiVersion: Invalid value: "": version must not be empty
#! metadata.ownerReferences.kind: Invalid value: "": must not be empty
#! metadata.ownerReferences.name: Invalid value: "": must not be empty
#! metadata.ownerReferences.uid: Invalid value: "": must not be empty
#! metadata.finalizers: Invalid value: ["a.b/c","orphan","foregroundDeletion"]: finalizer orphan and foregroundDeletion cannot be both set
#! data[..]: Invalid value: "..": must not be '..'
#! data[a b]: Invalid value: "a b": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
apiVersion: v1
kind: ConfigMap
metadata: {name: owners, ownerReferences: [{apiVersion: "", kind: "", name: "", uid: ""}], finalizers: [a.b/c, orphan, foregroundDeletion]}
data: {"a b": x, "..": x}
---
#! metadata.annotations[kubernetes.io/service-account.name]: Required value
apiVersion: v1
kind: Secret
metadata: {name: token}
type: kubernetes.io/service-account-token
---
#! data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": invalid character 'x' looking for beginning of value
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: "x"}
---
#! data[username]: Required value
#! data[password]: Required value
apiVersion: v1
kind: Secret
metadata: {name: basic}
type: kubernetes.io/basic-auth
---
#! spec.maxUnavailable: Invalid value: "x": a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')
#! spec.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'
#! spec.selector.matchExpressions[1].operator: Invalid value: "Is": not a valid selector operator
#! spec.selector.matchExpressions[1].key: Invalid value: "": name part must be non-empty
#! spec.selector.matchExpressions[1].key: Invalid value: "": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: share}
spec: {maxUnavailable: x, selector: {matchExpressions: [{key: a, operator: In}, {key: "", operator: Is}]}}
---
#! spec: Invalid value: {"MinAvailable":"150%","Selector":{"matchLabels":{"a":"b"}},"MaxUnavailable":1,"UnhealthyPodEvictionPolicy":null}: minAvailable and maxUnavailable cannot be both set
#! spec.minAvailable: Invalid value: "150%": must not be greater than 100%
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: both}
spec: {maxUnavailable: 1, minAvailable: 150%, selector: {matchLabels: {a: b}}}
---
#! provisioner: Required value
#! parameters: Invalid value: "": field can not be empty.
#! reclaimPolicy: Unsupported value: "Recycle": supported values: "Delete", "Retain"
#! volumeBindingMode: Unsupported value: "Never": supported values: "Immediate", "WaitForFirstConsumer"
#! allowedTopologies[0].matchLabelExpressions[0].values: Required value
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: class}
provisioner: ""
reclaimPolicy: Recycle
volumeBindingMode: Never
allowedTopologies: [{matchLabelExpressions: [{key: a, values: []}]}]
parameters: {"": x}
---
#! preemptionPolicy: Unsupported value: "Q": supported values: "PreemptLowerPriority", "Never"
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: priority}
value: 5
preemptionPolicy: Q
---
#! spec.selector.matchExpressions[0].operator: Invalid value: "Is": not a valid selector operator
#! spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes
#! spec.resources[storage]: Invalid value: "-1": must be greater than zero
#! spec.storageClassName: Invalid value: "A B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.volumeMode: Unsupported value: "Q": supported values: "Block", "Filesystem"
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: claim}
spec: {accessModes: [ReadWriteOnce, ReadWriteOncePod], volumeMode: Q, storageClassName: "A B", resources: {requests: {storage: "-1"}}, selector: {matchExpressions: [{key: a, operator: Is}]}}
---
#! spec.capacity: Unsupported value: {"cpu":"1","storage":"1Gi"}: supported values: "storage"
#! spec.nodeAffinity.required: Required value: must specify required node constraints
#! spec.local: Forbidden: may not specify more than 1 volume type
#! spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'
#! spec.volumeMode: Unsupported value: "Q": supported values: "Block", "Filesystem"
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi, cpu: 1}, local: {path: ../a}, hostPath: {path: /}, persistentVolumeReclaimPolicy: Recycle, nodeAffinity: {}, volumeMode: Q}
---
#! spec.accessModes: Required value
#! spec.capacity[storage]: Invalid value: "0": must be greater than zero
#! spec: Required value: must specify a volume type
apiVersion: v1
kind: PersistentVolume
metadata: {name: nothing}
spec: {accessModes: [], capacity: {storage: 0}}
---
#! rules[0].verbs: Required value: verbs must contain at least one value
#! rules[0].apiGroups: Required value: resource rules must supply at least one api group
#! rules[0].resources: Required value: resource rules must supply at least one resource
#! rules[1].nonResourceURLs: Invalid value: ["/x"]: rules cannot apply to both regular resources and non-resource URLs
#! rules[2].apiGroups: Required value: resource rules must supply at least one api group
#! rules[3].resources: Required value: resource rules must supply at least one resource
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: rules}
rules: [{verbs: []}, {verbs: [get], nonResourceURLs: [/x], resources: [pods]}, {verbs: [get], apiGroups: [], resources: [pods]}, {verbs: [get], apiGroups: [""]}]
---
#! roleRef.apiGroup: Unsupported value: "x": supported values: "rbac.authorization.k8s.io"
#! roleRef.kind: Unsupported value: "Q": supported values: "Role", "ClusterRole"
#! roleRef.name: Required value
#! subjects[1].name: Required value
#! subjects[1].apiGroup: Unsupported value: "q": supported values: "rbac.authorization.k8s.io"
#! subjects[2].kind: Unsupported value: "Z": supported values: "ServiceAccount", "User", "Group"
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: binding}
roleRef: {apiGroup: x, kind: Q, name: ""}
subjects: [{kind: ServiceAccount, name: a}, {kind: User, name: "", apiGroup: q}, {kind: Z, name: a}]
---
#! metadata.taints[1]: Duplicate value: {"Key":"a","Value":"","Effect":"NoSchedule","TimeAdded":null}: taints must be unique by key and effect pair
#! metadata.taints[2].key: Invalid value: "": name part must be non-empty
#! metadata.taints[2].key: Invalid value: "": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! metadata.taints[2].effect: Unsupported value: "Q": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"
#! metadata.taints[3].value: Invalid value: "x x": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')
#! metadata.taints[3].effect: Required value
#! spec.podCIDRs[0]: Invalid value: "x": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
apiVersion: v1
kind: Node
metadata: {name: node}
spec: {taints: [{key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: "", effect: Q}, {key: b, value: "x x", effect: ""}], podCIDR: x}
---
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
#! spec.template.metadata.labels: Invalid value: {"a":"c"}: `selector` does not match template `labels`
#! spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
#! spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0
#! spec.minReadySeconds: Invalid value: -2: must be greater than or equal to 0
#! spec.revisionHistoryLimit: Invalid value: -1: must be greater than or equal to 0
apiVersion: apps/v1
kind: Deployment
metadata: {name: deployment}
spec:
  replicas: -1
  minReadySeconds: -2
  revisionHistoryLimit: -1
  progressDeadlineSeconds: 0
  selector: {matchLabels: {a: b}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}
  template: {metadata: {labels: {a: c}}, spec: {restartPolicy: Never, containers: [{name: a, image: nginx}]}}
---
#! spec.podManagementPolicy: Invalid value: "Q": must be 'OrderedReady' or 'Parallel'
#! spec.updateStrategy: Invalid value: {"Type":"Q","RollingUpdate":null}: must be 'RollingUpdate' or 'OnDelete'
#! spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required
#! spec.volumeClaimTemplates[0].spec.resources[storage]: Required value
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
#! spec.serviceName: Invalid value: "A B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! spec.template.spec.volumes[0].name: Invalid value: "A_B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
#! spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in StatefulSet is not Supported
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: set}
spec:
  replicas: -1
  serviceName: "A B"
  podManagementPolicy: Q
  updateStrategy: {type: Q}
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {restartPolicy: Never, activeDeadlineSeconds: 3, containers: [{name: c, image: nginx}]}}
  volumeClaimTemplates: [{metadata: {name: A_B}, spec: {}}]
---
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#! spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
#! spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: "x": a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')
#! spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: "200%": must not be greater than 100%
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daemons}
spec:
  selector: {matchLabels: {a: c}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: "x", maxUnavailable: "200%"}}
  template: {metadata: {labels: {a: b}}, spec: {restartPolicy: Never, containers: [{name: c, image: nginx}]}}
---
#! spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: surge}
spec:
  selector: {matchLabels: {a: b}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}
---
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
#! spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0
#! spec.selector: Invalid value: {}: empty selector is invalid for deployment
#! spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: replicas}
spec: {replicas: -1, minReadySeconds: -1, selector: {}, template: {metadata: {labels: {a: b}}, spec: {activeDeadlineSeconds: 3, containers: [{name: c, image: nginx}]}}}
---
#! spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#! spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
#! spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicationController is not Supported
apiVersion: v1
kind: ReplicationController
metadata: {name: controller}
spec: {replicas: -1, minReadySeconds: -1, selector: {a: c}, template: {metadata: {labels: {a: b}}, spec: {restartPolicy: Never, activeDeadlineSeconds: 3, containers: [{name: c, image: nginx}]}}}
---
#! spec.schedule: Invalid value: "* * * *": expected exactly 5 fields, found 4: [* * * *]
#! spec.startingDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0
#! spec.timeZone: Invalid value: "Mars/Base": unknown time zone Mars/Base
#! spec.concurrencyPolicy: Unsupported value: "Q": supported values: "Allow", "Forbid", "Replace"
#! spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"
#! spec.successfulJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0
#! metadata.name: Invalid value: "a-name-that-is-longer-than-fifty-two-characters-which-is-too-long": must be no more than 52 characters
apiVersion: batch/v1
kind: CronJob
metadata: {name: a-name-that-is-longer-than-fifty-two-characters-which-is-too-long}
spec: {schedule: "* * * *", concurrencyPolicy: Q, startingDeadlineSeconds: -1, successfulJobsHistoryLimit: -1, timeZone: Mars/Base, jobTemplate: {spec: {template: {spec: {containers: [{name: c, image: busybox}]}}}}}
---
#! spec.rules[0].host: Invalid value: "1.2.3.4": must be a DNS name, not an IP address
#! spec.rules[0].http.paths[0].path: Invalid value: "x": must be an absolute path
#! spec.rules[0].http.paths[0].backend: Required value: port name or number is required
#! spec.rules[0].http.paths[1].pathType: Required value: pathType must be specified
#! spec.rules[0].http.paths[2].path: Invalid value: "/a/../b": must not contain '/../'
#! spec.rules[0].http.paths[2].backend.service.name: Invalid value: "A_B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! spec.rules[0].http.paths[2].backend.service.port.name: Invalid value: "-": must contain at least one letter (a-z)
#! spec.rules[0].http.paths[2].backend.service.port.name: Invalid value: "-": must not begin or end with a hyphen
#! spec.rules[1].host: Invalid value: "*.a_b": a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.rules[1].http.paths: Required value
#! spec.tls[0].hosts[0]: Invalid value: "*": a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.tls[0].secretName: Invalid value: "A B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.ingressClassName: Invalid value: "A B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ingress}
spec:
  ingressClassName: "A B"
  tls: [{hosts: ["*"], secretName: "A B"}]
  rules:
  - {host: "1.2.3.4", http: {paths: [{path: x, pathType: Exact, backend: {service: {name: a}}}, {path: /, backend: {}}, {path: /a/../b, pathType: Prefix, backend: {service: {name: A_B, port: {number: 0, name: "-"}}}}]}}
  - {host: "*.a_b", http: {paths: []}}
---
#! spec.ingress[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive
#! spec.ingress[0].from[0].ipBlock.cidr: Invalid value: "x": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
#! spec.ingress[0].from[0]: Forbidden: may not specify both ipBlock and another peer
#! spec.ingress[0].from[1].ipBlock.except[0]: Invalid value: "11.0.0.0/16": must be a strict subset of `cidr`
#! spec.ingress[0].from[2]: Required value: must specify a peer
#! spec.policyTypes[0]: Unsupported value: "Other": supported values: "Ingress", "Egress"
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: policy}
spec:
  podSelector: {}
  policyTypes: [Other]
  ingress: [{from: [{podSelector: {}, ipBlock: {cidr: x}}, {ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/16]}}, {}], ports: [{port: 0}]}]
---
#! spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0
#! spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: lease}
spec: {leaseDurationSeconds: 0, leaseTransitions: -1}
---
#! addressType: Unsupported value: "IPv5": supported values: "FQDN", "IPv4", "IPv6"
#! ports[0].name: Invalid value: "A_B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! ports[0].protocol: Unsupported value: "X": supported values: "SCTP", "TCP", "UDP"
#! ports[1].name: Invalid value: "A_B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! ports[1].name: Duplicate value: "A_B"
#! endpoints[0].addresses: Required value: must contain at least 1 address
#! endpoints[1].hostname: Invalid value: "A_B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: slice}
addressType: IPv5
endpoints: [{addresses: []}, {addresses: [x], hostname: A_B}]
ports: [{port: 0, protocol: X, name: A_B}, {name: A_B}]
---
#! subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`
#! subsets[0].ports[0].name: Required value
#! subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive
#! subsets[0].ports[1].name: Required value
#! subsets[1].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)
#! subsets[1].addresses[1].ip: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
#! subsets[1].addresses[1].ip: Invalid value: "x": must be a valid IP address
apiVersion: v1
kind: Endpoints
metadata: {name: endpoints}
subsets: [{ports: [{port: 0}, {port: 1}]}, {addresses: [{ip: 127.0.0.1}, {ip: x}]}]
---
#! metadata.name: Invalid value: "A B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
apiVersion: v1
kind: ServiceAccount
metadata: {name: "A B"}
---
#! handler: Invalid value: "A B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! overhead.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: runtime}
handler: "A B"
overhead: {podFixed: {cpu: "-1"}}
---
#! endpoints[0].addresses[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)
#! endpoints[1].addresses[0]: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
#! endpoints[2].addresses: Invalid value: "::1": must be an IPv4 address
#! endpoints[2].addresses[0]: Invalid value: "::1": may not be in the loopback range (127.0.0.0/8, ::1/128)
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: addresses}
addressType: IPv4
endpoints: [{addresses: [127.0.0.1]}, {addresses: [x]}, {addresses: ["::1"]}]
---
#! spec.behavior.scaleDown.policies: Required value: must specify at least one Policy
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: no-policies}
spec:
  maxReplicas: 2
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  behavior: {scaleDown: {policies: []}}
---
#! spec.podReplacementPolicy: Unsupported value: "TerminatingOrFailed": supported values: "Failed"
#! spec.selector: Required value
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
apiVersion: batch/v1
kind: Job
metadata: {name: own-selector}
spec:
  completionMode: Indexed
  completions: 1
  manualSelector: true
  podReplacementPolicy: TerminatingOrFailed
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1]}}]}
  template: {metadata: {labels: {a: b}}, spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}
---
#! spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0][1]: Invalid value: "app": exists in both matchLabelKeys and labelSelector
#! spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0][0]: Invalid value: "v": exists in both matchLabelKeys and labelSelector
#! spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys[0]: Invalid value: "v": exists in both matchLabelKeys and mismatchLabelKeys
#! spec.topologySpreadConstraints[0][0]: Invalid value: "app": exists in both matchLabelKeys and labelSelector
#! spec.topologySpreadConstraints[1][1]: Invalid value: "app": exists in both matchLabelKeys and labelSelector
apiVersion: v1
kind: Pod
metadata: {name: label-keys, labels: {app: x, v: "1"}}
spec:
  topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: x}}, matchLabelKeys: [app, v, none]}
  - {maxSkew: 1, topologyKey: b, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchExpressions: [{key: app, operator: Exists}]}, matchLabelKeys: [v, app]}
  affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {matchLabels: {app: x}}, matchLabelKeys: [v, app], mismatchLabelKeys: [v]}]}}
  containers: [{name: a, image: nginx}]
---
#! metadata.name: Invalid value: "bad.name": must not contain dots
#! spec.persistentVolumeClaimRetentionPolicy.whenDeleted: Unsupported value: "Maybe": supported values: "Retain", "Delete"
#! spec.selector: Invalid value: {}: empty selector is invalid for statefulset
#! spec.template.spec.restartPolicy: Unsupported value: "OnFailure": supported values: "Always"
#! spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in StatefulSet is not Supported
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bad.name}
spec:
  selector: {}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Maybe}
  template: {metadata: {labels: {app: w}}, spec: {restartPolicy: OnFailure, activeDeadlineSeconds: 5, containers: [{name: c, image: nginx}]}}
---
#! spec.paramRef.parameterNotFoundAction: Required value
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: no-action}
spec: {policyName: p, validationActions: [Deny], paramRef: {name: x}}
---
#! spec.policyName: Invalid value: "P": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.paramRef.name: Invalid value: "a/b": may not contain '/'
#! spec.paramRef.name: Forbidden: name and selector are mutually exclusive
#! spec.paramRef.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'
#! spec.paramRef.selector: Forbidden: name and selector are mutually exclusive
#! spec.paramRef.parameterNotFoundAction: Unsupported value: "Skip": supported values: "Deny", "Allow"
#! spec.matchResources.matchPolicy: Unsupported value: "Near": supported values: "Equivalent", "Exact"
#! spec.matchResources.namespaceSelector.matchExpressions[0].operator: Invalid value: "Is": not a valid selector operator
#! spec.matchResources.objectSelector.matchExpressions[0].values: Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'
#! spec.matchResources.resourceRules[0].resourceNames[1]: Duplicate value: "a"
#! spec.matchResources.resourceRules[0].resourceNames[2]: Invalid value: "..": may not be '..'
#! spec.matchResources.resourceRules[0].operations[0]: Unsupported value: "create": supported values: "*", "CONNECT", "CREATE", "DELETE", "UPDATE"
#! spec.matchResources.excludeResourceRules[0].operations: Required value
#! spec.matchResources.excludeResourceRules[0].apiGroups: Required value
#! spec.matchResources.excludeResourceRules[0].apiVersions: Required value
#! spec.matchResources.excludeResourceRules[0].resources: Required value
#! spec.matchResources.excludeResourceRules[0].scope: Unsupported value: "Global": supported values: "*", "Cluster", "Namespaced"
#! spec.validationActions[1]: Unsupported value: "deny": supported values: "Audit", "Deny", "Warn"
#! spec.validationActions[2]: Duplicate value: "Deny"
#! spec.validationActions: Invalid value: ["Deny","deny","Deny","Warn"]: must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: many-faults}
spec:
  policyName: P
  validationActions: [Deny, deny, Deny, Warn]
  paramRef: {name: a/b, selector: {matchExpressions: [{key: a, operator: In}]}, parameterNotFoundAction: Skip}
  matchResources:
    matchPolicy: Near
    namespaceSelector: {matchExpressions: [{key: a, operator: Is}]}
    objectSelector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}
    resourceRules: [{resourceNames: [a, a, ..], operations: [create], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
    excludeResourceRules: [{scope: Global}]
---
#! spec.policyName: Required value
#! spec.paramRef: Required value: one of name or selector must be specified
#! spec.paramRef.parameterNotFoundAction: Required value
#! spec.validationActions: Required value: at least one validation action is required
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: empty}
spec: {paramRef: {}}
---
#! spec.paramKind.apiVersion: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.paramKind.apiVersion: Invalid value: "1": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')
#! spec.paramKind.kind: Invalid value: "Config Map": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')
#! spec.matchConstraints.resourceRules[0].operations: Invalid value: ["*","CREATE"]: if '*' is present, must not specify other operations
#! spec.matchConstraints.resourceRules[0].apiGroups: Invalid value: ["*","apps"]: if '*' is present, must not specify other API groups
#! spec.matchConstraints.resourceRules[0].apiVersions: Invalid value: ["*",""]: if '*' is present, must not specify other API versions
#! spec.matchConstraints.resourceRules[0].apiVersions[1]: Required value
#! spec.matchConstraints.resourceRules[0].resources[1]: Invalid value: "pods/log": if 'pods/*' is present, must not specify pods/log
#! spec.matchConstraints.resourceRules[0].resources[3]: Invalid value: "a/scale": if '*/scale' is present, must not specify a/scale
#! spec.matchConstraints.resourceRules[0].resources[4]: Required value
#! spec.matchConstraints.resourceRules[0].resources: Invalid value: ["pods/*","pods/log","*/scale","a/scale","","*/*","*","pods"]: if '*/*' is present, must not specify other resources
#! spec.matchConstraints.resourceRules[0].resources: Invalid value: ["pods/*","pods/log","*/scale","a/scale","","*/*","*","pods"]: if '*' is present, must not specify other resources without subresources
#! spec.matchConditions[1].expression: Required value
#! spec.matchConditions[1].name: Duplicate value: "a"
#! spec.matchConditions[2].name: Required value
#! spec.matchConditions[3].name: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! spec.variables[0].name: Invalid value: "my-var": must be a valid CEL identifier
#! spec.variables[1].name: Required value: name is not specified
#! spec.variables[1].expression: Required value: expression is not specified
#! spec.variables[2].name: Invalid value: "namespace": must be a valid CEL identifier
#! spec.validations[0].message: Invalid value: "a\nb": must not contain line breaks
#! spec.validations[0].reason: Unsupported value: "Unauthorized": supported values: "Forbidden", "Invalid", "RequestEntityTooLarge"
#! spec.validations[1].expression: Required value: expression is not specified
#! spec.validations[1].messageExpression: Invalid value: " ": must be non-empty if specified
#! spec.validations[1].message: Invalid value: " ": must be non-empty if specified
#! spec.auditAnnotations[1].valueExpression: Required value: valueExpression is not specified
#! spec.auditAnnotations[1].key: Duplicate value: "a"
#! spec.auditAnnotations[2].key: Invalid value: "many-faults/a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: many-faults}
spec:
  paramKind: {apiVersion: A/1, kind: Config Map}
  matchConstraints:
    resourceRules:
    - {operations: ["*", CREATE], apiGroups: ["*", apps], apiVersions: ["*", ""], resources: [pods/*, pods/log, "*/scale", a/scale, "", "*/*", "*", pods]}
  matchConditions: [{name: a, expression: "true"}, {name: a, expression: " "}, {expression: "true"}, {name: a b, expression: "true"}]
  variables: [{name: my-var, expression: "1"}, {name: "", expression: ""}, {name: namespace, expression: "1"}]
  validations:
  - {expression: "true", message: "a\nb", reason: Unauthorized}
  - {expression: "", message: " ", messageExpression: " "}
  auditAnnotations: [{key: a, valueExpression: "'x'"}, {key: a, valueExpression: ""}, {key: a b, valueExpression: "'x'"}]
---
#! spec.paramKind.apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c
#! spec.paramKind.kind: Required value
#! spec.matchConstraints.resourceRules: Required value
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: parameters}
spec:
  paramKind: {apiVersion: a/b/c}
  matchConstraints: {}
  validations: [{expression: "true"}]
---
#! spec.paramKind.apiVersion: Invalid value: "apps/": version must be specified
#! spec.matchConstraints.resourceRules.operations: Unsupported value: "DELETE": supported values: "*", "CONNECT", "CREATE", "UPDATE"
#! spec.variables[0].name: Invalid value: "1a": must be a valid CEL identifier
#! spec.mutations[0].patchType: Required value
#! spec.mutations[1].jsonPatch: Required value: must be specified when patchType is JSONPatch
#! spec.mutations[1].applyConfiguration: Invalid value: "{applyConfiguration}": must not be specified when patchType is JSONPatch
#! spec.mutations[2].applyConfiguration.expression: Required value
#! spec.mutations[2].jsonPatch: Invalid value: "{jsonPatch}": must not be specified when patchType is ApplyConfiguration
#! spec.mutations[3].patchType: Unsupported value: "Merge": supported values: "ApplyConfiguration", "JSONPatch"
#! spec.reinvocationPolicy: Required value
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: many-faults}
spec:
  paramKind: {apiVersion: apps/, kind: Deployment}
  matchConstraints:
    resourceRules: [{operations: [DELETE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
  variables: [{name: 1a, expression: "1"}]
  mutations:
  - {}
  - {patchType: JSONPatch, applyConfiguration: {expression: "Object{}"}}
  - {patchType: ApplyConfiguration, applyConfiguration: {}, jsonPatch: {expression: "[]"}}
  - {patchType: Merge}
---
#! spec.policyName: Required value
#! spec.paramRef.parameterNotFoundAction: Required value
#! spec.matchResources.resourceRules.operations: Unsupported value: "DELETE": supported values: "*", "CONNECT", "CREATE", "UPDATE"
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: many-faults}
spec:
  paramRef: {name: x}
  matchResources:
    resourceRules: [{operations: [DELETE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
---
#! webhooks[0].rules[0].operations[0]: Unsupported value: "create": supported values: "*", "CONNECT", "CREATE", "DELETE", "UPDATE"
#! webhooks[0].rules[0].scope: Unsupported value: "namespaced": supported values: "*", "Cluster", "Namespaced"
#! webhooks[0].namespaceSelector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'
#! webhooks[0].clientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme; desired format: https://host[/path]
#! webhooks[0].clientConfig.url: Invalid value: "me:pw": user information is not permitted in the URL
#! webhooks[0].clientConfig.url: Invalid value: "d": fragments are not permitted in the URL
#! webhooks[0].clientConfig.url: Invalid value: "b=c": query parameters are not permitted in the URL
#! webhooks[0].matchConditions[1].expression: Required value
#! webhooks[0].matchConditions[1].name: Duplicate value: "a"
#! webhooks[0].admissionReviewVersions[1]: Invalid value: "v1": duplicate version
#! webhooks[0].admissionReviewVersions[2]: Invalid value: "2": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')
#! webhooks[1].sideEffects: Unsupported value: "Some": supported values: "None", "NoneOnDryRun"
#! webhooks[1].clientConfig.service.name: Required value
#! webhooks[1].clientConfig.service.port: Invalid value: 0: port is not valid: must be between 1 and 65535, inclusive
#! webhooks[1].clientConfig.service.path: Invalid value: "validate//Pods/": must start with a '/'
#! webhooks[1].clientConfig.service.path: Invalid value: "validate//Pods/": segment[1] may not be empty
#! webhooks[1].clientConfig.service.path: Invalid value: "validate//Pods/": segment[2]: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! webhooks[1].admissionReviewVersions: Invalid value: ["v2"]: must include at least one of v1, v1beta1
#! webhooks[1].name: Duplicate value: "a.example.com"
#! webhooks[2].name: Required value
#! webhooks[2].sideEffects: Required value: must specify one of None, NoneOnDryRun
#! webhooks[2].clientConfig.url: Invalid value: "": 'https' is the only allowed URL scheme; desired format: https://host[/path]
#! webhooks[2].clientConfig.url: Invalid value: "": host must be specified; desired format: https://host[/path]
#! webhooks[2].admissionReviewVersions: Required value: must specify one of v1, v1beta1
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: many-faults}
webhooks:
- name: a.example.com
  rules: [{operations: [create], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: namespaced}]
  sideEffects: None
  namespaceSelector: {matchExpressions: [{key: a, operator: In}]}
  clientConfig: {url: "http://me:pw@hook.example.com/a?b=c#d"}
  matchConditions: [{name: a, expression: "true"}, {name: a, expression: ""}]
  admissionReviewVersions: [v1, v1, "2"]
- name: a.example.com
  sideEffects: Some
  clientConfig: {service: {name: hook, port: 0, path: "validate//Pods/"}}
  admissionReviewVersions: [v2]
- clientConfig: {url: hook}
---
#! webhooks[0].name: Invalid value: "Hook": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! webhooks[0].timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds
#! webhooks[0].objectSelector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'
#! webhooks[0].reinvocationPolicy: Unsupported value: "Always": supported values: "IfNeeded", "Never"
#! webhooks[0].clientConfig.service.namespace: Required value
#! webhooks[0].clientConfig.service.path: Invalid value: "//": segment[0] may not be empty
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: many-faults}
webhooks:
- name: Hook
  sideEffects: None
  timeoutSeconds: 31
  objectSelector: {matchExpressions: [{key: a, operator: In}]}
  reinvocationPolicy: Always
  clientConfig: {service: {namespace: a, path: //}}
  admissionReviewVersions: [v1]
---
#! spec.limited.limitResponse.queuing.handSize: Invalid value: 5: should not be greater than queues (4)
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: large-hand}
spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 4, handSize: 5}}}}
---
#! spec.limited.limitResponse.queuing.handSize: Invalid value: 9: required entropy bits of deckSize 128 and handSize 9 should not be greater than 60
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: entropy}
spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 128, handSize: 9}}}}
---
#! spec.exempt: Forbidden: must be nil if the type is Limited
#! spec.limited.nominalConcurrencyShares: Invalid value: -1: must be a non-negative integer
#! spec.limited.limitResponse.queuing.queueLengthLimit: Invalid value: -1: must be positive
#! spec.limited.limitResponse.queuing.queues: Invalid value: -1: must be positive
#! spec.limited.limitResponse.queuing.handSize: Invalid value: -1: must be positive
#! spec.limited.lendablePercent: Invalid value: 101: must be between 0 and 100, inclusive
#! spec.limited.borrowingLimitPercent: Invalid value: -1: if specified, must be a non-negative integer
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: negative}
spec:
  type: Limited
  exempt: {}
  limited:
    nominalConcurrencyShares: -1
    lendablePercent: 101
    borrowingLimitPercent: -1
    limitResponse: {type: Queue, queuing: {queues: -1, handSize: -1, queueLengthLimit: -1}}
---
#! spec.limited.limitResponse.type: Unsupported value: "": supported values: "Queue", "Reject"
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: no-response}
spec: {type: Limited, limited: {}}
---
#! spec.limited.limitResponse.queuing: Required value: must not be empty if limited.limitResponse.type is Limited
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: no-queuing}
spec: {type: Limited, limited: {limitResponse: {type: Queue}}}
---
#! spec.limited.limitResponse.queuing: Forbidden: must be nil if limited.limitResponse.type is not Limited
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: reject-and-queue}
spec: {type: Limited, limited: {limitResponse: {type: Reject, queuing: {}}}}
---
#! spec.type: Invalid value: "Exempt": must be 'Exempt' if and only if `name` is 'exempt'
#! spec.limited: Forbidden: must be nil if the type is not Limited
#! spec.exempt.nominalConcurrencyShares: Invalid value: -1: must be a non-negative integer
#! spec.exempt.lendablePercent: Invalid value: -1: must be between 0 and 100, inclusive
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: also-exempt}
spec: {type: Exempt, limited: {}, exempt: {nominalConcurrencyShares: -1, lendablePercent: -1}}
---
#! spec.matchingPrecedence: Invalid value: 1: only the schema named 'exempt' may have matchingPrecedence 1
#! spec.distinguisherMethod.type: Unsupported value: {"Type":"ByGroup"}: supported values: "ByNamespace", "ByUser"
#! spec.priorityLevelConfiguration.name: Invalid value: "Low": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.rules[0].subjects: Required value: subjects must contain at least one value
#! spec.rules[0]: Required value: at least one of resourceRules and nonResourceRules has to be non-empty
#! spec.rules[1].subjects[0].kind: Unsupported value: "Robot": supported values: "Group", "ServiceAccount", "User"
#! spec.rules[1].subjects[1].user: Required value: user is required when subject kind is 'User'
#! spec.rules[1].subjects[1].serviceAccount: Forbidden: serviceAccount is forbidden when subject kind is not 'ServiceAccount'
#! spec.rules[1].subjects[1].group: Forbidden: group is forbidden when subject kind is not 'Group'
#! spec.rules[1].subjects[2].group.name: Required value
#! spec.rules[1].subjects[2].user: Forbidden: user is forbidden when subject kind is not 'User'
#! spec.rules[1].subjects[3].serviceAccount.name: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.rules[1].subjects[3].serviceAccount.namespace: Required value: must specify namespace for service account
#! spec.rules[1].subjects[4].serviceAccount.name: Required value
#! spec.rules[1].subjects[4].serviceAccount.namespace: Invalid value: "*": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! spec.rules[1].resourceRules[0].verbs: Required value: verbs must contain at least one value
#! spec.rules[1].resourceRules[0].apiGroups: Required value: resource rules must supply at least one api group
#! spec.rules[1].resourceRules[0].resources: Required value: resource rules must supply at least one resource
#! spec.rules[1].resourceRules[0].namespaces: Required value: resource rules that are not cluster scoped must supply at least one namespace
#! spec.rules[1].resourceRules[1].verbs: Invalid value: ["*","get"]: if '*' is present, must not specify other verbs
#! spec.rules[1].resourceRules[1].apiGroups: Invalid value: ["*","a"]: if '*' is present, must not specify other api groups
#! spec.rules[1].resourceRules[1].resources: Invalid value: ["*","a"]: if '*' is present, must not specify other resources
#! spec.rules[1].resourceRules[1].namespaces: Invalid value: ["*","a"]: if '*' is present, must not specify other namespaces
#! spec.rules[1].resourceRules[2].verbs: Unsupported value: ["get","read"]: supported values: "create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch"
#! spec.rules[1].resourceRules[2].namespaces[0]: Invalid value: "A": each member of this list must be '*' or a DNS-1123 label; a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! spec.rules[1].nonResourceRules[0].verbs: Required value: verbs must contain at least one value
#! spec.rules[1].nonResourceRules[0].nonResourceURLs: Required value: nonResourceURLs must contain at least one value
#! spec.rules[1].nonResourceRules[1].nonResourceURLs: Invalid value: ["*","/a"]: if '*' is present, must not specify other non-resource URLs
#! spec.rules[1].nonResourceRules[2].nonResourceURLs[0]: Invalid value: "": must not be empty
#! spec.rules[1].nonResourceRules[2].nonResourceURLs[1]: Invalid value: "a": must start with slash
#! spec.rules[1].nonResourceRules[2].nonResourceURLs[2]: Invalid value: "/a b": must not contain white-space
#! spec.rules[1].nonResourceRules[2].nonResourceURLs[3]: Invalid value: "//a": must not contain double slash
#! spec.rules[1].nonResourceRules[2].nonResourceURLs[4]: Invalid value: "/a*": wildcard can only do suffix matching
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: many-faults}
spec:
  matchingPrecedence: 1
  distinguisherMethod: {type: ByGroup}
  priorityLevelConfiguration: {name: Low}
  rules:
  - {}
  - subjects:
    - {kind: Robot}
    - {kind: User, group: {name: a}, serviceAccount: {name: a, namespace: a}}
    - {kind: Group, group: {}, user: {name: a}}
    - {kind: ServiceAccount, serviceAccount: {name: A}}
    - {kind: ServiceAccount, serviceAccount: {namespace: "*"}}
    resourceRules:
    - {}
    - {verbs: ["*", get], apiGroups: ["*", a], resources: ["*", a], namespaces: ["*", a]}
    - {verbs: [get, read], apiGroups: [""], resources: [pods], namespaces: [A]}
    nonResourceRules:
    - {}
    - {verbs: [get], nonResourceURLs: ["*", /a]}
    - {verbs: [get], nonResourceURLs: ["", a, /a b, //a, /a*, /a/*, /]}
---
#! spec.dataSource: Invalid value: "VolumeSnapshot": must be 'PersistentVolumeClaim' when referencing the default apiGroup
#! spec.dataSourceRef: Invalid value: "VolumeSnapshot": must be 'PersistentVolumeClaim' when referencing the default apiGroup
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: snapshot-without-group}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  dataSourceRef: {kind: VolumeSnapshot, name: s}
---
#! spec.dataSource.name: Required value
#! spec.dataSourceRef.kind: Required value
#! spec.dataSourceRef.apiGroup: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec: Invalid value: {}: must match dataSourceRef
#! spec.volumeAttributesClassName: Invalid value: "Fast": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: two-sources}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  dataSource: {kind: PersistentVolumeClaim}
  dataSourceRef: {apiGroup: A, name: s}
  volumeAttributesClassName: Fast
---
#! spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.replica \u003e 0","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:5: undefined field 'replica'
#!  | self.replica > 0
#!  | ....^
#! spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].rule: Invalid value: {"Rule":"self.ports.all(p, p.number \u003e 0)","Message":"no","MessageExpression":"","Reason":"FieldValueForbidden","FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:20: undefined field 'number'
#!  | self.ports.all(p, p.number > 0)
#!  | ...................^
#! spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[2].rule: Invalid value: {"Rule":"has(self.nope)","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:4: undefined field 'nope'
#!  | has(self.nope)
#!  | ...^
#! spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[3].messageExpression: Invalid value: {"Rule":"self.replicas \u003e 0","Message":"","MessageExpression":"self.text","Reason":null,"FieldPath":"","OptionalOldSelf":null}: messageExpression compilation failed: ERROR: <input>:1:5: undefined field 'text'
#!  | self.text
#!  | ....^
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: rules.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: rules, kind: Rule}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties: {replicas: {type: integer}, ports: {type: array, maxItems: 5, items: {type: object, properties: {port: {type: integer}}}}}
            x-kubernetes-validations:
            - {rule: self.replica > 0}
            - {rule: "self.ports.all(p, p.number > 0)", message: "no", reason: FieldValueForbidden}
            - {rule: "has(self.nope)"}
            - {rule: "self.replicas > 0", messageExpression: "self.text"}
---
#! spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule: Required value: rule is not specified
#! spec.validation.openAPIV3Schema.x-kubernetes-validations[1].message: Invalid value: " ": must be non-empty if specified
#! spec.validation.openAPIV3Schema.x-kubernetes-validations[2].message: Invalid value: "a\nb": must not contain line breaks
#! spec.validation.openAPIV3Schema.x-kubernetes-validations[2].messageExpression: Required value: messageExpression must be non-empty if specified
#! spec.validation.openAPIV3Schema.x-kubernetes-validations[2].reason: Unsupported value: "Wrong": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"
#! spec.validation.openAPIV3Schema.x-kubernetes-validations[3].message: Required value: message must be specified if rule contains line breaks
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: parts.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: parts, kind: Part}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-validations:
        - {rule: " "}
        - {rule: "true", message: " "}
        - {rule: "true", message: "a\nb", messageExpression: " ", reason: Wrong}
        - {rule: "true &&\ntrue"}
---
#! scheduling.nodeSelector: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! scheduling.tolerations[0].operator: Invalid value: "b": value must be empty when `operator` is 'Exists'
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: scheduling}
handler: runc
scheduling: {nodeSelector: {a b: c}, tolerations: [{key: a, operator: Exists, value: b}]}
