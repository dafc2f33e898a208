# Findings about volumes, claims, classes, drivers and snapshots.

## The volumes of a Pod

volume-mounted = The volume { $volume } is mounted on { $node }.
volume-unhindered = No problem was found with the volume { $volume }.
volume-mounting = The kubelet on { $node } has not mounted the volume { $volume } yet.
volume-claim-missing = The volume { $volume } refers to { $claim }, which does not exist.
volume-claim-deleted = The volume { $volume } refers to { $claim }, which was deleted.
volume-claim-leaving = The volume { $volume } refers to { $claim }, which is being deleted. No new Pod can use it.
volume-claim-unusable = The volume { $volume } needs { $claim }, which is not bound.
volume-claim-awaited = The volume { $volume } waits for the controller manager to create { $claim }.
volume-use-claim = Set claimName to the name of { $claim }.
volume-create-claim = Create the PVC, for example with 1Gi. Its volume will be empty at first.
volume-recover-claim = { $kept } still contains the data. Remove its claimRef, and recreate the PVC with this volume as its volumeName.
volume-type-removed = Volumes of the type { $kind } stopped working in Kubernetes { $since }.
volume-use-driver = Use the CSI driver { $driver }.
volume-use-init-container = Clone the repository into an emptyDir with an init container.
volume-use-other-storage = Use nfs, or a PVC backed by a CSI driver.
volume-type-not-modelled = podlab does not model volumes of the type { $kind }.
volume-disk-missing = The volume refers to the disk { $disk }, which does not exist.
volume-export-missing = The NFS server { $server } does not export { $path }.
volume-server-silent = No NFS server answers at { $server }.
volume-disks = These disks exist: { $disks }.
volume-use-disk = Point the volume to { $disk }.
volume-path-missing = The hostPath { $path } does not exist on { $node }, and the type { $kind } does not create it.
volume-path-other-type = The hostPath { $path } on { $node } is a { $is_file ->
    [yes] file
   *[other] directory
}, but the volume specifies the type { $kind }.
volume-local-path-missing = The path { $path } of the local volume does not exist on { $node }.
volume-near-path = A similar path exists: { $path }.
volume-use-path = Mount { $path }.
volume-use-type = Use the type { $kind }.
volume-create-path = Create the { $is_file ->
    [yes] file
   *[other] directory
} on { $node }. It will be empty at first.
volume-full = The disk of { $disk } is full: its { $size } are used, and writes fail with "No space left on device".
volume-largest = { $path } on that disk uses { $size }.
volume-grow = Raise the PVC's storage request to { $size }. A volume can grow while it is in use, but never shrink.
volume-allow-and-grow = Set allowVolumeExpansion to true in { $class }, and raise the PVC's storage request to { $size }.
volume-make-room = Delete files that are no longer needed.

## Where a volume can be used

volume-nodes-unwell = { $holder } can be used only on { $nodes }, which { $count ->
    [one] accepts
   *[other] accept
} no new Pods right now.
volume-nodes-excluded = { $holder } can be used only on { $nodes }, and the Pod's { $field } rules that out.
volume-wrong-node = { $holder } can be used only on { $nodes }, but the Pod is on { $node }.
volume-other-zone = The disk is in the zone { $zone }, and the Pod's node { $node } is not. A disk attaches only within its zone.
volume-nodes-full = { $holder } can be used only on { $nodes }, and the Pod does not fit there.
volume-scheduler-says = The scheduler says: { $message }
volume-make-pod-fit = Make it possible for the Pod to be scheduled there. The volume cannot move to another node.
volume-follow = Remove the { $field }, so that the Pod can run on a node where its volume is available.
volume-select-zone = Run the Pod in the zone { $zone }.
volume-scheduler-bypassed = { $claim } gets its volume when the scheduler chooses a node. The Pod sets nodeName, so the scheduler never sees it.
volume-select-node = Choose the node with a nodeSelector instead.
volume-one-pod-only = { $claim } is ReadWriteOncePod, and { $other } uses it.
volume-one-claim-each = Give this Pod its own PVC, or stop { $other }.

## Attachments

disk-attached = The disk of { $disk } is attached to { $node }.
disk-attaching = The disk of { $disk } is not attached to { $node } yet.
disk-attach-failed = The disk of { $disk } cannot be attached to { $node }: { $message }
disk-detaching = The disk of { $disk } is still being detached from { $node }.
disk-held-by-pod = The disk of { $disk } is still attached to { $node }, where { $pod } uses it. It can be attached to only one node at a time.
disk-held-by-lost-node = The disk of { $disk } is still attached to { $node }, which cannot confirm that it has unmounted it.
disk-forced-detach = Kubernetes force-detaches it { $wait } after the old Pod object is removed.
disk-out-of-service = If { $node } stays off, give it the out-of-service taint. That frees its disks at once.
disk-rollout-waits = The rolling update of { $workload } keeps the old Pod until the new one is ready, and the new one waits for the old one's volume.
disk-recreate = Use the Recreate strategy, which stops the old Pod first.
disk-replicas-share = All replicas of { $workload } mount the same volume, { $mode ->
    [ReadWriteOncePod] whose access mode ReadWriteOncePod allows only one Pod.
    [ReadWriteOnce] whose access mode ReadWriteOnce allows only one node.
    *[other] which attaches to only one node.
    }
