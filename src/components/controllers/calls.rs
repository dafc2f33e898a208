//! The requests and plans that many controllers make.

use podlab_client::{Body, Call, Ctx, DeleteOptions, Plan, Request, Subresource, Verb};
use podlab_model::{Kind, Meta, Object, ObjectKey};

/// A plan of one call, whose outcome the controller recognises by `tag`.
pub(crate) fn tagged_call(request: Request, tag: u64) -> Plan {
    Plan::none().stage(vec![Call { request, tag }])
}

/// Reads an object from the API server, for a decision that must not rest on a stale cache.
pub(crate) fn live_get(key: &ObjectKey, ctx: &Ctx<'_>) -> Request {
    ctx.request(Verb::Get, key.kind, &key.namespace).named(key.name.clone())
}

pub(crate) fn status_update(object: impl Into<Object>, ctx: &Ctx<'_>) -> Request {
    ctx.request_with(Verb::Update, object.into()).part(Subresource::Status)
}

/// Deletes this very object: the request fails if another one has taken its name.
pub(crate) fn deletion_by_uid(kind: Kind, meta: &impl Meta, ctx: &Ctx<'_>) -> Request {
    let options = DeleteOptions { uid: Some(meta.uid().into()), ..DeleteOptions::default() };
    ctx.deletion(kind, meta).body(Body::Delete(options))
}
