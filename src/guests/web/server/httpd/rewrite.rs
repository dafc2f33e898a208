//! `RewriteCond` and `RewriteRule`. The first rule that matches is the last, as if it had `[L]`.

use super::super::lines::Line;
use super::super::settings::{Action, Condition, NEVER, Rule, Settings, Text, Value};

fn variable(name: &str) -> Option<Value> {
    Some(match name {
        "REQUEST_URI" | "REQUEST_FILENAME" => Value::Path,
        // Files are looked for below the root anyway.
        "DOCUMENT_ROOT" => Value::Literal(String::new()),
        "QUERY_STRING" => Value::Query,
        "REQUEST_METHOD" => Value::Method,
        "REMOTE_ADDR" => Value::Client,
        "SERVER_NAME" => Value::Host,
        "HTTPS" => Value::Literal("off".into()),
        _ => Value::Header(
            name.strip_prefix("HTTP_").or(name.strip_prefix("HTTP:"))?.replace('_', "-"),
        ),
    })
}

pub(super) fn text(word: &str) -> Text {
    Text::parse(word, ("%{", '}'), Some('$'), variable)
}

/// In a `<Directory>` patterns see the path without its first slash.
pub(super) fn rules(lines: &[Line], is_in_directory: bool, settings: &mut Settings) -> Vec<Rule> {
    let mut rules = Vec::new();
    let mut conditions = Vec::new();
    let mut alternatives = Vec::new();
    let mut is_on = false;

    for line in lines {
        let flags = line.words.get(3).map_or("", String::as_str);
        let flags: Vec<&str> = flags.trim_matches(['[', ']']).split(',').collect();

        match (line.name().to_lowercase().as_str(), &line.words()[1..]) {
            ("rewriteengine", [switch]) => is_on = switch.eq_ignore_ascii_case("on"),
            ("rewritecond", [subject, pattern, ..]) => {
                // All conditions before a rule must hold, but `[OR]` joins one with the next.
                alternatives.push(condition(subject, pattern, &flags, settings));
                if !flags.contains(&"OR") {
                    conditions.push(Condition::Any(std::mem::take(&mut alternatives)));
                }
            }
            ("rewriterule", _) if flags.contains(&"P") => {
                conditions.clear();
                settings.leave_out("RewriteRule with [P]");
            }
            ("rewriterule", [pattern, target, ..]) => {
                let pattern = match pattern.strip_prefix('^') {
                    Some(rest) if is_in_directory => format!("^/{rest}"),
                    _ => (*pattern).to_owned(),
                };
                conditions.push(condition("%{REQUEST_URI}", &pattern, &flags, settings));
                rules.push(Rule::new(
                    Condition::All(std::mem::take(&mut conditions)),
                    action(target, &flags),
                ));
            }
            _ => {}
        }
    }

    if is_on { rules } else { Vec::new() }
}

fn condition(subject: &str, pattern: &str, flags: &[&str], settings: &mut Settings) -> Condition {
    let condition = match (pattern.trim_start_matches('!'), &text(subject).0[..]) {
        ("-f", _) => Condition::FileExists(text(subject)),
        ("-d", _) => Condition::FolderExists(text(subject)),
        (pattern, [value]) => match pattern.strip_prefix('=') {
            Some(exact) => settings.glob(value.clone(), exact),
            None => settings.regex(
                value.clone(),
                &format!("{}{pattern}", if flags.contains(&"NC") { "(?i)" } else { "" }),
            ),
        },
        _ => {
            settings.leave_out(&format!("RewriteCond {subject}"));
            NEVER
        }
    };
    condition.negated_if(pattern.starts_with('!'))
}

fn action(target: &str, flags: &[&str]) -> Action {
    match flags.iter().find_map(|flag| flag.strip_prefix("R=")?.parse().ok()) {
        Some(status @ 300..400) => Action::Redirect(status, text(target)),
        Some(status) => Action::Error(status),
        None if flags.contains(&"F") => Action::Error(403),
        None if flags.contains(&"R") || target.contains("://") => {
            Action::Redirect(302, text(target))
        }
        None if target == "-" => Action::all([]),
        None => Action::Rewrite(text(target)),
    }
}
