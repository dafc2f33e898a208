//! Scalar functions: signatures and evaluation.

use super::error::SqlError;
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

/// (name, argument types, minimum argument count, result type). `Unknown` accepts any type; a
/// variadic function repeats its last type.
type Signature = (&'static str, &'static [SqlType], usize, SqlType);

const NUMERIC: SqlType = SqlType::Numeric(None);

const FUNCTIONS: &[Signature] = &[
    ("upper", &[SqlType::Text], 1, SqlType::Text),
    ("lower", &[SqlType::Text], 1, SqlType::Text),
    ("initcap", &[SqlType::Text], 1, SqlType::Text),
    ("length", &[SqlType::Text], 1, SqlType::Integer),
    ("char_length", &[SqlType::Text], 1, SqlType::Integer),
    ("btrim", &[SqlType::Text], 1, SqlType::Text),
    ("ltrim", &[SqlType::Text], 1, SqlType::Text),
    ("rtrim", &[SqlType::Text], 1, SqlType::Text),
    ("reverse", &[SqlType::Text], 1, SqlType::Text),
    ("left", &[SqlType::Text, SqlType::Integer], 2, SqlType::Text),
    ("right", &[SqlType::Text, SqlType::Integer], 2, SqlType::Text),
    ("repeat", &[SqlType::Text, SqlType::Integer], 2, SqlType::Text),
    ("replace", &[SqlType::Text, SqlType::Text, SqlType::Text], 3, SqlType::Text),
    ("substr", &[SqlType::Text, SqlType::Integer, SqlType::Integer], 2, SqlType::Text),
    ("concat", &[SqlType::Unknown], 0, SqlType::Text),
    ("abs", &[SqlType::Unknown], 1, SqlType::Unknown),
    ("round", &[NUMERIC, SqlType::Integer], 1, NUMERIC),
    ("ceil", &[NUMERIC], 1, NUMERIC),
    ("floor", &[NUMERIC], 1, NUMERIC),
    ("sqrt", &[SqlType::Double], 1, SqlType::Double),
    ("random", &[], 0, SqlType::Double),
    ("now", &[], 0, SqlType::Timestamptz),
    ("current_timestamp", &[], 0, SqlType::Timestamptz),
    ("clock_timestamp", &[], 0, SqlType::Timestamptz),
    ("localtimestamp", &[], 0, SqlType::Timestamp),
    ("current_date", &[], 0, SqlType::Date),
    ("version", &[], 0, SqlType::Text),
    ("current_user", &[], 0, SqlType::Name),
    ("session_user", &[], 0, SqlType::Name),
    ("user", &[], 0, SqlType::Name),
    ("current_database", &[], 0, SqlType::Name),
    ("current_catalog", &[], 0, SqlType::Name),
    ("current_schema", &[], 0, SqlType::Name),
    ("gen_random_uuid", &[], 0, SqlType::Uuid),
    ("nextval", &[SqlType::Text], 1, SqlType::Big),
    ("currval", &[SqlType::Text], 1, SqlType::Big),
    ("setval", &[SqlType::Text, SqlType::Big], 2, SqlType::Big),
    ("pg_sleep", &[SqlType::Double], 1, SqlType::Void),
    ("pg_is_in_recovery", &[], 0, SqlType::Boolean),
    ("pg_reload_conf", &[], 0, SqlType::Boolean),
    ("pg_backend_pid", &[], 0, SqlType::Integer),
    ("pg_database_size", &[SqlType::Text], 1, SqlType::Big),
    ("pg_relation_size", &[SqlType::Text], 1, SqlType::Big),
    ("pg_total_relation_size", &[SqlType::Text], 1, SqlType::Big),
    ("pg_size_pretty", &[SqlType::Big], 1, SqlType::Text),
];

/// Source: `pg_database_size` on version 18.
const EMPTY_DATABASE_SIZE: u64 = 7_790 << 10;

/// podlab's own limit; PostgreSQL's is 1 GB.
const TEXT_LENGTH_MAX: usize = 4 << 20;

/// Fails if the result would be too long.
pub(crate) fn join_texts(texts: &[&str], separator: &str) -> Result<Value, SqlError> {
    check_length(texts.iter().map(|text| text.len() + separator.len()).sum())?;
    Ok(Value::Text(texts.join(separator).into()))
}

pub(super) fn check_length(length: usize) -> Result<(), SqlError> {
    if length > TEXT_LENGTH_MAX {
        Err(SqlError::not_modelled("texts of more than 4 MiB"))
    } else {
        Ok(())
    }
}

