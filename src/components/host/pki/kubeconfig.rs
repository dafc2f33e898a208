//! Client certificates inside kubeconfig files: writing them, moving their dates, and checking them.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_apiserver::User;
use podlab_kubectl::kubeconfig::KeyPair;
use podlab_machine::cri::Certificate;
use podlab_model::yaml;
use podlab_x509::kubeadm::Authority;
use podlab_x509::{KeyPairError, check_key_pair, oid};

use super::files::{CA, KUBELET_CURRENT};
use super::x509;
use crate::node::NodeRef;

/// The key of a certificate inside a kubeconfig.
pub(super) const EMBEDDED: &str = "client-certificate-data:";

/// kubeadm's default `clusterName`.
pub(crate) const CLUSTER_NAME: &str = "kubernetes";

/// client-go's error for a kubeconfig that names no server.
pub const NO_CONFIGURATION: &str = "invalid configuration: no configuration has been provided, try \
                                setting KUBERNETES_MASTER environment variable";

/// `notBefore` and `notAfter`, in Unix seconds.
pub type Validity = (i64, i64);

/// A certificate in PEM, with its private key.
pub(super) fn key_pair(certificate: &Certificate) -> KeyPair {
    let key = x509::key_of(certificate).pem();
    KeyPair { certificate: Arc::new(x509::to_pem(certificate).into()), key: Arc::new(key.into()) }
}

/// The certificate of a client, if the cluster's authority has signed it for that use. Its dates
/// are not looked at.
///
/// # Errors
/// What Go's `tls.X509KeyPair` says of a pair that the client cannot load.
pub fn verify(pair: &KeyPair) -> Result<Option<Certificate>, KeyPairError> {
    let leaf = check_key_pair(&pair.certificate, &pair.key)?;
    let is_accepted = Authority::CLUSTER.has_issued(&leaf) && leaf.fields.allows(oid::CLIENT_AUTH);
    Ok(x509::from_pem(&pair.certificate).filter(|_| is_accepted))
}

/// Whether the cluster's authority is among these, which are in PEM.
pub fn includes_authority(authorities: &[u8]) -> bool {
    Certificate::parse_chain(authorities).iter().any(|one| one.subject == CA.subject)
}

/// A client certificate for a user.
pub fn issue(user: &User, valid: Validity) -> KeyPair {
    // The server adds this group itself.
    let groups = user.groups.iter().filter(|group| &***group != User::AUTHENTICATED);
    let organizations: String = groups.map(|group| format!("O={group}, ")).collect();
    let subject = format!("{organizations}CN={}", user.name);
    key_pair(&Certificate { valid, ..CA.issue(&subject, valid.0) })
}

/// The cluster for which a kubeconfig is written.
#[derive(Clone, Copy)]
pub(crate) struct Target<'a> {
    pub(crate) name: &'a str,
    pub(crate) server: &'a str,
    /// In PEM. Without one, any server is trusted.
    pub(crate) authority: Option<&'a str>,
}

impl<'a> Target<'a> {
    pub(crate) fn new(server: &'a str, authority: &'a str) -> Self {
        Self { name: CLUSTER_NAME, server, authority: Some(authority) }
    }

    /// Source: `CreateBasic` in kubeadm's `util/kubeconfig/kubeconfig.go`.
    pub(crate) fn with_credentials(self, user: &str, credentials: &Value) -> String {
        let context = json!({"cluster": self.name, "user": user});
        self.text(&format!("{user}@{}", self.name), &context, credentials)
    }

    pub(crate) fn with_certificate(self, certificate: &Certificate) -> String {
        let user = certificate.subject.rsplit("CN=").next().unwrap_or_default();
        let pair = key_pair(certificate);
        let credentials = json!({
            "client-certificate-data": STANDARD.encode(&*pair.certificate),
            "client-key-data": STANDARD.encode(&*pair.key),
        });
        self.with_credentials(user, &credentials)
    }

