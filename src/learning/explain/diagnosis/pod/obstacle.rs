//! Runs the scheduler's filters for a Pod, and picks of all their objections the one that matters.
//!
//! The nodes that the Pod was never meant for do not matter, and neither does the taint of the
//! control plane. A node that would take the Pod if it were not cordoned or lost matters most.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::core::Taint;
use podlab_model::suggest::closest;
use podlab_model::toleration::taint_text;
use podlab_model::{Kind, ObjectKey, Pod};
use podlab_scheduler::framework::profile::PreFilterResult;
use podlab_scheduler::framework::{CycleState, Profile, Rejection};
use podlab_scheduler::node_info::NodeInfo;
use podlab_scheduler::plugins::taint_toleration::untolerated;
use podlab_scheduler::{PodInfo, Scheduler, Snapshot};
use serde_json::json;

use super::site::{field_of, one_line};
use super::{fit_remedies, neighbours, shortage, unscheduled};
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{is_misspelt, node_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ObstacleFinding {
        "pod-has-no-nodes" => NoNodes {},
        "pod-node-unavailable" => Unavailable { node: Arc<str>, is_cordoned: bool },
        "pod-taint-not-tolerated" => Tainted { node: Arc<str>, count: usize, taint: String },
        "pod-selector-matches-no-node" => Selector { label: String },
        "pod-selector-matches-no-one-node" => Selectors { labels: Vec<String> },
        "pod-affinity-matches-no-node" => Affinity { terms: String },
        "pod-filtered" => Filtered { plugin: &'static str, message: String },
        "node-has-near-label" => NearLabel { node: Arc<str>, label: String },
        "pod-has-near-toleration" => NearToleration { toleration: String },
        "scheduler-says" => Says { message: String },
        "select-label" => SelectLabel { label: String },
    }
}

/// Kubernetes itself sets the taints with this prefix, for a node that is cordoned or unwell.
pub(super) const CONDITION_TAINTS: &str = "node.kubernetes.io/";
pub(super) const CONTROL_PLANE_TAINT: &str = "node-role.kubernetes.io/control-plane";

/// A Pod that fits nowhere, as the scheduler sees it.
pub(super) struct Case<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) pod: &'a Pod,
    pub(super) info: &'a PodInfo,
    pub(super) scheduler: &'a Scheduler,
    pub(super) snapshot: &'a Snapshot,
}

/// What speaks against one node.
struct Objections<'a> {
    node: &'a NodeInfo,
    /// A taint that the Pod does not tolerate.
    taint: Option<&'a Taint>,
    /// The first filter that rejects the node for anything else.
    other: Option<Veto>,
}

struct Veto {
    plugin: &'static str,
    /// Among the plugins, which run in order.
    position: usize,
    why: Rejection,
}

/// `None` if the Pod fits on a node.
pub(super) fn examine(
    cluster: &Cluster,
    pod: &Pod,
    scheduler: &Scheduler,
    info: &PodInfo,
) -> Option<Verdict> {
    let mut snapshot = scheduler.snapshot().clone();
    snapshot.refresh();
    if snapshot.is_empty() {
        return Some(Verdict::unwell(ObstacleFinding::NoNodes {}));
    }

    let profile = scheduler.profiles().of(info)?;
    let case = Case { cluster, pod, info, scheduler, snapshot: &snapshot };
    let mut state = CycleState::default();
    if let PreFilterResult::Rejected(plugin, why) = profile.pre_filter(&mut state, info, &snapshot)
    {
        return Some(case.rejected_by(profile.name_of(plugin), &why, &[]).note_if(summary(pod)));
    }

    let all: Vec<_> = snapshot.nodes().map(|node| case.objections(profile, &state, node)).collect();
    if all.iter().any(|it| it.taint.is_none() && it.other.is_none() && !case.is_cordoned(it.node)) {
        return None;
    }

    Some(case.decide(&all).note_if(summary(pod)))
}

/// The count of the nodes by reason, without what the scheduler adds about claims and preemption.
fn summary(pod: &Pod) -> Option<ObstacleFinding> {
    let message = pod.condition("PodScheduled")?.message.as_deref()?;
    let counts = message.split_inclusive(". ").next()?;
    Some(ObstacleFinding::Says { message: one_line(counts) })
}

impl Objections<'_> {
    fn plugin(&self) -> Option<&'static str> {
        self.other.as_ref().map(|other| other.plugin)
    }

    /// Whether the Pod selects the node, and something other than a taint is in the way.
    fn is_selected_but_unfit(&self) -> bool {
        !matches!(self.plugin(), None | Some("NodeAffinity" | "NodeName"))
    }

    fn has_taint(&self, prefix: &str) -> bool {
        self.taint.is_some_and(|taint| taint.key.starts_with(prefix))
    }
}

