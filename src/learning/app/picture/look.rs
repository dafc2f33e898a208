//! What the words and marks of a picture depend on besides the cluster.

use podlab_engine::SimTime;
use podlab_model::ObjectKey;
use podlab_scenario::Scenario;
use podlab_scenario::course::Course;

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
