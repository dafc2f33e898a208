# What a real API server says of changes: `#>` what is done, `#!` faults, `#~` warnings, `#=` what is different afterwards.
# Recorded from v1.34; what v1.36 says otherwise is written as v1.36 says it.
# Warnings that begin with `podlab:` are podlab's own.
---
apiVersion: v1
kind: Pod
metadata: {name: pod, labels: {a: b}}
spec:
  nodeSelector: {disk: ssd}
  tolerations: [{key: a, operator: Exists}]
  containers:
  - {name: a, image: "nginx:1", env: [{name: X, value: "1"}], ports: [{containerPort: 80}], resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}}
  initContainers:
  - {name: i, image: "busybox:1"}
#> create
#= {"apiVersion": "v1", "kind": "Pod", "managers": {"maker Update": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}, "f:spec": {"f:containers": {"k:{\"name\":\"a\"}": {".": {}, "f:env": {".": {}, "k:{\"name\":\"X\"}": {".": {}, "f:name": {}, "f:value": {}}}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:ports": {".": {}, "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {".": {}, "f:containerPort": {}, "f:protocol": {}}}, "f:resources": {".": {}, "f:limits": {".": {}, "f:cpu": {}}, "f:requests": {".": {}, "f:cpu": {}}}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:enableServiceLinks": {}, "f:initContainers": {".": {}, "k:{\"name\":\"i\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:nodeSelector": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}, "f:tolerations": {}}}}, "metadata": {"generation": 1, "labels": {"a": "b"}, "name": "pod", "namespace": "default"}, "spec": {"containers": [{"env": [{"name": "X", "value": "1"}], "image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "a", "ports": [{"containerPort": 80, "protocol": "TCP"}], "resources": {"limits": {"cpu": "200m"}, "requests": {"cpu": "100m"}}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File", "volumeMounts": [{"mountPath": "/var/run/secrets/kubernetes.io/serviceaccount", "name": "kube-api-access-X", "readOnly": true}]}], "dnsPolicy": "ClusterFirst", "enableServiceLinks": true, "initContainers": [{"image": "busybox:1", "imagePullPolicy": "IfNotPresent", "name": "i", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File", "volumeMounts": [{"mountPath": "/var/run/secrets/kubernetes.io/serviceaccount", "name": "kube-api-access-X", "readOnly": true}]}], "nodeSelector": {"disk": "ssd"}, "preemptionPolicy": "PreemptLowerPriority", "priority": 0, "restartPolicy": "Always", "schedulerName": "default-scheduler", "securityContext": {}, "serviceAccount": "default", "serviceAccountName": "default", "terminationGracePeriodSeconds": 30, "tolerations": [{"key": "a", "operator": "Exists"}, {"effect": "NoExecute", "key": "node.kubernetes.io/not-ready", "operator": "Exists", "tolerationSeconds": 300}, {"effect": "NoExecute", "key": "node.kubernetes.io/unreachable", "operator": "Exists", "tolerationSeconds": 300}], "volumes": [{"name": "kube-api-access-X", "projected": {"defaultMode": 420, "sources": [{"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}}, {"configMap": {"items": [{"key": "ca.crt", "path": "ca.crt"}], "name": "kube-root-ca.crt"}}, {"downwardAPI": {"items": [{"fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.namespace"}, "path": "namespace"}]}}]}}]}, "status": {"phase": "Pending", "qosClass": "Burstable"}}
#> merge {metadata: {labels: {a: c}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {"f:a": {}}}}, "maker Update": {"f:metadata": {"f:labels": {".": null, "f:a": null}}}}, "metadata": {"labels": {"a": "c"}}}
#> strategic {spec: {containers: [{name: a, image: "nginx:2"}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:containers": {"k:{\"name\":\"a\"}": {"f:image": {}}}}}, "maker Update": {"f:spec": {"f:containers": {"k:{\"name\":\"a\"}": {"f:image": null}}}}}, "metadata": {"generation": 2}, "spec": {"containers": {"[0]": {"image": "nginx:2"}}}}
#> strategic {spec: {containers: [{name: a, image: ""}]}}
#! spec.containers[0].image: Required value
#> strategic {spec: {containers: [{name: a, image: " nginx"}]}}
#! spec.containers[0].image: Invalid value: " nginx": must not have leading or trailing whitespace
#> strategic {spec: {initContainers: [{name: i, image: "busybox:2"}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:initContainers": {"k:{\"name\":\"i\"}": {"f:image": {}}}}}, "maker Update": {"f:spec": {"f:initContainers": {"k:{\"name\":\"i\"}": {"f:image": null}}}}}, "metadata": {"generation": 3}, "spec": {"initContainers": {"[0]": {"image": "busybox:2"}}}}
#> strategic {spec: {containers: [{name: b, image: "nginx:2"}]}}
#! spec.containers: Forbidden: pod updates may not add or remove containers
#> strategic {spec: {containers: [{name: a, command: [x]}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -135,7 +135,9 @@
#!  |   {
#!  |    "Name": "a",
#!  |    "Image": "nginx:2",
#!  |-   "Command": null,
#!  |+   "Command": [
#!  |+    "x"
#!  |+   ],
#!  |    "Args": null,
#!  |    "WorkingDir": "",
#!  |    "Ports": [
#!  |
#> strategic {spec: {containers: [{name: a, resources: {requests: {cpu: 150m}}}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -160,7 +160,7 @@
#!  |      "cpu": "200m"
#!  |     },
#!  |     "Requests": {
#!  |-     "cpu": "100m"
#!  |+     "cpu": "150m"
#!  |     },
#!  |     "Claims": null
#!  |    },
#!  |
#> strategic {spec: {nodeSelector: {disk: hdd}}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -198,7 +198,7 @@
#!  |  "ActiveDeadlineSeconds": null,
#!  |  "DNSPolicy": "ClusterFirst",
#!  |  "NodeSelector": {
#!  |-  "disk": "ssd"
#!  |+  "disk": "hdd"
#!  |  },
#!  |  "ServiceAccountName": "default",
#!  |  "AutomountServiceAccountToken": null,
#!  |
#> strategic {spec: {nodeName: node-1}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -202,7 +202,7 @@
#!  |  },
#!  |  "ServiceAccountName": "default",
#!  |  "AutomountServiceAccountToken": null,
#!  |- "NodeName": "",
#!  |+ "NodeName": "node-1",
#!  |  "SecurityContext": {
#!  |   "HostNetwork": false,
#!  |   "HostPID": false,
#!  |
#> merge {spec: {activeDeadlineSeconds: 100}}
#= {"managers": {"changer Update": {"f:spec": {"f:activeDeadlineSeconds": {}}}}, "metadata": {"generation": 4}, "spec": {"activeDeadlineSeconds": 100}}
#> merge {spec: {activeDeadlineSeconds: 200}}
#! spec.activeDeadlineSeconds: Invalid value: 200: must be less than or equal to previous value
#> merge {spec: {activeDeadlineSeconds: 50}}
#= {"metadata": {"generation": 5}, "spec": {"activeDeadlineSeconds": 50}}
#> merge {spec: {activeDeadlineSeconds: null}}
#! spec.activeDeadlineSeconds: Invalid value: null: must not update from a positive integer to nil value
#> merge {spec: {tolerations: []}}
#! spec.tolerations: Forbidden: existing toleration can not be modified except its tolerationSeconds
#> strategic {spec: {tolerations: [{key: b, operator: Exists}]}}
#! spec.tolerations: Forbidden: existing toleration can not be modified except its tolerationSeconds
#> merge {spec: {terminationGracePeriodSeconds: 1}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -194,7 +194,7 @@
#!  |  ],
#!  |  "EphemeralContainers": null,
#!  |  "RestartPolicy": "Always",
#!  |- "TerminationGracePeriodSeconds": 30,
#!  |+ "TerminationGracePeriodSeconds": 1,
#!  |  "ActiveDeadlineSeconds": 50,
#!  |  "DNSPolicy": "ClusterFirst",
#!  |  "NodeSelector": {
#!  |
#> merge {spec: {restartPolicy: Never}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -193,7 +193,7 @@
#!  |   }
#!  |  ],
#!  |  "EphemeralContainers": null,
#!  |- "RestartPolicy": "Always",
#!  |+ "RestartPolicy": "Never",
#!  |  "TerminationGracePeriodSeconds": 30,
#!  |  "ActiveDeadlineSeconds": 50,
#!  |  "DNSPolicy": "ClusterFirst",
#!  |
#> merge {spec: {priority: 5}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -254,7 +254,7 @@
#!  |  ],
#!  |  "HostAliases": null,
#!  |  "PriorityClassName": "",
#!  |- "Priority": 0,
#!  |+ "Priority": 5,
#!  |  "PreemptionPolicy": "PreemptLowerPriority",
#!  |  "DNSConfig": null,
#!  |  "ReadinessGates": null,
#!  |
#> merge {spec: {hostNetwork: true}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -141,7 +141,7 @@
#!  |    "Ports": [
#!  |     {
#!  |      "Name": "",
#!  |-     "HostPort": 0,
#!  |+     "HostPort": 80,
#!  |      "ContainerPort": 80,
#!  |      "Protocol": "TCP",
#!  |      "HostIP": ""
#!  |@@ -204,7 +204,7 @@
#!  |  "AutomountServiceAccountToken": null,
#!  |  "NodeName": "",
#!  |  "SecurityContext": {
#!  |-  "HostNetwork": false,
#!  |+  "HostNetwork": true,
#!  |   "HostPID": false,
#!  |   "HostIPC": false,
#!  |   "ShareProcessNamespace": null,
#!  |
#> merge {spec: {schedulingGates: [{name: a}]}}
#! spec.schedulingGates[0].name: Forbidden: only deletion is allowed, but found new scheduling gate 'a'
#> merge {spec: {ephemeralContainers: [{name: d, image: x}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -192,7 +192,40 @@
#!  |    "TTY": false
#!  |   }
#!  |  ],
#!  |- "EphemeralContainers": null,
#!  |+ "EphemeralContainers": [
#!  |+  {
#!  |+   "Name": "d",
#!  |+   "Image": "x",
#!  |+   "Command": null,
#!  |+   "Args": null,
#!  |+   "WorkingDir": "",
#!  |+   "Ports": null,
#!  |+   "EnvFrom": null,
#!  |+   "Env": null,
#!  |+   "Resources": {
#!  |+    "Limits": null,
#!  |+    "Requests": null,
#!  |+    "Claims": null
#!  |+   },
#!  |+   "ResizePolicy": null,
#!  |+   "RestartPolicy": null,
#!  |+   "RestartPolicyRules": null,
#!  |+   "VolumeMounts": null,
#!  |+   "VolumeDevices": null,
#!  |+   "LivenessProbe": null,
#!  |+   "ReadinessProbe": null,
#!  |+   "StartupProbe": null,
#!  |+   "Lifecycle": null,
#!  |+   "TerminationMessagePath": "/dev/termination-log",
#!  |+   "TerminationMessagePolicy": "File",
#!  |+   "ImagePullPolicy": "Always",
#!  |+   "SecurityContext": null,
#!  |+   "Stdin": false,
#!  |+   "StdinOnce": false,
#!  |+   "TTY": false,
#!  |+   "TargetContainerName": ""
#!  |+  }
#!  |+ ],
#!  |  "RestartPolicy": "Always",
#!  |  "TerminationGracePeriodSeconds": 30,
#!  |  "ActiveDeadlineSeconds": 50,
#!  |
#> strategic part=ephemeralcontainers {spec: {ephemeralContainers: [{name: d, image: x}]}}
#= {"managers": {"changer Update ephemeralcontainers": {"f:spec": {"f:ephemeralContainers": {".": {}, "k:{\"name\":\"d\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}}}}, "metadata": {"generation": 6}, "spec": {"ephemeralContainers": [{"image": "x", "imagePullPolicy": "Always", "name": "d", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}]}}
#> strategic part=ephemeralcontainers {spec: {ephemeralContainers: [{name: d, image: z}]}}
#! spec.ephemeralContainers: Forbidden: existing ephemeral containers "d" may not be changed
#!  |@@ -1,6 +1,6 @@
#!  | {
#!  |  "Name": "d",
#!  |- "Image": "x",
#!  |+ "Image": "z",
#!  |  "Command": null,
#!  |  "Args": null,
#!  |  "WorkingDir": "",
#!  |
#> strategic part=ephemeralcontainers {spec: {ephemeralContainers: [{name: a, image: z}]}}
#! spec.ephemeralContainers[0].name: Duplicate value: "a"
#> strategic part=resize {spec: {containers: [{name: a, resources: {requests: {cpu: 150m}}}]}}
#= {"managers": {"changer Update resize": {"f:spec": {"f:containers": {"k:{\"name\":\"a\"}": {"f:resources": {"f:requests": {"f:cpu": {}}}}}}}, "maker Update": {"f:spec": {"f:containers": {"k:{\"name\":\"a\"}": {"f:resources": {"f:requests": {".": null, "f:cpu": null}}}}}}}, "metadata": {"generation": 7}, "spec": {"containers": {"[0]": {"resources": {"requests": {"cpu": "150m"}}}}}}
#> strategic part=resize {spec: {containers: [{name: a, resources: {requests: {cpu: 300m}}}]}}
#! spec.containers[0].resources.requests: Invalid value: "300m": must be less than or equal to cpu limit of 200m
#> strategic part=resize {spec: {containers: [{name: a, resources: {limits: {cpu: null}, requests: {cpu: null}}}]}}
#! spec: Invalid value: "Burstable": Pod QOS Class may not change as a result of resizing
#! spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed
#! spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed
#> strategic part=resize {spec: {containers: [{name: a, resources: {limits: {memory: 1Gi}}}]}}
#= {"managers": {"changer Update resize": {"f:spec": {"f:containers": {"k:{\"name\":\"a\"}": {"f:resources": {"f:limits": {"f:memory": {}}, "f:requests": {"f:memory": {}}}}}}}}, "metadata": {"generation": 8}, "spec": {"containers": {"[0]": {"resources": {"limits": {"memory": "1Gi"}, "requests": {"memory": "1Gi"}}}}}}
#> merge part=status {status: {phase: Foo}}
#= {"managers": {"changer Update status": {"f:status": {"f:phase": {}}}}, "status": {"phase": "Foo"}}
#> merge part=status {status: {conditions: [{type: Ready, status: "True"}]}}
#= {"managers": {"changer Update status": {"f:status": {"f:conditions": {".": {}, "k:{\"type\":\"Ready\"}": {".": {}, "f:lastProbeTime": {}, "f:lastTransitionTime": {}, "f:status": {}, "f:type": {}}}}}}, "status": {"conditions": [{"lastProbeTime": null, "lastTransitionTime": null, "status": "True", "type": "Ready"}]}}
#> strategic part=status {status: {conditions: [{type: Initialized, status: "True"}]}}
#= {"managers": {"changer Update status": {"f:status": {"f:conditions": {"k:{\"type\":\"Initialized\"}": {".": {}, "f:lastProbeTime": {}, "f:lastTransitionTime": {}, "f:status": {}, "f:type": {}}}}}}, "status": {"conditions": [{"lastProbeTime": null, "lastTransitionTime": null, "status": "True", "type": "Initialized"}, {"lastProbeTime": null, "lastTransitionTime": null, "status": "True", "type": "Ready"}]}}
#> merge {metadata: {name: other}}
#! the name of the object (other) does not match the name on the URL (pod)
#> merge {metadata: {namespace: other}}
#! the namespace of the provided object does not match the namespace sent on the request
#> merge {metadata: {uid: abc}}
#! metadata.uid: Invalid value: "abc": field is immutable
#> merge {metadata: {resourceVersion: "1"}}
#! Operation cannot be fulfilled on pods "pod": the object has been modified; please apply your changes to the latest version and try again
#> merge {metadata: {creationTimestamp: null}}
#= unchanged
#> merge {metadata: {generation: 44}}
#= unchanged
#> merge {metadata: {deletionTimestamp: "2020-01-01T00:00:00Z"}}
#! metadata.deletionTimestamp: Invalid value: "TIME": field is immutable
#> merge {metadata: {finalizers: [a]}}
#! metadata.finalizers[0]: Invalid value: "a": name is neither a standard finalizer name nor is it fully qualified
#> merge {metadata: {finalizers: [a/b, a/b]}}
#= {"managers": {"changer Update": {"f:metadata": {"f:finalizers": {".": {}, "v:\"a/b\"": {}}}}}, "metadata": {"finalizers": ["a/b", "a/b"]}}
#> merge {metadata: {finalizers: null}}
#= {"managers": {"changer Update": {"f:metadata": {"f:finalizers": null}}}, "metadata": {"finalizers": null}}
#> merge {metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: x}]}}
#! metadata.ownerReferences.uid: Invalid value: "": must not be empty
#> merge {metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: x, uid: a, controller: true}, {apiVersion: v1, kind: Pod, name: yy, uid: b, controller: true}]}}
#! metadata.ownerReferences: Invalid value: [{"apiVersion":"v1","kind":"Pod","name":"x","uid":"a","controller":true},{"apiVersion":"v1","kind":"Pod","name":"yy","uid":"b","controller":true}]: Only one reference can have Controller set to true. Found "true" in references for Pod/x and Pod/yy
#> merge {metadata: {ownerReferences: [{apiVersion: v1, kind: Event, name: x, uid: a}]}}
#! metadata.ownerReferences: Invalid value: {"apiVersion":"v1","kind":"Event","name":"x","uid":"a"}: /v1, Kind=Event is disallowed from being an owner
#> merge {metadata: {labels: {"a b": c}}}
#! metadata.labels: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#> merge {metadata: {annotations: {"a b": c}}}
#! metadata.annotations: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#> strategic {spec: {foo: bar}}
#! patch: Invalid value: "map[spec:map[foo:bar]]": strict decoding error: unknown field "spec.foo"
#> json [{op: replace, path: /metadata/labels/a, value: z}]
#= {"metadata": {"labels": {"a": "z"}}}
#> json [{op: test, path: /metadata/labels/a, value: q}]
#! the server rejected our request due to an error in our request
#> json [{op: remove, path: /metadata/labels/nope}]
#! the server rejected our request due to an error in our request
#> json [{op: add, path: /metadata/labels/x/w, value: z}]
#! the server rejected our request due to an error in our request
#> json [{op: fry, path: /metadata/labels/a, value: z}]
#! the server rejected our request due to an error in our request
#> json [{op: replace, path: /metadata/labels/nope, value: z}]
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {"f:nope": {}}}}}, "metadata": {"labels": {"nope": "z"}}}
#> json [{op: copy, from: /metadata/labels/a, path: /metadata/labels/q}]
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {"f:q": {}}}}}, "metadata": {"labels": {"q": "z"}}}
#> json [{op: move, from: /metadata/labels/q, path: /metadata/labels/r}]
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {"f:q": null, "f:r": {}}}}}, "metadata": {"labels": {"q": null, "r": "z"}}}
#> json {op: remove}
#! error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp
#> json [{op: remove}]
#! the server rejected our request due to an error in our request
#> merge [1]
#! error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}
#> strategic [1]
#! json: cannot unmarshal array into Go value of type map[string]interface {}
#> merge {}
#= unchanged
#> put {spec: {containers: null}}
#! spec.containers: Required value
#! spec.containers: Forbidden: pod updates may not add or remove containers
#> put {metadata: {resourceVersion: null}, spec: {nodeName: foo}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -237,7 +237,7 @@
#!  |  },
#!  |  "ServiceAccountName": "default",
#!  |  "AutomountServiceAccountToken": null,
#!  |- "NodeName": "",
#!  |+ "NodeName": "foo",
#!  |  "SecurityContext": {
#!  |   "HostNetwork": false,
#!  |   "HostPID": false,
#!  |
#> put {metadata: {resourceVersion: "1"}}
#! Operation cannot be fulfilled on pods "pod": the object has been modified; please apply your changes to the latest version and try again
#> put {metadata: {uid: x}}
#! Operation cannot be fulfilled on pods "pod": StorageError: invalid object, Code: 4, Key: /registry/pods/default/pod, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: x, UID in object meta: UID
#> put {metadata: {name: x}}
#! the name of the object (x) does not match the name on the URL (pod)
#> put {metadata: {name: null}}
#! the name of the object (pod based on URL) was undeterminable: name must be provided
#> put {metadata: {namespace: x}}
#! the namespace of the provided object does not match the namespace sent on the request
#> delete {preconditions: {uid: abc}}
#! Operation cannot be fulfilled on Pod "pod": the UID in the precondition (abc) does not match the UID in record (UID). The object might have been deleted and then recreated
#> delete {preconditions: {resourceVersion: "1"}}
#! Operation cannot be fulfilled on Pod "pod": the ResourceVersion in the precondition (1) does not match the ResourceVersion in record (N). The object might have been modified
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: deploy}
spec:
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}
#> create
#= {"apiVersion": "apps/v1", "kind": "Deployment", "managers": {"maker Update": {"f:spec": {"f:progressDeadlineSeconds": {}, "f:replicas": {}, "f:revisionHistoryLimit": {}, "f:selector": {}, "f:strategy": {"f:rollingUpdate": {".": {}, "f:maxSurge": {}, "f:maxUnavailable": {}}, "f:type": {}}, "f:template": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}, "f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}}}}, "metadata": {"generation": 1, "name": "deploy", "namespace": "default"}, "spec": {"progressDeadlineSeconds": 600, "replicas": 1, "revisionHistoryLimit": 10, "selector": {"matchLabels": {"a": "b"}}, "strategy": {"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}, "type": "RollingUpdate"}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}}, "status": {}}
#> merge {spec: {selector: {matchLabels: {a: c}}}}
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#> merge {spec: {selector: {matchLabels: {a: c}}, template: {metadata: {labels: {a: c}}}}}
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#> merge {spec: {template: {metadata: {labels: {a: c}}}}}
#! spec.template.metadata.labels: Invalid value: {"a":"c"}: `selector` does not match template `labels`
#> merge {spec: {replicas: -1}}
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
#> merge {spec: {replicas: null}}
#= unchanged
#> merge {spec: {replicas: 3}}
#= {"managers": {"changer Update": {"f:spec": {"f:replicas": {}}}, "maker Update": {"f:spec": {"f:replicas": null}}}, "metadata": {"generation": 2}, "spec": {"replicas": 3}}
#> merge {spec: {replicas: 3}}
#= unchanged
#> merge {metadata: {annotations: {x: yes1}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:annotations": {".": {}, "f:x": {}}}}}, "metadata": {"annotations": {"x": "yes1"}, "generation": 3}}
#> merge {metadata: {labels: {x: yes1}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {".": {}, "f:x": {}}}}}, "metadata": {"labels": {"x": "yes1"}}}
#> merge {spec: {strategy: {type: Recreate}}}
#! spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'
#> strategic {spec: {strategy: {type: Recreate}}}
#! spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'
#> strategic {spec: {strategy: {$retainKeys: [type], type: Recreate}}}
#= {"managers": {"changer Update": {"f:spec": {"f:strategy": {"f:type": {}}}}, "maker Update": {"f:spec": {"f:strategy": null}}}, "metadata": {"generation": 4}, "spec": {"strategy": {"rollingUpdate": null, "type": "Recreate"}}}
#> merge {spec: {strategy: {type: RollingUpdate}}}
#= {"managers": {"changer Update": {"f:spec": {"f:strategy": {"f:rollingUpdate": {".": {}, "f:maxSurge": {}, "f:maxUnavailable": {}}}}}}, "metadata": {"generation": 5}, "spec": {"strategy": {"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}, "type": "RollingUpdate"}}}
#> merge {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}}
#! spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0
#> strategic {spec: {template: {spec: {containers: [{name: c, image: "nginx:2"}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:image": {}}}}}}}, "maker Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:image": null}}}}}}}, "metadata": {"generation": 6}, "spec": {"template": {"spec": {"containers": {"[0]": {"image": "nginx:2"}}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: d, image: "nginx:2"}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"d\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}}}}}}, "metadata": {"generation": 7}, "spec": {"template": {"spec": {"containers": [{"image": "nginx:2", "imagePullPolicy": "IfNotPresent", "name": "d", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}, {"image": "nginx:2", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}]}}}}
#> strategic {spec: {template: {spec: {containers: [{name: d, $patch: delete}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"d\"}": null}}}}}}, "metadata": {"generation": 8}, "spec": {"template": {"spec": {"containers": [{"image": "nginx:2", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}]}}}}
#> strategic {spec: {template: {spec: {containers: [{image: "nginx:2"}]}}}}
#! map: map[image:nginx:2] does not contain declared merge key: name
#> strategic {spec: {template: {spec: {containers: [{name: c, env: [{name: A, value: "1"}, {name: B, value: "2"}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:env": {".": {}, "k:{\"name\":\"A\"}": {".": {}, "f:name": {}, "f:value": {}}, "k:{\"name\":\"B\"}": {".": {}, "f:name": {}, "f:value": {}}}}}}}}}}, "metadata": {"generation": 9}, "spec": {"template": {"spec": {"containers": {"[0]": {"env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]}}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: c, env: [{name: C, value: "1"}], $setElementOrder/env: [{name: C}, {name: A}, {name: B}]}], $setElementOrder/containers: [{name: c}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:env": {"k:{\"name\":\"C\"}": {".": {}, "f:name": {}, "f:value": {}}}}}}}}}}, "metadata": {"generation": 10}, "spec": {"template": {"spec": {"containers": {"[0]": {"env": [{"name": "C", "value": "1"}, {"name": "A", "value": "1"}, {"name": "B", "value": "2"}]}}}}}}
#> strategic {spec: {template: {spec: {$setElementOrder/containers: [{name: d}], containers: [{name: c, image: x}]}}}}
#! The order in patch list:
#!  |[map[image:x name:c]]
#!  | doesn't match $setElementOrder list:
#!  |[map[name:d]]
#!  |
#> strategic {spec: {template: {spec: {containers: [{name: c, env: [{name: A, $patch: delete}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:env": {"k:{\"name\":\"A\"}": null}}}}}}}}, "metadata": {"generation": 11}, "spec": {"template": {"spec": {"containers": {"[0]": {"env": [{"name": "C", "value": "1"}, {"name": "B", "value": "2"}]}}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: c, env: [{$patch: replace}, {name: Z}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:env": {"k:{\"name\":\"B\"}": null, "k:{\"name\":\"C\"}": null, "k:{\"name\":\"Z\"}": {".": {}, "f:name": {}}}}}}}}}}, "metadata": {"generation": 12}, "spec": {"template": {"spec": {"containers": {"[0]": {"env": [{"name": "Z"}]}}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: c, ports: [{containerPort: 80}, {containerPort: 81}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:ports": {".": {}, "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {".": {}, "f:containerPort": {}, "f:protocol": {}}, "k:{\"containerPort\":81,\"protocol\":\"TCP\"}": {".": {}, "f:containerPort": {}, "f:protocol": {}}}}}}}}}}, "metadata": {"generation": 13}, "spec": {"template": {"spec": {"containers": {"[0]": {"ports": [{"containerPort": 80, "protocol": "TCP"}, {"containerPort": 81, "protocol": "TCP"}]}}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: c, ports: [{containerPort: 80, name: http}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:ports": {"k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {"f:name": {}}}}}}}}}}, "metadata": {"generation": 14}, "spec": {"template": {"spec": {"containers": {"[0]": {"ports": {"[0]": {"name": "http"}}}}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: c, ports: [{containerPort: 80, protocol: UDP}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:ports": {"k:{\"containerPort\":80,\"protocol\":\"TCP\"}": null, "k:{\"containerPort\":80,\"protocol\":\"UDP\"}": {".": {}, "f:containerPort": {}, "f:name": {}, "f:protocol": {}}}}}}}}}}, "metadata": {"generation": 15}, "spec": {"template": {"spec": {"containers": {"[0]": {"ports": {"[0]": {"protocol": "UDP"}}}}}}}}
#> strategic {spec: {template: {spec: {$patch: replace, containers: [{name: c, image: z}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:env": null, "f:imagePullPolicy": {}, "f:ports": null}}}}}}, "maker Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:imagePullPolicy": null}}}}}}}, "metadata": {"generation": 16}, "spec": {"template": {"spec": {"containers": {"[0]": {"env": null, "image": "z", "imagePullPolicy": "Always", "ports": null}}}}}}
#> strategic {spec: {template: {spec: {containers: {name: c}}}}}
#! patch: Invalid value: "map[spec:map[template:map[spec:map[containers:map[name:c]]]]]": cannot restore slice from map
#> strategic {metadata: {finalizers: [a/b]}}
#= {"managers": {"changer Update": {"f:metadata": {"f:finalizers": {".": {}, "v:\"a/b\"": {}}}}}, "metadata": {"finalizers": ["a/b"]}}
#> strategic {metadata: {finalizers: [a/c]}}
#= {"managers": {"changer Update": {"f:metadata": {"f:finalizers": {"v:\"a/c\"": {}}}}}, "metadata": {"finalizers": ["a/c", "a/b"]}}
#> strategic {metadata: {$deleteFromPrimitiveList/finalizers: [a/b, a/c]}}
#= {"managers": {"changer Update": {"f:metadata": {"f:finalizers": null}}}, "metadata": {"finalizers": null}}
#> strategic {$patch: foo}
#! unknown patch type: foo in map: map[$patch:foo]
#> merge {spec: {template: {spec: {restartPolicy: Never}}}}
#! spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
#> merge {spec: {template: {spec: {activeDeadlineSeconds: 5}}}}
#! spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported
#> merge {spec: {progressDeadlineSeconds: 0}}
#! spec.progressDeadlineSeconds: Invalid value: 0: must be greater than minReadySeconds
#> merge {spec: {progressDeadlineSeconds: null}}
#= unchanged
#> merge {spec: {paused: true}}
#= {"managers": {"changer Update": {"f:spec": {"f:paused": {}}}}, "metadata": {"generation": 17}, "spec": {"paused": true}}
#> merge {spec: {paused: false}}
#= {"managers": {"changer Update": {"f:spec": {"f:paused": null}}}, "metadata": {"generation": 18}, "spec": {"paused": null}}
#> merge {status: {replicas: 4}}
#= unchanged
#> merge part=status {status: {replicas: 4}}
#= {"managers": {"changer Update status": {"f:status": {"f:replicas": {}}}}, "status": {"replicas": 4}}
#> merge part=status {spec: {replicas: 9}, metadata: {labels: {q: r}}}
#= unchanged
#> merge part=scale {spec: {replicas: 5}}
#= {"spec": {"replicas": 5}}
#> merge part=scale {spec: {replicas: -5}}
#! spec.replicas: Invalid value: -5: must be greater than or equal to 0
#> merge part=scale {metadata: {resourceVersion: "1"}, spec: {replicas: 5}}
#! Operation cannot be fulfilled on deployments.apps "deploy": the object has been modified; please apply your changes to the latest version and try again
#> strategic part=scale {spec: {replicas: 6}}
#= {"spec": {"replicas": 6}}
#> json part=scale [{op: replace, path: /spec/replicas, value: 2}]
#= {"spec": {"replicas": 2}}
#> put part=scale {spec: {replicas: 7}}
#= {"spec": {"replicas": 7}}
#> put part=scale {spec: {replicas: 7}}
#= unchanged
#> put part=scale {metadata: {resourceVersion: "1"}, spec: {replicas: 7}}
#! Operation cannot be fulfilled on deployments.apps "deploy": the object has been modified; please apply your changes to the latest version and try again
#> apply part=scale manager=m {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 2}}
#! Apply failed with 1 conflict: conflict with "changer" with subresource "scale" using autoscaling/v1: .spec.replicas
#> delete {propagationPolicy: Foreground}
#= {"metadata": {"deletionGracePeriodSeconds": 0, "deletionTimestamp": "T", "finalizers": ["foregroundDeletion"], "generation": 23}}
#> merge {spec: {replicas: 1}}
#= {"managers": {"changer Update": {"f:spec": {"f:replicas": {}}}, "changer Update scale": null}, "metadata": {"generation": 24}, "spec": {"replicas": 1}}
#> merge {metadata: {finalizers: [a/b]}}
#! metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"a/b"}
#> merge {metadata: {finalizers: null}}
#= unchanged
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: rs}
spec:
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}
#> create
#= {"apiVersion": "apps/v1", "kind": "ReplicaSet", "managers": {"maker Update": {"f:spec": {"f:replicas": {}, "f:selector": {}, "f:template": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}, "f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}}}}, "metadata": {"generation": 1, "name": "rs", "namespace": "default"}, "spec": {"replicas": 1, "selector": {"matchLabels": {"a": "b"}}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}}, "status": {"replicas": 0}}
#> merge {spec: {selector: {matchLabels: {a: c}}}}
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#> merge {spec: {selector: {matchLabels: {a: c}}, template: {metadata: {labels: {a: c}}}}}
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#> merge {spec: {replicas: -1, minReadySeconds: -1}}
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
#! spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0
#> merge {spec: {minReadySeconds: 5}}
#= {"managers": {"changer Update": {"f:spec": {"f:minReadySeconds": {}}}}, "metadata": {"generation": 2}, "spec": {"minReadySeconds": 5}}
#> merge part=scale {spec: {replicas: 2}}
#= {"spec": {"replicas": 2}}
#> delete {propagationPolicy: Orphan}
#= {"metadata": {"deletionGracePeriodSeconds": 0, "deletionTimestamp": "T", "finalizers": ["orphan"], "generation": 4}}
#> delete {propagationPolicy: Foreground}
#= {"metadata": {"finalizers": ["foregroundDeletion"]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sts}
spec:
  serviceName: x
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1", volumeMounts: [{name: d, mountPath: /d}]}]}}
  volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
