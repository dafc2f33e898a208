//! SelfSubjectRulesReview: lists the requesting user's permissions in a namespace.

use podlab_model::authorization::{
    NonResourceRule, ResourceRule, SelfSubjectRulesReview, SubjectRulesReviewStatus,
};

use super::ReviewCtx;
use crate::authorization::node;
use crate::status::Status;

pub(super) fn review_self(
    review: &mut SelfSubjectRulesReview,
    ctx: &ReviewCtx<'_>,
) -> Result<(), Box<Status>> {
    let namespace = review.spec.namespace.as_deref().unwrap_or_default();
    if namespace.is_empty() {
        return Err(Box::new(Status::bad_request("no namespace on request")));
    }

    let mut status = SubjectRulesReviewStatus::default();
    let mut errors = Vec::new();
    if ctx.authorizer.allows_all() {
        let all = vec!["*".to_owned()];
        let rule = ResourceRule {
            api_groups: Some(all.clone()),
            resources: Some(all.clone()),
            verbs: all.clone(),
            ..ResourceRule::default()
        };
        status.resource_rules.push(rule);
        status
            .non_resource_rules
            .push(NonResourceRule { non_resource_urls: Some(all.clone()), verbs: all });
    }

    // These modes can answer for one action, but cannot list what they allow.
    if node::node_identity(&ctx.request.user).is_some() {
        status.incomplete = true;
        errors.push("node authorizer does not support user rule resolution".to_owned());
    }
    if ctx.authorizer.options.webhook.is_some() {
        status.incomplete = true;
        errors.push("webhook authorizer does not support user rule resolution".to_owned());
    }

    let mut rules = ctx.authorizer.options.policy.rules_for(&ctx.request.user, namespace);
    if ctx.authorizer.has_rbac() {
        let index = ctx.authorizer.index(ctx.store);
        let (granted, missing) = index.rules_for(&ctx.request.user, namespace);
        status.incomplete |= !missing.is_empty();
        errors.extend(missing);
        rules.extend(granted.into_iter().cloned());
    }

    for rule in rules {
        if rule.resources.as_ref().is_some_and(|resources| !resources.is_empty()) {
            status.resource_rules.push(ResourceRule {
                verbs: rule.verbs.clone(),
                api_groups: rule.api_groups.clone(),
                resources: rule.resources.clone(),
                resource_names: rule.resource_names.clone(),
            });
        }
        if rule.non_resource_urls.as_ref().is_some_and(|urls| !urls.is_empty()) {
            let non_resource_urls = rule.non_resource_urls.clone();
            status
                .non_resource_rules
                .push(NonResourceRule { verbs: rule.verbs.clone(), non_resource_urls });
        }
    }

    status.evaluation_error = Some(errors.join(", ")).filter(|text| !text.is_empty());
    review.status = Some(status);
    Ok(())
}
