//! `sed`: addresses, ranges, the pattern space and the hold space, branches.
//!
//! **Not modelled.** The commands `r`, `R`, `w`, `W`, `e`, `F`, `l` and `v`, and the flags `w`, `e`
//! and `M`.

mod command;
mod replace;
mod run;
mod script;
mod text;

pub(crate) use run::GAVE_UP;
pub use run::Sed;

use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest};
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::invocation::{Invocation, values_of};
use super::{Demand, Filter};
use crate::run::Completed;
use crate::usage::{CommandLine, with_arguments};
use crate::whole_input::read_option_file;
use crate::{paced, sed_in_place};

/// Starts `sed`, which is a filter unless it has the option `-i`.
pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let mut line = CommandLine::of(context);
    if !line.has("-f") {
        return start_with_script(context);
    }

    for given in line.options.iter_mut().filter(|given| given.key == "-f") {
        let script = read_option_file(given.text(), context)
            .map_err(|error| (4, format!("couldn't open file {}: {error}", given.text())))?;
        given.replace("-e", script);
    }
    with_arguments(&line.argv(context.name()), context, start_with_script)
}

fn start_with_script(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    match sed_in_place::plan(context) {
        Some(Ok(work)) => Ok(paced::guest(work, context)),
        Some(Err(code)) => Ok(Completed::boxed(context, code)),
        None => super::start::<Sed>(context),
    }
}

impl Filter for Sed {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let arguments = invocation.options("e");
        let sed = compile(&arguments, &mut invocation.inputs.files, invocation.flavour)?;
        invocation.inputs.open_error = open_error;
        invocation.inputs.failure_code = if invocation.flavour == Flavour::Gnu { 2 } else { 1 };
        Ok(sed)
    }

    fn on_input(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        Demand::more_if(self.feed_line(escaped_bytes::decode(line).into_owned(), out))
    }

    fn on_unended_line(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        Demand::more_if(self.feed(escaped_bytes::decode(line).into_owned(), false, out))
    }

    fn line_end(&self) -> u8 {
        self.printer.line_end
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        self.finish(out)
    }

    fn is_suspended(&self) -> bool {
        self.is_busy()
    }

    fn on_resume(&mut self, out: &mut Vec<u8>) {
        self.resume(out);
    }

    fn take_error(&mut self) -> Option<String> {
        self.error.take().map(|error| error.to_string())
    }

    fn take_work(&mut self) -> u64 {
        self.budget.take_work()
    }

    fn has_overflowed(&self) -> bool {
        self.is_out_of_memory()
    }
}

pub(crate) fn open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match (flavour, error) {
        (Flavour::Busybox, _) => format!("{file}: {error}"),
        (Flavour::Gnu, Errno::IsDirectory) => format!("read error on {file}: {error}"),
        (Flavour::Gnu, _) => format!("can't read {file}: {error}"),
    }
}

/// Compiles the script of a command line, and leaves only the inputs in `files`.
pub(crate) fn compile(
    arguments: &Arguments,
    files: &mut Vec<String>,
    flavour: Flavour,
) -> Result<Sed, String> {
    let (script, is_extended) = sed_script(arguments, files)?;
    let mut sed = Sed::new(&script, is_extended, arguments.letters.contains('n'), flavour)?;
    if arguments.letters.contains('z') {
        sed.printer.line_end = 0;
    }
    Ok(sed)
}

/// The script of `sed`, and whether its patterns are extended ones. Without `-e`, the script is
/// removed from the front of `files`.
///
/// # Errors
/// No script is given.
pub(crate) fn sed_script(
    arguments: &Arguments,
    files: &mut Vec<String>,
) -> Result<(String, bool), String> {
    let expressions = values_of(arguments, 'e');
    let script = if !expressions.is_empty() {
        expressions.join("\n")
    } else if !files.is_empty() {
        files.remove(0)
    } else {
        return Err("no script".to_owned());
    };
    Ok((script, arguments.letters.contains(['E', 'r'])))
}
