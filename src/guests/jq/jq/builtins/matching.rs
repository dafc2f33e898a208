//! What `test`, `match`, `sub` and `splits` are made of. jq uses Oniguruma with Perl's syntax.

use podlab_guest_regex::perl::{Dialect, translate};
use podlab_guest_regex::{Budget, Captures, PatternError, Regex, Search};

use super::paths;
use crate::jq::error::{Error, Outcome};
use crate::json::{Array, Value};
use crate::limits::{Refusal, check_bytes};
use crate::pattern::{CharOffsets, Patterns};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::jq) enum Wanted {
    /// Whether there is a match.
    Any,
    /// An array with an object for each match.
    Details,
}

#[derive(Default)]
struct Flags {
    is_global: bool,
    skips_empty: bool,
    /// Those that are written into the expression.
    inline: String,
}

impl Flags {
    fn parse(given: &Value) -> Outcome<Self> {
        let letters = if given.is_null() { "" } else { string(given)? };

        let mut flags = Self::default();
        for letter in letters.chars() {
            match letter {
                'g' => flags.is_global = true,
                'n' => flags.skips_empty = true,
                'i' => flags.inline += "(?i)",
                'x' => flags.inline += "(?x)",
                // In Oniguruma, "multiline" lets a dot match a newline, and `s` is the default.
                'm' | 'p' => flags.inline += "(?s)",
                's' => {}
                'l' => return Err(Refusal::not_modelled("the regex flag `l`").into()),
                _ => return Err(Error::new(format!("{letters} is not a valid modifier string"))),
            }
        }
        Ok(flags)
    }
}

fn string(value: &Value) -> Outcome<&str> {
    value.as_str().ok_or_else(|| Error::about(value, "is not a string"))
}

/// The arguments are the expression and its flags.
pub(in crate::jq) fn run(
    wanted: Wanted,
    input: &Value,
    args: &[Value],
    patterns: &mut Patterns<Regex>,
) -> Outcome {
    let Some(text) = input.as_str() else {
        return Err(Error::about(input, "cannot be matched, as it is not a string"));
    };
    let pattern = string(&args[0])?;
    let flags = Flags::parse(&args[1])?;

    let dialect = if text.is_ascii() { Dialect::PerlOnAscii } else { Dialect::Perl };
    let mut translated = translate(pattern, dialect);
    translated.pattern.insert_str(0, &flags.inline);
    let regex = patterns.compile(&translated).map_err(|error| explain(pattern, error))?;

    // In Perl's syntax, `$` also matches before a newline that ends the text. The `regex` crate has
    // no such anchor, so the text is searched without that newline too, which takes no steps.
    let needs_chomped = !regex.backtracks() && translated.pattern.contains('$');
    let no_steps = &mut Budget::default();
    let mut chomped =
        text.strip_suffix('\n').filter(|_| needs_chomped).map(|text| regex.search(text, no_steps));
    let mut search = regex.search(text, &mut patterns.budget);

    let mut matches = Array::default();
    let mut offsets = CharOffsets::default();
    let mut from = 0;
    while let Some(captures) = earliest([Some(&mut search), chomped.as_mut()], from)? {
        let whole = captures.whole();
        from = match text[whole.end..].chars().next() {
            _ if !whole.is_empty() => whole.end,
            next => whole.end + next.map_or(1, char::len_utf8),
        };
        if whole.is_empty() && flags.skips_empty {
            continue;
        }
        if wanted == Wanted::Any {
            return Ok(true.into());
        }

        matches.push(details(&regex, &captures, text, &mut offsets));
        check_bytes(matches.bytes())?;
        if !flags.is_global {
            break;
        }
    }
    Ok(if wanted == Wanted::Any { false.into() } else { matches.into() })
}

fn earliest<'t>(
    searches: [Option<&mut Search<'t, '_>>; 2],
    from: usize,
) -> Outcome<Option<Captures<'t>>> {
    let mut earliest: Option<Captures<'t>> = None;
    for search in searches.into_iter().flatten() {
        let found = search.first_from(from).map_err(|_| Refusal::Backtracking)?;
        earliest = earliest.into_iter().chain(found).min_by_key(|it| it.whole().start);
    }
    Ok(earliest)
}

fn explain(pattern: &str, error: PatternError) -> Error {
    let failure = match error {
        PatternError::UnclosedGroup => "end pattern with unmatched parenthesis",
        PatternError::UnopenedGroup => "unmatched close parenthesis",
        PatternError::UnclosedClass => "premature end of char-class",
        PatternError::NothingToRepeat => "target of repeat operator is not specified",
        PatternError::NoSuchGroup => "invalid backref number/name",
        PatternError::NotModelled(feature) => return not_modelled(pattern, &feature),
        other => return not_modelled(pattern, &other.to_string()),
    };
    Error::new(format!("Regex failure: {failure}"))
}

fn not_modelled(pattern: &str, reason: &str) -> Error {
    Refusal::not_modelled(format!("the regex `{pattern}` ({reason})")).into()
}

fn details(regex: &Regex, captures: &Captures<'_>, text: &str, offsets: &mut CharOffsets) -> Value {
    let whole = captures.whole();
    let offset = Value::from(offsets.at(text, whole.start));

    let groups = regex.group_names().iter().enumerate().skip(1).map(|(number, name)| {
        // In an empty match, jq gives every group as empty, even one that took no part.
        let range = captures.range(if whole.is_empty() { 0 } else { number });
        let offset = range.as_ref().map_or((-1.0).into(), |it| offsets.at(text, it.start).into());
        let group = range.map(|range| &text[range]);
        let length = group.map_or(0, |group| group.chars().count());

        let mut members = [
            ("offset", offset),
            ("length", length.into()),
            ("string", group.map_or(Value::Null, Value::from)),
            ("name", name.as_deref().map_or(Value::Null, Value::from)),
        ];
        if length == 0 {
            members.swap(1, 2);
        }
        Value::object(&members)
    });

    Value::object(&[
        ("offset", offset),
        ("length", captures.text(0).chars().count().into()),
        ("string", captures.text(0).into()),
        ("captures", groups.collect()),
    ])
}

/// The parts of the input before, between and after an array of matches.
pub(super) fn split_at(input: Value, args: &[Value]) -> Outcome {
    let mut rest = string(&input)?.chars();
    let mut taken = 0;
    let mut gaps = Vec::new();

    for found in args[0].as_array().unwrap_or_default() {
        let offset = count(found, "offset")?.max(taken);
        gaps.push(rest.by_ref().take(offset - taken).collect::<String>().into());
        taken = offset + rest.by_ref().take(count(found, "length")?).count();
    }
    gaps.push(rest.as_str().into());
    Ok(gaps.into())
}

fn count(found: &Value, key: &str) -> Outcome<usize> {
    Ok(paths::get(found, &key.into())?
        .as_number()
        .map_or(0, |count| (count as i32).max(0) as usize))
}
