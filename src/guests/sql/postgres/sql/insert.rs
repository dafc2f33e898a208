//! `INSERT`, including `ON CONFLICT`.

use std::sync::Arc;

use podlab_engine::SortedSet;
use sqlparser::ast::{
    ConflictTarget, DoUpdate, Expr, Ident, Insert, OnConflictAction, OnInsert, SetExpr, Spanned,
    TableObject,
};
use sqlparser::tokenizer::Location;

use super::catalog::{Key, KeyKind, Row, Table};
use super::constraints::{self, ConstraintChecker};
use super::error::SqlError;
use super::expr;
use super::modify::{
    apply_assignments, apply_returning, fit_to_column, is_default, plan_assignment,
    plan_assignments, plan_default, resolve_column, resolve_table, store_table, unqualified_name,
};
use super::plan::Planner;
use super::relation::{Field, fold_case, table_fields};
use super::run::Outcome;
use super::select::{self, Ctes};
use super::session::Session;

use super::value::Value;

pub(super) fn insert(statement: &Insert, session: &mut Session<'_>) -> Result<Outcome, SqlError> {
    let TableObject::TableName(target) = &statement.table else {
        return Err(SqlError::not_modelled("INSERT into a function"));
    };
    let (name, table) = resolve_table(target, session)?;

    let mut columns = Vec::new();
    for column in &statement.columns {
        let Some(ident) = column.0.last().and_then(|part| part.as_ident()) else { continue };
        columns.push(resolve_column(&table, &name, ident)?);
    }
    let targets: Vec<usize> =
        if columns.is_empty() { (0..table.columns.len()).collect() } else { columns.clone() };

    let new = match &statement.source {
        // `DEFAULT VALUES`
        None => vec![vec![]],
        Some(query) => match &*query.body {
            SetExpr::Values(values) => {
                let rows: Vec<&[Expr]> =
                    values.rows.iter().map(|row| row.content.as_slice()).collect();
                eval_values(&rows, &targets, !columns.is_empty(), &table, session)?
            }
            _ => {
                let found = select::run(query, session, &Ctes::new())?;
                check_width(found.fields.len(), &targets, !columns.is_empty(), query.span().start)?;
                found
                    .rows
                    .iter()
                    .map(|row| cast_row(row, &found.fields, &targets, &table))
                    .collect::<Result<_, _>>()?
            }
        },
    };

    // For each column of the table, its place among the given values.
    let positions: Vec<Option<usize>> = (0..table.columns.len())
        .map(|column| targets.iter().position(|own| *own == column))
        .collect();
    let defaults = (0..table.columns.len()).map(|column| plan_default(&table, column, session));
    let defaults = defaults.collect::<Result<Vec<_>, _>>()?;

    let mut rows = Vec::new();
    for mut values in new {
        let mut made = Vec::new();
        for (column, position) in positions.iter().enumerate() {
            let given = position.and_then(|position| values.get_mut(position)?.take());
            let is_filled =
                session.fills_null_serials && table.columns[column].sequence().is_some();
            let given = given.filter(|value| !(is_filled && value.is_null()));
            let value = given.map_or_else(|| defaults[column].eval(&[], session), Ok)?;
            made.push(fit_to_column(&table, column, value, session)?);
        }
        rows.push(Row::from(made));
    }

    let touched = insert_rows(&name, &table, rows, statement.on.as_ref(), session)?;
    let tag = format!("INSERT 0 {}", touched.len());
    apply_returning(tag, statement.returning.as_deref(), &name, &table, touched, session)
}

/// Without a list of columns, values may be missing at the end.
fn check_width(
    given: usize,
    wanted: &[usize],
    is_named: bool,
    location: Location,
) -> Result<(), SqlError> {
    if given > wanted.len() {
        return Err(SqlError::new("INSERT has more expressions than target columns").at(location));
    }
    if given < wanted.len() && is_named {
        return Err(SqlError::new("INSERT has more target columns than expressions").at(location));
    }
    Ok(())
}

