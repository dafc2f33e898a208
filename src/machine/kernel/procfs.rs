//! Pseudo files generated on read: `/proc` and `/sys`.
//!
//! **Not modelled.** Only the machine's own `/proc/sys` can be written; files that are not named
//! here do not exist.

use std::collections::BTreeMap;

use super::Kernel;
use super::cgroup::{CGROUP_FILES, format_cpu_list};
use super::mount_table::{MountEntry, mount_table};
use super::permission::{HOST_PORT_START, PORT_START_SYSCTL};
use super::process::{HostPid, Process, ProcessState};
use crate::cri::{ContainerId, Privileges, SecurityProfile};
use crate::fs::{Directory, Errno, Node, View};
use crate::signal::Signal;

const SYSTEM_FILES: [&str; 6] = ["cpuinfo", "loadavg", "meminfo", "mounts", "uptime", "version"];
const PROCESS_FILES: [&str; 7] =
    ["cgroup", "cmdline", "comm", "environ", "mounts", "oom_score_adj", "status"];
/// The defaults of Linux 6.8, with what containerd 2 and kubeadm's nodes change.
const SYSCTLS: [(&str, &str); 12] = [
    ("kernel.osrelease", "6.8.0"),
    ("kernel.ostype", "Linux"),
    ("kernel.shm_rmid_forced", "0"),
    ("net.core.somaxconn", "4096"),
    ("net.ipv4.ip_forward", "1"),
    ("net.ipv4.ip_local_port_range", "32768\t60999"),
    (PORT_START_SYSCTL, "0"),
    ("net.ipv4.tcp_fin_timeout", "60"),
    ("net.ipv4.tcp_keepalive_time", "7200"),
    ("net.ipv4.tcp_syncookies", "1"),
    ("vm.max_map_count", "65530"),
    ("vm.overcommit_memory", "1"),
];

