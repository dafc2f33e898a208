//! The numbered actions of each kind of object, and what they do to the selected one.

use std::sync::Arc;

use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_scenario::failure::{self, Need, Plan, Purpose, Script, Survey};

pub(crate) use super::scaling::scale_choices;
pub use super::scaling::{scale, scale_label};
use super::scene::{Role, Scene};
use super::{cache, repair};
use crate::outcome::words;
use crate::shared::Shared;
use crate::state::lab::LabCommand;

/// In a larger cluster, an action is checked only when the user chooses it.
pub(crate) const CHECKED_PODS_MAX: usize = 300;

/// The command that carries out an action, or the reason why it is not available.
pub type Effect = Result<LabCommand, String>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NumberedAction {
    /// From 1.
    pub number: usize,
    pub label: String,
    pub is_available: bool,
}

/// What a number stands for. Its place in [`table`] never changes.
#[derive(Clone, Copy)]
enum Slot {
    /// A failure of the catalogue, by name.
    Failure(&'static str),
    /// The first of these failures that is possible.
    Either(&'static [&'static str]),
    /// `sigterm`; for a Pod that is already terminating, a forced deletion.
    Delete,
    /// This failure; for a machine that is off, its repair.
    Power(&'static str),
}

/// Where a failure may strike, and whether it is about to.
struct Aim {
    survey: Survey,
    /// Planning the fixes is most of the work, and a label does not need them.
    needs_fixes: bool,
}

fn table(role: Role) -> &'static [Slot] {
    use Slot::{Delete, Either, Failure, Power};
    // A quota or a LimitRange may refuse a Pod that asks for too much.
    const PENDING: Slot = Either(&["pending", "pending-selector"]);
    match role {
        Role::Pod => &[Delete, Failure("crash"), Failure("not-ready"), PENDING],
        Role::Workload => {
            &[Failure("rollout"), Failure("image-pull"), Failure("crash-loop"), PENDING]
        }
        Role::Service => &[
            Failure("no-endpoints"),
            Failure("wrong-port"),
            Failure("policy-blocks"),
            Failure("slow"),
        ],
        Role::Claim => &[
            Failure("volume-full"),
            Failure("claim-deleted"),
            Failure("disk-on-dead-node"),
            Failure("claim-pending"),
        ],
        Role::Master => &[
            Power("master-down"),
            Failure("leader-cut-off"),
            Failure("api-server-down"),
            Failure("etcd-slow"),
        ],
        Role::Node => {
            &[Power("node-down"), Failure("node-cut-off"), Failure("drain"), Failure("disk-full")]
        }
        Role::Quota => &[Failure("quota-full"), Failure("quota-blocks-rollout")],
        Role::Other => &[],
    }
}

/// The actions of the selected object.
#[must_use]
pub fn numbered(scene: &Scene<'_>) -> Arc<Vec<NumberedAction>> {
    let Some(key) = &scene.selected else { return Arc::default() };
    cache::recall(scene, key.clone(), || numbered_of(scene, key))
}

fn numbered_of(scene: &Scene<'_>, key: &ObjectKey) -> Vec<NumberedAction> {
    let is_checked = scene.cluster.count_of(Kind::Pod) <= CHECKED_PODS_MAX;
    let aim =
        is_checked.then(|| Aim { survey: Survey::around(scene.cluster, key), needs_fixes: false });

    let slots = table(scene.role(key)).iter().enumerate();
    let action = |(index, slot): (usize, &Slot)| NumberedAction {
        number: index + 1,
        label: label(scene, key, *slot),
        is_available: aim.as_ref().is_none_or(|aim| effect(scene, key, *slot, aim).is_ok()),
    };
    slots.map(action).collect()
}

/// What the key with this number does to the selected object.
///
/// # Errors
/// Why it does nothing.
pub fn choose(scene: &Scene<'_>, number: usize) -> Effect {
    let key =
        scene.selected.as_ref().ok_or_else(|| scene.context.text("dashboard-no-selection"))?;
    let slot = number.checked_sub(1).and_then(|index| table(scene.role(key)).get(index));
    let Some(slot) = slot else {
        let values = [("object", &*key.to_string()), ("key", &number.to_string())];
        return Err(scene.context.sentence("dashboard-no-such-action", &values));
    };

    let aim = Aim { survey: Survey::around(scene.cluster, key), needs_fixes: true };
    effect(scene, key, *slot, &aim).map_err(|reason| {
        let values = [("action", &*label(scene, key, *slot)), ("reason", &reason)];
        scene.context.sentence("dashboard-unavailable", &values)
    })
}

