//! The awk expression parser, from the lowest precedence to the highest.

use super::ast::{Expression, Lvalue, Operator, Source};
use super::lexer::{BUILTINS, Token};
use super::parse::{ParseResult, Parser};

const ASSIGNMENTS: &[(&str, Option<Operator>)] = &[
    ("=", None),
    ("+=", Some(Operator::Add)),
    ("-=", Some(Operator::Subtract)),
    ("*=", Some(Operator::Multiply)),
    ("/=", Some(Operator::Divide)),
    ("%=", Some(Operator::Remainder)),
    ("^=", Some(Operator::Power)),
];

const COMPARISONS: &[(&str, Operator)] = &[
    ("<=", Operator::LessOrEqual),
    ("<", Operator::Less),
    ("==", Operator::Equal),
    ("!=", Operator::NotEqual),
    (">=", Operator::GreaterOrEqual),
    (">", Operator::Greater),
];

const SUMS: &[(&str, Operator)] = &[("+", Operator::Add), ("-", Operator::Subtract)];
const PRODUCTS: &[(&str, Operator)] =
    &[("*", Operator::Multiply), ("/", Operator::Divide), ("%", Operator::Remainder)];

fn boxed<T>(value: T) -> Box<T> {
    Box::new(value)
}

impl Parser {
    pub(super) fn expression(&mut self) -> ParseResult<Expression> {
        self.nested(Self::assignment)
    }

    fn assignment(&mut self) -> ParseResult<Expression> {
        let left = self.conditional()?;
        if let Expression::Lvalue(place) = &left
            && let Some((_, operator)) = ASSIGNMENTS.iter().find(|(symbol, _)| self.is_at(symbol))
        {
            self.next();
            self.skip_newlines();
            return Ok(Expression::Assign(place.clone(), *operator, boxed(self.expression()?)));
        }
        Ok(left)
    }

    fn conditional(&mut self) -> ParseResult<Expression> {
        let condition = self.logical_or()?;
        if !self.eat("?") {
            return Ok(condition);
        }

        self.skip_newlines();
        let yes = self.expression()?;
        self.skip_newlines();
        self.expect_symbol(":")?;
        self.skip_newlines();
        Ok(Expression::Conditional(boxed(condition), boxed(yes), boxed(self.expression()?)))
    }

    fn logical_or(&mut self) -> ParseResult<Expression> {
        let mut left = self.logical_and()?;
        while self.eat("||") {
            self.count_link()?;
            self.skip_newlines();
            left = Expression::Or(boxed(left), boxed(self.logical_and()?));
        }
        Ok(left)
    }

    fn logical_and(&mut self) -> ParseResult<Expression> {
        let mut left = self.membership()?;
        while self.eat("&&") {
            self.count_link()?;
            self.skip_newlines();
            left = Expression::And(boxed(left), boxed(self.membership()?));
        }
        Ok(left)
    }

    fn membership(&mut self) -> ParseResult<Expression> {
        let mut left = self.matching()?;
        while self.eat("in") {
            self.count_link()?;
            let keys = match left {
                Expression::Group(keys) => keys,
                other => vec![other],
            };
            left = Expression::In(keys, self.name()?);
        }
        Ok(left)
    }

    fn matching(&mut self) -> ParseResult<Expression> {
        let mut text = self.comparison()?;
        while self.is_at("~") || self.is_at("!~") {
            self.count_link()?;
            let is_negated = self.is_at("!~");
            self.next();
            text = Expression::Match {
                is_negated,
                text: boxed(text),
                pattern: boxed(self.comparison()?),
            };
        }
        Ok(text)
    }

    fn comparison(&mut self) -> ParseResult<Expression> {
        let left = self.pipe_getline()?;
        let found = COMPARISONS
            .iter()
            .find(|(symbol, _)| self.is_at(symbol) && !(*symbol == ">" && self.is_printing));
        let Some((_, operator)) = found else { return Ok(left) };
        self.next();
        Ok(Expression::Binary(*operator, boxed(left), boxed(self.pipe_getline()?)))
    }

    /// `command | getline`
    fn pipe_getline(&mut self) -> ParseResult<Expression> {
        let mut left = self.concatenation()?;
        while self.is_at("|") && *self.peek_second() == Token::Symbol("getline") {
            self.count_link()?;
            self.next();
            self.next();
            left = Expression::Getline(Source::Command(boxed(left)), self.getline_target()?);
        }
        Ok(left)
    }

    pub(super) fn concatenation(&mut self) -> ParseResult<Expression> {
        let mut left = self.sum()?;
        while self.starts_operand() {
            self.count_link()?;
            left = Expression::Binary(Operator::Concatenate, boxed(left), boxed(self.sum()?));
        }
        Ok(left)
    }

    fn starts_operand(&self) -> bool {
        match self.peek() {
            Token::Number(_) | Token::Text(_) | Token::Name(_) | Token::Regex(_) => true,
            Token::Symbol(symbol) => {
                ["$", "(", "!", "++", "--"].contains(symbol) || BUILTINS.contains(symbol)
            }
            Token::Newline | Token::End => false,
        }
    }

