//! Reads what binds variables: `as`, `reduce` and `foreach`, with their patterns.

use super::lexer::Token;
use super::names::Definition;
use super::{IDENTITY, Level, Parsed, Parser};
use crate::jq::builtins::{self, Operation};
use crate::jq::program::{Node, NodeId, Pattern, Patterns};

/// Patterns whose variables are not in scope yet.
struct Unbound<'a> {
    patterns: Patterns,
    names: Vec<&'a str>,
}

impl<'a> Parser<'a> {
    /// What follows `source as`.
    pub(super) fn binding(&mut self, source: NodeId) -> Parsed {
        let Unbound { patterns, names } = self.patterns()?;
        self.expect("|", "'|'")?;
        let body = self.expression_with(&names)?;
        Ok(self.add(Node::Bind { source, patterns, body }))
    }

    /// What follows `reduce` or `foreach`.
    pub(super) fn fold(&mut self, is_foreach: bool) -> Parsed {
        let source = self.term()?;
        self.expect("as", "FIELD or as or '.' or '['")?;
        let Unbound { patterns, names } = self.patterns()?;

        self.expect("(", "'('")?;
        let init = self.expression()?;
        self.expect(";", "")?;
        let update = self.expression_with(&names)?;
        let extract = if is_foreach && self.eat(";") {
            Some(self.expression_with(&names)?)
        } else {
            is_foreach.then_some(IDENTITY)
        };
        self.expect(")", "")?;

        Ok(self.add(Node::Fold { source, patterns, init, update, extract }))
    }

    fn expression_with(&mut self, variables: &[&'a str]) -> Parsed {
        self.nested(|parser| {
            for name in variables {
                parser.declare(Definition::Variable(name))?;
            }
            parser.operators(Level::Pipe)
        })
    }

    fn patterns(&mut self) -> Parsed<Unbound<'a>> {
        if let Token::Variable(name) = self.peek()
            && self.text.tokens[self.text.next + 1].token != Token::Symbol("?//")
        {
            self.advance();
            return Ok(Unbound { patterns: Patterns::Variable, names: vec![name] });
        }

        let mut names = Vec::new();
        let mut alternatives = Vec::new();
        loop {
            let mut own = Vec::new();
            let parts = self.pattern(&mut own)?;
            let variables = own.into_iter().map(|name| position_in(&mut names, name)).collect();
            alternatives.push(Pattern { parts, variables });
            if !self.eat("?//") {
                break;
            }
        }
        Ok(Unbound {
            patterns: Patterns::Destructure { variables: names.len(), alternatives },
            names,
        })
    }

    /// Compiles a pattern to a filter that gives one value for each name that it adds to `names`.
    fn pattern(&mut self, names: &mut Vec<&'a str>) -> Parsed {
        let mut parts = Vec::new();

        if let Token::Variable(name) = self.peek() {
            self.advance();
            names.push(name);
            return Ok(self.add(Node::Collect(IDENTITY)));
        } else if self.eat("[") {
            while parts.is_empty() || self.eat(",") {
                let index = self.constant(parts.len());
                let element = self.nested(|parser| parser.pattern(names))?;
                parts.push(self.part_at(index, element));
            }
            self.expect("]", "',' or ']'")?;
        } else if self.eat("{") {
            while parts.is_empty() || self.eat(",") {
                self.nested(|parser| parser.member_pattern(names, &mut parts))?;
            }
            self.expect("}", "',' or '}'")?;
        } else {
            return Err(self.unexpected("BINDING or '[' or '{'"));
        }

        parts.reverse();
        Ok(self.add(Node::Apply { operation: Operation::Build(builtins::parts), args: parts }))
    }

    fn member_pattern(&mut self, names: &mut Vec<&'a str>, parts: &mut Vec<NodeId>) -> Parsed<()> {
        let key = if let Token::Variable(name) = self.peek() {
            let key = self.constant(name);
            let whole = self.pattern(names)?;
            parts.push(self.part_at(key, whole));
            if self.peek() != Token::Symbol(":") {
                return Ok(());
            }
            key
        } else {
            self.object_key()?
        };

        self.expect(":", "':'")?;
        let member = self.pattern(names)?;
        parts.push(self.part_at(key, member));
        Ok(())
    }

    fn part_at(&mut self, key: NodeId, pattern: NodeId) -> NodeId {
        let part = self.add(Node::Index { target: IDENTITY, key, is_optional: false });
        self.pipe(part, pattern)
    }
}

/// Adds the name if it is new.
fn position_in<'a>(names: &mut Vec<&'a str>, name: &'a str) -> usize {
    names.iter().position(|other| *other == name).unwrap_or_else(|| {
        names.push(name);
        names.len() - 1
    })
}
