//! The shell's pane: its tabs, and the lines of its terminal, of which only the new ones are sent.

use podlab_app::button::{Button, WebCommand};
use podlab_app::guidance::{assessment, suggestion};
use podlab_app::markup::run::Run;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::preferences::CellSize;
use podlab_app::state::terminals::{self, Terminals};
use podlab_app::symbols::Meaning;
use podlab_app::text::is_default;
use podlab_app::{App, listing};
use podlab_engine::SimTime;
use podlab_terminal::{Line, Terminal};
use podlab_tui::app::panel::Panel;
use podlab_tui::cells;
use podlab_tui::screen::prompt::{self, stored_commands};
use podlab_tui::screen_context::ScreenContext;
use podlab_tui::theme::Theme;
use schemars::JsonSchema;
use serde::Serialize;

/// The page holds so many of the last lines.
const LINES_MAX: u64 = 2_000;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Shell {
    /// Empty while there is only one terminal.
    tabs: Vec<Button>,
    /// Whether a program like vim has the whole terminal, so that the lines are its rows.
    is_program: bool,
    /// Whether it takes the place of the picture too.
    is_large: bool,
    /// The page lets the shell grow until these outputs fit.
    outputs: Option<Outputs>,
    /// Whether a screen beside the story has the keyboard.
    is_idle: bool,
    /// The rest of the command that the story suggests.
    suggestion: Option<String>,
    /// What a running command waits for.
    status: Option<String>,
    /// The commands that wait for it to end.
    queued: Vec<String>,
    /// For somebody who has not typed anything yet.
    welcome: Option<String>,
    /// What an earlier version of podlab has run in this attempt.
    earlier: Vec<Vec<Run>>,
}

/// The lines in which the first and the latest command since the shell's usual size were typed.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct Outputs {
    first: u64,
    last: u64,
}

/// The page forgets the lines before `first`, and has `lines` in place of those from `from` on.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct Lines {
    first: u64,
    from: u64,
    /// The first line that was not cleared away.
    cleared: u64,
    lines: Vec<ShownLine>,
}

#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "ShellLine")]
struct ShownLine {
    runs: Vec<Run>,
    /// A row of a table, or of YAML, scrolls rather than wraps.
    #[serde(skip_serializing_if = "is_default")]
    is_rigid: bool,
}

/// The lines that the page has.
#[derive(Default)]
pub(crate) struct Transcript {
    first: u64,
    lines: Vec<Source>,
    cleared: u64,
}

#[derive(PartialEq)]
struct Source {
    line: Line,
    meaning: Meaning,
    /// The column of the cursor, if it is in this line.
    cursor: Option<usize>,
    /// What podlab says below it.
    note: Vec<listing::Line>,
}

/// An exam of questions has no use for a shell.
fn has_shell(active: &ActiveSession) -> bool {
    let lesson = active.session.lesson();
    !assessment::has_questions(lesson) || lesson.goals().next().is_some()
}

impl Shell {
    pub(crate) fn of(
        app: &App,
        panel: &Panel,
        size: CellSize,
        queued: Vec<String>,
    ) -> Option<Self> {
        let active = app.active.as_ref().filter(|active| has_shell(active))?;
        let context = &panel.context(app);
        let is_program = active.has_full_screen_program();
        let status = prompt::status(context, active).filter(|_| !is_program);

        let tabs = active.tabs().filter(|_| active.tabs().count() > 1).map(|(number, terminal)| {
            let label = format!("{} {}", number + 1, prompt::tab_title(terminal));
            Button::new(label, WebCommand::ShellTab { number }).main_if(number == active.tab())
        });
        let loan = active.view().long_output.loan;
        Some(Self {
            outputs: loan.map(|it| Outputs { first: it.first_command, last: it.last_command }),
            tabs: tabs.collect(),
            is_program,
            is_large: active.view().shell.has_whole_screen
                || active.terminal().is_some_and(terminals::needs_rows),
            is_idle: crate::views::has_keys_beside(app),
            suggestion: suggestion::rest(context).filter(|_| status.is_none() && !is_program),
            status,
            queued,
            welcome: prompt::welcome(context, active),
            earlier: if active.tab() == 0 && !is_program {
                earlier(context, size.columns)
            } else {
                Vec::new()
            },
        })
    }
}

fn earlier(context: &ScreenContext<'_>, columns: u16) -> Vec<Vec<Run>> {
    let lines = stored_commands::lines(context, columns.into()).into_iter();
    lines
        .map(|line| line.spans.into_iter().map(|it| cells::run(it.content, it.style)).collect())
        .collect()
}

