---
{apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: a}]}}
---
{apiVersion: v1, kind: PodTemplate, template: {spec: {containers: [{name: a, image: a}]}}}
---
# Mounts and devices.
apiVersion: v1
kind: Pod
spec:
  volumes: [{name: a, emptyDir: {}}, {name: c, persistentVolumeClaim: {claimName: c}}]
  containers:
  - {name: a, image: a, volumeMounts: [{name: a, mountPath: /a}], volumeDevices: [{name: c, devicePath: /c}]}
sweep:
  under: [/spec/containers/0/volume]
  create:
  - {/spec/containers/0/volumeMounts/0/mountPropagation: Bidirectional, /spec/containers/0/volumeMounts/0/recursiveReadOnly: Enabled}
  - {/spec/containers/0/volumeMounts/0/subPath: a, /spec/containers/0/volumeMounts/0/subPathExpr: b}
  - {/spec/containers/0/volumeDevices/0/name: a}
  - {/spec/hostUsers: false, /spec/hostNetwork: true, /spec/hostPID: true, /spec/hostIPC: true}
  - {/spec/volumes/0/secret: {}, /spec/volumes/0/cephfs: {}, /spec/volumes/0/downwardAPI: {}}
  - /spec/containers/0/env:
    - {name: a, valueFrom: {fileKeyRef: {volumeName: a, path: a, key: a}}}
    - {name: b, valueFrom: {fileKeyRef: {volumeName: c, path: a, key: a}}}
