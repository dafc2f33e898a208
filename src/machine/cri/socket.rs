//! Connections into a sandbox, and requests that go out of it.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::SimTime;

use super::certificate::Certificate;
use super::id::SocketId;

/// The [`HttpRequest::method`] of a datagram. The body of the response is the datagram that comes
/// back.
pub const UDP: &str = "UDP";
/// The [`HttpRequest::method`] of bytes in no known protocol. The body of the response is all that
/// the server sends. The path is empty, or names a connection that stays open for more bytes.
pub const RAW_TCP: &str = "TCP";

/// An HTTP request into a sandbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpRequest {
    pub port: u16,
    /// `GET`, `POST`…; or the protocol of a server that speaks something else, with its bytes in
    /// the body.
    pub method: Arc<str>,
    /// Path and query.
    pub path: Arc<str>,
    /// Names (any case) and values.
    pub headers: Vec<(String, String)>,
    pub body: Vec<u8>,
    /// The client's address.
    pub from: Option<IpAddr>,
    /// How many requests this one represents; more than 1 when traffic is too heavy to simulate
    /// individually.
    pub weight: u32,
    /// The TLS server name (SNI); `None` for plain text.
    pub tls: Option<Arc<str>>,
}

impl HttpRequest {
    /// There is no handshake, so a client's certificate and key travel under this name among the
    /// headers, in PEM. No real header can have it, and only an API server sees it.
    pub const CLIENT_CERTIFICATE: &str = ":client-certificate";

    /// A plain `GET`.
    #[must_use]
    pub fn get(port: u16, path: &str) -> Self {
        Self {
            port,
            method: "GET".into(),
            path: path.into(),
            headers: Vec::new(),
            body: Vec::new(),
            from: None,
            weight: 1,
            tls: None,
        }
    }

    /// The value of the first header of this name, in any case.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        find_header(&self.headers, name)
    }

    /// The client's address as a log shows it; empty if it is not known.
    #[must_use]
    pub fn client_address(&self) -> String {
        self.from.map_or_else(String::new, |address| address.to_string())
    }

    /// `TCP` or `UDP`.
    #[must_use]
    pub fn transport(&self) -> &'static str {
        if *self.method == *UDP { "UDP" } else { "TCP" }
    }

    /// Bytes for a server that speaks another protocol.
    #[must_use]
    pub fn with_protocol(port: u16, protocol: &str, bytes: Vec<u8>) -> Self {
        Self { method: protocol.into(), body: bytes, ..Self::get(port, "") }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpResponse {
    /// 200, 404…
    pub status: u16,
    pub headers: Vec<(String, String)>,
    pub body: Arc<[u8]>,
    /// The server's certificate, if TLS was used.
    pub certificate: Option<Arc<Certificate>>,
}

impl HttpResponse {
    /// A response without TLS.
    #[must_use]
    pub fn plain(status: u16, headers: Vec<(String, String)>, body: Arc<[u8]>) -> Self {
        Self { status, headers, body, certificate: None }
    }

    /// A response without headers.
    #[must_use]
    pub fn text(status: u16, body: impl AsRef<[u8]>) -> Self {
        Self::plain(status, Vec::new(), body.as_ref().into())
    }

    #[must_use]
    pub fn with_header(mut self, name: &str, value: &str) -> Self {
        self.headers.push((name.to_owned(), value.to_owned()));
        self
    }

    /// The value of the first header of this name, in any case.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        find_header(&self.headers, name)
    }
}

fn find_header<'a>(headers: &'a [(String, String)], name: &str) -> Option<&'a str> {
    headers.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, value)| value.as_str())
}

/// The result of an inbound connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SocketOutcome {
    Answered(HttpResponse),
    /// A TCP connection was accepted.
    Connected,
    /// Nobody listens on the port.
    Refused,
    /// The process died, or closed the connection, before it had answered.
    Reset,
    /// The sandbox has no network any more: packets vanish. The caller's own timeout decides when
    /// it gives up.
    Unreachable,
}

