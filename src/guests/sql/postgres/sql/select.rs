//! `SELECT`: reads, joins, filters, groups, sorts and limits rows.

use std::cmp::Ordering;

use podlab_engine::{Sort, SortedMap};
use sqlparser::ast::{
    Distinct, Expr, GroupByExpr, OrderBy, Query, Select, SelectItem,
    SelectItemQualifiedWildcardKind, SetExpr, SetOperator, SetQuantifier, Spanned,
};
use sqlparser::tokenizer::Location;

use super::catalog::Row;
use super::error::SqlError;
use super::expr::{self, ExprNode, TypedExpr};
use super::from_clause;
use super::group::{contains_aggregate, group_rows, plan_key};
use super::order::{SortKey, SortSource, apply_limit, plan_order_by, sort, sort_relation};
use super::plan::{Grouping, Planner};
use super::relation::{Field, Relation, fold_case};
use super::session::Session;
use super::types::SqlType;
use super::value::Value;

/// Common table expressions (`WITH`), by name.
pub(crate) type Ctes = SortedMap<String, Relation>;

/// How many columns a result may have. Source: `MaxTupleAttributeNumber` in `htup_details.h`.
const COLUMNS_MAX: usize = 1_664;

pub(crate) fn run(
    query: &Query,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    session.spend_steps(1)?;

    // Each `WITH` query sees those before it, and those of the enclosing queries.
    let mut local_ctes;
    let mut ctes = ctes;
    if let Some(with) = &query.with {
        local_ctes = ctes.clone();
        if with.recursive {
            return Err(SqlError::not_modelled("WITH RECURSIVE"));
        }
        for table in &with.cte_tables {
            let name = fold_case(&table.alias.name);
            let relation = run(&table.query, session, &local_ctes)?;
            let columns: Vec<String> =
                table.alias.columns.iter().map(|column| fold_case(&column.name)).collect();
            local_ctes.insert(name.clone(), relation.with_alias(&name, &columns));
        }
        ctes = &local_ctes;
    }

    let order = query.order_by.as_ref();
    let mut relation = match &*query.body {
        SetExpr::Select(select) => self::select(select, order, session, ctes)?,
        body => {
            let relation = run_set_expr(body, session, ctes)?;
            sort_relation(relation, order, session, ctes)?
        }
    };

    apply_limit(&mut relation, query.limit_clause.as_ref(), session, ctes)?;
    Ok(relation)
}

fn run_set_expr(
    body: &SetExpr,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    match body {
        SetExpr::Select(own) => select(own, None, session, ctes),
        SetExpr::Query(query) => run(query, session, ctes),
        SetExpr::Values(values) => {
            let rows: Vec<&[Expr]> = values.rows.iter().map(|row| row.content.as_slice()).collect();
            self::values(&rows, session, ctes)
        }
        SetExpr::Table(table) => {
            let name = table.table_name.as_ref().map(fold_case).unwrap_or_default();
            Ok(Relation::from_table(&*session.table(&name)?, &name))
        }
        SetExpr::SetOperation { left, op: SetOperator::Union, set_quantifier, right } => {
            let one = run_set_expr(left, session, ctes)?;
            let other = run_set_expr(right, session, ctes)?;
            let mut all = union_all(one, other, session)
                .map_err(|(error, column)| error.at(column_location(right, column)))?;
            if *set_quantifier != SetQuantifier::All {
                all.rows = distinct(all.rows);
            }
            Ok(all)
        }
        other => Err(SqlError::not_modelled(&format!("the query {other}"))),
    }
}

