//! The in-tree sources of network disks, which Pod volumes and PersistentVolumes describe alike.

use serde_json::Value;

use super::writer::DescribeWriter;
use crate::field::NONE;

/// The caption, the JSON field, and what Go prints for its zero value.
type Field = (&'static str, &'static str, &'static str);

const FS_TYPE: Field = ("FSType", "fsType", "");
const PARTITION: Field = ("Partition", "partition", "0");
const READ_ONLY: Field = ("ReadOnly", "readOnly", "false");
const SECRET: Field = ("SecretRef", "secretRef", "nil");

/// Source: `print…VolumeSource` in `kubectl/pkg/describe/describe.go`.
const SOURCES: [(&str, &str, &[Field]); 5] = [
    (
        "gcePersistentDisk",
        "GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)",
        &[("PDName", "pdName", ""), FS_TYPE, PARTITION, READ_ONLY],
    ),
    (
        "awsElasticBlockStore",
        "AWSElasticBlockStore (a Persistent Disk resource in AWS)",
        &[("VolumeID", "volumeID", ""), FS_TYPE, PARTITION, READ_ONLY],
    ),
    (
        "iscsi",
        "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then \
         exposed to the pod)",
        &[
            ("TargetPortal", "targetPortal", ""),
            ("IQN", "iqn", ""),
            ("Lun", "lun", "0"),
            ("ISCSIInterface", "iscsiInterface", "default"),
            FS_TYPE,
            READ_ONLY,
            ("Portals", "portals", "[]"),
            ("DiscoveryCHAPAuth", "chapAuthDiscovery", "false"),
            ("SessionCHAPAuth", "chapAuthSession", "false"),
            SECRET,
            ("InitiatorName", "initiatorName", NONE),
        ],
    ),
    (
        "glusterfs",
        "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)",
        &[("EndpointsName", "endpoints", ""), ("Path", "path", ""), READ_ONLY],
    ),
    (
        "rbd",
        "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)",
        &[
            ("CephMonitors", "monitors", "[]"),
            ("RBDImage", "image", ""),
            FS_TYPE,
            ("RBDPool", "pool", "rbd"),
            ("RadosUser", "user", "admin"),
            ("Keyring", "keyring", "/etc/ceph/keyring"),
            SECRET,
            READ_ONLY,
        ],
    ),
];

/// `volume` is a Pod volume or the spec of a PersistentVolume.
pub(super) fn write(text: &mut DescribeWriter, volume: &Value) {
    let Some((name, type_, fields)) = SOURCES.iter().find(|(name, ..)| volume.get(name).is_some())
    else {
        return text.line(1, "<unknown>");
    };

    text.field(2, "Type", type_);
    for (caption, field, zero) in *fields {
        text.field(2, caption, volume[name].get(field).map_or_else(|| (*zero).to_owned(), go_text));
    }
}

/// A value as Go's `%v` prints it. The only struct among these fields is the reference to a Secret.
fn go_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(go_text).collect::<Vec<_>>().join(" "))
        }
        Value::Object(_) => format!("&LocalObjectReference{{Name:{},}}", go_text(&value["name"])),
        other => other.to_string(),
    }
}
