//! The selected object: its full name, its key facts and the end of its log.

use podlab_lab::recording::Secrets;
use podlab_model::{Kind, ObjectKey, Pod};
use podlab_picture::control_plane::{Machine, PARTS};
use podlab_picture::lane::Power;
use podlab_picture::workload::Progress;

use super::one_line;
use super::scene::{Role, Scene};
use crate::picture::control_plane::{duty_text, part_name};
use crate::picture::lanes;
use crate::picture::words::{cores, memory, short_image};

/// The API's default for `terminationGracePeriodSeconds`.
const GRACE_SECONDS: i64 = 30;

/// As kubectl takes it: `pod/web-75f7c94466-28xbn`.
#[must_use]
pub fn name(key: &ObjectKey) -> String {
    let kind = match key.kind {
        Kind::PersistentVolumeClaim => "pvc".to_owned(),
        Kind::ResourceQuota => "quota".to_owned(),
        kind => kind.name().to_lowercase(),
    };
    match &*key.namespace {
        "" | "default" => format!("{kind}/{}", key.name),
        namespace => format!("{kind}/{} -n {namespace}", key.name),
    }
}

/// A few short lines about the selection.
#[must_use]
pub fn facts(scene: &Scene<'_>) -> Vec<String> {
    let Some(key) = &scene.selected else { return Vec::new() };
    let facts = match scene.role(key) {
        Role::Pod => of_pod(scene, key),
        Role::Service => of_service(scene, key),
        Role::Claim => of_claim(scene, key),
        Role::Master => scene.master(key).map(|machine| of_master(scene, machine)),
        Role::Node => of_node(scene, key),
        Role::Quota => scene.quota(key).map(|quota| {
            let meters = quota.meters.iter();
            meters.map(|it| format!("{}  {}/{}", it.resource, it.used.text, it.hard.text)).collect()
        }),
        Role::Workload | Role::Other => of_workload(scene, key),
    };
    facts.into_iter().flatten().map(|fact| one_line(&fact)).collect()
}

/// The last lines of the log of the selected Pod, or of a Pod of the selected workload.
#[must_use]
pub fn log(scene: &Scene<'_>, count: usize) -> Vec<String> {
    let pod = scene.selected.as_ref().and_then(|key| match scene.role(key) {
        Role::Pod => Some(key),
        Role::Workload => scene.workload(key)?.pods.first().map(|pod| &pod.id.0),
        _ => None,
    });
    // A Pod that has not started has no log, and its status says why.
    let Some(Ok(log)) = pod.map(|pod| scene.cluster.logs(pod, false)) else { return Vec::new() };

    let hide = |line: &str| {
        scene
            .recording()
            .map(|it| &it.secrets)
            .map_or_else(|| line.to_owned(), |it: &Secrets| it.hide(line))
    };
    let mut lines = Vec::from_iter(log.lines().rev().take(count).map(|line| one_line(&hide(line))));
    lines.reverse();
    lines
}

fn of_pod(scene: &Scene<'_>, key: &ObjectKey) -> Option<Vec<String>> {
    let (context, card) = (&scene.context, scene.pod(key)?);
    let object = scene.cluster.object(key)?;
    let spec = &object.get::<Pod>()?.spec;
    let flag = |is_so: bool| if is_so { "yes" } else { "no" };

    let place = match &card.node {
        Some(node) => {
            context.sentence("dashboard-fact-on-node", &[("status", &card.status), ("node", node)])
        }
        None => card.status.clone(),
    };
    let has_hook = spec
        .containers
        .iter()
        .any(|it| it.lifecycle.as_ref().is_some_and(|it| it.pre_stop.is_some()));
    let grace = spec.termination_grace_period_seconds.unwrap_or(GRACE_SECONDS).to_string();
    let has_probe = spec.containers.iter().any(|container| container.readiness_probe.is_some());
    let requests_id = match (card.cpu_request, card.memory_request) {
        (0, 0) => "dashboard-fact-no-requests",
        (_, 0) => "dashboard-fact-cpu-request",
        (0, _) => "dashboard-fact-memory-request",
        _ => "dashboard-fact-requests",
    };

    Some(vec![
        place,
        context.sentence("dashboard-fact-grace", &[("seconds", &grace), ("hook", flag(has_hook))]),
        context.sentence("dashboard-fact-probe", &[("probe", flag(has_probe))]),
        context.sentence(
            requests_id,
            &[("cpu", &cores(card.cpu_request)), ("memory", &memory(card.memory_request))],
        ),
    ])
}

