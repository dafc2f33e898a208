//! The files of a machine's services: what the packages install, and what kubeadm writes.
//!
//! Sources: `cmd/krel/templates/latest` of kubernetes/release; Ubuntu's package `containerd`;
//! `cmd/kubeadm/app/phases/kubelet`. All machines share the bytes.

use std::net::IpAddr;
use std::sync::{Arc, OnceLock};

use serde_json::{Value, json};

use podlab_engine::SimTime;
use podlab_kubelet::config::STATIC_POD_PATH;
use podlab_kubelet::{KubeletConfig, KubeletConfiguration};
use podlab_machine::Machine;
use podlab_machine::fs::{Directory, File, Node, path};
use podlab_machine::kernel::host_system::SystemService;
use podlab_model::quantity::Quantity;
use podlab_model::yaml;

use crate::node::NodeRef;
use crate::pki::files::CA;
use crate::state::{Hosts, System};
use crate::systemd::Unit;

pub(crate) const KUBELET_CONFIGURATION: &str = "/var/lib/kubelet/config.yaml";
pub(crate) const RUNTIME_SOCKET: &str = "/run/containerd/containerd.sock";
/// As kubeadm names it.
pub(crate) const RUNTIME_ENDPOINT: &str = "unix:///var/run/containerd/containerd.sock";
const KUBEADM_FLAGS: &str = "/var/lib/kubelet/kubeadm-flags.env";
pub(crate) const INSTANCE_CONFIGURATION: &str = "/var/lib/kubelet/instance-config.yaml";
/// Source: `maxPods` in `pkg/kubelet/apis/config/v1beta1/defaults.go`.
pub(crate) const DEFAULT_MAX_PODS: i64 = 110;

const KUBELET_UNIT: &str = "\
[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
";

const KUBEADM_DROP_IN: &str = "\
[Service]
Environment=\"KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf\"
Environment=\"KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml\"
# Written by kubeadm init and kubeadm join. It sets KUBELET_KUBEADM_ARGS.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# For flags of your own. It sets KUBELET_EXTRA_ARGS.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
";

const CONTAINERD_UNIT: &str = "\
[Unit]
Description=containerd container runtime
Documentation=https://containerd.io
After=network.target

[Service]
ExecStart=/usr/bin/containerd
Type=notify
Delegate=yes
KillMode=process
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
";

const KUBE_PROXY_UNIT: &str = "\
[Unit]
Description=Kubernetes network proxy
After=network.target

[Service]
ExecStart=/usr/bin/kube-proxy --hostname-override=%H --detect-local-mode=NodeCIDR --v=4
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
";

/// The folders that only the packages write to.
const PACKAGE_FOLDERS: [&str; 4] =
    ["/usr/lib/systemd", "/etc/systemd", "/etc/default", "/run/containerd"];

/// Files of a scenario below these can change how the services start.
const SERVICE_FILES: [&str; 6] = [
    "/etc/default/",
    "/etc/kubernetes/kubelet.conf",
    "/etc/systemd/",
    "/usr/lib/systemd/",
    KUBELET_CONFIGURATION,
    KUBEADM_FLAGS,
];

/// The files of the packages, with all their services enabled and running.
pub(crate) fn package_files(has_kube_proxy: bool) -> &'static Directory {
    static FILES: [OnceLock<Directory>; 2] = [OnceLock::new(), OnceLock::new()];
    FILES[usize::from(has_kube_proxy)].get_or_init(|| {
        let mut root = Directory::default();
        let units = [
            Some((Unit::Kubelet, KUBELET_UNIT)),
            Some((Unit::Containerd, CONTAINERD_UNIT)),
            has_kube_proxy.then_some((Unit::KubeProxy, KUBE_PROXY_UNIT)),
        ];
        for (unit, text) in units.into_iter().flatten() {
            let file = format!("/usr/lib/systemd/system/{unit}");
            put(&mut root, &file, text_file(text));
            put(&mut root, &unit.enabling_link(), Node::Link(file.into()));
        }

        let drop_in = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
        put(&mut root, drop_in, text_file(KUBEADM_DROP_IN));
        put(&mut root, "/etc/default/kubelet", text_file("KUBELET_EXTRA_ARGS=\n"));
        put(&mut root, RUNTIME_SOCKET, socket());
        root
    })
}

/// What a machine has before kubeadm has run. kube-proxy is no service if it runs as a DaemonSet.
pub fn install_packages(machine: &mut Machine, has_kube_proxy: bool, now: SimTime) {
    for folder in PACKAGE_FOLDERS {
        let node = package_files(has_kube_proxy).follow(folder).expect("the packages have it");
        put(machine.host_files_mut(), folder, node.clone());
    }

    let service = SystemService { started_at: now, is_running: true };
    let system = machine.host_system_mut();
    system.kubelet = Some(service);
    system.containerd = Some(service);
    system.kube_proxy = has_kube_proxy.then_some(service);
}

/// podlab's files have no type for sockets.
pub(crate) fn socket() -> Node {
    Node::File(File::new("", 0o660))
}

/// Nothing is written if the user has put a file in the place of a folder.
pub fn put(root: &mut Directory, file: &str, node: Node) {
    drop(root.put(&path::parts("/", file), node));
}

fn text_file(text: &str) -> Node {
    Node::File(File::new(text, 0o644))
}

/// What kubeadm has written last, for the next machine that gets the same.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharedFiles {
    source: Option<ConfigurationSource>,
    files: Vec<(&'static str, File)>,
}

/// All that the text of `config.yaml` depends on.
#[derive(Clone, Debug, PartialEq)]
struct ConfigurationSource {
    settings: Option<KubeletConfiguration>,
    pods: Option<String>,
    dns: Option<IpAddr>,
    domain: Arc<str>,
}

