//! `kubeadm upgrade plan`, `apply` and `node`: replaces the static Pods of one machine, one after
//! another.
//!
//! **Not modelled.** New versions of etcd, CoreDNS and kube-proxy, the health check Job, and the
//! rollback after a failure.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::fs::path;
use podlab_model::time::timestamp;
use podlab_model::version::Version;

use super::policy::Upgrade;
use super::setup::arguments::Arguments;
use super::{certs, table};
use crate::component::{COMPONENTS, ComponentName};
use crate::installation::{self, KUBELET_CONFIGURATION};
use crate::link::{ControlPlaneState, Link, Request};
use crate::manifests::{COREDNS_TAG, DATA_DIR, ETCD_TAG, Manifests, manifest_file};
use crate::pki::{files, unix_seconds};
use crate::run::{Progress, Reply};

/// `timeouts.upgradeManifests` of kubeadm's `UpgradeConfiguration`.
const TIMEOUT: SimDuration = SimDuration::from_secs(300);
pub(crate) const QUESTION: &str = "[upgrade] Are you sure you want to proceed? [y/N]: ";
const NO_KUBECONFIG: &str = "couldn't create a Kubernetes client from file \"/etc/kubernetes/admin.conf\": failed to load admin kubeconfig";

/// What a round of an upgrade does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// Unless it has to ask, it goes on to the preparations in the same round.
    Checks,
    /// The user has said yes: makes the backups and renews the certificates.
    Preparing,
    /// Writes the manifest of a component, and is repeated until that runs.
    Replacing(ComponentName),
    Finishing,
}

impl Stage {
    const FIRST_COMPONENT: Self = Self::Replacing(ComponentName::KubeApiserver);

    fn after(component: ComponentName) -> Self {
        let next = COMPONENTS.into_iter().skip_while(|other| *other != component).nth(1);
        next.map_or(Self::Finishing, Self::Replacing)
    }
}

/// Prints `text`, and goes on with this stage.
fn next_stage(stage: Stage, text: String) -> Reply {
    Reply { next: Some(Progress::Upgrading(stage)), ..Reply::done(text) }
}

/// One round of `kubeadm upgrade` on one machine.
pub(super) struct Upgrader<'a> {
    pub(super) link: &'a mut dyn Link,
    pub(super) arguments: &'a Arguments,
    /// Of kubeadm's package.
    pub(super) version: Version,
    pub(super) control_plane: ControlPlaneState,
    pub(super) stage: Stage,
    pub(super) started_at: SimTime,
}