#> create
#= {"apiVersion": "apps/v1", "kind": "StatefulSet", "managers": {"maker Update": {"f:spec": {"f:persistentVolumeClaimRetentionPolicy": {".": {}, "f:whenDeleted": {}, "f:whenScaled": {}}, "f:podManagementPolicy": {}, "f:replicas": {}, "f:revisionHistoryLimit": {}, "f:selector": {}, "f:serviceName": {}, "f:template": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}, "f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}, "f:volumeMounts": {".": {}, "k:{\"mountPath\":\"/d\"}": {".": {}, "f:mountPath": {}, "f:name": {}}}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}, "f:updateStrategy": {"f:rollingUpdate": {".": {}, "f:partition": {}}, "f:type": {}}, "f:volumeClaimTemplates": {}}}}, "metadata": {"generation": 1, "name": "sts", "namespace": "default"}, "spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"}, "podManagementPolicy": "OrderedReady", "replicas": 1, "revisionHistoryLimit": 10, "selector": {"matchLabels": {"a": "b"}}, "serviceName": "x", "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File", "volumeMounts": [{"mountPath": "/d", "name": "d"}]}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}, "updateStrategy": {"rollingUpdate": {"partition": 0}, "type": "RollingUpdate"}, "volumeClaimTemplates": [{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "d"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "volumeMode": "Filesystem"}, "status": {"phase": "Pending"}}]}, "status": {"availableReplicas": 0, "replicas": 0}}
#> merge {spec: {serviceName: yes1}}
#! spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
#> merge {spec: {selector: {matchLabels: {a: c}}}}
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#! spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
#> merge {spec: {podManagementPolicy: Parallel}}
#! spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
#> merge {spec: {podManagementPolicy: Foo}}
#! spec.podManagementPolicy: Invalid value: "Foo": must be 'OrderedReady' or 'Parallel'
#! spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
#> merge {spec: {volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}]}}
#! spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
#> merge {spec: {volumeClaimTemplates: null}}
#! spec.template.spec.containers[0].volumeMounts[0].name: Not found: "d"
#! spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden
#> merge {spec: {replicas: 2, ordinals: {start: 1}, minReadySeconds: 2, revisionHistoryLimit: 2, updateStrategy: {rollingUpdate: {partition: 2}}, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}}
#= {"managers": {"changer Update": {"f:spec": {"f:minReadySeconds": {}, "f:ordinals": {".": {}, "f:start": {}}, "f:persistentVolumeClaimRetentionPolicy": {"f:whenScaled": {}}, "f:replicas": {}, "f:revisionHistoryLimit": {}, "f:updateStrategy": {"f:rollingUpdate": {"f:partition": {}}}}}, "maker Update": {"f:spec": {"f:persistentVolumeClaimRetentionPolicy": {"f:whenScaled": null}, "f:replicas": null, "f:revisionHistoryLimit": null, "f:updateStrategy": {"f:rollingUpdate": {".": null, "f:partition": null}}}}}, "metadata": {"generation": 2}, "spec": {"minReadySeconds": 2, "ordinals": {"start": 1}, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}, "replicas": 2, "revisionHistoryLimit": 2, "updateStrategy": {"rollingUpdate": {"partition": 2}}}}
#> merge {spec: {updateStrategy: {type: OnDelete}}}
#! spec.updateStrategy.rollingUpdate: Invalid value: {"Partition":2,"MaxUnavailable":null}: only allowed for updateStrategy 'RollingUpdate'
#> merge {spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}}
#= {"managers": {"changer Update": {"f:spec": {"f:updateStrategy": {"f:rollingUpdate": null, "f:type": {}}}}, "maker Update": {"f:spec": {"f:updateStrategy": null}}}, "metadata": {"generation": 3}, "spec": {"updateStrategy": {"rollingUpdate": null, "type": "OnDelete"}}}
#> merge {spec: {replicas: -1}}
#! spec.replicas: Invalid value: -1: must be greater than or equal to 0
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: ds}
spec:
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}
#> merge {spec: {selector: {matchLabels: {a: c}}}}
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#> merge {spec: {selector: {matchLabels: {a: c}}, template: {metadata: {labels: {a: c}}}}}
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#> merge {spec: {template: {metadata: {labels: {x: c}}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:metadata": {"f:labels": {"f:x": {}}}}}}}, "metadata": {"annotations": {"deprecated.daemonset.template.generation": "2"}, "generation": 2}, "spec": {"template": {"metadata": {"labels": {"x": "c"}}}}}
#> merge {spec: {template: {metadata: {annotations: {x: c}}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:metadata": {"f:annotations": {".": {}, "f:x": {}}}}}}}, "metadata": {"annotations": {"deprecated.daemonset.template.generation": "3"}, "generation": 3}, "spec": {"template": {"metadata": {"annotations": {"x": "c"}}}}}
#> merge {spec: {minReadySeconds: 4}}
#= {"managers": {"changer Update": {"f:spec": {"f:minReadySeconds": {}}}}, "metadata": {"generation": 4}, "spec": {"minReadySeconds": 4}}
#> merge {metadata: {annotations: {x: c}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:annotations": {"f:x": {}}}}}, "metadata": {"annotations": {"x": "c"}}}
#> merge {spec: {updateStrategy: {rollingUpdate: {maxSurge: 1}}}}
#! spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero
#> merge {spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:updateStrategy": {"f:rollingUpdate": {"f:maxSurge": {}, "f:maxUnavailable": {}}}}}, "maker Update": {"f:spec": {"f:updateStrategy": {"f:rollingUpdate": {".": null, "f:maxSurge": null, "f:maxUnavailable": null}}}}}, "metadata": {"generation": 5}, "spec": {"updateStrategy": {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}}}
#> merge {spec: {updateStrategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}}
#! spec.updateStrategy.rollingUpdate.maxUnavailable: Required value: cannot be 0 when maxSurge is 0
#> merge {spec: {updateStrategy: {type: OnDelete}}}
#= {"managers": {"changer Update": {"f:spec": {"f:updateStrategy": {"f:type": {}}}}, "maker Update": {"f:spec": {"f:updateStrategy": {"f:type": null}}}}, "metadata": {"generation": 6}, "spec": {"updateStrategy": {"type": "OnDelete"}}}
#> merge {spec: {updateStrategy: {type: Foo}}}
#! spec.updateStrategy: Unsupported value: {"Type":"Foo","RollingUpdate":{"MaxUnavailable":0,"MaxSurge":1}}: supported values: "RollingUpdate", "OnDelete"
#> merge part=scale {spec: {replicas: 2}}
#! the server could not find the requested resource
---
apiVersion: batch/v1
kind: Job
metadata: {name: job}
spec:
  template: {spec: {restartPolicy: Never, containers: [{name: c, image: "nginx:1"}]}}
