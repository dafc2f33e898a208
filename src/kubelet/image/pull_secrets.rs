//! Reads registry credentials from the `imagePullSecrets` of a Pod, and from the Docker
//! configuration of the node.
//!
//! Models `pkg/credentialprovider/secrets/secrets.go`.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use podlab_machine::fs::Directory;
use podlab_machine::{Credentials, Lookup};
use podlab_model::core::Secret;
use podlab_model::{Kind, Meta, Pod};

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

/// The credentials in the pull secrets of a Pod, then those of the node, and the names of missing
/// secrets.
pub fn credentials(
    number: PodNumber,
    pod: &Arc<Pod>,
    scope: &mut Scope<'_, '_>,
) -> (Vec<Credentials>, Vec<String>) {
    let mut found = Vec::new();
    let mut missing = Vec::new();
    for reference in pod.spec.image_pull_secrets.as_deref().unwrap_or_default() {
        let namespace = pod.metadata.namespace();
        match scope.shared.objects.lookup(
            number,
            Kind::Secret,
            namespace,
            &reference.name,
            scope.ctx,
        ) {
            Lookup::Found(object) => {
                found.extend(object.get::<Secret>().map(|secret| read(secret)).unwrap_or_default())
            }
            Lookup::Missing | Lookup::Unknown => missing.push(reference.name.clone()),
        }
    }

    found.extend(read_from_node(scope.machine.host_files()));
    (found, missing)
}

/// Whether all pull secrets have been read. Begins to read the others.
pub fn are_known(number: PodNumber, pod: &Arc<Pod>, scope: &mut Scope<'_, '_>) -> bool {
    let names = pod.spec.image_pull_secrets.as_deref().unwrap_or_default();
    names.iter().all(|reference| {
        let namespace = pod.metadata.namespace();
        let lookup = scope.shared.objects.lookup(
            number,
            Kind::Secret,
            namespace,
            &reference.name,
            scope.ctx,
        );
        !matches!(lookup, Lookup::Unknown)
    })
}

fn read(secret: &Secret) -> Vec<Credentials> {
    let data = |key: &str| {
        let bytes = &secret.data.as_ref()?.get(key)?.0;
        serde_json::from_slice::<Value>(bytes).ok()
    };
    parse(data(".dockerconfigjson"), data(".dockercfg"))
}

fn read_from_node(files: &Directory) -> Vec<Credentials> {
    let first = |paths: &[&str]| {
        paths.iter().find_map(|path| serde_json::from_str(&files.text(path)?).ok())
    };
    parse(first(&CONFIG_JSON_FILES), first(&DOCKERCFG_FILES))
}

fn parse(config_json: Option<Value>, dockercfg: Option<Value>) -> Vec<Credentials> {
    let entries = config_json.and_then(|mut value| value.get_mut("auths").map(Value::take));
    let Some(Value::Object(entries)) = entries.or(dockercfg) else { return Vec::new() };
    entries.into_iter().filter_map(|(registry, entry)| credential(&registry, &entry)).collect()
}

fn credential(registry: &str, entry: &Value) -> Option<Credentials> {
    let text = |field: &str| entry.get(field).and_then(Value::as_str).map(str::to_owned);
    let from_auth = || {
        let bytes = STANDARD.decode(text("auth")?).ok()?;
        let decoded = String::from_utf8(bytes).ok()?;
        decoded.split_once(':').map(|(user, password)| (user.to_owned(), password.to_owned()))
    };
    let (username, password) = text("username").zip(text("password")).or_else(from_auth)?;

    let host = registry.trim_start_matches("https://").trim_start_matches("http://");
    let host = host.split('/').next().unwrap_or_default();
    // `index.docker.io` is an old name of Docker Hub.
    let host = if host == "index.docker.io" { "docker.io" } else { host };
    Some(Credentials {
        registry: host.into(),
        username: username.into(),
        password: password.into(),
    })
}
