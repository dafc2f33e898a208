//! Subqueries in expressions. A correlated subquery is re-run for each outer row.

use std::sync::Arc;

use sqlparser::ast::Query;

use super::catalog::Row;
use super::error::SqlError;
use super::expr::ExprNode;
use super::plan::Planner;
use super::relation::{Field, Relation};
use super::select::{self, Ctes};
use super::session::Session;
use super::value::Value;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CorrelatedSubquery {
    query: Query,
    ctes: Ctes,
    outer_fields: Arc<[Field]>,
}

/// How an expression uses the rows of a subquery.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SubqueryUse {
    /// `(SELECT …)`
    Scalar,
    /// `EXISTS (SELECT …)`
    Exists,
    /// `value IN (SELECT …)`
    In(Box<ExprNode>),
}

pub(super) enum PlannedSubquery {
    /// The result, computed once.
    Uncorrelated(Relation),
    /// The subquery and its output columns.
    Correlated(Arc<CorrelatedSubquery>, Vec<Field>),
}

impl CorrelatedSubquery {
    fn rows(&self, row: &[Value], session: &mut Session<'_>) -> Result<Relation, SqlError> {
        session.outer_rows.push((Arc::clone(&self.outer_fields), Row::from(row)));
        let found = select::run(&self.query, session, &self.ctes);
        session.outer_rows.pop();
        found
    }

    /// Evaluates the subquery for one outer row.
    pub(super) fn eval(
        &self,
        usage: &SubqueryUse,
        row: &[Value],
        session: &mut Session<'_>,
    ) -> Result<Value, SqlError> {
        let found = self.rows(row, session)?;
        match usage {
            SubqueryUse::Scalar => scalar_value(&found),
            SubqueryUse::Exists => Ok(Value::Boolean(!found.rows.is_empty())),
            SubqueryUse::In(node) => {
                let needle = node.eval(row, session)?;
                Ok(is_member(&needle, found.rows.iter().filter_map(|row| row.first())))
            }
        }
    }
}

/// The value of a scalar subquery; NULL if it has no rows.
pub(super) fn scalar_value(found: &Relation) -> Result<Value, SqlError> {
    if found.fields.len() != 1 {
        return Err(SqlError::new("subquery must return only one column"));
    }
    if found.rows.len() > 1 {
        return Err(SqlError::new(
            "more than one row returned by a subquery used as an expression",
        ));
    }
    Ok(found.rows.first().and_then(|row| row.first().cloned()).unwrap_or(Value::Null))
}

/// SQL `IN` with three-valued logic.
pub(super) fn is_member<'v>(needle: &Value, values: impl Iterator<Item = &'v Value>) -> Value {
    let mut has_null = needle.is_null();
    let mut has_any = false;
    for value in values {
        has_any = true;
        has_null |= value.is_null();
        if !value.is_null() && !needle.is_null() && value.sql_cmp(needle).is_eq() {
            return Value::Boolean(true);
        }
    }
    // Without a match, a NULL on either side makes the result unknown. An empty list is always
    // false.
    if has_null && has_any { Value::Null } else { Value::Boolean(false) }
}

impl Planner<'_, '_> {
    /// Tries to run the subquery on its own. It is correlated if it fails on a name of the outer
    /// query.
    pub(super) fn plan_subquery(&mut self, query: &Query) -> Result<PlannedSubquery, SqlError> {
        let error = match select::run(query, self.session, self.ctes) {
            Ok(found) => return Ok(PlannedSubquery::Uncorrelated(found)),
            Err(error) => error,
        };

        if !error.is_missing_name()
            || !self
                .fields
                .iter()
                .any(|field| mentions(&error, &field.name) || mentions(&error, &field.table))
        {
            return Err(error);
        }
        if self.grouping.is_some() {
            return Err(SqlError::not_modelled("queries inside a query that look at its groups"));
        }

        let subquery = CorrelatedSubquery {
            query: query.clone(),
            ctes: self.ctes.clone(),
            outer_fields: self.fields.into(),
        };
        // The output columns do not depend on the outer row.
        let fields = subquery.rows(&vec![Value::Null; self.fields.len()], self.session)?.fields;
        Ok(PlannedSubquery::Correlated(Arc::new(subquery), fields))
    }
}

/// Whether an error is about this name.
fn mentions(error: &SqlError, name: &str) -> bool {
    !name.is_empty() && error.message.contains(&format!("\"{name}\""))
}
