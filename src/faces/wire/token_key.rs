//! The key pair with which a served cluster signs the tokens of service accounts: `ES256` of
//! RFC 7518.
//!
//! It is random, because anybody who can reach the port could compute a key that follows from the
//! seed.

use std::io;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::rand::SystemRandom;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED, ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair,
    UnparsedPublicKey,
};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use podlab_model::jwt::{Key, Signer};

#[derive(Debug)]
struct TokenKey {
    pair: EcdsaKeyPair,
    id: String,
    header: String,
}

/// # Errors
/// If the system has no source of random numbers.
pub fn generate() -> io::Result<Key> {
    let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
    let random = SystemRandom::new();
    let document = EcdsaKeyPair::generate_pkcs8(algorithm, &random).ok();
    let pair = document
        .and_then(|document| EcdsaKeyPair::from_pkcs8(algorithm, document.as_ref(), &random).ok());
    let pair = pair.ok_or_else(|| {
        io::Error::other("cannot make a signing key: the system gives no random numbers")
    })?;

    let id = URL_SAFE_NO_PAD.encode(Sha256::digest(pair.public_key()));
    let header = json!({"alg": "ES256", "kid": id}).to_string();
    Ok(Key(Arc::new(TokenKey { pair, id, header })))
}

impl Signer for TokenKey {
    fn header(&self) -> &str {
        &self.header
    }

    fn sign(&self, text: &[u8]) -> Vec<u8> {
        self.pair
            .sign(&SystemRandom::new(), text)
            .expect("the system gave random numbers for the key")
            .as_ref()
            .to_vec()
    }

    fn verify(&self, text: &[u8], signature: &[u8]) -> bool {
        UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, self.pair.public_key())
            .verify(text, signature)
            .is_ok()
    }

    fn public_key(&self) -> Option<Value> {
        // A byte for the format, then both coordinates. Source: SEC 1, 2.3.3.
        let point = &self.pair.public_key().as_ref()[1..];
        let (x, y) = point.split_at(point.len() / 2);
        Some(json!({
            "use": "sig",
            "kty": "EC",
            "kid": self.id,
            "crv": "P-256",
            "alg": "ES256",
            "x": URL_SAFE_NO_PAD.encode(x),
            "y": URL_SAFE_NO_PAD.encode(y),
        }))
    }
}
