//! The CEL IP and CIDR libraries. Source: `ip.go`, `cidr.go`; Go's `net/netip`.

use std::net::{IpAddr, Ipv4Addr};

use ::cel::common::types::{CelBool, CelInt, CelString};
use ::cel::{DeclarationError, Env, ExecutionError, add_member_overload, add_overload};
use ipnet::IpNet;

#[derive(Clone, Debug, PartialEq)]
struct Ip(IpAddr);

/// A CIDR that keeps its host bits.
#[derive(Clone, Debug, PartialEq)]
struct Cidr(IpNet);

opaque!(Ip, "net.IP");
opaque!(Cidr, "net.CIDR");

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    declare_ip(env)?;
    declare_cidr(env)
}

fn declare_ip(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn ip: (CelString) -> Result<Ip>)?;
    add_overload!(env, fn is_ip: (CelString) -> CelBool, name = "isIP")?;
    add_overload!(env, fn is_canonical: (CelString) -> Result<CelBool>, name = "ip.isCanonical")?;
    add_overload!(env, fn ip_text: (Ip) -> CelString, name = "string")?;
    add_member_overload!(env, fn family: (Ip) -> CelInt)?;
    add_member_overload!(env, fn is_unspecified: (Ip) -> CelBool)?;
    add_member_overload!(env, fn is_loopback: (Ip) -> CelBool)?;
    add_member_overload!(env, fn is_link_local_multicast: (Ip) -> CelBool)?;
    add_member_overload!(env, fn is_link_local_unicast: (Ip) -> CelBool)?;
    add_member_overload!(env, fn is_global_unicast: (Ip) -> CelBool)
}

fn declare_cidr(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn cidr: (CelString) -> Result<Cidr>)?;
    add_overload!(env, fn is_cidr: (CelString) -> CelBool, name = "isCIDR")?;
    add_overload!(env, fn cidr_text: (Cidr) -> CelString, name = "string")?;
    add_member_overload!(env, fn contains_ip: (Cidr, Ip) -> CelBool, name = "containsIP")?;
    add_member_overload!(env, fn contains_ip_text: (Cidr, CelString) -> Result<CelBool>, name = "containsIP")?;
    add_member_overload!(env, fn contains_cidr: (Cidr, Cidr) -> CelBool, name = "containsCIDR")?;
    add_member_overload!(env, fn contains_cidr_text: (Cidr, CelString) -> Result<CelBool>, name = "containsCIDR")?;
    add_member_overload!(env, fn address: (Cidr) -> Ip, name = "ip")?;
    add_member_overload!(env, fn masked: (Cidr) -> Cidr)?;
    add_member_overload!(env, fn prefix_length: (Cidr) -> CelInt)
}

fn parse_ip(text: &str) -> Result<Ip, String> {
    // Rust parses no zone, as in `fe80::1%eth0`, but Kubernetes has a message of its own for one.
    if let Some((address, zone)) = text.split_once('%')
        && !zone.is_empty()
        && address.parse::<IpAddr>().is_ok()
    {
        return Err(format!("IP address {text:?} with zone value is not allowed"));
    }

    let address = text.parse().map_err(|_| {
        format!(
            "IP Address {text:?} parse error during conversion from string: ParseAddr({text:?}): \
                 unable to parse IP"
        )
    })?;
    reject_ipv4_mapped(text, address).map(|()| Ip(address))
}

fn parse_cidr(text: &str) -> Result<Cidr, String> {
    let range: IpNet = text.parse().map_err(|_| {
        let prefix = "network address parse error during conversion from string: ";
        format!("{prefix}{prefix}netip.ParsePrefix({text:?}): bad prefix")
    })?;
    reject_ipv4_mapped(text, range.addr()).map(|()| Cidr(range))
}

