//! The fields of kubeadm's configuration: their defaults, and which of them podlab honours.
//!
//! Source: `apis/kubeadm/v1beta4/{types,defaults}.go`.

use serde_json::{Value, json};

use podlab_engine::go_parse;
use podlab_model::json_error;
use podlab_model::time::Timestamp;
use podlab_model::version::Version;

use super::workflow::{Attempt, Failure};
use crate::manifests::DATA_DIR;
use crate::pki::kubeconfig::CLUSTER_NAME;
pub(super) use crate::pki::loading::PKI;

pub(super) const OUTPUT_VERSION: &str = "output.kubeadm.k8s.io/v1alpha3";
pub(super) const API_VERSION: &str = "kubeadm.k8s.io/v1beta4";
pub(super) const INIT: &str = "InitConfiguration";
pub(super) const JOIN: &str = "JoinConfiguration";
pub(super) const CLUSTER: &str = "ClusterConfiguration";
pub(super) const PROXY: &str = "KubeProxyConfiguration";

pub(super) const CRI_SOCKET: &str = "unix:///var/run/containerd/containerd.sock";
pub(super) const TOKEN_GROUP: &str = "system:bootstrappers:kubeadm:default-node-token";
const SAMPLE_TOKEN: &str = "abcdef.0123456789abcdef";

// `path:type` has its effect. `path=type` may only have its default.
const NODE_FIELDS: &str = "skipPhases:[]string dryRun=bool patches=v1beta4.Patches \
    nodeRegistration.name:string nodeRegistration.criSocket:string \
    nodeRegistration.taints:[]v1.Taint nodeRegistration.ignorePreflightErrors:[]string \
    nodeRegistration.imagePullPolicy:string nodeRegistration.imagePullSerial=bool \
    nodeRegistration.kubeletExtraArgs:[]v1beta4.Arg \
    timeouts.controlPlaneComponentHealthCheck:duration timeouts.discovery:duration \
    timeouts.etcdAPICall:duration timeouts.kubeletHealthCheck:duration \
    timeouts.kubernetesAPICall:duration timeouts.tlsBootstrap:duration \
    timeouts.upgradeManifests:duration";
const INIT_FIELDS: &str = "bootstrapTokens:[]v1.BootstrapToken certificateKey:string \
    localAPIEndpoint.advertiseAddress:string localAPIEndpoint.bindPort=int32";
const JOIN_FIELDS: &str = "caCertPath=string discovery.file=v1beta4.FileDiscovery \
    discovery.tlsBootstrapToken:string discovery.bootstrapToken.token:string \
    discovery.bootstrapToken.apiServerEndpoint:string discovery.bootstrapToken.caCertHashes:[]string \
    discovery.bootstrapToken.unsafeSkipCAVerification:bool controlPlane.certificateKey:string \
    controlPlane.localAPIEndpoint.advertiseAddress:string controlPlane.localAPIEndpoint.bindPort=int32";
const CLUSTER_FIELDS: &str = "kubernetesVersion:string controlPlaneEndpoint:string \
    networking.podSubnet:string networking.serviceSubnet=string networking.dnsDomain=string \
    apiServer.certSANs:[]string apiServer.extraArgs:[]v1beta4.Arg apiServer.extraEnvs=[]v1beta4.EnvVar \
    apiServer.extraVolumes:[]v1beta4.HostPathMount controllerManager.extraArgs:[]v1beta4.Arg \
    controllerManager.extraVolumes:[]v1beta4.HostPathMount controllerManager.extraEnvs=[]v1beta4.EnvVar \
    scheduler.extraArgs:[]v1beta4.Arg scheduler.extraVolumes:[]v1beta4.HostPathMount \
    scheduler.extraEnvs=[]v1beta4.EnvVar etcd.external=v1beta4.ExternalEtcd etcd.local.dataDir=string \
    etcd.local.extraArgs:[]v1beta4.Arg etcd.local.extraEnvs=[]v1beta4.EnvVar \
    etcd.local.imageRepository=string etcd.local.imageTag=string etcd.local.peerCertSANs=[]string \
    etcd.local.serverCertSANs=[]string dns.disabled:bool dns.imageRepository=string \
    dns.imageTag=string proxy.disabled:bool caCertificateValidityPeriod=duration \
    certificateValidityPeriod=duration certificatesDir=string clusterName:string \
    encryptionAlgorithm=string featureGates=map[string]bool imageRepository=string";

/// The fields of the items of lists, by the type of the item.
const ITEM_FIELDS: [(&str, &str); 4] = [
    ("v1beta4.Arg", "name:string value:string"),
    (
        "v1beta4.HostPathMount",
        "name:string hostPath:string mountPath:string pathType:string readOnly:bool",
    ),
    ("v1.Taint", "key:string value:string effect:string timeAdded:time"),
    (
        "v1.BootstrapToken",
        "token:string description:string ttl:duration expires:time usages:[]string groups:[]string",
    ),
];

