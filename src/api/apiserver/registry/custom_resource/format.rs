//! Validation of the string `format`s of CRD schemas.
//!
//! Source: `kube-openapi/pkg/validation/strfmt/default.go`,
//! `apiextensions-apiserver/pkg/apiserver/validation/formats.go`.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use podlab_engine::go_parse;
use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::names;

/// The units of a `duration` that must be written in full, and those that may go on, as in `days`.
const SHORT_UNITS: [&str; 11] = ["ns", "us", "µs", "ms", "s", "m", "h", "hr", "d", "w", "wk"];
const LONG_UNITS: [&str; 8] = ["nano", "micro", "milli", "sec", "min", "hour", "day", "week"];

/// The format of a schema, if Kubernetes knows it for the schema's type. It ignores the others.
pub(crate) fn recognized(schema: &JSONSchemaProps) -> Option<&str> {
    let format = schema.format.as_deref()?;
    let is_known = match schema.type_.as_deref().unwrap_or_default() {
        "" | "string" => test_for(format).is_some(),
        "integer" => matches!(format, "int32" | "int64"),
        "number" => matches!(format, "float" | "double"),
        _ => false,
    };
    is_known.then_some(format)
}

pub(super) fn matches(text: &str, format: &str) -> bool {
    test_for(format).is_none_or(|test| test(text))
}

fn test_for(format: &str) -> Option<fn(&str) -> bool> {
    // Dashes in the name of a format do not count.
    Some(match format.replace('-', "").as_str() {
        "bsonobjectid" => |text| is_hex(text, 24),
        "byte" => |text| !text.is_empty() && STANDARD.decode(text).is_ok(),
        "cidr" => is_cidr,
        "creditcard" => is_credit_card,
        "date" => is_date,
        "datetime" => is_date_time,
        "duration" => is_duration,
        "email" => is_email,
        "hexcolor" => is_hex_color,
        "hostname" => |text| names::dns1123_subdomain(&text.to_ascii_lowercase()).is_empty(),
        "ipv4" => |text| text.parse::<Ipv4Addr>().is_ok(),
        "ipv6" => |text| text.parse::<Ipv6Addr>().is_ok(),
        "isbn" => |text| is_isbn10(text) || is_isbn13(text),
        "isbn10" => is_isbn10,
        "isbn13" => is_isbn13,
        "k8slongname" => |text| names::dns1123_subdomain(text).is_empty(),
        "k8sshortname" => |text| names::dns1123_label(text).is_empty(),
        "mac" => is_mac,
        "password" => |_| true,
        "rgbcolor" => is_rgb_color,
        "ssn" => |text| has_shape(&text.replace(' ', "-"), "000-00-0000"),
        "uri" => is_uri,
        "uuid" => |text| is_uuid(text, ""),
        "uuid3" => |text| is_uuid(text, "3"),
        "uuid4" => |text| is_uuid(text, "4"),
        "uuid5" => |text| is_uuid(text, "5"),
        _ => return None,
    })
}

/// Whether `text` is `shape`, in which a 0 stands for any digit.
fn has_shape(text: &str, shape: &str) -> bool {
    text.replace(|letter: char| letter.is_ascii_digit(), "0") == shape
}

