//! Tools that read nothing and may write for ever: `yes` and `seq`.

use super::{LINE_COST_FACTOR, State, ToolProcess};
use podlab_machine::kernel::run::Step;

/// Lines that `yes` writes at once.
const YES_LINES: usize = 512;
/// Of long lines it writes fewer.
const YES_BYTES_MAX: usize = 1 << 20;
/// Bytes after which `seq` writes what it has.
const SEQ_CHUNK_SIZE: usize = 4_096;

/// The numbers of `seq` that are still to come.
#[derive(Clone, Debug)]
pub(super) struct Sequence {
    next: Option<i64>,
    step: i64,
    last: i64,
    /// `-s`
    separator: String,
    /// `-w`: the width to pad to with zeros.
    width: usize,
    has_started: bool,
}

impl Sequence {
    fn is_in_range(&self, number: i64) -> bool {
        if self.step > 0 { number <= self.last } else { number >= self.last }
    }

    /// Empty when the sequence is exhausted.
    fn next_chunk(&mut self) -> String {
        let mut text = String::new();
        while text.len() < SEQ_CHUNK_SIZE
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

impl ToolProcess {
    /// `yes [word…]`
    pub(super) fn yes(&mut self, args: &[String]) -> Option<Step> {
        let text = if args.is_empty() { "y".into() } else { args.join(" ") };
        self.state = State::Yes(text + "\n");
        None
    }

    /// `seq [-w] [-s separator] [first [step]] last`
    pub(super) fn seq(&mut self, mut args: &[String]) -> Option<Step> {
        let mut separator = "\n".to_owned();
        let mut is_padded = false;
        while let Some((arg, rest)) = args.split_first() {
            args = rest;
            match arg.strip_prefix("-s") {
                Some("") => {
                    let Some((given, rest)) = rest.split_first() else {
                        return self.finish(1, "missing operand");
                    };
                    (separator, args) = (given.clone(), rest);
                }
                Some(given) => given.clone_into(&mut separator),
                None if arg == "-w" => is_padded = true,
                None => {
                    return self.start_sequence(
                        std::iter::once(arg).chain(rest),
                        separator,
                        is_padded,
                    );
                }
            }
        }
        self.finish(1, "missing operand")
    }

    fn start_sequence<'w>(
        &mut self,
        args: impl Iterator<Item = &'w String>,
        separator: String,
        is_padded: bool,
    ) -> Option<Step> {
        let numbers: Option<Vec<i64>> = args.map(|arg| arg.parse().ok()).collect();
        let (first, step, last) = match numbers.as_deref() {
            Some([last]) => (1, 1, *last),
            Some([first, last]) => (*first, 1, *last),
            Some([first, step, last]) if *step != 0 => (*first, *step, *last),
            _ => return self.finish(1, "invalid number"),
        };
        let width = if is_padded { first.to_string().len().max(last.to_string().len()) } else { 0 };
        let mut sequence =
            Sequence { next: None, step, last, separator, width, has_started: false };
        sequence.next = Some(first).filter(|first| sequence.is_in_range(*first));
        self.state = State::Seq(sequence);
        None
    }

    /// Generates the next chunk of `yes` or `seq`.
    pub(super) fn write_more(&mut self) -> Option<Step> {
        match &mut self.state {
            State::Yes(line) => {
                let lines = (YES_BYTES_MAX / line.len()).clamp(1, YES_LINES);
                self.unwritten.stdout = line.repeat(lines).into_bytes();
            }
            State::Seq(sequence) => {
                let text = sequence.next_chunk();
                if text.is_empty() {
                    return self.finish(0, "");
                }
                self.uncharged_bytes += text.len() as u64 * LINE_COST_FACTOR;
                self.unwritten.stdout = text.into_bytes();
            }
            _ => {}
        }
        None
    }
}
