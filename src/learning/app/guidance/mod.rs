//! What the app offers the learner at this point of a lesson: the next command, the views of use,
//! countdowns, and the rules of an exam.

pub mod assessment;
mod background;
pub mod ending;
pub mod exam_report;
pub mod here_document;
pub mod instruction;
pub mod keys;
pub mod node_shell;
pub mod obstacle;
pub mod pages;
pub mod progress;
pub mod question;
pub mod secrets;
pub mod shortcut;
pub mod statements;
pub mod story;
pub mod story_code;
pub mod story_commands;
pub mod suggestion;
pub mod summary;
pub mod tabs;
pub mod task;
pub mod timed_event;
pub mod unmet;
pub mod waits;
pub mod written_commands;
