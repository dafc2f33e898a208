//! The commonly queried tables of `pg_catalog` and `information_schema`.

use super::error::SqlError;
use super::relation::{Field, Relation};
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

fn text(text: &str) -> Value {
    Value::Text(text.into())
}

fn relation(name: &str, fields: &[(&str, SqlType)], rows: Vec<Vec<Value>>) -> Relation {
    Relation {
        fields: fields.iter().map(|(column, kind)| Field::new(name, column, *kind)).collect(),
        rows: rows.into_iter().map(Into::into).collect(),
    }
}

/// `None` if the name is not a system table.
pub(crate) fn table(
    schema: Option<&str>,
    name: &str,
    session: &Session<'_>,
) -> Result<Option<Relation>, SqlError> {
    let database = session.current_database();

    Ok(Some(match (schema, name) {
        (None | Some("pg_catalog"), "pg_database") => {
            let rows = session.cluster.databases.keys().map(|name| vec![text(name)]).collect();
            relation(name, &names(&["datname"]), rows)
        }
        (None | Some("pg_catalog"), "pg_tables") => {
            let rows = database
                .tables
                .iter()
                .map(|(name, table)| vec![text("public"), text(name), text(&table.owner)]);
            relation(name, &names(&["schemaname", "tablename", "tableowner"]), rows.collect())
        }
        (None | Some("pg_catalog"), "pg_roles" | "pg_user") => {
            let roles = session.cluster.roles.iter();
            let rows = roles
                .map(|(name, role)| vec![text(name), Value::Boolean(role.is_superuser)])
                .collect();
            let fields =
                if name == "pg_roles" { ["rolname", "rolsuper"] } else { ["usename", "usesuper"] };
            relation(name, &[(fields[0], SqlType::Name), (fields[1], SqlType::Boolean)], rows)
        }
        (None | Some("pg_catalog"), "pg_stat_activity") => {
            // Connections leave no state in the server, so a client sees only its own.
            let pid = session.settings.get("pid").and_then(|pid| pid.parse().ok()).unwrap_or(0);
            let row = vec![
                Value::Integer(pid),
                text(&session.database),
                text(&session.user),
                text("active"),
            ];
            let fields = [
                ("pid", SqlType::Integer),
                ("datname", SqlType::Name),
                ("usename", SqlType::Name),
                ("state", SqlType::Text),
            ];
            relation(name, &fields, vec![row])
        }
        (Some("information_schema"), "tables") => {
            let rows = database.tables.keys().map(|table| {
                vec![text(&session.database), text("public"), text(table), text("BASE TABLE")]
            });
            let fields = names(&["table_catalog", "table_schema", "table_name", "table_type"]);
            relation(name, &fields, rows.collect())
        }
        (Some("information_schema"), "columns") => {
            let columns = database
                .tables
                .iter()
                .flat_map(|(table, own)| own.columns.iter().map(move |column| (table, column)));
            let rows = columns.map(|(table, column)| {
                vec![text("public"), text(table), text(&column.name), text(&column.kind.name())]
            });
            relation(
                name,
                &names(&["table_schema", "table_name", "column_name", "data_type"]),
                rows.collect(),
            )
        }
        (Some("information_schema" | "pg_catalog"), _) => {
            return Err(SqlError::not_modelled(&format!("the system table {name}")));
        }
        (None, _) if name.starts_with("pg_") => {
            return Err(SqlError::not_modelled(&format!("the system table {name}")));
        }
        _ => return Ok(None),
    }))
}

/// Columns of the type `name`.
fn names(own: &[&'static str]) -> Vec<(&'static str, SqlType)> {
    own.iter().map(|own| (*own, SqlType::Name)).collect::<Vec<_>>()
}
