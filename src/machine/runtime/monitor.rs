//! Monitoring calls: access to a Prometheus container's state and files, and servers' response
//! counters.

use std::collections::BTreeMap;

use super::Machine;
use crate::cri::ContainerId;
use crate::fs::view::NodeRef;
use crate::kernel::Body;
use crate::program::Program;
use crate::program::prometheus::Monitor;
use podlab_engine::SimTime;

impl Machine {
    /// The program that is the first process of a container.
    fn program(&self, id: ContainerId) -> Option<&Program> {
        let sandbox = self.sandboxes.get(self.containers.get(&id)?)?;
        let first = sandbox.containers.get(&id)?.init?;
        match &sandbox.processes.get(&first)?.body {
            Body::Program(program) => Some(program),
            _ => None,
        }
    }

    /// Responses sent per HTTP status; `None` if there are none.
    #[must_use]
    pub fn response_counts(&self, id: ContainerId) -> Option<&BTreeMap<u16, u64>> {
        self.program(id)
            .map(Program::responses_by_status)
            .filter(|response_counts| !response_counts.is_empty())
    }

    /// How often the main process was signalled to reload its configuration.
    #[must_use]
    pub fn sighup_count(&self, id: ContainerId) -> u32 {
        self.program(id).map_or(0, Program::sighup_count)
    }

    /// The state of a Prometheus container.
    #[must_use]
    pub fn monitor(&self, id: ContainerId) -> Option<&Monitor> {
        self.program(id).and_then(Program::monitor)
    }

    /// Mutable access to the state of a Prometheus container.
    pub fn with_monitor<R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut Monitor) -> R,
    ) -> Option<R> {
        let sandbox = self.containers.get(&id).copied()?;
        let mut result = None;
        self.with_kernel(now, sandbox, |kernel| {
            let first = kernel.sandbox.containers.get(&id).and_then(|container| container.init);
            let process = first.and_then(|first| kernel.sandbox.processes.get_mut(&first));
            if let Some(Body::Program(program)) = process.map(|process| &mut process.body) {
                result = Some(act(program.monitor_mut()));
            }
        });
        result
    }

    /// The path and text of each file that matches `pattern`; only its last component may contain a
    /// `*`.
    pub fn read_matching_files(
        &mut self,
        now: SimTime,
        id: ContainerId,
        pattern: &str,
    ) -> Vec<(String, String)> {
        let (folder, last) = pattern.rsplit_once('/').unwrap_or(("", pattern));
        let mut names = vec![last.to_owned()];
        if let Some((prefix, end)) = last.split_once('*') {
            let is_match = |name: &str| {
                name.starts_with(prefix) && name.ends_with(end) && !name.starts_with("..")
            };
            names.clear();
            self.with_view(now, id, |view| {
                if let Ok(NodeRef::Directory(found)) = view.find(folder) {
                    names.extend(
                        found
                            .iter()
                            .map(|(name, _)| name.to_string())
                            .filter(|name| is_match(name)),
                    );
                }
            });
        }
        let mut texts = Vec::new();
        for name in names {
            let path = format!("{folder}/{name}");
            if let Ok(bytes) = self.read_file(now, id, &path) {
                texts.push((path, String::from_utf8_lossy(&bytes).into_owned()));
            }
        }
        texts
    }
}
