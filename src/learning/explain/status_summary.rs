//! The status of an object in one sentence, in the words of Kubernetes: from its conditions, its
//! containers, or the last Event about it.

use std::sync::Arc;

use podlab_cluster::view::ComponentState;
use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::Sort;
use podlab_model::autoscaling::HorizontalPodAutoscaler;
use podlab_model::core::{
    ContainerState, ContainerStatus, Event, Namespace, Node, PersistentVolumeClaim,
};
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource};

/// A component that does not run, although an object waits for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AbsentComponent {
    /// No instance of this component is active.
    Component(ComponentName),
    Kubelet(Arc<str>),
    /// No scheduler has the `schedulerName` of the Pod.
    Scheduler(String),
}

/// Kinds that the controller manager reconciles.
const MANAGED: [Kind; 9] = [
    Kind::Deployment,
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
    Kind::CronJob,
    Kind::HorizontalPodAutoscaler,
    Kind::PersistentVolumeClaim,
];

/// The component that an object waits for, if that does not run.
pub(super) fn absent_component(cluster: &Cluster, object: &Object) -> Option<AbsentComponent> {
    let components = cluster.components();

    let Some(pod) = Pod::of(object) else {
        if !MANAGED.contains(&object.kind()) {
            return None;
        }
        return without_leader(&components, ComponentName::KubeControllerManager);
    };

    // A Pod with a node waits for its kubelet, any other for its scheduler.
    let node = pod.node_name();
    if !node.is_empty() {
        let kubelet = components
            .iter()
            .find(|state| state.component == ComponentName::Kubelet && *state.node == *node);
        return kubelet
            .filter(|state| !state.is_up)
            .map(|state| AbsentComponent::Kubelet(Arc::clone(&state.node)));
    }

    let name = pod.spec.scheduler_name.as_deref().unwrap_or_default();
    let leader = cluster.leading_scheduler();
    if name.is_empty() || leader.is_none_or(|leader| leader.profiles().named(name).is_some()) {
        without_leader(&components, ComponentName::KubeScheduler)
    } else {
        Some(AbsentComponent::Scheduler(name.to_owned()))
    }
}

fn without_leader(states: &[ComponentState], wanted: ComponentName) -> Option<AbsentComponent> {
    let has_leader = states.iter().any(|state| state.component == wanted && state.is_leader);
    (!has_leader).then_some(AbsentComponent::Component(wanted))
}

/// The status of an object in one sentence; empty when there is nothing to say.
pub(super) fn status_summary(cluster: &Cluster, key: &ObjectKey, object: &Object) -> String {
    let summary = match object {
        Object::Pod(pod) => Some(pod_summary(cluster, pod)),
        Object::Node(node) => node_summary(node),
        Object::Namespace(namespace) => namespace_summary(namespace),
        Object::HorizontalPodAutoscaler(autoscaler) => autoscaler_summary(autoscaler),
        Object::PodDisruptionBudget(budget) => budget_summary(budget),
        Object::PersistentVolumeClaim(claim) => claim_summary(cluster, key, claim),
        _ => None,
    };
    summary.or_else(|| last_refusal(cluster, key)).unwrap_or_default()
}

fn pod_summary(cluster: &Cluster, pod: &Pod) -> String {
    if let Some(condition) =
        pod.condition("PodScheduled").filter(|condition| condition.status == "False")
    {
        return condition.message.clone().unwrap_or_default();
    }
    if let Some(message) = pod.status.expanded().message.as_ref().filter(|_| pod.is_terminal()) {
        return format!(
            "{}: {message}",
            pod.status.expanded().reason.as_deref().unwrap_or_else(|| pod.phase())
        );
    }
    if let Some(condition) =
        pod.condition("DisruptionTarget").filter(|condition| condition.status == "True")
    {
        let reason = condition.reason.as_deref();
        let message = condition.message.as_deref();
        return format!("{}: {}", reason.unwrap_or_default(), message.unwrap_or_default());
    }

    // The status of a Pod on a lost node is stale, so the node's condition says more.
    let node = cluster.object(&ObjectKey::new(Kind::Node, "", pod.node_name()));
    if let Some(lost) = node
        .as_ref()
        .and_then(Node::of)
        .and_then(|node| node_summary(node))
        .filter(|_| !pod.is_terminal())
    {
        return format!("{}: {lost}", pod.node_name());
    }

    // The most specific first: why a container waits, how it failed, why it is not ready.
    if let Some(summary) = statuses(pod).find_map(waiting_summary) {
        return summary;
    }
    if pod.phase() == "Failed"
        && let Some(summary) =
            statuses(pod).find_map(|status| exit_summary(status, status.state.as_ref()?))
    {
        return summary;
    }

    let not_ready = pod.condition("Ready").filter(|condition| condition.status != "True");
    not_ready
        .and_then(|condition| condition.message.clone())
        .or_else(|| {
            statuses(pod).find_map(|status| exit_summary(status, status.last_state.as_ref()?))
        })
        .unwrap_or_else(|| pod.phase().to_owned())
}

