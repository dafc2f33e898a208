//! What the app keeps beside the session: the console, caches, the list of lessons, stored attempts
//! and messages. Nothing here draws.

pub(crate) mod access;
pub mod active_session;
pub mod attempts;
mod autosave;
pub(crate) mod command_line;
pub mod console;
pub(crate) mod course;
pub(crate) mod incidents;
pub mod lesson_list;
pub(crate) mod loading;
pub mod notification;
pub mod object_cache;
pub(crate) mod pod_changes;
pub mod preferences;
pub(crate) mod preview;
pub(crate) mod reading;
pub(crate) mod review;
pub(crate) mod terminals;
pub(crate) mod tour;
