//! MySQL's errors. Source of numbers and texts: its Server Error Message Reference.

use serde::{Deserialize, Serialize};

use crate::postgres::sql::error::SqlError;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MysqlError {
    pub code: u16,
    /// The SQLSTATE.
    pub state: String,
    pub message: String,
}

impl MysqlError {
    pub(crate) fn new(code: u16, state: &str, message: impl Into<String>) -> Self {
        Self { code, state: state.to_owned(), message: message.into() }
    }

    pub(crate) fn general(code: u16, message: impl Into<String>) -> Self {
        Self::new(code, "HY000", message)
    }

    pub(crate) fn not_modelled(what: &str) -> Self {
        Self::new(1235, "42000", format!("podlab does not model {what}"))
    }

    pub(crate) fn syntax(near: &str) -> Self {
        let advice = "check the manual that corresponds to your MySQL server version for the right syntax to use";
        Self::new(
            1064,
            "42000",
            format!("You have an error in your SQL syntax; {advice} near '{near:.80}' at line 1"),
        )
    }

    pub(crate) fn no_table(database: &str, table: &str) -> Self {
        Self::new(1146, "42S02", format!("Table '{database}.{table}' doesn't exist"))
    }

    /// Translates an error of the engine, which is told by the first word of PostgreSQL's message.
    pub(crate) fn from_engine(error: &SqlError, database: &str, sql: &str) -> Self {
        let text = &error.message;
        let name = text.split('"').nth(1).unwrap_or_default();
        match (text.split(' ').next().unwrap_or_default(), error.is_missing_name()) {
            ("relation", true) => Self::no_table(database, name),
            ("table", true) => {
                Self::new(1051, "42S02", format!("Unknown table '{database}.{name}'"))
            }
            ("column", true) => {
                Self::new(1054, "42S22", format!("Unknown column '{name}' in 'field list'"))
            }
            ("function" | "operator", _) => {
                Self::not_modelled(&format!("this {}", text.replace(" does not exist", "")))
            }
            ("relation", false) => {
                Self::new(1050, "42S01", format!("Table '{name}' already exists"))
            }
            ("null", _) => Self::new(1048, "23000", format!("Column '{name}' cannot be null")),
            ("duplicate", _) => {
                // The detail reads `Key (id)=(1) already exists.`
                let value = error.detail.split(['(', ')']).nth(3).unwrap_or_default();
                let key = name.replace("_pkey", ".PRIMARY");
                Self::new(1062, "23000", format!("Duplicate entry '{value}' for key '{key}'"))
            }
            ("syntax", _) => Self::syntax(sql.rfind(name).map_or(name, |at| &sql[at..])),
            ("podlab", _) => Self::new(1235, "42000", text),
            _ => Self::general(1105, text),
        }
    }

    /// As the client prints it; `line` is that of a script.
    pub(crate) fn format(&self, line: Option<usize>) -> String {
        let place = line.map(|line| format!(" at line {line}")).unwrap_or_default();
        format!("ERROR {} ({}){place}: {}", self.code, self.state, self.message)
    }
}
