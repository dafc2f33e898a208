//! The screens, one file each. A screen has a state, handles actions by returning commands, and
//! draws itself.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::action::Action;
use podlab_app::guidance::keys::Key;
use podlab_app::screen_name::ScreenName;
use podlab_app::web::content::Content;

use crate::hit::HitAreas;
use crate::screen::home::PreviewPlace;
use crate::screen::ui_command::{EditResult, UiCommand};
use crate::screen_context::ScreenContext;

pub mod alerts;
mod canvas;
pub(crate) mod class;
pub mod command;
pub mod compare;
pub mod confirm;
pub(crate) mod consent;
pub(crate) mod dashboard;
pub mod dns;
pub mod editor;
pub mod etcd;
pub mod events;
mod exam_sheet;
pub mod fault;
pub mod filter;
pub mod flows;
pub mod hall;
pub mod help;
pub mod home;
pub mod inspect;
pub(crate) mod lab;
pub mod languages;
pub mod lesson;
pub mod load;
pub mod menu;
pub mod namespaces;
pub mod network;
pub mod object_actions;
mod page;
pub(crate) mod panes;
pub mod prompt;
pub mod quota;
pub(crate) mod reference;
pub mod releases;
pub(crate) mod room;
pub mod route;
pub mod scheduler;
pub mod services;
pub(crate) mod speeds;
pub mod storage;
pub mod story;
mod story_links;
pub mod story_pane;
pub mod table;
pub mod tasks;
pub mod terminal_io;
pub mod termination;
pub mod text;
pub mod topology;
pub mod trace;
pub mod tree;
pub mod ui_command;
pub mod usage;
pub mod users;
pub mod why;

/// The smallest width at which an editor stands beside the story.
pub(crate) const BESIDE_MIN: u16 = 100;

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
    Line,
}

/// Which keys of a burst a screen can take as one paste.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PastedKeys {
    None,
    /// Characters. Enter and tab stay keys.
    Line,
    Lines,
}

pub trait Screen {
    fn name(&self) -> ScreenName;

    /// Whether it lists the participants of a class, and so must not be shared with them.
    fn lists_participants(&self) -> bool {
        false
    }

    /// The title in the path at the top.
    fn title(&self, context: &ScreenContext<'_>) -> String;

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Whole
    }

    /// Handles an action. An empty result means that the app handles it by default.
    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand>;

    /// Receives the text typed into a screen in front, such as a filter.
    fn receive_text(&mut self, _word: &str) {}

    /// Once after the shell's pane was opened: the text that it is to begin with.
    fn take_beginning(&mut self) -> Option<String> {
        None
    }

    fn pasted_keys(&self) -> PastedKeys {
        if self.name().takes_text() { PastedKeys::Line } else { PastedKeys::None }
    }

    /// What an editor would save now.
    fn unsaved_edit(&self) -> Option<EditResult> {
        None
    }

    /// Whether it wants [`Self::work`] to be called, even while time is paused.
    fn has_work(&self) -> bool {
        false
    }

    /// Does a small part of something that takes longer than a frame.
    fn work(&self, _context: &ScreenContext<'_>) {}

    /// Draws, and adds what can be clicked to `hits`.
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    );

    /// The keys that its footer offers, if they are not those of the keymap.
    fn footer_keys(&self, _context: &ScreenContext<'_>) -> Option<Vec<Key>> {
        None
    }

    /// The part of `area` that it leaves to the running cluster of home.
    fn preview_place(&self, _context: &ScreenContext<'_>, _area: Rect) -> Option<PreviewPlace> {
        None
    }

    /// What a web page shows of it. With `None` the page shows the cells that it paints.
    fn for_page(&self, _context: &ScreenContext<'_>) -> Option<Content> {
        None
    }

    fn cursor(&self, _context: &ScreenContext<'_>, _area: Rect) -> Option<Position> {
        None
    }
}
