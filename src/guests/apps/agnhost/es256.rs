//! Verification of JSON Web Tokens that are signed with ECDSA on the curve P-256. Source: RFC 7518,
//! 3.4; SEC 1, 4.1.4.
//!
//! For simulated programs only: no access to podlab depends on it.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use num_bigint::BigUint;
use serde_json::Value;
use sha2::{Digest, Sha256};

/// The prime, the order, and the coordinates of the generator. Source: SEC 2, 2.4.2.
const CURVE: [&[u8]; 4] = [
    b"ffffffff00000001000000000000000000000000ffffffffffffffffffffffff",
    b"ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551",
    b"6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296",
    b"4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5",
];
const NUMBER_BYTES: usize = 32;

/// `None` is the point at infinity.
type Point = Option<(BigUint, BigUint)>;

/// Whether the JSON Web Key has signed the token; `None` if one of them is malformed.
pub(super) fn verify(token: &str, key: &Value) -> Option<bool> {
    let [prime, order, x, y] =
        CURVE.map(|hex| BigUint::parse_bytes(hex, 16).expect("the constants are hexadecimal"));

    let (text, signature) = token.rsplit_once('.')?;
    let signature = decode(signature, 2 * NUMBER_BYTES)?;
    let r = BigUint::from_bytes_be(&signature[..NUMBER_BYTES]);
    let inverse = BigUint::from_bytes_be(&signature[NUMBER_BYTES..]).modinv(&order)?;

    let terms = [
        (BigUint::from_bytes_be(&Sha256::digest(text)) * &inverse % &order, Some((x, y))),
        (
            &r * &inverse % &order,
            Some((coordinate(&key["x"])? % &prime, coordinate(&key["y"])? % &prime)),
        ),
    ];

    // Both products are summed in one pass of double-and-add.
    let mut sum = None;
    for bit in (0..order.bits()).rev() {
        sum = add(&sum, &sum, &prime);
        for (_, point) in terms.iter().filter(|(factor, _)| factor.bit(bit)) {
            sum = add(&sum, point, &prime);
        }
    }
    let (x, _) = sum?;
    Some(x % order == r)
}

fn decode(text: &str, length: usize) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text).ok().filter(|bytes| bytes.len() == length)
}

fn coordinate(field: &Value) -> Option<BigUint> {
    Some(BigUint::from_bytes_be(&decode(field.as_str()?, NUMBER_BYTES)?))
}

/// The sum of two points. The numbers have no sign, so the prime is added before each subtraction.
fn add(one: &Point, other: &Point, prime: &BigUint) -> Point {
    let (Some((x1, y1)), Some((x2, y2))) = (one, other) else {
        return one.as_ref().or(other.as_ref()).cloned();
    };

    // A point is doubled along its tangent, whose slope is (3x² − 3) / 2y on this curve.
    let (rise, run) = if one == other {
        ((x1 * x1 + prime - 1_u32) * 3_u32, y1 * 2_u32)
    } else {
        (y2 + prime - y1, x2 + prime - x1)
    };
    let slope = rise * run.modinv(prime)? % prime;
    let x = (&slope * &slope + prime * 2_u32 - x1 - x2) % prime;
    let y = (slope * (x1 + prime - &x) + prime - y1) % prime;
    Some((x, y))
}
