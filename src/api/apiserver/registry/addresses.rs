//! IP addresses and ranges in fields. Since v1.36 forms that programs read differently are refused
//! (`StrictIPCIDRValidation`). Every check returns one message per violated rule.
//!
//! Source: `apimachinery/pkg/util/validation/ip.go`.

use std::net::IpAddr;

use ipnet::IpNet;

use podlab_model::names;

pub(super) fn ip(text: &str) -> Vec<String> {
    match text.parse::<IpAddr>() {
        Ok(address) if is_mapped(address) => vec!["must not be an IPv4-mapped IPv6 address".into()],
        Ok(_) => Vec::new(),
        Err(_) if is_ip(text) => vec!["must not have leading 0s".into()],
        Err(_) => names::ip(text),
    }
}

/// Whether this is an address in any form, valid or not.
pub(super) fn is_ip(text: &str) -> bool {
    text.parse::<IpAddr>().is_ok() || without_leading_zeros(text).parse::<IpAddr>().is_ok()
}

/// An address that other hosts can reach.
pub(super) fn endpoint_ip(text: &str) -> Vec<String> {
    let messages = ip(text);
    if messages.is_empty() { names::endpoint_ip(text) } else { messages }
}

/// Newer fields take only one spelling of an IPv6 address.
pub(super) fn canonical_ip(text: &str) -> Vec<String> {
    match text.parse::<IpAddr>() {
        Ok(address) if !is_mapped(address) => spelling(text, &address.to_string()),
        _ => ip(text),
    }
}

pub(super) fn cidr(text: &str) -> Vec<String> {
    let plain = without_leading_zeros(text);
    let Ok(range) = plain.parse::<IpNet>() else { return names::cidr(&plain) };

    let message = if plain != text {
        "must not have leading 0s in IP or prefix length"
    } else if is_mapped(range.addr()) {
        "must not have an IPv4-mapped IPv6 address"
    } else if range.addr() != range.network() {
        "must not have bits set beyond the prefix length"
    } else {
        return Vec::new();
    };
    vec![message.into()]
}

pub(super) fn canonical_cidr(text: &str) -> Vec<String> {
    let messages = cidr(text);
    match text.parse::<IpNet>() {
        Ok(range) if messages.is_empty() => spelling(text, &range.to_string()),
        _ => messages,
    }
}

/// An address with the length of its network's prefix.
pub(super) fn interface_address(text: &str) -> Vec<String> {
    let Ok(range) = without_leading_zeros(text).parse::<IpNet>() else {
        let message = "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)";
        return vec![message.into()];
    };

    // `::ffff:10.0.0.1/120` is `10.0.0.1/24`.
    let length = match range.prefix_len() {
        length @ 96.. if is_mapped(range.addr()) => length - 96,
        length => length,
    };
    spelling(text, &format!("{}/{length}", range.addr().to_canonical()))
}

/// Whether a valid address or range is of IPv6.
pub(super) fn is_v6(text: &str) -> bool {
    text.contains(':')
}

fn is_mapped(address: IpAddr) -> bool {
    address.to_canonical() != address
}

fn spelling(text: &str, canonical: &str) -> Vec<String> {
    if text == canonical {
        return Vec::new();
    }
    vec![format!("must be in canonical form (\"{canonical}\")")]
}

/// `010.0.0.0/08` becomes `10.0.0.0/8`. The groups of an IPv6 address keep their zeros.
fn without_leading_zeros(text: &str) -> String {
    let mut plain = String::new();
    for mut part in text.split_inclusive(['.', '/']) {
        while !is_v6(part) && matches!(part.as_bytes(), [b'0', b'0'..=b'9', ..]) {
            part = &part[1..];
        }
        plain.push_str(part);
    }
    plain
}
