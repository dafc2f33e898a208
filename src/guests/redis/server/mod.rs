//! The simulated Redis server: keys in memory, persisted to `/data` at save points, at shutdown, or
//! with every command.
//!
//! Models Redis 8.8 as its image runs it; messages were compared with a real server. **Not
//! modelled.** Sentinel, clusters, Lua, streams, pub/sub; `BLPOP` waits in the client. Other
//! missing features report an error that says so.
//!
//! Reading order: [`resp`], [`value`], [`database`], [`call`], the commands by data type,
//! [`table`], [`connection`], [`lifecycle`].

mod admin;
mod aof;
pub(crate) mod call;
mod connection;
mod database;
mod error;
mod hashes;
mod info;
mod keys;
mod lifecycle;
mod lists;
mod rdb;
pub(super) mod replication;
pub mod resp;
mod saving;
mod sets;
mod settings;
mod sorted_sets;
pub(crate) mod split;
mod strings;
mod table;
mod value;

use self::aof::AofState;
use self::connection::Connection;
use self::database::Database;
use self::lifecycle::Stage;
use self::resp::{Reader, Reply, RespError, Text};
use self::saving::SaveState;
use self::settings::Settings;
use podlab_engine::SortedMap;
use podlab_guest_common::clients::Clients;
use podlab_machine::cri::HttpRequest;
use podlab_machine::guest::GuestContext;
use podlab_machine::image::spec::DataServerKind;
use podlab_machine::signal::Signal;

/// The protocol name used in requests.
pub const PROTOCOL: &str = DataServerKind::Redis.protocol();

pub(crate) const VERSION: &str = "8.8.0";

/// What an empty server uses. Source: `INFO memory` of 8.8 right after its start.
const BASE_MEMORY: u64 = 760_000;

/// podlab's own limit.
const REPLY_MAX_BYTES: usize = 16 << 20;

/// Maximum bytes of all keys. The limit is podlab's, because it holds them in real memory.
const DATA_MAX: u64 = 256 << 20;

#[derive(Clone, Debug, Default)]
pub(crate) struct Redis {
    stage: Stage,
    /// Those that have arrived since the last step.
    signals: Vec<Signal>,
    settings: Settings,
    databases: SortedMap<usize, Database>,
    saving: SaveState,
    aof: AofState,
    replication: replication::Replication,
    stats: Stats,
    clients: Clients<Connection>,
}

/// Counters reported by `INFO`.
#[derive(Clone, Debug, Default)]
struct Stats {
    connections: u64,
    commands: u64,
    errors: u64,
    hits: u64,
    misses: u64,
    expired: u64,
    evicted: u64,
}

/// All commands that it knows, modelled or not.
pub fn command_names() -> impl Iterator<Item = &'static str> {
    table::COMMANDS.iter().map(|command| command.name).chain(table::NOT_MODELLED.split(' '))
}

impl Redis {
    /// Answers all commands of a client; `None` when the server closes the connection.
    pub(crate) fn handle_request(
        &mut self,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Vec<u8>> {
        let mut client = self.clients.take(request, || {
            self.stats.connections += 1;
            Connection::new(&self.settings)
        })?;

        let bytes = std::mem::take(&mut client.unread);
        let mut reader = Reader::new(&bytes);
        let mut out = Vec::new();
        while !reader.is_done() {
            let start = reader.offset;
            let args = match reader.command() {
                Ok(args) => args,
                Err(RespError::Incomplete) => {
                    // The rest of the command comes with the client's next request.
                    client.unread = bytes[start..].to_vec();
                    break;
                }
                Err(RespError::Protocol(text)) => {
                    Reply::Error(format!("ERR Protocol error: {text}")).write(&mut out);
                    break;
                }
            };

            if !args.is_empty() {
                // Keys expire lazily: nothing can see them between two commands.
                self.expire(ctx);
                let reply = self.handle_command(&mut client.state, &args, ctx);
                if out.len() + reply.approximate_size() > REPLY_MAX_BYTES {
                    let text = "ERR podlab does not model answers of more than 16 MiB";
                    Reply::Error(text.to_owned()).write(&mut out);
                } else {
                    reply.write(&mut out);
                }
            }

            if self.stage.has_exited() {
                return None;
            }
        }

        self.clients.keep(client);
        // A change is in the AOF before its reply leaves.
        self.flush_aof(ctx);
        Some(out)
    }

    /// Removes expired keys.
    fn expire(&mut self, ctx: &GuestContext<'_, '_>) {
        let now = ctx.unix_millis();
        self.stats.expired +=
            self.databases.values_mut().map(|database| database.expire(now)).sum::<u64>();
    }

    pub(crate) fn memory_bytes(&self) -> u64 {
        self.databases.values().map(|database| database.bytes).sum()
    }

    fn used_memory(&self) -> u64 {
        BASE_MEMORY + self.memory_bytes()
    }

    /// Changes since its start.
    fn changes(&self) -> u64 {
        self.databases.values().map(|database| database.changes).sum()
    }

    /// Stores a key read from a file, unless it has expired. Returns whether it was stored.
    fn load_key(
        &mut self,
        index: usize,
        key: &Text,
        value: value::Value,
        expires_at: Option<i64>,
        now: i64,
    ) -> bool {
        let is_alive = expires_at.is_none_or(|expires_at| expires_at > now);
        if is_alive {
            self.databases.entry(index).or_default().put(key, value, expires_at);
        }
        is_alive
    }
}
