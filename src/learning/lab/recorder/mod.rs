//! Reads a cluster again and again, and writes what it sees into a [`Recording`].
//!
//! Each kind of lane has a file. What comes from the `store` and from the trace of `causes` has its
//! exact time. Elections and full volumes are timed only as exactly as the cluster is observed.

mod causes;
mod claims;
mod clients;
mod control_plane;
mod data;
mod events;
mod findings;
mod latency;
mod machines;
mod pods;
mod probes;
mod quotas;
mod services;
mod stops;
mod store;
mod workloads;

use std::sync::Arc;

use podlab_cluster::{Cluster, Fault};
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_explain::diagnosis::stand_in_images;
use podlab_model::{Kind, ObjectKey, Pod};

pub(crate) use causes::{Action, actions, is_by_command};
pub use findings::is_troubled;
pub(crate) use findings::{Finding, Findings, cause_of, diagnosis_of, first_trouble, trouble_in};
pub(crate) use machines::toleration_of;
pub(crate) use probes::SILENCE_MIN;
pub(crate) use services::{Backend, is_dns_used};
pub(crate) use workloads::LASTING_KINDS;
pub use workloads::is_rolled_out;

use crate::recording::{Fact, Recording, Subject};
use clients::Clients;
use control_plane::ControlPlane;
use data::Data;
use machines::Machines;
use pods::Pods;
use probes::Probes;
use services::Services;
use stops::Stops;
use store::{Cursor, Write};

/// Most happens this soon after somebody has acted.
const BUSY_TIME: SimDuration = SimDuration::from_secs(10);

#[derive(Clone)]
pub(crate) struct Recorder {
    pub(crate) recording: Recording,
    cursor: Cursor,
    machines: Machines,
    pods: Pods,
    services: Services,
    probes: Probes,
    stops: Stops,
    data: Data,
    control_plane: ControlPlane,
    clients: Clients,
}

impl Recorder {
    pub(crate) fn new(cluster: &Cluster) -> Self {
        let now = cluster.now();
        let mut recording = Recording::new(now);
        recording.secrets.learn(cluster);
        let mut recorder = Self {
            cursor: Cursor::at(cluster),
            machines: Machines::default(),
            pods: Pods::default(),
            services: Services::default(),
            probes: Probes::default(),
            stops: Stops::default(),
            data: Data::default(),
            control_plane: ControlPlane::of(cluster),
            clients: Clients::new(cluster, &mut recording),
            recording,
        };

        let Self { machines, pods, control_plane, recording, .. } = &mut recorder;
        machines.observe(cluster, now, recording);
        control_plane.observe(cluster, None, recording);
        pods.list(cluster, machines, recording);
        for write in store::list(cluster, false) {
            recorder.apply(cluster, &write);
        }

        recorder.pods.workloads.age(&mut recorder.recording);
        claims::measure(cluster, &recorder.pods, &mut recorder.recording);
        recorder.data = Data::new(cluster, &recorder.pods, &mut recorder.recording);
        recorder.probes.observe(
            cluster,
            &recorder.services,
            &recorder.pods,
            &mut recorder.recording,
        );
        recorder.recording.forget_history();
        recorder
    }

    /// How much time may pass until the next observation.
    pub(crate) fn interval(&self, acted_at: SimTime) -> SimDuration {
        let is_busy = self.recording.until < acted_at + BUSY_TIME;
        SimDuration::from_millis(if is_busy { 200 } else { 1_000 })
    }

    /// The faults and commands that the next observation will pass.
    pub(crate) fn new_actions(&self, cluster: &Cluster) -> Vec<Action> {
        actions(cluster, self.cursor.causes).collect()
    }

    /// How much of the trace it has read.
    pub(crate) fn causes_seen(&self) -> usize {
        self.cursor.causes
    }

    /// Adds what somebody has done, or what has come of a command.
    pub(crate) fn note(&mut self, at: SimTime, fact: Fact) {
        let lane = self.recording.lane(Subject::Timeline);
        self.recording.say(at, lane, fact);
    }

