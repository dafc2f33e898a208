//! Checks a command that a story shows, as far as its text tells. The app knows which those are.

use podlab_guest_shell::builtin::is_builtin;
use podlab_machine::image::Dialect;
use podlab_model::yaml::Place;

use super::{Finding, Severity, finding, kubectl_typo};
use crate::scenario::Scenario;
use crate::script::{calls_in, layers, meant_program, misspelt_type};

/// What is misspelt in it: a program, or a verb, flag or resource type of kubectl.
#[must_use]
pub fn typo(scenario: &Scenario, command: &str) -> Option<String> {
    calls_in(command).iter().find_map(|call| {
        // A word like `VERB` stands for any.
        let is_known = |word: &&str| {
            word.starts_with('-') || word.contains(|it: char| it.is_ascii_lowercase())
        };
        let words = Vec::from_iter(call.words.iter().map(|it| it.as_deref().filter(is_known)));
        layers(&words).find_map(|words| {
            misspelt_program(scenario, (*words.first()?)?)
                .or_else(|| misspelt_type(scenario, words))
                .or_else(|| kubectl_typo(words))
        })
    })
}

fn misspelt_program(scenario: &Scenario, name: &str) -> Option<String> {
    let meant = meant_program(name)?;
    let is_defined = ["bin/{}", "alias {}=", "{}()"]
        .iter()
        .any(|it| scenario.text.contains(&it.replace("{}", name)));
    let exists =
        is_defined || is_builtin(name, Dialect::Bash) || podlab_kubectl::commands::is_name(name);
    (!exists).then(|| format!("there is no command `{name}`; did you mean {meant}?"))
}

/// A warning about the text at `pointer`, at the place where it has `words`.
#[must_use]
pub fn warning(scenario: &Scenario, pointer: &str, words: &str, message: String) -> Finding {
    let written = scenario.written(pointer);
    let (text, span) = (&written.source.text, written.nearest().value);
    let offset = text.get(span.bytes()).and_then(|value| value.find(words));
    let place = offset.map_or(span.start, |offset| Place::at(text, span.start.offset + offset));

    Finding {
        column: place.column,
        path: finding::path_of(pointer),
        ..Finding::in_file(Severity::Warning, &written.source.file, place.line, message)
    }
}
