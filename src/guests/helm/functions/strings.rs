//! Functions that cut, join and quote strings and paths.

use podlab_gotemplate::Parameter::{Any, Int, String as Text};
use podlab_gotemplate::limits::{ITEM_BYTES, Limit};
use podlab_gotemplate::{Error, List, Map, Value, text};

use super::{Call, Function, Outcome, check_size, fixed, string_list, to_text, variadic};
use crate::path;

pub(super) const FUNCTIONS: &[Function] = &[
    fixed("hello", &[], |_| Ok("Hello!".into())),
    fixed("trim", &[Text], |c| Ok(c.text(0).trim().into())),
    fixed("trimAll", &[Text, Text], |c| {
        c.execution.spend(c.text(0).len().saturating_mul(c.text(1).len()) / ITEM_BYTES)?;
        Ok(c.text(1).trim_matches(|letter| c.text(0).contains(letter)).into())
    }),
    fixed("trimPrefix", &[Text, Text], |c| {
        Ok(c.text(1).strip_prefix(c.text(0)).unwrap_or(c.text(1)).into())
    }),
    fixed("trimSuffix", &[Text, Text], |c| {
        Ok(c.text(1).strip_suffix(c.text(0)).unwrap_or(c.text(1)).into())
    }),
    fixed("nospace", &[Text], |c| Ok(c.text(0).replace(char::is_whitespace, "").into())),
    fixed("contains", &[Text, Text], |c| Ok(c.text(1).contains(c.text(0)).into())),
    fixed("hasPrefix", &[Text, Text], |c| Ok(c.text(1).starts_with(c.text(0)).into())),
    fixed("hasSuffix", &[Text, Text], |c| Ok(c.text(1).ends_with(c.text(0)).into())),
    fixed("trunc", &[Int, Text], truncate),
    fixed("substr", &[Int, Int, Text], substring),
    fixed("repeat", &[Int, Text], |c| Ok(repeat(c.text(1), c.int(0))?.into())),
    fixed("indent", &[Int, Text], |c| Ok(indent(c)?.into())),
    fixed("nindent", &[Int, Text], |c| Ok(format!("\n{}", indent(c)?).into())),
    fixed("replace", &[Text, Text, Text], |c| Ok(replace(c.text(2), c.text(0), c.text(1))?.into())),
    fixed("plural", &[Text, Text, Int], |c| Ok(c.any(usize::from(c.int(2) != 1)).clone())),
    variadic("quote", &[], Any, |c| words(c, text::quote)),
    variadic("squote", &[], Any, |c| words(c, |word| format!("'{word}'"))),
    variadic("cat", &[], Any, |c| words(c, str::to_owned)),
    fixed("toString", &[Any], |c| Ok(to_text(c.any(0))?.into())),
    fixed("toStrings", &[Any], |c| string_list(&mut texts(c, 0)?.iter().map(String::as_str))),
    fixed("sortAlpha", &[Any], sort),
    fixed("join", &[Text, Any], join),
    fixed("splitList", &[Text, Text], |c| {
        string_list(&mut split(c.text(1), c.text(0), usize::MAX)?.into_iter())
    }),
    fixed("split", &[Text, Text], |c| Ok(numbered(&split(c.text(1), c.text(0), usize::MAX)?))),
    fixed("splitn", &[Text, Int, Text], |c| {
        let count = if c.int(1) < 0 { usize::MAX } else { c.count(1) };
        Ok(numbered(&split(c.text(2), c.text(0), count)?))
    }),
    fixed("base", &[Text], |c| Ok(path::base(c.text(0)).into())),
    fixed("dir", &[Text], |c| Ok(path::folder(c.text(0)).into())),
    fixed("clean", &[Text], |c| Ok(path::clean(c.text(0)).into())),
    fixed("ext", &[Text], |c| Ok(path::extension(c.text(0)).into())),
    fixed("isAbs", &[Text], |c| Ok(c.text(0).starts_with('/').into())),
];

