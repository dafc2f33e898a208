//! ECDSA keys on the curve P-256, for the certificates that templates make. They come from the
//! simulation's seed, so they protect nothing.
//!
//! Source: SEC 1, 4.1.3; SEC 2, 2.4.2; for the addition, Renes, Costello and Batina (2016), 3.1.

use num_bigint::BigUint;
use sha2::{Digest, Sha256};

const PRIME: &[u8] = b"ffffffff00000001000000000000000000000000ffffffffffffffffffffffff";
const ORDER: &[u8] = b"ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551";
const B: &[u8] = b"5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604b";
const GENERATOR_X: &[u8] = b"6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296";
const GENERATOR_Y: &[u8] = b"4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";

const NUMBER_BYTES: usize = 32;

/// A secret number, from 1 and below the order of the curve.
pub(super) struct Key(BigUint);

impl Key {
    pub(super) fn from_bytes(bytes: &[u8]) -> Self {
        Self((BigUint::from_bytes_be(bytes) % constant(ORDER)).max(1_u8.into()))
    }

    pub(super) fn to_bytes(&self) -> Vec<u8> {
        padded(&self.0)
    }

    /// The public point, uncompressed.
    pub(super) fn public(&self) -> Vec<u8> {
        let [x, y] = self.point();
        [vec![4], padded(&x), padded(&y)].concat()
    }

    /// The numbers r and s, for a message hashed with SHA-256.
    pub(super) fn sign(&self, message: &[u8]) -> [Vec<u8>; 2] {
        let order = constant(ORDER);
        let digest = Sha256::digest(message);
        let nonce = Self::from_bytes(&Sha256::digest([&self.to_bytes(), &digest[..]].concat()));

        let [x, _] = nonce.point();
        let r = x % &order;
        let inverse = nonce.0.modinv(&order).expect("the order is a prime");
        let s = inverse * (BigUint::from_bytes_be(&digest) + &r * &self.0) % &order;
        [r.to_bytes_be(), s.to_bytes_be()]
    }

    /// The generator times the secret.
    fn point(&self) -> [BigUint; 2] {
        let curve = Curve { prime: constant(PRIME), b3: constant(B) * 3_u8 };
        let generator = [constant(GENERATOR_X), constant(GENERATOR_Y), 1_u8.into()];

        let mut sum = [0_u8, 1, 0].map(BigUint::from);
        for bit in (0..self.0.bits()).rev() {
            sum = curve.add(&sum, &sum);
            if self.0.bit(bit) {
                sum = curve.add(&sum, &generator);
            }
        }

        let [x, y, z] = sum;
        let inverse = z.modinv(&curve.prime).expect("the secret is no multiple of the order");
        [x, y].map(|coordinate| coordinate * &inverse % &curve.prime)
    }
}

/// y² = x³ − 3x + b.
struct Curve {
    prime: BigUint,
    b3: BigUint,
}

impl Curve {
    /// Adds points in projective coordinates. These formulas need no division and have no special
    /// cases.
    fn add(&self, [x1, y1, z1]: &[BigUint; 3], [x2, y2, z2]: &[BigUint; 3]) -> [BigUint; 3] {
        let [xx, yy, zz] = [x1 * x2, y1 * y2, z1 * z2].map(|product| product % &self.prime);
        let [xy, yz, xz] =
            [x1 * y2 + x2 * y1, y1 * z2 + y2 * z1, x1 * z2 + x2 * z1].map(|sum| sum % &self.prime);

        let shift = self.minus(&self.b3 * &zz, &xz * 3_u8);
        let low = self.minus(yy.clone(), shift.clone());
        let high = yy + shift;
        let first = self.minus(&self.b3 * xz, &xx * 3_u8 + &zz * 9_u8);
        let second = self.minus(xx * 3_u8, zz * 3_u8);

        [
            self.minus(&xy * &low, &yz * &first),
            (&second * first + &high * low) % &self.prime,
            (yz * high + xy * second) % &self.prime,
        ]
    }

    fn minus(&self, one: BigUint, other: BigUint) -> BigUint {
        (one + &self.prime - other % &self.prime) % &self.prime
    }
}

fn constant(hex: &[u8]) -> BigUint {
    BigUint::parse_bytes(hex, 16).expect("the constants are hexadecimal")
}

fn padded(number: &BigUint) -> Vec<u8> {
    let bytes = number.to_bytes_be();
    [vec![0; NUMBER_BYTES - bytes.len()], bytes].concat()
}
