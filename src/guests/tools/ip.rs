//! `ip`: the addresses and routes of the Pod or the machine.
//!
//! Shows what the CNI bridge plugin sets up: `eth0` in a /24 whose first address is the default
//! gateway.

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use super::interface::{Interface, in_subnet, interfaces};

/// podlab has only IPv4, and colours are for terminals that ask for them.
const OPTIONS: [&str; 5] = ["-4", "-br", "-brief", "-c", "-color"];

/// `ip [-4] [-br] addr|link [show [dev] NAME]`, `ip route`
pub(crate) fn ip(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let mut options = context.argv[1..].iter().filter(|arg| arg.starts_with('-'));
    if let Some(option) = options.find(|arg| !OPTIONS.contains(&arg.as_str())) {
        context.print_error(&format!("podlab does not model the option {option}"));
        return 1;
    }

    let object = operands.first().copied().unwrap_or("help");
    if let Some(&("add" | "del" | "delete" | "set" | "replace" | "flush")) = operands.get(1) {
        if context.kernel.is_capable(context.host, "NET_ADMIN") {
            context
                .print_error("podlab does not model changes to the network; nothing was changed");
            return 0;
        }
        let prefix = if context.flavour == Flavour::Gnu { "" } else { "ip: " };
        context.err.extend_from_slice(
            format!("{prefix}RTNETLINK answers: Operation not permitted\n").as_bytes(),
        );
        return 2;
    }

    // `show [dev] NAME`
    let is_of_links = !object.starts_with('r');
    let device = match operands.get(2..) {
        Some(["dev", name] | [name]) if is_of_links && *name != "up" => Some(*name),
        _ => None,
    };
    if let Some(name) = device.filter(|name| *name != "lo")
        && interfaces(context.kernel).iter().all(|interface| interface.name != name)
    {
        let text = match context.flavour {
            Flavour::Gnu => format!("Device \"{name}\" does not exist.\n"),
            Flavour::Busybox => format!("ip: can't find device '{name}'\n"),
        };
        context.err.extend_from_slice(text.as_bytes());
        return 1;
    }

    if !object.is_empty() && "address".starts_with(object) {
        return if letters.contains("br") {
            print_brief(context, device)
        } else {
            print_links(context, device, true)
        };
    }
    match object {
        "l" | "link" => print_links(context, device, false),
        "r" | "ro" | "route" => print_routes(context),
        other => {
            context.err.extend_from_slice(
                format!("Object \"{other}\" is unknown, try \"ip help\".\n").as_bytes(),
            );
            1
        }
    }
}

fn print_links(context: &mut Context<'_, '_>, device: Option<&str>, with_addresses: bool) -> i32 {
    let is_gnu = context.flavour == Flavour::Gnu;
    let (lo, eth, group) = if is_gnu {
        (
            "state UNKNOWN group default qlen 1000",
            "state UP group default qlen 1000",
            " link-netnsid 0",
        )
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

    if !is_shown("lo", device) {
        text.clear();
    }

    for interface in interfaces(context.kernel).into_iter().filter(|it| is_shown(&it.name, device))
    {
        let label = interface.label();
        let Interface { index, name, peer, master, mtu, mac, address } = interface;
        let master = if master.is_empty() { String::new() } else { format!("master {master} ") };
        let flags = if is_gnu || peer.is_none() { "" } else { ",M-DOWN" };
        let group = if peer.is_some() { group } else { "" };
        text += &format!(
            "{index}: {label}: <BROADCAST,MULTICAST,UP,LOWER_UP{flags}> mtu {mtu} qdisc noqueue {master}{eth}\n"
        );
        text += &format!("    link/ether {mac} brd ff:ff:ff:ff:ff:ff{group}\n");
        if let Some(ip) = address.filter(|_| with_addresses) {
            text += &format!(
                "    inet {ip}/24 brd {} scope global {name}\n{forever}",
                in_subnet(ip, 255)
            );
        }
    }

    context.print(&text);
    0
}

fn is_shown(name: &str, device: Option<&str>) -> bool {
    device.is_none_or(|wanted| wanted == name)
}

fn print_brief(context: &mut Context<'_, '_>, device: Option<&str>) -> i32 {
    if is_shown("lo", device) {
        context.print("lo               UNKNOWN        127.0.0.1/8 \n");
    }
    for interface in interfaces(context.kernel).into_iter().filter(|it| is_shown(&it.name, device))
    {
        let address = interface.address.map(|ip| format!("{ip}/24 ")).unwrap_or_default();
        context.print_line(&format!("{:<16} UP             {address}", interface.label()));
    }
    0
}

/// `ip route`, `netstat -r`
pub(super) fn print_routes(context: &mut Context<'_, '_>) -> i32 {
    let kernel = if context.flavour == Flavour::Gnu { "proto kernel " } else { "" };
    // Machines are numbered from 1, so their router has the last address.
    let gateway = if context.kernel.sandbox.config.host_network { 254 } else { 1 };
    for Interface { name, address, .. } in interfaces(context.kernel) {
        let Some(ip) = address else { continue };
        if name == "eth0" || context.kernel.shared.system.uplink == Some(&*name) {
            context.print_line(&format!("default via {} dev {name} ", in_subnet(ip, gateway)));
        }
        context.print_line(&format!(
            "{}/24 dev {name} {kernel}scope link  src {ip} ",
            in_subnet(ip, 0)
        ));
    }
    if context.kernel.shared.system.bridge.is_empty() {
        for veth in context.kernel.veths() {
            context.print_line(&format!("{} dev {} scope link ", veth.pod, veth.name));
        }
    }
    0
}