/// Evaluates a `VALUES` list; `None` stands for `DEFAULT`.
fn eval_values(
    rows: &[&[Expr]],
    columns: &[usize],
    is_named: bool,
    table: &Table,
    session: &mut Session<'_>,
) -> Result<Vec<Vec<Option<Value>>>, SqlError> {
    let ctes = Ctes::new();
    let mut made = Vec::new();
    for row in rows {
        let first_extra = row.get(columns.len()).or(row.first());
        check_width(
            row.len(),
            columns,
            is_named,
            first_extra.map_or(Location { line: 0, column: 0 }, |own| own.span().start),
        )?;

        let mut nodes = Vec::new();
        let mut planner = Planner::new(session, &[], &ctes);
        for (expression, column) in row.iter().zip(columns) {
            let own = &table.columns[*column];
            let node = if is_default(expression) {
                None
            } else {
                Some(plan_assignment(&mut planner, expression, &own.name, own.kind)?)
            };
            nodes.push(node);
        }

        let values =
            nodes.into_iter().map(|node| node.map(|node| node.eval(&[], session)).transpose());
        made.push(values.collect::<Result<_, _>>()?);
    }
    Ok(made)
}

/// Returns the inserted or updated rows.
fn insert_rows(
    name: &str,
    table: &Arc<Table>,
    rows: Vec<Row>,
    on: Option<&OnInsert>,
    session: &mut Session<'_>,
) -> Result<Vec<Row>, SqlError> {
    let conflict = ConflictClause::parse(on, table)?;
    let mut checker = ConstraintChecker::new(name, table, rows.len(), session)?;
    let mut table = Table::clone(table);
    let mut touched = Vec::new();
    let mut old_rows = Vec::new();
    let mut affected: SortedSet<usize> = SortedSet::new();

    for row in rows {
        checker.check(&table, &row, session)?;
        let conflicts = checker.find_conflicts(&table, &row, None);
        let handled = conflicts
            .iter()
            .find(|(key, _)| conflict.as_ref().is_some_and(|conflict| conflict.applies_to(key)));

        // The row goes to the end, or updates the one that it conflicts with.
        let (at, new) = match (handled, conflicts.first(), &conflict) {
            (Some((_, at)), _, Some(conflict)) => {
                // `DO NOTHING`
                let OnConflictAction::DoUpdate(update) = conflict.action else { continue };
                // The result would depend on the order of the proposed rows.
                if affected.contains(at) {
                    let text = "ON CONFLICT DO UPDATE command cannot affect row a second time";
                    let hint = "Ensure that no rows proposed for insertion within the same command have duplicate constrained values.";
                    return Err(SqlError::new(text).with_hint(hint));
                }
                match apply_do_update(update, name, &table, (&table.rows[*at], &row), session)? {
                    Some(new) => (*at, new),
                    None => continue,
                }
            }
            (_, Some((key, _)), _) => {
                return Err(constraints::duplicate_key_error(&table, key, &row));
            }
            _ => (table.rows.len(), row),
        };

        let old = table.rows.get(at).cloned();
        // The updated row has to pass the constraints too.
        if let Some(old) = &old {
            checker.check(&table, &new, session)?;
            if let Some((key, _)) = checker.find_conflicts(&table, &new, Some(at)).first() {
                return Err(constraints::duplicate_key_error(&table, key, &new));
            }
            table.rows[at] = Arc::clone(&new);
            old_rows.push(Arc::clone(old));
        } else {
            table.rows.push(Arc::clone(&new));
        }

        checker.record_write(old.as_ref(), &new, at);
        affected.insert(at);
        touched.push(new);
    }

    store_table(name, table, session);
    constraints::check_not_referenced(name, &old_rows, session)?;
    Ok(touched)
}

/// An `ON CONFLICT` clause.
struct ConflictClause<'i> {
    /// The conflict target; without one the clause applies to every key.
    columns: Option<Vec<usize>>,
    constraint: Option<String>,
    action: &'i OnConflictAction,
}

