//! The logs of containers as files: `/var/log/pods`, and the links in `/var/log/containers`.
//!
//! Source: `pkg/kubelet/kuberuntime/helpers.go`, `BuildPodLogsDirectory`; `legacy.go` there; and the
//! CRI log format.
//!
//! **Simplified.** To save time, they are written only while a login runs, or a `hostPID` Pod
//! that mounts them, and their text only when it is read. Rotated files are left out.

use podlab_engine::{SortedMap, fnv};

use super::Machine;
use crate::cri::{LogStream, Mount, MountSource, SandboxId};
use crate::fs::{Directory, File, Node, path};
use crate::guest::format_instant;
use crate::kernel::container::Log;

const PODS: [&str; 3] = ["var", "log", "pods"];
const CONTAINERS: [&str; 3] = ["var", "log", "containers"];

/// What was written last.
#[derive(Clone, Debug)]
pub(super) struct PodLogs {
    /// Of the containers and the lengths of their logs.
    hash: u64,
    pods: Directory,
}

impl Machine {
    pub(super) fn update_pod_logs(&mut self, reader: SandboxId) {
        let can_see = self.sandbox(reader).is_some_and(|sandbox| {
            sandbox.containers.values().any(|it| it.config.mounts.iter().any(shows_logs))
        });
        if self.shared.system.kubelet.is_none() || !can_see {
            return;
        }

        let mut hash = fnv::BASIS_64;
        let sandboxes = self.sandboxes().filter(|sandbox| !sandbox.is_login());
        for container in sandboxes.flat_map(|sandbox| sandbox.containers.values()) {
            hash = fnv::extend_64a(hash, &container.id.0.to_le_bytes());
            hash = fnv::extend_64a(hash, &container.log.lines_written().to_le_bytes());
        }
        if self.pod_logs.as_ref().is_some_and(|written| written.hash == hash) {
            return;
        }

        self.undo_changes_to_pod_logs();
        let (pods, links) = self.log_files();
        // These fail only if a file is in the place of /var/log.
        drop(self.shared.host.put(&PODS, Node::Directory(pods.clone())));
        drop(self.shared.host.put(&CONTAINERS, Node::Directory(links)));
        self.pod_logs = Some(PodLogs { hash, pods });
    }

    /// The machine's files with the logs of its containers as they are now.
    #[must_use]
    pub fn host_files_with_logs(&self) -> Directory {
        let mut files = self.shared.host.clone();
        let (pods, links) = self.log_files();
        // These fail only if a file is in the place of /var/log.
        drop(files.put(&PODS, Node::Directory(pods)));
        drop(files.put(&CONTAINERS, Node::Directory(links)));
        files
    }

    /// Files that the user has deleted come back, so their space must be taken again.
    fn undo_changes_to_pod_logs(&mut self) {
        let Some(written) = &self.pod_logs else { return };
        let size = match self.shared.host.get(&PODS) {
            Some(Node::Directory(present)) if present.is_same_as(&written.pods) => return,
            Some(Node::Directory(present)) => present.size(),
            _ => 0,
        };
        let disk = &mut self.shared.disk;
        disk.used = (disk.used + written.pods.size()).saturating_sub(size);
    }

    /// The contents of `/var/log/pods` and of `/var/log/containers`.
    fn log_files(&self) -> (Directory, Directory) {
        let mut logs: SortedMap<String, Vec<(String, Log)>> = SortedMap::new();
        let mut links = Directory::default();
        for sandbox in self.sandboxes().filter(|sandbox| !sandbox.is_login()) {
            let pod = &sandbox.config;
            for container in sandbox.containers.values() {
                let name = &container.config.name;
                let folder = format!("{}_{}_{}/{name}", pod.namespace, pod.name, pod.uid);
                let file = format!("{}.log", container.config.attempt);

                let link = format!("{}_{}_{name}-{}.log", pod.name, pod.namespace, container.id);
                let target = format!("/var/log/pods/{folder}/{file}");
                drop(links.put(&[link], Node::Link(target.into())));
                logs.entry(folder).or_default().push((file, container.log.clone()));
            }
        }

        let mut pods = Directory::default();
        for (folder, attempts) in logs {
            let parts: Vec<&str> = folder.split('/').collect();
            let files = Directory::lazy(0o755, move || folder_of(&attempts));
            drop(pods.put(&parts, Node::Directory(files)));
        }
        (pods, links)
    }
}

fn shows_logs(mount: &Mount) -> bool {
    let MountSource::HostPath(source) = &mount.source else { return false };
    path::parts("/", source).iter().zip(["var", "log"]).all(|(part, wanted)| part == wanted)
}

fn folder_of(attempts: &[(String, Log)]) -> Directory {
    let mut folder = Directory::default();
    for (name, log) in attempts {
        let mut file = File::new(text_of(log), 0o640);
        if let Some(last) = log.lines().next_back() {
            file.meta.modified = last.at;
        }
        folder.insert(name, Node::File(file));
    }
    folder
}

fn text_of(log: &Log) -> String {
    let mut text = String::new();
    for line in log.lines() {
        let time = format_instant(line.at);
        let stream = if line.stream == LogStream::Stdout { "stdout" } else { "stderr" };
        let tag = if line.is_partial { 'P' } else { 'F' };
        text += &format!("{time} {stream} {tag} {}\n", line.text);
    }
    text
}
