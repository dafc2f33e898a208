//! Reads registry credentials from the `imagePullSecrets` of a Pod, and from the Docker
//! configuration of the node.
//!
//! Models `pkg/credentialprovider/secrets/secrets.go`.

use std::sync::Arc;

use base64::Engine as _;
use base64::alphabet::STANDARD;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use serde_json::Value;

use podlab_machine::fs::Directory;
use podlab_machine::{Credentials, Lookup};
use podlab_model::core::Secret;
use podlab_model::{Kind, Meta, Pod, json_error};

use crate::shared::{PodNumber, Scope};

/// The kubelet's root directory, its working directory and root's home. Source:
/// `pkg/credentialprovider/config.go`.
const CONFIG_JSON_FILES: [&str; 4] = [
    "/var/lib/kubelet/config.json",
    "/config.json",
    "/root/.docker/config.json",
    "/.docker/config.json",
];
const DOCKERCFG_FILES: [&str; 3] =
    ["/var/lib/kubelet/.dockercfg", "/.dockercfg", "/root/.dockercfg"];

/// Go does not mind stray bits in the last character.
const BASE64: GeneralPurpose =
    GeneralPurpose::new(&STANDARD, NO_PAD.with_decode_allow_trailing_bits(true));

/// The credentials in the pull secrets of a Pod, then those of the node, and the names of missing
/// secrets.
pub(crate) fn credentials(
    number: PodNumber,
    pod: &Arc<Pod>,
    scope: &mut Scope<'_, '_>,
) -> (Vec<Credentials>, Vec<String>) {
    let mut found = Vec::new();
    for name in names(pod) {
        if let Lookup::Found(object) = lookup(number, pod, name, scope) {
            // `decoding_error` reports a Secret that cannot be decoded.
            found.extend(
                object.get::<Secret>().and_then(|it| in_secret(it).ok()).unwrap_or_default(),
            );
        }
    }

    found.extend(read_from_node(scope.machine.host_files()));
    (found, missing(number, pod, scope))
}

/// The error of the first of the Pod's pull secrets that cannot be decoded. It prevents every
/// pull, whichever registry the Secret is for.
pub(crate) fn decoding_error(
    number: PodNumber,
    pod: &Pod,
    scope: &mut Scope<'_, '_>,
) -> Option<String> {
    names(pod).find_map(|name| {
        let Lookup::Found(object) = lookup(number, pod, name, scope) else { return None };
        in_secret(object.get::<Secret>()?).err()
    })
}

/// Whether all pull secrets have been read. Begins to read the others.
pub(crate) fn are_known(number: PodNumber, pod: &Arc<Pod>, scope: &mut Scope<'_, '_>) -> bool {
    names(pod).all(|name| !matches!(lookup(number, pod, name, scope), Lookup::Unknown))
}

/// The names of the Pod's pull secrets that cannot be read.
pub(crate) fn missing(number: PodNumber, pod: &Pod, scope: &mut Scope<'_, '_>) -> Vec<String> {
    let missing =
        names(pod).filter(|name| !matches!(lookup(number, pod, name, scope), Lookup::Found(_)));
    missing.map(str::to_owned).collect()
}

/// Charts often leave an empty name in the list, which counts for nothing.
fn names(pod: &Pod) -> impl Iterator<Item = &str> {
    let references = pod.spec.image_pull_secrets.iter().flatten();
    references.map(|reference| reference.name.as_str()).filter(|name| !name.is_empty())
}

fn lookup(number: PodNumber, pod: &Pod, name: &str, scope: &mut Scope<'_, '_>) -> Lookup {
    scope.shared.objects.lookup(number, Kind::Secret, pod.metadata.namespace(), name, scope.ctx)
}

/// A Secret of another type is ignored without a word, even if it has the right key.
fn in_secret(secret: &Secret) -> Result<Vec<Credentials>, String> {
    let json = |key| serde_json::from_slice(&secret.data.as_ref()?.get(key)?.0).ok();
    match secret.type_.as_deref() {
        Some("kubernetes.io/dockerconfigjson") => {
            in_config_json(&json(".dockerconfigjson").unwrap_or_default())
        }
        Some("kubernetes.io/dockercfg") => in_dockercfg(&json(".dockercfg").unwrap_or_default()),
        _ => Ok(Vec::new()),
    }
}

