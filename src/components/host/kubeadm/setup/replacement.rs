//! The phase `control-plane` of an upgrade: replaces the static Pods of one machine, one after
//! another, and puts the old ones back if one does not start.
//!
//! Source: `phases/upgrade/staticpods.go`. **Simplified.** etcd has no new versions, so it restarts
//! only if its manifest changes, and its data is never rolled back.

use serde_json::Value;

use podlab_apiserver::Verb;
use podlab_machine::fs::{Directory, Node, path};
use podlab_model::Kind;

use super::client::{self, Answer, Question};
use super::configuration::texts;
use super::control_plane::flag_in;
use super::init::SUPER_ADMIN_CONF;
use super::objects::SYSTEM;
use super::static_pods::Flag;
use super::workflow::{Attempt, Failure, Retry, Workflow};
use super::{certs, documents};
use crate::component::ComponentName::{Etcd, KubeApiserver, KubeControllerManager};
use crate::component::{COMPONENTS, ComponentName};
use crate::installation;
use crate::manifests::{ETCD_TAG, manifest_file};
use crate::pki::files::LEAVES;

const FAILED: &str = "couldn't complete the static pod upgrade";
const HASH: &str = "kubernetes.io/config.hash";

#[derive(Clone, Default)]
pub(super) struct Replacement {
    /// The components that are not done yet, the current one first.
    pending: Vec<ComponentName>,
    /// The folder for the old manifests, and the components whose manifests are in it.
    backups: String,
    saved: Vec<ComponentName>,
    /// Of the current component's Pod, before its manifest was replaced.
    old_hash: Value,
}

impl Replacement {
    fn backup(&self, component: ComponentName) -> String {
        format!("{}/{}.yaml", self.backups, component.as_str())
    }
}

pub(super) fn start(workflow: &mut Workflow<'_>) -> Attempt {
    if !workflow.has_api_server() {
        workflow.say("[upgrade/control-plane] Skipping phase. Not a control plane node.");
        return Ok(());
    }
    let configuration = &workflow.run.configuration;
    let (version, timeout) = (configuration.version(), configuration.timeout("upgradeManifests"));
    workflow.say(&match workflow.run.arguments.words[1].as_str() {
        "apply" => format!(
            "[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version \
             \"{version}\" (timeout: {timeout})..."
        ),
        _ => format!(
            "[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to \
             version \"{version}\"..."
        ),
    });

    workflow.control_plane_host()?;
    workflow
        .check_etcd_client()
        .map_err(|why| format!("{FAILED}: failed to create etcd client: {why}"))?;
    workflow.warn_of_authorization_modes();

    let backups = workflow.backup_folder("backup-manifests");
    let files = workflow.node_mut().machine.host_files_mut();
    installation::put(files, &backups, Node::Directory(Directory::default()));

    let has_etcd = !workflow.run.arguments.is_turned_off("etcd-upgrade")
        && prepare_etcd(workflow).map_err(|why| format!("{FAILED}: {why}"))?;
    let pending = COMPONENTS.into_iter().filter(|it| has_etcd || *it != Etcd).collect();
    workflow.run.upgrade.replacement = Replacement { pending, backups, ..Replacement::default() };
    next(workflow)
}

/// Copies the data, and returns whether the manifest may be replaced. Source:
/// `performEtcdStaticPodUpgrade`.
fn prepare_etcd(workflow: &mut Workflow<'_>) -> Result<bool, String> {
    workflow.check_etcd_health()?;

    let source = path::absolute("/", workflow.run.configuration.data_dir());
    let backup = format!("{}/{}", workflow.backup_folder("backup-etcd"), path::base_name(&source));
    let files = workflow.node_mut().machine.host_files_mut();
    let data = files.get(&path::parts("/", &source)).cloned().ok_or_else(|| {
        format!(
            "failed to back up etcd data, output: \"cp: cannot stat '{source}': No such file or \
             directory\\n\": exit status 1"
        )
    })?;
    installation::put(files, &backup, data);

    let pod = workflow.read_manifest(Etcd);
    let pod = pod.map_err(|why| format!("failed to retrieve the current etcd version: {why}"))?;
    let numbers = |tag: &str| -> Vec<u32> {
        tag.trim_start_matches('v').split(['.', '-']).map_while(|it| it.parse().ok()).collect()
    };
    let tag = image_tag(&pod["spec"]);
    if numbers(tag) <= numbers(ETCD_TAG) {
        return Ok(true);
    }
    workflow.say(&format!(
        "[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version \
         {ETCD_TAG:?} is older than the currently installed {tag:?}. Skipping etcd upgrade"
    ));
    Ok(false)
}

