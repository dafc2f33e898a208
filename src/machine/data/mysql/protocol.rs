//! Messages between a MySQL client and its server, encoded as JSON. The client keeps the state of
//! its session.

use serde::{Deserialize, Serialize};

use super::MysqlError;

pub(crate) const PROTOCOL: &str = "mysql";
pub(crate) const PORT: u16 = 3306;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ClientSession {
    pub(crate) user: String,
    pub(crate) password: String,
    /// Empty if none is selected.
    pub(crate) database: String,
    /// The writes of an open transaction. They are repeated on a copy of the data for each
    /// statement.
    pub(crate) transaction: Option<Vec<Event>>,
}

/// A statement with all that its result depends on.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Event {
    pub(crate) database: String,
    pub(crate) sql: String,
    pub(crate) unix_millis: i64,
    /// Where it first ran.
    pub(crate) server_id: String,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Command {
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
pub(crate) enum Answer {
    /// With the number of affected rows.
    Done(u64),
    Rows(ResultSet),
    Text(String),
    /// Each with the position after it.
    Events(Vec<(Event, u64)>),
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct ResultSet {
    /// Each name, and whether the column holds numbers.
    pub(crate) columns: Vec<(String, bool)>,
    pub(crate) rows: Vec<Vec<Option<String>>>,
}

pub(crate) type Response = Result<(ClientSession, Answer), MysqlError>;

impl Answer {
    pub(crate) fn table<const N: usize>(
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
    pub(crate) fn encode(&self, command: &Command) -> Vec<u8> {
        crate::data::to_json(&(self, command))
    }
}

pub(crate) fn decode(bytes: &[u8]) -> Response {
    serde_json::from_slice(bytes).unwrap_or_else(|_| {
        Err(MysqlError::general(2013, "Lost connection to MySQL server during query"))
    })
}
