//! ResourceQuota scopes, which select the objects that a quota counts.
//!
//! Source:
//! `pkg/quota/v1/evaluator/core/{pods,persistent_volume_claims}.go`,
//! `apiserver/pkg/quota/v1/generic/evaluator.go`.

use podlab_model::core::{PersistentVolumeClaim, PodAffinityTerm, ResourceQuota};
use podlab_model::{Object, Pod};

/// An entry of `spec.scopes` or `spec.scopeSelector`.
struct Scope<'a> {
    name: &'a str,
    operator: &'a str,
    values: &'a [String],
}

/// Whether the object is in every scope of the quota.
#[must_use]
pub fn applies(quota: &ResourceQuota, object: &Object) -> bool {
    let Some(spec) = &quota.spec else { return true };
    let plain =
        spec.scopes.iter().flatten().map(|name| Scope { name, operator: "Exists", values: &[] });
    let selected =
        spec.scope_selector.iter().flat_map(|selector| selector.match_expressions.iter().flatten());
    let selected = selected.map(|one| Scope {
        name: &one.scope_name,
        operator: &one.operator,
        values: one.values.as_deref().unwrap_or_default(),
    });
    plain.chain(selected).all(|scope| match object {
        Object::Pod(pod) => scope.matches_pod(pod),
        Object::PersistentVolumeClaim(claim) => scope.matches_claim(claim),
        _ => false,
    })
}

impl Scope<'_> {
    fn matches_pod(&self, pod: &Pod) -> bool {
        let is_best_effort = pod.status.qos_class() == Some("BestEffort");
        let has_deadline = pod.spec.active_deadline_seconds.is_some_and(|seconds| seconds >= 0);
        match self.name {
            "Terminating" => has_deadline,
            "NotTerminating" => !has_deadline,
            "BestEffort" => is_best_effort,
            "NotBestEffort" => !is_best_effort,
            "PriorityClass" => self
                .selects(pod.spec.priority_class_name.as_deref().filter(|name| !name.is_empty())),
            "CrossNamespacePodAffinity" => uses_cross_namespace_affinity(pod),
            _ => false,
        }
    }

    /// A claim matches by its desired, current or target VolumeAttributesClass.
    fn matches_claim(&self, claim: &PersistentVolumeClaim) -> bool {
        if self.name != "VolumeAttributesClass" {
            return false;
        }

        let desired =
            claim.spec.as_ref().and_then(|spec| spec.volume_attributes_class_name.as_deref());
        let status = claim.status.as_ref();
        let current =
            status.and_then(|status| status.current_volume_attributes_class_name.as_deref());
        let target = status.and_then(|status| {
            status.modify_volume_status.as_ref()?.target_volume_attributes_class_name.as_deref()
        });
        let mut names = [desired, current, target]
            .into_iter()
            .flatten()
            .filter(|name| !name.is_empty())
            .peekable();

        if names.peek().is_none() {
            return self.selects(None);
        }
        names.any(|name| self.selects(Some(name)))
    }

    fn selects(&self, name: Option<&str>) -> bool {
        let is_among = name.is_some_and(|name| self.values.iter().any(|value| value == name));
        match self.operator {
            "In" => is_among,
            "NotIn" => !is_among,
            "DoesNotExist" => name.is_none(),
            _ => name.is_some(),
        }
    }
}

/// Source: `usesCrossNamespacePodAffinity`.
fn uses_cross_namespace_affinity(pod: &Pod) -> bool {
    let Some(affinity) = &pod.spec.affinity else { return false };
    let attracting = affinity.pod_affinity.iter().map(|rules| {
        (
            &rules.required_during_scheduling_ignored_during_execution,
            &rules.preferred_during_scheduling_ignored_during_execution,
        )
    });
    let repelling = affinity.pod_anti_affinity.iter().map(|rules| {
        (
            &rules.required_during_scheduling_ignored_during_execution,
            &rules.preferred_during_scheduling_ignored_during_execution,
        )
    });

    attracting.chain(repelling).any(|(required, preferred)| {
        let preferred = preferred.iter().flatten().map(|weighted| &weighted.pod_affinity_term);
        required.iter().flatten().chain(preferred).any(is_cross_namespace)
    })
}

fn is_cross_namespace(term: &PodAffinityTerm) -> bool {
    term.namespaces.as_ref().is_some_and(|names| !names.is_empty())
        || term.namespace_selector.is_some()
}
