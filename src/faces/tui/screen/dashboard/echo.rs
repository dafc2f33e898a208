//! The shell while the cluster has the focus: the command behind the last action, and an invitation.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::dashboard::echo::Echo;
use podlab_app::symbols::Meaning;
use podlab_app::text::cut;

use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::text;

pub(crate) fn paint(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    Clear.render(area, buffer);
    buffer.set_style(area, context.theme.surface(Surface::Shell));
    let inside = area.inner(Margin::new(1, 0));
    let line = |prompt: &str, words: &str, meaning| {
        let room = usize::from(inside.width).saturating_sub(prompt.len());
        context.spans(vec![
            (prompt.to_owned(), Meaning::Muted),
            (cut(words, room, context.theme.ellipsis()), meaning),
        ])
    };

    let mut lines = Vec::new();
    let rows = usize::from(inside.height).saturating_sub(1);
    if let Some(Echo { command, output }) = context.active.and_then(Echo::of).filter(|_| rows > 0) {
        lines.push(line("$ ", &command, Meaning::Text));
        let shown = &output[output.len().saturating_sub(rows - 1)..];
        lines.extend(shown.iter().map(|words| line("", words, Meaning::Muted)));
    }
    lines.push(line("$ ", &context.text("dashboard-shell"), Meaning::Gone));

    let height = (lines.len() as u16).min(inside.height);
    text::put_lines(buffer, Rect { y: inside.bottom() - height, height, ..inside }, &lines);
}
