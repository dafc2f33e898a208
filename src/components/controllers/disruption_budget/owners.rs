//! The workloads of the Pods of a budget, with their `spec.replicas`.
//!
//! Models `getExpectedScale` of `pkg/controller/disruption/disruption.go` and its finders.

use std::sync::Arc;

use podlab_client::{Caches, Outcome, Payload, Reason};
use podlab_engine::SortedMap;
use podlab_model::apps::{Deployment, ReplicaSet, StatefulSet};
use podlab_model::core::ReplicationController;
use podlab_model::metav1::OwnerReference;
use podlab_model::{Kind, Meta, Pod};

use crate::controller_ref::controller_of;
use crate::rest_mapper::kind_of;

/// The controllers of a list of Pods, each once.
#[derive(Clone, Debug, Default)]
pub(crate) struct Owners {
    /// `spec.replicas` by UID.
    sizes: SortedMap<String, i32>,
    /// The controllers whose scale must be read from the API server, and the answers.
    requested: SortedMap<Controller, Result<i32, String>>,
    /// Why the scale of an owner cannot be read; the first error only.
    error: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Controller {
    kind: Kind,
    name: String,
    uid: String,
}

impl Owners {
    /// Finds the controllers of these Pods. Pods without one are ignored.
    #[must_use]
    pub(crate) fn of(pods: &[Arc<Pod>], caches: &Caches) -> Self {
        let mut owners = Self::default();
        for pod in pods {
            let Some(owner) = pod.metadata.controller() else { continue };
            if let Some((uid, size)) = in_caches(pod, owner, caches) {
                owners.sizes.insert(uid, size);
                continue;
            }

            // Any other workload, such as a custom resource, tells its size by its `scale`
            // subresource.
            match kind_of(&owner.api_version, &owner.kind, caches) {
                None => {
                    let version = &owner.api_version;
                    let kind = &owner.kind;
                    owners.fail(format!("no matches for kind \"{kind}\" in version \"{version}\""));
                }
                Some(kind) if !kind.info().subresources.contains(&"scale") => {
                    owners.fail(format!(
                        "{} does not implement the scale subresource",
                        kind.group_resource()
                    ));
                }
                Some(kind) => {
                    // This stands until the API server answers with a scale.
                    let not_found =
                        format!("found no controllers for pod \"{}\"", pod.metadata.name());
                    let controller =
                        Controller { kind, name: owner.name.clone(), uid: owner.uid.clone() };
                    owners.requested.entry(controller).or_insert(Err(not_found));
                }
            }
        }
        owners
    }

    fn fail(&mut self, why: String) {
        self.error.get_or_insert(why);
    }

    /// The controllers whose scale must be read.
    pub(crate) fn missing_scales(&self) -> impl Iterator<Item = (Kind, &str)> {
        let keys = self.requested.keys().filter(|_| self.error.is_none());
        keys.map(|controller| (controller.kind, controller.name.as_str()))
    }

    /// Handles the answer for one scale. If the object does not exist, or another one has taken its
    /// name, its Pods have no controller.
    pub(crate) fn on_scale(&mut self, kind: Kind, name: &str, outcome: &Outcome) {
        let all = self.requested.iter_mut();
        for (controller, answer) in all.filter(|(one, _)| one.kind == kind && one.name == name) {
            match outcome {
                Ok(response) => {
                    if let Payload::Scale(scale) = &response.payload
                        && *scale.uid == *controller.uid
                    {
                        *answer = Ok(scale.spec_replicas);
                    }
                }
                Err(status) if status.is(Reason::NotFound) => {}
                Err(status) => *answer = Err(status.to_string()),
            }
        }
    }

    /// Why the expected number of Pods is unknown.
    #[must_use]
    pub(crate) fn failure(&self) -> Option<String> {
        if let Some(error) = &self.error {
            return Some(error.clone());
        }
        self.requested.values().find_map(|answer| answer.as_ref().err().cloned())
    }

    /// The sum of the sizes of all workloads.
    #[must_use]
    pub(crate) fn scale(&self) -> i32 {
        let requested = self.requested.values().flatten().copied();
        self.sizes.values().copied().chain(requested).fold(0, i32::wrapping_add)
    }
}

/// UID and `spec.replicas` of a cached workload; for a ReplicaSet of a Deployment those of the
/// Deployment.
fn in_caches(pod: &Pod, owner: &OwnerReference, caches: &Caches) -> Option<(String, i32)> {
    let (uid, size) = match owner.kind.as_str() {
        "ReplicaSet" => {
            let set = controller_of::<ReplicaSet>(&pod.metadata, caches)?;
            match controller_of::<Deployment>(&set.metadata, caches) {
                Some(deployment) => (
                    deployment.metadata.uid(),
                    deployment.spec.as_ref().and_then(|spec| spec.replicas),
                ),
                None => (set.metadata.uid(), set.spec.as_ref().and_then(|spec| spec.replicas)),
            }
        }
        "StatefulSet" => {
            let set = controller_of::<StatefulSet>(&pod.metadata, caches)?;
            (set.metadata.uid(), set.spec.as_ref().and_then(|spec| spec.replicas))
        }
        "ReplicationController" => {
            let rc = controller_of::<ReplicationController>(&pod.metadata, caches)?;
            (rc.metadata.uid(), rc.spec.as_ref().and_then(|spec| spec.replicas))
        }
        _ => return None,
    };
    Some((uid.to_owned(), size.unwrap_or(1)))
}
