//! `date`, in UTC or in the zone of `TZ`.

use jiff::Timestamp;
use jiff::fmt::strtime::{BrokenDownTime, Config, PosixCustom};
use jiff::tz::{TimeZone, TimeZoneDatabase};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::security::Syscall;
use podlab_model::time::EPOCH_UNIX_SECONDS;
use podlab_model::time::timestamp;

use crate::date_input::parse_date;
use crate::ls::lstat;
use crate::usage::{CommandLine, fail_usage};

const DEFAULT_FORMAT: &str = "%a %b %e %H:%M:%S %Z %Y";

fn set_date(context: &mut Context<'_, '_>) -> i32 {
    let result = context.kernel.check_privileged_call(context.host, Syscall::SetTime, "SYS_TIME");
    context.print_error(&match (result, context.flavour) {
        (Err(error), Flavour::Busybox) => format!("can't set date: {error}"),
        (Err(error), Flavour::Gnu) => format!("cannot set date: {error}"),
        (Ok(()), _) => "podlab: setting the clock is permitted, but not modelled".into(),
    });
    i32::from(result.is_err())
}

/// `date [-u] [-R] [-I[unit]] [-d time] [+format]`
pub(crate) fn date(context: &mut Context<'_, '_>) -> i32 {
    let micros = i64::try_from(context.kernel.now.as_micros()).unwrap_or(0);
    let now =
        Timestamp::from_microsecond(EPOCH_UNIX_SECONDS * 1_000_000 + micros).unwrap_or_default();

    let line = CommandLine::of(context);
    if line.has("-s") {
        return set_date(context);
    }

    let zone = if line.has("-u") { TimeZone::UTC } else { local_zone(context) };
    let time = match chosen_time(&line, now, &zone, context) {
        Ok(time) => time,
        Err(text) => {
            context.print_error(&text);
            return 1;
        }
    };
    let format = match chosen_format(&line) {
        Ok(format) => format,
        Err(text) => return fail_usage(&text, context),
    };

    match format_time(format, time, zone) {
        Some(text) => {
            context.print_line(&text);
            0
        }
        None => {
            context.print_error(&format!("invalid date format '{format}'"));
            1
        }
    }
}

/// As in the C library, a `TZ` that cannot be understood means UTC. Images with busybox have no
/// database of zones, so there it has to be a rule such as `JST-9`.
fn local_zone(context: &Context<'_, '_>) -> TimeZone {
    let Some(name) = context.env.get("TZ") else { return TimeZone::UTC };
    let name = name.trim_start_matches(':');
    let known =
        TimeZoneDatabase::bundled().get(name).ok().filter(|_| context.flavour == Flavour::Gnu);
    known.or_else(|| TimeZone::posix(name).ok()).unwrap_or(TimeZone::UTC)
}

fn chosen_time(
    line: &CommandLine,
    now: Timestamp,
    zone: &TimeZone,
    context: &mut Context<'_, '_>,
) -> Result<Timestamp, String> {
    if let Some(file) = line.value("-r") {
        let path = context.path(file);
        let info = context.view().and_then(|view| lstat(&view, &view.canonical(&path)?, file));
        let info = info.map_err(|error| format!("{file}: {error}"))?;
        return Ok(timestamp(info.meta.modified));
    }
    if let Some(other) = line.operands.iter().find(|operand| !operand.starts_with('+')) {
        return Err(format!("invalid date '{other}'"));
    }

    let Some(text) = line.value("-d") else { return Ok(now) };
    parse_date(text, now, zone).ok_or_else(|| format!("invalid date '{text}'"))
}

fn chosen_format(line: &CommandLine) -> Result<&str, String> {
    match &line.operands[..] {
        [] => {}
        [format] => return Ok(format.trim_prefix('+')),
        [_, extra, ..] => return Err(format!("extra operand '{extra}'")),
    }

    let Some(given) = line.last_of(&["-I", "--rfc-3339", "-R"]) else { return Ok(DEFAULT_FORMAT) };
    let units = ["date", "hours", "minutes", "seconds", "ns"];
    Ok(match (given.key, units.into_iter().find(|unit| unit.starts_with(given.text()))) {
        ("-R", _) => "%a, %d %b %Y %H:%M:%S %z",
        (_, Some("date")) => "%Y-%m-%d",
        ("-I", Some("hours")) => "%Y-%m-%dT%H%:z",
        ("-I", Some("minutes")) => "%Y-%m-%dT%H:%M%:z",
        ("-I", Some("seconds")) => "%Y-%m-%dT%H:%M:%S%:z",
        ("-I", Some("ns")) => "%Y-%m-%dT%H:%M:%S,%N%:z",
        (_, Some("seconds")) => "%Y-%m-%d %H:%M:%S%:z",
        (_, Some("ns")) => "%Y-%m-%d %H:%M:%S.%N%:z",
        (key, _) => return Err(format!("invalid argument '{}' for '{key}'", given.text())),
    })
}

fn format_time(format: &str, time: Timestamp, zone: TimeZone) -> Option<String> {
    let nanos = format!("{:09}", time.subsec_nanosecond());
    let format = format
        .replace("%3N", &nanos[..3])
        .replace("%6N", &nanos[..6])
        .replace("%9N", &nanos)
        .replace("%N", &nanos);

    // `%c`, `%x` and `%X` are those of the C locale.
    let config = Config::new().custom(PosixCustom::new());
    BrokenDownTime::from(&time.to_zoned(zone)).to_string_with_config(&config, format).ok()
}
