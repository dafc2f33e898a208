//! The network plugin of a machine, without which no new Pod gets an address.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterNode, Fault};
use podlab_machine::runtime::cni;
use podlab_model::apps::DaemonSet;
use podlab_model::core::PodSpec;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use crate::diagnosis::lookup::{kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "cni-not-installed" => NotInstalled { node: String },
        "cni-install" => Install {},
        "cni-awaits-agent" => AwaitsAgent { node: String, agent: ObjectKey },
        "cni-no-agent-here" => NoAgentHere { node: String, set: ObjectKey },
        "cni-run-agent-here" => RunAgentHere { set: ObjectKey },
        "cni-configuration-lost" => ConfigurationLost { node: String },
        "cni-broken" => Broken { node: String, plugin: &'static str },
        "cni-error" => Error { error: Arc<str> },
        "cni-restart-agent" => RestartAgent {},
        "cni-set-up-again" => SetUpAgain { node: String },
    }
}

/// Parts of the names of the agents' images. An agent that does not run is known by nothing else.
const AGENT_IMAGES: [&str; 4] = ["flannel", "calico/node", "weave-kube", "openvswitch"];

pub(super) fn problem(cluster: &Cluster, host: &ClusterNode) -> Option<Verdict> {
    let network = &host.config.network;
    if !network.is_missing && network.error.is_none() {
        return None;
    }

    let name = &*host.name;
    if let Some(verdict) = super::setup::flannel(cluster, name) {
        return Some(verdict);
    }

    let mut pods = cluster.pods_on(name).into_iter();
    let agent = pods.find(|pod| is_agent(&pod.spec) && !pod.is_terminal());
    if cluster.network_of(name).plugin.is_none() {
        return Some(never_set_up(cluster, name, agent.as_deref()));
    }

    let verdict = match &network.error {
        Some(error) => {
            Verdict::unwell(Finding::Broken { node: name.into(), plugin: network.plugin })
                .note(Finding::Error { error: Arc::clone(error) })
        }
        None => Verdict::unwell(Finding::ConfigurationLost { node: name.into() }),
    };

    // An agent sets its machine up when it starts. The plugin that is built in has none.
    let remedy = match agent {
        Some(agent) => {
            Remedy::commands(Finding::RestartAgent {}, kubectl("delete", &pod_key(&agent)))
        }
        None => Remedy::repair(
            Finding::SetUpAgain { node: name.into() },
            Fault::MendNetworkPlugin { node: name.into() },
        ),
    };
    let fault = Culprit::fault(cluster, fault_kind!(LoseNetworkPlugin | BreakNetworkPlugin), name);
    let folder = Culprit::File { machine: name.into(), path: cni::FOLDER.into() };
    Some(verdict.rooted_in(fault.unwrap_or(folder)).remedy(remedy))
}

fn never_set_up(cluster: &Cluster, name: &str, agent: Option<&Pod>) -> Verdict {
    let node = name.to_owned();
    if let Some(agent) = agent.map(pod_key) {
        return Verdict::progressing(Finding::AwaitsAgent { node, agent: agent.clone() })
            .because_of(agent);
    }

    let set = cluster.all::<DaemonSet>().into_iter().find(|set| {
        set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref()).is_some_and(is_agent)
    });
    let Some(set) = set else {
        return Verdict::unwell(Finding::NotInstalled { node })
            .remedy(Remedy::advice(Finding::Install {}));
    };

    let set = ObjectKey::new(Kind::DaemonSet, set.metadata.namespace(), set.metadata.name());
    Verdict::unwell(Finding::NoAgentHere { node, set: set.clone() })
        .remedy(Remedy::advice(Finding::RunAgentHere { set: set.clone() }))
        .because_of(set)
}

pub(super) fn is_agent(spec: &PodSpec) -> bool {
    let mut images = spec.containers.iter().filter_map(|container| container.image.as_deref());
    spec.host_network == Some(true)
        && images.any(|image| AGENT_IMAGES.iter().any(|part| image.contains(part)))
}
