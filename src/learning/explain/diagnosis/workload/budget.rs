//! PodDisruptionBudgets: whether one protects Pods, and whether it lets a drain go on.

use podlab_cluster::Cluster;
use podlab_model::metav1::IntOrString;
use podlab_model::policy::{PodDisruptionBudget as Budget, PodDisruptionBudgetStatus};
use podlab_model::suggest::closest;
use podlab_model::{Meta, Object, ObjectKey, Pod, Selector, selector};
use serde_json::json;

use super::controller;
use super::pods::{self, Pods, count};
use crate::diagnosis::lookup::{controller_of, in_namespace, kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Loss;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "budget-allows" => Allows { object: ObjectKey, allowed: i32, pods: usize },
        "budget-selects-nothing" => SelectsNothing { object: ObjectKey, selector: String },
        "budget-near-label" => NearLabel { pod: ObjectKey, label: String },
        "budget-overlap" => Overlap { object: ObjectKey, other: ObjectKey, pod: ObjectKey },
        "budget-used-up" => UsedUp { object: ObjectKey, needed: usize, healthy: usize },
        "budget-too-strict" => TooStrict { object: ObjectKey, pods: usize },
        "budget-bare-pods" => BarePods { object: ObjectKey },
        "budget-use-number" => UseNumber {},
        "budget-cannot-count" => CannotCount { object: ObjectKey, message: String },
        "budget-not-counted" => NotCounted { object: ObjectKey },
        "budget-select" => Select { label: String },
        "budget-keep-one" => KeepOne { other: ObjectKey },
        "budget-add-replica" => AddReplica { workload: ObjectKey },
        "budget-allow-one" => AllowOne {},
    }
}

fn selector_of(budget: &Budget) -> Selector {
    let typed = budget.spec.as_ref().and_then(|spec| spec.selector.as_ref());
    Selector::from_typed(typed).unwrap_or(Selector::nothing())
}

/// The budgets that cover a Pod.
pub(in crate::diagnosis) fn selecting(cluster: &Cluster, pod: &Pod) -> Vec<ObjectKey> {
    let mut budgets = in_namespace::<Budget>(cluster, pod.metadata.namespace());
    budgets.retain(|budget| selector_of(budget).matches(pod.metadata.label_map()));
    budgets.into_iter().map(|budget| Object::from(budget).key()).collect()
}

pub(super) fn examine(cluster: &Cluster, object: &Object, budget: &Budget) -> Verdict {
    let key = object.key();
    let selector = selector_of(budget);
    let all = Pods(in_namespace::<Pod>(cluster, object.namespace()));
    let pods = all.only(&|pod| !pod.is_terminal() && selector.matches(pod.metadata.label_map()));
    if pods.0.is_empty() {
        return selects_nothing(cluster, key, budget, &all);
    }
    if let Some(verdict) = overlap(cluster, &key, &pods) {
        return verdict;
    }

    let status = budget.status.clone().unwrap_or_default();
    let allowed = status.disruptions_allowed.unwrap_or(0);
    let is_current = status.observed_generation >= budget.metadata.generation;
    if is_current && allowed > 0 {
        return Verdict::healthy(Finding::Allows { object: key, allowed, pods: pods.active() });
    }

    // The status is what an eviction is checked against, so one that is stale blocks too.
    let uncounted = Verdict::progressing(Finding::NotCounted { object: key.clone() });
    if let Some(verdict) = controller::absent(cluster, object, &uncounted) {
        return verdict;
    }
    if let Some(failure) = status.conditions.iter().flatten().find(|it| it.reason == "SyncFailed") {
        let field = Field::new(&key, "/spec");
        let finding = Finding::CannotCount { object: key, message: failure.message.clone() };
        return Verdict::unwell(finding).at_field(field);
    }
    if is_current { allows_nothing(cluster, key, budget, &status, &pods) } else { uncounted }
}

