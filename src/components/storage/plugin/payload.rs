//! Builds the files of configMap, secret, downwardAPI and projected volumes.
//!
//! Models `pkg/volume/{configmap,secret,downwardapi,projected}`.

use std::net::{IpAddr, Ipv4Addr};

use podlab_engine::SortedMap;
use podlab_machine::{Lookup, VolumeError, VolumeObjects, VolumeRequest};
use podlab_model::core::{
    ConfigMap, DownwardAPIVolumeFile, KeyToPath, Secret, Volume, VolumeProjection,
};
use podlab_model::jwt::Key;
use podlab_model::resources::pod_memory_limit;
use podlab_model::{Kind, Meta, Pod, downward, time};

use super::atomic_writer::{self, ContentCache, FileData, Payload};
use super::fs_group;
use super::service_account_token::Token;

/// The API's default for `defaultMode`.
const DEFAULT_MODE: i32 = 0o644;
/// A token that has an owner or a group is not for others to read.
const PRIVATE_TOKEN_MODE: i32 = 0o600;
const PAGE_SIZE: u64 = 4_096;

/// Whether the volume's files are made from API objects.
#[must_use]
pub(crate) fn supports(volume: &Volume) -> bool {
    volume.config_map.is_some()
        || volume.secret.is_some()
        || volume.downward_api.is_some()
        || volume.projected.is_some()
}

/// Which keys of an object become which files.
struct Selection<'a> {
    name: &'a str,
    items: &'a [KeyToPath],
    is_optional: bool,
    mode: i32,
}

/// The files of a volume, as of now.
///
/// # Errors
/// If a source object is missing or still being fetched, or lacks a required key.
pub fn build(
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
    contents: &mut ContentCache,
    signing_key: &Key,
) -> Result<Payload, VolumeError> {
    let volume = request.volume;
    let mut payload = PayloadBuilder { payload: Payload::new(), contents, signing_key };
    let result = if let Some(source) = &volume.config_map {
        let mode = source.default_mode.unwrap_or(DEFAULT_MODE);
        let items = source.items.as_deref().unwrap_or_default();
        let selection = Selection {
            name: &source.name,
            items,
            is_optional: source.optional == Some(true),
            mode,
        };
        config_map(&selection, request, objects, &mut payload)
    } else if let Some(source) = &volume.secret {
        let name = source.secret_name.as_deref().unwrap_or_default();
        let mode = source.default_mode.unwrap_or(DEFAULT_MODE);
        let items = source.items.as_deref().unwrap_or_default();
        let selection = Selection { name, items, is_optional: source.optional == Some(true), mode };
        secret(&selection, request, objects, &mut payload)
    } else if let Some(source) = &volume.downward_api {
        let items = source.items.as_deref().unwrap_or_default();
        downward_api(items, source.default_mode.unwrap_or(DEFAULT_MODE), request, &mut payload)
    } else if let Some(source) = &volume.projected {
        let mode = source.default_mode.unwrap_or(DEFAULT_MODE);
        let sources = source.sources.as_deref().unwrap_or_default();
        project_all(sources, mode, request, objects, &mut payload)
    } else {
        Ok(())
    };

    let result = result.and_then(|()| {
        let error = atomic_writer::path_error(&payload.payload, || version_folder(request));
        error.map_or(Ok(()), |text| Err(PayloadError::Invalid(text)))
    });
    match result {
        Ok(()) => Ok(payload.payload),
        Err(PayloadError::Wait) => Err(VolumeError::Wait),
        Err(PayloadError::Invalid(text)) => {
            Err(VolumeError::Operation("MountVolume.SetUp", volume.name.clone(), text))
        }
        Err(PayloadError::NotModelled(text)) => Err(VolumeError::NotModelled(text)),
    }
}

/// A tmpfs is no larger than the memory limit of its Pod, and each file takes whole pages. Source:
/// `calculateEmptyDirMemorySize`.
///
/// # Errors
/// For the first file that does not fit.
pub(crate) fn check_room(
    payload: &Payload,
    request: &VolumeRequest<'_>,
) -> Result<(), VolumeError> {
    let Some(limit) = pod_memory_limit(&request.pod.spec) else { return Ok(()) };

    let mut pages = 0;
    for (path, (data, _)) in payload.iter() {
        pages += match data {
            FileData::Bytes(bytes) => (bytes.len() as u64).div_ceil(PAGE_SIZE),
            FileData::Token(_) => 1,
        };
        if pages > limit.div_ceil(PAGE_SIZE) {
            let text = format!("write {}/{path}: no space left on device", version_folder(request));
            let name = request.volume.name.clone();
            return Err(VolumeError::Operation("MountVolume.SetUp", name, text));
        }
    }
    Ok(())
}

