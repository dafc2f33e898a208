//! `UPDATE`, `DELETE`, `TRUNCATE`, and what they share with `INSERT`.

use std::sync::Arc;

use sqlparser::ast::{
    Assignment, AssignmentTarget, CascadeOption, Delete, Expr, FromTable, Ident, ObjectName,
    SelectItem, Spanned, TableFactor, TableWithJoins, Truncate, TruncateIdentityOption, Update,
};

use super::catalog::{Row, Table};
use super::constraints::{self, ConstraintChecker};
use super::error::SqlError;
use super::expr::ExprNode;
use super::parse;
use super::plan::Planner;
use super::relation::{Field, Relation, fold_case, table_fields};
use super::run::Outcome;
use super::select::{self, Ctes};
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

pub(crate) fn unqualified_name(name: &ObjectName) -> String {
    name.0.last().and_then(|part| part.as_ident()).map(fold_case).unwrap_or_default()
}

pub(super) fn resolve_table(
    name: &ObjectName,
    session: &Session<'_>,
) -> Result<(String, Arc<Table>), SqlError> {
    let own = unqualified_name(name);
    let table = session.table(&own).map_err(|error| error.at(name.span().start))?;
    Ok((own, table))
}

pub(super) fn store_table(name: &str, table: Table, session: &mut Session<'_>) {
    session.current_database_mut().tables.insert(name.to_owned(), Arc::new(table));
}

pub(super) fn resolve_column(table: &Table, name: &str, ident: &Ident) -> Result<usize, SqlError> {
    let own = fold_case(ident);
    table.column_index(&own).ok_or_else(|| {
        SqlError::new(format!("column \"{own}\" of relation \"{name}\" does not exist"))
            .at(ident.span.start)
    })
}

/// Plans the column's default expression, or `NULL` if it has none.
pub(super) fn plan_default(
    table: &Table,
    column: usize,
    session: &mut Session<'_>,
) -> Result<ExprNode, SqlError> {
    let definition = &table.columns[column];
    let Some(text) = &definition.default else { return Ok(ExprNode::Value(Value::Null)) };

    let expression = parse::expression(text)?;
    let ctes = Ctes::new();
    let mut planner = Planner::new(session, &[], &ctes);
    let planned = planner
        .plan(&expression)
        .and_then(|typed| planner.coerce(typed, definition.kind, expression.span().start));
    planned.map(|planned| planned.node).map_err(SqlError::without_location)
}

/// Applies the column's length or precision and charges the value to the step budget.
pub(super) fn fit_to_column(
    table: &Table,
    column: usize,
    value: Value,
    session: &mut Session<'_>,
) -> Result<Value, SqlError> {
    let value = table.columns[column].kind.apply_modifier(value, false)?;
    session.spend_steps(value.step_cost())?;
    Ok(value)
}

/// The parser reads the keyword `DEFAULT` as a name.
pub(super) fn is_default(expression: &Expr) -> bool {
    matches!(expression, Expr::Identifier(ident) if ident.quote_style.is_none() && ident.value.eq_ignore_ascii_case("default"))
}

/// Plans an expression for a column, applying assignment casts.
pub(super) fn plan_assignment(
    planner: &mut Planner<'_, '_>,
    expression: &Expr,
    name: &str,
    kind: SqlType,
) -> Result<ExprNode, SqlError> {
    let planned = planner.plan(expression)?;
    let is_assignable = planned.kind == kind
        || matches!(planned.kind, SqlType::Unknown)
        || planned.kind.is_number() && kind.is_number()
        || kind.is_text()
        || is_time(planned.kind) && is_time(kind);
    if !is_assignable {
        let wanted = kind.name();
        let given = planned.kind.name();
        let text =
            format!("column \"{name}\" is of type {wanted} but expression is of type {given}");
        let hint = "You will need to rewrite or cast the expression.";
        return Err(SqlError::new(text).with_hint(hint).at(expression.span().start));
    }

    // The length is checked when the value is stored.
    let loose = if kind.is_text() { SqlType::Text } else { kind };
    Ok(planner.coerce(planned, loose, expression.span().start)?.node)
}

fn is_time(kind: SqlType) -> bool {
    matches!(kind, SqlType::Date | SqlType::Timestamp | SqlType::Timestamptz)
}

