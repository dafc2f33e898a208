//! `sed -i`: files changed in place.

use podlab_guest_common::escaped_bytes;
use podlab_guest_regex::{Budget, LimitExceeded};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Node};
use podlab_machine::guest::{Context, FileReader, GuestContext, Pace, ReadError};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::descriptor::OpenMode;
use podlab_machine::options::{Arguments, Syntax};
use podlab_model::limits::FILE_BYTES;

use crate::filters::Filter as _;
use crate::filters::sed::{self, Sed};
use crate::paced::{EachOperand, Planned};
use crate::run::LINE_COST_FACTOR;
use crate::whole_input::write_file;

/// A script that loops for more rounds than this on one file is abandoned.
const ROUNDS_MAX: usize = 2_000;
/// GNU's exit code for a file that cannot be written.
const IO_ERROR: i32 = 4;
/// Makes the letters of a temporary name from the number of the process.
const NAME_SCRAMBLER: u32 = 2_654_435_761;

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Option<Planned<EachOperand>> {
    let syntax = Syntax { with_value: "e", with_optional_value: "i", ..Syntax::default() };
    let arguments = Arguments::parse_with(&context.argv[1..], &syntax);
    let suffix = arguments.value('i')?;

    let mut files = arguments.operands.clone();
    let sed = match sed::compile(&arguments, &mut files, context.flavour) {
        Ok(sed) => sed,
        Err(message) => {
            context.print_error(&message);
            return Some(Err(1));
        }
    };

    if files.is_empty() {
        let (text, code) = match context.flavour {
            Flavour::Gnu => ("no input files", 4),
            Flavour::Busybox => ("-i requires an argument", 1),
        };
        context.print_error(text);
        return Some(Err(code));
    }

    Some(Ok(EachOperand::new(&files, move |file, context, pace| {
        let text = match edit_file(file, &suffix, sed.clone(), context, pace) {
            Ok(Outcome::Edited) => return 0,
            Ok(Outcome::Abandoned) => {
                context.print_error(&format!(
                    "podlab gave up on the script, which loops or grows; {file} is unchanged"
                ));
                return 1;
            }
            Ok(Outcome::TooManySteps) => {
                context.print_error(&format!("{LimitExceeded}; {file} is unchanged"));
                return sed::GAVE_UP;
            }
            Ok(Outcome::NotSaved(text)) => {
                context.print_error(&text);
                return if context.flavour == Flavour::Gnu { IO_ERROR } else { 1 };
            }
            Err(ReadError::System(Errno::IsDirectory)) if context.flavour == Flavour::Gnu => {
                context.print_error(&format!("couldn't edit {file}: not a regular file"));
                return IO_ERROR;
            }
            Err(ReadError::System(error)) => sed::open_error(file, error, context.flavour),
            Err(ReadError::TooLarge(refusal)) => refusal.to_string(),
        };
        context.print_error(&text);
        if context.flavour == Flavour::Gnu { 2 } else { 1 }
    })))
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Outcome {
    Edited,
    /// With the message.
    NotSaved(String),
    Abandoned,
    TooManySteps,
}

fn edit_file(
    file: &str,
    suffix: &str,
    mut sed: Sed,
    context: &mut Context<'_, '_>,
    pace: &mut Pace,
) -> Result<Outcome, ReadError> {
    // Of a longer file, the result could not be stored.
    let ctx = &mut GuestContext::new(context.host, context.kernel);
    let before = FileReader::new(FILE_BYTES).read(file, ctx)?;
    pace.count_bytes(before.len() * LINE_COST_FACTOR as usize);
    let text = escaped_bytes::decode(&before);

    let mut out = Vec::new();
    let mut rounds = 0;
    let line_end = char::from(sed.line_end());
    for line in text.split_inclusive(line_end) {
        let ended = line.strip_suffix(line_end);
        let wants_more = sed.feed(ended.unwrap_or(line).to_owned(), ended.is_some(), &mut out);
        finish_cycle(&mut sed, &mut rounds, &mut out);
        if !wants_more || sed.is_busy() || has_too_many_steps(&sed) {
            break;
        }
    }

    sed.finish(&mut out);
    finish_cycle(&mut sed, &mut rounds, &mut out);
    pace.count_bytes(sed.budget.work() as usize);
    if has_too_many_steps(&sed) {
        return Ok(Outcome::TooManySteps);
    }
    if sed.is_busy() || sed.is_out_of_memory() {
        return Ok(Outcome::Abandoned);
    }

    // The first call may have been suspended before it reached the end of the script.
    sed.finish(&mut out);
    if has_too_many_steps(&sed) {
        return Ok(Outcome::TooManySteps);
    }

    Ok(save(file, suffix, &out, context).map_or_else(Outcome::NotSaved, |()| Outcome::Edited))
}

/// Writes a new file beside the old one and renames it, as sed does. So it is the directory that
/// must be writable, a link is replaced, and a mounted file such as `/etc/hosts` cannot be edited.
/// The error is the message.
fn save(
    file: &str,
    suffix: &str,
    text: &[u8],
    context: &mut Context<'_, '_>,
) -> Result<(), String> {
    let is_gnu = context.flavour == Flavour::Gnu;
    let folder = file.rsplit_once('/').map_or(".", |(folder, _)| folder);
    let letters = format!("{:06X}", context.host.0.wrapping_mul(NAME_SCRAMBLER) % 0x100_0000);
    let new = if is_gnu { format!("{folder}/sed{letters}") } else { format!("{file}{letters}") };

    let ctx = &mut GuestContext::new(context.host, context.kernel);
    let written = write_file(&new, OpenMode::NoClobber, text, ctx);
    let [path, new_path] = [file, &new].map(|name| context.path(name));
    let made = match written {
        Err(Errno::Exists) => Err(Errno::Exists),
        // What was written in part is removed too.
        _ => written.and(context.view().and_then(|mut view| view.remove(&new_path))),
    };
    let mut node = made.map_err(|error| match is_gnu {
        true => format!("couldn't open temporary file {new}: {error}"),
        false => format!("can't create temp file '{new}': {error}"),
    })?;

    let renamed = context.view().and_then(|mut view| {
        if let (Node::File(made), NodeRef::File(old)) = (&mut node, view.find(&path)?) {
            made.meta.mode = old.meta.mode;
            if view.user == 0 {
                (made.meta.owner, made.meta.group) = (old.meta.owner, old.meta.group);
            }
        }
        let old = view.remove(&path)?;
        view.put_node(&path, node)?;
        if suffix.is_empty() { Ok(()) } else { view.put_node(&format!("{path}{suffix}"), old) }
    });
    renamed.map_err(|error| match is_gnu {
        true => format!("cannot rename {new}: {error}"),
        false => format!("can't move '{new}' to '{file}': {error}"),
    })
}

/// Resumes a suspended script for as long as `rounds` stays within the limit.
fn finish_cycle(sed: &mut Sed, rounds: &mut usize, out: &mut Vec<u8>) {
    while sed.is_busy()
        && !sed.is_out_of_memory()
        && !has_too_many_steps(sed)
        && *rounds < ROUNDS_MAX
    {
        sed.resume(out);
        *rounds += 1;
    }
}

/// A file is edited without interruption, so the steps of all its lines count together.
fn has_too_many_steps(sed: &Sed) -> bool {
    sed.error.is_some() || sed.budget.work() > Budget::UNINTERRUPTED_STEPS
}
