//! The encodings that both jq and yq offer as `@base64` and `@uri`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Base64Error {
    /// The offset of a byte that is not in the alphabet.
    Illegal(usize),
    /// One character is left over, which is less than a byte.
    Trailing,
}

pub(crate) fn to_base64(text: &str) -> String {
    STANDARD.encode(text)
}

/// Decodes up to the first `=`. Padding is optional, and what is not UTF-8 is replaced.
pub(crate) fn from_base64(text: &str) -> Result<String, Base64Error> {
    let mut data = text.split('=').next().unwrap_or(text).to_owned();
    if let Some(at) = data.find(|c: char| !c.is_ascii_alphanumeric() && c != '+' && c != '/') {
        return Err(Base64Error::Illegal(at));
    }
    if data.len() % 4 == 1 {
        return Err(Base64Error::Trailing);
    }

    // Filling up with zero bits makes the decoder accept any bits after the last whole byte.
    let length = data.len() * 3 / 4;
    while !data.len().is_multiple_of(4) {
        data.push('A');
    }
    let bytes = STANDARD.decode(data).expect("whole groups of the alphabet decode");
    Ok(String::from_utf8_lossy(&bytes[..length]).into_owned())
}
