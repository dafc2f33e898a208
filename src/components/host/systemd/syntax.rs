//! The lines, words, variables and spans of time in systemd's files and options.
//!
//! Source: systemd.syntax(7), systemd.time(7), and `EnvironmentFile=` in systemd.exec(5).

use podlab_engine::{SimDuration, SortedMap};

/// The lines that are no comments, each with its number. A `\` at the end continues one.
pub(super) fn logical_lines(text: &str) -> Vec<(usize, String)> {
    let mut lines = Vec::new();
    let mut begun = String::new();
    for (index, line) in text.lines().chain([""]).map(str::trim).enumerate() {
        if line.starts_with(['#', ';']) {
            continue;
        }
        if let Some(start) = line.strip_suffix('\\') {
            begun += &format!("{start} ");
            continue;
        }

        let whole = std::mem::take(&mut begun) + line;
        if !whole.trim().is_empty() {
            lines.push((index + 1, whole.trim().to_owned()));
        }
    }
    lines
}

/// Splits at spaces outside of quotes. `None` if a quote is not closed.
pub(super) fn split_words(text: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut quote = None;
    let mut letters = text.chars();
    while let Some(letter) = letters.next() {
        match (letter, quote) {
            ('\\', _) => word.get_or_insert_default().extend(letters.next()),
            ('"' | '\'', None) => {
                quote = Some(letter);
                word.get_or_insert_default();
            }
            (_, Some(open)) if letter == open => quote = None,
            (_, None) if letter.is_whitespace() => words.extend(word.take()),
            _ => word.get_or_insert_default().push(letter),
        }
    }

    words.extend(word);
    quote.is_none().then_some(words)
}

pub(super) fn is_variable(name: &str) -> bool {
    name.starts_with(|first: char| !first.is_ascii_digit())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

/// The variables of an environment file. It is no script: `export` makes a line invalid.
pub(super) fn assignments(text: &str) -> Vec<(String, String)> {
    let mut variables = Vec::new();
    for (_, line) in logical_lines(text) {
        let Some((name, value)) = line.split_once('=') else { continue };
        if !is_variable(name.trim()) {
            continue;
        }

        // Quotes count only at the start of a value.
        let value = value.trim();
        let value = match value.chars().next().filter(|first| ['"', '\''].contains(first)) {
            Some(quote) => {
                let inner = &value[1..];
                inner.trim_suffix(quote).replace("\\\"", "\"")
            }
            None => value.to_owned(),
        };
        variables.push((name.trim().to_owned(), value));
    }
    variables
}

/// Replaces each `${NAME}`.
pub(super) fn substitute(word: &str, variables: &SortedMap<String, String>) -> String {
    let mut result = String::new();
    let mut rest = word;
    while let Some((before, after)) = rest.split_once("${")
        && let Some((name, tail)) = after.split_once('}')
    {
        result += before;
        result += variables.get(name).map_or("", String::as_str);
        rest = tail;
    }
    result + rest
}

/// `10`, `5min`, `1h 30m` or `2 minutes`.
pub(crate) fn parse_span(text: &str) -> Option<SimDuration> {
    let mut rest = text.trim();
    let mut millis = 0_u64;
    loop {
        let digits = rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len());
        let number: u64 = rest[..digits].parse().ok()?;
        let tail = rest[digits..].trim_start();
        let letters = tail.find(|letter: char| !letter.is_alphabetic()).unwrap_or(tail.len());
        let unit = match &tail[..letters] {
            "ms" | "msec" => 1,
            "" | "s" | "sec" | "second" | "seconds" => 1_000,
            "m" | "min" | "minute" | "minutes" => 60_000,
            "h" | "hr" | "hour" | "hours" => 3_600_000,
            "d" | "day" | "days" => 86_400_000,
            "w" | "week" | "weeks" => 604_800_000,
            _ => return None,
        };

        millis = millis.checked_add(number.checked_mul(unit)?)?;
        rest = tail[letters..].trim_start();
        if rest.is_empty() {
            // Half of the range, so that it can be added to any time.
            return millis.checked_mul(2_000).map(|_| SimDuration::from_millis(millis));
        }
    }
}

/// `1min 5s`. Source: `format_timestamp_relative_full` in systemd's `time-util.c`.
pub(super) fn format_age(age: SimDuration) -> String {
    let seconds = age.as_secs();
    let minutes = seconds / 60;
    let hours = minutes / 60;
    match (hours, minutes, seconds) {
        (48.., ..) => format!("{} days", hours / 24),
        (25.., ..) => format!("1 day {}h", hours - 24),
        (6.., ..) => format!("{hours}h"),
        (1.., ..) => format!("{hours}h {}min", minutes % 60),
        (_, 5.., _) => format!("{minutes}min"),
        (_, 1.., _) => format!("{minutes}min {}s", seconds % 60),
        (.., 1..) => format!("{seconds}s"),
        _ => format!("{}ms", age.as_millis()),
    }
}
