//! SubjectAccessReview, SelfSubjectAccessReview and LocalSubjectAccessReview.

use std::sync::Arc;

use podlab_model::authorization::{
    LocalSubjectAccessReview, NonResourceAttributes, ResourceAttributes, SelfSubjectAccessReview,
    SubjectAccessReviewSpec, SubjectAccessReviewStatus,
};

use super::ReviewCtx;
use crate::authorization::{Attributes, Decision};
use crate::field_errors::Errors;
use crate::request::User;
use crate::status::Status;

const ONE_OF: &str = "exactly one of nonResourceAttributes or resourceAttributes must be specified";

pub(super) fn review_self(
    review: &mut SelfSubjectAccessReview,
    ctx: &ReviewCtx<'_>,
) -> Result<(), Box<Status>> {
    let spec = &review.spec;
    let action = (spec.resource_attributes.as_ref(), spec.non_resource_attributes.as_ref());
    let mut errors = Errors::default();
    validate_action(action, &mut errors);
    errors.into_result("SelfSubjectAccessReview.authorization.k8s.io")?;
    review.status = Some(evaluate(&ctx.request.user, action, ctx));
    Ok(())
}

/// Reviews the access of the user named in `spec`.
pub(super) fn review_subject(
    spec: &SubjectAccessReviewSpec,
    kind: &str,
    ctx: &ReviewCtx<'_>,
) -> Result<SubjectAccessReviewStatus, Box<Status>> {
    let action = (spec.resource_attributes.as_ref(), spec.non_resource_attributes.as_ref());
    let mut errors = Errors::default();
    validate_action(action, &mut errors);
    let name = spec.user.as_deref().unwrap_or_default();
    if name.is_empty() && spec.groups.as_ref().is_none_or(Vec::is_empty) {
        errors.invalid("spec.user", name, "at least one of user or group must be specified");
    }
    errors.into_result(&format!("{kind}.authorization.k8s.io"))?;

    let mut user = User {
        name: name.into(),
        groups: shared_texts(spec.groups.as_deref().unwrap_or_default()),
        uid: or_empty(&spec.uid).into(),
        ..User::default()
    };
    for (key, values) in spec.extra.iter().flatten() {
        user.extra.insert(key.as_str().into(), shared_texts(values));
    }
    Ok(evaluate(&user, action, ctx))
}

/// Like `review_subject`, restricted to the request's namespace.
pub(super) fn review_local(
    review: &mut LocalSubjectAccessReview,
    ctx: &ReviewCtx<'_>,
) -> Result<(), Box<Status>> {
    let namespace = &ctx.request.namespace;
    let given =
        review.spec.resource_attributes.as_ref().and_then(|attrs| attrs.namespace.as_deref());
    if given != Some(namespace) {
        let message =
            format!("spec.resourceAttributes.namespace must match namespace: {namespace}");
        return Err(Box::new(Status::bad_request(message)));
    }

    review.status = Some(review_subject(&review.spec, "LocalSubjectAccessReview", ctx)?);
    Ok(())
}

/// What a review asks about. Exactly one of the two must be given.
type Action<'a> = (Option<&'a ResourceAttributes>, Option<&'a NonResourceAttributes>);

fn validate_action(action: Action<'_>, errors: &mut Errors) {
    match action {
        (Some(_), Some(path)) => errors.invalid(
            "spec.nonResourceAttributes",
            serde_json::json!(path),
            "cannot be specified in combination with resourceAttributes",
        ),
        (None, None) => errors.invalid("spec.resourceAttributes", serde_json::Value::Null, ONE_OF),
        _ => {}
    }
}

fn evaluate(user: &User, action: Action<'_>, ctx: &ReviewCtx<'_>) -> SubjectAccessReviewStatus {
    let attributes = match action {
        (Some(attrs), _) => resource_attributes(user, attrs),
        (None, Some(attrs)) => Attributes::path(user, or_empty(&attrs.verb), or_empty(&attrs.path)),
        (None, None) => Attributes::path(user, "", "/"),
    };

    (ctx.on_action)(&attributes);
    let (decision, reason) = ctx.authorizer.decide(&attributes, ctx.store);
    SubjectAccessReviewStatus {
        allowed: decision == Decision::Allow,
        reason: Some(reason).filter(|reason| !reason.is_empty()),
        denied: (decision == Decision::Deny).then_some(true),
        evaluation_error: ctx
            .authorizer
            .webhook_error(&attributes)
            .filter(|_| decision != Decision::Allow)
            .map(str::to_owned),
    }
}

fn resource_attributes<'a>(user: &'a User, attrs: &'a ResourceAttributes) -> Attributes<'a> {
    let fields =
        attrs.field_selector.as_ref().map_or("", |selector| or_empty(&selector.raw_selector));
    Attributes {
        subresource: or_empty(&attrs.subresource),
        namespace: or_empty(&attrs.namespace),
        fields,
        ..Attributes::resource(
            user,
            or_empty(&attrs.verb),
            or_empty(&attrs.group),
            or_empty(&attrs.resource),
            or_empty(&attrs.name),
        )
    }
}

fn or_empty(text: &Option<String>) -> &str {
    text.as_deref().unwrap_or_default()
}

fn shared_texts(texts: &[String]) -> Vec<Arc<str>> {
    texts.iter().map(|text| Arc::from(text.as_str())).collect()
}
