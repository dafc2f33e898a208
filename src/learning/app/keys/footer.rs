//! The few keys that are of most use now. This file chooses commands; their keys come from the table.

use podlab_lab::Programme;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{GoalState, Lesson, SolutionState};
use podlab_session::Session;

use super::layer::Layer;
use super::offer::Key;
use crate::button::Key as ButtonKey;
use crate::command::{Command, Resize, entries};
use crate::context::Context;
use crate::dashboard::narration::Narration;
use crate::dashboard::scene::Scene;
use crate::guidance::assessment::{self, Way};
use crate::guidance::tabs;
use crate::guidance::{availability, instruction, selection, shortcut, suggestion};
use crate::key::{KeyCode, KeyEvent, KeyModifiers};
use crate::screen_name::ScreenName;
use crate::secrets;
use crate::state::active_session::ActiveSession;
use crate::state::lab::board_view;
use crate::state::terminals::Terminals;
use crate::state::time_command::TimeCommand;
use crate::target::{Body, Seen};

/// The keys of a footer, as they are collected.
struct Footer<'c> {
    context: &'c Context<'c>,
    keys: Vec<Key>,
}

/// The most urgent keys first. `own` are the commands that the screen in front wants offered.
#[must_use]
pub fn keys(context: &Context<'_>, own: Option<Vec<Command>>, seen: &Seen) -> Vec<Key> {
    let mut footer = Footer { context, keys: Vec::new() };
    match (context.front, context.active, own) {
        (ScreenName::Sheet, ..) => footer.below_sheet(),
        (ScreenName::Prompt, Some(active), _) => footer.in_shell(active, seen),
        (ScreenName::Failures, ..) => footer.in_menu(seen),
        (_, _, Some(commands)) => commands.into_iter().for_each(|command| footer.add(command)),
        (front, Some(active), _) if front.has_selection() => footer.in_cluster(active),
        _ => footer.on_screen(seen),
    }
    footer.keys
}

/// The two keys with which every footer ends.
#[must_use]
pub fn help_and_quit(context: &Context<'_>) -> Vec<Key> {
    let has_letter =
        context.active.is_none() && !context.front.is_overlay() || context.front.has_selection();
    let quit = match has_letter {
        true => Key::of(context, Command::AskToLeave).map(|key| key.saying("key-quit")),
        false => Key::of(context, Command::ConfirmQuit),
    };
    let help = if context.front == ScreenName::Sheet { Command::Help } else { Command::KeySheet };
    Key::of(context, help).into_iter().chain(quit).collect()
}

/// Whether the learner is on the base host, and has chosen a task with a host.
#[must_use]
pub fn is_away_from_host(context: &Context<'_>) -> bool {
    let way = context.active.and_then(|it| assessment::way_to_host(it.session.lesson(), it.task));
    matches!(way, Some(Way::FromBase { .. }))
}