#> create
#= {"apiVersion": "batch/v1", "kind": "Job", "managers": {"maker Update": {"f:spec": {"f:backoffLimit": {}, "f:completionMode": {}, "f:completions": {}, "f:manualSelector": {}, "f:parallelism": {}, "f:podReplacementPolicy": {}, "f:suspend": {}, "f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}}}}, "metadata": {"generation": 1, "labels": {"batch.kubernetes.io/controller-uid": "UID", "batch.kubernetes.io/job-name": "job", "controller-uid": "UID", "job-name": "job"}, "name": "job", "namespace": "default"}, "spec": {"backoffLimit": 6, "completionMode": "NonIndexed", "completions": 1, "manualSelector": false, "parallelism": 1, "podReplacementPolicy": "TerminatingOrFailed", "selector": {"matchLabels": {"batch.kubernetes.io/controller-uid": "UID"}}, "suspend": false, "template": {"metadata": {"labels": {"batch.kubernetes.io/controller-uid": "UID", "batch.kubernetes.io/job-name": "job", "controller-uid": "UID", "job-name": "job"}}, "spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Never", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}}, "status": {}}
#> merge {spec: {completions: 3}}
#! spec.completions: Invalid value: 3: field is immutable
#> merge {spec: {parallelism: 3}}
#= {"managers": {"changer Update": {"f:spec": {"f:parallelism": {}}}, "maker Update": {"f:spec": {"f:parallelism": null}}}, "metadata": {"generation": 2}, "spec": {"parallelism": 3}}
#> merge {spec: {parallelism: -3}}
#! spec.parallelism: Invalid value: -3: must be greater than or equal to 0
#> merge {spec: {backoffLimit: 3}}
#= {"managers": {"changer Update": {"f:spec": {"f:backoffLimit": {}}}, "maker Update": {"f:spec": {"f:backoffLimit": null}}}, "metadata": {"generation": 3}, "spec": {"backoffLimit": 3}}
#> merge {spec: {backoffLimit: -3}}
#! spec.backoffLimit: Invalid value: -3: must be greater than or equal to 0
#> merge {spec: {activeDeadlineSeconds: 30}}
#= {"managers": {"changer Update": {"f:spec": {"f:activeDeadlineSeconds": {}}}}, "metadata": {"generation": 4}, "spec": {"activeDeadlineSeconds": 30}}
#> merge {spec: {ttlSecondsAfterFinished: 30}}
#= {"managers": {"changer Update": {"f:spec": {"f:ttlSecondsAfterFinished": {}}}}, "metadata": {"generation": 5}, "spec": {"ttlSecondsAfterFinished": 30}}
#> merge {spec: {suspend: true}}
#= {"managers": {"changer Update": {"f:spec": {"f:suspend": {}}}, "maker Update": {"f:spec": {"f:suspend": null}}}, "metadata": {"generation": 6}, "spec": {"suspend": true}}
#> merge {spec: {suspend: false}}
#= {"metadata": {"generation": 7}, "spec": {"suspend": false}}
#> merge {spec: {completionMode: Indexed}}
#! spec.completionMode: Invalid value: "Indexed": field is immutable
#> merge {spec: {completionMode: Indexed, completions: 1}}
#! spec.completionMode: Invalid value: "Indexed": field is immutable
#> merge {spec: {manualSelector: true}}
#= {"managers": {"changer Update": {"f:spec": {"f:manualSelector": {}}}, "maker Update": {"f:spec": {"f:manualSelector": null}}}, "metadata": {"generation": 8}, "spec": {"manualSelector": true}}
#> merge {spec: {selector: {matchLabels: {a: b}}}}
#! spec.template.metadata.labels: Invalid value: {"batch.kubernetes.io/controller-uid":"UID","batch.kubernetes.io/job-name":"job","controller-uid":"UID","job-name":"job"}: `selector` does not match template `labels`
#! spec.selector: Invalid value: {"matchLabels":{"a":"b","batch.kubernetes.io/controller-uid":"UID"}}: field is immutable
#> merge {spec: {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}}
#! spec.podReplacementPolicy: Unsupported value: "TerminatingOrFailed": supported values: "Failed"
#! spec.podFailurePolicy: Invalid value: {"Rules":[{"Action":"Ignore","OnExitCodes":null,"OnPodConditions":[{"Type":"DisruptionTarget","Status":"True"}]}]}: field is immutable
#> merge {spec: {podReplacementPolicy: Failed}}
#= {"managers": {"changer Update": {"f:spec": {"f:podReplacementPolicy": {}}}, "maker Update": {"f:spec": {"f:podReplacementPolicy": null}}}, "metadata": {"generation": 9}, "spec": {"podReplacementPolicy": "Failed"}}
#> merge {spec: {managedBy: a/b}}
#! spec.managedBy: Invalid value: "a/b": field is immutable
#> merge {spec: {template: {metadata: {labels: {a: b}}}}}
#! spec.template: Invalid value: {"labels":{"a":"b","batch.kubernetes.io/controller-uid":"UID","batch.kubernetes.io/job-name":"job","controller-uid":"UID","job-name":"job"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"c","Image":"nginx:1","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
#> strategic {spec: {template: {spec: {containers: [{name: c, image: "nginx:2"}]}}}}
#! spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"UID","batch.kubernetes.io/job-name":"job","controller-uid":"UID","job-name":"job"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"c","Image":"nginx:2","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
#> merge {spec: {template: {spec: {restartPolicy: OnFailure}}}}
#! spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"UID","batch.kubernetes.io/job-name":"job","controller-uid":"UID","job-name":"job"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"c","Image":"nginx:1","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"OnFailure","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":null,"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":null,"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
#> merge {metadata: {annotations: {x: c}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:annotations": {".": {}, "f:x": {}}}}}, "metadata": {"annotations": {"x": "c"}}}
#> merge part=scale {spec: {replicas: 2}}
#! the server could not find the requested resource
#> delete
#~ child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning
#= {"metadata": {"deletionGracePeriodSeconds": 0, "deletionTimestamp": "T", "finalizers": ["orphan"], "generation": 10}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: suspended}
spec:
  suspend: true
  completionMode: Indexed
  completions: 2
  parallelism: 2
  template: {metadata: {labels: {q: r}}, spec: {restartPolicy: Never, nodeSelector: {a: b}, containers: [{name: c, image: "nginx:1"}]}}
#> merge {spec: {completions: 3}}
#! spec.completions: Invalid value: 3: can only be modified in tandem with spec.parallelism
#> merge {spec: {completions: 3, parallelism: 3}}
#= {"managers": {"changer Update": {"f:spec": {"f:completions": {}, "f:parallelism": {}}}, "maker Update": {"f:spec": {"f:completions": null, "f:parallelism": null}}}, "metadata": {"generation": 2}, "spec": {"completions": 3, "parallelism": 3}}
#> merge {spec: {template: {spec: {nodeSelector: {a: c}, tolerations: [{operator: Exists}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:nodeSelector": {}, "f:tolerations": {}}}}}, "maker Update": {"f:spec": {"f:template": {"f:spec": {"f:nodeSelector": null}}}}}, "metadata": {"generation": 3}, "spec": {"template": {"spec": {"nodeSelector": {"a": "c"}, "tolerations": [{"operator": "Exists"}]}}}}
#> merge {spec: {template: {metadata: {annotations: {x: c}, labels: {x: c}}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:metadata": {"f:annotations": {".": {}, "f:x": {}}, "f:labels": {"f:x": {}}}}}}}, "metadata": {"generation": 4}, "spec": {"template": {"metadata": {"annotations": {"x": "c"}, "labels": {"x": "c"}}}}}
#> strategic {spec: {template: {spec: {containers: [{name: c, image: "nginx:2"}]}}}}
#! spec.template.spec: Invalid value: {"Volumes":null,"InitContainers":null,"Containers":[{"Name":"c","Image":"nginx:2","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":null,"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":{"a":"c"},"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":[{"Key":"","Operator":"Exists","Value":"","Effect":"","TolerationSeconds":null}],"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":null,"ResourceClaims":null,"Resources":null,"HostnameOverride":null}: field is immutable
#> strategic {spec: {template: {spec: {containers: [{name: c, resources: {requests: {cpu: 2}}}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {"f:resources": {"f:requests": {".": {}, "f:cpu": {}}}}}}}}}}, "metadata": {"generation": 5}, "spec": {"template": {"spec": {"containers": {"[0]": {"resources": {"requests": {"cpu": "2"}}}}}}}}
#> merge {spec: {template: {spec: {schedulingGates: [{name: a/b}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:template": {"f:spec": {"f:schedulingGates": {".": {}, "k:{\"name\":\"a/b\"}": {".": {}, "f:name": {}}}}}}}}, "metadata": {"generation": 6}, "spec": {"template": {"spec": {"schedulingGates": [{"name": "a/b"}]}}}}
#> merge {spec: {suspend: false}}
#= {"managers": {"changer Update": {"f:spec": {"f:suspend": {}}}, "maker Update": {"f:spec": {"f:suspend": null}}}, "metadata": {"generation": 7}, "spec": {"suspend": false}}
#> merge {spec: {template: {spec: {nodeSelector: {a: d}}}}}
#! spec.template: Invalid value: {"labels":{"batch.kubernetes.io/controller-uid":"UID","batch.kubernetes.io/job-name":"suspended","controller-uid":"UID","job-name":"suspended","q":"r","x":"c"},"annotations":{"x":"c"},"Spec":{"Volumes":null,"InitContainers":null,"Containers":[{"Name":"c","Image":"nginx:1","Command":null,"Args":null,"WorkingDir":"","Ports":null,"EnvFrom":null,"Env":null,"Resources":{"Limits":null,"Requests":{"cpu":"2"},"Claims":null},"ResizePolicy":null,"RestartPolicy":null,"RestartPolicyRules":null,"VolumeMounts":null,"VolumeDevices":null,"LivenessProbe":null,"ReadinessProbe":null,"StartupProbe":null,"Lifecycle":null,"TerminationMessagePath":"/dev/termination-log","TerminationMessagePolicy":"File","ImagePullPolicy":"IfNotPresent","SecurityContext":null,"Stdin":false,"StdinOnce":false,"TTY":false}],"EphemeralContainers":null,"RestartPolicy":"Never","TerminationGracePeriodSeconds":30,"ActiveDeadlineSeconds":null,"DNSPolicy":"ClusterFirst","NodeSelector":{"a":"d"},"ServiceAccountName":"","AutomountServiceAccountToken":null,"NodeName":"","SecurityContext":{"HostNetwork":false,"HostPID":false,"HostIPC":false,"ShareProcessNamespace":null,"HostUsers":null,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"SupplementalGroups":null,"SupplementalGroupsPolicy":null,"FSGroup":null,"FSGroupChangePolicy":null,"Sysctls":null,"SeccompProfile":null,"AppArmorProfile":null,"SELinuxChangePolicy":null},"ImagePullSecrets":null,"Hostname":"","Subdomain":"","SetHostnameAsFQDN":null,"Affinity":null,"SchedulerName":"default-scheduler","Tolerations":[{"Key":"","Operator":"Exists","Value":"","Effect":"","TolerationSeconds":null}],"HostAliases":null,"PriorityClassName":"","Priority":null,"PreemptionPolicy":null,"DNSConfig":null,"ReadinessGates":null,"RuntimeClassName":null,"Overhead":null,"EnableServiceLinks":null,"TopologySpreadConstraints":null,"OS":null,"SchedulingGates":[{"Name":"a/b"}],"ResourceClaims":null,"Resources":null,"HostnameOverride":null}}: field is immutable
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: cron}
spec:
  schedule: "*/5 * * * *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "nginx:1"}]}}}}
