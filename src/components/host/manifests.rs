//! The manifests that kubeadm writes to `/etc/kubernetes/manifests`.
//!
//! Source: `cmd/kubeadm/app/phases/controlplane/{manifests,volumes}.go`, `phases/etcd/local.go`,
//! `util/staticpod/utils.go`.

use serde_json::{Value, json};

use podlab_engine::Sort;
use podlab_kubelet::static_pods::manifests::MANIFEST_DIR;
use podlab_machine::Machine;
use podlab_machine::fs::{File, Node};
use podlab_model::version::Version;
use podlab_model::yaml;

use crate::blueprint::Blueprint;
use crate::component::ComponentName;
use crate::pki::files::{MANAGER_CONF, SCHEDULER_CONF};

/// Where kubeadm lets etcd keep its data.
pub const DATA_DIR: &str = "/var/lib/etcd";
/// The tag of etcd that kubeadm v1.36 asks for. Source: `cmd/kubeadm/app/constants/constants.go`,
/// `DefaultEtcdVersion`.
pub const ETCD_TAG: &str = "3.6.8-0";
/// Source: `CoreDNSVersion` of kubeadm.
pub(crate) const COREDNS_TAG: &str = "v1.14.2";

const PKI: &str = "/etc/kubernetes/pki";
const SERVICE_RANGE: &str = "10.96.0.0/12";
const LOOPBACK: &str = "127.0.0.1";

/// The system's authorities, where Ubuntu has them.
const SYSTEM_AUTHORITIES: [(&str, &str); 4] = [
    ("ca-certs", "/etc/ssl/certs"),
    ("etc-ca-certificates", "/etc/ca-certificates"),
    ("usr-local-share-ca-certificates", "/usr/local/share/ca-certificates"),
    ("usr-share-ca-certificates", "/usr/share/ca-certificates"),
];

/// A file in `/etc/kubernetes/manifests`.
pub struct Manifest {
    pub image: String,
    path: [String; 4],
    pub text: String,
}

/// The manifests of one machine.
#[derive(Clone, Copy)]
pub struct Manifests<'a> {
    /// Its position among the blueprint's servers.
    pub host: usize,
    pub version: Version,
    pub blueprint: &'a Blueprint,
}

/// A path of the machine that the container has in the same place.
struct HostPath {
    name: String,
    path: String,
    kind: PathKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum PathKind {
    Folder,
    WritableFolder,
    File,
}

impl Manifest {
    pub fn install(&self, machine: &mut Machine) {
        let file = Node::File(File::new(self.text.as_bytes(), 0o600));
        // This fails only if the user has put a file in the place of the directory.
        drop(machine.host_files_mut().put(&self.path, file));
    }
}

impl Manifests<'_> {
    pub fn of(self, component: ComponentName) -> Manifest {
        let name = component.as_str();
        let image = match component {
            ComponentName::Etcd => format!("registry.k8s.io/{name}:{ETCD_TAG}"),
            _ => format!("registry.k8s.io/{name}:{}", self.version),
        };

        let paths = self.host_paths(component);
        let mut volumes: Vec<&HostPath> = paths.iter().collect();
        volumes.stable_sort_by_key(|path| path.name.clone());
        // Only etcd's mounts are not sorted.
        let mounts = match component {
            ComponentName::Etcd => paths.iter().collect(),
            _ => volumes.clone(),
        };

        let mut container = self.probes(component);
        container["name"] = name.into();
        container["image"] = image.as_str().into();
        container["imagePullPolicy"] = "IfNotPresent".into();
        container["command"] = self.command(component).into();
        container["resources"] = json!({"requests": requests(component)});
        container["volumeMounts"] = mounts.into_iter().map(HostPath::mount).collect();

        let pod = json!({
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": self.metadata(component),
            "spec": {
                "containers": [container],
                "hostNetwork": true,
                "priority": 2_000_001_000,
                "priorityClassName": "system-node-critical",
                "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
                "volumes": volumes.into_iter().map(HostPath::volume).collect::<Value>(),
            },
            "status": {},
        });
        Manifest { image, path: path(component), text: yaml::writer::write(&pod) }
    }

