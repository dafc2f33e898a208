//! The screen that a teacher shares, as text.

use podlab_classroom::protocol::{SharedScreen, StyledText};

#[must_use]
pub fn plain_text(screen: &SharedScreen) -> String {
    screen.iter().map(|row| plain_row(row)).collect::<Vec<_>>().join("\n")
}

fn plain_row(row: &[StyledText]) -> String {
    row.iter().map(|StyledText(text, ..)| text.replace(char::is_control, " ")).collect()
}
