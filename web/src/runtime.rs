//! Handles the requests of the page: the browser's counterpart of the terminal's event loop.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_scenario::run::Run;
use podlab_scenario::{Language, load};
use podlab_session::Progress;
use podlab_session::attempt::{Attempt, Replay};
use podlab_session::history::history;
use podlab_tui::app::{App, Start};
use podlab_tui::event::Event;
use podlab_tui::lesson_list::LessonList;
use podlab_tui::locale::Locale;
use podlab_tui::plain::PlainMode;
use podlab_tui::theme::{Colours, Glyphs, Theme};

use crate::ansi::AnsiScreen;
use crate::keys;
use crate::protocol::{Request, Response};

/// The defaults of `podlab play`.
const START: Start = Start { seed: 1, speed: 1_000 };
/// The latest instant that a link may name. Everything before it has to be simulated.
const LINK_TIME_MAX: SimDuration = SimDuration::from_secs(3_600);
/// The default of `podlab run --until`.
const SOLUTION_TIME_MAX: SimDuration = SimDuration::from_secs(600);

pub(crate) struct Runtime {
    app: App,
    /// `None` until the page has chosen one.
    view: Option<View>,
    /// While it is there, ticks advance it and not the app.
    replay: Option<Replay>,
    stored_progress: Progress,
    stored_attempt: String,
    /// Wall time since the attempt was last written, and the length of its journal then.
    unstored_micros: u64,
    stored_inputs: usize,
}

enum View {
    Terminal(AnsiScreen),
    Text(PlainMode),
}

impl Runtime {
    pub(crate) fn new() -> Self {
        let lessons = LessonList::built_in(None).expect("without a store nothing can fail");
        // The page maps indexed colours to a dark or a light palette.
        let theme = Theme { colours: Colours::Indexed, glyphs: Glyphs::Unicode };
        Self {
            app: App::new(lessons, theme, Locale::new(Language::English), START),
            view: None,
            replay: None,
            stored_progress: Progress::default(),
            stored_attempt: String::new(),
            unstored_micros: 0,
            stored_inputs: 0,
        }
    }

    pub(crate) fn handle(&mut self, request: Request) -> Response {
        let mut response = Response::default();
        let is_only_time = matches!(request, Request::Tick { .. }) && self.replay.is_none();
        response.error = self.execute(request, &mut response).err();
        if let Some(replay) = self.replay.take_if(|replay| !replay.advance()) {
            self.app.attach(replay.finish());
            self.app.settle();
        }
        self.app.refuse_shell_request();
        self.app.go_home_if_over();
        match &mut self.view {
            Some(View::Terminal(screen)) if self.app.take_dirty() => {
                response.ansi = screen.draw(|buffer| self.app.draw(buffer.area, buffer));
            }
            Some(View::Text(plain)) if self.replay.is_none() => response.blocks.extend(plain.poll(&mut self.app)),
            _ => {}
        }
        Response {
            is_running: self.replay.is_some() || self.app.is_running(),
            replay_percent: self.replay.as_ref().map(Replay::percent),
            lesson: self.app.session().map(|session| session.scenario().name().to_owned()),
            language: self.app.language().tag(),
            editor: self.app.edited_text(),
            has_unsaved_work: self.app.has_unsaved_work(),
            attempt: self.changed_attempt(is_only_time),
            progress: self.changed_progress(),
            ..response
        }
    }

