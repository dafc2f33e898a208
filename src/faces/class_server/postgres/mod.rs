//! The address of a PostgreSQL, with the meaning that libpq gives to its parameters.

mod certificate;
mod syntax;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result, bail, ensure};
use tokio_postgres::Config;
use tokio_postgres::config::{Host, SslMode};
use tokio_postgres_rustls::MakeRustlsConnect;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

use certificate::{Authorities, Check, Verifier, read_certificates};
use syntax::Parameters;
pub(super) use syntax::parameters;

/// Parameters, and the variables that stand in for them.
const VARIABLES: [(&str, &str); 9] = [
    ("host", "PGHOST"),
    ("port", "PGPORT"),
    ("dbname", "PGDATABASE"),
    ("user", "PGUSER"),
    ("password", "PGPASSWORD"),
    ("sslmode", "PGSSLMODE"),
    ("sslrootcert", "PGSSLROOTCERT"),
    ("sslcert", "PGSSLCERT"),
    ("sslkey", "PGSSLKEY"),
];

pub(super) struct Address {
    pub config: Config,
    check: Check,
    identity: Option<ClientIdentity>,
}

/// The files of `sslcert` and `sslkey`.
struct ClientIdentity {
    certificate: PathBuf,
    key: PathBuf,
}

/// The configuration can say only that TLS is required, which is taken in the strictest sense.
impl From<Config> for Address {
    fn from(config: Config) -> Self {
        let is_required = config.get_ssl_mode() == SslMode::Require;
        let check =
            if is_required { Check::AuthorityAndName(Authorities::System) } else { Check::Nothing };
        Self { config, check, identity: None }
    }
}

impl Address {
    pub(super) fn new(
        mut parameters: Parameters,
        variable: impl Fn(&str) -> Option<String>,
    ) -> Result<Self> {
        // The environment only fills in what the address leaves out or empty.
        parameters.retain(|_, value| !value.is_empty());
        for (key, name) in VARIABLES {
            if let Some(value) = variable(name).filter(|value| !value.is_empty()) {
                parameters.entry(key.to_owned()).or_insert(value);
            }
        }

        let (mode, check) = take_mode(&mut parameters, default_root(variable))?;
        let identity = match (parameters.remove("sslcert"), parameters.remove("sslkey")) {
            (Some(certificate), key) => {
                // One file may hold both.
                let key = key.unwrap_or_else(|| certificate.clone());
                Some(ClientIdentity { certificate: certificate.into(), key: key.into() })
            }
            (None, Some(_)) => bail!("sslkey needs sslcert"),
            (None, None) => None,
        };

        // TLS needs the name of a server.
        let Some(host) = parameters.get("host").or(parameters.get("hostaddr")).cloned() else {
            bail!("the address has no host; use the form postgres://USER:PASSWORD@HOST/DATABASE")
        };
        let is_socket = host.split(',').all(|host| host.starts_with('/'));
        parameters.insert("host".to_owned(), host);

        let mut config = config(&parameters)?;
        config.ssl_mode(if is_socket { SslMode::Disable } else { mode });
        Ok(Self { config, check, identity })
    }

    /// Reads the files anew for each connection, since certificates are renewed.
    pub(super) fn tls(&self) -> Result<MakeRustlsConnect> {
        let provider = podlab_wire::crypto::provider();
        let verifier = Verifier::new(&self.check, provider.signature_verification_algorithms)?;
        let builder =
            ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
        let builder = builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier));

        let mut config = match &self.identity {
            None => builder.with_no_client_auth(),
            Some(ClientIdentity { certificate, key }) => {
                let chain = read_certificates(certificate).context("sslcert")?;
                let key = PrivateKeyDer::from_pem_file(key).with_context(|| {
                    format!("sslkey: {}: no unencrypted PEM key was found", key.display())
                })?;
                builder.with_client_auth_cert(chain, key).context("sslcert and sslkey")?
            }
        };
        // `sslnegotiation=direct` needs it.
        config.alpn_protocols = vec![b"postgresql".to_vec()];
        Ok(MakeRustlsConnect::new(config))
    }
}

