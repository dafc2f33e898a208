//! DNS queries and replies.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord, RecordType};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Query {
    /// A lowercase FQDN without its trailing dot.
    pub name: String,
    pub record: RecordType,
    /// The client's address.
    pub from: Option<IpAddr>,
}

impl Query {
    #[must_use]
    pub(super) fn with_name(&self, name: &str) -> Self {
        Self { name: name.to_owned(), ..self.clone() }
    }
}

/// The result of a query, as the client sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueryResult {
    Response(DnsOutcome),
    /// Connection refused: nothing listens at the address.
    Refused,
    /// The query was dropped.
    NoResponse,
}

/// A server's response, with the details needed for caching and logging.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    pub outcome: DnsOutcome,
    pub ttl: SimDuration,
    pub is_cached: bool,
    /// The upstream server that failed and the error, if that caused a SERVFAIL.
    pub upstream_error: Option<(IpAddr, &'static str)>,
}

impl Reply {
    #[must_use]
    pub(super) fn new(outcome: DnsOutcome, ttl: SimDuration) -> Self {
        Self { outcome, ttl, is_cached: false, upstream_error: None }
    }

    /// Prepends a CNAME record from `queried` to `target`.
    #[must_use]
    pub(super) fn with_cname(self, queried: &str, target: &str) -> Self {
        let alias =
            vec![DnsRecord { name: queried.to_owned(), data: DnsData::Alias(target.to_owned()) }];
        let outcome = match self.outcome {
            DnsOutcome::Records(records) => DnsOutcome::Records([alias, records].concat()),
            DnsOutcome::NoSuchName(records) => DnsOutcome::NoSuchName([alias, records].concat()),
            DnsOutcome::ServerFailure => DnsOutcome::ServerFailure,
        };
        Self { outcome, ..self }
    }
}

/// Access to upstream name servers.
pub trait NameServers {
    /// After `NoResponse`, the caller accounts for its timeout with `wait`.
    fn send_query(&mut self, server: IpAddr, query: &Query) -> QueryResult;
    /// Adds to the lookup's elapsed time.
    fn wait(&mut self, duration: SimDuration);
}

/// The target of a response that consists of a single CNAME.
#[must_use]
pub(super) fn cname_target(outcome: &DnsOutcome) -> Option<&str> {
    match outcome {
        DnsOutcome::Records(records) => match records.as_slice() {
            [DnsRecord { data: DnsData::Alias(target), .. }] => Some(target),
            _ => None,
        },
        _ => None,
    }
}
