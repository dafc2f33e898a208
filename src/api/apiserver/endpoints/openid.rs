//! The OpenID discovery documents of the issuer of service account tokens.
//!
//! Source: `pkg/serviceaccount/openidmetadata.go`.

use serde_json::{Value, json};

use crate::authentication::ISSUER;

#[must_use]
pub fn configuration(server_address: &str, public_key: Option<Value>) -> Value {
    let algorithm = public_key.map_or(json!("HS256"), |key| key["alg"].clone());
    json!({
        "issuer": ISSUER,
        "jwks_uri": format!("https://{server_address}/openid/v1/jwks"),
        "response_types_supported": ["id_token"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": [algorithm],
    })
}

/// Empty for a symmetric key, which has no public part.
#[must_use]
pub fn key_set(public_key: Option<Value>) -> Value {
    json!({"keys": public_key.as_slice()})
}
