//! The syntax tree of a template.

use std::ops::Range;

use serde_json::Value;

use super::lexer::{Token, Tokens};
use super::{Error, functions};

/// Deeper nesting than any template needs, and shallow enough for the stack.
const DEPTH_MAX: usize = 50;

#[derive(Clone, Debug)]
pub(super) enum Node {
    Text(String),
    Print(Pipeline),
    Control { kind: Control, pipeline: Pipeline, body: Vec<Node>, otherwise: Vec<Node> },
    Jump(Jump),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Control {
    If,
    With,
    Range,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Jump {
    Break,
    Continue,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Pipeline {
    pub(super) variables: Vec<String>,
    /// `:=` rather than `=`.
    pub(super) declares: bool,
    /// Neither the list nor a command is empty.
    pub(super) commands: Vec<Vec<Operand>>,
}

#[derive(Clone, Debug)]
pub(super) struct Operand {
    pub(super) term: Term,
    pub(super) fields: Vec<String>,
    pub(super) span: Range<usize>,
}

#[derive(Clone, Debug)]
pub(super) enum Term {
    Dot,
    Variable(String),
    Literal(Value),
    Function(String),
    Nested(Pipeline),
}

struct Parser<'s> {
    /// In reverse order, so that the next token is popped.
    tokens: Tokens<'s>,
    /// The span of the token that was taken last.
    span: Range<usize>,
    variables: Vec<String>,
}

pub(super) fn parse(mut tokens: Tokens<'_>) -> Result<Vec<Node>, Error> {
    tokens.reverse();
    let mut parser = Parser { tokens, span: 0..0, variables: vec!["$".to_owned()] };
    let nodes = parser.list(0)?;
    match parser.take() {
        Some(Token::Word(word)) => parser.fail(format!("unexpected {{{{{word}}}}}")),
        _ => Ok(nodes),
    }
}

impl<'s> Parser<'s> {
    fn peek(&self, ahead: usize) -> Option<Token<'s>> {
        self.tokens.iter().nth_back(ahead).map(|(token, _)| token.clone())
    }

    fn take(&mut self) -> Option<Token<'s>> {
        let (token, span) = self.tokens.pop()?;
        self.span = span;
        Some(token)
    }

    fn skip(&mut self, token: Token<'s>) -> bool {
        self.peek(0) == Some(token) && self.take().is_some()
    }

    fn expect(&mut self, token: Token<'s>, message: &str) -> Result<(), Error> {
        if self.skip(token) { Ok(()) } else { self.fail(message) }
    }

    fn fail<T>(&self, message: impl Into<String>) -> Result<T, Error> {
        Err(Error::new(&self.span, message))
    }

    fn close(&mut self) -> Result<(), Error> {
        self.expect(Token::Sign("}}"), "unexpected token before the end of the action")
    }

    /// The nodes up to `else`, `end` or the end of the template.
    fn list(&mut self, depth: usize) -> Result<Vec<Node>, Error> {
        let mut nodes = Vec::new();
        let scope = self.variables.len();
        while let Some(token) =
            self.peek(0).filter(|token| !matches!(token, Token::Word("else" | "end")))
        {
            let node = match token {
                Token::Text(text) => Node::Text(text.to_owned()),
                Token::Word("if" | "with" | "range") => self.control(depth + 1)?,
                Token::Word("break") => Node::Jump(Jump::Break),
                Token::Word("continue") => Node::Jump(Jump::Continue),
                _ => Node::Print(self.pipeline(depth)?),
            };

            if matches!(node, Node::Text(_) | Node::Jump(_)) {
                self.take();
            }
            if !matches!(node, Node::Text(_)) {
                self.close()?;
            }
            nodes.push(node);
        }

        self.variables.truncate(scope);
        Ok(nodes)
    }

