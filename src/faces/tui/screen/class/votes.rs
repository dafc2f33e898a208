//! Draws [`votes`](podlab_app::screen::class::votes) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::screen::Screen;
use podlab_app::screen::class::votes::{BAR_COLUMNS, VoteList, Votes};
use podlab_app::symbols::Meaning;

use crate::hit::HitAreas;
use crate::screen::{Cover, Draw};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

const COLUMNS: u16 = 76;
/// The frame, and a column of padding on each side.
const MARGINS: u16 = 4;

fn lines(context: &ScreenContext<'_>, columns: u16) -> Vec<Line<'static>> {
    let Some(votes) = Votes::of(context) else { return Vec::new() };
    let width = usize::from(columns.saturating_sub(MARGINS));
    let padded = |text: &str, meaning| context.line(format!(" {text}"), meaning);

    let question = text::wrap(&votes.question, width);
    let mut lines = Vec::from_iter(question.iter().map(|line| padded(line, Meaning::Text)));
    lines.push(Line::default());
    for vote in &votes.options {
        let tally = format!("{:<BAR_COLUMNS$} {:>3}", vote.bar, vote.count);
        let indent = text::width(&tally);
        let option = text::wrap(&vote.option, width.saturating_sub(indent + 2));
        for (row, text) in option.iter().enumerate() {
            let tally = if row == 0 { tally.clone() } else { " ".repeat(indent) };
            let mut line = padded(&tally, Meaning::Accent);
            line.extend(context.line(format!("  {text}"), Meaning::Text));
            lines.push(line);
        }
    }
    lines.extend([Line::default(), padded(&votes.turnout, Meaning::Muted)]);
    lines
}

impl Draw for VoteList {
    fn cover(&self, context: &ScreenContext<'_>) -> Cover {
        let width = COLUMNS.min(context.body.width);
        Cover::Box { width, height: lines(context, width).len() as u16 + 2 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        text::put_lines(buffer, inside, &lines(context, area.width));
    }
}
