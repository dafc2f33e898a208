//! What the app keeps beside the session:  caches, the list of lessons, stored attempts
//! and messages. Nothing here draws.

pub mod access;
pub mod active_session;
pub mod attempt_key;
pub mod attempts;
pub(crate) mod autosave;
pub mod command_line;
pub mod course;
pub mod dashboard;
mod documents;
pub mod fixes;
pub mod incidents;
pub mod lab;
pub mod lesson_list;
pub mod loading;
pub mod long_output;
mod memos;
pub mod notification;
pub mod object_cache;
pub mod origin;
pub mod places;
pub mod pod_changes;
pub mod preferences;
pub mod preview;
pub mod reading;
pub mod review;
pub mod room;
pub mod scenario_folder;
pub mod stored_commands;
pub mod terminals;
pub mod time_command;
pub mod tour;