impl Hosts {
    /// Whether the first kubelet of a machine may take its settings from the spec. That spares a
    /// large cluster the reading of files that say the same.
    #[must_use]
    pub fn is_as_kubeadm_left_it(&self, node: NodeRef<'_>) -> bool {
        let mut written = self.blueprint.host_files.iter();
        node.machine.host_files().follow(KUBELET_CONFIGURATION).is_some()
            && !written.any(|path| SERVICE_FILES.iter().any(|start| path.starts_with(start)))
    }
}

impl System<'_> {
    /// Writes what `kubeadm init` or `kubeadm join` would have, apart from the manifests.
    pub fn install_kubeadm_files(&mut self, settings: Option<&KubeletConfiguration>) {
        self.write_kubelet_files(settings, &Arc::clone(&self.hosts.authority));
        self.install_kubelet_certificate();
        if self.hosts.blueprint.server_named(self.node.name).is_some() {
            self.node.install_control_plane_certificates(self.now);
        }
    }

    /// Writes what kubeadm's phase `kubelet-start` does, and the certificate of the cluster's
    /// authority, which is given in PEM. `settings` are those of the machine's pool.
    pub(crate) fn write_kubelet_files(
        &mut self,
        settings: Option<&KubeletConfiguration>,
        authority: &[u8],
    ) {
        let Self { hosts, node, now } = self;
        let source = ConfigurationSource {
            settings: settings.cloned(),
            pods: node.config.capacity.get("pods").cloned(),
            dns: node.config.cluster_dns,
            domain: Arc::clone(&node.config.cluster_domain),
        };
        if hosts.shared_files.source.as_ref() != Some(&source) {
            let configuration = yaml::write(&kubelet_configuration(node.config, settings));
            let instance = format!("containerRuntimeEndpoint: {RUNTIME_ENDPOINT:?}\n");
            let files = vec![
                (KUBELET_CONFIGURATION, File::new(configuration, 0o644)),
                (INSTANCE_CONFIGURATION, File::new(instance, 0o644)),
                (KUBEADM_FLAGS, File::new("KUBELET_KUBEADM_ARGS=\"\"\n", 0o644)),
                (CA.file, File::new(authority, 0o644)),
            ];
            hosts.shared_files = SharedFiles { source: Some(source), files };
        }

        for (path, file) in &hosts.shared_files.files {
            let mut file = file.clone();
            file.meta.modified = *now;
            put(node.machine.host_files_mut(), path, Node::File(file));
        }

        if settings.is_some_and(|settings| !settings.rotate_certificates) {
            hosts.host(node.view()).kubelet.rotates_certificate = false;
        }
    }
}

/// The `KubeletConfiguration` that kubeadm writes for a machine.
pub(crate) fn kubelet_configuration(
    config: &KubeletConfig,
    settings: Option<&KubeletConfiguration>,
) -> Value {
    let mut file = kubeadm_defaults();
    file["clusterDNS"] = config.cluster_dns.iter().map(ToString::to_string).collect();
    file["clusterDomain"] = json!(&*config.cluster_domain);
    if let Some(pods) = max_pods(config).filter(|pods| *pods != DEFAULT_MAX_PODS) {
        file["maxPods"] = pods.into();
    }

    let defaults = json!(KubeletConfiguration::default());
    for (field, value) in json!(settings).as_object().into_iter().flatten() {
        if defaults[field] != *value {
            file[field] = value.clone();
        }
    }

    file.sort_all_objects();
    file
}

pub(crate) fn max_pods(config: &KubeletConfig) -> Option<i64> {
    config.capacity.get("pods")?.parse::<Quantity>().ok().map(Quantity::value)
}

/// As `kubeadm config print init-defaults --component-configs KubeletConfiguration` has them. A
/// span of `0s` stands for the kubelet's default.
pub(crate) fn kubeadm_defaults() -> Value {
    let buffer = json!({"infoBufferSize": "0"});
    json!({
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "authentication": {
            "anonymous": {"enabled": false},
            "webhook": {"cacheTTL": "0s", "enabled": true},
            "x509": {"clientCAFile": CA.file},
        },
        "authorization": {
            "mode": "Webhook",
            "webhook": {"cacheAuthorizedTTL": "0s", "cacheUnauthorizedTTL": "0s"},
        },
        "cgroupDriver": "systemd",
        "containerRuntimeEndpoint": RUNTIME_ENDPOINT,
        "cpuManagerReconcilePeriod": "0s",
        "crashLoopBackOff": {},
        "evictionPressureTransitionPeriod": "0s",
        "fileCheckFrequency": "0s",
        "healthzBindAddress": "127.0.0.1",
        "healthzPort": 10248,
        "httpCheckFrequency": "0s",
        "imageMaximumGCAge": "0s",
        "imageMinimumGCAge": "0s",
        "kind": "KubeletConfiguration",
        "logging": {
            "flushFrequency": 0,
            "options": {"json": buffer, "text": buffer},
            "verbosity": 0,
        },
        "memorySwap": {},
        "nodeStatusReportFrequency": "0s",
        "nodeStatusUpdateFrequency": "0s",
        "rotateCertificates": true,
        "runtimeRequestTimeout": "0s",
        "shutdownGracePeriod": "0s",
        "shutdownGracePeriodCriticalPods": "0s",
        "staticPodPath": STATIC_POD_PATH,
        "streamingConnectionIdleTimeout": "0s",
        "syncFrequency": "0s",
        "volumeStatsAggPeriod": "0s",
    })
}
