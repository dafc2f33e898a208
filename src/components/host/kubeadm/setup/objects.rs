//! The objects that kubeadm leaves in a cluster.
//!
//! Source: `phases/{uploadconfig,kubelet,bootstraptoken,copycerts,addons/proxy}`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_engine::hex;
use podlab_model::bootstrap_token::{
    BootstrapToken, CLUSTER_INFO, CLUSTER_INFO_NAMESPACE, KUBECONFIG_KEY, SECRET_PREFIX,
    SECRET_TYPE,
};
use podlab_model::{Kind, Object, yaml};
use podlab_network::CLUSTER_DOMAIN;
use podlab_x509::Digest;

use super::configuration::{Configuration, to_yaml};
use super::documents::PROXY_VERSION;
use super::fields::{CLUSTER, PROXY, TOKEN_GROUP};

/// The group of the administrator in `admin.conf`.
pub const CLUSTER_ADMINS: &str = "kubeadm:cluster-admins";
/// The two add-ons that `kubeadm init` installs.
pub const CORE_DNS: &str = include_str!("../../../../../assets/addons/coredns.yaml");
pub const KUBE_PROXY: &str = include_str!("../../../../../assets/addons/kube-proxy.yaml");

pub(crate) const SYSTEM: &str = "kube-system";
pub(crate) const CLUSTER_MAP: &str = "kubeadm-config";
pub(crate) const KUBELET_MAP: &str = "kubelet-config";
pub(crate) const KUBELET_KEY: &str = "kubelet";
pub(super) const KEYS_SECRET: &str = "kubeadm-certs";

const RBAC: &str = "rbac.authorization.k8s.io/v1";
const NODES: &str = "system:nodes";
const CHECKSUM: &str = "kubeadm.kubernetes.io/component-config.hash";

/// Objects for which `kubeadm init` prints one line.
pub(super) struct Rule {
    pub(super) purpose: &'static str,
    pub(super) objects: Vec<Value>,
}

fn group(name: &str) -> Value {
    json!({"kind": "Group", "name": name})
}

fn user(name: &str) -> Value {
    json!({"kind": "User", "name": name})
}

fn cluster_binding(name: &str, role: &str, subject: Value) -> Value {
    json!({
        "apiVersion": RBAC,
        "kind": "ClusterRoleBinding",
        "metadata": {"name": name},
        "roleRef": {"kind": "ClusterRole", "name": role},
        "subjects": [subject],
    })
}

/// A ConfigMap or a Secret, with a Role and a RoleBinding that let `readers` get it.
fn readable(object: Value, role: &str, readers: &[Value]) -> Vec<Value> {
    let metadata = json!({"name": role, "namespace": object["metadata"]["namespace"]});
    let rule = json!({
        "apiGroups": [""],
        "resources": [if object["kind"] == "Secret" { "secrets" } else { "configmaps" }],
        "resourceNames": [object["metadata"]["name"]],
        "verbs": ["get"],
    });
    vec![
        object,
        json!({"apiVersion": RBAC, "kind": "Role", "metadata": metadata, "rules": [rule]}),
        json!({
            "apiVersion": RBAC,
            "kind": "RoleBinding",
            "metadata": metadata,
            "roleRef": {"kind": "Role", "name": role},
            "subjects": readers,
        }),
    ]
}

fn config_map(namespace: &str, name: &str, key: &str, text: &str) -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": namespace},
        "data": {key: text},
    })
}

pub fn administrators() -> Value {
    cluster_binding(CLUSTER_ADMINS, "cluster-admin", group(CLUSTER_ADMINS))
}

pub(super) fn cluster_configuration(document: &Value) -> Vec<Value> {
    let map = config_map(SYSTEM, CLUSTER_MAP, CLUSTER, &to_yaml(document));
    readable(map, "kubeadm:nodes-kubeadm-config", &[group(TOKEN_GROUP), group(NODES)])
}

/// Source: `componentconfigs/checksums.go`.
fn checksum(map: &Value) -> String {
    let texts = map["data"].as_object().into_iter().flat_map(|data| data.values());
    let text: String = texts.filter_map(Value::as_str).collect();
    format!("sha256:{}", hex::encode(&Digest::Sha256.of(text.as_bytes())))
}

/// Whether a ConfigMap has kubeadm's defaults, and nobody has changed them since.
pub(super) fn has_checksum(map: &Value) -> bool {
    map["metadata"]["annotations"][CHECKSUM] == checksum(map)
}

/// `is_own` says that a user has written a part of the document.
pub(super) fn kubelet_configuration(document: &Value, is_own: bool) -> Vec<Value> {
    let mut map = config_map(SYSTEM, KUBELET_MAP, KUBELET_KEY, &to_yaml(document));
    if !is_own {
        map["metadata"]["annotations"] = json!({CHECKSUM: checksum(&map)});
    }
    readable(map, "kubeadm:kubelet-config", &[group(NODES), group(TOKEN_GROUP)])
}

/// `authority` is in PEM.
pub(super) fn cluster_info(server: &str, authority: &str) -> Vec<Value> {
    let cluster =
        json!({"certificate-authority-data": STANDARD.encode(authority), "server": server});
    let kubeconfig = yaml::write(&json!({
        "apiVersion": "v1",
        "clusters": [{"cluster": cluster, "name": ""}],
        "contexts": null,
        "current-context": "",
        "kind": "Config",
        "users": null,
    }));

    let map = config_map(CLUSTER_INFO_NAMESPACE, CLUSTER_INFO, KUBECONFIG_KEY, &kubeconfig);
    readable(map, "kubeadm:bootstrap-signer-clusterinfo", &[user("system:anonymous")])
}

