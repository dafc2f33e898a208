//! The conditions of a namespace during its deletion.
//!
//! Models `pkg/controller/namespace/deletion/status_condition_utils.go`.

use std::collections::BTreeMap;

use podlab_engine::{SimTime, Sort};
use podlab_model::core::{Namespace, NamespaceCondition};
use podlab_model::{Kind, time};

/// The objects and errors that are left in a namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RemainingContent {
    pub objects: BTreeMap<Kind, usize>,
    /// The number of objects with each finalizer.
    pub finalizers: BTreeMap<String, usize>,
    /// Groups and versions of aggregated API servers that are not available.
    pub unserved: Vec<String>,
    pub errors: Vec<String>,
    /// The estimated time until the rest is gone, in seconds; 0 when nothing is left.
    pub estimate: u64,
}

/// The five conditions in the order in which they are written, with reason and message when there
/// is no problem.
const CONDITIONS: [(&str, &str, &str); 5] = [
    (
        "NamespaceDeletionDiscoveryFailure",
        "ResourcesDiscovered",
        "All resources successfully discovered",
    ),
    (
        "NamespaceDeletionGroupVersionParsingFailure",
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
    ),
    (
        "NamespaceDeletionContentFailure",
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
    ),
    ("NamespaceContentRemaining", "ContentRemoved", "All content successfully removed"),
    (
        "NamespaceFinalizersRemaining",
        "ContentHasNoFinalizers",
        "All content-preserving finalizers finished",
    ),
];

impl RemainingContent {
    /// Whether no content is left. `unserved` does not count.
    #[must_use]
    pub(crate) fn is_empty(&self) -> bool {
        self.objects.is_empty() && self.finalizers.is_empty() && self.errors.is_empty()
    }

    /// Reason and message of a condition with a problem.
    fn problem(&self, kind: &str) -> Option<(&'static str, String)> {
        match kind {
            "NamespaceDeletionDiscoveryFailure" if !self.unserved.is_empty() => {
                let groups: Vec<_> = self
                    .unserved
                    .iter()
                    .map(|group| format!("{group}: stale GroupVersion discovery: {group}"))
                    .collect();
                let groups = groups.join(", ");
                let count = self.unserved.len();
                let text = format!(
                    "Discovery failed for some groups, {count} failing: unable to retrieve the \
                     complete list of server APIs: {groups}"
                );
                Some(("DiscoveryFailed", text))
            }
            "NamespaceDeletionContentFailure" if !self.errors.is_empty() => {
                let count = self.errors.len();
                let mut errors = self.errors.clone();
                errors.stable_sort();
                let errors = errors.join(", ");
                let text =
                    format!("Failed to delete all resource types, {count} remaining: {errors}");
                Some(("ContentDeletionFailed", text))
            }
            "NamespaceContentRemaining" if !self.objects.is_empty() => {
                let mut parts: Vec<_> =
                    self.objects.iter().map(|(kind, count)| (resource(*kind), *count)).collect();
                parts.stable_sort();
                let parts: Vec<_> = parts
                    .iter()
                    .map(|(name, count)| format!("{name} has {count} resource instances"))
                    .collect();
                Some((
                    "SomeResourcesRemain",
                    format!("Some resources are remaining: {}", parts.join(", ")),
                ))
            }
            "NamespaceFinalizersRemaining" if !self.finalizers.is_empty() => {
                let parts: Vec<_> = self
                    .finalizers
                    .iter()
                    .map(|(name, count)| format!("{name} in {count} resource instances"))
                    .collect();
                let text = format!(
                    "Some content in the namespace has finalizers remaining: {}",
                    parts.join(", ")
                );
                Some(("SomeFinalizersRemain", text))
            }
            _ => None,
        }
    }
}

/// The resource with its group after a dot, even for the empty group: `pods.`, `deployments.apps`.
fn resource(kind: Kind) -> String {
    format!("{}.{}", kind.plural(), kind.info().group)
}

/// The namespace with conditions about the remaining content; `None` when they are right.
#[must_use]
pub(crate) fn with_conditions(
    namespace: &Namespace,
    remaining: &RemainingContent,
    now: SimTime,
) -> Option<Namespace> {
    let mut conditions =
        namespace.status.as_ref().and_then(|status| status.conditions.clone()).unwrap_or_default();
    let mut changed = false;

    for (kind, reason, message) in CONDITIONS {
        // Each condition names a problem, so `True` is the bad state.
        let (status, reason, message) = match remaining.problem(kind) {
            Some((reason, message)) => ("True", reason, message),
            None => ("False", reason, message.to_owned()),
        };
        let new = NamespaceCondition {
            type_: kind.to_owned(),
            status: status.to_owned(),
            reason: Some(reason.to_owned()),
            message: Some(message),
            last_transition_time: Some(time::time(now)),
        };

        match conditions.iter_mut().find(|old| old.type_ == kind) {
            None => conditions.push(new),
            Some(old)
                if (&old.status, &old.reason, &old.message)
                    == (&new.status, &new.reason, &new.message) =>
            {
                continue;
            }
            Some(old) => {
                // The transition time changes only with the status.
                let since =
                    if old.status == new.status { old.last_transition_time.clone() } else { None };
                *old = NamespaceCondition {
                    last_transition_time: since.or(new.last_transition_time),
                    ..new
                };
            }
        }
        changed = true;
    }

    if !changed {
        return None;
    }

    let mut namespace = namespace.clone();
    let status = namespace.status.get_or_insert_default();
    status.conditions = Some(conditions);
    status.phase = Some("Terminating".to_owned());
    Some(namespace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_conditions_name_the_remaining_content() {
        let remaining = RemainingContent {
            objects: [(Kind::Pod, 2), (Kind::ConfigMap, 1)].into(),
            finalizers: [("example.com/hold".to_owned(), 1)].into(),
            ..RemainingContent::default()
        };
        let namespace = with_conditions(&Namespace::default(), &remaining, SimTime::ZERO).unwrap();
        let conditions = namespace.status.clone().unwrap().conditions.unwrap();
        let texts: Vec<_> = conditions
            .iter()
            .map(|one| format!("{} {}", one.status, one.message.clone().unwrap()))
            .collect();
        assert_eq!(
            texts,
            [
                "False All resources successfully discovered",
                "False All legacy kube types successfully parsed",
                "False All content successfully deleted, may be waiting on finalization",
                "True Some resources are remaining: configmaps. has 1 resource instances, pods. has 2 resource instances",
                "True Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances",
            ]
        );
        assert_eq!(with_conditions(&namespace, &remaining, SimTime::from_secs(1)), None);
    }
}
