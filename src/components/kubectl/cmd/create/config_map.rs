//! `kubectl create configmap NAME --from-literal=key=value --from-file=path`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use podlab_model::Kind;

use super::data::{self, DataFlags};
use super::{CreateFlags, name_arg, submit};
use crate::failure::Failure;
use crate::file_content::ConfigMapValue;
use crate::flags::{Args, flags};
use crate::session::Session;

flags! {
    pub(crate) struct ConfigMapFlags {
        args: Args,
        data: DataFlags,
        append_hash: bool,
        create: CreateFlags,
    }
}

pub(crate) fn config_map(session: &mut Session<'_>, flags: &ConfigMapFlags) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create configmap")?;
    if flags.append_hash {
        return Err(Failure::not_modelled("--append-hash"));
    }

    let data = data::read(session, &flags.data, "ConfigMap", name)?;
    let mut value = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}});
    for (key, bytes) in data {
        match ConfigMapValue::from(bytes) {
            ConfigMapValue::Text(text) => value["data"][key] = text.into(),
            ConfigMapValue::Binary(bytes) => {
                value["binaryData"][key] = STANDARD.encode(bytes).into()
            }
        }
    }

    submit(session, &flags.create, Kind::ConfigMap, value, Some("failed to create configmap"))
}
