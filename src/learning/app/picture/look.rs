//! What the words and marks of a picture depend on besides the cluster.

use podlab_engine::SimTime;
use podlab_model::ObjectKey;

use crate::locale::Locale;
use crate::state::preferences::Motion;
use crate::symbols::Symbols;
use crate::topology_item::TopologyItem;

/// What a drawing depends on besides the picture and the room.
pub struct Look<'a> {
    pub symbols: Symbols,
    pub locale: &'a Locale,
    pub motion: Motion,
    /// Times are counted from this instant.
    pub zero: SimTime,
    /// What the learner has selected. Its namespace does not fold.
    pub chosen: Option<&'a TopologyItem>,
    pub changes: Vec<RecentChange>,
}

/// A Pod that has just changed.
pub struct RecentChange {
    pub pod: ObjectKey,
    pub word: String,
    pub sign: &'static str,
}