#> create
#= {"apiVersion": "batch/v1", "kind": "CronJob", "managers": {"maker Update": {"f:spec": {"f:concurrencyPolicy": {}, "f:failedJobsHistoryLimit": {}, "f:jobTemplate": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}}}, "f:schedule": {}, "f:successfulJobsHistoryLimit": {}, "f:suspend": {}}}}, "metadata": {"generation": 1, "name": "cron", "namespace": "default"}, "spec": {"concurrencyPolicy": "Allow", "failedJobsHistoryLimit": 1, "jobTemplate": {"metadata": {}, "spec": {"template": {"metadata": {}, "spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Never", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}}}, "schedule": "*/5 * * * *", "successfulJobsHistoryLimit": 3, "suspend": false}, "status": {}}
#> merge {spec: {schedule: "x"}}
#! spec.schedule: Invalid value: "x": expected exactly 5 fields, found 1: [x]
#> merge {spec: {schedule: ""}}
#! spec.schedule: Required value
#> merge {spec: {schedule: "TZ=UTC 1 * * * *"}}
#! spec.schedule: Invalid value: "TZ=UTC 1 * * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead
#> merge {spec: {timeZone: "Foo/Bar"}}
#! spec.timeZone: Invalid value: "Foo/Bar": unknown time zone Foo/Bar
#> merge {spec: {timeZone: "Asia/Taipei"}}
#= {"managers": {"changer Update": {"f:spec": {"f:timeZone": {}}}}, "metadata": {"generation": 2}, "spec": {"timeZone": "Asia/Taipei"}}
#> merge {spec: {timeZone: ""}}
#! spec.timeZone: Invalid value: "": timeZone must be nil or non-empty string
#> merge {spec: {concurrencyPolicy: Foo}}
#! spec.concurrencyPolicy: Unsupported value: "Foo": supported values: "Allow", "Forbid", "Replace"
#> merge {spec: {concurrencyPolicy: Forbid, suspend: true, startingDeadlineSeconds: 5, successfulJobsHistoryLimit: 0, failedJobsHistoryLimit: 0}}
#= {"managers": {"changer Update": {"f:spec": {"f:concurrencyPolicy": {}, "f:failedJobsHistoryLimit": {}, "f:startingDeadlineSeconds": {}, "f:successfulJobsHistoryLimit": {}, "f:suspend": {}}}, "maker Update": {"f:spec": {"f:concurrencyPolicy": null, "f:failedJobsHistoryLimit": null, "f:successfulJobsHistoryLimit": null, "f:suspend": null}}}, "metadata": {"generation": 3}, "spec": {"concurrencyPolicy": "Forbid", "failedJobsHistoryLimit": 0, "startingDeadlineSeconds": 5, "successfulJobsHistoryLimit": 0, "suspend": true}}
#> merge {spec: {startingDeadlineSeconds: -5, successfulJobsHistoryLimit: -1, failedJobsHistoryLimit: -1}}
#! spec.startingDeadlineSeconds: Invalid value: -5: must be greater than or equal to 0
#! spec.successfulJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0
#! spec.failedJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0
#> merge {spec: {jobTemplate: {spec: {template: {spec: {restartPolicy: Always}}}}}}
#! spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"
#> merge {spec: {jobTemplate: {spec: {completions: 4}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:jobTemplate": {"f:spec": {"f:completions": {}}}}}}, "metadata": {"generation": 4}, "spec": {"jobTemplate": {"spec": {"completions": 4}}}}
#> merge {spec: {jobTemplate: {spec: {manualSelector: true}}}}
#! spec.jobTemplate.spec.manualSelector: Unsupported value: true: supported values: "nil", "false"
#> merge {spec: {jobTemplate: {spec: {selector: {matchLabels: {a: b}}}}}}
#! spec.jobTemplate.spec.selector: Invalid value: {"matchLabels":{"a":"b"}}: `selector` will be auto-generated
#> merge {metadata: {annotations: {x: c}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:annotations": {".": {}, "f:x": {}}}}}, "metadata": {"annotations": {"x": "c"}}}
#> merge part=status {status: {active: [{kind: Job, name: x}]}}
#= {"managers": {"changer Update status": {"f:status": {"f:active": {}}}}, "status": {"active": [{"kind": "Job", "name": "x"}]}}
#> merge part=scale {spec: {replicas: 2}}
#! the server could not find the requested resource
---
apiVersion: v1
kind: ReplicationController
metadata: {name: rc}
spec:
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}
#> create
#= {"apiVersion": "v1", "kind": "ReplicationController", "managers": {"maker Update": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}, "f:spec": {"f:replicas": {}, "f:selector": {}, "f:template": {".": {}, "f:metadata": {".": {}, "f:labels": {".": {}, "f:a": {}}}, "f:spec": {".": {}, "f:containers": {".": {}, "k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}}}}, "metadata": {"generation": 1, "labels": {"a": "b"}, "name": "rc", "namespace": "default"}, "spec": {"replicas": 1, "selector": {"a": "b"}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}}, "status": {"replicas": 0}}
#> merge {spec: {selector: {a: c}}}
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#> merge {spec: {selector: {a: c}, template: {metadata: {labels: {a: c}}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:selector": {}, "f:template": {"f:metadata": {"f:labels": {"f:a": {}}}}}}, "maker Update": {"f:spec": {"f:selector": null, "f:template": {"f:metadata": {"f:labels": {".": null, "f:a": null}}}}}}, "metadata": {"generation": 2}, "spec": {"selector": {"a": "c"}, "template": {"metadata": {"labels": {"a": "c"}}}}}
#> merge {spec: {selector: null}}
#= unchanged
#> merge {spec: {replicas: -2}}
#! spec.replicas: Invalid value: -2: must be greater than or equal to 0
#> merge {spec: {replicas: 2}}
#= {"managers": {"changer Update": {"f:spec": {"f:replicas": {}}}, "maker Update": {"f:spec": {"f:replicas": null}}}, "metadata": {"generation": 3}, "spec": {"replicas": 2}}
#> merge {metadata: {annotations: {x: c}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:annotations": {".": {}, "f:x": {}}}}}, "metadata": {"annotations": {"x": "c"}}}
#> merge part=scale {spec: {replicas: 3}}
#= {"spec": {"replicas": 3}}
---
apiVersion: v1
kind: Service
metadata: {name: svc}
spec:
  selector: {a: b}
  ports: [{port: 80}]
