//! Redis server administration commands: configuration, persistence and shutdown.

use podlab_machine::guest::GuestContext;

use super::Redis;
use super::call::{Call, CommandResult, check_pattern, glob_matches, lower};
use super::error::{RedisError, SYNTAX};
use super::lifecycle::Stage;
use super::resp::{Reply, Text};

/// Settings that are read once. Source: `IMMUTABLE_CONFIG` in `config.c`.
const IMMUTABLE: &str = "databases daemonize pidfile supervised logfile tcp-backlog cluster-enabled appendfilename appenddirname \
always-show-logo unixsocket io-threads";

/// Settings that a client may not change. Source: `PROTECTED_CONFIG`.
const PROTECTED: &str = "dir dbfilename";

/// Network and replication settings, which podlab cannot change at run time.
const STARTUP_ONLY: &str = "port bind tls-port replicaof slaveof";

fn is_one_of(names: &str, name: &str) -> bool {
    names.split(' ').any(|own| own == name)
}

fn to_string_lossy(arg: &Text) -> String {
    String::from_utf8_lossy(arg).into_owned()
}

pub(super) fn dbsize(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.db.len()))
}

/// `[ASYNC|SYNC]`
fn check_flush(args: &[Text]) -> Result<(), RedisError> {
    match args {
        [_] => Ok(()),
        [_, how] if ["async", "sync"].contains(&lower(how).as_str()) => Ok(()),
        _ => Err(SYNTAX.into()),
    }
}

pub(super) fn flushdb(call: &mut Call<'_>) -> CommandResult {
    check_flush(call.args)?;
    call.db.clear();
    Ok(Reply::Status("OK"))
}

/// Also saves an empty snapshot if save points are configured.
pub(super) fn flushall(
    redis: &mut Redis,
    args: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    redis.check_not_replica()?;
    check_flush(args)?;

    for database in redis.databases.values_mut() {
        database.clear();
    }
    redis.feed_aof(0, "flushall", args, &Reply::Status("OK"));
    if !redis.settings.save_points().is_empty() {
        redis.save(ctx);
    }
    Ok(Reply::Status("OK"))
}

pub(super) fn save(redis: &mut Redis, _: &[Text], ctx: &mut GuestContext<'_, '_>) -> CommandResult {
    if redis.is_saving() {
        return Err("ERR Background save already in progress".into());
    }
    if redis.save(ctx) { Ok(Reply::Status("OK")) } else { Err("ERR".into()) }
}

pub(super) fn bgsave(
    redis: &mut Redis,
    args: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    match args {
        [_] => {}
        [_, how] if lower(how) == "schedule" => {}
        _ => return Err(SYNTAX.into()),
    }

    if redis.is_saving() {
        return Err("ERR Background save already in progress".into());
    }
    redis.background_save(ctx);
    Ok(Reply::Status("Background saving started"))
}

pub(super) fn bgrewriteaof(
    redis: &mut Redis,
    _: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    if !redis.is_aof_enabled() {
        return Err(
            "ERR podlab rewrites an append only file only where there is one (appendonly yes)"
                .into(),
        );
    }
    redis.rewrite_aof(ctx);
    Ok(Reply::Status("Background append only file rewriting started"))
}

pub(super) fn lastsave(
    redis: &mut Redis,
    _: &[Text],
    _: &mut GuestContext<'_, '_>,
) -> CommandResult {
    Ok(Reply::Integer(podlab_machine::guest::unix_millis(redis.saving.last_save_at) / 1_000))
}

/// `SHUTDOWN [NOSAVE|SAVE] [NOW] [FORCE]`
pub(super) fn shutdown(
    redis: &mut Redis,
    args: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    let mut saves = None;
    let mut is_forced = false;
    for arg in &args[1..] {
        match lower(arg).as_str() {
            "nosave" => saves = Some(false),
            "save" => saves = Some(true),
            "now" => {}
            "force" => is_forced = true,
            _ => return Err(SYNTAX.into()),
        }
    }

    if redis.prepare_shutdown(saves, ctx) || is_forced {
        // The connection is closed, so this reply is never sent.
        redis.stage = Stage::Exited;
        return Ok(Reply::Nil);
    }
    Err("ERR Errors trying to SHUTDOWN. Check logs.".into())
}

pub(super) fn time(_: &mut Redis, _: &[Text], ctx: &mut GuestContext<'_, '_>) -> CommandResult {
    let millis = ctx.unix_millis();
    let micros = ctx.now().as_micros() % 1_000_000;
    Ok(Reply::List(vec![
        Reply::text((millis / 1_000).to_string()),
        Reply::text(micros.to_string()),
    ]))
}

