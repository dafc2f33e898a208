//! The kubectl prompt: a pane below the cluster, with history, completion and streamed output.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_session::{Session, commands};

use super::editor::Editor;
use super::transcript::Transcript;
use super::ui_command::{EditTarget, TimeCommand, UiCommand};
use super::{Cover, Screen, ScreenName, instruction, terminal_io};
use crate::action::Action;
use crate::event::KeyCode;
use crate::guidance::{completion, story_commands};
use crate::screen_context::ScreenContext;
use crate::state::console::Console;
use crate::theme::Meaning;
use crate::widget::input::Input;
use crate::widget::{pane, scroll, text};

/// Shown before the typed line.
pub(super) const PROMPT: &str = "kubectl ";

pub struct Prompt {
    input: Input,
    /// The position in the history, counted from the newest line; 0 is the line being typed.
    history_index: usize,
    /// The position in the commands of the story, from 1; 0 is the line being typed.
    story_index: usize,
    draft: String,
    /// The first visible line, once the user has scrolled.
    top: Option<usize>,
    completions: Vec<String>,
}

impl Prompt {
    /// A prompt that begins with `line`.
    #[must_use]
    pub fn new(line: &str) -> Self {
        Self {
            input: Input::of(line),
            history_index: 0,
            story_index: 0,
            draft: String::new(),
            top: None,
            completions: Vec::new(),
        }
    }

