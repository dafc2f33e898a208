//! RDB saving: `SAVE`, `BGSAVE` and save points. Source of the messages and intervals: logs of 8.8,
//! `serverCron` in `server.c`.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{GuestContext, format_time};

use super::rdb::{self, RdbMetadata};
use super::{Redis, VERSION};

/// The `serverCron` period (`hz 10`).
pub(super) const TICK: SimDuration = SimDuration::from_millis(100);
/// Delay before a failed automatic save is retried (`CONFIG_BGSAVE_RETRY_DELAY`).
const RETRY_DELAY_SECS: u64 = 5;

#[derive(Clone, Debug, Default)]
pub(super) struct SaveState {
    /// The last background save failed, so writes are rejected.
    pub(super) has_failed: bool,
    /// The start time until the first save.
    pub(super) last_save_at: SimTime,
    /// The time of the last background save, if it failed.
    failed_at: Option<SimTime>,
    pub(super) changes_at_last_save: u64,
    pub(super) saves: u64,
    /// When the server notices that the saving child has exited.
    child_ends_at: Option<SimTime>,
}

/// A save point and the time at which it is reached, which orders them.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DueSave {
    at: SimTime,
    seconds: u64,
    changes: u64,
}

impl Redis {
    /// Logs a line as the main process.
    pub(super) fn log(&self, ctx: &mut GuestContext<'_, '_>, text: &str) {
        let pid = ctx.pid();
        self.log_as(pid, if self.replication.master.is_some() { 'S' } else { 'M' }, ctx, text);
    }

    /// `role` is `M` for the main process and `C` for a child.
    pub(super) fn log_as(&self, pid: u32, role: char, ctx: &mut GuestContext<'_, '_>, text: &str) {
        let is_quiet = matches!(self.settings.text("loglevel"), "warning" | "nothing");
        // `#` marks a warning.
        if is_quiet && !text.starts_with('#') {
            return;
        }

        let millis = ctx.unix_millis();
        let time = format_time(millis, "%d %b %Y %H:%M:%S");
        ctx.println(&format!("{pid}:{role} {time}.{:03} {text}", millis % 1_000));
    }

    /// Resolves a name against the `dir` setting.
    pub(super) fn file_path(&self, name: &str) -> String {
        format!("{}/{name}", self.settings.text("dir").trim_end_matches('/'))
    }

    /// Returns the number of keys and the file content.
    pub(super) fn encode_rdb(
        &self,
        ctx: &GuestContext<'_, '_>,
        is_aof_base: bool,
    ) -> (usize, Vec<u8>) {
        let metadata = RdbMetadata {
            version: VERSION.to_owned(),
            written_at: ctx.unix_millis() / 1_000,
            memory: self.used_memory(),
            is_aof_base,
        };
        let bytes = rdb::write(self.databases.iter().map(|(index, db)| (*index, db)), &metadata);
        (self.databases.values().map(super::Database::len).sum(), bytes)
    }

    /// Writes `dump.rdb` and returns whether that succeeded.
    fn write_rdb(&mut self, pid: u32, role: char, ctx: &mut GuestContext<'_, '_>) -> bool {
        let (keys, bytes) = self.encode_rdb(ctx, false);
        let length = bytes.len();
        let scratch = format!("temp-{pid}.rdb");
        let file = self.file_path(self.settings.text("dbfilename"));
        let scratch_file = self.file_path(&scratch);

        match ctx.replace_file(&file, &scratch_file, bytes) {
            Ok(()) => {
                let text = format!(
                    "* BGSAVE done, {keys} keys saved, 0 keys skipped, {length} bytes written."
                );
                self.log_as(pid, role, ctx, &text);
                self.log_as(pid, role, ctx, "* DB saved on disk");
                true
            }
            Err(Errno::NoSpace) => {
                let text = "# Write error while saving DB to the disk(rdbSaveRio): No space left on device";
                self.log_as(pid, role, ctx, text);
                false
            }
            Err(error) => {
                let folder = self.settings.text("dir");
                let text = format!(
                    "# Failed opening the temp RDB file {scratch} (in server root dir {folder}) for saving: {error}"
                );
                self.log_as(pid, role, ctx, &text);
                false
            }
        }
    }

    fn record_save(&mut self, now: SimTime) {
        self.saving.last_save_at = now;
        self.saving.changes_at_last_save = self.changes();
        self.saving.saves += 1;
        self.saving.has_failed = false;
        self.saving.failed_at = None;
    }

    /// A foreground save, for `SAVE` and shutdown.
    pub(super) fn save(&mut self, ctx: &mut GuestContext<'_, '_>) -> bool {
        let pid = ctx.pid();
        let is_saved = self.write_rdb(pid, 'M', ctx);
        if is_saved {
            self.record_save(ctx.now());
        }
        is_saved
    }

    /// `BGSAVE`: a child writes the file.
    pub(super) fn background_save(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let child = ctx.allocate_child_pid();
        self.log(ctx, &format!("* Background saving started by pid {child}"));
        if self.write_rdb(child, 'C', ctx) {
            self.log_as(
                child,
                'C',
                ctx,
                "* Fork CoW for RDB: current 0 MB, peak 0 MB, average 0 MB",
            );
            self.record_save(ctx.now());
        } else {
            self.saving.failed_at = Some(ctx.now());
        }
        // The file is written at once, but the server only learns of it at its next tick.
        self.saving.child_ends_at = Some(ctx.now() + TICK);
    }

    /// Whether a background save is in progress.
    pub(super) fn is_saving(&self) -> bool {
        self.saving.child_ends_at.is_some()
    }

    /// Finishes a background save or starts one that is due. Returns the next wake-up time.
    pub(super) fn run_cron(&mut self, ctx: &mut GuestContext<'_, '_>) -> Option<SimTime> {
        let now = ctx.now();
        if self.saving.child_ends_at.is_some_and(|at| at <= now) {
            self.saving.child_ends_at = None;
            self.saving.has_failed = self.saving.failed_at.is_some();
            let message = if self.saving.has_failed {
                "# Background saving error"
            } else {
                "* Background saving terminated with success"
            };
            self.log(ctx, message);
        }

        if let Some(at) = self.saving.child_ends_at {
            return Some(at);
        }

        let DueSave { at, seconds, changes } = self.next_save()?;
        if at > now {
            return Some(at);
        }

        self.log(ctx, &format!("* {changes} changes in {seconds} seconds. Saving..."));
        self.background_save(ctx);
        self.saving.child_ends_at
    }

    /// When the first save point is reached, if nothing changes until then.
    fn next_save(&self) -> Option<DueSave> {
        let changes = self.changes().saturating_sub(self.saving.changes_at_last_save);
        let points = self
            .settings
            .save_points()
            .into_iter()
            .filter(|(_, wanted)| changes >= *wanted && changes > 0);

        let retry = self
            .saving
            .failed_at
            .map_or(SimTime::ZERO, |at| at + SimDuration::from_secs(RETRY_DELAY_SECS + 1));
        // Redis requires strictly more than `seconds`, on a clock of whole seconds.
        let due = points.map(|(seconds, changes)| {
            let at = self.saving.last_save_at + SimDuration::from_secs(seconds + 1);
            DueSave { at: at.max(retry), seconds, changes }
        });
        due.min()
    }
}
