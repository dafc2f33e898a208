//! `kubectl version` and `kubectl cluster-info`.

use serde_json::{Value, json};

use podlab_model::version::Version;
use podlab_model::{Kind, Meta, ObjectKey};

use crate::failure::Failure;
use crate::flags::{Args, flags};
use crate::output::{self, OutputFlag};
use crate::session::Session;

/// The kustomize that kubectl v1.36.2 is built with.
const KUSTOMIZE_VERSION: &str = "v5.8.1";
const ADVICE: &str =
    "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n";

flags! {
    pub(crate) struct VersionFlags {
        client: bool,
        output: OutputFlag,
    }
}

/// `kubectl version`.
///
/// # Errors
/// When no server answers.
pub(crate) fn version(session: &mut Session<'_>, flags: &VersionFlags) -> Result<(), Failure> {
    let format = flags.output.format()?;
    let client_only = flags.client;
    let client = session.defaults().client_version;
    let server = session.defaults().server_version;

    if !format.is_human() {
        let mut value =
            json!({"clientVersion": version_info(client), "kustomizeVersion": KUSTOMIZE_VERSION});
        if !client_only {
            check_server_reachable(session)?;
            value["serverVersion"] = version_info(server);
        }
        return output::print(session, &format, Kind::Node, &value);
    }

    session.line(&format!("Client Version: {client}"));
    session.line(&format!("Kustomize Version: {KUSTOMIZE_VERSION}"));
    if !client_only {
        check_server_reachable(session)?;
        session.line(&format!("Server Version: {server}"));
        if client.minor.abs_diff(server.minor) > 1 {
            let versions = format!("client (1.{}) and server (1.{})", client.minor, server.minor);
            session.warn(&format!(
                "version difference between {versions} exceeds the supported minor version skew of \
                 +/-1"
            ));
        }
    }
    Ok(())
}

fn version_info(version: Version) -> Value {
    json!({
        "major": "1",
        "minor": version.minor.to_string(),
        "gitVersion": version.to_string(),
    })
}

/// The version is known from the start, but kubectl has to fail while no server answers.
fn check_server_reachable(session: &mut Session<'_>) -> Result<(), Failure> {
    session.get(&ObjectKey::new(Kind::Namespace, "", "default")).map(|_| ())
}

/// `kubectl cluster-info`.
///
/// # Errors
/// When no server answers.
pub(crate) fn info(session: &mut Session<'_>, _args: &Args) -> Result<(), Failure> {
    let server = session.defaults().server.clone();
    let list = session.list(Kind::Service, "kube-system", "kubernetes.io/cluster-service=true", "");
    // The real one gives this advice before an error too.
    if list.is_err() {
        session.out(ADVICE);
    }
    let list = list?;

    session.line(&format!("Kubernetes control plane is running at {server}"));
    for service in &list.items {
        let labels = service.label_map();
        let name = labels.get("kubernetes.io/name").map_or_else(|| service.name(), String::as_str);
        let path =
            format!("{server}/api/v1/namespaces/kube-system/services/{}:dns/proxy", service.name());
        session.line(&format!("{name} is running at {path}"));
    }
    session.out(ADVICE);
    Ok(())
}
