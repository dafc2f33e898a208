//! Validation of a Pod's `resourceClaims`, and of the containers' references to them.

use podlab_engine::SortedSet;
use podlab_model::core::{PodSpec, ResourceRequirements};
use podlab_model::names;

use super::Owner;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::name_set::NameSet;
use crate::registry::pod_subresources::NO_FIELD;
use crate::registry::text_rules::optional_name;
use crate::registry::{internal_form, pod};

/// Source: `validatePodResourceClaims`.
pub(super) fn validate(spec: &PodSpec, owner: Owner<'_>, list: Path<'_>, errors: &mut Errors) {
    let Some(claims) = &spec.resource_claims else { return };
    if matches!(owner, Owner::Pod(pod) if pod::is_mirror(pod)) {
        return errors.forbidden(NO_FIELD, "static pods do not support resource claims");
    }

    let mut seen = NameSet::default();
    for (index, claim) in claims.iter().enumerate() {
        let field = list.index(index);
        if claim.name.is_empty() || seen.insert(&claim.name) {
            errors.required_name(field.child("name"), &claim.name, names::dns1123_label);
        } else {
            errors.duplicate(field.child("name"), claim.name.as_str());
        }

        let problem = match (&claim.resource_claim_name, &claim.resource_claim_template_name) {
            (Some(_), Some(_)) => Some(
                "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be \
                 specified",
            ),
            (None, None) => {
                Some("must specify one of: `resourceClaimName`, `resourceClaimTemplateName`")
            }
            _ => None,
        };
        if let Some(detail) = problem {
            let rendered = internal_form::to_json("PodResourceClaim", claim);
            errors.invalid_preformatted(field, &rendered, detail);
        }

        for (child, name) in [
            ("resourceClaimName", &claim.resource_claim_name),
            ("resourceClaimTemplateName", &claim.resource_claim_template_name),
        ] {
            let Some(name) = name else { continue };
            errors.all_invalid(field.child(child), name, names::dns1123_subdomain(name));
        }
    }
}

/// Validates the `claims` of `resources`, whose path is `field`. A container uses a claim either as
/// a whole or by its requests. Source: `validateResourceClaimNames`.
pub(in crate::registry) fn validate_uses(
    resources: Option<&ResourceRequirements>,
    spec: &PodSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let Some(uses) = resources.and_then(|resources| resources.claims.as_ref()) else { return };
    let declared = spec.resource_claims.iter().flatten().map(|claim| claim.name.as_str());
    let declared: SortedSet<&str> = declared.filter(|name| !name.is_empty()).collect();

    let list = field.child("claims");
    let mut used = SortedSet::new();
    let mut used_whole = SortedSet::new();
    let mut used_requests = SortedSet::new();
    for (index, claim) in uses.iter().enumerate() {
        let field = list.index(index);
        let name = claim.name.as_str();
        if name.is_empty() {
            errors.required(field, "");
            continue;
        }

        let is_first_use = used.insert(name);
        match claim.request.as_deref() {
            Some(request) if !used_whole.contains(name) => {
                optional_name(Some(request), names::dns1123_label, field.child("request"), errors);
                if !used_requests.insert((name, request)) {
                    errors.duplicate(field, format!("{name}/{request}"));
                }
            }
            _ => {
                used_whole.insert(name);
                if !is_first_use {
                    errors.duplicate(field, name);
                }
            }
        }

        if !declared.contains(name) {
            let all: Vec<&str> = declared.iter().copied().collect();
            let ending = match all.is_empty() {
                true => " which is empty".to_owned(),
                false => format!(": {}", all.join(", ")),
            };
            let detail = format!("must be one of the names in pod.spec.resourceClaims{ending}");
            errors.not_found_because(field, name, &detail);
        }
    }
}
