//! The guest of a tool that reads all of its inputs before it does anything.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_guest_common::stdio::LineReader;
use podlab_machine::fs::Errno;
use podlab_machine::fs::content::TooLarge;
use podlab_machine::guest::{
    Context, FileReader, Guest, GuestContext, Pace, ReadError, Step, write_line,
};
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome, WriteOutcome};
use podlab_model::limits::TOOL_INPUT_BYTES;

use crate::paced::{self, FileWork};
use crate::usage::CommandLine;

/// The exit code after a refusal. With `diff` and `cmp`, 1 would mean that the files differ.
pub(crate) const REFUSED: i32 = 2;

/// A file that has been read.
#[derive(Clone, Debug)]
pub(crate) struct Input {
    /// As it was given; `-` is standard input.
    pub(crate) name: String,
    pub(crate) bytes: Result<Vec<u8>, Errno>,
}

/// Reads files, pipes and terminals to their ends, one after the other.
#[derive(Clone, Debug)]
pub(crate) struct InputReader {
    unread: VecDeque<String>,
    stream: Option<LineReader>,
    pub(crate) files: FileReader,
    inputs: Vec<Input>,
}

impl InputReader {
    pub(crate) fn new(names: Vec<String>) -> Self {
        let files = FileReader::new(TOOL_INPUT_BYTES);
        Self { unread: names.into(), stream: None, files, inputs: Vec::new() }
    }

