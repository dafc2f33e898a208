//! What Kubernetes or a container says about a symptom. It is always read from the cluster.

use podlab_lab::problems::{object_of, pod_of};
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_picture::pod::Hindrance;
use podlab_picture::symptom::Symptom;
use podlab_session::RolloutStatus;

use crate::dashboard::scene::Scene;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quotation {
    /// The object whose Event, condition, finalizers or log it is from.
    pub object: ObjectKey,
    /// The reason of the Event or the condition, the name of the field, or that of the Pod.
    pub label: String,
    pub text: String,
}

impl std::fmt::Display for Quotation {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}: {}", self.label, self.text)
    }
}

pub(super) fn of(scene: &Scene<'_>, symptom: &Symptom) -> Option<Quotation> {
    let object = object_of(symptom).filter(|_| !scene.is_secret())?;
    let hindrance = pod_of(symptom).and_then(|pod| scene.pod(pod)?.hindrance);
    let (label, text) = match symptom {
        Symptom::Claim { .. } | Symptom::Held { .. } => finalizers(scene, &object),
        Symptom::Terminating { .. } if hindrance == Some(Hindrance::Finalizer) => {
            finalizers(scene, &object)
        }
        Symptom::Terminating { .. } => event(scene, &object, &["Killing", "FailedPreStopHook"]),
        Symptom::Denied { .. } => match scene.cluster.rollout_status(&object) {
            Some(RolloutStatus::CreateFailed(message)) => {
                Some(("FailedCreate".to_owned(), message))
            }
            _ => event(scene, &object, &["FailedCreate"]),
        },
        Symptom::Failing { status, .. } if status.contains("ImagePull") => {
            event(scene, &object, &["Failed", "BackOff"])
        }
        Symptom::Failing { .. } if matches!(hindrance, Some(Hindrance::Exited(_))) => {
            last_words(scene, &object).or_else(|| event(scene, &object, &["BackOff"]))
        }
        Symptom::Unscheduled { .. } => event(scene, &object, &["FailedScheduling"]),
        Symptom::Unready { .. } => event(
            scene,
            &object,
            &["Unhealthy", "FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox"],
        ),
        Symptom::Failing { .. } => event(scene, &object, &["Failed", "BackOff", "Evicted"]),
        Symptom::JobFailed { .. } => {
            event(scene, &object, &["BackoffLimitExceeded", "DeadlineExceeded"])
        }
        Symptom::NodeNotReady { .. } => event(scene, &object, &["NodeNotReady"]),
        _ => None,
    }?;
    Some(Quotation { object, label, text: scene.printable(&text) })
}

/// The latest Event with one of these reasons.
fn event(scene: &Scene<'_>, key: &ObjectKey, reasons: &[&str]) -> Option<(String, String)> {
    let events = scene.cluster.events_about(key);
    let latest = events
        .iter()
        .rfind(|event| event.reason.as_deref().is_some_and(|reason| reasons.contains(&reason)))?;
    let (reason, message) = (latest.reason.as_deref()?, latest.message.as_deref()?);

    // What the scheduler adds about preemption is rarely the point.
    let message =
        if reason == "FailedScheduling" { message.split_inclusive(". ").next()? } else { message };
    Some((reason.to_owned(), message.to_owned()))
}

fn finalizers(scene: &Scene<'_>, key: &ObjectKey) -> Option<(String, String)> {
    let object = scene.cluster.object(key).filter(|object| object.meta().is_terminating())?;
    let finalizers = object.meta().common().finalizers.as_ref().filter(|all| !all.is_empty())?;
    Some(("finalizers".to_owned(), finalizers.join(", ")))
}

/// The last line that a container has logged before it exited.
fn last_words(scene: &Scene<'_>, pod: &ObjectKey) -> Option<(String, String)> {
    let card = scene.pod(pod).filter(|card| card.containers.len() == 1 && pod.kind == Kind::Pod)?;
    let log = scene.cluster.logs(pod, false).ok()?;
    let line = log.lines().rfind(|line| !line.trim().is_empty())?;
    Some((scene.short_name(&card.id), line.to_owned()))
}
