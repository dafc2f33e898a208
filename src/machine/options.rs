//! A getopt-style command line parser shared by the tools.

/// A parsed command line.
#[derive(Clone, Debug)]
pub struct Arguments {
    /// Short options without a value.
    pub letters: String,
    /// Short options with their values.
    pub values: Vec<(char, String)>,
    pub operands: Vec<String>,
}

/// Long options and their short equivalents, for all tools. Unlisted ones are ignored, as they
/// change nothing that podlab shows. Punctuation stands in for options without a short form.
const LONG_OPTIONS: &[(&str, char)] = &[
    ("after-context", 'A'),
    ("all", 'a'),
    ("before-context", 'B'),
    ("bytes", 'c'),
    ("check", 'c'),
    ("context", 'C'),
    ("count", 'c'),
    ("date", 'd'),
    ("decode", 'd'),
    ("delimiter", 'd'),
    ("exclude", '!'),
    ("exclude-dir", '/'),
    ("expression", 'e'),
    ("extended-regexp", 'E'),
    ("fields", 'f'),
    ("files-with-matches", 'l'),
    ("fixed-strings", 'F'),
    ("follow", 'f'),
    ("human-readable", 'h'),
    ("ignore-case", 'i'),
    ("in-place", 'i'),
    ("include", '&'),
    ("invert-match", 'v'),
    ("key", 'k'),
    ("line-number", 'n'),
    ("line-regexp", 'x'),
    ("lines", 'n'),
    ("max-count", 'm'),
    ("max-depth", 'd'),
    ("name", 'n'),
    ("mode", 'm'),
    ("no-filename", 'h'),
    ("null", '0'),
    ("numeric-sort", 'n'),
    ("only-matching", 'o'),
    ("parents", 'p'),
    ("quiet", 'q'),
    ("recursive", 'r'),
    ("regexp", 'e'),
    ("regexp-extended", 'E'),
    ("repeated", 'd'),
    ("reverse", 'r'),
    ("silent", 'q'),
    ("size", 's'),
    ("summarize", 's'),
    ("tail", 'n'),
    ("total", 'c'),
    ("unique", 'u'),
    ("word-regexp", 'w'),
    ("words", 'w'),
    ("wrap", 'w'),
];

impl Arguments {
    /// Parses the arguments after the command name. The options in `with_value` take a value.
    #[must_use]
    pub fn parse(args: &[String], with_value: &str) -> Self {
        let mut parsed = Self { letters: String::new(), values: Vec::new(), operands: Vec::new() };
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            let Some(option) = arg.strip_prefix('-').filter(|option| !option.is_empty()) else {
                parsed.operands.push(arg.clone());
                continue;
            };

            if option == "-" {
                parsed.operands.extend(args.cloned());
                break;
            }

            if let Some(long) = option.strip_prefix('-') {
                let (name, value) =
                    long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
                if let Some((_, letter)) = LONG_OPTIONS.iter().find(|(known, _)| *known == name) {
                    match value.map(str::to_owned) {
                        Some(value) => {
                            // `tail --follow=name` also counts as a flag.
                            parsed
                                .letters
                                .extend((!with_value.contains(*letter)).then_some(*letter));
                            parsed.values.push((*letter, value));
                        }
                        None if with_value.contains(*letter) => {
                            parsed.values.push((*letter, args.next().cloned().unwrap_or_default()));
                        }
                        None => parsed.letters.push(*letter),
                    }
                }
                continue;
            }

            // `head -3`. In other tools digits are ordinary options, as in `comm -12`.
            if with_value.contains('n') && option.chars().all(|c| c.is_ascii_digit()) {
                parsed.values.push(('n', option.to_owned()));
                continue;
            }

            let mut letters = option.chars();
            while let Some(letter) = letters.next() {
                if with_value.contains(letter) {
                    let rest = letters.as_str();
                    let value = if rest.is_empty() {
                        args.next().cloned().unwrap_or_default()
                    } else {
                        rest.to_owned()
                    };
                    parsed.values.push((letter, value));
                    break;
                }
                parsed.letters.push(letter);
            }
        }
        parsed
    }

    /// The first value of an option.
    #[must_use]
    pub fn value(&self, letter: char) -> Option<String> {
        self.values.iter().find(|(name, _)| *name == letter).map(|(_, value)| value.clone())
    }

    /// The first value of an option, as a number.
    #[must_use]
    pub fn number(&self, letter: char) -> Option<usize> {
        self.value(letter)?.parse().ok()
    }
}
