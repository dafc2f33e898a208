//! SelfSubjectReview and TokenReview, which identify the requester and the user of a token.

use std::collections::BTreeMap;

use podlab_model::authentication::{
    SelfSubjectReview, SelfSubjectReviewStatus, TokenReview, TokenReviewStatus, UserInfo,
};
use podlab_model::time;

use super::ReviewCtx;
use crate::authentication::ISSUER;
use crate::request::User;
use crate::status::Status;

pub(super) fn review_self(review: &mut SelfSubjectReview, ctx: &ReviewCtx<'_>) {
    review.metadata.creation_timestamp = Some(time::time(ctx.now));
    review.status = Some(SelfSubjectReviewStatus { user_info: Some(user_info(&ctx.request.user)) });
}

pub(super) fn review_token(
    review: &mut TokenReview,
    ctx: &ReviewCtx<'_>,
) -> Result<(), Box<Status>> {
    if review.spec.token.is_empty() {
        return Err(Box::new(Status::bad_request(
            "token is required for TokenReview in authentication",
        )));
    }

    let wanted = review.spec.audiences.clone().filter(|audiences| !audiences.is_empty());
    let wanted = wanted.unwrap_or_else(|| vec![ISSUER.to_owned()]);
    // A static token is valid for the API server's own audience only.
    let result = match ctx.authorizer.options.token_file.user(&review.spec.token) {
        Some(user) if wanted.iter().any(|audience| audience == ISSUER) => {
            Ok((User::clone(user), vec![ISSUER.to_owned()]))
        }
        _ => ctx.tokens.authenticate(&review.spec.token, &wanted, ctx.store, ctx.now),
    };

    let status = match result {
        Ok((user, audiences)) => TokenReviewStatus {
            authenticated: Some(true),
            user: Some(user_info(&user)),
            audiences: Some(audiences),
            error: None,
        },
        Err(message) => TokenReviewStatus { error: Some(message), ..TokenReviewStatus::default() },
    };
    review.status = Some(status);
    Ok(())
}

fn user_info(user: &User) -> UserInfo {
    let mut extra = BTreeMap::new();
    for (key, values) in &user.extra {
        extra.insert(key.to_string(), values.iter().map(ToString::to_string).collect());
    }

    UserInfo {
        username: Some(user.name.to_string()),
        uid: Some(user.uid.to_string()).filter(|uid| !uid.is_empty()),
        groups: Some(user.groups.iter().map(ToString::to_string).collect()),
        extra: Some(extra).filter(|extra| !extra.is_empty()),
    }
}