    /// On a machine that joins, it is the kubelet that writes the file, with names of its own.
    /// Source: `writeKubeconfigFromBootstrapping` in `pkg/kubelet/certificate/bootstrap`.
    pub(crate) fn of_joined_kubelet(self) -> String {
        let name = "default-cluster";
        let context = json!({"cluster": name, "namespace": "default", "user": "default-auth"});
        Self { name, ..self }.text("default-context", &context, &rotated_credentials())
    }

    fn text(self, context_name: &str, context: &Value, credentials: &Value) -> String {
        let mut cluster = json!({"server": self.server});
        match self.authority {
            Some(pem) => cluster["certificate-authority-data"] = STANDARD.encode(pem).into(),
            None => cluster["insecure-skip-tls-verify"] = true.into(),
        }
        yaml::write(&json!({
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": self.name, "cluster": cluster}],
            "contexts": [{"name": context_name, "context": context}],
            "current-context": context_name,
            "users": [{"name": context["user"], "user": credentials}],
        }))
    }
}

/// A kubelet's kubeconfig points to a file, which rotation replaces.
pub(super) fn rotated_credentials() -> Value {
    json!({"client-certificate": KUBELET_CURRENT, "client-key": KUBELET_CURRENT})
}

/// A kubeconfig of the machine as a document; `null` if the file is empty.
pub(crate) fn load(node: NodeRef<'_>, file: &str) -> Result<Value, String> {
    let text =
        node.read_file(file).ok_or_else(|| format!("open {file}: no such file or directory"))?;
    let documents = yaml::read(file, &text).map_err(|error| error.to_string())?;
    Ok(documents.into_iter().next().map_or(Value::Null, |document| document.value))
}

/// The settings that the current context names. `what` is `cluster` or `user`.
pub(crate) fn current<'a>(document: &'a mut Value, what: &str) -> Result<&'a mut Value, String> {
    let name = document["current-context"].clone();
    let name = entry(document, "context", &name)?[what].clone();
    entry(document, what, &name)
}

fn entry<'a>(document: &'a mut Value, what: &str, name: &Value) -> Result<&'a mut Value, String> {
    let list = document.get_mut(format!("{what}s")).and_then(Value::as_array_mut);
    let found = list.into_iter().flatten().find(|entry| entry["name"] == *name);
    let settings = found.and_then(|entry| entry.get_mut(what)).filter(|it| it.is_object());
    settings.ok_or_else(|| format!("missing {what} {}", name.as_str().unwrap_or_default()))
}

/// Gives the current context another client certificate with its key, and an authority in PEM.
pub(crate) fn replace_pair(
    document: &mut Value,
    certificate: &Certificate,
    authority: &str,
) -> Result<(), String> {
    current(document, "cluster")?["certificate-authority-data"] = STANDARD.encode(authority).into();

    let pair = key_pair(certificate);
    let user = current(document, "user")?;
    user["client-certificate-data"] = STANDARD.encode(&*pair.certificate).into();
    user["client-key-data"] = STANDARD.encode(&*pair.key).into();
    Ok(())
}

/// Gives the embedded certificates of the cluster's authority other dates, and leaves the rest of
/// the text as it is.
pub fn redate(text: &str, change: &dyn Fn(Validity) -> Validity) -> String {
    let mut result = String::new();
    for line in text.split_inclusive('\n') {
        let data = line.trim().strip_prefix(EMBEDDED).map(str::trim);
        match data.and_then(|data| Some((data, redate_data(data, change)?))) {
            Some((old, new)) => result += &line.replace(old, &new),
            None => result += line,
        }
    }
    result
}

fn redate_data(data: &str, change: &dyn Fn(Validity) -> Validity) -> Option<String> {
    let old = podlab_x509::Certificate::from_pem(&STANDARD.decode(data).ok()?)?;
    let valid = change((old.fields.not_before, old.fields.not_after));
    Some(STANDARD.encode(Authority::CLUSTER.redate(old, valid.into())?.to_pem()))
}
