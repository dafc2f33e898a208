//! The app, whichever front end shows it: the terminal, the web page or the plain mode.
//!
//! A front end turns its input into a [`Command`](command::Command), gives that to [`App::update`],
//! and shows what it reads through a [`Context`](context::Context). The crate does not know ratatui,
//! and uses no terminal, disk, socket, clock or thread.
//!
//! Each module uses only those before it in this table. `tests/it/project/module_order.rs` checks that.
//!
//! | module | its job |
//! |---|---|
//! | [`key`] [`input`] `xterm` [`terminal_buffer`] | a key, a text field, and the bytes of a terminal |
//! | [`symbols`] [`text`] [`remark`] [`gauge`] [`locale`] [`listing`] | symbols, widths, and texts in three languages |
//! | [`screen_name`] [`tab`] [`view_name`] [`topology_item`] | the names of what can be open or selected |
//! | [`shared`] [`background`] [`host_services`] | large values; work beside the frames; what the caller does for the app |
//! | [`private_values`] [`secrets`] | what other people must not see; what the learner must not see yet |
//! | [`outcome`] [`slip_note`] | what a failure has caused; a slip in a command |
//! | [`state`] | what the app keeps beside the session |
//! | [`outgoing`] | the check of everything that is passed on to other people |
//! | [`command`] | all that a user can ask for, and the table of keys and words |
//! | [`class`] [`context`] | the link to a class; what may be read of the state |
//! | [`button`] [`markup`] [`target`] | what can be clicked, and texts as trees |
//! | [`wording`] [`picture`] | the cluster as sentences, and the words and marks of its picture |
//! | [`dashboard`] | the selected object, its actions, the status and the history |
//! | [`guidance`] [`why`] [`story`] | what the learner is offered next; the answer of *why*; the lesson so far |
//! | [`pane`] [`lab`] | what the other panes show; the menu of failures |
//! | [`plain`] [`web`] [`handout`] [`catch_up`] | all this as lines of text, as data for a page, and on paper; the way to a later step |
//! | [`menus`] [`keys`] | the small menus; who gets a key, and which keys are offered |
//! | [`screen`] | what each screen remembers, and what a command means on it |
//! | [`model`] | the [`App`] |
//! | [`update`] | carries out a command; start reading here |

pub mod background;
pub mod button;
pub mod catch_up;
pub mod class;
pub mod command;
pub mod context;
pub mod dashboard;
pub mod gauge;
pub mod guidance;
pub mod handout;
pub mod host_services;
pub mod input;
pub mod key;
pub mod keys;
pub mod lab;
pub mod listing;
pub mod locale;
pub mod markup;
pub mod menus;
pub mod model;
pub mod outcome;
pub mod outgoing;
pub mod pane;
pub mod picture;
pub mod plain;
pub mod private_values;
pub mod remark;
pub mod screen;
pub mod screen_name;
pub mod secrets;
pub mod shared;
pub mod slip_note;
pub mod state;
pub mod story;
pub mod symbols;
pub mod tab;
pub mod target;
pub mod terminal_buffer;
pub mod text;
pub mod topology_item;
pub mod update;
pub mod view_name;
pub mod web;
pub mod why;
pub mod wording;
mod xterm;

pub use model::{App, Start};

#[cfg(test)]
podlab_guests::link!();
