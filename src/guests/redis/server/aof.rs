//! The Redis append-only file (AOF), which logs every change as a command.
//!
//! `appendonlydir` holds a base file in [`rdb`](super::rdb) format, the commands since then, and a
//! manifest that names both.

use std::sync::Arc;

use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::process::ExitStatus;

use super::Redis;
use super::connection::Connection;
use super::resp::{Reader, Reply, Text, write_command};
use super::value::Value;

/// A longer AOF is rewritten. The value is podlab's own: Redis waits for 64 MB
/// (`auto-aof-rewrite-min-size`).
const REWRITE_THRESHOLD: usize = 2 << 20;

#[derive(Clone, Debug, Default)]
pub(super) struct AofState {
    is_open: bool,
    /// The number in the names of the files.
    sequence: u32,
    /// Commands not yet flushed.
    pending: Vec<u8>,
    /// The database of the last logged command.
    database: Option<usize>,
    length: usize,
    /// The error of the last write.
    pub(super) write_error: Option<Errno>,
}

impl Redis {
    fn aof_path(&self, name: &str) -> String {
        self.file_path(&format!("{}/{name}", self.settings.text("appenddirname")))
    }

    fn aof_file_name(&self, kind: &str) -> String {
        format!("{}.{}.{kind}", self.settings.text("appendfilename"), self.aof.sequence)
    }

    /// Buffers a command, rewritten so that its replay depends on neither time nor chance.
    pub(super) fn feed_aof(&mut self, database: usize, name: &str, args: &[Text], reply: &Reply) {
        if !self.aof.is_open {
            return;
        }

        let out = &mut self.aof.pending;
        // A replay starts in database 0 and follows the `SELECT`s in the log.
        if self.aof.database != Some(database) {
            write_command(&["SELECT", &database.to_string()], out);
            self.aof.database = Some(database);
        }

        let key = args.get(1).cloned().unwrap_or_default();
        let entry = self.databases.get(&database).and_then(|db| db.get(&key));
        let expires_at =
            entry.and_then(|entry| entry.expires_at).map(|expires_at| expires_at.to_string());

        // Relative expiry times become absolute ones, and computed or random results are spelled
        // out.
        let command = match (name, entry.map(|entry| &entry.value), expires_at) {
            ("set" | "setex" | "psetex", Some(Value::Text(text)), Some(expires_at)) => {
                vec![arg("SET"), key, Arc::clone(text), arg("PXAT"), arg(&expires_at)]
            }
            (
                "expire" | "pexpire" | "expireat" | "pexpireat" | "getex",
                Some(_),
                Some(expires_at),
            ) => {
                vec![arg("PEXPIREAT"), key, arg(&expires_at)]
            }
            ("getex", Some(_), None) => vec![arg("PERSIST"), key],
            ("expire" | "pexpire" | "expireat" | "pexpireat", None, _) => vec![arg("DEL"), key],
            ("incrbyfloat", Some(Value::Text(text)), _) => {
                vec![arg("SET"), key, Arc::clone(text), arg("KEEPTTL")]
            }
            ("spop", ..) => {
                let taken = match reply {
                    Reply::List(list) => list.as_slice(),
                    one => std::slice::from_ref(one),
                };
                let members = taken.iter().filter_map(|member| match member {
                    Reply::Text(text) => Some(Arc::clone(text)),
                    _ => None,
                });
                [arg("SREM"), key].into_iter().chain(members).collect()
            }
            _ => args.to_vec(),
        };

        write_command(&command, out);
    }

    pub(super) fn flush_aof(&mut self, ctx: &mut GuestContext<'_, '_>) {
        if self.aof.pending.is_empty() {
            return;
        }

        let file = self.aof_path(&self.aof_file_name("incr.aof"));
        match ctx.append(&file, &self.aof.pending) {
            Ok(()) => {
                self.aof.length += self.aof.pending.len();
                self.aof.pending.clear();
                self.aof.write_error = None;
            }
            Err(error) => {
                // The commands stay pending for the next flush; the error is logged only once.
                if self.aof.write_error.is_none() {
                    self.log(ctx, &format!("# Error writing to the AOF file: {error}"));
                }
                self.aof.write_error = Some(error);
            }
        }

        if self.aof.length > REWRITE_THRESHOLD {
            self.rewrite_aof(ctx);
        }
    }

    /// Loads or creates the AOF at startup. As in Redis, an existing `dump.rdb` is ignored.
    pub(super) fn open_aof(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
        let manifest = format!("{}.manifest", self.settings.text("appendfilename"));
        match ctx.read(&self.aof_path(&manifest)) {
            Ok(text) => {
                // A line of the manifest reads `file NAME seq 1 type b`.
                let text = String::from_utf8_lossy(&text).into_owned();
                let number =
                    text.split(" seq ").nth(1).and_then(|rest| rest.split_whitespace().next());
                self.aof.sequence = number.and_then(|number| number.parse().ok()).unwrap_or(1);
                self.load_aof(ctx)?;
            }
            Err(_) => {
                self.aof.sequence = 1;
                let pid = ctx.pid();
                if let Err(error) = self.create_aof(pid, 'M', ctx) {
                    let folder = self.settings.text("appenddirname");
                    let text = format!("# Can't open or create append-only dir {folder}: {error}");
                    self.log(ctx, &text);
                    return Err(ExitStatus::Code(1));
                }
                for (what, kind) in [("base", "base.rdb"), ("incr", "incr.aof")] {
                    let text = format!(
                        "* Creating AOF {what} file {} on server start",
                        self.aof_file_name(kind)
                    );
                    self.log(ctx, &text);
                }
            }
        }

        self.aof.is_open = true;
        Ok(())
    }

