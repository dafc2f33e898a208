//! `ss` and `netstat`: the listening sockets of the Pod.
//!
//! **Not modelled.** Established connections: podlab's end with the response.

use podlab_machine::fs::path;
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

/// A listening socket and its process.
struct Listener {
    address: String,
    port: u16,
    name: String,
    pid: u32,
}

fn listeners(context: &Context<'_, '_>) -> Vec<Listener> {
    let sandbox = &*context.kernel.sandbox;
    let own_namespace = sandbox.processes.get(&context.host).map(|process| process.namespace);
    let all = sandbox.listeners.iter().map(|(port, host)| {
        let process = sandbox.processes.get(host);
        let is_loopback = sandbox.loopback_ports.contains(port);
        Listener {
            address: if is_loopback { "127.0.0.1" } else { "0.0.0.0" }.to_owned(),
            port: *port,
            name: process
                .and_then(|process| process.argv.first())
                .map_or("", |name| path::base_name(name))
                .to_owned(),
            // Processes of other containers are visible only if the Pod shares its PID namespace.
            pid: process
                .filter(|process| Some(process.namespace) == own_namespace)
                .map_or(0, |process| process.pid),
        }
    });
    all.collect()
}

/// `ss -ltnp`
pub fn ss(context: &mut Context<'_, '_>) -> i32 {
    let (letters, _) = context.options();
    let shows_listeners =
        letters.contains(['l', 'a']) && (letters.contains('t') || !letters.contains('u'));
    let found = if shows_listeners { listeners(context) } else { Vec::new() };

    let port_width =
        found.iter().map(|listener| listener.port.to_string().len()).max().unwrap_or(0).max(4);
    let address_width = "Local Address"
        .len()
        .max(found.iter().map(|listener| listener.address.len()).max().unwrap_or(0));

    let mut text = format!(
        "{:<6} Recv-Q Send-Q {:>address_width$}:{:<port_width$} Peer Address:PortProcess\n",
        "State", "Local Address", "Port"
    );
    for listener in &found {
        let process = match listener.pid {
            0 => String::new(),
            pid => format!("users:((\"{}\",pid={pid},fd=3))", listener.name),
        };
        let process = if letters.contains('p') { process } else { String::new() };
        text += &format!(
            "{:<6} {:<6} {:<6} {:>address_width$}:{:<port_width$} {:>12}:{:<4}{process:<7}\n",
            "LISTEN", 0, 4_096, listener.address, listener.port, "0.0.0.0", "*"
        );
    }

    context.print(&text);
    0
}

/// `netstat -ltnp`
pub fn netstat(context: &mut Context<'_, '_>) -> i32 {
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

    for listener in if shows_listeners && shows_tcp { listeners(context) } else { Vec::new() } {
        let process = match (shows_programs, listener.pid) {
            (false, _) => String::new(),
            (true, 0) => format!("{:<20}", "-"),
            (true, pid) => format!("{:<20}", format!("{pid}/{}", listener.name)),
        };
        let local = format!("{}:{}", listener.address, listener.port);
        text += &format!(
            "tcp   {:>6} {:>6} {local:<23} {:<23} {:<state$}{process}\n",
            0, 0, "0.0.0.0:*", "LISTEN"
        );
    }

    context.print(&text);
    0
}
