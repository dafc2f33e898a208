//! Job control: which process group has a terminal, and why the others have stopped.
//!
//! A terminal has none until a shell [takes](Kernel::take_terminal) it. Its keys then signal the
//! foreground group only, and any other group that reads it is stopped (credentials(7)).

use podlab_engine::CauseId;

use super::Kernel;
use super::descriptor::PipeId;
use super::process::{Body, HostPid, Process, ProcessState};
use crate::cri::SignalSender;
use crate::guest::Guest;
use crate::signal::Signal;

/// The signal that has stopped a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// `SIGSTOP`
    Signal = 19,
    /// `SIGTSTP`, which Ctrl-Z sends.
    Key = 20,
    /// `SIGTTIN`: it read the terminal in the background.
    Input = 21,
    /// `SIGTTOU`: it set the terminal's mode in the background.
    Output = 22,
}

/// A shell that hands a terminal to its jobs.
#[derive(Clone, Debug)]
pub(super) struct Controller {
    /// It leads a group of its own.
    shell: HostPid,
    foreground: HostPid,
    /// Its children that have stopped.
    stops: Vec<(HostPid, Stop)>,
}

impl Kernel<'_> {
    /// Makes `shell` a group of its own, in the foreground, which controls the terminal for as long
    /// as it lives. Fails in the background.
    pub fn take_terminal(&mut self, id: PipeId, shell: HostPid) -> bool {
        if !self.is_in_foreground(id, shell) {
            return false;
        }
        self.set_process_group(shell, shell);

        let processes = &self.sandbox.processes;
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return false };
        terminal.controllers.retain(|other| {
            other.shell != shell && processes.get(&other.shell).is_some_and(Process::is_alive)
        });
        terminal.controllers.push(Controller { shell, foreground: shell, stops: Vec::new() });
        true
    }

    /// setpgid(2)
    pub fn set_process_group(&mut self, host: HostPid, group: HostPid) {
        if let Some(process) = self.sandbox.processes.get_mut(&host) {
            process.group = group;
        }
    }

    /// tcsetpgrp(3), by a shell that has taken the terminal.
    pub fn set_foreground(&mut self, id: PipeId, shell: HostPid, group: HostPid) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        if let Some(controller) = terminal.controllers.iter_mut().find(|it| it.shell == shell) {
            controller.foreground = group;
        }
    }

    /// The innermost shell that has taken the terminal and still runs.
    fn controller(&self, id: PipeId) -> Option<&Controller> {
        let controllers = &self.sandbox.terminals.get(&id)?.controllers;
        controllers.iter().rfind(|controller| {
            let shell = self.sandbox.processes.get(&controller.shell);
            shell.is_some_and(|shell| shell.state == ProcessState::Alive)
        })
    }

    /// `None` without job control.
    pub(super) fn foreground_group(&self, id: PipeId) -> Option<HostPid> {
        self.controller(id).map(|controller| controller.foreground)
    }

    /// Without job control every process is.
    #[must_use]
    pub(crate) fn is_in_foreground(&self, id: PipeId, host: HostPid) -> bool {
        let own = self.sandbox.processes.get(&host).map(|process| process.group);
        self.foreground_group(id).is_none_or(|group| own == Some(group))
    }

    /// Whether a job has the terminal, so that a shell would take over if it stopped.
    #[must_use]
    pub fn can_suspend(&self, id: PipeId) -> bool {
        self.controller(id).is_some_and(|controller| controller.foreground != controller.shell)
    }

    /// The shells that have taken the terminal.
    pub(super) fn controlling_shells(&self, id: PipeId) -> Vec<HostPid> {
        let Some(terminal) = self.sandbox.terminals.get(&id) else { return Vec::new() };
        terminal.controllers.iter().map(|controller| controller.shell).collect()
    }

    /// Youngest first: a pager gives the screen back before the shell hears of its parent.
    fn group_members(&self, group: HostPid) -> Vec<HostPid> {
        let alive = self.sandbox.processes.values().filter(|process| process.is_alive());
        let members = alive.filter(|process| process.group == group);
        let mut members: Vec<HostPid> = members.map(|process| process.host).collect();
        members.reverse();
        members
    }

    /// killpg(3). The group outlives its leader.
    pub fn signal_group(
        &mut self,
        group: HostPid,
        signal: Signal,
        sender: SignalSender,
        cause: CauseId,
    ) {
        for host in self.group_members(group) {
            self.send_signal(host, signal, sender.clone(), cause);
        }
    }

    /// Stops the running process and the rest of its group, as a program does that reads Ctrl-Z
    /// itself.
    pub fn suspend_group(&mut self, host: HostPid) {
        let Some(process) = self.sandbox.processes.get(&host) else { return };
        let Process { group, pid, cause, .. } = *process;
        for other in self.group_members(group).into_iter().filter(|other| *other != host) {
            self.send_signal(other, Signal::Tstp, SignalSender::Process(pid), cause);
        }
        self.stop_process(host, Stop::Key);
    }

    /// Stops the group of `host` if it is in the background, and says whether it did.
    pub fn stop_in_background(&mut self, id: PipeId, host: HostPid, stop: Stop) -> bool {
        if self.is_in_foreground(id, host) {
            return false;
        }
        let Some(process) = self.sandbox.processes.get(&host) else { return false };
        for member in self.group_members(process.group) {
            let body = self.sandbox.processes.get(&member).map(|process| &process.body);
            if !body.and_then(Body::guest).is_some_and(Guest::ignores_terminal_stops) {
                self.stop_process(member, stop);
            }
        }
        true
    }

    /// Stops the running process if it may not read the terminal, and says whether it did.
    pub(super) fn stop_background_reader(&mut self, id: PipeId) -> bool {
        if self.controller(id).is_none() {
            return false;
        }
        let running = self
            .sandbox
            .processes
            .values()
            .find(|process| process.is_alive() && matches!(process.body, Body::Running));
        let reader = running.map(|process| process.host);
        reader.is_some_and(|reader| self.stop_in_background(id, reader, Stop::Input))
    }

    /// Stops one process until `SIGCONT`. Only a parent with job control hears of it.
    pub fn stop_process(&mut self, host: HostPid, stop: Stop) {
        let process = self.sandbox.processes.get_mut(&host);
        let Some(process) = process.filter(|process| process.state == ProcessState::Alive) else {
            return;
        };
        process.state = ProcessState::Stopped;
        let Some(parent) = process.parent else { return };

        let processes = &self.sandbox.processes;
        let controller = self
            .sandbox
            .terminals
            .values_mut()
            .flat_map(|terminal| &mut terminal.controllers)
            .find(|controller| controller.shell == parent);
        if let Some(controller) = controller {
            controller.stops.retain(|(other, _)| *other != host && processes.contains_key(other));
            controller.stops.push((host, stop));
            self.sandbox.make_ready(parent);
        }
    }

    /// Why a child of a shell that has taken the terminal is stopped; `None` if it is not.
    #[must_use]
    pub fn stop_of(&self, id: PipeId, child: HostPid) -> Option<Stop> {
        if self.sandbox.processes.get(&child)?.state != ProcessState::Stopped {
            return None;
        }
        let controllers = &self.sandbox.terminals.get(&id)?.controllers;
        let mut stops = controllers.iter().flat_map(|controller| &controller.stops);
        stops.find(|(host, _)| *host == child).map(|(_, stop)| *stop)
    }
}
