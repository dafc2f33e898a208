//! Portable deterministic random numbers. Each named owner has its own stream, so an extra draw in
//! one component does not affect others. Distributions are implemented here because those of the
//! `rand` crate may change between versions.

use rand_core::Rng;
use rand_pcg::Pcg64Mcg;

use super::fnv;
use super::time::SimDuration;

/// The alphabet of generated names: no vowels and no look-alikes. Source:
/// `k8s.io/apimachinery/pkg/util/rand`.
const NAME_ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";

/// Where the digits of each byte begin in the text of a UUID. The gaps are its dashes.
const UUID_OFFSETS: [usize; 16] = [0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34];

/// The seed of a world, from which every stream is derived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seed(pub u64);

/// A stream of random numbers that belongs to one owner.
#[derive(Clone, Debug)]
pub struct Stream(Pcg64Mcg);

impl Seed {
    /// The stream of `owner`; the same seed and owner give the same stream.
    #[must_use]
    pub fn stream(self, owner: &str) -> Stream {
        // The generator has 128 bits of state, so the name is hashed twice.
        let high = fnv::extend_64a(self.0 ^ fnv::BASIS_64, owner.as_bytes());
        let low = fnv::extend_64a(high ^ 0x9e37_79b9_7f4a_7c15, owner.as_bytes());
        Stream(Pcg64Mcg::new((u128::from(high) << 64) | u128::from(low)))
    }
}

impl Stream {
    /// Uniform in `0..bound`; 0 if `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        // The multiply-shift method; its bias of 2^-64 per unit of `bound` is far below anything
        // observable.
        ((u128::from(self.0.next_u64()) * u128::from(bound)) >> 64) as u64
    }

    /// Uniform in `low..=high`.
    pub fn between(&mut self, low: SimDuration, high: SimDuration) -> SimDuration {
        let width = high.as_micros().saturating_sub(low.as_micros());
        low + SimDuration::from_micros(self.below(width + 1))
    }

    /// `duration` plus up to `percent` percent of it.
    pub fn jitter(&mut self, duration: SimDuration, percent: u64) -> SimDuration {
        duration + SimDuration::from_micros(self.below(duration.as_micros() * percent / 100 + 1))
    }

    /// Returns true with the given probability.
    pub fn chance(&mut self, parts_per_million: u32) -> bool {
        self.below(1_000_000) < u64::from(parts_per_million)
    }

    /// 64 random bits.
    pub fn bits(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// `length` characters of the alphabet that Kubernetes uses for generated names.
    pub fn name_suffix(&mut self, length: usize) -> String {
        (0..length).map(|_| self.name_letter()).collect()
    }

    fn name_letter(&mut self) -> char {
        let index = self.below(NAME_ALPHABET.len() as u64);
        char::from(NAME_ALPHABET[index as usize])
    }

    /// A version 4 UUID.
    pub fn uuid(&mut self) -> String {
        uuid_text(self.uuid_bytes())
    }

    /// A version 4 UUID, for [`uuid_text`].
    pub fn uuid_bytes(&mut self) -> [u8; 16] {
        let high = self.bits();
        let low = self.bits();

        // The version is 4, and the variant bits are 10 (RFC 4122).
        let high = high & !0xf000 | 0x4000;
        let low = low & (u64::MAX >> 2) | 1 << 63;
        (u128::from(high) << 64 | u128::from(low)).to_be_bytes()
    }
}

/// Formatted by hand for speed, since every object has a UID.
#[must_use]
pub fn uuid_text(bytes: [u8; 16]) -> String {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";

    let mut text = vec![b'-'; 36];
    for (byte, at) in bytes.into_iter().zip(UUID_OFFSETS) {
        text[at] = DIGITS[usize::from(byte >> 4)];
        text[at + 1] = DIGITS[usize::from(byte & 0xf)];
    }
    String::from_utf8(text).expect("digits are ASCII")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn streams_are_portable_and_do_not_disturb_each_other() {
        let mut scheduler = Seed(7).stream("kube-scheduler");
        let first: Vec<u64> = (0..3).map(|_| scheduler.below(1_000)).collect();
        let mut again = Seed(7).stream("kube-scheduler");
        Seed(7).stream("kubelet").bits();
        assert_eq!(first, (0..3).map(|_| again.below(1_000)).collect::<Vec<_>>());
        assert_ne!(Seed(7).stream("a").bits(), Seed(8).stream("a").bits());
    }

    #[test]
    fn uuids_look_like_version_four() {
        let uuid = Seed(1).stream("uid").uuid();
        assert_eq!(uuid.len(), 36);
        assert_eq!(&uuid[14..15], "4");
    }
}
