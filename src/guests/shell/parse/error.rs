//! Shell syntax errors, with each dialect's messages.

use podlab_guest_common::escape::visible;
use podlab_machine::image::Dialect;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyntaxError {
    pub line: usize,
    pub kind: SyntaxErrorKind,
    /// The text of the offending line.
    pub source: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SyntaxErrorKind {
    /// With the token that was expected, if any.
    UnexpectedEof(Option<&'static str>),
    Unexpected {
        found: UnexpectedToken,
        expecting: Option<&'static str>,
    },
    /// A quote that never ends: `'`, `"`, `` ` ``, `}`, `)` for `$((`.
    Unclosed(char),
    /// `for 1 in`.
    BadLoopVariable,
    /// `a-b()` in dash.
    BadFunctionName,
    /// `2>&x` in dash.
    BadDescriptor,
    /// The nesting limit was exceeded.
    TooDeep,
    /// Valid syntax that podlab does not support.
    NotModelled(&'static str),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UnexpectedToken {
    Newline,
    /// A word, as it was written.
    Word(String),
    /// An operator or a reserved word.
    Token(String),
    /// `>`, `<<`…
    Redirection(String),
}

impl SyntaxError {
    /// Whether more input could complete the command.
    #[must_use]
    pub fn is_incomplete(&self) -> bool {
        matches!(self.kind, SyntaxErrorKind::UnexpectedEof(_) | SyntaxErrorKind::Unclosed(_))
    }

    /// The message without the shell's name; bash may add a second line.
    #[must_use]
    pub fn message_lines(&self, dialect: Dialect) -> Vec<String> {
        if let SyntaxErrorKind::NotModelled(what) = &self.kind {
            return vec![format!("syntax error: podlab does not model {what}")];
        }
        match dialect {
            Dialect::Dash => vec![format!("Syntax error: {}", self.dash_message())],
            Dialect::Ash => vec![format!("syntax error: {}", self.ash_message())],
            Dialect::Bash => self.bash_messages(),
        }
    }

    fn dash_message(&self) -> String {
        match &self.kind {
            SyntaxErrorKind::UnexpectedEof(expecting) => {
                with_expected("end of file unexpected".into(), *expecting)
            }
            SyntaxErrorKind::Unexpected { found, expecting } => {
                with_expected(format!("{} unexpected", found.description()), *expecting)
            }
            SyntaxErrorKind::Unclosed('`') => "EOF in backquote substitution".into(),
            SyntaxErrorKind::Unclosed('}') => "Missing '}'".into(),
            SyntaxErrorKind::Unclosed(')') => "Missing '))'".into(),
            SyntaxErrorKind::Unclosed(_) => "Unterminated quoted string".into(),
            SyntaxErrorKind::BadLoopVariable => "Bad for loop variable".into(),
            SyntaxErrorKind::BadFunctionName => "Bad function name".into(),
            SyntaxErrorKind::BadDescriptor => "Bad fd number".into(),
            SyntaxErrorKind::TooDeep => "nested too deeply for podlab".into(),
            SyntaxErrorKind::NotModelled(what) => format!("podlab does not model {what}"),
        }
    }

    fn ash_message(&self) -> String {
        match &self.kind {
            SyntaxErrorKind::UnexpectedEof(expecting) => {
                with_expected("unexpected end of file".into(), *expecting)
            }
            SyntaxErrorKind::Unexpected { found, expecting } => {
                with_expected(format!("unexpected {}", found.description()), *expecting)
            }
            SyntaxErrorKind::Unclosed('`') => "EOF in backquote substitution".into(),
            SyntaxErrorKind::Unclosed('}') => "missing '}'".into(),
            SyntaxErrorKind::Unclosed(')') => "missing '))'".into(),
            SyntaxErrorKind::Unclosed(_) => "unterminated quoted string".into(),
            SyntaxErrorKind::BadLoopVariable => "bad for loop variable".into(),
            SyntaxErrorKind::BadFunctionName => "bad function name".into(),
            // The others are dash's, without the capital.
            _ => {
                let mut text = self.dash_message();
                if let Some(first) = text.get_mut(..1) {
                    first.make_ascii_lowercase();
                }
                text
            }
        }
    }

    fn bash_messages(&self) -> Vec<String> {
        match &self.kind {
            SyntaxErrorKind::UnexpectedEof(_) => {
                vec!["syntax error: unexpected end of file".into()]
            }
            SyntaxErrorKind::Unexpected { found, .. } => {
                vec![
                    format!("syntax error near unexpected token `{}'", visible(found.as_written())),
                    format!("`{}'", self.source),
                ]
            }
            SyntaxErrorKind::Unclosed(quote) => {
                vec![format!("unexpected EOF while looking for matching `{quote}'")]
            }
            _ => vec![format!("syntax error: {}", self.ash_message())],
        }
    }
}

impl UnexpectedToken {
    /// As dash and busybox name it.
    fn description(&self) -> String {
        match self {
            Self::Newline => "newline".into(),
            Self::Word(_) => "word".into(),
            Self::Redirection(_) => "redirection".into(),
            Self::Token(text) => format!("\"{text}\""),
        }
    }

    fn as_written(&self) -> &str {
        match self {
            Self::Newline => "newline",
            Self::Word(text) | Self::Redirection(text) | Self::Token(text) => text,
        }
    }
}

fn with_expected(message: String, expecting: Option<&str>) -> String {
    match expecting {
        Some(token) => format!("{message} (expecting \"{token}\")"),
        None => message,
    }
}
