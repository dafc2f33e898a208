//! A caption over an area: as the heading of a view's section, or in the frame of a box.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::symbols::border;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Block, Borders, Clear, Widget};

use podlab_app::symbols::{Glyphs, Meaning};

use super::text;
use crate::theme::{Surface, Theme};

const ASCII: border::Set<'static> = border::Set {
    top_left: "+",
    top_right: "+",
    bottom_left: "+",
    bottom_right: "+",
    vertical_left: "|",
    vertical_right: "|",
    horizontal_top: "-",
    horizontal_bottom: "-",
};

/// Whether a pane has the focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Focus {
    Here,
    Elsewhere,
}

impl Focus {
    pub(crate) fn here_if(has_focus: bool) -> Self {
        if has_focus { Self::Here } else { Self::Elsewhere }
    }
}

/// Draws a heading in the look of the lesson, and returns the area [`inside`] its margins.
pub(crate) fn section(
    buffer: &mut Buffer,
    area: Rect,
    theme: Theme,
    caption: &str,
    focus: Focus,
) -> Rect {
    let style = if focus == Focus::Here { theme.strong() } else { theme.style(Meaning::Text) };
    headed(buffer, area, theme, text::line(caption, style))
}

/// The same with a styled caption. It lies on a tinted band, or without tints before a rule.
pub(crate) fn headed(buffer: &mut Buffer, area: Rect, theme: Theme, mut caption: Line<'_>) -> Rect {
    let band = Rect { width: area.width.saturating_sub(1), height: area.height.min(1), ..area };
    caption.spans.insert(0, Span::raw(" "));
    if !theme.has_tints() {
        let rest = usize::from(band.width).saturating_sub(caption.width() + 1);
        let rule = format!(" {}", theme.pick("─", "-").repeat(rest));
        caption.push_span(Span::styled(rule, theme.style(Meaning::Frame)));
    }

    buffer.set_style(band, theme.surface(Surface::Sheet));
    text::put(buffer, band, 0, &caption);
    inside(area)
}

/// Draws a frame and returns the area inside.
pub(crate) fn frame(
    buffer: &mut Buffer,
    area: Rect,
    theme: Theme,
    caption: &str,
    focus: Focus,
) -> Rect {
    let (line, text) = match focus {
        Focus::Here => (theme.style(Meaning::FocusFrame), theme.style(Meaning::Accent)),
        Focus::Elsewhere => (theme.style(Meaning::Frame), theme.style(Meaning::Muted)),
    };
    framed(buffer, area, theme, &Line::from(Span::styled(caption.to_owned(), text)), line)
}

/// Draws a frame with a styled caption and returns the area inside.
pub(crate) fn framed(
    buffer: &mut Buffer,
    area: Rect,
    theme: Theme,
    caption: &Line<'_>,
    style: Style,
) -> Rect {
    bordered(buffer, area, theme, caption, style, Borders::ALL)
}

/// Draws a frame without its lower edge, for a box that continues below the screen.
pub(crate) fn open_below(
    buffer: &mut Buffer,
    area: Rect,
    theme: Theme,
    caption: &Line<'_>,
    style: Style,
) -> Rect {
    bordered(buffer, area, theme, caption, style, Borders::ALL ^ Borders::BOTTOM)
}

fn bordered(
    buffer: &mut Buffer,
    area: Rect,
    theme: Theme,
    caption: &Line<'_>,
    style: Style,
    borders: Borders,
) -> Rect {
    let set = if theme.glyphs == Glyphs::Ascii { ASCII } else { border::ROUNDED };
    let mut block = Block::bordered().borders(borders).border_set(set).border_style(style);
    if caption.width() > 0 {
        let mut caption = caption.clone();
        caption.spans.insert(0, Span::raw(" "));
        caption.spans.push(Span::raw(" "));
        block = block.title(caption);
    }
    let inside = block.inner(area);
    block.render(area, buffer);
    inside
}

/// Clears an area and draws a frame; returns the area inside.
pub(crate) fn popup(buffer: &mut Buffer, area: Rect, theme: Theme, caption: &str) -> Rect {
    // A wide character just left of the box would cover its edge.
    for row in area.top()..area.bottom() {
        let left = area.x.checked_sub(1).and_then(|column| buffer.cell_mut((column, row)));
        if let Some(cell) = left.filter(|cell| podlab_app::text::width(cell.symbol()) > 1) {
            cell.set_symbol(" ");
        }
    }

    Clear.render(area, buffer);
    frame(buffer, area, theme, caption, Focus::Here)
}

/// Writes into an empty pane what would fill it, below the row of a table's captions.
pub(crate) fn placeholder(buffer: &mut Buffer, inside: Rect, theme: Theme, message: &str) {
    for (row, line) in (2..).zip(text::wrap(message, usize::from(inside.width).saturating_sub(4))) {
        text::put_at(buffer, inside, (2, row), &line, theme.style(Meaning::Muted));
    }
}

/// A pane without a frame leaves its first row blank, if it has many.
pub(crate) fn below_margin(area: Rect) -> Rect {
    let margin = u16::from(area.height >= 20);
    Rect { y: area.y + margin, height: area.height - margin, ..area }
}

/// The area inside a frame, without drawing it.
#[must_use]
pub(crate) fn inside(area: Rect) -> Rect {
    Rect {
        x: area.x.saturating_add(1),
        y: area.y.saturating_add(1),
        width: area.width.saturating_sub(2),
        height: area.height.saturating_sub(2),
    }
}
