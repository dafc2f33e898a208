//! DaemonSets: which nodes should have a Pod, and which have a working one.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::controller_history::REVISION_LABEL;
use podlab_controllers::daemon_set::node::{NodeFit, fit};
use podlab_controllers::daemon_set::pods::{self as daemon_pods, target_node};
use podlab_engine::SortedSet;
use podlab_kubectl::words::quoted;
use podlab_model::apps::{ControllerRevision, DaemonSet};
use podlab_model::core::{Node, PodSpec, Taint};
use podlab_model::node::NodeExt;
use podlab_model::suggest::closest;
use podlab_model::toleration::{is_tolerated, taint_text};
use podlab_model::{Meta, Object, ObjectKey};
use serde_json::json;

use super::controller::{self, Wanted};
use super::pods::{self, Pods};
use super::stale_cache;
use crate::diagnosis::lookup::{in_namespace, kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "daemon-set-no-label" => NoLabel { object: ObjectKey, label: String },
        "daemon-set-no-match" => NoMatch { object: ObjectKey },
        "daemon-set-near-label" => NearLabel { node: String, label: String },
        "daemon-set-tainted" => Tainted { object: ObjectKey, node: String, taint: String },
        "daemon-set-leaves-out" => LeavesOut { count: usize, node: String, taint: String },
        "daemon-set-updating" => Updating { object: ObjectKey, old: usize },
        "daemon-set-tolerate" => Tolerate {},
        "daemon-set-select" => Select { label: String },
        "daemon-set-label-node" => LabelNode { node: String },
        "daemon-set-undo" => Undo {},
    }
}

pub(super) fn examine(cluster: &Cluster, object: &Object, set: &DaemonSet) -> Verdict {
    let nodes = cluster.all::<Node>();
    let pods = Pods::of(cluster, object);
    let active = pods.only(&|pod| pod.is_active());
    let taken: SortedSet<&str> = active.0.iter().filter_map(|pod| target_node(pod)).collect();

    let mut wanted = 0;
    let mut empty = Vec::new();
    let mut left_out = Vec::new();
    for node in &nodes {
        match (fit(set, node), taken.contains(node.metadata.name())) {
            (NodeFit::ShouldRun | NodeFit::ShouldContinueRunning, true) => wanted += 1,
            (NodeFit::ShouldRun, false) => empty.push(node.metadata.name()),
            _ => {
                left_out.extend(barring_taint(set, node).map(|taint| (node.metadata.name(), taint)))
            }
        }
    }
    wanted += empty.len();

    if wanted == 0 && active.0.is_empty() {
        return without_nodes(cluster, object, set, &nodes, left_out.first().copied());
    }

    let old = old_pods(cluster, set, &active);
    let observed = set.status.as_ref().and_then(|status| status.observed_generation);
    let is_complete = empty.is_empty() && active.0.len() == wanted && pods.ready(cluster) == wanted;
    if is_complete && old.0.is_empty() && observed >= set.metadata.generation {
        let note = left_out.first().map(|(node, taint)| Finding::LeavesOut {
            count: left_out.len(),
            node: (*node).to_owned(),
            taint: taint_text(taint),
        });
        return pods::all_ready(cluster, object, &pods, wanted).note_if(note);
    }

    let strategy = set.spec.as_ref().and_then(|it| it.update_strategy.as_ref()?.type_.as_deref());
    if is_complete && !old.0.is_empty() && strategy == Some("OnDelete") {
        return pods::kept_until_deleted(object, &old);
    }

    let symptom = if is_complete && !old.0.is_empty() {
        Verdict::progressing(Finding::Updating { object: object.key(), old: old.0.len() })
    } else {
        pods::short(cluster, object, &pods, wanted)
    };
    let objects = empty.iter().take(1).map(|node| daemon_pods::pod(set, node, "preview").into());
    let missing = Wanted { objects: objects.collect(), count: empty.len() };
    stale_cache::examine(cluster, object, &pods, &symptom)
        .unwrap_or_else(|| waits_for(cluster, object, symptom, &pods, &old, missing))
}

fn waits_for(
    cluster: &Cluster,
    object: &Object,
    symptom: Verdict,
    pods: &Pods,
    old: &Pods,
    missing: Wanted,
) -> Verdict {
    let unready = pods.unready(cluster);
    if (missing.count > 0 || unready.is_none())
        && let Some(verdict) = controller::obstacle(cluster, object, &symptom, missing)
    {
        return verdict;
    }

    // A kubelet that is short of something turns each new Pod away.
    let failed = pods.0.iter().find(|pod| pod.is_terminal());
    let Some(pod) = unready.or(pods.terminating()).or(failed) else { return symptom };
    let verdict = symptom.because_of(pod_key(pod));
    let is_new = pod.is_active() && !old.0.iter().any(|it| Arc::ptr_eq(it, pod));
    if is_new && old.ready(cluster) > 0 && pods::is_in_trouble(cluster, pod) {
        return verdict
            .remedy(Remedy::commands(Finding::Undo {}, kubectl("rollout undo", &object.key())));
    }
    verdict
}

