//! Command lines with whole words as flags, as nginx and other servers have them: `--name=value`,
//! `--name value`, `-name value`. For clusters of letters, as in `ls -la`, see [`crate::options`].
//! Programs in Go use the crate `podlab-pflag`.
//!
//! A flag is named as it is typed, with its dashes.

/// The flags of a command line, in their order.
#[derive(Clone, Debug, Default)]
pub struct Flags<'a> {
    pub(crate) args: &'a [String],
    pub(crate) flags: Vec<Flag<'a>>,
    /// The words that are no flags. After [`Self::scan`] they include the values of flags.
    pub operands: Vec<&'a str>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Flag<'a> {
    pub(crate) name: &'a str,
    /// What follows `=`.
    pub(crate) attached: Option<&'a str>,
    /// The next word, which may or may not be meant as its value.
    pub(crate) next: Option<&'a str>,
}

impl<'a> Flags<'a> {
    /// Reads the arguments of a program of which podlab knows only some flags. Whether a flag takes
    /// the next word is decided by how it is asked for.
    #[must_use]
    pub fn scan(args: &'a [String]) -> Self {
        let mut scanned = Self { args, ..Self::default() };
        for (index, word) in args.iter().enumerate() {
            if word.starts_with('-') {
                let (name, attached) = split(word);
                let next = args.get(index + 1).map(String::as_str);
                scanned.flags.push(Flag { name, attached, next });
            } else {
                scanned.operands.push(word);
            }
        }
        scanned
    }

    /// The first word.
    #[must_use]
    pub fn subcommand(&self) -> Option<&'a str> {
        self.args.first().map(String::as_str)
    }

    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        self.flags.iter().any(|flag| flag.name == name)
    }

    /// The values of all flags that have one of these names.
    pub fn values(&self, names: &[&str]) -> impl DoubleEndedIterator<Item = &'a str> {
        let named = self.flags.iter().filter(|flag| names.contains(&flag.name));
        named.filter_map(|flag| flag.attached.or(flag.next))
    }

    #[must_use]
    pub fn first(&self, names: &[&str]) -> Option<&'a str> {
        self.values(names).next()
    }

    #[must_use]
    pub fn last(&self, name: &str) -> Option<&'a str> {
        self.values(&[name]).next_back()
    }
}

/// The name of a flag, and its value if it is a long one with `=`.
pub(crate) fn split(word: &str) -> (&str, Option<&str>) {
    match word.split_once('=') {
        Some((name, value)) if word.starts_with("--") => (name, Some(value)),
        _ => (word, None),
    }
}
