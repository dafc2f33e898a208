//! The problems of the control plane: which of them are one outage, and their words.

use podlab_cluster::ComponentName;
use podlab_picture::control_plane::{Ailment, ControlPlane, Duty, Machine, PARTS};
use podlab_picture::lane::Power;
use podlab_picture::problem::Problem;

use super::Severity;
use super::grouping::{Group, object_of};
use super::wording::{Words, list};
use crate::dashboard::scene::{Scene, node_key};
use crate::picture::control_plane::{ailment_text, part_name};

/// Whether it keeps the whole control plane, or one of its jobs, from working.
pub(super) fn is_outage(problem: &Problem) -> bool {
    matches!(
        problem,
        Problem::NoQuorum(_)
            | Problem::Idle(_)
            | Problem::Ailing { ailment: Ailment::NoSpace | Ailment::ExpiredCertificate, .. }
    )
}

/// Whether a chain of *why* that ends at this component is explained by the problem.
pub(super) fn concerns(problem: &Problem, component: ComponentName) -> bool {
    match problem {
        Problem::Idle(
            part @ (ComponentName::KubeScheduler | ComponentName::KubeControllerManager),
        ) => *part == component,
        _ if is_outage(problem) => PARTS.contains(&component),
        Problem::Ailing { part, .. } => *part == component,
        _ => false,
    }
}

/// Whether the row of `first` also tells of `other`.
pub(super) fn includes(scene: &Scene<'_>, first: &Problem, other: &Problem) -> bool {
    let Some(plane) = &scene.picture.control_plane else { return false };
    match (first, other) {
        (Problem::NoQuorum(_), Problem::Master { machine }) => {
            scene.is_silent(machine)
                || own_stopped_parts(plane, machine).iter().all(|part| *part == ComponentName::Etcd)
        }
        (Problem::Idle(part), Problem::Master { machine }) => {
            let duties = || plane.machines.iter().zip(plane.duties(*part));
            let has_standby = duties().any(|(_, duty)| duty == Duty::StandsBy);
            duties().any(|(own, duty)| {
                own.name == *machine
                    && (matches!(duty, Duty::StaleLease { .. })
                        || duty == Duty::Down && !has_standby)
            })
        }
        (Problem::Ailing { .. }, Problem::Master { machine }) => {
            is_outage(first) && !scene.is_silent(machine)
        }
        (_, Problem::Idle(part) | Problem::Ailing { part, .. }) if is_outage(first) => {
            let is_elected =
                matches!(part, ComponentName::KubeScheduler | ComponentName::KubeControllerManager);
            let is_own_cause = matches!(
                other,
                Problem::Ailing { ailment: Ailment::SlowDisk | Ailment::NearlyFull, .. }
            );
            concerns(first, *part) && !is_own_cause
                || is_elected && matches!(other, Problem::Idle(_))
        }
        (
            Problem::Master { .. },
            Problem::Ailing { ailment: Ailment::NoEtcd, .. }
            | Problem::Unnoticed { .. }
            | Problem::NodeNotReady { .. },
        ) => object_of(first) == object_of(other),
        _ => false,
    }
}

