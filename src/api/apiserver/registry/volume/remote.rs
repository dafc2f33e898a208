//! Validation of the in-tree sources on a network or in a cloud, which both a Pod's volume and a
//! PersistentVolume can have.
//!
//! Most of them have two nearly equal types, one for each place, so they are read as JSON here.
//! Source: `validateISCSIVolumeSource`, `validateISCSIPersistentVolumeSource` and their like.

use std::sync::LazyLock;

use podlab_model::names;
use regex::Regex;
use serde_json::Value;

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::text_rules::{optional_name, require};

/// By source, the texts and lists that may not be empty, and that are reported before all else.
const REQUIRED: [(&str, &[&str]); 16] = [
    ("awsElasticBlockStore", &["volumeID"]),
    ("azureDisk", &["diskName", "diskURI"]),
    ("azureFile", &["secretName", "shareName"]),
    ("cephfs", &["monitors"]),
    ("cinder", &["volumeID"]),
    ("flexVolume", &["driver"]),
    ("gcePersistentDisk", &["pdName"]),
    ("glusterfs", &["endpoints", "path"]),
    ("iscsi", &["targetPortal"]),
    ("nfs", &["server", "path"]),
    ("photonPersistentDisk", &["pdID"]),
    ("portworxVolume", &["volumeID"]),
    ("rbd", &["monitors", "image"]),
    ("scaleIO", &["gateway", "system", "volumeName"]),
    ("storageos", &["volumeName"]),
    ("vsphereVolume", &["volumePath"]),
];
/// Of a logical unit of iSCSI or Fibre Channel, and of a partition.
const UNIT_MAX: i64 = 255;
/// Of `VOLUME:PORTAL`, from which the kubelet makes the name of an iSCSI interface.
const ISCSI_INTERFACE_LENGTH_MAX: usize = 64;
const QUOBYTE_TENANT_LENGTH_MAX: usize = 64;

