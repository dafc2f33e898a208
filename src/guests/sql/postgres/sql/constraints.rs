//! Enforces `NOT NULL`, unique, `CHECK` and foreign key constraints.

use std::sync::Arc;

use super::catalog::{ForeignKey, Key, KeyKind, Row, Table};
use super::error::SqlError;
use super::expr::ExprNode;
use super::index::Index;
use super::parse;
use super::plan::Planner;
use super::relation::table_fields;
use super::select::Ctes;
use super::session::Session;
use super::value::Value;

/// The names and the values of some columns, as in `Key (a, b)=(1, 2)`.
fn format_columns(table: &Table, row: &Row, columns: &[usize]) -> (String, String) {
    let names: Vec<&str> = columns.iter().map(|at| table.columns[*at].name.as_str()).collect();
    let values: Vec<String> = columns
        .iter()
        .map(|at| row[*at].format(table.columns[*at].kind).unwrap_or_else(|| "null".into()))
        .collect();
    (names.join(", "), values.join(", "))
}

pub(crate) fn duplicate_key_error(table: &Table, key: &Key, row: &Row) -> SqlError {
    let (names, values) = format_columns(table, row, &key.columns);
    SqlError::new(format!("duplicate key value violates unique constraint \"{}\"", key.name))
        .with_detail(format!("Key ({names})=({values}) already exists."))
}

/// The constraints of one table, prepared for checking inserted or updated rows.
pub(super) struct ConstraintChecker {
    name: String,
    conditions: Vec<(String, ExprNode)>,
    keys: Vec<(Key, Index)>,
    /// Foreign keys with the referenced table; `None` for a self-reference.
    references: Vec<(ForeignKey, Option<Arc<Table>>, Index)>,
}

impl ConstraintChecker {
    /// `rows` is the number of rows that will be checked.
    pub(super) fn new(
        name: &str,
        table: &Table,
        rows: usize,
        session: &mut Session<'_>,
    ) -> Result<Self, SqlError> {
        session.spend_steps(table.rows.len() / 8)?;

        let fields = table_fields(table, name);
        let ctes = Ctes::new();
        let mut conditions = Vec::new();
        for constraint in &table.checks {
            let condition = parse::expression(&constraint.condition)?;
            let condition =
                Planner::new(session, &fields, &ctes).plan_condition("CHECK", &condition);
            conditions
                .push((constraint.name.clone(), condition.map_err(SqlError::without_location)?));
        }

        let keys = table.keys.iter().filter(|key| key.sort != KeyKind::Index);
        let keys =
            keys.map(|key| (key.clone(), Index::new(&table.rows, &key.columns, rows))).collect();

        let mut references = Vec::new();
        for foreign_key in &table.references {
            let other = if foreign_key.table == name {
                None
            } else {
                Some(session.table(&foreign_key.table)?)
            };
            let referenced_rows = other.as_ref().map_or(&table.rows, |other| &other.rows);
            session.spend_steps(referenced_rows.len() / 8)?;
            let index = Index::new(referenced_rows, &foreign_key.others, rows);
            references.push((foreign_key.clone(), other, index));
        }

        Ok(Self { name: name.to_owned(), conditions, keys, references })
    }

    /// Checks all constraints except uniqueness.
    pub(super) fn check(
        &self,
        table: &Table,
        row: &Row,
        session: &mut Session<'_>,
    ) -> Result<(), SqlError> {
        let name = &self.name;

        let mut columns = table.columns.iter().zip(row.iter());
        if let Some((column, _)) =
            columns.find(|(column, value)| column.is_required && value.is_null())
        {
            let column = &column.name;
            let text = format!(
                "null value in column \"{column}\" of relation \"{name}\" violates not-null constraint"
            );
            return failing_row(text, table, row);
        }

        // A condition that is NULL passes; only false is a violation.
        for (constraint, condition) in &self.conditions {
            if condition.eval(row, session)? == Value::Boolean(false) {
                let text = format!(
                    "new row for relation \"{name}\" violates check constraint \"{constraint}\""
                );
                return failing_row(text, table, row);
            }
        }

        for (foreign_key, other, index) in &self.references {
            let rows = other.as_ref().map_or(&table.rows, |other| &other.rows);
            // A key with a NULL in it references nothing, and a row may reference itself.
            let has_null = foreign_key.columns.iter().any(|at| row[*at].is_null());
            let mut pairs = foreign_key.columns.iter().zip(&foreign_key.others);
            let is_itself = other.is_none()
                && pairs.all(|(one, other)| row[*one].sql_cmp(&row[*other]).is_eq());
            if !has_null && index.find(rows, row, &foreign_key.columns).is_empty() && !is_itself {
                let (names, values) = format_columns(table, row, &foreign_key.columns);
                let text = format!(
                    "insert or update on table \"{name}\" violates foreign key constraint \"{}\"",
                    foreign_key.name
                );
                let detail = format!(
                    "Key ({names})=({values}) is not present in table \"{}\".",
                    foreign_key.table
                );
                return Err(SqlError::new(text).with_detail(detail));
            }
        }

        Ok(())
    }

