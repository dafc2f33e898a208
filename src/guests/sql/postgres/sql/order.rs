//! `ORDER BY`, `LIMIT` and `OFFSET`.

use std::cmp::Ordering;
use std::sync::Arc;

use podlab_engine::Sort;
use sqlparser::ast::{
    Expr, LimitClause, Offset, OrderBy, OrderByKind, OrderBySort, SelectItem, Spanned,
    Value as Literal,
};
use sqlparser::tokenizer::Location;

use super::catalog::Row;
use super::error::SqlError;
use super::expr::ExprNode;
use super::plan::Planner;
use super::relation::{Relation, fold_case};
use super::select::expression_of;
use super::select::{Ctes, Output};
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

/// An output column, or an expression over the input row.
pub(super) enum SortSource {
    Output(usize),
    Expr(ExprNode),
}

/// One item of `ORDER BY`.
pub(super) struct SortKey {
    pub(super) by: SortSource,
    is_descending: bool,
    nulls_first: bool,
    pub(super) location: Location,
}

pub(super) fn plan_order_by(
    order: Option<&OrderBy>,
    items: &[SelectItem],
    outputs: &[Output],
    planner: &mut Planner<'_, '_>,
) -> Result<Vec<SortKey>, SqlError> {
    let Some(order) = order else { return Ok(Vec::new()) };
    let OrderByKind::Expressions(list) = &order.kind else {
        return Err(SqlError::not_modelled("ORDER BY ALL"));
    };

    let mut orders = Vec::new();
    for item in list {
        let is_descending = item.options.sort == Some(OrderBySort::Desc);
        // A bare name or a number means an output column; anything else is an expression over the
        // input.
        let output = match &item.expr {
            Expr::Identifier(ident) => {
                let name = fold_case(ident);
                outputs.iter().position(|(field, _)| field.name == name)
            }
            Expr::Value(value) => match &value.value {
                Literal::Number(digits, _) => {
                    let at = digits
                        .parse::<usize>()
                        .ok()
                        .and_then(|at| at.checked_sub(1))
                        .filter(|at| *at < outputs.len());
                    let text = format!("ORDER BY position {digits} is not in select list");
                    Some(at.ok_or_else(|| SqlError::new(text).at(value.span.start))?)
                }
                _ => None,
            },
            _ => None,
        };

        let by = match output {
            Some(index) => SortSource::Output(index),
            None => {
                let node = planner.plan(resolve_output_reference(&item.expr, items))?.node;
                // Reuse an output column instead of evaluating the expression twice.
                outputs
                    .iter()
                    .position(|(_, own)| *own == node)
                    .map_or(SortSource::Expr(node), SortSource::Output)
            }
        };

        // NULL sorts as the largest value, so it comes first in descending order.
        let nulls_first = item.options.nulls_first.unwrap_or(is_descending);
        orders.push(SortKey { by, is_descending, nulls_first, location: item.expr.span().start });
    }
    Ok(orders)
}

/// Sorts (sort values, row) pairs.
pub(super) fn sort(keyed_rows: &mut [(Vec<Value>, Row)], orders: &[SortKey]) {
    keyed_rows.stable_sort_by(|(one, _), (other, _)| {
        let keys = one.iter().zip(other).zip(orders);
        let order = keys.map(|((one, other), order)| match (one.is_null(), other.is_null()) {
            (true, true) => Ordering::Equal,
            (true, false) if order.nulls_first => Ordering::Less,
            (true, false) => Ordering::Greater,
            (false, true) if order.nulls_first => Ordering::Greater,
            (false, true) => Ordering::Less,
            _ if order.is_descending => other.sql_cmp(one),
            _ => one.sql_cmp(other),
        });
        order.into_iter().find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    });
}

/// Applies `ORDER BY` to a finished result, such as a `UNION`.
pub(super) fn sort_relation(
    relation: Relation,
    order: Option<&OrderBy>,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    let outputs: Vec<Output> = relation
        .fields
        .iter()
        .enumerate()
        .map(|(index, field)| (field.clone(), ExprNode::Column(index)))
        .collect();
    let orders =
        plan_order_by(order, &[], &outputs, &mut Planner::new(session, &relation.fields, ctes))?;

    let mut keyed_rows = Vec::new();
    for row in relation.rows {
        let keys = orders.iter().map(|order| match &order.by {
            SortSource::Output(index) => Ok(row[*index].clone()),
            SortSource::Expr(node) => node.eval(&row, session),
        });
        keyed_rows.push((keys.collect::<Result<Vec<_>, _>>()?, Arc::clone(&row)));
    }

    sort(&mut keyed_rows, &orders);
    Ok(Relation {
        fields: relation.fields,
        rows: keyed_rows.into_iter().map(|(_, row)| row).collect(),
    })
}

/// `LIMIT` and `OFFSET`.
pub(super) fn apply_limit(
    relation: &mut Relation,
    clause: Option<&LimitClause>,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<(), SqlError> {
    let (limit, offset) = match clause {
        None => return Ok(()),
        Some(LimitClause::LimitOffset { limit, offset, .. }) => {
            (limit.as_ref(), offset.as_ref().map(|Offset { value, .. }| value))
        }
        Some(LimitClause::OffsetCommaLimit { .. }) => {
            return Err(SqlError::new("LIMIT #,# syntax is not supported")
                .with_hint("Use separate LIMIT and OFFSET clauses."));
        }
    };

    if let Some(offset) = eval_count("OFFSET", offset, session, ctes)? {
        relation.rows.drain(..offset.min(relation.rows.len()));
    }
    if let Some(limit) = eval_count("LIMIT", limit, session, ctes)? {
        relation.rows.truncate(limit);
    }
    Ok(())
}

/// The value of `LIMIT` or `OFFSET`, which `name` says.
fn eval_count(
    name: &str,
    expression: Option<&Expr>,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Option<usize>, SqlError> {
    let Some(expression) = expression else { return Ok(None) };
    let mut planner = Planner::new(session, &[], ctes);
    let planned = planner.plan(expression)?;
    let value =
        planner.coerce(planned, SqlType::Big, expression.span().start)?.node.eval(&[], session)?;
    // `LIMIT NULL` means no limit.
    let Some(number) = value.to_integer() else { return Ok(None) };
    usize::try_from(number)
        .map(Some)
        .map_err(|_| SqlError::new(format!("{name} must not be negative")))
}

/// Resolves a position or an alias to its expression in the select list.
fn resolve_output_reference<'e>(key: &'e Expr, items: &'e [SelectItem]) -> &'e Expr {
    let found = match key {
        Expr::Value(value) => match &value.value {
            Literal::Number(digits, _) => digits
                .parse::<usize>()
                .ok()
                .and_then(|at| items.get(at.checked_sub(1)?))
                .and_then(expression_of),
            _ => None,
        },
        Expr::Identifier(name) => items.iter().find_map(|item| match item {
            SelectItem::ExprWithAlias { expr, alias } if fold_case(alias) == fold_case(name) => {
                Some(expr)
            }
            _ => None,
        }),
        _ => None,
    };
    found.unwrap_or(key)
}
