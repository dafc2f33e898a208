//! From MySQL's SQL to that of the engine.

use super::MysqlError;
use super::lexer::{Kind, Token, items, keywords, quote, split_outside, tokens};

/// Replaces variables, and the functions that describe the session, by their values: `value_of`
/// gets `port` or `user()`.
pub(crate) fn bind(
    sql: &str,
    value_of: impl Fn(&str) -> Option<String>,
) -> Result<String, MysqlError> {
    let all: Vec<Token> = tokens(sql).collect();
    let words = keywords(&all);

    let mut bound = String::new();
    let mut copied = 0;
    for (at, token) in all.iter().enumerate() {
        let (literal, last) = match words[at..] {
            [word, ..] if token.kind == Kind::Variable => {
                // `@@global.port` is `port`.
                let name = word.rsplit(['@', '.']).next().unwrap_or_default();
                let value = value_of(name)
                    .ok_or_else(|| MysqlError::not_modelled(&format!("the variable '{name}'")))?;
                let literal = match value.as_str() {
                    "ON" | "OFF" => u8::from(value == "ON").to_string(),
                    number if number.parse::<u64>().is_ok() => value,
                    text => quote(text),
                };
                (literal, token)
            }
            [name @ ("database" | "user" | "current_user" | "version"), "(", ")", ..] => (
                value_of(&format!("{name}()"))
                    .map_or_else(|| "NULL".to_owned(), |text| quote(&text)),
                &all[at + 2],
            ),
            _ => continue,
        };

        bound = bound + &sql[copied..token.span.start] + &literal;
        copied = last.span.end;
    }
    Ok(bound + &sql[copied..])
}

/// MySQL names a column by the text of its expression. Empty if the statement selects `*`.
pub(crate) fn column_titles(sql: &str) -> Vec<String> {
    let all: Vec<Token> = tokens(sql)
        .skip_while(|token| ["select", "distinct"].contains(&token.keyword.as_str()))
        .collect();
    let list = split_outside(&all, &["from", "where", "limit", "union", "order"])
        .next()
        .unwrap_or_default();
    // A column or an alias gives its name, and anything else its text.
    items(list).map(|item| column_title(item, sql)).collect::<Option<_>>().unwrap_or_default()
}

/// `None` for a wildcard.
fn column_title(item: &[Token], sql: &str) -> Option<String> {
    let first = item.first()?;
    let last = item.last()?;
    let is_name = last.kind != Kind::Symbol
        && !last.keyword.starts_with(|letter: char| letter.is_ascii_digit());
    match keywords(item)[..] {
        [.., "*"] => None,
        [_] | [_, _] | [_, ".", _] | [.., "as" | ")", _] if is_name => Some(last.value.clone()),
        _ => Some(sql[first.span.start..last.span.end].to_owned()),
    }
}

/// The database of the tables that a statement names; `None` if it names none.
pub(super) fn database_of<'a>(
    all: &'a [Token],
    selected: &'a str,
) -> Result<Option<&'a str>, MysqlError> {
    let words = keywords(all);
    // A table's name follows certain keywords. The first two arms are their other uses.
    let mut named = (0..all.len()).filter_map(|at| match words[at..] {
        [_, "(" | "if" | "table" | "dual" | "current_timestamp" | "cascade", ..] => None,
        ["on", ..] if !words[..at.min(3)].contains(&"index") => None,
        [
            "from" | "join" | "into" | "update" | "table" | "exists" | "truncate" | "on",
            _,
            ref rest @ ..,
        ] => Some(if rest.first() == Some(&".") { all[at + 1].value.as_str() } else { selected }),
        _ => None,
    });
    let first = named.next();
    if named.all(|other| Some(other) == first) {
        Ok(first)
    } else {
        Err(MysqlError::not_modelled("statements across databases"))
    }
}

