//! What each built-in signer is willing to sign.
//!
//! Source: `pkg/controller/certificates/signer/signer.go`, `pkg/apis/certificates/helpers.go`.

use podlab_x509::{GeneralName, PublicKey, Request};

pub(super) const CLIENT: &str = "client auth";
pub(super) const SERVER: &str = "server auth";
pub(super) const SIGNATURE: &str = "digital signature";
pub(super) const ENCIPHERMENT: &str = "key encipherment";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Signer {
    ApiServerClient,
    KubeletClient,
    KubeletServing,
}

/// The message of the condition `Failed`. Upstream's API server refuses the first two when the
/// request is created.
#[derive(Debug, thiserror::Error)]
pub(super) enum Refusal {
    #[error("unable to parse csr")]
    Malformed,
    #[error("unable to verify certificate request signature")]
    Forged,

    #[error("invalid usage for client certificate: {0}")]
    InvalidUsage(String),
    #[error("missing required usage for client certificate: {CLIENT}")]
    MissingUsage,
    #[error("usages did not match [{}]", .0.join(" "))]
    OtherUsages([&'static str; 3]),
    #[error("subject organization is not system:nodes")]
    OtherOrganization,
    #[error("subject common name does not begin with system:node:")]
    OtherCommonName,
    #[error("DNS or IP subjectAltName is required")]
    MissingName,
    #[error("{0} subjectAltNames are not allowed")]
    ForbiddenName(&'static str),
}

impl Signer {
    pub(super) fn named(name: &str) -> Option<Self> {
        match name {
            "kubernetes.io/kube-apiserver-client" => Some(Self::ApiServerClient),
            "kubernetes.io/kube-apiserver-client-kubelet" => Some(Self::KubeletClient),
            "kubernetes.io/kubelet-serving" => Some(Self::KubeletServing),
            _ => None,
        }
    }

    pub(super) fn check(self, request: &Request, usages: &[String]) -> Result<(), Refusal> {
        // As in the API server, a signature of another algorithm is taken on trust.
        let can_verify = !matches!(request.key, PublicKey::Other(_));
        if can_verify && !request.is_authentic() {
            return Err(Refusal::Forged);
        }

        match self {
            Self::ApiServerClient => check_client(usages),
            Self::KubeletClient => {
                check_organization(request)?;
                forbid_names(request, &["DNS", "Email", "IP", "URI"])?;
                check_common_name(request)?;
                check_usages(usages, [CLIENT, SIGNATURE, ENCIPHERMENT])
            }
            Self::KubeletServing => {
                check_organization(request)?;
                if !has_name(request, "DNS") && !has_name(request, "IP") {
                    return Err(Refusal::MissingName);
                }
                forbid_names(request, &["Email", "URI"])?;
                check_usages(usages, [SIGNATURE, ENCIPHERMENT, SERVER])?;
                check_common_name(request)
            }
        }
    }
}

fn check_client(usages: &[String]) -> Result<(), Refusal> {
    if let Some(usage) = unlisted(usages, [CLIENT, SIGNATURE, ENCIPHERMENT]) {
        return Err(Refusal::InvalidUsage(usage.clone()));
    }
    if usages.iter().any(|usage| usage == CLIENT) { Ok(()) } else { Err(Refusal::MissingUsage) }
}

/// A kubelet must ask for exactly these, but may leave out the one that only RSA keys have.
fn check_usages(usages: &[String], wanted: [&'static str; 3]) -> Result<(), Refusal> {
    let is_complete =
        wanted.iter().all(|one| *one == ENCIPHERMENT || usages.iter().any(|usage| usage == one));
    let is_exact = is_complete && unlisted(usages, wanted).is_none();
    if is_exact { Ok(()) } else { Err(Refusal::OtherUsages(wanted)) }
}

fn unlisted<'u>(usages: &'u [String], list: [&str; 3]) -> Option<&'u String> {
    usages.iter().find(|usage| !list.contains(&usage.as_str()))
}

fn check_organization(request: &Request) -> Result<(), Refusal> {
    let is_node = request.subject.organizations() == ["system:nodes"];
    if is_node { Ok(()) } else { Err(Refusal::OtherOrganization) }
}

fn check_common_name(request: &Request) -> Result<(), Refusal> {
    let is_node = request.subject.common_name().starts_with("system:node:");
    if is_node { Ok(()) } else { Err(Refusal::OtherCommonName) }
}

fn forbid_names(request: &Request, kinds: &[&'static str]) -> Result<(), Refusal> {
    let found = kinds.iter().find(|kind| has_name(request, kind));
    found.map_or(Ok(()), |kind| Err(Refusal::ForbiddenName(kind)))
}

/// `kind` is the word in the messages.
fn has_name(request: &Request, kind: &str) -> bool {
    request.alternative_names().iter().any(|name| match name {
        GeneralName::Dns(_) => kind == "DNS",
        GeneralName::Ip(_) => kind == "IP",
        GeneralName::Email(_) => kind == "Email",
        GeneralName::Uri(_) => kind == "URI",
        GeneralName::Directory(_) | GeneralName::Other(_) => false,
    })
}
