//! Statement execution and transactions.

use std::sync::Arc;

use sqlparser::ast::{Set, Statement};

use super::catalog::Cluster;
use super::error::SqlError;
use super::relation::{Field, Relation, fold_case};
use super::select::Ctes;
use super::session::Session;
use super::types::SqlType;
use super::value::Value;
use super::{alter, create, drop, insert, modify, parse, select};

/// podlab's statement limit.
const RESULT_MAX_BYTES: usize = 16 << 20;
/// Bytes counted per value in addition to its text.
const CELL_OVERHEAD: usize = 32;

/// The result of a successful statement.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outcome {
    pub(crate) table: Option<Relation>,
    /// The command tag, such as `INSERT 0 1`.
    pub(crate) tag: String,
    pub(crate) notices: Vec<String>,
}

impl Outcome {
    pub(crate) fn tagged(tag: impl Into<String>) -> Self {
        Self { tag: tag.into(), ..Self::default() }
    }

    fn from_relation(table: Relation) -> Self {
        Self { tag: format!("SELECT {}", table.rows.len()), table: Some(table), ..Self::default() }
    }
}

/// An open explicit transaction.
#[derive(Clone, Debug)]
pub(crate) struct Transaction {
    /// The snapshot to roll back to.
    before: Cluster,
    pub(crate) has_failed: bool,
}

/// Runs the statements of `sql`. Without explicit transaction control they form one transaction,
/// which an error rolls back.
pub(crate) fn run(
    sql: &str,
    session: &mut Session<'_>,
    transaction: &mut Option<Transaction>,
) -> (Vec<Outcome>, Option<SqlError>) {
    let mut outcomes = Vec::new();
    let statements = match parse::statements(sql) {
        Ok(statements) => statements,
        Err(error) => {
            mark_failed(transaction);
            return (outcomes, Some(error));
        }
    };

    // The state to return to after an error. It moves on at `BEGIN`, `COMMIT` and `ROLLBACK`.
    let mut before = session.cluster.clone();
    for statement in &statements {
        let has_failed = transaction.as_ref().is_some_and(|open| open.has_failed);
        let result = match run_transaction_control(statement, session, transaction) {
            Some(outcome) => {
                before = session.cluster.clone();
                Ok(outcome)
            }
            None if has_failed => Err(SqlError::new(
                "current transaction is aborted, commands ignored until end of transaction block",
            )),
            None => execute(statement, session).and_then(check_result_size),
        };
        match result {
            Ok(outcome) => {
                outcomes.push(Outcome { notices: std::mem::take(&mut session.notices), ..outcome })
            }
            Err(error) => {
                roll_back(session, before);
                mark_failed(transaction);
                return (outcomes, Some(error));
            }
        }
    }
    (outcomes, None)
}

/// Bounds the cost of encoding, sending and decoding a result.
fn check_result_size(outcome: Outcome) -> Result<Outcome, SqlError> {
    let rows = outcome.table.iter().flat_map(|table| &table.rows);
    let size: usize = rows
        .map(|row| row.iter().map(|value| CELL_OVERHEAD + value.text().len()).sum::<usize>())
        .sum();
    if size > RESULT_MAX_BYTES {
        return Err(SqlError::not_modelled("such long answers: ask for fewer rows, or count them"));
    }
    Ok(outcome)
}

fn mark_failed(transaction: &mut Option<Transaction>) {
    if let Some(transaction) = transaction {
        transaction.has_failed = true;
    }
}

/// Restores the snapshot, except for sequences, which never go back.
fn roll_back(session: &mut Session<'_>, before: Cluster) {
    let mut after = std::mem::replace(session.cluster, before);
    for (name, database) in &mut session.cluster.databases {
        let Some(later) = after.databases.remove(name) else { continue };
        if database
            .sequences
            .iter()
            .any(|(name, last)| later.sequences.get(name).is_some_and(|later| later > last))
        {
            for (sequence, last) in &mut Arc::make_mut(database).sequences {
                *last = later.sequences.get(sequence).map_or(*last, |later| (*last).max(*later));
            }
            session.cluster.change_count += 1;
        }
    }
}

