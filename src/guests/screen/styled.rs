//! Reads a line of another program's output, in which escape sequences may set colours.

use crate::grid::Style;
use crate::key::ESCAPE;

/// The characters of a line with their styles. `style` is the one at its start, and then the one at
/// its end. Other sequences than those for styles stay in the text.
pub(crate) fn interpret(mut line: &[char], style: &mut Style) -> Vec<(char, Style)> {
    let mut letters = Vec::with_capacity(line.len());
    while let Some((&letter, rest)) = line.split_first() {
        line = rest;
        if letter == ESCAPE
            && let ['[', rest @ ..] = line
        {
            let count = rest.iter().take_while(|it| it.is_ascii_digit() || **it == ';').count();
            // grep follows each colour with "erase to the end of the line".
            if let Some(last @ ('m' | 'K')) = rest.get(count) {
                if *last == 'm' {
                    style.select(&rest[..count].iter().collect::<String>());
                }
                line = &rest[count + 1..];
                continue;
            }
        }
        letters.push((letter, *style));
    }
    letters
}
