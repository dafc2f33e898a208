//! Serves the `ssh`, `scp` and `dcim` of the workstation and the nodes. They work while the API is
//! down.

use podlab_engine::{CauseId, SimTime, SortedMap};
use podlab_machine::cri::Message;
use podlab_machine::data::ssh::{FromSshServer, ToSshServer};
use podlab_machine::fs::{File, Node};
use podlab_machine::runtime::login::HostEnvironment;
use podlab_machine::{
    ContainerId, ContainerState, ExecConfig, ExecId, LogStream, Machine, MachineEventKind,
    StreamOptions,
};

use super::runtime::Pulls;
use super::scp;
use crate::channels::Peer;
use crate::index::NodeIndex;
use crate::nodes::machines::Machines;
use crate::state::Cluster;
use crate::timeline::Timeline;
use crate::workstation::{self, Workplace, install_profile};

/// The variables of every login. Source: pam_env(8).
const ENVIRONMENT: [&str; 2] = ["etc", "environment"];
/// As an administrator would set them on a control plane node.
const ETCDCTL_ENV: [(&str, &str); 3] = [
    ("ETCDCTL_CACERT", "/etc/kubernetes/pki/etcd/ca.crt"),
    ("ETCDCTL_CERT", "/etc/kubernetes/pki/etcd/server.crt"),
    ("ETCDCTL_KEY", "/etc/kubernetes/pki/etcd/server.key"),
];

#[derive(Clone, Debug, Default)]
pub(crate) struct SshServers {
    sessions: SortedMap<Peer, Session>,
    /// The sessions of a node share one container, in which background jobs outlive them.
    user_spaces: SortedMap<NodeIndex, ContainerId>,
    pub(super) pulls: Pulls,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Session {
    node: NodeIndex,
    exec: ExecId,
    /// Otherwise it is a `crictl exec` in the container of a Pod.
    is_login: bool,
}

impl SshServers {
    /// Whether somebody has logged in since the node booted.
    pub(crate) fn was_used_on(&self, node: NodeIndex) -> bool {
        self.user_spaces.contains_key(&node)
    }
}

/// The servers with their machines, borrowed while one signal is handled.
pub(crate) struct Sshd<'a> {
    state: &'a mut SshServers,
    machines: Machines<'a>,
    workplace: &'a Workplace,
    now: SimTime,
}

impl Sshd<'_> {
    pub(crate) fn user_space_of(&mut self, node: NodeIndex) -> ContainerId {
        let known = self.state.user_spaces.get(&node).copied();
        let existing = known.and_then(|id| self.machines.nodes[node].machine.container(id));
        if let Some(container) = existing.filter(|found| found.state == ContainerState::Running) {
            return container.id;
        }
        self.remove_user_space(node);

        let files = self.machines.nodes[node].machine.host_files_mut();
        if files.get(&["etc", "bash.bashrc"]).is_none() {
            install_profile(files);
        }

        let mut env = variables(&self.machines.nodes[node].machine);
        if self.workplace.is_node(node) {
            env.extend(workstation::variables());
        } else {
            env.push(("TERM".to_owned(), "xterm-256color".to_owned()));
        }

        let config = &self.machines.nodes[node].config;
        let environment =
            HostEnvironment { address: config.address, dns: config.host_dns.clone(), env };
        let container = self.machines.nodes[node].machine.start_user_space(self.now, environment);
        self.state.user_spaces.insert(node, container);
        container
    }

    fn remove_user_space(&mut self, node: NodeIndex) {
        let Some(container) = self.state.user_spaces.remove(&node) else { return };
        let machine = &mut self.machines.nodes[node].machine;
        if let Some(sandbox) = machine.container(container).map(|container| container.sandbox) {
            machine.remove_sandbox(self.now, sandbox, CauseId::NONE);
        }
    }

    fn pass_on(&mut self, client: Peer, message: &ToSshServer, cause: CauseId) {
        let Some(&Session { node, exec, .. }) = self.state.sessions.get(&client) else { return };

        let machine = &mut self.machines.nodes[node].machine;
        match *message {
            ToSshServer::Input(ref bytes) => machine.write_stdin(self.now, exec, bytes, cause),
            ToSshServer::Resize { columns, rows } => {
                machine.resize(self.now, exec, (columns, rows), cause)
            }
            _ => machine.close_stdin(self.now, exec),
        }
        self.machines.wake(node);
    }

    /// The client has gone. A command without a terminal runs on, as with the real ssh.
    pub(crate) fn hang_up(&mut self, client: Peer) {
        if let Some(Session { node, exec, .. }) = self.state.sessions.remove(&client) {
            self.machines.nodes[node].machine.hang_up(self.now, exec, CauseId::NONE);
            self.machines.wake(node);
        }
    }
}

fn closed_by(name: &str) -> FromSshServer {
    FromSshServer::Failed(format!("Connection to {name} closed by remote host."))
}

