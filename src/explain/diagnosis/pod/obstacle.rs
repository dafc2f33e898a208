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

use super::site::{field_of, node_key, one_line};
use super::{fit_remedies, neighbours, shortage, unscheduled};
use crate::diagnosis::field::Field;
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
    /// The first filter that rejects the node for anything else, by its position in the profile.
    other: Option<(usize, Rejection)>,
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
        return Some(case.rejected_by(profile.name_of(plugin), &why, &[]));
    }

    let all: Vec<_> = snapshot.nodes().map(|node| case.objections(profile, &state, node)).collect();
    if all.iter().any(|it| it.taint.is_none() && it.other.is_none() && !case.is_cordoned(it.node)) {
        return None;
    }

    let said = pod.condition("PodScheduled").and_then(|condition| condition.message.as_deref());
    // What follows `preemption:` is only about the Pods that could be evicted.
    let said = said.map(|it| {
        one_line(
            it.split(" no new claims")
                .next()
                .unwrap_or(it)
                .split(" preemption:")
                .next()
                .unwrap_or(it),
        )
    });
    Some(case.decide(profile, &all).note_if(said.map(|message| ObstacleFinding::Says { message })))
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
        let taint =
            untolerated(self.info, node).min_by_key(|it| it.key.starts_with(CONDITION_TAINTS));
        Objections { node, taint, other: other.err() }
    }

    /// The taint of a cordon comes a moment after the field.
    fn is_cordoned(&self, node: &NodeInfo) -> bool {
        let tolerations = self.pod.spec.tolerations.iter().flatten();
        let mut keys = tolerations.map(|it| it.key.as_deref().unwrap_or_default());
        node.is_unschedulable && !keys.any(|key| key.is_empty() || key.ends_with("/unschedulable"))
    }

    fn decide(&self, profile: &Profile, all: &[Objections<'_>]) -> Verdict {
        let barred: Vec<_> = all.iter().filter(|it| it.other.is_none()).collect();
        let unavailable: Vec<_> = barred
            .iter()
            .filter(|it| it.taint.is_none_or(|it| it.key.starts_with(CONDITION_TAINTS)))
            .collect();
        if let Some(first) = unavailable.first() {
            let node = Arc::clone(&first.node.name);
            let key = node_key(&node);
            let is_cordoned = first.node.is_unschedulable;
            let finding = ObstacleFinding::Unavailable { node, is_cordoned };
            return Verdict::unwell(finding).because_of(key);
        }

        let name =
            |it: &Objections<'_>| it.other.as_ref().map(|(plugin, _)| profile.name_of(*plugin));
        let meant = || {
            all.iter().filter(|it| !matches!(name(it), None | Some("NodeAffinity" | "NodeName")))
        };
        let open = || meant().filter(|it| it.taint.is_none());
        let position = |it: &&Objections<'_>| it.other.as_ref().map(|(plugin, _)| *plugin);

        // Of the nodes that are open to the Pod, those that have passed the most filters.
        let tainted =
            barred.iter().min_by_key(|it| it.taint.is_some_and(|it| it.key == CONTROL_PLANE_TAINT));
        let is_only_control_plane =
            tainted.is_none_or(|it| it.taint.is_some_and(|it| it.key == CONTROL_PLANE_TAINT));
        let behind_taints = || {
            meant().filter(|it| {
                is_only_control_plane
                    && it.taint.is_some_and(|it| it.key != CONTROL_PLANE_TAINT || barred.is_empty())
            })
        };
        let nearest = open().max_by_key(position).or_else(|| behind_taints().max_by_key(position));

        let verdict = match (nearest, tainted) {
            (Some(nearest), _) => {
                let alike = meant().filter(|it| {
                    name(it) == name(nearest) && it.taint.is_some() == nearest.taint.is_some()
                });
                let nodes: Vec<&NodeInfo> = alike.map(|it| it.node).collect();
                let (plugin, why) = nearest.other.as_ref().expect("only rejected nodes are meant");
                self.rejected_by(profile.name_of(*plugin), why, &nodes)
            }
            (None, Some(tainted)) => self.tainted(tainted, &barred),
            (None, None) => self.no_node_matches(),
        };
        fit_remedies::add(self, verdict)
    }

    fn rejected_by(&self, plugin: &'static str, why: &Rejection, nodes: &[&NodeInfo]) -> Verdict {
        let verdict = match plugin {
            "NodeResourcesFit" => shortage::examine(self, nodes),
            "NodePorts" => neighbours::host_port(self, nodes),
            "InterPodAffinity" => neighbours::affinity(self, why, nodes),
            "PodTopologySpread" => neighbours::spread(self, why, nodes),
            "NodeAffinity" => Some(self.no_node_matches()),
            "VolumeBinding" | "VolumeRestrictions" | "VolumeZone" | "NodeVolumeLimits" => {
                self.volume(why)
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

    fn volume(&self, why: &Rejection) -> Option<Verdict> {
        let mut volumes = self.pod.spec.volumes.iter().flatten();
        let claimed =
            volumes.find(|it| it.persistent_volume_claim.is_some() || it.ephemeral.is_some());
        let name = unscheduled::unbound_volume(self.cluster, self.pod)
            .or_else(|| Some(claimed?.name.clone()))?;
        Some(
            unscheduled::held_by_volume(self.pod, name)
                .note(ObstacleFinding::Says { message: why.message() }),
        )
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
        let near = closest(&taint.key, tolerations.iter().filter_map(|it| it.key.as_deref()));
        let Some(index) =
            near.and_then(|near| tolerations.iter().position(|it| it.key.as_deref() == Some(near)))
        else {
            return verdict.at_field(taints);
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