pub(super) fn debug(_: &mut Redis, _: &[Text], _: &mut GuestContext<'_, '_>) -> CommandResult {
    Err("ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\", you can run it from a local \
connection, otherwise you need to set this option in the configuration file, and then restart the server."
        .into())
}

/// `PUBLISH` and `WAIT`: there are no subscribers, and replicas do not acknowledge.
pub(super) fn publish(_: &mut Redis, _: &[Text], _: &mut GuestContext<'_, '_>) -> CommandResult {
    Ok(Reply::Integer(0))
}

pub(super) fn info(
    redis: &mut Redis,
    args: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    let sections: Vec<String> = args[1..].iter().map(|arg| lower(arg)).collect();
    Ok(Reply::text(redis.info(&sections, ctx)))
}

pub(super) fn config(
    redis: &mut Redis,
    args: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    match lower(&args[1]).as_str() {
        "get" if args.len() < 3 => Err(RedisError::wrong_arity("config|get")),
        "get" => config_get(redis, &args[2..]),
        "set" if args.len() < 4 || !args.len().is_multiple_of(2) => {
            Err(RedisError::wrong_arity("config|set"))
        }
        "set" => {
            // Several settings are changed all together or not at all.
            let before = redis.settings.clone();
            for pair in args[2..].as_chunks::<2>().0 {
                if let Err(error) =
                    config_set(redis, &lower(&pair[0]), &to_string_lossy(&pair[1]), ctx)
                {
                    redis.settings = before;
                    return Err(error);
                }
            }
            Ok(Reply::Status("OK"))
        }
        "resetstat" => {
            redis.stats = super::Stats::default();
            Ok(Reply::Status("OK"))
        }
        "rewrite" if redis.settings.file.is_none() => {
            Err("ERR The server is running without a config file".into())
        }
        "rewrite" | "help" => Err(RedisError(format!(
            "ERR podlab does not model CONFIG {}",
            to_string_lossy(&args[1]).to_uppercase()
        ))),
        _ => Err(RedisError(format!(
            "ERR unknown subcommand '{}'. Try CONFIG HELP.",
            to_string_lossy(&args[1])
        ))),
    }
}

fn config_get(redis: &Redis, patterns: &[Text]) -> CommandResult {
    for pattern in patterns {
        check_pattern(pattern)?;
    }

    let mut found = Vec::new();
    for (name, value) in redis.settings.iter() {
        if patterns.iter().any(|pattern| glob_matches(lower(pattern).as_bytes(), name.as_bytes())) {
            found.extend([Reply::text(name), Reply::text(value)]);
        }
    }
    Ok(Reply::List(found))
}

fn rejected_setting(name: &str, reason: &str) -> RedisError {
    RedisError(format!("ERR CONFIG SET failed (possibly related to argument '{name}') - {reason}"))
}

fn config_set(
    redis: &mut Redis,
    name: &str,
    value: &str,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<(), RedisError> {
    if !redis.settings.iter().any(|(own, _)| own == name) {
        return Err(RedisError(format!(
            "ERR Unknown option or number of arguments for CONFIG SET - '{name}'"
        )));
    }
    if is_one_of(IMMUTABLE, name) {
        return Err(rejected_setting(name, "can't set immutable config"));
    }
    if is_one_of(PROTECTED, name) {
        return Err(rejected_setting(name, "can't set protected config"));
    }
    if is_one_of(STARTUP_ONLY, name) {
        return Err(rejected_setting(name, "podlab takes it only at the start"));
    }

    redis.settings.set(name, value).map_err(|reason| rejected_setting(name, &reason))?;

    // Two settings take effect at once; the others are read when they are needed.
    let limit = redis.settings.number("maxmemory");
    let used = redis.used_memory();
    if name == "maxmemory" && limit > 0 && limit < used {
        let text = format!(
            "# WARNING: the new maxmemory value set via CONFIG SET ({limit}) is smaller than the current memory usage ({used}). This will \
result in key eviction and/or the inability to accept new write commands depending on the maxmemory-policy."
        );
        redis.log(ctx, &text);
    }

    if name == "appendonly" {
        redis
            .set_aof_enabled(value == "yes", ctx)
            .map_err(|error| rejected_setting(name, &error.to_string()))?;
    }
    Ok(())
}