impl Cluster {
    pub(crate) fn sshd(&mut self) -> Sshd<'_> {
        let timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        let machines = Machines::new(&mut self.nodes, &mut self.limits, timeline);
        Sshd { state: &mut self.sshd, machines, workplace: &self.workplace, now: self.now }
    }

    pub(crate) fn on_ssh_message(&mut self, client: Peer, message: ToSshServer, cause: CauseId) {
        let served = match message {
            ToSshServer::LogIn { host, command, has_terminal } => {
                let mut argv = vec!["bash".to_owned()];
                argv.extend(command.into_iter().flat_map(|command| ["-c".to_owned(), command]));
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
                return self.sshd().pass_on(client, &message, cause);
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

    /// The machine with this name or address, if the client can reach it.
    fn reach(&self, client: Peer, host: &str) -> Result<NodeIndex, String> {
        let from = client.machine.host_name(&self.nodes);
        let by_address = || self.nodes.position(|node| host.parse() == Ok(node.config.address));
        match self.nodes.find(host).or_else(by_address) {
            Some(node)
                if self.nodes[node].is_on
                    && self.networking.fabric.can_reach(from, &self.nodes[node].name) =>
            {
                Ok(node)
            }
            Some(_) => Err(format!("ssh: connect to host {host} port 22: No route to host")),
            None if self.control_plane.find(host).is_some() => Err(format!(
                "podlab: {host} has no shell in this scenario, since it is not one of the nodes"
            )),
            None => {
                Err(format!("ssh: Could not resolve hostname {host}: Name or service not known"))
            }
        }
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

        let container = self.sshd().user_space_of(node);
        let exec = self.nodes[node].machine.exec(self.now, container, command, cause);
        self.machines().wake(node);

        self.sshd.sessions.insert(client, Session { node, exec, is_login: true });
        Ok(FromSshServer::LoggedIn)
    }

    /// For `crictl exec`, whose streams are carried like those of a login.
    pub(super) fn start_exec_session(
        &mut self,
        client: Peer,
        node: NodeIndex,
        container: ContainerId,
        command: ExecConfig,
        cause: CauseId,
    ) {
        let exec = self.nodes[node].machine.exec(self.now, container, command, cause);
        self.sshd.sessions.insert(client, Session { node, exec, is_login: false });
        self.send_to(client, Message::new(FromSshServer::LoggedIn));
    }

    /// Passes the output or the end of a command to its client, if it is one of ssh.
    pub(crate) fn on_sshd_event(
        &mut self,
        node: NodeIndex,
        exec: ExecId,
        event: &MachineEventKind,
    ) {
        let mut sessions = self.sshd.sessions.iter();
        let found = sessions.find(|(_, session)| session.node == node && session.exec == exec);
        let Some((&client, &Session { is_login, .. })) = found else { return };

        let message = match event {
            MachineEventKind::ExecOutput { stream, bytes, .. } => {
                let output = FromSshServer::Output(*stream, bytes.clone());
                return self.send_to(client, Message::with_size(output, bytes.len()));
            }
            MachineEventKind::ExecFinished { exit_code, .. } => FromSshServer::Exited(*exit_code),
            MachineEventKind::ExecFailed { error, .. } if !is_login => {
                FromSshServer::Failed(error.to_string())
            }
            _ => closed_by(&self.nodes[node].name),
        };
        self.sshd.sessions.remove(&client);
        self.send_to(client, Message::new(message));
    }

    /// Ends the sessions on a machine that loses power.
    pub(crate) fn stop_sshd(&mut self, node: NodeIndex) {
        let own = self.sshd.sessions.iter().filter(|(_, session)| session.node == node);
        for client in own.map(|(client, _)| *client).collect::<Vec<_>>() {
            self.sshd.sessions.remove(&client);
            self.send_to(client, Message::new(closed_by(&self.nodes[node].name)));
        }
        self.stop_workstation_on(node);
        self.sshd().remove_user_space(node);
    }
}

/// Spares lessons the certificates in every call of `etcdctl`. A scenario can replace the file.
pub(crate) fn install_etcdctl_variables(machine: &mut Machine) {
    let text = ETCDCTL_ENV.map(|(name, value)| format!("{name}={value}\n")).concat();
    drop(machine.host_files_mut().put(&ENVIRONMENT, Node::File(File::new(text, 0o644))));
}

/// The variables with which a session starts.
fn variables(machine: &Machine) -> Vec<(String, String)> {
    let text = machine.host_files().text(&ENVIRONMENT.join("/")).unwrap_or_default();
    let lines = text.lines().map(str::trim).filter(|line| !line.starts_with('#'));
    let pairs = lines.filter_map(|line| line.trim_start_matches("export ").split_once('='));
    pairs.map(|(name, value)| (name.into(), value.trim_matches(['"', '\'']).into())).collect()
}
