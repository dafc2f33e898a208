//! Filters as they were released: one enum, and one parser for all of them.
//!
//! A variant is converted to the living filter for each call, and back.

#![expect(deprecated, reason = "this module defines the deprecated items")]

use std::any::Any;
use std::collections::VecDeque;

use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use self::base64::Base64;
use self::checksum::Checksum;
use self::grep::Grep;
use self::layout::Layout;
use self::od::Od;
use self::parse::FileSelection;
use self::sed::Sed;
use self::sort::Sort;
use self::wc::Wc;
use crate::filters::cat::Cat;
use crate::filters::cut::{Cut, Unit};
use crate::filters::fold::Fold;
use crate::filters::head::Head;
use crate::filters::invocation::{Inputs, Invocation};
use crate::filters::nl::Nl;
use crate::filters::rev::Rev;
use crate::filters::tac::Tac;
use crate::filters::tail::Tail;
use crate::filters::tr::Tr;
use crate::filters::uniq::Uniq;
use crate::filters::{self, Demand, Filter as Living, Parser};

pub mod base64 {
    pub use crate::filters::base64::Base64;
}

pub mod checksum {
    pub use crate::filters::checksum::Checksum;
}

pub mod grep {
    pub use crate::filters::grep::Grep;
}

pub mod od {
    pub use crate::filters::od::Od;
}

pub mod sed {
    pub use crate::filters::sed::Sed;
}

pub mod sort {
    pub use crate::filters::sort::Sort;
}

pub mod wc {
    pub use crate::filters::wc::Wc;
}

pub mod layout {
    /// `fold`, `nl`, `rev` or `tac`.
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    #[derive(Clone, Debug)]
    pub struct Layout(pub(super) Box<dyn super::Living>);
}

pub mod parse {
    pub use super::{FilterCommand, parse_filter};
    pub use crate::filters::sed::sed_script;
    pub use crate::filters::selection::FileSelection;
}

/// The state of a running filter.
#[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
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

/// A filter and what it reads.
#[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
#[derive(Clone, Debug)]
pub struct FilterCommand {
    pub filter: Filter,
    /// Files; none means standard input.
    pub files: Vec<String>,
    /// `tail -f`
    pub follows: bool,
    /// `grep -r`
    pub is_recursive: bool,
    pub selection: FileSelection,
    /// `grep -s`: no messages about missing files.
    pub is_silent: bool,
}

/// Returns `None` if `argv[0]` is not a filter.
#[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
pub fn parse_filter(argv: &[String], flavour: Flavour) -> Result<Option<FilterCommand>, String> {
    let mut invocation = Invocation::new(argv, flavour);
    let parse: Parser = match invocation.name {
        "base64" => filters::parse::<Base64>,
        "cat" => filters::parse::<Cat>,
        "cut" => filters::parse::<Cut>,
        "fold" => filters::parse::<Fold>,
        "head" => filters::parse::<Head>,
        "nl" => filters::parse::<Nl>,
        "rev" => filters::parse::<Rev>,
        "sed" => filters::parse::<Sed>,
        "sort" => filters::parse::<Sort>,
        "tac" => filters::parse::<Tac>,
        "tail" => filters::parse::<Tail>,
        "tr" => filters::parse::<Tr>,
        "uniq" => filters::parse::<Uniq>,
        "wc" => filters::parse::<Wc>,
        "grep" | "egrep" | "fgrep" => filters::parse::<Grep>,
        "od" | "hexdump" => filters::parse::<Od>,
        "md5sum" | "sha1sum" | "sha256sum" | "sha512sum" => filters::parse::<Checksum>,
        _ => return Ok(None),
    };

    let filter = Filter::from_living(parse(&mut invocation)?);
    let Inputs { files, follows, is_recursive, selection, is_silent, .. } = invocation.inputs;
    Ok(Some(FilterCommand { filter, files, follows, is_recursive, selection, is_silent }))
}

