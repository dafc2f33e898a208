//! A bar that shows how much of something is used.

use crate::symbols::{Meaning, Symbols};

/// A bar of this many columns, filled by the share of `used` in `hard`.
#[must_use]
pub fn bar(symbols: Symbols, used: u64, hard: u64, columns: usize) -> String {
    // Block characters come in eighths of a column.
    let eighths = if hard == 0 {
        0
    } else {
        (u128::from(used) * columns as u128 * 8 / u128::from(hard)) as usize
    };
    let eighths = eighths.min(columns * 8);
    let full = eighths / 8;
    let rest = eighths % 8;

    let mut out = symbols.pick("█", "#").repeat(full);
    if full < columns && rest > 0 {
        out.push_str(symbols.pick(
            ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][rest],
            if rest >= 4 { "=" } else { "-" },
        ));
    }
    let drawn = full + usize::from(full < columns && rest > 0);
    out.push_str(&symbols.pick("░", ".").repeat(columns - drawn));
    out
}

/// From 80 % on a warning, from 100 % on bad.
#[must_use]
pub fn meaning(used: u64, hard: u64) -> Meaning {
    if used == 0 {
        Meaning::Good
    } else if used >= hard {
        Meaning::Bad
    } else if used.saturating_mul(10) >= hard.saturating_mul(8) {
        Meaning::Warning
    } else {
        Meaning::Good
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::symbols::Glyphs;

    #[test]
    fn a_bar_is_always_as_wide_as_asked() {
        let symbols = Symbols { glyphs: Glyphs::Ascii, has_tints: false };
        assert_eq!(bar(symbols, 1, 2, 4), "##..");
        assert_eq!(bar(symbols, 9, 2, 4), "####");
        assert_eq!(bar(symbols, 1, 0, 4), "....");
        assert_eq!(meaning(9, 10), Meaning::Warning);
        assert_eq!(meaning(10, 10), Meaning::Bad);
    }
}
