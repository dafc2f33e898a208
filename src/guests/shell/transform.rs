//! bash's rarer parameter operators: `${x@a}` and its like, `${x~~}` and `${x^^pattern}`.
//!
//! Source: bash(1), "Parameter Expansion".

use podlab_guest_common::{escape, pattern};

use crate::ast::{Name, Word};
use crate::expand::{Expander, Pause};

/// The letters of `Operation::Transform`.
pub(crate) const LETTERS: [char; 6] = ['A', 'E', 'K', 'P', 'a', 'k'];

impl Expander<'_, '_> {
    pub(crate) fn with_changed_case(
        &mut self,
        value: &str,
        sign: char,
        is_all: bool,
        pattern: &Word,
    ) -> Result<String, Pause> {
        let pattern = self.pattern(pattern)?;
        let changed = value.chars().enumerate().map(|(index, c)| {
            let text = c.to_string();
            let is_meant =
                (is_all || index == 0) && (pattern.is_empty() || pattern::matches(&pattern, &text));
            match sign {
                _ if !is_meant => text,
                '^' => text.to_uppercase(),
                '~' if c.is_lowercase() => text.to_uppercase(),
                _ => text.to_lowercase(),
            }
        });
        Ok(changed.collect())
    }

    /// `${name@letter}`, for one value of the parameter.
    pub(crate) fn transformed(
        &self,
        name: &Name,
        value: String,
        letter: char,
    ) -> Result<String, Pause> {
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
