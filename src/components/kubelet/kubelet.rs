//! The kubelet of one node: receives changes, outcomes and timers, and passes them to Pod workers
//! and managers.
//!
//! Models the sync loop of `pkg/kubelet/kubelet.go`.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_client::{Ctx, Delta, Incoming, Informer, Recorder, Timer};
use podlab_engine::{CauseId, FastMap, SimDuration, Sort, VecMap};
use podlab_machine::MachineEvent;
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, Pod, Resource};

use crate::config::{KubeletConfig, NodeNetwork};
use crate::container::service_env::ServiceEnvCache;
use crate::eviction::{EvictionManager, Pressure};
use crate::host::Host;
use crate::image::gc::ImageGc;
use crate::node::default_labels;
use crate::node::ipam::Ipam;
use crate::node::lease::NodeLease;
use crate::node::shutdown::NodeShutdown;
use crate::node::status::{NodePreset, NodeStatusReporter};
use crate::object_cache::ObjectCache;
use crate::pod::pleg::Pleg;
use crate::pod::recovery;
use crate::pod::worker::{PodWorker, Source, Workers};
use crate::probe::control_plane::Components;
use crate::resources::admission::{self, Room};
use crate::resources::allocation::{self, Refusal};
use crate::resources::cpu_manager::CpuManager;
use crate::resources::preemption;
use crate::server::streams::Streams;
use crate::shared::{Owners, PodNumber, Scope, Shared};
use crate::static_pods;
use crate::static_pods::manifests::Manifests;
use crate::trace_path::TracePath;
use crate::volume::csi_node::CsiNodeReporter;

/// The informers of the kubelet.
const PODS: u16 = 0;
const SERVICES: u16 = 1;
const NODE: u16 = 2;
/// Every node relists at a different moment within a second.
const RELIST_PHASE_MAX: SimDuration = SimDuration::from_millis(999);

/// The kubelet of one node.
#[derive(Clone, Debug)]
pub struct Kubelet {
    pub(crate) shared: Shared,
    pub(crate) pods: Informer,
    /// The first changes of Pods wait here until both the Pods and the Node have been listed.
    early_changes: Option<Vec<Delta>>,
    pub(crate) workers: Workers,
    /// By the UID of the Pod.
    pub(crate) numbers: FastMap<Arc<str>, PodNumber>,
    next_number: PodNumber,
    pub(crate) node_status: NodeStatusReporter,
    pub(crate) csi_node: CsiNodeReporter,
    pub(crate) lease: NodeLease,
    pub(crate) eviction: EvictionManager,
    pub(crate) shutdown: Option<NodeShutdown>,
    pub(crate) manifests: Manifests,
}

impl Kubelet {
    #[must_use]
    pub fn new(config: impl Into<Arc<KubeletConfig>>) -> Self {
        let config = config.into();
        let node = Arc::clone(&config.node);
        let shared = Shared {
            cpus: CpuManager::new(config.settings.reserved_cpus),
            network: config.network.clone(),
            config,
            recorder: Recorder::new("kubelet"),
            ipam: Ipam::default(),
            services: Informer::new(SERVICES, Kind::Service),
            service_env: ServiceEnvCache::default(),
            node: Informer::new(NODE, Kind::Node).with_fields(format!("metadata.name={node}")),
            own_node: None,
            last_dns: None,
            objects: ObjectCache::default(),
            calls: VecMap::new(),
            owners: Owners::default(),
            pleg: Pleg::default(),
            streams: Streams::default(),
            resizes: BTreeSet::new(),
            silent: VecMap::new(),
            disks_changed: false,
            room: Room::default(),
            pressure: Pressure::default(),
            is_shutting_down: false,
            outage: None,
            log: Vec::new(),
            control_plane: Components::default(),
            redirects: VecMap::new(),
            image_gc: ImageGc::default(),
        };
        Self {
            shared,
            pods: Informer::new(PODS, Kind::Pod).with_fields(format!("spec.nodeName={node}")),
            early_changes: Some(Vec::new()),
            workers: Workers::new(),
            numbers: FastMap::default(),
            next_number: 0,
            node_status: NodeStatusReporter::default(),
            csi_node: CsiNodeReporter::default(),
            lease: NodeLease::default(),
            eviction: EvictionManager::default(),
            shutdown: None,
            manifests: Manifests::default(),
        }
    }

