//! Serves the `ssh`, `scp` and `dcim` that run as processes, on the workstation or on a node.
//!
//! `ssh_link` serves those that an [`Input::Kubectl`](crate::Input::Kubectl) names.

use podlab_engine::{CauseId, SortedMap};
use podlab_machine::cri::Message;
use podlab_machine::data::ssh::{FromSshServer, ToSshServer};
use podlab_machine::fs::Node;
use podlab_machine::runtime::login::HostEnvironment;
use podlab_machine::{
    ContainerId, ContainerState, ExecConfig, ExecId, LogStream, MachineEventKind, StreamOptions,
};

use super::{scp, ssh};
use crate::channels::Peer;
use crate::index::NodeIndex;
use crate::state::Cluster;
use crate::workstation::{self, install_profile};

#[derive(Clone, Debug, Default)]
pub(crate) struct SshServers {
    sessions: SortedMap<Peer, Session>,
    /// The sessions of a node share one container, in which background jobs outlive them.
    user_spaces: SortedMap<NodeIndex, ContainerId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Session {
    node: NodeIndex,
    exec: ExecId,
}

impl SshServers {
    /// Whether somebody has logged in since the node booted.
    pub(crate) fn was_used_on(&self, node: NodeIndex) -> bool {
        self.user_spaces.contains_key(&node)
    }
}

impl Cluster {
    pub(crate) fn on_ssh_message(&mut self, client: Peer, message: ToSshServer, cause: CauseId) {
        let served = match message {
            ToSshServer::LogIn { host, command, has_terminal } => {
                let argv = ssh::shell(command, None, has_terminal).argv;
                let live = Some(StreamOptions { stdin: true, tty: has_terminal });
                let command = ExecConfig { argv, live, stdin: Vec::new(), timeout: None };
                self.start_ssh_session(client, &host, command, cause)
            }
            ToSshServer::Read { host, path } => self.reach(client, &host).map(|node| {
                FromSshServer::Found(scp::read(self.nodes[node].machine.host_files(), &path))
            }),
            ToSshServer::Write { host, path, name, node: content } => self
                .reach(client, &host)
                .map(|node| self.write_for_scp(client, node, &path, &name, content)),
            ToSshServer::Dcim(args) => Ok(self.run_dcim(client, &args, cause)),
            ToSshServer::Input(_) | ToSshServer::EndOfInput | ToSshServer::Resize { .. } => {
                return self.pass_to_ssh_session(client, &message, cause);
            }
        };
        self.send_to(client, Message::new(served.unwrap_or_else(FromSshServer::Failed)));
    }

    fn run_dcim(&mut self, client: Peer, args: &[String], parent: CauseId) -> FromSshServer {
        let cause = self.record_command(client, parent, "dcim", &args.join(" "));
        match self.dcim(args, cause) {
            Ok(text) => self.finish_with(client, LogStream::Stdout, &text),
            Err(text) => self.finish_with(client, LogStream::Stderr, &format!("dcim: {text}\n")),
        }
    }

    fn reach(&self, client: Peer, host: &str) -> Result<NodeIndex, String> {
        self.connect_ssh(self.host_name(client.machine), host)
    }

    /// Sends the only output of a command, and returns its end.
    fn finish_with(&mut self, client: Peer, stream: LogStream, text: &str) -> FromSshServer {
        self.send_to(client, Message::new(FromSshServer::Output(stream, text.as_bytes().into())));
        FromSshServer::Exited(i32::from(stream == LogStream::Stderr))
    }

    fn write_for_scp(
        &mut self,
        client: Peer,
        node: NodeIndex,
        path: &str,
        name: &str,
        content: Node,
    ) -> FromSshServer {
        let written = scp::upload(self.nodes[node].machine.host_files_mut(), path, name, content);
        self.notice_changed_files(node);
        match written {
            Ok(()) => FromSshServer::Exited(0),
            Err(text) => self.finish_with(client, LogStream::Stderr, &format!("{text}\n")),
        }
    }

