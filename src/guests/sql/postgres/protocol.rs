//! Messages between client and server: the content of the PostgreSQL protocol, encoded as JSON.
//!
//! The server keeps no connection state. A client resends an open transaction from its start with
//! every request, along with each statement's [`ReplayState`], so that the results are the same.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct PgRequest {
    pub(crate) user: String,
    pub(crate) password: Option<String>,
    pub(crate) database: String,
    /// The client uses the Unix socket.
    pub(crate) is_local: bool,
    /// Stop at the first error.
    pub(crate) stops: bool,
    pub(crate) queries: Vec<Query>,
    /// One entry for each leading query that has run before. Replayed queries neither log errors
    /// nor sleep.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) moments: Vec<ReplayState>,
}

/// The clock and random seed with which a query ran.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReplayState {
    /// Unix microseconds; inside a transaction, its start time.
    pub(crate) now: i64,
    /// The random seed.
    pub(crate) seed: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Query {
    Sql(String),
    /// A meta-command such as `\d`: its name without the backslash, and its argument.
    Describe(String, String),
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct PgResponse {
    /// Why the connection was rejected.
    pub(crate) refusal: Option<String>,
    /// A password is required but none was sent.
    pub(crate) wants_password: bool,
    pub(crate) answers: Vec<QueryResponse>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct QueryResponse {
    pub(crate) results: Vec<StatementResult>,
    /// The error that followed `results`, including its location.
    pub(crate) error: Option<String>,
    /// The 1-based character position of the error in the query.
    pub(crate) position: Option<usize>,
    pub(crate) moment: ReplayState,
    /// Whether a transaction is open now, and if so whether it has failed.
    pub(crate) transaction: Option<bool>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct StatementResult {
    pub(crate) notices: Vec<String>,
    pub(crate) title: String,
    /// (name, is right-aligned) for each column. `None` if the statement returns no table.
    pub(crate) columns: Option<Vec<(String, bool)>>,
    pub(crate) rows: Vec<Vec<Option<String>>>,
    /// Lines printed below the table in place of the row count.
    pub(crate) footer: Option<Vec<String>>,
    pub(crate) tag: String,
}
