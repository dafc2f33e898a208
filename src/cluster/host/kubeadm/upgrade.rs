//! `kubeadm upgrade plan`, `apply` and `node`: replaces the static Pods of one machine, one after
//! another.
//!
//! **Not modelled.** New versions of etcd, CoreDNS and kube-proxy, the health check Job, and the
//! rollback after a failure.

use podlab_engine::SimDuration;
use podlab_machine::data::host::{HostCall, HostReply};
use podlab_model::time::timestamp;
use podlab_model::version::Version;

use super::policy::Upgrade;
use super::{Kubeadm, Options, certs, table};
use crate::control_plane::manifests::{COREDNS_TAG, ETCD_TAG, Installation};
use crate::control_plane::node::ControlPlaneNode;
use crate::control_plane::static_pods::COMPONENTS;
use crate::fault::ComponentName;
use crate::host::KUBELET_CONFIGURATION;
use crate::pki::{files, unix_seconds};

/// `timeouts.upgradeManifests` of kubeadm's `UpgradeConfiguration`.
const TIMEOUT: SimDuration = SimDuration::from_secs(300);
const NO_KUBECONFIG: &str = "couldn't create a Kubernetes client from file \"/etc/kubernetes/admin.conf\": failed to load admin kubeconfig";

/// Prints `text`, and has the command call again with this stage.
fn next_stage(stage: u32, text: String) -> HostReply {
    HostReply { next_stage: Some(stage), ..HostReply::done(text) }
}

