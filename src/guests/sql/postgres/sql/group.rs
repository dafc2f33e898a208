//! `GROUP BY`: detecting aggregate queries and reducing each group to one row.

use podlab_engine::Sort;
use sqlparser::ast::{Expr, SelectItem, Value as Literal};
use sqlparser::dialect::PostgreSqlDialect;
use sqlparser::keywords::Keyword;
use sqlparser::tokenizer::{Token, Tokenizer};

use super::aggregate;
use super::catalog::Row;
use super::error::SqlError;
use super::plan::Grouping;
use super::relation::fold_case;
use super::select::{compare_rows, expression_of};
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

/// Resolves a position or alias (`GROUP BY 1`, `GROUP BY name`) to its select-list expression.
pub(super) fn resolve_output_reference<'e>(key: &'e Expr, items: &'e [SelectItem]) -> &'e Expr {
    let by_name = |name: &str| {
        items.iter().find_map(|item| match item {
            SelectItem::ExprWithAlias { expr, alias } if fold_case(alias) == name => Some(expr),
            _ => None,
        })
    };

    let found = match key {
        Expr::Value(value) => match &value.value {
            Literal::Number(digits, _) => digits
                .parse::<usize>()
                .ok()
                .and_then(|at| items.get(at.checked_sub(1)?))
                .and_then(expression_of),
            _ => None,
        },
        Expr::Identifier(ident) => by_name(&fold_case(ident)),
        _ => None,
    };
    found.unwrap_or(key)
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
