//! Parses SQL and translates parser errors into PostgreSQL's messages.

use sqlparser::ast::{Expr, Statement};
use sqlparser::dialect::PostgreSqlDialect;
use sqlparser::parser::{Parser, ParserError};
use sqlparser::tokenizer::{Token, Tokenizer};

use super::error::SqlError;

/// Maximum tokens in one expression: `1+1+1…` nests, and planning recurses. PostgreSQL's own limit
/// (`max_stack_depth`) is higher.
const CHAIN_MAX: usize = 400;

/// Maximum bracket depth; the parser backtracks at every level.
const BRACKETS_MAX: usize = 24;

pub(crate) fn statements(sql: &str) -> Result<Vec<Statement>, SqlError> {
    check_depth(sql)?;
    let rewritten = rewrite_create_user(sql);
    Parser::parse_sql(&PostgreSqlDialect {}, &rewritten).map_err(|error| syntax_error(&error, sql))
}

/// Source of the message: `check_stack_depth` in `stack_depth.c`.
fn check_depth(sql: &str) -> Result<(), SqlError> {
    // The parser reports tokenizer errors later.
    let tokens = Tokenizer::new(&PostgreSqlDialect {}, sql).tokenize().unwrap_or_default();
    let mut tokens = tokens.iter().filter(|token| !matches!(token, Token::Whitespace(_)));

    // A comma resets the count to its value at the enclosing bracket.
    let mut chain = 0;
    let mut open = vec![0];
    let is_too_deep = tokens.any(|token| {
        match token {
            Token::SemiColon => {
                chain = 0;
                open = vec![0];
            }
            Token::Comma => chain = open.last().copied().unwrap_or(0),
            Token::LParen | Token::LBracket => {
                chain += 1;
                open.push(chain);
            }
            Token::RParen | Token::RBracket if open.len() > 1 => chain = open.pop().unwrap_or(0),
            _ => chain += 1,
        }
        chain > CHAIN_MAX || open.len() > BRACKETS_MAX
    });

    let hint = "Increase the configuration parameter \"max_stack_depth\" (currently 2048kB), after ensuring the platform's stack depth \
                limit is adequate.";
    if is_too_deep {
        Err(SqlError::new("stack depth limit exceeded").with_hint(hint))
    } else {
        Ok(())
    }
}

/// `CREATE USER` means `CREATE ROLE`, which the parser reads as PostgreSQL does. Both have the same
/// length, so locations stay valid.
fn rewrite_create_user(sql: &str) -> String {
    let mut text = sql.to_owned();
    for (at, _) in sql.to_ascii_lowercase().match_indices("create user ") {
        let before = sql[..at].trim_end();
        if before.is_empty() || before.ends_with(';') {
            text.replace_range(at + 7..at + 11, "role");
        }
    }
    text
}

/// Parses a stored default or `CHECK` condition.
pub(crate) fn expression(text: &str) -> Result<Expr, SqlError> {
    let parser = Parser::new(&PostgreSqlDialect {}).try_with_sql(text);
    parser.and_then(|mut parser| parser.parse_expr()).map_err(|error| syntax_error(&error, text))
}

/// Builds PostgreSQL's message from the token at the location that the parser reports.
fn syntax_error(error: &ParserError, sql: &str) -> SqlError {
    let text = match error {
        ParserError::TokenizerError(text) | ParserError::ParserError(text) => text,
        ParserError::RecursionLimitExceeded => {
            return SqlError::not_modelled("statements as deep as this one");
        }
    };

    // The parser gives the location only as part of its message.
    let location = text.rsplit_once(" at Line: ").and_then(|(_, rest)| {
        let (line, column) = rest.split_once(", Column: ")?;
        Some((line.trim().parse().ok()?, column.trim().trim_end_matches('.').parse().ok()?))
    });

    let is_end = text.contains("found: EOF");
    let Some((line, column)) = location.filter(|_| !is_end) else {
        // An error without a location is about something that the parser lacks.
        if !is_end {
            return SqlError::not_modelled(&format!("this statement: {text}"));
        }
        let last = sql.lines().count().max(1);
        let column = sql.lines().last().map_or(0, |line| line.chars().count()) + 1;
        return SqlError {
            location: Some((last, column)),
            ..SqlError::new("syntax error at end of input")
        };
    };

    let column = adjust_error_column(sql.lines().nth(line - 1).unwrap_or_default(), column);
    let rest: String =
        sql.split_inclusive('\n').skip(line - 1).flat_map(str::chars).skip(column - 1).collect();
    let message = if text.starts_with("Unterminated string") {
        format!("unterminated quoted string at or near \"{rest}\"")
    } else {
        format!("syntax error at or near \"{}\"", first_token(&rest))
    };
    SqlError { location: Some((line, column)), ..SqlError::new(message) }
}

/// In `SELECT * form users` the parser takes `form` for a name and stops behind it, PostgreSQL
/// stops before it.
fn adjust_error_column(line: &str, column: usize) -> usize {
    let before: String = line.chars().take(column - 1).collect();
    let words = before.trim_end();
    let word = words.rsplit(char::is_whitespace).next().unwrap_or_default();
    let ahead = words.strip_suffix(word).unwrap_or_default();
    if !word.is_empty() && ahead.trim_end().ends_with('*') {
        ahead.chars().count() + 1
    } else {
        column
    }
}

fn first_token(rest: &str) -> String {
    let mut chars = rest.chars();
    match chars.next() {
        Some(quote @ ('\'' | '"')) => {
            let inner: String = chars.take_while(|ch| *ch != quote).collect();
            if quote == '"' { inner } else { format!("'{inner}'") }
        }
        Some(first) if first.is_alphanumeric() || first == '_' => {
            rest.chars().take_while(|ch| ch.is_alphanumeric() || *ch == '_' || *ch == '.').collect()
        }
        Some(first) => first.to_string(),
        None => String::new(),
    }
}
