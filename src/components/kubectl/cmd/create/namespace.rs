//! `kubectl create namespace NAME`.

use serde_json::json;

use podlab_model::Kind;

use super::{NamedFlags, name_arg, submit};
use crate::failure::Failure;
use crate::session::Session;

pub(crate) fn namespace(session: &mut Session<'_>, flags: &NamedFlags) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create namespace")?;
    let mut value = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}});
    podlab_printers::manifest::complete(Kind::Namespace, &mut value);
    submit(session, &flags.create, Kind::Namespace, value, None)
}
