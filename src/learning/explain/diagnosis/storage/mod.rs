//! Examines the way from a Pod to its data: volume, claim, class, driver, disk and node.
//!
//! | file | what it looks at |
//! |---|---|
//! | `mount` | one volume of a Pod; start here |
//! | `claim`, with `binding`, `mismatch` and `origin` | a claim, and why it has no volume |
//! | `provisioning`, `driver` | a class, and the driver that makes, attaches and mounts disks |
//! | `persistent`, `source` | a PersistentVolume, and the disk or the path behind a volume |
//! | `placement` | the nodes on which a volume can be used |
//! | `attachment` | the node that holds a disk |
//! | `space` | a volume that is full or grows |
//! | `snapshot` | VolumeSnapshots |

mod attachment;
mod binding;
mod claim;
mod driver;
mod mismatch;
mod mount;
mod origin;
mod persistent;
mod placement;
mod provisioning;
mod snapshot;
mod source;
mod space;
#[cfg(test)]
mod tests;

use podlab_cluster::Cluster;
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource};
use serde_json::Value;

use super::any_object;
use super::verdict::Verdict;

pub(super) use mount::examine as examine_mount;

/// Whether [`examine`] is the examiner of this object.
pub(super) fn knows(object: &Object) -> bool {
    let kinds = [
        Kind::PersistentVolumeClaim,
        Kind::PersistentVolume,
        Kind::StorageClass,
        Kind::VolumeAttachment,
    ];
    kinds.contains(&object.kind()) || snapshot::is_snapshot(object.kind())
}

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let verdict = match object {
        Object::PersistentVolumeClaim(claim) => claim::examine(cluster, claim),
        Object::PersistentVolume(volume) => persistent::examine(cluster, volume),
        Object::StorageClass(class) => Some(provisioning::examine_class(cluster, class)),
        Object::VolumeAttachment(attachment) => attachment::examine(cluster, attachment),
        _ => snapshot::examine(cluster, object),
    };

    // What is left is a deletion that somebody else's finalizer holds up.
    verdict.unwrap_or_else(|| any_object::examine(cluster, object))
}

fn key_of<R: Resource>(object: &R) -> ObjectKey {
    ObjectKey::new(object.kind(), object.meta().namespace(), object.meta().name())
}

/// Whether a deleted object has no finalizer but those with which Kubernetes protects storage.
fn has_only_own_finalizers<R: Resource>(object: &R) -> bool {
    let mut finalizers = object.meta().finalizers.iter().flatten();
    finalizers.all(|name| name.contains("kubernetes.io/") || name.starts_with("external-"))
}

/// Empty for what is no string.
fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