/// Where a real kubelet writes the files, as its errors name it.
fn version_folder(request: &VolumeRequest<'_>) -> String {
    let plugin = match request.volume {
        volume if volume.config_map.is_some() => "configmap",
        volume if volume.secret.is_some() => "secret",
        volume if volume.projected.is_some() => "projected",
        _ => "downward-api",
    };
    format!(
        "/var/lib/kubelet/pods/{}/volumes/kubernetes.io~{plugin}/{}/{}",
        request.pod.metadata.uid(),
        request.volume.name,
        atomic_writer::version_name(request.now)
    )
}

struct PayloadBuilder<'a> {
    payload: Payload,
    contents: &'a mut ContentCache,
    signing_key: &'a Key,
}

impl PayloadBuilder<'_> {
    fn insert(&mut self, path: &str, bytes: &[u8], mode: u16) {
        self.payload.insert(path.into(), (FileData::Bytes(self.contents.intern(bytes)), mode));
    }
}

enum PayloadError {
    /// The kubelet has not fetched a source yet.
    Wait,
    Invalid(String),
    NotModelled(String),
}

/// Adds one source of a projected volume.
fn project(
    source: &VolumeProjection,
    mode: i32,
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
    payload: &mut PayloadBuilder<'_>,
) -> Result<(), PayloadError> {
    if let Some(source) = &source.config_map {
        let items = source.items.as_deref().unwrap_or_default();
        let selection = Selection {
            name: &source.name,
            items,
            is_optional: source.optional == Some(true),
            mode,
        };
        config_map(&selection, request, objects, payload)?;
    }

    if let Some(source) = &source.secret {
        let items = source.items.as_deref().unwrap_or_default();
        let selection = Selection {
            name: &source.name,
            items,
            is_optional: source.optional == Some(true),
            mode,
        };
        secret(&selection, request, objects, payload)?;
    }

    if let Some(source) = &source.downward_api {
        downward_api(source.items.as_deref().unwrap_or_default(), mode, request, payload)?;
    }
    if let Some(source) = &source.service_account_token {
        let token = Token::new(request, source, payload.signing_key);
        let is_private = token.owner().is_some() || fs_group::group_of(request).is_some();
        let mode = if is_private { PRIVATE_TOKEN_MODE } else { mode };
        let token = FileData::Token(Box::new(token));
        payload.payload.insert(source.path.as_str().into(), (token, mode_bits(mode)));
    }
    if source.cluster_trust_bundle.is_some() || source.pod_certificate.is_some() {
        let message = "projections of trust bundles and Pod certificates are not modelled; the Pod waits for them";
        return Err(PayloadError::NotModelled(message.to_owned()));
    }
    Ok(())
}

fn config_map(
    selection: &Selection<'_>,
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
    payload: &mut PayloadBuilder<'_>,
) -> Result<(), PayloadError> {
    let found = lookup(Kind::ConfigMap, "configmap", selection, request, objects)?;
    let Some(object) = found else { return Ok(()) };
    let Some(map) = object.get::<ConfigMap>() else { return Ok(()) };

    let mut data: SortedMap<&str, &[u8]> = SortedMap::new();
    data.extend(map.data.iter().flatten().map(|(key, text)| (key.as_str(), text.as_bytes())));
    data.extend(
        map.binary_data.iter().flatten().map(|(key, bytes)| (key.as_str(), bytes.0.as_slice())),
    );
    let missing = |key: &str| format!("configmap references non-existent config key: {key}");
    select(selection, &data, missing, payload)
}

fn secret(
    selection: &Selection<'_>,
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
    payload: &mut PayloadBuilder<'_>,
) -> Result<(), PayloadError> {
    let found = lookup(Kind::Secret, "secret", selection, request, objects)?;
    let Some(object) = found else { return Ok(()) };
    let Some(secret) = object.get::<Secret>() else { return Ok(()) };
    let data = secret
        .data
        .iter()
        .flatten()
        .map(|(key, bytes)| (key.as_str(), bytes.0.as_slice()))
        .collect();
    let missing = |key: &str| format!("references non-existent secret key: {key}");
    select(selection, &data, missing, payload)
}