#> create
#= {"apiVersion": "v1", "kind": "Service", "managers": {"maker Update": {"f:spec": {"f:internalTrafficPolicy": {}, "f:ports": {".": {}, "k:{\"port\":80,\"protocol\":\"TCP\"}": {".": {}, "f:port": {}, "f:protocol": {}, "f:targetPort": {}}}, "f:selector": {}, "f:sessionAffinity": {}, "f:type": {}}}}, "metadata": {"name": "svc", "namespace": "default"}, "spec": {"clusterIP": "CLUSTER-IP", "clusterIPs": ["CLUSTER-IP"], "internalTrafficPolicy": "Cluster", "ipFamilies": ["IPv4"], "ipFamilyPolicy": "SingleStack", "ports": [{"port": 80, "protocol": "TCP", "targetPort": 80}], "selector": {"a": "b"}, "sessionAffinity": "None", "type": "ClusterIP"}, "status": {"loadBalancer": {}}}
#> merge {spec: {clusterIP: 10.96.77.77}}
#! spec.clusterIPs[0]: Invalid value: ["CLUSTER-IP"]: may not change once set
#> merge {spec: {clusterIP: ""}}
#= unchanged
#> merge {spec: {clusterIP: None}}
#! spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set
#> merge {spec: {clusterIPs: null}}
#= unchanged
#> merge {spec: {type: NodePort}}
#= {"managers": {"changer Update": {"f:spec": {"f:externalTrafficPolicy": {}, "f:type": {}}}, "maker Update": {"f:spec": {"f:type": null}}}, "spec": {"externalTrafficPolicy": "Cluster", "ports": {"[0]": {"nodePort": 30000}}, "type": "NodePort"}}
#> merge {spec: {ports: [{port: 80, nodePort: 30123}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {"f:nodePort": {}}}}}}, "spec": {"ports": {"[0]": {"nodePort": 30000}}}}
#> merge {spec: {ports: [{port: 80, nodePort: 80}]}}
#! spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid ports is 30000-30000
#> merge {spec: {type: ClusterIP}}
#= {"spec": {"externalTrafficPolicy": null, "ports": {"[0]": {"nodePort": null}}, "type": "ClusterIP"}}
#> strategic {spec: {ports: [{port: 81}]}}
#! spec.ports[0].name: Required value
#! spec.ports[1].name: Required value
#> strategic {spec: {ports: [{port: 80, name: a}, {port: 81, name: b}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {"f:name": {}}, "k:{\"port\":81,\"protocol\":\"TCP\"}": {".": {}, "f:name": {}, "f:port": {}, "f:protocol": {}, "f:targetPort": {}}}}}}, "spec": {"ports": [{"name": "a", "port": 80, "protocol": "TCP", "targetPort": 80}, {"name": "b", "port": 81, "protocol": "TCP", "targetPort": 81}]}}
#> strategic {spec: {ports: [{port: 80, targetPort: web}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {"f:targetPort": {}}}}}, "maker Update": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {"f:targetPort": null}}}}}, "spec": {"ports": {"[0]": {"targetPort": "web"}}}}
#> merge {spec: {type: LoadBalancer}}
#= {"managers": {"changer Update": {"f:spec": {"f:allocateLoadBalancerNodePorts": {}}}}, "spec": {"allocateLoadBalancerNodePorts": true, "externalTrafficPolicy": "Cluster", "ports": {"[0]": {"nodePort": 30000}, "[1]": {"nodePort": 30000}}, "type": "LoadBalancer"}}
#> merge {spec: {allocateLoadBalancerNodePorts: false}}
#= {"spec": {"allocateLoadBalancerNodePorts": false}}
#> merge {spec: {loadBalancerClass: a/b}}
#! spec.loadBalancerClass: Invalid value: "a/b": may not change once set
#> merge {spec: {loadBalancerIP: 1.2.3.4}}
#= {"managers": {"changer Update": {"f:spec": {"f:loadBalancerIP": {}}}}, "spec": {"loadBalancerIP": "1.2.3.4"}}
#> merge {spec: {loadBalancerSourceRanges: ["1.2.3.4/33"]}}
#! spec.LoadBalancerSourceRanges[0]: Invalid value: "1.2.3.4/33": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
#> merge {spec: {externalTrafficPolicy: Local}}
#= {"spec": {"externalTrafficPolicy": "Local", "healthCheckNodePort": 30000}}
#> merge {spec: {healthCheckNodePort: 30999}}
#! spec.healthCheckNodePort: Forbidden: field is immutable
#> merge part=status {status: {loadBalancer: {ingress: [{ip: 1.2.3.4}]}}}
#= {"managers": {"changer Update status": {"f:status": {"f:loadBalancer": {"f:ingress": {}}}}}, "status": {"loadBalancer": {"ingress": [{"ip": "1.2.3.4", "ipMode": "VIP"}]}}}
#> merge {spec: {type: ClusterIP}}
#= {"spec": {"allocateLoadBalancerNodePorts": null, "externalTrafficPolicy": null, "healthCheckNodePort": null, "ports": {"[0]": {"nodePort": null}, "[1]": {"nodePort": null}}, "type": "ClusterIP"}, "status": {"loadBalancer": {"ingress": null}}}
#> merge {spec: {externalTrafficPolicy: null, type: ClusterIP}}
#= unchanged
#> merge {spec: {type: ExternalName}}
#! spec.externalName: Required value
#> merge {spec: {type: ExternalName, externalName: a.b}}
#= {"managers": {"changer Update": {"f:spec": {"f:externalName": {}}}}, "spec": {"clusterIP": null, "clusterIPs": null, "externalName": "a.b", "internalTrafficPolicy": null, "ipFamilies": null, "ipFamilyPolicy": null, "type": "ExternalName"}}
#> merge {spec: {type: ClusterIP, internalTrafficPolicy: Local}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= {"managers": {"changer Update": {"f:spec": {"f:internalTrafficPolicy": {}}}, "maker Update": {"f:spec": {"f:internalTrafficPolicy": null}}}, "spec": {"clusterIP": "CLUSTER-IP", "clusterIPs": ["CLUSTER-IP"], "internalTrafficPolicy": "Local", "ipFamilies": ["IPv4"], "ipFamilyPolicy": "SingleStack", "type": "ClusterIP"}}
#> merge {spec: {sessionAffinity: ClientIP}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= {"managers": {"changer Update": {"f:spec": {"f:sessionAffinity": {}, "f:sessionAffinityConfig": {".": {}, "f:clientIP": {".": {}, "f:timeoutSeconds": {}}}}}, "maker Update": {"f:spec": {"f:sessionAffinity": null}}}, "spec": {"sessionAffinity": "ClientIP", "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 10800}}}}
#> merge {spec: {sessionAffinity: None}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= {"managers": {"changer Update": {"f:spec": {"f:sessionAffinityConfig": null}}}, "spec": {"sessionAffinity": "None", "sessionAffinityConfig": null}}
#> merge {spec: {sessionAffinity: Foo}}
#! spec.sessionAffinity: Unsupported value: "Foo": supported values: "ClientIP", "None"
#> merge {spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 0}}}}
#! spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 0: must be greater than 0 and less than 86400
#> merge {spec: {ipFamilyPolicy: PreferDualStack}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= {"managers": {"changer Update": {"f:spec": {"f:ipFamilyPolicy": {}}}}, "spec": {"ipFamilyPolicy": "PreferDualStack"}}
#> merge {spec: {ipFamilyPolicy: RequireDualStack}}
#! spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services
#> merge {spec: {ipFamilyPolicy: Foo}}
#! spec.ipFamilyPolicy: Unsupported value: "Foo": supported values: "PreferDualStack", "RequireDualStack", "SingleStack"
#> merge {spec: {ipFamilies: [IPv4, IPv6]}}
#! spec.ipFamilies[1]: Invalid value: "IPv6": not configured on this cluster
#> merge {spec: {internalTrafficPolicy: Foo}}
#! spec.internalTrafficPolicy: Unsupported value: "Foo": supported values: "Cluster", "Local"
#> merge {spec: {trafficDistribution: Foo}}
#! spec.trafficDistribution: Unsupported value: "Foo": supported values: "PreferClose", "PreferSameZone", "PreferSameNode"
#> merge {spec: {externalIPs: [127.0.0.1, x]}}
#! spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)
#! spec.externalIPs[1]: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
#> merge {spec: {publishNotReadyAddresses: true}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= {"managers": {"changer Update": {"f:spec": {"f:publishNotReadyAddresses": {}}}}, "spec": {"publishNotReadyAddresses": true}}
#> merge {spec: {selector: {"a b": c}}}
#! spec.selector: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#> merge {spec: {selector: null}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= {"managers": {"maker Update": {"f:spec": {"f:selector": null}}}, "spec": {"selector": null}}
#> merge {spec: {ports: null}}
#! spec.ports: Required value
#> merge {spec: {ports: [{port: 0}, {port: 1, name: a}, {port: 1, name: b}]}}
#! spec.ports[0].name: Required value
#! spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive
#! spec.ports[0].targetPort: Invalid value: 0: must be between 1 and 65535, inclusive
#! spec.ports[2]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":1,"TargetPort":0,"NodePort":0}
#> put {spec: {clusterIP: null, clusterIPs: null}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= unchanged
#> put {metadata: {resourceVersion: null}}
#~ spec.externalName is ignored when spec.type is not "ExternalName"
#= unchanged
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cm}
data: {a: b}
#> create
#= {"apiVersion": "v1", "data": {"a": "b"}, "kind": "ConfigMap", "managers": {"maker Update": {"f:data": {".": {}, "f:a": {}}}}, "metadata": {"name": "cm", "namespace": "default"}}
#> merge {data: {c: d}}
#= {"data": {"c": "d"}, "managers": {"changer Update": {"f:data": {"f:c": {}}}}}
#> merge {data: {"a b": d}}
#! data[a b]: Invalid value: "a b": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
#> merge {binaryData: {a: YQ==}}
#! data[a]: Invalid value: "a": duplicate of key present in binaryData
#> merge {binaryData: {z: YQ==}}
#= {"binaryData": {"z": "YQ=="}, "managers": {"changer Update": {"f:binaryData": {".": {}, "f:z": {}}}}}
#> merge {immutable: true}
#= {"immutable": true, "managers": {"changer Update": {"f:immutable": {}}}}
#> merge {data: {c: e}}
#! data: Forbidden: field is immutable when `immutable` is set
#> merge {immutable: false}
#! immutable: Forbidden: field is immutable when `immutable` is set
#> merge {immutable: null}
#! immutable: Forbidden: field is immutable when `immutable` is set
#> merge {metadata: {labels: {a: b}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}}}, "metadata": {"labels": {"a": "b"}}}
---
apiVersion: v1
kind: Secret
metadata: {name: secret}
stringData: {a: b}
#> create
#= {"apiVersion": "v1", "data": {"a": "Yg=="}, "kind": "Secret", "managers": {"maker Update": {"f:data": {".": {}, "f:a": {}}, "f:type": {}}}, "metadata": {"name": "secret", "namespace": "default"}, "type": "Opaque"}
#> merge {type: foo}
#! type: Invalid value: "foo": field is immutable
#> merge {data: {c: ZA==}}
#= {"data": {"c": "ZA=="}, "managers": {"changer Update": {"f:data": {"f:c": {}}}}}
#> merge {stringData: {c: x}}
#= {"data": {"c": "eA=="}}
#> strategic {data: {c: null}}
#= {"data": {"c": null}, "managers": {"changer Update": null}}
#> merge {immutable: true}
#= {"immutable": true, "managers": {"changer Update": {"f:immutable": {}}}}
#> merge {data: {c: ZQ==}}
#! data: Forbidden: field is immutable when `immutable` is set
#> merge {immutable: null, data: {c: ZQ==}}
#! immutable: Forbidden: field is immutable when `immutable` is set
#! data: Forbidden: field is immutable when `immutable` is set
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: sa}
#> create
#= {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "sa", "namespace": "default"}}
#> merge {imagePullSecrets: [{name: a}]}
#= {"imagePullSecrets": [{"name": "a"}]}
#> strategic {imagePullSecrets: [{name: b}]}
#= {"imagePullSecrets": {"[0]": {"name": "b"}}}
#> merge {secrets: [{name: a}]}
#= {"secrets": [{"name": "a"}]}
#> merge {automountServiceAccountToken: false}
#= {"automountServiceAccountToken": false}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /x}, storageClassName: a}
#> create
#= {"apiVersion": "v1", "kind": "PersistentVolume", "managers": {"maker Update": {"f:spec": {"f:accessModes": {}, "f:capacity": {".": {}, "f:storage": {}}, "f:hostPath": {".": {}, "f:path": {}, "f:type": {}}, "f:persistentVolumeReclaimPolicy": {}, "f:storageClassName": {}, "f:volumeMode": {}}}}, "metadata": {"finalizers": ["kubernetes.io/pv-protection"], "name": "pv"}, "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, "hostPath": {"path": "/x", "type": ""}, "persistentVolumeReclaimPolicy": "Retain", "storageClassName": "a", "volumeMode": "Filesystem"}, "status": {"lastPhaseTransitionTime": "TIME", "phase": "Pending"}}
#> merge {spec: {capacity: {storage: 2Gi}}}
#= {"managers": {"changer Update": {"f:spec": {"f:capacity": {"f:storage": {}}}}, "maker Update": {"f:spec": {"f:capacity": {".": null, "f:storage": null}}}}, "spec": {"capacity": {"storage": "2Gi"}}}
#> merge {spec: {hostPath: {path: /y}}}
#! spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation
#!  |@@ -2,7 +2,7 @@
#!  |  "GCEPersistentDisk": null,
#!  |  "AWSElasticBlockStore": null,
#!  |  "HostPath": {
#!  |-  "Path": "/x",
#!  |+  "Path": "/y",
#!  |   "Type": ""
#!  |  },
#!  |  "Glusterfs": null,
#!  |
#> merge {spec: {hostPath: null, nfs: {server: a, path: /b}}}
#! spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation
#!  |@@ -1,12 +1,13 @@
#!  | {
#!  |  "GCEPersistentDisk": null,
#!  |  "AWSElasticBlockStore": null,
#!  |- "HostPath": {
#!  |-  "Path": "/x",
#!  |-  "Type": ""
#!  |+ "HostPath": null,
#!  |+ "Glusterfs": null,
#!  |+ "NFS": {
#!  |+  "Server": "a",
#!  |+  "Path": "/b",
#!  |+  "ReadOnly": false
#!  |  },
#!  |- "Glusterfs": null,
#!  |- "NFS": null,
#!  |  "RBD": null,
#!  |  "Quobyte": null,
#!  |  "ISCSI": null,
#!  |
#> merge {spec: {storageClassName: b}}
#= {"managers": {"changer Update": {"f:spec": {"f:storageClassName": {}}}, "maker Update": {"f:spec": {"f:storageClassName": null}}}, "spec": {"storageClassName": "b"}}
#> merge {spec: {accessModes: [ReadWriteMany]}}
#= {"managers": {"changer Update": {"f:spec": {"f:accessModes": {}}}, "maker Update": {"f:spec": {"f:accessModes": null}}}, "spec": {"accessModes": ["ReadWriteMany"]}}
#> merge {spec: {accessModes: []}}
#! spec.accessModes: Required value
#> merge {spec: {persistentVolumeReclaimPolicy: Delete}}
#= {"managers": {"changer Update": {"f:spec": {"f:persistentVolumeReclaimPolicy": {}}}, "maker Update": {"f:spec": {"f:persistentVolumeReclaimPolicy": null}}}, "spec": {"persistentVolumeReclaimPolicy": "Delete"}}
#> merge {spec: {persistentVolumeReclaimPolicy: Foo}}
#! spec.persistentVolumeReclaimPolicy: Unsupported value: "Foo": supported values: "Delete", "Recycle", "Retain"
#> merge {spec: {volumeMode: Block}}
#! volumeMode: Invalid value: "Block": field is immutable
#> merge {spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:nodeAffinity": {".": {}, "f:required": {}}}}}, "spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "a", "operator": "Exists"}]}]}}}}
#> merge {spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: b, operator: Exists}]}]}}}}
#! nodeAffinity: Invalid value: {"Required":{"NodeSelectorTerms":[{"MatchExpressions":[{"Key":"b","Operator":"Exists","Values":null}],"MatchFields":null}]}}: field is immutable, except for updating from beta label to GA
#> merge part=status {status: {phase: Available}}
#= {"managers": {"changer Update status": {"f:status": {"f:phase": {}}}}, "status": {"phase": "Available"}}
#> merge part=status {status: {phase: Foo}}
#= {"status": {"phase": "Foo"}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pvc}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: a}
#> create
#= {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "managers": {"maker Update": {"f:spec": {"f:accessModes": {}, "f:resources": {"f:requests": {".": {}, "f:storage": {}}}, "f:storageClassName": {}, "f:volumeMode": {}}}}, "metadata": {"finalizers": ["kubernetes.io/pvc-protection"], "name": "pvc", "namespace": "default"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "storageClassName": "a", "volumeMode": "Filesystem"}, "status": {"phase": "Pending"}}
#> merge {spec: {resources: {requests: {storage: 2Gi}}}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -6,7 +6,7 @@
#!  |  "Resources": {
#!  |   "Limits": null,
#!  |   "Requests": {
#!  |-   "storage": "1Gi"
#!  |+   "storage": "2Gi"
#!  |   }
#!  |  },
#!  |  "VolumeName": "",
#!  |
#> merge {spec: {resources: {requests: {storage: 512Mi}}}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -6,7 +6,7 @@
#!  |  "Resources": {
#!  |   "Limits": null,
#!  |   "Requests": {
#!  |-   "storage": "1Gi"
#!  |+   "storage": "512Mi"
#!  |   }
#!  |  },
#!  |  "VolumeName": "",
#!  |
#> merge {spec: {accessModes: [ReadWriteMany]}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -1,6 +1,6 @@
#!  | {
#!  |  "AccessModes": [
#!  |-  "ReadWriteOnce"
#!  |+  "ReadWriteMany"
#!  |  ],
#!  |  "Selector": null,
#!  |  "Resources": {
#!  |
#> merge {spec: {storageClassName: b}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -10,7 +10,7 @@
#!  |   }
#!  |  },
#!  |  "VolumeName": "",
#!  |- "StorageClassName": "a",
#!  |+ "StorageClassName": "b",
#!  |  "VolumeMode": "Filesystem",
#!  |  "DataSource": null,
#!  |  "DataSourceRef": null,
#!  |
#> merge {spec: {volumeName: pv}}
#= {"managers": {"changer Update": {"f:spec": {"f:volumeName": {}}}}, "spec": {"volumeName": "pv"}}
#> merge {spec: {volumeName: pv2}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -9,7 +9,7 @@
#!  |    "storage": "1Gi"
#!  |   }
#!  |  },
#!  |- "VolumeName": "pv",
#!  |+ "VolumeName": "pv2",
#!  |  "StorageClassName": "a",
#!  |  "VolumeMode": "Filesystem",
#!  |  "DataSource": null,
#!  |
#> merge {spec: {volumeMode: Block}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -11,7 +11,7 @@
#!  |  },
#!  |  "VolumeName": "pv",
#!  |  "StorageClassName": "a",
#!  |- "VolumeMode": "Filesystem",
#!  |+ "VolumeMode": "Block",
#!  |  "DataSource": null,
#!  |  "DataSourceRef": null,
#!  |  "VolumeAttributesClassName": null
#!  |
#! volumeMode: Invalid value: "Block": field is immutable
#> merge {spec: {selector: {matchLabels: {a: b}}}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -2,7 +2,11 @@
#!  |  "AccessModes": [
#!  |   "ReadWriteOnce"
#!  |  ],
#!  |- "Selector": null,
#!  |+ "Selector": {
#!  |+  "matchLabels": {
#!  |+   "a": "b"
#!  |+  }
#!  |+ },
#!  |  "Resources": {
#!  |   "Limits": null,
#!  |   "Requests": {
#!  |
#> merge part=status {status: {phase: Bound, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}}
#= {"managers": {"changer Update status": {"f:status": {"f:accessModes": {}, "f:capacity": {".": {}, "f:storage": {}}, "f:phase": {}}}}, "status": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, "phase": "Bound"}}
#> merge {spec: {resources: {requests: {storage: 2Gi}}}}
#! persistentvolumeclaims "pvc" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize
#> merge {spec: {resources: {requests: {storage: 1Gi}}}}
#= unchanged
#> merge {spec: {resources: {requests: {storage: 512Mi}}}}
#! spec.resources.requests.storage: Forbidden: field can not be less than status.capacity
#> merge {spec: {resources: {limits: {storage: 5Gi}}}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -4,7 +4,9 @@
#!  |  ],
#!  |  "Selector": null,
#!  |  "Resources": {
#!  |-  "Limits": null,
#!  |+  "Limits": {
#!  |+   "storage": "5Gi"
#!  |+  },
#!  |   "Requests": {
#!  |    "storage": "1Gi"
#!  |   }
#!  |
#> merge {spec: {accessModes: [ReadWriteMany]}}
#! spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
#!  |@@ -1,6 +1,6 @@
#!  | {
#!  |  "AccessModes": [
#!  |-  "ReadWriteOnce"
#!  |+  "ReadWriteMany"
#!  |  ],
#!  |  "Selector": null,
#!  |  "Resources": {
#!  |
#> merge part=status {status: {phase: Foo}}
#= {"status": {"phase": "Foo"}}
#> delete
#= {"metadata": {"deletionGracePeriodSeconds": 0, "deletionTimestamp": "T"}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: sc}
provisioner: a/b
#> create
#= {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "managers": {"maker Update": {"f:provisioner": {}, "f:reclaimPolicy": {}, "f:volumeBindingMode": {}}}, "metadata": {"name": "sc"}, "provisioner": "a/b", "reclaimPolicy": "Delete", "volumeBindingMode": "Immediate"}
#> merge {provisioner: a/c}
#! provisioner: Invalid value: "a/c": field is immutable
#> merge {parameters: {a: b}}
#! parameters: Invalid value: {"a":"b"}: field is immutable
#> merge {reclaimPolicy: Retain}
#! reclaimPolicy: Invalid value: "Retain": field is immutable
#> merge {volumeBindingMode: WaitForFirstConsumer}
#! volumeBindingMode: Invalid value: "WaitForFirstConsumer": field is immutable
#> merge {allowVolumeExpansion: true}
#= {"allowVolumeExpansion": true, "managers": {"changer Update": {"f:allowVolumeExpansion": {}}}}
#> merge {mountOptions: [a]}
#~ podlab: mountOptions is not modelled: volumes are mounted without options
#= {"managers": {"changer Update": {"f:mountOptions": {}}}, "mountOptions": ["a"]}
#> merge {allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b]}]}]}
#= {"allowedTopologies": [{"matchLabelExpressions": [{"key": "a", "values": ["b"]}]}], "managers": {"changer Update": {"f:allowedTopologies": {}}}}
#> merge {provisioner: "", reclaimPolicy: Foo}
#! provisioner: Required value
#! reclaimPolicy: Unsupported value: "Foo": supported values: "Delete", "Retain"
#! provisioner: Invalid value: "": field is immutable
#! reclaimPolicy: Invalid value: "Foo": field is immutable
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ing}
spec: {ingressClassName: a, rules: [{host: a.b, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}
#> create
#= {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "managers": {"maker Update": {"f:spec": {"f:ingressClassName": {}, "f:rules": {}}}}, "metadata": {"generation": 1, "name": "ing", "namespace": "default"}, "spec": {"ingressClassName": "a", "rules": [{"host": "a.b", "http": {"paths": [{"backend": {"service": {"name": "a", "port": {"number": 80}}}, "path": "/", "pathType": "Prefix"}]}}]}, "status": {"loadBalancer": {}}}
#> merge {spec: {ingressClassName: b}}
#= {"managers": {"changer Update": {"f:spec": {"f:ingressClassName": {}}}, "maker Update": {"f:spec": {"f:ingressClassName": null}}}, "metadata": {"generation": 2}, "spec": {"ingressClassName": "b"}}
#> merge {spec: {rules: [{host: a.b, http: {paths: [{path: x, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}}
#! spec.rules[0].http.paths[0].path: Invalid value: "x": must be an absolute path
#> merge {spec: {rules: null}}
#! spec: Invalid value: null: either `defaultBackend` or `rules` must be specified
#> merge {spec: {rules: null, defaultBackend: {service: {name: a, port: {name: http}}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:defaultBackend": {".": {}, "f:service": {".": {}, "f:name": {}, "f:port": {}}}}}, "maker Update": null}, "metadata": {"generation": 3}, "spec": {"defaultBackend": {"service": {"name": "a", "port": {"name": "http"}}}, "rules": null}}
#> merge {metadata: {annotations: {kubernetes.io/ingress.class: a}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:annotations": {".": {}, "f:kubernetes.io/ingress.class": {}}}}}, "metadata": {"annotations": {"kubernetes.io/ingress.class": "a"}}}
#> merge {spec: {tls: [{hosts: ["*.*.a"], secretName: "A B"}]}}
#! spec.tls[0].hosts[0]: Invalid value: "*.*.a": a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#! spec.tls[0].secretName: Invalid value: "A B": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
#> merge part=status {status: {loadBalancer: {ingress: [{ip: 1.2.3.4, ports: [{port: 80, protocol: TCP}]}]}}}
#= {"managers": {"changer Update status": {"f:status": {"f:loadBalancer": {"f:ingress": {}}}}}, "status": {"loadBalancer": {"ingress": [{"ip": "1.2.3.4", "ports": [{"port": 80, "protocol": "TCP"}]}]}}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: ic}
spec: {controller: a.b/c}
#> create
#= {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "managers": {"maker Update": {"f:spec": {"f:controller": {}}}}, "metadata": {"generation": 1, "name": "ic"}, "spec": {"controller": "a.b/c"}}
#> merge {spec: {controller: a.b/d}}
#! spec.controller: Invalid value: "a.b/d": field is immutable
#> merge {spec: {parameters: {kind: X, name: yy}}}
#~ podlab: spec.parameters is not modelled: ingress controllers read no parameters
#= {"managers": {"changer Update": {"f:spec": {"f:parameters": {".": {}, "f:kind": {}, "f:name": {}, "f:scope": {}}}}}, "metadata": {"generation": 2}, "spec": {"parameters": {"kind": "X", "name": "yy", "scope": "Cluster"}}}
#> merge {spec: {parameters: {scope: Namespace}}}
#! spec.parameters.namespace: Required value: `parameters.scope` is set to 'Namespace'
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: np}
spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {a: b}}}], ports: [{port: 80}]}]}
#> create
#= {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "managers": {"maker Update": {"f:spec": {"f:ingress": {}, "f:policyTypes": {}}}}, "metadata": {"generation": 1, "name": "np", "namespace": "default"}, "spec": {"ingress": [{"from": [{"podSelector": {"matchLabels": {"a": "b"}}}], "ports": [{"port": 80, "protocol": "TCP"}]}], "podSelector": {}, "policyTypes": ["Ingress"]}}
#> merge {spec: {podSelector: {matchLabels: {a: b}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:podSelector": {}}}}, "metadata": {"generation": 2}, "spec": {"podSelector": {"matchLabels": {"a": "b"}}}}
#> merge {spec: {policyTypes: [Foo]}}
#! spec.policyTypes[0]: Unsupported value: "Foo": supported values: "Ingress", "Egress"
#> merge {spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/8]}}]}]}}
#! spec.egress[0].to[0].ipBlock.except[0]: Invalid value: "11.0.0.0/8": must be a strict subset of `cidr`
#> merge {spec: {ingress: null}}
#= {"managers": {"maker Update": {"f:spec": {"f:ingress": null}}}, "metadata": {"generation": 3}, "spec": {"ingress": null}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: hpa}
spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
#> create
#= {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "managers": {"maker Update": {"f:spec": {"f:maxReplicas": {}, "f:metrics": {}, "f:minReplicas": {}, "f:scaleTargetRef": {"f:apiVersion": {}, "f:kind": {}, "f:name": {}}}}}, "metadata": {"name": "hpa", "namespace": "default"}, "spec": {"maxReplicas": 5, "metrics": [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}], "minReplicas": 1, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}}, "status": {"currentMetrics": null, "desiredReplicas": 0}}
#> merge {spec: {minReplicas: 6}}
#! spec.maxReplicas: Invalid value: 5: must be greater than or equal to `minReplicas`
#> merge {spec: {minReplicas: 0}}
#! spec.minReplicas: Invalid value: 0: must be greater than or equal to 1
#! spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas
#> merge {spec: {minReplicas: 2, maxReplicas: 10}}
#= {"managers": {"changer Update": {"f:spec": {"f:maxReplicas": {}, "f:minReplicas": {}}}, "maker Update": {"f:spec": {"f:maxReplicas": null, "f:minReplicas": null}}}, "spec": {"maxReplicas": 10, "minReplicas": 2}}
#> merge {spec: {maxReplicas: 0}}
#! spec.maxReplicas: Required value: must be set and greater than 0
#! spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`
#> merge {spec: {scaleTargetRef: {name: other}}}
#= {"managers": {"changer Update": {"f:spec": {"f:scaleTargetRef": {"f:name": {}}}}, "maker Update": {"f:spec": {"f:scaleTargetRef": {"f:name": null}}}}, "spec": {"scaleTargetRef": {"name": "other"}}}
#> merge {spec: {scaleTargetRef: {kind: ""}}}
#! spec.scaleTargetRef.kind: Required value
#> merge {spec: {metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:metrics": {}}}, "maker Update": {"f:spec": {"f:metrics": null}}}, "spec": {"metrics": {"[0]": {"resource": {"name": "memory", "target": {"averageUtilization": 50}}}}}}
#> merge {spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 10}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:behavior": {".": {}, "f:scaleDown": {".": {}, "f:policies": {}, "f:selectPolicy": {}, "f:stabilizationWindowSeconds": {}}, "f:scaleUp": {".": {}, "f:policies": {}, "f:selectPolicy": {}, "f:stabilizationWindowSeconds": {}}}}}}, "spec": {"behavior": {"scaleDown": {"policies": [{"periodSeconds": 15, "type": "Percent", "value": 100}], "selectPolicy": "Max", "stabilizationWindowSeconds": 10}, "scaleUp": {"policies": [{"periodSeconds": 15, "type": "Pods", "value": 4}, {"periodSeconds": 15, "type": "Percent", "value": 100}], "selectPolicy": "Max", "stabilizationWindowSeconds": 0}}}}
#> merge {spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 5000}}}}
#! spec.behavior.scaleDown.stabilizationWindowSeconds: Invalid value: 5000: must be less than or equal to 3600
#> merge {spec: {metrics: null}}
#= {"spec": {"metrics": {"[0]": {"resource": {"name": "cpu", "target": {"averageUtilization": 80}}}}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pdb}
spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}
#> create
#= {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "managers": {"maker Update": {"f:spec": {"f:minAvailable": {}, "f:selector": {}}}}, "metadata": {"generation": 1, "name": "pdb", "namespace": "default"}, "spec": {"minAvailable": 1, "selector": {"matchLabels": {"a": "b"}}}, "status": {"currentHealthy": 0, "desiredHealthy": 0, "disruptionsAllowed": 0, "expectedPods": 0}}
#> merge {spec: {minAvailable: 50%}}
#= {"managers": {"changer Update": {"f:spec": {"f:minAvailable": {}}}, "maker Update": {"f:spec": {"f:minAvailable": null}}}, "metadata": {"generation": 2}, "spec": {"minAvailable": "50%"}}
#> merge {spec: {minAvailable: 150%}}
#! spec.minAvailable: Invalid value: "150%": must not be greater than 100%
#> merge {spec: {minAvailable: -1}}
#! spec.minAvailable: Invalid value: -1: must be greater than or equal to 0
#> merge {spec: {maxUnavailable: 1}}
#! spec: Invalid value: {"MinAvailable":"50%","Selector":{"matchLabels":{"a":"b"}},"MaxUnavailable":1,"UnhealthyPodEvictionPolicy":null}: minAvailable and maxUnavailable cannot be both set
#> merge {spec: {maxUnavailable: 1, minAvailable: null}}
#= {"managers": {"changer Update": {"f:spec": {"f:maxUnavailable": {}, "f:minAvailable": null}}}, "metadata": {"generation": 3}, "spec": {"maxUnavailable": 1, "minAvailable": null}}
#> merge {spec: {selector: {matchLabels: {a: c}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:selector": {}}}, "maker Update": null}, "metadata": {"generation": 4}, "spec": {"selector": {"matchLabels": {"a": "c"}}}}
#> merge {spec: {unhealthyPodEvictionPolicy: Foo}}
#! spec.unhealthyPodEvictionPolicy: Unsupported value: "Foo": supported values: "AlwaysAllow", "IfHealthyBudget"
#> merge {spec: {unhealthyPodEvictionPolicy: AlwaysAllow}}
#= {"managers": {"changer Update": {"f:spec": {"f:unhealthyPodEvictionPolicy": {}}}}, "metadata": {"generation": 5}, "spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}
#> merge {spec: {selector: null}}
#= {"managers": {"changer Update": {"f:spec": {"f:selector": null}}}, "metadata": {"generation": 6}, "spec": {"selector": null}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: role}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
#> create
#= {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "managers": {"maker Update": {"f:rules": {}}}, "metadata": {"name": "role", "namespace": "default"}, "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]}
#> merge {rules: [{apiGroups: [""], resources: [pods], verbs: []}]}
#! rules[0].verbs: Required value: verbs must contain at least one value
#> merge {rules: [{nonResourceURLs: [/a], verbs: [get]}]}
#! rules[0].nonResourceURLs: Invalid value: ["/a"]: namespaced rules cannot apply to non-resource URLs
#> merge {rules: [{verbs: [get]}]}
#! rules[0].apiGroups: Required value: resource rules must supply at least one api group
#! rules[0].resources: Required value: resource rules must supply at least one resource
#> merge {rules: null}
#= {"managers": {"changer Update": {"f:rules": {}}, "maker Update": null}, "rules": null}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: rb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: role}
subjects: [{kind: User, name: a}]
#> create
#= {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "managers": {"maker Update": {"f:roleRef": {}, "f:subjects": {}}}, "metadata": {"name": "rb", "namespace": "default"}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "role"}, "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "a"}]}
#> merge {roleRef: {name: b}}
#! roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"b"}: cannot change roleRef
#> merge {roleRef: {kind: ClusterRole}}
#! roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"ClusterRole","Name":"role"}: cannot change roleRef
#> merge {subjects: [{kind: ServiceAccount, name: a}]}
#= {"managers": {"changer Update": {"f:subjects": {}}, "maker Update": {"f:subjects": null}}, "subjects": {"[0]": {"apiGroup": null, "kind": "ServiceAccount"}}}
#> merge {subjects: [{kind: ServiceAccount, name: a, namespace: b}]}
#= {"subjects": {"[0]": {"namespace": "b"}}}
#> merge {subjects: [{kind: Foo, name: a}]}
#! subjects[0].kind: Unsupported value: "Foo": supported values: "ServiceAccount", "User", "Group"
#> merge {subjects: null}
#= {"managers": {"changer Update": null}, "subjects": null}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cr}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
#> create
#= {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "managers": {"maker Update": {"f:rules": {}}}, "metadata": {"name": "cr"}, "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]}
#> merge {aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}}
#= {"aggregationRule": {"clusterRoleSelectors": [{"matchLabels": {"a": "b"}}]}, "managers": {"changer Update": {"f:aggregationRule": {".": {}, "f:clusterRoleSelectors": {}}}}}
#> merge {aggregationRule: {clusterRoleSelectors: []}}
#! aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required if aggregationRule is non-nil
#> merge {aggregationRule: {clusterRoleSelectors: [{matchLabels: {"a b": b}}]}}
#! aggregationRule.clusterRoleSelectors[0].matchLabels: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector.
#> merge {rules: [{nonResourceURLs: [/a], verbs: [get]}]}
#= {"managers": {"changer Update": {"f:rules": {}}, "maker Update": null}, "rules": {"[0]": {"apiGroups": null, "nonResourceURLs": ["/a"], "resources": null}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: crb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: role}
subjects: [{kind: User, name: a}]
#> create
#= {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "managers": {"maker Update": {"f:roleRef": {}, "f:subjects": {}}}, "metadata": {"name": "crb"}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "role"}, "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "a"}]}
#> merge {roleRef: {name: b}}
#! roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"ClusterRole","Name":"b"}: cannot change roleRef
#> merge {roleRef: {kind: Role}}
#! roleRef.kind: Unsupported value: "Role": supported values: "ClusterRole"
#! roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"role"}: cannot change roleRef
#> merge {subjects: [{kind: Group, name: a}]}
#= {"managers": {"changer Update": {"f:subjects": {}}, "maker Update": {"f:subjects": null}}, "subjects": {"[0]": {"kind": "Group"}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: ns}
#> create
#= {"apiVersion": "v1", "kind": "Namespace", "managers": {"maker Update": {"f:metadata": {"f:labels": {".": {}, "f:kubernetes.io/metadata.name": {}}}}}, "metadata": {"labels": {"kubernetes.io/metadata.name": "ns"}, "name": "ns"}, "spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Active"}}
#> merge {spec: {finalizers: null}}
#= unchanged
#> merge {metadata: {labels: {kubernetes.io/metadata.name: x}}}
#= unchanged
#> merge {metadata: {labels: null}}
#= unchanged
#> merge {metadata: {labels: {pod-security.kubernetes.io/enforce: foo}}}
#! metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "foo": must be one of privileged, baseline, restricted
#> merge {metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {"f:pod-security.kubernetes.io/enforce": {}}}}}, "metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}
#> delete
#= {"metadata": {"deletionTimestamp": "T"}, "status": {"phase": "Terminating"}}
#> delete
#= unchanged
#> merge {metadata: {labels: {a: b}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {"f:a": {}}}}}, "metadata": {"labels": {"a": "b"}}}
---
apiVersion: v1
kind: Node
metadata: {name: node-x, labels: {a: b}}
#> merge {spec: {unschedulable: true}}
#= {"managers": {"changer Update": {"f:spec": {"f:unschedulable": {}}}}, "spec": {"unschedulable": true}}
#> merge {spec: {unschedulable: null}}
#= {"managers": {"changer Update": null}, "spec": {"unschedulable": null}}
#> merge {spec: {providerID: a}}
#= {"managers": {"changer Update": {"f:spec": {"f:providerID": {}}}}, "spec": {"providerID": "a"}}
#> merge {spec: {providerID: b}}
#! spec.providerID: Forbidden: node updates may not change providerID except from "" to valid
#> merge {spec: {taints: [{key: a, effect: NoSchedule}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:taints": {}}}}, "spec": {"taints": {"[0]": {"key": "a"}}}}
#> strategic {spec: {taints: [{key: a, effect: NoExecute}]}}
#= {"spec": {"taints": {"[0]": {"effect": "NoExecute"}}}}
#> merge {spec: {taints: [{key: a, effect: Foo}]}}
#! metadata.taints[0].effect: Unsupported value: "Foo": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"
#> merge {spec: {taints: [{key: a}]}}
#! metadata.taints[0].effect: Required value
#> merge {spec: {taints: [{key: "a b", value: "c d", effect: NoSchedule}]}}
#! metadata.taints[0].key: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
#! metadata.taints[0].value: Invalid value: "c d": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')
#> merge {spec: {taints: [{key: a, effect: NoSchedule}, {key: a, value: b, effect: NoSchedule}]}}
#! metadata.taints[1]: Duplicate value: {"Key":"a","Value":"b","Effect":"NoSchedule","TimeAdded":null}: taints must be unique by key and effect pair
#> merge {metadata: {labels: {a: null}}}
#= {"managers": {"maker Update": null}, "metadata": {"labels": null}}
#> merge part=status {status: {capacity: {cpu: 4, memory: 1Gi}}}
#= {"managers": {"changer Update status": {"f:status": {"f:allocatable": {".": {}, "f:cpu": {}, "f:memory": {}}, "f:capacity": {".": {}, "f:cpu": {}, "f:memory": {}}}}}, "status": {"allocatable": {"cpu": "4", "memory": "1Gi"}, "capacity": {"cpu": "4", "memory": "1Gi"}}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: rq}
spec: {hard: {pods: 5, requests.cpu: 2}}
#> create
#= {"apiVersion": "v1", "kind": "ResourceQuota", "managers": {"maker Update": {"f:spec": {"f:hard": {".": {}, "f:pods": {}, "f:requests.cpu": {}}}}}, "metadata": {"name": "rq", "namespace": "default"}, "spec": {"hard": {"pods": "5", "requests.cpu": "2"}}, "status": {}}
#> merge {spec: {hard: {pods: -5}}}
#! spec.hard[pods]: Invalid value: "-5": must be greater than or equal to 0
#> merge {spec: {hard: {pods: 1.5}}}
#! spec.hard[pods]: Invalid value: "1500m": must be an integer
#> merge {spec: {hard: {pods: 6, foo: 5}}}
#! spec.hard[foo]: Invalid value: "foo": must be a standard resource type or fully qualified
#! spec.hard[foo]: Invalid value: "foo": must be a standard resource for quota
#> merge {spec: {hard: {pods: 6, a/foo: 5}}}
#= {"managers": {"changer Update": {"f:spec": {"f:hard": {"f:a/foo": {}, "f:pods": {}}}}, "maker Update": {"f:spec": {"f:hard": {"f:pods": null}}}}, "spec": {"hard": {"a/foo": "5", "pods": "6"}}}
#> merge {spec: {scopes: [Terminating]}}
#! spec.scopes: Invalid value: ["Terminating"]: field is immutable
#> merge {spec: {scopes: [BestEffort]}}
#! spec.scopes: Invalid value: ["BestEffort"]: unsupported scope applied to resource
#! spec.scopes: Invalid value: ["BestEffort"]: field is immutable
#> merge part=status {status: {hard: {pods: 5}, used: {pods: 1}}}
#= {"managers": {"changer Update status": {"f:status": {"f:hard": {".": {}, "f:pods": {}}, "f:used": {".": {}, "f:pods": {}}}}}, "status": {"hard": {"pods": "5"}, "used": {"pods": "1"}}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: lr}
spec: {limits: [{type: Container, default: {cpu: 1}}]}
#> create
#= {"apiVersion": "v1", "kind": "LimitRange", "managers": {"maker Update": {"f:spec": {"f:limits": {}}}}, "metadata": {"name": "lr", "namespace": "default"}, "spec": {"limits": [{"default": {"cpu": "1"}, "defaultRequest": {"cpu": "1"}, "type": "Container"}]}}
#> merge {spec: {limits: [{type: Container, default: {cpu: 1}, max: {cpu: 500m}}]}}
#! spec.limits[0].defaultRequest[cpu]: Invalid value: "1": default request value 1 is greater than max value 500m
#! spec.limits[0].default[cpu]: Invalid value: "500m": default value 1 is greater than max value 500m
#> merge {spec: {limits: [{type: Container, default: {cpu: 1}, max: {cpu: 2}}]}}
#= {"managers": {"changer Update": {"f:spec": {"f:limits": {}}}, "maker Update": null}, "spec": {"limits": {"[0]": {"max": {"cpu": "2"}}}}}
#> merge {spec: {limits: [{type: Pod, default: {cpu: 1}}]}}
#! spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: pc}
value: 5
#> create
#= {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "managers": {"maker Update": {"f:preemptionPolicy": {}, "f:value": {}}}, "metadata": {"generation": 1, "name": "pc"}, "preemptionPolicy": "PreemptLowerPriority", "value": 5}
#> merge {value: 6}
#! value: Forbidden: may not be changed in an update.
#> merge {description: x}
#= {"description": "x", "managers": {"changer Update": {"f:description": {}}}}
#> merge {preemptionPolicy: Never}
#! preemptionPolicy: Invalid value: "Never": field is immutable
#> merge {globalDefault: true}
#= {"globalDefault": true, "managers": {"changer Update": {"f:globalDefault": {}}}}
#> merge {metadata: {labels: {a: b}}}
#= {"managers": {"changer Update": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}}}, "metadata": {"labels": {"a": "b"}}}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: rtc}
handler: a
#> create
#= {"apiVersion": "node.k8s.io/v1", "handler": "a", "kind": "RuntimeClass", "managers": {"maker Update": {"f:handler": {}}}, "metadata": {"name": "rtc"}}
#> merge {handler: b}
#! handler: Invalid value: "b": field is immutable
#> merge {overhead: {podFixed: {cpu: 1}}}
#= {"managers": {"changer Update": {"f:overhead": {".": {}, "f:podFixed": {".": {}, "f:cpu": {}}}}}, "overhead": {"podFixed": {"cpu": "1"}}}
#> merge {handler: "A B"}
#! handler: Invalid value: "A B": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
#! handler: Invalid value: "A B": field is immutable
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: lease}
spec: {holderIdentity: a, leaseDurationSeconds: 10}
#> create
#= {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "managers": {"maker Update": {"f:spec": {"f:holderIdentity": {}, "f:leaseDurationSeconds": {}}}}, "metadata": {"name": "lease", "namespace": "default"}, "spec": {"holderIdentity": "a", "leaseDurationSeconds": 10}}
#> merge {spec: {leaseDurationSeconds: 0}}
#! spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0
#> merge {spec: {leaseTransitions: -1}}
#! spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0
#> merge {spec: {holderIdentity: ""}}
#= {"managers": {"changer Update": {"f:spec": {"f:holderIdentity": {}}}, "maker Update": {"f:spec": {"f:holderIdentity": null}}}, "spec": {"holderIdentity": ""}}
#> merge {spec: {renewTime: "2020-01-01T00:00:00.000000Z"}}
#= {"managers": {"changer Update": {"f:spec": {"f:renewTime": {}}}}, "spec": {"renewTime": "2020-01-01T00:00:00.000000Z"}}
---
apiVersion: v1
kind: Event
metadata: {name: ev}
involvedObject: {kind: Pod, name: x, namespace: default}
reason: Foo
message: bar
type: Normal
#> create
#= {"apiVersion": "v1", "eventTime": null, "firstTimestamp": null, "involvedObject": {"kind": "Pod", "name": "x", "namespace": "default"}, "kind": "Event", "lastTimestamp": null, "managers": {"maker Update": {"f:involvedObject": {}, "f:message": {}, "f:reason": {}, "f:type": {}}}, "message": "bar", "metadata": {"name": "ev", "namespace": "default"}, "reason": "Foo", "reportingComponent": "", "reportingInstance": "", "source": {}, "type": "Normal"}
#> merge {message: x}
#= {"managers": {"changer Update": {"f:message": {}}, "maker Update": {"f:message": null}}, "message": "x"}
#> merge {count: 5}
#= {"count": 5, "managers": {"changer Update": {"f:count": {}}}}
#> merge {type: Foo}
#= {"managers": {"changer Update": {"f:type": {}}, "maker Update": {"f:type": null}}, "type": "Foo"}
---
apiVersion: v1
kind: Endpoints
metadata: {name: ep}
subsets: [{addresses: [{ip: 1.2.3.4}], ports: [{port: 80}]}]
#> create
#~ v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
#= {"apiVersion": "v1", "kind": "Endpoints", "managers": {"maker Update": {"f:subsets": {}}}, "metadata": {"name": "ep", "namespace": "default"}, "subsets": [{"addresses": [{"ip": "1.2.3.4"}], "ports": [{"port": 80, "protocol": "TCP"}]}]}
#> merge {subsets: [{addresses: [{ip: 127.0.0.1}], ports: [{port: 80}]}]}
#~ v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
#! subsets[0].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)
#> merge {subsets: [{addresses: [{ip: 1.2.3.5}], ports: [{port: 0}]}]}
#~ v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
#! subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive
#> merge {subsets: null}
#~ v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
#= {"managers": null, "subsets": null}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: eps}
addressType: IPv4
endpoints: [{addresses: [1.2.3.4]}]
ports: [{port: 80}]
#> create
#= {"addressType": "IPv4", "apiVersion": "discovery.k8s.io/v1", "endpoints": [{"addresses": ["1.2.3.4"], "conditions": {}}], "kind": "EndpointSlice", "managers": {"maker Update": {"f:addressType": {}, "f:endpoints": {}, "f:ports": {}}}, "metadata": {"generation": 1, "name": "eps", "namespace": "default"}, "ports": [{"name": "", "port": 80, "protocol": "TCP"}]}
#> merge {endpoints: [{addresses: [1.2.3.4, x]}]}
#! endpoints[0].addresses[1]: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
#> merge {endpoints: null}
#= {"endpoints": null, "managers": {"changer Update": {"f:endpoints": {}}, "maker Update": {"f:endpoints": null}}, "metadata": {"generation": 2}}
#> merge {ports: [{port: 80}, {port: 81}]}
#! ports[1].name: Duplicate value: ""
---
apiVersion: v1
kind: PodTemplate
metadata: {name: pt}
template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: x}]}}
#> create
#= {"apiVersion": "v1", "kind": "PodTemplate", "managers": {"maker Update": {"f:template": {"f:metadata": {"f:labels": {".": {}, "f:a": {}}}, "f:spec": {"f:containers": {"k:{\"name\":\"c\"}": {".": {}, "f:image": {}, "f:imagePullPolicy": {}, "f:name": {}, "f:resources": {}, "f:terminationMessagePath": {}, "f:terminationMessagePolicy": {}}}, "f:dnsPolicy": {}, "f:restartPolicy": {}, "f:schedulerName": {}, "f:securityContext": {}, "f:terminationGracePeriodSeconds": {}}}}}, "metadata": {"generation": 1, "name": "pt", "namespace": "default"}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"image": "x", "imagePullPolicy": "Always", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}], "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler", "securityContext": {}, "terminationGracePeriodSeconds": 30}}}
#> merge {template: {metadata: {labels: {a: c}}}}
#= {"managers": {"changer Update": {"f:template": {"f:metadata": {"f:labels": {"f:a": {}}}}}, "maker Update": {"f:template": {"f:metadata": {"f:labels": {".": null, "f:a": null}}}}}, "metadata": {"generation": 2}, "template": {"metadata": {"labels": {"a": "c"}}}}
#> merge {template: {spec: {containers: null}}}
#! template.spec.containers: Required value
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: rev}
revision: 1
data: {a: b}
#> create
#= {"apiVersion": "apps/v1", "data": {"a": "b"}, "kind": "ControllerRevision", "managers": {"maker Update": {"f:data": {}, "f:revision": {}}}, "metadata": {"name": "rev", "namespace": "default"}, "revision": 1}
#> merge {data: {a: c}}
#! data: Invalid value: {"a":"c"}: field is immutable
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: foos.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: foos, kind: Foo}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {a: {type: integer}}}}}}}
#> merge {spec: {scope: Cluster}}
#! spec.scope: Invalid value: "Cluster": field is immutable
#> merge {spec: {group: example.org}}
#! spec.group: Invalid value: "example.org": field is immutable
#> merge {spec: {names: {plural: bars}}}
#! spec.names.plural: Invalid value: "bars": field is immutable
#> merge {spec: {names: {kind: Bar}}}
#! spec.names.kind: Invalid value: "Bar": field is immutable
#> merge {spec: {versions: [{name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
#! status.storedVersions[0]: Invalid value: "v1": missing from spec.versions; v1 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1 and removes v1 from status.storedVersions
#> merge {spec: {versions: [{name: v1, served: true, storage: true}]}}
#! spec.versions[0].schema.openAPIV3Schema: Required value
#> merge {spec: {versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: string}}}]}}
#! spec.validation.openAPIV3Schema.type: Invalid value: "string": must be object at the root
#> merge {spec: {versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}, {name: v1, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}]}}
#! spec.versions: Invalid value: [{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null},{"Name":"v1","Served":true,"Storage":false,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]: must contain unique version names
#> merge {spec: {versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}, {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
#! spec.versions: Invalid value: [{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null},{"Name":"v2","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]: must have exactly one version marked as storage version
#! status.storedVersions: Invalid value: ["v1"]: must have the storage version v2
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: vap}
spec: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}]}, validations: [{expression: "true"}]}
#> create
#= {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy", "managers": {"maker Update": {"f:spec": {"f:failurePolicy": {}, "f:matchConstraints": {}, "f:validations": {}}}}, "metadata": {"generation": 1, "name": "vap"}, "spec": {"failurePolicy": "Fail", "matchConstraints": {"matchPolicy": "Equivalent", "namespaceSelector": {}, "objectSelector": {}, "resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"], "scope": "*"}]}, "validations": [{"expression": "true"}]}, "status": {}}
#> merge {spec: {failurePolicy: Foo}}
#! spec.failurePolicy: Unsupported value: "Foo": supported values: "Fail", "Ignore"
#> merge {spec: {failurePolicy: Ignore}}
#= {"managers": {"changer Update": {"f:spec": {"f:failurePolicy": {}}}, "maker Update": {"f:spec": {"f:failurePolicy": null}}}, "metadata": {"generation": 2}, "spec": {"failurePolicy": "Ignore"}}
#> merge {spec: {validations: [{expression: "foo("}]}}
#! spec.validations[0].expression: Invalid value: "foo(": compilation failed: ERROR: <input>:1:5: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', ')', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}
#!  | | foo(
#!  | | ....^
#> merge {spec: {validations: null}}
#! spec.validations: Required value: validations or auditAnnotations must contain at least one item
#! spec.auditAnnotations: Required value: validations or auditAnnotations must contain at least one item
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: a.b}
spec: {attachRequired: true}
#> merge {spec: {attachRequired: false}}
#! spec.attachedRequired: Invalid value: false: field is immutable
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: deploy}
spec:
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}
#> apply manager=one {spec: {replicas: 2}}
#! Apply failed with 1 conflict: conflict with "maker" using apps/v1: .spec.replicas
#> apply manager=one force=true {spec: {replicas: 2}}
#= {"managers": {"maker Update": {"f:spec": {"f:replicas": null}}, "one Apply": {"f:spec": {"f:replicas": {}}}}, "metadata": {"generation": 2}, "spec": {"replicas": 2}}
#> apply manager=one {spec: {replicas: 2}}
#= unchanged
#> apply manager=one {spec: {replicas: 3, paused: true}}
#= {"managers": {"one Apply": {"f:spec": {"f:paused": {}}}}, "metadata": {"generation": 3}, "spec": {"paused": true, "replicas": 3}}
#> apply manager=two {spec: {replicas: 4, paused: false}}
#! Apply failed with 2 conflicts: conflicts with "one":
#!  |- .spec.paused
#!  |- .spec.replicas
#> apply manager=two {spec: {replicas: 3}}
#= {"managers": {"two Apply": {"f:spec": {"f:replicas": {}}}}}
#> apply manager=one {spec: {paused: true}}
#= {"managers": {"one Apply": {"f:spec": {"f:replicas": null}}}}
#> apply manager=two {}
#= {"managers": {"two Apply": null}, "metadata": {"generation": 4}, "spec": {"replicas": 1}}
#> apply manager=two {spec: {template: {spec: {containers: [{name: d, image: x}]}}}}
#= {"managers": {"two Apply": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"d\"}": {".": {}, "f:image": {}, "f:name": {}}}}}}}}, "metadata": {"generation": 5}, "spec": {"template": {"spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}, {"image": "x", "imagePullPolicy": "Always", "name": "d", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}]}}}}
#> apply manager=two {spec: {template: {spec: {containers: [{name: d, image: x, env: [{name: A, value: "1"}]}]}}}}
#= {"managers": {"two Apply": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"d\"}": {"f:env": {"k:{\"name\":\"A\"}": {".": {}, "f:name": {}, "f:value": {}}}}}}}}}}, "metadata": {"generation": 6}, "spec": {"template": {"spec": {"containers": {"[1]": {"env": [{"name": "A", "value": "1"}]}}}}}}
#> apply manager=one {spec: {template: {spec: {containers: [{name: d, image: z, env: [{name: A, value: "2"}, {name: B}]}]}}}}
#! Apply failed with 2 conflicts: conflicts with "two":
#!  |- .spec.template.spec.containers[name="d"].image
#!  |- .spec.template.spec.containers[name="d"].env[name="A"].value
#> apply manager=one force=true {spec: {template: {spec: {containers: [{name: d, image: z, env: [{name: A, value: "2"}, {name: B}]}]}}}}
#= {"managers": {"one Apply": {"f:spec": {"f:paused": null, "f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"d\"}": {".": {}, "f:env": {"k:{\"name\":\"A\"}": {".": {}, "f:name": {}, "f:value": {}}, "k:{\"name\":\"B\"}": {".": {}, "f:name": {}}}, "f:image": {}, "f:name": {}}}}}}}, "two Apply": {"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"d\"}": {"f:env": {"k:{\"name\":\"A\"}": {"f:value": null}}, "f:image": null}}}}}}}, "metadata": {"generation": 7}, "spec": {"paused": null, "template": {"spec": {"containers": {"[1]": {"env": [{"name": "A", "value": "2"}, {"name": "B"}], "image": "z"}}}}}}
#> apply manager=two {metadata: {labels: {q: r}}}
#= {"managers": {"two Apply": {"f:metadata": {"f:labels": {"f:q": {}}}, "f:spec": null}}, "metadata": {"labels": {"q": "r"}}}
#> apply manager=one {metadata: {labels: {q: s}}}
#! Apply failed with 1 conflict: conflict with "two": .metadata.labels.q
#> apply manager=one {metadata: {labels: {q: null}}}
#= {"managers": {"one Apply": {"f:metadata": {"f:labels": {}}, "f:spec": null}}, "metadata": {"generation": 8}, "spec": {"template": {"spec": {"containers": [{"image": "nginx:1", "imagePullPolicy": "IfNotPresent", "name": "c", "resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}]}}}}
#> apply manager=one {spec: {template: {spec: {containers: [{image: z}]}}}}
#! spec.template.spec.containers[1].name: Required value
#> apply manager=one {spec: {template: {spec: {containers: [{name: d, image: z}, {name: d}]}}}}
#! failed to create typed patch object (/deploy; apps/v1, Kind=Deployment): .spec.template.spec.containers: duplicate entries for key [name="d"]
#> apply manager=one {spec: {foo: 1}}
#! failed to create typed patch object (/deploy; apps/v1, Kind=Deployment): .spec.foo: field not declared in schema
#> apply manager=one {spec: {replicas: x}}
#! failed to create typed patch object (/deploy; apps/v1, Kind=Deployment): .spec.replicas: expected numeric (int or float), got string
#> apply manager=one {metadata: {managedFields: [{manager: a}]}}
#! metadata.managedFields must be nil
#> apply manager=one {metadata: {resourceVersion: "1"}}
#! Operation cannot be fulfilled on deployments.apps "deploy": the object has been modified; please apply your changes to the latest version and try again
#> apply manager=one {metadata: {uid: x}}
#! metadata.uid: Invalid value: "x": field is immutable
#> apply manager=one {apiVersion: apps/v1beta1}
#! invalid object type: apps/v1beta1, Kind=Deployment
#> apply manager=one {kind: Foo}
#! invalid object type: apps/v1, Kind=Foo
#> apply manager=one {metadata: {name: other}}
#! the name of the object (other) does not match the name on the URL (deploy)
#> apply manager=one {spec: {replicas: -3}}
#! spec.replicas: Invalid value: -3: must be greater than or equal to 0
#> apply manager=one force=true {spec: {selector: {matchLabels: {a: c}}}}
#! spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`
#! spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable
#> apply manager=one part=status {status: {replicas: 3}}
#= {"managers": {"one Apply status": {"f:status": {"f:replicas": {}}}}, "status": {"replicas": 3}}
#> apply manager=two part=status {status: {replicas: 4}}
#! Apply failed with 1 conflict: conflict with "one" with subresource "status": .status.replicas
#> apply manager=one force=true {metadata: {annotations: {a: b}}, spec: {strategy: {type: Recreate}}}
#! spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'
#> merge manager=one {metadata: {annotations: {a: c}}}
#= {"managers": {"one Update": {"f:metadata": {"f:annotations": {".": {}, "f:a": {}}}}}, "metadata": {"annotations": {"a": "c"}, "generation": 9}}
#> apply manager=one {metadata: {annotations: {a: d}}}
#! Apply failed with 1 conflict: conflict with "one" using apps/v1: .metadata.annotations.a
#> merge {metadata: {managedFields: [{}]}}
#= {"managers": null}
#> apply manager=kubectl {spec: {replicas: 8}}
#! Apply failed with 1 conflict: conflict with "before-first-apply" using apps/v1: .spec.replicas
#> merge {metadata: {managedFields: []}}
#= unchanged
#> merge force=true {spec: {replicas: 1}}
#! force: Forbidden: may not be specified for non-apply patch
#> apply manager=three dryRun=All {metadata: {labels: {dry: run}}}
#= unchanged
---
apiVersion: v1
kind: Service
metadata: {name: svc}
spec: {ports: [{port: 80}], selector: {a: b}}
#> apply manager=one {spec: {ports: [{port: 80, targetPort: 8080}]}}
#! Apply failed with 1 conflict: conflict with "maker" using v1: .spec.ports[port=80,protocol="TCP"].targetPort
#> apply manager=one force=true {spec: {ports: [{port: 80, targetPort: 8080}]}}
#= {"managers": {"maker Update": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {"f:targetPort": null}}}}, "one Apply": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {".": {}, "f:port": {}, "f:targetPort": {}}}}}}, "spec": {"ports": {"[0]": {"targetPort": 8080}}}}
#> apply manager=one {spec: {ports: [{port: 81, name: x}]}}
#! spec.ports[0].name: Required value
#> apply manager=one {spec: {ports: [{port: 81, name: x}, {port: 80, name: yy}]}}
#= {"managers": {"one Apply": {"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {"f:name": {}, "f:targetPort": null}, "k:{\"port\":81,\"protocol\":\"TCP\"}": {".": {}, "f:name": {}, "f:port": {}}}}}}, "spec": {"ports": [{"name": "x", "port": 81, "protocol": "TCP", "targetPort": 81}, {"name": "yy", "port": 80, "protocol": "TCP", "targetPort": 80}]}}
#> apply manager=one {spec: {selector: {c: d}}}
#! Apply failed with 1 conflict: conflict with "maker" using v1: .spec.selector
#> apply manager=one force=true {spec: {selector: {c: d}}}
#= {"managers": {"maker Update": {"f:spec": {"f:selector": null}}, "one Apply": {"f:spec": {"f:ports": null, "f:selector": {}}}}, "spec": {"ports": [{"port": 80, "protocol": "TCP", "targetPort": 80}], "selector": {"a": null, "c": "d"}}}
#> apply manager=one {spec: {type: NodePort}}
#! Apply failed with 1 conflict: conflict with "maker" using v1: .spec.type
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cm}
data: {a: b, c: d}
#> apply manager=one {data: {a: b}}
#= {"managers": {"one Apply": {"f:data": {"f:a": {}}}}}
#> apply manager=one {data: {a: c}}
#! Apply failed with 1 conflict: conflict with "maker" using v1: .data.a
#> apply manager=one force=true {data: {a: c, e: f}}
#= {"data": {"a": "c", "e": "f"}, "managers": {"maker Update": {"f:data": {"f:a": null}}, "one Apply": {"f:data": {"f:e": {}}}}}
#> apply manager=one {data: {e: f}}
#= {"data": {"a": null}, "managers": {"one Apply": {"f:data": {"f:a": null}}}}
#> apply manager=one {}
#= {"data": {"e": null}, "managers": {"one Apply": null}}
#> merge {data: {e: g}}
#= {"data": {"e": "g"}, "managers": {"changer Update": {"f:data": {"f:e": {}}}}}
#> apply manager=one {data: {e: h}}
#! Apply failed with 1 conflict: conflict with "changer" using v1: .data.e
#> merge {data: null}
#= {"data": null, "managers": null}
#> apply manager=one {data: {a: z}}
#= {"data": {"a": "z"}, "managers": {"one Apply": {"f:data": {"f:a": {}}}}}
#> put manager=one {data: {a: z, x: yes1}}
#= {"data": {"x": "yes1"}, "managers": {"one Update": {"f:data": {"f:x": {}}}}}
#> apply manager=one {data: {a: yes1}}
#= {"data": {"a": "yes1"}}
---
apiVersion: v1
kind: Service
metadata: {name: families}
spec: {ipFamilyPolicy: Nope, sessionAffinity: Maybe, ports: [{port: 0}]}
#> create
#! spec.ipFamilyPolicy: Unsupported value: "Nope": supported values: "PreferDualStack", "RequireDualStack", "SingleStack"
---
apiVersion: v1
kind: Service
metadata: {name: family}
spec: {ipFamilies: [IPv7, IPv4], sessionAffinity: Maybe, ports: [{port: 0}]}
#> create
#! spec.ipFamilies[0]: Unsupported value: "IPv7": supported values: "IPv4", "IPv6"
---
apiVersion: v1
kind: Service
metadata: {name: none}
spec: {clusterIP: None, sessionAffinity: None, sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}, ports: [{port: 80}]}
#> create
#= {"apiVersion": "v1", "kind": "Service", "managers": {"maker Update": {"f:spec": {"f:clusterIP": {}, "f:internalTrafficPolicy": {}, "f:ports": {".": {}, "k:{\"port\":80,\"protocol\":\"TCP\"}": {".": {}, "f:port": {}, "f:protocol": {}, "f:targetPort": {}}}, "f:sessionAffinity": {}, "f:type": {}}}}, "metadata": {"name": "none", "namespace": "default"}, "spec": {"clusterIP": "None", "clusterIPs": ["None"], "internalTrafficPolicy": "Cluster", "ipFamilies": ["IPv4", "IPv6"], "ipFamilyPolicy": "RequireDualStack", "ports": [{"port": 80, "protocol": "TCP", "targetPort": 80}], "sessionAffinity": "None", "type": "ClusterIP"}, "status": {"loadBalancer": {}}}
#> merge {spec: {type: NodePort}}
#! spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for NodePort services
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: wrong}
spec:
  group: example
  scope: Foo
  names: {plural: Bars, kind: Bar, listKind: Bar}