fn selects_nothing(cluster: &Cluster, key: ObjectKey, budget: &Budget, all: &Pods) -> Verdict {
    let typed = budget.spec.as_ref().and_then(|spec| spec.selector.as_ref());
    let field = Field::new(&key, "/spec/selector");
    let finding = Finding::SelectsNothing { object: key, selector: selector::format_typed(typed) };
    let verdict = Verdict::unwell(finding).at_field(field.clone());

    let mut wanted = typed.into_iter().flat_map(|it| it.match_labels.iter().flatten());
    let near = wanted.find_map(|(name, value)| {
        all.0.iter().find_map(|pod| {
            let has = pod.metadata.label(name).filter(|has| has != value)?;
            closest(value, [has]).map(|_| (pod, name, has))
        })
    });
    let Some((pod, name, has)) = near else { return verdict };

    let label = format!("{name}={has}");
    let advice = Finding::Select { label: label.clone() };
    let remedy = Remedy::set(advice, cluster, &field.child("matchLabels").child(name), json!(has));
    verdict.note(Finding::NearLabel { pod: pod_key(pod), label }).remedy(remedy)
}

/// The API refuses to evict a Pod that has two budgets.
fn overlap(cluster: &Cluster, key: &ObjectKey, pods: &Pods) -> Option<Verdict> {
    let budgets = in_namespace::<Budget>(cluster, &key.namespace);
    let mut others = budgets.into_iter().filter(|other| *other.metadata.name() != *key.name);
    let (other, pod) = others.find_map(|other| {
        let selector = selector_of(&other);
        let pod = pods.0.iter().find(|pod| selector.matches(pod.metadata.label_map()))?;
        Some((Object::from(other).key(), pod_key(pod)))
    })?;

    let remedy =
        Remedy::commands(Finding::KeepOne { other: other.clone() }, kubectl("delete", &other));
    let field = Field::new(&other, "/spec/selector");
    let finding = Finding::Overlap { object: key.clone(), other, pod };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

fn allows_nothing(
    cluster: &Cluster,
    key: ObjectKey,
    budget: &Budget,
    status: &PodDisruptionBudgetStatus,
    pods: &Pods,
) -> Verdict {
    let needed = count(status.desired_healthy.unwrap_or(0));
    let expected = count(status.expected_pods.unwrap_or(0));
    let workload = workload_of(cluster, &pods.0[0]);

    if needed < expected {
        let healthy = count(status.current_healthy.unwrap_or(0));
        let verdict = Verdict::progressing(Finding::UsedUp { object: key, needed, healthy });
        return match pods.unready(cluster).map(|pod| pod_key(pod)).or(workload) {
            Some(suspect) => verdict.because_of(suspect),
            None => verdict,
        };
    }

    if expected == 0 {
        let field = Field::new(&key, "/spec");
        let verdict = Verdict::unwell(Finding::BarePods { object: key });
        return verdict.at_field(field).remedy(Remedy::advice(Finding::UseNumber {}));
    }

    let minimum = budget.spec.as_ref().and_then(|spec| spec.min_available.as_ref());
    let (name, value) = match minimum {
        Some(_) => ("minAvailable", json!(expected.saturating_sub(1))),
        None => ("maxUnavailable", json!(1)),
    };
    let field = Field::new(&key, "/spec").child(name);
    let loosen = Remedy::set(Finding::AllowOne {}, cluster, &field, value);
    let loosen = if expected == 1 { loosen.losing(Loss::Budget {}) } else { loosen };
    let mut verdict =
        Verdict::unwell(Finding::TooStrict { object: key, pods: needed }).at_field(field);

    // More replicas help only against a fixed number.
    let replicas = workload.as_ref().and_then(|key| pods::replicas(&cluster.object(key)?));
    if let (Some(IntOrString::Int(_)), Some(workload), Some(replicas)) =
        (minimum, workload, replicas)
    {
        let raised = replicas + needed + 1 - expected;
        let command = format!("{} --replicas={raised}", kubectl("scale", &workload));
        verdict = verdict.remedy(Remedy::commands(Finding::AddReplica { workload }, command));
    }
    verdict.remedy(loosen)
}

/// The Deployment of a Pod, or else its own controller.
fn workload_of(cluster: &Cluster, pod: &std::sync::Arc<Pod>) -> Option<ObjectKey> {
    let owner = controller_of(cluster, &Object::from(pod.clone()))?;
    Some(cluster.object(&owner).and_then(|it| controller_of(cluster, &it)).unwrap_or(owner))
}
