//! The runs of a scenario with other values, which go on in the background.

use podlab_lab::variants::Variants;
use podlab_lab::{Programme, RunVerdict};

use podlab_session::Session;
use podlab_session::past::Past;

use super::lab::{Lab, SIGNALS_PER_FRAME};
use crate::background::{Task, Work};
use crate::locale::Locale;
use crate::outcome::report::Sentence;
use crate::outcome::variants::{self, Compared, Rows};
use crate::symbols::Meaning;

#[derive(Default)]
pub struct Fixes {
    /// Whether the user has pressed `9` and waits for the comparison.
    pub is_wanted: bool,
    pub(crate) variants: VariantRuns,
}

/// The variants in the file of an experiment, and podlab's suggestions. They run when a view asks for them.
#[derive(Default)]
pub(crate) enum VariantRuns {
    #[default]
    NotAsked,
    Running(Task<Variants>),
    Done(Variants),
}

impl Work for Variants {
    fn advance(&mut self) -> bool {
        if self.open_series().next().is_none() {
            self.combine();
        }
        let Some(series) = self.open_series().next() else { return true };
        series.advance(SIGNALS_PER_FRAME);
        false
    }
}

impl Fixes {
    #[must_use]
    pub fn is_running_variants(&self) -> bool {
        matches!(self.variants, VariantRuns::Running(_))
    }

    /// Returns whether they have just ended.
    pub fn poll_variants(&mut self) -> bool {
        let VariantRuns::Running(task) = &mut self.variants else { return false };
        let Some(variants) = task.poll() else { return false };
        self.variants = VariantRuns::Done(variants);
        true
    }

    /// Starts to run the variants and suggestions, once the file's own timeline has ended.
    pub fn ask_for_variants(&mut self, lab: &Lab, session: &Session, locale: &Locale) {
        let played =
            lab.programme().filter(|played| played.whole.is_some() && !played.items.is_empty());
        let (VariantRuns::NotAsked, Some(played)) = (&self.variants, played) else { return };

        let start = Past::at_arrival(session);
        // A narrated scenario brings its own fix, and podlab's would only distract from it.
        let suggested = match played.scenario.spec().is_narrated() {
            true => Vec::new(),
            false => variants::suggested(locale, played, start.cluster()),
        };
        let variants = Variants::new(played, start.cluster(), suggested);
        self.variants = match variants.columns.len() {
            1 => VariantRuns::Done(variants),
            _ => VariantRuns::Running(Task::start(variants)),
        };
    }

    pub(crate) fn verdict<'p>(&self, played: &'p Programme) -> RunVerdict<'p> {
        RunVerdict::of(played, self.variants())
    }

    pub(crate) fn variants(&self) -> Option<&Variants> {
        let VariantRuns::Done(variants) = &self.variants else { return None };
        Some(variants).filter(|variants| variants.columns.len() > 1)
    }

    /// `None` if there is nothing to compare.
    pub(crate) fn compared(&self, locale: &Locale, played: &Programme) -> Option<Compared> {
        if self.is_running_variants() {
            let note = Sentence::new(locale.text("dashboard-running-variants"), Meaning::Muted);
            return Some(Compared { notes: vec![note], ..Compared::default() });
        }

        Some(variants::compared(locale, played, self.variants()?, Rows::Differing))
    }
}
