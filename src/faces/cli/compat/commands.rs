//! The commands with their released signatures, in which a language is one of podlab's own three.

use std::io::{self, Write};
use std::path::PathBuf;
use std::sync::Arc;

use podlab_scenario::{Language, LanguageTag, Scenario};
use podlab_tui::App;
use podlab_tui::theme::Theme;

use super::args::{Classroom, Join, Play, Run};
use crate::args::{List, Paths, Shot};
use crate::class::teach::Teach;
use crate::console::Console;
use crate::failure::Failure;
use crate::list::ListArgs;
use crate::record::Record;
use crate::replay::Replay;
use crate::report::{Packed, Report};
use crate::watch::Watch;

#[derive(Clone, Debug)]
pub struct Options {
    /// The seed of sessions.
    pub seed: u64,
    /// In thousandths of real time.
    pub speed: u64,
    /// `None` takes the language that was used last.
    pub language: Option<Language>,
    /// The path of `progress.json`; `None` keeps no progress.
    pub progress: Option<PathBuf>,
    pub theme: Theme,
}

/// Builds the app, before it has a terminal.
///
/// # Errors
/// When the progress cannot be read or the scenario's cluster cannot be built.
pub fn app(scenario: Option<Arc<Scenario>>, options: Options) -> io::Result<App> {
    let Options { seed, speed, language, progress, theme } = options;
    let language = language.map(LanguageTag::from);
    crate::play::app(scenario, crate::play::Options { seed, speed, language, progress, theme })
}

/// Opens the app at home.
pub fn home(folders: &[PathBuf], language: Option<Language>) -> Result<u8, Failure> {
    crate::play::home(folders, language.map(LanguageTag::from))
}

/// Opens the app in a scenario.
pub fn play(args: &Play, language: Option<Language>, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::play::play(&args.to_current(), language.map(LanguageTag::from), out)
}

/// Runs a scenario; 0 when every goal is reached.
pub fn run(args: &Run, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::run::run(&args.to_current(), None, &mut Console::plain(out))
}

/// Lists the scenarios.
pub fn list(args: &List, language: Option<Language>, out: &mut dyn Write) -> Result<u8, Failure> {
    let args = ListArgs { words: Vec::new(), list: List { output: args.output } };
    crate::list::list(&args, language, &mut Console::plain(out))
}

/// Checks scenario files; 0 when no finding is an error.
pub fn lint(args: &Paths, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::lint::lint(args, &mut Console::plain(out))
}

/// Opens an attempt in the app.
pub fn replay(args: &Replay, language: Option<Language>) -> Result<u8, Failure> {
    crate::replay::replay(args, language.map(LanguageTag::from))
}

/// Plays a lesson, and reloads it whenever its file is saved.
pub fn watch(args: &Watch, language: Option<Language>) -> Result<u8, Failure> {
    crate::watch::watch(args, None, language.map(LanguageTag::from))
}

/// Plays a lesson, and adds what was done to its file as a solution.
pub fn record(
    args: &Record,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    crate::record::record(args, language.map(LanguageTag::from), out)
}

/// Saves a screen.
pub fn shot(args: &Shot, language: Option<Language>, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::shot::shot(args, language.map(LanguageTag::from), out)
}

/// Serves a class.
pub fn classroom(
    args: &Classroom,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    crate::class::classroom::classroom(&args.to_current(), language, out)
}

/// Takes a seat in a class.
pub fn join(args: &Join, language: Option<Language>, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::class::join::join(&args.to_current(), language.map(LanguageTag::from), out)
}

/// Opens the teacher's app, or saves the attempts of a class.
pub fn teach(args: &Teach, language: Option<Language>, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::class::teach::teach(args, language.map(LanguageTag::from), out)
}

/// Packs an attempt for a bug report, with all own files that it has, and lists those.
pub fn report(args: &Report, out: &mut dyn Write) -> Result<u8, Failure> {
    crate::report::report(args, Packed::All, out)
}
