//! What a key means now, and which keys are offered. All of it is read from the
//! [table](crate::command::entries).
//!
//! | module | its job |
//! |---|---|
//! | [`layer`] | who gets a key, and the command that it stands for there |
//! | [`offer`] | a key as it is shown |
//! | [`footer`] [`sheet`] | the few keys of the footer; all keys in groups |
//! | [`manual`] | the tables of `docs/reference/keys.md` |

pub mod footer;
pub mod layer;
pub mod manual;
pub mod offer;
pub mod sheet;