/// Translates a statement about tables.
pub(super) fn statement(all: &[Token]) -> Result<String, MysqlError> {
    let words = keywords(all);
    if words.windows(2).any(|pair| pair == ["duplicate", "key"]) {
        return Err(MysqlError::not_modelled("ON DUPLICATE KEY UPDATE"));
    }

    Ok(match (&words[..], words.iter().position(|word| *word == "(")) {
        (["create", "table", ..], Some(open)) if !words.contains(&"select") => {
            // The options after the columns, and indexes that are not unique, change no result.
            let body = split_outside(&all[open + 1..], &[")"]).next().unwrap_or_default();
            let definitions = items(body).filter_map(|item| match keywords(item)[..] {
                ["key" | "index" | "fulltext", ..] => None,
                ["unique", ..] => Some(format!(
                    "UNIQUE {}",
                    render(&item[item.iter().position(|token| token.keyword == "(")?..], false)
                )),
                _ => Some(render(item, true)),
            });
            format!(
                "{} ({})",
                render(&all[..open], false),
                definitions.collect::<Vec<_>>().join(", ")
            )
        }
        (["insert", "ignore", ..], _) => {
            format!("INSERT {} ON CONFLICT DO NOTHING", render(&all[2..], false))
        }
        _ => render(all, words.first() == Some(&"alter")),
    })
}

/// Writes tokens in the engine's dialect. `is_definition` is for those that define a column.
fn render(all: &[Token], is_definition: bool) -> String {
    let words = keywords(all);
    let mut sql = String::new();
    let mut at = 0;
    while let Some(token) = all.get(at) {
        if at > 0 && all[at - 1].span.end < token.span.start {
            sql.push(' ');
        }

        let mut replaced = in_expression(&words[at..]);
        // The first word of a definition is the column's name, whatever it looks like.
        if is_definition && at > 0 {
            replaced = in_definition(&words[at..]).or(replaced);
        }
        let (text, count) = match (replaced, token.kind, &words[at..]) {
            (Some((text, count)), ..) => (text.to_owned(), count),
            // The statement runs in the database that it names.
            (_, _, [word @ ("from" | "join"), _, ".", ..]) => (format!("{word} "), 3),
            (_, _, ["limit", offset, ",", count, ..]) => {
                (format!("LIMIT {count} OFFSET {offset}"), 4)
            }
            (_, Kind::Text, _) => (format!("'{}'", token.value.replace('\'', "''")), 1),
            // `user` is a name in MySQL, and reserved in PostgreSQL.
            (_, Kind::Name, _) | (_, _, ["user", ..]) => {
                (format!("\"{}\"", token.value.to_lowercase().replace('"', "\"\"")), 1)
            }
            _ => (token.value.clone(), 1),
        };

        sql += &text;
        at += count;
    }
    sql
}

/// The replacement, and how many tokens it stands for.
fn in_definition(words: &[&str]) -> Option<(&'static str, usize)> {
    Some(match words {
        ["auto_increment", ..] => ("GENERATED BY DEFAULT AS IDENTITY", 1),
        ["tinyint" | "bool" | "boolean", ..] => ("smallint", 1),
        ["mediumint", ..] => ("integer", 1),
        ["datetime", ..] => ("timestamp", 1),
        ["tinytext" | "mediumtext" | "longtext" | "blob" | "longblob", ..] => ("text", 1),
        ["enum", "(", ..] => {
            ("text", words.iter().position(|word| *word == ")").unwrap_or(words.len()) + 1)
        }
        ["unsigned", ..] => ("", 1),
        ["collate", _, ..] | ["comment", "", ..] => ("", 2),
        ["character", "set", _, ..] | ["on", "update", "current_timestamp", ..] => ("", 3),
        _ => return None,
    })
}

fn in_expression(words: &[&str]) -> Option<(&'static str, usize)> {
    Some(match words {
        ["now" | "current_timestamp" | "sysdate" | "utc_timestamp", "(", ")", ..] => {
            ("localtimestamp", 3)
        }
        ["current_timestamp", ..] => ("localtimestamp", 1),
        ["curdate", "(", ")", ..] => ("current_date", 3),
        ["uuid", "(", ")", ..] => ("gen_random_uuid()::text", 3),
        ["rand", "(", ..] => ("random", 1),
        ["ifnull", "(", ..] => ("coalesce", 1),
        // MySQL's default collation ignores case.
        ["like", ..] => ("ILIKE", 1),
        // Untyped, so that it serves as a number and as a condition.
        ["true", ..] => ("'1'", 1),
        ["false", ..] => ("'0'", 1),
        ["from", "dual", ..] => ("", 2),
        _ => return None,
    })
}
