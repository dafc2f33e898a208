//! Configurations with a directive on each line: words, quotes, comments and environment variables.

use podlab_machine::kernel::environment::Variables;

/// podlab's own limit for blocks in blocks and files in files.
pub(super) const DEPTH_MAX: usize = 16;

#[derive(Clone, Debug, Default)]
pub(super) struct Line {
    pub(super) file: String,
    pub(super) number: usize,
    /// Never empty as it comes from [`read`].
    pub(super) words: Vec<String>,
    pub(super) block: Vec<Line>,
}

impl Line {
    pub(super) fn words(&self) -> Vec<&str> {
        self.words.iter().map(String::as_str).collect()
    }

    pub(super) fn name(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    /// httpd ignores the case of directives.
    pub(super) fn is_named(&self, name: &str) -> bool {
        self.name().eq_ignore_ascii_case(name)
    }

    pub(super) fn place(&self) -> String {
        format!("{}:{}", self.file, self.number)
    }
}

/// Splits a text into its lines that have words. A quoted word may span lines.
pub(super) fn read(file: &str, text: &str, quotes: [char; 2]) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut words = Vec::new();
    let mut word = None::<String>;
    let mut quote = None;
    let mut letters = text.chars().filter(|letter| *letter != '\r').chain(['\n']).peekable();
    let mut number = 1;

    while let Some(letter) = letters.next() {
        match letter {
            // A backslash before a newline continues the line.
            '\\' => match letters.next_if(|next| matches!(next, '"' | ' ' | '\n')) {
                Some('\n') => number += 1,
                escaped => word.get_or_insert_default().push(escaped.unwrap_or(letter)),
            },
            _ if quote == Some(letter) => quote = None,
            _ if word.is_none() && quotes.contains(&letter) => {
                word = Some(String::new());
                quote = Some(letter);
            }
            '#' if word.is_none() => while letters.next_if(|next| *next != '\n').is_some() {},
            _ if letter.is_whitespace() && (quote.is_none() || letters.peek().is_none()) => {
                words.extend(word.take())
            }
            _ => word.get_or_insert_default().push(letter),
        }

        if letter == '\n' && word.is_none() && !words.is_empty() {
            lines.push(Line {
                file: file.to_owned(),
                number,
                words: std::mem::take(&mut words),
                block: Vec::new(),
            });
        }
        number += usize::from(letter == '\n');
    }
    lines
}

/// Replaces the names between `open` and `}`. A default may follow a name after `:` or `-`.
pub(super) fn substitute(text: &str, open: &str, env: &Variables) -> String {
    let mut pieces = text.split(open);
    let mut done = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let Some((name, rest)) = piece.split_once('}') else {
            done += open;
            done += piece;
            continue;
        };
        let (name, default) = name.split_once([':', '-']).unwrap_or((name, ""));
        done += env.get(name).map_or(default, String::as_str);
        done += rest;
    }
    done
}

/// The word after one of `names`.
pub(super) fn after<'w>(words: &[&'w str], names: &[&str]) -> Option<&'w str> {
    words.windows(2).find(|pair| names.contains(&pair[0])).map(|pair| pair[1])
}

pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|other| other == word)
}
