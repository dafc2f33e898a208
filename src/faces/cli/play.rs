//! `podlab`, `podlab lab` and `podlab play`: the app.

use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

use podlab_app::Start;
use podlab_app::command::Command;
use podlab_app::locale::Locale;
use podlab_app::model::clipboard::Clipboard;
use podlab_app::model::folder::OwnFolder;
use podlab_app::model::leaving::Asking;
use podlab_app::state::attempts::Opening;
use podlab_app::state::lab::playback::Audience;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::preferences::Motion;
use podlab_app::update::review;
use podlab_app::update::{computer, course, exam_start, language, leaving, saved_file};
use podlab_import::Dump;
use podlab_import::as_written::{self, Way};
use podlab_scenario::bundle::references;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::incident::{self, Application, IncidentName};
use podlab_scenario::{LanguageTag, Scenario, Size, catalog};
use podlab_session::attempt::Attempt;
use podlab_session::quoted;
use podlab_tui::app::TerminalApp;
use podlab_tui::theme::Theme;

use super::applied_folder::AppliedFolder;
use super::args::{self, FetchOptions};
use super::attempt_folder::AttemptFolder;
use super::escaping_writer::EscapingWriter;
use super::event_reader::has_to_end;
use super::failure::{Failure, warn};
use super::fetch::on_demand::Downloads;
use super::files::{folder_of, read_bytes};
use super::local_host::LocalHost;
use super::next_steps::NextSteps;
use super::own_folder::{DiskFolder, Selection};
use super::progress_file::{ProgressFile, keep_history};
use super::repository::Repository;
use super::runnable::{self, Runnable};
use super::scenario_files::ScenarioFiles;
use super::start_folder::{CurrentFolder, ManifestsOnDisk};
use super::terminal::TerminalGuard;
use super::watched_files::{self, WatchedFiles};
use super::{
    attempt_file, course_folder, environment, killercoda, plain, progress_line, signals, sources,
};

/// The name of the scenario of `--from`.
const IMPORTED_NAME: &str = "imported";

#[derive(Clone, Debug)]
pub struct Options {
    /// The seed of sessions.
    pub seed: u64,
    /// In thousandths of real time.
    pub speed: u64,
    /// `None` takes the language that was used last.
    pub language: Option<LanguageTag>,
    /// The path of `progress.json`; `None` keeps no progress.
    pub progress: Option<PathBuf>,
    pub theme: Theme,
}

/// Opens the app at home.
///
/// # Errors
/// When there is no terminal.
pub(crate) fn home(folders: &[PathBuf], language: Option<LanguageTag>) -> Result<u8, Failure> {
    needs_terminal()?;
    let mut app = learners_app(options(1, 1.0, language), folders, None)?;
    computer::download_with(&mut app, Downloads::new(FetchOptions::default()).in_background());
    run_on_terminal(&mut app)?;
    Ok(0)
}

/// Opens the app in a scenario.
///
/// # Errors
/// When there is no terminal or no such scenario.
pub(crate) fn play(
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    check_speed(args.speed)?;
    let is_as_written = args.scenario.is_none() && !args.make_up;
    if is_as_written && let Some(folder) = args.origin.folder_of_manifests() {
        return play_folder(folder, args, language, out);
    }
    if !args.way.is_empty() {
        return Err(Failure::input(
            "--way requires a single folder of manifests that is applied unchanged",
        ));
    }
    if is_as_written && let Some((file, dump)) = args.origin.file_of_manifests() {
        return play_file(file, dump, args, language, out);
    }
    if args.origin.is_given() {
        return play_imported(args, language, out);
    }

    // A course opens at home, which lists its scenarios.
    let course = args.scenario.as_ref().map(PathBuf::from);
    let course = course.filter(|it| killercoda::is_course(it) || course_folder::at(it).is_some());
    let name = args.scenario.as_deref().filter(|_| course.is_none());
    let Some(name) = name else { return open(None, course, args, language, out) };

    let locale = Locale::new(language.map(LanguageTag::own_words).unwrap_or_default());
    let (files, runnable) =
        WatchedFiles::while_loading(|visits| Runnable::open(name, &locale, visits));
    play_runnable(&runnable?, files, args, language, out)
}

/// `podlab PATH`: plays a scenario file, opens manifests in the lab, and lists anything else at home.
pub(super) fn path(
    path: &Path,
    fetch: FetchOptions,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let is_listed = if path.is_dir() {
        sources::offers_lessons(path) || killercoda::is_meant(path)
    } else {
        !path.exists() || runnable::is_index(path)
    };
    if is_listed {
        return home(&[path.to_owned()], language);
    }

    let (files, runnable) = load_for_lab(&[path.to_owned()], language);
    play_runnable(&runnable?, files, &args::Play::of_path(path, fetch), language, out)
}

