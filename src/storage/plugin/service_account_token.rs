//! The token of a service account, projected into a Pod.
//!
//! **Not modelled:** the signature. The token has the claims of a real one but declares `alg: none`, and is created on the node
//! instead of by a TokenRequest.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Serialize;

use podlab_machine::VolumeRequest;
use podlab_model::core::ServiceAccountTokenProjection;
use podlab_model::{Meta, time};

/// The issuer and default audience. Source: kubeadm's `--service-account-issuer`.
const ISSUER: &str = "https://kubernetes.default.svc.cluster.local";
/// Source: `pkg/serviceaccount/claims.go` and the admission plugin: 3607 s.
const LIFETIME: i64 = 3607;

/// The header of an unsigned JWT.
const HEADER: &str = r#"{"alg":"none","typ":"JWT"}"#;

/// JWT claims. A struct rather than a JSON tree, for speed: every Pod gets a token.
#[derive(Serialize)]
struct Claims<'a> {
    aud: [&'a str; 1],
    exp: i64,
    iat: i64,
    iss: &'static str,
    #[serde(rename = "kubernetes.io")]
    kubernetes: KubernetesClaims<'a>,
    nbf: i64,
    sub: String,
}

#[derive(Serialize)]
struct KubernetesClaims<'a> {
    namespace: &'a str,
    pod: ObjectRef<'a>,
    serviceaccount: ObjectRef<'a>,
}

#[derive(Serialize)]
struct ObjectRef<'a> {
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    uid: Option<&'a str>,
}

#[must_use]
pub fn issue(request: &VolumeRequest<'_>, source: &ServiceAccountTokenProjection) -> String {
    let meta = &request.pod.metadata;
    let namespace = meta.namespace();
    let account = request.pod.spec.service_account_name.as_deref().filter(|name| !name.is_empty()).unwrap_or("default");
    let issued = time::timestamp(request.now).as_second();
    let audience = source.audience.as_deref().filter(|audience| !audience.is_empty()).unwrap_or(ISSUER);
    let claims = Claims {
        aud: [audience],
        exp: issued + source.expiration_seconds.unwrap_or(LIFETIME),
        iat: issued,
        iss: ISSUER,
        kubernetes: KubernetesClaims {
            namespace,
            pod: ObjectRef { name: meta.name(), uid: Some(meta.uid()) },
            serviceaccount: ObjectRef { name: account, uid: None },
        },
        nbf: issued,
        sub: format!("system:serviceaccount:{namespace}:{account}"),
    };
    // Serialising plain data has no way to fail.
    let claims = serde_json::to_string(&claims).unwrap_or_default();
    let mut token = String::with_capacity(HEADER.len() + claims.len() * 4 / 3 + 8);
    URL_SAFE_NO_PAD.encode_string(HEADER, &mut token);
    token.push('.');
    URL_SAFE_NO_PAD.encode_string(claims, &mut token);
    token.push('.');
    token
}
