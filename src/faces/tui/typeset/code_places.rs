//! Finds the code of a sentence again after the sentence was wrapped.
//!
//! Wrapping only drops and adds blanks, so the n-th other character is the same before and after.

use std::ops::Range;

use unicode_width::UnicodeWidthChar;

use super::line_wrap::Piece;
use super::passage::Place;

/// The places of `pieces[index]` in `rows`, which are those pieces wrapped. The first row has the
/// number `first_row`, and all are indented by `indent` columns.
pub(super) fn find(
    pieces: &[Piece],
    index: usize,
    rows: &[Vec<Piece>],
    (first_row, indent): (usize, usize),
) -> Vec<Place> {
    let start: usize = pieces[..index].iter().map(ink).sum();
    let wanted = start..start + ink(&pieces[index]);

    let mut seen = 0;
    let mut places = Vec::new();
    for (row, pieces) in (first_row..).zip(rows) {
        let mut columns: Option<Range<usize>> = None;
        let mut column = indent;
        for letter in pieces.iter().flat_map(|(text, _)| text.chars()) {
            let end = column + letter.width().unwrap_or(0);
            if !letter.is_whitespace() {
                if wanted.contains(&seen) {
                    columns.get_or_insert(column..end).end = end;
                }
                seen += 1;
            }
            column = end;
        }
        places.extend(columns.map(|columns| Place { line: 0, row, columns }));
    }
    places
}

fn ink((text, _): &Piece) -> usize {
    text.chars().filter(|letter| !letter.is_whitespace()).count()
}
