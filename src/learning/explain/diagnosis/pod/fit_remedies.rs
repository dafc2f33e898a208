//! Makes remedies of the changes with which the scheduler's filters would let a Pod pass.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_kubectl::words::quoted;
use podlab_scheduler::Counterfactual;
use serde_json::{Value, json};

use super::neighbours::{host_port_field, term_field};
use super::obstacle::{CONDITION_TAINTS, CONTROL_PLANE_TAINT, Case};
use super::site::field_of;
use crate::diagnosis::lookup::{kubectl, node_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::{Loss, Remedy};
use crate::diagnosis::verdict::Verdict;

findings! {
    enum FitAdvice {
        "tolerate-taint" => Tolerate { taint: String },
        "remove-taint" => Untaint { node: Arc<str>, taint: String },
        "label-node" => Label { node: Arc<str>, labels: Vec<String> },
        "drop-node-selection" => DropSelection {},
        "raise-max-skew" => RaiseSkew { skew: i32 },
        "prefer-instead" => Prefer { is_anti: bool },
        "drop-host-port" => DropHostPort { port: i32 },
        "raise-priority" => RaisePriority { priority: i32, victims: Vec<String> },
    }
}

const REMEDIES_MAX: usize = 3;

/// Fills up the remedies of a verdict.
pub(super) fn add(case: &Case<'_>, mut verdict: Verdict) -> Verdict {
    let mut changes = case.cluster.counterfactuals(case.pod);
    // The same change of many nodes is one idea.
    changes.dedup_by(|one, other| {
        matches!((one, other), (Counterfactual::Labelled { .. }, Counterfactual::Labelled { .. }))
    });
    changes.stable_sort_by_key(rank);

    verdict.remedies.extend(changes.into_iter().flat_map(|change| remedies(case, change)));
    verdict.remedies.truncate(REMEDIES_MAX);
    verdict
}

/// A change that gives up less of what the Pod has asked for comes first.
fn rank(change: &Counterfactual) -> u8 {
    match change {
        Counterfactual::WithoutHostPorts { .. }
        | Counterfactual::MaxSkewAtLeast { .. }
        | Counterfactual::WithoutPodAffinity { .. } => 0,
        Counterfactual::Tolerating { .. } => 1,
        Counterfactual::Labelled { .. } => 2,
        _ => 3,
    }
}

fn remedies(case: &Case<'_>, change: Counterfactual) -> Vec<Remedy> {
    let remedy = match change {
        Counterfactual::Tolerating { taints, nodes } => return for_taint(case, &taints, &nodes),
        Counterfactual::Labelled { node, labels } => {
            let words: Vec<String> = labels.iter().map(|label| quoted(label)).collect();
            let command =
                format!("{} {} --overwrite", kubectl("label", &node_key(&node)), words.join(" "));
            // The kubelet's own labels say what a node is, and another value would be a lie.
            let is_fact = labels.iter().any(|label| label.starts_with("kubernetes.io/"));
            (!is_fact).then(|| Remedy::commands(FitAdvice::Label { node, labels }, command))
        }
        Counterfactual::WithoutSelector { .. } => {
            let has_selector = case.pod.spec.node_selector.is_some();
            let pointer =
                if has_selector { "/spec/nodeSelector" } else { "/spec/affinity/nodeAffinity" };
            let remedy = Remedy::remove(
                FitAdvice::DropSelection {},
                case.cluster,
                &field_of(case.pod, pointer),
            );
            Some(remedy.losing(Loss::Placement {}))
        }
        Counterfactual::MaxSkewAtLeast { key, skew, .. } => {
            let mut constraints = case.pod.spec.topology_spread_constraints.iter().flatten();
            constraints.position(|it| it.topology_key == key).map(|index| {
                let field =
                    field_of(case.pod, &format!("/spec/topologySpreadConstraints/{index}/maxSkew"));
                Remedy::set(FitAdvice::RaiseSkew { skew }, case.cluster, &field, json!(skew))
                    .losing(Loss::Placement {})
            })
        }
        Counterfactual::WithoutPodAffinity { is_anti, .. } => prefer(case, is_anti),
        Counterfactual::WithoutHostPorts { ports, .. } => ports.first().and_then(|port| {
            let field = host_port_field(case.pod, *port)?;
            Some(Remedy::remove(FitAdvice::DropHostPort { port: *port }, case.cluster, &field))
        }),
        Counterfactual::PriorityAbove { priority, victims, .. } => {
            // Among equals, it would only move the problem to another Pod.
            let is_outranked = priority > case.pod.priority();
            is_outranked.then(|| Remedy::advice(FitAdvice::RaisePriority { priority, victims }))
        }
        // `shortage` has a request that leaves room for the other Pods of the workload too.
        Counterfactual::RequestAtMost { .. }
        | Counterfactual::WithoutGates { .. }
        | Counterfactual::Uncordoned { .. }
        | Counterfactual::AfterDeleting { .. }
        | Counterfactual::WithClaimsBound { .. } => None,
    };
    remedy.into_iter().collect()
}

/// `taints` are written as kubectl takes them.
fn for_taint(case: &Case<'_>, taints: &[String], nodes: &[Arc<str>]) -> Vec<Remedy> {
    let [taint] = taints else { return Vec::new() };
    let Some((pair, effect)) = taint.rsplit_once(':') else { return Vec::new() };
    if taint.starts_with(CONDITION_TAINTS) || taint.starts_with(CONTROL_PLANE_TAINT) {
        return Vec::new();
    }

    let toleration = match pair.split_once('=') {
        Some((key, value)) => json!({"key": key, "value": value, "effect": effect}),
        None => json!({"key": pair, "operator": "Exists", "effect": effect}),
    };
    let field = field_of(case.pod, "/spec/tolerations/-");
    let advice = FitAdvice::Tolerate { taint: taint.clone() };
    let tolerate = Remedy::set(advice, case.cluster, &field, toleration);

    let untaint = nodes.first().map(|node| {
        let command =
            format!("kubectl taint node {} {}", quoted(node), quoted(&format!("{taint}-")));
        Remedy::commands(
            FitAdvice::Untaint { node: Arc::clone(node), taint: taint.clone() },
            command,
        )
        .losing(Loss::Taint {})
    });
    [tolerate].into_iter().chain(untaint).collect()
}

/// Makes the required terms preferred ones.
fn prefer(case: &Case<'_>, is_anti: bool) -> Option<Remedy> {
    let pod = case.pod;
    let first = term_field(pod, is_anti, 0);
    let (list, _) = first.pointer.rsplit_once('/')?;
    let (rules, _) = list.rsplit_once('/')?;

    let Value::Array(terms) = field_of(pod, list).value(case.cluster)? else { return None };
    let weighted = terms.into_iter().map(|term| json!({"weight": 100, "podAffinityTerm": term}));
    let preferred = "preferredDuringSchedulingIgnoredDuringExecution";
    let field = field_of(pod, rules);
    let mut all = field.child(preferred).value(case.cluster).unwrap_or(json!([]));
    all.as_array_mut()?.extend(weighted);
    Some(
        Remedy::set(FitAdvice::Prefer { is_anti }, case.cluster, &field, json!({preferred: all}))
            .losing(Loss::Placement {}),
    )
}
