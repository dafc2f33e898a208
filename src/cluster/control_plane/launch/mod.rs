//! What a component of the control plane does before it works: it parses its flags, reads its keys
//! and connects. Each step fails in the words of the real program.
//!
//! [`Launch`] only reads a manifest and a machine; `process_link` applies the result.
//!
//! Reading order: this file, `container`, `flags`, `files`, `failure`; then one file for each
//! program, with `client` for what the scheduler and the controller manager share.

mod api_server;
mod client;
mod container;
mod etcd;
pub(crate) mod failure;
mod files;
mod flags;
mod manager;
mod scheduler;

use std::net::IpAddr;

use podlab_apiserver::ServerOptions;

use self::failure::{Failure, Form};
use self::files::Files;
pub(super) use self::files::read_mounted;
use self::flags::Flags;
pub(crate) use self::manager::Controllers;
use super::balancer;
use super::installation::Installation;
use super::static_pod::StaticPod;
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::nodes::node::ClusterNode;

/// The ports of a control plane node that belong to a component, or to the kubelet and sshd.
const PORTS: [(u16, Option<ComponentName>); 8] = [
    (22, None),
    (2379, Some(ComponentName::Etcd)),
    (2380, Some(ComponentName::Etcd)),
    (2381, Some(ComponentName::Etcd)),
    (6443, Some(ComponentName::KubeApiserver)),
    (10_250, None),
    (10_257, Some(ComponentName::KubeControllerManager)),
    (10_259, Some(ComponentName::KubeScheduler)),
];

/// One start of a component.
pub(super) struct Launch<'a> {
    component: ComponentName,
    installation: Installation<'a>,
    node: &'a ClusterNode,
    flags: Flags,
    files: Files<'a>,
}

/// How a component that has started is set up.
pub(super) struct Started {
    /// The tag of its image.
    pub(super) tag: String,
    pub(super) settings: Settings,
    /// Names what the manifest asks for and podlab does not do.
    pub(super) note: Option<String>,
}

pub(super) enum Settings {
    Etcd,
    ApiServer(Box<ServerOptions>),
    /// What `--config` has.
    Scheduler(Option<podlab_scheduler::Configuration>),
    Manager(Controllers),
}

impl<'a> Launch<'a> {
    pub(super) fn run(
        component: ComponentName,
        pod: &'a StaticPod,
        node: &'a ClusterNode,
        installation: Installation<'a>,
    ) -> Result<Started, Failure> {
        let tag = container::image_tag(component, pod, &node.machine)?;
        container::check_admission(pod, node)?;
        let arguments = container::arguments(component, pod)?;

        let launch = Self {
            component,
            installation,
            node,
            flags: Flags::parse(component, &arguments)?,
            files: Files::new(pod, node.machine.host_files()),
        };
        let (settings, honoured) = match component {
            ComponentName::Etcd => (etcd::start(&launch)?, etcd::HONOURED),
            ComponentName::KubeApiserver => (api_server::start(&launch)?, api_server::HONOURED),
            ComponentName::KubeScheduler => (scheduler::start(&launch)?, scheduler::HONOURED),
            _ => (manager::start(&launch)?, manager::HONOURED),
        };

        Ok(Started { tag, settings, note: launch.note(honoured) })
    }

    /// The flags that were added, changed or removed, and that have no effect in podlab.
    fn note(&self, honoured: &[&str]) -> Option<String> {
        let defaults = self.installation.default_flags(self.component);
        let defaults: Vec<&str> = defaults.iter().map(String::as_str).collect();
        let defaults = Flags::parse(self.component, &defaults).expect("kubeadm's flags are valid");

        let mut ignored: Vec<String> = Vec::new();
        for name in self.flags.names().chain(defaults.names()) {
            let flag = format!("--{name}");
            let is_same = match (self.flags.last(name), defaults.last(name)) {
                (Some(given), Some(default)) => given == default || self.is_copy(given, default),
                _ => false,
            };
            let is_honoured = honoured.contains(&name)
                || self.component == ComponentName::KubeApiserver
                    && ServerOptions::FLAGS.contains(&name);
            if !is_same && !is_honoured && !ignored.contains(&flag) {
                ignored.push(flag);
            }
        }

        let name = self.component.as_str();
        let list = ignored.join(", ");
        (!ignored.is_empty())
            .then(|| format!("not modelled: {list}; {name} works as with kubeadm's flags"))
    }