/// Of the first container in the `spec` of a Pod.
pub(super) fn image_tag(spec: &Value) -> &str {
    let image = spec["containers"][0]["image"].as_str().unwrap_or_default();
    let name = path::base_name(image.split('@').next().unwrap_or(image));
    name.split_once(':').map_or("", |(_, tag)| tag)
}

/// Turns to the first component that is pending, or ends the phase.
fn next(workflow: &mut Workflow<'_>) -> Attempt {
    let Some(component) = workflow.run.upgrade.replacement.pending.first().copied() else {
        // A control plane node that has joined has no `super-admin.conf`.
        let count = if workflow.has_file(SUPER_ADMIN_CONF) { 2 } else { 1 };
        let renewed = renew(workflow, &["admin.conf", "super-admin.conf"][..count]);
        renewed.map_err(|failure| roll_back(workflow, failure))?;
        workflow.say(
            "[upgrade/control-plane] The control plane instance for this node was successfully upgraded!",
        );
        return Ok(());
    };

    let (name, node) = (component.as_str(), workflow.node().name);
    let request = client::request(Verb::Get, Kind::Pod, SYSTEM, &format!("{name}-{node}"));
    let context =
        format!("{FAILED}: failed to obtain static Pod hash for component {name} on Node {node}");
    workflow.then_ask(request, &context, replace);
    Ok(())
}

fn finish_component(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.run.upgrade.replacement.pending.remove(0);
    next(workflow)
}

/// `None` if the one on the machine says the same.
fn new_manifest(
    workflow: &mut Workflow<'_>,
    component: ComponentName,
) -> Result<Option<String>, Failure> {
    let old = workflow.read_manifest(component).map_err(|why| format!("{FAILED}: {why}"))?;

    // These matter only to a member without data, so they are no reason for a restart.
    let command = texts(&old["spec"]["containers"][0]["command"]);
    let names =
        ["initial-cluster", "initial-cluster-state"].into_iter().filter(|_| component == Etcd);
    let kept = names.map(|name| Flag::new(name, flag_in(&command, name))).collect();

    let text = workflow.manifest(component, kept)?;
    Ok((documents::first(&text) != Some(old)).then_some(text))
}