    /// The text before the line being typed: `kubectl`, nothing for commands of the prompt itself,
    /// or an ellipsis when the line is scrolled.
    fn head(&self, context: &ScreenContext<'_>, columns: usize) -> &'static str {
        let (start, _) = text::split(self.input.as_str(), columns);
        let typed = start.to_owned() + &self.suggested_rest(context).unwrap_or_default();
        let is_own = typed
            .split_whitespace()
            .next()
            .is_some_and(|word| completion::OWN_WORDS.contains(&word));
        let head = if is_own { "" } else { PROMPT };
        if self.input.is_scrolled(input_width(columns, head)) {
            context.theme.pick("… ", "~ ")
        } else {
            head
        }
    }

    /// If the typed text is the beginning of the next command of the story: the rest of that
    /// command.
    fn suggested_rest(&self, context: &ScreenContext<'_>) -> Option<String> {
        let typed = self.input.as_str();
        let place = story_commands::next(context, typed).filter(|_| self.input.is_at_end())?;
        story_commands::all(context)
            .get(place)
            .and_then(|command| command.strip_prefix(typed))
            .map(str::to_owned)
    }

    fn recall_history(&mut self, history_index: usize, console: &Console) {
        let history = console.history();
        if self.history_index == 0 {
            self.draft = self.input.text();
        }

        self.history_index = history_index.min(history.len());
        let line = if self.history_index == 0 {
            self.draft.as_str()
        } else {
            history[self.history_index - 1]
        };
        self.input = Input::of(line);
    }

    /// Replaces the line by a command of the story. The key down steps through them.
    fn recall_story_command(&mut self, mut story_index: usize, context: &ScreenContext<'_>) {
        let commands = story_commands::all(context);
        if self.story_index == 0 {
            self.draft = self.input.text();
            story_index += story_commands::next(context, "").unwrap_or(0);
        }

        self.story_index = story_index.min(commands.len());
        let line =
            if self.story_index == 0 { &self.draft } else { &commands[self.story_index - 1] };
        self.input = Input::of(line);
    }

    fn complete(&mut self, context: &ScreenContext<'_>) {
        let before = self.input.before();
        let (typed, completions) = completion::completions(&before, context);
        let common = completion::common_prefix(&completions);
        if !completions.is_empty() {
            self.input.insert(&common[typed.len()..]);
            // After `pod/` or `--flag=` the word goes on.
            if completions.len() == 1 && !common.ends_with(['/', '=']) {
                self.input.insert(" ");
            }
        }

        self.completions = if completions.len() > 1 { completions } else { Vec::new() };
    }

    fn completion_rows(&self, columns: usize) -> Vec<String> {
        text::wrap(&self.completions.join("  "), columns)
    }

    fn scroll(&mut self, action: &Action, context: &ScreenContext<'_>) {
        let inside = pane::inside(context.body);
        let transcript = Transcript::new(context, usize::from(inside.width).saturating_sub(1));
        let height = usize::from(inside.height).saturating_sub(1);
        let usual = transcript.top(height);
        // Back at the usual place, the view follows new output again.
        self.top =
            scroll::scrolled(self.top.unwrap_or(usual), action, transcript.lines.len(), height)
                .filter(|top| *top != usual);
    }

    /// The line being typed, with the rest of the command that the story suggests.
    fn input_line(&self, context: &ScreenContext<'_>, columns: usize) -> Line<'static> {
        let head = self.head(context, columns);
        let (shown, _) = self.input.window(input_width(columns, head));
        let mut line = Line::from(vec![
            Span::styled("$ ", context.style(Meaning::Key)),
            Span::styled(head, context.style(Meaning::Muted)),
            Span::styled(shown, context.style(Meaning::Input)),
        ]);
        // The suggestion is followed by a hint, so that it differs from typed text even without
        // colours.
        if let Some(suggested_rest) = self.suggested_rest(context) {
            let takes_it = format!("  {}", context.text("prompt-offered"));
            let available = columns.saturating_sub(line.width() + text::width(&takes_it));
            let suggested_rest = text::cut(&suggested_rest, available, context.theme.ellipsis());
            line.push_span(Span::styled(suggested_rest, context.style(Meaning::Gone)));
            line.push_span(Span::styled(takes_it, context.style(Meaning::Key)));
        }

        line
    }

    fn run(&mut self, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        // A paste may hold several commands. The first runs, and the others wait for it.
        let mut lines = commands(&self.input.text()).into_iter().map(|line| line.trim().to_owned());
        let line = lines.next().unwrap_or_default();

        self.input = Input::default();
        self.history_index = 0;
        self.top = None;
        self.story_index = 0;
        self.completions.clear();

        let Some(session) = context.session() else { return vec![UiCommand::Close] };
        let mut words = line.split_whitespace();
        match (words.next(), words.next()) {
            // Enter in an empty line leads back to a story that waits for a key.
            (None, _) if instruction::awaits_key(session.lesson()) => vec![UiCommand::Close],
            (None, _) => vec![UiCommand::Handled],
            (Some("clear"), None) => vec![UiCommand::ClearConsole],
            (Some("exit" | "quit"), None) => vec![UiCommand::Close],
            (Some("docker"), _) => {
                vec![UiCommand::AddLocalOutput(line.clone(), context.text("prompt-docker"))]
            }
            (Some("ls"), None | Some("-l" | "-a" | "-la" | "-al")) => {
                vec![UiCommand::AddLocalOutput(line.clone(), files(session))]
            }
            (Some("cat"), Some(name)) => {
                vec![UiCommand::AddLocalOutput(line.clone(), cat(session, name))]
            }
            (Some("vi" | "vim" | "nano"), Some(name)) => {
                let text = session.files().get(name).cloned().unwrap_or_default();
                let editor = Editor::new(EditTarget::File(name.to_owned()), &text, context.theme);
                vec![
                    UiCommand::AddLocalOutput(line.clone(), String::new()),
                    UiCommand::Open(Box::new(editor)),
                ]
            }
            _ => {
                let first = UiCommand::Kubectl(without_kubectl(&line));
                let queued = lines.map(|next| UiCommand::QueueKubectl(without_kubectl(&next)));
                std::iter::once(first).chain(queued).collect()
            }
        }
    }
}

fn without_kubectl(line: &str) -> String {
    line.strip_prefix(PROMPT).unwrap_or(line).trim_start().to_owned()
}

/// The columns that remain for the typed text after `$ `, the head and the cursor.
fn input_width(columns: usize, head: &str) -> usize {
    columns.saturating_sub(text::width(head) + 3)
}

fn files(session: &Session) -> String {
    session.files().keys().map(|name| format!("{name}\n")).collect()
}

fn cat(session: &Session, name: &str) -> String {
    session
        .files()
        .get(name)
        .cloned()
        .unwrap_or_else(|| format!("cat: {name}: No such file or directory\n"))
}

impl Screen for Prompt {
    fn name(&self) -> ScreenName {
        ScreenName::Prompt
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("key-prompt")
    }

    /// As high as the last output needs, between two fifths and three quarters of the screen. If
    /// the command finished a step, at most half, so that the next step can be read.
    fn cover(&self, context: &ScreenContext<'_>) -> Cover {
        let body = context.body.height;
        let step = context.session().map(|session| session.lesson().shown());
        let typed_in =
            context.active.and_then(|active| active.console.shown().last()).map(|entry| entry.step);
        let has_step_changed = typed_in.is_some_and(|typed_in| Some(typed_in) != step);

        let least = (body * 2 / 5).max(8);
        let most = if has_step_changed { body / 2 } else { body * 3 / 4 };
        let columns = usize::from(context.body.width).saturating_sub(3);
        let lines = u16::try_from(
            Transcript::height_of_last(context, columns) + self.completion_rows(columns).len(),
        )
        .unwrap_or(u16::MAX);
        Cover::Bottom(lines.saturating_add(3).clamp(least, most.max(least)))
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(active) = context.active else { return vec![UiCommand::Close] };
        if !matches!(action, Action::Complete) {
            self.completions.clear();
        }

        // A program that has the terminal gets the keys, and edits the line itself.
        if let Some(number) = active.console.at_terminal(&active.session)
            && let Some(bytes) = terminal_io::bytes(action)
        {
            self.top = None;
            return vec![UiCommand::TypeAtTerminal(number, bytes)];
        }

        match action {
            Action::Enter => return self.run(context),
            Action::Back => return vec![UiCommand::Close],
            // With no command to interrupt, ctrl-c clears the line, and then closes the prompt.
            Action::Interrupt if active.console.running(&active.session).is_none() => {
                if self.input.text().is_empty() {
                    return vec![UiCommand::Close];
                }
                self.input = Input::default();
            }
            Action::Interrupt => return vec![UiCommand::Interrupt],
            Action::Up if self.story_index > 0 => {
                self.recall_story_command(self.story_index - 1, context)
            }
            Action::Up => self.recall_history(self.history_index + 1, &active.console),
            Action::Down if self.history_index > 0 => {
                self.recall_history(self.history_index - 1, &active.console)
            }
            Action::Down => self.recall_story_command(self.story_index + 1, context),
            Action::PageUp | Action::PageDown => self.scroll(action, context),
            Action::Complete => self.complete(context),
            Action::Wide => return vec![UiCommand::ClearConsole],
            Action::Key(key)
                if key.code == KeyCode::Right
                    && let Some(rest) = self.suggested_rest(context) =>
            {
                self.input.insert(&rest);
            }
            // Space in an empty line resumes time, as on other screens.
            Action::Key(key)
                if key.code == KeyCode::Char(' ') && self.input.as_str().is_empty() =>
            {
                let is_paused = active.session.pace().is_paused();
                return vec![if is_paused {
                    UiCommand::Time(TimeCommand::TogglePause)
                } else {
                    UiCommand::Handled
                }];
            }
            // `;` opens the prompt, which is already open.
            Action::Key(key)
                if key.code == KeyCode::Char(';') && self.input.as_str().is_empty() => {}
            // `kubectl` is already shown before the line, so it is removed from typed and pasted
            // text.
            Action::Key(key) => {
                self.input.key(key);
                self.input.drop_start(PROMPT);
            }
            Action::Paste(pasted) => {
                self.input.paste(pasted.trim_start());
                self.input.drop_start(PROMPT);
            }
            _ => {}
        }
        vec![UiCommand::Handled]
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let namespace = context.cluster().map_or("", |cluster| cluster.namespace());
        let caption = format!("kubectl  ({namespace})");
        let inside = pane::popup(buffer, area, context.theme, &caption);

        // A shell in a container has its own prompt, so the input line is hidden.
        let is_at_terminal = context
            .active
            .is_some_and(|active| active.console.at_terminal(&active.session).is_some());
        let available =
            Rect { height: inside.height.saturating_sub(u16::from(!is_at_terminal)), ..inside };
        let columns = usize::from(available.width).saturating_sub(1);
        let height = usize::from(available.height);

        let transcript = Transcript::new(context, columns);
        if transcript.lines.len() - transcript.last > height {
            let more = format!(" {} ", context.text("prompt-more"));
            let column = area.width.saturating_sub(text::width(&more) as u16 + 2);
            text::put_at(buffer, area, (column, 0), &more, context.style(Meaning::Key));
        }

        let top = self.top.unwrap_or(transcript.top(height));
        let mut lines = transcript.lines;
        if lines.is_empty() {
            let hint = text::wrap(
                &context.text("prompt-empty"),
                usize::from(available.width).saturating_sub(2),
            );
            lines.extend(hint.into_iter().map(|line| context.line(line, Meaning::Muted)));
        }

        lines.extend(
            self.completion_rows(columns).into_iter().map(|row| context.line(row, Meaning::Key)),
        );

        let last = lines.len().saturating_sub(height);
        // Completions stand below the output, so the view jumps to the end.
        let top = if self.completions.is_empty() { top.min(last) } else { last };
        text::put_lines(buffer, available, &lines[top..]);
        scroll::bar(buffer, available, context.theme, top, lines.len());
        if is_at_terminal {
            return;
        }

        let row = Rect { y: inside.bottom().saturating_sub(1), height: 1, ..inside };
        text::put(buffer, row, 0, &self.input_line(context, row.width.into()));
    }

    fn cursor(&self, context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let inside = pane::inside(area);
        if let Some(active) = context.active
            && let Some(number) = active.console.at_terminal(&active.session)
        {
            let columns = usize::from(inside.width).saturating_sub(1);
            let output =
                active.session.cluster().invocation(number).map_or("", |running| running.output());
            let row = Transcript::new(context, columns)
                .lines
                .len()
                .min(inside.height.into())
                .saturating_sub(1) as u16;
            return Some(Position::new(
                inside.x + terminal_io::column(output, columns) as u16,
                inside.y + row,
            ));
        }

        let head = self.head(context, usize::from(inside.width));
        let (_, column) = self.input.window(input_width(usize::from(inside.width), head));
        let column = 2 + text::width(head) + column;
        Some(Position::new(inside.x + column as u16, inside.bottom().saturating_sub(1)))
    }
}
