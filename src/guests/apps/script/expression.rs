//! Expressions of short scripts. `None` always means that something is not modelled, exceptions
//! included.

use podlab_engine::SortedMap;
use podlab_machine::image::spec::BuiltinKind;
use podlab_machine::kernel::container::Environment;

use super::lexer::Tokens;

/// Loosest first.
const OPERATORS: [&[&str]; 3] =
    [&["==", "!=", "<", "<=", ">", ">="], &["+", "-"], &["*", "%", "//"]];
/// The longest string; podlab's own limit.
const TEXT_MAX: usize = 4_096;

pub(super) type Variables = SortedMap<String, Datum>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Datum {
    Nothing,
    Boolean(bool),
    Number(i64),
    /// As it was written; it can only be printed or slept.
    Fraction(String),
    Text(String),
}

#[derive(Clone, Debug)]
pub(super) enum Expression {
    Literal(Datum),
    Variable(String),
    /// A function or an operator.
    Call(String, Vec<Expression>),
}

impl Datum {
    pub(super) fn show(&self, language: BuiltinKind) -> String {
        match (self, language) {
            (Self::Nothing, BuiltinKind::Python) => "None".into(),
            (Self::Nothing, BuiltinKind::Node) => "undefined".into(),
            (Self::Nothing, _) => String::new(),
            (Self::Boolean(value), BuiltinKind::Python) => {
                if *value { "True" } else { "False" }.into()
            }
            (Self::Boolean(value), _) => value.to_string(),
            (Self::Number(number), _) => number.to_string(),
            (Self::Text(text) | Self::Fraction(text), _) => text.clone(),
        }
    }

    pub(super) fn is_true(&self) -> bool {
        ![Self::Nothing, Self::Boolean(false), Self::Number(0), Self::Text(String::new())]
            .contains(self)
    }
}

impl Expression {
    pub(super) fn number(number: i64) -> Self {
        Self::Literal(Datum::Number(number))
    }

    pub(super) fn binary(left: Self, operator: &str, right: Self) -> Self {
        Self::Call(operator.into(), vec![left, right])
    }

    pub(super) fn parse(tokens: &mut Tokens<'_>) -> Option<Self> {
        Self::parse_level(tokens, 0)
    }

    /// Arguments in parentheses, or as Ruby allows without.
    pub(super) fn parse_arguments(tokens: &mut Tokens<'_>) -> Option<Vec<Self>> {
        let is_enclosed = tokens.eat("(");
        let mut arguments = Vec::new();
        while !matches!(tokens.peek(), None | Some(")" | ";")) {
            // Output is never buffered here, so Python's `flush=True` changes nothing.
            if tokens.eat("flush") {
                tokens.expect(&["=", "True"])?;
            } else {
                arguments.push(Self::parse(tokens)?);
            }
            if !tokens.eat(",") {
                break;
            }
        }
        (!is_enclosed || tokens.eat(")")).then_some(arguments)
    }

    fn parse_level(tokens: &mut Tokens<'_>, level: usize) -> Option<Self> {
        let Some(operators) = OPERATORS.get(level) else { return Self::parse_operand(tokens) };
        let mut left = Self::parse_level(tokens, level + 1)?;
        while let Some(operator) = operators.iter().find(|operator| tokens.eat(operator)) {
            left = Self::binary(left, operator, Self::parse_level(tokens, level + 1)?);
        }
        Some(left)
    }

    fn getenv(name: Self) -> Self {
        Self::Call("os.getenv".into(), vec![name])
    }

    fn parse_operand(tokens: &mut Tokens<'_>) -> Option<Self> {
        Some(match tokens.take()? {
            "(" => Self::parse(tokens).filter(|_| tokens.eat(")"))?,
            // `-x` is `0 - x`.
            "-" => Self::binary(Self::number(0), "-", Self::parse_operand(tokens)?),
            "True" | "true" => Self::Literal(Datum::Boolean(true)),
            "False" | "false" => Self::Literal(Datum::Boolean(false)),
            "os.environ" | "ENV" if tokens.eat("[") => {
                Self::getenv(Self::parse(tokens).filter(|_| tokens.eat("]"))?)
            }
            quoted if quoted.starts_with(['"', '\'']) => {
                let text = quoted[1..quoted.len() - 1].replace("\\n", "\n").replace("\\t", "\t");
                // Other escapes, and Ruby's interpolation, would be printed wrongly.
                if text.contains('\\') || text.contains("#{") {
                    return None;
                }
                Self::Literal(Datum::Text(text))
            }
            digits if digits.starts_with(|first: char| first.is_ascii_digit()) => {
                match digits.parse() {
                    Ok(number) => Self::number(number),
                    Err(_) if digits.replacen('.', "", 1).parse::<u64>().is_ok() => {
                        Self::Literal(Datum::Fraction(digits.into()))
                    }
                    Err(_) => return None,
                }
            }
            name if tokens.peek() == Some("(") => {
                Self::Call(name.into(), Self::parse_arguments(tokens)?)
            }
            name => match name.strip_prefix("process.env.") {
                Some(name) => Self::getenv(Self::Literal(Datum::Text(name.into()))),
                None => Self::Variable(name.into()),
            },
        })
    }

    pub(super) fn evaluate(
        &self,
        variables: &Variables,
        env: &Environment,
        language: BuiltinKind,
    ) -> Option<Datum> {
        use Datum::{Boolean, Number, Text};
        let (name, arguments) = match self {
            Self::Literal(datum) => return Some(datum.clone()),
            Self::Variable(name) => return variables.get(name).cloned(),
            Self::Call(name, arguments) => (name.as_str(), arguments),
        };

        let arguments: Vec<_> = arguments
            .iter()
            .map(|argument| argument.evaluate(variables, env, language))
            .collect::<Option<_>>()?;
        Some(match (name, arguments.as_slice()) {
            ("os.getenv" | "os.environ.get", [Text(name), default @ ..]) => match env.get(name) {
                Some(value) => Text(value.clone()),
                None => default.first().cloned().unwrap_or(Datum::Nothing),
            },
            ("int" | "parseInt" | "Number" | "Integer", [datum]) => {
                Number(datum.show(language).trim().parse().ok()?)
            }
            ("str" | "String", [datum]) => Text(datum.show(language)),
            ("==", [left, right]) => Boolean(left == right),
            ("!=", [left, right]) => Boolean(left != right),
            ("+", [Text(left), Text(right)]) if left.len() + right.len() <= TEXT_MAX => {
                Text(format!("{left}{right}"))
            }
            (operator, [Number(left), Number(right)]) => match operator {
                "+" => Number(left.checked_add(*right)?),
                "-" => Number(left.checked_sub(*right)?),
                "*" => Number(left.checked_mul(*right)?),
                // The languages round negative numbers differently.
                "%" if *left >= 0 && *right > 0 => Number(left % right),
                "//" if *left >= 0 && *right > 0 => Number(left / right),
                "<" => Boolean(left < right),
                "<=" => Boolean(left <= right),
                ">" => Boolean(left > right),
                ">=" => Boolean(left >= right),
                _ => return None,
            },
            _ => return None,
        })
    }
}
