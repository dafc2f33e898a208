//! Plans binary operators: operand and result types.

use sqlparser::ast::{BinaryOperator, Expr, Spanned};
use sqlparser::tokenizer::Location;

use super::error::SqlError;
use super::expr::{ExprNode, Operator, TypedExpr};
use super::plan::{Planner, boolean, pair};
use super::types::SqlType;

impl Planner<'_, '_> {
    /// Plans both operands and coerces them to their common type.
    pub(super) fn plan_operands(
        &mut self,
        left: &Expr,
        right: &Expr,
        operator: &str,
    ) -> Result<(ExprNode, ExprNode, SqlType), SqlError> {
        let one = self.plan(left)?;
        let other = self.plan(right)?;
        let kind = match one.kind.common_type(other.kind) {
            Some(SqlType::Unknown) => SqlType::Text,
            Some(kind) => kind,
            None => {
                return Err(no_operator(one.kind, operator, other.kind).at(operator_location(left)));
            }
        };

        let one = self.coerce(one, kind, left.span().start)?;
        let other = self.coerce(other, kind, right.span().start)?;
        Ok((one.node, other.node, kind))
    }

    /// Coerces expressions to their common type. The error names `construct`, such as `CASE`.
    pub(super) fn unify_types(
        &mut self,
        construct: &str,
        planned: Vec<TypedExpr>,
        locations: &[Location],
    ) -> Result<(Vec<ExprNode>, SqlType), SqlError> {
        let mut kind = SqlType::Unknown;
        for (own, location) in planned.iter().zip(locations) {
            kind = kind.common_type(own.kind).ok_or_else(|| {
                let one = kind.name();
                let other = own.kind.name();
                SqlError::new(format!("{construct} types {one} and {other} cannot be matched"))
                    .at(*location)
            })?;
        }

        // Untyped literals alone resolve to `text`.
        let kind = if kind == SqlType::Unknown { SqlType::Text } else { kind };

        let mut nodes = Vec::new();
        for (own, location) in planned.into_iter().zip(locations) {
            nodes.push(self.coerce(own, kind, *location)?.node);
        }
        Ok((nodes, kind))
    }

    pub(super) fn plan_binary(
        &mut self,
        left: &Expr,
        operator: &BinaryOperator,
        right: &Expr,
    ) -> Result<TypedExpr, SqlError> {
        let compare = match operator {
            BinaryOperator::And | BinaryOperator::Or => {
                let name = if *operator == BinaryOperator::And { "AND" } else { "OR" };
                let sides =
                    pair(self.plan_condition(name, left)?, self.plan_condition(name, right)?);
                return Ok(boolean(if name == "AND" {
                    ExprNode::And(sides)
                } else {
                    ExprNode::Or(sides)
                }));
            }
            BinaryOperator::StringConcat => {
                let one = self.plan(left)?;
                let other = self.plan(right)?;
                // One side has to be text; the other is cast to it.
                if !one.kind.is_text() && !other.kind.is_text() {
                    return Err(no_operator(one.kind, "||", other.kind).at(operator_location(left)));
                }
                let one = self.coerce(one, SqlType::Text, left.span().start)?;
                let other = self.coerce(other, SqlType::Text, right.span().start)?;
                let node =
                    ExprNode::Binary(Operator::Concat, SqlType::Text, pair(one.node, other.node));
                return Ok(TypedExpr { node, kind: SqlType::Text });
            }
            BinaryOperator::Eq => Some(Operator::Equal),
            BinaryOperator::NotEq => Some(Operator::NotEqual),
            BinaryOperator::Lt => Some(Operator::Less),
            BinaryOperator::LtEq => Some(Operator::LessOrEqual),
            BinaryOperator::Gt => Some(Operator::Greater),
            BinaryOperator::GtEq => Some(Operator::GreaterOrEqual),
            _ => None,
        };

        if let Some(compare) = compare {
            let (one, other, kind) = self.plan_operands(left, right, &operator.to_string())?;
            return Ok(boolean(ExprNode::Binary(compare, kind, pair(one, other))));
        }

        let arithmetic = match operator {
            BinaryOperator::Plus => Operator::Add,
            BinaryOperator::Minus => Operator::Subtract,
            BinaryOperator::Multiply => Operator::Multiply,
            BinaryOperator::Divide => Operator::Divide,
            BinaryOperator::Modulo => Operator::Remainder,
            BinaryOperator::PGExp => Operator::Power,
            other => {
                return Err(SqlError::not_modelled(&format!("the operator {other}"))
                    .at(operator_location(left)));
            }
        };
        self.plan_arithmetic(arithmetic, left, operator, right)
    }

