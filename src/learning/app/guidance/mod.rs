//! What the app offers the learner at this point of a lesson: the next command, the views of use,
//! countdowns, and the rules of an exam.

pub mod assessment;
pub mod availability;
mod background;
pub mod ending;
pub mod exam_report;
pub mod here_document;
pub mod instruction;
pub mod node_shell;
pub mod pages;
pub mod progress;
pub mod question;
pub mod scenario_ending;
pub mod selection;
pub mod shortcut;
pub mod statements;
pub mod step_text;
pub mod story_code;
pub mod story_commands;
pub mod suggestion;
pub mod summary;
pub mod tabs;
pub mod task;
pub mod timed_event;
pub mod timed_goal;
pub mod unmet;
pub mod waits;
pub mod written_commands;