/// Source: `upgradeComponent`.
fn replace(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let timeout = workflow.run.configuration.timeout("upgradeManifests");
    let pod = answer.map_err(|error| Retry::new(error.message, timeout))?;
    let component = workflow.run.upgrade.replacement.pending[0];
    let name = component.as_str();

    workflow.say(&format!("[upgrade/staticpods] Preparing for {name:?} upgrade"));

    // etcd gets new certificates whenever the API server does.
    let new = new_manifest(workflow, component)?;
    if new.is_none() && (component != Etcd || new_manifest(workflow, KubeApiserver)?.is_none()) {
        workflow.say(&format!(
            "[upgrade/staticpods] Current and new manifests of {name} are equal, skipping upgrade"
        ));
        return finish_component(workflow);
    }

    let certificates: &[&str] = match component {
        Etcd => &["etcd-server", "etcd-peer", "etcd-healthcheck-client"],
        KubeApiserver => &[
            "apiserver",
            "apiserver-kubelet-client",
            "front-proxy-client",
            "apiserver-etcd-client",
        ],
        KubeControllerManager => &["controller-manager.conf"],
        _ => &["scheduler.conf"],
    };
    renew(workflow, certificates).map_err(|failure| {
        let context = format!("failed to renew certificates for component {name:?}");
        roll_back(workflow, failure.behind(&context))
    })?;

    let file = manifest_file(component);
    let old = workflow.node().read_file(&file).expect("it has just been read");
    let backup = workflow.run.upgrade.replacement.backup(component);
    workflow.write_file(&backup, &old);
    workflow.run.upgrade.replacement.saved.push(component);
    let Some(new) = new else { return finish_component(workflow) };

    workflow.say(&format!(
        "[upgrade/staticpods] Moving new manifest to {file:?} and backing up old manifest to {backup:?}\n\
         [upgrade/staticpods] Waiting for the kubelet to restart the component\n\
         [upgrade/staticpods] This can take up to {timeout}"
    ));
    workflow.write_file(&file, &new);
    workflow.run.upgrade.replacement.old_hash = pod["metadata"]["annotations"][HASH].clone();
    let context = format!(
        "failed to obtain static Pod hash for component {name} on Node {}",
        workflow.node().name
    );
    workflow.then_ask(
        client::selection(Kind::Pod, &format!("component={name}")),
        &context,
        await_start,
    );
    Ok(())
}

/// Waits for the machine's new Pod, and until the component runs on all machines.
fn await_start(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let timeout = workflow.run.configuration.timeout("upgradeManifests");
    let replacement = &workflow.run.upgrade.replacement;
    let (name, node) = (replacement.pending[0].as_str(), &**workflow.node().name);

    let is_new = |pod: &Value| {
        pod["spec"]["nodeName"] == node
            && pod["metadata"]["annotations"][HASH] != replacement.old_hash
    };
    let error = match answer.as_ref().map(client::items) {
        Err(error) => error.message.clone(),
        Ok(pods) if !pods.iter().any(is_new) => format!(
            "static Pod hash for component {name} on Node {node} did not change after {timeout}: \
             context deadline exceeded"
        ),
        Ok(pods) if pods.iter().any(|pod| pod["status"]["phase"] != "Running") => {
            "context deadline exceeded".to_owned()
        }
        Ok(_) => {
            workflow
                .say(&format!("[upgrade/staticpods] Component {name:?} upgraded successfully!"));
            return finish_component(workflow);
        }
    };

    if workflow.waited() < timeout {
        return Err(Retry::new(error, timeout).into());
    }
    Err(roll_back(workflow, error.into()))
}

/// etcd is put back only if it is etcd that has failed. Source: `rollbackOldManifests`.
fn roll_back(workflow: &mut Workflow<'_>, failure: Failure) -> Failure {
    let replacement = workflow.run.upgrade.replacement.clone();
    let has_etcd = replacement.pending.contains(&Etcd);
    for component in replacement.saved.iter().filter(|it| has_etcd || **it != Etcd) {
        let backup = replacement.backup(*component);
        if let Some(text) = workflow.node().read_file(&backup) {
            workflow.write_file(&manifest_file(*component), &text);
            workflow.node_mut().remove(&backup);
        }
    }

    failure.behind(&format!(
        "{FAILED}: couldn't upgrade control plane. kubeadm has tried to recover everything into the \
         earlier state. Errors faced"
    ))
}

/// Renews these certificates, unless the user has turned that off.
fn renew(workflow: &mut Workflow<'_>, names: &[&str]) -> Attempt {
    if workflow.run.arguments.is_turned_off("certificate-renewal") {
        return Ok(());
    }

    let now = workflow.now();
    for name in names {
        let leaf = LEAVES.iter().find(|leaf| leaf.name == *name).expect("it is one of kubeadm's");
        if !name.ends_with("admin.conf") {
            workflow.say(&format!("[upgrade/staticpods] Renewing {name} certificate"));
        }
        if !certs::renew_one(&mut workflow.node_mut(), leaf, now)? {
            workflow.say(&format!(
                "[upgrade/staticpods] External CA detected, {name} certificate can't be renewed"
            ));
        }
    }
    Ok(())
}
