//! All that a MySQL server keeps, and the statements that read and change it.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_guest_common::json::to_json;

use super::accounts::Accounts;
use super::lexer::{Token, keywords, tokens};
use super::protocol::{Answer, Event, ResultSet};
use super::{MysqlError, translate};
use crate::postgres::protocol::{PgRequest, ReplayState};
use crate::postgres::sql::catalog::{Cluster, Database, Row, SavedCluster};
use crate::postgres::sql::relation::{Field, Relation};
use crate::postgres::sql::run::run;
use crate::postgres::sql::session::Session;
use crate::postgres::sql::types::SqlType;
use crate::postgres::sql::value::Value;

/// They have no tables here.
pub(super) const SYSTEM_DATABASES: [&str; 4] =
    ["information_schema", "mysql", "performance_schema", "sys"];

#[derive(Clone, Debug)]
pub(crate) struct Catalog {
    pub(super) cluster: Cluster,
    pub(crate) accounts: Accounts,
}

impl Catalog {
    pub(crate) fn new(root_password: &str) -> Self {
        let databases = SYSTEM_DATABASES.map(|name| (name.to_owned(), Arc::default())).into();
        Self {
            cluster: Cluster { databases, roles: SortedMap::new(), change_count: 0 },
            accounts: Accounts::new(root_password),
        }
    }

    /// A snapshot, which includes everything up to `position` in the log.
    pub(crate) fn encode(&self, position: u64) -> Vec<u8> {
        to_json(&(position, &self.accounts, SavedCluster::from_cluster(&self.cluster)))
    }

    pub(crate) fn decode(bytes: &[u8]) -> Option<(Self, u64)> {
        let (position, accounts, saved): (_, _, SavedCluster) =
            serde_json::from_slice(bytes).ok()?;
        Some((Self { cluster: saved.into_cluster(), accounts }, position))
    }

    pub(crate) fn database_names(&self) -> impl Iterator<Item = &String> {
        self.cluster.databases.keys()
    }

    pub(crate) fn size(&self) -> u64 {
        self.cluster.databases.values().map(|database| database.size()).sum()
    }

    pub(crate) fn database(&self, name: &str, user: Option<&str>) -> Result<&Database, MysqlError> {
        if name.is_empty() {
            return Err(MysqlError::new(1046, "3D000", "No database selected"));
        }
        self.accounts.authorize(user, name)?;
        let found = self.cluster.databases.get(name).map(Arc::as_ref);
        found.ok_or_else(|| MysqlError::new(1049, "42000", format!("Unknown database '{name}'")))
    }

    /// Without a `user`, as in recovery and replication, everything is allowed.
    pub(crate) fn execute(
        &mut self,
        event: &Event,
        user: Option<&str>,
    ) -> Result<Answer, MysqlError> {
        let all: Vec<Token> = tokens(&event.sql).collect();
        let words = keywords(&all);

        // `IF EXISTS` or `IF NOT EXISTS` may stand between the kind of object and its name.
        let is_optional = words.get(2) == Some(&"if");
        let skipped =
            words.iter().skip(2).take_while(|word| ["if", "not", "exists"].contains(word)).count();
        let operands = all.get(2 + skipped..).unwrap_or_default();

        match words[..] {
            [verb @ ("create" | "drop"), "database" | "schema", ..] => {
                let name = &operands.first().ok_or_else(|| MysqlError::syntax(""))?.value;
                self.accounts.authorize(user, name)?;
                self.change_database(verb, name)
                    .or_else(|error| if is_optional { Ok(Answer::Done(0)) } else { Err(error) })
            }
            [verb @ ("create" | "alter" | "drop"), "user", ..] => {
                self.accounts.require_administrator(user, "CREATE USER")?;
                self.accounts.change(verb, operands, is_optional).map(|()| Answer::Done(0))
            }
            ["grant" | "revoke", ..] => {
                self.accounts.require_administrator(user, "GRANT OPTION")?;
                self.accounts.grant(&all).map(|()| Answer::Done(0))
            }
            ["show" | "describe" | "desc", ..] => self.show(&all, event, user),
            [verb @ ("replace" | "call" | "load" | "rename" | "delimiter" | "install"), ..] => {
                Err(MysqlError::not_modelled(&verb.to_uppercase()))
            }
            _ => self.run_in_engine(&all, event, user),
        }
    }

