//! Validation of the string `format`s of CRD schemas.
//!
//! Source: `kube-openapi/pkg/validation/strfmt/default.go`,
//! `apiextensions-apiserver/pkg/apiserver/validation/formats.go`. A format that is not listed here
//! accepts any string.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use podlab_model::names;

pub(super) fn matches_format(text: &str, format: &str) -> bool {
    match format {
        "date-time" | "datetime" => text.parse::<jiff::Timestamp>().is_ok(),
        "date" => text.parse::<jiff::civil::Date>().is_ok(),
        "email" => is_email(text),
        "hostname" => names::dns1123_subdomain(&text.to_ascii_lowercase()).is_empty(),
        "ipv4" => text.parse::<Ipv4Addr>().is_ok(),
        "ipv6" => text.parse::<Ipv6Addr>().is_ok(),
        "cidr" => is_cidr(text),
        "mac" => is_mac(text),
        "uuid" | "uuid3" | "uuid4" | "uuid5" => is_uuid(text, format),
        "uri" => {
            text.starts_with('/')
                || text.split_once(':').is_some_and(|(scheme, _)| is_scheme(scheme))
        }
        "byte" => STANDARD.decode(text).is_ok(),
        _ => true,
    }
}

fn is_email(text: &str) -> bool {
    text.rsplit_once('@').is_some_and(|(name, domain)| is_email_part(name) && is_email_part(domain))
}

fn is_email_part(part: &str) -> bool {
    !part.is_empty() && !part.contains([' ', '@', '<', '>'])
}

fn is_cidr(text: &str) -> bool {
    let Some((address, bits)) = text.split_once('/') else { return false };
    let (Ok(address), Ok(bits)) = (address.parse::<IpAddr>(), bits.parse::<u8>()) else {
        return false;
    };
    bits <= if address.is_ipv4() { 32 } else { 128 }
}

/// Go accepts the addresses of Ethernet, EUI-64 and InfiniBand.
fn is_mac(text: &str) -> bool {
    [':', '-'].iter().any(|separator| {
        matches!(text.split(*separator).count(), 6 | 8 | 20) && text.split(*separator).all(is_byte)
    })
}

fn is_byte(text: &str) -> bool {
    text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn is_uuid(text: &str, format: &str) -> bool {
    let digits: String = text.chars().filter(|letter| *letter != '-').collect();
    let version = format.strip_prefix("uuid").unwrap_or_default();
    // The thirteenth digit is the version.
    digits.len() == 32
        && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
        && (version.is_empty() || digits[12..].starts_with(version))
}

fn is_scheme(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphabetic())
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'-' | b'.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_accept_valid_and_reject_invalid_strings() {
        for (format, good, bad) in [
            ("date", "2026-02-28", "2026-02-30"),
            ("email", "ann@example.com", "ann"),
            ("ipv4", "10.0.0.1", "10.0.0"),
            ("ipv6", "fd00::1", "10.0.0.1"),
            ("cidr", "10.0.0.0/8", "10.0.0.0/33"),
            ("mac", "00:1b:63:84:45:e6", "00:1b"),
            (
                "uuid4",
                "7d444840-9dc0-41d1-b245-5ffdce74fad2",
                "7d444840-9dc0-11d1-b245-5ffdce74fad2",
            ),
            ("uri", "https://example.com/a", "example"),
            ("byte", "YWJj", "a"),
            ("hostname", "a.example.com", "a_b"),
        ] {
            assert!(matches_format(good, format), "{good} is a {format}");
            assert!(!matches_format(bad, format), "{bad} is no {format}");
        }
        assert!(matches_format("anything", "unheard-of"));
    }
}
