//! Redis connection state and command dispatch: authentication, `SELECT`, `MULTI`/`EXEC` and
//! eviction.

use podlab_machine::guest::GuestContext;

use super::call::{Call, lower};
use super::error::{RedisError, WRONG_PASSWORD};
use super::resp::{Reply, Text, parse_integer};
use super::settings::Settings;
use super::table::{Command, Handler, NOT_MODELLED};
use super::{DATA_MAX, Redis};

const OUT_OF_MEMORY: &str = "OOM command not allowed when used memory > 'maxmemory'.";
const CANNOT_SAVE: &str = "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands \
that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails \
(stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.";
const NO_PASSWORD: &str = "ERR AUTH <password> called without any password configured for the default user. Are you sure your \
configuration is correct?";

/// What the commands of one client share.
#[derive(Clone, Debug)]
pub(super) struct Connection {
    is_authenticated: bool,
    database: usize,
    /// Open from `MULTI` until `EXEC` or `DISCARD`.
    transaction: Option<Transaction>,
}

#[derive(Clone, Debug, Default)]
struct Transaction {
    queue: Vec<Vec<Text>>,
    /// A command was rejected, so `EXEC` aborts.
    has_error: bool,
}

impl Connection {
    pub(super) fn new(settings: &Settings) -> Self {
        Self { is_authenticated: settings.text("requirepass").is_empty(), ..Self::trusted() }
    }

    /// An authenticated connection, for replaying the AOF.
    pub(super) fn trusted() -> Self {
        Self { is_authenticated: true, database: 0, transaction: None }
    }
}

/// `'a' 'b' ` after the name of a command that does not exist. Source: `rejectCommand` in
/// `server.c`, which stops after 128 bytes.
fn format_args_prefix(args: &[Text]) -> String {
    let mut text = String::new();
    for arg in args {
        if text.len() >= 128 {
            break;
        }
        text += &format!("'{}' ", String::from_utf8_lossy(&arg[..arg.len().min(128 - text.len())]));
    }
    if text.is_empty() { text } else { format!(", with args beginning with: {text}") }
}

fn find_command(args: &[Text]) -> Result<&'static Command, RedisError> {
    let name = lower(&args[0]);
    let Some(command) = Command::lookup(&name) else {
        return Err(RedisError(if NOT_MODELLED.split(' ').any(|known| known == name) {
            format!("ERR podlab does not model the Redis command {}", name.to_uppercase())
        } else {
            format!(
                "ERR unknown command '{}'{}",
                String::from_utf8_lossy(&args[0]),
                format_args_prefix(&args[1..])
            )
        }));
    };

    if !command.accepts_arg_count(args.len()) || name == "ping" && args.len() > 2 {
        return Err(RedisError::wrong_arity(&name));
    }
    Ok(command)
}

impl Redis {
    pub(super) fn handle_command(
        &mut self,
        connection: &mut Connection,
        args: &[Text],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        self.stats.commands += 1;
        let result = find_command(args).and_then(|command| {
            if !connection.is_authenticated && !["auth", "quit"].contains(&command.name) {
                return Err("NOAUTH Authentication required.".into());
            }

            let runs_at_once =
                ["exec", "discard", "multi", "watch", "quit"].contains(&command.name);
            if let Some(transaction) = &mut connection.transaction
                && !runs_at_once
            {
                transaction.queue.push(args.to_vec());
                return Ok(Reply::Status("QUEUED"));
            }
            self.run(command, connection, args, ctx)
        });

        result.unwrap_or_else(|RedisError(text)| {
            self.stats.errors += 1;
            // A command that cannot be queued makes `EXEC` abort. A misplaced `MULTI` or `WATCH`
            // does not.
            if let Some(transaction) = &mut connection.transaction {
                transaction.has_error |=
                    !text.starts_with("ERR MULTI") && !text.starts_with("ERR WATCH");
            }
            Reply::Error(text)
        })
    }