    fn metadata(self, component: ComponentName) -> Value {
        let name = component.as_str();
        let address = self.blueprint.servers[self.host].address;
        let labels = json!({"component": name, "tier": "control-plane"});
        let mut metadata = json!({"name": name, "namespace": "kube-system", "labels": labels});

        let (key, value) = match component {
            ComponentName::Etcd => ("advertise-client-urls", format!("https://{address}:2379")),
            ComponentName::KubeApiserver => {
                ("advertise-address.endpoint", format!("{address}:6443"))
            }
            _ => return metadata,
        };
        metadata["annotations"] = json!({format!("kubeadm.kubernetes.io/{name}.{key}"): value});
        metadata
    }

    /// The scenario's flags replace kubeadm's of the same name, and follow the rest.
    fn command(self, component: ComponentName) -> Vec<String> {
        let extra = match component {
            ComponentName::KubeApiserver => &self.blueprint.server_flags[..],
            _ => &[],
        };

        let mut flags = self.default_flags(component);
        flags.retain(|flag| extra.iter().all(|other| flag_name(other) != flag_name(flag)));

        let program = component.as_str().to_owned();
        [program].into_iter().chain(flags).chain(extra.iter().cloned()).collect()
    }

    /// As `--name=value`, sorted.
    pub fn default_flags(self, component: ComponentName) -> Vec<String> {
        let text = match component {
            ComponentName::Etcd => self.etcd_flags(),
            ComponentName::KubeApiserver => self.server_flags(),
            ComponentName::KubeControllerManager => self.manager_flags(),
            _ => client_flags(SCHEDULER_CONF),
        };

        let mut flags: Vec<String> = text.split(' ').map(|flag| format!("--{flag}")).collect();
        flags.stable_sort_by_key(|flag| flag_name(flag).to_owned());
        flags
    }

    fn etcd_flags(self) -> String {
        let address = self.blueprint.servers[self.host].address;
        let name = &self.blueprint.servers[self.host].name;

        // A member that has joined lists those that were there before it.
        let servers = self.blueprint.servers[..=self.host].iter();
        let members = servers.map(|it| format!("{}=https://{}:2380", it.name, it.address));
        let members = members.collect::<Vec<_>>().join(",");
        let state = if self.host > 0 { " initial-cluster-state=existing" } else { "" };

        format!(
            "name={name} data-dir={DATA_DIR} initial-cluster={members}{state} \
             advertise-client-urls=https://{address}:2379 \
             initial-advertise-peer-urls=https://{address}:2380 \
             listen-client-urls=https://{LOOPBACK}:2379,https://{address}:2379 \
             listen-peer-urls=https://{address}:2380 listen-metrics-urls=http://{LOOPBACK}:2381 \
             cert-file={PKI}/etcd/server.crt key-file={PKI}/etcd/server.key \
             trusted-ca-file={PKI}/etcd/ca.crt client-cert-auth=true \
             peer-cert-file={PKI}/etcd/peer.crt peer-key-file={PKI}/etcd/peer.key \
             peer-trusted-ca-file={PKI}/etcd/ca.crt peer-client-cert-auth=true \
             snapshot-count=10000 feature-gates=InitialCorruptCheck=true \
             watch-progress-notify-interval=5s"
        )
    }

