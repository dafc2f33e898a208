//! The shell's pane: a terminal on the workstation's bash, below the cluster.
//!
//! This file decides which keys are the app's and which the terminal's. `keys` encodes the latter,
//! `suggestion` offers the commands of the story, `page` lays out the text, `search` finds a word
//! in it, and `draw` paints it.

mod draw;
mod keys;
mod page;
mod search;
pub(crate) mod stored_commands;

use podlab_app::action::Action;
use podlab_app::guidance::{instruction, node_shell, suggestion};
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::reading::PageCommand;
use podlab_app::state::terminals::Terminals;
use podlab_app::state::{command_line, terminals};
use podlab_scenario::LessonAction;
use podlab_terminal::{ShellState, Terminal};
use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Position, Rect};

use super::ui_command::{ShellCommand, TimeCommand, UiCommand};
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
pub(crate) use draw::{status, tab_title, welcome};
use page::{Anchor, Page};
pub(crate) use page::{FIRST_PROMPT, has_failed, rows_for};
use search::Search;

pub struct Prompt {
    /// What it was opened with, until the app has typed that.
    beginning: Option<String>,
    /// The first visible row, once the user has scrolled.
    top: Option<Anchor>,
    /// Which command of the story the key down has typed last.
    story_place: Option<usize>,
    /// While there is one, the pane shows its match in place of `top`.
    search: Option<Search>,
}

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
    /// A pane that begins by typing `line` into a terminal that is free.
    #[must_use]
    pub fn new(line: &str) -> Self {
        Self { beginning: Some(line.to_owned()), top: None, story_place: None, search: None }
    }

    fn page(&self, context: &ScreenContext<'_>, area: Rect) -> Page {
        let mut page = Page::new(context, inside(context, area), self.top);
        if let Some(search) = &self.search {
            search.show_in(&mut page, context.theme);
        }
        page
    }

    /// Returns whether the search has taken the action. Any other ends it, and what it has found
    /// stays in view.
    fn follow_search(&mut self, action: &Action, context: &ScreenContext<'_>) -> bool {
        if self.search.is_none() {
            return false;
        }

        let page = self.page(context, context.body);
        let is_taken = self.search.as_mut().is_some_and(|it| it.step(action, page.matches.len()));
        if !is_taken {
            self.search = None;
            self.top = (page.top != page.usual_top).then(|| page.anchor(page.top));
        }
        is_taken
    }

    /// The keys that are the app's, whatever runs in the terminal.
    fn arrange(&mut self, action: &Action, active: &ActiveSession) -> Option<UiCommand> {
        let command = match action {
            Action::LeaveShell => return Some(UiCommand::Close),
            Action::NewTab => ShellCommand::NewTab,
            Action::NextTab => {
                let later = active.tabs().find(|(number, _)| *number > active.tab());
                ShellCommand::SelectTab(later.map_or(0, |(number, _)| number))
            }
            Action::WholeScreen => ShellCommand::ToggleWholeScreen,
            Action::Select(tab) => ShellCommand::SelectTab(u8::try_from(*tab).ok()?),
            Action::Key(KeyEvent { code: code @ (KeyCode::Up | KeyCode::Down), modifiers })
                if modifiers.shift =>
            {
                let page = if *code == KeyCode::Up { Action::PageUp } else { Action::PageDown };
                return Some(UiCommand::Shell(ShellCommand::ForTask(page)));
            }
            _ => return None,
        };

        self.top = None;
        Some(UiCommand::Shell(command))
    }

    fn scroll(&mut self, action: &Action, context: &ScreenContext<'_>) {
        let page = self.page(context, context.body);
        let last = page.last_top().max(page.usual_top);
        let top = match action {
            Action::WheelUp => page.top.saturating_sub(scroll::WHEEL_LINES),
            Action::WheelDown => (page.top + scroll::WHEEL_LINES).min(last),
            // The line that is being typed covers the last row of each page.
            _ => scroll::moved(page.top, action, last + 1, page.height.saturating_sub(2))
                .unwrap_or(page.top),
        };

        // Back at the usual place, the view follows new output again.
        self.top = (top != page.usual_top).then(|| page.anchor(top));
    }

    /// The keys that are the app's while the shell waits for a command.
    fn at_prompt(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        active: &ActiveSession,
    ) -> Option<UiCommand> {
        if let Some(bytes) = suggestion::keys(action, &mut self.story_place, context) {
            return Some(UiCommand::Shell(ShellCommand::Keys(bytes)));
        }
        if !active.terminal().is_none_or(Terminal::is_free) {
            return None;
        }

        match action {
            Action::Enter
                if let Some((part, _)) =
                    active.view().reading.next_command(active.session.lesson()) =>
            {
                Some(UiCommand::Page(PageCommand::Offer(part)))
            }
            // Enter in an empty line leads back to a story that waits for a key.
            Action::Enter if instruction::awaits_key(active.session.lesson()) => {
                Some(UiCommand::Close)
            }
            // Space resumes time, as on other screens. `;` asks for the keyboard, which it has.
            _ if is_letter(action, ' ') && active.session.pace().is_paused() => {
                Some(UiCommand::Time(TimeCommand::TogglePause))
            }
            _ if is_letter(action, ' ') || is_letter(action, ';') => Some(UiCommand::Handled),
            _ => None,
        }
    }

    fn type_key(&mut self, action: &Action, active: &ActiveSession) -> UiCommand {
        let terminal = active.terminal();
        let modes = terminal.map(Terminal::modes).unwrap_or_default();
        let Some(bytes) = keys::bytes(action, modes) else { return UiCommand::Handled };

        // While a command is being typed, what was scrolled to can be copied from.
        let is_editing = matches!(action, Action::Key(_) | Action::Paste(_))
            && terminal.is_some_and(Terminal::is_at_prompt);
        if !is_editing {
            self.top = None;
        }
        UiCommand::Shell(ShellCommand::Keys(bytes))
    }
}