    /// The unique keys that `row` violates, each with the position of the conflicting row.
    pub(super) fn find_conflicts(
        &self,
        table: &Table,
        row: &Row,
        own_position: Option<usize>,
    ) -> Vec<(&Key, usize)> {
        let mut found = Vec::new();
        for (key, index) in &self.keys {
            let others = index.find(&table.rows, row, &key.columns);
            found.extend(
                others.into_iter().find(|at| Some(*at) != own_position).map(|at| (key, at)),
            );
        }
        found
    }

    /// Updates the indexes after `new` was written at position `at`.
    pub(super) fn record_write(&mut self, old: Option<&Row>, new: &Row, at: usize) {
        let self_references = self
            .references
            .iter_mut()
            .filter(|(_, other, _)| other.is_none())
            .map(|(.., index)| index);
        for index in self.keys.iter_mut().map(|(_, index)| index).chain(self_references) {
            if let Some(old) = old {
                index.remove(old, at);
            }
            index.insert(new, at);
        }
    }
}

fn failing_row(text: String, table: &Table, row: &Row) -> Result<(), SqlError> {
    let (_, all) = format_columns(table, row, &(0..row.len()).collect::<Vec<_>>());
    Err(SqlError::new(text).with_detail(format!("Failing row contains ({all}).")))
}

/// Validates the existing rows after a constraint was added.
pub(super) fn check_all(
    name: &str,
    table: &Table,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let checker = ConstraintChecker::new(name, table, table.rows.len(), session)?;
    for (at, row) in table.rows.iter().enumerate() {
        checker.check(table, row, session)?;
        if let Some((key, _)) = checker.find_conflicts(table, row, Some(at)).first() {
            let detail = duplicate_key_error(table, key, row)
                .detail
                .replace("already exists", "is duplicated");
            return Err(SqlError::new(format!("could not create unique index \"{}\"", key.name))
                .with_detail(detail));
        }
    }
    Ok(())
}

/// Checks that no foreign key still references deleted or updated rows.
pub(super) fn check_not_referenced(
    name: &str,
    old_rows: &[Row],
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let database = session.current_database();
    let Some(table) = database.tables.get(name) else { return Ok(()) };

    for (other_name, other) in &database.tables {
        for foreign_key in other.references.iter().filter(|own| own.table == *name) {
            session.spend_steps((table.rows.len() + other.rows.len()) / 8)?;
            let remaining = Index::new(&table.rows, &foreign_key.others, old_rows.len());
            let referencing = Index::new(&other.rows, &foreign_key.columns, old_rows.len());
            // A key that another row still provides is not lost.
            let still_referenced = old_rows.iter().find(|row| {
                !referencing.find(&other.rows, row, &foreign_key.others).is_empty()
                    && remaining.find(&table.rows, row, &foreign_key.others).is_empty()
            });
            if let Some(row) = still_referenced {
                let (names, values) = format_columns(table, row, &foreign_key.others);
                let text = format!(
                    "update or delete on table \"{name}\" violates foreign key constraint \"{}\" on table \"{other_name}\"",
                    foreign_key.name
                );
                let detail = format!(
                    "Key ({names})=({values}) is still referenced from table \"{other_name}\"."
                );
                return Err(SqlError::new(text).with_detail(detail));
            }
        }
    }
    Ok(())
}
