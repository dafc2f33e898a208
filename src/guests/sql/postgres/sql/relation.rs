//! Relations, the input and output of queries, and column name resolution.

use std::sync::Arc;

use sqlparser::ast::Ident;
use sqlparser::tokenizer::Location;

use super::catalog::{KeyKind, Row, Table};
use super::error::SqlError;
use super::types::SqlType;

/// A column that expressions can name.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Field {
    /// The table's name or alias.
    pub(crate) table: String,
    pub(crate) name: String,
    pub(crate) kind: SqlType,
    /// Whether it belongs to the primary key of its table.
    pub(crate) is_primary: bool,
    /// Skipped by `*` and by unqualified names, because another column takes its place.
    pub(crate) is_hidden: bool,
}

impl Field {
    pub(crate) fn new(table: &str, name: &str, kind: SqlType) -> Self {
        Self {
            table: table.to_owned(),
            name: name.to_owned(),
            kind,
            is_primary: false,
            is_hidden: false,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Relation {
    pub(crate) fields: Vec<Field>,
    pub(crate) rows: Vec<Row>,
}

impl Relation {
    /// One row without columns: what `SELECT 1` reads.
    pub(crate) fn single_empty_row() -> Self {
        Self { fields: Vec::new(), rows: vec![Arc::from([])] }
    }

    pub(crate) fn from_table(table: &Table, name: &str) -> Self {
        Self { fields: table_fields(table, name), rows: table.rows.clone() }
    }

    /// Renames the relation and as many columns as names are given.
    pub(crate) fn with_alias(mut self, name: &str, columns: &[String]) -> Self {
        for field in &mut self.fields {
            field.table = name.to_owned();
        }
        for (field, name) in self.fields.iter_mut().zip(columns) {
            field.name.clone_from(name);
        }
        self
    }
}

pub(crate) fn table_fields(table: &Table, name: &str) -> Vec<Field> {
    let primary = table.keys.iter().find(|key| key.sort == KeyKind::Primary);
    let is_primary = |at: usize| primary.is_some_and(|key| key.columns.contains(&at));
    let columns = table.columns.iter().enumerate();
    columns
        .map(|(at, own)| Field {
            is_primary: is_primary(at),
            ..Field::new(name, &own.name, own.kind)
        })
        .collect()
}

/// Lowercases an identifier unless it is quoted.
pub(crate) fn fold_case(ident: &Ident) -> String {
    if ident.quote_style.is_some() { ident.value.clone() } else { ident.value.to_lowercase() }
}

pub(crate) fn find_column(fields: &[Field], parts: &[Ident]) -> Result<usize, SqlError> {
    let names: Vec<String> = parts.iter().map(fold_case).collect();
    let location = parts.first().map_or(Location { line: 0, column: 0 }, |part| part.span.start);
    let (table, name) = match names.as_slice() {
        [name] => (None, name),
        [.., table, name] => (Some(table), name),
        [] => return Err(SqlError::new("no column is named")),
    };

    let found: Vec<usize> = (0..fields.len())
        .filter(|&index| {
            let field = &fields[index];
            field.name == *name && table.map_or(!field.is_hidden, |table| field.table == *table)
        })
        .collect();

    match (found.as_slice(), table) {
        ([index], _) => Ok(*index),
        ([], Some(table)) if !fields.iter().any(|field| field.table == *table) => {
            Err(SqlError::new(format!("missing FROM-clause entry for table \"{table}\""))
                .at(location))
        }
        ([], Some(table)) => {
            Err(SqlError::new(format!("column {table}.{name} does not exist")).at(location))
        }
        ([], None) => {
            let error = SqlError::new(format!("column \"{name}\" does not exist")).at(location);
            Err(match closest_field(fields, name) {
                Some(field) => error.with_hint(format!(
                    "Perhaps you meant to reference the column \"{}.{}\".",
                    field.table, field.name
                )),
                None => error,
            })
        }
        _ => Err(SqlError::new(format!("column reference \"{name}\" is ambiguous")).at(location)),
    }
}

/// The one column whose name is nearest, if it is near enough. Source: `updateFuzzyAttrMatchState`
/// in `parse_relation.c`.
fn closest_field<'f>(fields: &'f [Field], name: &str) -> Option<&'f Field> {
    let distance = |field: &&Field| strsim::levenshtein(&field.name, name);
    let best = fields.iter().min_by_key(distance)?;
    let least = distance(&best);
    let is_near = least <= 3 && least * 2 <= name.chars().count();
    let is_only = fields.iter().filter(|field| distance(field) == least).count() == 1;
    (is_near && is_only).then_some(best)
}
