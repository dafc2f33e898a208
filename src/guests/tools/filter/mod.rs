//! Tools that read input and write output: `cat`, `head`, `tail`, `grep`, `wc`, `sort`, `uniq`,
//! `cut`, `tr`, `sed`, `tee`, `od`, `base64`, `sha256sum`, `fold`, `nl`, `rev`, `tac`.

pub mod base64;
pub mod checksum;
pub mod grep;
pub mod layout;
pub mod od;
pub mod parse;
pub mod sed;
pub mod sort;
pub mod wc;

use std::collections::VecDeque;

use self::base64::Base64;
use self::checksum::Checksum;
use self::grep::Grep;
use self::layout::Layout;
use self::od::Od;
pub use self::parse::{FilterCommand, parse_filter};
use self::sed::Sed;
use self::sort::Sort;
use self::wc::Wc;

/// A line in the host's memory, without its text.
pub(super) const LINE_BYTES: usize = 48;

/// The state of a running filter.
#[derive(Clone, Debug)]
pub enum Filter {
    Cat,
    /// The first lines.
    Head(usize),
    /// All but the last lines (`head -n -2`).
    HeadExceptLast(usize, VecDeque<String>),
    /// The last lines, kept until the end.
    Tail(usize, VecDeque<Vec<u8>>),
    /// From this line on.
    TailFrom(usize, usize),
    Grep(Grep),
    /// `fold`, `nl`, `rev`, `tac`.
    Layout(Layout),
    Wc(Wc),
    Od(Od),
    Base64(Base64),
    Checksum(Checksum),
    /// All lines, sorted at the end.
    Sort(Sort),
    /// Runs of equal lines.
    Uniq {
        /// The previous line.
        last: Option<String>,
        /// The length of the current run.
        count: u64,
        /// `-c`
        shows_count: bool,
        /// `Some(true)` for `-d`, `Some(false)` for `-u`.
        only_repeated: Option<bool>,
    },
    /// Fields of each line.
    Cut {
        delimiter: char,
        /// Inclusive, 1-based ranges of fields or characters.
        ranges: Vec<(usize, usize)>,
        /// Selects characters instead of fields.
        is_chars: bool,
        /// `-s`: lines without a delimiter are left out.
        only_delimited: bool,
    },
    /// Characters replaced or deleted.
    Tr {
        /// The first set.
        from: Vec<char>,
        /// The second set.
        to: Vec<char>,
        deletes: bool,
        /// `Some` with `-s`; holds the last character written, whose repeats are dropped.
        squeezes: Option<Option<char>>,
        /// `-c`: complements the first set.
        is_inverted: bool,
    },
    Sed(Box<Sed>),
    /// The first bytes (`head -c`).
    HeadBytes(usize),
    /// The last bytes (`tail -c`).
    TailBytes(usize, VecDeque<u8>),
}

impl Filter {
    /// Whether it takes bytes as they come, not line by line.
    #[must_use]
    pub fn takes_bytes(&self) -> bool {
        matches!(
            self,
            Self::Cat
                | Self::Tr { .. }
                | Self::Wc(_)
                | Self::Od(_)
                | Self::Base64(_)
                | Self::Checksum(_)
                | Self::Layout(_)
                | Self::HeadBytes(_)
                | Self::TailBytes(..)
        )
    }

