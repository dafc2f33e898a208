//! Why a command fails. Source of the numbered texts: `errors.h` of vim 9.0.

use crate::file::ReadError;

pub(super) type Outcome<T = ()> = Result<T, Error>;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Error {
    /// Fails without a word, like `k` in the first line.
    #[error("")]
    Beep,
    #[error("E13: File exists (add ! to override)")]
    FileExists,
    #[error("E16: Invalid range")]
    InvalidRange,
    #[error("E20: Mark not set")]
    MarkNotSet,
    #[error("E32: No file name")]
    NoFileName,
    #[error("E33: No previous substitute regular expression")]
    NoSubstitution,
    #[error("E34: No previous command")]
    NoPreviousCommand,
    #[error("E35: No previous regular expression")]
    NoPattern,
    #[error("E37: No write since last change (add ! to override)")]
    NotWritten,
    #[error("E45: 'readonly' option is set (add ! to override)")]
    ReadOnly,
    #[error("E54: Unmatched \\(")]
    UnmatchedOpening,
    #[error("E55: Unmatched \\)")]
    UnmatchedClosing,
    #[error("E65: Illegal back reference")]
    IllegalReference,
    #[error("E134: Cannot move a range of lines into itself")]
    MoveIntoItself,
    #[error("E140: Use ! to write partial buffer")]
    PartialWrite,
    #[error("E146: Regular expressions can't be delimited by letters")]
    LetterAsDelimiter,
    #[error("E147: Cannot do :global recursive with a range")]
    NestedGlobal,
    #[error("E164: Cannot go before first file")]
    FirstFile,
    #[error("E165: Cannot go beyond last file")]
    LastFile,
    #[error("E169: Command too recursive")]
    TooRecursive,
    #[error("E173: {0} more file{s} to edit", s = if *.0 == 1 { "" } else { "s" })]
    MoreFiles(usize),
    #[error("E194: No alternate file name to substitute for '#'")]
    NoAlternateName,
    #[error("\"{0}\" E212: Can't open file for writing")]
    CannotWrite(String),
    #[error("E348: No string under cursor")]
    NoWord,
    #[error("E353: Nothing in register {0}")]
    EmptyRegister(char),
    #[error("E383: Invalid search string: {0}")]
    InvalidPattern(String),
    #[error("E384: Search hit TOP without match for: {0}")]
    HitTop(String),
    #[error("E385: Search hit BOTTOM without match for: {0}")]
    HitBottom(String),
    #[error("E471: Argument required")]
    ArgumentRequired,
    #[error("E474: Invalid argument: {0}")]
    InvalidArgument(String),
    #[error("E481: No range allowed")]
    NoRange,
    #[error("E484: Can't open file {0}")]
    CannotOpen(String),
    #[error("E486: Pattern not found: {0}")]
    NotFound(String),
    #[error("E487: Argument must be positive: {0}")]
    NotPositive(String),
    #[error("E488: Trailing characters: {0}")]
    Trailing(String),
    #[error("E492: Not an editor command: {0}")]
    NoCommand(String),
    #[error("E493: Backwards range given")]
    BackwardsRange,
    #[error("\"{0}\" E502: is a directory")]
    Directory(String),
    #[error("\"{0}\" E514: Write error (file system full?)")]
    DiskFull(String),
    #[error("E518: Unknown option: {0}")]
    UnknownOption(String),
    #[error("E521: Number required after =: {0}")]
    NumberRequired(String),
    #[error("E748: No previously used register")]
    NoMacro,
    #[error("E939: Positive count required")]
    ZeroCount,
    #[error("podlab: its vim does not have {0}")]
    NotModelled(String),
    #[error("podlab: stopped, because this command does too much or does not end")]
    TooMuchWork,
    #[error("{}", ReadError::TooLarge)]
    TooLarge,
}

/// Fails without a word unless the condition holds.
pub(super) fn require(condition: bool) -> Outcome {
    if condition { Ok(()) } else { Err(Error::Beep) }
}
