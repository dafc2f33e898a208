//! The workstation on a node of the cluster, whose files, network and fate it then shares.

use podlab_machine::{MachineEvent, MachineEventKind};

use super::{SWITCHED_OFF, Session, Workplace, install};
use crate::channels::{MachineId, Peer};
use crate::index::NodeIndex;
use crate::state::Cluster;

impl Cluster {
    /// Before anything has run.
    pub(crate) fn move_workstation_to(&mut self, node: NodeIndex) {
        self.workplace = Workplace::Node(node);
        install(self.nodes[node].machine.host_files_mut());
    }

    /// Whether a process is one of the learner's machine. The Pods on a node are not.
    pub(crate) fn is_on_workstation(&self, peer: Peer) -> bool {
        match peer.machine {
            MachineId::Workstation => true,
            MachineId::Node(node) => {
                let sandbox = self.nodes[node].machine.sandbox(peer.sandbox);
                self.workplace.is_node(node) && sandbox.is_some_and(|it| it.is_login())
            }
        }
    }

    /// Consumes the events of the workstation's node that are for its terminals, scripts and
    /// containers, and returns the others.
    pub(crate) fn intercept_for_workstation(
        &mut self,
        event: MachineEvent,
    ) -> Option<MachineEvent> {
        let now = self.now;
        match &event.what {
            MachineEventKind::ExecOutput { exec, .. }
            | MachineEventKind::ExecFinished { exec, .. }
            | MachineEventKind::ExecFailed { exec, .. }
                if self.workstation.sessions.contains_key(exec) =>
            {
                let exec = *exec;
                self.workstation_mut().on_session_event(exec, event.what, now);
                None
            }
            MachineEventKind::Outgoing { request, what, .. } => {
                (!self.connect_to_container(*request, what)).then_some(event)
            }
            other => {
                self.on_container_event(other);
                Some(event)
            }
        }
    }

    /// Ends the terminals and scripts, if the machine that loses power is theirs.
    pub(crate) fn stop_workstation_on(&mut self, node: NodeIndex) {
        if !self.workplace.is_node(node) {
            return;
        }

        let state = &mut self.workstation;
        for session in std::mem::take(&mut state.sessions).values() {
            match *session {
                Session::Terminal(number) => {
                    state.terminal_mut(number).fail(SWITCHED_OFF, self.now)
                }
                Session::Script(number) => state.script_mut(number).fail(SWITCHED_OFF),
                Session::Invocation(number) => state.invocation_mut(number).fail(SWITCHED_OFF),
            }
        }
    }
}