disk-one-replica = Run one replica.
disk-more-replicas = Several replicas require a StatefulSet with volumeClaimTemplates, or ReadWriteMany storage.
disk-same-node = Run this Pod on { $node } too: Pods on the same node can share the disk.

## Claims

claim-bound = { $claim } is bound to { $volume }, which provides { $size }.
claim-awaits-consumer = { $claim } is Pending, and that is normal: the class { $class } binds it when a Pod uses it.
claim-awaits-scheduling = { $claim } gets its volume when { $pod } is scheduled.
claim-volume-unusable = { $claim } is bound, but { $volume } cannot be attached or mounted.
claim-lost = { $claim } is Lost: { $volume }, to which it was bound, is gone.
claim-misbound = { $claim } is Lost: { $volume }, to which it was bound, now belongs to { $other }.
claim-replace = Create { $volume } again for the same disk. If the disk is gone too, replace the PVC and restore a backup.
claim-in-use = { $claim } was deleted, but stays while { $pods } { $count ->
    [one] uses
   *[other] use
} it.
claim-leaving = { $claim } was deleted, and no Pod uses it. The controller manager will now remove it.
claim-delete-users = A deletion cannot be undone. To finish it, delete { $count ->
    [one] that Pod
   *[other] those Pods
}. { $loses_data ->
    [yes] The data is deleted with the PVC.
   *[other] The volume keeps the data.
}
claim-binding = { $volume } matches { $claim }. The controller manager has not bound them yet.
claim-gets-default = { $claim } specifies no StorageClass. The controller manager has not yet assigned the default, { $class }.
claim-volume-missing = { $claim } refers to { $volume }, which does not exist.
claim-no-default-class = { $claim } specifies no StorageClass, the cluster has no default one, and no volume matches.
claim-wants-no-class = { $claim } has an empty storageClassName, so no volume is provisioned for it, and no existing one matches.
claim-class-missing = { $claim } asks for the StorageClass { $class }, which { $deleted ->
    [yes] was deleted
   *[other] does not exist
}.
claim-no-static-volume = { $claim } asks for the class { $class }, which provisions no volumes, and there is no volume of that class.
claim-classes = The classes are: { $classes }.
claim-from-template = { $claim } was created from a template in { $owner }. Correct the template too, or the next PVC will have the same problem.
claim-set-steps-aside = { $set } would immediately recreate the PVC from its template, so the commands delete it temporarily. Its Pods keep running.
claim-use-class = Set storageClassName to { $class }. To change this, you must delete and recreate the PVC.
claim-use-volume = Set volumeName to the name of { $volume }. To change this, you must delete and recreate the PVC.
claim-make-default = Make { $class } the default.
claim-create-volume = Create a PersistentVolume that matches the PVC.
claim-create-class = Create the StorageClass { $class }, or a PersistentVolume with that storageClassName.
claim-other-class = { $claim } cannot bind to { $volume }: the PVC requests the class { $wanted }, and the volume belongs to the class { $offered }.
claim-too-large = { $claim } cannot bind to { $volume }: the PVC requests { $wanted }, and the volume provides only { $offered }.
claim-other-access = { $claim } cannot bind to { $volume }: the PVC requests { $wanted }, and the volume offers only { $offered }.
claim-other-field = { $claim } cannot bind to { $volume }: the PVC requests the { $field } { $wanted }, and the volume specifies { $offered }.
claim-other-labels = { $claim } cannot bind to { $volume }: the PVC selects volumes with { $wanted }, and the volume's labels are { $offered }.
claim-volume-released = { $claim } cannot bind to { $volume }, which an earlier PVC used.
claim-volume-taken = { $claim } cannot bind to { $volume }, which belongs to { $other }. A volume can belong to only one PVC.
claim-volume-leaving = { $claim } cannot bind to { $volume }, which is being deleted.
claim-ask-for = Make the PVC request `{ $value }`. To change this, you must delete and recreate the PVC.
claim-drop-selector = Remove the selector, or create a PersistentVolume with those labels.
claim-label-volume = Label { $volume } with { $labels }, if it is the intended volume.
claim-own-volume = Create another PersistentVolume for this PVC.
claim-class-unwell = { $claim } is Pending: { $class } cannot provision its volume.
claim-provisioning = { $claim } is waiting for the driver { $driver } to provision its volume.
claim-provisioning-failed = The last warning about { $claim } was: { $message }
claim-access-unsupported = { $claim } requests { $mode }, which the driver { $driver } does not support for its disks.
claim-read-write-once = Request ReadWriteOnce. To share files between nodes, use NFS.
claim-selector-unsupported = { $claim } has a `spec.selector` that no PersistentVolume matches, and { $driver } creates no volume for a PVC with a selector.
claim-source-missing = { $claim } specifies the data source { $source }, which does not exist.
claim-source-unready = { $claim } specifies the data source { $source }, which is not ready.
claim-source-larger = { $claim } asks for { $wanted }, but a copy of { $source } needs { $needed }.
claim-use-source = Set the PVC's dataSource to { $source }. To change this, you must delete and recreate the PVC.
claim-as-large-as-source = Raise the PVC's storage request to { $needed }. To change this, you must delete and recreate the PVC.
claim-resizing = { $claim } waits for its driver to grow the disk to { $size }.
claim-resize-awaits-pod = The disk of { $claim } has grown to { $size }, but its file system grows only while a Pod has it mounted.
claim-resize-awaits-node = The disk of { $claim } has grown to { $size }. The kubelet on { $node } has yet to grow its file system.
claim-resize-impossible = { $claim } now requests { $size }, but its volume has no CSI driver that could expand it.
claim-start-pod = Start a Pod that uses the PVC.
claim-copy-to-larger = Copy the data to a larger volume.

