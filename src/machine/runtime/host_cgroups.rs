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
    /// The files are kept only from the time when a container that can see them is `starting`.
    pub(super) fn update_host_cgroups(&mut self, starting: Option<ContainerId>) {
        self.has_host_cgroups |= starting
            .and_then(|id| self.container(id))
            .is_some_and(|it| it.config.mounts.iter().any(shows_cgroups));
        if !self.has_host_cgroups {
            return;
        }

        let mut files = Vec::new();
        let mut add = |folder: &str, limits| {
            files
                .extend(limit_files(&limits).map(|(name, text)| (format!("{folder}/{name}"), text)))
        };
        for sandbox in self.sandboxes.values() {
            let running =
                || sandbox.containers.values().filter(|container| container.exit.is_none());
            let Some((first, total)) = running().next().zip(running().map(limits_of).reduce(sum))
            else {
                continue;
            };

            let slice = format!(
                "/{}-pod{}.slice",
                slice_prefix(first),
                sandbox.config.uid.replace('-', "_")
            );
            add(&slice, total);
            for container in running() {
                let scope = format!("{slice}/cri-containerd-{}.scope", container.id);
                add(&scope, limits_of(container));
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
    let limit = |one: Option<u64>, other: Option<u64>| one?.checked_add(other?);
    Cgroup {
        memory_limit: limit(one.memory_limit, other.memory_limit),
        cpu_limit_milli: limit(one.cpu_limit_milli, other.cpu_limit_milli),
        cpu_request_milli: one.cpu_request_milli.saturating_add(other.cpu_request_milli),
    }
}