    /// Whether the filter must be resumed before it accepts more input.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        matches!(self, Self::Sed(sed) if sed.is_busy())
    }

    #[must_use]
    pub fn is_out_of_memory(&self) -> bool {
        match self {
            Self::Sed(sed) => sed.is_out_of_memory(),
            Self::Layout(layout) => layout.is_out_of_memory(),
            _ => false,
        }
    }

    /// Whether the filter needs no more bytes.
    #[must_use]
    pub fn is_done(&self) -> bool {
        matches!(self, Self::HeadBytes(0))
    }

    /// Continues the work of a busy filter.
    pub fn resume(&mut self, out: &mut Vec<u8>) {
        if let Self::Sed(sed) = self {
            sed.resume(out);
        }
    }

    #[must_use]
    pub fn buffers_all_input(&self) -> bool {
        matches!(self, Self::Sort(_) | Self::Od(_) | Self::Base64(_))
    }

    /// Whether it prints nothing before the end of its input, and needs no memory for it.
    pub(super) fn only_sums_up(&self) -> bool {
        matches!(self, Self::Wc(_) | Self::Checksum(_))
    }

    /// The bytes that `head` and `tail` hold back.
    pub(super) fn held_bytes(&self) -> usize {
        match self {
            Self::HeadExceptLast(_, lines) => {
                lines.iter().map(|line| line.len() + LINE_BYTES).sum()
            }
            Self::Tail(_, lines) => lines.iter().map(|line| line.len() + LINE_BYTES).sum(),
            Self::TailBytes(_, bytes) => bytes.len(),
            _ => 0,
        }
    }

    /// `None` is stdin.
    pub fn start_file(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        match self {
            Self::Wc(wc) => wc.start_file(file),
            Self::Grep(grep) => grep.start_file(file, out),
            Self::Checksum(checksum) => checksum.start_file(file, out),
            Self::Layout(layout) => layout.start_file(out),
            _ => {}
        }
    }

    /// Input for filters that are not line-oriented.
    pub fn feed_bytes(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        let (from, to, deletes, squeezes, is_inverted) = match self {
            Self::Tr { from, to, deletes, squeezes, is_inverted } => {
                (from, to, deletes, squeezes, is_inverted)
            }
            Self::Wc(wc) => return wc.feed(bytes),
            Self::Od(od) => return od.feed(bytes),
            Self::Base64(base64) => return base64.feed(bytes),
            Self::Checksum(checksum) => return checksum.feed(bytes),
            Self::Layout(layout) => return layout.feed(bytes, out),
            Self::HeadBytes(left) => {
                let count = bytes.len().min(*left);
                *left -= count;
                return out.extend_from_slice(&bytes[..count]);
            }
            Self::TailBytes(count, buffered) => {
                buffered.extend(bytes);
                let extra = buffered.len().saturating_sub(*count);
                return drop(buffered.drain(..extra));
            }
            _ => return out.extend_from_slice(bytes),
        };

        let changed = String::from_utf8_lossy(bytes)
            .chars()
            .filter_map(|c| {
                let found = from.iter().position(|from| *from == c);
                // With `-c`, every character outside the first set maps to the last of the second.
                let found = if *is_inverted {
                    if found.is_none() { Some(usize::MAX) } else { None }
                } else {
                    found
                };
                let translated = match found {
                    Some(_) if *deletes => return None,
                    // A second set that is too short is padded with its last character.
                    Some(at) => to.get(at).or(to.last()).copied().unwrap_or(c),
                    None => c,
                };
                if let Some(last) = squeezes {
                    let is_repeat = found.is_some() && *last == Some(translated);
                    *last = found.map(|_| translated);
                    return (!is_repeat).then_some(translated);
                }
                Some(translated)
            })
            .collect::<String>();
        out.extend_from_slice(changed.as_bytes());
    }

    /// Processes a line without its newline. Returns `false` if no more input is needed.
    pub fn feed_line(&mut self, line: &[u8], out: &mut Vec<u8>) -> bool {
        let text = String::from_utf8_lossy(line).into_owned();
        let mut print = |text: &str| {
            out.extend_from_slice(text.as_bytes());
            out.push(b'\n');
        };

        match self {
            Self::Head(left) => {
                if *left > 0 {
                    print(&text);
                    *left -= 1;
                }
                return *left > 0;
            }
            Self::HeadExceptLast(count, buffered) => {
                buffered.push_back(text);
                if buffered.len() > *count
                    && let Some(line) = buffered.pop_front()
                {
                    print(&line);
                }
            }
            Self::Tail(count, buffered) => {
                buffered.push_back(line.to_vec());
                if buffered.len() > *count {
                    buffered.pop_front();
                }
            }
            Self::TailFrom(from, seen) => {
                *seen += 1;
                if *seen >= *from {
                    print(&text);
                }
            }
            Self::Grep(grep) => return grep.feed_line(&text, out),
            Self::Sort(sort) => sort.feed_line(text),
            Self::Uniq { last, count, shows_count, only_repeated } => {
                if last.as_ref() == Some(&text) {
                    *count += 1;
                } else {
                    if let Some(last) = last.replace(text) {
                        print_uniq_line(&last, *count, *shows_count, *only_repeated, out);
                    }
                    *count = 1;
                }
            }
            Self::Cut { delimiter, ranges, is_chars, only_delimited } => {
                let is_in = |at: usize| ranges.iter().any(|(from, to)| (*from..=*to).contains(&at));
                let wanted = |(at, part)| is_in(at).then_some(part);
                if *is_chars {
                    print(&(1..).zip(text.chars()).filter_map(wanted).collect::<String>());
                } else if text.contains(*delimiter) {
                    let parts = (1..).zip(text.split(*delimiter));
                    let parts: Vec<&str> =
                        parts.filter_map(|(at, part)| is_in(at).then_some(part)).collect();
                    print(&parts.join(&delimiter.to_string()));
                } else if !*only_delimited {
                    // A line without a delimiter is one whole field.
                    print(&text);
                }
            }
            Self::Sed(sed) => return sed.feed_line(text, out),
            // The others take bytes as they come.
            _ => print(&text),
        }
        true
    }

    /// Handles the end of the input and returns the exit code.
    pub fn finish(&mut self, out: &mut Vec<u8>) -> i32 {
        let mut print = |text: &str| {
            out.extend_from_slice(text.as_bytes());
            out.push(b'\n');
        };

        match self {
            Self::Tail(_, buffered) => {
                buffered.drain(..).for_each(|line| print(&String::from_utf8_lossy(&line)))
            }
            Self::Grep(grep) => return grep.finish(out),
            Self::Wc(wc) => out.extend_from_slice(wc.render().as_bytes()),
            Self::Od(od) => out.extend_from_slice(od.render().as_bytes()),
            Self::Base64(base64) => return base64.finish(out),
            Self::Checksum(checksum) => checksum.finish(out),
            Self::Layout(layout) => layout.finish(out),
            Self::Sort(sort) => sort.finish().iter().for_each(|line| print(line)),
            Self::Uniq { last, count, shows_count, only_repeated } => {
                if let Some(last) = last.take() {
                    print_uniq_line(&last, *count, *shows_count, *only_repeated, out);
                }
            }
            Self::Sed(sed) => return sed.finish(out),
            Self::TailBytes(_, buffered) => out.extend(buffered.drain(..)),
            _ => {}
        }
        0
    }
}

