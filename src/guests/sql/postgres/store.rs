//! The data directory: a snapshot of all tables, the write-ahead log (WAL), and the small files
//! that users inspect.
//!
//! The WAL (`pg_wal`) records every request that changed something, with its time. Statements are
//! deterministic, so replaying the WAL restores the state of a killed server.

use std::sync::Arc;

use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Postgres;
use super::protocol::PgRequest;
use super::sql::catalog::SavedCluster;

const SNAPSHOT_FILE: &str = "base/podlab.json";
const CONTROL_FILE: &str = "global/pg_control";
const WAL_FILE: &str = "pg_wal/podlab.log";

/// Disk space of a new directory apart from the data: three databases and the first WAL segment.
/// Source: `du` on version 18.
const PLACEHOLDER_FILES: [(&str, u64); 2] =
    [("base/1/1255", 23 << 20), ("pg_wal/000000010000000000000001", 16 << 20)];

/// A longer WAL triggers a checkpoint. The value is podlab's own.
const WAL_MAX_BYTES: u64 = 1 << 20;

/// Records whether the last shutdown was clean. `at` is in Unix milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ControlFile {
    pub(super) is_clean: bool,
    pub(super) at: i64,
    /// Total WAL bytes written.
    pub(super) position: u64,
}

/// A request that changed something. It is replayed with the same time and random seed.
#[derive(Serialize, Deserialize)]
pub(super) struct WalRecord {
    /// Microseconds since 1970.
    pub(super) now: i64,
    pub(super) seed: u64,
    pub(super) request: PgRequest,
}

/// Why a data directory cannot be loaded.
#[derive(Debug, thiserror::Error)]
pub(super) enum LoadError {
    #[error("could not open file \"{0}\": {1}")]
    Open(&'static str, Errno),
    #[error("podlab cannot read \"{0}\": it reads only what its own servers have written")]
    Format(&'static str),
    #[error("could not load pg_hba.conf: line {0} is invalid, or podlab does not model it")]
    Hba(usize),
}

impl Postgres {
    fn file_path(&self, name: &str) -> String {
        format!("{}/{name}", self.data_dir.trim_end_matches('/'))
    }

    fn read_file(
        &self,
        name: &'static str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Arc<Vec<u8>>, LoadError> {
        ctx.read(&self.file_path(name)).map_err(|error| LoadError::Open(name, error))
    }

    fn read_json<T: DeserializeOwned>(
        &self,
        name: &'static str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<T, LoadError> {
        serde_json::from_slice(&self.read_file(name, ctx)?).map_err(|_| LoadError::Format(name))
    }

    fn write_file(
        &self,
        name: &str,
        text: Vec<u8>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        ctx.replace_file(&self.file_path(name), &self.file_path("podlab.tmp"), text)
    }

    /// The content of `PG_VERSION`; `None` if the directory is not initialized.
    pub(super) fn data_dir_version(&self, ctx: &mut GuestContext<'_, '_>) -> Option<String> {
        let text = ctx.read(&self.file_path("PG_VERSION")).ok()?;
        Some(String::from_utf8_lossy(&text).trim().to_owned())
    }

    /// Populates the data directory from the in-memory state.
    pub(super) fn create(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
        for folder in ["base", "base/1", "global", "pg_wal", "pg_stat", "pg_tblspc", "pg_xact"] {
            ctx.make_directory(&self.file_path(folder), 0o700)?;
        }
        for (name, size) in PLACEHOLDER_FILES {
            ctx.allocate_file(&self.file_path(name), size)?;
        }

        let auth_method = super::variable(ctx, "POSTGRES_HOST_AUTH_METHOD")
            .unwrap_or_else(|| "scram-sha-256".into());
        let hba_conf = format!(
            "local   all             all                                     trust\nhost    all             all             127.0.0.1/32            trust\n\nhost all all all {auth_method}\n"
        );
        let settings = "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n";
        self.write_file("pg_hba.conf", hba_conf.into_bytes(), ctx)?;
        self.write_file("postgresql.conf", settings.into(), ctx)?;

        self.checkpoint(true, ctx)?;
        // Last, because this file marks the directory as initialized.
        self.write_file("PG_VERSION", format!("{}\n", self.major).into_bytes(), ctx)
    }

    /// Writes a snapshot and truncates the WAL.
    pub(super) fn checkpoint(
        &mut self,
        is_clean: bool,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        let text = serde_json::to_vec(&SavedCluster::from_cluster(&self.cluster))
            .map_err(|_| Errno::Invalid)?;
        self.write_file(SNAPSHOT_FILE, text, ctx)?;
        self.write_file(WAL_FILE, Vec::new(), ctx)?;
        self.wal_bytes = 0;
        self.write_control_file(is_clean, ctx)
    }

    pub(super) fn write_control_file(
        &mut self,
        is_clean: bool,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        let control = ControlFile { is_clean, at: ctx.unix_millis(), position: self.wal_position };
        self.write_file(
            CONTROL_FILE,
            serde_json::to_vec(&control).map_err(|_| Errno::Invalid)?,
            ctx,
        )
    }

    pub(super) fn append_to_wal(
        &mut self,
        change: &WalRecord,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        let mut line = serde_json::to_vec(change).map_err(|_| Errno::Invalid)?;
        line.push(b'\n');
        ctx.append(&self.file_path(WAL_FILE), &line)?;

        self.wal_bytes += line.len() as u64;
        self.wal_position += line.len() as u64;
        if self.wal_bytes > WAL_MAX_BYTES { self.checkpoint(false, ctx) } else { Ok(()) }
    }

    /// After an error the rules stay as they were.
    pub(super) fn load_hba(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), LoadError> {
        let text = self.read_file("pg_hba.conf", ctx)?;
        self.hba =
            super::hba::Rules::parse(&String::from_utf8_lossy(&text)).map_err(LoadError::Hba)?;
        Ok(())
    }

    /// Restores the snapshot. Returns the control file and the WAL records to replay.
    pub(super) fn load(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(ControlFile, Vec<WalRecord>), LoadError> {
        let saved: SavedCluster = self.read_json(SNAPSHOT_FILE, ctx)?;
        let control: ControlFile = self.read_json(CONTROL_FILE, ctx)?;
        let log = self.read_file(WAL_FILE, ctx)?;
        // The last line may have been cut off.
        let changes: Vec<WalRecord> = log
            .split(|byte| *byte == b'\n')
            .map_while(|line| serde_json::from_slice(line).ok())
            .collect();

        // The method was fixed at the first start; the variable no longer counts.
        self.load_hba(ctx)?;

        self.cluster = saved.into_cluster();
        self.wal_bytes = log.len() as u64;
        self.wal_position = control.position;
        Ok((control, changes))
    }
}
