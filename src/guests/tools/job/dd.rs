//! `dd`. Filling a file from an endless device is the job of [`allocate::dd`], which stores no
//! zeros.

use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::ready;
use podlab_model::limits::TOOL_INPUT_BYTES;

use crate::allocate::{self, dd_operand, parse_size};
use crate::endless::{self, BURN_MICROS, ZEROS_READ_SIZE};
use crate::run::{Completed, standard_input};
use crate::whole_input::write_all;

/// How many bytes `dd` copies to `/dev/null` in a microsecond. podlab's own figure.
const DISCARDED_PER_MICRO: u64 = 10_000;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    for operand in &context.argv[1..] {
        check_operand(operand).map_err(|text| (1, text))?;
    }

    if let Some(copy) = DeviceCopy::new(context) {
        return Ok(Box::new(copy));
    }
    if matches!(dd_operand(context.argv, "if"), Some("/dev/zero" | "/dev/urandom")) {
        let code = allocate::dd(context);
        return Ok(Completed::boxed(context, code));
    }
    Ok(Box::new(BlockCopy::new(context).map_err(|text| (1, text))?))
}

fn check_operand(operand: &str) -> Result<(), String> {
    match operand.split_once('=') {
        Some(("bs" | "count", size)) if parse_size(size).is_none() => {
            Err(format!("invalid number: '{size}'"))
        }
        Some(("bs", size)) if parse_size(size) == Some(0) => {
            Err(format!("invalid number: '{size}'"))
        }
        Some(("if" | "of" | "bs" | "count" | "status", _)) => Ok(()),
        // Every write reaches the disk at once, and every read is a whole block.
        Some((
            "conv" | "iflag" | "oflag",
            "fsync" | "fdatasync" | "direct" | "dsync" | "sync" | "fullblock",
        )) => Ok(()),
        Some(("conv" | "iflag" | "oflag" | "ibs" | "obs" | "cbs" | "seek" | "skip", _)) => {
            Err(format!("podlab does not model {operand}"))
        }
        _ => Err(format!("unrecognized operand '{operand}'")),
    }
}

#[derive(Clone, Debug)]
struct DeviceCopy {
    input: OpenId,
    is_discarded: bool,
    /// Bytes still to copy; `None` without `count`.
    left: Option<u64>,
    /// What it prints at the end.
    report: String,
}

impl DeviceCopy {
    /// `None` for a `dd` that writes to a file, or reads from one.
    fn new(context: &mut Context<'_, '_>) -> Option<Self> {
        let Context { host, argv, .. } = *context;
        let is_discarded = match dd_operand(argv, "of").map(|file| context.path(file)).as_deref() {
            None => matches!(endless::standard_output(host, context.kernel), Some(OpenKind::Null)),
            Some("/dev/null") => true,
            Some(_) => return None,
        };

        let block_size = dd_operand(argv, "bs").map_or(Some(512), parse_size)?;
        let count = match dd_operand(argv, "count") {
            Some(text) => Some(parse_size(text)?),
            None => None,
        };

        let input = match dd_operand(argv, "if").map(|file| context.path(file)).as_deref() {
            None => {
                let stdin = standard_input(host, context.kernel).ok()?;
                endless::is_endless(stdin, context.kernel).then_some(stdin)?
            }
            Some(device @ ("/dev/zero" | "/dev/random" | "/dev/urandom")) => {
                let open = context.kernel.open_path(host, device, OpenMode::Read).ok()?;
                context.kernel.install_descriptor(host, open);
                open
            }
            Some(_) => return None,
        };

        let report = match count {
            Some(count) if dd_operand(argv, "status") != Some("none") => {
                format!("{count}+0 records in\n{count}+0 records out\n")
            }
            _ => String::new(),
        };
        let left = count.map(|count| count.saturating_mul(block_size));
        Some(Self { input, is_discarded, left, report })
    }
}

impl Guest for DeviceCopy {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        match &mut self.left {
            None if self.is_discarded || endless::is_output_lost(ctx) => endless::burn_a_while(ctx),
            Some(0) => {
                ctx.out.eprint(&self.report);
                Step::exit(0)
            }
            Some(left) if self.is_discarded => {
                let count = (*left).min(BURN_MICROS * DISCARDED_PER_MICRO);
                *left -= count;
                endless::burn(count / DISCARDED_PER_MICRO, ctx)
            }
            left => {
                let wanted = left.unwrap_or(u64::MAX).min(ZEROS_READ_SIZE as u64) as usize;
                let bytes = match ctx.kernel.read(self.input, wanted) {
                    Ok(ReadOutcome::Bytes(bytes)) => bytes,
                    _ => vec![0; wanted],
                };
                if let Some(left) = left {
                    *left -= bytes.len() as u64;
                }
                ctx.out.stdout.extend(bytes);
                Step::Again
            }
        }
    }
}

