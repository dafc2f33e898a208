//! The hash functions of signatures and fingerprints.

use hmac::{EagerHash, Hmac, KeyInit, Mac};
use md5::Md5;
use sha1::{Digest as _, Sha1};
use sha2::{Sha256, Sha384, Sha512};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Digest {
    Md5,
    Sha1,
    Sha256,
    Sha384,
    Sha512,
}

impl Digest {
    pub const ALL: [Self; 5] = [Self::Md5, Self::Sha1, Self::Sha256, Self::Sha384, Self::Sha512];

    /// In lower case: `sha256`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Md5 => "md5",
            Self::Sha1 => "sha1",
            Self::Sha256 => "sha256",
            Self::Sha384 => "sha384",
            Self::Sha512 => "sha512",
        }
    }

    #[must_use]
    pub fn of(self, bytes: &[u8]) -> Vec<u8> {
        match self {
            Self::Md5 => Md5::digest(bytes).to_vec(),
            Self::Sha1 => Sha1::digest(bytes).to_vec(),
            Self::Sha256 => Sha256::digest(bytes).to_vec(),
            Self::Sha384 => Sha384::digest(bytes).to_vec(),
            Self::Sha512 => Sha512::digest(bytes).to_vec(),
        }
    }

    #[must_use]
    pub fn hmac(self, key: &[u8], message: &[u8]) -> Vec<u8> {
        match self {
            Self::Md5 => hmac::<Md5>(key, message),
            Self::Sha1 => hmac::<Sha1>(key, message),
            Self::Sha256 => hmac::<Sha256>(key, message),
            Self::Sha384 => hmac::<Sha384>(key, message),
            Self::Sha512 => hmac::<Sha512>(key, message),
        }
    }

    /// Source: RFC 8017, appendix B.1.
    pub(crate) fn oid(self) -> &'static [u8] {
        match self {
            Self::Md5 => b"\x2a\x86\x48\x86\xf7\x0d\x02\x05",
            Self::Sha1 => b"\x2b\x0e\x03\x02\x1a",
            Self::Sha256 => b"\x60\x86\x48\x01\x65\x03\x04\x02\x01",
            Self::Sha384 => b"\x60\x86\x48\x01\x65\x03\x04\x02\x02",
            Self::Sha512 => b"\x60\x86\x48\x01\x65\x03\x04\x02\x03",
        }
    }

    /// The identifier of an RSA signature with this digest. Source: RFC 8017, appendix A.2.4.
    #[must_use]
    pub fn with_rsa(self) -> &'static [u8] {
        match self {
            Self::Md5 => b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x04",
            Self::Sha1 => b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x05",
            Self::Sha256 => b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x0b",
            Self::Sha384 => b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x0c",
            Self::Sha512 => b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x0d",
        }
    }

    /// The same for ECDSA, which has none for MD5. Source: RFC 3279, 2.2.3; RFC 5758, 3.2.
    #[must_use]
    pub(crate) fn with_ecdsa(self) -> Option<&'static [u8]> {
        match self {
            Self::Md5 => None,
            Self::Sha1 => Some(b"\x2a\x86\x48\xce\x3d\x04\x01"),
            Self::Sha256 => Some(b"\x2a\x86\x48\xce\x3d\x04\x03\x02"),
            Self::Sha384 => Some(b"\x2a\x86\x48\xce\x3d\x04\x03\x03"),
            Self::Sha512 => Some(b"\x2a\x86\x48\xce\x3d\x04\x03\x04"),
        }
    }
}

fn hmac<D: EagerHash>(key: &[u8], message: &[u8]) -> Vec<u8> {
    let mac = Hmac::<D>::new_from_slice(key).expect("a key may have any length");
    mac.chain_update(message).finalize().into_bytes().to_vec()
}