    fn run(
        &mut self,
        command: &Command,
        connection: &mut Connection,
        args: &[Text],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Reply, RedisError> {
        let (handler, is_growing) = match command.handler {
            Handler::Connection => {
                return self.run_connection_command(command.name, connection, args, ctx);
            }
            Handler::Server(handler) => return handler(self, args, ctx),
            Handler::Read(handler) => (handler, None),
            Handler::Shrink(handler) => (handler, Some(false)),
            Handler::Grow(handler) => (handler, Some(true)),
        };

        // The checks that only writes have to pass. Eviction runs for every write, but a full
        // memory rejects only those that can grow the data.
        if let Some(is_growing) = is_growing {
            self.check_not_replica()?;
            if !self.evict_keys() && is_growing {
                return Err(OUT_OF_MEMORY.into());
            }
            if is_growing && self.memory_bytes() > DATA_MAX {
                return Err("ERR podlab keeps at most 256 MiB in a Redis".into());
            }
            if self.saving.has_failed && self.settings.is_on("stop-writes-on-bgsave-error") {
                return Err(CANNOT_SAVE.into());
            }
            if let Some(error) = self.aof.write_error {
                return Err(RedisError(format!("MISCONF Errors writing to the AOF file: {error}")));
            }
        }

        let now = ctx.unix_millis();
        let seed = self.random_seed();
        let db = self.databases.entry(connection.database).or_default();
        let before = db.changes;
        let mut call = Call { name: command.name, args, db, now, seed };
        let reply = handler(&mut call)?;
        let has_changed = db.changes > before;

        // Reads of a key count as hits or misses, and refresh it for LRU eviction.
        if is_growing.is_none()
            && args.len() > 1
            && !matches!(command.name, "scan" | "keys" | "object" | "memory")
        {
            let is_hit = db.get(&args[1]).is_some();
            self.stats.hits += u64::from(is_hit);
            self.stats.misses += u64::from(!is_hit);
            if self.settings.text("maxmemory-policy").ends_with("lru")
                && self.settings.number("maxmemory") > 0
            {
                db.touch(&args[1]);
            }
        }

        if has_changed {
            self.feed_aof(connection.database, command.name, args, &reply);
        }
        Ok(reply)
    }

    /// A replica takes changes only from its master.
    pub(super) fn check_not_replica(&self) -> Result<(), RedisError> {
        if self.replication.master.is_some() {
            return Err("READONLY You can't write against a read only replica.".into());
        }
        Ok(())
    }

    fn run_connection_command(
        &mut self,
        name: &str,
        connection: &mut Connection,
        args: &[Text],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Reply, RedisError> {
        match name {
            "ping" => {
                Ok(args.get(1).map_or(Reply::Status("PONG"), |text| Reply::Text(text.clone())))
            }
            "echo" => Ok(Reply::Text(args[1].clone())),
            "auth" => self.authenticate(connection, args),
            "select" => {
                let index =
                    parse_integer(&args[1]).ok_or(RedisError::from(super::error::NOT_A_NUMBER))?;
                let limit = i64::try_from(self.settings.number("databases")).unwrap_or(16);
                let index = usize::try_from(index).ok().filter(|_| index < limit);
                connection.database =
                    index.ok_or(RedisError::from("ERR DB index is out of range"))?;
                Ok(Reply::Status("OK"))
            }
            "client" => match lower(&args[1]).as_str() {
                "setname" | "setinfo" | "no-evict" | "no-touch" => Ok(Reply::Status("OK")),
                "getname" => Ok(Reply::Nil),
                _ => Err("ERR podlab models of CLIENT only SETNAME and GETNAME".into()),
            },
            "multi" if connection.transaction.is_some() => {
                Err("ERR MULTI calls can not be nested".into())
            }
            "multi" => {
                connection.transaction = Some(Transaction::default());
                Ok(Reply::Status("OK"))
            }
            "discard" => connection
                .transaction
                .take()
                .map(|_| Reply::Status("OK"))
                .ok_or("ERR DISCARD without MULTI".into()),
            "exec" => {
                let Transaction { queue, has_error } = connection
                    .transaction
                    .take()
                    .ok_or(RedisError::from("ERR EXEC without MULTI"))?;
                if has_error {
                    return Err(
                        "EXECABORT Transaction discarded because of previous errors.".into()
                    );
                }
                Ok(Reply::List(
                    queue.iter().map(|args| self.handle_command(connection, args, ctx)).collect(),
                ))
            }
            "watch" if connection.transaction.is_some() => {
                Err("ERR WATCH inside MULTI is not allowed".into())
            }
            // `quit`, `watch`, `unwatch`: no-ops, since no other client can run during a request.
            _ => Ok(Reply::Status("OK")),
        }
    }

    fn authenticate(
        &self,
        connection: &mut Connection,
        args: &[Text],
    ) -> Result<Reply, RedisError> {
        let wanted = self.settings.text("requirepass");
        let (user, password) = match &args[1..] {
            [_] if wanted.is_empty() => return Err(NO_PASSWORD.into()),
            [password] => (&b"default"[..], password),
            [user, password] => (&**user, password),
            _ => return Err(super::error::SYNTAX.into()),
        };

        // A user without a password accepts any password.
        if user == b"default" && (wanted.is_empty() || **password == *wanted.as_bytes()) {
            connection.is_authenticated = true;
            return Ok(Reply::Status("OK"));
        }
        Err(WRONG_PASSWORD.into())
    }

    /// Derived from the command count, so it is the same in every run.
    fn random_seed(&self) -> u64 {
        let mixed = self.stats.commands.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ mixed >> 29
    }

    /// Evicts keys as `maxmemory-policy` allows. Returns whether usage is within `maxmemory`.
    fn evict_keys(&mut self) -> bool {
        let limit = self.settings.number("maxmemory");
        while limit > 0 && self.used_memory() > limit {
            let Some((index, key)) = self.next_to_evict() else { return false };
            if let Some(db) = self.databases.get_mut(&index) {
                db.remove(&key);
            }
            self.stats.evicted += 1;
            // The eviction is logged, or a replay would bring the key back.
            self.feed_aof(index, "del", &[b"DEL".as_slice().into(), key], &Reply::Integer(1));
        }
        true
    }

    /// The database and the key that the policy gives up first. Redis takes the best of a sample.
    fn next_to_evict(&self) -> Option<(usize, Text)> {
        let policy = self.settings.text("maxmemory-policy");
        if policy == "noeviction" {
            return None;
        }

        let seed = self.random_seed();
        let keys = self
            .databases
            .iter()
            .flat_map(|(index, db)| db.iter().map(|(key, entry)| (*index, key, entry)));
        let candidates = keys
            .filter(|(.., entry)| !policy.starts_with("volatile") || entry.expires_at.is_some());
        let (index, key, _) = candidates.min_by_key(|(_, key, entry)| match policy {
            "volatile-ttl" => entry.expires_at.unwrap_or(0).unsigned_abs(),
            _ if policy.ends_with("random") => seed ^ u64::from(super::call::key_hash(key)),
            // LFU is treated as LRU.
            _ => entry.last_used,
        })?;
        Some((index, key.clone()))
    }
}
