//! The key `0`: repairs the latest failure, or else the problem in the headline.

use std::sync::Arc;

use podlab_lab::recording::Subject;
use podlab_model::{Kind, ObjectKey};
use podlab_picture::lane::NodeState;
use podlab_picture::workload::{Denial, Progress, Workload};
use podlab_scenario::failure::{Plan, Purpose, Script};

use super::actions::kubectl;
use super::episode::Episode;
use super::problems::{self, ProblemKind};
use super::scaling::scale_command;
use super::scene::{Scene, node_key};
use crate::lab::state::LabCommand;
use crate::locale::LocaleExt;

/// The failures whose repair only powers a machine on.
const POWER_FAILURES: [&str; 2] = ["master-down", "node-down"];

pub struct Repair {
    /// What it will do, such as `power on both masters`.
    pub label: String,
    pub script: Script,
}

/// `None` if there is nothing that podlab can repair.
#[must_use]
pub fn of(scene: &Scene<'_>) -> Option<Repair> {
    of_failure(scene).or_else(|| {
        problems::all(scene).iter().find_map(|problem| of_problem(scene, &problem.kind))
    })
}

/// Why `0` does nothing.
#[must_use]
pub fn refusal(scene: &Scene<'_>) -> String {
    let ends_by_itself = |problem: &ProblemKind<'_>| match problem {
        // A lease expires, and then another master takes over.
        ProblemKind::ControlPlane(plane) => {
            plane.machines.iter().any(|machine| scene.timer(&node_key(&machine.name)).is_some())
        }
        _ => problem.is_transient(),
    };
    let has_problem = !problems::all(scene).iter().all(|problem| ends_by_itself(&problem.kind));
    scene.context.text(if has_problem {
        "dashboard-no-repair"
    } else {
        "dashboard-nothing-to-repair"
    })
}

pub(super) fn power_on(scene: &Scene<'_>, machine: &ObjectKey) -> LabCommand {
    let is_its = |plan: &&Arc<Plan>| is_power_off(plan) && plan.target.as_ref() == Some(machine);
    match scene.active.view.lab.follower.repairs().broken().iter().find(is_its) {
        Some(plan) => LabCommand::Repair(Arc::clone(plan)),
        None => LabCommand::Run(restore(vec![format!("fault NodeUp {}", machine.name)])),
    }
}

fn is_power_off(plan: &Plan) -> bool {
    POWER_FAILURES.contains(&plan.failure.name.as_str())
}

/// A failure of the selected object comes before a later one of another object.
fn of_failure(scene: &Scene<'_>) -> Option<Repair> {
    let follower = &scene.active.view.lab.follower;
    // The user may have powered the machine on with a command.
    let is_due = |plan: &&Arc<Plan>| {
        !is_power_off(plan) || plan.target.as_ref().is_some_and(|it| !scene.cluster.is_on(&it.name))
    };
    let broken = follower.repairs().broken().iter().filter(is_due);

    let workload = scene.selected.as_ref().and_then(|key| scene.workload(key));
    let is_selected = |plan: &&Arc<Plan>| {
        plan.target == scene.selected
            || workload.is_some_and(|it| plan.target.as_ref() == Some(&it.id.0))
    };
    let plan = broken.clone().rfind(is_selected).or_else(|| broken.clone().next_back())?;

    let name = &plan.failure.name;
    let count = broken.filter(|other| other.failure.name == *name).count();
    let id = format!("dashboard-repair-{name}");
    let id = if scene.context.locale.has(&id) { &id } else { "dashboard-repair" };
    let target = plan.target.as_ref().map_or("", |key| &key.name);
    let values = [
        ("count", count.into()),
        ("name", target.into()),
        ("replicas", plan.site.replicas().unwrap_or(1).into()),
    ];

    let script = follower.to_repair_all(name, scene.cluster);
    Some(Repair { label: scene.context.locale.with(id, &values), script })
}

fn of_problem(scene: &Scene<'_>, problem: &ProblemKind<'_>) -> Option<Repair> {
    match problem {
        ProblemKind::ControlPlane(plane) => {
            let names = Vec::from_iter(plane.machines.iter().map(|machine| &*machine.name));
            of_machines(scene, &names, "dashboard-repair-master-down")
        }
        ProblemKind::Node(lane) => {
            let name = &*lane.node.name;
            of_machines(scene, &[name], "dashboard-repair-node-down").or_else(|| {
                let line = format!("kubectl uncordon {name}");
                let is_cordoned = lane.state == NodeState::Cordoned;
                is_cordoned.then(|| labelled(scene, "dashboard-repair-drain", name, vec![line]))
            })
        }
        ProblemKind::Rejected(workload, Denial::Quota) if workload.sets.len() < 2 => {
            scale_back(scene, workload)
        }
        ProblemKind::Rejected(workload, _)
        | ProblemKind::Unschedulable(workload, _)
        | ProblemKind::Failing(workload, _) => {
            let key = &workload.id.0;
            let is_rolling_out = key.kind == Kind::Deployment && workload.sets.len() > 1;
            let line = format!("{} rollout undo {key}", kubectl(key));
            is_rolling_out
                .then(|| labelled(scene, "dashboard-repair-rollout", &key.name, vec![line]))
        }
        _ => None,
    }
}

fn of_machines(scene: &Scene<'_>, names: &[&str], power_id: &str) -> Option<Repair> {
    let cluster = scene.cluster;
    let off = Vec::from_iter(names.iter().filter(|name| !cluster.is_on(name)));
    if let Some(first) = off.first() {
        let lines = off.iter().map(|name| format!("fault NodeUp {name}")).collect();
        let values = [("count", off.len().into()), ("name", (**first).into())];
        return Some(Repair {
            label: scene.context.locale.with(power_id, &values),
            script: restore(lines),
        });
    }

    if let Some(name) = names.iter().find(|name| cluster.is_partitioned(name)) {
        return Some(labelled(
            scene,
            "dashboard-repair-network",
            name,
            vec!["fault Heal".to_owned()],
        ));
    }

    let mut components = cluster.components().into_iter();
    let stopped = components.find(|it| !it.is_up && names.contains(&&*it.node))?;
    let component = stopped.component.as_str();
    let line = format!("fault StartComponent {component} {}", stopped.node);
    Some(labelled(scene, "dashboard-repair-component", component, vec![line]))
}

/// Goes back to the replicas before the user scaled, or else to as many as the quota allows.
fn scale_back(scene: &Scene<'_>, workload: &Workload) -> Option<Repair> {
    let Progress::Ready { wanted, .. } = workload.progress else { return None };
    let key = &workload.id.0;
    let admitted = wanted.saturating_sub(workload.missing);

    let lane = scene.lane_of(&Subject::Workload(key.clone()));
    let earlier = scene.recording().zip(lane).zip(Episode::of(scene));
    let earlier =
        earlier.and_then(|((all, id), episode)| all[id].state_before(episode.from).replicas());
    let replicas = earlier.map_or(admitted, |earlier| earlier.wanted.min(admitted));
    if replicas == 0 || replicas == wanted {
        return None;
    }

    let label =
        scene.context.locale.with("dashboard-repair-quota-full", &[("replicas", replicas.into())]);
    Some(Repair { label, script: restore(vec![scale_command(key, replicas.into())]) })
}

fn labelled(scene: &Scene<'_>, id: &str, name: &str, lines: Vec<String>) -> Repair {
    Repair { label: scene.context.locale.sentence(id, &[("name", name)]), script: restore(lines) }
}

fn restore(lines: Vec<String>) -> Script {
    Script::new(Purpose::Restore, lines)
}
