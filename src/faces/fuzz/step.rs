//! The steps of a trial, and their text: a `--do` file with four more commands, `press`, `keys`,
//! `send` and `rewind`.

use std::fmt;

use podlab_engine::SimDuration;
use podlab_model::text::with_line_feeds;
use podlab_scenario::{Command, CommandError, fault_syntax};
use podlab_session::workstation::TERMINALS_MAX;
use podlab_tui::capture::screenshot::Keys;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Command(Command),
    /// `press 80x24 ? down w`: a learner's keys in a terminal of that size. The names are those of
    /// `podlab shot`.
    Keys {
        columns: u16,
        rows: u16,
        names: Vec<String>,
    },
    /// `send 0 ls\r`: bytes for a terminal of the workstation, with the escapes `\r`, `\t`, `\e`,
    /// `\xHH` and `\\`.
    Send {
        terminal: u8,
        text: String,
    },
    /// `rewind 10s`
    Rewind(SimDuration),
}

/// The text that [`parse_script`] reads.
impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Command(Command::Fault(fault)) => {
                write!(f, "fault {}", fault_syntax::to_text(fault))
            }
            Self::Command(Command::Write { name, text }) => {
                write!(f, "write {name} <<END\n{text}END")
            }
            Self::Command(command) => command.fmt(f),
            Self::Keys { columns, rows, names } => {
                write!(f, "press {columns}x{rows} {}", names.join(" "))
            }
            Self::Send { terminal, text } => write!(f, "send {terminal} {text}"),
            Self::Rewind(span) => write!(f, "rewind {span}"),
        }
    }
}

/// # Errors
/// The first line that is no step.
pub fn parse_script(text: &str) -> Result<Vec<Step>, CommandError> {
    let mut steps = Vec::new();
    let mut commands = CommandLines::default();

    for (index, line) in with_line_feeds(text).lines().enumerate() {
        let step = match line.split_once(' ') {
            Some(("press", rest)) => parse_keys(rest),
            Some(("send", rest)) => parse_send(rest),
            Some(("rewind", rest)) => parse_rewind(rest),
            _ => {
                commands.text += line;
                commands.text.push('\n');
                continue;
            }
        };

        // The ordinary commands so far are parsed together, since one may span several lines.
        steps.extend(commands.parse()?);
        steps.push(step.map_err(|message| CommandError { line: index + 1, message })?);
        commands = CommandLines { lines_before: index + 1, text: String::new() };
    }

    steps.extend(commands.parse()?);
    Ok(steps)
}

/// A part of a script that has only the commands of `podlab run --do`.
#[derive(Default)]
struct CommandLines {
    lines_before: usize,
    text: String,
}

impl CommandLines {
    fn parse(&self) -> Result<Vec<Step>, CommandError> {
        match Command::parse_script(&self.text) {
            Ok(commands) => Ok(commands.into_iter().map(Step::Command).collect()),
            Err(error) => Err(CommandError { line: self.lines_before + error.line, ..error }),
        }
    }
}

fn parse_keys(text: &str) -> Result<Step, String> {
    let mut words = text.split_whitespace();
    let size = words.next().and_then(|size| size.split_once('x'));
    let size = size.and_then(|(columns, rows)| columns.parse().ok().zip(rows.parse().ok()));
    let (columns, rows) = size.ok_or("for example: `press 80x24 ? down w`")?;

    let names: Vec<String> = words.map(str::to_owned).collect();
    for name in &names {
        Keys::parse(name).map_err(|error| error.to_string())?;
    }
    Ok(Step::Keys { columns, rows, names })
}

fn parse_send(text: &str) -> Result<Step, String> {
    let (number, text) = text.split_once(' ').unwrap_or((text, ""));
    let terminal = number.parse::<u8>().ok().filter(|terminal| *terminal < TERMINALS_MAX);
    let terminal = terminal.ok_or("for example: `send 0 ls\\r`")?;
    Ok(Step::Send { terminal, text: text.to_owned() })
}

/// The bytes of a [`Step::Send`]. A backslash that begins no escape stays.
pub(crate) fn unescape(text: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut rest = text.as_bytes();

    loop {
        let (byte, length) = match rest {
            [] => return bytes,
            [b'\\', b'r', ..] => (b'\r', 2),
            [b'\\', b't', ..] => (b'\t', 2),
            [b'\\', b'e', ..] => (0x1b, 2),
            [b'\\', b'\\', ..] => (b'\\', 2),
            [b'\\', b'x', high, low, ..] => match hex_digit(*high).zip(hex_digit(*low)) {
                Some((high, low)) => (high * 16 + low, 4),
                None => (b'\\', 1),
            },
            [byte, ..] => (*byte, 1),
        };
        bytes.push(byte);
        rest = &rest[length..];
    }
}

fn hex_digit(byte: u8) -> Option<u8> {
    char::from(byte).to_digit(16).map(|digit| digit as u8)
}

fn parse_rewind(text: &str) -> Result<Step, String> {
    SimDuration::parse(text.trim())
        .map(Step::Rewind)
        .ok_or_else(|| "for example: `rewind 10s`".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_written_as_they_are_read() {
        let script = "write a.json <<END\n{}\nEND\npress 80x24 g enter\npress 80x24 ? x\nfault SlowDisk master-1 9\nrewind 3s\nkubectl get pods";
        let steps: Vec<String> =
            parse_script(script).unwrap().iter().map(Step::to_string).collect();
        assert_eq!(steps.join("\n"), script);
    }

    #[test]
    fn what_is_sent_keeps_its_escapes_until_it_is_played() {
        let line = r"send 1 a\t\e\x03\\r\n\xzz\r";
        assert_eq!(parse_script(line).unwrap()[0].to_string(), line);
        assert_eq!(unescape(r"a\t\e\x03\\r\n\xzz\r"), b"a\t\x1b\x03\\r\\n\\xzz\r");
        assert!(parse_script("send 9 ls").is_err());
    }

    #[test]
    fn an_error_has_its_line() {
        assert_eq!(parse_script("hint\nrewind 1s\nhint\nwiat 1s").unwrap_err().line, 4);
        assert_eq!(parse_script("hint\npress 80x24 entre").unwrap_err().line, 2);
    }
}
