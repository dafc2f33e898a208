//! The shell's pane: a terminal on the workstation's bash, below the cluster.
//!
//! `page` lays out the text, `search` finds a word in it, and `draw` paints it.

mod draw;

mod page;
mod search;
pub mod stored_commands;

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Position, Rect};

use podlab_app::command::Command;
use podlab_app::key::KeyCode;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::terminals::{self, Terminals};
use podlab_terminal::Terminal;

use super::Cover;
use crate::hit::HitAreas;
use crate::memory::Prompt;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
pub use draw::{status, tab_title, welcome};
use page::Page;
pub use page::{FIRST_PROMPT, has_failed, rows_for};

/// How much room this terminal needs, before it borrows more for a long output.
pub(crate) fn cover(context: &ScreenContext<'_>, terminal: Option<&Terminal>) -> Cover {
    if context.active.is_some_and(|active| active.view().shell.has_whole_screen) {
        Cover::Whole
    } else if terminal.is_some_and(terminals::needs_rows) {
        Cover::Beside
    } else {
        Cover::Bottom(context.preferences().shell_rows(context.body.height))
    }
}

/// The area of the terminal in a pane: within its margins, and below the tabs if it has several.
pub(crate) fn inside(context: &ScreenContext<'_>, area: Rect) -> Rect {
    let tabs = u16::from(context.active.is_some_and(|active| active.tabs().count() > 1));
    let area = area.inner(Margin::new(1, 0));
    Rect { y: area.y + tabs, height: area.height.saturating_sub(tabs), ..area }
}

impl Prompt {
    fn page(&self, context: &ScreenContext<'_>, area: Rect) -> Page {
        let mut page = Page::new(context, inside(context, area), self.top);
        if let Some(search) = &self.search {
            search.show_in(&mut page, context.theme);
        }
        page
    }

    /// Follows a command for the shell. Returns whether it has only scrolled or searched the pane.
    pub(crate) fn follow(&mut self, command: &Command, context: &ScreenContext<'_>) -> bool {
        // Any other key ends a search, and what it has found stays in view.
        if self.search.is_some() {
            let page = self.page(context, context.body);
            let step = match command {
                Command::Key(key) if key.code == KeyCode::Up => &Command::Up,
                Command::Key(key) if key.code == KeyCode::Down => &Command::Down,
                other => other,
            };
            if self.search.as_mut().is_some_and(|search| search.step(step, page.matches.len())) {
                return true;
            }
            self.search = None;
            self.top = (page.top != page.usual_top).then(|| page.anchor(page.top));
        }
        if command.is_move() {
            self.scroll(command, context);
            return true;
        }

        // While a command is being typed, what was scrolled to can be copied from.
        let is_at_prompt =
            context.active.and_then(ActiveSession::terminal).is_some_and(Terminal::is_at_prompt);
        let is_editing = match command {
            Command::Key(key) => {
                !matches!(key.code, KeyCode::Enter | KeyCode::Tab | KeyCode::Up | KeyCode::Down)
                    && !key.modifiers.ctrl
            }
            _ => !matches!(
                command,
                Command::Continue
                    | Command::Interrupt
                    | Command::NextTerminal
                    | Command::NewTerminal
                    | Command::SelectTerminal(_)
                    | Command::WholeScreen
            ),
        };
        self.top.take_if(|_| {
            !is_editing || !is_at_prompt && matches!(command, Command::Key(_) | Command::Paste(_))
        });
        false
    }

    pub(crate) fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        draw::pane(context, area, || self.page(context, area), buffer, hits);
    }

    pub(crate) fn cursor(&self, context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        draw::cursor(context, inside(context, area), || self.page(context, area))
    }

    fn scroll(&mut self, command: &Command, context: &ScreenContext<'_>) {
        let page = self.page(context, context.body);
        let last = page.last_top().max(page.usual_top);
        let top = match command {
            Command::WheelUp => page.top.saturating_sub(scroll::WHEEL_LINES),
            Command::WheelDown => (page.top + scroll::WHEEL_LINES).min(last),
            // The line that is being typed covers the last row of each page.
            _ => podlab_app::screen::scroll::moved(
                page.top,
                command,
                last + 1,
                page.height.saturating_sub(2),
            )
            .unwrap_or(page.top),
        };

        // Back at the usual place, the view follows new output again.
        self.top = (top != page.usual_top).then(|| page.anchor(top));
    }
}
