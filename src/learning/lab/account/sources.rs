//! All that is known of one cluster, and how far it has been read. An account has one for the
//! cluster with the failure, and may have another for its control.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Subject;
use podlab_model::core::Event;
use podlab_model::{Kind, ObjectKey};

use super::chronicle::Chronicle;
use super::control_plane::ControlPlane;
use super::fact::Fact;
use super::objects::Objects;
use super::stops::Stops;
use super::{causes, writes};

/// A little more than the six minutes after which a disk is detached by force.
const DETACH_TIME: SimDuration = SimDuration::from_secs(400);

#[derive(Clone, Debug)]
pub(super) struct Sources {
    pub(super) objects: Objects,
    pub(super) stops: Stops,
    pub(super) control_plane: ControlPlane,
    pub(super) causes_seen: usize,
    attach_failed_at: Option<SimTime>,
}

impl Sources {
    pub(super) fn of(cluster: &Cluster) -> Self {
        Self {
            objects: Objects::of(cluster),
            stops: Stops::default(),
            control_plane: ControlPlane::of(cluster),
            causes_seen: cluster.trace().len(),
            attach_failed_at: None,
        }
    }

    /// Reads what is new in the store and in the trace.
    pub(super) fn read(&mut self, cluster: &Cluster, chronicle: &mut Chronicle) {
        for write in self.objects.take_writes(cluster) {
            self.objects.apply(&write);
            writes::tell(cluster, &write, &self.objects, chronicle);
            if let Some(event) = write.new.as_ref().and_then(|new| new.get::<Event>()) {
                self.note_attachment(write.at, event);
            }
        }

        let Self { objects, stops, .. } = self;
        let mut reader = causes::Reader { cluster, objects, stops, chronicle };
        for (id, cause) in cluster.trace().iter_from(self.causes_seen) {
            reader.read(id, cause);
        }
        self.causes_seen = cluster.trace().len();
    }

    fn note_attachment(&mut self, at: SimTime, event: &Event) {
        if event.message.as_ref().is_some_and(|it| it.starts_with("Multi-Attach")) {
            self.attach_failed_at.get_or_insert(at);
        } else if event.reason.as_deref() == Some("SuccessfulAttachVolume") {
            self.attach_failed_at = None;
        }
    }

    /// The waits of Kubernetes that end by themselves, the most pressing first. Those for an eviction
    /// or a disk do not matter to a cluster that `is_well`.
    pub(super) fn waits(
        &self,
        cluster: &Cluster,
        focus: Option<&ObjectKey>,
        is_well: bool,
    ) -> Vec<Fact> {
        let mut waits = Vec::from_iter(self.control_plane.wait());
        if !self.control_plane.has_controllers() {
            return waits;
        }

        waits.extend(self.objects.waits_for_heartbeats(cluster));
        if !is_well {
            let now = cluster.now();
            let is_detaching = self.attach_failed_at.is_some_and(|at| now < at + DETACH_TIME);
            waits.extend(self.objects.wait_for_eviction(now, focus));
            waits.extend(is_detaching.then_some(Fact::WaitsForDisk {}));
        }
        waits
    }

    /// All that is unwell, whoever is to blame, for *why* to look at.
    pub(super) fn suspects(&self) -> impl Iterator<Item = Subject> {
        let component = self.control_plane.unwell();
        let component = component.map(|component| Subject::Component { component, node: None });
        component.into_iter().chain(in_order_of_cause(self.objects.all_unwell()))
    }
}

/// A Service is mostly unwell because its workload is, so workloads come first.
pub(super) fn in_order_of_cause<'k>(
    keys: impl Iterator<Item = &'k ObjectKey>,
) -> impl Iterator<Item = Subject> {
    let (services, workloads): (Vec<_>, Vec<_>) = keys.partition(|key| key.kind == Kind::Service);
    workloads.into_iter().chain(services).cloned().map(Subject::Object)
}