impl Transcript {
    /// `None` if the page has all lines as they are.
    pub(crate) fn update(&mut self, app: &App, theme: Theme) -> Option<Lines> {
        let mut unopened = Terminal::default();
        unopened.write(prompt::FIRST_PROMPT, SimTime::ZERO);
        let terminal = app.active.as_ref()?.terminal().unwrap_or(&unopened);
        let now = if terminal.is_full_screen() {
            Self::of_program(terminal)
        } else {
            Self::of_shell(app, terminal)
        };

        let kept =
            now.first.checked_sub(self.first).and_then(|gone| self.lines.get(gone as usize..));
        let same = kept
            .unwrap_or_default()
            .iter()
            .zip(&now.lines)
            .take_while(|(old, new)| old == new)
            .count();
        let extent = |it: &Self| (it.first, it.cleared, it.lines.len());
        if extent(self) == extent(&now) && same == now.lines.len() {
            return None;
        }

        *self = now;
        let lines = self.lines[same..].iter().map(|source| source.shown(theme)).collect();
        Some(Lines {
            first: self.first,
            from: self.first + same as u64,
            cleared: self.cleared,
            lines,
        })
    }

    fn of_program(terminal: &Terminal) -> Self {
        let (column, row) = terminal.screen_cursor();
        let lines = (0..).zip(terminal.screen()).map(|(number, line)| {
            let cursor = (number == row && terminal.modes().shows_cursor).then_some(column.into());
            Source { line, meaning: Meaning::Text, cursor, note: Vec::new() }
        });
        Self { first: 0, lines: lines.collect(), cleared: 0 }
    }

    fn of_shell(app: &App, terminal: &Terminal) -> Self {
        let kept = terminal.line_numbers();
        // In steps, so that the page does not lose a line for each that it gets.
        let first = kept.start.max(kept.end.saturating_sub(LINES_MAX) / 100 * 100);
        let all = terminal.lines(first..kept.end).into_iter();
        let mut lines = Vec::from_iter(all.map(|line| Source {
            line,
            meaning: Meaning::Input,
            cursor: None,
            note: Vec::new(),
        }));

        let cursor = terminal.cursor();
        let place = |number: u64| number.clamp(first, kept.end).saturating_sub(first) as usize;
        for command in terminal.commands() {
            let end = command.ending.map_or(kept.end, |ending| ending.output_end.min(cursor.line));
            let output = lines.get_mut(place(command.output_start)..place(end)).unwrap_or_default();
            let meaning =
                if prompt::has_failed(command) { Meaning::Warning } else { Meaning::Muted };
            output.iter_mut().for_each(|source| source.meaning = meaning);
            if let Some((last, active)) = output.last_mut().zip(app.active.as_ref()) {
                last.note = active.view().slip_notes.after(command, &app.locale);
            }
        }
        if let Some(source) = lines.get_mut(place(cursor.line)) {
            let before = source.line.text().get(..cursor.byte).unwrap_or(source.line.text());
            source.cursor = Some(podlab_app::text::width(before));
        }
        Self { first, lines, cleared: terminal.cleared_at() }
    }
}

impl Source {
    fn shown(&self, theme: Theme) -> ShownLine {
        let text = self.line.text();
        let runs = |bytes| {
            let pieces = self.line.pieces(bytes).into_iter();
            pieces.map(|(text, style)| cells::run(text, theme.printed(style, self.meaning)))
        };
        let is_rigid = self.meaning != Meaning::Input && text.trim_end().contains("  ");
        let Some(column) = self.cursor else {
            let note = self
                .note
                .iter()
                .map(|it| cells::run(format!("\n{}", it.text), theme.style(it.meaning)));
            let is_rigid = is_rigid && self.note.is_empty();
            return ShownLine { runs: runs(0..text.len()).chain(note).collect(), is_rigid };
        };

        // The cursor stands on a letter, or on a blank behind the text.
        let mut width = 0;
        let under = text.char_indices().find(|(_, letter)| {
            width += podlab_app::text::width(letter.encode_utf8(&mut [0; 4]));
            width > column
        });
        let (start, end) =
            under.map_or((text.len(), text.len()), |(at, it)| (at, at + it.len_utf8()));

        let mut all = Vec::from_iter(runs(0..start));
        if under.is_none() {
            all.push(Run::plain(" ".repeat(column - width)));
            all.push(Run::plain(" ").with_cursor());
        }
        all.extend(runs(start..end).map(Run::with_cursor));
        all.extend(runs(end..text.len()));
        ShownLine { runs: all, is_rigid }
    }
}
