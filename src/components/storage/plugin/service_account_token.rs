//! The token of a service account, projected into a Pod.
//!
//! **Simplified:** it is signed on the node instead of by a TokenRequest. The automounted one is
//! renewed only when its volume is refreshed for another reason.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::Seed;
use podlab_machine::VolumeRequest;
use podlab_model::core::{PodSpec, ServiceAccountTokenProjection};
use podlab_model::jwt::{AUTOMOUNT_TTL_SECONDS, EXTENDED_TTL_SECONDS, Key};
use podlab_model::{Meta, time};

/// The issuer and default audience. Source: kubeadm's `--service-account-issuer`.
const ISSUER: &str = "https://kubernetes.default.svc.cluster.local";
/// Source: `maxTTL` in `pkg/kubelet/token`.
const RENEWAL_LATEST_SECONDS: i64 = 24 * 3_600;

/// Finds the UID of a ServiceAccount by its namespace and name.
pub type Accounts<'a> = &'a dyn Fn(&str, &str) -> Option<Arc<str>>;

/// JWT claims.
#[derive(Serialize)]
struct Claims<'a> {
    aud: [&'a str; 1],
    exp: i64,
    iat: i64,
    iss: &'static str,
    jti: String,
    #[serde(rename = "kubernetes.io")]
    kubernetes: KubernetesClaims<'a>,
    nbf: i64,
    sub: String,
}

#[derive(Serialize)]
struct KubernetesClaims<'a> {
    namespace: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<ObjectRef<'a>>,
    pod: ObjectRef<'a>,
    serviceaccount: ObjectRef<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    warnafter: Option<i64>,
}

#[derive(Serialize)]
struct ObjectRef<'a> {
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    uid: Option<&'a str>,
}

/// A token that is not signed yet: every Pod gets one, and few read it.
#[derive(Clone, Debug)]
pub struct Token {
    key: Key,
    source: ServiceAccountTokenProjection,
    /// In Unix seconds.
    issued: i64,
    namespace: Box<str>,
    spec: Arc<PodSpec>,
    pod: BoundObject,
    node: Option<BoundObject>,
    /// `None` if the account is missing, or the backend has no cluster to ask.
    account_uid: Option<Arc<str>>,
}

#[derive(Clone, Debug)]
struct BoundObject {
    name: Arc<str>,
    uid: Arc<str>,
}

impl BoundObject {
    fn new(meta: &impl Meta) -> Self {
        Self { name: meta.shared_name(), uid: meta.shared_uid() }
    }

    fn claim(&self) -> ObjectRef<'_> {
        ObjectRef { name: &self.name, uid: Some(&self.uid) }
    }
}

impl Token {
    /// The user of the Pod, if all its containers name the same one. Source: `FsUserFrom`.
    pub(super) fn owner(&self) -> Option<u32> {
        let of_pod = self.spec.security_context.as_ref().and_then(|context| context.run_as_user);
        let containers =
            self.spec.containers.iter().chain(self.spec.init_containers.iter().flatten());
        let mut users = containers.map(|container| {
            container.security_context.as_ref().and_then(|own| own.run_as_user).or(of_pod)
        });

        let first = users.next()??;
        u32::try_from(first).ok().filter(|_| users.all(|user| user == Some(first)))
    }

    /// Becomes the token `before`, unless 80 % of its lifetime are over. Source: `requiresRefresh`.
    pub(super) fn keep_if_fresh(&mut self, before: &str) {
        let lifetime = self.source.expiration_seconds.unwrap_or(AUTOMOUNT_TTL_SECONDS);
        let renewal = (lifetime - lifetime / 5).min(RENEWAL_LATEST_SECONDS);
        if let Some(claims) = self.key.verify(before)
            && let Some(issued) = claims["iat"].as_i64()
            && self.issued - issued < renewal
        {
            self.issued = issued;
            self.account_uid =
                claims["kubernetes.io"]["serviceaccount"]["uid"].as_str().map(Arc::from);
        }
    }

    pub(crate) fn bind_to_account(&mut self, accounts: Accounts<'_>) {
        self.account_uid = accounts(&self.namespace, self.account());
    }

    fn account(&self) -> &str {
        let name = self.spec.service_account_name.as_deref();
        name.filter(|name| !name.is_empty()).unwrap_or("default")
    }

    #[must_use]
    pub fn new(
        request: &VolumeRequest<'_>,
        source: &ServiceAccountTokenProjection,
        key: &Key,
    ) -> Self {
        Self {
            key: key.clone(),
            source: source.clone(),
            issued: time::timestamp(request.now).as_second(),
            namespace: request.pod.metadata.namespace().into(),
            spec: Arc::clone(&request.pod.spec),
            pod: BoundObject::new(&request.pod.metadata),
            node: request.node.map(|node| BoundObject::new(&node.metadata)),
            account_uid: None,
        }
    }

    #[must_use]
    pub(crate) fn sign(&self) -> String {
        let source = &self.source;
        let issued = self.issued;
        let namespace = &*self.namespace;
        let account = self.account();
        let audience =
            source.audience.as_deref().filter(|audience| !audience.is_empty()).unwrap_or(ISSUER);

        // The automounted token really lasts much longer than it asks for, for clients that never
        // read it again. `warnafter` has the time that was asked for.
        let expires = issued + source.expiration_seconds.unwrap_or(AUTOMOUNT_TTL_SECONDS);
        let is_extended =
            source.expiration_seconds == Some(AUTOMOUNT_TTL_SECONDS) && audience == ISSUER;

        self.key.sign(&Claims {
            aud: [audience],
            exp: if is_extended { issued + EXTENDED_TTL_SECONDS } else { expires },
            iat: issued,
            iss: ISSUER,
            jti: Seed(issued.unsigned_abs())
                .stream(&format!("{} {}", self.pod.uid, source.path))
                .uuid(),
            kubernetes: KubernetesClaims {
                namespace,
                node: self.node.as_ref().map(BoundObject::claim),
                pod: self.pod.claim(),
                serviceaccount: ObjectRef { name: account, uid: self.account_uid.as_deref() },
                warnafter: is_extended.then_some(expires),
            },
            nbf: issued,
            sub: format!("system:serviceaccount:{namespace}:{account}"),
        })
    }
}
