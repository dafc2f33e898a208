//! Help: every key of a screen, and the meaning of the symbols.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::ui_command::UiCommand;
use super::{Cover, Screen, ScreenName};
use crate::action::Action;
use crate::keymap::{self, Danger, Entry, Topic};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::typeset::markdown;
use crate::widget::{pane, scroll, text};

/// The width of an entry, and of its keys.
const ENTRY_WIDTH: usize = 34;
const KEY_WIDTH: usize = 8;

/// The keys of one screen.
pub struct Help {
    screen: ScreenName,
    top: usize,
}

impl Help {
    #[must_use]
    pub fn new(screen: ScreenName) -> Self {
        Self { screen, top: 0 }
    }

    fn lines(&self, context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
        let mut lines = Vec::new();
        let entries = keymap::on(self.screen);
        for topic in Topic::ALL {
            let keys = keys(entries.iter().filter(|entry| Topic::of(entry) == topic));
            if keys.is_empty() {
                continue;
            }
            if !lines.is_empty() {
                lines.push(Line::default());
            }
            lines.push(context.line(context.text(topic.caption()), Meaning::Accent));
            lines.extend(columns_of(context, &keys, columns));
        }

        lines.push(Line::default());
        lines.push(context.line(context.text("help-signs"), Meaning::Accent));
        let symbols = [
            (Meaning::Good, "sign-good"),
            (Meaning::Busy, "sign-busy"),
            (Meaning::Warning, "sign-warning"),
            (Meaning::Bad, "sign-bad"),
            (Meaning::Gone, "sign-gone"),
        ];
        let mut line = Line::default();
        for (meaning, id) in symbols {
            line.push_span(Span::styled(
                format!(" {} {}  ", context.theme.symbol(meaning), context.text(id)),
                context.style(meaning),
            ));
        }
        lines.push(line);

        lines.push(Line::default());
        lines.extend(markdown::lines(&context.text("help-concepts"), columns, context.theme));
        lines
    }
}

/// The actions, each with all its keys.
fn keys<'e>(entries: impl Iterator<Item = &'e Entry>) -> Vec<(String, &'e Entry)> {
    let mut keys: Vec<(String, &Entry)> = Vec::new();
    for entry in entries {
        let caption = entry.chord.caption();
        match keys
            .iter_mut()
            .find(|(_, known)| known.action == entry.action && known.hint == entry.hint)
        {
            Some((captions, _)) => *captions = format!("{captions} {caption}"),
            None => keys.push((caption, entry)),
        }
    }
    keys
}

fn columns_of(
    context: &ScreenContext<'_>,
    keys: &[(String, &Entry)],
    columns: usize,
) -> Vec<Line<'static>> {
    let per_row = (columns / ENTRY_WIDTH).max(1);
    let rows = keys.len().div_ceil(per_row);
    let mut lines = vec![Line::default(); rows];

    // The keys are read column by column.
    for (index, (captions, entry)) in keys.iter().enumerate() {
        let meaning =
            if entry.danger == Danger::Changes { Meaning::Warning } else { Meaning::Text };
        let hint = text::fit(
            &context.text(entry.hint),
            ENTRY_WIDTH - KEY_WIDTH - 1,
            context.theme.ellipsis(),
        );

        let line = &mut lines[index % rows];
        line.push_span(Span::styled(
            format!("{captions:>KEY_WIDTH$} "),
            context.style(Meaning::Key),
        ));
        line.push_span(Span::styled(hint, context.style(meaning)));
    }
    lines
}

impl Screen for Help {
    fn name(&self) -> ScreenName {
        ScreenName::Help
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("key-help")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 94, height: 96 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let inside = pane::inside(context.body);
        let count = self.lines(context, usize::from(inside.width).saturating_sub(2)).len();
        if let Some(top) = scroll::scrolled(self.top, action, count, usize::from(inside.height)) {
            self.top = top;
            return vec![UiCommand::Handled];
        }
        match action {
            Action::Help | Action::Back | Action::Enter => vec![UiCommand::Close],
            _ => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let lines = self.lines(context, usize::from(inside.width).saturating_sub(2));
        let top = self.top.min(lines.len().saturating_sub(usize::from(inside.height)));
        let available = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
        text::put_lines(buffer, available, &lines[top..]);
        scroll::bar(buffer, inside, context.theme, top, lines.len());
    }
}
