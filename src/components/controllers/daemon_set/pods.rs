//! Creates the Pods of a DaemonSet, with their tolerations and node affinity.
//!
//! Models `pkg/controller/daemon/util/daemonset_util.go`.

use podlab_model::apps::DaemonSet;
use podlab_model::core::{
    Affinity, NodeAffinity, NodeSelectorRequirement, NodeSelectorTerm, PodSpec, Toleration,
};
use podlab_model::{Kind, Meta, Pod, well_known};

use crate::controller_history::REVISION_LABEL;
use crate::pod_template::PodTemplate;

/// Source: `extensions.DaemonSetTemplateGenerationKey`, `apps.DeprecatedTemplateGeneration`.
pub(super) const GENERATION_LABEL: &str = "pod-template-generation";
pub(super) const GENERATION: &str = "deprecated.daemonset.template.generation";

/// The tolerations that every Pod of a DaemonSet gets, in the order in which they are added.
const TOLERATED: [(&str, &str); 6] = [
    (well_known::NOT_READY_TAINT, "NoExecute"),
    (well_known::UNREACHABLE_TAINT, "NoExecute"),
    (well_known::DISK_PRESSURE_TAINT, "NoSchedule"),
    (well_known::MEMORY_PRESSURE_TAINT, "NoSchedule"),
    (well_known::PID_PRESSURE_TAINT, "NoSchedule"),
    (well_known::UNSCHEDULABLE_TAINT, "NoSchedule"),
];
const NETWORK: (&str, &str) = (well_known::NETWORK_UNAVAILABLE_TAINT, "NoSchedule");

/// The tolerations of `spec` and those of every DaemonSet Pod. Source:
/// `AddOrUpdateTolerationInPodSpec`.
#[must_use]
pub fn tolerations(spec: &PodSpec) -> Vec<Toleration> {
    let mut all = spec.tolerations.clone().unwrap_or_default();
    let network = (spec.host_network == Some(true)).then_some(NETWORK);
    for (key, effect) in TOLERATED.into_iter().chain(network) {
        let toleration = Toleration {
            key: Some(key.into()),
            operator: Some("Exists".into()),
            effect: Some(effect.into()),
            ..Toleration::default()
        };

        // One of the template with a time limit is replaced, or it would evict the Pod from a lost
        // node.
        if all.contains(&toleration) {
            continue;
        }
        let is_same =
            |own: &Toleration| Toleration { toleration_seconds: None, ..own.clone() } == toleration;
        if !all.iter().any(is_same) {
            all.push(toleration.clone());
        }
        for own in all.iter_mut().filter(|own| is_same(own)) {
            own.toleration_seconds = None;
        }
    }
    all
}

/// The Pod of `set` for a node; `hash` is that of the revision.
#[must_use]
pub fn pod(set: &DaemonSet, node: &str, hash: &str) -> Pod {
    let template = set.spec.as_ref().map(|spec| spec.template.clone()).unwrap_or_default();
    let mut pod = PodTemplate::new(&template, Kind::DaemonSet, &set.metadata).pod();

    let labels = pod.metadata.make_mut().labels.get_or_insert_default();
    labels.insert(REVISION_LABEL.into(), hash.to_owned());
    if let Some(generation) = set.metadata.annotation(GENERATION) {
        labels.insert(GENERATION_LABEL.into(), generation.to_owned());
    }

    // The controller does not set `nodeName`. It pins the Pod by affinity and leaves the binding to
    // the scheduler, which also checks resources and can preempt.
    let spec = pod.spec_mut();
    spec.tolerations = Some(tolerations(spec));
    set_node_affinity(spec, node);
    pod
}

/// Replaces the required node affinity by the name of the node. Source:
/// `ReplaceDaemonSetPodNodeNameNodeAffinity`.
fn set_node_affinity(spec: &mut PodSpec, node: &str) {
    let name = NodeSelectorRequirement {
        key: "metadata.name".into(),
        operator: "In".into(),
        values: Some(vec![node.to_owned()]),
    };

    let affinity: &mut Affinity = spec.affinity.get_or_insert_default();
    let nodes: &mut NodeAffinity = affinity.node_affinity.get_or_insert_default();
    let required =
        nodes.required_during_scheduling_ignored_during_execution.get_or_insert_default();

    // As in the original, this replaces all terms: they were already used to choose the node.
    required.node_selector_terms =
        vec![NodeSelectorTerm { match_fields: Some(vec![name]), match_expressions: None }];
}

/// The node for which a Pod was created, whether it is bound or not.
#[must_use]
pub fn target_node(pod: &Pod) -> Option<&str> {
    if !pod.node_name().is_empty() {
        return Some(pod.node_name());
    }

    let affinity = pod.spec.affinity.as_ref()?.node_affinity.as_ref()?;
    let terms =
        &affinity.required_during_scheduling_ignored_during_execution.as_ref()?.node_selector_terms;
    let mut fields = terms.iter().flat_map(|term| term.match_fields.iter().flatten());
    let named = fields.find(|field| field.key == "metadata.name" && field.operator == "In")?;
    named.values.as_ref()?.first().map(String::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_template_cannot_limit_how_long_a_lost_node_is_tolerated() {
        let for_a_minute = Toleration {
            key: Some("node.kubernetes.io/unreachable".into()),
            operator: Some("Exists".into()),
            effect: Some("NoExecute".into()),
            toleration_seconds: Some(60),
            value: None,
        };
        let spec = PodSpec { tolerations: Some(vec![for_a_minute.clone()]), ..PodSpec::default() };

        let all = tolerations(&spec);
        assert_eq!(all.len(), TOLERATED.len());
        assert_eq!(all[0], Toleration { toleration_seconds: None, ..for_a_minute });
    }
}
