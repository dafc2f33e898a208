//! Binds a Pod to its node: first its volumes, then the Pod itself, while the scheduler continues
//! with other Pods.
//!
//! Models `bindingCycle` of `pkg/scheduler/schedule_one.go` and `plugins/defaultbinder`.

use std::sync::Arc;

use podlab_client::{
    Body, CallId, CauseDetail, Ctx, EventType, Outcome, Reason, Subresource, Timer, Verb,
};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::{Kind, Object};

use super::component::{Scheduler, TIMER_BINDING};
use super::framework::{ClusterEvent, VolumeReservation};
use super::queue::QueuedPod;

/// How long volumes may take. Source: `pkg/scheduler/apis/config/v1/defaults.go`,
/// `bindTimeoutSeconds`.
const VOLUME_TIMEOUT: SimDuration = SimDuration::from_secs(600);

/// Pods whose binding is in progress.
#[derive(Clone, Debug, Default)]
pub(super) struct Bindings {
    /// Pods that wait for their volumes, by UID.
    waiting: SortedMap<Arc<str>, Binding>,
    /// Requests that bind volumes, each with the UID of its Pod.
    writes: SortedMap<CallId, Arc<str>>,
    /// Requests that bind Pods.
    sent: SortedMap<CallId, Binding>,
    last_number: u64,
}

#[derive(Clone, Debug)]
struct Binding {
    /// Tells the timer of this binding from that of an earlier one of the same Pod.
    number: u64,
    queued: QueuedPod,
    node: Arc<str>,
    reservation: VolumeReservation,
}

impl Bindings {
    pub(super) fn is_sent(&self, call: CallId) -> bool {
        self.sent.contains_key(&call)
    }
}

impl Scheduler {
    /// Reserves volumes on the node, and binds the Pod as soon as they are bound.
    pub(super) fn begin_binding(&mut self, queued: QueuedPod, node: Arc<str>, ctx: &mut Ctx<'_>) {
        let reservation = self.reserve(&queued, &node);
        self.bindings.last_number += 1;
        let binding = Binding { number: self.bindings.last_number, queued, node, reservation };
        let pod = &binding.queued.info;

        if ctx.trace.is_recording() {
            let path = Object::from(Arc::clone(&pod.pod)).key().path();
            ctx.record_detail(path, CauseDetail::Bound { node: Arc::clone(&binding.node) });
        }

        if self.are_volumes_bound(&binding.reservation) {
            self.send_binding(binding, ctx);
            return;
        }

        // Provisioning can take minutes. The nomination shows others, and a new leader, where the
        // Pod is going.
        self.write_nominated_node(&Arc::clone(pod), &binding.node, ctx);
        for object in binding.reservation.updates.clone() {
            let request = ctx.request_with(Verb::Update, object);
            let call = ctx.send(request);
            self.bindings.writes.insert(call, Arc::clone(&binding.queued.info.uid));
        }

        ctx.timer(VOLUME_TIMEOUT, Timer::new(TIMER_BINDING, binding.number));
        self.bindings.waiting.insert(Arc::clone(&binding.queued.info.uid), binding);
    }

    /// Binds the Pods whose volumes have been bound meanwhile.
    pub(super) fn advance_bindings(&mut self, ctx: &mut Ctx<'_>) {
        let mut ready = Vec::new();
        for (uid, binding) in &self.bindings.waiting {
            if self.are_volumes_bound(&binding.reservation) {
                ready.push(Arc::clone(uid));
            }
        }

        for uid in ready {
            if let Some(binding) = self.bindings.waiting.remove(&uid) {
                self.send_binding(binding, ctx);
            }
        }
    }