    fn binary(
        &mut self,
        operators: &[(&str, Operator)],
        tighter: fn(&mut Self) -> ParseResult<Expression>,
    ) -> ParseResult<Expression> {
        let mut left = tighter(self)?;
        while let Some((_, operator)) = operators.iter().find(|(symbol, _)| self.is_at(symbol)) {
            self.count_link()?;
            self.next();
            left = Expression::Binary(*operator, boxed(left), boxed(tighter(self)?));
        }
        Ok(left)
    }

    fn sum(&mut self) -> ParseResult<Expression> {
        self.binary(SUMS, |parser| parser.binary(PRODUCTS, Self::unary_expression))
    }

    fn unary_expression(&mut self) -> ParseResult<Expression> {
        for (symbol, wrap) in [
            ("!", Expression::Not as fn(_) -> _),
            ("-", Expression::Minus as fn(_) -> _),
            ("+", Expression::Plus as fn(_) -> _),
        ] {
            if self.eat(symbol) {
                return Ok(wrap(boxed(self.nested(Self::unary_expression)?)));
            }
        }
        self.power()
    }

    fn power(&mut self) -> ParseResult<Expression> {
        let base = self.increment()?;
        if !self.eat("^") {
            return Ok(base);
        }
        // Allows `2 ^ -1`. Right-associative: `2 ^ 3 ^ 2` is `2 ^ 9`.
        Ok(Expression::Binary(
            Operator::Power,
            boxed(base),
            boxed(self.nested(Self::unary_expression)?),
        ))
    }

    fn increment(&mut self) -> ParseResult<Expression> {
        for (symbol, by) in [("++", 1.0), ("--", -1.0)] {
            if self.eat(symbol) {
                let Expression::Lvalue(place) = self.primary()? else {
                    return Err(self.syntax_error());
                };
                return Ok(Expression::Increment { place, by, is_prefix: true });
            }
        }

        let value = self.primary()?;
        if let Expression::Lvalue(place) = &value {
            for (symbol, by) in [("++", 1.0), ("--", -1.0)] {
                if self.eat(symbol) {
                    return Ok(Expression::Increment {
                        place: place.clone(),
                        by,
                        is_prefix: false,
                    });
                }
            }
        }
        Ok(value)
    }

    fn primary(&mut self) -> ParseResult<Expression> {
        let is_called = self.precedes_paren();
        match self.peek().clone() {
            Token::Number(number) => Ok(self.consume_as(Expression::Number(number))),
            Token::Text(text) => Ok(self.consume_as(Expression::Text(text))),
            Token::Regex(pattern) => Ok(self.consume_as(Expression::Regex(pattern))),
            Token::Name(name) => {
                self.next();
                // A call has no space before its parenthesis; `f (x)` is a concatenation.
                if is_called {
                    self.expect_symbol("(")?;
                    return Ok(Expression::Call(name, self.expression_list(")")?));
                }
                if self.eat("[") {
                    return Ok(Expression::Lvalue(Lvalue::Element(
                        name,
                        self.expression_list("]")?,
                    )));
                }
                Ok(Expression::Lvalue(Lvalue::Name(name)))
            }
            Token::Symbol("$") => {
                self.next();
                let index = self.nested(Self::field_index)?;
                Ok(Expression::Lvalue(Lvalue::Field(boxed(index))))
            }
            Token::Symbol("(") => {
                self.next();
                let mut group = self.expression_list(")")?;
                match group.len() {
                    0 => Err(self.syntax_error()),
                    1 => Ok(group.remove(0)),
                    _ => Ok(Expression::Group(group)),
                }
            }
            Token::Symbol("getline") => {
                self.next();
                let place = self.getline_target()?;
                let source = if self.eat("<") {
                    Source::File(boxed(self.nested(Self::increment)?))
                } else {
                    Source::Input
                };
                Ok(Expression::Getline(source, place))
            }
            Token::Symbol(function) if BUILTINS.contains(&function) => {
                self.next();
                let arguments = if self.eat("(") { self.expression_list(")")? } else { Vec::new() };
                // Only `length` may be used without parentheses.
                if !is_called && arguments.is_empty() && function != "length" {
                    return Err(self.syntax_error());
                }
                Ok(Expression::Builtin(function, arguments))
            }
            _ => Err(self.syntax_error()),
        }
    }

    fn consume_as(&mut self, value: Expression) -> Expression {
        self.next();
        value
    }

    /// `$NF`, `$i++` (which is `($i)++`), `$(n + 1)`, `$-1`
    fn field_index(&mut self) -> ParseResult<Expression> {
        for (symbol, by) in [("++", 1.0), ("--", -1.0)] {
            if self.eat(symbol) {
                let Expression::Lvalue(place) = self.primary()? else {
                    return Err(self.syntax_error());
                };
                return Ok(Expression::Increment { place, by, is_prefix: true });
            }
        }
        if self.eat("-") {
            return Ok(Expression::Minus(boxed(self.nested(Self::field_index)?)));
        }
        self.primary()
    }

    /// The optional lvalue after `getline`.
    fn getline_target(&mut self) -> ParseResult<Option<Lvalue>> {
        if !matches!(self.peek(), Token::Name(_) | Token::Symbol("$")) {
            return Ok(None);
        }
        match self.primary()? {
            Expression::Lvalue(place) => Ok(Some(place)),
            _ => Err(self.syntax_error()),
        }
    }
}
