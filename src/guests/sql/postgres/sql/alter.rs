//! `ALTER TABLE`.

use std::sync::Arc;

use sqlparser::ast::{
    AlterColumnOperation, AlterTable, AlterTableOperation, ColumnDef, Ident, RenameTableNameKind,
};
use sqlparser::dialect::PostgreSqlDialect;
use sqlparser::tokenizer::{Token, Tokenizer};

use super::catalog::{Row, Table};
use super::constraints;
use super::create::{add_column, add_constraint, check_keys, duplicate_relation_message};
use super::error::SqlError;
use super::modify::{plan_default, unqualified_name};
use super::relation::fold_case;
use super::run::Outcome;
use super::session::Session;

fn missing_column_error(column: &str, name: &str) -> SqlError {
    SqlError::new(format!("column \"{column}\" of relation \"{name}\" does not exist"))
}

fn duplicate_column_message(column: &str, name: &str) -> String {
    format!("column \"{column}\" of relation \"{name}\" already exists")
}

pub(super) fn alter(
    statement: &AlterTable,
    session: &mut Session<'_>,
) -> Result<Outcome, SqlError> {
    let name = unqualified_name(&statement.name);
    // The operations work on a copy, so that a failure leaves the table as it was.
    let mut table = Table::clone(&*session.table(&name)?);
    session.spend_steps(table.rows.len())?;

    for operation in &statement.operations {
        match operation {
            AlterTableOperation::AddColumn { column_def, if_not_exists, .. } => {
                add_and_fill_column(&name, &mut table, column_def, *if_not_exists, session)?;
            }
            AlterTableOperation::DropColumn { column_names, if_exists, .. } => {
                for ident in column_names {
                    let column = fold_case(ident);
                    match table.column_index(&column) {
                        Some(at) => drop_column(&name, &mut table, at, session)?,
                        None if *if_exists => session.notice(format!(
                            "{}, skipping",
                            missing_column_error(&column, &name).message
                        )),
                        None => return Err(missing_column_error(&column, &name)),
                    }
                }
            }
            AlterTableOperation::RenameColumn { old_column_name, new_column_name } => {
                rename_column(&name, &mut table, &fold_case(old_column_name), new_column_name)?;
            }
            AlterTableOperation::AddConstraint { constraint, .. } => {
                add_constraint(&name, &mut table, constraint, session)?;
                check_keys(&name, &mut table)?;
                constraints::check_all(&name, &table, session)?;
            }
            AlterTableOperation::DropConstraint { name: ident, if_exists, .. } => {
                drop_constraint(&name, &mut table, &fold_case(ident), *if_exists, session)?;
            }
            AlterTableOperation::AlterColumn { column_name, op } => {
                let column = fold_case(column_name);
                let at = table
                    .column_index(&column)
                    .ok_or_else(|| missing_column_error(&column, &name))?;
                alter_column(&name, &mut table, at, op, session)?;
            }
            AlterTableOperation::RenameTable { table_name } => {
                let (RenameTableNameKind::As(to) | RenameTableNameKind::To(to)) = table_name;
                return rename_table(&name, &unqualified_name(to), session);
            }
            other => return Err(SqlError::not_modelled(&format!("ALTER TABLE … {other}"))),
        }
    }

    session.current_database_mut().tables.insert(name, Arc::new(table));
    Ok(Outcome::tagged("ALTER TABLE"))
}

fn add_and_fill_column(
    name: &str,
    table: &mut Table,
    definition: &ColumnDef,
    if_not_exists: bool,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let column = fold_case(&definition.name);
    if table.column_index(&column).is_some() {
        if if_not_exists {
            session.notice(format!("{}, skipping", duplicate_column_message(&column, name)));
            return Ok(());
        }
        return Err(SqlError::new(duplicate_column_message(&column, name)));
    }

    add_column(name, table, definition, session)?;
    check_keys(name, table)?;

    // The default is evaluated for each row, since it may be `nextval` or `random`.
    let at = table.columns.len() - 1;
    let default = plan_default(table, at, session)?;
    let mut rows = Vec::new();
    for row in &table.rows {
        let value = table.columns[at].kind.apply_modifier(default.eval(&[], session)?, false)?;
        if table.columns[at].is_required && value.is_null() {
            return Err(SqlError::new(format!(
                "column \"{column}\" of relation \"{name}\" contains null values"
            )));
        }
        rows.push(row.iter().cloned().chain([value]).collect::<Row>());
    }

    table.rows = rows;
    constraints::check_all(name, table, session)
}

