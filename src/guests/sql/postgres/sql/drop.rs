//! `DROP`: tables, indexes, databases, roles.

use std::sync::Arc;

use sqlparser::ast::{ObjectName, ObjectType};

use super::catalog::Table;
use super::error::SqlError;
use super::modify::unqualified_name;
use super::run::Outcome;
use super::session::Session;

pub(super) fn drop(
    object_type: ObjectType,
    names: &[ObjectName],
    (if_exists, cascades): (bool, bool),
    session: &mut Session<'_>,
) -> Result<Outcome, SqlError> {
    let (noun, tag) = match object_type {
        ObjectType::Table => ("table", "DROP TABLE"),
        ObjectType::Database => ("database", "DROP DATABASE"),
        ObjectType::Role | ObjectType::User => ("role", "DROP ROLE"),
        ObjectType::Index => ("index", "DROP INDEX"),
        other => return Err(SqlError::not_modelled(&format!("DROP {other}"))),
    };

    let names: Vec<String> = names.iter().map(unqualified_name).collect();
    for name in &names {
        let was_dropped = match object_type {
            ObjectType::Table => drop_table(name, &names, cascades, session)?,
            ObjectType::Database if *name == session.database => {
                return Err(SqlError::new("cannot drop the currently open database"));
            }
            ObjectType::Database => session.cluster.databases.remove(name).is_some(),
            ObjectType::Index => drop_index(name, session)?,
            _ if *name == session.user => {
                return Err(SqlError::new("current user cannot be dropped"));
            }
            _ => session.cluster.roles.remove(name).is_some(),
        };

        session.cluster.change_count += 1;
        if !was_dropped {
            let text = format!("{noun} \"{name}\" does not exist");
            if !if_exists {
                return Err(SqlError::new(text));
            }
            session.notice(format!("{text}, skipping"));
        }
    }
    Ok(Outcome::tagged(tag))
}

/// Returns whether there was such an index.
fn drop_index(name: &str, session: &mut Session<'_>) -> Result<bool, SqlError> {
    let database = session.current_database();
    let found =
        database.tables.iter().find(|(_, table)| table.keys.iter().any(|key| key.name == name));
    let Some((table_name, table)) = found else { return Ok(false) };

    if table.keys.iter().any(|key| key.name == name && key.sort.is_constraint()) {
        let text = format!(
            "cannot drop index {name} because constraint {name} on table {table_name} requires it"
        );
        let hint = format!("You can drop constraint {name} on table {table_name} instead.");
        return Err(SqlError::new(text).with_hint(hint));
    }

    let mut table = Table::clone(table);
    table.keys.retain(|key| key.name != name);
    session.current_database_mut().tables.insert(table_name.clone(), Arc::new(table));
    Ok(true)
}

/// Foreign keys from tables that are not dropped too block the drop, or are removed with `CASCADE`.
fn drop_table(
    name: &str,
    dropped_tables: &[String],
    cascades: bool,
    session: &mut Session<'_>,
) -> Result<bool, SqlError> {
    let database = session.current_database();
    let Some(table) = database.tables.get(name) else { return Ok(false) };

    let others = database.tables.iter().filter(|(other, _)| !dropped_tables.contains(other));
    let dependents: Vec<(&String, &String)> = others
        .flat_map(|(other, own)| own.references.iter().map(move |reference| (other, reference)))
        .filter(|(_, reference)| reference.table == name)
        .map(|(other, reference)| (other, &reference.name))
        .collect();
    if !cascades && let Some((other, constraint)) = dependents.first() {
        let text = format!("cannot drop table {name} because other objects depend on it");
        let detail = format!("constraint {constraint} on table {other} depends on table {name}");
        return Err(SqlError::new(text)
            .with_detail(detail)
            .with_hint("Use DROP ... CASCADE to drop the dependent objects too."));
    }

    for (other, constraint) in dependents {
        session.notice(format!("drop cascades to constraint {constraint} on table {other}"));
        if let Some(own) = session.current_database_mut().tables.get_mut(other) {
            Arc::make_mut(own).references.retain(|reference| reference.table != name);
        }
    }

    // The sequences of `serial` columns belong to the table and go with it.
    let sequences: Vec<&str> =
        table.columns.iter().filter_map(|column| column.sequence()).collect();
    let database = session.current_database_mut();
    database.tables.remove(name);
    database.sequences.retain(|sequence, _| !sequences.contains(&sequence.as_str()));
    Ok(true)
}
