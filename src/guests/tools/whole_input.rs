//! The guest of a tool that reads all of its inputs before it does anything.

use podlab_guest_common::stdio::LineReader;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Context, Guest, GuestContext, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::descriptor::{OpenMode, WriteOutcome};
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::ready;
use podlab_model::limits::TOOL_INPUT_BYTES;

use crate::run::take_output;
use crate::usage::CommandLine;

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
    names: Vec<String>,
    reader: Option<LineReader>,
    inputs: Vec<Input>,
    held_bytes: u64,
}

impl InputReader {
    pub(crate) fn new(names: Vec<String>) -> Self {
        Self { names, reader: None, inputs: Vec::new(), held_bytes: 0 }
    }

    /// The error is the step to take until all is read.
    pub(crate) fn read(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Vec<Input>, Step> {
        while let Some(name) = self.names.get(self.inputs.len()) {
            let bytes = if is_stream(&ctx.absolute_path(name)) || name == "-" {
                match self.reader.take().map_or_else(|| open(name, ctx), Ok) {
                    Ok(reader) => {
                        Ok(self.reader.insert(reader).read_to_end(ctx.host, ctx.kernel)?)
                    }
                    Err(error) => Err(error),
                }
            } else {
                ctx.read(name).map(|bytes| bytes.to_vec())
            };

            self.reader = None;
            self.held_bytes += bytes.as_ref().map_or(0, |bytes| bytes.len() as u64);
            if self.held_bytes > TOOL_INPUT_BYTES {
                ctx.kernel.explain_limit("a tool has read more than podlab stores");
                return Err(Step::Exit(ExitStatus::OomKilled));
            }
            self.inputs.push(Input { name: name.clone(), bytes });
        }

        self.names.clear();
        Ok(std::mem::take(&mut self.inputs))
    }
}

/// Whether a file has to be opened. Others are not, because an open file takes one of the numbers
/// from which the machine names its containers, and saved attempts depend on those.
fn is_stream(path: &str) -> bool {
    path.starts_with("/proc/") || (path.starts_with("/dev/") && path != "/dev/null")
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

/// A file that an option names, such as the patterns of `grep -f`.
pub(crate) fn read_option_file(
    name: &str,
    context: &mut Context<'_, '_>,
) -> Result<String, String> {
    if name == "-" || name == "/dev/stdin" || name.starts_with("/dev/fd/") {
        return Err("podlab reads no pipe here; use a file".to_owned());
    }
    let text = GuestContext::new(context.host, context.kernel).read_text(name);
    text.map_err(|error| error.to_string())
}

/// Writes a file, or a device such as `/dev/stdout`. A pipe must have room for all of it.
pub(crate) fn write_file(
    name: &str,
    mode: OpenMode,
    mut bytes: &[u8],
    ctx: &mut GuestContext<'_, '_>,
) -> Result<(), Errno> {
    let path = ctx.absolute_path(name);
    if !is_stream(&path) {
        let mut view = ctx.view()?;
        if mode != OpenMode::Append {
            view.truncate(&path)?;
        }
        return view.write(&path, None, bytes).map(drop);
    }

    let open = ctx.kernel.open_path(ctx.host, &path, mode)?;
    let mut result = Ok(());
    while !bytes.is_empty() && result.is_ok() {
        match ctx.kernel.write(open, bytes) {
            Ok(WriteOutcome::Bytes(count)) if count > 0 => bytes = &bytes[count..],
            Ok(_) => result = Err(Errno::Again),
            Err(error) => result = Err(error),
        }
    }
    ctx.kernel.release(open);
    result
}

/// The work of a tool. It returns the exit code.
type Run = fn(&CommandLine, Vec<Input>, &mut Context<'_, '_>) -> i32;

#[derive(Clone, Debug)]
pub(crate) struct WholeInput {
    name: String,
    flavour: Flavour,
    line: CommandLine,
    reader: InputReader,
    run: Run,
}

impl WholeInput {
    /// A tool that reads its operands, or else standard input.
    pub(crate) fn of_operands(context: &Context<'_, '_>, run: Run) -> Box<dyn Guest> {
        let operands = CommandLine::of(context).operands;
        Self::of_files(if operands.is_empty() { vec!["-".into()] } else { operands }, context, run)
    }

    pub(crate) fn of_files(
        files: Vec<String>,
        context: &Context<'_, '_>,
        run: Run,
    ) -> Box<dyn Guest> {
        Box::new(Self {
            name: context.name().to_owned(),
            flavour: context.flavour,
            line: CommandLine::of(context),
            reader: InputReader::new(files),
            run,
        })
    }
}

impl Guest for WholeInput {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let inputs = ready!(self.reader.read(ctx));
        let argv = [self.name.clone()];
        let env = ctx.env();

        let mut context = Context::new(ctx.kernel, ctx.host, &argv, self.flavour, env);
        let code = (self.run)(&self.line, inputs, &mut context);
        ctx.out = take_output(&mut context);
        Step::exit(code)
    }

    fn held_bytes(&self) -> u64 {
        self.reader.held_bytes
    }
}
