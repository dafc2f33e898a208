//! PersistentVolumes. Source:
//! `pkg/registry/core/persistentvolume/strategy.go`, `validation.ValidatePersistentVolume`.

use podlab_engine::SimTime;
use podlab_model::core::{
    CSIPersistentVolumeSource, PersistentVolume, PersistentVolumeSpec, PersistentVolumeStatus,
    VolumeNodeAffinity,
};
use podlab_model::{Meta, Quantity, names, time};
use serde_json::json;

use super::pod_spec::validate_node_selector;
use super::text_rules::{forbid_given, optional_name, require};
use super::volume::{self, Holder};
use super::{Strategy, csi, internal_form};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Source: `supportedVolumeModes`.
pub(super) const VOLUME_MODES: [&str; 2] = ["Block", "Filesystem"];
const ACCESS_MODES: [&str; 4] =
    ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];

/// Beta labels of nodes, with their successors. Source: `betaToGALabel`.
const RENAMED_LABELS: [(&str, &str); 5] = [
    ("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"),
    ("failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"),
    ("beta.kubernetes.io/os", "kubernetes.io/os"),
    ("beta.kubernetes.io/arch", "kubernetes.io/arch"),
    ("beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"),
];

/// Volume sources, in upstream's validation order. Source: `ValidatePersistentVolumeSpec`.
const SOURCES: [&str; 22] = [
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "flexVolume",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
];

impl Strategy for PersistentVolume {
    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.persistent_volume_reclaim_policy.get_or_insert_with(|| "Retain".into());
        spec.volume_mode.get_or_insert_with(|| "Filesystem".into());
        volume::set_persistent_defaults(spec);
    }

    fn prepare_for_create(&mut self, now: SimTime) {
        self.status = Some(PersistentVolumeStatus {
            phase: Some("Pending".into()),
            last_phase_transition_time: Some(time::time(now)),
            ..PersistentVolumeStatus::default()
        });
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        let field = Path::new("spec");
        let modes = spec.access_modes.as_deref().unwrap_or_default();
        if modes.is_empty() {
            errors.required("spec.accessModes", "");
        }
        validate_access_modes(modes, field.child("accessModes"), errors);
        validate_capacity(spec, field.child("capacity"), errors);

        let policy = spec.persistent_volume_reclaim_policy.as_deref();
        errors.one_of(
            "spec.persistentVolumeReclaimPolicy",
            policy,
            &["Delete", "Recycle", "Retain"],
        );

        if let Some(affinity) = &spec.node_affinity {
            let field = field.child("nodeAffinity");
            match &affinity.required {
                Some(selector) => validate_node_selector(selector, field.child("required"), errors),
                None => errors
                    .required(field.child("required"), "must specify required node constraints"),
            }
        }

        validate_source(spec, self.metadata.name(), field, errors);
        // Recycling deletes every file of the volume.
        if policy == Some("Recycle")
            && spec.host_path.as_ref().is_some_and(|path| is_root(&path.path))
        {
            let detail = "may not be 'recycle' for a hostPath mount of '/'";
            errors.forbidden("spec.persistentVolumeReclaimPolicy", detail);
        }

        let class = spec.storage_class_name.as_deref();
        optional_name(class, names::dns1123_subdomain, field.child("storageClassName"), errors);
        errors.one_of("spec.volumeMode", spec.volume_mode.as_deref(), &VOLUME_MODES);
        validate_attributes_class(spec, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };
        let before = volume_source(old);
        let mut after = volume_source(new);
        // A secret for expansion may be added to a volume that is older than that feature.
        if let (Some(before), Some(after)) = (&before.csi, &mut after.csi)
            && before.controller_expand_secret_ref.is_none()
        {
            after.controller_expand_secret_ref = None;
        }
        if after != before {
            let difference = internal_form::diff("PersistentVolumeSource", &before, &after);
            let detail =
                format!("spec.persistentvolumesource is immutable after creation\n{difference}");
            errors.forbidden("spec.persistentvolumesource", &detail);
        }

        if new.volume_mode != old.volume_mode {
            errors.invalid(
                "volumeMode",
                new.volume_mode.clone().unwrap_or_default(),
                "field is immutable",
            );
        }

        // Node affinity may be added, but not changed once it is set.
        if let Some(before) = &old.node_affinity
            && !new.node_affinity.as_ref().is_some_and(|after| only_renames_labels(after, before))
        {
            let rendered = internal_form::field_json("*VolumeNodeAffinity", &new.node_affinity);
            let detail = "field is immutable, except for updating from beta label to GA";
            errors.invalid_preformatted("nodeAffinity", &rendered, detail);
        }

        if old.volume_attributes_class_name.is_some() && new.volume_attributes_class_name.is_none()
        {
            let detail = "update from non-nil value to nil is forbidden";
            errors.forbidden("spec.volumeAttributesClassName", detail);
        }
    }
}

