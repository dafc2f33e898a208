//! The problems of the control plane in words.

use podlab_cluster::ComponentName;
use podlab_lab::problems::{Group, own_stopped_parts};
use podlab_picture::control_plane::{Ailment, ControlPlane, Machine};
use podlab_picture::lane::Power;
use podlab_picture::symptom::Symptom;

use super::wording::{Words, list};
use crate::dashboard::scene::{Scene, node_key};
use crate::picture::control_plane::{ailment_text, part_name};

pub(super) fn words(scene: &Scene<'_>, group: &Group) -> Option<Words> {
    let (context, plane) = (&scene.context, scene.picture.control_plane.as_ref()?);
    let masters = group.peers.iter().filter_map(|peer| match peer {
        Symptom::Master { machine } => fact(scene, plane, scene.master(&node_key(machine))?),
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

    let summary = match &group.head.symptom {
        Symptom::NoQuorum(_) => {
            if plane.machines.len() > 1 {
                details.push(members());
            }
            context.text("status-no-quorum")
        }
        Symptom::Idle(part) => {
            let mut parts = vec![*part];
            parts.extend(group.peers.iter().filter_map(|peer| {
                if let Symptom::Idle(part) = peer { Some(*part) } else { None }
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
            context.text(id)
        }
        Symptom::Ailing { ailment: Ailment::NoSpace, .. } => context.text("status-etcd-full"),
        Symptom::Ailing { ailment: Ailment::ExpiredCertificate, .. } => {
            context.text("status-certificates")
        }
        Symptom::Ailing { part, machine, ailment } => {
            let (part, what) =
                (part_name(&scene.look(), *part), context.text(ailment_text(*ailment)));
            context
                .sentence("status-ailing", &[("part", &part), ("name", machine), ("what", &what)])
        }
        Symptom::Master { machine } => {
            if plane.quorum.holds() && plane.quorum.connected < plane.quorum.voters {
                details.push(members());
            }
            let fact = fact(scene, plane, scene.master(&node_key(machine))?);
            fact.unwrap_or_else(|| context.sentence("status-master-joins", &[("name", machine)]))
        }
        _ => return None,
    };

    let detail = details.into_iter().reduce(|summary, detail| {
        context.sentence("status-with-detail", &[("summary", &summary), ("detail", &detail)])
    });
    Some(Words { fact: summary, detail })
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
