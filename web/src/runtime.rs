//! Handles the requests of the page: the browser's counterpart of the terminal's event loop.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::mem::take;
use std::rc::Rc;
use std::sync::Arc;

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::model::leaving::Asking;
use podlab_app::outgoing::{self, Consent};
use podlab_app::state::attempts::Opening;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::preferences::Motion;
use podlab_app::update::computer;
use podlab_app::update::demonstration;
use podlab_app::update::language;
use podlab_app::update::leaving;
use podlab_app::update::review;
use podlab_classroom::seat_client::{SavedSeat, SeatClient};
use podlab_classroom::teacher_client::TeacherClient;
use podlab_engine::SimDuration;
use podlab_import::as_written::{self, Machines, Way, Ways};
use podlab_page::Occasion;
use podlab_page::THEME;
use podlab_scenario::course::{self, Course, CourseFolder};
use podlab_scenario::run::Run;
use podlab_scenario::{Folder, Language, LanguageTag, Size, load, load_stored, own_files};
use podlab_session::Progress;
use podlab_session::attempt::{Attempt, complete_lines};
use podlab_session::history::history;
use podlab_tui::app::TerminalApp;
use podlab_tui::event::Event;

use crate::downloads::Downloads;
use crate::page::Page;
use crate::protocol::{LessonFile, Request, Response};
use crate::view::View;
use crate::{folder, keys, link};

/// The defaults of `podlab play`.
const START: Start = Start { seed: 1, speed: 1_000 };

/// The latest instant that a link may name. Everything before it has to be simulated.
const LINK_TIME_MAX: SimDuration = SimDuration::from_secs(3_600);
/// The default of `podlab run --until`.
const SOLUTION_TIME_MAX: SimDuration = SimDuration::from_secs(600);

pub(crate) struct Runtime {
    app: TerminalApp,
    /// `None` until the page has chosen one.
    view: Option<View>,
    page: Page,
    downloads: Downloads,
    stored_progress: Progress,
    stored_history_size: usize,
    /// As the page has last told it.
    seconds: Rc<Cell<u64>>,
}

impl Runtime {
    pub(crate) fn new() -> Self {
        let lessons = LessonList::built_in(None).expect("without a store nothing can fail");

        let mut app = TerminalApp::new(lessons, THEME, Locale::new(Language::English), START);
        app.change_preferences(|preferences| {
            preferences.abilities.can_quit = false;
            preferences.abilities.can_serve = false;
        });
        let downloads = Downloads::default();
        computer::download_with(&mut app, Box::new(downloads.clone()));
        computer::save_by_download(&mut app);
        leaving::ask_first(&mut app, Asking::Menu);

        Self {
            app,
            downloads,
            view: None,
            page: Page::default(),
            stored_progress: Progress::default(),
            stored_history_size: 0,
            seconds: Rc::default(),
        }
    }

    pub(crate) fn handle(&mut self, request: Request) -> Response {
        let occasion = match &request {
            Request::Tick { micros } => Occasion::Tick { micros: *micros },
            Request::Keys { data } if !data.contains(|it: char| it < ' ') => Occasion::Typing,
            _ => Occasion::Other,
        };
        let mut response = Response::default();
        response.error = self.execute(request, &mut response).err();

        // A hidden tab sends no ticks.
        self.app.sync_class(0);

        self.app.go_home_if_over();

        if let Some(view) = &mut self.view {
            view.update(&mut self.app, occasion, &mut response);
        }

        let scenario = self.app.session().map(|session| Arc::clone(session.scenario()));
        let language = self.app.language();
        let wanted = language::wanted(&self.app);
        let title = scenario.as_ref().map(|scenario| &scenario.spec().title);
        let progress = self.changed_progress();
        let mut page = self.page.0.borrow_mut();
        Response {
            is_running: self.app.needs_ticks(),
            is_calm: self.app.is_only_watched() || self.app.idle_tick_micros().is_some(),
            is_loading: self.app.is_loading(),
            is_viewing: self.app.is_viewing(),
            replay_percent: self.app.loading_percent(),
            offers_fresh_start: self.app.offers_fresh_start(),
            lesson: scenario.as_ref().map(|scenario| scenario.name().to_owned()),
            title: title.map(|title| wanted.read(title).to_owned()),
            lesson_language: title.map(|title| wanted.shown(title).to_string()),
            is_finished: self.app.is_finished(),
            language: language.tag(),
            has_unsaved_work: self.app.has_unsaved_work()
                || self.app.has_unsent_inputs()
                || self.app.save_error().is_some(),
            download: self.downloads.take_wanted(),
            saved: folder::encode(computer::take_saved(&mut self.app)),
            calls: take(&mut page.calls),
            attempts: take(&mut page.changed_attempts),
            replaced_attempts: take(&mut page.replaced_attempts),
            seat: page.changed_seat.take(),
            progress,
            ..response
        }
    }

