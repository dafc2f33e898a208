//! ECDSA on the curve P-256.
//!
//! Source: SEC 1, 4.1; SEC 2, 2.4.2; for the addition, Renes, Costello and Batina (2016), 3.1.

use num_bigint::BigUint;

use crate::der;
use crate::digest::Digest;

const PRIME: &[u8] = b"ffffffff00000001000000000000000000000000ffffffffffffffffffffffff";
const ORDER: &[u8] = b"ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551";
const B: &[u8] = b"5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604b";
const GENERATOR_X: &[u8] = b"6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296";
const GENERATOR_Y: &[u8] = b"4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";

const NUMBER_BYTES: usize = 32;
/// The first byte of a point with both coordinates.
const UNCOMPRESSED: u8 = 4;

/// In projective coordinates.
type Point = [BigUint; 3];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicKey([BigUint; 2]);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PrivateKey {
    /// From 1, and below the order of the curve.
    secret: BigUint,
    public: PublicKey,
}

impl PublicKey {
    /// Reads an uncompressed point.
    #[must_use]
    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (x, y) = bytes.strip_prefix(&[UNCOMPRESSED])?.split_at_checked(NUMBER_BYTES)?;
        (y.len() == NUMBER_BYTES).then(|| Self([x, y].map(BigUint::from_bytes_be)))
    }

    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let [x, y] = self.0.each_ref().map(|number| der::padded(number, NUMBER_BYTES));
        [vec![UNCOMPRESSED], x, y].concat()
    }

    /// Whether the numbers r and s are this key's signature of the message.
    #[must_use]
    pub(crate) fn verify(&self, digest: Digest, message: &[u8], signature: [&[u8]; 2]) -> bool {
        let order = constant(ORDER);
        let [r, s] = signature.map(BigUint::from_bytes_be);
        if r.bits() == 0 || r >= order || s >= order {
            return false;
        }
        let Some(inverse) = s.modinv(&order) else { return false };

        let [x, y] = self.0.clone();
        let terms = [
            (truncated(&digest.of(message)) * &inverse % &order, generator()),
            (&r * &inverse % &order, [x, y, 1_u8.into()]),
        ];
        Curve::new().sum(&terms).is_some_and(|[x, _]| x % order == r)
    }
}

impl PrivateKey {
    /// Makes a key of any bytes.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Self {
        let secret = (BigUint::from_bytes_be(bytes) % constant(ORDER)).max(1_u8.into());
        let point = Curve::new().sum(&[(secret.clone(), generator())]);
        Self { secret, public: PublicKey(point.expect("the secret is no multiple of the order")) }
    }

    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        der::padded(&self.secret, NUMBER_BYTES)
    }

    #[must_use]
    pub fn public(&self) -> &PublicKey {
        &self.public
    }

    /// The numbers r and s. The nonce comes from the key and the message.
    pub(crate) fn sign(&self, digest: Digest, message: &[u8]) -> [BigUint; 2] {
        let order = constant(ORDER);
        let hash = digest.of(message);
        let nonce = Self::from_bytes(&Digest::Sha256.of(&[self.to_bytes(), hash.clone()].concat()));

        let r = &nonce.public.0[0] % &order;
        let inverse = nonce.secret.modinv(&order).expect("the order is a prime");
        let s = inverse * (truncated(&hash) + &r * &self.secret) % &order;
        [r, s]
    }
}

/// y² = x³ − 3x + b.
struct Curve {
    prime: BigUint,
    b3: BigUint,
}

impl Curve {
    fn new() -> Self {
        Self { prime: constant(PRIME), b3: constant(B) * 3_u8 }
    }

    /// The sum of multiples of points; `None` is the point at infinity.
    fn sum(&self, terms: &[(BigUint, Point)]) -> Option<[BigUint; 2]> {
        let mut sum = [0_u8, 1, 0].map(BigUint::from);
        for bit in (0..8 * NUMBER_BYTES as u64).rev() {
            sum = self.add(&sum, &sum);
            for (_, point) in terms.iter().filter(|(factor, _)| factor.bit(bit)) {
                sum = self.add(&sum, point);
            }
        }

        let [x, y, z] = sum;
        let inverse = z.modinv(&self.prime)?;
        Some([x, y].map(|coordinate| coordinate * &inverse % &self.prime))
    }

    /// These formulas need no division and have no special cases.
    fn add(&self, [x1, y1, z1]: &Point, [x2, y2, z2]: &Point) -> Point {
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

fn generator() -> Point {
    [constant(GENERATOR_X), constant(GENERATOR_Y), 1_u8.into()]
}

/// Of a longer hash, only as many bits count as the order has.
fn truncated(hash: &[u8]) -> BigUint {
    BigUint::from_bytes_be(&hash[..hash.len().min(NUMBER_BYTES)])
}

fn constant(hex: &[u8]) -> BigUint {
    BigUint::parse_bytes(hex, 16).expect("the constants are hexadecimal")
}
