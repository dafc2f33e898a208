//! The expression planner: resolves the names and types of a parsed expression.

use std::sync::Arc;

use sqlparser::ast::{
    CastKind, Expr, Ident, InTarget, Spanned, UnaryOperator, Value as Literal, ValueWithSpan,
};
use sqlparser::tokenizer::Location;

use super::aggregate::Aggregate;
use super::error::SqlError;
use super::expr::{ExprNode, Operator, TypedExpr};
use super::functions;
use super::relation::{Field, find_column, fold_case};
use super::select::Ctes;
use super::session::Session;
use super::subquery::{PlannedSubquery, SubqueryUse, scalar_value};
use super::types::SqlType;
use super::value::Value;

/// Steps charged per planned node; some nodes are planned more than once.
const PLAN_STEPS: usize = 20;

/// The columns visible in a grouped query: its keys, followed by its aggregates.
#[derive(Debug, Default)]
pub(crate) struct Grouping {
    pub(crate) keys: Vec<TypedExpr>,
    pub(crate) aggregates: Vec<Aggregate>,
}

/// Plans expressions over the columns of one relation.
pub(crate) struct Planner<'p, 'c> {
    pub(crate) session: &'p mut Session<'c>,
    pub(crate) fields: &'p [Field],
    pub(crate) ctes: &'p Ctes,
    pub(crate) grouping: Option<Grouping>,
}

pub(super) fn boolean(node: ExprNode) -> TypedExpr {
    TypedExpr { node, kind: SqlType::Boolean }
}

pub(super) fn pair(one: ExprNode, other: ExprNode) -> Box<[ExprNode; 2]> {
    Box::new([one, other])
}

impl<'p, 'c> Planner<'p, 'c> {
    pub(crate) fn new(session: &'p mut Session<'c>, fields: &'p [Field], ctes: &'p Ctes) -> Self {
        Self { session, fields, ctes, grouping: None }
    }

    pub(crate) fn plan(&mut self, expression: &Expr) -> Result<TypedExpr, SqlError> {
        self.session.spend_steps(PLAN_STEPS)?;

        // An expression that equals a grouping key refers to that key.
        let has_keys = self.grouping.as_ref().is_some_and(|grouping| !grouping.keys.is_empty());
        if has_keys && let Some(grouping) = self.grouping.take() {
            let plain = self.plan_ungrouped(expression);
            let key =
                plain.ok().and_then(|plain| grouping.keys.iter().position(|key| *key == plain));
            let kind = key.map(|key| grouping.keys[key].kind);
            self.grouping = Some(grouping);
            if let (Some(key), Some(kind)) = (key, kind) {
                return Ok(TypedExpr { node: ExprNode::Column(key), kind });
            }
        }

        self.plan_ungrouped(expression)
    }

