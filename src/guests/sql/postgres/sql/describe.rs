//! The output of the `psql` meta-commands `\l`, `\dt`, `\d`, `\du` and `\dn`.

use std::sync::Arc;

use podlab_engine::Sort;

use super::catalog::{Column, Database, ForeignKey, Key, KeyKind, Table};
use super::relation::{Field, Relation};
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

#[derive(Clone, Debug, Default)]
pub(crate) struct Description {
    pub(crate) title: String,
    pub(crate) table: Relation,
    pub(crate) footer: Vec<String>,
    /// A message printed in place of the table, and whether it is an error.
    pub(crate) not_found: Option<(String, bool)>,
}

fn text_relation(names: &[&str], rows: Vec<Vec<String>>) -> Relation {
    let fields = names.iter().map(|name| Field::new("", name, SqlType::Text));
    let rows =
        rows.into_iter().map(|row| row.into_iter().map(|text| Value::Text(text.into())).collect());
    Relation { fields: fields.collect(), rows: rows.collect() }
}

fn not_found(text: impl Into<String>, is_error: bool) -> Description {
    Description { not_found: Some((text.into(), is_error)), ..Description::default() }
}

/// `None` if the meta-command is not modelled.
pub(crate) fn describe(
    command: &str,
    argument: &str,
    session: &Session<'_>,
) -> Option<Description> {
    let database = session.current_database();

    // The `+` asks for more columns, which podlab leaves out.
    Some(match command.trim_end_matches('+') {
        "l" | "list" => listed("List of databases", databases(session)),
        "dt" | "d" if argument.is_empty() => {
            let tables = database
                .tables
                .iter()
                .map(|(name, table)| relation_row(name, "table", &table.owner));
            let mut rows: Vec<Vec<String>> = tables.collect();
            if command.starts_with("dt") {
                if rows.is_empty() {
                    return Some(not_found("Did not find any tables.", false));
                }
                return Some(listed(
                    "List of tables",
                    text_relation(&["Schema", "Name", "Type", "Owner"], rows),
                ));
            }

            rows.extend(
                database
                    .sequences
                    .keys()
                    .map(|name| relation_row(name, "sequence", &database.owner)),
            );
            rows.stable_sort();
            if rows.is_empty() {
                return Some(not_found("Did not find any relations.", false));
            }
            listed("List of relations", text_relation(&["Schema", "Name", "Type", "Owner"], rows))
        }
        "d" | "dt" => {
            let name = argument.trim_start_matches("public.").trim_end_matches(';').to_lowercase();
            match database.tables.get(&name) {
                Some(table) => describe_table(&name, table, session),
                None => not_found(format!("Did not find any relation named \"{argument}\"."), true),
            }
        }
        "du" | "dg" => {
            let all = "Superuser, Create role, Create DB, Replication, Bypass RLS";
            let roles = session.cluster.roles.iter();
            let rows = roles.map(|(name, role)| {
                vec![name.clone(), if role.is_superuser { all.into() } else { String::new() }]
            });
            let mut description = listed(
                "List of roles",
                text_relation(&["Role name", "Attributes"], rows.collect()),
            );
            // An empty footer suppresses the row count.
            description.footer.push(String::new());
            description
        }
        "dn" => {
            let rows = vec![["public", "pg_database_owner"].map(str::to_owned).to_vec()];
            listed("List of schemas", text_relation(&["Name", "Owner"], rows))
        }
        _ => return None,
    })
}

fn listed(title: &str, table: Relation) -> Description {
    Description { title: title.into(), table, ..Description::default() }
}

fn relation_row(name: &str, sort: &str, owner: &str) -> Vec<String> {
    ["public", name, sort, owner].map(str::to_owned).to_vec()
}

fn databases(session: &Session<'_>) -> Relation {
    let names = [
        "Name",
        "Owner",
        "Encoding",
        "Locale Provider",
        "Collate",
        "Ctype",
        "Locale",
        "ICU Rules",
        "Access privileges",
    ];

    text_relation(&names, session.cluster.databases.iter().map(database_row).collect())
}