#> create
#! metadata.name: Invalid value: "wrong": must be spec.names.plural+"."+spec.group
#! spec.group: Invalid value: "example": should be a domain with at least one dot
#! spec.scope: Unsupported value: "Foo": supported values: "Cluster", "Namespaced"
#! spec.versions: Invalid value: null: must have exactly one version marked as storage version
#! spec.names.plural: Invalid value: "Bars": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')
#! spec.names.listKind: Invalid value: "Bar": kind and listKind may not be the same
#! status.storedVersions: Invalid value: null: must have at least one stored version
---
apiVersion: v1
kind: Pod
metadata: {name: gated}
spec:
  schedulingGates: [{name: a/b}, {name: a/c}]
  nodeSelector: {a: b}
  containers: [{name: c, image: x}]
#> merge {spec: {nodeSelector: {c: d}}}
#= {"managers": {"changer Update": {"f:spec": {"f:nodeSelector": {}}}, "maker Update": {"f:spec": {"f:nodeSelector": null}}}, "metadata": {"generation": 2}, "spec": {"nodeSelector": {"c": "d"}}}
#> merge {spec: {nodeSelector: {a: c}}}
#! spec.nodeSelector: Invalid value: {"a":"c","c":"d"}: only additions to spec.nodeSelector are allowed (no mutations or deletions)
#> merge {spec: {schedulingGates: [{name: a/b}]}}
#= {"managers": {"maker Update": {"f:spec": {"f:schedulingGates": {"k:{\"name\":\"a/c\"}": null}}}}, "metadata": {"generation": 3}, "spec": {"schedulingGates": [{"name": "a/b"}]}}
#> merge {spec: {schedulingGates: [{name: a/d}]}}
#! spec.schedulingGates[0].name: Forbidden: only deletion is allowed, but found new scheduling gate 'a/d'
#> merge {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}}}
#= {"managers": {"changer Update": {"f:spec": {"f:affinity": {".": {}, "f:nodeAffinity": {".": {}, "f:requiredDuringSchedulingIgnoredDuringExecution": {}}}}}}, "metadata": {"generation": 4}, "spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "a", "operator": "Exists"}]}]}}}}}
#> merge {spec: {affinity: null}}
#! spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms: Invalid value: null: no additions/deletions to non-empty NodeSelectorTerms list are allowed
#> merge {spec: {schedulingGates: null}}
#= {"managers": {"maker Update": {"f:spec": {"f:schedulingGates": null}}}, "metadata": {"generation": 5}, "spec": {"schedulingGates": null}}
#> merge {spec: {schedulingGates: [{name: a/b}]}}
#! spec.schedulingGates[0].name: Forbidden: only deletion is allowed, but found new scheduling gate 'a/b'
#> merge {spec: {nodeSelector: {e: f}}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -139,7 +139,8 @@
#!  |  "DNSPolicy": "ClusterFirst",
#!  |  "NodeSelector": {
#!  |   "a": "b",
#!  |-  "c": "d"
#!  |+  "c": "d",
#!  |+  "e": "f"
#!  |  },
#!  |  "ServiceAccountName": "default",
#!  |  "AutomountServiceAccountToken": null,
#!  |
---
apiVersion: v1
kind: Pod
metadata: {name: volumes}
spec:
  volumes: [{name: a, emptyDir: {}}]
  containers: [{name: c, image: x, volumeMounts: [{name: a, mountPath: /a}], readinessProbe: {httpGet: {path: /, port: 80}}, securityContext: {runAsUser: 5}, lifecycle: {preStop: {sleep: {seconds: 3}}}}]
