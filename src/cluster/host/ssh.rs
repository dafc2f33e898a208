//! The SSH server of the machines: a root shell that works while the API is down.

use std::sync::Arc;

use podlab_apiserver::{CallId, StreamChunk};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimDuration};
use podlab_kubectl::ssh::SshRequest;
use podlab_machine::runtime::login::Login;
use podlab_machine::{ExecConfig, ExecId, LogStream, MachineEventKind, SandboxId, StreamOptions};

use super::Hosts;
use crate::actor::ActorId;
use crate::index::NodeIndex;
use crate::state::Cluster;

/// Marks the output of a session; no request to the API has this number.
pub(crate) const CALL: CallId = CallId(u64::MAX);
/// Source: ssh(1), "EXIT STATUS".
const SSH_FAILED: i32 = 255;
/// As an administrator would set them in `/etc/environment` of a control plane node.
const ETCDCTL_ENV: [(&str, &str); 3] = [
    ("ETCDCTL_CACERT", "/etc/kubernetes/pki/etcd/ca.crt"),
    ("ETCDCTL_CERT", "/etc/kubernetes/pki/etcd/server.crt"),
    ("ETCDCTL_KEY", "/etc/kubernetes/pki/etcd/server.key"),
];

#[derive(Clone, Copy, Debug)]
pub(super) struct Session {
    node: NodeIndex,
    sandbox: SandboxId,
    exec: ExecId,
}

impl Hosts {
    pub(crate) fn has_session_on(&self, node: NodeIndex) -> bool {
        self.sessions.values().any(|session| session.node == node)
    }
}

fn failure(code: i32, text: &str) -> StreamChunk {
    StreamChunk {
        stderr: format!("{text}\n").into_bytes().into(),
        exit_code: Some(code),
        ..StreamChunk::default()
    }
}

impl Cluster {
    pub(crate) fn on_ssh_request(&mut self, client: ActorId, request: SshRequest, cause: CauseId) {
        let last = match request {
            SshRequest::Run { host, command, stdin, has_terminal } => {
                let argv = ["bash".to_owned()]
                    .into_iter()
                    .chain(command.into_iter().flat_map(|command| ["-c".to_owned(), command]))
                    .collect();
                let live = stdin
                    .is_none()
                    .then_some(StreamOptions { stdin: has_terminal, tty: has_terminal });
                let command = ExecConfig {
                    argv,
                    live,
                    stdin: stdin.unwrap_or_default().as_bytes().to_vec(),
                    timeout: None,
                };
                let Err(text) = self.log_in(client, &host, command, cause) else { return };
                failure(SSH_FAILED, &text)
            }
            SshRequest::Dcim(args) => match self.dcim(&args, cause) {
                Ok(text) => StreamChunk {
                    stdout: text.into_bytes().into(),
                    exit_code: Some(0),
                    ..StreamChunk::default()
                },
                Err(text) => failure(1, &format!("dcim: {text}")),
            },
            SshRequest::Copy { from, to, text } => match self.scp(&from, &to, text.as_deref()) {
                Ok(()) => StreamChunk { exit_code: Some(0), ..StreamChunk::default() },
                Err(text) => failure(1, &text),
            },
        };
        self.send_ssh_output(client, last);
    }

    pub(super) fn connect_ssh(&self, host: &str) -> Result<NodeIndex, String> {
        match self
            .nodes
            .find(host)
            .or_else(|| self.nodes.position(|node| host.parse() == Ok(node.config.address)))
        {
            Some(node)
                if self.nodes[node].is_on && !self.is_partitioned(&self.nodes[node].name) =>
            {
                Ok(node)
            }
            Some(_) => Err(format!("ssh: connect to host {host} port 22: No route to host")),
            None if self.find_control_plane_node(host).is_ok() => Err(format!(
                "podlab: {host} has no shell in this scenario (controlPlaneNodes: false)"
            )),
            None => {
                Err(format!("ssh: Could not resolve hostname {host}: Name or service not known"))
            }
        }
    }

    fn log_in(
        &mut self,
        client: ActorId,
        host: &str,
        command: ExecConfig,
        cause: CauseId,
    ) -> Result<(), String> {
        let node = self.connect_ssh(host)?;
        let env = self
            .control_plane_of(node)
            .into_iter()
            .flat_map(|_| ETCDCTL_ENV)
            .map(|(name, value)| (name.into(), value.into()))
            .collect();
        let config = &self.nodes[node].config;
        let login = Login { address: config.address, dns: config.host_dns.clone(), env, command };
        let started = self.nodes[node].machine.log_in(self.now, login, cause);
        self.schedule_machine_wake(node);
        let (sandbox, exec) =
            started.map_err(|error| format!("podlab: {host} cannot start a session: {error}"))?;
        self.hosts.sessions.insert(client, Session { node, sandbox, exec });
        Ok(())
    }

    fn send_ssh_output(&mut self, client: ActorId, chunk: StreamChunk) {
        self.deliver(
            client,
            CauseId::NONE,
            Incoming::Stream { ticket: CALL, chunk },
            SimDuration::from_micros(self.spec.delays.network),
        );
    }

    pub(crate) fn on_ssh_event(&mut self, node: NodeIndex, exec: ExecId, event: &MachineEventKind) {
        let Some((&client, _)) =
            self.hosts.sessions.iter().find(|(_, it)| (it.node, it.exec) == (node, exec))
        else {
            return;
        };
        let chunk = match event {
            MachineEventKind::ExecOutput { stream: LogStream::Stdout, bytes, .. } => {
                StreamChunk { stdout: Arc::clone(bytes), ..StreamChunk::default() }
            }
            MachineEventKind::ExecOutput { bytes, .. } => {
                StreamChunk { stderr: Arc::clone(bytes), ..StreamChunk::default() }
            }
            MachineEventKind::ExecFinished { output, exit_code, .. } => StreamChunk {
                stdout: output.as_slice().into(),
                exit_code: Some(*exit_code),
                ..StreamChunk::default()
            },
            _ => self.closed_by(node),
        };
        self.send_ssh_output(client, chunk);
    }

    fn closed_by(&self, node: NodeIndex) -> StreamChunk {
        failure(
            SSH_FAILED,
            &format!("Connection to {} closed by remote host.", self.nodes[node].name),
        )
    }

    pub(crate) fn type_into_ssh_session(&mut self, client: ActorId, bytes: &[u8], cause: CauseId) {
        if let Some(&Session { node, exec, .. }) = self.hosts.sessions.get(&client) {
            self.nodes[node].machine.write_stdin(self.now, exec, bytes, cause);
            self.schedule_machine_wake(node);
        }
    }

    /// Ends the session of a client that has exited, with all its processes.
    pub(crate) fn end_ssh_session(&mut self, client: ActorId) {
        if let Some(Session { node, sandbox, .. }) = self.hosts.sessions.remove(&client) {
            self.nodes[node].machine.remove_sandbox(self.now, sandbox, CauseId::NONE);
            self.schedule_machine_wake(node);
        }
    }

    pub(crate) fn close_ssh_sessions(&mut self, node: NodeIndex) {
        for (client, _) in
            self.hosts.sessions.clone().into_iter().filter(|(_, session)| session.node == node)
        {
            self.end_ssh_session(client);
            self.send_ssh_output(client, self.closed_by(node));
        }
    }
}
