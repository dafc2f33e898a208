//! Which symptoms of the control plane are one outage.

use podlab_cluster::ComponentName;
use podlab_picture::control_plane::{Ailment, ControlPlane, Duty, PARTS};
use podlab_picture::symptom::Symptom;

use super::grouping::object_of;
use super::sight::Sight;

/// Whether it keeps the whole control plane, or one of its jobs, from working.
pub(super) fn is_outage(symptom: &Symptom) -> bool {
    matches!(
        symptom,
        Symptom::NoQuorum(_)
            | Symptom::Idle(_)
            | Symptom::Ailing { ailment: Ailment::NoSpace | Ailment::ExpiredCertificate, .. }
    )
}

/// Whether a chain of *why* that ends at this component is explained by the symptom.
pub(super) fn concerns(symptom: &Symptom, component: ComponentName) -> bool {
    match symptom {
        Symptom::Idle(
            part @ (ComponentName::KubeScheduler | ComponentName::KubeControllerManager),
        ) => *part == component,
        _ if is_outage(symptom) => PARTS.contains(&component),
        Symptom::Ailing { part, .. } => *part == component,
        _ => false,
    }
}

/// Whether the row of `first` also tells of `other`.
pub(super) fn includes(sight: &Sight<'_>, first: &Symptom, other: &Symptom) -> bool {
    let Some(plane) = &sight.picture.control_plane else { return false };
    match (first, other) {
        (Symptom::NoQuorum(_), Symptom::Master { machine }) => {
            sight.is_silent(machine)
                || own_stopped_parts(plane, machine).iter().all(|part| *part == ComponentName::Etcd)
        }
        (Symptom::Idle(part), Symptom::Master { machine }) => {
            let duties = || plane.machines.iter().zip(plane.duties(*part));
            let has_standby = duties().any(|(_, duty)| duty == Duty::StandsBy);
            duties().any(|(own, duty)| {
                own.name == *machine
                    && (matches!(duty, Duty::StaleLease { .. })
                        || duty == Duty::Down && !has_standby)
            })
        }
        (Symptom::Ailing { .. }, Symptom::Master { machine }) => {
            is_outage(first) && !sight.is_silent(machine)
        }
        (_, Symptom::Idle(part) | Symptom::Ailing { part, .. }) if is_outage(first) => {
            let is_elected =
                matches!(part, ComponentName::KubeScheduler | ComponentName::KubeControllerManager);
            let is_own_cause = matches!(
                other,
                Symptom::Ailing { ailment: Ailment::SlowDisk | Ailment::NearlyFull, .. }
            );
            concerns(first, *part) && !is_own_cause
                || is_elected && matches!(other, Symptom::Idle(_))
        }
        (
            Symptom::Master { .. },
            Symptom::Ailing { ailment: Ailment::NoEtcd, .. }
            | Symptom::Unnoticed { .. }
            | Symptom::NodeNotReady { .. },
        ) => object_of(first) == object_of(other),
        _ => false,
    }
}

/// The scheduler and the controller manager exit when they lose the API, so they count only while that works.
#[must_use]
pub fn own_stopped_parts(plane: &ControlPlane, name: &str) -> Vec<ComponentName> {
    let machines = plane.machines.iter().filter(|machine| *machine.name == *name);
    let stopped =
        machines.flat_map(|machine| PARTS.into_iter().zip(machine.parts)).filter(|(part, duty)| {
            *duty == Duty::Down && (plane.quorum.holds() || *part == ComponentName::Etcd)
        });
    stopped.map(|(part, _)| part).collect()
}

/// The part of the control plane that *why* is asked about for an outage.
pub(super) fn component_of(outage: &Symptom) -> ComponentName {
    match outage {
        Symptom::Idle(part) => *part,
        _ => ComponentName::Etcd,
    }
}
