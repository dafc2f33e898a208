//! The facts in a write to the store.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::node_lifecycle::health::MONITOR_GRACE;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::apps::Deployment;
use podlab_model::coordination::Lease;
use podlab_model::core::{ContainerStatus, Event, Node};
use podlab_model::node::NodeExt;
use podlab_model::time::sim_time;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scenario::failure::{unkept_data, workload_of};

use super::chronicle::Chronicle;
use super::fact::Fact;
use super::objects::{Objects, Write, is_meant_to_last, ready_pods, service_of};
use super::quotation::quotation;

/// `objects` have the write already.
pub(super) fn tell(cluster: &Cluster, write: &Write, objects: &Objects, chronicle: &mut Chronicle) {
    let (at, old, new) = (write.at, write.old.as_ref(), write.new.as_ref());
    let Some(object) = new.or(old) else { return };

    if let Some(pod) = object.get::<Pod>() {
        let [old, new] = [old, new].map(|it| it?.get::<Pod>().map(Arc::as_ref));
        for fact in of_pod(cluster, old, new, chronicle.began_at) {
            chronicle.tell_of(pod, at, fact);
        }
    } else if let Some(event) = new.and_then(Object::get::<Event>) {
        tell_event(at, event, objects, chronicle);
    } else if let Some(old) = old {
        let fact = match (object.kind(), new) {
            (Kind::Node, Some(new)) => of_node(cluster, at, old, new),
            (Kind::Deployment, Some(new)) => of_deployment(old, new),
            (Kind::EndpointSlice, Some(new)) => of_endpoints(old, new, objects, chronicle),
            (Kind::PersistentVolumeClaim | Kind::PersistentVolume, _) => {
                of_storage(old, new, objects)
            }
            _ => None,
        };
        if let Some(fact) = fact {
            chronicle.tell(at, fact);
        }
    }
}

/// Tells the fact in an Event from before the failure, unless it is about a Pod that is ready by now.
pub(super) fn tell_standing(
    at: SimTime,
    event: &Object,
    objects: &Objects,
    chronicle: &mut Chronicle,
) {
    let Some(event) = event.get::<Event>().filter(|it| it.type_.as_deref() == Some("Warning"))
    else {
        return;
    };
    let about = &event.involved_object;
    let key = about.namespace.as_deref().zip(about.name.as_deref());
    let pod =
        key.and_then(|(namespace, name)| objects.pod(&ObjectKey::new(Kind::Pod, namespace, name)));
    if pod.is_none_or(|pod| !pod.is_ready()) {
        tell_event(at, event, objects, chronicle);
    }
}

fn of_pod(cluster: &Cluster, old: Option<&Pod>, new: Option<&Pod>, began_at: SimTime) -> Vec<Fact> {
    let Some(pod) = new.or(old) else { return Vec::new() };
    let name = workload_of(pod).name;
    let is_staying = |pod: Option<&Pod>| pod.is_some_and(|it| !it.metadata.is_terminating());
    // One that the failure has created has no data worth telling of.
    if is_staying(old)
        && !is_staying(new)
        && pod.metadata.created_at() < began_at
        && let Some(data) = unkept_data(cluster, pod)
    {
        let has_claim = !data.lasting_mounts.is_empty();
        return vec![Fact::DataInPod { name, has_claim, folder: data.folder.unwrap_or_default() }];
    }

    let old = match (old, new, pod.metadata.controller()) {
        (None, _, Some(owner)) => return vec![Fact::Created { name, owner: owner.kind.clone() }],
        (_, None, None) if is_meant_to_last(pod) => return vec![Fact::NotReplaced { name }],
        (Some(old), Some(_), _) if !pod.metadata.is_terminating() => old,
        _ => return Vec::new(),
    };

    let restarts =
        |pod: &Pod| pod.container_statuses().iter().map(|it| it.restart_count).sum::<i32>();
    let init = pod.status.expanded().init_container_statuses.iter().flatten();
    let statuses = init.chain(pod.container_statuses());
    let mut facts: Vec<Fact> = statuses.filter_map(|it| of_waiting(&name, it)).collect();
    facts.extend((restarts(pod) > restarts(old)).then_some(Fact::Restarted {}));

    if pod.is_ready() && !old.is_ready() && restarts(pod) == 0 {
        let containers = &pod.spec.containers;
        let is_new = pod.metadata.created_at().as_secs() >= began_at.as_secs();
        let serves_unprobed = containers.iter().any(|it| it.ports.is_some())
            && containers
                .iter()
                .all(|it| it.readiness_probe.is_none() && it.startup_probe.is_none());

        let node = pod.node_name().into();
        facts.push(if is_new && serves_unprobed {
            Fact::ReadyUnprobed { node }
        } else {
            Fact::Ready { name, node }
        });
    }
    facts
}