fn print_uniq_line(
    line: &str,
    count: u64,
    shows_count: bool,
    only_repeated: Option<bool>,
    out: &mut Vec<u8>,
) {
    if only_repeated.is_none_or(|is_repeated| is_repeated == (count > 1)) {
        let text = if shows_count { format!("{count:>7} {line}\n") } else { format!("{line}\n") };
        out.extend_from_slice(text.as_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_machine::image::executable::Flavour;

    fn filter(line: &str, input: &str) -> (String, i32) {
        let argv: Vec<String> = line.split(' ').map(str::to_owned).collect();
        let mut plan = parse_filter(&argv, Flavour::Busybox).unwrap().unwrap();
        let mut out = Vec::new();
        plan.filter.start_file(None, &mut out);
        if plan.filter.takes_bytes() {
            plan.filter.feed_bytes(input.as_bytes(), &mut out);
        } else {
            for line in input.lines() {
                if !plan.filter.feed_line(line.as_bytes(), &mut out) {
                    break;
                }
            }
        }
        let code = plan.filter.finish(&mut out);
        (String::from_utf8(out).unwrap(), code)
    }

    #[test]
    fn filters_do_what_their_names_say() {
        assert_eq!(filter("head -n 2", "a\nb\nc\n"), ("a\nb\n".into(), 0));
        assert_eq!(filter("tail -1", "a\nb\nc\n"), ("c\n".into(), 0));
        assert_eq!(filter("grep -c b", "a\nb\nb\n"), ("2\n".into(), 0));
        assert_eq!(filter("grep x", "a\n").1, 1);
        assert_eq!(filter("wc -l", "a\nb\n"), ("2\n".into(), 0));
        assert_eq!(filter("base64", "tulip"), ("dHVsaXA=\n".into(), 0));
        assert_eq!(filter("base64 -d", "dHVsaXAK\n"), ("tulip\n".into(), 0));
        assert_eq!(filter("base64 -d", "not base64").1, 1);
        let hi = "8f434346648f6b96df89dda901c5176b10a6d83961dd3c1ac88b59b2dc327aa4  -\n";
        assert_eq!(filter("sha256sum", "hi"), (hi.into(), 0));
        assert_eq!(filter("sort -rn", "2\n10\n1\n"), ("10\n2\n1\n".into(), 0));
        assert_eq!(filter("cut -d: -f2", "a:b:c\n"), ("b\n".into(), 0));
        assert_eq!(filter("tr a-z A-Z", "abc\n"), ("ABC\n".into(), 0));
        assert_eq!(filter("sed s/a/<&>/g", "aba\n"), ("<a>b<a>\n".into(), 0));
        assert_eq!(filter("uniq -c", "a\na\nb\n"), ("      2 a\n      1 b\n".into(), 0));
    }
}