impl<'a> Case<'a> {
    fn objections(
        &self,
        profile: &Profile,
        state: &CycleState,
        node: &'a NodeInfo,
    ) -> Objections<'a> {
        let barriers = profile
            .plugins_where(|it| matches!(it.name(), "NodeUnschedulable" | "TaintToleration"));
        let skipped = state.skip_filter.union(barriers);
        let other =
            profile.filter_except_with_nominated(skipped, state, self.info, node, self.snapshot);

        // A taint that somebody chose outlasts one that tells of a condition.
        // That of a master outlasts both.
        let taint = untolerated(self.info, node)
            .min_by_key(|it| (it.key.starts_with(CONDITION_TAINTS), it.key != CONTROL_PLANE_TAINT));
        let other = other.err().map(|(position, why)| Veto {
            plugin: profile.name_of(position),
            position,
            why,
        });
        Objections { node, taint, other }
    }

    /// The taint of a cordon comes a moment after the field.
    fn is_cordoned(&self, node: &NodeInfo) -> bool {
        let tolerations = self.pod.spec.tolerations.iter().flatten();
        let mut keys = tolerations.map(|it| it.key.as_deref().unwrap_or_default());
        node.is_unschedulable && !keys.any(|key| key.is_empty() || key.ends_with("/unschedulable"))
    }

    fn decide(&self, all: &[Objections<'_>]) -> Verdict {
        let barred: Vec<_> = all.iter().filter(|it| it.other.is_none()).collect();
        let unavailable =
            barred.iter().find(|it| it.taint.is_none() || it.has_taint(CONDITION_TAINTS));
        if let Some(Objections { node, .. }) = unavailable {
            let is_cordoned = node.is_unschedulable;
            let finding =
                ObstacleFinding::Unavailable { node: Arc::clone(&node.name), is_cordoned };
            return Verdict::unwell(finding).because_of(node_key(&node.name));
        }

        let unfit: Vec<_> = all.iter().filter(|it| it.is_selected_but_unfit()).collect();
        let (open, closed): (Vec<_>, Vec<_>) = unfit.into_iter().partition(|it| it.taint.is_none());
        let (masters, workers): (Vec<_>, Vec<_>) =
            closed.into_iter().partition(|it| it.has_taint(CONTROL_PLANE_TAINT));
        let tainted_worker = barred.iter().find(|it| !it.has_taint(CONTROL_PLANE_TAINT));

        // One obstacle comes before two, and a worker before a node of the control plane.
        let verdict = self
            .nearest_veto(&open)
            .or_else(|| Some(self.tainted(tainted_worker?, &barred)))
            .or_else(|| self.nearest_veto(&workers))
            .or_else(|| Some(self.tainted(barred.first()?, &barred)))
            .or_else(|| self.nearest_veto(&masters))
            .unwrap_or_else(|| self.no_node_matches());
        fit_remedies::add(self, verdict)
    }

    /// The objection to those of the nodes that have passed the most filters.
    fn nearest_veto(&self, candidates: &[&Objections<'_>]) -> Option<Verdict> {
        let veto =
            candidates.iter().filter_map(|it| it.other.as_ref()).max_by_key(|it| it.position)?;
        let alike = candidates.iter().filter(|it| it.plugin() == Some(veto.plugin));
        let nodes: Vec<&NodeInfo> = alike.map(|it| it.node).collect();
        Some(self.rejected_by(veto.plugin, &veto.why, &nodes))
    }

    fn rejected_by(&self, plugin: &'static str, why: &Rejection, nodes: &[&NodeInfo]) -> Verdict {
        let verdict = match plugin {
            "NodeResourcesFit" => shortage::examine(self, nodes),
            "NodePorts" => neighbours::host_port(self, nodes),
            "InterPodAffinity" => neighbours::affinity(self, why, nodes),
            "PodTopologySpread" => neighbours::spread(self, why, nodes),
            "NodeAffinity" => Some(self.no_node_matches()),
            "VolumeBinding" | "VolumeRestrictions" | "VolumeZone" | "NodeVolumeLimits" => {
                self.volume()
            }
            _ => None,
        };
        verdict.unwrap_or_else(|| {
            let verdict =
                Verdict::unwell(ObstacleFinding::Filtered { plugin, message: why.message() });
            match self.pod.spec.resource_claims {
                Some(_) => verdict.at_field(field_of(self.pod, "/spec/resourceClaims")),
                None => verdict,
            }
        })
    }

    fn volume(&self) -> Option<Verdict> {
        let mut volumes = self.pod.spec.volumes.iter().flatten();
        let claimed =
            volumes.find(|it| it.persistent_volume_claim.is_some() || it.ephemeral.is_some());
        let name = unscheduled::unbound_volume(self.cluster, self.pod)
            .or_else(|| Some(claimed?.name.clone()))?;
        Some(unscheduled::held_by_volume(self.pod, name))
    }

    fn tainted(&self, first: &Objections<'_>, barred: &[&Objections<'_>]) -> Verdict {
        let taint = first.taint.expect("a node without other objections has a taint");
        let count =
            barred.iter().filter(|it| it.taint.is_some_and(|it| it.key == taint.key)).count();
        let node = Arc::clone(&first.node.name);
        let taints = Field::new(&node_key(&node), "/spec/taints");
        let verdict =
            Verdict::unwell(ObstacleFinding::Tainted { node, count, taint: taint_text(taint) });

        let tolerations = self.pod.spec.tolerations.as_deref().unwrap_or_default();
        let mut keys = tolerations.iter().filter_map(|it| it.key.as_deref());
        let near = keys.find(|key| *key == taint.key || is_misspelt(key, &taint.key));
        let Some(index) =
            near.and_then(|near| tolerations.iter().position(|it| it.key.as_deref() == Some(near)))
        else {
            return verdict
                .at_field(taints)
                .or_at(self.cluster, &field_of(self.pod, "/spec/tolerations"));
        };

        let own = &tolerations[index];
        let toleration = taint_text(&Taint {
            key: own.key.clone().unwrap_or_default(),
            value: own.value.clone(),
            effect: own.effect.clone().unwrap_or_default(),
            time_added: None,
        });
        verdict
            .note(ObstacleFinding::NearToleration { toleration })
            .at_field(field_of(self.pod, &format!("/spec/tolerations/{index}")))
    }

    fn has_label(&self, key: &str, value: &str) -> bool {
        self.snapshot.nodes().any(|node| node.labels().get(key).is_some_and(|it| it == value))
    }

    fn no_node_matches(&self) -> Verdict {
        let selector = field_of(self.pod, "/spec/nodeSelector");
        let wanted = || self.pod.spec.node_selector.iter().flatten();
        if let Some((key, value)) = wanted().find(|(key, value)| !self.has_label(key, value)) {
            return self.no_node_has(key, value);
        }

        let required = "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";
        let affinity = self.pod.spec.affinity.as_ref().and_then(|it| it.node_affinity.as_ref());
        let Some(terms) =
            affinity.and_then(|it| it.required_during_scheduling_ignored_during_execution.as_ref())
        else {
            let labels = wanted().map(|(key, value)| format!("{key}={value}")).collect();
            return Verdict::unwell(ObstacleFinding::Selectors { labels }).at_field(selector);
        };

        let expressions = terms.node_selector_terms.iter().map(|term| {
            let all = term.match_expressions.iter().chain(&term.match_fields).flatten();
            let texts = all.map(|it| match &it.values {
                Some(values) => format!("{} {} ({})", it.key, it.operator, values.join(", ")),
                None => format!("{} {}", it.key, it.operator),
            });
            texts.collect::<Vec<_>>().join(", ")
        });
        let terms = one_line(&expressions.collect::<Vec<_>>().join(" | "));
        Verdict::unwell(ObstacleFinding::Affinity { terms }).at_field(field_of(self.pod, required))
    }

    fn no_node_has(&self, key: &str, value: &str) -> Verdict {
        let label = format!("{key}={value}");
        let field = self.selector_source(key);
        let verdict = Verdict::unwell(ObstacleFinding::Selector { label }).at_field(field.clone());

        // The same key with a value like it, or the same value under a key like it.
        let near = self.snapshot.nodes().find_map(|node| {
            let (own_key, own_value) = node.labels().iter().find(|(own_key, own_value)| {
                let is_like = |one: &str, other: &str| closest(one, [other]).is_some();
                *own_key == key && is_like(value, own_value)
                    || *own_value == value && is_like(key, own_key)
            })?;
            Some((Arc::clone(&node.name), own_key, own_value))
        });
        let Some((node, own_key, own_value)) = near else { return verdict };

        let label = format!("{own_key}={own_value}");
        let mut labels = self.pod.spec.node_selector.clone().unwrap_or_default();
        labels.remove(key);
        labels.insert(own_key.clone(), own_value.clone());
        let advice = ObstacleFinding::SelectLabel { label: label.clone() };
        let remedy = if own_key == key {
            Remedy::set(advice, self.cluster, &field, json!(own_value))
        } else {
            Remedy::set(
                advice,
                self.cluster,
                &field_of(self.pod, "/spec/nodeSelector"),
                json!(labels),
            )
        };
        verdict.note(ObstacleFinding::NearLabel { node, label }).remedy(remedy)
    }

    /// Admission copies the selector of a RuntimeClass into the Pod.
    fn selector_source(&self, key: &str) -> Field {
        let class = self.pod.spec.runtime_class_name.as_deref().map(|name| {
            Field::new(&ObjectKey::new(Kind::RuntimeClass, "", name), "/scheduling/nodeSelector")
                .child(key)
        });
        let class = class.filter(|field| field.value(self.cluster).is_some());
        class.unwrap_or_else(|| field_of(self.pod, "/spec/nodeSelector").child(key))
    }
}
