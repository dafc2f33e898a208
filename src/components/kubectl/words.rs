//! Shell-style splitting of a command line into words.

use super::failure::Failure;

const NEEDS_SHELL_MESSAGE: &str = "podlab runs one kubectl command at a time: pipes, `;`, `&`, \
    redirections and `$(...)` belong to a shell";

/// The words of a line; a leading `kubectl` or `k` is dropped.
///
/// # Errors
/// When a quote is not closed, or when the line needs a shell.
pub fn split(line: &str) -> Result<Vec<String>, Failure> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut chars = line.chars().peekable();
    while let Some(ch) = chars.next() {
        match ch {
            '\'' | '"' => read_quoted(ch, &mut chars, word.get_or_insert_default())?,
            '\\' => match chars.next() {
                Some('\n') | None => {}
                Some(next) => word.get_or_insert_default().push(next),
            },
            '|' | ';' | '&' | '>' | '<' | '`' => return Err(Failure::client(NEEDS_SHELL_MESSAGE)),
            '$' if chars.peek() == Some(&'(') => return Err(Failure::client(NEEDS_SHELL_MESSAGE)),
            '#' if word.is_none() => break,
            _ if ch.is_whitespace() => words.extend(word.take()),
            _ => word.get_or_insert_default().push(ch),
        }
    }

    words.extend(word);
    if words.first().is_some_and(|first| first == "kubectl" || first == "k") {
        words.remove(0);
    }
    Ok(words)
}

/// Splits a multi-line text into commands as a shell does: at every newline that is neither quoted
/// nor escaped.
#[must_use]
pub fn commands(text: &str) -> Vec<String> {
    let mut commands = Vec::new();
    let mut command = String::new();
    let mut quote = None;
    let mut chars = text.chars();
    while let Some(ch) = chars.next() {
        match ch {
            '\n' if quote.is_none() => commands.push(std::mem::take(&mut command)),
            '\\' if quote != Some('\'') => {
                command.push(ch);
                command.extend(chars.next());
            }
            _ => {
                match quote {
                    None if matches!(ch, '\'' | '"') => quote = Some(ch),
                    Some(open) if open == ch => quote = None,
                    _ => {}
                }
                command.push(ch);
            }
        }
    }

    commands.push(command);
    commands.retain(|command| !command.trim().is_empty());
    commands
}

/// Whether a line runs `ssh`, `scp` or `dcim`, and so is shown without `kubectl` in front.
#[must_use]
pub fn is_ssh(line: &str) -> bool {
    matches!(line.split_whitespace().next(), Some("ssh" | "scp" | "dcim"))
}

/// A word as a shell would have to write it. `shlex` would also quote `app=web`, which learners
/// read in suggested commands.
#[must_use]
pub fn quoted(word: &str) -> String {
    if !word.is_empty() && word.bytes().all(needs_no_quotes) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', "'\\''"))
    }
}

fn needs_no_quotes(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-_./=:,@%+".contains(&byte)
}

fn read_quoted(
    quote: char,
    chars: &mut impl Iterator<Item = char>,
    word: &mut String,
) -> Result<(), Failure> {
    while let Some(ch) = chars.next() {
        match ch {
            _ if ch == quote => return Ok(()),
            '\\' if quote == '"' => match chars.next() {
                // Inside double quotes a backslash escapes only these characters.
                Some(next @ ('"' | '\\' | '$' | '`')) => word.push(next),
                Some('\n') | None => {}
                Some(next) => word.extend(['\\', next]),
            },
            _ => word.push(ch),
        }
    }
    Err(Failure::client(format!("a quote ({quote}) is not closed")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_hold_words_together() {
        let words = |line: &str| split(line).unwrap();
        assert_eq!(
            words("kubectl get pods -o jsonpath='{.a} {.b}'"),
            ["get", "pods", "-o", "jsonpath={.a} {.b}"]
        );
        assert_eq!(
            words(r#"k patch x -p "{\"a\": 1}" ''"#),
            ["patch", "x", "-p", r#"{"a": 1}"#, ""]
        );
        assert_eq!(words("get  pods # all of them"), ["get", "pods"]);
        assert_eq!(words(""), [""; 0]);
    }

    #[test]
    fn several_lines_are_several_commands_unless_they_belong_together() {
        let text = "kubectl get pods \\\n  -A\n\nkubectl run x --image=bash -- bash -c 'trap bye TERM\nwait'\nget nodes\n";
        let lines = commands(text);
        assert_eq!(lines.len(), 3, "{lines:?}");
        assert_eq!(split(&lines[0]).unwrap(), ["get", "pods", "-A"]);
        assert_eq!(split(&lines[1]).unwrap().last().unwrap(), "trap bye TERM\nwait");
    }

    #[test]
    fn a_line_for_a_shell_is_refused() {
        for line in ["get pods | wc", "get pods; ls", "get pods > f", "delete $(x)", "get 'x"] {
            assert!(split(line).is_err(), "{line}");
        }
        assert_eq!(split("exec p -- sh -c 'a | b > c'").unwrap().last().unwrap(), "a | b > c");
    }
}
