//! `kubeadm upgrade plan`: the releases that a cluster can be upgraded to.
//!
//! Source: `phases/upgrade/compute.go`, `cmd/upgrade/plan.go`. **Not modelled.** Unstable releases.

use serde_json::Value;

use podlab_engine::Sort;
use podlab_model::version::Version;
use podlab_model::{Kind, ObjectKey};

use super::arguments::Format;
use super::client::{self, Answer, Question};
use super::control_plane::SERVERS;
use super::objects::SYSTEM;
use super::replacement::image_tag;
use super::upgrade::kubelet_version;
use super::validation::{self, newest_patch};
use super::workflow::{Attempt, Failure, Workflow};
use super::{addons, health};
use crate::component::ComponentName::{self, Etcd, KubeApiserver};
use crate::kubeadm::table;
use crate::manifests::{COREDNS_TAG, ETCD_TAG};
use crate::pki::files::ADMIN_CONF;

pub(super) const FLAGS: &str = "allow-experimental-upgrades allow-missing-template-keys \
    allow-release-candidate-upgrades config etcd-upgrade ignore-preflight-errors kubeconfig output \
    print-config show-managed-fields";

const FATAL: &str = "[upgrade/versions] FATAL";
const SEPARATOR: &str = "_____________________________________________________________________\n\n";
const ABOUT_CONFIGS: &str = "
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a \"yes\" mark in the \"MANUAL UPGRADE REQUIRED\" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the \"PREFERRED VERSION\" column.

";

/// Each version with the nodes that have it, in the order of the versions' texts.
type Groups = Vec<(String, Vec<String>)>;

fn by_version<'a>(nodes: impl Iterator<Item = (&'a Value, &'a str)>) -> Groups {
    let mut groups = Groups::new();
    for (name, version) in nodes {
        let name = name.as_str().unwrap_or_default();
        match groups.iter_mut().find(|(known, _)| *known == version) {
            Some((_, names)) => names.push(name.to_owned()),
            None => groups.push((version.to_owned(), vec![name.to_owned()])),
        }
    }
    groups.stable_sort_by(|one, other| one.0.cmp(&other.0));
    groups
}

fn rows(component: &str, groups: Groups, target: &str) -> String {
    let mut rows = String::new();
    for (current, names) in groups {
        for name in names {
            rows += &format!("{component}\t{name}\t{current}\t{target}\n");
        }
    }
    rows
}

pub(super) fn start(workflow: &mut Workflow<'_>) -> Attempt {
    let arguments = &workflow.run.arguments;
    if !matches!(arguments.output_format()?, Format::Text) {
        return Err(Failure::NotModelled("kubeadm upgrade plan prints only text".to_owned()));
    }
    let is_on = |flag: &str| arguments.setting(flag).is_some() && !arguments.is_turned_off(flag);
    if is_on("allow-experimental-upgrades") || is_on("allow-release-candidate-upgrades") {
        workflow.complain("podlab: unstable releases are not modelled, so none is offered\n");
    }

    workflow.begin_upgrade(ADMIN_CONF)?;
    workflow.then_do(health::check);

    let context = format!("{FATAL}: couldn't list pods in cluster");
    workflow.then_ask(
        client::selection(Kind::Pod, "tier=control-plane"),
        &context,
        |workflow, _, answer| {
            workflow.run.fetched = answer.map_err(|error| error.message)?;
            Ok(())
        },
    );
    let context = "couldn't retrieve DNS addon deployments";
    workflow.then_ask(client::selection(Kind::Deployment, "k8s-app=kube-dns"), context, print);
    Ok(())
}

/// `fetched` has the Pods of the control plane.
fn print(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    // Without the add-on, podlab's clusters have a DNS that is built in.
    let deployed = addons::deployed_dns(answer).map_err(|why| format!("{FATAL}: {why}"))?;
    let dns =
        deployed.as_ref().map_or(COREDNS_TAG, |it| image_tag(&it["spec"]["template"]["spec"]));

    let cluster = workflow.newest_server()?;
    let own = workflow.package_version("kubeadm");
    workflow.say(&format!(
        "[upgrade/versions] Cluster version: {}\n[upgrade/versions] kubeadm version: {own}",
        cluster.number()
    ));

    // Without a version it goes by the newest patch of kubeadm's own minor version.
    let (stable, patch) = match workflow.run.arguments.words[2..].to_vec().as_slice() {
        [text] if validation::is_number(text) => {
            let wanted = validation::find_version(text, own)?;
            (wanted, Some(wanted))
        }
        [text] if !text.is_empty() => {
            let why = format!(
                "Couldn't parse version stable version: could not parse {text:?} as version"
            );
            for text in
                [&why[..], "Falling back to current kubeadm version as latest stable version"]
            {
                workflow.log('W', "compute.go:115", &format!("[upgrade/versions] WARNING: {text}"));
            }
            (own, None)
        }
        _ => (newest_patch(own), Some(newest_patch(cluster))),
    };
    if patch.is_some() {
        workflow.say(&format!("[upgrade/versions] Target version: {stable}"));
    }
    if stable < cluster {
        return Ok(());
    }

    let plan = Plan { workflow: &*workflow, cluster, own, dns };
    let mut text = String::new();
    if let Some(patch) = patch {
        let series = format!("version in the v1.{} series", cluster.minor);
        text += &format!("[upgrade/versions] Latest {series}: {patch}\n");
        if cluster < patch {
            text += &plan.offer(&series, patch, patch.max(own));
        }
    }
    if patch.unwrap_or(cluster) < stable {
        text += &plan.offer("stable version", stable, stable);
    }
    if cluster < stable {
        text += &plan.component_configs();
    }
    workflow.print(&text);
    Ok(())
}

