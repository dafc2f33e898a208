//! The PromQL parser.
//!
//! Models `promql/parser`. Error messages are podlab's own, with the position in Prometheus's
//! format (`1:7: parse error: …`).

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::image::spec::parse_duration;

use super::function;
use super::query::{Aggregate, Binary, Group, Matcher, Operator, Query};
use super::series::NAME;

const AGGREGATIONS: [&str; 6] = ["sum", "avg", "min", "max", "count", "topk"];
/// Maximum nesting depth of a query.
const DEPTH_MAX: usize = 50;

#[derive(Clone, Debug, PartialEq)]
enum Token {
    Identifier(String),
    Number(f64),
    Duration(SimDuration),
    Text(String),
    Symbol(&'static str),
}

/// Longer symbols first, so that they win over their prefixes.
const SYMBOLS: [&str; 22] = [
    "=~", "!~", "==", "!=", ">=", "<=", "=", ">", "<", "+", "-", "*", "/", "%", "(", ")", "{", "}",
    "[", "]", ",", ":",
];

/// Parses a query. Errors start with line and column.
pub fn parse(text: &str) -> Result<Query, String> {
    let tokens = tokenize(text)?;
    let mut parser = Parser { text, tokens, next: 0, depth: 0 };
    let query = parser.binary(0)?;
    match parser.tokens.get(parser.next) {
        None => Ok(query),
        Some((at, token)) => {
            Err(error(text, *at, &format!("unexpected {}", describe_token(token))))
        }
    }
}

fn error(text: &str, at: usize, message: &str) -> String {
    let before = text.get(..at).unwrap_or(text);
    let line = before.matches('\n').count() + 1;
    let column = before.rsplit('\n').next().map_or(0, |last| last.chars().count()) + 1;
    format!("{line}:{column}: parse error: {message}")
}

fn describe_token(token: &Token) -> String {
    match token {
        Token::Identifier(word) => format!("identifier \"{word}\""),
        Token::Number(number) => format!("number \"{number}\""),
        Token::Duration(_) => "duration".to_owned(),
        Token::Text(text) => format!("string \"{text}\""),
        Token::Symbol(symbol) => format!("\"{symbol}\""),
    }
}

/// The tokens, each with its offset in the text.
fn tokenize(text: &str) -> Result<Vec<(usize, Token)>, String> {
    let mut tokens = Vec::new();
    let mut at = 0;
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        if first.is_whitespace() {
            at += first.len_utf8();
        } else if first == '#' {
            at += length_while(rest, |c| c != '\n');
        } else if first.is_ascii_alphabetic() || first == '_' {
            // Colons are for the names of recording rules, such as `job:errors:rate5m`.
            let length = length_while(rest, |c| c.is_ascii_alphanumeric() || c == '_' || c == ':');
            tokens.push((at, Token::Identifier(rest[..length].to_owned())));
            at += length;
        } else if first.is_ascii_digit() || first == '.' {
            let length = length_while(rest, |c| c.is_ascii_alphanumeric() || c == '.');
            let word = &rest[..length];
            let Some(token) = number_or_duration(word) else {
                return Err(error(text, at, &format!("bad number or duration syntax: {word:?}")));
            };
            tokens.push((at, token));
            at += length;
        } else if matches!(first, '"' | '\'' | '`') {
            // Escapes are not read: a string ends at the next quote of its kind.
            let Some(length) = rest[1..].find(first) else {
                return Err(error(text, at, "unterminated quoted string"));
            };
            tokens.push((at, Token::Text(rest[1..=length].to_owned())));
            at += length + 2;
        } else {
            let symbol = SYMBOLS.into_iter().find(|symbol| rest.starts_with(symbol));
            let symbol = symbol
                .ok_or_else(|| error(text, at, &format!("unexpected character: '{first}'")))?;
            tokens.push((at, Token::Symbol(symbol)));
            at += symbol.len();
        }
    }
    Ok(tokens)
}

fn length_while(text: &str, is_part: fn(char) -> bool) -> usize {
    text.find(|c| !is_part(c)).unwrap_or(text.len())
}

fn number_or_duration(word: &str) -> Option<Token> {
    if let Ok(number) = word.parse() {
        return Some(Token::Number(number));
    }
    // Unlike in the catalogue, every number of a duration needs a unit.
    let has_unit = word.ends_with(|c: char| c.is_ascii_alphabetic());
    parse_duration(word).filter(|_| has_unit).map(Token::Duration)
}

struct Parser<'a> {
    text: &'a str,
    tokens: Vec<(usize, Token)>,
    next: usize,
    depth: usize,
}

