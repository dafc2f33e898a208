//! The input and result types of a request trace.

use std::sync::Arc;

/// The sender of a traced request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// A Pod, by namespace and name.
    Pod(Arc<str>, Arc<str>),
    /// A program on a machine.
    Node(Arc<str>),
    /// An external client.
    Outside,
}

/// A parsed URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Target<'a> {
    pub host: &'a str,
    pub port: u16,
    pub path: &'a str,
    /// Whether the scheme is `https`.
    pub is_secure: bool,
}

impl<'a> Target<'a> {
    /// `http://NAME[:PORT][/PATH]`, `https://…`, `NAME:PORT` or `NAME`; `None` for anything else.
    #[must_use]
    pub fn parse(text: &'a str) -> Option<Self> {
        let (rest, is_secure) = match text.split_once("://") {
            Some(("http", rest)) => (rest, false),
            Some(("https", rest)) => (rest, true),
            Some(_) => return None,
            None => (text, false),
        };
        let (authority, path) = rest.find('/').map_or((rest, "/"), |at| rest.split_at(at));
        let (host, port) = match authority.split_once(':') {
            Some((host, port)) => (host, port.parse().ok()?),
            None => (authority, if is_secure { 443 } else { 80 }),
        };
        (!host.is_empty() && port > 0).then_some(Self { host, port, path, is_secure })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceHop {
    /// What handles it: `resolver`, `proxy`, `link`, `socket`.
    pub hop: &'static str,
    /// On which machine or in which Pod.
    pub place: String,
    /// What happens there.
    pub what: String,
}

/// A point on the request's map: the sender, a name server or the destination.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waypoint {
    /// The machine; empty outside the cluster.
    pub machine: Arc<str>,
    /// The Pod, node or component.
    pub name: String,
    /// Whether it only took part in DNS resolution.
    pub is_name_server: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trace {
    /// The sender comes first.
    pub waypoints: Vec<Waypoint>,
    pub hops: Vec<TraceHop>,
    /// Whether the request reaches a listener.
    pub arrives: bool,
    /// The result in one sentence.
    pub end: String,
}

/// In the end of a trace whose name got no address.
pub(super) const UNRESOLVED: &str = "curl: Could not resolve host";

impl Trace {
    /// Whether the sender has found an address for the name.
    #[must_use]
    pub fn is_resolved(&self) -> bool {
        !self.end.contains(UNRESOLVED)
    }

    pub(super) fn add_waypoint(&mut self, machine: &str, name: &str, is_name_server: bool) {
        let waypoint = Waypoint { machine: machine.into(), name: name.to_owned(), is_name_server };
        if !self.waypoints.contains(&waypoint) {
            self.waypoints.push(waypoint);
        }
    }

    pub(super) fn add_hop(&mut self, hop: &'static str, place: &str, what: String) {
        self.hops.push(TraceHop { hop, place: place.to_owned(), what });
    }

    pub(super) fn fail_at(&mut self, hop: &'static str, place: &str, what: String, symptom: &str) {
        self.end = format!("lost at {hop} on {place}: {what} ({symptom})");
        self.add_hop(hop, place, what);
    }

    /// Ends the trace after a failed DNS query: the request itself is never sent.
    pub(super) fn fail_resolution(&mut self, default_reason: &str, symptom: &str) {
        let why = if self.arrives || self.end.is_empty() { default_reason } else { &self.end };
        self.end = format!("{why}; {symptom}");
        self.arrives = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_urls_and_host_port_pairs() {
        let read =
            |text| Target::parse(text).map(|one| (one.host, one.port, one.path, one.is_secure));
        assert_eq!(read("http://web.shop/cart"), Some(("web.shop", 80, "/cart", false)));
        assert_eq!(read("db:5432"), Some(("db", 5432, "/", false)));
        assert_eq!(read("https://api"), Some(("api", 443, "/", true)));
        assert_eq!(read("web:x"), None);
        assert_eq!(read("ftp://web"), None);
    }
}