/// Plans a `SET` list as (column, expression) pairs; `None` stands for `DEFAULT`.
pub(super) fn plan_assignments(
    items: &[Assignment],
    name: &str,
    table: &Table,
    scope: &[Field],
    session: &mut Session<'_>,
) -> Result<Vec<(usize, Option<ExprNode>)>, SqlError> {
    let ctes = Ctes::new();
    let mut planner = Planner::new(session, scope, &ctes);

    let mut set = Vec::new();
    for assignment in items {
        let AssignmentTarget::ColumnName(target) = &assignment.target else {
            return Err(SqlError::not_modelled("SET of several columns at once"));
        };
        let Some(ident) = target.0.last().and_then(|part| part.as_ident()) else { continue };
        let column = resolve_column(table, name, ident)?;
        let definition = &table.columns[column];
        let node = if is_default(&assignment.value) {
            None
        } else {
            Some(plan_assignment(
                &mut planner,
                &assignment.value,
                &definition.name,
                definition.kind,
            )?)
        };
        set.push((column, node));
    }
    Ok(set)
}

/// Returns `old` with the assignments made. Their expressions read `seen`, so none sees another's
/// result.
pub(super) fn apply_assignments(
    old: &Row,
    seen: &Row,
    set: &[(usize, Option<ExprNode>)],
    table: &Table,
    session: &mut Session<'_>,
) -> Result<Row, SqlError> {
    let mut new = old.to_vec();
    for (column, node) in set {
        let value = match node {
            Some(node) => node.eval(seen, session)?,
            None => plan_default(table, *column, session)?.eval(&[], session)?,
        };
        new[*column] = fit_to_column(table, *column, value, session)?;
    }
    Ok(new.into())
}

/// Returns the target table's name, its alias (or the name again) and the table.
fn resolve_target(
    from: &TableWithJoins,
    session: &Session<'_>,
) -> Result<(String, String, Arc<Table>), SqlError> {
    match &from.relation {
        TableFactor::Table { name, alias, .. } if from.joins.is_empty() => {
            let (name, table) = resolve_table(name, session)?;
            let range_name =
                alias.as_ref().map_or_else(|| name.clone(), |alias| fold_case(&alias.name));
            Ok((name, range_name, table))
        }
        _ => Err(SqlError::not_modelled("changes over several tables")),
    }
}

fn plan_where(
    selection: Option<&Expr>,
    table: &Table,
    range_name: &str,
    session: &mut Session<'_>,
) -> Result<ExprNode, SqlError> {
    let fields = table_fields(table, range_name);
    let ctes = Ctes::new();
    match selection {
        Some(expression) => {
            Planner::new(session, &fields, &ctes).plan_condition("WHERE", expression)
        }
        None => Ok(ExprNode::Value(Value::Boolean(true))),
    }
}

pub(super) fn update(statement: &Update, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    if statement.from.is_some() {
        return Err(SqlError::not_modelled("UPDATE … FROM"));
    }

    let (name, range_name, table) = resolve_target(&statement.table, session)?;
    let set = plan_assignments(
        &statement.assignments,
        &name,
        &table,
        &table_fields(&table, &range_name),
        session,
    )?;
    let condition = plan_where(statement.selection.as_ref(), &table, &range_name, session)?;

    // All rows are matched before any is changed, so the condition sees the table as it was.
    let mut matched = Vec::new();
    for (at, row) in table.rows.iter().enumerate() {
        if condition.eval(row, session)? == Value::Boolean(true) {
            matched.push(at);
        }
    }

    let mut checker = ConstraintChecker::new(&name, &table, matched.len(), session)?;
    let mut new = Table::clone(&table);
    let mut touched = Vec::new();
    let mut old_rows = Vec::new();
    for at in matched {
        let row = &table.rows[at];
        let new_row = apply_assignments(row, row, &set, &table, session)?;
        checker.check(&new, &new_row, session)?;
        // As in PostgreSQL, uniqueness is checked row by row, so a key conflicts even if a later
        // row would release it.
        if let Some((key, _)) = checker.find_conflicts(&new, &new_row, Some(at)).first() {
            return Err(constraints::duplicate_key_error(&table, key, &new_row));
        }
        new.rows[at] = Arc::clone(&new_row);
        checker.record_write(Some(row), &new_row, at);
        touched.push(new_row);
        old_rows.push(Arc::clone(row));
    }

    // Storing counts as a change, which would go into the WAL.
    if !touched.is_empty() {
        store_table(&name, new, session);
        constraints::check_not_referenced(&name, &old_rows, session)?;
    }

    let tag = format!("UPDATE {}", touched.len());
    apply_returning(tag, statement.returning.as_deref(), &range_name, &table, touched, session)
}