impl<'i> ConflictClause<'i> {
    fn parse(on: Option<&'i OnInsert>, table: &Table) -> Result<Option<Self>, SqlError> {
        let clause = match on {
            None => return Ok(None),
            Some(OnInsert::OnConflict(own)) => own,
            Some(_) => return Err(SqlError::new("syntax error at or near \"DUPLICATE\"")),
        };

        let mut made = Self { columns: None, constraint: None, action: &clause.action };
        match &clause.conflict_target {
            None if matches!(clause.action, OnConflictAction::DoUpdate(_)) => {
                let text =
                    "ON CONFLICT DO UPDATE requires inference specification or constraint name";
                return Err(
                    SqlError::new(text).with_hint("For example, ON CONFLICT (column_name).")
                );
            }
            None => return Ok(Some(made)),
            Some(ConflictTarget::Columns { predicate: Some(_), .. }) => {
                return Err(SqlError::not_modelled("ON CONFLICT … WHERE"));
            }
            Some(ConflictTarget::Columns { columns, .. }) => {
                made.columns = Some(
                    columns
                        .iter()
                        .map(|ident| conflict_column(table, ident))
                        .collect::<Result<_, _>>()?,
                );
            }
            Some(ConflictTarget::OnConstraint(name)) => {
                made.constraint = Some(unqualified_name(name))
            }
        }

        // The target has to match a unique key, or no conflict could ever be found.
        let mut keys = table.keys.iter().filter(|key| key.sort != KeyKind::Index);
        if keys.any(|key| made.applies_to(key)) {
            return Ok(Some(made));
        }
        let text =
            "there is no unique or exclusion constraint matching the ON CONFLICT specification";
        Err(SqlError::new(text))
    }

    fn applies_to(&self, key: &Key) -> bool {
        // The order of the columns does not matter.
        self.columns.as_ref().is_none_or(|columns| {
            columns.len() == key.columns.len() && columns.iter().all(|at| key.columns.contains(at))
        }) && self.constraint.as_ref().is_none_or(|name| *name == key.name)
    }
}

fn conflict_column(table: &Table, ident: &Ident) -> Result<usize, SqlError> {
    let name = fold_case(ident);
    table.column_index(&name).ok_or_else(|| {
        SqlError::new(format!("column \"{name}\" does not exist")).at(ident.span.start)
    })
}

/// Returns the updated row, or `None` if the `WHERE` condition leaves it unchanged.
fn apply_do_update(
    update: &DoUpdate,
    name: &str,
    table: &Table,
    (old, new): (&Row, &Row),
    session: &mut Session<'_>,
) -> Result<Option<Row>, SqlError> {
    // `excluded` is the proposed row; unqualified names refer to the existing row.
    let mut scope = table_fields(table, name);
    scope.extend(
        table_fields(table, "excluded").into_iter().map(|field| Field { is_hidden: true, ..field }),
    );
    let both: Row = old.iter().chain(new.iter()).cloned().collect();

    if let Some(selection) = &update.selection {
        let condition =
            Planner::new(session, &scope, &Ctes::new()).plan_condition("WHERE", selection)?;
        if condition.eval(&both, session)? != Value::Boolean(true) {
            return Ok(None);
        }
    }

    let set = plan_assignments(&update.assignments, name, table, &scope, session)?;
    apply_assignments(old, &both, &set, table, session).map(Some)
}

/// Casts a row of a query to the types of the columns that it goes into.
fn cast_row(
    row: &Row,
    fields: &[Field],
    targets: &[usize],
    table: &Table,
) -> Result<Vec<Option<Value>>, SqlError> {
    let mut values = Vec::new();
    for ((value, field), target) in row.iter().zip(fields).zip(targets) {
        let to = table.columns[*target].kind;
        let value = if field.kind == to {
            value.clone()
        } else {
            expr::cast(value.clone(), field.kind, to)?
        };
        values.push(Some(value));
    }
    Ok(values)
}
