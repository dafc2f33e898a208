//! The small size of a large scenario, for tests, classes and phones.
//!
//! It is a scenario of its own, with its own text. An attempt brings its text, so it replays in the
//! size in which it was played.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use podlab_model::yaml;

use super::language_tag::translation;
use super::load::{LoadError, read_derived};
use super::load_failure::{Flaw, LoadFailure};
use super::notes::text_with_notes;
use super::scenario::Scenario;
use super::text::Text;

/// How large a scenario is played, if it has two sizes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Size {
    #[default]
    Full,
    Small,
}

/// How the small size differs from the scenario as it is written.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SmallSize {
    /// Stands before the text of the first step, to say what is smaller than the texts tell.
    #[serde(default)]
    say: Text,
    /// New values, by their JSON pointer below `spec`, such as `/cluster/hall/rows`.
    set: BTreeMap<String, Value>,
    /// Made on first use.
    #[serde(skip)]
    scenario: OnceLock<Result<Arc<Scenario>, LoadError>>,
}

impl SmallSize {
    /// The first pointer that leads to no value of `spec`.
    pub(super) fn flaw(&self, spec: &Value) -> Option<Flaw> {
        let is_wrong = |pointer: &&String| {
            // These two fields make other scenarios of this one, and are no part of those.
            matches!(pointer.split('/').nth(1), None | Some("small" | "vary"))
                || spec.pointer(pointer).is_none()
        };
        let pointer = self.set.keys().find(is_wrong)?;

        let key = pointer.replace('~', "~0").replace('/', "~1");
        Some(Flaw {
            pointer: format!("/spec/small/set/{key}"),
            message: format!("spec has no value at \"{pointer}\""),
            hint: Some("name a value that is written, such as /manifests/0/spec/replicas".into()),
        })
    }

    fn apply(&self, spec: &mut Value) {
        // Backwards, so that no pointer leads into a value that was replaced before.
        for (pointer, value) in self.set.iter().rev() {
            spec.pointer_mut(pointer).expect("the loader has checked it").clone_from(value);
        }

        match spec.pointer_mut("/steps/0/say") {
            Some(Value::String(text)) => self.prepend("en", text),
            Some(Value::Object(translations)) => {
                for (tag, translation) in translations {
                    if let Value::String(text) = translation {
                        self.prepend(tag, text);
                    }
                }
            }
            _ => {}
        }
    }

    fn prepend(&self, tag: &str, text: &mut String) {
        if !self.say.is_empty() {
            *text = format!("{}\n\n{text}", translation(&self.say, tag).1.trim_end());
        }
    }

    /// The scenario that `full`, which this belongs to, is in its small size.
    pub(super) fn of(&self, full: &Scenario) -> Result<Arc<Scenario>, LoadError> {
        self.scenario.get_or_init(|| self.derive_from(full).map(Arc::new)).clone()
    }

    fn derive_from(&self, full: &Scenario) -> Result<Scenario, LoadError> {
        let mut documents =
            yaml::read(&full.source, text_with_notes(full)).expect("it was read before");
        let mut document = documents.swap_remove(0).value;

        let spec = &mut document["spec"];
        spec.as_object_mut().expect("it was decoded before").remove("small");
        self.apply(spec);

        let mut small = read_derived(&full.source, &yaml::write(&document))
            .map_err(|error| in_small_size(full, error))?;
        small.ignored_files.clone_from(&full.ignored_files);
        Ok(small)
    }
}

/// The text of the small size is in no file, so an error in it is shown at `spec.small`.
pub(super) fn in_small_size(full: &Scenario, error: LoadError) -> LoadError {
    let location = full.location("/spec/small");
    let message = format!("in the small size, {}: {}", error.path, error.message);
    LoadFailure::at(location.file, location.place, "spec.small", message, error.hint).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Language, load};

    fn hall(set: &str) -> Result<Arc<Scenario>, LoadError> {
        let text = format!(
            "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: big}}
spec:
  title: Big
  cluster: {{hall: {{rows: 10}}}}
  steps: [{{say: {{en: Look., zh-Hans: 看。}}, goal: {{title: All, expr: 'true'}}}}]
  small:
    say: {{en: It is small., zh-Hans: 很小。}}
    set: {set}
"
        );
        load("big.yaml", &text).map(Arc::new)
    }

    #[test]
    fn the_small_size_has_other_values_and_says_so() {
        let full = hall("{/cluster/hall/rows: 2}").unwrap();
        let small = full.in_size(Size::Small).unwrap();

        let rows = |scenario: &Scenario| scenario.spec().cluster.hall.as_ref().unwrap().rows;
        assert_eq!((rows(&full.in_size(Size::Full).unwrap()), rows(&small)), (10, 2));
        assert_eq!(small.spec().steps[0].say.get(Language::English), "It is small.\n\nLook.");
        assert_eq!(small.spec().steps[0].say.get(Language::SimplifiedChinese), "很小。\n\n看。");

        // An attempt keeps only the text.
        assert_eq!(rows(&load("attempt", &small.text).unwrap()), 2);
    }

    #[test]
    fn a_pointer_that_leads_nowhere_is_refused() {
        let error = hall("{/cluster/hall/row: 2}").unwrap_err();
        assert_eq!(error.line, 10);
        assert_eq!(error.message, "spec has no value at \"/cluster/hall/row\"");
    }

    #[test]
    fn a_wrong_value_or_goal_of_the_small_size_is_refused() {
        for set in ["{/cluster/hall/rows: many}", "{/steps/0/goal/expr: '1 +'}"] {
            let error = hall(set).unwrap_err();
            assert_eq!(error.path, "spec.small");
            assert!(error.message.starts_with("in the small size, "), "{error}");
        }
    }
}