    /// Whether a path of the container has what kubeadm's file has.
    fn is_copy(&self, path: &str, original: &str) -> bool {
        let original = self.node.read_file(original);
        original.is_some_and(|text| self.files.read(path).is_ok_and(|it| *it == text.as_bytes()))
    }

    /// Source: `CreateListener` in `apiserver/pkg/server/options/serving.go`.
    fn listen(&self, default_port: u16) -> Result<u16, Failure> {
        let given = self.flags.last("secure-port").unwrap_or_default();
        let port = match given.parse() {
            Ok(0) if self.component != ComponentName::KubeApiserver => return Ok(0),
            Ok(port) if port > 0 => port,
            _ if given.is_empty() => default_port,
            _ => {
                let error = format!(
                    "--secure-port {given} must be between 1 and 65535, inclusive. It cannot be \
                     turned off with 0"
                );
                return Err(Failure::new(Form::Command, error).of_flag("secure-port"));
            }
        };

        let address = self.flags.last("bind-address").unwrap_or("0.0.0.0");
        let Err(error) = self.bind(address, port) else { return Ok(port) };
        let text =
            format!("failed to create listener: failed to listen on {address}:{port}: {error}");
        let flag = if self.is_own_address(address) { "secure-port" } else { "bind-address" };
        Err(Failure::new(Form::Command, text).of_flag(flag))
    }

    /// Fails as Go's `net.Listen` does.
    fn bind(&self, host: &str, port: u16) -> Result<(), String> {
        let is_taken =
            PORTS.iter().any(|(known, owner)| *known == port && *owner != Some(self.component));
        let reason = if !self.is_own_address(host) {
            "cannot assign requested address"
        } else if is_taken {
            "address already in use"
        } else {
            return Ok(());
        };
        Err(format!("listen tcp {host}:{port}: bind: {reason}"))
    }

    fn is_own_address(&self, host: &str) -> bool {
        let own = self.node.config.address;
        let address = self.resolve(host);
        address.is_some_and(|it| it == own || it.is_loopback() || it.is_unspecified())
    }

    /// The machines know their own names and that of the load balancer.
    fn resolve(&self, host: &str) -> Option<IpAddr> {
        match host {
            "localhost" => return Some([127, 0, 0, 1].into()),
            balancer::NAME => return Some(balancer::ADDRESS),
            _ => {}
        }

        let machine = self.installation.spec.control_plane_names().position(|name| name == host);
        let address = machine
            .map(|index| self.installation.spec.control_plane_address(ControlPlaneIndex(index)));
        address.or_else(|| host.trim_matches(['[', ']']).parse().ok())
    }

    /// Connects to a component that listens on port `open` of the control plane nodes. Fails as Go's
    /// `net.Dial` does.
    fn dial(&self, host: &str, port: u16, open: u16) -> Result<(), String> {
        let Some(address) = self.resolve(host) else {
            return Err(format!("dial tcp: lookup {host}: no such host"));
        };

        let machines = 0..self.installation.spec.control_planes as usize;
        let mut machines = machines
            .map(|index| self.installation.spec.control_plane_address(ControlPlaneIndex(index)));
        let is_machine = self.is_own_address(host) || machines.any(|it| it == address);
        let is_balancer = address == balancer::ADDRESS;

        if port == open && (is_machine || is_balancer && open == api_server::PORT) {
            Ok(())
        } else if is_machine || is_balancer {
            Err(format!("dial tcp {address}:{port}: connect: connection refused"))
        } else {
            Err(format!("dial tcp {address}:{port}: i/o timeout"))
        }
    }
}
