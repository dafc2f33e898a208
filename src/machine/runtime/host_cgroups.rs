//! The cgroups of Pods below the machine's `/sys/fs/cgroup`, named as the systemd driver names
//! them.
//!
//! **Simplified:** they have only the files for requests and limits, and those of a Pod are the
//! sums over its running containers.

use super::Machine;
use crate::cri::{Cgroup, ContainerId, Mount, MountSource};
use crate::fs::{Directory, Node, path};
use crate::kernel::cgroup::{limit_files, limits_of};
use crate::kernel::container::Container;

const KUBEPODS: [&str; 4] = ["sys", "fs", "cgroup", "kubepods.slice"];

impl Machine {
    /// Rewrites the files. To save time, they exist only once a container that can see them is
    /// `starting`.
    pub(super) fn update_host_cgroups(&mut self, starting: Option<ContainerId>) {
        let starting = starting.and_then(|id| self.container(id));
        self.has_host_cgroups |=
            starting.is_some_and(|container| container.config.mounts.iter().any(shows_cgroups));
        if !self.has_host_cgroups {
            return;
        }

        let mut files = Vec::new();
        for sandbox in self.sandboxes.values() {
            let running: Vec<&Container> =
                sandbox.containers.values().filter(|container| container.exit.is_none()).collect();
            let Some(total) = running.iter().copied().map(limits_of).reduce(sum) else { continue };

            // In the name of a slice a dash separates the levels, so the UID cannot keep its own.
            let uid = sandbox.config.uid.replace('-', "_");
            let slice = format!("/{}-pod{uid}.slice", slice_prefix(running[0]));
            files.extend(files_in(&slice, total));
            for container in running {
                let scope = format!("{slice}/cri-containerd-{}.scope", container.id);
                files.extend(files_in(&scope, limits_of(container)));
            }
        }

        let tree = Directory::from_files(
            files.iter().map(|(path, text)| (path.as_str(), text.as_bytes())),
            0o444,
        );
        // Fails only if a Pod has put a file in the place of /sys.
        drop(self.shared.host.put(&KUBEPODS, Node::Directory(tree)));
    }
}

/// The paths and texts of the files of one cgroup.
fn files_in(folder: &str, limits: Cgroup) -> [(String, String); 3] {
    limit_files(&limits).map(|(name, text)| (format!("{folder}/{name}"), text))
}

fn shows_cgroups(mount: &Mount) -> bool {
    let MountSource::HostPath(source) = &mount.source else { return false };
    path::parts("/", source).iter().zip(KUBEPODS).all(|(part, wanted)| part == wanted)
}

/// The runtime knows the QoS class only by the OOM score. Source: `pkg/kubelet/qos/policy.go`.
fn slice_prefix(container: &Container) -> &'static str {
    match container.config.oom_score_adj {
        ..0 => "kubepods",
        1000 => "kubepods-besteffort.slice/kubepods-besteffort",
        _ => "kubepods-burstable.slice/kubepods-burstable",
    }
}

/// A Pod has a limit only if all of its containers have.
fn sum(one: Cgroup, other: Cgroup) -> Cgroup {
    Cgroup {
        memory_limit: sum_of_limits(one.memory_limit, other.memory_limit),
        cpu_limit_milli: sum_of_limits(one.cpu_limit_milli, other.cpu_limit_milli),
        cpu_request_milli: one.cpu_request_milli.saturating_add(other.cpu_request_milli),
    }
}

fn sum_of_limits(one: Option<u64>, other: Option<u64>) -> Option<u64> {
    one?.checked_add(other?)
}