#> strategic {spec: {volumes: [{name: b, hostPath: {path: /b}}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -1,5 +1,41 @@
#!  | {
#!  |  "Volumes": [
#!  |+  {
#!  |+   "Name": "b",
#!  |+   "HostPath": {
#!  |+    "Path": "/b",
#!  |+    "Type": ""
#!  |+   },
#!  |+   "EmptyDir": null,
#!  |+   "GCEPersistentDisk": null,
#!  |+   "AWSElasticBlockStore": null,
#!  |+   "GitRepo": null,
#!  |+   "Secret": null,
#!  |+   "NFS": null,
#!  |+   "ISCSI": null,
#!  |+   "Glusterfs": null,
#!  |+   "PersistentVolumeClaim": null,
#!  |+   "RBD": null,
#!  |+   "Quobyte": null,
#!  |+   "FlexVolume": null,
#!  |+   "Cinder": null,
#!  |+   "CephFS": null,
#!  |+   "Flocker": null,
#!  |+   "DownwardAPI": null,
#!  |+   "FC": null,
#!  |+   "AzureFile": null,
#!  |+   "ConfigMap": null,
#!  |+   "VsphereVolume": null,
#!  |+   "AzureDisk": null,
#!  |+   "PhotonPersistentDisk": null,
#!  |+   "Projected": null,
#!  |+   "PortworxVolume": null,
#!  |+   "ScaleIO": null,
#!  |+   "StorageOS": null,
#!  |+   "CSI": null,
#!  |+   "Ephemeral": null,
#!  |+   "Image": null
#!  |+  },
#!  |   {
#!  |    "Name": "a",
#!  |    "HostPath": null,
#!  |
#> strategic {spec: {containers: [{name: c, readinessProbe: {periodSeconds: 3}}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -178,7 +178,7 @@
#!  |     "GRPC": null,
#!  |     "InitialDelaySeconds": 0,
#!  |     "TimeoutSeconds": 1,
#!  |-    "PeriodSeconds": 10,
#!  |+    "PeriodSeconds": 3,
#!  |     "SuccessThreshold": 1,
#!  |     "FailureThreshold": 3,
#!  |     "TerminationGracePeriodSeconds": null
#!  |
#> strategic {spec: {containers: [{name: c, env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -134,7 +134,22 @@
#!  |    "WorkingDir": "",
#!  |    "Ports": null,
#!  |    "EnvFrom": null,
#!  |-   "Env": null,
#!  |+   "Env": [
#!  |+    {
#!  |+     "Name": "A",
#!  |+     "Value": "",
#!  |+     "ValueFrom": {
#!  |+      "FieldRef": {
#!  |+       "APIVersion": "v1",
#!  |+       "FieldPath": "metadata.name"
#!  |+      },
#!  |+      "ResourceFieldRef": null,
#!  |+      "ConfigMapKeyRef": null,
#!  |+      "SecretKeyRef": null,
#!  |+      "FileKeyRef": null
#!  |+     }
#!  |+    }
#!  |+   ],
#!  |    "Resources": {
#!  |     "Limits": null,
#!  |     "Requests": null,
#!  |
#> strategic {spec: {containers: [{name: c, envFrom: [{configMapRef: {name: a}}]}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -133,7 +133,16 @@
#!  |    "Args": null,
#!  |    "WorkingDir": "",
#!  |    "Ports": null,
#!  |-   "EnvFrom": null,
#!  |+   "EnvFrom": [
#!  |+    {
#!  |+     "Prefix": "",
#!  |+     "ConfigMapRef": {
#!  |+      "Name": "a",
#!  |+      "Optional": null
#!  |+     },
#!  |+     "SecretRef": null
#!  |+    }
#!  |+   ],
#!  |    "Env": null,
#!  |    "Resources": {
#!  |     "Limits": null,
#!  |
#> strategic {spec: {containers: [{name: c, livenessProbe: {exec: {command: [a]}}}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -164,7 +164,22 @@
#!  |     }
#!  |    ],
#!  |    "VolumeDevices": null,
#!  |-   "LivenessProbe": null,
#!  |+   "LivenessProbe": {
#!  |+    "Exec": {
#!  |+     "Command": [
#!  |+      "a"
#!  |+     ]
#!  |+    },
#!  |+    "HTTPGet": null,
#!  |+    "TCPSocket": null,
#!  |+    "GRPC": null,
#!  |+    "InitialDelaySeconds": 0,
#!  |+    "TimeoutSeconds": 1,
#!  |+    "PeriodSeconds": 10,
#!  |+    "SuccessThreshold": 1,
#!  |+    "FailureThreshold": 3,
#!  |+    "TerminationGracePeriodSeconds": null
#!  |+   },
#!  |    "ReadinessProbe": {
#!  |     "Exec": null,
#!  |     "HTTPGet": {
#!  |
#> merge {spec: {hostAliases: [{ip: 1.2.3.4, hostnames: [a]}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -269,7 +269,14 @@
#!  |    "TolerationSeconds": 300
#!  |   }
#!  |  ],
#!  |- "HostAliases": null,
#!  |+ "HostAliases": [
#!  |+  {
#!  |+   "IP": "1.2.3.4",
#!  |+   "Hostnames": [
#!  |+    "a"
#!  |+   ]
#!  |+  }
#!  |+ ],
#!  |  "PriorityClassName": "",
#!  |  "Priority": 0,
#!  |  "PreemptionPolicy": "PreemptLowerPriority",
#!  |
#> merge {spec: {dnsConfig: {nameservers: [1.2.3.4]}}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -273,7 +273,13 @@
#!  |  "PriorityClassName": "",
#!  |  "Priority": 0,
#!  |  "PreemptionPolicy": "PreemptLowerPriority",
#!  |- "DNSConfig": null,
#!  |+ "DNSConfig": {
#!  |+  "Nameservers": [
#!  |+   "1.2.3.4"
#!  |+  ],
#!  |+  "Searches": null,
#!  |+  "Options": null
#!  |+ },
#!  |  "ReadinessGates": null,
#!  |  "RuntimeClassName": null,
#!  |  "Overhead": null,
#!  |
#> merge {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: {matchLabels: {a: b}}}]}}}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -251,7 +251,27 @@
#!  |  "Hostname": "",
#!  |  "Subdomain": "",
#!  |  "SetHostnameAsFQDN": null,
#!  |- "Affinity": null,
#!  |+ "Affinity": {
#!  |+  "NodeAffinity": null,
#!  |+  "PodAffinity": null,
#!  |+  "PodAntiAffinity": {
#!  |+   "RequiredDuringSchedulingIgnoredDuringExecution": [
#!  |+    {
#!  |+     "LabelSelector": {
#!  |+      "matchLabels": {
#!  |+       "a": "b"
#!  |+      }
#!  |+     },
#!  |+     "Namespaces": null,
#!  |+     "TopologyKey": "a",
#!  |+     "NamespaceSelector": null,
#!  |+     "MatchLabelKeys": null,
#!  |+     "MismatchLabelKeys": null
#!  |+    }
#!  |+   ],
#!  |+   "PreferredDuringSchedulingIgnoredDuringExecution": null
#!  |+  }
#!  |+ },
#!  |  "SchedulerName": "default-scheduler",
#!  |  "Tolerations": [
#!  |   {
#!  |
#> merge {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -278,7 +278,22 @@
#!  |  "RuntimeClassName": null,
#!  |  "Overhead": null,
#!  |  "EnableServiceLinks": true,
#!  |- "TopologySpreadConstraints": null,
#!  |+ "TopologySpreadConstraints": [
#!  |+  {
#!  |+   "MaxSkew": 1,
#!  |+   "TopologyKey": "a",
#!  |+   "WhenUnsatisfiable": "DoNotSchedule",
#!  |+   "LabelSelector": {
#!  |+    "matchLabels": {
#!  |+     "a": "b"
#!  |+    }
#!  |+   },
#!  |+   "MinDomains": null,
#!  |+   "NodeAffinityPolicy": null,
#!  |+   "NodeTaintsPolicy": null,
#!  |+   "MatchLabelKeys": null
#!  |+  }
#!  |+ ],
#!  |  "OS": null,
#!  |  "SchedulingGates": null,
#!  |  "ResourceClaims": null,
#!  |
#> merge {spec: {securityContext: {fsGroup: 5}}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -240,7 +240,7 @@
#!  |   "RunAsNonRoot": null,
#!  |   "SupplementalGroups": null,
#!  |   "SupplementalGroupsPolicy": null,
#!  |-  "FSGroup": null,
#!  |+  "FSGroup": 5,
#!  |   "FSGroupChangePolicy": null,
#!  |   "Sysctls": null,
#!  |   "SeccompProfile": null,
#!  |
#> merge {spec: {serviceAccountName: foo}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -224,7 +224,7 @@
#!  |  "ActiveDeadlineSeconds": null,
#!  |  "DNSPolicy": "ClusterFirst",
#!  |  "NodeSelector": null,
#!  |- "ServiceAccountName": "default",
#!  |+ "ServiceAccountName": "foo",
#!  |  "AutomountServiceAccountToken": null,
#!  |  "NodeName": "",
#!  |  "SecurityContext": {
#!  |
#> merge {spec: {priorityClassName: foo}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -270,7 +270,7 @@
#!  |   }
#!  |  ],
#!  |  "HostAliases": null,
#!  |- "PriorityClassName": "",
#!  |+ "PriorityClassName": "foo",
#!  |  "Priority": 0,
#!  |  "PreemptionPolicy": "PreemptLowerPriority",
#!  |  "DNSConfig": null,
#!  |
#> merge {spec: {hostname: foo, subdomain: bar}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -248,8 +248,8 @@
#!  |   "SELinuxChangePolicy": null
#!  |  },
#!  |  "ImagePullSecrets": null,
#!  |- "Hostname": "",
#!  |- "Subdomain": "",
#!  |+ "Hostname": "foo",
#!  |+ "Subdomain": "bar",
#!  |  "SetHostnameAsFQDN": null,
#!  |  "Affinity": null,
#!  |  "SchedulerName": "default-scheduler",
#!  |
#> merge {spec: {imagePullSecrets: [{name: a}]}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -247,7 +247,11 @@
#!  |   "AppArmorProfile": null,
#!  |   "SELinuxChangePolicy": null
#!  |  },
#!  |- "ImagePullSecrets": null,
#!  |+ "ImagePullSecrets": [
#!  |+  {
#!  |+   "Name": "a"
#!  |+  }
#!  |+ ],
#!  |  "Hostname": "",
#!  |  "Subdomain": "",
#!  |  "SetHostnameAsFQDN": null,
#!  |
#> merge {spec: {runtimeClassName: a}}
#! spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
#!  |@@ -275,7 +275,7 @@
#!  |  "PreemptionPolicy": "PreemptLowerPriority",
#!  |  "DNSConfig": null,
#!  |  "ReadinessGates": null,
#!  |- "RuntimeClassName": null,
#!  |+ "RuntimeClassName": "a",
#!  |  "Overhead": null,
#!  |  "EnableServiceLinks": true,
#!  |  "TopologySpreadConstraints": null,
#!  |
---
apiVersion: v1
kind: ConfigMap
metadata: {name: unread}
data: {a: b}
#> merge {data: {c: 5}}
#! patch: Invalid value: "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\",\"c\":5},\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:a\":{}}}}]}}": json: cannot unmarshal number into Go struct field ConfigMap.data of type string
#> merge {binaryData: {z: "%%"}}
#! patch: Invalid value: "{\"apiVersion\":\"v1\",\"binaryData\":{\"z\":\"%%\"},\"data\":{\"a\":\"b\"},\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:a\":{}}}}]}}": illegal base64 data at input byte 0
#> merge {foo: 5}
#! patch: Invalid value: "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\"},\"foo\":5,\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:a\":{}}}}]}}": strict decoding error: unknown field "foo"
#> json [{op: add, path: /data/x, value: 5}]
#! patch: Invalid value: "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\",\"x\":5},\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:a\":{}}}}]}}": json: cannot unmarshal number into Go struct field ConfigMap.data of type string
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: unread}
spec:
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}
#> merge {spec: {replicas: "3"}}
#! patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"generation\":1,\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"progressDeadlineSeconds\":600,\"replicas\":\"3\",\"revisionHistoryLimit\":10,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"nginx:1\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"IfNotPresent\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}}},\"status\":{}}": json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32
#> merge {spec: {foo: bar}}
#! patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"generation\":1,\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"foo\":\"bar\",\"progressDeadlineSeconds\":600,\"replicas\":1,\"revisionHistoryLimit\":10,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"nginx:1\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"IfNotPresent\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}}},\"status\":{}}": strict decoding error: unknown field "spec.foo"
#> merge {metadata: {labels: 5}}
#! patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"creationTimestamp\":\"TIME\",\"generation\":1,\"labels\":5,\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}],\"name\":\"unread\",\"namespace\":\"default\",\"resourceVersion\":\"N\",\"uid\":\"UID\"},\"spec\":{\"replicas\":1,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"nginx:1\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"IfNotPresent\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600},\"status\":{}}": json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type map[string]string
#> json [{op: add, path: /spec/foo, value: z}]
#! patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"generation\":1,\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"foo\":\"z\",\"progressDeadlineSeconds\":600,\"replicas\":1,\"revisionHistoryLimit\":10,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"nginx:1\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"IfNotPresent\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}}},\"status\":{}}": strict decoding error: unknown field "spec.foo"
#> json [{op: replace, path: /spec/replicas, value: many}]
#! patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"unread\",\"namespace\":\"default\",\"uid\":\"UID\",\"resourceVersion\":\"N\",\"generation\":1,\"creationTimestamp\":\"TIME\",\"managedFields\":[{\"manager\":\"maker\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"TIME\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"progressDeadlineSeconds\":600,\"replicas\":\"many\",\"revisionHistoryLimit\":10,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"nginx:1\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\",\"imagePullPolicy\":\"IfNotPresent\"}],\"restartPolicy\":\"Always\",\"terminationGracePeriodSeconds\":30,\"dnsPolicy\":\"ClusterFirst\",\"securityContext\":{},\"schedulerName\":\"default-scheduler\"}}},\"status\":{}}": json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32
