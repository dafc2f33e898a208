//! The language of `--set`: `a.b=1,c[0].d=x,e={y,z}`.
//!
//! Source: helm's `pkg/strvals`.

use serde_json::Value as Json;

use crate::encoding::{self, Table};
use crate::error::{Result, bail, error};
use crate::host::Files;

/// helm's own limits.
const LEVELS_MAX: usize = 30;
const INDEX_MAX: usize = 65_536;
/// podlab's: all the items that indexes make in one flag.
const ITEMS_MAX: usize = 4 * INDEX_MAX;

/// How the text after `=` is read.
#[derive(Clone, Copy)]
pub(super) enum Style<'f> {
    Typed,
    Text,
    Json,
    /// As the name of a file.
    File(&'f Files<'f>),
    /// All of it as one string, without escapes.
    Literal,
}

enum Step {
    Key(String),
    Index(usize),
}

pub(super) fn apply(text: &str, values: &mut Table, style: Style<'_>) -> Result<()> {
    let mut reader = Reader { rest: text, style, items: 0 };
    let mut root = Json::Object(std::mem::take(values));

    while !reader.rest.is_empty() {
        let steps = reader.path()?;
        let value = reader.value()?;
        let nameless =
            steps.iter().position(|step| matches!(step, Step::Key(key) if key.is_empty()));

        match nameless.map(|index| &steps[..index]) {
            None => *place(&mut root, &steps)? = value,
            // helm passes over an empty key, unless that leaves the table above it empty.
            Some(above @ [.., Step::Key(key)]) if place(&mut root, above)?.is_null() => {
                bail!("key map {key:?} has no value")
            }
            Some(_) => {}
        }
    }

    *values = encoding::into_table(root, "")?;
    Ok(())
}

/// The value at a path, which is made if it is not there.
fn place<'v>(root: &'v mut Json, steps: &[Step]) -> Result<&'v mut Json> {
    let mut value = root;
    for step in steps {
        if value.is_null() {
            *value = if matches!(step, Step::Key(_)) {
                Table::new().into()
            } else {
                Json::Array(Vec::new())
            };
        }

        value = match (step, value) {
            (Step::Key(key), Json::Object(table)) => table.entry(key).or_insert(Json::Null),
            (Step::Index(index), Json::Array(items)) => {
                items.resize(items.len().max(index + 1), Json::Null);
                &mut items[*index]
            }
            (_, other) => {
                let wanted = if matches!(step, Step::Key(_)) {
                    "map[string]interface {}"
                } else {
                    "[]interface {}"
                };
                bail!(
                    "unable to parse key: interface conversion: interface {{}} is {}, not {wanted}",
                    encoding::to_value(other).type_name()
                )
            }
        };
    }
    Ok(value)
}

struct Reader<'t> {
    rest: &'t str,
    style: Style<'t>,
    items: usize,
}

impl Reader<'_> {
    /// The text up to one of `stops`, and that stop. A backslash takes away the meaning of one.
    fn until(&mut self, stops: &str) -> (String, Option<char>) {
        let is_literal = matches!(self.style, Style::Literal);
        let mut letters = self.rest.chars();
        let mut text = String::new();

        let stop = loop {
            match letters.next() {
                Some(',') if is_literal => text.push(','),
                Some('\\') if !is_literal => text.extend(letters.next()),
                Some(letter) if !stops.contains(letter) => text.push(letter),
                stop => break stop,
            }
        };
        self.rest = letters.as_str();
        (text, stop)
    }

    /// Reads up to and with `=`.
    fn path(&mut self) -> Result<Vec<Step>> {
        let mut steps = Vec::new();
        loop {
            let (key, mut stop) = self.until("=[,.");
            match stop {
                None => bail!("key {key:?} has no value"),
                Some(',') => bail!("key {key:?} has no value (cannot end with ,)"),
                Some(_) => steps.push(Step::Key(key)),
            }

            while stop == Some('[') && steps.len() <= LEVELS_MAX + 1 {
                steps.push(Step::Index(self.index()?));
                let (extra, next) = self.until("[.=");
                if !extra.is_empty() {
                    bail!("unexpected data at end of array index: {extra:?}");
                }
                stop = next;
            }

            if steps.len() > LEVELS_MAX + 1 {
                bail!(
                    "value name nested level is greater than maximum supported nested level of \
                     {LEVELS_MAX}"
                );
            }
            if stop != Some('.') {
                return Ok(steps);
            }
        }
    }

    fn index(&mut self) -> Result<usize> {
        let (digits, Some(_)) = self.until("]") else { bail!("error parsing index: EOF") };
        let Ok(index) = digits.parse::<i64>() else {
            bail!("error parsing index: strconv.Atoi: parsing {digits:?}: invalid syntax")
        };
        if index < 0 {
            bail!("negative {index} index not allowed");
        }

        let Some(index) = usize::try_from(index).ok().filter(|index| *index <= INDEX_MAX) else {
            bail!("index of {index} is greater than maximum supported index of {INDEX_MAX}")
        };
        self.items += index;
        if self.items > ITEMS_MAX {
            bail!("podlab: the indexes of one flag may add up to {ITEMS_MAX}");
        }
        Ok(index)
    }

    fn value(&mut self) -> Result<Json> {
        match self.style {
            Style::Literal => return Ok(std::mem::take(&mut self.rest).into()),
            Style::Json => return self.json(),
            _ => {}
        }

        let Some(inside) = self.rest.strip_prefix('{') else {
            let (text, _) = self.until(",");
            return self.scalar(text);
        };

        self.rest = inside;
        let mut items = Vec::new();
        loop {
            let (text, Some(stop)) = self.until(",}") else {
                bail!("list must terminate with '}}'")
            };
            items.push(self.scalar(text)?);
            if stop == '}' {
                self.rest = self.rest.trim_prefix(',');
                return Ok(items.into());
            }
        }
    }

    fn json(&mut self) -> Result<Json> {
        let mut value = Json::Null;
        let mut rest = self.rest.trim_start();
        if !rest.starts_with(',') {
            let mut stream = serde_json::Deserializer::from_str(rest).into_iter();
            value = stream.next().unwrap_or(Ok(Json::Null)).map_err(error)?;
            rest = rest[stream.byte_offset()..].trim_start();
        }

        self.rest = rest.trim_prefix(',');
        Ok(encoding::with_floats(value))
    }

    fn scalar(&self, text: String) -> Result<Json> {
        Ok(match (self.style, text.to_ascii_lowercase().as_str()) {
            (Style::File(files), _) => String::from_utf8_lossy(&files.read_input(&text)?).into(),
            (Style::Typed, "true") => true.into(),
            (Style::Typed, "false") => false.into(),
            (Style::Typed, "null") => Json::Null,
            // `007` stays a string.
            (Style::Typed, _) if text == "0" || !text.starts_with('0') => {
                text.parse::<i64>().map_or(text.into(), Json::from)
            }
            _ => text.into(),
        })
    }
}