/// What [`Command::Inject`](crate::command::Command::Inject) does.
///
/// # Errors
/// What the failure needs and the cluster lacks.
pub fn inject_named(scene: &Scene<'_>, name: &str) -> Effect {
    plan(scene, name, &Aim { survey: Survey::of(scene.cluster), needs_fixes: true })?
        .map_err(|need| words::needs(scene.context.locale, need))
}

fn label(scene: &Scene<'_>, key: &ObjectKey, slot: Slot) -> String {
    match slot {
        Slot::Failure(name) => scene.context.text(&format!("dashboard-action-{name}")),
        Slot::Either(names) => label(scene, key, Slot::Failure(names[0])),
        Slot::Delete if is_terminating(scene, key) => scene.context.text("dashboard-action-force"),
        Slot::Delete => scene.context.text("dashboard-action-sigterm"),
        Slot::Power(_) if scene.cluster.is_on(&key.name) => {
            scene.context.text("dashboard-action-power-off")
        }
        Slot::Power(_) => scene.context.text("dashboard-action-power-on"),
    }
}

fn effect(scene: &Scene<'_>, key: &ObjectKey, slot: Slot, aim: &Aim) -> Effect {
    let delete = |flags| command(format!("{} delete pod {} {flags}", kubectl(key), key.name));
    match slot {
        Slot::Delete if is_terminating(scene, key) => Ok(delete("--force --grace-period=0")),
        // The failure needs a Pod that is ready, but any Pod can be deleted.
        Slot::Delete => {
            Ok(inject(scene, key, "sigterm", aim).unwrap_or_else(|_| delete("--wait=false")))
        }
        Slot::Power(_) if !scene.cluster.is_on(&key.name) => Ok(repair::power_on(scene, key)),
        Slot::Failure(name) | Slot::Power(name) => inject(scene, key, name, aim),
        Slot::Either(names) => {
            let first = inject(scene, key, names[0], aim);
            first.or_else(|reason| {
                names[1..].iter().find_map(|name| inject(scene, key, name, aim).ok()).ok_or(reason)
            })
        }
    }
}

fn inject(scene: &Scene<'_>, key: &ObjectKey, name: &str, aim: &Aim) -> Effect {
    plan(scene, name, aim)?.map_err(|need| reason(scene, key, need, &aim.survey))
}

/// The outer error says that there is no such failure.
fn plan(scene: &Scene<'_>, name: &str, aim: &Aim) -> Result<Result<LabCommand, Need>, String> {
    let failure = failure::find(scene.active.session.scenario(), name);
    let failure = failure.map_err(|error| error.to_string())?;
    let bare = (!aim.needs_fixes).then(|| failure.without_protections());
    let plans = Plan::choices(bare.as_ref().unwrap_or(failure), scene.cluster, &aim.survey, 1);
    Ok(plans.map(|mut plans| LabCommand::Break(Shared::new(plans.swap_remove(0)))))
}

fn reason(scene: &Scene<'_>, key: &ObjectKey, need: Need, survey: &Survey) -> String {
    let name = [("name", &*key.name)];
    if key.kind == Kind::Node && !scene.cluster.is_on(&key.name) {
        return scene.context.sentence("dashboard-needs-power", &name);
    }
    if key.kind != Kind::Node && survey.focus().is_none() {
        let id = match key.kind {
            Kind::Pod => "dashboard-needs-readiness",
            _ => "dashboard-needs-ready-pod",
        };
        return scene.context.sentence(id, &name);
    }
    words::needs(scene.context.locale, need)
}

fn is_terminating(scene: &Scene<'_>, key: &ObjectKey) -> bool {
    let object = scene.cluster.object(key);
    object.is_some_and(|it| it.get::<Pod>().is_some_and(|pod| pod.metadata.is_terminating()))
}

pub(super) fn command(line: String) -> LabCommand {
    LabCommand::Run(Script::new(Purpose::Command, vec![line]))
}

/// `kubectl`, with the namespace of the object unless that is the default.
pub(super) fn kubectl(key: &ObjectKey) -> String {
    match &*key.namespace {
        "" | "default" => "kubectl".to_owned(),
        namespace => format!("kubectl -n {namespace}"),
    }
}
