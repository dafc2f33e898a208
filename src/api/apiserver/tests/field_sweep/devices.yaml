---
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, spec: {}}
---
{apiVersion: resource.k8s.io/v1, kind: ResourceClaim, spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
spec: {spec: {devices: {requests: [{name: a, firstAvailable: [{name: b, deviceClassName: a}]}]}}}
sweep:
  under: [/spec/metadata, /spec/spec/devices/requests/0/firstAvailable]
  create:
  - {/spec/spec/devices/requests: [{name: a, exactly: {deviceClassName: a, adminAccess: true, allocationMode: All, count: 1}}]}
  - {/spec/spec/devices/requests/0/firstAvailable/0/tolerations: [{operator: Exists, value: a}]}
  - {/spec/spec/devices/constraints: [{requests: [a/b, a/c, a/b/c], matchAttribute: /}]}
  - {/spec/spec/devices/config: [{opaque: {driver: A.example.com, parameters: [1]}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
spec: {driver: a.example.com, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1}, devices: [{name: a}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: stored}
spec:
  driver: a.example.com
  perDeviceNodeSelection: true
  pool: {name: a/b, generation: 1, resourceSliceCount: 1}
  devices: [{name: a, nodeName: a, allowMultipleAllocations: true, capacity: {size: {value: 10}}}]
sweep:
  under: [/spec/devices/0/nodeName, /spec/devices/0/allNodes]
  create:
  - {/spec/allNodes: false, /spec/perDeviceNodeSelection: false}
  - {/spec/devices/0/attributes: {a-b: {int: 1}, a/b: {}, c: {version: "1.0"}, d: {version: 1.0.0-rc.1+a}, e: {ints: [1]}}}
  - {/spec/devices/0/bindingConditions: [a, b, c, d, e], /spec/devices/0/bindingFailureConditions: [a]}
  - {/spec/devices/0/consumesCounters: [{counterSet: a, counters: {A: {value: 1}}}]}
  - {/spec/devices/0/allowMultipleAllocations: false, /spec/devices/0/capacity/size/requestPolicy: {}}
  - {/spec/devices/0/capacity/size/requestPolicy: {validValues: [1], validRange: {min: 1}}}
  - {/spec/devices/0/capacity/size/requestPolicy: {validValues: [1]}}
  - {/spec/devices/0/capacity/size/requestPolicy: {default: 3, validValues: [2, 1, 1, 11]}}
  - {/spec/devices/0/capacity/size/requestPolicy: {default: 3, validRange: {}}}
  - {/spec/devices/0/capacity/size/requestPolicy: {default: 3, validRange: {min: 12, max: 11, step: 2}}}
  - {/spec/devices/0/capacity/size/requestPolicy: {default: 3, validRange: {min: 1, max: 9, step: 2}}}
  update: [{/spec/driver: b.example.com, /spec/pool/name: b}, {/spec/pool/generation: 2}]
