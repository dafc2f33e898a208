//! bash's rarer parameter operators: `${x@a}` and its like, `${x~~}`, `${x^^pattern}`, `${!x@}`.
//!
//! Source: bash(1), "Parameter Expansion".

use podlab_guest_common::{escape, pattern};

use crate::ast::{Name, Operation, Word};
use crate::expand::{Expander, Pause};

/// The letters after `@` that [`Operation`] has no variant for.
pub(crate) const LETTERS: [char; 6] = ['A', 'E', 'K', 'P', 'a', 'k'];

/// The tree holds these as a replacement whose anchor is their sign, and only [`Self::of`] and
/// [`Self::operation`] know that. [`Operation`] is released, and so are the fields of `Shell`,
/// `Frame` and `State` that hold the tree: a tree of its own would take a second interpreter.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Transform<'w> {
    /// `^`, `,` or `~`, for the characters that match. An empty pattern matches all.
    Case { sign: char, is_all: bool, pattern: &'w Word },
    /// `@` and one of [`LETTERS`].
    Letter(char),
    /// The names of the variables that begin with the parameter's name.
    Names,
}

impl<'w> Transform<'w> {
    pub(crate) fn of(operation: &'w Operation) -> Option<Self> {
        let Operation::Replace { pattern, is_everywhere, anchor, .. } = operation else {
            return None;
        };
        match (*anchor)? {
            sign @ ('^' | ',' | '~') => Some(Self::Case { sign, is_all: *is_everywhere, pattern }),
            '!' => Some(Self::Names),
            letter => LETTERS.contains(&letter).then_some(Self::Letter(letter)),
        }
    }

    pub(crate) fn operation(self) -> Operation {
        let (sign, is_everywhere, pattern) = match self {
            Self::Case { sign, is_all, pattern } => (sign, is_all, pattern.clone()),
            Self::Letter(letter) => (letter, false, Word::default()),
            Self::Names => ('!', false, Word::default()),
        };
        Operation::Replace {
            pattern,
            replacement: Word::default(),
            is_everywhere,
            anchor: Some(sign),
        }
    }
}

impl Expander<'_, '_> {
    /// Transforms one value of the parameter `name`.
    pub(crate) fn transformed(
        &mut self,
        name: &Name,
        value: String,
        transform: Transform<'_>,
    ) -> Result<String, Pause> {
        match transform {
            Transform::Names => Ok(value),
            Transform::Letter(letter) => self.by_letter(name, value, letter),
            Transform::Case { sign, is_all, pattern } => {
                let pattern = self.pattern(pattern)?;
                let changed = value.chars().enumerate().map(|(index, c)| {
                    let text = c.to_string();
                    let is_meant = (is_all || index == 0)
                        && (pattern.is_empty() || pattern::matches(&pattern, &text));
                    match sign {
                        _ if !is_meant => text,
                        '^' => text.to_uppercase(),
                        '~' if c.is_lowercase() => text.to_uppercase(),
                        _ => text.to_lowercase(),
                    }
                });
                Ok(changed.collect())
            }
        }
    }

    fn by_letter(&self, name: &Name, value: String, letter: char) -> Result<String, Pause> {
        let variable = match name {
            Name::Variable(name) | Name::Element(name, _) | Name::Elements(name, _) => {
                name.as_str()
            }
            _ => "",
        };
        let found = self.state.variable(variable);
        let attributes =
            found.map_or(String::new(), |it| self.state.attribute_letters(variable, it));

        Ok(match (letter, name) {
            ('a', _) => attributes,
            ('E', _) => escape::ansi_c(&value),
            ('P', _) if !value.contains(['\\', '$', '`']) => value,
            ('K' | 'k', Name::Variable(_) | Name::Element(..)) => quoted(&value),
            ('A', Name::Variable(_)) if attributes.is_empty() => {
                format!("{variable}={}", quoted(&value))
            }
            ('A', Name::Variable(_)) => {
                format!("declare -{attributes} {variable}={}", quoted(&value))
            }
            _ => {
                let text = format!("podlab does not model the operator @{letter} for this value");
                return Err(Pause::Fail(text, 1));
            }
        })
    }
}

/// `${x@Q}`
pub(crate) fn quoted(value: &str) -> String {
    if value.contains(char::is_control) {
        // The tab makes `quote` choose `$'…'`, which it does not for a newline alone.
        return escape::quote(&format!("\t{value}")).replacen("\\t", "", 1);
    }
    format!("'{}'", value.replace('\'', "'\\''"))
}