    fn execute(&mut self, request: Request, response: &mut Response) -> Result<(), String> {
        match request {
            Request::Start { progress, language } => self.start(progress.as_deref(), &language)?,
            Request::Clock { seconds } => self.set_clock(seconds),
            Request::TerminalView { columns, rows } => {
                if let Some(View::Page(page)) = self.view.replace(View::terminal(columns, rows)) {
                    page.close(&mut self.app);
                }
                self.app.on(Event::Resize(columns, rows));
            }
            Request::PageView => {
                self.view = Some(View::Page(podlab_page::Page::open(&mut self.app).into()))
            }
            Request::Command { command } => {
                if let Some(View::Page(page)) = &mut self.view {
                    page.execute(&mut self.app, command);
                }
            }
            Request::ReduceMotion { is_reduced } => {
                self.app.set_motion(if is_reduced { Motion::Reduced } else { Motion::Full })
            }
            Request::ChooseSize { is_small } => {
                self.app.set_size(if is_small { Size::Small } else { Size::Full })
            }
            Request::Focus { has_focus } if self.shows_page() => self.app.note_focus(has_focus),
            Request::Focus { has_focus } => self.app.on(Event::Focus(has_focus)),
            Request::Home => self.app.go_home(),
            Request::KeepAttempts { attempts, last } => {
                self.app.keep_attempts_in(self.page.store_of(attempts, last))
            }
            Request::AddLessons { lessons, course } => {
                self.add_lessons(&lessons, course.as_deref())?
            }
            Request::AttemptStored { lesson, text } => {
                drop(self.page.0.borrow_mut().attempts.insert(lesson, text))
            }
            Request::ViewAttempt { file, text } => {
                let attempt = link::parse(&file, complete_lines(&text), self.app.lesson_list())?;
                self.app.load(attempt, Opening::Viewed(None))?;
            }
            Request::ExportAttempt { is_for_link, is_agreed } => {
                let consent = if is_agreed { Consent::Given } else { Consent::NotGiven };
                self.export_attempt(is_for_link, consent, response);
            }
            Request::Join { seat, client } => self.join(&seat, client)?,
            Request::Teach { secret, client, demonstrations, last } => {
                self.app.teach_class(TeacherClient::new(self.page.transport(), client, secret));
                demonstration::keep_in(&mut self.app, self.page.store_of(demonstrations, last));
            }
            Request::Reply(reply) => self.page.0.borrow_mut().replies.push_back(reply),
            Request::Open { name, at } => self.open(&name, at)?,
            Request::OpenFile { file, text } if as_written::is_for_kubectl(text.as_bytes()) => {
                let name =
                    if file.ends_with(".yaml") || file.ends_with(".yml") || file.ends_with(".json")
                    {
                        &file
                    } else {
                        "manifests.yaml"
                    };
                self.open_in_lab(&Ways::of_file(name, text.into_bytes()).all[0], name)?;
            }
            Request::OpenFile { file, text } => {
                let scenario = load(&file, &text).map_err(|error| error.to_string())?;
                self.app.play(Arc::new(scenario))?;
            }
            Request::OpenFolder { name, files } => self.open_folder(&name, files)?,
            Request::AddFiles { files } => self.add_files(&folder::decode("", files), "")?,
            Request::Downloaded { url, status, body } => {
                self.downloads.end(&url, status, folder::bytes_of(&body));
                self.app.app.follow_session();
            }
            Request::Resume { attempt, rewind_seconds } => self.resume(&attempt, rewind_seconds)?,
            Request::MergeProgress { file, text } => self.merge_progress(&file, &text)?,
            Request::History { name, solution } => {
                response.history = self.solution_history(&name, solution)?
            }
            Request::Tick { micros } if self.shows_page() => self.app.app.tick(micros),
            Request::Tick { micros } => self.app.tick(micros),
            Request::Keys { data } => {
                for key in keys::parse(&data) {
                    match &mut self.view {
                        Some(View::Page(page)) => page.press(&mut self.app, &key),
                        _ => self.app.on(Event::Key(key)),
                    }
                }
            }
            Request::Paste { text } => match &mut self.view {
                Some(View::Page(page)) => page.paste(&mut self.app, text),
                _ => self.app.on(Event::Paste(text)),
            },
            Request::Click { column, row } => self.app.on(Event::Click { column, row }),
            Request::Mouse { action, column, row } => {
                self.app.on(Event::Mouse { action, column, row })
            }
        }
        Ok(())
    }

