//! `expr`: evaluates arithmetic, comparison and string expressions.
//!
//! Source of grammar and messages: POSIX, GNU coreutils 9.1 (`match`, `substr`, `index` and
//! `length` are GNU and busybox extensions).

use podlab_guest_regex::{Budget, LimitExceeded};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use super::posix_regex::{self, Reader, Syntax, translate};

/// The maximum nesting depth of parentheses and of keywords such as `length`.
const DEPTH_MAX: usize = 100;

/// `expr argument…`
pub(crate) fn expr(context: &mut Context<'_, '_>) -> i32 {
    let args = &context.argv[1..];
    let args = if args.first().is_some_and(|word| word == "--") { &args[1..] } else { args };
    let is_gnu = context.flavour == Flavour::Gnu;
    if args.is_empty() {
        let gnu = "missing operand\nTry 'expr --help' for more information.";
        context.print_error(if is_gnu { gnu } else { "too few arguments" });
        return 2;
    }

    match (Parser { args, at: 0, depth: 0, budget: Budget::default() }).evaluate() {
        Ok(value) => {
            context.print_line(&value);
            i32::from(is_false(&value))
        }
        Err(ExprError::Syntax(what)) => {
            context.print_error(&if is_gnu {
                format!("syntax error: {what}")
            } else {
                "syntax error".to_owned()
            });
            2
        }
        Err(ExprError::Value(what)) => {
            context.print_error(what);
            2
        }
        // GNU's code for an error that is not one of the expression.
        Err(ExprError::Limit(error)) => {
            context.print_error(&error.to_string());
            3
        }
    }
}

enum ExprError {
    /// The detail that GNU prints after `syntax error`.
    Syntax(String),
    Value(&'static str),
    Limit(LimitExceeded),
}

type EvalResult = Result<String, ExprError>;

/// The empty string and zero are false.
fn is_false(value: &str) -> bool {
    let digits = value.trim_prefix('-');
    value.is_empty() || (!digits.is_empty() && digits.bytes().all(|byte| byte == b'0'))
}

fn parse_integer(value: &str) -> Result<i128, ExprError> {
    let digits = value.trim_prefix('-');
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    let number = if is_number { value.parse().ok() } else { None };
    number.ok_or(ExprError::Value("non-integer argument"))
}

struct Parser<'w> {
    args: &'w [String],
    at: usize,
    depth: usize,
    budget: Budget,
}

impl<'w> Parser<'w> {
    fn evaluate(mut self) -> EvalResult {
        let value = self.or_expression()?;
        match self.args.get(self.at) {
            Some(word) if word == ")" => Err(ExprError::Syntax("unexpected ')'".to_owned())),
            Some(word) => Err(ExprError::Syntax(format!("unexpected argument '{word}'"))),
            None => Ok(value),
        }
    }

