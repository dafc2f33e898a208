//! The bytecode of awk: instructions for a stack machine that can be suspended and resumed
//! anywhere.

use super::ast::{Operator, Redirection};
use super::value::Value;

/// A variable's position: from the bottom of the stack, or from the base of its call frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Slot {
    Global(usize),
    Local(usize),
}

/// An assignment target. The field number or array key is on the stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Variable(Slot),
    Field,
    Element(Slot),
}

/// The file name or command is on the stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GetlineSource {
    Input,
    File,
    Command,
}

#[derive(Clone, Debug)]
pub(super) enum Instruction {
    Push(Value),
    Pop,
    Duplicate,
    Load(Target),
    /// Stores the top of the stack without popping it.
    Store(Target),
    Increment {
        target: Target,
        by: f64,
        is_prefix: bool,
    },
    /// Pushes a variable as a function argument.
    PassVariable(Slot),
    /// Joins this many values into one array key.
    JoinSubscripts(usize),
    In(Slot),
    Delete(Slot),
    Clear(Slot),
    /// Starts iterating over the keys of an array.
    IterStart(Slot),
    /// Pushes the next key, or jumps if there is none.
    IterNext(usize),
    IterEnd,
    Minus,
    Plus,
    Not,
    ToBool,
    Binary(Operator),
    /// Operands: text and regex.
    Match {
        is_negated: bool,
    },
    Jump(usize),
    JumpIf(usize),
    JumpUnless(usize),
    Print {
        count: usize,
        is_formatted: bool,
        to: Option<Redirection>,
    },
    Call {
        function: usize,
        count: usize,
    },
    Return,
    Builtin {
        function: &'static str,
        count: usize,
    },
    Split {
        array: Slot,
        has_separator: bool,
    },
    /// Operands: regex, replacement, and the target's field number or key.
    Substitute {
        is_global: bool,
        target: Target,
    },
    Getline {
        from: GetlineSource,
        target: Option<Target>,
    },
    /// Pushes whether a range pattern is active.
    IsInRange(usize),
    SetInRange(usize, bool),
    Next,
    NextFile,
    /// Exits with the status on top of the stack.
    Exit,
    /// The end of `BEGIN`, or of everything.
    Done,
}

/// Variables that awk itself reads and writes, in the order of their slots.
pub(super) const SPECIAL_VARIABLES: [&str; 16] = [
    "NF", "NR", "FNR", "FS", "OFS", "ORS", "RS", "FILENAME", "SUBSEP", "RSTART", "RLENGTH",
    "CONVFMT", "OFMT", "ENVIRON", "ARGC", "ARGV",
];

/// The slots of [`SPECIAL_VARIABLES`].
pub(super) mod slot {
    pub(in crate::awk) const NF: usize = 0;
    pub(in crate::awk) const NR: usize = 1;
    pub(in crate::awk) const FNR: usize = 2;
    pub(in crate::awk) const FS: usize = 3;
    pub(in crate::awk) const OFS: usize = 4;
    pub(in crate::awk) const ORS: usize = 5;
    pub(in crate::awk) const RS: usize = 6;
    pub(in crate::awk) const FILENAME: usize = 7;
    pub(in crate::awk) const SUBSEP: usize = 8;
    pub(in crate::awk) const RSTART: usize = 9;
    pub(in crate::awk) const RLENGTH: usize = 10;
    pub(in crate::awk) const CONVFMT: usize = 11;
    pub(in crate::awk) const OFMT: usize = 12;
    pub(in crate::awk) const ENVIRON: usize = 13;
    pub(in crate::awk) const ARGC: usize = 14;
    pub(in crate::awk) const ARGV: usize = 15;
}

/// A user-defined function.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct FunctionEntry {
    pub(super) address: usize,
    pub(super) parameters: usize,
}

/// A program ready to run.
#[derive(Clone, Debug, Default)]
pub(super) struct Code {
    pub(super) instructions: Vec<Instruction>,
    /// The address of the main rules, if any.
    pub(super) rules: Option<usize>,
    /// The address of `END`, if any.
    pub(super) end: Option<usize>,
    pub(super) functions: Vec<FunctionEntry>,
    /// Names of the variables by slot.
    pub(super) globals: Vec<String>,
    pub(super) range_count: usize,
}
