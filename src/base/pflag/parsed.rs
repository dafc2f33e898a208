//! The flags and the positional arguments of a command line.

use crate::{Error, FlagSpec, Name};

#[derive(Clone, Debug, Default)]
pub struct Parsed {
    /// In the order in which each first appears.
    pub given: Vec<GivenFlag>,
    /// Positional arguments.
    pub args: Vec<String>,
    /// The number of positional arguments before `--`.
    pub dash: Option<usize>,
}

#[derive(Clone, Debug)]
pub struct GivenFlag {
    pub name: Name,
    pub is_ignored: bool,
    /// As they were typed, one for each time that the flag appears.
    pub values: Vec<String>,
    /// The value that counts unless the flag is a list: the last one, in its canonical form.
    pub value: String,
}

impl Parsed {
    /// Gives a flag one more value, as if it stood at the end of the line.
    ///
    /// # Errors
    /// For a value of the wrong type.
    pub fn set(&mut self, flag: &FlagSpec, typed: &str) -> Result<(), Error> {
        let value = flag.kind.canonical(typed).map_err(|why| Error::invalid(flag, typed, &why))?;

        if let Some(given) = self.given.iter_mut().find(|given| given.name == flag.name) {
            given.values.push(typed.to_owned());
            given.value = value;
        } else {
            let FlagSpec { name, is_ignored, .. } = *flag;
            self.given.push(GivenFlag { name, is_ignored, values: vec![typed.to_owned()], value });
        }
        Ok(())
    }

    /// Replaces the value that counts. What was typed is kept.
    pub fn resolve(&mut self, flag: &FlagSpec, value: &str) {
        if let Some(given) = self.given.iter_mut().find(|given| given.name == flag.name) {
            value.clone_into(&mut given.value);
        }
    }

    /// The same line without these flags.
    #[must_use]
    pub fn without(&self, specs: &[FlagSpec]) -> Self {
        let mut rest = self.clone();
        rest.given.retain(|given| specs.iter().all(|spec| spec.name != given.name));
        rest
    }

    /// A flag by its spelling, for those that a table names. Other flags are fields of a struct.
    #[must_use]
    pub fn get(&self, spelling: &str) -> Option<&GivenFlag> {
        self.given.iter().find(|given| given.name.is(spelling))
    }
}

impl GivenFlag {
    /// The values split at commas, like pflag's `StringSlice`.
    #[must_use]
    pub fn split(&self) -> Vec<&str> {
        split_at_commas(&self.values)
    }
}

/// pflag reads a value as a line of CSV, so a part in double quotes may have commas.
pub(crate) fn split_at_commas(values: &[String]) -> Vec<&str> {
    let mut parts = Vec::new();
    for value in values {
        // An empty value has no parts, but a comma at either end makes an empty one.
        let mut next = Some(value.as_str()).filter(|value| !value.is_empty());
        while let Some(rest) = next {
            let quoted = rest.strip_prefix('"').and_then(|inner| {
                cut(inner, "\",").or_else(|| Some((inner.strip_suffix('"')?, None)))
            });
            let (part, after) = quoted.or_else(|| cut(rest, ",")).unwrap_or((rest, None));
            parts.push(part);
            next = after;
        }
    }
    parts
}

fn cut<'t>(text: &'t str, separator: &str) -> Option<(&'t str, Option<&'t str>)> {
    text.split_once(separator).map(|(part, after)| (part, Some(after)))
}

/// What structs of flags are filled from: a [`Parsed`], or a program's own type with its parts.
pub trait Line {
    fn given(&self) -> &[GivenFlag];

    /// The positional arguments, and how many of them stand before `--`.
    fn args(&self) -> (&[String], Option<usize>);
}

impl Line for Parsed {
    fn given(&self) -> &[GivenFlag] {
        &self.given
    }

    fn args(&self) -> (&[String], Option<usize>) {
        (&self.args, self.dash)
    }
}
