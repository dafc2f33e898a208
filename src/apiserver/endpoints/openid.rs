//! The OpenID discovery documents of the issuer of service account tokens.
//!
//! Source: `pkg/serviceaccount/openidmetadata.go`.

use serde_json::{Value, json};

use crate::authentication::ISSUER;

#[must_use]
pub fn configuration(server_address: &str) -> Value {
    json!({
        "issuer": ISSUER,
        "jwks_uri": format!("https://{server_address}/openid/v1/jwks"),
        "response_types_supported": ["id_token"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": ["HS256"],
    })
}

/// Empty, because podlab signs with a symmetric key, which has no public part.
#[must_use]
pub fn key_set() -> Value {
    json!({"keys": []})
}