    fn server_flags(self) -> String {
        let address = self.blueprint.servers[self.host].address;
        let domain = &self.blueprint.dns_domain;
        let modes = &self.blueprint.authorization;
        let modes = match modes[..] {
            [] => String::new(),
            _ => format!(" authorization-mode={}", modes.join(",")),
        };

        format!(
            "advertise-address={address} secure-port=6443 allow-privileged=true{modes} \
             enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true \
             service-cluster-ip-range={SERVICE_RANGE} client-ca-file={PKI}/ca.crt \
             tls-cert-file={PKI}/apiserver.crt tls-private-key-file={PKI}/apiserver.key \
             etcd-servers=https://{LOOPBACK}:2379 etcd-cafile={PKI}/etcd/ca.crt \
             etcd-certfile={PKI}/apiserver-etcd-client.crt \
             etcd-keyfile={PKI}/apiserver-etcd-client.key \
             kubelet-client-certificate={PKI}/apiserver-kubelet-client.crt \
             kubelet-client-key={PKI}/apiserver-kubelet-client.key \
             kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname \
             proxy-client-cert-file={PKI}/front-proxy-client.crt \
             proxy-client-key-file={PKI}/front-proxy-client.key \
             requestheader-allowed-names=front-proxy-client \
             requestheader-client-ca-file={PKI}/front-proxy-ca.crt \
             requestheader-extra-headers-prefix=X-Remote-Extra- \
             requestheader-group-headers=X-Remote-Group \
             requestheader-username-headers=X-Remote-User \
             service-account-issuer=https://kubernetes.default.svc.{domain} \
             service-account-key-file={PKI}/sa.pub service-account-signing-key-file={PKI}/sa.key"
        )
    }

    fn manager_flags(self) -> String {
        let client = client_flags(MANAGER_CONF);
        let pods = self.blueprint.pod_subnet;

        format!(
            "{client} allocate-node-cidrs=true cluster-cidr={pods} cluster-name=kubernetes \
             service-cluster-ip-range={SERVICE_RANGE} controllers=*,bootstrapsigner,tokencleaner \
             client-ca-file={PKI}/ca.crt root-ca-file={PKI}/ca.crt \
             cluster-signing-cert-file={PKI}/ca.crt cluster-signing-key-file={PKI}/ca.key \
             requestheader-client-ca-file={PKI}/front-proxy-ca.crt \
             service-account-private-key-file={PKI}/sa.key use-service-account-credentials=true"
        )
    }

    /// The part of a container that has its port and its probes.
    fn probes(self, component: ComponentName) -> Value {
        let (port, paths) = match component {
            ComponentName::Etcd => (2381, [Some("/readyz"), Some("/livez"), Some("/readyz")]),
            ComponentName::KubeApiserver => {
                (6443, [Some("/livez"), Some("/livez"), Some("/readyz")])
            }
            ComponentName::KubeScheduler => {
                (10_259, [Some("/livez"), Some("/livez"), Some("/readyz")])
            }
            _ => (10_257, [Some("/healthz"), Some("/healthz"), None]),
        };
        let scheme = if component == ComponentName::Etcd { "HTTP" } else { "HTTPS" };
        let host = match component {
            ComponentName::KubeApiserver => self.blueprint.servers[self.host].address.to_string(),
            _ => LOOPBACK.to_owned(),
        };

        let port = json!({"containerPort": port, "name": "probe-port", "protocol": "TCP"});
        let mut container = json!({"ports": [port]});
        let probes = [
            (
                "startupProbe",
                json!({"failureThreshold": 24, "initialDelaySeconds": 10, "periodSeconds": 10}),
            ),
            (
                "livenessProbe",
                json!({"failureThreshold": 8, "initialDelaySeconds": 10, "periodSeconds": 10}),
            ),
            ("readinessProbe", json!({"failureThreshold": 3, "periodSeconds": 1})),
        ];

        for ((key, mut probe), path) in probes.into_iter().zip(paths) {
            let Some(path) = path else { continue };
            probe["timeoutSeconds"] = 15.into();
            probe["httpGet"] =
                json!({"host": host, "path": path, "port": "probe-port", "scheme": scheme});
            container[key] = probe;
        }
        container
    }

