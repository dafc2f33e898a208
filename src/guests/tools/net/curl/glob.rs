//! Expands `{a,b}` and `[1-9]` in a URL. Source: curl, `src/tool_urlglob.c`.

use std::net::Ipv6Addr;

use super::Error;

/// How many URLs one may stand for. podlab's own limit.
const URLS_MAX: usize = 10_000;

/// The URLs, with the last pattern varying fastest.
pub(super) fn expand(url: &str) -> Result<Vec<String>, Error> {
    let mut urls = vec![String::new()];
    let mut at = 0;

    while at < url.len() {
        let (choices, length) = next_part(&url[at..]).map_err(|(what, offset)| {
            let position = at + offset;
            Error::new(3, format!("{what} in URL position {position}:\n{url}\n{:>position$}", "^"))
        })?;
        if urls.len() * choices.len() > URLS_MAX {
            return Err(Error::new(3, format!("podlab expands a URL to at most {URLS_MAX}")));
        }

        urls = match &choices[..] {
            [only] => urls.into_iter().map(|start| start + only).collect(),
            _ => urls.iter().flat_map(|start| with_each(start, &choices)).collect(),
        };
        at += length;
    }
    Ok(urls)
}

fn with_each(start: &str, choices: &[String]) -> Vec<String> {
    choices.iter().map(|choice| format!("{start}{choice}")).collect()
}

/// The choices for the beginning of `text`, and its length. The error has an offset.
fn next_part(text: &str) -> Result<(Vec<String>, usize), (&'static str, usize)> {
    match text.as_bytes() {
        [b'\\', b'{' | b'}' | b'[' | b']', ..] => Ok((vec![text[1..2].to_owned()], 2)),
        [b'}' | b']', ..] => Err(("unmatched close brace/bracket", 1)),
        [b'{', ..] => match text.find('}') {
            None => Err(("unmatched brace", 1)),
            Some(1) => Err(("empty string within braces", 2)),
            Some(end) => Ok((text[1..end].split(',').map(str::to_owned).collect(), end + 1)),
        },
        [b'[', ..] => {
            let end = text.find(']').ok_or(("bad range", 1))?;
            let inner = &text[1..end];
            if inner.is_empty() || inner.parse::<Ipv6Addr>().is_ok() {
                return Ok((vec![text[..=end].to_owned()], end + 1));
            }
            Ok((range(inner).ok_or(("bad range", 2))?, end + 1))
        }
        _ => {
            let mut special = text.match_indices(['\\', '{', '}', '[', ']']).map(|(at, _)| at);
            let end = special.find(|at| *at > 0).unwrap_or(text.len());
            Ok((vec![text[..end].to_owned()], end))
        }
    }
}

/// `1-9`, `001-100:10` or `a-z`. It ends just after the limit.
fn range(text: &str) -> Option<Vec<String>> {
    let (bounds, step) = text.split_once(':').unwrap_or((text, "1"));
    let step = usize::from(step.parse::<u16>().ok().filter(|step| *step > 0)?);
    let (first, last) = bounds.split_once('-')?;

    let choices: Vec<String> = match (first.as_bytes(), last.as_bytes()) {
        (&[first], &[last]) if first.is_ascii_alphabetic() && last.is_ascii_alphabetic() => {
            (first..=last).step_by(step).map(|letter| char::from(letter).to_string()).collect()
        }
        _ => {
            let width = if first.starts_with('0') { first.len().min(20) } else { 0 };
            let numbers = (first.parse::<u64>().ok()?..=last.parse().ok()?).step_by(step);
            numbers.take(URLS_MAX + 1).map(|number| format!("{number:0width$}")).collect()
        }
    };
    (!choices.is_empty()).then_some(choices)
}