/// The name that Go has for the struct in a field.
fn struct_name(field: &str) -> &'static str {
    match field {
        "apiServer" => "APIServer",
        "bootstrapToken" => "BootstrapTokenDiscovery",
        "controlPlane" => "JoinControlPlane",
        "controllerManager" | "scheduler" => "ControlPlaneComponent",
        "discovery" => "Discovery",
        "dns" => "DNS",
        "etcd" => "Etcd",
        "local" => "LocalEtcd",
        "localAPIEndpoint" => "APIEndpoint",
        "networking" => "Networking",
        "nodeRegistration" => "NodeRegistrationOptions",
        "proxy" => "Proxy",
        "timeouts" => "Timeouts",
        _ => unreachable!("{field} has no fields in the lists above"),
    }
}

fn timeouts() -> Value {
    json!({
        "controlPlaneComponentHealthCheck": "4m0s",
        "discovery": "5m0s",
        "etcdAPICall": "2m0s",
        "kubeletHealthCheck": "4m0s",
        "kubernetesAPICall": "1m0s",
        "tlsBootstrap": "5m0s",
        "upgradeManifests": "5m0s",
    })
}

/// An `InitConfiguration` or a `JoinConfiguration` in which nothing is chosen.
pub(super) fn node_defaults(kind: &str, name: &str) -> Value {
    let mut document = json!({
        "apiVersion": API_VERSION,
        "kind": kind,
        "nodeRegistration": {
            "criSocket": CRI_SOCKET,
            "imagePullPolicy": "IfNotPresent",
            "imagePullSerial": true,
            "name": name,
            "taints": null,
        },
        "timeouts": timeouts(),
    });
    if kind == JOIN {
        document["caCertPath"] = format!("{PKI}/ca.crt").into();
    } else {
        document["localAPIEndpoint"] = json!({"bindPort": 6443});
    }
    document
}

pub(super) fn cluster_defaults(version: Version, domain: &str) -> Value {
    json!({
        "apiServer": {},
        "apiVersion": API_VERSION,
        "caCertificateValidityPeriod": "87600h0m0s",
        "certificateValidityPeriod": "8760h0m0s",
        "certificatesDir": PKI,
        "clusterName": CLUSTER_NAME,
        "controllerManager": {},
        "dns": {},
        "encryptionAlgorithm": "RSA-2048",
        "etcd": {"local": {"dataDir": DATA_DIR}},
        "imageRepository": "registry.k8s.io",
        "kind": CLUSTER,
        "kubernetesVersion": version.to_string(),
        "networking": {"dnsDomain": domain, "serviceSubnet": "10.96.0.0/12"},
        "proxy": {},
        "scheduler": {},
    })
}

/// What `kubeadm config print init-defaults` begins with; its placeholders are to be replaced.
pub(super) fn init_sample() -> Value {
    let mut document = node_defaults(INIT, "node");
    document["localAPIEndpoint"]["advertiseAddress"] = "1.2.3.4".into();
    document["bootstrapTokens"] = json!([{
        "groups": [TOKEN_GROUP],
        "token": SAMPLE_TOKEN,
        "ttl": "24h0m0s",
        "usages": ["signing", "authentication"],
    }]);
    document
}

pub(super) fn join_sample(name: &str) -> Value {
    let mut document = node_defaults(JOIN, name);
    document["discovery"] = json!({
        "bootstrapToken": {
            "apiServerEndpoint": "kube-apiserver:6443",
            "token": SAMPLE_TOKEN,
            "unsafeSkipCAVerification": true,
        },
        "tlsBootstrapToken": SAMPLE_TOKEN,
    });
    document
}

/// Lays documents of one kind over another, field by field.
pub(super) struct Overlay<'a> {
    kind: &'a str,
    fields: Vec<&'static str>,
    /// The paths that kubeadm does not know.
    pub(super) unknown: Vec<String>,
    /// Whether a field without an effect may differ from its default.
    pub(super) is_lenient: bool,
    /// The paths of the fields that have done so.
    pub(super) ineffective: Vec<String>,
}

impl<'a> Overlay<'a> {
    pub(super) fn new(kind: &'a str) -> Self {
        let lists = match kind {
            INIT => [NODE_FIELDS, INIT_FIELDS],
            JOIN => [NODE_FIELDS, JOIN_FIELDS],
            _ => [CLUSTER_FIELDS, ""],
        };
        let fields = lists.into_iter().flat_map(str::split_whitespace).collect();
        Self { kind, fields, unknown: Vec::new(), is_lenient: false, ineffective: Vec::new() }
    }

