//! Reads terms: literals, strings, arrays, objects, calls, and the paths that follow them.

use super::lexer::{Token, unescape};
use super::{CompileError, EMPTY, IDENTITY, Parsed, Parser, mistake, with_hint};
use crate::jq::builtins::{self, Operation};
use crate::jq::error::describe;
use crate::jq::program::{Node, NodeId};
use crate::json::{ReadError, Value, parse_number};

const FIELD_HINT: &str = "try .[\"field\"] instead of .field for unusually named fields";

impl Parser<'_> {
    pub(super) fn term(&mut self) -> Parsed {
        let mut term = self.primary()?;
        loop {
            term = if let Token::Field(name) = self.peek() {
                self.advance();
                let key = self.constant(name);
                self.index(term, key)
            } else if self.eat("[") {
                self.brackets(term)?
            } else if !self.eat(".") {
                return Ok(term);
            } else if self.eat("[") {
                self.brackets(term)?
            } else if self.starts_string() {
                let key = self.string()?;
                self.index(term, key)
            } else {
                return Err(self.unexpected("FORMAT or QQSTRING_START or '['"));
            };
        }
    }

    fn index(&mut self, target: NodeId, key: NodeId) -> NodeId {
        let is_optional = self.eat("?");
        self.add(Node::Index { target, key, is_optional })
    }

    /// What follows `target[`.
    fn brackets(&mut self, target: NodeId) -> Parsed {
        if self.eat("]") {
            let is_optional = self.eat("?");
            let iterate = self.add(Node::Iterate { is_optional });
            return Ok(self.pipe(target, iterate));
        }

        let has_start = self.peek() != Token::Symbol(":");
        let mut key = if has_start { self.expression()? } else { self.constant(Value::Null) };
        if self.eat(":") {
            let is_open = has_start && self.peek() == Token::Symbol("]");
            let end = if is_open { self.constant(Value::Null) } else { self.expression()? };
            let members = vec![self.constant("start"), key, self.constant("end"), end];
            key = self.object_of(members);
        }

        self.expect("]", "")?;
        Ok(self.index(target, key))
    }

    fn primary(&mut self) -> Parsed {
        let token = self.peek();
        let start = self.offset();
        match token {
            Token::Field(_) => return Ok(IDENTITY),
            Token::StringStart => return self.string(),
            Token::Format(_)
                if self.text.tokens[self.text.next + 1].token == Token::StringStart =>
            {
                return self.string();
            }
            Token::Symbol("." | ".." | "(" | "[" | "{")
            | Token::Keyword("break")
            | Token::Format(_)
            | Token::Number(_)
            | Token::Variable(_)
            | Token::Name(_) => self.advance(),
            _ => return Err(self.unexpected("")),
        }

        Ok(match token {
            Token::Symbol(".") => self.after_dot(start)?,
            Token::Symbol("..") => self.call("recurse", Vec::new(), start)?,
            Token::Symbol("(") => self.enclosed(")")?,
            Token::Symbol("[") => {
                let items = if self.eat("]") { EMPTY } else { self.enclosed("]")? };
                self.add(Node::Collect(items))
            }
            Token::Symbol(_) => self.object()?,
            Token::Format(name) => self.format(name),
            Token::Number(text) => {
                self.constant(parse_number(text).expect("the lexer read a number"))
            }
            Token::Variable(name) => self.variable(name, start),
            Token::Name(name) => match (name, self.arguments()?) {
                ("null", args) if args.is_empty() => self.constant(Value::Null),
                ("true" | "false", args) if args.is_empty() => self.constant(name == "true"),
                (_, args) => self.call(name, args, start)?,
            },
            _ => {
                let Token::Variable(label) = self.peek() else {
                    let hint = "break requires a label to break to";
                    return Err(with_hint(self.unexpected("BINDING"), hint, start));
                };
                self.advance();
                self.break_to(label, start)
            }
        })
    }

    fn after_dot(&mut self, start: usize) -> Parsed {
        if self.starts_string() {
            let key = self.string()?;
            return Ok(self.index(IDENTITY, key));
        }

        match self.peek() {
            Token::Name(_) => self.advance(),
            Token::Invalid | Token::Number(_) | Token::Variable(_) | Token::Symbol("(" | "{") => {}
            _ => return Ok(IDENTITY),
        }
        Err(with_hint(self.unexpected(""), FIELD_HINT, start))
    }

    fn enclosed(&mut self, closing: &str) -> Parsed {
        let inner = self.expression()?;
        self.expect(closing, "")?;
        Ok(inner)
    }

    fn arguments(&mut self) -> Parsed<Vec<NodeId>> {
        let mut args = Vec::new();
        if self.eat("(") {
            while args.is_empty() || self.eat(";") {
                args.push(self.expression()?);
            }
            self.expect(")", "';' or ')'")?;
        }
        Ok(args)
    }

    fn format(&mut self, name: &str) -> NodeId {
        let name = self.constant(name);
        self.apply("format", vec![name])
    }

    fn starts_string(&self) -> bool {
        matches!(self.peek(), Token::StringStart | Token::Format(_))
    }

    fn string(&mut self) -> Parsed {
        let mut format = "text";
        if let Token::Format(name) = self.peek() {
            format = name;
            self.advance();
        }
        if self.peek() != Token::StringStart {
            return Err(self.unexpected("QQSTRING_START"));
        }

        let mut parts = Vec::new();
        loop {
            self.advance();
            parts.push(match self.peek() {
                Token::StringEnd => break,
                Token::Text(text) => self.constant(text),
                Token::Escapes(escapes) => match unescape(escapes) {
                    Ok(text) => self.constant(text),
                    Err(ReadError::Syntax(message)) => return Err(mistake(message, self.offset())),
                    Err(ReadError::Refused(refusal)) => return Err(CompileError::Refused(refusal)),
                },
                Token::InterpolationStart => self.interpolation(format)?,
                _ => {
                    return Err(
                        self.unexpected("QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END")
                    );
                }
            });
        }
        self.advance();

        Ok(match parts[..] {
            [only] => only,
            _ => self.add(Node::Apply { operation: Operation::Build(builtins::text), args: parts }),
        })
    }

    /// Stops at the closing parenthesis.
    fn interpolation(&mut self, format: &str) -> Parsed {
        self.advance();
        let value = self.expression()?;
        if self.peek() != Token::InterpolationEnd {
            return Err(self.unexpected(""));
        }
        let format = self.format(format);
        Ok(self.pipe(value, format))
    }

    /// What follows `{`.
    fn object(&mut self) -> Parsed {
        let mut members = Vec::new();
        while !self.eat("}") {
            members.extend(self.member()?);
            if !self.eat(",") {
                self.expect("}", "'}'")?;
                break;
            }
        }
        Ok(self.object_of(members))
    }

    /// A key and its value.
    fn member(&mut self) -> Parsed<[NodeId; 2]> {
        let first = self.peek();
        if let Token::Variable(name) = first {
            let variable = self.variable(name, self.offset());
            self.advance();
            let has_value = self.eat(":");
            return Ok(if has_value {
                [variable, self.member_value()?]
            } else {
                [self.constant(name), variable]
            });
        }

        let key = self.object_key()?;
        if self.eat(":") {
            Ok([key, self.member_value()?])
        } else if first == Token::Symbol("(") {
            Err(self.unexpected("':'"))
        } else {
            Ok([key, self.add(Node::Index { target: IDENTITY, key, is_optional: false })])
        }
    }

    pub(super) fn object_key(&mut self) -> Parsed {
        let start = self.offset();

        if let Token::Name(name) | Token::Keyword(name) = self.peek() {
            self.advance();
            Ok(self.constant(name))
        } else if self.starts_string() {
            self.string()
        } else if self.eat("(") {
            let key = self.enclosed(")")?;
            match &self.nodes[key.0] {
                Node::Constant(value) if value.as_str().is_none() => {
                    Err(mistake(format!("Cannot use {} as object key", describe(value)), start))
                }
                _ => Ok(key),
            }
        } else {
            let mut rest = self.text.tokens[self.text.next..].iter().map(|it| it.token);
            let stop = rest.find(|token| matches!(token, Token::Symbol(":" | "," | "}")));
            let error = self.unexpected("");
            Err(if stop == Some(Token::Symbol(":")) {
                with_hint(error, "May need parentheses around object key expression", start)
            } else {
                error
            })
        }
    }

    /// Without parentheses, a value is only terms, pipes and minus signs.
    fn member_value(&mut self) -> Parsed {
        let mut value = self.nested(Self::signed_term)?;
        while self.eat("|") {
            let next = self.nested(Self::signed_term)?;
            value = self.pipe(value, next);
        }
        Ok(value)
    }

    fn signed_term(&mut self) -> Parsed {
        if !self.eat("-") {
            return self.term();
        }
        let operand = self.nested(Self::signed_term)?;
        Ok(self.negate(operand))
    }
}
