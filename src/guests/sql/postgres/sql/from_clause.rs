//! The `FROM` clause: tables, joins, subqueries and system tables.

use sqlparser::ast::{
    Function, FunctionArg, FunctionArgExpr, FunctionArguments, Join, JoinConstraint, JoinOperator,
    ObjectName, Spanned, TableAlias, TableFactor, TableWithJoins,
};

use super::catalog::Row;
use super::error::SqlError;
use super::expr::{ExprNode, Operator};
use super::index::Index;
use super::plan::Planner;
use super::relation::{Field, Relation, find_column, fold_case};
use super::select::{self, Ctes};
use super::session::Session;
use super::system;
use super::types::SqlType;
use super::value::Value;

/// An empty `FROM` yields one row without columns.
pub(crate) fn read(
    from: &[TableWithJoins],
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    let mut all: Option<Relation> = None;
    for table in from {
        let mut own = read_factor(&table.relation, session, ctes)?;
        for join in &table.joins {
            own = run_join(own, join, session, ctes)?;
        }
        all = Some(match all {
            Some(all) => cross_product(&all, &own, session)?,
            None => own,
        });
    }
    Ok(all.unwrap_or_else(Relation::single_empty_row))
}

fn concat_rows(one: &Row, other: &Row) -> Row {
    one.iter().chain(other.iter()).cloned().collect()
}

fn cross_product(
    one: &Relation,
    other: &Relation,
    session: &mut Session<'_>,
) -> Result<Relation, SqlError> {
    let fields: Vec<_> = one.fields.iter().chain(&other.fields).cloned().collect();
    session.spend_steps(
        one.rows.len().saturating_mul(other.rows.len()).saturating_mul(fields.len()),
    )?;
    let rows = one
        .rows
        .iter()
        .flat_map(|row| other.rows.iter().map(move |more| concat_rows(row, more)))
        .collect();
    Ok(Relation { fields, rows })
}

fn apply_alias(found: Relation, alias: Option<&TableAlias>) -> Relation {
    match alias {
        Some(alias) => {
            let columns: Vec<String> =
                alias.columns.iter().map(|column| fold_case(&column.name)).collect();
            found.with_alias(&fold_case(&alias.name), &columns)
        }
        None => found,
    }
}

fn read_factor(
    table_factor: &TableFactor,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    match table_factor {
        TableFactor::Table { name, alias, args: None, .. } => {
            let parts: Vec<String> =
                name.0.iter().filter_map(|part| part.as_ident()).map(fold_case).collect();
            let last = parts.last().cloned().unwrap_or_default();
            let schema = parts.len().checked_sub(2).map(|at| parts[at].as_str());
            // A `WITH` query hides a table of the same name, unless the name has a schema.
            let found = match (ctes.get(&last), schema) {
                (Some(cte), None) => {
                    session.spend_steps(cte.rows.len())?;
                    cte.clone()
                }
                _ => match system::table(schema, &last, session)? {
                    Some(found) => found,
                    None => {
                        let qualified = parts.join(".");
                        // All tables of users are in the schema `public`.
                        match session.table(&last) {
                            Ok(table) if schema.is_none_or(|schema| schema == "public") => {
                                Relation::from_table(&table, &last)
                            }
                            _ => {
                                let text = format!("relation \"{qualified}\" does not exist");
                                return Err(SqlError::new(text).at(name.span().start));
                            }
                        }
                    }
                },
            };
            Ok(apply_alias(found, alias.as_ref()))
        }
        TableFactor::Table { name, alias, args: Some(arguments), .. } => {
            let is_series = name.to_string().eq_ignore_ascii_case("generate_series");
            if !is_series {
                return Err(
                    SqlError::not_modelled(&format!("{name}(…) as a table")).at(name.span().start)
                );
            }
            let numbers = eval_series(&arguments.args, session, ctes)?;
            Ok(series_table(numbers, alias.as_ref()))
        }
        TableFactor::Function { name, args, alias, .. }
            if name.to_string().eq_ignore_ascii_case("generate_series") =>
        {
            let numbers = eval_series(args, session, ctes)?;
            Ok(series_table(numbers, alias.as_ref()))
        }
        TableFactor::Derived { subquery, alias, lateral: false, .. } => {
            let found = select::run(subquery, session, ctes)?;
            Ok(apply_alias(found, alias.as_ref()))
        }
        TableFactor::NestedJoin { table_with_joins, .. } => {
            read(std::slice::from_ref(&**table_with_joins), session, ctes)
        }
        other => Err(SqlError::not_modelled(&format!("{other} as a table"))),
    }
}