/// `podlab lab PATH`: opens manifests on the lab's machines.
pub(super) fn own_lab(
    paths: &[PathBuf],
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    check_speed(args.speed)?;
    if let Some(missing) = paths.iter().find(|path| !path.exists()) {
        let shown = missing.display();
        return Err(Failure::input(format!(
            "{shown}: no such file or folder; `podlab lab` takes your manifests, and `podlab play` \
             takes the name of a scenario or a failure"
        )));
    }

    let (files, runnable) = load_for_lab(paths, language);
    let runnable = runnable?;
    if !runnable.is_of_manifests {
        let shown = paths[0].to_string_lossy();
        return Err(Failure::input(format!(
            "{shown} is a scenario, which defines its own cluster; open it with `podlab play {}`",
            quoted(&shown)
        )));
    }
    play_runnable(&runnable, files, args, language, out)
}

fn load_for_lab(
    paths: &[PathBuf],
    language: Option<LanguageTag>,
) -> (WatchedFiles, Result<Runnable, Failure>) {
    let locale = Locale::new(language.map(LanguageTag::own_words).unwrap_or_default());
    WatchedFiles::while_loading(|visits| Runnable::in_lab(paths, &locale, visits))
}

/// `files` are those that it was loaded from.
fn play_runnable(
    runnable: &Runnable,
    files: WatchedFiles,
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let mut app = if runnable.is_of_manifests {
        app_for_manifests(runnable, args, language, out)?
    } else {
        opened_app(Some(Arc::clone(&runnable.scenario)), None, args, language)?
    };

    if args.plain || !is_stepless(&runnable.scenario) {
        return run_as_asked(&mut app, args, out);
    }
    prepare(&mut app, args);
    run_until_left(&mut app, files, &runnable.several_files)?;
    Ok(0)
}

