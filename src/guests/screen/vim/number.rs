//! ctrl-a and ctrl-x. Source: `:help CTRL-A`, `:help nrformats`.

use std::ops::Range;

use super::Vim;
use super::error::{Error, Outcome};
use super::operator::Region;
use crate::glyph::{chars, string};
use crate::text::at;

/// The next number from `column`, with a prefix like `0x` but without its sign, and its radix.
fn find(line: &[char], column: usize, knows_octal: bool) -> Option<(Range<usize>, u32)> {
    let mut start = 0;
    while start < line.len() {
        let (prefix, radix) = match line[start..] {
            ['0', 'x' | 'X', digit, ..] if digit.is_ascii_hexdigit() => (2, 16),
            ['0', 'b' | 'B', '0' | '1', ..] => (2, 2),
            _ => (0, 10),
        };
        let end = start
            + prefix
            + line[start + prefix..].iter().take_while(|it| it.is_digit(radix)).count();
        if end > start && end > column {
            let digits = &line[start..end];
            let is_octal = knows_octal
                && matches!(digits, ['0', _, ..])
                && digits.iter().all(|it| it.is_digit(8));
            return Some((start..end, if is_octal { 8 } else { radix }));
        }
        start = end.max(start + 1);
    }
    None
}

/// The columns of the next number, and what it becomes.
fn added(
    line: &[char],
    column: usize,
    amount: i64,
    knows_octal: bool,
) -> Option<(Range<usize>, String)> {
    let (mut columns, radix) = find(line, column, knows_octal)?;
    let text = string(&line[columns.clone()]);
    let (prefix, digits) = text.split_at(match radix {
        10 => 0,
        8 => 1,
        _ => 2,
    });
    let value = u64::from_str_radix(digits, radix).unwrap_or(u64::MAX);
    let width = digits.len();

    let sum = value.wrapping_add_signed(amount);
    let is_capital =
        text.chars().rfind(char::is_ascii_alphabetic).is_some_and(|it| it.is_uppercase());
    let text = match radix {
        2 => format!("{prefix}{sum:0width$b}"),
        8 => format!("{prefix}{sum:0width$o}"),
        16 if is_capital => format!("{prefix}{sum:0width$X}"),
        16 => format!("{prefix}{sum:0width$x}"),
        _ => {
            let is_negative = line[..columns.start].ends_with(&['-']);
            columns.start -= usize::from(is_negative);
            let sum = i128::from(value) * if is_negative { -1 } else { 1 } + i128::from(amount);
            // Zeros in front stay, unless they would make the number octal.
            let width = if digits.starts_with('0') && !knows_octal { width } else { 0 };
            format!("{}{:0width$}", if sum < 0 { "-" } else { "" }, sum.unsigned_abs())
        }
    };
    Some((columns, text))
}

fn signed(count: usize, is_addition: bool) -> i64 {
    if is_addition { count as i64 } else { -(count as i64) }
}

impl Vim {
    pub(super) fn add_to_number(&mut self, is_addition: bool, count: usize) -> Outcome {
        let found = added(
            &self.line(),
            self.cursor.column,
            signed(count, is_addition),
            self.options.knows_octal,
        );
        let (columns, text) = found.ok_or(Error::Beep)?;
        self.replace_columns(columns.start, columns.end, &chars(&text));
        self.cursor.column -= 1;
        Ok(())
    }

    /// Changes the first number in each line. With `grows` each one changes more than the last.
    pub(super) fn add_in_region(
        &mut self,
        region: Region,
        is_addition: bool,
        count: usize,
        grows: bool,
    ) -> Outcome {
        let step = signed(count, is_addition);
        let mut amount = step;
        for index in self.cursor.line..=region.last_line() {
            let part = self.columns_in(region, index);
            let found =
                added(&self.text.line(index)[part.clone()], 0, amount, self.options.knows_octal);
            if let Some((columns, text)) = found {
                let start = at(index, part.start + columns.start);
                self.replace(start, at(index, part.start + columns.end), &[chars(&text).into()]);
                amount += if grows { step } else { 0 };
            }
        }
        Ok(())
    }
}