/// Fails if another table's foreign key references the column. Shifts the indexes of later columns,
/// also in referencing tables.
fn drop_column(
    name: &str,
    table: &mut Table,
    at: usize,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let column = table.columns[at].name.clone();
    let database = session.current_database();
    for (other, own) in database.tables.iter().filter(|(other, _)| *other != name) {
        for reference in own.references.iter().filter(|reference| reference.table == name) {
            if reference.others.contains(&at) {
                let text = format!(
                    "cannot drop column {column} of table {name} because other objects depend on it"
                );
                let constraint = &reference.name;
                let detail = format!(
                    "constraint {constraint} on table {other} depends on column {column} of table {name}"
                );
                let hint = "Use DROP ... CASCADE to drop the dependent objects too.";
                return Err(SqlError::new(text).with_detail(detail).with_hint(hint));
            }
        }
    }

    table.rows = table
        .rows
        .iter()
        .map(|row| row[..at].iter().chain(&row[at + 1..]).cloned().collect())
        .collect();
    table.columns.remove(at);

    // Constraints that involve the column are dropped with it.
    table.keys.retain(|key| !key.columns.contains(&at));
    table
        .checks
        .retain(|check| !tokenize(&check.condition).iter().any(|word| is_column(word, &column)));
    table.references.retain(|own| {
        !(own.columns.contains(&at) || own.table == name && own.others.contains(&at))
    });

    // Keys refer to columns by position, so those after the dropped one move down.
    for key in &mut table.keys {
        close_gap(&mut key.columns, at);
    }
    for reference in &mut table.references {
        close_gap(&mut reference.columns, at);
        if reference.table == name {
            close_gap(&mut reference.others, at);
        }
    }

    for other in database.tables.keys().filter(|other| *other != name) {
        if let Some(other) = session.current_database_mut().tables.get_mut(other)
            && refers_to(other, name)
        {
            for reference in &mut Arc::make_mut(other).references {
                if reference.table == name {
                    close_gap(&mut reference.others, at);
                }
            }
        }
    }
    Ok(())
}

fn tokenize(condition: &str) -> Vec<Token> {
    Tokenizer::new(&PostgreSqlDialect {}, condition).tokenize().unwrap_or_default()
}

fn is_column(token: &Token, column: &str) -> bool {
    matches!(token, Token::Word(word) if match word.quote_style {
        Some(_) => word.value == column,
        None => word.value.to_lowercase() == column,
    })
}

fn rename_column(name: &str, table: &mut Table, old: &str, new: &Ident) -> Result<(), SqlError> {
    let at = table
        .column_index(old)
        .ok_or_else(|| SqlError::new(format!("column \"{old}\" does not exist")))?;

    if table.column_index(&fold_case(new)).is_some() {
        return Err(SqlError::new(duplicate_column_message(&fold_case(new), name)));
    }
    table.columns[at].name = fold_case(new);

    // `CHECK` conditions are stored as text, which names the column.
    for check in &mut table.checks {
        let tokens = tokenize(&check.condition);
        let words = tokens
            .iter()
            .map(|token| if is_column(token, old) { new.to_string() } else { token.to_string() });
        check.condition = words.collect();
    }
    Ok(())
}

fn drop_constraint(
    name: &str,
    table: &mut Table,
    constraint: &str,
    if_exists: bool,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let before = constraint_count(table);
    table.keys.retain(|own| own.name != constraint);
    table.checks.retain(|own| own.name != constraint);
    table.references.retain(|own| own.name != constraint);

    if constraint_count(table) == before {
        let text = format!("constraint \"{constraint}\" of relation \"{name}\" does not exist");
        if !if_exists {
            return Err(SqlError::new(text));
        }
        session.notice(format!("{text}, skipping"));
    }
    Ok(())
}

fn constraint_count(table: &Table) -> usize {
    table.keys.len() + table.checks.len() + table.references.len()
}

fn alter_column(
    name: &str,
    table: &mut Table,
    at: usize,
    operation: &AlterColumnOperation,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    match operation {
        AlterColumnOperation::SetNotNull => {
            if table.rows.iter().any(|row| row[at].is_null()) {
                let column = &table.columns[at].name;
                return Err(SqlError::new(format!(
                    "column \"{column}\" of relation \"{name}\" contains null values"
                )));
            }
            table.columns[at].is_required = true;
        }
        AlterColumnOperation::DropNotNull => table.columns[at].is_required = false,
        AlterColumnOperation::SetDefault { value } => {
            table.columns[at].default = Some(value.to_string());
            // Planned only to find errors now.
            plan_default(table, at, session)?;
        }
        AlterColumnOperation::DropDefault => table.columns[at].default = None,
        other => return Err(SqlError::not_modelled(&format!("ALTER COLUMN … {other}"))),
    }
    Ok(())
}

/// Also updates the foreign keys that reference the table.
fn rename_table(name: &str, to: &str, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    if session.current_database().tables.contains_key(to) {
        return Err(SqlError::new(duplicate_relation_message(to)));
    }

    let database = session.current_database_mut();
    if let Some(table) = database.tables.remove(name) {
        database.tables.insert(to.to_owned(), table);
    }

    for table in database.tables.values_mut().filter(|table| refers_to(table, name)) {
        for reference in &mut Arc::make_mut(table).references {
            if reference.table == name {
                to.clone_into(&mut reference.table);
            }
        }
    }
    Ok(Outcome::tagged("ALTER TABLE"))
}

/// Adjusts column positions after the column at `dropped` is gone.
fn close_gap(positions: &mut [usize], dropped: usize) {
    for position in positions {
        if *position > dropped {
            *position -= 1;
        }
    }
}

/// Whether a table has a foreign key into the table `name`.
pub(super) fn refers_to(table: &Table, name: &str) -> bool {
    table.references.iter().any(|reference| reference.table == name)
}
