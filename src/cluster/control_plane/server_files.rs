//! What a running API server does on its machine: it writes its audit log, reads its encryption
//! configuration again, and logs what it cannot decrypt.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_apiserver::audit::PathRequest;
use podlab_apiserver::authorization::node::node_identity;
use podlab_apiserver::{Caller, Credentials, Inbound};
use podlab_engine::SimTime;
use podlab_kubectl::Failure;

use super::audit_log::AuditFile;
use super::launch::failure::klog;
use super::launch::read_mounted;
use super::node::ControlPlaneNode;
use crate::actor::{Actor, ActorId, Actors};
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::networking::connection_path::{EXTERNAL_IP, Router};
use crate::networking::hop::Origin;
use crate::nodes::Nodes;
use crate::state::Cluster;

const SERVER: ComponentName = ComponentName::KubeApiserver;

/// Where the lines of an audit log go.
#[derive(Clone, Debug, Default)]
pub(crate) enum AuditSink {
    /// There is no log, or it is in the container, whose image has no tool that could show it.
    #[default]
    Nowhere,
    Stdout,
    File(Arc<AuditFile>),
}

/// An API server with the machine that has its files and its container.
pub(super) struct ServerFiles<'a> {
    host: &'a mut ControlPlaneNode,
    nodes: &'a mut Nodes,
    now: SimTime,
}

impl ServerFiles<'_> {
    /// At the start of a server. The file is created even if there is no policy.
    pub(super) fn open_audit_log(&mut self) {
        self.host.audit_sink = self.find_audit_sink().unwrap_or_default();
        self.append_to_audit_log("");
    }

    fn find_audit_sink(&self) -> Option<AuditSink> {
        let options = self.host.server.options().audit_log()?;
        if options.path == "-" {
            return Some(AuditSink::Stdout);
        }

        let path = self.host.static_pods.pod(SERVER)?.ok()?.host_path(&options.path)?;
        Some(AuditSink::File(Arc::new(AuditFile::new(&path, options)?)))
    }

    /// After every call of a server.
    pub(super) fn write_audit_log(&mut self) {
        let lines = self.host.server.take_audit_lines(self.now);
        if !lines.is_empty() && self.host.is_on {
            self.append_to_audit_log(&lines);
        }
    }

    fn append_to_audit_log(&mut self, lines: &str) {
        match self.host.audit_sink.clone() {
            AuditSink::Nowhere => {}
            AuditSink::Stdout => lines.lines().for_each(|line| self.log(line)),
            AuditSink::File(file) => {
                let Some(node) = self.nodes.find(&self.host.name) else { return };
                let disk = self.nodes[node].machine.host_files_mut();
                if let Some(note) = file.append(lines, disk, self.now) {
                    self.log(&note);
                }
            }
        }
    }

    /// When the container of a server that works has started.
    pub(super) fn log_start(&mut self) {
        if let Some(warning) = self.host.server.options().audit_warning() {
            self.log(&klog('W', "reader.go:81", &warning, self.now));
        }
    }

    /// Reads the encryption configuration, if that is due. The inner `None` is a file that cannot be read.
    fn read_encryption(&self) -> Option<Option<String>> {
        let path = self.host.server.encryption_file_due(self.now)?;
        // Without a machine, nobody can have changed the file.
        let node = self.nodes.find(&self.host.name)?;
        let pod = self.host.static_pods.pod(SERVER)?.ok()?;
        Some(read_mounted(&pod, &self.nodes[node], path))
    }

    fn log_unreadable(&mut self) {
        let Some(first) = self.host.server.unreadable().next() else { return };
        let text = format!(
            "cacher ({}): unexpected ListAndWatch error: {}; reinitializing...",
            first.object.kind.group_resource(),
            first.cache_error()
        );
        self.log(&klog('E', "cacher.go:500", &text, self.now));
    }

    fn log(&mut self, line: &str) {
        self.nodes.log_component(&self.host.name, SERVER, line, self.now);
    }
}

/// The sources that the audit log names.
impl Router<'_> {
    /// The address of the machine from which a request comes.
    pub(super) fn source_of(
        &self,
        inbound: &Inbound,
        server: ControlPlaneIndex,
        actors: &Actors,
    ) -> IpAddr {
        let own = self.control_plane[server].address;
        // A one-way request has no connection, but the name of a kubelet tells its machine.
        if inbound.caller == Caller::NOBODY {
            let node = node_identity(&inbound.request.user);
            return node.and_then(|name| self.address_of(name)).unwrap_or(own);
        }

        let actor = ActorId(inbound.caller.0);
        match self.control_plane.https_clients.origin_of(actor, inbound.ticket) {
            Some(origin) => self.address_of_origin(origin),
            None => self.address_of_actor(&actors[actor]),
        }
    }

    pub(super) fn address_of_origin(&self, origin: Origin) -> IpAddr {
        match origin {
            Origin::Process(node, _) => self.nodes[node].config.address,
            _ => EXTERNAL_IP,
        }
    }

    fn address_of_actor(&self, actor: &Actor) -> IpAddr {
        self.address_of(&actor.identity.host).unwrap_or(EXTERNAL_IP)
    }
}

impl Cluster {
    pub(super) fn server_files(&mut self, host: ControlPlaneIndex) -> ServerFiles<'_> {
        ServerFiles { host: &mut self.control_plane[host], nodes: &mut self.nodes, now: self.now }
    }

    /// Logs a request of kubectl for a path that is no resource. The first running server has
    /// answered it.
    pub(crate) fn audit_document(
        &mut self,
        actor: ActorId,
        uri: &str,
        credentials: &Credentials,
        answer: &Result<String, Failure>,
    ) {
        let running = self.control_plane.nodes.position(|host| host.is_server_running());
        let Some(host) = running.filter(|host| self.control_plane[*host].server.is_auditing())
        else {
            return;
        };

        let code = match answer {
            Ok(_) => 200,
            Err(Failure::Server(status)) => status.code,
            Err(_) => 500,
        };
        let source = self.router().address_of_actor(&self.actors[actor]);
        let request = PathRequest { credentials, verb: "get", uri, agent: "kubectl", source, code };
        self.with_server(host, |server, ctx| server.audit_path(&request, ctx));
    }

    /// Runs periodically.
    pub(super) fn supervise_encryption(&mut self, host: ControlPlaneIndex) {
        if !self.control_plane[host].is_server_running() {
            return;
        }

        let mut result = Ok(());
        if let Some(text) = self.server_files(host).read_encryption() {
            self.with_server(host, |server, ctx| result = server.reload_encryption(text, ctx));
        }

        let mut files = self.server_files(host);
        if let Err(error) = result {
            let text = format!("\"Unhandled Error\" err={error:?} logger=\"UnhandledError\"");
            files.log(&klog('E', "controller.go:182", &text, files.now));
        }
        files.log_unreadable();
    }
}