fn is_hex(text: &str, length: usize) -> bool {
    text.len() == length && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn is_date(text: &str) -> bool {
    has_shape(text, "0000-00-00") && text.parse::<jiff::civil::Date>().is_ok()
}

/// RFC 3339 is stricter than the parser, which also takes a space, and times without seconds.
fn is_date_time(text: &str) -> bool {
    let start = text.get(..19).unwrap_or_default().to_ascii_uppercase();
    has_shape(&start, "0000-00-00T00:00:00") && text.parse::<jiff::Timestamp>().is_ok()
}

/// A duration of Go, or any text in which a unit follows a number.
fn is_duration(text: &str) -> bool {
    let mut after_numbers = text.split(|letter: char| letter.is_ascii_digit()).skip(1);
    go_parse::duration(text).is_ok() || after_numbers.any(starts_with_unit)
}

fn starts_with_unit(text: &str) -> bool {
    let letters = text.trim_start().chars().take_while(|letter| letter.is_alphabetic());
    let unit = letters.collect::<String>().to_lowercase();
    SHORT_UNITS.contains(&unit.as_str()) || LONG_UNITS.iter().any(|long| unit.starts_with(long))
}

fn is_hex_color(text: &str) -> bool {
    let digits = text.trim_prefix('#');
    is_hex(digits, 3) || is_hex(digits, 6)
}

fn is_rgb_color(text: &str) -> bool {
    let list = text.strip_circumfix("rgb(", ')');
    let parts: Vec<&str> = list.unwrap_or_default().split(',').map(str::trim).collect();

    // The round trip refuses signs and leading zeros.
    let is_byte = |part: &&str| part.parse::<u8>().is_ok_and(|byte| byte.to_string() == *part);
    parts.len() == 3 && parts.iter().all(is_byte)
}

/// The digits of an ISBN; the X that may end one of ten digits is 10.
fn isbn_digits(text: &str) -> Option<Vec<u32>> {
    let letters = text.chars().filter(|letter| *letter != '-' && !letter.is_whitespace());
    letters.map(|letter| if letter == 'X' { Some(10) } else { letter.to_digit(10) }).collect()
}

fn is_isbn10(text: &str) -> bool {
    let Some(digits) = isbn_digits(text).filter(|digits| digits.len() == 10) else { return false };
    let sum: u32 = digits.iter().zip(1..).map(|(digit, weight)| digit * weight).sum();
    !digits[..9].contains(&10) && sum.is_multiple_of(11)
}

fn is_isbn13(text: &str) -> bool {
    let Some(digits) = isbn_digits(text).filter(|digits| digits.len() == 13) else { return false };
    let weights = [1, 3].into_iter().cycle();
    let sum: u32 = digits.iter().zip(weights).map(|(digit, weight)| digit * weight).sum();
    !digits.contains(&10) && sum.is_multiple_of(10)
}

fn is_credit_card(text: &str) -> bool {
    let digits: Vec<u32> = text.chars().filter_map(|letter| letter.to_digit(10)).collect();

    // The start of a number names the issuer, who decides on its length.
    let has_issuer = matches!(
        (&digits[..], digits.len()),
        ([4, ..], 13 | 16)
            | ([5, 1..=5, ..] | [6, 0, 1, 1, ..] | [6, 5, ..] | [3, 5, ..], 16)
            | ([3, 4 | 7, ..] | [2, 1, 3, 1, ..] | [1, 8, 0, 0, ..], 15)
            | ([3, 0, 0..=5, ..] | [3, 6 | 8, ..], 14)
    );

    // Luhn's checksum doubles every second digit from the right, and adds up all digits.
    let weights = [1, 2].into_iter().cycle();
    let weighted = digits.iter().rev().zip(weights).map(|(digit, weight)| digit * weight);
    has_issuer && weighted.map(|number| number / 10 + number % 10).sum::<u32>().is_multiple_of(10)
}

fn is_uri(text: &str) -> bool {
    text.starts_with('/') || text.split_once(':').is_some_and(|(scheme, _)| is_scheme(scheme))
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
        matches!(text.split(*separator).count(), 6 | 8 | 20)
            && text.split(*separator).all(|part| is_hex(part, 2))
    })
}

fn is_uuid(text: &str, version: &str) -> bool {
    // The thirteenth digit is the version.
    let digits = text.replace('-', "");
    is_hex(&digits, 32) && digits[12..].starts_with(version)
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
            assert!(matches(good, format), "{good} is a {format}");
            assert!(!matches(bad, format), "{bad} is no {format}");
        }
        assert!(matches("anything", "unheard-of"));
    }
}
