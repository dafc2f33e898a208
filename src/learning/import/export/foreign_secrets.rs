//! Finds the Secret values that a scenario took from other files, and removes them from any text.
//!
//! It works on text instead of parsed YAML, so it preserves comments, and also covers scripts and
//! files with syntax errors.

use std::cmp::Reverse;
use std::ops::Range;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedSet};
use podlab_model::core::Secret;
use podlab_model::yaml;
use podlab_scenario::Scenario;
use podlab_scenario::format::ScenarioSpec;

use super::Withheld;
use crate::json::{self, text};
use crate::secrets::{SEARCHED_MIN, plain_values};

pub struct ForeignSecrets {
    /// The longest first, because one value may contain another.
    values: Vec<SecretValue>,
}

/// One value as plain text, in base64, and as its manifest has it.
struct SecretValue {
    forms: Vec<Form>,
}

struct Form {
    /// The spellings of each word. YAML may escape a word, and may fold the line between two.
    words: Vec<SortedSet<String>>,
    /// A value such as `1` or `postgres` also occurs by chance, so it only counts after its key.
    required_key: Option<String>,
    replacement: String,
}

impl ForeignSecrets {
    /// Collects the values that are in a `bundled` scenario, but not in its `own_file`. The cluster
    /// adds the Secrets that commands have created from the scenario's files.
    #[must_use]
    pub fn of(bundled: &[&Scenario], own_file: &str, cluster: &Cluster) -> Self {
        let mut objects = Vec::new();
        for scenario in bundled {
            let spec = ScenarioSpec::of(scenario);
            objects.extend(spec.manifests.iter().cloned());
            objects.extend(spec.timeline.iter().flat_map(|entry| &entry.apply).cloned());
            // Most files are not manifests.
            let files =
                scenario.files().iter().filter_map(|(name, text)| yaml::read(name, text).ok());
            objects.extend(
                files
                    .flatten()
                    .map(|document| document.value)
                    .filter(|value| value["kind"] == "Secret"),
            );
        }
        objects.extend(cluster.all::<Secret>().iter().map(|secret| json!(**secret)));

        let names = names_in(&mut objects);
        let mut masked = objects.clone();
        Withheld::take_from(&mut masked);

        let mut values = Vec::new();
        for (secret, masked) in objects.iter().zip(&masked) {
            if secret["kind"] == "Secret" {
                values.extend(SecretValue::all_of(secret, masked, &names));
            }
        }
        values.retain(|value| {
            !value.is_in(own_file) && bundled.iter().any(|scenario| value.is_in(&scenario.text))
        });
        values.stable_sort_by_key(|value| Reverse(value.length()));
        Self { values }
    }

    /// Replaces the values with placeholders, except for those that the text `known` contains.
    #[must_use]
    pub fn remove_from(&self, text: &str, known: &str) -> String {
        let mut text = text.to_owned();
        for value in self.values.iter().filter(|value| !value.is_in(known)) {
            for form in &value.forms {
                text = form.replaced_in(&text);
            }
        }
        text
    }
}

/// Returns the names of objects and images, one on each line.
fn names_in(objects: &mut [Value]) -> String {
    let mut names = String::new();
    for object in objects.iter_mut().filter(|object| object["kind"] != "Secret") {
        json::visit_strings(object, "", &mut |field, text| {
            if matches!(field, "name" | "namespace" | "image") {
                names.extend([text.as_str(), "\n"]);
            }
        });
    }
    names
}

impl SecretValue {
    fn all_of(secret: &Value, masked: &Value, names: &str) -> Vec<Self> {
        let mut values = Vec::new();
        for (key, bytes) in plain_values(secret) {
            let plain = String::from_utf8_lossy(&bytes);
            let placeholder = text(&masked["stringData"][key]);
            if plain.trim() == placeholder.trim() {
                continue;
            }

            let encoded = STANDARD.encode(placeholder);
            let form = |value: &str, replacement: &str| {
                let is_common = value.trim().len() < SEARCHED_MIN || names.contains(value.trim());
                Form {
                    words: value.split_whitespace().map(spellings).collect(),
                    required_key: is_common.then(|| key.clone()),
                    replacement: replacement.trim().to_owned(),
                }
            };
            values.push(Self {
                forms: vec![
                    form(&STANDARD.encode(&bytes), &encoded),
                    form(text(&secret["data"][key]), &encoded),
                    form(&plain, placeholder),
                ],
            });
        }
        values
    }

    fn length(&self) -> usize {
        self.forms[0].words.iter().flatten().map(String::len).sum()
    }

    fn is_in(&self, text: &str) -> bool {
        self.forms.iter().any(|form| !form.places_in(text).is_empty())
    }
}

/// Returns a word as it is, and as it appears between single and double quotes.
fn spellings(word: &str) -> SortedSet<String> {
    let mut all = SortedSet::from_iter([word.to_owned(), word.replace('\'', "''")]);
    for quoted in [json!(word).to_string(), yaml::write(&json!(word))] {
        let inner = quoted.trim_end().strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        all.extend(inner.map(str::to_owned));
    }
    all
}

impl Form {
    fn replaced_in(&self, text: &str) -> String {
        let (mut result, mut done) = (String::new(), 0);
        for place in self.places_in(text) {
            if place.start >= done {
                result.extend([&text[done..place.start], &self.replacement]);
                done = place.end;
            }
        }
        result + &text[done..]
    }

    fn places_in(&self, text: &str) -> Vec<Range<usize>> {
        let mut places = Vec::new();
        for first in self.words.first().into_iter().flatten() {
            for (start, _) in text.match_indices(first) {
                if let Some(rest) = self.strip_from(&text[start..])
                    && self.fits_between(&text[..start], rest)
                {
                    places.push(start..text.len() - rest.len());
                }
            }
        }
        places.stable_sort_by_key(|place| place.start);
        places
    }

    fn strip_from<'t>(&self, mut text: &'t str) -> Option<&'t str> {
        const ESCAPED_BLANKS: [&str; 5] = ["\\n", "\\r", "\\t", "\\ ", "\\\n"];

        for spellings in &self.words {
            loop {
                text = text.trim_start();
                let rests = spellings.iter().filter_map(|word| text.strip_prefix(word));
                if let Some(rest) = rests.min_by_key(|rest| rest.len()) {
                    text = rest;
                    break;
                }
                text = ESCAPED_BLANKS.iter().find_map(|blank| text.strip_prefix(blank))?;
            }
        }
        Some(text)
    }

    fn fits_between(&self, before: &str, after: &str) -> bool {
        let Some(key) = &self.required_key else { return true };
        let name = before
            .trim_end_matches(|sign: char| sign.is_whitespace() || ":=\"'|>-+".contains(sign));
        name.len() < before.len()
            && name.ends_with(key)
            && !after.starts_with(char::is_alphanumeric)
    }
}