/// The first file that can be decoded counts.
fn read_from_node(files: &Directory) -> Vec<Credentials> {
    let json = |path: &str| serde_json::from_str::<Value>(&files.text(path)?).ok();
    let found = CONFIG_JSON_FILES.iter().find_map(|path| in_config_json(&json(path)?).ok());
    found
        .or_else(|| DOCKERCFG_FILES.iter().find_map(|path| in_dockercfg(&json(path)?).ok()))
        .unwrap_or_default()
}

const ENTRIES_TYPE: &str = "credentialprovider.DockerConfig";

/// `config.json` has its entries under `auths`.
fn in_config_json(config: &Value) -> Result<Vec<Credentials>, String> {
    expect_object(config, "credentialprovider.DockerConfigJSON")?;
    let entries = field(config, "auths");
    if !is_object_or_null(entries) {
        return Err(json_error::field_mismatch(entries, "DockerConfigJSON.auths", ENTRIES_TYPE));
    }
    in_dockercfg(entries)
}

/// The older `.dockercfg` has its entries at the top.
fn in_dockercfg(entries: &Value) -> Result<Vec<Credentials>, String> {
    expect_object(entries, ENTRIES_TYPE)?;
    let entries = entries.as_object().into_iter().flatten();
    let all: Result<Vec<_>, _> =
        entries.map(|(registry, entry)| credential(registry, entry)).collect();
    // Docker writes empty entries when a helper keeps the password.
    Ok(all?.into_iter().filter(|one| !one.username.is_empty()).collect())
}

/// Go finds a field in any case.
fn field<'a>(object: &'a Value, name: &str) -> &'a Value {
    let mut fields = object.as_object().into_iter().flatten();
    fields.find(|(key, _)| key.eq_ignore_ascii_case(name)).map_or(&Value::Null, |(_, value)| value)
}

fn is_object_or_null(value: &Value) -> bool {
    value.is_object() || value.is_null()
}

fn expect_object(value: &Value, go_type: &str) -> Result<(), String> {
    if is_object_or_null(value) { Ok(()) } else { Err(json_error::value_mismatch(value, go_type)) }
}

fn text_field<'a>(entry: &'a Value, name: &str) -> Result<&'a str, String> {
    match field(entry, name) {
        Value::Null => Ok(""),
        Value::String(text) => Ok(text),
        other => {
            let field = format!("dockerConfigEntryWithAuth.{name}");
            Err(json_error::field_mismatch(other, &field, "string"))
        }
    }
}

fn credential(registry: &str, entry: &Value) -> Result<Credentials, String> {
    expect_object(entry, "credentialprovider.dockerConfigEntryWithAuth")?;
    let given = (text_field(entry, "username")?, text_field(entry, "password")?);
    text_field(entry, "email")?;
    // `auth` takes precedence over the two fields.
    let (username, password) = match text_field(entry, "auth")? {
        "" => (given.0.to_owned(), given.1.to_owned()),
        auth => decode_auth(auth)?,
    };

    let host = registry.trim_start_matches("https://").trim_start_matches("http://");
    let host = host.split('/').next().unwrap_or_default();
    // `index.docker.io` is an old name of Docker Hub.
    let host = if host == "index.docker.io" { "docker.io" } else { host };
    Ok(Credentials { registry: host.into(), username: username.into(), password: password.into() })
}

/// The field `auth` is `username:password` in Base64, with or without padding.
/// Source: `decodeDockerConfigFieldAuth`.
fn decode_auth(auth: &str) -> Result<(String, String), String> {
    let illegal = |at: usize| format!("illegal base64 data at input byte {at}");
    let data = auth.trim_end_matches(['=', '\r', '\n']);
    if let Some(at) = data.find(|c: char| !c.is_ascii_alphanumeric() && !"+/\r\n".contains(c)) {
        return Err(illegal(at));
    }

    // All that can still be wrong is a single character after the last group of four.
    let decoded = BASE64.decode(data.replace(['\r', '\n'], ""));
    let decoded = decoded.map_err(|_| illegal(data.len().saturating_sub(1)))?;
    let decoded = String::from_utf8_lossy(&decoded);
    let (username, password) = decoded
        .split_once(':')
        .ok_or("unable to parse auth field, must be formatted as base64(username:password)")?;
    Ok((username.to_owned(), password.to_owned()))
}
