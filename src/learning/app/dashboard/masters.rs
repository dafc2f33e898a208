//! The headline of a control plane that has lost a master, a component or its quorum.

use podlab_cluster::ComponentName;
use podlab_engine::SimTime;
use podlab_lab::recording::{Ailment, Fact, Line, Subject};
use podlab_picture::control_plane::{ControlPlane, Duty, Machine, PARTS};
use podlab_picture::lane::Power;

use super::duration;
use super::report::{Headline, with_impact};
use super::scene::Scene;
use crate::picture::control_plane::{ailment_text, part_name};
use crate::symbols::Meaning;

/// `since` is when the first of the masters failed.
pub(super) fn headline(scene: &Scene<'_>, plane: &ControlPlane, since: SimTime) -> Headline {
    let lines = scene.recording().map_or(&[][..], |it| it.lines_in(scene.period_since(since)));
    let is_read_only = scene.state_of(&Subject::Api).is_some_and(|it| it.has(Ailment::ReadOnly));
    let headline = if is_read_only || !plane.quorum.holds() {
        outage(scene, plane, lines)
    } else if let Some(part) = PARTS.into_iter().rfind(|part| !plane.works(*part)) {
        without_leader(scene, plane, part)
    } else {
        surviving(scene, plane, lines, since)
    };

    let quorum = plane.quorum;
    let members = [
        ("up", quorum.connected.into()),
        ("all", quorum.voters.into()),
        ("needed", quorum.needed.into()),
    ];
    let message = (quorum.connected < quorum.voters)
        .then(|| scene.context.locale.with("dashboard-members", &members));
    headline.with_message(message).charting(subjects(scene, plane, since))
}

/// The masters that changed, and the leaders. Those that changed come first.
pub(super) fn subjects(scene: &Scene<'_>, plane: &ControlPlane, since: SimTime) -> Vec<Subject> {
    let has_changed =
        |subject: &Subject| scene.changed_at(subject) >= since.max(SimTime::from_micros(1));
    let machines = plane.machines.iter().map(|machine| Subject::Node(machine.name.clone()));
    let leaders =
        [ComponentName::Etcd, ComponentName::KubeScheduler, ComponentName::KubeControllerManager];
    let (changed, unchanged): (Vec<_>, Vec<_>) =
        leaders.map(Subject::Leader).into_iter().partition(has_changed);

    let mut subjects = Vec::from_iter(machines.filter(has_changed));
    let rest = subjects.split_off(subjects.len().min(1));
    subjects.extend(changed.first().cloned());
    subjects.extend(
        rest.into_iter().chain(changed.into_iter().skip(1)).chain([Subject::Api]).chain(unchanged),
    );
    subjects
}

/// The API server accepts no writes.
fn outage(scene: &Scene<'_>, plane: &ControlPlane, lines: &[Line]) -> Headline {
    let obstacle = lines.iter().rev().find_map(|line| match line.fact {
        Fact::NoApiServer {} => Some("api"),
        Fact::EtcdFull {} => Some("full"),
        Fact::CertificatesExpired {} => Some("certificates"),
        _ => None,
    });
    let cause = match obstacle {
        _ if !plane.quorum.holds() && plane.machines.len() == 1 => "single",
        _ if !plane.quorum.holds() => "quorum",
        Some(cause) => cause,
        None => "election",
    };

    let began_at = scene.changed_at(&Subject::Api);
    let requests = scene.recording().map(|it| it.requests_in(scene.period_since(began_at)));
    let is_serving = requests.is_some_and(|it| it.sent > 0 && it.lost == 0);
    let values = [
        ("cause", cause),
        ("time", &duration(scene.now().since(began_at))),
        ("serving", if is_serving { "yes" } else { "no" }),
    ];
    Headline::new(scene.context.sentence("dashboard-api-outage", &values), Meaning::Bad)
}

fn without_leader(scene: &Scene<'_>, plane: &ControlPlane, part: ComponentName) -> Headline {
    let holds_lease = |(_, duty): &(&Machine, Duty)| matches!(duty, Duty::StaleLease { .. });
    let holder = plane.machines.iter().zip(plane.duties(part)).find(holds_lease);
    let has_standby = plane.duties(part).any(|duty| duty == Duty::StandsBy);

    let part = match part {
        ComponentName::KubeScheduler => "scheduler",
        ComponentName::KubeControllerManager => "controllers",
        _ => "etcd",
    };
    let text = match holder {
        Some((machine, _)) if has_standby => scene
            .context
            .sentence("dashboard-stale-lease", &[("part", part), ("name", &machine.name)]),
        _ => scene.context.sentence("dashboard-no-leader", &[("part", part)]),
    };
    Headline::new(text, Meaning::Warning)
}

/// The control plane works, although a part of it has failed.
fn surviving(scene: &Scene<'_>, plane: &ControlPlane, lines: &[Line], since: SimTime) -> Headline {
    let context = &scene.context;
    let silent = plane.machines.iter().find(|machine| machine.power != Power::On);
    let takeover = lines.iter().rev().find_map(|line| match &line.fact {
        Fact::TakesLease { node } | Fact::EtcdLeader { node } => Some((node, line.at)),
        _ => None,
    });
    let failed_at = silent.map_or(since, |it| scene.changed_at(&Subject::Node(it.name.clone())));

    let text = match (silent, takeover.filter(|(_, at)| *at >= failed_at)) {
        (Some(_), Some((node, at))) => {
            let took = duration(at.since(failed_at).max(podlab_engine::SimDuration::from_secs(1)));
            context.sentence("dashboard-took-over", &[("name", node), ("time", &took)])
        }
        (Some(machine), None) => {
            let cause = if machine.power == Power::Off { "off" } else { "cut-off" };
            context.sentence("dashboard-quorum-holds", &[("name", &machine.name), ("cause", cause)])
        }
        (None, _) => return degraded(scene, plane, since),
    };

    let requests = scene.recording().map(|it| it.requests_in(scene.period_since(since)));
    let requests = requests.unwrap_or_default();
    let meaning = if requests.lost == 0 { Meaning::Good } else { Meaning::Warning };
    Headline::new(with_impact(scene, text, requests), meaning)
}

/// Every master is up, but one has a stopped or an ailing component.
fn degraded(scene: &Scene<'_>, plane: &ControlPlane, since: SimTime) -> Headline {
    let (context, look) = (&scene.context, scene.look());
    let mut parts = plane
        .machines
        .iter()
        .flat_map(|machine| (0..PARTS.len()).map(move |index| (machine, index)));
    let stopped = parts.clone().find(|(machine, index)| machine.parts[*index] == Duty::Down);
    let ailing =
        parts.find_map(|(machine, index)| Some((machine, index, machine.ailments[index]?)));

    let text = match (stopped, ailing) {
        (Some((machine, index)), _) => {
            let values = [("part", PARTS[index].as_str()), ("name", &machine.name)];
            context.sentence("dashboard-component-stopped", &values)
        }
        (None, Some((machine, index, ailment))) => {
            let (part, what) =
                (part_name(&look, PARTS[index]), context.text(ailment_text(ailment)));
            context.sentence(
                "dashboard-component-ailing",
                &[("part", &part), ("name", &machine.name), ("what", &what)],
            )
        }
        (None, None) => {
            return Headline::new(context.text("dashboard-masters-recovering"), Meaning::Busy);
        }
    };
    let requests = scene.recording().map(|it| it.requests_in(scene.period_since(since)));
    Headline::new(with_impact(scene, text, requests.unwrap_or_default()), Meaning::Warning)
}
