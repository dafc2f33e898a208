//! The failures that a scenario offers, and the search among them.

use std::sync::LazyLock;

use podlab_engine::Sort;
use podlab_model::suggest::edit_distance;

use super::plan::PlanError;
use super::spec::{Failure, Protection};
use crate::load::decode_asset;
use crate::scenario::Scenario;
use crate::text::Language;

const SUGGESTIONS: usize = 3;

/// How well a word fits a failure, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    Name,
    Beginning,
    Title,
    Word,
    Typo,
}

/// The file that describes the [`built_in`] failures.
pub const BUILT_IN_TEXT: &str = include_str!("../../../../assets/failures.yaml");

/// Those that come with podlab.
#[must_use]
pub fn built_in() -> &'static [Failure] {
    static ALL: LazyLock<Vec<Failure>> = LazyLock::new(|| decode_asset(BUILT_IN_TEXT));
    &ALL
}

/// The fixes that follow from a cause. Most have no changes, since those depend on the container.
#[derive(serde::Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CauseFixes {
    pub wait: Protection,
    pub exec: Protection,
    pub trap: Protection,
    pub hook_value: Protection,
    pub out_of_service: Protection,
}

#[must_use]
pub fn cause_fixes() -> &'static CauseFixes {
    static ALL: LazyLock<CauseFixes> =
        LazyLock::new(|| decode_asset(include_str!("../../../../assets/fixes.yaml")));
    &ALL
}

/// By group. The scenario's own come first in theirs, and replace podlab's of the same name.
#[must_use]
pub fn all(scenario: &Scenario) -> Vec<&Failure> {
    let own = &scenario.spec().failures;
    let others = built_in().iter().filter(|it| own.iter().all(|own| own.name != it.name));

    let mut failures: Vec<&Failure> = own.iter().chain(others).collect();
    failures.stable_sort_by_key(|failure| failure.group);
    failures
}

/// # Errors
/// When there is none of that name, with the nearest names.
pub fn find<'s>(scenario: &'s Scenario, name: &str) -> Result<&'s Failure, PlanError> {
    let mut failures = all(scenario);
    if let Some(found) = failures.iter().find(|it| it.name.eq_ignore_ascii_case(name)) {
        return Ok(found);
    }

    if let Some(entry) = super::foreign::entry_for(name) {
        return Err(PlanError::ForeignName { name: name.to_owned(), entry });
    }

    let mut nearest = search(&failures, name);
    if nearest.is_empty() {
        // In `bad-image`, the last word says most.
        nearest = name
            .rsplit(['-', '_'])
            .map(|word| search(&failures, word))
            .find(|it| !it.is_empty())
            .unwrap_or_default();
    }
    if nearest.is_empty() {
        let start: String = name.chars().take(40).collect();
        failures.stable_sort_by_key(|failure| edit_distance(&start, &failure.name));
        nearest = failures;
    }
    let nearest = nearest.iter().take(SUGGESTIONS).map(|it| it.name.clone()).collect();
    Err(PlanError::UnknownFailure { name: name.to_owned(), nearest })
}

/// The failures that fit every word of `typed` in any language, best first. A typo is forgiven if
/// nothing fits as it was typed.
#[must_use]
pub fn search<'f>(failures: &[&'f Failure], typed: &str) -> Vec<&'f Failure> {
    let typed = typed.to_lowercase();
    let worst_fit = |failure: &Failure| {
        let mut words = typed.split_whitespace();
        words.try_fold(Fit::Name, |worst, word| Some(worst.max(fit(failure, word)?)))
    };

    let mut found: Vec<_> = failures.iter().filter_map(|it| Some((worst_fit(it)?, *it))).collect();
    found.stable_sort_by_key(|(fit, _)| *fit);
    if found.first().is_some_and(|(best, _)| *best != Fit::Typo) {
        found.retain(|(fit, _)| *fit != Fit::Typo);
    }
    found.into_iter().map(|(_, failure)| failure).collect()
}

/// Whether it fits what was typed only if that has a typo.
#[must_use]
pub fn is_guessed(failure: &Failure, typed: &str) -> bool {
    typed.to_lowercase().split_whitespace().any(|word| fit(failure, word) == Some(Fit::Typo))
}

/// Whether this is its name or its first word.
#[must_use]
pub fn is_named(failure: &Failure, typed: &str) -> bool {
    fit(failure, &typed.trim().to_lowercase()) == Some(Fit::Name)
}

fn fit(failure: &Failure, typed: &str) -> Option<Fit> {
    let words = [&failure.name].into_iter().chain(&failure.words);
    let words: Vec<String> = words.map(|word| word.to_lowercase()).collect();
    let mut main = words.iter().take(2);
    let is_in_title = |language| failure.title.get(language).to_lowercase().contains(typed);
    let is_misspelt = |word: &String| {
        typed.len() > 3 && word.len().abs_diff(typed.len()) < 2 && edit_distance(typed, word) < 2
    };

    if main.clone().any(|word| word == typed) {
        Some(Fit::Name)
    } else if main.any(|word| word.starts_with(typed)) {
        Some(Fit::Beginning)
    } else if Language::ALL.into_iter().any(is_in_title) {
        Some(Fit::Title)
    } else if words.iter().any(|word| word.contains(typed)) {
        Some(Fit::Word)
    } else {
        words.iter().any(is_misspelt).then_some(Fit::Typo)
    }
}
