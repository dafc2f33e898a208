//! The CSI drivers and what differs between them: names, identifiers, limits, latencies and error
//! texts.
//!
//! Sources:
//! `kubernetes-sigs/gcp-compute-persistent-disk-csi-driver` and `kubernetes-sigs/aws-ebs-csi-driver`.

use podlab_engine::hex;
use sha2::{Digest, Sha256};

use podlab_engine::SimDuration;
use podlab_machine::{ContainerId, Machine};
use podlab_model::csi_migration::{
    AWS_EBS_DRIVER, FORMER_BUILT_IN_DRIVER, GCE_PD_DRIVER, ZONE_LABEL, disk_name,
};
use podlab_model::metav1::WireQuantity;
use podlab_model::storage::{CSINodeDriver, VolumeNodeResources};

use super::disks::{AttachError, DiskId, DiskType, bytes};

/// Stands in for the zone of a node that has no zone label, where GCE needs one in an identifier.
const DEFAULT_GCE_ZONE: &str = "us-central1-a";
/// How long a cloud takes to attach or detach a disk. podlab's own figure.
const CLOUD_LATENCY: SimDuration = SimDuration::from_secs(3);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Driver {
    /// podlab's own, which is part of every cluster and has no Pods.
    BuiltIn,
    GcePd,
    AwsEbs,
}

/// The half of a driver that a container runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Controller,
    Node,
}

impl Driver {
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::BuiltIn => "disk.csi.podlab.dev",
            Self::GcePd => GCE_PD_DRIVER,
            Self::AwsEbs => AWS_EBS_DRIVER,
        }
    }

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        [Self::BuiltIn, Self::GcePd, Self::AwsEbs].into_iter().find(|driver| driver.has_name(name))
    }

    pub(crate) fn has_name(self, name: &str) -> bool {
        name == self.name() || self == Self::BuiltIn && name == FORMER_BUILT_IN_DRIVER
    }

    /// The add-on that installs it.
    #[must_use]
    pub(crate) const fn addon(self) -> Option<&'static str> {
        match self {
            Self::BuiltIn => None,
            Self::GcePd => Some("gce-pd-csi"),
            Self::AwsEbs => Some("aws-ebs-csi"),
        }
    }

    /// The driver that a running container serves as. Its image names it as its component; its
    /// arguments choose the service.
    #[must_use]
    pub fn in_container(
        container: ContainerId,
        service: Service,
        machine: &Machine,
    ) -> Option<Self> {
        let driver = Self::named(machine.component_of(container)?)?;
        // A driver serves both halves, unless an argument names the other one or switches this one
        // off.
        let disabling = match service {
            Service::Controller => ["node", "--run-controller-service=false"],
            Service::Node => ["controller", "--run-node-service=false"],
        };
        let arguments = &machine.container(container)?.argv;
        arguments.iter().all(|argument| !disabling.contains(&argument.as_str())).then_some(driver)
    }

    /// Whether the machine has the driver's node plugin, without which it cannot mount.
    pub(crate) fn runs_on(self, machine: &Machine) -> bool {
        let mut containers = machine.sandboxes().flat_map(|sandbox| sandbox.containers.values());
        self == Self::BuiltIn
            || containers
                .any(|one| Self::in_container(one.id, Service::Node, machine) == Some(self))
    }

    /// The disk behind a volume handle. A handle of GCE is a whole resource path.
    pub(crate) fn disk(self, handle: &str) -> DiskId {
        match self {
            Self::BuiltIn => DiskId::new(DiskType::Disk, handle),
            Self::GcePd => DiskId::new(DiskType::GcePersistentDisk, disk_name(handle)),
            Self::AwsEbs => DiskId::new(DiskType::AwsElasticBlockStore, handle),
        }
    }

    pub(crate) fn volume_handle(self, name: &str, zone: Option<&str>) -> String {
        match self {
            Self::BuiltIn => name.to_owned(),
            Self::GcePd => gce_resource(zone, "disks", name),
            Self::AwsEbs => aws_id("vol", name),
        }
    }

    pub(crate) fn snapshot_handle(self, name: &str) -> String {
        match self {
            Self::BuiltIn => name.to_owned(),
            Self::GcePd => format!("projects/podlab/global/snapshots/{name}"),
            Self::AwsEbs => aws_id("snap", name),
        }
    }

    /// The node label by which its volumes select their zone.
    pub(crate) const fn topology_key(self) -> &'static str {
        match self {
            Self::GcePd => "topology.gke.io/zone",
            Self::BuiltIn | Self::AwsEbs => ZONE_LABEL,
        }
    }

    /// The answer to `NodeGetInfo`. The limits are those of a GCE machine with dedicated cores and
    /// of an EC2 Nitro instance.
    pub(crate) fn node_info(self, node: &str, zone: Option<&str>) -> CSINodeDriver {
        let (node_id, count, keys) = match self {
            Self::BuiltIn => (node.to_owned(), None, vec![ZONE_LABEL]),
            Self::GcePd => {
                (gce_resource(zone, "instances", node), Some(127), vec![self.topology_key()])
            }
            Self::AwsEbs => {
                (aws_id("i", node), Some(26), vec!["topology.ebs.csi.aws.com/zone", ZONE_LABEL])
            }
        };

        CSINodeDriver {
            name: self.name().to_owned(),
            node_id,
            allocatable: Some(VolumeNodeResources { count }),
            topology_keys: Some(keys.into_iter().map(str::to_owned).collect()),
        }
    }

    /// How long attaching or detaching takes.
    pub(crate) fn latency(self) -> SimDuration {
        if self == Self::BuiltIn { SimDuration::ZERO } else { CLOUD_LATENCY }
    }

    /// Cloud disks come in whole GiB.
    pub(crate) fn round_up(self, size: &WireQuantity) -> WireQuantity {
        if self == Self::BuiltIn {
            size.clone()
        } else {
            WireQuantity(format!("{}Gi", bytes(size).div_ceil(1 << 30)))
        }
    }

    /// Why `CreateVolume` refuses an access mode.
    pub(crate) fn access_mode_error(self, mode: &str, is_block: bool) -> Option<String> {
        let text = match (self, mode) {
            // A disk can have several writers only without a file system.
            (_, "ReadWriteMany") if is_block => return None,
            (Self::GcePd, "ReadWriteMany") => {
                "VolumeCapabilities is invalid: specified multi writer with mount access type"
            }
            (Self::AwsEbs, "ReadWriteMany" | "ReadOnlyMany") => "Volume capabilities not supported",
            _ => return None,
        };
        Some(rpc_error("InvalidArgument", text))
    }

    /// How `ControllerPublishVolume` words a refusal. `zone` is that of `node`.
    pub(crate) fn attach_error(
        self,
        error: &AttachError,
        handle: &str,
        node: &str,
        zone: Option<&str>,
    ) -> String {
        match self {
            Self::BuiltIn => not_found(handle),
            Self::GcePd => gce_attach_error(error, handle, zone),
            Self::AwsEbs => aws_attach_error(error, handle, &aws_id("i", node)),
        }
    }
}

