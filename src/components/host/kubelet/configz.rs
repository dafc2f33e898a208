//! The kubelet's `/configz`: the configuration that it has read, with all defaults.
//!
//! Source: `setConfigz` in `cmd/kubelet/app/server.go`.

use serde_json::{Value, json};

use podlab_engine::SimDuration;
use podlab_kubelet::KubeletConfiguration;

use super::access::{self, Access};
use super::config_file::{API_VERSION, Configuration, KIND};
use super::fields::{self, Field, Type};
use crate::pki::kubelet_serving;

/// The fields whose relative paths are made absolute.
const PATHS: [&str; 4] =
    ["authentication.x509.clientCAFile", "staticPodPath", "tlsCertFile", "tlsPrivateKeyFile"];

pub(super) fn body(configuration: &Configuration, access: Access) -> String {
    let mut all = json!({"kind": KIND, "apiVersion": API_VERSION, "authentication": {"x509": {}}});
    for field in fields::all() {
        if let Some(value) = effective(field, configuration) {
            *place(&mut all, field.name) = value;
        }
    }

    // These have other defaults in a kubelet without `--config`.
    *place(&mut all, access::ANONYMOUS) = access.allows_anonymous.into();
    *place(&mut all, access::TOKENS) = access.reads_tokens.into();
    *place(&mut all, access::MODE) =
        if access.authorizes { "Webhook" } else { "AlwaysAllow" }.into();
    if let Some(port) = access.read_only_port {
        all[access::READ_ONLY_PORT] = port.into();
    }

    if configuration.value("evictionHard").is_null() || all["mergeDefaultEvictionSettings"] == true
    {
        fill_in(&mut all["evictionHard"], json!(KubeletConfiguration::default().eviction_hard));
    }

    // Source: `InitializeTLS`.
    if ["serverTLSBootstrap", "tlsCertFile", "tlsPrivateKeyFile"].iter().all(|it| all[it].is_null())
    {
        all["tlsCertFile"] = kubelet_serving::CERTIFICATE.into();
        all["tlsPrivateKeyFile"] = kubelet_serving::KEY.into();
    }
    json!({"kubeletconfig": all}).to_string()
}

/// `None` if Go leaves the field out.
fn effective(field: &Field, configuration: &Configuration) -> Option<Value> {
    if PATHS.contains(&field.name) {
        return configuration.path(field.name).map(Value::from);
    }

    let given = configuration.values.get(field.name);
    let given = given.filter(|value| field.allows_zero || !is_zero(value)).cloned();
    let default = field.default.map(|text| serde_json::from_str(text).expect("the table has JSON"));

    let value = match (given, default) {
        (Some(mut given), Some(default)) if field.type_ == Type::Object => {
            fill_in(&mut given, default);
            given
        }
        (given, default) => given.or(default)?,
    };

    let span =
        value.as_str().filter(|_| field.type_ == Type::Duration).and_then(SimDuration::parse);
    Some(span.map_or(value, |span| span.to_string().into()))
}

fn is_zero(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(is_on) => !is_on,
        Value::Number(number) => number.as_i64() == Some(0),
        Value::String(text) => text.is_empty() || text == "0s",
        Value::Array(items) => items.is_empty(),
        Value::Object(entries) => entries.is_empty(),
    }
}

/// Gives an object those entries of `defaults` that it has no value for.
fn fill_in(object: &mut Value, defaults: Value) {
    let Value::Object(defaults) = defaults else { return };
    for (key, default) in defaults {
        if is_zero(&object[&key]) {
            object[&key] = default;
        }
    }
}

/// `name` has dots between the levels.
fn place<'v>(all: &'v mut Value, name: &str) -> &'v mut Value {
    name.split('.').fold(all, |object, key| &mut object[key])
}
