//! TLS and admin credentials: a private CA, the server certificate, and the administrator's client
//! certificate and token. All are generated for each run and are exported only through the
//! kubeconfig.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::hex;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DistinguishedName, DnType,
    ExtendedKeyUsagePurpose, IsCa, KeyUsagePurpose, SanType,
};
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, ServerConfig};

use super::authority::Authority;
use super::crypto;

/// The user that the kubeconfig names. Source: kubeadm's `admin.conf`.
pub const ADMIN: &str = "kubernetes-admin";
/// Its groups. Source: kubeadm puts it into `kubeadm:cluster-admins`; `system:masters` is what
/// `super-admin.conf` has, and needs no binding.
pub(crate) const ADMIN_GROUPS: [&str; 2] = ["system:masters", "system:authenticated"];

/// The credentials of one run.
pub struct Identity {
    /// The CA certificate, PEM.
    pub ca: String,
    /// The administrator's certificate, PEM.
    pub client_certificate: String,
    /// Its key, PEM.
    pub client_key: String,
    /// The administrator's token.
    pub token: String,
    pub tls: Arc<ServerConfig>,
    pub authority: Arc<Authority>,
}

#[derive(Debug, thiserror::Error)]
pub enum IdentityError {
    #[error("cannot make a certificate: {0}")]
    Certificate(#[from] rcgen::Error),
    #[error("cannot set TLS up: {0}")]
    Tls(String),
    #[error("the system gives no random numbers: {0}")]
    Random(getrandom::Error),
}

impl Identity {
    /// New credentials for a server that is reached at `address`.
    ///
    /// # Errors
    /// If the system's random number generator fails.
    pub fn new(address: IpAddr) -> Result<Self, IdentityError> {
        let ca = CertifiedIssuer::self_signed(ca_params(), crypto::generate_key()?)?;

        let server_key = crypto::generate_key()?;
        let server = server_params(address)?.signed_by(&server_key, &ca)?;
        let client_key = crypto::generate_key()?;
        let client = client_params().signed_by(&client_key, &ca)?;
        let tls = tls_config(ca.der().clone(), server.der().clone(), server_key.serialize_der())?;

        Ok(Self {
            ca: ca.pem(),
            client_certificate: client.pem(),
            client_key: client_key.serialize_pem(),
            token: random_token()?,
            tls,
            authority: Arc::new(Authority(ca)),
        })
    }
}

fn distinguished_name(organisations: &[&str], name: &str) -> DistinguishedName {
    let mut names = DistinguishedName::new();
    for organisation in organisations {
        names.push(DnType::OrganizationName, *organisation);
    }
    names.push(DnType::CommonName, name);
    names
}

fn ca_params() -> CertificateParams {
    let mut params = CertificateParams::default();
    params.distinguished_name = distinguished_name(&[], "kubernetes");
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::DigitalSignature];
    params
}

fn server_params(address: IpAddr) -> Result<CertificateParams, rcgen::Error> {
    let names = [
        "localhost",
        "kubernetes",
        "kubernetes.default",
        "kubernetes.default.svc",
        "kubernetes.default.svc.cluster.local",
    ];

    let mut params = CertificateParams::new(names.map(str::to_owned).to_vec())?;
    params.subject_alt_names.push(SanType::IpAddress(IpAddr::from([127, 0, 0, 1])));
    if !address.is_unspecified() {
        params.subject_alt_names.push(SanType::IpAddress(address));
    }

    params.distinguished_name = distinguished_name(&[], "kube-apiserver");
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    Ok(params)
}

fn client_params() -> CertificateParams {
    let mut params = CertificateParams::default();
    params.distinguished_name = distinguished_name(&ADMIN_GROUPS[..1], ADMIN);
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
    params
}

fn tls_config(
    ca: CertificateDer<'static>,
    certificate: CertificateDer<'static>,
    key: Vec<u8>,
) -> Result<Arc<ServerConfig>, IdentityError> {
    let provider = crypto::provider();
    let mut roots = RootCertStore::empty();
    roots.add(ca).map_err(tls_error)?;

    // A client without a certificate may still have a token.
    let verifier =
        WebPkiClientVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider))
            .allow_unauthenticated()
            .build()
            .map_err(tls_error)?;

    let key = PrivateKeyDer::try_from(key).map_err(tls_error)?;
    let mut config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(tls_error)?
        .with_client_cert_verifier(verifier)
        .with_single_cert(vec![certificate], key)
        .map_err(tls_error)?;

    config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
    Ok(Arc::new(config))
}

fn tls_error(error: impl ToString) -> IdentityError {
    IdentityError::Tls(error.to_string())
}

/// 32 random bytes in hexadecimal digits.
fn random_token() -> Result<String, IdentityError> {
    let mut bytes = [0_u8; 32];
    getrandom::fill(&mut bytes).map_err(IdentityError::Random)?;
    Ok(hex::encode(&bytes))
}
