//! The pane below the app in `podlab watch` and `podlab record`: what is wrong with the file, and
//! each part of the goal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::App;
use podlab_app::symbols::Meaning;
use podlab_scenario::goal::{Breakdown, Part, PartValue};
use podlab_scenario::host::RunningHost;
use podlab_scenario::{Lesson, Scenario, Severity, lint, step_scripts};

use super::ui::Ui;
use crate::widget::{pane, text};

/// The pane takes a third of the rows at most.
const HEIGHT_DIVISOR: u16 = 3;
/// Wide enough for `missing` and `10 of 12`.
const VALUE_WIDTH: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AuthorMode {
    Watch,
    Record,
}

pub(super) struct AuthorPane {
    mode: AuthorMode,
    /// How often the file was loaded.
    version: usize,
    /// Why the saved file is not the one that runs.
    load_error: Option<String>,
    /// The most serious finding of the lint, with their total number if there are more.
    finding: Option<(String, Meaning)>,
    /// By step; empty for a step without a goal.
    goals: Vec<Breakdown>,
}

impl AuthorPane {
    pub(super) fn new(mode: AuthorMode, scenario: &Scenario, previous: Option<&Self>) -> Self {
        let steps = scenario.spec().steps.iter();
        let goals = steps.map(|step| step.goal.as_ref().map(Breakdown::of).unwrap_or_default());

        Self {
            mode,
            version: previous.map_or(1, |pane| pane.version + 1),
            load_error: None,
            finding: worst_finding(scenario),
            goals: goals.collect(),
        }
    }

    /// Replays the open session in a new version of its scenario, or shows why that is not possible.
    pub(super) fn reload(&mut self, app: &mut App, scenario: Result<Scenario, String>) {
        let Some(active) = &app.active else { return };
        app.is_dirty = true;

        let old = &active.session;
        let session = match scenario.and_then(|scenario| old.reloaded(&scenario)) {
            Ok(session) => session,
            Err(error) => {
                self.load_error = Some(error);
                return;
            }
        };
        *self = Self::new(self.mode, session.scenario(), Some(self));

        app.attach_reloaded(session);
    }

    /// Returns what is left of `area` for the app.
    pub(super) fn draw(&self, ui: &Ui<'_>, area: Rect, buffer: &mut Buffer) -> Rect {
        let Some(session) = ui.session() else { return area };
        let lesson = session.lesson();
        let columns = usize::from(area.width.saturating_sub(2)).max(1);
        let rows = usize::from((area.height / HEIGHT_DIVISOR).saturating_sub(1));

        let mut lines = self.problem_lines(ui, columns);

        let id =
            if self.mode == AuthorMode::Record { "author-recording" } else { "author-watching" };
        let mut caption = ui.locale.with(id, &[("version", self.version.into())]);
        if let Some(step) = shown_goal(lesson) {
            let goal = ui.locale.with("author-goal", &[("step", (step + 1).into())]);
            caption += &format!(" {} {goal}", ui.theme.pick("·", "-"));

            let observer = lesson.visited_host().map_or(lesson, RunningHost::lesson);
            let parts = self
                .goals
                .get(step)
                .map(|goal| goal.evaluate(session.cluster(), observer))
                .unwrap_or_default();
            let parts = failing_first(parts, rows.saturating_sub(lines.len()));
            lines.extend(parts.iter().map(|part| part_line(ui, part, columns)));
        }

        // The last row says how many lines are left out.
        if rows > 0 && lines.len() > rows {
            let more = ui.locale.with("author-more", &[("count", (lines.len() - rows + 1).into())]);
            lines[rows - 1] = text::line(more, ui.theme.style(Meaning::Muted));
        }

        let height = (lines.len().min(rows) as u16 + 1).min(area.height);
        let own = Rect { y: area.bottom() - height, height, ..area };
        let caption = text::line(caption, ui.theme.style(Meaning::Accent));
        let inside =
            pane::open_below(buffer, own, ui.theme, &caption, ui.theme.style(Meaning::Frame));
        text::put_lines(buffer, inside, &lines);
        Rect { height: area.height - height, ..area }
    }

    fn problem_lines(&self, ui: &Ui<'_>, columns: usize) -> Vec<Line<'static>> {
        let trouble = ui.session().and_then(|it| step_scripts::troubles(it.lesson()).first());
        let (message, meaning) = match (&self.load_error, &self.finding) {
            (Some(error), _) => {
                (format!("{} {error}", ui.locale.text("author-not-loaded")), Meaning::Bad)
            }
            (None, _) if let Some(trouble) = trouble => (trouble.clone(), Meaning::Bad),
            (None, Some(finding)) => finding.clone(),
            (None, None) => return Vec::new(),
        };

        let lines = message.lines().flat_map(|line| text::wrap(line.trim(), columns));
        lines.map(|line| text::line(line, ui.theme.style(meaning))).collect()
    }
}

/// The step whose goal is shown: the present one, or the last one once the lesson is solved.
fn shown_goal(lesson: &Lesson) -> Option<usize> {
    if lesson.scenario().has_hosts() {
        return lesson.visited_step();
    }

    let steps: Vec<usize> = lesson.goals().map(|(step, ..)| step).collect();
    steps.iter().find(|step| **step >= lesson.current()).or(steps.last()).copied()
}

fn worst_finding(scenario: &Scenario) -> Option<(String, Meaning)> {
    // The lesson is still being written, and rows are scarce.
    let findings = lint::mistakes(scenario);

    let first = findings.iter().min_by_key(|finding| finding.severity)?;
    let meaning = if first.severity == Severity::Error { Meaning::Bad } else { Meaning::Warning };
    let text = match findings.len() {
        1 => first.to_string(),
        count => format!("(1/{count}) {first}"),
    };
    Some((text, meaning))
}

fn part_line(ui: &Ui<'_>, part: &Part<'_>, columns: usize) -> Line<'static> {
    let (value, meaning) = match &part.value {
        PartValue::Missing => (ui.locale.text("author-missing"), Meaning::Warning),
        PartValue::Share { matching, total } => {
            let counts = [("matching", (*matching).into()), ("total", (*total).into())];
            (ui.locale.with("author-share", &counts), Meaning::Text)
        }
        value @ PartValue::Flag(true) => (value.to_string(), Meaning::Good),
        value @ (PartValue::Flag(false) | PartValue::Broken(_)) => {
            (value.to_string(), Meaning::Bad)
        }
        value => (value.to_string(), Meaning::Text),
    };

    let gap = VALUE_WIDTH.saturating_sub(text::width(&value)) + 1 + 2 * part.depth;
    let value = value + &" ".repeat(gap);
    let source = text::squeeze(
        part.source,
        columns.saturating_sub(text::width(&value)),
        ui.theme.ellipsis(),
    );
    let style = ui.theme.style(if part.depth == 0 { Meaning::Text } else { Meaning::Muted });
    text::spans(vec![(value, ui.theme.style(meaning)), (source, style)])
}

/// When rows are scarce, the conditions that hold come last, without their details.
fn failing_first(parts: Vec<Part<'_>>, rows: usize) -> Vec<Part<'_>> {
    if parts.len() <= rows {
        return parts;
    }

    let (holding, failing): (Vec<_>, Vec<_>) = parts
        .chunk_by(|_, next| next.depth > 0)
        .partition(|group| group[0].value == PartValue::Flag(true));
    failing
        .into_iter()
        .flatten()
        .chain(holding.into_iter().map(|group| &group[0]))
        .cloned()
        .collect()
}