impl Footer<'_> {
    fn add(&mut self, command: Command) {
        self.keys.extend(Key::of(self.context, command));
    }

    fn say(&mut self, command: Command, hint: &'static str) {
        self.keys.extend(Key::of(self.context, command).map(|key| key.saying(hint)));
    }

    fn note(&mut self, [sign, ascii]: [&'static str; 2], hint: &'static str) {
        self.keys.push(Key::note(self.context.symbols.pick(sign, ascii), hint));
    }

    /// `1…3 enter`: the choice of one among `count`.
    fn numbers(&mut self, count: usize, hint: &'static str) {
        let rest = match count {
            1 => String::new(),
            _ => format!("{}{count}", self.context.symbols.pick("…", "-")),
        };
        self.keys.push(Key::note(format!("1{rest} enter"), hint));
    }

    fn below_sheet(&mut self) {
        self.keys.push(Key {
            name: "esc".to_owned(),
            hint: "key-close",
            command: Some(Command::Close),
        });
        if Layer::of(self.context) == (Layer::Sheet { has_session_keys: true }) {
            self.note(ARROWS, "key-choose");
            self.note(["shift-←↑↓→", "shift-arrows"], "key-resize");
        }
    }

    fn in_menu(&mut self, seen: &Seen) {
        for offer in &seen.lab_offers {
            self.keys.push(Key {
                name: offer.keys(),
                hint: offer.hint,
                command: Some(offer.key.action()),
            });
        }
        self.add(Command::Back);
        self.note(UP_DOWN, "key-choose");
    }

    /// Those that the table marks for this screen.
    fn on_screen(&mut self, seen: &Seen) {
        let context = self.context;
        let is_past = context.session().is_some_and(Session::is_in_the_past);
        let is_hidden = |command: &Command| {
            context.front == ScreenName::Roster
                && context.class.is_some_and(|class| class.is_for_hidden_list(command))
        };

        match context.front {
            ScreenName::Home | ScreenName::Roster => {}
            ScreenName::Tasks => self.say(Command::Back, "key-prompt"),
            front if front.is_overlay() => {}
            _ => self.add(Command::Back),
        }
        if is_past && !context.front.is_overlay() {
            self.add(Command::Time(TimeCommand::Rewind));
        }
        match context.front {
            ScreenName::Trace | ScreenName::Load => self.note(LEFT_RIGHT, "key-choose"),
            ScreenName::Inspector => self.note(UP_DOWN, "dashboard-key-scroll"),
            _ => {}
        }
        if seen.has_pages && (context.front == ScreenName::Inspector || context.front.is_topic()) {
            self.note(LEFT_RIGHT, "dashboard-key-page");
        }

        let layer = Layer::of(context);
        let marked =
            entries::all().iter().filter(|entry| entry.is_in_footer && !is_hidden(&entry.command));
        let (first, others): (Vec<_>, Vec<_>) =
            marked.partition(|entry| entry.command == Command::Enter);
        for entry in first.into_iter().chain(others) {
            let is_own =
                layer.key_of(&entry.command).is_some_and(|(_, found)| std::ptr::eq(found, entry));
            match (&entry.command, layer) {
                _ if !is_own => {}
                (Command::Enter, Layer::Screen { is_at_question: true, .. }) => {
                    self.say(Command::Enter, "key-answer")
                }
                (Command::Enter, _) if !context.front.opens_on_enter() => {}
                (command, _) => self.add(command.clone()),
            }
        }
        if context.front.is_overlay() {
            self.add(Command::Back);
        } else if context.active.is_some() {
            self.add(Command::Why);
            self.pause();
        }
    }

    fn pause(&mut self) {
        let Some(session) = self.context.session() else { return };
        let hint = match (session.is_in_the_past(), session.pace().is_paused()) {
            (true, _) => "dashboard-key-present",
            (false, true) => "key-resume",
            (false, false) => "key-pause",
        };
        self.say(Command::Time(TimeCommand::TogglePause), hint);
    }

    /// The text id of what the narration of a scenario waits for.
    fn awaited(&self, active: &ActiveSession) -> Option<&'static str> {
        active.view.lab.programme()?;
        Narration::of(&Scene::of(self.context)?).filter(Narration::is_waiting)?.clock.offer()
    }

    fn in_cluster(&mut self, active: &ActiveSession) {
        let context = self.context;
        let lab = &active.view.lab;
        let is_past = active.session.is_in_the_past();
        let has_history = lab.programme().is_some() || lab.live.actions().next().is_some();
        let is_tab = !matches!(context.front, ScreenName::Lesson | ScreenName::Topology);

        if let Some(question) =
            active.session.lesson().shown_question().filter(|_| context.is_sandbox())
        {
            let last = format!("{}{}", context.symbols.pick("…", "-"), question.options.len());
            self.keys.push(Key::note(format!("1{last}"), "key-answer"));
        }
        let awaited = self.awaited(active);
        if let Some(hint) = awaited {
            self.say(Command::Time(TimeCommand::TogglePause), hint);
        }
        if active.session.lesson().awaited_goal().is_some() && !is_tab && !is_past {
            self.of_goal(active);
        }
        if is_tab {
            self.say(Command::Back, "dashboard-key-cluster");
        } else if selection::has_guide(active) && !is_past {
            self.say(Command::Back, "key-prompt");
        }

        match context.front {
            ScreenName::Timeline => {
                if has_history {
                    self.note(UP_DOWN, "dashboard-key-history");
                    self.add(Command::Enter);
                }
                self.note(LEFT_RIGHT, "dashboard-key-event");
            }
            ScreenName::Prevent if lab.plan().is_some() => {
                self.note(UP_DOWN, "dashboard-key-choose");
                self.add(Command::Fix);
            }
            ScreenName::Results if lab.programme().is_some_and(Programme::is_over) => {
                self.note(UP_DOWN, "dashboard-key-select");
                self.say(Command::Enter, "playback-key-return");
            }
            ScreenName::Source => {
                self.note(UP_DOWN, "dashboard-key-scroll");
                if availability::is_editable(context) {
                    self.add(Command::Enter);
                }
            }

            _ if is_tab => {}
            _ if is_past => {
                self.add(Command::PreviousEvent);
                self.add(Command::NextEvent);
            }
            _ => {
                self.note(ARROWS, "dashboard-key-select");
                // The dashboard names the actions beside the cluster.
                if !context.is_sandbox() && selection::can_act(active) {
                    self.keys.push(Key::note("1-4", "dashboard-key-break"));
                }
                self.say(Command::Enter, "dashboard-key-inspect");
                self.say(Command::Menu, "dashboard-key-actions");
            }
        }

        if awaited.is_none() {
            self.pause();
        }
        self.say(Command::NextTab, "dashboard-key-view");
        self.add(Command::Undo(None));
        if !is_past && let Some(key) = Key::of(context, Command::PreviousEvent) {
            self.keys.push(Key { name: "< >".to_owned(), ..key.saying("dashboard-key-time") });
        }
        self.add(Command::SaveWork);
    }

    fn in_shell(&mut self, active: &ActiveSession, seen: &Seen) {
        let context = self.context;
        if context.is_in_program() {
            self.keys.push(Key::note("shift-up/down", "key-scroll-task"));
            let hint = if active.view.shell.has_whole_screen {
                "key-part-of-screen"
            } else {
                "key-whole-screen"
            };
            return self.say(Command::WholeScreen, hint);
        }
        if context.is_sandbox() && context.sight.aside.is_none() {
            return self.below_dashboard(active);
        }

        if !context.shows_challenge() && shortcut::setback(context).is_some() {
            self.add(Command::Undo(None));
        }
        if seen.body == Body::Hidden {
            self.say(Command::Back, "key-back-to-story");
            self.add(Command::PageUp);
            self.add(Command::SearchOutput);
        } else if context.shows_challenge() {
            self.beside_challenge(active, seen);
        } else {
            self.for_enter(active.session.lesson(), seen);
        }
        if matches!(context.sight.view, Some(ScreenName::Prevent | ScreenName::Timeline)) {
            self.say(Command::Back, "dashboard-key-choose");
        }

        if seen.body == Body::Shortened {
            self.say(Command::Back, "key-part-of-screen");
        }
        if active.view.shell.has_whole_screen {
            self.say(Command::WholeScreen, "key-part-of-screen");
        }
        if active.view.is_enlarged {
            self.say(Command::Resize(Resize::Enlarge), "key-next-size");
        }
        self.of_terminal(active);
        if !seen.is_why_open {
            self.of_time(&active.session);
        }
        if !seen.is_why_open && !context.shows_challenge() {
            self.of_step(&active.session);
        }
    }

    fn below_dashboard(&mut self, active: &ActiveSession) {
        let has_step = active.view.lab.programme().is_some_and(|timeline| !timeline.is_over());
        let lesson = active.session.lesson();
        if let Some(question) = lesson.shown_question().filter(|_| !active.session.is_in_the_past())
        {
            self.numbers(question.options.len(), "key-answer");
        }
        match self.awaited(active) {
            _ if active.session.is_in_the_past() => self.say(Command::Continue, "key-present"),
            Some(hint) => self.say(Command::Continue, hint),
            None if lesson.awaited_goal().is_some() => self.of_goal(active),
            None if has_step => self.say(Command::Continue, "key-skip"),
            None => {}
        }
        let context = self.context;
        let is_at_tab = tabs::current(context, &tabs::offered(context, true)).is_some();
        self.say(Command::Back, if is_at_tab { "dashboard-key-cluster" } else { "key-back" });
        self.of_terminal(active);
        if self.awaited(active).is_none() {
            self.pause();
        }
        let is_comparing = context.sight.view == Some(ScreenName::Compare);
        self.say(Command::NextTab, if is_comparing { "key-swap" } else { "dashboard-key-view" });
    }

    fn of_goal(&mut self, active: &ActiveSession) {
        self.add(Command::Hint);
        self.add(Command::Why);
        let lesson = active.session.lesson();
        let is_shown = lesson
            .awaited_goal()
            .is_some_and(|step| lesson.steps()[step].solution == SolutionState::Shown);
        self.say(
            Command::Solution,
            if is_shown { "playback-run-solution" } else { "key-solution" },
        );
    }

    /// What can be done about the program that runs in the terminal, and about the other terminals.
    fn of_terminal(&mut self, active: &ActiveSession) {
        let terminal = active.terminal();
        if terminal.is_some_and(|it| it.is_at_prompt_of_program()) {
            self.keys.push(Key::note("exit", "key-exit"));
        } else if terminal.is_some_and(|it| it.running().is_some()) {
            self.add(Command::Interrupt);
        }
        if active.tabs().count() > 1 {
            self.add(Command::NextTerminal);
        }
    }

    fn of_time(&mut self, session: &Session) {
        if session.is_in_the_past() {
            self.add(Command::Time(TimeCommand::Rewind));
            self.add(Command::Time(TimeCommand::Fork));
        } else if session.pace().is_paused() {
            self.pause();
        } else if session.lesson().goals().any(|(.., it)| matches!(it, GoalState::Holding { .. })) {
            self.add(Command::Time(TimeCommand::Faster));
        }
    }

    fn of_step(&mut self, session: &Session) {
        if suggestion::rest(self.context).is_some() {
            self.add(Command::Key(KeyEvent::new(KeyCode::Right, KeyModifiers::NONE)));
        }
        let has_no_view = self.context.sight.view.is_none();
        if has_no_view && secrets::running_assessment(session) == Some(AssessmentKind::Exam) {
            self.say(Command::Down, "key-next-task");
        }
        for command in [Command::Hint, Command::Why, Command::Fault, Command::Flag, Command::HandIn]
        {
            self.add(command);
        }
        if has_no_view && self.context.sight.aside.is_none() && selection::has_actions(self.context)
        {
            self.say(Command::Back, "dashboard-key-cluster");
        }
        self.say(Command::Time(TimeCommand::PreviousAction), "key-go-back");
        self.add(Command::NextTab);
    }

    fn beside_challenge(&mut self, active: &ActiveSession, seen: &Seen) {
        for offer in &seen.lab_offers {
            let command =
                if offer.key == ButtonKey::Enter { Command::Continue } else { offer.key.action() };
            self.keys.push(Key { name: offer.keys(), hint: offer.hint, command: Some(command) });
        }
        self.numbers(board_view::row_count(&active.session), "key-board-account");
        self.say(Command::Back, "key-back-to-story");
    }

    /// What enter does at an empty prompt, or after a number.
    fn for_enter(&mut self, lesson: &Lesson, seen: &Seen) {
        let context = self.context;
        if context.session().is_some_and(Session::is_in_the_past) {
            return self.say(Command::Continue, "key-present");
        }

        match (seen.why_sections, lesson.shown_question()) {
            _ if seen.has_found_entry => self.keys.push(Key::note("enter", "key-open")),
            _ if seen.has_more_reference => self.say(Command::Continue, "key-read-on"),
            (Some(0), _) => {}
            (Some(count), _) => self.numbers(count, "key-unfold"),
            _ if shortcut::skippable(context).is_some() => self.say(Command::Continue, "key-skip"),
            _ if seen.must_read_on => self.say(Command::Continue, "key-read-on"),
            (_, Some(question)) => self.numbers(question.options.len(), "key-answer"),
            _ if is_away_from_host(context) => self.say(Command::Continue, "key-log-in"),
            _ if instruction::awaits_key(lesson) => self.add(Command::Continue),
            _ => {}
        }
        if seen.has_found_entry || seen.has_more_reference || seen.why_sections.is_some() {
            self.say(Command::Back, "key-back-to-story");
        }
    }
}

const ARROWS: [&str; 2] = ["←↑↓→", "arrows"];
const UP_DOWN: [&str; 2] = ["↑↓", "up/down"];
const LEFT_RIGHT: [&str; 2] = ["←→", "left/right"];
