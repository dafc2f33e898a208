//! The footer: key hints of the screen, as many as fit, the help first.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::pages::document::Content;
use podlab_session::Session;
use podlab_terminal::Terminal;

use super::text;
use crate::action::Action;
#[expect(deprecated, reason = "the released path has to resolve")]
pub use crate::compat::drawing::footer as draw;
use crate::guidance::assessment::{self, Way};
use crate::guidance::instruction;
use crate::hit::{HitAreas, Target};
use crate::keymap::{self, Danger};
use crate::screen_context::ScreenContext;
use crate::screen_name::ScreenName;
use crate::theme::Meaning;

/// Keys of this rank and above are in the help only.
const RANK_HELP_ONLY: u8 = 9;

/// Draws the key hints of a screen into one line.
pub(crate) fn paint(
    context: &ScreenContext<'_>,
    screen: ScreenName,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(area, context.style(Meaning::Bar));
    let is_past = context.session().is_some_and(Session::is_in_the_past);
    let is_paused = !is_past && context.session().is_some_and(|session| session.pace().is_paused());
    let terminal =
        context.active.filter(|_| screen == ScreenName::Prompt).and_then(|it| it.terminal());

    let mut help = Vec::new();
    let mut urgent = Vec::new();
    let mut rest = Vec::new();
    for entry in keymap::on(screen) {
        if entry.hint == "key-help" {
            help.push(entry);
        } else if is_past && keymap::is_of_the_past(&entry)
            || is_paused && entry.action == Action::TogglePause
        {
            // The keys that lead back to a running present come right after the help.
            urgent.push(entry);
        } else if entry.rank < RANK_HELP_ONLY
            && terminal.is_none_or(|terminal| is_of_use(&entry.action, terminal))
            && !is_useless(context, screen, &entry.action)
        {
            rest.push(entry);
        }
    }

    let mut hints = Hints { line: Line::default(), area, hits };
    if terminal.is_some_and(Terminal::is_full_screen) {
        hints.add(context, "ctrl-]", "key-leave-shell", Meaning::Muted, Some(Action::LeaveShell));
        hints.add(context, "shift-up/down", "key-scroll-task", Meaning::Muted, None);
    } else if terminal.is_some_and(Terminal::is_at_prompt_of_program) {
        hints.add(context, "exit", "key-exit", Meaning::Muted, None);
    }
    for entry in help.into_iter().chain(urgent).chain(rest) {
        let is_way_back = is_past && entry.action == Action::Back && keymap::is_base(screen);
        let hint = match entry.action {
            Action::TogglePause if is_paused => "key-resume",
            Action::WholeScreen if context.active.is_some_and(|it| it.shell.has_whole_screen) => {
                "key-part-of-screen"
            }
            Action::Enter if screen == ScreenName::Tasks && is_at_question(context) => "key-answer",
            _ if is_way_back => "key-present",
            _ => entry.hint,
        };
        let meaning =
            if entry.danger == Danger::Changes { Meaning::Warning } else { Meaning::Muted };
        hints.add(context, &entry.chord.caption(), hint, meaning, Some(entry.action));
    }

    text::put(buffer, area, 0, &hints.line);
}

/// The footer so far.
struct Hints<'h> {
    line: Line<'static>,
    area: Rect,
    hits: &'h mut HitAreas,
}

impl Hints<'_> {
    /// A hint that does not fit is skipped, and a shorter one may still follow.
    fn add(
        &mut self,
        context: &ScreenContext<'_>,
        key: &str,
        id: &str,
        meaning: Meaning,
        action: Option<Action>,
    ) {
        let hint = context.text(id);
        let used = self.line.width();
        let size = text::width(key) + text::width(&hint) + 3;
        if used + size >= usize::from(self.area.width) {
            return;
        }

        self.line.push_span(Span::styled(format!(" {key}"), context.style(Meaning::Key)));
        self.line.push_span(Span::styled(format!(" {hint} "), context.style(meaning)));
        if let Some(action) = action {
            self.hits.add_text(
                self.area,
                Position::new(used as u16, 0),
                size,
                Target::Button(action),
            );
        }
    }
}

/// Whether a key of the shell's pane needs its hint with what this terminal is doing.
fn is_of_use(action: &Action, terminal: &Terminal) -> bool {
    match action {
        Action::NewTab | Action::NextTab | Action::WholeScreen => true,
        _ if terminal.is_full_screen() => false,
        Action::Interrupt => !terminal.is_free() && terminal.typed().is_none(),
        Action::Back | Action::LeaveShell | Action::PageUp => true,
        _ => terminal.is_at_prompt(),
    }
}

fn is_at_question(context: &ScreenContext<'_>) -> bool {
    context.active.is_some_and(|it| it.session.lesson().exam_question(it.task).is_some())
}

/// Whether the learner is on the base host, and has chosen a task with a host.
fn is_away_from_host(context: &ScreenContext<'_>) -> bool {
    let way = context.active.and_then(|it| assessment::way_to_host(it.session.lesson(), it.task));
    matches!(way, Some(Way::FromBase { .. }))
}

/// Whether an action would do nothing now, so that its key needs no hint.
fn is_useless(context: &ScreenContext<'_>, screen: ScreenName, action: &Action) -> bool {
    let session = context.session();
    if session.is_some_and(|session| assessment::refusal(session, action).is_some()) {
        return true;
    }

    // A seat sees the roster while it waits for its lesson, but the keys there are the teacher's.
    let is_seat = context.class.is_some_and(|link| link.teacher().is_none());
    if screen == ScreenName::Roster && is_seat && *action != Action::Quit {
        return true;
    }

    let lesson = session.map(Session::lesson).filter(|_| screen == ScreenName::Lesson);
    let page = context.active.zip(lesson).and_then(|(it, lesson)| it.reading.document(lesson));
    let is_exam = session.and_then(assessment::running) == Some(AssessmentKind::Exam);
    match action {
        Action::Flag => !is_exam,
        Action::Enter if screen == ScreenName::Tasks => {
            !is_exam || !is_at_question(context) && !is_away_from_host(context)
        }
        Action::Enter => lesson.is_some_and(|lesson| !instruction::awaits_key(lesson)),
        Action::Back => screen == ScreenName::Lesson,
        Action::Hint if let Some(document) = page => {
            !document.parts.iter().any(|part| matches!(part.content, Content::Fold { .. }))
        }
        Action::Hint => lesson.is_some_and(|lesson| lesson.hints_left() == 0 || lesson.is_behind()),
        Action::NextTab => context.active.is_none_or(|active| active.tabs().count() < 2),
        Action::HandIn => session.and_then(assessment::running).is_none(),
        _ => false,
    }
}