    /// Plans an expression by its form, without asking whether it is a grouping key.
    fn plan_ungrouped(&mut self, expression: &Expr) -> Result<TypedExpr, SqlError> {
        Ok(match expression {
            Expr::Identifier(ident) => return self.plan_column(std::slice::from_ref(ident)),
            Expr::CompoundIdentifier(parts) => return self.plan_column(parts),
            Expr::Nested(inner) => return self.plan(inner),
            Expr::Value(value) => return literal(value),
            Expr::TypedString(typed) => {
                let kind = SqlType::from_ast(&typed.data_type)?;
                let text = literal(&typed.value)?;
                return self.coerce(text, kind, typed.value.span.start);
            }
            Expr::Interval(interval) => {
                let text = self.plan(&interval.value)?;
                let unit =
                    interval.leading_field.as_ref().map(|unit| unit.to_string().to_lowercase());
                let ExprNode::Value(Value::Text(own)) = &text.node else {
                    return Err(SqlError::not_modelled("such an interval"));
                };
                let own = unit.map_or_else(|| own.to_string(), |unit| format!("{own} {unit}"));
                let value = SqlType::Interval
                    .parse_value(&own)
                    .map_err(|error| error.at(interval.value.span().start))?;
                TypedExpr { node: ExprNode::Value(value), kind: SqlType::Interval }
            }
            Expr::BinaryOp { left, op, right } => return self.plan_binary(left, op, right),
            Expr::UnaryOp { op, expr } => {
                let inner = self.plan(expr)?;
                match op {
                    UnaryOperator::Not => boolean(ExprNode::Not(Box::new(
                        self.require_boolean(inner, "NOT", expr)?.node,
                    ))),
                    UnaryOperator::Plus => inner,
                    UnaryOperator::Minus
                        if inner.kind.is_number() || inner.kind == SqlType::Interval =>
                    {
                        TypedExpr {
                            node: ExprNode::Negated(Box::new(inner.node)),
                            kind: inner.kind,
                        }
                    }
                    op => return Err(SqlError::not_modelled(&format!("the operator {op}"))),
                }
            }
            Expr::IsNull(inner) => boolean(ExprNode::IsNull(Box::new(self.plan(inner)?.node))),
            Expr::IsNotNull(inner) => {
                boolean(ExprNode::Not(Box::new(ExprNode::IsNull(Box::new(self.plan(inner)?.node)))))
            }
            Expr::IsTrue(inner) => {
                boolean(ExprNode::Is(Box::new(self.plan(inner)?.node), Value::Boolean(true)))
            }
            Expr::IsFalse(inner) => {
                boolean(ExprNode::Is(Box::new(self.plan(inner)?.node), Value::Boolean(false)))
            }
            Expr::IsNotTrue(inner) => boolean(ExprNode::Not(Box::new(ExprNode::Is(
                Box::new(self.plan(inner)?.node),
                Value::Boolean(true),
            )))),
            Expr::IsNotFalse(inner) => boolean(ExprNode::Not(Box::new(ExprNode::Is(
                Box::new(self.plan(inner)?.node),
                Value::Boolean(false),
            )))),
            Expr::IsDistinctFrom(one, other) | Expr::IsNotDistinctFrom(one, other) => {
                let (one, other, _) = self.plan_operands(one, other, "=")?;
                let node = ExprNode::IsDistinct(pair(one, other));
                let is_negated = matches!(expression, Expr::IsNotDistinctFrom(..));
                negated_if(is_negated, node)
            }
            // Two comparisons, each with a common type of its own.
            Expr::Between { expr, negated, low, high } => {
                let (own, low, _) = self.plan_operands(expr, low, ">=")?;
                let (again, high, kind) = self.plan_operands(expr, high, "<=")?;
                let node = ExprNode::And(pair(
                    ExprNode::Binary(Operator::GreaterOrEqual, kind, pair(own, low)),
                    ExprNode::Binary(Operator::LessOrEqual, kind, pair(again, high)),
                ));
                negated_if(*negated, node)
            }
            Expr::In { expr, target, negated, .. } => {
                let node = self.plan_in(expr, target)?;
                negated_if(*negated, node)
            }
            Expr::Like { negated, expr, pattern, .. }
            | Expr::ILike { negated, expr, pattern, .. } => {
                let own = self.plan(expr)?;
                let pattern = self.plan(pattern)?;
                let node = ExprNode::Like(
                    pair(own.node, pattern.node),
                    matches!(expression, Expr::ILike { .. }),
                );
                negated_if(*negated, node)
            }
            Expr::Cast {
                kind: CastKind::Cast | CastKind::DoubleColon, expr, data_type, ..
            } => {
                // The type name follows `::`.
                let end = expr.span().end;
                let location = Location { line: end.line, column: end.column + 2 };
                let kind = SqlType::from_ast(data_type).map_err(|error| error.at(location))?;
                let inner = match &**expr {
                    // The literal may be too large for any other numeric type.
                    Expr::Value(ValueWithSpan { value: Literal::Number(digits, _), .. })
                        if kind == SqlType::Double =>
                    {
                        TypedExpr { node: ExprNode::Value(kind.parse_value(digits)?), kind }
                    }
                    _ => self.plan(expr)?,
                };
                return self.coerce(inner, kind, expr.span().start);
            }
            Expr::Case { operand, conditions, else_result, .. } => {
                return self.plan_case(operand.as_deref(), conditions, else_result.as_deref());
            }
            Expr::Function(function) => return self.plan_call(function),
            Expr::Trim { expr, trim_what: None, .. } => {
                let inner = self.plan(expr)?;
                TypedExpr { node: ExprNode::Call("btrim", vec![inner.node]), kind: SqlType::Text }
            }
            Expr::Substring { expr, substring_from: Some(from), substring_for, .. } => {
                let mut arguments = vec![self.plan(expr)?.node, self.plan(from)?.node];
                if let Some(length) = substring_for {
                    arguments.push(self.plan(length)?.node);
                }
                TypedExpr { node: ExprNode::Call("substr", arguments), kind: SqlType::Text }
            }
            Expr::Ceil { expr, .. } => self.plan_rounding("ceil", expr)?,
            Expr::Floor { expr, .. } => self.plan_rounding("floor", expr)?,
            Expr::Subquery(query) => {
                let (node, fields) = match self.plan_subquery(query)? {
                    PlannedSubquery::Uncorrelated(found) => {
                        (ExprNode::Value(scalar_value(&found)?), found.fields)
                    }
                    PlannedSubquery::Correlated(inner, fields) => {
                        (ExprNode::Subquery(inner, SubqueryUse::Scalar), fields)
                    }
                };
                TypedExpr { node, kind: fields.first().map_or(SqlType::Text, |field| field.kind) }
            }
            Expr::Exists { subquery, negated } => {
                let node = match self.plan_subquery(subquery)? {
                    PlannedSubquery::Uncorrelated(found) => {
                        ExprNode::Value(Value::Boolean(!found.rows.is_empty()))
                    }
                    PlannedSubquery::Correlated(inner, _) => {
                        ExprNode::Subquery(inner, SubqueryUse::Exists)
                    }
                };
                negated_if(*negated, node)
            }
            other => {
                return Err(SqlError::not_modelled(&format!("the expression {other}"))
                    .at(other.span().start));
            }
        })
    }

