//! Aggregate functions: `count`, `sum`, `avg`, `min`, `max`, `string_agg`.

use podlab_engine::Sort;

use super::catalog::Row;
use super::decimal::Decimal;
use super::error::SqlError;
use super::expr::{ExprNode, TypedExpr};
use super::functions;
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

/// A call of an aggregate function.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Aggregate {
    pub(crate) name: &'static str,
    /// `None` for `count(*)`.
    pub(crate) argument: Option<TypedExpr>,
    pub(crate) separator: Option<ExprNode>,
    pub(crate) is_distinct: bool,
}

const NAMES: [&str; 9] =
    ["count", "sum", "avg", "min", "max", "string_agg", "bool_and", "bool_or", "any_value"];

pub(crate) fn lookup(name: &str) -> Option<&'static str> {
    NAMES.into_iter().find(|known| *known == name)
}

pub(crate) fn accepts_arguments(name: &str, arg_types: &[SqlType]) -> bool {
    match (name, arg_types) {
        ("sum" | "avg", [arg]) => arg.is_number(),
        ("min" | "max", [arg]) => !matches!(arg, SqlType::Boolean | SqlType::Json | SqlType::Jsonb),
        ("bool_and" | "bool_or", [arg]) => *arg == SqlType::Boolean,
        ("string_agg", [arg, separator]) => arg.is_text() && separator.is_text(),
        ("string_agg", _) => false,
        (_, arg_types) => arg_types.len() == 1,
    }
}

impl Aggregate {
    /// A value that is the same in all rows of a group.
    pub(crate) fn any_value(argument: TypedExpr) -> Self {
        Self { name: "any_value", argument: Some(argument), separator: None, is_distinct: false }
    }

    pub(crate) fn result_type(&self) -> SqlType {
        let arg_type = self.argument.as_ref().map_or(SqlType::Big, |argument| argument.kind);
        match (self.name, arg_type) {
            ("count", _) => SqlType::Big,
            // A sum has the next wider type, so that it does not overflow.
            ("sum", SqlType::Small | SqlType::Integer) => SqlType::Big,
            ("sum", SqlType::Big | SqlType::Numeric(_)) => SqlType::Numeric(None),
            ("avg", SqlType::Real | SqlType::Double) => SqlType::Double,
            ("avg", _) => SqlType::Numeric(None),
            ("string_agg", _) => SqlType::Text,
            _ => arg_type,
        }
    }

    /// Evaluates the aggregate over the rows of one group.
    pub(crate) fn eval(&self, rows: &[Row], session: &mut Session<'_>) -> Result<Value, SqlError> {
        let Some(argument) = &self.argument else { return Ok(count(rows.len())) };

        // Aggregates ignore NULL.
        let mut values = Vec::new();
        for row in rows {
            let value = argument.node.eval(row, session)?;
            if !value.is_null() {
                values.push(value);
            }
        }
        if self.is_distinct {
            values.stable_sort_by(Value::sql_cmp);
            values.dedup_by(|one, other| one.sql_cmp(other).is_eq());
        }

        if self.name == "count" {
            return Ok(count(values.len()));
        }
        // Of no values, every aggregate but `count` is NULL.
        if values.is_empty() {
            return Ok(Value::Null);
        }
        Ok(match self.name {
            "min" => values.into_iter().min_by(Value::sql_cmp).unwrap_or(Value::Null),
            "max" => values.into_iter().max_by(Value::sql_cmp).unwrap_or(Value::Null),
            "any_value" => values.swap_remove(0),
            "bool_and" => Value::Boolean(values.iter().all(|value| *value == Value::Boolean(true))),
            "bool_or" => Value::Boolean(values.contains(&Value::Boolean(true))),
            "string_agg" => {
                let separator = match &self.separator {
                    Some(node) => node.eval(&rows[0], session)?,
                    None => Value::Null,
                };
                let texts: Vec<&str> = values.iter().map(Value::text).collect();
                functions::join_texts(&texts, separator.text())?
            }
            _ if matches!(argument.kind, SqlType::Real | SqlType::Double) => {
                let sum: f64 =
                    values.iter().map(Value::to_float).fold(0.0, |sum, value| sum + value);
                Value::Float(if self.name == "avg" { sum / values.len() as f64 } else { sum })
            }
            name => {
                // Integers are summed as decimals too, and narrowed at the end.
                let sum = values
                    .iter()
                    .try_fold(Decimal::from_integer(0), |sum, value| sum.add(value.to_decimal()))?;
                if name == "avg" {
                    let count =
                        Decimal::from_integer(i64::try_from(values.len()).unwrap_or(i64::MAX));
                    return sum.divide(count).map(Value::Decimal);
                }
                match self.result_type() {
                    SqlType::Big => SqlType::Big.checked_integer(sum.to_integer())?,
                    _ => Value::Decimal(sum),
                }
            }
        })
    }
}

fn count(count: usize) -> Value {
    Value::Integer(i64::try_from(count).unwrap_or(i64::MAX))
}
