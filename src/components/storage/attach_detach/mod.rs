//! The attach/detach controller: asks drivers, by VolumeAttachments, to attach disks to the nodes
//! whose Pods need them, and tells the kubelets in `node.status.volumesAttached`.
//!
//! Models `pkg/controller/volume/attachdetach`.

mod attachment;
mod claim_users;
mod desired;

use std::sync::Arc;

use podlab_client::{Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Plan, Recorder};
use podlab_engine::{SimDuration, SortedMap, SortedSet};
use podlab_model::core::{AttachedVolume, Node, PersistentVolume};
use podlab_model::storage::VolumeAttachment;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use serde_json::json;

use crate::requests::patch_status;
use crate::volume_spec::{VolumeSpec, attachment_name};
use attachment::{Attachment, State};
pub use attachment::{is_ready, listed_volumes};
use claim_users::ClaimUsers;
use desired::DesiredVolume;

/// A node that waits for a disk is normally woken by its detach. This covers an attach that was
/// given up before it showed.
const BUSY_RETRY: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Debug, Default)]
pub struct AttachDetach {
    /// By node and device. It is ahead of the caches, so that two nodes are never granted the same
    /// disk.
    actual: SortedMap<Arc<str>, SortedMap<String, Attachment>>,
    is_populated: bool,
    claim_users: ClaimUsers,
    /// By node: the Pod UIDs and devices that wait for another node, and have had their
    /// Multi-Attach Event.
    waiting: SortedMap<Arc<str>, SortedSet<(String, String)>>,
}

