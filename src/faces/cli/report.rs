//! `podlab report`: an attempt for a bug report.

use std::io::Write;
use std::path::{Path, PathBuf};

use super::attempt_folder::AttemptFolder;
use super::failure::Failure;
use super::{attempt_file, files};

const DEFAULT_OUTPUT: &str = "podlab-report.jsonl";

#[derive(Debug, clap::Args)]
pub struct Report {
    /// The file of an attempt, or the name of a lesson that you played [default: the last one].
    #[arg(value_name = "FILE|LESSON")]
    pub attempt: Option<String>,
    /// Where to write it. The default gets a number if another report has its name.
    #[arg(short, long, value_name = "FILE", default_value = DEFAULT_OUTPUT)]
    pub output: PathBuf,
}

/// The attempt is not replayed, since that may be what crashes.
pub fn report(args: &Report, out: &mut dyn Write) -> Result<u8, Failure> {
    let source = attempt_file::locate(args.attempt.as_deref(), AttemptFolder::path_to_report)?;
    let attempt = attempt_file::parse(&source)?;
    let name = attempt.scenario.name().escape_debug();
    let summary =
        format!("{name}, seed {}, {} s", attempt.header.seed, attempt.duration().as_secs());
    let text = attempt.into_anonymous_text();

    let is_default = args.output == Path::new(DEFAULT_OUTPUT);
    let output = if is_default {
        files::free_name(&args.output, |other| other == text)
    } else {
        args.output.clone()
    };
    let path = output.display();
    if !is_default && is_same_file(&output, &source) {
        return Err(Failure::input(format!("{path} is the attempt itself; give -o another name")));
    }
    files::write_shared(&output, &text)?;

    writeln!(out, "{path}: {summary}")?;
    writeln!(
        out,
        "It holds the scenario and all that you typed or applied in it, and nothing else of your computer."
    )?;
    writeln!(
        out,
        "Attach it to your report. `podlab replay {path}` shows what its reader will see."
    )?;
    Ok(0)
}

fn is_same_file(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}