## PersistentVolumes

pv-available = { $volume } is Available, with a capacity of { $size }.
pv-bound = { $volume } is bound to { $claim } in the namespace { $namespace }.
pv-pending = The controller manager has not processed { $volume } yet.
pv-released = { $volume } is Released: it keeps the data of the deleted { $claim }, and cannot bind to another PVC while its claimRef refers to the deleted one.
pv-reclaim-failed = The reclaim policy { $policy } of { $volume } failed: { $message }
pv-reclaiming = { $volume } no longer has a PVC, and is being deleted.
pv-free = Remove its claimRef. The next PVC gets the volume with the old data.
pv-retain = For manually created volumes, use the Retain reclaim policy.
pv-in-use = { $volume } was deleted, but stays while { $claim } is bound to it.
pv-delete-claim = A deletion cannot be undone. To finish it, save the data and delete { $claim }.
pv-no-node = { $volume } can be used only on a node with { $wanted }, and there is none.
pv-node-values = The nodes have these values of { $key }: { $values }.
pv-use-value = If the data is on { $value }, put that value into the volume's nodeAffinity. To change it, you must delete and recreate the PersistentVolume.
pv-restore-node = Bring back a node with that label. The data is stored on that node, and Kubernetes does not move it.

## Classes and drivers

class-healthy = { $class } can provision volumes: its driver { $driver } is running.
class-static = { $class } provisions no volumes. Its PVCs bind only to PersistentVolumes that were created in advance.
class-other-default = { $other } is marked as the default too. PVCs that specify no class use that one.
class-unknown-provisioner = { $class } names the provisioner { $driver }, which does not run in this cluster.
class-use-provisioner = Set provisioner to { $driver }. To change it, you must delete and recreate the StorageClass.
class-no-topology = No node matches the allowedTopologies of { $class }.
class-drop-topologies = Name a zone that has nodes, or remove allowedTopologies.
driver-not-installed = The CSI driver { $driver } is not installed.
driver-install = Install the CSI driver { $driver }.
driver-controller-down = The controller of the CSI driver { $driver } does not work, so no disk is provisioned, attached or expanded.
driver-controller-scaled-down = { $controller }, the controller of the CSI driver { $driver }, is scaled to 0.
driver-controller-deleted = { $controller }, the controller of the CSI driver { $driver }, was deleted.
driver-start-controller = Scale it to 1.
driver-plugin-down = The node plugin of the CSI driver { $driver } is not running on { $node }, so that node cannot mount its disks.
driver-plugin-absent = { $node } cannot mount disks of the CSI driver { $driver }: { $set } has no Pod there.
driver-run-plugin = Let the driver's DaemonSet run on { $node }.

## Snapshots

snapshot-ready = { $snapshot } is ready. A PVC restored from it needs { $size }.
snapshot-taking = { $snapshot } is being taken.
snapshot-failed = { $snapshot } failed: { $message }
snapshot-no-controller = { $snapshot } cannot be taken: no snapshot controller is running.
snapshot-names-missing = { $snapshot } refers to { $object }, which does not exist.
snapshot-claim-unbound = { $snapshot } has nothing to copy: { $claim } is not bound.
snapshot-not-csi = { $snapshot } cannot be taken: { $volume } is not a CSI volume.
snapshot-no-default-class = { $snapshot } specifies no VolumeSnapshotClass, and the driver { $driver } has no default one.
snapshot-other-driver = { $class } is for the driver { $wanted }, but the volume belongs to the driver { $driver }.
snapshot-use = Create the snapshot again, and refer to { $object } in it.
snapshot-create-class = Create a VolumeSnapshotClass for the driver { $driver }.
