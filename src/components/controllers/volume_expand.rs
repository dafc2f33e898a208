//! The expand controller. No in-tree volume can grow, so it only says that a claim waits for its
//! driver.
//!
//! Models `pkg/controller/volume/expand/expand_controller.go`.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, EventType, Plan, Recorder};
use podlab_model::claim::pending_size;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::csi_migration::driver_of;
use podlab_model::{Kind, Meta, Object, ObjectKey};

use crate::calls::status_update;

/// The annotation with the driver that expands a migrated volume.
const RESIZER: &str = "volume.kubernetes.io/storage-resizer";

#[derive(Clone, Debug)]
pub(crate) struct ExpandController;

impl Controller for ExpandController {
    fn name(&self) -> &'static str {
        "volume_expand"
    }

    fn account(&self) -> &'static str {
        "expand-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::PersistentVolumeClaim, Kind::PersistentVolume]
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
        let claim = caches.get::<PersistentVolumeClaim>(&key.namespace, &key.name);
        let Some(claim) = claim.filter(|claim| pending_size(claim).is_some()) else {
            return Plan::none();
        };

        let plugin = migrated_plugin(claim, caches);
        let text = match plugin {
            Some(plugin) => format!(
                "CSI migration enabled for {plugin}; waiting for external resizer to expand the pvc"
            ),
            None => "waiting for an external controller to expand this PVC".to_owned(),
        };
        recorder.event(ctx, &claim.clone().into(), EventType::Normal, "ExternalExpanding", text);

        let driver = plugin.map(driver_of);
        let Some(driver) = driver.filter(|_| claim.metadata.annotation(RESIZER) != driver) else {
            return Plan::none();
        };
        let mut marked = PersistentVolumeClaim::clone(claim);
        marked.metadata.annotations.get_or_insert_default().insert(RESIZER.into(), driver.into());
        Plan::call(status_update(marked, ctx))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// The in-tree plugin of the claim's volume, if a CSI driver has taken its place.
fn migrated_plugin(claim: &PersistentVolumeClaim, caches: &Caches) -> Option<&'static str> {
    let volume = caches.get::<PersistentVolume>("", claim.spec.as_ref()?.volume_name.as_ref()?)?;
    let spec = volume.spec.as_ref()?;
    let gce = spec.gce_persistent_disk.as_ref().map(|_| "kubernetes.io/gce-pd");
    gce.or(spec.aws_elastic_block_store.as_ref().map(|_| "kubernetes.io/aws-ebs"))
}
