//! Messages between a MySQL client and its server, encoded as JSON. The client keeps the state of
//! its session.

use serde::{Deserialize, Serialize};

use super::MysqlError;

pub const PROTOCOL: &str = "mysql";
pub const PORT: u16 = 3306;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ClientSession {
    pub user: String,
    pub password: String,
    /// Empty if none is selected.
    pub database: String,
    /// The writes of an open transaction. They are repeated on a copy of the data for each
    /// statement.
    pub transaction: Option<Vec<Event>>,
}

/// A statement with all that its result depends on.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Event {
    pub database: String,
    pub sql: String,
    pub unix_millis: i64,
    /// Where it first ran.
    pub server_id: String,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Command {
    Ping,
    Query(String),
    /// The statements that make these databases, or all. Without `creates_databases` the names
    /// after the first are tables.
    Dump {
        names: Vec<String>,
        creates_databases: bool,
    },
    /// The events after a position, for a replica.
    Binlog {
        position: u64,
        server_id: String,
    },
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Answer {
    /// With the number of affected rows.
    Done(u64),
    Rows(ResultSet),
    Text(String),
    /// Each with the position after it.
    Events(Vec<(Event, u64)>),
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ResultSet {
    /// Each name, and whether the column holds numbers.
    pub columns: Vec<(String, bool)>,
    pub rows: Vec<Vec<Option<String>>>,
}

pub type Response = Result<(ClientSession, Answer), MysqlError>;

impl Answer {
    pub fn table<const N: usize>(
        titles: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) -> Self {
        Self::Rows(ResultSet {
            columns: titles.map(|title| (title.to_owned(), false)).into(),
            rows: rows.into_iter().map(|row| row.map(Some).into()).collect(),
        })
    }
}

impl ClientSession {
    pub fn encode(&self, command: &Command) -> Vec<u8> {
        podlab_guest_common::json::to_json(&(self, command))
    }
}

pub fn decode(bytes: &[u8]) -> Response {
    serde_json::from_slice(bytes).unwrap_or_else(|_| {
        Err(MysqlError::general(2013, "Lost connection to MySQL server during query"))
    })
}
