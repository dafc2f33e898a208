//! `kubectl create serviceaccount NAME`.

use serde_json::json;

use podlab_model::Kind;

use super::{NamedFlags, name_arg, submit};
use crate::failure::Failure;
use crate::session::Session;

pub(crate) fn service_account(
    session: &mut Session<'_>,
    flags: &NamedFlags,
) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create serviceaccount")?;
    let value = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}});
    submit(
        session,
        &flags.create,
        Kind::ServiceAccount,
        value,
        Some("failed to create serviceaccount"),
    )
}
