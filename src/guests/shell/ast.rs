//! The shell's abstract syntax tree.

use std::sync::{Arc, OnceLock};

pub use podlab_guest_common::pattern::Extent;

/// A list of commands, shared by everybody who runs it.
pub type List = Arc<[Item]>;

/// One command of a list.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub chain: Arc<AndOrList>,
    /// Whether it ends in `&`.
    pub is_background: bool,
}

/// Pipelines joined by `&&` and `||`.
#[derive(Clone, Debug, PartialEq)]
pub struct AndOrList {
    pub first: Pipeline,
    pub rest: Vec<(Connector, Pipeline)>,
}

/// What joins two pipelines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Connector {
    /// `&&`
    And,
    /// `||`
    Or,
}

/// Commands joined by `|`.
#[derive(Clone, Debug, PartialEq)]
pub struct Pipeline {
    /// Whether `!` stands before it.
    pub is_negated: bool,
    pub commands: Vec<Command>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// A name with arguments.
    Simple(Arc<Simple>),
    /// A compound command and its redirections.
    Compound(Arc<Compound>, Arc<[Redirect]>),
    Function(Arc<Function>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Function {
    pub name: Arc<str>,
    pub body: Arc<Compound>,
    pub redirects: Arc<[Redirect]>,
    /// Where it was defined, for bash's error messages.
    pub source: Option<Arc<str>>,
}

/// A name with arguments, assignments before it, redirections around it.
#[derive(Clone, Debug, PartialEq)]
pub struct Simple {
    /// `A=b`
    pub assignments: Vec<Assignment>,
    /// The command and its arguments.
    pub words: Vec<Word>,
    /// Array assignments in a declaration: `local a=(x y)`.
    pub lists: Vec<Assignment>,
    /// Redirections, in order.
    pub redirects: Arc<[Redirect]>,
    pub line: usize,
    /// The source text.
    pub text: Arc<str>,
}

/// `name=value`
#[derive(Clone, Debug, PartialEq)]
pub struct Assignment {
    pub name: Arc<str>,
    /// Which element of it: `name[i]=value`.
    pub subscript: Option<Word>,
    pub value: AssignedValue,
    /// Whether it is `+=`.
    pub is_append: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum AssignedValue {
    Text(Word),
    /// `(a b [5]=c)`: elements with optional subscripts.
    List(Vec<(Option<Word>, Word)>),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Compound {
    /// `{ …; }`
    Group(List),
    /// `( … )`
    Subshell(List),
    /// `if`: conditions with their bodies, and `else`.
    If(Vec<(List, List)>, Option<List>),
    /// `while`, or `until` when the flag says so.
    Loop {
        is_until: bool,
        condition: List,
        body: List,
        /// The step expression of `for ((…))`.
        step: Option<List>,
    },
    /// `for name in words`; without words, the positional parameters.
    For { name: Arc<str>, line: usize, words: Option<Vec<Word>>, body: List },
    /// `select name in words`; without words, the positional parameters.
    Select { name: Arc<str>, line: usize, words: Option<Vec<Word>>, body: List },
    /// `case`
    Case { word: Word, branches: Vec<CaseBranch> },
    /// `(( … ))`
    Arithmetic(Word),
    /// `[[ … ]]`
    Test(Test),
    /// `time pipeline`; `time -p` is portable.
    Timed { items: List, is_portable: bool },
}

#[derive(Clone, Debug, PartialEq)]
pub struct CaseBranch {
    /// Any of these must match.
    pub patterns: Vec<Word>,
    pub body: Option<List>,
    pub next: CaseTerminator,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaseTerminator {
    /// `;;`
    End,
    /// `;&`: the next body, whatever its patterns say.
    FallThrough,
    /// `;;&`: also tests the remaining branches.
    ContinueMatching,
}

/// The expression of `[[ … ]]`.
#[derive(Clone, Debug, PartialEq)]
pub enum Test {
    /// `a && b`
    All(Vec<Test>),
    /// `a || b`
    Any(Vec<Test>),
    /// `! a`
    Not(Box<Test>),
    /// `-f file`
    Unary(String, Word),
    /// `a = b`
    Binary(String, Word, Word),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Redirect {
    /// `None` for the operator's default.
    pub descriptor: Option<i32>,
    pub action: RedirectAction,
}

#[derive(Clone, Debug, PartialEq)]
pub enum RedirectAction {
    /// `< file`
    Read(Word),
    /// `> file`
    Write(Word),
    /// `>| file`: whatever `set -C` says.
    Clobber(Word),
    /// `>> file`
    Append(Word),
    /// `<> file`
    ReadWrite(Word),
    /// `>&2`, `<&3`, `2>&-`: the number or the dash is a word.
    Duplicate {
        /// Whether it stands for input.
        is_input: bool,
        /// Number or dash.
        target: Word,
    },
    /// `<<< text`
    HereString(Word),
    /// `<<EOF`. The body is filled in once the rest of the line has been parsed.
    HereDocument(Arc<OnceLock<Word>>),
    /// `&> file`: output and error, appending when the flag says so.
    Both(Word, bool),
}

/// A word before expansion.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Word {
    pub parts: Vec<Part>,
    /// Whether it is a `name=value` after `export`, `local` and their like, which is not split.
    pub is_assignment: bool,
}

impl Word {
    #[must_use]
    pub fn new(parts: Vec<Part>) -> Self {
        Self { parts, is_assignment: false }
    }
}

/// A part of a word.
#[derive(Clone, Debug, PartialEq)]
pub enum Part {
    /// Text outside quotes: may be a pattern.
    Text(String),
    /// Text inside quotes.
    Quoted(String),
    /// `~`, or `~name`.
    Tilde(String),
    /// `$x`, `${x:-y}`
    Parameter(Parameter, Quotes),
    /// `$(…)`
    Substitution(List, Quotes),
    /// `$((…))`
    Arithmetic(Word, Quotes),
    /// Process substitution: `<(…)`, `>(…)`.
    Process(List, bool),
    /// Invalid in this dialect; the error is reported on expansion.
    Bad(String),
}

/// Whether a part stands between double quotes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quotes {
    /// No field splitting or globbing.
    Inside,
    Outside,
}

/// A parameter expansion.
#[derive(Clone, Debug, PartialEq)]
pub struct Parameter {
    pub name: Name,
    pub operation: Operation,
}

/// The name of a parameter.
#[derive(Clone, Debug, PartialEq)]
pub enum Name {
    /// `$x`
    Variable(String),
    /// `${x[i]}`
    Element(String, Box<Word>),
    /// `${x[@]}`, or `${x[*]}` when the flag says so.
    Elements(String, bool),
    /// `$1`
    Positional(usize),
    /// `$@`
    Each,
    /// `$*`
    Joined,
    /// `$#`
    Count,
    /// `$?`
    Status,
    /// `$-`
    Flags,
    /// `$$`
    Pid,
    /// `$!`
    LastBackground,
    /// `$0`
    Shell,
    /// The parameter whose name is the value of another, before an operator: `${!x:-y}`.
    Indirect(Box<Name>),
}

/// The operator of a parameter expansion.
#[derive(Clone, Debug, PartialEq)]
pub enum Operation {
    Value,
    /// `${!x}`: the value of the variable that it names.
    Indirect,
    /// `${!x[@]}`
    Keys,
    /// `${#x}`
    Length,
    /// `${x:-word}`; without colon only when unset.
    Default(Colon, Word),
    /// `${x:=word}`
    Assign(Colon, Word),
    /// `${x:?word}`
    ErrorIfUnset(Colon, Option<Word>),
    /// `${x:+word}`
    Alternative(Colon, Word),
    /// `${x#word}`, `${x##word}`
    TrimPrefix(Extent, Word),
    /// `${x%word}`, `${x%%word}`
    TrimSuffix(Extent, Word),
    /// `${x:offset:length}`
    Substring(Word, Option<Word>),
    /// `${x/pattern/replacement}`
    Replace {
        pattern: Word,
        replacement: Word,
        /// `//`: everywhere.
        is_everywhere: bool,
        /// `/#`, `/%`: only at the start or at the end.
        anchor: Option<char>,
    },
    /// `${x^^}`; only the first letter when the flag says so.
    Upper(bool),
    /// `${x,,}`; only the first letter when the flag says so.
    Lower(bool),
    /// `${x~~}`, `${x^^pattern}` and the like.
    ChangeCase {
        /// `^`, `,` or `~`.
        sign: char,
        /// Otherwise only the first character changes.
        is_all: bool,
        /// The characters that change. An empty pattern matches all.
        pattern: Word,
    },
    /// `${x@Q}`: quoted for reuse as input.
    Quoted,
    /// `${x@a}`, or another of [`LETTERS`](crate::transform::LETTERS) after the `@`.
    Transform(char),
    /// `${!x@}`: the names of the variables that begin with `x`.
    Names,
}

/// Whether an empty value counts as unset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colon {
    /// `:-`
    With,
    /// `-`
    Without,
}