fn database_row((name, database): (&String, &Arc<Database>)) -> Vec<String> {
    let owner = &database.owner;
    let privileges = if name.starts_with("template") {
        format!("=c/{owner}\n{owner}=CTc/{owner}")
    } else {
        String::new()
    };
    let fixed = ["UTF8", "libc", "en_US.utf8", "en_US.utf8", "", ""].map(str::to_owned);
    [name.clone(), owner.clone()].into_iter().chain(fixed).chain([privileges]).collect()
}

fn describe_table(name: &str, table: &Table, session: &Session<'_>) -> Description {
    let rows = table.columns.iter().map(column_row).collect();

    let mut footer = Vec::new();

    let mut keys: Vec<_> = table.keys.iter().collect();
    keys.stable_sort_by_key(|key| (key.sort != KeyKind::Primary, key.name.clone()));
    add_section(&mut footer, "Indexes:", keys.iter().map(|key| format_index(key, table)).collect());

    let checks =
        table.checks.iter().map(|check| format!("\"{}\" CHECK ({})", check.name, check.condition));
    add_section(&mut footer, "Check constraints:", checks.collect());

    let database = session.current_database();
    let references = table.references.iter().map(|reference| {
        format!("\"{}\" {}", reference.name, format_foreign_key(reference, table, &database))
    });
    add_section(&mut footer, "Foreign-key constraints:", references.collect());

    let mut incoming = Vec::new();
    for (other_name, other) in &database.tables {
        for reference in other.references.iter().filter(|reference| reference.table == name) {
            let definition = format_foreign_key(reference, other, &database);
            incoming.push(format!(
                "TABLE \"{other_name}\" CONSTRAINT \"{}\" {definition}",
                reference.name
            ));
        }
    }
    add_section(&mut footer, "Referenced by:", incoming);

    // An empty footer suppresses the row count.
    footer.push(String::new());
    Description {
        title: format!("Table \"public.{name}\""),
        table: text_relation(&["Column", "Type", "Collation", "Nullable", "Default"], rows),
        footer,
        not_found: None,
    }
}

fn column_row(column: &Column) -> Vec<String> {
    let required = if column.is_required { "not null" } else { "" };
    let default =
        column.default.clone().map(|text| format_default(&text, column.kind)).unwrap_or_default();
    vec![column.name.clone(), column.kind.name(), String::new(), required.to_owned(), default]
}

fn column_names(columns: &[usize], table: &Table) -> String {
    columns.iter().map(|at| table.columns[*at].name.clone()).collect::<Vec<_>>().join(", ")
}

/// Adds a section to the footer, unless it is empty.
fn add_section(footer: &mut Vec<String>, title: &str, lines: Vec<String>) {
    if !lines.is_empty() {
        footer.push(title.to_owned());
        footer.extend(lines.into_iter().map(|line| format!("    {line}")));
    }
}

fn format_index(key: &Key, table: &Table) -> String {
    let sort = match key.sort {
        KeyKind::Primary => " PRIMARY KEY,",
        KeyKind::Unique => " UNIQUE CONSTRAINT,",
        KeyKind::UniqueIndex => " UNIQUE,",
        KeyKind::Index => "",
    };
    format!("\"{}\"{sort} btree ({})", key.name, column_names(&key.columns, table))
}

fn format_foreign_key(own: &ForeignKey, columns: &Table, database: &Database) -> String {
    let others = database
        .tables
        .get(&own.table)
        .map(|other| column_names(&own.others, other))
        .unwrap_or_default();
    format!(
        "FOREIGN KEY ({}) REFERENCES {}({others})",
        column_names(&own.columns, columns),
        own.table
    )
}

/// Appends a cast to string literals, as `\d` does.
fn format_default(text: &str, kind: SqlType) -> String {
    let is_text = text.starts_with('\'') && !text.contains("::");
    if is_text && kind.is_text() {
        let name = if let SqlType::Varchar(_) = kind {
            "character varying".to_owned()
        } else {
            kind.name()
        };
        return format!("{text}::{name}");
    }
    text.to_owned()
}