    fn plan_rounding(
        &mut self,
        name: &'static str,
        expression: &Expr,
    ) -> Result<TypedExpr, SqlError> {
        let inner = self.plan(expression)?;
        Ok(TypedExpr { node: ExprNode::Call(name, vec![inner.node]), kind: SqlType::Numeric(None) })
    }

    fn plan_column(&mut self, parts: &[Ident]) -> Result<TypedExpr, SqlError> {
        // `current_user` and the like are function calls without parentheses.
        if let [ident] = parts
            && ident.quote_style.is_none()
            && let Some((name, _, kind)) = Some(fold_case(ident))
                .filter(|name| functions::needs_no_parentheses(name))
                .and_then(|name| functions::lookup(&name, &[]))
        {
            return Ok(TypedExpr { node: ExprNode::Call(name, Vec::new()), kind });
        }

        // The query's own columns hide those of the queries around it.
        let index = match find_column(self.fields, parts) {
            Ok(index) => index,
            Err(error) => return self.outer_column(parts).ok_or(error),
        };

        self.plan_field(index, parts[0].span.start)
    }

    /// One of the columns that `*` stands for.
    pub(super) fn plan_wildcard_field(
        &mut self,
        index: usize,
        location: Location,
    ) -> Result<TypedExpr, SqlError> {
        let mut keys = self.grouping.iter().flat_map(|grouping| &grouping.keys);
        match keys.position(|key| key.node == ExprNode::Column(index)) {
            Some(key) => {
                Ok(TypedExpr { node: ExprNode::Column(key), kind: self.fields[index].kind })
            }
            None => self.plan_field(index, location),
        }
    }

    /// A column of the input that is not a grouping key.
    fn plan_field(&mut self, index: usize, location: Location) -> Result<TypedExpr, SqlError> {
        let field = &self.fields[index];
        if self.grouping.is_some() {
            if self.is_grouped_by_primary_key(&field.table) {
                // It is the same in all rows of a group.
                let argument = TypedExpr { node: ExprNode::Column(index), kind: field.kind };
                return Ok(self.register_aggregate(Aggregate::any_value(argument)));
            }
            let text = format!(
                "column \"{}.{}\" must appear in the GROUP BY clause or be used in an aggregate function",
                field.table, field.name
            );
            return Err(SqlError::new(text).at(location));
        }

        Ok(TypedExpr { node: ExprNode::Column(index), kind: field.kind })
    }

    /// A column of an enclosing query, planned as a constant.
    fn outer_column(&self, parts: &[Ident]) -> Option<TypedExpr> {
        self.session.outer_rows.iter().rev().find_map(|(fields, row)| {
            let index = find_column(fields, parts).ok()?;
            Some(TypedExpr {
                node: ExprNode::Value(row.get(index)?.clone()),
                kind: fields[index].kind,
            })
        })
    }

    /// Whether the rows are grouped by the whole primary key of a table, so that a group has one
    /// row of it.
    fn is_grouped_by_primary_key(&self, table: &str) -> bool {
        let Some(grouping) = &self.grouping else { return false };
        let is_primary =
            |at: &usize| self.fields[*at].is_primary && self.fields[*at].table == table;
        let primary_key: Vec<usize> = (0..self.fields.len()).filter(is_primary).collect();
        !primary_key.is_empty()
            && primary_key
                .iter()
                .all(|at| grouping.keys.iter().any(|key| key.node == ExprNode::Column(*at)))
    }

    fn require_boolean(
        &mut self,
        typed: TypedExpr,
        clause: &str,
        expression: &Expr,
    ) -> Result<TypedExpr, SqlError> {
        if typed.kind == SqlType::Unknown {
            return self.coerce(typed, SqlType::Boolean, expression.span().start);
        }
        if typed.kind == SqlType::Boolean {
            return Ok(typed);
        }
        let text =
            format!("argument of {clause} must be type boolean, not type {}", typed.kind.name());
        Err(SqlError::new(text).at(expression.span().start))
    }

    /// The condition of a clause such as `WHERE`.
    pub(crate) fn plan_condition(
        &mut self,
        name: &str,
        expression: &Expr,
    ) -> Result<ExprNode, SqlError> {
        let typed = self.plan(expression)?;
        Ok(self.require_boolean(typed, name, expression)?.node)
    }