impl Kubeadm<'_> {
    /// `context` is how the command begins its error.
    fn check_api(&self, context: &str) -> Result<(), String> {
        match &self.health.api_error {
            Some(error) => Err(format!("{context}: failed to get config map: {error}")),
            None => Ok(()),
        }
    }

    /// The checks that `plan` and `apply` share. Returns the first lines of their output.
    fn preflight(&self, context: &str) -> Result<String, String> {
        let admin =
            self.nodes[self.node].read_certificate(files::ADMIN_CONF).ok_or(NO_KUBECONFIG)?;
        self.check_api(context)?;
        if admin.valid.1 < unix_seconds(self.now) {
            return Err(format!("{context}: failed to get config map: Unauthorized"));
        }

        let not_ready = &self.health.not_ready;
        if !not_ready.is_empty() {
            return Err(format!(
                "[preflight] Some fatal errors occurred:\n\t[ERROR ControlPlaneNodesReady]: there are NotReady control-planes \
                 in the cluster: [{}]",
                not_ready.join(" ")
            ));
        }

        Ok(format!(
            "[upgrade/versions] Cluster version: {}\n[upgrade/versions] kubeadm version: {}\n",
            self.oldest_server(),
            self.version
        ))
    }

    /// The version of the cluster, while an upgrade has reached only some of its API servers.
    fn oldest_server(&self) -> Version {
        self.control_planes
            .iter()
            .filter(|host| host.is_installed())
            .map(|host| host.server_version())
            .min()
            .unwrap_or(*self.cluster_version)
    }

    pub(super) fn plan_upgrade(&self, target: Version) -> Result<String, String> {
        let head = self.preflight("[upgrade/init config] FATAL")?
            + &format!("[upgrade/versions] Target version: {target}\n");
        if target <= self.oldest_server() {
            return Ok(head);
        }

        let [mut kubelets, mut components] =
            ["COMPONENT\tNODE\tCURRENT\tTARGET\n"; 2].map(str::to_owned);
        for node in self.nodes.iter().filter(|node| node.config.version != target) {
            kubelets += &format!("kubelet\t{}\t{}\t{target}\n", node.name, node.config.version);
        }
        // The first component is etcd, which comes last here.
        for component in &COMPONENTS[1..] {
            for host in self.control_planes.iter().filter(|host| host.is_installed()) {
                components += &format!(
                    "{}\t{}\t{}\t{target}\n",
                    component.as_str(),
                    host.name,
                    host.static_pods.version(*component)
                );
            }
        }
        components += &format!("kube-proxy\t\t{}\t{target}\n", self.oldest_server().number());
        components += &format!("CoreDNS\t\t{COREDNS_TAG}\t{COREDNS_TAG}\n");
        for host in self.control_planes.iter().filter(|host| host.is_installed()) {
            components += &format!("etcd\t{}\t{ETCD_TAG}\t{ETCD_TAG}\n", host.name);
        }

        let note = (self.version < target)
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
        target: Version,
        options: &Options<'_>,
        call: &HostCall,
    ) -> Result<HostReply, String> {
        self.control_plane().ok_or(NO_KUBECONFIG)?;

        // Stage 0 checks and renews; each further one replaces a component.
        if call.stage == 0 {
            let text = self.preflight("[upgrade] FATAL")?;
            let kubelets = self.nodes.iter().map(|node| node.config.version).collect();
            Upgrade { cluster: self.oldest_server(), target, kubeadm: self.version, kubelets }
                .check(options.is_forced)?;
            if !options.is_confirmed && !options.is_forced {
                return Err("podlab's kubeadm cannot ask whether to proceed; add --yes".into());
            }
            return Ok(next_stage(1, text + self.renew_for_upgrade(options)?));
        }

        if let Some(reply) = self.upgrade_static_pod(target, call)? {
            return Ok(reply);
        }
        // From now on, `kubeadm upgrade node` on the other machines upgrades to this version.
        *self.cluster_version = target;
        Ok(HostReply::done(format!(
            "\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to \"{target}\".\n\n\
             [upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n"
        )))
    }

    pub(super) fn upgrade_node(
        &mut self,
        options: &Options<'_>,
        call: &HostCall,
    ) -> Result<HostReply, String> {
        if call.stage == 0 {
            self.check_api("unable to fetch the kubeadm-config ConfigMap")?;
        }
        let reply = match self.control_plane() {
            Some(_) if call.stage == 0 => {
                Some(next_stage(1, self.renew_for_upgrade(options)?.to_owned()))
            }
            // It takes no version: the target is what `upgrade apply` has set for the cluster.
            Some(_) => self.upgrade_static_pod(*self.cluster_version, call)?,
            // A worker has no static Pods to replace.
            None => None,
        };
        match reply {
            Some(reply) => Ok(reply),
            None => Ok(HostReply::done(self.upgrade_kubelet_configuration()?)),
        }
    }

    /// The versions that podlab has all read the same file, so only its backup is new. Source:
    /// `WriteKubeletConfigFiles` in `cmd/kubeadm/app/phases/upgrade/postupgrade.go`.
    fn upgrade_kubelet_configuration(&mut self) -> Result<String, String> {
        let node = &mut self.nodes[self.node];
        let text = node.read_file(KUBELET_CONFIGURATION).ok_or_else(|| {
            format!(
                "error backing up the kubelet config file: open {KUBELET_CONFIGURATION}: no such file or directory"
            )
        })?;

        let time = timestamp(self.now).strftime("%Y-%m-%d-%H-%M-%S");
        let backup = format!("/etc/kubernetes/tmp/kubeadm-kubelet-config-{time}/config.yaml");
        node.write_file(&backup, &text, self.now);
        Ok(format!(
            "[upgrade] Backing up kubelet config file to {backup}\n\
             [upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n"
        ))
    }

    /// An upgrade renews the certificates of the machine, unless it is told to keep them.
    fn renew_for_upgrade(&mut self, options: &Options<'_>) -> Result<&'static str, String> {
        if options.keeps_certificates {
            return Ok("");
        }
        certs::renew(&mut self.nodes[self.node], "all", self.now)?;
        Ok("[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n")
    }

    /// Stage n writes the manifest of component n and repeats until that runs. `None` after the
    /// last.
    fn upgrade_static_pod(
        &mut self,
        target: Version,
        call: &HostCall,
    ) -> Result<Option<HostReply>, String> {
        let Some(&component) = COMPONENTS.get(call.stage as usize) else { return Ok(None) };
        let name = component.as_str();
        if self.runs_version(component, target) {
            return Ok(Some(next_stage(
                call.stage + 1,
                format!("[upgrade/staticpods] Component {name:?} upgraded successfully!\n"),
            )));
        }

        if call.elapsed > TIMEOUT {
            return Err(format!(
                "static Pod hash for component {name} on Node {} did not change after {TIMEOUT}",
                self.nodes[self.node].name
            ));
        }

        let Some(host) = self.control_plane() else { return Ok(None) };
        let installation = Installation { version: target, ..host.installation(self.spec) };
        installation.manifest(component).install(&mut self.nodes[self.node].machine);
        Ok(Some(next_stage(call.stage, String::new())))
    }

    /// The control plane node that this machine is, if any.
    fn control_plane(&self) -> Option<&ControlPlaneNode> {
        let name = &self.nodes[self.node].name;
        self.control_planes.iter().find(|host| host.is_installed() && host.name == *name)
    }

    fn runs_version(&self, component: ComponentName, version: Version) -> bool {
        let started = self.control_plane().map(|host| host.static_pods.version(component));
        started == Some(version) && self.health.running.contains(&component)
    }
}