/// Validates the volume of a Pod as a VolumeAttachment describes it to a CSI driver.
pub(super) fn validate_inline(spec: &PersistentVolumeSpec, field: Path<'_>, errors: &mut Errors) {
    const CONTEXT: &str = "in the context of inline volumes";
    let not_here = format!("may not be specified {CONTEXT}");

    let given = [("claimRef", spec.claim_ref.is_some()), ("capacity", spec.capacity.is_some())];
    forbid_given(&given, &not_here, field, errors);
    if spec.csi.is_none() {
        errors.required(field.child("csi"), &format!("has to be specified {CONTEXT}"));
    }

    let modes = spec.access_modes.as_deref().unwrap_or_default();
    if modes.is_empty() {
        errors.required(field.child("accessModes"), "");
    }
    validate_access_modes(modes, field.child("accessModes"), errors);

    if spec.persistent_volume_reclaim_policy.as_ref().is_some_and(|policy| policy != "Retain") {
        let detail = format!("may only be Retain {CONTEXT}");
        errors.forbidden(field.child("persistentVolumeReclaimPolicy"), &detail);
    }
    if spec.node_affinity.is_some() {
        errors.forbidden(field.child("nodeAffinity"), &not_here);
    }

    validate_source(spec, "", field, errors);
    if spec.storage_class_name.is_some() {
        errors.forbidden(field.child("storageClassName"), &not_here);
    }
    if spec.volume_mode.as_ref().is_some_and(|mode| mode != "Filesystem") {
        let detail = format!("may not specify volumeMode other than Filesystem {CONTEXT}");
        errors.forbidden(field.child("volumeMode"), &detail);
    }
}

pub(super) fn validate_access_modes(modes: &[String], field: Path<'_>, errors: &mut Errors) {
    for mode in modes {
        errors.one_of(field, Some(mode), &ACCESS_MODES);
    }

    const ONCE_POD: &str = "ReadWriteOncePod";
    let is_other = |mode: &String| mode != ONCE_POD && ACCESS_MODES.contains(&mode.as_str());
    if modes.iter().any(|mode| mode == ONCE_POD) && modes.iter().any(is_other) {
        errors.forbidden(field, "may not use ReadWriteOncePod with other access modes");
    }
}

fn validate_capacity(spec: &PersistentVolumeSpec, field: Path<'_>, errors: &mut Errors) {
    let capacity = spec.capacity.clone().unwrap_or_default();
    if capacity.is_empty() {
        errors.required(field, "");
    }
    if !capacity.contains_key("storage") || capacity.len() > 1 {
        errors.unsupported_value(field, &json!(spec.capacity), &["storage"]);
    }

    for (resource, amount) in &capacity {
        let Ok(quantity) = Quantity::try_from(amount) else { continue };
        if quantity.value() < 0 {
            let detail = "must be a valid resource quantity";
            errors.invalid(field.key(resource), quantity.value(), detail);
        }
        if quantity.sign() <= 0 {
            errors.invalid(field.key(resource), amount.0.as_str(), "must be greater than zero");
        }
    }
}

fn validate_attributes_class(spec: &PersistentVolumeSpec, errors: &mut Errors) {
    const FIELD: &str = "spec.volumeAttributesClassName";
    match spec.volume_attributes_class_name.as_deref() {
        None => return,
        Some("") => errors.required(FIELD, "an empty string is disallowed"),
        Some(class) => errors.all_invalid(FIELD, class, names::dns1123_subdomain(class)),
    }

    if spec.csi.is_none() {
        errors.required("spec.csi", "has to be specified when using volumeAttributesClassName");
    }
}

