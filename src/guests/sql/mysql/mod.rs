//! MySQL's databases, accounts and SQL. Statements about tables are translated for the [engine of
//! PostgreSQL](super::postgres::sql).
//!
//! **Not modelled.** Collations (text compares by its bytes), implicit conversions, the case of
//! table and column names, statements across databases, the host part of accounts, and single
//! privileges: a grant gives all on its database.

mod accounts;
pub(crate) mod catalog;
mod error;
pub mod lexer;
pub mod protocol;
mod show;
pub(crate) mod translate;

pub use error::MysqlError;
