//! `kubectl create secret generic|tls|docker-registry NAME`.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, json};

use super::{data, name_arg, submit};
use crate::failure::Failure;
use crate::file_content;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::Kind;

/// The default of `--docker-server`.
const DOCKER_HUB: &str = "https://index.docker.io/v1/";

/// Flags of `tls`.
pub const TLS_FLAGS: &[&str] = &[
    ":cert",
    ":key",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
];

/// Flags of `docker-registry`.
pub const DOCKER_FLAGS: &[&str] = &[
    ":docker-server",
    ":docker-username",
    ":docker-password",
    ":docker-email",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
];

/// `kubectl create secret generic`.
pub fn generic(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create secret generic")?;
    let data = data::read(session, flags, "Secret", name)?;
    submit_secret(session, flags, name, flags.text("type"), &data)
}

/// `kubectl create secret tls`.
pub fn tls(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create secret tls")?;
    let mut entries = BTreeMap::new();
    for (flag, key) in [("cert", "tls.crt"), ("key", "tls.key")] {
        let Some(path) = flags.text(flag) else {
            return Err(Failure::client("key and cert must be specified"));
        };
        let held = data::read_file(session, path).map_err(|_| {
            Failure::client(format!(
                "Cannot read file {path}, open {path}: no such file or directory"
            ))
        })?;
        entries.insert(key.to_owned(), file_content::bytes(&held).into_owned());
    }

    submit_secret(session, flags, name, Some("kubernetes.io/tls"), &entries)
}

/// `kubectl create secret docker-registry`.
pub fn docker_registry(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create secret docker-registry")?;
    let user = flags.text_or_empty("docker-username");
    let password = flags.text_or_empty("docker-password");
    for (flag, value) in [("docker-username", user), ("docker-password", password)] {
        if value.is_empty() {
            let message = format!(
                "either --from-file or the combination of --docker-username, --docker-password and --docker-server \
                                is required; --{flag} is missing"
            );
            return Err(Failure::client(message));
        }
    }

    let mut login = format!("{{\"username\":{},\"password\":{}", json!(user), json!(password));
    if let Some(email) = flags.text("docker-email") {
        login.push_str(&format!(",\"email\":{}", json!(email)));
    }
    login.push_str(&format!(",\"auth\":\"{}\"}}", STANDARD.encode(format!("{user}:{password}"))));

    let server = flags.text("docker-server").unwrap_or(DOCKER_HUB);
    // Built by hand to keep the field order of the Go struct.
    let config = format!("{{\"auths\":{{{}:{login}}}}}", json!(server));

    let entries = BTreeMap::from([(".dockerconfigjson".to_owned(), config.into_bytes())]);
    submit_secret(session, flags, name, Some("kubernetes.io/dockerconfigjson"), &entries)
}

fn submit_secret(
    session: &mut Session<'_>,
    flags: &Flags,
    name: &str,
    type_: Option<&str>,
    data: &BTreeMap<String, Vec<u8>>,
) -> Result<(), Failure> {
    let mut value = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}});
    if !data.is_empty() {
        let encoded: Map<_, _> =
            data.iter().map(|(key, bytes)| (key.clone(), json!(STANDARD.encode(bytes)))).collect();
        value["data"] = encoded.into();
    }
    if let Some(type_) = type_ {
        value["type"] = json!(type_);
    }
    submit(session, flags, Kind::Secret, value, Some("failed to create secret"))
}
