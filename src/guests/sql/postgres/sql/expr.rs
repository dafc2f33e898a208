//! Planned expressions, with names and types resolved, and their evaluation.

use std::cmp::Ordering;
use std::sync::Arc;

use super::decimal::Decimal;
use super::error::SqlError;
use super::functions;
use super::interval::Interval;
use super::session::Session;
use super::subquery::{CorrelatedSubquery, SubqueryUse, is_member};
use super::time;
use super::types::SqlType;
use super::value::Value;

/// A binary operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Power,
    Concat,
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

/// A function that selects one of its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ConditionalFn {
    Coalesce,
    Greatest,
    Least,
    /// `NULLIF`: the first, unless the second is the same.
    NullIf,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ExprNode {
    Value(Value),
    Column(usize),
    /// Both sides are of this type; so is the result of arithmetic.
    Binary(Operator, SqlType, Box<[ExprNode; 2]>),
    And(Box<[ExprNode; 2]>),
    Or(Box<[ExprNode; 2]>),
    Not(Box<ExprNode>),
    Negated(Box<ExprNode>),
    IsNull(Box<ExprNode>),
    /// Whether it is exactly this value, NULL included.
    Is(Box<ExprNode>, Value),
    IsDistinct(Box<[ExprNode; 2]>),
    In(Box<ExprNode>, Vec<ExprNode>),
    /// `LIKE`, and whether the case of letters is ignored.
    Like(Box<[ExprNode; 2]>, bool),
    Case(Vec<(ExprNode, ExprNode)>, Box<ExprNode>),
    Conditional(ConditionalFn, Vec<ExprNode>),
    Cast(Box<ExprNode>, SqlType, SqlType),
    Call(&'static str, Vec<ExprNode>),
    /// A correlated subquery.
    Subquery(Arc<CorrelatedSubquery>, SubqueryUse),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TypedExpr {
    pub(crate) node: ExprNode,
    pub(crate) kind: SqlType,
}

impl ExprNode {
    /// Evaluates the expression for a row and charges the result to the step budget.
    pub(crate) fn eval(&self, row: &[Value], session: &mut Session<'_>) -> Result<Value, SqlError> {
        let value = self.eval_uncharged(row, session)?;
        session.spend_steps(value.step_cost())?;
        Ok(value)
    }

    fn eval_uncharged(&self, row: &[Value], session: &mut Session<'_>) -> Result<Value, SqlError> {
        let mut eval = |node: &Self| node.eval(row, session);
        Ok(match self {
            Self::Value(value) => value.clone(),
            Self::Column(index) => row.get(*index).cloned().unwrap_or(Value::Null),
            Self::Binary(operator, kind, sides) => {
                let left = eval(&sides[0])?;
                let right = eval(&sides[1])?;
                if left.is_null() || right.is_null() {
                    Value::Null
                } else {
                    apply_operator(*operator, *kind, &left, &right)?
                }
            }
            // Three-valued logic: false wins over NULL in `AND`, and true wins over NULL in `OR`.
            Self::And(sides) => match eval(&sides[0])? {
                Value::Boolean(false) => Value::Boolean(false),
                left => match eval(&sides[1])? {
                    Value::Boolean(true) => left,
                    right => right,
                },
            },
            Self::Or(sides) => match eval(&sides[0])? {
                Value::Boolean(true) => Value::Boolean(true),
                left => match eval(&sides[1])? {
                    Value::Boolean(false) => left,
                    right => right,
                },
            },
            Self::Not(inner) => match eval(inner)? {
                Value::Boolean(flag) => Value::Boolean(!flag),
                other => other,
            },
            Self::Negated(inner) => match eval(inner)? {
                Value::Integer(number) => {
                    Value::Integer(number.checked_neg().ok_or_else(out_of_range)?)
                }
                Value::Float(number) => Value::Float(-number),
                Value::Decimal(number) => Value::Decimal(number.negated()),
                Value::Interval(interval) => Value::Interval(interval.negated()),
                other => other,
            },
            Self::IsNull(inner) => Value::Boolean(eval(inner)?.is_null()),
            Self::Is(inner, wanted) => Value::Boolean(eval(inner)? == *wanted),
            Self::IsDistinct(sides) => {
                Value::Boolean(eval(&sides[0])?.sql_cmp(&eval(&sides[1])?) != Ordering::Equal)
            }
            Self::In(inner, list) => {
                let own = eval(inner)?;
                let values = list.iter().map(eval).collect::<Result<Vec<_>, _>>()?;
                is_member(&own, values.iter())
            }
            Self::Like(sides, ignores_case) => match (eval(&sides[0])?, eval(&sides[1])?) {
                (Value::Text(text), Value::Text(pattern)) => {
                    // Worst case: the whole pattern is tried at every character.
                    session.spend_steps(text.len().saturating_mul(pattern.len()) / 8)?;
                    Value::Boolean(if *ignores_case {
                        is_like(&text.to_lowercase(), &pattern.to_lowercase())
                    } else {
                        is_like(&text, &pattern)
                    })
                }
                _ => Value::Null,
            },
            Self::Case(branches, otherwise) => {
                for (condition, result) in branches {
                    if eval(condition)? == Value::Boolean(true) {
                        return eval(result);
                    }
                }
                eval(otherwise)?
            }
            Self::Conditional(choice, nodes) => choice.eval(nodes, row, session)?,
            Self::Cast(inner, from, to) => cast(eval(inner)?, *from, *to)?,
            Self::Subquery(inner, wanted) => inner.eval(wanted, row, session)?,
            Self::Call(name, arguments) => {
                let arguments = arguments.iter().map(eval).collect::<Result<Vec<_>, _>>()?;
                functions::eval(name, &arguments, session)?
            }
        })
    }
}

impl ConditionalFn {
    fn eval(
        self,
        nodes: &[ExprNode],
        row: &[Value],
        session: &mut Session<'_>,
    ) -> Result<Value, SqlError> {
        let mut best = Value::Null;
        for node in nodes {
            let value = node.eval(row, session)?;
            let order = value.sql_cmp(&best);
            let wins = match self {
                _ if value.is_null() => false,
                _ if best.is_null() => true,
                Self::Greatest => order.is_gt(),
                Self::Least => order.is_lt(),
                Self::NullIf if order.is_eq() => return Ok(Value::Null),
                Self::Coalesce | Self::NullIf => false,
            };
            if wins {
                best = value;
            }

            // Arguments that cannot change the result are not evaluated.
            let is_decided = match self {
                Self::Coalesce => !best.is_null(),
                Self::NullIf => best.is_null(),
                Self::Greatest | Self::Least => false,
            };
            if is_decided {
                break;
            }
        }
        Ok(best)
    }
}

fn out_of_range() -> SqlError {
    SqlError::new("bigint out of range")
}

fn apply_operator(
    operator: Operator,
    kind: SqlType,
    left: &Value,
    right: &Value,
) -> Result<Value, SqlError> {
    Ok(Value::Boolean(match operator {
        Operator::Equal => left.sql_cmp(right).is_eq(),
        Operator::NotEqual => left.sql_cmp(right).is_ne(),
        Operator::Less => left.sql_cmp(right).is_lt(),
        Operator::LessOrEqual => left.sql_cmp(right).is_le(),
        Operator::Greater => left.sql_cmp(right).is_gt(),
        Operator::GreaterOrEqual => left.sql_cmp(right).is_ge(),
        Operator::Concat => return functions::join_texts(&[left.text(), right.text()], ""),
        _ => return arithmetic(operator, kind, left, right),
    }))
}

/// `None` if the operands are not times.
fn time_arithmetic(
    operator: Operator,
    left: &Value,
    right: &Value,
) -> Option<Result<Value, SqlError>> {
    Some(match (operator, left, right) {
        (Operator::Add, Value::Timestamp(stamp), Value::Interval(interval))
        | (Operator::Add, Value::Interval(interval), Value::Timestamp(stamp)) => {
            time::add_interval(*stamp, *interval)
        }
        (Operator::Subtract, Value::Timestamp(stamp), Value::Interval(interval)) => {
            time::add_interval(*stamp, interval.negated())
        }
        (Operator::Subtract, Value::Timestamp(one), Value::Timestamp(two)) => {
            Ok(Value::Interval(Interval::between(*one, *two)))
        }
        (Operator::Add, Value::Interval(one), Value::Interval(two)) => {
            checked_interval(one.checked_add(*two))
        }
        (Operator::Subtract, Value::Interval(one), Value::Interval(two)) => {
            checked_interval(one.checked_add(two.negated()))
        }
        (Operator::Multiply, Value::Interval(own), by)
        | (Operator::Multiply, by, Value::Interval(own))
            if is_factor(by) =>
        {
            checked_interval(own.checked_mul(by.to_float()))
        }
        (Operator::Divide, Value::Interval(_), by) if is_factor(by) && by.to_float() == 0.0 => {
            Err(division_by_zero())
        }
        (Operator::Divide, Value::Interval(own), by) if is_factor(by) => {
            checked_interval(own.checked_mul(1.0 / by.to_float()))
        }
        (Operator::Add, Value::Date(day), Value::Integer(days))
        | (Operator::Add, Value::Integer(days), Value::Date(day)) => {
            time::checked_date(day.checked_add(*days))
        }
        (Operator::Subtract, Value::Date(day), Value::Integer(days)) => {
            time::checked_date(day.checked_sub(*days))
        }
        (Operator::Subtract, Value::Date(one), Value::Date(two)) => Ok(Value::Integer(one - two)),
        _ => return None,
    })
}

/// `None` is the result of an overflow.
fn checked_interval(interval: Option<Interval>) -> Result<Value, SqlError> {
    interval.map(Value::Interval).ok_or_else(|| SqlError::new("interval out of range"))
}

fn is_factor(value: &Value) -> bool {
    matches!(value, Value::Integer(_) | Value::Decimal(_) | Value::Float(_))
}

fn division_by_zero() -> SqlError {
    SqlError::new("division by zero")
}

fn arithmetic(
    operator: Operator,
    kind: SqlType,
    left: &Value,
    right: &Value,
) -> Result<Value, SqlError> {
    if let Some(result) = time_arithmetic(operator, left, right) {
        return result;
    }

    if kind.is_integer()
        && let (Value::Integer(one), Value::Integer(two)) = (left, right)
    {
        return match operator {
            Operator::Divide | Operator::Remainder if *two == 0 => Err(division_by_zero()),
            // `i64::MIN % -1` overflows; its result is 0.
            Operator::Remainder => Ok(Value::Integer(one.checked_rem(*two).unwrap_or(0))),
            Operator::Add => kind.checked_integer(one.checked_add(*two)),
            Operator::Subtract => kind.checked_integer(one.checked_sub(*two)),
            Operator::Multiply => kind.checked_integer(one.checked_mul(*two)),
            _ => kind.checked_integer(one.checked_div(*two)),
        };
    }

    if let SqlType::Numeric(_) = kind {
        let one = left.to_decimal();
        let two = right.to_decimal();
        return Ok(Value::Decimal(match operator {
            Operator::Add => one.add(two)?,
            Operator::Subtract => one.add(two.negated())?,
            Operator::Multiply => one.multiply(two)?,
            Operator::Divide => one.divide(two)?,
            _ => one.remainder(two)?,
        }));
    }

    let one = left.to_float();
    let two = right.to_float();
    let result = match operator {
        Operator::Add => one + two,
        Operator::Subtract => one - two,
        Operator::Multiply => one * two,
        Operator::Divide if two == 0.0 => return Err(division_by_zero()),
        Operator::Divide => one / two,
        Operator::Power if one == 0.0 && two < 0.0 => {
            return Err(SqlError::new("zero raised to a negative power is undefined"));
        }
        Operator::Power if one < 0.0 && libm::floor(two) != two => {
            return Err(SqlError::new(
                "a negative number raised to a non-integer power yields a complex result",
            ));
        }
        Operator::Power => libm::pow(one, two),
        _ => one % two,
    };

    // Infinity is an error only if the operation produced it.
    if result.is_infinite() && one.is_finite() && two.is_finite() {
        return Err(SqlError::new("value out of range: overflow"));
    }
    kind.checked_float(result)
}

/// Converts a value as an explicit `CAST` does.
pub(crate) fn cast(value: Value, from: SqlType, to: SqlType) -> Result<Value, SqlError> {
    Ok(match (&value, to) {
        (Value::Null, _) => Value::Null,
        (Value::Text(text), to) if !to.is_text() => to.parse_value(text)?,
        (Value::Boolean(flag), to) if to.is_integer() => Value::Integer(i64::from(*flag)),
        (Value::Integer(number), SqlType::Boolean) => Value::Boolean(*number != 0),
        (Value::Integer(_) | Value::Float(_) | Value::Decimal(_), to) if to.is_integer() => {
            to.checked_integer(value.to_integer())?
        }
        (Value::Float(number), SqlType::Numeric(_)) => {
            to.apply_modifier(Value::Decimal(Decimal::from_float(*number)?), true)?
        }
        (Value::Integer(_) | Value::Decimal(_), SqlType::Numeric(_)) => {
            to.apply_modifier(Value::Decimal(value.to_decimal()), true)?
        }
        (
            Value::Integer(_) | Value::Float(_) | Value::Decimal(_),
            SqlType::Real | SqlType::Double,
        ) => to.checked_float(value.to_float())?,
        (Value::Timestamp(micros), SqlType::Date) => {
            time::checked_date(Some(time::timestamp_to_date(*micros)))?
        }
        (Value::Date(days), SqlType::Timestamp | SqlType::Timestamptz) => {
            time::checked_timestamp(Some(time::date_to_timestamp(*days)))?
        }
        // The padding of a `char(n)` is not part of its value.
        (Value::Text(text), to)
            if matches!(from, SqlType::Char(_))
                && to.is_text()
                && !matches!(to, SqlType::Char(_)) =>
        {
            to.apply_modifier(Value::Text(text.trim_end_matches(' ').into()), true)?
        }
        (value, to) if to.is_text() => {
            // Booleans cast to `true` and `false`, although clients see `t` and `f`.
            let text = match value {
                Value::Boolean(flag) => flag.to_string(),
                value => value.format(from).unwrap_or_default(),
            };
            to.apply_modifier(Value::Text(text.into()), true)?
        }
        _ => value,
    })
}

/// `%` matches any text, `_` any one character.
fn is_like(mut text: &str, mut pattern: &str) -> bool {
    // Where the text resumed after the last `%`, and the pattern that follows it.
    let mut backtrack: Option<(&str, &str)> = None;
    loop {
        let mut pattern_chars = pattern.chars();
        let mut text_chars = text.chars();
        let own = text_chars.next();
        let fits = match pattern_chars.next() {
            None if text.is_empty() => return true,
            None => false,
            Some('%') => {
                pattern = pattern_chars.as_str();
                backtrack = Some((text, pattern));
                continue;
            }
            Some('_') => own.is_some(),
            Some('\\') => own.is_some() && own == pattern_chars.next(),
            symbol => own == symbol,
        };

        if fits {
            text = text_chars.as_str();
            pattern = pattern_chars.as_str();
            continue;
        }

        // Mismatch: let the last `%` consume one more character.
        let Some((from, rest)) = backtrack else { return false };
        let mut text_chars = from.chars();
        if text_chars.next().is_none() {
            return false;
        }
        text = text_chars.as_str();
        pattern = rest;
        backtrack = Some((text, rest));
    }
}
