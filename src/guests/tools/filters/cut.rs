//! `cut`: selects fields (`-f`) or bytes (`-b`, `-c`) of each line. Neither GNU's nor busybox's
//! knows characters of several bytes.

use podlab_guest_common::escaped_bytes;
use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::{Demand, Filter};

#[derive(Clone, Debug)]
pub(crate) struct Cut {
    pub(crate) unit: Unit,
    /// The first and last position of each selected range, counted from 1.
    pub(crate) ranges: Vec<(usize, usize)>,
    /// `-d`
    pub(crate) delimiter: char,
    /// `-s`: lines without a delimiter are left out.
    pub(crate) only_delimited: bool,
    /// `--complement`
    pub(crate) is_inverted: bool,
    pub(crate) output_delimiter: Option<String>,
}

/// What the positions count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    Fields,
    Bytes,
}

impl Cut {
    fn is_selected(&self, position: usize) -> bool {
        let is_listed = self.ranges.iter().any(|&(first, last)| (first..=last).contains(&position));
        is_listed != self.is_inverted
    }

    /// Whether the output delimiter comes before a selected byte that is not the first.
    fn begins_range(&self, position: usize) -> bool {
        if self.is_inverted {
            return !self.is_selected(position - 1);
        }
        !self.ranges.iter().any(|&(first, last)| first < position && position <= last)
    }

    fn cut_bytes(&self, line: &[u8], out: &mut Vec<u8>) {
        let selected = (1..).zip(line).filter(|(position, _)| self.is_selected(*position));
        for (count, (position, byte)) in selected.enumerate() {
            if let Some(delimiter) = &self.output_delimiter
                && count > 0
                && self.begins_range(position)
            {
                out.extend_from_slice(delimiter.as_bytes());
            }
            out.push(*byte);
        }
    }

    fn cut_fields(&self, line: &str, out: &mut Vec<u8>) {
        let numbered = (1..).zip(line.split(self.delimiter));
        let selected = numbered.filter(|(position, _)| self.is_selected(*position));
        let fields: Vec<&str> = selected.map(|(_, field)| field).collect();
        let delimiter = self.output_delimiter.clone().unwrap_or_else(|| self.delimiter.into());
        escaped_bytes::encode(fields.join(&delimiter).as_bytes(), out);
    }
}

impl Filter for Cut {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let line = invocation.command_line()?;
        let mut lists = line.options.iter().filter(|given| ["-f", "-b", "-c"].contains(&given.key));
        let Some(list) = lists.next() else {
            return Err(invocation.misuse(match invocation.flavour {
                Flavour::Gnu => "you must specify a list of bytes, characters, or fields",
                Flavour::Busybox => "expected a list of bytes, characters, or fields",
            }));
        };
        if lists.next().is_some() {
            return Err(invocation.misuse("only one list may be specified"));
        }

        let unit = if list.key == "-f" { Unit::Fields } else { Unit::Bytes };
        let delimiter = line.value("-d");
        if invocation.flavour == Flavour::Gnu && delimiter.is_some_and(|text| text.len() > 1) {
            return Err(invocation.misuse("the delimiter must be a single character"));
        }
        if unit == Unit::Bytes && delimiter.is_some() {
            let text = "an input delimiter may be specified only when operating on fields";
            return Err(invocation.misuse(text));
        }

        let ranges = list.text().split([',', ' ']).map(|range| parse_range(range, unit));
        Ok(Self {
            unit,
            ranges: ranges.collect::<Result<_, _>>().map_err(|text| invocation.misuse(&text))?,
            delimiter: delimiter.map_or('\t', |text| text.chars().next().unwrap_or('\0')),
            only_delimited: line.has("-s"),
            is_inverted: line.has("--complement"),
            output_delimiter: line.value("--output-delimiter").map(str::to_owned),
        })
    }

    fn on_input(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        let text = escaped_bytes::decode(line);
        match self.unit {
            Unit::Bytes => self.cut_bytes(line, out),
            Unit::Fields if text.contains(self.delimiter) => self.cut_fields(&text, out),
            Unit::Fields if self.only_delimited => return Demand::More,
            // A line without a delimiter is printed whole, whichever fields are asked for.
            Unit::Fields => out.extend_from_slice(line),
        }
        out.push(b'\n');
        Demand::More
    }
}

/// Parses `3`, `3-5`, `-5` or `3-`.
fn parse_range(text: &str, unit: Unit) -> Result<(usize, usize), String> {
    let (first, last) = match text.split_once('-') {
        None => (parse_position(text, unit)?, parse_position(text, unit)?),
        Some(("", "")) => return Err("invalid range with no endpoint: -".to_owned()),
        Some(("", last)) => (1, parse_position(last, unit)?),
        Some((first, "")) => (parse_position(first, unit)?, usize::MAX),
        Some((first, last)) => (parse_position(first, unit)?, parse_position(last, unit)?),
    };
    if first <= last { Ok((first, last)) } else { Err("invalid decreasing range".to_owned()) }
}

fn parse_position(text: &str, unit: Unit) -> Result<usize, String> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    match (text.trim_start_matches('0'), rest, unit) {
        ("", _, Unit::Fields) => Err("fields are numbered from 1".to_owned()),
        ("", _, Unit::Bytes) => Err("byte/character positions are numbered from 1".to_owned()),
        (digits, "", _) => Ok(digits.parse().unwrap_or(usize::MAX)),
        (_, _, Unit::Fields) => Err(format!("invalid field value '{rest}'")),
        (_, _, Unit::Bytes) => Err(format!("invalid byte/character position '{rest}'")),
    }
}
