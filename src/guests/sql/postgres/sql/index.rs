//! A temporary index for looking up rows by column values.

use std::cmp::Ordering;
use std::sync::Arc;

use podlab_engine::SortedSet;

use super::catalog::Row;
use super::value::Value;

/// With more searches than this, sorting the rows pays off.
const LINEAR_SEARCHES_MAX: usize = 16;

/// A row, ordered by its indexed columns.
#[derive(Clone, Debug)]
struct Entry {
    row: Row,
    columns: Arc<[usize]>,
    /// The row's position in the table.
    at: usize,
}

impl Entry {
    fn key(&self) -> impl Iterator<Item = &Value> {
        self.columns.iter().map(|at| self.row.get(*at).unwrap_or(&Value::Null))
    }

    fn cmp_key(&self, other: &Self) -> Ordering {
        let orders = self.key().zip(other.key()).map(|(one, two)| one.sql_cmp(two));
        orders.into_iter().find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    }
}

impl Ord for Entry {
    fn cmp(&self, other: &Self) -> Ordering {
        self.cmp_key(other).then(self.at.cmp(&other.at))
    }
}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Entry {}

/// Uses a linear scan for few searches and a sorted set for many.
#[derive(Clone, Debug)]
pub(super) struct Index {
    columns: Arc<[usize]>,
    entries: Option<SortedSet<Entry>>,
}

impl Index {
    /// `searches` is the expected number of lookups.
    pub(super) fn new(rows: &[Row], columns: &[usize], searches: usize) -> Self {
        let columns: Arc<[usize]> = columns.into();
        let entries = rows.iter().enumerate().map(|(at, row)| Entry {
            row: Arc::clone(row),
            columns: Arc::clone(&columns),
            at,
        });
        let entries = (searches > LINEAR_SEARCHES_MAX).then(|| entries.collect());
        Self { columns, entries }
    }

    /// Positions of the rows that match `row`'s values in `columns`. NULL matches nothing, not even
    /// NULL.
    pub(super) fn find(&self, rows: &[Row], row: &Row, columns: &[usize]) -> Vec<usize> {
        let wanted = Entry { row: Arc::clone(row), columns: columns.into(), at: 0 };
        if wanted.key().any(Value::is_null) {
            return Vec::new();
        }

        if let Some(entries) = &self.entries {
            // Equal keys are ordered by position, so this range covers all of them.
            let last = Entry { at: usize::MAX, ..wanted.clone() };
            return entries.range(wanted..=last).map(|entry| entry.at).collect();
        }

        let found = rows.iter().enumerate().filter(|(_, other)| {
            let key = self.columns.iter().map(|at| other.get(*at).unwrap_or(&Value::Null));
            wanted.key().zip(key).all(|(one, two)| one.sql_cmp(two).is_eq())
        });
        found.map(|(at, _)| at).collect()
    }

    pub(super) fn insert(&mut self, row: &Row, at: usize) {
        if let Some(entries) = &mut self.entries {
            entries.insert(Entry { row: Arc::clone(row), columns: Arc::clone(&self.columns), at });
        }
    }

    pub(super) fn remove(&mut self, row: &Row, at: usize) {
        if let Some(entries) = &mut self.entries {
            entries.remove(&Entry { row: Arc::clone(row), columns: Arc::clone(&self.columns), at });
        }
    }
}
