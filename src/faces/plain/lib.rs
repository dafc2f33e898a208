//! The plain line mode: lines in, [`Block`]s of text out, and nothing is ever redrawn. It is for
//! screen readers and small screens.
//!
//! It gives its commands to the same [`App`] as the terminal does, so a user can change between the two in the middle
//! of a lesson.

mod commands;
mod dashboard;
mod editor;
mod exam;
mod programme;
mod shell;

use podlab_app::App;
use podlab_app::class::blackboard;
use podlab_app::context::{Context, Medium};
use podlab_app::guidance::{shortcut, unmet};
use podlab_app::plain::block::Block;
use podlab_app::plain::story::{self, Part};
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::preferences::Steps;
use podlab_app::state::stored_commands::StoredCommand;
use podlab_app::terminal_buffer::{self, TerminalBuffer};
use podlab_app::wording::exceeded_limit;
use podlab_engine::{SortedMap, SortedSet};
use podlab_scenario::{Lesson, Unmet};
use podlab_tui::Tui;

/// Remembers what has been printed.
#[derive(Default)]
pub struct PlainMode {
    /// `None` before the first output.
    place: Option<Place>,
    printed_parts: SortedSet<Part>,
    /// By step: what was said last about why its goal is not reached.
    printed_unmet: SortedMap<usize, Unmet>,
    printed_deletion: Option<String>,
    has_printed_wait: bool,
    printed_output: Option<PrintedOutput>,
    shell: shell::Shell,
    exam: exam::Exam,
    results: dashboard::PrintedResults,
    /// While the last command was `keys`: its terminal, which gets the next keys too.
    screen: Option<Tui>,
    printed_class_status: Vec<String>,
    /// How many of the limits that the cluster has met are printed.
    printed_limits: usize,
    /// The call of `save` or for a download whose question is printed.
    printed_question: Option<u64>,
    /// `None` unless `survive` is under way.
    printed_survival_rows: Option<usize>,
}

/// How far the commands of a version 1 attempt have been printed.
#[derive(Clone, Copy)]
struct PrintedOutput {
    /// The index of the last command that has begun.
    entry: usize,
    bytes: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Home,
    /// Sessions are numbered as they are opened.
    Session(u64),
}

impl PlainMode {
    /// What has happened since the last call.
    pub fn poll(&mut self, app: &mut App) -> Vec<Block> {
        if self.place.is_none() {
            // A printed step stays readable, so the next one need not wait for a key.
            app.change_preferences(|preferences| preferences.steps = Steps::Advance);
        }
        if app.loading_percent().is_some() {
            return Vec::new();
        }

        let place =
            if app.active.is_some() { Place::Session(app.sessions_opened) } else { Place::Home };
        let is_new = self.place != Some(place);
        if is_new {
            *self = Self { place: Some(place), ..Self::default() };
        }

        // Other persistent messages point to the story, which is printed here anyway.
        let is_unsaved = app.save_error().is_some();
        let message = app.notifier.dismiss().filter(|message| is_unsaved || !message.is_persistent);
        let mut blocks: Vec<Block> =
            message.map(|message| Block::Text(message.text)).into_iter().collect();
        blocks.extend(self.new_class_status(app));

        app.active.iter_mut().for_each(shortcut::look_ahead);
        let from_shell = self.shell.poll(app);
        let context = app.context_for(Medium::Lines);
        let Some(active) = &app.active else {
            if is_new && app.class.is_none() {
                blocks.extend(story::home(&context));
            }
            return blocks;
        };

        let lesson = active.session.lesson();
        let parts = story::parts(&context, lesson);
        let new_parts = parts.iter().filter(|part| !self.printed_parts.contains(part));
        let story: Vec<Block> =
            new_parts.flat_map(|part| story::blocks(*part, lesson, &context)).collect();
        // Replaced and not extended: what a rewind has removed is printed again when it returns.
        self.printed_parts = parts.into_iter().collect();

        blocks.extend(self.new_output(active));
        blocks.extend(from_shell);
        blocks.extend(story);
        blocks.extend(self.results.news(&context));
        blocks.extend(self.exam.poll(&context));
        blocks.extend(self.new_unmet(&context, lesson));
        blocks.extend(self.new_shortcut(&context));
        blocks.extend(self.new_question(app));

        let limits = active.session.cluster().exceeded_limits();
        for exceeded in limits.iter().skip(self.printed_limits) {
            blocks.push(Block::Text(exceeded_limit::plain_text(
                exceeded,
                &active.session,
                &app.locale,
            )));
        }
        self.printed_limits = limits.len();
        blocks
    }

