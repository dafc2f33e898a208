# The CSI driver for persistent disks of Google Compute Engine, after kubernetes-sigs/gcp-compute-persistent-disk-csi-driver.
# One container stands for the driver and its sidecars.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: pd.csi.storage.gke.io}
spec: {attachRequired: true, fsGroupPolicy: File}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard-rwo}
provisioner: pd.csi.storage.gke.io
parameters: {type: pd-balanced}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-gce-pd-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-gce-pd-controller}
rules:
- {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
- {apiGroups: [""], resources: [nodes, persistentvolumeclaims], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumeclaims/status], verbs: [update]}
- {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, update, delete]}
- {apiGroups: [storage.k8s.io], resources: [csinodes, storageclasses], verbs: [get, list, watch]}
- {apiGroups: [storage.k8s.io], resources: [volumeattachments, volumeattachments/status], verbs: [get, list, watch, patch]}
- {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [list, watch]}
- {apiGroups: [snapshot.storage.k8s.io], resources: ["*"], verbs: [get, list, watch]}
- {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents, volumesnapshotcontents/status], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-gce-pd-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-gce-pd-controller}
subjects:
- {kind: ServiceAccount, name: csi-gce-pd-controller, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-gce-pd-controller, namespace: kube-system}
spec:
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: csi-gce-pd-controller}}
  template:
    metadata: {labels: {app: csi-gce-pd-controller}}
    spec:
      serviceAccountName: csi-gce-pd-controller
      priorityClassName: system-cluster-critical
      containers:
      - name: gce-pd-driver
        image: registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:v1.17.2
        args: [--run-node-service=false]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: csi-gce-pd-node, namespace: kube-system}
spec:
  selector: {matchLabels: {app: csi-gce-pd-node}}
  template:
    metadata: {labels: {app: csi-gce-pd-node}}
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations: [{operator: Exists}]
      containers:
      - name: gce-pd-driver
        image: registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:v1.17.2
        args: [--run-controller-service=false]