/// Requires exactly one source. `name` is the volume's, and `field` the path of its spec.
fn validate_source(spec: &PersistentVolumeSpec, name: &str, field: Path<'_>, errors: &mut Errors) {
    let fields = json!(spec);
    let mut given = SOURCES.into_iter().filter(|source| fields.get(source).is_some());
    let Some(first) = given.next() else {
        return errors.required(field, "must specify a volume type");
    };

    let holder = Holder::PersistentVolume(name);
    match (first, spec) {
        ("hostPath", PersistentVolumeSpec { host_path: Some(source), .. }) => {
            volume::validate_host_path(source, field.child(first), errors);
        }
        ("local", PersistentVolumeSpec { local: Some(source), .. }) => {
            require(&source.path, field.child("local.path"), errors);
            volume::validate_no_backsteps(&source.path, field.child("local.path"), errors);
            if spec.node_affinity.is_none() {
                errors.required(field.child("nodeAffinity"), "Local volume requires node affinity");
            }
        }
        ("csi", PersistentVolumeSpec { csi: Some(source), .. }) => {
            validate_csi(source, field.child(first), errors);
        }
        _ => volume::validate_remote(first, &fields[first], holder, field, errors),
    }

    for further in given {
        match further {
            // Upstream does not count this one as a second source.
            "flexVolume" => {
                volume::validate_remote(further, &fields[further], holder, field, errors)
            }
            _ => volume::forbid_further_source(further, field, errors),
        }
    }
}

fn validate_csi(source: &CSIPersistentVolumeSource, field: Path<'_>, errors: &mut Errors) {
    csi::validate_driver_name(&source.driver, field.child("driver"), errors);
    require(&source.volume_handle, field.child("volumeHandle"), errors);

    // Upstream leaves out `nodeStageSecretRef`.
    for (name, secret) in [
        ("controllerPublishSecretRef", &source.controller_publish_secret_ref),
        ("controllerExpandSecretRef", &source.controller_expand_secret_ref),
        ("nodePublishSecretRef", &source.node_publish_secret_ref),
        ("nodeExpandSecretRef", &source.node_expand_secret_ref),
    ] {
        let Some(secret) = secret else { continue };
        let field = field.child(name);
        let name = secret.name.as_deref().unwrap_or_default();
        errors.required_name(field.child("name"), name, names::dns1123_subdomain);
        let namespace = secret.namespace.as_deref().unwrap_or_default();
        errors.required_name(field.child("namespace"), namespace, names::dns1123_label);
    }
}

/// Whether `new` differs from `old` at most by naming the successors of beta labels.
fn only_renames_labels(new: &VolumeNodeAffinity, old: &VolumeNodeAffinity) -> bool {
    let mut renamed = old.clone();
    let terms = renamed.required.iter_mut().flat_map(|all| &mut all.node_selector_terms);
    let new_terms = new.required.iter().flat_map(|all| &all.node_selector_terms);

    for (term, new_term) in terms.zip(new_terms) {
        let expressions = term.match_expressions.iter_mut().flatten();
        for (before, after) in expressions.zip(new_term.match_expressions.iter().flatten()) {
            if RENAMED_LABELS.contains(&(&before.key, &after.key)) {
                before.key.clone_from(&after.key);
            }
        }
    }
    renamed == *new
}

/// Whether a path is `/`, however it is written.
fn is_root(path: &str) -> bool {
    path.starts_with('/') && path.split('/').all(|part| matches!(part, "" | "." | ".."))
}

/// The spec with only its volume source fields.
fn volume_source(spec: &PersistentVolumeSpec) -> PersistentVolumeSpec {
    PersistentVolumeSpec {
        access_modes: None,
        capacity: None,
        claim_ref: None,
        mount_options: None,
        node_affinity: None,
        persistent_volume_reclaim_policy: None,
        storage_class_name: None,
        volume_attributes_class_name: None,
        volume_mode: None,
        ..spec.clone()
    }
}
