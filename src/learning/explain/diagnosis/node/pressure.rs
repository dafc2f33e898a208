//! A machine that runs out of disk, inodes, memory or process IDs, and who has taken them.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterNode, Fault};
use podlab_kubectl::words::quoted;
use podlab_kubelet::eviction::{Observation, Resource, Signal, ranking};
use podlab_kubelet::pod::worker::PodWorker;
use podlab_machine::Machine;
use podlab_machine::fs::Node;
use podlab_model::ObjectKey;

use super::host::{Heaviest, bytes_of, heaviest, size, ssh};
use crate::diagnosis::lookup::pod_key;
use crate::diagnosis::message::findings;
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "machine-short-pod" => Pod {
            node: Arc<str>,
            resource: &'static str,
            free: String,
            all: String,
            pod: ObjectKey,
            used: String,
        },
        "machine-short-file" => File {
            node: Arc<str>,
            resource: &'static str,
            free: String,
            all: String,
            path: String,
            used: String,
        },
        "machine-short-images" => Images {
            node: Arc<str>,
            free: String,
            all: String,
            used: String,
        },
        "machine-short-other" => Other {
            node: Arc<str>,
            resource: &'static str,
            free: String,
            all: String,
            used: String,
        },
        "machine-threshold" => Threshold { signal: &'static str, amount: String },
        "machine-limit-pod" => LimitPod { resource: &'static str, pod: ObjectKey },
        "machine-remove-file" => RemoveFile { path: String },
        "machine-clean-folder" => CleanFolder { path: String },
        "machine-free-disk" => FreeDisk { resource: &'static str },
        "machine-larger-disk" => LargerDisk {},
    }
}

/// What has taken the most of a resource.
enum User<'a> {
    Pod(&'a PodWorker),
    Files(Heaviest),
    Images,
    /// Nothing that a Pod or a login can see.
    Other,
}

pub(super) fn problem(cluster: &Cluster, host: &ClusterNode) -> Option<Verdict> {
    let machine = &host.machine;
    let mut thresholds = host.config.settings.thresholds.iter();
    let met =
        thresholds.find(|threshold| threshold.is_met(threshold.signal.observe(machine), false));

    // A disk can be full although the kubelet has no threshold for it.
    let mut disks = [Signal::NodefsAvailable, Signal::NodefsInodesFree].into_iter();
    let exhausted = disks.find(|signal| signal.observe(machine).available == 0);
    let signal = met.map(|threshold| threshold.signal).or(exhausted)?;

    let seen = signal.observe(machine);
    let note = met.map(|threshold| Finding::Threshold {
        signal: signal.as_str(),
        amount: amount(signal.resource(), threshold.amount.of(seen.capacity)),
    });
    Some(shortage(cluster, host, signal.resource(), seen).note_if(note))
}

fn shortage(cluster: &Cluster, host: &ClusterNode, short: Resource, seen: Observation) -> Verdict {
    let (user, used) = largest_user(host, short, seen);
    let node = Arc::clone(&host.name);
    let resource = short.as_str();
    let free = amount(short, seen.available);
    let all = amount(short, seen.capacity);
    let used = amount(short, used);

    match user {
        User::Pod(worker) => {
            let pod = pod_key(&worker.pod);
            let remedy = Remedy::advice(Finding::LimitPod { resource, pod: pod.clone() });
            Verdict::unwell(Finding::Pod { node, resource, free, all, pod, used })
                .blame(limit_of(worker, &host.machine, short).map(Culprit::Field))
                .remedy(remedy)
        }
        User::Files(Heaviest { path, is_file, .. }) => {
            let remedy = if is_file {
                let command = ssh(&node, &format!("rm {}", quoted(&path)));
                Remedy::commands(Finding::RemoveFile { path: path.clone() }, command)
            } else {
                Remedy::advice(Finding::CleanFolder { path: path.clone() })
            };
            let culprit = Culprit::File { machine: Arc::clone(&node), path: path.clone() };
            Verdict::unwell(Finding::File { node, resource, free, all, path, used })
                .rooted_in(culprit)
                .remedy(remedy)
        }
        User::Images => Verdict::unwell(Finding::Images { node, free, all, used })
            .remedy(Remedy::advice(Finding::LargerDisk {})),
        User::Other => {
            let kind = if short == Resource::Inodes {
                fault_kind!(FillInodes)
            } else {
                fault_kind!(FillDisk)
            };
            let fault = Culprit::fault(cluster, kind, &node);
            let repair = Fault::FreeDisk { node: node.to_string() };
            Verdict::unwell(Finding::Other { node, resource, free, all, used })
                .blame(fault)
                .remedy(Remedy::repair(Finding::FreeDisk { resource }, repair))
        }
    }
}

fn largest_user(host: &ClusterNode, resource: Resource, seen: Observation) -> (User<'_>, u64) {
    let machine = &host.machine;
    let pods = host.kubelet.workers();
    let mut users: Vec<(User<'_>, u64)> =
        pods.map(|worker| (User::Pod(worker), usage(worker, machine, resource))).collect();

    if matches!(resource, Resource::EphemeralStorage | Resource::Inodes) {
        let files = machine.host_files();
        let mut known: u64 = users.iter().map(|(_, used)| used).sum();
        let found = if resource == Resource::Inodes {
            known += files.inode_count();
            heaviest(files, Node::inode_count)
        } else {
            let images = machine.images().map(|image| image.size).sum();
            known += images + files.size();
            users.push((User::Images, images));
            heaviest(files, bytes_of)
        };

        if let Some(found) = found {
            let weight = found.weight;
            users.push((User::Files(found), weight));
        }
        users.push((User::Other, (seen.capacity - seen.available).saturating_sub(known)));
    }
    users.into_iter().max_by_key(|(_, used)| *used).unwrap_or((User::Other, 0))
}

fn usage(worker: &PodWorker, machine: &Machine, resource: Resource) -> u64 {
    match resource {
        Resource::Memory => {
            worker.sandbox.map_or(0, |sandbox| machine.sandbox_usage(sandbox.id).memory_bytes)
        }
        Resource::EphemeralStorage => ranking::disk_of(worker, machine),
        // These cannot be requested, so the rank holds the plain usage.
        Resource::Inodes | Resource::Pids => {
            ranking::rank(worker, resource, machine).2.unsigned_abs()
        }
    }
}

/// The limit that would have stopped the Pod's largest container. Inodes and PIDs have none.
fn limit_of(worker: &PodWorker, machine: &Machine, resource: Resource) -> Option<Field> {
    if matches!(resource, Resource::Inodes | Resource::Pids) {
        return None;
    }

    let running = worker.slots.iter().filter_map(|slot| slot.current);
    let largest = running.max_by_key(|id| {
        let usage = machine.container_usage(*id);
        if resource == Resource::Memory { usage.memory_bytes } else { usage.disk_bytes }
    })?;
    let name = &machine.container(largest)?.config.name;
    let index =
        worker.pod.spec.containers.iter().position(|container| *container.name == **name)?;
    let pointer = format!("/spec/containers/{index}/resources/limits/{}", resource.as_str());
    Some(Field::new(&pod_key(&worker.pod), pointer))
}

fn amount(resource: Resource, amount: u64) -> String {
    match resource {
        Resource::Memory | Resource::EphemeralStorage => size(amount),
        Resource::Inodes | Resource::Pids => amount.to_string(),
    }
}
