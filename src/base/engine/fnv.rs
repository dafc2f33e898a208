//! The Fowler–Noll–Vo hash, which gives the same value on every machine and in every release.
//! Kubernetes uses it for the names of ReplicaSets and ControllerRevisions.
//!
//! Source: Go's `hash/fnv`.

/// What a 32-bit hash starts from.
pub(crate) const BASIS_32: u32 = 0x811c_9dc5;
/// What a 64-bit hash starts from.
pub const BASIS_64: u64 = 0xcbf2_9ce4_8422_2325;

const PRIME_32: u32 = 0x0100_0193;
const PRIME_64: u64 = 0x0100_0000_01b3;

/// FNV-1, 32 bits: Go's `fnv.New32`.
#[must_use]
pub fn hash_32(bytes: &[u8]) -> u32 {
    bytes.iter().fold(BASIS_32, |hash, byte| hash.wrapping_mul(PRIME_32) ^ u32::from(*byte))
}

/// FNV-1a, 32 bits: Go's `fnv.New32a`.
#[must_use]
pub fn hash_32a(bytes: &[u8]) -> u32 {
    extend_32a(BASIS_32, bytes)
}

/// FNV-1a, 64 bits: Go's `fnv.New64a`.
#[must_use]
pub fn hash_64a(bytes: &[u8]) -> u64 {
    extend_64a(BASIS_64, bytes)
}

/// Continues a hash of [`hash_32a`] with more bytes.
#[must_use]
pub fn extend_32a(hash: u32, bytes: &[u8]) -> u32 {
    bytes.iter().fold(hash, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(PRIME_32))
}

/// Continues a hash of [`hash_64a`] with more bytes, or starts one from a basis of its own.
#[must_use]
pub fn extend_64a(hash: u64, bytes: &[u8]) -> u64 {
    bytes.iter().fold(hash, |hash, byte| mix_64a(hash, u64::from(*byte)))
}

/// One round of FNV-1a, which takes a whole word as well as a byte.
#[must_use]
pub fn mix_64a(hash: u64, word: u64) -> u64 {
    (hash ^ word).wrapping_mul(PRIME_64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_are_those_of_go() {
        assert_eq!(hash_32(b"abc"), 0x439c_2f4b);
        assert_eq!(hash_32a(b"abc"), 0x1a47_e90b);
        assert_eq!(hash_64a(b"abc"), 0xe71f_a219_0541_574b);
    }

    #[test]
    fn a_hash_can_be_continued() {
        assert_eq!(extend_32a(hash_32a(b"a"), b"bc"), hash_32a(b"abc"));
        assert_eq!(extend_64a(hash_64a(b"a"), b"bc"), hash_64a(b"abc"));
    }
}