    fn shows_page(&self) -> bool {
        matches!(self.view, Some(View::Page(_)))
    }

    fn export_attempt(&self, is_for_link: bool, consent: Consent, response: &mut Response) {
        let Some(session) = self.app.session() else { return };
        match outgoing::attempt_text(session, consent) {
            Ok(text) if is_for_link => {
                let lessons = self.app.lesson_list();
                response.exported = Some(link::shortened(&text, session.scenario(), lessons));
            }
            Ok(text) => response.exported = Some(text),
            Err(disclosure) => {
                let locale = Locale::new(self.app.language());
                let (list, question) =
                    (disclosure.describe(&locale), locale.text("private-question"));
                response.export_question = Some(format!("{list}\n\n{question}"));
            }
        }
    }

    fn start(&mut self, stored: Option<&str>, browser_language: &str) -> Result<(), String> {
        let progress = match stored {
            Some(text) => Progress::from_json(text)?,
            None => Progress::default(),
        };
        let tag = progress.language.as_deref().unwrap_or(browser_language);
        self.app.set_language(Language::from_tag(tag));
        language::prefer(
            &mut self.app,
            LanguageTag::of_locale(browser_language).unwrap_or_default(),
        );
        self.app.set_progress(progress);
        stored.map_or(Ok(()), |text| review::merge(&mut self.app, text))
    }

    fn set_clock(&mut self, seconds: u64) {
        if self.seconds.replace(seconds) > 0 {
            return;
        }
        let seconds = Rc::clone(&self.seconds);
        review::keep(&mut self.app, Box::new(move || seconds.get()), None);
    }

    fn add_lessons(&mut self, lessons: &[LessonFile], course: Option<&str>) -> Result<(), String> {
        let loaded = lessons.iter().map(|it| load_stored(&it.file, &it.text).map(Arc::new));
        let loaded = loaded.map(|lesson| lesson.map_err(|error| error.to_string()));
        match course.map(Course::from_text).transpose().map_err(|error| error.to_string())? {
            Some(course) => podlab_app::update::course::open(
                &mut self.app,
                course,
                loaded.collect::<Result<_, _>>()?,
            ),
            None => self.app.add_lessons(loaded.collect(), true),
        }
        Ok(())
    }

    fn open_folder(&mut self, name: &str, files: BTreeMap<String, String>) -> Result<(), String> {
        let folder = folder::decode(name, files);
        if course::is_in(&folder) {
            let loaded = CourseFolder::load(&folder).map_err(|error| error.to_string())?;
            self.app.go_home();
            podlab_app::update::course::open(&mut self.app, loaded.course, loaded.lessons);
            return Ok(());
        }

        let lessons = folder::lessons(&folder).map_err(|error| error.to_string())?;
        match &lessons[..] {
            [] if self.app.session().is_some() => self.add_files(&folder, name),
            [] => {
                let manifests = as_written::read(&folder, "").map_err(|error| error.to_string())?;
                let ways = Ways::find(&manifests, "")?;
                let nothing = || {
                    format!(
                        "{name}: there is no lesson in it, no manifest, and no Killercoda scenario on Kubernetes"
                    )
                };
                self.open_in_lab(ways.all.first().ok_or_else(nothing)?, name)
            }
            [only] => self.app.play(only.clone()?),
            _ => {
                self.app.go_home();
                self.app.replace_lessons(lessons);
                Ok(())
            }
        }
    }