    fn plan_arithmetic(
        &mut self,
        operator: Operator,
        left: &Expr,
        name: &BinaryOperator,
        right: &Expr,
    ) -> Result<TypedExpr, SqlError> {
        let one = self.plan(left)?;
        let other = self.plan(right)?;

        if is_time(one.kind) || is_time(other.kind) {
            let known = time_operator_types(operator, one.kind, other.kind);
            let Some((left_type, right_type, kind)) = known else {
                let has_unknown = one.kind == SqlType::Unknown || other.kind == SqlType::Unknown;
                let error = if has_unknown { not_unique } else { no_operator };
                return Err(
                    error(one.kind, &name.to_string(), other.kind).at(operator_location(left))
                );
            };
            let one = self.coerce(one, left_type, left.span().start)?;
            let other = self.coerce(other, right_type, right.span().start)?;
            return Ok(TypedExpr {
                node: ExprNode::Binary(operator, kind, pair(one.node, other.node)),
                kind,
            });
        }

        let (mut one, mut other, mut kind) = self.plan_operands(left, right, &name.to_string())?;
        // `^` is computed in `double precision`, whatever the operands.
        if operator == Operator::Power {
            one = ExprNode::Cast(Box::new(one), kind, SqlType::Double);
            other = ExprNode::Cast(Box::new(other), kind, SqlType::Double);
            kind = SqlType::Double;
        }

        if !kind.is_number() {
            return Err(no_operator(kind, &name.to_string(), kind).at(operator_location(left)));
        }

        // The result of arithmetic has no declared precision or scale.
        let kind = if let SqlType::Numeric(_) = kind { SqlType::Numeric(None) } else { kind };
        Ok(TypedExpr { node: ExprNode::Binary(operator, kind, pair(one, other)), kind })
    }
}

fn is_time(kind: SqlType) -> bool {
    matches!(kind, SqlType::Date | SqlType::Timestamp | SqlType::Timestamptz | SqlType::Interval)
}

const TYPES_HINT: &str = "No operator matches the given name and argument types. You might need to add explicit type casts.";

fn no_operator(one: SqlType, operator: &str, other: SqlType) -> SqlError {
    let text = format!("operator does not exist: {} {operator} {}", one.name(), other.name());
    SqlError::new(text).with_hint(TYPES_HINT)
}

fn not_unique(one: SqlType, operator: &str, other: SqlType) -> SqlError {
    SqlError::new(format!("operator is not unique: {} {operator} {}", one.name(), other.name()))
        .with_hint("Could not choose a best candidate operator. You might need to add explicit type casts.")
}

/// The (left, right, result) types of a date/time operator. Source: `\do` on version 18.
fn time_operator_types(
    operator: Operator,
    one: SqlType,
    other: SqlType,
) -> Option<(SqlType, SqlType, SqlType)> {
    use SqlType::{Date, Double, Integer, Interval, Timestamp, Timestamptz, Unknown};
    Some(match (operator, one, other) {
        // An untyped literal takes the other operand's type if such an operator exists.
        (Operator::Subtract, Unknown, kind) | (Operator::Subtract, kind, Unknown) => {
            return time_operator_types(operator, kind, kind);
        }
        // Ambiguous: it might be a number of days or an interval.
        (Operator::Add, Unknown, Date) | (Operator::Add, Date, Unknown) => return None,
        (Operator::Add, Unknown, kind) => (Interval, kind, kind),
        (Operator::Add, kind, Unknown) => (kind, Interval, kind),
        (Operator::Subtract, Date, Date) => (Date, Date, Integer),
        (Operator::Add | Operator::Subtract, Date, kind) if kind.is_integer() => (Date, kind, Date),
        (Operator::Add, kind, Date) if kind.is_integer() => (kind, Date, Date),
        (Operator::Add | Operator::Subtract, Date, Interval) => (Timestamp, Interval, Timestamp),
        (Operator::Add, Interval, Date) => (Interval, Timestamp, Timestamp),
        (Operator::Add | Operator::Subtract, kind, Interval) if is_time(kind) => {
            (kind, Interval, kind)
        }
        (Operator::Add, Interval, kind) if is_time(kind) => (Interval, kind, kind),
        (Operator::Subtract, one, other)
            if is_time(one) && is_time(other) && one != Interval && other != Interval =>
        {
            let kind =
                if one == Timestamptz || other == Timestamptz { Timestamptz } else { Timestamp };
            (kind, kind, Interval)
        }
        (Operator::Multiply | Operator::Divide, Interval, kind) if kind.is_number() => {
            (Interval, Double, Interval)
        }
        (Operator::Multiply, kind, Interval) if kind.is_number() => (Double, Interval, Interval),
        _ => return None,
    })
}

/// Assumes one space between the left operand and the operator.
fn operator_location(expression: &Expr) -> Location {
    let end = expression.span().end;
    Location { line: end.line, column: end.column + 1 }
}
