//! `podlab watch`: the app beside the editor.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use podlab_app::model::leaving::Asking;
use podlab_app::update::leaving;
use podlab_scenario::{LanguageTag, Scenario};
use podlab_tui::TerminalApp;
use podlab_tui::author_pane::AuthorMode;

use super::event_reader::has_to_end;
use super::failure::Failure;
use super::sources::LessonFile;
use super::terminal::TerminalGuard;
use super::watched_files::{self, WatchedFiles};
use super::{course_folder, play, signals, sources};

/// All arguments of `watch`.
#[derive(Debug, clap::Args)]
pub(crate) struct WatchArgs {
    #[command(flatten)]
    pub(crate) lesson: Watch,
    /// Start at this step, after running the solutions of the earlier steps.
    #[arg(long, value_name = "NUMBER")]
    pub(crate) step: Option<NonZeroUsize>,
}

/// Arguments of `watch`.
#[derive(Debug, clap::Args)]
pub struct Watch {
    /// The scenario file.
    pub file: PathBuf,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
}

/// # Errors
/// When there is no terminal, or the file does not load at the start.
pub(crate) fn watch(
    args: &Watch,
    step: Option<NonZeroUsize>,
    language: Option<LanguageTag>,
) -> Result<u8, Failure> {
    play_file(args, AuthorMode::Watch, step, language).map(|_| 0)
}

/// Runs the app until the author leaves it. It keeps no progress.
pub(super) fn play_file(
    args: &Watch,
    mode: AuthorMode,
    step: Option<NonZeroUsize>,
    language: Option<LanguageTag>,
) -> Result<TerminalApp, Failure> {
    if args.file.is_dir() {
        let folder = args.file.display();
        return Err(Failure::input(format!("{folder} is a folder; specify a lesson file")));
    }

    let (files, scenario) = load(&args.file);
    let mut scenario = Arc::new(scenario?);
    if mode == AuthorMode::Record {
        scenario = sources::with_one_cluster(scenario)?;
    }

    let way = sources::way_to(&scenario, step, args.seed)?;
    play::needs_terminal()?;
    let options = play::Options { progress: None, ..play::options(args.seed, 1.0, language) };
    let mut app = play::app(Some(scenario), options).map_err(Failure::input)?;
    course_folder::open_around(&mut app, &args.file);
    if let Some((way, session)) = way.zip(app.session_mut()) {
        podlab_session::catch_up::catch_up(session, &way);
        app.follow_session();
    }
    app.show_author_pane(mode);
    leaving::ask_first(&mut app, Asking::Menu);

    signals::catch()?;
    let mut screen = TerminalGuard::take_over()?;
    let ended = watched_files::run(&mut app, screen.terminal(), files, |app| {
        let (files, scenario) = load(&args.file);
        app.replace_scenario(scenario.map_err(|failure| failure.to_string()));
        files
    });

    // Drawing fails once the terminal is gone, which is a normal end.
    if !app.is_over() && !has_to_end() {
        ended?;
    }
    Ok(app)
}

pub(super) fn load(path: &Path) -> (WatchedFiles, Result<Scenario, Failure>) {
    WatchedFiles::while_loading(|visits| {
        visits.note(path);
        LessonFile::read(path, Some(visits.clone()))?.load()
    })
}
