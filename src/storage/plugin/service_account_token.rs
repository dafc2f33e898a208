//! The token of a service account, projected into a Pod.
//!
//! **Simplified:** it is signed on the node instead of by a TokenRequest, lacks the UID of its account, and is renewed only when
//! its volume is refreshed for another reason.

use serde::Serialize;

use podlab_engine::Seed;
use podlab_machine::VolumeRequest;
use podlab_model::core::ServiceAccountTokenProjection;
use podlab_model::jwt::{AUTOMOUNT_TTL_SECONDS, EXTENDED_TTL_SECONDS, Key};
use podlab_model::{Meta, time};

/// The issuer and default audience. Source: kubeadm's `--service-account-issuer`.
const ISSUER: &str = "https://kubernetes.default.svc.cluster.local";

/// JWT claims. A struct rather than a JSON tree, for speed: every Pod gets a token.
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

#[must_use]
pub fn issue(request: &VolumeRequest<'_>, source: &ServiceAccountTokenProjection, key: &Key) -> String {
    let meta = &request.pod.metadata;
    let namespace = meta.namespace();
    let account = request.pod.spec.service_account_name.as_deref().filter(|name| !name.is_empty()).unwrap_or("default");
    let issued = time::timestamp(request.now).as_second();
    let audience = source.audience.as_deref().filter(|audience| !audience.is_empty()).unwrap_or(ISSUER);
    let expires = issued + source.expiration_seconds.unwrap_or(AUTOMOUNT_TTL_SECONDS);
    let is_extended = source.expiration_seconds == Some(AUTOMOUNT_TTL_SECONDS) && audience == ISSUER;
    let claims = Claims {
        aud: [audience],
        exp: if is_extended { issued + EXTENDED_TTL_SECONDS } else { expires },
        iat: issued,
        iss: ISSUER,
        jti: Seed(issued.unsigned_abs()).stream(&format!("{} {}", meta.uid(), source.path)).uuid(),
        kubernetes: KubernetesClaims {
            namespace,
            node: request.node.map(|node| ObjectRef { name: node.metadata.name(), uid: Some(node.metadata.uid()) }),
            pod: ObjectRef { name: meta.name(), uid: Some(meta.uid()) },
            serviceaccount: ObjectRef { name: account, uid: None },
            warnafter: is_extended.then_some(expires),
        },
        nbf: issued,
        sub: format!("system:serviceaccount:{namespace}:{account}"),
    };
    key.sign(&claims)
}
