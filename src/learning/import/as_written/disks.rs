//! The storage that plain manifests get, since they rarely bring their own.

use serde_json::{Value, json};

use podlab_cluster::Addon;
use podlab_model::Kind;
use podlab_model::well_known::DEFAULT_STORAGE_CLASS_ANNOTATION;

use super::need::Need;

/// Classes whose volumes are directories on a node.
const LOCAL_CLASSES: [&str; 4] =
    ["local-path", "hostpath", "microk8s-hostpath", "openebs-hostpath"];
/// Classes of clouds and of replicated storage, whose volumes follow a Pod to another node.
const CLOUD_CLASSES: &str = "gp2 gp3 standard-rwo premium-rwo default managed managed-csi \
    managed-premium managed-csi-premium azurefile azurefile-csi do-block-storage hcloud-volumes \
    linode-block-storage longhorn nfs-client rook-ceph-block";
const DEFAULT_CLASS: &str = "standard";

/// What a PVC without a class gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disks {
    /// A directory on the node of its first Pod, as in kind.
    Local,
    /// A formatted block disk, which can be attached to any one node.
    Cloud,
}

impl Disks {
    /// Manifests without a PVC need no provisioner.
    #[must_use]
    pub fn for_objects(objects: &[Value]) -> Self {
        let has_claims = |object: &Value| {
            object["kind"] == "PersistentVolumeClaim"
                || object["spec"]["volumeClaimTemplates"].is_array()
        };
        let has_own_default = objects.iter().any(|object| {
            object["kind"] == "StorageClass"
                && (object["metadata"]["name"] == DEFAULT_CLASS
                    || object["metadata"]["annotations"][DEFAULT_STORAGE_CLASS_ANNOTATION]
                        == "true")
        });
        let names_cloud = objects.iter().flat_map(Need::all_of).any(|need| {
            matches!(need, Need::Object(key) if key.kind == Kind::StorageClass && Self::of_class(&key.name) == Some(Self::Cloud))
        });
        if objects.iter().any(has_claims) && !names_cloud && !has_own_default {
            Self::Local
        } else {
            Self::Cloud
        }
    }

    /// `None` for a name that is not well known, and may be a mistake.
    pub(super) fn of_class(name: &str) -> Option<Self> {
        if LOCAL_CLASSES.contains(&name) {
            return Some(Self::Local);
        }
        CLOUD_CLASSES.split(' ').any(|known| known == name).then_some(Self::Cloud)
    }

    pub(super) fn add_on(self) -> Addon {
        match self {
            Self::Local => Addon::LocalPath,
            Self::Cloud => Addon::DefaultStorageClass,
        }
    }

    /// A class with these volumes.
    pub(super) fn class(self, name: &str) -> Value {
        let objects = self.add_on().objects("");
        let class = objects.iter().find(|object| object.kind() == Kind::StorageClass);
        let mut class = class.expect("the add-on has a StorageClass").to_value();
        class["metadata"] = json!({"name": name});
        class
    }

    /// The default class, unless the add-on has one.
    pub(super) fn default_class(self) -> Option<Value> {
        let mut class = (self == Self::Local).then(|| self.class(DEFAULT_CLASS))?;
        class["metadata"]["annotations"] = json!({DEFAULT_STORAGE_CLASS_ANNOTATION: "true"});
        Some(class)
    }
}