/// `None` for any statement but `BEGIN`, `COMMIT` and `ROLLBACK`.
fn run_transaction_control(
    statement: &Statement,
    session: &mut Session<'_>,
    transaction: &mut Option<Transaction>,
) -> Option<Outcome> {
    Some(Outcome::tagged(match statement {
        Statement::StartTransaction { begin, .. } => {
            if transaction.is_some() {
                warn(session, "there is already a transaction in progress");
            } else {
                *transaction =
                    Some(Transaction { before: session.cluster.clone(), has_failed: false });
            }
            if *begin { "BEGIN" } else { "START TRANSACTION" }
        }
        Statement::Commit { .. } => match transaction.take() {
            // `COMMIT` of a failed transaction rolls it back, and says so in its tag.
            Some(open) if open.has_failed => {
                roll_back(session, open.before);
                "ROLLBACK"
            }
            Some(_) => "COMMIT",
            None => {
                warn(session, "there is no transaction in progress");
                "COMMIT"
            }
        },
        Statement::Rollback { savepoint: None, .. } => {
            match transaction.take() {
                Some(open) => roll_back(session, open.before),
                None => warn(session, "there is no transaction in progress"),
            }
            "ROLLBACK"
        }
        _ => return None,
    }))
}

fn warn(session: &mut Session<'_>, text: &str) {
    session.notices.push(format!("WARNING:  {text}"))
}

/// Rolls back a transaction that the client left open.
pub(crate) fn abandon(transaction: Transaction, cluster: &mut Cluster) {
    *cluster = transaction.before;
}

fn execute(statement: &Statement, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    match statement {
        Statement::Query(query) => {
            select::run(query, session, &Ctes::new()).map(Outcome::from_relation)
        }
        Statement::Insert(statement) => insert::insert(statement, session),
        Statement::Update(statement) => modify::update(statement, session),
        Statement::Delete(statement) => modify::delete(statement, session),
        Statement::Truncate(statement) => modify::truncate(statement, session),
        Statement::CreateTable(statement) => create::table(statement, session),
        Statement::AlterTable(statement) => alter::alter(statement, session),
        Statement::CreateIndex(statement) => create::index(statement, session),
        Statement::CreateDatabase { db_name, .. } => create::database(db_name, session),
        Statement::CreateRole(statement) => create::role(statement, session),
        Statement::Drop { object_type, if_exists, names, cascade, .. } => {
            drop::drop(*object_type, names, (*if_exists, *cascade), session)
        }
        Statement::ShowVariable { variable } => {
            let name = variable.iter().map(fold_case).collect::<Vec<_>>().join(".");
            let value = session.settings.get(&name).cloned();
            let value = value.ok_or_else(|| {
                SqlError::new(format!("unrecognized configuration parameter \"{name}\""))
            })?;
            let field = Field::new("", &name, SqlType::Text);
            let rows = vec![[Value::Text(value.into())].into()];
            Ok(Outcome {
                tag: "SHOW".into(),
                ..Outcome::from_relation(Relation { fields: vec![field], rows })
            })
        }
        Statement::Set(
            Set::SingleAssignment { .. } | Set::SetTimeZone { .. } | Set::SetNames { .. },
        ) => Ok(Outcome::tagged("SET")),
        // Privileges are not modelled: every role may do everything.
        Statement::Grant(_) => Ok(Outcome::tagged("GRANT")),
        Statement::Revoke(_) => Ok(Outcome::tagged("REVOKE")),
        Statement::Vacuum(_) => Ok(Outcome::tagged("VACUUM")),
        Statement::Analyze(_) => Ok(Outcome::tagged("ANALYZE")),
        Statement::CreateExtension(_) => Ok(Outcome::tagged("CREATE EXTENSION")),
        other => {
            let text = other.to_string();
            let words: Vec<&str> = text.split_whitespace().take(2).collect();
            Err(SqlError::not_modelled(&words.join(" ")))
        }
    }
}