/// What has the source, with its name.
#[derive(Clone, Copy)]
pub(in crate::registry) enum Holder<'a> {
    PodVolume(&'a str),
    PersistentVolume(&'a str),
}

/// Refuses a source beside the first. `parent` is the path of the volume or spec.
pub(in crate::registry) fn forbid_further_source(
    name: &str,
    parent: Path<'_>,
    errors: &mut Errors,
) {
    // Upstream's spellings.
    let name = match name {
        "cephfs" => "cephFS",
        "downwardAPI" => "downwarAPI",
        name => name,
    };
    errors.forbidden(parent.child(name), "may not specify more than 1 volume type");
}

/// Validates the source whose JSON field is `name`. `parent` is the path of the volume or spec.
pub(in crate::registry) fn validate(
    name: &str,
    source: &Value,
    holder: Holder<'_>,
    parent: Path<'_>,
    errors: &mut Errors,
) {
    let field = parent.child(if name == "gcePersistentDisk" { "persistentDisk" } else { name });
    let required = REQUIRED.iter().filter(|(known, _)| *known == name);
    for child in required.flat_map(|(_, children)| *children) {
        if is_empty(&source[child]) {
            errors.required(field.child(child), "");
        }
    }

    match name {
        "awsElasticBlockStore" | "gcePersistentDisk" => {
            // 0 stands for the whole disk.
            validate_unit(&source["partition"], 1, field.child("partition"), errors);
        }
        "azureDisk" => validate_azure_disk(source, field, errors),
        "azureFile" if source["secretNamespace"] == "" => {
            errors.required(field.child("secretNamespace"), "");
        }
        "cinder" => validate_secret_ref(source, holder, field, errors),
        "fc" => validate_fibre_channel(source, field, errors),
        "flexVolume" => validate_flex_options(source, field.child("options"), errors),
        "flocker" => validate_flocker(source, field, errors),
        "glusterfs" => validate_endpoints_namespace(source, field, errors),
        "iscsi" => validate_iscsi(source, holder, parent, errors),
        "nfs" if !text(&source["path"]).starts_with('/') => {
            errors.invalid(field.child("path"), text(&source["path"]), "must be an absolute path");
        }
        "quobyte" => validate_quobyte(source, field, errors),
        "storageos" => {
            for child in ["volumeName", "volumeNamespace"] {
                let name = source[child].as_str();
                optional_name(name, names::dns1123_label, field.child(child), errors);
            }
            validate_secret_ref(source, holder, field, errors);
        }
        _ => {}
    }
}

/// An absent text is an empty one, as in Go.
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn is_empty(text_or_list: &Value) -> bool {
    text_or_list.as_array().map_or_else(|| text(text_or_list).is_empty(), Vec::is_empty)
}

/// 0 is always valid; `lowest` only words the message.
fn validate_unit(number: &Value, lowest: i64, field: Path<'_>, errors: &mut Errors) {
    let Some(number) = number.as_i64().filter(|number| *number != 0) else { return };
    for message in names::in_range(number, lowest, UNIT_MAX) {
        errors.invalid(field, number, message);
    }
}

fn validate_secret_ref(source: &Value, holder: Holder<'_>, field: Path<'_>, errors: &mut Errors) {
    let Some(secret) = source.get("secretRef") else { return };
    require(text(&secret["name"]), field.child("secretRef.name"), errors);

    // A PersistentVolume is in no namespace that it could imply.
    if matches!(holder, Holder::PersistentVolume(_)) {
        require(text(&secret["namespace"]), field.child("secretRef.namespace"), errors);
    }
}

fn validate_azure_disk(source: &Value, field: Path<'_>, errors: &mut Errors) {
    const MANAGED_FORM: &str = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/\
        microsoft.compute/disks/{disk-id}";
    const BLOB_FORM: &str =
        "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd";

    let modes = ["None", "ReadOnly", "ReadWrite"];
    errors.one_of(field.child("cachingMode"), source["cachingMode"].as_str(), &modes);
    let kinds = ["Dedicated", "Managed", "Shared"];
    errors.one_of(field.child("kind"), source["kind"].as_str(), &kinds);

    let (start, form) = match text(&source["kind"]) {
        "Managed" => ("/subscriptions/", MANAGED_FORM),
        _ => ("https://", BLOB_FORM),
    };
    let uri = text(&source["diskURI"]);
    if !uri.starts_with(start) {
        errors.unsupported(field.child("diskURI"), uri, &[form]);
    }
}

fn validate_fibre_channel(source: &Value, field: Path<'_>, errors: &mut Errors) {
    let targets = &source["targetWWNs"];
    let has_ids = !is_empty(&source["wwids"]);
    if is_empty(targets) {
        if !has_ids {
            let detail = "must specify either targetWWNs or wwids, but not both";
            errors.required(field.child("targetWWNs"), detail);
        }
        return;
    }

    if has_ids {
        let detail = "targetWWNs and wwids can not be specified simultaneously";
        errors.invalid(field.child("targetWWNs"), targets.clone(), detail);
    }
    match source.get("lun") {
        Some(unit) => validate_unit(unit, 0, field.child("lun"), errors),
        None => errors.required(field.child("lun"), "lun is required if targetWWNs is specified"),
    }
}

fn validate_flex_options(source: &Value, field: Path<'_>, errors: &mut Errors) {
    for (key, _) in source["options"].as_object().into_iter().flatten() {
        let domain = key.split_once('/').map_or(key.as_str(), |(domain, _)| domain);
        let domain = format!(".{}", domain.to_lowercase());
        if domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io") {
            let detail = "kubernetes.io and k8s.io namespaces are reserved";
            errors.invalid(field.key(key), key.as_str(), detail);
        }
    }
}

fn validate_flocker(source: &Value, field: Path<'_>, errors: &mut Errors) {
    let name = text(&source["datasetName"]);
    match (name.is_empty(), is_empty(&source["datasetUUID"])) {
        (true, true) => errors.required(field, "one of datasetName and datasetUUID is required"),
        (false, false) => {
            let detail = "datasetName and datasetUUID can not be specified simultaneously";
            errors.invalid(field, "resource", detail);
        }
        _ => {}
    }

    if name.contains('/') {
        errors.invalid(field.child("datasetName"), name, "must not contain '/'");
    }
}

fn validate_endpoints_namespace(source: &Value, field: Path<'_>, errors: &mut Errors) {
    let field = field.child("endpointsNamespace");
    match source["endpointsNamespace"].as_str() {
        Some("") => {
            let detail = "if the endpointnamespace is set, it must be a valid namespace name";
            errors.invalid(field, "", detail);
        }
        Some(name) => errors.required_name(field, name, names::dns1123_label),
        None => {}
    }
}

