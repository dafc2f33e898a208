//! The phases that install CoreDNS and kube-proxy, or bring them back to kubeadm's manifests.
//!
//! Source: `phases/addons`, `cmd/phases/upgrade/addons.go`.

use serde_json::Value;

use podlab_model::version::Version;
use podlab_model::{Kind, ObjectKey};

use super::client::{self, Answer, Question};
use super::objects::{self, SYSTEM};
use super::workflow::{Action, Attempt, Workflow};

#[derive(Clone, Copy)]
struct Addon {
    /// Of its phase, its ConfigMap, its ServiceAccount and its workload.
    name: &'static str,
    kind: Kind,
    /// Of the `ClusterConfiguration`.
    section: &'static str,
    install: Action,
}

const DNS: Addon =
    Addon { name: "coredns", kind: Kind::Deployment, section: "dns", install: install_dns };
const PROXY: Addon =
    Addon { name: "kube-proxy", kind: Kind::DaemonSet, section: "proxy", install: install_proxy };

impl Addon {
    fn is_disabled(self, workflow: &Workflow<'_>) -> bool {
        workflow.run.configuration.cluster[self.section]["disabled"] == true
    }

    fn find(self, workflow: &Workflow<'_>, kind: Kind) -> Option<Value> {
        Some(workflow.link.object(&ObjectKey::new(kind, SYSTEM, self.name))?.to_value())
    }
}

pub(super) fn install_dns(workflow: &mut Workflow<'_>) -> Attempt {
    if DNS.is_disabled(workflow) {
        return Ok(());
    }

    workflow.connect_as_administrator()?;
    let request = client::selection(Kind::Deployment, "k8s-app=kube-dns");
    workflow.then_ask(request, "couldn't retrieve DNS addon deployments", apply_dns);
    Ok(())
}

/// The one Deployment of CoreDNS in the answer to a list, if there is one.
pub(super) fn deployed_dns(answer: Answer) -> Result<Option<Value>, String> {
    match client::items(&answer.map_err(|error| error.message)?) {
        [] => Ok(None),
        [only] => Ok(Some(only.clone())),
        all => {
            let names: Vec<_> =
                all.iter().filter_map(|it| it["metadata"]["name"].as_str()).collect();
            Err(format!("multiple DNS addon deployments found: [{}]", names.join(" ")))
        }
    }
}

/// A Corefile that somebody has written stays, and so does the number of replicas.
fn apply_dns(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let deployed = deployed_dns(answer)?;
    let has_corefile = match DNS.find(workflow, Kind::ConfigMap) {
        None => false,
        Some(map) if map["data"]["Corefile"].is_string() => map["data"]["Corefile"] != "",
        Some(_) => {
            let text = "unable to fetch CoreDNS current installed version and ConfigMap.: unable to \
                find the CoreDNS Corefile data";
            return Err(text.to_owned().into());
        }
    };

    for mut object in objects::core_dns(&workflow.blueprint().dns_domain) {
        if let Some(deployed) = deployed.as_ref().filter(|_| object["kind"] == "Deployment") {
            object["spec"]["replicas"] = deployed["spec"]["replicas"].clone();
        }
        if object["kind"] != "ConfigMap" || !has_corefile {
            workflow.then_put(object, "unable to create CoreDNS");
        }
    }
    workflow.then_say("[addons] Applied essential addon: CoreDNS");
    Ok(())
}

pub(super) fn install_proxy(workflow: &mut Workflow<'_>) -> Attempt {
    if PROXY.is_disabled(workflow) {
        return Ok(());
    }

    workflow.connect_as_administrator()?;
    // An upgrade reads the configuration from the cluster, and writes it back.
    let stored =
        PROXY.find(workflow, Kind::ConfigMap).filter(|_| workflow.run.arguments.is_upgrade());
    let server = workflow.endpoint_url();
    for object in objects::kube_proxy(&workflow.run.configuration, &server, stored.as_ref()) {
        workflow.then_put(object, "error when creating kube-proxy");
    }

    if workflow.run.configuration.version() != Version::CURRENT {
        workflow.complain(&format!(
            "podlab: other releases of kube-proxy are not modelled; its image is that of {}\n",
            Version::CURRENT
        ));
    }
    workflow.then_say("[addons] Applied essential addon: kube-proxy");
    Ok(())
}

pub(super) fn upgrade_dns(workflow: &mut Workflow<'_>) -> Attempt {
    upgrade(workflow, DNS)
}

pub(super) fn upgrade_proxy(workflow: &mut Workflow<'_>) -> Attempt {
    upgrade(workflow, PROXY)
}

fn upgrade(workflow: &mut Workflow<'_>, addon: Addon) -> Attempt {
    let skipping = format!("[upgrade/addon] Skipping the addon/{} phase.", addon.name);
    if !workflow.has_api_server() {
        workflow.say(&format!("{skipping} Not a control plane node."));
        return Ok(());
    }

    // In a cluster that podlab has built, the scenario has decided whether there is such an add-on.
    let is_wanted = workflow.link.hosts().is_home_made
        || [addon.kind, Kind::ConfigMap, Kind::ServiceAccount]
            .into_iter()
            .any(|it| addon.find(workflow, it).is_some());
    if addon.is_disabled(workflow) || !is_wanted {
        workflow.say(&format!("{skipping} The addon is disabled."));
        return Ok(());
    }

    let request = client::selection(Kind::Pod, "component=kube-apiserver");
    let context = "failed to determine whether all the control plane instances have been upgraded";
    workflow.then_ask(request, context, on_servers);
    Ok(())
}

/// The last control plane node to be upgraded does the add-ons.
fn on_servers(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    let list = answer.map_err(|error| error.message)?;
    let pods = client::items(&list);
    let node = |pod: &Value| pod["spec"]["nodeName"].as_str().unwrap_or_default().to_owned();
    let image = |pod: &Value| {
        let mut containers = client::items(&pod["spec"]["containers"]).iter();
        containers.find(|it| it["name"] == "kube-apiserver").map(|it| it["image"].clone())
    };
    if let Some(pod) = pods.iter().find(|pod| image(pod).is_none()) {
        return Err(format!(
            "{}: cannot find container by name \"kube-apiserver\" for Pod {SYSTEM}/{}",
            question.context(),
            pod["metadata"]["name"].as_str().unwrap_or_default()
        )
        .into());
    }

    let name = workflow.node().name.to_string();
    let own = pods.iter().find(|pod| node(pod) == name).ok_or_else(|| {
        format!(
            "{}: cannot find kube-apiserver image for current control plane instance {name}",
            question.context()
        )
    })?;

    let behind: Vec<String> =
        pods.iter().filter(|pod| image(pod) != image(own)).map(node).collect();
    if behind.is_empty() {
        let addon = if workflow.run.phase.ends_with(DNS.name) { DNS } else { PROXY };
        return (addon.install)(workflow);
    }
    workflow.say(&format!(
        "[upgrade/addon] Skipping upgrade of addons because control plane instances [{}] have not been upgraded",
        behind.join(" ")
    ));
    Ok(())
}
