//! What a learner can see and do, whichever face shows it: the terminal, the web page, the plain
//! mode or a handout.
//!
//! Most functions take a [`Context`](context::Context), which is the state of the app by shared
//! reference, and return text or plain data. The crate does not know ratatui, and uses no terminal,
//! disk, socket, clock or thread.
//!
//! | module | what it is |
//! |---|---|
//! | [`key`] [`action`] [`screen_name`] [`keymap`] | what a key means on each screen |
//! | [`target`] [`tab`] [`topology_item`] | what can be clicked or selected |
//! | [`locale`] [`symbols`] [`text`] | texts in three languages, their symbols, and their width |
//! | [`state`] [`class`] [`host_services`] | what the app keeps beside the session; its link to a class; what its caller does for it |
//! | [`context`] | what may be read of all that |
//! | [`wording`] | from the data of a cluster to sentences |
//! | [`guidance`] | the story so far, and what the learner is offered next |
//! | [`why`] | the answer of *why* |
//! | [`lab`] | the list of failures, and the account of one |
//! | [`dashboard`] [`background`] | select an object, break it, and see what happens; work that runs beside the frames |
//! | [`picture`] | the words and marks of the cluster's picture |
//! | [`pane`] | what the other panes show |
//! | [`web`] [`plain`] [`handout`] | all this as data for a web page, as lines of text, and on paper |
//! | [`outgoing`] | the check of everything that is passed on to other people |

pub mod action;
pub mod background;
pub mod catch_up;
pub mod class;
pub mod context;
pub mod dashboard;
pub mod guidance;
pub mod handout;
pub mod host_services;
pub mod key;
pub mod keymap;
pub mod lab;
pub mod locale;
pub mod outgoing;
pub mod pane;
pub mod picture;
pub mod plain;
pub mod screen_name;
pub mod state;
pub mod symbols;
pub mod tab;
pub mod target;
pub mod text;
pub mod topology_item;
pub mod web;
pub mod why;
pub mod wording;

#[cfg(test)]
podlab_guests::link!();
