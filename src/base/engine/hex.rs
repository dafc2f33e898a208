//! Bytes as hexadecimal digits, the way digests and tokens are shown.

pub(crate) const DIGITS: &[u8; 16] = b"0123456789abcdef";

/// Two lowercase digits for each byte.
#[must_use]
pub fn encode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(2 * bytes.len());
    for byte in bytes {
        text.push(char::from(DIGITS[usize::from(byte >> 4)]));
        text.push(char::from(DIGITS[usize::from(byte & 0xf)]));
    }
    text
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_small_byte_keeps_its_zero() {
        assert_eq!(super::encode(&[0x00, 0x0a, 0xf7]), "000af7");
    }
}
