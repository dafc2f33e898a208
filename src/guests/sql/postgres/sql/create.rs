//! `CREATE`: tables, indexes, databases, roles.

use std::sync::Arc;

use podlab_engine::Sort;
use sqlparser::ast::{
    ColumnDef, ColumnOption, CreateIndex, CreateRole, CreateTable, DataType, Expr, Ident,
    IndexColumn, ObjectName, Password, Spanned, TableConstraint, Value as Literal,
};
use sqlparser::tokenizer::Location;

use super::catalog::{CheckConstraint, Column, Database, ForeignKey, Key, KeyKind, Role, Table};
use super::constraints;
use super::error::SqlError;
use super::modify::unqualified_name;
use super::plan::Planner;
use super::relation::{fold_case, table_fields};
use super::run::Outcome;
use super::select;
use super::session::Session;
use super::types::SqlType;

pub(super) fn duplicate_relation_message(name: &str) -> String {
    format!("relation \"{name}\" already exists")
}

/// The integer type behind `serial`, `bigserial` or `smallserial`.
fn serial_type(data_type: &DataType) -> Option<SqlType> {
    match data_type.to_string().to_lowercase().as_str() {
        "serial" | "serial4" => Some(SqlType::Integer),
        "bigserial" | "serial8" => Some(SqlType::Big),
        "smallserial" | "serial2" => Some(SqlType::Small),
        _ => None,
    }
}

pub(super) fn table(
    statement: &CreateTable,
    session: &mut Session<'_>,
) -> Result<Outcome, SqlError> {
    let name = unqualified_name(&statement.name);
    if session.current_database().tables.contains_key(&name) {
        if statement.if_not_exists {
            session.notice(format!("{}, skipping", duplicate_relation_message(&name)));
            return Ok(Outcome::tagged("CREATE TABLE"));
        }
        return Err(SqlError::new(duplicate_relation_message(&name)));
    }

    let mut table = Table { owner: session.user.clone(), ..Table::default() };
    // `CREATE TABLE … AS` takes its columns from the query, without their constraints.
    if let Some(query) = &statement.query {
        let found = select::run(query, session, &select::Ctes::new())?;
        table.columns = found.fields.iter().map(unconstrained_column).collect();

        let duplicate = table
            .columns
            .iter()
            .enumerate()
            .find(|(at, own)| table.column_index(&own.name) != Some(*at));
        if let Some((_, own)) = duplicate {
            return Err(SqlError::new(format!("column \"{}\" specified more than once", own.name)));
        }

        table.rows = found.rows;
        let tag = format!("SELECT {}", table.rows.len());
        session.current_database_mut().tables.insert(name, Arc::new(table));
        return Ok(Outcome::tagged(tag));
    }

    for column in &statement.columns {
        add_column(&name, &mut table, column, session)?;
    }
    for constraint in &statement.constraints {
        add_constraint(&name, &mut table, constraint, session)?;
    }

    check_keys(&name, &mut table)?;
    check_expressions(statement, &name, &table, session)?;
    session.current_database_mut().tables.insert(name, Arc::new(table));
    Ok(Outcome::tagged("CREATE TABLE"))
}

fn unconstrained_column(field: &super::relation::Field) -> Column {
    Column { name: field.name.clone(), kind: field.kind, is_required: false, default: None }
}

/// Validates `CHECK` conditions and defaults while the table is still empty.
fn check_expressions(
    statement: &CreateTable,
    name: &str,
    table: &Table,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let fields = table_fields(table, name);
    let ctes = select::Ctes::new();

    let options = statement
        .columns
        .iter()
        .flat_map(|column| column.options.iter().map(move |own| (column, &own.option)));
    for (column, option) in options {
        match option {
            ColumnOption::Check(check) => {
                Planner::new(session, &fields, &ctes).plan_condition("CHECK", &check.expr)?;
            }
            ColumnOption::Default(value) => {
                let mut planner = Planner::new(session, &[], &ctes);
                let planned = planner.plan(value)?;
                let kind = SqlType::from_ast(&column.data_type).unwrap_or(planned.kind);
                planner.coerce(planned, kind, value.span().start)?;
            }
            _ => {}
        }
    }

    for constraint in &statement.constraints {
        if let TableConstraint::Check(check) = constraint {
            Planner::new(session, &fields, &ctes).plan_condition("CHECK", &check.expr)?;
        }
    }
    Ok(())
}

/// Sorts the primary key first and rejects a second one.
pub(super) fn check_keys(name: &str, table: &mut Table) -> Result<(), SqlError> {
    table.keys.stable_sort_by_key(|key| key.sort);
    if table.keys.get(1).is_some_and(|key| key.sort == KeyKind::Primary) {
        return Err(SqlError::new(format!(
            "multiple primary keys for table \"{name}\" are not allowed"
        )));
    }
    Ok(())
}