/// Those of the init containers first.
fn statuses(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    pod.status.expanded().init_container_statuses.iter().flatten().chain(pod.container_statuses())
}

fn waiting_summary(status: &ContainerStatus) -> Option<String> {
    let waiting = status.state.as_ref()?.waiting.as_ref()?;
    // `PodInitializing` says only that the init containers are not done.
    let reason = waiting.reason.as_deref().filter(|reason| *reason != "PodInitializing")?;
    let summary = format!("{reason}: {}", waiting.message.as_deref().unwrap_or_default());
    Some(summary.trim_end_matches(": ").to_owned())
}

/// `state` is the present or the last state of the container.
fn exit_summary(status: &ContainerStatus, state: &ContainerState) -> Option<String> {
    let ended = state.terminated.as_ref()?;
    let reason = ended.reason.as_deref().unwrap_or("ended");
    Some(format!(
        "container {} last ended with exit code {} ({reason})",
        status.name, ended.exit_code
    ))
}

/// Why the node is not ready; `None` if it is.
fn node_summary(node: &Node) -> Option<String> {
    let conditions = node.status.as_ref()?.conditions.as_ref()?;
    let ready = conditions.iter().find(|condition| condition.type_ == "Ready")?;
    ready.message.clone().filter(|_| ready.status != "True")
}

/// What holds up its deletion. For the conditions of a namespace, `True` is the bad state.
fn namespace_summary(namespace: &Namespace) -> Option<String> {
    let conditions = namespace.status.as_ref()?.conditions.as_ref()?;
    let holding = conditions.iter().filter(|condition| condition.status == "True");
    let messages: Vec<&str> =
        holding.filter_map(|condition| condition.message.as_deref()).collect();
    (!messages.is_empty()).then(|| messages.join(" "))
}

/// The condition that keeps it from scaling, or else its last action.
fn autoscaler_summary(autoscaler: &HorizontalPodAutoscaler) -> Option<String> {
    let conditions = autoscaler.status.as_ref()?.conditions.as_ref()?;
    let wanted = [
        ("AbleToScale", "False"),
        ("ScalingActive", "False"),
        ("ScalingLimited", "True"),
        ("AbleToScale", "True"),
    ];
    wanted.into_iter().find_map(|(type_, status)| {
        let condition = conditions.iter().find(|one| one.type_ == type_ && one.status == status)?;
        condition.message.clone()
    })
}

/// The error message of a refused eviction. Source: `pkg/registry/core/pod/storage/eviction.go`,
/// `checkAndDecrement`.
fn budget_summary(budget: &PodDisruptionBudget) -> Option<String> {
    let status = budget.status.as_ref()?;
    Some(format!(
        "The disruption budget {} needs {} healthy pods and has {} currently",
        budget.metadata.name(),
        status.desired_healthy.unwrap_or(0),
        status.current_healthy.unwrap_or(0)
    ))
}

/// A claim does not say in its status why it is unbound, so its last Event speaks for it.
fn claim_summary(
    cluster: &Cluster,
    key: &ObjectKey,
    claim: &PersistentVolumeClaim,
) -> Option<String> {
    let is_bound =
        claim.status.as_ref().and_then(|status| status.phase.as_deref()) == Some("Bound");
    if is_bound { None } else { events(cluster, key).pop().and_then(|event| event.message.clone()) }
}

/// The Events about an object, oldest first.
fn events(cluster: &Cluster, key: &ObjectKey) -> Vec<Arc<Event>> {
    let mut own = cluster.events_about(key);
    own.stable_sort_by_key(|event| event.last_timestamp.as_ref().map(|time| time.0));
    own
}

/// The message of the last `FailedCreate` Event, unless something was created since.
fn last_refusal(cluster: &Cluster, key: &ObjectKey) -> Option<String> {
    let last = events(cluster, key).into_iter().rfind(|event| {
        matches!(event.reason.as_deref(), Some("FailedCreate" | "SuccessfulCreate"))
    })?;
    last.message.clone().filter(|_| last.reason.as_deref() == Some("FailedCreate"))
}
