//! The texts of the app in three languages, from `assets/locales/*.ftl` (Fluent).

use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{Message, TEXTS, Texts, Value};
use podlab_scenario::{Language, LanguageTag, Text};
use unic_langid::LanguageIdentifier;

const ENGLISH: &str = concat!(
    include_str!("../../../assets/locales/en.ftl"),
    include_str!("../../../assets/locales/dashboard/en.ftl"),
    include_str!("../../../assets/locales/status/en.ftl"),
);
const TRADITIONAL_CHINESE: &str = concat!(
    include_str!("../../../assets/locales/zh-Hant.ftl"),
    include_str!("../../../assets/locales/dashboard/zh-Hant.ftl"),
    include_str!("../../../assets/locales/status/zh-Hant.ftl"),
);
const SIMPLIFIED_CHINESE: &str = concat!(
    include_str!("../../../assets/locales/zh-Hans.ftl"),
    include_str!("../../../assets/locales/dashboard/zh-Hans.ftl"),
    include_str!("../../../assets/locales/status/zh-Hans.ftl"),
);

type Bundle = FluentBundle<FluentResource>;
/// Each is parsed once, when it is first needed.
type ByLanguage = [OnceLock<Bundle>; Language::ALL.len()];

static WORDS: ByLanguage = [const { OnceLock::new() }; _];
/// Those of *why* and of the lab.
static FINDINGS: ByLanguage = [const { OnceLock::new() }; _];

/// The texts of one language; missing ones are in English.
pub struct Locale {
    language: Language,
    /// The language in which lessons are read while podlab's own words are English.
    pub(crate) preferred: LanguageTag,
    bundles: Vec<&'static Bundle>,
    /// A text that tells which key to press may have a wording for a web page, as `ID-on-page`.
    pub(crate) speaks_of_buttons: bool,
}

impl Locale {
    #[must_use]
    pub fn new(language: Language) -> Self {
        let words = |language: Language| {
            WORDS[language as usize].get_or_init(|| bundle(language, &[source(language)]))
        };
        let mut bundles = vec![words(language)];
        if language != Language::English {
            bundles.push(words(Language::English));
        }
        let preferred = LanguageTag::default();
        Self { language, preferred, bundles, speaks_of_buttons: false }
    }

    #[must_use]
    pub fn language(&self) -> Language {
        self.language
    }

    /// The text of `id`; the id itself when there is none, which a test rules out.
    #[must_use]
    pub fn text(&self, id: &str) -> String {
        self.format(id, None)
    }

    #[must_use]
    pub fn has(&self, id: &str) -> bool {
        self.bundles.iter().any(|bundle| bundle.has_message(id))
    }

    /// The text of `id` with values in it.
    #[must_use]
    pub fn with(&self, id: &str, values: &[(&'static str, FluentValue<'_>)]) -> String {
        let mut args = FluentArgs::new();
        for (name, value) in values {
            args.set(*name, value.clone());
        }
        self.format(id, Some(&args))
    }

    /// A finding of a diagnosis, or the advice of a remedy.
    #[must_use]
    pub fn finding(&self, message: &Message) -> String {
        let mut args = FluentArgs::new();
        for (name, value) in &message.values {
            match value {
                Value::Text(text) => args.set(*name, text.as_str()),
                Value::Number(number) => args.set(*name, *number),
            }
        }

        let language = self.language;
        let bundle = FINDINGS[language as usize]
            .get_or_init(|| bundle(language, &finding_sources(language)));
        let pattern = bundle.get_message(message.id).and_then(|message| message.value());
        let pattern = pattern.expect("each examiner tests that its findings have texts");
        bundle.format_pattern(pattern, Some(&args), &mut Vec::new()).into_owned()
    }

    fn format(&self, id: &str, args: Option<&FluentArgs<'_>>) -> String {
        let on_page =
            self.speaks_of_buttons.then(|| format!("{id}-on-page")).filter(|id| self.has(id));
        let id = on_page.as_deref().unwrap_or(id);

        for bundle in &self.bundles {
            if let Some(pattern) = bundle.get_message(id).and_then(|message| message.value()) {
                // A text with an error is shown as far as possible; a test finds such errors.
                return bundle.format_pattern(pattern, args, &mut Vec::new()).into_owned();
            }
        }

        debug_assert!(false, "there is no text \"{id}\"");
        id.to_owned()
    }

    pub fn in_language(&self, language: Language) -> Self {
        Self {
            speaks_of_buttons: self.speaks_of_buttons,
            preferred: self.preferred,
            ..Self::new(language)
        }
    }

