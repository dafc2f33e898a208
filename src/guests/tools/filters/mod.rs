//! Filters: tools that read files or standard input, and write what they make of it.
//!
//! A filter is a file with a type that implements [`Filter`], and a line in `table.rs`; `rev.rs` is
//! a short one. It only sees bytes or lines. [`Stream`] is the guest around it, which opens the
//! files, waits for input and counts the work.

pub(crate) mod base64;
pub(crate) mod cat;
pub(crate) mod checksum;
pub(crate) mod cut;
pub(crate) mod fold;
mod follow;
pub(crate) mod grep;
pub(crate) mod head;
pub(crate) mod invocation;
mod lines;
mod matcher;
pub(crate) mod nl;
pub(crate) mod od;
pub(crate) mod rev;
pub(crate) mod sed;
pub(crate) mod selection;
pub(crate) mod sort;
mod stream;
pub(crate) mod strings;
pub(crate) mod tac;
pub(crate) mod tail;
pub(crate) mod tee;
#[cfg(test)]
mod tests;
pub(crate) mod tr;
pub(crate) mod uniq;
pub(crate) mod wc;

use std::any::Any;
use std::fmt::Debug;

use self::follow::Follow;
use self::invocation::{Inputs, Invocation};
pub(crate) use self::stream::Stream;
use podlab_guest_common::escaped_bytes;
use podlab_machine::guest::{CommandError, Context, Guest};

/// What a stored line takes of podlab's own memory, besides its text.
const LINE_OVERHEAD: usize = 48;

/// The state of a running filter. Only [`Self::parse`] and [`Self::on_input`] are required.
pub(crate) trait Filter: Any + CloneFilter + Debug + Send + Sync {
    /// Reads the command line. The error is printed after the tool's name.
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String>
    where
        Self: Sized;

    fn profile(&self) -> Profile {
        Profile::LINES
    }

    /// An input has been opened. `None` is standard input.
    fn on_open(&mut self, _file: Option<&str>, _out: &mut Vec<u8>) {}

    /// Takes a line without its newline, or any run of bytes if [`Profile::takes_bytes`].
    fn on_input(&mut self, input: &[u8], out: &mut Vec<u8>) -> Demand;

    /// Takes the last line of an input that does not end with a newline.
    fn on_unended_line(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        self.on_input(line, out)
    }

    /// The byte that ends a line.
    fn line_end(&self) -> u8 {
        b'\n'
    }

    /// With [`Effect::Count`]: the input, which has just had a zero byte, goes on with this many.
    fn on_more_zeros(&mut self, _count: u64) {}

    /// All inputs have ended. Returns the exit code.
    fn on_end(&mut self, _out: &mut Vec<u8>) -> i32 {
        0
    }

    /// An input that is [followed](Inputs::follows) has nothing more for now. Returns whether the
    /// filter has changed, so that reading again makes sense.
    fn on_pause(&mut self, _out: &mut Vec<u8>) -> bool {
        false
    }

    /// Whether [`Self::on_resume`] has to be called before the filter takes more input.
    fn is_suspended(&self) -> bool {
        false
    }

    fn on_resume(&mut self, _out: &mut Vec<u8>) {}

    /// A message for standard error, which is printed after the tool's name.
    fn take_error(&mut self) -> Option<String> {
        None
    }

    /// Its work beyond reading the input since the last call, counted in bytes read.
    fn take_work(&mut self) -> u64 {
        0
    }

    /// The bytes that it holds back in podlab's own memory.
    fn held_bytes(&self) -> usize {
        0
    }

    /// Whether it has outgrown a limit of its own on what it stores.
    fn has_overflowed(&self) -> bool {
        false
    }
}

/// Whether a filter wants the rest of its input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Demand {
    More,
    Enough,
}

impl Demand {
    fn more_if(wants_more: bool) -> Self {
        if wants_more { Self::More } else { Self::Enough }
    }
}

/// How a filter reads, which decides what it costs and what endless input does to it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Profile {
    /// It takes bytes as they come, which is cheaper than whole lines.
    pub(crate) takes_bytes: bool,
    /// It stores all of its input before it prints anything.
    pub(crate) buffers_all_input: bool,
    pub(crate) effect: Effect,
    pub(crate) zeros: Zeros,
}

impl Profile {
    const LINES: Self = Self {
        takes_bytes: false,
        buffers_all_input: false,
        effect: Effect::Other,
        zeros: Zeros::Hoard,
    };
    const BYTES: Self = Self { takes_bytes: true, ..Self::LINES };
    /// For `cat`, and filters that change bytes on their way through.
    const COPY: Self =
        Self { effect: Effect::Output, zeros: Zeros::Read(usize::MAX), ..Self::BYTES };
}

/// What comes of reading endless input. Where nobody can see it, only the time is simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Nothing but a count at the end.
    Count,
    /// Nothing but a checksum at the end. Tools that write into it skip their work too.
    Checksum,
    /// Nothing but its output.
    Output,
    /// It may exit, or run out of memory.
    Other,
}

/// What a filter does with `/dev/zero`, which is one endless line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Zeros {
    /// It reads them like other bytes, at most this many.
    Read(usize),
    /// It keeps them all, until it is killed for its memory.
    Hoard,
    NotModelled,
}

/// Makes `Box<dyn Filter>` cloneable. Every filter that is `Clone` has it.
pub(crate) trait CloneFilter {
    fn clone_filter(&self) -> Box<dyn Filter>;
}

impl<T: Filter + Clone> CloneFilter for T {
    fn clone_filter(&self) -> Box<dyn Filter> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Filter> {
    fn clone(&self) -> Self {
        (**self).clone_filter()
    }
}

/// [`parse`] for some filter.
pub(crate) type Parser = fn(&mut Invocation<'_>) -> Result<Box<dyn Filter>, String>;

pub(crate) fn parse<F: Filter>(invocation: &mut Invocation<'_>) -> Result<Box<dyn Filter>, String> {
    Ok(Box::new(F::parse(invocation)?))
}

/// Starts the filter `F`. This is what goes into the table of tools.
pub(crate) fn start<F: Filter>(
    context: &mut Context<'_, '_>,
) -> Result<Box<dyn Guest>, CommandError> {
    start_with(parse::<F>, context)
}

fn start_with(parse: Parser, context: &Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let mut invocation = Invocation::new(context.argv, context.flavour);
    let filter = parse(&mut invocation).map_err(|text| (invocation.inputs.failure_code, text))?;

    let Inputs { follows, files, .. } = &invocation.inputs;
    if *follows && files.iter().any(|file| follow::is_stored(file)) {
        return Ok(Box::new(Follow::new(filter, invocation)));
    }
    Ok(Box::new(Stream::new(filter, invocation)))
}

/// Prints a line and its newline.
fn print_line(line: impl AsRef<[u8]>, out: &mut Vec<u8>) {
    escaped_bytes::encode(line.as_ref(), out);
    out.push(b'\n');
}
