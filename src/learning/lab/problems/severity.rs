//! How grave a group of symptoms is, and which workloads it takes down.

use podlab_model::{Kind, ObjectKey};
use podlab_picture::Mark;
use podlab_picture::lane::{NodeState, Power};
use podlab_picture::pod::{Hindrance, PodCard};
use podlab_picture::symptom::Symptom;
use podlab_picture::workload::{Progress, Workload};

use super::grouping::{Group, client_of, object_of, pod_of};
use super::masters::{is_outage, own_stopped_parts};
use super::sight::{Sight, node_key};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// It would fail on a real cluster.
    #[default]
    Error,
    /// It does no harm yet, or it rests on something that podlab does not know.
    Warning,
    /// A Pod stops or starts, and nothing is in its way. That is not a problem.
    Progress,
}

impl Severity {
    /// Its name in JSON, and in the variants of texts.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Warning => "warning",
            Self::Progress => "progress",
        }
    }
}

impl Group {
    /// With what follows from it.
    pub(super) fn severity(&self, sight: &Sight<'_>) -> Severity {
        let is_noticed = |effect: &Symptom| {
            client_of(effect).is_some()
                || matches!(effect, Symptom::Call { .. } | Symptom::Unscheduled { .. })
        };
        let has_effects = self.effects.iter().any(is_noticed)
            || !self.cut_off(sight).is_empty()
            || !self.without_ready_pod(sight).is_empty();
        if has_effects { Severity::Error } else { self.own_severity(sight) }
    }

    /// That of its head alone.
    #[must_use]
    pub fn own_severity(&self, sight: &Sight<'_>) -> Severity {
        let (head, picture) = (&self.head.symptom, sight.picture);
        let error_if = |is_so| if is_so { Severity::Error } else { Severity::Progress };
        if let Some(pod) = pod_of(head).and_then(|pod| picture.pod(pod)) {
            return self.severity_of_pod(pod);
        }

        match head {
            _ if is_outage(head) => Severity::Error,
            Symptom::Master { machine } => {
                let master = picture.control_plane.as_ref().zip(picture.master(&node_key(machine)));
                let is_joining = master.is_some_and(|(plane, own)| {
                    own.power == Power::On && own_stopped_parts(plane, machine).is_empty()
                });
                if is_joining { Severity::Progress } else { Severity::Warning }
            }
            Symptom::NodeNotReady { node, .. } | Symptom::Restricted { node } => {
                match picture.lane(node) {
                    // Only a master has no lane.
                    None => Severity::Warning,
                    Some(lane) if lane.power != Power::On => Severity::Error,
                    Some(lane) if lane.state == NodeState::Cordoned => Severity::Warning,
                    Some(lane) => error_if(
                        matches!(lane.state, NodeState::Pressure(_))
                            || self.is_unwell()
                            || sight.is_secret,
                    ),
                }
            }
            Symptom::Claim { claim }
                if picture
                    .claim(claim)
                    .is_some_and(|claim| claim.status.as_deref() == Some("Terminating")) =>
            {
                Severity::Warning
            }
            Symptom::Lacking { .. } => error_if(self.is_unwell()),
            Symptom::Slow { .. } | Symptom::Unanswered { .. } if sight.is_secret => Severity::Error,
            Symptom::Unanswered { .. }
                if self.head.diagnosis.as_ref().is_some_and(|found| found.links.len() > 1) =>
            {
                Severity::Error
            }
            Symptom::Ailing { .. }
            | Symptom::QuotaFull { .. }
            | Symptom::Held { .. }
            | Symptom::Unlisted { .. }
            | Symptom::Slow { .. }
            | Symptom::Unanswered { .. } => Severity::Warning,
            _ => Severity::Error,
        }
    }

    fn severity_of_pod(&self, pod: &PodCard) -> Severity {
        match self.head.symptom {
            Symptom::Unscheduled { has_reasons: false, .. }
                if self.head.diagnosis.is_some() && !self.is_unwell() =>
            {
                Severity::Progress
            }
            Symptom::Unscheduled { .. } | Symptom::Failing { .. } => Severity::Error,
            Symptom::Unready { .. } if self.is_unwell() || pod.mark == Mark::Unknown => {
                Severity::Error
            }
            Symptom::Unstable { .. } => Severity::Warning,
            Symptom::Terminating { .. } if pod.hindrance == Some(Hindrance::Finalizer) => {
                Severity::Warning
            }
            _ => Severity::Progress,
        }
    }

    /// The workloads with a Pod on the machine of its head, if that is off or cut off.
    pub fn stranded<'s>(&self, sight: &Sight<'s>) -> impl Iterator<Item = &'s Workload> + use<'s> {
        let node = object_of(&self.head.symptom)
            .filter(|key| key.kind == Kind::Node && sight.is_silent(&key.name));
        let bands = sight.picture.bands.iter().filter(|band| !band.is_system);
        bands.flat_map(|band| band.workloads()).filter(move |workload| {
            let is_there = |pod: &PodCard| {
                !pod.has_ended && pod.node.as_ref() == node.as_ref().map(|key| &key.name)
            };
            node.is_some() && workload.pods.iter().any(is_there)
        })
    }

    /// Those of them that have no ready Pod elsewhere.
    #[must_use]
    pub fn cut_off<'s>(&self, sight: &Sight<'s>) -> Vec<&'s ObjectKey> {
        let is_usable = |pod: &PodCard| {
            pod.mark == Mark::Ready && pod.node.as_ref().is_none_or(|node| !sight.is_silent(node))
        };
        let cut_off = self
            .stranded(sight)
            .filter(|workload| workload.has_all_cards() && !workload.pods.iter().any(is_usable));
        cut_off.map(|workload| &workload.id.0).collect()
    }

    /// The other workloads that it leaves without a ready Pod.
    #[must_use]
    pub fn without_ready_pod<'s>(&self, sight: &Sight<'s>) -> Vec<&'s ObjectKey> {
        // A Pod that is stopping may still serve, so its workload is left to the group of the new Pod.
        let suffering = [&self.head.symptom]
            .into_iter()
            .chain(&self.effects)
            .filter(|symptom| !matches!(symptom, Symptom::Terminating { .. }));
        let objects =
            suffering.filter_map(object_of).filter(|key| key.kind != Kind::PersistentVolumeClaim);

        let (cut_off, mut down) = (self.cut_off(sight), Vec::new());
        for workload in objects.filter_map(|key| sight.picture.workload(&key)) {
            let key = &workload.id.0;
            let is_down = matches!(workload.progress, Progress::Ready { ready: 0, wanted: 1.. });
            if is_down && !down.contains(&key) && !cut_off.contains(&key) {
                down.push(key);
            }
        }
        down
    }
}