    fn execute(&mut self, request: Request, response: &mut Response) -> Result<(), String> {
        match request {
            Request::Start { progress, language } => {
                let progress = progress.as_deref().map(Progress::from_json).transpose()?.unwrap_or_default();
                self.app.set_language(Language::from_tag(progress.language.as_ref().unwrap_or(&language)));
                self.app.set_progress(progress);
            }
            Request::TerminalView { columns, rows } => {
                self.view = Some(View::Terminal(AnsiScreen::new(columns, rows)));
                self.app.on(Event::Resize(columns, rows));
            }
            Request::TextView => self.view = Some(View::Text(PlainMode::default())),
            Request::Open { name, at } => {
                let mut attempt = Attempt::new(self.app.lesson_list().find(&name)?, START.seed);
                if let Some(text) = at {
                    let at = SimDuration::parse(&text).filter(|at| *at <= LINK_TIME_MAX);
                    attempt.pause_at(
                        at.ok_or(format!("\"{text}\" is no instant; write it like 30s or 2m10s, 1h at most"))?,
                    );
                }
                self.start_replay(attempt)?;
            }
            Request::OpenFile { file, text } => {
                let scenario = load(&file, &text).map_err(|error| error.to_string())?;
                self.start_replay(Attempt::new(Arc::new(scenario), START.seed))?;
            }
            Request::Resume { attempt, rewind_seconds } => {
                let mut attempt = Attempt::parse("the stored attempt", &attempt)?;
                if let Some(seconds) = rewind_seconds {
                    attempt.pause_at(attempt.duration().saturating_sub(SimDuration::from_secs(seconds)));
                }
                self.start_replay(attempt)?;
            }
            Request::MergeProgress { file, text } => {
                let mut progress = self.app.lesson_list().progress.clone();
                progress.merge(&Progress::from_json(&text).map_err(|error| format!("{file}: {error}"))?);
                self.app.set_progress(progress);
            }
            Request::History { name, solution } => response.history = self.solution_history(&name, solution)?,
            // The screen does not show the session yet that these would be meant for.
            _ if self.replay.is_some() => {}
            Request::Tick { micros } => {
                self.unstored_micros += micros;
                self.app.tick(micros);
            }
            Request::Keys { data } => keys::parse(&data).into_iter().for_each(|key| self.app.on(Event::Key(key))),
            Request::Paste { text } => self.app.on(Event::Paste(text)),
            Request::Click { column, row } => self.app.on(Event::Click { column, row }),
            Request::Scroll { up } => self.app.on(if up { Event::ScrollUp } else { Event::ScrollDown }),
            Request::Line { text } => {
                if let Some(View::Text(plain)) = &mut self.view {
                    response.blocks = plain.enter(&mut self.app, &text);
                }
            }
            Request::Edited { text } => self.app.close_editor(text),
        }
        Ok(())
    }

    fn start_replay(&mut self, attempt: Attempt) -> Result<(), String> {
        self.replay = Some(attempt.replay().map_err(|error| error.to_string())?);
        Ok(())
    }

    /// Inputs are stored at once, the passing of time once a second.
    fn changed_attempt(&mut self, is_only_time: bool) -> Option<String> {
        let Some(session) = self.app.session() else {
            self.stored_attempt.clear();
            return None;
        };
        if is_only_time && self.unstored_micros < 1_000_000 && self.stored_inputs == session.journal().len() {
            return None;
        }
        (self.unstored_micros, self.stored_inputs) = (0, session.journal().len());
        let before = std::mem::replace(&mut self.stored_attempt, session.attempt_text());
        (before != self.stored_attempt).then(|| self.stored_attempt.clone())
    }

    fn changed_progress(&mut self) -> Option<String> {
        let progress = &self.app.lesson_list().progress;
        (*progress != self.stored_progress).then(|| {
            self.stored_progress = progress.clone();
            progress.to_json()
        })
    }

    fn solution_history(&self, name: &str, solution: usize) -> Result<Vec<String>, String> {
        let scenario = self.app.lesson_list().find(name)?;
        let solution = scenario.spec().solutions.get(solution).ok_or("there is no such solution")?;
        let mut run = Run::open(Arc::clone(&scenario), START.seed).map_err(|error| error.to_string())?;
        run.run_all(&solution.run).map_err(|error| error.to_string())?;
        run.run_until_solved(SOLUTION_TIME_MAX);
        let history = history(run.cluster());
        let causes = history.entries().iter().map(|entry| format!("{} {}", entry.at.as_micros(), entry.line));
        Ok(causes.chain(run.transcript().iter().map(|entry| entry.output.clone())).collect())
    }
}