    /// `prefix` is empty, or the path of both values with a dot after it.
    pub(super) fn apply(&mut self, base: &mut Value, given: &Value, prefix: &str) -> Attempt {
        let parent = prefix.split('.').rev().nth(1).map_or(self.kind, |field| struct_name(field));
        for (name, value) in given.as_object().into_iter().flatten() {
            let path = format!("{prefix}{name}");
            if value.is_null() || path == "apiVersion" || path == "kind" {
                continue;
            }

            // A key with a dot must not pass for a path.
            let mut rests = self.fields.iter().copied().filter_map(|it| it.strip_prefix(&path));
            let rest = rests.find(|rest| rest.starts_with([':', '=', '.']));
            match rest.filter(|_| !name.contains(['.', ':', '='])) {
                None => self.unknown.push(path),
                Some(rest) if rest.starts_with('.') => {
                    self.check_type(
                        parent,
                        &path,
                        &format!("v1beta4.{}", struct_name(name)),
                        value,
                    )?;
                    if base[name].is_null() {
                        base[name] = json!({});
                    }
                    self.apply(&mut base[name], value, &format!("{path}."))?;
                }
                Some(rest) => {
                    self.check_type(parent, &path, &rest[1..], value)?;
                    // As in Go, an empty text is one that was not given.
                    if value == "" {
                        continue;
                    }
                    if rest.starts_with('=') {
                        match check_default(&path, &base[name], value) {
                            Ok(()) => continue,
                            Err(_) if self.is_lenient => self.ineffective.push(path),
                            Err(refusal) => return Err(refusal),
                        }
                    }
                    base[name] = value.clone();
                }
            }
        }
        Ok(())
    }

    /// `parent` is the struct that has the field at `path`.
    fn check_type(
        &mut self,
        parent: &str,
        path: &str,
        wanted: &str,
        value: &Value,
    ) -> Result<(), String> {
        if let (Some(wanted), Some(items)) = (wanted.strip_prefix("[]"), value.as_array()) {
            for (index, item) in items.iter().enumerate() {
                self.check_type(parent, path, wanted, item)?;
                self.check_item(path, index, wanted, item)?;
            }
            return Ok(());
        }

        let found = json_error::type_name(value);
        let fits = match (wanted, value) {
            (_, Value::Null) => true,
            ("duration", Value::String(text)) => return go_parse::duration(text).map(drop),
            ("time", Value::String(text)) => return parse_time(text).map(drop),
            ("int32", _) => value.as_i64().is_some_and(|number| i32::try_from(number).is_ok()),
            ("string" | "bool" | "duration" | "time", _) => found == wanted,
            _ => !wanted.starts_with("[]") && value.is_object(),
        };
        if fits {
            return Ok(());
        }

        let wanted = if matches!(wanted, "duration" | "time") { "string" } else { wanted };
        Err(json_error::field_mismatch(value, &format!("{parent}.{path}"), wanted))
    }

    fn check_item(
        &mut self,
        list: &str,
        index: usize,
        type_name: &str,
        item: &Value,
    ) -> Result<(), String> {
        let Some((_, fields)) = ITEM_FIELDS.into_iter().find(|(known, _)| *known == type_name)
        else {
            return Ok(());
        };
        let (_, parent) = type_name.split_once('.').expect("it has a package");

        for (name, value) in item.as_object().into_iter().flatten() {
            match fields.split(' ').find_map(|field| field.strip_prefix(&format!("{name}:"))) {
                Some(wanted) => {
                    self.check_type(parent, &format!("{list}.{name}"), wanted, value)?
                }
                None => self.unknown.push(format!("{list}[{index}].{name}")),
            }
        }
        Ok(())
    }
}

/// In the format of RFC 3339.
pub(super) fn parse_time(text: &str) -> Result<Timestamp, String> {
    let is_strict = text.get(10..11) == Some("T") && text.get(16..17) == Some(":");
    text.parse().ok().filter(|_| is_strict).ok_or_else(|| {
        format!(
            "parsing time {text:?} as \"2006-01-02T15:04:05Z07:00\": cannot parse {text:?} as \"2006\""
        )
    })
}

fn check_default(path: &str, default: &Value, given: &Value) -> Attempt {
    // The endpoint of a joining machine has no defaults until it is named.
    let default = if path.ends_with(".bindPort") { &json!(6443) } else { default };
    let span = |value: &Value| go_parse::duration(value.as_str()?).ok();
    let is_default = match path {
        // These choose a mode by being there.
        "etcd.external" | "discovery.file" => false,
        _ if path.ends_with("ValidityPeriod") => span(given) == span(default),
        _ if default.is_null() => [json!({}), json!([]), json!(false)].contains(given),
        _ => given == default || given == 0,
    };
    if is_default {
        return Ok(());
    }

    let choice = if default.is_null() { "leave it out".into() } else { format!("it is {default}") };
    Err(Failure::NotModelled(format!(
        "{path} {given} is not modelled; in podlab's clusters {choice}"
    )))
}
