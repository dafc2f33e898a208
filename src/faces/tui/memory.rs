//! What only a terminal has to remember about a session: how far its panes are scrolled, and how
//! dense its picture is.

use podlab_app::story::Part;
use std::cell::{Cell, RefCell};

use ratatui::layout::{Rect, Size};

use podlab_app::screen_name::ScreenName;
use podlab_app::state::places::Places;
use podlab_app::topology_item::TopologyItem;
use podlab_engine::SimTime;
use podlab_session::session::Branch;

#[derive(Default)]
pub struct Memory {
    pub(crate) story: Cell<StoryPane>,
    pub(crate) narration: RefCell<Option<NarrationScroll>>,
    pub(crate) board: Cell<Option<BoardScroll>>,
    pub(crate) shell: RefCell<Prompt>,
    pub(crate) steadiness: Steadiness,
    /// The column in which up and down look for the next object.
    pub(crate) column: Cell<Option<u16>>,
    /// Where the last frame has drawn the objects, so that an arrow need not draw them again.
    pub(crate) stops: RefCell<Option<(Moment, Vec<Stop>)>>,
}

/// An object, where it is first drawn.
pub(crate) struct Stop {
    pub(crate) item: TopologyItem,
    pub(crate) area: Rect,
}

/// What the places of the objects depend on.
#[derive(PartialEq)]
pub(crate) struct Moment {
    pub(crate) branch: Branch,
    pub(crate) at: SimTime,
    pub(crate) inputs: usize,
    pub(crate) size: Size,
    pub(crate) chosen: Option<TopologyItem>,
}

/// How far the user has scrolled a board, while its cursor was on this entry.
#[derive(Clone, Copy)]
pub(crate) struct BoardScroll {
    pub(crate) screen: ScreenName,
    pub(crate) cursor: Option<usize>,
    pub(crate) top: usize,
}

/// How far the user has scrolled the step that shows these parts.
pub(crate) struct NarrationScroll {
    pub(crate) parts: Option<Vec<Part>>,
    pub(crate) top: usize,
}

#[derive(Default)]
pub(crate) struct Prompt {
    /// The first visible row, once the user has scrolled.
    pub(crate) top: Option<Anchor>,
    /// While there is one, the pane shows its match in place of `top`.
    pub(crate) search: Option<Search>,
}

/// Keeps the density of a picture, and the places of its Pods, while Pods come and go.
#[derive(Default)]
pub(crate) struct Steadiness {
    pub(crate) places: Places,
    pub(crate) need: Cell<Option<Need>>,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct StoryPane {
    /// What `position` refers to. It is forgotten when it changes, so that what is
    /// new comes into view.
    pub(crate) content: StoryContent,
    pub(crate) position: StoryPosition,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct StoryContent {
    pub(crate) step: usize,
    pub(crate) remarks: usize,
    pub(crate) is_answered: bool,
    pub(crate) is_revealed: bool,
    pub(crate) is_reading_more: bool,
    pub(crate) columns: u16,
}

#[derive(Clone, Copy, Default)]
pub(crate) enum StoryPosition {
    #[default]
    Newest,
    Explanation,
    /// It was scrolled there after this many commands. After the next, it follows them again.
    Line {
        top: usize,
        commands: usize,
    },
}

/// A row, in terms that hold while output is added.
#[derive(Clone, Copy)]
pub(crate) struct Anchor {
    /// The first line of its section; `None` for what an earlier version of podlab has run.
    pub(crate) line: Option<u64>,
    pub(crate) row: usize,
}

pub(crate) struct Search {
    /// In lower case.
    pub(crate) wanted: String,
    /// Which of the matches is shown.
    pub(crate) place: usize,
}

/// When a pane last needed a density.
#[derive(Clone, Copy)]
pub(crate) struct Need {
    pub(crate) size: Size,
    pub(crate) density: Density,
    pub(crate) at: SimTime,
}

/// Each gives up something that the one before it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Density {
    /// A Pod has three lines.
    Airy,
    /// It has two.
    Full,
    /// What is well of the control plane and of the system is left out.
    Plain,
    /// A Pod that is well has one line, and what a workload uses is left out.
    Brief,
    /// There are no blank lines.
    Tight,
    /// Only a Pod in trouble has a second line, and the meters of nodes are left out.
    Lean,
    /// Pods that share a node are marks. Clients, Services and their wires stay.
    Flat,
    /// A workload has one line, and a Pod is a name or a mark.
    Marks,
    /// The workloads that are well may be only counted.
    Folded,
    /// So may each namespace but one.
    Squeezed,
}
