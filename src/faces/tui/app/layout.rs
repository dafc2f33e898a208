//! Where the panes are on the terminal. Their sizes follow from the terminal, the step and the
//! screen in front. The shell then borrows the rows that a long output needs.

use ratatui::layout::Rect;

use podlab_app::dashboard;
use podlab_app::guidance::summary;
use podlab_app::lab::state::Shown;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::target::Body;
use podlab_terminal::{ShellState, Terminal};

use super::screen_stack::ScreenStack;
use crate::cells;
use crate::screen::panes::{self, Halves};
use crate::screen::room::{self, SHELL_ROWS_MIN};
use crate::screen::{BESIDE_MIN, Cover, Screen, prompt, tasks};
use crate::screen_context::ScreenContext;
use crate::widget::{event_strip, task_bar};

/// The screens with tables and frames need an area of this size.
const FRAMED_COLUMNS_MIN: u16 = 78;
const FRAMED_ROWS_MIN: u16 = 18;
/// The rows that the story keeps above the shell.
const BODY_ROWS_MIN: u16 = 3;
/// Below an account, until the first command.
const UNUSED_SHELL_ROWS: u16 = 3;
/// Fewer rows show too little of a story or a picture, so a long output takes them too.
const SHORTENED_BODY_ROWS_MIN: u16 = 8;
/// The task of an exam takes its rows from an editor below it, down to this many. The rest scrolls.
const EDITOR_ROWS_MIN: u16 = 9;

/// Below the dashboard, the shell has two rows at 24 and three at 36.
const DASHBOARD_ROWS_PER_SHELL_ROW: u16 = 12;
/// While a command runs there, the shell also takes the rows of the chart.
const RUNNING_ROWS: u16 = 5;

#[derive(Clone, Copy, Default)]
pub(crate) struct Layout {
    pub(super) header: Rect,
    /// The story and the picture, or the screen that takes their place.
    pub(crate) body: Rect,
    pub(crate) task: Rect,
    /// So many of the first rows of `task` show the failure that the step has released.
    pub(super) event_rows: u16,
    /// Empty while a screen needs its rows.
    pub(crate) shell: Rect,
    pub(super) footer: Rect,
    /// What a long output has left of the body.
    pub(crate) kept: Body,
    /// Whether a line of input, such as a search, belongs to the shell.
    has_line_in_shell: bool,
}

impl Layout {
    /// `context.body` is the whole terminal.
    pub(super) fn of(context: &ScreenContext<'_>, stack: &ScreenStack) -> Self {
        let loan = context.active.and_then(|active| active.view().long_output.loan);
        let borrowed = loan.map_or(0, |loan| loan.rows);

        // A page measures the output itself, and its story stays beside the shell.
        if let Some(page) = context.preferences().page {
            let (body, shell) = (cells::area(page.side), cells::area(page.shell));
            let footer = Rect { y: body.bottom(), height: 0, ..body };
            let kept = if outgrows(borrowed, shell) { Body::Shortened } else { Body::Whole };
            return Self { body, shell, footer, kept, ..Self::default() };
        }

        let area = context.body;
        let Some(active) = context.active else {
            let (body, footer) = split_below(area, 1);
            return Self { body, footer, ..Self::default() };
        };

        // A box in front does not move what is behind it.
        let is_pane = |cover| !matches!(cover, Cover::Box { .. } | Cover::Line);
        let mut screens = stack.screens().iter().map(Box::as_ref);
        let top = screens.rfind(|screen| is_pane(screen.cover(context))).unwrap_or(stack.front());
        if dashboard::is_shown(active) {
            return Self::of_dashboard(context, top.name() == ScreenName::Prompt, borrowed);
        }
        if top.name() == ScreenName::Prompt {
            let layout = Self::around_terminal(context, active.terminal()).lending(borrowed);
            return Self { has_line_in_shell: true, ..layout };
        }

        let usual = Self::usual(context);
        let is_low = usual.body.height < FRAMED_ROWS_MIN
            || matches!(top.name(), ScreenName::Tasks | ScreenName::Failures);
        match is_low && panes::keeps_keyboard(context, top.name()) {
            true => usual.tall(),
            false => usual.lending(borrowed),
        }
    }

