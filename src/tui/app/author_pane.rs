//! The pane below the app in `podlab watch` and `podlab record`: what is wrong with the file, and
//! each part of the goal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_scenario::goal::{Breakdown, Part, PartValue};
use podlab_scenario::{Severity, lint, load};
use podlab_session::Session;

use super::App;
use crate::screen::ScreenName;
use crate::theme::Meaning;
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

pub(crate) struct AuthorPane {
    mode: AuthorMode,
    /// How often the file was loaded.
    version: usize,
    /// Why the saved file is not the one that runs.
    load_error: Option<String>,
    /// The first finding of the lint, and how many there are.
    finding: Option<(String, Meaning, usize)>,
    /// By step; empty for a step without a goal.
    goals: Vec<Breakdown>,
}

impl App {
    /// Shows the pane for the open session. Leaving the lesson then ends the app, and the session
    /// stays readable.
    pub fn show_author_pane(&mut self, mode: AuthorMode) {
        let Some(scenario) = self.session().map(Session::scenario) else { return };
        let mut findings = lint(scenario);
        // The lesson is still being written, and rows are scarce.
        findings.retain(|finding| !finding.is_about_unwritten_part());
        let finding = findings.iter().min_by_key(|finding| finding.severity).map(|first| {
            let meaning =
                if first.severity == Severity::Error { Meaning::Bad } else { Meaning::Warning };
            (first.to_string(), meaning, findings.len())
        });

        let goals = scenario
            .spec()
            .steps
            .iter()
            .map(|step| step.goal.as_ref().map(Breakdown::of).unwrap_or_default());

        let version = self.author.as_ref().map_or(1, |pane| pane.version + 1);
        self.author =
            Some(AuthorPane { mode, version, load_error: None, finding, goals: goals.collect() });
    }

    /// Goes on at the same instant with a new text of the scenario. If that does not load, the old
    /// one goes on.
    pub fn reload_scenario(&mut self, text: Result<String, String>) {
        let (Some(active), Some(pane)) = (&self.active, &mut self.author) else { return };
        self.is_dirty = true;
        let old = &active.session;
        let mode = pane.mode;

        let scenario = text.and_then(|text| {
            load(&old.scenario().source, &text).map_err(|error| error.to_string())
        });
        match scenario.and_then(|scenario| old.reloaded(&scenario)) {
            Err(error) => pane.load_error = Some(error),
            Ok(session) => {
                let view = self.view;
                // What the author is typing survives the reload.
                let typing = self.stack.pop_if(|screen| {
                    matches!(screen.name(), ScreenName::Prompt | ScreenName::Editor)
                });
                self.attach(session);
                view.into_iter().for_each(|view| self.show(view));
                self.stack.extend(typing);
                self.notification = None;
                self.show_author_pane(mode);
                self.settle();
            }
        }
    }

    /// Returns what is left of `area` for the app.
    pub(crate) fn draw_author_pane(&self, area: Rect, buffer: &mut Buffer) -> Rect {
        let (Some(pane), Some(session)) = (&self.author, self.session()) else { return area };
        let lesson = session.lesson();
        let columns = usize::from(area.width.saturating_sub(2)).max(1);
        let rows = usize::from((area.height / HEIGHT_DIVISOR).saturating_sub(1));

        let mut lines = self.problem_lines(pane, columns);

        let id =
            if pane.mode == AuthorMode::Record { "author-recording" } else { "author-watching" };
        let mut caption = self.locale.with(id, &[("version", pane.version.into())]);
        // The goal of the present step, or the last one once the lesson is solved.
        let steps = || lesson.goals().map(|(step, ..)| step);
        if let Some(step) =
            steps().find(|step| *step >= lesson.current()).or_else(|| steps().last())
        {
            caption += &format!(
                " {} {}",
                self.theme.pick("·", "-"),
                self.locale.with("author-goal", &[("step", (step + 1).into())])
            );
            let parts = pane
                .goals
                .get(step)
                .map(|goal| goal.evaluate(session.cluster(), lesson))
                .unwrap_or_default();
            let parts = most_telling(parts, rows.saturating_sub(lines.len()));
            lines.extend(parts.iter().map(|part| self.part_line(part, columns)));
        }

        if rows > 0 && lines.len() > rows {
            let more =
                self.locale.with("author-more", &[("count", (lines.len() - rows + 1).into())]);
            lines[rows - 1] = text::line(more, self.theme.style(Meaning::Muted));
        }

        let height = (lines.len().min(rows) as u16 + 1).min(area.height);
        let own = Rect { y: area.bottom() - height, height, ..area };
        let caption = text::line(caption, self.theme.style(Meaning::Accent));
        let inside =
            pane::open_below(buffer, own, self.theme, &caption, self.theme.style(Meaning::Frame));
        text::put_lines(buffer, inside, &lines);
        Rect { height: area.height - height, ..area }
    }

    fn problem_lines(&self, pane: &AuthorPane, columns: usize) -> Vec<Line<'static>> {
        let (message, meaning) = match (&pane.load_error, &pane.finding) {
            (Some(error), _) => {
                (format!("{} {error}", self.locale.text("author-not-loaded")), Meaning::Bad)
            }
            (None, Some((first, meaning, 1))) => (first.clone(), *meaning),
            (None, Some((first, meaning, count))) => (format!("(1/{count}) {first}"), *meaning),
            (None, None) => return Vec::new(),
        };

        let lines = message.lines().flat_map(|line| text::wrap(line.trim(), columns));
        lines.map(|line| text::line(line, self.theme.style(meaning))).collect()
    }

    fn part_line(&self, part: &Part<'_>, columns: usize) -> Line<'static> {
        let (value, meaning) = match &part.value {
            PartValue::Missing => (self.locale.text("author-missing"), Meaning::Warning),
            PartValue::Share { matching, total } => {
                let counts = [("matching", (*matching).into()), ("total", (*total).into())];
                (self.locale.with("author-share", &counts), Meaning::Text)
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
            self.theme.ellipsis(),
        );
        let style = self.theme.style(if part.depth == 0 { Meaning::Text } else { Meaning::Muted });
        text::spans(vec![(value, self.theme.style(meaning)), (source, style)])
    }
}

/// When rows are short, the conditions that hold go last, without their details.
fn most_telling(parts: Vec<Part<'_>>, rows: usize) -> Vec<Part<'_>> {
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
