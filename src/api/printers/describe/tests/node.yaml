apiVersion: v1
kind: Node
metadata:
  name: node-2
  creationTimestamp: "2026-11-13T05:27:46Z"
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node-2, kubernetes.io/os: linux}
  annotations: {node.alpha.kubernetes.io/ttl: "0", volumes.kubernetes.io/controller-managed-attach-detach: "true"}
spec: {podCIDR: 10.244.1.0/24, podCIDRs: [10.244.1.0/24]}
status:
  conditions:
  - {type: MemoryPressure, status: "False", lastHeartbeatTime: "2026-11-23T05:26:46Z", lastTransitionTime: "2026-11-23T04:27:46Z", reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: "False", lastHeartbeatTime: "2026-11-23T05:26:46Z", lastTransitionTime: "2026-11-23T04:27:46Z", reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: "False", lastHeartbeatTime: "2026-11-23T05:26:46Z", lastTransitionTime: "2026-11-23T04:27:46Z", reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: "True", lastHeartbeatTime: "2026-11-23T05:26:46Z", lastTransitionTime: "2026-11-23T04:27:46Z", reason: KubeletReady, message: kubelet is posting ready status}
  addresses: [{type: InternalIP, address: 192.168.56.12}, {type: Hostname, address: node-2}]
  capacity: {cpu: "2", ephemeral-storage: 40581564Ki, hugepages-2Mi: "0", memory: 4015856Ki, pods: "110"}
  allocatable: {cpu: "2", ephemeral-storage: "37399969321", hugepages-2Mi: "0", memory: 3913456Ki, pods: "110"}
  nodeInfo:
    {machineID: b5b2f8d0c5f74c0a, systemUUID: b5b2f8d0-c5f7-4c0a, bootID: 11111111-2222, kernelVersion: 6.8.0-45-generic, osImage: Ubuntu 24.04.1 LTS, operatingSystem: linux, architecture: amd64, containerRuntimeVersion: "containerd://2.1.4", kubeletVersion: v1.36.2, kubeProxyVersion: ""}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: node-2, namespace: kube-node-lease}
spec: {holderIdentity: node-2, renewTime: "2026-11-23T05:27:41.000000Z"}
---
apiVersion: v1
kind: Pod
metadata: {name: web-7d4b9c6f8-abcde, namespace: default, creationTimestamp: "2026-11-23T04:27:46Z"}
spec:
  nodeName: node-2
  containers: [{name: web, resources: {requests: {cpu: 250m, memory: 64Mi}, limits: {cpu: 500m, memory: 128Mi}}}]
---
apiVersion: v1
kind: Pod
metadata: {name: crash-x, namespace: default, creationTimestamp: "2026-11-23T05:22:13Z"}
spec: {nodeName: node-2, containers: [{name: app}]}
---
apiVersion: v1
kind: Pod
metadata: {name: over, namespace: default}
spec: {nodeName: node-2, containers: [{name: app}]}
status: {phase: Failed}
