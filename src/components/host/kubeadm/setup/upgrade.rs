//! `kubeadm upgrade apply` and `upgrade node`: their phases, which make the files of one machine anew
//! from the cluster's ConfigMaps. They print a selection of the real ones' lines.
//!
//! Source: `cmd/upgrade`, `cmd/phases/upgrade`, `phases/upgrade/postupgrade.go`.

use serde_json::Value;

use podlab_model::time::timestamp;
use podlab_model::version::Version;

use super::fields::CRI_SOCKET;
use super::preflight::Report;
use super::replacement::{self, Replacement};
use super::workflow::{Attempt, Phase, Step, Workflow};
use super::{addons, health, init, kubelet_config, objects, stored, validation};
use crate::component::ComponentName::KubeApiserver;
use crate::installation::{INSTANCE_CONFIGURATION, KUBELET_CONFIGURATION};
use crate::kubeadm::policy::Upgrade;
use crate::pki::files::{ADMIN_CONF, KUBELET_CONF};

pub(super) const APPLY_FLAGS: &str = "allow-experimental-upgrades allow-release-candidate-upgrades \
    certificate-renewal config dry-run etcd-upgrade force ignore-preflight-errors kubeconfig patches \
    print-config skip-phases yes";
pub(super) const NODE_FLAGS: &str = "certificate-renewal config dry-run etcd-upgrade \
    ignore-preflight-errors kubeconfig patches skip-phases";

const KUBELET_PHASE: Phase = Phase::new("kubelet-config", write_kubelet_configuration);

const APPLY_PHASES: [Phase; 10] = [
    Phase::new("preflight", check_cluster),
    Phase::new("control-plane", replacement::start),
    Phase::new("upload-config/kubeadm", init::upload_configuration),
    Phase::new("upload-config/kubelet", init::upload_kubelet_configuration),
    Phase::new("kubeconfig", use_local_server),
    KUBELET_PHASE,
    Phase::new("bootstrap-token", restore_joining_rules),
    Phase::new("addon/coredns", addons::upgrade_dns),
    Phase::new("addon/kube-proxy", addons::upgrade_proxy),
    Phase::new("post-upgrade", |_| Ok(())),
];

const NODE_PHASES: [Phase; 7] = [
    Phase::new("preflight", check_node),
    Phase::new("control-plane", replacement::start),
    Phase::new("kubeconfig", use_local_server),
    KUBELET_PHASE,
    Phase::new("addon/coredns", addons::upgrade_dns),
    Phase::new("addon/kube-proxy", addons::upgrade_proxy),
    Phase::new("post-upgrade", |_| Ok(())),
];

/// What the steps of an upgrade or of its plan leave for later ones.
#[derive(Clone, Default)]
pub(super) struct Progress {
    /// As the health check has listed them.
    pub(super) nodes: Vec<Value>,
    pub(super) replacement: Replacement,
}

impl Workflow<'_> {
    /// Connects with the file of `--kubeconfig`, or else with `usual`, and reads the configuration.
    pub(super) fn begin_upgrade(&mut self, usual: &str) -> Attempt {
        self.configure_by_flags()?;
        let file = self.run.arguments.flags.kubeconfig.non_empty().unwrap_or(usual).to_owned();
        self.connect_by_file(&file).map_err(|why| {
            format!("couldn't create a Kubernetes client from file {file:?}: {why}")
        })?;

        stored::fetch(self);
        Ok(())
    }

    pub(super) fn backup_folder(&self, what: &str) -> String {
        let time = timestamp(self.now()).strftime("%Y-%m-%d-%H-%M-%S");
        format!("/etc/kubernetes/tmp/kubeadm-{what}-{time}")
    }

    /// Source: `RunUpgradeChecks` in `preflight/checks.go`.
    fn check_upgrading_machine(&mut self) -> Attempt {
        let mut report = Report::default();
        if let Err(error) = self.check_runtime() {
            let text = format!("could not connect to the container runtime: {error}");
            report.error("ContainerRuntimeVersion", text);
        }
        self.judge(report)
    }
}

pub(super) fn apply(workflow: &mut Workflow<'_>) -> Attempt {
    let operands = &workflow.run.arguments.words[2..];
    let problem = match operands.iter().filter(|word| !word.is_empty()).count() {
        0 => Some("missing one or more required arguments"),
        1 => None,
        _ => Some("too many arguments"),
    };
    if let Some(problem) = problem {
        return Err(format!("{problem}. Required arguments: [version]").into());
    }

    workflow.begin_upgrade(ADMIN_CONF)?;
    workflow.then_do(|workflow| {
        let own = workflow.package_version("kubeadm");
        let target = validation::find_version(&workflow.run.arguments.words[2], own)?;
        workflow.run.configuration.cluster["kubernetesVersion"] = target.to_string().into();

        workflow.check_skipped_phases(&APPLY_PHASES)?;
        workflow.then_phases(&APPLY_PHASES);
        workflow.then_say(&format!(
            "\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to \"{target}\".\n\n\
             [upgrade] Now please proceed with upgrading the rest of the nodes by following the right order."
        ));
        Ok(())
    });
    Ok(())
}

