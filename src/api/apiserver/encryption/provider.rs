//! Providers and their keys: which of them can read a stored value, and what they make of one.
//!
//! Source: `apiserver/pkg/storage/value/transformer.go`,
//! `apiserver/pkg/storage/value/encrypt/{aes,secretbox,identity}`.

use std::sync::Arc;

use podlab_engine::{Seed, fnv};

const AES_BLOCK_BYTES: usize = 16;
const GCM_NONCE_BYTES: usize = 12;
const SECRETBOX_NONCE_BYTES: usize = 24;
/// The authentication tag of both GCM and Poly1305.
const TAG_BYTES: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cipher {
    AesGcm,
    AesCbc,
    Secretbox,
}

impl Cipher {
    pub(super) const ALL: [Self; 3] = [Self::AesGcm, Self::AesCbc, Self::Secretbox];

    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::AesGcm => "aesgcm",
            Self::AesCbc => "aescbc",
            Self::Secretbox => "secretbox",
        }
    }

    fn missing_key_error(self) -> &'static str {
        match self {
            Self::Secretbox => "no matching key was found for the provided Secretbox transformer",
            _ => "no matching key was found for the provided AES transformer",
        }
    }

    fn wrong_key_error(self) -> &'static str {
        match self {
            Self::AesGcm => "cipher: message authentication failed",
            Self::AesCbc => "invalid padding on input",
            Self::Secretbox => "output array was not large enough for encryption",
        }
    }
}

/// An encrypted value keeps its object, and the key without which no server hands it out.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(super) cipher: Cipher,
    pub(super) name: String,
    pub(super) secret: Vec<u8>,
}

impl Key {
    /// The real prefix, and then as many bytes as the cipher makes of `length`. They are random, and
    /// the same for the same `nonce`.
    pub(super) fn ciphertext(&self, length: usize, nonce: &str) -> Vec<u8> {
        let length = match self.cipher {
            // The initialisation vector, and at least one byte of padding.
            Cipher::AesCbc => (length / AES_BLOCK_BYTES + 2) * AES_BLOCK_BYTES,
            Cipher::AesGcm => GCM_NONCE_BYTES + length + TAG_BYTES,
            Cipher::Secretbox => SECRETBOX_NONCE_BYTES + length + TAG_BYTES,
        };

        let mut random = Seed(fnv::hash_64a(&self.secret)).stream(nonce);
        let mut bytes = format!("k8s:enc:{}:v1:{}:", self.cipher.as_str(), self.name).into_bytes();
        bytes.extend((0..length).map(|_| random.below(256) as u8));
        bytes
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Provider {
    /// Does not encrypt.
    Identity,
    /// At least one, all of the same cipher.
    Keys(Vec<Arc<Key>>),
}

impl Provider {
    pub(super) fn keys(&self) -> &[Arc<Key>] {
        match self {
            Self::Identity => &[],
            Self::Keys(keys) => keys,
        }
    }
}

/// Why these providers cannot read a value that was written with `used`, if they cannot.
pub(super) fn read_error(
    providers: Option<&[Provider]>,
    used: Option<&Key>,
) -> Option<&'static str> {
    const NO_PROVIDER: &str = "no matching prefix found";
    let (providers, used) = match (providers, used) {
        (None, None) => return None,
        (None, Some(_)) => return Some("identity transformer tried to read encrypted data"),
        (Some(all), None) => return (!all.contains(&Provider::Identity)).then_some(NO_PROVIDER),
        (Some(all), Some(used)) => (all, used),
    };

    let mut error = NO_PROVIDER;
    for key in providers.iter().flat_map(Provider::keys).filter(|key| key.cipher == used.cipher) {
        if **key == *used {
            return None;
        }
        if key.name == used.name {
            error = used.cipher.wrong_key_error();
        } else if error == NO_PROVIDER {
            error = used.cipher.missing_key_error();
        }
    }
    Some(error)
}
