//! RSA keys and PKCS #1 v1.5 signatures. Source: RFC 8017.
//!
//! A search for primes would take seconds, so a key is a pair from the list in `primes.txt`. The
//! primes of one size are all small multiples of one number, plus one. That keeps the list short,
//! and lets Euclid's algorithm invert one modulo another in a few steps.

use num_bigint::BigUint;
use podlab_engine::fnv;

use crate::der::{self, Reader};
use crate::digest::Digest;

/// The sizes, in bits, of which keys can be made.
pub const SIZES: [u32; 4] = [1024, 2048, 3072, 4096];

const PRIMES: &str = include_str!("primes.txt");
const EXPONENT: u32 = 65_537;
/// The size of kubeadm's keys, and the number of primes that only they use.
const RESERVED_SIZE: u32 = 2048;
const RESERVED_PRIMES: usize = 32;
/// Limits for keys that are read, which bound the time of a signature.
const NUMBER_BITS_MAX: u64 = 8192;
const EXPONENT_BITS_MAX: u64 = 64;
/// The least padding of a signature, in bytes.
const PADDING_MIN: usize = 11;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicKey {
    modulus: BigUint,
    exponent: BigUint,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PrivateKey {
    public: PublicKey,
    exponent: BigUint,
    primes: [BigUint; 2],
    /// The private exponent modulo each prime less one.
    exponents: [BigUint; 2],
    /// The inverse of the second prime modulo the first.
    coefficient: BigUint,
}

impl PublicKey {
    #[must_use]
    pub fn bits(&self) -> u64 {
        self.modulus.bits()
    }

    /// With the highest byte first, as all numbers here.
    #[must_use]
    pub fn modulus(&self) -> Vec<u8> {
        self.modulus.to_bytes_be()
    }

    #[must_use]
    pub fn exponent(&self) -> Vec<u8> {
        self.exponent.to_bytes_be()
    }

    pub(crate) fn read(fields: &mut Reader<'_>) -> Option<Self> {
        let key = Self { modulus: fields.number()?, exponent: fields.number()? };
        let is_usable =
            (1..=NUMBER_BITS_MAX).contains(&key.bits()) && key.exponent.bits() <= EXPONENT_BITS_MAX;
        is_usable.then_some(key)
    }

    pub(crate) fn to_der(&self) -> Vec<u8> {
        der::sequence(&[&der::number(&self.modulus), &der::number(&self.exponent)])
    }

    pub(crate) fn checksum(&self) -> u64 {
        self.modulus.iter_u64_digits().fold(fnv::BASIS_64, fnv::mix_64a)
    }

    pub(crate) fn signature_length(&self) -> usize {
        self.bits().div_ceil(8) as usize
    }

    pub(crate) fn verify(&self, digest: Digest, message: &[u8], signature: &[u8]) -> bool {
        if signature.len() != self.signature_length() {
            return false;
        }

        // With so short an exponent, squaring by hand is faster than the setup of `modpow`.
        let signature = BigUint::from_bytes_be(signature);
        let mut power = BigUint::from(1_u8);
        for bit in (0..self.exponent.bits()).rev() {
            power = &power * &power % &self.modulus;
            if self.exponent.bit(bit) {
                power = power * &signature % &self.modulus;
            }
        }
        self.encode(digest, message) == Some(power)
    }

    /// The number that is signed; `None` if the key is too short for it. Source: RFC 8017, 9.2.
    fn encode(&self, digest: Digest, message: &[u8]) -> Option<BigUint> {
        let algorithm = der::sequence(&[&der::oid(digest.oid()), der::NULL]);
        let hash = der::element(der::OCTET_STRING, &[&digest.of(message)]);
        let info = der::sequence(&[&algorithm, &hash]);

        let room = self.signature_length().checked_sub(info.len())?;
        let filler = vec![0xff; room.saturating_sub(3)];
        let bytes = [&[0, 1], filler.as_slice(), &[0], &info].concat();
        (room >= PADDING_MIN).then(|| BigUint::from_bytes_be(&bytes))
    }
}

impl PrivateKey {
    /// The key with this number; `None` unless `bits` is one of [`SIZES`]. Numbers that follow each
    /// other give different keys until all pairs of primes are used.
    #[must_use]
    pub fn numbered(bits: u32, number: u64) -> Option<Self> {
        let pool = Pool::of(bits)?;
        let reserved = if bits == RESERVED_SIZE { RESERVED_PRIMES } else { 0 };
        let count = (pool.multipliers.len() - reserved) as u64;

        // The second prime lies less than half way round the list, so no pair comes twice.
        let first = number % count;
        let distance = 1 + number / count % ((count - 1) / 2);
        let places = [first, (first + distance) % count];
        Some(Self::from_primes(places.map(|place| pool.prime(reserved + place as usize))))
    }

    /// One of the keys that [`Self::numbered`] never gives.
    pub(crate) fn reserved(index: usize) -> Self {
        assert!(2 * index + 1 < RESERVED_PRIMES, "more primes must be reserved");
        let pool = Pool::of(RESERVED_SIZE).expect("the list has this size");
        Self::from_primes([pool.prime(2 * index), pool.prime(2 * index + 1)])
    }

    fn from_primes([one, other]: [BigUint; 2]) -> Self {
        let [p, q] = if one > other { [one, other] } else { [other, one] };
        let orders = [&p - 1_u8, &q - 1_u8];
        let exponent = BigUint::from(EXPONENT)
            .modinv(&(&orders[0] * &orders[1]))
            .expect("the list has no prime that is 1 modulo the exponent");

        Self {
            public: PublicKey { modulus: &p * &q, exponent: EXPONENT.into() },
            exponents: orders.map(|order| &exponent % order),
            exponent,
            coefficient: q.modinv(&p).expect("the primes differ"),
            primes: [p, q],
        }
    }

    #[must_use]
    pub fn public(&self) -> &PublicKey {
        &self.public
    }

    /// The private exponent, the primes, their exponents, and the coefficient.
    #[must_use]
    pub fn secrets(&self) -> [Vec<u8>; 6] {
        self.secret_numbers().map(BigUint::to_bytes_be)
    }

    fn secret_numbers(&self) -> [&BigUint; 6] {
        let [p, q] = &self.primes;
        let [dp, dq] = &self.exponents;
        [&self.exponent, p, q, dp, dq, &self.coefficient]
    }

    /// Reads `RSAPrivateKey`, with two primes.
    pub(crate) fn from_der(bytes: &[u8]) -> Option<Self> {
        let mut fields = Reader::inside(bytes)?;
        fields.take(der::INTEGER).filter(|version| *version == [0])?;
        let key = Self {
            public: PublicKey::read(&mut fields)?,
            exponent: fields.number()?,
            primes: [fields.number()?, fields.number()?],
            exponents: [fields.number()?, fields.number()?],
            coefficient: fields.number()?,
        };

        let sizes = 1..=key.public.bits();
        key.secret_numbers().iter().all(|number| sizes.contains(&number.bits())).then_some(key)
    }

    pub(crate) fn to_der(&self) -> Vec<u8> {
        der::sequence(&[
            &der::integer(&[0]),
            &der::number(&self.public.modulus),
            &der::number(&self.public.exponent),
            &self.secret_numbers().map(der::number).concat(),
        ])
    }

    /// `None` if the key is too short for the digest. Source: RFC 8017, 5.2.1.
    pub(crate) fn sign(&self, digest: Digest, message: &[u8]) -> Option<Vec<u8>> {
        let encoded = self.public.encode(digest, message)?;
        let [p, q] = &self.primes;
        let first = encoded.modpow(&self.exponents[0], p);
        let second = encoded.modpow(&self.exponents[1], q);

        let steps = (first + p - &second % p) * &self.coefficient % p;
        Some(der::padded(&(second + steps * q), self.public.signature_length()))
    }
}

/// The primes for keys of one size.
struct Pool {
    base: BigUint,
    multipliers: Vec<&'static str>,
}

impl Pool {
    fn of(bits: u32) -> Option<Self> {
        let heading = format!("\n\n{bits}\n");
        let (_, rest) = PRIMES.split_once(&heading)?;
        let paragraph = rest.split_once("\n\n").map_or(rest, |(first, _)| first);

        let mut words = paragraph.split_ascii_whitespace();
        Some(Self { base: hexadecimal(words.next()?), multipliers: words.collect() })
    }

    fn prime(&self, place: usize) -> BigUint {
        &self.base * hexadecimal(self.multipliers[place]) + 1_u8
    }
}

fn hexadecimal(digits: &str) -> BigUint {
    BigUint::parse_bytes(digits.as_bytes(), 16).expect("the list is hexadecimal")
}
