//! A text in several languages, as scenarios write it: `{en: …, de: …}` or just a string.

use std::collections::BTreeMap;
use std::fmt;

use podlab_engine::SortedMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::language_tag::{LanguageTag, translation};

/// The languages that podlab speaks.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
pub enum Language {
    /// English.
    #[default]
    #[serde(rename = "en")]
    English,
    /// Traditional Chinese.
    #[serde(rename = "zh-Hant")]
    TraditionalChinese,
    /// Simplified Chinese.
    #[serde(rename = "zh-Hans")]
    SimplifiedChinese,
}

impl Language {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::English, Self::TraditionalChinese, Self::SimplifiedChinese];

    /// `en`, `zh-Hant`, `zh-Hans`.
    #[must_use]
    pub fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::TraditionalChinese => "zh-Hant",
            Self::SimplifiedChinese => "zh-Hans",
        }
    }

    /// The language that a tag or a POSIX locale names: `zh-TW`, `zh_HK.UTF-8`, `zh`, `en_GB`;
    /// English for any other.
    #[must_use]
    pub fn from_tag(tag: &str) -> Self {
        let tag = tag.to_ascii_lowercase().replace('_', "-");
        if !tag.starts_with("zh") {
            return Self::English;
        }

        // The region tells the script only where the tag does not name one, as `zh-Hans-HK` does.
        let traditional = !tag.contains("hans")
            && ["hant", "tw", "hk", "mo"].iter().any(|part| tag.contains(part));
        if traditional { Self::TraditionalChinese } else { Self::SimplifiedChinese }
    }
}

impl fmt::Display for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.tag())
    }
}

/// A text in one or more languages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum Text {
    /// None.
    #[default]
    #[serde(skip)]
    Empty,
    /// In the language of the lesson's title.
    Plain(String),
    /// By language tag.
    ByLanguage(#[schemars(schema_with = "languages_schema")] BTreeMap<String, String>),
}

fn languages_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let texts = SortedMap::from(
        Language::ALL.map(|language| (language.tag(), serde_json::json!({"type": "string"}))),
    );
    schemars::json_schema!({"type": "object", "properties": texts, "minProperties": 1,
        "patternProperties": {(LanguageTag::PATTERN): {"type": "string"}}, "additionalProperties": false})
}

impl Text {
    /// The text in `language`; Traditional and Simplified Chinese stand in for each other, English
    /// for both, and any other language for English.
    #[must_use]
    pub fn get(&self, language: Language) -> &str {
        translation(self, language.tag()).1
    }

    /// Whether the text exists in `language` itself.
    #[must_use]
    pub fn has(&self, language: Language) -> bool {
        match self {
            Self::Empty => false,
            Self::Plain(_) => language == Language::English,
            Self::ByLanguage(texts) => texts.contains_key(language.tag()),
        }
    }

    /// Whether there is no text at all.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        matches!(self, Self::Empty)
    }

    /// The same text, changed in every language.
    #[must_use]
    pub fn map(&self, change: impl Fn(&str) -> String) -> Self {
        match self {
            Self::Empty => Self::Empty,
            Self::Plain(text) => Self::Plain(change(text)),
            Self::ByLanguage(texts) => Self::ByLanguage(
                texts.iter().map(|(tag, text)| (tag.clone(), change(text))).collect(),
            ),
        }
    }

    /// The tags of the languages in which it is written.
    #[must_use]
    pub(crate) fn tags(&self) -> Vec<&str> {
        match self {
            Self::Empty => Vec::new(),
            Self::Plain(_) => vec!["en"],
            Self::ByLanguage(texts) => texts.keys().map(String::as_str).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_falls_back_to_what_can_be_read() {
        let text: Text =
            podlab_model::from_value(serde_json::json!({"en": "node", "zh-Hant": "節點"})).unwrap();
        assert_eq!(text.get(Language::SimplifiedChinese), "節點");
        assert_eq!(text.get(Language::English), "node");
        assert!(!text.has(Language::SimplifiedChinese));
    }

    #[test]
    fn locales_name_a_language() {
        let language = |tag| Language::from_tag(tag);
        assert_eq!(language("zh_TW.UTF-8"), Language::TraditionalChinese);
        assert_eq!(language("zh-CN"), Language::SimplifiedChinese);
        assert_eq!(language("C.UTF-8"), Language::English);
    }

    #[test]
    fn the_script_of_a_tag_wins_over_its_region() {
        assert_eq!(Language::from_tag("zh-Hans-HK"), Language::SimplifiedChinese);
        assert_eq!(Language::from_tag("zh-Hant-CN"), Language::TraditionalChinese);
    }
}
