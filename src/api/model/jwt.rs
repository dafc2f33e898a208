//! Signing and verification of JSON Web Tokens.
//!
//! Source: RFC 7515, RFC 7519. **Simplified:** unless the cluster is given a key pair, the
//! signature is an HMAC with SHA-256 (`HS256`) under a key that comes from the seed, so that the
//! same run issues the same tokens.

use std::fmt::Debug;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{KeyInit, Mac};
use serde::Serialize;
use serde_json::Value;
use sha2::Sha256;

/// The issuer of legacy service account tokens, which are stored in Secrets.
pub const LEGACY_ISSUER: &str = "kubernetes/serviceaccount";
/// The claim names of a legacy token. Source: `pkg/serviceaccount/legacy.go`.
pub const LEGACY_CLAIMS: [&str; 4] = [
    "kubernetes.io/serviceaccount/namespace",
    "kubernetes.io/serviceaccount/secret.name",
    "kubernetes.io/serviceaccount/service-account.name",
    "kubernetes.io/serviceaccount/service-account.uid",
];

/// Automounted tokens are requested with this lifetime, which is extended to a year so that old
/// clients keep working.
/// Source: `WarnOnlyBoundTokenExpirationSeconds`, `ExpirationExtensionSeconds`.
pub const AUTOMOUNT_TTL_SECONDS: i64 = 3607;
pub const EXTENDED_TTL_SECONDS: i64 = 365 * 24 * 3600;

/// A key with its signature algorithm.
pub trait Signer: Debug + Send + Sync {
    /// The JOSE header of its tokens.
    fn header(&self) -> &str;
    fn sign(&self, text: &[u8]) -> Vec<u8>;
    fn verify(&self, text: &[u8], signature: &[u8]) -> bool;
    /// As a JSON Web Key; `None` for a symmetric key.
    fn public_key(&self) -> Option<Value>;
}

/// The key of the issuer of tokens.
#[derive(Clone, Debug)]
pub struct Key(pub Arc<dyn Signer>);

impl Key {
    /// An HMAC key.
    #[must_use]
    pub fn new(bytes: &[u8]) -> Self {
        Self(Arc::new(Hmac(bytes.to_vec())))
    }

    /// Returns a signed token that carries `claims`.
    #[must_use]
    pub fn sign(&self, claims: &impl Serialize) -> String {
        let claims = serde_json::to_vec(claims).expect("claims are plain data");
        let text = format!(
            "{}.{}",
            URL_SAFE_NO_PAD.encode(self.0.header()),
            URL_SAFE_NO_PAD.encode(claims)
        );
        format!("{text}.{}", URL_SAFE_NO_PAD.encode(self.0.sign(text.as_bytes())))
    }

    /// Returns the claims if the signature is valid.
    #[must_use]
    pub fn verify(&self, token: &str) -> Option<Value> {
        let (text, signature) = token.rsplit_once('.')?;
        let signature = URL_SAFE_NO_PAD.decode(signature).ok()?;
        if !self.0.verify(text.as_bytes(), &signature) {
            return None;
        }
        unverified_claims(token)
    }
}

impl Default for Key {
    fn default() -> Self {
        Self::new(&[])
    }
}

/// Keys are equal if one accepts what the other signs.
impl PartialEq for Key {
    fn eq(&self, other: &Self) -> bool {
        self.0.verify(&[], &other.0.sign(&[]))
    }
}

impl Eq for Key {}

#[derive(Debug)]
struct Hmac(Vec<u8>);

impl Signer for Hmac {
    fn header(&self) -> &str {
        r#"{"alg":"HS256","typ":"JWT"}"#
    }

    fn verify(&self, text: &[u8], signature: &[u8]) -> bool {
        self.sign(text) == signature
    }

    fn public_key(&self) -> Option<Value> {
        None
    }

    fn sign(&self, text: &[u8]) -> Vec<u8> {
        let mac = hmac::Hmac::<Sha256>::new_from_slice(&self.0).expect("a key may have any length");
        mac.chain_update(text).finalize().into_bytes().to_vec()
    }
}

#[must_use]
pub fn unverified_claims(token: &str) -> Option<Value> {
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    serde_json::from_slice(&claims).ok()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_signature_is_that_of_the_rfc() {
        // RFC 4231, test case 2.
        let hex: String = Key::new(b"Jefe")
            .0
            .sign(b"what do ya want for nothing?")
            .iter()
            .map(|b| format!("{b:02x}"))
            .collect();
        assert_eq!(hex, "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }

    #[test]
    fn only_what_was_signed_is_recognised() {
        let key = Key::new(b"key");
        let token = key.sign(&json!({"sub": "a"}));
        assert_eq!(key.verify(&token), Some(json!({"sub": "a"})));
        assert_eq!(Key::new(b"other").verify(&token), None);
        assert_eq!(key.verify(&token.replace('.', "x.")), None);
    }
}
