//! Plays steps in the app, without a terminal.

use std::sync::Arc;

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::symbols::Glyphs;
use podlab_engine::SimDuration;
use podlab_model::Meta;
use podlab_scenario::command::expand_pods;
use podlab_scenario::{Command, Language, LessonAction};
use podlab_session::workstation::ScriptInput;
use podlab_session::{Cluster, Session};
use podlab_tui::TerminalApp;
use podlab_tui::capture::screenshot::Keys;
use podlab_tui::capture::screenshot::run_keys;
use podlab_tui::theme::{Colours, Theme};

use crate::step::{Step, unescape};

/// A command that takes longer is interrupted.
const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(10);
/// Time passes in the same slices as in `podlab run`, so that a script gives the same history
/// there.
const SLICE: SimDuration = SimDuration::from_millis(100);
/// Enter, Tab, ctrl-c, ctrl-d and ctrl-z: after these a learner waits for the answer.
const ANSWERED_KEYS: [u8; 5] = [b'\r', b'\t', 0x03, 0x04, 0x1a];

pub(crate) struct Player {
    app: TerminalApp,
}

impl Player {
    pub(crate) fn new(session: Session) -> Self {
        let lessons = LessonList::open(vec![Arc::clone(session.scenario())], None)
            .expect("there is no store to fail");
        let theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
        // Each seed takes another language, so that all translations get drawn.
        let language = Language::ALL[(session.seed() % Language::ALL.len() as u64) as usize];
        let start = Start { seed: session.seed(), speed: 1_000 };

        let mut app = TerminalApp::new(lessons, theme, Locale::new(language), start);
        app.attach(session);
        Self { app }
    }

    pub(crate) fn session(&self) -> &Session {
        self.app.session().expect("the player never leaves its session")
    }

    fn session_mut(&mut self) -> &mut Session {
        self.app.session_mut().expect("the player never leaves its session")
    }

    /// The session, after the inputs of its last instant have had their effect.
    pub(crate) fn finish(mut self) -> Session {
        self.session_mut().run_for(SLICE);
        self.session().clone()
    }

    /// Commands and waits end early once `must_stop` holds.
    pub(crate) fn play(&mut self, step: &Step, must_stop: &dyn Fn(&Cluster) -> bool) {
        match step {
            Step::Command(command) => self.run(command, must_stop),
            Step::Keys { columns, rows, names } => {
                for name in names {
                    self.press(name, *columns, *rows);
                }
            }
            Step::Send { terminal, text } => self.send(*terminal, &unescape(text), must_stop),
            Step::Rewind(span) => {
                let session = self.session_mut();
                session.rewind(session.present().saturating_sub(*span));
            }
        }

        self.session_mut().look_at_present();
        self.app.follow_session();
    }

    fn press(&mut self, name: &str, columns: u16, rows: u16) {
        let before = self.session().clone();
        run_keys(
            &mut self.app,
            Keys::parse(name).expect("keys are checked when they are read"),
            (columns, rows),
        );

        // A key may quit or go home. The trial goes on in its session.
        if self.app.is_over() || self.app.session().is_none() {
            *self = Self::new(before);
        }
    }

    fn send(&mut self, terminal: u8, bytes: &[u8], must_stop: &dyn Fn(&Cluster) -> bool) {
        for keys in bytes.split_inclusive(|byte| ANSWERED_KEYS.contains(byte)) {
            let session = self.session_mut();
            if must_stop(session.cluster()) {
                return;
            }

            session.type_keys(terminal, keys.to_vec());
            session.run_for(SLICE);
            session.run_until_answered(terminal);
        }
    }

    /// Like a learner, it goes on when a command is refused.
    fn run(&mut self, command: &Command, must_stop: &dyn Fn(&Cluster) -> bool) {
        let session = self.session_mut();
        match command {
            Command::Kubectl(line) => kubectl(session, line, must_stop),
            Command::Wait(span) => {
                run_until(session, *span, &|session| must_stop(session.cluster()))
            }
            Command::WaitGoal(span) => {
                let step = session.lesson().current();
                run_until(session, *span, &|session| {
                    session.lesson().current() != step || must_stop(session.cluster())
                });
            }
            Command::Answer(option) => session.perform(LessonAction::Answer(*option)),
            Command::Hint => session.perform(LessonAction::Hint),
            Command::Next => session.perform(LessonAction::Advance),
            Command::Fault(fault) => {
                if session.fault(fault.clone()).is_ok() {
                    session.run_for(SLICE);
                }
            }
            Command::Write { name, text } => session.write_file(name, text),
            Command::Shell(text) => script(session, text, must_stop),
        }
    }
}

fn script(session: &mut Session, text: &str, must_stop: &dyn Fn(&Cluster) -> bool) {
    let number = session.journal().len() as u64 + 1;
    let script = ScriptInput { number, text: text.to_owned(), ..ScriptInput::default() };
    session.submit(podlab_session::Input::Script(script));

    run_until(session, COMMAND_TIME_MAX, &|session| {
        let script = session.cluster().workstation().script(number);
        script.is_some_and(|script| script.exit_code().is_some()) || must_stop(session.cluster())
    });
}

fn kubectl(session: &mut Session, line: &str, must_stop: &dyn Fn(&Cluster) -> bool) {
    let expanded =
        expand_pods(line, |reference: &str| match session.cluster().find_pod(reference) {
            Ok(pod) => Ok(pod.metadata.name().to_owned()),
            Err(error) => Err(error.to_string()),
        });
    // The Pod that the line names may be gone.
    let Ok(line) = expanded else { return };

    let invocation = session.kubectl(&line);
    let has_ended = |session: &Session| session.cluster().outcome_of(invocation).is_some();
    run_until(session, COMMAND_TIME_MAX, &|session| {
        has_ended(session) || must_stop(session.cluster())
    });

    if !has_ended(session) {
        session.interrupt(invocation);
        session.run_for(SLICE);
    }
}

fn run_until(session: &mut Session, time_limit: SimDuration, is_done: &dyn Fn(&Session) -> bool) {
    let end = session.present() + time_limit;
    while session.present() < end && !is_done(session) {
        session.run_until(end.min(session.present() + SLICE));
    }
}
