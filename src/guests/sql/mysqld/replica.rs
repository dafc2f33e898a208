//! A MySQL replica: it fetches the events of its source and runs them, and remembers in a file
//! how far it has come.

use podlab_engine::SortedMap;
use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::connection::Received;
use podlab_guest_common::long_poll::LongPoll;
use podlab_machine::guest::GuestContext;

use super::log;
use super::store::{BINLOG, Store};
use crate::mysql::MysqlError;
use crate::mysql::lexer::{Token, items};
use crate::mysql::protocol::{Answer, ClientSession, Command, Event, PORT, PROTOCOL, decode};

/// Has a line `name=value` for each option.
pub(super) const FILE: &str = "master.info";
/// The default of `SOURCE_CONNECT_RETRY`.
const RETRY_SECONDS: u32 = 60;
/// The errors after which a replica does not try again.
const UNREADABLE_LOG: u16 = 13114;
const EQUAL_IDS: u16 = 13117;

#[derive(Clone, Debug, Default)]
pub(super) struct Replica {
    /// Those of `CHANGE REPLICATION SOURCE`, without their prefix.
    options: SortedMap<String, String>,
    /// `None` while replication is stopped.
    poll: Option<LongPoll>,
    is_connected: bool,
    io_error: String,
    sql_error: String,
}

pub(super) fn equal_ids() -> MysqlError {
    MysqlError::general(
        EQUAL_IDS,
        "Fatal error: The replica I/O thread stops because source and replica have equal MySQL server ids",
    )
}

pub(super) fn unreadable_log(why: &str) -> MysqlError {
    MysqlError::general(
        UNREADABLE_LOG,
        format!("Got fatal error 1236 from source when reading data from binary log: '{why}'"),
    )
}

impl Replica {
    /// A server that was a replica before starts replicating again by itself.
    pub(super) fn load(store: &Store, ctx: &mut GuestContext<'_, '_>) -> Option<Self> {
        let text = ctx.read_text(&store.path(FILE)).ok()?;
        let options = text
            .lines()
            .filter_map(|line| line.split_once('='))
            .map(|(name, value)| (name.into(), value.into()));
        let mut replica = Self { options: options.collect(), ..Self::default() };
        replica.start();
        Some(replica)
    }

    pub(super) fn save(
        &self,
        store: &Store,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), MysqlError> {
        let text: String =
            self.options.iter().map(|(name, value)| format!("{name}={value}\n")).collect();
        store.write(FILE, text.into_bytes(), ctx).map_err(|error| {
            MysqlError::general(1026, format!("Error writing file '{FILE}' ({error})"))
        })
    }

    fn option(&self, name: &str) -> &str {
        self.options.get(name).map_or("", String::as_str)
    }

    fn port(&self) -> u16 {
        self.option("port").parse().unwrap_or(PORT)
    }

    /// A real log begins at 4, after its magic number.
    fn position(&self) -> u64 {
        self.option("log_pos").parse().ok().filter(|position| *position > 4).unwrap_or(0)
    }

    pub(super) fn change_source(&mut self, options: &[Token]) -> Result<(), MysqlError> {
        if self.poll.is_some() {
            return Err(MysqlError::general(
                1198,
                "This operation cannot be performed with a running replica; run STOP REPLICA first",
            ));
        }

        for item in items(options) {
            let [name, _, value] = item else {
                return Err(MysqlError::syntax(item.first().map_or("", |token| &token.value)));
            };
            // `MASTER_HOST` and `SOURCE_HOST` are the same option.
            let (_, name) =
                name.keyword.split_once('_').ok_or_else(|| MysqlError::syntax(&name.value))?;
            self.options.insert(name.to_owned(), value.value.clone());
        }
        Ok(())
    }

    pub(super) fn start(&mut self) {
        let delay = SimDuration::from_secs(
            self.option("connect_retry").parse().unwrap_or(RETRY_SECONDS).max(1).into(),
        );
        let poll = Some(LongPoll::new(self.option("host"), self.port(), PROTOCOL, delay));
        *self = Self { options: std::mem::take(&mut self.options), poll, ..Self::default() };
    }

