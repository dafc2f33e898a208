//! persistentVolumeClaim: mounts the bound PersistentVolume according to its type.
//!
//! Models `pkg/kubelet/volumemanager/populator` and the mount part of
//! `pkg/volume/util/operationexecutor`.

use std::sync::Arc;

use podlab_machine::fs::{self, path};
use podlab_machine::{
    Lookup, Machine, MountSource, MountedVolume, VolumeCleanup, VolumeError, VolumeObjects,
    VolumeRequest,
};
use podlab_model::core::{
    Node, NodeSelectorTerm, PersistentVolume, PersistentVolumeClaim, PersistentVolumeSpec,
};
use podlab_model::node_selector::NodeTerms;
use podlab_model::{Kind, Meta};

use super::removed::RemovedType;
use super::{fs_group, host_path, remote};
use crate::disks::Disks;
use crate::local_path;
use crate::volume_spec::VolumeSpec;

const CLAIM_PROTECTION: &str = "kubernetes.io/pvc-protection";

/// Sets a claim's volume up.
///
/// # Errors
/// If the claim or its volume is missing, the disk is not attached, or the node affinity does not
/// match.
pub(crate) fn set_up(
    request: &VolumeRequest<'_>,
    name: &str,
    objects: &mut dyn VolumeObjects,
    disks: &mut Disks,
    machine: &mut Machine,
) -> Result<MountedVolume, VolumeError> {
    let (_, volume) = resolve(request, name, objects)?;
    check_mode(request, &volume.spec)?;
    check_node_affinity(&volume.name, &volume.spec, request.node)?;
    let mut mounted = mount(&volume, request, objects, disks, machine)?;
    mounted.read_only |= is_read_only(request);
    Ok(mounted)
}

fn is_read_only(request: &VolumeRequest<'_>) -> bool {
    let source = request.volume.persistent_volume_claim.as_ref();
    source.is_some_and(|source| source.read_only == Some(true))
}

/// A block device has no files to mount. Source: `createVolumeSpec` of the populator.
fn check_mode(request: &VolumeRequest<'_>, spec: &PersistentVolumeSpec) -> Result<(), VolumeError> {
    let name = &request.volume.name;
    let pod = &request.pod.spec;
    let containers = pod.init_containers.iter().flatten().chain(&pod.containers);
    let mut mounts = containers.flat_map(|container| container.volume_mounts.iter().flatten());

    if spec.volume_mode.as_deref() == Some("Block") && mounts.any(|mount| mount.name == *name) {
        let text = format!("volume {name} has volumeMode Block, but is specified in volumeMounts");
        return Err(VolumeError::Process(text));
    }
    Ok(())
}

/// Reads a claim and the volume that it is bound to.
pub(crate) fn resolve(
    request: &VolumeRequest<'_>,
    name: &str,
    objects: &mut dyn VolumeObjects,
) -> Result<(Arc<PersistentVolumeClaim>, VolumeSpec), VolumeError> {
    let namespace = request.pod.metadata.namespace();
    let claim_error = |text: &str| {
        VolumeError::Process(format!("error processing PVC {namespace}/{name}: {text}"))
    };

    // `Unknown` means that the kubelet has not fetched the object yet, which is no error.
    let claim = match objects.lookup(Kind::PersistentVolumeClaim, namespace, name) {
        Lookup::Unknown => return Err(VolumeError::Wait),
        Lookup::Missing => {
            let text = format!(
                "failed to fetch PVC from API server: persistentvolumeclaims \"{name}\" not found"
            );
            return Err(claim_error(&text));
        }
        Lookup::Found(object) => {
            object.get::<PersistentVolumeClaim>().map(Arc::clone).ok_or(VolumeError::Wait)?
        }
    };

    // A claim that is only marked for deletion stays usable while its Pods protect it.
    if claim.metadata.is_terminating() && !claim.metadata.has_finalizer(CLAIM_PROTECTION) {
        return Err(claim_error("PVC is being deleted"));
    }
    let phase =
        claim.status.as_ref().and_then(|status| status.phase.as_deref()).unwrap_or_default();
    let bound =
        claim.spec.as_ref().and_then(|spec| spec.volume_name.as_deref()).unwrap_or_default();
    if phase != "Bound" || bound.is_empty() {
        return Err(claim_error("PVC is not bound"));
    }

    let is_own =
        claim.metadata.controller().is_some_and(|owner| owner.uid == request.pod.metadata.uid());
    if request.volume.ephemeral.is_some() && !is_own {
        let pod = request.pod.metadata.name();
        return Err(VolumeError::Process(format!(
            "PVC {namespace}/{name} was not created for pod {namespace}/{pod} (pod is not owner)"
        )));
    }

    let volume = match objects.lookup(Kind::PersistentVolume, "", bound) {
        Lookup::Unknown => return Err(VolumeError::Wait),
        Lookup::Missing => {
            let text = format!(
                "failed to fetch PV {bound} from API server: persistentvolumes \"{bound}\" not found"
            );
            return Err(claim_error(&text));
        }
        Lookup::Found(object) => {
            object.get::<PersistentVolume>().map(Arc::clone).ok_or(VolumeError::Wait)?
        }
    };
    check_claim_reference(&volume, &claim).map_err(|text| claim_error(&text))?;
    Ok((claim, VolumeSpec::persistent(&volume)))
}

