//! The key `0`: repairs the selection's latest failure, or else the latest that is in effect. Without
//! one, it takes back what the user's own commands or a timeline have broken.

use std::sync::Arc;

use podlab_cluster::{ComponentName, ControlPlaneProblem, Unit};
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{Change, Subject as Asked, diagnose};
use podlab_lab::is_observed;
use podlab_lab::recording::Subject;
use podlab_model::{Kind, ObjectKey};
use podlab_picture::lane::NodeState;
use podlab_picture::workload::{Denial, Progress, Workload};
use podlab_scenario::failure::{Plan, Purpose, Script};

use super::actions::kubectl;
use super::scaling::scale_command;
use super::scene::Scene;
use super::status::{Severity, Status, StatusRow};
use crate::outcome::words;
use crate::shared::Shared;
use crate::state::lab::LabCommand;

/// A command has shown its effect in the status after this long.
const REACTION_TIME: SimDuration = SimDuration::from_secs(2);

pub struct Repair {
    /// What it will do, such as `power on master-2`.
    pub label: String,
    work: Work,
}

enum Work {
    Failure(Arc<Plan>),
    Commands(Script),
}

impl Repair {
    #[must_use]
    pub fn into_command(self) -> LabCommand {
        match self.work {
            Work::Failure(plan) => LabCommand::Repair(Shared(plan)),
            Work::Commands(script) => LabCommand::Run(script),
        }
    }

    /// Whether both would do the same.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        match (&self.work, &other.work) {
            (Work::Failure(own), Work::Failure(other)) => Arc::ptr_eq(own, other),
            (Work::Commands(own), Work::Commands(other)) => own == other,
            _ => false,
        }
    }
}

/// `None` unless it would change something.
#[must_use]
pub fn of(scene: &Scene<'_>) -> Option<Repair> {
    if !may_repair_anything(scene) {
        // Its label would name the cause.
        return in_lesson(scene).filter(|_| may_repair(scene));
    }

    let plans = repairable(scene);
    let owner = scene
        .selected
        .as_ref()
        .and_then(|key| scene.workload(key))
        .map(|workload| workload.id.0.clone());
    let picked = scene
        .selected
        .as_ref()
        .and_then(|key| scene.service(key))
        .into_iter()
        .flat_map(|it| &it.picked);
    let related = Vec::from_iter(owner.into_iter().chain(picked.map(|id| id.0.clone())));

    let own = plans.iter().rfind(|plan| plan.target.is_some() && plan.target == scene.selected);
    let plan = own.or_else(|| plans.iter().rfind(|plan| is_about(plan, &related))).or(plans.last());
    if let Some(plan) = plan {
        return Some(of_failure(scene, plan));
    }

    let status = Status::of(scene);
    let rows =
        status.highlighted(scene).map(|index| &status.rows[index]).into_iter().chain(&status.rows);
    rows.into_iter().find_map(|row| of_problem(scene, row))
}

/// No key may solve a lesson, or the goal of a timeline.
fn may_repair_anything(scene: &Scene<'_>) -> bool {
    scene.context.is_sandbox() && !scene.active.session.lesson().has_goal_ahead()
}

/// That of the learner's latest failure.
pub(crate) fn in_lesson(scene: &Scene<'_>) -> Option<Repair> {
    scene.active.view.lab.live.broken().next_back().map(|plan| of_failure(scene, plan))
}

/// The repair that a row of the status shows: that of the one failure which has changed its root cause.
#[must_use]
pub fn of_row(scene: &Scene<'_>, row: &StatusRow) -> Option<Repair> {
    let plans = repairable(scene);
    if plans.is_empty() && may_repair_anything(scene) {
        return of_problem(scene, row);
    }

    // With several candidates, podlab cannot tell which of them would help.
    let live = &scene.active.view.lab.live;
    let is_allowed = |plan: &Arc<Plan>| {
        may_repair_anything(scene) || live.broken().any(|own| Arc::ptr_eq(own, plan))
    };
    let mut own = plans
        .iter()
        .filter(|plan| is_allowed(plan) && row.roots.iter().any(|key| live.has_changed(plan, key)));
    let plan = own.next().filter(|_| own.next().is_none() && row.severity != Severity::Progress)?;
    Some(of_failure(scene, plan))
}

