//! Workstations as the hosts of an exam: a base host without a cluster, from which `ssh` leads to
//! the workstation of another cluster.
//!
//! A cluster knows the others only by name. The owner of all of them follows each [`Login`].

use std::sync::Arc;

use podlab_engine::{Agenda, Seed};
use podlab_machine::cri::Message;
use podlab_machine::data::ssh::{FromSshServer, ToSshServer};

use super::{Session, Workplace, Workstation, WorkstationState};
use crate::channels::{MachineId, Peer};
use crate::state::Cluster;

const BASE_NAME: &str = "base";
/// These would only report that they reach no server.
const CLIENTS: [&str; 3] = ["kubectl", "k", "helm"];
const NO_CLIENT: &str = "#!/bin/bash
echo 'podlab: the base host has no cluster. Log in with ssh to the host that the task names.' >&2
exit 1
";

/// An `ssh` on the base host that has asked for a shell on the host of a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Login {
    pub host: String,
    /// The number of the terminal in which it runs.
    pub terminal: u8,
    peer: Peer,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Logins {
    /// The hosts of all tasks; none outside such an exam.
    hosts: Arc<[String]>,
    is_base: bool,
    /// Oldest first.
    open: Vec<Login>,
}

impl<'a> Workstation<'a> {
    /// The oldest login that has not ended. The others wait for it.
    #[must_use]
    pub fn login(self) -> Option<&'a Login> {
        self.state.logins.open.first()
    }

    fn terminal_behind(self, peer: Peer) -> Option<u8> {
        let Session::Terminal(number) = self.session_behind(peer)? else { return None };
        Some(number)
    }

    fn new_login(self, peer: Peer, host: &str, is_shell: bool) -> Result<Login, String> {
        if *self.machine.config().name == *host {
            return Err(format!("podlab: you are on {host} already."));
        }
        if !self.state.logins.is_base {
            return Err(format!("podlab: only the base host reaches {host}. Type exit first."));
        }

        let terminal = self.terminal_behind(peer).filter(|_| is_shell).ok_or_else(|| {
            format!(
                "podlab: commands and copies for {host} are not modelled. \
                 Log in from a terminal, with: ssh {host}"
            )
        })?;
        Ok(Login { host: host.to_owned(), terminal, peer })
    }
}

impl Cluster {
    #[must_use]
    pub fn seed(&self) -> Seed {
        self.seed
    }

    /// Leaves nothing of a cluster that has not run yet but a workstation, which reaches `hosts`.
    pub fn become_base_host(&mut self, hosts: Arc<[String]>) {
        self.agenda = Agenda::new();
        self.workplace = Workplace::own(BASE_NAME, self.workstation().machine.catalogue());
        self.workstation.logins = Logins { hosts, is_base: true, open: Vec::new() };

        for client in CLIENTS {
            let path = format!("/usr/local/bin/{client}");
            self.write_workstation_file(&path, NO_CLIENT.into()).expect("only folders are above");
        }
    }

    /// Makes the workstation of a cluster that has not run yet one of `hosts`.
    pub fn become_task_host(&mut self, name: &str, hosts: Arc<[String]>) {
        self.workstation.logins.hosts = hosts;
        if let Workplace::Own(machine) = &self.workplace {
            self.workplace = Workplace::own(name, machine.catalogue());
            self.kubeconfig_file().install();
        }
    }

    /// Ends the `ssh` of a login; an error is what it prints.
    pub fn end_login(&mut self, login: &Login, outcome: Result<(), String>) {
        self.workstation.forget_login(login.peer);
        let last = outcome.map_or_else(FromSshServer::Failed, |()| FromSshServer::Exited(0));
        self.send_to(login.peer, Message::new(last));
    }

    /// Returns whether the message was for the host of a task.
    pub(crate) fn serve_task_host(&mut self, peer: Peer, message: &ToSshServer) -> bool {
        let (host, is_shell) = match message {
            ToSshServer::LogIn { host, command, has_terminal } => {
                (host, command.is_none() && *has_terminal)
            }
            ToSshServer::Read { host, .. } | ToSshServer::Write { host, .. } => (host, false),
            _ => return false,
        };
        let logins = &self.workstation.logins;
        if peer.machine != MachineId::Workstation {
            return false;
        }

        let outcome = if logins.hosts.contains(host) {
            let login = self.workstation().new_login(peer, host, is_shell);
            login.map(|login| self.workstation.logins.open.push(login))
        } else if logins.is_base {
            Err(format!("ssh: Could not resolve hostname {host}: Name or service not known"))
        } else {
            return false;
        };
        if let Err(text) = outcome {
            self.send_to(peer, Message::new(FromSshServer::Failed(text)));
        }
        true
    }
}

impl WorkstationState {
    pub(crate) fn forget_login(&mut self, peer: Peer) {
        self.logins.open.retain(|login| login.peer != peer);
    }
}