    /// Writes a base file with all data, an empty incremental file, and the manifest.
    fn create_aof(
        &mut self,
        pid: u32,
        role: char,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        let folder = self.file_path(self.settings.text("appenddirname"));
        ctx.make_directory(&folder, 0o755)?;

        let base = self.aof_file_name("base.rdb");
        let incr = self.aof_file_name("incr.aof");
        let (keys, bytes) = self.encode_rdb(ctx, true);
        let length = bytes.len();
        let scratch = self.aof_path("temp.aof");
        ctx.replace_file(&self.aof_path(&base), &scratch, bytes)?;
        let text =
            format!("* BGSAVE done, {keys} keys saved, 0 keys skipped, {length} bytes written.");
        self.log_as(pid, role, ctx, &text);

        ctx.replace_file(&self.aof_path(&incr), &scratch, Vec::new())?;

        // The manifest comes last, so that it never names a file that is missing.
        let number = self.aof.sequence;
        let text = format!(
            "file {base} seq {number} type b\nfile {incr} seq {number} type i startoffset 0\n"
        );
        let manifest = format!("{}.manifest", self.settings.text("appendfilename"));
        ctx.replace_file(&self.aof_path(&manifest), &scratch, text.into_bytes())?;

        self.aof.length = 0;
        self.aof.database = None;
        Ok(())
    }

    fn load_aof(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
        let base = self.aof_file_name("base.rdb");
        let incr = self.aof_file_name("incr.aof");
        self.log(ctx, "* Reading RDB base file on AOF loading...");

        let files = ctx
            .read(&self.aof_path(&base))
            .and_then(|base_bytes| Ok((base_bytes, ctx.read(&self.aof_path(&incr))?)));
        let (base_bytes, incr_bytes) = match files {
            Ok(files) => files,
            Err(error) => {
                self.log(
                    ctx,
                    &format!("# Fatal error: can't open the append log file for reading: {error}"),
                );
                return Err(ExitStatus::Code(1));
            }
        };

        self.load_rdb(&base_bytes, true, ctx)?;
        self.log(ctx, &format!("* DB loaded from base file {base}: 0.000 seconds"));

        let mut connection = Connection::trusted();
        let mut reader = Reader::new(&incr_bytes);
        while !reader.is_done() {
            let before = reader.offset;
            // A crash can cut off the last command. As with `aof-load-truncated yes`, the rest is
            // dropped and the server starts.
            let Ok(args) = reader.command() else {
                self.log(
                    ctx,
                    &format!("# !!! Warning: short read while loading the AOF file {incr}!!!"),
                );
                self.log(ctx, &format!("# !!! Truncating the AOF {incr} at offset {before} !!!"));
                let folder = self.settings.text("appenddirname");
                let text = format!(
                    "# AOF {folder}/{incr} loaded anyway because aof-load-truncated is enabled"
                );
                self.log(ctx, &text);
                let scratch = self.aof_path("temp.aof");
                let _untouched = ctx.replace_file(
                    &self.aof_path(&incr),
                    &scratch,
                    incr_bytes[..before].to_vec(),
                );
                break;
            };
            self.handle_command(&mut connection, &args, ctx);
        }

        // Keys may have expired while the server was down.
        self.expire(ctx);
        self.aof.length = incr_bytes.len();
        if !incr_bytes.is_empty() {
            self.log(ctx, &format!("* DB loaded from incr file {incr}: 0.000 seconds"));
        }
        self.log(ctx, "* DB loaded from append only file: 0.000 seconds");
        self.log(ctx, &format!("* Opening AOF incr file {incr} on server start"));
        Ok(())
    }

    /// `BGREWRITEAOF`: compacts the log into a new base file.
    pub(super) fn rewrite_aof(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let child = ctx.allocate_child_pid();
        let old = [self.aof_file_name("incr.aof"), self.aof_file_name("base.rdb")];
        self.aof.sequence += 1;
        let base = self.aof_file_name("base.rdb");
        let incr = self.aof_file_name("incr.aof");

        self.log(ctx, &format!("* Creating AOF incr file {incr} on background rewrite"));
        self.log(ctx, &format!("* Background append only file rewriting started by pid {child}"));

        // The new base file holds all data, including what is not flushed yet.
        self.aof.pending.clear();
        if let Err(error) = self.create_aof(child, 'C', ctx) {
            self.aof.sequence -= 1;
            self.aof.write_error = Some(error);
            self.log(ctx, "# Background AOF rewrite terminated with error");
            return;
        }

        let scratch = format!("temp-rewriteaof-bg-{child}.aof");
        self.log(ctx, "* Background AOF rewrite terminated with success");
        self.log(
            ctx,
            &format!("* Successfully renamed the temporary AOF base file {scratch} into {base}"),
        );

        for name in old {
            self.log(ctx, &format!("* Removing the history file {name} in the background"));
            ctx.remove(&self.aof_path(&name));
        }
        self.log(ctx, "* Background AOF rewrite finished successfully");
    }

    /// `CONFIG SET appendonly`.
    pub(super) fn set_aof_enabled(
        &mut self,
        is_on: bool,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        if is_on && !self.aof.is_open {
            self.aof.sequence = self.aof.sequence.max(1);
            let pid = ctx.pid();
            self.create_aof(pid, 'M', ctx)?;
        }
        self.aof.is_open = is_on;
        Ok(())
    }

    pub(super) fn is_aof_enabled(&self) -> bool {
        self.aof.is_open
    }
}

fn arg(text: &str) -> Text {
    Text::from(text.as_bytes())
}
