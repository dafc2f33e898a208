//! The panes of the lab, for every front end.
//!
//! | module | its job |
//! |---|---|
//! | [`list`] | the menu of failures, views, commands and terms |
//! | [`board`] | the failures that a goal asks to survive, as a pane and as lines |
//! | [`saving`] | what can be saved |

pub mod board;
pub mod list;
pub mod saving;
