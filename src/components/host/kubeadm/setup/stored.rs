//! Reads what a cluster has stored about itself and about this machine, for `join`, `reset` and
//! `upgrade`.
//!
//! Source: `FetchInitConfigurationFromCluster` in `util/config/cluster.go`.

use std::sync::Arc;

use podlab_apiserver::Verb;
use podlab_model::Kind;

use super::client::{self, Answer, Question};
use super::kubelet_config;
use super::objects::{CLUSTER_MAP, KUBELET_MAP, SYSTEM};
use super::workflow::{Attempt, Failure, Retry, Workflow};
use crate::component::ComponentName::KubeApiserver;
use crate::manifests::manifest_file;

const UNFETCHED: &str = "unable to fetch the kubeadm-config ConfigMap";
const ENDPOINT: &str = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";

/// The command that reads.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reader {
    Join,
    Reset,
    UpgradeApply,
    UpgradeNode,
    UpgradePlan,
}

impl Reader {
    fn of(workflow: &Workflow<'_>) -> Self {
        let words = &workflow.run.arguments.words;
        match (words[0].as_str(), words.get(1).map(String::as_str)) {
            ("join", _) => Self::Join,
            ("reset", _) => Self::Reset,
            (_, Some("apply")) => Self::UpgradeApply,
            (_, Some("plan")) => Self::UpgradePlan,
            _ => Self::UpgradeNode,
        }
    }
}

impl Workflow<'_> {
    /// Source: `IsControlPlaneNode` in `util/staticpod/utils.go`.
    pub(super) fn has_api_server(&self) -> bool {
        self.has_file(&manifest_file(KubeApiserver))
    }
}

pub(super) fn announce(workflow: &mut Workflow<'_>, prefix: &str) {
    workflow.say(&format!(
        "[{prefix}] Reading configuration from the {CLUSTER_MAP:?} ConfigMap in namespace {SYSTEM:?}...\n\
         [{prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it."
    ));
}

/// Adds the steps, for a run that is connected.
pub(super) fn fetch(workflow: &mut Workflow<'_>) {
    let prefix = match Reader::of(workflow) {
        Reader::Join => "preflight",
        Reader::Reset => "reset",
        Reader::UpgradePlan => "upgrade/config",
        Reader::UpgradeApply | Reader::UpgradeNode => "upgrade",
    };
    announce(workflow, prefix);

    let request = client::request(Verb::Get, Kind::ConfigMap, SYSTEM, CLUSTER_MAP);
    workflow.then_ask(request, "failed to get config map", |workflow, _, answer| {
        on_cluster(workflow, answer).or_else(|failure| give_up(workflow, failure))
    });
}

/// Only `reset` goes on without the configuration.
fn give_up(workflow: &mut Workflow<'_>, failure: Failure) -> Attempt {
    let context = match (Reader::of(workflow), &failure) {
        (Reader::Reset, Failure::Fatal(error) | Failure::NotModelled(error)) => {
            let text = format!(
                "[reset] Unable to fetch the kubeadm-config ConfigMap from cluster: {error}"
            );
            workflow.log('W', "reset.go:141", &text);
            return Ok(());
        }
        (Reader::UpgradeApply, _) => "[upgrade] FATAL",
        (Reader::UpgradePlan, _) => "[upgrade/init config] FATAL",
        _ => UNFETCHED,
    };
    Err(failure.behind(context))
}

fn on_cluster(workflow: &mut Workflow<'_>, answer: Answer) -> Attempt {
    workflow.take_stored_cluster(&answer.map_err(|error| error.message)?)?;
    if Reader::of(workflow) == Reader::Join {
        workflow.refuse_other_cluster()?;
    }
    workflow.check_stored_proxy().map_err(|failure| {
        failure.behind(
            "failed to get component configs: could not download the kube-proxy configuration from \
             ConfigMap \"kube-proxy\"",
        )
    })?;

    let request = client::request(Verb::Get, Kind::ConfigMap, SYSTEM, KUBELET_MAP);
    let context = format!(
        "failed to get component configs: could not download the kubelet configuration from \
         ConfigMap {KUBELET_MAP:?}"
    );
    workflow.then_ask(request, &context, |workflow, question, answer| {
        on_kubelet(workflow, question, answer).or_else(|failure| give_up(workflow, failure))
    });
    Ok(())
}

fn on_kubelet(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    let map = answer.map_err(|error| error.message)?;
    workflow.take_stored_kubelet(&map).map_err(|failure| failure.behind(question.context()))?;
    if Reader::of(workflow) == Reader::Join {
        return Ok(());
    }

    let request = client::request(Verb::Get, Kind::Node, "", workflow.node().name);
    let context = "failed to get node registration: failed to get corresponding node";
    workflow.then_ask(request, context, |workflow, _, answer| {
        on_node(workflow, answer).or_else(|failure| give_up(workflow, failure))
    });
    Ok(())
}

fn on_node(workflow: &mut Workflow<'_>, answer: Answer) -> Attempt {
    answer.map_err(|error| error.message)?;
    let name = Arc::clone(workflow.node().name);

    let socket = kubelet_config::own_socket(workflow.node()).map_err(|why| {
        format!(
            "failed to get node registration: could not read kubelet instance configuration on node \
             {name:?}: {why}"
        )
    })?;
    if workflow.run.arguments.setting("cri-socket").is_none() {
        workflow.run.configuration.node["nodeRegistration"]["criSocket"] = socket.into();
    }

    if !workflow.has_api_server() && Reader::of(workflow) != Reader::UpgradeApply {
        workflow.run.has_stored_configuration = true;
        return Ok(());
    }

    let request = client::request(Verb::Get, Kind::Pod, SYSTEM, &format!("kube-apiserver-{name}"));
    let context = format!(
        "failed to getAPIEndpoint: could not retrieve API endpoints for node {name:?} using pod annotations"
    );
    workflow.then_ask(request, &context, on_api_server);
    Ok(())
}

fn on_api_server(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    let error = match answer {
        Ok(pod) if pod["metadata"]["annotations"][ENDPOINT].is_string() => {
            workflow.run.has_stored_configuration = true;
            return Ok(());
        }
        Ok(_) => format!(
            "{}: API server pod for node name {:?} hasn't got a {ENDPOINT:?} annotation, cannot \
             retrieve API endpoint",
            question.context(),
            workflow.node().name
        ),
        Err(error) => error.message,
    };

    let timeout = workflow.run.configuration.timeout("kubernetesAPICall");
    if workflow.waited() < timeout {
        return Err(Retry::new(error, timeout).into());
    }
    give_up(workflow, error.into())
}
