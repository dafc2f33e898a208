//! A Pod that has no sandbox yet: it waits for the network of its node, or for its volumes.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_model::core::{Node, Volume};

use super::site::{Site, field_of, latest_warning};
use super::{memory, references};
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{node_key, read, warnings};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum SandboxFinding {
        "pod-waits-for-volume" => Volume { volume: String },
        "pod-has-no-network" => NoNetwork { node: Arc<str> },
        "pod-addresses-used-up" => NoAddress { node: Arc<str>, range: String, count: usize },
        "pod-lacks-handler" => NoHandler { node: Arc<str>, handler: String },
        "install-handler" => InstallHandler {},
        "pod-is-being-set-up" => SetUp { node: Arc<str> },
        "free-addresses" => FreeAddresses {},
    }
}

const NETWORK_WARNINGS: [&str; 2] = ["NetworkNotReady", "FailedCreatePodSandBox"];
const VOLUME_WARNINGS: [&str; 3] = ["FailedMount", "FailedAttachVolume", "NotModelled"];
/// A volume that is not mounted after this time is more than slow.
const MOUNT_MAX: SimDuration = SimDuration::from_secs(130);

/// `None` once the Pod has its volumes and its network.
pub(super) fn examine(site: Site<'_>) -> Option<Verdict> {
    let sandbox = site.worker.sandbox.and_then(|sandbox| site.machine().sandbox(sandbox.id));
    if sandbox.is_some_and(|sandbox| sandbox.is_ready) {
        return None;
    }

    let node = Arc::clone(&site.node.name);
    let verdict = memory::too_small(site).or_else(|| no_network(site)).or_else(|| unmounted(site));
    Some(verdict.unwrap_or(Verdict::progressing(SandboxFinding::SetUp { node })))
}

fn no_network(site: Site<'_>) -> Option<Verdict> {
    // The kubelet tries again every few seconds, so only the latest complaint counts.
    let latest = warnings(site.cluster, &site.cluster.object(&site.key())?).into_iter().next()?;
    latest.reason.as_deref().filter(|reason| NETWORK_WARNINGS.contains(reason))?;

    let node = Arc::clone(&site.node.name);
    if let Some(handler) = latest.message.as_deref().and_then(missing_handler) {
        let verdict =
            Verdict::unwell(SandboxFinding::NoHandler { node, handler: handler.to_owned() });
        let advice = Remedy::advice(SandboxFinding::InstallHandler {});
        return Some(verdict.at_field(field_of(site.pod, "/spec/runtimeClassName")).remedy(advice));
    }
    Some(addresses_used_up(site).unwrap_or_else(|| {
        Verdict::unwell(SandboxFinding::NoNetwork { node: Arc::clone(&node) })
            .note_if(latest_warning(site.cluster, site.pod, &NETWORK_WARNINGS))
            .because_of(Subject::Machine(node))
    }))
}

/// The handler of a RuntimeClass that containerd complains of.
fn missing_handler(message: &str) -> Option<&str> {
    message.split_once("no runtime for \"")?.1.split('"').next()
}

fn addresses_used_up(site: Site<'_>) -> Option<Verdict> {
    let node = Arc::clone(&site.node.name);
    let range = read::<Node>(site.cluster, "", &node)?.spec.as_ref()?.pod_cidr.clone()?;
    let prefix: u32 = range.rsplit_once('/')?.1.parse().ok()?;

    // The network's own address, the bridge and the broadcast address are not for Pods.
    let count = 1_usize.checked_shl(32_u32.checked_sub(prefix)?)?.saturating_sub(3);
    let workers = site.node.kubelet.workers();
    let taken = workers.filter(|worker| worker.sandbox.is_some_and(|it| it.owns_ip)).count();
    (taken >= count).then(|| {
        let field = Field::new(&node_key(&node), "/spec/podCIDR");
        Verdict::unwell(SandboxFinding::NoAddress { node, range, count })
            .at_field(field)
            .remedy(Remedy::advice(SandboxFinding::FreeAddresses {}))
    })
}

/// Of the volumes that are not mounted, the first that is broken, or else the first.
fn unmounted(site: Site<'_>) -> Option<Verdict> {
    let volumes = site.pod.spec.volumes.iter().flatten().enumerate();
    let missing: Vec<_> = volumes.filter(|(_, volume)| is_awaited(site, volume)).collect();

    let references: Vec<_> =
        missing.iter().flat_map(|(index, it)| references::of_volume(site, *index, it)).collect();
    if let Some(verdict) = references::first_broken(site.cluster, &references) {
        return Some(verdict);
    }

    let foreign = missing.iter().find(|(_, volume)| !is_made_from_objects(volume));
    let (_, volume) = foreign.or(missing.first())?;
    let name = site.pod.volume_name(&volume.name).to_owned();
    let warning = latest_warning(site.cluster, site.pod, &VOLUME_WARNINGS);
    let finding = SandboxFinding::Volume { volume: name.clone() };

    let has_waited = site.cluster.now().since(site.worker.seen_at) > MOUNT_MAX;
    if foreign.is_none() {
        // What it has lacked may be there now, and the kubelet is in its back-off.
        let is_mended = !references.is_empty();
        let verdict = if warning.is_none() || is_mended {
            Verdict::progressing(finding)
        } else {
            Verdict::unwell(finding)
        };
        return Some(verdict.note_if(warning));
    }

    let is_stuck = warning.is_some() || has_waited;
    let verdict = if is_stuck { Verdict::unwell(finding) } else { Verdict::progressing(finding) };
    Some(verdict.note_if(warning).because_of(Subject::Volume { pod: site.key(), name }))
}

/// The kubelet mounts only what a container uses, and an image only when that starts.
fn is_awaited(site: Site<'_>, volume: &Volume) -> bool {
    let mut mounts = site.members().flat_map(|member| member.spec.volume_mounts.iter().flatten());
    volume.image.is_none()
        && !site.worker.volumes.mounted.contains_key(volume.name.as_str())
        && mounts.any(|mount| mount.name == volume.name)
}

fn is_made_from_objects(volume: &Volume) -> bool {
    volume.config_map.is_some()
        || volume.secret.is_some()
        || volume.projected.is_some()
        || volume.downward_api.is_some()
}
