//! The lab in the learner's language, for every face.
//!
//! | module | its job |
//! |---|---|
//! | [`words`] [`report`] [`chart`] | an account and a comparison in sentences and bars |
//! | [`state`] | follows the open session, skips ahead, and starts the lab's scripts |
//! | [`pane`] | the blocks that the terminal and the page draw in the place of the story |
//! | [`list`] [`account`] | the two panes: what can be broken, and what has happened |
//! | [`plain`] | the account as lines that are printed once |

pub mod account;
pub mod chart;
pub mod list;
pub mod pane;
pub mod plain;
pub mod report;
pub mod state;
pub mod words;
