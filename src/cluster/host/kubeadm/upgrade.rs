//! `kubeadm upgrade plan`, `apply` and `node`: replaces the static Pods of one machine, one after
//! another.
//!
//! **Not modelled.** New versions of etcd, CoreDNS and kube-proxy, the health check Job, and the
//! rollback after a failure.

use podlab_engine::SimDuration;
use podlab_machine::data::host::{HostCall, HostReply};
use podlab_model::Meta;
use podlab_model::core::Node;
use podlab_model::version::Version;

use super::policy::Upgrade;
use super::{Options, certs, table};
use crate::control_plane::static_pods::{self, COMPONENTS};
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::pki::{files, unix_seconds};
use crate::state::Cluster;

/// `timeouts.upgradeManifests` of kubeadm's `UpgradeConfiguration`.
const TIMEOUT: SimDuration = SimDuration::from_secs(300);
const NO_KUBECONFIG: &str = "couldn't create a Kubernetes client from file \"/etc/kubernetes/admin.conf\": failed to load admin kubeconfig";

fn next_stage(stage: u32, text: String) -> HostReply {
    HostReply { next_stage: Some(stage), ..HostReply::done(text) }
}

fn is_ready(node: &Node) -> bool {
    let mut conditions = node.status.iter().flat_map(|status| status.conditions.iter().flatten());
    conditions.any(|condition| condition.type_ == "Ready" && condition.status == "True")
}

impl Cluster {
    fn check_api(&self) -> Result<(), String> {
        let error = match self.control_plane.nodes.position(|host| host.is_server_running()) {
            None => Some("dial tcp balancer:6443: connect: connection refused".to_owned()),
            Some(_) if !self.etcd_summary().has_quorum() => {
                Some("etcdserver: request timed out".to_owned())
            }
            Some(server) => self.serving_error(server),
        };
        error.map_or(Ok(()), |error| {
            Err(format!("[upgrade/config] FATAL: failed to get config map: {error}"))
        })
    }

    fn preflight(&self, node: NodeIndex, kubeadm: Version) -> Result<String, String> {
        let admin = self.nodes[node].read_certificate(files::ADMIN_CONF).ok_or(NO_KUBECONFIG)?;
        self.check_api()?;
        if admin.valid.1 < unix_seconds(self.now) {
            return Err("[upgrade/config] FATAL: failed to get config map: Unauthorized".into());
        }
        let nodes = self.all::<Node>();
        let not_ready =
            nodes.iter().filter(|node| !is_ready(node)).map(|node| node.metadata.name());
        let not_ready: Vec<&str> =
            not_ready.filter(|name| self.find_control_plane_node(name).is_ok()).collect();
        if !not_ready.is_empty() {
            return Err(format!(
                "[preflight] Some fatal errors occurred:\n\t[ERROR ControlPlaneNodesReady]: there are NotReady control-planes \
                 in the cluster: [{}]",
                not_ready.join(" ")
            ));
        }
        Ok(format!(
            "[upgrade/versions] Cluster version: {}\n[upgrade/versions] kubeadm version: {kubeadm}\n",
            self.oldest_server()
        ))
    }

    fn oldest_server(&self) -> Version {
        self.control_plane
            .nodes
            .iter()
            .map(|host| host.server_version())
            .min()
            .expect("a cluster has a control plane")
    }

    pub(super) fn plan_upgrade(
        &self,
        node: NodeIndex,
        kubeadm: Version,
        target: Version,
    ) -> Result<String, String> {
        let head = self.preflight(node, kubeadm)?
            + &format!("[upgrade/versions] Target version: {target}\n");
        if target <= self.oldest_server() {
            return Ok(head);
        }
        let [mut kubelets, mut components] =
            ["COMPONENT\tNODE\tCURRENT\tTARGET\n"; 2].map(str::to_owned);
        for node in self.nodes.iter().filter(|node| node.config.version != target) {
            kubelets += &format!("kubelet\t{}\t{}\t{target}\n", node.name, node.config.version);
        }
        for component in &COMPONENTS[1..] {
            for host in self.control_plane.nodes.iter() {
                components += &format!(
                    "{}\t{}\t{}\t{target}\n",
                    component.as_str(),
                    host.name,
                    host.static_pods.versions[component]
                );
            }
        }
        let note = (kubeadm < target)
            .then(|| format!("\nNote: Before you can perform this upgrade, you have to update kubeadm to {target}.\n"));
        Ok(format!(
            "{head}\nComponents that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade \
             apply':\n{}\nUpgrade to the latest stable version:\n\n{}\nYou can now apply the upgrade by executing the following \
             command:\n\n\tkubeadm upgrade apply {target}\n{}",
            table(&kubelets),
            table(&components),
            note.unwrap_or_default()
        ))
    }

