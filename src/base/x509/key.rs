//! Keys of any algorithm, and their files. Source: RFC 5208 (PKCS #8), RFC 5915, RFC 7468.

use crate::certificate::Certificate;
use crate::der::{self, Reader};
use crate::digest::Digest;
use crate::{oid, p256, pem, rsa};

const PUBLIC_LABEL: &str = "PUBLIC KEY";
const PRIVATE_LABEL: &str = "PRIVATE KEY";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PublicKey {
    Rsa(rsa::PublicKey),
    P256(p256::PublicKey),
    /// A `SubjectPublicKeyInfo` of another algorithm. It can be copied, but verifies nothing.
    Other(Vec<u8>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PrivateKey {
    Rsa(rsa::PrivateKey),
    P256(p256::PrivateKey),
}

impl PublicKey {
    /// Reads a `SubjectPublicKeyInfo`.
    #[must_use]
    pub fn from_der(bytes: &[u8]) -> Option<Self> {
        let mut fields = Reader::inside(bytes)?;
        let algorithm = fields.any()?.whole;
        let bits = fields.bits()?;

        let known = if algorithm == rsa_algorithm() {
            rsa::PublicKey::read(&mut Reader::inside(bits)?).map(Self::Rsa)
        } else if algorithm == p256_algorithm() {
            p256::PublicKey::from_bytes(bits).map(Self::P256)
        } else {
            None
        };
        Some(known.unwrap_or_else(|| Self::Other(bytes.to_vec())))
    }

    #[must_use]
    pub fn from_pem(file: &[u8]) -> Option<Self> {
        let block = pem::decode(file).into_iter().find(|block| block.label == PUBLIC_LABEL)?;
        Self::from_der(&block.der)
    }

    #[must_use]
    pub fn to_der(&self) -> Vec<u8> {
        match self {
            Self::Rsa(key) => der::sequence(&[&rsa_algorithm(), &der::bits(&key.to_der())]),
            Self::P256(key) => der::sequence(&[&p256_algorithm(), &der::bits(&key.to_bytes())]),
            Self::Other(der) => der.clone(),
        }
    }

    #[must_use]
    pub fn to_pem(&self) -> String {
        pem::encode(PUBLIC_LABEL, &self.to_der())
    }

    /// What names the key in extensions. Source: RFC 5280, 4.2.1.2, method 1.
    #[must_use]
    pub fn id(&self) -> Vec<u8> {
        let der = self.to_der();
        let bits = Reader::inside(&der).and_then(|mut fields| fields.any().and(fields.bits()));
        Digest::Sha1.of(bits.unwrap_or(&der))
    }

    #[must_use]
    pub fn verify(&self, digest: Digest, message: &[u8], signature: &[u8]) -> bool {
        match self {
            Self::Rsa(key) => key.verify(digest, message, signature),
            Self::P256(key) => {
                ecdsa_numbers(signature).is_some_and(|numbers| key.verify(digest, message, numbers))
            }
            Self::Other(_) => false,
        }
    }
}

impl PrivateKey {
    /// Reads PKCS #8, or the format of one algorithm.
    #[must_use]
    pub fn from_der(bytes: &[u8]) -> Option<Self> {
        let mut fields = Reader::inside(bytes)?;
        fields.take(der::INTEGER)?;

        let second = fields.any()?;
        if second.tag == der::INTEGER {
            return rsa::PrivateKey::from_der(bytes).map(Self::Rsa);
        }
        if second.tag == der::OCTET_STRING {
            let is_p256 = fields.take(der::field(0))? == der::oid(oid::P256);
            return is_p256.then(|| Self::P256(p256::PrivateKey::from_bytes(second.content)));
        }

        let inner = fields.take(der::OCTET_STRING)?;
        if second.whole == rsa_algorithm() {
            return rsa::PrivateKey::from_der(inner).map(Self::Rsa);
        }
        let mut fields = Reader::inside(inner).filter(|_| second.whole == p256_algorithm())?;
        fields.take(der::INTEGER)?;
        Some(Self::P256(p256::PrivateKey::from_bytes(fields.take(der::OCTET_STRING)?)))
    }

    /// The first private key of a file.
    #[must_use]
    pub fn from_pem(file: &[u8]) -> Option<Self> {
        Self::from_der(&Self::block_in(file)?.der)
    }

    /// The block of the first private key, even if it is encrypted or of an unknown algorithm.
    #[must_use]
    pub fn block_in(file: &[u8]) -> Option<pem::Block> {
        pem::decode(file).into_iter().find(|block| block.label.ends_with(PRIVATE_LABEL))
    }

    /// PKCS #8.
    #[must_use]
    pub fn to_der(&self) -> Vec<u8> {
        let (algorithm, inner) = match self {
            Self::Rsa(key) => (rsa_algorithm(), key.to_der()),
            Self::P256(key) => (p256_algorithm(), ec_private_key(key, &[])),
        };
        let inner = der::element(der::OCTET_STRING, &[&inner]);
        der::sequence(&[&der::integer(&[0]), &algorithm, &inner])
    }

    #[must_use]
    pub fn to_pem(&self) -> String {
        pem::encode(PRIVATE_LABEL, &self.to_der())
    }

    /// The older format that each algorithm has for itself.
    #[must_use]
    pub fn to_traditional_der(&self) -> Vec<u8> {
        match self {
            Self::Rsa(key) => key.to_der(),
            Self::P256(key) => {
                ec_private_key(key, &der::element(der::field(0), &[&der::oid(oid::P256)]))
            }
        }
    }

    #[must_use]
    pub fn to_traditional_pem(&self) -> String {
        let label = match self {
            Self::Rsa(_) => "RSA PRIVATE KEY",
            Self::P256(_) => "EC PRIVATE KEY",
        };
        pem::encode(label, &self.to_traditional_der())
    }

    #[must_use]
    pub fn public(&self) -> PublicKey {
        match self {
            Self::Rsa(key) => PublicKey::Rsa(key.public().clone()),
            Self::P256(key) => PublicKey::P256(key.public().clone()),
        }
    }

    /// `None` if the digest is too long for the key.
    #[must_use]
    pub fn sign(&self, digest: Digest, message: &[u8]) -> Option<Vec<u8>> {
        match self {
            Self::Rsa(key) => key.sign(digest, message),
            Self::P256(key) => {
                let [r, s] = key.sign(digest, message);
                Some(der::sequence(&[&der::number(&r), &der::number(&s)]))
            }
        }
    }

    /// The `AlgorithmIdentifier` of its signatures; `None` if there is none with this digest.
    pub(crate) fn signature_algorithm(&self, digest: Digest) -> Option<Vec<u8>> {
        Some(match self {
            Self::Rsa(_) => der::sequence(&[&der::oid(digest.with_rsa()), der::NULL]),
            Self::P256(_) => der::sequence(&[&der::oid(digest.with_ecdsa()?)]),
        })
    }
}

/// Why a certificate and a key cannot be used together. Source: Go's `tls.X509KeyPair`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyPairError {
    #[error("tls: failed to find any PEM data in certificate input")]
    NoCertificate,
    #[error(
        "tls: failed to find certificate PEM data in certificate input, but did find a private \
         key; PEM inputs may have been switched"
    )]
    KeyAsCertificate,
    #[error("x509: malformed certificate")]
    MalformedCertificate,
    #[error("tls: failed to find any PEM data in key input")]
    NoKey,
    #[error("tls: found a certificate rather than a key in the PEM for the private key")]
    CertificateAsKey,
    #[error("tls: failed to parse private key")]
    MalformedKey,
    #[error("tls: private key type does not match public key type")]
    OtherAlgorithm,
    #[error("tls: private key does not match public key")]
    OtherKey,
}