impl Upgrader<'_> {
    /// `context` is how the command begins its error.
    fn check_api(&self, context: &str) -> Result<(), String> {
        match &self.control_plane.api_error {
            Some(error) => Err(format!("{context}: failed to get config map: {error}")),
            None => Ok(()),
        }
    }

    /// The checks that `plan` and `apply` share. Returns the first lines of their output.
    fn preflight(&self, context: &str) -> Result<String, String> {
        let admin = self.link.node().read_certificate(files::ADMIN_CONF).ok_or(NO_KUBECONFIG)?;
        self.check_api(context)?;
        if admin.valid.1 < unix_seconds(self.link.now()) {
            return Err(format!("{context}: failed to get config map: Unauthorized"));
        }

        self.check_health()?;

        Ok(format!(
            "[upgrade/versions] Cluster version: {}\n[upgrade/versions] kubeadm version: {}\n",
            self.oldest_server(),
            self.version
        ))
    }

    /// Source: `CheckClusterHealth` in `phases/upgrade/health.go`.
    fn check_health(&self) -> Result<(), String> {
        let errors = self.findings(false);
        if errors.is_empty() {
            return Ok(());
        }
        Err(format!("[preflight] Some fatal errors occurred:\n{}", errors.trim_end()))
    }

    /// The lines about failed checks: either those that the user ignores, or the others.
    fn findings(&self, are_ignored: bool) -> String {
        let not_ready = self.control_plane.servers.iter().filter(|server| server.is_unready);
        let not_ready: Vec<String> = not_ready.map(|server| server.name.to_string()).collect();
        let mut missing: Vec<String> =
            COMPONENTS[1..].iter().map(|it| manifest_file(*it)).collect();
        missing.retain(|file| self.link.node().read_file(file).is_none());

        let ignored = self.arguments.flags.ignore_preflight_errors.split();
        let level = if are_ignored { "WARNING" } else { "ERROR" };
        let mut lines = String::new();
        for (check, text, items) in [
            (
                "ControlPlaneNodesReady",
                "there are NotReady control-planes in the cluster",
                not_ready,
            ),
            ("StaticPodManifest", "manifest files not found", missing),
        ] {
            let is_ignored = ignored
                .iter()
                .any(|it| it.eq_ignore_ascii_case("all") || it.eq_ignore_ascii_case(check));
            if !items.is_empty() && is_ignored == are_ignored {
                lines += &format!("\t[{level} {check}]: {text}: [{}]\n", items.join(" "));
            }
        }
        lines
    }

    /// The version of the cluster, while an upgrade has reached only some of its API servers.
    fn oldest_server(&self) -> Version {
        let servers = self.control_plane.installed();
        let oldest = servers.map(|server| server.versions[&ComponentName::KubeApiserver]).min();
        oldest.unwrap_or(self.control_plane.version)
    }

    pub(super) fn plan(&self, target: Version) -> Result<Reply, String> {
        Ok(Reply { stderr: self.findings(true), ..Reply::done(self.plan_text(target)?) })
    }

    fn plan_text(&self, target: Version) -> Result<String, String> {
        let head = self.preflight("[upgrade/init config] FATAL")?
            + &format!("[upgrade/versions] Target version: {target}\n");
        if target <= self.oldest_server() {
            return Ok(head);
        }

        let [mut kubelets, mut components] =
            ["COMPONENT\tNODE\tCURRENT\tTARGET\n"; 2].map(str::to_owned);
        for node in self.link.nodes().iter().filter(|node| node.config.version != target) {
            kubelets += &format!("kubelet\t{}\t{}\t{target}\n", node.name, node.config.version);
        }
        // The first component is etcd, which comes last here.
        for component in &COMPONENTS[1..] {
            for host in self.control_plane.installed() {
                components += &format!(
                    "{}\t{}\t{}\t{target}\n",
                    component.as_str(),
                    host.name,
                    host.versions[component]
                );
            }
        }
        components += &format!("kube-proxy\t\t{}\t{target}\n", self.oldest_server().number());
        components += &format!("CoreDNS\t\t{COREDNS_TAG}\t{COREDNS_TAG}\n");
        for host in self.control_plane.installed() {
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

    pub(super) fn apply(&mut self, target: Version) -> Result<Reply, String> {
        let host = self.own_server().ok_or(NO_KUBECONFIG)?;
        match self.stage {
            Stage::Checks => self.begin(target),
            Stage::Preparing => self.prepare(String::new()),
            Stage::Replacing(component) => self.replace(host, component, target),
            Stage::Finishing => Ok(self.finish(target)),
        }
    }

    fn begin(&mut self, target: Version) -> Result<Reply, String> {
        let flags = &self.arguments.flags;
        let mut text = self.preflight("[upgrade] FATAL")?;
        let kubelets = self.link.nodes().iter().map(|node| node.config.version).collect();
        text += &Upgrade { cluster: self.oldest_server(), target, kubeadm: self.version, kubelets }
            .check(flags.force)?;

        let reply = if flags.yes || flags.force {
            self.prepare(text)?
        } else {
            Reply { next: Some(Progress::Confirming), ..Reply::done(text) }
        };
        Ok(Reply { stderr: self.findings(true), ..reply })
    }

    fn finish(&mut self, target: Version) -> Reply {
        // From now on, `kubeadm upgrade node` on the other machines upgrades to this version.
        self.link.request(Request::SetVersion(target));
        Reply::done(format!(
            "\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to \"{target}\".\n\n\
             [upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n"
        ))
    }

    pub(super) fn upgrade_node(&mut self) -> Result<Reply, String> {
        if self.stage == Stage::Checks {
            self.check_api("unable to fetch the kubeadm-config ConfigMap")?;
        }
        match (self.own_server(), self.stage) {
            (Some(_), Stage::Checks | Stage::Preparing) => self.prepare(String::new()),
            // It takes no version: the target is what `upgrade apply` has set for the cluster.
            (Some(host), Stage::Replacing(component)) => {
                self.replace(host, component, self.control_plane.version)
            }
            // A worker has no static Pods to replace.
            (None, _) | (_, Stage::Finishing) => {
                self.upgrade_kubelet_configuration().map(Reply::done)
            }
        }
    }

    /// The versions that podlab has all read the same file, so only its backup is new. Source:
    /// `WriteKubeletConfigFiles` in `cmd/kubeadm/app/phases/upgrade/postupgrade.go`.
    fn upgrade_kubelet_configuration(&mut self) -> Result<String, String> {
        let text = self.link.node().read_file(KUBELET_CONFIGURATION).ok_or_else(|| {
            format!(
                "error backing up the kubelet config file: open {KUBELET_CONFIGURATION}: no such file or directory"
            )
        })?;

        let now = self.link.now();
        let backup = self.backup_folder("kubelet-config") + "/config.yaml";
        self.link.system().node.write_file(&backup, &text, now);
        Ok(format!(
            "[upgrade] Backing up kubelet config file to {backup}\n\
             [upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n"
        ))
    }

    fn backup_folder(&self, what: &str) -> String {
        let time = timestamp(self.link.now()).strftime("%Y-%m-%d-%H-%M-%S");
        format!("/etc/kubernetes/tmp/kubeadm-{what}-{time}")
    }

    /// Makes the backups and renews the certificates. `text` is what the round has printed so far.
    /// Source: `phases/upgrade/staticpods.go`.
    fn prepare(&mut self, mut text: String) -> Result<Reply, String> {
        let has_etcd = !self.arguments.is_turned_off("etcd-upgrade");
        let folder = self.backup_folder("backup-manifests");
        for component in &COMPONENTS[usize::from(!has_etcd)..] {
            self.copy_into(&folder, &manifest_file(*component));
        }
        if has_etcd {
            let data = self.link.etcd_data_dir().unwrap_or_else(|| DATA_DIR.to_owned());
            self.copy_into(&self.backup_folder("backup-etcd"), data.trim_end_matches('/'));
        }

        if !self.arguments.is_turned_off("certificate-renewal") {
            let mut system = self.link.system();
            for leaf in files::LEAVES.iter().filter(|it| has_etcd || !it.name.starts_with("etcd-"))
            {
                certs::renew(&mut system.node, leaf.name, system.now)?;
            }
            text += "[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n";
        }
        Ok(next_stage(Stage::FIRST_COMPONENT, text))
    }

    fn copy_into(&mut self, folder: &str, source: &str) {
        let files = self.link.system().node.machine.host_files_mut();
        if let Some(node) = files.get(&path::parts("/", source)).cloned() {
            installation::put(files, &format!("{folder}/{}", path::base_name(source)), node);
        }
    }

    fn replace(
        &mut self,
        host: usize,
        component: ComponentName,
        version: Version,
    ) -> Result<Reply, String> {
        let name = component.as_str();
        let server = &self.control_plane.servers[host];
        if server.versions[&component] == version && server.running.contains(&component) {
            let text = format!("[upgrade/staticpods] Component {name:?} upgraded successfully!\n");
            return Ok(next_stage(Stage::after(component), text));
        }

        if self.link.now().since(self.started_at) > TIMEOUT {
            return Err(format!(
                "static Pod hash for component {name} on Node {} did not change after {TIMEOUT}",
                server.name
            ));
        }

        let system = self.link.system();
        let manifests = Manifests { host, version, blueprint: &system.hosts.blueprint };
        manifests.of(component).install(system.node.machine);
        Ok(next_stage(self.stage, String::new()))
    }

    /// The position of this machine among the servers, if it has a control plane.
    fn own_server(&self) -> Option<usize> {
        let host = self.link.hosts().blueprint.server_named(self.link.node().name);
        host.filter(|host| self.control_plane.servers[*host].is_installed)
    }
}