fn is_letter(action: &Action, letter: char) -> bool {
    *action == Action::Key(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::NONE))
}

/// In a line that has text, ctrl-f is bash's key for the cursor. A page has the browser's search.
fn asks_for_search(action: &Action, context: &ScreenContext<'_>) -> bool {
    *action == Action::Key(KeyEvent::new(KeyCode::Char('f'), KeyModifiers::CONTROL))
        && context.preferences().keyboard != Keyboard::Script
        && !context.is_on_page()
        && suggestion::typed_anywhere(context).is_some_and(|line| line.is_empty())
}

/// By then a drain has retried an eviction. Keys that come earlier are typed ahead.
const BLOCKED_AFTER: podlab_engine::SimDuration = podlab_engine::SimDuration::from_secs(6);

/// The keys that are the app's while a command runs that has not asked for any.
fn while_running(action: &Action, active: &ActiveSession) -> Option<UiCommand> {
    let terminal = active.terminal().filter(|terminal| !terminal.is_at_prompt_of_program())?;
    let command = terminal.running()?;
    if is_letter(action, ' ') && active.session.pace().is_paused() && !command.has_got_keys {
        return Some(UiCommand::Time(TimeCommand::TogglePause));
    }

    // The next command would wait for ever behind a watch, so it gets another tab.
    let begins_command = match action {
        Action::Key(KeyEvent { code: KeyCode::Char(letter), modifiers }) => {
            letter.is_alphabetic() && !modifiers.ctrl && !modifiers.alt
        }
        Action::Key(key) => key.code == KeyCode::Right,
        _ => matches!(action, Action::Paste(_) | Action::Down),
    };
    let is_stuck = command_line::may_block(&command.line)
        && !command.has_got_keys
        && active.session.now().since(command.started_at) >= BLOCKED_AFTER;
    (begins_command && (is_stuck || command_line::is_endless(&command.line)))
        .then(|| UiCommand::Shell(ShellCommand::InFreeTab(action.clone())))
}

impl Screen for Prompt {
    fn name(&self) -> ScreenName {
        ScreenName::Prompt
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("key-prompt")
    }

    fn cover(&self, context: &ScreenContext<'_>) -> Cover {
        cover(context, context.active.and_then(ActiveSession::terminal))
    }

    fn receive_text(&mut self, word: &str) {
        self.search = Search::of(word);
    }

    fn take_beginning(&mut self) -> Option<String> {
        self.beginning.take()
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(active) = context.active else { return vec![UiCommand::Close] };
        if self.follow_search(action, context) {
            return vec![UiCommand::Handled];
        }
        if let Some(command) = self.arrange(action, active) {
            return vec![command];
        }
        if *action == Action::Enter
            && instruction::continues_from_shell(context)
            && active.terminal().is_none_or(Terminal::is_free)
        {
            return vec![UiCommand::Lesson(LessonAction::Continue), UiCommand::Close];
        }
        if active.has_full_screen_program() {
            return vec![self.type_key(action, active)];
        }

        let state = active.terminal().map_or(ShellState::Prompt, Terminal::shell_state);
        let own = match action {
            Action::Back => Some(UiCommand::Close),
            Action::PageUp | Action::PageDown | Action::WheelUp | Action::WheelDown => {
                self.scroll(action, context);
                Some(UiCommand::Handled)
            }
            _ if asks_for_search(action, context) => Some(UiCommand::Shell(ShellCommand::Search)),
            _ if state == ShellState::Prompt => self.at_prompt(action, context, active),
            _ if active.terminal().and_then(node_shell::prompt).is_some() => {
                suggestion::keys(action, &mut self.story_place, context)
                    .map(|bytes| UiCommand::Shell(ShellCommand::Keys(bytes)))
            }
            _ => while_running(action, active),
        };
        vec![own.unwrap_or_else(|| self.type_key(action, active))]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        draw::pane(context, area, || self.page(context, area), buffer, hits);
    }

    fn cursor(&self, context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        draw::cursor(context, inside(context, area), || self.page(context, area))
    }
}
