//! Bytes as hexadecimal digits, the way digests and tokens are shown.

/// Two lowercase digits for each byte.
#[must_use]
pub fn encode(bytes: &[u8]) -> String {
    data_encoding::HEXLOWER.encode(bytes)
}
