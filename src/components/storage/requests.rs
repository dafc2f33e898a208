//! The patches that the storage controllers have in common.

use serde_json::{Value, json};

use podlab_client::{Body, Ctx, PatchType, Request, Subresource, Verb};
use podlab_model::ObjectKey;
use podlab_model::metav1::ObjectMeta;

pub(crate) fn patch(key: &ObjectKey, patch: Value, ctx: &Ctx<'_>) -> Request {
    ctx.request(Verb::Patch, key.kind, &key.namespace)
        .named(&*key.name)
        .body(Body::Patch(PatchType::Merge, patch))
}

pub(crate) fn patch_status(key: &ObjectKey, status: &Value, ctx: &Ctx<'_>) -> Request {
    patch(key, json!({"status": status}), ctx).part(Subresource::Status)
}

pub(crate) fn add_finalizer(
    key: &ObjectKey,
    metadata: &ObjectMeta,
    finalizer: &str,
    ctx: &Ctx<'_>,
) -> Request {
    let all = metadata.finalizers.iter().flatten().map(String::as_str).chain([finalizer]);
    set_finalizers(key, metadata, &all.collect::<Vec<_>>(), ctx)
}

pub(crate) fn remove_finalizer(
    key: &ObjectKey,
    metadata: &ObjectMeta,
    finalizer: &str,
    ctx: &Ctx<'_>,
) -> Request {
    let others =
        metadata.finalizers.iter().flatten().map(String::as_str).filter(|one| *one != finalizer);
    set_finalizers(key, metadata, &others.collect::<Vec<_>>(), ctx)
}

/// A merge patch replaces the whole list, so it is conditional on the version that was read.
fn set_finalizers(
    key: &ObjectKey,
    metadata: &ObjectMeta,
    finalizers: &[&str],
    ctx: &Ctx<'_>,
) -> Request {
    patch(
        key,
        json!({"metadata": {"resourceVersion": metadata.resource_version, "finalizers": finalizers}}),
        ctx,
    )
}
