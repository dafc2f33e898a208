//! PEM: DER in base64, between two lines that say what it is. Source: RFC 7468.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// The bytes that make a line of 64 characters.
const LINE_BYTES: usize = 48;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// `CERTIFICATE`, `PRIVATE KEY`.
    pub label: String,
    pub der: Vec<u8>,
}

#[must_use]
pub fn encode(label: &str, der: &[u8]) -> String {
    format!("-----BEGIN {label}-----\n{}-----END {label}-----\n", base64_lines(der))
}

#[must_use]
pub fn base64_lines(bytes: &[u8]) -> String {
    bytes.chunks(LINE_BYTES).map(|line| STANDARD.encode(line) + "\n").collect()
}

/// The blocks of a file. Other text, and blocks that are not base64, are skipped.
#[must_use]
pub fn decode(file: &[u8]) -> Vec<Block> {
    let text = String::from_utf8_lossy(file);
    let mut blocks = Vec::new();
    let mut open = None;
    let mut content = String::new();

    for line in text.trim_start_matches('\u{feff}').lines().map(str::trim_end) {
        if let Some(label) = line.strip_prefix("-----BEGIN ") {
            open = label.strip_suffix("-----");
            content.clear();
        } else if !line.starts_with("-----END ") {
            content += line.trim_start();
        } else if let Some(label) = open.take()
            && let Ok(der) = STANDARD.decode(&content)
        {
            blocks.push(Block { label: label.to_owned(), der });
        }
    }
    blocks
}
