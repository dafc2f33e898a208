//! Sets up the parts of the cluster that are podlab's choice, so that they do not decide a result.

use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::core::Node;
use podlab_model::well_known::ZONE_LABEL;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use crate::failure::{Need, is_installed, workload_of};
use crate::setup_command::kubectl;

/// An add-on's new Pod has been pulled and is ready by then.
const START_TIME: SimDuration = SimDuration::from_secs(30);
/// The name of a quota that podlab adds.
pub const QUOTA_NAME: &str = "lab";
/// A quota that podlab adds has room for so many more Pods.
const QUOTA_ROOM: usize = 2;
/// The addresses that LoadBalancers get. Source: RFC 5737, a block for documentation.
const BALANCER_ADDRESSES: &str = "192.0.2.100-192.0.2.250";
/// If any node has this label, CoreDNS runs only on such nodes. A label is part of `spec.cluster`, so
/// it also applies to the scenarios that are saved from the lab.
const DNS_NODE_LABEL: &str = "podlab.dev/coredns";

/// Both Pods of CoreDNS often start on the first node that is ready. A new one avoids that node.
pub(crate) fn spread_dns(cluster: &mut Cluster) -> Result<(), String> {
    let dns = ObjectKey::new(Kind::Deployment, "kube-system", "coredns");
    if is_dns_misplaced(cluster, &dns) {
        let pod_spec = json!({"nodeSelector": {DNS_NODE_LABEL: "true"}});
        let patch = json!({"spec": {"template": {"spec": pod_spec}}});
        return kubectl(cluster, &format!("-n kube-system patch {dns} -p '{patch}'"));
    }

    let mut pods = cluster.all::<Pod>();
    pods.retain(|pod| workload_of(pod) == dns);

    match &pods[..] {
        [one, other] if one.node().is_some() && one.node() == other.node() => kubectl(
            cluster,
            &format!("-n kube-system delete pod {} --wait=false", other.metadata.name()),
        ),
        _ => Ok(()),
    }
}

/// Whether some nodes are labelled for CoreDNS, and its Deployment does not select them yet.
fn is_dns_misplaced(cluster: &Cluster, dns: &ObjectKey) -> bool {
    let is_labelled = |node: &Node| node.metadata.label(DNS_NODE_LABEL) == Some("true");
    let lacks_selector = |deployment: Object| {
        deployment.to_value()["spec"]["template"]["spec"]["nodeSelector"][DNS_NODE_LABEL].is_null()
    };
    cluster.count::<Node>(is_labelled) > 0 && cluster.object(dns).is_some_and(lacks_selector)
}

pub(crate) fn spread_ingress(cluster: &mut Cluster) -> Result<(), String> {
    let controller = ObjectKey::new(Kind::Deployment, "ingress-nginx", "ingress-nginx-controller");
    if cluster.object(&controller).is_some_and(|own| !is_installed(&own)) {
        kubectl(cluster, &format!("-n ingress-nginx scale {controller} --replicas=3"))?;
    }
    Ok(())
}

/// Neither the DNS nor podlab's ingress controller is left to depend on one machine.
pub(super) fn spread_add_ons(cluster: &mut Cluster) -> Result<(), String> {
    let before = cluster.now();
    spread_dns(cluster)?;
    spread_ingress(cluster)?;

    if cluster.now() > before {
        cluster.run_until(cluster.now() + START_TIME);
    }
    Ok(())
}

/// The objects with which MetalLB gives an address to each Service of type LoadBalancer.
#[must_use]
pub fn address_pool() -> [Value; 2] {
    let metadata = json!({"name": "podlab", "namespace": "metallb-system"});
    let version = "metallb.io/v1beta1";
    [
        json!({"apiVersion": version, "kind": "IPAddressPool", "metadata": metadata, "spec": {"addresses": [BALANCER_ADDRESSES]}}),
        json!({"apiVersion": version, "kind": "L2Advertisement", "metadata": metadata}),
    ]
}

/// The arguments with which kubectl creates a quota that a few more Pods would fill.
#[must_use]
pub fn quota_arguments(cluster: &Cluster, namespace: &str) -> String {
    format!(
        "-n {namespace} create quota {QUOTA_NAME} --hard=pods={}",
        quota_size(cluster, namespace)
    )
}

/// The same quota as a line of YAML, for the author of a timeline to add.
pub(crate) fn quota_manifest(cluster: &Cluster, namespace: &str) -> String {
    let pods = quota_size(cluster, namespace);
    format!(
        "{{apiVersion: v1, kind: ResourceQuota, metadata: {{name: {QUOTA_NAME}, namespace: \
         \"{namespace}\"}}, spec: {{hard: {{pods: \"{pods}\"}}}}}}"
    )
}

fn quota_size(cluster: &Cluster, namespace: &str) -> usize {
    cluster.count::<Pod>(|pod| pod.metadata.namespace() == namespace && pod.is_active())
        + QUOTA_ROOM
}

/// Adds a quota, zones or racks for a failure that needs them, and returns the commands for that.
/// There are none for any other need.
///
/// # Errors
/// When one of them is refused.
pub fn supply(
    cluster: &mut Cluster,
    need: Need,
    target: Option<&ObjectKey>,
) -> Result<Vec<String>, String> {
    let labels = |label: &str, values: [&str; 3]| {
        let nodes = cluster.spec().worker_names().zip(values.into_iter().cycle());
        Vec::from_iter(nodes.map(|(node, value)| format!("label node {node} {label}={value}")))
    };
    let lines = match (need, target) {
        (Need::Zones, _) => labels(ZONE_LABEL, ["a", "a", "b"]),
        (Need::Racks, _) => labels("hall/rack", ["1", "1", "2"]),
        (Need::Quota, Some(target)) => vec![quota_arguments(cluster, &target.namespace)],
        _ => return Ok(Vec::new()),
    };

    for line in &lines {
        kubectl(cluster, line)?;
    }
    cluster.run_until(cluster.now() + SimDuration::from_secs(2));
    Ok(lines.iter().map(|line| format!("kubectl {line}")).collect())
}
