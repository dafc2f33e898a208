//! What each screen remembers, what a command means on it, and its content as data. A front end
//! draws them; [`open`] lists them all.

pub mod alerts;
pub mod challenge;
pub mod class;
pub mod cluster;
pub mod compare;
pub mod confirm;
pub mod consent;
pub mod dashboard;
pub mod dns;
pub mod editor;
pub mod events;
pub mod failures;
pub mod fault;
pub mod filter;
pub mod flows;
pub mod hall;
pub mod help;
pub mod home;
pub mod inspect;
pub mod inspector;
pub mod load;
pub mod menu;
pub mod namespaces;
pub mod network;
mod objects;
pub mod open;
pub mod reference;
pub mod scroll;
pub mod survival;
pub mod table;
pub mod tasks;
pub mod text;
pub mod trace;
pub mod tree;
pub mod usage;
pub mod users;
pub mod why;

use crate::command::{Command, EditResult};
use crate::context::Context;
use crate::screen_name::ScreenName;
use crate::web::content::Content;

pub trait Screen {
    fn name(&self) -> ScreenName;

    fn title(&self, context: &Context<'_>) -> String;

    /// What a command means here. An empty result leaves it to the app.
    fn update(&mut self, _command: &Command, _context: &Context<'_>) -> Vec<Command> {
        Vec::new()
    }

    /// Its content as data. With `None`, only the terminal can draw it.
    fn view(&self, _context: &Context<'_>) -> Option<Content> {
        None
    }

    fn scroll_to(&mut self, _top: usize) {}

    /// Receives the text typed into a screen in front, such as a filter.
    fn receive_text(&mut self, _word: &str) {}

    /// The commands that its footer offers, if the table cannot tell.
    fn footer(&self) -> Option<Vec<Command>> {
        None
    }

    /// Whether it lists the participants of a class, and so must not be shared with them.
    fn lists_participants(&self) -> bool {
        false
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
    fn work(&self, _context: &Context<'_>) {}
}
