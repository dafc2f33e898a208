//! The `KubeletConfiguration` of a cluster, and the file that each machine gets of it.
//!
//! Source: `componentconfigs/kubelet.go`, `phases/kubelet/config.go`.

use serde_json::{Value, json};

use podlab_engine::SimDuration;
use podlab_model::{json_error, yaml};

use super::configuration::to_yaml;
use super::fields::CRI_SOCKET;
use crate::installation::{INSTANCE_CONFIGURATION, kubelet_configuration};
use crate::kubelet;
use crate::link::View;
use crate::node::NodeRef;

/// The fields for which kubeadm warns of any value but its own.
const RECOMMENDED: [&str; 10] = [
    "staticPodPath",
    "clusterDNS",
    "clusterDomain",
    "authentication.x509.clientCAFile",
    "authentication.anonymous.enabled",
    "authorization.mode",
    "authentication.webhook.enabled",
    "healthzBindAddress",
    "healthzPort",
    "readOnlyPort",
];

/// A document that somebody has written.
pub(super) struct Given {
    /// An object with the values by the whole names of their fields, such as `authorization.mode`.
    pub(super) fields: Value,
    /// The names that are no fields, and that kubeadm drops.
    pub(super) unknown: Vec<String>,
}

pub(super) fn read(document: &Value) -> Result<Given, String> {
    let object = document.as_object().expect("a document with a kind is an object");
    let (mut fields, unknown) = kubelet::fields::decode(object)?;
    // As in Go, an empty text is one that was not given.
    fields.retain(|_, value| *value != "");

    // kubeadm writes the durations anew, as Go prints them.
    for (_, value) in fields.iter_mut().filter(|(name, _)| kubelet::fields::is_duration(name)) {
        if let Some(span) = value.as_str().and_then(SimDuration::parse) {
            *value = span.to_string().into();
        }
    }
    Ok(Given { fields: fields.into(), unknown })
}

/// kubeadm's defaults, with the [`Given::fields`] laid over them.
pub(super) fn of_cluster(node: NodeRef<'_>, fields: &Value) -> Value {
    let mut document = kubelet_configuration(node.config, None);
    document.as_object_mut().expect("it is an object").remove("maxPods");
    // Each machine adds its own.
    document["containerRuntimeEndpoint"] = "".into();
    for (name, value) in fields.as_object().into_iter().flatten() {
        *name.split('.').fold(&mut document, |parent, name| &mut parent[name]) = value.clone();
    }
    document["rotateCertificates"] = true.into();

    // The defaults lack these two, and Go leaves them out when they are 0.
    let object = document.as_object_mut().expect("it is an object");
    object
        .retain(|name, value| !matches!(name.as_str(), "maxPods" | "readOnlyPort") || *value != 0);
    document
}

/// The text of a machine's `config.yaml`.
pub(super) fn of_machine(view: &dyn View, fields: &Value, socket: &str) -> String {
    let mut document = of_cluster(view.node(), fields);

    // What the scenario says about this machine counts more than the cluster's configuration.
    let usual = kubelet_configuration(view.node().config, None);
    let own = kubelet_configuration(view.node().config, view.pool_settings().as_ref());
    for (field, value) in own.as_object().into_iter().flatten() {
        if usual[field] != *value || field == "maxPods" && fields[field].is_null() {
            document[field] = value.clone();
        }
    }

    document["containerRuntimeEndpoint"] = socket.into();
    to_yaml(&document)
}

/// The socket of the container runtime, as `init` or `join` has noted it on the machine.
/// Source: `GetNodeRegistration` in `util/config/cluster.go`.
pub(super) fn own_socket(node: NodeRef<'_>) -> Result<String, String> {
    let Some(text) = node.read_file(INSTANCE_CONFIGURATION) else {
        return Ok(CRI_SOCKET.to_owned());
    };
    let documents = yaml::read(INSTANCE_CONFIGURATION, &text).map_err(|error| error.to_string())?;
    let fields = match documents.first().map(|document| &document.value) {
        None | Some(Value::Null) => Value::Null,
        Some(document @ Value::Object(_)) => read(document)?.fields,
        Some(other) => {
            return Err(json_error::value_mismatch(other, "v1beta1.KubeletConfiguration"));
        }
    };
    Ok(fields["containerRuntimeEndpoint"].as_str().unwrap_or(CRI_SOCKET).to_owned())
}

/// The text of the file that [`own_socket`] reads.
pub(super) fn of_instance(socket: &str) -> String {
    format!("containerRuntimeEndpoint: {socket:?}\n")
}

pub(super) fn warnings(node: NodeRef<'_>, fields: &Value) -> Vec<String> {
    let mut defaults = kubelet_configuration(node.config, None);
    defaults["readOnlyPort"] = json!(0);

    let mut warnings = Vec::new();
    for name in RECOMMENDED {
        let default = name.split('.').fold(&defaults, |parent, name| &parent[name]);
        if let Some(given) = fields.get(name).filter(|given| *given != default) {
            warnings.push(format!(
                "The recommended value for {name:?} in \"KubeletConfiguration\" is: {}; the provided \
                 value is: {}",
                as_go_prints(default),
                as_go_prints(given)
            ));
        }
    }
    warnings
}

fn as_go_prints(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(as_go_prints).collect::<Vec<_>>().join(" "))
        }
        other => other.to_string(),
    }
}
