//! The two forms of an address of libpq: a URL, and `key=value` pairs. No message quotes a value,
//! which may be a password.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use percent_encoding::percent_decode_str;

pub(crate) type Parameters = BTreeMap<String, String>;

/// A text that has one of these as a key is no file name.
const TELLING_KEYS: [&str; 5] = ["host", "hostaddr", "dbname", "user", "service"];

/// `None` if the text has neither form.
pub(crate) fn parameters(text: &str) -> Result<Option<Parameters>> {
    // A Secret that was made from a file ends with a line feed.
    let text = text.trim();
    if let Some(("postgres" | "postgresql", rest)) = text.split_once("://") {
        return of_url(rest).map(Some);
    }

    let has_key = |key: &&str| {
        let after_keys = text
            .match_indices(key)
            .filter(|(at, _)| *at == 0 || text[..*at].ends_with(char::is_whitespace));
        after_keys
            .map(|(at, _)| text[at + key.len()..].trim_start())
            .any(|rest| rest.starts_with('='))
    };
    TELLING_KEYS.iter().any(has_key).then(|| of_pairs(text)).transpose()
}

/// `user:password@host:port,host:port/dbname?key=value&…`, where every part may be missing.
fn of_url(text: &str) -> Result<Parameters> {
    let mut found = Parameters::new();
    let mut set = |key: &str, value: &str| {
        let value =
            percent_decode_str(value).decode_utf8().context("an escape in the URL is no UTF-8")?;
        found.insert(key.to_owned(), value.into_owned());
        anyhow::Ok(())
    };

    // An `@` among the parameters, as in `?user=ada@example`, does not end a password.
    let is_parameter = |before: &str| {
        before.split_once('?').is_some_and(|(start, query)| {
            query.contains('=') && (start.contains('/') || !start.contains(':'))
        })
    };
    let (login, text) =
        text.split_once('@').filter(|(before, _)| !is_parameter(before)).unwrap_or(("", text));
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    set("user", user)?;
    set("password", password)?;

    let (text, query) = text.split_once('?').unwrap_or((text, ""));
    let (servers, database) = text.split_once('/').unwrap_or((text, ""));
    ensure!(!servers.contains('@'), "the URL has two @; in a name or a password, write it as %40");
    let (hosts, ports): (Vec<_>, Vec<_>) = servers.split(',').map(host_and_port).unzip();
    set("host", &hosts.join(","))?;
    set("port", &ports.join(","))?;
    set("dbname", database)?;

    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        match pair.split_once('=').context("a parameter of the URL has no =")? {
            // As JDBC writes it.
            ("ssl", "true") => set("sslmode", "require")?,
            (key, value) => set(key, value)?,
        }
    }
    Ok(found)
}

fn host_and_port(server: &str) -> (&str, &str) {
    match server.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((address, rest)) => (address, rest.trim_start_matches(':')),
        None => server.split_once(':').unwrap_or((server, "")),
    }
}

/// A value may stand in single quotes, and a backslash takes the next character as it is.
fn of_pairs(mut text: &str) -> Result<Parameters> {
    let mut found = Parameters::new();
    while !text.is_empty() {
        let pair =
            text.split_once('=').filter(|(key, _)| !key.trim_end().contains(char::is_whitespace));
        let (key, rest) =
            pair.context("a word has no =; put a value with spaces in single quotes")?;
        let rest = rest.trim_start();
        let is_quoted = rest.starts_with('\'');

        let mut characters = rest[usize::from(is_quoted)..].chars();
        let mut value = String::new();
        loop {
            match characters.next() {
                Some('\\') => value.extend(characters.next()),
                Some('\'') if is_quoted => break,
                Some(character) if is_quoted || !character.is_whitespace() => value.push(character),
                _ => {
                    ensure!(!is_quoted, "the quote after {key}= is not closed");
                    break;
                }
            }
        }

        found.insert(key.trim_end().to_owned(), value);
        text = characters.as_str().trim_start();
    }
    Ok(found)
}
