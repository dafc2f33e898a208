//! `cut`: selects fields (`-f`), characters (`-c`) or bytes (`-b`) of each line.

use super::invocation::Invocation;
use super::{Demand, Filter, print_line};

#[derive(Clone, Debug)]
pub(crate) struct Cut {
    pub(crate) unit: Unit,
    /// The first and last position of each selected range, counted from 1.
    pub(crate) ranges: Vec<(usize, usize)>,
    /// `-d`
    pub(crate) delimiter: char,
    /// `-s`: lines without a delimiter are left out.
    pub(crate) only_delimited: bool,
}

/// What the positions count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    Fields,
    Characters,
    Bytes,
}

impl Cut {
    /// The selected parts, in the order of the line, whatever that of the ranges.
    fn select<T>(&self, parts: impl Iterator<Item = T>) -> impl Iterator<Item = T> {
        let numbered = (1..).zip(parts);
        numbered.filter(|(position, _)| self.is_selected(*position)).map(|(_, part)| part)
    }

    fn is_selected(&self, position: usize) -> bool {
        self.ranges.iter().any(|&(first, last)| (first..=last).contains(&position))
    }
}

impl Filter for Cut {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let arguments = invocation.options("dfcb");
        let (unit, list) = [('f', Unit::Fields), ('c', Unit::Characters), ('b', Unit::Bytes)]
            .into_iter()
            .find_map(|(letter, unit)| Some((unit, arguments.value(letter)?)))
            .ok_or("no fields given")?;

        Ok(Self {
            unit,
            ranges: list.split(',').map(parse_range).collect(),
            delimiter: arguments.value('d').and_then(|text| text.chars().next()).unwrap_or('\t'),
            only_delimited: arguments.letters.contains('s'),
        })
    }

    fn on_input(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        let text = String::from_utf8_lossy(line);
        match self.unit {
            Unit::Bytes => {
                out.extend(self.select(line.iter()));
                out.push(b'\n');
            }
            Unit::Characters => print_line(self.select(text.chars()).collect::<String>(), out),
            Unit::Fields if text.contains(self.delimiter) => {
                let fields: Vec<&str> = self.select(text.split(self.delimiter)).collect();
                print_line(fields.join(&self.delimiter.to_string()), out);
            }
            Unit::Fields if self.only_delimited => {}
            // A line without a delimiter is printed whole, whichever fields are asked for.
            Unit::Fields => print_line(line, out),
        }
        Demand::More
    }
}

/// Parses `3`, `3-5`, `-5` or `3-`.
fn parse_range(text: &str) -> (usize, usize) {
    match text.split_once('-') {
        Some((first, last)) => (first.parse().unwrap_or(1), last.parse().unwrap_or(usize::MAX)),
        None => {
            let position = text.parse().unwrap_or(1);
            (position, position)
        }
    }
}
