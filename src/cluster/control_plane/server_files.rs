//! What a running API server does on its machine: it writes its audit log, reads its encryption
//! configuration again, and logs what it cannot decrypt.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_apiserver::audit::PathRequest;
use podlab_apiserver::authorization::node::node_identity;
use podlab_apiserver::{Caller, Credentials, Inbound};
use podlab_kubectl::Failure;

use super::audit_log::AuditFile;
use super::launch::failure::klog;
use super::launch::read_mounted;
use crate::actor::ActorId;
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::networking::connection_path::EXTERNAL_IP;
use crate::networking::hop::Origin;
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

impl Cluster {
    /// At the start of a server. The file is created even if there is no policy.
    pub(super) fn open_audit_log(&mut self, host: ControlPlaneIndex) {
        self.control_plane[host].audit_sink = self.find_audit_sink(host).unwrap_or_default();
        self.append_to_audit_log(host, "");
    }

    fn find_audit_sink(&self, host: ControlPlaneIndex) -> Option<AuditSink> {
        let entry = &self.control_plane[host];
        let options = entry.server.options().audit_log()?;
        if options.path == "-" {
            return Some(AuditSink::Stdout);
        }

        let path = entry.static_pods.pod(SERVER)?.ok()?.host_path(&options.path)?;
        Some(AuditSink::File(Arc::new(AuditFile::new(&path, options)?)))
    }

    /// After every call of a server.
    pub(super) fn write_audit_log(&mut self, host: ControlPlaneIndex) {
        let lines = self.control_plane[host].server.take_audit_lines(self.now);
        if !lines.is_empty() && self.control_plane[host].is_on {
            self.append_to_audit_log(host, &lines);
        }
    }

    fn append_to_audit_log(&mut self, host: ControlPlaneIndex, lines: &str) {
        match self.control_plane[host].audit_sink.clone() {
            AuditSink::Nowhere => {}
            AuditSink::Stdout => lines.lines().for_each(|line| self.log_server(host, line)),
            AuditSink::File(file) => {
                let Some(node) = self.machine_of(host) else { return };
                let disk = self.nodes[node].machine.host_files_mut();
                if let Some(note) = file.append(lines, disk, self.now) {
                    self.log_server(host, &note);
                }
            }
        }
    }

    /// The address of the machine from which a request comes.
    pub(super) fn source_of(&self, inbound: &Inbound, server: ControlPlaneIndex) -> IpAddr {
        let own = self.control_plane[server].address;
        // A one-way request has no connection, but the name of a kubelet tells its machine.
        if inbound.caller == Caller::NOBODY {
            let node = node_identity(&inbound.request.user);
            return node.and_then(|name| self.router().address_of(name)).unwrap_or(own);
        }

        let actor = ActorId(inbound.caller.0);
        match self.control_plane.https_clients.origin_of(actor, inbound.ticket) {
            Some(origin) => self.address_of_origin(origin),
            None => self.address_of_actor(actor),
        }
    }

    pub(super) fn address_of_origin(&self, origin: Origin) -> IpAddr {
        match origin {
            Origin::Process(node, _) => self.nodes[node].config.address,
            _ => EXTERNAL_IP,
        }
    }

    fn address_of_actor(&self, actor: ActorId) -> IpAddr {
        self.router().address_of(&self.actors[actor].identity.host).unwrap_or(EXTERNAL_IP)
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
        let source = self.address_of_actor(actor);
        let request = PathRequest { credentials, verb: "get", uri, agent: "kubectl", source, code };
        self.with_server(host, |server, ctx| server.audit_path(&request, ctx));
    }

    /// When the container of a server that works has started.
    pub(super) fn log_server_start(&mut self, host: ControlPlaneIndex) {
        if let Some(warning) = self.control_plane[host].server.options().audit_warning() {
            self.log_server(host, &klog('W', "reader.go:81", &warning, self.now));
        }
    }

    /// Runs periodically.
    pub(super) fn supervise_encryption(&mut self, host: ControlPlaneIndex) {
        if !self.control_plane[host].is_server_running() {
            return;
        }
        self.reload_encryption(host);

        let Some(first) = self.control_plane[host].server.unreadable().next() else { return };
        let text = format!(
            "cacher ({}): unexpected ListAndWatch error: {}; reinitializing...",
            first.object.kind.group_resource(),
            first.cache_error()
        );
        self.log_server(host, &klog('E', "cacher.go:500", &text, self.now));
    }

    fn reload_encryption(&mut self, host: ControlPlaneIndex) {
        let entry = &self.control_plane[host];
        let Some(path) = entry.server.encryption_file_due(self.now) else { return };
        // Without a machine, nobody can have changed the file.
        let Some(node) = self.machine_of(host) else { return };
        let Some(Ok(pod)) = entry.static_pods.pod(SERVER) else { return };
        let text = read_mounted(&pod, &self.nodes[node], path);

        let mut result = Ok(());
        self.with_server(host, |server, ctx| result = server.reload_encryption(text, ctx));
        if let Err(error) = result {
            let text = format!("\"Unhandled Error\" err={error:?} logger=\"UnhandledError\"");
            self.log_server(host, &klog('E', "controller.go:182", &text, self.now));
        }
    }

    fn log_server(&mut self, host: ControlPlaneIndex, line: &str) {
        self.nodes.log_component(&self.control_plane[host].name, SERVER, line, self.now);
    }
}
