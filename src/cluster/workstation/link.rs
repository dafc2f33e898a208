//! Connects the workstation to the cluster: its inputs, its timers and its network.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_apiserver::server::{CauseDetail, CauseVerb};
use podlab_engine::{Cause, CauseId, SimDuration};
use podlab_machine::cri::{
    ConntrackTable, DnsOutcome, Outgoing, OutgoingId, OutgoingResult, RecordType,
};
use podlab_machine::fs::Errno;
use podlab_machine::{MachineEvent, MachineEventKind};

use super::{ScriptInput, Session, Workplace, network};
use crate::channels::{MachineId, Peer};
use crate::networking::dns;
use crate::networking::hop::Origin;
use crate::signal::Signal;
use crate::state::Cluster;
use crate::timeline::{Timeline, take_due_wake};
use crate::trace::last_request::Attempt;

impl Cluster {
    /// Puts a file on the workstation. A relative path begins in the home folder.
    ///
    /// # Errors
    /// If a folder has that path, or a file is in its way.
    pub fn write_workstation_file(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), Errno> {
        let now = self.now;
        self.workstation_mut().write_file(name, bytes, now)?;
        if let Workplace::Node(node) = self.workplace {
            self.notice_changed_files(node);
        }
        self.kubeconfig_file().follow();
        Ok(())
    }

    pub(crate) fn on_keys(&mut self, terminal: u8, bytes: &[u8]) {
        self.type_keys(terminal, bytes);
        self.wake_workstation();
    }

    pub(crate) fn on_terminal_size(&mut self, terminal: u8, size: (u16, u16)) {
        self.open_terminal(terminal, Some(size));
        self.wake_workstation();
    }

    pub(crate) fn on_script(&mut self, script: ScriptInput) {
        self.run_script(script);
        self.wake_workstation();
    }

    /// The session of the workstation to which the process behind a channel belongs.
    pub(crate) fn workstation_session(&self, peer: Peer) -> Option<Session> {
        self.is_on_workstation(peer).then(|| self.workstation().session_behind(peer))?
    }

    /// Records that the process behind a channel runs a command.
    pub(crate) fn record_command(
        &mut self,
        peer: Peer,
        parent: CauseId,
        program: &str,
        line: &str,
    ) -> CauseId {
        if !self.is_on_workstation(peer) {
            let verb = CauseVerb::Run.as_str();
            return self.timeline().record_with(
                parent,
                program,
                verb,
                "",
                line,
                super::RunElsewhere,
            );
        }
        if !self.workstation_session(peer).is_some_and(Session::is_of_scenario) {
            return self.record(parent, program, CauseVerb::Run.as_str(), "", line);
        }

        // A scenario hands its manifests to kubectl on standard input.
        let command_line = line.into();
        let detail = match line {
            "apply -f -" => CauseDetail::ManifestsApplied { command_line },
            _ => CauseDetail::ScenarioCommand { command_line },
        };
        let cause = Cause {
            parent,
            at: self.now,
            actor: program.into(),
            verb: detail.verb(),
            object: "".into(),
            text: line.into(),
        };
        self.trace.record_with(cause, detail)
    }

    /// Schedules its next step. To be called after anything that may have given it work.
    pub(crate) fn wake_workstation(&mut self) {
        let machine = match &mut self.workplace {
            Workplace::Own(machine) => machine,
            &mut Workplace::Node(node) => return self.machines().wake(node),
        };

        let mut timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        if self.limits.is_measurement_due(machine) {
            self.limits.measure(Arc::make_mut(machine), &mut timeline);
        }

        let wanted = machine.next_at();
        timeline.schedule_wake(&mut self.workstation.wake_at, wanted, Signal::WorkstationWake);
    }

    pub(crate) fn on_workstation_wake(&mut self) {
        if !take_due_wake(&mut self.workstation.wake_at, self.now) {
            return;
        }

        let now = self.now;
        for event in self.workstation_machine_mut().advance(now) {
            self.on_workstation_event(event);
        }
        self.kubeconfig_file().follow();
        self.wake_workstation();
    }

