//! A table of texts, which each face lays out for its own width.

use schemars::JsonSchema;
use serde::Serialize;

use super::report::Sentence;
use crate::symbols::Meaning;
use crate::text::{cut, fit, width};

const HEADING_LINES_MAX: usize = 3;

/// The first cell of a row names it. A row that has no other cell is a heading.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "ResultTable")]
pub struct Table {
    pub headings: Vec<String>,
    pub rows: Vec<Vec<Sentence>>,
}

impl Table {
    /// Those of the columns, if a heading may take about so many lines.
    fn widths(&self, lines: usize, columns: usize) -> Vec<usize> {
        Vec::from_iter(self.headings.iter().enumerate().map(|(index, heading)| {
            let cells =
                self.rows.iter().filter(|row| row.len() > 1).map(|row| width(&row[index].text));
            let words = heading.split(' ').map(width).chain([width(heading).div_ceil(lines)]);
            cells.chain(words).fold(0, usize::max).min((columns / 2).saturating_sub(2))
        }))
    }

    /// Each line in parts of one colour. Columns that do not fit go into a further block below.
    #[must_use]
    pub fn lines(&self, columns: usize, ellipsis: &str) -> Vec<Vec<Sentence>> {
        let mut choices = (1..HEADING_LINES_MAX).map(|lines| self.widths(lines, columns));
        let fitting =
            choices.find(|widths| widths.iter().map(|it| it + 2).sum::<usize>() <= columns);
        let widths = fitting.unwrap_or_else(|| self.widths(HEADING_LINES_MAX, columns));

        let mut blocks = vec![vec![0]];
        for index in 1..widths.len() {
            let last = blocks.last_mut().expect("there is one from the start");
            if last.iter().chain([&index]).map(|it| widths[*it] + 2).sum::<usize>() <= columns {
                last.push(index);
            } else {
                blocks.push(vec![0, index]);
            }
        }

        let mut lines = Vec::new();
        for block in blocks {
            let line = |cell: &dyn Fn(usize) -> Sentence| {
                let mut parts = Vec::from_iter(block.iter().map(|index| {
                    let Sentence { text, meaning } = cell(*index);
                    Sentence::new(format!("  {}", fit(&text, widths[*index], ellipsis)), meaning)
                }));
                while parts.pop_if(|it| it.text.trim().is_empty()).is_some() {}
                if let Some(last) = parts.last_mut() {
                    last.text.truncate(last.text.trim_end().len());
                }
                parts
            };

            let heading = |index: usize| wrapped(&self.headings[index], widths[index]);
            for from_below in
                (0..block.iter().map(|it| heading(*it).len()).fold(0, usize::max)).rev()
            {
                lines.push(line(&|index| {
                    Sentence::new(
                        heading(index).into_iter().nth_back(from_below).unwrap_or_default(),
                        Meaning::Accent,
                    )
                }));
            }
            for row in &self.rows {
                if let [only] = &row[..] {
                    lines.push(vec![Sentence::new(
                        cut(&only.text, columns, ellipsis),
                        only.meaning,
                    )]);
                    continue;
                }
                let cell = |index: usize| wrapped(&row[index].text, widths[index]);
                for part in 0..block.iter().map(|it| cell(*it).len()).fold(0, usize::max) {
                    lines.push(line(&|index| {
                        Sentence::new(
                            cell(index).into_iter().nth(part).unwrap_or_default(),
                            row[index].meaning,
                        )
                    }));
                }
            }
            lines.push(Vec::new());
        }
        lines
    }
}

fn wrapped(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(last) if width(last) + width(word) < columns => last.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}
