//! Compiles a filter in one pass: operators and control flow here, the rest in the files beside.
//! Source of the grammar and the messages: jq's `parser.y`.

mod lexer;
mod names;
mod pattern;
mod term;

use self::lexer::{Located, Token};
use self::names::Definition;
pub(super) use self::names::prelude_signatures;
use super::builtins::{self, Operation};
use super::program::{Node, NodeId, Program};
use crate::json::{Object, Value};
use crate::limits::{EXPRESSION_DEPTH, Refusal, check_expression};

/// The first two nodes of every program.
const IDENTITY: NodeId = NodeId(0);
const EMPTY: NodeId = NodeId(1);

#[derive(Clone, Debug)]
pub(super) enum CompileError {
    Mistakes(Vec<Mistake>),
    /// There are only definitions.
    NoProgram,
    Refused(Refusal),
}

#[derive(Clone, Debug)]
pub(super) struct Mistake {
    message: String,
    offset: usize,
}

impl Mistake {
    /// Source: `locfile_locate`, which pads the line where later versions put a caret.
    pub(super) fn report(&self, source: &str) -> String {
        let before = &source[..self.offset];
        let start = before.rfind('\n').map_or(0, |newline| newline + 1);
        let line = source[start..].split('\n').next().unwrap_or_default();
        let number = before.matches('\n').count() + 1;
        let padding = " ".repeat(self.offset - start);
        format!("jq: error: {} at <top-level>, line {number}:\n{line}{padding}", self.message)
    }
}

type Parsed<T = NodeId> = Result<T, CompileError>;

/// How tightly an operator binds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    Pipe,
    Comma,
    Alternative,
    Assignment,
    Or,
    And,
    Comparison,
    Sum,
    Product,
    Question,
    Operand,
}

/// The level of a binary operator, and the loosest level of its right operand.
fn levels(operator: &str) -> Option<(Level, Level)> {
    Some(match operator {
        "|" => (Level::Pipe, Level::Comma),
        "," => (Level::Comma, Level::Alternative),
        "//" => (Level::Alternative, Level::Alternative),
        "=" | "|=" | "+=" | "-=" | "*=" | "/=" | "%=" | "//=" => (Level::Assignment, Level::Or),
        "or" => (Level::Or, Level::And),
        "and" => (Level::And, Level::Comparison),
        "==" | "!=" | "<" | "<=" | ">" | ">=" => (Level::Comparison, Level::Sum),
        "+" | "-" => (Level::Sum, Level::Product),
        "*" | "/" | "%" => (Level::Product, Level::Question),
        _ => return None,
    })
}

struct Parser<'a> {
    /// The text that is being read, which is a part of the prelude while a builtin is compiled.
    text: Text<'a>,
    nodes: Vec<Node>,
    /// The functions of the prelude that have been compiled.
    prelude: Vec<Definition<'a>>,
    /// `$ENV`, `$ARGS`, and the variables of the command line.
    globals: &'a Object,
    /// Unknown names, which count only if the syntax is right.
    undefined: Vec<Mistake>,
}

struct Text<'a> {
    source: &'a str,
    tokens: Vec<Located<'a>>,
    next: usize,
    depth: usize,
    /// What is in scope, innermost last.
    names: Vec<Definition<'a>>,
}

impl<'a> Text<'a> {
    fn new(source: &'a str) -> Self {
        Self { source, tokens: lexer::tokenise(source), next: 0, depth: 0, names: Vec::new() }
    }
}

pub(super) fn compile(source: &str, globals: &Object) -> Result<Program, CompileError> {
    check_expression(source).map_err(CompileError::Refused)?;

    let mut parser = Parser {
        text: Text::new(source),
        nodes: vec![Node::Identity, Node::Empty],
        prelude: Vec::new(),
        globals,
        undefined: Vec::new(),
    };
    let main = parser.program()?;

    if !parser.undefined.is_empty() {
        return Err(CompileError::Mistakes(parser.undefined));
    }
    Ok(Program { nodes: parser.nodes, main })
}