/// Without a column alias, the column takes the table alias.
fn series_table(numbers: Vec<Value>, alias: Option<&TableAlias>) -> Relation {
    let name = alias.map_or_else(|| "generate_series".to_owned(), |alias| fold_case(&alias.name));
    let column = alias
        .and_then(|alias| alias.columns.first())
        .map_or_else(|| name.clone(), |column| fold_case(&column.name));
    let field = Field::new(&name, &column, SqlType::Integer);
    Relation {
        fields: vec![field],
        rows: numbers.into_iter().map(|number| [number].into()).collect(),
    }
}

/// The numbers of `generate_series(from, to[, step])`.
pub(crate) fn series(
    function: &Function,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Vec<Value>, SqlError> {
    match &function.args {
        FunctionArguments::List(list) => eval_series(&list.args, session, ctes),
        _ => Err(SqlError::new("function generate_series() does not exist")),
    }
}

fn eval_series(
    arguments: &[FunctionArg],
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Vec<Value>, SqlError> {
    let mut given = Vec::new();
    for argument in arguments {
        let FunctionArg::Unnamed(FunctionArgExpr::Expr(expression)) = argument else {
            return Err(SqlError::not_modelled("such a generate_series"));
        };
        match Planner::new(session, &[], ctes).plan(expression)?.node.eval(&[], session)? {
            Value::Integer(number) => given.push(number),
            Value::Null => return Ok(Vec::new()),
            _ => {
                let error = SqlError::not_modelled("generate_series of anything but whole numbers");
                return Err(error.at(expression.span().start));
            }
        }
    }

    let (from, to, step) = match given.as_slice() {
        [from, to] => (*from, *to, 1),
        [_, _, 0] => return Err(SqlError::new("step size cannot equal zero")),
        [from, to, step] => (*from, *to, *step),
        _ => return Err(SqlError::new("function generate_series() does not exist")),
    };

    // Charged before the numbers are made, so that a huge series fails without allocating.
    let count = (i128::from(to) - i128::from(from)) / i128::from(step);
    session.spend_steps(usize::try_from(count.max(0)).unwrap_or(usize::MAX))?;

    let all = std::iter::successors(Some(from), |number| number.checked_add(step));
    let in_range = all.take_while(|number| if step > 0 { *number <= to } else { *number >= to });
    Ok(in_range.map(Value::Integer).collect())
}

/// Finds an equality between a left and a right column and returns their indexes. `width` is the
/// left side's column count.
fn equi_join_columns(condition: &ExprNode, width: usize) -> Option<(usize, usize)> {
    match condition {
        ExprNode::And(sides) => {
            equi_join_columns(&sides[0], width).or_else(|| equi_join_columns(&sides[1], width))
        }
        ExprNode::Binary(Operator::Equal, _, sides) => match (&sides[0], &sides[1]) {
            (ExprNode::Column(one), ExprNode::Column(other)) => {
                let left = *one.min(other);
                let right = *one.max(other);
                (left < width && right >= width).then(|| (left, right - width))
            }
            _ => None,
        },
        _ => None,
    }
}

/// Returns the condition of `USING (…)` and the index pairs of its columns in the joined row.
fn plan_using(
    columns: &[ObjectName],
    left_side: &Relation,
    right_side: &Relation,
) -> Result<(ExprNode, Vec<(usize, usize)>), SqlError> {
    let mut all = ExprNode::Value(Value::Boolean(true));
    let mut pairs = Vec::new();
    for column in columns {
        let parts: Vec<_> = column.0.iter().filter_map(|part| part.as_ident().cloned()).collect();
        let name = parts.last().map(fold_case).unwrap_or_default();
        let left = find_column(&left_side.fields, &parts)
            .map_err(|_| missing_using_column(&name, "left"))?;
        let right = find_column(&right_side.fields, &parts)
            .map_err(|_| missing_using_column(&name, "right"))?;

        let right = left_side.fields.len() + right;
        let sides = Box::new([ExprNode::Column(left), ExprNode::Column(right)]);
        all = ExprNode::And(Box::new([
            all,
            ExprNode::Binary(Operator::Equal, left_side.fields[left].kind, sides),
        ]));
        pairs.push((left, right));
    }
    Ok((all, pairs))
}

fn missing_using_column(name: &str, side: &str) -> SqlError {
    SqlError::new(format!(
        "column \"{name}\" specified in USING clause does not exist in {side} table"
    ))
}

/// Puts each `USING` column first, once. The originals are reachable only by qualified name.
fn merge_using_columns(mut found: Relation, pairs: &[(usize, usize)]) -> Relation {
    let mut fields: Vec<Field> =
        pairs.iter().map(|(left, _)| found.fields[*left].clone()).collect();
    for field in &mut fields {
        field.table.clear();
        field.is_primary = false;
    }

    for at in pairs.iter().flat_map(|(left, right)| [*left, *right]) {
        found.fields[at].is_hidden = true;
    }
    fields.extend(found.fields);

    Relation { fields, rows: found.rows.iter().map(|row| merge_row(row, pairs)).collect() }
}

fn merge_row(row: &Row, pairs: &[(usize, usize)]) -> Row {
    // In an outer join one side may be NULL; the merged column takes the other.
    let same = pairs
        .iter()
        .map(|(left, right)| if row[*left].is_null() { &row[*right] } else { &row[*left] });
    same.chain(row.iter()).cloned().collect()
}

fn run_join(
    left_side: Relation,
    join: &Join,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    let right_side = read_factor(&join.relation, session, ctes)?;
    let (constraint, keeps_left, keeps_right) = match &join.join_operator {
        JoinOperator::Join(on) | JoinOperator::Inner(on) | JoinOperator::CrossJoin(on) => {
            (on, false, false)
        }
        JoinOperator::Left(on) | JoinOperator::LeftOuter(on) => (on, true, false),
        JoinOperator::Right(on) | JoinOperator::RightOuter(on) => (on, false, true),
        JoinOperator::FullOuter(on) => (on, true, true),
        _ => return Err(SqlError::not_modelled("such a JOIN")),
    };

    let fields: Vec<_> = left_side.fields.iter().chain(&right_side.fields).cloned().collect();
    let mut pairs = Vec::new();
    let condition = match constraint {
        JoinConstraint::None => ExprNode::Value(Value::Boolean(true)),
        JoinConstraint::On(expression) => {
            Planner::new(session, &fields, ctes).plan_condition("JOIN/ON", expression)?
        }
        JoinConstraint::Using(columns) => {
            let (condition, same) = plan_using(columns, &left_side, &right_side)?;
            pairs = same;
            condition
        }
        _ => return Err(SqlError::not_modelled("NATURAL JOIN")),
    };

    // With an equality in the condition, an index narrows the candidates for each left row. The
    // whole condition is still checked on each candidate.
    let index = equi_join_columns(&condition, left_side.fields.len())
        .map(|(left, right)| (left, Index::new(&right_side.rows, &[right], left_side.rows.len())));
    let all: Vec<usize> = (0..right_side.rows.len()).collect();
    if index.is_none() {
        session.spend_steps(left_side.rows.len().saturating_mul(right_side.rows.len()))?;
    }

    let mut rows = Vec::new();
    let mut right_matched = vec![false; right_side.rows.len()];
    for row in &left_side.rows {
        let mut has_match = false;
        let found = index.as_ref().map(|(left, index)| index.find(&right_side.rows, row, &[*left]));
        for at in found.as_ref().unwrap_or(&all) {
            let both = concat_rows(row, &right_side.rows[*at]);
            session.spend_steps(fields.len())?;
            if condition.eval(&both, session)? == Value::Boolean(true) {
                has_match = true;
                right_matched[*at] = true;
                rows.push(both);
            }
        }
        if keeps_left && !has_match {
            rows.push(concat_rows(row, &null_row(right_side.fields.len())));
        }
    }

    // `RIGHT` and `FULL` joins also keep the right rows that matched nothing.
    let unmatched = right_side
        .rows
        .iter()
        .zip(right_matched)
        .filter(|(_, right_matched)| keeps_right && !right_matched);
    rows.extend(unmatched.map(|(row, _)| concat_rows(&null_row(left_side.fields.len()), row)));

    let found = Relation { fields, rows };
    Ok(if pairs.is_empty() { found } else { merge_using_columns(found, &pairs) })
}

fn null_row(count: usize) -> Row {
    vec![Value::Null; count].into()
}