    /// The dashboard never moves. Output that needs more rows lies over its result.
    fn of_dashboard(context: &ScreenContext<'_>, has_shell_focus: bool, borrowed: u16) -> Self {
        if !has_shell_focus {
            return Self::usual(context);
        }

        let terminal = context.active.and_then(ActiveSession::terminal);
        let layout = Self { has_line_in_shell: true, ..Self::around_terminal(context, terminal) };
        let is_running = terminal.is_some_and(|it| {
            it.running().is_some() || it.shell_state() == ShellState::Continuation
        });
        let rows =
            if is_running { borrowed.max(layout.shell.height + RUNNING_ROWS) } else { borrowed };
        if rows <= layout.shell.height {
            return layout;
        }
        Self { shell: split_below(layout.middle(), rows).1, kept: Body::Shortened, ..layout }
    }

    /// The layout while the shell has the keyboard and shows this terminal.
    pub(super) fn around_terminal(
        context: &ScreenContext<'_>,
        terminal: Option<&Terminal>,
    ) -> Self {
        let usual = Self::usual(context);
        let tall = usual.tall();

        let cover = match prompt::cover(context, terminal) {
            Cover::Beside if context.active.is_some_and(dashboard::is_shown) => Cover::Whole,
            cover => cover,
        };
        match cover {
            Cover::Whole => {
                Self { body: Rect { height: 0, ..tall.body }, shell: tall.body, ..tall }
            }
            Cover::Beside if tall.body.width >= BESIDE_MIN => {
                let body = Rect { width: panes::story_columns(context, tall.body), ..tall.body };
                let shell = Rect { x: body.right(), width: tall.body.width - body.width, ..body };
                Self { body, shell, ..tall }
            }
            Cover::Beside => {
                let task = tasks::rows_of_task(context, tall.body).unwrap_or(0);
                let left = tall.body.height.saturating_sub(task).max(EDITOR_ROWS_MIN);
                usual.with_shell_rows(left.min(tall.body.height * 2 / 3))
            }
            _ => usual,
        }
    }

    fn usual(context: &ScreenContext<'_>) -> Self {
        let area = context.body;
        let (header, rest) = split_below(area, area.height.saturating_sub(1));
        let (rest, footer) = split_below(rest, 1);
        if context.active.is_some_and(dashboard::is_shown) {
            let preferences = context.preferences();
            let rows = match preferences.has_chosen_shell_rows() {
                true => preferences.shell_rows(area.height),
                false => (area.height / DASHBOARD_ROWS_PER_SHELL_ROW).clamp(2, 4),
            };
            let (body, shell) =
                split_below(rest, rows.min(rest.height.saturating_sub(BODY_ROWS_MIN)));
            return Self {
                header,
                body,
                task: Rect { height: 0, ..shell },
                shell,
                footer,
                ..Self::default()
            };
        }

        let lab = panes::shown_lab(context);
        let has_task =
            lab.is_none() || context.session().is_some_and(|it| !it.lesson().is_sandbox());
        let has_event = has_task && rest.height >= FRAMED_ROWS_MIN;
        let event_rows = if has_event { event_strip::rows(context) } else { 0 };
        let task_rows = event_rows
            + if has_task { task_bar::rows(context, area.width).min(rest.height / 3) } else { 0 };
        let (body, task) = split_below(rest, task_rows);

        let preferences = context.preferences();
        let share = preferences.shell_rows(area.height);
        let long_task = task_rows.saturating_sub(task_bar::ROWS_MIN);
        let wanted = match room::of_story(context, body.as_size()) {
            _ if context.active.is_some_and(|active| active.view().is_enlarged) => 0,
            _ if preferences.has_chosen_shell_rows() => share,
            // An account is read more than the shell is.
            _ if lab == Some(Shown::Account) => (share * 2 / 3).saturating_sub(long_task),
            Some(story) => body.height.saturating_sub(story.rows),
            None => share.saturating_sub(long_task),
        };
        let is_unused = lab == Some(Shown::Account)
            && preferences.keyboard == Keyboard::Shell
            && !preferences.has_chosen_shell_rows()
            && context.active.is_some_and(|it| it.commands().next().is_none());
        let least = if summary::is_shown(context) { UNUSED_SHELL_ROWS } else { SHELL_ROWS_MIN };
        let shell_rows = if is_unused { UNUSED_SHELL_ROWS } else { wanted.max(least) };
        let shell = Rect { y: footer.y, height: 0, ..area };
        Self { header, body, task, event_rows, shell, footer, ..Self::default() }
            .with_shell_rows(shell_rows.min(body.height.saturating_sub(BODY_ROWS_MIN)))
    }

