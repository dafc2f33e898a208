//! The keys `+` and `-`: they scale a workload, change the limit of a quota, or add a node.

use podlab_model::{Kind, ObjectKey};
use podlab_picture::quota::{Amount, QuotaMeter};
use podlab_scenario::new_nodes;
use serde_json::json;

use super::actions::{Effect, command, kubectl};
use super::scene::{Role, Scene};
use crate::picture::quota::fullest;
use crate::picture::words;
use crate::state::lab::LabCommand;

const MEBIBYTE: i64 = 1 << 20;

enum Target<'s> {
    Replicas(&'s ObjectKey),
    Limit(&'s ObjectKey, &'s QuotaMeter),
    Nodes,
}

fn target<'s>(scene: &'s Scene<'_>) -> Option<Target<'s>> {
    let key = scene.selected.as_ref()?;
    match scene.role(key) {
        Role::Pod | Role::Workload => {
            let workload = &scene.workload(key)?.id.0;
            let is_scalable =
                matches!(workload.kind, Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet);
            is_scalable.then_some(Target::Replicas(workload))
        }
        Role::Quota => Some(Target::Limit(key, fullest(scene.quota(key)?)?)),
        Role::Node => Some(Target::Nodes),
        _ => None,
    }
}

/// The keys that apply to the selection, and what they do.
#[must_use]
pub fn scale_label(scene: &Scene<'_>) -> Option<(&'static str, String)> {
    Some(match target(scene)? {
        Target::Replicas(_) => ("+ -", scene.context.text("dashboard-action-scale")),
        Target::Limit(..) => ("+ -", scene.context.text("dashboard-action-limit")),
        Target::Nodes => ("+", scene.context.text("dashboard-action-add-node")),
    })
}

/// One direction of scaling, for the faces that offer each on its own.
pub(crate) struct ScaleChoice {
    pub key: &'static str,
    pub is_up: bool,
    pub label: String,
}

#[must_use]
pub(crate) fn scale_choices(scene: &Scene<'_>) -> Vec<ScaleChoice> {
    let ids: &[&str] = match target(scene) {
        Some(Target::Replicas(_)) => &["dashboard-scale-up", "dashboard-scale-down"],
        Some(Target::Limit(..)) => &["dashboard-raise-limit", "dashboard-lower-limit"],
        Some(Target::Nodes) => &["dashboard-action-add-node"],
        None => &[],
    };
    let directions = ids.iter().zip([("+", true), ("-", false)]);
    directions
        .map(|(id, (key, is_up))| ScaleChoice { key, is_up, label: scene.context.text(id) })
        .collect()
}

/// # Errors
/// Why the key does nothing for this selection.
pub fn scale(scene: &Scene<'_>, is_up: bool) -> Effect {
    let refusal = |id| scene.context.text(id);
    match target(scene).ok_or_else(|| refusal("dashboard-not-scalable"))? {
        Target::Replicas(key) => {
            let object = scene.cluster.object(key).map(|it| it.to_value());
            let replicas = object.and_then(|it| it["spec"]["replicas"].as_u64());
            let replicas = replicas.ok_or_else(|| refusal("dashboard-not-scalable"))?;
            let wanted = if is_up { Some(replicas + 1) } else { replicas.checked_sub(1) };
            let wanted = wanted.ok_or_else(|| refusal("dashboard-already-zero"))?;
            Ok(command(scale_command(key, wanted)))
        }
        Target::Limit(key, meter) => {
            // The picture has the status, which follows the spec only after a moment.
            let quota = scene.cluster.object(key).map(|it| it.to_value());
            let written =
                quota.as_ref().and_then(|it| it["spec"]["hard"][&meter.resource].as_str());
            let hard = written.and_then(amount).unwrap_or_else(|| meter.hard.clone());
            let limit = next_limit(&meter.resource, &hard, is_up);
            let limit = limit.ok_or_else(|| refusal("dashboard-already-zero"))?;
            let patch = json!({"spec": {"hard": {&meter.resource: limit}}});
            Ok(command(format!("{} patch quota {} -p '{patch}'", kubectl(key), key.name)))
        }
        Target::Nodes if is_up => {
            let spare = new_nodes::next_spare(scene.active.session.scenario(), scene.cluster);
            spare.map(LabCommand::AddNode).ok_or_else(|| refusal("dashboard-no-spare-node"))
        }
        Target::Nodes => Err(refusal("dashboard-cannot-remove-node")),
    }
}

pub(super) fn scale_command(workload: &ObjectKey, replicas: u64) -> String {
    format!("{} scale {workload} --replicas={replicas}", kubectl(workload))
}

fn amount(text: &str) -> Option<Amount> {
    let milli = podlab_model::Quantity::parse(text).ok()?.milli_value();
    Some(Amount { milli, text: text.to_owned() })
}

/// A count changes by one, and CPU, memory and storage by about a tenth. `None` below zero.
fn next_limit(resource: &str, hard: &Amount, is_up: bool) -> Option<String> {
    let is_cpu = resource.ends_with("cpu");
    let is_bytes = resource.ends_with("memory") || resource.ends_with("storage");
    let unit = match (is_cpu, is_bytes) {
        (true, _) => 100,
        (_, true) => 64 * MEBIBYTE * 1_000,
        _ => 1_000,
    };
    let units = if is_cpu || is_bytes { (hard.milli / unit / 10).max(1) } else { 1 };

    let change = if is_up { unit * units } else { -unit * units };
    let milli = Some(hard.milli.saturating_add(change)).filter(|milli| *milli >= 0)?;
    Some(if is_bytes { format!("{}Mi", milli / 1_000 / MEBIBYTE) } else { words::cores(milli) })
}