impl Filter {
    /// Whether it takes bytes as they come, not line by line.
    #[must_use]
    pub fn takes_bytes(&self) -> bool {
        !matches!(
            self,
            Self::Head(_)
                | Self::HeadExceptLast(..)
                | Self::Tail(..)
                | Self::TailFrom(..)
                | Self::Grep(_)
                | Self::Sort(_)
                | Self::Uniq { .. }
                | Self::Cut { .. }
                | Self::Sed(_)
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
            Self::Layout(layout) => layout.0.has_overflowed(),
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

    /// `None` is stdin.
    pub fn start_file(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.with_living(|filter| filter.on_open(file, out));
    }

    /// Input for filters that are not line-oriented.
    pub fn feed_bytes(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        if self.takes_bytes() {
            self.with_living(|filter| filter.on_input(bytes, out));
        } else {
            out.extend_from_slice(bytes);
        }
    }

    /// Processes a line without its newline. Returns `false` if no more input is needed.
    pub fn feed_line(&mut self, line: &[u8], out: &mut Vec<u8>) -> bool {
        if self.takes_bytes() {
            out.extend_from_slice(String::from_utf8_lossy(line).as_bytes());
            out.push(b'\n');
            return true;
        }
        self.with_living(|filter| filter.on_input(line, out)) == Demand::More
    }

    /// Handles the end of the input and returns the exit code.
    pub fn finish(&mut self, out: &mut Vec<u8>) -> i32 {
        self.with_living(|filter| filter.on_end(out))
    }

    fn with_living<T>(&mut self, call: impl FnOnce(&mut dyn Living) -> T) -> T {
        let mut living = std::mem::replace(self, Self::Cat).into_living();
        let result = call(&mut *living);
        *self = Self::from_living(living);
        result
    }

    fn into_living(self) -> Box<dyn Living> {
        match self {
            Self::Cat => Box::new(Cat),
            Self::Head(left) => Box::new(Head::Lines { left }),
            Self::HeadExceptLast(count, held) => Box::new(Head::AllButLastLines { count, held }),
            Self::HeadBytes(left) => Box::new(Head::Bytes { left }),
            Self::Tail(count, held) => Box::new(Tail::LastLines { count, held }),
            Self::TailFrom(first, seen) => Box::new(Tail::FromLine { first, seen }),
            Self::TailBytes(count, held) => Box::new(Tail::LastBytes { count, held }),
            Self::Grep(grep) => Box::new(grep),
            Self::Layout(layout) => layout.0,
            Self::Wc(wc) => Box::new(wc),
            Self::Od(od) => Box::new(od),
            Self::Base64(base64) => Box::new(base64),
            Self::Checksum(checksum) => Box::new(checksum),
            Self::Sort(sort) => Box::new(sort),
            Self::Sed(sed) => sed,
            Self::Uniq { last, count, shows_count, only_repeated } => Box::new(Uniq {
                last,
                count,
                shows_count,
                ignores_case: false,
                only_repeated,
                prints_nothing: false,
            }),
            Self::Cut { delimiter, ranges, is_chars, only_delimited } => {
                let unit = if is_chars { Unit::Bytes } else { Unit::Fields };
                Box::new(Cut {
                    unit,
                    ranges,
                    delimiter,
                    only_delimited,
                    is_inverted: false,
                    output_delimiter: None,
                })
            }
            Self::Tr { from, to, deletes, squeezes, is_inverted } => Box::new(Tr {
                from,
                to,
                is_inverted,
                deletes,
                squeezes: squeezes.is_some(),
                squeezed: squeezes.flatten(),
            }),
        }
    }

    /// A filter that has no variant of its own stays boxed, as a [`Layout`].
    fn from_living(living: Box<dyn Living>) -> Self {
        let converted = convert(living, |Cat| Self::Cat)
            .or_else(|other| convert(other, Self::Grep))
            .or_else(|other| convert(other, Self::Wc))
            .or_else(|other| convert(other, Self::Od))
            .or_else(|other| convert(other, Self::Base64))
            .or_else(|other| convert(other, Self::Checksum))
            .or_else(|other| convert(other, Self::Sort))
            .or_else(|other| convert(other, |sed| Self::Sed(Box::new(sed))))
            .or_else(|other| convert(other, Self::from_head))
            .or_else(|other| convert(other, Self::from_tail))
            .or_else(|other| convert(other, Self::from_uniq))
            .or_else(|other| convert(other, Self::from_cut))
            .or_else(|other| convert(other, Self::from_tr));
        converted.unwrap_or_else(|other| Self::Layout(Layout(other)))
    }

    fn from_head(head: Head) -> Self {
        match head {
            Head::Lines { left } => Self::Head(left),
            Head::AllButLastLines { count, held } => Self::HeadExceptLast(count, held),
            Head::Bytes { left } => Self::HeadBytes(left),
            other @ Head::AllButLastBytes { .. } => Self::Layout(Layout(Box::new(other))),
        }
    }

    fn from_tail(tail: Tail) -> Self {
        match tail {
            Tail::LastLines { count, held } => Self::Tail(count, held),
            Tail::FromLine { first, seen } => Self::TailFrom(first, seen),
            Tail::LastBytes { count, held } => Self::TailBytes(count, held),
            other => Self::Layout(Layout(Box::new(other))),
        }
    }

    fn from_uniq(Uniq { last, count, shows_count, only_repeated, .. }: Uniq) -> Self {
        Self::Uniq { last, count, shows_count, only_repeated }
    }

    fn from_cut(Cut { unit, ranges, delimiter, only_delimited, .. }: Cut) -> Self {
        Self::Cut { delimiter, ranges, is_chars: unit != Unit::Fields, only_delimited }
    }

    fn from_tr(Tr { from, to, is_inverted, deletes, squeezes, squeezed }: Tr) -> Self {
        Self::Tr { from, to, deletes, squeezes: squeezes.then_some(squeezed), is_inverted }
    }
}

/// Makes a variant of `living` if it is a `T`, and gives it back otherwise.
fn convert<T: Living>(
    living: Box<dyn Living>,
    variant: fn(T) -> Filter,
) -> Result<Filter, Box<dyn Living>> {
    if !(&*living as &dyn Any).is::<T>() {
        return Err(living);
    }
    let living = (living as Box<dyn Any>).downcast().expect("the type has been checked");
    Ok(variant(*living))
}

impl Layout {
    pub fn new(name: &str, arguments: &Arguments, flavour: Flavour) -> Result<Self, String> {
        Ok(Self(match name {
            "fold" => Box::new(Fold::new(arguments, flavour)?),
            "nl" => Box::new(Nl::new(arguments, flavour)?),
            "rev" => Box::new(Rev::default()),
            _ => Box::new(Tac::default()),
        }))
    }
}

impl Base64 {
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn feed(&mut self, bytes: &[u8]) {
        self.on_input(bytes, &mut Vec::new());
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn finish(&self, out: &mut Vec<u8>) -> i32 {
        self.clone().on_end(out)
    }
}

impl Checksum {
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn start_file(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.on_open(file, out);
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn feed(&mut self, bytes: &[u8]) {
        self.on_input(bytes, &mut Vec::new());
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn finish(&mut self, out: &mut Vec<u8>) {
        self.on_end(out);
    }
}

impl Grep {
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn start_file(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.on_open(file, out);
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn feed_line(&mut self, line: &str, out: &mut Vec<u8>) -> bool {
        self.on_input(line.as_bytes(), out) == Demand::More
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn finish(&mut self, out: &mut Vec<u8>) -> i32 {
        self.on_end(out)
    }
}

impl Od {
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn feed(&mut self, bytes: &[u8]) {
        self.on_input(bytes, &mut Vec::new());
    }
}

impl Sort {
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn feed_line(&mut self, line: String) {
        self.on_input(line.as_bytes(), &mut Vec::new());
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn finish(&mut self) -> Vec<String> {
        self.take_sorted()
    }
}

impl Wc {
    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn start_file(&mut self, file: Option<&str>) {
        self.on_open(file, &mut Vec::new());
    }

    #[deprecated(note = "filters are guests now; run one through `ToolProcess`")]
    pub fn feed(&mut self, bytes: &[u8]) {
        self.on_input(bytes, &mut Vec::new());
    }
}
