//! The server's certificate, and whom clients trust.

use std::sync::Arc;

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};
pub use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::crypto::{
    WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature,
};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use tokio_rustls::rustls::{
    ClientConfig, DigitallySignedStruct, Error, RootCertStore, ServerConfig, SignatureScheme,
};

use podlab_classroom::protocol::{grouped, normalized};
use podlab_engine::hex;

/// 80 bits of SHA-256: short enough to compare with the projector.
const FINGERPRINT_DIGITS: usize = 20;

/// Which certificates a client accepts.
#[derive(Clone, Debug)]
pub enum Trust {
    /// The authorities of the system, or those in `SSL_CERT_FILE`.
    System,
    /// Only the certificate with this fingerprint.
    Fingerprint(String),
    /// Any certificate: for reading a fingerprint to show to the user.
    Anybody,
}

/// A self-signed certificate and its key, as PEM.
pub fn self_signed(host: &str) -> Result<String> {
    let names = [host.trim_matches(['[', ']']).to_owned(), "localhost".to_owned()];
    let key = podlab_wire::crypto::generate_key()?;
    let certificate = rcgen::CertificateParams::new(names)?.self_signed(&key)?;
    Ok(certificate.pem() + &key.serialize_pem())
}

pub(super) fn fingerprint(certificate: &[u8]) -> String {
    let digits = hex::encode(&Sha256::digest(certificate)).to_uppercase();
    grouped(&digits[..FINGERPRINT_DIGITS])
}

/// Takes a chain and its key in one PEM text. Also returns the fingerprint.
pub fn acceptor(pem: &str) -> Result<(TlsAcceptor, String)> {
    let chain: Vec<_> = CertificateDer::pem_slice_iter(pem.as_bytes()).collect::<Result<_, _>>()?;
    let fingerprint = fingerprint(chain.first().context("no PEM certificate was found")?);
    let key = PrivateKeyDer::from_pem_slice(pem.as_bytes())
        .context("no PEM private key was found; specify its file with --tls-key")?;

    let builder = ServerConfig::builder_with_provider(podlab_wire::crypto::provider())
        .with_safe_default_protocol_versions()?;
    let mut config = builder.with_no_client_auth().with_single_cert(chain, key)?;
    config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
    Ok((Arc::new(config).into(), fingerprint))
}

pub fn client_config(trust: Trust) -> Result<ClientConfig> {
    let provider = podlab_wire::crypto::provider();
    let algorithms = provider.signature_verification_algorithms;
    let builder =
        ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;

    let expected = match trust {
        Trust::System => {
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
            return Ok(builder.with_root_certificates(roots).with_no_client_auth());
        }
        Trust::Fingerprint(expected) => Some(normalized(&expected)),
        Trust::Anybody => None,
    };

    let verifier = Arc::new(FingerprintVerifier { expected, algorithms });
    Ok(builder.dangerous().with_custom_certificate_verifier(verifier).with_no_client_auth())
}

/// Pins a certificate, whoever has signed it. The server still has to prove that it has the key.
#[derive(Debug)]
struct FingerprintVerifier {
    expected: Option<String>,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for FingerprintVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let found = fingerprint(certificate);
        match &self.expected {
            Some(expected) if *expected != normalized(&found) => Err(Error::General(format!(
                "the server's fingerprint is {found}, not {}",
                grouped(expected)
            ))),
            _ => Ok(ServerCertVerified::assertion()),
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
