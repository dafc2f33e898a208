//! The cryptography of every TLS connection that podlab opens or accepts.

use std::sync::Arc;

use tokio_rustls::rustls::crypto::{CryptoProvider, ring};

/// The algorithms of ring, which has no post-quantum key exchange.
#[must_use]
#[expect(deprecated, reason = "aws-lc-rs, the alternative, adds a large C library to every build")]
pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}
