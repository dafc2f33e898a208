//! `kubectl create serviceaccount NAME`.

use serde_json::json;

use super::{name_arg, submit};
use crate::failure::Failure;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::Kind;

pub fn service_account(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create serviceaccount")?;
    let value = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}});
    submit(session, flags, Kind::ServiceAccount, value, Some("failed to create serviceaccount"))
}