    fn host_paths(self, component: ComponentName) -> Vec<HostPath> {
        let authorities = SYSTEM_AUTHORITIES.into_iter().chain([("k8s-certs", PKI)]);
        let authorities =
            authorities.map(|(name, path)| HostPath::new(name, path, PathKind::Folder));

        match component {
            ComponentName::Etcd => vec![
                HostPath::new("etcd-data", DATA_DIR, PathKind::WritableFolder),
                HostPath::new("etcd-certs", &format!("{PKI}/etcd"), PathKind::WritableFolder),
            ],
            ComponentName::KubeApiserver => authorities.chain(self.extra_volumes()).collect(),
            ComponentName::KubeControllerManager => {
                let plugins = "/usr/libexec/kubernetes/kubelet-plugins/volume/exec";
                let own = [
                    HostPath::new("flexvolume-dir", plugins, PathKind::WritableFolder),
                    HostPath::new("kubeconfig", MANAGER_CONF, PathKind::File),
                ];
                authorities.chain(own).collect()
            }
            _ => vec![HostPath::new("kubeconfig", SCHEDULER_CONF, PathKind::File)],
        }
    }

    /// The scenario's files that its flags name and the folder of its audit log, as kubeadm's
    /// `extraVolumes` would mount them.
    fn extra_volumes(self) -> Vec<HostPath> {
        let flags = &self.blueprint.server_flags;
        let is_named = |path: &&String| {
            flags.iter().any(|flag| flag.rsplit('=').next() == Some(path.as_str()))
        };

        let named = self.blueprint.host_files.iter().filter(is_named);
        let numbered = named.zip(1..).map(|(path, number)| {
            HostPath::new(&format!("extra-file-{number}"), path, PathKind::File)
        });

        let log = flags.iter().rev().find_map(|flag| flag.strip_prefix("--audit-log-path="));
        let folder =
            log.and_then(|log| log.rsplit_once('/')).filter(|(folder, _)| !folder.is_empty());
        let log =
            folder.map(|(path, _)| HostPath::new("audit-log", path, PathKind::WritableFolder));
        numbered.chain(log).collect()
    }
}

impl HostPath {
    fn new(name: &str, path: &str, kind: PathKind) -> Self {
        Self { name: name.to_owned(), path: path.to_owned(), kind }
    }

    fn mount(&self) -> Value {
        let mut mount = json!({"mountPath": self.path, "name": self.name});
        if self.kind != PathKind::WritableFolder {
            mount["readOnly"] = true.into();
        }
        mount
    }

    fn volume(&self) -> Value {
        let kind = if self.kind == PathKind::File { "FileOrCreate" } else { "DirectoryOrCreate" };
        json!({"hostPath": {"path": self.path, "type": kind}, "name": self.name})
    }
}

/// What the scheduler and the controller manager have in common.
fn client_flags(kubeconfig: &str) -> String {
    format!(
        "kubeconfig={kubeconfig} authentication-kubeconfig={kubeconfig} \
         authorization-kubeconfig={kubeconfig} bind-address={LOOPBACK} leader-elect=true"
    )
}

fn flag_name(flag: &str) -> &str {
    flag.split_once('=').map_or(flag, |(name, _)| name)
}

fn requests(component: ComponentName) -> Value {
    match component {
        ComponentName::Etcd => json!({"cpu": "100m", "memory": "100Mi"}),
        ComponentName::KubeApiserver => json!({"cpu": "250m"}),
        ComponentName::KubeControllerManager => json!({"cpu": "200m"}),
        _ => json!({"cpu": "100m"}),
    }
}

pub fn path(component: ComponentName) -> [String; 4] {
    let [etc, kubernetes, manifests] = MANIFEST_DIR.map(str::to_owned);
    [etc, kubernetes, manifests, format!("{}.yaml", component.as_str())]
}

pub fn manifest_file(component: ComponentName) -> String {
    format!("/{}", path(component).join("/"))
}
