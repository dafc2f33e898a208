//! What the app remembers about the dashboard: the selection, and how it follows a timeline.

use podlab_engine::SimTime;
use podlab_lab::{Item, Programme, Standing};
use podlab_model::ObjectKey;
use podlab_scenario::schedule::Deed;

use super::active_session::ActiveSession;
use super::fixes::Fixes;

use crate::topology_item::TopologyItem;

/// What the app remembers about the dashboard of a session.
#[derive(Default)]
pub struct Dashboard {
    /// `None` until the user selects something or acts.
    pub selection: Option<Selection>,
    pub follower: Follower,
    pub fixes: Fixes,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    pub(crate) key: ObjectKey,
    /// The workload of a Pod. The selection moves to its newest Pod when this one is gone.
    pub(crate) owner: Option<ObjectKey>,
    pub(crate) selected_at: SimTime,
    /// What was chosen on the node, if that was a component of the control plane.
    pub component: Option<TopologyItem>,
}

/// Moves the selection to the object that each entry of a timeline is about.
#[derive(Default)]
pub struct Follower {
    pub(crate) followed: Option<Position>,
    /// What it has selected last. Any other selection is the user's.
    pub(crate) selection: Option<Selection>,
}

impl Follower {
    /// The position that it has not followed yet. Only a new step takes the selection from the user.
    #[must_use]
    pub fn news(active: &ActiveSession) -> Option<Position> {
        let dashboard = &active.view.dashboard;
        let own = &dashboard.follower;
        let position = Position::of(active).filter(|position| own.followed != Some(*position))?;
        let is_new_step =
            position.is_step && own.followed.is_none_or(|old| old.item != position.item);
        (is_new_step || dashboard.selection == own.selection).then_some(position)
    }

    pub fn note(&mut self, position: Position, selection: Option<Selection>) {
        (self.followed, self.selection) = (Some(position), selection);
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Position {
    pub(crate) item: usize,
    /// An entry may create its object, so that is looked for again when its commands have ended.
    pub(crate) has_acted: bool,
    pub(crate) is_step: bool,
}

impl Position {
    /// The step that is announced, or else the latest entry that is no check.
    #[must_use]
    pub fn of(active: &ActiveSession) -> Option<Self> {
        let (timeline, now) = (active.view.lab.programme()?, active.session.now());

        let is_deed = |item: &Item| {
            timeline.started_at + item.cue.at <= now && !matches!(item.cue.deed, Deed::Check(_))
        };
        let announced =
            active.session.lesson().told_step().and_then(|step| timeline.item_of_step(step));
        let item = announced.or_else(|| timeline.items.iter().rposition(is_deed))?;

        let has_acted =
            !matches!(timeline.items[item].standing(), Standing::Coming | Standing::Running);
        Some(Self { item, has_acted, is_step: announced.is_some() })
    }

    /// The index of its entry in the file.
    pub(crate) fn entry(self, timeline: &Programme) -> usize {
        timeline.items[self.item].cue.entry
    }
}