fn validate_iscsi(source: &Value, holder: Holder<'_>, parent: Path<'_>, errors: &mut Errors) {
    const TOO_LONG: &str = "Total length of <volume name>:<iscsi.targetPortal> must be under 64 \
        characters if iscsi.initiatorName is specified.";

    let field = parent.child("iscsi");
    let portal = text(&source["targetPortal"]);
    let initiator = source["initiatorName"].as_str();
    let (Holder::PodVolume(volume) | Holder::PersistentVolume(volume)) = holder;
    let is_persistent = matches!(holder, Holder::PersistentVolume(_));
    let is_too_long =
        initiator.is_some() && volume.len() + 1 + portal.len() > ISCSI_INTERFACE_LENGTH_MAX;
    if is_too_long && is_persistent {
        errors.invalid(field.child("targetportal"), portal, TOO_LONG);
    }

    match text(&source["iqn"]) {
        "" => errors.required(field.child("iqn"), ""),
        target => validate_iscsi_name(target, holder, field.child("iqn"), errors),
    }
    validate_unit(&source["lun"], 0, field.child("lun"), errors);

    let has_chap = source["chapAuthDiscovery"] == true || source["chapAuthSession"] == true;
    match source.get("secretRef") {
        None if has_chap => errors.required(field.child("secretRef"), ""),
        Some(secret) if is_persistent => {
            require(text(&secret["name"]), field.child("secretRef.name"), errors);
        }
        _ => {}
    }

    if let Some(initiator) = initiator {
        validate_iscsi_name(initiator, holder, field.child("initiatorname"), errors);
    }
    if is_too_long && !is_persistent {
        errors.invalid(parent.child("name"), volume, TOO_LONG);
    }
}

/// The name of a target or an initiator, in one of the three forms of RFC 3720 and RFC 3980.
fn validate_iscsi_name(name: &str, holder: Holder<'_>, field: Path<'_>, errors: &mut Errors) {
    static QUALIFIED: LazyLock<Regex> = LazyLock::new(|| {
        let pattern = r"iqn\.[0-9]{4}-[0-9]{2}\.[-.0-9A-Za-z]+:[^,;*&$| \t\n\f\r]+$";
        Regex::new(pattern).expect("the pattern is valid")
    });
    // Upstream takes any character for the dot after `eui` and `naa`.
    let has_digits = |count: usize| {
        let mut digits = name.chars().skip("eui.".len());
        digits.clone().count() == count && digits.all(|digit| digit.is_ascii_alphanumeric())
    };

    let is_valid = match (name.get(..3), holder) {
        (Some("iqn"), _) => QUALIFIED.is_match(name),
        (Some("eui"), _) => has_digits(16),
        (Some("naa"), _) => has_digits(32),
        (_, Holder::PersistentVolume(_)) => false,
        (_, Holder::PodVolume(_)) => {
            let detail = "must be valid format starting with iqn, eui, or naa";
            return errors.invalid(field, name, detail);
        }
    };
    if !is_valid {
        errors.invalid(field, name, "must be valid format");
    }
}

fn validate_quobyte(source: &Value, field: Path<'_>, errors: &mut Errors) {
    const FORM: &str = "must be a host:port pair or multiple pairs separated by commas";

    let registry = text(&source["registry"]);
    if registry.is_empty() {
        errors.required(field.child("registry"), FORM);
    } else if text(&source["tenant"]).len() > QUOBYTE_TENANT_LENGTH_MAX {
        let detail = "must be a UUID and may not exceed a length of 64 characters";
        errors.required(field.child("tenant"), detail);
    } else if !registry.split(',').all(is_host_and_port) {
        errors.invalid(field.child("registry"), registry, FORM);
    }

    require(text(&source["volume"]), field.child("volume"), errors);
}

/// Whether Go's `net.SplitHostPort` accepts it, which looks only at colons and brackets.
fn is_host_and_port(address: &str) -> bool {
    let Some((host, port)) = address.rsplit_once(':') else { return false };
    let is_host = match host.strip_circumfix('[', ']') {
        Some(inner) => !inner.contains(['[', ']']),
        None => !host.contains(['[', ']', ':']),
    };
    is_host && !port.contains(['[', ']'])
}
