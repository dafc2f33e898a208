//! The command line of `tar`.

use podlab_machine::options::{Arg, OptionError, Parser};

use super::{Mode, Tar};

/// The letters that [`parse`] knows.
const LETTERS: &str = "cxtvmophkzfC";

#[derive(Debug, thiserror::Error)]
pub(super) enum UsageError {
    #[error(transparent)]
    Syntax(#[from] OptionError),
    #[error("podlab does not model {0}")]
    NotModelled(String),
    #[error("You must specify one of the '-Acdtrux', '--delete' or '--test-label' options")]
    NoMode,
    #[error("{0}: Invalid number of elements")]
    NotACount(String),
}

pub(super) fn parse(args: &[String]) -> Result<Tar, UsageError> {
    let mut mode = None;
    let mut archive = "-";
    let mut working_directory = None;
    let mut is_verbose = false;
    let mut touches = false;
    let mut compresses = false;
    let mut stripped = 0;
    let mut operands = Vec::new();

    let mut has_seen_letters = false;
    let mut parser = Parser::new(args);
    while let Some(arg) = parser.next() {
        has_seen_letters |= matches!(arg, Arg::Short(_));
        match arg {
            Arg::Short('c') | Arg::Long("create") => mode = Some(Mode::Create),
            Arg::Short('x') | Arg::Long("extract") => mode = Some(Mode::Extract),
            Arg::Short('t') | Arg::Long("list") => mode = Some(Mode::List),
            Arg::Short('v') | Arg::Long("verbose") => is_verbose = true,
            Arg::Short('m') | Arg::Long("touch") => touches = true,
            Arg::Short('z') | Arg::Long("gzip" | "gunzip") => compresses = true,
            Arg::Long("strip-components" | "strip") => {
                let count = parser.value()?;
                stripped = count.parse().map_err(|_| UsageError::NotACount(count.to_owned()))?;
            }
            Arg::Short('f') | Arg::Long("file") => archive = value('f', &mut parser)?,
            Arg::Short('C') | Arg::Long("directory") => {
                working_directory = Some(value('C', &mut parser)?.to_owned());
            }
            Arg::Short('o' | 'p' | 'h' | 'k') => {}
            // Ignored: root preserves owners and permissions, and other users cannot.
            Arg::Long("no-same-permissions" | "no-same-owner" | "numeric-owner") => {}
            Arg::Short(letter) => return Err(UsageError::NotModelled(format!("-{letter}"))),
            Arg::Long(_) => return Err(UsageError::NotModelled(parser.word().to_owned())),
            // The first letters need no dash, as in `tar cf`.
            Arg::Operand(_) if !has_seen_letters && mode.is_none() => parser.reread_as_letters(),
            Arg::Operand(operand) => operands.push(operand.to_owned()),
        }
    }

    let mode = mode.ok_or(UsageError::NoMode)?;
    let archive = archive.to_owned();
    Ok(Tar {
        mode,
        archive,
        working_directory,
        is_verbose,
        touches,
        compresses,
        stripped,
        operands,
    })
}

/// In `tar cfv FILE`, the value follows all the letters. podlab reads `tar -cfv FILE` in the same
/// way, where the real tools take `v` for the file.
fn value<'a>(letter: char, parser: &mut Parser<'a>) -> Result<&'a str, OptionError> {
    let word = parser.word();
    let Some(letters) = word.strip_prefix('-') else {
        return parser.next_word().ok_or(OptionError::ShortWithoutValue(letter));
    };

    if letters.chars().all(|letter| LETTERS.contains(letter))
        && let Some(value) = parser.next_word()
    {
        return Ok(value);
    }
    parser.value()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> Vec<String> {
        text.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn a_value_may_be_attached_or_follow_the_letters() {
        let expected = parse(&words("-c -v -f a.tar d")).unwrap();
        for line in ["-cvfa.tar d", "-cfv a.tar d", "cfv a.tar d", "--create -v d --file=a.tar"] {
            assert_eq!(parse(&words(line)).unwrap(), expected, "{line}");
        }
        assert!(parse(&words("cfj a.tar d")).is_err());
    }

    #[test]
    fn options_are_read_in_both_styles() {
        let tar = Tar::parse(&words("-xmf - -C /tmp")).unwrap();
        assert_eq!(
            (tar.mode, tar.input(), tar.working_directory.as_deref()),
            (Mode::Extract, Some("-"), Some("/tmp"))
        );
        let tar = Tar::parse(&words("cf - /etc/hosts")).unwrap();
        assert_eq!(
            (tar.mode, tar.operands.as_slice()),
            (Mode::Create, &["/etc/hosts".to_owned()][..])
        );
        assert!(Tar::parse(&words("cjf - x")).is_err());
    }
}