    /// From the keyword to the word `end`.
    fn control(&mut self, depth: usize) -> Result<Node, Error> {
        let kind = match self.take() {
            Some(Token::Word("if")) => Control::If,
            Some(Token::Word("with")) => Control::With,
            _ => Control::Range,
        };

        let scope = self.variables.len();
        let pipeline = self.pipeline(depth)?;
        self.close()?;
        let body = self.list(depth)?;

        let mut otherwise = Vec::new();
        let has_else = self.skip(Token::Word("else"));
        // `else if` shares the `end` of the outer action, so the nested one consumes it.
        if has_else && matches!(self.peek(0), Some(Token::Word("if" | "with"))) {
            otherwise.push(self.control(depth + 1)?);
        } else {
            if has_else {
                self.close()?;
                otherwise = self.list(depth)?;
            }
            self.expect(Token::Word("end"), "unexpected EOF")?;
        }

        self.variables.truncate(scope);
        Ok(Node::Control { kind, pipeline, body, otherwise })
    }

    fn pipeline(&mut self, depth: usize) -> Result<Pipeline, Error> {
        if depth > DEPTH_MAX {
            return self.fail("max expression depth exceeded");
        }

        let mut pipeline = Pipeline::default();
        while let (Some(Token::Word(name)), Some(Token::Sign(sign @ ("," | ":=" | "=")))) =
            (self.peek(0), self.peek(1))
            && name.starts_with('$')
        {
            self.tokens.truncate(self.tokens.len() - 2);
            pipeline.variables.push(name.to_owned());
            pipeline.declares = sign == ":=";
        }

        while pipeline.commands.is_empty() || self.skip(Token::Sign("|")) {
            let mut command = Vec::new();
            while !matches!(self.peek(0), Some(Token::Sign("|" | ")" | "}}"))) {
                command.push(self.operand(depth)?);
            }
            if command.is_empty() {
                return self.fail("missing value for command");
            }
            pipeline.commands.push(command);
        }

        self.variables.extend(pipeline.variables.iter().cloned());
        Ok(pipeline)
    }

    fn operand(&mut self, depth: usize) -> Result<Operand, Error> {
        let token = self.take();
        let start = self.span.start;
        let (term, fields) = match token {
            Some(Token::Literal(value)) => (Term::Literal(value), ""),
            Some(Token::Word(word)) => {
                let (head, fields) = word.split_once('.').unwrap_or((word, ""));
                (self.term(head)?, fields)
            }
            Some(Token::Sign("(")) => {
                let nested = Term::Nested(self.pipeline(depth + 1)?);
                self.expect(Token::Sign(")"), "unclosed left paren")?;
                match self.tokens.last().cloned() {
                    Some((Token::Word(fields), span))
                        if fields.starts_with('.') && span.start == self.span.end =>
                    {
                        self.take();
                        (nested, fields)
                    }
                    _ => (nested, ""),
                }
            }
            Some(Token::Sign(sign)) => return self.fail(format!("unexpected {sign:?} in operand")),
            Some(Token::Text(_)) | None => unreachable!("the lexer ends every action"),
        };

        let fields =
            fields.split('.').filter(|field| !field.is_empty()).map(str::to_owned).collect();
        Ok(Operand { term, fields, span: start..self.span.end })
    }

    fn term(&self, word: &str) -> Result<Term, Error> {
        match word {
            "" => Ok(Term::Dot),
            "nil" => Ok(Term::Literal(Value::Null)),
            "define" | "template" | "block" | "call" | "html" | "js" => {
                self.fail(format!("{word} is not modelled by podlab"))
            }
            _ if self.variables.iter().any(|name| name == word) => {
                Ok(Term::Variable(word.to_owned()))
            }
            _ if word.starts_with('$') => self.fail(format!("undefined variable {word:?}")),
            _ if functions::NAMES.split(' ').any(|name| name == word) => {
                Ok(Term::Function(word.to_owned()))
            }
            _ => self.fail(format!("function {word:?} not defined")),
        }
    }
}
