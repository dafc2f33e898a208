//! Records of terminated containers that were sent signals, so that a Pod's shutdown can be
//! inspected after its removal. A real runtime keeps nothing of the kind.

use std::collections::VecDeque;
use std::sync::Arc;

use super::Machine;
use crate::cri::{Exit, LogLine, ProcessExit, SignalRecord};
use crate::kernel::{Container, Sandbox};

/// Per machine; the oldest are dropped.
const RECORDS_MAX: usize = 24;
const LOG_LINES_MAX: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TerminationRecord {
    /// Namespace of its Pod.
    pub namespace: Arc<str>,
    pub pod: Arc<str>,
    pub container: Arc<str>,
    pub signal_records: Vec<SignalRecord>,
    pub process_exits: Vec<ProcessExit>,
    pub exit: Option<Exit>,
    /// The tail of the log.
    pub lines: Vec<LogLine>,
}

impl TerminationRecord {
    #[must_use]
    pub fn new(sandbox: &Sandbox, container: &Container) -> Self {
        let skip = container.log.len().saturating_sub(LOG_LINES_MAX);
        Self {
            namespace: Arc::clone(&sandbox.config.namespace),
            pod: Arc::clone(&sandbox.config.name),
            container: Arc::clone(&container.config.name),
            signal_records: container.signal_records.clone(),
            process_exits: container.process_exits.clone(),
            exit: container.exit.clone(),
            lines: container.log.lines().skip(skip).cloned().collect(),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct TerminatedContainers(VecDeque<Arc<TerminationRecord>>);

impl TerminatedContainers {
    /// Remembers a container that is about to be removed, if it was ever sent a signal.
    pub(super) fn record(&mut self, sandbox: &Sandbox, container: &Container) {
        if container.signal_records.is_empty() {
            return;
        }
        if self.0.len() == RECORDS_MAX {
            self.0.pop_front();
        }
        self.0.push_back(Arc::new(TerminationRecord::new(sandbox, container)));
    }
}

impl Machine {
    /// Records for a Pod's removed containers that were sent signals, followed by its existing
    /// containers.
    #[must_use]
    pub fn termination_records(&self, namespace: &str, pod: &str) -> Vec<Arc<TerminationRecord>> {
        let mut records = Vec::new();
        for record in &self.terminated.0 {
            if *record.namespace == *namespace && *record.pod == *pod {
                records.push(Arc::clone(record));
            }
        }

        for sandbox in self.sandboxes() {
            if *sandbox.config.namespace == *namespace && *sandbox.config.name == *pod {
                for container in sandbox.containers.values() {
                    records.push(Arc::new(TerminationRecord::new(sandbox, container)));
                }
            }
        }
        records
    }
}
