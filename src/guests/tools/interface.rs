//! The network interfaces that a process sees, and `ifconfig`.
//!
//! **Not modelled.** Tunnel devices and packet counters.

use std::net::{IpAddr, Ipv4Addr};

use podlab_engine::Sort;
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;

const ETHERNET_MTU: u32 = 1_500;

/// An interface other than `lo`.
pub(super) struct Interface {
    pub(super) index: u32,
    pub(super) name: String,
    /// The index of the other end of a veth pair.
    pub(super) peer: Option<u32>,
    /// The bridge that it is a port of; empty if none.
    pub(super) master: &'static str,
    pub(super) mtu: u32,
    pub(super) mac: String,
    /// In a /24.
    pub(super) address: Option<Ipv4Addr>,
}

impl Interface {
    fn new(index: u32, name: &str, address: Ipv4Addr, mtu: u32) -> Self {
        let mac = mac("0a:58", address);
        Self {
            index,
            name: name.to_owned(),
            peer: None,
            master: "",
            mtu,
            mac,
            address: Some(address),
        }
    }

    /// As `ip` names it: `eth0@if5`.
    pub(super) fn label(&self) -> String {
        self.peer.map_or_else(|| self.name.clone(), |peer| format!("{}@if{peer}", self.name))
    }
}

fn mac(prefix: &str, address: Ipv4Addr) -> String {
    prefix.to_owned() + &address.octets().map(|octet| format!(":{octet:02x}")).concat()
}

/// The address in the same /24 that ends in `last`.
pub(super) fn in_subnet(address: Ipv4Addr, last: u8) -> Ipv4Addr {
    let [one, two, three, _] = address.octets();
    Ipv4Addr::new(one, two, three, last)
}

/// The one that leads out is first.
pub(super) fn interfaces(kernel: &Kernel<'_>) -> Vec<Interface> {
    let Some(IpAddr::V4(own)) = kernel.sandbox.config.ip else { return Vec::new() };
    let mtu = kernel.shared.pod_mtu;
    let bridge = kernel.shared.system.bridge;
    if !kernel.sandbox.config.host_network {
        return vec![Interface {
            peer: Some(veth_index(own)),
            ..Interface::new(2, "eth0", own, mtu)
        }];
    }

    let uplink = kernel.shared.system.uplink.unwrap_or("eth0");
    let mut all = vec![Interface::new(2, uplink, own, ETHERNET_MTU)];
    let veths = kernel.veths();
    // The plugin creates the bridge for the first Pod.
    let first = veths.first().filter(|_| !bridge.is_empty());
    all.extend(first.map(|veth| Interface::new(3, bridge, in_subnet(veth.pod, 1), mtu)));
    all.extend(veths.into_iter().map(|veth| Interface {
        index: veth_index(veth.pod),
        name: veth.name,
        peer: Some(2),
        master: bridge,
        mtu,
        mac: mac("ee:58", veth.pod),
        address: None,
    }));
    all
}

fn veth_index(pod: Ipv4Addr) -> u32 {
    u32::from(pod.octets()[3]) + 3
}

/// `ifconfig [-a] [interface]`, of net-tools 2.10 or busybox.
pub(super) fn ifconfig(context: &mut Context<'_, '_>) -> i32 {
    let (_, operands) = context.options();
    if operands.len() > 1 {
        context.print_error("podlab does not model changes to the network; nothing was changed");
        return 1;
    }

    let is_gnu = context.flavour == Flavour::Gnu;
    let (describe, loopback): (fn(&Interface) -> String, _) =
        if is_gnu { (net_tools, NET_TOOLS_LOOPBACK) } else { (busybox, BUSYBOX_LOOPBACK) };
    let mut all: Vec<_> =
        interfaces(context.kernel).iter().map(|one| (one.name.clone(), describe(one))).collect();
    all.push(("lo".to_owned(), loopback.to_owned()));
    all.retain(|(name, _)| operands.first().is_none_or(|wanted| wanted == name));
    all.stable_sort();

    if let ([], [name]) = (&all[..], &operands[..]) {
        let prefix = if is_gnu { "" } else { "ifconfig: " };
        context.err.extend(
            format!("{prefix}{name}: error fetching interface information: Device not found\n")
                .bytes(),
        );
        return 1;
    }

    for (_, text) in &all {
        context.print_line(text);
    }
    0
}

const NET_TOOLS_LOOPBACK: &str = "lo: flags=73<UP,LOOPBACK,RUNNING>  mtu 65536
        inet 127.0.0.1  netmask 255.0.0.0
        loop  txqueuelen 1000  (Local Loopback)
";
const BUSYBOX_LOOPBACK: &str = "lo        Link encap:Local Loopback
          inet addr:127.0.0.1  Mask:255.0.0.0
          UP LOOPBACK RUNNING  MTU:65536  Metric:1
";

fn net_tools(Interface { name, mtu, mac, address, .. }: &Interface) -> String {
    let mut text = format!("{name}: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu {mtu}\n");
    text.extend(address.map(|ip| {
        format!("        inet {ip}  netmask 255.255.255.0  broadcast {}\n", in_subnet(ip, 255))
    }));
    format!("{text}        ether {mac}  txqueuelen 1000  (Ethernet)\n")
}

fn busybox(Interface { name, mtu, mac, address, .. }: &Interface) -> String {
    let mut text = format!("{name:<9} Link encap:Ethernet  HWaddr {}\n", mac.to_uppercase());
    text.extend(address.map(|ip| {
        format!("          inet addr:{ip}  Bcast:{}  Mask:255.255.255.0\n", in_subnet(ip, 255))
    }));
    format!("{text}          UP BROADCAST RUNNING MULTICAST  MTU:{mtu}  Metric:1\n")
}
