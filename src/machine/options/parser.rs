//! Reads a command line option by option, as `getopt_long` does.

/// An item of a command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arg<'a> {
    /// A letter of `-la`.
    Short(char),
    /// The name in `--lines` or `--lines=3`.
    Long(&'a str),
    /// Any other word, including a single `-` and everything after `--`.
    Operand(&'a str),
}

/// A wrong command line, in the words of glibc.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OptionError {
    #[error("option requires an argument -- '{0}'")]
    ShortWithoutValue(char),
    /// With the word as it was typed.
    #[error("option '{0}' requires an argument")]
    LongWithoutValue(String),
    /// With the word as it was typed.
    #[error("unrecognized option '{0}'")]
    UnknownLong(String),
}

/// An iterator over the options and operands of a command line.
///
/// It needs no list of options: for one that takes a value, the caller asks for [`Self::value`]
/// before it goes on. The value in `--name=value` is dropped if nobody asks for it. Long options
/// cannot be abbreviated.
#[derive(Clone, Debug)]
pub struct Parser<'a> {
    /// The words after `word`.
    rest: &'a [String],
    word: &'a str,
    position: Position<'a>,
    /// `--` has been read.
    has_only_operands: bool,
}

/// Where the parser is within a word.
#[derive(Clone, Copy, Debug)]
enum Position<'a> {
    End,
    /// After a letter. What follows is more letters or its value.
    Short {
        letter: char,
        tail: &'a str,
    },
    /// Before the first letter.
    Letters(&'a str),
    /// After the `=` of a long option.
    Value(&'a str),
}

impl<'a> Parser<'a> {
    /// `args` are the arguments after the command name.
    #[must_use]
    pub fn new(args: &'a [String]) -> Self {
        Self { rest: args, word: "", position: Position::End, has_only_operands: false }
    }

    /// The next option. It stops before the first operand, which begins [`Self::rest`].
    pub fn next_option(&mut self) -> Option<Arg<'a>> {
        let before = self.rest;
        let arg = self.next()?;
        if let Arg::Operand(_) = arg {
            // Only the operand is put back, not a `--` before it.
            self.rest = &before[before.len() - self.rest.len() - 1..];
            return None;
        }
        Some(arg)
    }

    /// Takes the value of the last option: the rest of its word, or else the next word, even if
    /// that looks like an option.
    pub fn value(&mut self) -> Result<&'a str, OptionError> {
        let position = self.position;
        self.optional_value().or_else(|| self.next_word()).ok_or_else(|| match position {
            Position::Short { letter, .. } => OptionError::ShortWithoutValue(letter),
            _ => OptionError::LongWithoutValue(self.word.to_owned()),
        })
    }

    /// Takes the value of the last option, if it is attached: `-i.bak`, `--in-place=.bak`.
    pub fn optional_value(&mut self) -> Option<&'a str> {
        let value = self.attached();
        self.skip_word();
        value
    }

    /// What [`Self::optional_value`] would take.
    #[must_use]
    pub fn attached(&self) -> Option<&'a str> {
        match self.position {
            Position::Short { tail, .. } if !tail.is_empty() => Some(tail),
            Position::Value(value) => Some(value),
            _ => None,
        }
    }

    /// Takes the next word as it is. Letters left in the current word are still to come.
    pub fn next_word(&mut self) -> Option<&'a str> {
        let (word, rest) = self.rest.split_first()?;
        self.rest = rest;
        Some(word)
    }

    /// Drops what is left of the current word.
    pub fn skip_word(&mut self) {
        self.position = Position::End;
    }

    /// Reads the last operand again, as letters without a dash: `tar cf`.
    pub fn reread_as_letters(&mut self) {
        self.position = Position::Letters(self.word);
    }

    /// The whole word that the last item came from, for messages.
    #[must_use]
    pub fn word(&self) -> &'a str {
        self.word
    }

    /// The words that have not been read.
    #[must_use]
    pub fn rest(&self) -> &'a [String] {
        self.rest
    }

    fn next_letter(&mut self, letters: &'a str) -> Option<Arg<'a>> {
        let mut letters = letters.chars();
        let letter = letters.next()?;
        self.position = Position::Short { letter, tail: letters.as_str() };
        Some(Arg::Short(letter))
    }
}

impl<'a> Iterator for Parser<'a> {
    type Item = Arg<'a>;

    fn next(&mut self) -> Option<Arg<'a>> {
        if let Position::Short { tail: letters, .. } | Position::Letters(letters) = self.position
            && !letters.is_empty()
        {
            return self.next_letter(letters);
        }

        self.skip_word();
        let word = self.next_word()?;
        self.word = word;
        if self.has_only_operands || word == "-" || !word.starts_with('-') {
            return Some(Arg::Operand(word));
        }
        if word == "--" {
            self.has_only_operands = true;
            return self.next();
        }

        let Some(long) = word.strip_prefix("--") else { return self.next_letter(&word[1..]) };
        let Some((name, value)) = long.split_once('=') else { return Some(Arg::Long(long)) };
        self.position = Position::Value(value);
        Some(Arg::Long(name))
    }
}
