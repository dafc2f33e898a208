//! The kubelet and kube-proxy as services: what the kubelet reads when it starts, `systemctl` and
//! `journalctl`.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_machine::data::host::HostReply;
use podlab_machine::kernel::host_system::{HAIRPIN_MODE, SystemService};
use podlab_model::{time, yaml};

use super::only_modelled;
use crate::addon::Addon;
use crate::fault::ComponentName;
use crate::index::NodeIndex;
use crate::state::Cluster;

const CONFIGURATION: &str = "/var/lib/kubelet/config.yaml";
const UNITS: [(ComponentName, &str); 2] = [
    (ComponentName::Kubelet, "kubelet: The Kubernetes Node Agent"),
    (ComponentName::KubeProxy, "Kubernetes network proxy"),
];
const JOURNAL_LINES_MAX: usize = 100;
/// Source: systemctl(1), "EXIT STATUS".
const NOT_ACTIVE: i32 = 3;

impl Cluster {
    pub(super) fn install_services(&mut self, node: NodeIndex) {
        let service = Some(SystemService { started_at: self.now, is_running: true });
        let system = self.nodes[node].machine.host_system_mut();
        system.kubelet = service;
        system.kube_proxy = service.filter(|_| !self.spec.addons.contains(&Addon::KubeProxy));
    }

    /// `None` for a component that runs in a Pod.
    fn service(&mut self, node: NodeIndex, component: ComponentName) -> Option<&mut SystemService> {
        let system = self.nodes[node].machine.host_system_mut();
        match component {
            ComponentName::Kubelet => system.kubelet.as_mut(),
            ComponentName::KubeProxy => system.kube_proxy.as_mut(),
            _ => None,
        }
    }

    pub(crate) fn set_service_running(
        &mut self,
        component: ComponentName,
        host: &str,
        is_running: bool,
    ) {
        let now = self.now;
        let Some(service) = self.nodes.find(host).and_then(|node| self.service(node, component))
        else {
            return;
        };
        if is_running && !service.is_running {
            service.started_at = now;
        }
        service.is_running = is_running;
    }

    pub(super) fn install_kubelet_configuration(&mut self, node: NodeIndex, rotates: bool) {
        let text = format!(
            "# podlab reads only rotateCertificates from this file.\napiVersion: kubelet.config.k8s.io/v1beta1\n\
             kind: KubeletConfiguration\nrotateCertificates: {rotates}\n"
        );
        self.nodes[node].write_file(CONFIGURATION, &text, self.now);
        if !rotates {
            self.host(node).rotates_certificate = false;
        }
    }

    /// A restart runs the installed package with the present configuration.
    pub(crate) fn prepare_kubelet(&mut self, node: NodeIndex) {
        self.nodes[node].machine.host_system_mut().kubelet =
            Some(SystemService { started_at: self.now, is_running: true });
        let documents = self.nodes[node]
            .read_file(CONFIGURATION)
            .and_then(|text| yaml::read(CONFIGURATION, &text).ok());
        let host = self.host(node);
        host.rotates_certificate = documents
            .into_iter()
            .flatten()
            .any(|document| document.value["rotateCertificates"] == true);
        let version = host.packages.version("kubelet");
        Arc::make_mut(&mut self.nodes[node].config).version = version;
        self.log_kubelet(node, &format!("\"Kubelet version\" kubeletVersion=\"{version}\""));
    }

    pub(crate) fn rotates_certificate(&self, node: NodeIndex) -> bool {
        self.hosts.changed.get(&node).is_none_or(|host| host.rotates_certificate)
    }

    pub(super) fn journal_line(
        &self,
        node: NodeIndex,
        at: SimTime,
        unit: &str,
        text: &str,
    ) -> String {
        format!(
            "{} {} {unit}: {text}\n",
            time::timestamp(at).strftime("%b %d %H:%M:%S"),
            self.nodes[node].name
        )
    }

