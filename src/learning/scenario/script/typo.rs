//! Tells a slip of the author from a name that podlab merely does not know.

use podlab_guest_common::missing_tools::advice_for_missing;
use podlab_model::{Kind, suggest};

use super::reader::PROGRAMS;
use crate::scenario::Scenario;

/// Some real name is one edit away from nearly every shorter word.
const LETTERS_MIN: usize = 4;
/// The verbs of kubectl whose first argument is a resource type.
const VERBS_WITH_TYPE: [&str; 9] =
    ["get", "describe", "delete", "edit", "explain", "label", "annotate", "patch", "scale"];

/// The name that `word` misses by one edit. Real names that differ in their first letter, like
/// `gawk` and `awk`, are too common for that to count.
pub(crate) fn meant_among<'n>(
    word: &str,
    names: impl IntoIterator<Item = &'n str>,
) -> Option<&'n str> {
    let first = word.chars().next().filter(|_| word.len() >= LETTERS_MIN)?;
    let close = suggest::closest(word, names.into_iter().filter(|name| name.starts_with(first)))?;
    (suggest::edit_distance(word, close) == 1).then_some(close)
}

/// The program that is meant by the name of a command that does not exist.
#[must_use]
pub fn meant_program(name: &str) -> Option<&'static str> {
    let is_real = advice_for_missing(name).is_some();
    meant_among(name, PROGRAMS.iter().map(String::as_str)).filter(|_| !is_real)
}

/// The message for a command like `kubectl get podz`.
pub(crate) fn misspelt_type(scenario: &Scenario, words: &[Option<&str>]) -> Option<String> {
    let [Some("kubectl" | "k"), arguments @ ..] = words else { return None };
    let verb =
        arguments.iter().position(|it| it.is_some_and(|it| VERBS_WITH_TYPE.contains(&it)))?;
    let word = (*arguments.get(verb + 1)?)?.split('/').next()?;

    // A CustomResourceDefinition of the scenario may have such a name.
    let is_defined = scenario.text.contains(&format!(": {word}"));
    let meant = meant_resource(word).filter(|_| !is_defined)?;
    Some(format!("Kubernetes has no resource type \"{word}\"; did you mean {meant}?"))
}

/// The resource type that is meant by a word of kubectl's command line, if it is none itself.
fn meant_resource(word: &str) -> Option<&'static str> {
    let names = Kind::all().flat_map(|kind| [kind.plural(), kind.info().singular]);
    meant_among(word, names).filter(|_| Kind::from_word(word).is_none())
}
