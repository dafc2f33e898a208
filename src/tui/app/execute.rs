//! Executes the commands of screens on the session.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_scenario::{LessonAction, Scenario};
use podlab_session::Fault;

use super::App;
use crate::action::View;
use crate::class::roster::Roster;
use crate::locale::Locale;
use crate::screen::ui_command::{EditResult, EditTarget, UiCommand};
use crate::screen::{self, Screen, ScreenName};
use crate::state::console::{ConsoleOutput, Origin};
use crate::state::notification::Notification;
use crate::theme::Meaning;

impl App {
    pub(crate) fn execute(&mut self, command: UiCommand) {
        match command {
            UiCommand::Leave if self.author.is_some() => self.is_over = true,
            UiCommand::Open(screen) => self.stack.push(screen),
            UiCommand::Close => self.close(),
            UiCommand::CloseWithText(text) => {
                self.stack.pop();
                self.send_text(&text, 1);
            }
            UiCommand::SendText(text) => self.send_text(&text, 2),
            UiCommand::View(view) => self.show(view),
            UiCommand::Play(scenario) => {
                self.play(scenario).unwrap_or_else(|error| self.notify(error, Meaning::Bad))
            }
            UiCommand::Resume(lesson) => {
                self.resume(&lesson).unwrap_or_else(|error| self.notify(error, Meaning::Bad))
            }
            UiCommand::Begin(scenario) => self.begin(scenario),
            UiCommand::SelectTask(task) => {
                self.active.iter_mut().for_each(|active| active.task = task)
            }
            UiCommand::SelectPath(path) => self.lesson_list.path = path,
            UiCommand::Class(command) => self.class_command(command),
            UiCommand::Restart => {
                if let Some(scenario) = self.session().map(|session| Arc::clone(session.scenario()))
                {
                    self.begin(scenario);
                }
            }
            UiCommand::Leave => self.leave(),
            UiCommand::Quit => self.is_over = true,
            UiCommand::Kubectl(line) => self.kubectl(&line),
            UiCommand::TypeAtTerminal(number, bytes) => self
                .active
                .iter_mut()
                .for_each(|active| active.session.type_at_terminal(number, bytes.clone())),
            UiCommand::QueueKubectl(line) => self
                .active
                .iter_mut()
                .for_each(|active| active.console.enqueue(line.clone(), Origin::Pasted)),
            UiCommand::InjectFault(fault) => self.fault(fault),
            UiCommand::Time(command) => self.apply_time_command(&command),
            UiCommand::Lesson(action) => self.perform_lesson_action(action),
            UiCommand::Interrupt => self.interrupt(),
            UiCommand::FinishEdit(edited) => self.finish_edit(edited),
            UiCommand::NextLanguage => self.next_language(),
            UiCommand::SetLanguage(language) => self.choose_language(language),
            UiCommand::ShowMessage(text) => self.notify(text, Meaning::Accent),
            UiCommand::AddLocalOutput(line, text) => {
                if let Some(active) = self.active.as_mut() {
                    let step = active.session.lesson().shown();
                    active.console.push(&line, ConsoleOutput::Text(text), step);
                }
            }
            UiCommand::ClearConsole => {
                if let Some(active) = self.active.as_mut() {
                    active.console.clear();
                }
            }
            UiCommand::Handled => {}
        }
    }

    /// Closes the front screen. Closing the view of a session shows the lesson, not home.
    fn close(&mut self) {
        if self.active.is_some() && self.stack.len() <= 2 {
            self.show(View::Lesson);
        } else {
            self.stack.pop();
        }
    }

    /// Sends typed text to the screen at this distance from the front.
    fn send_text(&mut self, text: &str, depth: usize) {
        if let Some(index) = self.stack.len().checked_sub(depth) {
            self.stack[index].receive_text(text);
        }
    }

    fn begin(&mut self, scenario: Arc<Scenario>) {
        if let Err(error) = self.open(scenario) {
            self.notify(error.to_string(), Meaning::Bad);
        }
    }

    fn leave(&mut self) {
        if !self.leave_class_session() {
            return;
        }

        self.close_attempt();
        self.active = None;
        self.view = None;
        self.stack = vec![self.home_screen()];
    }

    pub(crate) fn home_screen(&self) -> Box<dyn Screen> {
        match self.class {
            Some(_) => Box::new(Roster::default()),
            None => Box::new(screen::home::Home::new(&self.lesson_list)),
        }
    }

    /// Runs or queues a kubectl line and shows the prompt with its output.
    fn kubectl(&mut self, line: &str) {
        let Some(active) = self.active.as_mut() else { return };
        active.session.look_at_present();
        active.console.enqueue(line.to_owned(), Origin::Typed);
        active.console.run_queued(&mut active.session);

        if self.front().name() != ScreenName::Prompt {
            self.stack.push(Box::new(screen::prompt::Prompt::new("")));
        }
        // kubectl answers while time is paused, but controllers do not react. The user has to know.
        if self.session().is_some_and(|session| session.pace().is_paused()) {
            self.notification =
                Some(Notification::persistent(self.locale.text("said-still"), Meaning::Warning));
        }
    }

    fn fault(&mut self, fault: Fault) {
        let Some(active) = self.active.as_mut() else { return };

        let name =
            format!("{} {}", self.locale.text(screen::fault::caption(&fault)), fault.target());
        let done = format!("{} {}", self.locale.text("said-fault"), name.trim_end());
        let undo = crate::wording::fault_effect::undo(&self.locale, &fault);

        active.session.look_at_present();
        match active.session.cluster().preview(&fault).and_then(|_| active.session.fault(fault)) {
            Ok(()) if let Some(undo) = undo => {
                self.notify(format!("{done}. {undo}"), Meaning::Warning)
            }
            Ok(()) => self.notify(done, Meaning::Accent),
            Err(error) => self.notify(error.to_string(), Meaning::Bad),
        }
    }

    fn perform_lesson_action(&mut self, action: LessonAction) {
        let Some(active) = self.active.as_mut() else { return };
        active.session.perform(action);
    }

    fn finish_edit(&mut self, edited: EditResult) {
        self.stack.retain(|screen| screen.name() != ScreenName::Editor);
        let Some(active) = self.active.as_mut() else { return };
        match (edited.target, edited.text) {
            (EditTarget::Invocation(number), text) => {
                active.session.finish_edit(number, text);
                // Lets kubectl handle the edit, before the app checks again whether it waits for an
                // editor.
                active.session.run_for(SimDuration::from_micros(1));
            }
            (EditTarget::File(name), Some(text)) => {
                active.session.write_file(&name, &text);
                self.notify(format!("{} {name}", self.locale.text("said-written")), Meaning::Good);
            }
            (EditTarget::File(_), None) => {}
        }
    }

    fn next_language(&mut self) {
        let all = podlab_scenario::Language::ALL;
        let here = all.iter().position(|language| *language == self.locale.language()).unwrap_or(0);
        self.choose_language(all[(here + 1) % all.len()]);
    }

    fn choose_language(&mut self, language: podlab_scenario::Language) {
        self.locale = Locale::new(language);
        self.lesson_list.choose_language(language);
        self.save_progress();
    }
}
