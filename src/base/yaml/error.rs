//! YAML parse errors with kubectl's messages.

use granit_parser::ErrorKind;

use super::budget::TOO_LARGE;
use super::span::Place;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("error parsing {file}: {message}")]
pub struct ReadError {
    /// The file, or `STDIN`.
    pub file: String,
    /// The position in the whole file. The line number inside `message` is kubectl's: it counts
    /// from the last `---` and is one less for structural errors.
    pub place: Place,
    /// What kubectl says after the name of the file.
    pub message: String,
}

impl ReadError {
    /// Whether the text may be right, but is beyond podlab's [limits](crate::limits).
    #[must_use]
    pub fn is_too_large(&self) -> bool {
        self.message.starts_with(TOO_LARGE)
    }

    /// An error from goyaml, with kubectl's prefix.
    pub(super) fn yaml(place: Place, message: impl AsRef<str>) -> Self {
        Self::plain(place, format!("error converting YAML to JSON: {}", message.as_ref()))
    }

    /// An error without a prefix.
    pub(super) fn plain(place: Place, message: String) -> Self {
        Self { file: String::new(), place, message }
    }

    pub(super) fn in_file(self, file: &str) -> Self {
        Self { file: file.to_owned(), ..self }
    }

    /// Translates a parser error to libyaml's message.
    pub(super) fn scan(failure: &ScanFailure<'_>, place: Place) -> Self {
        let (message, line) = failure.libyaml_message();
        // libyaml counts lines from 0 and leaves the first one out.
        let line_prefix = if line == 0 { String::new() } else { format!("line {line}: ") };
        Self::yaml(place, format!("yaml: {line_prefix}{message}"))
    }
}

/// The type of the collection being parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Collection {
    BlockSequence,
    BlockMapping,
    FlowSequence,
    FlowMapping,
}

/// A parser error, with the context needed to choose libyaml's message.
pub(super) struct ScanFailure<'t> {
    pub(super) kind: &'t ErrorKind,
    /// The message of `granit_parser`.
    pub(super) info: String,
    /// The document; `line` (0-based) and `offset` locate the error in it.
    pub(super) text: &'t str,
    pub(super) line: usize,
    pub(super) offset: usize,
    pub(super) open: Option<Collection>,
}

/// A scanner error; for these libyaml adds one to the line number.
const FOUND_CHARACTER: &str = "found character that cannot start any token";
const FOUND_TAB: &str = "found a tab character that violates indentation";
const NO_NODE: &str = "did not find expected node content";

impl ScanFailure<'_> {
    /// The message and the line number that kubectl prints.
    fn libyaml_message(&self) -> (&str, usize) {
        let scanner = |message| (message, if self.line == 0 { 0 } else { self.line + 1 });
        let parser = |message| (message, self.line);

        match self.kind {
            ErrorKind::SimpleKeyExpected | ErrorKind::InvalidSimpleKey => {
                ("could not find expected ':'", self.next_token_line() + 1)
            }
            ErrorKind::UnclosedQuotedScalar | ErrorKind::InvalidQuotedScalarIndent => {
                ("found unexpected end of stream", self.end_line() + 1)
            }
            ErrorKind::UnexpectedEofFlowMapping
            | ErrorKind::UnexpectedEofFlowSequence
            | ErrorKind::UnclosedFlowCollection { .. } => (self.expected(), self.end_line()),
            ErrorKind::MisplacedFlowCollectionEnd if self.follows_indicator() => parser(NO_NODE),
            ErrorKind::ExpectedNodeContent
            | ErrorKind::BlockEntryInFlowCollection
            | ErrorKind::UnexpectedEofBlockMapping
            | ErrorKind::UnexpectedEofBlockSequence
            | ErrorKind::UnexpectedEofImplicitFlowMapping => parser(NO_NODE),
            ErrorKind::ExpectedBlockMappingKey
            | ErrorKind::ExpectedBlockSequenceEntry
            | ErrorKind::ExpectedFlowMappingSeparator
            | ErrorKind::ExpectedFlowSequenceSeparator
            | ErrorKind::InvalidColonPlacement
            | ErrorKind::InvalidIndentation
            | ErrorKind::InvalidTrailingDoubleQuotedScalar
            | ErrorKind::InvalidTrailingSingleQuotedScalar
            | ErrorKind::MismatchedFlowCollectionEnd { .. }
            | ErrorKind::MisplacedFlowCollectionEnd => parser(self.expected()),
            ErrorKind::UnsupportedYamlMajorVersion => parser("found incompatible YAML document"),
            ErrorKind::UnexpectedCharacter { .. }
            | ErrorKind::TabNotAllowed
            | ErrorKind::TabInIndentation
            | ErrorKind::TabInBlockIndentation => scanner(FOUND_CHARACTER),
            ErrorKind::TabInPlainScalar => (FOUND_TAB, self.next_token_line() + 1),
            ErrorKind::UnknownQuotedScalarEscape => scanner("found unknown escape character"),
            ErrorKind::ZeroBlockScalarIndent => {
                scanner("found an indentation indicator equal to 0")
            }
            ErrorKind::InvalidBlockScalarHeader => {
                scanner("did not find expected comment or line break")
            }
            ErrorKind::BlockSequenceEntryNotAllowed => {
                scanner("block sequence entries are not allowed in this context")
            }
            ErrorKind::MissingAnchorOrAliasName => {
                scanner("did not find expected alphabetic or numeric character")
            }
            _ => scanner(&self.info),
        }
    }

    /// The message for an unexpected token in the innermost collection.
    const fn expected(&self) -> &'static str {
        match self.open {
            Some(Collection::BlockSequence) => "did not find expected '-' indicator",
            Some(Collection::FlowSequence) => "did not find expected ',' or ']'",
            Some(Collection::FlowMapping) => "did not find expected ',' or '}'",
            Some(Collection::BlockMapping) | None => "did not find expected key",
        }
    }

    fn follows_indicator(&self) -> bool {
        self.text
            .get(..self.offset)
            .is_some_and(|before| before.trim_end().ends_with([':', '-', ',']))
    }

    fn end_line(&self) -> usize {
        self.text.matches('\n').count()
    }

    /// The line, from 0, of the next token: where libyaml notices that something before it is
    /// unfinished.
    fn next_token_line(&self) -> usize {
        let mut following = self.text.lines().enumerate().skip(self.line + 1);
        following
            .find(|(_, line)| has_token(line))
            .map_or_else(|| self.end_line(), |(number, _)| number)
    }
}

/// Whether a line is neither blank nor a comment.
pub(super) fn has_token(line: &str) -> bool {
    let content = line.trim_start();
    !content.is_empty() && !content.starts_with('#')
}