fn of_waiting(name: &Arc<str>, status: &ContainerStatus) -> Option<Fact> {
    let waiting = status.state.as_ref()?.waiting.as_ref()?;
    Some(match waiting.reason.as_deref()? {
        "ContainerCreating" | "PodInitializing" => return None,
        "ErrImagePull" => Fact::PullFailed { image: status.image.clone() },
        "ImagePullBackOff" => Fact::PullBackOff {},
        "CrashLoopBackOff" => Fact::CrashBackOff {},
        reason => {
            let message = quotation(waiting.message.as_deref().unwrap_or(reason));
            Fact::CannotStart { name: Arc::clone(name), message }
        }
    })
}

fn tell_event(at: SimTime, event: &Event, objects: &Objects, chronicle: &mut Chronicle) {
    let about = &event.involved_object;
    let (Some(reason), Some(text), Some(namespace), Some(name)) = (
        event.reason.as_deref(),
        event.message.as_deref(),
        about.namespace.as_deref(),
        about.name.as_deref(),
    ) else {
        return;
    };
    let message = quotation(text);

    match (reason, about.kind.as_deref()) {
        ("SuccessfulRescale", _) => chronicle.tell(at, Fact::Rescaled { message }),
        // That the metrics of a new Pod are still missing is routine.
        ("FailedGetResourceMetric", _) if !objects.pods().any(|pod| serves_metrics(pod)) => {
            chronicle.tell(at, Fact::NoMetrics { name: name.into() })
        }
        ("ProvisioningFailed", _) => {
            chronicle.tell(at, Fact::NotProvisioned { claim: name.into(), message })
        }
        ("FailedCreate", kind) => {
            // The name of a ReplicaSet ends in a hash, and the error begins with that of the Pod.
            let name = name
                .rsplit_once('-')
                .filter(|_| kind == Some("ReplicaSet"))
                .map_or(name, |it| it.0);
            let has_created = chronicle
                .has_told(|it| matches!(it, Fact::Created { name: own, .. } if **own == *name));
            let (by, error) = match text.split_once(" is forbidden: ") {
                Some((_, error)) if has_created => ("server-after-others", error),
                Some((_, error)) => ("server", error),
                None => ("controller", text),
            };
            let message = quotation(error);
            chronicle.tell(at, Fact::NotCreated { name: name.into(), by, message });
        }
        (_, Some("Pod")) => {
            let Some(pod) = objects.pod(&ObjectKey::new(Kind::Pod, namespace, name)) else {
                return;
            };
            if let Some(fact) = of_pod_event(event, reason, text, pod) {
                chronicle.tell_of(pod, at, fact);
            }
        }
        _ => {}
    }
}

fn serves_metrics(pod: &Pod) -> bool {
    pod.is_ready() && pod.metadata.label("k8s-app") == Some("metrics-server")
}

fn of_pod_event(event: &Event, reason: &str, text: &str, pod: &Pod) -> Option<Fact> {
    /// Most programs fail their first readiness probes while they start.
    const FAILED_PROBES_MIN: i32 = 4;

    let name = workload_of(pod).name;
    match reason {
        _ if pod.metadata.is_terminating() => None,
        // The later sentences are about preemption.
        "FailedScheduling" => {
            Some(Fact::Unschedulable { message: quotation(text.split_inclusive(". ").next()?) })
        }
        "FailedAttachVolume" | "FailedMount" | "FailedCreatePodSandBox" => {
            Some(Fact::CannotStart { name, message: quotation(text) })
        }
        "Unhealthy" if text.starts_with("Readiness") && !pod.is_ready() => {
            (event.count >= Some(FAILED_PROBES_MIN)).then_some(Fact::NotReady { name })
        }
        _ => None,
    }
}

