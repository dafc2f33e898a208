//! What only the lab and scenarios have: their tabs, their description, and the [`echo`] of an
//! action in the shell's pane.

mod about;
pub(crate) mod echo;
mod prevent;
mod source;
mod timeline;
