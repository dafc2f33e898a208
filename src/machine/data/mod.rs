//! Simulated data servers (Redis, PostgreSQL), which persist their data in the files of their
//! container.
//!
//! A catalogue program with a `keeps` field is backed by one of these servers. Requests arrive as
//! bytes of the server's protocol over the same connection path as HTTP
//! ([`HttpRequest::with_protocol`](crate::cri::HttpRequest::with_protocol)). Files are written
//! through the container's [view](crate::fs::View), so the mounts decide whether they outlive the
//! Pod.
//!
//! **Invariants.** A server is a plain value. Its large parts are copy-on-write, so checkpoints and
//! idle servers are nearly free. Requests are self-contained: a client resends whatever set up its
//! password, database or open transaction.

mod clients;
pub(crate) mod context;
pub mod etcd;
#[cfg(test)]
mod fuzz_tests;
pub mod host;
pub(crate) mod long_poll;
pub(crate) mod mysql;
pub(crate) mod postgres;
pub(crate) mod redis;
pub(crate) mod zookeeper;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::context::ServerContext;
use self::postgres::Postgres;
use self::redis::Redis;
use crate::cri::{HttpRequest, RAW_TCP};
use crate::kernel::process::ExitStatus;
use crate::signal::Signal;
use podlab_engine::{SimDuration, SimTime};

/// The kind of data server that a program runs, which also decides its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Kept {
    /// A key-value store, modelled on Redis 8.
    Redis,
    /// A relational database, modelled on PostgreSQL 18.
    Postgres,
}

impl Kept {
    /// The protocol name used in requests.
    #[must_use]
    pub const fn protocol(self) -> &'static str {
        match self {
            Self::Redis => redis::PROTOCOL,
            Self::Postgres => postgres::PROTOCOL,
        }
    }
}

/// A running data server.
#[derive(Clone, Debug)]
pub(crate) enum DataServer {
    Redis(Box<Redis>),
    Postgres(Box<Postgres>),
}

impl DataServer {
    pub(crate) fn new(kind: Kept) -> Self {
        match kind {
            Kept::Redis => Self::Redis(Box::default()),
            Kept::Postgres => Self::Postgres(Box::default()),
        }
    }

    /// Advances startup, saving and signal handling. Returns the next wake-up time, or the exit
    /// status as `Err`.
    pub(crate) fn step(
        &mut self,
        signals: &[Signal],
        ctx: &mut ServerContext<'_, '_>,
    ) -> Result<Option<SimTime>, ExitStatus> {
        match self {
            Self::Redis(redis) => redis.step(signals, ctx),
            Self::Postgres(postgres) => postgres.step(signals, ctx),
        }
    }

    /// Returns the response and its delay. `None` closes the connection without a response.
    pub(crate) fn handle_request(
        &mut self,
        request: &HttpRequest,
        ctx: &mut ServerContext<'_, '_>,
    ) -> Option<(Vec<u8>, SimDuration)> {
        match self {
            Self::Redis(redis) => match request.body.strip_prefix(redis::replication::SYNC) {
                Some(request) => Some(redis.answer_replica(request, ctx)),
                None => Some((redis.handle_request(request, ctx)?, SimDuration::ZERO)),
            },
            Self::Postgres(postgres) if *request.method == *RAW_TCP => {
                postgres.handle_messages(request, ctx)
            }
            Self::Postgres(postgres) => postgres.handle_request(&request.body, request.from, ctx),
        }
    }

    pub(crate) fn handles_signal(&self, signal: Signal) -> bool {
        match self {
            Self::Redis(_) => matches!(signal, Signal::Term | Signal::Int),
            Self::Postgres(_) => {
                matches!(signal, Signal::Term | Signal::Int | Signal::Quit | Signal::Hup)
            }
        }
    }

    pub(crate) fn memory_bytes(&self) -> u64 {
        match self {
            Self::Redis(redis) => redis.memory_bytes(),
            Self::Postgres(postgres) => postgres.memory_bytes(),
        }
    }
}

/// Encodes a message or a file of a simulated server.
pub(crate) fn to_json(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).expect("all keys are strings")
}
