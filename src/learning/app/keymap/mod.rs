//! The keymap: one table of what each key does on each screen. The event handling, the hints in the
//! footer, the help and the tests use it.
//!
//! | file | what it holds |
//! |---|---|
//! | [`chord`] | a key with its modifiers |
//! | [`entry`] | one key on some screens |
//! | [`screen_groups`] | groups of screens with the same keys |
//! | [`lists`] [`objects`] [`session`] [`typing`] | the entries |
//! | [`topic`] | the sections of the help |
//! | [`table`] | all entries, and queries by screen |

pub mod chord;
pub mod entry;
mod lists;
mod objects;
pub mod screen_groups;
mod session;
pub mod table;
pub mod topic;
mod typing;

pub use chord::{Chord, Ctrl};
pub use entry::{Danger, Entry, Scope};
pub(crate) use screen_groups::is_base;
pub(crate) use table::is_of_the_past;
pub use table::{action, has_prompt, on};
pub use topic::{Topic, topic_of};