/// An inbound connection that is waiting for its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Connection {
    pub socket: SocketId,
    /// The port it came in on.
    pub port: u16,
    /// The request path; empty for a bare TCP connection.
    pub path: Arc<str>,
    pub since: SimTime,
    /// The client's address.
    pub from: Option<IpAddr>,
}

/// A request of a process to the world outside its sandbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outgoing {
    /// A DNS query; the search list has already been applied.
    Dns {
        server: IpAddr,
        /// The full name, without the last dot.
        name: String,
        record: RecordType,
        /// The source port, if the client uses a fixed one.
        port: Option<u16>,
    },
    /// An HTTP request over a connection of its own.
    Http {
        to: SocketAddr,
        /// The request; `from` is not set.
        request: HttpRequest,
    },
    /// A TCP connection that is closed as soon as it is established.
    Tcp { to: SocketAddr },
    /// An echo request of ICMP.
    Echo { to: IpAddr },
    /// Reads the conntrack table; sends no packet.
    Conntrack,
}

/// The table of connections (`nf_conntrack`) of a network namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConntrackTable {
    /// Number of entries.
    pub count: u32,
    /// Packets dropped because another packet of the same socket won the race to insert its entry.
    pub insert_failed: u64,
    /// Packets dropped because the insert failed or the table was full.
    pub drop: u64,
    /// When the kernel logged that the table was full.
    pub full_at: Vec<SimTime>,
}

/// Kinds of DNS records that processes ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecordType {
    /// IPv4 address.
    A,
    /// IPv6 address.
    Aaaa,
    /// Service location.
    Srv,
    /// Name of an address.
    Ptr,
}

impl RecordType {
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::A => "A",
            Self::Aaaa => "AAAA",
            Self::Srv => "SRV",
            Self::Ptr => "PTR",
        }
    }
}

/// One record of a DNS answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DnsRecord {
    pub name: String,
    pub data: DnsData,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DnsData {
    /// `A` or `AAAA`.
    Address(IpAddr),
    /// `CNAME`.
    Alias(String),
    /// `SRV`: priority, weight, port, target.
    Service(u16, u16, u16, String),
    /// `PTR`.
    Pointer(String),
}

/// A DNS response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DnsOutcome {
    /// `NOERROR`, perhaps with no records.
    Records(Vec<DnsRecord>),
    /// `NXDOMAIN`, perhaps after aliases.
    NoSuchName(Vec<DnsRecord>),
    /// `SERVFAIL`.
    ServerFailure,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutgoingResult {
    /// The answer to [`Outgoing::Dns`].
    Dns(DnsOutcome),
    /// The answer to [`Outgoing::Http`].
    Http(HttpResponse),
    /// The answer to [`Outgoing::Echo`].
    Echo {
        /// How many routers it went through.
        routers: u8,
    },
    /// The connection of [`Outgoing::Tcp`] was established.
    Connected,
    /// The answer to [`Outgoing::Conntrack`].
    Conntrack(ConntrackTable),
    /// `Connection refused`.
    Refused,
    /// `Connection reset by peer`.
    Reset,
    /// `No route to host`.
    NoRoute,
    // There is no timeout variant: an unanswered request ends by the process's own timeout.
}

/// The address of `name` in a DNS response, following CNAMEs. Records for other names are skipped.
/// Source: glibc, `resolv/nss_dns/dns-host.c`, `getanswer_r`.
#[must_use]
pub fn resolved_address(name: &str, records: &[DnsRecord]) -> Option<IpAddr> {
    let mut wanted = name;
    for record in records {
        match &record.data {
            DnsData::Address(ip) if record.name.eq_ignore_ascii_case(wanted) => return Some(*ip),
            DnsData::Alias(target) if record.name.eq_ignore_ascii_case(wanted) => wanted = target,
            _ => {}
        }
    }
    None
}
