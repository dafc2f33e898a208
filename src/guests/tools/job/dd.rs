//! `dd` from an endless device to `/dev/null` or to standard output.
//!
//! Filling a file is the job of [`allocate::dd`].

use crate::allocate::{self, dd_operand, parse_size};
use crate::endless::{self, BURN_MICROS, ZEROS_READ_SIZE};
use crate::run::{Completed, standard_input};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, OpenMode, ReadOutcome};

/// How many bytes `dd` copies to `/dev/null` in a microsecond. podlab's own figure.
const DISCARDED_PER_MICRO: u64 = 10_000;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    for operand in &context.argv[1..] {
        check_operand(operand).map_err(|text| (1, text))?;
    }

    if let Some(copy) = DeviceCopy::new(context) {
        return Ok(Box::new(copy));
    }
    let code = allocate::dd(context);
    Ok(Completed::boxed(context, code))
}

fn check_operand(operand: &str) -> Result<(), String> {
    match operand.split_once('=') {
        Some(("bs" | "count", size)) if parse_size(size).is_none() => {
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
