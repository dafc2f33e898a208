//! PostgreSQL and MySQL with their clients. Both run their statements in one engine,
//! `postgres::sql`.
//!
//! A server keeps its data in the files of its container, so the mounts decide whether it outlives
//! the Pod. Its large parts are copied on write, which makes checkpoints nearly free. Requests are
//! self-contained: a client resends whatever set up its password, database or open transaction.
//!
//! **Why no library.** `sqlparser` reads the statements. An embedded database such as SQLite could
//! run them, but not with PostgreSQL's types and messages, and a server here has to be a value that
//! can be cloned, and that waits on the simulated clock.

pub mod mysql;
mod mysql_cli;
mod mysqld;
mod postgres;
mod psql;

use self::mysql_cli::Mysql;
use self::postgres::Postgres;
use self::psql::Psql;
use podlab_machine::guest::Installed::OnRequest;
use podlab_machine::guest::{Command, Guest, boxed_or_message};

pub use self::mysqld::start as start_mysqld;

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::guest("mariadb", OnRequest, |it| boxed_or_message(Mysql::new(it))),
    Command::guest("mariadb-admin", OnRequest, |it| boxed_or_message(Mysql::new(it))),
    Command::guest("mariadb-dump", OnRequest, |it| boxed_or_message(Mysql::new(it))),
    Command::guest("mysql", OnRequest, |it| boxed_or_message(Mysql::new(it))),
    Command::guest("mysqladmin", OnRequest, |it| boxed_or_message(Mysql::new(it))),
    Command::guest("mysqldump", OnRequest, |it| boxed_or_message(Mysql::new(it))),
    Command::guest("psql", OnRequest, |it| boxed_or_message(Psql::new(it))),
];

/// A PostgreSQL server that has not started yet.
#[must_use]
pub fn postgres() -> Box<dyn Guest> {
    Box::<Postgres>::default()
}
