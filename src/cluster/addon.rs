//! Add-ons that can be installed at cluster creation. The objects are those published upstream, so
//! an add-on can also be installed later by applying its manifest.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_host::kubeadm::setup::objects;
use podlab_model::Object;
use podlab_network::CLUSTER_DOMAIN;

pub(crate) use objects::parse_manifest;

/// Rancher's local-path-provisioner, with its StorageClass.
pub(crate) const LOCAL_PATH: &str = include_str!("../../assets/addons/local-path.yaml");

/// An add-on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Addon {
    /// Serves `kubectl top` and the HorizontalPodAutoscaler. Accepts the kubelets' self-signed
    /// certificates, as it must in a kubeadm cluster.
    MetricsServer,
    /// Heapster, the retired metrics collector, with InfluxDB as its sink.
    Heapster,
    /// Heapster without a sink.
    HeapsterStandalone,
    /// CoreDNS as Pods, with its Corefile in a ConfigMap, as kubeadm installs it. Without it, a
    /// built-in resolver answers DNS queries.
    #[serde(rename = "coredns")]
    CoreDns,
    /// The cluster DNS before Kubernetes 1.3: kube2sky watches Services and writes records to an
    /// etcd, from which SkyDNS serves them.
    #[serde(rename = "skydns")]
    SkyDns,
    /// A DNS cache on every node, between Pods and CoreDNS.
    #[serde(rename = "node-local-dns")]
    NodeLocalDns,
    /// kube-proxy as a DaemonSet with its ConfigMap, as kubeadm installs it, so that its mode can
    /// be changed.
    KubeProxy,
    /// Turns API Priority and Fairness on, with the default FlowSchemas and priority levels.
    FlowControl,
    /// Prometheus with a config-reloader sidecar, and an exporter for the external load balancer,
    /// in the namespace `monitoring`.
    Prometheus,
    /// MetalLB, which assigns addresses to Services of type LoadBalancer. It comes without a pool:
    /// create an `IPAddressPool`.
    Metallb,
    /// The ingress-nginx controller, with its class `nginx` and a Service of type LoadBalancer.
    IngressNginx,
    /// HAProxy as an Ingress controller, with its class `haproxy` and a Service of type
    /// LoadBalancer.
    HaproxyIngress,
    /// The Gateway API CRDs, without a controller.
    GatewayApi,
    /// Traefik as a Gateway controller; it needs `gateway-api`, and a GatewayClass with the
    /// controller `traefik.io/gateway-controller`.
    Traefik,
    /// The StorageClass `standard`, which gives a disk to every claim that names no class.
    DefaultStorageClass,
    /// Rancher's local-path-provisioner, as in kind and k3s, with the StorageClass `local-path`. A
    /// volume is a directory on the node of its first Pod.
    LocalPath,
    /// The CSI driver for persistent disks of Google Compute Engine, with the StorageClass
    /// `standard-rwo`. It also serves `gcePersistentDisk` volumes.
    GcePdCsi,
    /// The CSI driver for Amazon EBS, with the StorageClass `gp3`. It also serves
    /// `awsElasticBlockStore` volumes.
    AwsEbsCsi,
    /// The VolumeSnapshot CRDs and their controller. It comes without a class: create a
    /// `VolumeSnapshotClass`.
    VolumeSnapshots,
}

impl Addon {
    pub const ALL: [Self; 19] = [
        Self::MetricsServer,
        Self::Heapster,
        Self::HeapsterStandalone,
        Self::FlowControl,
        Self::Prometheus,
        Self::Metallb,
        Self::IngressNginx,
        Self::HaproxyIngress,
        Self::GatewayApi,
        Self::Traefik,
        Self::CoreDns,
        Self::SkyDns,
        Self::NodeLocalDns,
        Self::KubeProxy,
        Self::DefaultStorageClass,
        Self::LocalPath,
        Self::GcePdCsi,
        Self::AwsEbsCsi,
        Self::VolumeSnapshots,
    ];

    #[must_use]
    pub fn manifest(self) -> &'static str {
        match self {
            Self::MetricsServer => include_str!("../../assets/addons/metrics-server.yaml"),
            Self::Heapster => include_str!("../../assets/addons/heapster.yaml"),
            Self::HeapsterStandalone => {
                include_str!("../../assets/addons/heapster-standalone.yaml")
            }
            Self::FlowControl => podlab_apiserver::flow_control::DEFAULT_OBJECTS,
            Self::CoreDns => objects::CORE_DNS,
            Self::SkyDns => include_str!("../../assets/addons/skydns.yaml"),
            Self::NodeLocalDns => include_str!("../../assets/addons/node-local-dns.yaml"),
            Self::KubeProxy => objects::KUBE_PROXY,
            Self::Prometheus => include_str!("../../assets/addons/prometheus.yaml"),
            Self::Metallb => include_str!("../../assets/addons/metallb.yaml"),
            Self::IngressNginx => include_str!("../../assets/addons/ingress-nginx.yaml"),
            Self::HaproxyIngress => include_str!("../../assets/addons/haproxy-ingress.yaml"),
            Self::GatewayApi => include_str!("../../assets/addons/gateway-api.yaml"),
            Self::Traefik => include_str!("../../assets/addons/traefik.yaml"),
            Self::DefaultStorageClass => {
                include_str!("../../assets/addons/default-storage-class.yaml")
            }
            Self::LocalPath => LOCAL_PATH,
            Self::GcePdCsi => include_str!("../../assets/addons/gce-pd-csi.yaml"),
            Self::AwsEbsCsi => include_str!("../../assets/addons/aws-ebs-csi.yaml"),
            Self::VolumeSnapshots => include_str!("../../assets/addons/volume-snapshots.yaml"),
        }
    }

    /// The add-on's objects, with the cluster domain substituted. A test checks that every manifest
    /// parses.
    #[must_use]
    pub fn objects(self, domain: &str) -> Vec<Object> {
        parse_manifest(&self.manifest().replace(CLUSTER_DOMAIN, domain))
    }
}

/// The namespaces of podlab's add-ons whose names do not begin with `kube-`.
const ADDON_NAMESPACES: [&str; 8] = [
    "haproxy-controller",
    "ingress-nginx",
    "local-path-storage",
    "metallb-system",
    "monitoring",
    "nginx-gateway",
    "openshift-sdn",
    "traefik",
];

/// Whether what runs in a namespace came with the cluster.
#[must_use]
pub fn is_system_namespace(namespace: &str) -> bool {
    namespace.starts_with("kube-") || ADDON_NAMESPACES.contains(&namespace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_manifest_document_parses() {
        for addon in Addon::ALL {
            let documents = addon.manifest().matches("\nkind: ").count();
            assert_eq!(addon.objects(CLUSTER_DOMAIN).len(), documents, "{addon:?}");
        }
    }
}