impl Kernel<'_> {
    /// The files that a process sees. Generating `/proc` and `/sys` is costly, so they are filled
    /// only if one of `paths` or the working directory names them.
    pub fn view_for(
        &mut self,
        host: HostPid,
        paths: &[impl AsRef<str>],
    ) -> Result<View<'_>, Errno> {
        let process = self.sandbox.processes.get(&host).ok_or(Errno::NoProcess)?;
        let container = process.container.ok_or(Errno::NotFound)?;
        let user = process.user;
        let umask = process.umask;
        let is_needed =
            is_generated(&process.cwd) || paths.iter().any(|path| is_generated(path.as_ref()));
        let generated = is_needed.then(|| self.generate_tree(process));
        self.view(container, user)
            .map(|view| View { umask, generated, ..view })
            .ok_or(Errno::NotFound)
    }

    /// All of `/proc` and `/sys` as `reader` sees them at this moment.
    fn generate_tree(&self, reader: &Process) -> Directory {
        let mut paths = Vec::from(SYSTEM_FILES.map(|name| format!("/proc/{name}")));
        paths.extend(CGROUP_FILES.map(|name| format!("/sys/fs/cgroup/{name}")));
        paths.extend(self.sandbox.config.host_pid.then(|| "/proc/swaps".to_owned()));
        paths.extend(self.hairpin_files());
        paths.extend(
            self.sysctls().keys().map(|name| format!("/proc/sys/{}", name.replace('.', "/"))),
        );
        for process in self.visible_processes(reader) {
            paths.extend(PROCESS_FILES.map(|name| format!("/proc/{}/{name}", process.pid)));
        }

        let files: Vec<_> = paths
            .iter()
            .filter_map(|path| Some((path, self.pseudo_file(reader.host, path)?)))
            .collect();
        let mut tree = Directory::from_files(
            files.iter().map(|(path, text)| (path.as_str(), text.as_bytes())),
            0o444,
        );

        tree.insert("/proc/self", Node::Link(reader.pid.to_string().into()));

        // `/proc/<pid>/root` is how a debug container reads the files of its target.
        for process in
            self.visible_processes(reader).filter(|process| self.may_inspect(reader, process))
        {
            let root = match process.container.and_then(|id| self.sandbox.containers.get(&id)) {
                Some(own) if Some(own.id) == reader.container => Node::Link("/".into()),
                Some(other) => Node::Directory(other.root.clone()),
                None => continue,
            };
            tree.insert(&format!("/proc/{}/root", process.pid), root);
        }
        tree
    }

    /// The processes in the PID namespace of `reader`.
    fn visible_processes(&self, reader: &Process) -> impl Iterator<Item = &Process> {
        self.sandbox.processes.values().filter(|process| process.namespace == reader.namespace)
    }

    /// The container and the path in it that `/proc/<pid>/root/…` leads to.
    pub(super) fn proc_root<'p>(
        &self,
        reader: HostPid,
        path: &'p str,
    ) -> Result<Option<(ContainerId, &'p str)>, Errno> {
        let Some((pid, rest)) =
            path.strip_prefix("/proc/").and_then(|path| path.split_once("/root"))
        else {
            return Ok(None);
        };

        let target = self.proc_process(reader, pid).filter(|_| rest.starts_with('/'));
        let target = target.ok_or(Errno::NotFound)?;
        let reader = self.sandbox.processes.get(&reader).ok_or(Errno::NoProcess)?;
        if !self.may_inspect(reader, target) {
            return Err(Errno::Denied);
        }
        Ok(target.container.map(|container| (container, rest)))
    }

    /// Source: ptrace(2), "Ptrace access mode checking".
    fn may_inspect(&self, reader: &Process, target: &Process) -> bool {
        reader.user == target.user || self.is_capable(reader.host, "SYS_PTRACE")
    }

    #[must_use]
    pub fn privileges(&self, host: HostPid) -> Privileges {
        self.container_of(host)
            .map_or_else(Privileges::default, |container| container.config.privileges)
    }

    /// The kernel parameters as the Pod sees them.
    #[must_use]
    pub fn sysctls(&self) -> BTreeMap<&str, &str> {
        let config = &self.sandbox.config;
        let mut all = BTreeMap::new();
        all.extend(SYSCTLS);
        all.insert("kernel.hostname", &*config.hostname);
        if config.host_network {
            all.insert(PORT_START_SYSCTL, HOST_PORT_START);
            all.extend(self.shared.settings.parameters());
        }
        // The Pod's own `securityContext.sysctls` come last, so they win.
        all.extend(config.sysctls.iter().map(|(name, value)| (name.as_str(), value.as_str())));
        all
    }

    /// The text of such a file as a process sees it; `None` when the path is none of them.
    #[must_use]
    pub(crate) fn pseudo_file(&self, reader: HostPid, path: &str) -> Option<String> {
        let process = self.sandbox.processes.get(&reader)?;
        if let Some(name) = path.strip_prefix("/sys/fs/cgroup/") {
            return self.cgroup_file(self.sandbox.containers.get(&process.container?)?, name);
        }
        if path.starts_with("/sys/devices/") {
            return self.hairpin_files().iter().any(|file| file == path).then(|| "1\n".to_owned());
        }

        let path = path.strip_prefix("/proc/")?;
        if let Some(name) = path.strip_prefix("sys/") {
            return self
                .sysctls()
                .get(name.replace('/', ".").as_str())
                .map(|value| format!("{value}\n"));
        }
        // `/proc/mounts` is a link to `/proc/self/mounts`.
        if path == "mounts" {
            return self.process_file(process, path);
        }
        if let Some((pid, name)) = path.split_once('/') {
            let target = self.proc_process(reader, pid)?;
            return self.process_file(target, name);
        }
        self.system_file(path)
    }

    /// The process that `/proc/<pid>` is about.
    #[must_use]
    pub fn proc_process(&self, reader: HostPid, pid: &str) -> Option<&Process> {
        let own = self.sandbox.processes.get(&reader)?;
        if pid == "self" { Some(own) } else { self.sandbox.find(own.namespace, pid.parse().ok()?) }
    }

    /// A file directly in `/proc`.
    fn system_file(&self, name: &str) -> Option<String> {
        // These are the machine's figures: a container's limits do not show in `/proc`.
        let total = self.shared.memory_capacity >> 10;
        let used = self.shared.memory_used >> 10;
        let free = total.saturating_sub(used);
        let swap = self.shared.settings.swap_bytes() >> 10;
        let centiseconds = self.now.as_micros() / 10_000;

        Some(match name {
            "meminfo" => format!(
                "MemTotal:       {total:>8} kB\nMemFree:        {free:>8} kB\nMemAvailable:   {free:>8} kB\nBuffers:               0 kB\nCached:                0 kB\nSwapTotal:      {swap:>8} kB\nSwapFree:       {swap:>8} kB\n"
            ),
            "cpuinfo" => {
                (0..self.shared.processors).map(|cpu| format!("processor\t: {cpu}\n\n")).collect()
            }
            "uptime" => format!("{}.{:02} 0.00\n", centiseconds / 100, centiseconds % 100),
            "loadavg" => {
                // No history is kept, so all three averages are the number of busy processes.
                let busy =
                    self.sandbox.processes.values().filter(|process| process.cpu.is_busy()).count();
                let count = self.sandbox.processes.len();
                format!("{busy}.00 {busy}.00 {busy}.00 {busy}/{count} {count}\n")
            }
            "swaps" => self.shared.settings.swaps_table(),
            "version" => "Linux version 6.8.0 #1 SMP\n".to_owned(),
            _ => return None,
        })
    }

    /// A file in `/proc/<pid>`.
    fn process_file(&self, process: &Process, name: &str) -> Option<String> {
        let comm = process.name();
        Some(match name {
            // A zombie has no memory left to read its arguments from.
            "cmdline" if !process.is_alive() => String::new(),
            "cmdline" => process.argv.iter().map(|arg| format!("{arg}\0")).collect(),
            "comm" => format!("{comm}\n"),
            "environ" => {
                process.env.iter().map(|(name, value)| format!("{name}={value}\0")).collect()
            }
            "attr/current" => {
                let container = self.sandbox.containers.get(&process.container?)?;
                container.confinement.apparmor_label(&container.config)
            }
            // In a cgroup namespace every process sees its own cgroup as the root.
            "cgroup" => "0::/\n".to_owned(),
            "mounts" => {
                let mut text = String::new();
                for MountEntry { device, target, kind, options, .. } in
                    mount_table(process.host, self)
                {
                    text += &format!("{device} {target} {kind} {options} 0 0\n");
                }
                text
            }
            "oom_score_adj" => format!(
                "{}\n",
                self.sandbox.containers.get(&process.container?)?.config.oom_score_adj
            ),
            "status" => self.status_file(process, comm) + &self.status_limits(process),
            _ => return None,
        })
    }

    /// The end of `/proc/<pid>/status`: what the process may do, and on which processors.
    fn status_limits(&self, process: &Process) -> String {
        let Privileges { capabilities, no_new_privileges } = self.privileges(process.host);

        // A container sets no ambient capabilities, so other users lose all at `execve`.
        let effective = if process.user == 0 { capabilities } else { 0 };
        let sets =
            [("Inh", 0), ("Prm", effective), ("Eff", effective), ("Bnd", capabilities), ("Amb", 0)];
        let sets = sets.map(|(name, bits)| format!("Cap{name}:\t{bits:016x}\n")).concat();

        let container = self.container_of(process.host);
        let cpus = container
            .map_or_else(String::new, |container| format_cpu_list(&self.effective_cpus(container)));

        // 2 is `SECCOMP_MODE_FILTER`.
        let is_filtered = container
            .is_some_and(|container| container.config.seccomp != SecurityProfile::Unconfined);
        let seccomp = if is_filtered { 2 } else { 0 };

        format!(
            "{sets}NoNewPrivs:\t{}\nSeccomp:\t{seccomp}\nCpus_allowed_list:\t{cpus}\n",
            u8::from(no_new_privileges)
        )
    }

    /// `/proc/<pid>/status`: `SigCgt` says which signals it has a handler for.
    fn status_file(&self, process: &Process, name: &str) -> String {
        let parent = process.parent.and_then(|parent| self.sandbox.processes.get(&parent));
        let parent = parent.map_or(0, |parent| parent.pid);
        let state = match process.state {
            ProcessState::Zombie(_) => "Z (zombie)",
            ProcessState::Stopped => "T (stopped)",
            ProcessState::Alive if process.cpu.is_busy() => "R (running)",
            ProcessState::Alive => "S (sleeping)",
        };
        let container = process.container.and_then(|id| self.sandbox.containers.get(&id));
        let group = container.map_or(0, super::Container::group);
        let groups: Vec<String> = container
            .iter()
            .flat_map(|container| &container.config.groups)
            .map(ToString::to_string)
            .collect();

        let ignored = signal_mask(&|signal| process.ignored.contains(signal));
        let caught = signal_mask(&|signal| process.body.handles(signal).is_some());

        format!(
            "Name:\t{name}\nUmask:\t{:04o}\nState:\t{state}\nTgid:\t{pid}\nPid:\t{pid}\nPPid:\t{parent}\nUid:\t{}\nGid:\t{}\nGroups:\t{}\nVmRSS:\t{:>8} kB\nThreads:\t1\nSigBlk:\t{:016x}\nSigIgn:\t{ignored:016x}\nSigCgt:\t{caught:016x}\n",
            process.umask,
            four_ids(process.user),
            four_ids(group),
            groups.join(" "),
            process.memory >> 10,
            0,
            pid = process.pid,
        )
    }
}

/// Whether a path, absolute or relative to the root, leads into `/proc` or `/sys`.
#[must_use]
pub fn is_generated(path: &str) -> bool {
    matches!(path.trim_start_matches(['/', '.']).split('/').next(), Some("proc" | "sys"))
}

/// A set of signals as `/proc` shows it: signal n is bit n − 1.
fn signal_mask(is_in: &dyn Fn(Signal) -> bool) -> u64 {
    let members = Signal::ALL.into_iter().filter(|signal| is_in(*signal));
    members.fold(0, |mask, signal| mask | 1 << (signal.number() - 1))
}

/// The real, effective, saved and file system id, which never differ here.
fn four_ids(id: u32) -> String {
    format!("{id}\t{id}\t{id}\t{id}")
}
