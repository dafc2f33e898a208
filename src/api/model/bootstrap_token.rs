//! Bootstrap tokens, with which a new machine and the cluster come to trust each other. Each is a
//! Secret in `kube-system`.
//!
//! Source: `k8s.io/cluster-bootstrap/token/{api,util,jws}`.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::core::Secret;
use crate::time::Timestamp;
use crate::{Meta, jwt};

pub const SECRET_TYPE: &str = "bootstrap.kubernetes.io/token";
pub const NAMESPACE: &str = "kube-system";
/// The name of a token's Secret is this and its ID.
pub const SECRET_PREFIX: &str = "bootstrap-token-";
/// The group of everybody who logs in with such a token.
pub const GROUP: &str = "system:bootstrappers";
pub const AUTHENTICATION: &str = "authentication";
pub const SIGNING: &str = "signing";

/// The ConfigMap that tells a new machine where the cluster is.
pub const CLUSTER_INFO: &str = "cluster-info";
pub const CLUSTER_INFO_NAMESPACE: &str = "kube-public";
pub const KUBECONFIG_KEY: &str = "kubeconfig";
/// The key of a token's signature there is this and its ID.
pub const SIGNATURE_PREFIX: &str = "jws-kubeconfig-";

pub const ID_LENGTH: usize = 6;
pub const SECRET_LENGTH: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BootstrapToken {
    /// The public part.
    pub id: String,
    pub secret: String,
    pub description: String,
    pub expires: Option<Timestamp>,
    pub usages: Vec<String>,
    /// In addition to [`GROUP`].
    pub groups: Vec<String>,
}

impl BootstrapToken {
    /// Reads `abcdef.0123456789abcdef`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (id, secret) = text.split_once('.')?;
        let is_valid = is_id(id) && secret.len() == SECRET_LENGTH && is_in_alphabet(secret);
        is_valid.then(|| Self { id: id.to_owned(), secret: secret.to_owned(), ..Self::default() })
    }

    /// `None` unless the Secret is a well-formed token.
    #[must_use]
    pub fn of(secret: &Secret) -> Option<Self> {
        let id = secret.metadata.name().strip_prefix(SECRET_PREFIX)?;
        if !is_token(secret) || field(secret, "token-id") != id {
            return None;
        }

        let mut token = Self::parse(&format!("{id}.{}", field(secret, "token-secret")))?;
        token.description = field(secret, "description");
        token.expires = expiration(secret);

        for usage in [AUTHENTICATION, SIGNING] {
            if field(secret, &format!("usage-bootstrap-{usage}")) == "true" {
                token.usages.push(usage.to_owned());
            }
        }
        let groups = field(secret, "auth-extra-groups");
        token.groups = groups.split(',').filter(|it| !it.is_empty()).map(str::to_owned).collect();
        Some(token)
    }

    #[must_use]
    pub fn text(&self) -> String {
        format!("{}.{}", self.id, self.secret)
    }

    #[must_use]
    pub fn is_good_for(&self, usage: &str, now: Timestamp) -> bool {
        self.usages.iter().any(|own| own == usage) && self.expires.is_none_or(|end| now < end)
    }

    /// A JSON Web Signature of the text, without the text.
    #[must_use]
    pub fn sign(&self, text: &str) -> String {
        let header = URL_SAFE_NO_PAD.encode(format!(r#"{{"alg":"HS256","kid":"{}"}}"#, self.id));
        let signed = format!("{header}.{}", URL_SAFE_NO_PAD.encode(text));
        let signature = jwt::Key::new(self.secret.as_bytes()).0.sign(signed.as_bytes());
        format!("{header}..{}", URL_SAFE_NO_PAD.encode(signature))
    }
}

#[must_use]
pub fn is_id(text: &str) -> bool {
    text.len() == ID_LENGTH && is_in_alphabet(text)
}

/// Whether a token may put its user into this group.
#[must_use]
pub fn is_valid_group(group: &str) -> bool {
    let name = group.strip_prefix("system:bootstrappers:").unwrap_or_default();
    (1..=256).contains(&name.len())
        && !name.ends_with([':', '-'])
        && name.split([':', '-']).all(is_in_alphabet)
}

/// Whether a Secret is meant as a token.
#[must_use]
pub fn is_token(secret: &Secret) -> bool {
    secret.type_.as_deref() == Some(SECRET_TYPE) && secret.metadata.namespace() == NAMESPACE
}

/// A time that cannot be read counts as long past.
#[must_use]
pub fn expiration(secret: &Secret) -> Option<Timestamp> {
    let text = field(secret, "expiration");
    (!text.is_empty()).then(|| text.parse().unwrap_or(Timestamp::UNIX_EPOCH))
}

fn is_in_alphabet(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
}

fn field(secret: &Secret, key: &str) -> String {
    let value = secret.data.as_ref().and_then(|data| data.get(key));
    value.map_or_else(String::new, |value| String::from_utf8_lossy(&value.0).into_owned())
}