    fn open_in_lab(&mut self, way: &Way, title: &str) -> Result<(), String> {
        let scenario =
            way.scenario(Machines::Lab, "my-lab", title, "").map_err(|error| error.to_string())?;
        self.app.app.open(Arc::new(scenario)).map_err(|error| error.to_string())?;
        self.app.app.follow_session();
        Ok(())
    }

    /// `target` is their folder in the home folder, and may be empty.
    fn add_files(&mut self, folder: &Folder, target: &str) -> Result<(), String> {
        let files = own_files::read(folder).map_err(|error| error.to_string())?.files.into_iter();
        let placed =
            files.map(|(path, contents)| (podlab_scenario::folder::join(target, &path), contents));
        computer::add_files(&mut self.app, &placed.collect())
    }

    fn resume(&mut self, text: &str, rewind_seconds: Option<u64>) -> Result<(), String> {
        let mut attempt = Attempt::parse("the stored attempt", text)?;
        if let Some(seconds) = rewind_seconds {
            attempt.pause_at(attempt.duration().saturating_sub(SimDuration::from_secs(seconds)));
        }
        self.app.load(attempt, Opening::Continued)
    }

    fn merge_progress(&mut self, file: &str, text: &str) -> Result<(), String> {
        review::merge(&mut self.app, text).map_err(|error| format!("{file}: {error}"))
    }

    fn join(&mut self, seat: &str, client: u32) -> Result<(), String> {
        let page = self.page.clone();
        let saved = SavedSeat::parse(seat)?;
        let save = move |text: &str| {
            page.0.borrow_mut().changed_seat = Some(text.to_owned());
            Ok(())
        };
        self.app.join_class(SeatClient::new(self.page.transport(), client, saved), Box::new(save));
        Ok(())
    }

    fn open(&mut self, name: &str, at: Option<String>) -> Result<(), String> {
        let lessons = self.app.lesson_list();
        let scenario = lessons.find(name)?.in_size(lessons.size).map_err(|it| it.to_string())?;
        let mut attempt = Attempt::new(scenario, START.seed);
        if let Some(text) = at {
            let at = SimDuration::parse(&text).filter(|at| *at <= LINK_TIME_MAX);
            attempt.pause_at(at.ok_or(format!(
                "\"{text}\" is not a valid time; use a value such as 30s or 2m10s, up to 1h"
            ))?);
        }
        self.app.load(attempt, Opening::New)
    }

    /// The progress as JSON, if the page has not been given it yet.
    fn changed_progress(&mut self) -> Option<String> {
        let progress = &self.app.lesson_list().progress;
        let history_size = review::size(&self.app);
        if *progress == self.stored_progress && history_size == self.stored_history_size {
            return None;
        }
        self.stored_progress = progress.clone();
        self.stored_history_size = history_size;
        Some(review::to_json(&self.app))
    }

    fn solution_history(&self, name: &str, solution: usize) -> Result<Vec<String>, String> {
        let lessons = self.app.lesson_list();
        let scenario = lessons.find(name)?.in_size(lessons.size).map_err(|it| it.to_string())?;
        let solution =
            scenario.spec().solutions.get(solution).ok_or("there is no such solution")?;

        let mut run =
            Run::open(Arc::clone(&scenario), START.seed).map_err(|error| error.to_string())?;
        run.run_all(&solution.run).map_err(|error| error.to_string())?;
        run.run_until_solved(SOLUTION_TIME_MAX);

        let history = history(run.cluster());
        let causes = history
            .entries()
            .iter()
            .map(|entry| format!("{} {}", entry.at.as_micros(), entry.line));
        Ok(causes.chain(run.transcript().iter().map(|entry| entry.output.clone())).collect())
    }
}