impl Parser<'_> {
    fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.next).map(|(_, token)| token)
    }

    /// An error at the next token, or at the end of the text.
    fn fail<T>(&self, message: &str) -> Result<T, String> {
        let at = self.tokens.get(self.next).map_or(self.text.len(), |(at, _)| *at);
        Err(error(self.text, at, message))
    }

    fn eat(&mut self, symbol: &'static str) -> bool {
        let is_match = self.peek() == Some(&Token::Symbol(symbol));
        self.next += usize::from(is_match);
        is_match
    }

    fn expect(&mut self, symbol: &'static str) -> Result<(), String> {
        if self.eat(symbol) {
            return Ok(());
        }
        let found = self.peek().map_or_else(|| "end of input".to_owned(), describe_token);
        self.fail(&format!("unexpected {found}, expected \"{symbol}\""))
    }

    fn eat_keyword(&mut self, wanted: &str) -> bool {
        let is_match = matches!(self.peek(), Some(Token::Identifier(word)) if word == wanted);
        self.next += usize::from(is_match);
        is_match
    }

    /// The next token as a binary operator. It is not consumed.
    fn operator(&self) -> Option<Operator> {
        Some(match self.peek()? {
            Token::Identifier(word) => match word.as_str() {
                "or" => Operator::Or,
                "and" => Operator::And,
                "unless" => Operator::Unless,
                _ => return None,
            },
            Token::Symbol(symbol) => match *symbol {
                "==" => Operator::Equal,
                "!=" => Operator::NotEqual,
                ">" => Operator::Greater,
                "<" => Operator::Less,
                ">=" => Operator::GreaterOrEqual,
                "<=" => Operator::LessOrEqual,
                "+" => Operator::Add,
                "-" => Operator::Subtract,
                "*" => Operator::Multiply,
                "/" => Operator::Divide,
                "%" => Operator::Modulo,
                _ => return None,
            },
            _ => return None,
        })
    }

    /// Precedence climbing: consumes operators that bind more tightly than `min_precedence`.
    fn binary(&mut self, min_precedence: u8) -> Result<Query, String> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return self.fail("the question is nested too deeply");
        }

        let mut left = self.unary_expr()?;
        while let Some(operator) =
            self.operator().filter(|operator| operator.precedence() > min_precedence)
        {
            self.next += 1;
            let is_bool = operator.is_comparison() && self.eat_keyword("bool");
            let matching = if self.eat_keyword("on") {
                Some(Group::By(self.names()?))
            } else if self.eat_keyword("ignoring") {
                Some(Group::Without(self.names()?))
            } else {
                None
            };

            // An operator of the same precedence ends the right side, so `a - b - c` groups to the
            // left.
            let right = self.binary(operator.precedence())?;
            left = Query::Binary(Box::new(Binary { operator, is_bool, matching, left, right }));
        }

        self.depth -= 1;
        Ok(left)
    }

    fn unary_expr(&mut self) -> Result<Query, String> {
        // `-x` is `0 - x`, and binds more tightly than every binary operator.
        if self.eat("-") {
            let left = Query::Number(0.0);
            let right = self.binary(u8::MAX)?;
            let operator = Operator::Subtract;
            return Ok(Query::Binary(Box::new(Binary {
                operator,
                is_bool: false,
                matching: None,
                left,
                right,
            })));
        }
        if self.eat("(") {
            let inner = self.binary(0)?;
            self.expect(")")?;
            return Ok(inner);
        }

        match self.peek().cloned() {
            Some(Token::Number(number)) => {
                self.next += 1;
                Ok(Query::Number(number))
            }
            Some(Token::Symbol("{")) => self.selector(None),
            Some(Token::Identifier(word)) => {
                self.next += 1;
                if AGGREGATIONS.contains(&word.as_str()) {
                    return self.aggregate(word);
                }
                // A name without a parenthesis after it is a metric.
                if self.peek() != Some(&Token::Symbol("(")) {
                    return self.selector(Some(&word));
                }
                if !function::is_known(&word) {
                    // The error points at the name.
                    self.next -= 1;
                    return self.fail(&format!("unknown function with name \"{word}\""));
                }
                Ok(Query::Call(word, self.arguments()?))
            }
            Some(token) => self.fail(&format!("unexpected {}", describe_token(&token))),
            None => self.fail("unexpected end of input"),
        }
    }

    fn arguments(&mut self) -> Result<Vec<Query>, String> {
        self.expect("(")?;
        let mut all = Vec::new();
        while !self.eat(")") {
            if !all.is_empty() {
                self.expect(",")?;
            }
            all.push(self.binary(0)?);
        }
        Ok(all)
    }

    /// A list of label names in parentheses, as after `by` or `on`.
    fn names(&mut self) -> Result<Vec<Arc<str>>, String> {
        self.expect("(")?;
        let mut names = Vec::new();
        while !self.eat(")") {
            if !names.is_empty() {
                self.expect(",")?;
            }
            match self.peek().cloned() {
                Some(Token::Identifier(word)) => names.push(word.as_str().into()),
                _ => return self.fail("expected the name of a label"),
            }
            self.next += 1;
        }
        Ok(names)
    }

    fn group(&mut self) -> Result<Option<Group>, String> {
        Ok(if self.eat_keyword("by") {
            Some(Group::By(self.names()?))
        } else if self.eat_keyword("without") {
            Some(Group::Without(self.names()?))
        } else {
            None
        })
    }

    fn aggregate(&mut self, operator: String) -> Result<Query, String> {
        // `by` or `without` may come before the arguments or after them.
        let before = self.group()?;
        let mut arguments = self.arguments()?;
        let group = match before {
            Some(group) => group,
            None => self.group()?.unwrap_or_default(),
        };

        let wanted = if operator == "topk" { 2 } else { 1 };
        if arguments.len() != wanted {
            return self.fail(&format!(
                "wrong number of arguments for aggregate expression provided, expected {wanted}"
            ));
        }
        let expr = arguments.pop().expect("their number was checked");
        Ok(Query::Aggregate(Box::new(Aggregate { operator, group, param: arguments.pop(), expr })))
    }

    fn selector(&mut self, name: Option<&str>) -> Result<Query, String> {
        // The name of a metric is short for a matcher on `__name__`.
        let mut matchers = Vec::new();
        if let Some(name) = name {
            matchers.push(Matcher {
                name: NAME.into(),
                value: name.into(),
                pattern: None,
                is_negated: false,
            });
        }

        if self.eat("{") {
            // A comma may follow the last matcher.
            while !self.eat("}") {
                matchers.push(self.matcher()?);
                if !self.eat(",") {
                    self.expect("}")?;
                    break;
                }
            }
        }

        if !self.eat("[") {
            return Ok(Query::Select(matchers));
        }
        let Some(Token::Duration(duration)) = self.peek().cloned() else {
            return self.fail("expected a duration like 5m");
        };
        self.next += 1;
        self.expect("]")?;
        Ok(Query::Range(matchers, duration))
    }

    fn matcher(&mut self) -> Result<Matcher, String> {
        let Some(Token::Identifier(name)) = self.peek().cloned() else {
            return self.fail("expected the name of a label");
        };
        self.next += 1;

        let operators =
            [("=~", true, false), ("!~", true, true), ("=", false, false), ("!=", false, true)];
        let Some((_, is_pattern, is_negated)) =
            operators.into_iter().find(|(symbol, ..)| self.eat(symbol))
        else {
            return self.fail("expected one of \"=\", \"!=\", \"=~\", \"!~\"");
        };

        let Some(Token::Text(value)) = self.peek().cloned() else {
            return self.fail("expected a string in quotes");
        };
        // A pattern has to match the whole value.
        let pattern = match is_pattern.then(|| regex::Regex::new(&format!("^(?:{value})$"))) {
            Some(Err(cause)) => return self.fail(&format!("error parsing regexp: {cause}")),
            Some(Ok(pattern)) => Some(pattern),
            None => None,
        };
        self.next += 1;

        Ok(Matcher {
            name: name.as_str().into(),
            value: value.as_str().into(),
            pattern,
            is_negated,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn errors_include_their_position() {
        let wrong = [
            "sum(rate(x[5m])",
            "x{code=500}",
            "rat(x)",
            "x > ",
            "x[5]",
            "x{code=\"500\" path=\"/\"}",
            "5 ~ 3",
            "sum()",
            "a b",
        ];
        let errors: Vec<String> =
            wrong.iter().map(|text| format!("{text}  ->  {}", parse(text).unwrap_err())).collect();
        insta::assert_snapshot!(errors.join("\n"), @r#"
        sum(rate(x[5m])  ->  1:16: parse error: unexpected end of input, expected ","
        x{code=500}  ->  1:8: parse error: expected a string in quotes
        rat(x)  ->  1:1: parse error: unknown function with name "rat"
        x >   ->  1:5: parse error: unexpected end of input
        x[5]  ->  1:3: parse error: expected a duration like 5m
        x{code="500" path="/"}  ->  1:14: parse error: unexpected identifier "path", expected "}"
        5 ~ 3  ->  1:3: parse error: unexpected character: '~'
        sum()  ->  1:6: parse error: wrong number of arguments for aggregate expression provided, expected 1
        a b  ->  1:3: parse error: unexpected identifier "b"
        "#);
        assert!(parse(&"(".repeat(10_000)).is_err(), "no stack is long enough for everything");
    }
}
