//! `gzip`, `gunzip` and `zcat`. Messages are those of gzip 1.12.
//!
//! The compressed bytes are valid, and differ from those of the real gzip.

use podlab_guest_common::gzip::{compress, unpack};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, File, Node, content};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Pace, Step};

use crate::paced::{self, FileWork};
use crate::terminal::is_terminal;
use crate::usage::CommandLine;
use crate::whole_input::{Input, InputReader, operands_or_input};

/// An exit code and its message.
type Failure = (i32, String);

const ERROR: i32 = 1;
const WARNING: i32 = 2;

#[derive(Clone, Debug)]
struct Gzip {
    line: CommandLine,
    reader: InputReader,
    status: i32,
}

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    let prints = line.operands.is_empty() || line.has("-c");
    if prints && !unpacks(&line, context) && !line.has("-f") && is_terminal(context) {
        let text = "compressed data not written to a terminal. Use -f to force compression.";
        return Err((ERROR, format!("{text}\nFor help, type: gzip -h")));
    }

    let reader = InputReader::new(operands_or_input(&line));
    Ok(paced::guest(Gzip { line, reader, status: 0 }, context))
}

fn unpacks(line: &CommandLine, context: &Context<'_, '_>) -> bool {
    context.name() != "gzip" || line.has("-d") || line.has("-t")
}

impl FileWork for Gzip {
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step> {
        let input = self.reader.read_next(&mut GuestContext::new(context.host, context.kernel))?;
        let input = input.ok_or(Step::exit(self.status))?;

        if let Err((code, text)) = convert(input, &self.line, context, pace) {
            context.err.extend(format!("{text}\n").bytes());
            self.status = if self.status == ERROR { ERROR } else { code };
        }
        self.reader.files.release();
        Ok(())
    }
}

fn convert(
    input: Input,
    line: &CommandLine,
    context: &mut Context<'_, '_>,
    pace: &mut Pace,
) -> Result<(), Failure> {
    let name = if input.name == "-" { "stdin" } else { &input.name };
    let bytes = input.bytes.map_err(|error| match error {
        Errno::IsDirectory => (WARNING, format!("gzip: {name} is a directory -- ignored")),
        error => (ERROR, format!("gzip: {name}: {error}")),
    })?;

    let unpacks = unpacks(line, context);
    let prints = input.name == "-" || line.has("-c") || context.name() == "zcat";
    let target = if prints || line.has("-t") { None } else { Some(target_name(name, unpacks)?) };
    let mut outcome = Ok(());
    let converted = if unpacks {
        let unpacked =
            unpack(&bytes).map_err(|error| (ERROR, format!("\ngzip: {name}: {error}")))?;
        if unpacked.has_trailing_garbage {
            let text = format!("\ngzip: {name}: decompression OK, trailing garbage ignored");
            outcome = Err((WARNING, text));
        }
        unpacked.bytes
    } else {
        compress(&bytes)
    };
    pace.count_bytes(converted.len());

    let Some(target) = target else {
        if !line.has("-t") {
            context.out.extend(converted);
        }
        return outcome;
    };
    replace(name, &target, &converted, line, context).map_err(|error| match error {
        Errno::Exists => (WARNING, format!("gzip: {target} already exists;\tnot overwritten")),
        error => (ERROR, format!("gzip: {target}: {error}")),
    })?;
    outcome
}

fn target_name(name: &str, unpacks: bool) -> Result<String, Failure> {
    match (unpacks, name.strip_suffix(".gz"), name.strip_suffix(".tgz")) {
        (true, Some(stem), _) => Ok(stem.to_owned()),
        (true, _, Some(stem)) => Ok(format!("{stem}.tar")),
        (true, ..) => Err((WARNING, format!("gzip: {name}: unknown suffix -- ignored"))),
        (false, Some(_), _) => {
            Err((0, format!("gzip: {name} already has .gz suffix -- unchanged")))
        }
        (false, ..) => Ok(format!("{name}.gz")),
    }
}

/// The new file gets the owner, the permissions and the time of the old one.
fn replace(
    old: &str,
    new: &str,
    bytes: &[u8],
    line: &CommandLine,
    context: &mut Context<'_, '_>,
) -> Result<(), Errno> {
    let old = context.path(old);
    let new = context.path(new);
    let mut view = context.view()?;
    if view.find(&new).is_ok() && !line.has("-f") {
        return Err(Errno::Exists);
    }

    let NodeRef::File(&File { meta, .. }) = view.find(&old)? else {
        return Err(Errno::IsDirectory);
    };
    view.put_node(&new, Node::File(content::file_of(bytes, meta)))?;
    if line.has("-k") { Ok(()) } else { view.remove(&old).map(drop) }
}