    fn start_ssh_session(
        &mut self,
        client: Peer,
        host: &str,
        command: ExecConfig,
        parent: CauseId,
    ) -> Result<FromSshServer, String> {
        let node = self.reach(client, host)?;
        let line = command.argv.get(2).map_or(host.to_owned(), |text| format!("{host} {text}"));
        let cause = self.record_command(client, parent, "ssh", &line);

        let container = self.user_space_of(node);
        let exec = self.nodes[node].machine.exec(self.now, container, command, cause);
        self.machines().wake(node);

        self.sshd.sessions.insert(client, Session { node, exec });
        Ok(FromSshServer::LoggedIn)
    }

    pub(crate) fn user_space_of(&mut self, node: NodeIndex) -> ContainerId {
        let known = self.sshd.user_spaces.get(&node).copied();
        let existing = known.and_then(|id| self.nodes[node].machine.container(id));
        if let Some(container) = existing.filter(|found| found.state == ContainerState::Running) {
            return container.id;
        }
        self.remove_user_space(node);

        let files = self.nodes[node].machine.host_files_mut();
        if files.get(&["etc", "bash.bashrc"]).is_none() {
            install_profile(files);
        }

        let mut env = ssh::variables(&self.nodes[node].machine);
        if self.has_workstation_on(node) {
            env.extend(workstation::variables());
        } else {
            env.push(("TERM".to_owned(), "xterm-256color".to_owned()));
        }

        let config = &self.nodes[node].config;
        let environment =
            HostEnvironment { address: config.address, dns: config.host_dns.clone(), env };
        let container = self.nodes[node].machine.start_user_space(self.now, environment);
        self.sshd.user_spaces.insert(node, container);
        container
    }

    fn remove_user_space(&mut self, node: NodeIndex) {
        let Some(container) = self.sshd.user_spaces.remove(&node) else { return };
        let machine = &mut self.nodes[node].machine;
        if let Some(sandbox) = machine.container(container).map(|container| container.sandbox) {
            machine.remove_sandbox(self.now, sandbox, CauseId::NONE);
        }
    }

    fn pass_to_ssh_session(&mut self, client: Peer, message: &ToSshServer, cause: CauseId) {
        let Some(&Session { node, exec }) = self.sshd.sessions.get(&client) else { return };

        let machine = &mut self.nodes[node].machine;
        match *message {
            ToSshServer::Input(ref bytes) => machine.write_stdin(self.now, exec, bytes, cause),
            ToSshServer::Resize { columns, rows } => {
                machine.resize(self.now, exec, (columns, rows), cause)
            }
            _ => machine.close_stdin(self.now, exec),
        }
        self.machines().wake(node);
    }

    /// Passes the output or the end of a command to its client, if it is one of ssh.
    pub(crate) fn on_sshd_event(
        &mut self,
        node: NodeIndex,
        exec: ExecId,
        event: &MachineEventKind,
    ) {
        let mut sessions = self.sshd.sessions.iter();
        let found = sessions.find(|(_, session)| **session == Session { node, exec });
        let Some((&client, _)) = found else { return };

        let message = match event {
            MachineEventKind::ExecOutput { stream, bytes, .. } => {
                let output = FromSshServer::Output(*stream, bytes.clone());
                return self.send_to(client, Message::with_size(output, bytes.len()));
            }
            MachineEventKind::ExecFinished { exit_code, .. } => FromSshServer::Exited(*exit_code),
            _ => self.closed_by(node),
        };
        self.sshd.sessions.remove(&client);
        self.send_to(client, Message::new(message));
    }

    fn closed_by(&self, node: NodeIndex) -> FromSshServer {
        let name = &self.nodes[node].name;
        FromSshServer::Failed(format!("Connection to {name} closed by remote host."))
    }

    /// The client has gone. A command without a terminal runs on, as with the real ssh.
    pub(crate) fn hang_up_ssh_session(&mut self, client: Peer) {
        if let Some(Session { node, exec }) = self.sshd.sessions.remove(&client) {
            self.nodes[node].machine.hang_up(self.now, exec, CauseId::NONE);
            self.machines().wake(node);
        }
    }

    /// Ends the sessions on a machine that loses power.
    pub(crate) fn stop_sshd(&mut self, node: NodeIndex) {
        let own = self.sshd.sessions.iter().filter(|(_, session)| session.node == node);
        for client in own.map(|(client, _)| *client).collect::<Vec<_>>() {
            self.sshd.sessions.remove(&client);
            self.send_to(client, Message::new(self.closed_by(node)));
        }
        self.stop_workstation_on(node);
        self.remove_user_space(node);
    }
}