/// `VALUES (1, 'a'), (2, 'b')`
fn values(rows: &[&[Expr]], session: &mut Session<'_>, ctes: &Ctes) -> Result<Relation, SqlError> {
    let width = rows.first().map_or(0, |row| row.len());
    if let Some(other) = rows.iter().find(|row| row.len() != width) {
        let location =
            other.first().map_or(Location { line: 0, column: 0 }, |own| own.span().start);
        return Err(SqlError::new("VALUES lists must all be the same length").at(location));
    }

    let mut planner = Planner::new(session, &[], ctes);
    let mut fields = Vec::new();
    let mut result_rows = vec![Vec::new(); rows.len()];
    for column in 0..width {
        let planned =
            rows.iter().map(|row| planner.plan(&row[column])).collect::<Result<Vec<_>, _>>()?;
        let locations: Vec<Location> = rows.iter().map(|row| row[column].span().start).collect();
        let (nodes, kind) = planner.unify_types("VALUES", planned, &locations)?;
        fields.push(field(&format!("column{}", column + 1), kind));
        for (row, node) in result_rows.iter_mut().zip(nodes) {
            row.push(node.eval(&[], planner.session)?);
        }
    }
    Ok(Relation { fields, rows: result_rows.into_iter().map(Row::from).collect() })
}

/// Concatenates two results, casting each column to a common type.
///
/// # Errors
/// The error comes with the index of the offending column.
fn union_all(
    mut one: Relation,
    other: Relation,
    session: &mut Session<'_>,
) -> Result<Relation, (SqlError, usize)> {
    if one.fields.len() != other.fields.len() {
        return Err((SqlError::new("each UNION query must have the same number of columns"), 0));
    }

    let from: Vec<SqlType> = one.fields.iter().map(|field| field.kind).collect();
    for (own, their) in one.fields.iter_mut().zip(&other.fields) {
        // A column of string literals takes the other side's type.
        own.kind = own.kind.common_type(their.kind).unwrap_or(if own.kind.is_text() {
            their.kind
        } else {
            own.kind
        });
    }

    let to: Vec<SqlType> = one.fields.iter().map(|field| field.kind).collect();
    let theirs: Vec<SqlType> = other.fields.iter().map(|field| field.kind).collect();
    session
        .spend_steps((one.rows.len() + other.rows.len()) * to.len())
        .map_err(|error| (error, 0))?;

    let mut rows = Vec::new();
    for (own, from) in [(one.rows, from), (other.rows, theirs)] {
        for row in own {
            if from == to {
                rows.push(row);
                continue;
            }
            let values = row.iter().enumerate().map(|(at, value)| {
                expr::cast(value.clone(), from[at], to[at]).map_err(|error| (error, at))
            });
            rows.push(values.collect::<Result<Row, _>>()?);
        }
    }
    Ok(Relation { fields: one.fields, rows })
}

fn column_location(body: &SetExpr, column: usize) -> Location {
    let item = match body {
        SetExpr::Select(select) => select.projection.get(column).and_then(expression_of),
        _ => None,
    };
    item.map_or_else(|| body.span().start, |item| item.span().start)
}

fn field(name: &str, kind: SqlType) -> Field {
    Field::new("", name, if kind == SqlType::Unknown { SqlType::Text } else { kind })
}

pub(super) fn compare_rows(one: &[Value], other: &[Value]) -> Ordering {
    one.iter()
        .zip(other)
        .map(|(one, other)| one.sql_cmp(other))
        .find(|order| order.is_ne())
        .unwrap_or(Ordering::Equal)
}

fn distinct(mut rows: Vec<Row>) -> Vec<Row> {
    rows.stable_sort_by(|one, other| compare_rows(one, other));
    rows.dedup_by(|one, other| compare_rows(one, other).is_eq());
    rows
}

/// Source: `FigureColname` in `parse_target.c`.
fn default_column_name(expression: &Expr, kind: SqlType) -> String {
    let unnamed = || "?column?".to_owned();
    match expression {
        Expr::Identifier(ident) => fold_case(ident),
        Expr::CompoundIdentifier(parts) => parts.last().map_or_else(unnamed, fold_case),
        Expr::Nested(inner) => default_column_name(inner, kind),
        Expr::Function(function) => {
            function.name.0.last().and_then(|part| part.as_ident()).map_or_else(unnamed, fold_case)
        }
        Expr::Cast { expr, .. } => match default_column_name(expr, kind) {
            name if name == "?column?" => kind.short_name().to_owned(),
            name => name,
        },
        Expr::Case { .. } => "case".into(),
        Expr::TypedString(_) => kind.short_name().to_owned(),
        Expr::Exists { .. } => "exists".into(),
        Expr::Trim { .. } => "btrim".into(),
        Expr::Substring { shorthand: true, .. } => "substr".into(),
        Expr::Substring { .. } => "substring".into(),
        Expr::Ceil { .. } => "ceil".into(),
        Expr::Floor { .. } => "floor".into(),
        Expr::Interval(_) => "interval".into(),
        _ => unnamed(),
    }
}