fn truncate(call: &mut Call<'_, '_>) -> Outcome {
    let bytes = text::to_bytes(call.text(1));
    let count = usize::try_from(call.int(0).unsigned_abs()).unwrap_or(usize::MAX).min(bytes.len());
    let kept = if call.int(0) < 0 { &bytes[bytes.len() - count..] } else { &bytes[..count] };
    Ok(text::from_bytes(kept).into())
}

fn substring(call: &mut Call<'_, '_>) -> Outcome {
    let bytes = text::to_bytes(call.text(2));
    let start = call.count(0);
    let end = if call.int(1) < 0 { bytes.len() } else { call.count(1).min(bytes.len()) };

    match bytes.get(start..end) {
        Some(part) => Ok(text::from_bytes(part).into()),
        None => {
            Err(format!("runtime error: slice bounds out of range [{}:{end}]", call.int(0)).into())
        }
    }
}

fn repeat(text: &str, count: i64) -> Result<String, Error> {
    if count < 0 {
        return Err("strings: negative Repeat count".into());
    }

    let count = usize::try_from(count).unwrap_or(usize::MAX);
    check_size(count, text.len())?;
    Ok(text.repeat(count))
}

fn indent(call: &Call<'_, '_>) -> Result<String, Error> {
    let margin = repeat(" ", call.int(0))?;
    let rest = replace(call.text(1), "\n", &format!("\n{margin}"))?;
    Ok(margin + &rest)
}

fn replace(text: &str, old: &str, new: &str) -> Result<String, Limit> {
    check_size(text.matches(old).count(), new.len())?;
    Ok(text.replace(old, new))
}

/// The arguments that are not nil, each changed, with spaces between.
fn words(call: &Call<'_, '_>, change: fn(&str) -> String) -> Outcome {
    let mut words = Vec::new();
    let mut bytes = 0;
    for value in call.arguments.iter().filter(|value| !value.is_nil()) {
        let word = change(&to_text(value)?);
        bytes += word.len();
        check_size(bytes, 1)?;
        words.push(word);
    }
    Ok(words.join(" ").into())
}

/// A list, or one value, as strings; nil is left out.
pub(super) fn texts(call: &mut Call<'_, '_>, index: usize) -> Result<Vec<String>, Error> {
    let items = match call.deep(index)? {
        Value::List(list) => &list.items,
        other => std::slice::from_ref(other),
    };
    Ok(items.iter().filter(|item| !item.is_nil()).map(to_text).collect::<Result<_, _>>()?)
}

fn sort(call: &mut Call<'_, '_>) -> Outcome {
    if !matches!(call.any(0), Value::List(_)) {
        return Ok(Value::typed_list(List::STRINGS, vec![to_text(call.any(0))?.into()]));
    }

    let mut texts = texts(call, 0)?;
    podlab_engine::Sort::stable_sort(texts.as_mut_slice());
    string_list(&mut texts.iter().map(String::as_str))
}

fn join(call: &mut Call<'_, '_>) -> Outcome {
    let texts = texts(call, 1)?;
    check_size(texts.len(), call.text(0).len())?;
    Ok(texts.join(call.text(0)).into())
}

/// Go's `strings.SplitN`, in which an empty separator parts the characters.
fn split<'t>(text: &'t str, separator: &str, count: usize) -> Result<Vec<&'t str>, Limit> {
    check_size(text.matches(separator).count().min(count), ITEM_BYTES)?;
    if separator.is_empty() {
        return Ok(text
            .splitn(count.saturating_add(1), "")
            .filter(|part| !part.is_empty())
            .collect());
    }
    Ok(text.splitn(count, separator).collect())
}

/// The parts under the keys `_0`, `_1` and so on.
fn numbered(parts: &[&str]) -> Value {
    let map = Map::new(Map::STRINGS);
    for (index, part) in parts.iter().enumerate() {
        map.insert(&format!("_{index}"), (*part).into());
    }
    Value::Map(map)
}