/// `None` for an optional source that does not exist, which gives no files.
fn lookup(
    kind: Kind,
    kind_name: &str,
    selection: &Selection<'_>,
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
) -> Result<Option<podlab_model::Object>, PayloadError> {
    match objects.lookup(kind, request.pod.metadata.namespace(), selection.name) {
        Lookup::Found(object) => Ok(Some(object)),
        Lookup::Unknown => Err(PayloadError::Wait),
        Lookup::Missing if selection.is_optional => Ok(None),
        Lookup::Missing => {
            Err(PayloadError::Invalid(format!("{kind_name} \"{}\" not found", selection.name)))
        }
    }
}

fn select(
    selection: &Selection<'_>,
    data: &SortedMap<&str, &[u8]>,
    missing: impl Fn(&str) -> String,
    payload: &mut PayloadBuilder<'_>,
) -> Result<(), PayloadError> {
    // Without `items`, every key becomes a file of its name; with them, only the listed keys do.
    if selection.items.is_empty() {
        for (key, bytes) in data {
            payload.insert(key, bytes, mode_bits(selection.mode));
        }
        return Ok(());
    }

    for item in selection.items {
        match data.get(item.key.as_str()) {
            Some(bytes) => {
                let mode = mode_bits(item.mode.unwrap_or(selection.mode));
                payload.insert(&item.path, bytes, mode);
            }
            None if selection.is_optional => {}
            None => return Err(PayloadError::Invalid(missing(&item.key))),
        }
    }
    Ok(())
}

/// The kubelet's copy of a Pod has two more annotations. Source: `pkg/kubelet/config/config.go`.
fn as_kubelet_has_it(request: &VolumeRequest<'_>) -> Pod {
    let mut pod = request.pod.clone();
    let seen = pod.status.start_time().map_or(time::timestamp(request.now), |at| at.0);

    let annotations = pod.metadata.make_mut().annotations.get_or_insert_default();
    for (name, value) in [("seen", format!("{seen:.9}")), ("source", "api".to_owned())] {
        annotations.entry(format!("kubernetes.io/config.{name}")).or_insert(value);
    }
    pod
}

fn downward_api(
    items: &[DownwardAPIVolumeFile],
    mode: i32,
    request: &VolumeRequest<'_>,
    payload: &mut PayloadBuilder<'_>,
) -> Result<(), PayloadError> {
    // The API rejects volumes that reference IP address fields.
    let no_addresses = (None, IpAddr::from(Ipv4Addr::UNSPECIFIED));
    for item in items {
        let text = if let Some(field) = &item.field_ref {
            if field.field_path.starts_with("metadata.annotations") {
                downward::field(&as_kubelet_has_it(request), &field.field_path, no_addresses)
            } else {
                downward::field(request.pod, &field.field_path, no_addresses)
            }
        } else if let Some(resource) = &item.resource_field_ref {
            let name = resource.container_name.as_deref().unwrap_or_default();
            match downward::container(request.pod, name) {
                Some(container) => {
                    // For a container without a limit, the downward API gives what the node can
                    // allocate.
                    let allocatable =
                        request.node.and_then(|node| node.status.as_ref()?.allocatable.as_ref());
                    let allocatable = allocatable
                        .into_iter()
                        .flatten()
                        .map(|(name, amount)| (name.clone(), amount.0.clone()))
                        .collect();
                    let allocatable = downward::default_limits(request.pod, allocatable);
                    downward::resource(
                        container,
                        &resource.resource,
                        resource.divisor.as_ref(),
                        &allocatable,
                    )
                }
                None => Err(format!("container {name} not found")),
            }
        } else {
            continue;
        };

        let text = text.map_err(PayloadError::Invalid)?;
        payload.insert(&item.path, text.as_bytes(), mode_bits(item.mode.unwrap_or(mode)));
    }
    Ok(())
}

fn mode_bits(mode: i32) -> u16 {
    (mode & 0o7777) as u16
}

/// Every source is tried, and the error names all that have failed. Source: `collectData`.
fn project_all(
    sources: &[VolumeProjection],
    mode: i32,
    request: &VolumeRequest<'_>,
    objects: &mut dyn VolumeObjects,
    payload: &mut PayloadBuilder<'_>,
) -> Result<(), PayloadError> {
    let mut errors = Vec::new();
    for source in sources {
        match project(source, mode, request, objects, payload) {
            Err(PayloadError::Invalid(text)) if errors.contains(&text) => {}
            Err(PayloadError::Invalid(text)) => errors.push(text),
            other => other?,
        }
    }

    match errors.len() {
        0 => Ok(()),
        1 => Err(PayloadError::Invalid(errors.concat())),
        _ => Err(PayloadError::Invalid(format!("[{}]", errors.join(", ")))),
    }
}
