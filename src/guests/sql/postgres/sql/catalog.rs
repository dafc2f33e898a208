//! The catalog: databases with their tables and sequences, and the cluster-wide roles.
//!
//! Clones share their large parts, so the snapshot for a rollback is nearly free.

use std::sync::Arc;

use podlab_engine::SortedMap;
use serde::{Deserialize, Serialize};

use super::types::SqlType;
use super::value::Value;

pub(crate) type Row = Arc<[Value]>;

/// All databases and roles.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    pub(crate) databases: SortedMap<String, Arc<Database>>,
    pub(crate) roles: SortedMap<String, Role>,
    pub(crate) change_count: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Role {
    pub(crate) password: String,
    pub(crate) is_superuser: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Database {
    pub(crate) owner: String,
    pub(crate) tables: SortedMap<String, Arc<Table>>,
    /// The last value of each sequence.
    pub(crate) sequences: SortedMap<String, i64>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Table {
    pub(crate) owner: String,
    pub(crate) columns: Vec<Column>,
    pub(crate) keys: Vec<Key>,
    pub(crate) checks: Vec<CheckConstraint>,
    pub(crate) references: Vec<ForeignKey>,
    pub(crate) rows: Vec<Row>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Column {
    pub(crate) name: String,
    pub(crate) kind: SqlType,
    pub(crate) is_required: bool,
    /// SQL text of the default expression.
    pub(crate) default: Option<String>,
}

impl Column {
    /// The sequence that was made for the column. It keeps its name when the column or the table is
    /// renamed.
    pub(crate) fn sequence(&self) -> Option<&str> {
        self.default.as_deref()?.strip_circumfix("nextval('", "'::regclass)")
    }
}

/// An index, possibly unique.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Key {
    pub(crate) name: String,
    pub(crate) columns: Vec<usize>,
    pub(crate) sort: KeyKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum KeyKind {
    Primary,
    /// A `UNIQUE` constraint.
    Unique,
    /// `CREATE UNIQUE INDEX`
    UniqueIndex,
    Index,
}

impl KeyKind {
    /// Whether the key was declared as a constraint rather than with `CREATE INDEX`.
    pub(crate) fn is_constraint(self) -> bool {
        matches!(self, Self::Primary | Self::Unique)
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct CheckConstraint {
    pub(crate) name: String,
    pub(crate) condition: String,
}

/// `columns` reference the columns `others` of `table`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ForeignKey {
    pub(crate) name: String,
    pub(crate) columns: Vec<usize>,
    pub(crate) table: String,
    pub(crate) others: Vec<usize>,
}

impl Table {
    pub(crate) fn column_index(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.name == name)
    }
}

impl Database {
    /// Size of all rows in bytes. Source: the heap page layout: a 24-byte header and a 4-byte line
    /// pointer per row.
    pub(crate) fn size(&self) -> u64 {
        self.tables.values().map(|table| table.size()).sum()
    }
}

impl Table {
    /// Size in bytes, rounded up to 8 KiB pages.
    pub(crate) fn size(&self) -> u64 {
        let bytes: u64 =
            self.rows.iter().map(|row| 28 + row.iter().map(stored_size).sum::<u64>()).sum();
        bytes.div_ceil(8_192) * 8_192
    }
}

fn stored_size(value: &Value) -> u64 {
    if let Value::Text(text) = value { text.len() as u64 + 1 } else { 8 }
}

impl Cluster {
    /// The state after `initdb` with this superuser.
    pub(crate) fn new(user: &str, password: &str) -> Self {
        let databases = ["postgres", "template0", "template1"].map(|name| {
            (name.to_owned(), Arc::new(Database { owner: user.to_owned(), ..Database::default() }))
        });
        let role = Role { password: password.to_owned(), is_superuser: true };
        Self {
            databases: databases.into(),
            roles: [(user.to_owned(), role)].into(),
            change_count: 0,
        }
    }
}

/// The on-disk form of a [`Cluster`]. Values are stored as text, as `COPY` writes them.
#[derive(Serialize, Deserialize)]
pub(crate) struct SavedCluster {
    roles: SortedMap<String, Role>,
    databases: SortedMap<String, SavedDatabase>,
}

#[derive(Serialize, Deserialize)]
struct SavedDatabase {
    owner: String,
    sequences: SortedMap<String, i64>,
    tables: SortedMap<String, SavedTable>,
}

#[derive(Serialize, Deserialize)]
struct SavedTable {
    owner: String,
    columns: Vec<Column>,
    keys: Vec<Key>,
    checks: Vec<CheckConstraint>,
    references: Vec<ForeignKey>,
    rows: Vec<Vec<Option<String>>>,
}

impl SavedCluster {
    pub(crate) fn from_cluster(cluster: &Cluster) -> Self {
        let databases = cluster
            .databases
            .iter()
            .map(|(name, own)| (name.clone(), save_database(own)))
            .collect();
        Self { roles: cluster.roles.clone(), databases }
    }

    pub(crate) fn into_cluster(self) -> Cluster {
        let databases =
            self.databases.into_iter().map(|(name, own)| (name, load_database(own))).collect();
        Cluster { roles: self.roles, databases, change_count: 0 }
    }
}

fn save_row(table: &Table, row: &Row) -> Vec<Option<String>> {
    row.iter().zip(&table.columns).map(|(value, column)| value.format(column.kind)).collect()
}

fn save_table(table: &Table) -> SavedTable {
    SavedTable {
        owner: table.owner.clone(),
        columns: table.columns.clone(),
        keys: table.keys.clone(),
        checks: table.checks.clone(),
        references: table.references.clone(),
        rows: table.rows.iter().map(|own| save_row(table, own)).collect(),
    }
}

fn save_database(database: &Database) -> SavedDatabase {
    SavedDatabase {
        owner: database.owner.clone(),
        sequences: database.sequences.clone(),
        tables: database.tables.iter().map(|(name, own)| (name.clone(), save_table(own))).collect(),
    }
}

fn load_database(saved: SavedDatabase) -> Arc<Database> {
    let tables = saved.tables.into_iter().map(|(name, table)| (name, load_table(table))).collect();
    Arc::new(Database { owner: saved.owner, sequences: saved.sequences, tables })
}

fn load_table(saved: SavedTable) -> Arc<Table> {
    let SavedTable { owner, columns, keys, checks, references, rows } = saved;
    let rows = rows
        .into_iter()
        .map(|row| row.into_iter().zip(&columns).map(load_value).collect())
        .collect();
    Arc::new(Table { owner, columns, keys, checks, references, rows })
}

/// What podlab has saved always parses back; a value that was edited by hand may become NULL.
fn load_value((text, column): (Option<String>, &Column)) -> Value {
    text.and_then(|text| column.kind.parse_value(&text).ok()).unwrap_or(Value::Null)
}
