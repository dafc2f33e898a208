//! `sed -i`: files changed in place.

use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::{Arguments, Syntax};

use crate::filters::sed::{self, Sed};

/// A script that loops for more rounds than this on one file is abandoned.
const ROUNDS_MAX: usize = 2_000;

/// `sed -i[suffix]`; `None` when the command line has no such option.
pub fn edit_in_place(context: &mut Context<'_, '_>) -> Option<i32> {
    let syntax = Syntax { with_value: "e", with_optional_value: "i", ..Syntax::default() };
    let arguments = Arguments::parse_with(&context.argv[1..], &syntax);
    let suffix = arguments.value('i')?;

    let mut files = arguments.operands.clone();
    let sed = match sed::compile(&arguments, &mut files, context.flavour) {
        Ok(sed) => sed,
        Err(message) => {
            context.print_error(&message);
            return Some(1);
        }
    };

    let mut status = 0;
    for file in files {
        match edit_file(&file, &suffix, sed.clone(), context) {
            Ok(Outcome::Edited) => {}
            Ok(Outcome::Abandoned) => {
                context.print_error(&format!(
                    "podlab gave up on the script, which loops or grows; {file} is unchanged"
                ));
                status = 1;
            }
            Err(error) => {
                context.print_error(&match error {
                    Errno::NotFound => format!("can't read {file}: {error}"),
                    error => format!("couldn't edit {file}: {error}"),
                });
                status = if context.flavour == Flavour::Gnu { 2 } else { 1 };
            }
        }
    }
    Some(status)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Edited,
    Abandoned,
}

fn edit_file(
    file: &str,
    suffix: &str,
    mut sed: Sed,
    context: &mut Context<'_, '_>,
) -> Result<Outcome, Errno> {
    let path = context.path(file);
    let mut view = context.view()?;
    let before = view.read(&path)?;
    let text = escaped_bytes::decode(&before);

    let mut out = Vec::new();
    let mut rounds = 0;
    for line in text.split_terminator('\n') {
        let wants_more = sed.feed_line(line.to_owned(), &mut out);
        finish_cycle(&mut sed, &mut rounds, &mut out);
        if !wants_more || sed.is_busy() {
            break;
        }
    }

    sed.finish(&mut out);
    finish_cycle(&mut sed, &mut rounds, &mut out);
    if sed.is_busy() || sed.is_out_of_memory() {
        return Ok(Outcome::Abandoned);
    }

    // The first call may have been suspended before it reached the end of the script.
    sed.finish(&mut out);
    if !text.ends_with('\n') && out.ends_with(b"\n") {
        // Preserve a missing final newline.
        out.pop();
    }

    if !suffix.is_empty() {
        let copy = format!("{path}{suffix}");
        view.truncate(&copy)?;
        view.write(&copy, None, &before)?;
    }
    view.truncate(&path)?;
    view.write(&path, None, &out).map(|_| Outcome::Edited)
}

/// Resumes a suspended script for as long as `rounds` stays within the limit.
fn finish_cycle(sed: &mut Sed, rounds: &mut usize, out: &mut Vec<u8>) {
    while sed.is_busy() && !sed.is_out_of_memory() && *rounds < ROUNDS_MAX {
        sed.resume(out);
        *rounds += 1;
    }
}
