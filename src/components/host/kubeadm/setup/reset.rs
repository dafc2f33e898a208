//! `kubeadm reset`: takes a machine's member out of etcd, and removes what `init` or `join` left.
//!
//! Source: `cmd/reset.go`, `cmd/phases/reset`.

use podlab_machine::data::etcd::Call;

use super::bare::{self, CLEARED_FOLDERS, KUBECONFIGS, clear_folder};
use super::workflow::{Attempt, Phase, RETRY_INTERVAL, Step, Workflow};
use super::{client, stored};
use crate::component::ComponentName::Etcd;
use crate::link::Request;
use crate::manifests::{DATA_DIR, manifest_file};
use crate::pki::files::ADMIN_CONF;
use crate::services;
use crate::systemd::Unit;

pub(super) const FLAGS: &str = "cert-dir cleanup-tmp-dir config cri-socket dry-run force \
    ignore-preflight-errors kubeconfig skip-phases";

const PHASES: [Phase; 3] = [
    Phase::new("preflight", preflight),
    Phase::new("remove-etcd-member", remove_member),
    Phase::new("cleanup-node", clean_up),
];

const TEMPORARY: &str = "/etc/kubernetes/tmp";
const DONE: &str = "
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
";

pub(super) fn start(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.configure_by_flags()?;

    let file = workflow.run.arguments.flags.kubeconfig.get().unwrap_or(ADMIN_CONF).to_owned();
    if workflow.connect_by_file(&file).is_ok() {
        workflow.then(Step::Pause(RETRY_INTERVAL));
        stored::fetch(workflow);
    }

    workflow.check_skipped_phases(&PHASES)?;
    workflow.then_phases(&PHASES);
    workflow.then_say(DONE);
    Ok(())
}

fn preflight(workflow: &mut Workflow<'_>) -> Attempt {
    if !workflow.run.arguments.flags.force {
        let text = "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.";
        workflow.log('W', "preflight.go:56", text);
        workflow.then(Step::Confirm("[reset] Are you sure you want to proceed?"));
    }
    workflow.then_say("[preflight] Running pre-flight checks");
    Ok(())
}

fn remove_member(workflow: &mut Workflow<'_>) -> Attempt {
    let state = workflow.link.control_plane();
    let host = workflow.blueprint().server_named(workflow.node().name);
    let has_others = host.is_some() && state.etcd.len() > 1;
    if has_others && state.api_error.is_none() {
        workflow.publish_servers(host);
    }

    // Without the configuration, as after its Node was deleted, the member stays in etcd.
    if !workflow.run.has_stored_configuration {
        let text = "[reset] No kubeadm config, using etcd pod spec to get data directory";
        workflow.log('W', "removeetcdmember.go:105", text);
    } else if has_others && workflow.has_api_server() {
        workflow.then(Step::Pause(RETRY_INTERVAL));
        workflow.then_do(leave_etcd);
    }
    workflow.then_do(delete_data);
    Ok(())
}

fn leave_etcd(workflow: &mut Workflow<'_>) -> Attempt {
    let state = workflow.link.control_plane();
    let Some(member) = state.etcd_member_at(workflow.node().config.address) else { return Ok(()) };

    let error = match workflow.check_etcd_client() {
        Err(error) => error,
        Ok(()) => {
            let asked = workflow.link.change_etcd_members(&Call::RemoveMember(member.id));
            let error = asked.err().unwrap_or_else(|| "context deadline exceeded".to_owned());
            if workflow.waited() < workflow.run.configuration.timeout("etcdAPICall") {
                return Err(workflow.etcd_retry(error));
            }
            error
        }
    };

    let text = format!(
        "[reset] Failed to remove etcd member: {error}, please manually remove this etcd member using etcdctl"
    );
    workflow.log('W', "removeetcdmember.go:68", &text);
    Ok(())
}

/// `None` if the manifest of etcd has to name it, and does not. Source: `getEtcdDataDir`.
fn data_folder(workflow: &Workflow<'_>) -> Option<String> {
    if workflow.run.has_stored_configuration {
        return Some(workflow.run.configuration.data_dir().to_owned());
    }
    if !workflow.has_file(&manifest_file(Etcd)) {
        return Some(DATA_DIR.to_owned());
    }

    let pod = workflow.read_manifest(Etcd).ok()?;
    let volume =
        client::items(&pod["spec"]["volumes"]).iter().find(|it| it["name"] == "etcd-data")?;
    volume["hostPath"]["path"].as_str().filter(|path| !path.is_empty()).map(str::to_owned)
}

fn delete_data(workflow: &mut Workflow<'_>) -> Attempt {
    let Some(folder) = data_folder(workflow) else {
        workflow.say("[reset] No etcd config found. Assuming external etcd");
        workflow.say("[reset] Please, manually reset etcd to prevent further issues");
        return Ok(());
    };

    if clear_folder(workflow.node_mut().machine, &folder) {
        workflow.say(&format!("[reset] Deleted contents of the etcd data directory: {folder}"));
    }
    Ok(())
}

fn clean_up(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[reset] Stopping the kubelet service");
    services::stop(workflow.link, Unit::Kubelet);
    workflow.say("[reset] Unmounting mounted directories in \"/var/lib/kubelet\"");

    match workflow.check_runtime() {
        Ok(()) => workflow.link.request(Request::RemovePods),
        Err(error) => workflow.log(
            'W',
            "cleanupnode.go:105",
            &format!("[reset] Failed to remove containers: {error}"),
        ),
    }

    let mut folders = CLEARED_FOLDERS.to_vec();
    if workflow.run.arguments.flags.cleanup_tmp_dir {
        clear_folder(workflow.node_mut().machine, TEMPORARY);
        folders.push(TEMPORARY);
    }
    workflow.say(&format!("[reset] Deleting contents of directories: [{}]", folders.join(" ")));
    workflow.say(&format!("[reset] Deleting files: [{}]", KUBECONFIGS.join(" ")));

    bare::make_bare(workflow.link);
    workflow.link.system().host().setup_error = None;
    Ok(())
}
