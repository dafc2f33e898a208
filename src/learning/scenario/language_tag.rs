//! The tag of any language in which a lesson can be written, such as `de` or `pt-BR`.
//!
//! podlab's own words exist only in the three of [`Language`].

use std::fmt;

use podlab_model::suggest;

use crate::text::{Language, Text};

const CODES: &str = include_str!("language_codes.txt");
/// That of `yue-Hant-419`.
const LENGTH_MAX: usize = 12;
/// The codes of countries that are often written for their languages.
const COUNTRIES: [(&str, &str); 7] = [
    ("cn", "zh-Hans"),
    ("cz", "cs"),
    ("dk", "da"),
    ("gr", "el"),
    ("jp", "ja"),
    ("ua", "uk"),
    ("vn", "vi"),
];

/// A language, perhaps with a script and a region, spelt as BCP 47 recommends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct LanguageTag {
    /// ASCII, filled up with zeros.
    bytes: [u8; LENGTH_MAX],
}

impl LanguageTag {
    /// For JSON Schema: the form of a tag.
    pub(crate) const PATTERN: &str = "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?$";

    /// The tag, if it is spelt exactly.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        Self::of_locale(text).filter(|tag| tag.as_str() == text)
    }

    /// The tag that a locale stands for, in any spelling: `de_CH.UTF-8`, `pt-br`, `zh-TW`. `C` has
    /// none.
    #[must_use]
    pub fn of_locale(locale: &str) -> Option<Self> {
        // Nearly every text of a lesson has this key, which needs no search of the codes.
        if locale == "en" {
            return Some(Language::English.into());
        }

        let name = locale.split(['.', '@']).next()?.to_ascii_lowercase();
        let mut parts = name.split(['-', '_']).peekable();
        let code = parts.next()?;
        if code == "zh" {
            return Some(Language::from_tag(&name).into());
        }
        let mut tag = codes().map(|(own, _)| own).find(|own| *own == code)?.to_owned();

        let is_letters = |part: &str, count: usize| {
            part.len() == count && part.bytes().all(|byte| byte.is_ascii_lowercase())
        };
        let is_number = |part: &str| part.len() == 3 && part.bytes().all(|it| it.is_ascii_digit());
        if let Some(script) = parts.next_if(|part| is_letters(part, 4)) {
            tag += &format!("-{}{}", script[..1].to_ascii_uppercase(), &script[1..]);
        }
        if let Some(region) = parts.next_if(|part| is_letters(part, 2) || is_number(part)) {
            tag += &format!("-{}", region.to_ascii_uppercase());
        }
        Some(Self::new(&tag))
    }

    /// The tag that was probably meant by one that is misspelt: `zh-hant`, `eng`, `German`, `jp`.
    #[must_use]
    pub fn meant_by(text: &str) -> Option<Self> {
        let own_tags = Language::ALL.map(Language::tag);
        let lowered = text.to_ascii_lowercase();
        let misspelt_chinese = suggest::closest(text, own_tags[1..].iter().copied());
        let country = COUNTRIES.iter().find(|(country, _)| *country == lowered);

        // The name of a language mostly begins with one of its longer codes.
        let start = lowered.get(..3).filter(|_| lowered.bytes().all(|it| it.is_ascii_lowercase()));
        let by_longer_code = start
            .and_then(|start| codes().find(|(_, others)| others.split('=').any(|it| it == start)));

        let meant = country.map(|(_, tag)| *tag).or(by_longer_code.map(|(own, _)| own));
        match Self::of_locale(text) {
            // `zh-Hnat` names no script, and would pass for Simplified Chinese.
            Some(tag) if text.len() < own_tags[1].len() => Some(tag),
            tag => misspelt_chinese.map(Self::new).or(tag).or(meant.and_then(Self::of_locale)),
        }
    }

    fn new(tag: &str) -> Self {
        let mut bytes = [0; LENGTH_MAX];
        bytes[..tag.len()].copy_from_slice(tag.as_bytes());
        Self { bytes }
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        str::from_utf8(&self.bytes).expect("a tag is ASCII").trim_end_matches('\0')
    }

    /// The language of podlab's own words for a reader of this one.
    #[must_use]
    pub fn own_words(self) -> Language {
        Language::from_tag(self.as_str())
    }

    /// The text in this language, or else in the one that serves its reader best.
    #[must_use]
    pub fn read(self, text: &Text) -> &str {
        translation(text, self.as_str()).1
    }

    /// The language in which [`Self::read`] gives the text.
    #[must_use]
    pub fn shown(self, text: &Text) -> Self {
        Self::parse(translation(text, self.as_str()).0).unwrap_or_default()
    }
}

impl Default for LanguageTag {
    fn default() -> Self {
        Language::English.into()
    }
}

impl From<Language> for LanguageTag {
    fn from(language: Language) -> Self {
        Self::new(language.tag())
    }
}

impl fmt::Display for LanguageTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for LanguageTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Each language's code, and its other codes with `=` between them.
fn codes() -> impl Iterator<Item = (&'static str, &'static str)> {
    let entries =
        CODES.lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace);
    entries.map(|entry| entry.split_once('=').unwrap_or((entry, "")))
}

/// The tag and the wording that a reader of `wanted` gets: that language, then the same language
/// of another region or script, then English, then the first that there is.
pub(crate) fn translation<'t>(text: &'t Text, wanted: &str) -> (&'t str, &'t str) {
    let texts = match text {
        Text::Empty => return ("en", ""),
        Text::Plain(text) => return ("en", text),
        Text::ByLanguage(texts) => texts,
    };

    let related = |tag: &str| texts.iter().find(|(other, _)| code_of(other) == code_of(tag));
    let found = texts.get_key_value(wanted).or_else(|| related(wanted)).or_else(|| related("en"));
    found
        .or(texts.first_key_value())
        .map_or(("en", ""), |(tag, text)| (tag.as_str(), text.as_str()))
}

fn code_of(tag: &str) -> &str {
    tag.split_once('-').map_or(tag, |(code, _)| code)
}