    #[must_use]
    pub(crate) fn node_name(&self) -> &Arc<str> {
        &self.shared.config.node
    }

    pub fn workers(&self) -> impl Iterator<Item = &PodWorker> {
        self.workers.values().map(Arc::as_ref)
    }

    /// For a kubelet that has not started, and whose Node does not exist.
    pub fn set_node_preset(&mut self, preset: NodePreset) {
        self.node_status.set_preset(preset);
    }

    /// Starts the process. It remembers nothing: containers that still run are adopted when their
    /// Pod is read.
    pub fn start(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        self.pods.start(ctx);

        let mut scope = scope(&mut self.shared, host, ctx);
        let phase = scope.ctx.random.between(SimDuration::ZERO, RELIST_PHASE_MAX);
        scope.shared.pleg.set_phase(phase);
        scope.shared.services.start(scope.ctx);
        scope.shared.node.start(scope.ctx);
        scope.shared.cpus.start(scope.machine);

        self.node_status.start(&mut scope);
        self.lease.start(&mut scope);

        // Node plugins that outlived the previous kubelet register again.
        let running: Vec<_> = scope
            .machine
            .sandboxes()
            .flat_map(|one| one.containers.values())
            .map(|one| one.id)
            .collect();
        self.csi_node.update(running.into_iter(), &mut scope);

        self.check_manifests(host, ctx);
        self.remove_static_orphans(host, ctx);
    }

    /// Handles a message from the API server, or a timer.
    pub fn handle(&mut self, incoming: Incoming, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        if self.shared.outage.is_some() {
            return self.handle_without_runtime(incoming, host, ctx);
        }

        self.dispatch(incoming, host, ctx);
        // Any message can have ended a Pod, whose name or resources another one waits for.
        self.start_waiting_manifests(host, ctx);
        self.try_resizes(host, ctx);
    }

    pub(crate) fn dispatch(&mut self, incoming: Incoming, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        match incoming {
            Incoming::Timer(timer) if timer.purpose != Timer::INFORMER => {
                return self.on_timer(timer, host, ctx);
            }
            Incoming::Response { ticket: call_id, ref outcome } => {
                if let Some(call) = self.shared.calls.remove(&call_id) {
                    return self.on_outcome(call, outcome, host, ctx);
                }
            }
            _ => {}
        }

        // What is left belongs to one of the informers.
        if self.pods.expects(&incoming) {
            let deltas = self.pods.handle(incoming, ctx);
            match &mut self.early_changes {
                Some(early) => early.extend(deltas),
                None => self.on_pod_changes(deltas, host, ctx),
            }
            return self.take_first_pods(host, ctx);
        }

        if self.shared.services.expects(&incoming) {
            self.shared.services.handle(incoming, ctx);
            return;
        }

        if self.shared.node.expects(&incoming) {
            self.on_node(incoming, host, ctx);
            return self.take_first_pods(host, ctx);
        }

        if self.shared.objects.expects(&incoming) {
            self.on_objects(incoming, host, ctx);
        }
    }

    /// Admission needs the Node, and begins with the oldest Pod. Source: `NewSourceApiserver`,
    /// `HandlePodAdditions`.
    fn take_first_pods(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let are_listed = self.pods.has_synced() && self.shared.node.has_synced();
        let Some(mut deltas) = self.early_changes.take_if(|_| are_listed) else { return };

        self.end_orphans(host, ctx);
        deltas.stable_sort_by_key(|delta| delta.object().created_at());
        self.on_pod_changes(deltas, host, ctx);
    }

    fn on_pod_changes(&mut self, deltas: Vec<Delta>, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        for delta in deltas {
            ctx.cause = delta.cause;
            // A new list shows a Pod that was replaced under its name as one change.
            if let Some(old) = delta.old.as_ref().and_then(Object::get::<Pod>)
                && old.metadata.uid() != delta.object().uid()
            {
                self.on_pod(old, true, host, ctx);
            }
            if let Some(pod) = delta.object().get::<Pod>() {
                self.on_pod(pod, delta.is_removal(), host, ctx);
            }
        }
    }

