//! The commands and addresses of a parsed `sed` script.

use regex::Regex;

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
    Substitute {
        regex: Regex,
        replacement: Vec<Piece>,
        occurrence: usize,
        is_global: bool,
        prints: bool,
    },
    Translate(Vec<(char, char)>),
    Delete,
    DeleteFirst,
    Print,
    PrintFirst,
    Quit {
        code: i32,
        prints: bool,
    },
    Append(String),
    Insert(String),
    Change(String),
    PrintLineNumber,
    Next,
    NextAppend,
    Hold,
    HoldAppend,
    Get,
    GetAppend,
    Exchange,
    Label,
    /// To a label, or to the end of the script.
    Branch(Option<usize>),
    /// `t`
    BranchIfSubstituted(Option<usize>),
}

#[derive(Clone, Debug)]
pub(super) struct Command {
    pub(super) first: Option<Address>,
    pub(super) until: Option<RangeEnd>,
    pub(super) is_negated: bool,
    pub(super) action: Action,
}