    /// Takes in what has happened since the last call.
    pub(crate) fn observe(&mut self, cluster: &Cluster) {
        let (trace, seen) = (cluster.trace(), self.cursor.causes);
        let writes = self.cursor.advance(cluster, &self.recording);
        if !writes.is_empty() {
            self.recording.secrets.learn(cluster);
        }

        // No write tells that a machine has lost its power, but the fault that did it has a time.
        // One of this very instant is seen in the app, but only at the next look in `podlab run`.
        let faults = trace.iter_from(seen).filter(|(id, _)| trace.detail::<Fault>(*id).is_some());
        let times = Vec::from_iter(faults.map(|(_, cause)| cause.at));
        let fault_at = times.iter().rfind(|at| **at < cluster.now()).or(times.last()).copied();
        let switched_at = fault_at.unwrap_or(cluster.now());
        let (earlier, later) = writes.split_at(writes.partition_point(|it| it.at < switched_at));

        self.pods.forget_removed();
        earlier.iter().for_each(|write| self.apply(cluster, write));
        let switched = self.machines.observe(cluster, switched_at, &mut self.recording);
        self.pods.follow_machines(switched_at, &switched, &self.machines, &mut self.recording);
        later.iter().for_each(|write| self.apply(cluster, write));

        let Self { recording, machines, pods, stops, .. } = self;
        let mut reader = causes::Reader { cluster, machines, pods, stops, recording };
        for (id, cause) in trace.iter_from(seen) {
            reader.read(id, cause);
        }

        stops.observe(cluster, recording);
        pods.find_blocking_budgets(cluster, machines, recording);
        claims::measure(cluster, pods, recording);
        self.data.observe(cluster, pods, recording);
        self.services.examine(cluster, recording);
        self.probes.observe(cluster, &self.services, pods, recording);
        self.control_plane.observe(cluster, fault_at, recording);
        self.clients.observe(cluster, recording);
        recording.until = cluster.now();
        self.list_waits(cluster);
    }

    fn apply(&mut self, cluster: &Cluster, write: &Write) {
        let Self { recording, machines, pods, services, .. } = self;
        match write.key.kind {
            Kind::Node => machines.apply(cluster, write, recording),
            Kind::Pod => pods.apply(cluster, write, machines, recording),
            Kind::EndpointSlice => services.apply(write, pods, recording),
            Kind::PersistentVolumeClaim => claims::apply(write, pods, recording),
            Kind::PersistentVolume => claims::apply_volume(write, recording),
            Kind::ResourceQuota => quotas::apply(write, recording),
            Kind::Event => events::apply(cluster, write, pods, recording),
            Kind::Service => services.note_edit(write),
            Kind::Secret => {}
            _ => pods.workloads.apply(write, recording),
        }
    }

    /// The most pressing stand first. Without controllers, their timers do not run.
    fn list_waits(&mut self, cluster: &Cluster) {
        let mut waits = self.stops.waits();
        waits.extend(self.control_plane.waits(&mut self.recording));
        if self.control_plane.has_controllers() {
            waits.extend(self.machines.waits(&mut self.recording));
            let add_ons = self.services.missed_add_ons(cluster, &self.pods, &self.recording);
            waits.extend(self.pods.waits(&add_ons, &self.machines, &self.recording));
        }
        self.recording.waits = waits;
    }

    /// The workloads that are behind a Service.
    pub(crate) fn backends(&self, cluster: &Cluster) -> SortedMap<ObjectKey, Backend> {
        self.services.backends(cluster, &self.pods)
    }

    /// Looks for the test records even where no process has changed, since a command can delete one.
    pub(crate) fn verify_data(&mut self, cluster: &Cluster) {
        self.data.verify(cluster, &self.pods, &mut self.recording);
    }

    /// Whether something may go wrong in this cluster even if nobody acts.
    pub(crate) fn is_unsettled(&self, cluster: &Cluster) -> bool {
        let mut states = self.recording.lanes().map(|(_, lane)| &lane.last().state);
        let recently = cluster.now().saturating_sub(BUSY_TIME);
        states.any(|state| {
            state.is_unwell() || state.pod().is_some_and(|pod| pod.is_deleted || pod.restarts > 0)
        }) || cluster
            .loads()
            .iter()
            .any(|load| load.last_failure().is_some_and(|(at, _)| at > recently))
    }

    pub(crate) fn pods_of(&self, workload: &ObjectKey) -> impl Iterator<Item = &Arc<Pod>> {
        self.pods.of(workload)
    }

    /// For the end of a recording, when they will never be counted otherwise.
    pub(crate) fn count_open_requests(&mut self, cluster: &Cluster) {
        self.clients.count_open_requests(cluster, &mut self.recording);
    }

    /// The images of a workload for which a stand-in runs.
    pub(crate) fn stand_ins(&self, cluster: &Cluster, workload: &ObjectKey) -> Vec<String> {
        let images = self.pods.of(workload).flat_map(|pod| stand_in_images(cluster, pod));
        Vec::from_iter(SortedSet::from_iter(images))
    }
}