    /// Stops and removes what is left of the Pods that were deleted while no kubelet ran.
    fn end_orphans(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let is_orphan = |uid: &str| {
            !self.numbers.contains_key(uid) && self.pods.store().iter().all(|pod| pod.uid() != uid)
        };
        self.shared.cpus.release_all(&is_orphan, host.machine);

        let running = recovery::running_orphans(&is_orphan, host.machine);
        let has_stopped =
            |uid: &str| is_orphan(uid) && running.iter().all(|pod| pod.metadata.uid() != uid);
        recovery::remove_orphans(&has_stopped, host.machine, ctx);

        for pod in running {
            let worker = self.new_worker(Arc::new(pod), Source::Api, host, ctx);
            let number = self.insert_worker(worker);
            self.with_worker(number, host, ctx, PodWorker::on_deleted_from_api);
        }
    }

    /// Handles what has happened on the machine, such as exits of containers and ends of pulls.
    pub fn on_machine(
        &mut self,
        events: Vec<MachineEvent>,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        if let Some(outage) = &mut self.shared.outage {
            return outage.hold_events(events);
        }
        host.volumes.sync_disks(host.machine);

        let started = events.iter().filter_map(|event| match event.what {
            podlab_machine::MachineEventKind::ContainerStarted { container } => Some(container),
            _ => None,
        });
        self.csi_node.update(started, &mut scope(&mut self.shared, host, ctx));

        for event in events {
            ctx.cause = event.cause;
            self.on_machine_event(&event.what, host, ctx);
        }

        self.check_manifests(host, ctx);
        self.try_resizes(host, ctx);
    }

    /// The state of the network plugin has changed.
    pub fn set_network(&mut self, network: NodeNetwork, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        self.shared.network = network;
        self.node_status.report(&mut scope(&mut self.shared, host, ctx));
    }

    /// Begins a graceful shutdown of the machine. Returns whether it has to wait for Pods.
    pub fn shut_down(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) -> bool {
        // Without the runtime no Pod can be stopped.
        if self.shutdown.is_none() && self.shared.outage.is_none() {
            let mut scope = scope(&mut self.shared, host, ctx);
            self.shutdown = NodeShutdown::begin(&self.workers, &mut scope);
            self.node_status.report(&mut scope);
        }
        self.shutdown.is_some()
    }

    /// Whether all Pods have ended and the machine can be turned off. Returns `true` only once.
    pub fn take_shutdown_done(&mut self) -> bool {
        self.shutdown.as_mut().is_some_and(|shutdown| std::mem::take(&mut shutdown.is_done))
    }

    /// Runs `action` for one Pod, and forgets the Pod if it has finished.
    pub(crate) fn with_worker<R>(
        &mut self,
        number: PodNumber,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
        action: impl FnOnce(&mut PodWorker, &mut Scope<'_, '_>) -> R,
    ) -> Option<R> {
        let worker = Arc::make_mut(self.workers.get_mut(&number)?);
        let result = action(worker, &mut scope(&mut self.shared, host, ctx));
        self.after_worker(number, host, ctx);
        Some(result)
    }

    /// What follows every action of a worker. It is not generic, so that it is compiled once.
    fn after_worker(&mut self, number: PodNumber, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let worker = Arc::make_mut(self.workers.get_mut(&number).expect("the worker has just run"));
        let mut scope = scope(&mut self.shared, host, ctx);
        worker.take_immediate_steps(&mut scope);

        if worker.is_finished() {
            worker.forget(&mut scope);
            if let Some(worker) = self.workers.remove(&number) {
                self.numbers.swap_remove(worker.pod.metadata.uid());
            }
        }

        // The attach/detach controller does not detach a disk that the Node lists as in use.
        if std::mem::take(&mut scope.shared.disks_changed) {
            let mounted = self.workers.values().flat_map(|worker| worker.volumes.mounted.values());
            let devices =
                mounted.filter_map(|mounted| mounted.device.as_ref().map(ToString::to_string));
            self.node_status.set_volumes_in_use(devices, &mut scope);
        }
    }

    fn on_pod(&mut self, pod: &Arc<Pod>, is_gone: bool, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        // A mirror Pod only shows a static Pod in the API; it never runs itself.
        if static_pods::is_mirror(pod) {
            self.on_mirror(pod, is_gone, host, ctx);
            return;
        }

        let cause = ctx.cause;
        match self.numbers.get(pod.metadata.uid()).copied() {
            Some(number) if is_gone => {
                self.with_worker(number, host, ctx, PodWorker::on_deleted_from_api);
            }
            Some(number) => {
                self.with_worker(number, host, ctx, |worker, scope| {
                    worker.update(Arc::clone(pod), cause, scope)
                });
            }
            None if is_gone => {}
            None => self.add_pod(Arc::clone(pod), Source::Api, host, ctx),
        }
    }

