//! `SHOW`, `DESCRIBE` and the statements of a dump.

use super::MysqlError;
use super::catalog::{Catalog, SYSTEM_DATABASES};
use super::lexer::{Token, keywords, quote};
use super::protocol::{Answer, Event};
use crate::postgres::sql::catalog::{Column, KeyKind, Row, Table};

impl Catalog {
    pub(super) fn show(
        &self,
        all: &[Token],
        event: &Event,
        user: Option<&str>,
    ) -> Result<Answer, MysqlError> {
        let words = keywords(all);
        let last = &all[all.len() - 1].value;
        let database = match words[..] {
            [.., _, ".", _] => &all[all.len() - 3].value,
            _ => &event.database,
        };

        Ok(match words[..] {
            ["show", "databases" | "schemas"] => {
                let visible = self
                    .database_names()
                    .filter(|name| self.accounts.authorize(user, name).is_ok());
                Answer::table(["Database"], visible.map(|name| [name.clone()]))
            }
            ["show", "tables"] | ["show", "tables", "from" | "in", _] => {
                let name = if words.len() == 2 { &event.database } else { last };
                Answer::table(
                    [&format!("Tables_in_{name}")],
                    self.database(name, user)?.tables.keys().map(|name| [name.clone()]),
                )
            }
            ["show", "create", "table", ..] => Answer::table(
                ["Table", "Create Table"],
                [[last.clone(), definition(last, self.table(database, last, user)?)]],
            ),
            ["describe" | "desc", ..] | ["show", "columns", "from", ..] => {
                describe(self.table(database, last, user)?)
            }
            _ => return Err(MysqlError::not_modelled(&event.sql)),
        })
    }

    fn table(&self, database: &str, name: &str, user: Option<&str>) -> Result<&Table, MysqlError> {
        Ok(self
            .database(database, user)?
            .tables
            .get(&name.to_lowercase())
            .ok_or_else(|| MysqlError::no_table(database, name))?)
    }

    /// The output of `mysqldump`. See [`Command::Dump`](super::protocol::Command::Dump) for the
    /// names.
    pub(crate) fn dump(
        &self,
        names: &[String],
        creates_databases: bool,
        user: Option<&str>,
    ) -> Result<String, MysqlError> {
        let (named, tables) =
            names.split_at(if creates_databases { names.len() } else { names.len().min(1) });
        // Without names it dumps all databases but the system's.
        let all = self
            .database_names()
            .filter(|name| named.is_empty() && !SYSTEM_DATABASES.contains(&name.as_str()));

        let mut text = "-- MySQL dump\n".to_owned();
        for database in named.iter().chain(all) {
            if creates_databases {
                text +=
                    &format!("\nCREATE DATABASE IF NOT EXISTS `{database}`;\nUSE `{database}`;\n");
            }
            let all_tables = self.database(database, user)?.tables.keys();
            let names: Vec<&String> =
                if tables.is_empty() { all_tables.collect() } else { tables.iter().collect() };
            for name in names {
                let table = self.table(database, name, user)?;
                text +=
                    &format!("\nDROP TABLE IF EXISTS `{name}`;\n{};\n", definition(name, table));
                if !table.rows.is_empty() {
                    let rows: Vec<String> =
                        table.rows.iter().map(|row| values(row, table)).collect();
                    text += &format!("INSERT INTO `{name}` VALUES ({});\n", rows.join("),("));
                }
            }
        }

        Ok(text + "\n-- Dump completed")
    }
}

fn values(row: &Row, table: &Table) -> String {
    let literals =
        row.iter().zip(&table.columns).map(|(value, column)| match value.format(column.kind) {
            None => "NULL".to_owned(),
            Some(number) if column.kind.is_number() => number,
            Some(text) => quote(&text),
        });
    literals.collect::<Vec<_>>().join(",")
}

/// MySQL's name for the engine's type.
fn type_name(column: &Column) -> String {
    let names = [
        ("character varying", "varchar"),
        ("character", "char"),
        ("integer", "int"),
        ("numeric", "decimal"),
        (" precision", ""),
        ("timestamp without time zone", "datetime"),
    ];
    names.iter().fold(column.kind.name(), |name, (from, to)| name.replace(from, to))
}

fn default_of(column: &Column) -> Option<String> {
    column
        .default
        .as_ref()
        .filter(|_| column.sequence().is_none())
        .map(|text| text.replace("localtimestamp", "CURRENT_TIMESTAMP"))
}

fn describe(table: &Table) -> Answer {
    Answer::table(
        ["Field", "Type", "Null", "Key", "Default", "Extra"],
        table.columns.iter().enumerate().map(|(at, column)| describe_column(table, at, column)),
    )
}

fn describe_column(table: &Table, at: usize, column: &Column) -> [String; 6] {
    let key =
        table.keys.iter().find(|key| key.columns.contains(&at)).map_or("", |key| match key.sort {
            KeyKind::Primary => "PRI",
            KeyKind::Unique | KeyKind::UniqueIndex => "UNI",
            KeyKind::Index => "MUL",
        });
    let null = if column.is_required { "NO" } else { "YES" };
    let extra = column.sequence().map_or("", |_| "auto_increment");
    let default = default_of(column)
        .map_or_else(|| "NULL".to_owned(), |text| text.trim_matches('\'').to_owned());
    [column.name.clone(), type_name(column), null.into(), key.into(), default, extra.into()]
}

/// The `CREATE TABLE` statement.
fn definition(name: &str, table: &Table) -> String {
    let columns = table.columns.iter().map(|column| {
        let default = default_of(column).map(|text| format!(" DEFAULT {text}")).unwrap_or_default();
        let required = if column.is_required { " NOT NULL" } else { "" };
        let extra = column.sequence().map_or("", |_| " AUTO_INCREMENT");
        format!("`{}` {}{required}{default}{extra}", column.name, type_name(column))
    });
    let keys = table.keys.iter().filter(|key| key.sort != KeyKind::Index).map(|key| {
        let names: Vec<&str> = key
            .columns
            .iter()
            .filter_map(|at| Some(table.columns.get(*at)?.name.as_str()))
            .collect();
        format!(
            "{} KEY (`{}`)",
            if key.sort == KeyKind::Primary { "PRIMARY" } else { "UNIQUE" },
            names.join("`,`")
        )
    });
    format!(
        "CREATE TABLE `{name}` (\n  {}\n) ENGINE=InnoDB",
        columns.chain(keys).collect::<Vec<_>>().join(",\n  ")
    )
}
