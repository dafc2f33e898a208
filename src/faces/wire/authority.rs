//! The cluster's certificate authority as an issuer of client certificates.
//!
//! The certificate is encoded here (RFC 5280), because `rcgen` cannot write a subject with several
//! organisations.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use rcgen::{CertifiedIssuer, KeyPair, SigningKey};
use x509_parser::prelude::{FromDer, X509Certificate, X509CertificationRequestInfo};

use super::identity::IdentityError;

/// DER tags. Source: X.690.
const INTEGER: u8 = 0x02;
const BIT_STRING: u8 = 0x03;
const UTC_TIME: u8 = 0x17;
const SEQUENCE: u8 = 0x30;
const EXTENSIONS: u8 = 0xa3;
const VERSION_3: &[u8] = b"\xa0\x03\x02\x01\x02";
/// The algorithm of [`generate_key`](crate::crypto::generate_key). Source: RFC 5758.
const ECDSA_WITH_SHA256: &[u8] = b"\x30\x0a\x06\x08\x2a\x86\x48\xce\x3d\x04\x03\x02";
/// The extension `extKeyUsage` with `clientAuth`.
const CLIENT_AUTH: &[u8] =
    b"\x30\x13\x06\x03\x55\x1d\x25\x04\x0c\x30\x0a\x06\x08\x2b\x06\x01\x05\x05\x07\x03\x02";
/// The critical extension `basicConstraints` with `CA:FALSE`.
const NO_AUTHORITY: &[u8] = b"\x30\x0c\x06\x03\x55\x1d\x13\x01\x01\xff\x04\x02\x30\x00";
/// 64 characters of base64. Source: RFC 7468.
const PEM_LINE_BYTES: usize = 48;

pub struct Authority(pub(super) CertifiedIssuer<'static, KeyPair>);

impl Authority {
    /// A certificate in PEM for the subject and key of `request`.
    pub(super) fn issue(
        &self,
        request: &X509CertificationRequestInfo<'_>,
        validity: [Timestamp; 2],
    ) -> Result<String, IdentityError> {
        let (_, own) =
            X509Certificate::from_der(self.0.der()).expect("rcgen writes valid certificates");

        // The first byte keeps the number positive and without leading zeros.
        let mut serial = [1_u8; 16];
        getrandom::fill(&mut serial[1..]).map_err(IdentityError::Random)?;
        let [from, until] = validity
            .map(|at| der(UTC_TIME, &[at.strftime("%y%m%d%H%M%SZ").to_string().as_bytes()]));

        // The `TBSCertificate`: version, serial number, algorithm, issuer, validity, subject, key
        // and extensions.
        let content = der(
            SEQUENCE,
            &[
                VERSION_3,
                &der(INTEGER, &[&serial]),
                ECDSA_WITH_SHA256,
                own.subject().as_raw(),
                &der(SEQUENCE, &[&from, &until]),
                request.subject.as_raw(),
                request.subject_pki.raw,
                &der(EXTENSIONS, &[&der(SEQUENCE, &[CLIENT_AUTH, NO_AUTHORITY])]),
            ],
        );

        // A bit string begins with the number of its unused bits.
        let signature = der(BIT_STRING, &[&[0], &self.0.key().sign(&content)?]);
        let certificate = der(SEQUENCE, &[&content, ECDSA_WITH_SHA256, &signature]);

        let lines: String =
            certificate.chunks(PEM_LINE_BYTES).map(|line| STANDARD.encode(line) + "\n").collect();
        Ok(format!("-----BEGIN CERTIFICATE-----\n{lines}-----END CERTIFICATE-----\n"))
    }
}

/// One DER value, whose content is `parts` in a row.
fn der(tag: u8, parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let length: Vec<u8> =
        content.len().to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect();

    // DER writes a length below 128 in one byte, and otherwise first the number of its bytes.
    match u8::try_from(content.len()) {
        Ok(short @ ..0x80) => [vec![tag, short], content].concat(),
        _ => [vec![tag, 0x80 | length.len() as u8], length, content].concat(),
    }
}
