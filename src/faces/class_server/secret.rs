//! Random codes that people can read from a wall and type.

use sha2::{Digest, Sha256};

/// Without characters that look alike, and without vowels, so that no code is a word.
const ALPHABET: &[u8] = b"23456789BCDFGHJKMNPQRSTVWXZ";
/// Gives 387 million codes, too many to guess under the limit on wrong codes.
pub const CODE_LENGTH: usize = 6;
/// Gives 76 bits, which need no limit on tries.
pub const SECRET_LENGTH: usize = 16;

#[must_use]
pub fn random_number() -> u32 {
    getrandom::u32().expect("the system has random numbers")
}

#[must_use]
pub fn random_code(length: usize) -> String {
    (0..length).map(|_| char::from(ALPHABET[random_number() as usize % ALPHABET.len()])).collect()
}

/// Compares hashes, so that the time it takes says nothing about the secret.
pub(super) fn is_same(given: &str, secret: &str) -> bool {
    Sha256::digest(given) == Sha256::digest(secret)
}
