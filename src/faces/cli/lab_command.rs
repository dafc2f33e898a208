//! `podlab lab`: opens the lab in the app.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use clap::{Args, CommandFactory, FromArgMatches};

use super::args::{FetchOptions, Play};
use super::command_line::CommandLine;
use super::import::Origin;
use super::sources;

const NAME: &str = "lab";

/// Arguments of `lab`.
#[derive(Debug, Args)]
pub(crate) struct Lab {
    /// Run your own application instead of the shop: manifest files, a folder, a kustomization or
    /// a chart. This session is not stored, since manifests may contain Secrets.
    #[arg(value_name = "PATH")]
    pub(super) paths: Vec<PathBuf>,
    /// Start with a new cluster instead of continuing the last one.
    #[arg(long)]
    restart: bool,
    /// Print plain lines of text instead of a full-screen interface, for screen readers.
    #[arg(long)]
    plain: bool,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Simulation speed: 1 is real time, 10 is ten times as fast.
    #[arg(long, default_value_t = 1.0)]
    speed: f64,
    /// Also serve the Kubernetes API, for the real kubectl.
    #[arg(long)]
    serve: bool,
    /// Copy this folder's files into the workstation's home folder, and update them when they
    /// change.
    #[arg(long, value_name = "FOLDER")]
    files: Option<PathBuf>,
    #[command(flatten)]
    fetch: FetchOptions,
}

impl From<Lab> for Play {
    fn from(Lab { restart, plain, seed, speed, serve, files, fetch, paths: _ }: Lab) -> Self {
        Self {
            restart,
            plain,
            seed,
            speed,
            serve,
            files,
            fetch,
            scenario: None,
            origin: Origin::default(),
            resume: None,
            make_up: false,
            way: Vec::new(),
        }
    }
}

/// Parses the words as `podlab FOLDER` if the user has lessons at `./lab`. That meaning is older
/// than the command, and takes precedence.
pub(super) fn parse_as_folder(words: &[OsString]) -> Option<CommandLine> {
    if !words.iter().any(|word| word == NAME) {
        return None;
    }

    // clap cannot remove a command, so it gets a name that nobody types.
    let program = CommandLine::command().mut_subcommand(NAME, |command| command.name("\0"));
    let line = CommandLine::from_arg_matches(&program.try_get_matches_from(words).ok()?).ok()?;

    let folder = Path::new(NAME);
    let names_folder = line.command.is_none() && line.folder.as_deref() == Some(folder);
    (names_folder && sources::offers_lessons(folder)).then_some(line)
}
