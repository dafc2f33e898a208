//! Checks the texts: every language has to be complete, and early hints must not contain the
//! solution.

use podlab_engine::SortedSet;

use crate::command::Command;
use crate::diagnosis::COLON_HINT;
use crate::experiment::is_to_solve;
use crate::format::Hint;
use crate::language_tag::{LanguageTag, translation};
use crate::notes;
use crate::text::{Language, Text};

use super::Lint;
use super::course::Prose;
use super::finding::MISSING_TRANSLATIONS;

/// The first hints must not contain a whole command of a solution.
const DISCREET_HINTS: usize = 2;
/// Shorter commands are too common to count as a leak.
const LEAK_MIN: usize = 20;
/// So many line numbers keep the list of missing translations within one line.
const LINES_SHOWN: usize = 5;

impl Lint<'_> {
    pub(super) fn texts(&mut self) {
        let scenario = self.scenario;
        let spec = scenario.spec();
        self.text("/spec/title", &spec.title, true);
        self.text("/spec/summary", &spec.summary, false);
        self.text("/spec/debrief", &spec.debrief, false);
        if spec.debrief.is_empty() && is_to_solve(scenario) && !self.is_gap("/spec/debrief") {
            let hint = "summarise the key points and say where to review them".to_owned();
            self.warning("/spec", "there is no debrief", hint);
        }

        for (index, step) in spec.steps.iter().enumerate() {
            let at = spec.step_pointer(index);
            self.text(&format!("{at}/say"), &step.say, step.entry.is_none());
            if let Some(predict) = &step.predict {
                self.text(&format!("{at}/predict/ask"), &predict.ask, true);
                self.text(&format!("{at}/predict/because"), &predict.because, false);
                for (number, option) in predict.options.iter().enumerate() {
                    let at = format!("{at}/predict/options/{number}");
                    self.text(&at, &option.say, true);
                    self.text(&format!("{at}/reply"), &option.reply, false);
                }
            }
            if let Some(goal) = &step.goal {
                self.text(&format!("{at}/goal/title"), &goal.title, true);
            }
            for (number, part) in scenario.goal_parts(index).iter().enumerate() {
                let pointer = format!("{at}/goal/parts/{number}/unmet");
                if part.unworded.is_empty() {
                    self.text(&pointer, &part.unmet, true);
                    self.check_leak(&pointer, &part.unmet, "text");
                }
                if let Some(met) = part.met_text() {
                    self.text(&format!("{at}/goal/parts/{number}/met"), met, true);
                }
            }
            if let Some(broken) = scenario.broken_text(index) {
                self.text(&format!("{at}/goal/broken"), broken, true);
            }
            for (number, hint) in step.hints.iter().enumerate() {
                self.hint(&format!("{at}/hints/{number}"), number, hint);
            }
            if let Some(notes) = notes::of_step(scenario, index) {
                self.notes(&format!("{at}/notes"), notes);
            }
        }

        for (index, wrong) in spec.wrong.iter().enumerate() {
            self.text(&format!("/spec/wrong/{index}/because"), &wrong.because, true);
        }
    }

    /// No learner reads them, so they need no translation and may use any term.
    fn notes(&mut self, at: &str, notes: &Text) {
        let (prose, languages) = (self.prose.len(), self.text_languages.len());
        self.text(at, notes, false);
        self.prose.truncate(prose);
        self.text_languages.truncate(languages);
    }

    fn hint(&mut self, at: &str, tier: usize, hint: &Hint) {
        let texts: Vec<(String, &Text)> = match hint {
            Hint::Plain(text) => vec![(at.to_owned(), text)],
            Hint::When { say, otherwise, .. } => {
                vec![(format!("{at}/say"), say), (format!("{at}/otherwise"), otherwise)]
            }
        };
        for (pointer, text) in texts {
            self.text(&pointer, text, true);
            // The second hint of a card is its solution.
            let discreet = if self.scenario.draw.is_some() { 1 } else { DISCREET_HINTS };
            if tier < discreet {
                self.check_leak(&pointer, text, "hint");
            }
        }
    }

    fn check_leak(&mut self, at: &str, text: &Text, noun: &str) {
        let scenario = self.scenario;
        let lines = scenario.spec().solutions.iter().flat_map(|solution| &solution.run);
        for line in lines {
            let line = match Command::parse(line).ok().filter(Command::changes_something) {
                Some(Command::Kubectl(line) | Command::Shell(line)) => line,
                _ => continue,
            };
            let is_leaked = text.tags().iter().any(|tag| translation(text, tag).1.contains(&line));
            if is_leaked && line.len() >= LEAK_MIN {
                let hint =
                    "the third hint may give the whole answer, the first two must not".to_owned();
                self.error(
                    at,
                    format!("this {noun} contains a whole command of a solution: {line}"),
                    hint,
                );
            }
        }
    }

    pub(super) fn text(&mut self, at: &str, text: &Text, is_required: bool) {
        if self.is_gap(at) {
            return;
        }
        if text.tags().is_empty() {
            if is_required {
                self.error(at, "a text is missing here", "write {en: …, zh-Hant: …}".to_owned());
            }
            return;
        }

        self.prose.push(Prose::new(at, text.get(Language::English)));

        // A hint that lacks a field of its `when` form is decoded as a text by language.
        if text.tags().contains(&"when") {
            return self.error(at, "a hint with `when` also needs `say` and `otherwise`", None);
        }
        let mut languages = Vec::new();
        for tag in text.tags() {
            let Some(language) = LanguageTag::parse(tag) else {
                return self.error(at, format!("\"{tag}\" is not a language tag"), tag_hint(tag));
            };
            languages.push(language);
        }

        self.check_cut_off(at);
        for language in &languages {
            self.check_cut_off(&format!("{at}/{language}"));
            if language.read(text).trim().is_empty() {
                self.error(at, format!("the {language} text is empty"), None);
            }
        }

        // What a reader gets whose language the lesson does not have. Every text needs it.
        let first = LanguageTag::default().shown(&self.scenario.spec().title);
        if matches!(text, Text::Plain(_)) {
            languages = vec![first];
        } else if !languages.contains(&first) && !self.is_gap("/spec/title") {
            let hint = format!("the title has {first}, so every text needs it");
            self.error(at, format!("the text is missing {first}"), hint);
            languages.push(first);
        }
        self.text_languages.push((at.to_owned(), languages));
    }

    /// In `Ticket #42`, YAML sees a comment. One that is meant has a space after the `#`.
    fn check_cut_off(&mut self, at: &str) {
        let written = self.scenario.written(at);
        let end = written.span().map(|span| span.value.end.offset);
        let Some((before, after)) = end.and_then(|end| written.source.text.split_at_checked(end))
        else {
            return;
        };
        let is_comment =
            after.strip_prefix(" #").is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
        if is_comment && !before.ends_with(['"', '\'', '}', '\n']) {
            self.warning(
                at,
                "this text ends at ` #`, which begins a comment",
                "put the whole text in quotes".to_owned(),
            );
        }
    }

    /// One finding for the whole file, about the languages that some of its texts have.
    pub(super) fn translations(&mut self) {
        let texts = std::mem::take(&mut self.text_languages);
        let begun: SortedSet<LanguageTag> =
            texts.iter().flat_map(|(_, languages)| languages.iter().copied()).collect();

        let mut missing = Vec::new();
        let mut untranslated = Vec::new();
        for language in begun.iter() {
            let lacking = texts.iter().filter(|(_, languages)| !languages.contains(language));
            let pointers: Vec<String> = lacking.map(|(at, _)| at.clone()).collect();
            if !pointers.is_empty() {
                missing.push(self.describe_missing(*language, &pointers));
                untranslated.extend(pointers);
            }
        }

        let Some(first) = untranslated.into_iter().min_by_key(|at| self.place(at)) else { return };
        if self.stage == super::Stage::Finished {
            self.warning(&first, format!("{MISSING_TRANSLATIONS}: {}", missing.join(", ")), None);
        }
    }

    /// A language with the lines of the texts that lack it.
    fn describe_missing(&self, language: LanguageTag, pointers: &[String]) -> String {
        let lines: SortedSet<usize> = pointers.iter().map(|at| self.place(at).line).collect();
        let shown: Vec<String> = lines.iter().take(LINES_SHOWN).map(usize::to_string).collect();
        match lines.len() {
            1 => format!("{language} (line {})", shown[0]),
            ..=LINES_SHOWN => format!("{language} (lines {})", shown.join(", ")),
            count => {
                format!("{language} (lines {} and {} more)", shown.join(", "), count - LINES_SHOWN)
            }
        }
    }
}

/// What to do about a key of a text that is no language tag.
fn tag_hint(key: &str) -> String {
    // An unquoted `: ` turns the start of a sentence into a key.
    let is_sentence = key.contains(' ') || key.starts_with(char::is_uppercase);
    match LanguageTag::meant_by(key).filter(|_| !key.contains(' ')) {
        // Such a word may be the name of a language, or the first of a sentence.
        Some(meant) if is_sentence && !meant.as_str().eq_ignore_ascii_case(key) => {
            format!("did you mean {meant}? Otherwise {COLON_HINT}")
        }
        Some(meant) => format!("did you mean {meant}?"),
        None if is_sentence => COLON_HINT.to_owned(),
        None if key == "false" => "YAML reads no as a boolean; write \"no\" in quotes".to_owned(),
        None => "write a tag such as en, de, pt-BR, zh-Hant or zh-Hans".to_owned(),
    }
}