fn gce_attach_error(error: &AttachError, handle: &str, zone: Option<&str>) -> String {
    let name = disk_name(handle);
    let detail = match error {
        // The driver looks for a disk in all zones only if its handle names none.
        AttachError::NotFound if !handle.contains("/zones/UNSPECIFIED/") => {
            let zone = handle.split('/').nth(3).unwrap_or_default();
            let text = format!(
                "Could not find disk Key{{{name:?}, zone: {zone:?}}}: googleapi: Error 404: notFound"
            );
            return rpc_error("NotFound", &text);
        }
        AttachError::NotFound => {
            let text = format!(
                "ControllerPublishVolume could not find volume with ID {handle}: googleapi: Error 404: notFound"
            );
            return rpc_error("NotFound", &text);
        }
        AttachError::OtherZone(zone) => format!(
            "Invalid value for field 'resource.source': '{}'. Disk must be in the same zone as the instance., invalid",
            gce_resource(Some(zone), "disks", name)
        ),
        AttachError::InUse(holder) => format!(
            "RESOURCE_IN_USE_BY_ANOTHER_RESOURCE - The disk resource '{}' is already being used by '{}'",
            gce_resource(zone, "disks", name),
            gce_resource(zone, "instances", holder)
        ),
    };

    let text = format!(
        "Failed to Attach: failed cloud service attach disk call: googleapi: Error 400: {detail}"
    );
    rpc_error("InvalidArgument", &text)
}

fn aws_attach_error(error: &AttachError, volume: &str, instance: &str) -> String {
    let detail = match error {
        AttachError::NotFound => {
            format!("InvalidVolume.NotFound: The volume '{volume}' does not exist.")
        }
        AttachError::OtherZone(_) => format!(
            "InvalidVolume.ZoneMismatch: The volume '{volume}' is not in the same availability zone as instance '{instance}'"
        ),
        AttachError::InUse(_) => {
            format!("VolumeInUse: {volume} is already attached to an instance")
        }
    };
    let action = format!("attach volume \"{volume}\" to node \"{instance}\"");
    rpc_error("Internal", &format!("Could not {action}: could not {action}: {detail}"))
}

pub(crate) fn not_found(handle: &str) -> String {
    rpc_error("NotFound", &format!("{handle} does not exist"))
}

fn rpc_error(code: &str, text: &str) -> String {
    format!("rpc error: code = {code} desc = {text}")
}

fn gce_resource(zone: Option<&str>, collection: &str, name: &str) -> String {
    format!("projects/podlab/zones/{}/{collection}/{name}", zone.unwrap_or(DEFAULT_GCE_ZONE))
}

/// Derived from the name, so that a repeated request finds the same resource.
fn aws_id(prefix: &str, name: &str) -> String {
    format!("{prefix}-0{:.16}", sha256(name))
}

pub(crate) fn sha256(text: &str) -> String {
    hex::encode(&Sha256::digest(text))
}