impl<'a> Parser<'a> {
    fn peek(&self) -> Token<'a> {
        self.text.tokens[self.text.next].token
    }

    fn offset(&self) -> usize {
        self.text.tokens[self.text.next].offset
    }

    fn advance(&mut self) {
        self.text.next = (self.text.next + 1).min(self.text.tokens.len() - 1);
    }

    /// Skips the next token if it is this symbol or keyword.
    fn eat(&mut self, wanted: &str) -> bool {
        let found =
            matches!(self.peek(), Token::Symbol(text) | Token::Keyword(text) if text == wanted);
        if found {
            self.advance();
        }
        found
    }

    /// `expecting` is what the message lists. jq lists nothing where more than four tokens fit.
    fn expect(&mut self, wanted: &str, expecting: &str) -> Parsed<()> {
        if self.eat(wanted) { Ok(()) } else { Err(self.unexpected(expecting)) }
    }

    fn unexpected(&self, expecting: &str) -> CompileError {
        let comma = if expecting.is_empty() { "" } else { ", expecting " };
        let message = format!(
            "syntax error, unexpected {}{comma}{expecting} (Unix shell quoting issues?)",
            self.peek().name()
        );
        mistake(message, self.offset())
    }

    fn add(&mut self, node: Node) -> NodeId {
        self.nodes.push(node);
        NodeId(self.nodes.len() - 1)
    }

    fn constant(&mut self, value: impl Into<Value>) -> NodeId {
        self.add(Node::Constant(value.into()))
    }

    fn pipe(&mut self, left: NodeId, right: NodeId) -> NodeId {
        if left == IDENTITY { right } else { self.add(Node::Pipe(left, right)) }
    }

    /// Applies a builtin that is written in Rust.
    fn apply(&mut self, name: &str, args: Vec<NodeId>) -> NodeId {
        let operation = builtins::find(name, args.len()).expect("the parser names a builtin");
        self.add(Node::Apply { operation, args })
    }

    /// Runs a part of the parser one level deeper. What it defines goes out of scope afterwards.
    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.text.depth == EXPRESSION_DEPTH {
            return Err(CompileError::Refused(Refusal::ExpressionDepth));
        }
        let names = self.text.names.len();

        self.text.depth += 1;
        let parsed = parse(self);
        self.text.depth -= 1;

        self.text.names.truncate(names);
        parsed
    }

    fn program(&mut self) -> Parsed {
        if let Token::Keyword(word @ ("import" | "include" | "module")) = self.peek() {
            return Err(CompileError::Refused(Refusal::not_modelled(format!("`{word}`"))));
        }

        while self.eat("def") {
            self.define()?;
        }
        if self.peek() == Token::End {
            return Err(CompileError::NoProgram);
        }
        if !self.starts_expression() {
            return Err(self.unexpected("end of file"));
        }

        let main = self.expression()?;
        if self.peek() == Token::End { Ok(main) } else { Err(self.unexpected("end of file")) }
    }

    fn starts_expression(&self) -> bool {
        match self.peek() {
            Token::Symbol(symbol) => [".", "..", "-", "(", "[", "{", "$"].contains(&symbol),
            Token::Keyword(word) => {
                ["def", "if", "reduce", "foreach", "try", "label", "break"].contains(&word)
            }
            Token::Invalid => false,
            _ => true,
        }
    }

    fn expression(&mut self) -> Parsed {
        self.expression_of(Level::Pipe)
    }

    /// An expression without operators that are looser than `loosest`.
    fn expression_of(&mut self, loosest: Level) -> Parsed {
        self.nested(|parser| parser.operators(loosest))
    }

    fn operators(&mut self, loosest: Level) -> Parsed {
        let mut left = self.operand()?;
        let mut previous = None;

        loop {
            if loosest <= Level::Question && self.eat("?") {
                left = self.add(Node::Try { body: left, handler: EMPTY });
                continue;
            }
            let (Token::Symbol(operator) | Token::Keyword(operator)) = self.peek() else { break };
            let Some((level, right)) = levels(operator).filter(|(level, _)| *level >= loosest)
            else {
                break;
            };
            if previous == Some(level) && matches!(level, Level::Assignment | Level::Comparison) {
                return Err(self.unexpected(""));
            }

            self.advance();
            let right = self.expression_of(right)?;
            left = self.combine(operator, left, right)?;
            previous = Some(level);
        }
        Ok(left)
    }

    fn combine(&mut self, operator: &str, left: NodeId, right: NodeId) -> Parsed {
        let node = match operator {
            "|" => return Ok(self.pipe(left, right)),
            "," => Node::Comma(left, right),
            "//" => Node::Alternative(left, right),
            "|=" => Node::Update { paths: left, update: right },
            "and" | "or" => {
                let yes = self.constant(true);
                let no = self.constant(false);
                let truth = self.add(Node::If { condition: right, then: yes, otherwise: no });
                let (then, otherwise) = if operator == "and" { (truth, no) } else { (yes, truth) };
                Node::If { condition: left, then, otherwise }
            }
            "=" => return self.call_prelude("_set", vec![left, right]),
            "+=" => return self.call_prelude("_add_to", vec![left, right]),
            "-=" => return self.call_prelude("_subtract_from", vec![left, right]),
            "*=" => return self.call_prelude("_multiply_by", vec![left, right]),
            "/=" => return self.call_prelude("_divide_by", vec![left, right]),
            "%=" => return self.call_prelude("_remainder_by", vec![left, right]),
            "//=" => return self.call_prelude("_default_to", vec![left, right]),
            _ => return Ok(self.apply(operator, vec![left, right])),
        };
        Ok(self.add(node))
    }

    fn operand(&mut self) -> Parsed {
        let start = self.offset();

        if self.peek() == Token::Keyword("def") {
            while self.eat("def") {
                self.define()?;
            }
            self.expression()
        } else if self.eat("-") {
            let operand = self.expression_of(Level::Product)?;
            Ok(self.negate(operand))
        } else if self.eat("if") {
            self.conditional(start)
        } else if self.eat("try") {
            let body = self.expression_of(Level::Operand)?;
            let handler =
                if self.eat("catch") { self.expression_of(Level::Operand)? } else { EMPTY };
            Ok(self.add(Node::Try { body, handler }))
        } else if self.eat("reduce") {
            self.fold(false)
        } else if self.eat("foreach") {
            self.fold(true)
        } else if self.eat("label") {
            self.label()
        } else {
            let term = self.term()?;
            if self.eat("as") { self.binding(term) } else { Ok(term) }
        }
    }

    fn negate(&mut self, operand: NodeId) -> NodeId {
        let negation = self.apply("_negate", Vec::new());
        self.pipe(operand, negation)
    }

    /// What follows `if`, which is at `start`.
    fn conditional(&mut self, start: usize) -> Parsed {
        let condition = self.expression()?;
        self.expect("then", "")?;
        let branches = self.branches(condition);
        branches.map_err(|error| with_hint(error, "Possibly unterminated 'if' statement", start))
    }

    fn branches(&mut self, first: NodeId) -> Parsed {
        let mut branches = vec![(first, self.expression()?)];
        while self.eat("elif") {
            let condition = self.expression()?;
            self.expect("then", "")?;
            branches.push((condition, self.expression()?));
        }

        let mut otherwise = if self.eat("else") { self.expression()? } else { IDENTITY };
        self.expect("end", "")?;

        for (condition, then) in branches.into_iter().rev() {
            otherwise = self.add(Node::If { condition, then, otherwise });
        }
        Ok(otherwise)
    }

    fn label(&mut self) -> Parsed {
        let Token::Variable(name) = self.peek() else { return Err(self.unexpected("BINDING")) };
        self.advance();
        self.expect("|", "'|'")?;

        let body = self.nested(|parser| {
            parser.text.names.push(Definition::Label(name));
            parser.operators(Level::Pipe)
        })?;
        Ok(self.add(Node::Label(body)))
    }

    /// Builds an object from keys and values in turn. The first key varies slowest.
    fn object_of(&mut self, mut args: Vec<NodeId>) -> NodeId {
        args.reverse();
        self.add(Node::Apply { operation: Operation::Build(builtins::object), args })
    }
}

fn mistake(message: String, offset: usize) -> CompileError {
    CompileError::Mistakes(vec![Mistake { message, offset }])
}

/// Adds the guess that jq makes when it recovers from a syntax error.
fn with_hint(mut error: CompileError, hint: &str, offset: usize) -> CompileError {
    if let CompileError::Mistakes(mistakes) = &mut error {
        mistakes.push(Mistake { message: hint.to_owned(), offset });
    }
    error
}