/// The manifests may hold Secrets, so there is no attempt and no progress.
fn app_for_manifests(
    runnable: &Runnable,
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<TerminalApp, Failure> {
    if args.resume.is_some() {
        return Err(Failure::input(
            "podlab does not save attempts for plain manifests, so there is nothing to resume",
        ));
    }
    if !args.plain {
        needs_terminal()?;
        progress_line::watch()?;
    }

    let mut app =
        app(None, Options { progress: None, ..options(args.seed, args.speed, language) })?;
    let (opened, _) =
        progress_line::during(app.language(), || app.open(Arc::clone(&runnable.scenario)));
    opened.map_err(Failure::input)?;
    app.follow_session();
    app.offer_additions();
    podlab_app::update::file_fix::write_with(
        &mut app,
        Box::new(ManifestsOnDisk { are_watched: !args.plain }),
    );
    if let Some(folder) = &args.files {
        computer::follow_folder(&mut app, Box::new(DiskFolder::open(folder)?));
    }

    // The app hides the notes, which are there again afterwards.
    runnable.notes.iter().try_for_each(|note| writeln!(out, "{note}"))?;
    out.flush()?;
    Ok(app)
}

/// Opens the built-in lab, even if a file or folder is called `lab`.
pub(super) fn lab(
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    check_speed(args.speed)?;
    let lab = sources::sized(&catalog::lab().map_err(Failure::input)?, Size::Full)?;
    open(Some(lab), None, args, language, out)
}

/// Opens a new lab, and injects a failure.
pub(super) fn failure(
    name: &str,
    args: args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    check_speed(args.speed)?;
    let args = args::Play { scenario: None, restart: true, ..args };
    let lab = sources::sized(&catalog::lab().map_err(Failure::input)?, Size::Full)?;

    let mut app = opened_app(Some(lab), None, &args, language)?;
    app.update(Command::Inject(name.to_owned()));
    run_as_asked(&mut app, &args, out)
}

fn check_speed(speed: f64) -> Result<(), Failure> {
    if (0.1..=1_000.0).contains(&speed) {
        return Ok(());
    }
    Err(Failure::input("--speed must be between 0.1 and 1000"))
}

/// Opens the scenario or the attempt of `--resume`, or else home.
fn open(
    scenario: Option<Arc<Scenario>>,
    course: Option<PathBuf>,
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    run_as_asked(&mut opened_app(scenario, course, args, language)?, args, out)
}

fn opened_app(
    scenario: Option<Arc<Scenario>>,
    course: Option<PathBuf>,
    args: &args::Play,
    language: Option<LanguageTag>,
) -> Result<TerminalApp, Failure> {
    let name = args.scenario.as_deref().filter(|_| course.is_none());
    let resumed =
        args.resume.as_deref().map(|it| to_resume(it, scenario.as_deref())).transpose()?;
    let folder = args.files.as_deref().map(DiskFolder::open).transpose()?;
    if folder.is_some() && scenario.as_ref().is_some_and(|it| it.has_hosts()) {
        return Err(Failure::input(
            "--files cannot be used with an exam that has a separate host for each task",
        ));
    }
    if !args.plain {
        needs_terminal()?;
    }

    let options = options(args.seed, args.speed, language);
    // A script always prints the same, so it has no earlier attempts.
    let mut app = if io::stdin().is_terminal() {
        learners_app(options, course.as_slice(), folder.as_ref())?
    } else {
        app(None, options)?
    };
    if let Some(course) = course.filter(|_| !io::stdin().is_terminal()) {
        add_folders(&mut app, &[course], Vec::new)?;
    }
    if let Some(name) = name {
        course_folder::open_around(&mut app, Path::new(name));
    }
    if !args.plain {
        progress_line::watch()?;
    }
    // A folder and a server need a session that is open.
    let asks_first = !args.plain && !args.serve && folder.is_none();
    let (opened, _) = progress_line::during(app.language(), || match scenario {
        // As a new attempt, so that the file stays with its own folder or course.
        _ if let Some(attempt) = resumed => {
            app.load(attempt, Opening::New).map(|()| app.finish_loading()).map_err(io::Error::other)
        }
        Some(scenario) if args.restart => app.open(scenario).map_err(io::Error::other),
        Some(scenario) if asks_first && exam_start::show_if_new(&mut app, &scenario) => Ok(()),
        Some(scenario) => app.play(scenario).map_err(io::Error::other),
        None => Ok(()),
    });
    opened?;

    app.follow_session();
    if let Some(folder) = folder {
        computer::follow_folder(&mut app, Box::new(folder));
    }
    Ok(app)
}

fn to_resume(name: &str, scenario: Option<&Scenario>) -> Result<Attempt, Failure> {
    let attempt = attempt_file::find(Some(name))?;
    let lesson = attempt.scenario.name();
    if scenario.is_some_and(|it| it.name() != lesson) {
        return Err(Failure::input(format!("{name} is an attempt at another lesson, {lesson}")));
    }
    Ok(attempt)
}

fn run_as_asked(
    app: &mut TerminalApp,
    args: &args::Play,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    prepare(app, args);
    if args.plain { plain::play(app, out) } else { run_on_terminal(app) }?;
    Ok(0)
}

fn prepare(app: &mut TerminalApp, args: &args::Play) {
    computer::download_with(app, Downloads::new(args.fetch).in_background());
    if args.plain && io::stdin().is_terminal() {
        computer::save_in(app, Box::new(CurrentFolder));
    }
    if args.serve {
        app.serve();
    }
}

/// The folder may hold Secrets, so there is no attempt and no progress.
fn play_folder(
    path: &Path,
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    if !args.plain {
        needs_terminal()?;
    }

    let mut app =
        app(None, Options { progress: None, ..options(args.seed, args.speed, language) })?;
    let locale = Locale::new(app.language());
    let repository = Repository::open(path)?;
    let way = repository.choose(&args.way, &locale)?;
    let name =
        if repository.ways.all.len() > 1 { way.name.clone() } else { path.display().to_string() };

    let mut disk =
        DiskFolder::open_with(&repository.root, Selection::WithManifestsOf(repository.part))?;
    let files = disk.files().map_err(Failure::input)?;
    let scenario = AppliedFolder::apply(&way, args.seed)?.scenario(&name, files, &locale)?;
    app.open(with_files_of(&scenario, &way, &repository.root)).map_err(Failure::input)?;
    app.follow_session();

    computer::follow_folder(&mut app, Box::new(disk));
    run_as_asked(&mut app, args, out)
}

/// Applies a file of manifests as [`play_folder`] would, but with the values that an import keeps.
fn play_file(
    path: &Path,
    dump: Dump,
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    if !args.plain {
        needs_terminal()?;
    }

    let mut app =
        app(None, Options { progress: None, ..options(args.seed, args.speed, language) })?;
    let (locale, name) = (Locale::new(app.language()), path.display().to_string());
    let mut content = read_bytes(path)?;
    if let Some(text) = as_written::redacted(&content, dump, args.origin.values()) {
        writeln!(out, "{}", locale.sentence("manifests-redacted", &[("file", &name)]))?;
        out.flush()?;
        content = text.into_bytes();
    }

    let way = &Repository::of_file(path, content).ways.all[0];
    let scenario = AppliedFolder::apply(way, args.seed)?.scenario(&name, &way.files(), &locale)?;
    app.open(with_files_of(&scenario, way, folder_of(path))).map_err(Failure::input)?;
    app.follow_session();
    run_as_asked(&mut app, args, out)
}

/// Lets an experiment that is saved from this sandbox refer to the files of the way in `root`.
fn with_files_of(sandbox: &Scenario, way: &Way, root: &Path) -> Arc<Scenario> {
    let experiment = way.experiment(sandbox.name(), "").document;
    Arc::new(references::with_files_of(sandbox, &experiment, &root.to_string_lossy()))
}

/// Nothing of the user's cluster is kept on the disk, so there is no attempt and no progress.
fn play_imported(
    args: &args::Play,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    if args.origin.reads_stdin() {
        return Err(Failure::input(
            "the app needs standard input for the keyboard; save the dump to a file and use \
             --from FILE",
        ));
    }
    let named = |name| IncidentName::parse(name).ok_or_else(|| sources::no_incident(name));
    let asked = args.scenario.as_deref().map(named).transpose()?;
    if !args.plain {
        needs_terminal()?;
    }

    let origin = if asked.is_some() { &args.origin.with_values_of_folders() } else { &args.origin };
    let import = origin.import(IMPORTED_NAME, podlab_import::Purpose::Inspection)?;
    let mut scenario =
        Arc::new(podlab_scenario::load(IMPORTED_NAME, &import.text).map_err(Failure::input)?);
    if let Some(asked) = asked {
        let application = Application::of_scenario(IMPORTED_NAME, &scenario);
        scenario =
            incident::scenario_in(&application, &asked, IMPORTED_NAME).map_err(Failure::input)?;
    }

    let options = Options { progress: None, ..options(args.seed, args.speed, language) };
    let mut app = app(Some(scenario), options)?;

    // The app hides the report, which is there again afterwards.
    writeln!(out, "{}", import.report)?;
    out.flush()?;
    run_as_asked(&mut app, args, out)
}

pub(super) fn run_on_terminal(app: &mut TerminalApp) -> io::Result<()> {
    run_until_left(app, WatchedFiles::default(), &[])
}

/// Reads the file of the open experiment again, and returns the files to watch.
fn reload(app: &mut TerminalApp, several_files: &[PathBuf]) -> WatchedFiles {
    let Some(path) = saved_file::path(app) else { return WatchedFiles::default() };
    let locale = Locale::new(app.language());
    let is_in_lab = app.session().is_some_and(|session| catalog::is_own_lab(session.scenario()));
    let (files, saved) = WatchedFiles::while_loading(|visits| {
        if is_in_lab && *path == runnable::listed(several_files) {
            Runnable::in_lab(several_files, &locale, visits)
        } else if is_in_lab {
            Runnable::in_lab(&[PathBuf::from(&*path)], &locale, visits)
        } else {
            Runnable::open(&path, &locale, visits)
        }
    });

    let saved = saved.map(|runnable| runnable.scenario).map_err(|failure| failure.to_string());
    saved_file::reload(app, &path, saved);
    files
}

/// `files` are those of the experiment that is open already, and `several_files` those of
/// [`Runnable::several_files`].
fn run_until_left(
    app: &mut TerminalApp,
    files: WatchedFiles,
    several_files: &[PathBuf],
) -> io::Result<()> {
    if environment::variable("PODLAB_REDUCED_MOTION").is_some_and(|value| !value.is_empty()) {
        app.set_motion(Motion::Reduced);
    }

    computer::save_in(app, Box::new(CurrentFolder));
    leaving::ask_first(app, Asking::Menu);
    app.play_for(Audience::Viewer);
    podlab_app::background::use_threads(crate::lab::threads::spawn);
    progress_line::watch()?;
    signals::catch()?;
    let mut screen = TerminalGuard::take_over()?;
    let ended = watched_files::run(app, screen.terminal(), files, |app| reload(app, several_files));
    // The terminal is restored first, so that a warning about saving stays readable.
    drop(screen);

    save_at_end(app);
    if let Some(message) = leaving::take_last_message(app) {
        writeln!(EscapingWriter(&mut io::stdout()), "{message}")?;
    }
    // Drawing fails once the terminal is gone, which is a normal end.
    ended.or_else(|error| if has_to_end() { Ok(()) } else { Err(error) })
}

pub(super) fn save_at_end(app: &mut TerminalApp) {
    app.close_attempt();
    if let Some(error) = app.lost_attempt() {
        warn(format_args!("your latest inputs were not saved: {error}"));
    }
    if let Some(error) = app.lesson_list().save_error() {
        warn(format_args!("your progress was not saved: {error}"));
    }
}

/// The app at home, with the user's attempts, and with the lessons of `folders` and of the data
/// folder.
pub(super) fn learners_app(
    options: Options,
    folders: &[PathBuf],
    own_files: Option<&DiskFolder>,
) -> Result<TerminalApp, Failure> {
    let progress = options.progress.clone();
    let mut app = app(None, options)?;
    if let Some(path) = progress {
        keep_history(&mut app, &path);
    }

    if let Some(data) = environment::data_folder() {
        let mut attempts = AttemptFolder::in_data_folder(&data);
        attempts.project = own_files.map(|folder| folder.root.clone());
        app.keep_attempts_in(Box::new(attempts));

        let all = AttemptFolder::in_data_folder(&data);
        course::name_attempts_with(&mut app, Box::new(move |lesson| all.unfinished_file(lesson)));
    }
    course::list_scenarios_of(&mut app, Rc::new(ScenarioFiles::in_current_folder()));
    add_folders(&mut app, folders, sources::own_lessons)?;
    Ok(app)
}

/// Lists the lessons of these folders at home, and the `others`. A course has home to itself.
fn add_folders(
    app: &mut TerminalApp,
    folders: &[PathBuf],
    others: fn() -> Vec<Result<Arc<Scenario>, Failure>>,
) -> Result<(), Failure> {
    if let [only] = folders
        && let Some(loaded) = course_folder::load(only)?
    {
        sources::warn_of_unreadable(only);
        course_folder::open(app, only, loaded);
        return Ok(());
    }

    let mut lessons = Vec::new();
    for folder in folders {
        lessons.extend(sources::lessons_in(folder)?);
    }
    let of_folders = Vec::from_iter(lessons.iter().flatten().cloned());
    lessons.extend(others());
    let lessons = lessons.into_iter().map(|lesson| lesson.map_err(|error| error.to_string()));
    app.add_lessons(lessons.collect(), !folders.is_empty());
    if let [only] = folders
        && killercoda::is_course(only)
    {
        sources::warn_of_unreadable(only);
        course_folder::keep_attempts_apart(app, only, &of_folders);
    }
    Ok(())
}

/// Builds the app, before it has a terminal.
///
/// # Errors
/// When the scenario's cluster cannot be built.
pub fn app(scenario: Option<Arc<Scenario>>, options: Options) -> io::Result<TerminalApp> {
    let mut lesson_list = LessonList::built_in(None).map_err(io::Error::other)?;
    let mut damaged_progress = None;
    if let Some(file) = options.progress.map(ProgressFile) {
        damaged_progress = file.set_aside_if_damaged();
        lesson_list.keep_in(Box::new(file));
    }
    lesson_list.size = environment::size_or(Size::Full).map_err(io::Error::other)?;
    let given = options.language.map(LanguageTag::own_words);
    let language = given.or(lesson_list.language()).or_else(environment::system_language);
    let locale = Locale::new(language.unwrap_or_default());

    let mut app = TerminalApp::new(
        lesson_list,
        options.theme,
        locale,
        Start { seed: options.seed, speed: options.speed },
    );
    app.set_host(Box::<LocalHost>::default());
    app.clipboard = Clipboard::detect(environment::variable);
    language::prefer(&mut app, environment::lesson_language(options.language));
    if let Some(scenario) = scenario {
        app.open(scenario).map_err(io::Error::other)?;
        app.follow_session();
    }
    if let Some(path) = damaged_progress {
        review::report_set_aside(&mut app, &path.display().to_string());
    }
    Ok(app)
}

pub(super) fn options(seed: u64, speed: f64, language: Option<LanguageTag>) -> Options {
    // English in the locale is no choice: it must not override the language that was used last.
    let language =
        language.or_else(|| environment::is_chinese().then(|| environment::language().into()));
    Options {
        seed,
        speed: (speed * 1_000.0) as u64,
        language,
        progress: environment::data_folder().map(|data| data.join("progress.json")),
        theme: Theme::detect(environment::variable),
    }
}

pub(super) fn needs_terminal() -> Result<(), Failure> {
    if std::io::stdout().is_terminal() && std::io::stdin().is_terminal() {
        return Ok(());
    }
    let steps = NextSteps::first();
    Err(Failure::input(format!(
        "the app needs a terminal; these commands work without one:{steps}"
    )))
}
