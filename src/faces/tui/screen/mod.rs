//! Draws the [screens](podlab_app::screen) of the app, one file each.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::command::Command;
use podlab_scenario::Scenario;

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

mod board;
mod canvas;
pub(crate) mod class;
pub mod compare;
pub mod confirm;
pub(crate) mod consent;
pub(crate) mod dashboard;
pub mod editor;
pub mod events;
mod exam_sheet;
pub mod fault;
pub mod filter;
pub mod hall;
pub mod help;
mod history;
pub mod home;
pub mod inspect;
pub mod inspector;
pub(crate) mod lab;
pub mod load;
pub mod menu;
pub mod namespaces;
mod narration;
pub(crate) mod open;
mod page;
pub(crate) mod panes;
pub mod prompt;
pub(crate) mod reference;
pub(crate) mod room;
pub mod route;
mod selection;
mod status;
pub mod story;
mod story_links;
pub mod story_pane;
pub mod table;
pub mod tasks;

pub mod termination;
pub mod text;
pub mod topology;
pub mod trace;
pub mod tree;
pub mod why;
pub mod workspace;

/// The smallest width at which an editor stands beside the story.
pub(crate) const BESIDE_MIN: u16 = 100;
/// The screens with tables and frames need this many columns.
pub(crate) const FRAMED_COLUMNS_MIN: u16 = 78;

/// The part of the terminal that a screen covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cover {
    Whole,
    /// A box in the middle, with its size in percent.
    Box {
        width: u16,
        height: u16,
    },
    /// The half beside the story; everything on a narrow terminal.
    Beside,
    /// This many rows at the bottom. The screen behind gets the rows above.
    Bottom(u16),
    /// The lower part, over the shell.
    Sheet,
    Line,
}

/// Where a screen has room for the running cluster, and which one it wants there.
pub struct PreviewPlace {
    pub(crate) area: Rect,
    /// `None` for the tour.
    pub(crate) lesson: Option<Arc<Scenario>>,
}

pub trait Draw {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Whole
    }

    /// What a command means if that depends on the cells: where a page ends, or which object lies
    /// to the left. `None` leaves it as it is.
    fn translate(&self, _command: &Command, _context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        None
    }

    /// Draws, and adds what can be clicked to `hits`.
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    );

    /// The part of `area` that it leaves to the running cluster of home.
    fn preview_place(&self, _context: &ScreenContext<'_>, _area: Rect) -> Option<PreviewPlace> {
        None
    }

    fn cursor(&self, _context: &ScreenContext<'_>, _area: Rect) -> Option<Position> {
        None
    }
}