/// Addresses such as `::ffff:1.2.3.4` have an ambiguous family.
fn reject_ipv4_mapped(text: &str, address: IpAddr) -> Result<(), String> {
    let is_mapped = matches!(address, IpAddr::V6(address) if address.to_ipv4_mapped().is_some());
    if is_mapped {
        Err(format!("IPv4-mapped IPv6 address {text:?} is not allowed"))
    } else {
        Ok(())
    }
}

fn ip(text: &CelString<'_>) -> Result<Ip, ExecutionError> {
    parse_ip(text.inner()).map_err(|why| ExecutionError::function_error("ip", why))
}

fn is_ip(text: &CelString<'_>) -> CelBool {
    CelBool::from(parse_ip(text.inner()).is_ok())
}

/// Whether the address is written as it would be printed: in lower case and with zeros compressed.
fn is_canonical(text: &CelString<'_>) -> Result<CelBool, ExecutionError> {
    ip(text).map(|ip| CelBool::from(ip.0.to_string() == text.inner()))
}

fn ip_text(ip: &Ip) -> CelString<'static> {
    CelString::from(ip.0.to_string())
}

fn family(ip: &Ip) -> CelInt {
    CelInt::from(if ip.0.is_ipv4() { 4 } else { 6 })
}

fn is_unspecified(ip: &Ip) -> CelBool {
    CelBool::from(ip.0.is_unspecified())
}

fn is_loopback(ip: &Ip) -> CelBool {
    CelBool::from(ip.0.is_loopback())
}

fn is_link_local_multicast(ip: &Ip) -> CelBool {
    // 224.0.0.0/24, and IPv6 multicast with the scope 2, whatever its flags.
    CelBool::from(match ip.0 {
        IpAddr::V4(ip) => ip.octets()[..3] == [224, 0, 0],
        IpAddr::V6(ip) => ip.segments()[0] & 0xff0f == 0xff02,
    })
}

fn is_local_unicast(ip: IpAddr) -> bool {
    match ip {
        IpAddr::V4(ip) => ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_unicast_link_local(),
    }
}

fn is_link_local_unicast(ip: &Ip) -> CelBool {
    CelBool::from(is_local_unicast(ip.0))
}

/// As in Go, private addresses such as 10.0.0.1 count as global.
fn is_global_unicast(ip: &Ip) -> CelBool {
    let is_special = ip.0.is_unspecified()
        || ip.0.is_loopback()
        || ip.0.is_multicast()
        || is_local_unicast(ip.0);
    CelBool::from(!is_special && ip.0 != Ipv4Addr::BROADCAST)
}

fn cidr(text: &CelString<'_>) -> Result<Cidr, ExecutionError> {
    parse_cidr(text.inner()).map_err(|why| ExecutionError::function_error("cidr", why))
}

fn is_cidr(text: &CelString<'_>) -> CelBool {
    CelBool::from(parse_cidr(text.inner()).is_ok())
}

fn cidr_text(range: &Cidr) -> CelString<'static> {
    CelString::from(range.0.to_string())
}

fn contains_ip(range: &Cidr, ip: &Ip) -> CelBool {
    CelBool::from(range.0.contains(&ip.0))
}

fn contains_ip_text(range: &Cidr, text: &CelString<'_>) -> Result<CelBool, ExecutionError> {
    ip(text).map(|ip| contains_ip(range, &ip))
}

fn contains_cidr(range: &Cidr, other: &Cidr) -> CelBool {
    CelBool::from(range.0.contains(&other.0))
}

fn contains_cidr_text(range: &Cidr, text: &CelString<'_>) -> Result<CelBool, ExecutionError> {
    cidr(text).map(|other| contains_cidr(range, &other))
}

fn address(range: &Cidr) -> Ip {
    Ip(range.0.addr())
}

fn masked(range: &Cidr) -> Cidr {
    Cidr(range.0.trunc())
}

fn prefix_length(range: &Cidr) -> CelInt {
    CelInt::from(i64::from(range.0.prefix_len()))
}