    /// The first line of the journal. Of the flags that a kubelet logs, the page "Debug Services"
    /// looks for this one.
    pub(super) fn kubelet_flags_line(&self, node: NodeIndex) -> String {
        let service =
            self.nodes[node].machine.host_system().kubelet.expect("installed with the machine");
        self.journal_line(
            node,
            service.started_at,
            "kubelet",
            &format!("FLAG: --hairpin-mode=\"{HAIRPIN_MODE}\""),
        )
    }

    pub(crate) fn log_kubelet(&mut self, node: NodeIndex, text: &str) {
        let line = self.journal_line(node, self.now, "kubelet", text);
        let journal = &mut self.host(node).journal;
        if journal.len() == JOURNAL_LINES_MAX {
            journal.pop_front();
        }
        journal.push_back(line);
    }

    pub(super) fn journalctl(&mut self, node: NodeIndex, args: &[&str]) -> HostReply {
        let names = |unit| args.iter().any(|arg| arg.contains(unit));
        let journal = if names("kubelet") {
            self.host(node).journal.clone().into()
        } else if names("kube-proxy") {
            self.kube_proxy_log(node)
        } else {
            return only_modelled("journalctl -u kubelet|kube-proxy [-n LINES]");
        };

        let count = args
            .windows(2)
            .find(|pair| pair[0] == "-n")
            .and_then(|pair| pair[1].parse().ok())
            .unwrap_or(journal.len());
        let text: String =
            journal.iter().skip(journal.len().saturating_sub(count)).map(String::as_str).collect();
        HostReply::done(if text.is_empty() { "-- No entries --\n" } else { &text })
    }

    pub(super) fn systemctl(
        &mut self,
        node: NodeIndex,
        args: &[&str],
        cause: CauseId,
    ) -> HostReply {
        let words: Vec<&str> = args
            .iter()
            .filter(|arg| !arg.starts_with('-'))
            .map(|arg| arg.trim_end_matches(".service"))
            .collect();
        let usage = || {
            only_modelled(
                "systemctl start|stop|restart|status|is-active kubelet|kube-proxy, systemctl daemon-reload",
            )
        };
        let (verb, unit) = match words[..] {
            ["daemon-reload"] => return HostReply::default(),
            [verb, unit] if unit != "containerd" => (verb, unit),
            _ => return usage(),
        };

        let known = UNITS.into_iter().find(|(component, _)| component.as_str() == unit);
        let found = known.and_then(|(component, title)| {
            Some((component, title, *self.service(node, component)?))
        });
        let is_running = found.is_some_and(|(.., service)| service.is_running);
        let (state, exit_code) = if is_running { ("active", 0) } else { ("inactive", NOT_ACTIVE) };

        match (verb, found) {
            ("is-active", Some(_)) => {
                HostReply { exit_code, ..HostReply::done(format!("{state}\n")) }
            }
            ("status", Some((_, title, service))) => {
                let since = time::timestamp(service.started_at)
                    .strftime("(running) since %a %Y-%m-%d %H:%M:%S UTC")
                    .to_string();
                let (mark, detail) =
                    if is_running { ('●', since.as_str()) } else { ('○', "(dead)") };
                let text =
                    format!("{mark} {unit}.service - {title}\n     Active: {state} {detail}\n");
                HostReply { exit_code, ..HostReply::done(text) }
            }
            ("start" | "stop" | "restart", Some((component, ..))) => {
                let name = Arc::clone(&self.nodes[node].name);
                if verb != "start" {
                    self.stop_component(component, &name, cause);
                }
                if verb != "stop" {
                    self.start_component(component, &name);
                }
                HostReply::default()
            }
            ("start" | "stop" | "restart", None) => HostReply::failed(
                5,
                &format!("Failed to {verb} {unit}.service: Unit {unit}.service not found."),
            ),
            _ => usage(),
        }
    }
}
