//! Pseudo files generated on read: `/proc` and `/sys/fs/cgroup`.
//!
//! **Not modelled.** Folders cannot be listed, and nothing can be written there; files that are not named here do not exist.

use super::Kernel;
use super::process::{HostPid, Process, ProcessState};
use crate::signal::Signal;

impl Kernel<'_> {
    /// The text of such a file as a process sees it; `None` when the path is none of them.
    #[must_use]
    pub fn pseudo_file(&self, reader: HostPid, path: &str) -> Option<String> {
        let process = self.sandbox.processes.get(&reader)?;
        if let Some(name) = path.strip_prefix("/sys/fs/cgroup/") {
            return self.cgroup_file(self.sandbox.containers.get(&process.container?)?, name);
        }
        let path = path.strip_prefix("/proc/")?;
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

    fn system_file(&self, name: &str) -> Option<String> {
        let (total, used) = (self.shared.memory_capacity >> 10, self.shared.memory_used >> 10);
        let free = total.saturating_sub(used);
        let seconds = self.now.as_micros() / 10_000;
        Some(match name {
            "meminfo" => format!(
                "MemTotal:       {total:>8} kB\nMemFree:        {free:>8} kB\nMemAvailable:   {free:>8} kB\nBuffers:               0 kB\nCached:                0 kB\nSwapTotal:             0 kB\nSwapFree:              0 kB\n"
            ),
            "cpuinfo" => (0..self.shared.processors).map(|cpu| format!("processor\t: {cpu}\n\n")).collect(),
            "uptime" => format!("{}.{:02} 0.00\n", seconds / 100, seconds % 100),
            "loadavg" => {
                let busy = self.sandbox.processes.values().filter(|process| process.cpu.is_busy()).count();
                let count = self.sandbox.processes.len();
                format!("{busy}.00 {busy}.00 {busy}.00 {busy}/{count} {count}\n")
            }
            "version" => "Linux version 6.8.0 #1 SMP\n".to_owned(),
            _ => return None,
        })
    }

    fn process_file(&self, process: &Process, name: &str) -> Option<String> {
        let comm = process.argv.first().map_or("", |name| crate::fs::path::base_name(name));
        Some(match name {
            "cmdline" if !process.is_alive() => String::new(),
            "cmdline" => process.argv.iter().map(|arg| format!("{arg}\0")).collect(),
            "comm" => format!("{comm}\n"),
            "environ" => process.env.iter().map(|(name, value)| format!("{name}={value}\0")).collect(),
            "cgroup" => "0::/\n".to_owned(),
            "status" => self.status_file(process, comm),
            _ => return None,
        })
    }

    /// `/proc/<pid>/status`: `SigCgt` says which signals it has a handler for.
    fn status_file(&self, process: &Process, name: &str) -> String {
        let parent = process.parent.and_then(|parent| self.sandbox.processes.get(&parent)).map_or(0, |it| it.pid);
        let state = match process.state {
            ProcessState::Zombie(_) => "Z (zombie)",
            ProcessState::Stopped => "T (stopped)",
            ProcessState::Alive if process.cpu.is_busy() => "R (running)",
            ProcessState::Alive => "S (sleeping)",
        };
        let container = process.container.and_then(|id| self.sandbox.containers.get(&id));
        let group = container.map_or(0, super::Container::group);
        let groups: Vec<String> =
            container.iter().flat_map(|container| &container.config.groups).map(ToString::to_string).collect();
        let mask = |is_in: &dyn Fn(Signal) -> bool| {
            Signal::ALL
                .into_iter()
                .filter(|signal| is_in(*signal))
                .fold(0_u64, |mask, it| mask | 1 << (it.number() - 1))
        };
        let ignored = mask(&|signal| process.ignored.contains(signal));
        let caught = mask(&|signal| process.body.handles(signal).is_some());
        let four = |id: u32| format!("{id}\t{id}\t{id}\t{id}");
        format!(
            "Name:\t{name}\nUmask:\t{:04o}\nState:\t{state}\nTgid:\t{pid}\nPid:\t{pid}\nPPid:\t{parent}\nUid:\t{}\nGid:\t{}\nGroups:\t{}\nVmRSS:\t{:>8} kB\nThreads:\t1\nSigBlk:\t{:016x}\nSigIgn:\t{ignored:016x}\nSigCgt:\t{caught:016x}\n",
            process.umask,
            four(process.user),
            four(group),
            groups.join(" "),
            process.memory >> 10,
            0,
            pid = process.pid,
        )
    }
}
