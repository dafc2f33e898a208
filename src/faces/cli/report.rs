//! `podlab report`: an attempt for a bug report.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use podlab_app::outgoing::Disclosure;
use podlab_session::attempt::{Attempt, own_files};

use super::attempt_folder::AttemptFolder;
use super::failure::Failure;
use super::report_process::{Findings, replay};
use super::sharing::SharingOptions;
use super::{attempt_file, files};

const DEFAULT_OUTPUT: &str = "podlab-report.jsonl";

#[derive(Debug, clap::Args)]
pub struct Report {
    /// An attempt file, or the name of a lesson that you played [default: the latest attempt].
    #[arg(value_name = "FILE|LESSON")]
    pub attempt: Option<String>,
    /// The file to write. A number is added to the default name if that report already exists.
    #[arg(short, long, value_name = "FILE", value_parser = super::value_parsers::output_file(), default_value = DEFAULT_OUTPUT)]
    pub output: PathBuf,
    #[command(flatten)]
    pub sharing: SharingOptions,
}

pub(super) fn report(args: &Report, out: &mut dyn Write) -> Result<u8, Failure> {
    let source = attempt_file::locate(args.attempt.as_deref(), AttemptFolder::path_to_report)?;
    let mut attempt = attempt_file::parse(&source)?;
    args.sharing.check_scenario(&attempt.scenario)?;

    let needs_replay = attempt.inputs().next().is_some();
    let findings = needs_replay.then(|| replay(&attempt)).transpose()?;
    let has_emptied_files =
        findings.as_ref().is_some_and(|it| empty_unread_files(&mut attempt, it));
    let has_replay_failed = findings.as_ref().is_some_and(|findings| !findings.is_complete);

    let mut disclosure = Disclosure::of_attempt(&attempt);
    disclosure.secrets.extend(findings.into_iter().flat_map(|findings| findings.secrets));
    let name = attempt.scenario.name().escape_debug();
    let summary =
        format!("{name}, seed {}, {}s", attempt.header.seed, attempt.duration().as_secs());
    let text = attempt.into_anonymous_text();

    let is_default = args.output == Path::new(DEFAULT_OUTPUT);
    let output = if is_default {
        files::free_name(&args.output, |other| other == text)
    } else {
        args.output.clone()
    };
    let path = output.display();
    if !is_default && is_same_file(&output, &source) {
        return Err(Failure::input(format!(
            "{path} is the attempt itself; choose another name with -o"
        )));
    }
    if !is_default && has_other_content(&output)? {
        return Err(Failure::input(format!(
            "{path} exists, and is not a report; choose another name with -o"
        )));
    }
    args.sharing.ask(&disclosure, out)?;
    files::write_shared(&output, &text)?;

    writeln!(out, "{path}: {summary}")?;
    writeln!(
        out,
        "It contains the scenario and everything that you typed, applied or downloaded in it."
    )?;
    if has_emptied_files {
        writeln!(out, "For files that no command read, it contains only the names.")?;
    }
    if has_emptied_files && has_replay_failed {
        writeln!(
            out,
            "The replay crashed or timed out, so files that were read after that point are empty."
        )?;
    }
    writeln!(out, "Attach it to your bug report. To preview it, run `podlab replay {path}`.")?;
    Ok(0)
}

/// The names stay, since `ls`, patterns and the Tab key have to find the same files in a replay.
/// Returns whether there were any.
fn empty_unread_files(attempt: &mut Attempt, findings: &Findings) -> bool {
    let mut has_emptied = false;
    for (position, file) in own_files(attempt).enumerate() {
        if !findings.versions_read.contains(&position) {
            file.content.clear();
            has_emptied = true;
        }
    }
    has_emptied
}

fn has_other_content(path: &Path) -> io::Result<bool> {
    Ok(path.is_file() && path.metadata()?.len() > 0 && !attempt_file::has_header(path)?)
}

fn is_same_file(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}
