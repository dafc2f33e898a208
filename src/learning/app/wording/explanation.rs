//! Describes the data of an explanation (`podlab_explain::why`) in the user's language.

use fluent_bundle::FluentValue;

use podlab_engine::SimTime;
use podlab_explain::AbsentComponent;
use podlab_session::{
    Counterfactual, DeletionCriterion, PreemptionCriterion, PreemptionInfo, RollingUpdateStatus,
    RolloutStatus, Session,
};

use crate::context::{Context, clock};
use crate::locale::Locale;

/// Longer lists end with the number of the remaining names.
const NAMED_MAX: usize = 3;

/// `a`, `a and b`, `a, b, c and 4 more`.
fn join_names<T: ToString>(locale: &Locale, names: &[T]) -> String {
    let named: Vec<String> = names.iter().take(NAMED_MAX).map(ToString::to_string).collect();
    match (&named[..], names.len().saturating_sub(NAMED_MAX)) {
        ([first, second], 0) => locale.with(
            "list-two",
            &[("first", first.as_str().into()), ("second", second.as_str().into())],
        ),
        (_, 0) => named.join(&locale.text("list-comma")),
        (_, rest) => {
            let named = named.join(&locale.text("list-comma"));
            locale.with("list-more", &[("named", named.into()), ("count", rest.into())])
        }
    }
}

/// A component that does not run, although an object waits for it.
#[must_use]
pub(crate) fn absent_component(locale: &Locale, absent: &AbsentComponent) -> String {
    match absent {
        AbsentComponent::Component(component) => {
            locale.with("absent-component", &[("component", component.as_str().into())])
        }
        AbsentComponent::Kubelet(node) => {
            locale.with("absent-kubelet", &[("node", (**node).into())])
        }
        AbsentComponent::Scheduler(name) => {
            locale.with("absent-scheduler", &[("name", name.as_str().into())])
        }
    }
}

/// What a workload waits for: a sentence, and the Pods concerned.
#[must_use]
pub fn rollout_status(context: &Context<'_>, rollout: &RolloutStatus) -> Vec<String> {
    let arrived_at = context.session().map_or(SimTime::ZERO, Session::arrived_at);
    rollout_sentences(context.locale, arrived_at, rollout)
}

/// The same without a screen. The clock counts from `arrived_at`.
pub(crate) fn rollout_sentences(
    locale: &Locale,
    arrived_at: SimTime,
    rollout: &RolloutStatus,
) -> Vec<String> {
    let sentence = match rollout {
        RolloutStatus::NotObserved => locale.text("standing-not-observed"),
        RolloutStatus::Complete => locale.text("standing-complete"),
        RolloutStatus::Paused => locale.text("standing-paused"),
        RolloutStatus::Progressing => locale.text("standing-moving"),
        RolloutStatus::CreateFailed(text) => locale.sentence("standing-refused", &[("text", text)]),
        RolloutStatus::Failed(text) => locale.sentence("standing-given-up", &[("text", text)]),
        RolloutStatus::WaitsForOldPods(pods) => {
            locale.sentence("standing-old-pods", &[("pods", &join_names(locale, pods))])
        }
        RolloutStatus::WaitsForDeletion(pods) => {
            locale.sentence("standing-deletion", &[("pods", &join_names(locale, pods))])
        }
        RolloutStatus::KeptByPartition(number) => {
            locale.with("standing-partition", &[("number", (*number).into())])
        }
        RolloutStatus::SleepsUntil(at) => {
            locale.sentence("standing-sleeps", &[("at", &clock(*at, arrived_at))])
        }
        RolloutStatus::BacksOff(failures, at) => locale.with(
            "standing-back-off",
            &[("failures", (*failures).into()), ("at", clock(*at, arrived_at).into())],
        ),
        RolloutStatus::WaitsForPod(blocking) => {
            locale.sentence("standing-pod", &[("pod", &blocking.pod), ("reason", &blocking.reason)])
        }
        RolloutStatus::WaitsForNewPods(waiting) => return new_pods(locale, waiting),
    };
    vec![sentence]
}