    pub(crate) fn coerce(
        &mut self,
        typed: TypedExpr,
        kind: SqlType,
        location: Location,
    ) -> Result<TypedExpr, SqlError> {
        let node = match typed.node {
            // A constant is converted now, so that a bad literal is reported at its location.
            ExprNode::Value(value) => {
                ExprNode::Value(super::expr::cast(value, typed.kind, kind).map_err(|error| {
                    // Only errors of untyped literals have a location; numeric overflow is a
                    // run-time error.
                    if typed.kind == SqlType::Unknown { error.at(location) } else { error }
                })?)
            }
            node if typed.kind == kind => node,
            node => ExprNode::Cast(Box::new(node), typed.kind, kind),
        };
        Ok(TypedExpr { node, kind })
    }

    fn plan_in(&mut self, expression: &Expr, target: &InTarget) -> Result<ExprNode, SqlError> {
        let own = self.plan(expression)?;
        match target {
            InTarget::List(list) => {
                let mut nodes = Vec::new();
                for item in list {
                    let planned = self.plan(item)?;
                    let kind =
                        own.kind.common_type(planned.kind).filter(|kind| *kind != SqlType::Unknown);
                    let kind = kind.unwrap_or(planned.kind);
                    nodes.push(self.coerce(planned, kind, item.span().start)?.node);
                }
                Ok(ExprNode::In(Box::new(own.node), nodes))
            }
            InTarget::Subquery(query) => {
                let found = match self.plan_subquery(query)? {
                    PlannedSubquery::Correlated(inner, _) => {
                        return Ok(ExprNode::Subquery(inner, SubqueryUse::In(Box::new(own.node))));
                    }
                    PlannedSubquery::Uncorrelated(found) => found,
                };
                let values =
                    found.rows.iter().filter_map(|row| row.first().cloned()).map(ExprNode::Value);
                Ok(ExprNode::In(Box::new(own.node), values.collect()))
            }
            other => Err(SqlError::not_modelled(&format!("IN {other}"))),
        }
    }

    fn plan_case(
        &mut self,
        operand: Option<&Expr>,
        branches: &[sqlparser::ast::CaseWhen],
        otherwise: Option<&Expr>,
    ) -> Result<TypedExpr, SqlError> {
        let mut conditions = Vec::new();
        let mut results = Vec::new();
        let mut locations = Vec::new();
        for branch in branches {
            conditions.push(match operand {
                Some(operand) => {
                    let (one, other, kind) = self.plan_operands(operand, &branch.condition, "=")?;
                    ExprNode::Binary(Operator::Equal, kind, pair(one, other))
                }
                None => self.plan_condition("CASE/WHEN", &branch.condition)?,
            });
        }

        for expression in branches.iter().map(|branch| &branch.result).chain(otherwise) {
            results.push(self.plan(expression)?);
            locations.push(expression.span().start);
        }

        let (mut nodes, kind) = self.unify_types("CASE", results, &locations)?;
        let otherwise = otherwise.and_then(|_| nodes.pop()).unwrap_or(ExprNode::Value(Value::Null));
        Ok(TypedExpr {
            node: ExprNode::Case(conditions.into_iter().zip(nodes).collect(), Box::new(otherwise)),
            kind,
        })
    }
}

fn literal(value: &ValueWithSpan) -> Result<TypedExpr, SqlError> {
    Ok(match &value.value {
        Literal::Number(digits, _) => {
            // A number has the narrowest of `integer`, `bigint` and `numeric` that holds it.
            let whole = digits.parse::<i64>().ok();
            let kind = match whole {
                Some(number) if i32::try_from(number).is_ok() => SqlType::Integer,
                Some(_) => SqlType::Big,
                None => SqlType::Numeric(None),
            };
            let node = whole
                .map_or_else(|| kind.parse_value(digits), |number| Ok(Value::Integer(number)))?;
            TypedExpr { node: ExprNode::Value(node), kind }
        }
        Literal::SingleQuotedString(own) | Literal::EscapedStringLiteral(own) => untyped_text(own),
        Literal::DollarQuotedString(own) => untyped_text(&own.value),
        Literal::Boolean(flag) => boolean(ExprNode::Value(Value::Boolean(*flag))),
        Literal::Null => TypedExpr { node: ExprNode::Value(Value::Null), kind: SqlType::Unknown },
        other => {
            return Err(
                SqlError::not_modelled(&format!("the constant {other}")).at(value.span.start)
            );
        }
    })
}

fn negated_if(is_negated: bool, node: ExprNode) -> TypedExpr {
    boolean(if is_negated { ExprNode::Not(Box::new(node)) } else { node })
}

/// A string literal, whose type is decided by where it is used.
fn untyped_text(text: &str) -> TypedExpr {
    TypedExpr { node: ExprNode::Value(Value::Text(Arc::from(text))), kind: SqlType::Unknown }
}
