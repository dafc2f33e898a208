//! The facts that only an Event tells.

use podlab_cluster::Cluster;
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::pods::Pods;
use super::store::Write;
use crate::recording::{Fact, Recording, Subject, quotation};

/// Most programs fail their first readiness probes while they start.
const FAILED_PROBES_MIN: i32 = 4;

pub(super) fn apply(cluster: &Cluster, write: &Write, pods: &mut Pods, recording: &mut Recording) {
    let Some(event) = write.new.as_ref().and_then(|it| it.get::<Event>()) else { return };
    let (Some(reason), Some(text), Some(key)) = (&event.reason, &event.message, subject_of(event))
    else {
        return;
    };
    let (at, is_first) = (write.at, write.old.is_none());
    let mut say = |subject: Option<Subject>, fact| {
        if let Some(lane) = subject.and_then(|it| recording.find(&it)) {
            recording.say(at, lane, fact);
        }
    };

    match reason.as_str() {
        "SuccessfulRescale" => {
            say(scaled_by(cluster, &key), Fact::Rescaled { message: quotation(text) })
        }
        // That the metrics of a new Pod are still missing is routine.
        "FailedGetResourceMetric" if cluster.count::<Pod>(serves_metrics) == 0 => {
            say(scaled_by(cluster, &key), Fact::NoMetrics {})
        }
        "ProvisioningFailed" if is_first => {
            say(Some(Subject::Claim(key)), Fact::NotProvisioned { message: quotation(text) })
        }
        "FailedCreate" => {
            pods.workloads.refuse(at, &workload_behind(cluster, key), text, recording)
        }
        "FailedAttachVolume" | "FailedMount" | "FailedCreatePodSandBox" => {
            if text.starts_with("Multi-Attach")
                && let Some(lane) = pods.get(&key).map(|it| it.lane(recording))
            {
                pods.detaching.entry(lane).or_insert(at);
            }
            if pods.get(&key).is_some_and(|it| !it.state.is_ready) {
                pods.say_once(at, &key, Fact::CannotStart { message: quotation(text) }, recording);
            }
        }
        "SuccessfulAttachVolume" => {
            if let Some(lane) = recording.find(&Subject::Pod(key)) {
                pods.detaching.remove(&lane);
            }
        }
        "Unhealthy"
            if text.starts_with("Readiness")
                && event.count >= Some(FAILED_PROBES_MIN)
                && pods.get(&key).is_some_and(|it| !it.was_ready) =>
        {
            pods.say_once(at, &key, Fact::NotReady {}, recording);
        }
        _ => {}
    }
}

fn subject_of(event: &Event) -> Option<ObjectKey> {
    let about = &event.involved_object;
    Some(ObjectKey::new(
        kind_named(about.kind.as_deref()?)?,
        about.namespace.as_deref()?,
        about.name.as_deref()?,
    ))
}

fn kind_named(name: &str) -> Option<Kind> {
    Kind::all().find(|kind| kind.name() == name)
}

fn scaled_by(cluster: &Cluster, autoscaler: &ObjectKey) -> Option<Subject> {
    let target = &cluster.object(autoscaler)?.to_value()["spec"]["scaleTargetRef"];
    let kind = kind_named(target["kind"].as_str()?)?;
    Some(Subject::Workload(ObjectKey::new(kind, &*autoscaler.namespace, target["name"].as_str()?)))
}

/// A ReplicaSet stands for its Deployment.
fn workload_behind(cluster: &Cluster, key: ObjectKey) -> ObjectKey {
    let object = cluster.object(&key);
    match object.as_ref().and_then(|it| it.meta().controller()) {
        Some(owner) if owner.kind == "Deployment" => {
            ObjectKey::new(Kind::Deployment, &*key.namespace, &*owner.name)
        }
        _ => key,
    }
}

fn serves_metrics(pod: &Pod) -> bool {
    pod.is_ready() && pod.metadata.label("k8s-app") == Some("metrics-server")
}