impl Workflow<'_> {
    fn servers_by_version(&self, component: ComponentName) -> Groups {
        let pods = client::items(&self.run.fetched).iter();
        let pods = pods.filter(|pod| pod["metadata"]["labels"]["component"] == component.as_str());
        by_version(pods.map(|pod| (&pod["spec"]["nodeName"], image_tag(&pod["spec"]))))
    }

    /// Warns if the API servers have different versions.
    fn newest_server(&mut self) -> Result<Version, String> {
        let groups = self.servers_by_version(KubeApiserver);
        if groups.len() > 1 {
            let list =
                groups.iter().map(|(it, names)| format!("{it} on nodes [{}]", names.join(" ")));
            let text = format!(
                "Different API server versions in the cluster were discovered: {}. Please upgrade your \
                 control plane nodes to the same version of Kubernetes",
                list.collect::<Vec<_>>().join(", ")
            );
            self.log('W', "compute.go:91", &text);
        }

        let mut newest: Option<Version> = None;
        for (tag, names) in groups {
            let version = tag.parse::<Version>().map_err(|_| {
                format!(
                    "{FATAL}: couldn't parse kube-apiserver version {tag} from nodes [{}]",
                    names.join(" ")
                )
            })?;
            newest = newest.max(Some(version));
        }
        newest.ok_or_else(|| format!("{FATAL}: the cluster has no Pod of kube-apiserver"))
    }
}

/// What the offers of a plan have in common.
struct Plan<'a, 'w> {
    workflow: &'a Workflow<'w>,
    cluster: Version,
    /// Of kubeadm's package.
    own: Version,
    /// The tag of CoreDNS.
    dns: &'a str,
}

impl Plan<'_, '_> {
    /// Source: `GetVersionStates`. Without `kubelet-config` the command has failed before.
    fn component_configs(&self) -> String {
        let map = self.workflow.link.object(&ObjectKey::new(Kind::ConfigMap, SYSTEM, "kube-proxy"));
        let proxy = if map.is_some() { "v1alpha1" } else { "-" };
        let states = table(&format!(
            "API GROUP\tCURRENT VERSION\tPREFERRED VERSION\tMANUAL UPGRADE REQUIRED\n\
             kubeproxy.config.k8s.io\t{proxy}\tv1alpha1\tno\n\
             kubelet.config.k8s.io\tv1beta1\tv1beta1\tno\n"
        ));
        format!("{ABOUT_CONFIGS}{states}{SEPARATOR}")
    }

    /// `kubeadm` is the version of kubeadm that the upgrade needs.
    fn offer(&self, title: &str, target: Version, kubeadm: Version) -> String {
        let [mut kubelets, mut components] =
            ["COMPONENT\tNODE\tCURRENT\tTARGET\n"; 2].map(str::to_owned);

        let Self { workflow, cluster, dns, .. } = self;
        let tag = target.to_string();
        let nodes = &workflow.run.upgrade.nodes;
        if nodes.iter().any(|node| kubelet_version(node) != tag) {
            let versions = nodes.iter().map(|it| (&it["metadata"]["name"], kubelet_version(it)));
            kubelets += &rows("kubelet", by_version(versions), &tag);
        }

        for component in SERVERS {
            components += &rows(component.as_str(), workflow.servers_by_version(component), &tag);
        }
        components += &format!("kube-proxy\t\t{}\t{target}\n", cluster.number());
        components += &format!("CoreDNS\t\t{dns}\t{COREDNS_TAG}\n");
        if !workflow.run.arguments.is_turned_off("etcd-upgrade") {
            components += &rows("etcd", workflow.servers_by_version(Etcd), ETCD_TAG);
        }

        let mut text = format!(
            "\nComponents that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade \
             apply':\n{}\nUpgrade to the latest {title}:\n\n{}\nYou can now apply the upgrade by executing the following \
             command:\n\n\tkubeadm upgrade apply {target}\n",
            table(&kubelets),
            table(&components),
        );
        if kubeadm != self.own {
            text += &format!(
                "\nNote: Before you can perform this upgrade, you have to update kubeadm to {kubeadm}.\n"
            );
        }
        text + "\n" + SEPARATOR
    }
}