    /// The shell gets these rows if it has fewer. The task stays in sight.
    fn lending(self, rows: u16) -> Self {
        let most = self.body.height + self.shell.height;
        if !outgrows(rows, self.shell) || self.body.is_empty() || self.body.y == self.shell.y {
            self
        } else if most.saturating_sub(rows) < SHORTENED_BODY_ROWS_MIN {
            Self { kept: Body::Hidden, ..self.with_shell_rows(most) }
        } else {
            Self { kept: Body::Shortened, ..self.with_shell_rows(rows) }
        }
    }

    /// The body takes the rows of the shell.
    fn tall(self) -> Self {
        self.with_shell_rows(0)
    }

    fn with_shell_rows(self, rows: u16) -> Self {
        let (rest, shell) = split_below(self.middle(), rows);
        let (body, task) = split_below(rest, self.task.height);
        Self { body, task, shell, ..self }
    }

    /// All between the header and the footer.
    pub(super) fn middle(self) -> Rect {
        let y = self.header.bottom().max(self.body.y);
        Rect { y, height: self.footer.y.saturating_sub(y), ..self.footer }
    }

    /// A short message takes the place of the footer. A longer one lies over the body's last rows.
    pub(super) fn message(self, rows: usize) -> Rect {
        let above_task = if self.task.is_empty() { self.footer.y } else { self.task.y };
        let room = Rect { height: above_task.saturating_sub(self.body.y), ..self.middle() };
        match rows as u16 {
            rows if self.kept == Body::Hidden => {
                Rect { height: rows.min(self.shell.height), ..self.shell }
            }
            _ if room.is_empty() => self.footer,
            rows => split_below(room, rows).1,
        }
    }

    /// The part of the terminal that a screen covers.
    pub(super) fn area_of(self, screen: &dyn Screen, context: &ScreenContext<'_>) -> Rect {
        let body = self.body;
        let halves = || panes::halves(context, body);

        match (screen.name(), screen.cover(context)) {
            (ScreenName::Prompt, _) => self.shell,
            (_, Cover::Box { width, height }) => centred(self.middle(), width, height),
            (_, Cover::Line) if self.has_line_in_shell => split_below(self.shell, 1).1,
            (_, Cover::Line) => split_below(body, 1).1,
            (_, Cover::Bottom(rows)) => split_below(body, rows).1,
            (ScreenName::Lesson | ScreenName::Tasks, _) => body,
            _ if context.active.is_none_or(dashboard::is_shown) => body,
            (ScreenName::Reference, _) if panes::has_reference_beside_task(context) => {
                halves().side.unwrap_or_else(|| below_task(context, body))
            }
            (name, _) if name.replaces_story() => halves().story,
            (ScreenName::Load, _) if panes::chart_covers_story(context, body) => body,
            (name, _) => match halves() {
                Halves { side: Some(side), .. } if panes::is_beside_story(name) => side,
                Halves { side: Some(side), .. } if side.width >= FRAMED_COLUMNS_MIN => side,
                _ => body,
            },
        }
    }
}

/// The command's own row is not worth moving the panes for.
fn outgrows(rows: u16, shell: Rect) -> bool {
    rows > shell.height + 1
}

/// The rows that the task of an exam leaves, or all of them if there are too few to share.
fn below_task(context: &ScreenContext<'_>, body: Rect) -> Rect {
    let task = tasks::rows_of_task(context, body).filter(|_| body.height >= FRAMED_ROWS_MIN);
    let taken = task.map_or(0, |rows| rows.saturating_add(2).min(body.height / 2));
    split_below(body, body.height - taken).1
}

/// What is above the last `rows` of an area, and those rows.
fn split_below(area: Rect, rows: u16) -> (Rect, Rect) {
    let above = Rect { height: area.height.saturating_sub(rows), ..area };
    (above, Rect { y: above.bottom(), height: area.height - above.height, ..area })
}

/// A box with its size in percent.
fn centred(area: Rect, width: u16, height: u16) -> Rect {
    // On a small terminal a large box covers everything, to save space.
    if width > 80 && area.width < 100 {
        return area;
    }

    let percent = |whole: u16, share: u16| (u32::from(whole) * u32::from(share) / 100) as u16;
    let width = percent(area.width, width).max(70).min(area.width);
    let height = percent(area.height, height).max(12).min(area.height);
    Rect::new(area.x + (area.width - width) / 2, area.y + (area.height - height) / 2, width, height)
}
