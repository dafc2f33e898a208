//! The footer: key hints of the screen, as many as fit, the help first.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_session::Session;

use super::text;
use crate::action::Action;
use crate::guidance::{assessment, instruction};
use crate::keymap::{self, Danger};
use crate::screen_context::ScreenContext;
use crate::screen_name::ScreenName;
use crate::theme::Meaning;

/// Keys of this rank and above are in the help only.
const RANK_HELP_ONLY: u8 = 9;

/// Draws the key hints of a screen into one line.
pub fn draw(context: &ScreenContext<'_>, screen: ScreenName, area: Rect, buffer: &mut Buffer) {
    buffer.set_style(area, context.style(Meaning::Bar));
    let is_past = context.session().is_some_and(Session::is_in_the_past);
    let is_paused = !is_past && context.session().is_some_and(|session| session.pace().is_paused());
    let is_in_shell = screen == ScreenName::Prompt
        && context.active.is_some_and(|active| active.console.is_in_shell(&active.session));

    let mut help = Vec::new();
    let mut urgent = Vec::new();
    let mut rest = Vec::new();
    for entry in keymap::on(screen) {
        // A shell in a container has its own history and commands.
        let is_for_prompt_only =
            is_in_shell && matches!(entry.hint, "key-from-story" | "key-clear");

        if entry.hint == "key-help" {
            help.push(entry);
        } else if is_past && keymap::is_of_the_past(&entry)
            || is_paused && entry.action == Action::TogglePause
        {
            // The keys that lead back to a running present come right after the help.
            urgent.push(entry);
        } else if entry.rank < RANK_HELP_ONLY
            && !is_for_prompt_only
            && !is_useless(context, screen, &entry.action)
        {
            rest.push(entry);
        }
    }

    let mut hints =
        Hints { line: Line::default(), available: usize::from(area.width).saturating_sub(1) };
    if is_in_shell {
        hints.add(context, "exit", "key-exit", Meaning::Muted);
    }
    for entry in help.into_iter().chain(urgent).chain(rest) {
        let is_way_back = is_past && entry.action == Action::Back && keymap::is_base(screen);
        let hint = match entry.action {
            Action::TogglePause if is_paused => "key-resume",
            _ if is_way_back => "key-present",
            _ => entry.hint,
        };
        let meaning =
            if entry.danger == Danger::Changes { Meaning::Warning } else { Meaning::Muted };
        hints.add(context, &entry.chord.caption(), hint, meaning);
    }

    text::put(buffer, area, 0, &hints.line);
}

/// The footer so far, and the columns that are left.
struct Hints {
    line: Line<'static>,
    available: usize,
}

impl Hints {
    /// A hint that does not fit is skipped, and a shorter one may still follow.
    fn add(&mut self, context: &ScreenContext<'_>, key: &str, id: &str, meaning: Meaning) {
        let hint = context.text(id);
        let size = text::width(key) + text::width(&hint) + 3;
        if size <= self.available {
            self.available -= size;
            self.line.push_span(Span::styled(format!(" {key}"), context.style(Meaning::Key)));
            self.line.push_span(Span::styled(format!(" {hint} "), context.style(meaning)));
        }
    }
}

/// Whether an action would do nothing now, so that its key needs no hint.
fn is_useless(context: &ScreenContext<'_>, screen: ScreenName, action: &Action) -> bool {
    let session = context.session();
    if session.is_some_and(|session| assessment::forbids(session, action)) {
        return true;
    }

    // A seat sees the roster while it waits for its lesson, but the keys there are the teacher's.
    let is_seat = context.class.is_some_and(|link| link.teacher().is_none());
    if screen == ScreenName::Roster && is_seat && *action != Action::Quit {
        return true;
    }

    let lesson = session.map(Session::lesson).filter(|_| screen == ScreenName::Lesson);
    match action {
        Action::Enter => lesson.is_some_and(|lesson| !instruction::awaits_key(lesson)),
        Action::Back => screen == ScreenName::Lesson,
        Action::Hint => lesson.is_some_and(|lesson| lesson.hints_left() == 0 || lesson.is_behind()),
        Action::HandIn => session.and_then(assessment::running).is_none(),
        _ => false,
    }
}