    fn change_database(&mut self, verb: &str, name: &str) -> Result<Answer, MysqlError> {
        let databases = &mut self.cluster.databases;
        if verb == "drop" {
            let Some(old) = databases.remove(name) else {
                let text = format!("Can't drop database '{name}'; database doesn't exist");
                return Err(MysqlError::general(1008, text));
            };
            return Ok(Answer::Done(old.tables.len() as u64));
        }

        // The name becomes that of a folder.
        if name.is_empty() || name.contains(['/', '.']) {
            return Err(MysqlError::new(
                1102,
                "42000",
                format!("Incorrect database name '{name}'"),
            ));
        }
        if databases.contains_key(name) {
            return Err(MysqlError::general(
                1007,
                format!("Can't create database '{name}'; database exists"),
            ));
        }

        databases.insert(name.to_owned(), Arc::default());
        Ok(Answer::Done(1))
    }

    fn run_in_engine(
        &mut self,
        all: &[Token],
        event: &Event,
        user: Option<&str>,
    ) -> Result<Answer, MysqlError> {
        let sql = translate::statement(all)?;
        let database = translate::database_of(all, &event.database)?;
        if let Some(name) = database {
            self.database(name, user)?;
        }
        let database = database.unwrap_or_default();
        if SYSTEM_DATABASES.contains(&database) {
            return Err(MysqlError::not_modelled(&format!("the tables of {database}")));
        }

        let request = PgRequest { database: database.to_owned(), ..PgRequest::default() };
        let moment = ReplayState {
            // MySQL's `NOW()` has whole seconds.
            now: (event.unix_millis / 1_000).saturating_mul(1_000_000),
            seed: event.unix_millis.unsigned_abs(),
        };
        let mut session =
            Session::new(&mut self.cluster, &request, moment, String::new(), SortedMap::new());
        session.fills_null_serials = true;
        let outcome = match run(&sql, &mut session, &mut None) {
            (_, Some(error)) => return Err(MysqlError::from_engine(&error, database, &event.sql)),
            (mut outcomes, None) => outcomes.pop().unwrap_or_default(),
        };

        if outcome.tag.starts_with("INSERT") {
            advance_auto_increments(session.current_database_mut());
        }

        // A command tag such as `UPDATE 3` ends in the number of rows.
        let affected = outcome.tag.rsplit(' ').next().and_then(|count| count.parse().ok());
        Ok(outcome.table.as_ref().map_or(Answer::Done(affected.unwrap_or(0)), result_set))
    }
}

/// Unlike a sequence, `AUTO_INCREMENT` goes on after a value that was given explicitly.
fn advance_auto_increments(database: &mut Database) {
    for table in database.tables.values() {
        for (at, column) in table.columns.iter().enumerate() {
            if let Some(last) = column.sequence().and_then(|name| database.sequences.get_mut(name))
            {
                let numbers = table.rows.iter().filter_map(|row| {
                    if let Value::Integer(number) = row[at] { Some(number) } else { None }
                });
                *last = numbers.fold(*last, i64::max);
            }
        }
    }
}

fn result_set(relation: &Relation) -> Answer {
    Answer::Rows(ResultSet {
        columns: relation
            .fields
            .iter()
            .map(|field| (field.name.clone(), field.kind.is_number()))
            .collect(),
        rows: relation
            .rows
            .iter()
            .map(|row: &Row| row.iter().zip(&relation.fields).map(format_cell).collect())
            .collect(),
    })
}

/// MySQL has no booleans: it shows 1 and 0.
fn format_cell((value, field): (&Value, &Field)) -> Option<String> {
    let text = value.format(field.kind)?;
    Some(if field.kind == SqlType::Boolean { u8::from(text == "t").to_string() } else { text })
}