/// Why `0` does nothing.
#[must_use]
pub fn refusal(scene: &Scene<'_>) -> String {
    scene.context.text(if !scene.context.is_sandbox() {
        "said-no-own-failure"
    } else if !may_repair_anything(scene) {
        "said-not-before-goal"
    } else if Status::of(scene).problem_count() > 0 {
        "dashboard-no-repair"
    } else {
        "dashboard-nothing-to-repair"
    })
}

pub(super) fn power_on(scene: &Scene<'_>, machine: &ObjectKey) -> LabCommand {
    let lines = vec![format!("fault NodeUp {}", machine.name)];
    match scene
        .active
        .view
        .lab
        .live
        .broken()
        .find(|plan| plan.commands(&plan.failure.undo) == lines)
    {
        Some(plan) => LabCommand::Repair(Shared(Arc::clone(plan))),
        None => LabCommand::Run(Script::new(Purpose::Restore, lines)),
    }
}

fn may_repair(scene: &Scene<'_>) -> bool {
    !scene.is_secret()
        && !scene.active.session.is_in_the_past()
        && !scene.active.view.lab.is_repairing()
}

fn repairable<'a>(scene: &Scene<'a>) -> Vec<&'a Arc<Plan>> {
    if may_repair(scene) { scene.active.view.lab.live.repairable() } else { Vec::new() }
}

fn is_about(plan: &Plan, objects: &[ObjectKey]) -> bool {
    let hits_node = |key: &ObjectKey| {
        key.kind == Kind::Node
            && plan
                .commands(&plan.failure.undo)
                .iter()
                .any(|line| line.split([' ', ';']).any(|word| *word == *key.name))
    };
    objects.iter().any(|key| plan.target.as_ref() == Some(key) || hits_node(key))
}

fn of_failure(scene: &Scene<'_>, plan: &Arc<Plan>) -> Repair {
    let locale = scene.context.locale;
    let id = format!("dashboard-repair-{}", plan.failure.name);
    let values = [
        ("count", 1.into()),
        ("name", plan.target.as_ref().map_or("", |key| &key.name).into()),
        ("replicas", plan.site.replicas().unwrap_or(1).into()),
        ("title", words::title(locale, &plan.failure).into()),
    ];
    let label = locale.with(if locale.has(&id) { &id } else { "dashboard-repair-named" }, &values);
    Repair { label, work: Work::Failure(Arc::clone(plan)) }
}

fn of_problem(scene: &Scene<'_>, row: &StatusRow) -> Option<Repair> {
    // Until a repair has taken effect, the problem would offer another one.
    let live = &scene.active.view.lab.live;
    let is_recent = |at| scene.now().since(at) < REACTION_TIME;
    if !may_repair(scene)
        || row.severity == Severity::Progress
        || live.last_repair().is_some_and(|item| {
            item.closed_at().is_none_or(is_recent) && is_recent(live.time_of(item))
        })
    {
        return None;
    }

    let machines = Vec::from_iter(
        row.causes.iter().filter(|key| key.kind == Kind::Node).map(|key| &*key.name),
    );
    let has_master = row.causes.iter().any(|key| scene.master(key).is_some());
    let power_id =
        if has_master { "dashboard-repair-master-down" } else { "dashboard-repair-node-down" };
    if let Some(repair) = of_machines(scene, &machines, power_id) {
        return Some(repair);
    }

    let is_served = scene
        .picture
        .control_plane
        .as_ref()
        .is_none_or(|plane| plane.works(ComponentName::KubeApiserver));
    let key = row
        .causes
        .first()
        .filter(|_| is_served && scene.is_writable() && live.broken().next().is_none())?;
    if scene.lane(key).is_some_and(|lane| lane.state == NodeState::Cordoned) {
        return Some(labelled(
            scene,
            "dashboard-repair-drain",
            &key.name,
            vec![format!("kubectl uncordon {}", key.name)],
        ));
    }
    let workload = scene.workload(key).filter(|_| key.kind != Kind::PersistentVolumeClaim)?;
    let key = &workload.id.0;
    if workload.sets.len() < 2 {
        return scale_back(scene, workload).filter(|_| workload.denial == Some(Denial::Quota));
    }

    // A rollback helps only if the newest Pods are the broken ones.
    let is_release_broken =
        workload.pods.iter().all(|pod| pod.set != Some(0) || !pod.mark.is_well());
    let line = format!("{} rollout undo {key}", kubectl(key));
    let has_revision = scene.cluster.object(key).as_ref().is_some_and(is_observed);
    (key.kind == Kind::Deployment && is_release_broken && has_revision)
        .then(|| labelled(scene, "dashboard-repair-rollout", &key.name, vec![line]))
}

