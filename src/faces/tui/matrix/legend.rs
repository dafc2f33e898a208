//! What the marks of the picture mean.

use ratatui::text::{Line, Span};

use podlab_app::picture::ink::{self, Ink};
use podlab_app::picture::legend::MARKS;
use podlab_app::text;

use crate::matrix::palette::InkStyle;
use crate::screen_context::ScreenContext;

pub(crate) fn lines(context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
    let mut lines: Vec<Line<'static>> = Vec::new();
    for (mark, id) in MARKS {
        let words = format!("{} {}  ", ink::symbol(context.symbols, mark), context.text(id));
        let fits = |line: &&mut Line<'_>| line.width() + text::width(words.trim_end()) <= columns;
        let span = Span::styled(words.clone(), Ink::of(mark).style(context.theme));
        match lines.last_mut().filter(fits) {
            Some(line) => line.push_span(span),
            None => lines.push(span.into()),
        }
    }
    lines
}