    /// The error is the step to take until all is read.
    pub(crate) fn read(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Vec<Input>, Step> {
        while let Some(input) = self.read_next(ctx)? {
            self.inputs.push(input);
        }
        Ok(std::mem::take(&mut self.inputs))
    }

    /// `None` after the last input. The error is the step to take until one is read.
    pub(crate) fn read_next(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Option<Input>, Step> {
        self.files.pace.pause(ctx.host, ctx.kernel)?;
        let Some(name) = self.unread.front().cloned() else { return Ok(None) };

        let bytes = if is_stream(&ctx.absolute_path(&name)) || name == "-" {
            match self.stream.take().map_or_else(|| open(&name, ctx), Ok) {
                Ok(stream) => {
                    let bytes = self.stream.insert(stream).read_to_end(ctx.host, ctx.kernel)?;
                    self.files.hold(&name, bytes.len() as u64).map_err(|it| refuse(&it, ctx))?;
                    Ok(bytes)
                }
                Err(error) => Err(error),
            }
        } else {
            match self.files.read(&name, ctx) {
                Ok(bytes) => Ok(Arc::unwrap_or_clone(bytes)),
                Err(ReadError::System(error)) => Err(error),
                Err(ReadError::TooLarge(refusal)) => return Err(refuse(&refusal, ctx)),
            }
        };

        self.stream = None;
        self.unread.pop_front();
        Ok(Some(Input { name, bytes }))
    }
}

/// Says that podlab does not read a file, and returns the step that ends the tool.
pub(crate) fn refuse(refusal: &TooLarge, ctx: &mut GuestContext<'_, '_>) -> Step {
    write_line(ctx.host, 2, &format!("podlab: {refusal}"), ctx.kernel);
    Step::exit(REFUSED)
}

/// Whether the content of a file comes from the kernel, and not from a tree of files.
fn is_stream(path: &str) -> bool {
    let is_device = path.starts_with("/dev/") && !path.starts_with("/dev/shm/");
    is_device || path.starts_with("/proc/") || path.starts_with("/sys/")
}

fn open(name: &str, ctx: &mut GuestContext<'_, '_>) -> Result<LineReader, Errno> {
    if name == "-" {
        return Ok(LineReader::default());
    }
    let path = ctx.absolute_path(name);
    let open = ctx.kernel.open_path(ctx.host, &path, OpenMode::Read)?;
    let number = ctx.kernel.install_descriptor(ctx.host, open).ok_or(Errno::BadDescriptor)?;
    Ok(LineReader::from_fd(number))
}

/// The operands of a tool, or else standard input.
pub(crate) fn operands_or_input(line: &CommandLine) -> Vec<String> {
    if line.operands.is_empty() { vec!["-".to_owned()] } else { line.operands.clone() }
}

/// A file that an option names, such as the patterns of `grep -f`.
pub(crate) fn read_option_file(
    name: &str,
    context: &mut Context<'_, '_>,
) -> Result<String, String> {
    if name == "-" || name == "/dev/stdin" || name.starts_with("/dev/fd/") {
        return Err("podlab reads no pipe here; use a file".to_owned());
    }

    let ctx = &mut GuestContext::new(context.host, context.kernel);
    let path = ctx.absolute_path(name);
    if !is_stream(&path) {
        return ctx.read_text(name).map_err(|error| error.to_string());
    }

    let open = ctx.kernel.open_path(ctx.host, &path, OpenMode::Read);
    let open = open.map_err(|error| error.to_string())?;
    let text = read_without_waiting(open, ctx);
    ctx.kernel.release(open);
    text
}

fn read_without_waiting(open: OpenId, ctx: &mut GuestContext<'_, '_>) -> Result<String, String> {
    const BYTES_MAX: usize = 1 << 20;

    let mut bytes = Vec::new();
    while bytes.len() <= BYTES_MAX {
        match ctx.kernel.read(open, BYTES_MAX).map_err(|error| error.to_string())? {
            ReadOutcome::Bytes(more) => bytes.extend(more),
            ReadOutcome::Eof => return Ok(String::from_utf8_lossy(&bytes).into_owned()),
            _ => break,
        }
    }
    Err("podlab reads no endless device here; use a file".to_owned())
}

/// Writes a file, or a device such as `/dev/stdout`. A pipe must have room for all of it.
pub(crate) fn write_file(
    name: &str,
    mode: OpenMode,
    bytes: &[u8],
    ctx: &mut GuestContext<'_, '_>,
) -> Result<(), Errno> {
    let path = ctx.absolute_path(name);
    let open = ctx.kernel.open_path(ctx.host, &path, mode)?;
    let result = write_all(open, bytes, ctx);
    ctx.kernel.release(open);
    result
}

/// A pipe must have room for all of it.
pub(crate) fn write_all(
    open: OpenId,
    mut bytes: &[u8],
    ctx: &mut GuestContext<'_, '_>,
) -> Result<(), Errno> {
    while !bytes.is_empty() {
        match ctx.kernel.write(open, bytes)? {
            WriteOutcome::Bytes(count) if count > 0 => bytes = &bytes[count..],
            _ => return Err(Errno::Again),
        }
    }
    Ok(())
}

/// The work of a tool. It returns the exit code.
type Run = fn(&CommandLine, Vec<Input>, &mut Context<'_, '_>) -> i32;

#[derive(Clone, Debug)]
pub(crate) struct WholeInput {
    line: CommandLine,
    reader: InputReader,
    run: Run,
}

impl WholeInput {
    /// A tool that reads its operands, or else standard input.
    pub(crate) fn of_operands(context: &Context<'_, '_>, run: Run) -> Box<dyn Guest> {
        Self::of_files(operands_or_input(&CommandLine::of(context)), context, run)
    }

    pub(crate) fn of_files(
        files: Vec<String>,
        context: &Context<'_, '_>,
        run: Run,
    ) -> Box<dyn Guest> {
        let line = CommandLine::of(context);
        paced::guest(Self { line, reader: InputReader::new(files), run }, context)
    }
}

impl FileWork for WholeInput {
    fn advance(&mut self, context: &mut Context<'_, '_>, _: &mut Pace) -> Result<(), Step> {
        let inputs = self.reader.read(&mut GuestContext::new(context.host, context.kernel))?;
        Err(Step::exit((self.run)(&self.line, inputs, context)))
    }

    fn held_bytes(&self) -> u64 {
        self.reader.files.held_bytes()
    }
}