/// An output column and the expression that computes it.
pub(super) type Output = (Field, ExprNode);

fn select(
    statement: &Select,
    order: Option<&OrderBy>,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    let mut relation = from_clause::read(&statement.from, session, ctes)?;
    if let Some(condition) = &statement.selection {
        let condition =
            Planner::new(session, &relation.fields, ctes).plan_condition("WHERE", condition)?;
        let mut matching = Vec::new();
        for row in relation.rows {
            if condition.eval(&row, session)? == Value::Boolean(true) {
                matching.push(row);
            }
        }
        relation.rows = matching;
    }

    if let Some(series) = find_generate_series(&statement.projection) {
        // The select list contains a set-returning function.
        return expand_series(statement, series, order, &relation, session, ctes);
    }

    let keys: &[Expr] = match &statement.group_by {
        GroupByExpr::Expressions(keys, _) => keys,
        GroupByExpr::All(_) => return Err(SqlError::not_modelled("GROUP BY ALL")),
    };
    let mut items = statement.projection.iter().filter_map(expression_of);
    // An aggregate without `GROUP BY` makes one group of all rows.
    let is_grouped =
        !keys.is_empty() || statement.having.is_some() || items.any(contains_aggregate);
    let mut planner = Planner::new(session, &relation.fields, ctes);
    if is_grouped {
        let planned = keys
            .iter()
            .map(|key| plan_key(key, &statement.projection, &mut planner))
            .collect::<Result<Vec<_>, _>>()?;
        planner.grouping = Some(Grouping { keys: planned, aggregates: Vec::new() });
    }

    let outputs = projection(&statement.projection, &mut planner)?;
    let having = statement
        .having
        .as_ref()
        .map(|having| planner.plan_condition("HAVING", having))
        .transpose()?;
    let orders = plan_order_by(order, &statement.projection, &outputs, &mut planner)?;

    // Grouping runs last, because planning the select list, `HAVING` and `ORDER BY` collects the
    // aggregates that it has to compute.
    if let Some(grouping) = planner.grouping.take() {
        relation.rows = group_rows(&grouping, relation.rows, session)?;
    }
    project_and_sort(statement, &outputs, having.as_ref(), &orders, relation.rows, session)
}

fn project_and_sort(
    statement: &Select,
    outputs: &[Output],
    having: Option<&ExprNode>,
    orders: &[SortKey],
    rows: Vec<Row>,
    session: &mut Session<'_>,
) -> Result<Relation, SqlError> {
    if outputs.len() > COLUMNS_MAX {
        return Err(SqlError::new(format!("target lists can have at most {COLUMNS_MAX} entries")));
    }

    let mut result_rows: Vec<(Vec<Value>, Row)> = Vec::new();
    for row in rows {
        if let Some(having) = having
            && having.eval(&row, session)? != Value::Boolean(true)
        {
            continue;
        }
        let projected: Row =
            outputs.iter().map(|(_, node)| node.eval(&row, session)).collect::<Result<_, _>>()?;
        let sort_values = orders.iter().map(|order| match order.by {
            SortSource::Output(index) => Ok(projected[index].clone()),
            SortSource::Expr(ref node) => node.eval(&row, session),
        });
        result_rows.push((sort_values.collect::<Result<_, _>>()?, projected));
    }

    match &statement.distinct {
        Some(Distinct::Distinct) => {
            if let Some(order) = orders.iter().find(|order| matches!(order.by, SortSource::Expr(_)))
            {
                let text = "for SELECT DISTINCT, ORDER BY expressions must appear in select list";
                return Err(SqlError::new(text).at(order.location));
            }
            result_rows.stable_sort_by(|(_, one), (_, other)| compare_rows(one, other));
            result_rows.dedup_by(|(_, one), (_, other)| compare_rows(one, other).is_eq());
        }
        Some(Distinct::On(_)) => return Err(SqlError::not_modelled("DISTINCT ON")),
        _ => {}
    }

    sort(&mut result_rows, orders);
    let fields = outputs.iter().map(|(field, _)| field.clone()).collect();
    Ok(Relation { fields, rows: result_rows.into_iter().map(|(_, row)| row).collect() })
}