/// Returns the function's static name, its parameter types and its result type.
pub(crate) fn lookup(
    name: &str,
    arg_types: &[SqlType],
) -> Option<(&'static str, Vec<SqlType>, SqlType)> {
    let (own, kinds, min_args, result) = FUNCTIONS.iter().find(|(own, ..)| *own == name)?;
    let is_variadic = *own == "concat";
    if arg_types.len() < *min_args || arg_types.len() > kinds.len() && !is_variadic {
        return None;
    }

    let wanted = (0..arg_types.len())
        .map(|index| kinds.get(index).or(kinds.last()).copied().unwrap_or(SqlType::Unknown));
    // `abs` returns the type of its argument.
    let result = if *result == SqlType::Unknown { arg_types.first().copied()? } else { *result };
    Some((own, wanted.collect(), result))
}

pub(crate) fn needs_no_parentheses(name: &str) -> bool {
    let bare = [
        "current_timestamp",
        "localtimestamp",
        "current_date",
        "current_user",
        "session_user",
        "user",
    ];
    bare.contains(&name) || ["current_catalog", "current_schema"].contains(&name)
}

pub(crate) fn eval(
    name: &str,
    arguments: &[Value],
    session: &mut Session<'_>,
) -> Result<Value, SqlError> {
    // `concat` ignores NULL; every other function returns NULL if an argument is NULL.
    if name == "concat" {
        return join_texts(&arguments.iter().map(Value::text).collect::<Vec<_>>(), "");
    }
    if arguments.iter().any(Value::is_null) {
        return Ok(Value::Null);
    }

    if let Some(Value::Text(text)) = arguments.first()
        && let Some(result) = eval_text_function(name, text, &arguments[1..])
    {
        return result;
    }

    Ok(match name {
        "abs" => match &arguments[0] {
            Value::Integer(own) => SqlType::Big.checked_integer(own.checked_abs())?,
            Value::Float(own) => Value::Float(own.abs()),
            other if other.to_float() < 0.0 => Value::Decimal(other.to_decimal().negated()),
            other => other.clone(),
        },
        "round" => Value::Decimal(arguments[0].to_decimal().rounded_to(integer_at(arguments, 1))?),
        "ceil" | "floor" => {
            Value::Decimal(arguments[0].to_decimal().ceil_or_floor(name == "ceil")?)
        }
        "sqrt" if arguments[0].to_float() < 0.0 => {
            return Err(SqlError::new("cannot take square root of a negative number"));
        }
        "sqrt" => Value::Float(libm::sqrt(arguments[0].to_float())),
        // 53 bits, the precision of an `f64`.
        "random" => Value::Float((session.random() >> 11) as f64 / (1_u64 << 53) as f64),
        "now" | "current_timestamp" | "clock_timestamp" | "localtimestamp" => {
            Value::Timestamp(session.now)
        }
        "current_date" => Value::Date(super::time::timestamp_to_date(session.now)),
        "version" => text_value(&session.version),
        "current_user" | "session_user" | "user" => text_value(&session.user),
        "current_database" | "current_catalog" => text_value(&session.database),
        "current_schema" => text_value("public"),
        "gen_random_uuid" => text_value(&random_uuid(session)),
        "pg_sleep" => {
            // The time passes afterwards, as a delay of the response.
            session.slept_micros = session
                .slept_micros
                .saturating_add((arguments[0].to_float().clamp(0.0, 1e9) * 1e6) as u64);
            text_value("")
        }
        "pg_is_in_recovery" => Value::Boolean(false),
        "pg_reload_conf" => {
            session.wants_reload = true;
            Value::Boolean(true)
        }
        "pg_backend_pid" => Value::Integer(
            session.settings.get("pid").and_then(|pid| pid.parse().ok()).unwrap_or(0),
        ),
        "nextval" => Value::Integer(session.nextval(arguments[0].text())?),
        "setval" => {
            session.current_database_mut().sequences.insert(
                arguments[0].text().trim_start_matches("public.").to_owned(),
                integer_at(arguments, 1),
            );
            arguments[1].clone()
        }
        "currval" => {
            let last = session.current_database().sequences.get(arguments[0].text()).copied();
            last.map(Value::Integer).ok_or_else(|| {
                SqlError::new(format!("relation \"{}\" does not exist", arguments[0].text()))
            })?
        }
        "pg_database_size" => {
            let name = arguments[0].text();
            let database = session.cluster.databases.get(name);
            let database = database
                .ok_or_else(|| SqlError::new(format!("database \"{name}\" does not exist")))?;
            Value::Integer(i64::try_from(EMPTY_DATABASE_SIZE + database.size()).unwrap_or(i64::MAX))
        }
        "pg_relation_size" | "pg_total_relation_size" => Value::Integer(
            i64::try_from(session.table(arguments[0].text())?.size()).unwrap_or(i64::MAX),
        ),
        "pg_size_pretty" => text_value(&size_pretty(integer_at(arguments, 0))),
        _ => return Err(SqlError::not_modelled(&format!("the function {name}"))),
    })
}