pub(super) fn delete(statement: &Delete, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    let (FromTable::WithFromKeyword(from) | FromTable::WithoutKeyword(from)) = &statement.from;
    let [only] = from.as_slice() else {
        return Err(SqlError::not_modelled("changes over several tables"));
    };
    if statement.using.is_some() {
        return Err(SqlError::not_modelled("DELETE … USING"));
    }

    let (name, range_name, table) = resolve_target(only, session)?;
    let condition = plan_where(statement.selection.as_ref(), &table, &range_name, session)?;

    let mut remaining = Vec::new();
    let mut old_rows = Vec::new();
    for row in &table.rows {
        let is_match = condition.eval(row, session)? == Value::Boolean(true);
        if is_match { old_rows.push(Arc::clone(row)) } else { remaining.push(Arc::clone(row)) }
    }

    if !old_rows.is_empty() {
        store_table(&name, Table { rows: remaining, ..Table::clone(&table) }, session);
        constraints::check_not_referenced(&name, &old_rows, session)?;
    }

    let tag = format!("DELETE {}", old_rows.len());
    apply_returning(tag, statement.returning.as_deref(), &range_name, &table, old_rows, session)
}

pub(super) fn truncate(
    statement: &Truncate,
    session: &mut Session<'_>,
) -> Result<Outcome, SqlError> {
    let mut names = Vec::new();
    for target in &statement.table_names {
        names.push(resolve_table(&target.name, session)?.0);
    }

    // The list grows while it is read: `CASCADE` adds the tables that reference one of its members.
    let database = session.current_database();
    let mut next = 0;
    while let Some(name) = names.get(next).cloned() {
        next += 1;
        let others = database
            .tables
            .iter()
            .filter(|(other, own)| !names.contains(other) && super::alter::refers_to(own, &name));
        let others: Vec<String> = others.map(|(other, _)| other.clone()).collect();
        if statement.cascade != Some(CascadeOption::Cascade)
            && let Some(other) = others.first()
        {
            return Err(SqlError::new(
                "cannot truncate a table referenced in a foreign key constraint",
            )
            .with_detail(format!("Table \"{other}\" references \"{name}\"."))
            .with_hint(format!(
                "Truncate table \"{other}\" at the same time, or use TRUNCATE ... CASCADE."
            )));
        }

        for other in others {
            session.notice(format!("truncate cascades to table \"{other}\""));
            names.push(other);
        }
    }

    for name in names {
        let table = session.table(&name)?;
        if statement.identity == Some(TruncateIdentityOption::Restart) {
            let sequences = &mut session.current_database_mut().sequences;
            for column in &table.columns {
                if let Some(last) =
                    column.sequence().and_then(|sequence| sequences.get_mut(sequence))
                {
                    *last = 0;
                }
            }
        }
        store_table(&name, Table { rows: Vec::new(), ..Table::clone(&table) }, session);
    }
    Ok(Outcome::tagged("TRUNCATE TABLE"))
}

/// Builds the outcome, with the `RETURNING` columns of the affected rows.
pub(super) fn apply_returning(
    tag: String,
    items: Option<&[SelectItem]>,
    name: &str,
    table: &Table,
    rows: Vec<Row>,
    session: &mut Session<'_>,
) -> Result<Outcome, SqlError> {
    let Some(items) = items else { return Ok(Outcome::tagged(tag)) };
    let scope = table_fields(table, name);
    let ctes = Ctes::new();
    let outputs = select::projection(items, &mut Planner::new(session, &scope, &ctes))?;

    let mut returned = Vec::new();
    for row in &rows {
        returned.push(
            outputs.iter().map(|(_, node)| node.eval(row, session)).collect::<Result<Row, _>>()?,
        );
    }
    let fields = outputs.iter().map(|(field, _)| field.clone()).collect();
    Ok(Outcome { table: Some(Relation { fields, rows: returned }), ..Outcome::tagged(tag) })
}