/// Reads the first certificate of a PEM file, and checks that the key in another belongs to it. A
/// certificate with a key of an unknown algorithm goes with any key.
///
/// # Errors
/// Those of a program written in Go.
pub fn check_key_pair(certificate: &[u8], key: &[u8]) -> Result<Certificate, KeyPairError> {
    let blocks = pem::decode(certificate);
    let Some(leaf) = blocks.iter().find(|block| block.label == Certificate::LABEL) else {
        return Err(match PrivateKey::block_in(certificate) {
            Some(_) => KeyPairError::KeyAsCertificate,
            None => KeyPairError::NoCertificate,
        });
    };
    let Some(block) = PrivateKey::block_in(key) else {
        return Err(match Certificate::from_pem(key) {
            Some(_) => KeyPairError::CertificateAsKey,
            None => KeyPairError::NoKey,
        });
    };

    let leaf = Certificate::from_der(&leaf.der).ok_or(KeyPairError::MalformedCertificate)?;
    let wanted = &leaf.fields.key;
    if matches!(wanted, PublicKey::Other(_)) {
        return Ok(leaf);
    }

    let given = PrivateKey::from_der(&block.der).ok_or(KeyPairError::MalformedKey)?.public();
    if std::mem::discriminant(&given) != std::mem::discriminant(wanted) {
        return Err(KeyPairError::OtherAlgorithm);
    }
    if given == *wanted { Ok(leaf) } else { Err(KeyPairError::OtherKey) }
}

fn rsa_algorithm() -> Vec<u8> {
    der::sequence(&[&der::oid(oid::RSA), der::NULL])
}

fn p256_algorithm() -> Vec<u8> {
    der::sequence(&[&der::oid(oid::EC_KEY), &der::oid(oid::P256)])
}

/// `curve` is the field that names the curve, or nothing.
fn ec_private_key(key: &p256::PrivateKey, curve: &[u8]) -> Vec<u8> {
    der::sequence(&[
        &der::integer(&[1]),
        &der::element(der::OCTET_STRING, &[&key.to_bytes()]),
        curve,
        &der::element(der::field(1), &[&der::bits(&key.public().to_bytes())]),
    ])
}

fn ecdsa_numbers(signature: &[u8]) -> Option<[&[u8]; 2]> {
    let mut fields = Reader::inside(signature)?;
    Some([fields.take(der::INTEGER)?, fields.take(der::INTEGER)?])
}
