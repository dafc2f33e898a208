//! `kubectl create namespace NAME`.

use serde_json::json;

use super::{name_arg, submit};
use crate::failure::Failure;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::Kind;

pub fn namespace(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create namespace")?;
    let mut value = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}});
    podlab_printers::manifest::complete(Kind::Namespace, &mut value);
    submit(session, flags, Kind::Namespace, value, None)
}
