//! `ss` and `netstat`: the listening sockets of a Pod or a node.
//!
//! **Not modelled.** Established connections: podlab's end with the response.

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use super::listeners::{self, ANY};

/// The port of a filter such as `sport = :6443`, which is the only kind that podlab reads.
fn wanted_port(filter: &str) -> Option<u16> {
    let words: Vec<&str> = filter.split([' ', '(', ')']).filter(|it| !it.is_empty()).collect();
    match words[..] {
        ["sport", "=" | "==" | "eq", port] | ["sport" | "src", port] => {
            port.trim_prefix(':').parse().ok()
        }
        _ => None,
    }
}

/// `ss -ltnp`
pub(crate) fn ss(context: &mut Context<'_, '_>) -> i32 {
    let (letters, filter) = context.options();
    let shows_listeners =
        letters.contains(['l', 'a']) && (letters.contains('t') || !letters.contains('u'));
    let mut found = if shows_listeners { listeners::all(context) } else { Vec::new() };

    if !filter.is_empty() {
        let Some(port) = wanted_port(&filter.join(" ")) else {
            context.print_error("podlab models only the filter sport = :PORT");
            return 1;
        };
        found.retain(|listener| listener.port == port);
    }

    let port_width =
        found.iter().map(|listener| listener.port.to_string().len()).max().unwrap_or(0).max(4);
    let address_width = "Local Address"
        .len()
        .max(found.iter().map(|listener| listener.address.len()).max().unwrap_or(0));

    // The protocol has a column unless just one is asked for.
    let has_protocol = letters.contains('t') == letters.contains('u');
    let (title, protocol) = if has_protocol { ("Netid ", "tcp   ") } else { ("", "") };

    let mut text = format!(
        "{title}{:<6} Recv-Q Send-Q {:>address_width$}:{:<port_width$} Peer Address:PortProcess\n",
        "State", "Local Address", "Port"
    );
    if letters.contains('H') {
        text.clear();
    }
    for listener in &found {
        let process = match listener.pid.filter(|_| letters.contains('p')) {
            None => String::new(),
            Some(pid) => format!("users:((\"{}\",pid={pid},fd=3))", listener.name),
        };
        let peer = if listener.address == ANY { ANY } else { "0.0.0.0" };
        text += &format!(
            "{protocol}{:<6} {:<6} {:<6} {:>address_width$}:{:<port_width$} {peer:>12}:{:<4}{process:<7}\n",
            "LISTEN", 0, 4_096, listener.address, listener.port, "*"
        );
    }

    context.print(&text);
    0
}

/// `netstat -ltnp`
pub(crate) fn netstat(context: &mut Context<'_, '_>) -> i32 {
    let (letters, _) = context.options();
    if letters.contains('r') {
        return super::ip::print_routes(context);
    }

    let is_busybox = context.flavour == Flavour::Busybox;
    let shows_listeners = letters.contains(['l', 'a']);
    let shows_programs = letters.contains('p');
    let shows_tcp = letters.contains('t') || !letters.contains('u');
    let title = if letters.contains('a') {
        "servers and established"
    } else if shows_listeners {
        "only servers"
    } else {
        "w/o servers"
    };

    let state = if is_busybox || shows_programs { 12 } else { 11 };
    let mut text = format!("Active Internet connections ({title})\n");
    let process = if shows_programs { "PID/Program name    " } else { "" };
    text += &format!(
        "Proto Recv-Q Send-Q {:<23} {:<23} {:<state$}{process}\n",
        "Local Address", "Foreign Address", "State"
    );

    for listener in if shows_listeners && shows_tcp { listeners::all(context) } else { Vec::new() }
    {
        let process = match (shows_programs, listener.pid) {
            (false, _) => String::new(),
            (true, None) => format!("{:<20}", "-"),
            (true, Some(pid)) => format!("{:<20}", format!("{pid}/{}", listener.name)),
        };
        let (protocol, address, peer) = match listener.address.as_str() {
            ANY => (if is_busybox { "tcp" } else { "tcp6" }, "::", ":::*"),
            address => ("tcp", address, "0.0.0.0:*"),
        };
        let local = format!("{address}:{}", listener.port);
        text += &format!(
            "{protocol:<5} {:>6} {:>6} {local:<23} {peer:<23} {:<state$}{process}\n",
            0, 0, "LISTEN"
        );
    }

    context.print(&text);
    0
}