fn of_deployment(old: &Object, new: &Object) -> Option<Fact> {
    let [before, after] = [old, new].map(|it| it.get::<Deployment>()?.spec.as_ref());
    let recreates = after?.strategy.as_ref()?.type_.as_deref() == Some("Recreate");
    (recreates && before?.template != after?.template)
        .then(|| Fact::Recreates { name: new.name().into() })
}

/// The node controller has given a silent node up.
fn of_silence(cluster: &Cluster, at: SimTime, node: Arc<str>) -> Fact {
    /// It looks at the nodes every five seconds, and may just have missed one look.
    const LATENESS_MAX: SimDuration = SimDuration::from_secs(10);

    let lease = cluster.object(&ObjectKey::new(Kind::Lease, "kube-node-lease", &*node));
    let renewed =
        lease.and_then(|it| Some(it.get::<Lease>()?.spec.as_ref()?.renew_time.as_ref()?.0));
    let seconds = MONITOR_GRACE.as_secs();
    match renewed.map(|renewed| at.since(sim_time(renewed))) {
        Some(age) if age > MONITOR_GRACE + LATENESS_MAX => {
            Fact::NodeNotReadyLate { node, age: age.as_secs(), seconds }
        }
        _ => Fact::NodeNotReady { node, seconds },
    }
}

fn of_node(cluster: &Cluster, at: SimTime, old: &Object, new: &Object) -> Option<Fact> {
    let node = new.name().into();
    let (old, new) = (old.get::<Node>()?, new.get::<Node>()?);
    let turned = |condition| {
        let status = &*new.condition(condition)?.status;
        (old.condition(condition)?.status != status).then_some(status)
    };

    match turned("Ready") {
        Some("True") => Some(Fact::NodeReady { node }),
        Some("False") => Some(Fact::NodeReportsNotReady { node }),
        Some(_) => Some(of_silence(cluster, at, node)),
        None if new.is_unschedulable() && !old.is_unschedulable() => Some(Fact::Cordoned { node }),
        None => {
            let mut pressures = ["DiskPressure", "MemoryPressure", "PIDPressure"].into_iter();
            let condition = pressures.find(|condition| turned(condition) == Some("True"))?;
            Some(Fact::NodePressure { node, condition })
        }
    }
}

fn of_endpoints(
    old: &Object,
    new: &Object,
    objects: &Objects,
    chronicle: &mut Chronicle,
) -> Option<Fact> {
    let key = service_of(new)?;
    let left = ready_pods(new);
    let dropped = ready_pods(old).into_iter().find(|pod| !left.contains(pod))?;
    let pod = objects.pod(&dropped)?;

    let (count, service) = (objects.endpoints_of(&key), key.name);
    match (count, chronicle.follows(&workload_of(pod))) {
        (0, true) => Some(Fact::NoEndpoints { service }),
        (0, false) => Some(Fact::OtherWithoutEndpoints { service }),
        // That a Pod which is being replaced leaves its Service is routine.
        (_, is_focus) => (is_focus && !pod.metadata.is_terminating())
            .then_some(Fact::FewerEndpoints { service, count }),
    }
}

fn of_storage(old: &Object, new: Option<&Object>, objects: &Objects) -> Option<Fact> {
    if old.kind() == Kind::PersistentVolumeClaim {
        let pods = objects.pods().filter(|pod| pod.metadata.namespace() == old.namespace());
        let volumes = pods
            .filter(|pod| pod.node().is_some())
            .flat_map(|pod| pod.spec.volumes.iter().flatten());
        let is_used = volumes
            .filter_map(|it| it.persistent_volume_claim.as_ref())
            .any(|it| it.claim_name == old.name());
        return (new?.meta().is_terminating() && is_used)
            .then(|| Fact::ClaimProtected { claim: old.name().into() });
    }

    let volume = new.unwrap_or(old).to_value();
    match (volume["spec"]["persistentVolumeReclaimPolicy"].as_str()?, new) {
        _ if volume["status"]["phase"] != "Released" => None,
        ("Delete", None) => Some(Fact::VolumeDeleted {}),
        ("Retain", Some(_)) => Some(Fact::VolumeRetained {}),
        _ => None,
    }
}