---
# Rules between fields, and values that the sweep does not try.
apiVersion: v1
kind: Pod
spec: {containers: [{name: a, image: a}]}
sweep:
  under: []
  create:
  - /spec/volumes:
    - {name: a, iscsi: {targetPortal: a, iqn: "iqn.2026-01.com.example:a", lun: 255, initiatorName: eui.0123456789abcdef}}
    - {name: b, iscsi: {targetPortal: a, iqn: iqn.2026-01.com.example, initiatorName: naa.1, chapAuthSession: true}}
    - {name: c, iscsi: {targetPortal: a-portal-with-a-long-name.in-a-long-subdomain.example.com:326000, iqn: eui.1, initiatorName: a}}
    - {name: d, fc: {targetWWNs: [a], wwids: [b], lun: 256}}
    - {name: e, flocker: {datasetName: a/b, datasetUUID: c}}
    - {name: f, quobyte: {registry: "a:1,[::1]:2", volume: a}}
    - {name: g, quobyte: {registry: "a:1,::1:2", volume: a}}
    - {name: h, azureDisk: {diskName: a, diskURI: "https://a", kind: Managed}}
    - {name: i, flexVolume: {driver: a, options: {a.K8s.io/b: c, notk8s.io: d}}}
    - {name: j, csi: {driver: Example.com, nodePublishSecretRef: {name: A}}}
    - {name: k, csi: {driver: example.com/disk}}
  - /spec/volumes:
    - {name: a, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOncePod, Other], resources: {requests: {storage: 1}}}}}}
    - {name: b, persistentVolumeClaim: {claimName: a-a}}
  - /spec/volumes:
    - name: a
      projected:
        sources:
        - {secret: {name: s, items: [{key: a, path: a}]}, configMap: {name: c, items: [{key: a, path: a}]}}
        - {downwardAPI: {items: [{path: a, fieldRef: {fieldPath: spec.host}}]}}
  - /spec/containers/0/env:
    - {name: a, valueFrom: {fieldRef: {fieldPath: spec.host}}}
    - {name: b, valueFrom: {fieldRef: {fieldPath: spec.hostNetwork}}}
    - {name: c, valueFrom: {fieldRef: {fieldPath: "spec.a['b']"}}}
    - {name: d, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['A B']"}}}
    - {name: e, valueFrom: {fieldRef: {apiVersion: v2, fieldPath: metadata.name}}}
    - {name: f, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1Mi}}}
    - {name: g, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1m}}}
    - {name: h, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1024Ki}}}
    - {name: i, valueFrom: {resourceFieldRef: {resource: requests.hugepages-2Mi, divisor: 2}}}
  - {/spec/containers/0/envFrom: [{configMapRef: {name: a-}}]}
  - {/spec/containers/0/resources/limits: {requests.cpu: 1, requests.a/b: 1, hugepages-2Mi: 4Mi, hugepages-a: 1, cpu: 1}}
  - /spec/resourceClaims: [{name: a, resourceClaimName: a}, {name: b, resourceClaimName: a, resourceClaimTemplateName: a}]
    /spec/containers/0/resources/claims:
      [{name: a, request: a}, {name: a, request: b}, {name: a, request: a}, {name: a}, {name: b}, {name: b, request: a}, {name: c}]
  - {/spec/restartPolicy: Never, /spec/containers/0/resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}
  - {/spec/initContainers: [{name: b, image: a, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}
  - {/spec/containers/0/securityContext: {procMount: Unmasked, privileged: true, allowPrivilegeEscalation: false}}
  - {/spec/securityContext/appArmorProfile: {type: Localhost, localhostProfile: " a"}}
  - {/spec/securityContext/appArmorProfile: {type: Unconfined, localhostProfile: a}}
  - /spec/hostNetwork: true
    /spec/hostIPC: true
    /spec/securityContext/sysctls: [{name: net/core/somaxconn}, {name: kernel.sem}, {name: fs.mqueue.a}, {name: vm.a}]
  - {/spec/hostnameOverride: a, /spec/hostNetwork: true, /spec/setHostnameAsFQDN: true}
  - {/spec/dnsConfig/searches: [_a.b_c., ., __a, a_]}
  - {/spec/tolerations: [{key: a, operator: Gt, value: "1"}]}
  - {/spec/overhead: {cpu: 1}}
  - {/spec/os/name: linux, /spec/securityContext/windowsOptions: {}, /spec/containers/0/securityContext/windowsOptions: {}}
  - {/metadata/annotations: {kubernetes.io/config.mirror: a, controller.kubernetes.io/pod-deletion-cost: "+1"}}
  - /metadata/annotations: {kubernetes.io/config.mirror: a}
    /spec/nodeName: a
    /spec/resourceClaims: [{name: a, resourceClaimName: a}]
  - {/metadata/annotations: {scheduler.alpha.kubernetes.io/tolerations: '[{"operator": "Equal"}]'}}
  - /metadata/annotations:
      seccomp.security.alpha.kubernetes.io/pod: a
      container.seccomp.security.alpha.kubernetes.io/a: localhost/../a
      container.apparmor.security.beta.kubernetes.io/b: a
  - /metadata/annotations:
      seccomp.security.alpha.kubernetes.io/pod: docker/default
      container.seccomp.security.alpha.kubernetes.io/a: localhost/a
      container.apparmor.security.beta.kubernetes.io/a: unconfined
    /spec/securityContext: {seccompProfile: {type: RuntimeDefault}}
    /spec/containers/0/securityContext: {seccompProfile: {type: Localhost, localhostProfile: b}, appArmorProfile: {type: RuntimeDefault}}
  # The annotation becomes the container's field, so it does not contradict the Pod's.
  - /metadata/annotations: {container.apparmor.security.beta.kubernetes.io/a: localhost/a}
    /spec/securityContext/appArmorProfile: {type: RuntimeDefault}
---
# A sidecar.
apiVersion: v1
kind: Pod
spec:
  containers: [{name: a, image: a}]
  initContainers:
  - name: b
    image: a
    restartPolicy: Always
    restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]
    readinessProbe: {tcpSocket: {port: 80}}
sweep: {under: [/spec/initContainers/0/re]}
---
apiVersion: v1
kind: Pod
spec: {os: {name: windows}, containers: [{name: a, image: a}]}
sweep:
  under: [/spec/hostUsers, /spec/hostPID, /spec/hostIPC, /spec/shareProcess, /spec/securityContext/run, /spec/securityContext/windows]
  create:
  - /spec/securityContext:
      {appArmorProfile: {type: Unconfined}, seLinuxOptions: {}, seccompProfile: {type: Unconfined}, fsGroup: 1, fsGroupChangePolicy: Always,
       sysctls: [{name: a}], supplementalGroups: [1], supplementalGroupsPolicy: Merge, seLinuxChangePolicy: Recursive}
  - /spec/containers/0/securityContext:
      {appArmorProfile: {type: Unconfined}, seLinuxOptions: {}, seccompProfile: {type: Unconfined}, capabilities: {}, privileged: false,
       readOnlyRootFilesystem: false, allowPrivilegeEscalation: true, procMount: Default, runAsUser: 1, runAsGroup: 1}
  - {/spec/securityContext/windowsOptions/runAsUserName: 'NT AUTHORITY\SYSTEM'}
  - {/spec/securityContext/windowsOptions/runAsUserName: 'A.long.name.example.com\a@b'}
  - {/spec/securityContext/windowsOptions/runAsUserName: '.a\. '}
  - {/spec/securityContext/windowsOptions/runAsUserName: 'a\b\c'}
  - {/spec/securityContext/windowsOptions/runAsUserName: 'a\'}
  - /spec/securityContext/windowsOptions/hostProcess: true
    /spec/initContainers: [{name: b, image: a, securityContext: {windowsOptions: {hostProcess: false}}}]
---
apiVersion: v1
kind: Pod
metadata: {name: stored, annotations: {container.apparmor.security.beta.kubernetes.io/a: unconfined}}
spec:
  schedulingGates: [{name: a}]
  nodeSelector: {a: b}
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}
  volumes: [{name: a, emptyDir: {}}]
  containers: [{name: a, image: a}]
sweep:
  under: []
  update:
  - {/metadata/annotations: {kubernetes.io/config.mirror: a}}
  - {/spec/activeDeadlineSeconds: -1}
  - {/spec/nodeSelector: null}
  - {/spec/affinity: null}
  - {/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/matchExpressions/0/key: b}
  resize:
  - {/spec/containers/0/name: b}
  - {/spec/initContainers: [{name: b, image: a}]}
  - {/spec/containers/0/resizePolicy: [{resourceName: a, restartPolicy: NotRequired}]}
  ephemeralcontainers:
  - {/spec/ephemeralContainers: [{name: b, image: a, resources: {}, targetContainerName: a, volumeMounts: [{name: a, mountPath: /a}]}]}
  - /spec/ephemeralContainers:
    - {name: B, image: " a", env: [{}], targetContainerName: b, volumeMounts: [{name: b, mountPath: /a, subPath: a}]}
    - {name: c, image: a, ports: [{containerPort: 1}], resources: {limits: {cpu: 1}}, restartPolicy: Never, lifecycle: {}, startupProbe: {}}
---
{apiVersion: v1, kind: PodTemplate, template: {spec: {containers: [{name: a, image: a}]}}, sweep: {under: [], create: [
  {/template/spec/ephemeralContainers: [{name: b, image: a}]},
  {/template/spec/volumes: [{name: a, image: {}}]},
  {/template/spec/runtimeClassName: "", /template/spec/preemptionPolicy: ""},
  {/template/metadata/annotations: {a b: c, container.apparmor.security.beta.kubernetes.io/a: unconfined},
   /template/spec/securityContext/appArmorProfile: {type: RuntimeDefault}}]}}
