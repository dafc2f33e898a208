//! The cryptography of every TLS connection that podlab opens or accepts.

use std::sync::Arc;

use rcgen::{KeyPair, PKCS_ECDSA_P256_SHA256};
use tokio_rustls::rustls::crypto::{CryptoProvider, ring};

/// The algorithms of ring, which has no post-quantum key exchange.
#[must_use]
#[expect(deprecated, reason = "aws-lc-rs, the alternative, adds a large C library to every build")]
pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// A new key for a certificate. The algorithm is named because rcgen's default changes between
/// releases, and [`Authority`](crate::authority::Authority) writes it into what it signs.
///
/// # Errors
/// If the system has no source of random numbers.
pub fn generate_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)
}
