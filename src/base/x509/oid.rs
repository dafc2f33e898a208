//! Object identifiers, as the content of their DER elements.

// Parts of names. Source: RFC 5280, appendix A.
pub const COMMON_NAME: &[u8] = b"\x55\x04\x03";
pub(crate) const SERIAL_NUMBER: &[u8] = b"\x55\x04\x05";
pub const COUNTRY: &[u8] = b"\x55\x04\x06";
pub const ORGANIZATION: &[u8] = b"\x55\x04\x0a";
pub(crate) const EMAIL_ADDRESS: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x09\x01";
pub(crate) const DOMAIN_COMPONENT: &[u8] = b"\x09\x92\x26\x89\x93\xf2\x2c\x64\x01\x19";

// Attributes of requests. Source: RFC 2985, 5.4.
pub(crate) const UNSTRUCTURED_NAME: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x09\x02";
pub(crate) const CHALLENGE_PASSWORD: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x09\x07";
pub(crate) const EXTENSION_REQUEST: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x09\x0e";

// Extensions. Source: RFC 5280, 4.2.1.
pub const SUBJECT_KEY_ID: &[u8] = b"\x55\x1d\x0e";
pub const KEY_USAGE: &[u8] = b"\x55\x1d\x0f";
pub const ALTERNATIVE_NAMES: &[u8] = b"\x55\x1d\x11";
pub const BASIC_CONSTRAINTS: &[u8] = b"\x55\x1d\x13";
pub const AUTHORITY_KEY_ID: &[u8] = b"\x55\x1d\x23";
pub const EXTENDED_KEY_USAGE: &[u8] = b"\x55\x1d\x25";

// Extended key usages.
pub const SERVER_AUTH: &[u8] = b"\x2b\x06\x01\x05\x05\x07\x03\x01";
pub const CLIENT_AUTH: &[u8] = b"\x2b\x06\x01\x05\x05\x07\x03\x02";

// Keys. Source: RFC 3279, RFC 5480.
pub(crate) const RSA: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01";
pub(crate) const EC_KEY: &[u8] = b"\x2a\x86\x48\xce\x3d\x02\x01";
pub const P256: &[u8] = b"\x2a\x86\x48\xce\x3d\x03\x01\x07";

/// The numbers with dots between them: `2.5.4.3`.
#[must_use]
pub fn dotted(oid: &[u8]) -> String {
    let mut numbers = Vec::new();
    for digits in oid.split_inclusive(|byte| *byte < 0x80) {
        let number = digits.iter().fold(0_u128, |sum, byte| sum << 7 | u128::from(byte & 0x7f));
        if numbers.is_empty() {
            // The first two numbers are stored as one.
            let first = (number / 40).min(2);
            numbers.extend([first.to_string(), (number - 40 * first).to_string()]);
        } else {
            numbers.push(number.to_string());
        }
    }
    numbers.join(".")
}
