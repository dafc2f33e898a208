//! Where the panes are on the terminal. Their sizes follow from the terminal, the step and the
//! screen in front. The shell then borrows the rows that a long output needs.

use ratatui::layout::Rect;

use podlab_app::guidance::{summary, timed_event};
use podlab_app::model::workspace::Workspace;
use podlab_app::screen::open::OpenScreen;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::state::terminals::Terminals;
use podlab_app::target::Body;
use podlab_terminal::{ShellState, Terminal};

use crate::screen::open::drawing;
use crate::screen::panes::{self, Halves, split_below};
use crate::screen::room::{self, SHELL_ROWS_MIN};
use crate::screen::{BESIDE_MIN, Cover, FRAMED_COLUMNS_MIN, prompt, tasks};
use crate::screen_context::ScreenContext;
use crate::widget::task_bar;

/// The screens with tables and frames need this many rows.
const FRAMED_ROWS_MIN: u16 = 18;
/// The rows that the story keeps above the shell.
const BODY_ROWS_MIN: u16 = 3;
/// Below a challenge, until the first command.
const UNUSED_SHELL_ROWS: u16 = 3;
const IDLE_SHELL_LOAN: u16 = 3;
/// Fewer rows show too little of a story or a picture, so a long output takes them too.
const SHORTENED_BODY_ROWS_MIN: u16 = 8;
/// The task of an exam takes its rows from an editor below it, down to this many. The rest scrolls.
const EDITOR_ROWS_MIN: u16 = 9;

/// The key sheet takes about half of the screen, so that the cluster stays in sight.
const SHEET_ROWS_MIN: u16 = 11;
const SHEET_ROWS_MAX: u16 = 17;

/// Below the dashboard, the shell has two rows at 24 and three at 36.
const DASHBOARD_ROWS_PER_SHELL_ROW: u16 = 12;
/// While a command runs there, the shell also takes the rows of the chart.
const RUNNING_ROWS: u16 = 5;

#[derive(Clone, Copy, Default)]
pub(crate) struct Layout {
    pub(super) header: Rect,
    /// The [panes](panes::Panes) of the guide and the cluster, or the screen that takes their place.
    pub(crate) body: Rect,
    pub(crate) task: Rect,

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
    pub(super) fn of(context: &ScreenContext<'_>, workspace: &Workspace) -> Self {
        let loan = context.active.and_then(|active| active.view().long_output.loan);
        let borrowed = loan.map_or(0, |loan| loan.rows);

        let area = context.body;
        let Some(active) = context.active else {
            let (body, footer) = split_below(area, 1);
            return Self { body, footer, ..Self::default() };
        };

        if workspace.focus() == Focus::Shell {
            let layout = Self::around_terminal(context, active.terminal());
            let layout = match context.is_sandbox() && !has_open_goal(context) {
                true => layout.covering(active.terminal(), borrowed),
                false => layout.lending(borrowed),
            };
            return Self { has_line_in_shell: true, ..layout };
        }

        // A box in front does not move what is behind it.
        let mut names = workspace.screens().iter().map(|screen| screen.name());
        let top = names.rfind(|name| !name.is_overlay()).unwrap_or(ScreenName::Lesson);
        let usual = Self::usual(context);
        let is_low = usual.body.height < FRAMED_ROWS_MIN || top == ScreenName::Tasks;
        match is_low && panes::needs_no_shell(context, top) {
            _ if context.is_sandbox() => usual,
            true => usual.tall(),
            false => usual.lending(borrowed),
        }
    }

    /// Without a story, the cluster never moves. Output that needs more rows lies over the status.
    fn covering(self, terminal: Option<&Terminal>, borrowed: u16) -> Self {
        let is_running = terminal.is_some_and(|it| {
            it.running().is_some() || it.shell_state() == ShellState::Continuation
        });
        let rows =
            if is_running { borrowed.max(self.shell.height + RUNNING_ROWS) } else { borrowed };
        if rows <= self.shell.height {
            return self;
        }
        Self { shell: split_below(self.middle(), rows).1, kept: Body::Shortened, ..self }
    }

