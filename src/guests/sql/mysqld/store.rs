//! The data directory: a snapshot, a folder for each database, and a log of all writes with an
//! event on each line.
//!
//! The log serves both recovery and replication. A position in the binary log is an offset in this
//! file.

use podlab_guest_common::json::to_json;
use podlab_guest_common::long_poll;
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;

use crate::mysql::MysqlError;
use crate::mysql::catalog::Catalog;
use crate::mysql::protocol::Event;

/// The name by which clients know the log.
pub(super) const BINLOG: &str = "binlog.000001";
const LOG_FILE: &str = "ib_logfile0";
const SNAPSHOT_FILE: &str = "ibdata1";
/// podlab's own limits: the events that are read or recovered at once, and the bytes of the tables
/// and of the log.
const BATCH: usize = 64;
const BYTES_MAX: u64 = 16 << 20;

#[derive(Clone, Debug)]
pub(super) struct Store {
    folder: String,
    pub(super) catalog: Catalog,
    pub(super) position: u64,
    events_since_snapshot: usize,
}

impl Store {
    pub(super) fn create(
        folder: &str,
        catalog: Catalog,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Self, Errno> {
        let store =
            Self { folder: folder.to_owned(), catalog, position: 0, events_since_snapshot: 0 };
        ctx.make_directory(folder, 0o750)?;
        store.write(LOG_FILE, Vec::new(), ctx)?;
        store.write(SNAPSHOT_FILE, store.catalog.encode(0), ctx)?;
        // Last, because this folder is the sign that the directory is complete.
        ctx.make_directory(&store.path("mysql"), 0o750).map(|()| store)
    }

    /// Loads the snapshot and recovers from the log. The error is a line for the error log.
    pub(super) fn open(folder: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Self, String> {
        let snapshot = ctx
            .read(&format!("{folder}/{SNAPSHOT_FILE}"))
            .ok()
            .and_then(|bytes| Catalog::decode(&bytes));
        let (catalog, position) = snapshot.ok_or_else(|| damaged(SNAPSHOT_FILE))?;
        let mut store =
            Self { folder: folder.to_owned(), catalog, position, events_since_snapshot: 0 };

        // Appending nothing finds out whether the directory is writable.
        ctx.append(&store.path(LOG_FILE), b"").map_err(
            |_| "[ERROR] [InnoDB] The innodb_system data file 'ibdata1' must be writable",
        )?;

        // What the log holds beyond the snapshot is replayed.
        loop {
            let events =
                store.events_after(store.position, ctx).ok_or_else(|| damaged(LOG_FILE))?;
            if events.is_empty() {
                return Ok(store);
            }
            for (event, position) in events {
                store.catalog.execute(&event, None).map_err(|_| damaged(LOG_FILE))?;
                store.position = position;
                store.events_since_snapshot += 1;
            }
        }
    }

    pub(super) fn path(&self, name: &str) -> String {
        format!("{}/{name}", self.folder)
    }

    pub(super) fn write(
        &self,
        name: &str,
        bytes: Vec<u8>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        ctx.replace_file(&self.path(name), &self.path("ibtmp1"), bytes)
    }

    /// `None` if no event begins at the position, and the log does not end there.
    pub(super) fn events_after(
        &self,
        mut position: u64,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Vec<(Event, u64)>> {
        let log = ctx.read(&self.path(LOG_FILE)).ok()?;
        let lines =
            log.get(usize::try_from(position).ok()?..)?.split_inclusive(|byte| *byte == b'\n');
        let events = lines.take(BATCH).map(|line| {
            position += line.len() as u64;
            Some((serde_json::from_slice(line).ok()?, position))
        });
        events.collect()
    }

    /// The data as it would be after `events`.
    pub(super) fn preview(&self, events: &[Event]) -> Result<Catalog, MysqlError> {
        let mut catalog = self.catalog.clone();
        for event in events {
            catalog.execute(event, None)?;
        }
        Ok(catalog)
    }

    pub(super) fn apply(
        &mut self,
        events: &[Event],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), MysqlError> {
        if events.is_empty() { Ok(()) } else { self.commit(events, self.preview(events)?, ctx) }
    }

    /// `changed` is the result of `events`.
    pub(super) fn commit(
        &mut self,
        events: &[Event],
        changed: Catalog,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), MysqlError> {
        if changed.size().max(self.position) > BYTES_MAX {
            return Err(MysqlError::not_modelled("more than 16 MiB of data or of binary log"));
        }

        // A new snapshot keeps recovery short. The log stays whole, for replicas.
        if self.events_since_snapshot >= BATCH {
            self.write(SNAPSHOT_FILE, self.catalog.encode(self.position), ctx)
                .map_err(storage_error)?;
            self.events_since_snapshot = 0;
        }

        for name in
            changed.database_names().filter(|name| self.catalog.database(name, None).is_err())
        {
            ctx.make_directory(&self.path(name), 0o750).map_err(storage_error)?;
        }

        // The append is the commit: before it nothing is removed, and after it nothing can fail.
        let lines: Vec<u8> =
            events.iter().flat_map(|event| to_json(event).into_iter().chain(*b"\n")).collect();
        ctx.append(&self.path(LOG_FILE), &lines).map_err(storage_error)?;
        for name in
            self.catalog.database_names().filter(|name| changed.database(name, None).is_err())
        {
            ctx.remove(&self.path(name));
        }

        self.catalog = changed;
        self.position += lines.len() as u64;
        self.events_since_snapshot += events.len();
        long_poll::announce_news(ctx);
        Ok(())
    }
}

fn damaged(file: &str) -> String {
    format!(
        "[ERROR] [InnoDB] podlab cannot read {file}: it reads only what its own servers have written"
    )
}

fn storage_error(error: Errno) -> MysqlError {
    MysqlError::general(1030, format!("Got error '{error}' from storage engine"))
}
