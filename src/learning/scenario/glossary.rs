//! The reference inside podlab: a short entry for each term of Kubernetes, in `assets/reference`.

use std::ops::Range;
use std::sync::LazyLock;

use serde::Deserialize;

use podlab_engine::{Sort, SortedMap};
use podlab_model::{Kind, suggest};

use super::course::file::CourseFile;
use super::text::{Language, Text};

/// How many entries are offered for a word that has none of its own.
const OFFERS_MAX: usize = 5;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    pub title: Text,
    pub entries: Vec<Entry>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    pub name: String,
    pub title: Text,
    /// The words of any language that lead here from a story.
    #[serde(default)]
    pub terms: Vec<String>,
    /// Further words that `docs` accepts.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// What it is, in Markdown.
    pub is: Text,
    pub diagram: Option<String>,
    /// Objects for `kubectl apply`. A comment such as `# 1` refers to one of the `notes`.
    pub manifest: Option<String>,
    /// In place of a manifest: a file for another program, such as a kubeconfig.
    pub file: Option<String>,
    /// What the sandbox lacks for the manifest.
    #[serde(default)]
    pub addons: Vec<String>,
    #[serde(default)]
    pub notes: Vec<Text>,
    #[serde(default)]
    pub commands: Vec<Example>,
    /// The names of lessons.
    #[serde(default)]
    pub lessons: Vec<String>,
    /// The names of other entries.
    #[serde(default)]
    pub see: Vec<String>,
    #[serde(default)]
    pub link: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Example {
    pub run: String,
    pub does: Text,
}

/// A term within a text.
pub struct Mention {
    pub bytes: Range<usize>,
    pub entry: &'static Entry,
}

/// What the arguments of `docs` ask for.
#[derive(Clone, Copy, Debug)]
pub enum Lookup {
    Index,
    Entry(&'static Entry),
    /// Only its manifest or file.
    Example(&'static Entry),
}

#[derive(Debug)]
pub enum LookupError {
    Usage,
    Unknown { word: String, offers: Vec<&'static Entry> },
    NoExample(&'static Entry),
}

/// The entries that a course has.
#[derive(Debug)]
pub struct Glossary {
    /// An author's come before podlab's, and so win over them.
    pub own: &'static [Chapter],
    /// The terms of all entries, the longest first.
    by_initial: SortedMap<char, Vec<(&'static str, &'static Entry)>>,
}

/// podlab's own entries.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    Glossary::built_in().entries()
}

/// One of podlab's own entries.
#[must_use]
pub fn named(name: &str) -> Option<&'static Entry> {
    Glossary::built_in().named(name)
}

/// [`Glossary::find`] among podlab's own entries.
#[must_use]
pub fn find(word: &str) -> Option<&'static Entry> {
    Glossary::built_in().find(word)
}

impl Glossary {
    #[must_use]
    pub(crate) fn built_in() -> &'static Self {
        static GLOSSARY: LazyLock<Glossary> = LazyLock::new(|| Glossary::with(&[]));
        &GLOSSARY
    }

    pub(crate) fn with(own: &'static [Chapter]) -> Self {
        let mut glossary = Self { own, by_initial: SortedMap::new() };
        let mut terms: Vec<(&str, &Entry)> = Vec::new();
        for entry in glossary.entries() {
            terms.extend(entry.terms.iter().map(|term| (term.as_str(), entry)));
        }
        terms.stable_sort_by_key(|(term, _)| std::cmp::Reverse(term.len()));

        for (term, entry) in terms {
            let Some(initial) = term.chars().next() else { continue };
            glossary
                .by_initial
                .entry(initial.to_ascii_lowercase())
                .or_default()
                .push((term, entry));
        }
        glossary
    }

