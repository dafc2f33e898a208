//! The way into a class: its port, wrong codes, and a class that is full.

use std::io::{Read, Write};

use podlab_classroom::protocol::PODLAB_VERSION;
use serde_json::json;

use super::server::Server;
use crate::harness::slow;

/// Joins as a proxy would for `address`; returns the status.
fn join(server: &Server, address: &str, code: &str, number: usize) -> u16 {
    let nonce = format!("{address} {number:016}");
    let body = json!({"code": code, "name": "Ada", "nonce": nonce, "podlab": PODLAB_VERSION});
    let body = body.to_string();
    let mut stream = std::net::TcpStream::connect(server.socket()).unwrap();
    let head = format!("X-Forwarded-For: {address}\r\nContent-Length: {}", body.len());
    write!(stream, "POST /api/join HTTP/1.0\r\n{head}\r\n\r\n{body}").unwrap();

    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    response.split(' ').nth(1).unwrap().parse().unwrap()
}

#[test]
fn wrong_codes_from_the_rooms_address_lock_nobody_out() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &["--behind-proxy"]);

    // The count begins again each minute.
    assert!((0..62).any(|_| join(&server, "192.0.2.1", "222222", 0) == 429));
    assert_eq!(join(&server, "192.0.2.1", server.printed("Code"), 0), 200);
}

#[test]
fn an_address_that_takes_all_seats_leaves_some_for_the_others() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &["--behind-proxy", "--seats", "4"]);
    let code = server.printed("Code");

    let greedy = [1, 2, 3, 4, 5].map(|it| join(&server, &format!("2001:db8::{it}"), code, it));
    assert_eq!(greedy, [200, 200, 200, 200, 409]);
    let others = [1, 2, 3].map(|it| join(&server, &format!("192.0.2.{it}"), code, it));
    assert_eq!(others, [200, 200, 409]);
}

/// Only Linux has more than one address on loopback, which keeps the port free for a real class.
#[cfg(target_os = "linux")]
#[slow]
#[test]
fn a_host_alone_leads_to_the_port_of_a_class() {
    let folder = tempfile::tempdir().unwrap();
    let host = format!("127.76.36.{}", 1 + std::process::id() % 250);
    let server = Server::at(&host, folder.path(), Vec::new());

    let (code, printed) = crate::harness::podlab(
        folder.path(),
        &format!(
            "join {host} {} --plain --name Ada --fingerprint {}",
            server.printed("Code"),
            server.printed("Certificate")
        ),
    );
    assert!(code == 0 && printed.contains("Welcome"), "{printed}");
}
