//! Paths with `/`, as Go's `path` treats them, and patterns for them.

use regex::Regex;

pub(crate) fn clean(path: &str) -> String {
    let is_absolute = path.starts_with('/');
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            ".." if is_absolute => {}
            _ => parts.push(part),
        }
    }

    match parts.join("/") {
        joined if is_absolute => format!("/{joined}"),
        joined if joined.is_empty() => ".".to_owned(),
        joined => joined,
    }
}

pub(crate) fn join(folder: &str, name: &str) -> String {
    if folder.is_empty() { clean(name) } else { clean(&format!("{folder}/{name}")) }
}

pub(crate) fn base(path: &str) -> &str {
    match path.trim_end_matches('/').rsplit('/').next() {
        _ if path.is_empty() => ".",
        None | Some("") => "/",
        Some(name) => name,
    }
}

pub(crate) fn folder(path: &str) -> String {
    clean(path.rfind('/').map_or("", |slash| &path[..=slash]))
}

/// With its dot.
pub(crate) fn extension(path: &str) -> &str {
    path.rfind('.').map(|dot| &path[dot..]).filter(|end| !end.contains('/')).unwrap_or("")
}

/// A pattern with `*`, `?`, `[a-z]`, `{a,b}` and `**`, of which only the last matches a `/`.
pub(crate) fn glob(pattern: &str) -> Option<Regex> {
    let mut expression = String::from("(?s)^");
    let mut braces = 0_usize;
    let mut letters = pattern.chars().peekable();

    while let Some(letter) = letters.next() {
        match letter {
            '*' if letters.next_if_eq(&'*').is_some() => expression += ".*",
            '*' => expression += "[^/]*",
            '?' => expression += "[^/]",
            '[' => {
                expression += if letters.next_if_eq(&'!').is_some() { "[^" } else { "[" };
                expression.extend(letters.by_ref().take_while(|letter| *letter != ']'));
                expression.push(']');
            }
            '{' => {
                braces += 1;
                expression += "(?:";
            }
            ',' if braces > 0 => expression.push('|'),
            '}' if braces > 0 => {
                braces -= 1;
                expression.push(')');
            }
            '\\' => expression += &regex::escape(&letters.next()?.to_string()),
            _ => expression += &regex::escape(&letter.to_string()),
        }
    }
    crate::go_regex::build(&(expression + "$")).ok()
}