pub(super) fn words(scene: &Scene<'_>, group: &Group) -> Option<Words> {
    let (context, plane) = (&scene.context, scene.picture.control_plane.as_ref()?);
    let masters = group.peers.iter().filter_map(|peer| match peer {
        Problem::Master { machine } => fact(scene, plane, scene.master(&node_key(machine))?),
        _ => None,
    });
    let mut details = Vec::from_iter(masters);
    let members = || {
        let quorum = plane.quorum;
        let values = [
            ("up", quorum.connected.into()),
            ("all", quorum.voters.into()),
            ("needed", quorum.needed.into()),
        ];
        context.locale.with(
            if quorum.holds() { "status-quorum-holds" } else { "status-quorum-needs" },
            &values,
        )
    };

    let (summary, severity) = match &group.head.problem {
        Problem::NoQuorum(_) => {
            if plane.machines.len() > 1 {
                details.push(members());
            }
            (context.text("status-no-quorum"), Severity::Failure)
        }
        Problem::Idle(part) => {
            let mut parts = vec![*part];
            parts.extend(group.peers.iter().filter_map(|peer| {
                if let Problem::Idle(part) = peer { Some(*part) } else { None }
            }));
            let leases = plane
                .machines
                .iter()
                .filter_map(|machine| scene.countdown(&node_key(&machine.name)));
            let id = match parts[..] {
                [ComponentName::KubeApiserver, ..] => "status-no-api",
                [ComponentName::Etcd, ..] => "status-no-etcd-leader",
                [ComponentName::KubeScheduler] => "status-no-scheduler",
                [ComponentName::KubeControllerManager] => "status-no-controllers",
                _ => "status-no-leaders",
            };
            // The same sentence for every master says no more than that none runs.
            if details.len() == plane.machines.len()
                && plane.machines.iter().all(|machine| machine.power == Power::On)
            {
                details =
                    vec![context.sentence("status-stopped-everywhere", &[("part", part.as_str())])];
            }
            details.extend(leases.take(1).map(|countdown| {
                context.sentence("status-lease", &[("countdown", &countdown.to_string())])
            }));
            (context.text(id), Severity::Failure)
        }
        Problem::Ailing { ailment: Ailment::NoSpace, .. } => {
            (context.text("status-etcd-full"), Severity::Failure)
        }
        Problem::Ailing { ailment: Ailment::ExpiredCertificate, .. } => {
            (context.text("status-certificates"), Severity::Failure)
        }
        Problem::Ailing { part, machine, ailment } => {
            let (part, what) =
                (part_name(&scene.look(), *part), context.text(ailment_text(*ailment)));
            (
                context.sentence(
                    "status-ailing",
                    &[("part", &part), ("name", machine), ("what", &what)],
                ),
                Severity::Warning,
            )
        }
        Problem::Master { machine } => {
            if plane.quorum.holds() && plane.quorum.connected < plane.quorum.voters {
                details.push(members());
            }
            match fact(scene, plane, scene.master(&node_key(machine))?) {
                Some(fact) => (fact, Severity::Warning),
                None => (
                    context.sentence("status-master-joins", &[("name", machine)]),
                    Severity::Progress,
                ),
            }
        }
        _ => return None,
    };

    let detail = details.into_iter().reduce(|summary, detail| {
        context.sentence("status-with-detail", &[("summary", &summary), ("detail", &detail)])
    });
    Some(Words { severity, fact: summary, detail })
}

/// `None` if it has power and runs everything, and only has to catch up.
fn fact(scene: &Scene<'_>, plane: &ControlPlane, machine: &Machine) -> Option<String> {
    let name = ("name", &*machine.name);
    let stopped = own_stopped_parts(plane, &machine.name);
    match machine.power {
        Power::Off => Some(scene.context.sentence("status-off", &[name])),
        Power::CutOff => Some(scene.context.sentence("status-cut-off", &[name])),
        Power::On if stopped.is_empty() => None,
        Power::On => {
            let parts = list(scene, stopped.iter().map(|part| part.as_str().to_owned()).collect());
            let values = [
                ("name", (*machine.name).into()),
                ("parts", parts.into()),
                ("count", stopped.len().into()),
            ];
            Some(scene.context.locale.with("status-parts-down", &values))
        }
    }
}

/// The scheduler and the controller manager exit when they lose the API, so they count only while that works.
fn own_stopped_parts(plane: &ControlPlane, name: &str) -> Vec<ComponentName> {
    let machines = plane.machines.iter().filter(|machine| *machine.name == *name);
    let stopped =
        machines.flat_map(|machine| PARTS.into_iter().zip(machine.parts)).filter(|(part, duty)| {
            *duty == Duty::Down && (plane.quorum.holds() || *part == ComponentName::Etcd)
        });
    stopped.map(|(part, _)| part).collect()
}
