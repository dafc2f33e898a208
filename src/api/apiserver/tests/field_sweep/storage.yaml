# The PersistentVolume lacks a source, so that each can be tried.
{apiVersion: v1, kind: PersistentVolume, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: example.com/a}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, spec: {drivers: [{name: a, nodeID: a}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: a}
---
{apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}}
---
{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: a, parameters: {a: b}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: stored}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: a, volumeHandle: a}
  volumeAttributesClassName: a
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: Exists}]}]}}
sweep:
  under: [/spec/csi/, /spec/volume]
  create:
  - {/spec/flexVolume: {}, /spec/cephfs: {monitors: [a]}}
  - /spec/csi: null
    /spec/iscsi: {targetPortal: a-portal-with-a-long-name.in-a-long-subdomain.example.com:3260, iqn: a, initiatorName: a, secretRef: {}}
  update:
  - {/spec/csi/controllerExpandSecretRef: {name: a, namespace: a}}
  - {/spec/volumeAttributesClassName: null}
  - {/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/key: kubernetes.io/os}
  - {/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/key: kubernetes.io/arch}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: stored, annotations: {volume.beta.kubernetes.io/storage-class: a}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
sweep:
  under: []
  update:
  - {/metadata/annotations: null}
  - {/metadata/annotations: null, /spec/storageClassName: a}
  - {/spec/storageClassName: b}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: stored}
spec: {drivers: [{name: a, nodeID: a}]}
sweep: {under: [], update: [{/spec/drivers/0/nodeID: b}, {/spec/drivers/0/allocatable: {count: 1}}, {/spec/drivers/0/name: b}]}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: stored}
spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}
sweep:
  under: []
  create:
  - {/spec/source: {inlineVolumeSpec: {accessModes: [ReadWriteOnce], csi: {driver: a, volumeHandle: a}}}}
  - /spec/source:
      inlineVolumeSpec:
        {claimRef: {}, capacity: {storage: 1}, persistentVolumeReclaimPolicy: Delete, nodeAffinity: {}, storageClassName: a, volumeMode: Block}
  update: [{/spec/nodeName: b}]
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: stored}
driverName: a
parameters: {a: b}
sweep: {under: [], update: [{/driverName: b, /parameters: {"": a}}]}