/// The volume has to point back to this very claim. Source: `getPVSpec` of the populator.
fn check_claim_reference(
    volume: &PersistentVolume,
    claim: &PersistentVolumeClaim,
) -> Result<(), String> {
    let name = volume.metadata.name();
    let Some(reference) = volume.spec.as_ref().and_then(|spec| spec.claim_ref.as_ref()) else {
        return Err(format!(
            "found PV object {name} but it has a nil pv.Spec.ClaimRef indicating it is not yet \
             bound to the claim"
        ));
    };

    let named = reference.uid.as_deref().unwrap_or_default();
    let own = claim.metadata.uid();
    if named != own {
        return Err(format!(
            "found PV object {name} but its pv.Spec.ClaimRef.UID {named} does not point to \
             claim.UID {own}"
        ));
    }
    Ok(())
}

fn operation_error(operation: &'static str, volume: &str, text: impl Into<String>) -> VolumeError {
    VolumeError::Operation(operation, volume.to_owned(), text.into())
}

fn check_node_affinity(
    name: &str,
    spec: &PersistentVolumeSpec,
    node: Option<&Node>,
) -> Result<(), VolumeError> {
    let required = spec.node_affinity.as_ref().and_then(|affinity| affinity.required.as_ref());
    let (Some(required), Some(node)) = (required, node) else { return Ok(()) };

    // `CheckNodeAffinity` sees only the labels of the node, so `matchFields` always holds.
    let holds = |term: &NodeSelectorTerm| match &term.match_expressions {
        Some(expressions) if !expressions.is_empty() => {
            let on_labels = NodeSelectorTerm { match_fields: None, ..term.clone() };
            NodeTerms::new(&[on_labels]).matches("", node.metadata.label_map())
        }
        _ => term.match_fields.iter().any(|fields| !fields.is_empty()),
    };
    if required.node_selector_terms.iter().any(holds) {
        return Ok(());
    }
    Err(operation_error("MountVolume.NodeAffinity check", name, "no matching NodeSelectorTerms"))
}

fn mount(
    volume: &VolumeSpec,
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
    disks: &mut Disks,
    machine: &mut Machine,
) -> Result<MountedVolume, VolumeError> {
    let VolumeSpec { name, spec, .. } = volume;
    local_path::prepare_folder(volume, machine);
    if let Some(source) = &spec.host_path {
        return host_path::set_up(name, &source.path, source.type_.as_deref(), machine);
    }

    if let Some(source) = &spec.local {
        let target = host_path::resolved(&source.path, machine.host_files());
        let parts = path::parts("/", &target);
        let error = match machine.host_files().get(&parts) {
            Some(fs::Node::Directory(_)) => None,
            Some(_) => Some("only directory and block device are supported".to_owned()),
            None => Some(format!("path \"{}\" does not exist", source.path)),
        };
        if let Some(text) = error {
            return Err(operation_error("MountVolume.NewMounter initialization", name, text));
        }

        // Only the first Pod decides on the group. Source: `SetUpAt` in `pkg/volume/local`.
        let source = MountSource::HostPath(target);
        if !is_read_only(request) && !is_mounted(&source, machine) {
            fs_group::apply_to_host_path(request, &parts, machine);
        }

        return Ok(MountedVolume {
            source,
            read_only: false,
            is_live: false,
            device: None,
            cleanup: VolumeCleanup::Nothing,
        });
    }

    if spec.csi.is_some() || spec.iscsi.is_some() || spec.nfs.is_some() {
        return remote::set_up(request, volume, objects, disks, machine);
    }
    let text = format!(
        "PersistentVolume \"{name}\" is of a type that is not modelled; the Pod waits for it"
    );
    Err(RemovedType::of_persistent(spec)
        .map_or(VolumeError::NotModelled(text), |removed| removed.error(name)))
}

fn is_mounted(source: &MountSource, machine: &Machine) -> bool {
    let pods = machine.sandboxes().filter(|sandbox| sandbox.is_ready);
    let mut containers = pods.flat_map(|sandbox| sandbox.containers.values());
    containers.any(|container| container.config.mounts.iter().any(|mount| mount.source == *source))
}