    fn on_workstation_event(&mut self, event: MachineEvent) {
        let machine = MachineId::Workstation;
        let now = self.now;
        match event.what {
            MachineEventKind::ExecOutput { exec, .. }
            | MachineEventKind::ExecFinished { exec, .. }
            | MachineEventKind::ExecFailed { exec, .. }
            | MachineEventKind::ExecTimedOut { exec, .. } => {
                if self.workstation.sessions.contains_key(&exec) {
                    self.workstation_mut().on_session_event(exec, event.what, now)
                } else {
                    self.on_container_event(&event.what)
                }
            }
            MachineEventKind::ContainerExited { .. } | MachineEventKind::SocketDone { .. } => {
                self.on_container_event(&event.what)
            }
            MachineEventKind::ChannelMessage { channel, sandbox, message } => {
                self.on_channel_message(Peer { machine, sandbox, channel }, &message, event.cause)
            }
            MachineEventKind::ChannelClosed { channel, sandbox } => {
                self.on_channel_closed(Peer { machine, sandbox, channel })
            }
            MachineEventKind::Outgoing { request, sandbox, what } => {
                let sandbox = self.workstation().machine().sandbox(sandbox);
                let attempt =
                    sandbox.and_then(|it| Attempt::on_workstation(it, request, &what, now));
                self.note_attempt(attempt, &what);
                self.send_from_workstation(request, what, event.cause)
            }
            _ => {}
        }
    }

    fn send_from_workstation(&mut self, request: OutgoingId, what: Outgoing, cause: CauseId) {
        if self.connect_to_container(request, &what)
            || self.send_for_download(request, &what)
            || self.send_to_internet(request, &what)
        {
            return;
        }

        let origin = Origin::Workstation(request);
        let (to, http) = match what {
            Outgoing::Http { to, request } => (to, Some(request)),
            Outgoing::Tcp { to } => (to, None),
            Outgoing::Echo { to } => {
                self.explain_unreachable(request, SocketAddr::new(to, 0));
                return self.with_network(|network| network.ping_from_outside(origin, to));
            }
            Outgoing::Dns { server, name, record, .. } => {
                return self.resolve_on_workstation(request, server, &name, record);
            }
            Outgoing::Conntrack => {
                let table = OutgoingResult::Conntrack(ConntrackTable::default());
                return self.on_workstation_result(request, table);
            }
        };

        // The kernel has served every port on which a process of the machine listens.
        if to.ip().is_loopback() || to.ip().is_unspecified() {
            return self.on_workstation_result(request, OutgoingResult::Refused);
        }
        self.explain_unreachable(request, to);
        self.with_network(|network| network.connect_from_outside(origin, to, http, cause));
    }

    fn resolve_on_workstation(
        &mut self,
        request: OutgoingId,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) {
        // Any other server is out of reach, and the client waits for its own timeout.
        if server != network::RESOLVER {
            return self.explain_unreachable(request, SocketAddr::new(server, 53));
        }

        let is_service = dns::is_service_name(name, self.network(), &self.spec.dns.domain);
        let is_on_internet = self.spec.is_internet_host(name)
            || !is_service && self.is_lookup_for_download(request, name);

        let outcome = network::resolve(name, record, self.router(), is_on_internet);
        if matches!(outcome, DnsOutcome::NoSuchName(_)) && record == RecordType::A {
            let text = network::explain_unknown_name(name, is_service);
            self.tell_requester(request, &text);
        }

        let result = OutgoingResult::Dns(outcome);
        self.timeline().send_result(Origin::Workstation(request), result, SimDuration::ZERO);
    }

    fn explain_unreachable(&mut self, request: OutgoingId, to: SocketAddr) {
        if let Some(text) = network::explain_unreachable(to, self.router()) {
            self.tell_requester(request, &text);
        }
    }

    pub(super) fn tell_requester(&mut self, request: OutgoingId, text: &str) {
        let now = self.now;
        self.workstation_machine_mut().tell_requester(now, request, text);
    }

    pub(crate) fn on_workstation_result(&mut self, request: OutgoingId, result: OutgoingResult) {
        let now = self.now;
        self.workstation_machine_mut().complete_outgoing(now, request, result);
        self.wake_workstation();
    }
}
