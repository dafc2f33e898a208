//! `kubectl proxy`: serves the API on a local port, without TLS and with the user's credentials.
//!
//! Source: `kubectl/pkg/cmd/proxy/proxy.go`, `kubectl/pkg/proxy/proxy_server.go`.
//! **Not modelled.** Static files, Unix sockets, watches and streams.

mod api;
mod filter;

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use podlab_engine::{SimDuration, SortedMap};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::http;

use super::listen::{self, Listener, PENDING_MAX};
use crate::failure::Failure;
use crate::flags::{Ignored, Text, flags};
use crate::journal::{Arrival, Handle};
use crate::session::Session;
use crate::system::Answer;
use crate::workspace;
pub(crate) use api::get_through_proxy;
use api::{Awaited, Progress};
use filter::{Filter, FilterFlags};

/// Source: `defaultPort`.
const DEFAULT_PORT: i64 = 8001;

flags! {
    pub(crate) struct ProxyFlags {
        port: Option<i64> as 'p',
        address: Text,
        api_prefix: Text,
        filter: FilterFlags,
        www: Text as 'w',
        unix_socket: Text as 'u',
        _www_prefix: Ignored<Text> as 'P',
        _keepalive: Ignored<Option<SimDuration>>,
        _append_server_path: Ignored<bool>,
    }
}

struct Proxy {
    /// Ends with a slash.
    prefix: String,
    filter: Filter,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ProxyFlags) -> Result<(), Failure> {
    if flags.www.non_empty().is_some() {
        return Err(Failure::not_modelled("proxy --www"));
    }
    if flags.unix_socket.non_empty().is_some() {
        return Err(Failure::not_modelled("proxy --unix-socket"));
    }

    let filter = session.once(|session| Filter::new(session, &flags.filter))?;
    let prefix = format!("{}/", flags.api_prefix.or_empty().trim_end_matches('/'));
    let proxy = Proxy { prefix, filter };
    let listener = open_port(session, flags)?;

    let mut pending: SortedMap<Handle, (SocketId, Awaited)> =
        session.restore_checkpoint().unwrap_or_default();
    loop {
        let handles: Vec<Handle> = pending.keys().copied().chain([listener.handle]).collect();
        let (handle, arrival) = session.next(&handles)?;

        let (socket, progress) = match (&*arrival, pending.remove(&handle)) {
            (Arrival::System(Answer::Request(socket, request)), _) => {
                (*socket, proxy.accept(session, request)?)
            }
            (arrival, Some((socket, awaited))) => {
                (socket, Progress::Done(awaited.response(session, arrival)))
            }
            _ => unreachable!("a listener gets only requests"),
        };
        match progress {
            Progress::Done(response) => listen::respond(session, socket, Some(response)),
            Progress::Sent(handle, awaited) => drop(pending.insert(handle, (socket, awaited))),
        }

        if pending.len() > PENDING_MAX
            && let Some((_, (socket, _))) = pending.pop_first()
        {
            listen::respond(session, socket, None);
        }
        session.save_checkpoint(&pending);
    }
}

fn open_port(session: &mut Session<'_>, flags: &ProxyFlags) -> Result<Listener, Failure> {
    let port = flags.port.unwrap_or(DEFAULT_PORT);
    let port = u16::try_from(port)
        .map_err(|_| Failure::client(format!("listen tcp: address {port}: invalid port")))?;

    let address = match flags.address.get().unwrap_or("localhost") {
        "localhost" => IpAddr::V4(Ipv4Addr::LOCALHOST),
        "" => IpAddr::V4(Ipv4Addr::UNSPECIFIED),
        text if text.contains(':') && !text.starts_with('[') => {
            return Err(Failure::client(format!(
                "listen tcp: address {text}:{port}: too many colons in address"
            )));
        }
        text => match text.trim_matches(['[', ']']).parse() {
            Ok(address) => address,
            Err(_) => address_of(session, text)?,
        },
    };

    let listener = listen::open(session, &[address], port)?.map_err(|error| {
        let place = SocketAddr::new(address, port);
        Failure::client(format!("listen tcp {place}: bind: {}", error.go_message()))
    })?;

    // Go listens on all addresses with one socket for IPv6.
    let place = if address.is_unspecified() {
        format!("[::]:{}", listener.port)
    } else {
        SocketAddr::new(address, listener.port).to_string()
    };
    session.line(&format!("Starting to serve on {place}"));
    Ok(listener)
}

/// Only `/etc/hosts` has names for the addresses of this machine.
fn address_of(session: &mut Session<'_>, name: &str) -> Result<IpAddr, Failure> {
    let hosts = session.read_file("/etc/hosts");
    session.check_suspended()?;
    let hosts = hosts.unwrap_or_default();

    let found = String::from_utf8_lossy(&hosts).lines().find_map(|line| {
        let mut words = line.split('#').next()?.split_whitespace();
        let address = words.next()?.parse().ok()?;
        words.any(|known| known.eq_ignore_ascii_case(name)).then_some(address)
    });
    found.ok_or_else(|| Failure::client(format!("listen tcp: lookup {name}: no such host")))
}

impl Proxy {
    fn accept(
        &self,
        session: &mut Session<'_>,
        request: &HttpRequest,
    ) -> Result<Progress, Failure> {
        if !http::is_http(request) {
            return Ok(Progress::Done(plain_error(400, "400 Bad Request")));
        }
        let (path, _) = http::split_target(&request.path);
        if let Some(better) = self.redirection(path) {
            let location = request.path.replacen(path, &better, 1);
            return Ok(Progress::Done(
                HttpResponse::text(307, "").with_header("Location", &location),
            ));
        }
        let Some(rest) = request.path.strip_prefix(&self.prefix) else {
            return Ok(Progress::Done(page_not_found()));
        };

        // A prefix that is part of the API only narrows what is served.
        let path = if self.prefix.starts_with("/api") {
            request.path.to_string()
        } else {
            format!("/{rest}")
        };
        let request = HttpRequest { path: path.into(), ..request.clone() };
        if !self.filter.accepts(&request) {
            return Ok(Progress::Done(plain_error(403, "Forbidden")));
        }
        api::send(session, &request)
    }

    /// A path with `//` or `..` is sent to its clean form, and the prefix gets its last slash.
    /// Source: Go's `ServeMux`.
    fn redirection(&self, path: &str) -> Option<String> {
        let mut clean = workspace::clean(&format!("/{path}"));
        if clean != "/" && (path.ends_with('/') || self.prefix.strip_suffix('/') == Some(&clean)) {
            clean.push('/');
        }
        (clean != path).then_some(clean)
    }
}

/// Source: Go's `http.Error`.
fn plain_error(status: u16, message: &str) -> HttpResponse {
    HttpResponse::text(status, format!("{message}\n"))
        .with_header("Content-Type", "text/plain; charset=utf-8")
        .with_header("X-Content-Type-Options", "nosniff")
}

fn page_not_found() -> HttpResponse {
    plain_error(404, "404 page not found")
}
