//! What a fault is called, what it will cost, and how to undo it.

use podlab_model::Meta;
use podlab_session::hall::Part;
use podlab_session::{Cluster, ComponentName, Fault};

use super::status;
use crate::context::Context;
use crate::locale::Locale;
use crate::symbols::Meaning;

/// The number of Pods that are named; the rest are counted.
const NAMED_MAX: usize = 2;

/// The write latency of a stalling disk: longer than any election timeout of etcd.
pub(crate) const STALLING_DISK_MILLIS: u64 = 3_000;
/// The write latency of a healthy disk.
pub(crate) const DISK_MILLIS: u64 = 2;

/// The text id of a fault's name.
#[must_use]
pub fn caption(fault: &Fault) -> &'static str {
    match fault {
        Fault::Heal => "fault-heal",
        Fault::NodeDown { .. } => "fault-node-down",
        Fault::NodeShutdown { .. } => "fault-node-shutdown",
        Fault::NodeUp { .. } => "fault-node-up",
        Fault::EquipmentDown { .. } => "fault-equipment-down",
        Fault::EquipmentUp { .. } => "fault-equipment-up",
        Fault::LossySwitch { .. } => "fault-lossy-switch",
        Fault::BreakServer { part: Part::Board, .. } => "fault-break-board",
        Fault::BreakServer { part: Part::Disk, .. } => "fault-break-disk",
        Fault::Partition { .. } => "fault-partition",
        Fault::Cordon { .. } => "fault-cordon",
        Fault::Uncordon { .. } => "fault-uncordon",
        Fault::FillDisk { .. } => "fault-fill-disk",
        Fault::FillInodes { .. } => "fault-fill-inodes",
        Fault::FreeDisk { .. } => "fault-free-disk",
        Fault::LoseEtcdData { .. } => "fault-lose-etcd-data",
        Fault::FillEtcd => "fault-fill-etcd",
        Fault::AgeCertificates { .. } => "fault-age-certificates",
        Fault::SlowDisk { millis: STALLING_DISK_MILLIS, .. } => "fault-stalling-disk",
        Fault::SlowDisk { millis, .. } if *millis > DISK_MILLIS => "fault-slow-disk",
        Fault::SlowDisk { .. } => "fault-quick-disk",
        Fault::SlowNetwork { .. } => "fault-slow-network",
        Fault::LossyNetwork { .. } => "fault-lossy-network",
        Fault::SmallPackets { .. } => "fault-small-packets",
        Fault::LoseNetworkPlugin { .. } => "fault-lose-plugin",
        Fault::BreakNetworkPlugin { .. } => "fault-break-plugin",
        Fault::MendNetworkPlugin { .. } => "fault-mend-plugin",
        Fault::StopComponent { .. } => "fault-stop",
        Fault::StartComponent { .. } => "fault-start",
        Fault::KillContainer { .. } => "fault-kill",
        Fault::DeletePod { .. } => "fault-delete-pod",
        Fault::RegistryDown { .. } => "fault-registry-down",
        Fault::RegistryTimesOut { .. } => "fault-registry-silent",
        Fault::RegistrySlow { .. } => "fault-registry-slow",
        Fault::RegistryRateLimited { .. } => "fault-registry-limit",
        Fault::RegistryPrivate { .. } => "fault-registry-private",
        Fault::RegistryUp { .. } => "fault-registry-up",
    }
}

/// Whether it breaks a registry of images.
pub(crate) fn is_of_registry(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::RegistryDown { .. }
            | Fault::RegistryTimesOut { .. }
            | Fault::RegistrySlow { .. }
            | Fault::RegistryRateLimited { .. }
            | Fault::RegistryPrivate { .. }
    )
}

/// The text `effect-cordon` belongs to `fault-cordon`, and so on.
fn effect_id(fault: &Fault) -> String {
    caption(fault).replacen("fault", "effect", 1)
}

/// What a fault does to any target, for those that have such a text.
pub(crate) fn general_effect(context: &Context<'_>, fault: &Fault) -> Option<String> {
    let id = effect_id(fault);
    context.locale.has(&id).then(|| context.text(&id))
}