fn pod_spec(set: &DaemonSet) -> Option<&PodSpec> {
    set.spec.as_ref()?.template.spec.as_ref()
}

fn old_pods(cluster: &Cluster, set: &DaemonSet, pods: &Pods) -> Pods {
    let revisions = in_namespace::<ControllerRevision>(cluster, set.metadata.namespace());
    let own = revisions.iter().filter(|revision| {
        revision.metadata.controller().is_some_and(|owner| owner.uid == set.metadata.uid())
    });
    let newest = own.max_by_key(|it| it.revision).and_then(|it| it.metadata.label(REVISION_LABEL));
    pods.only(&|pod| newest.is_some() && pod.metadata.label(REVISION_LABEL) != newest)
}

/// The taint that alone keeps the DaemonSet from a node which it selects.
fn barring_taint<'a>(set: &DaemonSet, node: &'a Node) -> Option<&'a Taint> {
    let tolerations =
        daemon_pods::tolerations(pod_spec(set).filter(|_| !node.taints().is_empty())?);
    let taint = node
        .taints()
        .iter()
        .find(|taint| taint.effect != "PreferNoSchedule" && !is_tolerated(&tolerations, taint))?;

    let untainted = Node { metadata: node.metadata.clone(), ..Node::default() };
    (fit(set, &untainted) == NodeFit::ShouldRun).then_some(taint)
}

fn without_nodes(
    cluster: &Cluster,
    object: &Object,
    set: &DaemonSet,
    nodes: &[Arc<Node>],
    barred: Option<(&str, &Taint)>,
) -> Verdict {
    let key = object.key();
    let spec = Field::new(&key, "/spec/template/spec");
    if let Some((node, taint)) = barred {
        let toleration = json!({"key": taint.key, "operator": "Exists", "effect": taint.effect});
        let end = spec.child("tolerations").child("-");
        let finding =
            Finding::Tainted { object: key, node: node.to_owned(), taint: taint_text(taint) };
        return Verdict::unwell(finding).at_field(spec.child("tolerations")).remedy(Remedy::set(
            Finding::Tolerate {},
            cluster,
            &end,
            toleration,
        ));
    }

    let mut selector = pod_spec(set).into_iter().flat_map(|it| it.node_selector.iter().flatten());
    let unmet = selector.find(|(name, value)| {
        !nodes.iter().any(|node| node.metadata.label(name) == Some(value.as_str()))
    });
    match unmet {
        Some((name, value)) => {
            unmet_label(cluster, &spec.child("nodeSelector"), nodes, name, value)
        }
        None => Verdict::unwell(Finding::NoMatch { object: key }).at_field(spec.child("affinity")),
    }
}

fn unmet_label(
    cluster: &Cluster,
    selector: &Field,
    nodes: &[Arc<Node>],
    name: &str,
    value: &str,
) -> Verdict {
    let label = format!("{name}={value}");
    let finding = Finding::NoLabel { object: selector.object.clone(), label: label.clone() };
    let verdict = Verdict::unwell(finding).at_field(selector.child(name));

    let near = nodes.iter().find_map(|node| {
        let (key, has) = node.metadata.label_map().iter().find(|(key, has)| {
            let is_same_key = *key == name && closest(value, [has.as_str()]).is_some();
            is_same_key || (*has == value && closest(name, [key.as_str()]).is_some())
        })?;
        Some((node.metadata.name(), key, has))
    });
    if let Some((node, key, has)) = near {
        let mut labels = selector.value(cluster).unwrap_or_default();
        labels.as_object_mut().map(|labels| labels.remove(name));
        labels[key] = json!(has);

        let label = format!("{key}={has}");
        let remedy =
            Remedy::set(Finding::Select { label: label.clone() }, cluster, selector, labels);
        return verdict.note(Finding::NearLabel { node: node.to_owned(), label }).remedy(remedy);
    }

    let Some(node) = nodes.iter().find(|node| node.taints().is_empty()) else { return verdict };
    let node = node.metadata.name().to_owned();
    let command = format!("kubectl label node {node} {} --overwrite", quoted(&label));
    verdict.remedy(Remedy::commands(Finding::LabelNode { node }, command))
}
