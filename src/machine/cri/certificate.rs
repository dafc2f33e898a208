//! Parsing and verification of TLS server certificates.
//!
//! **Not modelled.** Signatures: the named issuer is assumed to have signed the certificate.

use std::net::IpAddr;

use x509_parser::extensions::GeneralName;
use x509_parser::pem::Pem;

use podlab_engine::SimTime;
use podlab_model::time::timestamp;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// In OpenSSL's format: `CN=shop.example`.
    pub subject: String,
    pub issuer: String,
    /// Subject alternative names: DNS names and IP addresses.
    pub names: Vec<String>,
    /// `notBefore` and `notAfter`, in Unix seconds.
    pub valid: (i64, i64),
}

/// Why verification fails, following OpenSSL's errors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerifyError {
    /// Self-signed and not trusted.
    SelfSigned,
    UnknownIssuer,
    Expired,
    NotYetValid,
    HostnameMismatch,
}

impl Certificate {
    /// The issuer that a client trusts unless it is given others.
    pub const PUBLIC_AUTHORITY: &str = "O=podlab, CN=Simulated Internet Root";

    /// All certificates of a file, the server's own first.
    #[must_use]
    pub fn parse_chain(pem: &[u8]) -> Vec<Self> {
        let blocks =
            Pem::iter_from_buffer(pem).flatten().filter(|block| block.label == "CERTIFICATE");
        blocks.filter_map(|block| Self::parse(&block)).collect()
    }

    fn parse(block: &Pem) -> Option<Self> {
        let parsed = block.parse_x509().ok()?;
        let extension = parsed.subject_alternative_name().ok().flatten();
        let names = extension.iter().flat_map(|extension| &extension.value.general_names);
        let validity = parsed.validity();

        Some(Self {
            names: names.filter_map(host_name).collect(),
            subject: parsed.subject().to_string(),
            issuer: parsed.issuer().to_string(),
            valid: (validity.not_before.timestamp(), validity.not_after.timestamp()),
        })
    }

    /// Matches exactly, or by a wildcard for the first label. Source: RFC 6125, 6.4.3.
    #[must_use]
    pub fn matches_host(&self, host: &str) -> bool {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let parent_domain = host.split_once('.').map(|(_, rest)| rest);
        self.names.iter().any(|name| {
            *name == host || parent_domain.is_some() && name.strip_prefix("*.") == parent_domain
        })
    }

    /// Verifies the certificate for `host` against the `trusted` issuers; `None` if it is valid.
    #[must_use]
    pub fn verify_error(&self, host: &str, trusted: &[Self], now: SimTime) -> Option<VerifyError> {
        let now = timestamp(now).as_second();
        let (not_before, not_after) = self.valid;
        let is_trusted = match trusted {
            [] => self.issuer == Self::PUBLIC_AUTHORITY,
            _ => trusted.iter().any(|one| one == self || one.subject == self.issuer),
        };

        if !is_trusted && self.subject == self.issuer {
            Some(VerifyError::SelfSigned)
        } else if !is_trusted {
            Some(VerifyError::UnknownIssuer)
        } else if not_after < now {
            Some(VerifyError::Expired)
        } else if now < not_before {
            Some(VerifyError::NotYetValid)
        } else if !self.matches_host(host) {
            Some(VerifyError::HostnameMismatch)
        } else {
            None
        }
    }
}

/// The text of a subject alternative name, if it is a DNS name or an IP address.
fn host_name(name: &GeneralName<'_>) -> Option<String> {
    match name {
        GeneralName::DNSName(name) => Some(name.to_ascii_lowercase()),
        GeneralName::IPAddress(bytes) => {
            let v4 = <[u8; 4]>::try_from(*bytes).map(IpAddr::from);
            let address = v4.or_else(|_| <[u8; 16]>::try_from(*bytes).map(IpAddr::from));
            address.ok().map(|address| address.to_string())
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn certificate(subject: &str, issuer: &str) -> Certificate {
        let names = vec!["shop.example".to_owned(), "*.shop.example".to_owned()];
        Certificate {
            subject: subject.into(),
            issuer: issuer.into(),
            names,
            valid: (0, 4_000_000_000),
        }
    }

    #[test]
    fn verification_checks_issuer_host_and_expiry() {
        let leaf = certificate("CN=shop.example", "CN=ca");
        let ca = certificate("CN=ca", "CN=ca");
        let now = SimTime::ZERO;
        assert_eq!(leaf.verify_error("shop.example", &[], now), Some(VerifyError::UnknownIssuer));
        assert_eq!(ca.verify_error("shop.example", &[], now), Some(VerifyError::SelfSigned));
        let trusted = [ca];
        assert_eq!(leaf.verify_error("shop.example", &trusted, now), None);
        assert_eq!(leaf.verify_error("pay.shop.example", &trusted, now), None);
        assert_eq!(
            leaf.verify_error("a.pay.shop.example", &trusted, now),
            Some(VerifyError::HostnameMismatch)
        );
        let old = Certificate { valid: (0, 1_000_000_000), ..leaf };
        assert_eq!(old.verify_error("shop.example", &trusted, now), Some(VerifyError::Expired));
    }
}