/// What lets a machine with a token become a node.
pub(super) fn joining_rules() -> Vec<Rule> {
    const GET_NODES: &str = "kubeadm:get-nodes";
    const REQUESTS: &str = "system:certificates.k8s.io:certificatesigningrequests";

    let role = json!({
        "apiVersion": RBAC,
        "kind": "ClusterRole",
        "metadata": {"name": GET_NODES},
        "rules": [{"apiGroups": [""], "resources": ["nodes"], "verbs": ["get"]}],
    });
    vec![
        Rule {
            purpose: "Node Bootstrap tokens to get nodes",
            objects: vec![role, cluster_binding(GET_NODES, GET_NODES, group(TOKEN_GROUP))],
        },
        Rule {
            purpose: "Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials",
            objects: vec![cluster_binding(
                "kubeadm:kubelet-bootstrap",
                "system:node-bootstrapper",
                group(TOKEN_GROUP),
            )],
        },
        Rule {
            purpose: "the csrapprover controller automatically approve CSRs from a Node Bootstrap Token",
            objects: vec![cluster_binding(
                "kubeadm:node-autoapprove-bootstrap",
                &format!("{REQUESTS}:nodeclient"),
                group(TOKEN_GROUP),
            )],
        },
        Rule {
            purpose: "certificate rotation for all node client certificates in the cluster",
            objects: vec![cluster_binding(
                "kubeadm:node-autoapprove-certificate-rotation",
                &format!("{REQUESTS}:selfnodeclient"),
                group(NODES),
            )],
        },
        Rule {
            purpose: "the API server kubelet client certificate to access the kubelet API",
            objects: vec![cluster_binding(
                "kubeadm:apiserver-kubelet-client",
                "system:kubelet-api-admin",
                user("kube-apiserver-kubelet-client"),
            )],
        },
    ]
}

pub(super) fn token_secret(token: &BootstrapToken) -> Value {
    let mut data = json!({"token-id": token.id, "token-secret": token.secret});
    if !token.description.is_empty() {
        data["description"] = token.description.as_str().into();
    }
    if let Some(end) = token.expires {
        data["expiration"] = format!("{end:.0}").into();
    }
    for usage in &token.usages {
        data[format!("usage-bootstrap-{usage}")] = "true".into();
    }
    if !token.groups.is_empty() {
        data["auth-extra-groups"] = token.groups.join(",").into();
    }

    json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": format!("{SECRET_PREFIX}{}", token.id), "namespace": SYSTEM},
        "type": SECRET_TYPE,
        "stringData": data,
    })
}

/// It is deleted with `owner`, the Secret of a token. The values of `data` are in base64.
pub(super) fn shared_keys(data: &Value, owner: &Value) -> Vec<Value> {
    let owner = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "name": owner["metadata"]["name"],
        "uid": owner["metadata"]["uid"],
        "controller": true,
        "blockOwnerDeletion": true,
    });
    let secret = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": KEYS_SECRET, "namespace": SYSTEM, "ownerReferences": [owner]},
        "data": data,
    });
    readable(secret, "kubeadm:kubeadm-certs", &[group(TOKEN_GROUP)])
}

/// `stored` is a ConfigMap whose `config.conf` stays.
pub(super) fn kube_proxy(
    configuration: &Configuration,
    server: &str,
    stored: Option<&Value>,
) -> Vec<Value> {
    const NAME: &str = "kube-proxy";
    const SECRETS: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

    let settings = yaml::write(&json!({
        "apiVersion": PROXY_VERSION,
        "kind": PROXY,
        "clientConnection": {"kubeconfig": "/var/lib/kube-proxy/kubeconfig.conf"},
        "clusterCIDR": configuration.pod_subnet().unwrap_or(""),
        "mode": configuration.proxy_mode,
    }));
    let cluster = json!({"certificate-authority": format!("{SECRETS}/ca.crt"), "server": server});
    let context = json!({"cluster": "default", "namespace": "default", "user": "default"});
    let kubeconfig = yaml::write(&json!({
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "default", "cluster": cluster}],
        "contexts": [{"name": "default", "context": context}],
        "current-context": "default",
        "users": [{"name": "default", "user": {"tokenFile": format!("{SECRETS}/token")}}],
    }));

    let bundled = parse_manifest(KUBE_PROXY);
    let [mut map, mut set] = [&bundled[0], &bundled[1]].map(Object::to_value);
    let settings = stored.map_or(settings.into(), |map| map["data"]["config.conf"].clone());
    map["data"] = json!({"config.conf": settings, "kubeconfig.conf": kubeconfig});
    set["spec"]["template"]["spec"]["serviceAccountName"] = NAME.into();

    let metadata = json!({"name": NAME, "namespace": SYSTEM});
    let account = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata});
    let subject = json!({"kind": "ServiceAccount", "name": NAME, "namespace": SYSTEM});
    let binding = cluster_binding("kubeadm:node-proxier", "system:node-proxier", subject);
    [readable(map, NAME, &[group(TOKEN_GROUP)]), vec![account, binding, set]].concat()
}

pub(super) fn core_dns(domain: &str) -> Vec<Value> {
    parse_manifest(&CORE_DNS.replace(CLUSTER_DOMAIN, domain)).iter().map(Object::to_value).collect()
}

/// Parses a bundled manifest, skipping invalid documents.
pub fn parse_manifest(manifest: &str) -> Vec<Object> {
    let documents = yaml::read("addon.yaml", manifest).unwrap_or_default();
    documents
        .into_iter()
        .filter_map(|yaml::Document { value, .. }| {
            let kind = Kind::from_gvk(value["apiVersion"].as_str()?, value["kind"].as_str()?)?;
            Object::from_value(kind, value, &mut Vec::new()).ok()
        })
        .collect()
}