    /// The language in which the learner wants to read lessons.
    pub fn tag(&self) -> LanguageTag {
        if self.language == Language::English { self.preferred } else { self.language.into() }
    }

    /// An author's text, which may be written in any language.
    pub fn read<'t>(&self, text: &'t Text) -> &'t str {
        self.tag().read(text)
    }

    /// The language after this one, for a key that goes through all of them.
    pub fn next_language(&self) -> Language {
        let all = Language::ALL;
        let here = all.iter().position(|language| *language == self.language).unwrap_or(0);
        all[(here + 1) % all.len()]
    }

    /// The same for values that are all text.
    pub fn sentence(&self, id: &str, values: &[(&'static str, &str)]) -> String {
        let values: Vec<_> = values.iter().map(|&(name, value)| (name, value.into())).collect();
        self.with(id, &values)
    }

    /// Sets the language in which lessons are read while podlab's own words are English.
    pub fn prefer(&mut self, tag: LanguageTag) {
        self.preferred = tag;
    }

    /// Chooses between the wordings for a web page and those for a terminal.
    pub fn speak_of_buttons(&mut self, speaks_of_buttons: bool) {
        self.speaks_of_buttons = speaks_of_buttons;
    }
}

/// `83:05`
#[must_use]
pub fn minutes_and_seconds(span: SimDuration) -> String {
    format!("{}:{:02}", span.as_secs() / 60, span.as_secs() % 60)
}

/// The texts of all languages, as they are written.
pub(crate) fn catalogues() -> impl Iterator<Item = &'static str> {
    let languages = [Language::English, Language::TraditionalChinese, Language::SimplifiedChinese];
    languages
        .into_iter()
        .flat_map(|language| [vec![source(language)], finding_sources(language)].concat())
}

fn source(language: Language) -> &'static str {
    match language {
        Language::English => ENGLISH,
        Language::TraditionalChinese => TRADITIONAL_CHINESE,
        Language::SimplifiedChinese => SIMPLIFIED_CHINESE,
    }
}

fn finding_sources(language: Language) -> Vec<&'static str> {
    let sources =
        TEXTS.iter().chain([&podlab_lab::TEXTS, &SLIP_NOTES]).map(|texts| match language {
            Language::English => texts.english,
            Language::TraditionalChinese => texts.traditional_chinese,
            Language::SimplifiedChinese => texts.simplified_chinese,
        });
    sources.collect()
}

fn bundle(language: Language, sources: &[&str]) -> Bundle {
    let identifier: LanguageIdentifier =
        language.tag().parse().expect("the tags of podlab are valid");
    let mut bundle = FluentBundle::new_concurrent(vec![identifier]);
    // Terminals would show the Unicode isolation marks.
    bundle.set_use_isolating(false);

    for source in sources {
        let resource =
            FluentResource::try_new((*source).to_owned()).unwrap_or_else(|(resource, _)| resource);
        bundle.add_resource_overriding(resource);
    }
    bundle
}

pub(crate) const SLIP_NOTES: Texts = Texts {
    english: include_str!("../../../assets/locales/notes/en.ftl"),
    traditional_chinese: include_str!("../../../assets/locales/notes/zh-Hant.ftl"),
    simplified_chinese: include_str!("../../../assets/locales/notes/zh-Hans.ftl"),
};

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_engine::SortedSet;

    fn ids(language: Language) -> SortedSet<&'static str> {
        let is_id = |line: &&str| line.starts_with(|first: char| first.is_ascii_lowercase());
        source(language).lines().filter(is_id).filter_map(|line| line.split(" =").next()).collect()
    }

    #[test]
    fn every_text_exists_in_every_language() {
        for language in [Language::TraditionalChinese, Language::SimplifiedChinese] {
            let english = ids(Language::English);
            let translated = ids(language);
            let missing: Vec<_> = english
                .difference(&translated)
                .chain(translated.difference(&english))
                .copied()
                .collect();
            assert_eq!(missing, Vec::<&str>::new(), "{language}");
        }
    }

    #[test]
    fn no_text_is_defined_twice() {
        for language in Language::ALL {
            let resource = FluentResource::try_new(source(language).to_owned()).unwrap();
            assert_eq!(
                FluentBundle::new_concurrent(Vec::new()).add_resource(resource),
                Ok(()),
                "{language}"
            );
        }
    }

    #[test]
    fn every_file_is_without_faults() {
        for language in Language::ALL {
            assert!(FluentResource::try_new(source(language).to_owned()).is_ok(), "{language}");
        }
    }
}