    pub(super) fn stop(&mut self) {
        self.poll = None;
        self.is_connected = false;
    }

    /// Returns when to run again.
    pub(super) fn step(
        &mut self,
        store: &mut Store,
        server_id: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<SimTime> {
        loop {
            let session = ClientSession {
                user: self.option("user").into(),
                password: self.option("password").into(),
                ..ClientSession::default()
            };
            let command = if self.is_connected {
                Command::Binlog { position: self.position(), server_id: server_id.into() }
            } else {
                Command::Ping
            };
            let source =
                format!("source '{}@{}:{}'", session.user, self.option("host"), self.port());

            let poll = self.poll.as_mut()?;
            let response = match poll.next(|| session.encode(&command), ctx) {
                None => return Some(poll.wake_at),
                // An empty answer is the source's heartbeat.
                Some(Received::Bytes(bytes)) if bytes.is_empty() && self.is_connected => continue,
                Some(Received::Bytes(bytes)) => decode(&bytes),
                Some(failure) => Err(MysqlError::general(2003, failure.error_message())),
            };

            match response {
                Ok((_, Answer::Events(events))) => {
                    if let Err(error) = self.apply(events, store, server_id, ctx) {
                        log(&format!("[ERROR] [Repl] Replica SQL: {}", error.message), ctx);
                        self.poll = None;
                        self.sql_error = error.message;
                    }
                }
                Ok(_) => {
                    self.is_connected = true;
                    self.io_error.clear();
                    log(&format!("[System] [Repl] Replica I/O thread: connected to {source}"), ctx);
                }
                Err(error) => {
                    poll.reconnect_later(ctx.now());
                    let is_fatal = [UNREADABLE_LOG, EQUAL_IDS].contains(&error.code);
                    if is_fatal {
                        self.poll = None;
                    }
                    self.io_error = if is_fatal {
                        error.message
                    } else {
                        format!("Error connecting to {source}. Message: {}", error.message)
                    };
                    self.is_connected = false;
                    log(&format!("[ERROR] [Repl] Replica I/O: {}", self.io_error), ctx);
                }
            }
        }
    }

    fn apply(
        &mut self,
        events: Vec<(Event, u64)>,
        store: &mut Store,
        server_id: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), MysqlError> {
        for (event, position) in events {
            // In a ring of servers an event comes back to where it began.
            if event.server_id != server_id {
                store.apply(&[event], ctx)?;
            }
            self.options.insert("log_pos".into(), position.to_string());
            self.save(store, ctx)?;
        }
        Ok(())
    }

    /// The columns of `SHOW REPLICA STATUS` that podlab has values for.
    pub(super) fn status(replica: Option<&Self>, has_old_names: bool) -> Answer {
        let titles = [
            "Source_Host",
            "Source_User",
            "Source_Log_File",
            "Read_Source_Log_Pos",
            "Replica_IO_Running",
            "Replica_SQL_Running",
            "Seconds_Behind_Source",
            "Last_IO_Error",
            "Last_SQL_Error",
        ];
        let old_titles =
            titles.map(|title| title.replace("Source", "Master").replace("Replica", "Slave"));

        let row = replica.map(|replica| {
            let (io, sql, lag) = match (replica.poll.is_some(), replica.is_connected) {
                (true, true) => ("Yes", "Yes", "0"),
                (true, false) => ("Connecting", "Yes", "NULL"),
                (false, true) => ("Yes", "No", "NULL"),
                (false, false) => ("No", "No", "NULL"),
            };
            [
                replica.option("host"),
                replica.option("user"),
                BINLOG,
                &replica.position().to_string(),
                io,
                sql,
                lag,
                &replica.io_error,
                &replica.sql_error,
            ]
            .map(str::to_owned)
        });

        Answer::table(
            if has_old_names { old_titles.each_ref().map(String::as_str) } else { titles },
            row,
        )
    }
}
