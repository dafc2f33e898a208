//! `GROUP BY`: detecting aggregate queries and reducing each group to one row.

use podlab_engine::Sort;
use sqlparser::ast::{Expr, SelectItem, Value as Literal};
use sqlparser::dialect::PostgreSqlDialect;
use sqlparser::keywords::Keyword;
use sqlparser::tokenizer::{Token, Tokenizer};

use super::aggregate;
use super::catalog::Row;
use super::error::SqlError;
use super::expr::{ExprNode, TypedExpr};
use super::plan::{Grouping, Planner};
use super::relation::fold_case;
use super::select::{compare_rows, expand_wildcard, expression_of};
use super::session::Session;
use super::value::Value;

/// Aggregates inside subqueries do not count.
pub(super) fn contains_aggregate(expression: &Expr) -> bool {
    let Ok(mut tokens) = Tokenizer::new(&PostgreSqlDialect {}, &expression.to_string()).tokenize()
    else {
        return false;
    };
    tokens.retain(|token| !matches!(token, Token::Whitespace(_)));

    let mut depth = 0;
    let mut subquery_depth = None;
    for (at, token) in tokens.iter().enumerate() {
        let next = tokens.get(at + 1);
        match token {
            Token::LParen => {
                depth += 1;
                if subquery_depth.is_none()
                    && matches!(next, Some(Token::Word(word)) if word.keyword == Keyword::SELECT)
                {
                    subquery_depth = Some(depth);
                }
            }
            Token::RParen => {
                subquery_depth = subquery_depth.filter(|start_depth| *start_depth != depth);
                depth -= 1;
            }
            Token::Word(word)
                if subquery_depth.is_none()
                    && word.quote_style.is_none()
                    && next == Some(&Token::LParen)
                    && aggregate::lookup(&word.value.to_lowercase()).is_some() =>
            {
                return true;
            }
            _ => {}
        }
    }
    false
}

/// Plans a key of `GROUP BY`, which may be a position in the select list or an alias from it.
pub(super) fn plan_key(
    key: &Expr,
    items: &[SelectItem],
    planner: &mut Planner<'_, '_>,
) -> Result<TypedExpr, SqlError> {
    if let Expr::Value(value) = key
        && let Literal::Number(digits, _) = &value.value
        && let Ok(position @ 1..) = digits.parse::<usize>()
        && let Some(planned) = plan_output(position - 1, items, planner)?
    {
        return Ok(planned);
    }

    let aliased = items.iter().find_map(|item| match (item, key) {
        (SelectItem::ExprWithAlias { expr, alias }, Expr::Identifier(name))
            if fold_case(alias) == fold_case(name) =>
        {
            Some(expr)
        }
        _ => None,
    });
    planner.plan(aliased.unwrap_or(key))
}

/// Plans the output column at `index`, counting each column of a wildcard.
fn plan_output(
    mut index: usize,
    items: &[SelectItem],
    planner: &mut Planner<'_, '_>,
) -> Result<Option<TypedExpr>, SqlError> {
    for item in items {
        match expression_of(item) {
            Some(expression) if index == 0 => return planner.plan(expression).map(Some),
            Some(_) => index -= 1,
            None => {
                let fields = expand_wildcard(item, planner.fields)?;
                if let Some(&field) = fields.get(index) {
                    let kind = planner.fields[field].kind;
                    return Ok(Some(TypedExpr { node: ExprNode::Column(field), kind }));
                }
                index -= fields.len();
            }
        }
    }
    Ok(None)
}

/// Returns one row per group: its keys, followed by its aggregates.
pub(super) fn group_rows(
    grouping: &Grouping,
    rows: Vec<Row>,
    session: &mut Session<'_>,
) -> Result<Vec<Row>, SqlError> {
    let mut keyed = Vec::new();
    for row in rows {
        let key = grouping
            .keys
            .iter()
            .map(|key| key.node.eval(&row, session))
            .collect::<Result<Vec<_>, _>>()?;
        keyed.push((key, row));
    }

    // Sorting puts the rows of a group next to each other.
    keyed.stable_sort_by(|(one, _), (other, _)| compare_rows(one, other));
    let mut groups: Vec<(Vec<Value>, Vec<Row>)> = Vec::new();
    for (key, row) in keyed {
        match groups.last_mut().filter(|(own, _)| compare_rows(own, &key).is_eq()) {
            Some((_, rows)) => rows.push(row),
            None => groups.push((key, vec![row])),
        }
    }

    // Without `GROUP BY` there is one group even of no rows: `count(*)` of an empty table is 0.
    if groups.is_empty() && grouping.keys.is_empty() {
        groups.push((Vec::new(), Vec::new()));
    }

    let mut result = Vec::new();
    for (mut key, rows) in groups {
        for aggregate in &grouping.aggregates {
            key.push(aggregate.eval(&rows, session)?);
        }
        result.push(key.into());
    }
    Ok(result)
}