pub(super) fn add_column(
    name: &str,
    table: &mut Table,
    definition: &ColumnDef,
    session: &mut Session<'_>,
) -> Result<(), SqlError> {
    let column = fold_case(&definition.name);
    if table.column_index(&column).is_some() {
        return Err(SqlError::new(format!("column \"{column}\" specified more than once")));
    }

    let kind = match serial_type(&definition.data_type) {
        Some(kind) => kind,
        None => SqlType::from_ast(&definition.data_type)
            .map_err(|error| error.at(type_location(definition)))?,
    };
    let is_serial = serial_type(&definition.data_type).is_some();
    let mut new_column =
        Column { name: column.clone(), kind, is_required: is_serial, default: None };
    let mut needs_sequence = is_serial;

    let at = table.columns.len();
    let mut constraints = Vec::new();
    let mut foreign_keys = Vec::new();
    for option in &definition.options {
        match &option.option {
            ColumnOption::Null => {}
            ColumnOption::NotNull => new_column.is_required = true,
            ColumnOption::Default(expression) => new_column.default = Some(expression.to_string()),
            ColumnOption::PrimaryKey(_) => {
                new_column.is_required = true;
                constraints.push((KeyKind::Primary, format!("{name}_pkey")));
            }
            ColumnOption::Unique(_) => {
                constraints.push((KeyKind::Unique, format!("{name}_{column}_key")))
            }
            // `GENERATED … AS IDENTITY` behaves like `serial`.
            ColumnOption::Generated { generation_expr: None, .. } => {
                new_column.is_required = true;
                needs_sequence = true;
            }
            ColumnOption::Check(check) => {
                let name = format!("{name}_{column}_check");
                table.checks.push(CheckConstraint { name, condition: check.expr.to_string() });
            }
            ColumnOption::ForeignKey(own) => {
                reject_referential_actions(own.on_delete.is_some() || own.on_update.is_some())?;
                let name = format!("{name}_{column}_fkey");
                foreign_keys.push((name, own));
            }
            other => return Err(SqlError::not_modelled(&format!("the column option {other}"))),
        }
    }

    if needs_sequence {
        let database = session.current_database();
        let sequence = free_name(&format!("{name}_{column}_seq"), |name| {
            database.sequences.contains_key(name)
        });
        new_column.default = Some(format!("nextval('{sequence}'::regclass)"));
        session.current_database_mut().sequences.insert(sequence, 0);
    }

    table.columns.push(new_column);
    table.keys.extend(constraints.into_iter().map(|(sort, name)| Key {
        name,
        columns: vec![at],
        sort,
    }));

    // Foreign keys come last: one may reference the key that this column has just added.
    for (constraint_name, own) in foreign_keys {
        let referenced = (&own.foreign_table, own.referred_columns.as_slice());
        table.references.push(resolve_foreign_key(
            constraint_name,
            vec![at],
            referenced,
            (name, table),
            session,
        )?);
    }
    Ok(())
}

fn reject_referential_actions(has_actions: bool) -> Result<(), SqlError> {
    if has_actions {
        Err(SqlError::not_modelled("ON DELETE and ON UPDATE of foreign keys"))
    } else {
        Ok(())
    }
}

/// The referenced table may be the one being created, which is not in the catalog yet.
fn resolve_foreign_key(
    name: String,
    columns: Vec<usize>,
    (other, named): (&ObjectName, &[Ident]),
    (own_name, own): (&str, &Table),
    session: &Session<'_>,
) -> Result<ForeignKey, SqlError> {
    let other_name = unqualified_name(other);
    let referenced;
    let table = if other_name == own_name {
        own
    } else {
        referenced = session.table(&other_name)?;
        &*referenced
    };

    let mut keys = table.keys.iter().filter(|key| key.sort != KeyKind::Index);
    let others = if named.is_empty() {
        // Without a list of columns, it references the primary key.
        let Some(primary) = keys.find(|key| key.sort == KeyKind::Primary) else {
            return Err(SqlError::new(format!(
                "there is no primary key for referenced table \"{other_name}\""
            )));
        };
        primary.columns.clone()
    } else {
        let others = resolve_columns(table, named.iter().map(fold_case))?;
        if !keys.any(|key| {
            key.columns.len() == others.len() && key.columns.iter().all(|at| others.contains(at))
        }) {
            let text = format!(
                "there is no unique constraint matching given keys for referenced table \"{other_name}\""
            );
            return Err(SqlError::new(text));
        }
        others
    };

    if others.len() != columns.len() {
        return Err(SqlError::new(
            "number of referencing and referenced columns for foreign key disagree",
        ));
    }
    Ok(ForeignKey { name, columns, table: other_name, others })
}

fn resolve_columns(
    table: &Table,
    names: impl Iterator<Item = String>,
) -> Result<Vec<usize>, SqlError> {
    names.map(|name| table.column_index(&name).ok_or_else(|| missing_column(&name))).collect()
}

fn missing_column(name: &str) -> SqlError {
    SqlError::new(format!("column \"{name}\" does not exist"))
}

fn index_column_names(columns: &[IndexColumn]) -> Result<Vec<String>, SqlError> {
    columns.iter().map(index_column_name).collect()
}

fn index_column_name(column: &IndexColumn) -> Result<String, SqlError> {
    match &column.column.expr {
        Expr::Identifier(ident) => Ok(fold_case(ident)),
        _ => Err(SqlError::not_modelled("an index over expressions")),
    }
}