fn new_pods(locale: &Locale, waiting: &RollingUpdateStatus) -> Vec<String> {
    let (updated, wanted) = waiting.updated;
    let (total, max_total) = waiting.total;
    let (available, min_available) = waiting.available;
    let values = [
        ("updated", updated.into()),
        ("wanted", wanted.into()),
        ("total", total.into()),
        ("most", max_total.into()),
        ("available", available.into()),
        ("least", min_available.into()),
    ];

    let mut sentences = vec![locale.with("standing-new-pods", &values)];
    sentences.extend(
        waiting
            .pods
            .iter()
            .take(NAMED_MAX)
            .map(|blocking| format!("{}: {}", blocking.pod, blocking.reason)),
    );
    if waiting.timed_out {
        sentences.push(locale.text("standing-timed-out"));
    }
    sentences
}

/// Why a scale-down deletes a Pod before another.
#[must_use]
pub(crate) fn deletion_order_reason(locale: &Locale, criterion: DeletionCriterion) -> String {
    locale.text(match criterion {
        DeletionCriterion::NoNode => "ground-no-node",
        DeletionCriterion::NotRunning => "ground-not-running",
        DeletionCriterion::NotReady => "ground-not-ready",
        DeletionCriterion::DeletionCost => "ground-deletion-cost",
        DeletionCriterion::SameNode => "ground-same-node",
        DeletionCriterion::ReadyLater => "ground-ready-later",
        DeletionCriterion::Restarts => "ground-restarts",
        DeletionCriterion::Younger => "ground-younger",
        DeletionCriterion::Chance => "ground-chance",
    })
}

/// The victims of a preemption, each with its priority.
fn victim_list(locale: &Locale, victims: &[(String, i32)]) -> String {
    let names: Vec<String> =
        victims.iter().map(|(pod, priority)| format!("{pod} ({priority})")).collect();
    join_names(locale, &names)
}

/// Which Pods were preempted, and why other nodes were not chosen.
#[must_use]
pub fn preemption(locale: &Locale, preemptor: &str, info: &PreemptionInfo) -> Vec<String> {
    let values = [
        ("preemptor", preemptor.into()),
        ("priority", info.priority.into()),
        ("node", (*info.node).into()),
        ("victims", victim_list(locale, &info.victims).into()),
    ];
    let mut sentences = vec![locale.with("room-made", &values)];

    sentences.extend(info.rivals.iter().take(NAMED_MAX).map(|rival| {
        let measure = locale.text(match rival.measure {
            PreemptionCriterion::Budgets => "measure-budgets",
            PreemptionCriterion::HighestPriority => "measure-highest-priority",
            PreemptionCriterion::SumOfPriorities => "measure-sum",
            PreemptionCriterion::Pods => "measure-pods",
            PreemptionCriterion::RunningTime => "measure-running-time",
            PreemptionCriterion::Order => "measure-order",
        });
        let values = [
            ("node", (*rival.node).into()),
            ("victims", victim_list(locale, &rival.victims).into()),
            ("measure", measure.into()),
        ];
        locale.with("room-rival", &values)
    }));
    sentences
}

