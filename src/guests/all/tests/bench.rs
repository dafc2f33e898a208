//! A machine with all guests, for tests.

use std::assert_matches;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::cri::*;
use podlab_machine::signal::Signal;
use podlab_machine::{Catalogue, Machine};

/// A machine, its clock, and the events emitted so far.
#[derive(Clone)]
pub(crate) struct Bench {
    pub(crate) machine: Machine,
    pub(crate) now: SimTime,
    pub(crate) events: Vec<MachineEvent>,
}

impl Bench {
    pub(crate) fn new() -> Self {
        let catalogue = Arc::new(Catalogue::built_in().unwrap());
        let machine = Machine::new(MachineConfig::worker("node-1"), catalogue);
        Self { machine, now: SimTime::ZERO, events: Vec::new() }
    }

    /// Lets time pass, stopping at each instant at which something happens.
    pub(crate) fn advance(&mut self, duration: SimDuration) {
        let end = self.now + duration;
        while let Some(at) = self.machine.next_at().filter(|at| *at <= end) {
            self.now = self.now.max(at);
            self.events.extend(self.machine.advance(self.now));
        }
        self.now = end;
        self.events.extend(self.machine.advance(end));
    }

    pub(crate) fn seconds(&mut self, seconds: u64) {
        self.advance(SimDuration::from_secs(seconds));
    }

    pub(crate) fn sandbox(&mut self, config: SandboxConfig) -> SandboxId {
        self.machine.run_sandbox(self.now, config, CauseId::NONE).unwrap()
    }

    pub(crate) fn start(&mut self, config: ContainerConfig) -> ContainerId {
        let sandbox = self.sandbox(SandboxConfig {
            hostname: "pod".into(),
            ip: Some([10, 244, 0, 5].into()),
            ..Default::default()
        });
        self.start_in(sandbox, config)
    }

    pub(crate) fn start_in(&mut self, sandbox: SandboxId, config: ContainerConfig) -> ContainerId {
        self.machine.preload_image(&config.image).unwrap();
        let id = self.machine.create_container(self.now, sandbox, config, CauseId::NONE).unwrap();
        self.machine.start_container(self.now, id, CauseId::NONE).unwrap();
        id
    }

    pub(crate) fn image(&mut self, image: &str) -> ContainerId {
        self.start(ContainerConfig {
            name: "app".into(),
            image: image.into(),
            ..Default::default()
        })
    }

    pub(crate) fn signal(&mut self, id: ContainerId, signal: Signal) {
        self.machine.signal(self.now, id, signal, CauseId::NONE).unwrap();
    }

    pub(crate) fn signal_if_running(&mut self, id: ContainerId, signal: Signal) {
        let result = self.machine.signal(self.now, id, signal, CauseId::NONE);
        assert_matches!(result, Ok(()) | Err(RuntimeError::WrongState(_)));
    }

    /// The log with its times, and the end: one line each.
    pub(crate) fn timeline(&self, id: ContainerId) -> String {
        let mut lines: Vec<String> =
            self.machine.logs(id).map(|line| format!("{} {}", line.at, line.text)).collect();
        let status = self.machine.container_status(id).unwrap();
        lines.extend(
            status
                .exit
                .map(|exit| format!("{} exit {} {}", exit.at, exit.code, exit.reason.as_str())),
        );
        lines.join("\n")
    }

    pub(crate) fn sandbox_of(&self, id: ContainerId) -> SandboxId {
        self.machine.container_status(id).unwrap().sandbox
    }

    pub(crate) fn outcomes(&self) -> Vec<String> {
        let outcome = |event: &MachineEvent| match &event.what {
            MachineEventKind::SocketDone {
                outcome: SocketOutcome::Answered(response),
                took,
                ..
            } => Some(format!("{} {} after {took}", event.at, response.status)),
            MachineEventKind::SocketDone { outcome, .. } => {
                Some(format!("{} {outcome:?}", event.at))
            }
            _ => None,
        };
        self.events.iter().filter_map(outcome).collect()
    }
}
