//! The two protection controllers: a finalizer keeps claims that a Pod uses, and volumes that are
//! bound.
//!
//! Models `pkg/controller/volume/pvcprotection` and `pkg/controller/volume/pvprotection`.

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Payload, Plan, Recorder, Request, Verb,
    Verdict,
};
use podlab_engine::SortedMap;
use podlab_model::claim::name_for;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource};

use crate::calls::tagged_call;

/// The finalizers. Source: `pkg/volume/util/finalizer.go`.
const CLAIM_FINALIZER: &str = "kubernetes.io/pvc-protection";
const VOLUME_FINALIZER: &str = "kubernetes.io/pv-protection";

/// The tag of the call that lists the Pods.
const LIST: u64 = 1;

/// Keeps a claim while a Pod uses it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClaimProtection {
    /// Claims whose Pods are being listed from the API server.
    pending: SortedMap<ObjectKey, Arc<PersistentVolumeClaim>>,
}

/// Keeps a volume while it is bound.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct VolumeProtection;

impl Controller for ClaimProtection {
    fn name(&self) -> &'static str {
        "persistentvolumeclaim-protection-controller"
    }

    fn account(&self) -> &'static str {
        "pvc-protection-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::PersistentVolumeClaim, Kind::Pod]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        // A new list shows a Pod that was replaced under its name as one change.
        if let Some(old @ Object::Pod(_)) = &delta.old
            && old.uid() != delta.object().uid()
        {
            let removal = Delta { old: Some(old.clone()), new: None, cause: delta.cause };
            self.on_change(&removal, caches, enqueue);
        }

        match delta.object() {
            Object::PersistentVolumeClaim(claim)
                if !delta.is_removal() && needs_update(&claim.metadata, CLAIM_FINALIZER) =>
            {
                enqueue.add(delta.object().key());
            }
            // Only a Pod that ends or goes away can set a claim free.
            Object::Pod(pod)
                if delta.is_removal() || pod.is_terminal() || releases_ephemeral_claims(pod) =>
            {
                let namespace = pod.metadata.namespace();
                for name in claims_of(pod) {
                    if caches.get::<PersistentVolumeClaim>(namespace, &name).is_some() {
                        enqueue.add(ObjectKey::new(Kind::PersistentVolumeClaim, namespace, name));
                    }
                }
            }
            _ => {}
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(claim) = caches.get::<PersistentVolumeClaim>(&key.namespace, &key.name) else {
            return Plan::none();
        };
        if !needs_update(&claim.metadata, CLAIM_FINALIZER) {
            return Plan::none();
        }
        // Admission adds the finalizer to new claims; this puts back one that is missing.
        if !claim.metadata.is_terminating() {
            return Plan::call(
                ctx.request_with(Verb::Update, with_finalizer(&**claim, CLAIM_FINALIZER)),
            );
        }

        if caches.list::<Pod>(&key.namespace).any(|pod| uses(pod, claim)) {
            return Plan::none();
        }

        // The cache may not have the newest Pods.
        self.pending.insert(key.clone(), Arc::clone(claim));
        tagged_call(ctx.request(Verb::List, Kind::Pod, &key.namespace), LIST)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        // If the API server knows a Pod that uses the claim, `next_plan` finds nothing to release.
        if call.tag == LIST
            && let Some(claim) = self.pending.get(key)
            && let Ok(response) = outcome
            && let Payload::List(list) = &response.payload
            && list.items.iter().filter_map(|item| item.get::<Pod>()).any(|pod| uses(pod, claim))
        {
            self.pending.remove(key);
        }
        Verdict::from_outcome(outcome, Verdict::Continue)
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        match self.pending.remove(key).filter(|_| verdict == Verdict::Continue) {
            Some(claim) => Plan::call(without_finalizer(&*claim, CLAIM_FINALIZER, ctx)),
            None => Plan::none(),
        }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl Controller for VolumeProtection {
    fn name(&self) -> &'static str {
        "persistentvolume-protection-controller"
    }

    fn account(&self) -> &'static str {
        "pv-protection-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::PersistentVolume]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        if !delta.is_removal() && needs_update(delta.object().meta(), VOLUME_FINALIZER) {
            enqueue.add(delta.object().key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(volume) = caches.get::<PersistentVolume>("", &key.name) else {
            return Plan::none();
        };
        let is_bound =
            volume.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Bound"));
        if !needs_update(&volume.metadata, VOLUME_FINALIZER) {
            Plan::none()
        } else if !volume.metadata.is_terminating() {
            Plan::call(ctx.request_with(Verb::Update, with_finalizer(&**volume, VOLUME_FINALIZER)))
        } else if is_bound {
            Plan::none()
        } else {
            Plan::call(without_finalizer(&**volume, VOLUME_FINALIZER, ctx))
        }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

/// Whether the finalizer must be added or removed.
fn needs_update(meta: &ObjectMeta, finalizer: &str) -> bool {
    // A live object needs the finalizer, and one that is being deleted has to lose it.
    meta.is_terminating() == meta.has_finalizer(finalizer)
}

fn with_finalizer<R: Resource>(object: &R, finalizer: &str) -> R {
    let mut object = object.clone();
    object.meta_mut().finalizers.get_or_insert_default().push(finalizer.to_owned());
    object
}

fn without_finalizer<R: Resource>(object: &R, finalizer: &str, ctx: &Ctx<'_>) -> Request
where
    Object: From<R>,
{
    let mut object = object.clone();
    object.meta_mut().finalizers.get_or_insert_default().retain(|one| one != finalizer);
    ctx.request_with(Verb::Update, object)
}

/// The claims that a Pod names, and those of its ephemeral volumes.
fn claims_of(pod: &Pod) -> impl Iterator<Item = String> {
    pod.spec.volumes.iter().flatten().filter_map(|volume| name_for(pod, volume))
}

/// Only a Pod that is bound to a node uses a claim. The kubelet does not start a Pod whose claim is
/// being deleted. Source: `podUsesPVCForDeletion`.
fn uses(pod: &Pod, claim: &PersistentVolumeClaim) -> bool {
    if pod.node_name().is_empty() {
        return false;
    }

    // A Pod that is shut down lets go of its ephemeral claims. In a foreground deletion it waits
    // for them, and they would wait for it.
    let is_owner = claim.metadata.controller().is_some_and(|owner| owner.uid == pod.metadata.uid());
    let keeps_ephemeral = is_owner && !is_shut_down(pod);

    let mut volumes = pod.spec.volumes.iter().flatten();
    volumes.any(|volume| {
        name_for(pod, volume).is_some_and(|name| name == claim.metadata.name())
            && (volume.ephemeral.is_none() || keeps_ephemeral)
    })
}

/// Whether the kubelet is done with the Pod, or its deletion was forced. Source: `podIsShutDown`.
fn is_shut_down(pod: &Pod) -> bool {
    pod.metadata.is_terminating() && pod.metadata.common().deletion_grace_period_seconds == Some(0)
}

fn releases_ephemeral_claims(pod: &Pod) -> bool {
    is_shut_down(pod) && pod.spec.volumes.iter().flatten().any(|volume| volume.ephemeral.is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pod_with_ephemeral_volume() -> Pod {
        let pod = serde_json::json!({
            "metadata": {"name": "web", "uid": "1"},
            "spec": {"nodeName": "a-1", "containers": [], "volumes": [{"name": "scratch", "ephemeral": {}}]},
        });
        podlab_model::from_value(pod).unwrap()
    }

    fn claim_of(pod: &Pod) -> PersistentVolumeClaim {
        let mut claim = PersistentVolumeClaim::default();
        claim.metadata.name = Some("web-scratch".into());
        claim.metadata.owner_references = Some(vec![podlab_model::meta::controller_reference(
            Kind::Pod,
            pod.metadata.expanded(),
        )]);
        claim
    }

    #[test]
    fn a_pod_keeps_the_claim_of_its_ephemeral_volume_until_it_is_shut_down() {
        let mut pod = pod_with_ephemeral_volume();
        let claim = claim_of(&pod);
        assert!(uses(&pod, &claim));

        pod.metadata.make_mut().deletion_timestamp =
            Some(podlab_model::time::time(podlab_engine::SimTime::ZERO));
        pod.metadata.make_mut().deletion_grace_period_seconds = Some(30);
        assert!(uses(&pod, &claim));
        pod.metadata.make_mut().deletion_grace_period_seconds = Some(0);
        assert!(!uses(&pod, &claim));
    }

    #[test]
    fn a_claim_that_only_has_the_name_of_an_ephemeral_volume_is_not_kept() {
        let pod = pod_with_ephemeral_volume();
        let mut claim = claim_of(&pod);
        claim.metadata.owner_references = None;
        assert!(!uses(&pod, &claim));
    }
}