    pub fn chapters(&self) -> impl Iterator<Item = &'static Chapter> {
        static BUILT_IN: LazyLock<Vec<Chapter>> =
            LazyLock::new(|| CourseFile::built_in().decoded("/terms").expect("a test reads them"));
        self.own.iter().chain(BUILT_IN.iter())
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &'static Entry> {
        self.chapters().flat_map(|chapter| &chapter.entries)
    }

    #[must_use]
    pub fn named(&self, name: &str) -> Option<&'static Entry> {
        self.entries().find(|entry| entry.name == name)
    }

    /// The entry for a word as people type it: `pvc`, `Pods`, `readiness probe`, `readinessProbe`.
    #[must_use]
    pub fn find(&self, word: &str) -> Option<&'static Entry> {
        let exact = |word: &str| {
            let word = folded(word);
            let by_name = self.entries().find(|entry| folded(&entry.name) == word);
            by_name
                .or_else(|| self.entries().find(|entry| entry.words().any(|it| folded(it) == word)))
        };

        let as_kind = || exact(Kind::from_word(&word.to_lowercase())?.name());
        exact(word).or_else(as_kind).or_else(|| exact(word.strip_suffix(['s', 'S'])?))
    }

    fn offers(&self, word: &str) -> Vec<&'static Entry> {
        self.search(word).into_iter().take(OFFERS_MAX).collect()
    }

    /// Entries that may be meant: by a slip of the finger, by a part of a name, or by their text.
    #[must_use]
    pub fn search(&self, word: &str) -> Vec<&'static Entry> {
        let (part, lower) = (folded(word), word.to_lowercase());
        let misspelt = suggest::closest(&lower, self.entries().map(|entry| &*entry.name))
            .and_then(|name| self.named(name));
        let in_name =
            self.entries().filter(|entry| entry.words().any(|it| folded(it).contains(&part)));
        let in_text = self.entries().filter(|entry| {
            let texts = Language::ALL.map(|language| entry.is.get(language));
            texts
                .into_iter()
                .chain(entry.annotated())
                .any(|text| text.to_lowercase().contains(&lower))
        });

        let mut offers: Vec<&Entry> = Vec::new();
        for entry in self.find(word).into_iter().chain(misspelt).chain(in_name).chain(in_text) {
            if offers.iter().all(|other| other.name != entry.name) {
                offers.push(entry);
            }
        }
        offers
    }

    /// The terms in a text, from left to right. Of two that begin alike, the longer one counts.
    #[must_use]
    pub fn mentions(&self, text: &str) -> Vec<Mention> {
        let mut found: Vec<Mention> = Vec::new();
        for (start, initial) in text.char_indices() {
            let is_taken = found.last().is_some_and(|last| start < last.bytes.end);
            if is_taken || initial.is_ascii() && text[..start].ends_with(is_part_of_word) {
                continue;
            }

            let mut candidates =
                self.by_initial.get(&initial.to_ascii_lowercase()).into_iter().flatten();
            found.extend(candidates.find_map(|(term, entry)| {
                Some(Mention { bytes: start..start + matched_length(&text[start..], term)?, entry })
            }));
        }
        found
    }
}

/// Without case, blanks and hyphens.
fn folded(word: &str) -> String {
    word.replace([' ', '-', '_'], "").to_lowercase()
}

/// A term matches with a capital first letter, and with a plural s.
fn matched_length(text: &str, term: &str) -> Option<usize> {
    let written = text.get(..term.len())?;
    let is_capital = term.is_ascii() && written.starts_with(&term[..1].to_ascii_uppercase());
    if written != term && !(is_capital && written[1..] == term[1..]) {
        return None;
    }
    if !term.ends_with(is_part_of_word) {
        return Some(term.len());
    }

    let ends = ["", "s", "es"].into_iter().filter(|end| text[term.len()..].starts_with(end));
    ends.map(|end| term.len() + end.len()).find(|end| !text[*end..].starts_with(is_part_of_word))
}

/// The hyphen keeps `node-1` from being a mention of `node`.
fn is_part_of_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '-'
}

impl Entry {
    fn words(&self) -> impl Iterator<Item = &str> {
        let titles = Language::ALL.map(|language| self.title.get(language));
        let written = [&self.name].into_iter().chain(&self.terms).chain(&self.aliases);
        written.map(String::as_str).chain(titles)
    }

    /// Kubernetes translates its documentation into simplified Chinese, under the same paths.
    #[must_use]
    pub fn link_in(&self, language: Language) -> String {
        if language == Language::SimplifiedChinese {
            return self.link.replace("//kubernetes.io/docs/", "//kubernetes.io/zh-cn/docs/");
        }
        self.link.clone()
    }

    /// The manifest or the file, with the numbers of its notes.
    #[must_use]
    pub fn annotated(&self) -> Option<&str> {
        self.manifest.as_deref().or(self.file.as_deref())
    }