fn of_machines(scene: &Scene<'_>, names: &[&str], power_id: &str) -> Option<Repair> {
    let cluster = scene.cluster;
    let off = Vec::from_iter(names.iter().filter(|name| !cluster.is_on(name)));
    if let Some(first) = off.first() {
        let lines = off.iter().map(|name| format!("fault NodeUp {name}")).collect();
        let values = [("count", off.len().into()), ("name", (**first).into())];
        return Some(Repair {
            label: scene.context.locale.with(power_id, &values),
            work: restore(lines),
        });
    }

    if let Some(name) = names.iter().find(|name| cluster.is_partitioned(name)) {
        return Some(labelled(
            scene,
            "dashboard-repair-network",
            name,
            vec![format!("fault Reconnect {name}")],
        ));
    }

    if let Some(repair) = names.iter().find_map(|name| of_expired_kubelet(scene, name)) {
        return Some(repair);
    }

    let mut components = cluster.components().into_iter();
    let would_start = |component, machine: &str| match component {
        ComponentName::Etcd => true,
        ComponentName::Kubelet => cluster
            .service_problem(machine, Unit::Kubelet)
            .is_some_and(|problem| problem.failure.is_none() && !problem.is_outdated),
        // The others exit by themselves while etcd has no quorum, and come back with it.
        _ => cluster.etcd_summary().has_quorum(),
    };
    let stopped = components.find(|process| {
        !process.is_up
            && names.contains(&&*process.node)
            && would_start(process.component, &process.node)
    })?;
    let component = stopped.component.as_str();
    let line = format!("fault StartComponent {component} {}", stopped.node);
    Some(labelled(scene, "dashboard-repair-component", component, vec![line]))
}

/// A kubelet that was off while its certificate expired cannot renew it. *why* knows the commands.
fn of_expired_kubelet(scene: &Scene<'_>, machine: &str) -> Option<Repair> {
    let is_expired = |problem: &ControlPlaneProblem| matches!(problem, ControlPlaneProblem::ExpiredCertificate { component: ComponentName::Kubelet, node, .. } if **node == *machine);
    if !scene.cluster.control_plane_problems().iter().any(is_expired) {
        return None;
    }

    let kubelet =
        Asked::Component { component: ComponentName::Kubelet, node: Some(machine.into()) };
    let remedy = diagnose(scene.cluster, &kubelet).remedies.into_iter().next()?;
    let Change::Commands(commands) = remedy.change? else { return None };
    let lines = commands.lines().map(str::to_owned).collect();
    Some(labelled(scene, "dashboard-repair-kubelet-certificate", machine, lines))
}

/// Goes back to the replicas before the user scaled, or else to as many as the quota allows.
fn scale_back(scene: &Scene<'_>, workload: &Workload) -> Option<Repair> {
    let Progress::Ready { wanted, .. } = workload.progress else { return None };
    let admitted = wanted.saturating_sub(workload.missing);

    let live = &scene.active.view.lab.live;
    let lane = scene.lane_of(&Subject::Workload(workload.id.0.clone()));
    let before = |item| scene.recording()?[lane?].state_before(live.time_of(item)).replicas();
    let earlier = live.actions().filter_map(before).rfind(|earlier| earlier.wanted != wanted);
    let replicas = earlier.map_or(admitted, |earlier| earlier.wanted.min(admitted));
    if replicas == 0 || replicas == wanted {
        return None;
    }

    let label =
        scene.context.locale.with("dashboard-repair-quota-full", &[("replicas", replicas.into())]);
    Some(Repair { label, work: restore(vec![scale_command(&workload.id, replicas.into())]) })
}

fn labelled(scene: &Scene<'_>, id: &str, name: &str, lines: Vec<String>) -> Repair {
    Repair { label: scene.context.locale.sentence(id, &[("name", name)]), work: restore(lines) }
}

fn restore(lines: Vec<String>) -> Work {
    Work::Commands(Script::new(Purpose::Restore, lines))
}
