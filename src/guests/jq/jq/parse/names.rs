//! Defines and resolves the names of functions, parameters, variables and labels.

use super::lexer::Token;
use super::{CompileError, EMPTY, Mistake, Parsed, Parser, Text};
use crate::jq::builtins;
use crate::jq::program::{Node, NodeId, Patterns};
use crate::json::Value;
use crate::limits::Refusal;

/// The builtins that are written in jq. Each is compiled when a filter first names it.
const PRELUDE: &str = include_str!("../prelude.jq");
/// Names in scope at once. Looking one up takes time in proportion.
const NAMES_MAX: usize = 1_000;
/// Unknown names that are reported, each with its whole line.
const REPORTED_MAX: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Definition<'a> {
    Variable(&'a str),
    Label(&'a str),
    Parameter(&'a str),
    /// The only kind that needs no binding at run time.
    Function {
        name: &'a str,
        arity: usize,
        body: NodeId,
    },
}

/// A definition in the prelude.
pub(in crate::jq) struct Signature {
    pub(in crate::jq) name: &'static str,
    pub(in crate::jq) arity: usize,
    /// What follows `def`.
    source: &'static str,
}

pub(in crate::jq) fn prelude_signatures() -> impl Iterator<Item = Signature> {
    PRELUDE.split("\ndef ").skip(1).map(|source| {
        let head = source.split(':').next().unwrap_or(source);
        match head.split_once('(') {
            Some((name, list)) => Signature { name, arity: list.split(';').count(), source },
            None => Signature { name: head, arity: 0, source },
        }
    })
}

impl<'a> Parser<'a> {
    pub(super) fn declare(&mut self, definition: Definition<'a>) -> Parsed<()> {
        if self.text.names.len() >= NAMES_MAX {
            return Err(CompileError::Refused(Refusal::ExpressionDepth));
        }
        self.text.names.push(definition);
        Ok(())
    }

    /// Reads what follows `def`, and leaves the function in scope.
    pub(super) fn define(&mut self) -> Parsed<()> {
        let Token::Name(name) = self.peek() else { return Err(self.unexpected("IDENT")) };
        self.advance();
        let parameters = self.parameters()?;

        // The function can call itself, so it needs its place before it is read.
        let body = self.add(Node::Empty);
        self.declare(Definition::Function { name, arity: parameters.len(), body })?;
        let read = self.nested(|parser| parser.function_body(&parameters))?;
        self.nodes[body.0] = self.nodes[read.0].clone();

        self.expect(";", "")
    }

    fn parameters(&mut self) -> Parsed<Vec<Token<'a>>> {
        let mut parameters = Vec::new();
        if !self.eat("(") {
            return self.expect(":", "':' or '('").map(|()| parameters);
        }

        loop {
            if !matches!(self.peek(), Token::Name(_) | Token::Variable(_)) {
                return Err(self.unexpected("IDENT or BINDING"));
            }
            parameters.push(self.peek());
            self.advance();
            if !self.eat(";") {
                break;
            }
        }
        self.expect(")", "';' or ')'")?;
        self.expect(":", "':'").map(|()| parameters)
    }

    /// `def f($a): body` is `def f(a): a as $a | body`.
    fn function_body(&mut self, parameters: &[Token<'a>]) -> Parsed {
        for parameter in parameters {
            if let Token::Name(name) | Token::Variable(name) = parameter {
                self.declare(Definition::Parameter(name))?;
            }
        }

        let mut sources = Vec::new();
        for (index, parameter) in parameters.iter().enumerate() {
            if let Token::Variable(name) = parameter {
                let hops = parameters.len() - 1 - index + sources.len();
                sources.push(self.add(Node::Parameter(hops)));
                self.declare(Definition::Variable(name))?;
            }
        }

        let mut body = self.expression()?;
        for source in sources.into_iter().rev() {
            body = self.add(Node::Bind { source, patterns: Patterns::Variable, body });
        }
        Ok(body)
    }

    /// What is in scope, innermost first, each with the number of bindings made since.
    fn scope(&self) -> impl Iterator<Item = (Definition<'a>, usize)> {
        self.text.names.iter().rev().scan(0, |hops, definition| {
            let found = (*definition, *hops);
            *hops += usize::from(!matches!(definition, Definition::Function { .. }));
            Some(found)
        })
    }

    fn bound(&mut self, wanted: Definition<'a>) -> Option<NodeId> {
        let (_, hops) = self.scope().find(|(definition, _)| *definition == wanted)?;
        Some(self.add(Node::Variable(hops)))
    }

    fn undefined(&mut self, name: &str, offset: usize) -> NodeId {
        if self.undefined.len() < REPORTED_MAX {
            self.undefined.push(Mistake { message: format!("{name} is not defined"), offset });
        }
        EMPTY
    }

    pub(super) fn variable(&mut self, name: &'a str, offset: usize) -> NodeId {
        if name == "__loc__" {
            let line = self.text.source[..offset].matches('\n').count() + 1;
            return self
                .constant(Value::object(&[("file", "<top-level>".into()), ("line", line.into())]));
        }

        match (self.bound(Definition::Variable(name)), self.globals.get(name)) {
            (Some(variable), _) => variable,
            (None, Some(value)) => self.constant(value.clone()),
            (None, None) => self.undefined(&format!("${name}"), offset),
        }
    }

    pub(super) fn break_to(&mut self, label: &'a str, offset: usize) -> NodeId {
        let Some(value) = self.bound(Definition::Label(label)) else {
            return self.undefined(&format!("$*label-{label}"), offset);
        };
        let throw = self.apply("error", Vec::new());
        self.pipe(value, throw)
    }

    pub(super) fn call(&mut self, wanted: &'a str, args: Vec<NodeId>, offset: usize) -> Parsed {
        let own = self.scope().find_map(|(definition, hops)| match definition {
            Definition::Parameter(name) if name == wanted && args.is_empty() => {
                Some(Node::Parameter(hops))
            }
            Definition::Function { name, arity, body } if name == wanted && arity == args.len() => {
                Some(Node::Call { body, hops: Some(hops), args: args.clone() })
            }
            _ => None,
        });

        let node = match (own, wanted, args.as_slice()) {
            (Some(node), ..) => node,
            (None, "empty", []) => Node::Empty,
            (None, "path", [paths]) => Node::Path(*paths),
            _ => match builtins::find(wanted, args.len()) {
                Some(operation) => Node::Apply { operation, args },
                None => match self.prelude_function(wanted, args.len())? {
                    Some(body) => Node::Call { body, hops: None, args },
                    None => return Ok(self.undefined(&format!("{wanted}/{}", args.len()), offset)),
                },
            },
        };
        Ok(self.add(node))
    }

    pub(super) fn call_prelude(&mut self, name: &'a str, args: Vec<NodeId>) -> Parsed {
        let body = self.prelude_function(name, args.len())?.expect("the prelude defines it");
        Ok(self.add(Node::Call { body, hops: None, args }))
    }

    fn prelude_function(&mut self, wanted: &str, args: usize) -> Parsed<Option<NodeId>> {
        for definition in &self.prelude {
            if let Definition::Function { name, arity, body } = *definition
                && name == wanted
                && arity == args
            {
                return Ok(Some(body));
            }
        }

        let signature = prelude_signatures().find(|it| it.name == wanted && it.arity == args);
        let Some(signature) = signature else { return Ok(None) };

        let interrupted = std::mem::replace(&mut self.text, Text::new(signature.source));
        self.define()?;
        let mut finished = std::mem::replace(&mut self.text, interrupted);
        self.prelude.append(&mut finished.names);
        self.prelude_function(wanted, args)
    }
}