/// Copies a file or standard input. Each read is a record, which is partial if it is short.
#[derive(Clone, Debug)]
struct BlockCopy {
    input: OpenId,
    /// `None` for standard output.
    target: Option<Target>,
    /// What has been read of a record that takes several reads.
    record_bytes: u64,
    pace: Pace,
    block_size: u64,
    /// `None` without `count`.
    records_max: Option<u64>,
    whole_records: u64,
    partial_records: u64,
    is_quiet: bool,
}

#[derive(Clone, Debug)]
struct Target {
    name: String,
    open: OpenId,
}

impl BlockCopy {
    /// The error is the message to print.
    fn new(context: &mut Context<'_, '_>) -> Result<Self, String> {
        let Context { host, argv, flavour, .. } = *context;
        let failure = |name: &str, error: Errno| match flavour {
            Flavour::Gnu => format!("failed to open '{name}': {error}"),
            Flavour::Busybox => format!("can't open '{name}': {error}"),
        };

        let input = match dd_operand(argv, "if") {
            None => {
                standard_input(host, context.kernel).map_err(|it| failure("standard input", it))?
            }
            Some(name) => {
                let path = context.path(name);
                let open = context.kernel.open_path(host, &path, OpenMode::Read);
                let open = open.map_err(|error| failure(name, error))?;
                context.kernel.install_descriptor(host, open);
                open
            }
        };

        let mut target = None;
        if let Some(name) = dd_operand(argv, "of") {
            let path = context.path(name);
            let open = context.kernel.open_path(host, &path, OpenMode::Write);
            let open = open.map_err(|error| failure(name, error))?;
            context.kernel.install_descriptor(host, open);
            target = Some(Target { name: name.to_owned(), open });
        }

        Ok(Self {
            input,
            target,
            record_bytes: 0,
            pace: Pace::default(),
            block_size: dd_operand(argv, "bs").and_then(parse_size).unwrap_or(512),
            records_max: dd_operand(argv, "count").and_then(parse_size),
            whole_records: 0,
            partial_records: 0,
            is_quiet: dd_operand(argv, "status") == Some("none"),
        })
    }

    /// Reads records until the batch is full, and returns the step that follows it.
    fn read_batch(&mut self, batch: &mut Vec<u8>, ctx: &mut GuestContext<'_, '_>) -> Step {
        // The kernel hands a file over in pieces, where Linux fills a block of any size.
        let input = ctx.kernel.sandbox.open.get(&self.input);
        let is_file = input.is_some_and(|input| matches!(input.kind, OpenKind::File(_)));

        while batch.len() < ZEROS_READ_SIZE {
            if self.records_max == Some(self.whole_records + self.partial_records) {
                return Step::exit(0);
            }

            let wanted = (self.block_size - self.record_bytes).min(TOOL_INPUT_BYTES) as usize;
            let bytes = match ctx.kernel.read(self.input, wanted) {
                Ok(ReadOutcome::Bytes(bytes)) if !bytes.is_empty() => bytes,
                Ok(ReadOutcome::WouldBlock(pipe)) => {
                    return Step::Wait(WaitReason::Pipe(pipe), None);
                }
                Ok(_) => {
                    self.partial_records += u64::from(self.record_bytes > 0);
                    return Step::exit(0);
                }
                Err(error) => {
                    ctx.out.eprint(&format!("dd: error reading: {error}\n"));
                    return Step::exit(1);
                }
            };

            self.record_bytes += bytes.len() as u64;
            if self.record_bytes == self.block_size {
                self.whole_records += 1;
                self.record_bytes = 0;
            } else if !is_file {
                self.partial_records += 1;
                self.record_bytes = 0;
            }
            batch.extend(bytes);
        }
        Step::Again
    }
}

impl Guest for BlockCopy {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        ready!(self.pace.pause(ctx.host, ctx.kernel));
        let mut batch = Vec::new();
        let mut step = self.read_batch(&mut batch, ctx);

        match &self.target {
            None => ctx.out.stdout.extend(batch),
            Some(Target { name, open }) => {
                self.pace.count_bytes(batch.len());
                if let Err(error) = write_all(*open, &batch, ctx) {
                    ctx.out.eprint(&format!("dd: error writing '{name}': {error}\n"));
                    step = Step::exit(1);
                }
            }
        }

        if matches!(step, Step::Exit(_)) && !self.is_quiet {
            let records = format!("{}+{}", self.whole_records, self.partial_records);
            ctx.out.eprint(&format!("{records} records in\n{records} records out\n"));
        }
        step
    }
}
