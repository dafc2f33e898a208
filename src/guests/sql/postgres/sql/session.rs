//! The session: all state that statements can read and change.

use podlab_engine::SortedMap;
use std::sync::Arc;

use super::catalog::{Cluster, Database, Row, Table};
use super::error::SqlError;
use super::relation::Field;
use crate::postgres::protocol::{PgRequest, ReplayState};

/// The step budget of one request. Reading or producing a value costs one step, as do 8 bytes of
/// text. The limit is podlab's own: about one second of work for a real server.
const STEPS_MAX: usize = 5_000_000;

/// A connection while its statements run.
pub(crate) struct Session<'c> {
    pub(crate) cluster: &'c mut Cluster,
    pub(crate) user: String,
    pub(crate) database: String,
    /// Microseconds since 1970.
    pub(crate) now: i64,
    pub(crate) rng_state: u64,
    /// The result of `version()`.
    pub(crate) version: String,
    /// The settings that `SHOW` reports.
    pub(crate) settings: SortedMap<String, String>,
    pub(crate) notices: Vec<String>,
    /// As in MySQL, inserting `NULL` into a column with a sequence takes its next value.
    pub(crate) fills_null_serials: bool,
    /// Time spent in `pg_sleep`.
    pub(crate) slept_micros: u64,
    /// Whether `pg_reload_conf` has been called.
    pub(crate) wants_reload: bool,
    pub(crate) steps_spent: usize,
    /// The columns and current row of each enclosing query, innermost last.
    pub(crate) outer_rows: Vec<(Arc<[Field]>, Row)>,
}

impl<'c> Session<'c> {
    pub(crate) fn new(
        cluster: &'c mut Cluster,
        request: &PgRequest,
        moment: ReplayState,
        version: String,
        settings: SortedMap<String, String>,
    ) -> Self {
        Self {
            cluster,
            user: request.user.clone(),
            database: request.database.clone(),
            now: moment.now,
            rng_state: moment.seed,
            version,
            settings,
            notices: Vec::new(),
            fills_null_serials: false,
            slept_micros: 0,
            wants_reload: false,
            steps_spent: 0,
            outer_rows: Vec::new(),
        }
    }

    /// Empty if there is none, as for a MySQL statement that names no table.
    pub(crate) fn current_database(&self) -> Arc<Database> {
        self.cluster.databases.get(&self.database).cloned().unwrap_or_default()
    }

    /// Counts as a change to the cluster.
    pub(crate) fn current_database_mut(&mut self) -> &mut Database {
        self.cluster.change_count += 1;
        Arc::make_mut(self.cluster.databases.entry(self.database.clone()).or_default())
    }

    pub(crate) fn table(&self, name: &str) -> Result<Arc<Table>, SqlError> {
        let table = self
            .cluster
            .databases
            .get(&self.database)
            .and_then(|database| database.tables.get(name));
        table.cloned().ok_or_else(|| SqlError::new(format!("relation \"{name}\" does not exist")))
    }

    /// Fails if the step budget would be exceeded.
    pub(crate) fn spend_steps(&mut self, steps: usize) -> Result<(), SqlError> {
        let steps_spent = self.steps_spent.saturating_add(steps);
        if steps_spent > STEPS_MAX {
            return Err(SqlError::not_modelled(
                "so much work at once: ask for less, or in several pieces",
            ));
        }
        self.steps_spent = steps_spent;
        Ok(())
    }

    /// A deterministic pseudo-random number (`SplitMix64`).
    pub(crate) fn random(&mut self) -> u64 {
        self.rng_state = self.rng_state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.rng_state ^ self.rng_state >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ mixed >> 31
    }

    pub(crate) fn nextval(&mut self, sequence: &str) -> Result<i64, SqlError> {
        let name = sequence.trim_start_matches("public.");
        if !self.current_database().sequences.contains_key(name) {
            return Err(SqlError::new(format!("relation \"{name}\" does not exist")));
        }

        let last = self.current_database_mut().sequences.entry(name.to_owned()).or_default();
        *last = last.checked_add(1).ok_or_else(|| {
            SqlError::new(format!(
                "nextval: reached maximum value of sequence \"{name}\" ({})",
                i64::MAX
            ))
        })?;
        Ok(*last)
    }

    pub(crate) fn notice(&mut self, text: String) {
        self.notices.push(format!("NOTICE:  {text}"));
    }
}
