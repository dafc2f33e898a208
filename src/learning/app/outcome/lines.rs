//! The lines of a recording in words: who, and what has happened to them.

use podlab_engine::SimTime;
use podlab_lab::recording::{Repeats, Told, Tone, Who};
use podlab_scenario::failure::{Plan, Target};

use super::report::Sentence;
use super::{headline, words};
use crate::locale::{Locale, minutes_and_seconds};
use crate::symbols::Meaning;

/// One fact.
pub struct Line {
    pub at: SimTime,
    /// Empty where the text is a whole sentence.
    pub who: String,
    /// Whether it stands for several objects, whose times may be a second apart.
    pub is_of_several: bool,
    pub what: Sentence,
    /// How often it has happened again.
    pub repeats: Option<String>,
    /// Whether only a full report has it, because the chart or the headline shows it too.
    pub is_detail: bool,
}

impl Line {
    /// `zero` is the instant that is `0:00`.
    #[must_use]
    pub fn of(locale: &Locale, told: &Told, zero: SimTime) -> Self {
        let meaning = match told.fact.tone() {
            Tone::Plain => Meaning::Text,
            Tone::Harm => Meaning::Bad,
            Tone::Relief => Meaning::Good,
        };
        let repeats = told.repeats.map(|Repeats { count, others, last }| {
            let is_of_pods =
                others == count && matches!(told.who, Who::Pod { .. } | Who::Pods { .. });
            let values =
                [("count", count.into()), ("last", minutes_and_seconds(last.since(zero)).into())];
            locale.with(if is_of_pods { "lab-more-pods" } else { "lab-more-times" }, &values)
        });

        let what = Sentence::new(locale.finding(&told.message), meaning);
        Self {
            at: told.at,
            who: words::who(locale, &told.who),
            is_of_several: matches!(told.who, Who::Pods { .. } | Who::Nodes(_)),
            what,
            repeats,
            is_detail: headline::is_shown_elsewhere(&told.fact),
        }
    }

    #[must_use]
    pub fn plain(at: SimTime, text: String, meaning: Meaning) -> Self {
        Self {
            at,
            who: String::new(),
            is_of_several: false,
            what: Sentence::new(text, meaning),
            repeats: None,
            is_detail: false,
        }
    }

    /// What a failure says of itself, unless the first of the `following` lines says the same.
    #[must_use]
    pub(crate) fn opening(
        locale: &Locale,
        plan: &Plan,
        at: SimTime,
        following: &[Self],
    ) -> Vec<Self> {
        let mut lines = Vec::new();
        let text = words::say(locale, plan);
        if following.iter().all(|line| line.sentence().text != text) {
            lines.push(Self { is_detail: true, ..Self::plain(at, text, Meaning::Text) });
        }
        if let Some(victims) = plan.victims {
            let values = [("count", victims.count.into()), ("ready", victims.ready.into())];
            lines.push(Self::plain(at, locale.with("lab-victims", &values), Meaning::Text));
        }
        if let (Target::Node, None, Some(node)) =
            (plan.failure.target, plan.site.focus(), &plan.target)
        {
            lines.push(Self::plain(
                at,
                locale.sentence("lab-empty-node", &[("node", &node.name)]),
                Meaning::Warning,
            ));
        }
        lines
    }

    /// With its subject.
    #[must_use]
    pub fn sentence(&self) -> Sentence {
        let text = format!("{} {}", self.who, self.what.text);
        Sentence::new(text.trim_start().to_owned(), self.what.meaning)
    }
}
