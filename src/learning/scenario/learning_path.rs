//! Other ways through the lessons than by track: by history, and by the domains of a certificate.

use std::sync::LazyLock;

use serde::Deserialize;

use super::load::decode_asset;
use super::scenario::Scenario;
use super::text::Text;

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LearningPath {
    pub name: String,
    pub title: Text,
    /// In percent; only paths to a certificate have one, and with it an exam.
    pub pass_mark: Option<u32>,
    pub sections: Vec<Section>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    pub title: Text,
    #[serde(default)]
    pub about: Text,
    /// The domain's share of the exam, in percent.
    pub weight: Option<u32>,
    /// The domain as the `maps` of scenarios spell it; these are beginnings.
    #[serde(default)]
    pub maps: Vec<String>,
    #[serde(default)]
    pub lessons: Vec<String>,
}

#[must_use]
pub fn all() -> &'static [LearningPath] {
    static PATHS: LazyLock<Vec<LearningPath>> =
        LazyLock::new(|| decode_asset(include_str!("../../../assets/paths.yaml")));
    &PATHS
}

impl Section {
    #[must_use]
    pub fn is_mapped_by(&self, maps: &[String]) -> bool {
        maps.iter().any(|map| self.has_map(map))
    }

    #[must_use]
    pub fn has_map(&self, map: &str) -> bool {
        self.maps.iter().any(|start| map.starts_with(start))
    }

    #[must_use]
    pub fn contains(&self, scenario: &Scenario) -> bool {
        self.is_mapped_by(&scenario.spec().maps)
            || self.lessons.iter().any(|name| name == scenario.name())
    }
}