    /// The layout while the shell has the keyboard and shows this terminal.
    pub(super) fn around_terminal(
        context: &ScreenContext<'_>,
        terminal: Option<&Terminal>,
    ) -> Self {
        let usual = Self::usual(context);
        let tall = usual.tall();

        let cover = match prompt::cover(context, terminal) {
            Cover::Beside if context.is_sandbox() => Cover::Whole,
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
        let task_rows = if context.is_sandbox() { 0 } else { task_bar::rows(context, area.width) };
        let (body, task) = split_below(rest, task_rows.min(rest.height / 3));

        let rows = shell_rows(context, body, task.height);
        let shell = Rect { y: footer.y, height: 0, ..area };
        Self { header, body, task, shell, footer, ..Self::default() }
            .with_shell_rows(rows.min(body.height.saturating_sub(BODY_ROWS_MIN)))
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
    pub(super) fn area_of(self, screen: &OpenScreen, context: &ScreenContext<'_>) -> Rect {
        let body = self.body;
        let halves = || panes::halves(context, body);

        match (screen.name(), drawing(screen).cover(context)) {
            (_, Cover::Sheet) => {
                split_below(
                    self.middle(),
                    (self.middle().height / 2).clamp(SHEET_ROWS_MIN, SHEET_ROWS_MAX),
                )
                .1
            }
            (_, Cover::Box { width, height }) => centred(self.middle(), width, height),
            (_, Cover::Line) if self.has_line_in_shell => split_below(self.shell, 1).1,
            (_, Cover::Line) => split_below(body, 1).1,
            (_, Cover::Bottom(rows)) => split_below(body, rows).1,
            (ScreenName::Lesson | ScreenName::Tasks, _) => body,
            _ if context.active.is_none() || context.is_sandbox() => body,
            (ScreenName::Reference, _) if panes::has_reference_beside_task(context) => {
                halves().side.unwrap_or_else(|| below_task(context, body))
            }
            (name, _) if name.replaces_story() => halves().story,
            (name, _) => match halves() {
                Halves { side: Some(side), .. } if name.is_beside_story() => side,
                Halves { side: Some(side), .. } if side.width >= FRAMED_COLUMNS_MIN => side,
                _ => body,
            },
        }
    }
}

/// The rows of the shell at rest. `body` is what it shares with the guide and the cluster.
fn shell_rows(context: &ScreenContext<'_>, body: Rect, task_rows: u16) -> u16 {
    let (preferences, height) = (context.preferences(), context.body.height);
    let (share, is_chosen) = (preferences.shell_rows(height), preferences.has_chosen_shell_rows());
    if context.is_sandbox() {
        let usual = (height / DASHBOARD_ROWS_PER_SHELL_ROW).clamp(2, 4);
        let least = if has_open_goal(context) { SHELL_ROWS_MIN } else { 0 };
        return if is_chosen { share } else { usual.max(least) };
    }

    // A challenge is read more than the shell is.
    let has_challenge = context.shows_challenge() && !is_chosen;
    if has_challenge && context.active.is_some_and(|active| active.commands().next().is_none()) {
        return UNUSED_SHELL_ROWS;
    }
    let long_task = task_rows.saturating_sub(task_bar::ROWS_MIN);
    let wanted = match room::of_story(context, body.as_size()) {
        _ if context.active.is_some_and(|active| active.view().is_enlarged) => 0,
        _ if is_chosen => share,
        _ if has_challenge => (share * 2 / 3).saturating_sub(long_task),
        Some(story) => body.height.saturating_sub(story.rows),
        None => share.saturating_sub(long_task),
    };
    let rows =
        wanted.max(if summary::is_shown(context) { UNUSED_SHELL_ROWS } else { SHELL_ROWS_MIN });
    rows.saturating_sub(rows_for_status(context, rows))
}

/// The goal of a scenario is solved in the shell, and has to stay in sight meanwhile.
fn has_open_goal(context: &ScreenContext<'_>) -> bool {
    context.active.is_some_and(|active| active.session.lesson().awaited_goal().is_some())
}

/// What the shell leaves to the status of a lesson: a row, or most of its rows while it is idle.
fn rows_for_status(context: &ScreenContext<'_>, shell_rows: u16) -> u16 {
    if context.preferences().has_chosen_shell_rows() || !timed_event::shows_status(context) {
        return 0;
    }
    let spare = shell_rows.saturating_sub(UNUSED_SHELL_ROWS);
    spare.min(if context.sight.focus == Focus::Shell { 1 } else { IDLE_SHELL_LOAN })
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

/// A box with its size in percent.
pub(super) fn centred(area: Rect, width: u16, height: u16) -> Rect {
    // On a small terminal a large box covers everything, to save space.
    if width > 80 && area.width < 100 {
        return area;
    }

    let percent = |whole: u16, share: u16| (u32::from(whole) * u32::from(share) / 100) as u16;
    let width = percent(area.width, width).max(70).min(area.width);
    let height = percent(area.height, height).max(12).min(area.height);
    Rect::new(area.x + (area.width - width) / 2, area.y + (area.height - height) / 2, width, height)
}
