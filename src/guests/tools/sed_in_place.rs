//! `sed -i`: files changed in place.

use super::filter::parse::sed_script;
use super::filter::sed::Sed;
use podlab_machine::fs::Errno;
use podlab_machine::guest::Context;
use podlab_machine::options::Arguments;

/// A script that loops for more rounds than this on one file is abandoned.
const ROUNDS_MAX: usize = 2_000;

/// `sed -i[suffix]`; `None` when the command line has no such option.
pub fn edit_in_place(context: &mut Context<'_, '_>) -> Option<i32> {
    let mut args = context.argv[1..].to_vec();
    let (at, from) =
        args.iter().enumerate().take_while(|(_, arg)| *arg != "--").find_map(|(at, arg)| {
            let letters = arg.strip_prefix('-')?;
            if letters.starts_with("-in-place") {
                return Some((at, 0));
            }
            let from = letters.find('i').filter(|_| !letters.starts_with('-'))?;
            (!letters[..from].contains('e')).then_some((at, from + 1))
        })?;

    let suffix = match from {
        0 => args[at].split_once('=').map(|(_, suffix)| suffix.to_owned()).unwrap_or_default(),
        from => args[at][from + 1..].to_owned(),
    };
    if from <= 1 {
        drop(args.remove(at))
    } else {
        args[at].truncate(from)
    }

    let arguments = Arguments::parse(&args, "e");
    let mut files = arguments.operands.clone();
    let sed = sed_script(&arguments, &mut files).and_then(|(script, is_extended)| {
        Sed::new(&script, is_extended, arguments.letters.contains('n'), context.flavour)
    });
    let sed = match sed {
        Ok(sed) => sed,
        Err(message) => {
            context.print_error(&message);
            return Some(1);
        }
    };

    let mut status = 0;
    for file in files {
        let result = edit_file(&file, &suffix, sed.clone(), context);
        if result == Ok(Outcome::Abandoned) {
            context.print_error(&format!(
                "podlab gave up on the script, which loops or grows; {file} is unchanged"
            ));
            status = 1;
        }
        if let Err(error) = result {
            context.print_error(&match error {
                Errno::NotFound => format!("can't read {file}: {error}"),
                error => format!("couldn't edit {file}: {error}"),
            });
            status = if context.flavour == podlab_machine::image::executable::Flavour::Gnu {
                2
            } else {
                1
            };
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
    let text = String::from_utf8_lossy(&before);

    let mut out = Vec::new();
    let mut rounds = 0;
    let mut run_pending = |sed: &mut Sed, out: &mut Vec<u8>| {
        while sed.is_busy() && !sed.is_out_of_memory() && rounds < ROUNDS_MAX {
            sed.resume(out);
            rounds += 1;
        }
    };

    for line in text.lines() {
        let wants_more = sed.feed_line(line.to_owned(), &mut out);
        run_pending(&mut sed, &mut out);
        if !wants_more || sed.is_busy() {
            break;
        }
    }

    sed.finish(&mut out);
    run_pending(&mut sed, &mut out);
    if sed.is_busy() || sed.is_out_of_memory() {
        return Ok(Outcome::Abandoned);
    }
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
