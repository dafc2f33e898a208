//! `podlab record`: the author plays a lesson, and what was done becomes one of its solutions.

use std::io::Write;
use std::path::Path;

use encoding_rs::{Encoding, UTF_8};
use podlab_scenario::LanguageTag;
use podlab_scenario::format::Solution;
use podlab_session::Session;
use podlab_tui::author_pane::AuthorMode;

use super::failure::Failure;
use super::files::{decode, read_bytes, write_shared};
use super::watch::{Watch, play_file};

/// Arguments of `record`.
#[derive(Debug, clap::Args)]
pub struct Record {
    #[command(flatten)]
    pub lesson: Watch,
    /// The name of the solution. A number is appended if the name is already in use.
    #[arg(long, default_value = "recorded")]
    pub name: String,
}

/// # Errors
/// When the app cannot start, or nothing was added to the file.
pub(crate) fn record(
    args: &Record,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let app = play_file(&args.lesson, AuthorMode::Record, None, language)?;
    save(
        app.session().expect("the author's session stays open"),
        &args.name,
        &args.lesson.file,
        out,
    )
}

/// Prints the commands of a session, and adds them to the file if they solve the lesson.
///
/// # Errors
/// When nothing was added.
pub fn save(
    session: &Session,
    name: &str,
    path: &Path,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let unchanged = |why: &str| Failure::NotMet(format!("{} is unchanged: {why}", path.display()));
    let recording = session.recording().map_err(Failure::input)?;
    for omitted in &recording.omitted {
        writeln!(out, "# not recorded: {omitted}")?;
    }

    if recording.commands.is_empty() {
        return Err(unchanged("no command changed anything"));
    }

    let solution = Solution {
        name: free_name(name, &session.scenario().spec().solutions),
        run: recording.commands,
    };

    // Printed before anything can fail, so that the author can still copy it.
    writeln!(out, "{}", solution.to_yaml())?;
    let solved = recording.outcome.map_err(|why| unchanged(&why))?;

    let bytes = read_bytes(path)?;
    let text = decode(&path.display().to_string(), &bytes)?;
    let text = solution
        .added_to(&text)
        .ok_or_else(|| unchanged("copy the lines above into `solutions:`"))?;

    // Windows PowerShell reads a file without a byte order mark in the local code page.
    let marked = Encoding::for_bom(&bytes).map(|(encoding, _)| encoding);
    let mark = if marked.is_some() { "\u{feff}" } else { "" };
    write_shared(path, &format!("{mark}{text}"))?;
    if marked.is_some_and(|encoding| encoding != UTF_8) {
        writeln!(out, "{} was UTF-16 and is now UTF-8.", path.display())?;
    }
    writeln!(out, "Added to {}: {solved}.", path.display())?;
    Ok(0)
}

/// The first of `NAME`, `NAME-2` and so on that no solution has.
fn free_name(name: &str, solutions: &[Solution]) -> String {
    let numbered = (2_u64..).map(|number| format!("{name}-{number}"));
    let mut names = std::iter::once(name.to_owned()).chain(numbered);
    let free = names.find(|name| solutions.iter().all(|known| known.name != *name));
    free.expect("numbers do not end")
}
