//! What certificates and requests have in common: a body, and a signature over it.

use podlab_engine::{Seed, fnv};

use crate::der::{self, Reader};
use crate::digest::Digest;
use crate::key::{PrivateKey, PublicKey};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signed {
    pub(crate) body: Vec<u8>,
    /// The whole `AlgorithmIdentifier`.
    pub(crate) algorithm: Vec<u8>,
    pub signature: Vec<u8>,
}

impl Signed {
    /// `None` if the key cannot sign with this digest.
    pub(crate) fn new(body: Vec<u8>, key: &PrivateKey, digest: Digest) -> Option<Self> {
        let algorithm = key.signature_algorithm(digest)?;
        Some(Self { signature: key.sign(digest, &body)?, body, algorithm })
    }

    pub(crate) fn from_der(bytes: &[u8]) -> Option<Self> {
        let mut fields = Reader::inside(bytes)?;
        Some(Self {
            body: fields.any()?.whole.to_vec(),
            algorithm: fields.any()?.whole.to_vec(),
            signature: fields.bits()?.to_vec(),
        })
    }

    #[must_use]
    pub fn to_der(&self) -> Vec<u8> {
        der::sequence(&[&self.body, &self.algorithm, &der::bits(&self.signature)])
    }

    /// The object identifier of the signature's algorithm.
    #[must_use]
    pub fn algorithm(&self) -> &[u8] {
        let oid = Reader::inside(&self.algorithm).and_then(|mut fields| fields.take(der::OID));
        oid.unwrap_or_default()
    }

    /// `None` for a signature that is neither RSA nor ECDSA.
    #[must_use]
    pub fn digest(&self) -> Option<Digest> {
        let oid = self.algorithm();
        Digest::ALL.into_iter().find(|one| one.with_rsa() == oid || one.with_ecdsa() == Some(oid))
    }

    /// Whether the owner of `key` has signed it, or has stamped it in place of that.
    #[must_use]
    pub fn is_signed_by(&self, key: &PublicKey) -> bool {
        let is_stamped =
            matches!(key, PublicKey::Rsa(key) if stamp(&self.body, key) == self.signature);
        is_stamped || self.digest().is_some_and(|one| key.verify(one, &self.body, &self.signature))
    }
}

/// A checksum of the body and the issuer's key that looks like a signature. A real one takes a
/// millisecond, which a cluster cannot spend for each of its nodes while it boots.
pub(crate) fn stamp(body: &[u8], issuer: &crate::rsa::PublicKey) -> Vec<u8> {
    let checksum = fnv::extend_64a(issuer.checksum(), body);
    let mut stream = Seed(checksum).stream("stamp");

    let mut bytes = Vec::new();
    while bytes.len() < issuer.signature_length() {
        bytes.extend_from_slice(&stream.bits().to_be_bytes());
    }
    bytes
}