/// Names only the hosts, so that no message shows the password.
impl std::fmt::Display for Address {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let hosts: Vec<String> = self.config.get_hosts().iter().map(host_name).collect();
        write!(formatter, "PostgreSQL at {}", hosts.join(", "))
    }
}

fn host_name(host: &Host) -> String {
    match host {
        Host::Tcp(name) => name.clone(),
        #[cfg(unix)]
        Host::Unix(folder) => folder.display().to_string(),
    }
}

/// The file of authorities that libpq uses without `sslrootcert`, if it exists.
fn default_root(variable: impl Fn(&str) -> Option<String>) -> Option<PathBuf> {
    let (folder, file) = if cfg!(windows) {
        ("APPDATA", "postgresql/root.crt")
    } else {
        ("HOME", ".postgresql/root.crt")
    };
    Some(Path::new(&variable(folder)?).join(file)).filter(|path| path.exists())
}

/// Removes `sslmode` and `sslrootcert`, most of whose values the driver does not know.
fn take_mode(
    parameters: &mut Parameters,
    default_root: Option<PathBuf>,
) -> Result<(SslMode, Check)> {
    let mode = parameters.remove("sslmode");
    let root = parameters.remove("sslrootcert");
    if root.as_deref() == Some("system") {
        // Anybody can get a certificate that the system trusts, for a name of their own.
        ensure!(
            mode.is_none_or(|mode| mode == "verify-full"),
            "sslrootcert=system needs sslmode=verify-full"
        );
        return Ok((SslMode::Require, Check::AuthorityAndName(Authorities::System)));
    }

    let authorities = root.map(PathBuf::from).or(default_root).map(Authorities::File);
    Ok(match mode.as_deref().unwrap_or("prefer") {
        "disable" => (SslMode::Disable, Check::Nothing),
        "allow" | "prefer" => (SslMode::Prefer, Check::Nothing),
        "require" => (SslMode::Require, authorities.map_or(Check::Nothing, Check::Authority)),
        "verify-ca" => (
            SslMode::Require,
            Check::Authority(authorities.context("sslmode=verify-ca needs sslrootcert=FILE")?),
        ),
        "verify-full" => {
            (SslMode::Require, Check::AuthorityAndName(authorities.unwrap_or(Authorities::System)))
        }
        _ => bail!("sslmode is one of disable, allow, prefer, require, verify-ca and verify-full"),
    })
}

/// Leaves the other parameters to the driver, under the names that it has for them.
fn config(parameters: &Parameters) -> Result<Config> {
    let mut text = String::new();
    for (key, value) in parameters {
        let (key, value) = match (key.as_str(), value.as_str()) {
            // These ask for what the driver does anyway, or for what no server does any more.
            ("gssencmode", "disable" | "prefer")
            | ("client_encoding" | "sslcompression", _)
            | ("sslsni", "1")
            | ("sslcertmode", "allow")
            | ("ssl_min_protocol_version", "TLSv1" | "TLSv1.1" | "TLSv1.2") => continue,
            // Providers add these for other drivers, or to count who uses them.
            ("pgbouncer" | "supa", _) | ("schema", "public") => continue,
            ("fallback_application_name", _) if parameters.contains_key("application_name") => {
                continue;
            }
            ("fallback_application_name", name) => ("application_name", name),
            ("keepalives_count", count) => ("keepalives_retries", count),
            ("target_session_attrs", "primary") => ("target_session_attrs", "read-write"),
            other => other,
        };

        // Each pair is tried alone, so that the error can name its key without its value.
        let pair = format!("{key}='{}' ", value.replace('\\', "\\\\").replace('\'', "\\'"));
        pair.parse::<Config>().with_context(|| match key {
            "port" => {
                "the port is not a number; in a URL, write / ? @ in a password as %2F %3F %40"
                    .to_owned()
            }
            _ => {
                format!("podlab cannot use the parameter {key} as it is given; change or remove it")
            }
        })?;
        text += &pair;
    }
    Ok(text.parse()?)
}
