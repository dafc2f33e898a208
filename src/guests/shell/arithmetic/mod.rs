//! Arithmetic expansion, `$((…))`: 64-bit integers with the C operators that each dialect supports.

mod error;
mod evaluator;
mod number;
mod operator;
mod scope;

use self::error::{ArithmeticError, ErrorKind};
use self::evaluator::Evaluator;
use podlab_machine::image::Dialect;

/// How deep parentheses, operators that group to the right, and variables that name variables may
/// go; bash stops at 1024.
const DEPTH_MAX: u32 = 40;
/// How many variables that hold expressions one expression may evaluate. If each names the next
/// twice, their number doubles with every level.
const INDIRECTIONS_MAX: u32 = 10_000;

/// Variables, as arithmetic sees them.
pub trait Variables {
    /// The value of a variable; empty when unset.
    fn get(&self, name: &str) -> String;
    fn set(&mut self, name: &str, value: i64);

    /// Like [`Self::get`], for variables that change when they are read: `RANDOM`.
    fn draw(&mut self, name: &str) -> String {
        self.get(name)
    }

    /// Whether the subscripts of an array are texts, not expressions.
    fn has_named_elements(&self, _name: &str) -> bool {
        false
    }

    /// `key` is a name or a number.
    fn get_element(&mut self, _name: &str, _key: &str) -> String {
        String::new()
    }

    fn set_element(&mut self, _name: &str, _key: &str, _value: i64) {}
}

/// The value of an expression.
///
/// # Errors
/// The dialect's error message.
pub fn evaluate(
    text: &str,
    dialect: Dialect,
    variables: &mut dyn Variables,
) -> Result<i64, String> {
    evaluate_at(text, dialect, variables, 0, &mut 0).map_err(|error| error.message(dialect))
}

fn evaluate_at(
    text: &str,
    dialect: Dialect,
    variables: &mut dyn Variables,
    depth: u32,
    indirections: &mut u32,
) -> Result<i64, ArithmeticError> {
    let mut evaluator = Evaluator {
        text: text.chars().collect(),
        at: 0,
        token_start: 0,
        dialect,
        variables,
        skip_depth: 0,
        depth,
        indirections,
    };

    evaluator.skip_space();
    // `$(())` is 0, except in dash.
    if dialect != Dialect::Dash && evaluator.at == evaluator.text.len() {
        return Ok(0);
    }

    let value = evaluator.comma()?;
    evaluator.skip_space();
    if evaluator.at < evaluator.text.len() {
        evaluator.token_start = evaluator.at;
        return Err(evaluator.error(ErrorKind::TrailingInput));
    }
    Ok(value)
}

#[cfg(test)]
mod tests;
