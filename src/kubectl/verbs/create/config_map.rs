//! `kubectl create configmap NAME --from-literal=key=value --from-file=path`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::{data, name_arg, submit};
use crate::failure::Failure;
use crate::file_content::ConfigMapValue;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::Kind;

pub fn config_map(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create configmap")?;
    if flags.is_true("append-hash") {
        return Err(Failure::not_modelled("--append-hash"));
    }

    let data = data::read(session, flags, "ConfigMap", name)?;
    let mut value = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}});
    for (key, bytes) in data {
        match ConfigMapValue::from(bytes) {
            ConfigMapValue::Text(text) => value["data"][key] = text.into(),
            ConfigMapValue::Binary(bytes) => {
                value["binaryData"][key] = STANDARD.encode(bytes).into()
            }
        }
    }

    submit(session, flags, Kind::ConfigMap, value, Some("failed to create configmap"))
}
