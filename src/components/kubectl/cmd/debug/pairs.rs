//! The flags of `kubectl debug` that hold `key=value` pairs.
//!
//! Source: `string_to_string.go` of `spf13/pflag`.

use podlab_engine::SortedMap;

use crate::failure::Failure;
use crate::flags::List;

/// Of two pairs with one key, the later one counts.
pub(super) type Pairs = SortedMap<String, String>;

pub(super) fn parse(flag: &str, values: &List) -> Result<Pairs, Failure> {
    let mut pairs = Pairs::new();
    for text in values.all() {
        for pair in split(text) {
            let Some((key, value)) = pair.split_once('=') else {
                return Err(Failure::client(format!(
                    "invalid argument {text:?} for \"--{flag}\" flag: {pair} must be formatted as \
                     key=value\nSee 'kubectl debug --help' for usage."
                )));
            };
            pairs.insert(key.to_owned(), value.to_owned());
        }
    }
    Ok(pairs)
}

/// A single pair may have commas. Several are a line of CSV, where such a pair needs quotes.
fn split(text: &str) -> Vec<String> {
    if text.matches('=').count() <= 1 {
        return vec![text.trim_matches('"').to_owned()];
    }

    let mut is_quoted = false;
    let fields = text.split(|ch| {
        is_quoted ^= ch == '"';
        ch == ',' && !is_quoted
    });
    let unquote = |field: &str| match field.strip_circumfix('"', '"') {
        Some(inner) => inner.replace("\"\"", "\""),
        None => field.to_owned(),
    };
    fields.map(unquote).collect()
}
