//! The output of the `psql` meta-commands `\l`, `\dt`, `\d`, `\du` and `\dn`.

use podlab_engine::Sort;

use super::catalog::{KeyKind, Table};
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
    let field = |name: &&str| Field::new("", name, SqlType::Text);
    let row = |row: Vec<String>| row.into_iter().map(|text| Value::Text(text.into())).collect();
    Relation {
        fields: names.iter().map(field).collect(),
        rows: rows.into_iter().map(row).collect(),
    }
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
    let listed = |title: &str, table: Relation| Description {
        title: title.into(),
        table,
        ..Description::default()
    };

    Some(match command.trim_end_matches('+') {
        "l" | "list" => listed("List of databases", databases(session)),
        "dt" | "d" if argument.is_empty() => {
            let row = |name: &String, sort: &str, owner: &str| {
                ["public", name, sort, owner].map(str::to_owned).to_vec()
            };
            let tables =
                database.tables.iter().map(|(name, table)| row(name, "table", &table.owner));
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
                database.sequences.keys().map(|name| row(name, "sequence", &database.owner)),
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

    let row = |(name, database): (&String, &std::sync::Arc<super::catalog::Database>)| {
        let owner = &database.owner;
        let privileges = if name.starts_with("template") {
            format!("=c/{owner}\n{owner}=CTc/{owner}")
        } else {
            String::new()
        };
        let fixed = ["UTF8", "libc", "en_US.utf8", "en_US.utf8", "", ""].map(str::to_owned);
        [name.clone(), owner.clone()].into_iter().chain(fixed).chain([privileges]).collect()
    };

    text_relation(&names, session.cluster.databases.iter().map(row).collect())
}

fn describe_table(name: &str, table: &Table, session: &Session<'_>) -> Description {
    let row = |column: &super::catalog::Column| {
        let required = if column.is_required { "not null" } else { "" };
        let default = column
            .default
            .clone()
            .map(|text| format_default(&text, column.kind))
            .unwrap_or_default();
        vec![column.name.clone(), column.kind.name(), String::new(), required.to_owned(), default]
    };
    let rows = table.columns.iter().map(row).collect();

    let column_names = |columns: &[usize], table: &Table| {
        columns.iter().map(|at| table.columns[*at].name.clone()).collect::<Vec<_>>().join(", ")
    };
    let mut footer = Vec::new();
    let mut list = |title: &str, lines: Vec<String>| {
        if !lines.is_empty() {
            footer.push(title.to_owned());
            footer.extend(lines.into_iter().map(|line| format!("    {line}")));
        }
    };

    let mut keys: Vec<_> = table.keys.iter().collect();
    keys.stable_sort_by_key(|key| (key.sort != KeyKind::Primary, key.name.clone()));
    let key = |key: &&super::catalog::Key| {
        let sort = match key.sort {
            KeyKind::Primary => " PRIMARY KEY,",
            KeyKind::Unique => " UNIQUE CONSTRAINT,",
            KeyKind::UniqueIndex => " UNIQUE,",
            KeyKind::Index => "",
        };
        format!("\"{}\"{sort} btree ({})", key.name, column_names(&key.columns, table))
    };
    list("Indexes:", keys.iter().map(key).collect());

    let check = |own: &super::catalog::CheckConstraint| {
        format!("\"{}\" CHECK ({})", own.name, own.condition)
    };
    list("Check constraints:", table.checks.iter().map(check).collect());

    let database = session.current_database();
    let format_foreign_key = |own: &super::catalog::ForeignKey, columns: &Table| {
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
    };
    let reference = |own: &super::catalog::ForeignKey| {
        format!("\"{}\" {}", own.name, format_foreign_key(own, table))
    };
    list("Foreign-key constraints:", table.references.iter().map(reference).collect());

    let from_others = database.tables.iter().flat_map(|(other, own)| {
        let incoming = own.references.iter().filter(|reference| reference.table == name);
        incoming
            .map(|reference| {
                format!(
                    "TABLE \"{other}\" CONSTRAINT \"{}\" {}",
                    reference.name,
                    format_foreign_key(reference, own)
                )
            })
            .collect::<Vec<_>>()
    });
    list("Referenced by:", from_others.collect());

    // An empty footer suppresses the row count.
    footer.push(String::new());
    Description {
        title: format!("Table \"public.{name}\""),
        table: text_relation(&["Column", "Type", "Collation", "Nullable", "Default"], rows),
        footer,
        not_found: None,
    }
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
