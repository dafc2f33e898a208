//! What the app offers the learner at this point of a lesson: the next command, the views of use,
//! countdowns, and the rules of an exam.

pub mod assessment;
pub mod completion;
pub(crate) mod ending;
pub(crate) mod exam_report;
pub mod instruction;
pub(crate) mod keys;
pub(crate) mod node_shell;
pub(crate) mod pages;
pub(crate) mod question;
pub(crate) mod secrets;
pub(crate) mod story_code;
pub mod story_commands;
pub mod tabs;
pub(crate) mod task;
pub(crate) mod unmet;
pub mod waits;