    pub(super) fn apply_upgrade(
        &mut self,
        node: NodeIndex,
        kubeadm: Version,
        target: Version,
        options: &Options<'_>,
        call: &HostCall,
    ) -> Result<HostReply, String> {
        let host = self.control_plane_of(node).ok_or(NO_KUBECONFIG)?;
        if call.stage == 0 {
            let text = self.preflight(node, kubeadm)?;
            let kubelets = self.nodes.iter().map(|node| node.config.version).collect();
            Upgrade { cluster: self.oldest_server(), target, kubeadm, kubelets }
                .check(options.is_forced)?;
            if !options.is_confirmed && !options.is_forced {
                return Err("podlab's kubeadm cannot ask whether to proceed; add --yes".into());
            }
            return Ok(next_stage(1, text + self.renew_for_upgrade(node, options)?));
        }
        if let Some(reply) = self.upgrade_static_pod(node, host, target, call)? {
            return Ok(reply);
        }
        self.control_plane.version = target;
        Ok(HostReply::done(format!(
            "\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to \"{target}\".\n\n\
             [upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n"
        )))
    }

    pub(super) fn upgrade_node(
        &mut self,
        node: NodeIndex,
        options: &Options<'_>,
        call: &HostCall,
    ) -> Result<HostReply, String> {
        if call.stage == 0 {
            self.check_api()?;
        }
        let reply = match self.control_plane_of(node) {
            Some(_) if call.stage == 0 => {
                Some(next_stage(1, self.renew_for_upgrade(node, options)?.to_owned()))
            }
            Some(host) => self.upgrade_static_pod(node, host, self.control_plane.version, call)?,
            None => None,
        };
        let done = "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n";
        Ok(reply.unwrap_or_else(|| HostReply::done(done)))
    }

    fn renew_for_upgrade(
        &mut self,
        node: NodeIndex,
        options: &Options<'_>,
    ) -> Result<&'static str, String> {
        if options.keeps_certificates {
            return Ok("");
        }
        certs::renew(&mut self.nodes[node], "all", self.now)?;
        Ok("[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n")
    }

    /// Stage n writes the manifest of component n and repeats until that runs. `None` after the
    /// last.
    fn upgrade_static_pod(
        &mut self,
        node: NodeIndex,
        host: ControlPlaneIndex,
        target: Version,
        call: &HostCall,
    ) -> Result<Option<HostReply>, String> {
        let Some(&component) = COMPONENTS.get(call.stage as usize) else { return Ok(None) };
        let name = component.as_str();
        if self.runs_version(component, host, target) {
            return Ok(Some(next_stage(
                call.stage + 1,
                format!("[upgrade/staticpods] Component {name:?} upgraded successfully!\n"),
            )));
        }
        if call.elapsed > TIMEOUT {
            return Err(format!(
                "static Pod hash for component {name} on Node {} did not change after {TIMEOUT}",
                self.nodes[node].name
            ));
        }
        static_pods::install(
            &static_pods::manifest(component, target, &self.spec),
            &mut self.nodes[node].machine,
        );
        Ok(Some(next_stage(call.stage, String::new())))
    }

    fn runs_version(
        &self,
        component: ComponentName,
        host: ControlPlaneIndex,
        version: Version,
    ) -> bool {
        self.control_plane[host].static_pods.versions[&component] == version
            && self.is_process_up(component, host)
            && self.container_of(component, host).is_some()
    }
}