fn text_value(text: &str) -> Value {
    Value::Text(text.into())
}

/// A letter whose capital is several letters, such as `ß`, stays as it is.
fn single_uppercase(letter: char, mut changed: std::char::ToUppercase) -> char {
    changed.next().filter(|_| changed.next().is_none()).unwrap_or(letter)
}

/// `None` if `name` is not a text function.
fn eval_text_function(name: &str, text: &str, rest: &[Value]) -> Option<Result<Value, SqlError>> {
    let text: String = match name {
        // The C library maps each character to exactly one character.
        "upper" => {
            text.chars().map(|letter| single_uppercase(letter, letter.to_uppercase())).collect()
        }
        "lower" => text.to_lowercase(),
        "initcap" => initcap(text),
        "length" | "char_length" => {
            return Some(Ok(Value::Integer(
                i64::try_from(text.chars().count()).unwrap_or(i64::MAX),
            )));
        }
        "btrim" => text.trim_matches(' ').into(),
        "ltrim" => text.trim_start_matches(' ').into(),
        "rtrim" => text.trim_end_matches(' ').into(),
        "reverse" => text.chars().rev().collect(),
        "left" => text.chars().take(piece_length(text, integer_at(rest, 0))).collect(),
        "right" => {
            let skipped = text.chars().count() - piece_length(text, integer_at(rest, 0));
            text.chars().skip(skipped).collect()
        }
        "repeat" => {
            let count = usize::try_from(integer_at(rest, 0)).unwrap_or(0);
            if let Err(error) = check_length(count.saturating_mul(text.len())) {
                return Some(Err(error));
            }
            text.repeat(count)
        }
        "replace" if rest[0].text().is_empty() => text.into(),
        "replace" => {
            let parts: Vec<&str> = text.split(rest[0].text()).collect();
            return Some(join_texts(&parts, rest[1].text()));
        }
        "substr" if rest.len() > 1 && integer_at(rest, 1) < 0 => {
            return Some(Err(SqlError::new("negative substring length not allowed")));
        }
        "substr" => {
            // Positions count from 1, and those before the text use up the length too.
            let from = integer_at(rest, 0);
            let to =
                if rest.len() > 1 { from.saturating_add(integer_at(rest, 1)) } else { i64::MAX };
            text.chars()
                .zip(1..)
                .filter(|(_, at)| (from..to).contains(at))
                .map(|(letter, _)| letter)
                .collect()
        }
        _ => return None,
    };
    Some(Ok(Value::Text(text.into())))
}

/// `pg_size_pretty`. Source: `size_pretty_units` in `dbsize.c`: a unit is used up to ten times the
/// next one.
fn size_pretty(bytes: i64) -> String {
    let mut size = bytes;
    let mut unit = "bytes";
    for next in ["kB", "MB", "GB", "TB"] {
        if size.abs() < 10 * 1_024 {
            break;
        }
        size = size.saturating_add(512 * size.signum()) / 1_024;
        unit = next;
    }
    format!("{size} {unit}")
}

/// An integer argument; 0 if it was left out.
fn integer_at(arguments: &[Value], index: usize) -> i64 {
    arguments.get(index).and_then(Value::to_integer).unwrap_or(0)
}

/// The characters that `left` and `right` return. A negative count means all but that many.
fn piece_length(text: &str, count: i64) -> usize {
    let length = text.chars().count();
    let size = usize::try_from(count.unsigned_abs()).unwrap_or(usize::MAX);
    if count < 0 { length.saturating_sub(size) } else { size.min(length) }
}

fn initcap(text: &str) -> String {
    let mut changed = String::new();
    let mut starts_word = true;
    for c in text.chars() {
        changed.push(if starts_word { c.to_ascii_uppercase() } else { c.to_ascii_lowercase() });
        starts_word = !c.is_alphanumeric();
    }
    changed
}

/// A version 4 UUID: the version digit is 4, and the variant digit is 8 to b.
fn random_uuid(session: &mut Session<'_>) -> String {
    let high = session.random();
    let low = session.random();
    let hex = format!("{high:016x}{low:016x}");
    let variant = 8 + (low >> 62);
    format!(
        "{}-{}-4{}-{variant:x}{}-{}",
        &hex[..8],
        &hex[8..12],
        &hex[13..16],
        &hex[17..20],
        &hex[20..]
    )
}
