//! The `token` subresource of a ServiceAccount, when a policy or a webhook has a say in it.
//!
//! Source: `pkg/registry/core/serviceaccount/storage/token.go`.

use serde_json::{Value, json};

use crate::admission;
use crate::authentication::tokens;
use crate::request::Payload;
use crate::status::Status;

use super::{Step, WriteCtx};

pub(crate) fn attempt(ctx: &mut WriteCtx<'_>) -> Result<Step, Box<Status>> {
    let request = &ctx.inbound.request;
    let mut wanted = tokens::decode_request(request)?;

    let sent = || (json!(wanted), Value::Null);
    if let Some(changed) = admission::mutate_subresource(&sent, None, &mut ctx.admission_ctx())? {
        wanted = tokens::decode(changed)?;
    }
    let issued = ctx.tokens.issue(request, wanted, ctx.store, ctx.now, ctx.random)?;

    // Validation sees the request with all its defaults, but never the token.
    let mut object = json!(issued);
    object["status"] = json!({});
    admission::validate_subresource(|| (object, Value::Null), None, &mut ctx.admission_ctx())?;

    Ok(Payload::Token(Box::new(issued)).into())
}
