//! The script or archive that a command starts, and what runs in its place if a build has left it out.

use super::spec::ProgramSpec;
use super::stand_in;
use crate::fs::path;

const INTERPRETERS: [&str; 9] =
    ["ash", "bash", "java", "node", "php", "python", "python3", "ruby", "sh"];
const ENDINGS: [&str; 8] = ["cjs", "jar", "js", "mjs", "php", "py", "rb", "sh"];
/// What follows these is code, a module or a search path.
const OTHER_SOURCES: [&str; 8] =
    ["-c", "-classpath", "-cp", "-e", "-m", "-r", "--import", "--require"];
/// The path of an [`absent`] program begins with this, and goes on with that of the file.
const ABSENT: &str = "/placeholder/absent";

/// As it is written in the command.
#[must_use]
pub fn named_in(argv: &[String]) -> Option<&str> {
    let (program, arguments) = argv.split_first()?;
    let file = if INTERPRETERS.contains(&path::base_name(program)) {
        arguments.iter().find(|it| !it.starts_with('-') || OTHER_SOURCES.contains(&it.as_str()))?
    } else {
        Some(program).filter(|it| it.contains('/'))?
    };
    file.rsplit_once('.').is_some_and(|(_, ending)| ENDINGS.contains(&ending)).then_some(file)
}

/// Among the programs of an image, this says that the real one lacks the file too.
#[must_use]
pub fn absent(file: &str) -> ProgramSpec {
    let note = format!("cannot open {file}: No such file or directory");
    ProgramSpec { path: format!("{ABSENT}{file}"), ..stand_in::failing(&note, 1) }
}

/// The file of an [`absent`] program.
pub(crate) fn lacked_by(program: &ProgramSpec) -> Option<&str> {
    program.path.strip_prefix(ABSENT)
}
