//! `shuf`, `uuidgen` and `mktemp`. Their chance comes from the machine's state, so a run that is
//! repeated gives the same results.

use podlab_engine::SortedMap;
use podlab_engine::random::{Seed, Stream};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest};
use podlab_machine::image::executable::Flavour;

use crate::run::Completed;
use crate::usage::{CommandLine, fail_usage, usage_error};
use crate::whole_input::{Input, WholeInput};

/// The most numbers that `shuf -i` prints. podlab's own limit.
const NUMBERS_MAX: u64 = 100_000;

const NAME_CHARACTERS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

fn new_stream(context: &mut Context<'_, '_>) -> Stream {
    let shared = &mut *context.kernel.shared;
    let id = shared.allocate_id();
    Seed(id).stream(&format!("{} {}", shared.name, context.kernel.now.as_micros()))
}

pub(crate) fn uuidgen(context: &mut Context<'_, '_>) -> i32 {
    let uuid = new_stream(context).uuid();
    context.print_line(&uuid);
    0
}

pub(crate) fn shuf(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    let allowed = match (line.has("-e"), line.has("-i")) {
        (true, true) => return Err((1, misuse("cannot combine -e and -i options", context))),
        (true, false) => usize::MAX,
        (false, true) => 0,
        (false, false) => 1,
    };
    if let Some(extra) = line.operands.get(allowed) {
        return Err((1, misuse(&format!("extra operand '{extra}'"), context)));
    }

    if let Some(range) = line.value("-i") {
        let (first, count) =
            parse_range(range).ok_or_else(|| (1, format!("invalid input range: '{range}'")))?;
        if wanted(&line, count) > NUMBERS_MAX {
            return Err((1, format!("podlab shuffles at most {NUMBERS_MAX} numbers")));
        }
        for offset in draw(&line, count, context) {
            context.print_line(&(first + offset).to_string());
        }
    } else if line.has("-e") {
        for at in draw(&line, line.operands.len() as u64, context) {
            context.print_line(&line.operands[at as usize]);
        }
    } else {
        return Ok(WholeInput::of_operands(context, shuffle_lines));
    }
    Ok(Completed::boxed(context, 0))
}

fn misuse(text: &str, context: &Context<'_, '_>) -> String {
    usage_error(text, context.name(), context.flavour)
}

/// The first number of `3-9`, and how many there are.
fn parse_range(text: &str) -> Option<(u64, u64)> {
    let (first, last) = text.split_once('-')?;
    let first: u64 = first.parse().ok()?;
    Some((first, last.parse::<u64>().ok()?.checked_add(1)?.checked_sub(first)?))
}

fn shuffle_lines(line: &CommandLine, inputs: Vec<Input>, context: &mut Context<'_, '_>) -> i32 {
    for Input { name, bytes } in inputs {
        let text = match bytes {
            Ok(text) => text,
            Err(error) => {
                context.print_error(&format!("{name}: {error}"));
                return 1;
            }
        };

        let lines: Vec<&[u8]> = text.split_inclusive(|byte| *byte == b'\n').collect();
        let mut order: Vec<usize> = (0..lines.len()).collect();
        let mut stream = new_stream(context);
        for at in 0..wanted(line, lines.len() as u64) as usize {
            order.swap(at, at + stream.below((lines.len() - at) as u64) as usize);
            let chosen = lines[order[at]];
            context.out.extend_from_slice(chosen.trim_suffix(b"\n"));
            context.out.push(b'\n');
        }
    }
    0
}

fn wanted(line: &CommandLine, count: u64) -> u64 {
    line.number("-n").map_or(count, |limit| count.min(limit as u64))
}

/// Different numbers below `count`, which may be huge: only the places that the shuffle of Fisher
/// and Yates has changed are stored.
fn draw(line: &CommandLine, count: u64, context: &mut Context<'_, '_>) -> Vec<u64> {
    let mut stream = new_stream(context);
    let mut moved: SortedMap<u64, u64> = SortedMap::new();
    let mut drawn = Vec::new();
    for at in 0..wanted(line, count) {
        let other = at + stream.below(count - at);
        let own = moved.get(&at).copied().unwrap_or(at);
        drawn.push(moved.insert(other, own).unwrap_or(other));
    }
    drawn
}

pub(crate) fn mktemp(context: &mut Context<'_, '_>) -> i32 {
    let line = CommandLine::of(context);
    let template = match (&line.operands[..], context.flavour) {
        ([], Flavour::Gnu) => "tmp.XXXXXXXXXX",
        ([], Flavour::Busybox) => "tmp.XXXXXX",
        ([template], _) => template,
        _ => return fail_usage("too many templates", context),
    };

    let end = template.rfind('X').map_or(0, |last| last + 1);
    let start = template[..end].trim_end_matches('X').len();
    if end - start < 3 {
        context.print_error(&format!("too few X's in template '{template}'"));
        return 1;
    }

    let given = line.last_of(&["-p", "--tmpdir"]).map(|given| given.text());
    let usual = context.env.get("TMPDIR").map_or("/tmp", String::as_str);
    let directory = match given {
        None if !line.operands.is_empty() && !line.has("-t") => String::new(),
        None | Some("") => format!("{}/", usual.trim_end_matches('/')),
        Some(directory) => format!("{}/", directory.trim_end_matches('/')),
    };

    let mut stream = new_stream(context);
    let choices = NAME_CHARACTERS.len() as u64;
    let random: String =
        (start..end).map(|_| char::from(NAME_CHARACTERS[stream.below(choices) as usize])).collect();
    let suffix = line.value("--suffix").unwrap_or_default();
    let name = format!("{directory}{}{random}{}{suffix}", &template[..start], &template[end..]);

    let created = if line.has("-u") { Ok(()) } else { create(&name, line.has("-d"), context) };
    let kind = if line.has("-d") { "directory" } else { "file" };
    match created {
        Ok(()) => context.print_line(&name),
        Err(_) if line.has("-q") => {}
        Err(error) => context.print_error(&format!(
            "failed to create {kind} via template '{directory}{template}{suffix}': {error}"
        )),
    }
    i32::from(created.is_err())
}

fn create(name: &str, is_directory: bool, context: &mut Context<'_, '_>) -> Result<(), Errno> {
    let path = context.path(name);
    let mut view = context.view()?;
    if is_directory {
        return view.make_directory(&path, 0o700);
    }
    if view.find(&path).is_ok() {
        return Err(Errno::Exists);
    }
    view.umask |= 0o077;
    view.touch(&path)
}