    /// Consumes the next argument if it is one of `operators`.
    fn take(&mut self, operators: &[&str]) -> Option<&'w str> {
        let word =
            self.args.get(self.at).map(String::as_str).filter(|word| operators.contains(word))?;
        self.at += 1;
        Some(word)
    }

    fn next(&mut self) -> Result<&'w str, ExprError> {
        let Some(word) = self.args.get(self.at) else {
            let last = self.args.last().map_or("", String::as_str);
            return Err(ExprError::Syntax(format!("missing argument after '{last}'")));
        };
        self.at += 1;
        Ok(word)
    }

    fn or_expression(&mut self) -> EvalResult {
        let mut left = self.and_expression()?;
        while self.take(&["|"]).is_some() {
            let right = self.and_expression()?;
            if is_false(&left) {
                left = if is_false(&right) { "0".to_owned() } else { right };
            }
        }
        Ok(left)
    }

    fn and_expression(&mut self) -> EvalResult {
        let mut left = self.comparison()?;
        while self.take(&["&"]).is_some() {
            let right = self.comparison()?;
            if is_false(&left) || is_false(&right) {
                left = "0".to_owned();
            }
        }
        Ok(left)
    }

    /// Numbers are compared as numbers, everything else as text.
    fn comparison(&mut self) -> EvalResult {
        let mut left = self.sum()?;
        while let Some(operator) = self.take(&["=", "==", "!=", "<", "<=", ">", ">="]) {
            let right = self.sum()?;
            let order = match (parse_integer(&left), parse_integer(&right)) {
                (Ok(left), Ok(right)) => left.cmp(&right),
                _ => left.cmp(&right),
            };
            let holds = match operator {
                "!=" => order.is_ne(),
                "<" => order.is_lt(),
                "<=" => order.is_le(),
                ">" => order.is_gt(),
                ">=" => order.is_ge(),
                _ => order.is_eq(),
            };
            left = i32::from(holds).to_string();
        }
        Ok(left)
    }

    fn sum(&mut self) -> EvalResult {
        let mut left = self.product()?;
        while let Some(operator) = self.take(&["+", "-"]) {
            let one = parse_integer(&left)?;
            let other = parse_integer(&self.product()?)?;
            let sum = if operator == "+" { one.checked_add(other) } else { one.checked_sub(other) };
            left = format_integer(sum)?;
        }
        Ok(left)
    }

    fn product(&mut self) -> EvalResult {
        let mut left = self.matching()?;
        while let Some(operator) = self.take(&["*", "/", "%"]) {
            let one = parse_integer(&left)?;
            let other = parse_integer(&self.matching()?)?;
            if other == 0 && operator != "*" {
                return Err(ExprError::Value("division by zero"));
            }
            left = format_integer(match operator {
                "*" => one.checked_mul(other),
                "/" => one.checked_div(other),
                _ => one.checked_rem(other),
            })?;
        }
        Ok(left)
    }

    fn matching(&mut self) -> EvalResult {
        let mut left = self.primary_expression()?;
        while self.take(&[":"]).is_some() {
            left = match_pattern(&left, &self.primary_expression()?, &mut self.budget)?;
        }
        Ok(left)
    }

    fn primary_expression(&mut self) -> EvalResult {
        if self.depth > DEPTH_MAX {
            return Err(ExprError::Value("podlab reads no more parentheses in each other"));
        }

        self.depth += 1;
        let value = self.operand();
        self.depth -= 1;
        value
    }

    fn operand(&mut self) -> EvalResult {
        let word = self.next()?;
        match word {
            "(" => {
                let value = self.or_expression()?;
                match self.args.get(self.at) {
                    Some(word) if word == ")" => self.at += 1,
                    Some(word) => {
                        return Err(ExprError::Syntax(format!(
                            "expecting ')' instead of '{word}'"
                        )));
                    }
                    None => {
                        let last = self.args.last().map_or("", String::as_str);
                        return Err(ExprError::Syntax(format!("expecting ')' after '{last}'")));
                    }
                }
                Ok(value)
            }
            ")" => Err(ExprError::Syntax("unexpected ')'".to_owned())),
            // The next argument is a literal, even a keyword such as `length`.
            "+" => self.next().map(str::to_owned),
            "length" => Ok(self.primary_expression()?.chars().count().to_string()),
            "match" => {
                let text = self.primary_expression()?;
                match_pattern(&text, &self.primary_expression()?, &mut self.budget)
            }
            "index" => {
                let text = self.primary_expression()?;
                let characters = self.primary_expression()?;
                Ok(text
                    .chars()
                    .position(|c| characters.contains(c))
                    .map_or(0, |at| at + 1)
                    .to_string())
            }
            "substr" => {
                let text = self.primary_expression()?;
                let from = self.primary_expression()?;
                let count = self.primary_expression()?;
                let place = |text: &str| {
                    parse_integer(text)
                        .ok()
                        .and_then(|number| usize::try_from(number).ok())
                        .unwrap_or(0)
                };
                let from = place(&from);
                Ok(if from == 0 {
                    String::new()
                } else {
                    text.chars().skip(from - 1).take(place(&count)).collect()
                })
            }
            word => Ok(word.to_owned()),
        }
    }
}

fn format_integer(number: Option<i128>) -> EvalResult {
    number.map(|number| number.to_string()).ok_or(ExprError::Value("Numerical result out of range"))
}

/// Matches at the start of the text. Returns the first capture group or, if the pattern has none,
/// the length of the match.
fn match_pattern(text: &str, pattern: &str, budget: &mut Budget) -> EvalResult {
    let regex = translate(pattern, Syntax::Basic, Reader::Grep)
        .and_then(|pattern| posix_regex::compile(&format!("^(?:{pattern})")))
        .map_err(|error| ExprError::Value(posix_regex::message(&error)))?;

    let has_group = regex.group_names().len() > 1;
    let found = regex.search(text, budget).first_from(0).map_err(ExprError::Limit)?;
    Ok(match (found, has_group) {
        (Some(found), true) => found.text(1).to_owned(),
        (None, true) => String::new(),
        (found, false) => found.map_or(0, |found| found.text(0).chars().count()).to_string(),
    })
}
