//! Generic ephemeral volumes: creates the claim `POD-VOLUME`, which the Pod owns, so that it is
//! deleted with the Pod.
//!
//! Models `pkg/controller/volume/ephemeral/controller.go`.

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Recorder, Verb,
    Verdict,
};
use podlab_model::claim::name_for;
use podlab_model::core::{ObjectReference, PersistentVolumeClaim, PersistentVolumeClaimTemplate};
use podlab_model::meta::controller_reference;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use crate::keys::{core_reference, key_of};

#[derive(Clone, Debug)]
pub(crate) struct EphemeralVolumeController;

impl Controller for EphemeralVolumeController {
    fn name(&self) -> &'static str {
        "ephemeral-volume-controller"
    }

    fn event_source(&self) -> &'static str {
        "ephemeral_volume"
    }

    fn reads_bodies(&self) -> bool {
        true
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Pod, Kind::PersistentVolumeClaim]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        match delta.object() {
            Object::Pod(pod) if delta.old.is_none() => enqueue_if_ephemeral(pod, enqueue),
            // A claim that is deleted while its Pod exists is created again.
            Object::PersistentVolumeClaim(claim) if delta.is_removal() => {
                for pod in caches.list::<Pod>(claim.metadata.namespace()) {
                    enqueue_if_ephemeral(pod, enqueue);
                }
            }
            _ => {}
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let pod = caches
            .get::<Pod>(&key.namespace, &key.name)
            .filter(|pod| !pod.metadata.is_terminating());
        let Some(pod) = pod else { return Plan::none() };

        let mut plan = Plan::none();
        for volume in pod.spec.volumes.iter().flatten() {
            let template =
                volume.ephemeral.as_ref().and_then(|source| source.volume_claim_template.as_ref());
            let Some((template, name)) = template.zip(name_for(pod, volume)) else { continue };
            let Some(claim) = caches.get::<PersistentVolumeClaim>(&key.namespace, &name) else {
                plan = plan.then(ctx.request_with(Verb::Create, new_claim(pod, name, template)));
                continue;
            };

            // The name can collide with somebody else's claim, whose data the Pod must not get.
            if claim.metadata.controller().is_none_or(|owner| owner.uid != pod.metadata.uid()) {
                let volume = &volume.name;
                let namespace = &key.namespace;
                let pod_name = &key.name;
                let text = format!(
                    "ephemeral volume {volume}: PVC {namespace}/{name} was not created for pod \
                     {namespace}/{pod_name} (pod is not owner)"
                );
                let object = Object::Pod(Arc::clone(pod));
                recorder.event(ctx, &object, EventType::Warning, "FailedBinding", text);
                return Plan { failed: true, ..plan };
            }
        }
        plan
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let (Err(status), Body::Object(claim)) = (outcome, &call.request.body) else {
            return Verdict::Continue;
        };

        let name = claim.name();
        let volume = name.trim_prefix(&format!("{}-", key.name));
        let text = format!("ephemeral volume {volume}: create PVC {name}: {status}");
        let uid = claim.controller().map(|pod| pod.uid.clone());
        let pod = ObjectReference { uid, ..core_reference(key) };
        recorder.event_about(ctx, pod, EventType::Warning, "FailedBinding", text);
        Verdict::Retry
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

fn enqueue_if_ephemeral(pod: &Pod, enqueue: &mut Enqueue) {
    if pod.spec.volumes.iter().flatten().any(|volume| volume.ephemeral.is_some()) {
        enqueue.add(key_of(Kind::Pod, &pod.metadata));
    }
}

fn new_claim(
    pod: &Pod,
    name: String,
    template: &PersistentVolumeClaimTemplate,
) -> PersistentVolumeClaim {
    let mut metadata = template.metadata.clone().unwrap_or_default();
    metadata.name = Some(name);
    metadata.namespace.clone_from(&pod.metadata.common().namespace);
    metadata.owner_references =
        Some(vec![controller_reference(Kind::Pod, pod.metadata.expanded())]);
    PersistentVolumeClaim { metadata, spec: Some(template.spec.clone()), status: None }
}
