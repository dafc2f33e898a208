//! The commands and addresses of a parsed `sed` script.

use podlab_guest_regex::Regex;

use super::replace::Piece;

/// Which lines a command is for.
#[derive(Clone, Debug)]
pub(super) enum Address {
    Line(usize),
    /// `$`
    Last,
    Match(Regex),
    /// `first~step`
    Step(usize, usize),
}

#[derive(Clone, Debug)]
pub(super) enum RangeEnd {
    Address(Address),
    /// `+3`
    Count(usize),
}

#[derive(Clone, Debug)]
pub(super) enum Action {
    /// `{`, with the index of its `}`.
    Group(usize),
    EndGroup,
    /// `s`
    Substitute {
        regex: Regex,
        replacement: Vec<Piece>,
        occurrence: usize,
        is_global: bool,
        prints: bool,
    },
    /// `y`
    Translate(Vec<(char, char)>),
    /// `d`
    Delete,
    /// `D`
    DeleteFirst,
    /// `p`
    Print,
    /// `P`
    PrintFirst,
    /// `q`, `Q`
    Quit {
        code: i32,
        prints: bool,
    },
    /// `a`
    Append(String),
    /// `i`
    Insert(String),
    /// `c`
    Change(String),
    /// `=`
    PrintLineNumber,
    /// `n`
    Next,
    /// `N`
    NextAppend,
    /// `h`
    Hold,
    /// `H`
    HoldAppend,
    /// `g`
    Get,
    /// `G`
    GetAppend,
    /// `x`
    Exchange,
    /// `z`
    Clear,
    /// A label or a comment. It does nothing.
    Label,
    /// To a label, or to the end of the script.
    Branch(Option<usize>),
    /// `t`
    BranchIfSubstituted(Option<usize>),
    /// `T`
    BranchUnlessSubstituted(Option<usize>),
}

#[derive(Clone, Debug)]
pub(super) struct Command {
    pub(super) first: Option<Address>,
    pub(super) until: Option<RangeEnd>,
    pub(super) is_negated: bool,
    pub(super) action: Action,
}
