//! The awk expression parser, from the lowest precedence to the highest.

use super::ast::{Expression, Lvalue, Operator, Source};
use super::lexer::{Token, is_builtin};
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

const INCREMENTS: [(&str, f64); 2] = [("++", 1.0), ("--", -1.0)];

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
            return Ok(Expression::Assign(place.clone(), *operator, Box::new(self.expression()?)));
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
        Ok(Expression::Conditional(
            Box::new(condition),
            Box::new(yes),
            Box::new(self.expression()?),
        ))
    }

    fn logical_or(&mut self) -> ParseResult<Expression> {
        let mut left = self.logical_and()?;
        while self.eat("||") {
            self.count_link()?;
            self.skip_newlines();
            left = Expression::Or(Box::new(left), Box::new(self.logical_and()?));
        }
        Ok(left)
    }

    fn logical_and(&mut self) -> ParseResult<Expression> {
        let mut left = self.membership()?;
        while self.eat("&&") {
            self.count_link()?;
            self.skip_newlines();
            left = Expression::And(Box::new(left), Box::new(self.membership()?));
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
                text: Box::new(text),
                pattern: Box::new(self.comparison()?),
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
        Ok(Expression::Binary(*operator, Box::new(left), Box::new(self.pipe_getline()?)))
    }

    /// `command | getline`
    fn pipe_getline(&mut self) -> ParseResult<Expression> {
        let mut left = self.concatenation()?;
        while self.is_at("|") && *self.peek_second() == Token::Symbol("getline") {
            self.count_link()?;
            self.next();
            self.next();
            left = Expression::Getline(Source::Command(Box::new(left)), self.getline_target()?);
        }
        Ok(left)
    }

    pub(super) fn concatenation(&mut self) -> ParseResult<Expression> {
        let mut left = self.sum()?;
        while self.starts_operand() {
            self.count_link()?;
            left = Expression::Binary(Operator::Concatenate, Box::new(left), Box::new(self.sum()?));
        }
        Ok(left)
    }

    /// Concatenation has no operator. A `+` or `-` does not count: `a -1` is a subtraction.
    fn starts_operand(&self) -> bool {
        match self.peek() {
            Token::Number(_) | Token::Text(_) | Token::Name(_) | Token::Regex(_) => true,
            Token::Symbol(symbol) => {
                ["$", "(", "!", "++", "--"].contains(symbol) || is_builtin(symbol)
            }
            Token::Newline | Token::End => false,
        }
    }

    /// A chain of operators that group to the left. `tighter` parses their operands.
    fn binary(
        &mut self,
        operators: &[(&str, Operator)],
        tighter: fn(&mut Self) -> ParseResult<Expression>,
    ) -> ParseResult<Expression> {
        let mut left = tighter(self)?;
        while let Some((_, operator)) = operators.iter().find(|(symbol, _)| self.is_at(symbol)) {
            self.count_link()?;
            self.next();
            left = Expression::Binary(*operator, Box::new(left), Box::new(tighter(self)?));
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
                return Ok(wrap(Box::new(self.nested(Self::unary_expression)?)));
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
            Box::new(base),
            Box::new(self.nested(Self::unary_expression)?),
        ))
    }

    fn increment(&mut self) -> ParseResult<Expression> {
        if let Some(increment) = self.prefix_increment()? {
            return Ok(increment);
        }

        let value = self.primary()?;
        if let Expression::Lvalue(place) = &value
            && let Some(by) = self.eat_increment()
        {
            return Ok(Expression::Increment { place: place.clone(), by, is_prefix: false });
        }
        Ok(value)
    }

    /// `++x` or `--x`, if one comes next.
    fn prefix_increment(&mut self) -> ParseResult<Option<Expression>> {
        let Some(by) = self.eat_increment() else { return Ok(None) };
        let Expression::Lvalue(place) = self.primary()? else { return Err(self.syntax_error()) };
        Ok(Some(Expression::Increment { place, by, is_prefix: true }))
    }

    /// Takes `++` or `--`, and returns what it adds.
    fn eat_increment(&mut self) -> Option<f64> {
        INCREMENTS.into_iter().find(|(symbol, _)| self.eat(symbol)).map(|(_, by)| by)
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
                Ok(Expression::Lvalue(Lvalue::Field(Box::new(index))))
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
                    Source::File(Box::new(self.nested(Self::increment)?))
                } else {
                    Source::Input
                };
                Ok(Expression::Getline(source, place))
            }
            Token::Symbol(function) if is_builtin(function) => {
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
        if let Some(increment) = self.prefix_increment()? {
            return Ok(increment);
        }
        if self.eat("-") {
            return Ok(Expression::Minus(Box::new(self.nested(Self::field_index)?)));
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
