//! Rancher's local-path-provisioner: a `hostPath` volume for each claim, on the node of its first Pod.
//!
//! **Not modelled.** Its ConfigMap and its helper Pods: the folder is made at the first mount,
//! and it stays when the volume is deleted.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{
    Caches, Controller, Ctx, Delta, Enqueue, EventType, Plan, Recorder, Verb, reference,
};
use podlab_machine::Machine;
use podlab_machine::fs::{self, Directory, path};
use podlab_model::core::{
    HostPathVolumeSource, LocalVolumeSource, Node, PersistentVolume, PersistentVolumeClaim,
    PersistentVolumeSpec,
};
use podlab_model::storage::StorageClass;
use podlab_model::{Kind, Meta, Object, ObjectKey, well_known};

use crate::sidecar::provisioner::{class_of, is_bound, label_affinity, needs_volume};
use crate::volume_spec::VolumeSpec;

pub const PROVISIONER: &str = "rancher.io/local-path";
const FOLDER: &str = "/opt/local-path-provisioner";
const SELECTED_NODE: &str = "local.path.provisioner/selected-node";

#[derive(Clone, Debug)]
pub(crate) struct LocalPath;

impl Controller for LocalPath {
    fn name(&self) -> &'static str {
        PROVISIONER
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::PersistentVolumeClaim, Kind::PersistentVolume, Kind::StorageClass, Kind::Node]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        match delta.object().kind() {
            Kind::StorageClass => {}
            Kind::Node => return,
            _ => return enqueue.add(delta.object().key()),
        }
        for claim in caches.all::<PersistentVolumeClaim>().filter(|claim| !is_bound(claim)) {
            enqueue.add(Object::from(Arc::clone(claim)).key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let plan = match key.kind {
            Kind::PersistentVolumeClaim => provision(key, caches, recorder, ctx),
            _ => delete_released(key, caches, ctx),
        };
        plan.unwrap_or_default()
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

fn provision(
    key: &ObjectKey,
    caches: &Caches,
    recorder: &mut Recorder,
    ctx: &mut Ctx<'_>,
) -> Option<Plan> {
    let claim = caches.get::<PersistentVolumeClaim>(&key.namespace, &key.name)?;
    let class = class_of(claim, caches).filter(|class| class.provisioner == PROVISIONER)?;
    let node = claim.metadata.annotation(well_known::SELECTED_NODE_ANNOTATION);
    let waits =
        node.is_none() && class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer");
    let name = format!("pvc-{}", claim.metadata.uid());
    let exists = caches.get::<PersistentVolume>("", &name).is_some();
    if !needs_volume(claim) || waits || exists {
        return None;
    }

    // Source: `canProvision` of `sig-storage-lib-external-provisioner`.
    let object = Object::from(Arc::clone(claim));
    if claim.spec.as_ref()?.volume_mode.as_deref() == Some("Block") {
        let message = format!("{PROVISIONER} does not support block volume provisioning");
        recorder.event(ctx, &object, EventType::Warning, "ProvisioningFailed", message);
        return None;
    }

    let message = format!(
        "External provisioner is provisioning volume for claim \"{}\"",
        key.namespaced_name()
    );
    recorder.event(ctx, &object, EventType::Normal, "Provisioning", message);

    match volume_for(name, claim, class, node, caches) {
        Ok(volume) => {
            let message = format!("Successfully provisioned volume {}", volume.metadata.name());
            recorder.event(ctx, &object, EventType::Normal, "ProvisioningSucceeded", message);
            Some(Plan::call(ctx.request_with(Verb::Create, volume)))
        }
        Err(why) => {
            let class = class.metadata.name();
            let message =
                format!("failed to provision volume with StorageClass \"{class}\": {why}");
            recorder.event(ctx, &object, EventType::Warning, "ProvisioningFailed", message);
            Some(Plan::failed())
        }
    }
}

/// Source: `rancher/local-path-provisioner`, `provisionFor` in `provisioner.go`.
fn volume_for(
    name: String,
    claim: &Arc<PersistentVolumeClaim>,
    class: &StorageClass,
    node: Option<&str>,
    caches: &Caches,
) -> Result<PersistentVolume, String> {
    let spec = claim.spec.clone().unwrap_or_default();
    if spec.selector.is_some() {
        return Err("claim.Spec.Selector is not supported".into());
    }
    if spec.access_modes.iter().flatten().any(|mode| !mode.starts_with("ReadWriteOnce")) {
        let text = "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes";
        return Err(text.into());
    }
    let node = node.ok_or("configuration error, no node was specified")?;
    let label = well_known::HOSTNAME_LABEL;
    let host = caches.get::<Node>("", node).and_then(|node| node.metadata.label(label));

    let path = format!("{FOLDER}/{name}_{}_{}", claim.metadata.namespace(), claim.metadata.name());
    let type_ = claim.metadata.annotation("volumeType");
    let type_ = type_.or(class.metadata.annotation("defaultVolumeType")).unwrap_or("hostPath");
    let spec = PersistentVolumeSpec {
        access_modes: spec.access_modes,
        capacity: spec.resources.and_then(|resources| resources.requests),
        claim_ref: Some(reference(&Object::from(Arc::clone(claim)))),
        node_affinity: Some(label_affinity(label, host.unwrap_or(node))),
        persistent_volume_reclaim_policy: class.reclaim_policy.clone(),
        storage_class_name: class.metadata.name.clone(),
        ..source(type_, path)?
    };

    let mut volume = PersistentVolume { spec: Some(spec), ..PersistentVolume::default() };
    volume.metadata.name = Some(name);
    volume.metadata.annotations = Some(BTreeMap::from([
        (well_known::PROVISIONED_BY_ANNOTATION.to_owned(), PROVISIONER.to_owned()),
        (SELECTED_NODE.to_owned(), node.to_owned()),
    ]));
    Ok(volume)
}

/// Source: `createPersistentVolumeSource`.
fn source(type_: &str, path: String) -> Result<PersistentVolumeSpec, String> {
    let mut spec = PersistentVolumeSpec::default();
    match type_.to_lowercase().as_str() {
        "local" => spec.local = Some(LocalVolumeSource { path, fs_type: None }),
        "hostpath" => {
            let type_ = Some("DirectoryOrCreate".into());
            spec.host_path = Some(HostPathVolumeSource { path, type_ });
        }
        _ => {
            return Err(format!(
                "failed to create persistent volume source: \"{type_}\" is not a recognised volume type"
            ));
        }
    }
    Ok(spec)
}

/// Makes the folder of a volume of this provisioner as its helper Pod would: writable by all.
pub(crate) fn prepare_folder(volume: &VolumeSpec, machine: &mut Machine) {
    let host_path = volume.spec.host_path.as_ref().map(|source| &source.path);
    let folder = host_path.or(volume.spec.local.as_ref().map(|source| &source.path));
    if let Some(folder) = folder.filter(|it| it.starts_with(&format!("{FOLDER}/{}_", volume.name)))
        && machine.host_files().follow(folder).is_none()
    {
        // The mount reports a file that is in the way.
        let new = fs::Node::Directory(Directory::with_mode(0o777));
        machine.host_files_mut().put(&path::parts("/", folder), new).ok();
    }
}

fn delete_released(key: &ObjectKey, caches: &Caches, ctx: &mut Ctx<'_>) -> Option<Plan> {
    let volume = caches.get::<PersistentVolume>("", &key.name)?;
    let is_due = volume.status.as_ref()?.phase.as_deref()? == "Released"
        && volume.spec.as_ref()?.persistent_volume_reclaim_policy.as_deref()? == "Delete"
        && volume.metadata.annotation(well_known::PROVISIONED_BY_ANNOTATION)? == PROVISIONER
        && !volume.metadata.is_terminating();
    is_due.then(|| Plan::call(ctx.deletion(Kind::PersistentVolume, &volume.metadata)))
}
