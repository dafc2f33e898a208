//! The abstract syntax tree of an awk program.

#[derive(Clone, Debug, Default)]
pub(super) struct Program {
    pub(super) rules: Vec<Rule>,
    pub(super) functions: Vec<Function>,
}

/// `pattern { body }`
#[derive(Clone, Debug)]
pub(super) struct Rule {
    pub(super) pattern: Pattern,
    /// Without one, the record is printed.
    pub(super) body: Option<Vec<Statement>>,
}

/// A user-defined function.
#[derive(Clone, Debug)]
pub(super) struct Function {
    pub(super) name: String,
    pub(super) parameters: Vec<String>,
    pub(super) body: Vec<Statement>,
}

/// When a rule applies.
#[derive(Clone, Debug)]
pub(super) enum Pattern {
    Begin,
    End,
    Always,
    When(Expression),
    /// `first, last`
    Range(Expression, Expression),
}

#[derive(Clone, Debug)]
pub(super) enum Lvalue {
    Name(String),
    /// `$n`
    Field(Box<Expression>),
    /// `a[i, j]`
    Element(String, Vec<Expression>),
}

/// Binary operators that do not short-circuit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Power,
    Concatenate,
    Less,
    LessOrEqual,
    Equal,
    NotEqual,
    Greater,
    GreaterOrEqual,
}

/// Where `getline` reads.
#[derive(Clone, Debug)]
pub(super) enum Source {
    Input,
    File(Box<Expression>),
    Command(Box<Expression>),
}

/// Where `print` writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Redirection {
    /// `>`
    File,
    /// `>>`
    Append,
    /// `|`
    Command,
}

#[derive(Clone, Debug)]
pub(super) enum Expression {
    Number(f64),
    Text(String),
    /// `/…/`. On its own it matches against `$0`.
    Regex(String),
    Lvalue(Lvalue),
    Assign(Lvalue, Option<Operator>, Box<Expression>),
    /// `++` and `--`.
    Increment {
        place: Lvalue,
        by: f64,
        is_prefix: bool,
    },
    Minus(Box<Expression>),
    Plus(Box<Expression>),
    Not(Box<Expression>),
    Binary(Operator, Box<Expression>, Box<Expression>),
    And(Box<Expression>, Box<Expression>),
    Or(Box<Expression>, Box<Expression>),
    Conditional(Box<Expression>, Box<Expression>, Box<Expression>),
    Match {
        is_negated: bool,
        text: Box<Expression>,
        pattern: Box<Expression>,
    },
    /// `(i, j) in a`
    In(Vec<Expression>, String),
    Call(String, Vec<Expression>),
    Builtin(&'static str, Vec<Expression>),
    Getline(Source, Option<Lvalue>),
    /// `(a, b)`
    Group(Vec<Expression>),
}

#[derive(Clone, Debug)]
pub(super) enum Statement {
    Expression(Expression),
    Print {
        values: Vec<Expression>,
        is_formatted: bool,
        to: Option<(Redirection, Expression)>,
    },
    If(Expression, Box<Statement>, Option<Box<Statement>>),
    While(Expression, Box<Statement>),
    Do(Box<Statement>, Expression),
    For {
        init: Option<Box<Statement>>,
        condition: Option<Expression>,
        step: Option<Box<Statement>>,
        body: Box<Statement>,
    },
    ForIn(Lvalue, String, Box<Statement>),
    Block(Vec<Statement>),
    Delete(String, Option<Vec<Expression>>),
    Next,
    NextFile,
    Exit(Option<Expression>),
    Return(Option<Expression>),
    Break,
    Continue,
}
