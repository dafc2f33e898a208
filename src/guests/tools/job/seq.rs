//! `seq [-w] [-s separator] [first [step]] last`: prints a sequence of integers.

use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::image::executable::Flavour;

use crate::run::LINE_COST_FACTOR;
use crate::usage::{CommandLine, usage_error};

/// The bytes after which it writes what it has.
const CHUNK_SIZE: usize = 4_096;

/// The numbers that are still to come.
#[derive(Clone, Debug)]
pub(crate) struct Seq {
    next: Option<i64>,
    step: i64,
    last: i64,
    /// `-s`
    separator: String,
    /// `-w`: the width to pad to with zeros.
    width: usize,
    has_started: bool,
    /// The work, in bytes read, that the runner has not charged yet.
    pub(crate) uncharged_bytes: u64,
}

impl Seq {
    pub(crate) fn new(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let line = CommandLine::of(context);
        let args = &line.operands;
        if args.is_empty() {
            return Err((1, usage_error("missing operand", "seq", context.flavour)));
        }
        if args.iter().any(|arg| arg.contains('.') && arg.parse::<f64>().is_ok()) {
            return Err((1, "podlab does not model fractions here".to_owned()));
        }

        let separator = line.value("-s").unwrap_or("\n");
        let is_padded = line.has("-w");
        let numbers: Option<Vec<i64>> = args.iter().map(|arg| arg.parse().ok()).collect();
        let (first, step, last) = match numbers.as_deref() {
            Some(&[last]) => (1, 1, last),
            Some(&[first, last]) => (first, 1, last),
            Some(&[first, step, last]) if step != 0 || context.flavour == Flavour::Busybox => {
                (first, step, last)
            }
            Some(&[_, _, _]) => {
                let text = format!("invalid Zero increment value: '{}'", args[1]);
                return Err((1, usage_error(&text, "seq", context.flavour)));
            }
            _ => return Err((1, "invalid number".to_owned())),
        };

        // Zeros that were typed before the first or the last number count.
        let ends = args.first().into_iter().chain(args.last());
        let widest = ends.map(|arg| arg.trim_start_matches('+').len()).max();
        let width = widest.filter(|_| is_padded).unwrap_or(0);
        let mut seq = Self {
            next: None,
            step,
            last,
            separator: separator.to_owned(),
            width,
            has_started: false,
            uncharged_bytes: 0,
        };
        if seq.is_in_range(first) {
            seq.next = Some(first);
        }
        Ok(seq)
    }

    fn is_in_range(&self, number: i64) -> bool {
        if self.step >= 0 { number <= self.last } else { number >= self.last }
    }

    /// Empty when the sequence is exhausted.
    fn next_chunk(&mut self) -> String {
        let mut text = String::new();
        while text.len() < CHUNK_SIZE
            && let Some(number) = self.next
        {
            if std::mem::replace(&mut self.has_started, true) {
                text += &self.separator;
            }
            text += &format!("{number:0width$}", width = self.width);

            self.next = number.checked_add(self.step).filter(|next| self.is_in_range(*next));
            if self.next.is_none() {
                text.push('\n');
            }
        }
        text
    }
}

impl Guest for Seq {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let text = self.next_chunk();
        if text.is_empty() {
            return Step::exit(0);
        }

        self.uncharged_bytes += text.len() as u64 * LINE_COST_FACTOR;
        ctx.out.print(&text);
        Step::Again
    }
}