    /// The same to be copied, without those numbers.
    #[must_use]
    pub fn example(&self) -> Option<String> {
        let mut example = String::new();
        for line in self.annotated()?.lines() {
            match line.rsplit_once("# ").filter(|(_, number)| number.parse::<u8>().is_ok()) {
                Some((code, _)) if code.trim().is_empty() => continue,
                Some((code, _)) => example += code.trim_end(),
                None => example += line,
            }
            example.push('\n');
        }
        Some(example)
    }
}

impl Lookup {
    /// # Errors
    /// A wrong flag, or a word that has no entry or no example.
    pub fn parse(arguments: &[String], glossary: &Glossary) -> Result<Self, LookupError> {
        let (flags, words): (Vec<&str>, Vec<&str>) =
            arguments.iter().map(String::as_str).partition(|it| it.starts_with('-'));
        let word = words.join(" ");

        let wants_example = match flags[..] {
            [] if word.is_empty() => return Ok(Self::Index),
            [] => false,
            ["--yaml"] if !word.is_empty() => true,
            _ => return Err(LookupError::Usage),
        };
        match glossary.find(&word) {
            None => Err(LookupError::Unknown { offers: glossary.offers(&word), word }),
            Some(entry) if !wants_example => Ok(Self::Entry(entry)),
            Some(entry) if entry.annotated().is_none() => Err(LookupError::NoExample(entry)),
            Some(entry) => Ok(Self::Example(entry)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog;

    #[test]
    fn a_word_is_found_however_it_is_typed() {
        for (words, name) in [
            (&["Pods", "po", "POD"][..], "pod"),
            (&["pvc", "PersistentVolumeClaims"], "persistentvolumeclaim"),
            (&["readiness probe", "readinessProbe", "就緒探測"], "readiness-probe"),
            (&["ingresses", "ing"], "ingress"),
        ] {
            for word in words {
                assert_eq!(find(word).map(|entry| &*entry.name), Some(name), "{word}");
            }
        }
    }

    #[test]
    fn a_reader_of_simplified_chinese_is_led_to_the_chinese_documentation() {
        let link = named("pod").unwrap().link_in(Language::SimplifiedChinese);
        assert_eq!(link, "https://kubernetes.io/zh-cn/docs/concepts/workloads/pods/");
    }

    #[test]
    fn a_word_without_an_entry_gets_offers() {
        let offered = |word| {
            Glossary::built_in().offers(word).into_iter().map(|it| &*it.name).collect::<Vec<_>>()
        };
        assert_eq!(offered("deploymnet")[0], "deployment");
        assert!(offered("affin").contains(&"node-affinity"));
        assert_eq!(offered("xylophone"), [""; 0]);
    }

    #[test]
    fn only_whole_terms_are_mentions_and_the_longest_wins() {
        let text = "Static Pods on node-1 have a readiness probe; a podlab service 叢集裡的Pod。";
        let found: Vec<&str> =
            Glossary::built_in().mentions(text).into_iter().map(|it| &text[it.bytes]).collect();
        assert_eq!(found, ["Static Pods", "readiness probe", "叢集", "Pod"]);
    }

    #[test]
    fn every_entry_is_whole_and_each_of_its_words_leads_to_it() {
        let mut flaws = Vec::new();
        for entry in entries() {
            let mut demand = |holds: bool, what: &str| {
                flaws.extend((!holds).then(|| format!("{}: {what}", entry.name)));
            };

            for word in entry.words() {
                demand(find(word).is_some_and(|found| found.name == entry.name), word);
            }
            entry.see.iter().for_each(|name| demand(named(name).is_some(), name));
            for name in &entry.lessons {
                demand(catalog::find(name).unwrap().is_some(), name);
            }

            let commands = entry.commands.iter().map(|command| &command.does);
            for text in entry.notes.iter().chain(commands).chain([&entry.is]) {
                demand(Language::ALL.iter().all(|it| text.has(*it)), "a translation");
            }

            let code = entry.annotated().unwrap_or_default();
            let has_number = |number: usize| code.contains(&format!("# {number}\n"));
            let count = entry.notes.len();
            demand((1..=count).all(has_number) && !has_number(count + 1), "a note for each number");
            demand(entry.diagram.as_deref().is_none_or(str::is_ascii), "a diagram in ASCII");
            demand(entry.link.starts_with("https://"), "a link");
        }
        assert!(flaws.is_empty(), "{}", flaws.join("\n"));
    }
}
