//! `tar`: creates, lists and extracts ustar archives. `kubectl cp` depends on it.
//!
//! Source: POSIX.1-1988, `ustar Interchange Format`; messages as busybox 1.36 and GNU tar 1.34 word
//! them. **Not modelled.** Compression other than gzip, sparse files, owners on extraction for users other than
//! root. Programs of the image catalogue have no bytes and are left out.

mod create;
mod extract;
mod header;
mod options;
mod process;

pub(crate) use process::start;

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use self::create::Creation;
use self::extract::Extraction;
use crate::paced::run_to_end;

/// A parsed `tar` command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tar {
    mode: Mode,
    /// The archive; `-` for standard input or output.
    archive: String,
    working_directory: Option<String>,
    is_verbose: bool,
    /// `-m`: extracted files get the current time as their mtime.
    touches: bool,
    /// `-z`. An archive that is read needs no such option.
    compresses: bool,
    /// `--strip-components`
    stripped: usize,
    operands: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    Create,
    Extract,
    List,
}

impl Tar {
    pub fn parse(arguments: &[String]) -> Result<Self, String> {
        options::parse(arguments).map_err(|error| error.to_string())
    }

    /// The archive to read first, if any; `-` for standard input.
    #[must_use]
    pub fn input(&self) -> Option<&str> {
        (self.mode != Mode::Create).then_some(&self.archive)
    }

    /// `input` is the content of the archive, when extracting or listing.
    pub fn run(&self, input: &[u8], context: &mut Context<'_, '_>) -> i32 {
        match self.mode {
            Mode::Create => run_to_end(Creation::plan(self.clone(), context), context),
            Mode::Extract | Mode::List => {
                run_to_end(Extraction::plan(self.clone(), input.to_vec(), context), context)
            }
        }
    }

    /// The path of the directory in which it works. The error is the exit code.
    fn directory(&self, context: &mut Context<'_, '_>) -> Result<String, i32> {
        let Some(name) = &self.working_directory else { return Ok(context.cwd().to_string()) };
        let path = context.path(name);
        if context.view().is_ok_and(|view| view.find(&path).is_ok()) {
            Ok(path)
        } else {
            Err(report_missing_directory(name, context))
        }
    }
}

/// Prints an error in the words of the image's `tar`, and returns the exit code.
fn fail(gnu: &str, busybox: &str, context: &mut Context<'_, '_>) -> i32 {
    context.print_error(if context.flavour == Flavour::Gnu { gnu } else { busybox });
    failure_code(context.flavour)
}

/// The directory of `-C` does not exist.
fn report_missing_directory(name: &str, context: &mut Context<'_, '_>) -> i32 {
    let status = fail(
        &format!("{name}: Cannot open: No such file or directory"),
        &format!("can't change directory to '{name}': No such file or directory"),
        context,
    );
    if context.flavour == Flavour::Gnu {
        context.print_error("Error is not recoverable: exiting now");
    }
    status
}

fn failure_code(flavour: Flavour) -> i32 {
    match flavour {
        Flavour::Gnu => 2,
        Flavour::Busybox => 1,
    }
}
