//! What the words and marks of a picture depend on besides the cluster.

use podlab_engine::SimTime;
use podlab_model::ObjectKey;
use podlab_scenario::Scenario;
use podlab_scenario::course::Course;

use super::phrase::Phrase;
use crate::locale::Locale;
use crate::state::preferences::Motion;
use crate::symbols::Symbols;
use crate::topology_item::TopologyItem;

/// What a drawing depends on besides the picture and the room.
pub struct Look<'a> {
    pub symbols: Symbols,
    pub locale: &'a Locale,
    pub vocabulary: Vocabulary,
    pub motion: Motion,
    /// Times are counted from this instant.
    pub zero: SimTime,
    /// What the learner has selected.
    pub chosen: Option<&'a TopologyItem>,
    pub changes: Vec<RecentChange>,
    pub countdowns: Vec<Countdown>,
    /// Whether its last row tells the news. A status below it would say the same.
    pub has_headline: bool,
    /// The status in one line, which takes the place of the news.
    pub problem: Option<Phrase>,
}

impl Look<'_> {
    pub fn countdown(&self, key: &ObjectKey) -> Option<Phrase> {
        let countdown = self.countdowns.iter().find(|countdown| countdown.object == *key)?;
        Some(countdown.words.clone())
    }
}

/// What a Pod or a node is waiting for, such as `SIGKILL in 12s`.
pub struct Countdown {
    pub object: ObjectKey,
    pub words: Phrase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vocabulary {
    /// Without what the first chapter has not explained: the parts of the control plane,
    /// ReplicaSets, `Bound`, and short names such as `svc`.
    FirstChapter,
    Whole,
}

impl Vocabulary {
    pub fn of(scenario: &Scenario) -> Self {
        let mut first = Course::get().chapters.iter().take(1).flat_map(|it| &it.lessons);
        if first.any(|name| name == scenario.name()) { Self::FirstChapter } else { Self::Whole }
    }
}

/// A Pod that has just changed.
pub struct RecentChange {
    pub pod: ObjectKey,
    pub word: String,
    pub sign: &'static str,
}