    /// Goes on with `survive`, and returns its new rows. `None` when there is nothing to wait for.
    pub fn continue_survival(&mut self, app: &mut App) -> Option<Vec<Block>> {
        let printed = self.printed_survival_rows.take()?;
        app.work();

        let (mut blocks, sum) = dashboard::survival_rows(app, printed);
        let is_testing =
            app.active.as_ref().is_some_and(|active| active.view().lab.is_testing_survival());
        self.printed_survival_rows = is_testing.then_some(printed + blocks.len());
        blocks.extend(sum);
        Some(blocks)
    }

    fn new_unmet(&mut self, context: &Context<'_>, lesson: &Lesson) -> Vec<Block> {
        let mut blocks = Vec::new();
        for step in story::open_steps(lesson) {
            match unmet::to_tell(lesson, step) {
                None => _ = self.printed_unmet.remove(&step),
                Some(_) if !unmet::has_settled(context, lesson, step) => {}
                Some(unmet) if self.printed_unmet.insert(step, unmet) == Some(unmet) => {}
                Some(_) => blocks.extend(story::unmet_blocks(context, lesson, step)),
            }
        }
        blocks
    }

    fn new_shortcut(&mut self, context: &Context<'_>) -> Option<Block> {
        let deletion = shortcut::deletion(context);
        let is_new = std::mem::replace(&mut self.printed_deletion, deletion.clone()) != deletion;
        let wait = shortcut::wait_sentence(context, "plain-skip");
        let was_waiting = std::mem::replace(&mut self.has_printed_wait, wait.is_some());

        deletion.filter(|_| is_new).or(wait.filter(|_| !was_waiting)).map(Block::Text)
    }

    fn new_class_status(&mut self, app: &App) -> Vec<Block> {
        let Some(link) = &app.class else { return Vec::new() };
        let locale = &app.locale;

        let lines =
            link.status(locale, app.session()).into_iter().chain(blackboard::lines(link, locale));
        let mut status: Vec<String> = lines.map(|(line, _)| line).collect();
        if let Some(seat) = link.seat() {
            status.push(format!("{} {}", locale.text("plain-class"), seat.code_text(locale)));
            status.extend(seat.is_at_own_pace().then(|| locale.text("plain-lessons")));
        }

        let before = std::mem::replace(&mut self.printed_class_status, status.clone());
        status.into_iter().filter(|line| !before.contains(line)).map(Block::Text).collect()
    }

    fn new_question(&mut self, app: &App) -> Vec<Block> {
        let call = app.computer.pending_call();
        let is_new = std::mem::replace(&mut self.printed_question, call) != call;
        let Some(question) = app.computer.question().filter(|_| is_new) else {
            return Vec::new();
        };

        let options = (1..).zip(&question.options);
        let choices = options.map(|(number, label)| Block::Choice {
            line: format!("{number}"),
            label: label.clone(),
        });
        [Block::Text(question.text.clone())].into_iter().chain(choices).collect()
    }

    fn new_output(&mut self, active: &ActiveSession) -> Vec<Block> {
        let mut blocks = Vec::new();
        let first = self.printed_output.map_or(0, |printed| printed.entry);
        let commands = active.stored_commands.started(&active.session);
        for (number, StoredCommand { line, output, .. }) in commands.enumerate().skip(first) {
            let printed = match self.printed_output {
                Some(printed) if printed.entry == number => printed.bytes,
                _ => {
                    blocks.push(Block::Echo(line.to_owned()));
                    0
                }
            };

            // After a rewind the output may be shorter than what was printed.
            match output.get(printed..).unwrap_or_default() {
                "" => {}
                new if terminal_buffer::uses_terminal_codes(new) => {
                    blocks.push(Block::Output(
                        TerminalBuffer::of(new).lines().collect::<Vec<_>>().join("\n"),
                    ));
                }
                new => blocks.push(Block::Output(new.to_owned())),
            }
            self.printed_output = Some(PrintedOutput { entry: number, bytes: output.len() });
        }
        blocks
    }
}
