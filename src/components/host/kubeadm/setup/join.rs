//! `kubeadm join`: its phases, for a worker and for a control plane node.
//!
//! Source: `cmd/join.go`, `cmd/phases/join`.

use super::configuration::aggregate;
use super::fields::{JOIN, PKI};
use super::workflow::{Attempt, Phase, Step, Workflow};
use super::{certificates, control_plane, discovery, kubelet, shared_keys};
use crate::pki::files::{ADMIN_CONF, AUTHORITIES, CA};
use crate::pki::loading;

pub(super) const FLAGS: &str = "apiserver-advertise-address apiserver-bind-port certificate-key \
    config control-plane cri-socket discovery-file discovery-token discovery-token-ca-cert-hash \
    discovery-token-unsafe-skip-ca-verification dry-run ignore-preflight-errors node-name patches \
    skip-phases tls-bootstrap-token token";

const WORKER_PHASES: [Phase; 4] = [
    Phase::new("preflight", preflight),
    Phase::unnamed(discovery::discover),
    Phase::new("kubelet-start", kubelet::start_joining),
    Phase::new("kubelet-wait-bootstrap", kubelet::wait_for_bootstrap),
];

const CONTROL_PLANE_PHASES: [Phase; 13] = [
    Phase::new("preflight", preflight),
    Phase::unnamed(discovery::discover),
    Phase::new("preflight", check_conditions),
    Phase::new("control-plane-prepare/download-certs", shared_keys::download),
    Phase::new("control-plane-prepare/certs", write_certificates),
    Phase::new("control-plane-prepare/kubeconfig", write_kubeconfigs),
    Phase::new("control-plane-prepare/control-plane", write_servers),
    Phase::new("check-etcd", control_plane::check_etcd),
    Phase::new("kubelet-start", kubelet::start_joining),
    Phase::new("etcd-join", control_plane::join_etcd),
    Phase::new("kubelet-wait-bootstrap", kubelet::wait_for_bootstrap),
    Phase::new("control-plane-join/mark-control-plane", control_plane::mark),
    Phase::new("wait-control-plane", control_plane::wait_until_healthy),
];

const WORKER_DONE: &str = "
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
";

const CONTROL_PLANE_DONE: &str = "
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i $FILE $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.
";

pub(super) fn start(workflow: &mut Workflow<'_>) -> Attempt {
    let operands = workflow.run.arguments.words.len() - 1;
    if operands > 1 {
        return Err(format!("accepts at most 1 arg(s), received {operands}").into());
    }
    workflow.configure(JOIN)?;

    // A worker has all phases too, and does nothing in most of them.
    workflow.check_skipped_phases(&CONTROL_PLANE_PHASES)?;
    if workflow.run.configuration.is_control_plane() {
        workflow.control_plane_host()?;
        workflow.then_phases(&CONTROL_PLANE_PHASES);
        workflow.then(Step::Say(CONTROL_PLANE_DONE.replace("$FILE", ADMIN_CONF)));
    } else {
        workflow.then_phases(&WORKER_PHASES);
        workflow.then_say(WORKER_DONE);
    }
    Ok(())
}

fn preflight(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[preflight] Running pre-flight checks");
    workflow.check_joining_machine()?;

    if workflow.run.arguments.flags.control_plane && workflow.has_file(ADMIN_CONF) {
        workflow.complain(&format!(
            "podlab: joining with the credentials in {ADMIN_CONF} is not modelled; the token is used\n"
        ));
    }
    Ok(())
}

fn check_conditions(workflow: &mut Workflow<'_>) -> Attempt {
    let configuration = &workflow.run.configuration;
    let result = match (configuration.endpoint(), configuration.certificate_key()) {
        (None, _) => {
            Err("unable to add a new control plane instance to a cluster that doesn't have a \
            stable controlPlaneEndpoint address"
                .to_owned())
        }
        (_, None) => check_copied_keys(workflow),
        (_, Some(_)) => Ok(()),
    };
    result.map_err(|error| {
        format!(
            "\nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n{error}\n\n\
             Please ensure that:\n* The cluster has a stable controlPlaneEndpoint address.\n\
             * The certificates that must be shared among control plane instances are provided.\n\n"
        )
    })?;

    workflow.say(
        "[preflight] Running pre-flight checks before initializing the new control plane instance",
    );
    workflow.check_control_plane_machine()
}

/// Without `--certificate-key`, somebody must have copied them. Source: `SharedCertificateExists`.
fn check_copied_keys(workflow: &mut Workflow<'_>) -> Result<(), String> {
    for authority in AUTHORITIES {
        let key = loading::check_key(workflow.node(), &loading::key_file(authority.file));
        if let Err(why) = key
            && loading::is_authority(workflow.node(), authority)
        {
            let text = format!("assuming external key for {}: {why}", authority.name);
            workflow.log('W', "certs.go:404", &text);
        }
    }

    let node = workflow.node();
    let accounts = loading::check_key(node, &format!("{PKI}/sa.key"))
        .and_then(|()| loading::check_public_key(node, &format!("{PKI}/sa.pub")))
        .map_err(|why| format!("failure loading key for service account: {why}"));
    let [cluster, etcd, proxy] = AUTHORITIES.map(|it| loading::check_authority(node, it));

    let errors: Vec<String> =
        [cluster, accounts, proxy, etcd].into_iter().filter_map(Result::err).collect();
    aggregate(&errors)
}

fn write_certificates(workflow: &mut Workflow<'_>) -> Attempt {
    certificates::announce_folder(workflow)?;

    // The last name is that of the service accounts' keys.
    let (keys, certificates) = certificates::NAMES.split_last().expect("there are some");
    for name in certificates {
        workflow.write_certificate(name).map_err(|why| why.behind("error creating PKI assets"))?;
    }
    workflow.say(&format!("[certs] Valid certificates and keys now exist in {PKI:?}"));
    workflow.write_certificate(keys)
}

fn write_kubeconfigs(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[kubeconfig] Generating kubeconfig files");
    certificates::announce_kubeconfigs(workflow)?;
    for name in ["admin.conf", "controller-manager.conf", "scheduler.conf"] {
        if workflow.has_file(&loading::key_file(CA.file)) {
            workflow.write_kubeconfig(name)?;
        } else {
            workflow.say(&format!("[kubeconfig] External CA mode: Using user provided {name}"));
        }
    }
    Ok(())
}

fn write_servers(workflow: &mut Workflow<'_>) -> Attempt {
    control_plane::announce_folder(workflow)?;
    control_plane::SERVERS.into_iter().try_for_each(|component| workflow.write_server(component))
}