/// A change that would let a Pod be scheduled.
#[must_use]
pub fn counterfactual(locale: &Locale, change: &Counterfactual) -> String {
    let (id, nodes, details) = match change {
        Counterfactual::WithoutGates { gates } => {
            ("if-no-gates", String::new(), vec![("gates", join_names(locale, gates))])
        }
        Counterfactual::RequestAtMost { node, amounts } => {
            let amounts: Vec<_> =
                amounts.iter().map(|(name, amount)| format!("{name} ≤ {amount}")).collect();
            ("if-smaller", node.to_string(), vec![("amounts", join_names(locale, &amounts))])
        }
        Counterfactual::Tolerating { taints, nodes } => (
            "if-tolerating",
            join_names(locale, nodes),
            vec![("taints", join_names(locale, taints))],
        ),
        Counterfactual::Uncordoned { node } => ("if-uncordoned", node.to_string(), Vec::new()),
        Counterfactual::Labelled { node, labels } => {
            ("if-labelled", node.to_string(), vec![("labels", join_names(locale, labels))])
        }
        Counterfactual::WithoutSelector { nodes } => {
            ("if-no-selector", join_names(locale, nodes), Vec::new())
        }
        Counterfactual::MaxSkewAtLeast { key, skew, nodes } => (
            "if-skewed",
            join_names(locale, nodes),
            vec![("key", key.clone()), ("skew", skew.to_string())],
        ),
        Counterfactual::WithoutPodAffinity { is_anti, key, nodes } => {
            let id = if *is_anti { "if-no-anti-affinity" } else { "if-no-affinity" };
            (id, join_names(locale, nodes), vec![("key", key.clone())])
        }
        Counterfactual::WithoutHostPorts { ports, nodes } => {
            ("if-no-ports", join_names(locale, nodes), vec![("ports", join_names(locale, ports))])
        }
        Counterfactual::AfterDeleting { pod, node } => {
            ("if-deleted", node.to_string(), vec![("pod", pod.clone())])
        }
        Counterfactual::PriorityAbove { priority, node, victims } => {
            let details =
                vec![("priority", priority.to_string()), ("victims", join_names(locale, victims))];
            ("if-more-important", node.to_string(), details)
        }
        Counterfactual::WithClaimsBound { reason, nodes } => {
            ("if-claims-bound", join_names(locale, nodes), vec![("reason", reason.clone())])
        }
    };

    let mut values = vec![("nodes", FluentValue::from(nodes))];
    values.extend(details.into_iter().map(|(name, value)| (name, value.into())));
    locale.with(id, &values)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use podlab_scenario::Language;
    use podlab_session::AlternativeNode;

    fn in_every_language(sentences: impl Fn(&Locale) -> String) -> String {
        Language::ALL.map(|language| sentences(&Locale::new(language))).join("\n")
    }

    #[test]
    fn what_would_help_is_told_in_every_language() {
        let nodes: Vec<Arc<str>> = ["node-1", "node-2", "node-3", "node-4"].map(Arc::from).into();
        let one =
            Counterfactual::Tolerating { taints: vec!["dedicated=db:NoSchedule".into()], nodes };
        insta::assert_snapshot!(in_every_language(|locale| counterfactual(locale, &one)), @r"
        it would fit node-1, node-2, node-3 and 1 more if it tolerated dedicated=db:NoSchedule
        只要容忍 dedicated=db:NoSchedule，就放得進 node-1、node-2、node-3 和另外 1 個
        只要容忍 dedicated=db:NoSchedule，就放得进 node-1、node-2、node-3 和另外 1 个
        ");
    }

    #[test]
    fn room_is_compared_with_what_it_would_have_cost_elsewhere() {
        let victim = |name: &str, priority| vec![(name.to_owned(), priority)];
        let rival = AlternativeNode {
            node: "node-1".into(),
            victims: victim("shop/web", 100),
            measure: PreemptionCriterion::HighestPriority,
        };
        let info = PreemptionInfo {
            node: "node-2".into(),
            priority: 1000,
            victims: victim("shop/batch", 0),
            rivals: vec![rival],
        };
        insta::assert_snapshot!(in_every_language(|locale| super::preemption(locale, "shop/pay", &info).join("\n")), @r"
        shop/batch (0) must be evicted from node-2 to make room for shop/pay (1000)
        node-1 was not chosen (it would have required evicting shop/web (100)): the highest priority among those Pods is higher
        shop/batch (0) 必須離開 node-2，讓位給 shop/pay (1000)
        沒有選 node-1，那裡得讓 shop/web (100) 離開：那些 Pod 的最高優先權更高
        shop/batch (0) 必须离开 node-2，让位给 shop/pay (1000)
        没有选 node-1，那里需要 shop/web (100) 离开：那些 Pod 的最高优先级更高
        ");
    }
}
