//! The expand controller. No in-tree volume can grow, so it only says that a claim waits for its
//! driver.
//!
//! Models `pkg/controller/volume/expand/expand_controller.go`.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, EventType, Plan, Recorder};
use podlab_model::claim::pending_size;
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::{Kind, Object, ObjectKey};

#[derive(Clone, Debug)]
pub struct ExpandController;

impl Controller for ExpandController {
    fn name(&self) -> &'static str {
        "volume_expand"
    }

    fn account(&self) -> &'static str {
        "expand-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::PersistentVolumeClaim]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let size = |object: &Object| pending_size(object.get::<PersistentVolumeClaim>()?).cloned();
        if size(delta.object()) != delta.old.as_ref().and_then(size) {
            enqueue.add(delta.object().key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        if let Some(claim) = caches.get::<PersistentVolumeClaim>(&key.namespace, &key.name)
            && pending_size(claim).is_some()
        {
            let text = "waiting for an external controller to expand this PVC";
            recorder.event(
                ctx,
                &claim.clone().into(),
                EventType::Normal,
                "ExternalExpanding",
                text,
            );
        }
        Plan::none()
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}
