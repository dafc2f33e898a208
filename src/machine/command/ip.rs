//! `ip`: the addresses and routes of the Pod.
//!
//! Shows what the CNI bridge plugin sets up: `eth0` in a /24 whose first address is the default gateway.

use std::net::{IpAddr, Ipv4Addr};

use super::Context;
use crate::image::executable::Flavour;

/// The Pod's address and that of its bridge.
fn addresses(context: &Context<'_, '_>) -> Option<(Ipv4Addr, Ipv4Addr)> {
    let IpAddr::V4(pod_ip) = context.kernel.sandbox.config.ip? else { return None };
    let [one, two, three, _] = pod_ip.octets();
    Some((pod_ip, Ipv4Addr::new(one, two, three, 1)))
}

/// `ip [-4] [-br] addr|link|route`
pub fn ip(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let object = operands.first().copied().unwrap_or("help");
    if let Some(&("add" | "del" | "delete" | "set" | "replace" | "flush")) = operands.get(1) {
        if context.kernel.is_capable(context.host, "NET_ADMIN") {
            context.print_error("podlab does not model changes to the network; nothing was changed");
            return 0;
        }
        let prefix = if context.flavour == Flavour::Gnu { "" } else { "ip: " };
        context.err.extend_from_slice(format!("{prefix}RTNETLINK answers: Operation not permitted\n").as_bytes());
        return 2;
    }
    if !object.is_empty() && "address".starts_with(object) {
        return if letters.contains("br") { print_brief(context) } else { print_links(context, true) };
    }
    match object {
        "l" | "link" => print_links(context, false),
        "r" | "ro" | "route" => print_routes(context),
        other => {
            context.err.extend_from_slice(format!("Object \"{other}\" is unknown, try \"ip help\".\n").as_bytes());
            1
        }
    }
}

fn print_links(context: &mut Context<'_, '_>, with_addresses: bool) -> i32 {
    let is_gnu = context.flavour == Flavour::Gnu;
    let (lo, eth, group) = if is_gnu {
        ("state UNKNOWN group default qlen 1000", "state UP group default qlen 1000", " link-netnsid 0")
    } else {
        ("qlen 1000", "qlen 1000", "")
    };
    let mut text = format!(
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue {lo}\n    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n"
    );
    let forever = "       valid_lft forever preferred_lft forever\n";
    if with_addresses {
        text += &format!("    inet 127.0.0.1/8 scope host lo\n{forever}");
    }
    if let Some((pod_ip, _)) = addresses(context) {
        let [one, two, three, four] = pod_ip.octets();
        let mtu = context.kernel.shared.pod_mtu;
        text += &format!(
            "2: eth0@if{}: <BROADCAST,MULTICAST,UP,LOWER_UP{}> mtu {mtu} qdisc noqueue {eth}\n    link/ether 0a:58:{one:02x}:{two:02x}:{three:02x}:{four:02x} brd ff:ff:ff:ff:ff:ff{group}\n",
            u32::from(four) + 3,
            if is_gnu { "" } else { ",M-DOWN" },
        );
        if with_addresses {
            text += &format!("    inet {pod_ip}/24 brd {one}.{two}.{three}.255 scope global eth0\n{forever}");
        }
    }
    context.print(&text);
    0
}

fn print_brief(context: &mut Context<'_, '_>) -> i32 {
    context.print("lo               UNKNOWN        127.0.0.1/8 \n");
    if let Some((pod_ip, _)) = addresses(context) {
        let line = format!("{:<16} UP             {pod_ip}/24 \n", "eth0@if3");
        context.print(&line);
    }
    0
}

/// `ip route`, `netstat -r`
pub(super) fn print_routes(context: &mut Context<'_, '_>) -> i32 {
    if let Some((pod_ip, bridge)) = addresses(context) {
        let [one, two, three, _] = pod_ip.octets();
        let kernel = if context.flavour == Flavour::Gnu { "proto kernel " } else { "" };
        let text = format!(
            "default via {bridge} dev eth0 \n{one}.{two}.{three}.0/24 dev eth0 {kernel}scope link  src {pod_ip} \n"
        );
        context.print(&text);
    }
    0
}