    /// Returns `false` if the outcome belongs to something else.
    pub(super) fn on_binding_outcome(
        &mut self,
        call: CallId,
        outcome: &Outcome,
        ctx: &mut Ctx<'_>,
    ) -> bool {
        // A successful write of a volume or claim ends nothing: the Pod waits until the claim is
        // bound.
        if let Some(uid) = self.bindings.writes.remove(&call) {
            if let Err(status) = outcome
                && let Some(binding) = self.bindings.waiting.remove(&uid)
            {
                let text = format!(
                    "running PreBind plugin \"VolumeBinding\": binding volumes: {}",
                    status.message
                );
                self.binding_failed(binding, &text, ctx);
            }
            return true;
        }

        let Some(binding) = self.bindings.sent.remove(&call) else { return false };

        // In the trace, what follows belongs to the reason why the Pod was scheduled.
        ctx.cause = binding.queued.cause;
        match outcome {
            Ok(_) => {
                let pod = &binding.queued.info;
                let note = format!("Successfully assigned {} to {}", pod.full_name(), binding.node);
                let object = Object::from(Arc::clone(&pod.pod));
                let recorder = self.recorder_of(&Arc::clone(pod));
                recorder.event_series(
                    ctx,
                    &object,
                    EventType::Normal,
                    "Scheduled",
                    "Binding",
                    note,
                );
            }
            // The Pod was deleted, so there is nothing to report.
            Err(status) if status.is(Reason::NotFound) => self.release_node(&binding, ctx),
            Err(status) => {
                let text = format!("running Bind plugin \"DefaultBinder\": {}", status.message);
                self.binding_failed(binding, &text, ctx);
            }
        }
        true
    }

    /// The volumes of a Pod were not bound in time.
    pub(super) fn on_binding_deadline(&mut self, number: u64, ctx: &mut Ctx<'_>) {
        // The timer cannot be cancelled, so its binding may be long over.
        let late = self.bindings.waiting.iter().find(|(_, binding)| binding.number == number);
        let Some(uid) = late.map(|(uid, _)| Arc::clone(uid)) else { return };
        if let Some(binding) = self.bindings.waiting.remove(&uid) {
            let text = "running PreBind plugin \"VolumeBinding\": binding volumes: context deadline exceeded";
            self.binding_failed(binding, text, ctx);
        }
    }

    /// The Pod was deleted.
    pub(super) fn cancel_binding(&mut self, uid: &str) {
        if let Some(binding) = self.bindings.waiting.remove(uid) {
            self.unreserve(&binding.reservation);
        }
    }

    fn send_binding(&mut self, binding: Binding, ctx: &mut Ctx<'_>) {
        let pod = &binding.queued.info;
        let request = ctx.request(Verb::Create, Kind::Pod, pod.namespace()).named(pod.name());
        let request =
            request.part(Subresource::Binding).body(Body::Binding(Arc::clone(&binding.node)));
        let call = ctx.send(request);
        self.bindings.sent.insert(call, binding);
    }

    fn binding_failed(&mut self, binding: Binding, text: &str, ctx: &mut Ctx<'_>) {
        self.release_node(&binding, ctx);
        self.on_binding_error(binding.queued, text, ctx);
    }

    /// Releases the resources of a Pod that was not bound, so that other Pods can use them.
    fn release_node(&mut self, binding: &Binding, ctx: &mut Ctx<'_>) {
        self.unreserve(&binding.reservation);
        if self.cache.forget(&binding.queued.info.uid) {
            self.requeue_pods(&ClusterEvent::PodDeleted(Arc::clone(&binding.queued.info)), ctx);
        }
    }

    /// What all Reserve plugins have reserved for the Pod on this node.
    fn reserve(&mut self, queued: &QueuedPod, node: &str) -> VolumeReservation {
        let mut all = VolumeReservation::default();
        let Some(node) = self.cache.snapshot.node(node).cloned() else { return all };
        let profile = self.algorithm.profile_of(&queued.info);
        for (_, plugin) in profile.plugins() {
            if let Some(point) = plugin.as_reserve() {
                let reservation =
                    point.reserve(&queued.info, &node, &mut self.cache.snapshot.volumes);
                all.updates.extend(reservation.updates);
                all.assumed.extend(reservation.assumed);
                all.awaited.extend(reservation.awaited);
            }
        }
        all
    }

    fn unreserve(&mut self, reservation: &VolumeReservation) {
        let profile = Arc::clone(self.algorithm.profiles.first());
        for (_, plugin) in profile.plugins() {
            if let Some(point) = plugin.as_reserve() {
                point.unreserve(reservation, &mut self.cache.snapshot.volumes);
            }
        }
    }

    fn are_volumes_bound(&self, reservation: &VolumeReservation) -> bool {
        let profile = self.algorithm.profiles.first();
        let mut points = profile.plugins().filter_map(|(_, plugin)| plugin.as_pre_bind());
        points.all(|point| point.is_done(reservation, &self.cache.snapshot.volumes))
    }
}
