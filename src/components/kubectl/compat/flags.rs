//! Flags that are declared by strings and read by name.
//!
//! A declaration is an optional shorthand letter, a type sigil, the name, and optionally `=value`,
//! the value implied when none is given. Sigils: `!` bool, `:` string, `#` integer, `~` duration,
//! `+` list, `?` string with an optional value.

use podlab_engine::SimDuration;

use crate::failure::Failure;
use crate::flags::{FlagSpec, Flags, ValueKind, parse_duration};

const SIGILS: [(char, ValueKind); 6] = [
    (':', ValueKind::Text),
    ('?', ValueKind::Text),
    ('!', ValueKind::Switch),
    ('#', ValueKind::Integer),
    ('~', ValueKind::Duration),
    ('+', ValueKind::List),
];

/// Flags that every command knows.
#[deprecated(note = "verbs have typed flags")]
pub const GLOBAL: &[&str] = &[
    "n:namespace",
    "h!help",
    ":context",
    ":cluster",
    ":user",
    ":kubeconfig",
    "s:server",
    ":request-timeout",
    ":as",
    "+as-group",
    ":as-uid",
    ":token",
    "!insecure-skip-tls-verify",
    "v:v",
    "!warnings-as-errors",
];

fn spec(declaration: &'static str) -> Option<FlagSpec> {
    let (sigil, kind) = declaration
        .chars()
        .find_map(|letter| SIGILS.into_iter().find(|(sigil, _)| *sigil == letter))?;
    let (shorthand, rest) = declaration.split_once(sigil)?;
    let (name, implied) = rest.split_once('=').unwrap_or((rest, ""));
    let implied = (sigil == '?').then_some(implied);
    Some(FlagSpec::new(name, shorthand.chars().next(), implied).of_kind(kind))
}

/// The text is never freed.
pub(super) fn declaration(spec: &FlagSpec) -> &'static str {
    let shorthand = String::from_iter(spec.shorthand);
    let (sigil, _) =
        SIGILS.iter().find(|(_, kind)| *kind == spec.kind).expect("every kind has a sigil");
    match (spec.kind, spec.implied) {
        (ValueKind::Text, Some(implied)) => format!("{shorthand}?{}={implied}", spec.name).leak(),
        _ => format!("{shorthand}{sigil}{}", spec.name).leak(),
    }
}

impl Flags {
    /// Parses the arguments of `command`, which accepts the flags in `known` and the global ones.
    ///
    /// # Errors
    /// For unknown flags, missing values and values of the wrong type.
    #[deprecated(note = "verbs have typed flags")]
    pub fn parse(
        command: &str,
        known: &'static [&'static str],
        words: &[String],
    ) -> Result<Self, Failure> {
        let declared: Vec<FlagSpec> =
            known.iter().chain(GLOBAL).copied().filter_map(spec).collect();
        Self::from_words(command, &declared, words)
    }

    /// Removes a flag, for commands that give it a different meaning.
    #[deprecated(note = "verbs have typed flags")]
    pub fn remove(&mut self, name: &str) {
        self.given.retain(|given| !given.name.is(name));
    }

    /// Whether the flag was given.
    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn has(&self, name: &str) -> bool {
        self.text(name).is_some()
    }

    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn is_true(&self, name: &str) -> bool {
        self.text(name).is_some_and(|value| matches!(value, "true" | "1" | "t" | "T" | "True"))
    }

    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn is_true_or_unset(&self, name: &str) -> bool {
        !self.has(name) || self.is_true(name)
    }

    /// The last value given.
    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn text(&self, name: &str) -> Option<&str> {
        self.all(name).last().map(String::as_str)
    }

    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn text_or_empty(&self, name: &str) -> &str {
        self.text(name).unwrap_or_default()
    }

    /// All values given.
    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn all(&self, name: &str) -> &[String] {
        self.given.iter().find(|given| given.name.is(name)).map_or(&[], |given| &given.values)
    }

    /// All values given, split at commas.
    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn list(&self, name: &str) -> Vec<&str> {
        self.all(name)
            .iter()
            .flat_map(|value| value.split(','))
            .filter(|part| !part.is_empty())
            .collect()
    }

    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn number(&self, name: &str) -> Option<i64> {
        self.text(name)?.parse().ok()
    }

    #[must_use]
    #[deprecated(note = "verbs have typed flags")]
    pub fn duration(&self, name: &str) -> Option<SimDuration> {
        parse_duration(self.text(name)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_are_still_declared_by_strings_and_read_by_name() {
        let delete = crate::commands::all().find(|command| command.path == "delete").unwrap();
        assert_eq!(delete.flags, crate::verbs::delete::FLAGS);

        let line = "pods -Ao name -nshop --grace-period=3 --dry-run -f a,b -f=c --timeout 1m30s";
        let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        let flags = Flags::parse("delete", delete.flags, &words).unwrap();
        assert!(flags.is_true("all-namespaces"));
        assert_eq!(flags.text("output"), Some("name"));
        assert_eq!(flags.text("namespace"), Some("shop"));
        assert_eq!(flags.number("grace-period"), Some(3));
        assert_eq!(flags.text("dry-run"), Some("unchanged"));
        assert_eq!(flags.list("filename"), ["a", "b", "c"]);
        assert_eq!(flags.duration("timeout"), Some(SimDuration::from_secs(90)));
    }
}