pub(super) fn add_constraint(
    name: &str,
    table: &mut Table,
    constraint: &TableConstraint,
    session: &Session<'_>,
) -> Result<(), SqlError> {
    match constraint {
        TableConstraint::PrimaryKey(key) => {
            let columns = resolve_columns(table, index_column_names(&key.columns)?.into_iter())?;
            for at in &columns {
                table.columns[*at].is_required = true;
            }
            let name = name_or(&key.name, format!("{name}_pkey"));
            table.keys.push(Key { name, columns, sort: KeyKind::Primary });
        }
        TableConstraint::Unique(key) => {
            let names = index_column_names(&key.columns)?;
            let name = name_or(&key.name, format!("{name}_{}_key", names.join("_")));
            table.keys.push(Key {
                name,
                columns: resolve_columns(table, names.into_iter())?,
                sort: KeyKind::Unique,
            });
        }
        TableConstraint::Check(check) => {
            let name = name_or(&check.name, format!("{name}_check"));
            table.checks.push(CheckConstraint { name, condition: check.expr.to_string() });
        }
        TableConstraint::ForeignKey(key) => {
            reject_referential_actions(key.on_delete.is_some() || key.on_update.is_some())?;
            let names: Vec<String> = key.columns.iter().map(fold_case).collect();
            let constraint_name = name_or(&key.name, format!("{name}_{}_fkey", names.join("_")));
            let columns = resolve_columns(table, names.into_iter())?;
            let referenced = (&key.foreign_table, key.referred_columns.as_slice());
            table.references.push(resolve_foreign_key(
                constraint_name,
                columns,
                referenced,
                (name, table),
                session,
            )?);
        }
        other => return Err(SqlError::not_modelled(&format!("the constraint {other}"))),
    }
    Ok(())
}

/// The name that a constraint was given, or else the generated one.
fn name_or(given: &Option<Ident>, default_name: String) -> String {
    given.as_ref().map_or(default_name, fold_case)
}

pub(super) fn index(
    statement: &CreateIndex,
    session: &mut Session<'_>,
) -> Result<Outcome, SqlError> {
    let name = unqualified_name(&statement.table_name);
    let mut table = Table::clone(&*session.table(&name)?);
    let names = index_column_names(&statement.columns)?;

    let current = session.current_database();
    let index_name = match &statement.name {
        Some(given) => unqualified_name(given),
        None => {
            free_name(&format!("{name}_{}_idx", names.join("_")), |name| has_index(&current, name))
        }
    };

    if has_index(&current, &index_name) {
        if statement.if_not_exists {
            session.notice(format!("{}, skipping", duplicate_relation_message(&index_name)));
            return Ok(Outcome::tagged("CREATE INDEX"));
        }
        return Err(SqlError::new(duplicate_relation_message(&index_name)));
    }

    let sort = if statement.unique { KeyKind::UniqueIndex } else { KeyKind::Index };
    let columns = resolve_columns(&table, names.into_iter())?;
    table.keys.push(Key { name: index_name, columns, sort });
    // A unique index cannot be built over duplicates.
    constraints::check_all(&name, &table, session)?;
    session.current_database_mut().tables.insert(name, Arc::new(table));
    Ok(Outcome::tagged("CREATE INDEX"))
}

pub(super) fn database(name: &ObjectName, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    let name = unqualified_name(name);
    if session.cluster.databases.contains_key(&name) {
        return Err(SqlError::new(format!("database \"{name}\" already exists")));
    }

    let database = Database { owner: session.user.clone(), ..Database::default() };
    session.cluster.databases.insert(name, Arc::new(database));
    session.cluster.change_count += 1;
    Ok(Outcome::tagged("CREATE DATABASE"))
}

pub(super) fn role(statement: &CreateRole, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    let password = match &statement.password {
        Some(Password::Password(Expr::Value(value))) => match &value.value {
            Literal::SingleQuotedString(text) => text.clone(),
            _ => String::new(),
        },
        _ => String::new(),
    };

    for name in statement.names.iter().map(unqualified_name) {
        if session.cluster.roles.contains_key(&name) {
            return Err(SqlError::new(format!("role \"{name}\" already exists")));
        }
        let role =
            Role { password: password.clone(), is_superuser: statement.superuser == Some(true) };
        session.cluster.roles.insert(name, role);
        session.cluster.change_count += 1;
    }
    Ok(Outcome::tagged("CREATE ROLE"))
}

/// Locates a column's type name, assuming one space after the column name.
fn type_location(definition: &ColumnDef) -> Location {
    let end = definition.name.span.end;
    Location { line: end.line, column: end.column + 1 }
}

/// As in PostgreSQL, a generated name that is taken gets a numeric suffix.
fn free_name(base: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let numbered = (1_u32..).map(|number| format!("{base}{number}"));
    std::iter::once(base.to_owned())
        .chain(numbered)
        .find(|name| !is_taken(name))
        .expect("some suffix is free")
}

fn has_index(database: &Database, name: &str) -> bool {
    database.tables.values().any(|table| table.keys.iter().any(|key| key.name == name))
}