/// What will be lost, for the faults that have such a text.
#[must_use]
pub(crate) fn effect(context: &Context<'_>, fault: &Fault) -> Option<String> {
    let cluster = context.cluster()?;
    let general = match fault {
        Fault::StopComponent { component, .. } => {
            let id = format!("effect-stop-{}", component.as_str());
            context.locale.has(&id).then(|| context.text(&id))?
        }
        _ => general_effect(context, fault)?,
    };

    let node = match fault {
        Fault::NodeDown { node } | Fault::NodeShutdown { node } => node,
        // The palette puts the node that is newly cut off last.
        Fault::Partition { nodes } => nodes.last()?,
        _ => return Some(general),
    };
    let loss = control_plane_loss(cluster, node)
        .map(|id| context.text(id))
        .or_else(|| pods_on(context, node))?;

    Some(format!("{general}\n{loss}"))
}

fn control_plane_loss(cluster: &Cluster, node: &str) -> Option<&'static str> {
    let mut members = cluster.components();
    members.retain(|state| state.component == ComponentName::Etcd);
    members.iter().find(|member| *member.node == *node)?;

    let left = members.iter().filter(|member| {
        member.is_up && *member.node != *node && !cluster.is_partitioned(&member.node)
    });
    // etcd needs a majority of all its members, running or not.
    Some(if left.count() > members.len() / 2 { "effect-quorum-kept" } else { "effect-quorum-lost" })
}

fn pods_on(context: &Context<'_>, node: &str) -> Option<String> {
    let pods = context.active?.object_cache.pods_on(node, context.cluster()?).iter();
    let names: Vec<&str> = pods
        .filter(|pod| !pod.is_terminal() && !status::is_static_pod(pod))
        .map(|pod| pod.metadata.name())
        .collect();

    let (named, rest) = names.split_at(names.len().min(NAMED_MAX));
    let mut list = named.join(&context.text("list-comma"));
    if !rest.is_empty() {
        list = context
            .locale
            .with("list-more", &[("named", list.into()), ("count", rest.len().into())]);
    }

    Some(context.locale.with(
        if names.is_empty() { "effect-no-pods" } else { "effect-pods" },
        &[("pods", list.into())],
    ))
}

/// The message after a fault was injected, or repaired.
pub fn injected(locale: &Locale, fault: &Fault) -> (String, Meaning) {
    let name = format!("{} {}", locale.text(caption(fault)), fault.target());
    let done = format!("{} {}", locale.text("said-fault"), name.trim_end());

    match undo(locale, fault) {
        Some(undo) => (format!("{done}. {undo}"), Meaning::Warning),
        None => (done, Meaning::Accent),
    }
}

/// How to undo a fault; `None` for a repair.
#[must_use]
pub fn undo(locale: &Locale, fault: &Fault) -> Option<String> {
    let repair = match fault {
        Fault::NodeDown { .. } | Fault::NodeShutdown { .. } => "fault-node-up",
        Fault::Partition { .. }
        | Fault::SlowNetwork { .. }
        | Fault::LossyNetwork { .. }
        | Fault::SmallPackets { .. } => "fault-heal",
        Fault::EquipmentDown { .. } | Fault::LossySwitch { .. } => "fault-equipment-up",
        Fault::Cordon { .. } => "fault-uncordon",
        Fault::FillDisk { .. } | Fault::FillInodes { .. } => "fault-free-disk",
        Fault::SlowDisk { millis, .. } if *millis > DISK_MILLIS => "fault-quick-disk",
        Fault::LoseNetworkPlugin { .. } | Fault::BreakNetworkPlugin { .. } => "fault-mend-plugin",
        Fault::StopComponent { .. } => "fault-start",
        Fault::RegistryUp { .. } => return None,
        _ if is_of_registry(fault) => "fault-registry-up",
        _ => return locale.has(&effect_id(fault)).then(|| locale.text("fault-undo-rewind")),
    };
    Some(locale.with("fault-undo", &[("repair", locale.text(repair).into())]))
}
