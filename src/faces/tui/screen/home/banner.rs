//! The name and the promise at the top of home.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_model::KUBERNETES_VERSION;

use crate::screen_context::ScreenContext;
use crate::theme::{Glyphs, Meaning};
use crate::widget::text;

/// With fewer rows than this the banner has one line.
const LARGE_FROM_ROWS: u16 = 26;
const LETTERS: [&str; 3] =
    ["█▀█ █▀█ █▀▄ █   █▀█ █▀▄", "█▀▀ █ █ █ █ █   █▀█ █▀▄", "▀   ▀▀▀ ▀▀  ▀▀▀ ▀ ▀ ▀▀ "];

/// Its rows at the top of `area`.
pub(super) fn height(context: &ScreenContext<'_>, area: Rect) -> u16 {
    // The large banner is made of block characters.
    if area.height < LARGE_FROM_ROWS || context.theme.glyphs == Glyphs::Ascii { 1 } else { 5 }
}

pub(super) fn draw(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    let tagline = context.text("home-tagline");
    let version = format!("Kubernetes {KUBERNETES_VERSION}");
    if height(context, area) == 1 {
        let pieces = vec![
            (" podlab ".to_owned(), Meaning::Accent),
            (format!(" {tagline} "), Meaning::Text),
            (format!(" {version}"), Meaning::Muted),
        ];
        return text::put(buffer, area, 0, &context.spans(pieces));
    }

    let words = [
        (tagline, Meaning::Text),
        (context.text("home-promise"), Meaning::Muted),
        (version, Meaning::Muted),
    ];
    for (row, (letters, (words, meaning))) in (1..).zip(LETTERS.into_iter().zip(words)) {
        text::put_at(buffer, area, (2, row), letters, context.style(Meaning::Accent));
        text::put_at(buffer, area, (28, row), &words, context.style(meaning));
    }
}
