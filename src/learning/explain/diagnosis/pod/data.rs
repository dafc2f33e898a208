//! A volume that is mounted, and still does not keep a server's data: another server has locked the
//! files, the image's `VOLUME` covers the folder, or a `hostPath` was left on another node.

use std::sync::Arc;

use podlab_machine::fs::{Node, path};
use podlab_model::core::VolumeMount;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::site::{Member, Site, last_words};
use crate::diagnosis::lookup::{in_namespace, pod_key, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    pub(super) enum DataFinding {
        "data-is-locked" => Locked { container: String, claim: ObjectKey, other: ObjectKey },
        "data-misses-claim" => MissesClaim { claim: ObjectKey, mount: String, folder: String },
        "data-left-on-node" => LeftOnNode { path: String, node: Arc<str> },
        "one-server-per-claim" => OneServer {},
    }
}

/// What InnoDB logs while it waits for its files, and when it gives up.
const LOCKED_OUT: [&str; 2] = ["Unable to lock ./ibdata1", "another mysqld process"];

/// A MySQL server that cannot lock its files, while another Pod of its node runs on the same claim.
pub(super) fn locked(member: Member<'_>) -> Option<Verdict> {
    let instance = member.current().filter(|_| is_locked_out(member))?;
    let Site { cluster, pod, .. } = member.site;

    // A Pod that is being deleted is about to give the lock up.
    let mut pods = in_namespace::<Pod>(cluster, pod.metadata.namespace());
    pods.retain(|it| !it.metadata.is_terminating() && it.node_name() == pod.node_name());
    let sites = pods.iter().filter_map(|it| Site::find(cluster, it));
    let others = sites.filter(|it| it.key() != member.site.key()).flat_map(Site::members);

    let finding = others.filter(|it| it.is_running() && !is_locked_out(*it)).find_map(|other| {
        let claim = claims(member).find(|own| claims(other).any(|it| it == *own))?;
        Some(DataFinding::Locked { container: member.name(), claim, other: other.site.key() })
    })?;
    let remedy = Remedy::advice(DataFinding::OneServer {});
    Some(Verdict::unwell(finding).note_if(last_words(instance)).remedy(remedy))
}

/// A claim that is mounted above a `VOLUME` of the image. This is only a note, because the program
/// may keep its data elsewhere.
pub(super) fn missed_claim(site: Site<'_>) -> Option<DataFinding> {
    let parts = |it: &str| path::parts("/", it);
    site.members().find_map(|member| {
        member.current()?.image.spec.volumes.iter().find_map(|folder| {
            let mounts = member.spec.volume_mounts.iter().flatten();
            let nearest = mounts
                .filter(|it| parts(folder).starts_with(&parts(&it.mount_path)))
                .max_by_key(|it| parts(&it.mount_path).len())
                .filter(|it| parts(&it.mount_path) != parts(folder))?;

            Some(DataFinding::MissesClaim {
                claim: claim_behind(site.pod, nearest)?,
                mount: nearest.mount_path.clone(),
                folder: folder.clone(),
            })
        })
    })
}

/// A `hostPath` volume of a server with files on a node that runs no Pod of its workload any more.
pub(super) fn left_on_node(site: Site<'_>) -> Option<DataFinding> {
    let Site { cluster, pod, .. } = site;
    let data_mounts = site.members().flat_map(|member| {
        let folders = member.current().map_or(&[][..], |instance| &instance.image.spec.volumes);
        let mounts = member.spec.volume_mounts.iter().flatten();
        mounts.filter(move |mount| folders.contains(&mount.mount_path))
    });
    let folder = data_mounts.into_iter().find_map(|mount| {
        let volume = pod.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
        Some(&volume.host_path.as_ref()?.path)
    })?;

    let workload = workload_of(cluster, &site.key());
    let mut siblings = in_namespace::<Pod>(cluster, pod.metadata.namespace());
    siblings.retain(|other| workload_of(cluster, &pod_key(other)) == workload);
    let old_home = cluster.nodes().iter().find(|node| {
        let files = node.machine.host_files().get(&path::parts("/", folder));
        matches!(files, Some(Node::Directory(files)) if !files.is_empty())
            && siblings.iter().all(|sibling| sibling.node_name() != &*node.name)
    })?;
    Some(DataFinding::LeftOnNode { path: folder.clone(), node: Arc::clone(&old_home.name) })
}

fn is_locked_out(member: Member<'_>) -> bool {
    let last = member.current().and_then(|instance| instance.log.lines().next_back());
    last.is_some_and(|line| LOCKED_OUT.iter().any(|words| line.text.contains(words)))
}

fn claims(member: Member<'_>) -> impl Iterator<Item = ObjectKey> {
    let mounts = member.spec.volume_mounts.iter().flatten();
    mounts.filter_map(move |mount| claim_behind(member.site.pod, mount))
}

fn claim_behind(pod: &Pod, mount: &VolumeMount) -> Option<ObjectKey> {
    let volume = pod.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
    let name = volume.persistent_volume_claim.as_ref()?.claim_name.as_str();
    Some(ObjectKey::new(Kind::PersistentVolumeClaim, pod.metadata.namespace(), name))
}
