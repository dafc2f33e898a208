//! A sparkline: values over time, one column each.

use podlab_app::symbols::Glyphs;

use crate::theme::Theme;

const BARS: [&str; 8] = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"];
const ASCII: [&str; 8] = [".", ".", ":", ":", "+", "+", "#", "#"];

/// One character per value; `most` is a full block.
#[must_use]
pub(crate) fn bars(theme: Theme, values: &[u64], most: u64) -> Vec<&'static str> {
    let bars = if theme.glyphs == Glyphs::Ascii { ASCII } else { BARS };
    let symbols = values.iter().map(|value| {
        // Rounded up, so that only zero is blank.
        let height = if most == 0 { 0 } else { (value.min(&most) * 8).div_ceil(most) };
        match height as usize {
            0 => " ",
            eighths => bars[eighths - 1],
        }
    });
    symbols.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::theme::Colours;

    #[test]
    fn the_highest_value_is_a_full_block_and_nothing_is_blank() {
        let theme = Theme { colours: Colours::None, glyphs: Glyphs::Unicode };
        assert_eq!(bars(theme, &[0, 1, 4, 8], 8), [" ", "▁", "▄", "█"]);
    }
}