fn of_workload(scene: &Scene<'_>, key: &ObjectKey) -> Option<Vec<String>> {
    let workload = scene.workload(key)?;
    let mut facts = Vec::new();
    if let Progress::Ready { ready, wanted } = workload.progress {
        facts.push(
            scene.context.locale.with(
                "dashboard-fact-ready",
                &[("ready", ready.into()), ("wanted", wanted.into())],
            ),
        );
    }
    let containers = workload.pods.iter().take(1).flat_map(|pod| &pod.containers);
    facts.extend(containers.map(|it| {
        scene.context.sentence("dashboard-fact-image", &[("image", short_image(&it.image))])
    }));
    facts.push(workload.labels.join(","));
    Some(facts)
}

fn of_service(scene: &Scene<'_>, key: &ObjectKey) -> Option<Vec<String>> {
    let service = scene.service(key)?;
    let mut facts = vec![
        scene
            .context
            .sentence("dashboard-fact-selector", &[("selector", &service.selector.join(","))]),
        scene
            .context
            .locale
            .with("dashboard-fact-endpoints", &[("count", service.links.len().into())]),
    ];
    let ports = service.ports.first().zip(service.links.iter().find_map(|link| link.port));
    facts.extend(ports.map(|(port, target)| format!("port {port}, targetPort {target}")));
    Some(facts)
}

fn of_claim(scene: &Scene<'_>, key: &ObjectKey) -> Option<Vec<String>> {
    let claim = scene.claim(key)?;
    let summary = [
        Some(scene.look().claim_status(claim)),
        claim.size.clone(),
        claim.access_modes.first().cloned(),
    ];
    let mut facts = vec![Vec::from_iter(summary.into_iter().flatten()).join(", ")];
    facts.extend(claim.class.iter().map(|class| format!("StorageClass {class}")));
    facts.extend(claim.volume.iter().map(|it| {
        scene.context.sentence("dashboard-fact-reclaim", &[("policy", &it.reclaim_policy)])
    }));
    facts.extend(
        claim
            .mounts
            .iter()
            .take(1)
            .map(|it| scene.context.sentence("dashboard-fact-mounted", &[("pod", &it.pod.name)])),
    );
    Some(facts)
}

fn of_master(scene: &Scene<'_>, machine: &Machine) -> Vec<String> {
    let look = scene.look();
    if machine.power == Power::Off {
        return vec![scene.context.text("dashboard-state-off")];
    }
    let duties = PARTS.into_iter().zip(machine.parts);
    duties
        .map(|(part, duty)| format!("{}: {}", part_name(&look, part), look.word(duty_text(duty))))
        .collect()
}

fn of_node(scene: &Scene<'_>, key: &ObjectKey) -> Option<Vec<String>> {
    let (look, lane) = (scene.look(), scene.lane(key)?);
    let state = lanes::state(&look, lane).map_or_else(|| "Ready".to_owned(), |it| it.to_string());
    let summary = [
        Some(state),
        lanes::power(&look, lane.power).map(|it| it.to_string()),
        lane.zone.as_ref().map(|it| lanes::zone_name(&look, it)),
    ];
    let requested = |resource, used: String, all: String| {
        scene.context.sentence(
            "dashboard-fact-requested",
            &[("resource", resource), ("used", &used), ("all", &all)],
        )
    };

    let mut facts = vec![
        Vec::from_iter(summary.into_iter().flatten()).join(", "),
        requested("cpu", cores(lane.cpu.requested), cores(lane.cpu.allocatable)),
        requested("memory", memory(lane.memory.requested), memory(lane.memory.allocatable)),
    ];
    facts.extend(
        lane.taints.iter().take(1).map(|taint| lanes::taint_note(&look, taint).to_string()),
    );
    Some(facts)
}
