//! Converts statement outcomes into protocol responses.

use super::protocol::{Query, QueryResponse, StatementResult};
use super::sql::describe::describe;
use super::sql::relation::Relation;
use super::sql::run::{Outcome, Transaction, run};
use super::sql::session::Session;

fn format_relation(relation: &Relation) -> StatementResult {
    let columns = relation.fields.iter().map(|field| (field.name.clone(), field.kind.is_number()));
    let rows = relation.rows.iter().map(|row| {
        row.iter().zip(&relation.fields).map(|(value, field)| value.format(field.kind)).collect()
    });
    StatementResult {
        columns: Some(columns.collect()),
        rows: rows.collect(),
        ..StatementResult::default()
    }
}

fn format_outcome(outcome: Outcome) -> StatementResult {
    let result = outcome.table.as_ref().map(format_relation).unwrap_or_default();
    StatementResult { tag: outcome.tag, notices: outcome.notices, ..result }
}

pub(crate) fn run_query(
    query: &Query,
    session: &mut Session<'_>,
    transaction: &mut Option<Transaction>,
) -> QueryResponse {
    let mut response = QueryResponse::default();
    match query {
        Query::Sql(sql) => {
            let (outcomes, error) = run(sql, session, transaction);
            response.results = outcomes.into_iter().map(format_outcome).collect();
            response.position = error.as_ref().and_then(|error| error.position(sql));
            response.error = error.map(|error| format!("ERROR:  {}", error.format(sql)));
        }
        // `\c` only checks that the client may connect.
        Query::Describe(command, _) if command == "c" => {}
        Query::Describe(command, argument) => match describe(command, argument, session) {
            None => response.error = Some(format!("podlab does not model \\{command}")),
            Some(description) => match description.not_found {
                Some((text, true)) => response.error = Some(text),
                Some((text, false)) => response
                    .results
                    .push(StatementResult { tag: text, ..StatementResult::default() }),
                None => {
                    let footer = (!description.footer.is_empty()).then_some(description.footer);
                    response.results.push(StatementResult {
                        title: description.title,
                        footer,
                        ..format_relation(&description.table)
                    });
                }
            },
        },
    }

    response.transaction = transaction.as_ref().map(|open| open.has_failed);
    response
}