/// `None` for a wildcard.
pub(super) fn expression_of(item: &SelectItem) -> Option<&Expr> {
    match item {
        SelectItem::UnnamedExpr(expression)
        | SelectItem::ExprWithAlias { expr: expression, .. } => Some(expression),
        _ => None,
    }
}

/// Plans the select list.
pub(crate) fn projection(
    items: &[SelectItem],
    planner: &mut Planner<'_, '_>,
) -> Result<Vec<Output>, SqlError> {
    let mut outputs = Vec::new();
    for item in items {
        match item {
            SelectItem::UnnamedExpr(expression) => {
                let TypedExpr { node, kind } = planner.plan(expression)?;
                outputs.push((field(&default_column_name(expression, kind), kind), node));
            }
            SelectItem::ExprWithAlias { expr, alias } => {
                let TypedExpr { node, kind } = planner.plan(expr)?;
                outputs.push((field(&fold_case(alias), kind), node));
            }
            wildcard => {
                for index in expand_wildcard(wildcard, planner.fields)? {
                    let planned = planner.plan_wildcard_field(index, wildcard.span().start)?;
                    outputs.push((planner.fields[index].clone(), planned.node));
                }
            }
        }
    }
    Ok(outputs)
}

/// The positions of the fields that `*` or `table.*` stands for.
pub(super) fn expand_wildcard(item: &SelectItem, fields: &[Field]) -> Result<Vec<usize>, SqlError> {
    let table = match item {
        SelectItem::Wildcard(_) => None,
        SelectItem::QualifiedWildcard(SelectItemQualifiedWildcardKind::ObjectName(name), _) => {
            name.0.last().and_then(|part| part.as_ident()).map(fold_case)
        }
        other => return Err(SqlError::not_modelled(&format!("the column {other}"))),
    };

    let positions = (0..fields.len()).filter(|&index| match &table {
        Some(table) => fields[index].table == *table,
        None => !fields[index].is_hidden,
    });
    Ok(positions.collect())
}

/// The position of `generate_series(…)` in the select list.
fn find_generate_series(items: &[SelectItem]) -> Option<usize> {
    let is_series = |item: &SelectItem| {
        matches!(expression_of(item), Some(Expr::Function(function))
            if function.name.to_string().eq_ignore_ascii_case("generate_series"))
    };
    items.iter().position(is_series)
}

/// Repeats each input row for every number of the series, which is appended as its last column.
fn expand_series(
    statement: &Select,
    series: usize,
    order: Option<&OrderBy>,
    relation: &Relation,
    session: &mut Session<'_>,
    ctes: &Ctes,
) -> Result<Relation, SqlError> {
    let Some(Expr::Function(function)) = expression_of(&statement.projection[series]) else {
        return Ok(Relation::default());
    };

    let numbers = from_clause::series(function, session, ctes)?;
    session.spend_steps(
        relation.rows.len().saturating_mul(numbers.len()).saturating_mul(relation.fields.len() + 1),
    )?;

    let mut outputs = Vec::new();
    for (index, item) in statement.projection.iter().enumerate() {
        if index == series {
            let name = match item {
                SelectItem::ExprWithAlias { alias, .. } => fold_case(alias),
                _ => "generate_series".into(),
            };
            outputs.push((field(&name, SqlType::Integer), ExprNode::Column(relation.fields.len())));
        } else {
            let mut planner = Planner::new(session, &relation.fields, ctes);
            outputs.extend(projection(std::slice::from_ref(item), &mut planner)?);
        }
    }

    let orders = plan_order_by(
        order,
        &statement.projection,
        &outputs,
        &mut Planner::new(session, &relation.fields, ctes),
    )?;

    let mut rows = Vec::new();
    for row in &relation.rows {
        rows.extend(
            numbers.iter().map(|number| row.iter().chain([number]).cloned().collect::<Row>()),
        );
    }
    project_and_sort(statement, &outputs, None, &orders, rows, session)
}