/// It takes no version: the target is what `upgrade apply` has stored in the cluster.
pub(super) fn node(workflow: &mut Workflow<'_>) -> Attempt {
    begin_node(workflow)?;
    workflow.check_skipped_phases(&NODE_PHASES)?;
    workflow.then_phases(&NODE_PHASES);
    Ok(())
}

/// `upgrade node phase kubelet-config`
pub(super) fn only_kubelet(workflow: &mut Workflow<'_>) -> Attempt {
    begin_node(workflow)?;
    workflow.then_phases(&[KUBELET_PHASE]);
    Ok(())
}

fn begin_node(workflow: &mut Workflow<'_>) -> Attempt {
    let file = if workflow.has_api_server() { ADMIN_CONF } else { KUBELET_CONF };
    workflow.begin_upgrade(file)
}

fn check_cluster(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.check_upgrading_machine()?;
    workflow.then_do(health::check);
    workflow.then_do(check_versions);

    let flags = &workflow.run.arguments.flags;
    if !flags.yes && !flags.force {
        workflow.then(Step::Confirm("[upgrade] Are you sure you want to proceed?"));
    }
    workflow.then_do(pull_images);
    Ok(())
}

fn check_node(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.check_upgrading_machine()?;
    if workflow.has_api_server() { pull_images(workflow) } else { Ok(()) }
}

fn pull_images(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[upgrade/preflight] Pulling images required for setting up a Kubernetes cluster");
    workflow.check_images()
}

fn check_versions(workflow: &mut Workflow<'_>) -> Attempt {
    let target = workflow.run.configuration.version();
    let kubeadm = workflow.package_version("kubeadm");
    validation::check_supported(target, kubeadm)?;

    workflow.say(&format!(
        "[upgrade/preflight] You have chosen to upgrade the cluster version to \"{target}\""
    ));

    // While an upgrade has reached only some API servers, any of them might answer.
    let state = workflow.link.control_plane();
    let oldest = state.installed().map(|server| server.versions[&KubeApiserver]).min();
    let cluster = oldest.unwrap_or(state.version);
    workflow.say(&format!(
        "[upgrade/versions] Cluster version: {cluster}\n[upgrade/versions] kubeadm version: {kubeadm}"
    ));

    // A Node that somebody has written by hand may have no version.
    let nodes = workflow.run.upgrade.nodes.iter();
    let kubelets = nodes.filter_map(|node| kubelet_version(node).parse::<Version>().ok()).collect();
    let skipped =
        Upgrade { cluster, target, kubeadm, kubelets }.check(workflow.run.arguments.flags.force)?;
    workflow.print(&skipped);
    Ok(())
}

pub(super) fn kubelet_version(node: &Value) -> &str {
    node["status"]["nodeInfo"]["kubeletVersion"].as_str().unwrap_or_default()
}

/// The kubelet of a control plane node is to talk to the API server of its own machine. Source:
/// `UpdateKubeletKubeconfigServer`.
fn use_local_server(workflow: &mut Workflow<'_>) -> Attempt {
    let before = workflow.node().read_file(KUBELET_CONF);
    if !workflow.has_api_server() || before.is_none() {
        return Ok(());
    }

    let (endpoint, local) = (workflow.endpoint_url(), workflow.local_url());
    let edited = workflow.edit_kubeconfig(KUBELET_CONF, "cluster", |cluster| {
        if cluster["server"] == endpoint {
            cluster["server"] = local.into();
        }
    });
    edited.map_err(|why| format!("failed to update kubelet local mode: {why}"))?;

    if workflow.node().read_file(KUBELET_CONF) != before {
        workflow.restart_kubelet();
    }
    Ok(())
}

/// Source: `WriteKubeletConfigFiles`.
fn write_kubelet_configuration(workflow: &mut Workflow<'_>) -> Attempt {
    let backup = workflow.backup_folder("kubelet-config") + "/config.yaml";
    workflow.say(&format!("[upgrade] Backing up kubelet config file to {backup}"));
    let old = workflow.node().read_file(KUBELET_CONFIGURATION).ok_or_else(|| {
        format!(
            "error backing up the kubelet config file: open {KUBELET_CONFIGURATION}: no such file or \
             directory"
        )
    })?;
    workflow.write_file(&backup, &old);

    if !workflow.has_file(INSTANCE_CONFIGURATION) {
        workflow.write_file(INSTANCE_CONFIGURATION, &kubelet_config::of_instance(CRI_SOCKET));
    }
    let configuration = &workflow.run.configuration;
    let socket = configuration.text("/nodeRegistration/criSocket");
    let new = kubelet_config::of_machine(&*workflow.link, &configuration.kubelet, socket);
    workflow.write_file(KUBELET_CONFIGURATION, &new);

    workflow.say(
        "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!",
    );
    Ok(())
}

/// It brings back the roles and bindings, but neither a token nor `cluster-info`.
fn restore_joining_rules(workflow: &mut Workflow<'_>) -> Attempt {
    workflow
        .say("[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules");
    let rules = objects::joining_rules().into_iter().flat_map(|rule| rule.objects);
    for object in rules.chain(objects::cluster_info("", "")).filter(|it| it["kind"] != "ConfigMap")
    {
        workflow.then_put(object, "error configuring RBAC rules");
    }
    Ok(())
}
