//! The authentication and authorisation review APIs, whose objects are created but never stored.
//!
//! Source: `pkg/registry/authorization/*/rest.go`, `pkg/registry/authentication/*/storage.go`.

mod access;
mod rules;
mod user;

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_etcd::Store;
use podlab_model::Object;

use crate::authentication::Tokens;
use crate::authorization::{Attributes, Authorizer};
use crate::decode;
use crate::request::{Payload, Request, Verb};
use crate::status::Status;
use crate::stored::Stored;

pub(crate) struct ReviewCtx<'a> {
    pub(crate) request: &'a Request,
    pub(crate) authorizer: &'a Authorizer,
    /// Called with the action that an access review is about.
    pub(crate) on_action: &'a dyn Fn(&Attributes<'_>),
    pub(crate) tokens: &'a Tokens,
    pub(crate) store: &'a Store<Stored>,
    pub(crate) now: SimTime,
}

/// Returns the submitted review with its status filled in.
///
/// # Errors
/// 400 or 422 for an invalid review, 405 for any verb but create.
pub(crate) fn handle(
    ctx: &ReviewCtx<'_>,
    warnings: &mut Vec<Arc<str>>,
) -> Result<Payload, Box<Status>> {
    if ctx.request.verb != Verb::Create {
        return Err(Box::new(Status::method_not_allowed()));
    }

    let mut object = decode::object(ctx.request, warnings)?;
    match &mut object {
        Object::SelfSubjectReview(review) => user::review_self(Arc::make_mut(review), ctx),
        Object::TokenReview(review) => user::review_token(Arc::make_mut(review), ctx)?,
        Object::SelfSubjectAccessReview(review) => access::review_self(Arc::make_mut(review), ctx)?,
        Object::SubjectAccessReview(review) => {
            let review = Arc::make_mut(review);
            review.status = Some(access::review_subject(&review.spec, "SubjectAccessReview", ctx)?);
        }
        Object::LocalSubjectAccessReview(review) => {
            access::review_local(Arc::make_mut(review), ctx)?
        }
        Object::SelfSubjectRulesReview(review) => rules::review_self(Arc::make_mut(review), ctx)?,
        _ => {}
    }
    Ok(Payload::Object(object))
}