    /// Gives a Pod its worker, and admits or rejects it.
    pub(crate) fn add_pod(
        &mut self,
        pod: Arc<Pod>,
        source: Source,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let worker = self.new_worker(pod, source, host, ctx);
        let mut scope = scope(&mut self.shared, host, ctx);
        let verdict = admission::decide(&worker, &self.workers, &mut scope);
        let number = self.insert_worker(worker);

        for victim in verdict.iter().flatten() {
            self.with_worker(*victim, host, ctx, preemption::preempt);
        }
        self.with_worker(number, host, ctx, |worker, scope| match verdict {
            Err(rejection) => worker.reject(&rejection, scope),
            Ok(_) if worker.pod.metadata.is_terminating() => worker.terminate(scope),
            Ok(_) => worker.sync(scope),
        });
    }

    /// The worker takes over what an earlier kubelet has left of its Pod.
    fn new_worker(
        &mut self,
        pod: Arc<Pod>,
        source: Source,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) -> PodWorker {
        let number = self.next_number;
        self.next_number += 1;
        let cause = ctx.record("sync pod", TracePath::of(&pod), "");

        let mut worker = PodWorker::new(number, pod, source, ctx.now, cause);
        recovery::adopt_running(&mut worker, &mut scope(&mut self.shared, host, ctx));
        worker
    }

    fn insert_worker(&mut self, worker: PodWorker) -> PodNumber {
        let number = worker.number;
        if worker.resize.wanted.is_some() {
            self.shared.resizes.insert(number);
        }
        self.shared.room.take(&worker.requests);
        self.numbers.insert(worker.pod.metadata.shared_uid(), number);
        self.workers.insert(number, Arc::new(worker));
        number
    }

    fn on_node(&mut self, incoming: Incoming, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let deltas = self.shared.node.handle(incoming, ctx);
        let is_first_sight = self.shared.own_node.is_none();
        self.shared.own_node =
            self.shared.node.store().get("", self.node_name()).and_then(Node::of).cloned();

        for delta in deltas {
            let node = delta.new.as_ref().and_then(|object| object.get::<Node>());
            ctx.cause = delta.cause;
            if let Some(node) = node {
                let mut scope = scope(&mut self.shared, host, ctx);
                default_labels::restore(node, is_first_sight, &mut scope);
            }
            self.node_status.on_node(node, &mut scope(&mut self.shared, host, ctx));
            // The Node lists the attached volumes, and static Pods need its UID.
            let numbers: Vec<PodNumber> = self
                .workers
                .values()
                .filter(|worker| worker.waits_for_node())
                .map(|worker| worker.number)
                .collect();
            for number in numbers {
                self.with_worker(number, host, ctx, |worker, scope| worker.node_changed(scope));
            }
        }
    }

    /// Wakes the workers that use an object which has been read or has changed.
    fn on_objects(&mut self, incoming: Incoming, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let (deltas, numbers) = self.shared.objects.handle(incoming, ctx);
        ctx.cause = deltas.first().map_or(CauseId::NONE, |delta| delta.cause);
        for number in numbers {
            self.with_worker(number, host, ctx, |worker, scope| worker.on_object(scope));
        }
    }

    /// Decides on the pending resizes.
    fn try_resizes(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        if self.shared.resizes.is_empty() {
            return;
        }

        for number in allocation::in_order(&self.shared.resizes, &self.workers) {
            let decision =
                allocation::decide(number, &self.workers, &scope(&mut self.shared, host, ctx));
            // A deferred resize may fit later. An infeasible one never does.
            if !matches!(decision, Some(Err(Refusal::Deferred(_)))) {
                self.shared.resizes.remove(&number);
            }
            if let Some(decision) = decision {
                self.with_worker(number, host, ctx, |worker, scope| {
                    worker.on_resize_decided(decision, scope)
                });
            }
        }
    }
}

/// Borrows what the parts of the kubelet need.
pub(crate) fn scope<'a, 'c>(
    shared: &'a mut Shared,
    host: &'a mut Host<'_>,
    ctx: &'a mut Ctx<'c>,
) -> Scope<'a, 'c> {
    Scope { shared, machine: &mut *host.machine, volumes: &mut *host.volumes, ctx }
}