impl Controller for AttachDetach {
    fn name(&self) -> &'static str {
        "attachdetach-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[
            Kind::Pod,
            Kind::Node,
            Kind::PersistentVolumeClaim,
            Kind::PersistentVolume,
            Kind::VolumeAttachment,
            Kind::CSIDriver,
        ]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        self.claim_users.observe(delta);
        if let Some(claim) = affected_claim(delta) {
            for node in self.claim_users.nodes(&claim) {
                enqueue.add(ObjectKey::new(Kind::Node, "", node));
            }
            return;
        }

        let mut add = |node: &str| enqueue.add(ObjectKey::new(Kind::Node, "", node));
        let changed = match delta.object() {
            Object::Pod(pod) if desired::may_need_disks(pod) => return add(pod.node_name()),
            Object::Node(node)
                if !listed_volumes(node).is_empty()
                    || self.actual.contains_key(node.metadata.name()) =>
            {
                node.metadata.name()
            }
            Object::Pod(_) | Object::Node(_) => return,
            Object::VolumeAttachment(attachment) => &attachment.spec.node_name,
            _ => {
                for pod in caches.all::<Pod>().filter(|pod| desired::may_need_disks(pod)) {
                    add(pod.node_name());
                }
                return;
            }
        };

        // The change may have freed a disk that another node waits for.
        add(changed);
        for node in self.waiting.keys() {
            add(node);
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        if !std::mem::replace(&mut self.is_populated, true) {
            self.populate(caches, ctx);
        }

        let node = caches.get::<Node>("", &key.name);
        let desired = node.map(|_| desired::volumes_of(&key.name, caches)).unwrap_or_default();
        // Taken out of the map, so that `grant` sees only the other nodes.
        let mut own = self.actual.remove(&key.name).unwrap_or_default();
        own.retain(|_, attachment| !attachment.is_gone(caches));
        let new: Vec<_> = desired.iter().filter(|(device, _)| !own.contains_key(*device)).collect();
        own.extend(self.grant(key, new, caches, recorder, ctx));

        let next: Vec<_> = own
            .iter_mut()
            .map(|(device, attachment)| {
                attachment.advance(desired.get(device), caches, recorder, ctx)
            })
            .collect();
        let attached = own.iter().filter(|(_, attachment)| attachment.state == State::Attached);
        let attached: Vec<_> = attached
            .map(|(device, _)| AttachedVolume { name: device.clone(), device_path: String::new() })
            .collect();
        if !own.is_empty() {
            self.actual.insert(Arc::clone(&key.name), own);
        }

        // The kubelet must stop mounting a disk before the driver detaches it.
        let mut plan = if node.is_some_and(|node| listed_volumes(node) != attached) {
            Plan::call(patch_status(key, &json!({"volumesAttached": attached}), ctx))
        } else {
            Plan::none()
        };

        let timers = next.iter().filter_map(|next| next.wake_at).map(|at| at.since(ctx.now));
        plan.requeue_after =
            timers.chain(self.waiting.contains_key(&key.name).then_some(BUSY_RETRY)).min();
        plan.stage(
            next.into_iter()
                .filter_map(|next| Some(Call { request: next.request?, tag: 0 }))
                .collect(),
        )
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// The claim that has changed, or the one to which the changed volume belongs.
fn affected_claim(delta: &Delta) -> Option<ObjectKey> {
    let object = delta.object();
    if object.kind() == Kind::PersistentVolumeClaim {
        return Some(object.key());
    }

    let claim = object.get::<PersistentVolume>()?.spec.as_ref()?.claim_ref.as_ref()?;
    let namespace = claim.namespace.as_deref()?;
    let name = claim.name.as_deref()?;
    Some(ObjectKey::new(Kind::PersistentVolumeClaim, namespace, name))
}

impl AttachDetach {
    /// Recovers what the previous leader has attached, or begun to attach.
    fn populate(&mut self, caches: &Caches, ctx: &Ctx<'_>) {
        for object in caches.all::<VolumeAttachment>() {
            if let Some(device) =
                VolumeSpec::of_attachment(object, caches).and_then(|volume| volume.device())
                && attachment_name(&device, &object.spec.node_name) == object.metadata.name
            {
                self.adopt(&object.spec.node_name, &device, State::attaching(ctx.now));
            }
        }

        for node in caches.all::<Node>() {
            for volume in listed_volumes(node) {
                self.adopt(node.metadata.name(), &volume.name, State::Attached);
            }
        }
    }

    fn adopt(&mut self, node: &str, device: &str, state: State) {
        let attachment = Attachment::new(node, device, state);
        self.actual.entry(node.into()).or_default().insert(device.into(), attachment);
    }

    /// Begins to attach the volumes that no other node holds. For the others, records a
    /// Multi-Attach Event once per Pod.
    fn grant(
        &mut self,
        node: &ObjectKey,
        new: Vec<(&String, &DesiredVolume<'_>)>,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Vec<(String, Attachment)> {
        let reported = self.waiting.remove(&node.name).unwrap_or_default();
        let mut granted = Vec::new();
        for (device, desired) in new {
            // ReadWriteOnce is a limit on nodes, not on Pods. It holds until the detach is
            // complete.
            let holder = self.actual.iter().find(|(_, all)| {
                all.get(device).is_some_and(|attachment| !attachment.is_gone(caches))
            });
            let Some((holder, _)) = holder.filter(|_| !desired.volume.allows_multi_attach()) else {
                ctx.record("attach disk", node.path(), device.as_str());
                granted.push((
                    device.clone(),
                    Attachment::new(&node.name, device, State::attaching(ctx.now)),
                ));
                continue;
            };

            for pod in &desired.pods {
                let waiter = (pod.metadata.uid().to_owned(), device.clone());
                if !reported.contains(&waiter) {
                    let users =
                        desired::describe_users(device, holder, pod.metadata.namespace(), caches);
                    let message = format!(
                        "Multi-Attach error for volume \"{}\" {users}",
                        desired.volume.name
                    );
                    ctx.record("disk is busy", format!("nodes/{holder}"), message.as_str());
                    recorder.event(
                        ctx,
                        &Object::Pod(Arc::clone(pod)),
                        EventType::Warning,
                        "FailedAttachVolume",
                        message,
                    );
                }
                self.waiting.entry(Arc::clone(&node.name)).or_default().insert(waiter);
            }
        }
        granted
    }
}
