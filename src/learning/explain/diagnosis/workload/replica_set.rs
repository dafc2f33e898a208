//! ReplicaSets and ReplicationControllers: a number of Pods that are all alike.

use podlab_cluster::Cluster;
use podlab_model::core::PodTemplateSpec;
use podlab_model::{Meta, Object, ObjectKey, Pod};

use super::controller::{self, Wanted};
use super::pods::{self, Pods};
use super::stale_cache;
use crate::diagnosis::Remedy;
use crate::diagnosis::lookup::{controller_of, kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum Finding {
        "replica-set-retired" => Retired { object: ObjectKey, owner: ObjectKey },
        "replica-set-old-pod" => OldPod { pod: ObjectKey, image: String, wanted: String },
        "replica-set-delete-old" => DeleteOld {},
    }
}

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let wanted = pods::replicas(object).unwrap_or_default();
    let pods = Pods::of(cluster, object);
    if wanted == 0 && pods.active() == 0 {
        return match controller_of(cluster, object) {
            Some(owner) => Verdict::healthy(Finding::Retired { object: object.key(), owner }),
            None => pods::scaled_to_zero(object),
        };
    }

    let template = template_of(object);
    if pods.ready(cluster) == wanted && pods.active() == wanted {
        let verdict = pods::all_ready(cluster, object, &pods, wanted);
        return verdict.note_if(pods.0.iter().find_map(|pod| old_image(pod, template?)));
    }

    let symptom = pods::short(cluster, object, &pods, wanted);
    if let Some(verdict) = stale_cache::examine(cluster, object, &pods, &symptom) {
        return verdict;
    }

    let missing = Wanted::pods(object, template, wanted.saturating_sub(pods.active()));
    if pods.active() != wanted
        && let Some(verdict) = controller::obstacle(cluster, object, &symptom, missing)
    {
        return verdict;
    }

    let Some(pod) = pods.unready(cluster) else { return symptom };
    match template.and_then(|template| old_image(pod, template)) {
        Some(finding) => {
            let old = pods.only(&|pod| template.is_some_and(|it| old_image(pod, it).is_some()));
            let commands: Vec<_> =
                old.0.iter().take(5).map(|it| kubectl("delete", &pod_key(it))).collect();
            let remedy = Remedy::commands(Finding::DeleteOld {}, commands.join("\n"));
            controller::unwell(&symptom).then(pod_key(pod), finding).remedy(remedy)
        }
        None => symptom.because_of(pod_key(pod)),
    }
}

fn template_of(object: &Object) -> Option<&PodTemplateSpec> {
    match object {
        Object::ReplicaSet(set) => set.spec.as_ref()?.template.as_ref(),
        Object::ReplicationController(controller) => controller.spec.as_ref()?.template.as_ref(),
        _ => None,
    }
}

/// A change of the template does not reach the Pods that exist.
fn old_image(pod: &Pod, template: &PodTemplateSpec) -> Option<Finding> {
    let mut pairs = pod.spec.containers.iter().zip(&template.spec.as_ref()?.containers);
    let (has, wanted) = pairs.find(|(has, wanted)| has.image != wanted.image)?;
    let is_bare = pod.metadata.label(podlab_model::well_known::POD_TEMPLATE_HASH_LABEL).is_none();
    (is_bare && pod.is_active()).then_some(Finding::OldPod {
        pod: pod_key(pod),
        image: has.image.clone()?,
        wanted: wanted.image.clone()?,
    })
}
